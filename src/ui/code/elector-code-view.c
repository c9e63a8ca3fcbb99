/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-code-view.h"

#include "base/units.h"
#include "run/code-lights.h"
#include "ui/widgets/helpers.h"
#include "ui/widgets/template.h"
#include "elector-code-buffer.h"

#include <glib/gi18n-lib.h>

/* Where a line is put that has to be scrolled into view: a third from the top, so that what follows it shows. */
#define SCROLL_ALIGN 0.33

/* An explanation has at most about so many characters: as many as always have room. */
#define STATUS_LENGTH 170

struct _ElectorCodeView
{
  ElectorView parent_instance;

  /* Template children */
  GtkLabel *name;
  GtkToggleButton *python;
  GtkWidget *scrolled;
  GtkTextView *view;
  GtkWidget *status_box;
  GtkLabel *status_title;
  GtkLabel *status_code; /* visible while the text is not; what else is hidden then is bound to it */
  GtkLabel *status;
  GtkWidget *pane; /* about the line that is selected */
  GtkLabel *caption;
  GtkLabel *heading;
  GtkLabel *change;
  GtkLabel *explanation;
  GtkWidget *runs_box;
  GtkLabel *last_run;

  GtkSourceGutterRendererText *nodes; /* who ran a line; borrowed from the view */

  /* Owned */
  ElectorCodeBuffer *buffer; /* the same for every text: the view may still have to do with lines of the last one */
  GArray *lights; /* of ElectorCodeLight */
  ElectorCodeRuns runs; /* of the step that the selected line stands for */

  /* State */
  const ElectorProtocol *protocol; /* whose text is shown, or NULL */
  guint32 rules;                   /* the switches that are on in it */
  guint idle;       /* until the lights are shown */
  guint step;       /* the position of the step that is told, or 0 */
  gboolean told;    /* it has been scrolled to, and explained */
  gboolean follows; /* the run, and not who reads a line */
  guint shown;      /* the run that last_run tells of */
};

G_DEFINE_FINAL_TYPE (ElectorCodeView, elector_code_view, ELECTOR_TYPE_VIEW)

static ElectorListing *
get_listing (ElectorCodeView *self)
{
  return elector_code_buffer_get_listing (self->buffer);
}

/* --- What a line does --- */

static void
show_last_run (ElectorCodeView *self)
{
  g_autofree char *text = NULL;

  if (self->runs.last == ELECTOR_NO_RECORD)
    text = g_strdup (_("It has not run yet."));
  else
    {
      const ElectorRecord *record = elector_trace_get_record (self->runs.trace, self->runs.last);
      const ElectorProtocol *protocol = elector_trace_get_config (self->runs.trace)->protocol;
      g_autofree char *time = elector_format_clock (record->time);
      g_autofree char *reason = elector_record_format_reason (record, protocol);

      /* Translators: a node's number, a time as in "0:02.310", and why the node ran the line, without a subject */
      text = g_strdup_printf (_("Last run by node %u at %s: %s."), record->node, time, reason);
    }
  gtk_label_set_label (self->last_run, text);
}

/* When the selected line ran, if it stands for a step. */
static void
update_runs (ElectorCodeView *self, ElectorSimulation *simulation)
{
  ElectorTrace *trace = elector_simulation_get_trace (simulation);
  int line = elector_code_buffer_get_selected (self->buffer);
  int step = line >= 0 ? elector_listing_get_step (get_listing (self), (guint) line) : -1;

  if (step < 0)
    return;
  if (trace != self->runs.trace || (guint) step != self->runs.step)
    self->shown = 0; /* a START record: no step */
  elector_code_runs_move (&self->runs, trace, (guint) step, elector_simulation_get_position (simulation));
  if (self->shown != self->runs.last)
    show_last_run (self);
  self->shown = self->runs.last;
  gtk_widget_action_set_enabled (GTK_WIDGET (self), "line.previous",
                                 elector_code_runs_find_previous (&self->runs) != ELECTOR_NO_RECORD);
  gtk_widget_action_set_enabled (GTK_WIDGET (self), "line.next", self->runs.next != ELECTOR_NO_RECORD);
}

/* To when the line ran before, or will run again. */
static void
go_cb (GtkWidget *widget, const char *action_name, GVariant *parameter)
{
  ElectorCodeView *self = ELECTOR_CODE_VIEW (widget);
  ElectorSimulation *simulation = elector_view_get_simulation (self);
  guint position;

  update_runs (self, simulation); /* the cursor may have moved since the last frame */
  position = g_str_equal (action_name, "line.next") ? self->runs.next : elector_code_runs_find_previous (&self->runs);
  if (position == ELECTOR_NO_RECORD)
    return;
  elector_simulation_seek (simulation, elector_trace_find_event_end (self->runs.trace, position));
}

static char *
get_source (ElectorListing *listing, int line)
{
  g_auto (GStrv) lines = g_strsplit (elector_listing_get_text (listing), "\n", line + 2);

  return g_strdup (g_strstrip (lines[line]));
}

static void
explain_line (ElectorCodeView *self, int line)
{
  ElectorListing *listing = get_listing (self);
  g_autofree char *source = get_source (listing, line);
  g_autofree char *explanation = elector_listing_explain (listing, (guint) line);
  g_autofree char *change = elector_listing_explain_change (listing, (guint) line);
  g_autofree char *caption = g_strdup_printf (_("Line %d"), line + 1);

  gtk_label_set_label (self->caption, caption);
  elector_label_tell (self->heading, source);
  elector_label_tell (self->change, change);
  gtk_label_set_label (self->explanation, explanation);
  gtk_widget_set_visible (self->runs_box, elector_listing_get_step (listing, (guint) line) >= 0
                                            && !gtk_widget_get_visible (GTK_WIDGET (self->status_code)));
}

/* --- What is lit --- */

/* The step that is told, or NULL. Borrowed. */
static const ElectorRecord *
get_step (ElectorCodeView *self)
{
  ElectorSimulation *simulation = elector_view_get_simulation (self);
  guint step = elector_simulation_get_step (simulation);

  return step > 0 ? elector_trace_get_record (elector_simulation_get_trace (simulation), step) : NULL;
}

/* The line of the step that get_step() returns, which must not be NULL. */
static int
find_step_line (ElectorCodeView *self)
{
  ElectorSimulation *simulation = elector_view_get_simulation (self);

  return elector_code_lights_find_line (get_listing (self), elector_simulation_get_trace (simulation),
                                        elector_simulation_get_step (simulation));
}

/* The line to look at: the selected one if it just ran, or else the one that is told. -1: none. */
static int
find_line_to_show (ElectorCodeView *self)
{
  int selected = elector_code_buffer_get_selected (self->buffer);
  const ElectorRecord *step = get_step (self);

  if (selected >= 0 && elector_code_lights_find (self->lights, (guint) selected) != NULL)
    return selected;
  return step != NULL ? find_step_line (self) : -1;
}

static gboolean
is_line_visible (ElectorCodeView *self, const GtkTextIter *iter)
{
  GdkRectangle visible;
  int y, height;

  gtk_text_view_get_visible_rect (self->view, &visible);
  gtk_text_view_get_line_yrange (self->view, iter, &y, &height);
  return y >= visible.y && y + height <= visible.y + visible.height;
}

/* To a mark and not to the place itself, which may not be measured yet. */
static void
scroll_to (ElectorCodeView *self, const GtkTextIter *iter)
{
  GtkTextBuffer *buffer = GTK_TEXT_BUFFER (self->buffer);

  gtk_text_buffer_move_mark_by_name (buffer, "running", iter);
  gtk_text_view_scroll_to_mark (self->view, gtk_text_buffer_get_mark (buffer, "running"), 0, TRUE, 0, SCROLL_ALIGN);
}

/* Scrolls only when it must: a text that stands still can be read. */
static void
scroll_to_line (ElectorCodeView *self)
{
  int line = find_line_to_show (self);
  GtkTextIter iter;

  if (line < 0 || !self->follows)
    return;
  gtk_text_buffer_get_iter_at_line (GTK_TEXT_BUFFER (self->buffer), &iter, line);
  if (!is_line_visible (self, &iter))
    scroll_to (self, &iter);
}

/* Why the line has run, and what it does. */
static void
update_status (ElectorCodeView *self)
{
  const ElectorRecord *step = get_step (self);
  int line = step != NULL ? find_step_line (self) : -1; /* The steps of a log replay have no line in the C source. */
  g_autofree char *title = NULL, *text = NULL, *code = NULL;

  if (line >= 0)
    {
      /* Translators: the number of a line, and that of a node */
      title = g_strdup_printf (_("Line %d · node %u ran it"), line + 1, step->node);
      code = get_source (get_listing (self), line);
      text = elector_listing_tell (get_listing (self), step, STATUS_LENGTH);
    }
  gtk_label_set_label (self->status_title, title != NULL ? title : _("No line of code"));
  gtk_label_set_label (self->status_code, code != NULL ? code : "");
  gtk_label_set_label (self->status,
                       text != NULL ? text : _("External event: no code runs."));
}

static gboolean
idle_cb (gpointer user_data)
{
  ElectorCodeView *self = user_data;
  ElectorSimulation *simulation = elector_view_get_simulation (self);
  guint step = elector_simulation_get_step (simulation);

  self->idle = 0;
  self->told &= self->step == step;
  self->step = step;
  elector_code_lights_collect (self->lights, get_listing (self), elector_simulation_get_trace (simulation),
                               elector_simulation_get_position (simulation), step);
  if (!gtk_widget_get_child_visible (self->scrolled))
    {
      gtk_widget_set_child_visible (self->scrolled, TRUE);
      gtk_widget_queue_draw (gtk_widget_get_parent (self->scrolled));
    }
  /* Before the lights: text that has not changed since it was measured is scrolled at once, any other when it is
   * painted, which is too late for the scrollbar. */
  if (!self->told)
    {
      scroll_to_line (self);
      update_status (self);
    }
  self->told = TRUE;
  if (elector_code_buffer_set_lights (self->buffer, self->lights))
    gtk_widget_queue_draw (GTK_WIDGET (self->nodes));
  return G_SOURCE_REMOVE;
}

/* The lights are shown when the text has been measured. GTK does that with another text after the frames, but at a
 * higher priority than this; one that was there before need not wait until frames leave time. */
static void
elector_code_view_update (ElectorView *view, ElectorSimulation *simulation)
{
  ElectorCodeView *self = ELECTOR_CODE_VIEW (view);
  gboolean is_measured = gtk_widget_get_child_visible (self->scrolled);

  update_runs (self, simulation);
  if (self->idle == 0)
    self->idle = g_idle_add_full (is_measured ? G_PRIORITY_HIGH_IDLE : G_PRIORITY_DEFAULT_IDLE, idle_cb, self, NULL);
}

/* --- What is selected --- */

/* The explanation of a line that was selected takes the place of that of the line that runs. */
static void
show_pane (ElectorCodeView *self, gboolean shown)
{
  gtk_widget_set_visible (self->pane, shown);
  gtk_widget_set_visible (self->status_box, !shown);
  gtk_widget_action_set_enabled (GTK_WIDGET (self), "code.deselect", shown);
}

static void
select_line (ElectorCodeView *self, int line)
{
  if (self->protocol == NULL || elector_code_buffer_get_selected (self->buffer) == line)
    return;
  elector_code_buffer_set_selected (self->buffer, line);
  gtk_widget_queue_draw (gtk_widget_get_parent (GTK_WIDGET (self->nodes)));
  if (line >= 0)
    explain_line (self, line);
  update_runs (self, elector_view_get_simulation (self));
  show_pane (self, line >= 0);
  /* Who reads a line does not want it to be scrolled away. Starting to play takes the run up again. */
  if (line >= 0 && elector_simulation_get_playing (elector_view_get_simulation (self)))
    self->follows = FALSE;
}

static void
deselect_cb (GtkWidget *widget, const char *action_name, GVariant *parameter)
{
  ElectorCodeView *self = ELECTOR_CODE_VIEW (widget);

  select_line (self, -1);
  self->follows = TRUE;
  scroll_to_line (self);
}

static void
pressed_cb (ElectorCodeView *self, int n_press, double x, double y)
{
  GtkTextIter iter;
  int buffer_x, buffer_y;

  gtk_text_view_window_to_buffer_coords (self->view, GTK_TEXT_WINDOW_WIDGET, (int) x, (int) y, &buffer_x, &buffer_y);
  gtk_text_view_get_line_at_y (self->view, &iter, buffer_y, NULL);
  select_line (self, gtk_text_iter_get_line (&iter));
}

/* Moving the cursor with the keys selects, too. */
static void
cursor_moved_cb (ElectorCodeView *self, GParamSpec *pspec, GtkTextBuffer *buffer)
{
  GtkTextIter iter;

  if (!gtk_widget_has_focus (GTK_WIDGET (self->view)))
    return;
  gtk_text_buffer_get_iter_at_mark (buffer, &iter, gtk_text_buffer_get_insert (buffer));
  select_line (self, gtk_text_iter_get_line (&iter));
}

/* --- What is shown --- */

/* A node on a dark ground if it ran the line last, and on a pale one otherwise: readable in any window. */
static char *
format_badge (guint node, gboolean strong)
{
  return g_strdup_printf ("<span size=\"smaller\" weight=\"bold\" background=\"%s\" color=\"%s\"> %u </span>",
                          strong ? "#1c71d8" : "#99c1f1", strong ? "white" : "#10294a", node);
}

static void
query_node_cb (ElectorCodeView *self, GObject *lines, guint line, GtkSourceGutterRendererText *renderer)
{
  const ElectorCodeLight *light = elector_code_lights_find (self->lights, line);
  g_autofree char *badge = light != NULL ? format_badge (light->node, light->strong) : g_strdup ("");

  gtk_source_gutter_renderer_text_set_markup (renderer, badge, -1);
}

/* The selected line; and, as editors mark what differs, a line that a rule switch has brought, and one before which
 * lines are gone. */
static void
query_change_cb (ElectorCodeView *self, GObject *lines, guint line, GtkSourceGutterRendererText *renderer)
{
  static const char *const signs[] = { [ELECTOR_LISTING_UNCHANGED] = "", [ELECTOR_LISTING_ADDED] = "+",
                                       [ELECTOR_LISTING_AFTER_REMOVED] = "−" };
  ElectorListing *listing = get_listing (self);
  const char *sign = listing != NULL ? signs[elector_listing_get_change (listing, line, NULL)] : "";

  gtk_source_gutter_renderer_text_set_text (
    renderer, elector_code_buffer_get_selected (self->buffer) == (int) line ? "▸" : sign, -1);
}

/* Adds a column beside the numbers of the lines. */
static GtkSourceGutterRendererText *
add_column (ElectorCodeView *self, GCallback query_cb)
{
  GtkSourceGutter *gutter = gtk_source_view_get_gutter (GTK_SOURCE_VIEW (self->view), GTK_TEXT_WINDOW_LEFT);
  GtkSourceGutterRenderer *column = gtk_source_gutter_renderer_text_new ();

  gtk_source_gutter_renderer_set_alignment_mode (column, GTK_SOURCE_GUTTER_RENDERER_ALIGNMENT_MODE_FIRST);
  gtk_source_gutter_renderer_set_xalign (column, 0.5f);
  gtk_source_gutter_renderer_set_yalign (column, 0.5f);
  g_signal_connect_object (column, "query-data", query_cb, self, G_CONNECT_SWAPPED);
  gtk_source_gutter_insert (gutter, column, 0);
  /* A click beside a line is meant for the line. GtkSourceView 5.6 also complains about a pointer in its gutter that is
   * below the last line. */
  gtk_widget_set_can_target (GTK_WIDGET (gutter), FALSE);
  return GTK_SOURCE_GUTTER_RENDERER_TEXT (column);
}

/* Of the column with the nodes. */
static void
update_width (ElectorCodeView *self, guint n_nodes)
{
  g_autofree char *widest = format_badge (n_nodes, TRUE);
  int badge;

  gtk_source_gutter_renderer_text_measure_markup (self->nodes, widest, &badge, NULL);
  gtk_widget_set_size_request (GTK_WIDGET (self->nodes), badge + 4, -1);
}

/* Text is measured when the main loop is idle or, if a frame comes first, while it is painted, and then the scrollbar
 * complains. So another text is hidden until the next update, before which it is measured; a change of the indents
 * makes sure that it is. */
static void
show_text (ElectorCodeView *self)
{
  ElectorListingLanguage language = gtk_toggle_button_get_active (self->python) ? ELECTOR_LISTING_PYTHON
                                                                                : ELECTOR_LISTING_C;
  g_autoptr (ElectorListing) listing = NULL;
  int digit;

  if (self->protocol != NULL)
    listing = elector_listing_new (self->protocol, language, self->rules);
  gtk_source_gutter_renderer_text_measure (self->nodes, "0", &digit, NULL);
  elector_code_buffer_set_char_width (self->buffer, digit);
  gtk_label_set_label (self->name, listing != NULL ? elector_listing_get_name (listing) : "");
  gtk_widget_set_child_visible (self->scrolled, FALSE);
  g_signal_handlers_block_by_func (self->buffer, cursor_moved_cb, self);
  elector_code_buffer_set_listing (self->buffer, listing);
  g_signal_handlers_unblock_by_func (self->buffer, cursor_moved_cb, self);
  g_array_set_size (self->lights, 0);
  show_pane (self, FALSE);
  self->told = FALSE;
  elector_view_queue_update (self);
}

/* Goes to the same step in the other language. */
static void
language_changed_cb (ElectorCodeView *self)
{
  int line, step = -1;

  if (self->protocol == NULL)
    return;
  line = elector_code_buffer_get_selected (self->buffer);
  if (line >= 0)
    step = elector_listing_get_step (get_listing (self), (guint) line);
  show_text (self);
  select_line (self, elector_code_buffer_find_step (self->buffer, step));
}

static void
scenario_changed_cb (ElectorCodeView *self)
{
  ElectorSimulation *simulation = elector_view_get_simulation (self);
  const ElectorConfig none = { 0 }, *config = &none;

  if (simulation != NULL)
    config = elector_scenario_get_config (elector_simulation_get_scenario (simulation));
  update_width (self, config->n_nodes);
  if (self->protocol == config->protocol && self->rules == config->rules)
    return;
  self->protocol = config->protocol;
  self->rules = config->rules;
  show_text (self);
}

static void
playing_changed_cb (ElectorCodeView *self, GParamSpec *pspec, ElectorSimulation *simulation)
{
  if (elector_simulation_get_playing (simulation))
    self->follows = TRUE;
}

static void
elector_code_view_changed (ElectorView *view, ElectorSimulation *simulation)
{
  ElectorCodeView *self = ELECTOR_CODE_VIEW (view);

  g_clear_handle_id (&self->idle, g_source_remove);
  self->step = 0;
  self->told = FALSE;
  elector_code_runs_clear (&self->runs);
  gtk_label_set_label (self->status_title, "");
  gtk_label_set_label (self->status, "");
  scenario_changed_cb (self);
  if (simulation == NULL)
    return;
  g_signal_connect_object (simulation, "notify::scenario", G_CALLBACK (scenario_changed_cb), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (simulation, "notify::playing", G_CALLBACK (playing_changed_cb), self, G_CONNECT_SWAPPED);
}

/* --- The class --- */

static void
unmap_cb (ElectorCodeView *self)
{
  g_clear_handle_id (&self->idle, g_source_remove);
}

static void
elector_code_view_dispose (GObject *object)
{
  ElectorCodeView *self = ELECTOR_CODE_VIEW (object);

  elector_view_set_simulation (self, NULL);
  /* GtkSourceView 5.6 never frees a view that has a gutter. It should not keep the text as well. */
  if (self->view != NULL)
    gtk_text_view_set_buffer (self->view, NULL);
  G_OBJECT_CLASS (elector_code_view_parent_class)->dispose (object);
  g_clear_object (&self->buffer);
  g_clear_pointer (&self->lights, g_array_unref);
}

static void
elector_code_view_class_init (ElectorCodeViewClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = elector_code_view_dispose;
  ELECTOR_VIEW_CLASS (klass)->update = elector_code_view_update;
  ELECTOR_VIEW_CLASS (klass)->changed = elector_code_view_changed;

  gtk_widget_class_install_action (widget_class, "code.deselect", NULL, deselect_cb);
  gtk_widget_class_install_action (widget_class, "line.previous", NULL, go_cb);
  gtk_widget_class_install_action (widget_class, "line.next", NULL, go_cb);
  gtk_widget_class_add_binding_action (widget_class, GDK_KEY_Escape, 0, "code.deselect", NULL);
  g_type_ensure (GTK_SOURCE_TYPE_VIEW);
  elector_view_class_set_template (widget_class, "/org/elector/Elector/elector-code-view.ui");
  ELECTOR_BIND_CHILDREN (widget_class, ElectorCodeView, name, status_box, python, scrolled, view, status_title,
                         status_code, status, pane, caption, heading, change, explanation, runs_box, last_run);
  ELECTOR_BIND_CALLBACKS (widget_class, language_changed_cb, pressed_cb, gtk_popover_popdown);
}

static void
create_buffer (ElectorCodeView *self)
{
  GtkTextIter start;

  self->buffer = elector_code_buffer_new ();
  gtk_text_buffer_get_start_iter (GTK_TEXT_BUFFER (self->buffer), &start);
  gtk_text_buffer_create_mark (GTK_TEXT_BUFFER (self->buffer), "running", &start, TRUE);
  gtk_text_view_set_buffer (self->view, GTK_TEXT_BUFFER (self->buffer));
  g_signal_connect_object (self->buffer, "notify::cursor-position", G_CALLBACK (cursor_moved_cb), self,
                           G_CONNECT_SWAPPED);
}

static void
elector_code_view_init (ElectorCodeView *self)
{
  g_signal_connect (self, "unmap", G_CALLBACK (unmap_cb), NULL);
  self->follows = TRUE;
  elector_code_runs_clear (&self->runs);
  self->lights = g_array_new (FALSE, FALSE, sizeof (ElectorCodeLight));
  gtk_widget_init_template (GTK_WIDGET (self));
  create_buffer (self);
  gtk_widget_action_set_enabled (GTK_WIDGET (self), "code.deselect", FALSE);
  add_column (self, G_CALLBACK (query_change_cb));
  self->nodes = add_column (self, G_CALLBACK (query_node_cb));
}

/* Selects the line of a labeled step, and shows it; NULL: no line. */
void
elector_code_view_select_label (ElectorCodeView *self, const char *label)
{
  GtkTextIter iter;
  int line = -1;

  if (self->protocol == NULL)
    return;
  if (label != NULL)
    line = elector_code_buffer_find_step (self->buffer, elector_protocol_find_step (self->protocol, label));
  select_line (self, line);
  if (line < 0)
    return;
  gtk_text_buffer_get_iter_at_line (GTK_TEXT_BUFFER (self->buffer), &iter, line);
  scroll_to (self, &iter);
}

/* Folded, it shows only the line that runs and what that does. */
void
elector_code_view_set_folded (ElectorCodeView *self, gboolean folded)
{
  gtk_widget_set_visible (GTK_WIDGET (self->status_code), folded);
  elector_css_class_set (self->status_box, "folded", folded);
  /* Without the listing, the explanation takes its room. */
  gtk_widget_set_vexpand (self->pane, folded);
  gtk_widget_set_vexpand (self->status_box, folded);
}
