/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The deciding line of This Step, and the sentences of the notes. A sentence is made from the values in the Python
 * listing. Its oracle is the trace of the algorithm in C: facts are read from the records, and a table says which facts
 * each sentence claims. ELECTOR_TEST_RUNS sets the number of random runs for each algorithm. */

#include "scenarios.h"
#include "size.h"
#include "twin.h"

#include "core/node-ids.h"
#include "protocols/bully.h"
#include "protocols/raft.h"
#include "protocols/registry.h"
#include "run/step-text.h"
#include "script/shipped/shipped.h"
#include "session/elector-step-probe.h"

#include <locale.h>
#include <string.h>

#define EVENTS_MAX 1500
#define NODES_MAX 8
#define SAMPLES_PER_KIND 2

/* In text, {name} stands for a fact. holds lists conditions: a fact that is not 0, "!fact", or two facts or numbers
 * with one of < = > between them. */
typedef struct
{
  const char *text;
  const char *holds;
} Claim;

static const Claim bully_claims[] = {
  { "Node {node} is already in an election, so it starts no second one.", "electing !to-ELECTION !leads" },
  { "Node {node} is not in an election, so it may start one.", "!electing" },
  { "Node {node} leads already, so it needs no election.", "led leads !to-ELECTION" },
  { "Node {node} still follows node {known}.", "!led" },
  { "Node {node} is not the leader.", "!led" },
  { "No node is higher than node {node}, so it leads without asking.", "n-higher=0 leads !to-ELECTION" },
  { "Node {higher} is higher, so node {node} must ask it.", "n-higher=1 asks-higher" },
  { "Nodes {higher} are higher, so node {node} must ask them.", "n-higher>1 asks-higher" },
  { "{n-higher} nodes are higher, so node {node} must ask them.", "n-higher>5 asks-higher" },
  { "An election has just ended for node {node}, so it only answers OK.", "settled to-OK=1 n-sent=1" },
  { "No election has just ended for node {node}.", "!settled" },
  { "Node {node} is not a candidate, so the OK from node {sender} changes nothing.", "OK !was-candidate !changes" },
  { "Node {node} is a candidate, so the OK from node {sender} makes it stand down.", "OK was-candidate !candidate" },
  { "Node {sender} is lower than node {node}, so node {node} does not follow it.", "sender<node !adopts-sender" },
  { "Node {sender} is higher than node {node}, so node {node} follows it.", "sender>node follows-sender" },
  { "Node {lower} is lower, so it gets VICTORY.", "n-lower=1 tells-lower" },
  { "Nodes {lower} are lower, so they get VICTORY.", "n-lower>1 tells-lower" },
  { "{n-lower} nodes are lower, so they get VICTORY.", "n-lower>5 tells-lower" },
  { "Node {higher} is higher, so it gets no VICTORY.", "n-higher=1 tells-lower" },
  { "Nodes {higher} are higher, so they get no VICTORY.", "n-higher>1 tells-lower" },
  { "{n-higher} nodes are higher, so they get no VICTORY.", "n-higher>5 tells-lower" },
  { "Node {node} is in an election, so it ignores the heartbeat.", "HEARTBEAT electing !changes" },
  { "Node {node} is not in an election, so it checks the sender.", "HEARTBEAT !electing" },
  { "Node {node} follows node {sender}, so its timeout starts again.", "known=sender restarts" },
  { "Node {node} has not been following node {sender}.", "!followed-sender" },
  { "Node {node} regards the higher node {known} as the leader, so it ignores node {sender}.",
    "known>sender !changes" },
  { "Node {node} knows no leader that is higher than node {sender}.", "!known>sender" },
  { "No node is higher than node {node}, so it leads from the start.", "boots n-higher=0 leads" },
  { "Node {node} is not the highest node, so it waits for a leader.", "boots n-higher>0 restarts !n-sent" },
  { "Node {node} has had no heartbeat from node {known} in time, so it starts an election.", "timer=0 campaigns" },
  { "Node {node} has found no leader in time, so it starts an election.", "timer=0 !knew campaigns" },
  { "No higher node has answered OK in time, so node {node} leads.", "timer=2 was-candidate leads" },
  { "Node {node} has waited in vain for a higher node to win, so it starts an election.", "timer=3 !knew campaigns" },
  { "Node {node} leads, and its next heartbeat is due.", "timer=1 led" },
  { "One answer timeout has passed since node {node} sent or accepted a claim to lead.", "timer=4" },
  { NULL },
};

static const Claim raft_claims[] = {
  { "Node {sender} asks in term {term}, but node {node} is already in term {old-term}, so it refuses.",
    "VOTE term<old-term to-VOTE-REPLY !grants" },
  { "Node {sender} asks in node {node}’s current term, {term}.", "VOTE term=new-term" },
  { "Node {node} has already voted for node {vote} in term {term}, so it refuses.",
    "VOTE voted-for-other !vote=node !grants" },
  { "Node {node} has already voted for itself in term {term}, so it refuses.",
    "VOTE voted-for-other vote=node !grants" },
  { "Node {node} has no record of a vote for another node in term {term}.", "VOTE !voted-for-other" },
  { "Node {sender}’s log (last term {last-term}, length {length}) is behind node {node}’s (last term {own-last-term}, "
    "length {own-length}), so node {node} refuses.",
    "VOTE behind !grants" },
  { "Node {node} has no record of a vote for another node in term {term}, and node {sender}’s log is not behind its own, so it "
    "grants the vote.",
    "VOTE !voted-for-other !behind grants" },
  { "The reply is from term {term}, but node {node} is in term {old-term}, so it ignores the reply.",
    "VOTE-REPLY term<old-term !changes" },
  { "Node {node} is no longer a candidate, so it ignores the reply.", "VOTE-REPLY !candidate !wins" },
  { "Node {node} is still a candidate in term {old-term}.", "was-candidate old-term=new-term" },
  { "Node {sender} has refused its vote, so node {node} has nothing to count.", "VOTE-REPLY !granted !wins" },
  { "Node {sender} has granted its vote.", "VOTE-REPLY granted" },
  { "{n-votes} votes of {n-nodes} are a majority, so node {node} leads.", "n-votes>half wins" },
  { "{n-votes} votes of {n-nodes} are no majority, so node {node} keeps waiting.", "!n-votes>half candidate" },
  { "Term {term} is later than node {node}’s term {old-term}, so node {node} adopts it.",
    "term>old-term !new-term<term" },
  { "Term {term} is not later than node {node}’s term {old-term}.", "!term>old-term" },
  { "Node {sender} led term {term}, but node {node} is already in term {old-term}, so it rejects the message.",
    "APPEND term<old-term to-APPEND-REPLY !grants" },
  { "Node {sender} sent this in node {node}’s current term, {term}.", "APPEND term=new-term" },
  { "Node {node} follows node {sender} already, so its election timer starts again.",
    "known=sender old-term=term restarts" },
  { "Node {sender} has won term {term}, so node {node} begins to follow it.",
    "APPEND !followed-in-term follows-sender" },
  { "Node {sender}’s log (last term {last-term}, length {length}) is ahead of node {node}’s (last term "
    "{own-last-term}, length {own-length}), so node {node} copies it.",
    "APPEND ahead new-length=length" },
  { "Node {sender}’s log is not ahead of node {node}’s, so there is nothing to copy.", "!ahead new-length=own-length" },
  { "Node {sender} has committed entry {sent-commit}, so node {node} raises its commit index from {commit} to "
    "{sent-commit}.",
    "sent-commit>commit new-commit=sent-commit" },
  { "The commit index in the message, {sent-commit}, is not above node {node}’s own, {commit}.",
    "!sent-commit>commit new-commit=commit" },
  { "Node {node} does not lead term {term}, so it ignores the reply.", "APPEND-REPLY !leads-term new-commit=commit" },
  { "Node {node} still leads term {term}.", "leads-term" },
  { "Node {sender} has accepted the AppendEntries.", "APPEND-REPLY granted" },
  { "Node {sender} has rejected the AppendEntries, so its reply proves no entry.", "APPEND-REPLY !granted" },
  { "Node {node} learns that node {sender} has entry {match}.", "granted match>old-match" },
  { "Node {node} already knew that node {sender} has entry {match}.", "granted match>0 !match>old-match" },
  { "Node {node} knows that {n-pending} of {n-nodes} nodes have entry {pending}, which is no majority yet.",
    "!n-pending>half new-commit=commit" },
  { "Node {node} knows of no other node that has entry {pending}, so it cannot commit that entry yet.",
    "n-pending=1 n-nodes>1 new-commit=commit" },
  { "Node {node} has already committed entry {commit}, and no later entry has a majority.",
    "commit>0 !stored>commit new-commit=commit" },
  { "A majority has entry {stored}, which is beyond node {node}’s commit index, {commit}.", "stored>commit" },
  { "Entry {stored} is from term {stored-term}, not from term {new-term}, so node {node} may not commit it yet.",
    "stored-term<new-term new-commit=commit" },
  { "Entry {stored} is from node {node}’s own term, {new-term}.", "stored-term=new-term" },
  { "{n-stored} of {n-nodes} nodes have entry {stored}, which is a majority, so node {node} commits it.",
    "n-stored>half stored>commit new-commit=stored" },
  { "Node {node} does not lead, so it does not answer the read itself.", "!led !answers" },
  { "Node {node} does not lead, so it refuses the read.", "!led refuses-read !answers !n-sent" },
  { "Node {node} believes that it leads, so it answers from the end of its log, and asks no other node.",
    "led answer-index=own-length !n-sent" },
  { "Node {node} answers from its own commit index, {commit}, and asks no other node.", "answer-index=commit !n-sent" },
  { "Node {node} believes that it leads, so it asks a majority to confirm that before it answers.",
    "led to-READ-INDEX=n-peers" },
  { "Node {sender} led term {term}, but node {node} is already in term {old-term}, so it confirms nothing.",
    "READ-INDEX term<old-term !n-sent" },
  { "Term {term} is node {node}’s current term, so it confirms node {sender} as the leader.",
    "term=new-term to-READ-INDEX-REPLY" },
  { "Node {node} has only {n-votes} votes of {n-nodes} when its timer expires, so it tries again.",
    "timer=0 was-candidate !n-votes>half new-term>old-term" },
  { "Node {node} has only its own vote when its timer expires, so it tries again.",
    "timer=0 was-candidate n-votes=1 new-term>old-term" },
  { "Node {node} has had no heartbeat from node {known} in time, so it starts an election.",
    "timer=0 new-term>old-term" },
  { "Node {node} has found no leader in time, so it starts an election.", "timer=0 !knew new-term>old-term" },
  { "Node {node} leads, and its next heartbeat is due.", "timer=1 led" },
  { "Node {node} leads term {old-term}, so it appends the write as entry {new-length}.", "led new-length>own-length" },
  { "Node {sender} is the chosen successor and has the whole log, so it gets TimeoutNow.",
    "successor=sender match=own-length to-TIMEOUT-NOW" },
  { "Node {node} chooses node {new-successor} as its successor.", "led" },
  { "Node {node} is no follower in term {term}, so it ignores TimeoutNow.", "TIMEOUT-NOW !follows-in-term !n-sent" },
  { "Node {node} is a follower in term {term}, so it starts an election at once.",
    "TIMEOUT-NOW follows-in-term new-term>term" },
  { "A majority has confirmed that node {node} still leads, so it answers from entry {new-commit}.",
    "led n-confirmed>half answers" },
  { NULL },
};

/* The first row whose conditions hold names the line that must decide, if the algorithm has no options. */
static const Claim bully_lines[] = {
  { "def no_leader(self):", "timer=0" },
  { "def heartbeat(self):", "timer=1" },
  { "def no_ok(self):", "timer=2" },
  { "def no_victory(self):", "timer=3" },
  { "def unsettle(self):", "timer=4" },
  { "if all(p < self.id for p in self.peers):", "boots" },
  { "if not self.candidate:", "OK" },
  { "if sender < self.id:", "VICTORY" },
  { "if self.electing:", "HEARTBEAT electing" },
  { "if sender == leader:", "HEARTBEAT followed-sender" },
  { "elif leader is not None and sender < leader:", "HEARTBEAT known>sender" },
  { "if sender < self.id:", "HEARTBEAT" },
  { "if self.settled:", "ELECTION settled" },
  { "if self.electing:", "ELECTION electing" },
  { "if self.electing:", "electing" },
  { "if self.leader == self.id:", "led" },
  { "elif not higher_nodes:", "ELECTION" },
  { "elif not higher_nodes:", "campaigns" },
  { NULL },
};

static const Claim raft_lines[] = {
  { "def election_timeout(self):", "timer=0" },
  { "def heartbeat(self):", "timer=1" },
  { "if term < disk.term:", "VOTE term<old-term" },
  { "elif disk.voted_for not in (None, sender):", "VOTE voted-for-other" },
  { "elif tail < tail_of(disk.log):", "VOTE behind" },
  { "elif tail < tail_of(disk.log):", "VOTE grants" },
  { "if term > self.disk.term:", "VOTE-REPLY term>old-term" },
  { "if stale or not self.candidate:", "VOTE-REPLY term<old-term" },
  { "if stale or not self.candidate:", "VOTE-REPLY !was-candidate" },
  { "if not granted:", "VOTE-REPLY !granted" },
  { "if self.is_majority(len(self.votes)):", "VOTE-REPLY n-votes=2 n-nodes=5" },
  { "if self.is_majority(len(self.votes)):", "VOTE-REPLY" },
  { "if term < self.disk.term:", "APPEND term<old-term" },
  { "if sender == self.leader:", "APPEND !followed-in-term" },
  { "if tail_of(log) > tail_of(self.disk.log):", "APPEND ahead" },
  { "if leader_commit > self.commit_index:", "APPEND sent-commit>commit" },
  { "if sender == self.leader:", "APPEND" },
  { "if term > self.disk.term:", "APPEND-REPLY term>old-term" },
  { "if stale or self.leader != self.id:", "APPEND-REPLY !leads-term" },
  { "self.send(peer, \"TimeoutNow\", term=self.disk.term)", "APPEND-REPLY to-TIMEOUT-NOW" },
  { "self.commit_index = index", "APPEND-REPLY new-commit>commit" },
  { "if index <= self.commit_index:", "APPEND-REPLY granted match>old-match" },
  { "if match > self.match_index[peer]:", "APPEND-REPLY granted" },
  { "self.disk.log.append(self.disk.term)", "led new-length>own-length" },
  { "if term < self.disk.term:", "READ-INDEX" },
  { "self.answer_read(read, index=index)", "READ-INDEX-REPLY answers" },
  { "if busy or term < self.disk.term:", "TIMEOUT-NOW" },
  { "if not leads:", "to-READ-INDEX !to-APPEND" },
  { NULL },
};

/* --- Facts --- */

/* What a node of Raft has been told, according to the deliveries. Everything is indexed by node. */
typedef struct
{
  gboolean votes[NODES_MAX + 1];
  guint match[NODES_MAX + 1];
  gboolean confirmed[NODES_MAX + 1];
} Knowledge;

typedef struct
{
  ElectorTrace *trace;
  const ElectorConfig *config;
  ElectorState before;
  ElectorState after;
  ElectorState sent; /* after the event that has sent the message */
  guint positions[3];
  Knowledge knowledge[NODES_MAX + 1];
  GHashTable *facts; /* of the current event, as texts */
} Oracle;

static void
set (Oracle *self, const char *name, gint64 value)
{
  g_hash_table_insert (self->facts, g_strdup (name), g_strdup_printf ("%" G_GINT64_FORMAT, value));
}

/* A fact that the event lacks is -1 here. */
static gint64
get (Oracle *self, const char *name)
{
  const char *text = g_ascii_isdigit (*name) ? name : g_hash_table_lookup (self->facts, name);

  return text != NULL ? g_ascii_strtoll (text, NULL, 10) : -1;
}

static void
set_node (Oracle *self, const char *name, ElectorNodeId node)
{
  if (node != ELECTOR_NO_NODE)
    set (self, name, elector_config_get_id (self->config, node));
}

static gboolean
is_true (Oracle *self, const char *condition)
{
  const char *sign = strpbrk (condition, "<=>");
  g_autofree char *left = sign != NULL ? g_strndup (condition, (gsize) (sign - condition)) : NULL;

  if (*condition == '!')
    return !is_true (self, condition + 1);
  if (sign == NULL)
    return get (self, condition) > 0;
  if (get (self, left) < 0 || get (self, sign + 1) < 0)
    return FALSE;
  if (*sign == '=')
    return get (self, left) == get (self, sign + 1);
  return *sign == '<' ? get (self, left) < get (self, sign + 1) : get (self, left) > get (self, sign + 1);
}

static gboolean
holds (Oracle *self, const Claim *claim)
{
  g_auto (GStrv) conditions = g_strsplit (claim->holds, " ", -1);

  for (char **condition = conditions; *condition != NULL; condition++)
    if (!is_true (self, *condition))
      return FALSE;
  return TRUE;
}

static void
count (Oracle *self, const char *prefix, const char *id)
{
  g_autofree char *name = g_strconcat (prefix, id, NULL);

  set (self, name, MAX (get (self, name), 0) + 1);
}

/* Returns the receivers of each type of message, as bits by node. */
static void
read_effects (Oracle *self, guint event, guint *receivers)
{
  for (guint i = event + 1; i < elector_trace_find_event_end (self->trace, event); i++)
    {
      const ElectorRecord *record = elector_trace_get_record (self->trace, i);

      if (record->kind == ELECTOR_RECORD_SEND)
        {
          count (self, "to-", self->config->protocol->messages.ids[record->detail]);
          count (self, "n-sent", "");
          receivers[record->detail] |= 1U << record->peer;
          set (self, "grants", (record->code & RAFT_FLAG_GRANTED) != 0);
        }
      if (record->kind == ELECTOR_RECORD_SET_TIMER && record->detail == 0) /* Both algorithms wait for a leader. */
        set (self, "restarts", TRUE);
      if (record->kind == ELECTOR_RECORD_ANSWER)
        {
          set (self, "answers", TRUE);
          set (self, "answer-index", record->c);
        }
      if (record->kind == ELECTOR_RECORD_REFUSE_READ)
        set (self, "refuses-read", TRUE);
      if (record->kind != ELECTOR_RECORD_STEP && record->kind != ELECTOR_RECORD_VERDICT)
        set (self, "changes", TRUE);
    }
}

static void
read_event (Oracle *self, const ElectorRecord *head)
{
  const ElectorStatus *before = &self->before.nodes[head->node - 1].status;
  const ElectorStatus *after = &self->after.nodes[head->node - 1].status;
  gboolean starts = head->kind == ELECTOR_RECORD_BOOT || head->kind == ELECTOR_RECORD_RECOVER;
  ElectorNodeId known = starts ? ELECTOR_NO_NODE : before->leader;

  set_node (self, "node", head->node);
  set_node (self, "known", known);
  set (self, "knew", known != ELECTOR_NO_NODE);
  set (self, "n-nodes", self->config->n_nodes);
  set (self, "n-peers", self->config->n_nodes - 1);
  set (self, "half", self->config->n_nodes / 2);
  set (self, "boots", head->kind == ELECTOR_RECORD_BOOT);
  set (self, "led", !starts && before->role == ELECTOR_ROLE_LEADER);
  set (self, "leads", after->role == ELECTOR_ROLE_LEADER);
  set (self, "wins", !is_true (self, "led") && is_true (self, "leads"));
  set (self, "was-candidate", !starts && before->role == ELECTOR_ROLE_CANDIDATE);
  set (self, "candidate", after->role == ELECTOR_ROLE_CANDIDATE);
  set (self, "campaigns", is_true (self, "wins") || is_true (self, "candidate"));
  if (head->kind == ELECTOR_RECORD_TIMER)
    set (self, "timer", head->detail);
  if (head->kind != ELECTOR_RECORD_DELIVER)
    return;
  count (self, "", self->config->protocol->messages.ids[head->detail]);
  set_node (self, "sender", head->peer);
  set (self, "followed-sender", known == head->peer);
  set (self, "follows-sender", after->leader == head->peer);
  set (self, "adopts-sender", known != head->peer && after->leader == head->peer);
}

static int
compare_numbers (gconstpointer one, gconstpointer other)
{
  return (int) *(const guint *) one - (int) *(const guint *) other;
}

/* Sets a fact like "2, 3 and 5" and its length, and returns those nodes as bits. */
static guint
list_peers (Oracle *self, const char *name, int side)
{
  g_autoptr (GArray) ids = g_array_new (FALSE, FALSE, sizeof (guint));
  g_autofree char *length = g_strconcat ("n-", name, NULL);
  GString *text = g_string_new (NULL);
  guint bits = 0;

  for (guint node = 1; node <= self->config->n_nodes; node++)
    {
      guint id = elector_config_get_id (self->config, node);

      if ((id - get (self, "node")) * side > 0)
        {
          g_array_append_val (ids, id);
          bits |= 1U << node;
        }
    }
  g_array_sort (ids, compare_numbers);
  for (guint i = 0; i < ids->len; i++)
    g_string_append_printf (text, "%s%u",
                            i == 0             ? ""
                            : i + 1 < ids->len ? ", "
                                               : " and ",
                            g_array_index (ids, guint, i));
  g_hash_table_insert (self->facts, g_strdup (name), g_string_free (text, FALSE));
  set (self, length, ids->len);
  return bits;
}

/* A node that knows no leader either waits for one with its leader timer, or is in an election. */
static void
read_bully (Oracle *self, const ElectorRecord *head, const guint *receivers)
{
  const ElectorTime *deadlines = self->before.nodes[head->node - 1].deadlines;
  gboolean starts = head->kind == ELECTOR_RECORD_BOOT || head->kind == ELECTOR_RECORD_RECOVER;

  set (self, "asks-higher", receivers[BULLY_ELECTION] == list_peers (self, "higher", 1));
  set (self, "tells-lower", receivers[BULLY_VICTORY] == list_peers (self, "lower", -1));
  set (self, "settled", deadlines[BULLY_TIMER_SETTLE] != ELECTOR_NEVER);
  set (self, "electing",
       !starts && !is_true (self, "knew") && deadlines[BULLY_TIMER_LEADER] == ELECTOR_NEVER
           && !is_true (self, "timer=3"));
}

static void
read_raft_message (Oracle *self, const ElectorRecord *head)
{
  const ElectorNodeState *node = &self->before.nodes[head->node - 1];
  const ElectorRecord *send = elector_trace_get_record (self->trace, head->cause);
  gboolean has_voted = node->vote_term == send->c && node->vote != ELECTOR_NO_NODE && !node->forgot_vote;
  gint64 lead = 0;

  set (self, "term", send->c);
  set (self, "granted", (send->code & RAFT_FLAG_GRANTED) != 0);

  /* The trace leaves out the content of a routine message, which then is that of its sender's log. */
  elector_trace_seek (self->trace, &self->sent, &self->positions[2],
                      elector_trace_find_event_end (self->trace, head->cause), send->time);
  set (self, "length", self->sent.nodes[head->peer - 1].log_length);
  set (self, "last-term", self->sent.nodes[head->peer - 1].log_term);
  set (self, "sent-commit", self->sent.nodes[head->peer - 1].commit);
  for (guint i = head->cause + 1;; i++)
    {
      const ElectorRecord *part = elector_trace_get_record (self->trace, i);

      if (part->kind == ELECTOR_RECORD_EXTRA)
        set (self, "sent-commit", part->c);
      else if (part->kind != ELECTOR_RECORD_CONTENT)
        break;
      else
        {
          set (self, "length", part->b);
          set (self, "last-term", part->c);
        }
    }
  lead = get (self, "last-term") != node->log_term ? get (self, "last-term") - node->log_term
                                                   : get (self, "length") - node->log_length;
  set (self, "behind", lead < 0);
  set (self, "ahead", lead > 0);
  set_node (self, "vote", has_voted ? node->vote : ELECTOR_NO_NODE);
  set (self, "voted-for-other", has_voted && node->vote != head->peer);
  set (self, "followed-in-term", is_true (self, "followed-sender") && is_true (self, "term=old-term"));
  set (self, "follows-in-term",
       is_true (self, "term>old-term")
           || (is_true (self, "term=old-term") && node->status.role == ELECTOR_ROLE_FOLLOWER));
  set (self, "leads-term", is_true (self, "leads") && is_true (self, "term=new-term"));
}

static void
learn (Oracle *self, const ElectorRecord *head, Knowledge *knowledge)
{
  gboolean counts_stale = elector_config_has_rule (self->config, RAFT_RULE_COUNTS_STALE_VOTES);
  gboolean counts_rejections = elector_config_has_rule (self->config, RAFT_RULE_COUNTS_REJECTIONS);

  if (is_true (self, "VOTE-REPLY") && is_true (self, "granted") && (counts_stale || is_true (self, "term=old-term")))
    knowledge->votes[head->peer] = TRUE;
  if (is_true (self, "READ-INDEX-REPLY") && is_true (self, "leads-term"))
    knowledge->confirmed[head->peer] = TRUE;
  if (is_true (self, "APPEND-REPLY") && is_true (self, "leads-term")
      && (counts_rejections || is_true (self, "granted")))
    {
      set (self, "old-match", knowledge->match[head->peer]);
      set (self, "match", MIN (get (self, "length"), get (self, "own-length")));
      knowledge->match[head->peer] = (guint) MAX (get (self, "match"), get (self, "old-match"));
    }
}

static guint
count_holders (Oracle *self, const Knowledge *knowledge, gint64 index)
{
  guint n = get (self, "new-length") >= index;

  for (guint node = 1; node <= self->config->n_nodes; node++)
    n += knowledge->match[node] >= index;
  return n;
}

static void
read_majorities (Oracle *self, const ElectorRecord *head, const Knowledge *knowledge)
{
  gint64 stored = get (self, "new-length");

  set (self, "n-votes", 1);
  set (self, "n-confirmed", 1);
  for (guint node = 1; node <= self->config->n_nodes; node++)
    {
      set (self, "n-votes", get (self, "n-votes") + knowledge->votes[node]);
      set (self, "n-confirmed", get (self, "n-confirmed") + knowledge->confirmed[node]);
    }
  while (stored > 0 && count_holders (self, knowledge, stored) <= get (self, "half"))
    stored--;
  set (self, "stored", stored);
  set (self, "n-stored", count_holders (self, knowledge, MAX (stored, 1)));
  set (self, "stored-term", elector_entries_get_term (self->after.safety.nodes[head->node - 1].log, (guint32) stored));
  set (self, "pending", get (self, "commit") + 1);
  set (self, "n-pending", count_holders (self, knowledge, get (self, "pending")));
}

static void
read_raft (Oracle *self, const ElectorRecord *head)
{
  const ElectorNodeState *before = &self->before.nodes[head->node - 1];
  const ElectorNodeState *after = &self->after.nodes[head->node - 1];
  Knowledge *knowledge = &self->knowledge[head->node];

  set (self, "old-term", before->status.term);
  set (self, "new-term", after->status.term);
  set (self, "own-length", before->log_length);
  set (self, "own-last-term", before->log_term);
  set (self, "new-length", after->log_length);
  set (self, "commit", before->commit);
  set (self, "new-commit", after->commit);
  set_node (self, "successor", (ElectorNodeId) before->values[RAFT_VALUE_SUCCESSOR]);
  set_node (self, "new-successor", (ElectorNodeId) after->values[RAFT_VALUE_SUCCESSOR]);
  if (head->kind == ELECTOR_RECORD_DELIVER)
    read_raft_message (self, head);
  learn (self, head, knowledge);
  if (is_true (self, "wins"))
    memset (knowledge->match, 0, sizeof knowledge->match);
  read_majorities (self, head, knowledge);
  if (is_true (self, "new-term>old-term"))
    *knowledge = (Knowledge) { 0 };
}

static void
read_facts (Oracle *self, guint event)
{
  const ElectorRecord *head = elector_trace_get_record (self->trace, event);
  guint receivers[ELECTOR_MAX_MESSAGE_TYPES] = { 0 };

  elector_trace_seek (self->trace, &self->before, &self->positions[0], event, head->time);
  elector_trace_seek (self->trace, &self->after, &self->positions[1], elector_trace_find_event_end (self->trace, event),
                      head->time);
  g_hash_table_remove_all (self->facts);
  set (self, "to-READ-INDEX", 0);
  read_event (self, head);
  read_effects (self, event, receivers);
  if (self->config->protocol == &elector_bully)
    read_bully (self, head, receivers);
  else if (self->config->protocol == &elector_raft)
    read_raft (self, head);
}

/* --- Judging --- */

typedef struct
{
  const Claim *claims;
  const Claim *lines;
  ElectorStepProbe *probe;
  gboolean swaps;      /* The notes have their sentences for yes and no exchanged. */
  GHashTable *used;    /* the rows of both tables that have matched */
  GHashTable *refuted; /* "label outcome" of each false sentence */
} Campaign;

static const Claim *
find_claim (Oracle *oracle, const Claim *claims, const char *sentence)
{
  for (const Claim *claim = claims; claim->text != NULL; claim++)
    {
      g_auto (GStrv) parts = holds (oracle, claim) ? g_strsplit_set (claim->text, "{}", -1) : NULL;
      g_autoptr (GString) text = g_string_new (NULL);

      for (guint i = 0; parts != NULL && parts[i] != NULL; i++)
        {
          const char *part = i % 2 == 0 ? parts[i] : g_hash_table_lookup (oracle->facts, parts[i]);

          g_string_append (text, part != NULL ? part : "?");
        }
      if (g_str_equal (text->str, sentence))
        return claim;
    }
  return NULL;
}

static void
fail (Oracle *oracle, guint event, const char *problem, const char *text)
{
  g_autofree char *options = twin_describe (oracle->config->protocol, oracle->config->rules);
  g_autofree char *title = elector_step_text_format_title (oracle->trace, event);
  GHashTableIter iter;
  gpointer name = NULL, value = NULL;

  g_hash_table_iter_init (&iter, oracle->facts);
  while (g_hash_table_iter_next (&iter, &name, &value))
    g_printerr ("%s=%s ", (char *) name, (char *) value);
  g_printerr ("\n%s: %s: %s: %s\n", options, title, problem, text);
  g_test_fail ();
}

static void
judge_row (Campaign *self, Oracle *oracle, guint event, const ElectorStepRow *row)
{
  const char *label = elector_listing_get_label (elector_step_probe_get_listing (self->probe), row->line);
  g_auto (GStrv) sentences = g_regex_split_simple ("(?<=\\.) ", row->sentence != NULL ? row->sentence : "", 0, 0);

  for (char **sentence = sentences; *sentence != NULL; sentence++)
    {
      const Claim *claim = find_claim (oracle, self->claims, *sentence);

      if (claim != NULL)
        g_hash_table_add (self->used, (gpointer) claim);
      else if (self->swaps)
        g_hash_table_add (self->refuted,
                          g_strconcat (label, row->outcome == ELECTOR_STEP_OUTCOME_NO ? " no" : " yes", NULL));
      else
        fail (oracle, event, "false", *sentence);
    }
  if (oracle->config->protocol == &elector_bully && oracle->config->rules == 0 && !self->swaps
      && row->outcome != ELECTOR_STEP_OUTCOME_NONE && row->sentence == NULL)
    fail (oracle, event, "no sentence", row->code);
}

/* The commit of a cluster of one node has no plural, so it gets no sentence. */
static void
judge_line (Campaign *self, Oracle *oracle, guint event, const ElectorStepOutline *outline)
{
  const ElectorStepRow *row = outline->deciding >= 0 ? elector_step_outline_get_row (outline, outline->deciding) : NULL;
  const Claim *line = self->lines;

  while (line->text != NULL && !holds (oracle, line))
    line++;
  if (line->text == NULL || oracle->config->n_nodes == 1)
    return;
  g_hash_table_add (self->used, (gpointer) line);
  if (row == NULL || !g_str_equal (row->code, line->text))
    fail (oracle, event, "another line should decide", line->text);
  else if (row->sentence == NULL)
    fail (oracle, event, "no sentence", row->code);
}

static ElectorStepOutline *
find_outline (ElectorStepProbe *probe, ElectorRun *run, guint event)
{
  ElectorStepOutline *outline = elector_step_probe_find (probe, run, event);

  while (elector_step_probe_is_busy (probe))
    {
      g_main_context_iteration (NULL, FALSE);
      g_usleep (200);
      outline = elector_step_probe_find (probe, run, event);
    }
  return outline;
}

static void
swap_sentences (GKeyFile *notes)
{
  g_auto (GStrv) labels = g_key_file_get_keys (notes, "yes", NULL, NULL);

  for (char **label = labels; *label != NULL; label++)
    {
      g_autofree char *yes = g_key_file_get_string (notes, "yes", *label, NULL);
      g_autofree char *no = g_key_file_get_string (notes, "no", *label, NULL);

      g_key_file_set_string (notes, "yes", *label, no);
      g_key_file_set_string (notes, "no", *label, yes);
    }
}

/* Events of one kind have the same input, labels and number of records. */
static char *
classify (Oracle *oracle, guint event)
{
  const ElectorRecord *head = elector_trace_get_record (oracle->trace, event);
  guint end = elector_trace_find_event_end (oracle->trace, event);
  GString *kind = g_string_new (NULL);

  g_string_printf (kind, "%u %u %u %d %d", head->kind, head->detail, end - event, is_true (oracle, "match>old-match"),
                   is_true (oracle, "term<old-term"));
  for (guint i = event; i < end; i++)
    if (elector_trace_get_record (oracle->trace, i)->kind == ELECTOR_RECORD_STEP)
      g_string_append_printf (kind, " %u", elector_trace_get_record (oracle->trace, i)->code);
  return g_string_free (kind, FALSE);
}

static void
judge_event (Campaign *self, Oracle *oracle, ElectorRun *run, guint event)
{
  ElectorStepOutline *outline = find_outline (self->probe, run, event);
  gboolean is_read = elector_trace_get_record (oracle->trace, event)->kind == ELECTOR_RECORD_READ;

  for (guint i = 0; i < outline->rows->len; i++)
    judge_row (self, oracle, event, elector_step_outline_get_row (outline, i));
  if (oracle->config->rules == 0 && outline->rows->len > 0 && !self->swaps)
    judge_line (self, oracle, event, outline);
  if (is_read && outline->rows->len > 0 && outline->deciding < 0)
    fail (oracle, event, "no line decides", "a read");
}

static void
judge_run (Campaign *self, ElectorScenario *scenario)
{
  g_autoptr (ElectorRun) run = elector_run_new (scenario);
  g_autoptr (GHashTable) counts = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  g_autoptr (GHashTable) facts = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  Oracle oracle = { .trace = elector_run_get_trace (run),
                    .config = elector_scenario_get_config (scenario),
                    .positions = { G_MAXUINT, G_MAXUINT, G_MAXUINT },
                    .facts = facts };
  guint event = 0;

  g_assert_cmpuint (oracle.config->n_nodes, <=, NODES_MAX);
  for (guint i = 0; i < EVENTS_MAX && elector_run_step (run, elector_scenario_get_until (scenario)); i++)
    ;
  find_outline (self->probe, run, 0);
  if (self->swaps)
    swap_sentences (elector_listing_get_notes (elector_step_probe_get_listing (self->probe)));
  while ((event = elector_trace_find_event_end (oracle.trace, event)) < elector_trace_get_length (oracle.trace))
    {
      char *kind = NULL;
      guint n_seen = 0;

      if (!elector_record_may_run_code (elector_trace_get_record (oracle.trace, event)))
        continue;
      read_facts (&oracle, event);
      kind = classify (&oracle, event);
      n_seen = GPOINTER_TO_UINT (g_hash_table_lookup (counts, kind));
      g_hash_table_insert (counts, kind, GUINT_TO_POINTER (n_seen + 1));
      if (n_seen < SAMPLES_PER_KIND && !elector_step_has_several_nodes (oracle.trace, event))
        judge_event (self, &oracle, run, event);
    }
  elector_state_clear (&oracle.before);
  elector_state_clear (&oracle.after);
  if (oracle.sent.nodes != NULL)
    elector_state_clear (&oracle.sent);
}

/* Random runs rarely have these events. In bully, node 1 wins unnoticed, and its heartbeat then reaches node 2, which
 * still waits for its first leader. In Raft, an entry of an old term reaches a majority before the leader's own, and
 * a read returns an uncommitted write. */
static void
judge_rare_run (Campaign *self, const ElectorProtocol *protocol)
{
  static const char *const faults[] = { "0s partition 1|2|3", "10ms campaign 1", "300ms partition 1,2|3" };
  g_auto (ElectorScenarioParts) parts = { 0 };
  g_autoptr (ElectorScenario) scenario = NULL;

  elector_scenario_parts_init (&parts, protocol, 3);
  parts.until = ELECTOR_SEC;
  for (gsize i = 0; i < G_N_ELEMENTS (faults) && protocol == &elector_bully; i++)
    g_assert_true (elector_scenario_parts_add_fault (&parts, faults[i], NULL));
  if (protocol == &elector_raft)
    {
      parts.config.rules = 1U << RAFT_RULE_LOG_REPAIR | 1U << RAFT_RULE_UNCOMMITTED_READS;
      g_assert_true (elector_scenario_parts_set_given (&parts, ELECTOR_GIVEN_LOGS, "1 1 | - | -", FALSE, NULL));
      g_assert_true (elector_scenario_parts_add_fault (&parts, "10ms campaign 1", NULL));
      g_assert_true (elector_scenario_parts_add_fault (&parts, "900ms write 1", NULL));
      g_assert_true (elector_scenario_parts_add_fault (&parts, "901ms read 1", NULL));
    }
  scenario = elector_scenario_new (&parts);
  judge_run (self, scenario);
}

static void
judge_runs (Campaign *self, const ElectorProtocol *protocol, gboolean has_options, guint n_runs)
{
  const char *wanted = g_getenv ("ELECTOR_TEST_RUNS");

  for (guint run = 0; run < (wanted != NULL ? g_ascii_strtoull (wanted, NULL, 10) : n_runs); run++)
    {
      g_autoptr (ElectorScenario) drawn = draw_scenario (protocol, run);
      g_autoptr (ElectorScenario) scenario = NULL;
      g_auto (ElectorScenarioParts) parts = { 0 };

      elector_scenario_parts_copy (&parts, drawn);
      parts.config.rules = has_options ? parts.config.rules : 0;
      scenario = elector_scenario_new (&parts);
      judge_run (self, scenario);
    }
}

static void
begin (Campaign *self, const ElectorProtocol *protocol)
{
  *self = (Campaign) {
    .claims = protocol == &elector_bully ? bully_claims : raft_claims,
    .lines = protocol == &elector_bully ? bully_lines : raft_lines,
    .probe = elector_step_probe_new (),
    .used = g_hash_table_new (NULL, NULL),
    .refuted = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL),
  };
}

static void
end (Campaign *self)
{
  g_object_unref (self->probe);
  g_hash_table_unref (self->used);
  g_hash_table_unref (self->refuted);
}

static guint
count_alternatives (GKeyFile *notes, const char *outcome)
{
  g_auto (GStrv) labels = g_key_file_get_keys (notes, outcome, NULL, NULL);
  guint n = 0;

  for (char **label = labels; *label != NULL; label++)
    {
      g_autofree char *text = g_key_file_get_string (notes, outcome, *label, NULL);
      g_auto (GStrv) alternatives = g_strsplit (text, "|", -1);

      n += g_strv_length (alternatives);
    }
  return n;
}

static guint
assert_used (Campaign *self, const Claim *table)
{
  guint n = 0;

  for (; table[n].text != NULL; n++)
    if (!g_hash_table_contains (self->used, &table[n]))
      g_test_fail_printf ("No event had “%s” with %s", table[n].text, table[n].holds);
  return n;
}

/* Every sentence that appears is true, and every sentence of the notes appears. */
static void
test_claims (gconstpointer protocol)
{
  Campaign self;
  GKeyFile *notes = NULL;

  begin (&self, protocol);
  judge_rare_run (&self, protocol);
  judge_runs (&self, protocol, FALSE, 40);
  judge_runs (&self, protocol, TRUE, MAX (elector_test_scale (60), ((const ElectorProtocol *) protocol)->n_rules));
  notes = elector_listing_get_notes (elector_step_probe_get_listing (self.probe));
  assert_used (&self, self.lines);
  g_assert_cmpuint (assert_used (&self, self.claims), ==,
                    count_alternatives (notes, "yes") + count_alternatives (notes, "no")
                        + count_alternatives (notes, "ran"));
  end (&self);
}

static void
test_swapped (gconstpointer protocol)
{
  g_autoptr (ElectorListing) listing = elector_listing_new (protocol, ELECTOR_LISTING_PYTHON, 0);
  g_auto (GStrv) labels = g_key_file_get_keys (elector_listing_get_notes (listing), "yes", NULL, NULL);
  Campaign self;

  begin (&self, protocol);
  self.swaps = TRUE;
  judge_runs (&self, protocol, FALSE, 5);
  for (char **label = labels; *label != NULL; label++)
    {
      g_autofree char *yes = g_strconcat (*label, " yes", NULL);
      g_autofree char *no = g_strconcat (*label, " no", NULL);

      if (!g_hash_table_contains (self.refuted, yes) && !g_hash_table_contains (self.refuted, no))
        g_test_fail_printf ("The sentences of %s can be swapped", *label);
    }
  end (&self);
}

/* --- The notes --- */

static void
add_keys (GHashTable *keys, const ElectorProtocol *protocol, guint32 rules)
{
  g_autoptr (ElectorListing) listing = elector_listing_new (protocol, ELECTOR_LISTING_PYTHON, rules);

  for (guint line = 0; line < elector_listing_get_n_lines (listing); line++)
    {
      char *key = elector_listing_dup_key (listing, line);

      if (key != NULL)
        g_hash_table_insert (keys, key, elector_listing_dup_line (listing, (int) line));
    }
}

/* A shipped program has line numbers as labels, which an edit may shift to a line that cannot decide. */
static void
test_ranks (void)
{
  for (guint i = 0; i < elector_registry_get_n_protocols (); i++)
    {
      const ElectorProtocol *protocol = elector_registry_get_protocol (i);
      g_autoptr (ElectorListing) listing = elector_listing_new (protocol, ELECTOR_LISTING_PYTHON, 0);
      g_autoptr (GHashTable) keys = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
      g_autofree char *text = g_key_file_get_string (elector_listing_get_notes (listing), "deciding", "ranks", NULL);
      g_auto (GStrv) ranks = g_strsplit (text, " ", -1);

      for (guint rule = 0; rule <= protocol->n_rules; rule++)
        add_keys (keys, protocol, (1U << rule) >> 1);
      for (char **rank = ranks; *rank != NULL; rank++)
        {
          const char *code = g_hash_table_lookup (keys, g_strdelimit (*rank, ":", '\0'));

          if (code == NULL || (protocol->source != NULL && !g_regex_match_simple ("^(if|elif|def) ", code, 0, 0)))
            g_test_fail_printf ("%s ranks %s", protocol->id, *rank);
        }
    }
}

int
main (int argc, char **argv)
{
  setlocale (LC_CTYPE, "C.UTF-8");
  g_test_init (&argc, &argv, NULL);
  elector_shipped_register ();
  g_test_add_func ("/listing-reasons/ranks", test_ranks);
  g_test_add_data_func ("/listing-reasons/claims/bully", &elector_bully, test_claims);
  g_test_add_data_func ("/listing-reasons/claims/raft", &elector_raft, test_claims);
  g_test_add_data_func ("/listing-reasons/swapped/bully", &elector_bully, test_swapped);
  g_test_add_data_func ("/listing-reasons/swapped/raft", &elector_raft, test_swapped);
  return g_test_run ();
}
