/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Tags: the names that messages in flight carry beside their signs. A tag covers no node, label, message or other tag;
 * a message without room for one shows only its sign. */

#pragma once

#include "scene/pen.h"

/* Above this many messages in flight, none has a tag. */
#define ELECTOR_STAGE_MAX_TAGS 48

typedef struct
{
  const ElectorStateFlight *flight;
  ElectorPoint place; /* the middle of the message's sign */
  double radius;      /* of the sign */
  gboolean is_wanted;
  guint count; /* The tag shows it if it is above 1. */

  /* Set by elector_stage_tags_place(). */
  char text[64]; /* empty: there is no tag */
  ElectorPoint middle;
  ElectorPoint size;
} ElectorStageTag;

/* Finds room for the wanted tags, first for those of messages that are not routine. tags lists all messages. */
void elector_stage_tags_place (ElectorStageTag *tags, guint n_tags, ElectorPen *pen, const ElectorStageScene *scene,
                               const ElectorState *state);

/* is_focus: the tags have the highlight that the names of these messages have in a lesson's text. */
void elector_stage_tags_paint (const ElectorStageTag *tags, guint n_tags, ElectorPen *pen, gboolean is_focus);
