/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "search/query.h"

#include <glib/gi18n-lib.h>

#define MEMORY_MAX ((guint64) 64 << 20)

/* The model checker asks for each distinct step about once. A program that counts its heartbeats has no last one. */
#define STEPS_MAX 400000
#define STEPS_OF_PROGRAM_MAX 8000

struct ElectorQueryRun
{
  ElectorProtocol protocol; /* It comes first, so that step() finds the rest. */
  const ElectorProtocol *original;
  ElectorEffort *effort;
  GCancellable *cancellable;
  guint n_steps_left;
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

static void
step (gpointer state, const ElectorInput *input, ElectorEffects *effects)
{
  ElectorQueryRun *self = (ElectorQueryRun *) input->config->protocol;

  self->original->step (state, input, effects);
  self->protocol.messages = self->original->messages; /* A program may name further messages while it runs. */
  if (self->n_steps_left > 0 && (--self->n_steps_left == 0 || elector_effort_poll (self->effort)))
    g_cancellable_cancel (self->cancellable);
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
  counted.config.protocol = &self->protocol;
  counted.n_threads = 1;
  self->explorer = elector_explorer_new (&counted, error);
  if (self->explorer == NULL)
    return NULL;
  if (effort->cancellable != NULL)
    handler = g_cancellable_connect (effort->cancellable, G_CALLBACK (cancelled_cb), self->cancellable, NULL);
  self->outcome = elector_explorer_run (self->explorer, self->cancellable);
  self->n_steps_left = 0;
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
