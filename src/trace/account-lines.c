/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Finds the line of a Python program that stands for a step of an account.
 *
 * The trace has the lines of a step in the order in which each first ran, and no calls. So the calls are read from the
 * text of those lines. */

#include "trace/account-private.h"

#include <string.h>

/* More lines of code would bury the step that quotes them. */
#define MAX_QUOTED_LINES 3

typedef ElectorProgramLine Line;

/* Returns the attribute that a rule is about, or NULL. */
static const char *
get_ruled_attribute (ElectorRaftRule rule)
{
  switch (rule)
    {
    case ELECTOR_RAFT_PERSIST_TERM:
    case ELECTOR_RAFT_TERM_ORDER:
    case ELECTOR_RAFT_HIGHER_TERM:
      return "term";
    case ELECTOR_RAFT_PERSIST_VOTE:
    case ELECTOR_RAFT_VOTE_ONCE:
    case ELECTOR_RAFT_UP_TO_DATE:
      return "voted_for";
    case ELECTOR_RAFT_PERSIST_LOG:
    case ELECTOR_RAFT_LEADER_APPEND:
    case ELECTOR_RAFT_CONSISTENCY_CHECK:
    case ELECTOR_RAFT_COPY_ENTRIES:
    case ELECTOR_RAFT_DELETE_CONFLICTS:
      return "log";
    case ELECTOR_RAFT_COMMIT_LIMIT:
      return "commit_index";
    default:
      return NULL;
    }
}

/* Returns the most important attribute that a step has changed, or NULL. */
static const char *
get_changed_attribute (const ElectorRunStep *step)
{
  if (elector_run_step_wins (step))
    return "leader";
  if (step->after.commit > step->before.commit)
    return "commit_index";
  if (elector_run_step_changes_log (step))
    return "log";
  if (step->has_voted || elector_run_step_forgets_vote (step))
    return "voted_for";
  if (step->before.status.term != step->after.status.term)
    return "term";
  return step->before.status.leader != step->after.status.leader ? "leader" : NULL;
}

/* Whether a line assigns an attribute, which may be NULL, or changes it in place. */
static gboolean
assigns (const char *line, const char *attribute)
{
  g_autofree char *pattern = NULL;

  if (attribute == NULL)
    return FALSE;
  pattern = g_strdup_printf ("^([^#]*[:;])?\\s*([\\w.]+\\s*[,=]\\s*)*[\\w.]+\\.%s(\\[.*\\])?\\s*"
                             "((,\\s*[\\w.]+\\s*)*[-+]?=[^=]|\\.(append|extend|pop|clear)\\()|^\\s*del [\\w.]+\\.%s\\b",
                             attribute, attribute);
  return g_regex_match_simple (pattern, line, 0, 0);
}

/* Whether a line calls a function, or assigns the property that the function is the setter of. */
static gboolean
calls (const char *line, const char *function)
{
  g_autofree char *name = g_regex_escape_string (function, -1);
  g_autofree char *pattern = g_strdup_printf ("\\b%s\\s*\\(", name);

  return strstr (line, function) != NULL && (g_regex_match_simple (pattern, line, 0, 0) || assigns (line, name));
}

/* Elector itself reads the properties after each step, so the lines of their getters are left out. */
GPtrArray *
elector_account_list_lines (const Teller *self, const ElectorRunStep *step)
{
  const GArray *program = self->steps->lines;
  GPtrArray *lines = g_ptr_array_new ();

  for (guint i = step->position; i < step->end; i++)
    {
      const ElectorRecord *record = elector_trace_get_record (self->steps->trace, i);
      Line *line = NULL;

      if (record->kind != ELECTOR_RECORD_STEP || record->peer == 0 || record->peer > program->len)
        continue;
      line = &g_array_index (program, Line, record->peer - 1);
      if (line->function != NULL && !line->is_in_getter)
        g_ptr_array_add (lines, line);
    }
  return lines;
}

guint
elector_account_get_line_number (const Teller *self, const ElectorProgramLine *line)
{
  return line != NULL ? (guint) (line - &g_array_index (self->steps->lines, Line, 0)) + 1 : 0;
}

static const Line *
get_line (const GPtrArray *lines, guint index)
{
  return lines->pdata[index];
}

/* Returns the name of the method that Elector has called for the event, or NULL. Before it, __init__ may run with its
 * helpers, and so may the wrapper of a decorator. */
static const char *
find_handler (const GPtrArray *lines)
{
  for (guint i = 0; i < lines->len; i++)
    {
      const Line *line = get_line (lines, i);
      gboolean is_handler = line->is_in_method && !g_str_has_suffix (line->function, "__");

      for (guint k = 0; k < i && is_handler; k++)
        is_handler = !calls (get_line (lines, k)->code, line->function);
      if (is_handler)
        return line->function;
    }
  return NULL;
}

/* Returns the last line of a function among the first n lines, or else the last of those lines. */
static const Line *
find_last_line (const GPtrArray *lines, guint n, const char *function)
{
  for (guint i = n; i-- > 0;)
    if (g_strcmp0 (get_line (lines, i)->function, function) == 0)
      return get_line (lines, i);
  return n > 0 ? get_line (lines, n - 1) : NULL;
}

/* Returns the index of the first or the last line that assigns an attribute, or lines->len. */
static guint
find_assignment (const GPtrArray *lines, const char *attribute, gboolean wants_first)
{
  guint found = lines->len;

  for (guint i = 0; i < lines->len && !(wants_first && found < lines->len); i++)
    if (assigns (get_line (lines, i)->code, attribute))
      found = i;
  return found;
}

/* Returns the first or the last line of the handler that assigns an attribute, by itself or through helpers. If the
 * text shows no such call, it is the line that the handler had reached when the attribute was assigned. */
static const Line *
find_decision (const GPtrArray *lines, const char *attribute, gboolean wants_first)
{
  const char *handler = find_handler (lines);
  g_autoptr (GPtrArray) helpers = g_ptr_array_new ();
  guint found = lines->len;

  /* The first pass finds the assignments, and each further pass finds the calls of one helper that leads to them. */
  for (guint pass = 0; pass <= helpers->len; pass++)
    for (guint i = 0; i < lines->len; i++)
      {
        const Line *line = get_line (lines, i);
        gboolean is_in_handler = g_strcmp0 (line->function, handler) == 0;

        if (!(pass == 0 ? assigns (line->code, attribute) : calls (line->code, helpers->pdata[pass - 1])))
          continue;
        if (is_in_handler && (found == lines->len || (i < found) == wants_first))
          found = i;
        if (!is_in_handler && !g_ptr_array_find_with_equal_func (helpers, line->function, g_str_equal, NULL))
          g_ptr_array_add (helpers, line->function);
      }
  if (found < lines->len)
    return get_line (lines, found);
  return find_last_line (lines, find_assignment (lines, attribute, wants_first) + 1, handler);
}

/* Whether an assignment only stores what its caller has chosen: its value is a plain name, and its function has tested
 * nothing before it. */
static gboolean
is_in_setter (const GPtrArray *lines, guint index)
{
  const Line *line = get_line (lines, index);

  for (guint i = 0; i <= index; i++)
    if (g_str_equal (get_line (lines, i)->function, line->function)
        && g_regex_match_simple ("^if\\b", get_line (lines, i)->code, 0, 0))
      return FALSE;
  return g_regex_match_simple ("=\\s*(?!None$)[^\\W\\d]\\w*$", line->code, 0, 0);
}

static gboolean
matches (const Line *line, const char *pattern)
{
  return g_regex_match_simple (pattern, line->code, 0, 0);
}

static gboolean
sends (const Line *line)
{
  return matches (line, "\\.(send|broadcast)\\(");
}

/* A helper that sends is used by correct handlers too, so the handler's line that has led to it takes its place. */
GPtrArray *
elector_account_list_sending_lines (const Teller *self, const ElectorRunStep *step)
{
  g_autoptr (GPtrArray) lines = elector_account_list_lines (self, step);
  const char *handler = find_handler (lines);
  GPtrArray *sending = g_ptr_array_new ();

  for (guint i = 0; i < lines->len && sending->len < MAX_QUOTED_LINES; i++)
    {
      const Line *line = find_last_line (lines, i + 1, handler);

      if (sends (get_line (lines, i)) && !g_ptr_array_find (sending, line, NULL))
        g_ptr_array_add (sending, (gpointer) line);
    }
  return sending;
}

/* Whether a line branches, or computes a truth value for a local variable, a result or a message. */
static gboolean
is_condition (const Line *line)
{
  gboolean has_test = matches (line, "[=!]=|[<>]|\\b(and|or|not|is|in)\\b") && !matches (line, "\\bfor\\b");

  return matches (line, "^(if|elif|while)\\b")
         || (has_test && (matches (line, "^(\\w+\\s*=|return\\b)") || sends (line)));
}

/* Returns the index of a function's last condition among the first n lines, or n. A statement that only calls a helper
 * leaves the decision to that helper, whereas a helper within an expression merely supplies a value. */
static guint
find_last_condition (const GPtrArray *lines, guint n, const char *function, guint first)
{
  for (guint i = n; i-- > first;)
    {
      const Line *line = get_line (lines, i);
      const Line *next = i + 1 < n ? get_line (lines, i + 1) : NULL;
      gboolean delegates = FALSE;
      guint found = n;

      if (function != NULL && !g_str_equal (line->function, function))
        continue;
      if (is_condition (line))
        return i;
      delegates = next != NULL && !sends (line) && matches (line, "^(return )?[\\w.]+\\(")
                  && calls (line->code, next->function);
      if (delegates)
        found = find_last_condition (lines, n, next->function, i + 1);
      if (found < n)
        return found;
    }
  return n;
}

/* Whether a line assigns a condition, or the result of a method, to a local variable that a later line reads. */
static gboolean
feeds (const Line *line, const Line *reader)
{
  g_autofree char *name = g_strndup (line->code, strcspn (line->code, " ="));
  g_autofree char *escaped = g_regex_escape_string (name, -1);
  g_autofree char *use = g_strdup_printf ("(?<![\\w.])%s\\b(?!=[^=])", escaped);

  return g_str_equal (line->function, reader->function) && matches (line, "^\\w+\\s*=[^=]")
         && (is_condition (line) || matches (line, "^\\w+\\s*=\\s*self\\.\\w+\\(")) && matches (reader, use);
}

/* The deciding line is the last condition of the handler, as in This Step. If the node answers, the condition must
 * precede the answer. The conditions that the line reads from local variables come before it in the array. */
GPtrArray *
elector_account_list_deciding_lines (const Teller *self, const ElectorRunStep *step)
{
  g_autoptr (GPtrArray) lines = elector_account_list_lines (self, step);
  GPtrArray *deciding = g_ptr_array_new ();
  guint n = lines->len;
  guint last = 0;

  for (guint i = 0; i < lines->len && step->has_sent; i++)
    if (sends (get_line (lines, i)))
      n = i + 1;
  last = find_last_condition (lines, n, find_handler (lines), 0);
  if (last == n)
    last = find_last_condition (lines, n, NULL, 0);
  if (last == n)
    return deciding;
  g_ptr_array_add (deciding, lines->pdata[last]);
  for (guint i = last; i-- > 0 && deciding->len < MAX_QUOTED_LINES;)
    {
      gboolean is_read = FALSE;

      for (guint k = 0; k < deciding->len; k++)
        is_read |= feeds (get_line (lines, i), deciding->pdata[k]);
      if (is_read)
        g_ptr_array_insert (deciding, 0, lines->pdata[i]);
    }
  return deciding;
}

/* An error has its own line. A step that breaks a rule gets the assignment that breaks it, unless that is in a setter.
 * This is the last assignment, except that a second vote is made possible by the first.
 *
 * Any other step gets a line of its handler, because a line in a shared helper would be the same for many steps.
 * It is the line that leads to the step's most important change, or else the last one, which shows how far the handler
 * came. A silent timeout gets its last line in any function, like its text. */
guint
elector_account_find_line (const Teller *self, const ElectorRunStep *step, ElectorRaftRule rule)
{
  g_autoptr (GPtrArray) lines = elector_account_list_lines (self, step);
  gboolean wants_first = rule == ELECTOR_RAFT_VOTE_ONCE;
  guint ruled = find_assignment (lines, get_ruled_attribute (rule), wants_first);
  const Line *line = NULL;

  for (guint i = step->position; i < step->end; i++)
    {
      const ElectorRecord *record = elector_trace_get_record (self->steps->trace, i);

      if (record->kind == ELECTOR_RECORD_ERROR && record->b <= self->steps->lines->len)
        return record->b;
    }
  if (ruled < lines->len && !is_in_setter (lines, ruled))
    line = get_line (lines, ruled);
  else if (ruled < lines->len)
    line = find_decision (lines, get_ruled_attribute (rule), wants_first);
  else if (find_assignment (lines, get_changed_attribute (step), FALSE) < lines->len)
    line = find_decision (lines, get_changed_attribute (step), FALSE);
  else if (g_ptr_array_find (self->silent_timeouts, step, NULL))
    line = find_last_line (lines, lines->len, NULL);
  else
    line = find_last_line (lines, lines->len, find_handler (lines));
  return elector_account_get_line_number (self, line);
}
