/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Finds the line of a Python program that stands for a step of an account. */

#include "trace/account-private.h"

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

/* The last assignment decides, except that a second vote is made possible by the first. A step without an assignment
 * gets its last line, which shows how far it came. */
guint
elector_account_find_line (const Teller *self, const ElectorRunStep *step, ElectorRaftRule rule)
{
  const char *source = self->config->protocol->source;
  g_auto (GStrv) lines = g_strsplit (source != NULL ? source : "", "\n", -1);
  guint n_lines = g_strv_length (lines);
  guint ruled = 0, changed = 0, last = 0;

  for (guint i = step->position; i < step->end; i++)
    {
      const ElectorRecord *record = elector_trace_get_record (self->steps->trace, i);

      if (record->kind == ELECTOR_RECORD_ERROR && record->b <= n_lines)
        return record->b;
      if (record->kind != ELECTOR_RECORD_STEP || record->peer == 0 || record->peer > n_lines)
        continue;
      last = record->peer;
      if ((ruled == 0 || rule != ELECTOR_RAFT_VOTE_ONCE) && assigns (lines[last - 1], get_ruled_attribute (rule)))
        ruled = last;
      if (assigns (lines[last - 1], get_changed_attribute (step)))
        changed = last;
    }
  if (ruled != 0)
    return ruled;
  return changed != 0 ? changed : last;
}
