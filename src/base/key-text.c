/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "base/key-text.h"

#include "base/encoding.h"
#include "base/spelling.h"

#include <string.h>

#define DIGITS "0123456789"

typedef enum
{
  VALUE_NAMES,  /* Names and numbers, in any case. */
  VALUE_LABELS, /* Like names, but they keep their case. */
  VALUE_PROSE,  /* Taken literally, including "#" and quotation marks. */
  VALUE_PATH,   /* A Python file, whose name keeps its case and spaces. */
  VALUE_GOAL,   /* A keyword in any case, followed by an argument. */
  VALUE_FAULT,  /* Faults or a position in a run, where "#2" is an ordinal. */
} ValueKind;

/* The keys are those of scenarios, saved runs, lessons, experiments and assignments. Numbered keys hold faults. */
static ValueKind
get_value_kind (const char *group, const char *key, const char *value)
{
  static const char *const prose[] = {
    "title",   "description", "tag",     "name",    "text",   "task",    "ask",     "choices",
    "replies", "right",       "wrong",   "hint",    "source", "command", "because", "explanation",
    "figure",  "control",     "initial", "outcome", "point",  "part",    "think",   NULL,
  };
  static const char *const goals[] = { "until", "goal", "judge", NULL };
  static const char *const faults[] = { "do", "wait", "picture", "from", "cursor", "solution", "click", NULL };

  /* An assignment's "starter" is a file name, whereas an experiment's is a keyword. */
  if (g_strcmp0 (group, "assignment") == 0)
    return g_str_equal (key, "task") ? VALUE_PROSE : VALUE_PATH;
  /* Likewise, the "values" of a lesson's step are labels. */
  if (g_str_equal (key, "values") && group != NULL && g_str_has_prefix (group, "step"))
    return VALUE_PROSE;
  /* A step's "chart" is a list with labels, or else a boolean, which a comment may follow. */
  if (g_str_equal (key, "chart") && value[strcspn (value, ":#;")] == ':')
    return VALUE_PROSE;
  if (g_strv_contains (prose, key) || g_str_has_prefix (key, "replies-") || g_str_has_prefix (key, "hint-"))
    return VALUE_PROSE;
  if (g_str_equal (key, "sites") || (g_str_equal (key, "ids") && group != NULL && g_str_has_prefix (group, "step")))
    return VALUE_LABELS;
  if (g_strv_contains (goals, key))
    return VALUE_GOAL;
  if (g_strv_contains (faults, key) || g_str_has_prefix (key, "do-") || key[strspn (key, DIGITS)] == '\0')
    return VALUE_FAULT;
  return VALUE_NAMES;
}

/* Whether the "#" at p may begin an ordinal. "# 2" at the end is ambiguous, so it is left for the parser to refuse. */
static gboolean
is_ordinal (const char *p)
{
  const char *number = p[1] == ' ' ? p + 2 : p + 1;
  const char *end = number + strspn (number, DIGITS);

  return end > number && (number == p + 1 || *end == '\0' || *end == ';');
}

/* Returns normalized text without its trailing comment. */
static char *
remove_comment (const char *text, gboolean has_ordinals)
{
  g_autofree char *plain = elector_spelling_normalize (text);

  for (char *p = strchr (plain, '#'); p != NULL; p = strchr (p + 1, '#'))
    if ((p == plain || p[-1] == ' ') && !(has_ordinals && is_ordinal (p)))
      {
        *p = '\0';
        break;
      }
  return elector_spelling_normalize (plain);
}

/* The name may have a "#" itself, so a comment can begin only after its ending. */
static char *
normalize_path (const char *value)
{
  g_autoptr (GRegex) comment = g_regex_new ("(\\.py\\S?)\\s+#.*", G_REGEX_CASELESS, 0, NULL);

  return elector_spelling_unquote (elector_spelling_trim (g_regex_replace (comment, value, -1, 0, "\\1", 0, NULL)));
}

static char *
normalize_value (const char *value, ValueKind kind)
{
  char *plain = NULL;

  if (kind == VALUE_PROSE)
    return elector_spelling_trim (g_strdup (value));
  if (kind == VALUE_PATH)
    return normalize_path (value);
  plain = remove_comment (value, kind == VALUE_FAULT);
  if (kind == VALUE_FAULT)
    {
      char *fault = elector_spelling_normalize_fault (plain);

      g_free (plain);
      return fault;
    }
  for (char *p = plain; *p != '\0' && kind != VALUE_LABELS && !(kind == VALUE_GOAL && *p == ' '); p++)
    *p = g_ascii_tolower (*p);
  return plain;
}

/* Returns the "=" of "key=value", the ":" of "key: value", or NULL. */
static const char *
find_separator (const char *line)
{
  const char *p = line;

  while (g_ascii_isalnum (*p) || *p == '-' || *p == '_')
    p++;
  return p > line && p[0] == ':' && p[1] == ' ' ? p : strchr (line, '=');
}

/* Whether a value ends in a space that a backslash protects, which trimming its line has removed. */
static gboolean
has_escaped_space (const char *value, const char *untrimmed)
{
  const char *found = g_str_has_suffix (value, "\\") ? strstr (untrimmed, value) : NULL;

  return found != NULL && found[strlen (value)] == ' ';
}

static void
append_dialect_entry (GString *text, const ElectorKeyDialect *dialect, const char *line, const char *separator,
                      const char *untrimmed)
{
  g_autofree char *typed = elector_spelling_trim (g_strndup (line, (gsize) (separator - line)));
  g_autofree char *plain = NULL;
  const char *key = typed, *value = separator + 1;

  for (guint i = 0; dialect->keys[i] != NULL && key == typed; i++)
    if ((dialect->keys[i][0] | 0x20) == (typed[0] | 0x20) && g_ascii_strcasecmp (dialect->keys[i], typed) == 0)
      key = dialect->keys[i];
  if (g_strv_contains (dialect->verbatim_keys, key))
    plain = g_strconcat (value, has_escaped_space (value, untrimmed) ? " " : "", NULL);
  else
    plain = remove_comment (value, FALSE);
  g_string_append_printf (text, "%s=%s", key, plain);
}

static void
append_entry (GString *text, const char *group, const char *line, const char *separator)
{
  g_autofree char *key = elector_spelling_trim (g_strndup (line, (gsize) (separator - line)));
  const char *locale = key + strcspn (key, "["); /* as in "title[pt_BR]", which keeps its case */
  g_autofree char *base = g_strndup (key, (gsize) (locale - key));
  g_autofree char *name = elector_spelling_normalize_name (base);
  g_autofree char *value = normalize_value (separator + 1, get_value_kind (group, name, separator + 1));

  g_string_append (text, name);
  g_string_append (text, locale);
  g_string_append_c (text, '=');
  g_string_append (text, value);
}

/* Returns the normalized name of the group, or NULL if the header is malformed. */
static char *
append_group (GString *text, const char *line, gboolean keeps_name)
{
  gboolean is_whole = keeps_name && strchr (line, ']') == line + strlen (line) - 1;
  g_autofree char *header = is_whole ? g_strdup (line) : remove_comment (line, FALSE);
  char *name = NULL;

  if (!g_str_has_suffix (header, "]"))
    {
      g_string_append (text, line);
      return NULL;
    }
  header[strlen (header) - 1] = '\0';
  name = keeps_name ? elector_spelling_trim (g_strdup (header + 1)) : elector_spelling_normalize_name (header + 1);
  g_string_append_printf (text, "[%s]", name);
  return name;
}

static gboolean
is_fence (const char *line)
{
  return strncmp (line, "```", 3) == 0 || strncmp (line, "~~~", 3) == 0;
}

static gboolean
is_comment (const char *line)
{
  return line[0] == '#' || line[0] == ';' || strncmp (line, "//", 2) == 0;
}

/* Whether a line outside a Markdown code block looks like a part of the file, and so must not be skipped. */
static gboolean
is_key_file_syntax (const char *line)
{
  const char *rest = line + strcspn (line, " =");

  return (line[0] == '[' && g_str_has_suffix (line, "]")) || rest[strspn (rest, " ")] == '=';
}

/* Returns the trimmed line at *cursor, and moves the cursor to the next one; NULL at the end. */
static char *
take_line (const char **cursor, const char *newline)
{
  const char *start = *cursor;
  gsize length = strcspn (start, newline);

  if (*start == '\0')
    return NULL;
  *cursor = start[length] != '\0' ? start + length + 1 : start + length;
  return elector_spelling_trim (g_strndup (start, length));
}

static gboolean
has_fence (const char *text, const char *newline)
{
  for (;;)
    {
      g_autofree char *line = take_line (&text, newline);

      if (line == NULL || is_fence (line))
        return line != NULL;
    }
}

/* Like elector_key_text_normalize(). dialect may be NULL. */
char *
elector_key_text_normalize_dialect (const char *text, const ElectorKeyDialect *dialect)
{
  const char *newline = strchr (text, '\n') != NULL ? "\n" : "\r";
  GString *normal = g_string_sized_new (strlen (text));
  gboolean is_outside = has_fence (text, newline);
  g_autofree char *group = NULL;

  for (;;)
    {
      const char *untrimmed = text;
      g_autofree char *line = take_line (&text, newline);

      if (line == NULL)
        return g_string_free (normal, FALSE);
      if (is_fence (line))
        is_outside = !is_outside;
      else if (!is_comment (line) && (!is_outside || is_key_file_syntax (line)))
        {
          const char *separator = find_separator (line);

          if (line[0] == '[')
            {
              g_free (group);
              group = append_group (normal, line, dialect != NULL);
            }
          else if (separator != NULL && dialect != NULL)
            append_dialect_entry (normal, dialect, line, separator, untrimmed);
          else if (separator != NULL)
            append_entry (normal, group, line, separator);
          else
            g_string_append (normal, line);
        }
      g_string_append_c (normal, '\n');
    }
}

/* Returns the normalized file. text must be valid UTF-8. A line that is not understood stays, for the reader to refuse.
 */
char *
elector_key_text_normalize (const char *text)
{
  return elector_key_text_normalize_dialect (text, NULL);
}

/* Whether a line has what looks like a comment. In a value that is kept as it is, that may be a part of the value. */
gboolean
elector_key_text_may_have_comment (const char *line)
{
  g_autofree char *plain = elector_spelling_normalize (line);
  g_autofree char *rest = remove_comment (line, TRUE);

  return is_comment (plain) || !g_str_equal (plain, rest);
}

/* Whether a file has a group, even if it is otherwise invalid. length may be -1. */
gboolean
elector_key_text_has_group (const char *data, gssize length, const char *group)
{
  ElectorDecoding decoding = { .keeps_line_ends = TRUE };
  g_autofree char *text = elector_decode_text (&decoding, data, length < 0 ? strlen (data) : (gsize) length, NULL);
  g_autofree char *normal = text != NULL ? elector_key_text_normalize (text) : NULL;
  g_autofree char *header = g_strdup_printf ("\n[%s]\n", group);

  return normal != NULL && (g_str_has_prefix (normal, header + 1) || strstr (normal, header) != NULL);
}
