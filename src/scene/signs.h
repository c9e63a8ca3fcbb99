/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Signs: messages, nodes, crowns, the heads of arrows, what happened on the timeline. Each is a small drawing around
 * the origin.
 *
 * A message is drawn by what it says, in shape, mark and color: a question, yes, no, "I lead", "I am alive". Equal
 * signs have equal bytes, so a pen can draw a sign once and then only move it. */

#pragma once

#include "core/protocol.h"

#include <cairo.h>

/* The colors that pictures are painted in. On the screen they come from stage.css, on paper they are black on white. */

#define ELECTOR_N_CURVE_COLORS 6

typedef enum
{
  ELECTOR_COLOR_FOREGROUND,
  ELECTOR_COLOR_BACKGROUND,
  ELECTOR_COLOR_LINK,
  ELECTOR_COLOR_CUT,
  ELECTOR_COLOR_LEADER,
  ELECTOR_COLOR_ON_LEADER,
  ELECTOR_COLOR_FOLLOWER,
  ELECTOR_COLOR_CANDIDATE,
  ELECTOR_COLOR_ON_MESSAGE,
  ELECTOR_COLOR_ANSWER,
  ELECTOR_COLOR_HEARTBEAT,
  ELECTOR_COLOR_WARNING,
  ELECTOR_COLOR_FOCUS, /* of what a lesson's step is about */
  ELECTOR_COLOR_TEAL,  /* these three only tell terms apart */
  ELECTOR_COLOR_PINK,
  ELECTOR_COLOR_SLATE,
  ELECTOR_COLOR_CURVE, /* of the first curve of a plot; the next curves have the next colors */
  ELECTOR_N_COLORS = ELECTOR_COLOR_CURVE + ELECTOR_N_CURVE_COLORS
} ElectorColor;

/* Each 0 .. 1. */
typedef struct
{
  float red;
  float green;
  float blue;
  float alpha;
} ElectorRgba;

typedef struct
{
  ElectorRgba colors[ELECTOR_N_COLORS];
} ElectorPalette;

extern const ElectorPalette elector_paper_palette; /* black on white */

/* The strength of what is pale. */
#define ELECTOR_PALE 0.55

typedef enum
{
  ELECTOR_MARK_NONE,
  ELECTOR_MARK_CROWN,
  ELECTOR_MARK_PLACE,
  ELECTOR_MARK_CROSS,
  ELECTOR_MARK_PAUSE,
  ELECTOR_MARK_ERROR,
  ELECTOR_MARK_MENDED, /* of this and the next three, the timeline shows the last one if several are in one place */
  ELECTOR_MARK_FAULT,
  ELECTOR_MARK_BROKEN,
  ELECTOR_MARK_BROKEN_PROMISE,
  ELECTOR_MARK_LOST,
  ELECTOR_N_MARKS
} ElectorMark;

typedef struct _ElectorSign ElectorSign;

/* Has no padding: signs are compared byte by byte. */
struct _ElectorSign
{
  void (*draw) (const ElectorSign *self, cairo_t *cr, const ElectorPalette *palette);
  double size;    /* its width, or nearly */
  double reach;   /* it fits into a square around the origin with sides twice as long */
  char letter[8]; /* UTF-8, or an id; empty where the shape says it all */
  guint8 shape;   /* what it means is up to draw() */
  guint8 color;   /* an ElectorColor */
  guint8 hollow;
  guint8 mark;    /* an ElectorMark that it wears */
  gint16 angle;   /* in degrees, clockwise */
  guint8 pale;    /* it is of no importance now */
  guint8 unused;
};

void elector_palette_set_source (const ElectorPalette *self, cairo_t *cr, ElectorColor color, double alpha);
ElectorColor elector_color_for_role (ElectorRole role);

ElectorSign elector_sign_for_meaning (ElectorMeaning meaning, double size);
ElectorSign elector_sign_for_message (const ElectorProtocol *protocol, guint type, guint flags, double size);
void elector_sign_set_number (ElectorSign *self, guint number);
void elector_sign_set_id (ElectorSign *self, const ElectorConfig *config, ElectorNodeId node);
ElectorSign elector_sign_get_dot (const ElectorSign *message);
ElectorSign elector_sign_get_head (const ElectorSign *message, double angle);
ElectorSign elector_sign_for_node (ElectorRole role, ElectorCondition condition, gboolean old, double radius);
ElectorSign elector_sign_for_failed_node (double radius);
ElectorSign elector_sign_for_mark (ElectorMark mark, double size);

void elector_sign_draw (const ElectorSign *self, cairo_t *cr, const ElectorPalette *palette);
