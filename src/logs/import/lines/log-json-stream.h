/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Finds JSON records that are not one to a line: glued together, in an array, pretty-printed, or inside the response to
 * a query. It holds one record at a time, so a line or document may be of any length. Jansson would load
 * the whole document, and would return none of its records if the file is truncated. */

#pragma once

#include "logs/import/lines/log-json.h"
#include "logs/import/lines/log-output.h"

typedef struct
{
  ElectorLogOutput *output;
  guint32 number;
  gboolean is_multiline; /* the document continues on the next line */
  gboolean in_string;
  gboolean is_escaped;
  char previous; /* the last byte outside strings that is not white space */
  guint depth;
  guint64 lists; /* bit n: the container that opened at depth n is a list of records */

  gboolean in_record;
  gboolean is_too_long;
  guint record_depth;
  guint32 record_number;
  gsize key_start; /* in record: the opening quote of the last string */
  gboolean has_message;
  GString *record;

  GString *prefix; /* of a wrapper before glued records */
  GString *origin; /* from the labels of a Loki stream */
  GString *time;
  GString *content;
  ElectorJsonScanner json;
} ElectorLogJsonStream;

void elector_log_json_stream_init (ElectorLogJsonStream *self, ElectorLogOutput *output);
gboolean elector_log_json_stream_take_line (ElectorLogJsonStream *self, guint32 number, ElectorSpan line);
gboolean elector_log_json_stream_begin_long_line (ElectorLogJsonStream *self, guint32 number, ElectorSpan start);
void elector_log_json_stream_feed (ElectorLogJsonStream *self, ElectorSpan piece);
void elector_log_json_stream_end_line (ElectorLogJsonStream *self);
void elector_log_json_stream_finish (ElectorLogJsonStream *self);
