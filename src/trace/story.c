/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "trace/story.h"

#include "trace/log-comparisons.h"

#include "base/units.h"
#include "core/client.h"
#include "core/node-ids.h"
#include "core/safety.h"
#include "script/script.h"

#include <math.h>

#define STEP ELECTOR_STORY_STEP
#define TENTH G_GINT64_CONSTANT (100000)
G_STATIC_ASSERT (10 * TENTH == STEP);

/* The distance from the left end to the first step, and from one step to the next. */
#define FIRST_PLACE (STEP / 2)
#define SHORT_STEP (6 * TENTH) /* to a lost or faded message, and to a verdict */
#define NAME_STEP (44 * TENTH) /* between two faults, for the name of the first */
#define WAIT_STEP (34 * TENTH) /* for a label like "wait 418 ms" */

/* The shade of a wait keeps these distances from the steps before and after it. */
#define WAIT_LEAD (STEP / 4)
#define WAIT_TRAIL (STEP / 4)

/* A routine message that is shown begins at least this far before the next step, so that its arrow is not upright. */
#define HIDDEN_LEAD (7 * TENTH)

/* The time between two steps is a wait if it is longer than the recent messages took, within these bounds. */
#define MIN_WAIT (10 * ELECTOR_MSEC)
#define MAX_WAIT (200 * ELECTOR_MSEC)
#define N_RECENT_DELAYS 8

/* So many shown messages in flight make a stretch dense. */
#define DENSE_FLIGHTS 12

/* In clusters up to this size, the arrows of a broadcast are kept apart by this many steps, where lanes are LANE_PITCH
 * steps apart, and arrows begin BAND_EDGE steps from the middle of a lane. */
#define MAX_SPREAD_NODES 16
#define MIN_SPREAD 0.3
#define LANE_PITCH 1.7
#define BAND_EDGE 0.27
#define MAX_WIDENINGS 6

/* The replication of a write is followed until so many later writes and outcomes have been noted. */
#define MAX_FOLLOWED_OPERATIONS 16

typedef struct
{
  ElectorStatus status;
  guint32 crowned; /* the position of the event that last made it the leader of a term, or 0 */
  guint32 log_length;
  gboolean is_under_repair;
  gboolean is_unheard; /* Its latest routine message to its leader was lost. */
  GArray *spans;
} Node;

typedef struct
{
  ElectorTime start;
  guint32 length;
} Timer;

/* What the records of one event have done. */
typedef struct
{
  gboolean changes_role; /* or a term, a condition, or existing entries */
  gboolean changes_view; /* its leader, its vote or a value */
  gboolean sends;        /* a message that is shown */
  gboolean tells;        /* of a single write or read, or of who is in charge */
  gboolean loses;        /* a write */
  gboolean replicates;   /* a single write, or serves a single read; all its messages are shown */
  gboolean repairs;      /* a log */
} Effects;

struct ElectorStory
{
  ElectorTrace *trace; /* borrowed */
  const ElectorConfig *config;
  gboolean has_steps;
  guint start;    /* the first record that was read */
  guint position; /* the next one */
  guint next_reign;

  guint16 *lanes;       /* of node i at [i - 1] */
  ElectorNodeId *order; /* by lane */
  gboolean is_ordered;  /* for good: by the ring, or by the first partition */

  Node *nodes;
  Timer *timers; /* by node and timer */
  guint n_timers;
  ElectorSafety safety; /* only with logs */
  GArray *flights;      /* of guint32, by slot */
  GArray *crowds;       /* of guint8, by slot: whether it was sent in a dense stretch */
  guint n_in_flight;
  guint32 delays[N_RECENT_DELAYS];
  guint n_sent;

  GArray *steps;         /* Without has_steps, only the last one is kept. */
  guint32 n_hidden;      /* since the last step */
  ElectorTime patience;  /* After this long, the time since the last step is a wait. */
  gboolean is_held;      /* Only faults happen, as in a counterexample. */
  gboolean ends_in_loss; /* The last step is only the loss of a write. */
  gboolean has_client;
  GArray *barriers;
  GArray *standing; /* of guint: the barriers that have not ended */
  GArray *writes;
};

static const ElectorRecord *
get_record (const ElectorStory *self, guint position)
{
  return elector_trace_get_record (self->trace, position);
}

static ElectorStoryStep *
get_step (const ElectorStory *self, guint index)
{
  return &g_array_index (self->steps, ElectorStoryStep, index);
}

static ElectorStoryBarrier *
get_barrier (const ElectorStory *self, guint index)
{
  return &g_array_index (self->barriers, ElectorStoryBarrier, index);
}

static gboolean
is_routine (const ElectorStory *self, const ElectorRecord *message)
{
  return (self->config->protocol->quiet_messages >> message->detail & 1) != 0;
}

static gboolean
is_request (const ElectorRecord *record)
{
  return record->kind == ELECTOR_RECORD_WRITE || record->kind == ELECTOR_RECORD_READ;
}

static gboolean
is_single (const ElectorRecord *record, ElectorRecordKind kind)
{
  return record->kind == kind && (record->code & ELECTOR_RECORD_BY_HAND) != 0;
}

/* --- Partitions and cut links --- */

static void
begin_barrier (ElectorStory *self, const ElectorStoryBarrier *barrier)
{
  g_array_append_val (self->standing, self->barriers->len);
  g_array_append_vals (self->barriers, barrier, 1);
}

static void
end_barrier (ElectorStory *self, guint standing, guint position)
{
  get_barrier (self, g_array_index (self->standing, guint, standing))->to = position;
  g_array_remove_index_fast (self->standing, standing);
}

static void
end_barriers (ElectorStory *self, guint position, gboolean ends_cuts)
{
  for (guint i = self->standing->len; i > 0; i--)
    if (ends_cuts || get_barrier (self, g_array_index (self->standing, guint, i - 1))->sides != NULL)
      end_barrier (self, i - 1, position);
}

static void
cut_link (ElectorStory *self, const ElectorRecord *record, guint head)
{
  ElectorStoryBarrier *last = self->barriers->len > 0 ? get_barrier (self, self->barriers->len - 1) : NULL;

  if (last != NULL && last->from == head && last->node == record->peer && last->peer == record->node)
    last->is_two_way = TRUE;
  else
    begin_barrier (self, &(ElectorStoryBarrier) {
                             .from = head, .to = ELECTOR_NO_RECORD, .node = record->node, .peer = record->peer });
}

/* Of a link that was cut in both directions, the other direction stays cut. */
static void
restore_link (ElectorStory *self, const ElectorRecord *record, guint head)
{
  for (guint i = 0; i < self->standing->len; i++)
    {
      ElectorStoryBarrier cut = *get_barrier (self, g_array_index (self->standing, guint, i));

      if ((cut.node != record->node || cut.peer != record->peer)
          && (!cut.is_two_way || cut.node != record->peer || cut.peer != record->node))
        continue;
      end_barrier (self, i, head);
      if (cut.is_two_way)
        cut_link (self, &(ElectorRecord) { .node = record->peer, .peer = record->node }, head);
      else if (cut.from == head) /* This fault restores both directions. */
        g_array_set_size (self->barriers, self->barriers->len - 1);
      return;
    }
}

/* groups: of node i at [i - 1], in any numbering. */
static void
partition (ElectorStory *self, guint head, const guint16 *groups)
{
  guint n = self->config->n_nodes;
  ElectorStoryBarrier barrier = { .from = head, .to = ELECTOR_NO_RECORD, .sides = g_new (guint16, n) };

  for (guint i = 0; i < n; i++)
    {
      guint first = 0;

      while (groups[first] != groups[i])
        first++;
      barrier.sides[i] = first < i ? barrier.sides[first] : (guint16) barrier.n_sides++;
    }
  end_barriers (self, head, FALSE);
  if (barrier.n_sides > 1)
    begin_barrier (self, &barrier);
  else
    g_free (barrier.sides);
}

static void
read_partition (ElectorStory *self, guint head, guint end)
{
  g_autofree guint16 *groups = g_new0 (guint16, self->config->n_nodes);

  for (guint i = head; i < end; i++)
    if (get_record (self, i)->kind == ELECTOR_RECORD_GROUP)
      groups[get_record (self, i)->node - 1] = (guint16) get_record (self, i)->a;
  partition (self, head, groups);
}

static void
set_lane (ElectorStory *self, ElectorNodeId node, guint lane)
{
  self->lanes[node - 1] = (guint16) lane;
  self->order[lane] = node;
}

/* Orders the lanes by the partition that has just begun, if it is the first. */
static gboolean
order_lanes (ElectorStory *self)
{
  const ElectorStoryBarrier *last = self->barriers->len > 0 ? get_barrier (self, self->barriers->len - 1) : NULL;
  guint lane = 0;

  if (self->is_ordered || last == NULL || last->sides == NULL)
    return FALSE;
  for (guint side = 0; side < last->n_sides; side++)
    for (guint i = 0; i < self->config->n_nodes; i++)
      if (last->sides[elector_config_get_ring_node (self->config, i) - 1] == side)
        set_lane (self, elector_config_get_ring_node (self->config, i), lane++);
  self->is_ordered = TRUE;
  return TRUE;
}

/* --- The records of an event --- */

static void
add_write (ElectorStory *self, guint position, ElectorStoryWriteKind kind, ElectorNodeId node, guint32 number)
{
  ElectorStoryWrite write = { position, number, 1, node, (guint8) kind };
  ElectorStoryWrite *last =
      self->writes->len > 0 ? &g_array_index (self->writes, ElectorStoryWrite, self->writes->len - 1) : NULL;

  if (last != NULL && last->position == position && last->kind == ELECTOR_STORY_WRITE_LOST && kind == last->kind)
    last->count++;
  else if (last != NULL && last->position == position && last->kind == ELECTOR_STORY_WRITE_SENT
           && last->number == number && kind != ELECTOR_STORY_WRITE_LOST)
    last->kind = write.kind; /* It is answered at once. */
  else if (last != NULL && last->position == position && last->number == number
           && last->kind == ELECTOR_STORY_WRITE_UNCONFIRMED)
    *last = write;
  else
    g_array_append_val (self->writes, write);
}

static void
show_send (ElectorStory *self, guint position, Effects *effects)
{
  const ElectorRecord *record = get_record (self, position);

  effects->sends = TRUE;
  if (!self->has_steps)
    return;
  if (record->a >= self->flights->len)
    {
      g_array_set_size (self->flights, record->a + 1);
      g_array_set_size (self->crowds, record->a + 1);
    }
  self->n_in_flight += g_array_index (self->flights, guint32, record->a) == 0;
  g_array_index (self->flights, guint32, record->a) = position;
  g_array_index (self->crowds, guint8, record->a) = self->n_in_flight >= DENSE_FLIGHTS;
}

static void
read_send (ElectorStory *self, const ElectorRecord *record, guint position, Effects *effects)
{
  gboolean is_first = record->cause != 0 && record->cause == self->nodes[record->node - 1].crowned;

  self->delays[self->n_sent++ % N_RECENT_DELAYS] = record->b;
  if (!is_routine (self, record) || is_first || effects->replicates)
    show_send (self, position, effects);
}

static void
read_status (ElectorStory *self, const ElectorRecord *record, guint head, Effects *effects)
{
  Node *node = &self->nodes[record->node - 1];
  ElectorStatus before = node->status;

  elector_status_fold (&node->status, record);
  effects->changes_view |= before.leader != node->status.leader;
  effects->changes_role |= before.role != node->status.role || before.term != node->status.term
                           || before.condition != node->status.condition;
  if (before.role != ELECTOR_ROLE_LEADER && node->status.role == ELECTOR_ROLE_LEADER && node->status.term > 0)
    node->crowned = head;
}

static void
read_outcome (ElectorStory *self, const ElectorRecord *record, guint head, Effects *effects)
{
  gboolean is_accepted = record->kind == ELECTOR_RECORD_ACCEPT;
  ElectorStoryWriteKind failure =
      (guint8) record->code == ELECTOR_REFUSAL_DEPOSED ? ELECTOR_STORY_WRITE_UNCONFIRMED : ELECTOR_STORY_WRITE_REJECTED;

  if ((record->code & ELECTOR_RECORD_BY_HAND) != 0)
    {
      add_write (self, head, is_accepted ? ELECTOR_STORY_WRITE_ACCEPTED : failure, record->node, record->a);
      effects->tells = TRUE;
    }
  if (is_accepted && record->b != 0 && !self->config->protocol->has_log)
    {
      add_write (self, head, ELECTOR_STORY_WRITE_LOST, record->node, record->b);
      effects->loses = TRUE;
    }
}

static void
read_record (ElectorStory *self, guint position, guint head, Effects *effects)
{
  const ElectorRecord *record = get_record (self, position);

  switch ((int) record->kind)
    {
    case ELECTOR_RECORD_SEND:
    case ELECTOR_RECORD_DUPLICATE:
      read_send (self, record, position, effects);
      break;
    case ELECTOR_RECORD_SET_TIMER:
      if (record->detail < self->n_timers)
        self->timers[(record->node - 1) * self->n_timers + record->detail] = (Timer) { record->time, record->a };
      break;
    case ELECTOR_RECORD_CRASH:
    case ELECTOR_RECORD_RECOVER:
    case ELECTOR_RECORD_PAUSE:
    case ELECTOR_RECORD_RESUME:
    case ELECTOR_RECORD_ROLE:
    case ELECTOR_RECORD_LEADER:
    case ELECTOR_RECORD_TERM:
      read_status (self, record, head, effects);
      break;
    case ELECTOR_RECORD_VOTE:
    case ELECTOR_RECORD_VALUE:
      effects->changes_view = TRUE;
      break;
    case ELECTOR_RECORD_LOG:
      self->nodes[record->node - 1].log_length = record->a;
      break;
    case ELECTOR_RECORD_ACCEPT:
    case ELECTOR_RECORD_REFUSE:
      read_outcome (self, record, head, effects);
      break;
    case ELECTOR_RECORD_ANSWER:
    case ELECTOR_RECORD_REFUSE_READ:
      effects->tells |= (record->code & ELECTOR_RECORD_BY_HAND) != 0;
      break;
    case ELECTOR_RECORD_CUT:
      cut_link (self, record, head);
      break;
    case ELECTOR_RECORD_RESTORE:
      restore_link (self, record, head);
      break;
    case ELECTOR_RECORD_HOLD:
      self->is_held = record->a != 0;
      break;
    case ELECTOR_RECORD_HEAL:
      end_barriers (self, head, TRUE);
      break;
    default:
      break;
    }
}

/* Returns the position of the first routine message that an event sends back to the sender of its message, or 0. */
static guint
find_reply (const ElectorStory *self, guint head, guint end)
{
  for (guint i = head; i < end; i++)
    {
      const ElectorRecord *record = get_record (self, i);

      if (record->kind == ELECTOR_RECORD_SEND && record->peer == get_record (self, head)->peer
          && is_routine (self, record))
        return i;
    }
  return 0;
}

/* Shows the exchange with which a leader repairs a follower's log: each message that the follower rejects or takes
 * entries from, its reply, and what the leader sends in return. While the replies are lost, every heartbeat is rejected
 * anew, so those rejections are routine until one arrives. */
static void
read_repair (ElectorStory *self, guint head, guint end, ElectorEntries before, gboolean is_shown, Effects *effects)
{
  const ElectorRecord *record = get_record (self, head);
  Node *receiver = &self->nodes[record->node - 1];
  Node *sender = &self->nodes[record->peer - 1];
  guint reply = find_reply (self, head, end);
  const ElectorRecord *sent = get_record (self, reply);
  gboolean refuses =
      reply != 0
      && elector_protocol_get_meaning (self->config->protocol, sent->detail, sent->code) == ELECTOR_MEANING_NO;
  ElectorRepairEvent event = { before, &self->safety.nodes[record->node - 1], record->peer, refuses,
                               receiver->is_under_repair };
  ElectorRepair repair = elector_repair_classify (&event);
  gboolean shows_reply = FALSE;

  if (sender->status.leader == record->node && is_routine (self, record))
    {
      sender->is_unheard = record->kind == ELECTOR_RECORD_DROP;
      shows_reply = sender->is_under_repair && is_shown;
    }
  else if (repair != ELECTOR_REPAIR_NONE)
    {
      effects->repairs = repair != ELECTOR_REPAIR_REJECTED || !receiver->is_unheard;
      shows_reply = effects->repairs && (receiver->is_under_repair || repair != ELECTOR_REPAIR_FINISHED);
      receiver->is_under_repair = repair != ELECTOR_REPAIR_FINISHED;
    }
  if (shows_reply && reply != 0)
    show_send (self, reply, effects);
}

/* The safety monitor knows which entries an event has overwritten, and which accepted writes a new leader lacks. */
static void
read_logs (ElectorStory *self, guint head, guint end, Effects *effects)
{
  ElectorNodeId node = MAX (get_record (self, head)->node, 1);
  const ElectorNodeLog *log = &self->safety.logs.nodes[node - 1];
  ElectorNodeLog before = *log;
  guint32 n_losses = self->safety.n_losses;

  for (guint i = head; i < end; i++)
    elector_safety_fold (&self->safety, get_record (self, i));
  elector_safety_check (&self->safety);
  effects->changes_role |= log->overwritten_at != before.overwritten_at || log->n_kept != before.n_kept
                           || memcmp (&log->overwritten, &before.overwritten, sizeof before.overwritten) != 0;
  for (guint i = 0; self->safety.n_losses > n_losses && i < self->safety.logs.writes->len; i++)
    {
      const ElectorLoggedWrite *write = &g_array_index (self->safety.logs.writes, ElectorLoggedWrite, i);

      if (write->is_lost && write->loss > n_losses)
        {
          add_write (self, head, ELECTOR_STORY_WRITE_LOST, node, write->number);
          effects->loses = TRUE;
        }
    }
}

/* No record tells the client what becomes of a write after its leader was deposed. */
static void
read_fates (ElectorStory *self, guint head, Effects *effects)
{
  guint n = 0;
  const ElectorFateChange *changes = elector_trace_get_fate_changes (self->trace, head, &n);

  for (guint i = 0; i < n; i++)
    {
      gboolean is_committed = changes[i].fate == ELECTOR_FATE_COMMITTED;

      if (!changes[i].is_single || (!is_committed && changes[i].fate != ELECTOR_FATE_DISCARDED))
        continue;
      add_write (self, head, is_committed ? ELECTOR_STORY_WRITE_COMMITTED : ELECTOR_STORY_WRITE_DISCARDED,
                 MAX (get_record (self, head)->node, 1), changes[i].number);
      effects->tells = TRUE;
    }
}

/* --- Steps --- */

/* A cut link has its name on its span, and an operation has it on a lane. */
static gboolean
has_name_above (const ElectorStory *self, const ElectorStoryStep *step)
{
  const ElectorRecord *record = get_record (self, step->position);

  return step->kind == ELECTOR_STORY_FAULT && record->kind != ELECTOR_RECORD_CUT && !is_request (record);
}

static gboolean
has_name_in_client_lane (const ElectorStory *self, const ElectorStoryStep *step)
{
  const ElectorRecord *record = get_record (self, step->position);

  return self->has_client && is_request (record) && (record->code & ELECTOR_RECORD_BY_HAND) != 0;
}

static double
get_rise (const ElectorStory *self, const ElectorRecord *end)
{
  int lanes = self->lanes[end->node - 1] - self->lanes[end->peer - 1];

  return lanes * LANE_PITCH - copysign (BAND_EDGE, lanes);
}

/* Whether the arrow of a message would lie on one line with another arrow of the same broadcast. */
static gboolean
is_collinear (const ElectorStory *self, const ElectorStoryStep *step)
{
  const ElectorRecord *end = get_record (self, step->position);
  const ElectorStoryStep *origin = get_step (self, elector_story_find_step (self, end->cause));
  double x = (double) (step->place - origin->place) / STEP;
  double y = get_rise (self, end);

  for (guint i = self->steps->len; i > 0 && get_step (self, i - 1) > origin && self->steps->len - i < 64; i--)
    {
      const ElectorStoryStep *other = get_step (self, i - 1);
      const ElectorRecord *sibling = get_record (self, other->position);

      if (other->kind == ELECTOR_STORY_MESSAGE && sibling->cause >= origin->position && sibling->cause < origin->end
          && sibling->peer == end->peer && sibling->node != end->node)
        {
          double other_x = (double) (other->place - origin->place) / STEP;
          double other_y = get_rise (self, sibling);

          if (other_y * y > 0
              && fabs (other_x * y - other_y * x) / MAX (hypot (x, y), hypot (other_x, other_y)) < MIN_SPREAD)
            return TRUE;
        }
    }
  return FALSE;
}

/* Keeps the arrows of a broadcast apart. With equal steps, those that reach the lanes in their order would all have one
 * slope. So one to the next lane gets two steps if it arrives first, and a later one a shorter or a longer step. */
static void
spread (const ElectorStory *self, const ElectorStoryStep *last, ElectorStoryStep *step)
{
  const ElectorRecord *end = get_record (self, step->position);
  gint64 usual = step->place;

  if (end->cause >= last->position && end->cause < last->end && last->n_in_flight > 2 && !step->follows_wait
      && ABS (self->lanes[end->node - 1] - self->lanes[end->peer - 1]) == 1)
    step->place = last->place + 2 * STEP;
  if (!is_collinear (self, step))
    return;
  step->place = step->follows_wait ? usual : last->place + SHORT_STEP;
  for (guint i = 1; i <= MAX_WIDENINGS && is_collinear (self, step); i++)
    step->place = usual + i * STEP / 3;
}

static void
place_step (const ElectorStory *self, ElectorStoryStep *step)
{
  const ElectorStoryStep *last = get_step (self, self->steps->len - 1);
  guint kind = get_record (self, step->position)->kind;
  gboolean is_short = step->is_faded || kind == ELECTOR_RECORD_DROP || kind == ELECTOR_RECORD_VERDICT;

  step->follows_wait = step->time - last->time > self->patience;
  if ((has_name_above (self, last) && has_name_above (self, step))
      || (has_name_in_client_lane (self, last) && has_name_in_client_lane (self, step)))
    step->place = last->place + NAME_STEP;
  else if (step->follows_wait)
    step->place = last->place + WAIT_STEP;
  else
    step->place = last->place + (is_short ? SHORT_STEP : STEP);
  if (step->kind != ELECTOR_STORY_MESSAGE || step->is_faded || !self->has_steps
      || self->config->n_nodes > MAX_SPREAD_NODES)
    return;
  spread (self, last, step);
}

static void
add_span (Node *node, gint64 place)
{
  ElectorHistorySpan span = { place, node->status.term, node->status.role, node->status.condition,
                              node->status.failed };
  const ElectorHistorySpan *last =
      node->spans->len > 0 ? &g_array_index (node->spans, ElectorHistorySpan, node->spans->len - 1) : NULL;

  if (last != NULL && last->role == span.role && last->condition == span.condition && last->term == span.term)
    return;
  if (last != NULL && last->time == place)
    g_array_set_size (node->spans, node->spans->len - 1);
  g_array_append_val (node->spans, span);
}

/* Ends the last step at a position. The first step has no past, so its spans begin at the left end. */
static void
close_step (ElectorStory *self, guint head, guint end)
{
  ElectorStoryStep *step = get_step (self, self->steps->len - 1);
  ElectorTime longest = 0;

  step->end = end;
  step->n_in_flight = (guint16) MIN (self->n_in_flight, G_MAXUINT16);
  for (guint i = 0; i < N_RECENT_DELAYS; i++)
    longest = MAX (longest, self->delays[i]);
  self->patience = CLAMP (longest * 5 / 4, MIN_WAIT, MAX_WAIT);
  for (guint i = head; i < end && self->has_steps; i++)
    {
      const ElectorRecord *record = get_record (self, i);

      if (record->node != ELECTOR_NO_NODE && record->node <= self->config->n_nodes)
        add_span (&self->nodes[record->node - 1], self->steps->len > 1 ? step->place : 0);
    }
}

static void
add_step (ElectorStory *self, ElectorStoryStep *step, guint end)
{
  step->n_hidden = self->n_hidden;
  place_step (self, step);
  if (!self->has_steps)
    g_array_set_size (self->steps, 0);
  g_array_append_vals (self->steps, step, 1);
  self->n_hidden = 0;
  close_step (self, step->position, end);
}

/* Takes a message out of flight. Returns whether it is shown in any case. */
static gboolean
land (ElectorStory *self, const ElectorRecord *end, gboolean *is_dense)
{
  gboolean is_shown = end->a < self->flights->len && g_array_index (self->flights, guint32, end->a) == end->cause;

  if (is_shown)
    {
      *is_dense = self->n_in_flight >= DENSE_FLIGHTS || g_array_index (self->crowds, guint8, end->a);
      g_array_index (self->flights, guint32, end->a) = 0;
      self->n_in_flight--;
    }
  return is_shown || !is_routine (self, end) || elector_record_is_fault (end);
}

/* A timeout matters if it has an effect that is shown. A lease that expires has none until the next attempt. */
static gboolean
is_suspenseful (const ElectorStory *self, const ElectorRecord *timeout, const Effects *effects)
{
  guint64 quiet = self->config->protocol->quiet_timers;

  return timeout->kind == ELECTOR_RECORD_FIRE || effects->changes_role || effects->sends
         || ((quiet >> timeout->detail & 1) == 0
             && (effects->changes_view || (quiet != 0 && elector_protocol_is_lease (self->config->protocol))));
}

static gboolean
changes_reign (ElectorStory *self, const ElectorHistory *history, guint head, guint end)
{
  guint n = 0;
  const ElectorHistoryReign *reigns = elector_history_get_reigns (history, &n);

  while (self->next_reign < n && reigns[self->next_reign].position < head)
    self->next_reign++;
  return self->next_reign < n && reigns[self->next_reign].position < end;
}

/* An event replicates a write if it is that write, receives one of its messages, or appends its entry to a log. The
 * last covers followers that fetch the entry, or get it with a later heartbeat. Call it before the event is read. */
static gboolean
follow_writes (ElectorStory *self, ElectorStoryStep *step, guint end)
{
  guint head = step->position;
  const ElectorRecord *record = get_record (self, head);
  guint origin = record->kind == ELECTOR_RECORD_DELIVER ? get_record (self, record->cause)->cause : head;
  ElectorRecord log = { 0 };

  for (guint i = head; i < end; i++)
    if (get_record (self, i)->kind == ELECTOR_RECORD_LOG)
      log = *get_record (self, i);
  for (guint i = self->writes->len; i > 0 && self->writes->len - i < MAX_FOLLOWED_OPERATIONS; i--)
    {
      ElectorStoryWrite *write = &g_array_index (self->writes, ElectorStoryWrite, i - 1);
      gboolean is_its_own = write->position == origin && is_single (get_record (self, origin), ELECTOR_RECORD_WRITE);

      if (is_its_own && write->index == 0)
        {
          write->index = log.a;
          write->term = log.c;
        }
      if (origin != head && write->index > self->nodes[record->node - 1].log_length && log.a >= write->index
          && (log.a > write->index || log.c == write->term))
        {
          /* Only in the same term is it certain that no other entry has taken the index. */
          step->write = log.c == write->term ? write->number : 0;
          return TRUE;
        }
      if (is_its_own)
        return TRUE;
    }
  return FALSE;
}

/* Returns the event that has sent the message which an event receives, or the event itself if it receives none. */
static const ElectorRecord *
get_origin (const ElectorStory *self, const ElectorRecord *head)
{
  return head->kind == ELECTOR_RECORD_DELIVER ? get_record (self, get_record (self, head->cause)->cause) : head;
}

/* An event serves a single read if it gives that read to a node, or receives a message that the node has sent for it.
 * The replies to those messages are thereby shown, like those with which a majority confirms a leader. */
static gboolean
serves_single_read (const ElectorStory *self, const ElectorRecord *head)
{
  const ElectorRecord *origin = get_origin (self, head);
  guint forwarding = self->config->protocol->read_message;
  gboolean is_forwarded = forwarding != 0 && origin->kind == ELECTOR_RECORD_DELIVER && origin->detail == forwarding;

  return is_single (is_forwarded ? get_origin (self, origin) : origin, ELECTOR_RECORD_READ);
}

/* Reads the records of an event, and returns the step that it would be. The kind is OTHER unless its cause is shown. */
static ElectorStoryStep
read_effects (ElectorStory *self, guint head, guint end, Effects *effects)
{
  const ElectorRecord *record = get_record (self, head);
  ElectorStoryStep step = { .time = record->time, .position = head };
  gboolean is_message = record->kind == ELECTOR_RECORD_DELIVER || record->kind == ELECTOR_RECORD_DROP;
  gboolean is_timeout = record->kind == ELECTOR_RECORD_TIMER || record->kind == ELECTOR_RECORD_FIRE;
  gboolean is_single_request = is_request (record) && (record->code & ELECTOR_RECORD_BY_HAND) != 0;
  gboolean is_dense = FALSE;
  gboolean is_shown = is_message && land (self, record, &is_dense);
  const Timer timer = is_timeout && record->detail < self->n_timers
                          ? self->timers[(record->node - 1) * self->n_timers + record->detail]
                          : (Timer) { 0 };

  self->has_client |= is_request (record) && elector_protocol_stores_x (self->config->protocol);
  if (is_single (record, ELECTOR_RECORD_WRITE))
    add_write (self, head, ELECTOR_STORY_WRITE_SENT, record->node, record->a);
  effects->replicates = (self->writes->len > 0 && follow_writes (self, &step, end))
                        || (self->has_client && serves_single_read (self, record));
  if (record->kind == ELECTOR_RECORD_PARTITION)
    read_partition (self, head, end);
  for (guint i = head; i < end; i++)
    read_record (self, i, head, effects);
  if (self->safety.nodes != NULL)
    {
      ElectorEntries before = self->safety.nodes[MAX (record->node, 1) - 1].log;

      read_logs (self, head, end, effects);
      if (is_message && record->peer != ELECTOR_NO_NODE)
        read_repair (self, head, end, before, is_shown, effects);
    }
  if (self->safety.nodes != NULL && self->writes->len > 0)
    read_fates (self, head, effects);
  is_shown |= effects->changes_role || effects->sends || effects->replicates || effects->repairs || effects->tells;
  if (is_message && is_shown)
    {
      ElectorMeaning meaning =
          elector_protocol_get_meaning (self->config->protocol, record->detail, get_record (self, record->cause)->code);

      step.kind = ELECTOR_STORY_MESSAGE;
      step.is_faded = is_dense && !effects->changes_role && !effects->changes_view && !effects->sends && !effects->tells
                      && !effects->repairs && meaning != ELECTOR_MEANING_YES && meaning != ELECTOR_MEANING_NO;
    }
  else if (is_timeout && is_suspenseful (self, record, effects))
    {
      step.kind = ELECTOR_STORY_TIMEOUT;
      step.timer_start = timer.start;
      step.timer_length = record->kind == ELECTOR_RECORD_TIMER ? timer.length : 0;
    }
  else if (is_request (record) && !is_single_request && (effects->changes_role || effects->sends))
    {
      if (record->kind == ELECTOR_RECORD_WRITE)
        add_write (self, head, ELECTOR_STORY_WRITE_SENT, record->node, record->a);
      step.kind = ELECTOR_STORY_FAULT;
    }
  else if (is_single_request || (elector_record_is_fault (record) && record->kind != ELECTOR_RECORD_HOLD))
    step.kind = ELECTOR_STORY_FAULT;
  self->n_hidden += is_message && step.kind != ELECTOR_STORY_MESSAGE;
  return step;
}

/* The nodes boot together, in the first step. A verdict belongs to the step that it follows at once. Of the writes that
 * a client loses one after the other, only the first takes a step. */
static void
read_event (ElectorStory *self, const ElectorHistory *history, guint head, guint end)
{
  Effects effects = { 0 };
  ElectorStoryStep step = read_effects (self, head, end, &effects);
  const ElectorStoryStep *last = get_step (self, self->steps->len - 1);
  guint kind = get_record (self, head)->kind;
  gboolean follows_at_once = last->end == head && last->time == step.time;
  gboolean matters = step.kind != ELECTOR_STORY_OTHER || kind == ELECTOR_RECORD_VERDICT || effects.changes_role
                     || effects.sends || effects.tells || changes_reign (self, history, head, end);

  if (follows_at_once && (kind <= ELECTOR_RECORD_BOOT || kind == ELECTOR_RECORD_VERDICT || kind == ELECTOR_RECORD_HOLD))
    close_step (self, head, end);
  else if (matters || (effects.loses && !self->ends_in_loss))
    {
      add_step (self, &step, end);
      self->ends_in_loss = !matters;
    }
}

/* --- Reading a trace --- */

static void
clear_barrier (gpointer barrier)
{
  g_free (((ElectorStoryBarrier *) barrier)->sides);
}

/* Frees all that was read, but not the order of the lanes. */
static void
clear (ElectorStory *self, guint n_nodes)
{
  for (guint i = 0; self->nodes != NULL && i < n_nodes; i++)
    g_array_unref (self->nodes[i].spans);
  if (self->safety.nodes != NULL)
    elector_safety_clear (&self->safety);
  g_free (self->nodes);
  g_free (self->timers);
  g_clear_pointer (&self->flights, g_array_unref);
  g_clear_pointer (&self->crowds, g_array_unref);
  g_clear_pointer (&self->steps, g_array_unref);
  g_clear_pointer (&self->barriers, g_array_unref);
  g_clear_pointer (&self->standing, g_array_unref);
  g_clear_pointer (&self->writes, g_array_unref);
}

static void
free_story (gpointer data)
{
  ElectorStory *self = data;

  clear (self, self->config->n_nodes);
  g_free (self->lanes);
  g_free (self->order);
  g_free (self);
}

/* Takes over what the forgotten records have brought about. */
static void
read_state (ElectorStory *self)
{
  ElectorState state = { 0 };
  guint position = G_MAXUINT;

  elector_trace_seek (self->trace, &state, &position, self->start, get_step (self, 0)->time);
  for (guint i = 0; i < self->config->n_nodes; i++)
    self->nodes[i].status = state.nodes[i].status;
  if (self->config->protocol->has_log)
    elector_safety_copy (&self->safety, &state.safety);
  partition (self, self->start, state.network.groups);
  for (guint i = 0; i < state.network.n_cuts; i++)
    cut_link (self, &(ElectorRecord) { .node = state.network.cuts[i].from, .peer = state.network.cuts[i].to },
              self->start);
  elector_state_clear (&state);
}

static void
restart (ElectorStory *self)
{
  guint n = self->config->n_nodes;
  guint start = elector_story_has_record (self, 0) ? 0 : elector_trace_get_first (self->trace);
  ElectorStoryStep first = { .place = FIRST_PLACE, .position = start, .end = start };

  clear (self, n);
  *self = (ElectorStory) { .trace = self->trace,
                           .config = self->config,
                           .has_steps = self->has_steps,
                           .start = start,
                           .position = start,
                           .lanes = self->lanes,
                           .order = self->order,
                           .is_ordered = self->is_ordered,
                           .n_timers = self->config->protocol->script != NULL ? ELECTOR_MAX_TIMERS
                                                                              : self->config->protocol->timers.length,
                           .patience = MIN_WAIT };
  self->nodes = g_new0 (Node, n);
  self->timers = g_new0 (Timer, (gsize) n * self->n_timers);
  self->flights = g_array_new (FALSE, TRUE, sizeof (guint32));
  self->crowds = g_array_new (FALSE, TRUE, sizeof (guint8));
  self->steps = g_array_new (FALSE, FALSE, sizeof (ElectorStoryStep));
  self->barriers = g_array_new (FALSE, FALSE, sizeof (ElectorStoryBarrier));
  g_array_set_clear_func (self->barriers, clear_barrier);
  self->standing = g_array_new (FALSE, FALSE, sizeof (guint));
  self->writes = g_array_new (FALSE, FALSE, sizeof (ElectorStoryWrite));
  first.time = start > 0 ? get_record (self, start)->time : 0;
  g_array_append_val (self->steps, first);
  if (start > 0)
    read_state (self);
  else if (self->config->protocol->has_log)
    elector_safety_init (&self->safety, self->config);
  for (guint i = 0; i < n; i++)
    {
      self->nodes[i].spans = g_array_new (FALSE, FALSE, sizeof (ElectorHistorySpan));
      add_span (&self->nodes[i], 0);
    }
}

/* A verdict is an event of its own, because time alone can bring it about. */
static guint
find_end (const ElectorStory *self, guint head, guint length)
{
  guint end = head + 1;

  while (end < length && !elector_record_is_head (get_record (self, end))
         && get_record (self, end)->kind != ELECTOR_RECORD_VERDICT)
    end++;
  return end;
}

static ElectorStory *
story_new (ElectorTrace *trace)
{
  ElectorStory *self = g_new0 (ElectorStory, 1);

  self->trace = trace;
  self->config = elector_trace_get_config (trace);
  self->lanes = g_new (guint16, self->config->n_nodes);
  self->order = g_new (ElectorNodeId, self->config->n_nodes);
  for (guint i = 0; i < self->config->n_nodes; i++)
    set_lane (self, elector_config_get_ring_node (self->config, i), i);
  self->is_ordered = elector_protocol_is_ring (self->config->protocol);
  return self;
}

const ElectorStory *
elector_story_get (ElectorTrace *trace, gboolean with_steps)
{
  ElectorStory *self = g_object_get_data (G_OBJECT (trace), "story");
  const ElectorHistory *history = elector_trace_get_history (trace);
  guint length = elector_trace_get_length (trace);

  if (self == NULL)
    {
      self = story_new (trace);
      g_object_set_data_full (G_OBJECT (trace), "story", self, free_story);
    }
  if (self->steps == NULL || (with_steps && !self->has_steps) || !elector_story_has_record (self, self->start))
    {
      self->has_steps |= with_steps;
      restart (self);
    }
  while (self->position < length)
    {
      guint head = self->position;

      self->position = find_end (self, head, length);
      read_event (self, history, head, self->position);
      if (order_lanes (self) && self->has_steps)
        restart (self);
    }
  return self;
}

/* --- What it knows --- */

/* A forgotten record reads as a start without nodes. */
gboolean
elector_story_has_record (const ElectorStory *self, guint position)
{
  return position >= elector_trace_get_first (self->trace) || get_record (self, position)->kind != ELECTOR_RECORD_START
         || get_record (self, position)->a > 0;
}

gboolean
elector_story_has_client (const ElectorStory *self)
{
  return self->has_client;
}

gboolean
elector_story_write_is_known_to_client (const ElectorStoryWrite *write)
{
  return write->kind != ELECTOR_STORY_WRITE_COMMITTED && write->kind != ELECTOR_STORY_WRITE_DISCARDED
         && write->kind != ELECTOR_STORY_WRITE_LOST;
}

ElectorStoryOutcome
elector_story_get_outcome (ElectorTrace *trace, const ElectorClientOperation *operation)
{
  gboolean is_deposed = FALSE;

  if (operation->ended == ELECTOR_NO_RECORD)
    return ELECTOR_STORY_WAITING;
  if (!operation->is_refused)
    return ELECTOR_STORY_ANSWERED;
  is_deposed = (guint8) elector_trace_get_record (trace, operation->ended)->code == ELECTOR_REFUSAL_DEPOSED;
  return is_deposed && !operation->is_read ? ELECTOR_STORY_UNCONFIRMED : ELECTOR_STORY_REFUSED;
}

guint
elector_story_get_lane (const ElectorStory *self, ElectorNodeId node)
{
  return self->lanes[node - 1];
}

ElectorNodeId
elector_story_get_node (const ElectorStory *self, guint lane)
{
  return self->order[lane];
}

static gconstpointer
get_items (const GArray *items, guint *n)
{
  *n = items->len;
  return items->data;
}

const ElectorStoryStep *
elector_story_get_steps (const ElectorStory *self, guint *n)
{
  return get_items (self->steps, n);
}

const ElectorHistorySpan *
elector_story_get_spans (const ElectorStory *self, ElectorNodeId node, guint *n)
{
  return get_items (self->nodes[node - 1].spans, n);
}

const ElectorStoryBarrier *
elector_story_get_barriers (const ElectorStory *self, guint *n)
{
  return get_items (self->barriers, n);
}

const ElectorStoryWrite *
elector_story_get_writes (const ElectorStory *self, guint *n)
{
  return get_items (self->writes, n);
}

const guint32 *
elector_story_get_flights (const ElectorStory *self, guint *n)
{
  return get_items (self->flights, n);
}

guint
elector_story_find_step (const ElectorStory *self, guint position)
{
  return ELECTOR_BISECT (i, 1, self->steps->len, get_step (self, i)->position <= position) - 1;
}

guint
elector_story_find_place (const ElectorStory *self, gint64 place)
{
  return ELECTOR_BISECT (i, 1, self->steps->len, get_step (self, i)->place <= place) - 1;
}

/* Returns the step after one. After the last step, it is where the run has got to: that creeps toward the shortest
 * step, and then toward the end of a wait, but stays before any step that can follow. In a run that is held no time
 * need pass, so it is far enough at once for the last step's words. */
static ElectorStoryStep
get_next (const ElectorStory *self, guint index)
{
  const ElectorStoryStep *last = get_step (self, index);
  ElectorStoryStep next = { .time = MAX (elector_trace_get_end (self->trace)->time, last->time),
                            .position = self->position,
                            .n_hidden = self->n_hidden };
  double share = (double) (next.time - last->time) / (double) self->patience;

  if (index + 1 < self->steps->len)
    return *get_step (self, index + 1);
  next.follows_wait = share > 1;
  next.place = last->place + SHORT_STEP / 2 + (gint64) (MIN (share, 1) * SHORT_STEP / 2);
  if (next.follows_wait)
    next.place += (gint64) ((double) (WAIT_STEP - SHORT_STEP) * MIN ((share - 1) / 2, 1));
  if (self->is_held)
    next.place = last->place + WAIT_STEP;
  return next;
}

ElectorTimerRun
elector_story_get_timer (const ElectorStory *self, const ElectorStoryStep *step)
{
  const ElectorRecord *record = get_record (self, step->position);
  ElectorTime due = step->timer_start + step->timer_length;

  return (ElectorTimerRun) { step->timer_start, due, step->time, record->node, record->detail, ELECTOR_TIMER_EXPIRED };
}

gboolean
elector_story_get_wait (const ElectorStory *self, guint index, ElectorStoryWait *wait)
{
  const ElectorStoryStep *step = get_step (self, index);
  ElectorStoryStep next = get_next (self, index);

  *wait =
      (ElectorStoryWait) { step->place + WAIT_LEAD, next.place - WAIT_TRAIL, next.time - step->time, next.n_hidden };
  return next.follows_wait;
}

gint64
elector_story_place_record (const ElectorStory *self, guint position)
{
  guint index = elector_story_find_step (self, position);
  const ElectorStoryStep *step = get_step (self, index);
  ElectorStoryStep next;
  double share = 0;

  if (position < step->end || position < step->position)
    return step->place;
  next = get_next (self, index);
  share = next.time > step->time
              ? (double) (get_record (self, position)->time - step->time) / (double) (next.time - step->time)
              : (double) (position - step->end) / MAX (next.position - step->end, 1);
  return step->place + (gint64) (MIN (share, 1) * (double) MAX (next.place - step->place - HIDDEN_LEAD, 0));
}

gint64
elector_story_place_moment (const ElectorStory *self, guint position, ElectorTime time)
{
  guint index = elector_story_find_step (self, MAX (position, 1) - 1);
  const ElectorStoryStep *step = get_step (self, index);
  ElectorStoryStep next = get_next (self, index);

  if (time <= step->time || next.time == step->time)
    return time > next.time && index + 1 == self->steps->len ? next.place : step->place;
  return step->place
         + (gint64) ((double) (next.place - step->place)
                     * MIN ((double) (time - step->time) / (double) (next.time - step->time), 1));
}

ElectorTime
elector_story_get_time (const ElectorStory *self, gint64 place)
{
  guint index = elector_story_find_place (self, place);
  const ElectorStoryStep *step = get_step (self, index);
  ElectorStoryStep next = get_next (self, index);
  double share = (double) (place - step->place) / (double) (next.place - step->place);

  return step->time + (ElectorTime) round (CLAMP (share, 0, 1) * (double) (next.time - step->time));
}
