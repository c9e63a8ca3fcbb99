/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "session/node-steps.h"

#include "run/step-text.h"
#include "script/script.h"

#include <string.h>

/* A step of a script is slower than one in C, even if it is cached. */
#define SCRIPT_EVENTS_PER_CALL 5000
#define EVENTS_PER_CALL 60000

/* When there are too many checkpoints, every other one is dropped, and the interval doubles. */
#define FIRST_INTERVAL 256
#define CHECKPOINTS_MAX 128
#define CHECKPOINTS_MIN 4
#define CHECKPOINT_BYTES_MAX ((gsize) 32 << 20)

typedef struct
{
  ElectorNodeStep step; /* without its states */
  guint64 n_events;     /* including this one */
  gboolean has_stepped; /* in this event or an earlier one */
} Entry;

/* The repeated run after some number of events. */
typedef struct
{
  ElectorRun *run;
  guint32 n_records;
  guint64 n_events;
  Entry *entries; /* one for each node */
  guint8 *before; /* the state of each node before its last step */
  GArray *reads;  /* the client's waiting reads before the last step of any node, or NULL */
} Replay;

struct ElectorNodeSteps
{
  Replay current;      /* Its run is NULL before the first search. */
  GArray *checkpoints; /* of Replay, in order; the first is at time 0 */
  guint64 interval;    /* in events */
};

static void
replay_clear (gpointer data)
{
  Replay *self = data;

  g_clear_object (&self->run);
  g_clear_pointer (&self->entries, g_free);
  g_clear_pointer (&self->before, g_free);
  g_clear_pointer (&self->reads, g_array_unref);
}

/* The copy will do what is planned up to last. */
static Replay
replay_copy (const Replay *self, ElectorIntervention *last)
{
  const ElectorWorld *world = elector_run_get_world (self->run);

  return (Replay) { elector_run_copy_observed (self->run, last),
                    self->n_records,
                    self->n_events,
                    g_memdup2 (self->entries, world->config.n_nodes * sizeof (Entry)),
                    g_memdup2 (self->before, world->config.n_nodes * world->state_size),
                    self->reads != NULL ? g_array_ref (self->reads) : NULL };
}

ElectorNodeSteps *
elector_node_steps_new (void)
{
  ElectorNodeSteps *self = g_new0 (ElectorNodeSteps, 1);

  self->checkpoints = g_array_new (FALSE, FALSE, sizeof (Replay));
  g_array_set_clear_func (self->checkpoints, replay_clear);
  return self;
}

void
elector_node_steps_free (ElectorNodeSteps *self)
{
  replay_clear (&self->current);
  g_array_unref (self->checkpoints);
  g_free (self);
}

gboolean
elector_node_steps_has_variables (ElectorRun *run)
{
  const ElectorProtocol *protocol = elector_scenario_get_config (elector_run_get_scenario (run))->protocol;

  return protocol->script != NULL && !elector_protocol_is_stateful (protocol) && !elector_run_is_recorded (run);
}

/* Whether a record counts in ElectorWorld.n_events. */
static gboolean
is_counted (const ElectorRecord *record)
{
  return elector_record_is_head (record) && record->kind > ELECTOR_RECORD_BOOT;
}

/* --- Observing the repeated run --- */

/* A head is emitted before its event changes the node's state. */
static guint32
record_cb (ElectorRecord *record, gpointer user_data)
{
  Replay *self = user_data;
  const ElectorWorld *world = NULL;

  self->n_events += is_counted (record) ? 1 : 0;
  if (elector_record_is_head (record) && (elector_record_may_run_code (record) || record->kind == ELECTOR_RECORD_CRASH))
    {
      world = elector_run_get_world (self->run);
      self->entries[record->node - 1] =
          (Entry) { { .event = *record }, self->n_events, self->entries[record->node - 1].has_stepped };
      self->entries[record->node - 1].step.event.cause = 0;
      memcpy (self->before + (record->node - 1) * world->state_size, elector_world_get_state (world, record->node),
              world->state_size);
    }

  /* A record without a cause can be a head, so a position must not be 0 by accident. */
  self->n_records = self->n_records < G_MAXUINT32 ? self->n_records + 1 : 2;
  return self->n_records - 1;
}

static void
step_cb (const ElectorInput *input, gpointer user_data)
{
  Replay *self = user_data;
  Entry *entry = &self->entries[input->node - 1];
  const ElectorWorldNode *node = &elector_run_get_world (self->run)->nodes[input->node - 1];
  GArray *reads = elector_run_get_world (self->run)->client.reads.waiting;
  gboolean is_first = !entry->has_stepped;

  entry->has_stepped = TRUE;
  if (entry->n_events != self->n_events || entry->step.has_input || input->kind == ELECTOR_INPUT_LOAD)
    return;
  g_clear_pointer (&self->reads, g_array_unref);
  self->reads = reads != NULL && reads->len > 0 ? g_array_copy (reads) : NULL;
  entry->step.has_input = TRUE;
  entry->step.is_first = is_first;
  entry->step.input = *input;
  entry->step.clock_rate = node->clock_rate;
  for (guint timer = 0; timer < input->config->protocol->timers.length; timer++)
    entry->step.timers |= (guint64) (node->deadlines[timer] != ELECTOR_NEVER) << timer;
}

/* --- Checkpoints --- */

static Replay *
get_checkpoint (ElectorNodeSteps *self, guint index)
{
  return &g_array_index (self->checkpoints, Replay, index);
}

static void
add_checkpoint (ElectorNodeSteps *self)
{
  const ElectorWorld *world = elector_run_get_world (self->current.run);
  gsize size = elector_world_get_memory (world) + world->config.n_nodes * (world->state_size + sizeof (Entry));
  Replay copy = replay_copy (&self->current, elector_run_get_last (self->current.run));

  g_array_append_val (self->checkpoints, copy);
  if (self->checkpoints->len <= CLAMP (CHECKPOINT_BYTES_MAX / size, CHECKPOINTS_MIN, CHECKPOINTS_MAX))
    return;
  for (guint i = 1; i < self->checkpoints->len; i++)
    g_array_remove_index (self->checkpoints, i);
  self->interval *= 2;
}

static void
restart (ElectorNodeSteps *self, ElectorRun *run)
{
  const ElectorConfig *config = elector_scenario_get_config (elector_run_get_scenario (run));
  Replay *current = &self->current;

  replay_clear (current);
  g_array_set_size (self->checkpoints, 0);
  self->interval = FIRST_INTERVAL;
  *current = (Replay) {
    .run = elector_run_new_planned (elector_run_get_scenario (run), elector_run_get_last (run)),
    .entries = g_new0 (Entry, config->n_nodes),
    .before = g_malloc0_n (config->n_nodes, elector_protocol_get_state_size (config->protocol, config->n_nodes)),
  };
  elector_run_begin_observed (current->run, record_cb, step_cb, current);
  add_checkpoint (self);
}

/* Makes the current replay one of run that has at most n_events behind it, and as few as possible to go. */
static void
approach (ElectorNodeSteps *self, ElectorRun *run, guint64 n_events)
{
  ElectorIntervention *last = elector_run_get_last (run);
  gboolean is_same = self->current.run != NULL && elector_run_get_last (self->current.run) == last;
  guint end = 0;

  if (self->current.run == NULL || elector_run_get_scenario (self->current.run) != elector_run_get_scenario (run))
    {
      restart (self, run);
      is_same = TRUE;
    }

  /* After an action or an Undo, the checkpoints before the first difference still hold. */
  while (!is_same && self->checkpoints->len > 1
         && !elector_run_leads_to (get_checkpoint (self, self->checkpoints->len - 1)->run, last))
    g_array_set_size (self->checkpoints, self->checkpoints->len - 1);
  end = ELECTOR_BISECT (i, 1, self->checkpoints->len, get_checkpoint (self, i)->n_events <= n_events);
  if (is_same && self->current.n_events <= n_events
      && self->current.n_events >= get_checkpoint (self, end - 1)->n_events)
    return;
  replay_clear (&self->current);
  self->current = replay_copy (get_checkpoint (self, end - 1), last);
}

gboolean
elector_node_steps_find (ElectorNodeSteps *self, ElectorRun *run, guint position, ElectorNodeId node,
                         ElectorNodeStep *step)
{
  guint64 n_events = elector_trace_count_events (elector_run_get_trace (run), position);
  Replay *current = &self->current;
  const ElectorWorld *world = NULL;

  approach (self, run, n_events);
  world = elector_run_get_world (current->run);
  for (guint i = 0; current->n_events < n_events; i++)
    {
      if (i == (world->config.protocol->script != NULL ? SCRIPT_EVENTS_PER_CALL : EVENTS_PER_CALL))
        return FALSE;
      if (!elector_run_step (current->run, ELECTOR_NEVER))
        break;
      if (current->n_events >= get_checkpoint (self, self->checkpoints->len - 1)->n_events + self->interval)
        add_checkpoint (self);
    }
  *step = current->entries[node - 1].step;
  step->is_latest = current->entries[node - 1].n_events == n_events;
  step->reads = step->is_latest ? current->reads : NULL;
  step->input.config = elector_scenario_get_config (elector_run_get_scenario (run));
  step->after = elector_world_get_state (world, node);

  /* A node that begins crashed has no event, but may have a given disk. */
  step->before =
      step->event.kind != ELECTOR_RECORD_START ? current->before + (node - 1) * world->state_size : step->after;
  return TRUE;
}
