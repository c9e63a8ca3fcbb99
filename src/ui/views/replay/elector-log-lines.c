/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-log-lines.h"

#include "logs/replay/elector-replay.h"
#include "ui/widgets/template.h"
#include "ui/widgets/elector-index-model.h"
#include "quotes.h"

#define LINE_LENGTH_MAX 600

struct _ElectorLogLines
{
  ElectorView parent_instance;

  ElectorReplay *replay; /* or NULL */
  guint n_scrolls;       /* to come */

  /* Template children */
  GtkListView *list;
};

ELECTOR_DEFINE_TEMPLATE_TYPE (ElectorLogLines, elector_log_lines, ELECTOR_TYPE_VIEW)

/* --- The list --- */

static const ElectorReplaySource *
get_source (ElectorLogLines *self, guint i)
{
  return &g_array_index (elector_replay_get_sources (self->replay), ElectorReplaySource, i);
}

static void
bind_cb (ElectorLogLines *self, GtkListItem *item)
{
  ElectorLogSet *logs = elector_diagnosis_get_logs (elector_replay_get_diagnosis (self->replay));
  const ElectorFact *fact = get_source (self, gtk_list_item_get_position (item))->fact;
  GtkWidget *row = gtk_list_item_get_child (item);
  g_autofree char *place = elector_quote_format_place (logs, fact);
  g_autofree char *text = elector_quote_format_line (logs, fact, LINE_LENGTH_MAX);

  gtk_label_set_label (GTK_LABEL (gtk_widget_get_first_child (row)), place);
  gtk_label_set_label (GTK_LABEL (gtk_widget_get_last_child (row)), text);
}

static void
setup_cb (ElectorLogLines *self, GtkListItem *item)
{
  GtkWidget *row = gtk_box_new (GTK_ORIENTATION_VERTICAL, 0);
  GtkWidget *place = g_object_new (GTK_TYPE_LABEL, "xalign", 0.0, "ellipsize", PANGO_ELLIPSIZE_START, NULL);
  g_autoptr (PangoAttrList) attributes = pango_attr_list_new ();

  pango_attr_list_insert (attributes, pango_attr_insert_hyphens_new (FALSE));
  gtk_widget_add_css_class (place, "dim-label");
  gtk_box_append (GTK_BOX (row), place);
  gtk_box_append (GTK_BOX (row), g_object_new (GTK_TYPE_LABEL, "xalign", 0.0, "wrap", TRUE, "wrap-mode",
                                               PANGO_WRAP_CHAR, "attributes", attributes, NULL));
  gtk_list_item_set_child (item, row);
}

/* Goes to the time of the line. */
static void
activate_cb (ElectorLogLines *self, guint i)
{
  elector_simulation_seek_time (elector_view_get_simulation (self), get_source (self, i)->time);
}

/* --- What is shown --- */

static void
show_replay (ElectorLogLines *self, ElectorReplay *replay)
{
  GtkSingleSelection *selection = GTK_SINGLE_SELECTION (gtk_list_view_get_model (self->list));
  g_autoptr (GListModel) lines = NULL;

  gtk_single_selection_set_model (selection, NULL);
  g_set_object (&self->replay, replay);
  if (replay != NULL)
    lines = elector_index_model_new (elector_replay_get_sources (replay)->len);
  gtk_single_selection_set_model (selection, lines);
}

/* In two frames: a list that has just got its rows knows no places in the first one. */
static gboolean
scroll_cb (GtkWidget *widget, GdkFrameClock *clock, gpointer user_data)
{
  ElectorLogLines *self = ELECTOR_LOG_LINES (widget);
  guint selected = gtk_single_selection_get_selected (GTK_SINGLE_SELECTION (gtk_list_view_get_model (self->list)));

  if (selected != GTK_INVALID_LIST_POSITION)
    gtk_widget_activate_action (GTK_WIDGET (self->list), "list.scroll-to-item", "u", selected);
  self->n_scrolls--;
  return self->n_scrolls > 0;
}

static void
select_line (ElectorLogLines *self, guint i)
{
  GtkSingleSelection *selection = GTK_SINGLE_SELECTION (gtk_list_view_get_model (self->list));

  if (gtk_single_selection_get_selected (selection) == i)
    return;
  gtk_single_selection_set_selected (selection, i);
  if (self->n_scrolls == 0)
    gtk_widget_add_tick_callback (GTK_WIDGET (self), scroll_cb, NULL, NULL);
  self->n_scrolls = 2;
}

static void
elector_log_lines_update (ElectorView *view, ElectorSimulation *simulation)
{
  ElectorLogLines *self = ELECTOR_LOG_LINES (view);
  ElectorReplay *replay = ELECTOR_REPLAY (elector_run_get_observation (elector_simulation_get_run (simulation)));
  const ElectorBeat *beat = elector_simulation_get_beat (simulation);
  guint step = elector_simulation_get_step (simulation);

  if (self->replay != replay)
    show_replay (self, replay);
  if (replay != NULL)
    select_line (self, elector_replay_find_source (replay, step != 0 ? step : beat != NULL ? beat->position : 0));
}

static void
elector_log_lines_dispose (GObject *object)
{
  g_clear_object (&ELECTOR_LOG_LINES (object)->replay);
  G_OBJECT_CLASS (elector_log_lines_parent_class)->dispose (object);
}

static void
elector_log_lines_class_init (ElectorLogLinesClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = elector_log_lines_dispose;
  ELECTOR_VIEW_CLASS (klass)->update = elector_log_lines_update;
  elector_view_class_set_template (klass, "/org/elector/Elector/elector-log-lines.ui");
  ELECTOR_BIND_CHILDREN (widget_class, ElectorLogLines, list);
  ELECTOR_BIND_CALLBACKS (widget_class, activate_cb, bind_cb, setup_cb);
}
