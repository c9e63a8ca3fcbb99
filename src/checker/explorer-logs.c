/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "explorer-logs.h"

#include "core/given.h"

#include <string.h>

#define BIT ELECTOR_PROPERTY_BIT

/* A node can commit in so many terms, and its log can gain so many runs. */
#define MAX_COMMIT_TERMS 8
#define MAX_NEW_RUNS 12

#define MAX_RUNS (ELECTOR_EXPLORER_MAX_TERM + 1)
#define N_POSITIONS 64

/* An index and a term in one word. */
#define TERM_BITS 8
#define TERM_MASK ((1U << TERM_BITS) - 1)
#define MAX_INDEX (G_MAXUINT32 >> TERM_BITS)

/* A packed log is its length, and the first index and the term of each run; the rest is zeros. The variables of a node
 * are its packed log, a term and a packed log for each commit, and a position and a term for each write. */
static guint32 *
get_log (const ElectorModel *model, const ElectorModelNode *node)
{
  return (guint32 *) (gpointer) ((guint8 *) node + model->logs.offset);
}

static guint32 *
get_commit (const ElectorModel *model, const ElectorModelNode *node, guint i)
{
  return get_log (model, node) + model->logs.n_words + (gsize) i * (model->logs.n_words + 1);
}

static guint32 *
get_writes (const ElectorModel *model, const ElectorModelNode *node)
{
  return get_commit (model, node, model->logs.n_commits);
}

static gboolean
checks (const ElectorModel *model, guint32 properties)
{
  return (model->search->properties & properties) != 0;
}

static guint
count_runs (ElectorEntries log)
{
  guint n = 0;

  for (const ElectorEntryRun *run = log.last; run != NULL; run = run->before)
    n++;
  return n;
}

void
elector_model_logs_plan (ElectorModel *model)
{
  const ElectorSearch *search = model->search;
  const ElectorGiven *given = search->config.given;
  guint last_term = elector_search_get_last_term (search);
  guint n_terms = last_term - MIN (search->first_term, last_term);
  gboolean keeps_writes = checks (model, BIT (WRITES)) && !elector_search_lists_messages (search);
  gboolean shows_log = elector_protocol_knows (search->config.protocol, ELECTOR_PROPERTY_LOG_MATCHING);
  guint n_runs = 0;
  guint n_words = 0;

  if (!keeps_writes && (!shows_log || !checks (model, ELECTOR_LOG_PROPERTIES | BIT (WRITES))))
    return;
  for (guint i = 0; i < model->n_nodes; i++)
    n_runs = MAX (n_runs, model->past != NULL ? count_runs (model->start_safety.nodes[i].log)
                          : given != NULL     ? given->nodes[i].n_runs
                                              : 0);
  model->logs.offset = model->node_size;
  model->logs.travel = elector_search_lists_messages (search);
  model->logs.n_words = 1 + MIN (n_runs + MIN (n_terms + 2, MAX_NEW_RUNS), MAX_RUNS);
  model->logs.n_commits = checks (model, BIT (LEADER_COMPLETENESS)) ? MIN (n_terms + 1, MAX_COMMIT_TERMS) : 0;
  model->logs.n_writes = keeps_writes ? ELECTOR_EXPLORER_MAX_FAULTS : 0;
  n_words = model->logs.n_words + model->logs.n_commits * (model->logs.n_words + 1) + model->logs.n_writes;
  model->node_size += (n_words * sizeof (guint32) + 7) / 8 * 8;
}

/* --- Packed logs --- */

static void
give_up (ElectorModel *model)
{
  g_atomic_int_set (&model->too_many, TRUE);
}

static void
pack (ElectorModel *model, ElectorEntries log, guint32 *words)
{
  guint n = count_runs (log);

  memset (words, 0, model->logs.n_words * sizeof *words);
  for (const ElectorEntryRun *run = log.last; run != NULL; run = run->before)
    {
      if (n >= model->logs.n_words || run->term > TERM_MASK || log.length > MAX_INDEX)
        {
          memset (words, 0, model->logs.n_words * sizeof *words);
          give_up (model);
          return;
        }
      words[n--] = run->first << TERM_BITS | run->term;
    }
  words[0] = log.length;
}

/* runs has room for all runs of a packed log, and holds those of the result. */
static ElectorEntries
unpack (const ElectorModel *model, const guint32 *words, ElectorEntryRun *runs)
{
  ElectorEntries log = { .length = words[0] };

  for (guint i = 1; i < model->logs.n_words && words[i] != 0; i++)
    {
      runs[i - 1] = (ElectorEntryRun) { log.last, words[i] >> TERM_BITS, words[i] & TERM_MASK };
      log.last = &runs[i - 1];
    }
  return log;
}

static ElectorEntries
store (const ElectorModel *model, const guint32 *words, ElectorEntryStore *into, ElectorNodeId author)
{
  ElectorEntries log = { 0 };

  for (guint i = 1; i < model->logs.n_words && words[i] != 0; i++)
    {
      gboolean is_last = i + 1 == model->logs.n_words || words[i + 1] == 0;

      log = elector_entry_store_extend (into, log, is_last ? words[0] : (words[i + 1] >> TERM_BITS) - 1,
                                        words[i] & TERM_MASK, author);
    }
  return log;
}

/* --- Steps --- */

/* Gives node, whose place is index, its log at the end of the run that the search begins with. */
void
elector_model_logs_begin (ElectorModel *model, ElectorModelNode *node, guint index)
{
  if (model->logs.offset == 0)
    return;
  if (model->start_safety.logs.is_unknown)
    give_up (model);
  pack (model, model->start_safety.nodes[index].log, get_log (model, node));
}

/* message is the one that the node is handling, or NULL. */
void
elector_model_logs_apply (ElectorModel *model, ElectorModelNode *node, const ElectorRecord *effect,
                          const ElectorModelMessage *message)
{
  ElectorNodeView view = { .status = { .term = node->term, .role = node->role } };
  ElectorNodeId sender = message != NULL ? message->message.from : ELECTOR_NO_NODE;
  ElectorLogs logs = { 0 };

  if (model->logs.offset == 0)
    return;
  if (!model->logs.travel && node->role != ELECTOR_ROLE_LEADER && (effect->code & ELECTOR_RECORD_EXACT) == 0)
    {
      model->logs.must_travel = TRUE;
      give_up (model);
      return;
    }
  elector_entry_store_copy (&logs.store, &model->start_safety.logs.store);
  view.log = store (model, get_log (model, node), &logs.store, effect->node);
  if (message != NULL)
    store (model, message->log, &logs.store, sender);
  pack (model, elector_logs_apply (&logs, &view, effect, sender), get_log (model, node));
  if (logs.is_unknown)
    give_up (model);
  elector_logs_clear (&logs);
}

void
elector_model_logs_attach (const ElectorModel *model, const ElectorModelNode *node, ElectorModelMessage *message)
{
  if (model->logs.offset != 0 && model->logs.travel && node->role == ELECTOR_ROLE_LEADER)
    memcpy (message->log, get_log (model, node), model->logs.n_words * sizeof (guint32));
}

/* Keeps a commit unless the node has made it before. One of the last term cannot matter to any leader. */
static void
remember_commit (ElectorModel *model, ElectorModelNode *node, ElectorEntries committed)
{
  ElectorEntryRun runs[MAX_RUNS];

  if (node->term >= elector_search_get_last_term (model->search))
    return;
  for (guint i = 0; i < model->logs.n_commits; i++)
    {
      guint32 *commit = get_commit (model, node, i);
      ElectorEntries known = unpack (model, commit + 1, runs);
      guint32 common = elector_entries_count_common (known, committed);

      if (common == committed.length && commit[0] <= node->term)
        return;
      if (known.length == 0 || (commit[0] == node->term && common == known.length))
        {
          commit[0] = node->term;
          pack (model, committed, commit + 1);
          return;
        }
    }
  give_up (model);
}

guint
elector_model_logs_commit (ElectorModel *model, ElectorModelNode *node, guint32 index)
{
  ElectorEntryRun runs[MAX_RUNS];
  ElectorEntries committed;

  if (model->logs.offset == 0)
    return 0;
  committed = elector_entries_get_prefix (unpack (model, get_log (model, node), runs), index);
  model->committed |= committed.length > 0;
  if (model->logs.n_commits > 0 && committed.length > 0)
    remember_commit (model, node, committed);
  if (!checks (model, BIT (COMMIT_MAJORITY)))
    return 0;
  if (committed.length >= ELECTOR_MODEL_EVENT_COMMITS)
    give_up (model);
  return committed.length % ELECTOR_MODEL_EVENT_COMMITS;
}

/* Position 0 is a write that bypasses the log. Its place depends on what other nodes had written when this one became
 * leader, which no history of a single node can express. The search then has to fall back to a list of messages. */
void
elector_model_logs_accept (ElectorModel *model, ElectorModelNode *node, guint position)
{
  guint32 *writes = NULL;
  guint n = 0;

  if (model->logs.n_writes == 0)
    return;
  writes = get_writes (model, node);
  while (n < model->logs.n_writes && writes[n] != 0)
    n++;
  if (position == 0 || n == model->logs.n_writes)
    give_up (model);
  else
    writes[n] = position << TERM_BITS | node->term;
}

/* --- Properties --- */

static guint64
mark_words (const guint32 *words, gsize n, guint64 mark)
{
  for (gsize i = 0; i < n; i++)
    if (words[i] != 0)
      mark = elector_numbering_mix (mark ^ ((guint64) (i + 1) << 32 | words[i]));
  return mark;
}

ElectorModelLogMarks
elector_model_logs_get_marks (const ElectorModel *model, const ElectorModelNode *node)
{
  gboolean leads = node->role == ELECTOR_ROLE_LEADER && checks (model, BIT (LEADER_COMPLETENESS) | BIT (WRITES));
  ElectorModelLogMarks marks = { 0 };
  const guint32 *history = NULL;

  if (model->logs.offset == 0)
    return marks;
  if (leads || checks (model, BIT (COMMIT_MAJORITY) | BIT (LOG_MATCHING)))
    marks.log = mark_words (get_log (model, node), model->logs.n_words, leads ? node->term + 2 : 1);
  history = get_commit (model, node, 0);
  marks.history = mark_words (history, (gsize) (get_writes (model, node) - history) + model->logs.n_writes, 0);
  return marks;
}

static gboolean
has_complete_leaders (const ElectorModel *model, const guint16 *words, ElectorClusterView view)
{
  const GArray *past = model->start_safety.logs.commits;
  ElectorWitness witness;

  view.n_commits = 1;
  for (guint i = 0; i < model->n_nodes; i++)
    for (guint k = 0; k < model->logs.n_commits; k++)
      {
        const guint32 *packed = get_commit (model, elector_model_get_node (model, words, i), k);
        ElectorEntryRun runs[MAX_RUNS];
        ElectorCommit commit = { unpack (model, packed + 1, runs), packed[0], (ElectorNodeId) (i + 1) };

        if (commit.entries.length == 0)
          break;
        view.commits = &commit;
        if (!elector_property_holds (ELECTOR_PROPERTY_LEADER_COMPLETENESS, &view, &witness))
          return FALSE;
      }
  view.commits = past != NULL ? (gconstpointer) past->data : NULL;
  view.n_commits = past != NULL ? past->len : 0;
  return elector_property_holds (ELECTOR_PROPERTY_LEADER_COMPLETENESS, &view, &witness);
}

/* The accepted writes are with the client, if there is one, or else with the nodes. */
static gboolean
keeps_writes (const ElectorModel *model, const guint16 *words, ElectorClusterView view)
{
  const ElectorModelClient *client = model->logs.n_writes == 0 ? elector_model_get_client (model, words) : NULL;
  ElectorLoggedWrite writes[N_POSITIONS];
  guint64 taken = 0;
  ElectorWitness witness;

  G_STATIC_ASSERT (ELECTOR_EXPLORER_MAX_NODES * ELECTOR_EXPLORER_MAX_FAULTS <= N_POSITIONS);
  view.overwritten.b = client != NULL && client->lost;
  for (guint64 left = client != NULL && model->logs.offset != 0 ? client->written : 0; left != 0; left &= left - 1)
    {
      guint i = (guint) __builtin_ctzll (left);

      if (client->terms[i] != 0)
        writes[view.n_writes++] =
            (ElectorLoggedWrite) { .index = model->first_position + i + 1, .term = client->terms[i], .is_accepted = 1 };
    }
  for (guint i = 0; i < model->n_nodes && model->logs.n_writes > 0; i++)
    {
      const guint32 *own = get_writes (model, elector_model_get_node (model, words, i));

      for (guint k = 0; k < model->logs.n_writes && own[k] != 0; k++)
        {
          guint64 position = G_GUINT64_CONSTANT (1) << ((own[k] >> TERM_BITS) - 1);

          view.overwritten.b += (taken & position) != 0;
          taken |= position;
          writes[view.n_writes++] = (ElectorLoggedWrite) { .index = model->first_position + (own[k] >> TERM_BITS),
                                                           .term = own[k] & TERM_MASK,
                                                           .is_accepted = 1 };
        }
    }
  view.writes = writes;
  return elector_property_holds (ELECTOR_PROPERTY_WRITES, &view, &witness);
}

static void
add_logs (const ElectorModel *model, const guint16 *words, ElectorNodeView *nodes, ElectorEntryRun (*runs)[MAX_RUNS])
{
  for (guint i = 0; i < model->n_nodes && model->logs.offset != 0; i++)
    nodes[i].log = unpack (model, get_log (model, elector_model_get_node (model, words, i)), runs[i]);
}

guint32
elector_model_logs_judge (const ElectorModel *model, const guint16 *words, const ElectorNodeView *nodes)
{
  ElectorEntryRun runs[ELECTOR_EXPLORER_MAX_NODES][MAX_RUNS];
  ElectorNodeView with_logs[ELECTOR_EXPLORER_MAX_NODES];
  ElectorClusterView view = { .nodes = with_logs, .n_nodes = model->n_nodes };
  ElectorWitness witness;
  guint32 violated = 0;

  memcpy (with_logs, nodes, model->n_nodes * sizeof *nodes);
  add_logs (model, words, with_logs, runs);
  if (checks (model, BIT (WRITES)) && !keeps_writes (model, words, view))
    violated |= BIT (WRITES);
  if (checks (model, BIT (LEADER_COMPLETENESS)) && !has_complete_leaders (model, words, view))
    violated |= BIT (LEADER_COMPLETENESS);
  if (checks (model, BIT (LOG_MATCHING)) && !elector_property_holds (ELECTOR_PROPERTY_LOG_MATCHING, &view, &witness))
    violated |= BIT (LOG_MATCHING);
  return violated;
}

gboolean
elector_model_logs_commits_early (const ElectorModel *model, const guint16 *words, guint node, guint index)
{
  ElectorEntryRun runs[ELECTOR_EXPLORER_MAX_NODES][MAX_RUNS];
  ElectorNodeView nodes[ELECTOR_EXPLORER_MAX_NODES];
  ElectorClusterView view = { .nodes = nodes, .n_nodes = model->n_nodes, .committer = (ElectorNodeId) (node + 1) };
  ElectorWitness witness;

  add_logs (model, words, nodes, runs);
  nodes[node].commit = index;
  return !elector_property_holds (ELECTOR_PROPERTY_COMMIT_MAJORITY, &view, &witness);
}
