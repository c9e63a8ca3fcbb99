/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Signs: messages, nodes, crowns, the heads of arrows, what happened on the timeline. Each is a small drawing around
 * the origin.
 *
 * A message is drawn by what it says, in shape, mark and color: a question, yes, no, "I lead", "I am alive". Equal
 * signs have equal bytes, so a pen can draw a sign once and then only move it. */

#pragma once

#include "core/protocol.h"
#include "scene/palette.h"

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

/* Pictures write term 2 as "t2" and the client's write 2 as "w2". An index or an id has no prefix. */
#define ELECTOR_TERM_PREFIX "t"
#define ELECTOR_WRITE_PREFIX "w"
#define ELECTOR_X_PREFIX "x="

/* Returns the prefix of a write on a message, in a log and in the client's strip. */
static inline const char *
elector_write_get_prefix (const ElectorProtocol *protocol)
{
  return elector_protocol_stores_x (protocol) ? ELECTOR_X_PREFIX : ELECTOR_WRITE_PREFIX;
}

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
  guint8 pale;    /* A message or a timer outside the focus: tinted instead of filled, and with lighter lines. */
  guint8 dot;     /* the shape of a node, or that of a message where it is reduced to a dot */
};

ElectorColor elector_color_for_role (ElectorRole role);

ElectorSign elector_sign_for_meaning (ElectorMeaning meaning, double size);
ElectorSign elector_sign_for_message (const ElectorProtocol *protocol, guint type, guint flags, double size);
void elector_sign_set_number (ElectorSign *self, guint number);
void elector_sign_set_prefixed (ElectorSign *self, const char *prefix, guint number);
void elector_sign_set_id (ElectorSign *self, const ElectorConfig *config, ElectorNodeId node);
ElectorSign elector_sign_get_dot (const ElectorSign *message);
ElectorSign elector_sign_get_head (const ElectorSign *message, double angle);
ElectorSign elector_sign_for_node (ElectorRole role, ElectorCondition condition, gboolean old, double radius);
ElectorSign elector_sign_for_server (ElectorCondition condition, double radius);
ElectorSign elector_sign_for_beaten_node (ElectorCondition condition, double radius);
ElectorSign elector_sign_for_failed_node (double radius);
ElectorSign elector_sign_for_mark (ElectorMark mark, double size);

ElectorColor elector_sign_get_text_color (const ElectorSign *self);
void elector_sign_draw (const ElectorSign *self, cairo_t *cr, const ElectorPalette *palette);
