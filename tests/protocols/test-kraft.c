/* SPDX-License-Identifier: GPL-3.0-or-later */

/* KRaft's rules as node 3 of 3 sees them: who gets a pre-vote, who a vote, and who is still heard. */

#include "core/given.h"
#include "fixture.h"
#include "node-fixture.h"
#include "protocols/kraft.h"

#define N 3
#define ME 3
#define STOP "-election -fetch -next-fetch -announce -quorum "

/* "VOTE?:4" asks only, "VOTE-REPLY+:4" says yes. */
static char *
format_message (const ElectorMessage *message)
{
  return g_strdup_printf ("%s%s%s:%u", elector_kraft.messages.ids[message->type],
                          (message->flags & KRAFT_FLAG_PRE_VOTE) != 0 ? "?" : "",
                          (message->flags & KRAFT_FLAG_GRANTED) != 0 ? "+" : "", message->values[KRAFT_EPOCH]);
}

static const SubjectStyle style = { .protocol = &elector_kraft, .format_message = format_message };

/* Knows epoch 4, in which it has not voted, and has a log of 6 entries, the last of epoch 3. */
static Subject *
subject_new (void)
{
  Subject *self = subject_new_in (&style, ME, N, 0);
  KraftState *state = self->state;

  state->epoch = 4;
  state->log_length = 6;
  state->log_epoch = 3;
  return self;
}

static ElectorInput
message (KraftMessage type, ElectorNodeId from, guint32 epoch, guint32 length, guint32 log_epoch, guint flags)
{
  return (ElectorInput) { .kind = ELECTOR_INPUT_MESSAGE,
                          .message = { .type = type,
                                       .flags = (guint8) flags,
                                       .from = from,
                                       .values = { epoch, length, log_epoch } } };
}

static ElectorInput
pre_vote (ElectorNodeId from, guint32 epoch)
{
  return message (KRAFT_VOTE, from, epoch, 6, 3, KRAFT_FLAG_PRE_VOTE);
}

static ElectorInput
vote (ElectorNodeId from, guint32 epoch)
{
  return message (KRAFT_VOTE, from, epoch, 6, 3, 0);
}

static ElectorInput
answer (ElectorNodeId from, guint32 epoch, guint flags)
{
  return message (KRAFT_VOTE_REPLY, from, epoch, 0, 0, flags);
}

static ElectorInput
timeout (KraftTimer timer)
{
  return (ElectorInput) { .kind = ELECTOR_INPUT_TIMER, .timer = timer };
}

static const ElectorInput boot = { .kind = ELECTOR_INPUT_BOOT };
static const ElectorInput recover = { .kind = ELECTOR_INPUT_RECOVER };
static const ElectorInput campaign = { .kind = ELECTOR_INPUT_CAMPAIGN };
static const ElectorInput write_something = { .kind = ELECTOR_INPUT_WRITE };

#define PRE_YES KRAFT_FLAG_PRE_VOTE | KRAFT_FLAG_GRANTED

static void
follow (Subject *self)
{
  tell (self, message (KRAFT_BEGIN, 1, 4, 0, 0, 0), "follow " STOP "leader:1 +fetch fetch FETCH:4>1 +next-fetch");
}

static void
become_leader (Subject *self)
{
  tell (self, timeout (KRAFT_TIMER_ELECTION),
        "no-leader ask-pre-votes " STOP "role:pre-candidate +election VOTE?:4>1 VOTE?:4>2");
  tell (self, answer (1, 4, PRE_YES),
        "count-vote pre-majority start-election term:5 " STOP "role:candidate vote:3 +election VOTE:5>1 VOTE:5>2");
  tell (self, answer (2, 4, PRE_YES), "late-vote");
  tell (self, answer (2, 5, KRAFT_FLAG_GRANTED),
        "count-vote majority become-leader " STOP "role:leader leader:3 log:7/5 "
        "announce BEGIN-EPOCH:5>1 BEGIN-EPOCH:5>2 +announce +quorum");
}

/* A follower says yes as long as it has not fetched from its leader. */
static void
test_pre_vote (void)
{
  g_autoptr (Subject) self = subject_new ();

  tell (self, boot, "boot +election");
  tell (self, pre_vote (2, 4), "grant-pre-vote VOTE-REPLY?+:4>2");
  follow (self);
  tell (self, pre_vote (2, 4), "grant-pre-vote VOTE-REPLY?+:4>2");
  tell (self, message (KRAFT_FETCH_REPLY, 1, 4, 6, 3, 0), "hear-leader +fetch");
  tell (self, pre_vote (2, 4), "has-fetched VOTE-REPLY?:4>2");
  assert_reasons (self, "Node 3 rejects the pre-vote of node 2: its own leader has answered it.");
  tell (self, pre_vote (2, 3), "old-candidate VOTE-REPLY?:4>2");

  /* It misses the leader itself. */
  tell (self, timeout (KRAFT_TIMER_FETCH),
        "no-fetch ask-pre-votes " STOP "role:pre-candidate +election VOTE?:4>1 VOTE?:4>2");
  tell (self, pre_vote (2, 4), "grant-pre-vote VOTE-REPLY?+:4>2");
  tell (self, message (KRAFT_VOTE, 2, 4, 5, 3, KRAFT_FLAG_PRE_VOTE), "stale-log VOTE-REPLY?:4>2");

  /* Two refusals are too many: it goes back to its leader, and has not fetched yet. */
  tell (self, answer (2, 4, KRAFT_FLAG_PRE_VOTE), "refused");
  tell (self, answer (1, 4, KRAFT_FLAG_PRE_VOTE),
        "refused no-chance " STOP "role:follower +fetch fetch FETCH:4>1 +next-fetch");
  tell (self, pre_vote (2, 4), "grant-pre-vote VOTE-REPLY?+:4>2");

  /* Even a question makes a newer epoch known. */
  tell (self, pre_vote (2, 6), "higher-epoch term:6 " STOP "leader:0 +election grant-pre-vote VOTE-REPLY?+:6>2");
}

/* No vote is refused because there is a leader: a newer epoch ends that. */
static void
test_vote (void)
{
  g_autoptr (Subject) self = subject_new ();

  follow (self);
  tell (self, message (KRAFT_FETCH_REPLY, 1, 4, 6, 3, 0), "hear-leader +fetch");
  tell (self, vote (2, 4), "already-voted VOTE-REPLY:4>2");
  tell (self, vote (2, 5),
        "higher-epoch term:5 " STOP "leader:0 +election grant-vote " STOP "+election vote:2 VOTE-REPLY+:5>2");
  tell (self, vote (2, 5), "grant-vote " STOP "+election VOTE-REPLY+:5>2");
  tell (self, vote (1, 5), "already-voted VOTE-REPLY:5>1");
  elector_protocol_forget (&elector_kraft, self->state, N);
  tell (self, recover, "recover +election");
  tell (self, vote (1, 5), "already-voted VOTE-REPLY:5>1");
}

static void
test_lead (void)
{
  g_autoptr (Subject) self = subject_new ();

  become_leader (self);
  tell (self, pre_vote (2, 5), "has-fetched VOTE-REPLY?:5>2");
  tell (self, message (KRAFT_FETCH, 1, 5, 6, 3, 0), "answer-fetch +quorum FETCH-REPLY:5>1");
  tell (self, message (KRAFT_FETCH, 1, 5, 7, 5, 0), "answer-fetch +quorum FETCH-REPLY:5>1 commit commit:7");
  tell (self, write_something, "append-write log:8/5 FETCH-REPLY:5>1");
  tell (self, timeout (KRAFT_TIMER_BEGIN), "announce BEGIN-EPOCH:5>2 +announce");
  tell (self, campaign, "announce BEGIN-EPOCH:5>1 BEGIN-EPOCH:5>2 +announce");
  tell (self, message (KRAFT_FETCH, 2, 4, 6, 3, 0), "fence FENCED:5>2");

  /* It may not lead or vote in this epoch again, neither now nor after a crash. */
  tell (self, timeout (KRAFT_TIMER_QUORUM), "resign END-EPOCH:5>1 END-EPOCH:5>2 " STOP "role:follower leader:0 +election");
  assert_reasons (self, "Node 3 has had fetches from too few nodes and resigns from epoch 5.");
  tell (self, message (KRAFT_VOTE, 2, 5, 9, 5, 0), "already-voted VOTE-REPLY:5>2");
  elector_protocol_forget (&elector_kraft, self->state, N);
  tell (self, recover, "recover start-resigned +announce +election");
  tell (self, timeout (KRAFT_TIMER_BEGIN), "announce-end END-EPOCH:5>1 END-EPOCH:5>2");
  tell (self, message (KRAFT_VOTE, 2, 5, 9, 5, 0), "already-voted VOTE-REPLY:5>2");

  /* Without a successor, it ends the epoch itself. */
  tell (self, timeout (KRAFT_TIMER_ELECTION),
        "leave-epoch term:6 ask-pre-votes " STOP "role:pre-candidate +election VOTE?:6>1 VOTE?:6>2");
}

/* Of five nodes, one has entry 7 and another one entry 8; a delayed fetch changes nothing. */
static void
test_commit (void)
{
  g_autoptr (Subject) self = subject_new_in (&style, ME, 5, 0);
  KraftState *state = self->state;

  state->role = ELECTOR_ROLE_LEADER;
  state->epoch = state->log_epoch = 5;
  state->first = 7;
  state->log_length = 8;
  tell (self, message (KRAFT_FETCH, 1, 5, 7, 5, 0), "answer-fetch FETCH-REPLY:5>1");
  tell (self, message (KRAFT_FETCH, 2, 5, 8, 5, 0), "answer-fetch +quorum FETCH-REPLY:5>2 commit commit:7");
  tell (self, message (KRAFT_FETCH, 2, 5, 7, 5, 0), "answer-fetch FETCH-REPLY:5>2");
  tell (self, message (KRAFT_FETCH, 1, 5, 8, 5, 0), "answer-fetch +quorum FETCH-REPLY:5>1 commit commit:8");
}

static void
test_load (void)
{
  g_autoptr (Subject) self = subject_new_in (&style, ME, N, 0);
  g_autofree ElectorGiven *given = g_malloc0 (sizeof *given + N * sizeof *given->nodes);
  const ElectorTermRun runs[] = { { 1, 2 }, { 3, 5 } };

  *given = (ElectorGiven) { .n_nodes = N, .term = 4, .has_logs = TRUE };
  given->nodes[ME - 1] = (ElectorGivenNode) { .runs = runs, .n_runs = G_N_ELEMENTS (runs) };
  self->config.given = given;
  tell (self, (ElectorInput) { .kind = ELECTOR_INPUT_LOAD }, "term:4 log:2/1 log:7/3");
  tell (self, vote (2, 4), "stale-log VOTE-REPLY:4>2");
}

static void
test_lose (void)
{
  g_autoptr (Subject) self = subject_new ();

  tell (self, campaign, "ask-pre-votes " STOP "role:pre-candidate +election VOTE?:4>1 VOTE?:4>2");
  tell (self, timeout (KRAFT_TIMER_ELECTION), "no-majority ask-pre-votes " STOP "+election VOTE?:4>1 VOTE?:4>2");
  tell (self, answer (1, 4, KRAFT_FLAG_PRE_VOTE), "refused");
  tell (self, answer (2, 4, KRAFT_FLAG_PRE_VOTE), "refused no-chance " STOP "role:follower +election");
  tell (self, campaign, "ask-pre-votes " STOP "role:pre-candidate +election VOTE?:4>1 VOTE?:4>2");
  tell (self, answer (1, 4, PRE_YES),
        "count-vote pre-majority start-election term:5 " STOP "role:candidate vote:3 +election VOTE:5>1 VOTE:5>2");
  /* A candidate that can no longer win waits until its time is up, and then it asks first. */
  tell (self, answer (1, 5, 0), "refused");
  tell (self, answer (2, 5, 0), "refused");
  tell (self, timeout (KRAFT_TIMER_ELECTION),
        "no-majority ask-pre-votes " STOP "role:pre-candidate +election VOTE?:5>1 VOTE?:5>2");
  tell (self, message (KRAFT_BEGIN, 1, 5, 0, 0, 0),
        "follow " STOP "role:follower leader:1 +fetch fetch FETCH:5>1 +next-fetch");
  tell (self, message (KRAFT_FETCH_REPLY, 1, 5, 7, 5, 0),
        "hear-leader +fetch copy-log log:7/5 fetch FETCH:5>1 +next-fetch");
}

/* A leader that is cut off resigns one and a half fetch timeouts after a majority has last fetched. */
static void
test_resign (void)
{
  for (guint64 seed = 1; seed <= 50; seed++)
    {
      g_autoptr (ElectorFixture) self = elector_fixture_new (&elector_kraft, 5, "2ms..4ms", seed);
      ElectorNodeId leader;
      g_autofree char *cut = NULL;
      ElectorTime begin;

      elector_fixture_follow (self);
      elector_fixture_boot (self);
      elector_fixture_run (self, "10s");
      g_assert_cmpuint (elector_state_find_leaders (&self->state, &leader, 1), ==, 1);
      cut = g_strdup_printf ("partition %u|%s", leader, leader == 1 ? "2,3,4,5" : leader == 2 ? "1,3,4,5"
                             : leader == 3 ? "1,2,4,5" : leader == 4 ? "1,2,3,5" : "1,2,3,4");
      elector_fixture_do (self, cut);
      begin = self->state.time;
      while (elector_status_leads (&elector_state_get_node (&self->state, leader)->status))
        g_assert_true (elector_fixture_step (self, begin + 10 * ELECTOR_SEC));
      g_assert_cmpint (self->state.time - begin, <=, 3010 * ELECTOR_MSEC);
      g_assert_cmpint (self->state.time - begin, >=, 2480 * ELECTOR_MSEC);
    }
}

static void
test_end_epoch (void)
{
  g_autoptr (Subject) self = subject_new ();
  g_autoptr (Subject) leader = subject_new ();
  const ElectorInput shut_down = { .kind = ELECTOR_INPUT_SHUTDOWN };

  follow (self);
  tell (self, shut_down, "");
  tell (self, message (KRAFT_FETCH_REPLY, 1, 4, 6, 3, 0), "hear-leader +fetch");
  tell (self, message (KRAFT_END, 1, 3, 1, 0, 0), "");
  tell (self, message (KRAFT_END, 1, 4, 2, 0, 0), "back-off +fetch");
  tell (self, pre_vote (2, 4), "grant-pre-vote VOTE-REPLY?+:4>2");
  tell (self, timeout (KRAFT_TIMER_FETCH),
        "no-successor ask-pre-votes " STOP "role:pre-candidate +election VOTE?:4>1 VOTE?:4>2");
  tell (self, message (KRAFT_END, 1, 4, 1, 0, 0), "");
  tell (self, timeout (KRAFT_TIMER_ELECTION), "no-chance " STOP "role:follower +fetch fetch FETCH:4>1 +next-fetch");
  tell (self, message (KRAFT_END, 1, 4, 1, 0, 0),
        "succeed ask-pre-votes " STOP "role:pre-candidate +election VOTE?:4>1 VOTE?:4>2");
  tell (self, timeout (KRAFT_TIMER_ELECTION), "no-chance " STOP "role:follower +fetch fetch FETCH:4>1 +next-fetch");
  tell (self, message (KRAFT_END, 1, 4, 0, 0, 0),
        "no-preference ask-pre-votes " STOP "role:pre-candidate +election VOTE?:4>1 VOTE?:4>2");
  become_leader (leader);
  tell (leader, shut_down, "shut-down END-EPOCH:5>1 END-EPOCH:5>2");
}

/* A restarted follower fetches from its stored leader at once, but only in that leader's epoch. */
static void
test_rejoin (void)
{
  g_autoptr (Subject) self = subject_new ();

  follow (self);
  elector_protocol_forget (&elector_kraft, self->state, N);
  tell (self, recover, "recover rejoin " STOP "leader:1 +fetch fetch FETCH:4>1 +next-fetch");
  tell (self, vote (2, 4), "already-voted VOTE-REPLY:4>2");
  tell (self, message (KRAFT_FENCED, 1, 5, 0, 0, 0), "higher-epoch term:5 " STOP "leader:0 +election");
  elector_protocol_forget (&elector_kraft, self->state, N);
  tell (self, recover, "recover +election");
}

/* The follower with the longest log succeeds a leader that is shut down, without waiting for any timeout. */
static void
test_shutdown (void)
{
  for (guint64 seed = 1; seed <= 50; seed++)
    {
      g_autoptr (ElectorFixture) self = elector_fixture_new (&elector_kraft, 5, "2ms..4ms", seed);
      ElectorNodeId leader;

      elector_fixture_follow (self);
      elector_fixture_boot (self);
      elector_fixture_do (self, "campaign 1");
      elector_fixture_run (self, "1s");
      elector_fixture_do (self, "cut 1-2");
      elector_fixture_do (self, "write 1");
      elector_fixture_run (self, "1200ms");
      elector_fixture_do (self, "heal");
      elector_fixture_do (self, "shutdown 1");
      elector_fixture_run (self, "1230ms");
      g_assert_cmpuint (elector_state_find_leaders (&self->state, &leader, 1), ==, 1);
      g_assert_cmpuint (leader, ==, 3);
    }
}

static void
test_all_steps (void)
{
  subject_assert_all_steps_run (&elector_kraft);
}

int
main (int argc, char *argv[])
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/kraft/pre-vote", test_pre_vote);
  g_test_add_func ("/kraft/vote", test_vote);
  g_test_add_func ("/kraft/lead", test_lead);
  g_test_add_func ("/kraft/commit", test_commit);
  g_test_add_func ("/kraft/load", test_load);
  g_test_add_func ("/kraft/lose", test_lose);
  g_test_add_func ("/kraft/resign", test_resign);
  g_test_add_func ("/kraft/end-epoch", test_end_epoch);
  g_test_add_func ("/kraft/rejoin", test_rejoin);
  g_test_add_func ("/kraft/shutdown", test_shutdown);
  g_test_add_func ("/kraft/all-steps", test_all_steps);
  return g_test_run ();
}
