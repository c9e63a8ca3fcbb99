/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The elements of the lists are built and printed one at a time, because there may be a hundred thousand incidents. */

#include "cli/cli-diagnosis-json.h"

#include "base/json.h"
#include "cli/cli-terminal.h"
#include "logs/diagnosis/advice-text.h"
#include "logs/diagnosis/cluster-text.h"
#include "logs/diagnosis/incident-text.h"
#include "logs/diagnosis/time-text.h"

#include <stdio.h>

#define FORMAT_VERSION 1

typedef struct
{
  ElectorLogSet *logs;
  const ElectorClusterReport *report;
  GString *text;
  guint n_elements; /* in the list that is being printed */
} Printer;

typedef void (*ListFunc) (Printer *self);

/* --- Values --- */

/* Prints a value and frees it. */
static void
print_value (Printer *self, json_t *value)
{
  g_autofree char *escaped = NULL;

  elector_json_dump (g_string_truncate (self->text, 0), value, JSON_COMPACT);
  escaped = elector_cli_escape_controls (self->text->str);
  elector_cli_write (escaped);
  json_decref (value);
}

static void
print_element (Printer *self, json_t *value)
{
  elector_cli_write (self->n_elements++ > 0 ? ",\n  " : "\n  ");
  print_value (self, value);
}

static json_t *
term_to_json (guint32 term)
{
  return term != 0 ? json_integer (term) : json_null ();
}

static json_t *
time_to_json (const Printer *self, gint64 time, gboolean is_timed)
{
  if (!is_timed || time == ELECTOR_UNKNOWN_TIME)
    return json_null ();
  return elector_json_take_string (elector_cluster_format_iso_time (self->report->cluster, time));
}

static json_t *
member_to_json (const Printer *self, guint member)
{
  return elector_json_string (member != 0 ? elector_cluster_get_member (self->report->cluster, member)->name : NULL);
}

static json_t *
lines_to_json (const Printer *self, const ElectorFact *const *facts, guint n_facts)
{
  json_t *lines = json_array ();

  for (guint i = 0; i < n_facts; i++)
    {
      json_t *object = json_object ();

      json_object_set_new (object, "file", elector_json_string (elector_log_set_get_file_name (self->logs, facts[i])));
      json_object_set_new (object, "line", json_integer (facts[i]->line));
      json_object_set_new (object, "text", elector_json_take_string (elector_log_set_quote (self->logs, facts[i])));
      json_array_append_new (lines, object);
    }
  return lines;
}

/* Returns an object that names the current cluster. */
static json_t *
new_element (const Printer *self)
{
  json_t *object = json_object ();

  json_object_set_new (object, "system", elector_json_string (self->report->cluster->system->id));
  if (self->report->cluster->group != NULL)
    json_object_set_new (object, "group", elector_json_string (self->report->cluster->group));
  return object;
}

/* --- Incidents --- */

/* Appends one piece of advice and frees its text. Does nothing if that is NULL. */
static void
take_advice (json_t *advice, const char *kind, char *text, const ElectorWorkaround *workaround)
{
  /* The model counts a holder without its store as working, which is no measure of an outage. */
  gboolean measures_after = workaround != NULL && workaround->fault != ELECTOR_MODEL_STORE_PAUSED;
  json_t *object = NULL;

  if (text == NULL)
    return;
  object = json_pack ("{s:s, s:o, s:o, s:o}", "kind", kind, "text", elector_json_take_string (text), "settings",
                      elector_json_strings (workaround != NULL ? workaround->settings : NULL), "commands",
                      elector_json_strings (workaround != NULL ? workaround->commands : NULL));
  json_object_set_new (object, "outage_before_ms",
                       workaround != NULL ? json_integer (workaround->before.outage / ELECTOR_MSEC) : json_null ());
  json_object_set_new (object, "outage_after_ms",
                       measures_after ? json_integer (workaround->after.outage / ELECTOR_MSEC) : json_null ());
  json_array_append_new (advice, object);
}

static json_t *
underlying_to_json (const ElectorIncident *incident)
{
  const ElectorUnderlyingCause *underlying = &incident->underlying;
  ElectorRootCause cause =
      underlying->incident != NULL ? underlying->incident->finding.cause : ELECTOR_ROOT_CAUSE_SLOW_DISK;

  if (underlying->report == NULL)
    return json_null ();
  return json_pack ("{s:o, s:s, s:o}", "system", elector_json_string (underlying->report->cluster->system->id), "cause",
                    elector_root_cause_to_id (cause), "text",
                    elector_json_take_string (elector_incident_format_underlying (incident)));
}

static json_t *
causes_to_json (guint32 causes)
{
  json_t *list = json_array ();

  for (ElectorRootCause cause = 0; cause < ELECTOR_N_ROOT_CAUSES; cause++)
    if ((causes >> cause & 1) != 0)
      json_array_append_new (list, json_string (elector_root_cause_to_id (cause)));
  return list;
}

static void
add_finding (const Printer *self, json_t *object, const ElectorCauseFinding *finding)
{
  gboolean is_open = finding->cause == ELECTOR_ROOT_CAUSE_UNKNOWN;
  json_t *culprits = json_array ();

  for (guint i = 0; i < finding->evidence.n_culprits && !is_open; i++)
    json_array_append_new (culprits, member_to_json (self, finding->evidence.culprits[i]));
  json_object_set_new (object, "cause", elector_json_string (elector_root_cause_to_id (finding->cause)));
  json_object_set_new (object, "culprits", culprits);
  json_object_set_new (object, "confidence", elector_json_string (elector_confidence_to_id (finding->confidence)));
  json_object_set_new (object, "candidates", causes_to_json (is_open ? finding->candidates : 0));
}

static void
add_elimination (const Printer *self, json_t *object, const ElectorIncident *incident)
{
  const ElectorCauseFinding *finding = &incident->finding;
  json_t *observations = json_array ();
  json_t *exclusions = json_array ();

  for (ElectorObservation i = 0; i < ELECTOR_N_OBSERVATIONS; i++)
    if ((finding->observed >> i & 1) != 0)
      json_array_append_new (observations, json_string (elector_observation_get_row (i)->id));
  for (guint i = 0; i < finding->exclusions->len; i++)
    {
      const ElectorExclusion *exclusion = &g_array_index (finding->exclusions, ElectorExclusion, i);

      json_array_append_new (
          exclusions,
          json_pack ("{s:o, s:s, s:o, s:o}", "causes", causes_to_json (exclusion->causes), "observation",
                     elector_observation_get_row (exclusion->observation)->id, "text",
                     elector_json_take_string (elector_incident_format_observation (incident, exclusion)), "evidence",
                     lines_to_json (self, exclusion->evidence.lines, MIN (exclusion->evidence.n_lines, 1))));
    }
  json_object_set_new (object, "observations", observations);
  json_object_set_new (object, "ruled_out", exclusions);
  json_object_set_new (object, "not_ruled_out", causes_to_json (finding->candidates));
}

static void
add_downtime (json_t *object, const ElectorVacancy *vacancy)
{
  static const char *const bounds[] = {
    [ELECTOR_BOUND_EXACT] = "exact",
    [ELECTOR_BOUND_ABOUT] = "about",
    [ELECTOR_BOUND_AT_LEAST] = "at-least",
    [ELECTOR_BOUND_AT_MOST] = "at-most",
  };

  if (vacancy->downtime_bound != ELECTOR_BOUND_UNKNOWN)
    json_object_set_new (object, "downtime_ms", json_integer ((vacancy->downtime + ELECTOR_MSEC / 2) / ELECTOR_MSEC));
  else
    json_object_set_new (object, "downtime_ms", json_null ());
  json_object_set_new (object, "downtime_bound", elector_json_string (bounds[vacancy->downtime_bound]));
}

/* Adds what the lines state besides the cause. */
static void
add_statements (const Printer *self, json_t *object, const ElectorIncident *incident)
{
  g_autofree char *reason = elector_incident_format_reason (incident, self->logs);
  g_autofree char *blockage = elector_incident_format_blockage (incident, self->logs);
  g_autoptr (GPtrArray) errors = incident->n_errors > 0 ? elector_incident_list_errors (incident) : g_ptr_array_new ();

  if (reason != NULL && blockage != NULL)
    json_object_set_new (object, "reason", elector_json_take_string (g_strconcat (reason, "; ", blockage, NULL)));
  else
    json_object_set_new (object, "reason", elector_json_string (reason != NULL ? reason : blockage));
  json_object_set_new (object, "failover_blocked", elector_json_string (blockage));
  json_object_set_new (object, "lost_writes",
                       elector_json_take_string (elector_incident_format_rollback (incident, self->logs)));
  json_object_set_new (object, "nearest_errors",
                       lines_to_json (self, (const ElectorFact *const *) errors->pdata, errors->len));
  json_object_set_new (object, "afterwards", lines_to_json (self, &incident->aftermath, incident->aftermath != NULL));
}

static void
list_incidents (Printer *self)
{
  for (guint i = 0; i < self->report->incidents->len; i++)
    {
      const ElectorIncident *incident = elector_cluster_report_get_incident (self->report, i);
      const ElectorVacancy *vacancy = incident->vacancy;
      g_autoptr (GPtrArray) evidence = elector_incident_list_evidence (incident);
      json_t *advice = json_array ();
      json_t *object = new_element (self);

      json_object_set_new (object, "start", time_to_json (self, vacancy->start, vacancy->is_timed));
      json_object_set_new (
          object, "end",
          time_to_json (self, vacancy->end, vacancy->after != NULL && elector_fact_is_timed (vacancy->after->claim)));
      json_object_set_new (object, "start_estimated", json_boolean (vacancy->is_estimated));
      json_object_set_new (object, "old_leader",
                           member_to_json (self, vacancy->before != NULL ? vacancy->before->leader : 0));
      json_object_set_new (object, "new_leader",
                           member_to_json (self, vacancy->after != NULL ? vacancy->after->leader : 0));
      json_object_set_new (object, "term", term_to_json (vacancy->after != NULL ? vacancy->after->term : 0));
      add_finding (self, object, &incident->finding);
      json_object_set_new (object, "explanation", elector_json_take_string (elector_incident_format_cause (incident)));
      json_object_set_new (object, "underlying", underlying_to_json (incident));
      json_object_set_new (object, "evidence",
                           lines_to_json (self, (const ElectorFact *const *) evidence->pdata, evidence->len));
      take_advice (advice, "next-step", elector_incident_format_next_step (incident), NULL);
      take_advice (advice, "fix", elector_incident_format_fix (incident), NULL);
      take_advice (advice, "workaround", elector_incident_format_workaround (incident), incident->workaround);
      json_object_set_new (object, "advice", advice);
      add_downtime (object, vacancy);
      add_statements (self, object, incident);
      add_elimination (self, object, incident);
      json_object_set_new (object, "contributing_causes",
                           causes_to_json (1u << incident->finding.contributing & ~(1u << ELECTOR_ROOT_CAUSE_UNKNOWN)));
      json_object_set_new (object, "write_downtime_ms",
                           incident->write_downtime > 0 ? json_integer (incident->write_downtime / ELECTOR_MSEC)
                                                        : json_null ());
      json_object_set_new (object, "reason_evidence",
                           lines_to_json (self, &incident->reason, incident->reason != NULL));
      print_element (self, object);
    }
}

/* --- The other lists --- */

static void
list_members (Printer *self)
{
  for (guint i = 1; i <= self->report->cluster->members->len; i++)
    print_element (self, member_to_json (self, i));
}

static void
list_links (Printer *self)
{
  g_autoptr (GPtrArray) links = elector_leadership_list_links (self->report->leadership);

  for (guint i = 0; i < links->len; i++)
    {
      const ElectorBrokenLink *link = links->pdata[i];
      json_t *object = new_element (self);

      json_object_set_new (object, "from", member_to_json (self, link->member));
      json_object_set_new (object, "to",
                           link->peer == ELECTOR_STORE_PEER ? json_string ("the store")
                                                            : member_to_json (self, link->peer));
      json_object_set_new (object, "start", time_to_json (self, link->from, TRUE));
      json_object_set_new (
          object, "end",
          time_to_json (self, elector_broken_link_get_known_end (link), link->state != ELECTOR_LINK_BROKEN));
      json_object_set_new (object, "cut_off", json_boolean (link->is_cut));
      json_object_set_new (object, "evidence", lines_to_json (self, &link->first, 1));
      json_object_set_new (object, "repaired", json_boolean (link->state == ELECTOR_LINK_REPAIRED));
      json_object_set_new (object, "last_logged", time_to_json (self, link->last->time, TRUE));
      json_object_set_new (object, "to_store", json_boolean (link->peer == ELECTOR_STORE_PEER));
      print_element (self, object);
    }
}

static void
add_final_state (const Printer *self, json_t *object)
{
  g_auto (ElectorFinalState) state = { 0 };
  g_auto (GStrv) summary = elector_cluster_report_summarize (self->report);
  json_t *campaigning = json_array ();

  elector_final_state_init (&state, self->report);
  for (guint i = 1; i <= self->report->cluster->members->len; i++)
    if (elector_node_set_has (&state.campaigning, i))
      json_array_append_new (campaigning, member_to_json (self, i));
  json_object_set_new (object, "summary", elector_json_strings (summary));
  json_object_set_new (object, "leader", member_to_json (self, state.is_confirmed ? state.leader : 0));
  json_object_set_new (object, "campaigning", campaigning);
}

static void
list_cluster (Printer *self)
{
  const ElectorLeadership *leadership = self->report->leadership;
  json_t *members = json_array ();
  json_t *object = new_element (self);

  json_object_set_new (object, "product", elector_json_string (self->report->cluster->product->name));
  json_object_set_new (object, "product_version", elector_json_string (self->report->cluster->version));
  for (guint i = 1; i <= self->report->cluster->members->len; i++)
    json_array_append_new (members, member_to_json (self, i));
  json_object_set_new (object, "members", members);
  json_object_set_new (object, "first", time_to_json (self, leadership->first, TRUE));
  json_object_set_new (object, "last", time_to_json (self, leadership->last, TRUE));
  json_object_set_new (object, "leader_known_throughout", json_boolean (leadership->is_known_throughout));
  json_object_set_new (object, "answer",
                       elector_json_take_string (elector_cluster_report_format_answer (self->report)));
  json_object_set_new (object, "leader_unchanged", json_boolean (leadership->is_unchanged));
  json_object_set_new (object, "final_state",
                       elector_json_take_string (elector_cluster_report_format_final_state (self->report)));
  json_object_set_new (object, "not_understood",
                       lines_to_json (self, &leadership->unread, leadership->unread != NULL ? 1 : 0));
  add_final_state (self, object);
  print_element (self, object);
}

static void
list_shifts (Printer *self)
{
  static const char *const reasons[] = {
    [ELECTOR_SHIFT_TIME_ZONE] = "time-zone", [ELECTOR_SHIFT_CAUSALITY] = "causality", [ELECTOR_SHIFT_USER] = "user"
  };

  for (guint i = 1; i <= self->report->cluster->members->len; i++)
    {
      const ElectorMember *member = elector_cluster_get_member (self->report->cluster, i);
      json_t *object = NULL;

      if (member->shift_reason == ELECTOR_SHIFT_NONE)
        continue;
      object = new_element (self);
      json_object_set_new (object, "member", elector_json_string (member->name));
      if (member->shift % ELECTOR_SEC == 0)
        json_object_set_new (object, "seconds", json_integer (member->shift / ELECTOR_SEC));
      else
        json_object_set_new (object, "seconds", json_real ((double) member->shift / ELECTOR_SEC));
      json_object_set_new (object, "reason", elector_json_string (reasons[member->shift_reason]));
      print_element (self, object);
    }
}

static void
list_warnings (Printer *self)
{
  for (guint i = 0; i < self->report->warnings->len; i++)
    {
      const ElectorWarning *warning = self->report->warnings->pdata[i];
      const ElectorFact *first = warning->facts->pdata[0], *last = warning->facts->pdata[warning->facts->len - 1];
      const ElectorFact *evidence[] = { first, warning->worst };
      json_t *object = new_element (self);

      json_object_set_new (object, "kind", elector_json_string (elector_warning_kind_to_id (warning->kind)));
      json_object_set_new (object, "member", member_to_json (self, warning->member));
      json_object_set_new (object, "count", json_integer (warning->count));
      json_object_set_new (object, "first", time_to_json (self, first->time, elector_fact_is_timed (first)));
      json_object_set_new (object, "last", time_to_json (self, last->time, elector_fact_is_timed (last)));
      json_object_set_new (object, "text",
                           elector_json_take_string (elector_cluster_report_format_warning (self->report, warning)));
      json_object_set_new (object, "evidence", lines_to_json (self, evidence, first == warning->worst ? 1 : 2));
      json_object_set_new (
          object, "reason",
          elector_json_take_string (elector_cluster_report_format_warning_reason (self->report, self->logs, warning)));
      print_element (self, object);
    }
}

static void
list_violations (Printer *self)
{
  for (guint i = 0; i < self->report->violations->len; i++)
    {
      const ElectorViolation *violation = &g_array_index (self->report->violations, ElectorViolation, i);
      json_t *object = new_element (self);

      json_object_set_new (object, "kind", elector_json_string (elector_violation_kind_to_id (violation->kind)));
      json_object_set_new (object, "term", term_to_json (violation->term));
      json_object_set_new (
          object, "text", elector_json_take_string (elector_cluster_report_format_violation (self->report, violation)));
      json_object_set_new (object, "evidence",
                           lines_to_json (self, violation->evidence, G_N_ELEMENTS (violation->evidence)));
      print_element (self, object);
    }
}

static void
list_absences (Printer *self)
{
  for (guint i = 1; i <= self->report->cluster->members->len; i++)
    {
      const ElectorMember *member = elector_cluster_get_member (self->report->cluster, i);

      for (guint k = 0; k < member->processes->len; k++)
        {
          const ElectorMemberProcess *process = elector_member_get_process (member, k);
          json_t *object = process->end != NULL ? new_element (self) : NULL;

          if (object == NULL)
            continue;
          json_object_set_new (object, "member", member_to_json (self, i));
          json_object_set_new (object, "start",
                               time_to_json (self, process->down_from, elector_fact_is_timed (process->first)));
          json_object_set_new (object, "end",
                               time_to_json (self, process->down_to,
                                             process->down_to != G_MAXINT64 && elector_fact_is_timed (process->first)));
          json_object_set_new (object, "cause", json_string (elector_process_end_to_id (process->exit)));
          json_object_set_new (object, "evidence", lines_to_json (self, &process->end, 1));
          json_object_set_new (object, "last_seen",
                               time_to_json (self, process->last_seen, elector_fact_is_timed (process->first)));
          print_element (self, object);
        }
    }
}

static void
list_second_leaders (Printer *self)
{
  for (guint i = 0; i < self->report->leadership->second_leaders->len; i++)
    {
      const ElectorSecondLeader *second =
          &g_array_index (self->report->leadership->second_leaders, ElectorSecondLeader, i);
      gboolean is_timed = elector_fact_is_timed (second->claim);
      json_t *object = new_element (self);

      json_object_set_new (object, "member", member_to_json (self, second->member));
      json_object_set_new (object, "start", time_to_json (self, second->claim->time, is_timed));
      json_object_set_new (object, "end", time_to_json (self, second->to, is_timed && second->to != G_MAXINT64));
      print_element (self, object);
    }
}

static void
list_missing (Printer *self)
{
  g_auto (GStrv) missing = elector_cluster_report_list_missing (self->report);

  for (guint i = 0; missing[i] != NULL; i++)
    print_element (self, elector_json_string (missing[i]));
}

static void
list_notes (Printer *self)
{
  GPtrArray *notes = elector_log_set_get_notes (self->logs);

  for (guint i = 0; i < notes->len; i++)
    print_element (self, elector_json_string (notes->pdata[i]));
}

static void
list_unused_files (Printer *self)
{
  static const char *const reasons[] = {
    [ELECTOR_FILE_QUIET] = "no-facts",     [ELECTOR_FILE_EXCLUDED] = "excluded",
    [ELECTOR_FILE_NOTES] = "notes",        [ELECTOR_FILE_UNASSIGNED] = "unassigned",
    [ELECTOR_FILE_UNRELATED] = "no-facts", [ELECTOR_FILE_UNSUPPORTED] = "unsupported",
  };
  GPtrArray *files = elector_log_set_get_files (self->logs);

  for (guint i = 0; i < files->len; i++)
    {
      const ElectorLogSourceFile *file = files->pdata[i];

      if (file->status != ELECTOR_FILE_USED)
        print_element (
            self, json_pack ("{s:o, s:s?}", "file", elector_json_string (file->name), "reason", reasons[file->status]));
    }
}

/* Prints a member whose list has the elements of the first n_reports reports. */
static void
print_list (Printer *self, const char *name, ListFunc list, GPtrArray *reports, guint n_reports)
{
  g_print (",\n \"%s\": [", name);
  self->n_elements = 0;
  for (guint i = 0; i < n_reports; i++)
    {
      self->report = reports->pdata[i];
      list (self);
    }
  elector_cli_write ("]");
}

void
elector_cli_print_diagnosis_json (ElectorDiagnosis *diagnosis)
{
  GPtrArray *reports = elector_diagnosis_get_reports (diagnosis);
  g_autoptr (GString) text = g_string_new (NULL);
  Printer printer = {
    .logs = elector_diagnosis_get_logs (diagnosis),
    .report = reports->pdata[0],
    .text = text,
  };
  gboolean is_known = TRUE;

  for (guint i = 0; i < reports->len; i++)
    is_known = is_known && ((const ElectorClusterReport *) reports->pdata[i])->leadership->is_known_throughout;
  g_print ("{\"version\": %d,\n \"system\": ", FORMAT_VERSION);
  print_value (&printer, elector_json_string (printer.report->cluster->system->id));
  print_list (&printer, "members", list_members, reports, 1);
  g_print (",\n \"leader_known_throughout\": %s", is_known ? "true" : "false");
  print_list (&printer, "clock_shifts", list_shifts, reports, reports->len);
  print_list (&printer, "incidents", list_incidents, reports, reports->len);
  print_list (&printer, "warnings", list_warnings, reports, reports->len);
  print_list (&printer, "violations", list_violations, reports, reports->len);
  print_list (&printer, "missing", list_missing, reports, reports->len);
  print_list (&printer, "clusters", list_cluster, reports, reports->len);
  print_list (&printer, "notes", list_notes, reports, 1);
  print_list (&printer, "left_out", list_unused_files, reports, 1);
  print_list (&printer, "absences", list_absences, reports, reports->len);
  print_list (&printer, "second_leaders", list_second_leaders, reports, reports->len);
  print_list (&printer, "links", list_links, reports, reports->len);
  elector_cli_write ("}\n");
}
