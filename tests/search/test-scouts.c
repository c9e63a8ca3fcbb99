/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Scouts with a task of four units. The search waits for the scout here, so no result depends on which is faster. */

#include "script/script-scout.h"
#include "search/scouts.h"
#include "search/setups.h"

#define N_UNITS 4

/* Unit i boots a cluster of i + 2 nodes, which is one step of each. */
#define STEPS_OF_FIRST_UNIT 2
#define STEPS_OF_OTHER_UNITS (3 + 4 + 5)

typedef struct
{
  ElectorScript *script;
  ElectorPlan plan;
  ElectorEffort effort;
} Search;

/* Gets an item when a scout begins its last unit, and another when it ends its task. */
static GAsyncQueue *progress;

static ElectorExecution *
run_unit (const ElectorPlan *plan, guint unit, ElectorEffort *effort)
{
  return elector_setups_boot (plan, unit + 2, 0, elector_plan_get_criteria (plan), effort);
}

static ElectorExecution *
scout_units (const ElectorPlan *plan, guint32 criteria, ElectorEffort *effort)
{
  for (guint unit = 0; unit < N_UNITS; unit++)
    if (elector_scouts_enter_unit (effort, unit))
      {
        if (unit == N_UNITS - 1)
          g_async_queue_push (progress, effort);
        elector_execution_free (run_unit (plan, unit, effort));
      }
  g_async_queue_push (progress, effort);
  return NULL;
}

/* statement runs when a node boots. Returns once the scout has begun its last unit. */
static void
begin_search (Search *self, const char *statement)
{
  g_autofree char *source = g_strdup_printf ("seen = []\nclass Node:\n    def start(self):\n        %s\n", statement);
  g_autoptr (GError) error = NULL;
  ElectorNetworkConfig network;
  ElectorConfig config;

  self->script = elector_script_new_python ("mine.py", source, NULL, &error);
  g_assert_no_error (error);
  elector_config_init (&config, elector_script_get_protocol (self->script), 3);
  elector_network_config_init (&network);
  elector_plan_init (&self->plan, &config, &network, 2, N_UNITS + 1, 0, 0);
  elector_effort_init (&self->effort, config.protocol, 0, NULL);
  self->effort.scouts = elector_scouts_new (config.protocol, 2);
  progress = g_async_queue_new ();
  elector_scouts_begin_task (&self->effort, (ElectorScoutTask) { scout_units, &self->plan, .gap = 1 });
  g_async_queue_pop (progress);
}

static void
end_search (Search *self)
{
  elector_scouts_end_task (&self->effort);
  elector_scouts_free (self->effort.scouts);
  elector_effort_clear (&self->effort);
  elector_script_free (self->script);
  g_async_queue_unref (progress);
}

/* Returns the leader that the first node names. */
static guint
search_unit (Search *self, guint unit)
{
  g_autoptr (ElectorExecution) execution = NULL;

  g_assert_true (elector_scouts_enter_unit (&self->effort, unit));
  execution = run_unit (&self->plan, unit, &self->effort);
  return execution->world.nodes[0].status.leader;
}

static void
test_replies_are_used (void)
{
  Search search;

  begin_search (&search, "self.leader = max(self.ring)");
  g_async_queue_pop (progress);
  for (guint unit = 0; unit < N_UNITS; unit++)
    g_assert_cmpuint (search_unit (&search, unit), ==, unit + 2);
  g_assert_cmpuint (elector_script_get_pool_use (search.script).n_added, ==, STEPS_OF_FIRST_UNIT);
  g_assert_cmpuint (elector_script_get_pool_use (search.script).n_taken, ==, STEPS_OF_OTHER_UNITS);
  g_assert_false (elector_scouts_demand_repeat (search.effort.scouts));
  end_search (&search);
}

/* Only the five steps of the last unit are slow, and the scout's process has computed them. The search's own process
 * repeats none of them, because it samples only its first steps and then every 32nd. A sixth slow step is its own. */
static void
test_cost_is_charged (void)
{
  Search search;
  gint64 before = 0, charged = 0, own = 0;

  begin_search (&search, "self.total = sum(range(8_000_000 if len(self.ring) in (1, 5) else 0))");
  g_async_queue_pop (progress);
  for (guint unit = 0; unit < N_UNITS - 1; unit++)
    search_unit (&search, unit);
  before = elector_script_get_cpu_time (search.script);
  search_unit (&search, N_UNITS - 1);
  charged = elector_script_get_cpu_time (search.script) - before;
  elector_execution_free (elector_setups_boot (&search.plan, 1, 0, 0, &search.effort));
  own = elector_script_get_cpu_time (search.script) - before - charged;
  g_assert_cmpuint (elector_script_get_pool_use (search.script).n_taken, ==, STEPS_OF_OTHER_UNITS);
  g_assert_cmpint (charged, >, own);
  g_assert_cmpint (charged, <, 25 * own);
  end_search (&search);
}

/* The search never comes to the step that shows the hidden state. */
static void
test_hidden_state_before_use (void)
{
  Search search;

  begin_search (&search, "seen.extend([1] if len(self.ring) == 5 else [])");
  g_async_queue_pop (progress);
  search_unit (&search, 1);
  g_assert_cmpuint (elector_script_get_pool_use (search.script).n_taken, ==, 0);
  g_assert_false (elector_scouts_demand_repeat (search.effort.scouts));
  g_assert_false (elector_effort_is_over (&search.effort));
  end_search (&search);
}

/* The host does not watch its own functions, so only a repeated step shows that the two processes differ. */
static void
test_hidden_state_after_use (void)
{
  Search search;

  begin_search (&search,
                "f = self.send.__func__; f.used = self.used = len(self.ring) == 2 or hasattr(f, 'used') and f.used");
  g_async_queue_pop (progress);
  search_unit (&search, 0);
  g_assert_false (elector_scouts_demand_repeat (search.effort.scouts));
  search_unit (&search, 1);
  g_assert_true (elector_scouts_demand_repeat (search.effort.scouts));
  g_assert_true (elector_effort_is_over (&search.effort));
  end_search (&search);
}

static void
test_hang_stays_with_scout (void)
{
  g_autoptr (GError) failure = NULL;
  Search search;

  begin_search (&search, "self.leader = max(self.ring) + sum(range(10**15 if len(self.ring) == 5 else 0))");
  g_assert_cmpuint (search_unit (&search, 1), ==, 3);
  elector_scouts_end_task (&search.effort);
  failure = elector_script_dup_failure (search.script);
  g_assert_no_error (failure);
  end_search (&search);
}

/* Replies that the search has yet to take outlast those that it knows. */
static void
test_pool_is_bounded (void)
{
  ElectorReplyPool *pool = elector_reply_pool_new ();
  g_autofree char *long_reply = g_strnfill (1000, 'x');
  g_autofree char *kept = NULL;
  gint64 cost = 0;

  elector_reply_pool_set_size (pool, 10000);
  elector_reply_pool_add (pool, "ahead", "reply", 7, TRUE);
  for (char request[] = "a"; request[0] <= 'z'; request[0]++)
    elector_reply_pool_add (pool, request, long_reply, 0, FALSE);
  g_assert_null (elector_reply_pool_find (pool, "a", TRUE, &cost));
  kept = elector_reply_pool_find (pool, "ahead", FALSE, &cost);
  g_assert_cmpstr (kept, ==, "reply");
  g_assert_cmpint (cost, ==, 7);
  for (char request[] = "A"; request[0] <= 'Z'; request[0]++)
    elector_reply_pool_add (pool, request, long_reply, 0, FALSE);
  g_assert_null (elector_reply_pool_find (pool, "ahead", FALSE, &cost));
  for (char request[] = "A"; request[0] <= 'Z'; request[0]++)
    elector_reply_pool_add (pool, request, long_reply, 0, TRUE);
  g_assert_null (elector_reply_pool_find (pool, "A", FALSE, &cost));
  elector_reply_pool_free (pool);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/scouts/replies-are-used", test_replies_are_used);
  g_test_add_func ("/scouts/cost-is-charged", test_cost_is_charged);
  g_test_add_func ("/scouts/hidden-state-before-use", test_hidden_state_before_use);
  g_test_add_func ("/scouts/hidden-state-after-use", test_hidden_state_after_use);
  g_test_add_func ("/scouts/hang-stays-with-scout", test_hang_stays_with_scout);
  g_test_add_func ("/scouts/pool-is-bounded", test_pool_is_bounded);
  return g_test_run ();
}
