/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "scene/log-grid.h"

#include "session/description.h"
#include "trace/log-comparisons.h"
#include "trace/node-labels.h"

#include <glib/gi18n-lib.h>

/* Only the newest of the commits that have lost entries are marked. */
#define MAX_LOSSES 32

/* The description for screen readers names at most this many nodes. */
#define MAX_DESCRIBED 12

/* A committed log whose entries after the first n_kept are lost. */
typedef struct
{
  ElectorEntries entries;
  guint32 n_kept;
} Loss;

/* Returns whether the pictures of a run up to position have a grid. The answer holds for all of them, also for those
 * from before the logs began to matter, so that the grid does not come and go. */
gboolean
elector_log_grid_is_wanted (ElectorScenario *scenario, ElectorTrace *trace, guint position)
{
  return elector_protocol_shows_log (elector_trace_get_config (trace)->protocol)
         && (elector_scenario_plans_writes (scenario) || elector_trace_logs_matter (trace, position));
}

/* --- Filling a grid --- */

/* Makes a grid without rows. Free with elector_log_grid_clear(). */
void
elector_log_grid_init (ElectorLogGrid *self)
{
  *self = (ElectorLogGrid) {
    .rows = g_array_new (FALSE, FALSE, sizeof (ElectorLogGridRow)),
    .losses = g_array_new (FALSE, FALSE, sizeof (Loss)),
  };
}

/* Adds the log of a follower that is up. Returns the row, which the caller may change until the next call. */
ElectorLogGridRow *
elector_log_grid_add_row (ElectorLogGrid *self, const char *name, const ElectorTermRun *runs, guint n_runs)
{
  ElectorLogGridRow row = { .name = g_intern_string (name), .node = (ElectorNodeId) (self->rows->len + 1) };

  for (guint i = 0; i < n_runs; i++)
    row.log =
        elector_entry_store_extend (&self->store, row.log, row.log.length + runs[i].count, runs[i].term, row.node);
  g_array_append_val (self->rows, row);
  return &g_array_index (self->rows, ElectorLogGridRow, self->rows->len - 1);
}

static void
read_row (ElectorLogGrid *self, const ElectorState *state, ElectorNodeId id, guint32 newest_term)
{
  const ElectorNodeView *node = &state->safety.nodes[id - 1];
  const ElectorNodeLog *history = &self->logs->nodes[id - 1];
  const ElectorStatus *leader = &elector_state_get_node (state, history->next_leader)->status;
  ElectorLogGridRow row = {
    .name = elector_config_name_node (state->config, id),
    .node = id,
    .role = (ElectorRole) node->status.role,
    .condition = (ElectorCondition) node->status.condition,
    .is_old = elector_status_leads (&node->status) && elector_status_is_old_leader (&node->status, newest_term),
    .log = node->log,
  };

  if (history->overwritten.length > 0 && state->time - history->overwritten_at <= ELECTOR_LOG_MARK_TIME)
    {
      row.overwritten = history->overwritten;
      row.n_kept = history->n_kept;
    }
  if (leader->role == ELECTOR_ROLE_LEADER && leader->term == history->next_term && history->next_leader != id)
    row.next_index = history->next_index;
  g_array_append_val (self->rows, row);
}

static void
read_refusals (ElectorLogGrid *self, ElectorTrace *trace, guint position, ElectorTime time)
{
  g_autoptr (GArray) refusals = elector_trace_list_log_refusals (trace, position);

  for (guint i = 0; i < refusals->len; i++)
    {
      const ElectorLogRefusal *refusal = &g_array_index (refusals, ElectorLogRefusal, i);
      ElectorLogGridRow *candidate = &g_array_index (self->rows, ElectorLogGridRow, refusal->candidate - 1);
      ElectorLogGridRow *voter = &g_array_index (self->rows, ElectorLogGridRow, refusal->voter - 1);

      if (time - refusal->time > ELECTOR_LOG_MARK_TIME)
        continue;
      candidate->is_compared = voter->is_compared = TRUE;
      candidate->compared = refusal->candidate_index;
      voter->compared = refusal->voter_index;
    }
}

static void
add_lost_range (ElectorLogGrid *self, guint32 first, guint32 last)
{
  self->first_lost = self->first_lost == 0 ? first : MIN (self->first_lost, first);
  self->last_lost = MAX (self->last_lost, last);
}

static void
read_losses (ElectorLogGrid *self, const ElectorSafety *safety)
{
  const GArray *commits = safety->logs.commits;
  ElectorEntries log = { 0 };
  guint32 term = elector_safety_find_newest_log (safety, &log);

  for (guint i = commits->len; i > 0 && self->losses->len < MAX_LOSSES; i--)
    {
      const ElectorCommit *commit = &g_array_index (commits, ElectorCommit, i - 1);
      Loss loss = { commit->entries, elector_entries_count_common (commit->entries, log) };

      if (commit->term >= term || loss.n_kept == loss.entries.length)
        continue;
      g_array_append_val (self->losses, loss);
      add_lost_range (self, loss.n_kept + 1, loss.entries.length);
    }
}

static gboolean
has_in_sync_replicas (const ElectorLogGrid *self)
{
  return self->config != NULL && elector_protocol_get_commit_rule (self->config->protocol) == ELECTOR_COMMIT_IN_SYNC;
}

/* A write that was acknowledged before its commit can be lost although no commit is. */
static void
read_lost_writes (ElectorLogGrid *self)
{
  self->has_lost_writes = TRUE;
  for (guint i = 0; i < self->logs->writes->len; i++)
    {
      const ElectorLoggedWrite *write = &g_array_index (self->logs->writes, ElectorLoggedWrite, i);

      if (write->is_lost)
        add_lost_range (self, write->index, write->index);
    }
}

/* Reads the logs of a state, which is that of the trace at position and must outlive the grid. The grid of an algorithm
 * without a log has no rows. Free with elector_log_grid_clear(). */
void
elector_log_grid_init_for (ElectorLogGrid *self, const ElectorState *state, ElectorTrace *trace, guint position)
{
  guint32 newest_term = elector_state_get_newest_term (state);

  elector_log_grid_init (self);
  self->config = state->config;
  self->logs = &state->safety.logs;
  self->knows_commits = TRUE;
  self->has_rival_leaders = (state->safety.violated & ELECTOR_PROPERTY_BIT (TERM_LEADER)) != 0;
  if (!elector_protocol_shows_log (state->config->protocol))
    return;
  for (guint id = 1; id <= state->config->n_nodes; id++)
    if (elector_node_has_field (state->config, id, ELECTOR_FIELD_LOG_LENGTH))
      read_row (self, state, (ElectorNodeId) id, newest_term);
  if (self->rows->len == state->config->n_nodes) /* Nobody votes where a controller has no row. */
    read_refusals (self, trace, position, state->time);
  if (has_in_sync_replicas (self) && state->safety.has_early_writes
      && (state->safety.violated & ELECTOR_PROPERTY_BIT (WRITES)) != 0)
    read_lost_writes (self);
  if ((state->safety.violated & ELECTOR_PROPERTY_BIT (LEADER_COMPLETENESS)) != 0)
    read_losses (self, &state->safety);
}

/* Marks the entries of a focus, which may be NULL, and removes the marks that it hides. */
void
elector_log_grid_set_focus (ElectorLogGrid *self, const ElectorFocus *focus)
{
  self->focus = focus;
  for (guint i = 0; focus != NULL && i < self->rows->len; i++)
    {
      ElectorLogGridRow *row = &g_array_index (self->rows, ElectorLogGridRow, i);

      if (elector_focus_hides (focus, ELECTOR_HIDE_NEXT_INDEX))
        row->next_index = 0;
      if (elector_focus_hides (focus, ELECTOR_HIDE_COMPARISONS))
        row->is_compared = FALSE;
      for (guint k = 0; k < focus->n_entries; k++)
        row->is_marked |= focus->entries[k].node == row->node;
    }
}

/* Leaves only the entries and the roles, for a small picture. */
void
elector_log_grid_make_plain (ElectorLogGrid *self)
{
  self->is_plain = TRUE;
  for (guint i = 0; i < self->rows->len; i++)
    {
      ElectorLogGridRow *row = &g_array_index (self->rows, ElectorLogGridRow, i);

      row->overwritten = (ElectorEntries) { 0 };
      row->next_index = 0;
      row->is_compared = FALSE;
    }
}

void
elector_log_grid_clear (ElectorLogGrid *self)
{
  g_clear_pointer (&self->rows, g_array_unref);
  g_clear_pointer (&self->losses, g_array_unref);
  elector_entry_store_clear (&self->store);
}

/* --- Entries --- */

/* Returns the number of the write in the last entry of a log, or 0. Two leaders of one term can put different entries
 * at one index: each a write, or one of them the no-op with which it begins the term. It is then unknown which a log
 * has. */
static guint32
find_write (const ElectorLogGrid *self, ElectorEntries log)
{
  guint32 index = log.length;
  guint32 term = log.last->term;
  const ElectorLoggedWrite *write = elector_logs_find_write (self->logs, index, term);

  if (self->has_rival_leaders && log.last->first == index)
    return 0;
  for (guint i = 0; write != NULL && self->has_rival_leaders && i < self->logs->writes->len; i++)
    {
      const ElectorLoggedWrite *other = &g_array_index (self->logs->writes, ElectorLoggedWrite, i);

      if (other->term == term && other->node != write->node && other->index >= index)
        return 0;
    }
  return write != NULL ? write->number : 0;
}

/* Whether the writes set x. */
gboolean
elector_log_grid_has_x (const ElectorLogGrid *self)
{
  return self->logs != NULL && elector_protocol_stores_x (self->config->protocol);
}

static guint32
count_committed (const ElectorLogGrid *self, ElectorEntries log)
{
  if (self->logs != NULL)
    return elector_logs_count_committed (self->logs, log);
  return elector_entries_count_common (self->committed, log);
}

/* log is one of the grid's logs, present or overwritten. */
ElectorLogGridEntry
elector_log_grid_get_entry (const ElectorLogGrid *self, ElectorEntries log, guint32 index)
{
  ElectorLogGridEntry entry = { .term = elector_entries_get_term (log, index) };

  if (entry.term == 0)
    return entry;
  log = elector_entries_get_prefix (log, index);
  entry.is_committed = count_committed (self, log) == index;
  if (self->logs == NULL)
    return entry;
  entry.write = find_write (self, log);
  if (self->has_lost_writes && entry.write != 0)
    entry.is_lost = elector_logs_find_write (self->logs, index, entry.term)->is_lost;
  /* Only the first copy of a duplicated write sets x. */
  if (entry.write != 0 && elector_log_grid_has_x (self)
      && elector_logs_find_write (self->logs, index, entry.term)->is_repeated)
    entry.write = 0;
  for (guint i = 0; i < self->losses->len; i++)
    {
      const Loss *loss = &g_array_index (self->losses, Loss, i);

      entry.is_lost |= index > loss->n_kept && elector_entries_count_common (log, loss->entries) == index;
    }
  return entry;
}

/* Returns the entry that was most recently lost at an index; its term is 0 if there is none. */
ElectorLogGridEntry
elector_log_grid_get_lost (const ElectorLogGrid *self, guint32 index)
{
  for (guint i = 0; i < self->losses->len; i++)
    {
      const Loss *loss = &g_array_index (self->losses, Loss, i);

      if (index > loss->n_kept && index <= loss->entries.length)
        return elector_log_grid_get_entry (self, loss->entries, index);
    }
  for (guint i = self->has_lost_writes ? self->logs->writes->len : 0; i > 0; i--)
    {
      const ElectorLoggedWrite *write = &g_array_index (self->logs->writes, ElectorLoggedWrite, i - 1);

      if (write->is_lost && write->index == index)
        return (ElectorLogGridEntry) { .term = write->term, .write = write->number, .is_lost = TRUE };
    }
  return (ElectorLogGridEntry) { 0 };
}

/* Returns the number of the acknowledged write that another log has at an index beyond the end of a row, or 0. It would
 * be lost if that replica were appointed now. Where voters compare logs that cannot happen, so nothing is marked. */
guint32
elector_log_grid_get_missing (const ElectorLogGrid *self, const ElectorLogGridRow *row, guint32 index)
{
  if (index <= row->log.length || !has_in_sync_replicas (self))
    return 0;
  for (guint i = 0; i < self->rows->len; i++)
    {
      guint32 term = elector_entries_get_term (g_array_index (self->rows, ElectorLogGridRow, i).log, index);
      const ElectorLoggedWrite *write = term != 0 ? elector_logs_find_write (self->logs, index, term) : NULL;

      if (write != NULL && write->is_accepted && !write->is_lost)
        return write->number;
    }
  return 0;
}

/* --- In words --- */

/* Returns a translated, static text in the vocabulary of the grid's system. */
const char *
elector_log_grid_get_word (const ElectorLogGrid *self, const char *word)
{
  return self->config != NULL ? elector_vocabulary_get_word (self->config, word) : word;
}

/* The write is looked for among the last entries only, which are the ones that the grid shows. */
static void
describe_last_write (const ElectorLogGrid *self, ElectorEntries log, GString *text)
{
  for (guint32 back = 0; back < MIN (log.length, MAX_DESCRIBED) && elector_log_grid_has_x (self); back++)
    {
      guint32 x = elector_log_grid_get_entry (self, log, log.length - back).write;

      if (x != 0)
        {
          g_string_append_printf (text, _ ("; entry %u sets x = %u"), log.length - back, x);
          return;
        }
    }
}

/* Returns one node's log with its marks. */
char *
elector_log_grid_describe_row (const ElectorLogGrid *self, const ElectorLogGridRow *row)
{
  g_autofree char *terms = elector_describe_log (row->log);
  GString *text = g_string_new (NULL);
  guint32 n_committed = count_committed (self, row->log);

  g_string_append_printf (text, _ ("Node %s"), row->name);
  if (row->condition != ELECTOR_CONDITION_UP)
    g_string_append_printf (text, " (%s)", elector_condition_to_text (row->condition));
  else if (row->role != ELECTOR_ROLE_FOLLOWER)
    g_string_append_printf (text, " (%s)", elector_log_grid_get_word (self, elector_role_to_text (row->role)));
  g_string_append_printf (text, ": %s", terms);
  describe_last_write (self, row->log, text);
  if (n_committed > 0)
    g_string_append_printf (text, _ ("; committed up to index %u"), n_committed);
  if (elector_log_grid_get_missing (self, row, row->log.length + 1) != 0)
    g_string_append_printf (text, _ ("; lacks acknowledged writes from index %u"), row->log.length + 1);
  if (row->overwritten.length > 0)
    g_string_append_printf (text, _ ("; overwritten from index %u"), row->n_kept + 1);
  if (row->next_index > 0)
    g_string_append_printf (text, "; nextIndex %u", row->next_index);
  if (row->is_compared)
    g_string_append_printf (text, "; %s", C_ ("log entry", "compared for a vote"));
  g_string_append_c (text, '.');
  return self->config != NULL ? elector_vocabulary_reword (self->config, g_string_free (text, FALSE))
                              : g_string_free (text, FALSE);
}

/* Returns what the grid shows, for screen readers. */
char *
elector_log_grid_describe (const ElectorLogGrid *self)
{
  guint n_omitted = self->rows->len - MIN (self->rows->len, MAX_DESCRIBED);
  GString *text;

  if (self->rows->len == 0)
    return g_strdup (_ ("This algorithm keeps no log."));
  text = g_string_new (elector_log_grid_get_word (self, _ ("The terms of the entries in each log.")));
  if (self->first_lost != 0)
    {
      g_string_append_c (text, ' ');
      g_string_append_printf (text,
                              self->has_lost_writes ? _ ("Acknowledged writes are lost, beginning at index %u.")
                                                    : _ ("Committed entries are lost, beginning at index %u."),
                              self->first_lost);
    }
  for (guint i = 0; i + n_omitted < self->rows->len; i++)
    {
      g_autofree char *row = elector_log_grid_describe_row (self, &g_array_index (self->rows, ElectorLogGridRow, i));

      g_string_append_printf (text, " %s", row);
    }
  if (n_omitted > 0)
    {
      g_string_append (text, " … ");
      g_string_append_printf (text, g_dngettext (GETTEXT_PACKAGE, "and %u more node", "and %u more nodes", n_omitted),
                              n_omitted);
    }
  return g_string_free (text, FALSE);
}
