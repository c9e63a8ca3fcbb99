/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Follows the run: highlights the lines that ran, scrolls to them, and explains them below the text. */

#include "code-view-private.h"

#include "base/text-template.h"
#include "run/step-text.h"

#include <glib/gi18n-lib.h>
#include <string.h>

/* An explanation has at most about so many characters: as many as always have room. */
#define STATUS_LENGTH 170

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

  if (elector_code_view_get_listing (self) == NULL)
    return -1;
  return elector_code_lights_find_line (elector_code_view_get_listing (self), elector_simulation_get_trace (simulation),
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

/* Tells the text which line must stay in view: that of an error, or else the one that is explained. */
void
elector_code_view_keep_explained (ElectorCodeView *self)
{
  ElectorCodeText *text = elector_code_view_get_text (self);
  int line = elector_code_text_get_error_line (text);

  if (line < 0)
    line = elector_code_buffer_get_selected (self->buffer);
  if (line < 0 && gtk_widget_get_visible (self->status_box))
    line = self->status_line;
  elector_code_text_keep_line (text, elector_code_view_is_typing (self) ? -1 : line);
}

static gboolean
may_scroll (ElectorCodeView *self)
{
  return self->follows && !self->is_at_top && !elector_code_view_is_typing (self)
         && elector_code_text_get_error_line (elector_code_view_get_text (self)) < 0;
}

/* Scrolls only when it must: a text that stands still can be read. */
void
elector_code_view_scroll_to_line (ElectorCodeView *self)
{
  int line = find_line_to_show (self);
  ElectorCodeText *text = elector_code_view_get_text (self);

  if (line < 0 || !may_scroll (self) || elector_code_view_shows_step (self))
    return;
  /* The card of a selected line must not outlast the view of that line. */
  if (line != elector_code_buffer_get_selected (self->buffer) && !elector_code_view_is_folded (self)
      && !elector_code_text_shows_whole_line (text, line))
    elector_code_view_select_line (self, -1);
  if (elector_code_buffer_get_selected (self->buffer) < 0 || elector_code_buffer_get_selected (self->buffer) == line)
    elector_code_text_reveal_line (text, line);
}

/* Whether the line that runs is out of view, and will stay so. */
static gboolean
is_step_hidden (ElectorCodeView *self)
{
  int line = get_step (self) != NULL ? find_step_line (self) : -1;

  return line >= 0 && !elector_code_view_is_folded (self) && !may_scroll (self)
         && !elector_code_text_shows_whole_line (elector_code_view_get_text (self), line);
}

/* What the node has printed in the event of the current step, or NULL. */
static char *
format_output (ElectorCodeView *self, const ElectorConfig *config)
{
  ElectorSimulation *simulation = elector_view_get_simulation (self);
  ElectorTrace *trace = elector_simulation_get_trace (simulation);
  guint step = elector_simulation_get_step (simulation);

  for (guint i = elector_trace_find_event_end (trace, step); i-- > elector_trace_get_first (trace);)
    {
      const ElectorRecord *record = elector_trace_get_record (trace, i);

      if (record->kind == ELECTOR_RECORD_REMARK)
        return elector_record_format (record, config);
      if (elector_record_is_head (record))
        break;
    }
  return NULL;
}

/* The first line of a text, cut to the length of an explanation. */
static char *
shorten (const char *text)
{
  g_autofree char *line = g_utf8_make_valid (text, (gssize) strcspn (text, "\n")), *start = NULL;

  if (g_utf8_strlen (line, -1) <= STATUS_LENGTH)
    return g_steal_pointer (&line);
  start = g_utf8_substring (line, 0, STATUS_LENGTH);
  return g_strconcat (start, "…", NULL);
}

static void
show_hidden_error (ElectorCodeView *self)
{
  int line = elector_code_text_get_error_line (elector_code_view_get_text (self));
  g_autofree char *title = g_strdup_printf (_ ("Error in line %d"), line + 1);
  g_autofree char *text = shorten (elector_code_text_get_error (elector_code_view_get_text (self)));
  g_autofree char *markup = elector_code_text_format_error (text);

  gtk_label_set_label (self->status_title, title);
  gtk_label_set_markup (self->status, markup);
  gtk_label_set_lines (self->status, self->is_compact ? 4 : -1);
}

/* Why the line has run, and what it does. */
static void
update_status (ElectorCodeView *self)
{
  const ElectorRecord *step = get_step (self);
  int line = step != NULL ? find_step_line (self) : -1; /* The steps of a log replay have no line in the C source. */
  const ElectorConfig *config = elector_simulation_get_state (elector_view_get_simulation (self))->config;
  ElectorTrace *trace = elector_simulation_get_trace (elector_view_get_simulation (self));
  g_autofree char *title = NULL, *text = NULL, *code = NULL, *output = NULL;

  self->status_line = -1;
  if (self->hides_error)
    {
      show_hidden_error (self);
      return;
    }
  if (elector_code_view_get_listing (self) == NULL && elector_editor_get_problem (self->editor) == NULL
      && *gtk_label_get_label (self->status_title) != '\0')
    return; /* The replay is about to come. */
  if (elector_code_view_get_listing (self) == NULL)
    {
      title = g_strdup (_ ("Not running"));
      text = g_strdup (_ ("The simulation does not run this version of the code yet."));
    }
  else if (config->protocol->script != NULL && config->protocol->source == NULL)
    {
      title = g_strdup (_ ("External program"));
      text = g_strdup (_ ("Elector sees what the program does, but not its code."));
    }
  else if (line >= 0 && !self->hides_step)
    {
      self->status_line = line;
      /* Translators: the number of a line, and that of a node */
      title = g_strdup_printf (_ ("Line %d · run by node %u"), line + 1, elector_config_get_id (config, step->node));
      code = elector_listing_dup_line (elector_code_view_get_listing (self), line);
      output = g_str_has_prefix (code, "print(") ? format_output (self, config) : NULL;
      text = output != NULL
                 ? shorten (output)
                 : elector_listing_narrate (elector_code_view_get_listing (self), config, step, STATUS_LENGTH);
    }
  else if (!elector_code_view_is_folded (self) && !self->is_at_top
           && !elector_record_may_run_code (elector_trace_get_record (trace, self->event)))
    {
      title = elector_step_text_format_title (trace, self->event);
      text = elector_step_text_explain_no_code (trace, self->event);
    }
  else if (!elector_code_view_is_folded (self) && self->draft == NULL)
    {
      const char *summary = config->protocol->summary;

      title = g_strdup (_ (config->protocol->name));
      text = summary != NULL && *summary != '\0' ? elector_text_capitalize (_ (summary)) : NULL;
    }
  gtk_widget_set_opacity (self->status_box, title != NULL || !elector_code_view_is_folded (self) ? 1 : 0);
  gtk_label_set_label (self->status_title, title != NULL ? title : "");
  gtk_label_set_label (self->status_code, code != NULL ? code : "");
  gtk_label_set_text (self->status, text != NULL ? text : "");
  gtk_label_set_lines (self->status, self->is_compact ? 4 : -1);
}

void
elector_code_view_note_scroll (ElectorCodeView *self)
{
  if (self->view != NULL && elector_view_get_simulation (self) != NULL
      && (self->hides_error != elector_code_view_is_error_hidden (self) || self->hides_step != is_step_hidden (self)))
    elector_view_queue_update (self);
}

/* A listing opens at its first line, and stays there while the nodes only boot and keep in touch. A pause between
 * two events does not end that, but a stop at another event does. */
static void
update_top (ElectorCodeView *self, ElectorSimulation *simulation)
{
  ElectorRun *run = elector_simulation_get_run (simulation);
  const ElectorState *state = elector_simulation_get_state (simulation);
  gboolean has_moved = state->time > 0, has_candidate = FALSE;
  gboolean has_stepped = !self->told && !elector_simulation_get_playing (simulation)
                         && elector_trace_get_record (elector_run_get_trace (run), self->event)->time == state->time;

  for (guint node = 1; self->is_at_top && node <= state->config->n_nodes; node++)
    has_candidate |= elector_state_get_node (state, (ElectorNodeId) node)->status.role == ELECTOR_ROLE_CANDIDATE;
  if (elector_run_get_last (run) != NULL || elector_run_get_world (run)->next_fault > 0
      || (has_moved && (has_candidate || has_stepped)))
    self->is_at_top = FALSE;
}

/* The cursor goes along, because a change of the layout would otherwise scroll back to it. */
static void
scroll_to_trial_line (ElectorCodeView *self)
{
  GtkAdjustment *adjustment = gtk_scrollable_get_vadjustment (GTK_SCROLLABLE (self->view));
  int line = (int) self->trial_line - 1, y, height;
  GtkTextIter iter;

  gtk_text_buffer_get_iter_at_line (GTK_TEXT_BUFFER (self->buffer), &iter, line);
  self->trial_line = 0;
  gtk_text_buffer_place_cursor (GTK_TEXT_BUFFER (self->buffer), &iter);
  gtk_text_view_get_line_yrange (self->view, &iter, &y, &height);
  gtk_adjustment_set_value (adjustment, y - gtk_adjustment_get_page_size (adjustment) / 3);
  elector_code_text_reveal_line (elector_code_view_get_text (self), line);
}

/* A step of Find Bugs selects the line that matters, which need not be the last one that ran. */
static void
emphasize_selected (ElectorCodeView *self)
{
  guint line = (guint) elector_code_buffer_get_selected (self->buffer);

  if (!self->is_bug_line || elector_code_lights_find (self->lights, line) == NULL)
    return;
  for (guint i = 0; i < self->lights->len; i++)
    g_array_index (self->lights, ElectorCodeLight, i).strong = FALSE;
  elector_code_lights_find (self->lights, line)->strong = TRUE;
}

/* The highlighted line and its explanation change in the frame in which the stage does. Only scrolling may be corrected
 * later, once GTK has measured the lines. */
void
elector_code_view_follow_run (ElectorView *view, ElectorSimulation *simulation)
{
  ElectorCodeView *self = ELECTOR_CODE_VIEW (view);
  guint step = elector_simulation_get_step (simulation), event = elector_simulation_get_event (simulation);

  elector_code_view_note_moves (self, simulation);
  elector_code_view_update_runs (self, simulation);
  self->told &= self->step == step && self->event == event;
  self->step = step;
  self->event = event;
  if (elector_code_view_get_listing (self) != NULL)
    elector_code_lights_collect (self->lights, elector_code_view_get_listing (self),
                                 elector_simulation_get_trace (simulation),
                                 elector_simulation_get_position (simulation), step);
  update_top (self, simulation);
  elector_code_view_update_step (self, simulation);
  emphasize_selected (self);
  elector_code_view_update_error (self, simulation);
  elector_code_view_update_hint (self);
  /* Before the lights: text that has not changed since it was measured is scrolled at once, any other when it is
   * painted, which is too late for the scrollbar. */
  if (self->trial_line > 0)
    scroll_to_trial_line (self);
  /* A line that had to stay out of view is revealed as soon as the text may scroll, even if the step is the same.
   * Only a new step ends a selection. */
  if (!self->told || (self->hides_step && elector_code_buffer_get_selected (self->buffer) < 0))
    elector_code_view_scroll_to_line (self);
  if (!self->told || self->hides_step != is_step_hidden (self))
    {
      self->hides_step = is_step_hidden (self);
      update_status (self);
    }
  self->told = TRUE;
  elector_code_view_keep_explained (self);
  if (elector_code_buffer_set_lights (self->buffer, self->lights))
    gtk_widget_queue_draw (GTK_WIDGET (self->nodes));
}

void
elector_code_view_update_hint (ElectorCodeView *self)
{
  const char *hint = _ ("Click a line to explain it.");

  if (self->hint == NULL)
    return; /* The template is being built. */
  if (self->draft == NULL && self->protocol != NULL && self->protocol->script != NULL && self->protocol->source == NULL)
    hint = "";
  else if (self->hides_error && elector_code_view_is_typing (self))
    hint = _ ("Press Escape to go to that line.");
  else if (self->editor != NULL && elector_editor_has_no_effect (self->editor)
           && elector_simulation_get_verdict (elector_editor_get_simulation (self->editor), NULL) == NULL)
    hint = _ ("No effect in this run so far.");
  else if (elector_code_view_is_typing (self))
    hint = _ ("Press Escape to control the run with the keyboard.");
  gtk_label_set_label (self->hint, hint);
  gtk_widget_set_tooltip_text (GTK_WIDGET (self->hint), self->is_compact ? gtk_label_get_text (self->hint) : NULL);
}
