/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "code-view-private.h"

#include "run/source-notes.h"
#include "script/host/spare.h"
#include "ui/widgets/compat.h"
#include "ui/widgets/template.h"

/* The shipped listings have at most so many characters on a line. */
#define COLUMNS 52
#define WRITING_COLUMNS 72

G_DEFINE_FINAL_TYPE (ElectorCodeView, elector_code_view, ELECTOR_TYPE_VIEW)

/* The text does not scroll to an error while the user types, so it does when that ends. */
static void
typing_cb (ElectorCodeView *self)
{
  if (self->hides_error && !elector_code_text_get_typing (elector_code_view_get_text (self))
      && elector_code_view_is_error_hidden (self))
    elector_code_view_go_to_error (self);
  if (self->buffer != NULL)
    elector_code_view_keep_explained (self);
  if (self->edit != NULL)
    gtk_toggle_button_set_active (self->edit, elector_code_text_get_typing (elector_code_view_get_text (self)));
  elector_code_view_update_hint (self);
}

/* An edit is likely once the text has the focus, and its replay should not wait for Python to start. */
static void
focus_cb (ElectorCodeView *self)
{
  if (elector_code_view_can_edit (self))
    elector_child_prepare_python ();
}

/* --- Buffers. Each draft has its own, with its typing history. Listings share one. --- */

static void text_changed_cb (ElectorCodeView *self);

/* draft may be NULL. Borrowed. */
static ElectorCodeBuffer *
ensure_buffer (ElectorCodeView *self, ElectorDraft *draft)
{
  ElectorCodeBuffer *buffer = g_hash_table_lookup (self->buffers, draft);

  if (buffer != NULL)
    return buffer;
  buffer = elector_code_buffer_new ();
  g_hash_table_insert (self->buffers, draft != NULL ? g_object_ref (draft) : NULL, buffer);
  g_signal_connect_object (buffer, "changed", G_CALLBACK (text_changed_cb), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (buffer, "notify::cursor-position", G_CALLBACK (elector_code_view_select_cursor_line), self,
                           G_CONNECT_SWAPPED);
  return buffer;
}

static void
unref_draft (gpointer draft)
{
  if (draft != NULL)
    g_object_unref (draft);
}

/* The first key in a listing begins a draft, which takes over the buffer. */
static void
edited_cb (ElectorCodeView *self)
{
  ElectorDraft *draft = elector_editor_get_draft (self->editor);

  if (self->buffer == g_hash_table_lookup (self->buffers, NULL) && g_hash_table_steal (self->buffers, NULL))
    g_hash_table_insert (self->buffers, g_object_ref (draft), self->buffer);
}

/* --- The text --- */

/* Whether draft, or else the listing of the protocol, is another version of the text that is shown. */
static gboolean
is_related (ElectorCodeView *self, ElectorDraft *draft, const ElectorProtocol *before)
{
  if (draft != NULL && self->draft != NULL)
    return draft == self->draft;
  if (draft != NULL)
    return elector_draft_get_origin (draft, NULL) == before && before != NULL;
  return self->draft != NULL && elector_draft_get_origin (self->draft, NULL) == self->protocol
         && self->protocol != NULL;
}

/* Another version of the same text keeps the scroll position, and a draft returns to its cursor. */
static void
put_text (ElectorCodeView *self, const char *text, ElectorDraft *draft, gboolean is_version, gboolean is_python)
{
  ElectorCodeText *view = elector_code_view_get_text (self);
  gboolean has_history = draft != NULL && g_hash_table_contains (self->buffers, draft);
  ElectorCodeBuffer *buffer = ensure_buffer (self, draft);
  g_autofree char *shown = elector_code_buffer_dup_text (buffer);
  gboolean is_other = buffer != self->buffer, differs = !g_str_equal (text, shown);
  gboolean is_patch = has_history && !is_other;
  int middle = 0;

  if (!is_other && !differs)
    return;
  middle = elector_code_text_get_reading_line (view);
  self->is_loading = TRUE;
  self->buffer = buffer;
  elector_code_buffer_set_listing (buffer, NULL);
  elector_code_text_set_error (view, -1, NULL, NULL);
  /* Scroll while the old text is still there. GTK has not measured the lines of a new text, so a scroll would anchor
   * the view at the last line. If that text is too short to scroll, nothing would ever bring the other lines back. */
  if (!is_patch)
    gtk_adjustment_set_value (gtk_scrollable_get_vadjustment (GTK_SCROLLABLE (view)), 0);
  elector_code_text_set_buffer (view, buffer);
  if (!has_history)
    elector_code_buffer_load (buffer, text, is_python);
  else if (differs)
    elector_code_buffer_patch (buffer, text);
  self->is_loading = FALSE;
  if (is_patch)
    return;
  elector_code_text_set_typing (view, FALSE);
  if (is_version || has_history)
    elector_code_text_reveal_line (view, is_version ? middle : elector_code_text_get_cursor_line (view));
  else
    self->is_at_top = self->follows = TRUE;
}

/* Says below each constant that the run overrides which value the run has. */
static void
update_overrides (ElectorCodeView *self)
{
  ElectorSimulation *simulation = elector_view_get_simulation (self);
  g_autofree char *text = elector_code_buffer_dup_text (self->buffer);
  g_auto (GStrv) lines = g_strsplit (text, "\n", -1);
  g_autoptr (GPtrArray) remarks = g_ptr_array_new_with_free_func (g_free);

  for (guint i = 0; simulation != NULL && self->language == ELECTOR_LISTING_PYTHON && lines[i] != NULL; i++)
    g_ptr_array_add (remarks,
                     elector_source_notes_describe_override (
                         lines[i], elector_scenario_get_config (elector_simulation_get_scenario (simulation))));
  elector_code_text_set_remarks (elector_code_view_get_text (self), remarks);
}

/* Shows the draft, or else the listing of the algorithm on the stage. The buffer has a listing only while the stage
 * runs exactly its text. */
static void
show_text (ElectorCodeView *self)
{
  ElectorSimulation *simulation = elector_view_get_simulation (self);
  const ElectorConfig none = { 0 };
  const ElectorConfig *config = simulation != NULL ? elector_simulation_get_state (simulation)->config : &none;
  ElectorDraft *draft = self->editor != NULL && simulation != NULL ? elector_editor_get_draft (self->editor) : NULL;
  const ElectorProtocol *before = self->protocol;
  gboolean was_python = self->language == ELECTOR_LISTING_PYTHON, is_python;
  guint first = 1, last = 0;
  const char *text = NULL;
  g_autoptr (ElectorListing) listing = NULL;

  if (simulation != NULL && self->editor != NULL)
    elector_trial_view_follow_context (self->trial, elector_simulation_get_context (simulation));
  text = draft == NULL ? elector_trial_view_get_shown (self->trial, &first, &last) : NULL;
  self->protocol = config->protocol;
  self->rules = config->rules;
  is_python = !self->wants_c || draft != NULL || (self->protocol != NULL && self->protocol->script != NULL);
  self->language = is_python ? ELECTOR_LISTING_PYTHON : ELECTOR_LISTING_C;
  if (self->protocol != NULL && (draft == NULL || elector_editor_is_running_text (self->editor)))
    listing = elector_listing_new (self->protocol, self->language, self->rules);
  if (text == NULL)
    {
      elector_trial_view_close (self->trial);
      text = draft != NULL ? elector_draft_get_text (draft) : listing != NULL ? elector_listing_get_text (listing) : "";
    }
  put_text (self, text, draft, was_python && is_python && is_related (self, draft, before),
            draft != NULL || (listing != NULL && !g_str_has_suffix (elector_listing_get_name (listing), ".c")));
  elector_code_buffer_set_listing (self->buffer, listing);
  elector_code_buffer_strike (self->buffer, first - 1, last + 1 - first);
  self->trial_line = elector_trial_view_find_line (self->trial);
  if (self->trial_line > 0)
    self->follows = FALSE;
  if (draft == NULL)
    elector_code_text_set_typing (elector_code_view_get_text (self), FALSE);
  if (draft != NULL && draft != self->draft)
    self->wants_step = FALSE;
  g_set_object (&self->draft, draft);
  g_array_set_size (self->lights, 0);
  elector_code_view_update_marks (self);
  update_overrides (self);
  elector_code_view_update_bar (self);
  elector_code_view_show_pane (self, FALSE);
  self->status_line = -1;
  elector_code_view_keep_explained (self);
  self->told = FALSE;
  elector_view_queue_update (self);
  elector_code_view_queue_warnings (self);
}

/* What was known about the lines no longer holds. */
static void
text_changed_cb (ElectorCodeView *self)
{
  g_autofree char *text = NULL;

  if (self->is_loading || self->editor == NULL)
    return;
  text = elector_code_buffer_dup_text (self->buffer);
  elector_code_buffer_set_listing (self->buffer, NULL);
  g_array_set_size (self->lights, 0);
  elector_code_text_set_error (elector_code_view_get_text (self), -1, NULL, NULL);
  elector_code_text_set_typing (elector_code_view_get_text (self), TRUE);
  elector_trial_view_close (self->trial);
  elector_code_view_show_pane (self, FALSE);
  self->is_at_top = FALSE;
  self->follows = TRUE; /* once the typing has ended */
  elector_editor_set_text (self->editor, text);
  update_overrides (self);
  elector_code_text_reveal_cursor (elector_code_view_get_text (self));
  elector_code_view_queue_warnings (self);
  elector_child_prepare_python ();
}

static void
editor_changed_cb (ElectorCodeView *self)
{
  if (elector_view_get_simulation (self) == NULL)
    return;
  g_set_object (&self->draft, elector_editor_get_draft (self->editor));
  if (elector_code_view_get_listing (self) == NULL && elector_editor_is_running_text (self->editor))
    show_text (self);
  elector_code_view_update_marks (self);
  elector_code_view_update_bar (self);
  if (elector_code_view_is_typing (self) && !elector_editor_is_busy (self->editor))
    elector_child_prepare_python ();
  self->told &= elector_code_view_get_listing (self) != NULL;
  elector_view_queue_update (self);
}

/* Goes to the same step in the other language. */
void
elector_code_view_show_c (ElectorCodeView *self, gboolean shows)
{
  int line, step = -1;

  if (self->wants_c == shows)
    return;
  self->wants_c = shows;
  g_object_notify (G_OBJECT (self), "shows-c");
  if (elector_code_view_get_listing (self) == NULL)
    return;
  line = elector_code_buffer_get_selected (self->buffer);
  if (line >= 0)
    step = elector_listing_get_step (elector_code_view_get_listing (self), (guint) line);
  show_text (self);
  elector_code_view_select_line (self, elector_code_buffer_find_step (self->buffer, step));
}

static void
scenario_changed_cb (ElectorCodeView *self)
{
  ElectorSimulation *simulation = elector_view_get_simulation (self);
  const ElectorConfig none = { 0 }, *config = &none;

  if (simulation != NULL)
    config = elector_scenario_get_config (elector_simulation_get_scenario (simulation));
  elector_code_view_update_gutter (self, simulation != NULL ? elector_config_get_id (config, config->n_nodes) : 0);
  elector_completion_set_neighbors_only (self->completion,
                                         config->protocol != NULL && config->protocol->script != NULL
                                             && elector_config_has_rule (config, ELECTOR_SCRIPT_RULE_NEIGHBORS_ONLY));
  if (self->protocol != config->protocol || self->rules != config->rules)
    show_text (self);
  else
    elector_code_view_update_bar (self);
  update_overrides (self);
}

static void
playing_changed_cb (ElectorCodeView *self, GParamSpec *pspec, ElectorSimulation *simulation)
{
  guint first, last;

  if (elector_simulation_get_playing (simulation) && elector_trial_view_get_shown (self->trial, &first, &last) == NULL)
    self->follows = TRUE;
}

static void
elector_code_view_changed (ElectorView *view, ElectorSimulation *simulation)
{
  ElectorCodeView *self = ELECTOR_CODE_VIEW (view);

  self->step = 0;
  self->told = FALSE;
  elector_code_runs_clear (&self->runs);
  gtk_label_set_label (self->status_title, "");
  gtk_label_set_label (self->status, "");
  scenario_changed_cb (self);
  if (simulation == NULL)
    return;
  elector_code_view_watch_moves (self, simulation);
  g_signal_connect_object (simulation, "notify::scenario", G_CALLBACK (scenario_changed_cb), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (simulation, "notify::playing", G_CALLBACK (playing_changed_cb), self, G_CONNECT_SWAPPED);
}

/* The text gets another size when a trial's run comes onto the stage. The trial's line must stay in view. */
static void
page_size_cb (ElectorCodeView *self)
{
  self->trial_line = self->trial != NULL ? elector_trial_view_find_line (self->trial) : 0;
  if (self->trial_line > 0)
    elector_view_queue_update (self);
}

/* The text could not scroll while it was unmapped. A selected line stays in view. */
static void
map_cb (ElectorCodeView *self)
{
  self->told &= elector_code_buffer_get_selected (self->buffer) >= 0;
  elector_view_queue_update (self);
}

/* The search covers the whole program, so it leaves This Step. A lesson and a slide have no All Code. */
static gboolean
find_cb (GtkWidget *widget, GVariant *replaces, gpointer data)
{
  ElectorCodeView *self = ELECTOR_CODE_VIEW (widget);

  if (!gtk_widget_get_visible (self->bar))
    return FALSE;
  if (elector_code_view_shows_step (self))
    elector_code_view_show_step (self, FALSE);
  elector_find_bar_open (self->find_bar, g_variant_get_boolean (replaces));
  return TRUE;
}

/* Ctrl+F and Ctrl+H work wherever the focus is, while the code is in view. */
static void
init_find_bar (ElectorCodeView *self)
{
  GtkEventController *shortcuts = gtk_shortcut_controller_new ();

  gtk_shortcut_controller_set_scope (GTK_SHORTCUT_CONTROLLER (shortcuts), GTK_SHORTCUT_SCOPE_GLOBAL);
  for (int replaces = FALSE; replaces <= TRUE; replaces++)
    gtk_shortcut_controller_add_shortcut (
        GTK_SHORTCUT_CONTROLLER (shortcuts),
        gtk_shortcut_new_with_arguments (gtk_keyval_trigger_new (replaces ? GDK_KEY_h : GDK_KEY_f, GDK_CONTROL_MASK),
                                         gtk_callback_action_new (find_cb, NULL, NULL), "b", replaces));
  gtk_widget_add_controller (GTK_WIDGET (self), shortcuts);
  elector_find_bar_attach (self->find_bar, elector_code_view_get_text (self));
}

static void
elector_code_view_dispose (GObject *object)
{
  ElectorCodeView *self = ELECTOR_CODE_VIEW (object);

  if (self->editor != NULL)
    g_signal_handlers_disconnect_by_data (self->editor, self);
  g_clear_object (&self->editor);
  g_clear_object (&self->draft);
  g_clear_object (&self->probe);
  g_clear_handle_id (&self->warning_timer, g_source_remove);
  g_clear_handle_id (&self->speech_timer, g_source_remove);
  g_clear_pointer (&self->warnings, g_array_unref);
  elector_node_errors_clear (&self->errors);
  elector_view_set_simulation (self, NULL);
  G_OBJECT_CLASS (elector_code_view_parent_class)->dispose (object);
  self->buffer = NULL;
  g_clear_pointer (&self->buffers, g_hash_table_unref);
  g_clear_pointer (&self->lights, g_array_unref);
  g_clear_pointer (&self->marks, g_byte_array_unref);
}

/* "shows-c" is the only property. It gives the item of the context menu its check mark. */
static void
elector_code_view_get_property (GObject *object, guint id, GValue *value, GParamSpec *pspec)
{
  g_value_set_boolean (value, ELECTOR_CODE_VIEW (object)->wants_c);
}

static void
elector_code_view_set_property (GObject *object, guint id, const GValue *value, GParamSpec *pspec)
{
  elector_code_view_show_c (ELECTOR_CODE_VIEW (object), g_value_get_boolean (value));
}

static void
elector_code_view_class_init (ElectorCodeViewClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = elector_code_view_dispose;
  G_OBJECT_CLASS (klass)->get_property = elector_code_view_get_property;
  G_OBJECT_CLASS (klass)->set_property = elector_code_view_set_property;
  ELECTOR_VIEW_CLASS (klass)->update = elector_code_view_follow_run;
  ELECTOR_VIEW_CLASS (klass)->changed = elector_code_view_changed;

  g_signal_new ("needs-room-changed", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE,
                0);
  g_object_class_install_property (
      G_OBJECT_CLASS (klass), 1,
      g_param_spec_boolean ("shows-c", NULL, NULL, FALSE, G_PARAM_READWRITE | G_PARAM_EXPLICIT_NOTIFY));
  gtk_widget_class_install_property_action (widget_class, "code.show-c", "shows-c");
  ELECTOR_ENSURE_TYPES (ELECTOR_TYPE_BUGS_VIEW, ELECTOR_TYPE_CODE_TEXT, ELECTOR_TYPE_FIND_BAR, ELECTOR_TYPE_STEP_VIEW,
                        ELECTOR_TYPE_TRIAL_VIEW);
  elector_view_class_set_template (widget_class, "/org/elector/Elector/elector-code-view.ui");
  ELECTOR_BIND_CHILDREN (widget_class, ElectorCodeView, name, status_box, edit, scrolled, view, status_title,
                         status_code, status, pane, caption, heading, change, explanation, runs_box, last_run, outcome,
                         draft_tools, changes, notice, trial, hint, try_button, warning, status_row, find_bugs, bugs,
                         find_bar);
  ELECTOR_BIND_CHILDREN (widget_class, ElectorCodeView, bar, views, this_step, all_code, step_view, lines);
  ELECTOR_BIND_CALLBACKS (widget_class, typing_cb, focus_cb);
  elector_code_view_install_line_actions (widget_class);
  elector_code_view_install_step (widget_class);
}

static void
elector_code_view_init (ElectorCodeView *self)
{
  g_signal_connect (self, "map", G_CALLBACK (map_cb), NULL);
  self->follows = TRUE;
  self->status_line = -1;
  elector_code_runs_clear (&self->runs);
  self->lights = g_array_new (FALSE, FALSE, sizeof (ElectorCodeLight));
  self->marks = g_byte_array_new ();
  gtk_widget_init_template (GTK_WIDGET (self));
  self->buffers = g_hash_table_new_full (NULL, NULL, unref_draft, g_object_unref);
  self->buffer = ensure_buffer (self, NULL);
  elector_code_text_set_buffer (elector_code_view_get_text (self), self->buffer);
  init_find_bar (self);
  g_signal_connect_object (gtk_scrollable_get_vadjustment (GTK_SCROLLABLE (self->view)), "value-changed",
                           G_CALLBACK (elector_code_view_note_scroll), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (gtk_scrollable_get_vadjustment (GTK_SCROLLABLE (self->view)), "changed",
                           G_CALLBACK (elector_code_view_note_scroll), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (gtk_scrollable_get_vadjustment (GTK_SCROLLABLE (self->view)), "notify::page-size",
                           G_CALLBACK (page_size_cb), self, G_CONNECT_SWAPPED);
  gtk_widget_action_set_enabled (GTK_WIDGET (self), "code.deselect", FALSE);
  self->completion = elector_code_text_get_completion (elector_code_view_get_text (self));
  g_signal_connect_object (self->completion, "closed", G_CALLBACK (elector_view_queue_update), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (self->completion, "closed", G_CALLBACK (elector_code_view_queue_warnings), self,
                           G_CONNECT_SWAPPED);
  elector_code_view_init_gutter (self);
  elector_compat_own_source_view (self, self->view);
  elector_code_view_init_warnings (self);
  elector_code_view_init_step (self);
  elector_code_view_init_bar (self);
}

/* Folded, it shows only the line that runs and what that does. */
void
elector_code_view_set_folded (ElectorCodeView *self, gboolean folded)
{
  gtk_widget_set_visible (GTK_WIDGET (self->status_code), folded);
  elector_css_class_set (self->status_box, "folded", folded);
  elector_css_class_set (self->pane, "folded", folded);
  /* Without the listing, the explanation takes its room. */
  gtk_widget_set_vexpand (self->pane, folded);
  gtk_widget_set_vexpand (self->status_box, folded);
  elector_trial_view_close (self->trial);
  elector_code_view_update_bar (self);
}

/* Makes the Python text editable. editor must be that of the view's simulation. Call it once. */
void
elector_code_view_set_editor (ElectorCodeView *self, ElectorEditor *editor)
{
  self->editor = g_object_ref (editor);
  g_signal_connect_object (editor, "replaced", G_CALLBACK (show_text), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (editor, "edited", G_CALLBACK (edited_cb), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (editor, "changed", G_CALLBACK (editor_changed_cb), self, G_CONNECT_SWAPPED);
  elector_code_view_update_bar (self);
}

/* See elector_trial_view_set_slot(). */
void
elector_code_view_set_steps_slot (ElectorCodeView *self, AdwBin *slot)
{
  elector_trial_view_set_slot (self->trial, slot);
}

/* Gives the focus and all keys to the text. */
void
elector_code_view_start_typing (ElectorCodeView *self)
{
  elector_code_view_show_step (self, FALSE);
  elector_code_text_set_typing (elector_code_view_get_text (self), TRUE);
  gtk_widget_grab_focus (GTK_WIDGET (self->view));
}

/* Undoes or redoes typing, if the text can be edited and has the focus. */
gboolean
elector_code_view_undo (ElectorCodeView *self, gboolean redo)
{
  if (!elector_code_view_can_edit (self)
      || (!gtk_widget_is_focus (GTK_WIDGET (self->view)) && !elector_code_view_is_typing (self)))
    return FALSE;
  elector_code_view_start_typing (self);
  gtk_widget_activate_action (GTK_WIDGET (self->view), redo ? "text.redo" : "text.undo", NULL);
  return TRUE;
}

/* Makes the cards below the text low, so that the text has nearly all the height. */
void
elector_code_view_set_compact (ElectorCodeView *self, gboolean compact)
{
  if (self->is_compact == compact)
    return;
  self->is_compact = compact;
  self->told = FALSE;
  elector_css_class_set (self, "compact", compact);
  gtk_label_set_ellipsize (self->status, compact ? PANGO_ELLIPSIZE_END : PANGO_ELLIPSIZE_NONE);
  gtk_label_set_xalign (self->hint, compact ? 1 : 0);
  elector_widget_move (self->hint, compact ? self->status_row : GTK_BOX (self->status_box), NULL);
  elector_view_queue_update (self);
}

/* The width in which no line of a shipped listing wraps; or, while it is compact, few lines of the user's. */
int
elector_code_view_get_good_width (ElectorCodeView *self)
{
  return elector_code_text_measure_columns (elector_code_view_get_text (self),
                                            self->is_compact ? WRITING_COLUMNS : COLUMNS);
}

/* Whether the user works on the code, so that it should get all the height that can be spared. The signal
 * "needs-room-changed" reports a change. */
gboolean
elector_code_view_needs_room (ElectorCodeView *self)
{
  return self->needs_room;
}

/* On the very first screen, the choice of the view is left out. */
void
elector_code_view_set_simple (ElectorCodeView *self, gboolean simple)
{
  self->is_simple = simple;
  elector_code_view_update_bar (self);
}
