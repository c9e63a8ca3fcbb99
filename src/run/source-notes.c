/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "run/source-notes.h"

#include "core/parameter.h"

#include <glib/gi18n-lib.h>
#include <string.h>

/* The first pattern that matches the code of a statement's first line, without the contents of strings, describes it.
 */
static const struct
{
  const char *pattern;
  const char *text;
} descriptions[] = {
  { "^class\\s+Node\\b", N_ ("Every node runs its own instance of this class.") },
  { "^def\\s+__init__\\(", N_ ("A node’s __init__ runs before its first event and after each crash.") },
  { "^def\\s+start\\(", N_ ("A node’s start runs at boot, and also after a crash unless there is a recover method.") },
  { "^def\\s+recover\\(", N_ ("A node’s recover runs when it restarts after a crash. Only self.disk has survived.") },
  { "^def\\s+start_election\\(", N_ ("A node’s start_election runs when you ask that node to start an election.") },
  { "^def\\s+client_write\\(", N_ ("A node’s client_write runs when a client’s write reaches it while it leads.") },
  { "^def\\s+client_read\\(", N_ ("A node’s client_read runs when a client’s read reaches it, in any role.") },
  { "^def\\s+transfer_leadership\\(",
    N_ ("A node’s transfer_leadership runs when it is asked to pass its leadership to another node.") },
  { "^def\\s+shutdown\\(", N_ ("A node’s shutdown runs when it is shut down gracefully. The node stops afterwards.") },
  { "^def\\s+on_\\w+\\(\\s*self\\b",
    N_ ("A node calls this method when a message of this name arrives, with the sender’s id and the message’s fields.") },
  { "^def\\s", N_ ("This defines a function. It runs only when it is called, directly or by a timer.") },
  { "^(if|elif)\\b.*:$", N_ ("The block below runs only if this condition holds.") },
  { "^else\\s*:$", N_ ("This begins the alternative to the block above.") },
  { "^for\\s+\\w+\\s+in\\s+self\\.peers\\s*:$",
    N_ ("This loops over the ids of all other nodes in ascending order, whether or not they are alive.") },
  { "^self\\.send\\(", N_ ("This sends a message to one node. The network may delay, lose or duplicate it.") },
  { "^self\\.broadcast\\(",
    N_ ("This sends a message to every other node. The network may delay, lose or duplicate each copy.") },
  { "^self\\.after\\(",
    N_ ("This starts a timer that calls the given method after the given number of seconds. If that "
        "timer is running already, it starts again.") },
  { "^self\\.cancel\\(", N_ ("This stops the timer for the given method, if it is running.") },
  { "^print\\(", N_ ("This prints into the event log. Expand an event there to read it.") },
  { "^self\\.leader\\s*=\\s*self\\.id$",
    N_ ("The node takes the lead. Other nodes learn of that only from messages.") },
  { "^self\\.leader\\s*=\\s*None$", N_ ("The node now knows no leader.") },
  { "^self\\.leader\\s*=[^=]", N_ ("This sets the node that this one follows. Its own id means that it leads.") },
  { "^self\\.candidate\\s*=[^=]", N_ ("This sets whether the node is shown as a candidate.") },
  { "^self\\.disk\\.\\w+\\s*[-+]?=[^=]", N_ ("This stores a value on the node’s disk, where it survives a crash.") },
  { "^self\\.\\w+\\s*[-+]?=[^=]", N_ ("This changes the node’s state in memory, which a crash erases.") },
  { "^return$", N_ ("The function ends here.") },
  { "^ORDERED_LINKS\\s*=",
    N_ ("ORDERED_LINKS declares that messages from one node to another arrive in order and at most once, as over TCP.") },
  { "^BASED_ON\\s*=", N_ ("BASED_ON names the built-in algorithm whose guarantees this program is checked against.") },
  { "^TOLERATES\\s*=",
    N_ ("TOLERATES declares the faults under which the program must work: \"nothing\", \"crashes\" or \"partitions\".") },
  { "^STORES\\s*=", N_ ("STORES declares how many nodes store the lock: the lowest ids, or the highest if negative.") },
  { "^(FAIL|HAND)OVER_TIME\\s*=", N_ ("This declares how soon a new holder must follow a crash, or a graceful exit.") },
  { "^LEADERLESS\\s*=", N_ ("LEADERLESS declares that the program elects no leader.") },
  { "^ROUTINE\\s*=", N_ ("ROUTINE names messages that the event log hides and election counts leave out.") },
};

static const ElectorPythonLine *
get_line (const GArray *lines, guint number)
{
  return &g_array_index (lines, ElectorPythonLine, number);
}

/* Compares two statements line by line. Comments matter only on lines that have nothing else. */
static gboolean
is_same_statement (const GArray *lines, guint first, const GArray *others, guint other_first)
{
  for (guint i = 0;; i++)
    {
      gboolean continues = first + i < lines->len && get_line (lines, first + i)->statement == first;
      gboolean other_continues =
          other_first + i < others->len && get_line (others, other_first + i)->statement == other_first;
      const ElectorPythonLine *line, *other;

      if (!continues || !other_continues)
        return i > 0 && continues == other_continues;
      line = get_line (lines, first + i);
      other = get_line (others, other_first + i);
      if (strcmp (line->code, other->code) != 0)
        return FALSE;
      if (*line->code == '\0' && g_strcmp0 (line->comment, other->comment) != 0)
        return FALSE;
    }
}

/* Returns the code of the line that opens the block that a line is in. */
static const char *
find_parent (const GArray *lines, guint number)
{
  gsize indentation = get_line (lines, number)->indentation;

  while (number-- > 0)
    {
      const ElectorPythonLine *line = get_line (lines, number);

      if (line->statement == number && *line->code != '\0' && line->indentation < indentation)
        return line->code;
    }
  return "";
}

/* Returns the code of the condition that an "else:" belongs to, or else that of the line's block. */
static const char *
find_context (const GArray *lines, guint number)
{
  const ElectorPythonLine *line = get_line (lines, number);

  if (strcmp (line->code, "else:") != 0)
    return find_parent (lines, number);
  while (number-- > 0)
    if (*get_line (lines, number)->code != '\0' && get_line (lines, number)->indentation <= line->indentation)
      return get_line (lines, number)->code;
  return "";
}

/* A note says why a line runs, so it is only true while the line stays under the same condition. */
int
elector_source_notes_find_original (const GArray *lines, guint number, const GArray *originals)
{
  const ElectorPythonLine *line = get_line (lines, number);
  const char *context = find_context (lines, line->statement);

  for (guint i = 0; i < originals->len; i++)
    {
      gboolean same_function =
          *line->code == '\0' || g_strcmp0 (line->function, get_line (originals, i)->function) == 0;

      if (same_function && is_same_statement (lines, line->statement, originals, i)
          && strcmp (context, find_context (originals, i)) == 0)
        return (int) (i + number - line->statement);
    }
  return -1;
}

guint
elector_source_notes_find_subject (const GArray *lines, guint number)
{
  for (; number + 1 < lines->len; number++)
    {
      const ElectorPythonLine *line = get_line (lines, number);
      const ElectorPythonLine *next = get_line (lines, number + 1);

      if (*line->code != '\0' || line->comment == NULL || (*next->code == '\0' && next->comment == NULL))
        break;
    }
  return get_line (lines, number)->statement;
}

const char *
elector_source_notes_describe (const GArray *lines, guint number)
{
  const ElectorPythonLine *line = get_line (lines, get_line (lines, number)->statement);

  if (*line->code == '\0')
    return line->comment != NULL ? _ ("A comment.") : _ ("An empty line.");
  for (gsize i = 0; i < G_N_ELEMENTS (descriptions); i++)
    if (g_regex_match_simple (descriptions[i].pattern, line->bare, G_REGEX_DEFAULT, G_REGEX_MATCH_DEFAULT))
      return _ (descriptions[i].text);
  if (line->indentation == 0
      && g_regex_match_simple ("^[A-Z][A-Z0-9_]*\\s*=\\s*\\(?[0-9.]+(\\s*,\\s*[0-9.]+)?\\)?$", line->bare,
                               G_REGEX_DEFAULT, G_REGEX_MATCH_DEFAULT))
    return _ ("This constant is a parameter: a scenario can override its value.");
  return _ ("To explain this line here, end it with a comment that is a full sentence.");
}

char *
elector_source_notes_dup_based_on (const GArray *lines)
{
  g_autofree char *value = elector_python_lines_dup_constant (lines, "BASED_ON");

  return value != NULL ? g_strndup (value, strcspn (value, " ,")) : NULL;
}

/* The value has the unit of the code, which is seconds. */
char *
elector_source_notes_describe_override (const char *line, const ElectorConfig *config)
{
  gsize length = strspn (line, "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_");
  char next = line[length + strspn (line + length, " ")];
  g_autofree char *id = length > 0 && (next == '=' || next == ':') ? g_ascii_strdown (line, (gssize) length) : NULL;
  int i = id != NULL ? elector_protocol_find_parameter (config->protocol, g_strdelimit (id, "_", '-')) : -1;
  const char *unit = i >= 0 && config->protocol->parameters[i].is_number ? "" : " s";
  double low = i >= 0 ? (double) config->parameters[i].low / ELECTOR_SEC : 0;
  double high = i >= 0 ? (double) config->parameters[i].high / ELECTOR_SEC : 0;

  if (i < 0 || elector_parameter_is_default (&config->protocol->parameters[i], &config->parameters[i]))
    return NULL;
  if (config->parameters[i].low == config->parameters[i].high)
    /* Translators: a number, and its unit if it has one */
    return g_strdup_printf (_ ("in this run: %.10g%s"), low, unit);
  /* Translators: two numbers, and their unit if they have one */
  return g_strdup_printf (_ ("in this run: %.10g to %.10g%s"), low, high, unit);
}
