/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "mutation/mutant.h"

#include "base/encoding.h"
#include "mutation/statement.h"
#include "script/reply.h"
#include "script/script.h"
#include "script/wire.h"

#include <glib/gi18n-lib.h>
#include <string.h>

/* Replaces the bytes from start up to end. */
typedef struct
{
  gsize start;
  gsize end;
  const char *text;
} Edit;

static void
mutant_free (ElectorMutant *self)
{
  g_free (self->operator_id);
  g_free (self->source);
  g_array_unref (self->other_lines);
  g_free (self->method);
  g_free (self->original);
  g_free (self->changed);
  g_free (self->key);
  g_free (self);
}

G_DEFINE_AUTOPTR_CLEANUP_FUNC (ElectorMutant, mutant_free)

static guint
find_line (const char *source, gsize offset)
{
  guint line = 1;

  for (gsize i = 0; i < offset; i++)
    line += source[i] == '\n';
  return line;
}

static char *
join_lines (const char *source, guint first, guint last)
{
  g_auto (GStrv) lines = g_strsplit (source, "\n", -1);
  GString *text = g_string_new (NULL);

  for (guint i = first; i <= MIN (last, g_strv_length (lines)); i++)
    if (*g_strstrip (lines[i - 1]) != '\0')
      g_string_append_printf (text, "%s%s", text->len > 0 ? " " : "", lines[i - 1]);
  return g_string_free (text, FALSE);
}

static gboolean
leave_out (ElectorMutant *self, const char *source)
{
  ElectorPythonStatement statement;

  if (!elector_python_statement_find (source, self->line, &statement, NULL) || statement.first_line != self->line)
    return FALSE;
  self->source = elector_python_statement_remove (source, &statement);
  self->original = join_lines (source, self->line, self->line);
  self->last_line = statement.last_line;
  return TRUE;
}

static int
compare_edits (gconstpointer one, gconstpointer other)
{
  gsize one_start = ((const Edit *) one)->start;
  gsize other_start = ((const Edit *) other)->start;

  return (one_start > other_start) - (one_start < other_start);
}

static gboolean
apply_edits (ElectorMutant *self, const char *source, const json_t *list)
{
  g_autoptr (GArray) edits = g_array_new (FALSE, FALSE, sizeof (Edit));
  g_autoptr (GString) text = g_string_new (NULL);
  guint last_line = self->line;
  guint previous_line = 0;
  gsize copied = 0;

  for (gsize i = 0; i < json_array_size (list); i++)
    {
      int start = 0;
      int end = 0;
      Edit edit = { 0 };

      if (json_unpack (json_array_get (list, i), "[iis]", &start, &end, &edit.text) != 0 || start < 0 || end < start
          || (gsize) end > strlen (source))
        return FALSE;
      edit.start = (gsize) start;
      edit.end = (gsize) end;
      if (i == 0)
        last_line = find_line (source, edit.end);
      g_array_append_val (edits, edit);
    }
  g_array_sort (edits, compare_edits);
  for (guint i = 0; i < edits->len; i++)
    {
      const Edit *edit = &g_array_index (edits, Edit, i);
      guint line = find_line (source, edit->start);

      if (edit->start < copied)
        return FALSE;
      if (line != self->line && line != previous_line && edit->end > edit->start)
        g_array_append_val (self->other_lines, line);
      g_string_append (g_string_append_len (text, source + copied, (gssize) (edit->start - copied)), edit->text);
      copied = edit->end;
      previous_line = line;
    }
  self->source = g_strconcat (text->str, source + copied, NULL);
  self->original = join_lines (source, self->line, last_line);
  self->changed = join_lines (self->source, self->line, last_line);
  return TRUE;
}

/* Returns NULL if the change cannot be made. */
static ElectorMutant *
mutant_new (const char *source, json_t *change)
{
  g_autoptr (ElectorMutant) self = g_new0 (ElectorMutant, 1);
  const char *operator_id = NULL;
  const char *method = NULL;
  json_t *edits = NULL;
  int line = 0;

  self->other_lines = g_array_new (FALSE, FALSE, sizeof (guint));
  if (json_unpack (change, "{s:s, s:s, s:i, s:o}", "operator", &operator_id, "method", &method, "line", &line, "edits",
                   &edits)
          != 0
      || line < 1)
    return NULL;
  self->operator_id = g_strdup (operator_id);
  self->method = g_strdup (method);
  self->line = self->last_line = (guint) line;
  if (!(g_str_equal (operator_id, "leave-out") ? leave_out (self, source) : apply_edits (self, source, edits)))
    return NULL;
  return g_steal_pointer (&self);
}

/* A method may have the same line twice. keys counts how often each has been given out. */
static char *
make_key (const ElectorMutant *self, GHashTable *keys)
{
  char *key =
      g_strdup_printf ("%s: %s => %s%s", self->method, self->original, self->changed != NULL ? self->changed : "pass",
                       self->other_lines->len > 0 ? " (everywhere)" : "");
  guint count = GPOINTER_TO_UINT (g_hash_table_lookup (keys, key)) + 1;
  char *unique = count > 1 ? g_strdup_printf ("%s (%u)", key, count) : g_strdup (key);

  g_hash_table_insert (keys, key, GUINT_TO_POINTER (count));
  return unique;
}

static json_t *
ask_host (const char *file_name, const char *source, GError **error)
{
  g_autoptr (json_t) request = json_pack ("{s:s, s:o}", "type", "mutate", "source", elector_json_string (source));
  g_autoptr (ElectorChild) child = elector_child_new_python (error);
  g_autoptr (GString) text = g_string_new (NULL);
  g_autoptr (json_t) reply = NULL;
  g_autofree char *line = NULL;
  ElectorReplyError problem = { 0 };

  if (child == NULL)
    return NULL;
  elector_json_dump (text, request, JSON_COMPACT);
  line = elector_child_ask (child, text->str, error);
  reply = line != NULL ? elector_wire_parse_object (line, error) : NULL;
  if (reply != NULL && elector_reply_read_error (reply, &problem, error) && problem.text == NULL)
    return g_steal_pointer (&reply);
  if (problem.text != NULL)
    g_set_error_literal (error, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_PROGRAM, problem.text);
  if (problem.line > 0)
    g_prefix_error (error, "%s:%u: ", file_name, problem.line);
  else
    g_prefix_error (error, _ ("the mutants of %s cannot be made: "), file_name);
  return NULL;
}

GPtrArray *
elector_mutants_new (const char *file_name, const char *source, GError **error)
{
  /* The host counts bytes in a text without carriage returns and a byte order mark. */
  g_autofree char *decoded = elector_decode_text (&(ElectorDecoding) { 0 }, source, strlen (source), NULL);
  const char *text = decoded != NULL ? decoded : source;
  g_autoptr (json_t) reply = ask_host (file_name, text, error);
  g_autoptr (GHashTable) sources = g_hash_table_new (g_str_hash, g_str_equal);
  g_autoptr (GHashTable) keys = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  const json_t *changes = json_object_get (reply, "changes");
  GPtrArray *mutants = NULL;

  if (reply == NULL)
    return NULL;
  mutants = g_ptr_array_new_with_free_func ((GDestroyNotify) mutant_free);
  for (gsize i = 0; i < json_array_size (changes); i++)
    {
      g_autoptr (ElectorMutant) mutant = mutant_new (text, json_array_get (changes, i));

      if (mutant == NULL || g_str_equal (mutant->source, text) || g_hash_table_contains (sources, mutant->source))
        continue;
      mutant->number = mutants->len + 1;
      mutant->key = make_key (mutant, keys);
      g_hash_table_add (sources, mutant->source);
      g_ptr_array_add (mutants, g_steal_pointer (&mutant));
    }
  return mutants;
}
