/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "topic.h"

#include "base/units.h"
#include "logs/diagnosis/cluster-text.h"
#include "logs/diagnosis/incident-text.h"
#include "logs/diagnosis/text-report.h"
#include "file-list.h"
#include "trace/elector-trace.h"

#include <glib/gi18n.h>

/* The most lines that are listed beside the evidence. */
#define CONTEXT_MAX 100

/* --- The list --- */

/* Lists the caveats of a report and its missing logs, a sentence each. */
char **
elector_topic_list_caveats (const ElectorClusterReport *report)
{
  g_autoptr (GStrvBuilder) list = g_strv_builder_new ();
  g_auto (GStrv) caveats = elector_cluster_report_list_caveats (report);
  g_auto (GStrv) missing = elector_cluster_report_list_missing (report);

  g_strv_builder_addv (list, (const char **) caveats);
  if (missing[0] != NULL)
    {
      g_autofree char *all = g_strjoinv (", ", missing);
      g_autofree char *sentence = g_strdup_printf ("%s %s.", _ ("Missing:"), all);

      g_strv_builder_add (list, sentence);
    }
  return g_strv_builder_end (list);
}

/* Lists the caveats, followed by the notes on the input. */
char **
elector_topic_list_notes (ElectorDiagnosis *diagnosis, const ElectorClusterReport *report)
{
  g_autoptr (GStrvBuilder) list = g_strv_builder_new ();
  g_auto (GStrv) caveats = elector_topic_list_caveats (report);
  GPtrArray *notes = elector_log_set_get_notes (elector_diagnosis_get_logs (diagnosis));

  g_strv_builder_addv (list, (const char **) caveats);
  for (guint i = 0; i < notes->len; i++)
    g_strv_builder_add (list, notes->pdata[i]);
  return g_strv_builder_end (list);
}

static gboolean
has_notes (ElectorDiagnosis *diagnosis, const ElectorClusterReport *report)
{
  g_auto (GStrv) notes = elector_topic_list_notes (diagnosis, report);

  return notes[0] != NULL;
}

guint
elector_topic_count (ElectorDiagnosis *diagnosis, const ElectorClusterReport *report)
{
  gboolean has_files = elector_log_set_get_files (elector_diagnosis_get_logs (diagnosis))->len > 1;

  return report->violations->len + report->incidents->len + report->distinct_warnings->len
         + (has_notes (diagnosis, report) ? 1 : 0) + (has_files ? 1 : 0);
}

ElectorTopic
elector_topic_for_incident (const ElectorIncident *incident)
{
  const ElectorVacancy *vacancy = incident->vacancy;
  gint64 from = vacancy->start != ELECTOR_UNKNOWN_TIME ? vacancy->start : vacancy->horizon;

  from = CLAMP (from, incident->report->leadership->first, vacancy->horizon);
  return (ElectorTopic) { ELECTOR_TOPIC_INCIDENT, 0, MIN (from, vacancy->horizon), vacancy->horizon, incident };
}

ElectorTopic
elector_topic_get (ElectorDiagnosis *diagnosis, const ElectorClusterReport *report, guint position)
{
  if (position < report->violations->len)
    {
      const ElectorViolation *violation = &g_array_index (report->violations, ElectorViolation, position);
      gint64 one = violation->evidence[0]->time, other = violation->evidence[1]->time;

      return (ElectorTopic) { ELECTOR_TOPIC_VIOLATION, 0, MIN (one, other), MAX (one, other), violation };
    }
  position -= report->violations->len;
  if (position < report->incidents->len)
    return elector_topic_for_incident (elector_cluster_report_get_incident (report, position));
  position -= report->incidents->len;
  if (position < report->distinct_warnings->len)
    {
      const ElectorWarning *warning = report->distinct_warnings->pdata[position];
      const ElectorFact *worst = warning->worst;

      return (ElectorTopic) { ELECTOR_TOPIC_WARNING, warning->member, worst->time, worst->time, warning, worst };
    }
  if (position == report->distinct_warnings->len && has_notes (diagnosis, report))
    return (ElectorTopic) { ELECTOR_TOPIC_NOTES, 0, ELECTOR_UNKNOWN_TIME, ELECTOR_UNKNOWN_TIME };
  return (ElectorTopic) { ELECTOR_TOPIC_FILES, 0, ELECTOR_UNKNOWN_TIME, ELECTOR_UNKNOWN_TIME,
                          elector_diagnosis_get_logs (diagnosis) };
}

/* Returns the position in the list of an incident or a warning, and otherwise G_MAXUINT. */
guint
elector_topic_get_position (const ElectorTopic *self, const ElectorClusterReport *report)
{
  guint i;

  if (self->kind == ELECTOR_TOPIC_INCIDENT)
    return report->violations->len
           + (guint) ((const ElectorIncident *) self->subject - elector_cluster_report_get_incident (report, 0));
  if (self->kind == ELECTOR_TOPIC_WARNING && g_ptr_array_find (report->distinct_warnings, self->subject, &i))
    return report->violations->len + report->incidents->len + i;
  return G_MAXUINT;
}

/* --- Text --- */

static char *
format_gap (const ElectorTopic *self, const ElectorClusterReport *report)
{
  const ElectorMember *member = self->member != 0 ? elector_cluster_get_member (report->cluster, self->member) : NULL;

  if (member == NULL)
    return g_strdup (_ ("Elector cannot tell who led in this period"));
  if (!elector_member_has_log (member))
    return g_strdup_printf (_ ("The log of %s is missing"), member->name);
  return g_strdup_printf (_ ("Elector recognized no line of %s in this period"), member->name);
}

static char *
format_absence (const ElectorMemberProcess *process, const char *name)
{
  if (process->exit == ELECTOR_PROCESS_END_SHUTDOWN)
    return g_strdup_printf (_ ("%s was down after a shutdown"), name);
  return g_strdup_printf (
      process->exit == ELECTOR_PROCESS_END_CRASH ? _ ("%s was down after a crash") : _ ("%s was down"), name);
}

static char *
format_tenure (const ElectorTenure *tenure, const ElectorClusterReport *report)
{
  const char *name = elector_cluster_get_member (report->cluster, tenure->leader)->name;

  if (tenure->term != 0)
    return g_strdup_printf (_ ("%s led in term %u"), name, tenure->term);
  return g_strdup_printf (_ ("%s led"), name);
}

char *
elector_topic_format_title (const ElectorTopic *self, const ElectorClusterReport *report)
{
  switch (self->kind)
    {
    case ELECTOR_TOPIC_VIOLATION:
      return elector_cluster_report_format_violation (report, self->subject);
    case ELECTOR_TOPIC_INCIDENT:
      return elector_incident_format_title (self->subject);
    case ELECTOR_TOPIC_WARNING:
      return elector_cluster_report_format_warning (report, self->subject);
    case ELECTOR_TOPIC_TENURE:
      return format_tenure (self->subject, report);
    case ELECTOR_TOPIC_ABSENCE:
      return format_absence (self->subject, elector_cluster_get_member (report->cluster, self->member)->name);
    case ELECTOR_TOPIC_SECOND_LEADER:
      return g_strdup_printf (_ ("%s was a second leader"),
                              elector_cluster_get_member (report->cluster, self->member)->name);
    case ELECTOR_TOPIC_GAP:
      return format_gap (self, report);
    case ELECTOR_TOPIC_FILES:
      return g_strdup (_ ("Files"));
    default:
      return g_strdup (_ ("Notes on the input"));
    }
}

static char *
format_incident_subtitle (const ElectorIncident *incident)
{
  g_autofree char *time = elector_incident_format_time (incident);
  g_autofree char *label = elector_cause_finding_format_label (&incident->finding);
  GString *text = g_string_new (time);

  g_string_append_printf (text, "%s%s", time != NULL ? " · " : "", label);
  if (elector_incident_get_rollback (incident) != NULL)
    g_string_append_printf (text, " · %s", _ ("Rollback"));
  return g_string_free (text, FALSE);
}

static char *
format_period (const ElectorTopic *self, const ElectorClusterReport *report)
{
  g_autofree char *from = elector_cluster_report_format_time (report, self->from);
  g_autofree char *to = elector_cluster_report_format_time (report, self->to);

  return from != NULL ? elector_format_bounds (from, to) : NULL;
}

/* Returns a short line that says when it happened or what kind of topic it is; or NULL. */
char *
elector_topic_format_subtitle (const ElectorTopic *self, const ElectorClusterReport *report)
{
  switch (self->kind)
    {
    case ELECTOR_TOPIC_VIOLATION:
      return g_strdup (_ ("Safety violation"));
    case ELECTOR_TOPIC_INCIDENT:
      return format_incident_subtitle (self->subject);
    case ELECTOR_TOPIC_WARNING:
      return g_strdup (_ ("Warning"));
    case ELECTOR_TOPIC_FILES:
      return elector_file_list_format_summary ((ElectorLogSet *) self->subject);
    case ELECTOR_TOPIC_NOTES:
      return NULL;
    default:
      return format_period (self, report);
    }
}

/* --- Lines --- */

static void
add_line (GPtrArray *lines, const ElectorFact *fact)
{
  if (fact != NULL && !g_ptr_array_find (lines, fact, NULL))
    g_ptr_array_add (lines, (gpointer) fact);
}

/* Adds the nearest line on each side of a gap. */
static void
add_gap_edges (GPtrArray *lines, const ElectorTopic *self, const ElectorCluster *cluster)
{
  const ElectorFact *before = NULL, *after = NULL;

  for (guint i = 1; i <= cluster->members->len; i++)
    {
      const ElectorMember *member = elector_cluster_get_member (cluster, i);
      const ElectorFact *last = elector_member_find_last (member, G_MAXUINT32, G_MININT64, self->from);
      const ElectorFact *next = elector_member_find_first (member, G_MAXUINT32, self->to, G_MAXINT64);

      if (self->member != 0 && self->member != i)
        continue;
      if (last != NULL && (before == NULL || last->time > before->time))
        before = last;
      if (next != NULL && (after == NULL || next->time < after->time))
        after = next;
    }
  add_line (lines, before);
  add_line (lines, after);
}

/* Returns the lines that show a topic, of ElectorFact. */
GPtrArray *
elector_topic_list_evidence (const ElectorTopic *self, const ElectorClusterReport *report)
{
  const ElectorViolation *violation = self->subject;
  const ElectorTenure *tenure = self->subject;
  GPtrArray *lines;

  if (self->kind == ELECTOR_TOPIC_INCIDENT)
    return elector_incident_list_evidence (self->subject);
  lines = g_ptr_array_new ();
  add_line (lines, self->fact);
  if (self->kind == ELECTOR_TOPIC_VIOLATION)
    {
      add_line (lines, violation->evidence[0]);
      add_line (lines, violation->evidence[1]);
    }
  else if (self->kind == ELECTOR_TOPIC_TENURE)
    {
      add_line (lines, tenure->elected != NULL ? tenure->elected : tenure->claim);
      add_line (lines, tenure->step_down);
    }
  else if (self->kind == ELECTOR_TOPIC_GAP)
    add_gap_edges (lines, self, report->cluster);
  return lines;
}

static GPtrArray *
list_warning_lines (const ElectorTopic *self, guint *n_all)
{
  GPtrArray *facts = ((const ElectorWarning *) self->subject)->facts, *lines = g_ptr_array_new ();
  guint selected = ELECTOR_BISECT (i, 0, facts->len, ((const ElectorFact *) facts->pdata[i])->time < self->from);
  guint first = selected - MIN (selected, CONTEXT_MAX / 2);

  for (guint i = MIN (first, facts->len - MIN (facts->len, CONTEXT_MAX)); i < facts->len && lines->len < CONTEXT_MAX;
       i++)
    g_ptr_array_add (lines, facts->pdata[i]);
  *n_all = facts->len;
  return lines;
}

/* Returns some of the other lines of a warning, or the first lines of all members in the period of another topic. n_all
 * is set to how many there are in all. */
GPtrArray *
elector_topic_list_context (const ElectorTopic *self, const ElectorClusterReport *report, guint *n_all)
{
  GPtrArray *lines;

  if (self->kind == ELECTOR_TOPIC_WARNING)
    return list_warning_lines (self, n_all);
  lines = g_ptr_array_new ();
  *n_all = 0;
  for (guint i = 1; i <= report->cluster->members->len && self->from != ELECTOR_UNKNOWN_TIME; i++)
    {
      const ElectorMember *member = elector_cluster_get_member (report->cluster, i);
      guint first = elector_member_seek (member, self->from), end = elector_member_seek (member, self->to + 1);

      *n_all += end - first;
      for (guint j = first; j < MIN (end, first + CONTEXT_MAX); j++)
        g_ptr_array_add (lines, (gpointer) elector_member_get_fact (member, j));
    }
  g_ptr_array_sort (lines, elector_fact_compare_pointers);
  g_ptr_array_set_size (lines, (int) MIN (lines->len, CONTEXT_MAX));
  return lines;
}
