/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What is under the pointer on the timeline, in words. A part of the scene. */

#include "scene/timeline-scene.h"

#include "base/units.h"
#include "trace/warning.h"

#include <glib/gi18n-lib.h>

static char *
format_record (const ElectorHistory *history, guint position)
{
  ElectorTrace *trace = elector_history_get_trace (history);
  const ElectorRecord *record = elector_trace_get_record (trace, position);
  g_autofree char *text = elector_warning_format (trace, position);
  g_autofree char *clock = elector_format_seconds (record->time);

  if (text == NULL)
    text = elector_record_format (record, elector_trace_get_config (trace));
  /* Translators: a time, and what happened then */
  return g_strdup_printf (_("%s: %s"), clock, text);
}

static char *
format_reign (const ElectorHistory *history, ElectorTime time)
{
  guint n, i = elector_history_find_reign (history, time);
  const ElectorHistoryReign *reigns = elector_history_get_reigns (history, &n);
  ElectorTime end = i + 1 < n ? reigns[i + 1].time : elector_trace_get_end (elector_history_get_trace (history))->time;
  g_autofree char *from = elector_format_seconds (reigns[i].time), *to = elector_format_seconds (end);
  const char *name;

  if (reigns[i].n_leaders == 0)
    return g_strdup_printf (_("Nobody is in charge from %s to %s"), from, to);
  if (reigns[i].n_leaders > 1)
    return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%u node is in charge at once from %s to %s",
                                         "%u nodes are in charge at once from %s to %s", reigns[i].n_leaders),
                            reigns[i].n_leaders, from, to);
  name = elector_config_name_node (elector_trace_get_config (elector_history_get_trace (history)), reigns[i].leader);
  return g_strdup_printf (_("Node %s is in charge from %s to %s"), name, from, to);
}

static char *
format_row (const ElectorTimelineScene *scene, const ElectorHistory *history, guint row, ElectorTime time)
{
  guint first = row * scene->nodes_per_row + 1, last = MIN (first + scene->nodes_per_row - 1, scene->n_nodes);
  const ElectorConfig *config = elector_trace_get_config (elector_history_get_trace (history));
  const char *name = elector_config_name_node (config, first), *last_name = elector_config_name_node (config, last);
  g_autofree char *clock = elector_format_seconds (time);
  const ElectorHistorySpan *span;

  if (first != last)
    return g_strdup_printf (_("Nodes %s to %s, %s"), name, last_name, clock);
  span = elector_history_get_spans (history, (ElectorNodeId) first, NULL)
         + elector_history_find_span (history, (ElectorNodeId) first, time);
  /* Translators: a node, a time, and what the node was then: leader, follower, crashed … */
  return g_strdup_printf (_("Node %s, %s: %s"), name, clock,
                          span->failed ? _("Stopped by an error")
                          : span->condition != ELECTOR_CONDITION_UP
                            ? elector_condition_to_text ((ElectorCondition) span->condition)
                            : elector_vocabulary_get_role (config, first, (ElectorRole) span->role));
}

/* A sentence, translated, or NULL when there is nothing to say. x: where the pointer is. */
char *
elector_timeline_hit_format (const ElectorTimelineHit *self, const ElectorTimelineScene *scene,
                             const ElectorHistory *history, double x)
{
  ElectorTime time = elector_timeline_scene_get_time (scene, x);

  switch (self->kind)
    {
    case ELECTOR_TIMELINE_HIT_ARROW:
    case ELECTOR_TIMELINE_HIT_FAINT:
      return elector_history_format_message (
        history, g_array_index (scene->arrows, ElectorTimelineArrow, self->index).sent);
    case ELECTOR_TIMELINE_HIT_MARK:
      return format_record (history, self->position);
    case ELECTOR_TIMELINE_HIT_REIGN:
      return format_reign (history, time);
    case ELECTOR_TIMELINE_HIT_ROW:
      if (x < scene->left || time < 0 || time > scene->end)
        return NULL;
      return format_row (scene, history, self->index, time);
    case ELECTOR_TIMELINE_HIT_NOTHING:
    default:
      return NULL;
    }
}
