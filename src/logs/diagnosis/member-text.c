/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What the report states about the members, whether or not that deserves a warning. */

#include "logs/diagnosis/cluster-text.h"
#include "logs/diagnosis/time-text.h"

#include <glib/gi18n-lib.h>

/* Up to so many absences of a member are listed with their times. */
#define LISTED_ABSENCES 3

/* Takes over a clause, and appends it to a list. */
static void
add_clause (GString *text, const char *separator, char *clause)
{
  g_string_append_printf (text, "%s%s", text->len > 0 ? separator : "", clause);
  g_free (clause);
}

static const char *
get_name (const ElectorClusterReport *self, guint member)
{
  return elector_cluster_get_member (self->cluster, member)->name;
}

char *
elector_cluster_report_join_members (const ElectorClusterReport *self, const ElectorNodeSet *members, const char *last)
{
  GString *text = g_string_new (NULL);

  for (guint i = 1, n = 0; n < members->n; i++)
    if (elector_node_set_has (members, i))
      {
        n++;
        g_string_append (text, n == 1 ? "" : n == members->n ? last : ", ");
        g_string_append (text, get_name (self, i));
      }
  return g_string_free (text, FALSE);
}

char *
elector_cluster_report_format_members (const ElectorClusterReport *self, const ElectorNodeSet *members)
{
  return elector_cluster_report_join_members (self, members, _ (" and "));
}

/* --- The end of the logs --- */

/* A candidate starts a new election about once in a timeout. If a member's log ends earlier than that before the
 * others, the member may have found a leader since, so the clause only says when it last had none. */
static void
add_campaigns (GString *text, const ElectorClusterReport *self, const ElectorFinalState *state)
{
  gint64 last = self->leadership->last;
  gint64 recent = last - elector_timers_find (self->leadership->timers, last)->timeout;
  ElectorNodeSet current = { 0 };
  g_autofree char *names = NULL;

  for (guint i = 1; i <= self->cluster->members->len; i++)
    {
      const ElectorMember *member = elector_cluster_get_member (self->cluster, i);
      const ElectorMemberProcess *process = elector_member_find_process (member, last);
      g_autofree char *time = NULL;

      if (!elector_node_set_has (&state->campaigning, i))
        continue;
      if (process == NULL || elector_member_find_sign_of_life (member, recent, last) != NULL)
        {
          elector_node_set_add (&current, i);
          continue;
        }
      time = elector_cluster_report_format_time (self, process->last_seen);
      /* Translators: a member, and a time of day */
      add_clause (text, "; ", g_strdup_printf (_ ("%s had no leader when its log ended at %s"), member->name, time));
    }
  names = elector_cluster_report_format_members (self, &current);
  if (current.n > 0)
    add_clause (
        text, "; ",
        g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%s still campaigns", "%s still campaign", current.n), names));
}

char *
elector_cluster_report_format_faults (const ElectorClusterReport *self, const ElectorFinalState *state)
{
  const ElectorClusterFaults *faults = &state->faults;
  GString *text = g_string_new (NULL);
  g_autoptr (GString) down = g_string_new (NULL);
  g_autofree char *lost = elector_cluster_report_format_members (self, &faults->unresponsive);
  g_auto (GStrv) links = elector_cluster_report_describe_links (self, faults->links, ELECTOR_LINK_WORDING_STATE);

  for (guint i = 1; i <= self->cluster->members->len; i++)
    if (elector_node_set_has (&faults->down, i))
      add_clause (down, ", ",
                  elector_node_set_has (&state->removed, i) ? g_strdup_printf (_ ("%s (removed)"), get_name (self, i))
                                                            : g_strdup (get_name (self, i)));
  if (faults->down.n > 0)
    add_clause (
        text, "; ",
        g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%s is down", "%s are down", faults->down.n), down->str));
  for (guint i = 0; links[i] != NULL; i++)
    add_clause (text, "; ", g_strdup (links[i]));
  add_campaigns (text, self, state);
  if (faults->unresponsive.n > 0)
    add_clause (text, "; ", g_strdup_printf (_ ("contact with %s is lost"), lost));
  return g_string_free (text, FALSE);
}

char *
elector_cluster_report_format_final_state (const ElectorClusterReport *self)
{
  g_auto (ElectorFinalState) state = { 0 };
  g_autoptr (GString) text = g_string_new (NULL);
  g_autofree char *faults = NULL;

  elector_final_state_init (&state, self);
  faults = elector_cluster_report_format_faults (self, &state);
  if (state.leader != 0)
    g_string_append_printf (text, state.is_confirmed ? _ ("%s leads") : _ ("%s is the last known leader"),
                            get_name (self, state.leader));
  else if (self->leadership->tenures->len > 0)
    g_string_append (text, _ ("no leader is known"));
  for (guint i = 1; i <= self->cluster->members->len; i++)
    if (elector_node_set_has (&state.second_leaders, i))
      add_clause (text, "; ", g_strdup_printf (_ ("%s acts as leader too"), get_name (self, i)));
  if (*faults != '\0' || text->len > 0)
    add_clause (text, "; ", g_strdup (*faults != '\0' ? faults : _ ("no member is known to be down")));
  /* Translators: clauses like "n1 leads; n2 is down" */
  return text->len > 0 ? g_strdup_printf (_ ("At the end, %s."), text->str) : NULL;
}

/* --- Each member --- */

static char *
format_exits (ElectorProcessEnd exit, guint n)
{
  g_autofree char *times = n <= 2 ? g_strdup (n == 1 ? _ ("once") : _ ("twice"))
                                  : g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%u time", "%u times", n), n);

  /* Translators: these follow the name of a member; %s is "once" or "3 times" */
  return g_strdup_printf (exit == ELECTOR_PROCESS_END_SHUTDOWN ? _ ("was stopped %s")
                          : exit == ELECTOR_PROCESS_END_CRASH  ? _ ("crashed %s")
                                                               : _ ("was down %s"),
                          times);
}

/* Whether a process may have ended well before the line that shows it. A refused connection gives only the latest time.
 * So does a closed one if its only witness has been quiet since the last line of the process, and may have been frozen.
 */
static gboolean
is_noticed_late (const ElectorCluster *cluster, const ElectorMemberProcess *process)
{
  if (process->down_from - process->last_seen <= ELECTOR_SEC)
    return FALSE;
  if (elector_fact_has (process->end, ELECTOR_FACT_IS_REFUSED))
    return TRUE;
  for (guint i = 1; i <= cluster->members->len; i++)
    if (elector_member_find_sign_of_life (elector_cluster_get_member (cluster, i), process->last_seen + ELECTOR_SEC,
                                          process->down_from + (i == process->end->member ? -ELECTOR_SEC : ELECTOR_SEC))
        != NULL)
      return FALSE;
  return process->end->member != process->first->member;
}

static char *
format_absence (const ElectorClusterReport *self, const ElectorMemberProcess *process)
{
  g_autofree char *from = elector_cluster_report_format_time (self, process->down_from);
  g_autofree char *duration = NULL;
  gboolean is_late = is_noticed_late (self->cluster, process);

  /* Translators: here and below, a time of day and perhaps a duration; they follow "n1 crashed once: down" */
  if (process->down_to == G_MAXINT64)
    return g_strdup_printf (is_late ? _ ("since %s at the latest") : _ ("since %s"), from);
  if (process->down_to == process->down_from)
    return g_strdup_printf (process->end->time > process->last_seen ? _ ("for an unknown time before %s")
                                                                    : _ ("from %s for an unknown time"),
                            from);
  duration = elector_format_elapsed_bound (process->down_to - process->down_from,
                                           is_late ? ELECTOR_BOUND_AT_LEAST : ELECTOR_BOUND_EXACT);
  return g_strdup_printf (is_late ? _ ("from %s for at least %s") : _ ("from %s for %s"), from, duration);
}

/* Returns all absences in order, or NULL if there are too many or their lines have no timestamps. Consecutive ones
 * with the same kind of exit share a clause. */
static char *
list_absences (const ElectorClusterReport *self, const ElectorMember *member)
{
  g_autoptr (GString) text = g_string_new (NULL);
  g_autoptr (GString) times = g_string_new (NULL);

  for (guint i = 0, first = 0; i < member->processes->len; i++)
    {
      const ElectorMemberProcess *process = elector_member_get_process (member, i);
      g_autofree char *exits = NULL;

      if (process->end == NULL)
        break;
      if (i == LISTED_ABSENCES || !elector_fact_is_timed (process->first))
        return NULL;
      add_clause (times, _ (", and "), format_absence (self, process));
      if (i + 1 < member->processes->len && process[1].exit == process->exit)
        continue;
      exits = format_exits (process->exit, i + 1 - first);
      /* Translators: "was stopped once", and "from 10:00:00 for 8.1 s" */
      add_clause (text, _ ("; then it "),
                  g_strdup_printf (process->exit == ELECTOR_PROCESS_END_UNKNOWN ? _ ("%s: %s") : _ ("%s: down %s"),
                                   exits, times->str));
      g_string_truncate (times, 0);
      first = i + 1;
    }
  return g_strdup (text->str);
}

static char *
format_absences (const ElectorClusterReport *self, const ElectorMember *member)
{
  g_autofree char *times = list_absences (self, member);
  g_autoptr (GString) text = g_string_new (NULL);
  g_autofree char *duration = NULL;
  guint counts[ELECTOR_N_PROCESS_ENDS] = { 0 };
  gboolean is_open = FALSE, may_be_longer = FALSE;
  ElectorTime total = 0;
  guint n_measured = 0;

  for (guint i = 0; i < member->processes->len; i++)
    {
      const ElectorMemberProcess *process = elector_member_get_process (member, i);

      counts[process->exit]++;
      is_open = process->end != NULL && process->down_to == G_MAXINT64;
      if (process->end == NULL || is_open || process->down_to == process->down_from
          || !elector_fact_is_timed (process->first))
        continue;
      total += process->down_to - process->down_from;
      n_measured++;
      may_be_longer |= is_noticed_late (self->cluster, process);
    }
  for (ElectorProcessEnd exit = ELECTOR_PROCESS_END_SHUTDOWN; exit < ELECTOR_N_PROCESS_ENDS; exit++)
    if (counts[exit] > 0)
      add_clause (text, _ (" and "), format_exits (exit, counts[exit]));
  if (text->len == 0)
    return NULL;
  if (times != NULL)
    return g_strdup_printf ("%s %s.", member->name, times);
  may_be_longer |= n_measured + counts[ELECTOR_PROCESS_END_NONE] < member->processes->len;
  duration = elector_format_elapsed_bound (total, may_be_longer ? ELECTOR_BOUND_AT_LEAST : ELECTOR_BOUND_EXACT);
  if (is_open)
    /* Translators: here and below, a member, "was stopped once", and perhaps a duration */
    return g_strdup_printf (_ ("%s %s, and no line shows its return."), member->name, text->str);
  if (n_measured == 0)
    return g_strdup_printf (_ ("%s %s, for an unknown time."), member->name, text->str);
  return g_strdup_printf (may_be_longer    ? _ ("%s %s, for at least %s.")
                          : n_measured > 1 ? _ ("%s %s, for %s in all.")
                                           : _ ("%s %s, for %s."),
                          member->name, text->str, duration);
}

static char *
format_second_leader (const ElectorClusterReport *self, guint member)
{
  const GArray *seconds = self->leadership->second_leaders;
  g_autofree char *duration = NULL;
  gboolean may_be_shorter = FALSE;
  ElectorTime total = 0;

  for (guint i = 0; i < seconds->len; i++)
    {
      const ElectorSecondLeader *second = &g_array_index (seconds, ElectorSecondLeader, i);

      if (second->member == member && second->to == G_MAXINT64)
        return g_strdup_printf (
            _ ("%s became a second leader, and no line shows that it was demoted. Any writes that it accepts may be lost."),
            get_name (self, member));
      if (second->member == member && elector_fact_is_timed (second->claim))
        total += second->to - second->claim->time;
      may_be_shorter |= second->member == member && second->may_be_shorter;
    }
  duration = elector_format_elapsed_bound (total, may_be_shorter ? ELECTOR_BOUND_AT_MOST : ELECTOR_BOUND_EXACT);
  if (total <= 0)
    return NULL;
  return g_strdup_printf (
      may_be_shorter ? _ ("%s was a second leader for at most %s. Any writes that it accepted then may be lost.")
                     : _ ("%s was a second leader for %s. Any writes that it accepted then may be lost."),
      get_name (self, member), duration);
}

char **
elector_cluster_report_list_members (const ElectorClusterReport *self)
{
  g_autoptr (GStrvBuilder) list = g_strv_builder_new ();
  g_auto (GStrv) links = elector_cluster_report_list_links (self);

  for (guint i = 1; i <= self->cluster->members->len; i++)
    {
      g_autofree char *absences = format_absences (self, elector_cluster_get_member (self->cluster, i));
      g_autofree char *second = format_second_leader (self, i);

      if (absences != NULL)
        g_strv_builder_add (list, absences);
      if (second != NULL)
        g_strv_builder_add (list, second);
    }
  g_strv_builder_addv (list, (const char **) links);
  return g_strv_builder_end (list);
}
