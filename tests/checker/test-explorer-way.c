/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Checks that a way names a copy of a message exactly where one is needed. */

#include "checker/explorer-way.h"

#include "protocols/raft.h"

#define CANDIDATE 0
#define VOTER 1

typedef struct
{
  ElectorSearch search;
  ElectorModel model;
  ElectorModelView view;
  ElectorWay way;
  guint states[2];
} Fixture;

static void
add (Fixture *self, guint node, ElectorMoveKind kind, guint what)
{
  self->states[node] = elector_way_add (&self->way, node, self->states[node], kind, what);
}

/* Returns the message that was sent last, by the number that it has when it may arrive. */
static guint
get_last_sent (const Fixture *self)
{
  guint16 number = g_array_index (self->way.under_way, guint16, self->way.under_way->len - 1);

  return elector_model_is_due (&self->model, number) ? number : number - 1u;
}

/* One of two Raft nodes has asked for a vote. */
static void
set_up (Fixture *self, gconstpointer assumption)
{
  ElectorConfig config;

  elector_config_init (&config, &elector_raft, 2);
  elector_search_init (&self->search, &config);
  elector_search_set_assumption (&self->search, (ElectorAssumption) GPOINTER_TO_UINT (assumption));
  elector_model_init (&self->model, &self->search);
  elector_model_view_init (&self->view, &self->model);
  elector_way_init (&self->way, &self->view, g_array_new (FALSE, FALSE, sizeof (ElectorMove)));
  for (guint i = 0; i < G_N_ELEMENTS (self->states); i++)
    self->states[i] = elector_model_get_step (&self->view, i, 0, ELECTOR_MODEL_INPUT_BOOT, 0)->next;
  add (self, CANDIDATE, ELECTOR_MOVE_TIMER, RAFT_TIMER_ELECTION);
}

static void
tear_down (Fixture *self, gconstpointer assumption)
{
  g_array_unref (self->way.moves);
  elector_way_clear (&self->way);
  elector_model_view_clear (&self->view);
  elector_model_clear (&self->model);
}

/* expected: a letter for each move. t: timer, d: delivery, c: delivery of a copy, l: loss. */
static void
assert_moves (const Fixture *self, const char *expected)
{
  static const char letters[ELECTOR_N_MOVES] = { [ELECTOR_MOVE_TIMER] = 't', [ELECTOR_MOVE_DELIVER] = 'd',
                                                 [ELECTOR_MOVE_DUPLICATE] = 'c', [ELECTOR_MOVE_LOSE] = 'l' };
  g_autoptr (GString) text = g_string_new (NULL);

  for (guint i = 0; i < self->way.moves->len; i++)
    g_string_append_c (text, letters[g_array_index (self->way.moves, ElectorMove, i).kind]);
  g_assert_cmpstr (text->str, ==, expected);
}

/* The question arrives twice, so the voter sends the same answer twice. Only a third answer needs a copy. */
static void
test_sent_again (Fixture *self, gconstpointer assumption)
{
  guint question = get_last_sent (self), answer;

  add (self, VOTER, ELECTOR_MOVE_DUPLICATE, question);
  assert_moves (self, "td");
  answer = get_last_sent (self);
  add (self, VOTER, ELECTOR_MOVE_DELIVER, question);
  add (self, CANDIDATE, ELECTOR_MOVE_DUPLICATE, answer);
  add (self, CANDIDATE, ELECTOR_MOVE_DUPLICATE, answer);
  assert_moves (self, "tcddd");
  add (self, CANDIDATE, ELECTOR_MOVE_DELIVER, answer);
  assert_moves (self, "tcddcd");
}

/* What gets lost must have been under way, too. */
static void
test_lost_copies (Fixture *self, gconstpointer assumption)
{
  guint question = get_last_sent (self);

  add (self, VOTER, ELECTOR_MOVE_DUPLICATE, question);
  add (self, VOTER, ELECTOR_MOVE_DUPLICATE, question);
  add (self, VOTER, ELECTOR_MOVE_LOSE, question);
  assert_moves (self, "tccl");
}

/* An answer that has just been sent again takes a unit of time. It cannot stand in for the copy of an older one. */
static void
test_lockstep (Fixture *self, gconstpointer assumption)
{
  guint question = get_last_sent (self), answer;

  elector_way_wait (&self->way, 1);
  add (self, VOTER, ELECTOR_MOVE_DUPLICATE, question);
  answer = get_last_sent (self);
  elector_way_wait (&self->way, 1);
  add (self, CANDIDATE, ELECTOR_MOVE_DUPLICATE, answer);
  add (self, VOTER, ELECTOR_MOVE_DELIVER, question);
  add (self, CANDIDATE, ELECTOR_MOVE_DELIVER, answer);
  assert_moves (self, "tccdd");
  elector_way_wait (&self->way, 1);
  add (self, CANDIDATE, ELECTOR_MOVE_DELIVER, answer);
  assert_moves (self, "tccddd");
  g_assert_cmpint (g_array_index (self->way.moves, ElectorMove, 5).time, ==, 3);
}

int
main (int argc, char *argv[])
{
  gconstpointer any_time = GUINT_TO_POINTER (ELECTOR_ASSUMPTION_ASYNCHRONOUS);

  g_test_init (&argc, &argv, NULL);
  g_test_add ("/way/sent-again", Fixture, any_time, set_up, test_sent_again, tear_down);
  g_test_add ("/way/lost-copies", Fixture, any_time, set_up, test_lost_copies, tear_down);
  g_test_add ("/way/lockstep", Fixture, GUINT_TO_POINTER (ELECTOR_ASSUMPTION_LOCKSTEP), set_up, test_lockstep,
              tear_down);
  return g_test_run ();
}
