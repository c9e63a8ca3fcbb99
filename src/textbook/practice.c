/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "textbook/practice.h"

#include "core/node-ids.h"
#include "core/node-set.h"
#include "textbook/algorithms.h"

#include <string.h>

#define MAX_NODES 8
#define MAX_RING_ID 40
#define N_TERMS 4
#define MAX_LOG_LENGTH (3 * N_TERMS)

gboolean
elector_practice_read_example (ElectorExercise *exercise, const ElectorProtocol *protocol, GError **error)
{
  const ElectorExerciseExample *example = elector_textbook_get_example (protocol);

  return elector_exercise_accepts (protocol, error) && elector_exercise_init (exercise, protocol, example->ids, error)
         && elector_exercise_set_given (exercise, ELECTOR_GIVEN_LOGS, example->logs, error)
         && elector_exercise_set_crashed (exercise, example->crashed, error)
         && elector_exercise_set_initiators (exercise, example->initiators, error);
}

static guint
draw (ElectorRng *rng, guint low, guint high)
{
  return low + (guint) elector_rng_below (rng, high - low + 1);
}

/* Ids are arbitrary on a ring, where their order matters, and otherwise count from 0 or 1. */
static void
draw_ids (ElectorExercise *self, guint n, ElectorRng *rng)
{
  guint32 ids[MAX_RING_ID];
  guint first = draw (rng, 0, 1);

  for (guint i = 0; i < MAX_RING_ID; i++)
    ids[i] = first + i;
  for (guint i = 0; i < n && elector_exercise_is_ring (self); i++)
    {
      guint other = draw (rng, i, MAX_RING_ID - 1);
      guint32 id = ids[other];

      ids[other] = ids[i];
      ids[i] = id;
    }
  elector_config_set_ids (&self->config, ids, n);
}

typedef struct
{
  guint8 terms[MAX_LOG_LENGTH + 1]; /* by index; terms[0] is 0 */
  guint length;
} Log;

/* Draws a leader that a majority could have elected, so that the logs have a possible history. */
static guint
draw_leader (const Log *logs, guint n, ElectorRng *rng)
{
  for (;;)
    {
      guint leader = draw (rng, 0, n - 1);
      const Log *log = &logs[leader];
      guint n_votes = 0;

      for (const Log *voter = logs; voter < logs + n; voter++)
        n_votes += voter->terms[voter->length] != log->terms[log->length]
                       ? voter->terms[voter->length] < log->terms[log->length]
                       : voter->length <= log->length;
      if (elector_is_majority (n_votes, n))
        return leader;
    }
}

/* In each term a leader appends some entries, and some followers copy a part of its log. Returns the last leader. */
static guint
draw_logs (ElectorExercise *self, ElectorRng *rng)
{
  g_autoptr (GString) text = g_string_new (NULL);
  guint n = self->config.n_nodes;
  Log logs[MAX_NODES] = { 0 };
  guint leader = 0;

  for (guint term = 1; term <= N_TERMS; term++)
    {
      guint n_entries = draw (rng, 1, 3);

      leader = draw_leader (logs, n, rng);
      for (guint i = 0; i < n_entries; i++)
        logs[leader].terms[++logs[leader].length] = (guint8) term;
      for (guint i = 0; i < n; i++)
        if (i != leader && (term == 1 || draw (rng, 1, 4) == 1))
          {
            logs[i] = logs[leader];
            logs[i].length -= draw (rng, 0, n_entries - 1);
          }
    }
  for (guint i = 0; i < n; i++)
    for (guint index = 1; index <= logs[i].length; index++)
      g_string_append_printf (text, "%s%u", index == 1 && i > 0 ? "|" : " ", logs[i].terms[index]);
  elector_config_parse_given (&self->config, ELECTOR_GIVEN_LOGS, text->str, NULL);
  return leader + 1;
}

static void
draw_zxids (ElectorExercise *self, ElectorRng *rng)
{
  g_autoptr (GString) text = g_string_new (NULL);

  for (guint i = 0; i < self->config.n_nodes; i++)
    g_string_append_printf (text, "%u ", draw (rng, 6, 8));
  elector_config_parse_given (&self->config, ELECTOR_GIVEN_ZXIDS, text->str, NULL);
}

void
elector_practice_draw (ElectorExercise *exercise, const ElectorProtocol *protocol, ElectorRng *rng)
{
  const ElectorTextbookAlgorithm *algorithm = elector_textbook_algorithm_find (protocol);
  guint n = 0;
  guint n_initiators = draw (rng, 1, 3) == 1 ? 2 : 1;

  memset (exercise, 0, sizeof *exercise);
  elector_config_init (&exercise->config, protocol, MAX_NODES);

  if (protocol->loads_log)
    {
      exercise->config.n_nodes = draw (rng, 4, 6);
      exercise->crashed[draw_logs (exercise, rng)] = TRUE;
      elector_exercise_set_initiators (exercise, "all", NULL);
      return;
    }

  n = algorithm->has_few_messages ? draw (rng, 5, MAX_NODES) : draw (rng, 3, 4);
  draw_ids (exercise, n, rng);
  if (protocol->loads_zxid)
    draw_zxids (exercise, rng);

  /* Usually the old leader has crashed, and sometimes one more node. A majority stays alive. */
  exercise->crashed[n] = draw (rng, 1, 4) <= (elector_exercise_is_ring (exercise) ? 1 : 3);
  if (n >= 6 && draw (rng, 1, 4) == 1)
    exercise->crashed[draw (rng, 1, n - 1)] = TRUE;

  if (elector_exercise_is_ring (exercise) && !algorithm->has_few_initiators && draw (rng, 0, 1) == 1)
    n_initiators = elector_exercise_count_live (exercise);
  while (elector_exercise_count_initiators (exercise) < n_initiators)
    {
      guint node = draw (rng, 1, n);

      exercise->initiators[node] = !exercise->crashed[node];
    }
}
