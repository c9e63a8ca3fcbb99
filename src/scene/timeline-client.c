/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Where the client's operations lie in its lane. A part of the scene.
 *
 * The lane has only a few tracks, so operations get them in the order of their importance: conflicting reads with their
 * rivals, the user's own operations, and then those of a steady client. All but the last also reserve room for a label,
 * because a bar may have no length at all. An operation that finds no track is counted in a fold below the tracks. */

#include "scene/timeline-scene.h"

#include <math.h>

/* The narrowest bar, the narrowest one that holds the cross of a refusal, and the gap between two bars of a track. */
#define MIN_WIDTH 5.0
#define MIN_REFUSED_WIDTH 13.0
#define BAR_GAP 2.0

/* Room for "read at node 5: x = 1", and for the same in bold with a sign and ", stale", and for that sign alone. */
#define LABEL_ROOM 132.0
#define CONFLICT_ROOM 196.0
#define SIGN_ROOM 24.0

/* A steady client has bars only while each can have this many pixels of the lane. */
#define STEADY_PITCH 8.0

/* If more conflicts or single operations than this are in view, only one in each SAMPLE_PITCH pixels is tried. */
#define MAX_LISTED 48u
#define SAMPLE_PITCH 48.0

/* The layout begins at least this many operations before the picture. It finds those that last into the picture, and
 * begins at a multiple of this number, so that bars seldom change their tracks while the picture scrolls. */
#define LOOK_BACK 32u

/* Folds are counted in cells of this width. */
#define FOLD_PITCH 4.0

typedef struct
{
  ElectorTimelineScene *scene;
  ElectorTrace *trace;
  const ElectorClientOperation *operations;
  guint n_operations;
  guint limit;       /* The picture tells nothing of this record and later ones. */
  guint first;       /* the first operation that is sent in the picture */
  guint stop;        /* the first that is sent after it */
  GArray *placed;    /* of guint: the sorted indices of the operations that have a bar */
  GArray *conflicts; /* of ElectorTimelineExtent: what the featured conflicts take */
} Layout;

typedef enum
{
  RANK_FEATURED, /* It reserves room for its label, but does without that room if it must. */
  RANK_STEADY,   /* It reserves room only for the sign of a conflict. */
} Rank;

static ElectorTimelineBar *
get_bar (const ElectorTimelineScene *scene, guint index)
{
  return &g_array_index (scene->bars, ElectorTimelineBar, index);
}

static double
get_record_x (const Layout *self, guint position)
{
  return elector_timeline_scene_get_x (self->scene,
                                       elector_timeline_scene_place_record (self->scene, self->trace, position));
}

/* Returns the first operation from low on that is not sent to the left of x. */
static guint
find_x (const Layout *self, guint low, double x)
{
  return ELECTOR_BISECT (i, low, self->n_operations, get_record_x (self, self->operations[i].sent) < x);
}

static guint
count_below (const guint *sorted, guint n, guint index)
{
  return ELECTOR_BISECT (i, 0, n, sorted[i] < index);
}

static guint
count_placed (const Layout *self, guint index)
{
  return count_below ((const guint *) (gpointer) self->placed->data, self->placed->len, index);
}

static guint
look_back (guint first)
{
  return (first - MIN (first, LOOK_BACK)) / LOOK_BACK * LOOK_BACK;
}

/* Returns an operation as it was known at the end of the picture. */
static ElectorClientOperation
get_known (const Layout *self, guint index)
{
  ElectorClientOperation operation = self->operations[index];

  if (operation.ended >= self->limit)
    operation.ended = ELECTOR_NO_RECORD;
  if (operation.conflicted >= self->limit)
    {
      operation.conflicted = ELECTOR_NO_RECORD;
      operation.rival = ELECTOR_NO_OPERATION;
    }
  if (operation.ended == ELECTOR_NO_RECORD)
    operation.conflict = ELECTOR_CONFLICT_NONE;
  return operation;
}

/* --- Bars --- */

static gboolean
is_step (const Layout *self, guint position)
{
  const ElectorStory *story = self->scene->story;
  guint n = 0;

  return self->scene->by_event
         && elector_story_get_steps (story, &n)[elector_story_find_step (story, position)].position == position;
}

static ElectorTimelineBar
make_bar (const Layout *self, guint index)
{
  const ElectorTimelineScene *scene = self->scene;
  ElectorTimelineBar bar = { .operation = get_known (self, index), .index = index };
  double width = 0;

  bar.outcome = elector_story_get_outcome (self->trace, &bar.operation);
  bar.x = get_record_x (self, bar.operation.sent);
  if (bar.outcome == ELECTOR_STORY_WAITING)
    bar.right = MAX (elector_timeline_scene_get_x (scene, scene->end), bar.x);
  else
    {
      bar.right = get_record_x (self, bar.operation.ended);
      bar.responder = elector_trace_get_record (self->trace, bar.operation.ended)->node;
    }
  width = MAX (bar.right - bar.x,
               (elector_timeline_bar_is_refused (&bar) ? MIN_REFUSED_WIDTH : MIN_WIDTH) * scene->text_scale);
  bar.shape = (ElectorTimelineExtent) { (bar.x + bar.right - width) / 2, (bar.x + bar.right + width) / 2 };
  bar.room = bar.shape;
  bar.is_tied = bar.operation.is_single || is_step (self, bar.operation.sent);
  return bar;
}

/* A label lies in its bar if that is long enough, and otherwise after it. At the right edge it lies before the bar,
 * except where that would make the bars of a run that plays change their tracks. */
static ElectorTimelineExtent
reserve_label (const ElectorTimelineScene *scene, const ElectorTimelineBar *bar)
{
  gboolean conflicts = elector_timeline_bar_conflicts (bar);
  double width = (conflicts ? CONFLICT_ROOM : LABEL_ROOM) * scene->text_scale;
  ElectorTimelineExtent room = bar->shape;
  gboolean is_at_edge = room.right + width > scene->width && (conflicts || scene->horizon != ELECTOR_NEVER);

  if (room.right - room.left >= width * 2 / 3)
    return room;
  if (is_at_edge)
    room.left -= width;
  else
    room.right += width;
  return room;
}

/* Finds the first track on which an extent meets no bar, and unless it intrudes no room of a label either. */
static gboolean
find_track (const ElectorTimelineScene *scene, ElectorTimelineExtent wanted, gboolean intrudes, guint *track)
{
  guint taken = 0;

  for (guint i = 0; i < scene->bars->len; i++)
    {
      const ElectorTimelineBar *other = get_bar (scene, i);
      const ElectorTimelineExtent *extent = intrudes ? &other->shape : &other->room;

      if (wanted.left < extent->right + BAR_GAP && extent->left < wanted.right + BAR_GAP)
        taken |= 1u << other->track;
    }
  *track = (guint) g_bit_nth_lsf (~taken, -1);
  return *track < scene->client.n_tracks;
}

/* Returns whether the operation has a bar afterwards. */
static gboolean
place (Layout *self, guint index, Rank rank)
{
  ElectorTimelineScene *scene = self->scene;
  guint slot = count_placed (self, index);
  ElectorTimelineBar bar;
  gboolean has_track = FALSE;

  if (slot < self->placed->len && g_array_index (self->placed, guint, slot) == index)
    return TRUE;
  bar = make_bar (self, index);
  if (rank == RANK_FEATURED)
    bar.room = reserve_label (scene, &bar);
  else if (elector_timeline_bar_conflicts (&bar))
    bar.room.right += SIGN_ROOM * scene->text_scale;
  has_track = find_track (scene, bar.room, FALSE, &bar.track);
  if (!has_track && rank == RANK_FEATURED)
    {
      bar.room = bar.shape;
      has_track = find_track (scene, bar.room, FALSE, &bar.track) || find_track (scene, bar.room, TRUE, &bar.track);
    }
  if (!has_track)
    return FALSE;
  bar.is_tied |= rank == RANK_FEATURED;
  g_array_append_val (scene->bars, bar);
  g_array_insert_val (self->placed, slot, index);
  return TRUE;
}

/* --- Conflicts and single operations --- */

/* The line between two conflicting bars would be ambiguous if it met that of another conflict, unless both lead to the
 * same rival. */
static void
add_link (Layout *self, guint read, guint rival)
{
  GArray *links = self->scene->links;
  ElectorTimelineLink link = { .bars = { make_bar (self, MIN (read, rival)), make_bar (self, MAX (read, rival)) },
                               .rival = rival };
  double inset = MIN_WIDTH * self->scene->text_scale / 2;

  link.ends[0] = link.bars[0].shape.right - inset;
  link.ends[1] = link.bars[1].shape.left + inset;
  link.extent = (ElectorTimelineExtent) { MIN (link.ends[0], link.ends[1]), MAX (link.ends[0], link.ends[1]) };
  if (link.extent.right < self->scene->left || link.extent.left > self->scene->width)
    return;
  for (guint i = 0; i < links->len; i++)
    {
      const ElectorTimelineLink *other = &g_array_index (links, ElectorTimelineLink, i);
      gboolean is_same = other->bars[0].index == link.bars[0].index && other->bars[1].index == link.bars[1].index;
      gboolean meets = other->extent.left <= link.extent.right && link.extent.left <= other->extent.right;

      if (is_same || (meets && other->rival != rival))
        return;
    }
  g_array_append_val (links, link);
}

/* Returns the stretch that a conflict takes, with the labels of both operations. */
static ElectorTimelineExtent
get_conflict_extent (const Layout *self, const ElectorClientOperation *read)
{
  const ElectorClientOperation *rival = read->rival != ELECTOR_NO_OPERATION ? &self->operations[read->rival] : read;

  return (ElectorTimelineExtent) { get_record_x (self, MIN (read->sent, rival->sent)),
                                   get_record_x (self, read->ended) + CONFLICT_ROOM * self->scene->text_scale };
}

static gboolean
meets_conflict (const Layout *self, ElectorTimelineExtent extent)
{
  for (guint i = 0; i < self->conflicts->len; i++)
    {
      const ElectorTimelineExtent *other = &g_array_index (self->conflicts, ElectorTimelineExtent, i);

      if (other->left <= extent.right && extent.left <= other->right)
        return TRUE;
    }
  return FALSE;
}

/* index is either the read that cannot be ordered, or the rival of such a read. A steady client can have a conflict in
 * each read, and a reader could not tell the pairs apart, so only one pair in each stretch is featured. */
static void
place_conflict (Layout *self, guint index, gboolean wants_single)
{
  ElectorClientOperation operation = get_known (self, index);
  guint read = operation.conflict != ELECTOR_CONFLICT_NONE ? index : operation.rival;
  guint rival = ELECTOR_NO_OPERATION;
  gboolean is_in_view =
      operation.ended == ELECTOR_NO_RECORD || get_record_x (self, operation.ended) >= self->scene->left;
  ElectorTimelineExtent extent;

  if (operation.conflicted == ELECTOR_NO_RECORD
      || (operation.is_single || self->operations[read].is_single) != wants_single)
    return;
  rival = self->operations[read].rival;
  extent = get_conflict_extent (self, &self->operations[read]);
  if (!wants_single && (!is_in_view || meets_conflict (self, extent)))
    return;
  if (!place (self, index, RANK_FEATURED))
    return;
  if (is_in_view)
    g_array_append_val (self->conflicts, extent);
  if (rival != ELECTOR_NO_OPERATION && place (self, index == read ? rival : read, RANK_FEATURED))
    add_link (self, read, rival);
}

/* Returns those of a sorted list of operations that are in the picture or shortly before it, or a sample of them. */
static GArray *
sample (const Layout *self, const guint *listed, guint n)
{
  GArray *chosen = g_array_new (FALSE, FALSE, sizeof (guint));
  guint first = count_below (listed, n, self->first);
  guint stop = count_below (listed, n, self->stop);

  if (stop - first <= MAX_LISTED)
    return g_array_append_vals (chosen, listed + look_back (first), stop - look_back (first));
  for (guint i = first; i < stop;)
    {
      double x = get_record_x (self, self->operations[listed[i]].sent);

      g_array_append_val (chosen, listed[i]);
      i = count_below (listed, n, find_x (self, listed[i] + 1, x + SAMPLE_PITCH));
    }
  return chosen;
}

static void
place_notable (Layout *self, const ElectorNotableOperations *notable)
{
  g_autoptr (GArray) singles = sample (self, notable->singles, notable->n_singles);
  g_autoptr (GArray) conflicts = sample (self, notable->conflicts, notable->n_conflicts);

  for (guint i = 0; i < singles->len; i++)
    place_conflict (self, g_array_index (singles, guint, i), TRUE);
  for (int wants_single = TRUE; wants_single >= FALSE; wants_single--)
    for (guint i = 0; i < conflicts->len; i++)
      place_conflict (self, g_array_index (conflicts, guint, i), wants_single);
  for (guint i = 0; i < singles->len; i++)
    place (self, g_array_index (singles, guint, i), RANK_FEATURED);
}

/* --- The steady client --- */

/* Conflicts come first. Unanswered operations come last, because a few that wait for long would take all tracks. */
static guint
get_round (const Layout *self, const ElectorClientOperation *operation)
{
  if (operation->conflicted < self->limit)
    return 0;
  return operation->ended < self->limit && !operation->is_refused ? 1 : 2;
}

static void
place_steady (Layout *self)
{
  if ((self->stop - self->first) * STEADY_PITCH > self->scene->width - self->scene->left)
    return;
  for (guint round = 0; round < 3; round++)
    for (guint i = look_back (self->first); i < self->stop; i++)
      if (get_round (self, &self->operations[i]) == round)
        place (self, i, RANK_STEADY);
}

/* Whether one of the operations from first to stop is in a conflict, and has no bar. */
static gboolean
hides_conflict (const Layout *self, const ElectorNotableOperations *notable, guint first, guint stop)
{
  for (guint i = count_below (notable->conflicts, notable->n_conflicts, first);
       i < notable->n_conflicts && notable->conflicts[i] < stop; i++)
    {
      guint index = notable->conflicts[i];
      gboolean has_bar = count_placed (self, index + 1) > count_placed (self, index);

      if (!has_bar && self->operations[index].conflicted < self->limit)
        return TRUE;
    }
  return FALSE;
}

/* The cells keep their places while the view moves. */
static void
add_folds (Layout *self, const ElectorNotableOperations *notable)
{
  ElectorTimelineScene *scene = self->scene;
  double origin = elector_timeline_scene_get_x (scene, 0);

  for (guint first = self->first, stop = 0; first < self->stop; first = stop)
    {
      double x = get_record_x (self, self->operations[first].sent);
      double left = origin + floor ((x - origin) / FOLD_PITCH) * FOLD_PITCH;
      ElectorTimelineFold fold = { .extent = { left, left + FOLD_PITCH } };
      ElectorTimelineFold *last =
          scene->folds->len > 0 ? &g_array_index (scene->folds, ElectorTimelineFold, scene->folds->len - 1) : NULL;

      stop = MIN (find_x (self, first + 1, fold.extent.right), self->stop);
      fold.count = stop - first - (count_placed (self, stop) - count_placed (self, first));
      fold.has_conflict = hides_conflict (self, notable, first, stop);
      if (fold.count == 0)
        continue;
      if (last != NULL && last->has_conflict == fold.has_conflict && left - last->extent.right < FOLD_PITCH / 2)
        {
          last->extent.right = fold.extent.right;
          last->count += fold.count;
        }
      else
        g_array_append_val (scene->folds, fold);
    }
}

/* --- All of it --- */

static void
remove_unseen_bars (ElectorTimelineScene *scene)
{
  for (guint i = scene->bars->len; i > 0; i--)
    if (get_bar (scene, i - 1)->right < scene->left || get_bar (scene, i - 1)->x > scene->width)
      g_array_remove_index (scene->bars, i - 1);
}

void
elector_timeline_scene_update_client (ElectorTimelineScene *self, ElectorTrace *trace)
{
  g_autoptr (GArray) placed = g_array_new (FALSE, FALSE, sizeof (guint));
  g_autoptr (GArray) conflicts = g_array_new (FALSE, FALSE, sizeof (ElectorTimelineExtent));
  Layout layout = { .scene = self, .trace = trace, .placed = placed, .conflicts = conflicts };
  ElectorNotableOperations notable;

  if (self->client.n_tracks == 0)
    return;
  layout.limit = elector_trace_find_time (trace, self->horizon);
  notable = elector_trace_get_notable_operations (trace, layout.limit);
  layout.operations = elector_trace_get_operations (trace, layout.limit, &layout.n_operations);
  layout.first = find_x (&layout, 0, self->left);
  layout.stop = find_x (&layout, layout.first, nextafter (self->width, G_MAXDOUBLE));
  place_notable (&layout, &notable);
  place_steady (&layout);
  add_folds (&layout, &notable);
  remove_unseen_bars (self);
}

/* The middle of a track. */
double
elector_timeline_scene_get_bar_y (const ElectorTimelineScene *self, guint track)
{
  return self->client.tracks_top + (track + 0.5) * self->client.track_height;
}

/* A bar comes before the room of a label. */
ElectorTimelineHit
elector_timeline_scene_hit_client (const ElectorTimelineScene *self, double x, double y)
{
  ElectorTimelineHit hit = { .kind = ELECTOR_TIMELINE_HIT_NOTHING };
  double least = G_MAXDOUBLE;

  for (guint i = 0; i < self->bars->len; i++)
    {
      const ElectorTimelineBar *bar = get_bar (self, i);
      double distance = MAX (bar->shape.left - x, x - bar->shape.right);
      gboolean is_on_track =
          fabs (y - elector_timeline_scene_get_bar_y (self, bar->track)) <= self->client.track_height / 2;
      gboolean is_near = distance <= ELECTOR_TIMELINE_REACH || (x >= bar->room.left && x <= bar->room.right);
      gboolean is_at_request =
          bar->outcome == ELECTOR_STORY_WAITING || (x > bar->shape.left && x < (bar->x + bar->right) / 2);

      if (is_on_track && is_near && distance < least)
        {
          least = distance;
          hit = (ElectorTimelineHit) { ELECTOR_TIMELINE_HIT_BAR, i,
                                       is_at_request ? bar->operation.sent : bar->operation.ended };
        }
    }
  for (guint i = 0; i < self->folds->len && hit.kind == ELECTOR_TIMELINE_HIT_NOTHING; i++)
    {
      const ElectorTimelineExtent *extent = &g_array_index (self->folds, ElectorTimelineFold, i).extent;

      if (x >= extent->left && x <= extent->right
          && y > elector_timeline_scene_get_bar_y (self, self->client.n_tracks - 1))
        hit = (ElectorTimelineHit) { .kind = ELECTOR_TIMELINE_HIT_FOLD, .index = i };
    }
  return hit;
}
