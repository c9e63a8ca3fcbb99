/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/import/log-names.h"

#include <glib/gi18n-lib.h>
#include <string.h>

static char *
remove_matches (const char *pattern, const char *text)
{
  g_autoptr (GRegex) regex = g_regex_new (pattern, G_REGEX_CASELESS, 0, NULL);

  return g_regex_replace_literal (regex, text, -1, 0, "", 0, NULL);
}

/* Returns the path without the parts that differ between the rotated files of one log: "logs/n1" for "logs/n1.log",
 * "logs/n1.log.2.gz" and "logs/n1-2031-03-11.log". In the layouts of must-gather and of the kubelet, the folder stands
 * for the log. file_name must be valid UTF-8. */
char *
elector_log_name_get_base (const char *file_name)
{
  g_autofree char *plain = remove_matches ("(?<=[^/])\\.(?:log|txt|out|err|json|jsonl|ndjson|csv|tsv|gz|xz|zst|bz2)"
                                           "(?:[-._][^/]*)?$",
                                           file_name);
  g_autofree char *undated =
      remove_matches ("(?<=[^/])[-._](?:\\d{4}-?\\d\\d-?\\d\\d[-_T.:\\d]*Z?|previous|prev|old)$", plain);

  if (strstr (undated, "pods/") != NULL)
    return remove_matches ("(?:/logs)?(?:/rotated)?/(?:current|previous(?:\\.insecure)?|\\d+)$", undated);
  return remove_matches ("(?:/logs)?/(?:current|previous)$", undated);
}

/* Returns the name of an input that came from the clipboard. */
const char *
elector_log_name_for_pasted_text (void)
{
  return _ ("pasted text");
}

/* Whether a file or folder of this name could belong to any member. That includes the names of programs. */
gboolean
elector_log_name_is_generic (const char *label, const char *const *programs)
{
  static const char *const generic[] = {
    "-",      "current", "previous", "log",     "logs", "messages", "syslog", "journal", "output", "stdout", "stderr",
    "server", "paste",   "excerpt",  "snippet", ".",    "..",       "",       "all",     "export", NULL,
  };

  return g_strv_contains (generic, label) || g_strv_contains (programs, label)
         || strcmp (label, elector_log_name_for_pasted_text ()) == 0;
}

/* Returns the last component of base for depth 0, the one before it for depth 1, and so on; or NULL. */
char *
elector_log_name_get_label (const char *base, guint depth)
{
  g_auto (GStrv) components = g_strsplit (base, "/", -1);
  guint n = g_strv_length (components);

  return depth < n ? g_strdup (components[n - 1 - depth]) : NULL;
}

/* Returns the words of a path or a host name that could tell members apart, in lower case and joined by "-": "pga" for
 * "PGA/pg_log/postgresql-Mon". Without keeps_numbers, a number after the name of a companion is dropped too: it may be
 * a version or a weekday. */
char *
elector_log_name_get_words (const char *name, const char *const *programs, const char *const *companions,
                            gboolean keeps_numbers)
{
  static const char *const others[] = {
    "main", "var", "mon", "tue", "wed", "thu", "fri", "sat", "sun", NULL,
  };
  g_autofree char *lower = g_ascii_strdown (name, -1);
  g_auto (GStrv) words = g_strsplit_set (lower, "/\\-_. ", -1);
  GString *kept = g_string_new (NULL);

  for (guint i = 0; words[i] != NULL; i++)
    {
      gboolean is_number = words[i][strspn (words[i], "0123456789")] == '\0';

      if (elector_log_name_is_generic (words[i], programs) || g_strv_contains (others, words[i])
          || (is_number && !keeps_numbers && i > 0 && g_strv_contains (companions, words[i - 1])))
        continue;
      g_string_append_printf (kept, "%s%s", kept->len > 0 ? "-" : "", words[i]);
    }
  return g_string_free (kept, FALSE);
}

/* The end sorts first, then a dot, then a number. */
static int
rank_byte (char c)
{
  return c == '\0' ? 0 : c == '.' ? 1 : g_ascii_isdigit (c) ? 2 : 3 + (guchar) c;
}

/* Orders names and versions with their numbers by value: "n2" precedes "n10". GLib's collation would depend on the
 * system and its locale. */
int
elector_log_name_compare (const char *one, const char *other)
{
  const char *a = one;
  const char *b = other;

  while (*a != '\0' && rank_byte (*a) == rank_byte (*b))
    {
      gsize length = 1;
      gsize other_length = 1;
      int order;

      if (g_ascii_isdigit (*a))
        {
          a += strspn (a, "0");
          b += strspn (b, "0");
          length = strspn (a, G_CSET_DIGITS);
          other_length = strspn (b, G_CSET_DIGITS);
        }
      order = length != other_length ? (length > other_length) - (length < other_length) : strncmp (a, b, length);
      if (order != 0)
        return order;
      a += length;
      b += length;
    }
  return *a != *b ? rank_byte (*a) - rank_byte (*b) : strcmp (one, other);
}
