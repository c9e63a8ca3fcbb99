/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "import/elector-cluster-log.h"

#include "base/error.h"

#include <glib/gi18n-lib.h>
#include <string.h>

/* So much of a line is shown. */
#define TEXT_MAX 240

/* So much of an id is a name when nobody knows a better one. */
#define ID_LENGTH 4

static void recording_init (ElectorRecordingInterface *iface);

G_DEFINE_FINAL_TYPE_WITH_CODE (ElectorClusterLog, elector_cluster_log, G_TYPE_OBJECT,
                               G_IMPLEMENT_INTERFACE (ELECTOR_TYPE_RECORDING, recording_init))

static void
elector_cluster_log_finalize (GObject *object)
{
  ElectorClusterLog *self = ELECTOR_CLUSTER_LOG (object);

  g_hash_table_unref (self->ids.words);
  g_ptr_array_unref (self->ids.names);
  g_clear_object (&self->trace);
  g_array_unref (self->sources);
  g_ptr_array_unref (self->moments);
  g_free (self->nodes);
  g_array_unref (self->members);
  g_ptr_array_unref (self->files);
  g_clear_pointer (&self->formats, g_ptr_array_unref);
  G_OBJECT_CLASS (elector_cluster_log_parent_class)->finalize (object);
}

static void
elector_cluster_log_class_init (ElectorClusterLogClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = elector_cluster_log_finalize;
}

static void
elector_cluster_log_init (ElectorClusterLog *self)
{
  self->ids.names = g_ptr_array_new_with_free_func (g_free);
  self->ids.words = g_hash_table_new (g_str_hash, g_str_equal);
  self->files = g_ptr_array_new_with_free_func ((GDestroyNotify) elector_log_file_free);
  self->members = g_array_new (FALSE, FALSE, sizeof (ElectorLogMember));
  self->moments = g_ptr_array_new_with_free_func (g_free);
  self->sources = g_array_new (FALSE, FALSE, sizeof (ElectorLogSource));
}

/* --- Who belongs to the cluster, and what they are called --- */

/* Some logs never name their own member. It is the one that all others name and it does not, if there is only one. */
static guint
find_silent (const ElectorLogFile *file, const gboolean *taken, guint n_ids)
{
  g_autofree gboolean *is_peer = g_new0 (gboolean, n_ids + 1);
  guint found = 0;

  for (guint i = 0; i < file->events->len; i++)
    is_peer[g_array_index (file->events, ElectorLogEvent, i).peer] = TRUE;
  for (guint id = 1; id <= n_ids; id++)
    if (!is_peer[id] && !taken[id])
      {
        if (found != 0)
          return 0;
        found = id;
      }
  return found;
}

/* The id of the member that wrote each file; n_ids + 1 + its index for one that nobody names. */
static guint *
find_writers (GPtrArray *files, guint n_ids)
{
  guint *writers = g_new0 (guint, files->len);
  g_autofree gboolean *taken = g_new0 (gboolean, n_ids + 1);

  for (guint i = 0; i < files->len; i++)
    {
      const ElectorLogFile *file = files->pdata[i];

      for (guint j = 0; j < file->events->len && writers[i] == 0; j++)
        writers[i] = g_array_index (file->events, ElectorLogEvent, j).node;
      taken[writers[i]] = TRUE;
    }
  for (guint i = 0; i < files->len; i++)
    if (writers[i] == 0)
      {
        writers[i] = find_silent (files->pdata[i], taken, n_ids);
        taken[writers[i]] = TRUE;
      }
  for (guint i = 0; i < files->len; i++)
    if (writers[i] == 0)
      writers[i] = n_ids + 1 + i;
  return writers;
}

/* Whether two addresses differ by their ports alone. */
static gboolean
share_host (const char *id, const char *other)
{
  const char *colon = strrchr (id, ':');

  return colon != NULL && other != NULL && strncmp (id, other, (gsize) (colon - id) + 1) == 0;
}

/* "a.example.com:27017" is "a"; where all have one host, it is their port that tells them apart. */
static char *
shorten (const char *id, const char *other)
{
  const char *colon = strrchr (id, ':');
  gsize host = strcspn (id, ".:");

  if (colon == NULL)
    return g_strndup (id, strspn (id, "0123456789abcdef") == strlen (id) ? ID_LENGTH : strlen (id));
  if (share_host (id, other))
    return g_strdup (colon + 1);
  return g_strndup (id, g_ascii_isdigit (*id) ? (gsize) (colon - id) : host);
}

/* As in the cluster, or else like its file. */
static char *
name_member (GPtrArray *files, const ElectorLogIds *ids, guint id, int file)
{
  const ElectorLogFile *log = file >= 0 ? files->pdata[file] : NULL;
  const char *own = id <= ids->names->len ? ids->names->pdata[id - 1] : NULL;
  const char *other = ids->names->len > 1 ? ids->names->pdata[id == 1 ? 1 : 0] : NULL;

  if (log != NULL && log->member != NULL)
    return g_strdup (log->member);
  if (log != NULL && (own == NULL || strchr (own, ':') == NULL || share_host (own, other)))
    return g_strndup (log->name, strcspn (log->name, "./"));
  return shorten (own, other);
}

static int
compare_members (gconstpointer a, gconstpointer b)
{
  g_autofree char *one = g_utf8_collate_key_for_filename (((const ElectorLogMember *) a)->name, -1);
  g_autofree char *other = g_utf8_collate_key_for_filename (((const ElectorLogMember *) b)->name, -1);

  return strcmp (one, other);
}

/* Two members never have one name. */
static void
tell_apart (GArray *members)
{
  for (guint i = members->len; i > 1; i--)
    {
      ElectorLogMember *member = &g_array_index (members, ElectorLogMember, i - 1);
      g_autofree char *longer = NULL;
      guint n = 1;

      for (guint j = 0; j < i - 1; j++)
        n += g_array_index (members, ElectorLogMember, j).name == member->name;
      longer = g_strdup_printf ("%s/%u", member->name, n);
      if (n > 1)
        member->name = g_intern_string (longer);
    }
}

/* Numbers all that the logs name, in the order of their names. */
static gboolean
find_members (ElectorClusterLog *self, GError **error)
{
  guint n_ids = self->ids.names->len, n_all = n_ids + self->files->len + 1;
  g_autofree guint *writers = find_writers (self->files, n_ids);

  for (guint id = 1; id < n_all; id++)
    {
      ElectorLogMember member = { .id = id, .file = -1 };
      g_autofree char *name = NULL;

      for (guint i = 0; i < self->files->len; i++)
        if (writers[i] == id)
          member.file = (int) i;
      if (id > n_ids && member.file < 0)
        continue;
      name = name_member (self->files, &self->ids, id, member.file);
      member.name = g_intern_string (name);
      g_array_append_val (self->members, member);
    }
  if (self->members->len > ELECTOR_MAX_NODES)
    return elector_refuse (error, ELECTOR_ERROR_RANGE, _("the logs name %u members, and at most %u can be shown"),
                           self->members->len, ELECTOR_MAX_NODES);
  g_array_sort (self->members, compare_members);
  tell_apart (self->members);
  self->nodes = g_new0 (ElectorNodeId, n_all);
  for (guint i = 0; i < self->members->len; i++)
    self->nodes[g_array_index (self->members, ElectorLogMember, i).id] = (ElectorNodeId) (i + 1);
  for (guint i = 0; i < self->files->len; i++)
    ((ElectorLogFile *) self->files->pdata[i])->writer = self->nodes[writers[i]];
  return TRUE;
}

/* --- Reading --- */

/* Logs of several members often have one name, and lie in folders that tell them apart. */
static void
name_apart (GPtrArray *files)
{
  for (guint i = 0; i < files->len; i++)
    for (guint j = 0; j < files->len; j++)
      {
        ElectorLogFile *file = files->pdata[i];
        const ElectorLogFile *other = files->pdata[j];
        g_autoptr (GFile) folder = g_file_get_parent (file->file);
        g_autofree char *base = g_file_get_basename (file->file), *other_base = g_file_get_basename (other->file);
        g_autofree char *parent = folder != NULL ? g_file_get_basename (folder) : NULL;
        g_autofree char *path = parent != NULL ? g_strconcat (parent, "/", base, NULL) : NULL;

        if (i == j || path == NULL || strcmp (base, other_base) != 0)
          continue;
        g_free (file->name);
        file->name = g_filename_display_name (path);
        break;
      }
}

/* All are of one system, and each of them is of some. */
static gboolean
check_formats (ElectorClusterLog *self, GError **error)
{
  const ElectorLogFile *first = self->files->pdata[0];

  for (guint i = 0; i < self->files->len; i++)
    {
      const ElectorLogFile *file = self->files->pdata[i];
      g_autofree char *names = elector_log_formats_list_names (self->formats);

      if (file->format == NULL)
        return elector_refuse (error, ELECTOR_ERROR_SYNTAX,
                               _("%s:%u: up to here, no line tells of an election as %s do"), file->name,
                               file->n_lines, names);
      if (file->format != first->format)
        return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _("%s is a log of %s, and %s is one of %s"), first->name,
                               first->format->name, file->name,
                               file->format->name);
    }
  self->format = first->format;
  return TRUE;
}

/* Reads the logs of the members of one cluster. It takes a while: call it in a thread. */
ElectorClusterLog *
elector_cluster_log_new (GFile *const *files, guint n_files, GCancellable *cancellable, GError **error)
{
  g_autoptr (ElectorClusterLog) self = g_object_new (ELECTOR_TYPE_CLUSTER_LOG, NULL);

  if (n_files == 0 || n_files > ELECTOR_CLUSTER_LOG_MAX)
    {
      elector_refuse (error, ELECTOR_ERROR_RANGE, _("between 1 and %u logs can be one run"), ELECTOR_CLUSTER_LOG_MAX);
      return NULL;
    }
  self->formats = elector_log_formats_load (error);
  for (guint i = 0; i < n_files; i++)
    g_ptr_array_add (self->files, elector_log_file_new (files[i]));
  name_apart (self->files);
  for (guint i = 0; i < n_files; i++)
    if (self->formats == NULL
        || !elector_log_file_read (self->files->pdata[i], self->formats, &self->ids, cancellable, error))
      return NULL;
  if (!check_formats (self, error) || !find_members (self, error))
    return NULL;
  elector_cluster_log_find_moments (self);
  elector_cluster_log_write_trace (self);
  return g_steal_pointer (&self);
}

static ElectorTrace *
get_trace (ElectorRecording *recording)
{
  return ELECTOR_CLUSTER_LOG (recording)->trace;
}

static ElectorScenario *
make_scenario (ElectorRecording *recording)
{
  ElectorClusterLog *self = ELECTOR_CLUSTER_LOG (recording);
  ElectorScenarioParts parts = { 0 };
  const ElectorConfig *config = elector_trace_get_config (self->trace);

  elector_scenario_parts_init (&parts, config->protocol, config->n_nodes);
  parts.title = g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "A log of %s", "Logs of %s", self->files->len),
                                 self->format->name);
  parts.tag = g_strdup ("systems");
  parts.config = *config;
  parts.until = elector_trace_get_end (self->trace)->time;
  return elector_scenario_new (&parts);
}

static void
recording_init (ElectorRecordingInterface *iface)
{
  iface->get_trace = get_trace;
  iface->make_scenario = make_scenario;
}

ElectorRun *
elector_cluster_log_make_run (ElectorClusterLog *self)
{
  return elector_run_new_recorded (ELECTOR_RECORDING (self));
}

/* The line that a record of the trace tells of, and its file; NULL when it comes before all lines. Borrowed. */
const ElectorLogEvent *
elector_cluster_log_find_line (ElectorClusterLog *self, guint position, const ElectorLogFile **file)
{
  guint next = ELECTOR_BISECT (i, 0, self->sources->len,
                               g_array_index (self->sources, ElectorLogSource, i).position <= position);
  const ElectorLogSource *source;

  if (next <= self->members->len) /* the nodes' starts */
    return NULL;
  source = &g_array_index (self->sources, ElectorLogSource, next - 1);
  *file = self->files->pdata[source->file];
  return &g_array_index ((*file)->events, ElectorLogEvent, source->event);
}

/* What the line at offset says, with the members' names instead of their ids. Numbers stay: Kafka calls a node "1", and
 * that stands for other things, too. Free with g_free(). */
char *
elector_cluster_log_load_text (ElectorClusterLog *self, const ElectorLogFile *file, guint64 offset)
{
  g_autofree char *line = elector_log_file_load_line (file, offset);
  ElectorLogLine read;
  g_autoptr (GString) text = NULL;

  if (line == NULL)
    return g_strdup (_("(This line is not in the file any more.)"));
  elector_log_line_init (&read);
  elector_log_line_read (&read, line, strlen (line));
  text = g_string_new_len (read.text->str, (gssize) MIN (read.text->len, TEXT_MAX));
  if (read.text->len > TEXT_MAX)
    g_string_append (text, "…");
  elector_log_line_clear (&read);
  for (guint i = 1; i <= self->ids.names->len; i++)
    {
      const char *id = self->ids.names->pdata[i - 1];

      if (strspn (id, "0123456789") < strlen (id))
        g_string_replace (text, id,
                          elector_config_name_node (elector_trace_get_config (self->trace), self->nodes[i]), 0);
    }
  return g_utf8_make_valid (text->str, -1);
}
