/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Tags: the names that messages carry beside their signs, or the reason of a refusal. A tag covers no node, label,
 * message or other tag, and in a lesson no other message's line. A message without room for one shows only its sign.
 * One that carries a deciding value, like a list of ids, shows that in place of its sign. */

#pragma once

#include "core/deciding-values.h"
#include "scene/pen.h"
#include "trace/focus.h"

/* Above this many messages in flight, none has a tag. */
#define ELECTOR_STAGE_MAX_TAGS 48

typedef struct
{
  const ElectorStateFlight *flight;
  const ElectorFocusArrow *arrow; /* NULL while it is in flight */
  ElectorSign sign;
  ElectorSegment way; /* the line that is painted for it */
  ElectorPoint place; /* the middle of the sign; that of an arrow is set by elector_stage_tags_place() */
  gboolean is_wanted;
  ElectorMessageValues values; /* If they have a text, the message is painted by elector_stage_tags_paint(). */

  /* Set by elector_stage_tags_place(). */
  gboolean has_sign; /* An arrow may have no room for it. */
  gboolean is_far;   /* A line leads from the sign to the tag. */
  char text[96];     /* empty: there is no tag */
  double min_text_size;
  ElectorPoint middle;
  ElectorPoint size;
  const char *value; /* the form of values that replaces the sign, or NULL */
  ElectorPoint value_size;
} ElectorStageTag;

/* Returns the index of the entry by which a message is shown, or 0. focus may be NULL. */
guint32 elector_stage_tags_get_entry (const ElectorState *state, const ElectorFocus *focus,
                                      const ElectorStateFlight *flight);

/* Finds room for the signs of arrows and for the wanted tags: first for refusals, and last for routine messages. tags
 * lists all messages. focus may be NULL. taken is the diagonal of a rectangle that is in use. */
void elector_stage_tags_place (ElectorStageTag *tags, guint n_tags, ElectorPen *pen, const ElectorStageScene *scene,
                               const ElectorState *state, const ElectorFocus *focus, const ElectorSegment *taken);

/* Paints the tags, and the signs of arrows. is_focus: the tags have the highlight that the names of these messages have
 * in a lesson's text. */
void elector_stage_tags_paint (const ElectorStageTag *tags, guint n_tags, ElectorPen *pen, gboolean is_focus);
