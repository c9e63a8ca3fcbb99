/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "cli/cli-grade-report.h"

#include "base/escape.h"
#include "base/units.h"

#include <glib/gi18n.h>

guint
elector_cli_grade_count (GPtrArray *students, ElectorFuzzOutcome outcome)
{
  guint count = 0;

  for (guint i = 0; i < students->len; i++)
    count += elector_grade_get_outcome (((ElectorStudent *) students->pdata[i])->grade) == outcome;
  return count;
}

/* Prints one line, whatever the text contains. */
static void
print_line (guint indent, const char *label, const char *text)
{
  g_autofree char *escaped = elector_escape_terminal (text);

  g_print ("%*s%s%s\n", (int) indent, "", label, escaped);
}

/* Returns the solution if the name of the submission does not show it, or NULL. */
static const char *
get_inner_file (const ElectorStudent *student)
{
  const char *file = elector_student_get_file (student);

  return file != NULL && !g_str_has_suffix (student->submission, file) ? file : NULL;
}

static char *
format_name (const ElectorCheckResult *result)
{
  if (result->number == 0)
    return g_strdup_printf (_ ("Precondition: %s"), _ (result->name));
  /* Translators: the name of a check without which there are no points */
  return g_strdup_printf (result->is_condition ? _ ("%s (condition)") : "%s", _ (result->name));
}

static void
print_check (const ElectorCheckResult *result)
{
  const char *words[] = { [ELECTOR_FUZZ_NOTHING_FOUND] = _ ("pass"),
                          [ELECTOR_FUZZ_VIOLATED] = _ ("FAIL"),
                          [ELECTOR_FUZZ_UNDECIDED] = _ ("undecided") };
  const char *word = elector_check_result_is_withheld (result) ? _ ("not counted") : words[result->outcome];
  g_autofree char *label = g_strdup_printf (result->number > 0 ? "%s %2u. " : "%s     ", word, result->number);
  guint indent = (guint) g_utf8_strlen (label, -1);
  g_autofree char *reference = g_strdup_printf (_ ("Same reason as check %u."), result->same_as);
  g_autofree char *name = format_name (result);
  gboolean has_account = result->account != NULL && result->same_as == 0;
  g_auto (GStrv) account = has_account ? elector_account_format (result->account) : NULL;

  print_line (0, label, name);
  if (result->reason != NULL)
    print_line (indent, "", result->same_as == 0 ? result->reason : reference);
  for (guint i = 0; account != NULL && account[i] != NULL; i++)
    print_line (indent, "", account[i]);
  if (result->work != NULL)
    print_line (indent, "", result->work);
  if (result->points_note != NULL)
    print_line (indent, "", result->points_note);
  if (result->hint != NULL)
    print_line (indent, _ ("Hint: "), result->hint);
}

void
elector_cli_grade_print_checks (const ElectorGrade *grade, guint first)
{
  for (guint i = first; i < grade->results->len; i++)
    print_check (elector_grade_get_result (grade, i));
}

/* Prints every check of a single student, for the student. */
static void
print_checklist (const ElectorStudent *student, const char *title, guint n_printed)
{
  const ElectorGrade *grade = student->grade;
  guint n_undecided = elector_grade_count (grade, ELECTOR_FUZZ_UNDECIDED);
  guint n_credited = elector_grade_count_credited (grade);
  guint n_withheld = elector_grade_count_passed (grade) - n_credited;
  g_autoptr (GString) headline = g_string_new (NULL);
  g_autofree char *points = elector_grade_describe_points (grade);

  g_string_printf (headline,
                   ngettext ("%s: %s passes %u of %u check.", "%s: %s passes %u of %u checks.", grade->results->len),
                   title, student->submission, n_credited, grade->results->len);
  if (n_withheld > 0)
    g_string_append_printf (g_string_append_c (headline, ' '),
                            ngettext ("%u check does not count yet.", "%u checks do not count yet.", n_withheld),
                            n_withheld);
  if (n_undecided > 0)
    g_string_append_printf (g_string_append_c (headline, ' '),
                            ngettext ("%u check is undecided.", "%u checks are undecided.", n_undecided), n_undecided);
  elector_cli_grade_print_checks (grade, n_printed);
  if (grade->precondition != NULL)
    print_check (grade->precondition);
  g_print ("\n");
  print_line (0, "", headline->str);
  print_line (0, "", points);
  if (elector_grade_get_note (grade) != NULL)
    print_line (0, _ ("Note: "), elector_grade_get_note (grade));
  if (get_inner_file (student) != NULL)
    print_line (0, _ ("Solution: "), get_inner_file (student));
  for (guint i = 0; i < grade->results->len; i++)
    if (elector_student_get_run_path (student, i) != NULL)
      print_line (0, _ ("Run: "), elector_student_get_run_path (student, i));
}

/* Whether there was nothing that Elector could grade. */
static gboolean
is_ungraded (const ElectorStudent *student)
{
  return student->status > ELECTOR_HAND_IN_COMPILE_ERROR;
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
  return ((const ElectorStudent *) group->pdata[0])->grade;
}

static int
rank_group (const GPtrArray *group)
{
  return is_ungraded (group->pdata[0]) ? -1 : (int) elector_grade_count_passed (get_group_grade (group));
}

static int
compare_groups (gconstpointer a, gconstpointer b)
{
  return rank_group (*(GPtrArray *const *) b) - rank_group (*(GPtrArray *const *) a);
}

/* Returns arrays of the submissions that have the same outcomes, the best first. */
static GPtrArray *
group_submissions (GPtrArray *students)
{
  GPtrArray *groups = g_ptr_array_new_with_free_func ((GDestroyNotify) g_ptr_array_unref);

  for (guint i = 0; i < students->len; i++)
    {
      ElectorStudent *student = students->pdata[i];
      guint k = 0;

      while (k < groups->len
             && (!end_alike (get_group_grade (groups->pdata[k]), student->grade)
                 || is_ungraded (((GPtrArray *) groups->pdata[k])->pdata[0]) != is_ungraded (student)))
        k++;
      if (k == groups->len)
        g_ptr_array_add (groups, g_ptr_array_new ());
      g_ptr_array_add (groups->pdata[k], student);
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
        append_number (result->is_exhaustive ? exhaustive : reduced, result->number);
    }
  if (n_runs + n_states == 0)
    return;
  runs = elector_format_count (n_runs);
  states = elector_format_count (n_states);
  /* Translators: the work that a submission has passed; two counts, and the numbers of checks or “none” */
  g_print (_ ("    Passed: runs: %s; model checker states: %s; exhaustive checks: %s.\n"), runs, states,
           exhaustive->len > 0 ? exhaustive->str : _ ("none"));
  if (reduced->len > 0)
    g_print (_ ("    Checks with fewer or shorter runs, because it is costly to simulate: %s.\n"), reduced->str);
}

static void
print_member (const ElectorStudent *student)
{
  g_autofree char *points = elector_grade_describe_points (student->grade);
  g_autofree char *precondition = elector_grade_explain_precondition (student->grade);
  g_autoptr (GString) line =
      g_string_new (student->name.system != ELECTOR_LMS_NONE ? student->name.name : student->submission);

  if (student->name.id != NULL)
    g_string_append_printf (line, " (%s)", student->name.id);
  if (student->name.is_late)
    g_string_append (line, _ (", late"));
  if (get_inner_file (student) != NULL)
    g_string_append_printf (line, ", %s", get_inner_file (student));
  if (elector_student_get_refusal (student) == NULL)
    g_string_append_printf (line, ": %s", points);
  print_line (2, "", line->str);
  for (guint i = 0; i < student->grade->results->len; i++)
    {
      const ElectorCheckResult *result = elector_grade_get_result (student->grade, i);
      g_autofree char *label = g_strdup_printf ("%2u. ", result->number);

      if (result->reason == NULL || result->same_as != 0)
        continue;
      print_line (4, student->status == ELECTOR_HAND_IN_GRADED ? label : "", result->reason);
      if (elector_student_get_run_path (student, i) != NULL)
        print_line (8, _ ("Run: "), elector_student_get_run_path (student, i));
    }
  if (precondition != NULL)
    print_line (4, "", precondition);
  if (elector_grade_get_note (student->grade) != NULL)
    print_line (4, _ ("Note: "), elector_grade_get_note (student->grade));
  print_work (student->grade);
}

static void
print_group (const GPtrArray *group)
{
  const ElectorGrade *grade = get_group_grade (group);

  g_print ("\n");
  if (is_ungraded (group->pdata[0]))
    g_print (ngettext ("%u submission could not be graded:\n", "%u submissions could not be graded:\n", group->len),
             group->len);
  else if (elector_grade_has_passed (grade))
    g_print (ngettext ("%u submission passes every check:\n", "%u submissions pass every check:\n", group->len),
             group->len);
  else if (elector_grade_get_outcome (grade) == ELECTOR_FUZZ_UNDECIDED)
    g_print (ngettext ("%u submission is undecided:\n", "%u submissions are undecided:\n", group->len), group->len);
  else
    g_print (ngettext ("%u submission fails:\n", "%u submissions fail:\n", group->len), group->len);
  for (guint i = 0; i < grade->results->len && !is_ungraded (group->pdata[0]); i++)
    if (!elector_check_result_has_passed (elector_grade_get_result (grade, i)))
      {
        gboolean is_undecided = elector_grade_get_result (grade, i)->outcome == ELECTOR_FUZZ_UNDECIDED;
        g_autofree char *label = g_strdup_printf (is_undecided ? _ ("Check %u (undecided): ") : _ ("Check %u: "),
                                                  elector_grade_get_result (grade, i)->number);
        g_autofree char *name = format_name (elector_grade_get_result (grade, i));

        print_line (0, label, name);
      }
  for (guint i = 0; i < group->len; i++)
    print_member (group->pdata[i]);
}

static void
print_class (GPtrArray *students, const char *title)
{
  g_autoptr (GPtrArray) groups = group_submissions (students);
  guint n_passed = elector_cli_grade_count (students, ELECTOR_FUZZ_NOTHING_FOUND);
  g_autoptr (GString) headline = g_string_new (NULL);
  guint n_undecided = elector_cli_grade_count (students, ELECTOR_FUZZ_UNDECIDED);

  g_string_printf (headline, ngettext ("%s: %u of %u submissions passes.", "%s: %u of %u submissions pass.", n_passed),
                   title, n_passed, students->len);
  if (n_undecided > 0)
    g_string_append_printf (g_string_append_c (headline, ' '),
                            ngettext ("%u is undecided.", "%u are undecided.", n_undecided), n_undecided);
  print_line (0, "", headline->str);
  for (guint i = 0; i < groups->len; i++)
    print_group (groups->pdata[i]);
}

void
elector_cli_grade_print (GPtrArray *students, const char *title, guint n_printed)
{
  if (students->len == 1)
    print_checklist (students->pdata[0], title, n_printed);
  else
    print_class (students, title);
}
