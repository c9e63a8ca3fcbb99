/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Checks the declarations that decide what is required of a program. An invalid one is no error when the program loads,
 * because a saved run must still play. But a search would then check another claim than the one that was meant. */

#include "script/lock.h"
#include "script/python-attributes.h"
#include "script/python-lines.h"
#include "script/script-private.h"

#include <glib/gi18n-lib.h>

/* Lines that are meant as a declaration. Their values keep a program's own variables from matching. */
#define ASSIGNS "\\s*(:|(:[^=]+)?=)\\s*"
#define LIKE_TOLERATES "(?i)^(self\\.)?toll?[er]\\w*" ASSIGNS "[[({]?[\"'][\\w ]*(nothing|crash|partition)"
#define LIKE_BASED_ON "(?i)^based?_?on" ASSIGNS "[\"']\\w"
#define LIKE_CLIENT_WRITE "(?i)^def\\s+(on|handle)?_?client_?write\\s*\\("

/* Returns the last line that begins a statement and matches, from 1; or 0. Of several assignments, the last counts. */
static guint
find_line (const ElectorScript *self, const char *pattern, gsize max_indentation)
{
  g_autoptr (GRegex) regex = g_regex_new (pattern, 0, 0, NULL);
  g_autoptr (GArray) lines = elector_python_lines_split (self->source != NULL ? self->source : "");

  for (guint number = lines->len; number > 0; number--)
    {
      const ElectorPythonLine *line = &g_array_index (lines, ElectorPythonLine, number - 1);

      if (line->statement == number - 1 && line->indentation <= max_indentation
          && g_regex_match (regex, line->code, 0, NULL))
        return number;
    }
  return 0;
}

static gboolean
refuse_line (const ElectorScript *self, guint line, const char *text, GError **error)
{
  if (line > 0)
    g_set_error (error, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_PROGRAM, "%s:%u: %s", self->file_name, line, text);
  else
    g_set_error (error, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_PROGRAM, "%s: %s",
                 self->source != NULL ? self->file_name : self->protocol.name, text);
  return FALSE;
}

static gboolean
refuse (const ElectorScript *self, const char *constant, const char *text, GError **error)
{
  g_autofree char *assignment = g_strdup_printf ("^%s\\s*[:=]", constant);

  return refuse_line (self, find_line (self, assignment, 0), text, error);
}

/* Refuses a line that is clearly meant as a declaration, but that is indented or has another spelling. */
static gboolean
check_lookalike (const ElectorScript *self, const char *constant, const char *pattern, GError **error)
{
  guint line = find_line (self, pattern, G_MAXSIZE);
  g_autofree char *text = NULL;

  if (line == 0)
    return TRUE;
  /* Translators: TOLERATES or BASED_ON */
  text = g_strdup_printf (_ ("a declaration must be named %s, and stand at the top level of the file"), constant);
  return refuse_line (self, line, text, error);
}

/* A Python program has constants, and any other program has the members of its hello reply. */
static const char *
get_name (const ElectorScript *self, const char *constant, const char *member)
{
  return self->source != NULL ? constant : member;
}

static gboolean
check_base (const ElectorScript *self, GError **error)
{
  const ElectorProtocol *base = self->base.protocol;
  g_autoptr (GString) options = g_string_new (NULL);
  g_autofree char *text = NULL;

  if (base == NULL)
    return check_lookalike (self, "BASED_ON", LIKE_BASED_ON, error);
  if (self->unknown_option == NULL)
    return TRUE;
  for (guint i = 0; i < base->n_rules; i++)
    g_string_append_printf (options, "%s%s", i > 0 ? ", " : "", base->rules[i].id);
  /* Translators: BASED_ON, a word, and an algorithm like “raft” */
  text = g_strdup_printf (_ ("%s names “%s”, which is no option of %s"), get_name (self, "BASED_ON", "“based_on”"),
                          self->unknown_option, base->id);
  if (base->n_rules > 0)
    {
      g_autofree char *head = g_steal_pointer (&text);

      text = g_strdup_printf (_ ("%s; expected one of %s"), head, options->str);
    }
  return refuse (self, "BASED_ON", text, error);
}

static gboolean
check_tolerance (const ElectorScript *self, GError **error)
{
  ElectorTolerance stated = self->description.tolerance;
  const char *name = get_name (self, "TOLERATES", "“tolerates”");
  g_autofree char *text = NULL;

  if (self->description.has_unknown_tolerance)
    /* Translators: %s is TOLERATES; the quoted words stay as they are */
    text = g_strdup_printf (_ ("%s must be \"nothing\", \"crashes\" or \"partitions\""), name);
  else if (stated == ELECTOR_TOLERANCE_UNDECLARED)
    return check_lookalike (self, "TOLERATES", LIKE_TOLERATES, error);
  else if (self->base.protocol != NULL && stated != elector_script_find_base_tolerance (self))
    /* Translators: TOLERATES, a word that stays in English, an algorithm like “raft”, and BASED_ON */
    text = g_strdup_printf (_ ("%s is \"%s\", but %s in %s has other guarantees; remove one of the two declarations"),
                            name, elector_tolerance_to_word (stated), self->base.protocol->id,
                            get_name (self, "BASED_ON", "“based_on”"));
  return text == NULL || refuse (self, "TOLERATES", text, error);
}

static gboolean
check_lock (const ElectorScript *self, GError **error)
{
  const char *constant = NULL;
  const char *problem = elector_script_find_invalid_lock_constant (self, &constant);

  return problem == NULL || refuse (self, constant, problem, error);
}

static gboolean
check_leaderless (const ElectorScript *self, GError **error)
{
  g_autofree char *text = NULL;

  if (!self->protocol.is_leaderless || self->base.protocol == NULL || self->base.protocol->is_leaderless)
    return TRUE;
  /* Translators: LEADERLESS, an algorithm like “raft”, and BASED_ON */
  text = g_strdup_printf (_ ("%s is set, but %s in %s has a leader; remove one of the two declarations"),
                          get_name (self, "LEADERLESS", "“leaderless”"), self->base.protocol->id,
                          get_name (self, "BASED_ON", "“based_on”"));
  return refuse (self, "LEADERLESS", text, error);
}

/* Without client_write, no write reaches the program's log, so no search could lose one. */
static gboolean
check_client_write (const ElectorScript *self, GError **error)
{
  gboolean has_idle_log = !self->protocol.has_log && (self->protocol.fields >> ELECTOR_FIELD_LOG_LENGTH & 1) != 0;
  guint line = has_idle_log ? find_line (self, LIKE_CLIENT_WRITE, G_MAXSIZE) : 0;

  return line == 0 || refuse_line (self, line, _ ("a client’s write calls only a method named client_write"), error);
}

gboolean
elector_protocol_check_declarations (const ElectorProtocol *protocol, GError **error)
{
  const ElectorScript *self = protocol->script;

  /* A grade depends on the task alone. */
  if (!elector_protocol_is_users (protocol) || self->inference.is_active)
    return TRUE;
  return check_base (self, error) && check_lock (self, error) && check_client_write (self, error)
         && check_leaderless (self, error) && (self->ignores_tolerance || check_tolerance (self, error));
}

gboolean
elector_protocol_check_log_name (const ElectorProtocol *protocol, GError **error)
{
  g_autofree char *text = NULL;
  guint line = 0;

  if (!protocol->has_unseen_log)
    return TRUE;
  if (protocol->source == NULL)
    return refuse_line (protocol->script, 0,
                        _ ("The program reports “commit”, but no log, so Elector cannot follow its writes. Report "
                           "“log_terms”, and list “log” in “shows”."),
                        error);
  text = elector_python_attributes_explain_unseen_log (protocol->source, &line);
  return refuse_line (protocol->script, line + 1, text, error);
}
