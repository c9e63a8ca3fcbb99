/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Merges the shards of an experiment. */

#include "experiments/shards.h"

#include "base/error.h"

#include <glib/gi18n-lib.h>
#include <string.h>

static gboolean
is_same_experiment (const ElectorExperiment *one, const ElectorExperiment *other)
{
  if (strcmp (one->id, other->id) != 0 || g_strcmp0 (one->text, other->text) != 0 || one->n_runs != other->n_runs
      || one->seed != other->seed || one->quantity != other->quantity || one->settings->len != other->settings->len)
    return FALSE;
  for (guint i = 0; i < one->settings->len; i++)
    if (strcmp (elector_experiment_get_setting (one, i)->name, elector_experiment_get_setting (other, i)->name) != 0)
      return FALSE;
  return TRUE;
}

/* The error lists the missing shards as “2,5-7”, which is what the --array option of sbatch takes. */
static gboolean
check_complete (const gboolean *seen, guint n_shards, GError **error)
{
  g_autoptr (GString) list = g_string_new (NULL);
  guint n_missing = 0;

  for (guint i = 0; i < n_shards; i++)
    {
      if (seen[i])
        continue;
      n_missing++;
      if (i == 0 || seen[i - 1])
        g_string_append_printf (list, "%s%u", list->len > 0 ? "," : "", i + 1);
      else if (i + 1 == n_shards || seen[i + 1])
        g_string_append_printf (list, "-%u", i + 1);
    }
  if (n_missing == 0)
    return TRUE;
  return elector_refuse (error, ELECTOR_ERROR_RANGE,
                         ngettext ("shard %s of %u is missing", "shards %s of %u are missing", n_missing), list->str,
                         n_shards);
}

/* Checks that these are all the shards of one experiment, each once. */
static gboolean
check_shards (ElectorResults *const *shards, const char *const *names, guint n_shards, GError **error)
{
  g_autofree gboolean *seen = g_new0 (gboolean, shards[0]->n_parts);

  for (guint i = 0; i < n_shards; i++)
    {
      const ElectorResults *shard = shards[i];
      gboolean is_same = is_same_experiment (shards[0]->experiment, shard->experiment);

      /* The same command means another experiment if a release has corrected a product's model. */
      if (!is_same && shard->producer != shards[0]->producer)
        return elector_refuse (error, ELECTOR_ERROR_RANGE,
                               _ ("%s and %s come from different releases, and describe different experiments; "
                                  "make all shards with one release"),
                               names[0], names[i]);
      if (!is_same || shard->n_parts != shards[0]->n_parts)
        return elector_refuse (error, ELECTOR_ERROR_RANGE,
                               _ ("%s: the shard belongs to a different experiment from "
                                  "%s"),
                               names[i], names[0]);
      if (seen[shard->part - 1])
        return elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("%s: shard %u of %u was already given"), names[i],
                               shard->part, shard->n_parts);
      seen[shard->part - 1] = TRUE;
    }
  return check_complete (seen, shards[0]->n_parts, error);
}

static void
add_shard (ElectorResults *self, const ElectorResults *shard)
{
  gsize n_settings = self->experiment->settings->len;

  for (gsize i = 0; i < n_settings && shard->n > 0; i++)
    {
      gsize to = i * self->n + shard->first;
      gsize from = i * shard->n;

      memcpy (self->values + to, shard->values + from, shard->n * sizeof *self->values);
      memcpy (self->late + to, shard->late + from, shard->n);
      for (GTreeNode *note = g_tree_node_first (shard->notes[i]); note != NULL; note = g_tree_node_next (note))
        elector_results_add_note (self, (guint) i, GPOINTER_TO_UINT (g_tree_node_key (note)),
                                  GPOINTER_TO_UINT (g_tree_node_value (note)));
    }
  for (gsize i = 0; i < n_settings * ELECTOR_MAX_MESSAGE_TYPES; i++)
    self->by_type[i] += shard->by_type[i];
  self->n_done += shard->n_done;
  self->is_of_other_release |= shard->is_of_other_release;
}

/* Merges n_shards >= 1 shards, given in any order. names are their file names, for error messages. Fails with
 * ELECTOR_ERROR if they are not all the shards of one experiment. */
ElectorResults *
elector_shards_merge (ElectorResults *const *shards, const char *const *names, guint n_shards, GError **error)
{
  ElectorResults *self;

  if (!check_shards (shards, names, n_shards, error))
    return NULL;
  self = elector_results_new (shards[0]->experiment, 1, 1, error);
  for (guint i = 0; self != NULL && i < n_shards; i++)
    add_shard (self, shards[i]);
  return self;
}
