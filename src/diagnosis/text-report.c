/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "diagnosis/text-report.h"

#include "base/escape.h"
#include "diagnosis/cluster-text.h"
#include "diagnosis/incident-text.h"

#include <glib/gi18n-lib.h>
#include <string.h>

/* Unless all are asked for, a longer list keeps the first incidents of each cause. */
#define INCIDENTS_MAX 20
#define INCIDENTS_PER_CAUSE 3
#define VIOLATIONS_MAX 5

/* Of a long line, so many characters are quoted from each end. The reason for an error usually comes last. */
#define QUOTE_HEAD 200
#define QUOTE_TAIL 120

typedef struct
{
  GString *text;
  ElectorLogSet *logs;
  gboolean is_markdown;
  gboolean lists_all;
  GHashTable *advice; /* that has been given for this cluster, with the time of its incident */
} Writer;

/* Returns the name of a cause with its confidence: "Likely cause: slow disk". */
char *
elector_cause_finding_format_label (const ElectorCauseFinding *finding)
{
  const char *name = elector_root_cause_to_text (finding->cause);

  if (finding->confidence == ELECTOR_CONFIDENCE_LIKELY)
    return g_strdup_printf (_ ("Likely cause: %s"), name);
  return g_strdup_printf (_ ("Cause: %s"), name);
}

static char *
escape (const Writer *self, const char *text)
{
  return self->is_markdown ? elector_escape_markdown (text) : elector_escape_terminal (text);
}

static void
write_heading (Writer *self, guint level, const char *text)
{
  g_autofree char *escaped = escape (self, text);

  if (self->text->len > 0)
    g_string_append_c (self->text, '\n');
  if (self->is_markdown)
    g_string_append_printf (self->text, "%.*s %s\n\n", (int) level + 1, "####", escaped);
  else
    g_string_append_printf (self->text, "%s\n", escaped);
}

/* Writes "label sentence" as an item under the last heading. Does nothing if sentence is NULL. */
static void
write_item (Writer *self, const char *label, const char *sentence)
{
  g_autofree char *escaped = sentence != NULL ? escape (self, sentence) : NULL;

  if (escaped == NULL)
    return;
  g_string_append (self->text, self->is_markdown ? "- " : "  ");
  if (label != NULL)
    g_string_append_printf (self->text, self->is_markdown ? "**%s** " : "%s ", label);
  g_string_append_printf (self->text, "%s\n", escaped);
}

static char *
escape_code (const Writer *self, const char *text)
{
  return self->is_markdown ? elector_escape_markdown_code (text) : elector_escape_terminal (text);
}

static void
write_quote (Writer *self, const ElectorFact *fact)
{
  g_autofree char *line = elector_log_set_quote (self->logs, fact);
  g_autofree char *place = g_strdup_printf ("%s:%u", elector_log_set_get_file_name (self->logs, fact), fact->line);
  g_autofree char *escaped_place = escape_code (self, place), *head = NULL, *tail = NULL;
  glong length = g_utf8_strlen (line, -1);

  if (length > QUOTE_HEAD + QUOTE_TAIL)
    {
      tail = escape_code (self, g_utf8_offset_to_pointer (line, length - QUOTE_TAIL));
      *g_utf8_offset_to_pointer (line, QUOTE_HEAD) = '\0';
    }
  head = escape_code (self, line);
  g_string_append_printf (self->text, "%s%s  %s%s%s\n", self->is_markdown ? "  - " : "    ", escaped_place, head,
                          tail != NULL ? " … " : "", tail != NULL ? tail : "");
}

/* Writes advice, or refers to the incident that had the same. Takes over the sentence, which may be NULL. */
static void
write_advice (Writer *self, const char *label, char *sentence, const char *time)
{
  const char *earlier = sentence != NULL ? g_hash_table_lookup (self->advice, sentence) : NULL;
  g_autofree char *reference =
      earlier != NULL ? g_strdup_printf (_ ("The same as for the incident at %s."), earlier) : NULL;

  write_item (self, label, reference != NULL ? reference : sentence);
  if (sentence != NULL && earlier == NULL && time != NULL)
    g_hash_table_insert (self->advice, sentence, g_strdup (time));
  else
    g_free (sentence);
}

static void
write_incident (Writer *self, const ElectorIncident *incident)
{
  g_autofree char *time = elector_incident_format_time (incident);
  g_autofree char *clock = time != NULL && incident->vacancy->start != ELECTOR_UNKNOWN_TIME
                               ? elector_cluster_report_format_time (incident->report, incident->vacancy->start)
                               : NULL;
  g_autofree char *title = elector_incident_format_title (incident);
  g_autofree char *heading = time != NULL ? g_strconcat (time, "  ", title, NULL) : g_strdup (title);
  g_autofree char *name = elector_cause_finding_format_label (&incident->finding);
  g_autofree char *label = g_strconcat (name, ".", NULL);
  g_autofree char *cause = elector_incident_format_cause (incident);
  g_autofree char *underlying = elector_incident_format_underlying (incident);
  g_autofree char *explanation = g_strjoin (" ", cause, underlying, NULL);
  g_autoptr (GPtrArray) evidence = elector_incident_list_evidence (incident);

  write_heading (self, 2, heading);
  write_item (self, label, explanation);
  for (guint i = 0; i < evidence->len; i++)
    write_quote (self, evidence->pdata[i]);
  write_advice (self, _ ("To find out:"), elector_incident_format_next_step (incident), clock);
  write_advice (self, _ ("Fix:"), elector_incident_format_fix (incident), clock);
  write_advice (self, _ ("Workaround:"), elector_incident_format_workaround (incident), clock);
}

static void
write_omission (Writer *self, guint n_omitted)
{
  g_autofree char *sentence = g_strdup_printf (
      g_dngettext (GETTEXT_PACKAGE, "%u more is not shown; elector-cli import --why --all lists everything.",
                   "%u more are not shown; elector-cli import --why --all lists everything.", n_omitted),
      n_omitted);

  if (n_omitted == 0)
    return;
  g_string_append_c (self->text, '\n');
  write_item (self, NULL, sentence);
}

static void
write_incidents (Writer *self, const ElectorClusterReport *report)
{
  gboolean lists_all = self->lists_all || report->incidents->len <= INCIDENTS_MAX;
  guint counts[ELECTOR_N_ROOT_CAUSES] = { 0 };
  guint n_omitted = 0;

  for (guint i = 0; i < report->incidents->len; i++)
    {
      const ElectorIncident *incident = elector_cluster_report_get_incident (report, i);

      if (lists_all || counts[incident->finding.cause]++ < INCIDENTS_PER_CAUSE || i + 1 == report->incidents->len)
        write_incident (self, incident);
      else
        n_omitted++;
    }
  write_omission (self, n_omitted);
}

static void
write_violations (Writer *self, const ElectorClusterReport *report)
{
  guint n_shown = self->lists_all ? report->violations->len : MIN (report->violations->len, VIOLATIONS_MAX);

  if (n_shown > 0)
    write_heading (self, 2, _ ("Safety violations"));
  for (guint i = 0; i < n_shown; i++)
    {
      const ElectorViolation *violation = &g_array_index (report->violations, ElectorViolation, i);
      g_autofree char *sentence = elector_cluster_report_format_violation (report, violation);

      write_item (self, NULL, sentence);
      write_quote (self, violation->evidence[0]);
      write_quote (self, violation->evidence[1]);
    }
  write_omission (self, report->violations->len - n_shown);
}

static void
write_warnings (Writer *self, const ElectorClusterReport *report)
{
  if (report->warnings->len > 0)
    write_heading (self, 2, _ ("Warnings"));
  for (guint i = 0; i < report->warnings->len; i++)
    {
      const ElectorWarning *warning = report->warnings->pdata[i];
      g_autofree char *sentence = elector_cluster_report_format_warning (report, warning);

      write_item (self, NULL, sentence);
      write_quote (self, warning->worst);
    }
}

static void
write_report (Writer *self, const ElectorClusterReport *report)
{
  g_autofree char *subject = elector_cluster_report_format_subject (report);
  g_autofree char *answer = elector_cluster_report_format_answer (report);
  g_autofree char *heading = g_strconcat (subject, ": ", answer, NULL);
  g_autofree char *tally = elector_cluster_report_format_tally (report);
  g_auto (GStrv) caveats = elector_cluster_report_list_caveats (report);
  g_auto (GStrv) missing = elector_cluster_report_list_missing (report);
  g_autofree char *all_missing = missing[0] != NULL ? g_strjoinv (", ", missing) : NULL;

  g_hash_table_remove_all (self->advice);
  write_heading (self, 1, heading);
  write_item (self, _ ("Causes:"), tally);
  for (guint i = 0; caveats[i] != NULL; i++)
    write_item (self, NULL, caveats[i]);
  write_item (self, _ ("Missing:"), all_missing);
  write_violations (self, report);
  write_incidents (self, report);
  write_warnings (self, report);
}

/* Returns the report. Nothing in it that comes from a log is interpreted by a terminal or by Markdown. */
char *
elector_diagnosis_format_text (ElectorDiagnosis *self, ElectorTextStyle style, gboolean lists_all)
{
  g_autoptr (GHashTable) advice = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  Writer writer = {
    .text = g_string_new (NULL),
    .logs = elector_diagnosis_get_logs (self),
    .is_markdown = style == ELECTOR_TEXT_MARKDOWN,
    .lists_all = lists_all,
    .advice = advice,
  };
  GPtrArray *reports = elector_diagnosis_get_reports (self);
  GPtrArray *notes = elector_log_set_get_notes (writer.logs);

  /* What went wrong comes before the clusters in which nothing did. */
  for (guint pass = 0; pass < 2; pass++)
    for (guint i = 0; i < reports->len; i++)
      if ((((const ElectorClusterReport *) reports->pdata[i])->incidents->len > 0) == (pass == 0))
        write_report (&writer, reports->pdata[i]);
  if (notes->len > 0)
    write_heading (&writer, 1, _ ("Notes on the input"));
  for (guint i = 0; i < notes->len; i++)
    write_item (&writer, NULL, notes->pdata[i]);
  return g_string_free (writer.text, FALSE);
}
