/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The questions that a slide can ask.
 *
 * A question is asked in the picture of the slide before, and only if a student can work it out from that picture:
 * no action comes between question and answer, the question names the event up to which it counts, and the answer is
 * the same when the run goes on with other random delays and timeouts. */

#include "base/error.h"
#include "core/node-text.h"
#include "core/stores.h"
#include "export/slides-private.h"
#include "outlook/trial.h"
#include "script/script.h"
#include "trace/quantity.h"

#include <glib/gi18n-lib.h>
#include <string.h>

/* How many other continuations must give the same answer. Each may take this many times as long as the slide, and this
 * many events. */
#define N_FUTURES 8
#define MAX_STRETCH 4
#define MAX_EVENTS 100000

/* An explanation names at most this many nodes. */
#define MAX_LISTED 8

static const struct
{
  const char *answer;
  const char *judge; /* For messages, their type follows. */
} questions[ELECTOR_N_SLIDE_QUESTIONS] = {
  [ELECTOR_SLIDE_ASKS_WINNER] = { "node", "winner" },
  [ELECTOR_SLIDE_ASKS_LEADERS] = { "number", "leaders" },
  [ELECTOR_SLIDE_ASKS_MESSAGES] = { "number", "messages " },
  [ELECTOR_SLIDE_ASKS_LOST_WRITE] = { "yes-no", "writes-lost > 0" },
};

const char *
elector_slide_question_get_answer_kind (ElectorSlideQuestion question)
{
  return questions[question].answer;
}

ElectorSlideQuestion
elector_slide_question_find (const char *judge)
{
  for (guint i = ELECTOR_SLIDE_ASKS_WINNER; judge != NULL && i < ELECTOR_N_SLIDE_QUESTIONS; i++)
    if (i == ELECTOR_SLIDE_ASKS_MESSAGES ? strstr (judge, "messages") != NULL : g_str_equal (judge, questions[i].judge))
      return i;
  return ELECTOR_SLIDE_NO_QUESTION;
}

void
elector_slide_prompt_clear (ElectorSlidePrompt *self)
{
  for (guint i = 0; i < ELECTOR_N_SLIDE_WORDINGS; i++)
    g_free (self->wording[i]);
  g_free (self->judge);
  g_free (self->answer);
  *self = (ElectorSlidePrompt) { 0 };
}

/* --- What happens on the slide --- */

/* An event that a question can name as its end. */
typedef enum
{
  END_NONE,
  END_WINS,
  END_STEPS_DOWN,
  END_AGREED,
} End;

typedef struct
{
  ElectorSlides *slides;
  ElectorTrace *trace;
  const ElectorConfig *config;
  guint first; /* The items from first to last begin on the slide. */
  guint last;
  ElectorStretch stretch;
  ElectorState before; /* the picture of the question */
  ElectorState after;
  End end;
  ElectorNodeId node; /* that wins, steps down, or is followed */
  guint item;         /* of the slide itself */
} Span;

static gboolean
leads (const ElectorState *state, guint node)
{
  return elector_status_leads (&state->nodes[node - 1].status);
}

/* Returns a node that leads in one state and not in the other, or ELECTOR_NO_NODE. */
static ElectorNodeId
find_other_leader (const ElectorState *one, const ElectorState *other)
{
  for (guint node = 1; node <= one->config->n_nodes; node++)
    if (leads (one, node) && !leads (other, node))
      return (ElectorNodeId) node;
  return ELECTOR_NO_NODE;
}

static ElectorNodeId
find_end_node (const Span *self, End end, const ElectorState *state)
{
  ElectorNodeId agreed = ELECTOR_NO_NODE;

  if (end != END_AGREED)
    return end == END_WINS ? find_other_leader (state, &self->before) : find_other_leader (&self->before, state);
  agreed = elector_state_find_agreed (state);
  return agreed != elector_state_find_agreed (&self->before) ? agreed : ELECTOR_NO_NODE;
}

/* The end is what happens in the instant of the slide's own key event. */
static void
find_end (Span *self, guint item)
{
  ElectorTime time = self->slides->items[item].beat->time;
  ElectorState earlier = { 0 }, then = { 0 };
  guint positions[] = { G_MAXUINT, G_MAXUINT };

  elector_trace_seek (self->trace, &earlier, &positions[0], elector_trace_find_time (self->trace, time - 1), time - 1);
  elector_trace_seek (self->trace, &then, &positions[1], elector_trace_find_time (self->trace, time), time);
  for (End end = END_AGREED; end > END_NONE; end--)
    if (find_end_node (self, end, &earlier) == ELECTOR_NO_NODE && find_end_node (self, end, &then) != ELECTOR_NO_NODE)
      {
        self->end = end;
        self->node = find_end_node (self, end, &then);
      }
  elector_state_clear (&earlier);
  elector_state_clear (&then);
}

static void
span_init (Span *self, ElectorSlides *slides, guint item)
{
  ElectorTrace *trace = elector_run_get_trace (slides->run);
  ElectorTime from = elector_slides_get_previous_end (slides, item), to = slides->items[item].time;
  guint asked = elector_trace_find_time (trace, from);
  guint positions[] = { G_MAXUINT, G_MAXUINT };

  *self = (Span) { .slides = slides,
                   .trace = trace,
                   .config = elector_trace_get_config (trace),
                   .first = item,
                   .last = item,
                   .item = item,
                   .stretch = { from > 0 ? asked : 0, elector_trace_find_time (trace, to), from, to } };
  while (self->first > 1 && slides->items[self->first - 1].beat->time > from)
    self->first--;
  while (self->last + 1 < slides->n_items && slides->items[self->last + 1].beat->time <= to)
    self->last++;
  elector_trace_seek (trace, &self->before, &positions[0], asked, from);
  elector_trace_seek (trace, &self->after, &positions[1], self->stretch.to, to);
  if (item > 0 && slides->items[item].beat->time > from)
    find_end (self, item);
}

static void
span_clear (Span *self)
{
  elector_state_clear (&self->before);
  elector_state_clear (&self->after);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (Span, span_clear)

static gboolean
has_action (const Span *self)
{
  for (guint i = self->stretch.from; i < self->stretch.to; i++)
    if (elector_slides_is_action (elector_trace_get_record (self->trace, i)))
      return TRUE;
  return FALSE;
}

/* Returns the first item on the slide in which a node wins, or 0. */
static guint
find_win (const Span *self)
{
  for (guint i = self->first; i <= self->last; i++)
    if (self->slides->items[i].beat->crowns)
      return i;
  return 0;
}

/* Fails for a measure that a lesson cannot name, or that is unknown. */
static gboolean
measure (const Span *self, const char *judge, guint *answer, GError **error)
{
  ElectorGauge gauge;

  return elector_gauge_parse (&gauge, judge, self->config, error)
         && elector_gauge_measure (&gauge, self->trace, &self->stretch, answer, error);
}

/* Whether the picture of the question gives the winner away: a server has named it, or another node has voted for its
 * present candidacy. To propose a node is to vote for it, except on a ring, where messages are only relayed. */
static gboolean
shows_choice (const Span *self, guint winner)
{
  const ElectorProtocol *protocol = self->config->protocol;

  for (guint node = 1; node <= self->config->n_nodes; node++)
    if (elector_config_is_server (self->config, node) && self->before.nodes[node - 1].status.leader == winner)
      return TRUE;
  for (guint i = self->stretch.from; i > 0 && !elector_protocol_is_ring (protocol); i--)
    {
      const ElectorRecord *record = elector_trace_get_record (self->trace, i - 1);

      if (record->node == winner && (record->kind == ELECTOR_RECORD_ROLE || record->kind == ELECTOR_RECORD_TERM))
        break;
      if (record->node == winner || record->kind != ELECTOR_RECORD_SEND)
        continue;
      if (elector_protocol_is_vote (protocol, record->detail)
              ? record->peer == winner
                    && elector_protocol_get_meaning (protocol, record->detail, (guint8) record->code)
                           == ELECTOR_MEANING_YES
              : elector_config_read_message_values (self->config, record->detail, record->c).about == winner)
        return TRUE;
    }
  return FALSE;
}

/* Whether a node could win if it were the first to ask: it reaches a majority of the stores of a lock, or else a
 * majority of nodes whose logs are not ahead of its own. */
static gboolean
could_win (const ElectorState *state, ElectorNodeId node)
{
  const ElectorNodeState *own = elector_state_get_node (state, node);
  ElectorNodeSet stores = elector_config_list_servers (state->config);
  guint n = 0;

  for (ElectorNodeId voter = 1; voter <= state->config->n_nodes; voter++)
    {
      const ElectorNodeState *other = elector_state_get_node (state, voter);

      n += elector_status_is_up (&other->status) && (stores.n == 0 || elector_node_set_has (&stores, voter))
           && elector_network_is_open (&state->network, node, voter)
           && (own->log_term != other->log_term ? own->log_term > other->log_term
                                                : own->log_length >= other->log_length);
    }
  return elector_status_is_up (&own->status) && !leads (state, node) && !elector_node_set_has (&stores, node)
         && elector_is_majority (n, stores.n > 0 ? stores.n : state->config->n_nodes);
}

/* Votes and locks go to the node that asks first. Returns whether the winner has yet to ask, and another node
 * could win too. The futures miss this race, because they keep the timers that are running. */
static gboolean
wins_by_timer (const Span *self, guint winner, guint win)
{
  const ElectorProtocol *protocol = self->config->protocol;
  guint event = elector_trace_find_event (self->trace, self->slides->items[win].beat->position);
  const ElectorRecord *head = NULL;

  if ((protocol->fields >> ELECTOR_FIELD_VOTE & 1) == 0
      && elector_protocol_get_selection (protocol) != ELECTOR_SELECTION_LOCK)
    return FALSE;
  while ((head = elector_trace_get_record (self->trace, event))->kind == ELECTOR_RECORD_DELIVER)
    event = elector_trace_find_event (self->trace, head->cause);
  for (ElectorNodeId node = 1; node <= self->config->n_nodes && event >= self->stretch.from; node++)
    if (node != winner && could_win (&self->before, node))
      return TRUE;
  return FALSE;
}

/* --- Other futures --- */

static guint32
append_cb (ElectorRecord *record, gpointer trace)
{
  return elector_trace_append (trace, record);
}

/* Plays a future up to an end, and returns the answer that it gives, or G_MAXUINT if it does not get there. Future 0 is
 * the run itself. type is that of the messages to count. */
static guint
play_future (const Span *self, guint future, End end, ElectorSlideQuestion question, guint type)
{
  g_autoptr (ElectorTrace) trace = elector_trace_new_after (elector_run_get_trace (self->slides->asked));
  ElectorTime limit = self->stretch.from_time + MAX_STRETCH * (self->stretch.to_time - self->stretch.from_time);
  const ElectorState *state = elector_trace_get_end (trace);
  guint most_leaders = state->n_leaders;
  ElectorNodeId node = ELECTOR_NO_NODE;
  ElectorWorld world = { 0 };
  ElectorCounts before, since;
  gint64 n_lost = 0;

  elector_counts_read (&before, state);
  elector_world_copy (&world, elector_run_get_world (self->slides->asked));
  elector_world_schedule (&world, NULL, 0);
  world.sink = append_cb;
  world.sink_data = trace;
  if (future > 0)
    elector_world_reseed (&world, future);
  for (guint i = 0; node == ELECTOR_NO_NODE && i < MAX_EVENTS && elector_world_step (&world, limit); i++)
    {
      state = elector_trace_get_end (trace);
      most_leaders = MAX (most_leaders, state->n_leaders);
      node = find_end_node (self, end, state);
    }
  elector_world_clear (&world);
  elector_counts_read_since (&since, state, &before);
  if (node == ELECTOR_NO_NODE)
    return G_MAXUINT;
  if (question == ELECTOR_SLIDE_ASKS_WINNER || question == ELECTOR_SLIDE_ASKS_LEADERS)
    return question == ELECTOR_SLIDE_ASKS_WINNER ? node : most_leaders;
  if (question == ELECTOR_SLIDE_ASKS_MESSAGES)
    return (guint) since.messages[type];
  if (!elector_counts_get (&since, elector_quantity_find ("writes-lost"), ELECTOR_ALL_PARTS, &n_lost, NULL))
    return G_MAXUINT;
  return n_lost > 0;
}

static gboolean
check_futures (const Span *self, End end, ElectorSlideQuestion question, guint type, guint answer, GError **error)
{
  ElectorSlides *slides = self->slides;

  if (slides->asked != NULL && elector_run_get_time (slides->asked) > self->stretch.from_time)
    g_clear_object (&slides->asked);
  if (slides->asked == NULL)
    slides->asked = elector_run_new (elector_run_get_scenario (slides->run));
  elector_run_advance (slides->asked, self->stretch.from_time);
  for (guint future = 0; future <= N_FUTURES; future++)
    if (play_future (self, future, end, question, type) != answer)
      return elector_refuse (error, ELECTOR_ERROR_RANGE,
                             _ ("The answer depends on random delays or timeouts. Add a slide just before this one."));
  return TRUE;
}

/* --- Wording --- */

/* Adds the caption of an item, unless its braces would pass for a placeholder. */
static void
append_caption (GString *text, const Span *self, guint item)
{
  const char *caption = self->slides->items[item].caption;

  if (strchr (caption, '{') == NULL && strstr (text->str, caption) == NULL)
    g_string_append_printf (text, "%s%s", text->len > 0 ? " " : "", caption);
}

static void
append_common_captions (GString *text, const Span *self, ElectorCommonBeat first, ElectorCommonBeat last)
{
  for (guint i = self->first; i <= self->last; i++)
    if (self->slides->items[i].beat->text >= &elector_common_beats[first]
        && self->slides->items[i].beat->text <= &elector_common_beats[last])
      append_caption (text, self, i);
}

/* Fills in the slide's end, like "node 3 wins". */
static char *
format_until (const Span *self, const char *question)
{
  gboolean is_appointed = elector_protocol_get_selection (self->config->protocol) == ELECTOR_SELECTION_APPOINTMENT;
  /* Translators: these four follow "until" or "by the time" in a question */
  g_autofree char *end = g_strdup_printf (self->end == END_STEPS_DOWN ? _ ("node %s steps down")
                                          : self->end == END_AGREED   ? _ ("all live nodes know that node %s leads")
                                          : is_appointed              ? _ ("node %s leads")
                                                                      : _ ("node %s wins"),
                                          elector_config_name_node (self->config, self->node));
  GString *text = g_string_new (question);

  g_string_replace (text, "{end}", end, 0);
  return g_string_free (text, FALSE);
}

static gboolean
check_end (const Span *self, GError **error)
{
  return self->end != END_NONE
         || elector_refuse (error, ELECTOR_ERROR_RANGE,
                            _ ("Ask this on a slide on which a node wins, steps down, or is accepted by all."));
}

/* --- The questions. Each gets the measured answer, and adds its reason to because. --- */

static char *
ask_winner (const Span *self, guint answer, GString *because, GError **error)
{
  guint win = find_win (self), cause = win > 0 ? elector_slides_find_cause (self->slides, win) : 0;

  if (win == 0 || answer == ELECTOR_NO_NODE || self->before.nodes[answer - 1].status.role == ELECTOR_ROLE_LEADER)
    {
      elector_refuse (error, ELECTOR_ERROR_RANGE,
                      _ ("Who will lead can be asked only if a node wins, and is then the only leader."));
      return NULL;
    }
  if (!check_futures (self, END_WINS, ELECTOR_SLIDE_ASKS_WINNER, 0, answer, error))
    return NULL;
  if (wins_by_timer (self, answer, win))
    {
      elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("Who will lead depends on which node times out first."));
      return NULL;
    }
  if (shows_choice (self, answer))
    {
      elector_refuse (error, ELECTOR_ERROR_RANGE,
                      _ ("The slide before this one shows which node is chosen. Uncheck it to ask who will lead."));
      return NULL;
    }
  if (cause > 0)
    append_caption (because, self, cause);
  append_caption (because, self, win);
  return g_strdup (_ ("Which node will be the next leader?"));
}

static char *
ask_leaders (const Span *self, guint answer, GString *because, GError **error)
{
  if (find_win (self) == 0 || self->before.n_leaders == 0)
    {
      elector_refuse (error, ELECTOR_ERROR_RANGE,
                      _ ("How many will lead can be asked only if one node leads, and another wins."));
      return NULL;
    }
  if (!check_end (self, error) || !check_futures (self, self->end, ELECTOR_SLIDE_ASKS_LEADERS, 0, answer, error))
    return NULL;
  g_string_append (because, answer > 1 ? _ ("a node acts as leader until it steps down, even if another one has won.")
                                       : _ ("no other node still acts as leader when the new one begins."));
  return format_until (self, _ ("At most how many nodes will act as leader at once, by the time {end}?"));
}

static char *
ask_lost_write (const Span *self, guint answer, GString *because, GError **error)
{
  if (self->before.client.accepted == 0)
    {
      elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("No write has been accepted before this slide."));
      return NULL;
    }
  if (!check_end (self, error) || !check_futures (self, self->end, ELECTOR_SLIDE_ASKS_LOST_WRITE, 0, answer, error))
    return NULL;
  g_string_append (because, answer > 0 ? _ ("a write that was confirmed to the client is gone.")
                                       : _ ("only a write that was confirmed to the client counts as accepted, and "
                                            "none of those is removed or overwritten."));
  append_common_captions (because, self, ELECTOR_BEAT_DROPS_ENTRIES, ELECTOR_BEAT_LOST_WRITES);
  return format_until (self, _ ("Will an accepted write be lost by the time {end}?"));
}

/* Counts the messages of a type on the slide by their sender, or by their receiver. Returns how many nodes have any. */
static guint
count_by_node (const Span *self, guint type, gboolean by_sender, guint *counts)
{
  guint n = 0;

  for (guint i = self->stretch.from; i < self->stretch.to; i++)
    {
      const ElectorRecord *record = elector_trace_get_record (self->trace, i);

      if (record->kind == ELECTOR_RECORD_SEND && record->detail == type)
        n += counts[by_sender ? record->node : record->peer]++ == 0 ? 1 : 0;
    }
  return n;
}

static void
explain_messages (const Span *self, guint type, gboolean by_sender, GString *because)
{
  g_autofree guint *counts = g_new0 (guint, self->config->n_nodes + 1);
  guint n = count_by_node (self, type, by_sender, counts);

  for (guint node = 1; node <= self->config->n_nodes && n <= MAX_LISTED; node++)
    if (counts[node] > 0)
      {
        g_string_append (because, because->len > 0 ? ", " : "");
        /* Translators: a number of messages, and a node */
        g_string_append_printf (because, by_sender ? _ ("%u from node %s") : _ ("%u to node %s"), counts[node],
                                elector_config_name_node (self->config, node));
      }
  g_string_append (because, because->len > 0 ? "." : "");
}

/* How many messages of this type the slide's own key event sends by the end of the slide. */
static guint
count_own (const Span *self, guint type)
{
  const GArray *messages = self->slides->items[self->item].beat->messages;
  guint n = 0;

  for (guint i = 0; messages != NULL && i < messages->len && g_array_index (messages, guint, i) < self->stretch.to; i++)
    n += elector_trace_get_record (self->trace, g_array_index (messages, guint, i))->detail == type ? 1 : 0;
  return n;
}

/* Whether several nodes start elections on the slide by themselves. Who does so in time is a race between timers, which
 * a student cannot read that exactly. */
static gboolean
has_race (const Span *self)
{
  guint n = 0;

  for (guint i = self->first; i <= self->last; i++)
    n += self->slides->items[i].beat->starts ? self->slides->items[i].beat->nodes.n : 0;
  return n > 1;
}

/* Asks for the messages of one type, which it adds to judge: those that lead to the slide's end, or else those with
 * which one node starts an election or announces its win. */
static char *
ask_messages (const Span *self, GString *judge, GString *because, GError **error)
{
  const ElectorProtocol *protocol = self->config->protocol;
  const ElectorBeat *beat = self->slides->items[self->item].beat;
  gboolean is_broadcast = beat->nodes.n == 1 && (beat->starts || beat->crowns);
  gsize length = judge->len;

  for (guint i = 0; i < 2 * protocol->messages.length; i++)
    {
      guint type = i % protocol->messages.length, n = 0;
      const char *name = elector_protocol_get_message_name (protocol, type);

      g_string_append (g_string_truncate (judge, length), protocol->messages.ids[type]);
      if ((protocol->quiet_messages >> type & 1) != 0 || self->after.sent[type] == self->before.sent[type]
          || !measure (self, judge->str, &n, NULL) || n == 0)
        continue;
      if (i == type && self->end != END_NONE && count_own (self, type) == 0 && !has_race (self)
          && check_futures (self, self->end, ELECTOR_SLIDE_ASKS_MESSAGES, type, n, NULL))
        {
          g_autofree char *question =
              g_strdup_printf (_ ("From now until {end}, how many %s messages are sent?"), name);

          explain_messages (self, type, TRUE, because);
          return format_until (self, question);
        }
      if (i > type && is_broadcast && count_own (self, type) == n)
        {
          explain_messages (self, type, FALSE, because);
          return g_strdup_printf (
              _ ("Node %s is about to send %s. How many of these messages does it send, including any that cannot arrive?"),
              elector_config_name_node (self->config, elector_trace_get_record (self->trace, beat->position)->node),
              name);
        }
    }
  elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("This slide has no messages whose number can be worked out."));
  return NULL;
}

static gboolean
check_span (const Span *self, GError **error)
{
  if (self->item == 0 || self->slides->items[self->item].beat->time <= self->stretch.from_time)
    return elector_refuse (error, ELECTOR_ERROR_RANGE,
                           _ ("The picture before this slide already shows what happens on it."));
  return !has_action (self)
         || elector_refuse (error, ELECTOR_ERROR_RANGE,
                            _ ("An action or a fault would come between question and answer. Ask after its slide."));
}

gboolean
elector_slides_make_prompt (ElectorSlides *self, guint item, ElectorSlideQuestion question, ElectorSlidePrompt *prompt,
                            GError **error)
{
  g_autoptr (GString) judge = g_string_new (questions[question].judge);
  g_autoptr (GString) because = g_string_new (NULL);
  g_auto (Span) span = { 0 };
  char *ask = NULL;
  guint answer = 0;

  span_init (&span, self, item);
  if (!check_span (&span, error))
    return FALSE;
  if (question == ELECTOR_SLIDE_ASKS_MESSAGES && (ask = ask_messages (&span, judge, because, error)) == NULL)
    return FALSE;
  if (!measure (&span, judge->str, &answer, error))
    {
      g_free (ask);
      return FALSE;
    }
  if (question == ELECTOR_SLIDE_ASKS_WINNER)
    ask = ask_winner (&span, answer, because, error);
  else if (question != ELECTOR_SLIDE_ASKS_MESSAGES)
    ask = (question == ELECTOR_SLIDE_ASKS_LEADERS ? ask_leaders : ask_lost_write) (&span, answer, because, error);
  if (ask == NULL)
    return FALSE;
  append_caption (because, &span, item);
  *prompt = (ElectorSlidePrompt) { { ask, g_strdup (because->str) }, g_strdup (judge->str) };
  if (question == ELECTOR_SLIDE_ASKS_WINNER)
    prompt->answer = g_strdup_printf (_ ("node %s"), elector_config_name_node (span.config, answer));
  else if (question == ELECTOR_SLIDE_ASKS_LOST_WRITE)
    prompt->answer = g_strdup (answer > 0 ? _ ("yes") : _ ("no"));
  else
    prompt->answer = g_strdup_printf ("%u", answer);
  return TRUE;
}
