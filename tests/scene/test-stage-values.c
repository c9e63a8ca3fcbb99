/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Compares what the stage shows of a node with the trace. */

#include "scene/stage-paint.h"

#include "run-fixture.h"

#include <string.h>

#define MAX_NODES 20

/* The voters that a candidate has counted, as its labeled steps report them. */
typedef struct
{
  guint n;
  guint8 voters[MAX_NODES];
  guint64 delivered; /* the senders of the grants that have arrived since it asked */
} Counted;

static void
count_record (Counted *self, ElectorTrace *trace, const ElectorRecord *record)
{
  const ElectorProtocol *protocol = elector_trace_get_config (trace)->protocol;
  const char *label = record->kind == ELECTOR_RECORD_STEP ? protocol->steps[record->code].label : "";

  if (g_str_equal (label, "start-election") || g_str_equal (label, "ask-pre-votes"))
    *self = (Counted) { 1, { (guint8) record->node }, 1ULL << (record->node - 1) };
  if ((g_str_equal (label, "count-vote") || g_str_equal (label, "count-pre-vote"))
      && memchr (self->voters, (int) record->a, self->n) == NULL)
    self->voters[self->n++] = (guint8) record->a;
  if (record->kind == ELECTOR_RECORD_DELIVER && g_str_has_suffix (protocol->messages.ids[record->detail], "VOTE-REPLY")
      && (elector_trace_get_record (trace, record->cause)->code & protocol->consent) != 0)
    self->delivered |= 1ULL << (record->peer - 1);
}

/* A leader stops counting, but its tally also has the votes that arrive after it has won. */
static void
check_tally (const ElectorStageNode *node, const Counted *counted, gboolean has_led)
{
  gsize n_ordered = MIN (counted->n, ELECTOR_TALLY_N_ORDERED);

  g_assert_cmphex (node->tally.yes & ~counted->delivered, ==, 0);
  g_assert_cmpmem (node->tally.order, n_ordered, counted->voters, n_ordered);
  if (!has_led)
    g_assert_cmpint (__builtin_popcountll (node->tally.yes), ==, counted->n);
}

/* Returns how many tallies of leaders it has checked. */
static guint
check_tallies (ElectorScenario *scenario)
{
  static const ElectorFocus focus = { .shows_votes = TRUE };
  g_autoptr (ElectorRun) run = elector_run_new (scenario);
  ElectorTrace *trace = elector_run_get_trace (run);
  const ElectorState *state = elector_trace_get_end (trace);
  Counted counted[MAX_NODES + 1] = { 0 };
  guint position = 0;
  guint n_checked = 0;

  while (elector_run_step (run, 12 * ELECTOR_SEC) && position < elector_trace_get_length (trace))
    {
      ElectorNodeId id = elector_trace_get_record (trace, position)->node;
      ElectorStageNode node;

      for (; position < elector_trace_get_length (trace); position++)
        count_record (&counted[elector_trace_get_record (trace, position)->node], trace,
                      elector_trace_get_record (trace, position));
      if (id == ELECTOR_NO_NODE)
        continue;
      elector_stage_node_read (&node, state, &focus, 0, id);
      if (node.n_voters == 0)
        continue;
      check_tally (&node, &counted[id], node.role == ELECTOR_ROLE_LEADER && state->nodes[id - 1].led_since < state->time);
      n_checked += node.role == ELECTOR_ROLE_LEADER;
    }
  return n_checked;
}

static void
test_tallies (gconstpointer algorithm)
{
  static const guint sizes[] = { 3, 4, 5, 7, 11, MAX_NODES };
  guint n_checked = 0;

  for (guint seed = 0; seed < 60; seed++)
    {
      g_autofree char *text = g_strdup_printf (
          "[run]\nseed=%u\nnodes=%u\nalgorithm=%s\n[faults]\n1=0s delay 5ms..%ums\n2=0s loss %u%%\n3=0s duplicate 10%%\n"
          "4=4s crash 3\n5=6s recover 3\n",
          seed, sizes[seed % G_N_ELEMENTS (sizes)], (const char *) algorithm, 50 + seed * 10, seed % 5 * 10);
      g_autoptr (ElectorScenario) scenario = run_fixture_make (text);

      n_checked += check_tallies (scenario);
    }
  g_assert_cmpuint (n_checked, >, 1000);
}

int
main (int argc, char *argv[])
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_data_func ("/stage-values/tally/raft", "raft", test_tallies);
  g_test_add_data_func ("/stage-values/tally/pre-vote", "raft\n[rules]\npre-vote=true", test_tallies);
  g_test_add_data_func ("/stage-values/tally/kraft", "kraft", test_tallies);
  return g_test_run ();
}
