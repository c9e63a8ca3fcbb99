/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/import/lines/log-heading.h"

#define HEADING_LENGTH_MAX 160

/* Words that a heading may have besides the name. Any other word makes it a sentence, which may be about anything. */
static const char *const fillers[] = {
  "and", "here", "is",     "are",     "the",  "a",  "of",      "from",  "on",   "for",   "in",   "at",
  "log", "logs", "output", "journal", "name", "as", "follows", "below", "this", "these", "full", NULL,
};

static const char *const nouns[] = {
  "node", "server", "host", "member", "pod", "instance", "machine", "controller", "broker", "container", "vm", NULL,
};

static const char *const roles[] = {
  "old",     "new",     "former",    "previous", "current", "leader", "follower", "primary",
  "replica", "standby", "secondary", "master",   "slave",   "active", NULL,
};

static const char *const options_with_value[] = {
  "-n", "--namespace", "-c", "--container", "--tail", "--since", "--since-time", "--until", "--context", NULL,
};

static char *
copy_span (ElectorSpan text)
{
  return elector_span_is_empty (text) ? NULL : g_strndup (text.start, elector_span_length (text));
}

/* "$ kubectl -n db logs --tail 50 etcd-1 -c etcd", "docker logs etcd-1" */
static char *
parse_command (ElectorSpan line)
{
  static const char *const programs[] = { "kubectl", "k", "oc", "docker", "podman", "crictl", "docker-compose", NULL };
  gboolean has_program = FALSE, has_verb = FALSE;

  while (!elector_span_is_empty (line))
    {
      ElectorSpan word = elector_span_take_word (&line);

      elector_span_skip_space (&line);
      if (has_program && elector_span_lookup (word, options_with_value) >= 0)
        {
          elector_span_take_word (&line);
          elector_span_skip_space (&line);
        }
      else if (has_verb && (elector_span_is (word, "-l") || *word.start == '|'))
        return NULL;
      else if (has_verb && *word.start != '-')
        {
          elector_span_skip (&word, "pod/");
          return elector_span_find_byte (word, '/') == NULL ? copy_span (word) : NULL;
        }
      has_verb = has_verb || (has_program && elector_span_is (word, "logs"));
      has_program = has_program || elector_span_lookup (word, programs) >= 0;
    }
  return NULL;
}

static ElectorSpan
strip_markup (ElectorSpan word)
{
  while (word.start < word.end && g_ascii_ispunct (*word.start))
    word.start++;
  while (word.end > word.start && g_ascii_ispunct (word.end[-1]))
    word.end--;
  return word;
}

/* Whether a word looks like "db1", "etcd-0.example.test" or "192.0.2.1", and not like a word or a number. */
static gboolean
is_host (ElectorSpan word)
{
  guint n_digits = 0, n_dots = 0;

  for (const char *p = word.start; p < word.end; p++)
    {
      if (!g_ascii_isalnum (*p) && *p != '-' && *p != '_' && *p != '.')
        return FALSE;
      n_digits += g_ascii_isdigit (*p);
      n_dots += *p == '.';
    }
  if (g_ascii_isdigit (*word.start))
    return n_dots == 3 && n_digits + n_dots == elector_span_length (word);
  /* Not a version, nor a Java class. */
  return n_digits > 0 && !(*word.start == 'v' && g_ascii_isdigit (word.start[1]))
         && elector_span_find (word, "Exception") == NULL;
}

/* "Logs from node1:", "### Server 2", "**db1 (old primary)**", "Replica:" */
static char *
parse_label (ElectorSpan line, const char *const *programs)
{
  g_autoptr (GString) role = NULL;
  g_autofree char *name = NULL;
  ElectorSpan previous = { 0 }, plain = { 0 };
  gboolean mentions_log = FALSE;

  for (; !elector_span_is_empty (line); elector_span_skip_space (&line))
    {
      ElectorSpan word = strip_markup (elector_span_take_word (&line));
      gboolean is_index = elector_span_length (word) <= 2 && !elector_span_is_empty (previous)
                          && (g_ascii_isdigit (elector_span_at (word, 0))
                              || (elector_span_length (word) == 1 && g_ascii_isupper (*word.start)));

      if (elector_span_is_empty (word))
        continue;
      if (is_index && name == NULL)
        name = g_strdup_printf ("%.*s%.*s", (int) elector_span_length (previous), previous.start,
                                (int) elector_span_length (word), word.start);
      else if (elector_span_lookup (word, roles) >= 0)
        {
          role = role != NULL ? g_string_append_c (role, '-') : g_string_new (NULL);
          elector_span_append_to (word, role);
        }
      else if (is_host (word) && (name == NULL || g_ascii_isdigit (*word.start)))
        name = name != NULL ? name : copy_span (word);
      else if (elector_span_lookup (word, fillers) < 0 && elector_span_lookup (word, programs) < 0
               && elector_span_lookup (word, nouns) < 0)
        {
          /* A name without a digit counts only in "logs from NAME" and "server NAME". */
          if (!elector_span_is_empty (plain) || !elector_span_is_empty (strip_markup (line))
              || !(elector_span_lookup (previous, nouns) >= 0 || (mentions_log && elector_span_is (previous, "from"))))
            return NULL;
          plain = word;
        }
      mentions_log = mentions_log
                     || (elector_span_length (word) <= 4
                         && g_ascii_strncasecmp (word.start, "log", MIN (3, elector_span_length (word))) == 0);
      previous = word;
    }
  if (name != NULL)
    return elector_span_is_empty (plain) ? g_steal_pointer (&name) : NULL;
  if (role != NULL)
    return elector_span_is_empty (plain) ? g_ascii_strdown (role->str, -1) : NULL;
  return mentions_log ? copy_span (plain) : NULL;
}

/* Returns the member or file that a heading names, or NULL if the line is no such heading. programs are words
 * that name no member. Free with g_free(). */
char *
elector_log_heading_get_name (ElectorSpan line, const char *const *programs)
{
  ElectorSpan rest;
  char *name;

  if (elector_span_length (line) > HEADING_LENGTH_MAX || *line.start == '{' || *line.start == '\t')
    return NULL;
  /* Nearly every log line has a time. */
  for (rest = line; (rest.start = elector_span_find_byte (rest, ':')) != NULL; rest.start++)
    if (elector_span_at (rest, 3) == ':' && g_ascii_isdigit (elector_span_at (rest, 1)))
      return NULL;
  rest = line = elector_span_trim (line);
  if (elector_span_skip (&rest, "==> ") && elector_span_find (rest, " <==") != NULL) /* head and tail */
    return copy_span ((ElectorSpan) { rest.start, elector_span_find (rest, " <==") });
  name = elector_span_find (line, " logs ") != NULL ? parse_command (line) : NULL;
  if (name != NULL || elector_span_is_empty (line))
    return name;
  /* Programs print bare lines such as "server started" too, so a label needs markup, or must be one word. */
  rest = line;
  elector_span_take_word (&rest);
  if (elector_span_is_empty (rest) || strchr (":*=-`)", line.end[-1]) != NULL || *line.start == '#'
      || elector_span_find (line, "log") != NULL || elector_span_find (line, "Log") != NULL)
    return parse_label (line, programs);
  return NULL;
}
