/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "diagnosis/what-if.h"

#include "protocols/raft.h"

#include <glib/gi18n-lib.h>

/* In election timeouts. */
#define SETTLING 4  /* until somebody leads for sure */
#define AFTERMATH 6 /* that are watched after the fault */
#define ABSENCE 4   /* that a leader is away when the logs do not say for how long */
#define ABSENCE_MAX 30

/* A setting that prevents a loss in so many of all runs is a remedy. */
#define REMEDY_SHARE 0.95

/* So many times as long, or as short, as in the logs is worth a word. */
#define FAR 2

/* Timeouts become so many times as long, or a part of it. */
#define CHANGE 3

/* No setting lets a node lead while most of them are down, and nobody prevents what was done on purpose. */
gboolean
elector_what_if_is_possible (const ElectorLoss *loss)
{
  return loss->cause <= ELECTOR_LOSS_STOPPED;
}

static void
clear_remedy (gpointer data)
{
  ElectorRemedy *self = data;

  g_free (self->option);
  g_clear_object (&self->typical);
}

void
elector_what_if_free (ElectorWhatIf *self)
{
  g_array_unref (self->remedies);
  g_free (self);
}

/* --- The system --- */

/* The system of the logs with a setting, without faults. */
static ElectorScenario *
make_system (ElectorClusterLog *log, ElectorRemedyKind kind, GError **error)
{
  g_auto (ElectorScenarioParts) parts = { 0 };
  ElectorRange *timeout = &parts.config.parameters[RAFT_PARAMETER_ELECTION_TIMEOUT];

  elector_scenario_parts_init (&parts, &elector_raft, elector_trace_get_config (log->trace)->n_nodes);
  if (!elector_log_format_set_up (log->format, &parts, error))
    return NULL;
  if (kind == ELECTOR_REMEDY_PRE_VOTE || log->has_pre_vote)
    parts.config.rules |= 1u << RAFT_RULE_PRE_VOTE;
  if (kind == ELECTOR_REMEDY_LONGER)
    *timeout = (ElectorRange) { timeout->low * CHANGE, timeout->high * CHANGE };
  else if (kind == ELECTOR_REMEDY_SHORTER)
    *timeout = (ElectorRange) { timeout->low / CHANGE, timeout->high / CHANGE };
  return elector_scenario_new (&parts);
}

static ElectorRange
get_timeout (ElectorScenario *system)
{
  return elector_scenario_get_config (system)->parameters[RAFT_PARAMETER_ELECTION_TIMEOUT];
}

/* What people write to have the setting, or NULL. */
static char *
format_option (ElectorClusterLog *log, ElectorRemedyKind kind, ElectorScenario *system)
{
  g_autofree char *msec = g_strdup_printf ("%u", (guint) (get_timeout (system).low / ELECTOR_MSEC));
  g_auto (GStrv) parts = g_strsplit (log->format->timeout, "{ms}", -1);

  if (kind == ELECTOR_REMEDY_NONE)
    return NULL;
  return kind == ELECTOR_REMEDY_PRE_VOTE ? g_strdup (log->format->pre_vote) : g_strjoinv (msec, parts);
}

/* --- The fault --- */

/* Does to a run what happened to the cluster. Returns to whom. */
static ElectorNodeId
do_fault (ElectorRun *run, const ElectorWhatIf *what_if, ElectorNodeId leader, guint n_nodes)
{
  ElectorLossCause cause = what_if->loss.cause;
  ElectorNodeId node = cause == ELECTOR_LOSS_DEPOSED ? (ElectorNodeId) (leader % n_nodes + 1) : leader;
  g_autofree guint16 *groups = g_new0 (guint16, n_nodes);
  ElectorFault begin = { .kind = ELECTOR_FAULT_PARTITION, .groups = groups }, end = { .kind = ELECTOR_FAULT_HEAL };

  groups[node - 1] = 1;
  if (cause == ELECTOR_LOSS_STOPPED || cause == ELECTOR_LOSS_SILENT)
    {
      gboolean stops = cause == ELECTOR_LOSS_STOPPED;

      begin = (ElectorFault) { .kind = stops ? ELECTOR_FAULT_CRASH : ELECTOR_FAULT_PAUSE, .node = node };
      end = (ElectorFault) { .kind = stops ? ELECTOR_FAULT_RECOVER : ELECTOR_FAULT_RESUME, .node = node };
    }
  elector_run_intervene (run, &begin);
  elector_run_advance (run, what_if->ends);
  elector_run_intervene (run, &end);
  return node;
}

typedef struct
{
  guint64 seed;
  gboolean lost;
  ElectorTime leaderless;
  ElectorNodeId leader;
  ElectorNodeId victim;
} Outcome;

/* For how long nobody led, from the fault on. That a node deposes the next leader when it is back is another loss. */
static void
note_losses (ElectorRun *run, const ElectorWhatIf *what_if, Outcome *outcome)
{
  g_autoptr (GArray) losses = elector_losses_find (elector_run_get_trace (run));
  gboolean deposed = what_if->loss.cause == ELECTOR_LOSS_DEPOSED;

  for (guint i = 0; i < losses->len && (deposed || !outcome->lost); i++)
    {
      const ElectorLoss *loss = &g_array_index (losses, ElectorLoss, i);

      if (loss->until < what_if->begins)
        continue;
      outcome->leaderless += MIN (loss->until, elector_run_get_time (run)) - (deposed ? loss->time : what_if->begins);
      outcome->lost = TRUE;
    }
}

/* Returns the run, or NULL when nobody led in time, which is no case of it. */
static ElectorRun *
try_once (ElectorScenario *system, const ElectorWhatIf *what_if, const char *const *names, Outcome *outcome)
{
  ElectorScenarioParts parts;
  g_autoptr (ElectorScenario) scenario = NULL;
  g_autoptr (ElectorRun) run = NULL;

  elector_scenario_parts_copy (&parts, system);
  parts.seed = outcome->seed;
  if (names != NULL)
    elector_config_set_names (&parts.config, names);
  scenario = elector_scenario_new (&parts);
  run = elector_run_new (scenario);
  elector_run_advance (run, what_if->begins);
  outcome->leader = elector_state_find_agreed (elector_trace_get_end (elector_run_get_trace (run)));
  if (outcome->leader == ELECTOR_NO_NODE)
    return NULL;
  outcome->victim = do_fault (run, what_if, outcome->leader, elector_scenario_get_config (system)->n_nodes);
  elector_run_advance (run, what_if->ends + AFTERMATH * get_timeout (system).high);
  note_losses (run, what_if, outcome);
  return g_steal_pointer (&run);
}

/* --- Many of them --- */

static int
compare_outcomes (gconstpointer a, gconstpointer b)
{
  const Outcome *first = a, *second = b;

  if (first->leaderless != second->leaderless)
    return first->leaderless < second->leaderless ? -1 : 1;
  return (first->seed > second->seed) - (first->seed < second->seed);
}

/* In the run the leader and the victim are called as they were in the logs, and the others by what is left. */
static const char **
name_nodes (ElectorClusterLog *log, const ElectorWhatIf *what_if, const Outcome *outcome)
{
  const ElectorConfig *config = elector_trace_get_config (log->trace);
  const char **names = g_new0 (const char *, config->n_nodes + 1);
  gboolean deposed = what_if->loss.cause == ELECTOR_LOSS_DEPOSED;
  guint next = 0;

  names[outcome->leader - 1] = config->names[what_if->loss.leader - 1];
  if (deposed)
    names[outcome->victim - 1] = config->names[what_if->loss.by - 1];
  for (guint i = 1; i <= config->n_nodes; i++)
    {
      if (i == what_if->loss.leader || (deposed && i == what_if->loss.by))
        continue;
      while (names[next] != NULL)
        next++;
      names[next] = config->names[i - 1];
    }
  return names;
}

static void
add_remedy (ElectorWhatIf *self, ElectorClusterLog *log, ElectorRemedyKind kind, ElectorScenario *system,
            GCancellable *cancellable)
{
  g_autoptr (GArray) outcomes = g_array_new (FALSE, FALSE, sizeof (Outcome));
  ElectorRemedy remedy = { .kind = kind };
  g_autofree const char **names = NULL;
  Outcome middle;

  for (guint64 seed = 1; outcomes->len < self->n_runs && seed <= 2 * self->n_runs; seed++)
    {
      Outcome outcome = { .seed = seed };
      g_autoptr (ElectorRun) run = try_once (system, self, NULL, &outcome);

      if (g_cancellable_is_cancelled (cancellable))
        return;
      if (run == NULL)
        continue;
      remedy.n_lost += outcome.lost;
      g_array_append_val (outcomes, outcome);
    }
  g_array_sort (outcomes, compare_outcomes);
  if (outcomes->len > 0)
    {
      middle = g_array_index (outcomes, Outcome, outcomes->len / 2);
      names = name_nodes (log, self, &middle);
      remedy.leaderless = middle.leaderless;
      remedy.typical = try_once (system, self, names, &(Outcome) { .seed = middle.seed });
    }
  remedy.option = format_option (log, kind, system);
  self->n_runs = MIN (self->n_runs, outcomes->len);
  g_array_append_val (self->remedies, remedy);
}

/* When the old leader starts again or hears somebody, or NEVER. */
static ElectorTime
find_return (ElectorTrace *trace, const ElectorLoss *loss)
{
  guint kind = loss->cause == ELECTOR_LOSS_STOPPED ? ELECTOR_RECORD_RECOVER : ELECTOR_RECORD_DELIVER;

  for (guint i = loss->position + 1; i < elector_trace_get_length (trace); i++)
    {
      const ElectorRecord *record = elector_trace_get_record (trace, i);

      if (record->kind == kind && record->node == loss->leader)
        return record->time;
    }
  return ELECTOR_NEVER;
}

/* When the fault begins and ends: as long as it was, as far as the logs tell. */
static void
time_fault (ElectorWhatIf *self, ElectorTrace *trace, ElectorScenario *system)
{
  ElectorTime timeout = get_timeout (system).high;
  ElectorTime length = ABSENCE * timeout, back = find_return (trace, &self->loss);

  if (self->loss.cause == ELECTOR_LOSS_DEPOSED && self->loss.away_since != ELECTOR_NEVER)
    length = self->loss.time - self->loss.away_since + timeout;
  else if (self->loss.cause != ELECTOR_LOSS_DEPOSED && back != ELECTOR_NEVER)
    length = back - self->loss.time;
  self->begins = SETTLING * timeout;
  self->ends = self->begins + CLAMP (length, timeout, ABSENCE_MAX * timeout);
}

/* Simulates a loss anew, with each setting. elector_what_if_is_possible() has said yes. Takes a while. */
ElectorWhatIf *
elector_what_if_new (ElectorClusterLog *log, const ElectorLoss *loss, guint n_runs, GCancellable *cancellable,
                     GError **error)
{
  g_autoptr (ElectorWhatIf) self = g_new0 (ElectorWhatIf, 1);
  gboolean deposed = loss->cause == ELECTOR_LOSS_DEPOSED;

  self->loss = *loss;
  self->n_runs = n_runs;
  self->remedies = g_array_new (FALSE, FALSE, sizeof (ElectorRemedy));
  g_array_set_clear_func (self->remedies, clear_remedy);
  for (guint kind = 0; kind < ELECTOR_N_REMEDIES; kind++)
    {
      g_autoptr (ElectorScenario) system = NULL;

      if ((kind == ELECTOR_REMEDY_PRE_VOTE && log->has_pre_vote)
          || (kind == ELECTOR_REMEDY_LONGER && !deposed) || (kind == ELECTOR_REMEDY_SHORTER && deposed))
        continue;
      system = make_system (log, (ElectorRemedyKind) kind, error);
      if (system == NULL)
        return NULL;
      if (kind == ELECTOR_REMEDY_NONE)
        time_fault (self, log->trace, system);
      add_remedy (self, log, (ElectorRemedyKind) kind, system, cancellable);
      if (g_cancellable_set_error_if_cancelled (cancellable, error))
        return NULL;
    }
  return g_steal_pointer (&self);
}

/* --- What comes of it --- */

static gboolean
is_rare (const ElectorWhatIf *self, guint i)
{
  return g_array_index (self->remedies, ElectorRemedy, i).n_lost <= (1 - REMEDY_SHARE) * self->n_runs;
}

/* The setting that prevents the loss, or NULL. Borrowed. */
const ElectorRemedy *
elector_what_if_find_best (const ElectorWhatIf *self)
{
  if (is_rare (self, 0))
    return NULL;
  for (guint i = 1; i < self->remedies->len; i++)
    if (is_rare (self, i))
      return &g_array_index (self->remedies, ElectorRemedy, i);
  return NULL;
}

/* Translated. */
const char *
elector_remedy_get_name (const ElectorRemedy *self)
{
  static const char *const names[ELECTOR_N_REMEDIES] = {
    [ELECTOR_REMEDY_NONE] = N_("As it was"),
    [ELECTOR_REMEDY_PRE_VOTE] = N_("With pre-vote"),
    [ELECTOR_REMEDY_LONGER] = N_("Longer timeouts"),
    [ELECTOR_REMEDY_SHORTER] = N_("Shorter timeouts"),
  };

  return _(names[self->kind]);
}

/* What goes behind the number of runs. Free with g_free(). */
char *
elector_remedy_format_loss (const ElectorRemedy *self)
{
  if (self->n_lost == 0 || self->leaderless == 0)
    return g_strdup (_("runs lost the leader"));
  return g_strdup_printf (_("runs lost the leader, typically for %.1f s"), (double) self->leaderless / ELECTOR_SEC);
}

/* The answer, as a sentence without a full stop. Free with g_free(). */
char *
elector_what_if_format_headline (const ElectorWhatIf *self)
{
  const ElectorRemedy *best = elector_what_if_find_best (self);
  const ElectorRemedy *all = (const ElectorRemedy *) (gpointer) self->remedies->data;
  const ElectorRemedy *last = &all[self->remedies->len - 1];
  gboolean is_shorter = last->kind == ELECTOR_REMEDY_SHORTER && last->leaderless < all->leaderless;

  if (is_rare (self, 0))
    return g_strdup (_("The simulation does not lose the leader like this"));
  if (best != NULL && best->kind == ELECTOR_REMEDY_PRE_VOTE)
    return g_strdup (_("Pre-vote would have prevented it"));
  if (best != NULL)
    return g_strdup (_("Other timeouts would have prevented it"));
  return g_strdup (is_shorter ? _("No setting prevents this, but shorter timeouts make it shorter")
                              : _("No setting prevents this"));
}

static char *
format_fault (const ElectorWhatIf *self, ElectorClusterLog *log)
{
  const ElectorConfig *config = elector_trace_get_config (log->trace);
  gboolean deposed = self->loss.cause == ELECTOR_LOSS_DEPOSED;
  const char *name = elector_config_name_node (config, deposed ? self->loss.by : self->loss.leader);
  double seconds = (double) (self->ends - self->begins) / ELECTOR_SEC;

  if (self->loss.cause == ELECTOR_LOSS_STOPPED)
    return g_strdup_printf (_("%s is down for %.1f s"), name, seconds);
  if (self->loss.cause == ELECTOR_LOSS_SILENT)
    return g_strdup_printf (_("%s does nothing for %.1f s"), name, seconds);
  return g_strdup_printf (_("%s hears nobody for %.1f s"), name, seconds);
}

/* What was simulated, and whether it took as long as in the logs. Without a full stop. Free with g_free(). */
char *
elector_what_if_format_fault (const ElectorWhatIf *self, ElectorClusterLog *log)
{
  ElectorTime real = elector_loss_get_length (&self->loss, log->trace);
  ElectorTime simulated = g_array_index (self->remedies, ElectorRemedy, 0).leaderless;
  g_autofree char *fault = format_fault (self, log);

  if (simulated == 0 || (real <= FAR * simulated && simulated <= FAR * real))
    return g_steal_pointer (&fault);
  return g_strdup_printf (_("%s. In the logs nobody led for %.1f s, in the simulation for %.1f s: compare the "
                            "settings, not the seconds"),
                          fault, (double) real / ELECTOR_SEC, (double) simulated / ELECTOR_SEC);
}
