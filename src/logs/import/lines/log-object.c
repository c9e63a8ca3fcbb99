/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/import/lines/log-object.h"

typedef enum
{
  KEY_OTHER,
  KEY_MESSAGE,
  KEY_TIME,
  KEY_LEVEL,
  KEY_ID,
  KEY_ASIDE,
  KEY_COLLECTOR, /* only a collector writes it */
} KeyRole;

typedef struct
{
  const char *name;
  gsize length;
  KeyRole role;
  gboolean is_dropped; /* from the flattened text, at any depth; users' patterns depend on this */
} Key;

#define KEY(name, role, is_dropped) { name, sizeof (name) - 1, role, is_dropped }

/* Among keys with the same role, the earlier one is preferred. */
static const Key keys[] = {
  KEY ("msg", KEY_MESSAGE, TRUE),
  KEY ("ts", KEY_TIME, TRUE),
  KEY ("level", KEY_LEVEL, TRUE),
  KEY ("caller", KEY_ASIDE, TRUE),
  KEY ("logger", KEY_ASIDE, TRUE),
  KEY ("t", KEY_TIME, TRUE),
  KEY ("s", KEY_LEVEL, TRUE),
  KEY ("c", KEY_ASIDE, TRUE),
  KEY ("id", KEY_ID, TRUE),
  KEY ("ctx", KEY_ASIDE, TRUE),
  KEY ("svc", KEY_ASIDE, TRUE),
  KEY ("message", KEY_MESSAGE, TRUE),
  KEY ("MESSAGE", KEY_MESSAGE, TRUE),
  KEY ("log", KEY_MESSAGE, TRUE),
  KEY ("@message", KEY_MESSAGE, FALSE),
  KEY ("line", KEY_MESSAGE, FALSE),
  KEY ("textPayload", KEY_MESSAGE, FALSE),
  KEY ("@timestamp", KEY_TIME, TRUE),
  KEY ("time", KEY_TIME, TRUE),
  KEY ("timestamp", KEY_TIME, TRUE),
  KEY ("__REALTIME_TIMESTAMP", KEY_TIME, FALSE),
  KEY ("asctime", KEY_TIME, FALSE),
  KEY ("date", KEY_TIME, FALSE),
  KEY ("@level", KEY_LEVEL, FALSE),
  KEY ("stream", KEY_COLLECTOR, FALSE),
  KEY ("kubernetes", KEY_COLLECTOR, FALSE),
  KEY ("ingestionTime", KEY_COLLECTOR, FALSE),
  KEY ("logStreamName", KEY_COLLECTOR, FALSE),
  KEY ("@logStream", KEY_COLLECTOR, FALSE),
  KEY ("agent", KEY_COLLECTOR, FALSE),
};

static const Key *
find_key (ElectorSpan name)
{
  static const Key other = { "", 0, KEY_OTHER, FALSE };
  static guint32 lengths[256]; /* by the first byte: the lengths of the keys that begin so, as bits */
  static gsize is_indexed;
  gsize length = elector_span_length (name);

  if (g_once_init_enter (&is_indexed))
    {
      for (gsize i = 0; i < G_N_ELEMENTS (keys); i++)
        lengths[(guchar) keys[i].name[0]] |= 1u << keys[i].length;
      g_once_init_leave (&is_indexed, TRUE);
    }
  if (length == 0 || length >= 32 || (lengths[(guchar) name.start[0]] >> length & 1) == 0)
    return &other;
  for (const Key *key = keys; key < keys + G_N_ELEMENTS (keys); key++)
    if (key->length == length && key->name[0] == name.start[0] && memcmp (key->name, name.start, length) == 0)
      return key;
  return &other;
}

gboolean
elector_log_object_is_message_key (ElectorSpan key)
{
  return find_key (key)->role == KEY_MESSAGE;
}

/* The time is a string, a number, or MongoDB's {"$date": …} around either. */
static gboolean
read_time (const ElectorJsonToken *value, ElectorLogTime *time)
{
  ElectorLogTime parsed;

  if (value->type == ELECTOR_JSON_TOKEN_OBJECT)
    value = elector_json_get (value, "$date");
  if (value != NULL && value->type == ELECTOR_JSON_TOKEN_OBJECT)
    value = elector_json_get (value, "$numberLong");
  if (value == NULL || elector_log_time_parse (value->text.start, elector_span_length (value->text), &parsed) == 0)
    return FALSE;
  *time = parsed;
  return TRUE;
}

static gboolean
is_integer (const ElectorJsonToken *value)
{
  ElectorSpan rest = value->text;

  elector_span_skip (&rest, "-");
  elector_span_skip_digits (&rest);
  return value->type == ELECTOR_JSON_TOKEN_NUMBER && elector_span_is_empty (rest);
}

void
elector_log_object_init (ElectorLogObject *self, const ElectorJsonToken *root)
{
  const Key *message_key = NULL;
  const Key *time_key = NULL;

  *self = (ElectorLogObject) { .root = root };
  ELECTOR_JSON_FOREACH (member, root)
  {
    const Key *key = find_key (member->key);

    if (key->role == KEY_MESSAGE && member->type == ELECTOR_JSON_TOKEN_STRING
        && (message_key == NULL || key < message_key))
      {
        message_key = key;
        self->message = member;
      }
    else if (key->role == KEY_TIME && (time_key == NULL || key < time_key) && read_time (member, &self->time))
      time_key = key;
    else if (key->role == KEY_ID && is_integer (member))
      self->id = member;
    else if (key->role == KEY_LEVEL)
      self->has_level = TRUE;
    else if (key->role == KEY_COLLECTOR)
      self->has_collector_key = TRUE;
  }
  /* Elasticsearch wraps each document in a search hit. */
  const ElectorJsonToken *document = self->message == NULL ? elector_json_get (root, "_source") : NULL;

  if (document != NULL && document->type == ELECTOR_JSON_TOKEN_OBJECT)
    {
      elector_log_object_init (self, document);
      return;
    }
  if (self->message == NULL || elector_span_is (self->message->key, "msg"))
    return;

  ElectorSpan name = self->message->key;

  if (elector_span_is (name, "line") || elector_span_is (name, "textPayload"))
    self->is_wrapper = TRUE;
  else if (elector_span_is (name, "MESSAGE"))
    self->is_wrapper = elector_json_get (root, "__REALTIME_TIMESTAMP") != NULL;
  else
    self->is_wrapper = elector_span_is (name, "log") ? self->has_collector_key || !self->has_level
                                                     : self->has_collector_key && !self->has_level;
}

static void
append_name (ElectorSpan name, GString *text)
{
  ElectorJsonToken string = { .text = name, .has_escapes = TRUE };

  g_string_append_c (text, ' ');
  elector_json_append (&string, text);
  g_string_append_c (text, '=');
}

static gboolean
is_scalar (const ElectorJsonToken *value)
{
  return value->type != ELECTOR_JSON_TOKEN_NULL && value->type < ELECTOR_JSON_TOKEN_ARRAY;
}

static void append_members (const ElectorJsonToken *object, const ElectorJsonToken *message, GString *text);

/* Appends the scalars in array and in its inner arrays as one list. */
static void
append_scalars (const ElectorJsonToken *array, GString *text)
{
  gboolean is_first = TRUE;

  for (const ElectorJsonToken *item = array + 1; item < array + array->size;
       item += item->type == ELECTOR_JSON_TOKEN_OBJECT ? item->size : 1)
    if (is_scalar (item))
      {
        if (is_first)
          append_name (array->key, text);
        else
          g_string_append_c (text, ',');
        elector_json_append (item, text);
        is_first = FALSE;
      }
}

static void
append_objects (const ElectorJsonToken *array, GString *text)
{
  ELECTOR_JSON_FOREACH (item, array)
  {
    if (item->type == ELECTOR_JSON_TOKEN_OBJECT)
      append_members (item, NULL, text);
    else if (item->type == ELECTOR_JSON_TOKEN_ARRAY)
      append_objects (item, text);
  }
}

static void
append_members (const ElectorJsonToken *object, const ElectorJsonToken *message, GString *text)
{
  ELECTOR_JSON_FOREACH (member, object)
  {
    if (member == message || find_key (member->key)->is_dropped)
      continue;
    if (member->type == ELECTOR_JSON_TOKEN_OBJECT)
      append_members (member, NULL, text);
    else if (member->type == ELECTOR_JSON_TOKEN_ARRAY)
      {
        append_scalars (member, text);
        append_objects (member, text);
      }
    else if (is_scalar (member))
      {
        append_name (member->key, text);
        elector_json_append (member, text);
      }
  }
}

/* Appends the id, the message, and " name=value" for the other members. Tells where the message is in text. */
void
elector_log_object_flatten (const ElectorLogObject *self, GString *text, gsize *message_start, gsize *message_end)
{
  if (self->id != NULL)
    {
      elector_json_append (self->id, text);
      g_string_append_c (text, ' ');
    }
  *message_start = text->len;
  if (self->message != NULL)
    elector_json_append (self->message, text);
  *message_end = text->len;
  append_members (self->root, self->message, text);
}
