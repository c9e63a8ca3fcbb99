/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The lines that yield no fact still show that a member was running, and may report errors.
 *
 * Parsing a line costs many times as much as searching it, so a long log is sampled: its beginning, its end and the
 * lines around each event are read, and of the rest a fixed share. Each line is kept with its distance in time from the
 * nearest fact. It thus takes no part in ordering logs and identifying members, and follows every shift of that fact.
 */

#pragma once

#include "logs/import/cluster.h"
#include "logs/import/lines/log-reader.h"
#include "logs/import/log-stream.h"

/* What the reader of facts knows about a line that it offers. */
typedef enum
{
  ELECTOR_OTHER_LINE_PLAIN,
  ELECTOR_OTHER_LINE_SUSPECT, /* it has a word that errors have */
  ELECTOR_OTHER_LINE_IGNORED, /* a pattern says that it means nothing */
  ELECTOR_OTHER_LINE_UNREAD,  /* a pattern says that it is about an election that it cannot describe */
} ElectorOtherLineHint;

typedef gboolean (*ElectorOtherLineFunc) (const ElectorLogRecord *record, ElectorOtherLineHint hint, gpointer data,
                                          GError **error);

/* Chooses the lines of a file that are worth parsing, and passes them to a function in the order of the file. */
typedef struct _ElectorLineSampler ElectorLineSampler;

ElectorLineSampler *elector_line_sampler_new (ElectorOtherLineFunc func, gpointer data);
void elector_line_sampler_free (ElectorLineSampler *self);
void elector_line_sampler_reset (ElectorLineSampler *self);
gboolean elector_line_sampler_offer (ElectorLineSampler *self, const ElectorLogRecord *record,
                                     ElectorOtherLineHint hint, GError **error);
gboolean elector_line_sampler_flush (ElectorLineSampler *self, GError **error);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (ElectorLineSampler, elector_line_sampler_free)

void elector_other_lines_anchor (ElectorLogContents *contents, const ElectorLogStream *stream, GArray *lines);
void elector_other_lines_sort (ElectorLogContents *contents);
void elector_other_lines_collect (const ElectorLogContents *contents, const ElectorMember *member, GArray *found);
void elector_other_lines_assign (ElectorLogContents *contents, GPtrArray *clusters);
