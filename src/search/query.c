/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "search/query.h"

#include "core/ticks.h"

#include <glib/gi18n-lib.h>

#define MEMORY_MAX ((guint64) 64 << 20)

/* The model checker asks for each distinct step about once. A program that counts its heartbeats has no last one. */
#define STEPS_MAX 400000
#define STEPS_OF_PROGRAM_MAX 8000

/* Silent ticks have a budget of their own, so that the length of a tick hardly changes how far a search gets. */
#define SILENT_TICKS_MAX 60000

struct ElectorQueryRun
{
  ElectorProtocol protocol; /* It comes first, so that step() finds the rest. */
  const ElectorProtocol *original;
  ElectorEffort *effort;
  GCancellable *cancellable;
  gboolean is_running;
  gboolean merges_ticks;
  guint n_steps_left;
  guint n_ticks_left;
  ElectorExplorer *explorer;
  ElectorOutcome outcome;
};

void
elector_query_init_search (const ElectorQuery *self, const ElectorConfig *config, ElectorSearch *search)
{
  elector_search_init (search, config);
  elector_search_set_assumption (search, self->assumption);
  elector_search_set_properties (search, self->properties);
  search->at_rest |= self->at_rest;
  search->max_crashes = self->max_crashes;
  search->max_term = self->max_term;
  search->max_timeouts = self->max_timeouts;
  if (!elector_search_follows_writes (search) || self->max_writes > 0)
    search->max_writes = self->max_writes;
  search->merges_ticks = config->protocol->script != NULL && self->assumption != ELECTOR_ASSUMPTION_LOCKSTEP;
  search->max_memory = MEMORY_MAX;
  search->n_threads = 1;
}

static gboolean
is_silent_tick (const ElectorInput *input, const ElectorEffects *effects)
{
  for (guint i = 0; i < effects->length; i++)
    if (elector_effect_is_visible (&effects->items[i]))
      return FALSE;
  return input->kind == ELECTOR_INPUT_TIMER;
}

static void
step (gpointer state, const ElectorInput *input, ElectorEffects *effects)
{
  ElectorQueryRun *self = (ElectorQueryRun *) input->config->protocol;
  guint *n_left = NULL;

  self->original->step (state, input, effects);
  self->protocol.messages = self->original->messages; /* A program may name further messages while it runs. */
  n_left = self->merges_ticks && is_silent_tick (input, effects) ? &self->n_ticks_left : &self->n_steps_left;
  if (self->is_running && (--*n_left == 0 || elector_effort_poll (self->effort)))
    {
      self->is_running = FALSE;
      g_cancellable_cancel (self->cancellable);
    }
}

static void
cancelled_cb (GCancellable *outer, GCancellable *inner)
{
  g_cancellable_cancel (inner);
}

ElectorQueryRun *
elector_query_run_new (const ElectorSearch *search, ElectorEffort *effort, GError **error)
{
  g_autoptr (ElectorQueryRun) self = g_new0 (ElectorQueryRun, 1);
  ElectorSearch counted = *search;
  gulong handler = 0;

  self->original = search->config.protocol;
  self->protocol = *self->original;
  self->protocol.step = step;
  if (self->original->script != NULL)
    {
      self->protocol.is_endless = FALSE;
      self->protocol.server = NULL;
    }
  self->effort = effort;
  self->cancellable = g_cancellable_new ();
  self->n_steps_left = self->original->script != NULL ? STEPS_OF_PROGRAM_MAX : STEPS_MAX;
  self->n_ticks_left = SILENT_TICKS_MAX;
  self->merges_ticks = search->merges_ticks;
  self->is_running = TRUE;
  counted.config.protocol = &self->protocol;
  counted.n_threads = 1;
  self->explorer = elector_explorer_new (&counted, error);
  if (self->explorer == NULL)
    return NULL;
  if (effort->cancellable != NULL)
    handler = g_cancellable_connect (effort->cancellable, G_CALLBACK (cancelled_cb), self->cancellable, NULL);
  self->outcome = elector_explorer_run (self->explorer, self->cancellable);
  self->is_running = FALSE;
  g_cancellable_disconnect (effort->cancellable, handler);
  return g_steal_pointer (&self);
}

void
elector_query_run_free (ElectorQueryRun *self)
{
  g_clear_pointer (&self->explorer, elector_explorer_unref);
  g_object_unref (self->cancellable);
  g_free (self);
}

ElectorOutcome
elector_query_run_get_outcome (const ElectorQueryRun *self)
{
  return self->outcome;
}

ElectorExplorer *
elector_query_run_get_explorer (const ElectorQueryRun *self)
{
  return self->explorer;
}

ElectorScenario *
elector_query_run_make_scenario (const ElectorQueryRun *self)
{
  g_autoptr (ElectorScenario) scenario = elector_explorer_make_scenario (self->explorer);
  ElectorScenarioParts parts;

  if (scenario == NULL)
    return NULL;
  elector_scenario_parts_copy (&parts, scenario);
  parts.config.protocol = self->original;
  return elector_scenario_new (&parts);
}

char *
elector_query_format_finding (ElectorExplorer *explorer)
{
  g_autofree char *verdict = elector_explorer_format_verdict (explorer);

  return g_strdup_printf (_ ("Model checker with %u nodes. %s"), elector_explorer_get_search (explorer)->config.n_nodes,
                          verdict);
}
