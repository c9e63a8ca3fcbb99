/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-fold.h"

#include <string.h>

/* In a window of 360 pixels so much is left between its borders, and some more. */
#define NARROWEST 320

/* In frames after the child has outgrown its level: when the level is tried again, and until when a second failure is
 * final. Panes and styles take a few frames to follow a level, and without that limit the fold could alternate forever. */
#define RETRY_FRAME 2
#define FINAL_FRAME 8

/* GDK makes at most four passes of layout in a frame. If one more is needed, the window stops drawing. So a level
 * changes only after one of the first passes, and otherwise in the next frame. */
#define CHANGING_PASSES 3

struct _ElectorFold
{
  AdwBin parent_instance;

  int breaks[ELECTOR_FOLD_MAX_BREAKS];
  guint n_breaks;
  int needs[ELECTOR_FOLD_MAX_BREAKS + 1]; /* what the child needed at a level, when it was last there */
  gboolean is_outdated[ELECTOR_FOLD_MAX_BREAKS + 1]; /* That need may be of other content. */
  guint retry_tick;
  guint n_retry_frames;
  int width; /* of the last allocation */
  guint level;
  guint next; /* the level of the width that there is now */
  gboolean settled; /* the level has been told since the breaks were set */
  gboolean pending; /* next has to be told */
  GdkFrameClock *clock; /* while realized */
  gint64 frame;         /* in which n_passes passes of layout have ended */
  guint n_passes;
};

G_DEFINE_FINAL_TYPE (ElectorFold, elector_fold, ADW_TYPE_BIN)

static int
get_minimum_width (GtkWidget *child)
{
  int minimum;

  gtk_widget_measure (child, GTK_ORIENTATION_HORIZONTAL, -1, &minimum, NULL, NULL, NULL);
  return minimum;
}

/* Outdated levels are tried one at a time, because GDK repeats the layout only a few times in one frame. */
static gboolean
may_fit (ElectorFold *self, guint level, int width)
{
  gboolean is_worth_trying = self->is_outdated[level] && level == self->level + 1;

  return width >= self->breaks[level - 1] && (width >= self->needs[level] || is_worth_trying);
}

static guint
find_level (ElectorFold *self, int width)
{
  guint level = 0;

  while (level < self->n_breaks && may_fit (self, level + 1, width))
    level++;
  return level;
}

/* Call this when the child shows other content. A level that was too wide for the old content is then tried again. */
void
elector_fold_retry (ElectorFold *self)
{
  for (guint level = self->level + 1; level <= self->n_breaks; level++)
    self->is_outdated[level] = TRUE;
  gtk_widget_queue_allocate (GTK_WIDGET (self));
}

static gboolean
retry_cb (GtkWidget *widget, GdkFrameClock *clock, gpointer user_data)
{
  ElectorFold *self = ELECTOR_FOLD (widget);

  if (++self->n_retry_frames == RETRY_FRAME)
    elector_fold_retry (self);
  if (self->n_retry_frames < FINAL_FRAME)
    return G_SOURCE_CONTINUE;
  self->retry_tick = self->n_retry_frames = 0;
  return G_SOURCE_REMOVE;
}

/* A child that grows may be too wide for only one frame, while it is being rearranged. */
static void
note_need (ElectorFold *self, int needed, int width)
{
  gboolean has_outgrown = width == self->width && self->needs[self->level] <= width && needed > width;

  if (has_outgrown && self->level > 0 && self->retry_tick == 0)
    self->retry_tick = gtk_widget_add_tick_callback (GTK_WIDGET (self), retry_cb, NULL, NULL);
  self->needs[self->level] = needed;
  self->is_outdated[self->level] = FALSE;
  self->width = width;
}

/* Styles may depend on the level: what was measured with those of before does not count any more. */
static void
forget_sizes (GtkWidget *widget)
{
  gtk_widget_queue_resize (widget);
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL;
       child = gtk_widget_get_next_sibling (child))
    forget_sizes (child);
}

static guint
count_passes (ElectorFold *self)
{
  return self->clock != NULL && gdk_frame_clock_get_frame_counter (self->clock) == self->frame ? self->n_passes : 0;
}

static gboolean
allocate_again_cb (GtkWidget *widget, GdkFrameClock *clock, gpointer user_data)
{
  gtk_widget_queue_allocate (widget);
  return G_SOURCE_REMOVE;
}

/* Where sizes are given out nothing may be rearranged. Once they are given out, it may: if it has to be done again
 * then, the clock does so before anything is drawn. */
static void
settle (ElectorFold *self)
{
  self->n_passes = count_passes (self) + 1;
  self->frame = gdk_frame_clock_get_frame_counter (self->clock);
  if (!self->pending)
    return;
  self->pending = FALSE;
  self->settled = TRUE;
  self->level = self->next;
  g_object_notify (G_OBJECT (self), "level");
  forget_sizes (GTK_WIDGET (self));
}

static void
elector_fold_measure (GtkWidget *widget, GtkOrientation orientation, int for_size, int *minimum, int *natural,
                      int *minimum_baseline, int *natural_baseline)
{
  ElectorFold *self = ELECTOR_FOLD (widget);
  GtkWidget *child = adw_bin_get_child (ADW_BIN (self));

  if (child == NULL)
    return;
  if (orientation == GTK_ORIENTATION_VERTICAL && for_size >= 0)
    for_size = MAX (for_size, get_minimum_width (child));
  gtk_widget_measure (child, orientation, for_size, minimum, natural, minimum_baseline, natural_baseline);
  if (orientation == GTK_ORIENTATION_HORIZONTAL && self->level > 0)
    *minimum = MIN (*minimum, NARROWEST);
}

/* A child that is about to be rearranged keeps its size until then: its owner may want to know it. */
static void
elector_fold_size_allocate (GtkWidget *widget, int width, int height, int baseline)
{
  ElectorFold *self = ELECTOR_FOLD (widget);
  GtkWidget *child = adw_bin_get_child (ADW_BIN (self));
  int needed, needed_height;

  if (child == NULL)
    return;
  needed = get_minimum_width (child);
  note_need (self, needed, width);
  self->next = find_level (self, width);
  self->pending = !self->settled || self->level != self->next;
  if (self->pending && count_passes (self) >= CHANGING_PASSES)
    {
      self->pending = FALSE;
      gtk_widget_add_tick_callback (widget, allocate_again_cb, NULL, NULL);
    }
  if (self->pending && self->clock != NULL)
    {
      gdk_frame_clock_request_phase (self->clock, GDK_FRAME_CLOCK_PHASE_LAYOUT);
      if (self->settled)
        return;
    }
  gtk_widget_measure (child, GTK_ORIENTATION_VERTICAL, MAX (width, needed), &needed_height, NULL, NULL, NULL);
  gtk_widget_allocate (child, MAX (width, needed), MAX (height, needed_height), baseline, NULL);
}

/* Other letters need another width. */
static void
elector_fold_css_changed (GtkWidget *widget, GtkCssStyleChange *change)
{
  ElectorFold *self = ELECTOR_FOLD (widget);

  GTK_WIDGET_CLASS (elector_fold_parent_class)->css_changed (widget, change);
  memset (self->needs, 0, sizeof self->needs);
}

static void
elector_fold_realize (GtkWidget *widget)
{
  ElectorFold *self = ELECTOR_FOLD (widget);

  GTK_WIDGET_CLASS (elector_fold_parent_class)->realize (widget);
  self->clock = gtk_widget_get_frame_clock (widget);
  g_signal_connect_object (self->clock, "layout", G_CALLBACK (settle), self, G_CONNECT_SWAPPED | G_CONNECT_AFTER);
}

static void
elector_fold_unrealize (GtkWidget *widget)
{
  ElectorFold *self = ELECTOR_FOLD (widget);

  g_signal_handlers_disconnect_by_func (self->clock, settle, self);
  self->clock = NULL;
  GTK_WIDGET_CLASS (elector_fold_parent_class)->unrealize (widget);
}

static void
elector_fold_get_property (GObject *object, guint prop_id, GValue *value, GParamSpec *pspec)
{
  g_value_set_uint (value, ELECTOR_FOLD (object)->level);
}

static void
elector_fold_class_init (ElectorFoldClass *klass)
{
  GObjectClass *object_class = G_OBJECT_CLASS (klass);
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  object_class->get_property = elector_fold_get_property;
  widget_class->measure = elector_fold_measure;
  widget_class->size_allocate = elector_fold_size_allocate;
  widget_class->css_changed = elector_fold_css_changed;
  widget_class->realize = elector_fold_realize;
  widget_class->unrealize = elector_fold_unrealize;
  g_object_class_install_property (object_class, 1,
                                   g_param_spec_uint ("level", NULL, NULL, 0, ELECTOR_FOLD_MAX_BREAKS, 0,
                                                      G_PARAM_READABLE | G_PARAM_STATIC_STRINGS));
}

static void
elector_fold_init (ElectorFold *self)
{
  gtk_widget_set_layout_manager (GTK_WIDGET (self), NULL); /* the bin's own would bypass size_allocate() */
  gtk_widget_set_overflow (GTK_WIDGET (self), GTK_OVERFLOW_HIDDEN);
}

/* The widths in pixels where the levels begin, ascending; at most ELECTOR_FOLD_MAX_BREAKS, and always as many. At
 * first the fold is at the highest level. When it has been given a size it tells its level, whether that is another or
 * not. */
void
elector_fold_set_breaks (ElectorFold *self, guint n_breaks, const int *breaks)
{
  g_return_if_fail (n_breaks <= ELECTOR_FOLD_MAX_BREAKS);
  g_return_if_fail (self->n_breaks == 0 || self->n_breaks == n_breaks);

  memcpy (self->breaks, breaks, n_breaks * sizeof *breaks);
  memset (self->needs, 0, sizeof self->needs);
  if (!self->settled)
    self->level = self->next = n_breaks;
  self->n_breaks = n_breaks;
  self->settled = FALSE;
  gtk_widget_queue_resize (GTK_WIDGET (self));
}

/* How many breaks are not wider than the fold. */
guint
elector_fold_get_level (ElectorFold *self)
{
  return self->level;
}
