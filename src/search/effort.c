/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "search/effort.h"

#include "platform/platform.h"
#include "script/script.h"
#include "search/scouts.h"

#include <string.h>

#define INITIAL_CAPACITY 4096

/* At first, every step of any program is new. */
#define WARM_UP_STEPS 500

/* Reading the clock of a program's process is a system call or two. */
#define POLLS_PER_READING 64

ElectorTime
elector_effort_get_cpu_time (const ElectorEffort *self)
{
  return self->cpu_offset + elector_platform_get_thread_time ()
         + (self->script != NULL ? elector_script_get_cpu_time (self->script) : 0);
}

void
elector_effort_init (ElectorEffort *self, const ElectorProtocol *protocol, ElectorTime cpu_limit,
                     GCancellable *cancellable)
{
  *self = (ElectorEffort) {
    .fingerprints = g_new0 (guint64, INITIAL_CAPACITY),
    .capacity = INITIAL_CAPACITY,
    .cpu_limit = cpu_limit,
    .script = protocol->script,
    .cancellable = cancellable,
  };
  self->cpu_offset = -elector_effort_get_cpu_time (self);
}

void
elector_effort_merge (ElectorEffort *self, const ElectorEffort *other)
{
  self->spent.n_events += other->spent.n_events;
  self->n_runs += other->n_runs;
  self->n_late_runs += other->n_late_runs;
  self->exercised |= other->exercised;
  self->has_hidden_write |= other->has_hidden_write;
  self->cpu_offset += other->cpu_offset;
}

void
elector_effort_restart (ElectorEffort *self)
{
  memset (self->fingerprints, 0, self->capacity * sizeof *self->fingerprints);
  self->spent = (ElectorWork) { 0 };
  self->running_step = 0;
  self->shortens_runs = FALSE;
}

void
elector_effort_clear (ElectorEffort *self)
{
  g_clear_pointer (&self->fingerprints, g_free);
  g_clear_pointer (&self->limit, g_free);
}

static inline guint64
mix (guint64 hash, guint64 word)
{
  ElectorRng rng = { hash ^ word };

  return elector_rng_next (&rng);
}

static guint64 *
find_slot (const ElectorEffort *self, guint64 fingerprint)
{
  gsize index = fingerprint & (self->capacity - 1);

  while (self->fingerprints[index] != 0 && self->fingerprints[index] != fingerprint)
    index = (index + 1) & (self->capacity - 1);
  return &self->fingerprints[index];
}

static void
grow (ElectorEffort *self)
{
  g_autofree guint64 *old = self->fingerprints;
  gsize old_capacity = self->capacity;

  self->capacity *= 2;
  self->fingerprints = g_new0 (guint64, self->capacity);
  for (gsize i = 0; i < old_capacity; i++)
    if (old[i] != 0)
      *find_slot (self, old[i]) = old[i];
}

void
elector_effort_begin_step (ElectorEffort *self, const ElectorWorld *world, const ElectorRecord *record)
{
  const guint8 *state = elector_world_get_state (world, record->node);
  guint64 hash = mix (0, GPOINTER_TO_SIZE (world->config.ids)); /* The tables of ids are interned. */

  elector_effort_end_step (self, world);
  hash = mix (hash, (guint64) world->config.n_nodes << 48 | (guint64) record->node << 32 | (guint64) record->peer << 16
                        | (guint64) (record->kind == ELECTOR_RECORD_DELIVER) << 8 | record->detail);
  if (record->kind == ELECTOR_RECORD_DELIVER)
    {
      const guint32 *values = world->flights[record->a].message.values;

      hash = mix (mix (hash, values[0]), (guint64) values[1] << 32 | values[2]);
    }
  self->running_clock = (guint64) (world->time + world->nodes[record->node - 1].clock_lead);
  self->running_seed = ((const ElectorRng *) (gconstpointer) state)->state;

  /* A state begins with its generator, so its size is a multiple of eight. */
  for (gsize offset = sizeof (ElectorRng); offset + sizeof (guint64) <= world->state_size; offset += sizeof (guint64))
    {
      guint64 word = 0;

      memcpy (&word, state + offset, sizeof word);
      hash = mix (hash, word);
    }
  self->running_step = hash | 1;
}

void
elector_effort_end_step (ElectorEffort *self, const ElectorWorld *world)
{
  guint64 hash = self->running_step;
  guint64 *slot = NULL;
  gboolean is_new = FALSE;

  if (hash == 0)
    return;
  self->running_step = 0;
  if (world->effects.clock_line != 0)
    hash = mix (hash, self->running_clock);
  if (world->effects.seed_line != 0)
    hash = mix (hash, self->running_seed);
  hash |= G_GUINT64_CONSTANT (1) << 63;
  slot = find_slot (self, hash);
  is_new = *slot == 0;
  *slot = hash;
  if (is_new && (gsize) ++self->spent.n_new_steps > self->capacity / 2)
    grow (self);
}

ElectorWork
elector_effort_add (const ElectorEffort *self, ElectorWork allowance)
{
  return (ElectorWork) { self->spent.n_events + allowance.n_events, self->spent.n_new_steps + allowance.n_new_steps };
}

gboolean
elector_effort_is_below (const ElectorEffort *self, ElectorWork limit)
{
  if (self->scout != NULL)
    return TRUE;
  return self->spent.n_events < limit.n_events && self->spent.n_new_steps < limit.n_new_steps;
}

gboolean
elector_effort_is_mostly_new_steps (const ElectorEffort *self)
{
  return self->spent.n_new_steps > WARM_UP_STEPS && 4 * self->spent.n_new_steps > self->spent.n_events;
}

gboolean
elector_effort_is_over (ElectorEffort *self)
{
  self->is_over = self->is_over || g_cancellable_is_cancelled (self->cancellable)
                  || elector_scouts_demand_repeat (self->scouts)
                  || (self->cpu_limit > 0 && elector_effort_get_cpu_time (self) > self->cpu_limit);
  return self->is_over;
}

gboolean
elector_effort_poll (ElectorEffort *self)
{
  if (self->n_polls++ % POLLS_PER_READING == 0 || g_cancellable_is_cancelled (self->cancellable))
    return elector_effort_is_over (self);
  return self->is_over;
}
