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
earned_points_to_json (const ElectorStudent *student, double points)
{
  return elector_student_get_refusal (student) == NULL ? points_to_json (points) : json_null ();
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
  json_object_set_new (object, "points", earned_points_to_json (student, result->points));
  json_object_set_new (object, "max_points", points_to_json (result->max_points));
  json_object_set_new (object, "points_note", elector_json_string (result->points_note));
  json_object_set_new (object, "hint", elector_json_string (result->hint));
  json_object_set_new (object, "condition", json_boolean (result->is_condition));
  json_object_set_new (object, "account", elector_account_to_json (result->account));
  return object;
}

/* --- The columns of a grade --- */

typedef enum
{
  IN_JSON = 1 << 0,
  IN_CSV = 1 << 1,
  IN_BOTH = IN_JSON | IN_CSV,
} Formats;

/* The columns that a format has, as two arrays. */
typedef struct
{
  Formats format;
  json_t *headings;
  json_t *values;
} Row;

/* Takes the value. */
static void
add_column (Row *row, Formats formats, const char *heading, json_t *value)
{
  if ((formats & row->format) != 0)
    {
      json_array_append_new (row->headings, elector_json_string (heading));
      json_array_append (row->values, value);
    }
  json_decref (value);
}

/* Adds a field of the checks' JSON as a column for each check: "outcome_1", or without is_numbered the check's name. */
static void
add_check_columns (Row *row, const json_t *checks, const char *field, gboolean is_numbered)
{
  for (gsize i = 0; i < json_array_size (checks); i++)
    {
      const json_t *check = json_array_get (checks, i);
      g_autofree char *numbered =
          g_strdup_printf ("%s_%d", field, (int) json_integer_value (json_object_get (check, "number")));

      add_column (row, IN_CSV, is_numbered ? numbered : json_string_value (json_object_get (check, "name")),
                  json_incref (json_object_get (check, field)));
    }
}

/* The one list of the columns. Scripts rely on their order, so a new one goes to the end. */
static void
add_columns (Row *row, const ElectorStudent *student)
{
  const ElectorGrade *grade = student->grade;
  const ElectorCheckResult *precondition = grade->precondition;
  ElectorFuzzOutcome outcome = elector_grade_get_outcome (grade);
  g_autofree char *points_note = elector_grade_explain_points (grade, TRUE);
  g_autoptr (json_t) checks = json_array ();
  guint first = 0; /* The first check that has the outcome of the whole grade. */

  for (guint i = 0; i < grade->results->len; i++)
    json_array_append_new (checks, check_to_json (student, i));
  while (elector_grade_get_result (grade, first)->outcome != outcome)
    first++;
  add_column (row, IN_BOTH, "submission", elector_json_string (student->submission));
  add_column (row, IN_BOTH, "passed", json_boolean (elector_grade_has_passed (grade)));
  add_column (row, IN_JSON, "checks", json_incref (checks));
  add_column (row, IN_CSV, "checks_passed", json_integer (elector_grade_count_passed (grade)));
  add_column (row, IN_CSV, "checks_total", json_integer (grade->results->len));
  add_column (row, IN_CSV, "reason", elector_json_string (elector_grade_get_result (grade, first)->reason));
  add_column (row, IN_CSV, "run", elector_json_string (elector_student_get_run_path (student, first)));
  add_check_columns (row, checks, "passed", FALSE);
  add_column (row, IN_BOTH, "outcome", elector_json_string (elector_outcome_to_grade_id (outcome)));
  add_column (row, IN_CSV, "checks_undecided", json_integer (elector_grade_count (grade, ELECTOR_FUZZ_UNDECIDED)));
  add_check_columns (row, checks, "outcome", TRUE);
  add_check_columns (row, checks, "work", TRUE);
  add_column (row, IN_BOTH, "student", elector_json_string (student->name.name));
  add_column (row, IN_BOTH, "id", elector_json_string (student->name.id));
  add_column (row, IN_BOTH, "late", json_boolean (student->name.is_late));
  add_column (row, IN_BOTH, "status", elector_json_string (elector_hand_in_status_to_id (student->status)));
  add_column (row, IN_BOTH, "file", elector_json_string (elector_student_get_file (student)));
  add_column (row, IN_BOTH, "points", earned_points_to_json (student, elector_grade_get_points (grade)));
  add_column (row, IN_BOTH, "max_points", points_to_json (elector_grade_get_max_points (grade)));
  add_column (row, IN_BOTH, "open_points", points_to_json (elector_grade_get_open_points (grade)));
  add_check_columns (row, checks, "points", TRUE);
  add_column (row, IN_BOTH, "points_note", elector_json_string (points_note));
  add_column (row, IN_BOTH, "layout", elector_json_string (elector_lms_to_id (student->name.system)));
  add_column (row, IN_BOTH, "precondition",
              elector_json_string (precondition != NULL ? elector_outcome_to_grade_id (precondition->outcome) : NULL));
  add_column (row, IN_BOTH, "precondition_reason",
              elector_json_string (precondition != NULL ? precondition->reason : NULL));
  add_column (row, IN_BOTH, "note", elector_json_string (elector_grade_get_note (grade)));
}

void
elector_cli_grade_print_json (GPtrArray *students)
{
  g_autoptr (json_t) array = json_array ();

  for (guint i = 0; i < students->len; i++)
    {
      g_autoptr (json_t) headings = json_array ();
      g_autoptr (json_t) values = json_array ();
      json_t *object = json_object ();

      add_columns (&(Row) { IN_JSON, headings, values }, students->pdata[i]);
      for (gsize k = 0; k < json_array_size (values); k++)
        json_object_set (object, json_string_value (json_array_get (headings, k)), json_array_get (values, k));
      json_array_append_new (array, object);
    }
  elector_cli_print_json (array, TRUE);
}

static void
append_line (GString *csv, const json_t *cells)
{
  for (gsize i = 0; i < json_array_size (cells); i++)
    {
      const json_t *cell = json_array_get (cells, i);
      g_autofree char *number = json_is_number (cell) ? elector_points_format (json_number_value (cell)) : NULL;

      if (json_is_boolean (cell))
        g_string_append (csv, json_is_true (cell) ? "true" : "false");
      else if (!json_is_null (cell))
        elector_csv_append_field (csv, number != NULL ? number : json_string_value (cell));
      g_string_append_c (csv, i + 1 < json_array_size (cells) ? ',' : '\n');
    }
}

void
elector_cli_grade_print_csv (GPtrArray *students)
{
  g_autoptr (GString) csv = g_string_new (NULL);

  for (guint i = 0; i < students->len; i++)
    {
      g_autoptr (json_t) headings = json_array ();
      g_autoptr (json_t) values = json_array ();

      add_columns (&(Row) { IN_CSV, headings, values }, students->pdata[i]);
      if (i == 0)
        append_line (csv, headings);
      append_line (csv, values);
    }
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
  gboolean has_earned = elector_check_result_has_passed (result) && !elector_check_result_is_withheld (result);
  g_autofree char *name = g_strdup_printf (is_undecided ? _ ("%s (undecided)") : "%s", _ (result->name));
  g_autofree char *number = g_strdup_printf ("%u", result->number);
  g_autofree char *reference = g_strdup_printf (_ ("Same reason as check %u."), result->same_as);
  g_autoptr (GString) output = g_string_new (NULL);
  json_t *object = json_object ();

  append_paragraph (output, "", result->same_as != 0 ? reference : result->reason);
  if (result->account != NULL && result->same_as == 0)
    {
      g_auto (GStrv) lines = elector_account_format (result->account);

      for (guint i = 0; lines[i] != NULL; i++)
        append_paragraph (output, "", lines[i]);
    }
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
  g_autofree char *points_note = elector_grade_explain_points (student->grade, FALSE);
  g_autofree char *precondition = elector_grade_explain_precondition (student->grade);
  gboolean is_final = elector_student_get_open_reason (student) == NULL;

  if (!is_final)
    append_paragraph (output, "",
                      _ ("This score is not final: undecided checks count as 0 until a teacher reviews them."));
  if (student->status != ELECTOR_HAND_IN_GRADED)
    append_paragraph (output, "", elector_grade_get_result (student->grade, 0)->reason);
  append_paragraph (output, "", points_note);
  append_paragraph (output, "", points_note != NULL ? precondition : NULL);
  append_paragraph (output, "", elector_grade_get_note (student->grade));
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
