/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The timeouts on a timeline: bars under the lanes to scale, and dots on them by event. A part of the scene.
 *
 * A bar is solid while its timer runs, and dotted for the time that it had left. It is orange and ends in a disc if the
 * timer expires; otherwise it is gray, and a ring marks when it was due. */

#include "scene/timeline-scene.h"

#include "core/lease.h"

#include <glib/gi18n-lib.h>
#include <math.h>

#define MAX_TRACKS 3

/* Shorter bars are left out. */
#define MIN_WIDTH 5.0

#define END_SIZE 9.0
#define DOT_PITCH 5.0

/* A label needs a track of this height, and keeps these distances from the line beside it and from the bar's ends. */
#define LABEL_HEIGHT 12.0
#define LABEL_PADDING 4.0
#define LABEL_INSET 10.0
#define LABEL_STEP 12.0

/* What a bar keeps free for a label after it. */
#define LABEL_ROOM 160.0

typedef enum
{
  PLACE_INSIDE,
  PLACE_AFTER,
  PLACE_BEFORE,
} Place;

typedef struct
{
  double low;
  double high;
} Room;

static ElectorTimelineTimer *
get_timer (const ElectorTimelineScene *self, guint i)
{
  return &g_array_index (self->timers, ElectorTimelineTimer, i);
}

/* --- Places --- */

/* Puts a bar on the first track of its lane where no timer is running. It cuts off the dotted rest of the one before.
 * last: for each track, 1 + the index of its last bar. */
static void
add_timer (ElectorTimelineScene *self, const ElectorTimerRun *run, guint *last)
{
  ElectorTimelineTimer bar = { .run = *run,
                               .x = elector_timeline_scene_get_x (self, run->start),
                               .right = elector_timeline_scene_get_x (self, MAX (run->due, run->end)),
                               .free_left = self->left,
                               .free_right = self->width };

  while (bar.track < MAX_TRACKS && last[bar.track] > 0 && get_timer (self, last[bar.track] - 1)->run.end > run->start)
    bar.track++;
  if (bar.track == MAX_TRACKS || bar.right - bar.x < MIN_WIDTH || run->end < self->start)
    return;
  if (last[bar.track] > 0)
    {
      ElectorTimelineTimer *before = get_timer (self, last[bar.track] - 1);

      before->is_cut = before->right > bar.x;
      before->right = MIN (before->right, bar.x);
      before->free_right = MIN (bar.x, self->width);
      bar.free_left = MAX (before->right + LABEL_ROOM * self->text_scale, self->left);
    }
  self->n_tracks = MAX (self->n_tracks, bar.track + 1);
  g_array_append_val (self->timers, bar);
  last[bar.track] = self->timers->len;
}

/* The margin of a lock is the time from the expiry with which its holder steps down, until the first expiry of a longer
 * timer that another node had running then. There is one only if no node leads meanwhile. */
static void
find_margin (ElectorTimelineScene *self, const ElectorHistory *history, ElectorTimelineTimer *bar)
{
  const ElectorTimerRun *own = &bar->run;
  guint n, gap = elector_history_find_reign (history, own->end);
  const ElectorHistoryReign *reigns = elector_history_get_reigns (history, &n);
  ElectorTime first = gap + 1 < n ? reigns[gap + 1].time : self->end;

  if (own->fate != ELECTOR_TIMER_EXPIRED || gap == 0 || reigns[gap].time != own->end || reigns[gap].n_leaders > 0
      || reigns[gap - 1].leader != own->node)
    return;
  for (guint i = 0; i < self->timers->len; i++)
    {
      const ElectorTimerRun *other = &get_timer (self, i)->run;

      if (other->fate == ELECTOR_TIMER_EXPIRED && other->node != own->node && other->start < own->end
          && other->end > own->end && other->end <= first && other->due - other->start > own->due - own->start)
        {
          first = other->end;
          bar->margin = i + 1;
        }
    }
}

/* Of a canceled timer that began before the picture, the rest shows nothing: its length cannot be compared. */
static gboolean
is_remnant (const ElectorTimelineScene *self, const ElectorTimerRun *run)
{
  return run->fate == ELECTOR_TIMER_CANCELED && run->end - self->start < self->start - run->start;
}

static gboolean
is_chosen (const ElectorTimelineScene *self, ElectorNodeId node)
{
  return self->choice.nodes == 0 || (node <= 64 && (self->choice.nodes >> (node - 1) & 1) != 0);
}

static void
add_dots (ElectorTimelineScene *self, ElectorTrace *trace)
{
  double margin = elector_timeline_scene_get_margin (self);
  gint64 start = elector_timeline_scene_get_place (self, self->left - margin);
  gint64 stop = elector_timeline_scene_get_place (self, self->width + margin);
  guint n = 0;
  const ElectorStoryStep *steps = elector_story_get_steps (self->story, &n);
  guint first = ELECTOR_BISECT (i, 0, n, steps[i].place < start);

  if (elector_story_find_place (self->story, stop) > first + ELECTOR_TIMELINE_MAX_FAINT)
    return;
  for (guint i = first; i < n && steps[i].place <= stop; i++)
    {
      const ElectorRecord *record = elector_trace_get_record (trace, steps[i].position);
      double x = elector_timeline_scene_get_x (self, steps[i].place);
      ElectorTimelineTimer dot = { elector_story_get_timer (self->story, &steps[i]), steps[i].position, .x = x,
                                   .right = x };

      if (steps[i].kind == ELECTOR_STORY_TIMEOUT && is_chosen (self, record->node)
          && (self->choice.timers == 0 || (self->choice.timers >> record->detail & 1) != 0))
        g_array_append_val (self->timers, dot);
    }
}

static void
add_bars (ElectorTimelineScene *self, ElectorTrace *trace)
{
  g_autoptr (GArray) runs = NULL;
  g_autofree guint *last = NULL;

  runs = elector_timeouts_find (trace, self->start, elector_timeline_scene_get_time (self, self->width), self->horizon,
                                self->choice.timers);
  last = g_new0 (guint, (gsize) self->n_nodes * MAX_TRACKS);
  for (guint i = 0; i < runs->len; i++)
    {
      const ElectorTimerRun *run = &g_array_index (runs, ElectorTimerRun, i);

      if (is_chosen (self, run->node) && (self->choice.timers != 0 || !is_remnant (self, run)))
        add_timer (self, run, &last[(gsize) (run->node - 1) * MAX_TRACKS]);
    }
  for (guint i = 0; i < self->timers->len && elector_protocol_is_lease (elector_trace_get_config (trace)->protocol);
       i++)
    find_margin (self, elector_trace_get_history (trace), get_timer (self, i));
}

/* A bar that is only the remainder of its timeout gets no length: one would contradict the ruler, and the other the
 * setting. */
void
elector_timeline_scene_update_timers (ElectorTimelineScene *self, ElectorTrace *trace)
{
  self->n_tracks = 0;
  if (self->by_event && !self->choice.hides_timers)
    add_dots (self, trace);
  if (elector_timeline_scene_has_tracks (self))
    add_bars (self, trace);
  for (guint i = 0; i < self->timers->len; i++)
    {
      ElectorTimelineTimer *timer = get_timer (self, i);
      ElectorTime timeout = elector_timer_run_get_timeout (&timer->run, trace);

      timer->length = self->by_event || timeout == timer->run.due - timer->run.start ? timeout : 0;
    }
}

static double
get_track_height (const ElectorTimelineScene *self)
{
  return MIN (self->row_height - elector_timeline_scene_get_band_height (self),
              ELECTOR_TIMELINE_TRACK_HEIGHT * self->text_scale);
}

/* Returns the middle of a bar or a dot, or -1 if its lane has no room for its track. */
double
elector_timeline_scene_get_timer_y (const ElectorTimelineScene *self, const ElectorTimelineTimer *bar)
{
  double band = elector_timeline_scene_get_band_height (self), track = get_track_height (self);

  if (self->by_event)
    return elector_timeline_scene_get_y (self, bar->run.node);
  if (band + (bar->track + 1) * track > self->row_height + 0.5)
    return -1;
  return elector_timeline_scene_get_y (self, bar->run.node) + band / 2 + (bar->track + 0.5) * track;
}

/* --- Signs --- */

static void
draw_end (const ElectorSign *self, cairo_t *cr, const ElectorPalette *palette)
{
  cairo_arc (cr, 0, 0, self->size / 2 - 0.75, 0, 2 * G_PI);
  elector_palette_set_source (palette, cr, self->hollow ? ELECTOR_COLOR_BACKGROUND : self->color, 1);
  cairo_fill_preserve (cr);
  elector_palette_set_source (palette, cr, self->color, 1);
  cairo_set_line_width (cr, 1.5);
  cairo_stroke (cr);
}

static ElectorSign
get_end_sign (gboolean has_expired, double size)
{
  return (ElectorSign) { .draw = draw_end,
                         .size = size,
                         .reach = size / 2 + 1,
                         .color = has_expired ? ELECTOR_COLOR_FOCUS : ELECTOR_COLOR_OUTLINE,
                         .hollow = !has_expired };
}

static void
draw_sample (const ElectorSign *self, cairo_t *cr, const ElectorPalette *palette)
{
  ElectorSign end = get_end_sign (!self->hollow, END_SIZE - 1);

  if (self->hollow)
    for (int i = 0; i < 3; i++)
      cairo_rectangle (cr, -self->size / 2 + 3.5 * i, -1, 2, 2);
  else
    cairo_rectangle (cr, -self->size / 2, -1.5, self->size - 2, 3);
  elector_palette_set_source (palette, cr, end.color, 1);
  cairo_fill (cr);
  cairo_translate (cr, (self->size - end.size) / 2, 0);
  draw_end (&end, cr, palette);
}

/* The end of a bar, for a legend. */
ElectorSign
elector_timeline_get_timer_sign (gboolean has_expired)
{
  return (ElectorSign) { .draw = draw_sample, .size = 18, .reach = 10, .hollow = !has_expired };
}

/* --- Painting --- */

static void
paint_dots (ElectorPen *pen, const ElectorTimelineScene *scene, ElectorColor color, double from, double to, double y)
{
  double first = MAX (1, ceil ((scene->left - from) / DOT_PITCH));

  for (guint i = 0; from + (first + i) * DOT_PITCH + 2 < MIN (to, scene->width); i++)
    elector_pen_fill (pen, color, 1, elector_pen_snap (pen, from + (first + i) * DOT_PITCH), y - 1, 2, 2);
}

static void
paint_end (ElectorPen *pen, const ElectorTimelineScene *scene, gboolean has_expired, double x, double y)
{
  ElectorSign sign = get_end_sign (has_expired, CLAMP (floor (get_track_height (scene)), END_SIZE / 1.5, END_SIZE));

  if (x >= scene->left && x <= scene->width)
    pen->sign (pen, &sign, elector_pen_snap (pen, x), y);
}

static void
paint_bar (ElectorPen *pen, const ElectorTimelineScene *scene, const ElectorTimelineTimer *bar, double y)
{
  const ElectorTimerRun *run = &bar->run;
  gboolean has_expired = run->fate == ELECTOR_TIMER_EXPIRED;
  ElectorColor color = has_expired ? ELECTOR_COLOR_FOCUS : ELECTOR_COLOR_OUTLINE;
  double solid_end = elector_timeline_scene_get_x (scene, MIN (run->end, run->due));
  double from = MAX (bar->x, scene->left), to = MIN (solid_end, scene->width);
  double thickness = has_expired && get_track_height (scene) >= END_SIZE ? 4 : 2;
  double tick = MIN (4, floor (get_track_height (scene) / 2));

  if (to > from)
    elector_pen_fill (pen, color, 1, from, y - thickness / 2, to - from, thickness);
  if (bar->x >= scene->left)
    elector_pen_fill (pen, color, 1, elector_pen_snap (pen, bar->x), y - tick, 2, 2 * tick);
  paint_dots (pen, scene, color, solid_end - 2, bar->right, y);
  if (!bar->is_cut && (!has_expired || run->end < run->due))
    paint_end (pen, scene, FALSE, elector_timeline_scene_get_x (scene, run->due), y);
}

/* Whether a label there would hide the head of a message. */
static gboolean
hides_message (const ElectorTimelineScene *scene, double left, double right, double y)
{
  const double reach = ELECTOR_TIMELINE_MESSAGE_SIZE / 2, height = get_track_height (scene) / 2 + reach;

  for (guint i = 0; i < scene->arrows->len; i++)
    {
      const ElectorTimelineArrow *arrow = &g_array_index (scene->arrows, ElectorTimelineArrow, i);
      ElectorPoint head = arrow->line.end;

      if (!arrow->faint && head.x > left - reach && head.x < right + reach && fabs (head.y - y) < height)
        return TRUE;
    }
  return FALSE;
}

/* Returns the first and the last place for the left end of a label of this width. There is none if low > high. */
static Room
find_room (const ElectorTimelineScene *scene, const ElectorTimelineTimer *bar, double width, Place place)
{
  double before = bar->x - width - 1, after = bar->right + END_SIZE / 2 + 1;
  double end = bar->run.fate == ELECTOR_TIMER_EXPIRED
                   ? elector_timeline_scene_get_x (scene, MIN (bar->run.end, bar->run.due))
                   : bar->right;

  if (place == PLACE_BEFORE)
    return (Room) { MAX (before, bar->free_left), MIN (before, scene->width - width) };
  if (place == PLACE_AFTER)
    return (Room) { MAX (after, scene->left), bar->margin > 0 ? -1 : MIN (after, bar->free_right - width) };
  return (Room) { MAX (bar->x, scene->left) + LABEL_INSET, MIN (end, scene->width) - LABEL_INSET - width };
}

/* Returns the left end of a label of this width, or -1 if there is no room. */
static double
place_label (const ElectorTimelineScene *scene, const ElectorTimelineTimer *bar, double width, Place place,
             gboolean may_hide)
{
  Room room = find_room (scene, bar, width, place);
  double y = elector_timeline_scene_get_timer_y (scene, bar);

  for (guint i = 0; room.low + i * LABEL_STEP <= room.high; i++)
    if (may_hide || !hides_message (scene, room.low + i * LABEL_STEP, room.low + i * LABEL_STEP + width, y))
      return room.low + i * LABEL_STEP;
  return -1;
}

static ElectorInk
get_ink (const ElectorPen *pen, const ElectorTimelineScene *scene, gboolean is_strong)
{
  return (ElectorInk) { ELECTOR_TIMELINE_TEXT_SIZE
                            * CLAMP (get_track_height (scene) / ELECTOR_TIMELINE_TEXT_SIZE, 1, pen->text_scale),
                        is_strong, is_strong ? ELECTOR_COLOR_FOREGROUND : ELECTOR_COLOR_DIM, 1 };
}

/* Returns FALSE if another label is in its way. */
static gboolean
add_label (GArray *labels, const ElectorTimelineScene *scene, const char *text, const ElectorInk *ink, double x,
           double y, double width)
{
  double half = MIN (floor (get_track_height (scene) / 2), ceil (0.65 * ink->size));
  ElectorTimelineLabel label = { .kind = ELECTOR_TIMELINE_LABEL_TIMER,
                                 .position = ELECTOR_NO_RECORD,
                                 .box = { x, y - half, width, 2 * half },
                                 .ink = *ink };

  if (elector_timeline_labels_cover (labels, &label.box)
      || g_strlcpy (label.text, text, sizeof label.text) >= sizeof label.text)
    return FALSE;
  g_array_append_val (labels, label);
  return TRUE;
}

static gboolean
shows_expiry (const ElectorTimelineScene *scene, guint timer)
{
  for (guint i = 0; i < scene->timers->len; i++)
    if (get_timer (scene, i)->run.timer == timer && get_timer (scene, i)->run.fate == ELECTOR_TIMER_EXPIRED)
      return TRUE;
  return FALSE;
}

/* Adds the longest label that fits, like "election timer · 712 ms". It hides a message only if a lesson has chosen
 * its timer, and it has no other place. */
static void
label_bar (ElectorPen *pen, const ElectorTimelineScene *scene, const ElectorConfig *config,
           const ElectorTimelineTimer *bar, double y, GArray *labels)
{
  const ElectorInk ink = get_ink (pen, scene, bar->run.fate == ELECTOR_TIMER_EXPIRED);
  const char *name = elector_protocol_get_timer_name (config->protocol, bar->run.timer);
  g_autofree char *duration = bar->length > 0 ? elector_timeline_format_timeout (bar->length) : NULL;
  /* Translators: the name of a timer, like "election" */
  g_autofree char *named = g_strdup_printf (_ ("%s timer"), name);
  g_autofree char *full = g_strjoin (" · ", named, duration, NULL);
  g_autofree char *brief = g_strjoin (" · ", name, duration, NULL);
  const struct
  {
    const char *text;
    Place place;
    gboolean may_hide;
  } forms[] = { { full, PLACE_INSIDE },          { brief, PLACE_INSIDE },    { full, PLACE_BEFORE },
                { full, PLACE_AFTER },           { brief, PLACE_BEFORE },    { brief, PLACE_AFTER },
                { brief, PLACE_INSIDE, TRUE },   { duration, PLACE_INSIDE }, { brief, PLACE_AFTER, TRUE },
                { duration, PLACE_INSIDE, TRUE } };
  /* The timer that expired has the name. Beside it, only the length of the others matters. */
  gboolean is_rival =
      scene->choice.timers == 0 && bar->run.fate != ELECTOR_TIMER_EXPIRED && shows_expiry (scene, bar->run.timer);
  gboolean matters =
      scene->choice.timers != 0 && (bar->run.fate == ELECTOR_TIMER_EXPIRED || bar->right - bar->x > 2 * LABEL_ROOM);

  for (guint i = 0; i < G_N_ELEMENTS (forms) && forms[i].text != NULL; i++)
    {
      double width = elector_pen_measure (pen, forms[i].text, &ink, NULL) + 2 * LABEL_PADDING;
      double x = place_label (scene, bar, width, forms[i].place, forms[i].may_hide && matters);

      if (x >= 0 && (!is_rival || forms[i].text == duration)
          && add_label (labels, scene, forms[i].text, &ink, x, y, width))
        return;
    }
}

/* The margin reaches from the end of the holder's bar to that of the other's. Returns FALSE if it is not drawn. */
static gboolean
find_margin_ends (const ElectorTimelineScene *scene, const ElectorTimelineTimer *bar, double *left, double *right)
{
  const ElectorTimelineTimer *other = bar->margin > 0 ? get_timer (scene, bar->margin - 1) : NULL;

  if (other == NULL || get_track_height (scene) < LABEL_HEIGHT || elector_timeline_scene_get_timer_y (scene, other) < 0)
    return FALSE;
  *left = bar->right + END_SIZE / 2;
  *right = elector_timeline_scene_get_x (scene, other->run.end);
  return *left >= scene->left && *right > *left && *right <= bar->free_right;
}

static void
label_margin (ElectorPen *pen, const ElectorTimelineScene *scene, const ElectorTimelineTimer *bar, double y,
              GArray *labels)
{
  const ElectorInk ink = get_ink (pen, scene, TRUE);
  g_autofree char *duration = NULL;
  g_autofree char *text = NULL;
  double left = 0;
  double right = 0;
  double width = 0;

  if (!find_margin_ends (scene, bar, &left, &right))
    return;
  duration = elector_timeline_format_period (get_timer (scene, bar->margin - 1)->run.end - bar->run.end);
  /* Translators: how much earlier the holder of a lock stops than another node may take it */
  text = g_strdup_printf (_ ("margin · %s"), duration);
  width = elector_pen_measure (pen, text, &ink, NULL) + 2 * LABEL_PADDING;
  if (width + LABEL_INSET + LABEL_PADDING <= right - left)
    add_label (labels, scene, text, &ink, (left + right - width) / 2, y, width);
  else if (right + width + 2 <= bar->free_right)
    add_label (labels, scene, text, &ink, right + 2, y, width);
}

/* Adds the labels of the bars. */
void
elector_timeline_place_timer_labels (ElectorPen *pen, const ElectorTimelineScene *scene, const ElectorConfig *config,
                                     GArray *labels)
{
  for (guint i = 0; i < scene->timers->len && get_track_height (scene) >= LABEL_HEIGHT; i++)
    {
      const ElectorTimelineTimer *bar = get_timer (scene, i);
      double y = elector_pen_snap (pen, elector_timeline_scene_get_timer_y (scene, bar));

      if (y < 0)
        continue;
      label_margin (pen, scene, bar, y, labels);
      if (bar->free_right - MIN (bar->x, bar->free_left) > 4 * LABEL_INSET)
        label_bar (pen, scene, config, bar, y, labels);
    }
}

/* Measures the margin, with a dashed line to the end of the other bar. */
static void
paint_margin (ElectorPen *pen, const ElectorTimelineScene *scene, const ElectorTimelineTimer *bar, double y)
{
  double left = 0;
  double right = 0;
  double other_y = 0;

  if (!find_margin_ends (scene, bar, &left, &right))
    return;
  other_y = elector_timeline_scene_get_timer_y (scene, get_timer (scene, bar->margin - 1));
  for (guint i = 0; 6 * i + 3 < fabs (other_y - y); i++)
    elector_pen_fill (pen, ELECTOR_COLOR_FOCUS, 1, elector_pen_snap (pen, right - 0.5), MIN (y, other_y) + 6 * i, 1, 3);
  elector_timeline_paint_dimension (pen, ELECTOR_COLOR_FOREGROUND, left, right, y, TRUE, TRUE);
}

void
elector_timeline_paint_timers (ElectorPen *pen, const ElectorTimelineScene *scene)
{
  /* From the last to the first, so that a disc lies on the start of the next bar. */
  for (guint i = scene->timers->len; i > 0; i--)
    {
      const ElectorTimelineTimer *bar = get_timer (scene, i - 1);
      double y = elector_pen_snap (pen, elector_timeline_scene_get_timer_y (scene, bar));

      if (y < 0)
        continue;
      if (!scene->by_event)
        paint_bar (pen, scene, bar, y);
      paint_margin (pen, scene, bar, y);
      if (bar->run.fate == ELECTOR_TIMER_EXPIRED)
        paint_end (pen, scene, TRUE, scene->by_event ? bar->x : elector_timeline_scene_get_x (scene, bar->run.end), y);
    }
}
