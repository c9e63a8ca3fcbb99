/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/import/lines/log-source.h"

#define BLOCK_SIZE ((gsize) 64 << 10)

void
elector_log_source_clear (ElectorLogSource *self)
{
  g_clear_pointer (&self->buffer, g_free);
  g_clear_error (&self->error);
}

/* Returns the next block without consuming it. It is empty at the end, after an error, and once the job has stopped.
 * Every block but the last is full, so the result of reading does not depend on how a stream delivers its bytes. */
ElectorSpan
elector_log_source_peek (ElectorLogSource *self)
{
  gsize length = 0;

  if (!elector_span_is_empty (self->pending))
    return self->pending;
  if (self->buffer == NULL)
    self->buffer = g_malloc (BLOCK_SIZE);
  while (!self->is_at_end && length < BLOCK_SIZE && self->job->error == NULL)
    {
      gssize n_read = self->read (self->data, self->buffer + length, BLOCK_SIZE - length, &self->error);

      self->is_at_end = n_read <= 0;
      length += MAX (n_read, 0);
      elector_log_job_count_bytes (self->job, self->name, MAX (n_read, 0), self->depth > 0);
    }
  self->pending = elector_span (self->buffer, self->job->error == NULL ? length : 0);
  return self->pending;
}

/* Consumes the next block. It stays valid until the next call. */
ElectorSpan
elector_log_source_next (ElectorLogSource *self)
{
  ElectorSpan block = elector_log_source_peek (self);

  self->pending.start = self->pending.end;
  return block;
}

/* Discards the rest, which still counts against the limits. */
void
elector_log_source_drain (ElectorLogSource *self)
{
  while (!elector_span_is_empty (elector_log_source_next (self)))
    continue;
}
