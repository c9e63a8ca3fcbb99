/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "grading/class/gradebook-private.h"

#include "base/csv.h"
#include "base/error.h"

#include <glib/gi18n-lib.h>
#include <math.h>
#include <string.h>

gboolean
elector_gradebook_refuse (const ElectorGradebook *self, guint row, GError **error, const char *format, ...)
{
  g_autofree char *text = NULL;
  va_list arguments;

  va_start (arguments, format);
  text = g_strdup_vprintf (format, arguments);
  va_end (arguments);
  return elector_refuse (error, ELECTOR_ERROR_SYNTAX, "%s:%u: %s", self->file_name,
                         row < self->table->len ? elector_gradebook_get_row (self, row)->line : 1, text);
}

gboolean
elector_gradebook_find_headings (ElectorGradebook *self, const char *const *names)
{
  for (guint i = 0; i < self->table->len; i++)
    if (elector_table_row_find (elector_gradebook_get_row (self, i), names) >= 0)
      {
        g_ptr_array_remove_range (self->table, 0, i);
        for (guint k = 0; k < elector_gradebook_get_row (self, 0)->cells->len; k++)
          g_strstrip (elector_gradebook_get_row (self, 0)->cells->pdata[k]);
        return TRUE;
      }
  return FALSE;
}

/* Both systems take the last separator for the decimal one. Returns -1 unless the text is a number. */
static double
parse_number (const char *text, gboolean *has_decimal_comma)
{
  g_autofree char *stripped = g_strstrip (g_strdup (text));
  g_autoptr (GString) number = g_string_new (NULL);

  if (stripped[strspn (stripped, G_CSET_DIGITS ".,")] != '\0' || strpbrk (stripped, G_CSET_DIGITS) == NULL)
    return -1;
  for (const char *at = stripped; *at != '\0'; at++)
    if (g_ascii_isdigit (*at))
      g_string_append_c (number, *at);
    else if (strpbrk (at + 1, ".,") == NULL)
      {
        g_string_append_c (number, '.');
        if (has_decimal_comma != NULL)
          *has_decimal_comma = *at == ',';
      }
  return g_ascii_strtod (number->str, NULL);
}

gboolean
elector_gradebook_set_maximum (ElectorGradebook *self, const char *text)
{
  self->maximum = parse_number (text, &self->has_decimal_comma);
  return self->maximum > 0 && self->maximum < 1e9;
}

/* --- Matching hand-ins with rows --- */

static void
add_row (ElectorGradebook *self, ElectorStudent *student)
{
  ElectorTableRow *row = elector_table_add_row (self->table, NULL);
  gboolean is_moodle = self->options.system == ELECTOR_LMS_MOODLE;
  GPtrArray *owners = g_ptr_array_new ();

  elector_table_row_set (row, self->name, student->name.name);
  if (self->file_name == NULL && student->name.system == self->options.system && student->name.id != NULL)
    {
      g_autofree char *id = g_strconcat (is_moodle ? "Participant " : "", student->name.id, NULL);

      elector_table_row_set (row, self->id, id);
    }
  g_ptr_array_add (owners, student);
  g_ptr_array_add (self->owners, owners);
}

/* Returns whether any hand-in has a row in the export. Those of which it knows nothing get a new one. One that is in
 * doubt does not, because an importer might match that by its name. */
static gboolean
match_students (ElectorGradebook *self, GPtrArray *strays)
{
  g_autoptr (GPtrArray) unknown = NULL;
  gboolean has_match = FALSE;

  self->n_exported = self->table->len;
  for (guint i = 0; i < self->table->len; i++)
    g_ptr_array_add (self->owners, g_ptr_array_new ());
  unknown = elector_gradebook_match (self, strays);
  for (guint i = 0; i < self->table->len; i++)
    has_match |= ((const GPtrArray *) self->owners->pdata[i])->len > 0;
  for (guint i = 0; i < unknown->len; i++)
    add_row (self, unknown->pdata[i]);
  return has_match;
}

ElectorGradebook *
elector_gradebook_new (const ElectorGradebookOptions *options, GPtrArray *students, GPtrArray *strays, GError **error)
{
  ElectorGradebook *self = g_new0 (ElectorGradebook, 1);
  gboolean is_moodle = options->system == ELECTOR_LMS_MOODLE;

  self->options = *options;
  self->file_name = options->path != NULL ? g_filename_display_name (options->path) : NULL;
  self->students = students;
  self->table = options->path != NULL ? elector_table_read (options->path, options->encoding, &self->encoding, error)
                                      : elector_table_new ();
  self->owners = g_ptr_array_new_with_free_func ((GDestroyNotify) g_ptr_array_unref);
  self->doubts = g_ptr_array_new_with_free_func (g_free);
  self->first_name = self->group = self->feedback = -1;
  if (self->table != NULL && (is_moodle ? elector_moodle_prepare (self, error) : elector_canvas_prepare (self, error)))
    {
      if (match_students (self, strays) || options->path == NULL)
        return self;
      if (self->doubts->len > 0)
        elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("%s: no submission could be matched with certainty. %s"),
                        self->file_name, (const char *) self->doubts->pdata[0]);
      else
        elector_refuse (error, ELECTOR_ERROR_SYNTAX,
                        _ ("%s: no submission belongs to any of its rows; is it the export for this assignment?"),
                        self->file_name);
    }
  elector_gradebook_free (self);
  return NULL;
}

gboolean
elector_gradebook_has_doubts (const ElectorGradebook *self)
{
  for (guint i = 0; i < self->owners->len; i++)
    if (((const GPtrArray *) self->owners->pdata[i])->len > 1)
      return TRUE;
  return self->doubts->len > 0;
}

gboolean
elector_gradebook_has_strangers (const ElectorGradebook *self)
{
  return self->file_name != NULL && self->table->len > self->n_exported;
}

void
elector_gradebook_free (ElectorGradebook *self)
{
  g_free (self->file_name);
  g_clear_pointer (&self->table, g_ptr_array_unref);
  g_ptr_array_unref (self->owners);
  g_ptr_array_unref (self->doubts);
  g_free (self);
}

/* --- Grades --- */

/* Moodle ignores a grade above the maximum, so rounding must not exceed that. */
static char *
format_grade (const ElectorGradebook *self, const ElectorGrade *grade)
{
  double points = elector_grade_get_points (grade);
  char *text = NULL;

  if (self->maximum > 0 && points > 0)
    points = MIN (round (100 * self->maximum * points / elector_grade_get_max_points (grade)) / 100, self->maximum);
  text = elector_points_format (points);
  return self->has_decimal_comma ? g_strdelimit (text, ".", ',') : text;
}

static void
fill_in_row (ElectorGradebook *self, guint index, GPtrArray *warnings)
{
  ElectorTableRow *row = elector_gradebook_get_row (self, index);
  const GPtrArray *owners = self->owners->pdata[index];
  const ElectorStudent *student = owners->pdata[0];
  const char *name = elector_table_row_get (row, self->name);
  const char *old = elector_table_row_get (row, self->grade);
  const char *reason = elector_student_get_open_reason (student);
  g_autofree char *grade = format_grade (self, student->grade);
  gboolean is_blank =
      old[strspn (old, " -")] == '\0' || g_str_equal (old, "N/A"); /* Canvas's, while it is anonymous. */
  gboolean is_entered = FALSE;

  if (owners->len > 1)
    {
      for (guint i = 1; i < owners->len; i++)
        g_ptr_array_add (warnings, g_strdup_printf (_ ("%s: no grade was entered. Both %s and %s belong to this row."),
                                                    name, student->submission,
                                                    ((const ElectorStudent *) owners->pdata[i])->submission));
      return;
    }
  if (index >= self->n_exported && *elector_table_row_get (row, self->id) == '\0')
    g_ptr_array_add (warnings, g_strdup_printf (_ ("%s: no row of the gradebook is known for %s, so one without an id "
                                                   "was added."),
                                                name, student->submission));
  if (reason != NULL)
    g_ptr_array_add (warnings, g_strdup_printf (_ ("%s: no grade was entered. %s"), name, reason));
  else if (g_ascii_strcasecmp (old, "EX") == 0)
    g_ptr_array_add (warnings, g_strdup_printf (_ ("%s: no grade was entered. The student is excused."), name));
  else if (is_blank || self->options.overwrites)
    is_entered = TRUE;
  else if (parse_number (old, NULL) != parse_number (grade, NULL))
    g_ptr_array_add (warnings, g_strdup_printf (_ ("%s: the grade %s was kept; --overwrite would replace it with %s."),
                                                name, old, grade));
  if (is_entered)
    elector_table_row_set (row, self->grade, grade);
  if (self->feedback >= 0 && (is_entered || is_blank))
    elector_moodle_set_feedback (self, row, student);
}

/* An importer reads headings, comments and the "-" of an empty date literally, so they get no guard against formulas.
 */
static void
append_cell (GString *csv, const char *cell, gboolean is_literal)
{
  g_autoptr (GString) quoted = g_string_new (cell);

  if (!is_literal && !g_str_equal (cell, "-"))
    elector_csv_append_field (csv, cell);
  else if (strpbrk (cell, ",\"\n") == NULL)
    g_string_append (csv, cell);
  else
    {
      g_string_replace (quoted, "\"", "\"\"", 0);
      g_string_append_printf (csv, "\"%s\"", quoted->str);
    }
}

static char *
format_table (const ElectorGradebook *self)
{
  int n_columns = (int) elector_gradebook_get_row (self, 0)->cells->len;
  GString *csv = g_string_new (NULL);

  for (guint i = 0; i < self->table->len; i++)
    for (int column = 0; column < n_columns; column++)
      {
        append_cell (csv, elector_table_row_get (elector_gradebook_get_row (self, i), column),
                     i == 0 || column == self->feedback);
        g_string_append_c (csv, column + 1 < n_columns ? ',' : '\n');
      }
  return g_string_free (csv, FALSE);
}

char *
elector_gradebook_fill_in (ElectorGradebook *self, GPtrArray *warnings)
{
  const ElectorStudent *first = self->students->pdata[0];
  g_autofree char *maximum =
      elector_points_format (self->maximum > 0 ? self->maximum : elector_grade_get_max_points (first->grade));
  guint n_absent = 0;

  for (guint i = 0; i < self->doubts->len; i++)
    g_ptr_array_add (warnings, g_strdup (self->doubts->pdata[i]));
  for (guint i = self->first_student; i < self->table->len; i++)
    if (((const GPtrArray *) self->owners->pdata[i])->len > 0)
      fill_in_row (self, i, warnings);
    else
      n_absent++;
  if (n_absent > 0)
    g_ptr_array_add (
        warnings, g_strdup_printf (
                      g_dngettext (GETTEXT_PACKAGE, "%u student has no submission that matches; that row is unchanged.",
                                   "%u students have no submission that matches; their rows are unchanged.", n_absent),
                      n_absent));
  if (self->options.system == ELECTOR_LMS_MOODLE)
    elector_moodle_finish (self, maximum);
  else
    elector_canvas_finish (self, maximum);
  return format_table (self);
}

GBytes *
elector_gradebook_encode (const ElectorGradebook *self, const char *text)
{
  g_autoptr (GString) fitting = g_string_new (NULL);

  for (const char *at = text; *at != '\0'; at = g_utf8_next_char (at))
    {
      g_autofree char *character = g_strndup (at, (gsize) (g_utf8_next_char (at) - at));
      gboolean is_ascii = g_str_is_ascii (character);
      g_autoptr (GBytes) encoded = is_ascii ? NULL : elector_encode_text (character, &self->encoding);

      if (is_ascii || encoded != NULL)
        g_string_append (fitting, character);
      else
        g_string_append_printf (fitting, "&#%u;", g_utf8_get_char (at));
    }
  return elector_encode_text (fitting->str, &self->encoding);
}
