/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/import/membership.h"

#include "base/error.h"
#include "logs/import/false-signals.h"
#include "logs/import/host-ties.h"
#include "logs/import/identities.h"
#include "logs/import/monitor-actions.h"
#include "logs/import/log-match.h"
#include "logs/import/log-names.h"

#include <glib/gi18n-lib.h>
#include <string.h>

/* How many earlier facts with the same time are compared to find a duplicate. */
#define DUPLICATE_WINDOW 200

/* How many folders above a log are tried as the name of its member. */
#define LABEL_DEPTH 5

/* One log may hold so many locks or monitored groups. */
#define MAX_GROUPS_PER_LOG 64

/* Members that never mention each other are separate clusters if each side has at least so many. */
#define SEPARATE_CLUSTER_MIN 3

/* A member while its cluster is formed. */
typedef struct
{
  ElectorIdentity *identity;
  char *base;   /* of the name of its log file, or NULL */
  char *name;   /* or NULL */
  guint island; /* members that mention each other have the same */
  ElectorCluster *cluster;
  guint number; /* in that cluster */
} Draft;

static void
clear_draft (gpointer data)
{
  Draft *self = data;

  g_free (self->base);
  g_free (self->name);
}

static Draft *
get_draft (GArray *drafts, guint i)
{
  return &g_array_index (drafts, Draft, i);
}

/* --- Names --- */

typedef enum
{
  NAME_LOGGED,
  NAME_FILE,
  NAME_ORIGIN,
  NAME_FOLDERS,
  NAME_ID = NAME_FOLDERS + LABEL_DEPTH,
  N_NAME_SOURCES
} NameSource;

/* Returns what a member would be called by one source of names, or NULL. */
static char *
propose_name (const ElectorLogContents *contents, const Draft *draft, guint source)
{
  const ElectorIdentity *identity = draft->identity;
  const ElectorLogSourceFile *file;
  g_autofree char *label = NULL;

  if (source == NAME_LOGGED)
    return g_strdup (contents->identifiers->pdata[identity->name]);
  if (source == NAME_ID)
    return g_strdup (contents->identifiers->pdata[identity->id]);
  if (identity->stream == NULL || identity->shares_stream)
    return NULL;
  if (source == NAME_ORIGIN)
    return g_strdup (identity->stream->origin);

  file = contents->files->pdata[identity->stream->file];
  if (file->n_origins > 1)
    return NULL;
  label = elector_log_name_get_label (draft->base, source == NAME_FILE ? 0 : source - NAME_FOLDERS + 1);
  if (label == NULL || elector_log_name_is_generic (label, elector_log_contents_get_programs (contents)))
    return NULL;
  return g_steal_pointer (&label);
}

static gboolean
is_name_taken (GArray *drafts, const char *name)
{
  for (guint i = 0; i < drafts->len; i++)
    if (g_strcmp0 (get_draft (drafts, i)->name, name) == 0)
      return TRUE;
  return FALSE;
}

static char *
make_printable (ElectorLogContents *contents, const char *name)
{
  guint16 printable = elector_log_identify_text (contents, name, strlen (name));

  return g_strdup (printable != 0 ? contents->identifiers->pdata[printable] : "?");
}

/* Names the members whose name from this source no other member has. A folder names a member only if there are
 * several logs to tell apart. */
static void
name_from_source (ElectorLogContents *contents, GArray *drafts, guint source)
{
  g_autoptr (GPtrArray) names = g_ptr_array_new_with_free_func (g_free);
  guint n_logs = 0;

  for (guint i = 0; i < drafts->len; i++)
    {
      g_autofree char *name = propose_name (contents, get_draft (drafts, i), source);

      g_ptr_array_add (names, name != NULL ? make_printable (contents, name) : NULL);
      n_logs += get_draft (drafts, i)->identity->stream != NULL;
    }
  if (source >= NAME_FOLDERS && source < NAME_ID && n_logs < 2)
    return;
  for (guint i = 0; i < drafts->len; i++)
    {
      guint n_equal = 0;

      if (get_draft (drafts, i)->name != NULL || names->pdata[i] == NULL)
        continue;
      for (guint j = 0; j < drafts->len; j++)
        n_equal += g_strcmp0 (names->pdata[i], names->pdata[j]) == 0;
      if (n_equal == 1 && !is_name_taken (drafts, names->pdata[i]))
        get_draft (drafts, i)->name = g_strdup (names->pdata[i]);
    }
}

/* Names a member that no source could name after its file, with a number if that is taken. */
static void
name_by_number (ElectorLogContents *contents, GArray *drafts, Draft *draft)
{
  g_autofree char *label =
      draft->base != NULL ? elector_log_name_get_label (draft->base, 0) : propose_name (contents, draft, NAME_ID);
  g_autofree char *stem = make_printable (contents, label == NULL || strcmp (label, "-") == 0 ? "stdin" : label);
  char *name = g_strdup (stem);

  for (guint number = 2; is_name_taken (drafts, name); number++)
    {
      g_free (name);
      name = g_strdup_printf ("%s#%u", stem, number);
    }
  draft->name = name;
}

static int
compare_drafts (gconstpointer a, gconstpointer b)
{
  return elector_log_name_compare (((const Draft *) a)->name, ((const Draft *) b)->name);
}

static GArray *
make_drafts (ElectorLogContents *contents, GPtrArray *identities)
{
  GArray *drafts = g_array_new (FALSE, TRUE, sizeof (Draft));

  g_array_set_clear_func (drafts, clear_draft);
  for (guint i = 0; i < identities->len; i++)
    {
      Draft draft = { .identity = identities->pdata[i] };

      if (draft.identity->stream != NULL)
        {
          const ElectorLogSourceFile *file = contents->files->pdata[draft.identity->stream->file];

          draft.base = elector_log_name_get_base (file->name);
        }
      g_array_append_val (drafts, draft);
    }
  for (guint source = 0; source < N_NAME_SOURCES; source++)
    name_from_source (contents, drafts, source);
  for (guint i = 0; i < drafts->len; i++)
    if (get_draft (drafts, i)->name == NULL)
      name_by_number (contents, drafts, get_draft (drafts, i));
  g_array_sort (drafts, compare_drafts);
  return drafts;
}

/* --- Separate clusters of one system --- */

typedef struct
{
  ElectorLogContents *contents;
  ElectorIdentities *identities;
  GArray *drafts;
  GHashTable *by_identity; /* ElectorIdentity -> Draft */
} Former;

static Draft *
find_draft (const Former *self, guint identifier)
{
  return g_hash_table_lookup (self->by_identity, elector_identities_find (self->identities, (guint16) identifier));
}

static void
join_islands (const Former *self, const Draft *draft, GHashTable *identifiers)
{
  GHashTableIter iter;
  gpointer identifier;

  g_hash_table_iter_init (&iter, identifiers);
  while (g_hash_table_iter_next (&iter, &identifier, NULL))
    {
      guint other = find_draft (self, GPOINTER_TO_UINT (identifier))->island;
      guint kept = MIN (other, draft->island), dropped = MAX (other, draft->island);

      for (guint i = 0; kept != dropped && i < self->drafts->len; i++)
        if (get_draft (self->drafts, i)->island == dropped)
          get_draft (self->drafts, i)->island = kept;
    }
}

/* Whether a monitor's log names the leader that it watches. */
static gboolean
is_watching (const ElectorIdentity *identity)
{
  for (guint i = 0; identity->is_observer && identity->stream != NULL && i < identity->stream->facts->len; i++)
    if (elector_fact_is (elector_log_stream_get_fact (identity->stream, i),
                         ELECTOR_FACT_BIT (LEADER) | ELECTOR_FACT_BIT (TIMEOUT)))
      return TRUE;
  return FALSE;
}

/* Finds the clusters that a bundle of logs holds, such as the two etcd clusters of a Kubernetes installation. Smaller
 * groups are more likely members whose logs happen to mention nobody; they join the first cluster. So do
 * groups in which no log is tied to an id, because they may be the same members under other names. */
static void
find_islands (const Former *self, const ElectorLogSystem *system)
{
  guint n = self->drafts->len, first = n;
  gboolean is_monitored = system->election == ELECTOR_ELECTION_MONITOR;
  g_autofree guint *sizes = g_new0 (guint, n);
  g_autofree gboolean *is_tied = g_new0 (gboolean, n);

  for (guint i = 0; i < n; i++)
    get_draft (self->drafts, i)->island = i;
  for (guint i = 0; i < n; i++)
    {
      const Draft *draft = get_draft (self->drafts, i);

      join_islands (self, draft, draft->identity->peers);
      if (draft->identity->stream != NULL && !draft->identity->shares_stream && !draft->identity->is_observer)
        join_islands (self, draft, draft->identity->stream->voters);
    }
  for (guint i = 0; i < n; i++)
    {
      const Draft *draft = get_draft (self->drafts, i);

      sizes[draft->island]++;
      is_tied[draft->island] |= (draft->identity->knows_own_id && !is_monitored) || is_watching (draft->identity);
    }
  for (guint i = 0; i < n; i++)
    sizes[i] *= (guint) is_tied[i];
  for (guint i = n; i > 0; i--)
    if (sizes[i - 1] >= SEPARATE_CLUSTER_MIN)
      first = i - 1;
  for (guint i = 0; i < n; i++)
    if (sizes[get_draft (self->drafts, i)->island] < SEPARATE_CLUSTER_MIN)
      get_draft (self->drafts, i)->island = first;
}

/* --- Facts --- */

/* Replaces the identifiers in a fact by member numbers. Returns its writer. */
static Draft *
renumber (const Former *self, ElectorFact *fact)
{
  Draft *writer = find_draft (self, fact->member);

  fact->member = (guint16) writer->number;
  fact->group = 0;
  fact->flags &= ~ELECTOR_FACT_IS_OBSERVER;
  if (fact->kind == ELECTOR_FACT_NAME)
    {
      fact->kind = ELECTOR_FACT_NONE;
      fact->peer = fact->previous = 0;
    }
  if (fact->peer != 0)
    fact->peer = (guint16) find_draft (self, fact->peer)->number;
  if (elector_fact_get_previous_leader (fact) != 0)
    {
      const Draft *previous = find_draft (self, fact->previous);

      fact->previous = previous->cluster == writer->cluster ? (guint16) previous->number : 0;
    }
  return writer;
}

static void
describe_cluster (const Former *self, ElectorCluster *cluster, const ElectorLogStream *stream)
{
  const ElectorLogSourceFile *file = self->contents->files->pdata[stream->file];

  if (stream->product != NULL)
    cluster->product = stream->product;
  if (stream->version != NULL && !elector_cluster_has_version (cluster, stream->version))
    {
      g_free (cluster->version);
      cluster->version = g_strdup (stream->version);
    }
  if (cluster->offset == 0)
    cluster->offset = file->offset;
  cluster->n_voters = MAX (cluster->n_voters, stream->n_voters);
}

/* Moves the facts of a stream to its writers. The array of a member's only log is taken over without a copy. */
static void
move_facts (const Former *self, ElectorLogStream *stream)
{
  g_autoptr (GArray) facts = g_steal_pointer (&stream->facts);
  const Draft *first = find_draft (self, g_array_index (facts, ElectorFact, 0).member);
  ElectorMember *owner = elector_cluster_get_member (first->cluster, first->number);
  gboolean keeps_array = !elector_member_has_log (owner);
  const ElectorLogSourceFile *file = self->contents->files->pdata[stream->file];
  guint n_kept = 0;

  /* The host's journal does not make up for what a filter took from the member's own log. */
  if (stream->is_specific || stream->is_companion)
    owner->is_filtered = !file->has_routine && (keeps_array || owner->is_filtered);
  else if (keeps_array)
    owner->is_filtered = TRUE;
  owner->has_companion |= stream->is_companion;
  if (stream->is_specific || stream->is_companion)
    describe_cluster (self, first->cluster, stream);
  for (guint i = 0; i < facts->len; i++)
    {
      ElectorFact fact = g_array_index (facts, ElectorFact, i);
      const Draft *writer = renumber (self, &fact);

      writer->cluster->stamp |= elector_fact_has (&fact, ELECTOR_FACT_IS_HOST) ? 0 : fact.stamp;
      if (keeps_array && writer == first)
        g_array_index (facts, ElectorFact, n_kept++) = fact;
      else
        g_array_append_val (elector_cluster_get_member (writer->cluster, writer->number)->facts, fact);
    }
  if (keeps_array)
    {
      g_array_unref (owner->facts);
      owner->facts = g_array_set_size (g_steal_pointer (&facts), n_kept);
    }
}

static gboolean
is_duplicate (const ElectorFact *facts, guint n_facts, const ElectorFact *fact)
{
  for (guint i = n_facts; i > 0 && i + DUPLICATE_WINDOW > n_facts && facts[i - 1].time == fact->time; i--)
    {
      const ElectorFact *earlier = &facts[i - 1];

      /* Within one file, only a direct repetition is a duplicate: a state may return within one tick of the clock. */
      if (elector_fact_is_like (earlier, fact) && (earlier->file != fact->file || i == n_facts))
        return TRUE;
    }
  return FALSE;
}

/* Merges the logs of a member by time, and drops the lines that overlapping files have in common. */
static void
merge_facts (ElectorMember *member)
{
  ElectorFact *facts = (ElectorFact *) (gpointer) member->facts->data;
  guint n_kept = 0;

  for (guint i = 1; i < member->facts->len; i++)
    if (facts[i].time < facts[i - 1].time)
      {
        g_array_sort (member->facts, elector_fact_compare_times);
        break;
      }
  for (guint i = 0; i < member->facts->len; i++)
    if (!is_duplicate (facts, n_kept, &facts[i]))
      facts[n_kept++] = facts[i];
  g_array_set_size (member->facts, n_kept);
}

/* --- Clusters --- */

static void
add_members (const Former *self, const ElectorLogSystem *system, const char *group, GPtrArray *clusters)
{
  g_autofree ElectorCluster **by_island = g_new0 (ElectorCluster *, self->drafts->len + 1);

  for (guint i = 0; i < self->drafts->len; i++)
    {
      Draft *draft = get_draft (self->drafts, i);
      ElectorMember *member;

      if (by_island[draft->island] == NULL)
        {
          by_island[draft->island] = elector_cluster_new (system);
          by_island[draft->island]->group = g_strdup (group);
          by_island[draft->island]->identifiers = g_ptr_array_ref (self->contents->identifiers);
          g_ptr_array_add (clusters, by_island[draft->island]);
        }
      draft->cluster = by_island[draft->island];
      member = elector_cluster_add_member (draft->cluster);
      draft->number = draft->cluster->members->len;
      member->name = g_strdup (draft->name);
      member->id = g_strdup (self->contents->identifiers->pdata[draft->identity->id]);
      member->is_observer = draft->identity->is_observer;
    }
}

static void
finish_member (const Draft *draft, const ElectorLogContents *contents)
{
  ElectorMember *member = elector_cluster_get_member (draft->cluster, draft->number);

  member->is_voter = !member->is_observer && (draft->cluster->n_voters == 0 || draft->identity->is_listed);
  merge_facts (member);
  if (contents->host_lines->len > 0)
    elector_member_tie_host_lines (member, draft->cluster,
                                   draft->identity->stream != NULL ? draft->identity->stream->origin : NULL, contents);
  member->is_filtered &= elector_member_has_log (member);
  elector_member_drop_false_signals (member, draft->cluster->product->defaults[ELECTOR_SETTING_TIMEOUT]);
  elector_member_read_reconfigurations (member, draft->cluster->product->defaults[ELECTOR_SETTING_TIMEOUT]);
  elector_member_read_attempts (member);
  for (guint i = 0; i < member->facts->len; i++)
    {
      const ElectorFact *fact = elector_member_get_fact (member, i);

      if (fact->kind != ELECTOR_FACT_ROLE || fact->flags == 0)
        member->kinds |= (ElectorFactKinds) 1 << fact->kind;
    }
}

/* A list of voters may date from before the cluster grew. A member that campaigns or leads votes, listed or not, and
 * then the size of the cluster is unknown. A member that was removed no longer votes. */
static void
revise_voters (ElectorCluster *cluster)
{
  for (guint i = 1; i <= cluster->members->len; i++)
    {
      const ElectorMember *member = elector_cluster_get_member (cluster, i);

      for (guint j = 0; j < member->facts->len; j++)
        {
          const ElectorFact *fact = elector_member_get_fact (member, j);
          guint proven = fact->kind == ELECTOR_FACT_LEADER ? fact->peer : 0;
          ElectorMember *voter;

          if (elector_fact_has (fact, ELECTOR_FACT_IS_REMOVED) && fact->peer != 0
              && !elector_member_has_log (elector_cluster_get_member (cluster, fact->peer)))
            elector_cluster_get_member (cluster, fact->peer)->is_voter = FALSE;
          if (fact->kind == ELECTOR_FACT_ROLE
              && elector_fact_has (fact, ELECTOR_FACT_IS_CANDIDATE | ELECTOR_FACT_IS_LEADER))
            proven = i;
          voter = proven != 0 ? elector_cluster_get_member (cluster, proven) : NULL;
          if (voter != NULL && !voter->is_voter && !voter->is_observer)
            {
              voter->is_voter = TRUE;
              cluster->n_voters = 0;
            }
        }
    }
}

static int
compare_starts (gconstpointer a, gconstpointer b)
{
  return elector_fact_compare_times (elector_log_stream_get_fact (*(const ElectorLogStream *const *) a, 0),
                                     elector_log_stream_get_fact (*(const ElectorLogStream *const *) b, 0));
}

/* Forms the clusters of streams that have one system and one group. */
static gboolean
form_clusters (ElectorLogContents *contents, GPtrArray *streams, const char *group, GPtrArray *clusters, GError **error)
{
  const ElectorLogSystem *system = ((const ElectorLogStream *) streams->pdata[0])->system;
  g_autoptr (ElectorIdentities) identities = elector_identities_new (contents, streams);
  g_autoptr (GPtrArray) list = elector_identities_list (identities);
  g_autoptr (GHashTable) by_identity = g_hash_table_new (NULL, NULL);
  g_autoptr (GArray) drafts = NULL;
  Former former = { .contents = contents, .identities = identities, .by_identity = by_identity };

  if (list->len > ELECTOR_LOG_MAX_MEMBERS)
    return elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("the logs of %s name %u members; the limit is %u"),
                           elector_log_system_get_name (system), list->len, ELECTOR_LOG_MAX_MEMBERS);
  former.drafts = drafts = make_drafts (contents, list);
  for (guint i = 0; i < drafts->len; i++)
    g_hash_table_insert (by_identity, get_draft (drafts, i)->identity, get_draft (drafts, i));
  find_islands (&former, system);
  add_members (&former, system, group, clusters);
  g_ptr_array_sort (streams, compare_starts);
  for (guint i = 0; i < streams->len; i++)
    move_facts (&former, streams->pdata[i]);
  for (guint i = 0; i < drafts->len; i++)
    finish_member (get_draft (drafts, i), contents);
  return TRUE;
}

/* --- Groups --- */

static void
add_to_group (GHashTable *groups, const char *name, ElectorLogStream *stream)
{
  GPtrArray *streams = g_hash_table_lookup (groups, name);

  if (streams == NULL)
    {
      streams = g_ptr_array_new ();
      g_hash_table_insert (groups, (gpointer) name, streams);
    }
  g_ptr_array_add (streams, stream);
}

/* Returns a stream with the facts about one group, and those about the whole process. */
static ElectorLogStream *
extract_group (const ElectorLogStream *stream, guint group)
{
  ElectorLogStream *extract = elector_log_stream_new_like (stream);

  for (guint i = 0; i < stream->facts->len; i++)
    {
      ElectorFact fact = *elector_log_stream_get_fact (stream, i);

      /* A process exits when it loses one of its locks. The line does not say that it held this one. */
      if (fact.group == 0 && fact.kind == ELECTOR_FACT_LOST)
        fact.kind = ELECTOR_FACT_STOP;
      if (fact.group == 0 || fact.group == group)
        g_array_append_val (extract->facts, fact);
    }
  return extract;
}

/* Files a stream under each group that it names, or under "" if it names none. */
static gboolean
sort_into_groups (ElectorLogContents *contents, ElectorLogStream *stream, GHashTable *groups, GError **error)
{
  g_autoptr (GHashTable) named = g_hash_table_new (NULL, NULL);
  GHashTableIter iter;
  gpointer group;
  guint n_groups, n_shared = 0;

  for (guint i = 0; i < stream->facts->len; i++)
    {
      ElectorFact *fact = elector_log_stream_get_fact (stream, i);

      /* The group of a service files only a journal that has no lines of a member. */
      if (stream->is_specific && elector_fact_has (fact, ELECTOR_FACT_IS_HOST))
        fact->group = 0;
      if (fact->group != 0)
        g_hash_table_add (named, GUINT_TO_POINTER (fact->group));
      else
        n_shared++;
    }
  n_groups = g_hash_table_size (named);
  if (n_groups > MAX_GROUPS_PER_LOG || (guint64) n_groups * n_shared > ELECTOR_LOG_MAX_FACTS)
    return elector_refuse (error, ELECTOR_ERROR_RANGE,
                           _ ("%s: the log is about too many locks or groups (%u); pass the lines of fewer"),
                           ((const ElectorLogSourceFile *) contents->files->pdata[stream->file])->name, n_groups);
  if (n_groups == 0)
    add_to_group (groups, "", stream);
  g_hash_table_iter_init (&iter, named);
  while (g_hash_table_iter_next (&iter, &group, NULL))
    {
      ElectorLogStream *extract = n_groups > 1 ? extract_group (stream, GPOINTER_TO_UINT (group)) : stream;

      if (extract != stream)
        g_ptr_array_add (contents->streams, extract);
      add_to_group (groups, contents->identifiers->pdata[GPOINTER_TO_UINT (group)], extract);
    }
  return TRUE;
}

static gboolean
is_only_mentioned (gpointer name, gpointer streams, gpointer unused)
{
  for (guint i = 0; i < ((GPtrArray *) streams)->len; i++)
    if (((const ElectorLogStream *) ((GPtrArray *) streams)->pdata[i])->is_specific)
      return FALSE;
  return *(const char *) name != '\0';
}

static gboolean
form_system (ElectorLogContents *contents, const ElectorLogSystem *system, GPtrArray *clusters, GError **error)
{
  g_autoptr (GHashTable) groups =
      g_hash_table_new_full (g_str_hash, g_str_equal, NULL, (GDestroyNotify) g_ptr_array_unref);
  g_autoptr (GList) names = NULL;
  guint n_streams = contents->streams->len;

  for (guint i = 0; i < n_streams; i++)
    {
      ElectorLogStream *stream = contents->streams->pdata[i];

      if (stream->system == system && !sort_into_groups (contents, stream, groups, error))
        return FALSE;
    }

  /* The host's journal also reports on services whose logs were not given. */
  g_hash_table_foreach_remove (groups, is_only_mentioned, NULL);
  names = g_list_sort (g_hash_table_get_keys (groups), (GCompareFunc) strcmp);

  /* Logs that name no group belong to the only one that there is. */
  if (g_hash_table_size (groups) == 2 && *(const char *) names->data == '\0')
    {
      g_ptr_array_extend (g_hash_table_lookup (groups, names->next->data), g_hash_table_lookup (groups, ""), NULL,
                          NULL);
      names = g_list_delete_link (names, names);
    }
  for (const GList *link = names; link != NULL; link = link->next)
    {
      const char *name = link->data;

      if (!form_clusters (contents, g_hash_table_lookup (groups, name), *name != '\0' ? name : NULL, clusters, error))
        return FALSE;
    }
  return TRUE;
}

static int
compare_layers (gconstpointer a, gconstpointer b)
{
  guint first = (*(const ElectorCluster *const *) a)->system->layer;
  guint second = (*(const ElectorCluster *const *) b)->system->layer;

  return (first > second) - (first < second);
}

/* A journal is not used if none of its lines is about a member. */
static void
mark_unrelated_journals (ElectorLogContents *contents, GPtrArray *clusters)
{
  g_autofree gboolean *is_used = g_new0 (gboolean, contents->files->len);

  for (guint i = 0; i < contents->streams->len; i++)
    {
      const ElectorLogStream *stream = contents->streams->pdata[i];

      is_used[stream->file] |= stream->is_specific || stream->is_companion;
    }
  for (guint i = 0; i < clusters->len; i++)
    {
      g_autoptr (GPtrArray) ends = elector_cluster_merge_facts (clusters->pdata[i], ELECTOR_FACTS_PROCESS_END);

      for (guint j = 0; j < ends->len; j++)
        is_used[((const ElectorFact *) ends->pdata[j])->file] = TRUE;
    }
  for (guint i = 0; i < contents->files->len; i++)
    {
      ElectorLogSourceFile *file = contents->files->pdata[i];

      if (file->status == ELECTOR_FILE_USED && !is_used[i])
        file->status = ELECTOR_FILE_UNRELATED;
    }
}

/* Returns the ElectorCluster array, lowest layer first. The facts move from the streams to the members. */
GPtrArray *
elector_clusters_form (ElectorLogContents *contents, GPtrArray *systems, GError **error)
{
  g_autoptr (GPtrArray) clusters = g_ptr_array_new_with_free_func ((GDestroyNotify) elector_cluster_free);

  for (guint i = 0; i < systems->len; i++)
    if (!form_system (contents, systems->pdata[i], clusters, error))
      return NULL;
  for (guint i = 0; i < clusters->len && contents->host_lines->len > 0; i++)
    elector_cluster_drop_unnoticed_kills (clusters->pdata[i]);
  if (contents->host_lines->len > 0)
    mark_unrelated_journals (contents, clusters);
  g_ptr_array_set_size (contents->streams, 0);
  for (guint i = clusters->len; i > 0; i--)
    {
      gint64 first, last;

      if (!elector_cluster_get_span (clusters->pdata[i - 1], &first, &last))
        g_ptr_array_remove_index (clusters, i - 1);
      else
        revise_voters (clusters->pdata[i - 1]);
    }
  g_ptr_array_sort (clusters, compare_layers);
  return g_steal_pointer (&clusters);
}
