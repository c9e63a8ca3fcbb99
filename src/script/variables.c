/* SPDX-License-Identifier: GPL-3.0-or-later */

/* host/plain_data.py defines the tags that are turned back into Python here. */

#include "script/variables.h"

#include "script/canonical.h"
#include "script/script-private.h"
#include "script/wire.h"

#include <string.h>

/* A value that occurs again is written out only up to this length, because repetitions can nest. */
#define REPEATED_SIZE_MAX 20000

typedef struct
{
  GString *text;
  GPtrArray *mutables; /* the values that "$same" refers to */
  gboolean is_numbering;
  GPtrArray *open; /* the values that are being written */
} Printer;

static void print (Printer *self, json_t *value);

static void
print_string (Printer *self, const char *string, gboolean is_escaped)
{
  char quote = strchr (string, '\'') != NULL && strchr (string, '"') == NULL ? '"' : '\'';

  g_string_append_c (self->text, quote);
  for (const char *c = string; *c != '\0'; c++)
    {
      if (*c == quote || (*c == '\\' && !is_escaped))
        g_string_append_c (self->text, '\\');
      g_string_append_c (self->text, *c);
    }
  g_string_append_c (self->text, quote);
}

/* Python's shortest spelling that reads back as the same number. */
static void
print_double (Printer *self, double number)
{
  char digits[G_ASCII_DTOSTR_BUF_SIZE], format[8];

  for (int decimals = 1; decimals <= 21; decimals++)
    {
      g_snprintf (format, sizeof format, "%%.%df", decimals);
      if (g_ascii_strtod (g_ascii_formatd (digits, sizeof digits, format, number), NULL) == number)
        break;
    }
  g_string_append (self->text, digits);
}

static void
print_items (Printer *self, const char *open, json_t *items, guint first, const char *close)
{
  g_string_append (self->text, open);
  for (guint i = first; i < json_array_size (items); i++)
    {
      g_string_append (self->text, i > first ? ", " : "");
      print (self, json_array_get (items, i));
    }
  g_string_append (self->text, close);
}

static void
print_pairs (Printer *self, const char *open, json_t *pairs, guint first, const char *close)
{
  g_string_append (self->text, open);
  for (guint i = first; i < json_array_size (pairs); i++)
    if (json_array_size (json_array_get (pairs, i)) == 2)
      {
        g_string_append (self->text, i > first ? ", " : "");
        print (self, json_array_get (json_array_get (pairs, i), 0));
        g_string_append (self->text, ": ");
        print (self, json_array_get (json_array_get (pairs, i), 1));
      }
  g_string_append (self->text, close);
}

static void
remember (Printer *self, json_t *value)
{
  if (self->is_numbering)
    g_ptr_array_add (self->mutables, (gpointer) value);
}

static void
print_instance (Printer *self, json_t *content)
{
  g_autofree ElectorJsonMember *fields = elector_canonical_list_members (json_array_get (content, 1));

  /* Whether an instance has a number depends on its class, so later numbers are unknown. */
  self->is_numbering = FALSE;
  g_string_append_printf (self->text, "%s(", json_string_value (json_array_get (content, 0)));
  for (guint i = 0; fields[i].name != NULL; i++)
    {
      g_string_append_printf (self->text, "%s%s=", i > 0 ? ", " : "", fields[i].name);
      print (self, fields[i].value);
    }
  g_string_append_c (self->text, ')');
}

static void
print_repeated (Printer *self, gint64 number)
{
  gboolean was_numbering = self->is_numbering;

  if (number < 0 || number >= self->mutables->len || self->text->len > REPEATED_SIZE_MAX)
    g_string_append (self->text, "<shared object>");
  else if (g_ptr_array_find (self->open, self->mutables->pdata[number], NULL))
    g_string_append (self->text, "...");
  else
    {
      self->is_numbering = FALSE;
      print (self, self->mutables->pdata[number]);
      self->is_numbering = was_numbering;
    }
}

/* The functions for tags return FALSE if they do not know the tag. */
static gboolean
print_tagged_string (Printer *self, const char *tag, const char *content)
{
  if (g_str_equal (tag, "$str"))
    print_string (self, content, TRUE);
  else if (g_str_equal (tag, "$bytes"))
    g_string_append_printf (self->text, "bytes.fromhex('%s')", content);
  else if (g_str_equal (tag, "$method"))
    g_string_append_printf (self->text, "self.%s", content);
  else if (g_strv_contains ((const char *const[]) { "$int", "$float", "$enum", "$constant", NULL }, tag))
    g_string_append (self->text, content);
  else
    return FALSE;
  return TRUE;
}

static gboolean
print_tagged_array (Printer *self, json_t *value, const char *tag, json_t *content)
{
  static const char *const mutables[] = { "$set", "$dict", "$deque", "$defaultdict", "$Counter", "$OrderedDict", NULL };
  gboolean is_empty = json_array_size (content) == 0,
           has_class = !is_empty && json_is_string (json_array_get (content, 0));

  if (g_strv_contains (mutables, tag))
    remember (self, value);
  if (g_str_equal (tag, "$tuple"))
    print_items (self, "(", content, 0, json_array_size (content) == 1 ? ",)" : ")");
  else if (g_str_equal (tag, "$set"))
    print_items (self, is_empty ? "set(" : "{", content, 0, is_empty ? ")" : "}");
  else if (g_str_equal (tag, "$frozenset"))
    print_items (self, is_empty ? "frozenset(" : "frozenset({", content, 0, is_empty ? ")" : "})");
  else if (g_str_equal (tag, "$range"))
    print_items (self, "range(", content, 0, ")");
  else if (g_str_equal (tag, "$deque"))
    print_items (self, "deque([", content, 1, "])");
  else if (g_str_equal (tag, "$dict") || g_str_equal (tag, "$Counter") || g_str_equal (tag, "$OrderedDict"))
    print_pairs (self, "{", content, 0, "}");
  else if (g_str_equal (tag, "$defaultdict"))
    print_pairs (self, "{", content, 1, "}");
  else if (g_str_equal (tag, "$namedtuple") && has_class)
    {
      g_string_append (self->text, json_string_value (json_array_get (content, 0)));
      print_items (self, "(", content, 1, ")");
    }
  else if (g_str_equal (tag, "$object") && has_class && json_array_size (content) == 2)
    print_instance (self, content);
  else
    return FALSE;
  return TRUE;
}

static gboolean
print_tagged (Printer *self, json_t *value)
{
  const char *tag = json_object_iter_key (json_object_iter (value));
  json_t *content = json_object_get (value, tag);

  if (g_str_equal (tag, "$logger") || g_str_equal (tag, "$random"))
    {
      if (g_str_equal (tag, "$random"))
        remember (self, value);
      g_string_append_printf (self->text, "<%s>", tag + 1);
      return TRUE;
    }
  if (json_is_string (content))
    return print_tagged_string (self, tag, json_string_value (content));
  if (json_is_array (content))
    return print_tagged_array (self, value, tag, content);
  if (g_str_equal (tag, "$same") && json_is_integer (content))
    print_repeated (self, json_integer_value (content));
  else if (g_str_equal (tag, "$self"))
    g_string_append (self->text, "self");
  else
    return FALSE;
  return TRUE;
}

static void
print (Printer *self, json_t *value)
{
  g_ptr_array_add (self->open, (gpointer) value);
  if (json_is_null (value))
    g_string_append (self->text, "None");
  else if (json_is_boolean (value))
    g_string_append (self->text, json_is_true (value) ? "True" : "False");
  else if (json_is_real (value))
    print_double (self, json_real_value (value));
  else if (json_is_string (value))
    print_string (self, json_string_value (value), FALSE);
  else if (json_is_array (value))
    {
      remember (self, value);
      print_items (self, "[", value, 0, "]");
    }
  else if (json_object_size (value) != 1 || !print_tagged (self, value))
    elector_canonical_append (self->text, value);
  g_ptr_array_set_size (self->open, (int) self->open->len - 1);
}

static void
add_members (GArray *variables, ElectorScript *script, json_t *object, gboolean is_on_disk)
{
  g_autoptr (GPtrArray) mutables = g_ptr_array_new ();
  g_autoptr (GPtrArray) open = g_ptr_array_new ();
  Printer printer = { .mutables = mutables, .is_numbering = TRUE, .open = open };
  g_autofree ElectorJsonMember *fields = elector_canonical_list_members (object);

  for (const ElectorJsonMember *field = fields; field->name != NULL; field++)
    {
      ElectorScriptVariable variable = { .is_on_disk = is_on_disk };

      if (script->source != NULL && field->name[0] == '$')
        continue;
      printer.text = g_string_new (NULL);
      if (script->source != NULL)
        print (&printer, field->value);
      else
        elector_canonical_append (printer.text, field->value);
      variable.name = g_strdup (field->name);
      variable.value = g_string_free (printer.text, FALSE);
      g_array_append_val (variables, variable);
    }
}

static void
add_variables (GArray *variables, ElectorScript *script, guint32 number, gboolean is_on_disk)
{
  const char *json = elector_text_table_get (script->texts, number);
  g_autofree char *wrapped = g_strdup_printf ("{\"%s\":%s}", is_on_disk ? "disk" : "state", json != NULL ? json : "{}");
  g_autoptr (json_t) root = elector_wire_parse_object (wrapped, NULL);
  /* The state of a program behind a pipe need not be an object. */
  json_t *value = json_object_iter_value (json_object_iter (root));

  add_members (variables, script, json_is_object (value) ? value : root, is_on_disk);
}

static void
clear_variable (gpointer data)
{
  ElectorScriptVariable *variable = data;

  g_free (variable->name);
  g_free (variable->value);
}

GArray *
elector_script_list_fields (ElectorScript *self, json_t *fields)
{
  GArray *variables = g_array_new (FALSE, FALSE, sizeof (ElectorScriptVariable));

  g_array_set_clear_func (variables, clear_variable);
  add_members (variables, self, fields, FALSE);
  return variables;
}

ElectorScriptSnapshot
elector_script_take_snapshot (gconstpointer state)
{
  const ElectorScriptNode *node = &((const ElectorScriptState *) state)->node;

  return (ElectorScriptSnapshot) { node->state, node->disk };
}

GArray *
elector_script_list_variables (const ElectorProtocol *protocol, ElectorScriptSnapshot snapshot)
{
  GArray *variables = g_array_new (FALSE, FALSE, sizeof (ElectorScriptVariable));

  g_array_set_clear_func (variables, clear_variable);
  add_variables (variables, protocol->script, snapshot.state, FALSE);
  add_variables (variables, protocol->script, snapshot.disk, TRUE);
  return variables;
}

json_t *
elector_script_load_attributes (const ElectorProtocol *protocol, guint32 text)
{
  const char *json = elector_text_table_get (protocol->script->texts, text);

  return json != NULL ? json_loads (json, 0, NULL) : NULL;
}

json_t *
elector_script_load_fields (const ElectorProtocol *protocol, guint type, guint32 first)
{
  if (elector_protocol_get_content (protocol, type, 0) != NULL)
    return NULL;

  /* A payload may follow the fields. */
  return json_loads (elector_script_get_fields_json (protocol->script, first), JSON_DISABLE_EOF_CHECK, NULL);
}

json_t *
elector_script_get_member (json_t *object, const char *name)
{
  json_t *value = json_object_get (object, name);
  json_t *items = json_object_get (value, json_object_get (value, "$set") != NULL ? "$set" : "$tuple");

  return items != NULL ? items : value;
}
