/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "script/log-report.h"

#include "core/node-ids.h"

/* A node's state has no pointers, so it keeps an array as the number of a text. An empty array is not 0. */
static guint32
store_array (ElectorScript *self, GArray *array)
{
  g_autofree char *text =
      g_base64_encode ((const guchar *) array->data, (gsize) array->len * g_array_get_element_size (array));

  return elector_text_table_add (self->texts, text);
}

/* Number 0 gives an empty array. */
static GArray *
restore_array (ElectorScript *self, guint32 number, guint element_size)
{
  gsize size = 0;
  g_autofree guchar *data = g_base64_decode (number != 0 ? elector_text_table_get (self->texts, number) : "", &size);

  return g_array_append_vals (g_array_new (FALSE, FALSE, element_size), data, (guint) (size / element_size));
}

/* Returns the length of the longest common prefix of two logs, which are arrays of ElectorTermRun. */
static guint32
count_common (const GArray *one, const GArray *other)
{
  guint32 length = 0;

  for (guint i = 0; i < MIN (one->len, other->len); i++)
    {
      ElectorTermRun a = g_array_index (one, ElectorTermRun, i);
      ElectorTermRun b = g_array_index (other, ElectorTermRun, i);

      if (a.term == b.term)
        length += MIN (a.count, b.count);
      if (a.term != b.term || a.count != b.count)
        break;
    }
  return length;
}

static void
report_entries (const GArray *before, const ElectorReply *reply, ElectorEffects *effects)
{
  guint32 kept = count_common (before, reply->runs);
  guint32 end = 0;

  if (kept == reply->log_length)
    elector_effects_entries (effects, kept, kept, reply->log_term);
  for (guint i = 0; i < reply->runs->len; i++)
    {
      ElectorTermRun run = g_array_index (reply->runs, ElectorTermRun, i);

      end += run.count;
      if (end > kept)
        elector_effects_entries (effects, MAX (kept, end - run.count), end, run.term);
    }
}

void
elector_script_report_log (ElectorScript *self, const ElectorReply *reply, ElectorScriptNode *node,
                           ElectorEffects *effects)
{
  guint32 runs = reply->runs != NULL && reply->log_length > 0 ? store_array (self, reply->runs) : 0;
  gboolean has_new_end = reply->log_length != node->log_length || reply->log_term != node->log_term;

  if (reply->runs != NULL && (has_new_end || runs != node->log_runs))
    {
      g_autoptr (GArray) before = restore_array (self, node->log_runs, sizeof (ElectorTermRun));

      report_entries (before, reply, effects);
    }
  else if (has_new_end)
    elector_effects_log (effects, reply->log_length, reply->log_term);
  node->log_length = reply->log_length;
  node->log_term = reply->log_term;
  node->log_runs = runs;
}

void
elector_script_report_commit (const ElectorReply *reply, ElectorScriptNode *node, ElectorEffects *effects)
{
  guint32 commit = MIN (reply->commit, reply->log_length);

  if (commit > node->commit)
    elector_effects_commit (effects, commit);

  /* A node that loses committed entries, and gets others in their place, does not commit anew. */
  node->commit = CLAMP (node->commit, commit, reply->commit);
}

void
elector_script_report_next_indexes (ElectorScript *self, const ElectorConfig *config, const ElectorReply *reply,
                                    ElectorScriptNode *node, ElectorEffects *effects)
{
  gboolean has_any = node->role == ELECTOR_ROLE_LEADER && reply->next_indexes->len > 0;
  g_autoptr (GArray) before = restore_array (self, node->next_indexes, sizeof (ElectorReplyNextIndex));
  guint k = 0;

  node->next_indexes = has_any ? store_array (self, reply->next_indexes) : 0;
  for (guint i = 0; has_any && i < reply->next_indexes->len; i++)
    {
      ElectorReplyNextIndex item = g_array_index (reply->next_indexes, ElectorReplyNextIndex, i);
      const ElectorReplyNextIndex *old = NULL;

      while (k < before->len && g_array_index (before, ElectorReplyNextIndex, k).id < item.id)
        k++;
      old = k < before->len ? &g_array_index (before, ElectorReplyNextIndex, k) : NULL;
      if (item.id != reply->leader && (old == NULL || old->id != item.id || old->index != item.index))
        elector_effects_next_index (effects, elector_config_find_id (config, item.id), item.index);
    }
}
