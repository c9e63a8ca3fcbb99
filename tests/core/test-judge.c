/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "core/judge.h"

#include "core/state.h"
#include "fixture.h"
#include "protocols/bully.h"
#include "protocols/raft.h"
#include "protocols/ring.h"

#include <string.h>

#define SETTLE_TIME (2 * ELECTOR_SEC) /* of bully, with its standard values */

static ElectorFixture *
new_system (guint n)
{
  ElectorFixture *fixture = elector_fixture_new (&elector_bully, n, "50ms", 1);

  elector_fixture_follow (fixture);
  elector_fixture_boot (fixture);
  elector_fixture_run (fixture, "1s");
  return fixture;
}

static const ElectorFinding *
find (ElectorFixture *fixture, ElectorProperty property)
{
  return &fixture->state.judge.findings[property];
}

static void
assert_verdict (ElectorFixture *fixture, ElectorProperty property, ElectorVerdict verdict, const char *text)
{
  const ElectorFinding *finding = find (fixture, property);
  g_autofree char *sentence = elector_finding_format (finding, property, &fixture->config);

  g_assert_cmpstr (elector_verdict_ids[finding->verdict], ==, elector_verdict_ids[verdict]);
  if (text != NULL && !g_str_has_prefix (sentence, text))
    g_assert_cmpstr (sentence, ==, text);
}

/* Adds a record to a state that no world stands behind. */
static void
tell (ElectorFixture *fixture, ElectorTime time, ElectorRecord record)
{
  record.time = time;
  elector_fixture_advance_state (&fixture->state, time);
  elector_state_fold (&fixture->state, &record);
  elector_state_look (&fixture->state);
}

static void
test_settled (void)
{
  g_autoptr (ElectorFixture) fixture = elector_fixture_new (&elector_bully, 5, "50ms", 1);

  elector_fixture_follow (fixture);
  elector_fixture_boot (fixture);
  elector_fixture_run (fixture, "40ms");
  g_assert_cmpint (fixture->state.judge.settle_time, ==, SETTLE_TIME);
  assert_verdict (fixture, ELECTOR_PROPERTY_AGREEMENT, ELECTOR_VERDICT_WAITING,
                  "Not all nodes know the leader yet: node 1 knows no leader, since 0.00 s.");
  elector_fixture_run (fixture, "1s");
  assert_verdict (fixture, ELECTOR_PROPERTY_SINGLE_LEADER, ELECTOR_VERDICT_HOLDS,
                  "At most one leader at a time.");
  assert_verdict (fixture, ELECTOR_PROPERTY_AGREEMENT, ELECTOR_VERDICT_HOLDS,
                  "All live nodes follow the same leader.");
  assert_verdict (fixture, ELECTOR_PROPERTY_AVAILABILITY, ELECTOR_VERDICT_HOLDS,
                  "A connected majority has a leader.");
  g_assert_cmpint (find (fixture, ELECTOR_PROPERTY_AGREEMENT)->since, ==, 50 * ELECTOR_MSEC);
  for (guint i = 0; i < ELECTOR_N_PROPERTIES; i++)
    g_assert_cmpuint (fixture->state.judge.breaks[i], ==, 0);
}

/* A leader on each side: bully never promised anything else. The sentence names both. */
static void
test_partition (void)
{
  g_autoptr (ElectorFixture) fixture = new_system (5);
  ElectorFinding worst;

  elector_fixture_do (fixture, "partition 1,2|3,4,5");
  elector_fixture_run (fixture, "6s");
  assert_verdict (fixture, ELECTOR_PROPERTY_SINGLE_LEADER, ELECTOR_VERDICT_BROKEN,
                  "Two leaders at once: nodes 2 and 5, since 1.");
  g_assert_cmpuint (fixture->state.judge.breaks[ELECTOR_PROPERTY_SINGLE_LEADER], ==, 1);
  /* The sides follow different leaders, and the majority has its own. */
  assert_verdict (fixture, ELECTOR_PROPERTY_AGREEMENT, ELECTOR_VERDICT_BROKEN,
                  "The nodes disagree about the leader: node 1 follows node 2, node 3 follows node 5, since 1.");
  assert_verdict (fixture, ELECTOR_PROPERTY_AVAILABILITY, ELECTOR_VERDICT_HOLDS, NULL);

  elector_fixture_do (fixture, "heal");
  elector_fixture_run (fixture, "6.5s");
  assert_verdict (fixture, ELECTOR_PROPERTY_SINGLE_LEADER, ELECTOR_VERDICT_HOLDS, NULL);
  assert_verdict (fixture, ELECTOR_PROPERTY_AGREEMENT, ELECTOR_VERDICT_HOLDS, NULL);
  /* What was is not forgotten. */
  worst = fixture->state.judge.worst[ELECTOR_PROPERTY_SINGLE_LEADER];
  g_assert_cmpint (worst.verdict, ==, ELECTOR_VERDICT_BROKEN);
  g_assert_cmpuint (worst.node, ==, 2);
  g_assert_cmpuint (worst.peer, ==, 5);
}

/* No majority: nobody is to blame that there is no leader for one. */
static void
test_no_majority (void)
{
  g_autoptr (ElectorFixture) fixture = new_system (4);

  elector_fixture_do (fixture, "partition 1,2|3,4");
  elector_fixture_do (fixture, "crash 4");
  elector_fixture_run (fixture, "1s");
  assert_verdict (fixture, ELECTOR_PROPERTY_AVAILABILITY, ELECTOR_VERDICT_HOLDS, NULL);
}

/* A leader dies: not yet, and then again. */
static void
test_recovery (void)
{
  g_autoptr (ElectorFixture) fixture = new_system (5);

  elector_fixture_do (fixture, "crash 5");
  elector_fixture_run (fixture, "1.01s");
  assert_verdict (fixture, ELECTOR_PROPERTY_AGREEMENT, ELECTOR_VERDICT_WAITING,
                  "There is no leader to follow: node 1 follows node 5, which is not the leader, since 1.00 s.");
  assert_verdict (fixture, ELECTOR_PROPERTY_AVAILABILITY, ELECTOR_VERDICT_WAITING,
                  "No leader for 0.0 s: 4 connected nodes are up, since 1.00 s.");
  elector_fixture_run (fixture, "3s");
  assert_verdict (fixture, ELECTOR_PROPERTY_AGREEMENT, ELECTOR_VERDICT_HOLDS, NULL);
  assert_verdict (fixture, ELECTOR_PROPERTY_AVAILABILITY, ELECTOR_VERDICT_HOLDS, NULL);
  g_assert_cmpuint (fixture->state.judge.breaks[ELECTOR_PROPERTY_AGREEMENT], ==, 0);
}

/* Nobody does anything about a dead leader, in a network that is as it should be: a broken promise, at the very
 * moment at which patience ends; and mended when somebody leads. */
static void
test_broken_promise (void)
{
  g_autoptr (ElectorFixture) fixture = new_system (5);
  ElectorState *state = &fixture->state;

  tell (fixture, 5 * ELECTOR_SEC, (ElectorRecord) { .kind = ELECTOR_RECORD_CRASH, .node = 5 });
  elector_judge_take_changes (&state->judge);
  elector_state_advance (state, 7 * ELECTOR_SEC - 1);
  g_assert_cmpint (state->time, ==, 7 * ELECTOR_SEC - 1);
  assert_verdict (fixture, ELECTOR_PROPERTY_AGREEMENT, ELECTOR_VERDICT_WAITING, NULL);
  elector_state_advance (state, 20 * ELECTOR_SEC);
  g_assert_cmpint (state->time, ==, 7 * ELECTOR_SEC);
  g_assert_cmpuint (elector_judge_take_changes (&state->judge), ==,
                    1 << ELECTOR_PROPERTY_AGREEMENT | 1 << ELECTOR_PROPERTY_AVAILABILITY);
  assert_verdict (fixture, ELECTOR_PROPERTY_AGREEMENT, ELECTOR_VERDICT_BROKEN_PROMISE,
                  "There is no leader to follow: node 1 follows node 5, which is not the leader, since 5.00 s. This "
                  "violates a guarantee. The bully algorithm guarantees agreement only while every message arrives in "
                  "time, no link is cut and no node is paused.");
  assert_verdict (fixture, ELECTOR_PROPERTY_AVAILABILITY, ELECTOR_VERDICT_BROKEN_PROMISE,
                  "No leader for 2.0 s: 4 connected nodes are up, since 5.00 s. This violates a guarantee. The bully "
                  "algorithm guarantees a leader only while every message arrives in time, no link is cut and no node "
                  "is paused.");
  elector_state_advance (state, 20 * ELECTOR_SEC);
  g_assert_cmpint (state->time, ==, 20 * ELECTOR_SEC);
  g_assert_cmpuint (elector_judge_take_changes (&state->judge), ==, 0);

  tell (fixture, 21 * ELECTOR_SEC, (ElectorRecord) { .kind = ELECTOR_RECORD_ROLE, .node = 4,
                                                     .detail = ELECTOR_ROLE_LEADER });
  g_assert_cmpuint (elector_judge_take_changes (&state->judge), ==, 1 << ELECTOR_PROPERTY_AVAILABILITY);
  for (ElectorNodeId node = 1; node <= 4; node++)
    tell (fixture, 21 * ELECTOR_SEC, (ElectorRecord) { .kind = ELECTOR_RECORD_LEADER, .node = node, .peer = 4 });
  assert_verdict (fixture, ELECTOR_PROPERTY_AGREEMENT, ELECTOR_VERDICT_HOLDS, NULL);
  g_assert_cmpuint (state->judge.breaks[ELECTOR_PROPERTY_AGREEMENT], ==, 1);
  g_assert_cmpint (state->judge.worst[ELECTOR_PROPERTY_AGREEMENT].verdict, ==, ELECTOR_VERDICT_BROKEN_PROMISE);
}

/* The same, while a node is paused: broken, but nothing was promised. The promise holds again when it resumes. */
static void
test_assumptions (void)
{
  g_autoptr (ElectorFixture) fixture = new_system (5);

  tell (fixture, 5 * ELECTOR_SEC, (ElectorRecord) { .kind = ELECTOR_RECORD_CRASH, .node = 5 });
  tell (fixture, 5 * ELECTOR_SEC, (ElectorRecord) { .kind = ELECTOR_RECORD_PAUSE, .node = 4 });
  elector_fixture_advance_state (&fixture->state, 10 * ELECTOR_SEC);
  assert_verdict (fixture, ELECTOR_PROPERTY_AGREEMENT, ELECTOR_VERDICT_BROKEN,
                  "There is no leader to follow: node 1 follows node 5");
  tell (fixture, 10 * ELECTOR_SEC, (ElectorRecord) { .kind = ELECTOR_RECORD_RESUME, .node = 4 });
  elector_fixture_advance_state (&fixture->state, 12 * ELECTOR_SEC - 1);
  assert_verdict (fixture, ELECTOR_PROPERTY_AGREEMENT, ELECTOR_VERDICT_BROKEN, NULL);
  elector_fixture_advance_state (&fixture->state, 12 * ELECTOR_SEC);
  assert_verdict (fixture, ELECTOR_PROPERTY_AGREEMENT, ELECTOR_VERDICT_BROKEN_PROMISE, NULL);
}

/* As long as nothing happens by itself, nobody can keep a promise. */
static void
test_hold (void)
{
  g_autoptr (ElectorFixture) fixture = new_system (5);

  tell (fixture, 4 * ELECTOR_SEC, (ElectorRecord) { .kind = ELECTOR_RECORD_HOLD, .a = 1 });
  tell (fixture, 5 * ELECTOR_SEC, (ElectorRecord) { .kind = ELECTOR_RECORD_CRASH, .node = 5 });
  elector_fixture_advance_state (&fixture->state, 60 * ELECTOR_SEC);
  g_assert_cmpint (find (fixture, ELECTOR_PROPERTY_AGREEMENT)->verdict, !=, ELECTOR_VERDICT_HOLDS);
  g_assert_cmpint (find (fixture, ELECTOR_PROPERTY_AGREEMENT)->verdict, !=, ELECTOR_VERDICT_BROKEN_PROMISE);
  tell (fixture, 60 * ELECTOR_SEC, (ElectorRecord) { .kind = ELECTOR_RECORD_HOLD, .a = 0 });
  elector_fixture_advance_state (&fixture->state, 60 * ELECTOR_SEC + 100 * ELECTOR_MSEC); /* there is time to settle */
  g_assert_cmpint (find (fixture, ELECTOR_PROPERTY_AGREEMENT)->verdict, !=, ELECTOR_VERDICT_BROKEN_PROMISE);
  elector_fixture_advance_state (&fixture->state, 62 * ELECTOR_SEC);
  assert_verdict (fixture, ELECTOR_PROPERTY_AGREEMENT, ELECTOR_VERDICT_BROKEN_PROMISE, NULL);
}

/* Two properties break at different times, and the judge notices each in time, although the first one's deadline
 * has long passed without a broken promise. */
static void
test_two_deadlines (void)
{
  g_autoptr (ElectorFixture) fixture = new_system (5);
  ElectorState *state = &fixture->state;

  /* Node 1 believes in nobody, while node 2 is paused; later the leader dies. */
  tell (fixture, 5 * ELECTOR_SEC, (ElectorRecord) { .kind = ELECTOR_RECORD_PAUSE, .node = 2 });
  tell (fixture, 5 * ELECTOR_SEC, (ElectorRecord) { .kind = ELECTOR_RECORD_LEADER, .node = 1, .peer = 0 });
  tell (fixture, 8 * ELECTOR_SEC, (ElectorRecord) { .kind = ELECTOR_RECORD_ROLE, .node = 5,
                                                    .detail = ELECTOR_ROLE_FOLLOWER });
  assert_verdict (fixture, ELECTOR_PROPERTY_AGREEMENT, ELECTOR_VERDICT_BROKEN, NULL);
  assert_verdict (fixture, ELECTOR_PROPERTY_AVAILABILITY, ELECTOR_VERDICT_WAITING, NULL);
  elector_judge_take_changes (&state->judge);
  elector_state_advance (state, 20 * ELECTOR_SEC);
  g_assert_cmpint (state->time, ==, 10 * ELECTOR_SEC);
  g_assert_cmpuint (elector_judge_take_changes (&state->judge), ==, 1 << ELECTOR_PROPERTY_AVAILABILITY);
  assert_verdict (fixture, ELECTOR_PROPERTY_AVAILABILITY, ELECTOR_VERDICT_BROKEN, NULL);
}

/* A message that takes longer than the assumption allows disturbs until it has arrived. */
static void
test_late_message (void)
{
  g_autoptr (ElectorFixture) fixture = new_system (5);
  ElectorRecord send = { .kind = ELECTOR_RECORD_SEND, .node = 5, .peer = 1, .detail = BULLY_VICTORY, .a = 200 };

  g_assert_cmpint (fixture->state.judge.delay_bound, ==, 75 * ELECTOR_MSEC);
  send.b = 75 * ELECTOR_MSEC;
  tell (fixture, 5 * ELECTOR_SEC, send);
  g_assert_cmpint (fixture->state.judge.disturbed, <, 5 * ELECTOR_SEC);
  send.b = 4 * ELECTOR_SEC;
  tell (fixture, 5 * ELECTOR_SEC, send);
  tell (fixture, 5 * ELECTOR_SEC, (ElectorRecord) { .kind = ELECTOR_RECORD_LEADER, .node = 1, .peer = 0 });
  elector_fixture_advance_state (&fixture->state, 8 * ELECTOR_SEC);
  assert_verdict (fixture, ELECTOR_PROPERTY_AGREEMENT, ELECTOR_VERDICT_BROKEN,
                  "Not all nodes know the leader yet: node 1 knows no leader, since 5.00 s.");
  tell (fixture, 9 * ELECTOR_SEC, (ElectorRecord) { .kind = ELECTOR_RECORD_DELIVER, .node = 1, .peer = 5,
                                                    .detail = BULLY_VICTORY, .a = 200 });
  elector_fixture_advance_state (&fixture->state, 11 * ELECTOR_SEC - 1);
  assert_verdict (fixture, ELECTOR_PROPERTY_AGREEMENT, ELECTOR_VERDICT_BROKEN, NULL);
  elector_fixture_advance_state (&fixture->state, 11 * ELECTOR_SEC);
  assert_verdict (fixture, ELECTOR_PROPERTY_AGREEMENT, ELECTOR_VERDICT_BROKEN_PROMISE, NULL);
}

/* What disturbs, and what does not. */
static void
test_disturbances (void)
{
  static const struct
  {
    ElectorRecord record;
    gboolean disturbs;
  } cases[] = {
    { { .kind = ELECTOR_RECORD_CRASH, .node = 3 }, TRUE },
    { { .kind = ELECTOR_RECORD_CAMPAIGN, .node = 1 }, TRUE },
    { { .kind = ELECTOR_RECORD_LOSS, .a = 5 }, FALSE },
    { { .kind = ELECTOR_RECORD_HEAL }, TRUE },
    { { .kind = ELECTOR_RECORD_DROP, .node = 3, .peer = 5, .code = ELECTOR_DROP_LOST }, TRUE },
    { { .kind = ELECTOR_RECORD_DROP, .node = 3, .peer = 5, .code = ELECTOR_DROP_CUT }, TRUE },
    { { .kind = ELECTOR_RECORD_DROP, .node = 3, .peer = 5, .code = ELECTOR_DROP_CRASHED }, FALSE },
    { { .kind = ELECTOR_RECORD_DUPLICATE, .node = 5, .peer = 1, .b = 76 * ELECTOR_MSEC }, TRUE },
    { { .kind = ELECTOR_RECORD_DUPLICATE, .node = 5, .peer = 1, .b = 75 * ELECTOR_MSEC }, FALSE },
    { { .kind = ELECTOR_RECORD_ROLE, .node = 3, .detail = ELECTOR_ROLE_CANDIDATE }, FALSE },
    { { .kind = ELECTOR_RECORD_LEADER, .node = 3 }, FALSE },
    { { .kind = ELECTOR_RECORD_TIMER, .node = 3 }, FALSE },
  };

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autoptr (ElectorFixture) fixture = new_system (5);

      tell (fixture, 5 * ELECTOR_SEC, cases[i].record);
      g_test_message ("%s", elector_record_ids[cases[i].record.kind]);
      g_assert_cmpint (fixture->state.judge.disturbed >= 5 * ELECTOR_SEC, ==, cases[i].disturbs);
    }
}

/* Slow messages make two leaders, and break no promise. */
static void
test_slow_network (void)
{
  gboolean seen_broken = FALSE;

  for (guint64 seed = 1; seed <= 50; seed++)
    {
      g_autoptr (ElectorFixture) fixture = elector_fixture_new (&elector_bully, 5, "50ms..900ms", seed);

      elector_fixture_follow (fixture);
      elector_fixture_boot (fixture);
      elector_fixture_run (fixture, "30s");
      for (guint i = 0; i < ELECTOR_N_PROPERTIES; i++)
        {
          g_assert_cmpint (fixture->state.judge.worst[i].verdict, <=, ELECTOR_VERDICT_BROKEN);
          seen_broken |= fixture->state.judge.breaks[i] > 0;
        }
    }
  g_assert_true (seen_broken);
}

/* What is promised while all nodes are up is not promised while one is down: nobody is to blame. */
static void
test_all_up (void)
{
  g_autoptr (ElectorFixture) fixture = elector_fixture_new (&elector_ring, 5, "50ms", 1);
  g_autoptr (ElectorFixture) stuck = NULL;

  elector_fixture_follow (fixture);
  elector_fixture_boot (fixture);
  elector_fixture_run (fixture, "2s");
  assert_verdict (fixture, ELECTOR_PROPERTY_AVAILABILITY, ELECTOR_VERDICT_HOLDS, NULL);
  elector_fixture_do (fixture, "crash 5");
  elector_fixture_run (fixture, "5s");
  assert_verdict (fixture, ELECTOR_PROPERTY_AVAILABILITY, ELECTOR_VERDICT_WAITING, NULL);
  elector_fixture_run (fixture, "60s");
  assert_verdict (fixture, ELECTOR_PROPERTY_AVAILABILITY, ELECTOR_VERDICT_BROKEN,

                  "No leader for 6.2 s: 4 connected nodes are up, since 2.00 s. The ring guarantees a leader only "
                  "while all nodes are up, every message arrives in time, no link is cut and no node is paused: one "
                  "crashed node blocks every election until it recovers or the ring is repaired.");
  assert_verdict (fixture, ELECTOR_PROPERTY_AGREEMENT, ELECTOR_VERDICT_BROKEN, NULL);
  assert_verdict (fixture, ELECTOR_PROPERTY_SINGLE_LEADER, ELECTOR_VERDICT_HOLDS, NULL);
  elector_fixture_do (fixture, "recover 5");
  elector_fixture_run (fixture, "62s");
  assert_verdict (fixture, ELECTOR_PROPERTY_AVAILABILITY, ELECTOR_VERDICT_HOLDS, NULL);
  assert_verdict (fixture, ELECTOR_PROPERTY_AGREEMENT, ELECTOR_VERDICT_HOLDS, NULL);

  /* All are up, and still nobody leads, since a message was lost. The rule switch has given that promise up. */
  fixture->config.rules = 1 << RING_RULE_TRY_ONCE;
  stuck = elector_fixture_new_with (&fixture->config, &fixture->network, 1);
  elector_fixture_follow (stuck);
  elector_fixture_boot (stuck);
  elector_fixture_do (stuck, "loss 100%");
  elector_fixture_run (stuck, "1s");
  elector_fixture_do (stuck, "loss 0%");
  elector_fixture_run (stuck, "60s");
  assert_verdict (stuck, ELECTOR_PROPERTY_AVAILABILITY, ELECTOR_VERDICT_BROKEN,
                  "No leader for 6.2 s: 5 connected nodes are up, since 1.00 s. The option “try-once” gives up this "
                  "guarantee.");
}

/* A Raft system of five nodes, run for a minute after something happened to it at 3 s. */
static ElectorFixture *
run_raft (guint32 rules, const char *const *faults)
{
  g_autoptr (ElectorFixture) standard = elector_fixture_new (&elector_raft, 5, "40ms..70ms", 1);
  ElectorFixture *fixture;

  standard->config.rules = rules;
  fixture = elector_fixture_new_with (&standard->config, &standard->network, 1);
  elector_fixture_follow (fixture);
  elector_fixture_boot (fixture);
  elector_fixture_run (fixture, "3s");
  for (guint i = 0; faults[i] != NULL; i++)
    elector_fixture_do (fixture, faults[i]);
  elector_fixture_run (fixture, "63s");
  return fixture;
}

/* A node that is heard, but hears nobody, deposes one leader after the other; with pre-vote it does not. A crash of the
 * leader gives a single new one, which had to come. */
static void
test_stability (void)
{
  const char *const deaf[] = { "cut 1>3", "cut 2>3", "cut 4>3", "cut 5>3", NULL };
  const char *const crash[] = { "crash 1", "crash 5", NULL }, *const nothing[] = { NULL };
  const guint32 careful = 1u << RAFT_RULE_PRE_VOTE | 1u << RAFT_RULE_STICKINESS;
  g_autoptr (ElectorFixture) restless = run_raft (0, deaf), stable = run_raft (careful, deaf);
  g_autoptr (ElectorFixture) failover = run_raft (0, crash), calm = run_raft (0, nothing);
  const ElectorFinding *finding = find (restless, ELECTOR_PROPERTY_STABILITY);

  assert_verdict (restless, ELECTOR_PROPERTY_STABILITY, ELECTOR_VERDICT_BROKEN, NULL);
  g_assert_cmpuint (finding->a, >, 20);
  g_assert_cmpuint (finding->peer, ==, 3);
  assert_verdict (stable, ELECTOR_PROPERTY_STABILITY, ELECTOR_VERDICT_HOLDS, "The leader is stable.");
  g_assert_cmpint (elector_config_get_promise (&stable->config, ELECTOR_PROPERTY_STABILITY)->kind, ==,
                   ELECTOR_PROMISE_MAJORITY);
  g_assert_cmpuint (failover->state.judge.stability.n_deposed, ==, 0);
  g_assert_cmpuint (calm->state.judge.stability.n_deposed, ==, 0);

  /* A minute with one leader, and all is well again. */
  elector_fixture_do (restless, "heal");
  elector_fixture_run (restless, "120s");
  assert_verdict (restless, ELECTOR_PROPERTY_STABILITY, ELECTOR_VERDICT_BROKEN, NULL);
  elector_fixture_run (restless, "130s");
  assert_verdict (restless, ELECTOR_PROPERTY_STABILITY, ELECTOR_VERDICT_HOLDS, NULL);
  g_assert_cmpuint (restless->state.judge.breaks[ELECTOR_PROPERTY_STABILITY], ==, 1);
}

/* What a sentence says is as old as the sentence says: nodes that follow a dead leader know of none later. */
static void
test_since (void)
{
  g_autoptr (ElectorFixture) fixture = new_system (5);

  tell (fixture, 5 * ELECTOR_SEC, (ElectorRecord) { .kind = ELECTOR_RECORD_CRASH, .node = 5 });
  tell (fixture, 6 * ELECTOR_SEC, (ElectorRecord) { .kind = ELECTOR_RECORD_LEADER, .node = 1, .peer = 0 });
  assert_verdict (fixture, ELECTOR_PROPERTY_AGREEMENT, ELECTOR_VERDICT_WAITING,
                  "There is no leader to follow: node 1 knows no leader, since 6.00 s.");
  /* The patience of the judge began with the crash. */
  elector_fixture_advance_state (&fixture->state, 7 * ELECTOR_SEC);
  assert_verdict (fixture, ELECTOR_PROPERTY_AGREEMENT, ELECTOR_VERDICT_BROKEN_PROMISE, NULL);
}

static void
test_sentences (void)
{
  static const struct
  {
    ElectorProperty property;
    ElectorFinding finding;
    const char *text;
  } cases[] = {
    { ELECTOR_PROPERTY_SINGLE_LEADER, { .verdict = ELECTOR_VERDICT_BROKEN, .node = 2, .peer = 5, .a = 2 },
      "Two leaders at once: nodes 2 and 5, since 0.00 s. The bully" },
    { ELECTOR_PROPERTY_SINGLE_LEADER, { .verdict = ELECTOR_VERDICT_BROKEN, .node = 2, .peer = 5, .a = 3 },
      "3 leaders at once: nodes 2, 5 and others, since 0.00 s. The bully" },
    { ELECTOR_PROPERTY_AGREEMENT, { .verdict = ELECTOR_VERDICT_WAITING, .node = 2, .peer = 1, .a = 4, .b = 5 },
      "Not all nodes know the leader yet: node 2 follows node 4, node 1 follows node 5, since 0.00 s." },
    { ELECTOR_PROPERTY_AGREEMENT, { .verdict = ELECTOR_VERDICT_BROKEN, .node = 2, .peer = 1, .a = 2 },
      "The nodes disagree about the leader: node 2 follows itself, node 1 knows no leader, since 0.00 s." },
    { ELECTOR_PROPERTY_AVAILABILITY,
      { .since = ELECTOR_SEC, .time = 4200 * ELECTOR_MSEC, .verdict = ELECTOR_VERDICT_WAITING, .a = 3 },
      "No leader for 3.2 s: 3 connected nodes are up, since 1.00 s." },
    { ELECTOR_PROPERTY_STABILITY, { .verdict = ELECTOR_VERDICT_BROKEN, .node = 4, .peer = 5, .a = 1 },
      "A healthy leader was deposed: node 4 could reach a majority but stepped down after a message from node 5, "
      "since" },
    { ELECTOR_PROPERTY_STABILITY, { .verdict = ELECTOR_VERDICT_BROKEN, .node = 4, .peer = 3, .a = 5, .b = 7 },
      "A healthy leader was deposed 5 times: the first time, node 4 could reach a majority but learned from node 3 of "
      "term 7, since" },
  };
  ElectorConfig config;

  elector_config_init (&config, &elector_bully, 5);
  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autofree char *text = elector_finding_format (&cases[i].finding, cases[i].property, &config);

      if (!g_str_has_prefix (text, cases[i].text))
        g_assert_cmpstr (text, ==, cases[i].text);
    }
}

int
main (int argc, char *argv[])
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/judge/settled", test_settled);
  g_test_add_func ("/judge/partition", test_partition);
  g_test_add_func ("/judge/no-majority", test_no_majority);
  g_test_add_func ("/judge/recovery", test_recovery);
  g_test_add_func ("/judge/broken-promise", test_broken_promise);
  g_test_add_func ("/judge/assumptions", test_assumptions);
  g_test_add_func ("/judge/hold", test_hold);
  g_test_add_func ("/judge/two-deadlines", test_two_deadlines);
  g_test_add_func ("/judge/late-message", test_late_message);
  g_test_add_func ("/judge/disturbances", test_disturbances);
  g_test_add_func ("/judge/slow-network", test_slow_network);
  g_test_add_func ("/judge/all-up", test_all_up);
  g_test_add_func ("/judge/stability", test_stability);
  g_test_add_func ("/judge/since", test_since);
  g_test_add_func ("/judge/sentences", test_sentences);
  return g_test_run ();
}
