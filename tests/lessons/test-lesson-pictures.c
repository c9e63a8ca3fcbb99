/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What the pictures of the lessons show, and that nothing in them overlaps. A pen notes what the painter paints. */

#include "core/node-text.h"
#include "export/paper-run.h"
#include "lessons/transcript.h"
#include "protocols/registry.h"
#include "run/equal-timers.h"
#include "scene/evidence-paint.h"
#include "scene/focus-paint.h"
#include "scene/log-layout.h"
#include "scene/resource-scene.h"
#include "scene/stage-paint.h"

#include <math.h>
#include <string.h>

/* The stage in a window of 1366×768, and its font. */
#define STAGE_WIDTH 881
#define STAGE_HEIGHT 487
#define STAGE_HEIGHT_WITH_DIAGRAM 262
#define FONT "Sans 13.333px"

#define MAX_VOTE_SIZE 18.0

/* Things may touch by this much. */
#define TOLERANCE 1.0

typedef enum
{
  KIND_TEXT,
  KIND_MESSAGE,
  KIND_NODE,
  KIND_LINE,
} Kind;

typedef struct
{
  Kind kind;
  ElectorBox box;      /* of the ink */
  ElectorSegment line; /* only of a line */
  ElectorColor color;
  char text[128];
} Thing;

typedef struct
{
  ElectorPen pen;
  GArray *things;
  GString *words; /* all texts and the letters of all signs, each followed by "|" */
  guint n_crowned_messages;
} Canvas;

static ElectorPoint
locate (const ElectorPen *pen, double x, double y)
{
  cairo_user_to_device (pen->cr, &x, &y);
  return (ElectorPoint) { x, y };
}

/* The line of a message is a thin box that begins at the origin. */
static void
note_box (ElectorPen *pen, ElectorColor color, double alpha, double x, double y, double width, double height,
          double corner, gboolean hollow)
{
  Thing thing = { KIND_LINE, .line = { locate (pen, 0, 0), locate (pen, width, 0) }, .color = color, .text = "a line" };

  if (x == 0 && y == -height / 2 && corner == 0)
    g_array_append_val (((Canvas *) pen)->things, thing);
}

static void
note_sign (ElectorPen *pen, const ElectorSign *sign, double x, double y)
{
  Canvas *self = (Canvas *) pen;
  ElectorPoint middle = locate (pen, x, y);
  gboolean is_node = sign->draw == elector_sign_for_node (ELECTOR_ROLE_FOLLOWER, ELECTOR_CONDITION_UP, FALSE, 1).draw;
  gboolean is_message = sign->draw == elector_sign_for_meaning (ELECTOR_MEANING_YES, 1).draw && !sign->pale;
  Thing thing = { is_node ? KIND_NODE : KIND_MESSAGE,
                  { middle.x - sign->size / 2, middle.y - sign->size / 2, sign->size, sign->size } };

  if (!is_node && !is_message)
    return;
  g_snprintf (thing.text, sizeof thing.text, "%s %s", is_node ? "a node" : "a sign", sign->letter);
  g_array_append_val (self->things, thing);
  self->n_crowned_messages += is_message && sign->mark == ELECTOR_MARK_CROWN;
  if (sign->letter[0] != '\0')
    g_string_append_printf (self->words, "(%s)|", sign->letter);
}

static void
note_text (ElectorPen *pen, PangoLayout *layout, ElectorColor color, double alpha, double x, double y)
{
  Canvas *self = (Canvas *) pen;
  ElectorPoint corner = locate (pen, x, y);
  Thing thing = { KIND_TEXT, .color = color };
  PangoRectangle ink;

  pango_layout_get_pixel_extents (layout, &ink, NULL);
  thing.box = (ElectorBox) { corner.x + ink.x, corner.y + ink.y, ink.width, ink.height };
  g_strlcpy (thing.text, pango_layout_get_text (layout), sizeof thing.text);
  g_strdelimit (thing.text, "\n", ' ');
  g_array_append_val (self->things, thing);
  g_string_append_printf (self->words, "%s|", thing.text);
}

/* Divides the stage as the window does. */
static Canvas *
canvas_new (const ElectorLessonPicture *picture)
{
  Canvas *self = g_new0 (Canvas, 1);
  PangoContext *context = pango_font_map_create_context (pango_cairo_font_map_get_default ());
  g_autoptr (PangoFontDescription) font = pango_font_description_from_string (FONT);
  cairo_surface_t *surface = cairo_image_surface_create (CAIRO_FORMAT_ARGB32, STAGE_WIDTH, STAGE_HEIGHT);
  const ElectorFocus *focus = &picture->focus;
  double room = picture->diagram.span.high > 0 ? STAGE_HEIGHT_WITH_DIAGRAM : STAGE_HEIGHT;
  double height = room - elector_focus_get_figure_height (focus, room);
  gboolean logs_matter = elector_log_grid_is_wanted (picture->scenario, picture->trace, picture->position);
  g_auto (ElectorLogGrid) grid = { 0 };

  pango_context_set_font_description (context, font);
  elector_pen_init_cairo (&self->pen, cairo_create (surface), context, elector_palette_get (ELECTOR_THEME_LIGHT));
  cairo_surface_destroy (surface);
  g_object_unref (context);
  self->pen.box = note_box;
  self->pen.sign = note_sign;
  self->pen.text = note_text;
  self->things = g_array_new (FALSE, FALSE, sizeof (Thing));
  self->words = g_string_new ("|");
  if (!elector_focus_hides (focus, ELECTOR_HIDE_RESOURCE))
    height -= elector_resource_get_height (&self->pen, picture->state.config, focus);
  if (elector_focus_shows_resource (focus, &picture->state))
    elector_resource_paint (&self->pen, picture->trace, picture->position, &picture->state, focus, height, STAGE_WIDTH);
  elector_log_grid_init_for (&grid, &picture->state, picture->trace, picture->position);
  elector_log_grid_set_focus (&grid, focus);
  elector_paper_paint_focus (&self->pen, &picture->state,
                             elector_focus_shows_logs (focus, &picture->state, logs_matter) ? &grid : NULL, focus,
                             picture->state.time, STAGE_WIDTH, height);
  return self;
}

static void
canvas_free (Canvas *self)
{
  cairo_destroy (self->pen.cr);
  elector_pen_clear (&self->pen);
  g_array_unref (self->things);
  g_string_free (self->words, TRUE);
  g_free (self);
}

G_DEFINE_AUTOPTR_CLEANUP_FUNC (Canvas, canvas_free)

/* --- Overlaps --- */

static ElectorPoint
get_middle (const ElectorBox *box)
{
  return (ElectorPoint) { box->x + box->width / 2, box->y + box->height / 2 };
}

static double
get_distance (const ElectorBox *box, ElectorPoint point)
{
  return hypot (CLAMP (point.x, box->x, box->x + box->width) - point.x,
                CLAMP (point.y, box->y, box->y + box->height) - point.y);
}

/* Texts are boxes, and signs are discs. A node's number and its clock rate are the texts inside it. */
static gboolean
overlap (const Thing *one, const Thing *other)
{
  const ElectorBox *a = &one->box;
  const ElectorBox *b = &other->box;
  ElectorPoint middle = get_middle (b);

  if (one->kind > other->kind || other->kind == KIND_LINE)
    return FALSE;
  if (other->kind == KIND_TEXT)
    return fmin (a->x + a->width, b->x + b->width) - fmax (a->x, b->x) > TOLERANCE
           && fmin (a->y + a->height, b->y + b->height) - fmax (a->y, b->y) > TOLERANCE;
  if (one->kind == KIND_TEXT)
    return get_distance (a, middle) < b->width / 2 - TOLERANCE
           && (other->kind != KIND_NODE || (get_distance (a, middle) > 0 && !g_str_has_suffix (one->text, "%")));
  return hypot (get_middle (a).x - middle.x, get_middle (a).y - middle.y) < (a->width + b->width) / 2 - TOLERANCE;
}

static gboolean
crosses (const Thing *line, const Thing *text)
{
  for (guint i = 0; i <= 200 && line->kind == KIND_LINE; i++)
    if (get_distance (&text->box, elector_segment_get_point (&line->line, i / 200.0)) == 0)
      return TRUE;
  return FALSE;
}

/* A text may lie on the line of a message whose sign is next to it. The reason of a refusal lies only on refusals. */
static gboolean
lies_on_wrong_line (const Canvas *canvas, const Thing *text, const Thing *line)
{
  if (text->kind != KIND_TEXT || !crosses (line, text))
    return FALSE;
  if (strstr (text->text, "no:") != NULL || strstr (text->text, ": no") != NULL)
    return line->color != ELECTOR_COLOR_CUT;
  /* A value takes the place of the sign, on its own line. */
  if (text->color == elector_color_for_text_on (line->color) && text->color != ELECTOR_COLOR_FOREGROUND)
    return FALSE;
  for (guint i = 0; i < canvas->things->len; i++)
    {
      const Thing *sign = &g_array_index (canvas->things, Thing, i);
      ElectorPoint middle = get_middle (&sign->box);

      if (sign->kind == KIND_MESSAGE && elector_segment_get_distance (&line->line, middle.x, middle.y) < TOLERANCE
          && get_distance (&text->box, middle) < sign->box.width + 8)
        return FALSE;
    }
  return TRUE;
}

/* Majorities are drawn with cairo, so their edges are found by their colors. */
static gboolean
lies_on_edge (const Canvas *canvas, const ElectorBox *box)
{
  static const ElectorColor colors[] = { ELECTOR_COLOR_TEAL, ELECTOR_COLOR_PINK };
  cairo_surface_t *surface = cairo_get_target (canvas->pen.cr);
  const guint32 *pixels = (const guint32 *) (gconstpointer) cairo_image_surface_get_data (surface);

  for (gsize i = 0; i < G_N_ELEMENTS (colors); i++)
    for (int y = MAX ((int) box->y, 0); y < fmin (box->y + box->height, STAGE_HEIGHT); y++)
      for (int x = MAX ((int) box->x, 0); x < fmin (box->x + box->width, STAGE_WIDTH); x++)
        {
          const ElectorRgba *color = &canvas->pen.palette.colors[colors[i]];
          guint32 pixel = pixels[y * STAGE_WIDTH + x];

          if (pixel >> 24 == 255 && fabs ((pixel >> 16 & 255) - 255.0 * color->red) < 2
              && fabs ((pixel >> 8 & 255) - 255.0 * color->green) < 2)
            return TRUE;
        }
  return FALSE;
}

/* The counter of votes consists of the signs that are smaller than those of messages. */
static gboolean
is_vote_on_edge (const Canvas *canvas, const Thing *thing)
{
  return thing->kind == KIND_MESSAGE && thing->box.width < MAX_VOTE_SIZE && lies_on_edge (canvas, &thing->box);
}

static void
list_overlaps (GString *found, const ElectorLessonPicture *picture, const char *name, guint step)
{
  g_autoptr (Canvas) canvas = canvas_new (picture);
  const Thing *things = (const Thing *) (gconstpointer) canvas->things->data;

  g_assert_cmpuint (canvas->things->len, >=, 2 * picture->state.config->n_nodes);
  for (const Thing *one = things; one < things + canvas->things->len && picture->focus.n_majorities > 0; one++)
    if (is_vote_on_edge (canvas, one))
      g_string_append_printf (found, "step %u, %s: an edge crosses \"%s\". ", step, name, one->text);
  for (const Thing *one = things; one < things + canvas->things->len; one++)
    for (const Thing *other = things; other < things + canvas->things->len; other++)
      if ((one->kind != other->kind || one < other)
          && (overlap (one, other) || lies_on_wrong_line (canvas, one, other)))
        g_string_append_printf (found, "step %u, %s: \"%s\" at %.0f, %.0f is on \"%s\". ", step, name, one->text,
                                one->box.x, one->box.y, other->text);
}

static void
test_overlaps (void)
{
  g_autoptr (GPtrArray) lessons = elector_lesson_load_all (FALSE);

  g_assert_cmpuint (lessons->len, >, 0);
  for (guint i = 0; i < lessons->len; i++)
    {
      g_autoptr (ElectorTranscript) transcript = elector_transcript_new (g_ptr_array_index (lessons, i));
      g_autoptr (GString) found = g_string_new (NULL);

      for (guint k = 0; k < transcript->steps->len; k++)
        {
          const ElectorTranscriptStep *step = &g_array_index (transcript->steps, ElectorTranscriptStep, k);

          if (step->asked.trace != NULL)
            list_overlaps (found, &step->asked, "question", k + 1);
          list_overlaps (found, &step->end, "end", k + 1);
          for (guint value = 0; value < step->step->n_values; value++)
            list_overlaps (found, &step->ends[value], step->step->values[value].label, k + 1);
        }
      if (found->len == 0)
        continue;
      g_test_message ("%s: %s", transcript->lesson->id, found->str);
      g_test_fail ();
    }
}

/* --- Reasons --- */

/* What the picture at the end of a step says; the letters of a sign are in parentheses. */
static void
test_reasons (void)
{
  static const struct
  {
    const char *id;
    guint step; /* from 1 */
    const char *words;
  } shown[] = {
    { "why-a-leader", 1, "|Shared resource|" },
    { "why-a-leader", 1, "|empty|" },
    { "why-a-leader", 3, "|(w1)|" },
    { "why-a-leader", 3, "|Client|" },
    { "why-a-leader", 4, "|Client|Client|" },
    { "what-breaks-bully", 5, "|62 messages|15 × ELECTION|15 × OK|32 × VICTORY|" },
    { "election-cost", 6, "|21|ELECTION|" },
    { "raft-election", 3, "|Leader|term 1|(2)|(1)|(3)|" },
    { "raft-election", 3, "|voted for 2|" },
    { "raft-election", 8, "|term 3|voted for itself|" },
    { "raft-election", 11, "|no: voted for myself|" },
    { "split-brain-and-terms", 10, "|no: I am in term 2|" },
    { "how-many-nodes", 2, "|no: voted for 1|" },
    { "how-many-nodes", 2, "|Voted for node 1: nodes 1, 2, 3|Asked by node 5: nodes 3, 4, 5|In both: node 3|" },
    { "how-many-nodes", 3, "|Voted for node 1: nodes 1, 2, 3|Voted for node 5: nodes 4, 5|" },
    { "how-many-nodes", 7, "|Site C|" },
    { "timeouts-and-leases", 2, "|Job queue|" },
    { "timeouts-and-leases", 2, "|job 6|by node 3|job 7, assigned twice|by node 3 and by node 2|" },
    { "timeouts-and-leases", 4, "|False alarm, in step 3|500 ms: yes|1500 ms: yes|3 s: no|" },
    { "timeouts-and-leases", 5, "|Store|" },
    { "timeouts-and-leases", 9, "|job 4, assigned twice|by node 3 and by node 2|" },
    { "timeouts-and-leases", 11, "|rejected: token 1 < 2|" },
    { "who-may-lead", 2, "|t1|x=1|" },
    { "who-may-lead", 5, "|Entry 3, current term: on 2 of 5 nodes|" },
    { "who-may-lead", 11, "|(t1)|" },
    { "repairing-logs", 2, "|no: my log is newer|" },
    { "repairing-logs", 6, "|no: I lack entry 10|" },
    { "repairing-logs", 6, "|no: entry 10 differs|" },
    { "figure-8", 6, "|Entry 2, earlier term: on 3 of 5 nodes|" },
    { "figure-8", 8, "|added after the vote|" },
    { "figure-8", 11, "|(t4)|AppendEntries: entry 3|" },
    { "up-to-date", 2, "|x = 1, stale|" },
    { "up-to-date", 6, "|x = 2, stale|" },
    { "up-to-date", 7, "|read at node 5:|waiting|" },
    { "up-to-date", 8, "|read at node 3:|x = 3|" },
    { "up-to-date", 10, "|read at node 5:|x = 2|" },
    { "up-to-date", 11, "|write x=2 to node 5:|discarded, never confirmed|" },
    { "up-to-date", 11, "|read at node 2:|x = 1, not linearizable|" },
    { "real-systems", 3, "no: I am in term 5|" },
    { "real-systems", 6, "priority 3" },
    { "real-systems", 7, "zxid 0" },
    { "kafka", 5, "|ISR {3}|" },
    { "kafka", 7, "|acknowledged, but lost|" },
    { "kafka", 8, "|Down|may lead|not in ISR|" },
    { "kafka", 10, "|Down|may lead|not in ISR|" },
    { "which-one", 1, "|19 messages|" },
    { "which-one", 2, "|14 messages|" },
  };
  g_autoptr (ElectorTranscript) transcript = NULL;

  for (gsize i = 0; i < G_N_ELEMENTS (shown); i++)
    {
      g_autoptr (ElectorLesson) lesson = elector_lesson_load (shown[i].id, NULL);
      g_autoptr (Canvas) canvas = NULL;

      if (transcript == NULL || !g_str_equal (transcript->lesson->id, shown[i].id))
        {
          g_clear_pointer (&transcript, elector_transcript_free);
          transcript = elector_transcript_new (lesson);
        }
      canvas = canvas_new (&g_array_index (transcript->steps, ElectorTranscriptStep, shown[i].step - 1).end);
      if (strstr (canvas->words->str, shown[i].words) != NULL)
        continue;
      g_test_message ("%s, step %u: %s is not in %s", shown[i].id, shown[i].step, shown[i].words, canvas->words->str);
      g_test_fail ();
    }
}

/* Each duration that the step about the lease's margin states is written in its diagram. */
static void
test_durations (void)
{
  g_autoptr (ElectorLesson) lesson = elector_lesson_load ("timeouts-and-leases", NULL);
  g_autoptr (ElectorTranscript) transcript = elector_transcript_new (lesson);
  const ElectorTranscriptStep *step = &g_array_index (transcript->steps, ElectorTranscriptStep, 5);
  g_autofree char *text = g_strconcat (step->text, " ", step->verdict, NULL);
  g_autoptr (GRegex) duration = g_regex_new ("([0-9.]+)\\Ws\\b", 0, 0, NULL);
  g_autoptr (Canvas) canvas = canvas_new (&step->end);
  g_autoptr (GMatchInfo) match = NULL;
  g_autoptr (GArray) labels = NULL;
  ElectorTimelineScene lanes;
  guint n = 0;

  elector_timeline_scene_init_for (&lanes, step->end.trace, step->end.diagram.span, NULL, STAGE_WIDTH);
  labels = elector_timeline_place_labels (&canvas->pen, &lanes, step->end.state.config);
  elector_timeline_paint (&canvas->pen, &lanes, step->end.state.config, labels);
  elector_timeline_scene_clear (&lanes);
  for (g_regex_match (duration, text, 0, &match); g_match_info_matches (match); g_match_info_next (match, NULL), n++)
    {
      g_autofree char *number = g_match_info_fetch (match, 1);
      g_autofree char *label = g_strdup_printf ("· \\Q%s\\E\\Ws\\|", number);

      g_assert_true (g_regex_match_simple (label, canvas->words->str, 0, 0));
    }
  g_assert_cmpuint (n, ==, 5);
}

/* Only an announcement wears a crown, and Raft has no such message. A question shows no counts or votes. */
static void
test_left_out (void)
{
  g_autoptr (ElectorLesson) raft = elector_lesson_load ("raft-election", NULL);
  g_autoptr (ElectorLesson) both = elector_lesson_load ("which-one", NULL);
  g_autoptr (ElectorTranscript) election = elector_transcript_new (raft);
  g_autoptr (ElectorTranscript) comparison = elector_transcript_new (both);
  g_autoptr (Canvas) heartbeats = canvas_new (&g_array_index (election->steps, ElectorTranscriptStep, 3).end);
  g_autoptr (Canvas) question = canvas_new (&g_array_index (comparison->steps, ElectorTranscriptStep, 1).asked);

  g_assert_nonnull (strstr (heartbeats->words->str, "|AppendEntries|"));
  g_assert_cmpuint (heartbeats->n_crowned_messages, ==, 0);
  g_assert_null (strstr (heartbeats->words->str, "voted for"));
  g_assert_null (strstr (question->words->str, "messages"));
  g_assert_null (strstr (question->words->str, "voted for"));
}

/* The label of a side would answer the question how many nodes will lead. */
static void
test_verdicts (void)
{
  g_autoptr (ElectorLesson) lesson = elector_lesson_load ("what-breaks-bully", NULL);
  g_autoptr (ElectorTranscript) transcript = elector_transcript_new (lesson);
  g_autoptr (Canvas) question = canvas_new (&g_array_index (transcript->steps, ElectorTranscriptStep, 8).asked);

  g_assert_nonnull (strstr (question->words->str, "|2 nodes up|"));
  g_assert_null (strstr (question->words->str, "can elect"));
}

static void
test_spoilers (void)
{
  g_autoptr (ElectorLesson) lesson = elector_lesson_load ("kafka", NULL);
  g_autoptr (ElectorTranscript) transcript = elector_transcript_new (lesson);
  g_autoptr (Canvas) question = canvas_new (&g_array_index (transcript->steps, ElectorTranscriptStep, 7).asked);

  g_assert_null (strstr (question->words->str, " lead|"));
}

/* The text of the step counts ten messages. */
static void
test_arrows (void)
{
  g_autoptr (ElectorLesson) lesson = elector_lesson_load ("bully-step-by-step", NULL);
  g_autoptr (ElectorTranscript) transcript = elector_transcript_new (lesson);

  g_assert_cmpuint (g_array_index (transcript->steps, ElectorTranscriptStep, 6).end.focus.n_arrows, ==, 10);
}

/* --- Texts and pictures --- */

typedef void (*PictureCheck) (const ElectorTranscriptStep *step, const ElectorLessonPicture *picture, const char *name);

static void
check_all_pictures (gconstpointer data)
{
  const PictureCheck *check = data;
  g_autoptr (GPtrArray) lessons = elector_lesson_load_all (FALSE);

  g_assert_cmpuint (lessons->len, >, 0);
  for (guint i = 0; i < lessons->len; i++)
    {
      g_autoptr (ElectorTranscript) transcript = elector_transcript_new (g_ptr_array_index (lessons, i));

      for (guint k = 0; k < transcript->steps->len; k++)
        {
          const ElectorTranscriptStep *step = &g_array_index (transcript->steps, ElectorTranscriptStep, k);
          g_autofree char *name = g_strdup_printf ("%s, step %u", transcript->lesson->id, k + 1);

          if (step->asked.trace != NULL)
            (*check) (step, &step->asked, name);
          (*check) (step, &step->end, name);
          for (guint value = 0; value < step->step->n_values; value++)
            (*check) (step, &step->ends[value], name);
        }
    }
}

/* A partition that the text states as a fact is drawn, also before the answer. */
static void
check_partition (const ElectorTranscriptStep *step, const ElectorLessonPicture *picture, const char *name)
{
  if (g_regex_match_simple ("\\ba partition (cuts|separates|has)", step->text, G_REGEX_CASELESS, 0)
      && !picture->state.network.partitioned)
    g_test_fail_printf ("%s lacks its partition", name);
}

static void G_GNUC_PRINTF (3, 4) assert_says (const char *text, const char *name, const char *format, ...)
{
  g_autofree char *pattern = NULL;
  va_list args;

  va_start (args, format);
  pattern = g_strdup_vprintf (format, args);
  va_end (args);
  if (g_regex_match_simple (pattern, text, G_REGEX_MULTILINE, 0))
    return;
  g_test_message ("%s: %s is not in\n%s", name, pattern, text);
  g_test_fail ();
}

static void
assert_names_message (const char *text, const char *name, const char *heading, const ElectorConfig *config,
                      const ElectorStateFlight *flight)
{
  assert_says (text, name, "^%s:.* %s( \\([^)]*\\))? from node %u to nodes? [^;]*\\b%u\\b", heading,
               elector_protocol_get_message_name (config->protocol, flight->type),
               elector_config_get_id (config, flight->from), elector_config_get_id (config, flight->to));
}

/* The text alternative has every word that is painted in the band of the resource. It says the fence in other words. */
static void
check_resource (const ElectorLessonPicture *picture, const char *text, const char *name)
{
  g_autoptr (Canvas) canvas = canvas_new (picture);

  g_array_set_size (canvas->things, 0);
  elector_resource_paint (&canvas->pen, picture->trace, picture->position, &picture->state, &picture->focus, 0,
                          STAGE_WIDTH);
  g_assert_cmpuint (canvas->things->len, >=, 2);
  for (guint i = 0; i < canvas->things->len; i++)
    {
      const Thing *thing = &g_array_index (canvas->things, Thing, i);

      if (g_str_has_prefix (thing->text, "needs "))
        assert_says (text, name, "^The resource rejects .* %u\\.", picture->state.client.fence);
      else if (thing->kind == KIND_TEXT)
        assert_says (text, name, "^(?=Job queue|Shared resource).*\\Q%s\\E", thing->text);
    }
}

/* The text alternative names all that is in the focus, and no message outside it. */
static void
check_alternative (const ElectorTranscriptStep *step, const ElectorLessonPicture *picture, const char *name)
{
  const ElectorFocus *focus = &picture->focus;
  const ElectorState *state = &picture->state;
  const ElectorConfig *config = state->config;
  g_autofree char *text = elector_focus_describe (focus, picture->trace, picture->position, state);
  gboolean has_flights = FALSE;

  for (guint node = 1; node <= config->n_nodes; node++)
    if (elector_node_set_has (&focus->nodes, node))
      assert_says (text, name, "\\AIn focus: .*\\b%u\\b", elector_config_get_id (config, node));
  for (const ElectorStateFlight *flight = state->flights; flight < state->flights + state->n_flights; flight++)
    if (flight->from != ELECTOR_NO_NODE && elector_focus_has_flight (focus, config->protocol, flight))
      {
        assert_names_message (text, name, "In flight", config, flight);
        has_flights = TRUE;
      }
  g_assert_cmpint (strstr (text, "In flight") != NULL, ==, has_flights);
  for (guint i = 0; i < focus->n_arrows; i++)
    assert_names_message (text, name, focus->arrows[i].is_lost ? "Lost" : "Delivered", config,
                          &focus->arrows[i].flight);
  if (strstr (text, "WRITE from") != NULL)
    assert_says (text, name, "^The client has sent a write to node");
  for (guint i = 0; i < focus->n_refusals; i++)
    assert_says (text, name, "says \\Q%s\\E", focus->refusals[i].reason);
  for (const ElectorFocusEntries *it = focus->entries; it < focus->entries + focus->n_entries; it++)
    {
      g_autofree char *node = it->node == ELECTOR_NO_NODE
                                  ? g_strdup ("every node")
                                  : g_strdup_printf ("node %u", elector_config_get_id (config, it->node));

      assert_says (text, name, "^Marked in the logs:.* (index|indices %u to) %u of %s", it->first, it->last, node);
    }
  for (guint i = 0; i < focus->n_notes; i++)
    assert_says (text, name, "^\\Q%s\\E", focus->notes[i].text);
  for (guint i = 0; i < focus->n_parts; i++)
    if (focus->parts[i].trace != NULL)
      assert_says (text, name, "^Part \\Q%s\\E.*Node 1", focus->parts[i].label);
  if (focus->has_resource)
    check_resource (picture, text, name);
}

/* In each row of Figure 8 (d), the term that was overwritten at index 2 is above the one that replaced it. */
static void
test_overwritten (void)
{
  g_autoptr (ElectorLesson) lesson = elector_lesson_load ("figure-8", NULL);
  g_autoptr (ElectorTranscript) transcript = elector_transcript_new (lesson);

  for (guint step = 9; step <= 10; step++)
    {
      g_autoptr (Canvas) canvas = canvas_new (&g_array_index (transcript->steps, ElectorTranscriptStep, step - 1).end);
      const Thing *things = (const Thing *) (gconstpointer) canvas->things->data;
      guint n = 0;

      for (const Thing *old = things; old + 1 < things + canvas->things->len; old++)
        n += g_str_equal (old->text, "t2") && g_str_equal (old[1].text, "t3")
             && fabs (get_middle (&old->box).x - get_middle (&old[1].box).x) < 2;
      g_assert_cmpuint (n, ==, step == 9 ? 3 : 2); /* In step 10, node 1 is still down. */
    }
}

/* In the Showdown's partition, each leader that commits has an arrow to the resource, which enters no other side. */
static void
check_shared_resource (const char *algorithm, guint n_writers, double width, double height)
{
  const ElectorShowdownClaim *claim = elector_showdown_claims_find ("partitions");
  g_autoptr (ElectorScenario) script = elector_showdown_claim_write_script (claim);
  g_autoptr (ElectorScenario) scenario =
      elector_scenario_new_with_equal_timers (script, elector_registry_find_protocol (algorithm));
  g_autoptr (ElectorRun) run = elector_run_new (scenario);
  g_autoptr (ElectorClaimEvidence) evidence = NULL;
  g_autoptr (Canvas) canvas = NULL;
  ElectorLessonPicture end = { .scenario = scenario, .trace = elector_run_get_trace (run) };
  ElectorStageScene scene;
  guint n_arrows = 0;

  elector_run_advance (run, claim->until);
  end.state = *elector_trace_get_end (end.trace);
  end.position = elector_trace_get_length (end.trace);
  evidence = elector_claim_evidence_new (claim, run, &end.state, end.position);
  canvas = canvas_new (&end);
  g_array_set_size (canvas->things, 0);
  elector_stage_scene_init_for (
      &scene, end.state.config, width, height,
      elector_claim_evidence_measure_label (evidence,
                                            elector_stage_measure_label (&canvas->pen, end.state.config, TRUE, FALSE)));
  elector_stage_zones_arrange (&scene, &end.state, &canvas->pen);
  elector_claim_evidence_paint (evidence, &canvas->pen, &scene, &end.state);
  for (guint i = 0; i < canvas->things->len; i++)
    {
      const Thing *thing = &g_array_index (canvas->things, Thing, i);

      n_arrows += thing->kind == KIND_LINE;
      for (guint k = 0; k < scene.n_zones && thing->kind == KIND_LINE; k++)
        g_assert_true (elector_stage_zone_contains (&scene.zones[k], thing->line.start)
                       || !elector_stage_zone_contains (&scene.zones[k], thing->line.end));
      for (guint k = 0; k < scene.n_nodes && thing->kind == KIND_TEXT; k++)
        g_assert_cmpfloat (get_distance (&thing->box, scene.nodes[k]), >, scene.node_radius);
    }
  g_assert_cmpuint (n_arrows, ==, n_writers);
  g_assert_nonnull (strstr (canvas->words->str, "|Shared|resource|"));
  elector_stage_scene_clear (&scene);
}

static void
test_shared_resource (void)
{
  for (guint width = 320; width <= 920; width += 150)
    for (guint height = 280; height <= 680; height += 200)
      {
        g_test_message ("%u×%u", width, height);
        check_shared_resource ("bully", 2, width, height);
        check_shared_resource ("raft", 1, width, height);
      }
}

int
main (int argc, char *argv[])
{
  static const PictureCheck checks[] = { check_partition, check_alternative };

  g_test_init (&argc, &argv, NULL);
  g_test_add_data_func ("/lesson-pictures/partitions", &checks[0], check_all_pictures);
  g_test_add_data_func ("/lesson-pictures/alternatives", &checks[1], check_all_pictures);
  g_test_add_func ("/lesson-pictures/overwritten", test_overwritten);
  g_test_add_func ("/lesson-pictures/overlaps", test_overlaps);
  g_test_add_func ("/lesson-pictures/reasons", test_reasons);
  g_test_add_func ("/lesson-pictures/durations", test_durations);
  g_test_add_func ("/lesson-pictures/left-out", test_left_out);
  g_test_add_func ("/lesson-pictures/verdicts", test_verdicts);
  g_test_add_func ("/lesson-pictures/arrows", test_arrows);
  g_test_add_func ("/lesson-pictures/spoilers", test_spoilers);
  g_test_add_func ("/lesson-pictures/shared-resource", test_shared_resource);
  return g_test_run ();
}
