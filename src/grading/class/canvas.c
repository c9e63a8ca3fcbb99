/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Canvas's gradebook. Its importer wants the columns from "Student" to "Section" first, finds a student by "ID", and an
 * assignment by the number in parentheses after its title, or else by the title. It imports every column that it gets,
 * so the other assignments are left out: their grades may have changed since the export. */

#include "grading/class/gradebook-private.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#define POINTS_POSSIBLE "Points Possible"

static const char *const section_names[] = { "Section", NULL };

/* Returns the title of "Bully (4711)", or NULL if the heading is not that of an assignment. */
static char *
dup_title (const char *heading)
{
  if (!g_regex_match_simple (" \\([0-9]+\\)$", heading, 0, 0))
    return NULL;
  return g_strndup (heading, strrchr (heading, '(') - 1 - heading);
}

static gboolean
is_same_name (const char *one, const char *other)
{
  g_autofree char *first = g_utf8_casefold (one, -1);
  g_autofree char *second = g_utf8_casefold (other, -1);

  return g_str_equal (first, second);
}

static gboolean
find_assignment (ElectorGradebook *self, GError **error)
{
  const ElectorTableRow *headings = elector_gradebook_get_row (self, 0);
  const char *wanted = self->options.column != NULL ? self->options.column : self->options.title;
  g_autoptr (GString) choices = g_string_new (NULL);
  guint n_assignments = 0;
  guint n_matches = 0;
  int last = -1;

  for (int column = self->n_identifying; column < (int) headings->cells->len; column++)
    {
      const char *heading = elector_table_row_get (headings, column);
      g_autofree char *title = dup_title (heading);

      if (is_same_name (heading, wanted) || (title != NULL && is_same_name (title, wanted)))
        {
          self->grade = column;
          n_matches++;
        }
      if (title != NULL)
        {
          g_string_append_printf (choices, "%s“%s”", n_assignments++ > 0 ? ", " : "", heading);
          last = column;
        }
    }
  if (n_matches == 0 && n_assignments == 1 && self->options.column == NULL)
    self->grade = last;
  else if (n_assignments == 0 && n_matches == 0)
    return elector_gradebook_refuse (self, 0, error,
                                     _ ("there is no assignment; publish it in Canvas, and export again"));
  else if (n_matches != 1)
    return elector_gradebook_refuse (self, 0, error, _ ("name the assignment with --column, as one of %s"),
                                     choices->str);
  return TRUE;
}

static gboolean
prepare_export (ElectorGradebook *self, GError **error)
{
  static const char *const id_names[] = { "ID", NULL };
  guint points_row = 0;

  if (!elector_gradebook_find_headings (self, section_names)
      || (self->id = elector_table_row_find (elector_gradebook_get_row (self, 0), id_names)) < 1)
    return elector_gradebook_refuse (self, 0, error,
                                     _ ("it lacks the column “ID” or “Section”; export the gradebook from Canvas"));
  self->n_identifying = elector_table_row_find (elector_gradebook_get_row (self, 0), section_names) + 1;
  if (g_str_equal (elector_table_row_get (elector_gradebook_get_row (self, 0), 1), "FirstName"))
    self->first_name = 1;
  if (!find_assignment (self, error))
    return FALSE;

  /* The posting policy and the points possible precede the students. */
  for (self->first_student = 1; self->first_student < self->table->len; self->first_student++)
    {
      const char *name = elector_table_row_get (elector_gradebook_get_row (self, self->first_student), 0);

      if (strstr (name, POINTS_POSSIBLE) != NULL)
        points_row = self->first_student;
      else if (name[strspn (name, " ")] != '\0')
        break;
    }
  if (points_row == 0
      || !elector_gradebook_set_maximum (
          self, elector_table_row_get (elector_gradebook_get_row (self, points_row), self->grade)))
    return elector_gradebook_refuse (self, points_row, error, _ ("“%s” has no positive number in the row “%s”"),
                                     elector_table_row_get (elector_gradebook_get_row (self, 0), self->grade),
                                     POINTS_POSSIBLE);
  for (guint i = 0; i < self->table->len; i++)
    {
      ElectorTableRow *row = elector_gradebook_get_row (self, i);
      g_autofree char *grade = g_strdup (elector_table_row_get (row, self->grade));

      if (i >= self->first_student && row->cells->len <= (guint) self->grade)
        return elector_gradebook_refuse (self, i, error, _ ("the row ends before the column of the assignment"));
      elector_table_row_set (row, self->n_identifying, grade);
      g_ptr_array_set_size (row->cells, self->n_identifying + 1);
    }
  self->grade = self->n_identifying--;
  return TRUE;
}

gboolean
elector_canvas_prepare (ElectorGradebook *self, GError **error)
{
  self->name = 0;
  if (self->file_name != NULL)
    return prepare_export (self, error);
  elector_table_add_row (self->table, "Student", "ID", "SIS User ID", "SIS Login ID", section_names[0],
                         self->options.column != NULL ? self->options.column : self->options.title, NULL);
  elector_table_add_row (self->table, "    " POINTS_POSSIBLE, NULL);
  self->first_student = 2;
  self->id = 1;
  self->grade = 5;
  return TRUE;
}

void
elector_canvas_finish (ElectorGradebook *self, const char *maximum)
{
  if (self->file_name == NULL)
    elector_table_row_set (elector_gradebook_get_row (self, 1), self->grade, maximum);
}
