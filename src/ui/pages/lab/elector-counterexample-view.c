/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-counterexample-view.h"

#include "export/paper-run.h"
#include "scene/resource-scene.h"
#include "search/guarantees.h"
#include "ui/widgets/elector-picture-strip.h"
#include "ui/widgets/helpers.h"
#include "ui/widgets/screen-pen.h"

#include <glib/gi18n.h>

#define GAP 12
#define MIN_WIDTH 300
#define LIST_SHARE 0.33
#define HEIGHT_PER_WIDTH 0.42

/* These grow with the text. */
#define SIDE_BY_SIDE_WIDTH 680
#define MIN_PICTURE_HEIGHT 380
#define STACKED_LIST_HEIGHT 170

/* A higher picture is magnified, with its text. */
#define NATURAL_PICTURE_HEIGHT 420.0

struct _ElectorCounterexampleView
{
  GtkWidget parent_instance;

  ElectorCounterexample *example; /* or NULL */
  GtkWidget *scroller;
  GtkListBox *steps;
  GtkWidget *card;
  GtkWidget *picture;
  GtkLabel *violation;
};

G_DEFINE_FINAL_TYPE (ElectorCounterexampleView, elector_counterexample_view, GTK_TYPE_WIDGET)

/* --- The picture --- */

/* Returns grid, or NULL if the picture has no logs. */
static const ElectorLogGrid *
read_grid (const ElectorCounterexample *example, ElectorLogGrid *grid)
{
  if (elector_focus_hides (&example->focus, ELECTOR_HIDE_LOGS))
    return NULL;
  elector_log_grid_init_for (grid, &example->state, example->trace, example->position);
  elector_log_grid_set_focus (grid, &example->focus);
  return grid;
}

static void
draw_cb (GtkDrawingArea *area, cairo_t *cr, int width, int height, gpointer user_data)
{
  const ElectorCounterexample *example = ELECTOR_COUNTEREXAMPLE_VIEW (user_data)->example;
  double zoom = MAX (1, height / NATURAL_PICTURE_HEIGHT / elector_get_text_scale (GTK_WIDGET (area)));
  double bottom = height / zoom;
  g_auto (ElectorLogGrid) grid = { 0 };
  ElectorPen pen;

  cairo_scale (cr, zoom, zoom);
  elector_drawing_begin (&pen, GTK_WIDGET (area), cr);
  if (example->focus.has_resource)
    {
      bottom -= elector_resource_get_height (&pen, example->state.config, &example->focus);
      elector_resource_paint (&pen, example->trace, example->position, &example->state, &example->focus, bottom,
                              width / zoom);
    }
  elector_paper_paint_focus (&pen, &example->state, read_grid (example, &grid), &example->focus, example->state.time,
                             width / zoom, bottom);
  elector_pen_clear (&pen);
}

static void
show_step (ElectorCounterexampleView *self, guint step)
{
  g_auto (ElectorLogGrid) grid = { 0 };
  g_autofree char *description = NULL;

  elector_counterexample_select (self->example, step);
  description = elector_paper_describe_stage (&self->example->state, read_grid (self->example, &grid));
  gtk_accessible_update_property (GTK_ACCESSIBLE (self->picture), GTK_ACCESSIBLE_PROPERTY_LABEL, description, -1);
  /* The label keeps its room, so that the nodes stay in place. */
  gtk_widget_set_child_visible (GTK_WIDGET (self->violation), self->example->violation != NULL);
  gtk_widget_queue_allocate (self->card);
  gtk_widget_queue_draw (self->picture);
}

/* --- The list --- */

static void
selected_cb (ElectorCounterexampleView *self, GtkListBoxRow *row)
{
  if (row != NULL && self->example != NULL)
    show_step (self, (guint) gtk_list_box_row_get_index (row) + 1);
}

static void
activated_cb (ElectorCounterexampleView *self, GtkListBoxRow *row)
{
  g_signal_emit_by_name (self, "step-activated",
                         elector_counterexample_get_time (self->example, (guint) gtk_list_box_row_get_index (row) + 1));
}

/* Says which rule of Raft is broken at a time, or returns NULL. account may be NULL. */
static char *
format_mark (const ElectorAccount *account, ElectorTime time)
{
  for (guint i = 0; account != NULL && i < account->steps->len; i++)
    {
      const ElectorAccountStep *step = &g_array_index (account->steps, ElectorAccountStep, i);

      if (step->is_marked && step->time == time)
        return elector_account_format_mark (account);
    }
  return NULL;
}

static void
add_step (ElectorCounterexampleView *self, guint step, const ElectorAccount *account)
{
  g_autofree char *number = g_strdup_printf ("%u", step);
  g_autofree char *text = elector_counterexample_format_step (self->example, step);
  g_autofree char *mark = format_mark (account, elector_counterexample_get_time (self->example, step));
  g_autoptr (GString) name = g_string_new (NULL);
  GtkGrid *grid = g_object_new (GTK_TYPE_GRID, "column-spacing", 10, "valign", GTK_ALIGN_CENTER, NULL);
  GtkWidget *row = g_object_new (GTK_TYPE_LIST_BOX_ROW, "child", grid, NULL);
  GtkWidget *ordinal =
      g_object_new (GTK_TYPE_LABEL, "label", number, "width-chars", 2, "xalign", 1.0, "yalign", 0.0, NULL);

  gtk_widget_add_css_class (ordinal, "step-number");
  gtk_grid_attach (grid, ordinal, 0, 0, 1, 1);
  gtk_grid_attach (grid, elector_label_new (text, NULL), 1, 0, 1, 1);
  /* Translators: the number of a step, and what happens in it */
  g_string_printf (name, _ ("Step %u: %s"), step, text);
  if (mark != NULL)
    {
      gtk_grid_attach (grid, elector_label_new (mark, "error"), 1, 1, 1, 1);
      g_string_append_printf (name, " %s", mark);
    }
  if (step == self->example->verdict.n_moves)
    g_string_append_printf (name, " %s", gtk_label_get_label (self->violation));
  gtk_accessible_update_property (GTK_ACCESSIBLE (row), GTK_ACCESSIBLE_PROPERTY_LABEL, name->str, -1);
  gtk_list_box_append (self->steps, row);
}

/* Scrolls to the selected step, once the list has its size. */
static gboolean
reveal_cb (GtkWidget *widget, GdkFrameClock *clock, gpointer user_data)
{
  ElectorCounterexampleView *self = ELECTOR_COUNTEREXAMPLE_VIEW (widget);
  GtkWidget *row = GTK_WIDGET (gtk_list_box_get_selected_row (self->steps));
  graphene_rect_t bounds;

  if (row != NULL && gtk_widget_get_mapped (row) && gtk_widget_get_height (row) == 0)
    return G_SOURCE_CONTINUE;
  if (row != NULL && gtk_widget_compute_bounds (row, GTK_WIDGET (self->steps), &bounds))
    gtk_adjustment_clamp_page (gtk_scrolled_window_get_vadjustment (GTK_SCROLLED_WINDOW (self->scroller)),
                               bounds.origin.y, bounds.origin.y + bounds.size.height + GAP);
  return G_SOURCE_REMOVE;
}

static void
queue_reveal (ElectorCounterexampleView *self)
{
  if (self->example != NULL)
    gtk_widget_add_tick_callback (GTK_WIDGET (self), reveal_cb, NULL, NULL);
}

void
elector_counterexample_view_set_search (ElectorCounterexampleView *self, const ElectorSearch *search)
{
  g_autoptr (ElectorAccount) account = NULL;
  GtkListBoxRow *row;
  guint n;

  g_clear_pointer (&self->example, elector_counterexample_free);
  while ((row = gtk_list_box_get_row_at_index (self->steps, 0)) != NULL)
    gtk_list_box_remove (self->steps, GTK_WIDGET (row));
  self->example = elector_counterexample_new (search);
  gtk_widget_set_visible (GTK_WIDGET (self), self->example != NULL);
  if (self->example == NULL)
    return;
  n = self->example->verdict.n_moves;
  if (elector_protocol_is_raft (search->config.protocol))
    account = elector_scenario_explain (elector_run_get_scenario (self->example->run), self->example->verdict.broken,
                                        self->example->state.time, TRUE);
  gtk_label_set_label (self->violation, self->example->violation != NULL ? self->example->violation : "");
  for (guint step = 1; step <= n; step++)
    add_step (self, step, account);
  gtk_widget_set_visible (self->scroller, n > 0);
  if (n > 0)
    gtk_list_box_select_row (self->steps, gtk_list_box_get_row_at_index (self->steps, (int) n - 1));
  else
    show_step (self, 0);
  queue_reveal (self);
}

/* --- The widget --- */

/* The list stands beside the picture or, in a narrow view, below it. */
static void
lay_out (ElectorCounterexampleView *self, int width, GtkAllocation *list, GtkAllocation *card)
{
  double scale = elector_get_text_scale (GTK_WIDGET (self));

  *card = (GtkAllocation) { 0, 0, width, (int) MAX (MIN_PICTURE_HEIGHT * scale, width * HEIGHT_PER_WIDTH) };
  *list = *card;
  if (!gtk_widget_get_visible (self->scroller))
    return;
  if (width < SIDE_BY_SIDE_WIDTH * scale)
    {
      *list = (GtkAllocation) { 0, card->height + GAP, width, (int) (STACKED_LIST_HEIGHT * scale) };
      return;
    }
  list->width = (int) (width * LIST_SHARE);
  card->x = list->width + GAP;
  card->width -= card->x;
}

static GtkSizeRequestMode
elector_counterexample_view_get_request_mode (GtkWidget *widget)
{
  return GTK_SIZE_REQUEST_HEIGHT_FOR_WIDTH;
}

static void
elector_counterexample_view_measure (GtkWidget *widget, GtkOrientation orientation, int for_size, int *minimum,
                                     int *natural, int *minimum_baseline, int *natural_baseline)
{
  GtkAllocation list;
  GtkAllocation card;

  lay_out (ELECTOR_COUNTEREXAMPLE_VIEW (widget), for_size, &list, &card);
  if (orientation == GTK_ORIENTATION_HORIZONTAL)
    *minimum = *natural = MIN_WIDTH;
  else
    *minimum = *natural = for_size < 0 ? card.height : list.y + list.height;
}

static void
allocate_child (GtkWidget *child, const GtkAllocation *place)
{
  gtk_widget_measure (child, GTK_ORIENTATION_VERTICAL, place->width, NULL, NULL, NULL, NULL); /* GTK requires it. */
  gtk_widget_size_allocate (child, place, -1);
}

static void
elector_counterexample_view_size_allocate (GtkWidget *widget, int width, int height, int baseline)
{
  ElectorCounterexampleView *self = ELECTOR_COUNTEREXAMPLE_VIEW (widget);
  GtkAllocation list;
  GtkAllocation card;

  lay_out (self, width, &list, &card);
  allocate_child (self->scroller, &list);
  allocate_child (self->card, &card);
}

/* The list is one stop for Tab, at the selected step. */
static gboolean
elector_counterexample_view_focus (GtkWidget *widget, GtkDirectionType direction)
{
  GtkListBoxRow *row = gtk_list_box_get_selected_row (ELECTOR_COUNTEREXAMPLE_VIEW (widget)->steps);

  return gtk_widget_get_focus_child (widget) == NULL && row != NULL && gtk_widget_grab_focus (GTK_WIDGET (row));
}

static void
elector_counterexample_view_dispose (GObject *object)
{
  ElectorCounterexampleView *self = ELECTOR_COUNTEREXAMPLE_VIEW (object);

  g_clear_pointer (&self->example, elector_counterexample_free);
  g_clear_pointer (&self->scroller, gtk_widget_unparent);
  g_clear_pointer (&self->card, gtk_widget_unparent);
  G_OBJECT_CLASS (elector_counterexample_view_parent_class)->dispose (object);
}

static void
elector_counterexample_view_class_init (ElectorCounterexampleViewClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  g_signal_new ("step-activated", ELECTOR_TYPE_COUNTEREXAMPLE_VIEW, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE,
                1, G_TYPE_INT64);
  G_OBJECT_CLASS (klass)->dispose = elector_counterexample_view_dispose;
  widget_class->get_request_mode = elector_counterexample_view_get_request_mode;
  widget_class->measure = elector_counterexample_view_measure;
  widget_class->size_allocate = elector_counterexample_view_size_allocate;
  widget_class->focus = elector_counterexample_view_focus;
  gtk_widget_class_set_css_name (widget_class, "counterexample");
  gtk_widget_class_set_accessible_role (widget_class, GTK_ACCESSIBLE_ROLE_GROUP);
}

static void
init_list (ElectorCounterexampleView *self)
{
  GtkWidget *viewport;

  self->steps =
      g_object_new (GTK_TYPE_LIST_BOX, "selection-mode", GTK_SELECTION_BROWSE, "activate-on-single-click", FALSE, NULL);
  gtk_widget_add_css_class (GTK_WIDGET (self->steps), "navigation-sidebar");
  gtk_accessible_update_property (GTK_ACCESSIBLE (self->steps), GTK_ACCESSIBLE_PROPERTY_LABEL,
                                  _ ("The steps of the counterexample"), -1);
  g_signal_connect_swapped (self->steps, "row-selected", G_CALLBACK (selected_cb), self);
  g_signal_connect_swapped (self->steps, "row-activated", G_CALLBACK (activated_cb), self);
  viewport = g_object_new (GTK_TYPE_VIEWPORT, "child", self->steps, "scroll-to-focus", TRUE, NULL);
  self->scroller =
      g_object_new (GTK_TYPE_SCROLLED_WINDOW, "child", viewport, "hscrollbar-policy", GTK_POLICY_NEVER, NULL);
  g_signal_connect_object (gtk_scrolled_window_get_vadjustment (GTK_SCROLLED_WINDOW (self->scroller)), "changed",
                           G_CALLBACK (queue_reveal), self, G_CONNECT_SWAPPED);
  gtk_widget_set_parent (self->scroller, GTK_WIDGET (self));
}

static void
elector_counterexample_view_init (ElectorCounterexampleView *self)
{
  init_list (self);
  self->picture =
      g_object_new (GTK_TYPE_DRAWING_AREA, "vexpand", TRUE, "accessible-role", GTK_ACCESSIBLE_ROLE_IMG, NULL);
  gtk_drawing_area_set_draw_func (GTK_DRAWING_AREA (self->picture), draw_cb, self, NULL);
  self->violation = GTK_LABEL (elector_label_new (NULL, "heading"));
  self->card =
      g_object_new (GTK_TYPE_BOX, "orientation", GTK_ORIENTATION_VERTICAL, "overflow", GTK_OVERFLOW_HIDDEN, NULL);
  gtk_box_append (GTK_BOX (self->card), GTK_WIDGET (self->violation));
  gtk_box_append (GTK_BOX (self->card), self->picture);
  gtk_widget_set_parent (self->card, GTK_WIDGET (self));
  g_object_set (self, "vexpand", FALSE, "visible", FALSE, NULL);
}
