/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Tests the steps and the last picture of every stored counterexample. */

#include "checker/counterexample.h"
#include "protocols/registry.h"

static void
assert_evidence (const ElectorCounterexample *example)
{
  ElectorProperty property = example->verdict.broken;
  const ElectorState *state = &example->state;
  const ElectorFocus *focus = &example->focus;
  const ElectorFinding *finding = &state->judge.findings[property];

  g_assert_nonnull (example->violation);
  if (property == ELECTOR_PROPERTY_AGREEMENT)
    g_assert_cmpuint (elector_state_find_agreed (state), ==, ELECTOR_NO_NODE);
  else if (property == ELECTOR_PROPERTY_AVAILABILITY)
    g_assert_cmpuint (state->n_leaders, ==, 0);
  else
    g_assert_true (elector_node_set_has (&focus->nodes, finding->node));
  if (property == ELECTOR_PROPERTY_SINGLE_LEADER)
    g_assert_cmpuint (state->n_leaders, >=, 2);
  if (property == ELECTOR_PROPERTY_TERM_LEADER || property == ELECTOR_PROPERTY_TERM_VOTE)
    g_assert_true (focus->shows_votes);
  if (property == ELECTOR_PROPERTY_WRITES)
    g_assert_true (state->client.lost > 0 && focus->has_resource);
  if (property == ELECTOR_PROPERTY_STABILITY)
    g_assert_false (elector_status_leads (&elector_state_get_node (state, finding->node)->status));
  if ((ELECTOR_LOG_PROPERTIES >> property & 1) != 0)
    g_assert_true (elector_focus_shows_logs (focus, state, TRUE)
                   && elector_focus_has_entry (focus, finding->node, finding->a));
}

/* Returns the bit of the violated property, or 0. */
static guint
check_search (const ElectorSearch *search)
{
  g_autoptr (ElectorCounterexample) example = elector_counterexample_new (search);
  g_autofree char *key = elector_verdicts_make_key (search);

  if (example == NULL)
    return 0;
  g_test_message ("%.60s: %s", key, example->violation);
  assert_evidence (example);
  g_assert_true (!search->at_rest || elector_state_count_flights (&example->state) == 0);
  for (guint step = 1; step <= example->verdict.n_moves; step++)
    {
      g_autofree char *text = elector_counterexample_format_step (example, step);

      g_test_message ("  %u %s", step, text);
      g_assert_true (g_str_has_suffix (text, "."));
      elector_counterexample_select (example, step);
      g_assert_true ((example->violation != NULL) == (step == example->verdict.n_moves));
    }
  assert_evidence (example);
  return 1U << example->verdict.broken;
}

static void
test_stored (void)
{
  guint n;
  const ElectorQuestion *questions = elector_questions_get (&n);
  guint seen = 0;

  for (guint i = 0; i < n * elector_registry_get_n_protocols (); i++)
    {
      const ElectorProtocol *protocol = elector_registry_get_protocol (i / n);
      ElectorSearch search;

      for (int rule = ELECTOR_RULE_NONE; rule < (int) protocol->n_rules; rule++)
        {
          elector_question_init_search (&questions[i % n], protocol, rule, &search);
          seen |= check_search (&search);
        }
    }
  g_assert_cmphex (seen, ==, (1U << ELECTOR_N_MODEL_PROPERTIES) - 1);
}

/* The partition of the first step loses both announcements of bully's first leader. */
static void
test_lost (void)
{
  g_autoptr (ElectorCounterexample) example = NULL;
  ElectorSearch search;
  guint n;

  elector_question_init_search (elector_questions_get (&n), elector_registry_find_protocol ("bully"), ELECTOR_RULE_NONE,
                                &search);
  example = elector_counterexample_new (&search);
  elector_counterexample_select (example, 1);
  g_assert_cmpuint (elector_state_count_flights (&example->state), ==, 0);
  g_assert_cmpuint (example->focus.n_arrows, ==, 2);
  g_assert_true (example->focus.arrows[0].is_lost && example->focus.arrows[1].is_lost);
}

int
main (int argc, char *argv[])
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/counterexample/stored", test_stored);
  g_test_add_func ("/counterexample/lost", test_lost);
  return g_test_run ();
}
