/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/import/log-stream.h"

#include "logs/import/host-lines.h"

ElectorLogStream *
elector_log_stream_new (const ElectorLogSystem *system, guint16 file, const char *origin)
{
  ElectorLogStream *self = g_new0 (ElectorLogStream, 1);

  self->system = system;
  self->file = file;
  self->origin = origin;
  self->facts = g_array_new (FALSE, FALSE, sizeof (ElectorFact));
  self->aliases = g_hash_table_new (NULL, NULL);
  self->voters = g_hash_table_new (NULL, NULL);
  return self;
}

/* Returns a stream without facts that shares everything else with other. */
ElectorLogStream *
elector_log_stream_new_like (const ElectorLogStream *other)
{
  ElectorLogStream *self = g_memdup2 (other, sizeof *other);

  self->facts = g_array_new (FALSE, FALSE, sizeof (ElectorFact));
  g_hash_table_ref (self->aliases);
  g_hash_table_ref (self->voters);
  return self;
}

void
elector_log_stream_free (ElectorLogStream *self)
{
  g_clear_pointer (&self->facts, g_array_unref);
  g_hash_table_unref (self->aliases);
  g_hash_table_unref (self->voters);
  g_free (self);
}

static void
free_file (gpointer data)
{
  ElectorLogSourceFile *file = data;

  g_free (file->name);
  g_free (file);
}

void
elector_log_contents_init (ElectorLogContents *self)
{
  self->files = g_ptr_array_new_with_free_func (free_file);
  self->streams = g_ptr_array_new_with_free_func ((GDestroyNotify) elector_log_stream_free);
  self->identifiers = g_ptr_array_new_with_free_func (g_free);
  g_ptr_array_add (self->identifiers, NULL);
  self->numbers = g_hash_table_new (g_str_hash, g_str_equal);
  self->other_lines = g_array_new (FALSE, FALSE, sizeof (ElectorOtherLine));
  self->host_lines = g_array_new (FALSE, FALSE, sizeof (ElectorHostLine));
  self->host_names = g_string_chunk_new (1024);
  self->texts = elector_text_store_new ();
  self->programs = g_ptr_array_new ();
  self->companions = g_ptr_array_new ();
  self->notes = g_ptr_array_new_with_free_func (g_free);
}

void
elector_log_contents_clear (ElectorLogContents *self)
{
  g_ptr_array_unref (self->streams);
  g_ptr_array_unref (self->files);
  g_hash_table_unref (self->numbers);
  g_ptr_array_unref (self->identifiers);
  g_array_unref (self->other_lines);
  g_array_unref (self->host_lines);
  g_string_chunk_free (self->host_names);
  elector_text_store_free (self->texts);
  g_ptr_array_unref (self->programs);
  g_ptr_array_unref (self->companions);
  g_ptr_array_unref (self->notes);
}

/* Returns the number of an identifier, or 0 if the table is full. The reader stops at ELECTOR_LOG_MAX_IDENTIFIERS,
 * which leaves room for the identifiers that later stages add for each stream. */
guint16
elector_log_contents_identify (ElectorLogContents *self, const char *text)
{
  guint number = GPOINTER_TO_UINT (g_hash_table_lookup (self->numbers, text));

  if (number == 0 && self->identifiers->len <= G_MAXUINT16)
    {
      number = self->identifiers->len;
      g_ptr_array_add (self->identifiers, g_strdup (text));
      g_hash_table_insert (self->numbers, self->identifiers->pdata[number], GUINT_TO_POINTER (number));
    }
  return (guint16) number;
}
