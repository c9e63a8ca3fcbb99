/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "script/description.h"

#include "script/canonical.h"
#include "script/reply.h"
#include "script/script-error.h"
#include "script/script-private.h"
#include "script/wire.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#define PIPE_VERSION 1
#define BIT(i) (1U << (i))

typedef struct
{
  const char *word;
  guint32 bits;
} Flag;

static const Flag event_flags[] = {
  { "election", BIT (ELECTOR_INPUT_CAMPAIGN) }, { "write", BIT (ELECTOR_INPUT_WRITE) },
  { "read", BIT (ELECTOR_INPUT_READ) },         { "transfer", BIT (ELECTOR_INPUT_TRANSFER) },
  { "shutdown", BIT (ELECTOR_INPUT_SHUTDOWN) }, { NULL },
};

static const Flag field_flags[] = {
  { "term", BIT (ELECTOR_FIELD_TERM) },
  { "vote", BIT (ELECTOR_FIELD_VOTE) },
  { "votes", BIT (ELECTOR_FIELD_VALUES) },
  { "value", BIT (ELECTOR_FIELD_X) },
  { "log", BIT (ELECTOR_FIELD_LOG_LENGTH) | BIT (ELECTOR_FIELD_LOG_TERM) | BIT (ELECTOR_FIELD_COMMIT) },
  { NULL },
};

static const char *const meaning_words[ELECTOR_N_MEANINGS] = {
  [ELECTOR_MEANING_OTHER] = "other",
  [ELECTOR_MEANING_QUESTION] = "request",
  [ELECTOR_MEANING_YES] = "vote",
  [ELECTOR_MEANING_NO] = "rejection",
  [ELECTOR_MEANING_LEADS] = "victory",
  [ELECTOR_MEANING_ALIVE] = "heartbeat",
  [ELECTOR_MEANING_HEARD] = "acknowledgment",
  [ELECTOR_MEANING_WRITE] = "write",
};

/* Appends the names in an array, without those that differ from an earlier one only in case. */
static gboolean
read_names (json_t *root, const char *member, guint maximum, GPtrArray *names, GError **error)
{
  json_t *array = NULL;

  if (!elector_wire_get_array (root, member, &array, error))
    return FALSE;
  for (guint i = 0; i < json_array_size (array); i++)
    {
      json_t *node = json_array_get (array, i);
      const char *name = json_string_value (node);
      const ElectorWords known = { (const char *const *) names->pdata, names->len };

      if (!elector_reply_check_name (name, member, error))
        return FALSE;
      if (elector_words_find (&known, name) < 0)
        g_ptr_array_add (names, (gpointer) name);
      if (names->len > maximum)
        {
          g_set_error (error, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_LIMIT, _ ("the program has more than %u %s"),
                       maximum, member);
          return FALSE;
        }
    }
  return TRUE;
}

/* Unknown words are ignored, so that a program can be written for a later release. */
static gboolean
read_flags (json_t *root, const char *member, const Flag *flags, guint32 *bits, GError **error)
{
  g_autoptr (GPtrArray) words = g_ptr_array_new ();

  if (!read_names (root, member, ELECTOR_MAX_MESSAGE_TYPES, words, error))
    return FALSE;
  for (const Flag *flag = flags; flag->word != NULL; flag++)
    if (g_ptr_array_find_with_equal_func (words, flag->word, g_str_equal, NULL))
      *bits |= flag->bits;
  return TRUE;
}

static gboolean
read_loads (ElectorDescription *self, GError **error)
{
  static const Flag flags[] = { { "log", BIT (0) }, { "zxid", BIT (1) }, { NULL } };
  guint32 bits = 0;

  if (!read_flags (self->root, "loads", flags, &bits, error))
    return FALSE;
  self->loads_log = (bits & BIT (0)) != 0;
  self->loads_zxid = (bits & BIT (1)) != 0;
  if (bits != 0)
    self->events |= BIT (ELECTOR_INPUT_LOAD);
  return TRUE;
}

gboolean
elector_description_read_uses (ElectorDescription *self, GError **error)
{
  static const Flag flags[] = { { "seed", BIT (0) }, { "clock", BIT (1) }, { NULL } };
  guint32 bits = 0;

  if (!read_flags (self->root, "uses", flags, &bits, error))
    return FALSE;
  self->takes_seed = (bits & BIT (0)) != 0;
  self->reads_clock = (bits & BIT (1)) != 0;
  return TRUE;
}

/* A constant stays a constant if its name is taken by the network or by another parameter. */
static gboolean
is_free_name (const ElectorDescription *self, const char *name)
{
  static const char *const reserved[] = { "delay", "loss", "duplicate", "ordered-links", NULL };

  for (guint i = 0; i < self->parameters->len; i++)
    if (strcmp (g_array_index (self->parameters, ElectorParameter, i).id, name) == 0)
      return FALSE;
  return !g_strv_contains (reserved, name);
}

static gboolean
read_parameter (ElectorDescription *self, json_t *node, GError **error)
{
  json_t *object = json_is_object (node) ? node : NULL;
  ElectorParameter parameter = { 0 };
  gboolean is_duration = TRUE;

  if (object == NULL)
    return elector_wire_refuse ("parameters", _ ("an array of objects"), error);
  if (!elector_wire_get_string (object, "name", &parameter.id, error)
      || !elector_reply_check_name (parameter.id, "name", error)
      || !elector_wire_get_string (object, "comment", &parameter.summary, error)
      || !elector_wire_get_boolean (object, "range", &parameter.is_range, error)
      || !elector_wire_get_boolean (object, "duration", &is_duration, error)
      || !elector_reply_read_duration (elector_wire_get (object, "value"), "value", &parameter.standard, error))
    return FALSE;
  parameter.is_number = !is_duration;
  parameter.is_range = parameter.is_range || parameter.standard.low != parameter.standard.high;
  parameter.minimum = is_duration ? MIN (parameter.standard.low, ELECTOR_MSEC) : 0;
  if (parameter.summary == NULL || *parameter.summary == '\0')
    parameter.summary = N_ ("a constant of the program");
  if (self->parameters->len < ELECTOR_MAX_PARAMETERS && is_free_name (self, parameter.id))
    g_array_append_val (self->parameters, parameter);
  return TRUE;
}

static gboolean
read_durations (ElectorDescription *self, GError **error)
{
  json_t *parameters = NULL;
  json_t *durations = NULL;

  if (!elector_wire_get_array (self->root, "parameters", &parameters, error)
      || !elector_wire_get_array (self->root, "durations", &durations, error))
    return FALSE;
  for (guint i = 0; i < json_array_size (parameters); i++)
    if (!read_parameter (self, json_array_get (parameters, i), error))
      return FALSE;
  for (guint i = 0; i < json_array_size (durations); i++)
    {
      ElectorRange range;

      /* A literal that is out of range is reported if it runs. */
      if (elector_reply_read_duration (json_array_get (durations, i), "durations", &range, NULL))
        g_array_append_val (self->durations, range);
    }
  return TRUE;
}

static int
find_meaning (json_t *node)
{
  const ElectorWords words = { meaning_words, ELECTOR_N_MEANINGS };

  return json_is_string (node) ? elector_words_find (&words, json_string_value (node)) : -1;
}

static gboolean
read_meanings (ElectorDescription *self, GError **error)
{
  json_t *node = elector_wire_get (self->root, "meanings");
  gboolean is_valid = node == NULL || json_is_object (node);
  const char *name = NULL;
  json_t *meaning = NULL;

  self->meanings = is_valid ? node : NULL;
  json_object_foreach (self->meanings, name, meaning)
    is_valid = is_valid && find_meaning (meaning) >= 0;
  return is_valid
         || elector_wire_refuse ("meanings",
                                 /* Translators: the quoted words stay as they are */
                                 _ ("an object that maps message names to “request”, “vote”, “rejection”, “victory”, "
                                    "“heartbeat”, “acknowledgment”, “write” or “other”"),
                                 error);
}

void
elector_description_get_meaning (const ElectorDescription *self, const char *name, guint8 *meaning)
{
  int stated = find_meaning (json_object_get (self->meanings, name));

  if (stated >= 0)
    *meaning = (guint8) stated;
}

const char *
elector_tolerance_to_word (ElectorTolerance self)
{
  static const char *const words[] = {
    [ELECTOR_TOLERANCE_NOTHING] = "nothing",
    [ELECTOR_TOLERANCE_CRASHES] = "crashes",
    [ELECTOR_TOLERANCE_PARTITIONS] = "partitions",
  };

  return words[self];
}

ElectorTolerance
elector_tolerance_from_word (const char *word)
{
  for (ElectorTolerance each = ELECTOR_TOLERANCE_NOTHING; each <= ELECTOR_TOLERANCE_PARTITIONS; each++)
    if (g_strcmp0 (word, elector_tolerance_to_word (each)) == 0)
      return each;
  return ELECTOR_TOLERANCE_UNDECLARED;
}

/* No value is an error here; see declarations.c. */
static void
read_tolerance (ElectorDescription *self)
{
  json_t *node = elector_wire_get (self->root, "tolerates");

  self->tolerance = elector_tolerance_from_word (json_string_value (node));
  self->has_unknown_tolerance = node != NULL && self->tolerance == ELECTOR_TOLERANCE_UNDECLARED;
}

/* Call this after the events and the fields have been read. A program that answers neither reads nor writes may use the
 * other names for itself. */
static gboolean
read_client (ElectorDescription *self, GError **error)
{
  if (!elector_wire_get_boolean (self->root, "answers_writes", &self->answers_writes, error))
    return FALSE;
  if (self->answers_writes)
    self->events |= BIT (ELECTOR_INPUT_WRITE);
  if (self->answers_writes || (self->events & BIT (ELECTOR_INPUT_READ)) != 0)
    return elector_wire_get_boolean (self->root, "leaderless", &self->is_leaderless, error);
  self->shows &= ~BIT (ELECTOR_FIELD_X);
  return TRUE;
}

static gboolean
read_header (ElectorDescription *self, GError **error)
{
  const char *type = NULL;
  guint32 version = 0;

  if (!elector_wire_get_string (self->root, "type", &type, error)
      || !elector_wire_get_count (self->root, "version", G_MAXINT32, &version, error))
    return FALSE;
  if (g_strcmp0 (type, "hello") == 0 && version == PIPE_VERSION)
    return elector_wire_get_string (self->root, "name", &self->name, error)
           && elector_wire_get_string (self->root, "based_on", &self->based_on, error);
  g_set_error (error, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_REPLY, _ ("the first reply must be %s"),
               "{\"type\": \"hello\", \"version\": 1}");
  return FALSE;
}

gboolean
elector_description_read (ElectorDescription *self, json_t *root, GError **error)
{
  json_t *comments = elector_wire_get (root, "comments");

  *self = (ElectorDescription) {
    .root = json_incref (root),
    .lists_names = elector_wire_get (root, "messages") != NULL && elector_wire_get (root, "timers") != NULL,
    .messages = g_ptr_array_new (),
    .routine_messages = g_ptr_array_new (),
    .timers = g_ptr_array_new (),
    .events = BIT (ELECTOR_INPUT_BOOT) | BIT (ELECTOR_INPUT_RECOVER) | BIT (ELECTOR_INPUT_MESSAGE)
              | BIT (ELECTOR_INPUT_TIMER),
    .parameters = g_array_new (FALSE, FALSE, sizeof (ElectorParameter)),
    .durations = g_array_new (FALSE, FALSE, sizeof (ElectorRange)),
    .comments = json_is_object (comments) ? comments : NULL,
  };
  if (elector_wire_get (root, "events") == NULL)
    self->events |= BIT (ELECTOR_INPUT_CAMPAIGN);
  if (!read_header (self, error) || !elector_wire_get_boolean (root, "stateful", &self->is_stateful, error))
    return FALSE;
  self->takes_seed = self->is_stateful;
  read_tolerance (self);
  return elector_wire_get_boolean (root, "fingerprint_omits_clock", &self->omits_clock, error)
         && elector_wire_get_boolean (root, "ordered_links", &self->has_ordered_links, error)
         && read_meanings (self, error)
         && read_names (root, "messages", ELECTOR_MAX_MESSAGE_TYPES - 1, self->messages, error)
         && read_names (root, "routine_messages", ELECTOR_MAX_MESSAGE_TYPES, self->routine_messages, error)
         && read_names (root, "timers", ELECTOR_MAX_TIMERS, self->timers, error)
         && read_flags (root, "events", event_flags, &self->events, error)
         && read_flags (root, "shows", field_flags, &self->shows, error)
         && read_flags (root, "persists", field_flags, &self->persists, error) && read_loads (self, error)
         && read_client (self, error) && read_durations (self, error)
         && elector_wire_get_array (root, "statements", &self->statements, error);
}

void
elector_description_clear (ElectorDescription *self)
{
  g_clear_pointer (&self->root, json_decref);
  g_clear_pointer (&self->messages, g_ptr_array_unref);
  g_clear_pointer (&self->routine_messages, g_ptr_array_unref);
  g_clear_pointer (&self->timers, g_ptr_array_unref);
  g_clear_pointer (&self->parameters, g_array_unref);
  g_clear_pointer (&self->durations, g_array_unref);
}

gboolean
elector_protocol_declares_ordered_links (const ElectorProtocol *protocol)
{
  /* A scenario that outlives its program has no protocol. */
  return protocol != NULL && protocol->script != NULL && protocol->script->description.has_ordered_links;
}

const char *
elector_description_get_comment (const ElectorDescription *self, guint line)
{
  g_autofree char *key = g_strdup_printf ("%u", line);
  json_t *node = json_object_get (self->comments, key);

  return json_string_length (node) > 0 ? json_string_value (node) : NULL;
}

char *
elector_description_format (const ElectorDescription *self, const ElectorProtocol *protocol, guint n_timers)
{
  g_autoptr (json_t) amended = json_copy (self->root);
  json_t *messages = json_array ();
  json_t *timers = json_array ();
  json_t *shows = json_array ();

  for (guint i = 0; i < protocol->messages.length; i++)
    if (!elector_protocol_is_client_message (protocol, i))
      json_array_append_new (messages, json_string (protocol->messages.ids[i]));
  for (guint i = 0; i < n_timers; i++)
    json_array_append_new (timers, json_string (protocol->timers.ids[i]));
  for (const Flag *flag = field_flags; flag->word != NULL; flag++)
    if ((self->shows & flag->bits) != 0)
      json_array_append_new (shows, json_string (flag->word));
  json_object_set_new (amended, "messages", messages);
  json_object_set_new (amended, "timers", timers);
  json_object_set_new (amended, "shows", shows);
  return elector_canonical_format (amended);
}
