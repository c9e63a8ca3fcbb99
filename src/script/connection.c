/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "script/connection.h"

#include "script/canonical.h"
#include "script/reply-cache.h"
#include "script/script-error.h"
#include "script/wire.h"

#include <glib/gi18n-lib.h>
#include <string.h>

/* The first steps are each followed by a repeated one, and later only every so many. The Python host looks for hidden
 * state itself, so it needs fewer repetitions. */
#define COMMAND_REPEATED_STEPS 200
#define PYTHON_REPEATED_STEPS 4
#define REPEAT_INTERVAL 32

/* In a trial, a command hangs if it takes this long, and several times as long as it has ever taken in the run. */
#define HANG_TIME_MIN (2 * G_TIME_SPAN_SECOND)
#define HANG_FACTOR 4

/* Reading a child's CPU time takes about as long as a step, so the costs of replies are sampled, as in a profiler: the
 * step that ends such an interval bears all time since the last reading. A slow step therefore bears its own. */
#define COST_INTERVAL (20 * G_TIME_SPAN_MILLISECOND)

struct ElectorConnection
{
  char *source;   /* Python, or NULL */
  char *function; /* the name of the function in source that answers, or NULL for its class Node */
  GStrv argv;     /* a command, or NULL */
  char *folder;
  gboolean isolated;
  const struct ElectorSecrets *secrets; /* borrowed, or NULL */
  char *command;                        /* of a transcript */
  char *transcript;                     /* or NULL */
  GHashTable *replies;                  /* of the transcript, by request */

  gboolean is_for_trials;
  GCancellable *cancellable; /* borrowed, or NULL */
  gint64 longest_start;      /* in real time; for trials, that of the origin */
  gint64 longest_step;
  GError *start_failure; /* for trials, which do not try again */

  gboolean is_stateful;
  ElectorReplyCache cache;

  ElectorChild *child;
  gint64 cpu_time; /* of earlier children, and of replies from a pool */
  guint64 n_steps;
  char *sample_request; /* an earlier step, to be asked again */
  guint64 sample_essence;

  ElectorReplyPool *pool; /* borrowed, or NULL */
  gboolean is_scout;
  ElectorPoolUse pool_use;
  gint64 time_since_reading; /* that the child has spent on steps, in real time */
  gint64 last_reading;       /* of the child's CPU time */
};

ElectorConnection *
elector_connection_new_python (const char *source)
{
  ElectorConnection *self = g_new0 (ElectorConnection, 1);

  self->source = g_strdup (source);
  return self;
}

ElectorConnection *
elector_connection_new_function (const char *source, const char *name)
{
  ElectorConnection *self = elector_connection_new_python (source);

  self->function = g_strdup (name);
  return self;
}

ElectorConnection *
elector_connection_new_command (const char *const *argv, const ElectorChildOptions *options)
{
  ElectorConnection *self = g_new0 (ElectorConnection, 1);

  self->argv = g_strdupv ((GStrv) argv);
  self->folder = options != NULL ? g_strdup (options->folder) : NULL;
  self->isolated = options != NULL && options->isolated;
  self->secrets = options != NULL ? options->secrets : NULL;
  return self;
}

ElectorConnection *
elector_connection_new_transcript (const char *command, const char *transcript)
{
  ElectorConnection *self = g_new0 (ElectorConnection, 1);
  g_auto (GStrv) lines = g_strsplit (transcript, "\n", -1);

  self->command = g_strdup (command);
  self->transcript = g_strdup (transcript);
  self->replies = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  for (guint i = 0; lines[i] != NULL && lines[i + 1] != NULL; i += 2)
    g_hash_table_insert (self->replies, g_strdup (lines[i]), g_strdup (lines[i + 1]));
  return self;
}

ElectorConnection *
elector_connection_new_for_trials (ElectorConnection *origin)
{
  ElectorConnection *self = elector_connection_new_python (origin->source);

  self->argv = g_strdupv (origin->argv);
  self->folder = g_strdup (origin->folder);
  self->isolated = origin->isolated;
  self->secrets = origin->secrets;
  self->command = g_strdup (origin->command);
  self->replies = origin->replies != NULL ? g_hash_table_ref (origin->replies) : NULL;
  self->is_stateful = origin->is_stateful;
  self->is_for_trials = TRUE;
  return self;
}

void
elector_connection_follow (ElectorConnection *self, ElectorConnection *origin)
{
  self->longest_start = origin->longest_start;
  self->longest_step = origin->longest_step;
}

/* The Python host cannot block, and its limit on CPU time is short already. */
static void
configure_child (ElectorConnection *self)
{
  elector_child_set_cancellable (self->child, self->cancellable);
  if (self->is_for_trials && self->argv != NULL)
    elector_child_limit_hangs (self->child, MAX (HANG_TIME_MIN, HANG_FACTOR * self->longest_start),
                               MAX (HANG_TIME_MIN, HANG_FACTOR * self->longest_step));
}

void
elector_connection_set_cancellable (ElectorConnection *self, GCancellable *cancellable)
{
  self->cancellable = cancellable;
  if (self->child != NULL)
    configure_child (self);
}

const char *
elector_connection_get_transcript (ElectorConnection *self)
{
  return self->transcript;
}

void
elector_connection_set_stateful (ElectorConnection *self, gboolean is_stateful)
{
  self->is_stateful = is_stateful;
  elector_connection_clear_cache (self);
}

static void
restart_costs (ElectorConnection *self)
{
  self->time_since_reading = 0;
  if (self->pool != NULL && self->child != NULL)
    self->last_reading = elector_child_get_cpu_time (self->child);
}

void
elector_connection_set_pool (ElectorConnection *self, ElectorReplyPool *pool, gboolean is_scout)
{
  self->pool = pool;
  self->is_scout = is_scout;
  self->pool_use = (ElectorPoolUse) { 0 };
  restart_costs (self);
}

ElectorPoolUse
elector_connection_get_pool_use (ElectorConnection *self)
{
  return self->pool_use;
}

ElectorReply *
elector_connection_parse (ElectorConnection *self, const char *line, GError **error)
{
  return elector_reply_cache_parse (&self->cache, line, self->is_stateful, error);
}

const json_t *
elector_connection_parse_attributes (ElectorConnection *self, const char *text)
{
  return elector_reply_cache_parse_attributes (&self->cache, text);
}

void
elector_connection_clear_cache (ElectorConnection *self)
{
  elector_reply_cache_clear (&self->cache);
}

gboolean
elector_connection_is_open (ElectorConnection *self)
{
  return self->child != NULL;
}

gint64
elector_connection_get_cpu_time (ElectorConnection *self)
{
  return self->cpu_time + (self->child != NULL ? elector_child_get_cpu_time (self->child) : 0);
}

void
elector_connection_close (ElectorConnection *self)
{
  self->cpu_time = elector_connection_get_cpu_time (self);
  g_clear_pointer (&self->child, elector_child_free);
  elector_connection_clear_cache (self);
}

void
elector_connection_free (ElectorConnection *self)
{
  elector_connection_close (self);
  g_free (self->source);
  g_free (self->function);
  g_strfreev (self->argv);
  g_free (self->folder);
  g_free (self->command);
  g_free (self->transcript);
  g_clear_pointer (&self->replies, g_hash_table_unref);
  g_free (self->sample_request);
  g_clear_error (&self->start_failure);
  g_free (self);
}

/* Raises *longest to the time that the reply takes. */
static char *
ask_timed (ElectorConnection *self, const char *request, gint64 *longest, GError **error)
{
  gint64 start = g_get_monotonic_time ();
  char *line = elector_child_ask (self->child, request, error);
  gint64 time = g_get_monotonic_time () - start;

  if (line != NULL)
    *longest = MAX (*longest, time);
  self->time_since_reading += time;
  return line;
}

json_t *
elector_connection_open (ElectorConnection *self, GError **error)
{
  const ElectorChildOptions options = { .folder = self->folder, .isolated = self->isolated, .secrets = self->secrets };
  g_autoptr (json_t) hello = json_pack ("{s:s, s:i}", "type", "hello", "version", 1);
  g_autoptr (GString) request = g_string_new (NULL);
  g_autofree char *line = NULL;
  json_t *root = NULL;

  elector_connection_close (self);
  if (self->function != NULL)
    json_object_set_new (hello, "function", elector_json_string (self->function));
  if (self->source != NULL)
    {
      json_object_set_new (hello, "source", elector_json_string (self->source));
      self->child = elector_child_new_python (error);
    }
  else
    self->child = elector_child_new_command ((const char *const *) self->argv, &options, error);
  if (self->child == NULL)
    return NULL;
  configure_child (self);
  elector_json_dump (request, hello, JSON_COMPACT);
  line = ask_timed (self, request->str, &self->longest_start, error);
  root = line != NULL ? elector_wire_parse_object (line, error) : NULL;
  if (root == NULL)
    elector_connection_close (self);
  else
    g_free (elector_child_take_remarks (self->child));
  restart_costs (self);
  return root;
}

static gboolean
start_child (ElectorConnection *self, GError **error)
{
  g_autoptr (json_t) hello = NULL;
  ElectorReplyError problem = { 0 };

  hello = elector_connection_open (self, error);
  if (hello == NULL || !elector_reply_read_error (hello, &problem, error))
    return FALSE;
  if (problem.text != NULL)
    g_set_error_literal (error, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_PROGRAM, problem.text);
  return problem.text == NULL;
}

/* A program may be unable to run twice at once, which says nothing about its steps. */
static gboolean
ensure_child (ElectorConnection *self, GError **error)
{
  if (self->child != NULL)
    return TRUE;
  if (!self->is_for_trials)
    return start_child (self, error);
  if (g_cancellable_set_error_if_cancelled (self->cancellable, error))
    return FALSE;
  if (self->start_failure == NULL && start_child (self, &self->start_failure))
    return TRUE;
  if (g_error_matches (self->start_failure, G_IO_ERROR, G_IO_ERROR_CANCELLED))
    g_propagate_error (error, g_steal_pointer (&self->start_failure));
  else
    g_set_error_literal (error, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_UNAVAILABLE, self->start_failure->message);
  return FALSE;
}

static ElectorReply *
look_up (ElectorConnection *self, const char *request, GError **error)
{
  const char *line = g_hash_table_lookup (self->replies, request);

  if (line == NULL)
    {
      g_set_error (error, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_UNAVAILABLE,
                   _ ("the file holds no reply for this step, and a file never starts a command. To continue, choose "
                      "the program “exec:%s” as the algorithm"),
                   self->command);
      return NULL;
    }
  return elector_connection_parse (self, line, error);
}

/* Returns the line of a reply, with what the child wrote to standard error added to its remarks. */
static char *
add_remarks (const ElectorReply *reply, char *errors)
{
  g_auto (GStrv) lines = g_strsplit (g_strchomp (errors), "\n", -1);
  g_autoptr (json_t) added = elector_json_strings (lines);
  g_autoptr (json_t) amended = elector_wire_parse_object (reply->text, NULL);
  json_t *log = json_array ();

  json_array_extend (log, json_object_get (reply->root, "log"));
  json_array_extend (log, added);
  json_object_set_new (amended, "log", log);
  return elector_canonical_format (amended);
}

static ElectorReply *
ask_child (ElectorConnection *self, const char *request, GError **error)
{
  g_autofree char *line = ask_timed (self, request, &self->longest_step, error);
  g_autoptr (ElectorReply) reply = line != NULL ? elector_connection_parse (self, line, error) : NULL;
  g_autofree char *errors = reply != NULL ? elector_child_take_remarks (self->child) : NULL;
  g_autofree char *amended = errors != NULL ? add_remarks (reply, errors) : NULL;

  return amended != NULL ? elector_connection_parse (self, amended, error) : g_steal_pointer (&reply);
}

/* Returns the CPU time that the step which has just ended stands for. */
static gint64
sample_cost (ElectorConnection *self)
{
  gint64 earlier_reading = self->last_reading;

  if (self->time_since_reading < COST_INTERVAL)
    return 0;
  restart_costs (self);
  return MAX (self->last_reading - earlier_reading, 0);
}

/* A reply with an error is not shared, because a lack of memory may depend on the process. */
static ElectorReply *
ask_with_pool (ElectorConnection *self, const char *request, GError **error)
{
  gint64 cost = 0;
  g_autofree char *line = elector_reply_pool_find (self->pool, request, self->is_scout, &cost);
  ElectorReply *reply = NULL;

  if (line != NULL)
    {
      self->cpu_time += cost;
      self->pool_use.n_taken++;
      return elector_connection_parse (self, line, error);
    }
  reply = ask_child (self, request, error);
  if (reply == NULL)
    return NULL;
  cost = sample_cost (self);
  if (reply->error.is_impure)
    elector_reply_pool_discard (self->pool);
  else if (reply->error.text == NULL)
    {
      elector_reply_pool_add (self->pool, request, reply->text, cost, self->is_scout);
      self->pool_use.n_added++;
    }
  return reply;
}

/* Asks the sampled step again, now that other steps have run in between. Its first reply may have come from a pool. */
static gboolean
repeat_sample (ElectorConnection *self, GError **error)
{
  g_autoptr (ElectorReply) reply = ask_child (self, self->sample_request, error);

  if (reply == NULL)
    return FALSE;
  if (elector_reply_hash_essence (reply) == self->sample_essence)
    return TRUE;
  if (self->pool != NULL)
    elector_reply_pool_discard (self->pool);
  g_set_error (error, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_IMPURE,
               _ ("the program is not pure: it gave two different replies to the same step. A step may depend only on "
                  "the node’s state, its disk and the event, and not on a clock, random numbers or global variables"));
  return FALSE;
}

static gboolean
check_purity (ElectorConnection *self, const char *request, ElectorReply *reply, GError **error)
{
  guint64 n_repeated = self->source != NULL ? PYTHON_REPEATED_STEPS : COMMAND_REPEATED_STEPS;

  self->n_steps++;
  if (reply->error.is_impure || (self->n_steps > n_repeated && self->n_steps % REPEAT_INTERVAL != 0))
    return TRUE;
  if (self->sample_request != NULL && !repeat_sample (self, error))
    return FALSE;
  g_free (self->sample_request);
  self->sample_request = g_strdup (request);
  self->sample_essence = elector_reply_hash_essence (reply);
  return self->n_steps > n_repeated || repeat_sample (self, error);
}

ElectorReply *
elector_connection_ask (ElectorConnection *self, const char *request, GError **error)
{
  g_autoptr (ElectorReply) reply = NULL;

  if (self->replies != NULL)
    return look_up (self, request, error);
  if (ensure_child (self, error))
    reply = (self->pool != NULL ? ask_with_pool : ask_child) (self, request, error);
  if (reply != NULL && (self->is_stateful || self->is_for_trials || check_purity (self, request, reply, error)))
    return g_steal_pointer (&reply);
  elector_connection_close (self);
  return NULL;
}

gboolean
elector_connection_ask_batch (ElectorConnection *self, const GString *requests, guint n_replies, GPtrArray *replies,
                              GError **error)
{
  if (!ensure_child (self, error) || !elector_child_ask_batch (self->child, requests, n_replies, replies, error))
    {
      elector_connection_close (self);
      return FALSE;
    }
  g_free (elector_child_take_remarks (self->child));
  return TRUE;
}
