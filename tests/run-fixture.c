/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "run-fixture.h"

#include "fixture.h"
#include "protocols/registry.h"

#include <string.h>

/* The scenario that text says; it begins after the header. */
ElectorScenario *
run_fixture_make (const char *text)
{
  g_autofree char *file = g_strconcat ("[elector]\nversion=1\n", text, NULL);
  g_autoptr (GError) error = NULL;
  ElectorScenario *scenario = elector_scenario_new_from_data (file, -1, "test", &error);

  g_assert_no_error (error);
  return scenario;
}

static void
add_partition (GString *text, ElectorRng *rng, guint n)
{
  guint side = 1 + (guint) elector_rng_below (rng, n - 1);

  for (guint i = 1; i <= n; i++)
    g_string_append_printf (text, "%s%u", i == 1 ? "partition " : i == side + 1 ? "|" : ",", i);
}

/* "crash 3" or something else that can happen. */
static char *
make_fault (ElectorRng *rng, guint n)
{
  static const char *const words[] = { "crash", "crash", "recover", "recover",
                                       "pause", "resume", "resume", "campaign" };
  guint node = 1 + (guint) elector_rng_below (rng, n), peer = node % n + 1;
  GString *text = g_string_new (NULL);

  switch (elector_rng_below (rng, n > 1 ? 14 : 8))
    {
    case 8:
      g_string_append_printf (text, "cut %u-%u", node, peer);
      break;
    case 9:
      g_string_append_printf (text, "cut %u>%u", node, peer);
      break;
    case 10:
      add_partition (text, rng, n);
      break;
    case 11:
      g_string_append (text, "heal");
      break;
    case 12:
      g_string_append_printf (text, "loss %u%%", (guint) elector_rng_below (rng, 30));
      break;
    case 13:
      g_string_append_printf (text, "duplicate %u%%", (guint) elector_rng_below (rng, 30));
      break;
    default:
      g_string_append_printf (text, "%s %u", words[elector_rng_below (rng, G_N_ELEMENTS (words))], node);
      break;
    }
  return g_string_free (text, FALSE);
}

/* A scenario full of faults, every 300 ms or so up to until. */
ElectorScenario *
run_fixture_make_random (guint64 seed, guint n_nodes, ElectorTime until)
{
  return run_fixture_make_random_of ("bully", seed, n_nodes, until);
}

/* Likewise, of another algorithm. */
ElectorScenario *
run_fixture_make_random_of (const char *algorithm, guint64 seed, guint n_nodes, ElectorTime until)
{
  g_autoptr (GString) text = g_string_new (NULL);
  ElectorRng rng;
  ElectorTime time = 0;

  elector_rng_seed (&rng, seed, 12345);
  g_string_append_printf (text, "[run]\nalgorithm=%s\nnodes=%u\nseed=%" G_GUINT64_FORMAT "\n", algorithm,
                          n_nodes, seed);
  /* With fixed durations much happens in the same microsecond. */
  if (elector_rng_chance (&rng, 300000))
    g_string_append_printf (text, "[network]\ndelay=50ms\n%s",
                            strcmp (algorithm, "bully") == 0 ? "[bully]\nleader-timeout=500ms\n" : "");
  else
    g_string_append (text, "[network]\nloss=1%\nduplicate=1%\n");
  g_string_append (text, "[faults]\n");
  for (guint i = 1; time < until; i++)
    {
      g_autofree char *fault = make_fault (&rng, n_nodes);

      time += elector_rng_range (&rng, (ElectorRange) { 0, 600 * ELECTOR_MSEC });
      g_string_append_printf (text, "%u=%" G_GINT64_FORMAT "us %s\n", i, time, fault);
    }
  return run_fixture_make (text->str);
}

/* Reads "crash 5"; clear the fault when it has been used. */
void
run_fixture_do (ElectorFault *fault, const char *text, guint n_nodes)
{
  g_autoptr (GError) error = NULL;
  ElectorConfig config;

  memset (fault, 0, sizeof *fault);
  elector_config_init (&config, elector_registry_get_protocol (0), n_nodes);
  elector_fault_parse (fault, text, &config, &error);
  g_assert_no_error (error);
}

/* Does at the cursor what text says. Returns whether it changes anything. */
gboolean
run_fixture_intervene (ElectorSimulation *simulation, const char *text)
{
  const ElectorConfig *config = elector_scenario_get_config (elector_simulation_get_scenario (simulation));
  ElectorFault fault = { 0 };
  gboolean happened;

  if (g_str_has_prefix (text, "read")) /* The first algorithm has no reads. */
    g_assert_true (elector_fault_parse (&fault, text, config, NULL));
  else
    run_fixture_do (&fault, text, config->n_nodes);
  happened = elector_simulation_intervene (simulation, &fault);
  return happened;
}

/* The first records of a trace. */
GArray *
run_fixture_copy_records (ElectorTrace *trace, guint length)
{
  GArray *records = g_array_new (FALSE, FALSE, sizeof (ElectorRecord));

  for (guint i = 0; i < length; i++)
    g_array_append_vals (records, elector_trace_get_record (trace, i), 1);
  return records;
}

/* That the trace begins with these records, byte by byte. */
void
run_fixture_assert_records (ElectorTrace *trace, GArray *records)
{
  g_assert_cmpuint (elector_trace_get_length (trace), >=, records->len);
  for (guint i = 0; i < records->len; i++)
    {
      const ElectorRecord *wanted = &g_array_index (records, ElectorRecord, i);
      const ElectorRecord *found = elector_trace_get_record (trace, i);

      if (memcmp (wanted, found, sizeof *wanted) != 0)
        {
          g_autofree char *one = elector_record_format (wanted, elector_trace_get_config (trace));
          g_autofree char *other = elector_record_format (found, elector_trace_get_config (trace));

          g_error ("record %u: at %" G_GINT64_FORMAT " “%s” and not at %" G_GINT64_FORMAT " “%s”", i,
                   found->time, other, wanted->time, one);
        }
    }
}

void
run_fixture_assert_same_traces (ElectorTrace *trace, ElectorTrace *other)
{
  g_autoptr (GArray) records = run_fixture_copy_records (other, elector_trace_get_length (other));

  run_fixture_assert_records (trace, records);
  g_assert_cmpuint (elector_trace_get_length (trace), ==, records->len);
}

static void
assert_same_flights (const ElectorState *state, const ElectorState *other)
{
  for (guint i = 0; i < MAX (state->n_flights, other->n_flights); i++)
    {
      const ElectorStateFlight free_slot = { 0 };
      const ElectorStateFlight *one = i < state->n_flights ? &state->flights[i] : &free_slot;
      const ElectorStateFlight *two = i < other->n_flights ? &other->flights[i] : &free_slot;

      g_assert_cmpuint (one->from, ==, two->from);
      if (one->from == ELECTOR_NO_NODE)
        continue;
      g_assert_cmpuint (one->to, ==, two->to);
      g_assert_cmpint (one->sent, ==, two->sent);
      g_assert_cmpint (one->due, ==, two->due);
      g_assert_cmpmem (one->values, sizeof one->values, two->values, sizeof two->values);
      g_assert_cmpuint (one->type, ==, two->type);
      g_assert_cmpuint (one->flags, ==, two->flags);
    }
}

static void
assert_same_networks (const ElectorNetwork *network, const ElectorNetwork *other)
{
  g_assert_cmpmem (&network->config, sizeof network->config, &other->config, sizeof other->config);
  g_assert_cmpuint (network->n_nodes, ==, other->n_nodes);
  g_assert_cmpint (network->partitioned, ==, other->partitioned);
  g_assert_cmpmem (network->groups, network->n_nodes * sizeof *network->groups, other->groups,
                   other->n_nodes * sizeof *other->groups);
  g_assert_cmpmem (network->cuts, network->n_cuts * sizeof *network->cuts, other->cuts,
                   other->n_cuts * sizeof *other->cuts);
}

static void
assert_same_judges (const ElectorJudge *judge, const ElectorJudge *other)
{
  g_assert_cmpmem (judge->findings, sizeof judge->findings, other->findings, sizeof other->findings);
  g_assert_cmpmem (judge->worst, sizeof judge->worst, other->worst, sizeof other->worst);
  g_assert_cmpmem (judge->breaks, sizeof judge->breaks, other->breaks, sizeof other->breaks);
  g_assert_cmpint (judge->disturbed, ==, other->disturbed);
  g_assert_cmpint (judge->delay_bound, ==, other->delay_bound);
  g_assert_cmpint (judge->settle_time, ==, other->settle_time);
  g_assert_cmpint (judge->dirty, ==, other->dirty);
}

/* That all is the case in the one that is the case in the other. */
void
run_fixture_assert_same_states (const ElectorState *state, const ElectorState *other)
{
  guint n = other->config->n_nodes;

  g_assert_cmpuint (state->config->n_nodes, ==, n);
  g_assert_cmpint (state->time, ==, other->time);
  elector_fixture_assert_same_nodes (state, other);
  assert_same_flights (state, other);
  assert_same_networks (&state->network, &other->network);
  assert_same_judges (&state->judge, &other->judge);
  g_assert_cmpmem (state->sent, sizeof state->sent, other->sent, sizeof other->sent);
  g_assert_cmpuint (state->elections, ==, other->elections);
  g_assert_cmpint (state->leaderless, ==, other->leaderless);
  g_assert_cmpuint (state->n_leaders, ==, other->n_leaders);
}

/* Compares a text with golden/NAME, line by line. ELECTOR_UPDATE_GOLDEN=1 writes it there instead. */
void
run_fixture_assert_golden (const char *name, const char *text)
{
  g_autofree char *path = g_test_build_filename (G_TEST_DIST, "run", "golden", name, NULL);
  g_autofree char *golden = NULL;
  g_autoptr (GError) error = NULL;
  g_auto (GStrv) lines = g_strsplit (text, "\n", -1), golden_lines = NULL;

  if (g_strcmp0 (g_getenv ("ELECTOR_UPDATE_GOLDEN"), "1") == 0)
    {
      g_file_set_contents (path, text, -1, &error);
      g_assert_no_error (error);
      return;
    }
  g_file_get_contents (path, &golden, NULL, &error);
  g_assert_no_error (error);
  golden_lines = g_strsplit (golden, "\n", -1);
  for (guint i = 0; lines[i] != NULL && golden_lines[i] != NULL; i++)
    if (strcmp (lines[i], golden_lines[i]) != 0)
      g_error ("%s:%u: “%s”, and not “%s”", name, i + 1, lines[i], golden_lines[i]);
  g_assert_cmpuint (g_strv_length (lines), ==, g_strv_length (golden_lines));
}
