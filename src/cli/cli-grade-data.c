/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "cli/cli-grade-data.h"

#include "base/csv.h"
#include "cli/cli-terminal.h"
#include "cli/cli.h"

#include <glib/gi18n.h>
#include <math.h>

/* Whole points are integers. */
static json_t *
points_to_json (double points)
{
  return points == floor (points) ? json_integer ((json_int_t) points) : json_real (points);
}

static json_t *
check_to_json (const ElectorStudent *student, guint k)
{
  const ElectorCheckResult *result = elector_grade_get_result (student->grade, k);
  json_t *object = json_object ();

  json_object_set_new (object, "name", elector_json_string (result->name));
  json_object_set_new (object, "passed", json_boolean (elector_check_result_has_passed (result)));
  json_object_set_new (object, "reason", elector_json_string (result->reason));
  json_object_set_new (object, "run", elector_json_string (elector_student_get_run_path (student, k)));
  json_object_set_new (object, "outcome", elector_json_string (elector_outcome_to_grade_id (result->outcome)));
  json_object_set_new (object, "exhaustive", json_boolean (result->is_exhaustive));
  json_object_set_new (object, "reduced", json_boolean (result->is_reduced));
  json_object_set_new (object, "runs", json_integer ((gint64) result->n_runs));
  json_object_set_new (object, "states", json_integer ((gint64) result->n_states));
  json_object_set_new (object, "work", elector_json_string (result->work));
  json_object_set_new (object, "number", json_integer (result->number));
  json_object_set_new (object, "hidden", json_boolean (result->is_hidden));
  json_object_set_new (object, "points", points_to_json (result->points));
  json_object_set_new (object, "max_points", points_to_json (result->max_points));
  json_object_set_new (object, "points_note", elector_json_string (result->points_note));
  json_object_set_new (object, "hint", elector_json_string (result->hint));
  json_object_set_new (object, "condition", json_boolean (result->is_condition));
  return object;
}

/* Returns a sentence on why checks that have passed earn no points, or NULL. */
static char *
explain_points (const ElectorGrade *grade, gboolean includes_hidden)
{
  g_autofree char *reason = elector_grade_explain_points (grade, includes_hidden);

  /* Translators: %s is like “check 1 is worth no points” */
  return reason != NULL ? g_strdup_printf (_ ("Passed checks earn no points, because %s."), reason) : NULL;
}

static json_t *
student_to_json (const ElectorStudent *student)
{
  g_autofree char *points_note = explain_points (student->grade, TRUE);
  json_t *object = json_object ();
  json_t *checks = json_array ();

  for (guint k = 0; k < student->grade->results->len; k++)
    json_array_append_new (checks, check_to_json (student, k));
  json_object_set_new (object, "submission", elector_json_string (student->submission));
  json_object_set_new (object, "passed", json_boolean (elector_grade_has_passed (student->grade)));
  json_object_set_new (object, "checks", checks);
  json_object_set_new (object, "outcome",
                       elector_json_string (elector_outcome_to_grade_id (elector_grade_get_outcome (student->grade))));
  json_object_set_new (object, "student", elector_json_string (student->name.name));
  json_object_set_new (object, "id", elector_json_string (student->name.id));
  json_object_set_new (object, "late", json_boolean (student->name.is_late));
  json_object_set_new (object, "status", elector_json_string (elector_hand_in_status_to_id (student->status)));
  json_object_set_new (object, "file", elector_json_string (elector_student_get_file (student)));
  json_object_set_new (object, "points", points_to_json (elector_grade_get_points (student->grade)));
  json_object_set_new (object, "max_points", points_to_json (elector_grade_get_max_points (student->grade)));
  json_object_set_new (object, "open_points", points_to_json (elector_student_get_open_points (student)));
  json_object_set_new (object, "points_note", elector_json_string (points_note));
  return object;
}

void
elector_cli_grade_print_json (GPtrArray *students)
{
  g_autoptr (json_t) array = json_array ();

  for (guint i = 0; i < students->len; i++)
    json_array_append_new (array, student_to_json (students->pdata[i]));
  elector_cli_print_json (array, TRUE);
}

static void
append_field (GString *csv, const char *field)
{
  g_string_append_c (csv, ',');
  elector_csv_append_field (csv, field != NULL ? field : "");
}

static void
append_points (GString *csv, double points)
{
  g_autofree char *text = elector_points_format (points);

  append_field (csv, text);
}

static void
append_numbered_headings (GString *csv, const char *prefix, const ElectorGrade *grade)
{
  for (guint i = 0; i < grade->results->len; i++)
    g_string_append_printf (csv, ",%s_%u", prefix, elector_grade_get_result (grade, i)->number);
}

static void
append_row (GString *csv, const ElectorStudent *student)
{
  const ElectorGrade *grade = student->grade;
  gboolean passed = elector_grade_has_passed (grade);
  ElectorFuzzOutcome outcome = elector_grade_get_outcome (grade);
  g_autofree char *points_note = explain_points (grade, TRUE);
  guint first = 0;

  while (elector_grade_get_result (grade, first)->outcome != outcome)
    first++;
  elector_csv_append_field (csv, student->submission);
  g_string_append_printf (csv, ",%s,%u,%u", passed ? "true" : "false", elector_grade_count_passed (grade),
                          grade->results->len);
  append_field (csv, passed ? NULL : elector_grade_get_result (grade, first)->reason);
  append_field (csv, elector_student_get_run_path (student, first));
  for (guint i = 0; i < grade->results->len; i++)
    append_field (csv, elector_check_result_has_passed (elector_grade_get_result (grade, i)) ? "true" : "false");
  g_string_append_printf (csv, ",%s,%u", elector_outcome_to_grade_id (outcome),
                          elector_grade_count (grade, ELECTOR_FUZZ_UNDECIDED));
  for (guint i = 0; i < grade->results->len; i++)
    append_field (csv, elector_outcome_to_grade_id (elector_grade_get_result (grade, i)->outcome));
  for (guint i = 0; i < grade->results->len; i++)
    append_field (csv, elector_grade_get_result (grade, i)->work);
  append_field (csv, student->name.name);
  append_field (csv, student->name.id);
  append_field (csv, student->name.is_late ? "true" : "false");
  append_field (csv, elector_hand_in_status_to_id (student->status));
  append_field (csv, elector_student_get_file (student));
  append_points (csv, elector_grade_get_points (grade));
  append_points (csv, elector_grade_get_max_points (grade));
  append_points (csv, elector_student_get_open_points (student));
  for (guint i = 0; i < grade->results->len; i++)
    append_points (csv, elector_grade_get_result (grade, i)->points);
  append_field (csv, points_note);
  g_string_append_c (csv, '\n');
}

void
elector_cli_grade_print_csv (GPtrArray *students)
{
  const ElectorGrade *first = ((ElectorStudent *) students->pdata[0])->grade;
  g_autoptr (GString) csv = g_string_new ("submission,passed,checks_passed,checks_total,reason,run");

  for (guint i = 0; i < first->results->len; i++)
    append_field (csv, elector_grade_get_result (first, i)->name);
  g_string_append (csv, ",outcome,checks_undecided");
  append_numbered_headings (csv, "outcome", first);
  append_numbered_headings (csv, "work", first);
  g_string_append (csv, ",student,id,late,status,file,points,max_points,open_points");
  append_numbered_headings (csv, "points", first);
  g_string_append (csv, ",points_note\n");
  for (guint i = 0; i < students->len; i++)
    append_row (csv, students->pdata[i]);
  elector_cli_print_data (csv->str);
}

/* --- Gradescope --- */

static void
append_paragraph (GString *text, const char *label, const char *paragraph)
{
  if (paragraph != NULL)
    g_string_append_printf (text, "%s%s%s", text->len > 0 ? "\n" : "", label, paragraph);
}

static json_t *
test_to_json (const ElectorCheckResult *result)
{
  gboolean is_undecided = result->outcome == ELECTOR_FUZZ_UNDECIDED;
  gboolean has_earned = elector_check_result_has_passed (result) && result->points == result->max_points;
  g_autofree char *name = g_strdup_printf (is_undecided ? _ ("%s (undecided)") : "%s", _ (result->name));
  g_autofree char *number = g_strdup_printf ("%u", result->number);
  g_autofree char *reference = g_strdup_printf (_ ("Same reason as check %u."), result->same_as);
  g_autoptr (GString) output = g_string_new (NULL);
  json_t *object = json_object ();

  append_paragraph (output, "", result->same_as != 0 ? reference : result->reason);
  append_paragraph (output, "", result->work);
  append_paragraph (output, "", result->points_note);
  append_paragraph (output, _ ("Hint: "), result->hint);
  json_object_set_new (object, "name", elector_json_string (name));
  json_object_set_new (object, "number", elector_json_string (number));
  json_object_set_new (object, "score", points_to_json (result->points));
  json_object_set_new (object, "max_score", points_to_json (result->max_points));
  json_object_set_new (object, "status", elector_json_string (has_earned ? "passed" : "failed"));
  json_object_set_new (object, "output", elector_json_string (output->str));

  /* Gradescope means "hidden" for tests that earn no points. */
  json_object_set_new (object, "visibility", elector_json_string (result->is_hidden ? "after_published" : "visible"));
  json_object_set_new (object, "extra_data",
                       json_pack ("{s:s}", "outcome", elector_outcome_to_grade_id (result->outcome)));
  return object;
}

/* The general output is visible to the student, so it says nothing about hidden checks. */
void
elector_cli_grade_print_gradescope (const ElectorStudent *student)
{
  g_autoptr (json_t) object = json_object ();
  json_t *tests = json_array ();
  g_autoptr (GString) output = g_string_new (NULL);
  g_autofree char *points_note = explain_points (student->grade, FALSE);
  gboolean is_final = elector_student_get_open_reason (student) == NULL;

  if (!is_final)
    append_paragraph (output, "",
                      _ ("This score is not final: undecided checks count as 0 until a teacher reviews them."));
  if (student->status != ELECTOR_HAND_IN_GRADED)
    append_paragraph (output, "", elector_grade_get_result (student->grade, 0)->reason);
  append_paragraph (output, "", points_note);
  append_paragraph (output, _ ("Solution: "), elector_student_get_file (student));
  json_object_set_new (object, "score", points_to_json (elector_grade_get_points (student->grade)));
  json_object_set_new (object, "output", elector_json_string (output->str));
  json_object_set_new (object, "output_format", elector_json_string ("text"));
  json_object_set_new (object, "test_output_format", elector_json_string ("text"));
  json_object_set_new (object, "test_name_format", elector_json_string ("text"));
  json_object_set_new (object, "stdout_visibility", elector_json_string ("hidden"));
  json_object_set_new (object, "extra_data",
                       json_pack ("{s:s, s:o}", "status", elector_hand_in_status_to_id (student->status), "open_points",
                                  points_to_json (elector_student_get_open_points (student))));
  for (guint i = 0; i < student->grade->results->len; i++)
    json_array_append_new (tests, test_to_json (elector_grade_get_result (student->grade, i)));
  json_object_set_new (object, "tests", tests);
  elector_cli_print_json (object, TRUE);
}
