/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The fields of a script's messages. They travel as one number, whose text is what people read. The JSON follows that
 * text in the same table entry, and is itself followed by the member "payload" if the message has one. */

#include "core/node-ids.h"
#include "script/canonical.h"
#include "script/script-private.h"
#include "script/variables.h"
#include "script/wire.h"

#include <string.h>

#define SHOWN_LENGTH_MAX 120

/* NOLINTBEGIN(misc-no-recursion): the parser limits the depth. */

/* The Python host writes a value that JSON lacks as an object with one member, like {"tuple": [1, 2]}. People read only
 * what is inside. */
static void
append_python_value (GString *text, json_t *node)
{
  if (json_object_size (node) == 1)
    {
      json_t *content = json_object_iter_value (json_object_iter (node));

      if (json_is_string (content))
        g_string_append (text, json_string_value (content));
      else
        append_python_value (text, content);
    }
  else if (json_is_array (node))
    {
      g_string_append_c (text, '[');
      for (guint i = 0; i < json_array_size (node); i++)
        append_python_value (g_string_append (text, i > 0 ? ", " : ""), json_array_get (node, i));
      g_string_append_c (text, ']');
    }
  else
    elector_canonical_append (text, node);
}

/* NOLINTEND(misc-no-recursion) */

static void
append_short_fields (GString *text, json_t *object)
{
  g_autofree ElectorJsonMember *fields = elector_canonical_list_members (object);

  for (guint i = 0; i < json_object_size (object); i++)
    {
      g_string_append_printf (text, "%s%s", i > 0 ? ", " : "", fields[i].name);
      append_python_value (g_string_append_c (text, ' '), fields[i].value);
    }
}

static void
append_fields (ElectorScript *self, GString *text, json_t *object)
{
  g_autoptr (GArray) fields = elector_script_list_fields (self, object);

  for (guint i = 0; i < fields->len; i++)
    {
      const ElectorScriptVariable *field = &g_array_index (fields, ElectorScriptVariable, i);

      g_string_append_printf (text, "%s%s %s", i > 0 ? ", " : "", field->name, field->value);
    }
}

/* Returns a number for the text "term 2, granted true". */
static guint32
add_text (ElectorScript *self, json_t *fields, const char *json)
{
  g_autoptr (GString) text = g_string_new (json_object_size (fields) > 0 ? NULL : "payload");

  /* A grade quotes values as the student's language prints them. An instance of a class has no short form. */
  if (self->source == NULL || self->inference.is_active || strstr (json, "{\"$object\":") != NULL)
    append_fields (self, text, fields);
  else
    append_short_fields (text, fields);
  if (text->len > SHOWN_LENGTH_MAX && g_utf8_strlen (text->str, -1) > SHOWN_LENGTH_MAX)
    g_string_append (
        g_string_truncate (text, (gsize) (g_utf8_offset_to_pointer (text->str, SHOWN_LENGTH_MAX) - text->str)), "…");
  return elector_text_table_add_with_data (self->texts, g_strdelimit (text->str, "\t\r\n", ' '), json);
}

/* Many steps send the same fields, and writing their text costs more than looking it up. */
static guint32
add_fields (ElectorScript *self, const ElectorReplySend *send)
{
  g_autoptr (GString) json = g_string_sized_new (128);
  guint32 number = 0;

  if (json_object_size (send->fields) > 0)
    elector_canonical_append (json, send->fields);
  else
    g_string_append (json, "{}");
  if (send->payload != NULL)
    elector_canonical_append (g_string_append (json, ",\"payload\":"), send->payload);
  number = GPOINTER_TO_UINT (g_hash_table_lookup (self->field_numbers, json->str));
  if (number != 0)
    return number;
  number = add_text (self, send->fields, json->str);
  g_hash_table_insert (self->field_numbers, g_strdup (json->str), GUINT_TO_POINTER (number));
  self->cache_size += json->len;
  return number;
}

static gint64
get_integer (json_t *fields, const char *name)
{
  json_t *node = elector_wire_get (fields, name);

  return json_is_integer (node) ? json_integer_value (node) : -1;
}

static guint32
find_term (json_t *fields)
{
  gint64 term = MAX (get_integer (fields, "term"), get_integer (fields, "epoch"));

  return term >= 0 && term <= ELECTOR_REPLY_TERM_MAX ? (guint32) term : 0;
}

/* Returns the node that is named by the field of the content's name, or by the only field. */
static guint32
find_node (const ElectorConfig *config, json_t *fields, const char *name)
{
  gint64 id =
      get_integer (fields, json_object_size (fields) == 1 ? json_object_iter_key (json_object_iter (fields)) : name);

  return id >= 0 ? elector_config_find_id (config, (guint64) id) : ELECTOR_NO_NODE;
}

/* Whether a field with a name like "granted", "vote_granted", "voteGranted" or "ok" is false. */
static gboolean
says_no (json_t *fields)
{
  static const char *const endings[] = { "granted", "grant", "success", "accepted", "approved" };
  static const char *const words[] = { "ok", "yes", "vote", "voted", "accept", "agree", "ack", NULL };
  gboolean is_refusal = FALSE;
  const char *key = NULL;
  json_t *value = NULL;

  json_object_foreach (fields, key, value)
    if (json_is_false (value))
      {
        g_autofree char *name = g_ascii_strdown (key, -1);

        is_refusal |= g_strv_contains (words, name);
        for (gsize j = 0; j < G_N_ELEMENTS (endings); j++)
          is_refusal |= g_str_has_suffix (name, endings[j]);
      }
  return is_refusal;
}

/* Fills in the flags and the values of a message, whose type is set. The first value is the only one that all records
 * of a message have. It is a term or a node if the type has such a content, and otherwise stands for the fields. */
void
elector_script_encode_fields (ElectorScript *self, const ElectorConfig *config, const ElectorReplySend *send,
                              ElectorMessage *message)
{
  const ElectorValue *content = elector_protocol_get_content (&self->protocol, message->type, 0);
  json_t *object = send->fields;
  gboolean has_fields = json_object_size (object) > 0;

  message->flags = self->protocol.consent;
  if (has_fields || send->payload != NULL)
    message->values[ELECTOR_FIELDS_VALUE] = add_fields (self, send);
  if (!has_fields)
    return;
  if (self->inference.is_active ? elector_script_is_inferred_rejection (self, message->type, object) : says_no (object))
    message->flags = 0;
  else if (!self->inference.is_active && self->protocol.read_flag != 0
           && json_is_null (json_object_get (object, "granted")))
    message->flags = self->protocol.read_flag;
  if (content == NULL)
    message->values[0] = message->values[ELECTOR_FIELDS_VALUE];
  else if (content->kind == ELECTOR_VALUE_NODE)
    message->values[0] = find_node (config, object, content->id);
  else
    message->values[0] = find_term (object);
}

const char *
elector_script_get_fields_json (ElectorScript *self, guint32 number)
{
  const char *json = elector_text_table_get_data (self->texts, number);

  return json != NULL ? json : "{}";
}
