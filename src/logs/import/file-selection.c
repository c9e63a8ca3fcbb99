/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/import/file-selection.h"

#include "logs/import/companion-logs.h"
#include "logs/import/note-files.h"
#include "logs/import/origins.h"

#include <glib/gi18n-lib.h>
#include <string.h>

/* Whether a pattern, in which "*" and "?" are wildcards, is the name of a file or of a folder above it. Unless it
 * begins with "./", it may leave out leading folders. */
gboolean
elector_file_pattern_matches (const char *pattern, const char *name)
{
  g_autofree char *valid = g_utf8_make_valid (pattern, -1);
  gboolean is_anchored = g_str_has_prefix (valid, "./");
  const char *plain = is_anchored ? valid + 2 : valid;
  g_autofree char *below = g_strconcat (plain, g_str_has_suffix (plain, "/") ? "*" : "/*", NULL);

  for (const char *part = g_str_has_prefix (name, "./") ? name + 2 : name;; part = strchr (part, '/') + 1)
    {
      if (g_pattern_match_simple (plain, part) || g_pattern_match_simple (below, part))
        return TRUE;
      if (is_anchored || strchr (part, '/') == NULL)
        return FALSE;
    }
}

/* patterns may be NULL. */
gboolean
elector_file_patterns_match (const char *const *patterns, const char *name)
{
  for (guint i = 0; patterns != NULL && patterns[i] != NULL; i++)
    if (elector_file_pattern_matches (patterns[i], name))
      return TRUE;
  return FALSE;
}

static ElectorLogSourceFile *
get_file (const ElectorLogContents *contents, const ElectorLogStream *stream)
{
  return contents->files->pdata[stream->file];
}

/* Removes the streams that have nothing to contribute, and sets the status of the files of the others. */
static void
sweep (ElectorLogContents *contents)
{
  gsize n_streams = 0;
  g_autofree gpointer *streams = g_ptr_array_steal (contents->streams, &n_streams);

  for (gsize i = 0; i < n_streams; i++)
    {
      ElectorLogStream *stream = streams[i];
      ElectorLogSourceFile *file = get_file (contents, stream);

      if (stream->facts->len == 0 || (!stream->is_specific && !stream->is_companion && !stream->has_host_lines)
          || file->status == ELECTOR_FILE_NOTES || file->status == ELECTOR_FILE_UNSUPPORTED)
        elector_log_stream_free (stream);
      else
        {
          file->status = ELECTOR_FILE_USED;
          g_ptr_array_add (contents->streams, stream);
        }
    }
}

/* Some lines of a wrapped log, such as a banner, may lack the wrapper. They do not count as a second origin. */
static void
count_origins (ElectorLogContents *contents)
{
  g_autoptr (GHashTable) origins = g_hash_table_new (NULL, NULL);
  ElectorLogStream **streams = (ElectorLogStream **) contents->streams->pdata;

  for (guint i = 0; i < contents->streams->len; i++)
    {
      if (i > 0 && streams[i - 1]->file != streams[i]->file)
        g_hash_table_remove_all (origins);
      if (streams[i]->origin != NULL)
        g_hash_table_add (origins, (gpointer) streams[i]->origin);
      get_file (contents, streams[i])->n_origins = g_hash_table_size (origins);
    }
}

static gboolean
has_observer (const ElectorLogStream *stream)
{
  for (guint i = 0; i < stream->facts->len; i++)
    if (elector_fact_has (elector_log_stream_get_fact (stream, i), ELECTOR_FACT_IS_OBSERVER))
      return TRUE;
  return FALSE;
}

/* An excerpt from another member of an unsupported cluster may lack the lines that show its mode. Only a monitor's log
 * proves that there is a supported cluster as well. */
static void
mark_unsupported (ElectorLogContents *contents)
{
  ElectorLogStream **streams = (ElectorLogStream **) contents->streams->pdata;
  const ElectorLogSourceFile *first = NULL;
  gboolean is_monitored = FALSE;

  for (guint i = 0; i < contents->files->len; i++)
    {
      ElectorLogSourceFile *file = contents->files->pdata[i];

      if (file->unsupported == NULL)
        continue;
      file->status = ELECTOR_FILE_UNSUPPORTED;
      first = first != NULL ? first : file;
    }
  for (guint i = 0; first != NULL && i < contents->streams->len; i++)
    is_monitored = is_monitored || (streams[i]->system == first->unsupported_system && has_observer (streams[i]));
  for (guint i = 0; first != NULL && !is_monitored && i < contents->streams->len; i++)
    if (streams[i]->system == first->unsupported_system)
      {
        get_file (contents, streams[i])->status = ELECTOR_FILE_UNSUPPORTED;
        get_file (contents, streams[i])->unsupported = first->unsupported;
      }
}

/* Afterwards every stream has facts, and every file its status. */
void
elector_files_select (ElectorLogContents *contents)
{
  elector_streams_settle_origins (contents);
  sweep (contents);
  elector_files_mark_notes (contents);
  for (guint i = 0; i < contents->files->len; i++)
    if (((ElectorLogSourceFile *) contents->files->pdata[i])->status == ELECTOR_FILE_NOTES)
      ((ElectorLogSourceFile *) contents->files->pdata[i])->unsupported = NULL;
  mark_unsupported (contents);
  sweep (contents);
  count_origins (contents);
  elector_streams_assign_companions (contents);
  sweep (contents);

  /* The first and the last line of a file show when a member was running only if that member wrote them. */
  for (guint i = 0; i < contents->streams->len; i++)
    {
      ElectorLogStream *stream = contents->streams->pdata[i];

      if (get_file (contents, stream)->n_origins > 1 || !stream->is_specific)
        memset (stream->edges, 0, sizeof stream->edges);
    }
}

/* Returns why a file takes no part, as the second half of a sentence; or NULL if it does. */
char *
elector_log_source_file_format_status (const ElectorLogSourceFile *self)
{
  switch (self->status)
    {
    case ELECTOR_FILE_QUIET:
      if (self->resembled != NULL)
        return g_strdup_printf (
            _ ("its lines look like those of %s, but Elector cannot use them; they may have been cut "
               "or reformatted"),
            elector_log_system_get_name (self->resembled));
      return g_strdup (_ ("Elector recognized no line about leader election"));
    case ELECTOR_FILE_EXCLUDED:
      return g_strdup (_ ("left out as requested"));
    case ELECTOR_FILE_NOTES:
      return g_strdup (_ ("left out as a text that only quotes log lines"));
    case ELECTOR_FILE_UNASSIGNED:
      return g_strdup (_ ("left out, because neither its name nor its folder tells which member it belongs to"));
    case ELECTOR_FILE_UNRELATED:
      return g_strdup (_ ("none of its lines can be tied to the process of a member"));
    case ELECTOR_FILE_UNSUPPORTED:
      /* Translators: %s is the name of a product, such as "Redis Cluster" */
      return g_strdup_printf (_ ("left out, because Elector does not support %s"), self->unsupported);
    default:
      return NULL;
    }
}

/* Whether two names are equal except for their digits, as those of the logs of two members usually are. */
static gboolean
is_sibling (const char *one, const char *other)
{
  for (;; one++, other++)
    {
      one += strspn (one, "0123456789");
      other += strspn (other, "0123456789");
      if (*one == '\0' || *one != *other)
        return *one == *other;
    }
}

/* A healthy member may log no event for hours, and then nothing tells whose log a file is. So if only one member has a
 * log, the files without events that are named like it are taken to be those of its peers. */
void
elector_cluster_note_quiet_peers (ElectorCluster *self, const ElectorLogContents *contents)
{
  const ElectorFact *known = NULL;
  gint64 until = G_MAXINT64;
  guint n_logs = 0, n_quiet = 0;

  for (guint i = 1; i <= self->members->len; i++)
    if (elector_member_has_log (elector_cluster_get_member (self, i)))
      {
        known = elector_member_get_fact (elector_cluster_get_member (self, i), 0);
        n_logs++;
      }
  for (guint i = 0; n_logs == 1 && i < contents->files->len; i++)
    {
      const ElectorLogSourceFile *file = contents->files->pdata[i];

      if (file->status != ELECTOR_FILE_QUIET || file->n_unknown > 0 || file->tail.stamp != known->stamp
          || !is_sibling (file->name, ((const ElectorLogSourceFile *) contents->files->pdata[known->file])->name))
        continue;
      until = MIN (until, file->tail.time);
      n_quiet++;
    }
  if (n_quiet > 0 && n_quiet + 1 >= elector_cluster_count_voters (self))
    self->peers_quiet_until = until;
}
