/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "diagnosis/losses.h"

#include "protocols/raft.h"

/* What belongs together happens within this time. */
#define AT_ONCE ELECTOR_SEC

/* In election timeouts: while nobody leads, there is an election at least so often. */
#define PAUSE_MAX 4

typedef struct
{
  ElectorTrace *trace;
  GArray *losses;
  ElectorStatus *nodes;     /* by id */
  ElectorTime *away_since;  /* by id: its first election since somebody last won one, or NEVER */
  ElectorNodeId leader;     /* whom the others follow, as far as anybody knows */
  ElectorNodeId old;        /* who led before and has not noticed yet, or 0 */
  guint old_loss;           /* which loss that was */
  ElectorTime led_since;    /* when anybody last won an election */
  ElectorTime patience;     /* for how long the nodes wait for a leader, at least */
  ElectorTime missed_since; /* the first one of elections that followed one another, or NEVER */
  ElectorTime tried;        /* when the last one began */
  gboolean hands_over;
  const ElectorRecord *head;
  guint position; /* of the head */
} Finder;

static ElectorLoss *
get_last (Finder *self)
{
  return self->losses->len > 0 ? &g_array_index (self->losses, ElectorLoss, self->losses->len - 1) : NULL;
}

static ElectorLoss *
add_loss (Finder *self, ElectorLossCause cause)
{
  ElectorLoss loss = { .cause = cause, .time = self->head->time, .until = ELECTOR_NEVER, .position = self->position,
                       .leader = self->leader, .away_since = ELECTOR_NEVER };

  g_array_append_val (self->losses, loss);
  self->leader = ELECTOR_NO_NODE;
  return get_last (self);
}

/* The leader itself shows that it leads no longer. */
static void
note_end (Finder *self)
{
  const ElectorRecord *head = self->head;
  ElectorLoss *loss;

  if (head->kind == ELECTOR_RECORD_CRASH)
    add_loss (self, ELECTOR_LOSS_STOPPED);
  else if (head->kind == ELECTOR_RECORD_PAUSE)
    add_loss (self, ELECTOR_LOSS_SILENT);
  else if (head->kind == ELECTOR_RECORD_TIMER && head->detail == RAFT_TIMER_QUORUM)
    add_loss (self, ELECTOR_LOSS_ALONE);
  else if (self->hands_over)
    add_loss (self, ELECTOR_LOSS_HANDED_OVER);
  else if (head->kind == ELECTOR_RECORD_DELIVER)
    {
      loss = add_loss (self, ELECTOR_LOSS_DEPOSED);
      loss->by = head->peer;
      loss->away_since = self->away_since[head->peer];
    }
  else
    add_loss (self, ELECTOR_LOSS_UNKNOWN);
}

/* When the elections began that are still going on, or now. */
static ElectorTime
find_missed (const Finder *self)
{
  gboolean goes_on = self->missed_since != ELECTOR_NEVER
                     && self->head->time - self->tried <= PAUSE_MAX * self->patience;

  return goes_on ? self->missed_since : self->head->time;
}

static void
note_new_leader (Finder *self, ElectorNodeId node)
{
  ElectorLoss *loss = get_last (self);

  if (self->leader != ELECTOR_NO_NODE && self->leader != node)
    {
      ElectorNodeId old = self->leader;

      loss = add_loss (self, self->hands_over ? ELECTOR_LOSS_HANDED_OVER : ELECTOR_LOSS_SILENT);
      if (loss->cause == ELECTOR_LOSS_SILENT)
        loss->time = MAX (find_missed (self) - self->patience, self->led_since);
      self->old = old;
      self->old_loss = self->losses->len - 1;
    }
  if (loss != NULL && loss->until == ELECTOR_NEVER)
    {
      loss->until = self->head->time;
      if (loss->by == ELECTOR_NO_NODE)
        loss->by = node;
    }
  self->leader = node;
  self->led_since = self->head->time;
  self->hands_over = FALSE;
  self->missed_since = ELECTOR_NEVER;
  for (guint i = 1; i <= elector_trace_get_config (self->trace)->n_nodes; i++)
    self->away_since[i] = ELECTOR_NEVER;
}

/* The old leader shows what it was doing while the others chose a new one. One that is cut off notices it like them. */
static void
look_at_old (Finder *self)
{
  ElectorLoss *loss;

  if (self->old == ELECTOR_NO_NODE || self->head->node != self->old)
    return;
  loss = &g_array_index (self->losses, ElectorLoss, self->old_loss);
  if (self->head->time <= loss->until)
    return;
  if (loss->cause == ELECTOR_LOSS_SILENT && self->head->kind == ELECTOR_RECORD_TIMER
      && self->head->detail != RAFT_TIMER_LEASE && self->head->time <= loss->time + 2 * self->patience)
    loss->cause = ELECTOR_LOSS_CUT_OFF;
  else if (loss->cause == ELECTOR_LOSS_SILENT && self->head->kind == ELECTOR_RECORD_CRASH)
    loss->cause = ELECTOR_LOSS_STOPPED;
  self->old = ELECTOR_NO_NODE;
}

static void
note_step (Finder *self, const ElectorRecord *record)
{
  ElectorLoss *loss = get_last (self);

  if (record->code == RAFT_STEP_TRANSFER || record->code == RAFT_STEP_TIMEOUT_NOW)
    self->hands_over = TRUE;
  if (record->code == RAFT_STEP_TRANSFER && loss != NULL && loss->cause == ELECTOR_LOSS_UNKNOWN
      && loss->leader == record->node && record->time - loss->time < AT_ONCE)
    loss->cause = ELECTOR_LOSS_HANDED_OVER; /* some step down first, and name their successor then */
  else if (record->code == RAFT_STEP_START_ELECTION || record->code == RAFT_STEP_ASK_PRE_VOTES)
    {
      self->away_since[record->node] = MIN (self->away_since[record->node], record->time);
      self->missed_since = find_missed (self);
      self->tried = record->time;
    }
}

/* While nobody leads: whether anybody could. */
static void
note_missing (Finder *self)
{
  guint n = elector_trace_get_config (self->trace)->n_nodes, n_up = 0;
  ElectorLoss *loss = get_last (self);
  guint64 down = 0;

  if (loss == NULL || loss->until != ELECTOR_NEVER)
    return;
  for (guint i = 1; i <= n; i++)
    if (elector_status_is_up (&self->nodes[i]))
      n_up++;
    else if (i <= 64)
      down |= G_GUINT64_CONSTANT (1) << (i - 1);
  if (n_up > n / 2)
    return;
  loss->cause = ELECTOR_LOSS_TOO_FEW;
  loss->down |= down;
}

/* Each time that the leader was lost: of ElectorLoss. Call between events. */
GArray *
elector_losses_find (ElectorTrace *trace)
{
  guint n = elector_trace_get_config (trace)->n_nodes, length = elector_trace_get_length (trace);
  Finder self = { .trace = trace, .missed_since = ELECTOR_NEVER,
                  .patience = elector_trace_get_config (trace)->parameters[RAFT_PARAMETER_ELECTION_TIMEOUT].low };

  self.losses = g_array_new (FALSE, FALSE, sizeof (ElectorLoss));
  self.nodes = g_new0 (ElectorStatus, n + 1);
  self.away_since = g_new (ElectorTime, n + 1);
  for (guint i = 0; i <= n; i++)
    self.away_since[i] = ELECTOR_NEVER;
  for (guint i = elector_trace_get_first (trace); i < length; i++)
    {
      const ElectorRecord *record = elector_trace_get_record (trace, i);
      ElectorStatus before = self.nodes[record->node];

      if (elector_record_is_head (record))
        {
          self.head = record;
          self.position = i;
          look_at_old (&self);
        }
      if (record->kind == ELECTOR_RECORD_STEP)
        note_step (&self, record);
      if (record->node == ELECTOR_NO_NODE || !elector_status_fold (&self.nodes[record->node], record))
        continue;
      if (elector_status_leads (&self.nodes[record->node]) && !elector_status_leads (&before)
          && (self.leader == ELECTOR_NO_NODE || before.term >= self.nodes[self.leader].term)) /* no old one awakes */
        note_new_leader (&self, record->node);
      else if (elector_status_leads (&before) && !elector_status_leads (&self.nodes[record->node])
               && record->node == self.leader)
        note_end (&self);
      note_missing (&self);
    }
  g_free (self.nodes);
  g_free (self.away_since);
  return self.losses;
}

/* For how long nobody led, as far as the trace tells. */
ElectorTime
elector_loss_get_length (const ElectorLoss *self, ElectorTrace *trace)
{
  return MIN (self->until, elector_trace_get_end (trace)->time) - self->time;
}

/* When one sees best how it came: halfway between where the message that decided was sent and where it arrived. */
ElectorTime
elector_loss_get_moment (const ElectorLoss *self, ElectorTrace *trace)
{
  const ElectorRecord *head = elector_trace_get_record (trace, self->position);

  if (head->kind != ELECTOR_RECORD_DELIVER)
    return head->time;
  return head->time - (head->time - elector_trace_get_record (trace, head->cause)->time) / 2;
}

/* From a wish to the fall of the old leader. Who is told to end may wait for the others before. */
#define PURPOSE_MAX (15 * ELECTOR_SEC)

/* Some lines have whole seconds only, and seem to come before their reason. */
#define ROUNDING ELECTOR_SEC

/* Some reasons stand in the logs alone: who deposed a leader because it was meant to lead did so on purpose, and a
 * leader may be asked to resign, or told to end. */
static void
find_purposes (ElectorClusterLog *self, GArray *losses)
{
  for (guint i = 0; i < losses->len; i++)
    {
      ElectorLoss *loss = &g_array_index (losses, ElectorLoss, i);

      for (guint j = 0; j < self->moments->len; j++)
        {
          const ElectorLogMoment *moment = self->moments->pdata[j];

          if (moment->time > loss->time + ROUNDING || moment->time < loss->time - PURPOSE_MAX)
            continue;
          if ((loss->cause == ELECTOR_LOSS_DEPOSED || loss->cause == ELECTOR_LOSS_SILENT) && moment->node == loss->by
              && (moment->flags & ELECTOR_LOG_IS_WANTED) != 0)
            loss->cause = ELECTOR_LOSS_TAKEN_OVER;
          else if (moment->node != loss->leader || moment->kind != ELECTOR_LOG_HAND_OVER
                   || loss->cause == ELECTOR_LOSS_TOO_FEW)
            continue;
          else if ((moment->flags & ELECTOR_LOG_IS_ENDING) != 0)
            loss->cause = ELECTOR_LOSS_SHUT_DOWN;
          else if (loss->cause == ELECTOR_LOSS_UNKNOWN)
            loss->cause = ELECTOR_LOSS_HANDED_OVER;
        }
    }
}

/* Who shuts down everything has lost no leader. Of members without a log nobody knows whether they are down, too. */
static gboolean
is_shut_down (ElectorClusterLog *self)
{
  for (guint i = 0; i < self->members->len; i++)
    if (g_array_index (self->members, ElectorLogMember, i).file >= 0
        && elector_status_is_up (&elector_trace_get_end (self->trace)->nodes[i].status))
      return FALSE;
  return TRUE;
}

/* Returns the ElectorLoss array of a log, which is computed on first use and owned by the log. */
GArray *
elector_losses_get (ElectorClusterLog *log)
{
  GArray *losses = g_object_get_data (G_OBJECT (log), "losses");

  if (losses != NULL)
    return losses;
  losses = elector_losses_find (log->trace);
  find_purposes (log, losses);
  if (losses->len > 0 && is_shut_down (log)
      && g_array_index (losses, ElectorLoss, losses->len - 1).until == ELECTOR_NEVER)
    g_array_set_size (losses, losses->len - 1);
  g_object_set_data_full (G_OBJECT (log), "losses", losses, (GDestroyNotify) g_array_unref);
  return losses;
}
