/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "textbook/algorithms.h"

#include <glib/gi18n-lib.h>

static const ElectorTextbookAlgorithm algorithms[] = {
  {
      .id = "bully",
      .find_formula = elector_count_formula_find_for_bully,
      .types = { "ELECTION", "OK", "VICTORY" },
      .textbook_announcement = "COORDINATOR",
      .reply_timer = "ANSWER",
      .has_few_messages = TRUE,
  },
  {
      .id = "ring",
      .convention = N_ ("This is Chang–Roberts (LCR): messages travel to the next id listed. A node replaces a lower "
                        "id with its own, or discards it if it already takes part. The announcement goes round once, "
                        "and every hop counts."),
      .find_formula = elector_count_formula_find_for_ring,
      .types = { "ELECTION", NULL, "ELECTED" },
      .node_pattern = "\\b[0-9]+",
      .discards_requests = TRUE,
      .has_few_messages = TRUE,
  },
  {
      .id = "ring-list",
      .convention = N_ ("Messages travel to the next id listed. Each initiator’s ELECTION and COORDINATOR go all the "
                        "way round, and every hop counts."),
      .find_formula = elector_count_formula_find_for_ring_list,
      .types = { "ELECTION", NULL, "COORDINATOR" },
      .node_pattern = "(?:\\bleader |\\bids \\[|\\G(?!^), )\\K[0-9]+",
      .has_few_messages = TRUE,
      .has_few_initiators = TRUE,
  },
  {
      .id = "hirschberg-sinclair",
      .convention = N_ ("A probe wakes an idle node, both final probes go round, and the leader announces itself once. "
                        "Every hop counts."),
      .find_formula = elector_count_formula_find_for_hirschberg_sinclair,
      .types = { "PROBE", "REPLY", "ELECTED" },
      .node_pattern = "\\borigin \\K[0-9]+",
      .has_phases = TRUE,
  },
  {
      .id = "zookeeper",
      .types = { "NOTIFICATION" },
      .node_pattern = "\\bvote \\[[0-9]+, [^,]+, \\K[0-9]+",
      .vote_pattern = "\\bvote \\[[0-9]+, ([^,]+), (\\w+)\\]",
  },
};

const ElectorTextbookAlgorithm *
elector_textbook_algorithm_find (const ElectorProtocol *protocol)
{
  static const ElectorTextbookAlgorithm other = { 0 };

  for (guint i = 0; protocol != NULL && i < G_N_ELEMENTS (algorithms); i++)
    if (g_str_equal (algorithms[i].id, protocol->id))
      return &algorithms[i];
  return &other;
}

const ElectorExerciseExample *
elector_textbook_get_example (const ElectorProtocol *protocol)
{
  static const ElectorExerciseExample messages = {
    .title = N_ ("Who wins, and how many messages are sent?"),
    .ids = "0..7",
    .logs = "",
    .crashed = "7",
    .initiators = "4",
  };

  /* Figure 7 of the Raft paper: the leader, and then (a) to (f). */
  static const ElectorExerciseExample candidates = {
    .title = N_ ("Who can be elected leader with the logs of Figure 7?"),
    .ids = "1..7",
    .logs = "1 1 1 4 4 5 5 6 6 6\n"
            "1 1 1 4 4 5 5 6 6\n"
            "1 1 1 4\n"
            "1 1 1 4 4 5 5 6 6 6 6\n"
            "1 1 1 4 4 5 5 6 6 6 7 7\n"
            "1 1 1 4 4 4 4\n"
            "1 1 1 2 2 2 3 3 3 3 3",
    .crashed = "1",
    .initiators = "all",
  };

  return protocol->loads_log ? &candidates : &messages;
}

ElectorPurpose
elector_textbook_algorithm_get_purpose (const ElectorProtocol *protocol, guint type)
{
  const ElectorTextbookAlgorithm *algorithm = elector_textbook_algorithm_find (protocol);
  ElectorPurpose purpose = 0;

  while (purpose < ELECTOR_N_PURPOSES && g_strcmp0 (algorithm->types[purpose], protocol->messages.ids[type]) != 0)
    purpose++;
  return purpose;
}
