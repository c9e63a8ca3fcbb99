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
  const char *arrows[3];
  const char *note;
  const char *colon;
  const char *end;
} Language;

typedef struct
{
  const Language *language;
  ElectorTrace *trace;
  const ElectorConfig *config;
  const ElectorStory *story;
  gboolean all;
  GString *text;
} Sequence;

static const Language languages[ELECTOR_N_SEQUENCES] = {
  [ELECTOR_SEQUENCE_MERMAID] = { "sequenceDiagram\n", "---\ntitle: \"", "\"\n---\nsequenceDiagram\n",
                                 { "\"\\", "", "\\%c" }, { "#;<>", "%$", "#%d;" },
                                 { "#;<>%$:@`\"", "", "#%d;" }, "  ", "",
                                 { "->>", "-x", "-)" }, "Note over ", ": ", "" },
  [ELECTOR_SEQUENCE_PLANTUML] = { "@startuml\n", "@startuml\ntitle ", "\n",
                                  { "<\\~%", "*/_-\"[]", "<U+%04X>" }, { "<\\~%", "*/_-\"[]", "<U+%04X>" },
                                  { "<\\~%\"&$=#*|", "/_-[]", "<U+%04X>" }, "", "\"",
                                  { " -> ", " ->x ", " ->> " }, "note over ", " : ", "@enduml\n" },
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
  g_autofree char *word = elector_story_format_message (self->config, sent, values, values[1] != 0 ? 2 : 1), *line = NULL;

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

  if (record->kind == ELECTOR_RECORD_DELIVER || record->kind == ELECTOR_RECORD_DROP)
    {
      if (self->all || (step->position == position && step->kind == ELECTOR_STORY_MESSAGE))
        append_message (self, record->kind == ELECTOR_RECORD_DELIVER ? ARROW_ARRIVED : ARROW_LOST, record->cause);
    }
  else if (record->kind == ELECTOR_RECORD_ROLE)
    append_note (self, record->node, ELECTOR_NO_NODE, add_time (record, elector_record_format (record, self->config)));
  else if (step->position == position && step->kind == ELECTOR_STORY_FAULT && record->kind != ELECTOR_RECORD_WRITE)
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

  for (guint i = start; i < stop; i++)
    {
      step += step + 1 < n_steps && steps[step + 1].position == i;
      if (steps[step].position == i)
        append_step (self, &steps[step], since);
      append_record (self, i, &steps[step]);
      for (; write < n_writes && writes[write].position <= i; write++)
        append_note (self, writes[write].node, ELECTOR_NO_NODE, elector_story_format_write (&writes[write]));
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
  Sequence self = { .trace = trace, .config = elector_trace_get_config (trace),
                    .story = elector_story_get (trace, TRUE), .all = all };
  guint stop = elector_trace_find_time (trace, until);

  g_return_val_if_fail (language < ELECTOR_N_SEQUENCES, NULL);
  self.language = &languages[language];
  self.text = g_string_new (title != NULL ? self.language->before_title : self.language->begin);
  if (title != NULL)
    {
      append_escaped (self.text, title, &self.language->title);
      g_string_append (self.text, self.language->after_title);
    }
  append_participants (&self);
  append_events (&self, elector_trace_find_time (trace, since - 1), stop, since);
  append_flying (&self, stop);
  g_string_append (self.text, self.language->end);
  return g_string_free (self.text, FALSE);
}
