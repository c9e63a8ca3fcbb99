/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "lessons/log-measure.h"

#include "base/error.h"
#include "base/units.h"
#include "core/node-ids.h"
#include "trace/quantity.h"

#include <glib/gi18n-lib.h>

static const struct
{
  const char *id;
  const char *example;
  gboolean has_node;
  gboolean has_index;
} kinds[] = {
  [ELECTOR_LOG_MEASURE_COMMITTED] = { "committed", "committed", FALSE, FALSE },
  [ELECTOR_LOG_MEASURE_ENTRY_TERM] = { "entry-term", "entry-term 3 2", TRUE, TRUE },
  [ELECTOR_LOG_MEASURE_NEXT_INDEX] = { "next-index", "next-index 3", TRUE, FALSE },
  [ELECTOR_LOG_MEASURE_DOWN] = { "down", "down", FALSE, FALSE },
};

gboolean
elector_log_measure_find (const char *id, ElectorLogMeasureKind *kind)
{
  for (gsize i = 0; i < G_N_ELEMENTS (kinds); i++)
    if (g_str_equal (id, kinds[i].id))
      {
        *kind = (ElectorLogMeasureKind) i;
        return TRUE;
      }
  return FALSE;
}

gboolean
elector_log_measure_parse_arguments (ElectorLogMeasure *self, char *text, const ElectorConfig *config, GError **error)
{
  const char *index_text = elector_split_word (text);
  gboolean has_node = *text != '\0', has_index = *index_text != '\0';
  guint64 index = 0;

  if (has_node != kinds[self->kind].has_node || has_index != kinds[self->kind].has_index)
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("wrong number of arguments: write it like “%s”"),
                           kinds[self->kind].example);
  if (has_node && !elector_config_parse_node (config, text, &self->node, error))
    return FALSE;
  if (has_index && !elector_parse_number (index_text, 1, G_MAXUINT32, &index, error))
    return FALSE;
  self->index = (guint32) index;
  return TRUE;
}

static guint
find_highest_commit (const ElectorLogs *logs)
{
  guint highest = 0;

  for (guint i = 0; i < logs->commits->len; i++)
    highest = MAX (highest, g_array_index (logs->commits, ElectorCommit, i).entries.length);
  return highest;
}

static guint
count_down (const ElectorSafety *safety)
{
  guint n = 0;

  for (guint i = 0; i < safety->n_nodes; i++)
    n += !elector_status_is_up (&safety->nodes[i].status);
  return n;
}

/* Fails if the measure is unknown in a state. Errors: ELECTOR_ERROR. */
gboolean
elector_log_measure_check (const ElectorLogMeasure *self, const ElectorState *state, GError **error)
{
  const char *cause = elector_state_explain_unknown_logs (state);

  if (cause == NULL && !elector_protocol_shows_log (state->config->protocol))
    cause = N_ ("the algorithm reports no log");
  return self->kind == ELECTOR_LOG_MEASURE_DOWN || cause == NULL
         || elector_refuse_measure (kinds[self->kind].id, cause, error);
}

guint
elector_log_measure_read (const ElectorLogMeasure *self, const ElectorSafety *safety)
{
  if (self->kind == ELECTOR_LOG_MEASURE_COMMITTED)
    return find_highest_commit (&safety->logs);
  if (self->kind == ELECTOR_LOG_MEASURE_DOWN)
    return count_down (safety);
  /* The learner may have switched to a run with fewer nodes. */
  if (self->node > safety->n_nodes)
    return 0;
  if (self->kind == ELECTOR_LOG_MEASURE_ENTRY_TERM)
    return elector_entries_get_term (safety->nodes[self->node - 1].log, self->index);
  return safety->logs.nodes[self->node - 1].next_index;
}
