/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "script/json-text.h"

#include "script/script-error.h"

#include <glib/gi18n-lib.h>
#include <math.h>
#include <string.h>

#define DEPTH_MAX 200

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

static gsize
count_digits (const char *text)
{
  gsize n = 0;

  while (text[n] >= '0' && text[n] <= '9')
    n++;
  return n;
}

/* Returns the end of a number, or NULL if it fits neither 64 bits nor a double. */
static const char *
skip_number (const char *text)
{
  const char *digits = text + (*text == '-');
  gsize n_digits = count_digits (digits);
  g_autofree char *integer = NULL;
  char *end = NULL;

  if (n_digits == 0 || (*digits == '0' && n_digits > 1))
    return NULL;
  if (digits[n_digits] == '.' || digits[n_digits] == 'e' || digits[n_digits] == 'E')
    return isfinite (g_ascii_strtod (text, &end)) ? end : NULL;
  if (n_digits < 19)
    return digits + n_digits;
  integer = g_strndup (text, (gsize) (digits + n_digits - text));
  return g_ascii_string_to_signed (integer, 10, -G_MAXINT64, G_MAXINT64, NULL, NULL) ? digits + n_digits : NULL;
}

/* --- Parsing --- */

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

/* Its functions advance at, and return FALSE or NULL if the text is invalid. */
typedef struct
{
  const char *at;
  ElectorJson *top;   /* the end of a stack with the items of all open arrays and objects */
  ElectorJson *items; /* where the items of the next one that is closed go */
  char *strings;      /* where the next string goes */
} Parser;

static const char *
parse_string (Parser *self)
{
  const char *from = self->at + 1;
  const char *end = *self->at == '"' ? skip_string (self->at) : NULL;
  char *string = self->strings;
  char *to = string;

  if (end == NULL)
    return NULL;
  while (from < end - 1)
    if (*from == '\\')
      {
        to += g_unichar_to_utf8 (read_escape (from), to);
        from = skip_escape (from);
      }
    else
      *to++ = *from++;
  *to = '\0';
  self->strings = to + 1;
  self->at = end;
  return string;
}

static gboolean
parse_number (Parser *self, ElectorJson *node)
{
  const char *start = self->at;
  const char *end = skip_number (start);
  const char *digit = start + (*start == '-');
  gint64 value = 0;

  if (end == NULL)
    return FALSE;
  self->at = end;
  if (digit + count_digits (digit) != end)
    {
      node->type = ELECTOR_JSON_DOUBLE;
      node->number = g_ascii_strtod (start, NULL);
      return TRUE;
    }
  for (; digit < end; digit++)
    value = value * 10 + (*digit - '0');
  node->type = ELECTOR_JSON_INTEGER;
  node->integer = *start == '-' ? -value : value;
  return TRUE;
}

static int
compare_names (gconstpointer a, gconstpointer b, gpointer unused)
{
  return strcmp (((const ElectorJson *) a)->name, ((const ElectorJson *) b)->name);
}

/* Moves the items from first on off the stack, and into node. The sort is stable. */
static void
close_container (Parser *self, ElectorJson *node, ElectorJson *first)
{
  if (node->type == ELECTOR_JSON_OBJECT)
    g_qsort_with_data (first, (int) (self->top - first), sizeof *first, compare_names, NULL);
  node->items = self->items;
  for (const ElectorJson *item = first; item < self->top; item++)
    if (item->name == NULL || item + 1 == self->top || compare_names (item, item + 1, NULL) != 0)
      self->items[node->length++] = *item;
  self->items += node->length;
  self->top = first;
}

/* NOLINTBEGIN(misc-no-recursion): the recursion is bounded by DEPTH_MAX. */

static gboolean parse_value (Parser *self, ElectorJson *node, guint depth);

static gboolean
parse_item (Parser *self, gboolean has_name, guint depth)
{
  ElectorJson *item = self->top++;

  skip_spaces (&self->at);
  *item = (ElectorJson) { .name = has_name ? parse_string (self) : NULL };
  return (!has_name || (item->name != NULL && accept (&self->at, ':'))) && parse_value (self, item, depth);
}

/* Begins at the opening bracket. */
static gboolean
parse_container (Parser *self, ElectorJson *node, guint depth)
{
  gboolean is_object = *self->at++ == '{';
  char end = is_object ? '}' : ']';
  ElectorJson *first = self->top;

  node->type = is_object ? ELECTOR_JSON_OBJECT : ELECTOR_JSON_ARRAY;
  if (accept (&self->at, end))
    return TRUE;
  do
    if (!parse_item (self, is_object, depth))
      return FALSE;
  while (accept (&self->at, ','));
  close_container (self, node, first);
  return accept (&self->at, end);
}

/* depth is the number of enclosing objects and arrays. */
static gboolean
parse_value (Parser *self, ElectorJson *node, guint depth)
{
  skip_spaces (&self->at);
  if (*self->at == '{' || *self->at == '[')
    return depth < DEPTH_MAX && parse_container (self, node, depth + 1);
  if (*self->at == '-' || g_ascii_isdigit (*self->at))
    return parse_number (self, node);
  if (*self->at == '"')
    {
      node->type = ELECTOR_JSON_STRING;
      node->string = parse_string (self);
      return node->string != NULL;
    }
  if (accept_word (&self->at, "null"))
    return TRUE;
  node->type = ELECTOR_JSON_BOOLEAN;
  node->boolean = accept_word (&self->at, "true");
  return node->boolean || accept_word (&self->at, "false");
}

/* NOLINTEND(misc-no-recursion) */

/* The allocation holds the root, the items, the stack and the strings. Each item follows a bracket or a comma. */
static ElectorJson *
parse_document (const char *text)
{
  g_autoptr (ElectorJson) root = NULL;
  gsize n_items = 0;
  gsize length = 0;
  Parser parser;

  for (; text[length] != '\0'; length++)
    n_items += text[length] == ',' || text[length] == '[' || text[length] == '{';
  root = g_atomic_rc_box_alloc ((1 + 2 * n_items) * sizeof *root + length);
  *root = (ElectorJson) { 0 };
  parser = (Parser) { text, root + 1 + n_items, root + 1, (char *) (root + 1 + 2 * n_items) };
  return parse_value (&parser, root, 0) && accept (&parser.at, '\0') ? g_steal_pointer (&root) : NULL;
}

ElectorJson *
elector_json_ref (const ElectorJson *root)
{
  return g_atomic_rc_box_acquire ((gpointer) root);
}

void
elector_json_unref (ElectorJson *root)
{
  g_atomic_rc_box_release (root);
}

ElectorJson *
elector_wire_amend (const ElectorJson *object, const char *members)
{
  g_autoptr (GString) text = g_string_new (NULL);

  elector_wire_append (text, object);
  g_string_append_printf (g_string_truncate (text, text->len - 1), ",%s}", members);
  return parse_document (text->str);
}

ElectorJson *
elector_wire_parse_object (const char *text, GError **error)
{
  g_autoptr (ElectorJson) root = g_utf8_validate (text, -1, NULL) ? parse_document (text) : NULL;
  g_autofree char *valid = NULL;
  g_autofree char *start = NULL;

  if (elector_wire_is_object (root))
    return g_steal_pointer (&root);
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

/* NOLINTBEGIN(misc-no-recursion): the parser limits the depth. */

static void
append_items (GString *text, const ElectorJson *node)
{
  gboolean is_object = node->type == ELECTOR_JSON_OBJECT;

  g_string_append_c (text, is_object ? '{' : '[');
  for (guint i = 0; i < node->length; i++)
    {
      if (i > 0)
        g_string_append_c (text, ',');
      if (is_object)
        {
          elector_wire_append_string (text, node->items[i].name);
          g_string_append_c (text, ':');
        }
      elector_wire_append (text, &node->items[i]);
    }
  g_string_append_c (text, is_object ? '}' : ']');
}

void
elector_wire_append (GString *text, const ElectorJson *node)
{
  if (node == NULL || node->type == ELECTOR_JSON_NULL)
    g_string_append (text, "null");
  else if (node->type == ELECTOR_JSON_STRING)
    elector_wire_append_string (text, node->string);
  else if (node->type == ELECTOR_JSON_BOOLEAN)
    g_string_append (text, node->boolean ? "true" : "false");
  else if (node->type == ELECTOR_JSON_INTEGER)
    elector_wire_append_integer (text, node->integer);
  else if (node->type == ELECTOR_JSON_DOUBLE)
    append_double (text, node->number);
  else
    append_items (text, node);
}

/* NOLINTEND(misc-no-recursion) */

char *
elector_wire_format (const ElectorJson *node)
{
  GString *text = g_string_sized_new (256);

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

guint64
elector_wire_hash (const ElectorJson *node)
{
  guint64 hash = node != NULL ? node->type : ELECTOR_JSON_NULL;

  if (hash == ELECTOR_JSON_NULL)
    return hash;
  if (node->type == ELECTOR_JSON_STRING)
    return elector_wire_hash_text (hash, node->string);
  if (node->type == ELECTOR_JSON_BOOLEAN)
    return elector_wire_mix (hash, (guint64) node->boolean);
  if (node->type == ELECTOR_JSON_INTEGER || node->type == ELECTOR_JSON_DOUBLE)
    return elector_wire_mix (hash, (guint64) node->integer);
  for (guint i = 0; i < node->length; i++)
    {
      hash = elector_wire_mix (hash, elector_wire_hash (&node->items[i]));
      if (node->type == ELECTOR_JSON_OBJECT)
        hash = elector_wire_hash_text (hash, node->items[i].name);
    }
  return hash;
}

/* NOLINTEND(misc-no-recursion) */

/* --- Reading members --- */

static const ElectorJson *
find_member (const ElectorJson *object, const char *name)
{
  guint low = 0;
  guint high = object->length;

  while (low < high)
    {
      guint middle = (low + high) / 2;
      int order = strcmp (name, object->items[middle].name);

      if (order == 0)
        return &object->items[middle];
      if (order < 0)
        high = middle;
      else
        low = middle + 1;
    }
  return NULL;
}

gboolean
elector_wire_has (const ElectorJson *object, const char *name)
{
  return find_member (object, name) != NULL;
}

const ElectorJson *
elector_wire_get (const ElectorJson *object, const char *name)
{
  const ElectorJson *node = find_member (object, name);

  return node != NULL && node->type != ELECTOR_JSON_NULL ? node : NULL;
}

double
elector_wire_to_double (const ElectorJson *node)
{
  if (elector_wire_is_integer (node))
    return (double) node->integer;
  return node != NULL && node->type == ELECTOR_JSON_DOUBLE ? node->number : NAN;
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
elector_wire_get_string (const ElectorJson *object, const char *name, const char **value, GError **error)
{
  const ElectorJson *node = elector_wire_get (object, name);

  if (node != NULL && !elector_wire_is_string (node))
    return elector_wire_refuse (name, _ ("a string"), error);
  if (node != NULL)
    *value = node->string;
  return TRUE;
}

gboolean
elector_wire_get_boolean (const ElectorJson *object, const char *name, gboolean *value, GError **error)
{
  const ElectorJson *node = elector_wire_get (object, name);

  if (node != NULL && !elector_wire_is_boolean (node))
    return elector_wire_refuse (name, _ ("true or false"), error);
  if (node != NULL)
    *value = node->boolean;
  return TRUE;
}

gboolean
elector_wire_get_count (const ElectorJson *object, const char *name, guint32 maximum, guint32 *value, GError **error)
{
  const ElectorJson *node = elector_wire_get (object, name);
  g_autofree char *expected = NULL;

  if (node == NULL)
    return TRUE;
  if (elector_wire_is_integer (node) && node->integer >= 0 && node->integer <= maximum)
    {
      *value = (guint32) node->integer;
      return TRUE;
    }
  expected = g_strdup_printf (_ ("an integer from 0 to %u"), maximum);
  return elector_wire_refuse (name, expected, error);
}

gboolean
elector_wire_get_array (const ElectorJson *object, const char *name, const ElectorJson **value, GError **error)
{
  const ElectorJson *node = elector_wire_get (object, name);

  if (node != NULL && !elector_wire_is_array (node))
    return elector_wire_refuse (name, _ ("an array"), error);
  if (node != NULL)
    *value = node;
  return TRUE;
}
