/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The card of the selected line: what it does, when it ran, and trying the program without it. */

#include "code-view-private.h"
#include "ui/widgets/speech.h"

#include "base/text-template.h"
#include "mutation/line-trial.h"
#include "run/source-notes.h"
#include "ui/widgets/template.h"

#include <glib/gi18n-lib.h>

/* Debounce delay for speech, so that a held arrow key does not queue the explanation of every line. */
#define SPEECH_MSEC 250
#include <string.h>

/* Call it when a part is hidden. GTK would pass its focus to the handle of the panel, which the arrow keys move. */
static void
rescue_focus (ElectorCodeView *self, gpointer part)
{
  GtkRoot *root = gtk_widget_get_root (GTK_WIDGET (self));
  GtkWidget *focus = root != NULL ? gtk_root_get_focus (root) : NULL;
  GtkWidget *heir = elector_code_view_shows_step (self) ? GTK_WIDGET (self->this_step) : GTK_WIDGET (self->view);

  if (focus != NULL && gtk_widget_is_ancestor (focus, part) && gtk_widget_is_visible (heir))
    gtk_widget_grab_focus (heir);
}

void
elector_code_view_set_part_visible (ElectorCodeView *self, GtkWidget *part, gboolean visible)
{
  if (!visible)
    rescue_focus (self, part);
  gtk_widget_set_visible (part, visible);
}

static void
show_last_run (ElectorCodeView *self)
{
  g_autofree char *text = NULL;

  if (self->runs.last == ELECTOR_NO_RECORD)
    text = g_strdup (_ ("It has not run yet."));
  else
    {
      const ElectorRecord *record = elector_trace_get_record (self->runs.trace, self->runs.last);
      const ElectorConfig *config = elector_trace_get_config (self->runs.trace);
      g_autofree char *time = elector_config_format_seconds (config, record->time);
      g_autofree char *reason = elector_config_format_reason (config, record);
      guint id = elector_config_get_id (config, record->node);

      if (config->protocol->source != NULL) /* A program's reason only repeats the line or its comment. */
        text = g_strdup_printf (_ ("Last run by node %u at %s."), id, time);
      else
        /* Translators: a node's number, a time as in "2.310 s", and why the node ran the line, without a subject */
        text = g_strdup_printf (_ ("Last run by node %u at %s: %s."), id, time, reason);
    }
  gtk_label_set_label (self->last_run, text);
}

/* When the selected line ran, if it stands for a step. */
void
elector_code_view_update_runs (ElectorCodeView *self, ElectorSimulation *simulation)
{
  ElectorTrace *trace = elector_simulation_get_trace (simulation);
  int line = elector_code_buffer_get_selected (self->buffer);
  int step = line >= 0 ? elector_listing_get_step (elector_code_view_get_listing (self), (guint) line) : -1;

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

  elector_code_view_update_runs (self, simulation); /* the cursor may have moved since the last frame */
  position = g_str_equal (action_name, "line.next") ? self->runs.next : elector_code_runs_find_previous (&self->runs);
  if (position == ELECTOR_NO_RECORD)
    return;
  self->is_seeking_line = TRUE;
  elector_simulation_seek (simulation, elector_trace_find_event_end (self->runs.trace, position));
  self->is_seeking_line = FALSE;
  self->position = elector_simulation_get_position (simulation);
}

/* Whether a line of the program on the stage, counted from 0, can be left out. */
static gboolean
can_try_without (ElectorCodeView *self, int line, GError **error)
{
  return elector_line_trial_check (elector_simulation_get_scenario (elector_view_get_simulation (self)),
                                   (guint) line + 1, NULL, NULL, error);
}

/* What the selected line did in the event that This Step shows. */
void
elector_code_view_update_outcome (ElectorCodeView *self)
{
  const ElectorStepRow *row = elector_step_view_get_selected (self->step_view);
  g_autofree char *text = row != NULL && elector_code_view_shows_step (self) ? elector_step_row_describe (row) : NULL;

  elector_label_tell (self->outcome, text);
}

static void
explain_line (ElectorCodeView *self, int line)
{
  ElectorListing *listing = elector_code_view_get_listing (self);
  g_autofree char *source = elector_listing_quote_line (listing, line);
  g_auto (GStrv) lines = g_strsplit (elector_listing_get_text (listing), "\n", -1);
  const char *text = (guint) line < g_strv_length (lines) ? lines[line] : "";
  g_autofree char *note = elector_listing_explain (listing, (guint) line);
  g_autofree char *override = elector_source_notes_describe_override (
      text, elector_simulation_get_state (elector_view_get_simulation (self))->config);
  g_autofree char *sentence = override != NULL ? elector_text_capitalize (override) : NULL;
  g_autofree char *explanation = sentence != NULL ? g_strconcat (sentence, ". ", note, NULL) : g_strdup (note);
  g_autofree char *change = elector_listing_explain_change (listing, (guint) line);
  g_autofree char *caption = g_strdup_printf (_ ("Line %d"), line + 1);

  gtk_label_set_label (self->caption, caption);
  elector_label_tell (self->heading, elector_code_view_is_folded (self) ? source : NULL);
  elector_code_view_update_outcome (self);
  elector_label_tell (self->change, change);
  gtk_label_set_label (self->explanation, explanation);
  gtk_widget_set_visible (self->try_button, elector_code_view_can_edit (self) && can_try_without (self, line, NULL));
  gtk_widget_set_visible (self->runs_box,
                          elector_listing_get_step (listing, (guint) line) >= 0 && !elector_code_view_is_folded (self));
}

/* The explanation of a line that was selected takes the place of that of the line that runs. */
void
elector_code_view_show_pane (ElectorCodeView *self, gboolean shown)
{
  gboolean tries = gtk_widget_get_visible (GTK_WIDGET (self->trial));
  gboolean lacks_room = !self->is_compact && gtk_widget_get_visible (GTK_WIDGET (self->bugs));
  gboolean has_status = !shown && !tries && !lacks_room && !gtk_widget_get_visible (GTK_WIDGET (self->notice));

  elector_code_view_set_part_visible (self, self->pane, shown && !tries && !(lacks_room && self->is_bug_line));
  gtk_widget_set_visible (self->status_box, has_status && !elector_code_view_shows_step (self));
  elector_step_view_set_shows_hint (self->step_view, has_status);
  gtk_widget_action_set_enabled (GTK_WIDGET (self), "code.deselect", shown);
}

void
elector_code_view_select_line (ElectorCodeView *self, int line)
{
  guint first, last;

  if (elector_code_view_get_listing (self) == NULL || elector_code_buffer_get_selected (self->buffer) == line
      || elector_trial_view_get_shown (self->trial, &first, &last) != NULL)
    return;
  if (line >= (int) elector_listing_get_n_lines (elector_code_view_get_listing (self)))
    line = -1;
  elector_trial_view_close (self->trial);
  elector_code_buffer_set_selected (self->buffer, line);
  elector_step_view_select_line (self->step_view, line);
  self->position = elector_simulation_get_position (elector_view_get_simulation (self));
  self->is_bug_line = FALSE;
  elector_code_view_redraw_gutter (self);
  if (line >= 0)
    explain_line (self, line);
  elector_code_view_update_runs (self, elector_view_get_simulation (self));
  elector_code_view_show_pane (self, line >= 0);
  elector_code_view_keep_explained (self);
  /* Who reads a line does not want it to be scrolled away. Starting to play takes the run up again. */
  if (line >= 0 && elector_simulation_get_playing (elector_view_get_simulation (self)))
    self->follows = FALSE;
}

static void
deselect_cb (GtkWidget *widget, const char *action_name, GVariant *parameter)
{
  ElectorCodeView *self = ELECTOR_CODE_VIEW (widget);

  elector_code_view_select_line (self, -1);
  self->follows = TRUE;
  elector_code_view_scroll_to_line (self);
}

static void
pressed_cb (ElectorCodeView *self, int n_press, double x, double y, GtkGesture *click)
{
  GtkTextIter iter;
  int buffer_x, buffer_y;

  gtk_text_view_window_to_buffer_coords (self->view, GTK_TEXT_WINDOW_WIDGET, (int) x, (int) y, &buffer_x, &buffer_y);
  gtk_text_view_get_line_at_y (self->view, &iter, buffer_y, NULL);
  elector_code_view_select_line (self, gtk_text_iter_get_line (&iter));
  /* A shipped listing is read far more often than edited, and Space must keep controlling the run. */
  if (self->draft != NULL || self->is_compact)
    elector_code_text_set_typing (elector_code_view_get_text (self), TRUE);
  elector_code_text_reveal_cursor (elector_code_view_get_text (self));
}

static void
speak_cb (gpointer user_data)
{
  ElectorCodeView *self = user_data;

  self->speech_timer = 0;
  if (!gtk_widget_get_mapped (self->pane)
      || (!gtk_widget_is_focus (GTK_WIDGET (self->view))
          && gtk_widget_get_focus_child (GTK_WIDGET (self->step_view)) == NULL))
    return;
  if (gtk_widget_get_visible (GTK_WIDGET (self->outcome)))
    elector_speech_say (self, gtk_label_get_text (self->outcome));
  if (gtk_widget_get_visible (GTK_WIDGET (self->change)))
    elector_speech_say (self, gtk_label_get_text (self->change));
  elector_speech_say (self, gtk_label_get_text (self->explanation));
}

/* Has the explanation of the selected line spoken, unless the user is typing. */
void
elector_code_view_queue_speech (ElectorCodeView *self)
{
  g_clear_handle_id (&self->speech_timer, g_source_remove);
  if (!elector_code_view_is_typing (self))
    self->speech_timer = g_timeout_add_once (SPEECH_MSEC, speak_cb, self);
}

/* Moving the cursor with the keys selects, too. */
void
elector_code_view_select_cursor_line (ElectorCodeView *self, GParamSpec *pspec, GtkTextBuffer *buffer)
{
  GtkTextIter iter;

  if (!gtk_widget_has_focus (GTK_WIDGET (self->view)) || self->is_loading
      || (elector_code_view_is_typing (self) && elector_code_buffer_get_selected (self->buffer) < 0))
    return;
  gtk_text_buffer_get_iter_at_mark (buffer, &iter, gtk_text_buffer_get_insert (buffer));
  if (gtk_text_iter_get_line (&iter) == elector_code_buffer_get_selected (self->buffer))
    return;
  elector_code_view_select_line (self, gtk_text_iter_get_line (&iter));
  elector_code_view_queue_speech (self);
}

static void
try_without_cb (GtkWidget *widget, const char *action_name, GVariant *parameter)
{
  ElectorCodeView *self = ELECTOR_CODE_VIEW (widget);
  GtkTextBuffer *buffer = GTK_TEXT_BUFFER (self->buffer);
  int line = elector_code_buffer_get_selected (self->buffer);
  g_autoptr (GError) error = NULL;
  GtkTextIter cursor;

  gtk_text_buffer_get_iter_at_mark (buffer, &cursor, gtk_text_buffer_get_insert (buffer));
  line = line >= 0 ? line : gtk_text_iter_get_line (&cursor);
  if (!can_try_without (self, line, &error))
    {
      gtk_widget_activate_action (widget, "win.tell", "s", error->message);
      return;
    }
  elector_code_view_select_line (self, line);
  elector_trial_view_start (self->trial, (guint) line + 1);
}

static void
select_and_reveal (ElectorCodeView *self, int line)
{
  elector_code_view_select_line (self, line);
  if (line >= 0)
    elector_code_text_reveal_line (elector_code_view_get_text (self), line);
}

/* The view first follows the run to the step, which would otherwise end the selection. */
static void
bug_shown_cb (ElectorCodeView *self, guint line)
{
  elector_code_view_select_line (self, -1);
  self->follows = TRUE;
  self->is_at_top = self->told = FALSE;
  elector_code_view_show_step (self, TRUE);
  elector_view_update (self);
  select_and_reveal (self, (int) line - 1);
  self->is_bug_line = TRUE;
  elector_code_view_refit_step (self);
}

static void
trial_cb (ElectorCodeView *self)
{
  if (self->buffer == NULL)
    return; /* The template is being built. */
  if (!gtk_widget_get_visible (GTK_WIDGET (self->trial)))
    rescue_focus (self, self->trial);
  if (!gtk_widget_get_visible (GTK_WIDGET (self->bugs)))
    rescue_focus (self, self->bugs);
  elector_code_view_show_pane (self, elector_code_buffer_get_selected (self->buffer) >= 0);
  elector_code_view_update_room (self);
}

void
elector_code_view_install_line_actions (GtkWidgetClass *klass)
{
  gtk_widget_class_install_action (klass, "code.deselect", NULL, deselect_cb);
  gtk_widget_class_install_action (klass, "code.try-without", NULL, try_without_cb);
  gtk_widget_class_install_action (klass, "line.previous", NULL, go_cb);
  gtk_widget_class_install_action (klass, "line.next", NULL, go_cb);
  gtk_widget_class_add_binding_action (klass, GDK_KEY_Escape, 0, "code.deselect", NULL);
  ELECTOR_BIND_CALLBACKS (klass, pressed_cb, trial_cb, bug_shown_cb);
}

/* Selects the line of a labeled step, and shows it; NULL: no line. */
void
elector_code_view_select_label (ElectorCodeView *self, const char *label)
{
  int line = -1;

  if (self->protocol == NULL)
    return;
  if (label != NULL)
    line = elector_code_buffer_find_step (self->buffer, elector_protocol_find_step (self->protocol, label));
  select_and_reveal (self, line);
}

/* Explains a line of the Python listing. */
void
elector_code_view_show_line (ElectorCodeView *self, int line)
{
  elector_code_view_show_step (self, FALSE);
  elector_code_view_show_c (self, FALSE);
  elector_view_update (self);
  select_and_reveal (self, line);
}
