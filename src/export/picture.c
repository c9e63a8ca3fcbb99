/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "export/picture.h"

#include "export/svg-recorder.h"
#include "outlook/header.h"
#include "run/scenario-point.h"
#include "scene/focus-paint.h"
#include "scene/log-paint.h"
#include "scene/resource-scene.h"
#include "scene/stage-paint.h"
#include "scene/timeout-chart.h"
#include "script/script.h"

#include <glib/gi18n-lib.h>
#include <math.h>

/* The wide form has about the proportions of the stage in a laptop's window. */
#define WIDE_WIDTH 860.0
#define WIDE_HEIGHT 600.0
#define WIDE_HEIGHT_ON_PAPER 480.0
#define WIDE_HEIGHT_WITH_DIAGRAM 300.0
#define WIDE_FONT_SIZE 16.0

/* The narrow form fills a phone of 390 pixels. */
#define NARROW_WIDTH 374.0
#define PANE_HEIGHT 300.0
#define FEW_NODES_HEIGHT 250.0
#define MIN_NODES_HEIGHT 210.0
#define MANY_NODES_MIN_HEIGHT 270.0
#define NARROW_FONT_SIZE 14.5
#define FEW_NODES 3
#define MANY_NODES 8
#define FIGURE_COLUMNS 3U
#define FIGURE_ROW_HEIGHT (PANE_HEIGHT / 2)
#define EMPTY_ROW_HEIGHT 32.0

/* Of logs and charts in the narrow form: the height of a row and of all else. */
#define LOG_ROW_HEIGHT 30.0
#define OVERWRITTEN_ROW_HEIGHT 46.0 /* Its cells have two terms. */
#define LOG_FRAME_HEIGHT 112.0
#define CHART_ROW_HEIGHT 46.0
#define CHART_FRAME_HEIGHT 74.0

/* Longer logs have smaller text, so that twelve entries fit. */
#define SHORT_LOG 8
#define LONG_LOG_FONT_SIZE 13.8

/* Enlarges the smallest text of diagrams and legends to 12 pixels. */
#define TEXT_SCALE 1.2
#define MIN_TEXT_SIZE 12.4

#define HEADLINE_HEIGHT 38.0
#define MARGIN 8.0
#define NOTES_WIDTH (NARROW_WIDTH - 3 * MARGIN)

/* Three lines of a scenario's point, below its picture */
#define POINT_HEIGHT 76.0

/* --- The parts --- */

static const ElectorFocus *
get_focus (const ElectorLessonPicture *self)
{
  return self->focus.is_step || self->focus.beat != NULL || self->focus.names_term ? &self->focus : NULL;
}

static gboolean
shows_logs (const ElectorLessonPicture *self)
{
  return elector_focus_shows_logs (&self->focus, &self->state,
                                   elector_log_grid_is_wanted (self->scenario, self->trace, self->position));
}

static gboolean
has_diagram (const ElectorLessonPicture *self)
{
  return self->diagram.chart == 0 && self->diagram.span.high > 0 && self->diagram.span.low <= self->state.time;
}

/* To scale, a step's diagram shows messages only if the step is about some. */
ElectorTimelineChoice
elector_picture_get_diagram_choice (const ElectorLessonDiagram *diagram, const ElectorFocus *focus)
{
  return (ElectorTimelineChoice) { diagram->timers, diagram->nodes,
                                   .hides_messages = focus->n_messages == 0 && !diagram->by_event,
                                   .axis = diagram->by_event ? ELECTOR_TIMELINE_BY_EVENT : ELECTOR_TIMELINE_TO_SCALE };
}

/* Lays out the diagram, which shows nothing of what comes after the picture. */
static void
init_lanes (ElectorTimelineScene *lanes, const ElectorLessonPicture *self, const ElectorPictureLayout *layout)
{
  ElectorTimelineChoice choice = elector_picture_get_diagram_choice (&self->diagram, &self->focus);
  ElectorRange span = self->diagram.span;

  choice.text_scale = TEXT_SCALE;
  if (elector_trace_get_end (self->trace)->time > self->state.time)
    span.high = MIN (span.high, self->state.time);
  elector_timeline_scene_init_for (lanes, self->trace, span, &choice, layout->width - 2 * MARGIN);
}

static void
init_chart (ElectorTimeoutChart *chart, const ElectorLessonPicture *self)
{
  elector_timeout_chart_init_since (chart, self->trace, &self->state, self->diagram.chart - 1, self->diagram.span.low);
}

/* Returns the height of the diagram with its legend. */
static double
paint_diagram (const ElectorLessonPicture *self, ElectorPen *pen, const ElectorPictureLayout *layout, double top)
{
  ElectorTimelineScene lanes;
  double last_row = 0;

  if (!has_diagram (self))
    return 0;
  init_lanes (&lanes, self, layout);
  if (layout->lanes_height > 0 && lanes.height > layout->lanes_height)
    {
      elector_timeline_scene_set_size (&lanes, self->state.config->n_nodes, lanes.width, layout->lanes_height);
      elector_timeline_scene_update (&lanes, elector_trace_get_history (self->trace));
    }
  last_row = elector_paper_paint_lanes (pen, &lanes, 1, self->state.config, MARGIN, top + MARGIN);
  elector_timeline_scene_clear (&lanes);
  return ceil (last_row + ELECTOR_PAPER_LEGEND_HEIGHT / 2 - top);
}

/* Returns its height. For a step, it explains only the messages that are painted. */
static double
paint_legend (const ElectorLessonPicture *self, ElectorPen *pen, const ElectorPictureLayout *layout, double top)
{
  g_autofree ElectorStateFlight *flights = g_new (ElectorStateFlight, ELECTOR_FOCUS_MAX_ARROWS + self->state.n_flights);
  gboolean is_ring = elector_protocol_is_ring (self->state.config->protocol);
  ElectorState shown = self->state;
  gboolean is_run = !self->focus.is_step;
  double first_row = top + ELECTOR_PAPER_LEGEND_HEIGHT / 2;

  if (layout->parts.n_legend == 0)
    return 0;
  for (guint i = 0; i < self->focus.n_arrows; i++)
    flights[i] = self->focus.arrows[i].flight;
  shown.flights = flights;
  shown.n_flights = self->focus.n_arrows;
  for (guint i = 0; i < self->state.n_flights; i++)
    if (elector_stage_shows_flight (&self->state, &self->focus, &self->state.flights[i], self->state.time, is_ring))
      flights[shown.n_flights++] = self->state.flights[i];
  return ELECTOR_PAPER_LEGEND_HEIGHT - first_row
         + elector_paper_paint_stage_legend (pen, is_run ? layout->parts.legend : &shown,
                                             is_run ? layout->parts.n_legend : 1, MARGIN, layout->width, first_row);
}

/* --- The layout --- */

static void
set_text_size (ElectorPen *pen, ElectorPictureForm form)
{
  elector_pen_set_font_size (pen, form == ELECTOR_PICTURE_NARROW ? NARROW_FONT_SIZE : WIDE_FONT_SIZE);
  pen->text_scale = TEXT_SCALE;
  pen->min_text_size = MIN_TEXT_SIZE;
}

static ElectorBox
add_band (ElectorPictureLayout *self, double height)
{
  self->height += height;
  return (ElectorBox) { 0, self->height - height, self->width, height };
}

static void
lay_out_wide (ElectorPictureLayout *self, const ElectorLessonPicture *last, double resource_height,
              double legend_height)
{
  gboolean is_low =
      (has_diagram (last) || (last->diagram.chart > 0 && last->focus.n_notes > 0)) && !self->parts.has_logs;
  double usual = is_low ? WIDE_HEIGHT_WITH_DIAGRAM : self->parts.has_headline ? WIDE_HEIGHT_ON_PAPER : WIDE_HEIGHT;
  double height = self->parts.size.y > 0 ? self->parts.size.y - legend_height : usual;
  double figure_height = elector_focus_get_figure_height (&last->focus, height);

  self->nodes = add_band (self, height - figure_height - resource_height);
  if (last->diagram.chart > 0 && is_low)
    self->chart = add_band (self, WIDE_HEIGHT_WITH_DIAGRAM);
  else if (last->diagram.chart > 0)
    {
      self->nodes.width /= 2;
      self->chart = self->nodes;
      self->chart.x = self->nodes.width;
    }
  if (self->parts.has_logs)
    {
      ElectorPoint size = { self->nodes.width, self->nodes.height };

      self->logs =
          elector_log_layout_split_stage (last->state.config->n_nodes, &last->focus, FALSE, WIDE_FONT_SIZE, &size);
      self->logs.y += self->nodes.y;
      self->nodes.width = size.x;
      self->nodes.height = size.y;
    }
  self->figure = add_band (self, figure_height);
  self->resource = add_band (self, resource_height);
  self->legend = add_band (self, legend_height);
}

static double
get_log_row_height (const ElectorState *state)
{
  for (guint i = 0; i < state->config->n_nodes; i++)
    if (state->safety.logs.nodes[i].overwritten.length > 0)
      return OVERWRITTEN_ROW_HEIGHT;
  return LOG_ROW_HEIGHT;
}

static ElectorBox
add_pane (ElectorPictureLayout *self, ElectorPane pane, double height)
{
  return self->panes[pane] = add_band (self, fmin (ceil (height), PANE_HEIGHT));
}

/* The notes, the resource and the legend stay below the nodes, in this order, as far as those keep their least height.
 * The others get a pane of their own. */
static void
lay_out_nodes (ElectorPictureLayout *self, double least, double wanted, const double *heights)
{
  ElectorBox *const bands[] = { &self->notes, &self->resource, &self->legend };
  double room = PANE_HEIGHT - self->height;
  guint n = 0;

  while (n < G_N_ELEMENTS (bands) && room - ceil (heights[n]) >= least)
    room -= ceil (heights[n++]);
  self->nodes = add_band (self, fmin (wanted, room));
  for (guint i = 0; i < n; i++)
    *bands[i] = add_band (self, ceil (heights[i]));
  self->panes[ELECTOR_PANE_NODES] = (ElectorBox) { 0, 0, self->width, self->height };
  self->panes[ELECTOR_PANE_DETAILS] = add_band (self, 0);
  for (guint i = n; i < G_N_ELEMENTS (bands); i++)
    {
      *bands[i] = add_band (self, ceil (heights[i]));
      self->panes[ELECTOR_PANE_DETAILS].height += bands[i]->height;
    }
}

static void
lay_out_narrow (ElectorPictureLayout *self, ElectorPen *pen, const ElectorLessonPicture *last,
                const ElectorLessonPicture *first, double resource_height, double legend_height)
{
  const ElectorConfig *config = last->state.config;
  guint n = config->n_nodes;
  double figure_height = 0;
  double notes_height = fmax (elector_focus_write_notes (&last->focus, pen, NOTES_WIDTH, TRUE),
                              elector_focus_write_notes (&first->focus, pen, NOTES_WIDTH, TRUE));
  gboolean is_crowded = n > FEW_NODES || elector_protocol_is_ring (config->protocol) || last->state.network.partitioned
                        || first->state.network.partitioned || elector_config_count_sites (config) > 0;

  lay_out_nodes (self, n > MANY_NODES ? MANY_NODES_MIN_HEIGHT : MIN_NODES_HEIGHT,
                 is_crowded ? PANE_HEIGHT : FEW_NODES_HEIGHT,
                 (const double[]) { notes_height > 0 ? notes_height + MARGIN : 0, resource_height, legend_height });
  self->logs = add_pane (self, ELECTOR_PANE_LOGS,
                         self->parts.has_logs ? LOG_FRAME_HEIGHT + n * get_log_row_height (&last->state) : 0);
  for (guint i = 0; i < last->focus.n_parts; i += FIGURE_COLUMNS)
    figure_height += last->focus.parts[i].trace != NULL ? FIGURE_ROW_HEIGHT : EMPTY_ROW_HEIGHT;
  self->figure = add_pane (self, ELECTOR_PANE_FIGURE, figure_height);
  self->chart =
      add_pane (self, ELECTOR_PANE_CHART, last->diagram.chart > 0 ? CHART_FRAME_HEIGHT + n * CHART_ROW_HEIGHT : 0);
}

static double
measure_diagram (const ElectorPictureLayout *self, ElectorPen *pen, const ElectorLessonPicture *last,
                 const ElectorLessonPicture *first)
{
  return fmax (paint_diagram (last, pen, self, 0), paint_diagram (first, pen, self, 0));
}

/* The lanes give up the height that the diagram's legend needs in the pane. */
static void
add_narrow_diagram (ElectorPictureLayout *self, ElectorPen *pen, const ElectorLessonPicture *last,
                    const ElectorLessonPicture *first)
{
  double height = 0;

  self->lanes_height = PANE_HEIGHT;
  while ((height = measure_diagram (self, pen, last, first)) > PANE_HEIGHT && self->lanes_height > PANE_HEIGHT / 2)
    self->lanes_height -= height - PANE_HEIGHT;
  self->diagram = add_pane (self, ELECTOR_PANE_DIAGRAM, height);
}

void
elector_picture_layout_init (ElectorPictureLayout *self, ElectorPictureForm form, const ElectorPictureParts *parts,
                             const ElectorLessonPicture *last, const ElectorLessonPicture *first)
{
  gboolean is_narrow = form == ELECTOR_PICTURE_NARROW;
  g_autoptr (ElectorSvgRecorder) scratch = elector_svg_recorder_new (); /* Legends are measured by painting them. */
  ElectorPen *pen = elector_svg_recorder_get_pen (scratch);
  double resource_height = 0;
  double legend_height = 0;

  first = first != NULL ? first : last;
  set_text_size (pen, form);
  *self = (ElectorPictureLayout) { form, *parts,
                                   is_narrow           ? NARROW_WIDTH
                                   : parts->size.x > 0 ? parts->size.x
                                                       : WIDE_WIDTH };
  if (last->failovers.length > 0)
    {
      self->chart = is_narrow ? add_pane (self, ELECTOR_PANE_CHART,
                                          CHART_FRAME_HEIGHT + last->failovers.length * CHART_ROW_HEIGHT)
                              : add_band (self, WIDE_HEIGHT);
      self->panes[ELECTOR_PANE_CHART] = self->chart;
      return;
    }
  self->parts.has_logs |= shows_logs (last) || shows_logs (first);
  if (elector_focus_shows_resource (&last->focus, &last->state))
    resource_height = elector_resource_get_height (pen, last->state.config, &last->focus);
  legend_height = paint_legend (last, pen, self, 0);
  add_band (self, parts->has_headline ? HEADLINE_HEIGHT : 0);
  if (is_narrow)
    {
      lay_out_narrow (self, pen, last, first, resource_height, legend_height);
      add_narrow_diagram (self, pen, last, first);
      return;
    }
  lay_out_wide (self, last, resource_height, legend_height);
  self->diagram = add_band (self, measure_diagram (self, pen, last, first));
  self->panes[ELECTOR_PANE_NODES] = (ElectorBox) { 0, 0, self->width, ceil (self->height) };
}

/* --- Panes --- */

const char *
elector_pane_get_name (ElectorPane pane)
{
  const char *const names[] = { _ ("Nodes"),  _ ("Details"), C_ ("replicated", "Logs"),
                                _ ("Figure"), _ ("Chart"),   _ ("Diagram") };

  return names[pane];
}

/* A layout also has room for the notes, chart or diagram that an open question hides. */
gboolean
elector_picture_has_pane (const ElectorLessonPicture *self, const ElectorPictureLayout *layout, ElectorPane pane)
{
  if (pane == ELECTOR_PANE_DETAILS && layout->resource.height + layout->legend.height == 0 && self->focus.n_notes == 0)
    return FALSE;
  return layout->panes[pane].height > 0 && (pane != ELECTOR_PANE_DIAGRAM || has_diagram (self))
         && (pane != ELECTOR_PANE_CHART || self->diagram.chart > 0 || self->failovers.length > 0);
}

/* A step asks for its chart or diagram, so that comes first. Logs are there for a whole lesson: they are in focus if
 * the step marks entries, or if its text is about them and it marks nothing among the nodes. */
ElectorPane
elector_picture_find_focus (const ElectorLessonPicture *self, const ElectorPictureLayout *layout)
{
  const ElectorFocus *focus = &self->focus;

  if (!focus->is_step)
    return ELECTOR_N_PANES;
  for (ElectorPane pane = ELECTOR_PANE_CHART; pane <= ELECTOR_PANE_DIAGRAM; pane++)
    if (elector_picture_has_pane (self, layout, pane))
      return pane;
  if (layout->panes[ELECTOR_PANE_LOGS].height > 0
      && (focus->n_entries > 0
          || (focus->names_logs && focus->nodes.n + focus->n_messages + focus->n_majorities == 0
              && !focus->has_resource)))
    return ELECTOR_PANE_LOGS;
  return focus->has_resource && layout->resource.y >= layout->panes[ELECTOR_PANE_NODES].height ? ELECTOR_PANE_DETAILS
                                                                                               : ELECTOR_PANE_NODES;
}

/* --- Painting --- */

static void
paint_nodes (const ElectorLessonPicture *self, ElectorPen *pen, const ElectorPictureLayout *layout,
             ElectorStageCache *cache)
{
  ElectorFocus focus = self->focus;

  if (layout->notes.height > 0)
    {
      if (focus.n_notes > 0)
        pen->box (pen, ELECTOR_COLOR_OUTLINE, 0.15, MARGIN, layout->notes.y, layout->width - 2 * MARGIN,
                  layout->notes.height, 6, FALSE);
      pen->push (pen, 2 * MARGIN, layout->notes.y + MARGIN / 2, 0);
      elector_focus_write_notes (&focus, pen, NOTES_WIDTH, FALSE);
      pen->pop (pen);
      focus.n_notes = 0;
    }
  pen->push (pen, 0, layout->nodes.y, 0);
  elector_paper_paint_cluster (pen, cache, &self->state, get_focus (self) != NULL ? &focus : NULL, self->state.time,
                               (ElectorPoint) { layout->nodes.width, layout->nodes.height },
                               layout->form == ELECTOR_PICTURE_NARROW ? ELECTOR_STAGE_PHONE
                               : layout->nodes.width < WIDE_WIDTH     ? ELECTOR_STAGE_SHARED
                                                                      : ELECTOR_STAGE_ROOMY);
  pen->pop (pen);
}

static void
paint_logs (const ElectorLessonPicture *self, ElectorPen *pen, const ElectorBox *box)
{
  g_auto (ElectorLogGrid) grid = { 0 };

  elector_log_grid_init_for (&grid, &self->state, self->trace, self->position);
  elector_log_grid_set_focus (&grid, &self->focus);
  elector_log_grid_paint (&grid, pen, self->focus.last_index > SHORT_LOG ? LONG_LOG_FONT_SIZE : WIDE_FONT_SIZE, box->x,
                          box->y, box->width, box->height);
}

static void
paint_figure (const ElectorLessonPicture *self, ElectorPen *pen, const ElectorPictureLayout *layout)
{
  gboolean is_narrow = layout->form == ELECTOR_PICTURE_NARROW;
  guint n_columns = is_narrow ? FIGURE_COLUMNS : self->focus.n_parts;
  double height = is_narrow ? FIGURE_ROW_HEIGHT : layout->figure.height;
  ElectorFocus row = self->focus;

  for (guint i = 0; i * height < layout->figure.height; i++, row.parts += row.n_parts)
    {
      row.n_parts = MIN (n_columns, self->focus.n_parts - i * n_columns);
      elector_focus_paint_figure (&row, pen, layout->figure.y + i * height,
                                  MARGIN + (layout->width - MARGIN) * row.n_parts / n_columns,
                                  fmin (height, layout->figure.height - i * height));
    }
}

static void
paint_chart (const ElectorLessonPicture *self, ElectorPen *pen, const ElectorBox *box)
{
  const ElectorLessonFailovers *failovers = &self->failovers;
  g_auto (ElectorTimeoutChart) chart = { 0 };

  pen->push (pen, box->x, box->y, 0);
  if (failovers->length > 0)
    elector_failover_chart_paint (failovers->labels, failovers->times, failovers->length, pen, box->width, box->height);
  else if (self->diagram.chart > 0)
    {
      init_chart (&chart, self);
      elector_timeout_chart_paint (&chart, pen, box->width, box->height);
    }
  pen->pop (pen);
}

void
elector_picture_paint (const ElectorLessonPicture *self, ElectorPen *pen, const ElectorPictureLayout *layout,
                       ElectorStageCache *cache)
{
  g_auto (ElectorStageCache) own = { 0 };

  set_text_size (pen, layout->form);
  if (layout->chart.height > 0)
    paint_chart (self, pen, &layout->chart);
  if (layout->nodes.height == 0)
    return;
  if (layout->parts.has_headline)
    {
      const ElectorInk ink = { layout->form == ELECTOR_PICTURE_WIDE ? 18 : 0, TRUE, ELECTOR_COLOR_FOREGROUND, 1 };
      g_autofree char *headline = elector_state_format_headline (&self->state);

      elector_pen_write_lines (pen, headline, &ink, MARGIN, MARGIN / 2, layout->width - 2 * MARGIN);
    }
  if (layout->resource.height > 0)
    elector_resource_paint (pen, self->trace, self->position, &self->state, &self->focus, layout->resource.y,
                            layout->width);
  if (layout->figure.height > 0)
    paint_figure (self, pen, layout);
  if (layout->logs.height > 0)
    paint_logs (self, pen, &layout->logs);
  paint_nodes (self, pen, layout, cache != NULL ? cache : &own);
  paint_legend (self, pen, layout, layout->legend.y);
  paint_diagram (self, pen, layout, layout->diagram.y);
}

/* --- The text alternative --- */

static void
take_line (GString *text, char *line)
{
  g_string_append_printf (text, "%s%s", text->len > 0 ? "\n" : "", line);
  g_free (line);
}

char *
elector_picture_describe (const ElectorLessonPicture *self, const ElectorPictureLayout *layout)
{
  g_auto (ElectorLogGrid) grid = { 0 };
  g_auto (ElectorTimeoutChart) chart = { 0 };
  ElectorTimelineScene lanes;
  GString *text = NULL;

  if (self->failovers.length > 0)
    return elector_failover_chart_describe (self->failovers.labels, self->failovers.times, self->failovers.length);
  text = g_string_new (NULL);
  take_line (text, self->focus.is_step
                       ? elector_focus_describe (&self->focus, self->trace, self->position, &self->state)
                       : elector_paper_describe_stage (&self->state, NULL));
  if (layout->logs.height > 0)
    {
      elector_log_grid_init_for (&grid, &self->state, self->trace, self->position);
      take_line (text, elector_log_grid_describe (&grid));
    }
  if (self->diagram.chart > 0)
    {
      init_chart (&chart, self);
      take_line (text, elector_timeout_chart_describe (&chart));
    }
  if (has_diagram (self))
    {
      init_lanes (&lanes, self, layout);
      take_line (text, elector_paper_describe_lanes (&lanes, self->trace, &self->state));
      elector_timeline_scene_clear (&lanes);
    }
  return g_string_free (text, FALSE);
}

/* --- Pictures of a run --- */

void
elector_picture_seek (ElectorLessonPicture *self, const ElectorBeat *beat, ElectorTime time)
{
  elector_trace_seek (self->trace, &self->state, &self->position, elector_trace_find_time (self->trace, time), time);
  self->focus = (ElectorFocus) { 0 };
  if (beat != NULL && beat->messages != NULL && elector_beat_is_told (beat, time))
    {
      elector_focus_set_beat (&self->focus, beat, self->trace, &self->state, self->position);
      elector_focus_add_hops (&self->focus, self->trace, &self->state, self->position);
    }
  /* The sentence stays after its messages have arrived, so its votes do too. */
  self->focus.shows_votes |= beat != NULL && elector_hand_out_is_about_votes (self->trace, beat);
  if (beat != NULL)
    elector_focus_add_topics (&self->focus, elector_beat_get_sentence (beat, self->state.config));
}

typedef struct
{
  ElectorLessonPicture picture;
  ElectorPictureLayout layout;
} Point;

static void
paint_point (ElectorPen *pen, gpointer user_data)
{
  const Point *self = user_data;
  const ElectorInk ink = { WIDE_FONT_SIZE, FALSE, ELECTOR_COLOR_FOREGROUND, 1 };

  elector_picture_paint (&self->picture, pen, &self->layout, NULL);
  elector_pen_write_lines (pen, elector_scenario_get_point_text (self->picture.scenario), &ink, MARGIN,
                           self->layout.height + MARGIN, self->layout.width - 2 * MARGIN);
}

GBytes *
elector_picture_print_point (ElectorScenario *scenario, ElectorTime time, ElectorExportFormat format, GError **error)
{
  g_autoptr (ElectorRun) run = elector_run_new (scenario);
  Point point = { .picture = { .scenario = scenario, .trace = elector_run_get_trace (run), .position = G_MAXUINT } };
  ElectorLessonPicture *picture = &point.picture;
  const ElectorPictureParts parts = { .has_headline = TRUE, .legend = &picture->state, .n_legend = 1 };
  GBytes *bytes = NULL;

  elector_run_advance (run, time);
  elector_picture_seek (picture, NULL, time);
  elector_scenario_focus_point (scenario, &picture->focus, picture->trace, &picture->state, picture->position);
  picture->diagram =
      (ElectorLessonDiagram) { .span.low = -1, .chart = (guint) (elector_scenario_get_point_timer (scenario) + 1) };
  elector_picture_layout_init (&point.layout, ELECTOR_PICTURE_WIDE, &parts, picture, NULL);
  bytes = elector_paper_print (format, point.layout.width, point.layout.height + POINT_HEIGHT,
                               elector_scenario_get_point_text (scenario), paint_point, &point, error);
  elector_state_clear (&picture->state);
  return bytes;
}
