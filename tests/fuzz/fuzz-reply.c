/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Feeds any text to the reply parser, and then plays it as a script: the first line is the hello reply, and the other
 * lines answer the steps in turn. */

#include "run/elector-run.h"
#include "script/canonical.h"
#include "script/reply-cache.h"
#include "script/script-private.h"
#include "script/wire.h"
#include "trace/beats.h"

#include <stdint.h>
#include <string.h>

#define EVENTS_MAX 60

int LLVMFuzzerTestOneInput (const uint8_t *data, size_t size);

/* This file stands in for script/host/child.c. */
struct ElectorChild
{
  guint n_replies;
  GHashTable *replies; /* by request, so that the program is pure */
};

static GStrv lines;

ElectorChild *
elector_child_new_python (GError **error)
{
  ElectorChild *self = g_new0 (ElectorChild, 1);

  self->replies = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  return self;
}

ElectorChild *
elector_child_new_command (const char *const *argv, const ElectorChildOptions *options, GError **error)
{
  return elector_child_new_python (error);
}

void
elector_child_set_cancellable (ElectorChild *self, GCancellable *cancellable)
{
}

void
elector_child_limit_hangs (ElectorChild *self, gint64 first_time, gint64 time)
{
}

void
elector_child_free (ElectorChild *self)
{
  g_hash_table_unref (self->replies);
  g_free (self);
}

char *
elector_child_ask (ElectorChild *self, const char *request, GError **error)
{
  guint n_steps = g_strv_length (lines) - 1;

  if (!g_hash_table_contains (self->replies, request))
    {
      guint line = self->n_replies == 0 || n_steps == 0 ? 0 : 1 + (self->n_replies - 1) % n_steps;

      g_hash_table_insert (self->replies, g_strdup (request), lines[line]);
      self->n_replies++;
    }
  return g_strdup (g_hash_table_lookup (self->replies, request));
}

gboolean
elector_child_ask_batch (ElectorChild *self, const GString *requests, guint n_replies, GPtrArray *replies,
                         GError **error)
{
  for (guint i = 0; i < n_replies && replies != NULL; i++)
    g_ptr_array_add (replies, elector_child_ask (self, requests->str, error));
  return TRUE;
}

gint64
elector_child_get_cpu_time (ElectorChild *self)
{
  return 0;
}

char *
elector_child_take_remarks (ElectorChild *self)
{
  return NULL;
}

/* The canonical text of any accepted object is accepted, and is its own canonical text. */
static void
check_canonical_text (const char *line)
{
  g_autoptr (json_t) object = elector_wire_parse_object (line, NULL);
  g_autoptr (json_t) again = NULL;
  g_autofree char *text = NULL;
  g_autofree char *second = NULL;

  if (object == NULL)
    return;
  text = elector_canonical_format (object);
  again = elector_wire_parse_object (text, NULL);
  g_assert (again != NULL);
  second = elector_canonical_format (again);
  g_assert_cmpstr (text, ==, second);
}

/* The cache, which parses a line in parts, agrees with parsing it whole. */
static void
check_cache (ElectorReplyCache *cache, const char *line)
{
  g_autoptr (json_t) root = elector_wire_parse_object (line, NULL);
  g_autoptr (ElectorReply) whole = root != NULL ? elector_reply_new (line, root, FALSE, NULL) : NULL;
  g_autoptr (ElectorReply) cached = elector_reply_cache_parse (cache, line, FALSE, NULL);

  g_assert_cmpint (cached != NULL, ==, whole != NULL);
  if (whole == NULL)
    return;
  g_assert_cmpstr (cached->state, ==, whole->state);
  g_assert_cmpstr (cached->disk, ==, whole->disk);

  /* The cache need not parse these two. */
  if (json_is_null (json_object_get (cached->root, "state")) && json_is_null (json_object_get (cached->root, "disk")))
    {
      json_object_set_new (root, "state", json_null ());
      json_object_set_new (root, "disk", json_null ());
    }
  g_assert_true (json_equal (cached->root, root));
}

static void
play (ElectorScript *script)
{
  g_autoptr (ElectorScenario) scenario = elector_scenario_new_standard (elector_script_get_protocol (script), 3, 1);
  g_autoptr (ElectorRun) run = elector_run_new (scenario);
  const ElectorConfig *config = elector_scenario_get_config (scenario);
  ElectorTrace *trace = elector_run_get_trace (run);
  ElectorBeats *beats = NULL;

  for (guint i = 0; i < EVENTS_MAX; i++)
    elector_run_step (run, ELECTOR_MAX_DURATION);
  for (guint i = 0; i < elector_trace_get_length (trace); i++)
    g_free (elector_record_format (elector_trace_get_record (trace, i), config));
  beats = elector_beats_new (trace);
  elector_beats_update (beats, ELECTOR_TRACE_LIMIT);
  for (guint i = 0; i < elector_beats_get_length (beats); i++)
    elector_beat_get_sentence (elector_beats_get (beats, i), config);
  elector_beats_free (beats);
  g_free (elector_script_format_description (script));
}

int
LLVMFuzzerTestOneInput (const uint8_t *data, size_t size)
{
  g_autofree char *text = g_strndup ((const char *) data, size);
  g_autoptr (ElectorScript) script = NULL;
  ElectorReplyCache cache = { 0 };

  if (text == NULL || *text == '\0')
    return 0;
  g_log_set_always_fatal (G_LOG_LEVEL_WARNING | G_LOG_LEVEL_CRITICAL);
  lines = g_strsplit (text, "\n", -1);
  for (guint i = 0; lines[i] != NULL; i++)
    {
      check_canonical_text (lines[i]);
      check_cache (&cache, lines[i]);
    }
  elector_reply_cache_clear (&cache);
  script = size % 2 == 0 ? elector_script_new_python ("fuzz.py", "one\ntwo\nthree\n", NULL, NULL)
                         : elector_script_new_command ("fuzz", NULL, NULL);
  if (script != NULL)
    play (script);
  g_strfreev (lines);
  return 0;
}
