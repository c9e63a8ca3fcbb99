/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-log-lines.h"

#include "diagnosis/losses.h"
#include "ui/widgets/template.h"

#include <glib/gi18n.h>

struct _ElectorLogLines
{
  ElectorView parent_instance;

  ElectorClusterLog *log; /* or NULL */
  const ElectorLogFile *file;   /* that is shown, borrowed from it */
  guint position;               /* of the record that is told */
  guint n_scrolls;              /* to come */

  /* Template children */
  GtkDropDown *files;
  GtkLabel *system;
  GtkListView *list;
  GtkLabel *place;
  GtkLabel *original;
};

ELECTOR_DEFINE_TEMPLATE_TYPE (ElectorLogLines, elector_log_lines, ELECTOR_TYPE_VIEW)

/* --- The list --- */

static void
bind_cb (ElectorLogLines *self, GtkListItem *item)
{
  guint i = gtk_list_item_get_position (item);
  const ElectorLogEvent *event = &g_array_index (self->file->events, ElectorLogEvent, i);
  GtkWidget *number = gtk_widget_get_first_child (gtk_list_item_get_child (item));
  g_autofree char *text = elector_cluster_log_load_text (self->log, self->file, event->offset);
  g_autofree char *line = g_strdup_printf ("%u", event->line);

  gtk_label_set_label (GTK_LABEL (number), line);
  gtk_label_set_label (GTK_LABEL (gtk_widget_get_next_sibling (number)), text);
}

static void
setup_cb (ElectorLogLines *self, GtkListItem *item)
{
  GtkWidget *row = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 8);
  GtkWidget *number = g_object_new (GTK_TYPE_LABEL, "width-chars", 4, "xalign", 1.0, "valign", GTK_ALIGN_START, NULL);
  GtkWidget *text = g_object_new (GTK_TYPE_LABEL, "xalign", 0.0, "wrap", TRUE, "wrap-mode", PANGO_WRAP_WORD_CHAR,
                                  "hexpand", TRUE, "lines", 3, "ellipsize", PANGO_ELLIPSIZE_END, NULL);

  gtk_widget_add_css_class (number, "dim-label");
  gtk_box_append (GTK_BOX (row), number);
  gtk_box_append (GTK_BOX (row), text);
  gtk_list_item_set_child (item, row);
}

/* Goes to the moment of which the line tells. */
static void
activate_cb (ElectorLogLines *self, guint i)
{
  ElectorSimulation *simulation = elector_view_get_simulation (self);
  const ElectorLogEvent *event = &g_array_index (self->file->events, ElectorLogEvent, i);

  elector_simulation_seek_time (simulation, event->time - self->file->ahead - self->log->start);
}

/* --- What is shown --- */

static void
show_file (ElectorLogLines *self, const ElectorLogFile *file)
{
  g_autoptr (GtkStringList) places = gtk_string_list_new (NULL);

  if (self->file == file)
    return;
  self->file = file;
  for (guint i = 0; i < file->events->len; i++)
    gtk_string_list_append (places, ""); /* what stands in the file is read when somebody looks */
  gtk_single_selection_set_model (GTK_SINGLE_SELECTION (gtk_list_view_get_model (self->list)), G_LIST_MODEL (places));
}

static void
choose_cb (ElectorLogLines *self)
{
  guint i = gtk_drop_down_get_selected (self->files);

  if (self->log != NULL && i != GTK_INVALID_LIST_POSITION)
    show_file (self, self->log->files->pdata[i]);
}

static void
show_log (ElectorLogLines *self, ElectorClusterLog *log)
{
  GPtrArray *files = log->files;
  g_autoptr (GtkStringList) names = gtk_string_list_new (NULL);
  g_autofree char *system = NULL;

  g_set_object (&self->log, log);
  self->file = NULL;
  self->position = G_MAXUINT;
  for (guint i = 0; i < files->len; i++)
    gtk_string_list_append (names, ((const ElectorLogFile *) files->pdata[i])->name);
  gtk_drop_down_set_model (self->files, G_LIST_MODEL (names));
  /* Translators: a system such as etcd, and how many logs of it are open */
  system = g_strdup_printf (ngettext ("%s · %u log", "%s · %u logs", files->len),
                            log->format->name, files->len);
  gtk_label_set_label (self->system, system);
  choose_cb (self);
}

/* In two frames: a list that has just got its rows knows no places in the first one. */
static gboolean
scroll_cb (GtkWidget *widget, GdkFrameClock *clock, gpointer user_data)
{
  ElectorLogLines *self = ELECTOR_LOG_LINES (widget);
  GtkSelectionModel *model = gtk_list_view_get_model (self->list);

  gtk_widget_activate_action (GTK_WIDGET (self->list), "list.scroll-to-item", "u",
                              gtk_single_selection_get_selected (GTK_SINGLE_SELECTION (model)));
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

/* Shows the line that the record at a position tells of. */
static void
show_line (ElectorLogLines *self, guint position)
{
  const ElectorLogFile *file;
  const ElectorLogEvent *event = elector_cluster_log_find_line (self->log, position, &file);
  g_autofree char *place = NULL, *original = NULL;
  gboolean is_crash;
  guint i;

  if (event == NULL)
    return;
  g_ptr_array_find (self->log->files, file, &i);
  gtk_drop_down_set_selected (self->files, i);
  show_file (self, file);
  select_line (self, (guint) (event - &g_array_index (file->events, ElectorLogEvent, 0)));
  if (position == self->position)
    return;
  self->position = position;
  is_crash = elector_trace_get_record (self->log->trace, position)->kind == ELECTOR_RECORD_CRASH;
  /* Translators: a file, and a line in it */
  place = g_strdup_printf (is_crash && event->kind == ELECTOR_LOG_START ? _("%s, silent until line %u")
                                                                        : _("%s, line %u"), file->name, event->line);
  original = elector_log_file_load_line (file, event->offset);
  gtk_label_set_label (self->place, place);
  gtk_label_set_label (self->original, original != NULL ? original : "");
}

/* What decided, when one looks at the moment in which the leader was lost. Otherwise 0. */
static guint
find_loss (ElectorLogLines *self, ElectorTime time)
{
  for (guint i = 0; i < elector_losses_get (self->log)->len; i++)
    {
      const ElectorLoss *loss = &g_array_index (elector_losses_get (self->log), ElectorLoss, i);

      if (elector_loss_get_moment (loss, self->log->trace) == time)
        return loss->position;
    }
  return 0;
}

static void
elector_log_lines_update (ElectorView *view, ElectorSimulation *simulation)
{
  ElectorLogLines *self = ELECTOR_LOG_LINES (view);
  ElectorRecording *source = elector_run_get_recording (elector_simulation_get_run (simulation));
  const ElectorBeat *beat = elector_simulation_get_beat (simulation);
  guint step = elector_simulation_get_step (simulation), loss;

  if (source == NULL)
    return;
  if (self->log != ELECTOR_CLUSTER_LOG (source))
    show_log (self, ELECTOR_CLUSTER_LOG (source));
  loss = find_loss (self, elector_simulation_get_time (simulation));
  if (loss != 0)
    show_line (self, loss);
  else if (beat != NULL)
    show_line (self, step != 0 ? step : beat->position);
}

static void
elector_log_lines_dispose (GObject *object)
{
  g_clear_object (&ELECTOR_LOG_LINES (object)->log);
  G_OBJECT_CLASS (elector_log_lines_parent_class)->dispose (object);
}

static void
elector_log_lines_class_init (ElectorLogLinesClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = elector_log_lines_dispose;
  ELECTOR_VIEW_CLASS (klass)->update = elector_log_lines_update;
  elector_view_class_set_template (klass, "/org/elector/Elector/elector-log-lines.ui");
  ELECTOR_BIND_CHILDREN (widget_class, ElectorLogLines, files, system, list, place, original);
  ELECTOR_BIND_CALLBACKS (widget_class, activate_cb, bind_cb, choose_cb, setup_cb);
}
