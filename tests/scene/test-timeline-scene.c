/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "run-fixture.h"

#include "scene/timeline-scene.h"

#include <math.h>

#define N_SEEDS 16
#define UNTIL (4 * ELECTOR_SEC)
#define WIDTH 900.0
#define HEIGHT 180.0

typedef ElectorTimelineScene Scene;
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (Scene, elector_timeline_scene_clear)

static const guint counts[] = { 1, 3, 5, 9 };

static ElectorRun *
make_run (guint64 seed)
{
  guint n_nodes = counts[seed % G_N_ELEMENTS (counts)];
  g_autoptr (ElectorScenario) scenario = run_fixture_make_random (seed, n_nodes, UNTIL);
  ElectorRun *run = elector_run_new (scenario);

  g_test_message ("seed %" G_GUINT64_FORMAT ", %u nodes", seed, n_nodes);
  elector_run_advance (run, UNTIL);
  return run;
}

static ElectorRun *
make_scenario_run (const char *text, ElectorTime until)
{
  g_autoptr (ElectorScenario) scenario = run_fixture_make (text);
  ElectorRun *run = elector_run_new (scenario);

  elector_run_advance (run, until);
  return run;
}

static void
look (Scene *scene, ElectorRun *run, ElectorTime start, ElectorTime span)
{
  ElectorTrace *trace = elector_run_get_trace (run);

  elector_timeline_scene_set_size (scene, elector_trace_get_config (trace)->n_nodes, WIDTH, HEIGHT);
  scene->end = elector_trace_get_end (trace)->time;
  elector_timeline_scene_show (scene, start, span);
  elector_timeline_scene_update (scene, elector_trace_get_history (trace));
}

/* --- Time and x --- */

static void
test_mapping (void)
{
  g_auto (Scene) scene = { 0 };

  elector_timeline_scene_init (&scene);
  elector_timeline_scene_set_size (&scene, 5, WIDTH, HEIGHT);
  scene.end = 100 * ELECTOR_SEC;
  elector_timeline_scene_show (&scene, 2 * ELECTOR_SEC, 4 * ELECTOR_SEC);
  g_assert_cmpfloat (elector_timeline_scene_get_x (&scene, 2 * ELECTOR_SEC), ==, scene.left);
  g_assert_cmpfloat_with_epsilon (elector_timeline_scene_get_x (&scene, 6 * ELECTOR_SEC), WIDTH, 0.01);
  g_assert_cmpint (ABS (elector_timeline_scene_get_span (&scene) - 4 * ELECTOR_SEC), <=, 1);
  for (double x = scene.left; x < WIDTH; x += 17)
    {
      ElectorTime time = elector_timeline_scene_get_time (&scene, x);

      g_assert_cmpfloat_with_epsilon (elector_timeline_scene_get_x (&scene, time), x, 0.01);
    }
}

/* What is at the pointer stays there; in and out again is where one was; there are limits. */
static void
test_zoom (void)
{
  g_auto (Scene) scene = { 0 };
  double scale;

  elector_timeline_scene_init (&scene);
  elector_timeline_scene_set_size (&scene, 5, WIDTH, HEIGHT);
  scene.end = 100 * ELECTOR_SEC;
  elector_timeline_scene_show (&scene, 20 * ELECTOR_SEC, 4 * ELECTOR_SEC);
  scale = scene.usec_per_pixel;
  for (double x = scene.left; x < WIDTH; x += 100)
    {
      ElectorTime time = elector_timeline_scene_get_time (&scene, x);

      elector_timeline_scene_zoom (&scene, x, 1.7);
      g_assert_cmpfloat_with_epsilon (elector_timeline_scene_get_x (&scene, time), x, 0.01);
      g_assert_cmpfloat_with_epsilon (scene.usec_per_pixel, scale / 1.7, 0.001);
      elector_timeline_scene_zoom (&scene, x, 1 / 1.7);
      g_assert_cmpint (ABS (scene.start - 20 * ELECTOR_SEC), <, 20);
    }
  for (guint i = 0; i < 100; i++)
    elector_timeline_scene_zoom (&scene, 300, 2);
  g_assert_cmpfloat (scene.usec_per_pixel, >, 0);
  for (guint i = 0; i < 100; i++)
    elector_timeline_scene_zoom (&scene, 300, 0.5);
  g_assert_cmpint (scene.start, ==, 0);
  g_assert_cmpint (elector_timeline_scene_get_time (&scene, WIDTH), >, 0);
}

/* One cannot get lost: the run never leaves the view. */
static void
test_pan (void)
{
  g_auto (Scene) scene = { 0 };

  elector_timeline_scene_init (&scene);
  elector_timeline_scene_set_size (&scene, 5, WIDTH, HEIGHT);
  scene.end = 10 * ELECTOR_SEC;
  elector_timeline_scene_show (&scene, 2 * ELECTOR_SEC, ELECTOR_SEC);
  elector_timeline_scene_pan (&scene, (WIDTH - scene.left) / 2);
  g_assert_cmpint (ABS (scene.start - 2500 * ELECTOR_MSEC), <, 2);
  elector_timeline_scene_pan (&scene, -1e7);
  g_assert_cmpint (scene.start, ==, 0);
  elector_timeline_scene_pan (&scene, 1e7);
  g_assert_cmpfloat (elector_timeline_scene_get_x (&scene, scene.end), >, scene.left);
  g_assert_cmpfloat (elector_timeline_scene_get_x (&scene, scene.end), <, WIDTH);
  elector_timeline_scene_fit (&scene, 10 * ELECTOR_SEC);
  g_assert_cmpint (scene.start, ==, 0);
  g_assert_cmpfloat (elector_timeline_scene_get_x (&scene, scene.end), >, 0.9 * WIDTH);
  g_assert_cmpfloat (elector_timeline_scene_get_x (&scene, scene.end), <, WIDTH);
}

static void
test_reveal (void)
{
  g_auto (Scene) scene = { 0 };

  elector_timeline_scene_init (&scene);
  elector_timeline_scene_set_size (&scene, 5, WIDTH, HEIGHT);
  scene.end = 100 * ELECTOR_SEC;
  elector_timeline_scene_show (&scene, 20 * ELECTOR_SEC, 10 * ELECTOR_SEC);
  g_assert_false (elector_timeline_scene_reveal (&scene, 29 * ELECTOR_SEC, 0.5, 0.95));
  g_assert_true (elector_timeline_scene_reveal (&scene, 29800 * ELECTOR_MSEC, 0.5, 0.95));
  g_assert_cmpfloat_with_epsilon (elector_timeline_scene_get_x (&scene, 29800 * ELECTOR_MSEC),
                                  scene.left + 0.5 * (WIDTH - scene.left), 0.01);
  g_assert_true (elector_timeline_scene_reveal (&scene, ELECTOR_SEC, 0.8, 0.95));
  g_assert_cmpint (scene.start, ==, 0);
}

static void
test_ticks (void)
{
  g_autoptr (ElectorRun) run = make_scenario_run ("", 2 * ELECTOR_SEC);
  g_auto (Scene) scene = { 0 };

  elector_timeline_scene_init (&scene);
  for (double span = 20; span < 4e9; span *= 1.37)
    {
      look (&scene, run, 0, (ElectorTime) span);
      g_assert_cmpfloat ((double) scene.tick_step / scene.usec_per_pixel, >=, 80);
      g_assert_cmpfloat ((double) scene.tick_step / scene.usec_per_pixel, <=, WIDTH - scene.left);
      for (guint i = 0; i < 10; i++)
        {
          g_autofree char *text = elector_timeline_scene_format_tick (&scene, i * scene.tick_step);
          g_autofree char *next = elector_timeline_scene_format_tick (&scene, (i + 1) * scene.tick_step);

          g_assert_cmpstr (text, !=, next);
        }
    }
}

/* --- Rows --- */

/* However many nodes: all rows inside, none too thin, and every node in one. */
static void
test_rows (void)
{
  static const guint numbers[] = { 1, 2, 5, 20, 50, 51, 333, 1000 };
  static const double heights[] = { 84, 120, 180, 400, 1000 };

  for (guint i = 0; i < G_N_ELEMENTS (numbers); i++)
    for (guint j = 0; j < G_N_ELEMENTS (heights); j++)
      {
        g_auto (Scene) scene = { 0 };

        elector_timeline_scene_init (&scene);
        elector_timeline_scene_set_size (&scene, numbers[i], WIDTH, heights[j]);
        g_assert_cmpfloat (scene.row_height, >=, 2.9);
        g_assert_cmpuint (scene.n_rows * scene.nodes_per_row, >=, numbers[i]);
        g_assert_cmpuint ((scene.n_rows - 1) * scene.nodes_per_row, <, numbers[i]);
        g_assert_cmpfloat (scene.top + scene.n_rows * scene.row_height, <=, heights[j]);
        g_assert_cmpfloat (elector_timeline_scene_get_band_height (&scene), <=, scene.row_height);
        for (guint id = 1; id <= numbers[i]; id++)
          {
            ElectorTimelineHit hit = elector_timeline_scene_hit (
              &scene, scene.left + 5, elector_timeline_scene_get_y (&scene, (ElectorNodeId) id));

            g_assert_cmpint (hit.kind, ==, ELECTOR_TIMELINE_HIT_ROW);
            g_assert_cmpuint (hit.index, ==, (id - 1) / scene.nodes_per_row);
          }
      }
}

/* What a row has to show somewhere in a column of pixels, looked up one microsecond after the other would take too
 * long: the states at the beginning of each span that touches it. */
static ElectorTimelineState
get_wanted (const Scene *scene, const ElectorHistory *history, guint row, guint column)
{
  ElectorTimelineState wanted = ELECTOR_TIMELINE_NOTHING;
  guint first = elector_timeline_scene_get_node (scene, row), last = MIN (first + scene->nodes_per_row - 1, scene->n_nodes);

  for (guint id = first; id <= last; id++)
    {
      guint n;
      const ElectorHistorySpan *spans = elector_history_get_spans (history, (ElectorNodeId) id, &n);

      for (guint i = 0; i < n; i++)
        {
          ElectorTime to = i + 1 < n ? spans[i + 1].time : scene->end;
          double low = floor (elector_timeline_scene_get_x (scene, spans[i].time) - scene->left);
          double high = MAX (floor (elector_timeline_scene_get_x (scene, to) - scene->left), low + 1);

          if (spans[i].time <= scene->end && low <= column && column < high)
            wanted = MAX (wanted, elector_timeline_get_state (spans[i].role, spans[i].condition));
        }
    }
  return wanted;
}

static void
test_bands (void)
{
  static const ElectorTime spans[] = { 40 * ELECTOR_MSEC, 6 * ELECTOR_SEC, 600 * ELECTOR_SEC };

  for (guint64 seed = 1; seed <= N_SEEDS; seed++)
    {
      g_autoptr (ElectorRun) run = make_run (seed);
      const ElectorHistory *history = elector_trace_get_history (elector_run_get_trace (run));
      g_auto (Scene) scene = { 0 };

      elector_timeline_scene_init (&scene);
      look (&scene, run, seed * 90 * ELECTOR_MSEC, spans[seed % G_N_ELEMENTS (spans)]);
      for (guint row = 0, next = 0; row < scene.n_rows; row++)
        for (guint column = 0; column < (guint) (WIDTH - scene.left); column++)
          {
            const ElectorTimelineBand *band = NULL;
            ElectorTimelineState found = ELECTOR_TIMELINE_NOTHING;

            if (next < scene.bands->len)
              band = &g_array_index (scene.bands, ElectorTimelineBand, next);
            if (band != NULL && band->row == row && band->x <= scene.left + column)
              {
                found = band->state;
                next += scene.left + column + 1 >= band->x + band->width;
              }
            g_assert_cmpint (found, ==, get_wanted (&scene, history, row, column));
          }
    }
}

/* Where a node has a row of its own, its terms are told apart. */
static void
test_terms (void)
{
  g_autoptr (ElectorRun) run = make_scenario_run ("[run]\nalgorithm=raft\n[faults]\n1=1s partition 1|2,3,4,5\n",
                                                  UNTIL);
  const ElectorHistory *history = elector_trace_get_history (elector_run_get_trace (run));
  g_auto (Scene) scene = { 0 };
  guint32 highest = 0;

  elector_timeline_scene_init (&scene);
  look (&scene, run, 0, UNTIL);
  for (guint i = 0; i < scene.bands->len; i++)
    {
      const ElectorTimelineBand *band = &g_array_index (scene.bands, ElectorTimelineBand, i);
      ElectorNodeId id = band->node;
      ElectorTime time = elector_timeline_scene_get_time (&scene, band->x + band->width / 2);

      highest = MAX (highest, band->term);
      if (band->width > 2)
        {
          guint span = elector_history_find_span (history, id, time);

          g_assert_cmpuint (band->term, ==, elector_history_get_spans (history, id, NULL)[span].term);
        }
    }
  g_assert_cmpuint (highest, >, 0);
}

/* --- Who is in charge --- */

/* Wherever there is room, it is who led then; and nobody where nobody did. */
static void
test_reigns (void)
{
  for (guint64 seed = 1; seed <= N_SEEDS; seed++)
    {
      g_autoptr (ElectorRun) run = make_run (seed);
      const ElectorHistory *history = elector_trace_get_history (elector_run_get_trace (run));
      g_auto (Scene) scene = { 0 };

      elector_timeline_scene_init (&scene);
      look (&scene, run, 0, UNTIL / 2);
      for (guint i = 0; i < scene.reigns->len; i++)
        {
          const ElectorTimelineReign *seen = &g_array_index (scene.reigns, ElectorTimelineReign, i);
          ElectorTime time = elector_timeline_scene_get_time (&scene, seen->x + seen->width / 2);
          const ElectorHistoryReign *reign
            = &elector_history_get_reigns (history, NULL)[elector_history_find_reign (history, time)];

          if (i > 0)
            g_assert_cmpfloat (seen->x, >=, (seen - 1)->x + (seen - 1)->width);
          if (seen->width < 3)
            continue;
          g_assert_cmpuint (seen->n_leaders, ==, reign->n_leaders);
          g_assert_cmpuint (seen->leader, ==, reign->n_leaders == 1 ? reign->leader : ELECTOR_NO_NODE);
        }
    }
}

/* Where there is no room for all, that there was nobody is what matters most, then that there were several. */
static void
test_squeezed (void)
{
  g_auto (Scene) scene = { 0 };
  const ElectorTimelineReign *first;
  g_autoptr (ElectorRun) crash = make_scenario_run ("[faults]\n1=1s crash 5\n", UNTIL);
  g_autoptr (ElectorRun) cut = make_scenario_run ("[run]\nnodes=2\n[faults]\n1=300ms partition 1|2\n2=2s heal\n",
                                                  UNTIL);

  elector_timeline_scene_init (&scene);
  look (&scene, crash, 0, 3000 * ELECTOR_SEC);
  first = &g_array_index (scene.reigns, ElectorTimelineReign, 0);
  g_assert_cmpuint (first->n_leaders, ==, 0);
  look (&scene, cut, 0, 3000 * ELECTOR_SEC);
  first = &g_array_index (scene.reigns, ElectorTimelineReign, 0);
  g_assert_cmpuint (first->n_leaders, ==, 2);
}

/* --- Marks --- */

static void
test_breaks (void)
{
  g_autoptr (ElectorRun) run = make_scenario_run ("[faults]\n1=500ms partition 1,2|3,4,5\n2=2500ms heal\n", UNTIL);
  ElectorTrace *trace = elector_run_get_trace (run);
  g_auto (Scene) scene = { 0 };
  guint n_broken = 0, n_faults = 0;

  elector_timeline_scene_init (&scene);
  look (&scene, run, 0, UNTIL);
  for (guint i = 0; i < scene.marks->len; i++)
    {
      const ElectorTimelineMark *mark = &g_array_index (scene.marks, ElectorTimelineMark, i);
      const ElectorRecord *record = elector_trace_get_record (trace, mark->position);

      g_assert_cmpfloat_with_epsilon (mark->x, elector_timeline_scene_get_x (&scene, record->time), 0.01);
      n_broken += mark->kind == ELECTOR_MARK_BROKEN;
      n_faults += mark->kind == ELECTOR_MARK_FAULT;
    }
  g_assert_cmpuint (n_broken, >, 0);
  g_assert_cmpuint (n_faults, ==, 2);
  g_assert_cmpuint (scene.breaks->len, ==, 1);
  for (guint i = 0; i < scene.breaks->len; i++)
    {
      const ElectorTimelineBreak *seen = &g_array_index (scene.breaks, ElectorTimelineBreak, i);
      double start = seen->x;

      g_assert_cmpfloat (seen->width, >, 100);
      g_assert_false (seen->promise);
      look (&scene, run, 2 * ELECTOR_SEC, UNTIL / 4); /* it began before the left edge */
      g_assert_cmpfloat (g_array_index (scene.breaks, ElectorTimelineBreak, 0).x, ==, scene.left);
      g_assert_cmpuint (scene.marks->len, >, 0);
      g_assert_cmpfloat (g_array_index (scene.marks, ElectorTimelineMark, 0).x, >=, scene.left);
      g_assert_cmpfloat (start, >, scene.left);
    }
}

/* --- Messages --- */

static gboolean
is_sent (const ElectorRecord *record)
{
  return record->kind == ELECTOR_RECORD_SEND || record->kind == ELECTOR_RECORD_DUPLICATE;
}

static int
compare_sent (gconstpointer a, gconstpointer b)
{
  const ElectorTimelineArrow *one = a, *other = b;

  return (one->sent > other->sent) - (one->sent < other->sent);
}

static guint
count_faint (const Scene *scene)
{
  guint n = 0;

  for (guint i = 0; i < scene->arrows->len; i++)
    n += g_array_index (scene->arrows, ElectorTimelineArrow, i).faint;
  return n;
}

/* Whether a height is that of a node's lane, or within its band. */
static gboolean
is_on_lane (const Scene *scene, double y, ElectorNodeId node)
{
  return fabs (y - elector_timeline_scene_get_y (scene, node)) <= elector_timeline_scene_get_band_height (scene) / 2 + 0.01;
}

/* Every message that can be seen is an arrow, from its sender to where it got. */
static void
test_arrows (void)
{
  for (guint64 seed = 1; seed <= N_SEEDS; seed++)
    {
      g_autoptr (ElectorRun) run = make_run (seed);
      ElectorTrace *trace = elector_run_get_trace (run);
      const ElectorHistory *history = elector_trace_get_history (trace);
      g_auto (Scene) scene = { 0 };
      guint next = 0;

      elector_timeline_scene_init (&scene);
      look (&scene, run, seed * 170 * ELECTOR_MSEC, 400 * ELECTOR_MSEC);
      g_array_sort (scene.arrows, compare_sent);
      if (scene.arrows->len > ELECTOR_TIMELINE_MAX_ARROWS)
        continue;
      for (guint i = 0; i < elector_trace_get_length (trace); i++)
        {
          const ElectorRecord *record = elector_trace_get_record (trace, i);
          guint end;
          ElectorTime until;
          const ElectorTimelineArrow *arrow;

          if (!is_sent (record) || record->time > elector_timeline_scene_get_time (&scene, WIDTH))
            continue;
          end = elector_history_find_end (history, i);
          until = end != ELECTOR_NO_RECORD ? elector_trace_get_record (trace, end)->time
                                              : MIN (record->time + record->b, scene.end);
          if (elector_timeline_scene_get_x (&scene, until) < scene.left)
            continue;
          g_assert_cmpuint (next, <, scene.arrows->len);
          arrow = &g_array_index (scene.arrows, ElectorTimelineArrow, next++);
          g_assert_cmpuint (arrow->sent, ==, i);
          g_assert_cmpfloat (arrow->line.start.x, ==, elector_timeline_scene_get_x (&scene, record->time));
          g_assert_true (is_on_lane (&scene, arrow->line.start.y, record->node));
          if (arrow->end == ELECTOR_NO_RECORD)
            continue;
          g_assert_cmpuint (arrow->end, ==, end);
          g_assert_cmpfloat_with_epsilon (arrow->line.end.x, elector_timeline_scene_get_x (&scene, until), 0.01);
          if (arrow->fate == ELECTOR_TIMELINE_ARRIVED)
            g_assert_true (is_on_lane (&scene, arrow->line.end.y, record->peer));
        }
      g_assert_cmpuint (next, ==, scene.arrows->len);
    }
}

/* A message on a cut link, or to a node that is down, ends just before its receiver. */
static void
test_lost (void)
{
  g_autoptr (ElectorRun) run = make_scenario_run ("[run]\nnodes=3\n[network]\ndelay=40ms\n[faults]\n1=100ms cut 3>2\n"
                                                  "2=300ms crash 1\n", ELECTOR_SEC);
  g_auto (Scene) scene = { 0 };
  guint n_half = 0, n_whole = 0;

  elector_timeline_scene_init (&scene);
  look (&scene, run, 0, ELECTOR_SEC / 2);
  for (guint i = 0; i < scene.arrows->len; i++)
    {
      const ElectorTimelineArrow *arrow = &g_array_index (scene.arrows, ElectorTimelineArrow, i);
      double to_2 = elector_timeline_scene_get_y (&scene, 2), from_3 = elector_timeline_scene_get_y (&scene, 3);

      if (arrow->fate != ELECTOR_TIMELINE_LOST)
        continue;
      if (fabs (arrow->line.end.y - elector_timeline_scene_get_y (&scene, 1)) < ELECTOR_TIMELINE_MESSAGE_SIZE)
        n_whole++;
      else
        {
          g_assert_cmpfloat_with_epsilon (arrow->line.end.y, g_array_index (scene.barriers, ElectorTimelineBarrier, 0).lanes[0] + 9, 2);
          g_assert_true (arrow->line.end.y > to_2 && arrow->line.end.y < from_3);
          n_half++;
        }
    }
  g_assert_cmpuint (n_half, >, 0);
  g_assert_cmpuint (n_whole, >, 0);
}

/* What waited for a paused node is seen to arrive, however long ago it was sent. */
static void
test_late (void)
{
  g_autoptr (ElectorRun) run = make_scenario_run ("[network]\ndelay=40ms\n[faults]\n1=1s pause 2\n2=3s resume 2\n",
                                                  UNTIL);
  ElectorTrace *trace = elector_run_get_trace (run);
  g_auto (Scene) scene = { 0 };
  guint n_late = 0;

  elector_timeline_scene_init (&scene);
  look (&scene, run, 2900 * ELECTOR_MSEC, 200 * ELECTOR_MSEC);
  for (guint i = 0; i < scene.arrows->len; i++)
    {
      const ElectorTimelineArrow *arrow = &g_array_index (scene.arrows, ElectorTimelineArrow, i);

      if (elector_trace_get_record (trace, arrow->sent)->time > 2 * ELECTOR_SEC)
        continue;
      n_late++;
      g_assert_cmpint (elector_trace_get_record (trace, arrow->end)->time, ==, 3 * ELECTOR_SEC);
      g_assert_true (is_on_lane (&scene, arrow->line.end.y, 2));
    }
  g_assert_cmpuint (n_late, >, 2);
}

/* Heartbeats get faint before anything else, and then they are no targets for a click. */
static void
test_faint (void)
{
  g_autoptr (ElectorRun) run = make_scenario_run ("[faults]\n1=10s crash 5\n", 20 * ELECTOR_SEC);
  ElectorTrace *trace = elector_run_get_trace (run);
  const ElectorProtocol *protocol = elector_trace_get_config (trace)->protocol;
  g_auto (Scene) scene = { 0 };
  guint n_sent = 0;

  elector_timeline_scene_init (&scene);
  look (&scene, run, 0, 21 * ELECTOR_SEC);
  for (guint i = 0; i < elector_trace_get_length (trace); i++)
    n_sent += is_sent (elector_trace_get_record (trace, i));
  g_assert_cmpuint (scene.arrows->len, ==, n_sent);
  for (guint i = 0; i < scene.arrows->len; i++)
    {
      const ElectorTimelineArrow *arrow = &g_array_index (scene.arrows, ElectorTimelineArrow, i);
      ElectorPoint middle = elector_segment_get_point (&arrow->line, 0.5);

      g_assert_cmpuint (arrow->faint, ==, protocol->quiet_messages >> arrow->type & 1);
      if (arrow->faint && middle.x > elector_timeline_scene_get_x (&scene, 12 * ELECTOR_SEC))
        g_assert_cmpint (elector_timeline_scene_hit (&scene, middle.x, middle.y).kind, ==, ELECTOR_TIMELINE_HIT_FAINT);
    }
  look (&scene, run, 9700 * ELECTOR_MSEC, ELECTOR_SEC); /* from near, there is room for all */
  g_assert_cmpuint (count_faint (&scene), ==, 0);
  g_assert_cmpuint (scene.arrows->len, >, 0);
}

/* What is drawn does not depend on how much there is: of a large election, at most so many things are seen. */
static void
test_bounded (void)
{
  g_autoptr (ElectorRun) run = make_scenario_run ("[run]\nnodes=200\n[faults]\n1=500ms crash 200\n", 2 * ELECTOR_SEC);
  ElectorTrace *trace = elector_run_get_trace (run);
  g_auto (Scene) scene = { 0 };
  guint n_faint = 0;

  g_assert_cmpuint (elector_trace_get_length (trace), >, ELECTOR_TIMELINE_MAX_RECORDS);
  elector_timeline_scene_init (&scene);
  for (ElectorTime span = 2 * ELECTOR_SEC; span > 10; span /= 3)
    {
      look (&scene, run, 1200 * ELECTOR_MSEC - span / 2, span);
      n_faint += count_faint (&scene);
      g_assert_cmpuint (scene.arrows->len, <=, 3 * ELECTOR_TIMELINE_MAX_FAINT);
    }
  g_assert_cmpuint (n_faint, >, 0);
}

/* --- Timeouts --- */

#define CUT_OFF_HOLDER "[run]\nalgorithm=lease\nnodes=3\n[faults]\n1=5s partition 2|1,3\n"

static const ElectorTimelineTimer *
get_bar (const Scene *scene, guint i)
{
  return &g_array_index (scene->timers, ElectorTimelineTimer, i);
}

static void
frame (Scene *scene, ElectorRun *run, ElectorTime since, const ElectorTimelineChoice *choice)
{
  ElectorTrace *trace = elector_run_get_trace (run);
  const ElectorTimelineChoice to_scale = { .axis = ELECTOR_TIMELINE_TO_SCALE };

  elector_timeline_scene_clear (scene);
  elector_timeline_scene_init_for (scene, trace, (ElectorRange) { since, elector_trace_get_end (trace)->time },
                                   choice != NULL ? choice : &to_scale,
                                   WIDTH);
}

/* Returns the bars like "2:retry 2:renewal". */
static const char *
list_bars (const Scene *scene, ElectorRun *run)
{
  g_autoptr (GString) text = g_string_new (NULL);

  for (guint i = 0; i < scene->timers->len; i++)
    g_string_append_printf (text, "%s%u:%s", i > 0 ? " " : "", get_bar (scene, i)->run.node,
                            elector_trace_get_config (elector_run_get_trace (run))
                              ->protocol->timers.ids[get_bar (scene, i)->run.timer]);
  return g_intern_string (text->str);
}

/* Each bar is a timer that the folded state has running until the bar's end, and is drawn to scale. Each expiry of a
 * timer that is not quiet has a bar. */
static void
test_timers (void)
{
  static const char *const algorithms[] = { "bully", "raft", "ring", "kraft" };
  guint n_bars = 0;

  for (guint64 seed = 1; seed <= N_SEEDS; seed++)
    {
      g_autoptr (ElectorScenario) scenario = run_fixture_make_random_of (algorithms[seed % 4], seed, 3 + seed % 3, UNTIL);
      g_autoptr (ElectorRun) run = elector_run_new (scenario);
      g_autoptr (GArray) runs = NULL;
      ElectorTime since = (ElectorTime) seed * 100 * ELECTOR_MSEC;
      g_auto (Scene) scene = { 0 };
      ElectorState state = { 0 };
      ElectorTrace *trace;
      guint position;

      elector_run_advance (run, UNTIL);
      trace = elector_run_get_trace (run);
      position = elector_trace_get_length (trace);
      elector_state_copy (&state, elector_trace_get_end (trace));
      frame (&scene, run, since, NULL);
      for (guint i = 0; i < scene.timers->len; i++)
        {
          const ElectorTimerRun *bar = &get_bar (&scene, i)->run;

          g_assert_cmpfloat (get_bar (&scene, i)->x, ==, elector_timeline_scene_get_x (&scene, bar->start));
          if (!get_bar (&scene, i)->is_cut)
            g_assert_cmpfloat (get_bar (&scene, i)->right, ==,
                               elector_timeline_scene_get_x (&scene, MAX (bar->due, bar->end)));
          if (bar->end == bar->start)
            continue;
          elector_trace_seek (trace, &state, &position, elector_trace_find_time (trace, bar->end - 1), bar->end - 1);
          g_assert_cmpint (state.nodes[bar->node - 1].started[bar->timer], ==, bar->start);
          g_assert_cmpint (state.nodes[bar->node - 1].deadlines[bar->timer], ==, bar->due);
          n_bars++;
        }
      runs = elector_timeouts_find (trace, since, UNTIL, ELECTOR_NEVER, 0);
      for (guint i = elector_trace_find_time (trace, since); i < elector_trace_get_length (trace); i++)
        {
          const ElectorRecord *record = elector_trace_get_record (trace, i);
          gboolean is_found = record->kind != ELECTOR_RECORD_TIMER || (state.config->protocol->quiet_timers >> record->detail & 1);

          for (guint j = 0; j < runs->len && !is_found; j++)
            {
              const ElectorTimerRun *bar = &g_array_index (runs, ElectorTimerRun, j);

              is_found = bar->node == record->node && bar->timer == record->detail && bar->end == record->time
                         && bar->fate == ELECTOR_TIMER_EXPIRED;
            }
          g_assert_true (is_found);
        }
      elector_state_clear (&state);
    }
  g_assert_cmpuint (n_bars, >=, 4 * N_SEEDS);
}

/* All four followers race, and only the winner's timer expires. */
static void
test_race (void)
{
  g_autoptr (ElectorRun) run = make_scenario_run ("[run]\nalgorithm=raft\nseed=1\n[faults]\n1=1.2s crash 5\n", UNTIL);
  const ElectorState *end = elector_trace_get_end (elector_run_get_trace (run));
  g_auto (Scene) scene = { 0 };

  frame (&scene, run, ELECTOR_SEC, NULL);
  g_assert_cmpuint (scene.timers->len, ==, 4);
  for (guint i = 0; i < scene.timers->len; i++)
    {
      const ElectorTimelineTimer *bar = get_bar (&scene, i);
      ElectorTimelineHit hit =
        elector_timeline_scene_hit (&scene, bar->x + 100, elector_timeline_scene_get_timer_y (&scene, bar));

      g_assert_cmpint (bar->run.fate == ELECTOR_TIMER_EXPIRED, ==,
                       end->nodes[bar->run.node - 1].status.role == ELECTOR_ROLE_LEADER);
      g_assert_cmpint (hit.kind, ==, ELECTOR_TIMELINE_HIT_TIMER);
      g_assert_cmpuint (hit.index, ==, i);
    }
}

static void
test_margin (void)
{
  g_autoptr (ElectorRun) run = make_scenario_run (CUT_OFF_HOLDER, 28 * ELECTOR_SEC);
  g_autoptr (ElectorRun) slow = make_scenario_run (CUT_OFF_HOLDER "2=5s clock 2 50%\n", 34 * ELECTOR_SEC);
  g_autofree char *gap = NULL, *overlap = NULL;
  g_auto (Scene) scene = { 0 };

  frame (&scene, run, ELECTOR_SEC, NULL);
  g_assert_cmpstr (list_bars (&scene, run), ==, "2:retry 3:lease 2:renewal 3:retry");
  gap = elector_timeline_scene_describe (&scene, elector_trace_get_history (elector_run_get_trace (run)));
  g_assert_nonnull (strstr (gap, ", for 4.0 s."));
  g_assert_nonnull (strstr (gap, "Node 2: the renewal timer of 10 s starts at"));
  g_assert_nonnull (strstr (gap, "a margin of 3.1 s."));
  frame (&scene, slow, ELECTOR_SEC, NULL);
  overlap = elector_timeline_scene_describe (&scene, elector_trace_get_history (elector_run_get_trace (slow)));
  g_assert_true (g_str_has_prefix (overlap, "2 nodes are in charge at once"));
  g_assert_nonnull (strstr (overlap, "the renewal timer of 20 s"));
  g_assert_null (strstr (overlap, "margin"));
}

static void
test_choice (void)
{
  g_autoptr (ElectorRun) run = make_scenario_run (CUT_OFF_HOLDER, 28 * ELECTOR_SEC);
  const ElectorProtocol *protocol = elector_trace_get_config (elector_run_get_trace (run))->protocol;
  ElectorTimelineChoice choice = { .hides_messages = TRUE };
  g_auto (Scene) scene = { 0 };

  g_assert_true (elector_timeline_choice_parse_timers (&choice, "Lease, renewal", protocol, NULL));
  frame (&scene, run, ELECTOR_SEC, &choice);
  g_assert_cmpuint (scene.arrows->len, ==, 0);
  g_assert_cmpstr (list_bars (&scene, run), ==, "3:lease 2:renewal");
  choice.nodes = 1 << 2;
  frame (&scene, run, ELECTOR_SEC, &choice);
  g_assert_cmpstr (list_bars (&scene, run), ==, "3:lease");
  g_assert_true (elector_timeline_choice_parse_timers (&choice, "none", protocol, NULL));
  frame (&scene, run, ELECTOR_SEC, &choice);
  g_assert_cmpuint (scene.timers->len, ==, 0);
  g_assert_false (elector_timeline_choice_parse_timers (&choice, "lease,", protocol, NULL));
  g_assert_false (elector_timeline_choice_parse_timers (&choice, "", protocol, NULL));
}

/* --- Hits --- */

static void
test_hit (void)
{
  g_autoptr (ElectorRun) run = make_scenario_run ("[network]\ndelay=40ms\n[faults]\n1=300ms crash 1\n", ELECTOR_SEC);
  g_auto (Scene) scene = { 0 };
  ElectorTimelineHit hit;

  elector_timeline_scene_init (&scene);
  look (&scene, run, 0, ELECTOR_SEC / 2);
  for (guint i = 0; i < scene.arrows->len; i++)
    {
      const ElectorTimelineArrow *arrow = &g_array_index (scene.arrows, ElectorTimelineArrow, i);
      ElectorPoint early = elector_segment_get_point (&arrow->line, 0.4);
      ElectorPoint late = elector_segment_get_point (&arrow->line, 0.9);

      if (arrow->end == ELECTOR_NO_RECORD)
        continue;
      hit = elector_timeline_scene_hit (&scene, early.x, early.y);
      g_assert_cmpint (hit.kind, ==, ELECTOR_TIMELINE_HIT_ARROW);
      g_assert_cmpuint (hit.index, ==, i);
      g_assert_cmpuint (hit.position, ==, arrow->sent);
      hit = elector_timeline_scene_hit (&scene, late.x, late.y);
      g_assert_cmpuint (hit.index, ==, i);
      g_assert_cmpuint (hit.position, ==, arrow->end);
    }
  hit = elector_timeline_scene_hit (&scene, elector_timeline_scene_get_x (&scene, 300 * ELECTOR_MSEC) + 3,
                                    ELECTOR_TIMELINE_RULER_HEIGHT + 4);
  g_assert_cmpint (hit.kind, ==, ELECTOR_TIMELINE_HIT_MARK);
  g_assert_cmpint (elector_trace_get_record (elector_run_get_trace (run), hit.position)->kind, ==,
                   ELECTOR_RECORD_CRASH);
  hit = elector_timeline_scene_hit (&scene, scene.left + 60,
                                    ELECTOR_TIMELINE_RULER_HEIGHT + ELECTOR_TIMELINE_MARKS_HEIGHT + 5);
  g_assert_cmpint (hit.kind, ==, ELECTOR_TIMELINE_HIT_REIGN);
  g_assert_cmpint (elector_timeline_scene_hit (&scene, 300, 5).kind, ==, ELECTOR_TIMELINE_HIT_NOTHING);
  g_assert_cmpint (elector_timeline_scene_hit (&scene, 300, HEIGHT + 5).kind, ==, ELECTOR_TIMELINE_HIT_NOTHING);
}

/* A node that an error has stopped is told apart from one that has crashed. */
static void
test_failed (void)
{
  g_autoptr (ElectorScenario) scenario = run_fixture_make ("[run]\nnodes=2\n");
  g_autoptr (ElectorTrace) trace =
    elector_trace_new (elector_scenario_get_config (scenario), elector_scenario_get_network (scenario));
  g_auto (Scene) scene = { 0 };
  guint n_crashed = 0;

  elector_trace_append (trace, &(ElectorRecord) { .time = ELECTOR_SEC, .kind = ELECTOR_RECORD_CRASH, .node = 1 });
  elector_trace_append (trace, &(ElectorRecord) { .time = ELECTOR_SEC, .kind = ELECTOR_RECORD_CRASH, .node = 2,
                                                  .code = ELECTOR_RECORD_FAILED });
  elector_trace_advance (trace, UNTIL);
  elector_timeline_scene_init (&scene);
  elector_timeline_scene_set_size (&scene, 2, WIDTH, HEIGHT);
  scene.end = UNTIL;
  elector_timeline_scene_show (&scene, 0, UNTIL);
  elector_timeline_scene_update (&scene, elector_trace_get_history (trace));
  for (guint i = 0; i < scene.bands->len; i++)
    {
      const ElectorTimelineBand *band = &g_array_index (scene.bands, ElectorTimelineBand, i);
      ElectorTimelineHit hit = { .kind = ELECTOR_TIMELINE_HIT_ROW, .index = band->row };
      g_autofree char *text =
        elector_timeline_hit_format (&hit, &scene, elector_trace_get_history (trace), band->x + band->width / 2);

      g_assert_cmpint (band->failed, ==, band->row == 1 && band->state == ELECTOR_TIMELINE_CRASHED);
      if (band->state != ELECTOR_TIMELINE_CRASHED)
        continue;
      g_assert_true (g_str_has_suffix (text, band->failed ? "Stopped by an error" : "Down"));
      n_crashed++;
    }
  g_assert_cmpuint (n_crashed, ==, 2);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/timeline-scene/mapping", test_mapping);
  g_test_add_func ("/timeline-scene/zoom", test_zoom);
  g_test_add_func ("/timeline-scene/pan", test_pan);
  g_test_add_func ("/timeline-scene/reveal", test_reveal);
  g_test_add_func ("/timeline-scene/ticks", test_ticks);
  g_test_add_func ("/timeline-scene/rows", test_rows);
  g_test_add_func ("/timeline-scene/bands", test_bands);
  g_test_add_func ("/timeline-scene/failed", test_failed);
  g_test_add_func ("/timeline-scene/terms", test_terms);
  g_test_add_func ("/timeline-scene/reigns", test_reigns);
  g_test_add_func ("/timeline-scene/squeezed", test_squeezed);
  g_test_add_func ("/timeline-scene/breaks", test_breaks);
  g_test_add_func ("/timeline-scene/arrows", test_arrows);
  g_test_add_func ("/timeline-scene/lost", test_lost);
  g_test_add_func ("/timeline-scene/late", test_late);
  g_test_add_func ("/timeline-scene/faint", test_faint);
  g_test_add_func ("/timeline-scene/bounded", test_bounded);
  g_test_add_func ("/timeline-scene/timers", test_timers);
  g_test_add_func ("/timeline-scene/race", test_race);
  g_test_add_func ("/timeline-scene/margin", test_margin);
  g_test_add_func ("/timeline-scene/choice", test_choice);
  g_test_add_func ("/timeline-scene/hit", test_hit);
  return g_test_run ();
}
