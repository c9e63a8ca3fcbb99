/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "trace/history.h"

#include "base/text-template.h"
#include "base/units.h"
#include "core/node-text.h"
#include "trace/story.h"

#include <glib/gi18n-lib.h>

typedef struct
{
  ElectorStatus status;
  guint32 values[ELECTOR_MAX_VALUES]; /* only with replicas */
  GArray *spans; /* of ElectorHistorySpan, by time; the first is at 0 */
  guint32 first_new_write; /* of an old leader: the first write since a later term has had a leader; else 0 */
  gboolean has_accepted;   /* It has accepted such a write, which only a bug allows. */
} Node;

struct _ElectorHistory
{
  ElectorTrace *trace; /* borrowed: it owns this */
  guint position;      /* how many records have been looked at */

  Node *nodes; /* node i at [i - 1] */
  GArray *reigns; /* of ElectorHistoryReign, by time; the first is at 0 */
  GArray *marks;  /* of guint32: positions of what was done to the system from outside, and of the judge's verdicts */
  GArray *late;   /* of ElectorHistoryLate, by the end: messages that waited for a paused node */
  ElectorTime longest_flight; /* no message was meant to take longer so far */
  guint32 last_write;         /* the number of the client's latest write */
};

/* For the trace alone; everybody else asks elector_trace_get_history(). */
ElectorHistory *
elector_history_new (ElectorTrace *trace)
{
  ElectorHistory *self = g_new0 (ElectorHistory, 1);
  guint n = elector_trace_get_config (trace)->n_nodes;
  ElectorHistorySpan span = { .role = ELECTOR_ROLE_FOLLOWER, .condition = ELECTOR_CONDITION_UP };
  ElectorHistoryReign reign = { 0 };

  self->trace = trace;
  self->nodes = g_new0 (Node, n);
  for (guint i = 0; i < n; i++)
    {
      self->nodes[i].spans = g_array_new (FALSE, FALSE, sizeof (ElectorHistorySpan));
      g_array_append_val (self->nodes[i].spans, span);
    }
  self->reigns = g_array_new (FALSE, FALSE, sizeof (ElectorHistoryReign));
  g_array_append_val (self->reigns, reign);
  self->marks = g_array_new (FALSE, FALSE, sizeof (guint32));
  self->late = g_array_new (FALSE, FALSE, sizeof (ElectorHistoryLate));
  return self;
}

void
elector_history_free (ElectorHistory *self)
{
  for (guint i = 0; i < elector_trace_get_config (self->trace)->n_nodes; i++)
    g_array_unref (self->nodes[i].spans);
  g_free (self->nodes);
  g_array_unref (self->reigns);
  g_array_unref (self->marks);
  g_array_unref (self->late);
  g_free (self);
}

/* --- Learning from records --- */

/* What holds at the end of a microsecond is what counts: spans without duration are not kept. */
static void
add_span (Node *node, ElectorTime time)
{
  ElectorHistorySpan span = {
    .time = time,
    .term = node->status.term,
    .role = node->status.role,
    .condition = node->status.condition,
    .failed = node->status.failed,
  };
  GArray *spans = node->spans;

  if (g_array_index (spans, ElectorHistorySpan, spans->len - 1).time == time)
    g_array_set_size (spans, spans->len - 1);
  if (spans->len > 0)
    {
      const ElectorHistorySpan *last = &g_array_index (spans, ElectorHistorySpan, spans->len - 1);

      if (last->role == span.role && last->condition == span.condition && last->term == span.term
          && last->failed == span.failed)
        return;
    }
  g_array_append_val (spans, span);
}

/* A superseded leader that has accepted a new write counts as current. */
static gboolean
update_current (ElectorHistory *self, Node *node, gboolean is_current)
{
  if (elector_status_leads (&node->status) && !is_current)
    {
      if (node->first_new_write == 0)
        node->first_new_write = self->last_write + 1;
      return node->has_accepted;
    }
  node->first_new_write = 0;
  node->has_accepted = FALSE;
  return is_current;
}

/* Of several current leaders, a reign names the one with the lowest id. */
static void
add_reign (ElectorHistory *self, const ElectorRecord *record)
{
  ElectorHistoryReign *last = &g_array_index (self->reigns, ElectorHistoryReign, self->reigns->len - 1);
  ElectorHistoryReign reign = { .time = record->time, .position = self->position };
  const ElectorConfig *config = elector_trace_get_config (self->trace);
  ElectorTopology topology = ELECTOR_TOPOLOGY (config, NULL, self->nodes);
  ElectorNodeSet current = elector_topology_list_current_leaders (&topology);

  reign.n_leaders = (guint16) elector_topology_list_leaders (&topology).n;
  for (guint id = config->n_nodes; id > 0; id--)
    if (update_current (self, &self->nodes[id - 1], elector_node_set_has (&current, id)))
      {
        reign.leader = (ElectorNodeId) id;
        reign.term = self->nodes[id - 1].status.term;
        reign.n_current++;
      }
  if (reign.n_leaders == 0 && record->kind == ELECTOR_RECORD_PAUSE)
    reign.gap = ELECTOR_GAP_PAUSED;
  if (last->gap == ELECTOR_GAP_PAUSED
      && (record->node == last[-1].leader ? record->kind == ELECTOR_RECORD_CRASH : reign.n_leaders > 0))
    last->gap = ELECTOR_GAP_MIXED;
  if (last->leader != reign.leader || last->n_leaders != reign.n_leaders || last->n_current != reign.n_current
      || last->term != reign.term)
    g_array_append_val (self->reigns, reign);
}

static void
note_end (ElectorHistory *self, const ElectorRecord *record)
{
  const ElectorRecord *sent = elector_trace_get_record (self->trace, record->cause);
  ElectorTime taken = record->time - sent->time;
  ElectorHistoryLate late = { .sent = record->cause, .ended = self->position };

  if (taken != (ElectorTime) sent->b && taken != (ElectorTime) (sent->b / 2))
    g_array_append_val (self->late, late);
}

static void
note_accept (ElectorHistory *self, const ElectorRecord *record)
{
  Node *node = &self->nodes[record->node - 1];

  if (node->first_new_write == 0 || record->a < node->first_new_write || node->has_accepted)
    return;
  node->has_accepted = TRUE;
  add_reign (self, record);
}

static void
look_at (ElectorHistory *self, const ElectorRecord *record)
{
  switch ((int) record->kind)
    {
    case ELECTOR_RECORD_SEND:
    case ELECTOR_RECORD_DUPLICATE:
      self->longest_flight = MAX (self->longest_flight, (ElectorTime) record->b);
      return;
    case ELECTOR_RECORD_DELIVER:
    case ELECTOR_RECORD_DROP:
      note_end (self, record);
      return;
    case ELECTOR_RECORD_VALUE:
      if (elector_trace_get_config (self->trace)->protocol->read_replicas == NULL)
        return;
      self->nodes[record->node - 1].values[record->detail] = record->a;
      add_reign (self, record);
      return;
    case ELECTOR_RECORD_WRITE:
      self->last_write = record->a;
      break;
    case ELECTOR_RECORD_ACCEPT:
      note_accept (self, record);
      break;
    default:
      break;
    }
  if (record->kind == ELECTOR_RECORD_VERDICT || (elector_record_is_fault (record) && elector_record_is_head (record)))
    g_array_append_val (self->marks, self->position);
  if (record->node != ELECTOR_NO_NODE && record->node <= elector_trace_get_config (self->trace)->n_nodes)
    {
      Node *node = &self->nodes[record->node - 1];
      gboolean led = node->status.role == ELECTOR_ROLE_LEADER;

      if (!elector_status_fold (&node->status, record))
        return;
      add_span (node, record->time);
      if (led || elector_status_leads (&node->status))
        add_reign (self, record);
    }
}

void
elector_history_update (ElectorHistory *self)
{
  guint length = elector_trace_get_length (self->trace);

  for (; self->position < length; self->position++)
    look_at (self, elector_trace_get_record (self->trace, self->position));
}

/* --- What it knows --- */

static gpointer
get_rows (GArray *rows, guint *n)
{
  if (n != NULL)
    *n = rows->len;
  return rows->data;
}

/* What a node was: at least one, by time, the first at 0. Borrowed, valid until the next update, like all that follows;
 * each n may be NULL. */
const ElectorHistorySpan *
elector_history_get_spans (const ElectorHistory *self, ElectorNodeId node, guint *n)
{
  return get_rows (self->nodes[node - 1].spans, n);
}

const ElectorHistoryReign *
elector_history_get_reigns (const ElectorHistory *self, guint *n)
{
  return get_rows (self->reigns, n);
}

const guint32 *
elector_history_get_marks (const ElectorHistory *self, guint *n)
{
  return get_rows (self->marks, n);
}

const ElectorHistoryLate *
elector_history_get_late (const ElectorHistory *self, guint *n)
{
  return get_rows (self->late, n);
}

/* Which row holds at time, 0 or later: spans and reigns begin with the time from which they hold. */
static guint
find_row (const GArray *rows, gsize size, ElectorTime time)
{
  return ELECTOR_BISECT (i, 1, rows->len, *(const ElectorTime *) (gpointer) (rows->data + i * size) <= time) - 1;
}

guint
elector_history_find_span (const ElectorHistory *self, ElectorNodeId node, ElectorTime time)
{
  return find_row (self->nodes[node - 1].spans, sizeof (ElectorHistorySpan), time);
}

guint
elector_history_find_reign (const ElectorHistory *self, ElectorTime time)
{
  return find_row (self->reigns, sizeof (ElectorHistoryReign), time);
}

ElectorTime
elector_history_get_longest_flight (const ElectorHistory *self)
{
  return self->longest_flight;
}

ElectorTrace *
elector_history_get_trace (const ElectorHistory *self)
{
  return self->trace;
}

/* The last record of one of the kinds that is about the node, at from or later and before to; or NONE. */
guint
elector_history_find_last (const ElectorHistory *self, guint from, guint to, guint64 kinds, ElectorNodeId node)
{
  while (to-- > MAX (from, elector_trace_get_first (self->trace)))
    {
      const ElectorRecord *record = elector_trace_get_record (self->trace, to);

      if ((kinds >> record->kind & 1) != 0 && record->node == node)
        return to;
    }
  return ELECTOR_NO_RECORD;
}

/* --- Two leaders --- */

/* Finds the reign with two leaders at time, or else the longest one before it. *end is ELECTOR_NEVER for the former. */
static const ElectorHistoryReign *
find_two_leaders (const ElectorHistory *self, ElectorTime time, ElectorTime *end)
{
  guint n, current = elector_history_find_reign (self, time);
  const ElectorHistoryReign *reigns = elector_history_get_reigns (self, &n), *found = NULL;
  ElectorTime longest = 0;

  *end = ELECTOR_NEVER;
  if (current < n && reigns[current].n_leaders == 2)
    return &reigns[current];
  for (guint i = 0; i < current && i + 1 < n; i++)
    if (reigns[i].n_leaders == 2 && reigns[i + 1].time - reigns[i].time > longest)
      {
        found = &reigns[i];
        *end = reigns[i + 1].time;
        longest = *end - found->time;
      }
  return found;
}

/* Finds the first two nodes that lead at time, and what they are. Returns whether there are two. */
static gboolean
find_leader_pair (const ElectorHistory *self, ElectorTime time, ElectorNodeId nodes[2], ElectorStatus statuses[2])
{
  guint n_found = 0;

  for (guint node = 1; node <= elector_trace_get_config (self->trace)->n_nodes && n_found < 2; node++)
    {
      guint n, i = elector_history_find_span (self, (ElectorNodeId) node, time);
      const ElectorHistorySpan *spans = elector_history_get_spans (self, (ElectorNodeId) node, &n);

      if (i < n && spans[i].role == ELECTOR_ROLE_LEADER && spans[i].condition == ELECTOR_CONDITION_UP)
        {
          nodes[n_found] = (ElectorNodeId) node;
          statuses[n_found++] = (ElectorStatus) { .term = spans[i].term, .role = ELECTOR_ROLE_LEADER };
        }
    }
  return n_found == 2;
}

/* Whether it is certain that a leader can commit nothing beside another. What a user's program declares is no proof. */
static gboolean
is_powerless (const ElectorConfig *config, const ElectorStatus *leader, const ElectorStatus *other)
{
  return config->protocol->script == NULL
         && elector_config_get_promise (config, ELECTOR_PROPERTY_WRITES)->kind == ELECTOR_PROMISE_ALWAYS
         && elector_status_is_superseded (leader, config, other->term);
}

static gboolean
has_accepted (const ElectorHistory *self, ElectorNodeId node, guint from, guint to)
{
  return elector_history_find_last (self, from, to, ELECTOR_RECORD_KINDS (ACCEPT, ACCEPT), node) != ELECTOR_NO_RECORD;
}

/* Says what two leaders mean for writes: those in state, or else those that led together for longest before it.
 * Returns NULL if there were none, or if neither the algorithm nor the trace tells. Translated. */
char *
elector_history_format_two_leaders (const ElectorHistory *self, const ElectorState *state)
{
  ElectorTime end;
  const ElectorHistoryReign *reign = find_two_leaders (self, state->time, &end);
  g_autofree char *from = NULL, *to = NULL, *period = NULL;
  const char *names[2];
  ElectorNodeId nodes[2];
  ElectorStatus statuses[2];
  guint old, last;

  if (reign == NULL || !find_leader_pair (self, reign->time, nodes, statuses))
    return NULL;
  for (guint i = 0; i < 2; i++)
    names[i] = elector_config_name_node (state->config, nodes[i]);
  from = elector_format_seconds (reign->time);
  to = elector_format_seconds (MIN (end, state->time));
  period = elector_format_bounds (from, to);
  old = elector_status_is_old_leader (&statuses[1], statuses[0].term);
  if (is_powerless (state->config, &statuses[old], &statuses[1 - old]))
    return end == ELECTOR_NEVER
             ? g_strdup_printf (_("Node %s is an old leader, and cannot commit new writes."), names[old])
             /* Translators: a node, and a period of time */
             : g_strdup_printf (_("Node %s was an old leader (%s), and could not commit new writes."),
                                names[old], period);
  last = end == ELECTOR_NEVER ? elector_trace_find_time (self->trace, state->time) : reign[1].position;
  if (state->client.accepted == 0 || !has_accepted (self, nodes[0], reign->position, last)
      || !has_accepted (self, nodes[1], reign->position, last))
    return NULL;
  return end == ELECTOR_NEVER
           ? g_strdup_printf (_("Two leaders, and both accept writes: nodes %s and %s."), names[0], names[1])
           /* Translators: a period of time, and two nodes */
           : g_strdup_printf (_("Two leaders (%s), and both accepted writes: nodes %s and %s."), period, names[0],
                              names[1]);
}

/* --- Messages --- */

static guint
find_end_at (const ElectorHistory *self, guint sent, ElectorTime time)
{
  guint length = elector_trace_get_length (self->trace);

  for (guint i = MAX (sent, elector_trace_find_time (self->trace, time - 1)); i < length; i++)
    {
      const ElectorRecord *record = elector_trace_get_record (self->trace, i);

      if (record->time > time)
        break;
      if ((record->kind == ELECTOR_RECORD_DELIVER || record->kind == ELECTOR_RECORD_DROP) && record->cause == sent)
        return i;
    }
  return ELECTOR_NO_RECORD;
}

/* Where a message ended that was sent at position sent: its DELIVER or DROP; NONE: it is still on its way. */
guint
elector_history_find_end (const ElectorHistory *self, guint sent)
{
  const ElectorRecord *record = elector_trace_get_record (self->trace, sent);
  guint end = find_end_at (self, sent, record->time + record->b);

  if (end == ELECTOR_NO_RECORD)
    end = find_end_at (self, sent, record->time + record->b / 2);
  for (guint i = self->late->len; i > 0 && end == ELECTOR_NO_RECORD; i--)
    {
      const ElectorHistoryLate *late = &g_array_index (self->late, ElectorHistoryLate, i - 1);

      if (late->ended < sent) /* and so did all before it */
        break;
      if (late->sent == sent)
        end = late->ended;
    }
  return end;
}

/* The message that let the event happen in which the record at position was made, or NONE. */
guint
elector_history_find_sent (const ElectorHistory *self, guint position)
{
  const ElectorRecord *record = elector_trace_get_record (self->trace, position);

  if (record->kind != ELECTOR_RECORD_DELIVER)
    record = elector_trace_get_record (self->trace, record->cause);
  return record->kind == ELECTOR_RECORD_DELIVER ? record->cause : ELECTOR_NO_RECORD;
}

/* Adds the messages (guint32) without which this one would not have been sent, back to an event that no message caused;
 * the nearest first, and none when positions has capacity already. */
void
elector_history_add_causes (const ElectorHistory *self, guint sent, GArray *positions, guint capacity)
{
  guint32 cause = elector_history_find_sent (self, sent);

  while (cause != ELECTOR_NO_RECORD && positions->len < capacity)
    {
      g_array_append_val (positions, cause);
      cause = elector_history_find_sent (self, cause);
    }
}

/* Adds the messages (guint32) that were sent because this one arrived, then those that were sent because of these, and
 * so on; none when positions has capacity already. */
void
elector_history_add_effects (const ElectorHistory *self, guint sent, GArray *positions, guint capacity)
{
  guint next = positions->len, length = elector_trace_get_length (self->trace);

  for (;;)
    {
      guint end = elector_history_find_end (self, sent);

      for (guint32 i = end; i < length && positions->len < capacity; i++)
        {
          const ElectorRecord *record = elector_trace_get_record (self->trace, i);

          if (i > end && elector_record_is_head (record))
            break;
          if ((record->kind == ELECTOR_RECORD_SEND || record->kind == ELECTOR_RECORD_DUPLICATE)
              && record->cause == end)
            g_array_append_val (positions, i);
        }
      if (next == positions->len)
        return;
      sent = g_array_index (positions, guint32, next++);
    }
}

/* A message's way in words, translated: "OK from node 3 to node 1, sent at 0:02.010, arrived at 0:02.060". */
char *
elector_history_format_message (const ElectorHistory *self, guint sent)
{
  static const char *const drops[ELECTOR_N_DROPS] = {
    /* Translators: a message, two nodes, two times; likewise in all that begins like this */
    [ELECTOR_DROP_CRASHED] = N_("%s from node %s to node %s, sent at %s: the node was down at %s"),
    [ELECTOR_DROP_CUT] = N_("%s from node %s to node %s, sent at %s, dropped at a cut link at %s"),
    [ELECTOR_DROP_LOST] = N_("%s from node %s to node %s, sent at %s, lost at %s"),
    [ELECTOR_DROP_TAKEN] = N_("%s from node %s to node %s, sent at %s, lost at %s"),
  };
  const ElectorRecord *record = elector_trace_get_record (self->trace, sent);
  const ElectorConfig *config = elector_trace_get_config (self->trace);
  guint length = elector_trace_get_length (self->trace), position = elector_history_find_end (self, sent);
  const ElectorRecord *content = elector_trace_get_record (self->trace, MIN (sent + 1, length - 1));
  gboolean has_more = content->kind == ELECTOR_RECORD_CONTENT;
  const ElectorRecord *next = elector_trace_get_record (self->trace, MIN (sent + 2, length - 1));
  const ElectorRecord extra = has_more && next->kind == ELECTOR_RECORD_EXTRA ? *next : (ElectorRecord) { 0 };
  const guint32 values[] = { record->c, has_more ? content->b : 0, has_more ? content->c : 0, extra.a, extra.b, extra.c };
  g_autofree char *id = elector_story_format_message (self->trace, sent, values, G_N_ELEMENTS (values));
  g_autofree char *from = elector_format_seconds (record->time), *to = NULL;
  const char *text = N_("%s from node %s to node %s, sent at %s, in flight");

  if (position != ELECTOR_NO_RECORD)
    {
      const ElectorRecord *end = elector_trace_get_record (self->trace, position);

      to = elector_format_seconds (end->time);
      text = end->kind == ELECTOR_RECORD_DELIVER ? N_("%s from node %s to node %s, sent at %s, arrived at %s")
                                                 : drops[end->code];
    }
  return g_strdup_printf (elector_translate_format ("%s%s%s%s%s", text), id,
                          elector_config_name_node (config, record->node),
                          elector_config_name_node (config, record->peer), from, to);
}
