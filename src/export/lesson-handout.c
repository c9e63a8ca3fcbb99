/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "export/lesson-handout.h"

#include "base/error.h"
#include "base/units.h"
#include "export/paper-run.h"
#include "outlook/header.h"
#include "run/scenario-point.h"
#include "scene/focus-paint.h"
#include "scene/resource-scene.h"
#include "scene/stage-paint.h"
#include "scene/timeout-chart.h"
#include "textbook/exercise.h"

#include <glib/gi18n-lib.h>
#include <math.h>

/* A picture has about the proportions of the stage in a laptop's window. */
#define PICTURE_WIDTH 860.0
#define HEADLINE_HEIGHT 34.0
#define STAGE_HEIGHT 440.0
#define STAGE_HEIGHT_WITH_DIAGRAM 320.0
#define LANES_MARGIN 8.0

/* A page of the PDF is A4 in portrait orientation. */
#define PAGE_MARGIN 42.0
#define BLOCK_GAP 7.0
#define TITLE_HEIGHT 24.0
#define PICTURE_SCALE 0.56

/* Pango takes quadratic time to wrap a paragraph, so it gets at most this many bytes at once. */
#define PIECE_LENGTH 2000

/* Limits of a PDF, in bytes: one word, and all its text. */
#define MAX_WORD_LENGTH 500000
#define MAX_TOTAL_LENGTH 3000000

typedef enum
{
  BLOCK_TITLE,
  BLOCK_TEXT,
  BLOCK_QUESTION,
  BLOCK_PICTURE,
} BlockKind;

/* A paragraph or a picture. The nodes in a paragraph are marked as they look in its picture. */
typedef struct
{
  BlockKind kind;
  const char *text;
  const ElectorLessonPicture *picture;
} Block;

static void
add_block (GArray *blocks, BlockKind kind, const char *text, const ElectorLessonPicture *picture)
{
  const Block block = { kind, text, picture };

  if (picture->trace != NULL && (kind == BLOCK_PICTURE || text != NULL))
    g_array_append_val (blocks, block);
}

/* The handout lists the steps, and then the answers to those that have one. */
typedef struct
{
  const ElectorTranscript *transcript;
  gboolean has_answers;
} Handout;

/* Returns the blocks of item i: a step, or from the number of steps on the answer to one. There may be none. */
static GArray *
list_blocks (const Handout *self, guint i)
{
  const GArray *steps = self->transcript->steps;
  const ElectorTranscriptStep *step = &g_array_index (steps, ElectorTranscriptStep, i % steps->len);
  gboolean has_answer = step->asked.trace != NULL;
  gboolean is_chosen = step->step != NULL && step->step->initial == ELECTOR_LESSON_NO_VALUE;
  const ElectorLessonPicture *first = has_answer ? &step->asked : &step->end;
  GArray *blocks = g_array_new (FALSE, FALSE, sizeof (Block));

  if (i < steps->len)
    {
      add_block (blocks, BLOCK_TITLE, step->title, first);
      add_block (blocks, BLOCK_TEXT, step->text, first);
      add_block (blocks, BLOCK_PICTURE, NULL, first);
      add_block (blocks, BLOCK_QUESTION, step->question, first);
      add_block (blocks, BLOCK_TEXT, step->choices, first);
      add_block (blocks, BLOCK_TEXT, step->task, first);
      add_block (blocks, BLOCK_QUESTION, step->problem, first);
    }
  else if (self->has_answers)
    {
      add_block (blocks, BLOCK_TEXT, step->verdict, &step->end);
      for (guint k = 0; is_chosen && k < step->step->n_values; k++)
        {
          add_block (blocks, BLOCK_QUESTION, elector_lesson_translate (step->step->values[k].label), &step->ends[k]);
          add_block (blocks, BLOCK_PICTURE, NULL, &step->ends[k]);
        }
      if (has_answer && !is_chosen)
        add_block (blocks, BLOCK_PICTURE, NULL, &step->end);
    }
  return blocks;
}

static char *
format_position (const ElectorTranscript *transcript, guint i)
{
  if (transcript->lesson->challenge != NULL)
    return g_strdup (i == 0 ? _ ("Challenge") : _ ("Solution"));
  if (i >= transcript->steps->len)
    return g_strdup_printf (_ ("Answer to step %u"), i - transcript->steps->len + 1);
  return g_strdup_printf (_ ("Step %u of %u"), i + 1, transcript->lesson->steps->len);
}

/* --- The picture of a step --- */

static gboolean
shows_logs (const ElectorLessonPicture *self)
{
  return elector_focus_shows_logs (&self->focus, &self->state,
                                   elector_log_grid_is_wanted (self->scenario, self->trace, self->position));
}

static gboolean
has_diagram (const ElectorLessonPicture *self)
{
  return self->diagram.span.high > 0 && self->diagram.span.low < self->state.time;
}

/* Lays out the step's diagram, which shows nothing of what comes after the picture. */
static void
init_lanes (ElectorTimelineScene *lanes, const ElectorLessonPicture *self)
{
  const ElectorTimelineChoice choice = { self->diagram.timers, self->diagram.nodes,
                                         .hides_messages = self->focus.n_messages == 0 };
  ElectorRange span = self->diagram.span;

  if (elector_trace_get_end (self->trace)->time > self->state.time)
    span.high = MIN (span.high, self->state.time);
  elector_timeline_scene_init_for (lanes, self->trace, span, &choice, PICTURE_WIDTH - 2 * LANES_MARGIN);
}

static double
get_stage_height (const ElectorLessonPicture *self)
{
  return has_diagram (self) && !shows_logs (self) ? STAGE_HEIGHT_WITH_DIAGRAM : STAGE_HEIGHT;
}

static double
get_picture_height (const ElectorLessonPicture *self)
{
  double height = HEADLINE_HEIGHT + get_stage_height (self) + ELECTOR_PAPER_LEGEND_HEIGHT;
  ElectorTimelineScene lanes;

  if (!has_diagram (self))
    return height;
  init_lanes (&lanes, self);
  height += LANES_MARGIN + lanes.height + (lanes.choice.hides_messages ? 1.5 : 2.5) * ELECTOR_PAPER_LEGEND_HEIGHT;
  elector_timeline_scene_clear (&lanes);
  return height;
}

static char *
describe_stage (const ElectorLessonPicture *self)
{
  g_auto (ElectorLogGrid) grid = { 0 };
  g_autofree char *stage = elector_focus_describe (&self->focus, self->trace, self->position, &self->state);
  GString *text = g_string_new (stage);
  ElectorTimelineScene lanes;

  elector_log_grid_init_for (&grid, &self->state, self->trace, self->position);
  if (shows_logs (self))
    {
      g_autofree char *logs = elector_log_grid_describe (&grid);

      g_string_append_printf (text, "\n%s", logs);
    }
  if (has_diagram (self))
    {
      g_autofree char *diagram = NULL;

      init_lanes (&lanes, self);
      diagram = elector_paper_describe_lanes (&lanes, self->trace, &self->state);
      g_string_append_printf (text, "\n%s", diagram);
      elector_timeline_scene_clear (&lanes);
    }
  return g_string_free (text, FALSE);
}

static char *
describe_picture (const ElectorLessonPicture *self)
{
  const ElectorLessonFailovers *chart = &self->failovers;

  return chart->length > 0 ? elector_failover_chart_describe (chart->labels, chart->times, chart->length)
                           : describe_stage (self);
}

static void
paint_diagram (ElectorPen *pen, const ElectorLessonPicture *self, double top)
{
  ElectorTimelineScene lanes;

  init_lanes (&lanes, self);
  elector_paper_paint_lanes (pen, &lanes, self->state.config, LANES_MARGIN, top + LANES_MARGIN);
  elector_timeline_scene_clear (&lanes);
}

/* The legend explains only the messages that the picture shows: its arrows, and some of those in flight. */
static void
paint_legend (ElectorPen *pen, const ElectorLessonPicture *self, double y)
{
  g_autofree ElectorStateFlight *flights = g_new (ElectorStateFlight, ELECTOR_FOCUS_MAX_ARROWS + self->state.n_flights);
  gboolean is_ring = elector_protocol_is_ring (self->state.config->protocol);
  ElectorState shown = self->state;

  shown.flights = flights;
  shown.n_flights = 0;
  for (guint i = 0; i < self->focus.n_arrows; i++)
    flights[shown.n_flights++] = self->focus.arrows[i].flight;
  for (guint i = 0; i < self->state.n_flights; i++)
    if (elector_stage_shows_flight (&self->state, &self->focus, &self->state.flights[i], self->state.time, is_ring))
      flights[shown.n_flights++] = self->state.flights[i];
  elector_paper_paint_stage_legend (pen, &shown, 1, 8, PICTURE_WIDTH, y);
}

/* width is that of the nodes and their logs. */
static void
paint_stage (ElectorPen *pen, const ElectorLessonPicture *self, double width)
{
  const ElectorInk ink = { 18, TRUE, ELECTOR_COLOR_FOREGROUND, 1 };
  const ElectorState *state = &self->state;
  const ElectorFocus *focus = &self->focus;
  g_autofree char *headline = elector_state_format_headline (state);
  double height = get_stage_height (self);
  double figure_height = elector_focus_get_figure_height (focus, height);
  double bottom = height;
  g_auto (ElectorLogGrid) grid = { 0 };

  elector_pen_write (pen, headline, &ink, 8, HEADLINE_HEIGHT / 2, 0, PICTURE_WIDTH - 16);
  pen->push (pen, 0, HEADLINE_HEIGHT, 0);
  if (elector_focus_shows_resource (focus, state))
    {
      bottom -= elector_resource_get_height (pen, state->config, focus);
      elector_resource_paint (pen, self->trace, self->position, state, focus, bottom, PICTURE_WIDTH);
    }
  bottom -= figure_height;
  if (figure_height > 0)
    elector_focus_paint_figure (focus, pen, bottom, PICTURE_WIDTH, figure_height);
  elector_log_grid_init_for (&grid, state, self->trace, self->position);
  elector_log_grid_set_focus (&grid, focus);
  elector_paper_paint_focus (pen, state, shows_logs (self) ? &grid : NULL, focus, state->time, width, bottom);
  paint_legend (pen, self, height + ELECTOR_PAPER_LEGEND_HEIGHT / 2);
  if (has_diagram (self))
    paint_diagram (pen, self, height + ELECTOR_PAPER_LEGEND_HEIGHT);
  pen->pop (pen);
}

static void
paint_picture (ElectorPen *pen, gpointer user_data)
{
  const ElectorLessonPicture *self = user_data;
  const ElectorLessonFailovers *chart = &self->failovers;

  if (chart->length > 0)
    elector_failover_chart_paint (chart->labels, chart->times, chart->length, pen, PICTURE_WIDTH,
                                  get_picture_height (self));
  else
    paint_stage (pen, self, PICTURE_WIDTH);
}

/* --- The point of a scenario --- */

/* Three lines of the sentence, below the picture. */
#define POINT_HEIGHT 76.0

static void
paint_point (ElectorPen *pen, gpointer user_data)
{
  const ElectorLessonPicture *self = user_data;
  const ElectorInk ink = { 15, FALSE, ELECTOR_COLOR_FOREGROUND, 1 };
  int timer = elector_scenario_get_point_timer (self->scenario);
  g_auto (ElectorTimeoutChart) chart = { 0 };

  paint_stage (pen, self, timer >= 0 ? PICTURE_WIDTH / 2 : PICTURE_WIDTH);
  if (timer >= 0)
    {
      elector_timeout_chart_init (&chart, self->trace, &self->state, (guint) timer);
      pen->push (pen, PICTURE_WIDTH / 2, HEADLINE_HEIGHT, 0);
      elector_timeout_chart_paint (&chart, pen, PICTURE_WIDTH / 2, STAGE_HEIGHT);
      pen->pop (pen);
    }
  elector_pen_write_lines (pen, elector_scenario_get_point_text (self->scenario), &ink, 8,
                           get_picture_height (self) + 6, PICTURE_WIDTH - 16);
}

GBytes *
elector_lesson_handout_print_point (ElectorScenario *scenario, ElectorTime time, ElectorExportFormat format,
                                    GError **error)
{
  g_autoptr (ElectorRun) run = elector_run_new (scenario);
  ElectorLessonPicture picture = { .scenario = scenario, .trace = elector_run_get_trace (run), .position = G_MAXUINT };
  GBytes *bytes;

  elector_run_advance (run, time);
  elector_trace_seek (picture.trace, &picture.state, &picture.position, elector_trace_get_length (picture.trace), time);
  elector_scenario_focus_point (scenario, &picture.focus, picture.trace, &picture.state, picture.position);
  bytes = elector_paper_print (format, PICTURE_WIDTH, get_picture_height (&picture) + POINT_HEIGHT,
                               elector_scenario_get_point_text (scenario), paint_point, &picture, error);
  elector_state_clear (&picture.state);
  return bytes;
}

/* --- A web page --- */

static void
append_escaped (GString *page, const char *text, guint start, gssize length)
{
  g_autofree char *escaped = g_markup_escape_text (text + start, length);

  g_string_append (page, escaped);
}

static void
append_color (GString *page, const char *property, const ElectorRgba *color)
{
  g_string_append_printf (page, "%s:#%02lx%02lx%02lx%02lx;", property, lroundf (color->red * 255),
                          lroundf (color->green * 255), lroundf (color->blue * 255), lroundf (color->alpha * 255));
}

static void
append_paragraph (GString *page, const Block *block)
{
  g_autoptr (GArray) marks = elector_focus_list_text_marks (&block->picture->focus, block->text, &block->picture->state,
                                                            elector_palette_get (ELECTOR_THEME_LIGHT));
  guint done = 0;

  g_string_append (page, block->kind == BLOCK_QUESTION ? "<p>" : "<p class=\"text\">");
  for (guint i = 0; i < marks->len; i++)
    {
      const ElectorTextMark *mark = &g_array_index (marks, ElectorTextMark, i);
      gboolean is_opaque = mark->ground.alpha >= 1;

      append_escaped (page, block->text, done, mark->start - done);
      g_string_append (page, mark->is_node ? "<mark class=\"node\" style=\"" : "<mark style=\"");
      if (is_opaque || !mark->is_node) /* The gray of a crashed node follows the page's colors. */
        append_color (page, "background", &mark->ground);
      if (is_opaque)
        append_color (page, "color", &mark->ink);
      g_string_append (page, "\">");
      append_escaped (page, block->text, mark->start, mark->end - mark->start);
      g_string_append (page, "</mark>");
      done = mark->end;
    }
  append_escaped (page, block->text, done, -1);
  g_string_append (page, "</p>\n");
}

static void
append_title (GString *page, const char *title)
{
  g_string_append (page, "<h2 style=\"margin:0.2em 0\">");
  append_escaped (page, title, 0, -1);
  g_string_append (page, "</h2>\n");
}

static gboolean
append_picture (GString *page, const ElectorLessonPicture *picture, GError **error)
{
  g_autofree char *description = describe_picture (picture);

  return elector_hand_out_append_picture (page, PICTURE_WIDTH, get_picture_height (picture), description, paint_picture,
                                          (gpointer) picture, error);
}

static GBytes *
make_page (const Handout *handout, GError **error)
{
  const ElectorTranscript *transcript = handout->transcript;
  ElectorScenario *scenario = transcript->lesson->scenario;
  const char *description = transcript->lesson->challenge == NULL ? elector_scenario_get_description (scenario) : NULL;
  g_autoptr (GString) items = g_string_new (NULL);

  for (guint i = 0; i < 2 * transcript->steps->len; i++)
    {
      g_autoptr (GArray) blocks = list_blocks (handout, i);
      g_autofree char *position = format_position (transcript, i);

      if (blocks->len == 0)
        continue;
      g_string_append (items, "<li class=\"step\">\n<small>");
      append_escaped (items, position, 0, -1);
      g_string_append (items, "</small>\n");
      for (guint k = 0; k < blocks->len; k++)
        {
          const Block *block = &g_array_index (blocks, Block, k);

          if (block->kind == BLOCK_TITLE)
            append_title (items, block->text);
          else if (block->kind != BLOCK_PICTURE)
            append_paragraph (items, block);
          else if (!append_picture (items, block->picture, error))
            return NULL;
        }
      g_string_append (items, "</li>\n");
    }
  return elector_hand_out_frame_items (elector_scenario_get_title (scenario), description != NULL ? description : "",
                                       items->str);
}

/* --- A PDF --- */

typedef struct
{
  ElectorPen *pen;
  double width; /* between the margins */
  double bottom;
  double y;
} Pages;

/* Continues on a new page unless there is room for something of this height. */
static void
make_room (Pages *self, double height)
{
  if (self->y + height <= self->bottom)
    return;
  cairo_show_page (self->pen->cr);
  self->y = PAGE_MARGIN;
}

/* Writes the start of a text line by line, because it may be longer than a page. Returns the rest. */
static const char *
write_piece (Pages *self, ElectorPaperElement element, const char *text, const ElectorInk *ink,
             const ElectorLessonPicture *picture)
{
  const double pitch = ink->size * 1.35;
  const char *rest = strlen (text) > PIECE_LENGTH ? g_utf8_prev_char (text + PIECE_LENGTH) : text + strlen (text);
  g_autofree char *piece = g_strndup (text, (gsize) (rest - text));
  g_autoptr (PangoAttrList) marks =
      picture != NULL ? elector_focus_mark_text (&picture->focus, piece, &picture->state, &self->pen->palette) : NULL;
  g_autoptr (PangoLayout) layout = NULL;
  GSList *line = NULL;
  GSList *end = NULL;

  elector_pen_measure (self->pen, "", ink, NULL); /* Sets the font. */
  layout = pango_layout_copy (self->pen->layout);
  pango_layout_set_text (layout, piece, -1);
  pango_layout_set_single_paragraph_mode (layout, FALSE);
  pango_layout_set_wrap (layout, PANGO_WRAP_WORD_CHAR);
  pango_layout_set_width (layout, pango_units_from_double (self->width));
  pango_layout_set_attributes (layout, marks);
  line = pango_layout_get_lines_readonly (layout);

  /* The last line is incomplete, so it begins the next piece. */
  if (*rest != '\0' && line->next != NULL)
    {
      end = g_slist_last (line);
      rest = text + ((PangoLayoutLine *) end->data)->start_index;
    }
  while (line != end)
    {
      make_room (self, pitch);
      elector_paper_begin_element (self->pen, element, piece);
      for (; line != end && self->y + pitch <= self->bottom; line = line->next)
        {
          elector_palette_set_source (&self->pen->palette, self->pen->cr, ink->color, ink->alpha);
          cairo_move_to (self->pen->cr, PAGE_MARGIN, self->y + ink->size);
          pango_cairo_show_layout_line (self->pen->cr, line->data);
          self->y += pitch;
        }
      elector_paper_end_element (self->pen);
    }
  return rest;
}

/* Marks the nodes as they look in picture, unless that is NULL. */
static void
write_paragraph (Pages *self, ElectorPaperElement element, const char *text, const ElectorInk *ink,
                 const ElectorLessonPicture *picture)
{
  while (*text != '\0')
    text = write_piece (self, element, text, ink, picture);
  self->y += BLOCK_GAP;
}

static void
paint_block (Pages *self, const Block *block)
{
  const ElectorInk ink = { 10.5, block->kind == BLOCK_QUESTION, ELECTOR_COLOR_FOREGROUND, 1 };
  cairo_t *cr = self->pen->cr;
  g_autofree char *description = NULL;
  double height = 0;

  if (block->kind == BLOCK_TITLE)
    {
      const ElectorInk large = { 16, TRUE, ELECTOR_COLOR_FOREGROUND, 1 };

      write_paragraph (self, ELECTOR_PAPER_SUBHEADING, block->text, &large, NULL);
      return;
    }
  if (block->kind != BLOCK_PICTURE)
    {
      write_paragraph (self, ELECTOR_PAPER_PARAGRAPH, block->text, &ink, block->picture);
      return;
    }
  height = get_picture_height (block->picture);
  make_room (self, height * PICTURE_SCALE);
  description = describe_picture (block->picture);
  elector_paper_begin_element (self->pen, ELECTOR_PAPER_FIGURE, description);
  cairo_save (cr);
  cairo_translate (cr, PAGE_MARGIN + (self->width - PICTURE_WIDTH * PICTURE_SCALE) / 2, self->y);
  cairo_scale (cr, PICTURE_SCALE, PICTURE_SCALE);
  elector_pen_frame (self->pen, ELECTOR_COLOR_FOREGROUND, 0.25, 0, 0, PICTURE_WIDTH, height);
  paint_picture (self->pen, (gpointer) block->picture);
  cairo_restore (cr);
  elector_paper_end_element (self->pen);
  self->y += height * PICTURE_SCALE + BLOCK_GAP;
}

/* Each step and each answer begins a page. */
static void
paint_pages (ElectorPen *pen, gpointer user_data)
{
  const Handout *handout = user_data;
  const ElectorTranscript *transcript = handout->transcript;
  const ElectorSheet *sheet = &elector_sheet_sizes[ELECTOR_SHEET_A4];
  const ElectorInk ink = { 13, TRUE, ELECTOR_COLOR_FOREGROUND, 1 };
  Pages self = { pen, sheet->height - 2 * PAGE_MARGIN, sheet->width - PAGE_MARGIN, PAGE_MARGIN };

  for (guint i = 0; i < 2 * transcript->steps->len; i++)
    {
      g_autoptr (GArray) blocks = list_blocks (handout, i);
      g_autofree char *position = format_position (transcript, i);
      g_autofree char *heading =
          g_strjoin (" · ", elector_scenario_get_title (transcript->lesson->scenario), position, NULL);

      if (blocks->len == 0)
        continue;
      make_room (&self, i > 0 ? sheet->width : 0);
      write_paragraph (&self, ELECTOR_PAPER_HEADING, heading, &ink, NULL);
      for (guint k = 0; k < blocks->len; k++)
        {
          const Block *block = &g_array_index (blocks, Block, k);

          if (block->kind == BLOCK_QUESTION && k + 1 < blocks->len && block[1].kind == BLOCK_PICTURE) /* its title */
            make_room (&self, TITLE_HEIGHT + get_picture_height (block[1].picture) * PICTURE_SCALE);
          paint_block (&self, block);
        }
    }
}

/* Adds the length of a text, which may be NULL, to total. */
static gboolean
check_length (const char *place, const char *text, gsize *total, GError **error)
{
  g_autofree char *word_limit = elector_format_count (MAX_WORD_LENGTH);
  g_autofree char *total_limit = elector_format_count (MAX_TOTAL_LENGTH);

  for (gsize word = 0; text != NULL && *text != '\0'; text++, ++*total)
    {
      word = g_ascii_isspace (*text) ? 0 : word + 1;
      if (word > MAX_WORD_LENGTH)
        /* Translators: a part of a lesson, like "Step 1 of 3", and a number */
        return elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("%s: a word exceeds the limit of %s bytes for a PDF"),
                               place, word_limit);
    }
  return *total <= MAX_TOTAL_LENGTH
         || elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("the lesson’s text exceeds the limit of %s bytes for a PDF"),
                            total_limit);
}

/* The title counts once for each heading. */
static gboolean
check_lengths (const Handout *self, GError **error)
{
  const char *title = elector_scenario_get_title (self->transcript->lesson->scenario);
  gsize total = 0;

  for (guint i = 0; i < 2 * self->transcript->steps->len; i++)
    {
      g_autoptr (GArray) blocks = list_blocks (self, i);
      g_autofree char *position = format_position (self->transcript, i);

      if (blocks->len > 0 && !check_length (_ ("The title"), title, &total, error))
        return FALSE;
      for (guint k = 0; k < blocks->len; k++)
        if (!check_length (position, g_array_index (blocks, Block, k).text, &total, error))
          return FALSE;
    }
  return TRUE;
}

GBytes *
elector_lesson_handout_make (const ElectorTranscript *transcript, gboolean has_answers, ElectorExportFormat format,
                             GError **error)
{
  Handout handout = { transcript, has_answers };
  const ElectorSheet *sheet = &elector_sheet_sizes[ELECTOR_SHEET_A4];

  if (format == ELECTOR_EXPORT_HTML)
    return make_page (&handout, error);
  if (!check_lengths (&handout, error))
    return NULL;
  return elector_paper_print (format, sheet->height, sheet->width,
                              elector_scenario_get_title (transcript->lesson->scenario), paint_pages, &handout, error);
}
