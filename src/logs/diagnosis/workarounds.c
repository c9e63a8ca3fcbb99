/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/diagnosis/workarounds.h"

#include "base/text-template.h"

#include <string.h>

/* Faults are rounded up to a multiple of this part of the timeout, so that similar incidents share a simulation. */
#define LENGTH_STEPS_PER_TIMEOUT 2

/* At most so many different faults are simulated for one cluster, and no further one once their lengths add up to so
 * many heartbeats, which takes a few seconds. Further incidents get the operational remedy only. */
#define CASES_MAX 24
#define HEARTBEATS_MAX 1500

/* The simulation reproduces an incident if at least one run in so many loses the leader. */
#define REPRODUCTION_RATIO 10

/* By how much a recommended timeout exceeds the fault, in the order in which they are tried. Real processes need time
 * to recover that the model does not have. */
static const double margins[] = { 1.3, 1.6, 2.0 };

typedef struct
{
  const ElectorTimers *timers;
  ElectorModelFault fault;
  ElectorTime length;
  ElectorWorkaround *workaround; /* or NULL */
} Case;

struct _ElectorWorkarounds
{
  const ElectorCluster *cluster;
  GArray *cases;
  gint64 n_heartbeats;
};

static void
free_workaround (ElectorWorkaround *self)
{
  g_strfreev (self->settings);
  g_strfreev (self->commands);
  elector_model_result_clear (&self->before);
  elector_model_result_clear (&self->after);
  g_free (self);
}

G_DEFINE_AUTOPTR_CLEANUP_FUNC (ElectorWorkaround, free_workaround)

static void
clear_case (gpointer data)
{
  Case *self = data;

  g_clear_pointer (&self->workaround, free_workaround);
}

ElectorWorkarounds *
elector_workarounds_new (const ElectorCluster *cluster)
{
  ElectorWorkarounds *self = g_new0 (ElectorWorkarounds, 1);

  self->cluster = cluster;
  self->cases = g_array_new (FALSE, FALSE, sizeof (Case));
  g_array_set_clear_func (self->cases, clear_case);
  return self;
}

void
elector_workarounds_free (ElectorWorkarounds *self)
{
  g_array_unref (self->cases);
  g_free (self);
}

static ElectorTime
round_up (ElectorTime time, ElectorTime step)
{
  return (time + step - 1) / step * step;
}

static void
append_placeholder (GString *text, const char *name, gconstpointer data)
{
  const ElectorTimers *timers = data;
  ElectorTime value = timers->timeout;

  if (g_str_has_prefix (name, "deadline:"))
    {
      value = timers->deadline;
      name += strlen ("deadline:");
    }
  g_string_append_printf (text, "%" G_GINT64_FORMAT,
                          value / (g_str_has_prefix (name, "ms") ? ELECTOR_MSEC : ELECTOR_SEC));
}

static char **
spell_timeouts (const ElectorProduct *product, const ElectorTimers *timers)
{
  char **settings = g_new0 (char *, g_strv_length (product->timeout_options) + 1);

  for (guint i = 0; product->timeout_options[i] != NULL; i++)
    settings[i] = elector_fill_in (product->timeout_options[i], append_placeholder, timers);
  return settings;
}

/* Returns settings under which both the timeout and the leader's own deadline outlast a fault by a margin. */
static ElectorTimers
lengthen (const ElectorCluster *cluster, const ElectorTimers *current, ElectorTime length, double margin)
{
  double ratio = current->deadline > 0 ? (double) current->deadline / (double) current->timeout : 1;
  ElectorTimers timers = *current;

  timers.timeout = round_up ((ElectorTime) ((double) length * margin / MIN (ratio, 1)), ELECTOR_SEC);
  timers.timeout = MAX (timers.timeout, round_up (current->timeout + 1, ELECTOR_SEC));
  if (current->deadline > 0)
    timers.deadline = (ElectorTime) ((double) timers.timeout * ratio);
  if (cluster->system->election == ELECTOR_ELECTION_LOCK)
    timers.deadline = timers.deadline / ELECTOR_SEC * ELECTOR_SEC;
  return timers;
}

/* Simulates the fault with other settings, and returns whether they prevent it. */
static gboolean
try_settings (const ElectorCluster *cluster, const Case *subject, const ElectorTimers *timers,
              ElectorWorkaround *workaround, GCancellable *cancellable)
{
  elector_model_result_clear (&workaround->after);
  return elector_fault_model_run (cluster, timers, subject->fault, subject->length, ELECTOR_WORKAROUND_RUNS,
                                  cancellable, &workaround->after)
         && workaround->after.n_lost == 0;
}

static gboolean
try_pre_vote (const ElectorCluster *cluster, const Case *subject, ElectorWorkaround *workaround,
              GCancellable *cancellable)
{
  const ElectorLogSystem *system = cluster->system;
  ElectorTimers timers = *subject->timers;

  if (timers.has_pre_vote || system->pre_vote_option == NULL)
    return FALSE;
  if (system->pre_vote_since != NULL && !elector_cluster_has_version (cluster, system->pre_vote_since))
    {
      if (cluster->version != NULL)
        return FALSE;
      workaround->needs_version = system->pre_vote_since;
    }
  timers.has_pre_vote = TRUE;
  workaround->settings = g_strsplit (system->pre_vote_option, ";", -1);
  return try_settings (cluster, subject, &timers, workaround, cancellable);
}

static gboolean
try_longer_timeouts (const ElectorCluster *cluster, const Case *subject, ElectorWorkaround *workaround,
                     GCancellable *cancellable)
{
  for (guint i = 0; i < G_N_ELEMENTS (margins) && cluster->product->timeout_options[0] != NULL; i++)
    {
      ElectorTimers timers = lengthen (cluster, subject->timers, subject->length, margins[i]);

      if (timers.timeout > cluster->product->timeout_max)
        break;
      if (try_settings (cluster, subject, &timers, workaround, cancellable))
        {
          workaround->settings = spell_timeouts (cluster->product, &timers);
          return TRUE;
        }
    }
  return FALSE;
}

static ElectorWorkaround *
simulate (const ElectorCluster *cluster, const Case *subject, GCancellable *cancellable)
{
  g_autoptr (ElectorWorkaround) workaround = g_new0 (ElectorWorkaround, 1);
  gboolean is_found;

  workaround->fault = subject->fault;
  workaround->length = subject->length;
  workaround->assumes_defaults = !subject->timers->is_logged;
  if (subject->fault == ELECTOR_MODEL_FOLLOWER_CUT_OFF)
    is_found = try_pre_vote (cluster, subject, workaround, cancellable);
  else
    is_found = try_longer_timeouts (cluster, subject, workaround, cancellable);
  if (!is_found
      || !elector_fault_model_run (cluster, subject->timers, subject->fault, subject->length, ELECTOR_WORKAROUND_RUNS,
                                   cancellable, &workaround->before)
      || workaround->before.n_lost * REPRODUCTION_RATIO < workaround->before.n_runs)
    return NULL;
  workaround->commands = elector_model_results_list_commands (&workaround->before, &workaround->after);
  return g_steal_pointer (&workaround);
}

/* Returns FALSE for the causes that no setting prevents, or that need no remedy. */
static gboolean
choose_fault (ElectorRootCause cause, ElectorModelFault *fault)
{
  switch (cause)
    {
    case ELECTOR_ROOT_CAUSE_SLOW_DISK:
    case ELECTOR_ROOT_CAUSE_STALL:
      *fault = ELECTOR_MODEL_LEADER_PAUSED;
      return TRUE;
    case ELECTOR_ROOT_CAUSE_DISRUPTIVE_MEMBER:
      *fault = ELECTOR_MODEL_FOLLOWER_CUT_OFF;
      return TRUE;
    case ELECTOR_ROOT_CAUSE_STORE_UNREACHABLE:
      *fault = ELECTOR_MODEL_STORE_PAUSED;
      return TRUE;
    default:
      return FALSE;
    }
}

/* Returns the workaround for an incident, or NULL. It lives as long as self. */
const ElectorWorkaround *
elector_workarounds_find (ElectorWorkarounds *self, const ElectorVacancy *vacancy, const ElectorCauseFinding *finding,
                          GCancellable *cancellable)
{
  Case subject = { .timers = vacancy->timers };
  ElectorTime step = MAX (vacancy->timers->timeout / LENGTH_STEPS_PER_TIMEOUT, 1);

  if (finding->evidence.fault_length <= 0 || !choose_fault (finding->cause, &subject.fault))
    return NULL;

  /* Rounding must not turn a fault that the timeouts would have covered into one that they do not. */
  step = MIN (step, ELECTOR_SEC);
  subject.length = round_up (finding->evidence.fault_length,
                             finding->evidence.fault_length > vacancy->timers->timeout ? step : MAX (step / 5, 1));
  for (guint i = 0; i < self->cases->len; i++)
    {
      const Case *known = &g_array_index (self->cases, Case, i);

      if (known->timers == subject.timers && known->fault == subject.fault && known->length == subject.length)
        return known->workaround;
    }
  if (self->cases->len == CASES_MAX || self->n_heartbeats >= HEARTBEATS_MAX)
    return NULL;
  if (subject.timers->heartbeat > 0)
    self->n_heartbeats += MIN (subject.length, self->cluster->product->timeout_max) / subject.timers->heartbeat;
  subject.workaround = simulate (self->cluster, &subject, cancellable);
  g_array_append_val (self->cases, subject);
  return subject.workaround;
}
