/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Identifiers are merged in a union-find structure, from the strongest evidence to the weakest: aliases that a line
 * states, rotated files of one log, a file named like a member, a port, and last by elimination. A log that names no
 * member gets a placeholder identifier made from its file name. */

#include "logs/import/identities.h"

#include "logs/import/log-names.h"

#include <string.h>

/* A process says within so many facts that it is a new member. */
#define START_FACTS 10

struct _ElectorIdentities
{
  ElectorLogContents *contents;
  GHashTable *parents;    /* identifier -> the identifier that it was merged into */
  GHashTable *identities; /* key -> ElectorIdentity */
};

static void
free_identity (gpointer data)
{
  ElectorIdentity *self = data;

  g_hash_table_unref (self->peers);
  g_free (self);
}

void
elector_identities_free (ElectorIdentities *self)
{
  g_hash_table_unref (self->parents);
  g_hash_table_unref (self->identities);
  g_free (self);
}

static const char *
get_text (const ElectorIdentities *self, guint16 identifier)
{
  return self->contents->identifiers->pdata[identifier];
}

/* Placeholders begin with a control character, which no identifier from a log contains. */
static gboolean
is_placeholder (const ElectorIdentities *self, guint16 identifier)
{
  return identifier == 0 || *get_text (self, identifier) == '\n';
}

/* Returns the identity that an identifier belongs to, and creates it if there is none. */
ElectorIdentity *
elector_identities_find (ElectorIdentities *self, guint16 identifier)
{
  gpointer key = GUINT_TO_POINTER (identifier), parent;
  ElectorIdentity *identity;

  while ((parent = g_hash_table_lookup (self->parents, key)) != NULL)
    key = parent;
  identity = g_hash_table_lookup (self->identities, key);
  if (identity == NULL)
    {
      identity = g_new0 (ElectorIdentity, 1);
      identity->key = identifier;
      identity->id = is_placeholder (self, identifier) ? 0 : identifier;
      identity->peers = g_hash_table_new (NULL, NULL);
      g_hash_table_insert (self->identities, key, identity);
    }
  return identity;
}

static int
compare_identities (gconstpointer a, gconstpointer b, gpointer data)
{
  const ElectorIdentity *first = *(const ElectorIdentity *const *) a, *second = *(const ElectorIdentity *const *) b;

  return g_strcmp0 (get_text (data, first->key), get_text (data, second->key));
}

/* Returns the identities in an order that depends on their identifiers alone. They are borrowed. */
GPtrArray *
elector_identities_list (const ElectorIdentities *self)
{
  GPtrArray *list = g_ptr_array_new ();
  GHashTableIter iter;
  gpointer identity;

  g_hash_table_iter_init (&iter, self->identities);
  while (g_hash_table_iter_next (&iter, NULL, &identity))
    g_ptr_array_add (list, identity);
  g_ptr_array_sort_with_data (list, compare_identities, (gpointer) self);
  return list;
}

/* Merges the second identity into the first, and frees it. */
static void
merge (ElectorIdentities *self, ElectorIdentity *kept, ElectorIdentity *other)
{
  GHashTableIter iter;
  gpointer peer;

  if (kept == other)
    return;
  kept->id = kept->id != 0 ? kept->id : other->id;
  kept->named_at = kept->name != 0 ? kept->named_at : other->named_at;
  kept->name = kept->name != 0 ? kept->name : other->name;
  kept->port = kept->port != 0 ? kept->port : other->port;
  if (kept->stream == NULL)
    {
      kept->stream = other->stream;
      kept->shares_stream = other->shares_stream;
    }
  kept->knows_own_id |= other->knows_own_id;
  kept->is_listed |= other->is_listed;
  kept->is_observer |= other->is_observer;
  g_hash_table_iter_init (&iter, other->peers);
  while (g_hash_table_iter_next (&iter, &peer, NULL))
    g_hash_table_add (kept->peers, peer);
  g_hash_table_insert (self->parents, GUINT_TO_POINTER (other->key), GUINT_TO_POINTER (kept->key));
  g_hash_table_remove (self->identities, GUINT_TO_POINTER (other->key));
}

static void
merge_identifiers (ElectorIdentities *self, guint16 kept, guint16 other)
{
  ElectorIdentity *first = elector_identities_find (self, kept);

  merge (self, first, elector_identities_find (self, other));
}

/* --- Who wrote a fact --- */

/* Returns the placeholder for a stream's writer. Rotated files of one log have the same, and so has a companion's log.
 */
static guint16
get_placeholder (ElectorIdentities *self, const ElectorLogStream *own, const char *suffix)
{
  const ElectorLogStream *stream = own->host != NULL ? own->host : own;
  const ElectorLogSourceFile *file = self->contents->files->pdata[stream->file];
  g_autofree char *base = elector_log_name_get_base (file->name);
  const char *origin = file->n_origins > 1 && stream->origin != NULL ? stream->origin : "";
  g_autofree char *text = g_strdup_printf ("\n%s\n%s\n%u%s", base, origin, stream->part, suffix);

  return elector_log_contents_identify (self->contents, text);
}

/* Counts the members that a stream names as its writer, and how often the writer changes. */
static guint
count_writers (const ElectorLogStream *stream, guint *n_changes, guint16 *last)
{
  g_autoptr (GHashTable) writers = g_hash_table_new (NULL, NULL);

  *n_changes = 0;
  *last = 0;
  for (guint i = 0; i < stream->facts->len; i++)
    {
      guint16 member = elector_log_stream_get_fact (stream, i)->member;

      if (member == 0 || member == *last)
        continue;
      *n_changes += *last != 0;
      *last = member;
      g_hash_table_add (writers, GUINT_TO_POINTER (member));
    }
  return g_hash_table_size (writers);
}

/* Whether the writer whose first fact is at index starts as a new member. */
static gboolean
is_new_member (const ElectorLogStream *stream, guint index)
{
  for (guint i = index; i < MIN (stream->facts->len, index + START_FACTS); i++)
    {
      const ElectorFact *fact = elector_log_stream_get_fact (stream, i);

      if (fact->kind == ELECTOR_FACT_START && elector_fact_has (fact, ELECTOR_FACT_IS_BOOTSTRAP))
        return fact->member == elector_log_stream_get_fact (stream, index)->member;
    }
  return FALSE;
}

/* Assigns the facts without a writer in a stream whose writers follow one another. Between two writers, the later one
 * gets the facts from its start on. Who wrote the others is unknown, unless the later one is new. */
static void
assign_in_sequence (ElectorLogStream *stream, guint16 unknown)
{
  guint16 before = 0;

  for (guint i = 0; i < stream->facts->len;)
    {
      guint end = i;
      guint16 after, writer;

      while (end < stream->facts->len && elector_log_stream_get_fact (stream, end)->member == 0)
        end++;
      after = end < stream->facts->len ? elector_log_stream_get_fact (stream, end)->member : before;
      if (before == 0 || before == after)
        writer = after;
      else
        writer = is_new_member (stream, end) ? before : unknown;
      for (; i < end; i++)
        {
          ElectorFact *fact = elector_log_stream_get_fact (stream, i);

          if (fact->kind == ELECTOR_FACT_START)
            writer = after;
          fact->member = writer;
        }
      before = after;
      i++;
    }
}

/* Whether a stream is a line or two without a prefix among those of several members, as when the first is cut off. */
static gboolean
has_lost_prefix (const ElectorIdentities *self, const ElectorLogStream *stream)
{
  const ElectorLogSourceFile *file = self->contents->files->pdata[stream->file];

  return file->n_origins > 1 && stream->origin == NULL && stream->is_specific && stream->n_lines <= 2;
}

/* Gives each fact of a stream a writer. Returns the writer if it is the same for all, and else 0. */
static guint16
assign_writers (ElectorIdentities *self, ElectorLogStream *stream)
{
  guint n_changes;
  guint16 writer;
  guint n_writers = count_writers (stream, &n_changes, &writer);
  gboolean is_unknown = n_writers > 1 || (n_writers == 0 && has_lost_prefix (self, stream));

  if (n_writers != 1)
    writer = get_placeholder (self, stream, is_unknown ? "\nunknown" : "");
  if (n_writers > 1 && n_changes < n_writers)
    assign_in_sequence (stream, writer);
  for (guint i = 0; i < stream->facts->len; i++)
    {
      ElectorFact *fact = elector_log_stream_get_fact (stream, i);

      if (fact->member == 0)
        fact->member = writer;
      if (is_unknown && fact->member == writer)
        fact->flags |= ELECTOR_FACT_IS_OBSERVER;
    }
  return is_unknown ? 0 : writer;
}

/* --- Members that were replaced --- */

/* The lines that were written under one id. */
typedef struct
{
  guint16 id;
  guint16 name; /* that its process logged before them, or 0 */
  guint16 log;  /* the placeholder of its first stream */
  gboolean is_named_like_log;
  gint64 first;
  gint64 last;
} Incarnation;

static gboolean
is_log_of (const ElectorIdentities *self, const ElectorLogStream *stream, const char *name)
{
  const ElectorLogSourceFile *file = self->contents->files->pdata[stream->file];
  g_autofree char *base = elector_log_name_get_base (file->name);
  g_autofree char *label = elector_log_name_get_label (base, 0);

  return g_strcmp0 (name, label) == 0 || g_strcmp0 (name, stream->origin) == 0;
}

static void
collect_incarnations (ElectorIdentities *self, const ElectorLogStream *stream, GHashTable *by_id)
{
  guint16 name = 0;

  for (guint i = 0; i < stream->facts->len; i++)
    {
      const ElectorFact *fact = elector_log_stream_get_fact (stream, i);
      Incarnation *writer;

      if (fact->kind == ELECTOR_FACT_NAME && fact->previous == ELECTOR_NAME_DISPLAY)
        name = fact->peer;
      if (fact->member == 0 || !elector_fact_is_timed (fact))
        continue;
      writer = g_hash_table_lookup (by_id, GUINT_TO_POINTER (fact->member));
      if (writer == NULL)
        {
          writer = g_new (Incarnation, 1);
          *writer =
              (Incarnation) { fact->member, 0, get_placeholder (self, stream, ""), FALSE, fact->time, fact->time };
          g_hash_table_insert (by_id, GUINT_TO_POINTER (fact->member), writer);
        }
      writer->first = MIN (writer->first, fact->time);
      writer->last = MAX (writer->last, fact->time);
      if (name != 0)
        {
          writer->name = name;
          writer->is_named_like_log = is_log_of (self, stream, get_text (self, name));
        }
      name = 0;
    }
}

static int
compare_incarnations (gconstpointer a, gconstpointer b)
{
  const Incarnation *first = a, *second = b;

  return first->log != second->log ? first->log - second->log
                                   : (first->first > second->first) - (first->first < second->first);
}

/* Members log a removal again whenever they replay it. That must not be taken for the removal of the successor. */
static void
rename_replaced (ElectorIdentities *self, ElectorLogStream *stream, GHashTable *successors)
{
  for (guint i = 0; i < stream->facts->len; i++)
    {
      ElectorFact *fact = elector_log_stream_get_fact (stream, i);
      const Incarnation *successor = g_hash_table_lookup (successors, GUINT_TO_POINTER (fact->peer));

      if (successor != NULL && fact->time >= successor->first && elector_fact_has (fact, ELECTOR_FACT_IS_REMOVED))
        {
          fact->kind = ELECTOR_FACT_NONE;
          fact->flags = 0;
        }
      if (g_hash_table_contains (successors, GUINT_TO_POINTER (fact->member)))
        fact->member = elector_identities_find (self, fact->member)->key;
    }
}

/* A member that is replaced or restored gets a new id. Two ids are one member if they write the same log one after the
 * other, under the same name. If the log lacks the first one's start, the name must be that of the log. */
static void
join_replaced (ElectorIdentities *self, GPtrArray *streams)
{
  g_autoptr (GHashTable) by_id = g_hash_table_new_full (NULL, NULL, NULL, g_free);
  g_autoptr (GHashTable) successors = g_hash_table_new (NULL, NULL);
  g_autoptr (GList) all = NULL;

  for (guint i = 0; i < streams->len; i++)
    collect_incarnations (self, streams->pdata[i], by_id);
  all = g_list_sort (g_hash_table_get_values (by_id), compare_incarnations);
  for (const GList *link = all; link != NULL && link->next != NULL; link = link->next)
    {
      const Incarnation *old = link->data, *next = link->next->data;

      if (old->log != next->log || old->last >= next->first
          || !(old->name != 0 ? old->name == next->name : next->is_named_like_log))
        continue;
      merge_identifiers (self, next->id, old->id);
      g_hash_table_insert (successors, GUINT_TO_POINTER (old->id), (gpointer) next);
    }
  for (guint i = 0; i < streams->len && g_hash_table_size (successors) > 0; i++)
    rename_replaced (self, streams->pdata[i], successors);
}

/* --- What the lines state --- */

static void
read_name (ElectorIdentities *self, ElectorIdentity *writer, const ElectorFact *fact)
{
  if (writer->is_observer)
    return;
  if (fact->previous == ELECTOR_NAME_DISPLAY)
    {
      /* The latest name applies, in whatever order the files are given. */
      if (writer->name != 0 && fact->time < writer->named_at)
        return;
      writer->name = fact->peer;
      writer->named_at = fact->time;
    }
  else if (fact->previous == ELECTOR_NAME_PORT)
    writer->port = fact->peer;
  else
    merge (self, writer, elector_identities_find (self, fact->peer));
}

static void
read_facts (ElectorIdentities *self, const ElectorLogStream *stream, gboolean is_shared)
{
  for (guint i = 0; i < stream->facts->len; i++)
    {
      const ElectorFact *fact = elector_log_stream_get_fact (stream, i);
      ElectorIdentity *writer = elector_identities_find (self, fact->member);

      if (writer->stream == NULL)
        {
          writer->stream = stream;
          writer->shares_stream = is_shared;
        }
      writer->knows_own_id = writer->knows_own_id || !is_placeholder (self, fact->member);
      writer->is_observer = writer->is_observer || elector_fact_has (fact, ELECTOR_FACT_IS_OBSERVER);
      if (fact->kind == ELECTOR_FACT_NAME)
        read_name (self, writer, fact);
      else if (fact->peer != 0 && g_hash_table_add (writer->peers, GUINT_TO_POINTER (fact->peer)))
        elector_identities_find (self, fact->peer);
      if (elector_fact_get_previous_leader (fact) != 0)
        elector_identities_find (self, fact->previous);
    }
}

static void
read_lists (ElectorIdentities *self, const ElectorLogStream *stream)
{
  GHashTableIter iter;
  gpointer key;

  g_hash_table_iter_init (&iter, stream->aliases);
  while (g_hash_table_iter_next (&iter, &key, NULL))
    merge_identifiers (self, (guint16) (GPOINTER_TO_UINT (key) >> 16), (guint16) GPOINTER_TO_UINT (key));
  g_hash_table_iter_init (&iter, stream->voters);
  while (g_hash_table_iter_next (&iter, &key, NULL))
    elector_identities_find (self, (guint16) GPOINTER_TO_UINT (key))->is_listed = TRUE;
}

/* Joins a log that names no writer with the other files of its rotation, if those name exactly one. */
static void
join_rotated (ElectorIdentities *self, GPtrArray *streams, const guint16 *writers)
{
  g_autoptr (GHashTable) named = g_hash_table_new (NULL, NULL); /* placeholder -> writer, or 0 if there are several */

  for (guint i = 0; i < streams->len; i++)
    if (!is_placeholder (self, writers[i]))
      {
        gpointer key = GUINT_TO_POINTER (get_placeholder (self, streams->pdata[i], "")), known;
        gpointer writer = GUINT_TO_POINTER (writers[i]);

        if (g_hash_table_lookup_extended (named, key, NULL, &known) && known != writer)
          writer = NULL;
        g_hash_table_insert (named, key, writer);
      }
  for (guint i = 0; i < streams->len; i++)
    {
      guint16 writer = (guint16) GPOINTER_TO_UINT (g_hash_table_lookup (named, GUINT_TO_POINTER (writers[i])));

      if (writer != 0)
        merge_identifiers (self, writer, writers[i]);
    }
}

/* --- Logs that do not say whose they are --- */

typedef gboolean (*FitFunc) (ElectorIdentities *self, const ElectorIdentity *writer, const ElectorIdentity *other);

/* Whether id is label, or an address whose host is called so. */
static gboolean
is_called (const char *id, const char *label)
{
  return label != NULL && g_str_has_prefix (id, label) && strchr (".:", id[strlen (label)]) != NULL;
}

static gboolean
fits_by_name (ElectorIdentities *self, const ElectorIdentity *writer, const ElectorIdentity *other)
{
  const ElectorLogSourceFile *file = self->contents->files->pdata[writer->stream->file];
  const char *id = get_text (self, other->id);
  const char *name = strrchr (file->name, '/') != NULL ? strrchr (file->name, '/') + 1 : file->name;
  g_autofree char *stem = g_strndup (name, strcspn (name, "."));

  /* The dots of an address do not end the name. */
  if (g_ascii_isdigit (*name) && g_str_has_suffix (name, ".log") && strspn (name, "0123456789.:") == strlen (name) - 3)
    {
      g_free (stem);
      stem = g_strndup (name, strlen (name) - strlen (".log"));
    }

  return is_called (id, get_text (self, writer->name)) || is_called (id, writer->stream->origin)
         || (file->n_origins <= 1 && writer->stream->part == 0 && *stem != '\0' && is_called (id, stem));
}

/* Whether the host is the file's name with a suffix: "db1-int.example.test" for db1.log. */
static gboolean
fits_by_prefix (ElectorIdentities *self, const ElectorIdentity *writer, const ElectorIdentity *other)
{
  const ElectorLogSourceFile *file = self->contents->files->pdata[writer->stream->file];
  g_autofree char *base = elector_log_name_get_base (file->name);
  g_autofree char *label = elector_log_name_get_label (base, 0);
  const char *id = get_text (self, other->id);

  return file->n_origins <= 1 && writer->stream->part == 0 && label != NULL && strpbrk (label, G_CSET_DIGITS) != NULL
         && g_str_has_prefix (id, label) && id[strlen (label)] == '-' && g_ascii_isalpha (id[strlen (label) + 1]);
}

static gboolean
fits_by_port (ElectorIdentities *self, const ElectorIdentity *writer, const ElectorIdentity *other)
{
  const char *colon = strrchr (get_text (self, other->id), ':');

  return colon != NULL && g_strcmp0 (colon + 1, get_text (self, writer->port)) == 0;
}

/* A member's log mentions its peers and not itself. Where leaders are appointed from outside, it mentions too few. */
static gboolean
fits_by_elimination (ElectorIdentities *self, const ElectorIdentity *writer, const ElectorIdentity *other)
{
  GHashTableIter iter;
  gpointer peer;

  if (writer->id != 0 || writer->stream->system->election != ELECTOR_ELECTION_VOTE
      || g_hash_table_size (writer->peers) == 0 || (writer->port != 0 && !fits_by_port (self, writer, other)))
    return FALSE;
  g_hash_table_iter_init (&iter, writer->peers);
  while (g_hash_table_iter_next (&iter, &peer, NULL))
    if (elector_identities_find (self, (guint16) GPOINTER_TO_UINT (peer)) == other)
      return FALSE;
  return TRUE;
}

/* Merges each log that does not know its own id with the member without a log that fits it, if each of the two fits
 * only the other. */
static void
join_unique_fits (ElectorIdentities *self, FitFunc fits)
{
  g_autoptr (GPtrArray) all = elector_identities_list (self);
  g_autofree guint *n_fits = g_new0 (guint, all->len);
  g_autofree guint *partners = g_new0 (guint, all->len);

  for (guint i = 0; i < all->len; i++)
    for (guint j = 0; j < all->len; j++)
      {
        const ElectorIdentity *writer = all->pdata[i], *other = all->pdata[j];

        if (writer->stream == NULL || writer->knows_own_id || writer->is_observer)
          break;
        if ((other->stream != NULL && other->stream->is_specific) || other == writer || other->id == 0
            || !fits (self, writer, other))
          continue;
        n_fits[i]++;
        n_fits[j]++;
        partners[i] = j + 1;
      }
  for (guint i = 0; i < all->len; i++)
    if (partners[i] != 0 && n_fits[i] == 1 && n_fits[partners[i] - 1] == 1)
      {
        ElectorIdentity *member = all->pdata[partners[i] - 1];

        merge (self, member, all->pdata[i]);
        member->knows_own_id = TRUE;
      }
}

/* Merges a member that is only known by a host name with the only address on that host. */
static void
join_hosts (ElectorIdentities *self)
{
  g_autoptr (GPtrArray) all = elector_identities_list (self);
  g_autofree guint16 *partners = g_new0 (guint16, 2 * (gsize) all->len + 1);

  for (gsize i = 0; i < all->len; i++)
    {
      const ElectorIdentity *host = all->pdata[i];
      guint n_addresses = 0;

      for (guint j = 0; j < all->len && host->id != 0 && host->stream == NULL; j++)
        {
          const ElectorIdentity *other = all->pdata[j];
          const char *name = get_text (self, host->id), *address = get_text (self, other->id);

          if (address != NULL && g_str_has_prefix (address, name) && address[strlen (name)] == ':')
            {
              partners[2 * i] = n_addresses++ == 0 ? other->key : 0;
              partners[2 * i + 1] = host->key;
            }
        }
    }
  for (gsize i = 0; i < all->len; i++)
    if (partners[2 * i] != 0)
      merge_identifiers (self, partners[2 * i], partners[2 * i + 1]);
}

/* Whether an id is one that a person chose, and not a number, a hash, a UUID or an address with a port. */
static gboolean
is_chosen_name (const char *id)
{
  gsize length = strlen (id);
  const char *suffix = strrchr (id, '_');

  if (suffix != NULL && strlen (suffix) > 30)
    return FALSE;
  return g_ascii_isalpha (*id) && strchr (id, ':') == NULL && (length < 8 || strspn (id, "0123456789abcdef-") < length);
}

static gboolean
has_hexadecimal_ids (const ElectorLogSystem *system)
{
  for (guint i = 0; i < system->patterns->len; i++)
    if (((const ElectorPattern *) system->patterns->pdata[i])->has_decimal_ids)
      return TRUE;
  return FALSE;
}

/* A member that calls itself "pga" is named so, whatever its file is called. */
static void
adopt_own_names (ElectorIdentities *self)
{
  GHashTableIter iter;
  gpointer value;

  g_hash_table_iter_init (&iter, self->identities);
  while (g_hash_table_iter_next (&iter, NULL, &value))
    {
      ElectorIdentity *identity = value;

      if (identity->name == 0 && identity->id != 0 && is_chosen_name (get_text (self, identity->id)))
        identity->name = identity->id;
    }
}

/* Identifies the members in streams of one system. Afterwards every fact in them has a writer. */
ElectorIdentities *
elector_identities_new (ElectorLogContents *contents, GPtrArray *streams)
{
  ElectorIdentities *self = g_new0 (ElectorIdentities, 1);
  g_autofree guint16 *writers = g_new0 (guint16, streams->len);

  self->contents = contents;
  self->parents = g_hash_table_new (NULL, NULL);
  self->identities = g_hash_table_new_full (NULL, NULL, NULL, free_identity);
  for (guint i = 0; i < streams->len; i++)
    read_lists (self, streams->pdata[i]);
  join_replaced (self, streams);
  for (guint i = 0; i < streams->len; i++)
    {
      writers[i] = assign_writers (self, streams->pdata[i]);
      read_facts (self, streams->pdata[i], writers[i] == 0);
    }
  join_rotated (self, streams, writers);

  /* The caller refuses so many members, and the search below is quadratic. */
  if (g_hash_table_size (self->identities) > 4 * ELECTOR_LOG_MAX_MEMBERS)
    return self;
  join_hosts (self);
  join_unique_fits (self, fits_by_name);
  join_unique_fits (self, fits_by_prefix);
  join_unique_fits (self, fits_by_port);
  join_unique_fits (self, fits_by_elimination);
  if (!has_hexadecimal_ids (((const ElectorLogStream *) streams->pdata[0])->system))
    adopt_own_names (self);
  return self;
}
