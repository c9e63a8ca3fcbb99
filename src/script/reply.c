/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "script/reply.h"

#include "core/node-ids.h"
#include "script/json-text.h"
#include "script/script-error.h"

#include <glib/gi18n-lib.h>
#include <math.h>
#include <string.h>

#define NAME_MAX_BYTES 80

static gboolean
read_seconds (const ElectorJson *node, ElectorTime *time)
{
  double microseconds = elector_wire_to_double (node) * ELECTOR_SEC;

  if (!(microseconds >= 0 && microseconds <= (double) ELECTOR_MAX_DURATION))
    return FALSE;
  *time = llround (microseconds);
  return TRUE;
}

gboolean
elector_reply_read_duration (const ElectorJson *node, const char *name, ElectorRange *range, GError **error)
{
  const ElectorJson *low = node;
  const ElectorJson *high = node;

  if (elector_wire_is_array (node) && node->length == 2)
    {
      low = &node->items[0];
      high = &node->items[1];
    }
  return (read_seconds (low, &range->low) && read_seconds (high, &range->high) && range->low <= range->high)
         || elector_wire_refuse (name, _ ("a number from 0 to 3600, or an ascending pair of such numbers"), error);
}

/* Names appear as single words in faults and files. */
gboolean
elector_reply_check_name (const char *name, const char *member, GError **error)
{
  gboolean is_valid = name != NULL && *name != '\0' && strlen (name) <= NAME_MAX_BYTES;

  for (const char *at = name; is_valid && *at != '\0'; at = g_utf8_next_char (at))
    is_valid = g_unichar_isalnum (g_utf8_get_char (at)) || strchr ("-_.", *at) != NULL;
  return is_valid || elector_wire_refuse (member, _ ("a short name of letters, digits, “-”, “_” and “.”"), error);
}

static gboolean
read_line (const ElectorJson *object, guint32 *line, GError **error)
{
  return elector_wire_get_count (object, "line", G_MAXINT32, line, error);
}

gboolean
elector_reply_read_error (const ElectorJson *root, ElectorReplyError *result, GError **error)
{
  const ElectorJson *node = elector_wire_get (root, "error");
  const ElectorJson *object = elector_wire_is_object (node) ? node : NULL;
  const char *kind = NULL;

  if (node == NULL)
    return TRUE;
  if (object == NULL || !elector_wire_is_string (elector_wire_get (object, "text")))
    return elector_wire_refuse ("error", _ ("an object with a “text”"), error);
  if (!elector_wire_get_string (object, "text", &result->text, error)
      || !elector_wire_get_string (object, "values", &result->values, error)
      || !elector_wire_get_string (object, "kind", &kind, error) || !read_line (object, &result->line, error)
      || !elector_wire_get_count (object, "column", G_MAXINT32, &result->column, error))
    return FALSE;
  result->is_impure = g_strcmp0 (kind, "impure") == 0;
  return TRUE;
}

static gboolean
read_lines (ElectorReply *self, GError **error)
{
  const ElectorJson *array = NULL;

  if (!elector_wire_get_array (self->root, "lines", &array, error))
    return FALSE;
  for (guint i = 0; i < MIN (elector_wire_count (array), ELECTOR_MAX_STEPS); i++)
    {
      const ElectorJson *node = &array->items[i];
      guint32 line = 0;

      if (!elector_wire_is_integer (node))
        return elector_wire_refuse ("lines", _ ("an array of integers"), error);
      line = (guint32) CLAMP (node->integer, 0, G_MAXINT32);
      g_array_append_val (self->lines, line);
    }
  return TRUE;
}

static gboolean
read_remarks (ElectorReply *self, GError **error)
{
  const ElectorJson *array = NULL;

  if (!elector_wire_get_array (self->root, "log", &array, error))
    return FALSE;
  for (guint i = 0; i < elector_wire_count (array); i++)
    {
      if (!elector_wire_is_string (&array->items[i]))
        return elector_wire_refuse ("log", _ ("an array of strings"), error);
      g_ptr_array_add (self->remarks, (gpointer) array->items[i].string);
    }
  return TRUE;
}

static gboolean
require (const ElectorJson *object, const char *name, GError **error)
{
  if (elector_wire_has (object, name))
    return TRUE;
  g_set_error (error, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_REPLY, _ ("“%s” is missing from the reply"), name);
  return FALSE;
}

static gboolean
read_name (const ElectorJson *object, const char **name, GError **error)
{
  return require (object, "name", error) && elector_wire_get_string (object, "name", name, error)
         && elector_reply_check_name (*name, "name", error);
}

static gboolean
read_send (ElectorReply *self, const ElectorJson *object, GError **error)
{
  ElectorReplySend send = {
    .to = ELECTOR_REPLY_NO_ID,
    .fields = elector_wire_get (object, "fields"),
    .payload = elector_wire_get (object, "payload"),
  };

  if (!read_name (object, &send.name, error) || !read_line (object, &send.line, error)
      || !elector_wire_get_count (object, "to", ELECTOR_MAX_ID, &send.to, error))
    return FALSE;
  if (send.to == ELECTOR_REPLY_NO_ID)
    return elector_wire_refuse ("to", _ ("the id of a node"), error);
  if (send.fields != NULL && !elector_wire_is_object (send.fields))
    return elector_wire_refuse ("fields", _ ("an object"), error);
  g_array_append_val (self->sends, send);
  return TRUE;
}

static gboolean
read_timer (ElectorReply *self, const ElectorJson *object, GError **error)
{
  const ElectorJson *seconds = elector_wire_get (object, "seconds");
  ElectorReplyTimer timer = { .cancels = seconds == NULL, .times = 1 };

  if (!read_name (object, &timer.name, error) || !read_line (object, &timer.line, error)
      || !require (object, "seconds", error) || !elector_wire_get_boolean (object, "routine", &timer.is_routine, error)
      || !elector_wire_get_count (object, "times", ELECTOR_REPLY_TIMES_MAX, &timer.times, error)
      || (seconds != NULL && !elector_reply_read_duration (seconds, "seconds", &timer.duration, error)))
    return FALSE;
  if (timer.times == 0)
    return elector_wire_refuse ("times", _ ("a positive integer"), error);
  g_array_append_val (self->timers, timer);
  return TRUE;
}

static gboolean
check_length (const ElectorJson *array, const char *name, guint maximum, GError **error)
{
  if (elector_wire_count (array) <= maximum)
    return TRUE;
  g_set_error (error, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_LIMIT, _ ("one step has more than %u entries in “%s”"),
               maximum, name);
  return FALSE;
}

typedef gboolean (*ReadObject) (ElectorReply *self, const ElectorJson *object, GError **error);

static gboolean
read_objects (ElectorReply *self, const char *name, guint maximum, ReadObject read_object, GError **error)
{
  const ElectorJson *array = NULL;

  if (!elector_wire_get_array (self->root, name, &array, error) || !check_length (array, name, maximum, error))
    return FALSE;
  for (guint i = 0; i < elector_wire_count (array); i++)
    {
      if (!elector_wire_is_object (&array->items[i]))
        return elector_wire_refuse (name, _ ("an array of objects"), error);
      if (!read_object (self, &array->items[i], error))
        return FALSE;
    }
  return TRUE;
}

static gboolean
read_candidacy (ElectorReply *self, GError **error)
{
  const ElectorJson *node = elector_wire_get (self->root, "candidate");

  if (elector_wire_is_string (node) && strcmp (node->string, "pre") == 0)
    self->candidacy = ELECTOR_ROLE_PRE_CANDIDATE;
  else if (elector_wire_is_boolean (node))
    self->candidacy = node->boolean ? ELECTOR_ROLE_CANDIDATE : ELECTOR_ROLE_FOLLOWER;
  else if (node != NULL)
    return elector_wire_refuse ("candidate", _ ("true, false or \"pre\""), error);
  return TRUE;
}

static gboolean
is_count (const ElectorJson *node)
{
  return elector_wire_is_integer (node) && node->integer >= 0 && node->integer <= ELECTOR_REPLY_TERM_MAX;
}

/* Appends a run to the log, and updates its length and last term. */
static gboolean
read_run (ElectorReply *self, const ElectorJson *node, GError **error)
{
  const ElectorJson *pair = elector_wire_is_array (node) ? node : NULL;
  ElectorTermRun run;

  if (elector_wire_count (pair) != 2 || !is_count (&pair->items[0]) || !is_count (&pair->items[1])
      || pair->items[1].integer == 0)
    return elector_wire_refuse ("log_terms", _ ("an array of pairs [term, count], with counts of at least 1"), error);
  run.term = (guint32) pair->items[0].integer;
  run.count = (guint32) pair->items[1].integer;
  if (run.count > ELECTOR_REPLY_TERM_MAX - self->log_length)
    {
      g_set_error (error, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_LIMIT, _ ("a log may have at most %d entries"),
                   ELECTOR_REPLY_TERM_MAX);
      return FALSE;
    }
  if (self->runs->len > 0 && run.term == self->log_term)
    g_array_index (self->runs, ElectorTermRun, self->runs->len - 1).count += run.count;
  else
    g_array_append_val (self->runs, run);
  self->log_length += run.count;
  self->log_term = run.term;
  return TRUE;
}

static gboolean
read_runs (ElectorReply *self, GError **error)
{
  const ElectorJson *array = NULL;

  if (!elector_wire_get_array (self->root, "log_terms", &array, error)
      || !check_length (array, "log_terms", ELECTOR_REPLY_RUNS_MAX, error))
    return FALSE;
  if (array != NULL)
    self->runs = g_array_new (FALSE, FALSE, sizeof (ElectorTermRun));
  for (guint i = 0; i < elector_wire_count (array); i++)
    if (!read_run (self, &array->items[i], error))
      return FALSE;
  return TRUE;
}

/* Reads log_length or log_term into *value, which log_terms may have set already. */
static gboolean
read_log_summary (ElectorReply *self, const char *name, guint32 *value, GError **error)
{
  guint32 implied = *value;

  if (!elector_wire_get_count (self->root, name, ELECTOR_REPLY_TERM_MAX, value, error))
    return FALSE;
  if (self->runs == NULL || *value == implied)
    return TRUE;
  g_set_error (error, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_REPLY,
               _ ("“%s” is %u, but according to “log_terms” it is %u"), name, *value, implied);
  return FALSE;
}

static int
compare_ids (gconstpointer a, gconstpointer b)
{
  guint32 one = ((const ElectorReplyNextIndex *) a)->id;
  guint32 other = ((const ElectorReplyNextIndex *) b)->id;

  return (one > other) - (one < other);
}

static gboolean
read_next_indexes (ElectorReply *self, GError **error)
{
  const ElectorJson *node = elector_wire_get (self->root, "next_index");
  gboolean is_valid = node == NULL || elector_wire_is_object (node);

  for (guint i = 0; is_valid && i < elector_wire_count (node); i++)
    {
      const ElectorJson *index = &node->items[i];
      guint64 id = 0;

      is_valid = g_ascii_string_to_unsigned (index->name, 10, 0, ELECTOR_MAX_ID, &id, NULL) && is_count (index);
      if (is_valid)
        {
          ElectorReplyNextIndex item = { (guint32) id, (guint32) index->integer };

          g_array_append_val (self->next_indexes, item);
        }
    }
  g_array_sort (self->next_indexes, compare_ids);
  return is_valid || elector_wire_refuse ("next_index", _ ("an object with a log index for each id"), error);
}

static gboolean
read_status (ElectorReply *self, gboolean is_stateful, GError **error)
{
  const ElectorJson *root = self->root;

  self->state = elector_wire_get (root, "state");
  self->disk = elector_wire_get (root, "disk");
  self->keeps_disk = !elector_wire_has (root, "disk");
  return (is_stateful ? elector_wire_get_boolean (root, "seed_used", &self->uses_seed, error)
                      : require (root, "state", error) && require (root, "disk", error))
         && require (root, "leader", error)
         && elector_wire_get_count (root, "leader", ELECTOR_MAX_ID, &self->leader, error)
         && elector_wire_get_count (root, "vote", ELECTOR_MAX_ID, &self->vote, error)
         && elector_wire_get_count (root, "term", ELECTOR_REPLY_TERM_MAX, &self->term, error)
         && elector_wire_get_count (root, "votes", G_MAXINT32, &self->votes, error) && read_runs (self, error)
         && read_log_summary (self, "log_length", &self->log_length, error)
         && read_log_summary (self, "log_term", &self->log_term, error) && read_next_indexes (self, error)
         && elector_wire_get_count (root, "commit", ELECTOR_REPLY_TERM_MAX, &self->commit, error)
         && read_candidacy (self, error);
}

gboolean
elector_reply_parse (ElectorReply *self, const char *line, gboolean is_stateful, GError **error)
{
  *self = (ElectorReply) {
    .root = elector_wire_parse_object (line, error),
    .lines = g_array_new (FALSE, FALSE, sizeof (guint32)),
    .remarks = g_ptr_array_new (),
    .leader = ELECTOR_REPLY_NO_ID,
    .vote = ELECTOR_REPLY_NO_ID,
    .uses_seed = is_stateful,
    .next_indexes = g_array_new (FALSE, FALSE, sizeof (ElectorReplyNextIndex)),
    .sends = g_array_new (FALSE, FALSE, sizeof (ElectorReplySend)),
    .timers = g_array_new (FALSE, FALSE, sizeof (ElectorReplyTimer)),
  };
  if (self->root == NULL || !elector_reply_read_error (self->root, &self->error, error) || !read_lines (self, error)
      || !read_remarks (self, error))
    return FALSE;
  return self->error.text != NULL
         || (read_status (self, is_stateful, error)
             && elector_wire_get_boolean (self->root, "accept", &self->accepts, error)
             && read_objects (self, "send", ELECTOR_REPLY_SENDS_MAX, read_send, error)
             && read_objects (self, "timers", ELECTOR_REPLY_TIMERS_MAX, read_timer, error));
}

void
elector_reply_clear (ElectorReply *self)
{
  g_clear_pointer (&self->root, elector_json_unref);
  g_clear_pointer (&self->lines, g_array_unref);
  g_clear_pointer (&self->remarks, g_ptr_array_unref);
  g_clear_pointer (&self->runs, g_array_unref);
  g_clear_pointer (&self->next_indexes, g_array_unref);
  g_clear_pointer (&self->sends, g_array_unref);
  g_clear_pointer (&self->timers, g_array_unref);
}

guint64
elector_reply_hash_essence (const ElectorJson *root)
{
  static const char *const members[] = {
    "state",  "disk", "leader", "candidate", "term",      "vote",       "votes",       "log_length", "log_term",
    "commit", "send", "timers", "accept",    "log_terms", "next_index", "fingerprint", "seed_used",
  };
  guint64 hash = elector_wire_get (root, "error") != NULL;

  for (gsize i = 0; i < G_N_ELEMENTS (members); i++)
    hash = elector_wire_mix (hash, elector_wire_hash (elector_wire_get (root, members[i])));
  return hash;
}
