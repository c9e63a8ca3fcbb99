/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Moodle's offline grading worksheet. Its importer finds the identifier, the grade, the date of the grade and the
 * feedback by their translated headings, and skips a grade that is empty or above the maximum. */

#include "grading/class/gradebook-private.h"

#include <glib/gi18n-lib.h>
#include <string.h>

/* Marks feedback that a later run may replace. */
#define SIGNATURE "Elector: "

static const char *const grade_names[] = { "Grade", "Bewertung", NULL };
static const char *const id_names[] = { "Identifier", "ID", NULL };
static const char *const maximum_names[] = { "Maximum Grade", "Bestwertung", NULL };
static const char *const group_names[] = { "Group", "Gruppe", NULL };
static const char *const feedback_names[] = { "Feedback comments", "Feedback als Kommentar", NULL };

/* The columns of a worksheet that was not exported. */
enum
{
  COLUMN_ID,
  COLUMN_NAME,
  COLUMN_GRADE,
  COLUMN_MAXIMUM,
  COLUMN_MODIFIED,
  COLUMN_FEEDBACK,
};

static gboolean
read_maximum (ElectorGradebook *self, GError **error)
{
  double first = 0;

  for (guint i = 1; i < self->table->len; i++)
    {
      const ElectorTableRow *row = elector_gradebook_get_row (self, i);

      /* A row without an identifier was added by an earlier run. */
      if (*elector_table_row_get (row, self->id) == '\0')
        {
          g_ptr_array_remove_index (self->table, i--);
          continue;
        }
      if (row->cells->len != elector_gradebook_get_row (self, 0)->cells->len)
        return elector_gradebook_refuse (self, i, error, _ ("the row has %u cells, but there are %u headings"),
                                         row->cells->len, elector_gradebook_get_row (self, 0)->cells->len);
      if (!elector_gradebook_set_maximum (self, elector_table_row_get (row, self->out_of)))
        return elector_gradebook_refuse (self, i, error,
                                         _ ("the row has no maximum grade; in Moodle, set the grade type "
                                            "of the assignment to “Point”"));
      if (i > 1 && self->maximum != first)
        return elector_gradebook_refuse (self, i, error, _ ("the maximum grade differs from that of the first row"));
      first = self->maximum;
    }
  return TRUE;
}

gboolean
elector_moodle_prepare (ElectorGradebook *self, GError **error)
{
  const char *const given[] = { self->options.column, NULL };
  const char *const *names = self->options.column != NULL ? given : grade_names;

  self->first_student = 1;
  self->id = COLUMN_ID;
  self->name = COLUMN_NAME;
  if (self->file_name == NULL)
    {
      elector_table_add_row (self->table, "Identifier", "Full name", names[0], "Maximum Grade", "Last modified (grade)",
                             feedback_names[0], NULL);
      self->grade = COLUMN_GRADE;
      self->out_of = COLUMN_MAXIMUM;
      self->feedback = COLUMN_FEEDBACK;
      return TRUE;
    }
  if (!elector_gradebook_find_headings (self, names))
    return elector_gradebook_refuse (self, 0, error,
                                     _ ("there is no column “%s”; use Moodle’s grading worksheet, and if it is in "
                                        "another language, name the column of the grade with --column"),
                                     names[0]);
  self->grade = self->n_identifying = elector_table_row_find (elector_gradebook_get_row (self, 0), names);
  self->group = elector_table_row_find (elector_gradebook_get_row (self, 0), group_names);
  self->feedback = elector_table_row_find (elector_gradebook_get_row (self, 0), feedback_names);

  /* In other languages, the columns are known by their places. Anonymous submissions have no names. */
  self->out_of = elector_table_row_find (elector_gradebook_get_row (self, 0), maximum_names);
  self->out_of = self->out_of >= 0 ? self->out_of : self->grade + 1;
  self->id = MAX (elector_table_row_find (elector_gradebook_get_row (self, 0), id_names), COLUMN_ID);
  self->name = self->grade - (self->group >= 0) > self->id + 2 ? self->id + 1 : self->id;
  return read_maximum (self, error);
}

void
elector_moodle_finish (ElectorGradebook *self, const char *maximum)
{
  for (guint i = self->n_exported; i < self->table->len; i++)
    {
      elector_table_row_set (elector_gradebook_get_row (self, i), self->out_of, maximum);
      if (self->file_name == NULL)
        elector_table_row_set (elector_gradebook_get_row (self, i), COLUMN_MODIFIED, "-");
    }
}

static void
append_line (GString *html, const char *text)
{
  g_autofree char *escaped = g_markup_escape_text (text, -1);

  g_string_append_printf (html, "<br>%s", g_strdelimit (escaped, "\n", ' '));
}

static void
append_check (GString *html, const ElectorCheckResult *result)
{
  const char *why = result->reason != NULL ? result->reason : result->points_note;
  g_autofree char *same = g_strdup_printf (_ ("Same reason as check %u."), result->same_as);
  g_autofree char *line = NULL;

  if (why == NULL)
    return;
  if (result->is_hidden)
    line = g_strdup_printf (_ ("Check %u (hidden) has earned no points."), result->number);
  else
    line =
        g_strdup_printf (_ ("Check %u, %s: %s"), result->number, _ (result->name), result->same_as != 0 ? same : why);
  append_line (html, line);
}

/* Moodle shows a comment as HTML. */
void
elector_moodle_set_feedback (ElectorGradebook *self, ElectorTableRow *row, const ElectorStudent *student)
{
  const char *old = elector_table_row_get (row, self->feedback);
  gboolean is_teachers = old[strspn (old, " \t")] != '\0' && !g_str_has_prefix (old, SIGNATURE);
  g_autofree char *points = elector_points_format (elector_grade_get_points (student->grade));
  g_autofree char *maximum = elector_points_format (elector_grade_get_max_points (student->grade));
  g_autofree char *explanation = elector_grade_explain_points (student->grade, FALSE);
  g_autofree char *note = explanation != NULL ? g_markup_escape_text (explanation, -1) : NULL;
  g_autofree char *precondition = elector_grade_explain_precondition (student->grade);
  g_autoptr (GString) html = g_string_new (SIGNATURE);

  if (is_teachers || student->status == ELECTOR_HAND_IN_NOT_GRADED || elector_student_get_refusal (student) != NULL)
    return;
  if (student->status != ELECTOR_HAND_IN_GRADED)
    {
      g_autofree char *reason = g_markup_escape_text (elector_grade_get_result (student->grade, 0)->reason, -1);

      elector_table_row_set (row, self->feedback, g_string_append (html, reason)->str);
      return;
    }
  if (elector_student_get_open_reason (student) != NULL)
    g_string_append_printf (html, _ ("%s of %s points so far; some checks are undecided."), points, maximum);
  else
    g_string_append_printf (html, _ ("%s of %s points."), points, maximum);
  if (note != NULL)
    g_string_append_printf (html, " %s", note);
  for (guint i = 0; i < student->grade->results->len; i++)
    append_check (html, elector_grade_get_result (student->grade, i));
  if (precondition != NULL && note != NULL)
    append_line (html, precondition);
  if (elector_grade_get_note (student->grade) != NULL)
    append_line (html, elector_grade_get_note (student->grade));
  elector_table_row_set (row, self->feedback, html->str);
}
