/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The client's lane of the diagram. The oracle reads the records of the trace, and not the list of its operations. */

#include "run-fixture.h"
#include "run/elector-library.h"
#include "scene/paper.h"
#include "scene/timeline-scene.h"
#include "script/shipped/shipped.h"
#include "size.h"

#include <math.h>

#define STALE_READ \
  "[run]\nalgorithm=raft\nseed=1\nuntil=3s\n[rules]\nlocal-reads=true\n[faults]\n1=1s write 5\n" \
  "2=1.2s partition 1,5|2,3,4\n3=2.4s write 3\n4=2.65s read 3\n5=2.7s read 5\n"

typedef ElectorTimelineScene Scene;
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (Scene, elector_timeline_scene_clear)

#define ITEM(array, type, i) (&g_array_index ((array), ElectorTimeline##type, (i)))

static struct
{
  ElectorPen pen;
  GArray *boxes; /* of the ink of each text */
  GPtrArray *texts;
} canvas;

static struct
{
  guint outcomes[ELECTOR_STORY_UNCONFIRMED + 1], conflicts, links, folds, labels;
} n_checked;

static void
note_text (ElectorPen *pen, PangoLayout *layout, ElectorColor color, double alpha, double x, double y)
{
  PangoRectangle ink;

  pango_layout_get_pixel_extents (layout, &ink, NULL);
  g_array_append_vals (canvas.boxes, &(ElectorBox) { x + ink.x + 0.5, y + ink.y + 1, ink.width - 1, ink.height - 2 },
                       1);
  g_ptr_array_add (canvas.texts, g_strdup (pango_layout_get_text (layout)));
}

static gboolean
overlap (const ElectorBox *one, const ElectorBox *other)
{
  return one->x < other->x + other->width && other->x < one->x + one->width && one->y < other->y + other->height
         && other->y < one->y + one->height;
}

/* Paints a scene, and returns its labels. No text of the client's lane may overlap any other text. */
static GArray *
paint (const Scene *scene, ElectorTrace *trace)
{
  GArray *labels = elector_timeline_place_labels (&canvas.pen, scene, elector_trace_get_config (trace));
  const ElectorBox lane = { 0, scene->reigns_bottom, scene->width, scene->client.bottom - scene->reigns_bottom };

  g_array_set_size (canvas.boxes, 0);
  g_ptr_array_set_size (canvas.texts, 0);
  elector_timeline_paint (&canvas.pen, scene, elector_trace_get_config (trace), labels);
  for (guint i = 0; i < canvas.boxes->len; i++)
    for (guint j = 0; j < canvas.boxes->len && overlap (&g_array_index (canvas.boxes, ElectorBox, i), &lane); j++)
      if (i != j
          && overlap (&g_array_index (canvas.boxes, ElectorBox, i), &g_array_index (canvas.boxes, ElectorBox, j)))
        g_error ("“%s” overlaps “%s”", (char *) canvas.texts->pdata[i], (char *) canvas.texts->pdata[j]);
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

static ElectorRun *
play (const char *text)
{
  g_autoptr (ElectorScenario) scenario = run_fixture_make (text);
  ElectorRun *run = elector_run_new (scenario);

  elector_run_advance (run, elector_scenario_get_until (scenario));
  return run;
}

/* Looks at a share of a run from its end, as the window does. */
static void
watch (Scene *scene, ElectorTrace *trace, ElectorTimelineAxis axis, double share, double height)
{
  elector_timeline_scene_clear (scene);
  elector_timeline_scene_init (scene);
  scene->choice.axis = axis;
  elector_timeline_scene_choose_axis (scene, trace);
  elector_timeline_scene_set_size (scene, elector_trace_get_config (trace)->n_nodes, 900, height);
  elector_timeline_scene_read (scene, trace);
  elector_timeline_scene_show (scene, (gint64) ((double) scene->end * (1 - share)),
                               (gint64) ((double) scene->end * share));
  elector_timeline_scene_update (scene, elector_trace_get_history (trace));
}

/* --- The oracle --- */

typedef struct
{
  const ElectorRecord *request;
  guint sent;
  guint ended; /* 0: it waits */
  gboolean conflicts;
  gboolean is_stale;
  guint rival; /* of a read that cannot be ordered: the position of the other request, or 0 */
} Expected;

static gboolean
is_answer (const ElectorRecord *record)
{
  return record->kind == ELECTOR_RECORD_ACCEPT || record->kind == ELECTOR_RECORD_ANSWER;
}

static Expected *
find_expected (GArray *all, ElectorRecordKind kind, guint32 number)
{
  for (guint i = all->len; i > 0; i--)
    if (g_array_index (all, Expected, i - 1).request->kind == kind
        && g_array_index (all, Expected, i - 1).request->a == number)
      return &g_array_index (all, Expected, i - 1);
  g_assert_not_reached ();
}

static void
judge_answer (GArray *all, ElectorClientHistory *history, const ElectorRecord *answer)
{
  ElectorConflict conflict =
      elector_client_history_answer_read (history, (ElectorAnsweredRead) { answer->a, answer->node }, answer->b);
  Expected *read = find_expected (all, ELECTOR_RECORD_READ, answer->a);
  Expected *rival = NULL;

  if (conflict.kind == ELECTOR_CONFLICT_NONE)
    return;
  rival = conflict.other_read.number != 0 ? find_expected (all, ELECTOR_RECORD_READ, conflict.other_read.number)
                                          : find_expected (all, ELECTOR_RECORD_WRITE, conflict.other_value);
  read->conflicts = rival->conflicts = TRUE;
  read->is_stale = conflict.kind == ELECTOR_CONFLICT_STALE;
  read->rival = rival->sent;
}

/* Returns the Expected of each operation, as the records up to a time tell them. */
static GArray *
read_records (ElectorTrace *trace, ElectorTime until)
{
  GArray *all = g_array_new (FALSE, FALSE, sizeof (Expected));
  ElectorClientHistory history = { 0 };

  for (guint i = 0; i < elector_trace_get_length (trace) && elector_trace_get_record (trace, i)->time <= until; i++)
    {
      const ElectorRecord *record = elector_trace_get_record (trace, i);
      Expected *ending = NULL;

      if (record->kind == ELECTOR_RECORD_WRITE || record->kind == ELECTOR_RECORD_READ)
        g_array_append_vals (all, &(Expected) { record, i }, 1);
      if (record->kind == ELECTOR_RECORD_WRITE)
        elector_client_history_send_write (&history);
      else if (record->kind == ELECTOR_RECORD_READ)
        elector_client_history_send_read (&history);
      else if (record->kind == ELECTOR_RECORD_ACCEPT || record->kind == ELECTOR_RECORD_REFUSE)
        ending = find_expected (all, ELECTOR_RECORD_WRITE, record->a);
      else if (record->kind == ELECTOR_RECORD_ANSWER || record->kind == ELECTOR_RECORD_REFUSE_READ)
        ending = find_expected (all, ELECTOR_RECORD_READ, record->a);
      if (ending != NULL && ending->ended == 0)
        ending->ended = i;
      if (record->kind == ELECTOR_RECORD_ACCEPT)
        elector_client_history_accept_write (&history, record->a);
      else if (record->kind == ELECTOR_RECORD_ANSWER)
        judge_answer (all, &history, record);
    }
  elector_client_history_clear (&history);
  return all;
}

static double
get_x (const Scene *scene, ElectorTrace *trace, guint position)
{
  ElectorTime time = elector_trace_get_record (trace, position)->time;

  return elector_timeline_scene_get_x (scene,
                                       scene->by_event ? elector_story_place_record (scene->story, position) : time);
}

/* --- What a picture shows --- */

/* By event, a single operation begins and ends at steps, so the axis has the time of the record there. */
static void
check_end (const Scene *scene, ElectorTrace *trace, guint position, double x)
{
  const ElectorRecord *record = elector_trace_get_record (trace, position);

  g_assert_cmpfloat_with_epsilon (x, get_x (scene, trace, position), 1e-6);
  if (scene->by_event && (record->code & ELECTOR_RECORD_BY_HAND) != 0)
    {
      guint n = 0;
      const ElectorStoryStep *step =
          elector_story_get_steps (scene->story, &n) + elector_story_find_step (scene->story, position);

      g_assert_cmpuint (position, <, step->end);
      g_assert_cmpint (elector_timeline_scene_get_time (scene, x), ==, record->time);
    }
}

static void
check_bar (const Scene *scene, ElectorTrace *trace, const ElectorTimelineBar *bar, const Expected *expected)
{
  double y = elector_timeline_scene_get_bar_y (scene, bar->track);
  ElectorTimelineHit hit = elector_timeline_scene_hit (scene, CLAMP (bar->right, scene->left, scene->width), y);

  check_end (scene, trace, expected->sent, bar->x);
  g_assert_cmpint (bar->outcome == ELECTOR_STORY_WAITING, ==, expected->ended == 0);
  if (expected->ended == 0)
    g_assert_cmpfloat_with_epsilon (bar->right, elector_timeline_scene_get_x (scene, scene->end), 1e-6);
  else
    {
      check_end (scene, trace, expected->ended, bar->right);
      g_assert_cmpint (bar->outcome == ELECTOR_STORY_ANSWERED, ==,
                       is_answer (elector_trace_get_record (trace, expected->ended)));
    }
  g_assert_cmpint (elector_timeline_bar_conflicts (bar), ==, expected->conflicts);
  g_assert_true (y > scene->reigns_bottom && y < scene->top);
  g_assert_cmpint (hit.kind, ==, ELECTOR_TIMELINE_HIT_BAR);
  g_assert_true (hit.position == expected->sent || hit.position == expected->ended);
  for (const ElectorTimelineBar *other = ITEM (scene->bars, Bar, 0); other < bar; other++)
    g_assert_true (other->track != bar->track || other->shape.right < bar->shape.left
                   || bar->shape.right < other->shape.left);
  n_checked.outcomes[bar->outcome]++;
  n_checked.conflicts += expected->conflicts;
}

/* A label names the value and the node of its own operation, and lies on no other bar. */
static void
check_label (const Scene *scene, ElectorTrace *trace, const ElectorTimelineLabel *label, const Expected *expected)
{
  const char *value = strstr (label->text, "= ") != NULL ? strstr (label->text, "= ") : strchr (label->text, '=');
  const char *node = strstr (label->text, "node ");
  gboolean is_read = expected->request->kind == ELECTOR_RECORD_READ;

  if (value != NULL)
    g_assert_cmpuint (g_ascii_strtoull (value + 1, NULL, 10), ==,
                      is_read ? elector_trace_get_record (trace, expected->ended)->b : expected->request->a);
  if (node != NULL)
    g_assert_cmpuint (g_ascii_strtoull (node + strlen ("node "), NULL, 10), ==, expected->request->node);
  g_assert_true (label->text[0] == '\0' || g_str_has_prefix (label->text, "read") == is_read);
  g_assert_true (strstr (label->text, "stale") == NULL || expected->is_stale);
  for (guint i = 0; i < scene->bars->len; i++)
    {
      const ElectorTimelineBar *bar = ITEM (scene->bars, Bar, i);
      ElectorBox box = { bar->shape.left, elector_timeline_scene_get_bar_y (scene, bar->track) - 1,
                         bar->shape.right - bar->shape.left, 2 };

      g_assert_true (i == label->bar || !overlap (&box, &label->box));
    }
  n_checked.labels++;
}

/* Each operation that is sent in the picture has a bar or is counted in a fold, and a conflict among them has a bar. */
static void
check_complete (const Scene *scene, ElectorTrace *trace, GArray *all)
{
  guint n_sent = 0, n_shown = 0;
  gboolean has_conflict = FALSE, shows_conflict = FALSE;

  for (guint i = 0; i < all->len; i++)
    {
      double x = get_x (scene, trace, g_array_index (all, Expected, i).sent);

      n_sent += x >= scene->left && x <= scene->width;
      has_conflict |= x >= scene->left && x <= scene->width && g_array_index (all, Expected, i).conflicts;
    }
  for (guint i = 0; i < scene->bars->len; i++)
    {
      n_shown += ITEM (scene->bars, Bar, i)->x >= scene->left;
      shows_conflict |= elector_timeline_bar_conflicts (ITEM (scene->bars, Bar, i));
    }
  for (guint i = 0; i < scene->folds->len; i++)
    n_shown += ITEM (scene->folds, Fold, i)->count;
  g_assert_cmpuint (n_shown, ==, n_sent);
  g_assert_true (shows_conflict || !has_conflict);
  n_checked.folds += scene->folds->len;
}

static void
check_scene (const Scene *scene, ElectorTrace *trace, GArray *all)
{
  g_autoptr (GArray) labels = paint (scene, trace);

  for (guint i = 0; i < scene->bars->len; i++)
    check_bar (scene, trace, ITEM (scene->bars, Bar, i),
               &g_array_index (all, Expected, ITEM (scene->bars, Bar, i)->index));
  for (guint i = 0; i < labels->len; i++)
    {
      const ElectorTimelineLabel *label = ITEM (labels, Label, i);

      if (label->kind == ELECTOR_TIMELINE_LABEL_CLIENT && label->bar < scene->bars->len)
        check_label (scene, trace, label, &g_array_index (all, Expected, ITEM (scene->bars, Bar, label->bar)->index));
    }
  for (guint i = 0; i < scene->links->len; i++, n_checked.links++)
    {
      const Expected *one = &g_array_index (all, Expected, ITEM (scene->links, Link, i)->bars[0].index);
      const Expected *other = &g_array_index (all, Expected, ITEM (scene->links, Link, i)->bars[1].index);

      g_assert_true (one->rival == other->sent || other->rival == one->sent);
    }
  check_complete (scene, trace, all);
}

/* Checks the window at several zooms, and the files of a run that is cut off at a time. */
static void
check_run (ElectorTrace *trace, ElectorTime cut, double height)
{
  g_autoptr (GArray) all = read_records (trace, ELECTOR_NEVER);
  g_autoptr (GArray) known = read_records (trace, cut);
  Scene rows[ELECTOR_TIMELINE_MAX_WRAPS];
  const ElectorTimelineChoice by_event = { .axis = ELECTOR_TIMELINE_BY_EVENT };
  guint n_rows =
      elector_timeline_scene_init_wrapped (rows, trace, (ElectorRange) { cut / 2, cut }, &by_event, 680, 1152);

  for (guint i = 0; i < n_rows; i++)
    {
      check_scene (&rows[i], trace, known);
      elector_timeline_scene_clear (&rows[i]);
    }
  for (ElectorTimelineAxis axis = ELECTOR_TIMELINE_BY_EVENT; axis <= ELECTOR_TIMELINE_TO_SCALE; axis++)
    {
      g_auto (Scene) scene = { 0 };

      elector_timeline_scene_init_for (&scene, trace, (ElectorRange) { 0, cut },
                                       &(ElectorTimelineChoice) { .axis = axis }, 1100);
      check_scene (&scene, trace, known);
      for (double share = 1; share > 0.1; share /= 2.5)
        {
          watch (&scene, trace, axis, share, height);
          check_scene (&scene, trace, all);
        }
    }
}

static void
test_random (void)
{
  static const char *const options[] = { "", "local-reads=true\n", "uncommitted-reads=true\n", "local-reads=true\n" };
  static const char *const faults[] = { "crash leader", "pause leader", "isolate leader", "crash follower" };

  for (guint seed = 0; seed < MAX (elector_test_scale (200), 24); seed++)
    {
      g_autoptr (GRand) random = g_rand_new_with_seed (seed);
      g_autoptr (GString) text = g_string_new (NULL);
      g_autoptr (ElectorRun) run = NULL;
      int n_nodes = g_rand_int_range (random, 3, 6);
      int time = 900;

      g_string_printf (text, "[run]\nalgorithm=raft\nnodes=%d\nseed=%u\nuntil=5s\n[rules]\n%s[faults]\n", n_nodes,
                       seed + 1, options[seed % G_N_ELEMENTS (options)]);
      if (seed % 3 == 0)
        g_string_append_printf (text, "100=800ms writes %dms\n101=800ms reads %dms\n",
                                g_rand_int_range (random, 30, 400), g_rand_int_range (random, 10, 300));
      for (int i = 1; i <= 14; i++)
        {
          time += g_rand_int_range (random, 0, 2) * g_rand_int_range (random, 0, 900);
          g_string_append_printf (text, "%d=%dms ", i, time);
          if (i % 5 == 0)
            g_string_append_printf (text, "%s for 1500ms\n",
                                    faults[g_rand_int_range (random, 0, G_N_ELEMENTS (faults))]);
          else
            g_string_append_printf (text, "%s %d\n", g_rand_boolean (random) ? "write" : "read",
                                    g_rand_int_range (random, 1, n_nodes + 1));
        }
      g_test_message ("%s", text->str);
      run = play (text->str);
      check_run (elector_run_get_trace (run), g_rand_int_range (random, 1500, 5000) * ELECTOR_MSEC,
                 g_rand_int_range (random, 160, 600));
    }
  for (guint i = 0; i < G_N_ELEMENTS (n_checked.outcomes); i++)
    g_assert_cmpuint (n_checked.outcomes[i], >, 0);
  g_assert_true (n_checked.conflicts > 0 && n_checked.links > 0 && n_checked.folds > 0 && n_checked.labels > 0);
}

/* --- Examples --- */

static void
test_stale_read (void)
{
  g_autoptr (ElectorRun) run = play (STALE_READ);
  ElectorTrace *trace = elector_run_get_trace (run);
  g_autofree char *description = NULL;
  g_auto (Scene) scene = { 0 };

  for (ElectorTimelineAxis axis = ELECTOR_TIMELINE_BY_EVENT; axis <= ELECTOR_TIMELINE_TO_SCALE; axis++)
    {
      watch (&scene, trace, axis, 0.4, 285);
      g_array_unref (paint (&scene, trace));
      g_assert_cmpuint (count_texts ("Client"), ==, 1);
      g_assert_cmpuint (count_texts ("write x = 2*"), ==, 1);
      g_assert_cmpuint (count_texts ("read at node 5: x = 1, stale"), ==, 1);
      g_assert_cmpuint (count_texts ("*conflict*"), ==, 1);
      g_assert_cmpuint (count_texts ("Write*"), ==, 0);
    }
  description = elector_timeline_scene_describe (&scene, elector_trace_get_history (trace));
  g_assert_nonnull (strstr (description,
                            "Read, sent to node 3 at 2.650 s: returned x = 2 at 2.650 s.\n"
                            "Read, sent to node 5 at 2.700 s: returned x = 1 at 2.700 s. This read is stale: "
                            "it conflicts with the write x = 2, which"));

  /* The label of the link names the write that is out of view. */
  watch (&scene, trace, ELECTOR_TIMELINE_TO_SCALE, 0.12, 285);
  g_array_unref (paint (&scene, trace));
  g_assert_cmpuint (count_texts ("write*"), ==, 0);
  g_assert_cmpuint (count_texts ("“read: x = 1” conflicts with “write x = 2”"), ==, 1);
}

/* The messages with which the leader confirms a forwarded read are routine, but are drawn for a single read. */
static void
test_read_index (void)
{
  g_autoptr (ElectorRun) run = play ("[run]\nalgorithm=raft\nseed=1\nuntil=2s\n[faults]\n1=1.5s read 2\n");
  g_auto (Scene) scene = { 0 };

  elector_timeline_scene_init_for (&scene, elector_run_get_trace (run),
                                   (ElectorRange) { 1400 * ELECTOR_MSEC, 2 * ELECTOR_SEC }, NULL, 700);
  g_array_unref (paint (&scene, elector_run_get_trace (run)));
  g_assert_cmpuint (count_texts ("read at node 2: x = 0"), ==, 1);
  g_assert_cmpuint (scene.arrows->len, ==, 1 + 4 + 4);
}

/* One stale read among the operations of a steady client is found at any zoom, and the bars stay few. */
static void
test_crowd (void)
{
  static const struct
  {
    guint n_nodes;
    const char *interval;
  } crowds[] = { { 5, "500ms" }, { 5, "1ms" }, { 50, "100ms" } };

  for (guint i = 0; i < G_N_ELEMENTS (crowds); i++)
    {
      g_autofree char *text =
          g_strdup_printf ("[run]\nalgorithm=raft\nnodes=%u\nuntil=102s\n[rules]\nlocal-reads=true\n[faults]\n"
                           "1=1s reads %s\n2=1.5s reads off\n3=2s write leader\n4=3s reads %s\n"
                           "5=80s isolate follower\n6=80.001s write leader\n7=83s heal\n",
                           crowds[i].n_nodes, crowds[i].interval, crowds[i].interval);
      g_autoptr (ElectorRun) run = play (text);
      ElectorTrace *trace = elector_run_get_trace (run);
      g_autoptr (GArray) all = read_records (trace, ELECTOR_NEVER);
      g_auto (Scene) scene = { 0 };

      for (ElectorTimelineAxis axis = ELECTOR_TIMELINE_BY_EVENT; axis <= ELECTOR_TIMELINE_TO_SCALE; axis++)
        {
          watch (&scene, trace, axis, 1, 285);
          check_scene (&scene, trace, all);
          g_assert_cmpuint (scene.links->len, >, 0);
          g_assert_cmpuint (scene.folds->len, >, 0);
          g_assert_cmpuint (scene.bars->len, <, 20);
        }
    }
}

/* Two writes and a read overlap. Each keeps its bar on a slide, whose text is as large as fits. */
static void
test_overlap (void)
{
  for (guint n_nodes = 3; n_nodes <= 5; n_nodes += 2)
    for (double height = 260; height <= 480; height += 55)
      {
        g_autofree char *text =
            g_strdup_printf ("[run]\nalgorithm=raft\nnodes=%u\nuntil=2s\n[rules]\nlocal-reads=true\n[faults]\n"
                             "1=0s campaign 3\n2=0.6s write 3\n3=1s write 1\n4=1.02s write 3\n5=1.06s read 2\n"
                             "6=1.5s read 2\n",
                             n_nodes);
        g_autoptr (ElectorRun) run = play (text);
        ElectorTrace *trace = elector_run_get_trace (run);
        g_auto (Scene) scene = { 0 };
        double scale = 1;

        watch (&scene, trace, ELECTOR_TIMELINE_BY_EVENT, 1, height);
        scale = MAX (height / elector_timeline_scene_get_readable_height (&scene, n_nodes), 1);
        elector_timeline_scene_fit_text (&scene, elector_trace_get_config (trace), scale);
        elector_timeline_scene_set_size (&scene, n_nodes, 1366, height);
        elector_timeline_scene_update (&scene, elector_trace_get_history (trace));
        g_assert_cmpuint (scene.bars->len, ==, 5);
        g_assert_cmpuint (scene.folds->len, ==, 0);
      }
}

/* An algorithm without x, and a run without operations, have no such lane. */
static void
test_absent (void)
{
  g_autoptr (ElectorRun) bully = play ("[run]\nalgorithm=bully\nuntil=3s\n[faults]\n1=2s write 5\n");
  g_autoptr (ElectorRun) raft = play ("[run]\nalgorithm=raft\nuntil=3s\n");
  g_auto (Scene) scene = { 0 };

  watch (&scene, elector_run_get_trace (raft), ELECTOR_TIMELINE_BY_EVENT, 1, 285);
  g_assert_cmpuint (scene.client.n_tracks, ==, 0);
  watch (&scene, elector_run_get_trace (bully), ELECTOR_TIMELINE_TO_SCALE, 1, 285);
  g_array_unref (paint (&scene, elector_run_get_trace (bully)));
  g_assert_cmpuint (count_texts ("Client"), ==, 0);
  g_assert_cmpuint (count_texts ("Write 1 accepted"), ==, 1);
}

static void
assert_no_roles (const char *text)
{
  g_autofree char *lower = g_ascii_strdown (text != NULL ? text : "", -1);

  if (strstr (lower, "lead") != NULL || strstr (lower, "follower") != NULL || strstr (lower, "in charge") != NULL)
    g_error ("“%s” mentions a role", text);
}

static void
test_leaderless (void)
{
  g_autoptr (ElectorScenario) scenario = elector_library_load ("without-a-leader", NULL);
  g_autoptr (ElectorRun) run = elector_run_new (scenario);
  ElectorTrace *trace = elector_run_get_trace (run);
  g_auto (Scene) scene = { 0 };

  elector_run_advance (run, elector_scenario_get_until (scenario));
  for (ElectorTimelineAxis axis = ELECTOR_TIMELINE_BY_EVENT; axis <= ELECTOR_TIMELINE_TO_SCALE; axis++)
    {
      g_autofree char *description = NULL;

      watch (&scene, trace, axis, 1, 285);
      g_array_unref (paint (&scene, trace));
      g_assert_cmpfloat (scene.reigns_bottom, ==, scene.marks_bottom);
      g_assert_cmpuint (count_texts ("write x = *"), ==, 2);
      for (guint i = 0; i < canvas.texts->len; i++)
        assert_no_roles (canvas.texts->pdata[i]);
      description = elector_timeline_scene_describe (&scene, elector_trace_get_history (trace));
      assert_no_roles (description);
      for (double y = 0; y < scene.height; y += 4)
        {
          ElectorTimelineHit hit = elector_timeline_scene_hit (&scene, 100, y);
          g_autofree char *tooltip = elector_timeline_hit_format (&hit, &scene, elector_trace_get_history (trace), 100);

          assert_no_roles (tooltip);
        }
    }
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
  g_test_add_func ("/timeline-client/stale-read", test_stale_read);
  g_test_add_func ("/timeline-client/read-index", test_read_index);
  g_test_add_func ("/timeline-client/overlap", test_overlap);
  g_test_add_func ("/timeline-client/absent", test_absent);
  g_test_add_func ("/timeline-client/leaderless", test_leaderless);
  g_test_add_func ("/timeline-client/crowd", test_crowd);
  g_test_add_func ("/timeline-client/random", test_random);
  status = g_test_run ();
  g_array_unref (canvas.boxes);
  g_ptr_array_unref (canvas.texts);
  elector_pen_clear (&canvas.pen);
  g_object_unref (context);
  cairo_destroy (cr);
  cairo_surface_destroy (surface);
  return status;
}
