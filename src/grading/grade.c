/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "grading/grade.h"

#include <glib/gi18n-lib.h>
#include <math.h>

static void
clear_result (gpointer data)
{
  ElectorCheckResult *result = data;

  g_free (result->name);
  g_free (result->reason);
  g_free (result->hint);
  g_free (result->points_note);
  g_free (result->work);
  g_free (result->run);
  g_clear_pointer (&result->account, elector_account_unref);
  if (result->parts != NULL)
    elector_scenario_parts_clear (result->parts);
  g_free (result->parts);
}

ElectorGrade *
elector_grade_new (void)
{
  ElectorGrade *self = g_new0 (ElectorGrade, 1);

  self->results = g_array_new (FALSE, TRUE, sizeof (ElectorCheckResult));
  g_array_set_clear_func (self->results, clear_result);
  return self;
}

static ElectorScenarioParts
copy_parts (ElectorScenarioParts parts)
{
  parts.title = g_strdup (parts.title);
  parts.description = g_strdup (parts.description);
  parts.tag = g_strdup (parts.tag);
  parts.faults = g_array_copy (parts.faults);
  return parts;
}

/* Gives a shallow copy its own members. */
static void
copy_members (ElectorCheckResult *result)
{
  char **texts[] = { &result->name, &result->reason, &result->hint, &result->points_note, &result->work, &result->run };

  for (gsize k = 0; k < G_N_ELEMENTS (texts); k++)
    *texts[k] = g_strdup (*texts[k]);
  if (result->account != NULL)
    elector_account_ref (result->account);
  if (result->parts != NULL)
    {
      ElectorScenarioParts parts = copy_parts (*result->parts);

      result->parts = g_memdup2 (&parts, sizeof parts);
    }
}

ElectorGrade *
elector_grade_copy (const ElectorGrade *self)
{
  ElectorGrade *copy = elector_grade_new ();

  g_array_append_vals (copy->results, self->results->data, self->results->len);
  for (guint i = 0; i < copy->results->len; i++)
    copy_members (&g_array_index (copy->results, ElectorCheckResult, i));
  copy->precondition = g_memdup2 (self->precondition, sizeof *self->precondition);
  if (copy->precondition != NULL)
    copy_members (copy->precondition);
  return copy;
}

void
elector_grade_free (ElectorGrade *self)
{
  g_array_unref (self->results);
  if (self->precondition != NULL)
    clear_result (self->precondition);
  g_free (self->precondition);
  g_free (self);
}

ElectorCheckResult *
elector_grade_add (ElectorGrade *self, const char *name, ElectorFuzzOutcome outcome, const char *reason)
{
  ElectorCheckResult result = {
    .name = g_strdup (name),
    .number = self->results->len + 1,
    .outcome = outcome,
    .points = outcome == ELECTOR_FUZZ_NOTHING_FOUND,
    .max_points = 1,
    .reason = reason != NULL ? g_utf8_make_valid (reason, -1) : NULL,
  };

  g_array_append_val (self->results, result);
  return &g_array_index (self->results, ElectorCheckResult, self->results->len - 1);
}

void
elector_check_result_set_scenario (ElectorCheckResult *self, ElectorScenario *scenario, ElectorTime time)
{
  self->time = time;
  self->parts = g_new0 (ElectorScenarioParts, 1);
  elector_scenario_parts_copy (self->parts, scenario);
  self->parts->config.protocol = NULL;

  /* The names of messages and timers belong to the protocol. */
  for (guint i = 0; i < self->parts->faults->len; i++)
    {
      ElectorFault *fault = &g_array_index (self->parts->faults, ElectorFault, i);

      fault->word = g_intern_string (fault->word);
    }
}

ElectorScenario *
elector_check_result_make_scenario (const ElectorCheckResult *self, const ElectorProtocol *protocol)
{
  ElectorScenarioParts parts = copy_parts (*self->parts);

  parts.config.protocol = protocol;
  return elector_scenario_new (&parts);
}

/* Points have two decimals, so the sum is taken in hundredths. */
static double
sum_points (const ElectorGrade *self, gboolean is_maximum)
{
  double sum = 0;

  for (guint i = 0; i < self->results->len; i++)
    {
      const ElectorCheckResult *result = elector_grade_get_result (self, i);

      sum += round (100 * (is_maximum ? result->max_points : result->points));
    }
  return sum / 100;
}

double
elector_grade_get_points (const ElectorGrade *self)
{
  return sum_points (self, FALSE);
}

double
elector_grade_get_max_points (const ElectorGrade *self)
{
  return sum_points (self, TRUE);
}

/* Returns the first condition that has failed, or else the first that is undecided, or NULL. */
static const ElectorCheckResult *
find_unmet_condition (const ElectorGrade *self)
{
  const ElectorCheckResult *undecided = NULL;

  for (guint i = 0; i < self->results->len; i++)
    {
      const ElectorCheckResult *result = elector_grade_get_result (self, i);

      if (result->is_condition && result->outcome == ELECTOR_FUZZ_VIOLATED)
        return result;
      if (result->is_condition && result->outcome == ELECTOR_FUZZ_UNDECIDED && undecided == NULL)
        undecided = result;
    }
  return undecided;
}

static char *
explain_condition (const ElectorCheckResult *condition)
{
  /* Translators: the number and the name of a check */
  return g_strdup_printf (condition->outcome == ELECTOR_FUZZ_VIOLATED
                              ? _ ("Check %u, “%s”, fails. It is a condition for all points.")
                              : _ ("Check %u, “%s”, is undecided. It is a condition for all points."),
                          condition->number, _ (condition->name));
}

/* An undecided condition withholds the points too. Otherwise a program could escape it by hanging in an earlier check,
 * or by using up its time. */
void
elector_grade_apply_conditions (ElectorGrade *self)
{
  const ElectorCheckResult *condition = find_unmet_condition (self);

  for (guint i = 0; i < self->results->len && condition != NULL; i++)
    {
      ElectorCheckResult *result = &g_array_index (self->results, ElectorCheckResult, i);
      gboolean has_failed = condition->outcome == ELECTOR_FUZZ_VIOLATED;

      if (elector_check_result_has_passed (result))
        result->points_undecided = (result->points > 0 || result->points_undecided) && !has_failed;
      if (result->points == 0)
        continue;
      result->points = 0;
      result->points_note = g_strdup_printf (has_failed ? _ ("No points, because check %u, a condition, fails.")
                                                        : _ ("No points yet, because check %u, a condition, is "
                                                             "undecided."),
                                             condition->number);
    }
}

gboolean
elector_grade_has_lost_points (const ElectorGrade *self)
{
  for (guint i = 0; i < self->results->len; i++)
    {
      const ElectorCheckResult *result = elector_grade_get_result (self, i);

      if (result->points < result->max_points && !result->points_undecided)
        return TRUE;
    }
  return FALSE;
}

/* Returns the undecided check on which the points of a result depend, or NULL if they are settled. */
static const ElectorCheckResult *
find_open_check (const ElectorGrade *self, const ElectorCheckResult *result)
{
  const ElectorCheckResult *condition = find_unmet_condition (self);

  if (result->max_points == 0 || result->outcome == ELECTOR_FUZZ_VIOLATED
      || (condition != NULL && condition->outcome == ELECTOR_FUZZ_VIOLATED))
    return NULL;
  if (elector_check_result_has_passed (result))
    return !result->points_undecided ? NULL : condition != NULL ? condition : self->precondition;

  /* A failure explains why other checks had nothing to examine, but not why a search was cut short. */
  return result->points_undecided || elector_grade_get_outcome (self) == ELECTOR_FUZZ_UNDECIDED ? result : NULL;
}

double
elector_grade_get_open_points (const ElectorGrade *self)
{
  double hundredths = 0;

  for (guint i = 0; i < self->results->len; i++)
    if (find_open_check (self, elector_grade_get_result (self, i)) != NULL)
      hundredths += round (100 * elector_grade_get_result (self, i)->max_points);
  return hundredths / 100;
}

const char *
elector_grade_get_open_reason (const ElectorGrade *self)
{
  const ElectorCheckResult *open = NULL;

  for (guint i = 0; i < self->results->len && open == NULL; i++)
    open = find_open_check (self, elector_grade_get_result (self, i));
  return open != NULL ? open->reason : NULL;
}

/* The numbers of some checks. */
typedef struct
{
  guint count;
  guint numbers[64];
} CheckList;

static void
list_check (CheckList *list, const ElectorCheckResult *result)
{
  if (list->count < G_N_ELEMENTS (list->numbers))
    list->numbers[list->count++] = result->number;
}

/* Returns "5", "5 and 6" or "4, 5 and 6". */
static char *
format_checks (const CheckList *list)
{
  g_autoptr (GString) head = g_string_new (NULL);

  if (list->count == 1)
    return g_strdup_printf ("%u", list->numbers[0]);
  for (guint i = 0; i + 1 < list->count; i++)
    g_string_append_printf (head, "%s%u", i > 0 ? ", " : "", list->numbers[i]);
  /* Translators: the numbers of checks, like “4, 5”, and the last one */
  return g_strdup_printf (_ ("%s and %u"), head->str, list->numbers[list->count - 1]);
}

static char *
explain_worthless (const CheckList *list)
{
  g_autofree char *numbers = format_checks (list);

  /* Translators: %s is like “1” or “1 and 2” */
  return g_strdup_printf (ngettext ("Check %s is worth no points.", "Checks %s are worth no points.", list->count),
                          numbers);
}

static char *
explain_withheld (const CheckList *list)
{
  g_autofree char *numbers = format_checks (list);

  /* Translators: %s is like “5” or “5 and 6” */
  return g_strdup_printf (ngettext ("Check %s counts only if the precondition passes.",
                                    "Checks %s count only if the precondition passes.", list->count),
                          numbers);
}

/* Apart from a condition, only the precondition withholds points. */
char *
elector_grade_explain_points (const ElectorGrade *self, gboolean includes_hidden)
{
  const ElectorCheckResult *condition = find_unmet_condition (self);
  CheckList worthless = { 0 };
  CheckList withheld = { 0 };
  gboolean has_points = FALSE;
  gboolean is_waiting = FALSE;
  g_autofree char *first = NULL;
  g_autofree char *second = NULL;

  for (guint i = 0; i < self->results->len; i++)
    {
      const ElectorCheckResult *result = elector_grade_get_result (self, i);

      if (!elector_check_result_has_passed (result) || (result->is_hidden && !includes_hidden))
        continue;
      has_points |= result->points > 0;
      is_waiting |= result->points_undecided;
      if (result->points == 0)
        list_check (result->max_points > 0 ? &withheld : &worthless, result);
    }
  if (withheld.count == 0 && (has_points || worthless.count == 0))
    return NULL;
  if (condition != NULL && (condition->outcome == ELECTOR_FUZZ_VIOLATED || is_waiting))
    return explain_condition (condition);
  if (withheld.count == 0)
    return explain_worthless (&worthless);
  if (has_points || worthless.count == 0)
    return explain_withheld (&withheld);
  first = explain_withheld (&withheld);
  second = explain_worthless (&worthless);
  return g_strjoin (" ", first, second, NULL);
}

char *
elector_grade_explain_precondition (const ElectorGrade *self)
{
  if (self->precondition == NULL || self->precondition->reason == NULL)
    return NULL;
  /* Translators: “The nodes can elect a leader”, and a sentence that says what went wrong */
  return g_strdup_printf (_ ("The precondition “%s” does not pass. %s"), _ (self->precondition->name),
                          self->precondition->reason);
}

const char *
elector_grade_get_note (const ElectorGrade *self)
{
  for (guint i = 0; i < self->results->len; i++)
    if (elector_grade_get_result (self, i)->lacks_vote)
      return _ ("The task asks for the id of each vote in voted_for, but the program was not seen to keep it there.");
  return NULL;
}

char *
elector_grade_describe_points (const ElectorGrade *self)
{
  double max_points = elector_grade_get_max_points (self);
  g_autofree char *points = elector_points_format (elector_grade_get_points (self));
  g_autofree char *maximum = elector_points_format (max_points);
  g_autofree char *open = elector_points_format (elector_grade_get_open_points (self));
  g_autofree char *reason = elector_grade_explain_points (self, TRUE);
  GString *text = g_string_new (NULL);

  /* Translators: two numbers, which may have decimals */
  g_string_printf (text, ngettext ("%s of %s point", "%s of %s points", max_points == 1 ? 1 : 2), points, maximum);
  if (elector_grade_get_open_reason (self) != NULL)
    /* Translators: this follows “2 of 6 points”; %s is a number of points */
    g_string_append_printf (text, _ (", %s undecided"), open);
  if (reason != NULL)
    g_string_append_printf (text, ". %s", reason);
  return g_string_free (text, FALSE);
}

char *
elector_points_format (double points)
{
  char text[G_ASCII_DTOSTR_BUF_SIZE];

  return g_strdup (g_ascii_formatd (text, sizeof text, "%.10g", points));
}

guint
elector_grade_count (const ElectorGrade *self, ElectorFuzzOutcome outcome)
{
  guint count = 0;

  for (guint i = 0; i < self->results->len; i++)
    count += elector_grade_get_result (self, i)->outcome == outcome;
  return count;
}

guint
elector_grade_count_credited (const ElectorGrade *self)
{
  guint count = elector_grade_count_passed (self);

  for (guint i = 0; i < self->results->len; i++)
    count -= elector_check_result_is_withheld (elector_grade_get_result (self, i));
  return count;
}

ElectorFuzzOutcome
elector_grade_get_outcome (const ElectorGrade *self)
{
  if (elector_grade_count (self, ELECTOR_FUZZ_VIOLATED) > 0)
    return ELECTOR_FUZZ_VIOLATED;
  return elector_grade_count (self, ELECTOR_FUZZ_UNDECIDED) > 0 ? ELECTOR_FUZZ_UNDECIDED : ELECTOR_FUZZ_NOTHING_FOUND;
}
