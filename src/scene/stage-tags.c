/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "scene/stage-tags.h"

#include "core/node-text.h"
#include "scene/focus-paint.h"
#include "scene/stage-paint.h"

#include <glib/gi18n-lib.h>
#include <math.h>
#include <string.h>

/* The distance between a tag and anything else. */
#define GAP 2.0

/* Longer names and fields of users' messages are cut off. */
#define MAX_NAME_LENGTH 24
#define MAX_FIELDS_LENGTH 36
#define MAX_BRIEF_FIELDS_LENGTH 16

/* A value that has no room is tried at so many places along its lane, and then at so many toward the ring's middle. */
#define N_LANE_PLACES 24
#define N_INWARD_PLACES 12
#define N_NEAR_PLACES 5

/* See get_wanted_text_size(). */
#define COUNT_SCALE 1.3
#define MAX_ARROWS_WITH_LARGE_COUNTS 6

/* A sign has no room for a longer id, so the tag repeats it. */
#define MAX_ID_ON_SIGN 999

/* In a lesson, a tag is tried in so many directions from its sign, and at so many further distances. */
#define N_DIRECTIONS 16
#define N_DISTANCES 10

/* What makes a place on an arrow bad for its sign, the worst first. From the first on, the sign is left out. */
#define COST_COVERS 100
#define COST_LINE 8
#define COST_RING 4
#define COST_NO_TAG 2

/* What the tags are placed among. */
typedef struct
{
  ElectorStageTag *tags;
  guint n_tags;
  ElectorPen *pen;
  const ElectorStageScene *scene;
  const ElectorState *state;
  const ElectorFocus *focus;
  gboolean is_step;
  const ElectorSegment *taken;
  ElectorStageTag measured;  /* the messages of a broadcast share one measurement */
  gboolean avoids_all_lines; /* also that of its own message */
} Room;

/* What a tag says, from the longest form to the shortest. */
typedef enum
{
  FORM_DETAIL,
  FORM_WRAPPED, /* a reason in two lines, or fewer fields */
  FORM_NAME,
  FORM_ID,
} Form;

/* --- Texts --- */

static ElectorInk
get_ink (const ElectorPen *pen, const ElectorStageTag *tag)
{
  double size = CLAMP (tag->sign.size * 0.36, 11 * pen->text_scale, 18 * pen->text_scale);

  return (ElectorInk) { round (fmax (size, tag->min_text_size)), TRUE, ELECTOR_COLOR_FOREGROUND, 1 };
}

static void
append_shortened (GString *text, const char *part, glong max_length)
{
  if (g_utf8_strlen (part, -1) <= max_length)
    g_string_append (text, part);
  else
    g_string_append (g_string_append_len (text, part, g_utf8_offset_to_pointer (part, max_length) - part), "…");
}

/* Leaves out whole fields, or whole items of a list, if it can. */
static void
append_fields (GString *text, const char *fields, glong max_length)
{
  const char *comma = g_utf8_strlen (fields, -1) > max_length
                          ? g_strrstr_len (fields, g_utf8_offset_to_pointer (fields, max_length) - fields, ", ")
                          : NULL;

  if (comma != NULL)
    g_string_append (g_string_append_len (text, fields, comma - fields), ", …");
  else
    append_shortened (text, fields, max_length);
}

/* Of the copies in a broadcast, only one shows its fields. */
static const char *
get_fields (const ElectorStageTag *self, const Room *room)
{
  const char *fields = elector_flight_get_fields (self->flight, room->state->config);

  for (const ElectorStageTag *other = room->tags; fields != NULL && other < room->tags + room->n_tags; other++)
    if (other != self && strchr (other->text, '\n') != NULL && other->flight->from == self->flight->from
        && other->flight->type == self->flight->type
        && memcmp (other->flight->values, self->flight->values, sizeof self->flight->values) == 0)
      return NULL;
  return fields;
}

static void
append_name (GString *text, const ElectorStateFlight *flight, guint32 id, const ElectorConfig *config)
{
  const ElectorProtocol *protocol = config->protocol;
  const char *name = elector_protocol_get_message_name (protocol, flight->type);

  append_shortened (text, name, MAX_NAME_LENGTH);
  /* Real systems have other names for their messages; what matters in their logs is a newer term. */
  if (config->start != 0)
    g_string_printf (text, _ ("term %u"), flight->values[0]);
  else if (id > MAX_ID_ON_SIGN)
    g_string_append_printf (text, " %u", id);
  else if (flight->meaning == ELECTOR_MEANING_NO
           && elector_protocol_get_meaning (protocol, flight->type, ELECTOR_ALL_FLAGS) != ELECTOR_MEANING_NO)
    /* Translators: follows the name of a reply that refuses, as in "Vote: no" */
    g_string_append (text, _ (": no"));
}

/* Without a nextIndex, a message carries the leader's log up to its entry. */
static gboolean
carries_whole_log (const ElectorState *state, const ElectorStateFlight *flight)
{
  return state->safety.logs.nodes[flight->to - 1].next_leader == ELECTOR_NO_NODE;
}

/* Of several entries, it is the last that a lesson marks in the receiver's log, if there is one. */
guint32
elector_stage_tags_get_entry (const ElectorState *state, const ElectorFocus *focus, const ElectorStateFlight *flight)
{
  guint32 marked = 0;

  for (guint i = 0; focus != NULL && i < focus->n_entries && carries_whole_log (state, flight); i++)
    if (focus->entries[i].node == flight->to && focus->entries[i].first <= flight->entry)
      marked = MAX (marked, MIN (focus->entries[i].last, flight->entry));
  return marked > 0 ? marked : flight->entry;
}

/* Breaks a text at the space that is nearest to its middle. */
static void
wrap (char *text)
{
  const char *middle = text + strlen (text) / 2;
  char *gap = NULL;

  for (char *p = strchr (text, ' '); p != NULL; p = strchr (p + 1, ' '))
    if (gap == NULL || ABS (p - middle) < ABS (gap - middle))
      gap = p;
  if (gap != NULL)
    *gap = '\n';
}

/* Sets the text and its size. Returns FALSE if the message has no such form. */
static gboolean
set_text (ElectorStageTag *self, Room *room, Form form)
{
  const ElectorStateFlight *flight = self->flight;
  const ElectorConfig *config = room->state->config;
  const char *reason = config->start == 0 ? elector_focus_get_reason (room->focus, flight) : NULL;
  gboolean has_entry = room->is_step && flight->entry > 0 && config->protocol->has_log
                       && !elector_focus_hides (room->focus, ELECTOR_HIDE_LOGS);
  const char *fields = form <= FORM_WRAPPED && reason == NULL && !has_entry ? get_fields (self, room) : NULL;
  guint32 id = self->value == NULL ? elector_config_get_id (config, self->values.about) : 0;
  guint32 entry = has_entry ? elector_stage_tags_get_entry (room->state, room->focus, flight) : 0;
  ElectorInk ink = get_ink (room->pen, self);
  g_autoptr (GString) text = NULL;
  const char *end = NULL;

  if ((form <= FORM_WRAPPED && reason == NULL && fields == NULL && !(form == FORM_DETAIL && has_entry))
      || (form == FORM_ID && id <= MAX_ID_ON_SIGN))
    return FALSE;
  text = g_string_new (NULL);
  append_name (text, flight, id, config);
  if (form == FORM_ID)
    g_string_printf (text, "%u", id);
  else if (form != FORM_NAME && reason != NULL)
    g_string_assign (text, reason);
  else if (fields != NULL)
    append_fields (g_string_append_c (text, '\n'), fields,
                   form == FORM_DETAIL ? MAX_FIELDS_LENGTH : MAX_BRIEF_FIELDS_LENGTH);
  else if (form == FORM_DETAIL && (entry != flight->entry || !carries_whole_log (room->state, flight)))
    /* Translators: follows the name of a message, as in "AppendEntries: entry 3"; likewise the next one */
    g_string_append_printf (text, _ (": entry %u"), entry);
  else if (form == FORM_DETAIL)
    g_string_append_printf (text, _ (": up to entry %u"), flight->entry);
  if (form == FORM_WRAPPED && reason != NULL)
    wrap (text->str);
  if (self->arrow != NULL && self->arrow->count > 1)
    g_string_append_printf (text, " ×%u", self->arrow->count);
  g_strlcpy (self->text, text->str, sizeof self->text);
  g_utf8_validate (self->text, -1, &end);
  self->text[end - self->text] = '\0';
  if (!g_str_equal (self->text, room->measured.text) || ink.size != get_ink (room->pen, &room->measured).size)
    {
      room->measured = *self;
      room->measured.size = elector_pen_measure_pill (room->pen, self->text, &ink);
    }
  self->size = room->measured.size;
  return TRUE;
}

/* --- Room --- */

static gboolean
overlap (ElectorPoint middle, ElectorPoint size, ElectorPoint other_middle, ElectorPoint other_size)
{
  return fabs (middle.x - other_middle.x) < (size.x + other_size.x) / 2 + GAP
         && fabs (middle.y - other_middle.y) < (size.y + other_size.y) / 2 + GAP;
}

static ElectorPoint
get_sign_size (const ElectorStageTag *self)
{
  return self->value != NULL ? self->value_size : (ElectorPoint) { self->sign.size, self->sign.size };
}

/* Whether a box of a message covers the notes, the cross of a lost message, or the sign or the tag of another one. */
static gboolean
covers_other (const ElectorStageTag *self, const Room *room, ElectorPoint middle, ElectorPoint size)
{
  const ElectorSegment *taken = room->taken;

  for (const ElectorStageTag *other = room->tags; other < room->tags + room->n_tags; other++)
    if ((other != self && other->has_sign && overlap (middle, size, other->place, get_sign_size (other)))
        || (other != self && other->text[0] != '\0' && overlap (middle, size, other->middle, other->size))
        || (other->arrow != NULL && other->arrow->is_lost
            && overlap (middle, size, other->way.end, (ElectorPoint) { other->sign.size / 2, other->sign.size / 2 })))
      return TRUE;
  return taken->end.x > taken->start.x
         && overlap (middle, size, elector_segment_get_point (taken, 0.5),
                     (ElectorPoint) { taken->end.x - taken->start.x, taken->end.y - taken->start.y });
}

/* Whether a tag is nearer to the arrow of the opposite direction than to its own, so that it seems to label that one.
 */
static gboolean
is_beside_opposite (const ElectorStageTag *self, const Room *room)
{
  double own = elector_segment_get_distance (&self->way, self->middle.x, self->middle.y);

  for (const ElectorStageTag *other = room->tags; room->is_step && other < room->tags + room->n_tags; other++)
    {
      gboolean is_opposite = other->flight->from == self->flight->to && other->flight->to == self->flight->from;

      if (is_opposite && elector_segment_get_distance (&other->way, self->middle.x, self->middle.y) < own)
        return TRUE;
    }
  return FALSE;
}

/* Whether a tag reaches into the halo of a node, or its line from the sign crosses a node or another sign. */
static gboolean
is_misleading (const ElectorStageTag *self, const Room *room)
{
  const ElectorPoint *nodes = room->scene->nodes;
  const ElectorSegment line = { self->place, self->middle };
  double side = 2 * (elector_stage_get_clearance (room->scene->node_radius) - 2 * GAP);

  for (guint i = 0; room->is_step && i < room->scene->n_nodes; i++)
    if ((elector_node_set_has (&room->focus->nodes, i + 1)
         && overlap (self->middle, self->size, nodes[i], (ElectorPoint) { side, side }))
        || (self->is_far && elector_segment_get_distance (&line, nodes[i].x, nodes[i].y) < room->scene->node_radius))
      return TRUE;
  for (const ElectorStageTag *other = room->tags; self->is_far && other < room->tags + room->n_tags; other++)
    if (other != self && other->has_sign && elector_segment_crosses (&line, other->place, get_sign_size (other)))
      return TRUE;
  return FALSE;
}

static gboolean
share_reason (const ElectorStageTag *self, const ElectorStageTag *other, const Room *room)
{
  const char *reason = elector_focus_get_reason (room->focus, self->flight);

  return reason != NULL && g_strcmp0 (reason, elector_focus_get_reason (room->focus, other->flight)) == 0;
}

/* Counts the lines of other messages that pass through a box, except those of refusals with the same reason. While a
 * run plays freely, lines change too fast to be avoided. */
static guint
count_lines (const ElectorStageTag *self, const Room *room, ElectorPoint middle, ElectorPoint size)
{
  guint n = 0;

  for (const ElectorStageTag *other = room->tags; room->is_step && other < room->tags + room->n_tags; other++)
    n += other != self && elector_segment_crosses (&other->way, middle, (ElectorPoint) { size.x + 4, size.y + 4 })
         && !share_reason (self, other, room);
  return n;
}

/* Puts the tag in the direction of an angle from its sign, with a gap between them. Returns whether it has room. */
static gboolean
put_beside (ElectorStageTag *self, const Room *room, double angle, double gap)
{
  double x = cos (angle);
  double y = sin (angle);
  double across = ((self->size.x + get_sign_size (self).x) / 2 + GAP) / fmax (fabs (x), 1e-6);
  double down = ((self->size.y + get_sign_size (self).y) / 2 + GAP) / fmax (fabs (y), 1e-6);
  double distance = fmin (across, down) + gap;

  self->middle = (ElectorPoint) { self->place.x + distance * x, self->place.y + distance * y };
  self->is_far = gap > 0;
  for (guint i = 0; room->avoids_all_lines && i < room->n_tags; i++)
    if (elector_segment_crosses (&room->tags[i].way, self->middle,
                                 (ElectorPoint) { self->size.x + 2 * GAP, self->size.y + 2 * GAP }))
      return FALSE;
  return !covers_other (self, room, self->middle, self->size) && count_lines (self, room, self->middle, self->size) == 0
         && (self->arrow == NULL || !overlap (self->middle, self->size, self->way.end, (ElectorPoint) { 8, 8 }))
         && elector_stage_labels_is_free (room->scene, room->state, self->middle, self->size)
         && !is_misleading (self, room) && (self->is_far || !is_beside_opposite (self, room));
}

/* Tries the outer side of the message's lane, the inner one, and then left or right; in a lesson also the directions in
 * between. All depend only on the lane, so that a tag seldom jumps while its message moves. */
static gboolean
put_around (ElectorStageTag *self, const Room *room, double gap)
{
  const ElectorStageScene *scene = room->scene;
  ElectorSegment lane = elector_stage_scene_get_lane (scene, self->flight->from, self->flight->to);
  double angle = elector_segment_get_angle (&lane) - G_PI / 2;

  if (cos (angle) * (lane.start.x - scene->center.x) + sin (angle) * (lane.start.y - scene->center.y) < 0)
    angle += G_PI;
  for (guint side = 0; side < 3; side++)
    if (put_beside (self, room, side < 2 ? angle + side * G_PI : cos (angle) < 0 ? G_PI : 0, gap))
      return TRUE;
  for (guint i = 1; room->is_step && i < N_DIRECTIONS; i++)
    if (put_beside (self, room, angle + i * 2 * G_PI / N_DIRECTIONS, gap))
      return TRUE;
  return FALSE;
}

/* Whether the picture needs this tag: it has a count, or no message of its type and reason has a tag yet. */
static gboolean
is_needed (const ElectorStageTag *self, const Room *room)
{
  gboolean is_first = TRUE;

  for (const ElectorStageTag *other = room->tags; other < room->tags + room->n_tags; other++)
    is_first &= other == self || other->text[0] == '\0' || other->flight->type != self->flight->type
                || (self->flight->meaning == ELECTOR_MEANING_NO && !share_reason (self, other, room));
  return is_first || (self->arrow != NULL && self->arrow->count > 1);
}

/* Finds the longest form up to last that has room beside the sign or, if may_stray, as near to it as can be. In a
 * step, a tag covers its own line only if it is needed or gives a reason, and has no other place. */
static gboolean
place_form (ElectorStageTag *self, Room *room, Form last, gboolean may_stray)
{
  guint n_passes = may_stray || (room->is_step && last == FORM_WRAPPED) ? 2 : 1;

  for (guint pass = 0; pass < n_passes; pass++)
    {
      room->avoids_all_lines = room->is_step && pass == 0;
      for (Form form = 0; form <= last; form++)
        {
          guint n_distances = !may_stray ? 0 : pass == 0 ? N_DISTANCES / 3 : N_DISTANCES;
          gboolean has_form = set_text (self, room, form);

          for (guint i = 0; has_form && i <= n_distances; i++)
            if (put_around (self, room, i * get_ink (room->pen, self).size))
              return TRUE;
        }
    }
  self->text[0] = '\0';
  return FALSE;
}

/* The shortest form that still says all that matters. */
static Form
get_last_form (const ElectorStageTag *self, const Room *room)
{
  return elector_focus_get_reason (room->focus, self->flight) != NULL ? FORM_WRAPPED : FORM_ID;
}

/* A message whose value says what it is needs its name only once in a picture. */
static gboolean
repeats_name (const ElectorStageTag *self, const Room *room)
{
  const ElectorConfig *config = room->state->config;
  gboolean is_legible = self->value != NULL
                        || (self->values.about != ELECTOR_NO_NODE
                            && elector_config_get_id (config, self->values.about) <= MAX_ID_ON_SIGN);

  return (room->is_step || elector_protocol_has_message_values (config->protocol)) && is_legible
         && !is_needed (self, room);
}

/* In a step, a tag is as large as other text in the focus. Among few messages, one with a count is larger still. */
static double
get_wanted_text_size (const ElectorStageTag *self, const Room *room)
{
  gboolean stands_out = room->is_step && self->arrow != NULL && self->arrow->count > 1
                        && room->focus->n_arrows <= MAX_ARROWS_WITH_LARGE_COUNTS;

  return room->is_step ? elector_focus_get_text_size (room->pen) * (stands_out ? COUNT_SCALE : 1) : 0;
}

/* Only a tag that the picture needs shrinks to find room. */
static void
place_tag (ElectorStageTag *self, Room *room)
{
  static const double scales[] = { 1, 0.85, 0.72, 0 };
  gboolean may_stray = room->is_step && is_needed (self, room);
  Form last = get_last_form (self, room);

  if (place_form (self, room, last, may_stray))
    return;
  for (gsize i = 0; may_stray && i < G_N_ELEMENTS (scales); i++)
    {
      double before = get_ink (room->pen, self).size;

      self->min_text_size = scales[i] * elector_focus_get_text_size (room->pen);
      if (get_ink (room->pen, self).size < before && place_form (self, room, last, TRUE))
        return;
    }
  if (last != FORM_ID)
    place_form (self, room, FORM_ID, FALSE);
}

static guint
rate_sign (ElectorStageTag *self, Room *room)
{
  const ElectorStageScene *scene = room->scene;
  ElectorPoint size = get_sign_size (self);
  guint cost = COST_LINE * count_lines (self, room, self->place, (ElectorPoint) { size.x * 0.6, size.y * 0.6 });

  if (!elector_stage_labels_is_free (scene, room->state, self->place, size))
    cost += self->arrow->is_lost ? COST_COVERS : COST_RING;
  for (const ElectorPoint *node = scene->nodes; node < scene->nodes + scene->n_nodes; node++)
    if (hypot (node->x - self->place.x, node->y - self->place.y) < scene->node_radius + size.x / 2)
      return COST_COVERS;
  if (covers_other (self, room, self->place, size))
    return COST_COVERS;
  return cost + (place_form (self, room, get_last_form (self, room), FALSE) ? 0 : COST_NO_TAG);
}

/* The sign is off the middle if it can be, so that those of opposite directions do not collide. That of one
 * event is nearer to its sender, away from the messages that leave the receiver. */
static void
place_sign (ElectorStageTag *self, Room *room)
{
  static const double shares[] = { 0.66, 0.5, 0.36, 0.76, 0.24, 0.58, 0.43, 0.15 };
  ElectorPoint best_place = self->way.start;
  gboolean is_event = room->is_step && room->focus->is_event;
  guint best = COST_COVERS;

  for (gsize i = 0; i < G_N_ELEMENTS (shares) && best > 0; i++)
    {
      guint cost;

      self->place = elector_segment_get_point (&self->way, is_event ? 1 - shares[i] : shares[i]);
      cost = rate_sign (self, room);
      if (cost >= best)
        continue;
      best = cost;
      best_place = self->place;
    }
  self->place = best_place;
  self->has_sign = best < COST_COVERS;
  self->text[0] = '\0';
}

/* A value may lie over routine messages, but over nothing else. */
static gboolean
put_value (ElectorStageTag *self, const Room *room, ElectorPoint place)
{
  if (!elector_stage_labels_is_free (room->scene, room->state, place, self->value_size))
    return FALSE;
  for (const ElectorStageTag *other = room->tags; other < room->tags + room->n_tags; other++)
    if (other != self && other->has_sign && !other->sign.pale
        && (room->state->config->protocol->quiet_messages >> other->flight->type & 1) == 0
        && overlap (place, self->value_size, other->place, get_sign_size (other)))
      return FALSE;
  self->place = place;
  return TRUE;
}

/* Tries the message's own place, and then fixed ones toward the middle of its lane, so that the value waits beside a
 * node instead of jumping. It may leave a lane that is too short by up to n_inward places. */
static gboolean
find_value_place (ElectorStageTag *self, const Room *room, guint n_inward)
{
  const ElectorStageScene *scene = room->scene;
  ElectorSegment lane =
      self->arrow != NULL ? self->way : elector_stage_scene_get_lane (scene, self->flight->from, self->flight->to);
  ElectorSegment inward = { elector_segment_get_point (&lane, 0.5), scene->center };
  ElectorPoint own = self->arrow != NULL ? inward.start : self->place;
  double share = hypot (own.x - lane.start.x, own.y - lane.start.y)
                 / fmax (hypot (lane.end.x - lane.start.x, lane.end.y - lane.start.y), 1);
  double reach = fmax (hypot (inward.end.x - inward.start.x, inward.end.y - inward.start.y), 1);

  if (put_value (self, room, own))
    return TRUE;
  if (self->values.about != ELECTOR_NO_NODE)
    return FALSE;
  for (int i = (int) (fabs (share - 0.5) * N_LANE_PLACES); i >= 0; i--)
    if (put_value (self, room, elector_segment_get_point (&lane, 0.5 + copysign (i, share - 0.5) / N_LANE_PLACES)))
      return TRUE;
  for (guint i = 1; i <= n_inward; i++)
    if (put_value (self, room, elector_segment_get_point (&inward, fmin (i * self->value_size.y / 3 / reach, 1))))
      return TRUE;
  return FALSE;
}

/* A value is spelled out once, if the signs of its copies name its subject. Of the hops of a relayed message only the
 * newest, which comes first, may stray; an earlier one without room is a bare arrow. */
static void
place_value (ElectorStageTag *self, const Room *room)
{
  const char *const forms[] = { self->values.text, self->values.brief };
  gboolean has_subject = self->values.about != ELECTOR_NO_NODE;
  gboolean is_relayed = self->values.origin != ELECTOR_NO_NODE;
  gboolean is_newest = TRUE;

  if (self->values.text[0] == '\0')
    return;
  for (const ElectorStageTag *other = room->tags; other < self; other++)
    {
      if (other->value != NULL && has_subject && g_str_equal (other->values.text, self->values.text))
        return;
      if (other->value != NULL && other->values.origin == self->values.origin)
        is_newest = self->arrow == NULL;
    }
  for (gsize i = 0; i < G_N_ELEMENTS (forms) && forms[i][0] != '\0' && self->value == NULL; i++)
    {
      self->value_size = elector_pen_measure_value (room->pen, &self->sign, forms[i]);
      self->value = find_value_place (self, room,
                                      !is_relayed ? N_NEAR_PLACES
                                      : is_newest ? N_INWARD_PLACES
                                                  : 2)
                        ? forms[i]
                        : NULL;
    }
  self->has_sign |= self->value != NULL;
  self->is_wanted &= self->value != NULL || has_subject || (is_relayed && is_newest);
}

static guint
get_rank (const ElectorStageTag *self, const ElectorProtocol *protocol)
{
  if (self->flight->meaning == ELECTOR_MEANING_NO)
    return 0;
  return 1 + (protocol->quiet_messages >> self->flight->type & 1);
}

void
elector_stage_tags_place (ElectorStageTag *tags, guint n_tags, ElectorPen *pen, const ElectorStageScene *scene,
                          const ElectorState *state, const ElectorFocus *focus, const ElectorSegment *taken)
{
  Room room = { tags, n_tags, pen, scene, state, focus, focus != NULL && focus->is_step, taken };

  for (ElectorStageTag *tag = tags; tag < tags + n_tags; tag++)
    {
      tag->text[0] = '\0';
      tag->has_sign = tag->arrow == NULL;
      tag->value = NULL;
      tag->min_text_size = get_wanted_text_size (tag, &room);
    }
  for (ElectorStageTag *tag = tags; tag < tags + n_tags; tag++)
    place_value (tag, &room);
  for (guint rank = 0; rank < 3; rank++)
    for (ElectorStageTag *tag = tags; tag < tags + n_tags; tag++)
      {
        if (!tag->is_wanted || get_rank (tag, state->config->protocol) != rank)
          continue;
        if (tag->arrow != NULL && tag->value == NULL)
          place_sign (tag, &room);
        if (tag->has_sign && !repeats_name (tag, &room))
          place_tag (tag, &room);
      }
}

/* --- Painting --- */

static void
paint_leader_line (const ElectorStageTag *self, ElectorPen *pen)
{
  ElectorSegment line = { self->place, self->middle };
  double length = hypot (line.end.x - line.start.x, line.end.y - line.start.y);

  pen->push (pen, line.start.x, line.start.y, elector_segment_get_angle (&line));
  elector_pen_fill (pen, ELECTOR_COLOR_DIM, 1, self->sign.size / 2, -0.5, length - self->sign.size / 2, 1);
  pen->pop (pen);
}

void
elector_stage_tags_paint (const ElectorStageTag *tags, guint n_tags, ElectorPen *pen, gboolean is_focus)
{
  for (const ElectorStageTag *tag = tags; tag < tags + n_tags; tag++)
    if (tag->text[0] != '\0' && tag->is_far)
      paint_leader_line (tag, pen);
  for (const ElectorStageTag *tag = tags; tag < tags + n_tags; tag++)
    {
      ElectorInk ink = get_ink (pen, tag);

      if (tag->value != NULL)
        elector_pen_write_value (pen, &tag->sign, tag->value, tag->place.x, tag->place.y);
      else if (tag->has_sign && (tag->arrow != NULL || tag->values.text[0] != '\0'))
        pen->sign (pen, &tag->sign, tag->place.x, tag->place.y);
      if (tag->text[0] == '\0')
        continue;
      elector_pen_write_pill (pen, tag->text, &ink, ELECTOR_COLOR_BACKGROUND, tag->middle.x, tag->middle.y);
      if (is_focus)
        pen->box (pen, ELECTOR_COLOR_FOCUS, 0.22, elector_pen_snap (pen, tag->middle.x - tag->size.x / 2),
                  elector_pen_snap (pen, tag->middle.y - tag->size.y / 2), tag->size.x, tag->size.y,
                  tag->size.y / (strchr (tag->text, '\n') != NULL ? 4 : 2), FALSE);
    }
}
