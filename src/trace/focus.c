/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "trace/focus.h"

#include "base/units.h"
#include "core/node-text.h"
#include "trace/beats-private.h"
#include "trace/log-comparisons.h"

#include <glib/gi18n-lib.h>
#include <string.h>

/* Limits the cost of a frame. Older messages get no arrow. */
#define MAX_ARRIVALS 512

/* --- Nodes and entries --- */

void
elector_focus_emphasize (ElectorFocus *self, ElectorNodeId node)
{
  elector_node_set_add (&self->nodes, node);
}

void
elector_focus_name (ElectorFocus *self, ElectorNodeId node)
{
  elector_node_set_add (&self->named, node);
}

/* A leader is never faded, because the headline names it. A step without a subject fades nothing. */
gboolean
elector_focus_fades (const ElectorFocus *self, const ElectorState *state, ElectorNodeId node)
{
  const ElectorStatus *status = &elector_state_get_node (state, node)->status;

  if (self == NULL || elector_status_leads (status) || status->failed)
    return FALSE;
  if (self->beat != NULL)
    return !elector_beat_concerns (self->beat, node);
  for (guint i = 0; i < self->n_entries; i++)
    if (self->entries[i].node == node || self->entries[i].node == ELECTOR_NO_NODE)
      return FALSE;
  return self->nodes.n + self->n_messages + self->n_entries > 0 && !elector_node_set_has (&self->nodes, node)
         && !elector_node_set_has (&self->named, node);
}

/* With ELECTOR_NO_NODE, asks whether the index is marked in any log. */
gboolean
elector_focus_has_entry (const ElectorFocus *self, ElectorNodeId node, guint32 index)
{
  for (guint i = 0; self != NULL && i < self->n_entries; i++)
    {
      const ElectorFocusEntries *entries = &self->entries[i];

      if (index >= entries->first && index <= entries->last
          && (entries->node == node || entries->node == ELECTOR_NO_NODE || node == ELECTOR_NO_NODE))
        return TRUE;
    }
  return FALSE;
}

gboolean
elector_focus_hides (const ElectorFocus *self, ElectorHidden part)
{
  return self != NULL && (self->hidden & part) != 0;
}

/* logs_matter: the run itself calls for the log grid. */
gboolean
elector_focus_shows_logs (const ElectorFocus *self, const ElectorState *state, gboolean logs_matter)
{
  return (logs_matter || (self != NULL && self->last_index > 0 && elector_protocol_shows_log (state->config->protocol)))
         && !elector_focus_hides (self, ELECTOR_HIDE_LOGS);
}

/* The resource is shown once a client writes. */
gboolean
elector_focus_shows_resource (const ElectorFocus *self, const ElectorState *state)
{
  return (state->client.interval > 0 || state->client.asked > 0) && !elector_focus_hides (self, ELECTOR_HIDE_RESOURCE);
}

void
elector_figure_part_set (ElectorFigurePart *self, ElectorTrace *trace, guint position, const ElectorState *state)
{
  elector_state_clear (&self->state);
  self->state = (ElectorState) { 0 };
  g_set_object (&self->trace, trace);
  self->position = position;
  if (trace != NULL)
    elector_state_copy (&self->state, state);
}

/* --- Messages --- */

static gboolean
matches (const ElectorFocusMessages *self, const ElectorStateFlight *flight)
{
  return flight->from != ELECTOR_NO_NODE && self->type == flight->type
         && (self->from == ELECTOR_NO_NODE || self->from == flight->from)
         && (self->to == ELECTOR_NO_NODE || self->to == flight->to);
}

static gboolean
lists (const ElectorFocus *self, const ElectorStateFlight *flight)
{
  for (guint i = 0; i < self->n_messages; i++)
    if (matches (&self->messages[i], flight))
      return TRUE;
  return FALSE;
}

static gboolean
is_heartbeat (const ElectorStateFlight *flight)
{
  return flight->meaning == ELECTOR_MEANING_ALIVE;
}

static gboolean
share_link (const ElectorStateFlight *one, const ElectorStateFlight *other)
{
  return one->from == other->from && one->to == other->to;
}

/* A step that lists no messages is about those that its nodes send, except routine ones. */
gboolean
elector_focus_has_flight (const ElectorFocus *self, const ElectorProtocol *protocol, const ElectorStateFlight *flight)
{
  if (self != NULL && self->beat != NULL)
    return elector_beat_concerns (self->beat, flight->from) && flight->sent >= self->beat->time
           && flight->sent <= self->beat->last_time;
  if (self == NULL || !self->is_step)
    return TRUE;
  for (guint i = 0; i < self->n_arrows && is_heartbeat (flight); i++)
    if (share_link (&self->arrows[i].flight, flight))
      return FALSE;
  if (self->n_messages > 0)
    return lists (self, flight);
  return (protocol->quiet_messages >> flight->type & 1) == 0
         && (self->nodes.n == 0 || elector_node_set_has (&self->nodes, flight->from));
}

/* Returns how many of these messages are on the stage, in flight or as arrows. */
guint
elector_focus_count_messages (const ElectorFocus *self, const ElectorFocusMessages *messages, const ElectorState *state)
{
  guint n = 0;

  for (guint i = 0; i < state->n_flights; i++)
    n += matches (messages, &state->flights[i]) ? 1 : 0;
  for (guint i = 0; i < self->n_arrows; i++)
    n += matches (messages, &self->arrows[i].flight) ? 1 : 0;
  return n;
}

/* Whether a newer message takes the place of an older one on its link. A heartbeat replaces only another heartbeat,
 * because it has the type of the messages that carry entries. */
static gboolean
replaces (const ElectorStateFlight *newer, const ElectorStateFlight *older)
{
  return share_link (newer, older) && (!is_heartbeat (newer) || is_heartbeat (older));
}

static gboolean
are_alike (const ElectorFocusArrow *one, const ElectorFocusArrow *other)
{
  return one->flight.type == other->flight.type && one->flight.meaning == other->flight.meaning
         && one->flight.id == other->flight.id && one->flight.entry == other->flight.entry
         && one->is_lost == other->is_lost
         && memcmp (one->flight.values, other->flight.values, sizeof one->flight.values) == 0;
}

/* Adds an arrow that is older than all others, unless a newer message replaces it. */
static void
add_arrow (ElectorFocus *self, const ElectorState *state, const ElectorFocusArrow *arrow)
{
  guint at = 0;

  for (guint i = 0; i < state->n_flights; i++)
    if (lists (self, &state->flights[i]) && replaces (&state->flights[i], &arrow->flight))
      return;
  while (at < self->n_arrows && !share_link (&self->arrows[at].flight, &arrow->flight))
    at++;
  if (at < self->n_arrows && are_alike (&self->arrows[at], arrow))
    self->arrows[at].count++;
  if (at == ELECTOR_FOCUS_MAX_ARROWS || (at < self->n_arrows && replaces (&self->arrows[at].flight, &arrow->flight)))
    return;
  self->arrows[at] = *arrow;
  self->n_arrows = MAX (self->n_arrows, at + 1);
}

/* Returns the positions at which the newest listed messages arrived or were lost, the newest first. */
static GArray *
list_arrivals (const ElectorFocus *self, ElectorTrace *trace, guint since, guint position)
{
  GArray *positions = g_array_new (FALSE, FALSE, sizeof (guint));

  since = self->n_messages > 0 ? MAX (since, elector_trace_get_first (trace)) : position;
  while (position-- > since && positions->len < MAX_ARRIVALS)
    {
      const ElectorRecord *record = elector_trace_get_record (trace, position);
      const ElectorStateFlight flight = { .type = record->detail, .from = record->peer, .to = record->node };

      if ((record->kind == ELECTOR_RECORD_DELIVER || record->kind == ELECTOR_RECORD_DROP) && lists (self, &flight))
        g_array_append_val (positions, position);
    }
  return positions;
}

/* Makes arrows of the listed messages that arrived or were lost between two positions, one for each link and direction.
 * Their senders and receivers, and those of the listed messages in flight, are not faded. state is that at position. */
void
elector_focus_follow_messages (ElectorFocus *self, ElectorTrace *trace, const ElectorState *state, guint since,
                               guint position)
{
  g_autoptr (GArray) arrivals = list_arrivals (self, trace, since, position);
  g_autofree ElectorFocusArrow *arrows = g_new0 (ElectorFocusArrow, arrivals->len);
  guint before_position = G_MAXUINT;
  ElectorState before = { 0 };

  /* Only the state before its arrival knows what a message meant. Folding is cheap in the order of time. */
  for (guint i = arrivals->len; i > 0; i--)
    {
      const ElectorRecord *record = elector_trace_get_record (trace, g_array_index (arrivals, guint, i - 1));

      elector_trace_seek (trace, &before, &before_position, g_array_index (arrivals, guint, i - 1), record->time);
      if (record->a < before.n_flights)
        arrows[i - 1] = (ElectorFocusArrow) { before.flights[record->a], record->kind == ELECTOR_RECORD_DROP, 1 };
    }
  elector_state_clear (&before);
  self->n_arrows = 0;
  for (guint i = 0; i < arrivals->len; i++)
    if (arrows[i].flight.from != ELECTOR_NO_NODE)
      add_arrow (self, state, &arrows[i]);
  for (guint i = 0; i < self->n_arrows + state->n_flights; i++)
    {
      const ElectorStateFlight *flight =
          i < self->n_arrows ? &self->arrows[i].flight : &state->flights[i - self->n_arrows];

      if (!lists (self, flight))
        continue;
      elector_focus_name (self, flight->from);
      elector_focus_name (self, flight->to);
    }
}

/* --- What a text names --- */

/* What a word says about the number that follows it. */
typedef enum
{
  WORD_UNKNOWN,
  WORD_NODES,
  WORD_NODE,
  WORD_ENTRIES,
  WORD_ENTRY,
  WORD_COUNTER,
  WORD_GROUP,
  WORD_AND,
  WORD_TO,
  N_WORDS
} WordKind;

typedef struct
{
  const char *text;
  const ElectorConfig *config;
  GArray *mentions;
  WordKind noun;     /* that the next number belongs to */
  guint noun_start;  /* its offset */
  guint32 previous;  /* the last number of its list */
  gboolean has_list; /* There is such a number. */
  gboolean is_range; /* "to" has followed it. */
  gboolean is_group; /* The last mention is "nodes", which is a group unless a number follows. */
} Scanner;

static gboolean
has_word (const char *list, const char *word)
{
  gsize length = strlen (word);

  for (const char *p = strstr (list, word); p != NULL; p = strstr (p + 1, word))
    if ((p == list || p[-1] == ' ') && (p[length] == ' ' || p[length] == '\0'))
      return TRUE;
  return FALSE;
}

static WordKind
classify (const char *word)
{
  static const char *const lists[N_WORDS] = {
    /* Translators: these eight lists find what a lesson's text names. Give every form of the words, in lower case
     * and separated by spaces. */
    [WORD_NODES] = NC_ ("lesson text", "nodes processes servers"),
    [WORD_NODE] = NC_ ("lesson text", "node process server"),
    [WORD_ENTRIES] = NC_ ("lesson text", "entries indices"),
    [WORD_ENTRY] = NC_ ("lesson text", "entry index"),
    [WORD_COUNTER] = NC_ ("lesson text", "term terms figure figures write writes step line"),
    [WORD_GROUP] = NC_ ("lesson text", "others followers voters majority everyone every"),
    [WORD_AND] = NC_ ("lesson text", "and or nor"),
    [WORD_TO] = NC_ ("lesson text", "to through"),
  };
  g_autofree char *lower = g_utf8_strdown (word, -1);

  for (WordKind kind = WORD_UNKNOWN + 1; kind < N_WORDS; kind++)
    if (has_word (lists[kind], lower) || has_word (g_dpgettext2 (GETTEXT_PACKAGE, "lesson text", lists[kind]), lower))
      return kind;
  return WORD_UNKNOWN;
}

static void
add_number (Scanner *self, guint32 number, guint start, guint end)
{
  gboolean is_plural = self->noun == WORD_NODES || self->noun == WORD_ENTRIES || self->noun == WORD_COUNTER;
  ElectorMention mention = { ELECTOR_MENTION_ENTRY, start, end, number, self->is_range ? self->previous : number };

  if (self->is_group)
    g_array_set_size (self->mentions, self->mentions->len - 1);
  self->is_group = FALSE;
  if (self->noun == WORD_ENTRY || self->noun == WORD_ENTRIES)
    mention.start = self->has_list ? start : self->noun_start;
  else
    {
      ElectorNodeId first = elector_config_find_id (self->config, mention.first);

      mention.kind = self->noun == WORD_UNKNOWN ? ELECTOR_MENTION_NUMBER : ELECTOR_MENTION_NODE;
      mention.value = elector_config_find_id (self->config, number);
      mention.first = first != ELECTOR_NO_NODE ? first : mention.value;
    }
  mention.first = MIN (mention.first, mention.value);
  if (mention.value != 0 && self->noun != WORD_COUNTER)
    g_array_append_val (self->mentions, mention);
  self->noun = is_plural ? self->noun : WORD_UNKNOWN;
  self->has_list = is_plural;
  self->is_range = FALSE;
  self->previous = number;
}

/* Whether the number between two offsets is part of a quantity, like "0.5", "2 s" or "#3". */
static gboolean
is_quantity (const char *text, guint start, guint end)
{
  const char *next = g_unichar_isspace (g_utf8_get_char (text + end)) ? g_utf8_next_char (text + end) : text + end;
  g_autofree char *unit = g_strndup (next, strcspn (next, " .,;:?!)"));

  return (start > 0 && text[start - 1] == '#') || (text[end] == '.' && g_ascii_isdigit (text[end + 1]))
         || (start > 1 && text[start - 1] == '.' && g_ascii_isdigit (text[start - 2])) || elector_is_time_unit (unit);
}

static void
scan_word (Scanner *self, guint start, guint end)
{
  g_autofree char *word = g_strndup (self->text + start, end - start);
  gboolean has_prefix = strchr ("NPSnp", word[0]) != NULL;
  const ElectorProtocol *protocol = self->config->protocol;
  WordKind kind = classify (word);
  guint64 number = 0;

  if (g_ascii_string_to_unsigned (word + (has_prefix ? 1 : 0), 10, 0, G_MAXUINT32, &number, NULL)
      && !is_quantity (self->text, start, end))
    {
      self->noun = has_prefix ? WORD_NODES : self->noun;
      add_number (self, (guint32) number, start, end);
      return;
    }
  for (guint type = 0; type < protocol->messages.length; type++)
    if (g_str_equal (word, elector_protocol_get_message_name (protocol, type)))
      g_array_append_vals (self->mentions, &(ElectorMention) { ELECTOR_MENTION_MESSAGE, start, end, type, type }, 1);
  if (kind == WORD_GROUP || kind == WORD_NODES)
    g_array_append_vals (self->mentions,
                         &(ElectorMention) { ELECTOR_MENTION_GROUP, start, end, self->config->n_nodes, 1 }, 1);
  self->is_group = kind == WORD_NODES;
  self->is_range = self->has_list && kind == WORD_TO;
  if (self->has_list && (kind == WORD_AND || kind == WORD_TO))
    return;
  self->noun = kind >= WORD_GROUP ? WORD_UNKNOWN : kind;
  self->noun_start = start;
  self->has_list = FALSE;
}

/* Returns the nodes, log entries and messages that a text names, as ElectorMention, in the order of the text. The text
 * may be in English or in the user's language. */
GArray *
elector_mentions_find (const char *text, const ElectorConfig *config)
{
  Scanner self = { .text = text, .config = config, .mentions = g_array_new (FALSE, FALSE, sizeof (ElectorMention)) };

  for (const char *p = text; *p != '\0';)
    {
      const char *start = p;
      gunichar c = g_utf8_get_char (p);

      while (g_unichar_isalnum (g_utf8_get_char (p)) || *p == '_')
        p = g_utf8_next_char (p);
      if (p > start)
        {
          scan_word (&self, (guint) (start - text), (guint) (p - text));
          continue;
        }
      p = g_utf8_next_char (p);
      if (g_unichar_type (c) == G_UNICODE_DASH_PUNCTUATION)
        self.is_range = self.has_list;
      else if (!g_unichar_isspace (c) && !(c == ',' && self.has_list))
        self = (Scanner) { .text = text, .config = config, .mentions = self.mentions };
    }
  return self.mentions;
}

/* Keeps every node that a text may name from being faded. text may be NULL. */
void
elector_focus_name_mentioned (ElectorFocus *self, const char *text, const ElectorConfig *config)
{
  g_autoptr (GArray) mentions = elector_mentions_find (text != NULL ? text : "", config);

  for (guint i = 0; i < mentions->len; i++)
    {
      const ElectorMention *mention = &g_array_index (mentions, ElectorMention, i);

      if (mention->kind == ELECTOR_MENTION_ENTRY || mention->kind == ELECTOR_MENTION_MESSAGE)
        continue;
      for (guint32 node = mention->first; node <= mention->value; node++)
        elector_focus_name (self, (ElectorNodeId) node);
    }
}
