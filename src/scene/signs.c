/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "scene/signs.h"

#include "core/node-ids.h"
#include "trace/node-labels.h"

#include <math.h>
#include <pango/pangocairo.h>
#include <string.h>

#define DOT_SIZE 7.0
#define HEAD_SIZE 8.0

/* The greatest width of the halo around a leader. */
#define HALO 7.0

/* The opacity of the fill of a pale sign. */
#define PALE_TINT 0.16

typedef enum
{
  SHAPE_CIRCLE,
  SHAPE_DIAMOND,
  SHAPE_HEART,
  SHAPE_SQUARE,
  SHAPE_TRIANGLE,
  SHAPE_BAR
} Shape;

/* Dots of different colors also differ in shape. Most are the message's own shape without its letter or mark. */
typedef enum
{
  DOT_CROSS, /* any sign that is no message: one that is lost */
  DOT_SQUARE,
  DOT_HOLLOW_SQUARE,
  DOT_CIRCLE,
  DOT_RING,
  DOT_TRIANGLE,
  DOT_HEART,
  DOT_POINT,
  DOT_DIAMOND,
  DOT_HOLLOW_DIAMOND,
  DOT_BAR
} Dot;

/* --- Colors --- */

/* The color of nodes in this role, and of their timers. */
ElectorColor
elector_color_for_role (ElectorRole role)
{
  static const ElectorColor colors[ELECTOR_N_ROLES] = {
    [ELECTOR_ROLE_FOLLOWER] = ELECTOR_COLOR_FOLLOWER,   [ELECTOR_ROLE_PRE_CANDIDATE] = ELECTOR_COLOR_CANDIDATE,
    [ELECTOR_ROLE_CANDIDATE] = ELECTOR_COLOR_CANDIDATE, [ELECTOR_ROLE_LEADER] = ELECTOR_COLOR_LEADER,
  };

  return colors[role];
}

/* --- Paths and strokes --- */

/* A crown of this width with three points, somewhat less high than wide. */
static void
add_crown (cairo_t *cr, double width)
{
  double w = width / 2, h = width * 0.36;

  cairo_move_to (cr, -w * 0.84, h);
  cairo_line_to (cr, -w, -h * 0.62);
  cairo_line_to (cr, -w * 0.46, h * 0.12);
  cairo_line_to (cr, 0, -h);
  cairo_line_to (cr, w * 0.46, h * 0.12);
  cairo_line_to (cr, w, -h * 0.62);
  cairo_line_to (cr, w * 0.84, h);
  cairo_close_path (cr);
}

static void
add_heart (cairo_t *cr, double r)
{
  cairo_move_to (cr, 0, r * 0.95);
  cairo_curve_to (cr, -r * 0.55, r * 0.5, -r, r * 0.15, -r, -r * 0.32);
  cairo_curve_to (cr, -r, -r * 1.05, -r * 0.18, -r * 1.05, 0, -r * 0.38);
  cairo_curve_to (cr, r * 0.18, -r * 1.05, r, -r * 1.05, r, -r * 0.32);
  cairo_curve_to (cr, r, r * 0.15, r * 0.55, r * 0.5, 0, r * 0.95);
  cairo_close_path (cr);
}

static void
add_shape (cairo_t *cr, Shape shape, double size)
{
  double r = size / 2;

  switch (shape)
    {
    case SHAPE_DIAMOND:
      cairo_move_to (cr, 0, -r * 1.12);
      cairo_line_to (cr, r * 1.12, 0);
      cairo_line_to (cr, 0, r * 1.12);
      cairo_line_to (cr, -r * 1.12, 0);
      cairo_close_path (cr);
      break;
    case SHAPE_HEART:
      add_heart (cr, r);
      break;
    case SHAPE_SQUARE:
      r *= 0.92;
      for (int i = 0; i < 4; i++)
        cairo_arc (cr, (i == 0 || i == 3 ? 0.7 : -0.7) * r, (i < 2 ? 0.7 : -0.7) * r, 0.3 * r, i * G_PI / 2,
                   (i + 1) * G_PI / 2);
      cairo_close_path (cr);
      break;
    case SHAPE_TRIANGLE:
      cairo_move_to (cr, 0, -r);
      cairo_line_to (cr, r, r * 0.8);
      cairo_line_to (cr, -r, r * 0.8);
      cairo_close_path (cr);
      break;
    case SHAPE_BAR:
      cairo_rectangle (cr, -r, -r * 0.35, 2 * r, r * 0.7);
      break;
    case SHAPE_CIRCLE:
    default:
      cairo_arc (cr, 0, 0, r, 0, 2 * G_PI);
      break;
    }
}

static void
add_polygon (cairo_t *cr, const double points[][2], guint n_points, double scale)
{
  for (guint i = 0; i < n_points; i++)
    cairo_line_to (cr, points[i][0] * scale, points[i][1] * scale);
}

/* Strokes the path in a color, and keeps it. */
static void
stroke (cairo_t *cr, const ElectorPalette *palette, ElectorColor color, double alpha, double width)
{
  elector_palette_set_source (palette, cr, color, alpha);
  cairo_set_line_width (cr, width);
  cairo_stroke_preserve (cr);
}

/* Fills the path with a color, and keeps it. */
static void
fill (cairo_t *cr, const ElectorPalette *palette, ElectorColor color, double alpha)
{
  elector_palette_set_source (palette, cr, color, alpha);
  cairo_fill_preserve (cr);
}

static double
get_line_alpha (const ElectorSign *self)
{
  return self->pale ? ELECTOR_LINE_ALPHA : 1;
}

/* Fills the path of a sign, and keeps it. Nothing shines through a pale or hollow one. */
static void
fill_body (const ElectorSign *self, cairo_t *cr, const ElectorPalette *palette)
{
  fill (cr, palette, self->hollow || self->pale ? ELECTOR_COLOR_BACKGROUND : self->color, 1);
  if (self->pale && !self->hollow)
    fill (cr, palette, self->color, PALE_TINT);
}

/* Strokes a cross of this width. */
static void
draw_cross (cairo_t *cr, const ElectorPalette *palette, ElectorColor color, double size, double width)
{
  double r = size / 2;

  cairo_new_path (cr);
  cairo_move_to (cr, -r, -r);
  cairo_line_to (cr, r, r);
  cairo_move_to (cr, r, -r);
  cairo_line_to (cr, -r, r);
  cairo_set_line_cap (cr, CAIRO_LINE_CAP_ROUND);
  stroke (cr, palette, color, 1, width);
}

/* Letters of this height, bold, their ink centered. */
static void
draw_text (cairo_t *cr, const char *text, double height)
{
  g_autoptr (PangoLayout) layout = pango_cairo_create_layout (cr);
  g_autoptr (PangoFontDescription) font = pango_font_description_from_string ("Sans Bold");
  PangoRectangle ink;

  pango_font_description_set_absolute_size (font, height * PANGO_SCALE);
  pango_layout_set_font_description (layout, font);
  pango_layout_set_text (layout, text, -1);
  pango_layout_get_extents (layout, &ink, NULL);
  cairo_move_to (cr, -(ink.x + ink.width / 2.0) / PANGO_SCALE, -(ink.y + ink.height / 2.0) / PANGO_SCALE);
  pango_cairo_show_layout (cr, layout);
}

/* A crown that is set off from what is behind it; that of an old leader is hollow. owner is the sign that has it. */
static void
draw_crown (const ElectorSign *owner, cairo_t *cr, const ElectorPalette *palette, double size)
{
  cairo_new_path (cr);
  add_crown (cr, size);
  stroke (cr, palette, ELECTOR_COLOR_BACKGROUND, 1, MAX (2, size * 0.12));
  fill_body (owner, cr, palette);
  stroke (cr, palette, ELECTOR_COLOR_LEADER_EDGE, 1, MAX (1, size * 0.045));
}

/* --- Messages --- */

static void
draw_tick (cairo_t *cr, const ElectorPalette *palette, ElectorColor color, double size)
{
  const double points[][2] = { { -0.28, 0 }, { -0.06, 0.24 }, { 0.3, -0.26 } };

  cairo_new_path (cr);
  add_polygon (cr, points, G_N_ELEMENTS (points), size);
  cairo_set_line_cap (cr, CAIRO_LINE_CAP_ROUND);
  stroke (cr, palette, color, 1, size * 0.14);
}

/* What a message has in the place of a letter. */
static void
draw_mark_of_message (const ElectorSign *self, cairo_t *cr, const ElectorPalette *palette)
{
  ElectorColor color = elector_sign_get_text_color (self);

  if (self->mark == ELECTOR_MARK_MENDED)
    draw_tick (cr, palette, color, self->size * 0.9);
  else if (self->mark == ELECTOR_MARK_LOST)
    draw_cross (cr, palette, self->color, self->size * 0.32, self->size * 0.12);
  else if (self->mark == ELECTOR_MARK_CROWN)
    {
      cairo_new_path (cr);
      add_crown (cr, self->size * 0.56);
      fill (cr, palette, color, 1);
    }
}

/* A rim in the color of the ground sets it off from what it passes over. */
static void
draw_message (const ElectorSign *self, cairo_t *cr, const ElectorPalette *palette)
{
  const double shares[] = { 1, 0.8, 0.6, 0.48, 0.38, 0.32 }; /* of the letter's height, by the number of letters */
  double size = self->size, line = self->hollow ? MAX (1.2, size * 0.1) : 0;
  double height = g_str_has_prefix (self->letter, ELECTOR_WRITE_PREFIX) ? 0.58 : 0.7; /* That letter is wide. */

  add_shape (cr, (Shape) self->shape, size - line);
  stroke (cr, palette, ELECTOR_COLOR_BACKGROUND, 1, line + 3);
  fill_body (self, cr, palette);
  if (self->hollow || self->pale || self->color == ELECTOR_COLOR_LEADER)
    stroke (cr, palette, elector_color_for_line (self->color), get_line_alpha (self),
            self->hollow ? line : MAX (1, size * 0.05));
  elector_palette_set_source (palette, cr, elector_sign_get_text_color (self), 1);
  if (self->letter[0] != '\0')
    draw_text (cr, self->letter, size * height * shares[CLAMP (strlen (self->letter), 1, G_N_ELEMENTS (shares)) - 1]);
  else
    draw_mark_of_message (self, cr, palette);
}

/* Five signs for all messages of all algorithms, and a few for what is less important. size: relative to others. */
static const ElectorSign looks[ELECTOR_N_MEANINGS] = {
  [ELECTOR_MEANING_QUESTION] = { draw_message, 1, .shape = SHAPE_SQUARE, .color = ELECTOR_COLOR_CANDIDATE,
                                 .letter = "?", .dot = DOT_SQUARE },
  [ELECTOR_MEANING_YES] = { draw_message, 1, .color = ELECTOR_COLOR_ANSWER, .mark = ELECTOR_MARK_MENDED,
                            .dot = DOT_CIRCLE },
  [ELECTOR_MEANING_NO] = { draw_message, 1, .color = ELECTOR_COLOR_CUT, .hollow = TRUE, .mark = ELECTOR_MARK_LOST,
                           .dot = DOT_RING },
  [ELECTOR_MEANING_LEADS] = { draw_message, 1.1, .color = ELECTOR_COLOR_LEADER, .mark = ELECTOR_MARK_CROWN,
                              .dot = DOT_TRIANGLE },
  [ELECTOR_MEANING_ALIVE] = { draw_message, 0.7, .shape = SHAPE_HEART, .color = ELECTOR_COLOR_HEARTBEAT,
                              .dot = DOT_HEART },
  [ELECTOR_MEANING_HEARD] = { draw_message, 0.25, .color = ELECTOR_COLOR_HEARTBEAT, .dot = DOT_POINT },
  [ELECTOR_MEANING_WRITE] = { draw_message, 0.9, .shape = SHAPE_SQUARE, .color = ELECTOR_COLOR_FOREGROUND,
                              .letter = "W", .dot = DOT_HOLLOW_SQUARE },
};

/* size: of most messages; some are smaller. */
ElectorSign
elector_sign_for_meaning (ElectorMeaning meaning, double size)
{
  ElectorSign sign = looks[meaning];

  sign.size *= size;
  sign.reach = size * 0.64 + 2;
  return sign;
}

/* A message of an algorithm. One that says nothing that is known gets its first letter, and a color by its type. */
ElectorSign
elector_sign_for_message (const ElectorProtocol *protocol, guint type, guint flags, double size)
{
  static const ElectorColor colors[] = { ELECTOR_COLOR_CANDIDATE, ELECTOR_COLOR_FOLLOWER, ELECTOR_COLOR_HEARTBEAT };
  static const Dot dots[G_N_ELEMENTS (colors)] = { DOT_DIAMOND, DOT_HOLLOW_DIAMOND, DOT_BAR };
  ElectorMeaning meaning = elector_protocol_get_meaning (protocol, type, flags);
  gboolean is_read = flags != ELECTOR_ALL_FLAGS && (flags & protocol->read_flag) != 0;
  ElectorColor color = is_read ? elector_sign_for_meaning (ELECTOR_MEANING_YES, size).color
                               : colors[type % G_N_ELEMENTS (colors)];

  if (meaning != ELECTOR_MEANING_OTHER)
    return elector_sign_for_meaning (meaning, size);
  return (ElectorSign) { .draw = draw_message, .size = size, .reach = size * 0.64 + 2, .shape = SHAPE_DIAMOND,
                         .letter = { protocol->messages.ids[type][0] },
                         .color = color, .dot = dots[type % G_N_ELEMENTS (dots)] };
}

/* Puts a number in the place of what else is on it. */
void
elector_sign_set_number (ElectorSign *self, guint number)
{
  elector_sign_set_prefixed (self, "", number);
}

void
elector_sign_set_prefixed (ElectorSign *self, const char *prefix, guint number)
{
  memset (self->letter, 0, sizeof self->letter);
  g_snprintf (self->letter, sizeof self->letter, "%s%u", prefix, number);
}

/* Shows the node that a message is about in place of the letter, if there is one. node may be 0: nobody. */
void
elector_sign_set_id (ElectorSign *self, const ElectorConfig *config, ElectorNodeId node)
{
  if (node == ELECTOR_NO_NODE || self->letter[0] == '\0')
    return;
  elector_sign_set_number (self, elector_config_get_id (config, node));
  if (elector_config_has_letters (config) && node <= config->n_nodes)
    memcpy (self->letter, elector_config_name_node (config, node), 2);
}

static void
draw_dot (const ElectorSign *self, cairo_t *cr, const ElectorPalette *palette)
{
  static const struct
  {
    Shape shape;
    double share; /* of the size */
    gboolean is_hollow;
  } dots[] = {
    [DOT_SQUARE] = { SHAPE_SQUARE, 0.95 },    [DOT_HOLLOW_SQUARE] = { SHAPE_SQUARE, 0.85, TRUE },
    [DOT_CIRCLE] = { SHAPE_CIRCLE, 0.85 },    [DOT_RING] = { SHAPE_CIRCLE, 0.8, TRUE },
    [DOT_TRIANGLE] = { SHAPE_TRIANGLE, 1.1 }, [DOT_HEART] = { SHAPE_HEART, 1 },
    [DOT_POINT] = { SHAPE_CIRCLE, 0.5 },      [DOT_DIAMOND] = { SHAPE_DIAMOND, 1 },
    [DOT_BAR] = { SHAPE_BAR, 1.1 },           [DOT_HOLLOW_DIAMOND] = { SHAPE_DIAMOND, 0.85, TRUE },
  };

  if (self->dot == DOT_CROSS)
    {
      draw_cross (cr, palette, self->color, self->size * 0.7, 1.5);
      return;
    }
  add_shape (cr, dots[self->dot].shape, self->size * dots[self->dot].share);
  fill (cr, palette, dots[self->dot].is_hollow ? ELECTOR_COLOR_BACKGROUND : self->color, 1);
  if (dots[self->dot].is_hollow)
    stroke (cr, palette, self->color, 1, 1.4);
}

/* A message where there are too many for letters. */
ElectorSign
elector_sign_get_dot (const ElectorSign *message)
{
  return (ElectorSign) { .draw = draw_dot, .size = DOT_SIZE, .reach = DOT_SIZE / 2 + 1,
                         .color = elector_color_for_line (message->color), .dot = message->dot };
}

/* Its tip is at the origin. */
static void
draw_head (const ElectorSign *self, cairo_t *cr, const ElectorPalette *palette)
{
  const double points[][2] = { { -0.06, 0 }, { -0.94, -0.42 }, { -0.94, 0.42 } };

  add_polygon (cr, points, G_N_ELEMENTS (points), self->size);
  cairo_close_path (cr);
  fill (cr, palette, self->hollow ? ELECTOR_COLOR_BACKGROUND : self->color, 1);
  stroke (cr, palette, self->color, 1, 1);
}

/* The head of an arrow in the color of a message. angle: in radians; 0 points to the right. */
ElectorSign
elector_sign_get_head (const ElectorSign *message, double angle)
{
  return (ElectorSign) { .draw = draw_head, .size = HEAD_SIZE, .reach = HEAD_SIZE + 1,
                         .color = elector_color_for_line (message->color), .hollow = message->hollow,
                         .angle = (gint16) (((int) lround (angle * 180 / G_PI) + 360) % 360) };
}

/* --- Nodes --- */

/* It is pale but solid, so that it does not look crashed. */
static gboolean
is_old_leader (const ElectorSign *self)
{
  return self->hollow && self->mark == ELECTOR_MARK_CROWN;
}

/* The rim is dashed or dotted, so that a node's state can be seen without its color. */
static void
draw_rim (const ElectorSign *self, cairo_t *cr, const ElectorPalette *palette, double width)
{
  const double dots[] = { width, width }, dashes[] = { 1.8 * width, 1.4 * width };
  ElectorColor color = elector_color_for_line (self->color);

  if (self->color == ELECTOR_COLOR_CUT) /* it has failed */
    {
      stroke (cr, palette, self->color, 1, width);
      return;
    }
  if (self->shape == ELECTOR_CONDITION_PAUSED)
    cairo_set_dash (cr, dots, G_N_ELEMENTS (dots), 0);
  else if (self->hollow && !is_old_leader (self))
    cairo_set_dash (cr, dashes, G_N_ELEMENTS (dashes), 0);
  if (self->shape == ELECTOR_CONDITION_CRASHED)
    stroke (cr, palette, ELECTOR_COLOR_OUTLINE, 1, width);
  else if (self->hollow)
    stroke (cr, palette, color, 1, width);
  else if (self->shape == ELECTOR_CONDITION_PAUSED)
    stroke (cr, palette, elector_color_for_text_on (self->color), 0.85, width);
  else if (color != self->color || self->pale)
    stroke (cr, palette, color, 1, MAX (1, width * 0.6));
}

/* The crown sits on top, other marks at the upper right. */
static void
draw_mark_of_node (const ElectorSign *self, cairo_t *cr, const ElectorPalette *palette)
{
  double radius = self->size / 2;
  ElectorSign mark = elector_sign_for_mark (self->mark, MAX (radius * 0.62, 10));
  double offset = 0.72 * (radius * 0.69 + mark.size / 2); /* On a small node, it keeps clear of the number. */

  if (self->mark == ELECTOR_MARK_CROWN)
    {
      cairo_translate (cr, 0, -radius * 1.15);
      draw_crown (self, cr, palette, MAX (radius * 1.12, 12));
      return;
    }
  cairo_translate (cr, offset, -offset);
  elector_sign_draw (&mark, cr, palette);
}

static void
add_outline (const ElectorSign *self, cairo_t *cr, double radius)
{
  cairo_new_path (cr);
  if (self->dot == DOT_SQUARE)
    add_shape (cr, SHAPE_SQUARE, 1.7 * radius); /* Its corners stay inside the timer's ring. */
  else
    add_shape (cr, SHAPE_CIRCLE, 2 * radius);
}

static void
draw_node (const ElectorSign *self, cairo_t *cr, const ElectorPalette *palette)
{
  double radius = self->size / 2, rim = CLAMP (radius * 0.08, 1, 4);

  if (self->color == ELECTOR_COLOR_LEADER && !self->hollow && self->shape == ELECTOR_CONDITION_UP)
    {
      cairo_arc (cr, 0, 0, radius + MIN (HALO, radius * 0.25), 0, 2 * G_PI);
      fill (cr, palette, self->color, 0.3);
    }
  add_outline (self, cr, radius);
  fill_body (self, cr, palette);
  if (self->color == ELECTOR_COLOR_CANDIDATE)
    fill (cr, palette, self->color, 0.2);
  else if (is_old_leader (self))
    fill (cr, palette, self->color, 0.35);
  add_outline (self, cr, radius - rim * (self->color == ELECTOR_COLOR_CANDIDATE ? 1.5 : 0.5));
  draw_rim (self, cr, palette, rim);
  if (self->mark != ELECTOR_MARK_NONE)
    draw_mark_of_node (self, cr, palette);
}

/* A node without its number. old: it leads, but there is a leader of a newer term. */
ElectorSign
elector_sign_for_node (ElectorRole role, ElectorCondition condition, gboolean old, double radius)
{
  static const ElectorMark marks[ELECTOR_N_CONDITIONS] = {
    [ELECTOR_CONDITION_CRASHED] = ELECTOR_MARK_CROSS, [ELECTOR_CONDITION_PAUSED] = ELECTOR_MARK_PAUSE,
  };
  ElectorSign sign = { .draw = draw_node, .size = 2 * radius, .reach = radius + 1, .shape = condition,
                       .mark = marks[condition], .color = elector_color_for_role (role) };

  if (sign.mark == ELECTOR_MARK_NONE && role == ELECTOR_ROLE_LEADER)
    sign.mark = ELECTOR_MARK_CROWN;
  if (sign.mark != ELECTOR_MARK_NONE)
    sign.reach = radius * 1.64 + 8;
  sign.hollow = condition == ELECTOR_CONDITION_CRASHED || old || sign.color == ELECTOR_COLOR_CANDIDATE;
  return sign;
}

/* The node that stores the lease, and has no role in the election. */
ElectorSign
elector_sign_for_server (ElectorCondition condition, double radius)
{
  ElectorSign sign = elector_sign_for_node (ELECTOR_ROLE_FOLLOWER, condition, FALSE, radius);

  sign.color = ELECTOR_COLOR_SLATE;
  sign.dot = DOT_SQUARE;
  return sign;
}

/* A candidate that can no longer win. */
ElectorSign
elector_sign_for_beaten_node (ElectorCondition condition, double radius)
{
  ElectorSign sign = elector_sign_for_node (ELECTOR_ROLE_FOLLOWER, condition, FALSE, radius);

  sign.color = ELECTOR_COLOR_SLATE;
  sign.pale = TRUE;
  return sign;
}

/* A node that an error of its program has stopped. */
ElectorSign
elector_sign_for_failed_node (double radius)
{
  ElectorSign sign = elector_sign_for_node (ELECTOR_ROLE_FOLLOWER, ELECTOR_CONDITION_CRASHED, FALSE, radius);

  sign.color = ELECTOR_COLOR_CUT;
  sign.mark = ELECTOR_MARK_ERROR;
  return sign;
}

/* --- Marks --- */

/* Draws a disc with a sign on it. */
static void
draw_badge (const ElectorSign *self, cairo_t *cr, const ElectorPalette *palette)
{
  ElectorColor color = ELECTOR_COLOR_BACKGROUND;
  double size = self->size;

  cairo_arc (cr, 0, 0, size / 2, 0, 2 * G_PI);
  stroke (cr, palette, ELECTOR_COLOR_BACKGROUND, 1, 3);
  fill_body (self, cr, palette);
  cairo_new_path (cr);
  if (self->shape == ELECTOR_MARK_CROSS)
    draw_cross (cr, palette, color, size * 0.36, MAX (1.5, size * 0.13));
  else if (self->shape == ELECTOR_MARK_ERROR)
    {
      cairo_rectangle (cr, -size * 0.07, -size * 0.28, size * 0.14, size * 0.34);
      cairo_rectangle (cr, -size * 0.07, size * 0.14, size * 0.14, size * 0.14);
      fill (cr, palette, color, 1);
    }
  else
    {
      cairo_rectangle (cr, -size * 0.22, -size * 0.24, size * 0.15, size * 0.48);
      cairo_rectangle (cr, size * 0.07, -size * 0.24, size * 0.15, size * 0.48);
      fill (cr, palette, color, 1);
    }
}

static void
draw_crown_mark (const ElectorSign *self, cairo_t *cr, const ElectorPalette *palette)
{
  draw_crown (self, cr, palette, self->size);
}

/* A place in a ballot to which no answer has come. */
static void
draw_place (const ElectorSign *self, cairo_t *cr, const ElectorPalette *palette)
{
  const double dashes[] = { 2, 2 };

  cairo_arc (cr, 0, 0, self->size / 2 - 0.5, 0, 2 * G_PI);
  fill (cr, palette, ELECTOR_COLOR_BACKGROUND, 1);
  cairo_set_dash (cr, dashes, G_N_ELEMENTS (dashes), 0);
  stroke (cr, palette, self->color, 1, 1);
}

/* A triangle with an exclamation mark. */
static void
draw_warning (const ElectorSign *self, cairo_t *cr, const ElectorPalette *palette)
{
  const double points[][2] = { { 0, -1 }, { 1, 0.85 }, { -1, 0.85 } };
  double r = self->size * 0.46;

  add_polygon (cr, points, G_N_ELEMENTS (points), r);
  fill (cr, palette, self->color, 1);
  cairo_new_path (cr);
  cairo_rectangle (cr, -r * 0.13, -r * 0.42, r * 0.26, r * 0.65);
  cairo_rectangle (cr, -r * 0.13, r * 0.42, r * 0.26, r * 0.26);
  fill (cr, palette, ELECTOR_COLOR_BACKGROUND, 1);
}

static void
draw_check (const ElectorSign *self, cairo_t *cr, const ElectorPalette *palette)
{
  draw_tick (cr, palette, self->color, self->size);
}

/* A flash: something is done to the system. */
static void
draw_flash (const ElectorSign *self, cairo_t *cr, const ElectorPalette *palette)
{
  const double points[][2] = { { 0.35, -1 }, { -0.6, 0.2 }, { -0.02, 0.2 }, { -0.35, 1 }, { 0.6, -0.22 },
                               { 0.04, -0.22 } };

  add_polygon (cr, points, G_N_ELEMENTS (points), self->size * 0.46);
  fill (cr, palette, self->color, 0.85);
}

static void
draw_lost (const ElectorSign *self, cairo_t *cr, const ElectorPalette *palette)
{
  draw_cross (cr, palette, ELECTOR_COLOR_BACKGROUND, self->size * 0.54, self->size * 0.3);
  draw_cross (cr, palette, self->color, self->size * 0.54, self->size * (self->pale ? 0.1 : 0.15));
}

/* size: its width. */
ElectorSign
elector_sign_for_mark (ElectorMark mark, double size)
{
  static const ElectorSign marks[ELECTOR_N_MARKS] = {
    [ELECTOR_MARK_CROWN] = { draw_crown_mark, .color = ELECTOR_COLOR_LEADER },
    [ELECTOR_MARK_PLACE] = { draw_place, .color = ELECTOR_COLOR_OUTLINE },
    [ELECTOR_MARK_CROSS] = { draw_badge, .color = ELECTOR_COLOR_CUT },
    [ELECTOR_MARK_PAUSE] = { draw_badge, .color = ELECTOR_COLOR_FOREGROUND },
    [ELECTOR_MARK_ERROR] = { draw_badge, .color = ELECTOR_COLOR_CUT },
    [ELECTOR_MARK_FAULT] = { draw_flash, .color = ELECTOR_COLOR_FOREGROUND },
    [ELECTOR_MARK_LOST] = { draw_lost, .color = ELECTOR_COLOR_CUT },
    [ELECTOR_MARK_MENDED] = { draw_check, .color = ELECTOR_COLOR_ANSWER },
    [ELECTOR_MARK_BROKEN] = { draw_warning, .color = ELECTOR_COLOR_WARNING },
    [ELECTOR_MARK_BROKEN_PROMISE] = { draw_warning, .color = ELECTOR_COLOR_CUT },
  };
  ElectorSign sign = marks[mark];

  sign.size = size;
  sign.reach = size * 0.6 + 1;
  sign.shape = mark;
  return sign;
}

/* --- All of them --- */

/* Returns the color of the letters on a message, or of the number on a node. */
ElectorColor
elector_sign_get_text_color (const ElectorSign *self)
{
  gboolean is_node = self->draw == draw_node;

  if (self->pale || (is_node && self->shape == ELECTOR_CONDITION_CRASHED && self->color != ELECTOR_COLOR_CUT))
    return (is_node ? !self->pale : self->color != ELECTOR_COLOR_FOREGROUND) ? ELECTOR_COLOR_DIM : ELECTOR_COLOR_FOREGROUND;
  if (self->hollow)
    return is_node ? ELECTOR_COLOR_FOREGROUND : self->color;
  return elector_color_for_text_on (self->color);
}

/* Draws it around the origin. */
void
elector_sign_draw (const ElectorSign *self, cairo_t *cr, const ElectorPalette *palette)
{
  cairo_save (cr);
  cairo_rotate (cr, self->angle * G_PI / 180);
  cairo_set_line_join (cr, CAIRO_LINE_JOIN_ROUND);
  cairo_set_dash (cr, NULL, 0, 0);
  cairo_new_path (cr);
  self->draw (self, cr, palette);
  cairo_new_path (cr);
  cairo_restore (cr);
}
