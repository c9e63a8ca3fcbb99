/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What the diagram tells, on both axes. The oracles read the records of the trace, and not the story. */

#include "core/node-ids.h"
#include "protocols/bully.h"
#include "protocols/registry.h"
#include "run-fixture.h"
#include "run/elector-library.h"
#include "scene/paper.h"
#include "scene/timeline-scene.h"
#include "script/shipped/shipped.h"
#include "size.h"

#include <math.h>

#define UNTIL (6 * ELECTOR_SEC)
#define WIDTH 2600
#define HEIGHT 330
#define N_FRAMES 12

typedef ElectorTimelineScene Scene;
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (Scene, elector_timeline_scene_clear)

#define ITEM(array, type, i) (&g_array_index ((array), ElectorTimeline##type, (i)))

typedef struct
{
  ElectorPen pen;
  GArray *boxes; /* of the ink of each text */
  GPtrArray *texts;
} Canvas;

static Canvas canvas;

static void
note_text (ElectorPen *pen, PangoLayout *layout, ElectorColor color, double alpha, double x, double y)
{
  PangoRectangle ink;

  pango_layout_get_pixel_extents (layout, &ink, NULL);
  g_array_append_vals (canvas.boxes, &(ElectorBox) { x + ink.x + 0.5, y + ink.y + 1, ink.width - 1, ink.height - 2 },
                       1);
  g_ptr_array_add (canvas.texts, g_strdup (pango_layout_get_text (layout)));
}

/* By event, a duration without a name stands only in the row of the leaders, on the line that it measures. */
static void
assert_no_bare_durations (const Scene *scene)
{
  for (guint i = 0; i < canvas.texts->len && scene->by_event; i++)
    {
      const char *text = canvas.texts->pdata[i];
      const char *unit = text + strspn (text, "0123456789.");
      double y = g_array_index (canvas.boxes, ElectorBox, i).y;

      if ((g_str_equal (unit, " s") || g_str_equal (unit, " ms"))
          && (y < scene->marks_bottom || y > scene->reigns_bottom))
        g_error ("“%s” does not say what it measures", text);
    }
}

/* Paints a scene, and returns its labels. No two texts may overlap. */
static GArray *
paint (const Scene *scene, ElectorTrace *trace)
{
  GArray *labels = elector_timeline_place_labels (&canvas.pen, scene, elector_trace_get_config (trace));

  g_array_set_size (canvas.boxes, 0);
  g_ptr_array_set_size (canvas.texts, 0);
  elector_timeline_paint (&canvas.pen, scene, elector_trace_get_config (trace), labels);
  assert_no_bare_durations (scene);
  for (guint i = 0; i < canvas.boxes->len; i++)
    for (guint j = 0; j < i; j++)
      {
        const ElectorBox *one = &g_array_index (canvas.boxes, ElectorBox, i);
        const ElectorBox *other = &g_array_index (canvas.boxes, ElectorBox, j);

        if (one->x < other->x + other->width && other->x < one->x + one->width && one->y < other->y + other->height
            && other->y < one->y + one->height)
          g_error ("“%s” overlaps “%s” at %.0f, %.0f", (char *) canvas.texts->pdata[i], (char *) canvas.texts->pdata[j],
                   one->x, one->y);
      }
  return labels;
}

static guint
count_texts (const char *pattern)
{
  guint n = 0;

  for (guint i = 0; i < canvas.texts->len; i++)
    n += g_pattern_match_simple (pattern, canvas.texts->pdata[i]);
  return n;
}

/* Looks at the beginning of a run by event, as the window does. */
static void
watch (Scene *scene, ElectorTrace *trace)
{
  elector_timeline_scene_init (scene);
  scene->choice.axis = ELECTOR_TIMELINE_BY_EVENT;
  elector_timeline_scene_choose_axis (scene, trace);
  elector_timeline_scene_set_size (scene, elector_trace_get_config (trace)->n_nodes, WIDTH, HEIGHT);
  scene->usec_per_pixel = ELECTOR_STORY_STEP / ELECTOR_TIMELINE_STEP_WIDTH;
  elector_timeline_scene_update (scene, elector_trace_get_history (trace));
}

/* --- Random runs --- */

static void
check_arrows (const Scene *scene, ElectorTrace *trace)
{
  double reach = elector_timeline_scene_get_band_height (scene) / 2 + 2.01;

  for (guint i = 0; i < scene->arrows->len; i++)
    {
      const ElectorTimelineArrow *arrow = ITEM (scene->arrows, Arrow, i);
      const ElectorRecord *sent = elector_trace_get_record (trace, arrow->sent);
      double from = elector_timeline_scene_get_y (scene, sent->node);
      double to = elector_timeline_scene_get_y (scene, sent->peer);

      g_assert_true (sent->kind == ELECTOR_RECORD_SEND || sent->kind == ELECTOR_RECORD_DUPLICATE);
      g_assert_cmpfloat_with_epsilon (arrow->line.start.y, from, reach);
      if (arrow->end == ELECTOR_NO_RECORD)
        continue;
      g_assert_cmpuint (elector_trace_get_record (trace, arrow->end)->cause, ==, arrow->sent);
      g_assert_cmpint (arrow->fate == ELECTOR_TIMELINE_ARRIVED, ==,
                       elector_trace_get_record (trace, arrow->end)->kind == ELECTOR_RECORD_DELIVER);
      if (arrow->fate == ELECTOR_TIMELINE_ARRIVED || from == to)
        g_assert_cmpfloat_with_epsilon (arrow->line.end.y, to, reach);
      else
        g_assert_cmpfloat ((arrow->line.end.y - from) * (arrow->line.end.y - to), <, 0);
    }
}

/* By event, each end of a message has an x of its own, in the order of the trace. */
static void
check_order (const Scene *scene)
{
  for (guint i = 0; i < scene->arrows->len; i++)
    for (guint j = 0; j < scene->arrows->len; j++)
      {
        const ElectorTimelineArrow *one = ITEM (scene->arrows, Arrow, i);
        const ElectorTimelineArrow *other = ITEM (scene->arrows, Arrow, j);

        if (one->sent < other->sent)
          g_assert_cmpfloat (one->line.start.x, <=, other->line.start.x);
        if (one->end < other->sent)
          g_assert_cmpfloat (one->line.end.x, <=, other->line.start.x);
        if (other->end != ELECTOR_NO_RECORD && one->sent < other->end)
          g_assert_cmpfloat (one->line.start.x, <, other->line.end.x);
        if (other->end != ELECTOR_NO_RECORD && one->end < other->end)
          g_assert_cmpfloat (one->line.end.x, <, other->line.end.x);
      }
}

/* Returns the x of what shows the event that begins at a position, or -1. */
static double
find_cause (const Scene *scene, guint head)
{
  for (guint i = 0; i < scene->arrows->len; i++)
    if (ITEM (scene->arrows, Arrow, i)->end == head && !ITEM (scene->arrows, Arrow, i)->faint)
      return ITEM (scene->arrows, Arrow, i)->line.end.x;
  for (guint i = 0; i < scene->timers->len; i++)
    if (ITEM (scene->timers, Timer, i)->position == head)
      return ITEM (scene->timers, Timer, i)->x;
  for (guint i = 0; i < scene->marks->len; i++)
    if (ITEM (scene->marks, Mark, i)->position == head)
      return ITEM (scene->marks, Mark, i)->x;
  for (guint i = 0; i < scene->writes->len; i++)
    if (ITEM (scene->writes, Write, i)->write.position == head)
      return ITEM (scene->writes, Write, i)->x;
  for (guint i = 0; i < scene->bars->len; i++)
    if (ITEM (scene->bars, Bar, i)->operation.sent == head)
      return ITEM (scene->bars, Bar, i)->x;
  return -1;
}

/* Each change of role after the boot has its cause drawn, where the node's band changes. Returns their number. */
static guint
check_causes (const Scene *scene, ElectorTrace *trace)
{
  g_autofree guint8 *roles = g_new0 (guint8, scene->n_nodes + 1);
  ElectorTime stop = elector_timeline_scene_get_time (scene, scene->width - 2);
  guint head = 0;
  guint n = 0;

  for (guint i = 0; i < elector_trace_get_length (trace) && elector_trace_get_record (trace, i)->time < stop; i++)
    {
      const ElectorRecord *record = elector_trace_get_record (trace, i);
      gboolean has_border = FALSE;

      head = elector_record_is_head (record) ? i : head;
      if (record->kind == ELECTOR_RECORD_CRASH)
        roles[record->node] = ELECTOR_ROLE_FOLLOWER;
      if (record->kind != ELECTOR_RECORD_ROLE)
        continue;
      for (guint k = 0; k < scene->bands->len; k++)
        has_border |= ITEM (scene->bands, Band, k)->node == record->node
                      && fabs (ITEM (scene->bands, Band, k)->x - find_cause (scene, head)) <= 1;
      if (roles[record->node] != record->detail && elector_trace_get_record (trace, head)->kind != ELECTOR_RECORD_BOOT)
        {
          g_assert_cmpfloat (find_cause (scene, head), >, 0);
          n += has_border;
        }
      roles[record->node] = record->detail;
    }
  return n;
}

static gboolean
has_label (const GArray *labels, const ElectorTimelineLabel *wanted)
{
  for (guint i = 0; i < labels->len; i++)
    if (g_str_equal (ITEM (labels, Label, i)->text, wanted->text)
        && fabs (ITEM (labels, Label, i)->box.x - wanted->box.x) + fabs (ITEM (labels, Label, i)->box.y - wanted->box.y)
               < 0.01)
      return TRUE;
  return FALSE;
}

/* All that had ended is where it was. The count of lost writes may have grown. */
static void
check_still (const Scene *before, const GArray *old_labels, const Scene *after, const GArray *labels)
{
  for (guint i = 0; i < before->arrows->len; i++)
    if (ITEM (before->arrows, Arrow, i)->end != ELECTOR_NO_RECORD)
      g_assert_cmpmem (&ITEM (before->arrows, Arrow, i)->line, sizeof (ElectorSegment),
                       &ITEM (after->arrows, Arrow, i)->line, sizeof (ElectorSegment));
  for (guint i = 0; i < before->timers->len; i++)
    g_assert_cmpfloat (ITEM (before->timers, Timer, i)->x, ==, ITEM (after->timers, Timer, i)->x);
  for (guint i = 0; i < before->marks->len; i++)
    g_assert_cmpfloat (ITEM (before->marks, Mark, i)->x, ==, ITEM (after->marks, Mark, i)->x);
  for (guint i = 0; i < old_labels->len; i++)
    if (ITEM (old_labels, Label, i)->position != ELECTOR_NO_RECORD
        && strstr (ITEM (old_labels, Label, i)->text, "lost") == NULL
        && !has_label (labels, ITEM (old_labels, Label, i)))
      g_error ("“%s” has moved", ITEM (old_labels, Label, i)->text);
  g_assert_cmpint (after->end, >=, before->end);
}

static gboolean
has_partition (ElectorTrace *trace)
{
  for (guint i = 0; i < elector_trace_get_length (trace); i++)
    if (elector_trace_get_record (trace, i)->kind == ELECTOR_RECORD_PARTITION
        && elector_trace_get_record (trace, i)->a > 1)
      return TRUE;
  return FALSE;
}

static guint
check_growing (ElectorRun *run)
{
  ElectorTrace *trace = elector_run_get_trace (run);
  g_auto (Scene) before = { 0 };
  g_autoptr (GArray) old_labels = NULL;
  gboolean was_partitioned = FALSE;

  for (guint frame = 1; frame <= N_FRAMES; frame++)
    {
      GArray *labels = NULL;
      Scene scene;

      elector_run_advance (run, UNTIL * frame / N_FRAMES);
      watch (&scene, trace);
      labels = paint (&scene, trace);
      if (old_labels != NULL && was_partitioned == has_partition (trace) && before.has_client == scene.has_client)
        check_still (&before, old_labels, &scene, labels);
      was_partitioned = has_partition (trace);
      elector_timeline_scene_clear (&before);
      g_clear_pointer (&old_labels, g_array_unref);
      before = scene;
      old_labels = labels;
    }
  check_arrows (&before, trace);
  check_order (&before);
  return check_causes (&before, trace);
}

/* --- What the labels claim --- */

static struct
{
  guint outcomes, unconfirmed, timeouts, spans, overlaps, faults, pauses;
} n_checked;

/* Reads "41 ms" or "2.3 s", and checks it against a duration to the precision that it is written with. */
static void
assert_length (const char *text, ElectorTime duration)
{
  char *unit = NULL;
  double number = g_ascii_strtod (text, &unit);
  double scale = g_str_equal (unit, " ms") ? ELECTOR_MSEC : ELECTOR_SEC;
  const char *point = strchr (text, '.');
  double precision = point != NULL ? pow (10, (double) (point + 1 - unit)) : scale == ELECTOR_SEC ? 0.01 : 1;

  g_assert_cmpfloat_with_epsilon (number, (double) duration / scale, precision * 0.501);
}

/* A write that has entered a log may be committed later, so only one that has not is ever rejected. */
static void
check_write (const char *text, ElectorTrace *trace)
{
  char *outcome = NULL;
  guint64 number = g_ascii_strtoull (strpbrk (text, "0123456789"), &outcome, 10);
  guint write_message = elector_trace_get_config (trace)->protocol->write_message;
  gboolean is_logged = FALSE, is_accepted = FALSE, is_refused = FALSE, is_its_event = FALSE, is_any_lost = FALSE;

  for (guint i = 0; i < elector_trace_get_length (trace); i++)
    {
      const ElectorRecord *record = elector_trace_get_record (trace, i);

      if (elector_record_is_head (record))
        is_its_event = (record->kind == ELECTOR_RECORD_WRITE && record->a == number)
                       || (record->kind == ELECTOR_RECORD_DELIVER && write_message != 0
                           && record->detail == write_message && record->c == number);
      is_logged |= is_its_event && record->kind == ELECTOR_RECORD_LOG;
      is_accepted |= record->kind == ELECTOR_RECORD_ACCEPT && record->a == number;
      is_refused |= record->kind == ELECTOR_RECORD_REFUSE && record->a == number;
      is_any_lost |= record->kind == ELECTOR_RECORD_VERDICT && record->detail == ELECTOR_PROPERTY_WRITES;
    }
  if (g_str_equal (outcome, " lost"))
    g_assert_true (is_accepted && is_any_lost);
  else if (g_str_equal (outcome, " committed after all"))
    g_assert_true (is_logged); /* A paused leader may still confirm it. The test operations checks the logs. */
  else if (g_str_equal (outcome, " discarded"))
    g_assert_true (is_logged && !is_accepted);
  else if (*outcome != '\0')
    g_assert_cmpstr (outcome, ==,
                     is_accepted   ? " accepted"
                     : !is_refused ? ""
                     : is_logged   ? " not confirmed"
                                   : " rejected");
  n_checked.outcomes += *outcome != '\0';
  n_checked.unconfirmed += g_str_equal (outcome, " not confirmed");
}

/* A timeout lasts from when it was set. A session of Kafka lasts its default, from the broker's last heartbeat. */
static void
check_timeout (const char *length, ElectorTrace *trace, guint position)
{
  const ElectorRecord *expiry = elector_trace_get_record (trace, position);
  const ElectorRecord *set = NULL;
  const char *name = elector_trace_get_config (trace)->protocol->timers.ids[expiry->detail];

  do
    set = elector_trace_get_record (trace, --position);
  while (set->kind != ELECTOR_RECORD_SET_TIMER || set->node != expiry->node || set->detail != expiry->detail);
  assert_length (length, g_ascii_strcasecmp (name, "session") == 0 ? 9 * ELECTOR_SEC : set->a);
  g_assert_cmpint (expiry->time, >=, set->time + set->a);
  n_checked.timeouts++;
}

/* Counts the nodes with the role of leader in some condition, after all that happens at a time. */
static guint
count_leaders (ElectorTrace *trace, ElectorTime time, ElectorCondition condition)
{
  ElectorStatus nodes[8] = { 0 };
  guint n = 0;

  for (guint i = 0; i < elector_trace_get_length (trace) && elector_trace_get_record (trace, i)->time <= time; i++)
    elector_status_fold (&nodes[elector_trace_get_record (trace, i)->node], elector_trace_get_record (trace, i));
  for (guint i = 1; i < G_N_ELEMENTS (nodes); i++)
    n += nodes[i].role == ELECTOR_ROLE_LEADER && nodes[i].condition == condition;
  return n;
}

static void
check_overlap (const char *length, ElectorTrace *trace, guint position)
{
  ElectorTime start = elector_trace_get_record (trace, position)->time;

  while (elector_trace_get_record (trace, position)->kind == ELECTOR_RECORD_STEP
         || count_leaders (trace, elector_trace_get_record (trace, position)->time, ELECTOR_CONDITION_UP) > 1)
    position++;
  assert_length (length, elector_trace_get_record (trace, position)->time - start);
  n_checked.overlaps++;
}

/* The line of a violation lies only where its own property is violated, and a pause only where a leader is paused. */
static void
check_spans (const Scene *scene, ElectorTrace *trace)
{
  for (guint i = 0; i < scene->breaks->len; i++)
    {
      const ElectorTimelineBreak *line = ITEM (scene->breaks, Break, i);
      ElectorTime first = elector_timeline_scene_get_time (scene, line->x);
      ElectorTime last = elector_timeline_scene_get_time (scene, line->x + line->width);

      for (ElectorTime time = first + 1; time < last - 1 && line->width > 1; time += 97 * ELECTOR_MSEC)
        {
          ElectorState state = { 0 };
          guint position = G_MAXUINT;

          elector_trace_seek (trace, &state, &position, elector_trace_find_time (trace, time), time);
          g_assert_cmpint (state.judge.findings[line->property].verdict, >=, ELECTOR_VERDICT_BROKEN);
          if (line->property == ELECTOR_PROPERTY_SINGLE_LEADER)
            g_assert_cmpuint (count_leaders (trace, time, ELECTOR_CONDITION_UP)
                                  + count_leaders (trace, time, ELECTOR_CONDITION_PAUSED),
                              >, 1);
          elector_state_clear (&state);
          n_checked.spans++;
        }
    }
  for (guint i = 0; i < scene->reigns->len && !scene->by_event; i++)
    {
      const ElectorTimelineReign *gap = ITEM (scene->reigns, Reign, i);
      g_autofree char *text = elector_timeline_reign_format (gap, elector_trace_get_config (trace));
      ElectorTime end = elector_timeline_scene_get_time (scene, gap->x + gap->width - 2);

      if (strstr (text, "paused") == NULL || gap->width < 4)
        continue;
      g_assert_cmpuint (count_leaders (trace, end, ELECTOR_CONDITION_PAUSED), >, 0);
      n_checked.pauses++;
    }
}

/* Draws a whole run, and checks each label against the trace. */
static void
check_claims (Scene *scene, ElectorTrace *trace, ElectorTimelineAxis axis)
{
  g_autoptr (GArray) labels = NULL;
  guint n = 0;
  const ElectorStoryStep *steps = elector_story_get_steps (elector_story_get (trace, TRUE), &n);

  elector_timeline_scene_clear (scene);
  elector_timeline_scene_init_for (
      scene, trace, (ElectorRange) { 0, elector_trace_get_end (trace)->time },
      &(ElectorTimelineChoice) { .axis = axis },
      200 + ELECTOR_TIMELINE_STEP_WIDTH * (double) steps[n - 1].place / ELECTOR_STORY_STEP);
  labels = paint (scene, trace);
  check_spans (scene, trace);
  for (guint i = 0; i < labels->len; i++)
    {
      const ElectorTimelineLabel *label = ITEM (labels, Label, i);
      const char *dot = strstr (label->text, " · ");
      const char *length = dot != NULL ? dot + strlen (" · ") : label->text;

      if (label->position == ELECTOR_NO_RECORD)
        continue;
      if (g_str_has_prefix (label->text, "Write "))
        check_write (label->text, trace);
      else if (label->kind == ELECTOR_TIMELINE_LABEL_TIMER && g_ascii_isdigit (*length))
        check_timeout (length, trace, label->position);
      else if (strstr (label->text, "leaders at once · ") != NULL)
        check_overlap (length, trace, label->position);
      else if (label->kind == ELECTOR_TIMELINE_LABEL_FAULT && g_pattern_match_simple ("* at * s", label->text))
        {
          assert_length (g_strrstr (label->text, " at ") + 4,
                         elector_trace_get_record (trace, label->position)->time / ELECTOR_MSEC * ELECTOR_MSEC);
          n_checked.faults++;
        }
    }
  /* Only the names of the lanes are bare ids, and no word is cut down to a letter. */
  g_assert_cmpuint (count_texts ("?"), <=, scene->n_nodes);
}

static ElectorRun *
draw (Scene *scene, const char *text, ElectorTimelineAxis axis)
{
  g_autoptr (ElectorScenario) scenario = run_fixture_make (text);
  ElectorRun *run = elector_run_new (scenario);

  elector_run_advance (run, elector_scenario_get_until (scenario));
  check_claims (scene, elector_run_get_trace (run), axis);
  return run;
}

/* Each fault closely follows a write, so that all outcomes occur. */
static void
test_claims (void)
{
  static const char *const ids[] = { "bully", "ring", "raft", "kraft", "lease", "kafka-partition" };
  static const char *const faults[] = { "crash leader", "pause leader", "isolate leader", "crash follower",
                                        "cut leader-follower" };

  for (guint seed = 0; seed < G_N_ELEMENTS (ids) * MAX (elector_test_scale (60), 4); seed++)
    {
      g_autoptr (GRand) random = g_rand_new_with_seed (seed);
      g_autoptr (GString) text = g_string_new (NULL);
      g_autoptr (ElectorRun) run = NULL;
      g_auto (Scene) scene = { 0 };
      int unit = seed % G_N_ELEMENTS (ids) < 4 ? 2000 : 12000;

      g_string_printf (text, "[run]\nalgorithm=%s\nnodes=%d\nseed=%u\nuntil=%dms\n[faults]\n",
                       ids[seed % G_N_ELEMENTS (ids)], g_rand_int_range (random, 4, 6), seed + 1, 5 * unit);
      for (int i = 1; i <= 3; i++)
        {
          g_string_append_printf (text, "%d=%dms write %s\n", 2 * i - 1, i * unit,
                                  g_rand_boolean (random) ? "leader" : "3");
          g_string_append_printf (text, "%d=%dms ", 2 * i, i * unit + g_rand_int_range (random, 1, 200));
          g_string_append (text, faults[g_rand_int_range (random, 0, G_N_ELEMENTS (faults))]);
          g_string_append_printf (text, " for %dms\n", g_rand_int_range (random, unit / 2, 2 * unit));
        }
      g_test_message ("%s", text->str);
      run = draw (&scene, text->str, ELECTOR_TIMELINE_BY_EVENT);
      check_claims (&scene, elector_run_get_trace (run), ELECTOR_TIMELINE_TO_SCALE);
    }
  g_test_message ("Checked: %u outcomes, %u timeouts, %u points of spans, %u overlaps, %u faults, %u pauses",
                  n_checked.outcomes, n_checked.timeouts, n_checked.spans, n_checked.overlaps, n_checked.faults,
                  n_checked.pauses);
  g_assert_true (n_checked.unconfirmed > 0 && n_checked.timeouts > 0 && n_checked.spans > 0 && n_checked.overlaps > 0
                 && n_checked.faults > 0 && n_checked.pauses > 0);
}

static void
test_words (void)
{
  static const char raft[] =
      "raft\nnodes=3\nuntil=5s\n[faults]\n1=2s write leader\n2=2.075s crash leader\n3=4s write leader\n";
  static const char kafka[] =
      "kafka-partition\nnodes=4\nuntil=14s\n[faults]\n1=1s write leader\n2=2s crash follower for 8s\n3=6s crash leader\n";
  static const struct
  {
    const char *run;
    const char *shown[4];
    const char *absent;
    ElectorTimelineAxis axis;
  } cases[] = {
    { raft,
      { "write x = 1 at node 2, not confirmed", "write x = 2 at node ?", "Node 2 crashes at 2.075 s",
        "AppendEntriesReply" },
      "*rejected" },
    { "bully\nuntil=8s\n[faults]\n1=1s crash 5 for 2s\n",
      { "Two leaders at once · 41 ms", "Node 5 crashes at 1 s" },
      "*000 s" },
    { "bully\nuntil=7s\n[faults]\n1=2s partition 1,2,3|4,5\n2=5s heal\n",
      { "Two leaders at once · 2.5 s", "wait 1.7 s", "wait 621 ms" },
      "1.7 s" },
    { kafka, { "session timeout · 9 s", "Metadata (leader 4)", "*write 1*", "FetchRequest" }, "*4.0? s" },
    { kafka, { "session timer" }, "*4.0? s", ELECTOR_TIMELINE_TO_SCALE },
    { "lease\nseed=2\nuntil=9s\n[faults]\n1=2s pause leader for 4s\n", { "Holder paused · 4.0 s" }, "No holder · 4*" },
    { "lease\nseed=2\nuntil=9s\n[faults]\n1=2s pause 4\n2=4s crash 4\n", { "No active holder" }, "Holder paused*" },
    { "lease\nseed=2\nuntil=30s\n[faults]\n1=2s pause leader\n", { "No active holder · *" }, "Holder paused*" },
    { "ring\nuntil=1s\n[rules]\nrepair-ring=true\n", { "id 5" }, "*timeout*" },
    { "zookeeper\nnodes=3\nuntil=1s\n", { "vote for 3*" }, "NOTIFICATION ?*" },
  };

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autofree char *text = g_strconcat ("[run]\nalgorithm=", cases[i].run, NULL);
      g_auto (Scene) scene = { 0 };
      ElectorRun *run = draw (&scene, text, cases[i].axis);

      for (guint k = 0; k < G_N_ELEMENTS (cases[i].shown) && cases[i].shown[k] != NULL; k++)
        if (count_texts (cases[i].shown[k]) == 0)
          g_error ("“%s” is missing", cases[i].shown[k]);
      g_assert_cmpuint (count_texts (cases[i].absent), ==, 0);
      g_assert_cmpuint (scene.breaks->len, ==, count_texts ("Two leaders*") + count_texts ("The nodes disagree*"));
      g_object_unref (run);
    }
}

/* A ring keeps its order through a partition, and a cut link reaches across the lanes between its own. */
static void
test_lanes (void)
{
  static const guint ids[] = { 7, 3, 12, 5, 9 };
  g_auto (Scene) scene = { 0 };
  g_autoptr (ElectorRun) run = draw (
      &scene,
      "[run]\nalgorithm=ring\nnodes=5\nids=7,3,12,5,9\nuntil=3s\n[faults]\n1=1s cut 9-3\n2=2s partition 7,12|3,5,9\n",
      ELECTOR_TIMELINE_BY_EVENT);
  const ElectorConfig *config = elector_trace_get_config (elector_run_get_trace (run));

  for (guint i = 0; i < G_N_ELEMENTS (ids); i++)
    g_assert_cmpuint (elector_config_get_id (config, elector_timeline_scene_get_node (&scene, i)), ==, ids[i]);
  g_assert_cmpfloat (ITEM (scene.barriers, Barrier, 0)->lanes[0], ==, elector_timeline_scene_get_row_y (&scene, 1));
  g_assert_cmpfloat (ITEM (scene.barriers, Barrier, 0)->lanes[1], ==, elector_timeline_scene_get_row_y (&scene, 4));
}

/* --- Finished pictures --- */

static void
check_pictures (ElectorTrace *trace)
{
  Scene rows[ELECTOR_TIMELINE_MAX_WRAPS + 1];
  const ElectorRange span = { 0, UNTIL / 2 };
  guint n = elector_timeline_scene_init_wrapped (
      rows, trace, span, &(ElectorTimelineChoice) { .axis = ELECTOR_TIMELINE_BY_EVENT }, 680, 1152);

  elector_timeline_scene_init_for (&rows[n], trace, span,
                                   &(ElectorTimelineChoice) { .axis = ELECTOR_TIMELINE_TO_SCALE }, 1100);
  for (guint i = 0; i <= n; i++)
    {
      g_array_unref (paint (&rows[i], trace));
      check_arrows (&rows[i], trace);
      g_assert_cmpfloat (rows[i].width, <=, 1152);
      if (i + 1 < n)
        g_assert_cmpfloat_with_epsilon (elector_timeline_scene_get_x (&rows[i], rows[i + 1].start), rows[i].width,
                                        0.01);
    }
  for (guint i = 0; i <= n; i++)
    elector_timeline_scene_clear (&rows[i]);
}

static void
test_random (void)
{
  for (guint i = 0; i < elector_registry_get_n_protocols (); i++)
    {
      const char *id = elector_registry_get_protocol (i)->id;
      guint n_causes = 0;

      for (guint64 seed = 1; seed <= elector_test_scale (24); seed++)
        {
          g_autoptr (ElectorScenario) scenario = run_fixture_make_random_of (id, seed, 3 + seed % 3, UNTIL);
          g_autoptr (ElectorRun) run = elector_run_new (scenario);

          g_test_message ("%s, seed %" G_GUINT64_FORMAT, id, seed);
          n_causes += check_growing (run);
          check_pictures (elector_run_get_trace (run));
        }
      g_assert_true (n_causes > 0 || elector_registry_get_protocol (i)->is_leaderless);
    }
}

/* --- Scenarios --- */

static ElectorRun *
play (ElectorScenario *scenario, Scene *scene)
{
  ElectorRun *run = elector_run_new (scenario);

  elector_run_advance (run, MIN (elector_scenario_get_until (scenario), UNTIL));
  g_object_unref (scenario);
  watch (scene, elector_run_get_trace (run));
  g_array_unref (paint (scene, elector_run_get_trace (run)));
  return run;
}

static void
test_programs (void)
{
  static const char *const ids[] = { "zookeeper", "ring-list", "two-way-ring" };

  for (guint i = 0; i < G_N_ELEMENTS (ids); i++)
    {
      g_autoptr (ElectorScenario) scenario = elector_library_load (ids[i], NULL);
      g_autoptr (ElectorRun) run = elector_run_new (scenario);

      g_assert_cmpuint (check_growing (run), >, 0);
      check_pictures (elector_run_get_trace (run));
    }
}

/* Each message of an election has its name, once for a broadcast, and no heartbeat is drawn. */
static void
test_election (void)
{
  g_auto (Scene) scene = { 0 };
  g_autoptr (ElectorRun) run = play (elector_library_load ("leader-crash", NULL), &scene);

  g_assert_cmpuint (count_texts ("Node 5 crashes"), ==, 1);
  g_assert_cmpuint (count_texts ("*timeout · 575 ms"), ==, 1);
  g_assert_cmpuint (count_texts ("wait 418 ms"), ==, 1);
  g_assert_cmpuint (count_texts ("VICTORY"), ==, 3);
  g_assert_cmpuint (count_texts ("ELECTION"), >=, 2); /* of three, one of which is only lost */
  g_assert_cmpuint (count_texts ("OK"), ==, 3);
  g_assert_cmpuint (count_texts ("HEARTBEAT"), ==, 0);

  /* No edge of the view cuts a name. */
  elector_timeline_scene_set_size (&scene, 5, 400, HEIGHT);
  for (scene.start = 0; scene.start < 20 * ELECTOR_STORY_STEP; scene.start += ELECTOR_STORY_STEP)
    {
      elector_timeline_scene_update (&scene, elector_trace_get_history (elector_run_get_trace (run)));
      g_array_unref (paint (&scene, elector_run_get_trace (run)));
      for (guint i = 0; i < canvas.texts->len; i++)
        if (g_ascii_isalpha (*(char *) canvas.texts->pdata[i]))
          {
            const ElectorBox *box = &g_array_index (canvas.boxes, ElectorBox, i);

            g_assert_true (box->x >= scene.left - 4 && box->x + box->width <= scene.width + 2);
          }
    }
}

/* Whenever the user first clicks the leader, few nodes time out. */
static void
test_first_election (void)
{
  g_autoptr (ElectorScenario) opening = elector_library_new_opening ();
  g_autoptr (ElectorRun) raft = NULL;
  g_auto (Scene) scene = { 0 };
  guint counts[5] = { 0 };
  ElectorScenarioParts parts;

  for (ElectorTime i = 0; i < 100; i++)
    {
      g_autoptr (ElectorRun) run = elector_run_new (opening);
      ElectorTrace *trace = elector_run_get_trace (run);
      ElectorTime click = ELECTOR_SEC + i * 293 * ELECTOR_MSEC;
      ElectorFault fault;
      guint n = 0;

      run_fixture_do (&fault, "crash 5", 5);
      elector_run_advance (run, click);
      elector_run_intervene (run, &fault);
      elector_run_advance (run, click + 3 * ELECTOR_SEC);
      for (guint k = 0; k < elector_trace_get_length (trace); k++)
        n += elector_trace_get_record (trace, k)->kind == ELECTOR_RECORD_TIMER
             && elector_trace_get_record (trace, k)->detail == BULLY_TIMER_LEADER;
      g_assert_cmpuint (n, <, G_N_ELEMENTS (counts));
      counts[n]++;
    }
  g_test_message ("One node: %u, two: %u, more: %u", counts[1], counts[2], counts[3] + counts[4]);
  g_assert_cmpuint (counts[1], >=, 40);
  g_assert_cmpuint (counts[3] + counts[4], <=, 15);
  elector_scenario_parts_copy (&parts, opening);
  elector_scenario_parts_set_protocol (&parts, elector_registry_find_protocol ("raft"));
  raft = play (elector_scenario_new (&parts), &scene);
  g_assert_cmpuint (elector_trace_get_end (elector_run_get_trace (raft))->nodes[0].status.leader, ==, 3);
}

static void
test_refusals (void)
{
  g_auto (Scene) scene = { 0 };
  g_autoptr (ElectorRun) run = play (elector_library_load ("stale-log", NULL), &scene);
  g_autofree char *text = NULL;

  g_assert_cmpuint (count_texts ("Refused*"), ==, 3);
  scene.horizon = UNTIL;
  text = elector_timeline_scene_describe (&scene, elector_trace_get_history (elector_run_get_trace (run)));
  g_assert_nonnull (strstr (text, "Refused (own log is newer) from node 2 to node 3"));
  g_assert_null (strstr (text, "\nVote (term 3)"));
  g_assert_nonnull (strstr (text, "Partition 1, 2, 4, 5 | 3"));
}

/* Each refusal names the check that has failed, and not its term. */
static void
test_refusal_reasons (void)
{
  static const struct
  {
    const char *run;
    const char *reason;
  } cases[] = {
    { "raft\nlogs=3 | 3 3 4 | 3 3 5\n[rules]\nlog-repair=true\n[faults]\n1=1ms campaign 3", "no entry 3" },
    { "raft\nlogs=3 | 3 3 4 | 3 3 5\n[rules]\nlog-repair=true\n[faults]\n1=1ms campaign 3", "entry 3 differs" },
    { "raft\n[faults]\n1=1ms campaign 3\n2=1ms campaign 1", "voted for 3" },
    { "raft\nlogs=1 | 1 1 | 1 1\n[faults]\n1=1ms campaign 1", "own log is newer" },
    { "raft\n[faults]\n1=0s crash 1\n2=1ms campaign 3\n3=300ms campaign 2\n4=600ms recover 1\n"
      "5=600ms campaign 1",
      "already in term 2" },
    { "raft\n[rules]\npre-vote=true\n[faults]\n1=1ms campaign 3\n2=1s campaign 1", "has a leader" },
    { "kraft\n[faults]\n1=1ms campaign 3\n2=1ms campaign 1", "has voted or has a leader" },
  };

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autofree char *text = g_strdup_printf ("[run]\nnodes=3\nuntil=3s\nalgorithm=%s\n", cases[i].run);
      g_autofree char *words = g_strdup_printf ("Refused (%s) from", cases[i].reason);
      g_auto (Scene) scene = { 0 };
      g_autoptr (ElectorRun) run = draw (&scene, text, ELECTOR_TIMELINE_BY_EVENT);
      ElectorTrace *trace = elector_run_get_trace (run);
      guint n_found = 0;

      g_test_message ("%s", cases[i].reason);
      for (guint k = 0; k < scene.arrows->len; k++)
        {
          const ElectorTimelineArrow *arrow = ITEM (scene.arrows, Arrow, k);
          g_autofree char *tooltip = NULL;
          g_autofree char *row = NULL;

          if (!g_str_equal (arrow->values[0], cases[i].reason))
            continue;
          tooltip = elector_history_format_message (elector_trace_get_history (trace), arrow->sent);
          row = elector_record_format (elector_trace_get_record (trace, arrow->sent), elector_trace_get_config (trace));
          g_assert_true (g_str_has_prefix (tooltip, words));
          g_assert_nonnull (strstr (row, ", refused) to node"));
          n_found++;
        }
      g_assert_cmpuint (n_found, >, 0);
    }
}

/* Plays the election of node 3, which then repairs two logs. Returns the number of the rejections that are drawn. */
static guint
count_drawn_rejections (const char *faults, ElectorTime *last_arrival)
{
  g_autofree char *text = g_strconcat ("[run]\nalgorithm=raft\nnodes=3\nuntil=1s\nlogs=3 | 3 3 4 | 3 3 5\n[rules]\n"
                                       "log-repair=true\n[faults]\n1=1ms campaign 3\n",
                                       faults, NULL);
  g_auto (Scene) scene = { 0 };
  g_autoptr (ElectorRun) run = draw (&scene, text, ELECTOR_TIMELINE_BY_EVENT);
  guint n = 0;

  for (guint i = 0; i < scene.arrows->len; i++)
    {
      const ElectorTimelineArrow *arrow = ITEM (scene.arrows, Arrow, i);

      n += g_strcmp0 (arrow->name, "Refused") == 0;
      if (g_strcmp0 (arrow->name, "AppendEntries") == 0 && arrow->end != ELECTOR_NO_RECORD)
        *last_arrival = elector_trace_get_record (elector_run_get_trace (run), arrow->end)->time;
    }
  return n;
}

/* The repair is drawn up to the last entry of node 1, and no further. Rejections that keep getting lost are routine. */
static void
test_repair (void)
{
  ElectorTime end = 0;

  g_assert_cmpuint (count_drawn_rejections ("", &end), ==, 3);
  g_assert_cmpint (end / ELECTOR_MSEC, ==, 440);
  g_assert_cmpuint (count_drawn_rejections ("2=100ms cut 1>3\n", &end), <=, 3);
}

static guint
count_barriers (const Scene *scene, ElectorTimelineBarrierKind kind)
{
  guint n = 0;

  for (guint i = 0; i < scene->barriers->len; i++)
    n += ITEM (scene->barriers, Barrier, i)->kind == kind;
  return n;
}

/* The first partition orders the lanes, and messages end at its wall. The second does not fit that order. */
static void
test_walls (void)
{
  g_auto (Scene) scene = { 0 };
  g_autoptr (ElectorRun) run =
      play (run_fixture_make ("[run]\nalgorithm=raft\nseed=1\n[faults]\n1=1.2s partition 1,5|2,3,4\n2=3s heal\n"
                              "3=4s partition 1,2|3,4,5\n4=4.2s heal\n5=5s cut 2-3\n6=5.1s restore 3>2\n"),
            &scene);
  const ElectorTimelineBarrier *wall = ITEM (scene.barriers, Barrier, 0);
  guint n_stopped = 0;

  g_assert_cmpfloat (wall->y, >,
                     MAX (elector_timeline_scene_get_y (&scene, 1), elector_timeline_scene_get_y (&scene, 5)));
  for (ElectorNodeId node = 2; node <= 4; node++)
    g_assert_cmpfloat (wall->y, <, elector_timeline_scene_get_y (&scene, node));
  for (guint i = 0; i < scene.arrows->len; i++)
    if (ITEM (scene.arrows, Arrow, i)->fate == ELECTOR_TIMELINE_LOST
        && ITEM (scene.arrows, Arrow, i)->line.end.x < wall->right)
      {
        g_assert_cmpfloat (ITEM (scene.arrows, Arrow, i)->line.end.y, ==, wall->y);
        n_stopped++;
      }
  g_assert_cmpuint (n_stopped, ==, 4); /* two requests for votes, and two first heartbeats */
  g_assert_cmpuint (count_barriers (&scene, ELECTOR_TIMELINE_WALL), ==, 1);
  g_assert_cmpuint (count_barriers (&scene, ELECTOR_TIMELINE_TINT), ==, 5);
  g_assert_cmpuint (count_texts ("Two leaders at once"), ==, 1);
  g_assert_cmpuint (count_texts ("Healed"), ==, 2);
  g_assert_cmpuint (count_texts ("Link 2–3 cut") + count_texts ("Link 2→3 cut"), ==, 2);
}

static void
test_writes (void)
{
  g_auto (Scene) scene = { 0 };
  g_autoptr (ElectorRun) run = play (elector_library_load ("lost-commit", NULL), &scene);

  g_assert_cmpuint (count_texts ("write x = 2*"), ==, 1);
  g_assert_cmpuint (count_texts ("Write x = 2 lost"), ==, 1);
  g_assert_cmpuint (count_texts ("Write x = 1 lost"), ==, 0);
}

/* With a fixed delay, a broadcast reaches the lanes in their order. */
static void
test_fan (void)
{
  g_auto (Scene) scene = { 0 };
  g_autoptr (ElectorRun) run = play (
      run_fixture_make ("[run]\nalgorithm=raft\nuntil=140ms\n[network]\ndelay=40ms\n[faults]\n1=90ms campaign 1\n"),
      &scene);

  for (guint i = 1; i < 4; i++)
    {
      ElectorPoint tip = ITEM (scene.arrows, Arrow, i - 1)->line.end;

      g_assert_cmpint (ITEM (scene.arrows, Arrow, i)->fate, ==, ELECTOR_TIMELINE_ARRIVED);
      g_assert_cmpfloat (elector_segment_get_distance (&ITEM (scene.arrows, Arrow, i)->line, tip.x, tip.y), >, 7);
    }
}

/* The events of a counterexample all happen in one instant. */
static void
test_one_instant (void)
{
  g_auto (Scene) scene = { 0 };
  g_autoptr (ElectorRun) run =
      play (run_fixture_make ("[run]\nalgorithm=raft\nnodes=3\n[faults]\n1=0s hold on\n2=0s fire 1 election\n"
                              "3=0s deliver 1>2 VOTE\n4=0s deliver 2>1 VOTE-REPLY\n"),
            &scene);

  g_assert_cmpuint (scene.timers->len, ==, 1);
  g_assert_cmpuint (scene.marks->len > 0 ? ITEM (scene.marks, Mark, 0)->kind : 0, !=, ELECTOR_MARK_FAULT);
  g_assert_cmpuint (count_texts ("Vote"), ==, 1);
  g_assert_cmpint (ITEM (scene.bands, Band, 1)->state, ==, ELECTOR_TIMELINE_CANDIDATE);
  g_assert_cmpuint (count_texts ("C"), ==, 0);
  check_order (&scene);
}

/* A trace that has forgotten its beginning still has a story. */
static void
test_forgotten (void)
{
  g_autoptr (ElectorScenario) scenario =
      run_fixture_make ("[run]\nalgorithm=raft\n[faults]\n1=1.2s partition 1,5|2,3,4\n2=299s heal\n");
  g_autoptr (ElectorRun) run = elector_run_new (scenario);

  elector_trace_set_limit (1 << 20);
  for (ElectorTime until = 100 * ELECTOR_SEC; until <= 300 * ELECTOR_SEC; until += 100 * ELECTOR_SEC)
    {
      g_auto (Scene) scene = { 0 };

      elector_run_advance (run, until);
      watch (&scene, elector_run_get_trace (run));
      g_array_unref (paint (&scene, elector_run_get_trace (run)));
      g_assert_cmpuint (count_barriers (&scene, ELECTOR_TIMELINE_WALL), ==, 1);
    }
  g_assert_cmpuint (elector_trace_get_first (elector_run_get_trace (run)), >, 0);
  g_assert_cmpuint (count_texts ("Healed"), ==, 1);
  elector_trace_set_limit (ELECTOR_TRACE_LIMIT);
}

int
main (int argc, char **argv)
{
  cairo_surface_t *surface = cairo_image_surface_create (CAIRO_FORMAT_RGB24, 1, 1);
  cairo_t *cr = cairo_create (surface);
  PangoContext *context = elector_paper_create_context (cr);
  int status = 0;

  g_test_init (&argc, &argv, NULL);
  elector_shipped_register ();
  elector_pen_init_cairo (&canvas.pen, cr, context, elector_palette_get (ELECTOR_THEME_LIGHT));
  canvas.pen.text = note_text;
  canvas.boxes = g_array_new (FALSE, FALSE, sizeof (ElectorBox));
  canvas.texts = g_ptr_array_new_with_free_func (g_free);
  g_test_add_func ("/timeline-story/election", test_election);
  g_test_add_func ("/timeline-story/refusals", test_refusals);
  g_test_add_func ("/timeline-story/refusal-reasons", test_refusal_reasons);
  g_test_add_func ("/timeline-story/repair", test_repair);
  g_test_add_func ("/timeline-story/walls", test_walls);
  g_test_add_func ("/timeline-story/writes", test_writes);
  g_test_add_func ("/timeline-story/words", test_words);
  g_test_add_func ("/timeline-story/lanes", test_lanes);
  g_test_add_func ("/timeline-story/claims", test_claims);
  g_test_add_func ("/timeline-story/first-election", test_first_election);
  g_test_add_func ("/timeline-story/fan", test_fan);
  g_test_add_func ("/timeline-story/one-instant", test_one_instant);
  g_test_add_func ("/timeline-story/forgotten", test_forgotten);
  g_test_add_func ("/timeline-story/programs", test_programs);
  g_test_add_func ("/timeline-story/random", test_random);
  status = g_test_run ();
  g_array_unref (canvas.boxes);
  g_ptr_array_unref (canvas.texts);
  elector_pen_clear (&canvas.pen);
  g_object_unref (context);
  cairo_destroy (cr);
  cairo_surface_destroy (surface);
  return status;
}
