/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/replay/replay-protocol.h"

#include <glib/gi18n-lib.h>
#include <string.h>

/* A step, with the sentences of its key event for one node and for several. Without them it is no key event. */
typedef struct
{
  ElectorStep step;
  const char *one;
  const char *many;
} Description;

/* A step that Raft also has keeps Raft's label, which is part of the JSON output. */
static const Description descriptions[ELECTOR_REPLAY_N_STEPS] = {
  [ELECTOR_REPLAY_STEP_START] = { { "recover", N_ ("starts") }, N_ ("{Nodes} starts."), N_ ("{Nodes} start.") },
  [ELECTOR_REPLAY_STEP_RESTART] = { { "restart", N_ ("starts again, after no recognized exit") },
                                    N_ ("{Nodes} starts again; Elector recognized no exit.") },
  [ELECTOR_REPLAY_STEP_SIGNAL] = { { "signal", N_ ("is told to stop") }, N_ ("{Nodes} is told to stop.") },
  [ELECTOR_REPLAY_STEP_TIMEOUT] = { { "no-leader", N_ ("times out waiting for a leader") },
                                    N_ ("{Nodes} times out waiting for a leader."),
                                    N_ ("{Nodes} time out waiting for a leader.") },
  [ELECTOR_REPLAY_STEP_PRE_CAMPAIGN] = { { "ask-pre-votes", N_ ("starts a pre-vote") },
                                         N_ ("{Nodes} starts a pre-vote."),
                                         N_ ("{Nodes} start a pre-vote.") },
  [ELECTOR_REPLAY_STEP_CAMPAIGN] = { { "start-election", N_ ("starts an election"), .starts_election = TRUE },
                                     N_ ("{Nodes} starts an election."),
                                     N_ ("{Nodes} start an election.") },
  [ELECTOR_REPLAY_STEP_GRANT_PRE_VOTE] = { { "grant-pre-vote", N_ ("grants node {a} its pre-vote") },
                                           N_ ("{Nodes} grants its pre-vote.") },
  [ELECTOR_REPLAY_STEP_GRANT_VOTE] = { { "grant-vote", N_ ("votes for node {a}") }, N_ ("{Nodes} grants its vote.") },
  [ELECTOR_REPLAY_STEP_REJECT] = { { "reject", N_ ("rejects the vote request of node {a}") },
                                   N_ ("{Nodes} rejects a vote request.") },
  [ELECTOR_REPLAY_STEP_STAND_BY_LEADER] = { { "stand-by-leader", N_ ("ignores node {a}, because it has a leader") },
                                            N_ ("{Nodes} ignores a vote request: it has a leader.") },
  [ELECTOR_REPLAY_STEP_COUNT_PRE_VOTE] = { { "count-pre-vote", N_ ("receives the pre-vote of node {a}"),
                                             .brief = N_ ("counts the pre-vote of node {a}") } },
  [ELECTOR_REPLAY_STEP_COUNT_VOTE] = { { "count-vote", N_ ("receives the vote of node {a}"),
                                         .brief = N_ ("counts the vote of node {a}") } },
  [ELECTOR_REPLAY_STEP_REJECTED] = { { "refused", N_ ("is rejected by node {a}") } },
  [ELECTOR_REPLAY_STEP_HIGHER_TERM] = { { "higher-term", N_ ("learns of a higher term") },
                                        N_ ("{Nodes} learns of a higher term."),
                                        N_ ("{Nodes} learn of a higher term.") },
  [ELECTOR_REPLAY_STEP_LEAD] = { { "become-leader", N_ ("becomes leader") }, N_ ("{Nodes} becomes leader.") },
  [ELECTOR_REPLAY_STEP_LEAD_TERM] = { { "become-leader", N_ ("becomes leader in term {a}") },
                                      N_ ("{Nodes} becomes leader in term {a}.") },
  [ELECTOR_REPLAY_STEP_SEEN_LEADING] = { { "become-leader", N_ ("is first reported as leader") },
                                         N_ ("{Nodes} is first reported as leader.") },
  [ELECTOR_REPLAY_STEP_INCUMBENT] = { { "incumbent", N_ ("already leads") }, N_ ("{Nodes} already leads.") },
  [ELECTOR_REPLAY_STEP_FOLLOW] = { { "follow", N_ ("recognizes node {a} as leader") } },
  [ELECTOR_REPLAY_STEP_LOSE_LEADER] = { { "lose-leader", N_ ("no longer has a leader") } },
  [ELECTOR_REPLAY_STEP_STEP_DOWN] = { { "step-down", N_ ("steps down") }, N_ ("{Nodes} steps down.") },
  [ELECTOR_REPLAY_STEP_NO_QUORUM] = { { "no-quorum", N_ ("cannot reach a majority and steps down") },
                                      N_ ("{Nodes} cannot reach a majority and steps down.") },
  [ELECTOR_REPLAY_STEP_LAPSE] = { { "lapse", N_ ("is not known to lead after this") },
                                  N_ ("{Nodes} is not known to lead after this.") },
  [ELECTOR_REPLAY_STEP_TRANSFER] = { { "transfer", N_ ("logs a request to transfer leadership") },
                                     N_ ("{Nodes} logs a request to transfer leadership.") },
  [ELECTOR_REPLAY_STEP_TAKE_OVER] = { { "timeout-now", N_ ("is told to take over") },
                                      N_ ("{Nodes} is told to take over.") },
  [ELECTOR_REPLAY_STEP_UNREACHABLE] = { { "unreachable", N_ ("cannot reach node {a}"), .quiet = TRUE } },
  [ELECTOR_REPLAY_STEP_SLOW_DISK] = { { "slow-disk", N_ ("reports a slow disk sync") },
                                      N_ ("{Nodes} reports a slow disk sync.") },
  [ELECTOR_REPLAY_STEP_LATE_HEARTBEAT] = { { "late-heartbeat", N_ ("reports a late heartbeat") },
                                           N_ ("{Nodes} reports a late heartbeat.") },
  [ELECTOR_REPLAY_STEP_PAUSE] = { { "pause", N_ ("reports that it fell behind its schedule") },
                                  N_ ("{Nodes} reports that it fell behind its schedule.") },
  [ELECTOR_REPLAY_STEP_RENEWAL_FAILED] = { { "renewal-failed", N_ ("reports a failed request to the lock store") },
                                           N_ ("{Nodes} reports a failed request to the lock store.") },
};

static void
add_steps (ElectorProtocol *self)
{
  GArray *steps = g_array_new (FALSE, FALSE, sizeof (ElectorStep));
  GArray *beats = g_array_new (TRUE, FALSE, sizeof (ElectorBeatText));

  g_array_append_vals (steps, self->steps, self->n_steps);
  for (guint i = 0; i < ELECTOR_REPLAY_N_STEPS; i++)
    {
      guint16 code = elector_replay_step_get_code ((ElectorReplayStep) i);
      ElectorBeatText beat = { .step = code, .with = code, .one = descriptions[i].one, .many = descriptions[i].many };

      g_array_append_val (steps, descriptions[i].step);
      if (beat.one != NULL)
        g_array_append_val (beats, beat);
    }
  for (const ElectorBeatText *beat = self->beats; beat->one != NULL; beat++)
    g_array_append_vals (beats, beat, 1);
  self->n_steps = steps->len;
  self->steps = (ElectorStep *) (gpointer) g_array_free (steps, FALSE);
  self->beats = (ElectorBeatText *) (gpointer) g_array_free (beats, FALSE);
}

static const char **
add_log_timer (const char *const *timers)
{
  const char **all = g_new (const char *, RAFT_N_TIMERS + 1);

  for (guint i = 0; i < RAFT_N_TIMERS; i++)
    all[i] = timers[i];
  all[ELECTOR_REPLAY_TIMER_LOG] = N_ ("log");
  return all;
}

static guint32
get_all_messages (const ElectorConfig *config)
{
  return G_MAXUINT32;
}

static ElectorProtocol *
make_protocol (const char *id, const char *name, gboolean has_votes)
{
  static const ElectorPromise promise = { ELECTOR_PROMISE_NEVER,
                                          N_ ("The logs do not say whether messages arrived in time.") };
  ElectorProtocol *self = g_memdup2 (&elector_raft, sizeof elector_raft);

  self->id = g_intern_string (id);
  self->name = g_intern_string (name);
  self->listing = NULL;
  self->has_reads = FALSE;
  if (!g_str_equal (id, elector_raft.id))
    self->message_names = NULL;

  /* Logs do not show log entries, nor every vote, so no view may display or count them. */
  self->fields = has_votes ? 1u << ELECTOR_FIELD_TERM : 0;
  add_steps (self);
  self->timers = (ElectorWords) { add_log_timer (self->timers.ids), RAFT_N_TIMERS + 1 };
  self->timer_texts = add_log_timer (self->timer_texts);
  self->quiet_timers |= 1u << ELECTOR_REPLAY_TIMER_LOG;

  /* The other properties depend on what members believe and whom they can reach, which logs show only in part. */
  for (guint i = 0; i < ELECTOR_N_PROPERTIES; i++)
    self->promises[i] = i == ELECTOR_PROPERTY_SINGLE_LEADER ? promise : (ElectorPromise) { 0 };
  self->get_promise = NULL;
  if (!has_votes)
    self->get_spare_messages = get_all_messages;
  return self;
}

/* Returns the protocol for a cluster's product. Like all protocols, it lasts as long as the program. */
const ElectorProtocol *
elector_replay_protocol_get (const ElectorCluster *cluster)
{
  static GMutex mutex;
  static GHashTable *protocols;
  const ElectorLogSystem *system = cluster->system;
  gboolean has_votes = system->election == ELECTOR_ELECTION_VOTE;
  const char *id = has_votes && system->protocol != NULL ? elector_raft.id : system->id;
  g_autofree char *key = g_strdup_printf ("%d %s %s", has_votes, id, cluster->product->name);
  ElectorProtocol *protocol;

  g_mutex_lock (&mutex);
  if (protocols == NULL)
    protocols = g_hash_table_new (g_str_hash, g_str_equal);
  protocol = g_hash_table_lookup (protocols, key);
  if (protocol == NULL)
    {
      protocol = make_protocol (id, cluster->product->name, has_votes);
      g_hash_table_insert (protocols, g_steal_pointer (&key), protocol);
    }
  g_mutex_unlock (&mutex);
  return protocol;
}
