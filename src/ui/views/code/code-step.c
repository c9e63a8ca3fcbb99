/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Chooses between This Step and All Code, and gives both the lines that the current event ran.
 *
 * The view begins as All Code. It switches to This Step when the user steps, clicks an event, or pauses during an
 * election. Once the user has pressed the button of a view, that view stays. While the user edits code, only Show It
 * and its steps switch to This Step. */

#include "code-view-private.h"

#include "run/step-text.h"
#include "script/script-error.h"
#include "ui/widgets/speech.h"
#include "ui/widgets/template.h"

#include <glib/gi18n-lib.h>

/* It holds "step" or "all" once the user has chosen a view, and "" before. */
#define VIEW_KEY "code-view"

static gboolean
has_chosen (const char *view)
{
  g_autofree char *chosen = g_settings_get_string (elector_settings_get (), VIEW_KEY);

  return g_str_equal (chosen, view);
}

/* A lesson shows only one line, and a trial shows the text with its change. */
static gboolean
offers_step (ElectorCodeView *self)
{
  ElectorSimulation *simulation = elector_view_get_simulation (self);
  guint first = 0, last = 0;

  return simulation != NULL && !elector_code_view_is_folded (self)
         && elector_trial_view_get_shown (self->trial, &first, &last) == NULL
         && elector_step_probe_supports (elector_simulation_get_run (simulation));
}

/* --- Choosing the view --- */

void
elector_code_view_update_views (ElectorCodeView *self)
{
  gboolean shows = (self->wants_step || self->is_slide) && offers_step (self);
  gboolean changes = shows != elector_code_view_shows_step (self);
  GtkWidget *old = shows ? self->lines : GTK_WIDGET (self->step_view);
  gboolean has_focus = changes && gtk_widget_get_focus_child (old) != NULL;

  gtk_widget_set_visible (self->views, offers_step (self) && (!self->is_simple || shows));
  gtk_toggle_button_set_active (shows ? self->this_step : self->all_code, TRUE);
  gtk_widget_set_visible (self->bar, !elector_code_view_is_folded (self) && !self->is_slide);
  gtk_widget_set_visible (GTK_WIDGET (self->step_view), shows);
  gtk_widget_set_visible (self->lines, !shows && !elector_code_view_is_folded (self));
  if (!changes)
    return;
  if (has_focus)
    gtk_widget_grab_focus (shows ? GTK_WIDGET (self->this_step) : GTK_WIDGET (self->view));
  if (shows)
    elector_code_text_set_typing (elector_code_view_get_text (self), FALSE);
  self->serial = 0;
  self->told = FALSE;
  self->is_at_top &= !shows;
  elector_code_view_update_outcome (self);
  elector_code_view_show_pane (self, elector_code_buffer_get_selected (self->buffer) >= 0);
  elector_view_queue_update (self);
}

void
elector_code_view_show_step (ElectorCodeView *self, gboolean shows)
{
  self->wants_step = shows;
  if (shows)
    elector_code_view_show_c (self, FALSE);
  elector_code_view_update_bar (self);
}

/* The author of a draft changes the view all the time, so that is no lasting choice. */
static void
view_clicked_cb (ElectorCodeView *self, GtkToggleButton *button)
{
  if (self->draft == NULL)
    g_settings_set_string (elector_settings_get (), VIEW_KEY, button == self->this_step ? "step" : "all");
  elector_code_view_show_step (self, button == self->this_step);
}

/* A user who reads C, or works on a draft, has a reason to see all code. */
static void
suggest_step (ElectorCodeView *self)
{
  if (!self->wants_step && !has_chosen ("all") && offers_step (self) && self->draft == NULL
      && self->language == ELECTOR_LISTING_PYTHON && !elector_code_view_is_typing (self))
    elector_code_view_show_step (self, TRUE);
}

/* Ends the explanation of a line that the user has selected. A lesson's line stays, and so does that of a trial. */
static void
unpin (ElectorCodeView *self)
{
  if (elector_code_view_is_folded (self) || gtk_widget_get_visible (GTK_WIDGET (self->trial)))
    return;
  elector_code_view_select_line (self, -1);
  self->follows = TRUE;
}

static void
event_chosen_cb (ElectorCodeView *self)
{
  if (self->is_seeking_line)
    return;
  unpin (self);
  suggest_step (self);
}

static gboolean
is_electing (const ElectorState *state)
{
  gboolean has_candidate = FALSE;

  for (guint i = 0; i < state->n_nodes; i++)
    has_candidate |= elector_status_is_up (&state->nodes[i].status)
                     && (state->nodes[i].status.role == ELECTOR_ROLE_CANDIDATE
                         || state->nodes[i].status.role == ELECTOR_ROLE_PRE_CANDIDATE);
  return state->time > 0 && (has_candidate || state->n_leaders == 0);
}

/* Elector also pauses a run while it replaces it. */
static void
paused_cb (ElectorCodeView *self, GParamSpec *pspec, ElectorSimulation *simulation)
{
  self->has_paused = !elector_simulation_get_playing (simulation) && !elector_simulation_is_switching (simulation);
  self->paused_at = elector_simulation_get_position (simulation);
  elector_view_queue_update (self);
}

void
elector_code_view_watch_moves (ElectorCodeView *self, ElectorSimulation *simulation)
{
  g_signal_connect_object (simulation, "event-chosen", G_CALLBACK (event_chosen_cb), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (simulation, "notify::playing", G_CALLBACK (paused_cb), self, G_CONNECT_SWAPPED);
}

/* Reacts to what has happened since the last frame. A fault ends a selection, and in This Step so does any move of a
 * paused cursor, such as Undo. A pause may change the view. */
void
elector_code_view_note_moves (ElectorCodeView *self, ElectorSimulation *simulation)
{
  ElectorTrace *trace = elector_simulation_get_trace (simulation);
  guint position = elector_simulation_get_position (simulation);

  for (guint i = self->position; i < position && elector_code_buffer_get_selected (self->buffer) >= 0; i++)
    if (elector_record_is_fault (elector_trace_get_record (trace, i))
        && (elector_trace_get_record (trace, i)->code & ELECTOR_RECORD_STALLED) == 0)
      {
        unpin (self);
        break;
      }
  if (position != self->position && elector_code_view_shows_step (self) && !elector_simulation_get_playing (simulation))
    unpin (self);
  self->position = position;
  if (self->has_paused && self->paused_at == position && is_electing (elector_simulation_get_state (simulation)))
    suggest_step (self);
  self->has_paused = FALSE;
}

/* --- Showing the event --- */

static const char *
explain_missing_values (ElectorCodeView *self, const ElectorStepOutline *outline)
{
  const GError *error = elector_step_probe_get_error (self->probe);

  if (outline->has_values || error == NULL)
    return NULL;
  if (outline->rows->len == 0)
    return _ ("Elector cannot tell which lines ran in this event.");
  return g_error_matches (error, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_UNAVAILABLE)
             ? _ ("These are the main lines that ran. Showing their values needs Python 3.")
             : _ ("These are the main lines that ran. Elector cannot show the values of this event.");
}

/* Takes over part, which may be NULL. */
static void
append_line (GString *text, char *part)
{
  if (part != NULL && *part != '\0')
    g_string_append_printf (text, "%s%s", text->len > 0 ? "\n" : "", part);
  g_free (part);
}

/* Says what the rows do not: why there are none, what the code has printed, and what they leave out. */
static char *
format_notice (ElectorCodeView *self, const ElectorStepOutline *outline, ElectorTrace *trace, guint event)
{
  gboolean is_settled = !elector_step_probe_is_busy (self->probe) && elector_step_probe_get_error (self->probe) == NULL;
  GString *text = g_string_new (NULL);

  if (is_settled && outline->rows->len == 0)
    append_line (text, elector_step_text_explain_no_code (trace, event));
  append_line (text, elector_step_text_format_output (trace, event));
  if (elector_step_has_several_nodes (trace, event))
    append_line (text, g_strdup (_ ("Other nodes also ran code in this event. Their lines are not shown.")));
  append_line (text, g_strdup (explain_missing_values (self, outline)));
  return g_string_free (text, text->len == 0);
}

static void
show_event (ElectorCodeView *self, ElectorSimulation *simulation, ElectorStepOutline *outline)
{
  ElectorTrace *trace = elector_simulation_get_trace (simulation);
  guint event = elector_simulation_get_event (simulation);
  g_autofree char *what = elector_step_text_format_title (trace, event);
  g_autofree char *time =
      elector_config_format_seconds (elector_trace_get_config (trace), elector_trace_get_record (trace, event)->time);
  g_autofree char *title = g_strjoin (" · ", time, what, NULL); /* The clock may be past the event. */
  g_autofree char *notice = format_notice (self, outline, trace, event);
  int selected = elector_code_buffer_get_selected (self->buffer);

  elector_step_view_show (self->step_view, outline,
                          &(ElectorStepContent) {
                              .title = title,
                              .notice = notice,
                              .n_lines = elector_listing_get_n_lines (elector_step_probe_get_listing (self->probe)),
                              .wanted_line = selected,
                          });
  elector_step_view_select_line (self->step_view, selected);
  elector_code_view_update_outcome (self);
}

/* A program reports each of its lines by itself. The first screen does not start Python. */
static gboolean
needs_probe_for_lights (ElectorCodeView *self)
{
  return self->protocol != NULL && self->protocol->script == NULL && self->language == ELECTOR_LISTING_PYTHON
         && elector_code_view_get_listing (self) != NULL && self->draft == NULL && !self->is_at_top
         && offers_step (self);
}

/* Updates This Step, or else adds the lines without a label to the lights of All Code. */
void
elector_code_view_update_step (ElectorCodeView *self, ElectorSimulation *simulation)
{
  guint event = elector_simulation_get_event (simulation);
  ElectorNodeId node = elector_trace_get_record (elector_simulation_get_trace (simulation), event)->node;
  ElectorStepOutline *outline = NULL;

  if (!elector_code_view_shows_step (self) && !needs_probe_for_lights (self))
    return;
  outline = elector_step_probe_find (self->probe, elector_simulation_get_run (simulation), event);
  if (!elector_code_view_shows_step (self))
    elector_code_lights_add_outline (self->lights, outline, node);
  else if (self->serial != elector_step_probe_get_serial (self->probe))
    show_event (self, simulation, outline);
  self->serial = elector_step_probe_get_serial (self->probe);
}

void
elector_code_view_refit_step (ElectorCodeView *self)
{
  self->serial = 0;
  elector_view_queue_update (self);
}

/* --- Input --- */

static void
step_line_selected_cb (ElectorCodeView *self, int line)
{
  elector_code_view_select_line (self, line);
  elector_code_view_update_outcome (self); /* Two rows may show the same line. */
  elector_code_view_queue_speech (self);
}

/* Returns whether the cursor is now in that line. The rows are of the running version, which may have other lines. */
static gboolean
edit_line (ElectorCodeView *self, int line)
{
  GtkTextIter iter;

  if (!elector_code_view_can_edit (self) || self->is_slide)
    return FALSE;
  elector_code_view_start_typing (self);
  if (line < 0 || elector_code_view_get_listing (self) == NULL)
    {
      elector_code_view_go_to_error (self);
      return FALSE;
    }
  gtk_text_buffer_get_iter_at_line_offset (GTK_TEXT_BUFFER (self->buffer), &iter, line, G_MAXINT);
  gtk_text_buffer_place_cursor (GTK_TEXT_BUFFER (self->buffer), &iter);
  elector_code_view_select_line (self, line);
  elector_code_text_reveal_line (elector_code_view_get_text (self), line);
  return TRUE;
}

/* Editing begins at the end of the line that the user is reading, where a stray key does the least harm. */
static void
edit_clicked_cb (ElectorCodeView *self)
{
  ElectorCodeText *text = elector_code_view_get_text (self);
  int line = -1;

  if (elector_code_text_get_typing (text))
    {
      elector_code_text_set_typing (text, FALSE);
      return;
    }
  elector_code_view_show_c (self, FALSE);
  line = elector_code_buffer_get_selected (self->buffer);
  if (elector_code_view_shows_step (self))
    line = elector_step_view_get_line (self->step_view);
  else if (line < 0)
    line = self->status_line;
  edit_line (self, line >= 0 ? line : elector_code_text_get_reading_line (text));
}

/* Enter opens a call or begins editing, and in a draft a letter begins editing too. Digits and punctuation are left to
 * the page, where they control the run. */
static gboolean
step_key_cb (ElectorCodeView *self, guint key, guint code, GdkModifierType state, GtkEventControllerKey *keys)
{
  gunichar character = gdk_keyval_to_unicode (key);
  gboolean is_enter = key == GDK_KEY_Return || key == GDK_KEY_KP_Enter;
  gboolean is_letter = g_unichar_isalpha (character);
  gboolean types =
      is_letter && self->draft != NULL && (state & gtk_accelerator_get_default_mod_mask () & ~GDK_SHIFT_MASK) == 0;

  if (is_enter && elector_step_view_toggle_call (self->step_view))
    return TRUE;
  if (self->is_slide || (!is_letter && g_unichar_isgraph (character)))
    return FALSE;
  if (!is_enter && !types)
    return elector_code_text_handle_key (elector_code_view_get_text (self), key, state);
  if (edit_line (self, elector_step_view_get_line (self->step_view)) && types)
    gtk_event_controller_key_forward (keys, GTK_WIDGET (self->view));
  return TRUE;
}

static void
step_unmapped_cb (ElectorCodeView *self)
{
  self->serial = 0;
}

void
elector_code_view_install_step (GtkWidgetClass *klass)
{
  ELECTOR_BIND_CALLBACKS (klass, view_clicked_cb, step_line_selected_cb, edit_clicked_cb, step_key_cb, step_unmapped_cb,
                          elector_code_view_refit_step);
}

void
elector_code_view_init_step (ElectorCodeView *self)
{
  self->wants_step = has_chosen ("step");
  self->probe = elector_step_probe_new ();
  g_signal_connect_object (self->probe, "progressed", G_CALLBACK (elector_view_queue_update), self, G_CONNECT_SWAPPED);
}

gboolean
elector_code_view_can_present (ElectorCodeView *self)
{
  return offers_step (self) && !has_chosen ("all");
}

gboolean
elector_code_view_is_presented (ElectorCodeView *self)
{
  return self->is_slide;
}

void
elector_code_view_present (ElectorCodeView *self, gboolean is_slide)
{
  self->is_slide = is_slide;
  if (is_slide)
    elector_code_view_show_c (self, FALSE);
  elector_code_view_update_bar (self);
}
