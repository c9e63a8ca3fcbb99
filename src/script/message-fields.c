/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The fields of a script's messages. They travel as one number, whose text is what people read. The JSON follows that
 * text in the same table entry, and is itself followed by the member "payload" if the message has one. */

#include "core/node-ids.h"
#include "script/json-text.h"
#include "script/script-private.h"

#include <string.h>

#define SHOWN_LENGTH_MAX 120

/* NOLINTBEGIN(misc-no-recursion): the parser limits the depth. */

/* The Python host writes a value that JSON lacks as an object with one member, like {"tuple": [1, 2]}. People read only
 * what is inside. */
static void
append_python_value (GString *text, JsonNode *node)
{
  JsonObject *object = JSON_NODE_HOLDS_OBJECT (node) ? json_node_get_object (node) : NULL;
  g_autoptr (GList) tags = object != NULL ? json_object_get_members (object) : NULL;
  JsonArray *items = JSON_NODE_HOLDS_ARRAY (node) ? json_node_get_array (node) : NULL;

  if (tags != NULL && tags->next == NULL)
    {
      JsonNode *inner = json_object_get_member (object, tags->data);

      if (elector_wire_is_string (inner))
        g_string_append (text, json_node_get_string (inner));
      else
        append_python_value (text, inner);
    }
  else if (items != NULL)
    {
      g_string_append_c (text, '[');
      for (guint i = 0; i < json_array_get_length (items); i++)
        append_python_value (g_string_append (text, i > 0 ? ", " : ""), json_array_get_element (items, i));
      g_string_append_c (text, ']');
    }
  else
    elector_wire_append (text, node);
}

/* NOLINTEND(misc-no-recursion) */

/* Returns a number for the text "term 2, granted true". */
static guint32
add_fields (ElectorScript *self, const ElectorReplySend *send)
{
  JsonObject *object = send->fields != NULL ? json_node_get_object (send->fields) : NULL;
  g_autoptr (GList) names =
      g_list_sort (object != NULL ? json_object_get_members (object) : NULL, (GCompareFunc) g_strcmp0);
  g_autoptr (GString) text = g_string_new (names != NULL ? "" : "payload");
  g_autoptr (GString) json = g_string_new (object != NULL ? "" : "{}");

  if (object != NULL)
    elector_wire_append (json, send->fields);
  if (send->payload != NULL)
    elector_wire_append (g_string_append (json, ",\"payload\":"), send->payload);
  for (const GList *name = names; name != NULL; name = name->next)
    {
      g_string_append_c (g_string_append (g_string_append (text, name != names ? ", " : ""), name->data), ' ');
      (self->source != NULL ? append_python_value : elector_wire_append) (text,
                                                                          json_object_get_member (object, name->data));
    }
  if (g_utf8_strlen (text->str, -1) > SHOWN_LENGTH_MAX)
    g_string_append (
        g_string_truncate (text, (gsize) (g_utf8_offset_to_pointer (text->str, SHOWN_LENGTH_MAX) - text->str)), "…");
  return elector_text_table_add_with_data (self->texts, g_strdelimit (text->str, "\t\r\n", ' '), json->str);
}

static gint64
get_integer (JsonObject *fields, const char *name)
{
  JsonNode *node = elector_wire_get (fields, name);

  return elector_wire_is_integer (node) ? json_node_get_int (node) : -1;
}

static guint32
find_term (JsonObject *fields)
{
  gint64 term = MAX (get_integer (fields, "term"), get_integer (fields, "epoch"));

  return term >= 0 && term <= ELECTOR_REPLY_TERM_MAX ? (guint32) term : 0;
}

/* Returns the node that is named by the field of the content's name, or by the only field. */
static guint32
find_node (const ElectorConfig *config, JsonObject *fields, const char *name)
{
  g_autoptr (GList) names = json_object_get_members (fields);
  gint64 id = get_integer (fields, names->next == NULL ? names->data : name);

  return id >= 0 ? elector_config_find_id (config, (guint64) id) : ELECTOR_NO_NODE;
}

static gboolean
is_false (JsonObject *fields, const char *name)
{
  JsonNode *node = elector_wire_get (fields, name);

  return elector_wire_is_boolean (node) && !json_node_get_boolean (node);
}

/* Fills in the flags and the values of a message, whose type is set. The first value is the only one that all records
 * of a message have. It is a term or a node if the type has such a content, and otherwise stands for the fields. */
void
elector_script_encode_fields (ElectorScript *self, const ElectorConfig *config, const ElectorReplySend *send,
                              ElectorMessage *message)
{
  const ElectorValue *content = elector_protocol_get_content (&self->protocol, message->type, 0);
  JsonObject *object = send->fields != NULL ? json_node_get_object (send->fields) : NULL;
  gboolean has_fields = object != NULL && json_object_get_size (object) > 0;

  message->flags = self->protocol.consent;
  if (has_fields || send->payload != NULL)
    message->values[ELECTOR_FIELDS_VALUE] = add_fields (self, send);
  if (!has_fields)
    return;
  if (is_false (object, "granted") || is_false (object, "success"))
    message->flags = 0;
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
