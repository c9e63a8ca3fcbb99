/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "cli/cli-grade-report.h"

#include "base/csv.h"
#include "base/escape.h"
#include "base/units.h"
#include "run/run-file.h"

#include <glib/gi18n.h>
#include <string.h>

/* In characters, so that a name of four-byte characters still fits a file system's limit. */
#define STEM_LENGTH_MAX 50

ElectorCliSubmission *
elector_cli_submission_new (const char *argument)
{
  ElectorCliSubmission *self = g_new0 (ElectorCliSubmission, 1);

  self->argument = g_strdup (argument);
  self->name = g_utf8_make_valid (argument, -1);
  return self;
}

void
elector_cli_submission_free (ElectorCliSubmission *self)
{
  g_free (self->argument);
  g_free (self->name);
  g_clear_pointer (&self->grade, elector_grade_free);
  g_clear_pointer (&self->run_paths, g_ptr_array_unref);
  g_free (self);
}

static const char *
get_run_path (const ElectorCliSubmission *self, guint check)
{
  return self->run_paths != NULL ? self->run_paths->pdata[check] : NULL;
}

guint
elector_cli_grade_count (GPtrArray *submissions, ElectorFuzzOutcome outcome)
{
  guint count = 0;

  for (guint i = 0; i < submissions->len; i++)
    count += elector_grade_get_outcome (((ElectorCliSubmission *) submissions->pdata[i])->grade) == outcome;
  return count;
}

/* --- Saved runs --- */

/* Turns "class/Ada L.py" into "Ada-L", or with its folders into "class-Ada-L". */
static char *
make_stem (const char *name, gboolean with_folders)
{
  gboolean is_command = g_str_has_prefix (name, "exec:");
  g_autofree char *text =
      with_folders || is_command ? g_strdup (name + (is_command ? strlen ("exec:") : 0)) : g_path_get_basename (name);
  g_autoptr (GString) stem = g_string_new (NULL);
  const char *end = NULL;

  if (g_str_has_suffix (text, ".py"))
    *strrchr (text, '.') = '\0';
  for (const char *p = text; *p != '\0'; p = g_utf8_next_char (p))
    if (g_unichar_isalnum (g_utf8_get_char (p)) || g_unichar_ismark (g_utf8_get_char (p)) || *p == '_')
      g_string_append_unichar (stem, g_utf8_get_char (p));
    else if (stem->len > 0 && stem->str[stem->len - 1] != '-')
      g_string_append_c (stem, '-');
  if (stem->len > 0 && stem->str[stem->len - 1] == '-')
    g_string_truncate (stem, stem->len - 1);
  end = g_utf8_offset_to_pointer (stem->str, MAX (g_utf8_strlen (stem->str, -1) - STEM_LENGTH_MAX, 0));
  return g_strdup (*end != '\0' ? end + (*end == '-') : "submission");
}

/* Counts a stem, ignoring case as some file systems do. Returns its count. */
static guint
count_stem (GHashTable *counts, const char *stem, guint increment)
{
  char *key = g_utf8_casefold (stem, -1);
  guint count = GPOINTER_TO_UINT (g_hash_table_lookup (counts, key)) + increment;

  g_hash_table_insert (counts, key, GUINT_TO_POINTER (count));
  return count;
}

static GPtrArray *
list_stems (GPtrArray *submissions)
{
  g_autoptr (GHashTable) short_stems = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  g_autoptr (GHashTable) taken = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  GPtrArray *stems = g_ptr_array_new_with_free_func (g_free);

  for (guint i = 0; i < submissions->len; i++)
    {
      g_ptr_array_add (stems, make_stem (((ElectorCliSubmission *) submissions->pdata[i])->name, FALSE));
      count_stem (short_stems, stems->pdata[i], 1);
    }
  for (guint i = 0; i < submissions->len; i++)
    {
      const ElectorCliSubmission *submission = submissions->pdata[i];
      g_autofree char *stem = make_stem (submission->name, count_stem (short_stems, stems->pdata[i], 0) > 1);
      guint count = count_stem (taken, stem, 1);

      /* No stem has a dot, so a numbered one is unique. */
      g_free (stems->pdata[i]);
      stems->pdata[i] = count > 1 ? g_strdup_printf ("%s.%u", stem, count) : g_steal_pointer (&stem);
    }
  return stems;
}

static gboolean
save_runs (ElectorCliSubmission *self, const char *folder, const char *stem, GError **error)
{
  self->run_paths = g_ptr_array_new_with_free_func (g_free);
  g_ptr_array_set_size (self->run_paths, (int) self->grade->results->len);
  for (guint i = 0; i < self->grade->results->len; i++)
    {
      const char *run = elector_grade_get_result (self->grade, i)->run;
      g_autofree char *name = g_strdup_printf ("%s-%u.elector", stem, i + 1);
      g_autofree char *path = g_build_filename (folder, name, NULL);
      g_autoptr (GFile) file = g_file_new_for_path (path);

      if (run == NULL)
        continue;
      if (!elector_run_file_save (file, run, error))
        return FALSE;
      self->run_paths->pdata[i] = g_utf8_make_valid (path, -1);
    }
  return TRUE;
}

gboolean
elector_cli_grade_save_runs (GPtrArray *submissions, const char *folder, GError **error)
{
  g_autoptr (GPtrArray) stems = list_stems (submissions);

  for (guint i = 0; i < submissions->len; i++)
    if (!save_runs (submissions->pdata[i], folder, stems->pdata[i], error))
      return FALSE;
  return TRUE;
}

/* --- JSON and CSV --- */

static void
print_json (GPtrArray *submissions)
{
  g_autoptr (JsonBuilder) builder = json_builder_new ();

  json_builder_begin_array (builder);
  for (guint i = 0; i < submissions->len; i++)
    {
      const ElectorCliSubmission *submission = submissions->pdata[i];

      json_builder_begin_object (builder);
      elector_cli_add_string (builder, "submission", submission->name);
      elector_cli_add_boolean (builder, "passed", elector_grade_has_passed (submission->grade));
      elector_cli_add_string (builder, "outcome",
                              elector_fuzz_outcome_to_id (elector_grade_get_outcome (submission->grade)));
      elector_cli_begin_array (builder, "checks");
      for (guint k = 0; k < submission->grade->results->len; k++)
        {
          const ElectorCheckResult *result = elector_grade_get_result (submission->grade, k);

          json_builder_begin_object (builder);
          elector_cli_add_string (builder, "name", result->name);
          elector_cli_add_boolean (builder, "passed", elector_check_result_has_passed (result));
          elector_cli_add_string (builder, "reason", result->reason);
          elector_cli_add_string (builder, "run", get_run_path (submission, k));
          elector_cli_add_string (builder, "outcome", elector_fuzz_outcome_to_id (result->outcome));
          elector_cli_add_boolean (builder, "exhaustive", result->is_exhaustive);
          elector_cli_add_boolean (builder, "reduced", result->is_reduced);
          elector_cli_add_number (builder, "runs", (gint64) result->n_runs);
          elector_cli_add_number (builder, "states", (gint64) result->n_states);
          elector_cli_add_string (builder, "work", result->work);
          json_builder_end_object (builder);
        }
      json_builder_end_array (builder);
      json_builder_end_object (builder);
    }
  json_builder_end_array (builder);
  elector_cli_print_json (builder, TRUE);
}

static void
append_field (GString *csv, const char *field)
{
  g_string_append_c (csv, ',');
  elector_csv_append_field (csv, field != NULL ? field : "");
}

static void
append_row (GString *csv, const ElectorCliSubmission *submission)
{
  const ElectorGrade *grade = submission->grade;
  gboolean passed = elector_grade_has_passed (grade);
  ElectorFuzzOutcome outcome = elector_grade_get_outcome (grade);
  guint first = 0;

  while (elector_grade_get_result (grade, first)->outcome != outcome)
    first++;
  elector_csv_append_field (csv, submission->name);
  g_string_append_printf (csv, ",%s,%u,%u", passed ? "true" : "false", elector_grade_count_passed (grade),
                          grade->results->len);
  append_field (csv, passed ? NULL : elector_grade_get_result (grade, first)->reason);
  append_field (csv, get_run_path (submission, first));
  for (guint i = 0; i < grade->results->len; i++)
    append_field (csv, elector_check_result_has_passed (elector_grade_get_result (grade, i)) ? "true" : "false");
  g_string_append_printf (csv, ",%s,%u", elector_fuzz_outcome_to_id (outcome),
                          elector_grade_count (grade, ELECTOR_FUZZ_UNDECIDED));
  for (guint i = 0; i < grade->results->len; i++)
    append_field (csv, elector_fuzz_outcome_to_id (elector_grade_get_result (grade, i)->outcome));
  for (guint i = 0; i < grade->results->len; i++)
    append_field (csv, elector_grade_get_result (grade, i)->work);
  g_string_append_c (csv, '\n');
}

static void
print_csv (GPtrArray *submissions)
{
  const ElectorGrade *first = ((ElectorCliSubmission *) submissions->pdata[0])->grade;
  g_autoptr (GString) csv = g_string_new ("submission,passed,checks_passed,checks_total,reason,run");

  for (guint i = 0; i < first->results->len; i++)
    append_field (csv, elector_grade_get_result (first, i)->name);
  g_string_append (csv, ",outcome,checks_undecided");
  for (guint i = 0; i < first->results->len; i++)
    g_string_append_printf (csv, ",outcome_%u", i + 1);
  for (guint i = 0; i < first->results->len; i++)
    g_string_append_printf (csv, ",work_%u", i + 1);
  g_string_append_c (csv, '\n');
  for (guint i = 0; i < submissions->len; i++)
    append_row (csv, submissions->pdata[i]);
  g_print ("%s", csv->str);
}

/* --- Text --- */

/* Prints one line, whatever the text contains. */
static void
print_line (guint indent, const char *label, const char *text)
{
  g_autofree char *escaped = elector_escape_terminal (text);

  g_print ("%*s%s%s\n", (int) indent, "", label, escaped);
}

/* Returns the first check that has the same reason, which may be this one. */
static guint
find_same_reason (const ElectorGrade *grade, guint check)
{
  guint i = 0;

  while (g_strcmp0 (elector_grade_get_result (grade, i)->reason, elector_grade_get_result (grade, check)->reason) != 0)
    i++;
  return i;
}

static void
print_check (const ElectorCliSubmission *submission, guint index, const char *hint, guint width)
{
  const ElectorCheckResult *result = elector_grade_get_result (submission->grade, index);
  const char *words[] = { [ELECTOR_FUZZ_NOTHING_FOUND] = _ ("pass"),
                          [ELECTOR_FUZZ_VIOLATED] = _ ("FAIL"),
                          [ELECTOR_FUZZ_UNDECIDED] = _ ("undecided") };
  const char *word = words[result->outcome];
  int padding = MAX ((int) width - (int) g_utf8_strlen (word, -1), 0);
  g_autofree char *label = g_strdup_printf ("%s%*s %2u. ", word, padding, "", index + 1);
  guint indent = (guint) g_utf8_strlen (label, -1);
  guint first = find_same_reason (submission->grade, index);
  g_autofree char *reference = g_strdup_printf (_ ("Same reason as check %u."), first + 1);

  print_line (0, label, _ (result->name));
  if (result->reason != NULL)
    print_line (indent, "", first == index ? result->reason : reference);
  if (result->work != NULL)
    print_line (indent, "", result->work);
  if (!result->is_error && hint != NULL && result->parts != NULL && first == index)
    print_line (indent, _ ("Hint: "), _ (hint));
  if (get_run_path (submission, index) != NULL)
    print_line (indent, _ ("Run: "), get_run_path (submission, index));
}

/* Prints every check of a single submission, for the student. */
static void
print_checklist (const ElectorCliSubmission *submission, const char *title, const ElectorAssignment *assignment)
{
  const ElectorGrade *grade = submission->grade;
  guint n_undecided = elector_grade_count (grade, ELECTOR_FUZZ_UNDECIDED);
  g_autoptr (GString) headline = g_string_new (NULL);

  g_string_printf (headline,
                   ngettext ("%s: %s passes %u of %u check.", "%s: %s passes %u of %u checks.", grade->results->len),
                   title, submission->name, elector_grade_count_passed (grade), grade->results->len);
  if (n_undecided > 0)
    g_string_append_printf (g_string_append_c (headline, ' '),
                            ngettext ("%u check is undecided.", "%u checks are undecided.", n_undecided), n_undecided);
  print_line (0, "", headline->str);
  g_print ("\n");
  for (guint i = 0; i < grade->results->len; i++)
    print_check (submission, i, assignment != NULL ? elector_assignment_get_check (assignment, i)->hint : NULL,
                 n_undecided > 0 ? (guint) g_utf8_strlen (_ ("undecided"), -1) : 0);
}

static gboolean
end_alike (const ElectorGrade *one, const ElectorGrade *other)
{
  for (guint i = 0; i < one->results->len; i++)
    if (elector_grade_get_result (one, i)->outcome != elector_grade_get_result (other, i)->outcome)
      return FALSE;
  return TRUE;
}

static const ElectorGrade *
get_group_grade (const GPtrArray *group)
{
  return ((const ElectorCliSubmission *) group->pdata[0])->grade;
}

static int
compare_groups (gconstpointer a, gconstpointer b)
{
  return (int) elector_grade_count_passed (get_group_grade (*(GPtrArray *const *) b))
         - (int) elector_grade_count_passed (get_group_grade (*(GPtrArray *const *) a));
}

/* Returns arrays of the submissions that have the same outcomes, the best first. */
static GPtrArray *
group_submissions (GPtrArray *submissions)
{
  GPtrArray *groups = g_ptr_array_new_with_free_func ((GDestroyNotify) g_ptr_array_unref);

  for (guint i = 0; i < submissions->len; i++)
    {
      ElectorCliSubmission *submission = submissions->pdata[i];
      guint k = 0;

      while (k < groups->len && !end_alike (get_group_grade (groups->pdata[k]), submission->grade))
        k++;
      if (k == groups->len)
        g_ptr_array_add (groups, g_ptr_array_new ());
      g_ptr_array_add (groups->pdata[k], submission);
    }
  g_ptr_array_sort (groups, compare_groups);
  return groups;
}

static void
append_number (GString *list, guint number)
{
  g_string_append_printf (list, "%s%u", list->len > 0 ? ", " : "", number);
}

/* Sums up the searches of the checks that have passed. */
static void
print_work (const ElectorGrade *grade)
{
  g_autoptr (GString) exhaustive = g_string_new (NULL);
  g_autoptr (GString) reduced = g_string_new (NULL);
  g_autofree char *runs = NULL;
  g_autofree char *states = NULL;
  guint64 n_runs = 0;
  guint64 n_states = 0;

  for (guint i = 0; i < grade->results->len; i++)
    {
      const ElectorCheckResult *result = elector_grade_get_result (grade, i);

      if (!elector_check_result_has_passed (result))
        continue;
      n_runs += result->n_runs;
      n_states += result->n_states;
      if (result->is_exhaustive || result->is_reduced)
        append_number (result->is_exhaustive ? exhaustive : reduced, i + 1);
    }
  if (n_runs + n_states == 0)
    return;
  runs = elector_format_count (n_runs);
  states = elector_format_count (n_states);
  /* Translators: the work that a submission has passed; two counts, and the numbers of checks or “none” */
  g_print (_ ("    Passed: runs: %s; model checker states: %s; exhaustive checks: %s.\n"), runs, states,
           exhaustive->len > 0 ? exhaustive->str : _ ("none"));
  if (reduced->len > 0)
    g_print (_ ("    Checks with fewer or shorter runs, because its states rarely repeat: %s.\n"), reduced->str);
}

static void
print_member (const ElectorCliSubmission *submission)
{
  print_line (2, "", submission->name);
  for (guint i = 0; i < submission->grade->results->len; i++)
    {
      const ElectorCheckResult *result = elector_grade_get_result (submission->grade, i);
      g_autofree char *label = g_strdup_printf ("%2u. ", i + 1);

      if (result->reason == NULL || find_same_reason (submission->grade, i) != i)
        continue;
      print_line (4, label, result->reason);
      if (get_run_path (submission, i) != NULL)
        print_line (8, _ ("Run: "), get_run_path (submission, i));
    }
  print_work (submission->grade);
}

static void
print_group (const GPtrArray *group)
{
  const ElectorGrade *grade = get_group_grade (group);

  g_print ("\n");
  if (elector_grade_has_passed (grade))
    g_print (ngettext ("%u submission passes every check:\n", "%u submissions pass every check:\n", group->len),
             group->len);
  else if (elector_grade_get_outcome (grade) == ELECTOR_FUZZ_UNDECIDED)
    g_print (ngettext ("%u submission is undecided:\n", "%u submissions are undecided:\n", group->len), group->len);
  else
    g_print (ngettext ("%u submission fails:\n", "%u submissions fail:\n", group->len), group->len);
  for (guint i = 0; i < grade->results->len; i++)
    if (!elector_check_result_has_passed (elector_grade_get_result (grade, i)))
      {
        gboolean is_undecided = elector_grade_get_result (grade, i)->outcome == ELECTOR_FUZZ_UNDECIDED;
        g_autofree char *label =
            g_strdup_printf (is_undecided ? _ ("Check %u (undecided): ") : _ ("Check %u: "), i + 1);

        print_line (0, label, _ (elector_grade_get_result (grade, i)->name));
      }
  for (guint i = 0; i < group->len; i++)
    print_member (group->pdata[i]);
}

static void
print_class (GPtrArray *submissions, const char *title)
{
  g_autoptr (GPtrArray) groups = group_submissions (submissions);
  guint n_passed = elector_cli_grade_count (submissions, ELECTOR_FUZZ_NOTHING_FOUND);
  g_autoptr (GString) headline = g_string_new (NULL);
  guint n_undecided = elector_cli_grade_count (submissions, ELECTOR_FUZZ_UNDECIDED);

  g_string_printf (headline, ngettext ("%s: %u of %u submissions passes.", "%s: %u of %u submissions pass.", n_passed),
                   title, n_passed, submissions->len);
  if (n_undecided > 0)
    g_string_append_printf (g_string_append_c (headline, ' '),
                            ngettext ("%u is undecided.", "%u are undecided.", n_undecided), n_undecided);
  print_line (0, "", headline->str);
  for (guint i = 0; i < groups->len; i++)
    print_group (groups->pdata[i]);
}

void
elector_cli_grade_print (GPtrArray *submissions, const char *title, const ElectorAssignment *assignment,
                         ElectorCliFormat format)
{
  if (format == ELECTOR_CLI_JSON)
    print_json (submissions);
  else if (format == ELECTOR_CLI_CSV)
    print_csv (submissions);
  else if (submissions->len == 1)
    print_checklist (submissions->pdata[0], title, assignment);
  else
    print_class (submissions, title);
}
