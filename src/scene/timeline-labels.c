/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The labels of a timeline: the names of faults, messages, timeouts and writes. A part of the scene.
 *
 * Labels lie in the row of the marks and in the gaps between the lanes, so they never meet the words on the bands. Each
 * thing offers some spots for each form of its name. A spot is out if it covers a label, the end of an arrow or a
 * timer, and otherwise costs more for each line that crosses it. A thing without a spot gets no label.
 * A label can end up beside any other, so each form that has a duration also says what the duration is of.
 *
 * A finished picture places the names of faults first, so that they are the last to be dropped. A picture that grows by
 * event places all in the order of the trace, and considers only what had happened by then, so that no label moves. */

#include "scene/timeline-scene.h"

#include <glib/gi18n-lib.h>
#include <math.h>

#define TEXT_SIZE ELECTOR_TIMELINE_TEXT_SIZE

/* The height of a label for a text size of 1, and the free space at each of its ends. */
#define LINE_HEIGHT 1.2
#define PADDING 2.0

/* What a label keeps free around the end of an arrow, a dot or a sign. */
#define REACH 4.5

/* With more clear arrows than this, none has a name. */
#define MAX_NAMED_ARROWS 140

/* With more gaps and overlaps than this, none has a label above it. */
#define MAX_LABELED_REIGNS 16

/* If the name of a message and its value have more characters, only the value is shown. */
#define MAX_NAME_LENGTH 26

/* Shorter arrows have their name beside them, because it would hide them. */
#define SHORT_ARROW 75.0

/* What a spot costs for each thing that crosses it, and the most that it may cost. */
#define COST_ARROW 8.0
#define COST_SIBLING 1.0
#define COST_FAINT 0.5
#define COST_WALL 14.0
#define COST_MARK 2.0
#define MAX_COST 36.0

/* An arrow of which a label hides more is hard to follow. */
#define MAX_HIDDEN_SHARE 0.45

#define NOWHERE G_MAXDOUBLE

typedef enum
{
  THING_MARK,
  THING_BARRIER,
  THING_WRITE,
  THING_VIOLATION,
  THING_TIMEOUT,
  THING_ARROW,
  THING_WAIT,
} ThingKind;

typedef struct
{
  ThingKind kind;
  guint index;
  guint32 position; /* of the record with which it is complete, or ELECTOR_NO_RECORD */
} Thing;

typedef struct
{
  ElectorPen *pen;
  const ElectorTimelineScene *scene;
  const ElectorConfig *config;
  GArray *labels;
  gboolean grows;
  guint32 now;      /* Later records are not considered. */
  double size;      /* of the text between the lanes; 0 if it has no room */
  double lane_half; /* what a lane keeps free above and below its middle */
  guint8 *is_named; /* by arrow */

  /* The label that is being placed, and its best spot so far */
  ElectorTimelineLabel label;
  const ElectorTimelineArrow *own;
  ElectorBox best;
  double least;
} Placer;

static const ElectorTimelineArrow *
get_arrow (const Placer *self, guint index)
{
  return &g_array_index (self->scene->arrows, ElectorTimelineArrow, index);
}

/* --- Spots --- */

static gboolean
overlap (const ElectorBox *one, const ElectorBox *other)
{
  return one->x < other->x + other->width && other->x < one->x + one->width && one->y < other->y + other->height
         && other->y < one->y + one->height;
}

gboolean
elector_timeline_labels_cover (const GArray *labels, const ElectorBox *box)
{
  for (guint i = 0; i < labels->len; i++)
    if (overlap (&g_array_index (labels, ElectorTimelineLabel, i).box, box))
      return TRUE;
  return FALSE;
}

static gboolean
is_near (const ElectorBox *box, double x, double y, double reach)
{
  return overlap (box, &(ElectorBox) { x - reach, y - reach, 2 * reach, 2 * reach });
}

/* Returns the share of a line that a box hides. Lines never lead to the left. */
static double
get_hidden_share (const ElectorSegment *line, const ElectorBox *box)
{
  double run = MAX (line->end.x - line->start.x, 1e-6);
  double rise = line->end.y != line->start.y ? line->end.y - line->start.y : 1e-6;
  double top = (box->y - line->start.y) / rise;
  double bottom = (box->y + box->height - line->start.y) / rise;
  double first = MAX ((box->x - 1 - line->start.x) / run, MIN (top, bottom));
  double last = MIN ((box->x + box->width + 1 - line->start.x) / run, MAX (top, bottom));

  return MIN (last, 1) - MAX (first, 0);
}

static gboolean
are_siblings (const ElectorTimelineArrow *one, const ElectorTimelineArrow *other)
{
  return one->broadcast == other->broadcast && one->type == other->type && one->name == other->name
         && g_str_equal (one->values[0], other->values[0]);
}

/* On an arrow of the same type with another value, a label would seem to give that arrow's value. */
static double
rate_crossing (const Placer *self, const ElectorTimelineArrow *arrow)
{
  if (arrow->faint)
    return self->scene->by_event ? COST_FAINT : 0;
  if (self->own == NULL || self->own->name != arrow->name)
    return COST_ARROW;
  if (arrow->values[0][0] != '\0' && !g_str_equal (self->own->values[0], arrow->values[0]))
    return MAX_COST;
  return are_siblings (arrow, self->own) ? COST_SIBLING : COST_ARROW;
}

static double
rate_arrows (const Placer *self, const ElectorBox *box)
{
  double cost = 0;

  for (guint i = 0; i < self->scene->arrows->len; i++)
    {
      const ElectorTimelineArrow *arrow = get_arrow (self, i);
      double share = 0;

      if (arrow->end > self->now || arrow->line.end.x < box->x - REACH
          || arrow->line.start.x > box->x + box->width + REACH)
        continue;
      if (!arrow->faint && is_near (box, arrow->line.end.x, arrow->line.end.y, REACH))
        return NOWHERE;
      share = get_hidden_share (&arrow->line, box);
      if (!arrow->faint && share > MAX_HIDDEN_SHARE)
        cost += COST_WALL;
      if (arrow != self->own && share > 0)
        cost += rate_crossing (self, arrow);
    }
  return cost;
}

static double
rate_faults (const Placer *self, const ElectorBox *box)
{
  const ElectorTimelineScene *scene = self->scene;
  guint n = 0;
  const ElectorStoryBarrier *all = scene->barriers->len > 0 ? elector_story_get_barriers (scene->story, &n) : NULL;
  double cost = 0;

  for (guint i = 0; all != NULL && i < scene->barriers->len; i++)
    {
      const ElectorTimelineBarrier *part = &g_array_index (scene->barriers, ElectorTimelineBarrier, i);
      double right = self->grows && all[part->index].to > self->now ? G_MAXINT : part->right;

      if (part->kind == ELECTOR_TIMELINE_WALL && all[part->index].from <= self->now
          && overlap (box, &(ElectorBox) { part->x, part->y - 2, right - part->x, 4 }))
        cost += COST_WALL;
      if (part->kind == ELECTOR_TIMELINE_CUT && all[part->index].from <= self->now
          && is_near (box, self->grows ? part->x : part->tie_x, part->y, REACH))
        cost += COST_WALL;
    }
  for (guint i = 0; i < scene->marks->len; i++)
    {
      const ElectorTimelineMark *mark = &g_array_index (scene->marks, ElectorTimelineMark, i);

      if (mark->kind != ELECTOR_MARK_FAULT
          && is_near (box, mark->x, elector_timeline_scene_get_mark_y (scene, mark), REACH + 1.5) && !scene->by_event)
        return NOWHERE;
      if (mark->kind == ELECTOR_MARK_FAULT && mark->position <= self->now && mark->position != self->label.position
          && mark->x > box->x + REACH && mark->x < box->x + box->width + (box->y < scene->marks_bottom ? 3 * REACH : 0))
        cost += COST_MARK;
    }
  return cost;
}

static gboolean
covers_timer (const Placer *self, const ElectorBox *box)
{
  for (guint i = 0; i < self->scene->timers->len && !self->scene->by_event; i++)
    {
      const ElectorTimelineTimer *bar = &g_array_index (self->scene->timers, ElectorTimelineTimer, i);
      double right = bar->margin > 0 ? bar->free_right : bar->right;
      double y = elector_timeline_scene_get_timer_y (self->scene, bar);

      if (y > 0 && overlap (box, &(ElectorBox) { bar->x - 1, y - 3, right - bar->x + REACH + 1, 6 }))
        return TRUE;
    }
  return FALSE;
}

/* Offers the spot with this left end and middle, at a cost of its own. A picture that grows has no edges. */
static void
offer (Placer *self, double x, double y, double cost)
{
  const ElectorTimelineScene *scene = self->scene;
  ElectorBox box = { x, y - self->label.box.height / 2, self->label.box.width, self->label.box.height };
  gboolean is_clipped = x < scene->left - PADDING || x + box.width > scene->width + PADDING;

  if (self->grows) /* Only the start of the run is an edge. */
    is_clipped = x < elector_timeline_scene_get_x (scene, 0) - PADDING;
  if (cost >= self->least || is_clipped || elector_timeline_labels_cover (self->labels, &box)
      || covers_timer (self, &box))
    return;
  cost += rate_faults (self, &box);
  if (cost < self->least && y > scene->marks_bottom)
    cost += rate_arrows (self, &box);
  if (cost < self->least - 1e-6)
    {
      self->best = box;
      self->least = cost;
    }
}

/* Finds the highest and the lowest middle of a label in the gap below a row. Returns FALSE if it has no room. */
static gboolean
find_gap (const Placer *self, int row, double *high, double *low)
{
  const ElectorTimelineScene *scene = self->scene;
  double y = elector_timeline_scene_get_row_y (scene, 0) + row * scene->row_height;
  double half = self->label.box.height / 2;

  *high = MAX (y + self->lane_half, scene->client.bottom + 1) + half;
  *low = MIN (y + scene->row_height - self->lane_half, scene->bottom) - half;
  return *high <= *low + 1e-6;
}

/* Offers the spots around a point on a node's lane. Those next to the lane and above it are best, and of them that on
 * one side. The others are for a point at an edge of the picture, or among arrows. */
static void
offer_around (Placer *self, double x, ElectorNodeId node, gboolean prefers_left)
{
  double width = self->label.box.width;
  int row = (int) elector_timeline_scene_get_row (self->scene, node);
  double high = 0;
  double low = 0;

  for (int below = FALSE; below <= TRUE; below++)
    for (int left = FALSE; left <= TRUE && find_gap (self, row - 1 + below, &high, &low); left++)
      {
        double cost = below + 2 * (left != prefers_left);
        double y = below ? high : low;

        offer (self, left ? x - width - 1 : x + 1, y, cost);
        offer (self, left ? x - width - REACH - 1 : x + REACH + 1, y, cost + 1.5);
        offer (self, x - width * (left ? 0.7 : 0.3), y, cost + 5);
        offer (self, left ? x - width - 1 : x + 1, CLAMP (y + (below ? 1 : -1) * self->label.box.height, high, low),
               cost + 2 * COST_ARROW);
      }
}

/* --- Labels --- */

/* Begins to place a text, at a cost below limit. Returns FALSE if there is none, or it is too long. */
static gboolean
begin (Placer *self, const char *text, ElectorInk ink, double limit)
{
  ElectorTimelineLabel *label = &self->label;

  if (*text == '\0' || ink.size == 0 || g_strlcpy (label->text, text, sizeof label->text) >= sizeof label->text)
    return FALSE;
  label->ink = ink;
  label->box.width = ceil (elector_pen_measure (self->pen, text, &ink, NULL)) + 2 * PADDING;
  label->box.height = round (ink.size * LINE_HEIGHT);
  self->best.width = 0;
  self->least = limit;
  return TRUE;
}

/* Adds the label at its best spot. Returns FALSE if it has none. */
static gboolean
finish (Placer *self)
{
  if (self->best.width == 0)
    return FALSE;
  self->label.box = self->best;
  g_array_append_val (self->labels, self->label);
  return TRUE;
}

static ElectorInk
get_ink (const Placer *self, gboolean bold, ElectorColor color)
{
  return (ElectorInk) { self->size, bold, color, 1 };
}

static ElectorInk
get_mark_ink (const Placer *self, ElectorColor color)
{
  return (ElectorInk) { TEXT_SIZE * self->scene->text_scale, TRUE, color, 1 };
}

/* A picture that grows cannot know whether the next fault leaves room for a time, so it names none. */
static void
label_mark (Placer *self, const ElectorTimelineMark *mark)
{
  const ElectorTimelineScene *scene = self->scene;
  double y = elector_timeline_scene_get_mark_y (scene, mark);
  double high = 0;
  double low = 0;

  self->label.kind = ELECTOR_TIMELINE_LABEL_FAULT;
  for (guint form = self->grows; form < G_N_ELEMENTS (mark->names); form++)
    if (begin (self, mark->names[form], get_mark_ink (self, ELECTOR_COLOR_FOREGROUND),
               form == 0 ? COST_MARK : MAX_COST))
      {
        offer (self, mark->x - REACH, y, 0);
        if (form > 0 || mark->x + self->label.box.width > scene->width)
          {
            offer (self, mark->x + REACH + 2, y, 1);
            offer (self, mark->x + REACH - self->label.box.width, y, 1);
            offer (self, mark->x - REACH - 2 - self->label.box.width, y, 1.5);
          }
        if (finish (self))
          return;
      }
  if (begin (self, mark->names[1], get_ink (self, TRUE, ELECTOR_COLOR_FOREGROUND), MAX_COST))
    {
      for (int row = -1; row < (int) scene->n_rows; row++)
        for (int left = FALSE; left <= TRUE && find_gap (self, row, &high, &low); left++)
          offer (self, left ? mark->x - 1 - self->label.box.width : mark->x + 1, low, 3 * left + 0.1 * (row + 1));
      if (finish (self))
        return;
    }
  self->label.text[0] = '\0';
  self->label.box = (ElectorBox) { mark->x - REACH, y - REACH, 2 * REACH, 2 * REACH };
  if (!elector_timeline_labels_cover (self->labels, &self->label.box))
    g_array_append_val (self->labels, self->label);
}

/* The name stands on a wall, or beside the tie of a cut. It stays in view while they last, unless that would make it
 * move. */
static void
label_barrier (Placer *self, const ElectorTimelineBarrier *part)
{
  double left = self->grows && part->x > self->scene->left - elector_timeline_scene_get_margin (self->scene)
                    ? part->x
                    : MAX (part->x, self->scene->left);
  double high = 0;
  double low = 0;
  int row = (int) floor ((part->y - elector_timeline_scene_get_row_y (self->scene, 0)) / self->scene->row_height);

  self->label.kind = ELECTOR_TIMELINE_LABEL_FAULT;
  if (left != part->x)
    self->label.position = ELECTOR_NO_RECORD;
  if (!begin (self, part->name, get_ink (self, TRUE, ELECTOR_COLOR_CUT), 3 * MAX_COST)
      || !find_gap (self, row, &high, &low))
    return;
  if (!self->grows)
    left = MAX (left, part->tie_x);
  for (guint i = 0; i < 24 && (i == 0 || self->grows || left + 16 * i + self->label.box.width < part->right); i++)
    offer (self, left + REACH + 16 * i, CLAMP (part->y, high, low), (part->kind == ELECTOR_TIMELINE_CUT ? 4 : 0.5) * i);
  offer (self, left - REACH - self->label.box.width, CLAMP (part->y, high, low), 2 * COST_WALL);
  finish (self);
}

static void
label_write (Placer *self, const ElectorTimelineWrite *seen)
{
  g_autofree char *text = elector_story_format_write (&seen->write, self->config->protocol);
  gboolean fails = seen->write.kind == ELECTOR_STORY_WRITE_LOST || seen->write.kind == ELECTOR_STORY_WRITE_REJECTED;

  if (!begin (self, text, get_ink (self, TRUE, fails ? ELECTOR_COLOR_CUT : ELECTOR_COLOR_FOREGROUND), 2 * MAX_COST))
    return;
  offer_around (self, seen->x, seen->write.node, seen->write.kind == ELECTOR_STORY_WRITE_SENT);
  finish (self);
}

/* A timeout usually ends a wait, so there is room before it. A longer form must cross fewer lines. */
static void
label_timeout (Placer *self, const ElectorTimelineTimer *dot)
{
  gboolean is_bare = dot->length == 0;
  g_autofree char *length = elector_timeline_format_timeout (dot->length);
  g_autofree char *named = elector_story_format_timeout (self->config->protocol, dot->run.timer);
  g_autofree char *full = g_strconcat (named, " · ", length, NULL);
  g_autofree char *brief = g_strconcat (_ ("timeout"), " · ", length, NULL);
  const char *forms[] = { is_bare ? named : full, is_bare ? _ ("timeout") : brief };
  const double limits[] = { COST_ARROW + 4, is_bare ? 2 * COST_ARROW : MAX_COST };

  self->label.kind = ELECTOR_TIMELINE_LABEL_TIMER;
  for (guint i = 0; i < G_N_ELEMENTS (forms) && self->config->start == 0; i++)
    if (begin (self, forms[i], get_ink (self, FALSE, ELECTOR_COLOR_FOREGROUND), limits[i]))
      {
        offer_around (self, dot->x, dot->run.node, TRUE);
        if (finish (self))
          return;
      }
}

/* Offers the spots on and beside an arrow, in each gap that it crosses. Beside it, no other arrow may be near. */
static void
offer_along (Placer *self, const ElectorTimelineArrow *arrow, double cost)
{
  const ElectorSegment *line = &arrow->line;
  double rise = line->end.y - line->start.y;
  double run = line->end.x - line->start.x;
  double first_y = elector_timeline_scene_get_row_y (self->scene, 0);
  int first = (int) floor ((MIN (line->start.y, line->end.y) - first_y) / self->scene->row_height);
  int last = (int) floor ((MAX (line->start.y, line->end.y) - first_y) / self->scene->row_height);
  double width = self->label.box.width;
  gboolean is_short = hypot (run, rise) < SHORT_ARROW * self->scene->text_scale;
  double high = 0;
  double low = 0;

  self->own = arrow;
  for (int row = first; row <= last; row++)
    for (int i = 0; i < 3 && find_gap (self, row, &high, &low); i++)
      {
        double y = i == 0 ? (high + low) / 2 : i == 1 ? high : low;
        double share = rise != 0 ? (y - line->start.y) / rise : 0.5;
        double x = line->start.x + share * run;
        double clearance = rise != 0 ? fabs (run / rise) * self->label.box.height / 2 + 1 : NOWHERE;
        double own = cost + (i > 0 ? 0.7 : 0) + 2 * fabs (share - 0.45);

        if (share < 0.05 || share > 0.95 || (rise == 0 && i < 2))
          continue;
        offer (self, x - width / 2, y, own + (is_short ? 5 : 0));
        offer (self, x - width * 0.85, y, own + (is_short ? 5.5 : 1));
        offer (self, x - width * 0.15, y, own + (is_short ? 5.5 : 1));
        if (clearance > MAX (width / 3, 2.5 * self->label.box.height))
          continue;
        offer (self, x - clearance - width, y, own + 2.5);
        offer (self, x + clearance, y, own + (self->grows ? 4 : 2.5));
      }
}

/* Whether another refusal with another reason is in flight at the same time. A label may hide that
 * arrow, whose course is not known yet, and would then seem to give its reason. */
static gboolean
has_rival_refusal (const Placer *self, const ElectorTimelineArrow *arrow)
{
  if (!elector_protocol_is_refusal (self->config->protocol, arrow->type, arrow->flags))
    return FALSE;
  for (guint i = 0; i < self->scene->arrows->len; i++)
    {
      const ElectorTimelineArrow *other = get_arrow (self, i);
      gboolean is_concurrent = other->sent < arrow->end && other->end > arrow->sent;

      if (is_concurrent && other->name == arrow->name && !g_str_equal (other->values[0], arrow->values[0]))
        return TRUE;
    }
  return FALSE;
}

/* Returns the name of a message with its value, or "" if it has none. */
static char *
format_arrow (const Placer *self, const ElectorTimelineArrow *arrow)
{
  if (arrow->values[0][0] == '\0')
    return g_strdup ("");
  if (!has_rival_refusal (self, arrow))
    return g_strdup_printf ("%s (%s)", arrow->name, arrow->values[0]);
  /* Translators: a node, and why it has refused a request, like "no entry 3" */
  return g_strdup_printf (_ ("Refused by %s (%s)"), elector_config_name_node (self->config, arrow->sender),
                          arrow->values[0]);
}

/* A broadcast has one label, on the arrow that has the best spot. A value says what it is, so it can stand alone. */
static void
label_arrow (Placer *self, guint index)
{
  const ElectorTimelineArrow *arrow = get_arrow (self, index);
  ElectorSign sign = elector_timeline_get_arrow_sign (self->config->protocol, arrow->type, arrow->flags);
  g_autofree char *full = format_arrow (self, arrow);
  const char *forms[] = { sign.hollow || (g_utf8_strlen (full, -1) <= MAX_NAME_LENGTH && !arrow->is_relayed) ? full
                                                                                                             : "",
                          sign.hollow ? "" : arrow->values[0], sign.hollow ? "" : arrow->values[1], arrow->name };

  self->label.kind = ELECTOR_TIMELINE_LABEL_MESSAGE;
  self->label.type = arrow->type;
  for (guint form = 0; form < G_N_ELEMENTS (forms) && !self->is_named[index]; form++)
    {
      if (!begin (self, forms[form], get_ink (self, TRUE, elector_color_for_line (sign.color)),
                  form == 0 && !sign.hollow                 ? COST_ARROW
                  : form < 2 && arrow->values[1][0] != '\0' ? MAX_COST * 2 / 3
                                                            : MAX_COST))
        continue;
      self->label.names_type = g_str_has_prefix (forms[form], arrow->name);
      for (guint i = 0; i < self->scene->arrows->len; i++)
        if (are_siblings (get_arrow (self, i), arrow) && get_arrow (self, i)->end <= self->now)
          offer_along (self, get_arrow (self, i), get_arrow (self, i)->fate == ELECTOR_TIMELINE_ARRIVED ? 0 : 3);
      if (finish (self))
        for (guint i = 0; i < self->scene->arrows->len; i++)
          self->is_named[i] |= are_siblings (get_arrow (self, i), arrow);
    }
  self->own = NULL;
}

/* The name stands above the sign in the foot, or higher up if arrows are in its way. */
static void
label_violation (Placer *self, const ElectorTimelineMark *mark)
{
  int last = (int) self->scene->n_rows - 1;
  double high = 0;
  double low = 0;

  for (guint form = 0; form < G_N_ELEMENTS (mark->names); form++)
    {
      if (!begin (self, mark->names[form], get_ink (self, FALSE, elector_sign_for_mark (mark->kind, 1).color),
                  MAX_COST))
        continue;
      for (int row = last; row >= MAX (last - 2, -1); row--)
        for (int i = 0; i < 4 && find_gap (self, row, &high, &low); i++)
          offer (self, i % 2 == 0 ? mark->x - REACH : mark->x + REACH - self->label.box.width, i < 2 ? low : high,
                 4 * (last - row) + i);
      if (finish (self))
        return;
    }
}

/* The length of a wait stands in the foot, and its hidden messages above that. */
static void
label_wait (Placer *self, const ElectorTimelineWait *seen)
{
  g_autofree char *text = g_strdup_printf (
      /* Translators: how many routine messages a diagram leaves out */
      g_dngettext (GETTEXT_PACKAGE, "%u hidden", "%u hidden", seen->wait.n_hidden), seen->wait.n_hidden);
  double high = 0;
  double low = 0;

  if (seen->wait.n_hidden == 0 || self->scene->choice.hides_messages
      || !begin (self, text, get_ink (self, FALSE, ELECTOR_COLOR_DIM), COST_ARROW)
      || self->label.box.width > seen->width + REACH || !find_gap (self, (int) self->scene->n_rows - 1, &high, &low))
    return;
  offer (self, seen->x + (seen->width - self->label.box.width) / 2, low, 0);
  finish (self);
}

/* A gap or an overlap that is too narrow for its label has it above, in a finished picture. */
static void
label_reign (Placer *self, const ElectorTimelineReign *reign)
{
  const ElectorTimelineScene *scene = self->scene;
  g_autofree char *full = elector_timeline_reign_format (reign, self->config);
  ElectorColor color = reign->n_leaders == 0 ? ELECTOR_COLOR_FOREGROUND : ELECTOR_COLOR_CUT;
  double y = (scene->ruler_bottom + scene->marks_bottom) / 2 - 1;

  self->label = (ElectorTimelineLabel) { .kind = ELECTOR_TIMELINE_LABEL_OTHER, .position = ELECTOR_NO_RECORD };
  if (!begin (self, full, get_mark_ink (self, color), MAX_COST))
    return;
  offer (self, reign->x + (reign->width - self->label.box.width) / 2, y, 0);
  offer (self, reign->x + reign->width + REACH + 2, y, 1);
  offer (self, reign->x - REACH - 2 - self->label.box.width, y, 2);
  finish (self);
}

/* --- All of them --- */

static void
add_thing (GArray *things, ThingKind kind, guint index, guint32 position)
{
  g_array_append_vals (things, &(Thing) { kind, index, position }, 1);
}

static int
compare_things (gconstpointer a, gconstpointer b)
{
  const Thing *one = a;
  const Thing *other = b;

  return (one->position > other->position) - (one->position < other->position);
}

/* Returns the things by their kinds, or in a picture that grows by their positions. */
static GArray *
list_things (const Placer *self)
{
  const ElectorTimelineScene *scene = self->scene;
  GArray *things = g_array_new (FALSE, FALSE, sizeof (Thing));
  guint n = 0;
  guint n_clear = 0;

  for (guint i = 0; i < scene->marks->len; i++)
    if (g_array_index (scene->marks, ElectorTimelineMark, i).kind == ELECTOR_MARK_FAULT
        && !g_array_index (scene->marks, ElectorTimelineMark, i).has_span)
      add_thing (things, THING_MARK, i, g_array_index (scene->marks, ElectorTimelineMark, i).position);
  for (guint i = 0; i < scene->barriers->len; i++)
    add_thing (
        things, THING_BARRIER, i,
        elector_story_get_barriers (scene->story, &n)[g_array_index (scene->barriers, ElectorTimelineBarrier, i).index]
            .from);
  for (guint i = 0; i < scene->writes->len; i++)
    add_thing (things, THING_WRITE, i, g_array_index (scene->writes, ElectorTimelineWrite, i).write.position);
  for (guint i = 0; i < scene->marks->len; i++)
    if (g_array_index (scene->marks, ElectorTimelineMark, i).kind >= ELECTOR_MARK_BROKEN)
      add_thing (things, THING_VIOLATION, i, g_array_index (scene->marks, ElectorTimelineMark, i).position);
  for (guint i = 0; i < scene->timers->len && scene->by_event; i++)
    add_thing (things, THING_TIMEOUT, i, g_array_index (scene->timers, ElectorTimelineTimer, i).position);
  for (guint i = 0; i < scene->arrows->len; i++)
    n_clear += !get_arrow (self, i)->faint;
  for (guint i = 0; i < scene->arrows->len && n_clear <= MAX_NAMED_ARROWS; i++)
    if (get_arrow (self, i)->name != NULL)
      add_thing (things, THING_ARROW, i, get_arrow (self, i)->end);
  for (guint i = 0; i < scene->waits->len; i++)
    add_thing (things, THING_WAIT, i, g_array_index (scene->waits, ElectorTimelineWait, i).position);
  if (self->grows)
    g_array_sort (things, compare_things);
  return things;
}

static void
label_thing (Placer *self, const Thing *thing)
{
  const ElectorTimelineScene *scene = self->scene;

  self->label = (ElectorTimelineLabel) { .kind = ELECTOR_TIMELINE_LABEL_OTHER, .position = thing->position };
  self->now = self->grows ? thing->position : ELECTOR_NO_RECORD;
  if (thing->kind == THING_MARK)
    label_mark (self, &g_array_index (scene->marks, ElectorTimelineMark, thing->index));
  else if (thing->kind == THING_BARRIER)
    label_barrier (self, &g_array_index (scene->barriers, ElectorTimelineBarrier, thing->index));
  else if (thing->kind == THING_WRITE)
    label_write (self, &g_array_index (scene->writes, ElectorTimelineWrite, thing->index));
  else if (thing->kind == THING_TIMEOUT)
    label_timeout (self, &g_array_index (scene->timers, ElectorTimelineTimer, thing->index));
  else if (thing->kind == THING_ARROW)
    label_arrow (self, thing->index);
  else if (thing->kind == THING_VIOLATION)
    label_violation (self, &g_array_index (scene->marks, ElectorTimelineMark, thing->index));
  else
    label_wait (self, &g_array_index (scene->waits, ElectorTimelineWait, thing->index));
}

GArray *
elector_timeline_place_labels (ElectorPen *pen, const ElectorTimelineScene *scene, const ElectorConfig *config)
{
  g_autofree guint8 *is_named = g_new0 (guint8, scene->arrows->len + 1);
  Placer self = { .pen = pen,
                  .scene = scene,
                  .config = config,
                  .labels = g_array_new (FALSE, FALSE, sizeof (ElectorTimelineLabel)),
                  .grows = elector_timeline_scene_get_margin (scene) > 0,
                  .lane_half = MAX (elector_timeline_scene_get_band_height (scene) / 2, TEXT_SIZE / 2),
                  .is_named = is_named };
  g_autoptr (GArray) things = list_things (&self);
  double room = floor (scene->row_height - 2 * self.lane_half) / LINE_HEIGHT;
  guint i = 0;

  /* Enlarged text shrinks to the room that it has, down to its usual size. */
  self.size = room >= TEXT_SIZE ? MIN (TEXT_SIZE * pen->text_scale, room) : 0;
  for (; i < things->len && g_array_index (things, Thing, i).kind < THING_TIMEOUT; i++)
    label_thing (&self, &g_array_index (things, Thing, i));
  if (!scene->by_event)
    elector_timeline_place_timer_labels (pen, scene, config, self.labels);
  for (; i < things->len; i++)
    label_thing (&self, &g_array_index (things, Thing, i));
  for (i = 0; i < scene->reigns->len && !self.grows; i++)
    {
      const ElectorTimelineReign *reign = &g_array_index (scene->reigns, ElectorTimelineReign, i);

      if (reign->n_leaders != 1 && reign->duration > 0 && reign->x > scene->left
          && scene->reigns->len < MAX_LABELED_REIGNS && !elector_timeline_measure_has_label (pen, config, reign))
        label_reign (&self, reign);
    }
  elector_timeline_place_client_labels (pen, scene, config, self.labels);
  return self.labels;
}
