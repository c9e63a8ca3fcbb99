/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/import/lines/log-cri.h"

#include "logs/import/lines/log-limits.h"

void
elector_log_cri_init (ElectorLogCri *self, ElectorLogOutput *output)
{
  *self = (ElectorLogCri) { output, { { g_string_new (NULL) }, { g_string_new (NULL) } } };
}

static void
flush (ElectorLogCri *self, ElectorLogCriLine *joined)
{
  ElectorLogPlace place = { joined->number, elector_span (joined->text->str, joined->raw_length) };

  if (joined->is_too_long)
    elector_log_job_note_long_line (self->output->job, self->output->name, joined->number);
  else
    elector_log_output_emit (self->output, &place, elector_span_of (joined->text));
  *joined = (ElectorLogCriLine) { g_string_truncate (joined->text, 0) };
}

/* Returns FALSE unless line is a part of a split line. */
gboolean
elector_log_cri_take_line (ElectorLogCri *self, guint32 number, ElectorSpan line)
{
  ElectorSpan payload = line;

  if (elector_span_at (line, 10) != 'T' || !g_ascii_isdigit (*line.start))
    return FALSE;
  elector_span_take_word (&payload);

  gboolean is_stderr = elector_span_skip (&payload, " stderr ");
  ElectorLogCriLine *joined = &self->lines[is_stderr ? 1 : 0];

  if (!is_stderr && !elector_span_skip (&payload, " stdout "))
    return FALSE;

  gboolean is_partial = elector_span_skip (&payload, "P");

  if (!is_partial && (joined->text->len == 0 || !elector_span_skip (&payload, "F")))
    return FALSE;
  elector_span_skip (&payload, " ");
  if (joined->text->len == 0)
    {
      joined->number = number;
      joined->raw_length = elector_span_length (line);
      payload = line;
    }
  if (joined->text->len + elector_span_length (payload) > ELECTOR_LOG_MAX_LINE_LENGTH)
    joined->is_too_long = TRUE;
  else
    elector_span_append_to (payload, joined->text);
  if (!is_partial)
    flush (self, joined);
  return TRUE;
}

/* Emits unfinished lines, and frees the buffers. */
void
elector_log_cri_finish (ElectorLogCri *self)
{
  for (gsize i = 0; i < G_N_ELEMENTS (self->lines); i++)
    {
      flush (self, &self->lines[i]);
      g_string_free (self->lines[i].text, TRUE);
    }
}
