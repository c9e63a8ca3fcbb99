/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Advice is simulated with the same model as the scenarios of that system. */

#include "core/parameter.h"
#include "logs/diagnosis/fault-model.h"
#include "run/elector-library.h"

/* Returns the settings with which a pause of the leader is simulated. Zeros stand for the system's defaults. */
static ElectorConfig
simulate (const char *format, gboolean has_pre_vote, ElectorTime timeout, ElectorTime heartbeat)
{
  g_autofree char *folder = elector_library_get_folder ("systems");
  g_autofree char *path = g_strconcat (folder, G_DIR_SEPARATOR_S, format, ".format", NULL);
  g_autoptr (ElectorLogSystem) system = elector_log_system_load (path, NULL);
  g_autoptr (ElectorCluster) cluster = elector_cluster_new (system);
  const ElectorTime *defaults = ((const ElectorProduct *) system->products->pdata[0])->defaults;
  ElectorTimers timers = { .timeout = timeout != 0 ? timeout : defaults[ELECTOR_SETTING_TIMEOUT],
                           .heartbeat = heartbeat != 0 ? heartbeat : defaults[ELECTOR_SETTING_HEARTBEAT],
                           .deadline = defaults[ELECTOR_SETTING_DEADLINE],
                           .has_pre_vote = has_pre_vote };
  ElectorModelResult result;
  ElectorConfig config;

  g_assert_true (
      elector_fault_model_run (cluster, &timers, ELECTOR_MODEL_LEADER_PAUSED, ELECTOR_SEC, 1, NULL, &result));
  config = *elector_scenario_get_config (result.example);
  elector_model_result_clear (&result);
  return config;
}

static void
test_defaults (void)
{
  static const struct
  {
    const char *format;
    const char *scenario;
    gboolean has_pre_vote;
  } cases[] = {
    { "etcd", "etcd", TRUE },
    { "etcd", "etcd-slow-disk", TRUE },
    { "etcd", "etcd-healed" },
    { "kafka", "kafka" },
    { "mongodb", "mongodb", TRUE },
    { "mongodb", "mongodb-priority", TRUE },
    { "kubernetes", "kubernetes-lease" },
  };

  for (gsize i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autoptr (ElectorScenario) scenario = elector_library_load (cases[i].scenario, NULL);
      const ElectorConfig *expected = elector_scenario_get_config (scenario);
      int priorities = elector_protocol_find_rule (expected->protocol, "priorities");
      ElectorConfig actual;

      g_test_message ("%s", cases[i].scenario);
      actual = simulate (cases[i].format, cases[i].has_pre_vote, 0, 0);
      g_assert_true (actual.protocol == expected->protocol);
      g_assert_cmpmem (actual.parameters, sizeof actual.parameters, expected->parameters, sizeof expected->parameters);

      /* MongoDB's members have equal priorities by default. */
      g_assert_cmphex (actual.rules, ==, expected->rules & ~(priorities >= 0 ? 1U << priorities : 0));
    }
}

/* With 50 ticks of 100 ms, etcd draws 50 to 99 of them, and the first has begun. HashiCorp's Raft counts no ticks. */
static void
test_other_timeout (void)
{
  ElectorConfig etcd = simulate ("etcd", TRUE, 5 * ELECTOR_SEC, 100 * ELECTOR_MSEC);
  ElectorConfig consul = simulate ("hashicorp-raft", TRUE, ELECTOR_SEC, 100 * ELECTOR_MSEC);

  g_assert_cmpint (elector_config_find_parameter (&etcd, "election-timeout").low, ==, 4900 * ELECTOR_MSEC);
  g_assert_cmpint (elector_config_find_parameter (&etcd, "election-timeout").high, ==, 9900 * ELECTOR_MSEC);
  g_assert_cmpint (elector_config_find_parameter (&consul, "election-timeout").low, ==, ELECTOR_SEC);
  g_assert_cmpint (elector_config_find_parameter (&consul, "election-timeout").high, ==, 2 * ELECTOR_SEC);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/fault-model/other-timeout", test_other_timeout);
  g_test_add_func ("/fault-model/defaults", test_defaults);
  return g_test_run ();
}
