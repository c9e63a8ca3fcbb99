/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Plants a violation of each safety property in the records of three nodes, and checks the evidence. */

#include "core/safety.h"

#include "fixture.h"
#include "protocols/raft.h"

#define BIT ELECTOR_PROPERTY_BIT

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (ElectorSafety, elector_safety_clear)

/* Each record is an event of its own. */
#define FOLD(self, kind_, ...) fold (self, (ElectorRecord) { .kind = ELECTOR_RECORD_##kind_, __VA_ARGS__ })

static void
fold (ElectorSafety *self, ElectorRecord record)
{
  elector_safety_fold (self, &record);
  elector_safety_check (self);
}

static void
begin (ElectorSafety *self)
{
  ElectorConfig config;

  elector_config_init (&config, &elector_raft, 3);
  elector_safety_init (self, &config);
}

static void
follow (ElectorSafety *self, ElectorNodeId node, guint32 term)
{
  FOLD (self, ROLE, .node = node, .detail = ELECTOR_ROLE_FOLLOWER);
  FOLD (self, TERM, .node = node, .c = term);
}

static void
lead (ElectorSafety *self, ElectorNodeId node, guint32 term)
{
  follow (self, node, term);
  FOLD (self, ROLE, .node = node, .detail = ELECTOR_ROLE_LEADER);
}

/* Reports a whole log in one event. Each digit of terms is an entry. */
static void
set_log (ElectorSafety *self, ElectorNodeId node, const char *terms)
{
  for (guint32 i = 0; terms[i] != '\0'; i++)
    elector_safety_fold (self,
                         &(ElectorRecord) { .kind = terms[i + 1] != '\0' ? ELECTOR_RECORD_ENTRIES : ELECTOR_RECORD_LOG,
                                            .node = node,
                                            .code = ELECTOR_RECORD_EXACT,
                                            .a = i + 1,
                                            .b = i,
                                            .c = (guint32) g_ascii_digit_value (terms[i]) });
  elector_safety_check (self);
}

static void
assert_log (const ElectorSafety *self, ElectorNodeId node, const char *expected)
{
  ElectorEntries log = self->nodes[node - 1].log;
  g_autoptr (GString) terms = g_string_new (NULL);

  for (guint32 i = 1; i <= log.length; i++)
    g_string_append_printf (terms, "%u", elector_entries_get_term (log, i));
  g_assert_cmpstr (terms->str, ==, expected);
}

static void
assert_holds (const ElectorSafety *self, ElectorProperty property)
{
  g_assert_cmpuint (self->violated >> property & 1, ==, 0);
}

static void
assert_violated (const ElectorSafety *self, ElectorProperty property, ElectorWitness expected)
{
  g_assert_cmpuint (self->violated >> property & 1, ==, 1);
  g_assert_cmpuint (self->violations[property].node, ==, expected.node);
  g_assert_cmpuint (self->violations[property].peer, ==, expected.peer);
  g_assert_cmpuint (self->violations[property].a, ==, expected.a);
  g_assert_cmpuint (self->violations[property].b, ==, expected.b);
}

/* Node 1 leads term 1, and accepts write 7 at index 2, which node 2 stores too. */
static void
accept_write (ElectorSafety *self)
{
  lead (self, 1, 1);
  set_log (self, 1, "1");
  FOLD (self, WRITE, .node = 1, .a = 7);
  FOLD (self, LOG, .node = 1, .a = 2, .c = 1);
  set_log (self, 2, "11");
  FOLD (self, COMMIT, .node = 1, .a = 2);
  FOLD (self, ACCEPT, .node = 1, .a = 7);
  g_assert_cmpuint (self->violated, ==, 0);
}

/* --- Predicates --- */

static void
test_leaders (void)
{
  g_auto (ElectorSafety) safety = { 0 };

  begin (&safety);
  lead (&safety, 1, 2);
  lead (&safety, 3, 1);
  assert_violated (&safety, ELECTOR_PROPERTY_SINGLE_LEADER, (ElectorWitness) { 1, 3, 2 });
  FOLD (&safety, CRASH, .node = 1);
  g_assert_cmpuint (safety.violated, ==, 0);
  lead (&safety, 3, 2);
  assert_violated (&safety, ELECTOR_PROPERTY_TERM_LEADER, (ElectorWitness) { 1, 3, 2 });
}

static void
test_votes (void)
{
  g_auto (ElectorSafety) safety = { 0 };

  begin (&safety);
  FOLD (&safety, VOTE, .node = 2, .peer = 3, .c = 4);
  FOLD (&safety, VOTE, .node = 2, .peer = 1, .c = 5);
  FOLD (&safety, VOTE, .node = 2, .peer = 1, .c = 5);
  FOLD (&safety, CRASH, .node = 2);
  FOLD (&safety, RECOVER, .node = 2);
  g_assert_cmpuint (safety.violated, ==, 0);
  FOLD (&safety, VOTE, .node = 2, .peer = 3, .c = 5);
  assert_violated (&safety, ELECTOR_PROPERTY_TERM_VOTE, (ElectorWitness) { 2, 1, 5, 3 });
}

/* The disk of a crashed node counts; an entry of another term at the same index does not. */
static void
test_commit_majority (void)
{
  g_auto (ElectorSafety) safety = { 0 };

  begin (&safety);
  lead (&safety, 1, 3);
  set_log (&safety, 1, "133");
  set_log (&safety, 2, "13");
  set_log (&safety, 3, "122");
  FOLD (&safety, CRASH, .node = 2);
  FOLD (&safety, COMMIT, .node = 1, .a = 2);
  g_assert_cmpuint (safety.violated, ==, 0);
  FOLD (&safety, COMMIT, .node = 1, .a = 3);
  assert_violated (&safety, ELECTOR_PROPERTY_COMMIT_MAJORITY, (ElectorWitness) { 1, 0, 3, 1 });
}

/* Logs that do not match can still give each entry a majority. */
static void
test_majority_of_each_entry (void)
{
  g_auto (ElectorSafety) safety = { 0 };

  begin (&safety);
  set_log (&safety, 1, "13");
  set_log (&safety, 2, "23");
  set_log (&safety, 3, "1");
  FOLD (&safety, COMMIT, .node = 1, .a = 2);
  assert_holds (&safety, ELECTOR_PROPERTY_COMMIT_MAJORITY);
  FOLD (&safety, COMMIT, .node = 2, .a = 2);
  assert_violated (&safety, ELECTOR_PROPERTY_COMMIT_MAJORITY, (ElectorWitness) { 2, 0, 1, 1 });
}

/* An entry that had a majority at its first commit may have lost it by the next one. */
static void
test_majority_is_lost (void)
{
  g_auto (ElectorSafety) safety = { 0 };

  begin (&safety);
  accept_write (&safety);
  set_log (&safety, 1, "12");
  assert_holds (&safety, ELECTOR_PROPERTY_COMMIT_MAJORITY);
  FOLD (&safety, COMMIT, .node = 2, .a = 2);
  assert_violated (&safety, ELECTOR_PROPERTY_COMMIT_MAJORITY, (ElectorWitness) { 2, 0, 2, 1 });
}

static void
test_incomplete_leader (void)
{
  g_auto (ElectorSafety) safety = { 0 };

  begin (&safety);
  accept_write (&safety);
  follow (&safety, 1, 2);
  lead (&safety, 2, 2);
  follow (&safety, 2, 3);
  set_log (&safety, 3, "1");
  g_assert_cmpuint (safety.violated, ==, 0);
  lead (&safety, 3, 3);
  assert_violated (&safety, ELECTOR_PROPERTY_LEADER_COMPLETENESS, (ElectorWitness) { 3, 1, 2, 1 });
  assert_violated (&safety, ELECTOR_PROPERTY_WRITES, (ElectorWitness) { 3, 1, 7, 1 });

  /* The write is lost once, however often it is missed or overwritten. */
  lead (&safety, 3, 4);
  FOLD (&safety, ACCEPT, .node = 3, .peer = 1, .a = 8, .b = 7);
  assert_violated (&safety, ELECTOR_PROPERTY_WRITES, (ElectorWitness) { 3, 1, 7, 1 });
}

/* A stale leader need not have what a later term commits. The reverse is a violation, also if the commit comes last. */
static void
test_stale_leader (void)
{
  g_auto (ElectorSafety) safety = { 0 };

  begin (&safety);
  lead (&safety, 1, 1);
  lead (&safety, 2, 2);
  set_log (&safety, 2, "2");
  set_log (&safety, 3, "2");
  FOLD (&safety, COMMIT, .node = 2, .a = 1);
  assert_holds (&safety, ELECTOR_PROPERTY_LEADER_COMPLETENESS);
  set_log (&safety, 1, "1");
  FOLD (&safety, COMMIT, .node = 1, .a = 1);
  assert_violated (&safety, ELECTOR_PROPERTY_LEADER_COMPLETENESS, (ElectorWitness) { 2, 1, 1, 1 });
}

static void
test_leader_truncates (void)
{
  g_auto (ElectorSafety) safety = { 0 };

  begin (&safety);
  accept_write (&safety);
  lead (&safety, 2, 2);
  set_log (&safety, 2, "112");
  assert_holds (&safety, ELECTOR_PROPERTY_LEADER_COMPLETENESS);
  set_log (&safety, 2, "12");
  assert_violated (&safety, ELECTOR_PROPERTY_LEADER_COMPLETENESS, (ElectorWitness) { 2, 1, 2, 1 });
}

/* A write that was only appended may be lost. */
static void
test_unaccepted_write (void)
{
  g_auto (ElectorSafety) safety = { 0 };

  begin (&safety);
  lead (&safety, 1, 1);
  set_log (&safety, 1, "1");
  set_log (&safety, 2, "1");
  FOLD (&safety, COMMIT, .node = 1, .a = 1);
  FOLD (&safety, WRITE, .node = 1, .a = 7);
  FOLD (&safety, LOG, .node = 1, .a = 2, .c = 1);
  follow (&safety, 1, 2);
  lead (&safety, 3, 2);
  g_assert_cmpuint (safety.violated, ==, BIT (LEADER_COMPLETENESS));
}

/* The second copy of a duplicated write may be dropped, unless it was accepted too, even without a commit. */
static void
test_duplicated_write (void)
{
  for (guint n_accepted = 1; n_accepted <= 2; n_accepted++)
    {
      g_auto (ElectorSafety) safety = { 0 };

      begin (&safety);
      lead (&safety, 1, 1);
      for (guint32 index = 1; index <= 2; index++)
        {
          FOLD (&safety, WRITE, .node = 1, .a = 7);
          FOLD (&safety, LOG, .node = 1, .a = index, .c = 1);
        }
      set_log (&safety, 2, "1");
      FOLD (&safety, COMMIT, .node = 1, .a = 1);
      for (guint i = 0; i < n_accepted; i++)
        FOLD (&safety, ACCEPT, .node = 1, .a = 7, .c = 1);
      follow (&safety, 1, 2);
      lead (&safety, 2, 2);
      g_assert_cmpuint (safety.violated, ==, n_accepted == 2 ? BIT (WRITES) : 0);
    }
}

static void
test_log_matching (void)
{
  g_auto (ElectorSafety) safety = { 0 };

  begin (&safety);
  set_log (&safety, 1, "1144");
  set_log (&safety, 2, "114");
  set_log (&safety, 3, "1223");
  g_assert_cmpuint (safety.violated, ==, 0);
  set_log (&safety, 3, "1224");
  assert_violated (&safety, ELECTOR_PROPERTY_LOG_MATCHING, (ElectorWitness) { 1, 3, 4, 2 });
}

/* --- What is known --- */

static guint32
list_evidence (const ElectorSafety *self)
{
  guint32 properties = 0;

  for (guint i = 0; i < ELECTOR_N_PROPERTIES; i++)
    properties |= (guint32) elector_safety_has_evidence (self, (ElectorProperty) i) << i;
  return properties & (ELECTOR_LOG_PROPERTIES | BIT (WRITES));
}

static void
test_no_verdict_before_commit (void)
{
  g_auto (ElectorSafety) safety = { 0 };

  begin (&safety);
  lead (&safety, 1, 1);
  g_assert_cmpuint (list_evidence (&safety), ==, BIT (WRITES));
  set_log (&safety, 1, "1");
  set_log (&safety, 2, "1");
  FOLD (&safety, COMMIT, .node = 1, .a = 0);
  g_assert_cmpuint (list_evidence (&safety), ==, BIT (WRITES) | BIT (LOG_MATCHING));
  FOLD (&safety, COMMIT, .node = 1, .a = 1);
  g_assert_cmpuint (list_evidence (&safety), ==, BIT (WRITES) | ELECTOR_LOG_PROPERTIES);
}

static void
copy_log (ElectorSafety *self, ElectorNodeId node, ElectorNodeId sender, guint32 length, guint32 term)
{
  FOLD (self, DELIVER, .node = node, .peer = sender, .detail = RAFT_APPEND);
  FOLD (self, LOG, .node = node, .a = length, .c = term);
}

/* With only a length and a last term, a log is a prefix of the log of that term's leader. */
static void
test_inference (void)
{
  g_auto (ElectorSafety) safety = { 0 };

  begin (&safety);
  lead (&safety, 1, 1);
  FOLD (&safety, LOG, .node = 1, .a = 3, .c = 1);
  copy_log (&safety, 2, 1, 1, 1);
  lead (&safety, 2, 2);
  FOLD (&safety, LOG, .node = 2, .a = 2, .c = 2);
  FOLD (&safety, LOG, .node = 2, .a = 4, .c = 2);
  assert_log (&safety, 2, "1222");
  copy_log (&safety, 3, 2, 3, 2);
  assert_log (&safety, 3, "122");
  follow (&safety, 1, 2);
  copy_log (&safety, 1, 2, 4, 2);
  assert_log (&safety, 1, "1222");
  g_assert_cmpuint (safety.logs.nodes[0].overwritten.length, ==, 3);
  g_assert_cmpuint (safety.logs.nodes[0].n_kept, ==, 1);
  g_assert_false (safety.logs.is_unknown);
  g_assert_cmpuint (safety.violated, ==, 0);
}

/* If a term has two leaders, a follower has the log of the one that it heard. */
static void
test_inference_with_two_leaders (void)
{
  g_auto (ElectorSafety) safety = { 0 };

  begin (&safety);
  set_log (&safety, 1, "1");
  for (ElectorNodeId node = 1; node <= 2; node++)
    {
      lead (&safety, node, 2);
      FOLD (&safety, LOG, .node = node, .a = 2, .c = 2);
    }
  assert_violated (&safety, ELECTOR_PROPERTY_LOG_MATCHING, (ElectorWitness) { 1, 2, 2, 1 });
  copy_log (&safety, 3, 1, 2, 2);
  assert_log (&safety, 3, "12");
  copy_log (&safety, 3, 2, 2, 2);
  assert_log (&safety, 3, "22");
}

/* No leader has made this log. The verdicts that need entries are withdrawn, and none is guessed. */
static void
test_unknown (void)
{
  g_auto (ElectorSafety) safety = { 0 };

  begin (&safety);
  accept_write (&safety);
  follow (&safety, 1, 6);
  copy_log (&safety, 3, 2, 4, 5);
  g_assert_true (safety.logs.is_unknown);
  lead (&safety, 3, 6);
  FOLD (&safety, COMMIT, .node = 3, .a = 4);
  g_assert_cmpuint (safety.violated, ==, 0);
  g_assert_cmpuint (list_evidence (&safety), ==, 0);

  /* The resource still reports a write that is overwritten. */
  FOLD (&safety, ACCEPT, .node = 3, .peer = 1, .a = 8, .b = 7);
  g_assert_cmpuint (list_evidence (&safety), ==, BIT (WRITES));
}

/* --- An algorithm that knows nothing of the log properties --- */

/* A node that campaigns leads the term of its number, and commits an entry at once. */
static void
step_alone (gpointer state, const ElectorInput *input, ElectorEffects *effects)
{
  guint8 role = ELECTOR_ROLE_FOLLOWER;

  if (input->kind != ELECTOR_INPUT_CAMPAIGN)
    return;
  elector_effects_term (effects, input->node);
  elector_effects_role (effects, &role, ELECTOR_ROLE_LEADER);
  elector_effects_log (effects, 1, input->node);
  elector_effects_commit (effects, 1);
}

static void
test_unaware_algorithm (void)
{
  ElectorProtocol protocol = elector_fixture_probe;
  g_autoptr (ElectorFixture) fixture = NULL;
  const ElectorFinding *findings = NULL;

  protocol.step = step_alone;
  g_assert_false (elector_protocol_knows (&protocol, ELECTOR_PROPERTY_COMMIT_MAJORITY));
  protocol.fields = 1U << ELECTOR_FIELD_TERM | 1U << ELECTOR_FIELD_LOG_LENGTH;
  fixture = elector_fixture_new (&protocol, 3, "10ms", 1);
  elector_fixture_follow (fixture);
  elector_fixture_boot (fixture);
  findings = fixture->state.judge.findings;
  g_assert_false (elector_state_judges (&fixture->state, ELECTOR_PROPERTY_COMMIT_MAJORITY));
  elector_fixture_do (fixture, "campaign 1");
  elector_fixture_run (fixture, "1s");
  g_assert_true (elector_state_judges (&fixture->state, ELECTOR_PROPERTY_COMMIT_MAJORITY));
  g_assert_cmpint (findings[ELECTOR_PROPERTY_COMMIT_MAJORITY].verdict, ==, ELECTOR_VERDICT_BROKEN);
  g_assert_cmpint (findings[ELECTOR_PROPERTY_LEADER_COMPLETENESS].verdict, ==, ELECTOR_VERDICT_HOLDS);
  elector_fixture_do (fixture, "campaign 2");
  elector_fixture_run (fixture, "2s");
  g_assert_cmpint (findings[ELECTOR_PROPERTY_LEADER_COMPLETENESS].verdict, ==, ELECTOR_VERDICT_BROKEN);
  g_assert_cmpint (findings[ELECTOR_PROPERTY_LEADER_COMPLETENESS].since, ==, ELECTOR_SEC);
}

int
main (int argc, char *argv[])
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/safety/leaders", test_leaders);
  g_test_add_func ("/safety/votes", test_votes);
  g_test_add_func ("/safety/commit-majority", test_commit_majority);
  g_test_add_func ("/safety/majority-of-each-entry", test_majority_of_each_entry);
  g_test_add_func ("/safety/majority-is-lost", test_majority_is_lost);
  g_test_add_func ("/safety/incomplete-leader", test_incomplete_leader);
  g_test_add_func ("/safety/stale-leader", test_stale_leader);
  g_test_add_func ("/safety/leader-truncates", test_leader_truncates);
  g_test_add_func ("/safety/unaccepted-write", test_unaccepted_write);
  g_test_add_func ("/safety/duplicated-write", test_duplicated_write);
  g_test_add_func ("/safety/log-matching", test_log_matching);
  g_test_add_func ("/safety/no-verdict-before-commit", test_no_verdict_before_commit);
  g_test_add_func ("/safety/inference", test_inference);
  g_test_add_func ("/safety/inference-with-two-leaders", test_inference_with_two_leaders);
  g_test_add_func ("/safety/unknown", test_unknown);
  g_test_add_func ("/safety/unaware-algorithm", test_unaware_algorithm);
  return g_test_run ();
}
