/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Puts the words of a fault into the order of its grammar: "kill node 3 at 2s" becomes "2s crash 3". */

#include "base/spelling.h"
#include "base/units.h"
#include "cli/cli-mend.h"
#include "core/fault.h"

#include <string.h>

/* For a fault without a time. Every algorithm has a leader then, with its default settings. */
#define STANDARD_TIME "3s"

typedef struct
{
  char *time;
  char *duration;
  const char *verb;
  GString *operand;
} Parts;

static gboolean
is_valid (const char *text, const ElectorConfig *config)
{
  g_autofree char *normal = elector_spelling_normalize_fault (text);
  ElectorFault fault;

  return elector_fault_parse_timed (&fault, normal, config, NULL);
}

static gboolean
is_number (const char *word)
{
  return g_ascii_isdigit (*word) && word[strspn (word, "0123456789.")] == '\0';
}

static gboolean
is_duration (const char *word)
{
  ElectorTime duration = 0;

  return !is_number (word) && elector_parse_duration (word, &duration, NULL);
}

static char *
add_unit (const char *word)
{
  return g_strconcat (word, is_number (word) ? "s" : NULL, NULL);
}

/* Adds a word to the operand. A word for "node" is left out, also before a number, and a role gets its name. */
static void
add_operand (Parts *self, const char *word, gboolean keeps_words)
{
  g_autoptr (GPtrArray) nouns = elector_cli_names_new ();
  const char *number = word + strcspn (word, "0123456789");
  const char *noun = NULL;

  elector_cli_names_add (nouns, "leader", NULL);
  elector_cli_names_add (nouns, "follower", NULL);
  elector_cli_names_add (nouns, "node", NULL);
  if (g_ascii_isalpha (*word) && is_number (number))
    word = number;
  else if (g_ascii_isalpha (*word) && strpbrk (word, "-|>,") == NULL)
    {
      noun = elector_cli_names_find (nouns, word, ELECTOR_CLI_SIMILAR);
      if (noun != NULL ? g_str_equal (noun, "node") : !keeps_words)
        return;
    }
  g_string_append_printf (self->operand, " %s", noun != NULL ? noun : word);
}

static void
sort_words (Parts *self, char **words, const GPtrArray *verbs, ElectorCliMatch level, gboolean keeps_words)
{
  for (guint i = 0; words[i] != NULL; i++)
    {
      const char *word = words[i];
      gboolean has_value = words[i + 1] != NULL && (is_duration (words[i + 1]) || is_number (words[i + 1]));

      if (has_value && g_str_equal (word, "for") && self->duration == NULL)
        self->duration = add_unit (words[++i]);
      else if (has_value && (g_str_equal (word, "at") || g_str_equal (word, "after")) && self->time == NULL)
        self->time = add_unit (words[++i]);
      else if (self->verb == NULL && self->time == NULL && (is_duration (word) || is_number (word)))
        self->time = add_unit (word);
      else if (self->verb == NULL && g_ascii_isalpha (*word) && elector_cli_names_find (verbs, word, level) != NULL
               && !g_str_equal (word, "leader") && !g_str_equal (word, "node") && !g_str_equal (word, "follower"))
        self->verb = elector_cli_names_find (verbs, word, level);
      else if (words[i + 1] == NULL && self->time == NULL && is_duration (word) && self->operand->len > 0
               && g_strcmp0 (self->verb, "pause") != 0 && !keeps_words)
        self->time = g_strdup (word);
      else
        add_operand (self, word, keeps_words);
    }
}

static char *
reorder (char **words, const GPtrArray *verbs, ElectorCliMatch level, gboolean keeps_words, const char *standard)
{
  g_autoptr (GString) operand = g_string_new (NULL);
  g_autoptr (GRegex) gaps = g_regex_new ("(?<=\\w)[ /;]+(?=\\w)", 0, 0, NULL);
  Parts parts = { .operand = operand };
  char *text = NULL;

  sort_words (&parts, words, verbs, level, keeps_words);
  if (g_strcmp0 (parts.verb, "partition") == 0 && operand->len > 0 && strchr (operand->str, '|') == NULL)
    {
      g_autofree char *groups = g_regex_replace_literal (gaps, operand->str, -1, 0, "|", 0, NULL);

      g_string_assign (operand, groups);
    }
  text = g_strconcat (parts.time != NULL ? parts.time : STANDARD_TIME, " ", parts.verb != NULL ? parts.verb : "",
                      operand->len > 0 ? operand->str : standard, parts.duration != NULL ? " for " : NULL,
                      parts.duration, NULL);
  g_free (parts.time);
  g_free (parts.duration);
  return text;
}

/* Returns text if it is valid, a valid fault with its words, or else those words in order. */
char *
elector_cli_mend_fault (const char *text, const ElectorConfig *config, ElectorCliMatch level)
{
  g_autoptr (GPtrArray) verbs = elector_cli_names_list ("faults");
  g_autoptr (GRegex) glue = g_regex_new ("[:=()]|(?<=[a-z])[-_](?=[a-z]|\\d+(?:$|[ @]))", 0, 0, NULL);
  g_autofree char *normal = elector_spelling_normalize_fault (text);
  g_autofree char *spaced = g_regex_replace_literal (glue, normal, -1, 0, " ", 0, NULL);
  g_autoptr (GString) plain = g_string_new (spaced);
  g_auto (GStrv) words = NULL;
  g_autofree char *timed = g_strconcat (STANDARD_TIME " ", normal, NULL);

  if (is_valid (text, config))
    return g_strdup (text);
  if (is_valid (timed, config) && !g_regex_match_simple ("^(?!pause).*(?<!for) [\\d.]+m?s$", normal, 0, 0))
    return g_steal_pointer (&timed);
  g_string_replace (plain, "@", " at ", 0);
  words = g_regex_split_simple ("\\s+", g_strstrip (plain->str), 0, 0);
  /* Without the words that mean nothing, then with them, and then on the leader if it names no node. */
  for (guint i = 0; i < 3; i++)
    {
      g_autofree char *guess =
          reorder (words, verbs, MAX (level, ELECTOR_CLI_SIMILAR), i == 1, i == 2 ? " leader" : "");

      if (is_valid (guess, config))
        return g_steal_pointer (&guess);
    }
  return is_valid (timed, config) ? g_steal_pointer (&timed) : reorder (words, verbs, level, FALSE, "");
}

/* Makes "3s crash leader for 2s" of "3s crash leader" and "5s recover leader". Returns NULL for any other pair. */
char *
elector_cli_join_faults (const char *first, const char *second)
{
  g_autofree char *both = g_strconcat (first, ";", second, NULL);
  g_auto (GStrv) parts = g_regex_split_simple ("^(\\S+) (?|(?:crash|shutdown) ([a-z]+);(\\S+) recover"
                                               "|pause ([a-z]+);(\\S+) resume) \\2$",
                                               both, G_REGEX_RAW, 0);
  g_autofree char *duration = NULL;
  ElectorTime begin = 0;
  ElectorTime end = 0;

  if (g_strv_length (parts) < 4 || !elector_parse_duration (parts[1], &begin, NULL)
      || !elector_parse_duration (parts[3], &end, NULL) || end <= begin)
    return NULL;
  duration = elector_format_duration (end - begin);
  return g_strconcat (first, " for ", duration, NULL);
}
