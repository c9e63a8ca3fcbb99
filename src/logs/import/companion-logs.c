/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/import/companion-logs.h"

#include "logs/import/log-names.h"

#include <string.h>

/* Stands for a key that the logs of several members have. */
static ElectorLogStream ambiguous;

typedef struct
{
  const ElectorLogContents *contents;
  GHashTable *logs;    /* key -> ElectorLogStream, or &ambiguous */
  GHashTable *writers; /* ElectorLogStream -> the identifier by which it names its writer */
  GHashTable *names;   /* key -> the identifier of a member that the logs mention, or 0 if there are several */
} Index;

static const ElectorLogSourceFile *
get_file (const Index *self, const ElectorLogStream *stream)
{
  return self->contents->files->pdata[stream->file];
}

/* Takes over text. Returns NULL if it is NULL. */
static char *
make_key (const ElectorLogStream *stream, const char *kind, char *text)
{
  g_autofree char *owned = text;

  return owned != NULL ? g_strconcat (stream->system->id, "\n", kind, "\n", owned, NULL) : NULL;
}

static char *
get_words (const Index *self, const char *name, gboolean keeps_numbers)
{
  return elector_log_name_get_words (name, elector_log_contents_get_programs (self->contents),
                                     (const char *const *) self->contents->companions->pdata, keeps_numbers);
}

static char *
get_origin_key (const Index *self, const ElectorLogStream *stream, const char *kind, const char *origin)
{
  g_autofree char *words = origin != NULL ? get_words (self, origin, TRUE) : NULL;

  return words != NULL && *words != '\0' ? make_key (stream, kind, g_steal_pointer (&words)) : NULL;
}

/* The key of "e1" for "e1.example.net". Returns NULL for a name without a domain, and for an address. */
static char *
get_short_key (const Index *self, const ElectorLogStream *stream, const char *kind, const char *host)
{
  const char *dot = host != NULL ? strchr (host, '.') : NULL;
  g_autofree char *label = dot != NULL && !g_ascii_isdigit (*host) ? g_strndup (host, (gsize) (dot - host)) : NULL;

  return get_origin_key (self, stream, kind, label);
}

static char *
get_file_key (const ElectorLogStream *stream)
{
  return make_key (stream, "file", g_strdup_printf ("%u", stream->file));
}

static char *
get_path_key (const Index *self, const ElectorLogStream *stream, gboolean keeps_numbers)
{
  g_autofree char *base = elector_log_name_get_base (get_file (self, stream)->name);

  return make_key (stream, "path", get_words (self, base, keeps_numbers));
}

/* The key of the last component of the path that says anything: "pga" for "pga/pg_log/postgresql-Mon.log". */
static char *
get_label_key (const Index *self, const ElectorLogStream *stream)
{
  g_autofree char *base = elector_log_name_get_base (get_file (self, stream)->name);
  char *key = NULL;

  for (guint depth = 0; key == NULL; depth++)
    {
      g_autofree char *label = elector_log_name_get_label (base, depth);

      if (label == NULL)
        break;
      key = get_origin_key (self, stream, "name", label);
    }
  return key;
}

/* Takes over key, which may be NULL. */
static void
add_log (Index *self, char *key, ElectorLogStream *stream)
{
  ElectorLogStream *known = key != NULL ? g_hash_table_lookup (self->logs, key) : NULL;
  gpointer writer = g_hash_table_lookup (self->writers, stream), other = g_hash_table_lookup (self->writers, known);

  if (known == &ambiguous || (writer != NULL && other != NULL && writer != other)
      || (known != NULL && known->origin != NULL && stream->origin != NULL && known->origin != stream->origin))
    stream = &ambiguous;
  else if (other != NULL && stream != &ambiguous)
    stream = known;
  if (key != NULL)
    g_hash_table_insert (self->logs, key, stream);
}

/* Takes over key, which may be NULL. */
static void
add_name (Index *self, char *key, gpointer identifier)
{
  gpointer known;

  if (key != NULL)
    g_hash_table_insert (
        self->names, key,
        g_hash_table_lookup_extended (self->names, key, NULL, &known) && known != identifier ? NULL : identifier);
}

static void
add_names (Index *self, const ElectorLogStream *stream, GHashTable *identifiers)
{
  GHashTableIter iter;
  gpointer identifier;

  g_hash_table_iter_init (&iter, identifiers);
  while (g_hash_table_iter_next (&iter, &identifier, NULL))
    {
      const char *name = self->contents->identifiers->pdata[GPOINTER_TO_UINT (identifier)];

      add_name (self, get_origin_key (self, stream, "name", name), identifier);
      add_name (self, get_short_key (self, stream, "short", name), identifier);
    }
}

static void
index_stream (Index *self, ElectorLogStream *stream)
{
  g_autoptr (GHashTable) mentioned = g_hash_table_new (NULL, NULL);
  ElectorLogStream *target = stream;
  guint writer = 0;

  for (guint i = 0; i < stream->facts->len; i++)
    {
      const ElectorFact *fact = elector_log_stream_get_fact (stream, i);

      if (fact->member != 0 && writer != 0 && fact->member != writer)
        target = &ambiguous;
      if (fact->member != 0)
        g_hash_table_add (mentioned, GUINT_TO_POINTER (writer = fact->member));
      if (fact->peer != 0 && fact->kind != ELECTOR_FACT_NAME)
        g_hash_table_add (mentioned, GUINT_TO_POINTER (fact->peer));
    }
  g_hash_table_insert (self->writers, stream, GUINT_TO_POINTER (writer));
  add_names (self, stream, mentioned);
  add_log (self, get_origin_key (self, stream, "origin", stream->origin), target);
  add_log (self, get_short_key (self, stream, "short", stream->origin), target);
  if (stream->origin == NULL && get_file (self, stream)->n_origins <= 1)
    add_log (self, get_label_key (self, stream), target);
  add_log (self, get_file_key (stream), target);
  add_log (self, get_path_key (self, stream, TRUE), target);
}

/* These take over key, which may be NULL. */

static gboolean
try_log (const Index *self, ElectorLogStream *stream, char *key)
{
  g_autofree char *owned = key;
  const ElectorLogStream *host = owned != NULL ? g_hash_table_lookup (self->logs, owned) : NULL;

  if (host != NULL && host != &ambiguous)
    stream->host = host;
  return stream->host != NULL;
}

static gboolean
try_name (const Index *self, ElectorLogStream *stream, char *key)
{
  g_autofree char *owned = key;
  guint16 member = owned != NULL ? (guint16) GPOINTER_TO_UINT (g_hash_table_lookup (self->names, owned)) : 0;

  for (guint i = 0; member != 0 && i < stream->facts->len; i++)
    elector_log_stream_get_fact (stream, i)->member = member;
  return member != 0;
}

static gboolean
assign (const Index *self, ElectorLogStream *stream)
{
  g_autofree char *origin = get_origin_key (self, stream, "origin", stream->origin);

  if (try_log (self, stream, g_strdup (origin))
      || try_name (self, stream, get_origin_key (self, stream, "name", stream->origin))
      || try_log (self, stream, get_origin_key (self, stream, "name", stream->origin)))
    return TRUE;

  /* One side may give the host's name with its domain, and the other without. */
  if (try_log (self, stream, get_short_key (self, stream, "origin", stream->origin))
      || try_name (self, stream, get_short_key (self, stream, "name", stream->origin))
      || try_log (self, stream, get_short_key (self, stream, "name", stream->origin))
      || try_log (self, stream, get_origin_key (self, stream, "short", stream->origin))
      || try_name (self, stream, get_origin_key (self, stream, "short", stream->origin)))
    return TRUE;
  if (origin == NULL && try_log (self, stream, get_file_key (stream)))
    return TRUE;
  /* The name of a file says nothing about one of several hosts in it. */
  if (get_file (self, stream)->n_origins > (stream->origin != NULL ? 1u : 0u))
    return FALSE;
  return try_name (self, stream, get_label_key (self, stream))
         || try_log (self, stream, get_path_key (self, stream, TRUE))
         || try_log (self, stream, get_path_key (self, stream, FALSE));
}

/* Gives each stream that has only the lines of a companion, systemd or the kernel its host or its writer. One that
 * belongs to no member loses its facts, and its file is marked, unless that has other facts. */
void
elector_streams_assign_companions (ElectorLogContents *contents)
{
  g_autoptr (GHashTable) logs = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  g_autoptr (GHashTable) names = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  g_autoptr (GHashTable) writers = g_hash_table_new (NULL, NULL);
  g_autoptr (GHashTable) systems = g_hash_table_new (NULL, NULL); /* that have a companion's log -> also a member's */
  ElectorLogStream **streams = (ElectorLogStream **) contents->streams->pdata;
  Index index = { .contents = contents, .logs = logs, .writers = writers, .names = names };

  for (guint i = 0; i < contents->streams->len; i++)
    if (!streams[i]->is_specific)
      g_hash_table_insert (systems, (gpointer) streams[i]->system, NULL);
  for (guint i = 0; i < contents->streams->len; i++)
    if (streams[i]->is_specific && g_hash_table_contains (systems, streams[i]->system))
      {
        g_hash_table_insert (systems, (gpointer) streams[i]->system, streams[i]);
        index_stream (&index, streams[i]);
      }
  for (guint i = 0; i < contents->streams->len; i++)
    if (!streams[i]->is_specific && !assign (&index, streams[i]))
      {
        ElectorLogSourceFile *file = contents->files->pdata[streams[i]->file];

        g_array_set_size (streams[i]->facts, 0);
        file->status =
            g_hash_table_lookup (systems, streams[i]->system) != NULL ? ELECTOR_FILE_UNASSIGNED : ELECTOR_FILE_QUIET;
      }
}
