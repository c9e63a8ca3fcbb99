/* SPDX-License-Identifier: GPL-3.0-or-later */

/* How the client's lane looks: its bars, the lines between conflicting bars, its folds, and their labels.
 *
 * The shape shows the outcome without its hue. An answered operation is filled, a refused one is hollow and ends in a
 * cross, and a waiting one is dashed and open at its end. Conflicting bars have a heavy outline and a warning sign. */

#include "scene/timeline-scene.h"

#include <glib/gi18n-lib.h>
#include <math.h>

#define TEXT_SIZE ELECTOR_TIMELINE_TEXT_SIZE
#define SIGN_SIZE 11.0

/* The free space between a label and its bar, and between a label and any other bar. */
#define PADDING 3.0
#define CLEARANCE 7.0

/* A conflicting bar with this much room has a shorter label inside, where the line to its rival cannot cross it. */
#define MIN_INSIDE 96.0

/* A narrower fold has no room for its count. */
#define MIN_COUNT_WIDTH 60.0

/* Narrower bars are solid, because a tint would not show. */
#define SOLID_WIDTH 8.0

#define DASH_LENGTH 4.0
#define DASH_PITCH 7.0
#define FOLD_HEIGHT 3.0
#define SQUARE_SIZE 7.0

/* Shapes are cut off this far outside the picture: cairo cannot draw with very large numbers. */
#define REACH 16.0

static const ElectorTimelineBar *
get_bar (const ElectorTimelineScene *scene, guint index)
{
  return &g_array_index (scene->bars, ElectorTimelineBar, index);
}

static double
get_bar_height (const ElectorTimelineScene *scene)
{
  return scene->client.track_height - 2;
}

static double
get_link_y (const ElectorTimelineScene *scene)
{
  return round ((scene->client.top + scene->client.tracks_top) / 2);
}

static double
get_sign_room (const ElectorTimelineScene *scene)
{
  return (SIGN_SIZE + PADDING) * scene->text_scale;
}

/* --- Labels --- */

static ElectorTimelineLabel
make_label (ElectorPen *pen, const ElectorTimelineScene *scene, const char *text, gboolean conflicts, double y)
{
  ElectorTimelineLabel label = { .kind = ELECTOR_TIMELINE_LABEL_CLIENT,
                                 .position = ELECTOR_NO_RECORD,
                                 .bar = G_MAXUINT,
                                 .ink = { TEXT_SIZE * scene->text_scale, conflicts, ELECTOR_COLOR_FOREGROUND, 1 } };

  g_strlcpy (label.text, text, sizeof label.text);
  label.box.width = ceil (elector_pen_measure (pen, label.text, &label.ink, NULL));
  label.box.height = round (label.ink.size * 1.2);
  label.box.y = y - label.box.height / 2;
  return label;
}

/* Returns the part of a track around x that is in view, and has no label and no bar but own. own may be NULL. */
static ElectorTimelineExtent
find_free_room (const ElectorTimelineScene *scene, const GArray *labels, const ElectorTimelineBar *own, guint track,
                double x)
{
  ElectorTimelineExtent room = { scene->left, scene->width };
  double y = elector_timeline_scene_get_bar_y (scene, track);

  for (guint i = 0; i < scene->bars->len + labels->len; i++)
    {
      ElectorTimelineExtent taken;

      if (i < scene->bars->len)
        {
          const ElectorTimelineBar *other = get_bar (scene, i);
          gboolean intrudes = x >= other->room.left && x <= other->room.right;
          gboolean is_labeled = own == NULL || other < own;

          if (other == own || other->track != track)
            continue;
          taken = intrudes || is_labeled ? other->shape : other->room;
        }
      else
        {
          const ElectorBox *box = &g_array_index (labels, ElectorTimelineLabel, i - scene->bars->len).box;

          if (y < box->y || y > box->y + box->height)
            continue;
          taken = (ElectorTimelineExtent) { box->x, box->x + box->width };
        }
      if (taken.left <= x)
        room.left = MAX (room.left, taken.right + CLEARANCE);
      if (taken.right >= x)
        room.right = MIN (room.right, taken.left - CLEARANCE);
    }
  return room;
}

/* The longest form that fits is written in the bar, after it, or before it. The last is only for a bar that is tied to
 * its node: among the many bars of a steady client, a reader could not tell whose label it is. */
static void
label_bar (ElectorPen *pen, const ElectorTimelineScene *scene, const ElectorConfig *config, guint index, GArray *labels)
{
  const ElectorTimelineBar *bar = get_bar (scene, index);
  gboolean conflicts = elector_timeline_bar_conflicts (bar);
  ElectorTimelineExtent room =
      find_free_room (scene, labels, bar, bar->track, (bar->shape.left + bar->shape.right) / 2);
  double inside = MAX (bar->shape.left, scene->left) + PADDING + 1;
  double inside_end =
      MIN (bar->shape.right - (elector_timeline_bar_is_refused (bar) ? get_sign_room (scene) : PADDING), scene->width);
  double after = MAX (bar->shape.right, scene->left) + PADDING;
  double before = MIN (bar->shape.left, scene->width) - PADDING;
  double room_before = bar->is_tied ? before - room.left : 0;

  if (MAX (inside_end - inside, MAX (room.right - after, room_before)) < get_sign_room (scene))
    return;
  /* Naming the node of each operation of a steady client would only fill the lane. The last form is the sign alone. */
  for (guint form = !bar->is_tied; form < ELECTOR_STORY_N_FORMS + (guint) conflicts; form++)
    {
      g_autofree char *text = form < ELECTOR_STORY_N_FORMS
                                  ? elector_story_format_operation (&bar->operation, bar->outcome, config, form)
                                  : g_strdup ("");
      ElectorTimelineLabel label =
          make_label (pen, scene, text, conflicts, elector_timeline_scene_get_bar_y (scene, bar->track));
      gboolean is_inside = FALSE;

      label.bar = index;
      label.box.width += conflicts ? get_sign_room (scene) : 0;
      is_inside = label.box.width <= inside_end - inside;
      if (is_inside)
        label.box.x = inside;
      else if (conflicts && form < ELECTOR_STORY_FORM_PLAIN && inside_end - inside >= MIN_INSIDE * scene->text_scale)
        continue;
      else if (label.box.width <= room.right - after)
        label.box.x = after;
      else if (label.box.width <= room_before)
        label.box.x = before - label.box.width;
      else
        continue;
      if (conflicts && !is_inside)
        label.ink.color = ELECTOR_COLOR_CUT;
      g_array_append_val (labels, label);
      return;
    }
}

/* A label must not hide where a link turns down to its bar, nor lie on the link of another conflict. */
static gboolean
is_free_on_links (const ElectorTimelineScene *scene, const ElectorTimelineLink *own, const ElectorBox *box)
{
  double left = box->x - 1;
  double right = box->x + box->width + 1;

  for (guint i = 0; i < scene->links->len; i++)
    {
      const ElectorTimelineLink *link = &g_array_index (scene->links, ElectorTimelineLink, i);
      gboolean meets = link->extent.left <= right && left <= link->extent.right;
      gboolean is_within = link->extent.left < left && right < link->extent.right;

      if (meets && (!is_within || link->rival != own->rival))
        return FALSE;
    }
  return box->x >= scene->left && box->x + box->width <= scene->width;
}

/* The label lies on the link, or else beside it. If one of the operations is out of view, naming it matters most. */
static void
label_link (ElectorPen *pen, const ElectorTimelineScene *scene, const ElectorTimelineLink *link, GArray *labels)
{
  g_autofree char *full = elector_story_format_conflict (&link->bars[0].operation, &link->bars[1].operation);
  double left = MAX (link->extent.left, scene->left);
  double right = MIN (link->extent.right, scene->width);
  gboolean is_whole = left == link->extent.left && right == link->extent.right;
  const char *brief = _ ("conflict");
  const struct
  {
    const char *text;
    double x;
    double align;
  } spots[] = { { full, (left + right) / 2, 0.5 },  { is_whole ? brief : full, (left + right) / 2, 0.5 },
                { full, right + PADDING, 0 },       { full, left - PADDING, 1 },
                { brief, (left + right) / 2, 0.5 }, { brief, right + PADDING, 0 },
                { brief, left - PADDING, 1 } };

  for (guint i = 0; i < G_N_ELEMENTS (spots); i++)
    {
      ElectorTimelineLabel label = make_label (pen, scene, spots[i].text, TRUE, get_link_y (scene));

      label.ink.color = ELECTOR_COLOR_CUT;
      label.box.width += 2 * PADDING;
      label.box.x = spots[i].x - spots[i].align * label.box.width;
      if (is_free_on_links (scene, link, &label.box) && !elector_timeline_labels_cover (labels, &label.box))
        {
          g_array_append_val (labels, label);
          return;
        }
    }
}

/* A fold has its count above it, in the last track, if that is free. */
static void
label_fold (ElectorPen *pen, const ElectorTimelineScene *scene, const ElectorTimelineFold *fold, GArray *labels)
{
  guint track = scene->client.n_tracks - 1;
  double left = MAX (fold->extent.left, scene->left);
  g_autofree char *text = NULL;
  ElectorTimelineLabel label;
  ElectorTimelineExtent room;

  if (fold->extent.right - left < MIN_COUNT_WIDTH)
    return;
  text = elector_timeline_format_folded (fold->count);
  label = make_label (pen, scene, text, FALSE, elector_timeline_scene_get_bar_y (scene, track));
  label.ink.color = ELECTOR_COLOR_DIM;
  room = find_free_room (scene, labels, NULL, track, (left + fold->extent.right) / 2);
  label.box.x = MAX (room.left, left + PADDING);
  if (label.box.x + label.box.width <= MIN (room.right, fold->extent.right))
    g_array_append_val (labels, label);
}

void
elector_timeline_place_client_labels (ElectorPen *pen, const ElectorTimelineScene *scene, const ElectorConfig *config,
                                      GArray *labels)
{
  g_autoptr (GArray) own = g_array_new (FALSE, FALSE, sizeof (ElectorTimelineLabel));

  for (guint i = 0; i < scene->bars->len; i++)
    label_bar (pen, scene, config, i, own);
  for (guint i = 0; i < scene->links->len && scene->client.has_link_row; i++)
    label_link (pen, scene, &g_array_index (scene->links, ElectorTimelineLink, i), own);
  for (guint i = 0; i < scene->folds->len; i++)
    label_fold (pen, scene, &g_array_index (scene->folds, ElectorTimelineFold, i), own);
  g_array_append_vals (labels, own->data, own->len);
}

/* Returns whether the label lies on the picture's background, so that the lines behind it must be erased. */
gboolean
elector_timeline_label_is_beside_bars (const ElectorTimelineLabel *label, const ElectorTimelineScene *scene)
{
  const ElectorTimelineBar *bar = label->bar < scene->bars->len ? get_bar (scene, label->bar) : NULL;

  return bar == NULL || label->box.x < bar->shape.left || label->box.x > bar->shape.right;
}

void
elector_timeline_paint_client_label (ElectorPen *pen, const ElectorTimelineScene *scene,
                                     const ElectorTimelineLabel *label)
{
  double y = label->box.y + label->box.height / 2;
  double middle = label->box.x + label->box.width / 2;

  if (label->bar < scene->bars->len && elector_timeline_bar_conflicts (get_bar (scene, label->bar)))
    {
      ElectorSign sign = elector_sign_for_mark (ELECTOR_MARK_BROKEN_PROMISE, SIGN_SIZE * scene->text_scale);
      int side = label->box.x < get_bar (scene, label->bar)->shape.left ? 1 : -1; /* The sign is next to the bar. */

      pen->sign (pen, &sign, middle + side * (label->box.width - sign.size) / 2, y);
      middle -= side * get_sign_room (scene) / 2;
    }
  if (label->text[0] != '\0')
    elector_pen_write (pen, label->text, &label->ink, middle, y, 0.5, G_MAXDOUBLE);
}

/* --- Shapes --- */

static ElectorBox
get_box (const ElectorPen *pen, const ElectorTimelineScene *scene, const ElectorTimelineBar *bar)
{
  double left = elector_pen_snap (pen, MAX (bar->shape.left, scene->left - REACH));
  double right = elector_pen_snap (pen, MIN (bar->shape.right, scene->width + REACH));
  double height = get_bar_height (scene);

  return (ElectorBox) { left, round (elector_timeline_scene_get_bar_y (scene, bar->track) - height / 2), right - left,
                        height };
}

/* The dashes keep their distance from the request. */
static void
paint_waiting (ElectorPen *pen, const ElectorTimelineBar *bar, const ElectorBox *box, ElectorColor color)
{
  double right = box->x + box->width;

  elector_pen_fill (pen, color, 1, box->x, box->y, 2, box->height);
  for (double x = box->x - floor (fmod (MAX (box->x - bar->shape.left, 0), DASH_PITCH)); x < right; x += DASH_PITCH)
    {
      elector_pen_fill (pen, color, 1, x, box->y, MIN (DASH_LENGTH, right - x), 1);
      elector_pen_fill (pen, color, 1, x, box->y + box->height - 1, MIN (DASH_LENGTH, right - x), 1);
    }
}

/* A read has round corners. The fill is pale after the cursor. */
static void
paint_bar (ElectorPen *pen, const ElectorTimelineScene *scene, const ElectorTimelineBar *bar)
{
  ElectorBox box = get_box (pen, scene, bar);
  gboolean conflicts = elector_timeline_bar_conflicts (bar);
  gboolean is_ahead = scene->cursor < scene->end && bar->x > elector_timeline_scene_get_x (scene, scene->cursor);
  double corner = bar->operation.is_read ? MIN (box.width, box.height) / 2 : 0;
  double alpha = box.width < SOLID_WIDTH * scene->text_scale ? 1 : 0.8 * ELECTOR_TINT_ALPHA;
  ElectorColor color = bar->outcome == ELECTOR_STORY_ANSWERED ? ELECTOR_COLOR_FOLLOWER : ELECTOR_COLOR_SLATE;

  if (conflicts)
    color = ELECTOR_COLOR_CUT;
  pen->box (pen, ELECTOR_COLOR_BACKGROUND, 1, box.x, box.y, box.width, box.height, corner, FALSE);
  if (bar->outcome == ELECTOR_STORY_WAITING)
    {
      paint_waiting (pen, bar, &box, color);
      return;
    }
  if (bar->outcome == ELECTOR_STORY_ANSWERED)
    pen->box (pen, color, is_ahead ? alpha / 2 : alpha, box.x, box.y, box.width, box.height, corner, FALSE);
  pen->box (pen, color, 1, box.x, box.y, box.width, box.height, corner, TRUE);
  if (conflicts)
    pen->box (pen, color, 1, box.x - 1, box.y - 1, box.width + 2, box.height + 2, corner > 0 ? corner + 1 : 0, TRUE);
  if (elector_timeline_bar_is_refused (bar))
    {
      ElectorSign cross = elector_sign_for_mark (ELECTOR_MARK_LOST, SIGN_SIZE * scene->text_scale);

      cross.color = ELECTOR_COLOR_FOREGROUND;
      pen->sign (pen, &cross, box.x + box.width - cross.size / 2 - 1, box.y + box.height / 2);
    }
}

/* Returns where a line from the client meets a node's lane: on its line, or on the upper edge of its band. */
static double
meet_lane (const ElectorTimelineScene *scene, ElectorNodeId node, double x)
{
  guint row = elector_timeline_scene_get_row (scene, node);
  double y = elector_timeline_scene_get_row_y (scene, row);

  for (guint i = 0; i < scene->bands->len; i++)
    {
      const ElectorTimelineBand *band = &g_array_index (scene->bands, ElectorTimelineBand, i);
      gboolean is_line = band->state == ELECTOR_TIMELINE_FOLLOWER || band->state == ELECTOR_TIMELINE_CRASHED;

      if (band->row == row && !is_line && x >= band->x - 1 && x <= band->x + band->width + 1)
        return y - elector_timeline_scene_get_band_height (scene) / 2;
    }
  return y;
}

/* A thin line leads from an end of a bar to a square on the lane of the node that gets the request, or responds. */
static void
paint_tie (ElectorPen *pen, const ElectorTimelineScene *scene, const ElectorTimelineBar *bar, ElectorNodeId node,
           double x)
{
  ElectorColor color = elector_timeline_bar_conflicts (bar) ? ELECTOR_COLOR_CUT : ELECTOR_COLOR_FOREGROUND;
  double top = elector_timeline_scene_get_bar_y (scene, bar->track);
  double size = MIN (SQUARE_SIZE, scene->row_height);
  double y = 0;

  if (node == ELECTOR_NO_NODE || x < scene->left || x > scene->width)
    return;
  y = meet_lane (scene, node, x);
  elector_pen_fill (pen, color, 0.35, elector_pen_snap (pen, x - 0.5), top, 1, y - top);
  elector_pen_fill (pen, color, 1, elector_pen_snap (pen, x - size / 2), elector_pen_snap (pen, y - size / 2), size,
                    size);
}

/* A bracket above the tracks joins two conflicting bars. */
static void
paint_link (ElectorPen *pen, const ElectorTimelineScene *scene, const ElectorTimelineLink *link)
{
  double y = get_link_y (scene);
  double left = elector_pen_snap (pen, MAX (link->extent.left, scene->left - REACH));
  double right = elector_pen_snap (pen, MIN (link->extent.right, scene->width + REACH));

  elector_pen_fill (pen, ELECTOR_COLOR_CUT, 1, left - 1, y - 1, right - left + 2, 2);
  for (guint i = 0; i < scene->bars->len; i++)
    for (guint k = 0; k < G_N_ELEMENTS (link->ends); k++)
      if (get_bar (scene, i)->index == link->bars[k].index && link->ends[k] > left - 1 && link->ends[k] < right + 1)
        elector_pen_fill (pen, ELECTOR_COLOR_CUT, 1, elector_pen_snap (pen, link->ends[k]) - 1, y, 2,
                          elector_timeline_scene_get_bar_y (scene, get_bar (scene, i)->track) - y);
}

/* A fold that holds a conflict is twice as high. */
static void
paint_fold (ElectorPen *pen, const ElectorTimelineScene *scene, const ElectorTimelineFold *fold)
{
  double top = scene->client.tracks_top + scene->client.n_tracks * scene->client.track_height;

  elector_pen_fill (pen, fold->has_conflict ? ELECTOR_COLOR_CUT : ELECTOR_COLOR_SLATE, 1,
                    elector_pen_snap (pen, fold->extent.left), top, round (fold->extent.right - fold->extent.left) - 1,
                    fold->has_conflict ? 2 * FOLD_HEIGHT : FOLD_HEIGHT);
}

void
elector_timeline_paint_client_ties (ElectorPen *pen, const ElectorTimelineScene *scene)
{
  for (guint i = 0; i < scene->bars->len; i++)
    {
      const ElectorTimelineBar *bar = get_bar (scene, i);

      if (!bar->is_tied)
        continue;
      paint_tie (pen, scene, bar, bar->operation.node, bar->x);
      if (bar->right > bar->x || bar->responder != bar->operation.node)
        paint_tie (pen, scene, bar, bar->responder, bar->right);
    }
}

/* The cursor often stands at an operation without a length, so this is painted in front of the cursor. */
void
elector_timeline_paint_client (ElectorPen *pen, const ElectorTimelineScene *scene)
{
  if (scene->client.n_tracks == 0)
    return;
  pen->clip (pen, scene->left - 1, 0, scene->width - scene->left + 2, scene->height);
  for (guint i = 0; i < scene->links->len; i++)
    paint_link (pen, scene, &g_array_index (scene->links, ElectorTimelineLink, i));
  for (guint i = 0; i < scene->folds->len; i++)
    paint_fold (pen, scene, &g_array_index (scene->folds, ElectorTimelineFold, i));
  for (guint i = 0; i < scene->bars->len; i++)
    paint_bar (pen, scene, get_bar (scene, i));
  pen->unclip (pen);
}

/* The name is wider than those of the nodes, so it shrinks to the room that it has. */
void
elector_timeline_paint_client_name (ElectorPen *pen, const ElectorTimelineScene *scene)
{
  ElectorInk ink = { TEXT_SIZE * scene->text_scale, TRUE, ELECTOR_COLOR_FOREGROUND, 1 };
  double room = scene->left - 2 * PADDING;

  if (scene->client.n_tracks == 0)
    return;
  ink.size *= MIN (room / elector_pen_measure (pen, _ ("Client"), &ink, NULL), 1);
  elector_pen_write (pen, _ ("Client"), &ink, scene->left - PADDING - 1, elector_timeline_scene_get_bar_y (scene, 0), 1,
                     G_MAXDOUBLE);
}

/* --- Legends --- */

static void
draw_bar (const ElectorSign *self, cairo_t *cr, const ElectorPalette *palette)
{
  static const double dashes[] = { DASH_LENGTH, DASH_PITCH - DASH_LENGTH };
  double half = self->size / 2;

  cairo_set_line_width (cr, 1);
  elector_palette_set_source (palette, cr, self->color, 1);
  switch ((ElectorTimelineClientSign) self->shape)
    {
    case ELECTOR_TIMELINE_SIGN_WAITING:
      cairo_rectangle (cr, -half, -5.5, 2, 11);
      cairo_fill (cr);
      cairo_set_dash (cr, dashes, G_N_ELEMENTS (dashes), 0);
      for (int y = -5; y <= 5; y += 10)
        {
          cairo_move_to (cr, -half, y);
          cairo_line_to (cr, half, y);
        }
      cairo_stroke (cr);
      cairo_set_dash (cr, NULL, 0, 0);
      break;
    case ELECTOR_TIMELINE_SIGN_REFUSED:
      cairo_rectangle (cr, -half, -5, self->size, 10);
      cairo_stroke (cr);
      cairo_translate (cr, half - 5, 0);
      {
        ElectorSign cross = elector_sign_for_mark (ELECTOR_MARK_LOST, SIGN_SIZE - 2);

        cross.color = ELECTOR_COLOR_FOREGROUND;
        elector_sign_draw (&cross, cr, palette);
      }
      break;
    case ELECTOR_TIMELINE_SIGN_CONFLICT:
      cairo_rectangle (cr, -half, -1, 6, 7);
      cairo_rectangle (cr, half - 6, -1, 6, 7);
      cairo_fill (cr);
      cairo_set_line_width (cr, 1.5);
      cairo_move_to (cr, 3 - half, 0);
      cairo_rel_line_to (cr, 0, -5);
      cairo_rel_line_to (cr, self->size - 6, 0);
      cairo_rel_line_to (cr, 0, 5);
      cairo_stroke (cr);
      break;
    case ELECTOR_TIMELINE_SIGN_FOLD:
      cairo_rectangle (cr, -half, -FOLD_HEIGHT / 2, self->size, FOLD_HEIGHT);
      cairo_fill (cr);
      break;
    case ELECTOR_TIMELINE_SIGN_ANSWERED:
    case ELECTOR_TIMELINE_N_CLIENT_SIGNS:
    default:
      cairo_rectangle (cr, -half, -5, self->size, 10);
      cairo_stroke_preserve (cr);
      elector_palette_set_source (palette, cr, self->color, 0.8 * ELECTOR_TINT_ALPHA);
      cairo_fill (cr);
      break;
    }
}

ElectorSign
elector_timeline_get_client_sign (ElectorTimelineClientSign kind)
{
  ElectorSign sign = {
    .draw = draw_bar, .size = 17, .reach = 10, .shape = (guint8) kind, .color = ELECTOR_COLOR_SLATE
  };

  if (kind == ELECTOR_TIMELINE_SIGN_ANSWERED)
    sign.color = ELECTOR_COLOR_FOLLOWER;
  else if (kind == ELECTOR_TIMELINE_SIGN_CONFLICT)
    sign.color = ELECTOR_COLOR_CUT;
  return sign;
}
