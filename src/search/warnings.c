/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "search/warnings.h"

#include "core/node-ids.h"
#include "search/setups.h"

#include <glib/gi18n-lib.h>

#define SINGLE_LEADER ELECTOR_PROPERTY_BIT (SINGLE_LEADER)
#define ENDLESS_MESSAGES ELECTOR_CRITERION_BIT (CUSTOM)

/* An election is over by the end of the settling time, so any later message must be routine.
 *
 * A program that declares its tolerance may give its heartbeats any name. Its messages are endless only if they cause
 * each other for the settling time, without a timer. */
typedef struct
{
  ElectorRecord last;      /* the SEND of the last other one, or zeros */
  gboolean is_busy;        /* That was less than a third of the settling time ago. */
  ElectorTime origin;      /* when the chain of messages began that has led to the present event */
  ElectorTime last_origin; /* likewise, for last */
  GArray *origins;         /* likewise, for the message in each slot */
} Traffic;

static gpointer
begin_traffic (const ElectorExecution *execution)
{
  Traffic *self = g_new0 (Traffic, 1);

  self->origins = g_array_new (FALSE, TRUE, sizeof (ElectorTime));
  return self;
}

static gpointer
copy_traffic (gconstpointer other)
{
  Traffic *self = g_memdup2 (other, sizeof (Traffic));

  self->origins = g_array_copy (self->origins);
  return self;
}

static void
free_traffic (gpointer data)
{
  g_array_unref (((Traffic *) data)->origins);
  g_free (data);
}

static gboolean
fold_traffic (gpointer data, const ElectorExecution *execution, const ElectorRecord *record)
{
  Traffic *self = data;
  gboolean elects = elector_execution_is_part_of_election (execution, record);

  if (record->kind == ELECTOR_RECORD_SEND || record->kind == ELECTOR_RECORD_DUPLICATE)
    {
      g_array_set_size (self->origins, MAX (self->origins->len, record->a + 1));
      g_array_index (self->origins, ElectorTime, record->a) = self->origin;
    }
  else if (record->kind == ELECTOR_RECORD_DELIVER)
    self->origin = g_array_index (self->origins, ElectorTime, record->a);
  else if (record->kind == ELECTOR_RECORD_TIMER || elector_record_is_fault (record))
    self->origin = record->time;
  if (elects && record->kind == ELECTOR_RECORD_SEND)
    {
      self->last = *record;
      self->last_origin = self->origin;
    }
  return elects;
}

static guint
inspect_leaders (ElectorExecution *execution)
{
  ElectorFinding finding = { .time = execution->world.time, .verdict = ELECTOR_VERDICT_BROKEN };
  guint n_leaders = 0;

  for (guint node = 1; node <= execution->world.config.n_nodes && n_leaders < 2; node++)
    if (elector_status_leads (&execution->world.nodes[node - 1].status))
      *(n_leaders++ == 0 ? &finding.node : &finding.peer) = (ElectorNodeId) node;
  if (n_leaders > 1 && (execution->setup.criteria & SINGLE_LEADER) != 0)
    elector_execution_fail_with_finding (execution, ELECTOR_PROPERTY_SINGLE_LEADER, finding);
  return n_leaders;
}

static void
inspect_traffic (gpointer data, ElectorExecution *execution)
{
  Traffic *self = data;
  const ElectorConfig *config = &execution->world.config;
  ElectorWarningWatch *watch = (gpointer) execution->plan->monitor_data;
  const char *endless = NULL;
  g_autofree char *elapsed = NULL;
  g_autofree char *text = NULL;
  guint n_leaders = 0;

  if (execution->n_faults == 0 && watch->awaits_fault)
    return;
  execution->exercised |= SINGLE_LEADER | ENDLESS_MESSAGES;
  n_leaders = inspect_leaders (execution);
  self->is_busy = execution->world.time - self->last.time < execution->within / 3;
  if (self->last.time <= elector_execution_get_deadline (execution)
      || (config->protocol->tolerance >= ELECTOR_TOLERANCE_NOTHING
          && self->last.time - self->last_origin <= execution->within))
    return;
  endless = config->protocol->messages.ids[self->last.detail];
  if (execution->effort->scout == NULL)
    watch->endless = endless;
  elapsed = elector_execution_format_time (self->last.time - execution->fault.time);
  /* Translators: a duration, an id, and the name of a message */
  text = g_strdup_printf (execution->n_faults > 0 ? _ ("%s after the crash, node %u still sends %s.")
                                                  : _ ("%s after the start, node %u still sends %s."),
                          elapsed, elector_config_get_id (config, self->last.node), endless);
  elector_execution_fail (execution, ELECTOR_CRITERION_CUSTOM,
                          g_strjoin (" ", text, n_leaders == 0 ? _ ("No node leads.") : NULL, NULL));
}

static gboolean
is_busy (gconstpointer data)
{
  return ((const Traffic *) data)->is_busy;
}

const ElectorMonitorClass elector_warning_monitor = {
  begin_traffic, copy_traffic, free_traffic, fold_traffic, NULL, inspect_traffic, NULL, is_busy,
};

void
elector_plan_watch_warnings (ElectorPlan *self, ElectorWarningWatch *watch)
{
  self->invariants = 0;
  self->monitored = SINGLE_LEADER | ENDLESS_MESSAGES;
  self->monitor = &elector_warning_monitor;
  self->monitor_data = watch;
}

/* Runs until the term of a node changes, but for at most the settling time. */
static gboolean
await_new_term (ElectorExecution *execution)
{
  const ElectorWorld *world = &execution->world;
  guint32 terms[ELECTOR_PLAN_MAX_NODES] = { 0 };

  for (guint i = 0; i < world->config.n_nodes; i++)
    terms[i] = world->nodes[i].status.term;
  while (elector_execution_step (execution, elector_execution_get_deadline (execution)))
    for (guint i = 0; i < world->config.n_nodes; i++)
      if (world->nodes[i].status.term != terms[i])
        return TRUE;
  return FALSE;
}

gboolean
elector_plan_has_terms (const ElectorPlan *self, ElectorEffort *effort)
{
  ElectorSetup setup = { self->config, self->network, self->seed, 0 };
  ElectorFault crash = { .kind = ELECTOR_FAULT_CRASH, .node = 1 };
  g_autoptr (ElectorExecution) execution = NULL;

  if ((self->config.protocol->fields >> ELECTOR_FIELD_TERM & 1) == 0)
    return FALSE;
  elector_setups_resize (&setup.config, self->max_nodes);
  execution = elector_execution_new (self, &setup, effort, 0);
  if (await_new_term (execution))
    return TRUE;
  for (guint node = 1; node <= setup.config.n_nodes; node++)
    if (elector_status_leads (&execution->world.nodes[node - 1].status))
      crash.node = (ElectorNodeId) node;
  crash.time = execution->world.time + 1;
  elector_execution_inject (execution, &crash);

  /* A run that has ended early does not show that the term is constant. */
  return await_new_term (execution) || elector_execution_has_ended (execution);
}
