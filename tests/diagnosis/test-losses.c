/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "run-fixture.h"

#include "diagnosis/losses.h"

static GArray *
find_losses (const char *algorithm_and_faults, const char *until)
{
  g_autofree char *text = g_strdup_printf ("[run]\nalgorithm=raft\nnodes=3\nseed=1\nuntil=%s\n"
                                           "[rules]\ncheck-quorum=true\nleader-stickiness=true\n[faults]\n"
                                           "1=0s campaign 3\n%s",
                                           until, algorithm_and_faults);
  g_autoptr (ElectorScenario) scenario = run_fixture_make (text);
  g_autoptr (ElectorRun) run = elector_run_new (scenario);

  elector_run_advance (run, elector_scenario_get_until (scenario));
  return elector_losses_find (elector_run_get_trace (run));
}

static void
assert_loss (const char *faults, ElectorLossCause cause, ElectorNodeId by)
{
  g_autoptr (GArray) losses = find_losses (faults, "20s");
  const ElectorLoss *loss = &g_array_index (losses, ElectorLoss, 0);

  g_assert_cmpuint (losses->len, >=, 1);
  g_assert_cmpuint (loss->cause, ==, cause);
  g_assert_cmpuint (loss->leader, ==, 3);
  if (by != 0)
    g_assert_cmpuint (loss->by, ==, by);
  g_assert_cmpint (loss->time, >=, 3 * ELECTOR_SEC);
  g_assert_cmpint (loss->until, >=, loss->time);
}

/* Each cause, brought about on purpose. */
static void
test_causes (void)
{
  g_autoptr (GArray) none = find_losses ("", "20s");

  g_assert_cmpuint (none->len, ==, 0);
  assert_loss ("2=3s partition 1|2,3\n3=8s heal\n", ELECTOR_LOSS_DEPOSED, 1);
  assert_loss ("2=3s cut 1>3\n3=3s cut 2>3\n4=9s heal\n", ELECTOR_LOSS_ALONE, 0);
  assert_loss ("2=3s pause 3\n3=8s resume 3\n", ELECTOR_LOSS_SILENT, 0);
  assert_loss ("2=3s crash 3\n", ELECTOR_LOSS_STOPPED, 0);
  assert_loss ("2=3s transfer 2\n", ELECTOR_LOSS_HANDED_OVER, 2);
}

/* An old leader that awakes does not lead again. */
static void
test_awake (void)
{
  g_autoptr (GArray) losses = find_losses ("2=3s pause 3\n3=8s resume 3\n", "20s");

  g_assert_cmpuint (losses->len, ==, 1);
  g_assert_cmpint (g_array_index (losses, ElectorLoss, 0).until, <, 8 * ELECTOR_SEC);
}

/* A leader that is alone because the others are down is another case than one that is cut off. */
static void
test_too_few (void)
{
  g_autoptr (GArray) down = find_losses ("2=3s crash 1\n3=3s crash 2\n4=9s recover 1\n", "20s");
  g_autoptr (GArray) cut_off = find_losses ("2=3s cut 1>3\n3=3s cut 2>3\n4=9s heal\n", "20s");

  g_assert_cmpuint (g_array_index (down, ElectorLoss, 0).cause, ==, ELECTOR_LOSS_TOO_FEW);
  g_assert_cmpuint (g_array_index (cut_off, ElectorLoss, 0).cause, ==, ELECTOR_LOSS_ALONE);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/losses/causes", test_causes);
  g_test_add_func ("/losses/too-few", test_too_few);
  g_test_add_func ("/losses/awake", test_awake);
  return g_test_run ();
}
