/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The waits, walls, cut links and writes on a timeline. A part of the scene. */

#include "scene/timeline-scene.h"

#include <math.h>

/* More of each are not shown. */
#define MAX_BARRIERS 256u
#define MAX_WRITES 128u

/* The search for writes that the client's lane does not show ends after so many. */
#define MAX_READ_WRITES 8192u

/* Narrower waits are not shaded. */
#define MIN_WAIT_WIDTH 8.0

/* Writes that are lost within this distance have one name. */
#define LOSS_DISTANCE 110.0

/* The ties of cut links lie at least this far apart. */
#define CUT_PITCH 9.0

static double
get_record_x (const ElectorTimelineScene *self, ElectorTrace *trace, guint position)
{
  return elector_timeline_scene_get_x (self, elector_timeline_scene_place_record (self, trace, position));
}

static ElectorTimelineBarrier *
get_barrier (const ElectorTimelineScene *self, guint index)
{
  return &g_array_index (self->barriers, ElectorTimelineBarrier, index);
}

/* --- Waits --- */

/* A finished picture tells nothing of what lies outside it, so a wait is cut at its ends. */
static void
add_waits (ElectorTimelineScene *self)
{
  double margin = elector_timeline_scene_get_margin (self);
  gint64 stop = elector_timeline_scene_get_place (self, self->width + margin);
  guint n = 0;
  const ElectorStoryStep *steps = elector_story_get_steps (self->story, &n);

  if (ELECTOR_STORY_STEP / self->usec_per_pixel * 2 < MIN_WAIT_WIDTH)
    return;
  for (guint i = elector_story_find_place (self->story, elector_timeline_scene_get_place (self, self->left - margin));
       i < n && steps[i].place < stop; i++)
    {
      ElectorTimelineWait seen = { .position = i + 1 < n ? steps[i + 1].position : ELECTOR_NO_RECORD };

      if (!elector_story_get_wait (self->story, i, &seen.wait) || steps[i].time >= self->horizon)
        continue;
      if (self->horizon - steps[i].time < seen.wait.duration)
        seen.wait = (ElectorStoryWait) { seen.wait.from, seen.wait.to, self->horizon - steps[i].time };
      if (margin == 0 && seen.wait.from < self->start)
        seen.wait = (ElectorStoryWait) { seen.wait.from, seen.wait.to,
                                         steps[i].time + seen.wait.duration
                                             - elector_timeline_scene_get_time (self, self->left) };
      if (i + 1 == n && self->horizon != ELECTOR_NEVER)
        seen.wait.to = self->end;
      seen.x = elector_timeline_scene_get_x (self, seen.wait.from);
      seen.width = elector_timeline_scene_get_x (self, seen.wait.to) - seen.x;
      if (seen.x + seen.width > self->left - margin + 1 && seen.x < self->width + margin - 1)
        g_array_append_val (self->waits, seen);
    }
}

/* --- Walls and cut links --- */

static guint
get_side (const ElectorTimelineScene *self, const ElectorStoryBarrier *barrier, guint row)
{
  return barrier->sides[elector_timeline_scene_get_node (self, row) - 1];
}

static gboolean
fits_lanes (const ElectorTimelineScene *self, const ElectorStoryBarrier *barrier)
{
  guint n_borders = 0;

  for (guint row = 1; row < self->n_rows; row++)
    n_borders += get_side (self, barrier, row) != get_side (self, barrier, row - 1);
  return n_borders + 1 == barrier->n_sides;
}

/* Only the first part has the name. */
static void
add_partition (ElectorTimelineScene *self, const ElectorStoryBarrier *barrier, ElectorTimelineBarrier *part)
{
  gboolean fits = fits_lanes (self, barrier);

  for (guint row = fits; row < self->n_rows; row++)
    if (!fits || get_side (self, barrier, row) != get_side (self, barrier, row - 1))
      {
        part->kind = fits ? ELECTOR_TIMELINE_WALL : ELECTOR_TIMELINE_TINT;
        part->side = get_side (self, barrier, row);
        part->y = fits ? elector_timeline_scene_get_gap_y (self, (int) row - 1) : self->top + row * self->row_height;
        g_array_append_vals (self->barriers, part, 1);
        part->name[0] = '\0';
      }
}

/* The tie of a cut stays in view, beside those of earlier cuts. Its break is in the gap next to the peer's lane. */
static void
add_cut (ElectorTimelineScene *self, const ElectorStoryBarrier *barrier, ElectorTimelineBarrier *part)
{
  int from = (int) elector_timeline_scene_get_row (self, barrier->node);
  int to = (int) elector_timeline_scene_get_row (self, barrier->peer);

  part->kind = ELECTOR_TIMELINE_CUT;
  part->y = elector_timeline_scene_get_gap_y (self, to > from ? to - 1 : to);
  part->lanes[0] = elector_timeline_scene_get_row_y (self, (guint) MIN (from, to));
  part->lanes[1] = elector_timeline_scene_get_row_y (self, (guint) MAX (from, to));
  part->tie_x = MAX (part->x, self->left + CUT_PITCH / 3);
  for (guint i = 0; i < self->barriers->len; i++)
    if (get_barrier (self, i)->kind == ELECTOR_TIMELINE_CUT)
      part->tie_x = MAX (part->tie_x, get_barrier (self, i)->tie_x + CUT_PITCH);
  part->tie_x = MIN (part->tie_x, part->right);
  g_array_append_vals (self->barriers, part, 1);
}

static void
add_barriers (ElectorTimelineScene *self, ElectorTrace *trace)
{
  double margin = elector_timeline_scene_get_margin (self);
  gint64 start = elector_timeline_scene_get_place (self, self->left - margin);
  gint64 stop = elector_timeline_scene_get_place (self, self->width);
  guint n = 0;
  const ElectorStoryBarrier *barriers = elector_story_get_barriers (self->story, &n);
  guint n_begun = ELECTOR_BISECT (i, 0, n, elector_timeline_scene_place_record (self, trace, barriers[i].from) <= stop);

  for (guint i = 0; i < n_begun && self->barriers->len < MAX_BARRIERS; i++)
    {
      gint64 end = barriers[i].to != ELECTOR_NO_RECORD
                       ? elector_timeline_scene_place_record (self, trace, barriers[i].to)
                       : self->end;
      ElectorTimelineBarrier part = { .index = i, .right = elector_timeline_scene_get_x (self, end) };
      const ElectorRecord *fault = elector_trace_get_record (trace, barriers[i].from);
      g_autofree char *name = NULL;

      if (end <= start)
        continue;
      part.x = get_record_x (self, trace, barriers[i].from);
      name = elector_story_format_barrier (&barriers[i], elector_trace_get_config (trace));
      if (barriers[i].sides == NULL && self->by_event && margin == 0 && fault->kind == ELECTOR_RECORD_CUT)
        {
          g_autofree char *plain = name;

          name = elector_timeline_add_time (plain, elector_trace_get_config (trace), fault->time);
        }
      if ((barriers[i].sides == NULL || part.x < self->left - margin) && strlen (name) < sizeof part.name)
        g_strlcpy (part.name, name, sizeof part.name);
      if (barriers[i].sides != NULL)
        add_partition (self, &barriers[i], &part);
      else
        add_cut (self, &barriers[i], &part);
    }
}

/* Finds the first wall in the way of a message, of those that stood between two positions. */
gboolean
elector_timeline_scene_find_barrier (const ElectorTimelineScene *self, const ElectorRecord *sent, guint from, guint to,
                                     double *y)
{
  guint n = 0;
  const ElectorStoryBarrier *all = elector_story_get_barriers (self->story, &n);
  double start = elector_timeline_scene_get_y (self, sent->node);
  double stop = elector_timeline_scene_get_y (self, sent->peer);
  gboolean found = FALSE;

  for (guint i = 0; i < self->barriers->len; i++)
    {
      const ElectorTimelineBarrier *part = get_barrier (self, i);
      const ElectorStoryBarrier *barrier = &all[part->index];

      if (part->kind == ELECTOR_TIMELINE_WALL && barrier->sides[sent->node - 1] != barrier->sides[sent->peer - 1]
          && barrier->from <= to && barrier->to >= from && (part->y - start) * (part->y - stop) < 0
          && (!found || fabs (part->y - start) < fabs (*y - start)))
        {
          *y = part->y;
          found = TRUE;
        }
    }
  return found;
}

/* --- Writes --- */

/* By event, the writes that are lost after a step stand at that step. */
static gint64
place_write (const ElectorTimelineScene *self, ElectorTrace *trace, const ElectorStoryWrite *write)
{
  guint n = 0;

  if (!self->by_event)
    return elector_trace_get_record (trace, write->position)->time;
  return elector_story_get_steps (self->story, &n)[elector_story_find_step (self->story, write->position)].place;
}

static void
add_writes (ElectorTimelineScene *self, ElectorTrace *trace)
{
  double margin = elector_timeline_scene_get_margin (self);
  gint64 start = elector_timeline_scene_get_place (self, self->left - margin);
  guint n = 0;
  const ElectorStoryWrite *writes = elector_story_get_writes (self->story, &n);
  guint first = ELECTOR_BISECT (i, 0, n, place_write (self, trace, &writes[i]) < start);

  for (guint i = first; i < MIN (n, first + MAX_READ_WRITES) && self->writes->len < MAX_WRITES; i++)
    {
      ElectorTimelineWrite seen = { writes[i],
                                    elector_timeline_scene_get_x (self, place_write (self, trace, &writes[i])) };
      ElectorTimelineWrite *last =
          self->writes->len > 0 ? &g_array_index (self->writes, ElectorTimelineWrite, self->writes->len - 1) : NULL;

      if (seen.x > self->width + margin || elector_trace_get_record (trace, writes[i].position)->time > self->horizon)
        break;
      if (self->client.n_tracks > 0 && elector_story_write_is_known_to_client (&writes[i]))
        continue;
      seen.is_on_band = elector_timeline_scene_find_span (self, elector_trace_get_history (trace), seen.write.node,
                                                          place_write (self, trace, &writes[i]), NULL)
                                ->role
                            != ELECTOR_ROLE_FOLLOWER
                        || seen.write.kind == ELECTOR_STORY_WRITE_UNCONFIRMED;
      if (last != NULL && last->write.kind == ELECTOR_STORY_WRITE_LOST && seen.write.kind == ELECTOR_STORY_WRITE_LOST
          && seen.x - last->x <= (self->by_event ? 0 : LOSS_DISTANCE * self->text_scale))
        last->write.count += seen.write.count;
      else
        g_array_append_val (self->writes, seen);
    }
}

void
elector_timeline_scene_update_story (ElectorTimelineScene *self, ElectorTrace *trace)
{
  if (self->by_event)
    add_waits (self);
  if (self->nodes_per_row > 1)
    return;
  add_barriers (self, trace);
  add_writes (self, trace);
}
