/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A fold leaves a level that is too wide, and returns to it when it fits again. */

#include "ui-fixture.h"
#include "ui/widgets/elector-fold.h"

#define WINDOW_WIDTH 800
#define FITTING 500
#define TOO_WIDE 900
#define TOP_LEVEL 2

/* More than a fold takes to try a level again. */
#define N_FRAMES 12

typedef struct
{
  GtkWidget *window;
  ElectorFold *fold;
  int width; /* what the child needs at all levels but the lowest, which does not notice a change */
  guint n_changes;
} Fixture;

static void
arrange (Fixture *self)
{
  gtk_widget_set_size_request (adw_bin_get_child (ADW_BIN (self->fold)),
                               elector_fold_get_level (self->fold) > 0 ? self->width : 100, -1);
}

static void
level_cb (Fixture *self)
{
  self->n_changes++;
  arrange (self);
}

/* Returns the level after some frames with a child of that width. */
static guint
need (Fixture *self, int width, guint n_frames)
{
  self->width = width;
  arrange (self);
  for (guint i = 0; i < n_frames; i++)
    ui_fixture_wait_frame (self->window);
  return elector_fold_get_level (self->fold);
}

static void
set_up (Fixture *self, gconstpointer unused)
{
  self->fold = g_object_new (ELECTOR_TYPE_FOLD, "child", adw_bin_new (), NULL);
  self->width = FITTING;
  elector_fold_set_breaks (self->fold, TOP_LEVEL, (const int[]) { 400, 600 });
  g_signal_connect_swapped (self->fold, "notify::level", G_CALLBACK (level_cb), self);
  self->window = ui_fixture_show (GTK_WIDGET (self->fold), WINDOW_WIDTH, 200);
  g_assert_cmpuint (need (self, FITTING, 1), ==, TOP_LEVEL);
}

static void
tear_down (Fixture *self, gconstpointer unused)
{
  ui_fixture_close (GTK_WINDOW (self->window));
}

static void
shrink_cb (Fixture *self)
{
  if (elector_fold_get_level (self->fold) == 0)
    self->width = FITTING;
}

static void
test_one_wide_frame (Fixture *self, gconstpointer unused)
{
  g_signal_connect_swapped (self->fold, "notify::level", G_CALLBACK (shrink_cb), self);
  for (guint i = 0; i < 2; i++)
    {
      g_assert_cmpuint (need (self, TOO_WIDE, N_FRAMES), ==, TOP_LEVEL);
      g_assert_cmpint (self->width, ==, FITTING);
    }
}

static void
test_other_content (Fixture *self, gconstpointer unused)
{
  g_assert_cmpuint (need (self, TOO_WIDE, N_FRAMES), ==, 0);
  self->n_changes = 0;
  g_assert_cmpuint (need (self, TOO_WIDE, N_FRAMES), ==, 0);
  g_assert_cmpuint (self->n_changes, ==, 0);

  elector_fold_retry (self->fold);
  g_assert_cmpuint (need (self, TOO_WIDE, 1), ==, 0);
  elector_fold_retry (self->fold);
  g_assert_cmpuint (need (self, FITTING, 1), ==, TOP_LEVEL);
}

/* Each fold learns only from its child's allocation that its level is too wide, so together they need more passes of
 * layout than GDK makes in one frame. GDK would warn, and the window would stop drawing. */
static void
test_nested (void)
{
  Fixture folds[3] = { 0 };
  GtkWidget *child = adw_bin_new ();
  GtkWidget *window = NULL;

  for (gsize i = 0; i < G_N_ELEMENTS (folds); i++)
    {
      folds[i] = (Fixture) { .fold = g_object_new (ELECTOR_TYPE_FOLD, "child", child, NULL), .width = TOO_WIDE };
      elector_fold_set_breaks (folds[i].fold, TOP_LEVEL, (const int[]) { 400, 600 });
      g_signal_connect_swapped (folds[i].fold, "notify::level", G_CALLBACK (level_cb), &folds[i]);
      child = g_object_new (ADW_TYPE_BIN, "child", folds[i].fold, NULL);
    }
  window = ui_fixture_show (child, WINDOW_WIDTH, 200);
  for (guint i = 0; i < N_FRAMES; i++)
    ui_fixture_wait_frame (window);
  for (gsize i = 0; i < G_N_ELEMENTS (folds); i++)
    g_assert_cmpuint (elector_fold_get_level (folds[i].fold), ==, 0);
  ui_fixture_close (GTK_WINDOW (window));
}

int
main (int argc, char *argv[])
{
  ui_fixture_init (&argc, &argv);
  g_test_add ("/fold/one-wide-frame", Fixture, NULL, set_up, test_one_wide_frame, tear_down);
  g_test_add ("/fold/other-content", Fixture, NULL, set_up, test_other_content, tear_down);
  g_test_add_func ("/fold/nested", test_nested);
  return g_test_run ();
}
