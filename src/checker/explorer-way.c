/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "explorer-way.h"

#include "core/protocol-error.h"

#include <glib/gi18n-lib.h>

/* Gives a node an input, and notes what it sends. Returns its next state. */
static guint
give (ElectorWay *self, guint node, guint state, guint input)
{
  const ElectorModelStep *step = elector_model_get_step (self->view, node, state, input, 0);

  if (self->view->model->has_failed && self->error == NULL)
    self->error = elector_model_find_error (self->view, node, state, input);
  for (guint i = 0; i < step->n_sent; i++)
    g_array_append_val (self->under_way, g_array_index (self->view->sent, guint16, step->sent + i));
  return step->next;
}

/* Begins when all nodes have just booted. Borrows view, and moves, which is empty. */
void
elector_way_init (ElectorWay *self, ElectorModelView *view, GArray *moves)
{
  *self = (ElectorWay) { view, moves, g_array_new (FALSE, FALSE, sizeof (guint16)),
                         g_array_new (FALSE, FALSE, sizeof (guint16)), view->model->is_timed ? 0 : -1 };
  for (guint i = 0; i < view->model->n_nodes; i++)
    give (self, i, 0, ELECTOR_MODEL_INPUT_BOOT);
}

void
elector_way_clear (ElectorWay *self)
{
  g_clear_pointer (&self->under_way, g_array_unref);
  g_clear_pointer (&self->arrived, g_array_unref);
  g_clear_error (&self->error);
}

/* Takes a message for the next move. If none like it is under way, its last delivery has to leave a copy. */
static void
take (ElectorWay *self, guint number)
{
  for (guint i = 0; i < self->under_way->len; i++)
    if (g_array_index (self->under_way, guint16, i) == number)
      {
        g_array_remove_index (self->under_way, i);
        return;
      }
  for (guint i = self->arrived->len; i-- > 0;)
    if (g_array_index (self->arrived, guint16, i) == number)
      {
        g_array_index (self->arrived, guint16, i) = 0;
        g_array_index (self->moves, ElectorMove, i).kind = ELECTOR_MOVE_DUPLICATE;
        return;
      }
  g_assert_not_reached ();
}

static guint
count_silent_ticks (ElectorWay *self, guint node, guint state, guint input)
{
  ElectorModelStep step;

  if (!self->view->model->merged_ticks)
    return 0;
  elector_model_work_step_out (self->view, node, state, input, 0, &step);
  return self->view->n_silent_ticks;
}

/* Adds a move of a node, counted from 0, that is in this state. what: the timer, the number of the message, or the
 * other node or group; 0 if there is none. Returns the next state of the node, with the first outcome of what it
 * draws. */
guint
elector_way_add (ElectorWay *self, guint node, guint state, ElectorMoveKind kind, guint what)
{
  const guint inputs[ELECTOR_N_MOVES]
    = { [ELECTOR_MOVE_DELIVER] = what, [ELECTOR_MOVE_TIMER] = ELECTOR_MODEL_INPUT_TIMER + what,
        [ELECTOR_MOVE_CRASH] = ELECTOR_MODEL_INPUT_CRASH, [ELECTOR_MOVE_RECOVER] = ELECTOR_MODEL_INPUT_RECOVER,
        [ELECTOR_MOVE_WRITE] = ELECTOR_MODEL_INPUT_WRITE };
  ElectorMove move = { .kind = kind == ELECTOR_MOVE_DUPLICATE ? ELECTOR_MOVE_DELIVER : kind,
                       .node = (ElectorNodeId) (node + 1), .time = self->time };
  guint16 arrived = move.kind == ELECTOR_MOVE_DELIVER ? (guint16) what : 0;

  if (kind == ELECTOR_MOVE_TIMER)
    {
      move.timer = what;
      move.n_silent_ticks = count_silent_ticks (self, node, state, inputs[kind]);
    }
  else if (kind == ELECTOR_MOVE_CUT)
    move.peer = (ElectorNodeId) (what + 1);
  else if (kind == ELECTOR_MOVE_PARTITION || kind == ELECTOR_MOVE_HEAL)
    {
      move.node = ELECTOR_NO_NODE;
      move.group = what;
    }
  else if (what != 0)
    {
      move.message = *(const ElectorMessage *) elector_numbering_get (&self->view->model->messages, what);
      take (self, what);
    }
  g_array_append_val (self->moves, move);
  g_array_append_val (self->arrived, arrived);
  return inputs[move.kind] != 0 ? give (self, node, state, inputs[move.kind]) : state;
}

/* Completes the finding. broken is what the judge says about the state at the end of the path. */
ElectorOutcome
elector_way_conclude (ElectorWay *self, guint32 broken, ElectorSearchFinding *finding)
{
  finding->first_move = finding->moves->len;
  if (broken != ELECTOR_MODEL_FAILED)
    {
      finding->broken = (ElectorProperty) g_bit_nth_lsf (broken, -1);
      return ELECTOR_OUTCOME_FOUND;
    }
  finding->error = g_steal_pointer (&self->error);
  if (finding->error == NULL)
    g_set_error (&finding->error, ELECTOR_PROTOCOL_ERROR, ELECTOR_PROTOCOL_ERROR_STEP,
                 _("a step failed once, but not when it was repeated: the algorithm is not deterministic"));
  return ELECTOR_OUTCOME_FAILED;
}

/* Lets units of time pass in lockstep. What was sent before may then arrive. */
void
elector_way_wait (ElectorWay *self, guint units)
{
  self->time += (int) units;
  for (guint i = 0; i < self->under_way->len && units > 0; i++)
    if (!elector_model_is_due (self->view->model, g_array_index (self->under_way, guint16, i)))
      g_array_index (self->under_way, guint16, i)--;
}
