/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The timeline in words: what is under the pointer, and its text alternative. A part of the scene. */

#include "scene/timeline-scene.h"

#include "base/error.h"
#include "base/units.h"
#include "trace/node-labels.h"
#include "trace/warning.h"

#include <glib/gi18n-lib.h>

/* The text alternative lists at most this many timeouts, and as many gaps and overlaps. */
#define MAX_DESCRIBED 24u

/* Likewise for faults and messages, except in a file. */
#define MAX_DESCRIBED_STEPS 300u

/* "40 ms" or "4.0 s" */
char *
elector_timeline_format_period (ElectorTime duration)
{
  if (duration < ELECTOR_MSEC)
    return g_strdup_printf (_("%.3g ms"), (double) duration / ELECTOR_MSEC);
  if (duration < 100 * ELECTOR_MSEC)
    return g_strdup_printf (_("%.0f ms"), (double) duration / ELECTOR_MSEC);
  return g_strdup_printf (_("%.1f s"), (double) duration / ELECTOR_SEC);
}

/* "1080 ms" or "15 s": precise enough to tell which of two random timeouts is shorter. */
char *
elector_timeline_format_timeout (ElectorTime duration)
{
  if (duration >= 2 * ELECTOR_SEC)
    return g_strdup_printf (_("%.4g s"), (double) ((duration + 5 * ELECTOR_MSEC) / (10 * ELECTOR_MSEC)) / 100);
  if (duration >= 10 * ELECTOR_MSEC)
    return g_strdup_printf (_("%.0f ms"), (double) duration / ELECTOR_MSEC);
  return g_strdup_printf (_("%.3g ms"), (double) duration / ELECTOR_MSEC);
}

/* "418 ms" or "1.1 s" */
char *
elector_timeline_format_wait (ElectorTime duration)
{
  return duration < ELECTOR_SEC ? elector_timeline_format_timeout (duration) : elector_timeline_format_period (duration);
}

/* "Node 5 crashes at 2.5 s". In all labels, a number after a middle dot is a length. */
char *
elector_timeline_add_time (const char *name, const ElectorConfig *config, ElectorTime time)
{
  g_autofree char *clock = config->start != 0 ? elector_config_format_seconds (config, time)
                                              : g_strdup_printf (_("%.12g s"), (double) (time / ELECTOR_MSEC) / 1000);

  /* Translators: a fault, like "Node 5 crashes", and its time */
  return g_strdup_printf (C_("fault", "%s at %s"), name, clock);
}

static char *
format_timer (const ElectorTimelineTimer *timer, const ElectorConfig *config)
{
  const ElectorTimerRun *run = &timer->run;
  gboolean is_whole = timer->length > 0 && timer->length == run->due - run->start;
  const char *node = elector_config_name_node (config, run->node);
  const char *name = elector_protocol_get_timer_name (config->protocol, run->timer);
  g_autofree char *duration = elector_timeline_format_timeout (run->due - run->start);
  g_autofree char *start = elector_format_seconds (run->start), *end = elector_format_seconds (run->end);
  g_autofree char *due = elector_format_seconds (run->due);

  if (run->fate == ELECTOR_TIMER_EXPIRED && !is_whole)
    return g_strdup_printf (_("Node %s: the %s timer expires at %s"), node, name, end);
  if (!is_whole)
    return run->fate == ELECTOR_TIMER_CANCELED
             ? g_strdup_printf (_("Node %s: the %s timer is reset or stopped at %s"), node, name, end)
             : g_strdup_printf (_("Node %s: the %s timer is due at %s"), node, name, due);
  if (run->fate == ELECTOR_TIMER_EXPIRED)
    /* Translators: a node, the name of a timer, its duration, and two times; likewise in the next two */
    return g_strdup_printf (_("Node %s: the %s timer of %s starts at %s and expires at %s"), node, name, duration, start,
                            end);
  if (run->fate == ELECTOR_TIMER_CANCELED)
    return g_strdup_printf (_("Node %s: the %s timer of %s starts at %s and is reset or stopped at %s"), node, name,
                            duration, start, end);
  return g_strdup_printf (_("Node %s: the %s timer of %s starts at %s and is due at %s"), node, name, duration, start,
                          due);
}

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
format_reign (const ElectorHistory *history, guint i)
{
  guint n;
  const ElectorHistoryReign *reigns = elector_history_get_reigns (history, &n);
  ElectorTime end = i + 1 < n ? reigns[i + 1].time : elector_trace_get_end (elector_history_get_trace (history))->time;
  g_autofree char *from = elector_format_seconds (reigns[i].time), *to = elector_format_seconds (end);
  const char *name;

  if (reigns[i].gap == ELECTOR_GAP_PAUSED)
    return elector_vocabulary_reword (elector_trace_get_config (elector_history_get_trace (history)),
                                      g_strdup_printf (_("The leader is paused from %s to %s"), from, to));
  if (reigns[i].n_current == 0)
    return g_strdup_printf (_("Nobody is in charge from %s to %s"), from, to);
  if (reigns[i].n_current > 1)
    return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%u node is in charge at once from %s to %s",
                                         "%u nodes are in charge at once from %s to %s", reigns[i].n_current),
                            reigns[i].n_current, from, to);
  name = elector_config_name_node (elector_trace_get_config (elector_history_get_trace (history)), reigns[i].leader);
  return g_strdup_printf (_("Node %s leads from %s to %s"), name, from, to);
}

/* A span does not end when the node's leader changes, so the leader is read from the trace. */
static ElectorNodeId
find_leader (const ElectorHistory *history, ElectorNodeId node, ElectorTime time)
{
  ElectorTrace *trace = elector_history_get_trace (history);
  ElectorState state = { 0 };
  guint position = G_MAXUINT;
  ElectorNodeId leader;

  elector_trace_seek (trace, &state, &position, elector_trace_find_time (trace, time), time);
  leader = elector_state_get_node (&state, node)->status.leader;
  elector_state_clear (&state);
  return leader;
}

static char *
format_row (const ElectorTimelineScene *scene, const ElectorHistory *history, guint row, double x)
{
  ElectorTime time = elector_timeline_scene_get_time (scene, x);
  guint first = elector_timeline_scene_get_node (scene, row), last = MIN (first + scene->nodes_per_row - 1, scene->n_nodes);
  const ElectorConfig *config = elector_trace_get_config (elector_history_get_trace (history));
  const char *name = elector_config_name_node (config, first), *last_name = elector_config_name_node (config, last);
  g_autofree char *clock = elector_format_seconds (time);
  const ElectorHistorySpan *span;

  if (first != last)
    return g_strdup_printf (_("Nodes %s to %s, %s"), name, last_name, clock);
  span = elector_timeline_scene_find_span (scene, history, (ElectorNodeId) first,
                                           elector_timeline_scene_get_place (scene, x), NULL);
  if (scene->is_leaderless && !span->failed && span->condition == ELECTOR_CONDITION_UP)
    /* Translators: a node and a time */
    return g_strdup_printf (_("Node %s, %s"), name, clock);
  /* Translators: a node, a time, and what the node was then: leader, follower, crashed … */
  return g_strdup_printf (_("Node %s, %s: %s"), name, clock,
                          span->failed ? _("Stopped by an error")
                          : span->condition != ELECTOR_CONDITION_UP
                            ? elector_condition_to_text ((ElectorCondition) span->condition)
                            : elector_node_label_get_role (config, first, (ElectorRole) span->role,
                                                           find_leader (history, (ElectorNodeId) first, time)));
}

/* --- The client's lane --- */

char *
elector_timeline_format_folded (guint count)
{
  /* Translators: writes and reads for whose bars a diagram has no room */
  return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%u folded operation", "%u folded operations", count), count);
}

/* Takes text. */
static char *
add_folded_conflict (char *text, gboolean has_conflict)
{
  g_autofree char *folded = text;

  /* Translators: %s is like "12 folded operations" */
  return has_conflict ? g_strdup_printf (_("%s, with a conflict"), folded) : g_steal_pointer (&folded);
}

/* "Write x = 2, sent to node 3 at 2.400 s" */
static char *
format_request (const ElectorClientOperation *operation, ElectorTrace *trace)
{
  const char *node = elector_config_name_node (elector_trace_get_config (trace), operation->node);
  g_autofree char *sent = elector_format_seconds (elector_trace_get_record (trace, operation->sent)->time);

  if (operation->is_read)
    return g_strdup_printf (_("Read, sent to node %s at %s"), node, sent);
  return g_strdup_printf (_("Write x = %u, sent to node %s at %s"), operation->value, node, sent);
}

static char *
format_response (const ElectorTimelineBar *bar, ElectorTrace *trace)
{
  g_autofree char *ended = NULL;

  if (bar->outcome == ELECTOR_STORY_WAITING)
    /* Translators: this and the next four follow a text like "Read, sent to node 5 at 2.700 s: " */
    return g_strdup (_("no answer yet"));
  ended = elector_format_seconds (elector_trace_get_record (trace, bar->operation.ended)->time);
  if (bar->outcome == ELECTOR_STORY_REFUSED)
    return g_strdup_printf (_("refused at %s"), ended);
  if (bar->outcome == ELECTOR_STORY_UNCONFIRMED)
    return g_strdup_printf (_("ended without a confirmation at %s"), ended);
  if (bar->operation.is_read)
    return g_strdup_printf (_("returned x = %u at %s"), bar->operation.value, ended);
  return g_strdup_printf (_("accepted at %s"), ended);
}

/* Returns the sentence about the conflict of an operation, or NULL if it has none or its rival is forgotten. */
static char *
format_rival (const ElectorClientOperation *operation, ElectorTrace *trace)
{
  guint n;
  const ElectorClientOperation *operations = elector_trace_get_operations (trace, elector_trace_get_length (trace), &n);
  const ElectorClientOperation *rival = operation->rival < n ? &operations[operation->rival] : NULL;
  g_autofree char *sent = NULL;
  const char *node = NULL;

  if (operation->conflict == ELECTOR_CONFLICT_UNWRITTEN)
    return g_strdup (_("No write of that value had been sent"));
  if (rival == NULL)
    return NULL;
  if (operation->conflict == ELECTOR_CONFLICT_STALE)
    return g_strdup_printf (_("This read is stale: it conflicts with the write x = %u, which had been accepted before the "
                              "read was sent"), rival->value);
  sent = elector_format_seconds (elector_trace_get_record (trace, rival->sent)->time);
  node = elector_config_name_node (elector_trace_get_config (trace), rival->node);
  if (rival->is_read)
    return g_strdup_printf (_("It conflicts with the read that was sent to node %s at %s and returned x = %u"), node, sent,
                            rival->value);
  return g_strdup_printf (_("It conflicts with the write x = %u, which was sent to node %s at %s"), rival->value, node, sent);
}

static char *
format_bar (const ElectorTimelineBar *bar, ElectorTrace *trace)
{
  g_autofree char *request = format_request (&bar->operation, trace);
  g_autofree char *response = format_response (bar, trace);
  g_autofree char *operation = g_strdup_printf (_("%s: %s"), request, response);
  g_autofree char *conflict = format_rival (&bar->operation, trace);

  return g_strjoin (". ", operation, conflict, NULL);
}

static int
compare_bars (gconstpointer a, gconstpointer b)
{
  const ElectorTimelineBar *one = a, *other = b;

  return (one->index > other->index) - (one->index < other->index);
}

/* Appends the most important bars in the order of their requests, and counts all other operations. */
static void
append_client (GString *text, const ElectorTimelineScene *self, ElectorTrace *trace)
{
  g_autoptr (GArray) bars = g_array_copy (self->bars);
  guint n_others = 0;
  gboolean has_conflict = FALSE;

  g_array_set_size (bars, MIN (bars->len, self->horizon != ELECTOR_NEVER ? MAX_DESCRIBED_STEPS : MAX_DESCRIBED));
  g_array_sort (bars, compare_bars);
  for (guint i = 0; i < bars->len; i++)
    {
      g_autofree char *line = format_bar (&g_array_index (bars, ElectorTimelineBar, i), trace);

      g_string_append_printf (text, "%s.\n", line);
    }
  for (guint i = bars->len; i < self->bars->len; i++, n_others++)
    has_conflict |= elector_timeline_bar_conflicts (&g_array_index (self->bars, ElectorTimelineBar, i));
  for (guint i = 0; i < self->folds->len; i++)
    {
      n_others += g_array_index (self->folds, ElectorTimelineFold, i).count;
      has_conflict |= g_array_index (self->folds, ElectorTimelineFold, i).has_conflict;
    }
  if (n_others > 0)
    {
      g_autofree char *line = add_folded_conflict (elector_timeline_format_folded (n_others), has_conflict);

      g_string_append_printf (text, "%s.\n", line);
    }
}

/* --- All of it --- */

/* A sentence, translated, or NULL when there is nothing to say. x: where the pointer is. */
char *
elector_timeline_hit_format (const ElectorTimelineHit *self, const ElectorTimelineScene *scene,
                             const ElectorHistory *history, double x)
{
  gint64 place = elector_timeline_scene_get_place (scene, x);

  switch (self->kind)
    {
    case ELECTOR_TIMELINE_HIT_ARROW:
    case ELECTOR_TIMELINE_HIT_FAINT:
      return elector_history_format_message (
        history, g_array_index (scene->arrows, ElectorTimelineArrow, self->index).sent);
    case ELECTOR_TIMELINE_HIT_MARK:
      return format_record (history, self->position);
    case ELECTOR_TIMELINE_HIT_REIGN:
      return format_reign (history, g_array_index (scene->reigns, ElectorTimelineReign, self->index).index);
    case ELECTOR_TIMELINE_HIT_TIMER:
      return format_timer (&g_array_index (scene->timers, ElectorTimelineTimer, self->index),
                           elector_trace_get_config (elector_history_get_trace (history)));
    case ELECTOR_TIMELINE_HIT_BAR:
      return format_bar (&g_array_index (scene->bars, ElectorTimelineBar, self->index), elector_history_get_trace (history));
    case ELECTOR_TIMELINE_HIT_FOLD:
      {
        const ElectorTimelineFold *fold = &g_array_index (scene->folds, ElectorTimelineFold, self->index);

        return add_folded_conflict (elector_timeline_format_folded (fold->count), fold->has_conflict);
      }
    case ELECTOR_TIMELINE_HIT_ROW:
      if (x < scene->left || place < 0 || place > scene->end || (scene->by_event && scene->story == NULL))
        return NULL;
      return format_row (scene, history, self->index, x);
    case ELECTOR_TIMELINE_HIT_NOTHING:
    default:
      return NULL;
    }
}

typedef struct
{
  guint32 position;
  char *text;
} Line;

static int
compare_lines (gconstpointer a, gconstpointer b)
{
  const Line *one = a, *other = b;

  return (one->position > other->position) - (one->position < other->position);
}

/* Takes name. */
static void
add_line (GArray *lines, ElectorTrace *trace, guint position, char *name)
{
  g_autofree char *clock = elector_format_seconds (elector_trace_get_record (trace, position)->time);

  g_array_append_vals (lines, &(Line) { position, g_strdup_printf (_("%s: %s"), clock, name) }, 1);
  g_free (name);
}

/* Appends the faults, writes and named messages in view, in the order in which they happened or ended. */
static void
append_story (GString *text, const ElectorTimelineScene *self, const ElectorHistory *history)
{
  ElectorTrace *trace = elector_history_get_trace (history);
  g_autoptr (GArray) lines = g_array_new (FALSE, FALSE, sizeof (Line));
  guint max = self->horizon != ELECTOR_NEVER ? MAX_DESCRIBED_STEPS : MAX_DESCRIBED;

  for (guint i = 0; i < self->marks->len; i++)
    {
      const ElectorTimelineMark *mark = &g_array_index (self->marks, ElectorTimelineMark, i);

      if (mark->kind == ELECTOR_MARK_FAULT && mark->x >= self->left)
        add_line (lines, trace, mark->position, elector_story_format_fault (self->story, trace, mark->position));
    }
  for (guint i = 0; i < self->writes->len; i++)
    {
      const ElectorTimelineWrite *seen = &g_array_index (self->writes, ElectorTimelineWrite, i);

      if (seen->x >= self->left && seen->x <= self->width)
        add_line (lines, trace, seen->write.position,
                  elector_story_format_write (&seen->write, elector_trace_get_config (trace)->protocol));
    }
  for (guint i = 0; i < self->arrows->len; i++)
    {
      const ElectorTimelineArrow *arrow = &g_array_index (self->arrows, ElectorTimelineArrow, i);
      gboolean is_routine = (elector_trace_get_config (trace)->protocol->quiet_messages >> arrow->type & 1) != 0;

      if (!arrow->faint && (self->by_event || !is_routine) && arrow->line.end.x >= self->left
          && arrow->line.end.x <= self->width)
        g_array_append_vals (lines, &(Line) { arrow->end, elector_history_format_message (history, arrow->sent) }, 1);
    }
  g_array_sort (lines, compare_lines);
  for (guint i = 0; i < lines->len; i++)
    {
      g_autofree char *line = g_array_index (lines, Line, i).text;

      if (i < max)
        g_string_append_printf (text, "%s.\n", line);
    }
  if (lines->len > max)
    g_string_append_printf (text, _("%u of %u messages and faults"), max, lines->len);
}

/* Returns a line for each operation, gap, overlap, timeout, fault and named message in view; it is empty if there are
 * none. Translated. */
char *
elector_timeline_scene_describe (const ElectorTimelineScene *self, const ElectorHistory *history)
{
  const ElectorConfig *config = elector_trace_get_config (elector_history_get_trace (history));
  ElectorTime stop = elector_timeline_scene_get_time (self, self->width);
  guint n, n_described = 0;
  const ElectorHistoryReign *reigns = elector_history_get_reigns (history, &n);
  GString *text = g_string_new (NULL);

  append_client (text, self, elector_history_get_trace (history));
  for (guint i = elector_history_find_reign (history, elector_timeline_scene_get_time (self, self->left));
       i + 1 < n && reigns[i].time < stop && n_described < MAX_DESCRIBED && !self->is_leaderless; i++)
    if (reigns[i].n_current != 1 && reigns[i + 1].time > reigns[i].time && reigns[i + 1].time <= self->horizon)
      {
        g_autofree char *period = format_reign (history, i);
        g_autofree char *duration = elector_timeline_format_period (reigns[i + 1].time - reigns[i].time);

        /* Translators: who is in charge from when to when, and for how long */
        g_string_append_printf (text, _("%s, for %s"), period, duration);
        g_string_append (text, ".\n");
        n_described++;
      }
  for (guint i = 0; i < MIN (self->timers->len, MAX_DESCRIBED); i++)
    {
      const ElectorTimelineTimer *bar = &g_array_index (self->timers, ElectorTimelineTimer, i);
      g_autofree char *timer = format_timer (bar, config), *margin = NULL;

      if (self->by_event && (bar->x < self->left || bar->x > self->width))
        continue;
      g_string_append_printf (text, "%s.\n", timer);
      if (bar->margin == 0)
        continue;
      margin = elector_timeline_format_period (
        g_array_index (self->timers, ElectorTimelineTimer, bar->margin - 1).run.end - bar->run.end);
      g_string_append_printf (text, _("That leaves a margin of %s."), margin);
      g_string_append_c (text, '\n');
    }
  if (self->timers->len > MAX_DESCRIBED)
    {
      g_string_append_printf (text, _("%u of %u timeouts"), MAX_DESCRIBED, self->timers->len);
      g_string_append_c (text, '\n');
    }
  append_story (text, self, history);
  return g_strchomp (g_string_free (text, FALSE));
}

/* Chooses timers by a list of their names like "lease,renewal", in any case; or by "none". Errors:
 * ELECTOR_ERROR_SYNTAX. */
gboolean
elector_timeline_choice_parse_timers (ElectorTimelineChoice *self, const char *text, const ElectorProtocol *protocol,
                                      GError **error)
{
  g_auto (GStrv) names = g_strsplit (*text != '\0' ? text : " ", ",", -1);

  self->timers = 0;
  self->hides_timers = g_str_equal (text, "none");
  for (guint i = 0; names[i] != NULL && !self->hides_timers; i++)
    {
      g_autoptr (GString) known = g_string_new (NULL);
      guint64 matches = 0;

      g_strstrip (names[i]);
      for (guint timer = 0; timer < protocol->timers.length; timer++)
        {
          const char *id = protocol->timers.ids[timer];

          if (g_str_has_prefix (id, "unused.")) /* a program's spare timer */
            continue;
          matches |= (guint64) (g_ascii_strcasecmp (id, names[i]) == 0) << timer;
          g_string_append_printf (known, "%s, ", id);
        }
      if (matches == 0)
        return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _("“%s” is not one of %snone"), names[i], known->str);
      self->timers |= matches;
    }
  return TRUE;
}
