/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The first lines of a report. They answer three questions, one each: who leads at the end and whether writes are at
 * risk; for how long the cluster was down and why; and what to do now. */

#include "base/text-template.h"
#include "logs/diagnosis/advice-text.h"
#include "logs/diagnosis/cluster-text.h"
#include "logs/diagnosis/incident-text.h"
#include "logs/diagnosis/text-report.h"

#include <glib/gi18n-lib.h>

/* Takes over a sentence, which may be NULL, and appends it to a line. */
static void
add (GString *line, char *sentence)
{
  if (sentence != NULL)
    g_string_append_printf (line, "%s%s", line->len > 0 ? " " : "", sentence);
  g_free (sentence);
}

static void
append_names (GString *text, const char *placeholder, gconstpointer names)
{
  g_string_append (text, names);
}

/* Appends a translated sentence with a list of members in place of {members}, unless there are none. */
static void
add_members (GString *line, const ElectorClusterReport *report, const char *sentence, const ElectorNodeSet *members)
{
  g_autofree char *names = elector_cluster_report_format_members (report, members);

  if (members->n > 0)
    add (line, elector_fill_in (sentence, append_names, names));
}

static const char *
get_name (const ElectorClusterReport *report, guint member)
{
  return elector_cluster_get_member (report->cluster, member)->name;
}

/* --- Who leads --- */

/* Whether the lines show that there was no leader from an incident until the last line. They may end shortly after the
 * last sign of that, because members repeat it only now and then. */
static gboolean
lasts_to_end (const ElectorIncident *outage)
{
  const ElectorVacancy *vacancy = outage->vacancy;
  gboolean is_measured = vacancy->downtime_bound != ELECTOR_BOUND_UNKNOWN;
  ElectorTime unmeasured = vacancy->horizon - vacancy->detected - vacancy->downtime;

  return is_measured && vacancy->recovery == NULL && !elector_incident_is_only_lost_contact (outage)
         && unmeasured <= ELECTOR_DOUBT_GAP * vacancy->timers->timeout;
}

static char *
format_leader (const ElectorClusterReport *report, const ElectorFinalState *state)
{
  const ElectorIncident *outage = state->outage;
  const ElectorTenure *before = NULL;
  g_autofree char *since = NULL, *length = NULL;

  if (state->leader != 0)
    return g_strdup_printf (state->is_confirmed ? _ ("At the end, %s leads.")
                                                : _ ("The leader at the end is unknown; %s is the last known leader."),
                            get_name (report, state->leader));
  if (outage == NULL || !lasts_to_end (outage))
    return g_strdup (_ ("At the end, no leader is known."));
  since = elector_incident_format_clock (outage);
  length = elector_format_elapsed_bound (outage->vacancy->downtime, ELECTOR_BOUND_AT_LEAST);
  before = outage->vacancy->before;

  /* A leader that is frozen, or that has lost its majority, may keep its role. */
  if (before != NULL && before->step_down == NULL && !elector_node_set_has (&state->faults.down, before->leader))
    /* Translators: here and below, a time of day and a duration */
    return g_strdup_printf (_ ("No working leader since %s, for at least %s."), since, length);
  return g_strdup_printf (_ ("No leader since %s, for at least %s."), since, length);
}

/* The members whose writes are at risk. Each is in the first set that applies. */
typedef struct
{
  ElectorNodeSet lost;
  ElectorNodeSet second; /* They were second leaders for a time. */
  ElectorNodeSet possible;
  ElectorNodeSet copies; /* They rolled back, and are not known to have led. */
} WriteLosses;

static gboolean
has_led (const ElectorClusterReport *report, guint member)
{
  for (guint i = 0; i < report->leadership->tenures->len; i++)
    if (((const ElectorTenure *) report->leadership->tenures->pdata[i])->leader == member)
      return TRUE;
  return FALSE;
}

static WriteLosses
find_write_losses (const ElectorClusterReport *report, const ElectorFinalState *state)
{
  const GArray *seconds = report->leadership->second_leaders;
  WriteLosses losses = { 0 };

  for (guint i = 0; i < report->incidents->len; i++)
    {
      guint member = 0;
      ElectorWriteLoss loss =
          elector_incident_get_write_loss (elector_cluster_report_get_incident (report, i), &member);

      elector_node_set_add (loss == ELECTOR_WRITE_LOSS_CERTAIN ? &losses.lost : &losses.possible, member);
    }
  for (guint i = 0; i < report->warnings->len; i++)
    {
      const ElectorWarning *warning = report->warnings->pdata[i];

      if (warning->kind == ELECTOR_WARNING_ROLLBACK && !has_led (report, warning->member))
        elector_node_set_add (&losses.copies, warning->member);
      else if (warning->kind == ELECTOR_WARNING_ROLLBACK)
        elector_node_set_add (elector_fact_has (warning->worst, ELECTOR_FACT_IS_TENTATIVE) ? &losses.possible
                                                                                           : &losses.lost,
                              warning->member);
    }
  for (guint i = 0; i < seconds->len; i++)
    elector_node_set_add (&losses.second, g_array_index (seconds, ElectorSecondLeader, i).member);
  for (guint i = 1; i <= report->cluster->members->len; i++)
    {
      if (elector_node_set_has (&losses.lost, i) || elector_node_set_has (&losses.second, i))
        elector_node_set_remove (&losses.possible, i);
      if (elector_node_set_has (&losses.lost, i) || elector_node_set_has (&state->second_leaders, i))
        elector_node_set_remove (&losses.second, i);
    }
  return losses;
}

static void
add_risks (GString *line, const ElectorClusterReport *report, const ElectorFinalState *state)
{
  WriteLosses losses = find_write_losses (report, state);
  guint n = report->violations->len;

  add_members (line, report,
               g_dngettext (GETTEXT_PACKAGE, "{members} acts as leader too, and its writes may be lost.",
                            "{members} act as leaders too, and their writes may be lost.", state->second_leaders.n),
               &state->second_leaders);
  add_members (line, report, _ ("Writes that were accepted by {members} are lost."), &losses.lost);
  add_members (line, report,
               g_dngettext (GETTEXT_PACKAGE, "{members} was a second leader, and its writes of that time may be lost.",
                            "{members} were second leaders, and their writes of that time may be lost.",
                            losses.second.n),
               &losses.second);
  add_members (line, report, _ ("Writes that were accepted by {members} may be lost."), &losses.possible);
  if (line->len == 0)
    add_members (line, report, _ ("Writes may be lost, because there was a rollback on {members}."), &losses.copies);
  if (n > 0)
    add (line, g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "The logs show %u safety violation.",
                                             "The logs show %u safety violations.", n),
                                n));
}

/* --- What happened --- */

/* Returns for how long an incident stopped the writes, as far as lines measure it. */
static ElectorTime
get_length (const ElectorIncident *incident)
{
  return MAX (incident->write_downtime,
              incident->vacancy->downtime_bound != ELECTOR_BOUND_UNKNOWN ? incident->vacancy->downtime : 0);
}

/* Returns the longest incident of the main cause, and counts the incidents of that cause. The main cause accounts for
 * the most downtime; among equals, it is the most frequent. */
static const ElectorIncident *
find_main_incident (const ElectorClusterReport *report, guint *count)
{
  const ElectorIncident *longest[ELECTOR_N_ROOT_CAUSES] = { NULL };
  ElectorTime totals[ELECTOR_N_ROOT_CAUSES] = { 0 };
  guint counts[ELECTOR_N_ROOT_CAUSES] = { 0 };
  guint best = ELECTOR_ROOT_CAUSE_UNKNOWN;

  for (guint i = 0; i < report->incidents->len; i++)
    {
      const ElectorIncident *incident = elector_cluster_report_get_incident (report, i);
      ElectorRootCause cause = incident->finding.cause;

      totals[cause] += get_length (incident);
      counts[cause]++;
      if (longest[cause] == NULL || get_length (incident) >= get_length (longest[cause]))
        longest[cause] = incident;
    }
  for (guint cause = 0; cause < ELECTOR_N_ROOT_CAUSES; cause++)
    if (totals[cause] > totals[best] || (totals[cause] == totals[best] && counts[cause] >= counts[best]))
      best = cause;
  *count = counts[best];
  return longest[best];
}

/* Adds up the time without a leader. The sum is a lower bound if one part is a lower bound or is unknown. Then it
 * leaves out the upper bounds, and it is only approximate if a part is. Returns NULL if no line measures any part. */
static char *
format_total (const ElectorClusterReport *report)
{
  ElectorTime totals[ELECTOR_BOUND_AT_MOST + 1] = { 0 };
  ElectorBound bound = ELECTOR_BOUND_ABOUT;
  g_autofree char *length = NULL;
  gboolean may_be_longer = FALSE;
  ElectorTime total = 0;

  for (guint i = 0; i < report->incidents->len; i++)
    {
      const ElectorIncident *incident = elector_cluster_report_get_incident (report, i);
      ElectorBound own = get_length (incident) > incident->vacancy->downtime ? ELECTOR_BOUND_AT_LEAST
                                                                             : incident->vacancy->downtime_bound;

      totals[own] += get_length (incident);
      may_be_longer |= own == ELECTOR_BOUND_AT_LEAST || own == ELECTOR_BOUND_UNKNOWN;
    }
  total = totals[ELECTOR_BOUND_EXACT] + totals[ELECTOR_BOUND_ABOUT] + totals[ELECTOR_BOUND_AT_LEAST];
  if (!may_be_longer && totals[ELECTOR_BOUND_AT_MOST] > 0 && totals[ELECTOR_BOUND_ABOUT] == 0)
    bound = ELECTOR_BOUND_AT_MOST;
  else if (may_be_longer || totals[ELECTOR_BOUND_AT_MOST] > 0)
    bound = ELECTOR_BOUND_AT_LEAST;
  total += bound == ELECTOR_BOUND_AT_MOST ? totals[ELECTOR_BOUND_AT_MOST] : 0;
  length = elector_format_elapsed_bound (total, bound);
  if (total == 0)
    return NULL;
  /* Translators: these follow "3 leader changes;" */
  return g_strdup_printf (bound == ELECTOR_BOUND_ABOUT      ? _ ("down for about %s in all")
                          : bound == ELECTOR_BOUND_AT_MOST  ? _ ("down for at most %s in all")
                          : totals[ELECTOR_BOUND_ABOUT] > 0 ? _ ("down for about %s or more in all")
                                                            : _ ("down for at least %s in all"),
                          length);
}

/* Says when the only incident happened, to whom, and for how long. */
static char *
format_loss (const ElectorIncident *incident)
{
  const ElectorVacancy *vacancy = incident->vacancy;
  g_autofree char *time = elector_incident_format_time (incident);
  g_autofree char *downtime = elector_incident_format_downtime (incident);
  g_autofree char *event = NULL;

  if (vacancy->before == NULL || elector_incident_is_only_lost_contact (incident))
    event = elector_cluster_report_format_answer (incident->report);
  else
    event = g_strdup_printf (vacancy->after != NULL && vacancy->after->is_continued ? _ ("%s lost its majority")
                                                                                    : _ ("%s lost leadership"),
                             get_name (incident->report, vacancy->before->leader));
  return g_strconcat (time != NULL ? time : "", time != NULL ? ": " : "", event, "; ",
                      downtime != NULL ? downtime : _ ("the downtime is unknown"), ".", NULL);
}

static char *
format_cause (const ElectorIncident *incident)
{
  g_autofree char *label = elector_cause_finding_format_label (&incident->finding);

  return g_strconcat (label, ".", NULL);
}

/* An outage that lasts matters more than all earlier ones, and the first line has said how long it is. */
static void
add_events (GString *line, const ElectorClusterReport *report, const ElectorFinalState *state)
{
  g_autofree char *answer = elector_cluster_report_format_answer (report);
  g_autofree char *total = NULL;
  const ElectorIncident *incident = NULL;
  guint count = 0;

  if (report->incidents->len == 0)
    {
      add (line, g_strconcat (answer, ".", NULL));
      return;
    }
  incident = find_main_incident (report, &count);
  total = format_total (report);
  if (report->incidents->len > 1)
    add (line, g_strconcat (answer, "; ", total != NULL ? total : _ ("the downtime is unknown"), ".", NULL));
  else if (state->outage == NULL || !lasts_to_end (state->outage))
    add (line, format_loss (incident));
  if (report->incidents->len == 1)
    add (line, format_cause (incident));
  else if (state->outage != NULL)
    add (line, g_strdup_printf (state->outage->finding.confidence == ELECTOR_CONFIDENCE_LIKELY
                                    ? _ ("Likely cause of the last: %s.")
                                    : _ ("Cause of the last: %s."),
                                elector_root_cause_to_text (state->outage->finding.cause)));
  else if (count == 1 && get_length (incident) > 0)
    add (line, g_strdup_printf (incident->finding.confidence == ELECTOR_CONFIDENCE_LIKELY
                                    ? _ ("Likely cause of the longest: %s.")
                                    : _ ("Cause of the longest: %s."),
                                elector_root_cause_to_text (incident->finding.cause)));
  else
    /* Translators: a cause, and numbers of incidents */
    add (line, g_strdup_printf (incident->finding.confidence == ELECTOR_CONFIDENCE_LIKELY
                                    ? _ ("Likely main cause: %s (%u of %u).")
                                    : _ ("Main cause: %s (%u of %u)."),
                                elector_root_cause_to_text (incident->finding.cause), count, report->incidents->len));
}

/* --- What to do --- */

/* Returns a sentence about the short cuts in the last minutes of the logs, or NULL. */
static char *
format_packet_loss (const ElectorClusterReport *report)
{
  const GPtrArray *cuts = report->leadership->short_cuts;
  ElectorNodeSet members = { 0 };
  g_autofree char *names = NULL;
  guint first = 0;
  guint n = elector_short_cuts_count (cuts, report->leadership->last, &first);

  if (n == 0)
    return NULL;
  for (guint i = first; i < first + n; i++)
    {
      elector_node_set_add (&members, ((const ElectorBrokenLink *) cuts->pdata[i])->member);
      elector_node_set_add (&members, ((const ElectorBrokenLink *) cuts->pdata[i])->peer);
    }
  names = elector_cluster_report_format_members (report, &members);
  return g_strdup_printf (
      _ ("Single links broke briefly %u times in the last minutes. Check the network between %s for packet loss."), n,
      names);
}

/* Whether every link that is broken at the end is too new to be more than a short cut. */
static gboolean
has_only_new_cuts (const ElectorClusterReport *report, const ElectorFinalState *state)
{
  const ElectorLeadership *leadership = report->leadership;
  ElectorTime detection =
      elector_links_get_detection_time (elector_timers_find (leadership->timers, leadership->last)->timeout);

  for (guint i = 0; i < state->faults.links->len; i++)
    if (((const ElectorBrokenLink *) state->faults.links->pdata[i])->from < leadership->last - detection)
      return FALSE;
  return state->faults.down.n == 0 && state->faults.unresponsive.n == 0 && state->second_leaders.n == 0;
}

static void
add_repairs (GString *line, const ElectorClusterReport *report, const ElectorFinalState *state)
{
  g_autofree char *repairs = elector_cluster_report_format_repairs (report, state);
  const ElectorIncident *outage = state->outage;
  gboolean is_blocked =
      outage != NULL && outage->blocked != NULL && !elector_fact_has (outage->blocked, ELECTOR_FACT_IS_HELD);
  char *remedy = NULL;

  if (state->unaccounted != 0)
    add (line,
         g_strdup_printf (_ ("Make sure that %s no longer accepts writes."), get_name (report, state->unaccounted)));
  add_members (line, report, _ ("Stop the writes to {members}."), &state->second_leaders);

  /* A failover comes first, because a leader that restarts without its data makes its replicas discard theirs. */
  if (outage != NULL)
    add (line, elector_incident_format_monitor_repairs (outage));
  add (line, g_strdup (repairs));
  if (repairs == NULL || state->faults.links->len == 0)
    add_members (line, report, _ ("Check the network between {members} and the leader."), &state->campaigning);

  if (outage == NULL)
    return;

  if (outage->vacancy->recovery != NULL)
    {
      add (line, g_strdup_printf (_ ("%s may follow a leader that these lines do not show. Add the whole log of %s."),
                                  get_name (report, outage->vacancy->recovery->member),
                                  get_name (report, outage->vacancy->hidden_winner)));
      return;
    }

  /* A stated error outlasts those repairs. */
  if (repairs == NULL || (outage->reason != NULL && outage->reason->error >= ELECTOR_ERROR_KIND_DNS))
    remedy = elector_incident_format_remedy (outage);
  if (is_blocked && outage->open_shortage == NULL)
    add (line, g_strdup (_ ("The failover is blocked; the last incident says why.")));
  if (!is_blocked && repairs == NULL && remedy == NULL)
    remedy = elector_incident_format_next_step (outage);
  add (line, remedy);
}

/* Whether a warning is about something that does not go away by itself: a loop of restarts, or an error such as a full
 * disk, after which its writer has not restarted. */
static gboolean
is_lasting (const ElectorClusterReport *report, const ElectorWarning *warning, const ElectorFact *last)
{
  if (warning->kind == ELECTOR_WARNING_MEMBER_DIED || warning->kind == ELECTOR_WARNING_MEMBER_STOPPED)
    return FALSE;
  return warning->kind == ELECTOR_WARNING_RESTART_LOOP
         || (last->error > ELECTOR_ERROR_KIND_DNS && last->error != ELECTOR_ERROR_KIND_IN_USE
             && elector_member_find_next_process (elector_cluster_get_member (report->cluster, last->member),
                                                  last->time)
                    == NULL);
}

/* Returns a warning of the last minute that may still need action, or NULL. With accepts_any, it need not last. */
static const ElectorWarning *
find_recent_warning (const ElectorClusterReport *report, gboolean accepts_any)
{
  for (guint i = 0; i < report->distinct_warnings->len; i++)
    {
      const ElectorWarning *warning = report->distinct_warnings->pdata[i];
      const ElectorFact *last = warning->facts->pdata[warning->facts->len - 1];

      if (last->time >= report->leadership->last - ELECTOR_BACKOFF_MAX
          && (accepts_any || is_lasting (report, warning, last)))
        return warning;
    }
  return NULL;
}

/* Where the lines show neither a fault, an incident nor a working leader, any recent warning is the best lead. */
static void
add_action (GString *line, const ElectorClusterReport *report, const ElectorFinalState *state)
{
  g_autofree char *packet_loss = format_packet_loss (report);
  const ElectorWarning *warning =
      find_recent_warning (report, !report->needs_action && !state->is_confirmed && report->incidents->len == 0);
  gboolean is_packet_loss = packet_loss != NULL && has_only_new_cuts (report, state);
  g_autofree char *faults = elector_cluster_report_format_faults (report, state);
  g_autofree char *remedy = NULL;
  gsize n_stated = 0;

  if (*faults != '\0' && !is_packet_loss)
    add (line, g_strdup_printf (_ ("At the end, %s."), faults));
  n_stated = line->len;
  if (report->needs_action && !is_packet_loss)
    add_repairs (line, report, state);
  add (line, g_steal_pointer (&packet_loss));
  if (warning != NULL)
    {
      add (line, elector_cluster_report_format_warning (report, warning));
      add (line, g_strdup (_ ("See that warning below.")));
    }
  if (report->failing_layer != NULL)
    /* Translators: a product, such as etcd */
    add (line, g_strdup_printf (_ ("The layer below, %s, needs action; see its report."),
                                report->failing_layer->cluster->product->name));
  if (line->len > n_stated)
    return;
  if (state->is_confirmed)
    add (line, g_strdup (_ ("No member or link is known to need repair now.")));
  else if (state->exited.n > 0)
    add_members (line, report, _ ("Check the state of {members}: these lines show an exit, but no later start."),
                 &state->exited);
  else
    add (line, g_strdup (_ ("These lines show nothing to repair, but they do not show that the cluster works.")));
  if (report->incidents->len > 0)
    remedy = elector_incident_format_remedy (find_main_incident (report, &(guint) { 0 }));
  if (remedy != NULL)
    /* Translators: a sentence with advice */
    add (line, g_strdup_printf (_ ("Follow-up: %s"), remedy));
}

char **
elector_cluster_report_list_summary_parts (const ElectorClusterReport *self)
{
  g_auto (ElectorFinalState) state = { 0 };
  GString *risks = g_string_new (NULL), *events = g_string_new (NULL), *action = g_string_new (NULL);
  char **parts = g_new0 (char *, ELECTOR_N_SUMMARY_PARTS + 1);

  elector_final_state_init (&state, self);
  add_risks (risks, self, &state);
  add_events (events, self, &state);
  add_action (action, self, &state);
  parts[ELECTOR_SUMMARY_LEADER] = format_leader (self, &state);
  parts[ELECTOR_SUMMARY_RISKS] = g_string_free (risks, FALSE);
  parts[ELECTOR_SUMMARY_EVENTS] = g_string_free (events, FALSE);
  parts[ELECTOR_SUMMARY_ACTION] = g_string_free (action, FALSE);
  return parts;
}

char **
elector_cluster_report_summarize (const ElectorClusterReport *self)
{
  g_auto (GStrv) parts = elector_cluster_report_list_summary_parts (self);
  g_autofree char *first = g_strjoin (" ", parts[ELECTOR_SUMMARY_LEADER], parts[ELECTOR_SUMMARY_RISKS], NULL);

  return g_strdupv (
      (char *[]) { g_strchomp (first), parts[ELECTOR_SUMMARY_EVENTS], parts[ELECTOR_SUMMARY_ACTION], NULL });
}
