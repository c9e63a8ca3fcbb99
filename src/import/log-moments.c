/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "import/elector-cluster-log.h"

/* Lines of one member that are so close are one moment, if one can have led to the other. */
#define MOMENT_MAX (20 * ELECTOR_MSEC)

/* The least time between a message's departure and its arrival. */
#define FLIGHT_MIN (50 * ELECTOR_USEC)

/* What is said to have taken longer was said again meanwhile, like the heartbeats of a leader. */
#define FLIGHT_MAX (5 * ELECTOR_SEC)

/* Times in logs are rounded. */
#define ROUNDING (2 * ELECTOR_MSEC)

/* When a message was sent of which no log says so. */
#define FLIGHT_GUESS ELECTOR_MSEC

/* So many messages can hang on one another at the same time: a question, its answer, a crown, what follows. */
#define ORDER_PASSES 12

static ElectorLogFile *
get_file (const ElectorClusterLog *self, guint i)
{
  return self->files->pdata[i];
}

const ElectorLogEvent *
elector_cluster_log_get_event (const ElectorClusterLog *self, const ElectorLogMoment *moment, guint i)
{
  return &g_array_index (get_file (self, moment->file)->events, ElectorLogEvent, moment->first + i);
}

/* --- Moments --- */

static gboolean
comes_by_message (guint kind)
{
  return kind == ELECTOR_LOG_ANSWER || kind == ELECTOR_LOG_VOTE || kind == ELECTOR_LOG_NEWER
         || kind == ELECTOR_LOG_LEADER || kind == ELECTOR_LOG_TAKE_OVER;
}

/* Whether the event belongs to the moment that the lines before it began. */
static gboolean
continues (const ElectorLogMoment *moment, const ElectorLogEvent *event, ElectorNodeId node, ElectorNodeId peer)
{
  gboolean same_peer = moment->kind == ELECTOR_LOG_NEWER && moment->peer == peer;

  if (moment->node != node || event->time > moment->time + MOMENT_MAX)
    return FALSE;
  switch ((ElectorLogEventKind) event->kind)
    {
    case ELECTOR_LOG_ROLE:
    case ELECTOR_LOG_LOST:
      return TRUE;
    case ELECTOR_LOG_LEADER:
      return peer == node || same_peer || moment->kind == ELECTOR_LOG_ROLE;
    case ELECTOR_LOG_ANSWER:
      return same_peer;
    case ELECTOR_LOG_START:
      return moment->kind == ELECTOR_LOG_ROLE;
    default:
      return FALSE;
    }
}

static ElectorLogMoment *
add_moment (ElectorClusterLog *self, guint file, guint first, ElectorNodeId node, ElectorTime time)
{
  ElectorLogMoment *moment = g_new0 (ElectorLogMoment, 1);

  *moment = (ElectorLogMoment) { .time = time, .node = node, .file = (guint16) file, .first = first,
                                 .kind = ELECTOR_LOG_ROLE };
  g_ptr_array_add (self->moments, moment);
  return moment;
}

/* The event decides what brought the moment about, unless another one has. */
static void
note_cause (ElectorLogMoment *moment, const ElectorLogEvent *event, ElectorNodeId peer)
{
  gboolean is_own = event->kind == ELECTOR_LOG_LEADER && peer == moment->node;

  if (event->kind == ELECTOR_LOG_ROLE || event->kind == ELECTOR_LOG_LOST || is_own
      || (moment->kind != ELECTOR_LOG_ROLE && event->kind != ELECTOR_LOG_ANSWER))
    return;
  moment->kind = event->kind;
  moment->peer = peer;
  moment->flags = event->flags;
  moment->term = event->term;
}

static void
find_in_file (ElectorClusterLog *self, guint index)
{
  const ElectorLogFile *file = get_file (self, index);
  ElectorLogMoment *moment = NULL;

  for (guint i = 0; i < file->events->len; i++)
    {
      const ElectorLogEvent *event = &g_array_index (file->events, ElectorLogEvent, i);
      ElectorNodeId node = event->node != 0 ? self->nodes[event->node] : file->writer;
      ElectorNodeId peer = event->peer != 0 ? self->nodes[event->peer] : ELECTOR_NO_NODE;

      self->has_pre_vote |= (event->flags & ELECTOR_LOG_IS_ASKING) != 0;
      if (event->kind == ELECTOR_LOG_MEMBER || (comes_by_message (event->kind) && peer == node
                                                && event->kind != ELECTOR_LOG_LEADER))
        continue; /* a vote for oneself is no message */
      if (moment == NULL || !continues (moment, event, node, peer))
        moment = add_moment (self, index, i, node, event->time);
      note_cause (moment, event, peer);
      moment->n_events = i + 1 - moment->first;
    }
}

/* --- Messages --- */

/* What a moment can be for others: the key under which they look for it. */
typedef enum
{
  SENT_PRE_REQUEST,
  SENT_REQUEST,
  SENT_PRE_ANSWER,
  SENT_ANSWER,
  SENT_CROWN,
  SENT_TERM,
  SENT_ORDER,
} Sent;

static gint64
make_key (Sent what, ElectorNodeId from, ElectorNodeId to, guint32 term)
{
  return (gint64) what << 56 | (gint64) from << 44 | (gint64) to << 32 | term;
}

/* The first one keeps the key. */
static void
offer_key (GHashTable *offers, gint64 key, ElectorLogMoment *moment)
{
  if (!g_hash_table_contains (offers, &key))
    g_hash_table_insert (offers, g_memdup2 (&key, sizeof key), moment);
}

/* To whoever knows the sender, and to whoever does not. */
static void
offer (GHashTable *offers, Sent what, ElectorLogMoment *moment, ElectorNodeId to, guint32 term)
{
  offer_key (offers, make_key (what, moment->node, to, term), moment);
  offer_key (offers, make_key (what, 0, 0, term), moment);
}

static void
offer_moment (ElectorClusterLog *self, GHashTable *offers, ElectorLogMoment *moment)
{
  gboolean is_pre = (moment->flags & ELECTOR_LOG_IS_PRE) != 0;

  if (moment->kind == ELECTOR_LOG_ANSWER)
    offer (offers, is_pre ? SENT_PRE_ANSWER : SENT_ANSWER, moment, moment->peer, moment->term);
  else if (moment->kind == ELECTOR_LOG_HAND_OVER)
    offer (offers, SENT_ORDER, moment, moment->peer, 0);
  for (guint i = 0; i < moment->n_events; i++)
    {
      const ElectorLogEvent *event = elector_cluster_log_get_event (self, moment, i);

      if (event->kind != ELECTOR_LOG_ROLE)
        continue;
      offer (offers, SENT_TERM, moment, 0, event->term);
      if ((event->flags & ELECTOR_LOG_IS_ASKING) != 0)
        offer (offers, SENT_PRE_REQUEST, moment, 0, event->term);
      else if ((event->flags & ELECTOR_LOG_IS_CANDIDATE) != 0)
        offer (offers, SENT_REQUEST, moment, 0, event->term);
      else if ((event->flags & ELECTOR_LOG_IS_LEADER) != 0)
        offer (offers, SENT_CROWN, moment, 0, event->term);
    }
}

/* When what brought the moment about was sent, or NULL. */
static ElectorLogMoment *
find_sent (GHashTable *offers, const ElectorLogMoment *moment)
{
  gboolean is_pre = (moment->flags & ELECTOR_LOG_IS_PRE) != 0;
  gint64 key;

  switch ((ElectorLogEventKind) moment->kind)
    {
    case ELECTOR_LOG_ANSWER:
      key = make_key (is_pre ? SENT_PRE_REQUEST : SENT_REQUEST, moment->peer, 0, moment->term);
      break;
    case ELECTOR_LOG_VOTE:
      key = make_key (is_pre ? SENT_PRE_ANSWER : SENT_ANSWER, moment->peer, moment->node, moment->term);
      break;
    case ELECTOR_LOG_LEADER:
      key = make_key (SENT_CROWN, moment->peer, 0, moment->term);
      break;
    case ELECTOR_LOG_NEWER:
      key = make_key (SENT_TERM, moment->peer, 0, moment->term);
      break;
    case ELECTOR_LOG_TAKE_OVER:
      key = make_key (SENT_ORDER, moment->peer, moment->node, 0);
      break;
    default:
      return NULL;
    }
  return g_hash_table_lookup (offers, &key);
}

/* Some lines do not name the other member. It was the first one of that term. */
static void
find_peer (GHashTable *offers, ElectorLogMoment *moment)
{
  gboolean is_pre = (moment->flags & ELECTOR_LOG_IS_PRE) != 0;
  Sent what = moment->kind == ELECTOR_LOG_NEWER ? SENT_TERM : is_pre ? SENT_PRE_REQUEST : SENT_REQUEST;
  gint64 key = make_key (what, 0, 0, moment->term);
  const ElectorLogMoment *first = g_hash_table_lookup (offers, &key);

  if (first != NULL && first->node != moment->node)
    moment->peer = first->node;
  else
    moment->kind = ELECTOR_LOG_ROLE;
}

static void
match_messages (ElectorClusterLog *self, GHashTable *offers)
{
  for (guint i = 0; i < self->moments->len; i++)
    offer_moment (self, offers, self->moments->pdata[i]);
  for (guint i = 0; i < self->moments->len; i++)
    {
      ElectorLogMoment *moment = self->moments->pdata[i];

      if (moment->peer == ELECTOR_NO_NODE && comes_by_message (moment->kind))
        find_peer (offers, moment);
      moment->sent = find_sent (offers, moment);
    }
}

/* --- Clocks --- */

/* How far the clock of file b is ahead of that of a: at most by most[a * n + b], and so at least by -most[b * n + a].
 * That is what a message from a to b says: it took no less than no time. */
static void
compare_clocks (const ElectorClusterLog *self, ElectorTime *most)
{
  guint n = self->files->len;

  for (guint i = 0; i < n * n; i++)
    most[i] = ELECTOR_NEVER;
  for (guint i = 0; i < self->moments->len; i++)
    {
      const ElectorLogMoment *moment = self->moments->pdata[i], *sent = moment->sent;
      ElectorTime difference;

      if (sent == NULL || sent->file == moment->file)
        continue;
      difference = moment->time - sent->time + ROUNDING + get_file (self, sent->file)->resolution
                   + get_file (self, moment->file)->resolution;
      most[sent->file * n + moment->file] = MIN (most[sent->file * n + moment->file], difference);
    }
}

/* What is most likely: nothing if it is possible, or else the middle. */
static ElectorTime
guess_gap (ElectorTime low, ElectorTime high)
{
  if (low <= 0 && high >= 0)
    return 0;
  if (low == -ELECTOR_NEVER || high == ELECTOR_NEVER)
    return low > 0 ? low : high;
  return low + (high - low) / 2;
}

static int
compare_times (gconstpointer a, gconstpointer b)
{
  ElectorTime first = *(const ElectorTime *) a, second = *(const ElectorTime *) b;

  return (first > second) - (first < second);
}

/* Sets the clocks by that of most logs. */
static void
set_clocks (ElectorClusterLog *self)
{
  guint n = self->files->len;
  g_autofree ElectorTime *most = g_new (ElectorTime, n * n);
  g_autofree gboolean *known = g_new0 (gboolean, n);
  g_autofree ElectorTime *ahead = g_new0 (ElectorTime, n), *sorted = NULL;

  compare_clocks (self, most);
  for (guint first = 0; first < n; first++)
    {
      known[first] = TRUE; /* or it has exchanged nothing with those before it */
      for (guint pass = 0; pass < n; pass++)
        for (guint a = 0; a < n; a++)
          for (guint b = 0; b < n; b++)
            if (known[a] && !known[b] && (most[a * n + b] < ELECTOR_NEVER || most[b * n + a] < ELECTOR_NEVER))
              {
                known[b] = TRUE;
                ahead[b] = ahead[a] + guess_gap (-most[b * n + a], most[a * n + b]);
              }
    }
  sorted = g_memdup2 (ahead, n * sizeof *sorted);
  qsort (sorted, n, sizeof *sorted, compare_times);
  for (guint i = 0; i < n; i++)
    get_file (self, i)->ahead = ahead[i] - sorted[(n - 1) / 2];
  for (guint i = 0; i < self->moments->len; i++)
    {
      ElectorLogMoment *moment = self->moments->pdata[i];

      moment->time -= get_file (self, moment->file)->ahead;
    }
}

/* --- Order --- */

/* A message that arrived although no log says when it was sent, or an answer whose writer's log is missing. */
static void
add_sender (ElectorClusterLog *self, GHashTable *offers, ElectorLogMoment *moment)
{
  ElectorLogMoment *sender = add_moment (self, moment->file, moment->first, moment->peer, moment->time - FLIGHT_GUESS);

  sender->kind = ELECTOR_LOG_NONE;
  if (moment->kind == ELECTOR_LOG_LEADER && moment->sent == NULL)
    {
      sender->kind = ELECTOR_LOG_LEADER; /* no log says that it has won */
      sender->peer = moment->peer;
      sender->term = moment->term;
    }
  else if (moment->kind == ELECTOR_LOG_VOTE)
    {
      ElectorLogMoment question = { .kind = ELECTOR_LOG_ANSWER, .flags = moment->flags, .peer = moment->node,
                                    .term = moment->term };

      sender->sent = find_sent (offers, &question);
      if (sender->sent != NULL)
        {
          sender->kind = ELECTOR_LOG_ANSWER;
          sender->flags = moment->flags;
          sender->peer = moment->node;
          sender->term = moment->term;
          sender->time = sender->sent->time + (moment->time - sender->sent->time) / 2;
        }
    }
  moment->sent = sender;
}

static int
compare_moments (gconstpointer a, gconstpointer b)
{
  const ElectorLogMoment *first = *(const ElectorLogMoment *const *) a;
  const ElectorLogMoment *second = *(const ElectorLogMoment *const *) b;

  if (first->time != second->time)
    return first->time < second->time ? -1 : 1;
  if (first->file != second->file)
    return first->file < second->file ? -1 : 1;
  return (first->first > second->first) - (first->first < second->first);
}

/* Some lines do not name the term of the message: whoever ignores a candidate names its own. Then it was the last
 * question, or the last crown, of that member. */
static void
match_latest (ElectorClusterLog *self)
{
  g_autofree ElectorLogMoment **asked = g_new0 (ElectorLogMoment *, self->members->len + 1);
  g_autofree ElectorLogMoment **crowned = g_new0 (ElectorLogMoment *, self->members->len + 1);

  g_ptr_array_sort (self->moments, compare_moments);
  for (guint i = 0; i < self->moments->len; i++)
    {
      ElectorLogMoment *moment = self->moments->pdata[i];

      if (moment->kind == ELECTOR_LOG_ANSWER && moment->sent == NULL)
        moment->sent = asked[moment->peer];
      else if (moment->kind == ELECTOR_LOG_LEADER && moment->sent == NULL && moment->term == 0)
        moment->sent = crowned[moment->peer];
      for (guint j = 0; j < moment->n_events; j++)
        {
          guint flags = elector_cluster_log_get_event (self, moment, j)->flags;

          if ((flags & (ELECTOR_LOG_IS_ASKING | ELECTOR_LOG_IS_CANDIDATE)) != 0)
            asked[moment->node] = moment;
          if ((flags & ELECTOR_LOG_IS_LEADER) != 0)
            crowned[moment->node] = moment;
        }
    }
}

/* Few logs say that each answer arrived. Those that the candidate counted came before it won. */
static void
add_answers (ElectorClusterLog *self, GHashTable *offers)
{
  g_autoptr (GHashTable) arrived = g_hash_table_new (NULL, NULL);
  guint n = self->moments->len;

  for (guint i = 0; i < n; i++)
    g_hash_table_add (arrived, ((const ElectorLogMoment *) self->moments->pdata[i])->sent);
  for (guint i = 0; i < n; i++)
    {
      ElectorLogMoment *answer = self->moments->pdata[i], *vote;
      gint64 crown = make_key (SENT_CROWN, answer->peer, 0, answer->term);
      const ElectorLogMoment *crowned = g_hash_table_lookup (offers, &crown);
      ElectorTime flight;

      if (answer->kind != ELECTOR_LOG_ANSWER || (answer->flags & ELECTOR_LOG_IS_LOYAL) != 0
          || g_hash_table_contains (arrived, answer) || answer->sent == NULL)
        continue;
      flight = CLAMP (answer->time - answer->sent->time, FLIGHT_MIN, FLIGHT_MAX);
      vote = add_moment (self, answer->file, answer->first, answer->peer, answer->time + flight);
      vote->kind = ELECTOR_LOG_VOTE;
      vote->peer = answer->node;
      vote->flags = answer->flags;
      vote->term = answer->term;
      vote->sent = answer;
      if (crowned != NULL && (answer->flags & ELECTOR_LOG_IS_YES) != 0 && crowned->time > answer->time + FLIGHT_MIN)
        vote->time = MIN (vote->time, crowned->time - 1);
    }
}

static void
complete (ElectorClusterLog *self, GHashTable *offers)
{
  guint n = self->moments->len;

  match_latest (self);
  for (guint i = 0; i < n; i++)
    {
      ElectorLogMoment *moment = self->moments->pdata[i];

      if (comes_by_message (moment->kind)
          && (moment->sent == NULL || moment->kind == ELECTOR_LOG_NEWER
              || moment->sent->time > moment->time + ROUNDING || moment->sent->time < moment->time - FLIGHT_MAX))
        add_sender (self, offers, moment);
    }
  add_answers (self, offers);
}

/* Makes the times agree with what led to what: a line follows the one before it, and a message its departure. */
static void
put_in_order (ElectorClusterLog *self)
{
  g_autofree ElectorTime *last = g_new (ElectorTime, self->files->len);
  gboolean changed = TRUE;

  for (guint pass = 0; pass < ORDER_PASSES && changed; pass++)
    {
      changed = FALSE;
      for (guint i = 0; i < self->files->len; i++)
        last[i] = -ELECTOR_NEVER;
      for (guint i = 0; i < self->moments->len; i++)
        {
          ElectorLogMoment *moment = self->moments->pdata[i];
          ElectorTime earliest = moment->time;

          if (moment->sent != NULL)
            earliest = MAX (earliest, moment->sent->time + FLIGHT_MIN);
          if (moment->n_events > 0)
            {
              earliest = MAX (earliest, last[moment->file] + 1);
              last[moment->file] = earliest;
            }
          changed |= earliest > moment->time;
          moment->time = earliest;
        }
      g_ptr_array_sort (self->moments, compare_moments);
    }
}

static void
add_stop (ElectorClusterLog *self, const ElectorLogMoment *shown_by, ElectorTime time)
{
  guint i = 0;

  while (shown_by->kind == ELECTOR_LOG_START
         && elector_cluster_log_get_event (self, shown_by, i)->kind != ELECTOR_LOG_START)
    i++;
  add_moment (self, shown_by->file, shown_by->first + i, shown_by->node, time)->kind = ELECTOR_LOG_STOP;
}

/* Who is missed has been silent for as long as the others wait. Whoever is not named is missed with the leader. */
static void
note_missed (const ElectorClusterLog *self, const ElectorLogMoment *moment, ElectorTime patience, ElectorTime *missed)
{
  gboolean all = moment->kind == ELECTOR_LOG_TIMEOUT || moment->kind == ELECTOR_LOG_ALONE;

  if (moment->kind == ELECTOR_LOG_SILENT && missed[moment->peer] == 0)
    missed[moment->peer] = moment->time;
  else if (comes_by_message (moment->kind))
    missed[moment->peer] = 0; /* it lives */
  for (guint node = 1; all && node <= self->members->len; node++)
    if (missed[node] == 0)
      missed[node] = moment->time - patience;
}

/* Who starts again, or was told to end and writes nothing more, has ended. Where its log does not say when, it was
 * after its last line, and at the latest when somebody missed it. */
static void
add_stops (ElectorClusterLog *self)
{
  ElectorTime patience = elector_log_format_get_timeout (self->format).low;
  g_autofree ElectorLogMoment **last = g_new0 (ElectorLogMoment *, self->members->len + 1);
  g_autofree ElectorTime *missed = g_new0 (ElectorTime, self->members->len + 1);
  g_autofree gboolean *ends = g_new0 (gboolean, self->members->len + 1);
  guint n = self->moments->len;

  for (guint i = 0; i < n; i++)
    {
      ElectorLogMoment *moment = self->moments->pdata[i], *before = last[moment->node];
      ElectorTime time = missed[moment->node];

      if (moment->kind == ELECTOR_LOG_START && before != NULL && before->kind != ELECTOR_LOG_STOP)
        add_stop (self, moment, ends[moment->node] ? before->time + 1
                                                   : time != 0 ? MAX (time, before->time + 1) : moment->time - 1);
      note_missed (self, moment, patience, missed);
      last[moment->node] = moment;
      missed[moment->node] = 0;
      ends[moment->node] = (ends[moment->node] && moment->kind != ELECTOR_LOG_START)
                           || (moment->kind == ELECTOR_LOG_HAND_OVER && (moment->flags & ELECTOR_LOG_IS_ENDING) != 0);
    }
  for (guint i = 1; i <= self->members->len; i++)
    if (ends[i] && last[i]->kind != ELECTOR_LOG_STOP)
      add_stop (self, last[i], last[i]->time + 1);
  g_ptr_array_sort (self->moments, compare_moments);
}

static void
link_receivers (ElectorClusterLog *self)
{
  for (guint i = self->moments->len; i > 0; i--)
    {
      ElectorLogMoment *moment = self->moments->pdata[i - 1];

      if (moment->sent != NULL)
        {
          moment->next = moment->sent->receivers;
          moment->sent->receivers = moment;
        }
    }
}

void
elector_cluster_log_find_moments (ElectorClusterLog *self)
{
  g_autoptr (GHashTable) offers = g_hash_table_new_full (g_int64_hash, g_int64_equal, g_free, NULL);

  for (guint i = 0; i < self->files->len; i++)
    find_in_file (self, i);
  match_messages (self, offers);
  set_clocks (self);
  complete (self, offers);
  put_in_order (self);
  add_stops (self);
  link_receivers (self);
  self->zone = get_file (self, 0)->zone;
  if (self->moments->len > 0)
    self->start = ((const ElectorLogMoment *) self->moments->pdata[0])->time;
  for (guint i = 0; i < self->moments->len; i++)
    ((ElectorLogMoment *) self->moments->pdata[i])->time -= self->start;
}
