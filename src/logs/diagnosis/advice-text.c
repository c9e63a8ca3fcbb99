/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/diagnosis/advice-text.h"

#include "base/text-template.h"
#include "logs/diagnosis/cluster-text.h"
#include "logs/diagnosis/incident-text.h"
#include "logs/diagnosis/time-text.h"
#include "logs/import/operations.h"

#include <glib/gi18n-lib.h>

/* elector_incident_fill_in() explains the placeholders. */

static const char *const fixes[ELECTOR_N_ROOT_CAUSES] = {
  [ELECTOR_ROOT_CAUSE_CRASH] =
      N_ ("Find out why the process of {leader} ended: look for an out-of-memory kill, a failed "
          "liveness probe or a reboot in the logs of its host."),
  [ELECTOR_ROOT_CAUSE_SLOW_DISK] = N_ ("Move the data directory of {leader} to a faster or dedicated disk."),
  [ELECTOR_ROOT_CAUSE_STALL] =
      N_ ("Find out what stopped {leader} from running: CPU starvation or throttling, swapping, "
          "garbage collection, or a paused virtual machine."),
  [ELECTOR_ROOT_CAUSE_PARTITION] = N_ ("Check the network between {leader} and the other members."),
  [ELECTOR_ROOT_CAUSE_DISRUPTIVE_MEMBER] = N_ ("Find out why {culprits} stopped hearing the leader: check its network "
                                               "and its load."),
  [ELECTOR_ROOT_CAUSE_QUORUM_LOSS] =
      N_ ("Keep a majority of the voting members running and reachable, and restart them "
          "one at a time. No timeout helps while a majority is missing."),
  [ELECTOR_ROOT_CAUSE_STORE_UNREACHABLE] = N_ (
      "Find out why the store answered {leader} late, with an error or not at all: check its load, what it depends on, and the network to it."),
  [ELECTOR_ROOT_CAUSE_REMOVAL] = N_ ("If the removal was intended, transfer leadership before you remove a leader."),
  [ELECTOR_ROOT_CAUSE_STATED] = N_ ("Start from the reason that {leader} logged, and from its lines just before that."),
};

/* These take precedence if the stated reason is such an error. */
static const char *const error_fixes[ELECTOR_N_ERROR_KINDS] = {
  [ELECTOR_ERROR_KIND_DNS] =
      N_ ("Check that the name in the error resolves on {witness}. The name of a container or pod "
          "also stops resolving while that is down."),
  [ELECTOR_ERROR_KIND_DENIED] = N_ ("Check the credentials and permissions of {witness}."),
  [ELECTOR_ERROR_KIND_MISMATCH] =
      N_ ("The members belong to different clusters. Check their addresses, and whether one "
          "was set up again with an empty data directory."),
  [ELECTOR_ERROR_KIND_CERTIFICATE] =
      N_ ("Check the certificates: renew those that have expired, and check their names, "
          "their authority and the clocks of the hosts."),
  [ELECTOR_ERROR_KIND_OPEN_FILES] = N_ ("Raise the limit on open files of {witness}, or find out what leaks them."),
  [ELECTOR_ERROR_KIND_OUT_OF_MEMORY] = N_ ("Give {witness} more memory, or find out what used it up."),
  [ELECTOR_ERROR_KIND_DISK_FAILURE] = N_ ("Check the disk and the file system of {witness}."),
  [ELECTOR_ERROR_KIND_DISK_FULL] = N_ ("Free disk space on {witness}, and alert before it runs out."),
};

static const char *
get_name (const ElectorIncident *self, guint member)
{
  return elector_cluster_get_member (self->report->cluster, member)->name;
}

/* Returns which log would decide an open cause, or NULL if the cause is known. */
char *
elector_incident_format_next_step (const ElectorIncident *self)
{
  const ElectorVacancy *vacancy = self->vacancy;
  const ElectorCluster *cluster = self->report->cluster;
  const ElectorMember *leader =
      vacancy->before != NULL ? elector_cluster_get_member (cluster, vacancy->before->leader) : NULL;
  g_autoptr (GString) names = g_string_new (NULL);
  guint n_logs = 0;
  gboolean all_end_early = TRUE;

  if (self->finding.cause != ELECTOR_ROOT_CAUSE_UNKNOWN)
    return NULL;
  if (leader != NULL && leader->is_filtered)
    return g_strdup_printf (_ ("Add the unfiltered log of %s from that time until after its next start."),
                            leader->name);
  if (leader != NULL && self->aftermath != NULL && self->aftermath->kind == ELECTOR_FACT_START
      && (self->finding.observation == ELECTOR_OBSERVED_ENDED_OR_HUNG
          || self->finding.observation == ELECTOR_OBSERVED_SILENT_END))
    return g_strdup_printf (_ ("Look in the journal of the host of %s, or in the status of its container, for when and "
                               "why the process ended."),
                            leader->name);
  if (leader != NULL && !elector_member_has_log (leader)
      && !elector_cluster_lacks_log (cluster, vacancy->before->leader))
    return g_strdup_printf (_ ("If one of the files is the log of %s, name it after that member."), leader->name);
  if (leader != NULL && vacancy->before->step_down == NULL && elector_member_has_log (leader))
    return g_strdup_printf (
        _ ("The log of %s does not show how it stopped leading. Add any later lines, up to its next "
           "start, and the journal of its host."),
        leader->name);
  if (leader != NULL && vacancy->before->step_down == NULL)
    return g_strdup_printf (_ ("Add the log of %s from that time until after its next start."), leader->name);
  for (guint i = 1; i <= cluster->members->len; i++)
    {
      const ElectorMember *member = elector_cluster_get_member (cluster, i);

      n_logs += elector_member_has_log (member);
      if (elector_member_is_voter_at (member, vacancy->detected)
          && elector_member_find_absence (member, vacancy->detected) == NULL
          && (elector_member_has_log (member) || elector_cluster_lacks_log (cluster, i))
          && (member->is_filtered || !elector_member_covers (member, vacancy->horizon, vacancy->silent_since)))
        {
          g_string_append_printf (names, "%s%s", names->len > 0 ? ", " : "", member->name);
          all_end_early &= !member->is_filtered && elector_member_covers (member, vacancy->horizon, G_MININT64);
        }
    }
  if (names->len > 0 && all_end_early)
    return g_strdup_printf (_ ("The logs of these members end before that time: %s. Add any later lines, and the "
                               "journals of their hosts."),
                            names->str);
  if (names->len > 0)
    return g_strdup_printf (_ ("Add the whole logs of these members from that time: %s."), names->str);
  if (n_logs == 1)
    return g_strdup (_ ("Add the logs of the other members from that time."));
  if (leader == NULL)
    return g_strdup (_ ("Add earlier lines, from when the last leader was lost."));
  return g_strdup_printf (
      _ ("Compare the system log and the CPU, disk and network metrics of the host of %s at that time."),
      get_name (self, vacancy->before->leader));
}

static gboolean
was_culprit_down (const ElectorIncident *self)
{
  for (guint i = 0; i < self->finding.evidence.n_culprits; i++)
    {
      const ElectorMember *member =
          elector_cluster_get_member (self->report->cluster, self->finding.evidence.culprits[i]);
      const ElectorMemberProcess *process = elector_member_find_process (member, self->vacancy->detected);

      if (process != NULL && (process->down_from <= self->vacancy->horizon || process->ready > self->vacancy->detected))
        return TRUE;
    }
  return FALSE;
}

/* Returns the untranslated remedy that fits the incident's own lines best, or NULL. */
static const char *
choose_fix (const ElectorIncident *self)
{
  const ElectorCauseFinding *finding = &self->finding;
  gboolean is_planned = finding->cause != ELECTOR_ROOT_CAUSE_UNKNOWN && fixes[finding->cause] == NULL;

  if (!is_planned && finding->cause != ELECTOR_ROOT_CAUSE_REMOVAL && self->reason != NULL
      && error_fixes[self->reason->error] != NULL)
    return error_fixes[self->reason->error];
  if (finding->cause == ELECTOR_ROOT_CAUSE_CRASH && (finding->candidates >> ELECTOR_ROOT_CAUSE_SHUTDOWN & 1) != 0
      && finding->contributing != ELECTOR_ROOT_CAUSE_QUORUM_LOSS)
    return N_ ("None if {leader} was stopped on purpose, which looks the same in these logs. Otherwise find out from "
               "the journal of its host why its process ended.");
  if (finding->cause == ELECTOR_ROOT_CAUSE_UNKNOWN && (finding->observed & ELECTOR_OBSERVATION_BIT (UNANSWERED)) != 0)
    return N_ ("Check that the other members run, that their peer port is reachable, and that their certificates are "
               "valid.");
  switch (finding->observation)
    {
    case ELECTOR_OBSERVED_DOWN_AND_CUT:
      return N_ ("Keep {down} running, and check the network between {leader} and {cut}.");
    case ELECTOR_OBSERVED_CAME_BACK:
      return N_ ("{culprits} raised its term in an election before its restart. Use a version and settings with "
                 "pre-vote, which prevents that.");
    case ELECTOR_OBSERVED_SHORT_CUTS:
      return N_ ("Check the network between the members for packet loss.");
    case ELECTOR_OBSERVED_PEERS_UNRESPONSIVE:
    case ELECTOR_OBSERVED_PEERS_SILENT:
      return was_culprit_down (self)
                 ? fixes[finding->cause]
                 : N_ ("Find out why these members did not respond: {culprits}. Check their load and "
                       "their network.");
    case ELECTOR_OBSERVED_STORE_DOWN:
      return N_ ("Check the store that holds the lock, and what it depends on, at that time.");
    case ELECTOR_OBSERVED_HOLDER_CUT_OFF:
      return N_ ("Check the network from {leader} to the store, and the load on its host.");
    case ELECTOR_OBSERVED_THROTTLED:
      return N_ ("Raise the rate limit (QPS and burst) of the client of {leader}, or give leader election a client of "
                 "its own.");
    case ELECTOR_OBSERVED_PEERS_SLOW_SYNC:
      return N_ (
          "Check the disks of {culprits}, and move a data directory that is slow to a faster or dedicated disk.");
    case ELECTOR_OBSERVED_SERVICE_DOWN:
      return N_ ("Find out from its own log why the database of {leader} stopped.");
    case ELECTOR_OBSERVED_PEERS_DOWN:
      if (finding->evidence.n_culprits == 1)
        return N_ ("Keep {culprits} running, and run at least three voting members: of two, neither has a majority "
                   "alone.");
      return fixes[finding->cause];
    default:
      return fixes[finding->cause];
    }
}

/* Returns how to keep the cause from recurring, or NULL if no remedy is needed or known. */
char *
elector_incident_format_remedy (const ElectorIncident *self)
{
  const ElectorUnderlyingCause *underlying = &self->underlying;

  if (underlying->stall != NULL)
    {
      g_autofree char *member = elector_underlying_cause_format_member (underlying);

      return g_strdup_printf (_ ("Move the data directory of %s to a faster or dedicated disk."), member);
    }
  if (underlying->incident != NULL && choose_fix (underlying->incident) != NULL)
    self = underlying->incident;
  return choose_fix (self) != NULL ? elector_incident_fill_in (self, _ (choose_fix (self))) : NULL;
}

/* Names the voters that a past election lacked, or returns NULL. */
static char *
format_absent (const ElectorIncident *self)
{
  const ElectorQuorumLoss *outage = elector_vacancy_is_outage (self->vacancy) ? &self->vacancy->before->outage : NULL;
  g_autofree char *names = NULL;

  if (outage == NULL || outage->n_needed == 0
      || (self->finding.cause != ELECTOR_ROOT_CAUSE_QUORUM_LOSS
          && self->finding.contributing != ELECTOR_ROOT_CAUSE_QUORUM_LOSS))
    return NULL;
  names =
      elector_cluster_report_join_members (self->report, &outage->absent, outage->n_needed == 1 ? _ (" or ") : ", ");
  if (outage->n_needed == 1)
    /* Translators: members, like "n1 or n3" */
    return g_strdup_printf (_ ("A majority needed %s back."), names);
  return g_strdup_printf (_ ("A majority needed %u of these members back: %s."), outage->n_needed, names);
}

static ElectorNodeSet
list_absent (const ElectorClusterReport *report, const ElectorClusterFaults *faults)
{
  ElectorNodeSet absent = faults->down;

  for (guint i = 1; i <= report->cluster->members->len; i++)
    if (elector_node_set_has (&faults->unresponsive, i))
      elector_node_set_add (&absent, i);
  return absent;
}

/* Returns a sentence that asks for the repair of any one fault, or else of all; or NULL if there are none. */
static char *
format_commands (const ElectorClusterReport *report, const ElectorClusterFaults *faults, gboolean is_choice)
{
  ElectorNodeSet absent = list_absent (report, faults);
  g_autofree char *names = elector_cluster_report_join_members (report, &absent, is_choice ? _ (" or ") : _ (" and "));
  g_auto (GStrv) links = elector_cluster_report_describe_links (report, faults->links, ELECTOR_LINK_WORDING_REPAIR);
  g_autoptr (GString) text = g_string_new (NULL);

  if (faults->down.n == 0 && absent.n > 0 && !is_choice)
    g_string_printf (text,
                     g_dngettext (GETTEXT_PACKAGE, "check that %s runs and is reachable",
                                  "check that %s run and are reachable", absent.n),
                     names);
  else if (absent.n > 0)
    /* Translators: commands to the reader. The first letter is made a capital, so it must not be that of a member's
     * name. */
    g_string_printf (text, faults->unresponsive.n == 0 ? _ ("start %s") : _ ("bring back %s"), names);
  for (guint i = 0; links[i] != NULL; i++)
    {
      if (text->len > 0)
        g_string_append (text, links[i + 1] != NULL ? ", " : is_choice ? _ (", or ") : _ (", and "));
      g_string_append (text, links[i]);
    }
  return text->len > 0 ? elector_text_capitalize (g_string_append_c (text, '.')->str) : NULL;
}

/* Returns what to do about the members and links that are broken at the end, or NULL. If one repair restores a
 * majority, it offers each such repair. Otherwise it asks for all. Members that were removed, or that others replace,
 * need none. */
char *
elector_cluster_report_format_repairs (const ElectorClusterReport *self, const ElectorFinalState *state)
{
  g_autoptr (GPtrArray) links = g_ptr_array_new ();
  ElectorClusterFaults ways = { .links = links }, all = state->faults;
  guint n_needed = elector_final_state_find_repairs (state, self, &ways);
  char *choice = format_commands (self, &ways, TRUE);
  g_autofree char *names = NULL;
  ElectorNodeSet absent;

  if (choice != NULL)
    return choice;
  for (guint i = 1; i <= self->cluster->members->len; i++)
    if (elector_node_set_has (&state->removed, i) || (!self->cluster->system->has_fixed_members && state->leader != 0))
      elector_node_set_remove (&all.down, i);
  absent = list_absent (self, &all);
  if (all.links->len > 0 || n_needed < 2 || n_needed >= absent.n)
    return format_commands (self, &all, FALSE);
  names = elector_cluster_report_join_members (self, &absent, ", ");
  return g_strdup_printf (_ ("Bring back at least %u of these members: %s."), n_needed, names);
}

/* Returns the repairs that restore a majority, if the incident has not ended for lack of one; or NULL. */
static char *
format_open_repairs (const ElectorIncident *self)
{
  g_auto (ElectorFinalState) state = { 0 };

  elector_final_state_init (&state, self->report);
  if (elector_final_state_find_repairs (&state, self->report, NULL) == 0)
    return NULL;
  return elector_cluster_report_format_repairs (self->report, &state);
}

static char *
join_absent_monitors (const ElectorMonitorView *view, const char *last_separator)
{
  GString *text = g_string_new (NULL);
  guint n_absent = view->n_known - view->n_answering;

  for (guint i = 0; i < G_N_ELEMENTS (view->absent) && view->absent[i] != NULL; i++)
    {
      if (i > 0)
        g_string_append (text, i + 1 == n_absent ? last_separator : ", ");
      g_string_append (text, view->absent[i]);
    }
  if (n_absent > G_N_ELEMENTS (view->absent))
    g_string_append (text, ", …");
  return g_string_free (text, FALSE);
}

/* Returns which monitors to bring back if too few answer at the last line; otherwise NULL. */
char *
elector_incident_format_monitor_repairs (const ElectorIncident *self)
{
  const ElectorMonitorView *view = self->open_shortage;
  g_autofree char *addresses = NULL;
  g_autofree char *count = NULL;
  g_autofree char *command = NULL;
  guint n_missing = 0;

  if (view == NULL)
    return NULL;
  n_missing = view->n_needed - view->n_answering;
  addresses = join_absent_monitors (view, view->is_complete && n_missing == 1 ? _ (" or ") : ", ");
  if (!view->is_complete)
    /* Translators: a member, and addresses */
    return g_strdup_printf (_ ("For a failover, start or reconnect the monitors that do not answer %s: %s."),
                            get_name (self, view->line->member), addresses);
  count = g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "Only %u of %u monitors answers, and a failover needs %u.",
                                        "Only %u of %u monitors answer, and a failover needs %u.", view->n_answering),
                           view->n_answering, view->n_known, view->n_needed);
  if (n_missing == 1)
    /* Translators: addresses, like "192.0.2.2:26379 or 192.0.2.4:26379" */
    command = g_strdup_printf (_ ("Start or reconnect the monitor at %s."), addresses);
  else
    command = g_strdup_printf (_ ("Start or reconnect %u of these monitors: %s."), n_missing, addresses);
  return g_strjoin (" ", count, command, NULL);
}

/* Returns how to let a blocked failover succeed, or NULL if it needs no advice of its own. */
static char *
format_unblocking (const ElectorIncident *self)
{
  if (self->open_shortage != NULL)
    return elector_incident_format_monitor_repairs (self);
  if (self->shortage != NULL)
    return g_strdup (_ ("Keep enough monitors running and connected for a failover."));

  /* A holder that keeps its lock has a remedy by its cause. A tentative obstacle that has passed needs none. */
  if (self->blocked == NULL || elector_fact_has (self->blocked, ELECTOR_FACT_IS_HELD)
      || (elector_fact_has (self->blocked, ELECTOR_FACT_IS_TENTATIVE) && self->vacancy->after != NULL))
    return NULL;
  return g_strdup (_ ("For a failover, first remove what blocked it."));
}

/* Returns what a majority needs or needed, and the remedy; or NULL. */
char *
elector_incident_format_fix (const ElectorIncident *self)
{
  g_autofree char *repairs = self->vacancy->after == NULL ? format_open_repairs (self) : format_absent (self);
  gboolean are_repairs_enough = repairs != NULL && self->finding.observation == ELECTOR_OBSERVED_DOWN_AND_CUT;
  g_autofree char *remedy = are_repairs_enough ? NULL : elector_incident_format_remedy (self);
  g_autofree char *fix = repairs != NULL ? g_strjoin (" ", repairs, remedy, NULL) : g_steal_pointer (&remedy);
  g_autofree char *unblocking = format_unblocking (self);

  return fix != NULL ? g_strjoin (" ", fix, unblocking, NULL) : g_steal_pointer (&unblocking);
}

static char *
format_simulated_fault (const ElectorWorkaround *workaround)
{
  g_autofree char *length = elector_format_elapsed (workaround->length);

  switch (workaround->fault)
    {
    case ELECTOR_MODEL_FOLLOWER_CUT_OFF:
      return g_strdup_printf (_ ("a follower cut off for %s"), length);
    case ELECTOR_MODEL_STORE_PAUSED:
      return g_strdup_printf (_ ("a store outage of %s"), length);
    default:
      return g_strdup_printf (_ ("a leader stalled for %s"), length);
    }
}

static G_GNUC_PRINTF (2, 3) void append_sentence (GString *text, const char *format, ...);

static void
append_sentence (GString *text, const char *format, ...)
{
  va_list arguments;

  va_start (arguments, format);
  g_string_append_vprintf (g_string_append (text, text->len > 0 ? " " : ""), format, arguments);
  va_end (arguments);
}

/* A cluster that does not fail over at all, as one with two voters, has no such cost. */
static void
append_failover (GString *text, ElectorTime failover_before, ElectorTime failover_after)
{
  g_autofree char *before = NULL, *after = NULL;

  if (failover_before == ELECTOR_NEVER || failover_after == ELECTOR_NEVER)
    return;
  before = elector_format_elapsed (failover_before);
  after = elector_format_elapsed (failover_after);
  if (failover_after * 4 <= failover_before * 5)
    append_sentence (text, _ ("Failover after a real crash then takes about %s, much as before."), after);
  else
    append_sentence (text, _ ("Failover after a real crash then takes about %s instead of %s."), after, before);
}

static char *
format_outage (const ElectorModelResult *result)
{
  g_autofree char *length = elector_format_elapsed_bound (result->outage, result->may_be_longer ? ELECTOR_BOUND_AT_LEAST
                                                                                                : ELECTOR_BOUND_ABOUT);

  return result->may_be_longer ? g_strdup_printf (_ ("at least %s"), length) : g_steal_pointer (&length);
}

static void
append_outage (GString *text, const ElectorWorkaround *workaround, const char *settings)
{
  g_autofree char *before = format_outage (&workaround->before), *after = format_outage (&workaround->after);

  if (elector_workaround_is_trade_off (workaround))
    /* Translators: two durations, and settings */
    append_sentence (text, _ ("This fault would stop writes for %s instead of %s with %s."), after, before, settings);
  else if (workaround->fault == ELECTOR_MODEL_STORE_PAUSED)
    append_sentence (text,
                     _ ("The leader then stays, but can do little until the store is back. Without the change, there "
                        "is no leader for %s."),
                     before);
  else if (workaround->after.outage > 0)
    append_sentence (text, _ ("This fault then stops writes for %s, against %s without the change."), after, before);
  else
    append_sentence (text, _ ("This fault then does not stop writes; without the change, it does for %s."), before);
}

static void
append_survival (GString *text, const ElectorIncident *incident)
{
  const ElectorWorkaround *workaround = incident->workaround;
  g_autofree char *current = elector_format_elapsed (incident->vacancy->timers->timeout);
  g_autofree char *fault = format_simulated_fault (workaround);
  guint n_runs = workaround->after.n_runs, n_kept = workaround->before.n_runs - workaround->before.n_lost;

  if (workaround->assumes_defaults)
    append_sentence (text,
                     _ ("In %u simulated runs with %s, the leader survived every time, against %u times with a "
                        "timeout of %s, which the logs do not confirm."),
                     n_runs, fault, n_kept, current);
  else
    append_sentence (
        text,
        _ ("In %u simulated runs with %s, the leader survived every time, against %u times with the logged settings."),
        n_runs, fault, n_kept);
}

/* Returns the settings with their simulated benefit and cost, or NULL if there are none. Only a recommendation tells
 * the reader to set them; a trade-off begins with its cost. */
char *
elector_incident_format_workaround (const ElectorIncident *self)
{
  const ElectorWorkaround *workaround = self->workaround;
  const ElectorProduct *product = self->report->cluster->product;
  gboolean is_trade_off = elector_incident_has_trade_off (self);
  g_autofree char *settings = NULL;
  GString *text;

  if (workaround == NULL)
    return NULL;
  settings = g_strjoinv (" ", workaround->settings);
  text = g_string_new (NULL);
  if (!is_trade_off && product->set_with != NULL)
    /* Translators: settings, and the command that changes them */
    append_sentence (text, _ ("Set %s once for the whole cluster, with %s."), settings, product->set_with);
  else if (!is_trade_off)
    append_sentence (text, _ ("Set %s on all members."), settings);
  append_outage (text, workaround, settings);
  append_failover (text, workaround->before.failover, workaround->after.failover);
  if (is_trade_off)
    append_sentence (text, _ ("In return, the leader would not change."));
  append_survival (text, self);
  if (is_trade_off && product->set_with != NULL)
    /* Translators: a command */
    append_sentence (text, _ ("The setting applies to the whole cluster, and is changed with %s."), product->set_with);
  if (workaround->needs_version != NULL)
    append_sentence (text, _ ("This needs %s %s or later."), product->name, workaround->needs_version);
  return g_string_free (text, FALSE);
}

gboolean
elector_incident_has_trade_off (const ElectorIncident *self)
{
  return self->workaround != NULL && elector_workaround_is_trade_off (self->workaround);
}

/* Whether the settings lengthen the failover as well as the outage. A report shows them only on request. */
gboolean
elector_incident_has_poor_trade_off (const ElectorIncident *self)
{
  return elector_incident_has_trade_off (self) && self->workaround->after.failover > self->workaround->before.failover;
}
