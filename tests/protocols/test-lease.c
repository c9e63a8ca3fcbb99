/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The lease rule by rule, as its server and one node see it; and how long nobody leads with the defaults. */

#include "core/lease.h"
#include "fixture.h"
#include "node-fixture.h"
#include "protocols/lease.h"

#define N 3
#define ME 3

static char *
format_message (const ElectorMessage *message)
{
  return g_strdup_printf ("%s%s:%u", elector_lease.messages.ids[message->type],
                          message->flags == LEASE_FLAG_GRANTED ? "+" : "", message->values[LEASE_VERSION]);
}

static const SubjectStyle style = { .protocol = &elector_lease, .format_message = format_message };

static ElectorInput
request (LeaseMessage type, ElectorNodeId from, guint32 version)
{
  return (ElectorInput) { .kind = ELECTOR_INPUT_MESSAGE,
                          .message = { .type = type, .from = from, .values = { version } } };
}

/* What the server answers. */
static ElectorInput
record (guint32 version, ElectorNodeId holder, gboolean granted)
{
  return (ElectorInput) { .kind = ELECTOR_INPUT_MESSAGE,
                          .message = { .type = LEASE_RECORD,
                                       .flags = granted ? LEASE_FLAG_GRANTED : 0,
                                       .from = LEASE_SERVER,
                                       .values = { version, holder } } };
}

static ElectorInput
timeout (LeaseTimer timer)
{
  return (ElectorInput) { .kind = ELECTOR_INPUT_TIMER, .timer = timer };
}

static const ElectorInput boot = { .kind = ELECTOR_INPUT_BOOT };
static const ElectorInput recover = { .kind = ELECTOR_INPUT_RECOVER };
static const ElectorInput campaign = { .kind = ELECTOR_INPUT_CAMPAIGN };
static const ElectorInput shut_down = { .kind = ELECTOR_INPUT_SHUTDOWN };

/* Of those that know the same version the first one changes it. A crash of the server changes nothing. */
static void
test_serve (void)
{
  g_autoptr (Subject) self = subject_new_in (&style, LEASE_SERVER, N, 0);

  tell (self, boot, "");
  tell (self, campaign, "");
  tell (self, request (LEASE_GET, 2, 0), "show LEASE:0>2");
  tell (self, request (LEASE_ACQUIRE, 2, 0), "grant version:1 holder:2 leader:2 LEASE+:1>2");
  tell (self, request (LEASE_ACQUIRE, 3, 0), "conflict LEASE:1>3");
  assert_reasons (self, "Node 1 denies the lease to node 3, which has version 0, not 1.");
  tell (self, request (LEASE_RENEW, 2, 1), "grant version:2 LEASE+:2>2");
  elector_protocol_forget (&elector_lease, self->state, N);
  tell (self, recover, "leader:2");
  tell (self, request (LEASE_GET, 3, 0), "show LEASE:2>3");
  /* No other node is involved when the holder repeats a request. */
  tell (self, request (LEASE_RENEW, 2, 1), "outdated LEASE:2>2");
  tell (self, request (LEASE_RELEASE, 2, 1), "outdated LEASE:2>2");
  tell (self, request (LEASE_RELEASE, 2, 2), "clear version:3 holder:0 leader:0 LEASE+:3>2");
  tell (self, request (LEASE_ACQUIRE, 3, 2), "outdated LEASE:3>3");
  tell (self, shut_down, "");
}

static void
test_lead (void)
{
  g_autoptr (Subject) self = subject_new_in (&style, ME, N, 0);

  tell (self, boot, "look GET:0>1 +retry");
  tell (self, record (0, 0, FALSE), "acquire ACQUIRE:0>1");
  tell (self, record (1, ME, TRUE), "version:1 holder:3 -renewal lead -lease role:leader leader:3 +retry");
  tell (self, timeout (LEASE_TIMER_RETRY), "renew RENEW:1>1 +renewal +retry");
  tell (self, record (2, ME, TRUE), "version:2 -renewal renewed");
  tell (self, record (2, ME, TRUE), ""); /* twice */
  /* Further tries do not move the deadline. */
  tell (self, timeout (LEASE_TIMER_RETRY), "renew RENEW:2>1 +renewal +retry");
  tell (self, timeout (LEASE_TIMER_RETRY), "renew RENEW:2>1 +retry");
  tell (self, timeout (LEASE_TIMER_RENEW), "give-up role:follower version:0 holder:0 leader:0");
  /* It is another one now, and does not take its old lease for its own. */
  tell (self, record (3, ME, TRUE), "version:3 holder:3 old-name +lease");
}

/* Nobody asks the holder: only a change of the lease counts, and when this node saw it. */
static void
test_take_over (void)
{
  g_autoptr (Subject) self = subject_new_in (&style, ME, N, 0);

  tell (self, boot, "look GET:0>1 +retry");
  tell (self, record (7, 2, FALSE), "version:7 holder:2 follow leader:2 +lease");
  tell (self, record (8, 2, FALSE), "version:8 see-renewal +lease");
  tell (self, record (8, 2, FALSE), "");
  tell (self, record (7, 2, FALSE), "");
  tell (self, timeout (LEASE_TIMER_LEASE), "expire leader:0");
  tell (self, timeout (LEASE_TIMER_RETRY), "look GET:0>1 +retry");
  tell (self, record (8, 2, FALSE), "take-over ACQUIRE:8>1");
  assert_reasons (self, "Node 3 requests the lease, because node 2 has not renewed it in time.");
  /* The answer was lost; it learns of its success when it looks again. */
  tell (self, record (9, ME, FALSE), "renew RENEW:9>1");
  tell (self, record (10, ME, TRUE), "version:10 holder:3 -renewal lead -lease role:leader leader:3 +retry");
  /* Another one has taken it, while this one slept. */
  tell (self, record (12, 2, FALSE), "version:12 holder:2 lost");
  tell (self, timeout (LEASE_TIMER_RETRY), "look GET:0>1 +renewal +retry");
  tell (self, shut_down, "");
  elector_protocol_forget (&elector_lease, self->state, N);
  tell (self, recover, "version:0 holder:0 look GET:0>1 +retry");
}

static void
test_release (void)
{
  g_autoptr (Subject) self = subject_new_in (&style, ME, N, 0);

  tell (self, record (7, 2, FALSE), "version:7 holder:2 follow leader:2 +lease");
  tell (self, shut_down, "");
  tell (self, record (8, 0, FALSE), "acquire version:8 holder:0 leader:0 ACQUIRE:8>1");
  tell (self, record (9, ME, TRUE), "version:9 holder:3 -renewal lead -lease role:leader leader:3 +retry");
  tell (self, shut_down, "release RELEASE:9>1");
}

static Subject *
new_releasing (void)
{
  Subject *self = subject_new_in (&style, ME, N, 1u << LEASE_RULE_RELEASE_ON_CANCEL);

  tell (self, record (0, 0, FALSE), "acquire ACQUIRE:0>1");
  tell (self, record (1, ME, TRUE), "version:1 holder:3 -renewal lead -lease role:leader leader:3 +retry");
  tell (self, timeout (LEASE_TIMER_RETRY), "renew RENEW:1>1 +renewal +retry");
  tell (self, timeout (LEASE_TIMER_RENEW), "begin-release GET:0>1 +renewal");
  tell (self, timeout (LEASE_TIMER_RETRY), "await-release +retry");
  return self;
}

/* After a missed deadline, the node leads until the release has succeeded, is pointless, or has timed out. */
static void
test_release_on_cancel (void)
{
  g_autoptr (Subject) answered = new_releasing ();
  g_autoptr (Subject) replaced = new_releasing ();
  g_autoptr (Subject) cut_off = new_releasing ();

  tell (answered, record (0, 0, FALSE), "");
  tell (answered, record (2, ME, TRUE), "release-late RELEASE:2>1"); /* A late renewal no longer counts. */
  tell (answered, record (3, 0, TRUE), "end-release -renewal role:follower version:0 holder:0 leader:0");
  tell (replaced, record (2, 2, FALSE), "end-release -renewal role:follower version:0 holder:0 leader:0");
  tell (cut_off, timeout (LEASE_TIMER_RENEW), "give-up role:follower version:0 holder:0 leader:0");
  tell (cut_off, timeout (LEASE_TIMER_RETRY), "look GET:0>1 +retry");
}

/* --- With the defaults of Kubernetes --- */

/* A system in which a node has led for a while. */
static ElectorFixture *
new_settled (guint n_nodes, guint64 seed, ElectorNodeId *leader)
{
  ElectorFixture *self = elector_fixture_new (&elector_lease, n_nodes, "2ms..4ms", seed);
  g_autofree char *time = g_strdup_printf ("%" G_GUINT64_FORMAT "ms", 30000 + seed * 37 % 2000);

  elector_fixture_follow (self);
  elector_fixture_boot (self);
  elector_fixture_run (self, time);
  g_assert_cmpuint (elector_state_find_leaders (&self->state, leader, 1), ==, 1);
  return self;
}

static ElectorTime
wait_for_leaders (ElectorFixture *self, guint n_leaders)
{
  ElectorTime begin = self->state.time;

  while (self->state.n_leaders != n_leaders)
    g_assert_true (elector_fixture_step (self, begin + 60 * ELECTOR_SEC));
  return self->state.time - begin;
}

/* 15 to 23.8 s after the last renewal, which is at most 2 s old; and the time of a few messages. */
static void
test_crash (void)
{
  ElectorTime shortest = G_MAXINT64, longest = 0;

  for (guint64 seed = 1; seed <= 3000; seed++)
    {
      ElectorNodeId leader;
      g_autoptr (ElectorFixture) self = new_settled (N, seed, &leader);
      g_autofree char *crash = g_strdup_printf ("crash %u", leader);
      ElectorTime time;

      elector_fixture_do (self, crash);
      elector_fixture_advance_state (&self->state, self->world.time);
      time = wait_for_leaders (self, 1);
      shortest = MIN (shortest, time);
      longest = MAX (longest, time);
    }
  g_test_message ("without a leader for %.1f to %.1f s", (double) shortest / 1e6, (double) longest / 1e6);
  g_assert_cmpint (shortest, >=, 13 * ELECTOR_SEC);
  g_assert_cmpint (shortest, <, 13500 * ELECTOR_MSEC);
  g_assert_cmpint (longest, >, 22 * ELECTOR_SEC);
  g_assert_cmpint (longest, <=, 23820 * ELECTOR_MSEC);
}

/* A leader that is cut off stops 10 to 12 s later, before another one begins. */
static void
test_cut (void)
{
  for (guint64 seed = 1; seed <= 50; seed++)
    {
      ElectorNodeId leader;
      g_autoptr (ElectorFixture) self = new_settled (5, seed, &leader);
      g_autofree char *cut = g_strdup_printf ("cut 1-%u", leader);
      ElectorTime time;

      elector_fixture_do (self, cut);
      time = wait_for_leaders (self, 0);
      g_assert_cmpint (time, >=, 10 * ELECTOR_SEC - 4 * ELECTOR_MSEC);
      g_assert_cmpint (time, <=, 12010 * ELECTOR_MSEC);
      g_assert_cmpint (time + wait_for_leaders (self, 1), >, 13 * ELECTOR_SEC);
    }
}

/* The margin is what the lease duration leaves of the time for which a holder without a server really leads. */
static void
test_margin (void)
{
  for (guint32 rules = 0; rules < 1u << LEASE_N_RULES; rules++)
    {
      ElectorNetworkConfig network = { .delay = { ELECTOR_MSEC, ELECTOR_MSEC } };
      g_autoptr (ElectorFixture) self = NULL;
      ElectorConfig config;
      ElectorTime time;

      elector_config_init (&config, &elector_lease, 2);
      config.rules = rules;
      self = elector_fixture_new_with (&config, &network, 1);
      elector_fixture_follow (self);
      elector_fixture_boot (self);
      wait_for_leaders (self, 1);
      elector_fixture_do (self, "cut 1-2");
      time = wait_for_leaders (self, 0);
      g_assert_cmpint (time, ==, (elector_config_has_rule (&config, LEASE_RULE_RELEASE_ON_CANCEL) ? 22 : 12) * ELECTOR_SEC);
      g_assert_cmpint (elector_config_get_lease (&config).margin, ==, 15 * ELECTOR_SEC - time);
    }
}

/* kube-scheduler 1.34, frozen for 24 s, went on for 10.0 s after it woke: its renew deadline. */
static void
test_wake (void)
{
  for (guint64 seed = 1; seed <= 50; seed++)
    {
      ElectorNodeId leader;
      g_autoptr (ElectorFixture) self = new_settled (4, seed, &leader);
      g_autofree char *pause = g_strdup_printf ("pause %u", leader);
      g_autofree char *resume = g_strdup_printf ("resume %u", leader);
      gboolean was_renewing = ((LeaseState *) elector_world_get_state (&self->world, leader))->renewing;

      elector_fixture_do (self, pause);
      elector_fixture_run (self, "60s");
      g_assert_cmpuint (self->state.n_leaders, ==, 1);
      elector_fixture_do (self, resume);
      g_assert_cmpuint (self->state.n_leaders, ==, 2);
      if (!was_renewing) /* Otherwise its deadline has passed during the pause. */
        g_assert_cmpint (wait_for_leaders (self, 1), ==, 10 * ELECTOR_SEC);
      elector_fixture_run (self, "90s");
      g_assert_cmpuint (self->state.n_leaders, ==, 1);
      g_assert_false (elector_status_leads (&elector_state_get_node (&self->state, leader)->status));
    }
}

/* After a release, the next standby that looks takes the lease: within one retry period and a few messages. */
static void
test_shutdown (void)
{
  for (guint64 seed = 1; seed <= 50; seed++)
    {
      ElectorNodeId leader;
      g_autoptr (ElectorFixture) self = new_settled (4, seed, &leader);
      g_autofree char *fault = g_strdup_printf ("shutdown %u", leader);
      gboolean was_renewing = ((LeaseState *) elector_world_get_state (&self->world, leader))->renewing;

      elector_fixture_do (self, fault);
      g_assert_cmpuint (self->state.n_leaders, ==, 0);
      if (!was_renewing) /* Otherwise the release names an outdated version. */
        g_assert_cmpint (wait_for_leaders (self, 1), <=, 4420 * ELECTOR_MSEC);
    }
}

static void
test_all_steps (void)
{
  subject_assert_all_steps_run (&elector_lease);
}

int
main (int argc, char *argv[])
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/lease/serve", test_serve);
  g_test_add_func ("/lease/lead", test_lead);
  g_test_add_func ("/lease/take-over", test_take_over);
  g_test_add_func ("/lease/crash", test_crash);
  g_test_add_func ("/lease/cut", test_cut);
  g_test_add_func ("/lease/release", test_release);
  g_test_add_func ("/lease/release-on-cancel", test_release_on_cancel);
  g_test_add_func ("/lease/margin", test_margin);
  g_test_add_func ("/lease/wake", test_wake);
  g_test_add_func ("/lease/shutdown", test_shutdown);
  g_test_add_func ("/lease/all-steps", test_all_steps);
  return g_test_run ();
}
