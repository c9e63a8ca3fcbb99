/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "export/animation.h"

#include "base/error.h"
#include "export/gif.h"
#include "export/picture.h"
#include "outlook/header.h"
#include "trace/pace.h"

#include <glib/gi18n-lib.h>
#include <math.h>

#define MAX_MINUTES 5
#define MAX_NODES 32

/* In hundredths of a second: a frame, and the pause before the animation starts again. */
#define FRAME_DURATION 4
#define FINAL_PAUSE 200

/* The palette comes from about this many evenly spaced frames, and from the first frame with each sign. */
#define N_SAMPLES 16

/* Above the picture are the headline with the time, and two lines for the caption. */
#define MARGIN 16.0
#define HEADLINE_MIDDLE 24.0
#define CAPTION_TOP 40.0
#define HEADER_HEIGHT 80.0
#define BOTTOM_MARGIN 6.0

struct ElectorAnimation
{
  ElectorPace *pace;
  ElectorTime since;
  ElectorTime until;
  guint n_frames;
  GArray *samples; /* of guint: frames */
  GArray *legend;  /* of ElectorState */
  guint n_steps;   /* taken so far: one for each sample, and then one for each frame */

  ElectorLessonPicture picture;
  ElectorBeat part;    /* the picture's key event, if that lasts beyond until */
  ElectorBeat routine; /* the focus between key events: all nodes, and no message */
  const char *caption; /* interned */
  ElectorPictureLayout layout;
  ElectorStageCache cache;
  ElectorPen pen; /* Its cairo context is owned. */
  ElectorGif *gif;
};

/* The pace slows down only for the messages of key events. Others may pass in a frame or two, so their names would
 * flicker. They are left to the legend. */
static void
hide_routine_names (ElectorAnimation *self)
{
  ElectorLessonPicture *picture = &self->picture;

  if (picture->focus.beat == NULL)
    picture->focus.beat = &self->routine;
  for (guint i = 0; i < picture->state.n_flights; i++)
    picture->state.flights[i].is_first = FALSE;
}

/* Moves the picture and the caption to a frame. Returns FALSE if both stay as they are, as in a pause. */
static gboolean
seek (ElectorAnimation *self, guint frame)
{
  ElectorTrace *trace = self->picture.trace;
  const ElectorBeats *beats = elector_trace_get_beats (trace);
  double playing = elector_pace_get_playing_time (self->pace, self->since) + frame * FRAME_DURATION / 100.0;
  gboolean is_last = frame + 1 == self->n_frames;
  ElectorTime time = is_last ? self->until : MAX (elector_pace_get_run_time (self->pace, playing), self->since);
  gboolean moves = time != self->picture.state.time;
  const char *previous = self->caption;
  guint n_begun = elector_beats_find (beats, G_MAXUINT, time);
  const ElectorBeat *beat = NULL;

  /* The key events of one instant get their captions in turn. */
  if (!is_last)
    n_begun = MIN (n_begun, elector_pace_find (self->pace, playing)->beat);
  if (n_begun > 0)
    beat = elector_beats_get_until (beats, n_begun - 1, elector_trace_find_time (trace, self->until), &self->part);
  elector_picture_seek (&self->picture, beat, time);
  hide_routine_names (self);
  self->caption = beat != NULL ? elector_beat_get_sentence (beat, self->picture.state.config) : NULL;
  return moves || self->caption != previous;
}

/* --- Preparation --- */

static gboolean
check_length (double seconds, const char *hint, GError **error)
{
  return seconds <= MAX_MINUTES * 60
         || elector_refuse (error, ELECTOR_ERROR_RANGE,
                            /* Translators: %s is a sentence that says how to export less */
                            _ ("The animation would play for %.0f minutes, and the limit is %d. %s"),
                            ceil (seconds / 60), MAX_MINUTES, hint != NULL ? hint : "");
}

/* Finds the states for the legend, and the frames for the palette. */
static void
survey_frames (ElectorAnimation *self)
{
  ElectorStageSigns signs = { 0 };

  for (guint frame = 0; frame < self->n_frames; frame++)
    {
      ElectorState copy = { 0 };
      gboolean has_new_sign = FALSE;

      seek (self, frame);
      has_new_sign = elector_stage_signs_add (&signs, &self->picture.state);
      if (has_new_sign)
        {
          elector_state_copy (&copy, &self->picture.state);
          g_array_append_val (self->legend, copy);
        }
      if (has_new_sign || (self->n_frames - 1 - frame) % (self->n_frames / N_SAMPLES + 1) == 0)
        g_array_append_val (self->samples, frame);
    }
}

static void
create_canvas (ElectorAnimation *self)
{
  const ElectorSheet *slide = &elector_sheet_sizes[ELECTOR_SHEET_SLIDE];
  const ElectorPictureParts parts = { .legend = &g_array_index (self->legend, ElectorState, 0),
                                      .n_legend = self->legend->len,
                                      .size = { slide->width, slide->height - HEADER_HEIGHT - BOTTOM_MARGIN } };
  cairo_surface_t *surface = cairo_image_surface_create (CAIRO_FORMAT_RGB24, (int) slide->width, (int) slide->height);
  cairo_t *cr = cairo_create (surface);
  PangoContext *context = elector_paper_create_context (cr);

  elector_picture_seek (&self->picture, NULL, self->until);
  elector_picture_layout_init (&self->layout, ELECTOR_PICTURE_WIDE, &parts, &self->picture, NULL);
  elector_pen_init_cairo (&self->pen, cr, context, elector_palette_get (ELECTOR_THEME_LIGHT));
  self->gif = elector_gif_new (cairo_get_target (cr));
  g_object_unref (context);
  cairo_surface_destroy (surface);
}

ElectorAnimation *
elector_animation_new (const ElectorExport *export, GError **error)
{
  ElectorAnimation *self = NULL;
  ElectorPace *pace = NULL;
  double seconds = 0;

  if (elector_trace_get_config (export->trace)->n_nodes > MAX_NODES)
    {
      elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("An animation can show at most %d nodes."), MAX_NODES);
      return NULL;
    }
  if (!elector_trace_check_complete (export->trace, error)) /* The pace needs all records. */
    return NULL;
  pace = elector_pace_new (elector_trace_get_beats (export->trace), export->until, FALSE);
  seconds = elector_pace_get_length (pace) - elector_pace_get_playing_time (pace, export->since);
  if (!check_length (seconds, export->span_hint, error))
    {
      elector_pace_free (pace);
      return NULL;
    }
  self = g_new0 (ElectorAnimation, 1);
  self->pace = pace;
  self->since = export->since;
  self->until = export->until;
  self->n_frames = (guint) ceil (seconds * 100 / FRAME_DURATION) + 1;
  self->samples = g_array_new (FALSE, FALSE, sizeof (guint));
  self->legend = g_array_new (FALSE, FALSE, sizeof (ElectorState));
  g_array_set_clear_func (self->legend, (GDestroyNotify) elector_state_clear);
  self->picture = (ElectorLessonPicture) { elector_run_get_scenario (export->run), export->trace, G_MAXUINT };
  self->routine.last_time = -1;
  for (guint node = 1; node <= elector_trace_get_config (export->trace)->n_nodes; node++)
    elector_node_set_add (&self->routine.nodes, (ElectorNodeId) node);
  survey_frames (self);
  create_canvas (self);
  return self;
}

void
elector_animation_free (ElectorAnimation *self)
{
  elector_gif_free (self->gif);
  cairo_destroy (self->pen.cr);
  elector_pen_clear (&self->pen);
  elector_stage_cache_clear (&self->cache);
  elector_state_clear (&self->picture.state);
  g_array_unref (self->legend);
  g_array_unref (self->samples);
  elector_pace_free (self->pace);
  g_free (self);
}

/* --- The frames --- */

static void
paint (ElectorAnimation *self)
{
  static const ElectorInk caption_ink = { 17, FALSE, ELECTOR_COLOR_FOREGROUND, 1 };
  static const ElectorInk time_ink = { 15, FALSE, ELECTOR_COLOR_DIM, 1 };
  ElectorInk headline_ink = { 21, TRUE, ELECTOR_COLOR_FOREGROUND, 1 };
  const ElectorState *state = &self->picture.state;
  g_autofree char *headline = elector_state_format_headline (state);
  g_autofree char *time = elector_config_format_seconds (state->config, state->time);
  ElectorPen *pen = &self->pen;
  double width = self->layout.width - 2 * MARGIN;
  double room = 0;

  elector_palette_set_source (&pen->palette, pen->cr, ELECTOR_COLOR_BACKGROUND, 1);
  cairo_paint (pen->cr);
  pen->push (pen, 0, HEADER_HEIGHT, 0);
  elector_picture_paint (&self->picture, pen, &self->layout, &self->cache);
  pen->pop (pen);
  room = width - MARGIN - elector_pen_write (pen, time, &time_ink, MARGIN + width, HEADLINE_MIDDLE, 1, width);
  headline_ink.size *= room / fmax (room, elector_pen_measure (pen, headline, &headline_ink, NULL));
  elector_pen_write (pen, headline, &headline_ink, MARGIN, HEADLINE_MIDDLE, 0, G_MAXDOUBLE);
  if (self->caption != NULL)
    elector_pen_write_lines (pen, self->caption, &caption_ink, MARGIN, CAPTION_TOP, width);
}

gboolean
elector_animation_step (ElectorAnimation *self)
{
  guint n_samples = self->samples->len;

  if (self->n_steps == n_samples + self->n_frames || !elector_trace_check_complete (self->picture.trace, NULL))
    return FALSE;
  if (self->n_steps < n_samples)
    {
      seek (self, g_array_index (self->samples, guint, self->n_steps));
      paint (self);
      elector_gif_add_sample (self->gif);
    }
  else if (seek (self, self->n_steps - n_samples) || self->n_steps == n_samples)
    {
      paint (self);
      elector_gif_add_frame (self->gif, FRAME_DURATION);
    }
  else
    elector_gif_extend_frame (self->gif, FRAME_DURATION);
  self->n_steps++;
  return TRUE;
}

guint
elector_animation_get_percent (const ElectorAnimation *self)
{
  return 100 * self->n_steps / (self->samples->len + self->n_frames);
}

GBytes *
elector_animation_finish (ElectorAnimation *self, GError **error)
{
  while (elector_animation_step (self))
    continue;
  if (!elector_trace_check_complete (self->picture.trace, error))
    return NULL;
  if (cairo_status (self->pen.cr) != CAIRO_STATUS_SUCCESS)
    {
      g_set_error_literal (error, G_IO_ERROR, G_IO_ERROR_FAILED, cairo_status_to_string (cairo_status (self->pen.cr)));
      return NULL;
    }
  elector_gif_extend_frame (self->gif, FINAL_PAUSE);
  return elector_gif_finish (self->gif, error);
}
