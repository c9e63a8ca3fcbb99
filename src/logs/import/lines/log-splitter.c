/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/import/lines/log-splitter.h"

#include "logs/import/lines/log-limits.h"

/* A CSV header may follow a "sep=" line or a short preamble. */
#define HEADER_LINES_MAX 3

void
elector_log_splitter_init (ElectorLogSplitter *self, ElectorLogJob *job, const char *name)
{
  *self = (ElectorLogSplitter) {
    .output = { job, name, g_string_new (NULL) },
    .line = g_string_new (NULL),
    .number = 1,
  };
  elector_log_cri_init (&self->cri, &self->output);
  elector_log_csv_init (&self->csv, &self->output);
  elector_log_json_stream_init (&self->json, &self->output);
}

static void
route_line (ElectorLogSplitter *self, ElectorSpan line)
{
  if (self->csv.delimiter != '\0')
    {
      elector_log_csv_add_line (&self->csv, self->number, line);
      return;
    }
  /* Concatenated files have byte order marks in the middle. */
  elector_span_skip (&line, "\xEF\xBB\xBF");
  if (self->n_lines < HEADER_LINES_MAX && !elector_span_is_empty (line))
    {
      self->n_lines++;
      if (elector_span_has_prefix (line, "sep=") || elector_log_csv_take_header (&self->csv, line))
        return;
    }
  if (elector_span_is_empty (line) && !self->json.is_multiline)
    return;
  if (!elector_log_cri_take_line (&self->cri, self->number, line)
      && !elector_log_json_stream_take_line (&self->json, self->number, line))
    elector_log_output_emit (&self->output, &(ElectorLogPlace) { self->number, line }, line);
}

static void
add_piece (ElectorLogSplitter *self, ElectorSpan piece)
{
  if (self->mode == ELECTOR_LOG_LINE_STREAMED)
    elector_log_json_stream_feed (&self->json, piece);
  if (self->mode != ELECTOR_LOG_LINE_BUFFERED)
    return;
  elector_span_append_to (piece, self->line);
  if (self->line->len <= ELECTOR_LOG_MAX_LINE_LENGTH)
    return;
  if (self->csv.delimiter == '\0'
      && elector_log_json_stream_begin_long_line (&self->json, self->number, elector_span_of (self->line)))
    self->mode = ELECTOR_LOG_LINE_STREAMED;
  else
    {
      self->mode = ELECTOR_LOG_LINE_SKIPPED;
      elector_log_job_note_long_line (self->output.job, self->output.name, self->number);
    }
  g_string_truncate (self->line, 0);
}

static void
end_line (ElectorLogSplitter *self, ElectorSpan last_piece)
{
  if (self->mode == ELECTOR_LOG_LINE_BUFFERED && self->line->len == 0)
    {
      route_line (self, last_piece);
      return;
    }
  add_piece (self, last_piece);
  if (self->mode == ELECTOR_LOG_LINE_BUFFERED)
    route_line (self, elector_span_of (self->line));
  else if (self->mode == ELECTOR_LOG_LINE_STREAMED)
    elector_log_json_stream_end_line (&self->json);
  self->mode = ELECTOR_LOG_LINE_BUFFERED;
  g_string_truncate (self->line, 0);
}

/* Returns the next occurrence of byte, or the end of block. previous is the last result for this block, or NULL. */
static inline const char *
find_next (ElectorSpan block, char byte, const char *previous)
{
  if (previous != NULL && previous >= block.start)
    return previous;

  const char *found = elector_span_find_byte (block, byte);

  return found != NULL ? found : block.end;
}

/* A shortcut for runs of empty lines, which matter only inside a record that spans lines. */
static inline void
skip_empty_lines (ElectorLogSplitter *self, ElectorSpan *block)
{
  const char *start = block->start;

  if (self->json.in_record || self->csv.row->len > 0)
    return;
  while (elector_span_skip (block, "\n\n\n\n\n\n\n\n"))
    continue;
  self->number = (guint32) MIN ((guint64) self->number + (block->start - start), G_MAXUINT32);
}

/* LF, CRLF and CR end a line. A run of NUL bytes ends a record, but not the line. */
void
elector_log_splitter_feed (ElectorLogSplitter *self, ElectorSpan block)
{
  const char *lf = NULL;
  const char *cr = NULL;
  const char *nul = NULL;

  while (!elector_span_is_empty (block) && self->output.job->error == NULL)
    {
      if (self->follows_cr)
        {
          self->follows_cr = FALSE;
          elector_span_skip (&block, "\n");
        }
      lf = find_next (block, '\n', lf);
      cr = find_next (block, '\r', cr);
      nul = find_next (block, '\0', nul);

      ElectorSpan piece = { block.start, MIN (lf, MIN (cr, nul)) };

      if (piece.end == block.end)
        {
          add_piece (self, piece);
          return;
        }
      end_line (self, piece);
      block.start = piece.end + 1;
      self->follows_cr = piece.end == cr;
      if (piece.end == nul)
        while (block.start < block.end && *block.start == '\0')
          block.start++;
      else if (self->number < G_MAXUINT32)
        self->number++;
      if (piece.end == lf)
        skip_empty_lines (self, &block);
    }
}

/* Emits what is left at the end of the file, and frees the buffers. */
void
elector_log_splitter_finish (ElectorLogSplitter *self)
{
  if (self->line->len > 0 || self->mode != ELECTOR_LOG_LINE_BUFFERED)
    end_line (self, elector_span ("", 0));
  elector_log_cri_finish (&self->cri);
  elector_log_csv_finish (&self->csv);
  elector_log_json_stream_finish (&self->json);
  g_string_free (self->line, TRUE);
  g_string_free (self->output.plain, TRUE);
}
