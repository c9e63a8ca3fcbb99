/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "script/json-text.h"

#include "script/script-error.h"

#include <glib/gi18n-lib.h>
#include <math.h>
#include <string.h>

#define DEPTH_MAX 200
#define DIGITS "0123456789"

/* Returns the value of four hexadecimal digits, or -1. */
static int
read_code_unit (const char *text)
{
  int unit = 0;

  for (guint i = 0; i < 4; i++)
    {
      if (!g_ascii_isxdigit (text[i]))
        return -1;
      unit = unit * 16 + g_ascii_xdigit_value (text[i]);
    }
  return unit;
}

/* Returns the end of the escape sequence at text, or NULL if it stands for no character of a C string. */
static const char *
skip_escape (const char *text)
{
  int unit = 0;

  if (text[1] != 'u')
    return text[1] != '\0' && strchr ("\"\\/bfnrt", text[1]) != NULL ? text + 2 : NULL;
  unit = read_code_unit (text + 2);
  if (unit <= 0 || (unit >= 0xdc00 && unit <= 0xdfff))
    return NULL;
  if (unit < 0xd800 || unit > 0xdfff)
    return text + 6;
  if (text[6] != '\\' || text[7] != 'u')
    return NULL;
  unit = read_code_unit (text + 8);
  return unit >= 0xdc00 && unit <= 0xdfff ? text + 12 : NULL;
}

static const char *
skip_string (const char *text)
{
  text++;
  while (text != NULL && *text != '"')
    {
      if ((guchar) *text < ' ')
        return NULL;
      text = *text == '\\' ? skip_escape (text) : text + 1;
    }
  return text != NULL ? text + 1 : NULL;
}

/* Returns the end of a number, or NULL if it fits neither 64 bits nor a double. */
static const char *
skip_number (const char *text)
{
  const char *digits = text + (*text == '-');
  gsize n_digits = strspn (digits, DIGITS);
  g_autofree char *integer = NULL;
  char *end = NULL;

  if (n_digits == 0 || (*digits == '0' && n_digits > 1))
    return NULL;
  if (digits[n_digits] != '\0' && strchr (".eE", digits[n_digits]) != NULL)
    return isfinite (g_ascii_strtod (text, &end)) ? end : NULL;
  if (n_digits < 19)
    return digits + n_digits;
  integer = g_strndup (text, (gsize) (digits + n_digits - text));
  return g_ascii_string_to_signed (integer, 10, -G_MAXINT64, G_MAXINT64, NULL, NULL) ? digits + n_digits : NULL;
}

/* --- Parsing ---
 *
 * JSON-GLib's parser accepts more than JSON, recurses without a limit, wraps large integers, and takes longer than all
 * the rest of a step. These functions advance *at, and return NULL if the text is invalid. */

static void
skip_spaces (const char **at)
{
  while (**at == ' ' || **at == '\t' || **at == '\r' || **at == '\n')
    (*at)++;
}

static gboolean
accept (const char **at, char wanted)
{
  skip_spaces (at);
  if (**at != wanted)
    return FALSE;
  (*at)++;
  return TRUE;
}

static gboolean
accept_word (const char **at, const char *word)
{
  if (strncmp (*at, word, strlen (word)) != 0)
    return FALSE;
  *at += strlen (word);
  return TRUE;
}

/* Returns the character of a valid escape sequence. */
static gunichar
read_escape (const char *text)
{
  static const char letters[] = "\"\\/bfnrt";
  gunichar unit = 0;

  if (text[1] != 'u')
    return (gunichar) "\"\\/\b\f\n\r\t"[strchr (letters, text[1]) - letters];
  unit = (gunichar) read_code_unit (text + 2);
  if (unit < 0xd800 || unit > 0xdfff)
    return unit;
  return 0x10000 + ((unit - 0xd800) << 10) + ((gunichar) read_code_unit (text + 8) - 0xdc00);
}

static char *
parse_string (const char **at)
{
  const char *from = *at + 1;
  const char *end = **at == '"' ? skip_string (*at) : NULL;
  char *string = NULL;
  char *to = NULL;

  if (end == NULL)
    return NULL;
  to = string = g_malloc ((gsize) (end - from));
  while (from < end - 1)
    if (*from == '\\')
      {
        to += g_unichar_to_utf8 (read_escape (from), to);
        from = skip_escape (from);
      }
    else
      *to++ = *from++;
  *to = '\0';
  *at = end;
  return string;
}

static JsonNode *
parse_number (const char **at)
{
  const char *start = *at;
  const char *end = skip_number (start);
  const char *digit = start + (*start == '-');
  gint64 value = 0;

  if (end == NULL)
    return NULL;
  *at = end;
  if (digit + strspn (digit, DIGITS) != end)
    return json_node_init_double (json_node_alloc (), g_ascii_strtod (start, NULL));
  for (; digit < end; digit++)
    value = value * 10 + (*digit - '0');
  return json_node_init_int (json_node_alloc (), *start == '-' ? -value : value);
}

/* NOLINTBEGIN(misc-no-recursion): the recursion is bounded by DEPTH_MAX. */

static JsonNode *parse_value (const char **at, guint depth);

/* This and the next function begin after the opening bracket. */
static JsonObject *
parse_members (const char **at, guint depth)
{
  g_autoptr (JsonObject) object = json_object_new ();

  if (accept (at, '}'))
    return g_steal_pointer (&object);
  do
    {
      g_autofree char *name = NULL;
      JsonNode *value = NULL;

      skip_spaces (at);
      name = parse_string (at);
      value = name != NULL && accept (at, ':') ? parse_value (at, depth) : NULL;
      if (value == NULL)
        return NULL;
      json_object_set_member (object, name, value);
    }
  while (accept (at, ','));
  return accept (at, '}') ? g_steal_pointer (&object) : NULL;
}

static JsonArray *
parse_elements (const char **at, guint depth)
{
  g_autoptr (JsonArray) array = json_array_new ();

  if (accept (at, ']'))
    return g_steal_pointer (&array);
  do
    {
      JsonNode *value = parse_value (at, depth);

      if (value == NULL)
        return NULL;
      json_array_add_element (array, value);
    }
  while (accept (at, ','));
  return accept (at, ']') ? g_steal_pointer (&array) : NULL;
}

/* depth is the number of enclosing objects and arrays. */
static JsonNode *
parse_value (const char **at, guint depth)
{
  if (accept (at, '{'))
    {
      g_autoptr (JsonObject) object = depth < DEPTH_MAX ? parse_members (at, depth + 1) : NULL;

      return object != NULL ? json_node_init_object (json_node_alloc (), object) : NULL;
    }
  if (accept (at, '['))
    {
      g_autoptr (JsonArray) array = depth < DEPTH_MAX ? parse_elements (at, depth + 1) : NULL;

      return array != NULL ? json_node_init_array (json_node_alloc (), array) : NULL;
    }
  if (**at == '"')
    {
      g_autofree char *string = parse_string (at);

      return string != NULL ? json_node_init_string (json_node_alloc (), string) : NULL;
    }
  if (**at == '-' || g_ascii_isdigit (**at))
    return parse_number (at);
  if (accept_word (at, "null"))
    return json_node_init_null (json_node_alloc ());
  if (accept_word (at, "true"))
    return json_node_init_boolean (json_node_alloc (), TRUE);
  return accept_word (at, "false") ? json_node_init_boolean (json_node_alloc (), FALSE) : NULL;
}

/* NOLINTEND(misc-no-recursion) */

JsonObject *
elector_wire_parse_object (const char *text, GError **error)
{
  const char *at = text;
  g_autoptr (JsonObject) object = g_utf8_validate (text, -1, NULL) && accept (&at, '{') ? parse_members (&at, 1) : NULL;
  g_autofree char *valid = NULL;
  g_autofree char *start = NULL;

  if (object != NULL && accept (&at, '\0'))
    return g_steal_pointer (&object);
  valid = g_utf8_make_valid (text, -1);
  start = g_utf8_substring (valid, 0, MIN (g_utf8_strlen (valid, -1), 60));
  if (text[strspn (text, " \t")] == '{')
    g_set_error (error, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_REPLY,
                 _ ("the reply “%s” is not one JSON object on one line, with 64-bit numbers and at most %d levels"),
                 start, DEPTH_MAX);
  else
    g_set_error (error, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_REPLY,
                 _ ("the program wrote a stray line to standard output: “%s”. Standard output is reserved for "
                    "replies; print to standard error instead"),
                 start);
  return NULL;
}

/* --- Writing --- */

void
elector_wire_append_integer (GString *text, gint64 value)
{
  char digits[20];
  char *start = digits + sizeof digits;
  guint64 left = value < 0 ? -(guint64) value : (guint64) value;

  do
    {
      *--start = (char) ('0' + left % 10);
      left /= 10;
    }
  while (left > 0);
  if (value < 0)
    *--start = '-';
  g_string_append_len (text, start, digits + sizeof digits - start);
}

void
elector_wire_append_string (GString *text, const char *string)
{
  g_string_append_c (text, '"');
  for (const char *at = string; *at != '\0'; at++)
    if (*at == '"' || *at == '\\')
      g_string_append_c (g_string_append_c (text, '\\'), *at);
    else if ((guchar) *at < ' ')
      g_string_append_printf (text, "\\u%04x", (guint) *at);
    else
      g_string_append_c (text, *at);
  g_string_append_c (text, '"');
}

/* Appends the shortest usual spelling that reads back as the same double, and not as an integer. */
static void
append_double (GString *text, double value)
{
  char buffer[G_ASCII_DTOSTR_BUF_SIZE];

  g_ascii_formatd (buffer, sizeof buffer, "%.15g", value);
  if (g_ascii_strtod (buffer, NULL) != value)
    g_ascii_dtostr (buffer, sizeof buffer, value);
  g_string_append (text, buffer);
  if (strpbrk (buffer, ".e") == NULL)
    g_string_append (text, ".0");
}

static int
compare_names (gconstpointer a, gconstpointer b)
{
  return strcmp (a, b);
}

/* The recursion is bounded by DEPTH_MAX. */
/* NOLINTBEGIN(misc-no-recursion) */

static void
append_object (GString *text, JsonObject *object)
{
  g_autoptr (GList) names = g_list_sort (json_object_get_members (object), compare_names);

  g_string_append_c (text, '{');
  for (const GList *name = names; name != NULL; name = name->next)
    {
      if (name != names)
        g_string_append_c (text, ',');
      elector_wire_append_string (text, name->data);
      g_string_append_c (text, ':');
      elector_wire_append (text, json_object_get_member (object, name->data));
    }
  g_string_append_c (text, '}');
}

static void
append_array (GString *text, JsonArray *array)
{
  g_string_append_c (text, '[');
  for (guint i = 0; i < json_array_get_length (array); i++)
    {
      if (i > 0)
        g_string_append_c (text, ',');
      elector_wire_append (text, json_array_get_element (array, i));
    }
  g_string_append_c (text, ']');
}

void
elector_wire_append (GString *text, JsonNode *node)
{
  if (node == NULL || JSON_NODE_HOLDS_NULL (node))
    g_string_append (text, "null");
  else if (JSON_NODE_HOLDS_OBJECT (node))
    append_object (text, json_node_get_object (node));
  else if (JSON_NODE_HOLDS_ARRAY (node))
    append_array (text, json_node_get_array (node));
  else if (elector_wire_is_string (node))
    elector_wire_append_string (text, json_node_get_string (node));
  else if (elector_wire_is_boolean (node))
    g_string_append (text, json_node_get_boolean (node) ? "true" : "false");
  else if (elector_wire_is_integer (node))
    elector_wire_append_integer (text, json_node_get_int (node));
  else
    append_double (text, json_node_get_double (node));
}

/* NOLINTEND(misc-no-recursion) */

char *
elector_wire_format (JsonNode *node)
{
  GString *text = g_string_new (NULL);

  elector_wire_append (text, node);
  return g_string_free (text, FALSE);
}

/* --- Hashing --- */

guint64
elector_wire_hash_text (guint64 hash, const char *text)
{
  gsize left = strlen (text);
  guint64 word = 0;

  for (; left >= sizeof word; left -= sizeof word, text += sizeof word)
    {
      memcpy (&word, text, sizeof word);
      hash = elector_wire_mix (hash, GUINT64_FROM_LE (word));
    }
  word = 0;
  memcpy (&word, text, left);
  return elector_wire_mix (hash, GUINT64_FROM_LE (word));
}

/* NOLINTBEGIN(misc-no-recursion): the parser limits the depth. */

static void
add_member_hash (JsonObject *object, const char *name, JsonNode *node, gpointer sum)
{
  *(guint64 *) sum += elector_wire_hash_text (elector_wire_hash (node), name);
}

guint64
elector_wire_hash (JsonNode *node)
{
  JsonNodeType type = node != NULL ? json_node_get_node_type (node) : JSON_NODE_NULL;
  guint64 hash = type;
  double number = 0;

  if (type == JSON_NODE_OBJECT)
    json_object_foreach_member (json_node_get_object (node), add_member_hash, &hash);
  else if (type == JSON_NODE_ARRAY)
    for (guint i = 0; i < json_array_get_length (json_node_get_array (node)); i++)
      hash = elector_wire_mix (hash, elector_wire_hash (json_array_get_element (json_node_get_array (node), i)));
  if (type != JSON_NODE_VALUE)
    return hash;
  if (elector_wire_is_integer (node))
    return elector_wire_mix ('i', (guint64) json_node_get_int (node));
  if (elector_wire_is_string (node))
    return elector_wire_hash_text ('s', json_node_get_string (node));
  if (elector_wire_is_boolean (node))
    return elector_wire_mix ('b', (guint64) json_node_get_boolean (node));
  number = json_node_get_double (node);
  memcpy (&hash, &number, sizeof hash);
  return elector_wire_mix ('d', hash);
}

/* NOLINTEND(misc-no-recursion) */

/* --- Reading members --- */

JsonNode *
elector_wire_get (JsonObject *object, const char *name)
{
  JsonNode *node = json_object_get_member (object, name);

  return node != NULL && !JSON_NODE_HOLDS_NULL (node) ? node : NULL;
}

static gboolean
holds (JsonNode *node, GType type)
{
  return node != NULL && JSON_NODE_HOLDS_VALUE (node) && json_node_get_value_type (node) == type;
}

gboolean
elector_wire_is_string (JsonNode *node)
{
  return holds (node, G_TYPE_STRING);
}

gboolean
elector_wire_is_boolean (JsonNode *node)
{
  return holds (node, G_TYPE_BOOLEAN);
}

gboolean
elector_wire_is_integer (JsonNode *node)
{
  return holds (node, G_TYPE_INT64);
}

gboolean
elector_wire_is_number (JsonNode *node)
{
  return holds (node, G_TYPE_INT64) || holds (node, G_TYPE_DOUBLE);
}

gboolean
elector_wire_refuse (const char *name, const char *expected, GError **error)
{
  /* Translators: the name of a JSON member, and a phrase such as "a string" */
  g_set_error (error, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_REPLY, _ ("“%s” in the reply must be %s"), name,
               expected);
  return FALSE;
}

gboolean
elector_wire_get_string (JsonObject *object, const char *name, const char **value, GError **error)
{
  JsonNode *node = elector_wire_get (object, name);

  if (node != NULL && !elector_wire_is_string (node))
    return elector_wire_refuse (name, _ ("a string"), error);
  if (node != NULL)
    *value = json_node_get_string (node);
  return TRUE;
}

gboolean
elector_wire_get_boolean (JsonObject *object, const char *name, gboolean *value, GError **error)
{
  JsonNode *node = elector_wire_get (object, name);

  if (node != NULL && !elector_wire_is_boolean (node))
    return elector_wire_refuse (name, _ ("true or false"), error);
  if (node != NULL)
    *value = json_node_get_boolean (node);
  return TRUE;
}

gboolean
elector_wire_get_count (JsonObject *object, const char *name, guint32 maximum, guint32 *value, GError **error)
{
  JsonNode *node = elector_wire_get (object, name);
  g_autofree char *expected = NULL;

  if (node == NULL)
    return TRUE;
  if (elector_wire_is_integer (node) && json_node_get_int (node) >= 0 && json_node_get_int (node) <= maximum)
    {
      *value = (guint32) json_node_get_int (node);
      return TRUE;
    }
  expected = g_strdup_printf (_ ("an integer from 0 to %u"), maximum);
  return elector_wire_refuse (name, expected, error);
}

gboolean
elector_wire_get_array (JsonObject *object, const char *name, JsonArray **value, GError **error)
{
  JsonNode *node = elector_wire_get (object, name);

  if (node != NULL && !JSON_NODE_HOLDS_ARRAY (node))
    return elector_wire_refuse (name, _ ("an array"), error);
  if (node != NULL)
    *value = json_node_get_array (node);
  return TRUE;
}

guint
elector_wire_count (JsonArray *array)
{
  return array != NULL ? json_array_get_length (array) : 0;
}
