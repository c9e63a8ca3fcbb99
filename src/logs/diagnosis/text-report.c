/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/diagnosis/text-report.h"

#include "base/escape.h"
#include "base/wrap.h"
#include "logs/diagnosis/advice-text.h"
#include "logs/diagnosis/cluster-text.h"
#include "logs/diagnosis/incident-text.h"
#include "logs/diagnosis/quote-text.h"

#include <glib/gi18n-lib.h>
#include <string.h>

/* Unless all are asked for, a longer list keeps the first incidents of each cause. */
#define INCIDENTS_MAX 20
#define INCIDENTS_PER_CAUSE 3
#define VIOLATIONS_MAX 5

typedef struct
{
  GString *text;
  ElectorLogSet *logs;
  gboolean is_markdown;
  gboolean lists_all; /* every incident, warning, line of evidence and exclusion */
  guint width;        /* at which prose is wrapped, or 0 */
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

/* Ends the line that begins at start, and breaks it between words so that it fits the width. */
static void
end_line (Writer *self, gsize start, const char *indented_break)
{
  elector_wrap_line (self->text, start, self->width, indented_break);
  g_string_append_c (self->text, '\n');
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
    end_line (self, g_string_append (self->text, escaped)->len - strlen (escaped), "\n");
}

/* Writes "label sentence" as an item under the last heading. Does nothing if sentence is NULL. */
static void
write_item (Writer *self, const char *label, const char *sentence)
{
  g_autofree char *escaped = sentence != NULL ? escape (self, sentence) : NULL;
  gsize start = self->text->len;

  if (escaped == NULL)
    return;
  g_string_append (self->text, self->is_markdown ? "- " : "  ");
  if (label != NULL)
    g_string_append_printf (self->text, self->is_markdown ? "**%s** " : "%s ", label);
  g_string_append (self->text, escaped);
  end_line (self, start, "\n  ");
}

static char *
escape_code (const Writer *self, const char *text)
{
  return self->is_markdown ? elector_escape_markdown_code (text) : elector_escape_terminal (text);
}

/* Without with_error, the error of a JSON record is left out, because it has just been stated. */
static void
write_quote (Writer *self, const ElectorFact *fact, gboolean with_error)
{
  g_autofree char *line = elector_quote_shorten (self->logs, fact, with_error);
  g_autofree char *place = g_strdup_printf ("%s:%u", elector_log_set_get_file_name (self->logs, fact), fact->line);
  g_autofree char *escaped_place = escape_code (self, place);
  g_autofree char *escaped_line = escape_code (self, line);

  g_string_append_printf (self->text, "%s%s  %s\n", self->is_markdown ? "  - " : "    ", escaped_place, escaped_line);
}

/* Like write_item(), and frees the sentence. */
static void
take_item (Writer *self, const char *label, char *sentence)
{
  write_item (self, label, sentence);
  g_free (sentence);
}

static void
write_label (Writer *self, const char *label)
{
  g_string_append_printf (self->text, self->is_markdown ? "- **%s**\n" : "  %s\n", label);
}

/* A command is never wrapped, so that it can be copied. */
static void
write_commands (Writer *self, char **commands)
{
  write_label (self, _ ("To repeat the simulation:"));
  for (guint i = 0; commands[i] != NULL; i++)
    {
      g_autofree char *command = escape_code (self, commands[i]);

      g_string_append_printf (self->text, "%s%s\n", self->is_markdown ? "  - " : "    ", command);
    }
}

/* Writes the advice that no earlier incident had, and refers to that incident otherwise. */
static void
write_advice (Writer *self, const ElectorIncident *incident)
{
  const char *labels[] = { _ ("To find out:"), _ ("Fix:"),
                           elector_incident_has_trade_off (incident) ? _ ("Trade-off:") : _ ("Workaround:") };
  char *sentences[] = { elector_incident_format_next_step (incident), elector_incident_format_fix (incident),
                        self->lists_all || !elector_incident_has_poor_trade_off (incident)
                            ? elector_incident_format_workaround (incident)
                            : NULL };
  g_autofree char *time = elector_incident_format_clock (incident);

  for (guint i = 0; i < G_N_ELEMENTS (sentences); i++)
    {
      g_autofree char *sentence = sentences[i];
      const char *earlier = sentence != NULL ? g_hash_table_lookup (self->advice, sentence) : NULL;

      if (earlier != NULL)
        take_item (self, labels[i], g_strdup_printf (_ ("The same as for the incident at %s."), earlier));
      else
        write_item (self, labels[i], sentence);
      if (sentence != NULL && earlier == NULL && i == G_N_ELEMENTS (sentences) - 1)
        write_commands (self, incident->workaround->commands);
      if (sentence != NULL && earlier == NULL && time != NULL)
        g_hash_table_insert (self->advice, g_steal_pointer (&sentence), g_strdup (time));
    }
}

/* A line that the incident has quoted is only referred to. The others are added to quoted. */
static void
write_exclusions (Writer *self, const ElectorIncident *incident, GPtrArray *quoted)
{
  for (guint i = 0; i < incident->finding.exclusions->len; i++)
    {
      const ElectorExclusion *exclusion = &g_array_index (incident->finding.exclusions, ElectorExclusion, i);
      const ElectorFact *line =
          exclusion->observation != incident->finding.observation ? exclusion->evidence.lines[0] : NULL;
      g_autofree char *text = elector_incident_format_exclusion (incident, exclusion);

      if (line != NULL && g_ptr_array_find (quoted, line, NULL))
        {
          take_item (
              self, _ ("Ruled out:"),
              g_strdup_printf ("%s (%s:%u)", text, elector_log_set_get_file_name (self->logs, line), line->line));
          continue;
        }
      write_item (self, _ ("Ruled out:"), text);
      if (line == NULL)
        continue;
      write_quote (self, line, TRUE);
      g_ptr_array_add (quoted, (gpointer) line);
    }
}

static void
write_incident (Writer *self, const ElectorIncident *incident)
{
  g_autofree char *time = elector_incident_format_time (incident);
  g_autofree char *title = elector_incident_format_title (incident);
  g_autofree char *heading = time != NULL ? g_strconcat (time, "  ", title, NULL) : g_strdup (title);
  g_autofree char *name = elector_cause_finding_format_label (&incident->finding);
  g_autofree char *label = g_strconcat (name, ".", NULL);
  g_autofree char *cause = elector_incident_format_cause (incident);
  g_autofree char *underlying = elector_incident_format_underlying (incident);
  g_autoptr (GPtrArray) evidence = elector_incident_list_evidence (incident);
  g_autoptr (GPtrArray) errors = elector_incident_list_errors (incident);

  write_heading (self, 2, heading);
  if (elector_incident_begins_with_contribution (incident))
    take_item (self, NULL, elector_incident_format_contribution (incident));
  take_item (self, label, g_strjoin (" ", cause, underlying, NULL));
  if (!elector_incident_begins_with_contribution (incident))
    take_item (self, NULL, elector_incident_format_contribution (incident));
  take_item (self, _ ("Reason:"), elector_incident_cite_reason (incident, self->logs));
  take_item (self, _ ("Failover blocked:"), elector_incident_format_blockage (incident, self->logs));
  take_item (self, _ ("Lost writes:"), elector_incident_format_rollback (incident, self->logs));
  for (guint i = 0; i < evidence->len && (i == 0 || self->lists_all); i++)
    write_quote (self, evidence->pdata[i], evidence->pdata[i] != incident->reason);
  if (self->lists_all)
    write_exclusions (self, incident, evidence);
  take_item (self, _ ("Afterwards:"), elector_incident_format_aftermath (incident));
  if (incident->aftermath != NULL && self->lists_all)
    write_quote (self, incident->aftermath, TRUE);
  if (errors->len > 0)
    write_label (self, _ ("Nearest errors, which may be unrelated:"));
  for (guint i = 0; i < errors->len; i++)
    write_quote (self, errors->pdata[i], TRUE);
  write_advice (self, incident);
}

static void
write_omission (Writer *self, guint n_omitted)
{
  g_autofree char *sentence = g_strdup_printf (
      g_dngettext (GETTEXT_PACKAGE, "%u more is not shown; elector-cli diagnose --all lists everything.",
                   "%u more are not shown; elector-cli diagnose --all lists everything.", n_omitted),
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
  guint n_omitted = 0, n_rollbacks = 0;

  for (guint i = 0; i < report->incidents->len; i++)
    {
      const ElectorIncident *incident = elector_cluster_report_get_incident (report, i);

      if (lists_all || counts[incident->finding.cause]++ < INCIDENTS_PER_CAUSE
          || (incident->rollback != NULL && n_rollbacks++ < INCIDENTS_PER_CAUSE) || i + 1 == report->incidents->len)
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
      write_quote (self, violation->evidence[0], TRUE);
      write_quote (self, violation->evidence[1], TRUE);
    }
  write_omission (self, report->violations->len - n_shown);
}

/* Whether the quotation of a warning shows its reason, which may also come from other lines or from a format. */
static gboolean
shows_reason (const Writer *self, const ElectorFact *line)
{
  g_autofree char *quote = elector_quote_shorten (self->logs, line, TRUE);
  g_autofree char *reason = elector_quote_reason (self->logs, line);

  return reason != NULL && !elector_fact_has (line, ELECTOR_FACT_IS_ABSENT) && strstr (quote, reason) != NULL;
}

static void
write_warning (Writer *self, const ElectorClusterReport *report, const ElectorWarning *warning)
{
  g_autofree char *sentence = elector_cluster_report_format_warning (report, warning);
  g_autofree char *reason = elector_cluster_report_format_warning_reason (report, self->logs, warning);

  if (reason != NULL && !shows_reason (self, warning->worst))
    take_item (self, NULL, g_strjoin (" ", sentence, _ ("Reason:"), reason, NULL));
  else
    write_item (self, NULL, sentence);
  write_quote (self, warning->worst, TRUE);
}

/* A member that misses more peers than another has more lines. */
static gboolean
is_worse (const ElectorWarning *one, const ElectorWarning *other)
{
  if (elector_fact_has (one->worst, ELECTOR_FACT_IS_ABSENT))
    return one->count > other->count;
  return one->worst->duration > other->worst->duration;
}

/* Unless all are asked for, only the worst of the warnings that differ in their member alone quotes a line. */
static void
write_warnings (Writer *self, const ElectorClusterReport *report)
{
  const ElectorWarning *const *warnings = (const ElectorWarning *const *) report->distinct_warnings->pdata;

  if (report->distinct_warnings->len > 0)
    write_heading (self, 2, _ ("Warnings"));
  for (guint first = 0, end; first < report->distinct_warnings->len; first = end)
    {
      const ElectorWarning *worst = warnings[first];

      for (end = first + 1;
           !self->lists_all && end < report->distinct_warnings->len && warnings[end]->kind == worst->kind
           && (worst->kind != ELECTOR_WARNING_ERROR || warnings[end]->worst->pattern == worst->worst->pattern)
           && warnings[end]->worst->error == worst->worst->error && warnings[end]->is_final == worst->is_final;
           end++)
        worst = is_worse (warnings[end], worst) ? warnings[end] : worst;
      write_warning (self, report, worst);
      for (guint i = first; i < end; i++)
        if (warnings[i] != worst)
          take_item (self, NULL, elector_cluster_report_format_warning (report, warnings[i]));
    }
}

/* Such a line may be the very election that the report lacks. */
static void
write_unread (Writer *self, const ElectorClusterReport *report)
{
  if (report->leadership->unread == NULL || report->incidents->len > 0)
    return;
  write_label (self, _ ("The first line about elections that Elector did not understand:"));
  write_quote (self, report->leadership->unread, TRUE);
}

/* Among several clusters, the answer says which one it is about. */
static void
write_summary (Writer *self, const ElectorClusterReport *report, gboolean names_cluster)
{
  const ElectorCluster *cluster = report->cluster;
  g_auto (GStrv) lines = elector_cluster_report_summarize (report);
  g_autofree char *first = !names_cluster ? g_strdup (lines[0])
                           : cluster->group == NULL
                               ? g_strdup_printf ("%s: %s", cluster->product->name, lines[0])
                               : g_strdup_printf ("%s (%s): %s", cluster->product->name, cluster->group, lines[0]);

  write_heading (self, 1, first);
  for (guint i = 1; lines[i] != NULL; i++)
    write_item (self, NULL, lines[i]);
}

static void
write_report (Writer *self, const ElectorClusterReport *report)
{
  g_autofree char *subject = elector_cluster_report_format_subject (report);
  g_autofree char *answer = elector_cluster_report_format_answer (report);
  g_autofree char *heading = g_strconcat (subject, ": ", answer, NULL);
  g_autofree char *tally = elector_cluster_report_format_tally (report);
  g_auto (GStrv) caveats = elector_cluster_report_list_caveats (report);
  g_auto (GStrv) members = elector_cluster_report_list_members (report);
  g_auto (GStrv) missing = elector_cluster_report_list_missing (report);
  g_autofree char *all_missing = missing[0] != NULL ? g_strjoinv (", ", missing) : NULL;

  g_hash_table_remove_all (self->advice);
  write_heading (self, 2, heading);
  write_item (self, _ ("Causes:"), tally);
  for (guint i = 0; caveats[i] != NULL; i++)
    write_item (self, NULL, caveats[i]);
  for (guint i = 0; members[i] != NULL; i++)
    write_item (self, NULL, members[i]);
  write_item (self, _ ("Missing:"), all_missing);
  write_unread (self, report);
  write_violations (self, report);
  write_incidents (self, report);
  write_warnings (self, report);
}

/* Returns the report. Nothing in it that comes from a log is interpreted by a terminal or by Markdown. Prose is
 * wrapped at width, unless that is 0. */
char *
elector_diagnosis_format_text (ElectorDiagnosis *self, ElectorTextStyle style, gboolean lists_all, guint width)
{
  g_autoptr (GHashTable) advice = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  Writer writer = {
    .text = g_string_new (NULL),
    .logs = elector_diagnosis_get_logs (self),
    .is_markdown = style == ELECTOR_TEXT_MARKDOWN,
    .lists_all = lists_all,
    .advice = advice,
    .width = width,
  };
  g_autoptr (GPtrArray) reports = elector_diagnosis_list_reports_for_reading (self);
  GPtrArray *notes = elector_log_set_get_notes (writer.logs);

  for (guint i = 0; i < reports->len; i++)
    {
      write_summary (&writer, reports->pdata[i], reports->len > 1);
      write_report (&writer, reports->pdata[i]);
    }
  if (notes->len > 0)
    write_heading (&writer, 1, _ ("Notes on the input"));
  for (guint i = 0; i < notes->len; i++)
    write_item (&writer, NULL, notes->pdata[i]);
  return g_string_free (writer.text, FALSE);
}
