/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A sequence of bytes that is read in blocks: an input, the output of a decompressor, or an entry of an archive. */

#pragma once

#include "logs/import/lines/log-job.h"

/* Returns the number of bytes read, 0 at the end, or -1 with error set. */
typedef gssize (*ElectorLogReadFunc) (gpointer data, char *buffer, gsize size, GError **error);

typedef struct
{
  ElectorLogJob *job;
  const char *name;
  guint depth; /* layers of packaging around it */
  ElectorLogReadFunc read;
  gpointer data;

  char *buffer;
  ElectorSpan pending;
  gboolean is_at_end;
  GError *error; /* why it ended early */
} ElectorLogSource;

void elector_log_source_clear (ElectorLogSource *self);
ElectorSpan elector_log_source_peek (ElectorLogSource *self);
ElectorSpan elector_log_source_next (ElectorLogSource *self);
void elector_log_source_drain (ElectorLogSource *self);

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (ElectorLogSource, elector_log_source_clear)
