/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What the report states about the members, whether or not that deserves a warning. */

#include "logs/diagnosis/cluster-text.h"
#include "logs/diagnosis/time-text.h"
#include "logs/import/operations.h"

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

/* --- The end of the logs --- */

/* Whether a member is missed at the end over a link that is known to be cut, or else over one that is not. */
static gboolean
is_missed (const ElectorClusterReport *self, guint member, gboolean is_cut)
{
  g_autoptr (GPtrArray) links = elector_leadership_list_links (self->leadership);

  for (guint i = 0; i < links->len; i++)
    {
      const ElectorBrokenLink *link = links->pdata[i];

      if (link->peer == member && link->to == G_MAXINT64 && link->is_cut == is_cut)
        return TRUE;
    }
  return FALSE;
}

static void
add_leader (const ElectorClusterReport *self, GString *text)
{
  const ElectorLeadership *leadership = self->leadership;
  const ElectorTenure *last =
      leadership->tenures->len > 0 ? leadership->tenures->pdata[leadership->tenures->len - 1] : NULL;
  const ElectorMember *member = last != NULL ? elector_cluster_get_member (self->cluster, last->leader) : NULL;
  const ElectorMemberProcess *process = member != NULL ? elector_member_find_process (member, G_MAXINT64) : NULL;

  if (member == NULL)
    return;
  if (last->step_down != NULL || elector_member_find_absence (member, leadership->last) != NULL
      || (self->incidents->len > 0
          && elector_cluster_report_get_incident (self, self->incidents->len - 1)->vacancy->after == NULL))
    g_string_append (text, _ ("no leader is known"));
  else if ((leadership->is_known_throughout || ((last->elected != NULL || last->is_continued) && !member->is_filtered))
           && (process == NULL || !process->may_have_ended) && !is_missed (self, last->leader, FALSE))
    g_string_append_printf (text, _ ("%s leads"), member->name);
  else
    g_string_append_printf (text, _ ("%s is the last known leader"), member->name);
}

char *
elector_cluster_report_format_final_state (const ElectorClusterReport *self)
{
  const GArray *seconds = self->leadership->second_leaders;
  g_autoptr (GString) text = g_string_new (NULL);
  g_autoptr (GString) down = g_string_new (NULL);
  g_autoptr (GString) lost = g_string_new (NULL);
  g_auto (GStrv) links = elector_cluster_report_list_links (self, TRUE);
  guint n_down = 0;

  add_leader (self, text);
  for (guint i = 0; i < seconds->len; i++)
    if (g_array_index (seconds, ElectorSecondLeader, i).to == G_MAXINT64)
      add_clause (text, "; ",
                  g_strdup_printf (_ ("%s acts as leader too"),
                                   get_name (self, g_array_index (seconds, ElectorSecondLeader, i).member)));
  for (guint i = 1; i <= self->cluster->members->len; i++)
    {
      const ElectorMember *member = elector_cluster_get_member (self->cluster, i);
      const ElectorOperation *operation = elector_member_find_operation (member, G_MAXINT64, G_MAXINT64);

      if (member->lost_contact != NULL && !is_missed (self, i, TRUE) && !is_missed (self, i, FALSE))
        add_clause (lost, ", ", g_strdup (member->name));
      if (elector_member_find_absence (member, G_MAXINT64 - 1) == NULL)
        continue;
      add_clause (down, ", ",
                  operation != NULL && operation->is_removal ? g_strdup_printf (_ ("%s (removed)"), member->name)
                                                             : g_strdup (member->name));
      n_down++;
    }
  if (n_down > 0)
    add_clause (text, "; ",
                g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%s is down", "%s are down", n_down), down->str));
  for (guint i = 0; links[i] != NULL; i++)
    add_clause (text, "; ", g_strdup (links[i]));
  if (lost->len > 0)
    add_clause (text, "; ", g_strdup_printf (_ ("contact with %s is lost"), lost->str));
  else if (n_down == 0 && links[0] == NULL && text->len > 0)
    add_clause (text, "; ", g_strdup (_ ("no member is known to be down")));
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
  g_auto (GStrv) links = elector_cluster_report_list_links (self, FALSE);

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
