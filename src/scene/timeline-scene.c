/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "scene/timeline-scene.h"

#include "base/units.h"
#include "core/deciding-values.h"
#include "core/lease.h"
#include "core/node-ids.h"
#include "core/stores.h"

#include <math.h>
#include <string.h>

/* The width of the names of the rows, the gap above the lanes, and where these begin. */
#define LEFT 40.0

/* LEFT has room for four digits; each further digit of an id takes this much. */
#define DIGIT_WIDTH 8.0
#define GAP 4.0

/* The lowest and the highest row. */
#define ROW_HEIGHT_MIN 3.0
#define ROW_HEIGHT_MAX 92.0

/* A lower row has no room for timers. */
#define ROW_HEIGHT_FOR_TRACKS 8.0
#define BAND_HEIGHT_MAX 15.0

/* Where the height is free: that of a row with one track, what the names of messages add, that of a row by event, and
 * all rows at most. */
#define ROW_HEIGHT 39.0
#define NAMES_HEIGHT 17.0
#define EVENT_ROW_HEIGHT 50.0
#define ROWS_HEIGHT_MAX 800.0

/* The client's lane: its parts, and its most tracks. */
#define LINK_ROW_HEIGHT 14.0
#define CLIENT_TRACK_HEIGHT 17.0
#define FOLDS_HEIGHT 4.0
#define MAX_CLIENT_TRACKS 4

/* That lane may take what rows of this height leave, or else this share of the height. Its first track and its links may
 * take up to half, and so may the tracks that the user's own operations need. */
#define ROOMY_ROW_HEIGHT ROW_HEIGHT
#define CLIENT_SHARE 0.27

/* By event: the foot, and how far outside the picture things are laid out, so that scrolling moves no label. */
#define FOOT_HEIGHT 15.0
#define MARGIN 160.0

/* In a file, the last step has this much room for its words, and no step is wider than this. */
#define TAIL (ELECTOR_STORY_STEP * 5 / 2)
#define STEP_WIDTH_MAX 40.0

/* In larger clusters an election has too many steps to read, so their default axis is to scale. */
#define MAX_NODES_BY_EVENT 50

/* From a microsecond over a hundred pixels to an hour in one. */
#define SCALE_MIN 0.01
#define SCALE_MAX ((double) ELECTOR_MAX_DURATION)

/* Free room behind the last record, as a share of the width: when the whole run is shown, and at most. */
#define ROOM_AT_END 0.06
#define ROOM_AT_END_MAX 0.75

#define TICK_DISTANCE 84.0

/* Marks that are nearer to each other than this are drawn as one, unless they have names. Only so many have. */
#define MARK_DISTANCE 9.0
#define MAX_NAMED_MARKS 48u

/* To find out what is broken at the left edge, this many marks before it are read. */
#define MAX_MARKS_BACK 512u

/* The scale before anybody has zoomed. */
#define STANDARD_SCALE 1500.0

static double
get_client_height (const ElectorTimelineScene *self, guint n_tracks, gboolean has_link_row)
{
  if (n_tracks == 0 || !self->has_client)
    return 0;
  return round ((has_link_row ? LINK_ROW_HEIGHT : GAP) * self->text_scale) + round (FOLDS_HEIGHT * self->text_scale)
         + n_tracks * round (CLIENT_TRACK_HEIGHT * self->text_scale);
}

/* Places all that lies above the rows of the nodes. */
static void
stack_head (ElectorTimelineScene *self)
{
  ElectorTimelineClientLane *client = &self->client;
  double scale = self->text_scale;

  /* By event the ruler has no ticks. Only the window needs it, for the cursor's handle. */
  self->ruler_bottom = self->by_event && self->horizon != ELECTOR_NEVER ? 0 : round (ELECTOR_TIMELINE_RULER_HEIGHT * scale);
  self->marks_bottom = self->ruler_bottom + round (ELECTOR_TIMELINE_MARKS_HEIGHT * scale);
  self->reigns_bottom = self->marks_bottom + (self->is_leaderless ? 0 : round (ELECTOR_TIMELINE_REIGN_HEIGHT * scale));
  client->top = self->reigns_bottom + (client->n_tracks > 0);
  client->tracks_top = client->top + round ((client->has_link_row ? LINK_ROW_HEIGHT : GAP) * scale);
  client->track_height = round (CLIENT_TRACK_HEIGHT * scale);
  client->bottom = self->reigns_bottom + get_client_height (self, client->n_tracks, client->has_link_row);
  self->top = client->bottom + GAP;
}

static void
set_text_scale (ElectorTimelineScene *self, double scale)
{
  self->text_scale = scale;
  self->left = round (LEFT * scale);
  stack_head (self);
}

void
elector_timeline_scene_init (ElectorTimelineScene *self)
{
  *self = (ElectorTimelineScene) { .usec_per_pixel = STANDARD_SCALE, .horizon = ELECTOR_NEVER,
                                   .cursor = ELECTOR_NEVER, .client = { MAX_CLIENT_TRACKS, TRUE } };
  set_text_scale (self, 1);
  elector_timeline_scene_forget (self);
}

const char *const elector_timeline_axis_ids[ELECTOR_TIMELINE_N_AXES] = { "default", "events", "time" };

/* An unknown id is the default. */
ElectorTimelineAxis
elector_timeline_find_axis (const char *id)
{
  for (ElectorTimelineAxis axis = 0; axis < ELECTOR_TIMELINE_N_AXES; axis++)
    if (g_ascii_strcasecmp (id, elector_timeline_axis_ids[axis]) == 0)
      return axis;
  return ELECTOR_TIMELINE_DEFAULT_AXIS;
}

/* The default is by event, except where durations are the point: for locks, for imported logs, and if timers are chosen
 * or messages hidden. */
ElectorTimelineAxis
elector_timeline_choice_get_axis (const ElectorTimelineChoice *self, ElectorTrace *trace)
{
  const ElectorConfig *config = elector_trace_get_config (trace);

  if (self->axis != ELECTOR_TIMELINE_DEFAULT_AXIS)
    return self->axis;
  return self->timers != 0 || self->hides_timers || self->hides_messages || elector_trace_is_partial (trace)
             || elector_protocol_is_lease (config->protocol) || config->n_nodes > MAX_NODES_BY_EVENT
           ? ELECTOR_TIMELINE_TO_SCALE
           : ELECTOR_TIMELINE_BY_EVENT;
}

/* Returns whether the axis has changed. Then the view is at the start, and needs its size and a scale. */
gboolean
elector_timeline_scene_choose_axis (ElectorTimelineScene *self, ElectorTrace *trace)
{
  gboolean by_event = elector_timeline_choice_get_axis (&self->choice, trace) == ELECTOR_TIMELINE_BY_EVENT;

  if (by_event == self->by_event)
    return FALSE;
  self->by_event = by_event;
  self->start = 0;
  elector_timeline_scene_forget (self);
  return TRUE;
}

/* Counts how many of the user's own operations overlap at most, up to MAX_CLIENT_TRACKS. It looks
 * at the whole run, so that the rows keep their places while the picture scrolls. */
static guint
count_needed_tracks (ElectorTrace *trace)
{
  guint length = elector_trace_get_length (trace), n_operations = 0, n_tracks = 0;
  ElectorNotableOperations notable = elector_trace_get_notable_operations (trace, length);
  const ElectorClientOperation *all = elector_trace_get_operations (trace, length, &n_operations);
  guint ends[MAX_CLIENT_TRACKS] = { 0 };

  for (guint i = 0; i < notable.n_singles && n_tracks < MAX_CLIENT_TRACKS; i++)
    {
      const ElectorClientOperation *operation = &all[notable.singles[i]];
      guint track = 0;

      while (track < n_tracks && ends[track] > operation->sent)
        track++;
      ends[track] = operation->ended;
      n_tracks = MAX (n_tracks, track + 1);
    }
  return n_tracks;
}

/* The client's lane appears with its first operation, and takes its height from the rows. */
static void
read_lanes (ElectorTimelineScene *self, ElectorTrace *trace)
{
  const ElectorProtocol *protocol = elector_trace_get_config (trace)->protocol;
  gboolean has_client = elector_story_has_client (self->story);
  guint n_needed = has_client ? count_needed_tracks (trace) : 0;

  if (self->has_client == has_client && self->client.n_needed == n_needed
      && self->is_leaderless == protocol->is_leaderless)
    return;
  self->client.n_needed = n_needed;
  self->has_client = has_client;
  self->is_leaderless = protocol->is_leaderless;
  stack_head (self);
  if (self->n_nodes > 0)
    elector_timeline_scene_set_size (self, self->n_nodes, self->width, self->height);
}

/* Learns the places of what is recorded. By event, nothing has a place before. */
void
elector_timeline_scene_read (ElectorTimelineScene *self, ElectorTrace *trace)
{
  guint n;

  self->story = elector_story_get (trace, self->by_event);
  read_lanes (self, trace);
  self->end = elector_timeline_scene_place_moment (self, elector_trace_get_length (trace),
                                                   elector_trace_get_end (trace)->time + self->by_event);
  if (self->by_event && self->horizon != ELECTOR_NEVER)
    self->end = MAX (self->end, (elector_story_get_steps (self->story, &n) + n - 1)->place + TAIL);
}

static void
begin_picture (ElectorTimelineScene *self, ElectorTrace *trace, ElectorTime horizon, const ElectorTimelineChoice *choice)
{
  elector_timeline_scene_init (self);
  if (choice != NULL)
    self->choice = *choice;
  self->horizon = horizon;
  elector_timeline_scene_choose_axis (self, trace);
  elector_timeline_scene_fit_text (self, elector_trace_get_config (trace), MAX (self->choice.text_scale, 1));
  elector_timeline_scene_read (self, trace);
}

/* Returns the places of a span of time. By event, they have room for the words of the first and the last step. */
static ElectorRange
place_span (const ElectorTimelineScene *self, ElectorTrace *trace, ElectorRange span)
{
  guint n, first = elector_trace_find_time (trace, span.low - 1), last = elector_trace_find_time (trace, span.high);
  const ElectorStoryStep *steps;
  ElectorRange places = { 0, self->end };
  guint index;

  if (!self->by_event)
    return span;
  steps = elector_story_get_steps (self->story, &n);
  index = ELECTOR_BISECT (i, 0, n, steps[i].position < first);
  if (index > 0)
    places.low = MIN (elector_story_place_moment (self->story, first, span.low),
                      index < n ? steps[index].place - ELECTOR_STORY_STEP / 2 : self->end - TAIL);
  index = ELECTOR_BISECT (i, 0, n, steps[i].position < last);
  if (index < n)
    places.high = steps[index].place - ELECTOR_STORY_STEP / 4;
  return places;
}

/* Reduces the client's lane to what the picture needs. Returns whether that changes its height. */
static gboolean
trim_client (ElectorTimelineScene *self)
{
  ElectorTimelineClientLane *client = &self->client;
  guint n_used = self->folds->len > 0;

  for (guint i = 0; i < self->bars->len; i++)
    n_used = MAX (n_used, g_array_index (self->bars, ElectorTimelineBar, i).track + 1);
  client->wants_link_row &= self->links->len > 0;
  client->max_tracks = MIN (client->max_tracks, MAX (n_used, (guint) client->wants_link_row));
  return client->n_tracks > client->max_tracks || client->has_link_row > client->wants_link_row;
}

static void
lay_out (ElectorTimelineScene *self, ElectorTrace *trace, ElectorRange places, double width)
{
  guint n_nodes = elector_trace_get_config (trace)->n_nodes, n_tracks = 0;

  do
    {
      double row_height = ROW_HEIGHT + (self->choice.hides_messages || self->choice.hides_timers ? 0 : NAMES_HEIGHT);

      n_tracks = MAX (self->n_tracks, 1);
      row_height = self->by_event ? EVENT_ROW_HEIGHT : row_height + (n_tracks - 1) * ELECTOR_TIMELINE_TRACK_HEIGHT;
      elector_timeline_scene_set_size (self, n_nodes, width,
                                       self->reigns_bottom + GAP
                                         + get_client_height (self, self->client.max_tracks, self->client.wants_link_row)
                                         + MIN (n_nodes * row_height * self->text_scale, ROWS_HEIGHT_MAX)
                                         + (self->by_event ? round (FOOT_HEIGHT * self->text_scale) : GAP));
      elector_timeline_scene_show (self, places.low, MAX (places.high - places.low, 1));
      if (self->by_event)
        self->start = places.low;
      elector_timeline_scene_update (self, elector_trace_get_history (trace));
    }
  while (trim_client (self) || self->n_tracks > n_tracks);
}

/* Lays out a span of a run at a width, and as high as its lanes and timers need. It tells nothing of what comes
 * after the span. choice may be NULL. */
void
elector_timeline_scene_init_for (ElectorTimelineScene *self, ElectorTrace *trace, ElectorRange span,
                                 const ElectorTimelineChoice *choice, double width)
{
  begin_picture (self, trace, span.high, choice);
  lay_out (self, trace, place_span (self, trace, span), width);
}

/* Returns where to end a row, between two places and near a third. The start of a wait is best, because no arrow
 * crosses it. Otherwise the fewer arrows, the better. */
static gint64
find_wrap (const ElectorStory *story, gint64 low, gint64 high, gint64 wanted)
{
  guint n;
  const ElectorStoryStep *steps = elector_story_get_steps (story, &n);
  gint64 best = wanted, least = G_MAXINT64;

  for (guint i = elector_story_find_place (story, low); i + 1 < n && steps[i].place < high; i++)
    {
      gint64 place = steps[i].place + ELECTOR_STORY_STEP / 4;
      gint64 cost = ABS (place - wanted) + (steps[i + 1].follows_wait ? 0 : 12 + 3 * steps[i].n_in_flight) * ELECTOR_STORY_STEP;

      if (steps[i].kind == ELECTOR_STORY_FAULT) /* Its name would have no room, so it begins the next row. */
        {
          place = steps[i].place - ELECTOR_STORY_STEP / 4;
          cost = ABS (place - wanted) + 3 * steps[i].n_in_flight * ELECTOR_STORY_STEP;
        }
      if (place >= low && place <= high && cost < least)
        {
          best = place;
          least = cost;
        }
    }
  return best;
}

/* Lays out a span by event, in as few rows as it needs, all at one scale. Returns their number, or 0 if
 * ELECTOR_TIMELINE_MAX_WRAPS are too few. */
guint
elector_timeline_scene_init_wrapped (ElectorTimelineScene *rows, ElectorTrace *trace, ElectorRange span,
                                     const ElectorTimelineChoice *choice, double min_width, double max_width)
{
  gint64 cuts[ELECTOR_TIMELINE_MAX_WRAPS + 1], longest = 1, capacity, length;
  ElectorRange places;
  double pixels, left;
  guint n;

  begin_picture (&rows[0], trace, span.high, choice);
  places = place_span (&rows[0], trace, span);
  left = rows[0].left;
  length = MAX (places.high - places.low, 1);
  capacity = (gint64) ((max_width - left) / ELECTOR_TIMELINE_MIN_STEP_WIDTH * ELECTOR_STORY_STEP);
  /* Several rows leave some slack, so that each can end at a wait. */
  n = length <= capacity ? 1 : (guint) MIN ((length * 8 / 7 + capacity - 1) / capacity, ELECTOR_TIMELINE_MAX_WRAPS);
  cuts[0] = places.low;
  for (guint i = 1; i <= n && length <= n * capacity; i++)
    {
      cuts[i] = i == n ? places.low + length
                       : find_wrap (rows[0].story, MAX (places.high - (n - i) * capacity, cuts[i - 1] + capacity / 3),
                                    cuts[i - 1] + capacity, cuts[i - 1] + (places.high - cuts[i - 1]) / (n - i + 1));
      longest = MAX (longest, cuts[i] - cuts[i - 1]);
    }
  elector_timeline_scene_clear (&rows[0]);
  if (length > n * capacity)
    return 0;
  pixels = CLAMP (STEP_WIDTH_MAX / ELECTOR_STORY_STEP, (min_width - left) / (double) longest,
                  (max_width - left) / (double) longest);
  for (guint i = 0; i < n; i++)
    {
      begin_picture (&rows[i], trace, span.high, choice);
      lay_out (&rows[i], trace, (ElectorRange) { cuts[i], cuts[i + 1] }, left + round (pixels * (double) (cuts[i + 1] - cuts[i])));
    }
  return n;
}

void
elector_timeline_scene_clear (ElectorTimelineScene *self)
{
  g_clear_pointer (&self->bands, g_array_unref);
  g_clear_pointer (&self->reigns, g_array_unref);
  g_clear_pointer (&self->arrows, g_array_unref);
  g_clear_pointer (&self->timers, g_array_unref);
  g_clear_pointer (&self->marks, g_array_unref);
  g_clear_pointer (&self->breaks, g_array_unref);
  g_clear_pointer (&self->writes, g_array_unref);
  g_clear_pointer (&self->waits, g_array_unref);
  g_clear_pointer (&self->barriers, g_array_unref);
  g_clear_pointer (&self->bars, g_array_unref);
  g_clear_pointer (&self->links, g_array_unref);
  g_clear_pointer (&self->folds, g_array_unref);
  self->story = NULL;
}

/* Makes room for text of this scale, and for the longest id at the left. Returns whether that has changed anything;
 * then set the size again. */
gboolean
elector_timeline_scene_fit_text (ElectorTimelineScene *self, const ElectorConfig *config, double text_scale)
{
  double left = self->left, scale = self->text_scale;

  set_text_scale (self, text_scale);
  for (guint32 id = elector_config_get_id (config, config->n_nodes); id > 9999; id /= 10)
    self->left += round (DIGIT_WIDTH * text_scale);
  return self->left != left || self->text_scale != scale;
}

/* Returns the height, at a text scale of 1, in which each row has room for its band and a line of text. */
double
elector_timeline_scene_get_readable_height (const ElectorTimelineScene *self, guint n_nodes)
{
  double tracks = MAX (self->client.n_needed, 2) * CLIENT_TRACK_HEIGHT;
  double client = self->has_client ? LINK_ROW_HEIGHT + tracks + FOLDS_HEIGHT : 0;

  return ELECTOR_TIMELINE_RULER_HEIGHT + ELECTOR_TIMELINE_MARKS_HEIGHT + ELECTOR_TIMELINE_REIGN_HEIGHT + GAP + client
         + n_nodes * (BAND_HEIGHT_MAX + ELECTOR_TIMELINE_TEXT_SIZE) + FOOT_HEIGHT;
}

/* room: the height that the client's lane shares with the rows. */
static void
fit_client (ElectorTimelineScene *self, double room)
{
  ElectorTimelineClientLane *client = &self->client;
  double spare = MAX (room - self->n_nodes * ROOMY_ROW_HEIGHT * self->text_scale, room * CLIENT_SHARE);
  double utmost = MAX (spare, room / 2);

  client->n_tracks = self->has_client ? client->max_tracks : 0;
  client->has_link_row = client->wants_link_row && get_client_height (self, 1, TRUE) <= utmost;
  while (get_client_height (self, client->n_tracks, client->has_link_row)
         > (client->n_tracks > MAX (client->n_needed, 1) ? spare : utmost))
    client->n_tracks--;
  client->has_link_row &= client->n_tracks > 0;
  stack_head (self);
}

/* Sets the size, and divides it among the rows. */
void
elector_timeline_scene_set_size (ElectorTimelineScene *self, guint n_nodes, double width, double height)
{
  double foot = self->by_event ? round (FOOT_HEIGHT * self->text_scale) : GAP;
  double room;

  self->n_nodes = MAX (n_nodes, 1);
  self->width = MAX (width, self->left + 1);
  self->height = height;
  fit_client (self, MAX (height - self->reigns_bottom - GAP - foot, 0));
  room = MAX (height - self->top - foot, ROW_HEIGHT_MIN);
  self->nodes_per_row = (guint) ceil (self->n_nodes / MAX (1, floor (room / ROW_HEIGHT_MIN)));
  self->n_rows = (self->n_nodes + self->nodes_per_row - 1) / self->nodes_per_row;
  self->row_height = MIN (room / self->n_rows, ROW_HEIGHT_MAX * self->text_scale);
  self->bottom = self->top + self->n_rows * self->row_height;
}

/* --- Places --- */

/* The place of a moment: a time, after so many records. */
gint64
elector_timeline_scene_place_moment (const ElectorTimelineScene *self, guint position, ElectorTime time)
{
  if (!self->by_event)
    return time;
  return self->story != NULL ? elector_story_place_moment (self->story, position, time) : 0;
}

gint64
elector_timeline_scene_place_record (const ElectorTimelineScene *self, ElectorTrace *trace, guint position)
{
  return self->by_event ? elector_story_place_record (self->story, position)
                        : elector_trace_get_record (trace, position)->time;
}

double
elector_timeline_scene_get_x (const ElectorTimelineScene *self, gint64 place)
{
  return self->left + (double) (place - self->start) / self->usec_per_pixel;
}

/* The place at x; it may lie before 0. */
gint64
elector_timeline_scene_get_place (const ElectorTimelineScene *self, double x)
{
  return self->start + (gint64) floor ((x - self->left) * self->usec_per_pixel + 0.5);
}

/* The time at x. To scale, it may lie outside the run. */
ElectorTime
elector_timeline_scene_get_time (const ElectorTimelineScene *self, double x)
{
  gint64 place = elector_timeline_scene_get_place (self, x);

  if (!self->by_event)
    return place;
  return self->story != NULL ? elector_story_get_time (self->story, place) : 0;
}

/* By event, x may stand for a step rather than a time: near it, or where no time passes. Returns the position of that
 * step, or ELECTOR_NO_RECORD. */
guint
elector_timeline_scene_find_step (const ElectorTimelineScene *self, double x)
{
  gint64 place = elector_timeline_scene_get_place (self, x), reach = ELECTOR_STORY_STEP / 4;
  const ElectorStoryStep *steps;
  guint n, i;

  if (!self->by_event || self->story == NULL)
    return ELECTOR_NO_RECORD;
  steps = elector_story_get_steps (self->story, &n);
  i = elector_story_find_place (self->story, place + reach);
  return steps[i].end > steps[i].position
             && (place - steps[i].place <= reach || (i + 1 < n && steps[i + 1].time == steps[i].time))
           ? steps[i].end - 1
           : ELECTOR_NO_RECORD;
}

/* Returns the length of the visible part of the axis. */
gint64
elector_timeline_scene_get_span (const ElectorTimelineScene *self)
{
  return (gint64) ((self->width - self->left) * self->usec_per_pixel);
}

/* Returns how far outside the picture things are laid out. It is 0 unless the picture grows by event. */
double
elector_timeline_scene_get_margin (const ElectorTimelineScene *self)
{
  return self->by_event && self->horizon == ELECTOR_NEVER ? MARGIN * self->text_scale : 0;
}

/* Keeps the view between the start of the run and its end, so that there is always something to see. */
static void
stay_in_run (ElectorTimelineScene *self)
{
  double seen = (self->width - self->left) * self->usec_per_pixel;

  self->start = MIN (self->start, self->end - (ElectorTime) (seen * (1 - ROOM_AT_END_MAX)));
  self->start = MAX (self->start, 0);
}

/* Shows the places from start to start + span. */
void
elector_timeline_scene_show (ElectorTimelineScene *self, gint64 start, gint64 span)
{
  self->usec_per_pixel = CLAMP ((double) span / (self->width - self->left), SCALE_MIN, SCALE_MAX);
  self->start = start;
  stay_in_run (self);
}

/* Zooms in (factor > 1) or out. The time at x stays there. */
void
elector_timeline_scene_zoom (ElectorTimelineScene *self, double x, double factor)
{
  double offset = MAX (x, self->left) - self->left;
  double time = (double) self->start + offset * self->usec_per_pixel;

  self->usec_per_pixel = CLAMP (self->usec_per_pixel / factor, SCALE_MIN, SCALE_MAX);
  self->start = (ElectorTime) (time - offset * self->usec_per_pixel + 0.5);
  stay_in_run (self);
}

/* Moves the view by a distance in pixels, to later times if it is positive. */
void
elector_timeline_scene_pan (ElectorTimelineScene *self, double distance)
{
  self->start += (ElectorTime) (distance * self->usec_per_pixel);
  stay_in_run (self);
}

/* Shows the whole run, which ends at end. */
void
elector_timeline_scene_fit (ElectorTimelineScene *self, gint64 end)
{
  self->end = end;
  elector_timeline_scene_show (self, 0, MAX ((ElectorTime) ((double) end * (1 + ROOM_AT_END)),
                                             self->by_event ? 4 * TAIL : 10 * ELECTOR_MSEC));
}

/* Moves the view if a place is not visible or lies beyond limit. Then it comes to share. Both are shares of the width,
 * and share <= limit. Returns whether the view was moved. */
gboolean
elector_timeline_scene_reveal (ElectorTimelineScene *self, gint64 place, double share, double limit)
{
  double room = self->width - self->left, x = elector_timeline_scene_get_x (self, place) - self->left;
  gint64 before = self->start;

  if (x > room * limit)
    self->start = place - (gint64) (room * share * self->usec_per_pixel);
  else if (x < 0)
    self->start = place - (gint64) (room * (1 - share) * self->usec_per_pixel);
  self->start = MAX (self->start, 0);
  return self->start != before;
}

/* --- Rows --- */

/* Whether the rows have room for timers, below their bands. */
gboolean
elector_timeline_scene_has_tracks (const ElectorTimelineScene *self)
{
  return !self->by_event && !self->choice.hides_timers && self->nodes_per_row == 1
         && self->row_height >= ROW_HEIGHT_FOR_TRACKS;
}

/* The middle of a row's band. */
double
elector_timeline_scene_get_row_y (const ElectorTimelineScene *self, guint row)
{
  if (elector_timeline_scene_has_tracks (self))
    return self->top + row * self->row_height + MIN (2, floor (self->row_height / 10))
           + elector_timeline_scene_get_band_height (self) / 2;
  return self->top + (row + 0.5) * self->row_height;
}

/* Nodes that share rows keep their order. */
guint
elector_timeline_scene_get_row (const ElectorTimelineScene *self, ElectorNodeId node)
{
  return self->story != NULL && self->nodes_per_row == 1 ? elector_story_get_lane (self->story, node)
                                                         : (node - 1u) / self->nodes_per_row;
}

/* The first node of a row. */
ElectorNodeId
elector_timeline_scene_get_node (const ElectorTimelineScene *self, guint row)
{
  return self->story != NULL && self->nodes_per_row == 1 ? elector_story_get_node (self->story, row)
                                                         : (ElectorNodeId) (row * self->nodes_per_row + 1);
}

/* The middle of the row that a node is in. */
double
elector_timeline_scene_get_y (const ElectorTimelineScene *self, ElectorNodeId node)
{
  return elector_timeline_scene_get_row_y (self, elector_timeline_scene_get_row (self, node));
}

/* The middle of the free space below the band of a row, and below its timers if there is room. Row -1 is above all. */
double
elector_timeline_scene_get_gap_y (const ElectorTimelineScene *self, int row)
{
  double space = self->row_height - elector_timeline_scene_get_band_height (self);
  double tracks = elector_timeline_scene_has_tracks (self) ? MAX (self->n_tracks, 1) * ELECTOR_TIMELINE_TRACK_HEIGHT : 0;

  return elector_timeline_scene_get_row_y (self, 0) + (row + 0.5) * self->row_height
         + CLAMP (space - 4, 0, tracks * self->text_scale) / 2;
}

/* By event, the row of the marks belongs to the names of faults, and verdicts stand in the foot. */
double
elector_timeline_scene_get_mark_y (const ElectorTimelineScene *self, const ElectorTimelineMark *mark)
{
  if (self->by_event && mark->kind != ELECTOR_MARK_FAULT)
    return self->bottom + round (FOOT_HEIGHT * self->text_scale) / 2;
  return (self->ruler_bottom + self->marks_bottom) / 2 - 1;
}

/* Returns what a node is at a place. n_left gets the number of spans from that one on. Their times are places. */
const ElectorHistorySpan *
elector_timeline_scene_find_span (const ElectorTimelineScene *self, const ElectorHistory *history, ElectorNodeId node,
                                  gint64 place, guint *n_left)
{
  guint n, index;
  const ElectorHistorySpan *spans = self->by_event ? elector_story_get_spans (self->story, node, &n)
                                                   : elector_history_get_spans (history, node, &n);

  index = ELECTOR_BISECT (i, 1, n, spans[i].time <= place) - 1;
  if (n_left != NULL)
    *n_left = n - index;
  return &spans[index];
}

/* The height of a band. */
double
elector_timeline_scene_get_band_height (const ElectorTimelineScene *self)
{
  if (self->row_height < 6)
    return MAX (1, floor (self->row_height - 0.5));
  return floor (CLAMP (self->row_height * 0.46, 4,
                       BAND_HEIGHT_MAX * self->text_scale));
}

ElectorTimelineState
elector_timeline_get_state (ElectorRole role, ElectorCondition condition)
{
  static const ElectorTimelineState states[ELECTOR_N_ROLES] = {
    [ELECTOR_ROLE_FOLLOWER] = ELECTOR_TIMELINE_FOLLOWER,
    [ELECTOR_ROLE_PRE_CANDIDATE] = ELECTOR_TIMELINE_PRE_CANDIDATE,
    [ELECTOR_ROLE_CANDIDATE] = ELECTOR_TIMELINE_CANDIDATE,
    [ELECTOR_ROLE_LEADER] = ELECTOR_TIMELINE_LEADER,
  };

  if (condition == ELECTOR_CONDITION_CRASHED)
    return ELECTOR_TIMELINE_CRASHED;
  return condition == ELECTOR_CONDITION_PAUSED ? ELECTOR_TIMELINE_PAUSED : states[role];
}

/* A column of pixels holds what it shows: the higher, the rarer. The lower bits say which one it is. */
#define COLUMN_SHIFT 28
#define COLUMN_INDEX(value) ((value) & ((1u << COLUMN_SHIFT) - 1))

/* Paints a value into the columns that the places from .. to cover, at least one, except where something rarer is. */
static void
paint_columns (const ElectorTimelineScene *self, gint64 from, gint64 to, guint32 value, guint32 *columns)
{
  double n = ceil (self->width - self->left);
  double low = floor (elector_timeline_scene_get_x (self, from) - self->left);
  double high = floor (elector_timeline_scene_get_x (self, to) - self->left);

  if (high < 0 || low >= n)
    return;
  low = MAX (low, 0);
  high = CLAMP (high, low + 1, n);
  for (guint column = (guint) low; column < (guint) high; column++)
    columns[column] = MAX (columns[column], value);
}

/* Paints what a node was into a row of columns. */
static void
paint_node (const ElectorTimelineScene *self, const ElectorHistory *history, ElectorNodeId node, guint32 *columns)
{
  guint n;
  const ElectorHistorySpan *spans = elector_timeline_scene_find_span (self, history, node, self->start, &n);
  gint64 stop = MIN (elector_timeline_scene_get_place (self, self->width), self->end);

  for (guint i = 0; i < n && spans[i].time <= stop; i++)
    {
      ElectorRole role = self->is_leaderless ? ELECTOR_ROLE_FOLLOWER : (ElectorRole) spans[i].role;
      ElectorTimelineState state = elector_timeline_get_state (role, (ElectorCondition) spans[i].condition);

      paint_columns (self, spans[i].time, i + 1 < n ? spans[i + 1].time : self->end,
                     (guint32) state << COLUMN_SHIFT | (self->nodes_per_row == 1 ? i : 0), columns);
    }
}

/* Narrower bands have no room for a value. */
#define MIN_VALUE_WIDTH 36

/* Reads the deciding value with which a node ends the candidacy in a span. next is the span after it, or NULL. */
static void
read_value (const ElectorTimelineScene *self, ElectorTimelineBand *band, ElectorTrace *trace,
            const ElectorHistorySpan *next)
{
  guint n, position = G_MAXUINT, target;
  ElectorTime end = next != NULL && !self->by_event ? next->time - 1 : elector_trace_get_end (trace)->time;
  ElectorState state = { 0 };
  ElectorLabelValues values;

  target = elector_trace_find_time (trace, end);
  if (next != NULL && self->by_event)
    {
      const ElectorStoryStep *step =
        elector_story_get_steps (self->story, &n) + elector_story_find_place (self->story, next->time);

      target = step->position;
      end = step->time;
    }
  if (target <= elector_trace_get_first (trace))
    return;
  elector_trace_seek (trace, &state, &position, target, end);
  values = elector_state_read_node_values (&state, band->node);
  g_strlcpy (band->value, values.lines[0], sizeof band->value);
  elector_state_clear (&state);
}

static void
update_bands (ElectorTimelineScene *self, const ElectorHistory *history)
{
  guint n = (guint) ceil (self->width - self->left);
  g_autofree guint32 *columns = g_new (guint32, n + 1);
  const ElectorConfig *config = elector_trace_get_config (elector_history_get_trace (history));
  gboolean has_values = self->n_nodes <= ELECTOR_STAGE_MAX_LABELED_NODES
                        && elector_config_sample_node_values (config).lines[0][0] != '\0';

  for (guint row = 0; row < self->n_rows; row++)
    {
      guint first = elector_timeline_scene_get_node (self, row) - 1u, stop = MIN (first + self->nodes_per_row, self->n_nodes);

      memset (columns, 0, (n + 1) * sizeof *columns);
      for (guint i = first; i < stop; i++)
        paint_node (self, history, (ElectorNodeId) (i + 1), columns);
      for (guint from = 0, to; from < n; from = to)
        {
          /* The band that the column belongs to. */
          ElectorTimelineBand band = { .row = row, .node = (ElectorNodeId) (first + 1),
                                       .state = columns[from] >> COLUMN_SHIFT, .x = self->left + from };

          for (to = from + 1; to < n && columns[to] == columns[from]; to++)
            ;
          if (band.state == ELECTOR_TIMELINE_NOTHING)
            continue;
          band.width = to - from;
          if (self->nodes_per_row == 1)
            {
              guint n_spans, index = COLUMN_INDEX (columns[from]);
              const ElectorHistorySpan *span =
                elector_timeline_scene_find_span (self, history, band.node, self->start, &n_spans) + index;

              band.term = span->term;
              band.failed = span->failed;
              band.is_store = elector_config_is_server (config, band.node);
              if (has_values && band.state == ELECTOR_TIMELINE_CANDIDATE && band.width >= MIN_VALUE_WIDTH)
                read_value (self, &band, elector_history_get_trace (history), index + 1 < n_spans ? span + 1 : NULL);
            }
          g_array_append_val (self->bands, band);
        }
    }
}

/* --- Who is in charge --- */

static void
add_reigns (ElectorTimelineScene *self, const ElectorHistoryReign *reigns, guint n_reigns, const guint32 *columns,
            guint n)
{
  for (guint from = 0, to; from < n; from = to)
    {
      const ElectorHistoryReign *reign = &reigns[COLUMN_INDEX (columns[from])];
      ElectorTimelineReign seen = { .x = self->left + from, .index = COLUMN_INDEX (columns[from]) };

      for (to = from + 1; to < n && columns[to] == columns[from]; to++)
        ;
      if (columns[from] == 0)
        continue;
      seen.width = to - from;
      seen.n_leaders = reign->n_current;
      seen.leader = reign->n_current == 1 ? reign->leader : ELECTOR_NO_NODE;
      seen.has_old_leader = reign->n_current < reign->n_leaders;
      seen.term = reign->term;
      seen.gap = reign->gap;
      if ((reign->n_current != 1 || self->by_event) && reign + 1 < reigns + n_reigns && reign[1].time <= self->horizon)
        seen.duration = reign[1].time - reign->time;
      g_array_append_val (self->reigns, seen);
    }
}

static gint64
place_reign (const ElectorTimelineScene *self, const ElectorHistoryReign *reigns, guint i)
{
  if (!self->by_event)
    return reigns[i].time;
  /* The first step has no past. */
  return elector_story_find_step (self->story, reigns[i].position) > 0
           ? elector_story_place_record (self->story, reigns[i].position)
           : 0;
}

static void
update_reigns (ElectorTimelineScene *self, const ElectorHistory *history)
{
  guint n, n_columns = (guint) ceil (self->width - self->left);
  const ElectorHistoryReign *reigns = elector_history_get_reigns (history, &n);
  gint64 stop = MIN (elector_timeline_scene_get_place (self, self->width), self->end);
  g_autofree guint32 *columns = g_new0 (guint32, n_columns + 1);

  for (guint i = ELECTOR_BISECT (k, 1, n, place_reign (self, reigns, k) <= self->start) - 1; i < n; i++)
    {
      gint64 from = place_reign (self, reigns, i), to = i + 1 < n ? place_reign (self, reigns, i + 1) : self->end;

      if (from > stop)
        break;
      if (i + 1 == n || to > from)
        paint_columns (self, from, to,
                       /* the rarest is that nobody leads, then that several do */
                       (reigns[i].n_current == 0 ? 3 : MIN (reigns[i].n_current, 2u)) << COLUMN_SHIFT | i, columns);
    }
  add_reigns (self, reigns, n, columns, n_columns);
}

/* --- Marks --- */

static ElectorMark
get_mark_kind (const ElectorRecord *record)
{
  if (record->kind != ELECTOR_RECORD_VERDICT)
    return ELECTOR_MARK_FAULT;
  if (record->code == ELECTOR_VERDICT_BROKEN_PROMISE)
    return ELECTOR_MARK_BROKEN_PROMISE;
  return record->code == ELECTOR_VERDICT_BROKEN ? ELECTOR_MARK_BROKEN : ELECTOR_MARK_MENDED;
}

/* These properties describe a state, so their violations last. The others are violated by one event, however long the
 * monitor remembers it. */
static const ElectorProperty lasting[] = { ELECTOR_PROPERTY_SINGLE_LEADER, ELECTOR_PROPERTY_AGREEMENT,
                                           ELECTOR_PROPERTY_AVAILABILITY };

/* An arrow or a dot shows what was delivered or forced by hand. A deposed leader is no violation that could end. */
static gboolean
needs_no_mark (const ElectorTimelineScene *self, const ElectorRecord *record)
{
  return record->kind == ELECTOR_RECORD_DELIVER || record->kind == ELECTOR_RECORD_HOLD
         || (self->by_event && record->kind == ELECTOR_RECORD_FIRE)
         || (get_mark_kind (record) == ELECTOR_MARK_MENDED && record->detail == ELECTOR_PROPERTY_STABILITY);
}

static void
name_mark (const ElectorTimelineScene *self, ElectorTimelineMark *mark, ElectorTrace *trace)
{
  const ElectorRecord *record = elector_trace_get_record (trace, mark->position);
  g_autofree char *name = elector_story_format_fault (self->story, trace, mark->position);
  g_autofree char *timed = elector_timeline_add_time (name, elector_trace_get_config (trace), record->time);

  mark->has_span = record->kind == ELECTOR_RECORD_CUT && self->nodes_per_row == 1;
  if (strlen (timed) < sizeof mark->names[0] && self->by_event)
    g_strlcpy (mark->names[0], timed, sizeof mark->names[0]);
  if (strlen (name) < sizeof mark->names[1])
    g_strlcpy (mark->names[1], name, sizeof mark->names[1]);
}

/* Returns when the violation ends that the verdict at a position reports, or ELECTOR_NEVER if that is far or unknown. */
static ElectorTime
find_violation_end (ElectorTrace *trace, guint position)
{
  guint n;
  const guint32 *marks = elector_history_get_marks (elector_trace_get_history (trace), &n);
  guint first = ELECTOR_BISECT (i, 0, n, marks[i] <= position);

  for (guint i = first; i < MIN (n, first + MAX_NAMED_MARKS); i++)
    {
      const ElectorRecord *record = elector_trace_get_record (trace, marks[i]);

      if (get_mark_kind (record) == ELECTOR_MARK_MENDED && record->detail == elector_trace_get_record (trace, position)->detail)
        return record->time;
    }
  return ELECTOR_NEVER;
}

/* Only an overlap of leaders gets a length: the other lasting violations are reported some time after they begin. */
static void
name_violation (const ElectorTimelineScene *self, ElectorTimelineMark *mark, ElectorTrace *trace)
{
  const ElectorRecord *record = elector_trace_get_record (trace, mark->position);
  ElectorFinding finding = { record->time - record->c, record->time, (ElectorVerdict) record->code, record->node,
                             record->peer, record->a, record->b };
  g_autofree char *name =
    elector_finding_format_words (&finding, (ElectorProperty) record->detail, elector_trace_get_config (trace));
  ElectorTime end = record->detail == ELECTOR_PROPERTY_SINGLE_LEADER && record->c == 0 && self->horizon != ELECTOR_NEVER
                      ? find_violation_end (trace, mark->position) : ELECTOR_NEVER;
  g_autofree char *length = end > record->time && end <= self->horizon && end != ELECTOR_NEVER ? elector_timeline_format_period (end - record->time) : NULL;
  g_autofree char *timed = g_strjoin (" · ", name, length, NULL);

  if (length != NULL && strlen (timed) < sizeof mark->names[0])
    g_strlcpy (mark->names[0], timed, sizeof mark->names[0]);
  if (strlen (name) < sizeof mark->names[1])
    g_strlcpy (mark->names[1], name, sizeof mark->names[1]);
}

/* Of the verdicts in one place the worst is kept, and so is one of the faults if they are too many to name. By event,
 * each violation keeps its name. */
static void
add_mark (ElectorTimelineScene *self, ElectorTimelineMark *mark, ElectorTrace *trace)
{
  GArray *marks = self->marks;
  gboolean is_fault = mark->kind == ELECTOR_MARK_FAULT;

  if (is_fault && marks->len < MAX_NAMED_MARKS)
    name_mark (self, mark, trace);
  else if (mark->kind >= ELECTOR_MARK_BROKEN && marks->len < MAX_NAMED_MARKS)
    name_violation (self, mark, trace);
  for (guint i = marks->len; i > 0 && !(is_fault && marks->len < MAX_NAMED_MARKS); i--)
    {
      ElectorTimelineMark *last = &g_array_index (marks, ElectorTimelineMark, i - 1);

      if (mark->x - last->x >= MARK_DISTANCE)
        break;
      if ((last->kind == ELECTOR_MARK_FAULT) != is_fault
          || (self->by_event && last->names[1][0] != '\0' && mark->names[1][0] != '\0'))
        continue;
      if (mark->kind > last->kind)
        *last = *mark;
      return;
    }
  g_array_append_vals (marks, mark, 1);
}

/* Adds the time during which a lasting property had this verdict. */
static void
add_break (ElectorTimelineScene *self, guint track, ElectorVerdict verdict, gint64 from, gint64 to)
{
  ElectorTimelineBreak seen = { .promise = verdict == ELECTOR_VERDICT_BROKEN_PROMISE, .property = lasting[track], .track = track };
  double right;

  if (verdict < ELECTOR_VERDICT_BROKEN || to <= from)
    return;
  seen.x = MAX (elector_timeline_scene_get_x (self, from), self->left);
  right = MIN (elector_timeline_scene_get_x (self, to), self->width);
  seen.width = MAX (right - seen.x, 1);
  if (right >= self->left)
    g_array_append_val (self->breaks, seen);
}

static void
update_marks (ElectorTimelineScene *self, const ElectorHistory *history)
{
  ElectorTrace *trace = elector_history_get_trace (history);
  guint n, first;
  const guint32 *marks = elector_history_get_marks (history, &n);
  gint64 start = elector_timeline_scene_get_place (self, self->left - elector_timeline_scene_get_margin (self));
  gint64 stop = elector_timeline_scene_get_place (self, self->width), since[G_N_ELEMENTS (lasting)] = { 0 };
  ElectorVerdict verdicts[G_N_ELEMENTS (lasting)] = { ELECTOR_VERDICT_HOLDS };

  first = ELECTOR_BISECT (i, 0, n, elector_timeline_scene_place_record (self, trace, marks[i]) < start);
  for (guint i = first > MAX_MARKS_BACK ? first - MAX_MARKS_BACK : 0; i < n; i++)
    {
      const ElectorRecord *record = elector_trace_get_record (trace, marks[i]);
      gint64 place = elector_timeline_scene_place_record (self, trace, marks[i]);

      if (place > stop)
        break;
      if (i >= first && !needs_no_mark (self, record) && elector_story_has_record (self->story, marks[i]))
        add_mark (self, &(ElectorTimelineMark) { marks[i], get_mark_kind (record), elector_timeline_scene_get_x (self, place) },
                  trace);
      for (guint k = 0; k < G_N_ELEMENTS (lasting) && record->kind == ELECTOR_RECORD_VERDICT; k++)
        if (record->detail == lasting[k])
          {
            add_break (self, k, verdicts[k], since[k], place);
            verdicts[k] = (ElectorVerdict) record->code;
            since[k] = place;
          }
    }
  for (guint k = 0; k < G_N_ELEMENTS (lasting); k++)
    add_break (self, k, verdicts[k], since[k], self->end);
}

/* --- Ruler --- */

/* The distance between ticks: a round number of microseconds, seconds or minutes. */
static ElectorTime
find_tick_step (double usec)
{
  static const ElectorTime round_seconds[] = { 1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1800, 3600 };
  ElectorTime step = 1;

  if (usec > ELECTOR_SEC / 2)
    {
      for (gsize i = 0; i < G_N_ELEMENTS (round_seconds); i++)
        if ((double) (round_seconds[i] * ELECTOR_SEC) >= usec)
          return round_seconds[i] * ELECTOR_SEC;
      return (ElectorTime) ceil (usec / ELECTOR_MAX_DURATION) * ELECTOR_MAX_DURATION;
    }
  while ((double) step * 10 < usec)
    step *= 10;
  return (double) step >= usec ? step : (double) step * 2 >= usec ? step * 2 : (double) step * 5 >= usec ? step * 5
                                                                                                          : step * 10;
}

/* Returns the label of a tick, as precise as the distance between ticks requires. */
char *
elector_timeline_scene_format_tick (const ElectorTimelineScene *self, ElectorTime time)
{
  int seconds = (int) (time / ELECTOR_SEC), usec = (int) (time % ELECTOR_SEC);

  if (self->tick_step % ELECTOR_SEC == 0)
    return g_strdup_printf ("%d s", seconds);
  if (self->tick_step % (100 * ELECTOR_MSEC) == 0)
    return elector_localize_decimals (g_strdup_printf ("%d.%d s", seconds, usec / 100000));
  if (self->tick_step % ELECTOR_MSEC == 0)
    return elector_format_seconds (time);
  return elector_localize_decimals (g_strdup_printf ("%d.%06d s", seconds, usec));
}

/* --- All of it --- */

/* Forgets what is visible, until the next update. */
void
elector_timeline_scene_forget (ElectorTimelineScene *self)
{
  elector_timeline_scene_clear (self);
  self->bands = g_array_new (FALSE, FALSE, sizeof (ElectorTimelineBand));
  self->reigns = g_array_new (FALSE, FALSE, sizeof (ElectorTimelineReign));
  self->arrows = g_array_new (FALSE, FALSE, sizeof (ElectorTimelineArrow));
  self->timers = g_array_new (FALSE, FALSE, sizeof (ElectorTimelineTimer));
  self->marks = g_array_new (FALSE, FALSE, sizeof (ElectorTimelineMark));
  self->breaks = g_array_new (FALSE, FALSE, sizeof (ElectorTimelineBreak));
  self->writes = g_array_new (FALSE, FALSE, sizeof (ElectorTimelineWrite));
  self->waits = g_array_new (FALSE, FALSE, sizeof (ElectorTimelineWait));
  self->barriers = g_array_new (FALSE, FALSE, sizeof (ElectorTimelineBarrier));
  self->bars = g_array_new (FALSE, FALSE, sizeof (ElectorTimelineBar));
  self->links = g_array_new (FALSE, FALSE, sizeof (ElectorTimelineLink));
  self->folds = g_array_new (FALSE, FALSE, sizeof (ElectorTimelineFold));
}

/* Finds what is visible. */
void
elector_timeline_scene_update (ElectorTimelineScene *self, const ElectorHistory *history)
{
  elector_timeline_scene_forget (self);
  elector_timeline_scene_read (self, elector_history_get_trace (history));
  self->tick_step = find_tick_step (TICK_DISTANCE * self->text_scale * self->usec_per_pixel);
  update_bands (self, history);
  if (!self->is_leaderless)
    update_reigns (self, history);
  update_marks (self, history);
  elector_timeline_scene_update_client (self, elector_history_get_trace (history));
  elector_timeline_scene_update_timers (self, elector_history_get_trace (history));
  elector_timeline_scene_update_story (self, elector_history_get_trace (history));
  if (!self->choice.hides_messages)
    elector_timeline_scene_update_messages (self, history);
}

static gboolean
hit_arrow (const ElectorTimelineScene *self, double x, double y, ElectorTimelineHit *hit)
{
  double best = ELECTOR_TIMELINE_REACH;

  for (guint i = 0; i < self->arrows->len; i++)
    {
      const ElectorTimelineArrow *arrow = &g_array_index (self->arrows, ElectorTimelineArrow, i);
      double distance = elector_segment_get_distance (&arrow->line, x, y);

      if (distance < best)
        {
          gboolean at_end = hypot (x - arrow->line.end.x, y - arrow->line.end.y)
                            < hypot (x - arrow->line.start.x, y - arrow->line.start.y);

          best = distance;
          hit->kind = arrow->faint ? ELECTOR_TIMELINE_HIT_FAINT : ELECTOR_TIMELINE_HIT_ARROW;
          hit->index = i;
          hit->position = at_end && arrow->end != ELECTOR_NO_RECORD ? arrow->end : arrow->sent;
        }
    }
  return best < ELECTOR_TIMELINE_REACH;
}

static void
hit_mark (const ElectorTimelineScene *self, double x, double y, ElectorTimelineHit *hit)
{
  double best = ELECTOR_TIMELINE_REACH + 1;

  for (guint i = 0; i < self->marks->len; i++)
    {
      const ElectorTimelineMark *mark = &g_array_index (self->marks, ElectorTimelineMark, i);

      if (fabs (mark->x - x) < best && (elector_timeline_scene_get_mark_y (self, mark) < self->top) == (y < self->top))
        {
          best = fabs (mark->x - x);
          *hit = (ElectorTimelineHit) { ELECTOR_TIMELINE_HIT_MARK, i, mark->position };
        }
    }
}

static gboolean
hit_timer (const ElectorTimelineScene *self, double x, double y, ElectorTimelineHit *hit)
{
  for (guint i = 0; i < self->timers->len; i++)
    {
      const ElectorTimelineTimer *bar = &g_array_index (self->timers, ElectorTimelineTimer, i);

      if (x >= bar->x - (self->by_event ? ELECTOR_TIMELINE_REACH : 0) && x <= bar->right + ELECTOR_TIMELINE_REACH
          && fabs (y - elector_timeline_scene_get_timer_y (self, bar)) < MIN (ELECTOR_TIMELINE_REACH, self->row_height / 4))
        {
          *hit = (ElectorTimelineHit) { .kind = ELECTOR_TIMELINE_HIT_TIMER, .index = i };
          return TRUE;
        }
    }
  return FALSE;
}

/* Finds what is at a place. */
ElectorTimelineHit
elector_timeline_scene_hit (const ElectorTimelineScene *self, double x, double y)
{
  ElectorTimelineHit hit = { .kind = ELECTOR_TIMELINE_HIT_NOTHING };

  if (y < self->ruler_bottom || y >= self->height)
    return hit;
  if (y < self->marks_bottom || (self->by_event && y >= self->bottom))
    {
      hit_mark (self, x, y, &hit);
      return hit;
    }
  for (guint i = 0; i < self->reigns->len && y < self->reigns_bottom; i++)
    {
      const ElectorTimelineReign *reign = &g_array_index (self->reigns, ElectorTimelineReign, i);

      if (x >= reign->x && x < reign->x + reign->width)
        return (ElectorTimelineHit) { .kind = ELECTOR_TIMELINE_HIT_REIGN, .index = i };
    }
  if (y >= self->reigns_bottom && y < self->top && self->client.n_tracks > 0)
    return x >= self->left ? elector_timeline_scene_hit_client (self, x, y) : hit;
  if (self->by_event && x >= self->left && hit_timer (self, x, y, &hit)) /* Arrows begin at its dot. */
    return hit;
  if (y < self->top || (x >= self->left && hit_arrow (self, x, y, &hit) && hit.kind == ELECTOR_TIMELINE_HIT_ARROW))
    return hit;
  if ((x >= self->left && hit_timer (self, x, y, &hit)) || hit.kind == ELECTOR_TIMELINE_HIT_FAINT)
    return hit;
  hit.index = (guint) ((y - self->top) / self->row_height);
  if (hit.index < self->n_rows)
    hit.kind = ELECTOR_TIMELINE_HIT_ROW;
  return hit;
}
