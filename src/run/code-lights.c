/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "code-lights.h"

#include "trace/landmark.h"

ElectorCodeLight *
elector_code_lights_find (const GArray *lights, guint line)
{
  for (guint i = 0; i < lights->len; i++)
    if (g_array_index (lights, ElectorCodeLight, i).line == line)
      return &g_array_index (lights, ElectorCodeLight, i);
  return NULL;
}

/* Whether the step at a position sends a message before the next step begins. */
static gboolean
sends (ElectorTrace *trace, guint step)
{
  for (guint i = step + 1; i < elector_trace_get_length (trace); i++)
    {
      const ElectorRecord *record = elector_trace_get_record (trace, i);

      if (record->kind == ELECTOR_RECORD_STEP || elector_record_is_head (record))
        break;
      if (record->kind == ELECTOR_RECORD_SEND)
        return TRUE;
    }
  return FALSE;
}

/* The line to light for the STEP record at a position, or -1. For a loop that has sent messages, it is the line that
 * sends them. */
int
elector_code_lights_find_line (ElectorListing *listing, ElectorTrace *trace, guint position)
{
  int line = elector_listing_find_record (listing, elector_trace_get_record (trace, position));

  return line >= 0 && sends (trace, position) ? (int) elector_listing_find_send (listing, (guint) line) : line;
}

/* Adds the lines that ran between begin and end. The strong one keeps its node. */
static void
collect_event (GArray *lights, ElectorListing *listing, ElectorTrace *trace, guint begin, guint end, guint step)
{
  for (guint i = begin; i < end; i++)
    {
      const ElectorRecord *record = elector_trace_get_record (trace, i);
      int line = record->kind == ELECTOR_RECORD_STEP ? elector_code_lights_find_line (listing, trace, i) : -1;
      ElectorCodeLight light = { (guint) line, record->node, i == step }, *other;

      if (line < 0)
        continue;
      other = elector_code_lights_find (lights, light.line);
      if (other == NULL)
        g_array_append_val (lights, light);
      else if (!other->strong)
        *other = light;
    }
}

/* Replaces what is in lights, an array of ElectorCodeLight. step: the position of what is told, or 0. */
void
elector_code_lights_collect (GArray *lights, ElectorListing *listing, ElectorTrace *trace, guint position, guint step)
{
  g_array_set_size (lights, 0);
  if (step > 0)
    collect_event (lights, listing, trace, elector_trace_find_event (trace, step),
                   elector_trace_find_event_end (trace, step), step);
  if (position > 0)
    collect_event (lights, listing, trace, elector_trace_find_event (trace, position - 1), position, step);
}

/* Adds a weak light for each line that ran in an outline, and has no light yet. */
void
elector_code_lights_add_outline (GArray *lights, const ElectorStepOutline *outline, ElectorNodeId node)
{
  for (guint i = 0; i < outline->rows->len; i++)
    {
      const ElectorStepRow *row = elector_step_outline_get_row (outline, i);
      ElectorCodeLight light = { row->line, node, FALSE };

      if (row->kind == ELECTOR_STEP_ROW_RAN && elector_code_lights_find (lights, row->line) == NULL)
        g_array_append_val (lights, light);
    }
}

void
elector_code_runs_clear (ElectorCodeRuns *self)
{
  g_clear_object (&self->trace);
  *self = (ElectorCodeRuns) { .last = ELECTOR_NO_RECORD, .next = ELECTOR_NO_RECORD };
}

/* As long as the cursor stays between last and next, only what the trace has grown by is looked at. */
void
elector_code_runs_move (ElectorCodeRuns *self, ElectorTrace *trace, guint step, guint position)
{
  const ElectorLandmark landmark = { .kind = ELECTOR_LANDMARK_STEP, .type = step };
  gboolean same = trace == self->trace && step == self->step;

  g_set_object (&self->trace, trace);
  self->step = step;
  self->position = position;
  if (same && self->next == ELECTOR_NO_RECORD)
    self->next = elector_landmark_find_next (&landmark, trace, self->searched);
  if (!same || position > self->next || (self->last != ELECTOR_NO_RECORD && position <= self->last))
    {
      self->last = elector_landmark_find_previous (&landmark, trace, position);
      self->next = elector_landmark_find_next (&landmark, trace, position);
    }
  self->searched = elector_trace_get_length (trace);
}

/* When it ran before the current event, or NONE. */
guint
elector_code_runs_find_previous (const ElectorCodeRuns *self)
{
  const ElectorLandmark landmark = { .kind = ELECTOR_LANDMARK_STEP, .type = self->step };
  guint event;

  if (self->last == ELECTOR_NO_RECORD)
    return ELECTOR_NO_RECORD;
  event = elector_trace_find_event (self->trace, self->position - 1);
  return self->last < event ? self->last : elector_landmark_find_previous (&landmark, self->trace, event);
}
