/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "export/sequence.h"

#include "base/escape.h"
#include "base/text-template.h"
#include "base/units.h"
#include "core/node-text.h"
#include "scene/timeline-scene.h"

#include <glib/gi18n-lib.h>
#include <string.h>

typedef enum
{
  ARROW_ARRIVED,
  ARROW_LOST,
  ARROW_FLYING,
  ARROW_ANSWER, /* to the client; likewise the next */
  ARROW_REFUSAL,
  N_ARROWS
} Arrow;

/* How to write characters that mean something: those that always do, and those that do beside their like. */
typedef struct
{
  const char *always;
  const char *doubled;
  const char *code; /* takes the character */
} Escape;

/* How a language writes things. */
typedef struct
{
  const char *begin;
  const char *before_title; /* instead of begin, with a title */
  const char *after_title;
  Escape title;
  Escape text;
  Escape name;
  const char *indent;
  const char *quote; /* around a name */
  const char *arrows[N_ARROWS];
  const char *note;
  const char *colon;
  const char *end;
} Language;

/* A request of the client, or the response to it. */
typedef struct
{
  guint position;
  guint index; /* of the operation */
} ClientMessage;

typedef struct
{
  const Language *language;
  ElectorTrace *trace;
  const ElectorConfig *config;
  const ElectorStory *story;
  gboolean all;
  const ElectorClientOperation *operations; /* those before the end; NULL if the client has no lane */
  guint n_operations;
  GArray *messages;                   /* of ClientMessage, by position */
  GString *text;
} Sequence;

static const Language languages[ELECTOR_N_SEQUENCES] = {
  [ELECTOR_SEQUENCE_MERMAID] = { "sequenceDiagram\n", "---\ntitle: \"", "\"\n---\nsequenceDiagram\n",
                                 { "\"\\", "", "\\%c" }, { "#;<>", "%$", "#%d;" },
                                 { "#;<>%$:@`\"", "", "#%d;" }, "  ", "",
                                 { "->>", "-x", "-)", "-->>", "--x" }, "Note over ", ": ", "" },
  [ELECTOR_SEQUENCE_PLANTUML] = { "@startuml\n", "@startuml\ntitle ", "\n",
                                  { "<\\~%", "*/_-\"[]", "<U+%04X>" }, { "<\\~%", "*/_-\"[]", "<U+%04X>" },
                                  { "<\\~%\"&$=#*|", "/_-[]", "<U+%04X>" }, "", "\"",
                                  { " -> ", " ->x ", " ->> ", " --> ", " -->x " }, "note over ", " : ", "@enduml\n" },
};

static void
append_escaped (GString *text, const char *raw, const Escape *escape)
{
  g_autofree char *line = g_strdelimit (g_strdup (raw), "\t\n\r", ' ');
  g_autofree char *plain = elector_escape_terminal (line);

  for (const char *p = plain; *p != '\0'; p++)
    {
      gboolean doubled = p[1] == *p || (p > plain && p[-1] == *p);

      if (strchr (escape->always, *p) != NULL || (doubled && strchr (escape->doubled, *p) != NULL))
        g_string_append_printf (text, elector_translate_format ("%d", escape->code), *p);
      else
        g_string_append_c (text, *p);
    }
}

static void
append_text (Sequence *self, const char *plain)
{
  g_string_append (self->text, self->language->colon);
  append_escaped (self->text, plain, &self->language->text);
  g_string_append_c (self->text, '\n');
}

static void
append_participants (Sequence *self)
{
  const char *quote = self->language->quote;

  if (self->messages->len > 0)
    {
      g_string_append_printf (self->text, "%sparticipant client as %s", self->language->indent, quote);
      append_escaped (self->text, _("Client"), &self->language->name);
      g_string_append_printf (self->text, "%s\n", quote);
    }
  for (guint lane = 0; lane < self->config->n_nodes; lane++)
    {
      ElectorNodeId i = elector_story_get_node (self->story, lane);
      g_autofree char *name = elector_config_title_node (self->config, i);

      g_string_append_printf (self->text, "%sparticipant n%u as %s", self->language->indent,
                              elector_config_get_id (self->config, i), quote);
      append_escaped (self->text, name, &self->language->name);
      g_string_append_printf (self->text, "%s\n", quote);
    }
}

static void
append_message (Sequence *self, Arrow arrow, guint position)
{
  const ElectorRecord *sent = elector_trace_get_record (self->trace, position);
  const guint32 values[] = { sent->c, elector_story_get_read_value (self->trace, position) };
  g_autofree char *word = elector_story_format_message (self->trace, position, values, values[1] != 0 ? 2 : 1), *line = NULL;

  g_string_append_printf (self->text, "%sn%u%sn%u", self->language->indent, elector_config_get_id (self->config, sent->node),
                          self->language->arrows[arrow], elector_config_get_id (self->config, sent->peer));
  /* Translators: a message */
  line = arrow == ARROW_FLYING ? g_strdup_printf (_("%s, in flight"), word) : g_strdup (word);
  append_text (self, line);
}

/* Writes a note over one node, over two, or without a node over all. Takes text. */
static void
append_note (Sequence *self, ElectorNodeId node, ElectorNodeId peer, char *text)
{
  guint first = 0, last = self->config->n_nodes - 1;

  if (node != ELECTOR_NO_NODE)
    {
      guint other = elector_story_get_lane (self->story, peer != ELECTOR_NO_NODE ? peer : node);

      first = MIN (elector_story_get_lane (self->story, node), other);
      last = MAX (elector_story_get_lane (self->story, node), other);
    }
  g_string_append_printf (self->text, "%s%sn%u", self->language->indent, self->language->note,
                          elector_config_get_id (self->config, elector_story_get_node (self->story, first)));
  if (first != last)
    g_string_append_printf (self->text, ",n%u", elector_config_get_id (self->config, elector_story_get_node (self->story, last)));
  append_text (self, text);
  g_free (text);
}

/* Takes text. */
static char *
add_time (const ElectorRecord *record, char *text)
{
  g_autofree char *clock = elector_format_seconds (record->time), *rest = text;

  return g_strdup_printf ("%s %s", clock, rest);
}

/* --- The client --- */

static int
compare_messages (gconstpointer a, gconstpointer b)
{
  const ClientMessage *one = a, *other = b;

  return (one->position > other->position) - (one->position < other->position);
}

/* The operations of a steady client are routine, unless they are in a conflict or cause a message that is shown. */
static void
list_client_messages (Sequence *self, guint start, guint stop)
{
  guint n_steps;
  const ElectorStoryStep *steps = elector_story_get_steps (self->story, &n_steps);

  self->operations = elector_trace_get_operations (self->trace, stop, &self->n_operations);
  for (guint i = 0; i < self->n_operations; i++)
    {
      const ElectorClientOperation *operation = &self->operations[i];
      const guint positions[] = { operation->sent, operation->ended };
      gboolean is_step = steps[elector_story_find_step (self->story, operation->sent)].position == operation->sent;
      gboolean is_shown = self->all || operation->is_single || is_step || operation->cited < stop;

      for (guint k = 0; k < G_N_ELEMENTS (positions) && is_shown; k++)
        if (positions[k] >= start && positions[k] < stop)
          g_array_append_vals (self->messages, &(ClientMessage) { positions[k], i }, 1);
    }
  g_array_sort (self->messages, compare_messages);
}

static void
append_client_note (Sequence *self, const char *text)
{
  g_string_append_printf (self->text, "%s%sclient", self->language->indent, self->language->note);
  append_text (self, text);
}

static void
append_request (Sequence *self, const ElectorClientOperation *operation)
{
  g_autofree char *name = elector_story_format_operation (operation, ELECTOR_STORY_WAITING, self->config, ELECTOR_STORY_FORM_PLAIN);

  g_string_append_printf (self->text, "%sclient%sn%u", self->language->indent, self->language->arrows[ARROW_ARRIVED],
                          elector_config_get_id (self->config, operation->node));
  append_text (self, name);
}

/* Responses can cross, so each repeats the name of its operation. */
static void
append_response (Sequence *self, const ElectorClientOperation *operation)
{
  ElectorStoryOutcome outcome = elector_story_get_outcome (self->trace, operation);
  ElectorNodeId node = elector_trace_get_record (self->trace, operation->ended)->node;
  gboolean is_accepted = outcome == ELECTOR_STORY_ANSWERED && !operation->is_read;
  g_autofree char *name = elector_story_format_operation (
      operation, outcome, self->config, is_accepted ? ELECTOR_STORY_FORM_PLAIN : ELECTOR_STORY_FORM_WITH_OUTCOME);
  g_autofree char *text = g_strjoin (", ", name, is_accepted ? C_("write", "accepted") : NULL, NULL);

  g_string_append_printf (self->text, "%sn%u%sclient", self->language->indent, elector_config_get_id (self->config, node),
                          self->language->arrows[operation->is_refused ? ARROW_REFUSAL : ARROW_ANSWER]);
  append_text (self, text);
  if (operation->conflict != ELECTOR_CONFLICT_NONE && operation->rival != ELECTOR_NO_OPERATION)
    {
      g_autofree char *conflict = elector_story_format_conflict (&self->operations[operation->rival], operation);

      append_client_note (self, conflict);
    }
}

/* The requests that the diagram shows without a response. */
static void
append_waiting (Sequence *self, guint stop)
{
  for (guint i = 0; i < self->messages->len; i++)
    {
      ElectorClientOperation operation = self->operations[g_array_index (self->messages, ClientMessage, i).index];
      g_autofree char *text = NULL;

      if (operation.ended < stop)
        continue;
      text = elector_story_format_operation (&operation, ELECTOR_STORY_WAITING, self->config, ELECTOR_STORY_FORM_WITH_NODE);
      append_client_note (self, text);
    }
}

/* --- Events --- */

/* Writes the wait before a step, and its timeout. */
static void
append_step (Sequence *self, const ElectorStoryStep *step, ElectorTime since)
{
  const ElectorRecord *record = elector_trace_get_record (self->trace, step->position);

  if (step->follows_wait && !self->all && step->time > since)
    {
      g_autofree char *wait = elector_timeline_format_wait (step->time - MAX (step[-1].time, since));

      /* Translators: a duration */
      append_note (self, ELECTOR_NO_NODE, ELECTOR_NO_NODE, g_strdup_printf (_("%s later"), wait));
    }
  if (step->kind == ELECTOR_STORY_TIMEOUT && self->config->start == 0)
    {
      g_autofree char *name = elector_story_format_timeout (self->config->protocol, record->detail);
      ElectorTimerRun run = elector_story_get_timer (self->story, step);
      ElectorTime timeout = elector_timer_run_get_timeout (&run, self->trace);
      g_autofree char *length = elector_timeline_format_timeout (timeout);

      append_note (self, record->node, ELECTOR_NO_NODE, g_strjoin (" · ", name, timeout > 0 ? length : NULL, NULL));
    }
}

static void
append_record (Sequence *self, guint position, const ElectorStoryStep *step)
{
  const ElectorRecord *record = elector_trace_get_record (self->trace, position);
  gboolean is_request = record->kind == ELECTOR_RECORD_WRITE || record->kind == ELECTOR_RECORD_READ;

  if (record->kind == ELECTOR_RECORD_DELIVER || record->kind == ELECTOR_RECORD_DROP)
    {
      if (self->all || (step->position == position && step->kind == ELECTOR_STORY_MESSAGE))
        append_message (self, record->kind == ELECTOR_RECORD_DELIVER ? ARROW_ARRIVED : ARROW_LOST, record->cause);
    }
  else if (record->kind == ELECTOR_RECORD_ROLE && !self->config->protocol->is_leaderless)
    append_note (self, record->node, ELECTOR_NO_NODE, add_time (record, elector_record_format (record, self->config)));
  else if (step->position == position && step->kind == ELECTOR_STORY_FAULT && !is_request)
    append_note (self, record->node, elector_record_is_network (record) ? record->peer : ELECTOR_NO_NODE,
                 add_time (record, elector_story_format_fault (self->story, self->trace, position)));
  else if (record->kind == ELECTOR_RECORD_CRASH && (record->code & (ELECTOR_RECORD_GIVEN | ELECTOR_RECORD_FAILED)) != 0)
    append_note (self, record->node, ELECTOR_NO_NODE, add_time (record, elector_record_format (record, self->config)));
}

static void
append_events (Sequence *self, guint start, guint stop, ElectorTime since)
{
  guint n_steps, n_writes;
  const ElectorStoryStep *steps = elector_story_get_steps (self->story, &n_steps);
  const ElectorStoryWrite *writes = elector_story_get_writes (self->story, &n_writes);
  guint step = elector_story_find_step (self->story, start);
  guint write = ELECTOR_BISECT (i, 0, n_writes, writes[i].position < start);
  guint next = 0;

  for (guint i = start; i < stop; i++)
    {
      step += step + 1 < n_steps && steps[step + 1].position == i;
      if (steps[step].position == i)
        append_step (self, &steps[step], since);
      append_record (self, i, &steps[step]);
      if (next < self->messages->len && g_array_index (self->messages, ClientMessage, next).position == i)
        {
          const ElectorClientOperation *operation = &self->operations[g_array_index (self->messages, ClientMessage, next++).index];

          if (operation->sent == i)
            append_request (self, operation);
          else
            append_response (self, operation);
        }
      for (; write < n_writes && writes[write].position <= i; write++)
        if (self->operations == NULL || !elector_story_write_is_known_to_client (&writes[write]))
          append_note (self, writes[write].node, ELECTOR_NO_NODE,
                       elector_story_format_write (&writes[write], self->config->protocol));
    }
}

/* What is under way before the record at stop, in the order in which it was sent. */
static void
append_flying (Sequence *self, guint stop)
{
  const ElectorHistory *history = elector_trace_get_history (self->trace);

  for (guint i = elector_trace_get_first (self->trace); i < stop; i++)
    {
      const ElectorRecord *record = elector_trace_get_record (self->trace, i);

      if ((record->kind == ELECTOR_RECORD_SEND || record->kind == ELECTOR_RECORD_DUPLICATE)
          && (self->all || (self->config->protocol->quiet_messages >> record->detail & 1) == 0)
          && elector_history_find_end (history, i) >= stop)
        append_message (self, ARROW_FLYING, i);
    }
}

/* What happened from since to until, both included. title: plain text, or NULL. all: also messages that only pass the
 * time, like heartbeats. */
char *
elector_sequence_format (ElectorTrace *trace, ElectorSequenceLanguage language, const char *title, ElectorTime since,
                         ElectorTime until, gboolean all)
{
  g_autoptr (GArray) messages = g_array_new (FALSE, FALSE, sizeof (ClientMessage));
  Sequence self = { .trace = trace, .config = elector_trace_get_config (trace),
                    .story = elector_story_get (trace, TRUE), .all = all, .messages = messages };
  guint start = elector_trace_find_time (trace, since - 1);
  guint stop = elector_trace_find_time (trace, until);

  g_return_val_if_fail (language < ELECTOR_N_SEQUENCES, NULL);
  self.language = &languages[language];
  self.text = g_string_new (title != NULL ? self.language->before_title : self.language->begin);
  if (title != NULL)
    {
      append_escaped (self.text, title, &self.language->title);
      g_string_append (self.text, self.language->after_title);
    }
  if (elector_story_has_client (self.story))
    list_client_messages (&self, start, stop);
  append_participants (&self);
  append_events (&self, start, stop, since);
  append_flying (&self, stop);
  append_waiting (&self, stop);
  g_string_append (self.text, self.language->end);
  return g_string_free (self.text, FALSE);
}
