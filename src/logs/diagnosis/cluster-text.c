/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/diagnosis/cluster-text.h"

#include "base/units.h"
#include "logs/diagnosis/quote-text.h"
#include "logs/diagnosis/time-text.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#define REASONS_MAX 4

static const char *
get_name (const ElectorClusterReport *self, guint member)
{
  return elector_cluster_get_member (self->cluster, member)->name;
}

/* Returns a time of the cluster, with its date if the logs span several days; or NULL if they have no timestamps. */
char *
elector_cluster_report_format_time (const ElectorClusterReport *self, gint64 time)
{
  return elector_cluster_format_time (
      self->cluster, time,
      !elector_cluster_is_same_day (self->cluster, self->leadership->first, self->leadership->last));
}

/* Returns what the logs are about: "etcd 3.4.23, 3 members, 2026-12-26 01:53:13 to 01:53:36 UTC". */
char *
elector_cluster_report_format_subject (const ElectorClusterReport *self)
{
  const ElectorCluster *cluster = self->cluster;
  g_autofree char *first = elector_cluster_format_time (cluster, self->leadership->first, TRUE);
  g_autofree char *last = elector_cluster_report_format_time (self, self->leadership->last);
  g_autofree char *zone = elector_cluster_format_zone (cluster);
  GString *text = g_string_new (cluster->product->name);

  if (cluster->version != NULL)
    g_string_append_printf (text, " %s", cluster->version);
  if (cluster->group != NULL)
    g_string_append_printf (text, " (%s)", cluster->group);
  g_string_append (text, ", ");
  if (cluster->n_voters > 0)
    {
      g_string_append_printf (text,
                              g_dngettext (GETTEXT_PACKAGE, "%u voting member", "%u voting members", cluster->n_voters),
                              cluster->n_voters);
      g_string_append (text, ", ");
    }
  if (first == NULL)
    g_string_append (text, _ ("no timestamps"));
  else if (g_str_has_suffix (first, last))
    g_string_append (text, first);
  else
    {
      g_autofree char *period = elector_format_bounds (first, last);

      g_string_append (text, period);
    }
  if (zone != NULL)
    g_string_append_printf (text, " %s", zone);
  return g_string_free (text, FALSE);
}

/* Finds the lowest and the highest term that the logs name. Returns whether they differ. */
static gboolean
find_terms (const ElectorCluster *cluster, guint32 *lowest, guint32 *highest)
{
  *lowest = G_MAXUINT32;
  *highest = 0;
  for (guint i = 1; i <= cluster->members->len; i++)
    {
      const ElectorMember *member = elector_cluster_get_member (cluster, i);

      for (guint j = 0; j < member->facts->len; j++)
        if (elector_member_get_fact (member, j)->term != 0)
          {
            *lowest = MIN (*lowest, elector_member_get_fact (member, j)->term);
            *highest = MAX (*highest, elector_member_get_fact (member, j)->term);
          }
    }
  return *lowest < *highest;
}

static char *
format_quiet_answer (const ElectorClusterReport *self)
{
  const ElectorLeadership *leadership = self->leadership;
  const ElectorTenure *tenure = leadership->tenures->len > 0 ? leadership->tenures->pdata[0] : NULL;
  g_autofree char *since = NULL;
  const char *name;
  guint32 lowest, highest;

  if (tenure == NULL && find_terms (self->cluster, &lowest, &highest))
    return g_strdup_printf (_ ("Elector recognized no leader, but the term rose from %u to %u"), lowest, highest);
  if (tenure == NULL)
    return g_strdup (_ ("Elector recognized no election and no leader"));
  name = get_name (self, tenure->leader);
  if (leadership->tenures->len > 1 && ((const ElectorTenure *) leadership->tenures->pdata[1])->is_new_run)
    return g_strdup (_ ("Elector recognized no failover in these logs, which are of separate runs"));
  if (leadership->tenures->len > 1)
    return g_strdup_printf (_ ("Elector recognized no failover, but a monitor was reconfigured from %s to %s"), name,
                            get_name (self, ((const ElectorTenure *) leadership->tenures->pdata[1])->leader));
  if (self->violations->len > 0 && leadership->second_leaders->len > 0)
    return g_strdup (_ ("Several leaders at once, and no line shows a leader change"));
  since = tenure->elected != NULL && elector_fact_is_timed (tenure->elected)
              ? elector_cluster_report_format_time (self, tenure->start)
              : NULL;
  if (leadership->is_unchanged && since != NULL)
    return g_strdup_printf (_ ("No leader change after %s became leader at %s"), name, since);
  if (leadership->is_unchanged)
    return g_strdup_printf (_ ("No leader change in these lines: %s leads"), name);
  if (since != NULL)
    return g_strdup_printf (_ ("Elector recognized no election after %s became leader at %s, but cannot rule one out"),
                            name, since);
  return g_strdup_printf (_ ("Elector recognized no other leader than %s, but cannot rule out a change"), name);
}

static const char *
describe_only_incident (const ElectorIncident *incident)
{
  const ElectorVacancy *vacancy = incident->vacancy;

  if (vacancy->before == NULL)
    return elector_incident_shows_election (incident) ? _ ("Elector recognized an election, but no winner")
                                                      : _ ("A member had no leader, and did not stand for election");
  if (elector_incident_is_only_lost_contact (incident))
    return _ ("Contact with the leader was lost, and Elector recognized no successor");
  if (vacancy->before->outage.n_needed > 0 && vacancy->before->outage.to == G_MAXINT64)
    return _ ("The leader was lost, and no majority is left to elect another");
  if (incident->blocked != NULL)
    return _ ("The leader was lost, and the failover was blocked");
  return _ ("The leader was lost, and Elector recognized no successor");
}

/* Returns the answer in a few words, without a full stop: "3 leader changes". Its number is that of the incidents. */
char *
elector_cluster_report_format_answer (const ElectorClusterReport *self)
{
  guint n = self->incidents->len;
  gboolean has_return = FALSE;

  if (n == 0)
    return format_quiet_answer (self);
  if (n > 1 && elector_incident_is_only_lost_contact (elector_cluster_report_get_incident (self, n - 1)))
    return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%u incident, in which contact with the leader was lost",
                                         "%u incidents; in the last, contact with the leader was lost", n),
                            n);
  if (elector_cluster_report_get_incident (self, n - 1)->vacancy->after == NULL)
    return n == 1 ? g_strdup (describe_only_incident (elector_cluster_report_get_incident (self, 0)))
                  : g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%u loss of the leader, without a known successor",
                                                  "%u losses of the leader, the last without a known successor", n),
                                     n);
  if (n == 1 && elector_cluster_report_get_incident (self, 0)->vacancy->before == NULL)
    return g_strdup (_ ("1 election, with no known leader before it"));
  for (guint i = 0; i < n; i++)
    {
      const ElectorVacancy *vacancy = elector_cluster_report_get_incident (self, i)->vacancy;

      has_return |=
          vacancy->before != NULL && vacancy->after != NULL && vacancy->before->leader == vacancy->after->leader;
    }
  if (has_return)
    return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%u loss of the leader", "%u losses of the leader", n), n);
  return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%u leader change", "%u leader changes", n), n);
}

/* Returns how often each cause occurs, the most frequent first: "3 × crash, 1 × slow disk". It is NULL for fewer than
 * two incidents. */
char *
elector_cluster_report_format_tally (const ElectorClusterReport *self)
{
  guint counts[ELECTOR_N_ROOT_CAUSES] = { 0 };
  GString *text;

  if (self->incidents->len < 2)
    return NULL;
  for (guint i = 0; i < self->incidents->len; i++)
    counts[elector_cluster_report_get_incident (self, i)->finding.cause]++;
  text = g_string_new (NULL);
  for (guint i = 0; i < ELECTOR_N_ROOT_CAUSES; i++)
    {
      guint most = 1;

      for (guint j = 2; j <= ELECTOR_N_ROOT_CAUSES; j++) /* "unknown" comes last among equals */
        if (counts[j % ELECTOR_N_ROOT_CAUSES] > counts[most])
          most = j % ELECTOR_N_ROOT_CAUSES;
      if (counts[most] > 0)
        g_string_append_printf (text, "%s%u × %s", text->len > 0 ? ", " : "", counts[most],
                                elector_root_cause_to_text ((ElectorRootCause) most));
      counts[most] = 0;
    }
  return g_string_free (text, FALSE);
}

/* Returns a sentence about the shift of a member's clock, or NULL if there is none. */
char *
elector_cluster_report_format_shift (const ElectorClusterReport *self, guint member)
{
  const ElectorMember *shifted = elector_cluster_get_member (self->cluster, member);
  g_autofree char *size = elector_format_elapsed (ABS (shifted->shift));
  g_autofree char *amount = g_strconcat (shifted->shift < 0 ? "−" : "+", size, NULL);

  switch (shifted->shift_reason)
    {
    case ELECTOR_SHIFT_TIME_ZONE:
      return g_strdup_printf (_ ("The times of %s were shifted by %s: its log appears to use another time zone."),
                              shifted->name, amount);
    case ELECTOR_SHIFT_CAUSALITY:
      return g_strdup_printf (_ ("The times of %s were shifted by %s: otherwise messages would arrive before they were "
                                 "sent. Its clock is off by at least that much."),
                              shifted->name, amount);
    case ELECTOR_SHIFT_USER:
      return g_strdup_printf (_ ("The times of %s were shifted by %s, as requested."), shifted->name, amount);
    default:
      return NULL;
    }
}

static char *
format_warning_claim (const ElectorClusterReport *self, const ElectorWarning *warning)
{
  const char *name = get_name (self, warning->member);
  g_autofree char *worst = elector_format_elapsed (elector_fact_get_duration (warning->worst));
  gboolean is_measured = warning->worst->duration > 0;

  switch (warning->kind)
    {
    case ELECTOR_WARNING_SLOW_DISK:
      return is_measured ? g_strdup_printf (_ ("Disk syncs on %s took up to %s"), name, worst)
                         : g_strdup_printf (_ ("Disk syncs on %s were slow"), name);
    case ELECTOR_WARNING_LATE_HEARTBEAT:
      return is_measured ? g_strdup_printf (_ ("%s sent heartbeats up to %s late"), name, worst)
                         : g_strdup_printf (_ ("%s sent heartbeats late"), name);
    case ELECTOR_WARNING_PAUSE:
      return is_measured ? g_strdup_printf (_ ("%s was paused for up to %s"), name, worst)
                         : g_strdup_printf (_ ("%s fell behind its schedule"), name);
    case ELECTOR_WARNING_FAILING_ELECTIONS:
      return g_strdup_printf (_ ("%s timed out waiting for a leader while the other members still had one"), name);
    case ELECTOR_WARNING_RENEWAL_FAILED:
      return g_strdup_printf (_ ("Requests from %s to the lock store failed"), name);
    case ELECTOR_WARNING_MEMBER_DIED:
      if (warning->is_final)
        return g_strdup_printf (
            warning->worst->kind == ELECTOR_FACT_DIED
                ? _ ("The process of %s died, and it is still down at the end of the logs")
                : _ ("The process of %s ended without a shutdown, and it is still down at the end of the logs"),
            name);
      return g_strdup_printf (warning->worst->kind == ELECTOR_FACT_DIED
                                  ? _ ("The process of %s died")
                                  : _ ("The process of %s ended, and its log shows no shutdown"),
                              name);
    case ELECTOR_WARNING_ROLLBACK:
      if (elector_fact_has (warning->worst, ELECTOR_FACT_IS_TENTATIVE))
        return g_strdup_printf (_ ("%s rolled back log entries, so writes may have been lost"), name);
      return g_strdup_printf (_ ("%s rolled back writes that it had accepted"), name);
    case ELECTOR_WARNING_ERROR:
      if (is_measured && elector_fact_proves (warning->worst, ELECTOR_LINE_PROOF_WRITES))
        return g_strdup_printf (_ ("%s accepted no writes for %s"), name, worst);
      if (warning->worst->error == ELECTOR_ERROR_KIND_MISMATCH)
        return g_strdup_printf (_ ("%s and a peer have different cluster ids"), name);
      if (warning->worst->error < ELECTOR_ERROR_KIND_OPEN_FILES)
        return g_strdup_printf (_ ("%s reported a problem"), name);
      return g_strdup_printf (_ ("%s ran out of a resource, or its disk failed"), name);
    case ELECTOR_WARNING_MEMBER_STOPPED:
      return g_strdup_printf (_ ("%s is still down at the end of the logs"), name);
    case ELECTOR_WARNING_RESTART_LOOP:
      return g_strdup_printf (_ ("%s restarted at least three times within ten minutes"), name);
    case ELECTOR_WARNING_FAILOVER_ABORTED:
      return g_strdup_printf (_ ("%s aborted a failover"), name);
    case ELECTOR_WARNING_PEER_UNREACHABLE:
      return g_strdup_printf (warning->worst->kind == ELECTOR_FACT_DISCONNECTED
                                  ? _ ("Contact with %s was lost, and no line shows that it is back")
                                  : _ ("%s was reported unreachable"),
                              name);
    default:
      return is_measured
                 ? g_strdup_printf (_ ("The clock of %s was reported to differ from a peer's by up to %s"), name, worst)
                 : g_strdup_printf (_ ("The clock of %s was reported to be off"), name);
    }
}

/* Returns a sentence about a warning, with how often and when it was logged. */
char *
elector_cluster_report_format_warning (const ElectorClusterReport *self, const ElectorWarning *warning)
{
  const ElectorFact *first = warning->facts->pdata[0], *last = warning->facts->pdata[warning->facts->len - 1];
  g_autofree char *claim = format_warning_claim (self, warning);
  g_autofree char *lines =
      g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%u line", "%u lines", warning->count), warning->count);
  g_autofree char *from = elector_cluster_report_format_time (self, first->time);
  g_autofree char *to = elector_cluster_report_format_time (self, last->time);

  if (from == NULL || !elector_fact_is_timed (first))
    return g_strdup_printf ("%s (%s).", claim, lines);
  if (g_strcmp0 (from, to) == 0)
    /* Translators: a warning, a number of lines, and a time */
    return g_strdup_printf (_ ("%s (%s at %s)."), claim, lines, from);
  /* Translators: a warning, a number of lines, and two times */
  return g_strdup_printf (_ ("%s (%s from %s to %s)."), claim, lines, from, to);
}

/* Returns the reason that a line states, with its writer and the member that it is about; or NULL. */
char *
elector_cluster_report_format_statement (const ElectorClusterReport *self, ElectorLogSet *logs, const ElectorFact *line)
{
  g_autofree char *reason = elector_quote_reason (logs, line);

  if (reason == NULL && line->kind == ELECTOR_FACT_SLOW_DISK)
    reason = g_strdup (_ ("a disk sync was slow"));
  if (reason == NULL)
    return NULL;
  if (line->peer != 0 && line->peer != line->member && strstr (reason, get_name (self, line->peer)) == NULL)
    /* Translators: two members, and what the log of the first says about the second */
    return g_strdup_printf (_ ("%s, about %s: %s"), get_name (self, line->member), get_name (self, line->peer), reason);
  return g_strdup_printf (_ ("%s: %s"), get_name (self, line->member), reason);
}

/* Errors about absent peers name the peer only in their text, so each different one is stated. */
static char *
list_reasons (ElectorLogSet *logs, const ElectorWarning *warning)
{
  g_autoptr (GPtrArray) reasons = g_ptr_array_new_null_terminated (0, g_free, TRUE);

  for (guint i = 0; i < warning->facts->len && reasons->len < REASONS_MAX; i++)
    {
      g_autofree char *reason = elector_quote_reason (logs, warning->facts->pdata[i]);

      if (reason != NULL && !g_ptr_array_find_with_equal_func (reasons, reason, g_str_equal, NULL))
        g_ptr_array_add (reasons, g_steal_pointer (&reason));
    }
  return reasons->len > 0 ? g_strjoinv ("; ", (char **) reasons->pdata) : NULL;
}

/* Returns the reason that the most telling line of a warning states, or NULL. */
char *
elector_cluster_report_format_warning_reason (const ElectorClusterReport *self, ElectorLogSet *logs,
                                              const ElectorWarning *warning)
{
  if (elector_fact_has (warning->worst, ELECTOR_FACT_IS_ABSENT))
    return list_reasons (logs, warning);
  if (warning->worst->member == warning->member)
    return elector_quote_reason (logs, warning->worst);
  return elector_cluster_report_format_statement (self, logs, warning->worst);
}

char *
elector_cluster_report_format_violation (const ElectorClusterReport *self, const ElectorViolation *violation)
{
  const ElectorFact *first = violation->evidence[0], *second = violation->evidence[1];
  g_autofree char *overlap = elector_format_elapsed (second->time - first->time);

  switch (violation->kind)
    {
    case ELECTOR_VIOLATION_TWO_LEADERS:
      return g_strdup_printf (_ ("Both %s and %s logged that they won term %u."), get_name (self, first->member),
                              get_name (self, second->member), violation->term);
    case ELECTOR_VIOLATION_DOUBLE_VOTE:
      return g_strdup_printf (_ ("%s logged votes for both %s and %s in term %u."), get_name (self, first->member),
                              get_name (self, first->peer), get_name (self, second->peer), violation->term);
    default:
      return g_strdup_printf (_ ("%s acquired the lock %s before %s gave it up, so both may have acted as leader."),
                              get_name (self, first->member), overlap, get_name (self, second->member));
    }
}

/* Lists the logs that would make the diagnosis more complete: "the log of n1". */
char **
elector_cluster_report_list_missing (const ElectorClusterReport *self)
{
  const ElectorCluster *cluster = self->cluster;
  g_autoptr (GStrvBuilder) list = g_strv_builder_new ();
  guint n_logs = 0, n_missing = 0;

  for (guint i = 1; i <= cluster->members->len; i++)
    {
      const ElectorMember *member = elector_cluster_get_member (cluster, i);
      g_autofree char *item = g_strdup_printf (_ ("the log of %s"), member->name);

      n_logs += elector_member_has_log (member);
      if (elector_member_has_log (member) || !member->is_voter)
        continue;
      if (elector_cluster_lacks_log (cluster, i))
        g_strv_builder_add (list, item);
      n_missing++;
    }
  if (n_logs == 1 && n_missing == 0 && cluster->n_voters != 1)
    g_strv_builder_add (list, _ ("the logs of the other members, if there are any"));
  return g_strv_builder_end (list);
}

/* Returns the recommended timeouts that cover all incidents if several differ, or else NULL. */
static char *
format_longest_workaround (const ElectorClusterReport *self)
{
  const ElectorWorkaround *longest = NULL;
  g_autofree char *settings = NULL;
  gboolean differ = FALSE;

  for (guint i = 0; i < self->incidents->len; i++)
    {
      const ElectorWorkaround *workaround = elector_cluster_report_get_incident (self, i)->workaround;

      if (workaround == NULL || workaround->fault == ELECTOR_MODEL_FOLLOWER_CUT_OFF
          || elector_workaround_is_trade_off (workaround))
        continue;
      differ =
          differ
          || (longest != NULL
              && !g_strv_equal ((const char *const *) longest->settings, (const char *const *) workaround->settings));
      if (longest == NULL
          || elector_config_get_leader_timeout (elector_scenario_get_config (workaround->after.example))
                 > elector_config_get_leader_timeout (elector_scenario_get_config (longest->after.example)))
        longest = workaround;
    }
  if (!differ)
    return NULL;
  settings = g_strjoinv (" ", longest->settings);
  return g_strdup_printf (_ ("Each workaround below suits one incident. The most tolerant of them is %s, but it also "
                             "slows failover most, so try the fixes first."),
                          settings);
}

/* Says which id belongs to each named member if others appear by their id alone. */
static void
add_ids (const ElectorClusterReport *self, GStrvBuilder *list)
{
  g_autoptr (GString) pairs = g_string_new (NULL);
  gboolean has_bare_id = FALSE;

  for (guint i = 1; i <= self->cluster->members->len; i++)
    {
      const ElectorMember *member = elector_cluster_get_member (self->cluster, i);

      if (g_strcmp0 (member->id, member->name) == 0)
        has_bare_id = TRUE;
      else if (member->id != NULL && !g_str_has_prefix (member->id, member->name))
        g_string_append_printf (pairs, "%s%s = %s", pairs->len > 0 ? ", " : "", member->name, member->id);
    }
  if (has_bare_id && pairs->len > 0)
    {
      g_autofree char *sentence = g_strdup_printf (_ ("In the logs, %s."), pairs->str);

      g_strv_builder_add (list, sentence);
    }
}

static void
add_restores (const ElectorClusterReport *self, GStrvBuilder *list)
{
  const GPtrArray *tenures = self->leadership->tenures;

  if (tenures->len > 0 && ((const ElectorTenure *) tenures->pdata[tenures->len - 1])->era > 0)
    g_strv_builder_add (list, _ ("The terms start over in these logs, as they do after a restore from a backup."));
}

/* Whether each leader is known to follow the one before it directly: it has the next term, the old leader left on
 * purpose, or it took a lock whose holder's log is whole. */
static gboolean
has_only_direct_successions (const ElectorClusterReport *self)
{
  for (guint i = 0; i < self->incidents->len; i++)
    {
      const ElectorIncident *incident = elector_cluster_report_get_incident (self, i);
      const ElectorTenure *before = incident->vacancy->before, *after = incident->vacancy->after;
      ElectorRootCause cause = incident->finding.cause;

      if (before == NULL || after == NULL || after->is_inherited || incident->vacancy->is_broken)
        return FALSE;
      if (elector_tenure_directly_follows (after, before))
        continue;
      if (cause != ELECTOR_ROOT_CAUSE_SHUTDOWN && cause != ELECTOR_ROOT_CAUSE_TRANSFER
          && cause != ELECTOR_ROOT_CAUSE_PRIORITY && incident->finding.observation != ELECTOR_OBSERVED_ENDED_OR_HUNG
          && !(self->cluster->system->election == ELECTOR_ELECTION_LOCK && incident->vacancy->is_covered))
        return FALSE;
    }
  return TRUE;
}

/* Lists what a reader must know first, a sentence each: shifted clocks, and the limits of the result. */
char **
elector_cluster_report_list_caveats (const ElectorClusterReport *self)
{
  g_autoptr (GStrvBuilder) list = g_strv_builder_new ();
  g_autofree char *longest = format_longest_workaround (self);

  add_restores (self, list);
  for (guint i = 1; i <= self->cluster->members->len; i++)
    {
      g_autofree char *shift = elector_cluster_report_format_shift (self, i);

      if (shift != NULL)
        g_strv_builder_add (list, shift);
    }
  if (self->cluster->has_clock_conflict)
    g_strv_builder_add (list, _ ("The timestamps of the members contradict each other in a way that no shift resolves, "
                                 "so none was applied."));
  if (!self->leadership->is_known_throughout && !has_only_direct_successions (self)
      && elector_cluster_report_get_incident (self, 0)->vacancy->after != NULL)
    g_strv_builder_add (list, _ ("Elector cannot tell who led at all times."));
  add_ids (self, list);
  if (longest != NULL)
    g_strv_builder_add (list, longest);
  return g_strv_builder_end (list);
}
