/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Chooses the steps that the account of a failure shows. */

#include "core/needs.h"
#include "core/stores.h"
#include "trace/account-private.h"
#include "trace/causes.h"

#include <string.h>

/* A longer account leaves out steps, the least important and oldest first. The senders of the messages
 * that it shows may then make it half as long again. */
#define MAX_STEPS 36
#define MAX_STEPS_OF_LIVENESS 20

/* Lost messages are shown in addition. */
#define MAX_LOSSES 4

/* How many steps a chain of messages is followed back from a step that is shown for its own sake. */
#define MAX_SENDERS 4

/* How many messages of a flood's fork are shown to arrive. */
#define MAX_ARRIVALS 4

typedef ElectorRunStep Step;

/* Returns the last record by which a step sets a value that is a set of replicas, or NULL. */
static const ElectorRecord *
find_set (const Teller *self, const Step *step, guint value)
{
  for (guint i = step->end; i-- > step->position && self->config->protocol->values[value].kind == ELECTOR_VALUE_NODES;)
    {
      const ElectorRecord *record = elector_trace_get_record (self->steps->trace, i);

      if (record->kind == ELECTOR_RECORD_VALUE && record->detail == value)
        return record;
    }
  return NULL;
}

/* Likewise, if the set ends up different. Only the sets of the controller and of a leader decide anything. */
const ElectorRecord *
elector_account_find_set_change (const Teller *self, const Step *step, guint value)
{
  const ElectorRecord *after = find_set (self, step, value);
  const ElectorRecord *before = NULL;

  if (after == NULL
      || !(elector_config_is_controller (self->config, step->node) || step->after.status.role == ELECTOR_ROLE_LEADER))
    return NULL;
  for (const Step *other = step->previous; other != NULL && before == NULL; other = other->previous)
    before = find_set (self, other, value);
  return after->a != (before != NULL ? before->a : 0) ? after : NULL;
}

static gboolean
changes_sets (const Teller *self, const Step *step)
{
  for (guint i = 0; i < ELECTOR_MAX_VALUES; i++)
    if (elector_account_find_set_change (self, step, i) != NULL)
      return TRUE;
  return FALSE;
}

/* Whether a node answers one of the reads that conflict. */
static gboolean
is_reader (const Teller *self, ElectorNodeId node)
{
  for (guint i = 0; i < self->operations->len; i++)
    {
      const ElectorOperationSteps *operation = &g_array_index (self->operations, ElectorOperationSteps, i);

      if (!operation->is_write && operation->answer->node == node)
        return TRUE;
    }
  return FALSE;
}

/* The messages of Raft matter through what they change. So do those of a lease, which polls. Those of other algorithms
 * are all that there is to see. Raft's safety does not depend on whom a follower follows, or on what it knows to be
 * committed, but its answer to a read may. */
static gboolean
has_news (const Teller *self, const Step *step)
{
  if (!self->is_raft)
    return elector_run_step_changes_status (step) || elector_run_step_changes_data (step) || changes_sets (self, step)
           || (step->has_sent_news && elector_protocol_elects (self->config->protocol));
  if (self->is_safety && step->before.status.role == ELECTOR_ROLE_FOLLOWER
      && step->after.status.role == ELECTOR_ROLE_FOLLOWER && step->head.kind == ELECTOR_RECORD_DELIVER)
    return step->has_voted || elector_run_step_forgets_vote (step)
           || step->before.status.term != step->after.status.term
           || (self->tells_logs && elector_run_step_changes_log (step))
           || (is_reader (self, step->node) && elector_run_step_changes_data (step));
  return elector_run_step_changes_status (step) || (self->tells_logs && elector_run_step_changes_data (step));
}

/* In a held run, deliveries and timeouts are faults too, but they are only the order of its events. */
static gboolean
is_disturbance (const Step *step)
{
  ElectorRecordKind kind = (ElectorRecordKind) step->head.kind;

  return elector_record_is_fault (&step->head) && kind != ELECTOR_RECORD_DELIVER && kind != ELECTOR_RECORD_FIRE
         && kind != ELECTOR_RECORD_HOLD;
}

static gboolean
is_lock (const Teller *self)
{
  return elector_protocol_is_lease (self->config->protocol);
}

static void
add (Teller *self, const Step *step, Weight weight)
{
  if (step != NULL)
    self->weights[step->index] = (guint8) MAX (self->weights[step->index], weight);
}

static const Step *
find_last_news (const Teller *self, const Step *step)
{
  while (step != NULL && !has_news (self, step))
    step = step->previous;
  return step;
}

static gboolean
is_reply (const Step *step)
{
  return step->head.kind == ELECTOR_RECORD_DELIVER && step->source != NULL
         && step->source->head.kind == ELECTOR_RECORD_DELIVER && step->source->head.peer == step->node;
}

/* A node that wins, or a leader that commits, has counted replies that changed nothing visible. These are the first one
 * of each node that could count: a reply to its requests, or one from a log that was long enough. */
static void
add_counted_replies (Teller *self, const Step *step)
{
  gboolean wins = elector_run_step_wins (step);
  g_autofree const Step **first = g_new0 (const Step *, self->config->n_nodes + 1);

  for (const Step *other = step; other != NULL && other->before.status.term == step->after.status.term
                                 && (wins || other->before.log.length >= step->after.commit);
       other = other->previous)
    if (elector_steps_is_receipt (self->steps, other) && !elector_steps_is_rejection (self->steps, other)
        && is_reply (other)
        && (wins
            || (other->before.status.role == ELECTOR_ROLE_LEADER
                && other->source->after.log.length >= step->after.commit)))
      first[other->head.peer] = other;
  for (guint node = 1; node <= self->config->n_nodes; node++)
    if (step->head.kind != ELECTOR_RECORD_DELIVER || node != step->head.peer)
      add (self, first[node], MINOR);
}

/* The reply that completes a quorum follows others, which have changed nothing visible. These are one of each other
 * node since a step: its reply to the same request, or else its latest. */
static void
add_quorum (Teller *self, const Step *last, const Step *since)
{
  g_autofree const Step **replies = g_new0 (const Step *, self->config->n_nodes + 1);

  for (const Step *step = last->previous; step != NULL && step->index > since->index; step = step->previous)
    if (is_reply (step) && step->head.detail == last->head.detail && step->head.peer != last->head.peer
        && (replies[step->head.peer] == NULL || step->source->source == last->source->source))
      replies[step->head.peer] = step;
  for (guint node = 1; node <= self->config->n_nodes; node++)
    add (self, replies[node], MINOR);
}

/* An operation may take several rounds of messages, each with a quorum. */
static void
add_operation (Teller *self, const ElectorOperationSteps *operation)
{
  add (self, operation->request, KEY);
  add (self, operation->answer, KEY);
  for (const Step *step = operation->answer; step != NULL && step->index > operation->request->index;
       step = step->source)
    if (is_reply (step) && step->node == operation->answer->node)
      add_quorum (self, step, operation->request);
}

/* A message is late if its sender has changed since it sent it. The reader must then see when that was. */
static gboolean
is_late (const Teller *self, const Step *step)
{
  for (guint i = step->source->index + 1; i < step->index; i++)
    {
      const Step *other = elector_steps_get (self->steps, i);

      if (other->node == step->source->node
          && (elector_run_step_changes_status (other) || elector_run_step_changes_log (other)))
        return TRUE;
    }
  return FALSE;
}

/* A step depends on its cause, as Why? finds it, and on the step that last changed its node. */
static void
add_causes (Teller *self, const Step *step)
{
  gboolean is_leader = step->after.status.role == ELECTOR_ROLE_LEADER;
  guint cause = ELECTOR_NO_RECORD;

  if (has_news (self, step))
    add (self, step, elector_run_step_wins (step) ? MAJOR : MINOR);
  if (step->source != NULL && self->weights[step->index] == KEY)
    add (self, step->source, has_news (self, step->source) || is_late (self, step) ? MAJOR : ROUTINE);
  else if (step->source != NULL)
    add (self, step->source, self->weights[step->index] > ROUTINE && is_late (self, step) ? MINOR : ROUTINE);
  else if (step->head.kind == ELECTOR_RECORD_TIMER && self->weights[step->index] > ROUTINE)
    cause = elector_cause_find (self->steps->trace, step->position);
  if (cause < step->position)
    add (self, elector_steps_find (self->steps, cause), ROUTINE);
  add (self, find_last_news (self, step->previous), ROUTINE);
  if (self->is_raft && is_leader
      && (elector_run_step_wins (step) || (self->tells_logs && step->after.commit > step->before.commit)))
    add_counted_replies (self, step);
}

/* Adds the last change of each node that the violation is about. Without a witness, those are all. */
static void
add_witnesses (Teller *self, ElectorProperty property)
{
  const ElectorSafety *final = &self->steps->final;
  gboolean has_witness =
      self->is_safety && (final->violated >> property & 1) != 0 && property != ELECTOR_PROPERTY_COMMIT_MAJORITY;
  g_autofree gboolean *is_done = g_new0 (gboolean, self->config->n_nodes + 1);
  gboolean is_last = TRUE;

  for (guint i = self->steps->items->len; i-- > 0;)
    {
      const Step *step = elector_steps_get (self->steps, i);

      if (is_disturbance (step))
        add (self, step, MAJOR);
      if (step->head.kind == ELECTOR_RECORD_READ && property == ELECTOR_PROPERTY_LINEARIZABLE)
        add (self, step, MINOR);
      if (step->node == ELECTOR_NO_NODE || is_done[step->node]
          || !(has_news (self, step) || (is_last && elector_run_step_changes_data (step))))
        continue;
      is_done[step->node] = TRUE;
      if (is_last || !has_witness || step->node == final->violations[property].node
          || step->node == final->violations[property].peer)
        add (self, step, is_last ? KEY : MINOR);
      is_last = FALSE;
    }
}

/* A node that stays without a leader is waiting for something. A message that it has received since its status last
 * changed may be why, so the last one of each type is shown. */
static void
add_last_receipts (Teller *self)
{
  const ElectorProtocol *protocol = self->config->protocol;
  g_autofree gboolean *is_done = g_new0 (gboolean, self->config->n_nodes + 1);
  g_autofree guint64 *shown = g_new0 (guint64, self->config->n_nodes + 1);

  for (guint i = self->steps->items->len; i-- > 0;)
    {
      const Step *step = elector_steps_get (self->steps, i);
      guint64 type = G_GUINT64_CONSTANT (1) << step->head.detail % 64;
      const ElectorStatus *end = NULL;

      if (step->node == ELECTOR_NO_NODE || is_done[step->node])
        continue;
      end = &self->steps->final.nodes[step->node - 1].status;
      is_done[step->node] =
          elector_run_step_changes_status (step) || !elector_status_is_up (end) || end->leader != ELECTOR_NO_NODE;
      if (is_done[step->node] || step->head.kind != ELECTOR_RECORD_DELIVER
          || ((protocol->quiet_messages | shown[step->node]) & type) != 0)
        continue;
      add (self, step, MAJOR);
      shown[step->node] |= type;
    }
}

/* Whether a step only goes round in a cycle, as that of a candidate who times out again, or a store that renews a
 * lease. The safety of an election depends on each of its messages, so there only a timeout can be idle, and only if no
 * step that is shown receives what it sends. */
static gboolean
may_be_idle (const Teller *self, const Step *step, const gboolean *is_source)
{
  return self->weights[step->index] == MINOR && !elector_run_step_changes_data (step) && !changes_sets (self, step)
         && (!self->is_safety || is_lock (self) || (step->source == NULL && !is_source[step->index]));
}

/* Of the idle steps of one kind between two important steps, keeps the first and the last. */
static void
fold_repetitions (Teller *self)
{
  guint n_steps = self->steps->items->len;
  g_autofree gboolean *is_source = g_new0 (gboolean, n_steps);
  g_autoptr (GHashTable) latest = g_hash_table_new_full (g_int64_hash, g_int64_equal, g_free, NULL);

  for (guint i = 0; i < n_steps; i++)
    if (self->weights[i] > ROUTINE && elector_steps_get (self->steps, i)->source != NULL)
      is_source[elector_steps_get (self->steps, i)->source->index] = TRUE;
  for (guint i = 0; i < n_steps; i++)
    {
      const Step *step = elector_steps_get (self->steps, i);
      guint64 kind = (guint64) step->node << 48 | (guint64) step->head.peer << 32 | (guint64) step->head.detail << 16
                     | (guint64) step->head.kind << 8 | step->after.status.role;
      gpointer previous = NULL;
      gboolean is_repeated = FALSE;

      if (self->weights[i] >= MAJOR)
        g_hash_table_remove_all (latest);
      if (!may_be_idle (self, step, is_source))
        continue;
      is_repeated = g_hash_table_lookup_extended (latest, &kind, NULL, &previous);
      if (previous != NULL)
        self->weights[((const Step *) previous)->index] = REPEATED;
      g_hash_table_insert (latest, g_memdup2 (&kind, sizeof kind), is_repeated ? (gpointer) step : NULL);
    }
}

/* Whether exactly one node leads after some steps, and all others follow it. The candidates of a lock need not know. */
static gboolean
has_settled (const Teller *self, guint n_steps)
{
  g_autofree ElectorStatus *statuses = g_new0 (ElectorStatus, self->config->n_nodes + 1);
  guint n_leaders = 0;
  gboolean agrees = TRUE;

  for (guint i = 0; i < n_steps; i++)
    statuses[elector_steps_get (self->steps, i)->node] = elector_steps_get (self->steps, i)->after.status;
  for (guint node = 1; node <= self->config->n_nodes; node++)
    {
      n_leaders += statuses[node].role == ELECTOR_ROLE_LEADER;
      agrees &= statuses[statuses[node].leader].role == ELECTOR_ROLE_LEADER;
    }
  return n_leaders == 1 && (agrees || is_lock (self));
}

/* Returns the index of the first step after the start-up, or 0. If the cluster works at the first fault, the start-up
 * lasts until then. Otherwise it ends with the first leader, provided that another fault follows. A fault at the time 0
 * is part of the setup, like the delay of a link. A client's write counts as a fault, because it is no routine. */
static guint
find_end_of_start_up (const Teller *self)
{
  guint after_win = 0;
  guint n_faults = 0;

  for (guint i = 0; i < self->steps->items->len; i++)
    {
      const Step *step = elector_steps_get (self->steps, i);

      if (after_win == 0 && elector_run_step_wins (step))
        after_win = i + 1;
      if (!(is_disturbance (step) || step->head.kind == ELECTOR_RECORD_WRITE) || step->head.time == 0)
        continue;
      if (n_faults++ == 0 && has_settled (self, i))
        return i;
      if (n_faults > 1 && after_win > 0)
        return after_win;
    }
  return 0;
}

/* All that matters of the start-up is its faults, and who leads after it. That does not hold for the safety of an
 * election, which depends on old votes and entries, nor for the history of a waiting candidate. */
static void
fold_start_up (Teller *self)
{
  gboolean has_leader = FALSE;

  if (self->is_safety ? !is_lock (self) : self->lacks_holder)
    return;
  self->start_up = find_end_of_start_up (self);
  for (guint i = self->start_up; i-- > 0;)
    {
      const Step *step = elector_steps_get (self->steps, i);
      gboolean is_last_win = !has_leader && elector_run_step_wins (step);

      has_leader |= is_last_win;
      if (self->weights[i] < KEY && !is_last_win && !is_disturbance (step))
        self->weights[i] = UNRELATED;
    }
}

static guint
count_shown (const Teller *self)
{
  guint n = 0;

  for (guint i = 0; i < self->steps->items->len; i++)
    n += self->weights[i] > REPEATED;
  return n;
}

/* Returns the index of the first step after the last one that a holder of the lease took. */
static guint
find_gap (const Teller *self)
{
  guint i = self->steps->items->len;

  while (i > 0 && !elector_status_leads (&elector_steps_get (self->steps, i - 1)->before.status))
    i--;
  return i;
}

static gboolean
is_receipt_from (const Step *step, guint sender)
{
  return step->head.kind == ELECTOR_RECORD_DELIVER && step->source != NULL && step->head.peer == sender;
}

static gboolean
may_be_store (const Teller *self, guint node)
{
  return elector_config_is_server (self->config, node) || elector_config_list_servers (self->config).n == 0;
}

/* Shows a step however long the account is. */
static void
show (Teller *self, const Step *step, gboolean *is_omitted)
{
  add (self, step, KEY);
  is_omitted[step->index] = FALSE;
}

/* Whether a candidate of a lock receives the answer to a keep-alive. That is a request sent by a timer, whose answer
 * only moves a deadline: it sets another timer or, if the program declares it routine, an attribute. */
static gboolean
is_kept_alive (const Teller *self, const Step *step)
{
  const ElectorProtocol *protocol = self->config->protocol;
  const Step *poll = step->source != NULL ? step->source->source : NULL;

  if (elector_protocol_elects (protocol) || protocol->script == NULL || poll == NULL || poll->node != step->node
      || poll->head.kind != ELECTOR_RECORD_TIMER || elector_run_step_changes_status (step)
      || elector_steps_is_rejection (self->steps, step))
    return FALSE;
  for (guint i = step->position; i < step->end; i++)
    {
      const ElectorRecord *record = elector_trace_get_record (self->steps->trace, i);

      if (record->kind == ELECTOR_RECORD_SET_TIMER && record->detail != poll->head.detail)
        return TRUE;
    }
  return step->assignments != NULL && (protocol->quiet_messages >> step->head.detail & 1) != 0;
}

/* Returns, as bits, the types of the keep-alives and of their answers. */
static guint64
list_keep_alives (const Teller *self)
{
  guint64 types = 0;

  for (guint i = 0; i < self->steps->items->len; i++)
    {
      const Step *step = elector_steps_get (self->steps, i);

      if (is_kept_alive (self, step))
        types |= G_GUINT64_CONSTANT (1) << step->head.detail | G_GUINT64_CONSTANT (1) << step->source->head.detail;
    }
  return types;
}

typedef struct
{
  const Step *attempt; /* the last step in which a candidate sent a request */
  const Step *request; /* the last one in which a store received one */
  const Step *answer;  /* the last one in which the candidate heard from a store */
} Exchange;

/* Looks at the steps from first on, except for answered keep-alives of the skipped types. */
static Exchange
find_last_exchange (const Teller *self, ElectorNodeId candidate, guint first, guint64 skipped)
{
  Exchange last = { 0 };

  for (guint i = first; i < self->steps->items->len; i++)
    {
      const Step *step = elector_steps_get (self->steps, i);

      if (step->head.kind == ELECTOR_RECORD_DELIVER && (skipped >> step->head.detail & 1) != 0
          && (step->node == candidate ? is_kept_alive (self, step) : step->has_sent))
        continue;
      if (step->node == candidate && step->has_sent)
        last.attempt = step;
      if (step->node == candidate && is_receipt_from (step, step->head.peer) && may_be_store (self, step->head.peer))
        last.answer = step;
      if (is_receipt_from (step, candidate) && may_be_store (self, step->node))
        last.request = step;
    }
  return last;
}

/* A lock that stays without a holder does so in steps that change nothing. What explains it is what a candidate last
 * asked, and was told, since the last holder. These steps are therefore shown:
 *   its last answer, and the step in which the request for it arrived;
 *   its last request that arrived, if that got no answer;
 *   if none arrived, the last step in which it sent one.
 * A keep-alive that succeeds explains nothing, so any other exchange takes its place, however old. */
static void
show_last_exchange (Teller *self, ElectorNodeId candidate, gboolean *is_omitted)
{
  Exchange last = find_last_exchange (self, candidate, find_gap (self), 0);
  Exchange other = find_last_exchange (self, candidate, 0, list_keep_alives (self));

  if (last.answer != NULL && is_kept_alive (self, last.answer) && other.answer != NULL && other.request != NULL)
    last = other;
  if (last.answer != NULL)
    {
      show (self, last.answer, is_omitted);
      show (self, last.answer->source, is_omitted);
    }
  if (last.request == NULL && last.attempt != NULL)
    show (self, last.attempt, is_omitted);
  if (last.request != NULL && (last.answer == NULL || !last.request->has_sent))
    show (self, last.request, is_omitted);
}

/* Returns these steps since a candidate last started:
 *   each message that it got from a store, even if it ignored it;
 *   each of its requests that a store did not answer;
 *   each timer that changed its state.
 * A successful keep-alive counts only if it causes a request, or follows such a timer that sent nothing: a deadline. */
static GPtrArray *
list_history (const Teller *self, ElectorNodeId candidate)
{
  GPtrArray *history = g_ptr_array_new ();
  gboolean has_timed_out = FALSE;

  for (guint i = 0; i < self->steps->items->len; i++)
    {
      const Step *step = elector_steps_get (self->steps, i);
      gboolean counts = FALSE;

      if (step->node != candidate)
        counts = is_receipt_from (step, candidate) && may_be_store (self, step->node) && !step->has_sent;
      else if (step->head.kind == ELECTOR_RECORD_RECOVER)
        g_ptr_array_set_size (history, 0);
      else if (step->head.kind == ELECTOR_RECORD_TIMER || step->head.kind == ELECTOR_RECORD_FIRE)
        counts = elector_run_step_changes_status (step) || (step->assignments != NULL && *step->assignments != NULL);
      else if (is_receipt_from (step, step->head.peer) && may_be_store (self, step->head.peer))
        counts = step->has_sent || has_timed_out || !is_kept_alive (self, step);
      if (!counts)
        continue;
      g_ptr_array_add (history, (gpointer) step);
      has_timed_out = step->source == NULL && !step->has_sent;
    }
  return history;
}

/* A race or an ignored answer may lie long before the last exchange. So a candidate's history is shown too, and with
 * each answer the step that sent it. Of like steps, such as those of polling, only the first and the last are shown. */
static void
show_history (Teller *self, ElectorNodeId candidate, gboolean *is_omitted)
{
  g_autoptr (GPtrArray) history = list_history (self, candidate);

  for (guint pass = 0; pass < 2; pass++)
    {
      g_autoptr (GHashTable) seen = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);

      for (guint i = 0; i < history->len; i++)
        {
          const Step *step = history->pdata[pass == 0 ? i : history->len - 1 - i];

          add (self, step, REPEATED);
          if (!g_hash_table_add (seen, elector_account_classify_step (self, step)))
            continue;
          show (self, step, is_omitted);
          if (step->node == candidate && step->source != NULL)
            show (self, step->source, is_omitted);
        }
    }
}

/* If the stores are unknown, a candidate is a node that has sent a message other than in reply to one. */
gboolean
elector_account_is_waiting_candidate (const Teller *self, guint node)
{
  gboolean is_candidate = FALSE;

  if (!self->lacks_holder || elector_config_is_server (self->config, node)
      || !elector_status_is_up (&self->steps->final.nodes[node - 1].status))
    return FALSE;
  is_candidate = !may_be_store (self, node);
  for (guint i = 0; i < self->steps->items->len && !is_candidate; i++)
    {
      const Step *step = elector_steps_get (self->steps, i);

      is_candidate = step->node == node && step->has_sent && step->head.kind != ELECTOR_RECORD_DELIVER;
    }
  return is_candidate;
}

/* Returns the index of the step since which a store has named its present owner. A restart does not count. */
static guint
find_grant (const Teller *self, ElectorNodeId store, ElectorNodeId owner)
{
  for (guint i = self->steps->items->len; i-- > 0;)
    {
      const Step *step = elector_steps_get (self->steps, i);

      if (step->node == store && step->head.kind != ELECTOR_RECORD_RECOVER && step->before.status.leader != owner
          && step->after.status.leader == owner)
        return i;
    }
  return 0;
}

/* If a store names an owner that does not hold the lock, the reason is in that node's own state. These steps of the
 * owner are therefore shown:
 *   for each attribute, the last one that changed it, so that a deadline which each renewal moves hides nothing;
 *   each one since the grant that prints a remark, unless it only repeats an earlier one. */
static void
show_owner (Teller *self, ElectorNodeId store, gboolean *is_omitted)
{
  ElectorNodeId owner = self->steps->final.nodes[store - 1].status.leader;
  g_autoptr (GHashTable) last_changes = g_hash_table_new (g_str_hash, g_str_equal);
  g_autoptr (GHashTable) remarks = g_hash_table_new (NULL, NULL);
  guint grant = find_grant (self, store, owner);
  GHashTableIter iter;
  gpointer change = NULL;

  for (guint i = 0; i < self->steps->items->len && owner != ELECTOR_NO_NODE; i++)
    {
      const Step *step = elector_steps_get (self->steps, i);

      if (step->node != owner)
        continue;
      for (char **name = step->assignments; name != NULL && *name != NULL; name += 2)
        if (step->head.kind != ELECTOR_RECORD_BOOT)
          g_hash_table_insert (last_changes, *name, (gpointer) step);
      for (guint position = step->position; position < step->end && i > grant; position++)
        {
          const ElectorRecord *record = elector_trace_get_record (self->steps->trace, position);

          if (record->kind == ELECTOR_RECORD_REMARK && g_hash_table_add (remarks, GUINT_TO_POINTER (record->a)))
            show (self, step, is_omitted);
        }
    }
  g_hash_table_iter_init (&iter, last_changes);
  while (g_hash_table_iter_next (&iter, NULL, &change))
    show (self, change, is_omitted);
}

/* A node that does not lead and has no timer waits for a message, which may never come. If that can explain a lack of
 * progress, returns the step in which its last timer fired or was stopped, or in which it started without one.
 * Outside Raft, a node may well wait so while it has a live leader, or in an algorithm that uses no timers. */
const Step *
elector_account_find_loss_of_timers (const Teller *self, ElectorNodeId node)
{
  const ElectorNodeView *nodes = self->steps->final.nodes;
  const ElectorStatus *status = &nodes[node - 1].status;
  const ElectorTime *deadlines = elector_trace_get_end (self->steps->trace)->nodes[node - 1].deadlines;
  const Step *loss = NULL;
  guint64 running = 0;
  gboolean uses_timers = self->is_raft;

  if (self->is_safety || !elector_protocol_elects (self->config->protocol) || !elector_status_is_up (status)
      || status->role == ELECTOR_ROLE_LEADER
      || (!self->is_raft && status->leader != ELECTOR_NO_NODE
          && elector_status_is_up (&nodes[status->leader - 1].status)))
    return NULL;
  for (guint timer = 0; timer < self->config->protocol->timers.length; timer++)
    if (deadlines[timer] != ELECTOR_NEVER)
      return NULL;
  for (guint i = 0; i < self->steps->items->len; i++)
    {
      const Step *step = elector_steps_get (self->steps, i);

      if (step->node != node)
        continue;
      if (step->head.kind == ELECTOR_RECORD_BOOT || step->head.kind == ELECTOR_RECORD_RECOVER)
        running = 0;
      if (running != 0 || step->head.kind == ELECTOR_RECORD_BOOT || step->head.kind == ELECTOR_RECORD_RECOVER)
        loss = step;
      for (guint position = step->position; position < step->end; position++)
        {
          const ElectorRecord *record = elector_trace_get_record (self->steps->trace, position);
          guint64 bit = G_GUINT64_CONSTANT (1) << record->detail % 64;

          if (record->kind == ELECTOR_RECORD_SET_TIMER)
            running |= bit;
          else if (record->kind == ELECTOR_RECORD_STOP_TIMER || record->kind == ELECTOR_RECORD_TIMER
                   || record->kind == ELECTOR_RECORD_FIRE)
            running &= ~bit;
          uses_timers |= running != 0;
        }
    }
  return uses_timers ? loss : NULL;
}

/* Returns the index of the first step after a node's last crash or pause. */
static guint
find_outage (const Teller *self, ElectorNodeId node)
{
  for (guint i = self->steps->items->len; i-- > 0;)
    {
      const Step *step = elector_steps_get (self->steps, i);

      if (step->node == node && elector_status_is_up (&step->before.status))
        return i + 1;
    }
  return 0;
}

/* A node that ends without a live leader may have timed out and done nothing about it. So the last firing of each of
 * its timers is shown if it sent nothing, and came after the node's last change or request, and after its
 * leader went down. */
static void
show_silent_timeouts (Teller *self, ElectorNodeId node, gboolean *is_omitted)
{
  const ElectorNodeView *nodes = self->steps->final.nodes;
  ElectorNodeId leader = nodes[node - 1].status.leader;
  guint first = leader != ELECTOR_NO_NODE ? find_outage (self, leader) : 0;
  guint64 seen = 0;

  if (!elector_status_is_up (&nodes[node - 1].status)
      || (leader != ELECTOR_NO_NODE && elector_status_is_up (&nodes[leader - 1].status)))
    return;
  for (guint i = self->steps->items->len; i-- > first;)
    {
      const Step *step = elector_steps_get (self->steps, i);
      guint64 timer = G_GUINT64_CONSTANT (1) << step->head.detail % 64;

      if (step->node == node && (elector_run_step_changes_status (step) || step->has_sent_news))
        break;
      if (step->node != node || step->head.kind != ELECTOR_RECORD_TIMER)
        continue;
      if (!step->has_sent && (seen & timer) == 0)
        {
          show (self, step, is_omitted);
          g_ptr_array_add (self->silent_timeouts, (gpointer) step);
        }
      seen |= timer;
    }
}

static gboolean
ends_without_leader (const Teller *self, guint node)
{
  const ElectorNodeView *nodes = self->steps->final.nodes;
  ElectorNodeId leader = nodes[node - 1].status.leader;

  return elector_status_is_up (&nodes[node - 1].status)
         && (leader == ELECTOR_NO_NODE || !elector_status_leads (&nodes[leader - 1].status));
}

/* For a node that ends without a live leader, shows its last change, and the faults of the run. */
static void
show_start_of_wait (Teller *self, ElectorNodeId node, gboolean *is_omitted)
{
  gboolean has_change = FALSE;
  guint n_faults = 0;

  if (!ends_without_leader (self, node))
    return;
  for (guint i = self->steps->items->len; i-- > 0;)
    {
      const Step *step = elector_steps_get (self->steps, i);
      gboolean is_change = step->node == node && elector_run_step_changes_status (step);

      if ((is_change && !has_change) || (is_disturbance (step) && n_faults++ < MAX_STEPS_OF_LIVENESS))
        show (self, step, is_omitted);
      has_change |= is_change;
    }
}

/* The signs that a failure depends on a lost message. Their sum ranks the losses. */
enum
{
  LOSS_NOT_RESENT = 1 << 0,    /* No message with the same fields arrives later. */
  LOSS_NOT_FOLLOWED = 1 << 1,  /* Not even one of the same type does. */
  LOSS_OF_SHOWN_STEP = 1 << 2, /* The account shows that it was sent, so the reader would take it to have arrived. */
  LOSS_ALL_SIGNS = (1 << 3) - 1,
};

/* Identifies the link and the type of a step's message. */
static gpointer
get_channel (const Step *step)
{
  return GUINT_TO_POINTER (((guint) step->head.node * (ELECTOR_MAX_NODES + 1) + step->head.peer)
                               * ELECTOR_MAX_MESSAGE_TYPES
                           + step->head.detail);
}

/* Returns the signs of a loss, or 0 if it explains nothing. later has the later deliveries of its channel, or is NULL.
 * Raft is meant to resend, and so is whoever writes to a node that is down: there, only a last attempt counts. */
static guint
rate_loss (const Teller *self, const Step *loss, const GPtrArray *later, gboolean is_source_shown)
{
  gboolean was_down = loss->head.code == ELECTOR_DROP_CRASHED;
  guint signs = is_source_shown ? LOSS_OF_SHOWN_STEP : 0;

  if (was_down && !elector_status_is_up (&self->steps->final.nodes[loss->head.node - 1].status))
    return 0;
  if ((was_down || self->is_raft) && (self->is_safety || later != NULL))
    return 0;
  if (later == NULL)
    return signs | LOSS_NOT_FOLLOWED | LOSS_NOT_RESENT;
  for (guint i = later->len; i-- > 0;)
    if (memcmp (((const Step *) later->pdata[i])->message.values, loss->message.values, sizeof loss->message.values)
        == 0)
      return signs;
  return signs | LOSS_NOT_RESENT;
}

/* A lost message causes no step, so no chain of causes leads to it. The losses of the highest ranks are shown instead,
 * the latest first, and one for each channel. Routine messages are left to the fault that loses them, and so are
 * keep-alives, unless their sender has just changed its status. */
static void
show_losses (Teller *self, gboolean *is_omitted)
{
  guint n_steps = self->steps->items->len;
  guint64 keep_alives = list_keep_alives (self);
  g_autofree guint *ranks = g_new0 (guint, n_steps);
  g_autoptr (GHashTable) deliveries = g_hash_table_new_full (NULL, NULL, NULL, (GDestroyNotify) g_ptr_array_unref);
  g_autoptr (GHashTable) shown = g_hash_table_new (NULL, NULL);

  for (guint i = n_steps; i-- > 0;)
    {
      const Step *step = elector_steps_get (self->steps, i);
      const Step *source = step->source;
      GPtrArray *later = g_hash_table_lookup (deliveries, get_channel (step));

      if (source == NULL || (self->config->protocol->quiet_messages >> step->head.detail & 1) != 0)
        continue;
      if (step->head.kind == ELECTOR_RECORD_DELIVER)
        {
          if (later == NULL)
            g_hash_table_insert (deliveries, get_channel (step), later = g_ptr_array_new ());
          g_ptr_array_add (later, (gpointer) step);
        }
      else if ((keep_alives >> step->head.detail & 1) == 0 || elector_run_step_changes_status (source))
        ranks[i] = rate_loss (self, step, later, self->weights[source->index] > REPEATED && !is_omitted[source->index]);
    }
  for (guint rank = LOSS_ALL_SIGNS; rank > 0; rank--)
    for (guint i = n_steps; i-- > 0 && g_hash_table_size (shown) < MAX_LOSSES;)
      if (ranks[i] == rank && g_hash_table_add (shown, get_channel (elector_steps_get (self->steps, i))))
        show (self, elector_steps_get (self->steps, i), is_omitted);
}

static gboolean
is_shown (const Teller *self, guint index, const gboolean *is_omitted)
{
  return self->weights[index] > REPEATED && !is_omitted[index];
}

/* A step whose message is shown is shown too, even if it changes nothing that Elector can see: the decision to send may
 * be the bug. That step may have received a message itself. Two bounds keep the account short, and a sender beyond them
 * is counted as left out:
 *   a chain can be as long as the run, like that of a token on a ring, so it is followed for MAX_SENDERS steps;
 *   at most room steps are added, the latest first.
 * The chains of the start-up and of the round stay folded. */
static void
show_senders (Teller *self, guint room, gboolean *is_omitted)
{
  guint n_steps = self->steps->items->len;
  g_autofree guint *hops = g_new0 (guint, n_steps); /* by step: its distance from a step that was shown already, or 0 */

  for (guint i = n_steps; i-- > 0;)
    {
      const Step *step = elector_steps_get (self->steps, i);
      gboolean is_folded = i < self->start_up || self->cycles[i] == CYCLE_ROUND;

      if (is_shown (self, i, is_omitted))
        hops[i] = 0;
      else if (hops[i] > 0 && hops[i] <= MAX_SENDERS && room > 0)
        {
          show (self, step, is_omitted);
          room--;
        }
      else if (hops[i] > 0 && self->weights[i] < REPEATED)
        {
          add (self, step, MINOR);
          is_omitted[i] = TRUE;
        }
      if (is_shown (self, i, is_omitted) && step->source != NULL && !is_folded
          && (hops[step->source->index] == 0 || hops[step->source->index] > hops[i]))
        hops[step->source->index] = hops[i] + 1;
    }
}

/* --- Stalls and floods --- */

/* Whether the nodes lack a leader at the end, or keep refusing a message. */
static gboolean
seems_stalled (const Teller *self)
{
  for (guint node = 1; node <= self->config->n_nodes; node++)
    if (ends_without_leader (self, node))
      return TRUE;
  for (guint i = 0; i < self->steps->items->len; i++)
    {
      const Step *step = elector_steps_get (self->steps, i);

      if (self->cycles[i] == CYCLE_ROUND && step->source != NULL && elector_steps_is_rejection (self->steps, step))
        return TRUE;
    }
  return FALSE;
}

/* Whether the round has the same timer or the same type of message, at any node. */
static gboolean
is_like_round (const Teller *self, const Step *step)
{
  for (guint i = self->wait; i < self->steps->items->len; i++)
    {
      const ElectorRecord *head = &elector_steps_get (self->steps, i)->head;

      if (self->cycles[i] == CYCLE_ROUND && head->kind == step->head.kind && head->detail == step->head.detail)
        return TRUE;
    }
  return FALSE;
}

/* Folds the steps before the round that the round stands for, back to the last fault or progress. */
static void
fold_earlier_rounds (Teller *self, guint calm)
{
  for (guint i = self->wait; i-- > calm;)
    {
      const Step *step = elector_steps_get (self->steps, i);
      gboolean changes_leader = step->before.status.leader != step->after.status.leader;

      if (self->cycles[i] == CYCLE_NONE && (changes_leader || elector_run_step_changes_data (step)))
        return;
      if (self->weights[i] > REPEATED && is_like_round (self, step))
        self->weights[i] = REPEATED;
    }
}

/* Ends the account with the round, if there is one. Of the steps in between, only silent timeouts repeat with it. */
static void
show_round (Teller *self, gboolean *is_omitted)
{
  guint n_steps = self->steps->items->len;
  const guint8 *first = memchr (self->cycles, CYCLE_ROUND, n_steps);
  guint calm = self->wait;

  if (first == NULL)
    return;
  self->wait = (guint) (first - self->cycles);
  fold_earlier_rounds (self, calm);
  for (guint i = self->wait; i < n_steps; i++)
    {
      const Step *step = elector_steps_get (self->steps, i);

      if (self->cycles[i] == CYCLE_ROUND
          || (self->cycles[i] == CYCLE_RECURS && g_ptr_array_find (self->silent_timeouts, step, NULL)))
        show (self, step, is_omitted);
      else
        self->weights[i] = UNRELATED;
    }
}

/* The steps of a stuck cluster change nothing, so no chain of causes leads to them. Yet they show why it stays stuck.
 * The candidates of a lock poll even while it works, so show_history() chooses their steps instead. */
static void
show_stall (Teller *self, gboolean *is_omitted)
{
  if (!self->lacks_holder)
    elector_account_find_round (self);
  if (self->symptom == ELECTOR_SYMPTOM_UNKNOWN && !seems_stalled (self))
    {
      memset (self->cycles, CYCLE_NONE, self->steps->items->len);
      return;
    }
  self->wait = self->lacks_holder ? find_gap (self) : elector_account_find_calm (self);
  show_round (self, is_omitted);
}

/* Adds the fork of a flood, the faults before it, and the arrival of the first messages that it sends. */
static void
add_fork (Teller *self)
{
  const Step *fork = self->fork.step;
  guint n_arrivals = 0;

  add (self, fork, KEY);
  for (guint i = 0; i < self->steps->items->len && n_arrivals < MAX_ARRIVALS; i++)
    {
      const Step *step = elector_steps_get (self->steps, i);

      if (i < fork->index && is_disturbance (step))
        add (self, step, MAJOR);
      if (step->source != fork)
        continue;
      add (self, step, KEY);
      n_arrivals++;
    }
}

/* --- The choice --- */

/* Adds the steps that the violation consists of. */
static void
add_subjects (Teller *self, ElectorProperty property, const ElectorRaftBreach *breach)
{
  add_witnesses (self, property);
  if (!self->is_safety && !self->is_raft && elector_protocol_elects (self->config->protocol))
    add_last_receipts (self);
  for (guint node = 1; node <= self->config->n_nodes; node++)
    add (self, elector_account_find_loss_of_timers (self, (ElectorNodeId) node), MAJOR);
  for (guint i = 0; i < self->operations->len; i++)
    add_operation (self, &g_array_index (self->operations, ElectorOperationSteps, i));
  add (self, breach->step, KEY);
  for (guint i = 0; breach->step != NULL && i < breach->evidence->len; i++)
    add (self, breach->evidence->pdata[i], KEY);
}

/* Shows what the nodes without a leader, or the candidates of a lock without a holder, are waiting for. */
static void
show_waits (Teller *self, const ElectorRaftBreach *breach, gboolean *is_omitted)
{
  for (guint node = 1; node <= self->config->n_nodes; node++)
    if (elector_account_is_waiting_candidate (self, node))
      {
        show_history (self, (ElectorNodeId) node, is_omitted);
        show_last_exchange (self, (ElectorNodeId) node, is_omitted);
      }
    else if (self->lacks_holder && may_be_store (self, node))
      show_owner (self, (ElectorNodeId) node, is_omitted);
    else if (!self->is_safety && breach->step == NULL && self->config->protocol->script != NULL
             && elector_protocol_elects (self->config->protocol))
      {
        show_start_of_wait (self, (ElectorNodeId) node, is_omitted);
        show_silent_timeouts (self, (ElectorNodeId) node, is_omitted);
      }
  show_losses (self, is_omitted);
}

/* Numbers the steps that are shown. */
void
elector_account_choose_steps (Teller *self, ElectorProperty property, const ElectorRaftBreach *breach)
{
  guint n_steps = self->steps->items->len;
  g_autofree gboolean *is_omitted = g_new0 (gboolean, n_steps);
  guint limit = self->is_safety ? MAX_STEPS : MAX_STEPS_OF_LIVENESS;
  guint n_shown = 0;

  if (self->fork.step != NULL)
    add_fork (self);
  else
    add_subjects (self, property, breach);
  for (guint i = n_steps; i-- > 0;)
    if (self->weights[i] != UNRELATED)
      add_causes (self, elector_steps_get (self->steps, i));
  if (breach->step == NULL)
    fold_start_up (self);
  fold_repetitions (self);
  n_shown = count_shown (self);
  for (Weight weight = MINOR; weight < KEY; weight++)
    for (guint i = 0; i < n_steps && n_shown > limit; i++)
      if (self->weights[i] == weight)
        {
          is_omitted[i] = TRUE;
          n_shown--;
        }
  if (self->fork.step == NULL)
    show_waits (self, breach, is_omitted);
  if (self->fork.step == NULL && self->symptom != ELECTOR_SYMPTOM_EVENT && breach->step == NULL)
    show_stall (self, is_omitted);
  show_senders (self, limit + limit / 2 - MIN (n_shown, limit), is_omitted);
  for (guint i = 0, number = 0; i < n_steps; i++)
    if (is_shown (self, i, is_omitted))
      self->numbers[i] = ++number;
}
