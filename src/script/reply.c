/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "script/reply.h"

#include "core/node-ids.h"
#include "core/protocol.h"
#include "script/canonical.h"
#include "script/script-error.h"
#include "script/wire.h"

#include <glib/gi18n-lib.h>
#include <math.h>
#include <string.h>

#define NAME_MAX_BYTES 80

static gboolean
read_seconds (json_t *node, ElectorTime *time)
{
  double microseconds = json_number_value (node) * ELECTOR_SEC;

  if (!json_is_number (node) || microseconds < 0 || microseconds > (double) ELECTOR_MAX_DURATION)
    return FALSE;
  *time = llround (microseconds);
  return TRUE;
}

gboolean
elector_reply_read_duration (json_t *node, const char *name, ElectorRange *range, GError **error)
{
  json_t *low = node;
  json_t *high = node;

  if (json_array_size (node) == 2)
    {
      low = json_array_get (node, 0);
      high = json_array_get (node, 1);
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
read_line (json_t *object, guint32 *line, GError **error)
{
  return elector_wire_get_count (object, "line", G_MAXINT32, line, error);
}

gboolean
elector_reply_read_error (json_t *root, ElectorReplyError *result, GError **error)
{
  json_t *node = elector_wire_get (root, "error");
  json_t *object = json_is_object (node) ? node : NULL;
  const char *kind = NULL;

  if (node == NULL)
    return TRUE;
  if (object == NULL || !json_is_string (elector_wire_get (object, "text")))
    return elector_wire_refuse ("error", _ ("an object with a “text”"), error);
  if (!elector_wire_get_string (object, "text", &result->text, error)
      || !elector_wire_get_string (object, "values", &result->values, error)
      || !elector_wire_get_string (object, "kind", &kind, error) || !read_line (object, &result->line, error)
      || !elector_wire_get_count (object, "column", G_MAXINT32, &result->column, error))
    return FALSE;
  result->is_impure = g_strcmp0 (kind, "impure") == 0;
  result->is_limit = g_strcmp0 (kind, "limit") == 0;
  return TRUE;
}

static gboolean
read_lines (ElectorReply *self, GError **error)
{
  json_t *array = NULL;

  if (!elector_wire_get_array (self->root, "lines", &array, error))
    return FALSE;
  g_array_set_size (self->lines, (guint) MIN (json_array_size (array), ELECTOR_MAX_STEPS));
  for (guint i = 0; i < self->lines->len; i++)
    {
      json_t *node = json_array_get (array, i);
      json_int_t line = json_integer_value (node);

      if (!json_is_integer (node))
        return elector_wire_refuse ("lines", _ ("an array of integers"), error);
      g_array_index (self->lines, guint32, i) = (guint32) CLAMP (line, 0, G_MAXINT32);
    }
  return TRUE;
}

static gboolean
read_remarks (ElectorReply *self, GError **error)
{
  json_t *array = NULL;

  if (!elector_wire_get_array (self->root, "log", &array, error))
    return FALSE;
  for (guint i = 0; i < json_array_size (array); i++)
    {
      if (!json_is_string (json_array_get (array, i)))
        return elector_wire_refuse ("log", _ ("an array of strings"), error);
      g_ptr_array_add (self->remarks, (gpointer) json_string_value (json_array_get (array, i)));
    }
  return TRUE;
}

static gboolean
require (json_t *object, const char *name, GError **error)
{
  if (json_object_get (object, name) != NULL)
    return TRUE;
  g_set_error (error, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_REPLY, _ ("“%s” is missing from the reply"), name);
  return FALSE;
}

static gboolean
read_name (json_t *object, const char **name, GError **error)
{
  return require (object, "name", error) && elector_wire_get_string (object, "name", name, error)
         && elector_reply_check_name (*name, "name", error);
}

static gboolean
read_send (ElectorReply *self, json_t *object, GError **error)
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
  if (send.fields != NULL && !json_is_object (send.fields))
    return elector_wire_refuse ("fields", _ ("an object"), error);
  g_array_append_val (self->sends, send);
  return TRUE;
}

static gboolean
read_timer (ElectorReply *self, json_t *object, GError **error)
{
  json_t *seconds = elector_wire_get (object, "seconds");
  ElectorReplyTimer timer = { .cancels = seconds == NULL, .times = 1 };
  const char *draw = json_string_value (elector_wire_get (object, "draw"));

  if (!read_name (object, &timer.name, error) || !read_line (object, &timer.line, error)
      || !require (object, "seconds", error) || !elector_wire_get_boolean (object, "routine", &timer.is_routine, error)
      || !elector_wire_get_count (object, "times", ELECTOR_REPLY_TIMES_MAX, &timer.times, error)
      || !elector_wire_get_count (object, "values", ELECTOR_REPLY_VALUES_MAX, &timer.n_values, error)
      || (seconds != NULL && !elector_reply_read_duration (seconds, "seconds", &timer.duration, error)))
    return FALSE;
  if (timer.times == 0)
    return elector_wire_refuse ("times", _ ("a positive integer"), error);
  if (g_strcmp0 (draw, "same") == 0)
    timer.draw = ELECTOR_DRAW_SAME;
  else if (g_strcmp0 (draw, "new") == 0)
    timer.draw = ELECTOR_DRAW_NEW;
  g_array_append_val (self->timers, timer);
  return TRUE;
}

/* The response to a read has a value, an index, "forward", or nothing for a refusal. */
static gboolean
read_answer (json_t *object, ElectorReplyResponse *response, GError **error)
{
  response->action = ELECTOR_READ_REFUSE;
  if (elector_wire_get (object, "value") != NULL)
    response->action = ELECTOR_READ_ANSWER_VALUE;
  else if (elector_wire_get (object, "index") != NULL)
    response->action = ELECTOR_READ_ANSWER_INDEX;
  else if (json_is_true (elector_wire_get (object, "forward")))
    response->action = ELECTOR_READ_FORWARD;
  return require (object, "read", error)
         && elector_wire_get_count (object, "read", G_MAXINT32, &response->operation, error)
         && elector_wire_get_count (object, response->action == ELECTOR_READ_ANSWER_VALUE ? "value" : "index",
                                    ELECTOR_REPLY_TERM_MAX, &response->argument, error);
}

/* The response to a write has either "accept" or "forward". */
static gboolean
read_acceptance (json_t *object, ElectorReplyResponse *response, GError **error)
{
  gboolean accepts = json_is_true (elector_wire_get (object, "accept"));

  if (accepts == json_is_true (elector_wire_get (object, "forward")))
    return elector_wire_refuse ("write", _ ("accompanied by either “accept” or “forward”, set to true"), error);
  response->action = accepts ? ELECTOR_WRITE_ACCEPT : ELECTOR_WRITE_FORWARD;
  return elector_wire_get_count (object, "write", G_MAXINT32, &response->operation, error);
}

static gboolean
read_response (ElectorReply *self, json_t *object, GError **error)
{
  ElectorReplyResponse response = { .is_write = elector_wire_get (object, "write") != NULL };

  if (!(response.is_write ? read_acceptance : read_answer) (object, &response, error)
      || !read_line (object, &response.line, error))
    return FALSE;
  if (self->responses == NULL)
    self->responses = g_array_new (FALSE, FALSE, sizeof response);
  g_array_append_val (self->responses, response);
  return TRUE;
}

static gboolean
check_length (json_t *array, const char *name, guint maximum, GError **error)
{
  if (json_array_size (array) <= maximum)
    return TRUE;
  g_set_error (error, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_LIMIT, _ ("one step has more than %u entries in “%s”"),
               maximum, name);
  return FALSE;
}

typedef gboolean (*ReadObject) (ElectorReply *self, json_t *object, GError **error);

static gboolean
read_objects (ElectorReply *self, const char *name, guint maximum, ReadObject read_object, GError **error)
{
  json_t *array = NULL;

  if (!elector_wire_get_array (self->root, name, &array, error) || !check_length (array, name, maximum, error))
    return FALSE;
  for (guint i = 0; i < json_array_size (array); i++)
    {
      if (!json_is_object (json_array_get (array, i)))
        return elector_wire_refuse (name, _ ("an array of objects"), error);
      if (!read_object (self, json_array_get (array, i), error))
        return FALSE;
    }
  return TRUE;
}

static gboolean
read_candidacy (ElectorReply *self, GError **error)
{
  json_t *node = elector_wire_get (self->root, "candidate");

  if (json_is_string (node) && strcmp (json_string_value (node), "pre") == 0)
    self->candidacy = ELECTOR_ROLE_PRE_CANDIDATE;
  else if (json_is_boolean (node))
    self->candidacy = json_is_true (node) ? ELECTOR_ROLE_CANDIDATE : ELECTOR_ROLE_FOLLOWER;
  else if (node != NULL)
    return elector_wire_refuse ("candidate", _ ("true, false or \"pre\""), error);
  return TRUE;
}

static gboolean
is_count (json_t *node)
{
  return json_is_integer (node) && json_integer_value (node) >= 0;
}

/* A number beyond the limit is only noted here, because it does no harm in a field that Elector ignores. */
static guint32
limit_count (ElectorReply *self, json_t *node, ElectorField field)
{
  if (json_integer_value (node) > ELECTOR_REPLY_TERM_MAX)
    self->excess |= 1U << field;
  return (guint32) MIN (json_integer_value (node), ELECTOR_REPLY_TERM_MAX);
}

static gboolean
read_count (ElectorReply *self, const char *name, ElectorField field, guint32 *value, GError **error)
{
  json_t *node = elector_wire_get (self->root, name);

  if (!is_count (node))
    return elector_wire_get_count (self->root, name, ELECTOR_REPLY_TERM_MAX, value, error);
  *value = limit_count (self, node, field);
  return TRUE;
}

/* Appends a run to the log, and updates its length and last term. */
static gboolean
read_run (ElectorReply *self, json_t *node, GError **error)
{
  json_t *term = json_array_get (node, 0);
  json_t *count = json_array_get (node, 1);
  ElectorTermRun run;

  if (json_array_size (node) != 2 || !is_count (term) || !is_count (count) || json_integer_value (count) == 0)
    return elector_wire_refuse ("log_terms", _ ("an array of pairs [term, count], with counts of at least 1"), error);
  run.term = limit_count (self, term, ELECTOR_FIELD_LOG_TERM);
  run.count = (guint32) json_integer_value (count);
  if (json_integer_value (count) > ELECTOR_REPLY_TERM_MAX - self->log_length)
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
  json_t *array = NULL;

  if (!elector_wire_get_array (self->root, "log_terms", &array, error)
      || !check_length (array, "log_terms", ELECTOR_REPLY_RUNS_MAX, error))
    return FALSE;
  if (array != NULL)
    self->runs = g_array_new (FALSE, FALSE, sizeof (ElectorTermRun));
  for (guint i = 0; i < json_array_size (array); i++)
    if (!read_run (self, json_array_get (array, i), error))
      return FALSE;
  return TRUE;
}

/* Reads log_length or log_term into *value, which log_terms may have set already. */
static gboolean
read_log_summary (ElectorReply *self, const char *name, ElectorField field, guint32 *value, GError **error)
{
  guint32 implied = *value;

  if (!read_count (self, name, field, value, error))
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

/* These indexes are only drawn, so one beyond the limit is left out. */
static gboolean
read_next_indexes (ElectorReply *self, GError **error)
{
  json_t *node = elector_wire_get (self->root, "next_index");
  gboolean is_valid = node == NULL || json_is_object (node);
  g_autofree ElectorJsonMember *members = elector_canonical_list_members (node);

  for (guint i = 0; is_valid && members[i].name != NULL; i++)
    {
      json_t *index = members[i].value;
      guint64 id = 0;

      is_valid = g_ascii_string_to_unsigned (members[i].name, 10, 0, ELECTOR_MAX_ID, &id, NULL) && is_count (index);
      if (is_valid && json_integer_value (index) <= ELECTOR_REPLY_TERM_MAX)
        {
          ElectorReplyNextIndex item = { (guint32) id, (guint32) json_integer_value (index) };

          g_array_append_val (self->next_indexes, item);
        }
    }
  g_array_sort (self->next_indexes, compare_ids);
  return is_valid || elector_wire_refuse ("next_index", _ ("an object with a log index for each id"), error);
}

/* The number of votes is only drawn, so one beyond the limit is ignored. */
static gboolean
read_votes (ElectorReply *self, GError **error)
{
  return json_integer_value (elector_wire_get (self->root, "votes")) > ELECTOR_REPLY_TERM_MAX
         || elector_wire_get_count (self->root, "votes", ELECTOR_REPLY_TERM_MAX, &self->votes, error);
}

/* The value is only shown, so anything but the number of a write is merely unknown. */
static guint32
read_value (json_t *root)
{
  json_t *node = elector_wire_get (root, "value");

  if (!is_count (node) || json_integer_value (node) > ELECTOR_REPLY_TERM_MAX)
    return ELECTOR_VALUE_UNKNOWN;
  return (guint32) json_integer_value (node);
}

static void
note_fields (ElectorReply *self, json_t *root)
{
  if (elector_wire_get (root, "term") != NULL)
    self->fields |= 1U << ELECTOR_FIELD_TERM;
  if (elector_wire_get (root, "vote") != NULL)
    self->fields |= 1U << ELECTOR_FIELD_VOTE;
  if (elector_wire_get (root, "votes") != NULL)
    self->fields |= 1U << ELECTOR_FIELD_VALUES;
  if (elector_wire_get (root, "log_length") != NULL || elector_wire_get (root, "log_terms") != NULL)
    self->fields |= 1U << ELECTOR_FIELD_LOG_LENGTH | 1U << ELECTOR_FIELD_LOG_TERM;
  if (elector_wire_get (root, "commit") != NULL)
    self->fields |= 1U << ELECTOR_FIELD_COMMIT;
}

static char *
format_member (json_t *object, const char *name)
{
  json_t *value = elector_wire_get (object, name);

  return value != NULL ? elector_canonical_format (value) : NULL;
}

static gboolean
read_status (ElectorReply *self, gboolean is_stateful, GError **error)
{
  json_t *root = self->root;

  self->state = is_stateful ? NULL : format_member (root, "state");
  self->disk = format_member (root, "disk");
  self->keeps_disk = json_object_get (root, "disk") == NULL;
  return (is_stateful ? elector_wire_get_boolean (root, "seed_used", &self->uses_seed, error)
                      : require (root, "state", error) && require (root, "disk", error))
         && require (root, "leader", error)
         && elector_wire_get_count (root, "leader", ELECTOR_MAX_ID, &self->leader, error)
         && elector_wire_get_count (root, "vote", ELECTOR_MAX_ID, &self->vote, error)
         && read_count (self, "term", ELECTOR_FIELD_TERM, &self->term, error) && read_votes (self, error)
         && read_runs (self, error)
         && read_log_summary (self, "log_length", ELECTOR_FIELD_LOG_LENGTH, &self->log_length, error)
         && read_log_summary (self, "log_term", ELECTOR_FIELD_LOG_TERM, &self->log_term, error)
         && read_next_indexes (self, error) && read_count (self, "commit", ELECTOR_FIELD_COMMIT, &self->commit, error)
         && read_candidacy (self, error);
}

static gboolean
read_reply (ElectorReply *self, const char *line, json_t *root, gboolean is_stateful, GError **error)
{
  *self = (ElectorReply) {
    .text = g_strdup (line),
    .root = json_incref (root),
    .lines = g_array_new (FALSE, FALSE, sizeof (guint32)),
    .remarks = g_ptr_array_new (),
    .leader = ELECTOR_REPLY_NO_ID,
    .vote = ELECTOR_REPLY_NO_ID,
    .value = read_value (root),
    .uses_seed = is_stateful,
    .next_indexes = g_array_new (FALSE, FALSE, sizeof (ElectorReplyNextIndex)),
    .sends = g_array_new (FALSE, FALSE, sizeof (ElectorReplySend)),
    .timers = g_array_new (FALSE, FALSE, sizeof (ElectorReplyTimer)),
  };
  note_fields (self, root);
  if (!elector_reply_read_error (self->root, &self->error, error) || !read_lines (self, error)
      || !read_remarks (self, error))
    return FALSE;
  return self->error.text != NULL
         || (read_status (self, is_stateful, error)
             && elector_wire_get_boolean (self->root, "accept", &self->accepts, error)
             && read_objects (self, "send", ELECTOR_REPLY_SENDS_MAX, read_send, error)
             && read_objects (self, "responses", ELECTOR_REPLY_RESPONSES_MAX, read_response, error)
             && read_objects (self, "timers", ELECTOR_REPLY_TIMERS_MAX, read_timer, error));
}

ElectorReply *
elector_reply_new (const char *line, json_t *root, gboolean is_stateful, GError **error)
{
  g_autoptr (ElectorReply) self = g_rc_box_new (ElectorReply);

  return read_reply (self, line, root, is_stateful, error) ? g_steal_pointer (&self) : NULL;
}

ElectorReply *
elector_reply_ref (ElectorReply *self)
{
  return g_rc_box_acquire (self);
}

static void
clear_reply (gpointer data)
{
  ElectorReply *self = data;

  g_free (self->text);
  g_free (self->state);
  g_free (self->disk);
  g_clear_pointer (&self->root, json_decref);
  g_clear_pointer (&self->lines, g_array_unref);
  g_clear_pointer (&self->remarks, g_ptr_array_unref);
  g_clear_pointer (&self->runs, g_array_unref);
  g_clear_pointer (&self->next_indexes, g_array_unref);
  g_clear_pointer (&self->sends, g_array_unref);
  g_clear_pointer (&self->responses, g_array_unref);
  g_clear_pointer (&self->timers, g_array_unref);
}

void
elector_reply_unref (ElectorReply *self)
{
  g_rc_box_release_full (self, clear_reply);
}

guint64
elector_reply_hash_essence (ElectorReply *self)
{
  static const char *const members[] = {
    "leader", "candidate", "term",   "vote",      "votes",      "log_length",  "log_term",  "commit",
    "send",   "timers",    "accept", "log_terms", "next_index", "fingerprint", "seed_used", "responses",
  };

  if (self->essence != 0)
    return self->essence;
  self->essence = (guint64) (self->error.text != NULL);
  self->essence = elector_canonical_hash_text (self->essence, self->state != NULL ? self->state : "");
  self->essence = elector_canonical_hash_text (self->essence, self->disk != NULL ? self->disk : "");
  for (gsize i = 0; i < G_N_ELEMENTS (members); i++)
    self->essence =
        elector_canonical_mix (self->essence, elector_canonical_hash (json_object_get (self->root, members[i])));
  return self->essence;
}
