/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-code-view.h"

#include "base/units.h"
#include "core/node-text.h"
#include "mutation/line-trial.h"
#include "run/code-lights.h"
#include "script/host/spare.h"
#include "session/line-diff.h"
#include "session/node-errors.h"
#include "ui/widgets/helpers.h"
#include "ui/widgets/template.h"
#include "changes-popover.h"
#include "elector-code-buffer.h"
#include "elector-code-text.h"
#include "elector-trial-view.h"

#include <glib/gi18n-lib.h>
#include <string.h>

/* Where a line is put that has to be scrolled into view: a third from the top, so that what follows it shows. */
#define SCROLL_ALIGN 0.33

/* An explanation has at most about so many characters: as many as always have room. */
#define STATUS_LENGTH 170

/* The shipped listings have at most so many characters on a line. */
#define COLUMNS 52

struct _ElectorCodeView
{
  ElectorView parent_instance;

  /* Template children */
  GtkLabel *name;
  GtkWidget *languages;
  GtkToggleButton *python;
  GtkWidget *draft_tools;
  GtkMenuButton *changes;
  GtkWidget *scrolled;
  GtkTextView *view;
  GtkLabel *notice; /* why the text does not run */
  ElectorTrialView *trial;
  GtkWidget *status_box;
  GtkLabel *status_title;
  GtkLabel *status_code; /* visible while the text is not; what else is hidden then is bound to it */
  GtkLabel *status;
  GtkLabel *hint;
  GtkWidget *pane; /* about the line that is selected */
  GtkLabel *caption;
  GtkLabel *heading;
  GtkLabel *change;
  GtkLabel *explanation;
  GtkWidget *try_button;
  GtkWidget *runs_box;
  GtkLabel *last_run;

  GtkSourceGutterRendererText *nodes; /* who ran a line; borrowed from the view */

  /* Owned */
  ElectorCodeBuffer *buffer; /* the same for every text: the view may still have to do with lines of the last one */
  GArray *lights; /* of ElectorCodeLight */
  ElectorCodeRuns runs; /* of the step that the selected line stands for */
  ElectorNodeErrors errors;
  ElectorEditor *editor; /* or NULL */
  ElectorDraft *draft;   /* whose text is shown, or NULL */
  char *trial_title;     /* of the algorithm without the line that was last tried, or NULL */
  GByteArray *marks;     /* for a draft, the ElectorListingChange of each line */

  /* State */
  const ElectorProtocol *protocol; /* whose text is shown, or NULL */
  guint32 rules;                   /* the switches that are on in it */
  ElectorListingLanguage language;
  gboolean needs_room;
  gboolean hides_error; /* the card of a node's error is out of view, so the status reports it */
  gboolean is_simple;
  gboolean is_loading; /* the view itself is changing the text */
  gboolean is_at_top;  /* the run has not given a reason yet to scroll away from line 1 */
  guint idle;       /* until the lights are shown */
  guint step;       /* the position of the step that is told, or 0 */
  gboolean told;    /* it has been scrolled to, and explained */
  guint struck_line; /* to scroll to once the text is measured, counted from 1; or 0 */
  gboolean follows; /* the run, and not who reads a line */
  guint shown;      /* the run that last_run tells of */
};

G_DEFINE_FINAL_TYPE (ElectorCodeView, elector_code_view, ELECTOR_TYPE_VIEW)

static ElectorListing *
get_listing (ElectorCodeView *self)
{
  return elector_code_buffer_get_listing (self->buffer);
}

static ElectorCodeText *
get_text (ElectorCodeView *self)
{
  return ELECTOR_CODE_TEXT (self->view);
}

/* The text must not scroll away under the user's hands. */
static gboolean
is_typing_now (ElectorCodeView *self)
{
  return elector_code_text_get_typing (get_text (self)) && gtk_widget_is_focus (GTK_WIDGET (self->view));
}

static void show_pane (ElectorCodeView *self, gboolean shown);
static void update_hint (ElectorCodeView *self);

/* Call it when a part is hidden. GTK would pass its focus to the handle of the panel, which the arrow keys move. */
static void
rescue_focus (ElectorCodeView *self, gpointer part)
{
  GtkRoot *root = gtk_widget_get_root (GTK_WIDGET (self));
  GtkWidget *focus = root != NULL ? gtk_root_get_focus (root) : NULL;

  if (focus != NULL && gtk_widget_is_ancestor (focus, part) && gtk_widget_is_visible (GTK_WIDGET (self->view)))
    gtk_widget_grab_focus (GTK_WIDGET (self->view));
}

static void
set_part_visible (ElectorCodeView *self, GtkWidget *part, gboolean visible)
{
  if (!visible)
    rescue_focus (self, part);
  gtk_widget_set_visible (part, visible);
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
      const ElectorConfig *config = elector_trace_get_config (self->runs.trace);
      g_autofree char *time = elector_format_clock (record->time);
      g_autofree char *reason = elector_config_format_reason (config, record);

      /* Translators: a node's number, a time as in "0:02.310", and why the node ran the line, without a subject */
      text = g_strdup_printf (_("Last run by node %u at %s: %s."), elector_config_get_id (config, record->node), time,
                              reason);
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

  return g_strdup ((guint) line < g_strv_length (lines) ? g_strstrip (lines[line]) : "");
}

/* Whether a line of the program on the stage, counted from 0, can be left out. */
static gboolean
can_try_without (ElectorCodeView *self, int line, GError **error)
{
  return elector_line_trial_check (elector_simulation_get_scenario (elector_view_get_simulation (self)),
                                   (guint) line + 1, NULL, NULL, error);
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
  gtk_widget_set_visible (self->try_button,
                          gtk_text_view_get_editable (self->view) && can_try_without (self, line, NULL));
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

  if (get_listing (self) == NULL)
    return -1;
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

  if (line < 0 || !self->follows || self->is_at_top || is_typing_now (self)
      || elector_code_text_get_error_line (get_text (self)) >= 0)
    return;
  gtk_text_buffer_get_iter_at_line (GTK_TEXT_BUFFER (self->buffer), &iter, line);
  if (!is_line_visible (self, &iter))
    scroll_to (self, &iter);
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
  int line = elector_code_text_get_error_line (get_text (self));
  g_autofree char *title = g_strdup_printf (_("Error in line %d"), line + 1);
  g_autofree char *text = shorten (elector_code_text_get_error (get_text (self)));
  g_autofree char *markup = elector_code_text_format_error (text);

  gtk_label_set_label (self->status_title, title);
  gtk_label_set_markup (self->status, markup);
}

/* Why the line has run, and what it does. */
static void
update_status (ElectorCodeView *self)
{
  const ElectorRecord *step = get_step (self);
  int line = step != NULL ? find_step_line (self) : -1; /* The steps of a log replay have no line in the C source. */
  const ElectorConfig *config = elector_simulation_get_state (elector_view_get_simulation (self))->config;
  g_autofree char *title = NULL, *text = NULL, *code = NULL, *output = NULL;

  if (self->hides_error)
    {
      show_hidden_error (self);
      return;
    }
  if (get_listing (self) == NULL && elector_editor_get_problem (self->editor) == NULL
      && *gtk_label_get_label (self->status_title) != '\0')
    return; /* The replay is about to come. */
  if (get_listing (self) == NULL)
    {
      title = g_strdup (_("Not running"));
      text = g_strdup (_("This text is not on the stage yet."));
    }
  else if (config->protocol->script != NULL && config->protocol->source == NULL)
    {
      title = g_strdup (_("External program"));
      text = g_strdup (_("Elector sees what the program does, but not its code."));
    }
  else if (line >= 0)
    {
      /* Translators: the number of a line, and that of a node */
      title = g_strdup_printf (_("Line %d · run by node %u"), line + 1, elector_config_get_id (config, step->node));
      code = get_source (get_listing (self), line);
      output = g_str_has_prefix (code, "print(") ? format_output (self, config) : NULL;
      text = output != NULL ? shorten (output) : elector_listing_narrate (get_listing (self), config, step, STATUS_LENGTH);
    }
  gtk_label_set_label (self->status_title, title != NULL ? title : _("No line of code"));
  gtk_label_set_label (self->status_code, code != NULL ? code : "");
  gtk_label_set_text (self->status, text != NULL ? text : _("External event: no code runs."));
}

/* Says why the text does not run, and what runs instead. */
static char *
format_notice (ElectorCodeView *self, const ElectorScriptProblem *problem)
{
  g_autofree char *what = problem->line > 0 ? g_strdup_printf (_("Line %u has an error."), problem->line)
                                            : g_strdup (problem->text);
  g_autofree char *instead = elector_editor_is_running_draft (self->editor)
                               ? g_strdup (_("The last working version is still on the stage."))
                               /* Translators: the name of an algorithm */
                               : g_strdup_printf (_("“%s” is still on the stage."), _(self->protocol->name));

  return g_strjoin (problem->line > 0 ? " " : "\n", what, instead, NULL);
}

/* Shows the exception that has stopped a node. Returns whether that is news. */
static gboolean
show_node_error (ElectorCodeView *self, ElectorSimulation *simulation)
{
  const ElectorConfig *config = elector_simulation_get_state (simulation)->config;
  guint n_stopped, id;
  const ElectorRecord *error = elector_node_errors_find (&self->errors, elector_simulation_get_trace (simulation),
                                                         elector_simulation_get_position (simulation), &n_stopped);
  g_autofree char *detail = NULL;
  const char *values;

  if (error == NULL || error->b == 0 || get_listing (self) == NULL || config->protocol->source == NULL)
    return elector_code_text_set_error (get_text (self), -1, NULL, NULL);
  id = elector_config_get_id (config, error->node);
  values = error->c != 0 ? elector_node_error_get_text (config->protocol, error->c) : "";
  /* Translators: the id of a node, and the values of variables, like "higher = []" */
  detail = *values != '\0' ? g_strdup_printf (_("At node %u: %s"), id, values) : g_strdup_printf (_("At node %u"), id);
  return elector_code_text_set_error (get_text (self), (int) error->b - 1,
                                      elector_node_error_get_text (config->protocol, error->a), detail);
}

static gboolean
is_error_hidden (ElectorCodeView *self)
{
  int line = elector_code_text_get_error_line (get_text (self));

  return line >= 0 && gtk_widget_get_mapped (GTK_WIDGET (self->view))
         && !elector_code_text_shows_line (get_text (self), line);
}

static void
scroll_to_error (ElectorCodeView *self)
{
  GtkTextIter iter;

  gtk_text_buffer_get_iter_at_line (GTK_TEXT_BUFFER (self->buffer), &iter,
                                    elector_code_text_get_error_line (get_text (self)));
  scroll_to (self, &iter);
}

static void
scrolled_cb (ElectorCodeView *self)
{
  if (self->view != NULL && self->hides_error != is_error_hidden (self))
    elector_view_queue_update (self);
}

/* Shows why the text does not run, or else the exception that has stopped a node. */
static void
update_error (ElectorCodeView *self, ElectorSimulation *simulation)
{
  const ElectorScriptProblem *problem = self->draft != NULL ? elector_editor_get_problem (self->editor) : NULL;
  g_autofree char *notice = problem != NULL ? format_notice (self, problem) : NULL;
  gboolean is_news = problem != NULL
                       ? elector_code_text_set_error (get_text (self), (int) problem->line - 1, problem->text, NULL)
                       : show_node_error (self, simulation);
  gboolean hides_error = is_error_hidden (self);

  self->told &= self->hides_error == hides_error && !is_news;
  self->hides_error = hides_error;
  elector_label_tell (self->notice, notice);
  show_pane (self, elector_code_buffer_get_selected (self->buffer) >= 0);
  if (is_news && elector_code_text_get_error_line (get_text (self)) >= 0 && !is_typing_now (self))
    scroll_to_error (self);
}

/* A listing opens at its first line, and stays there while the nodes only boot and keep in touch. */
static void
update_top (ElectorCodeView *self, ElectorSimulation *simulation)
{
  ElectorRun *run = elector_simulation_get_run (simulation);
  const ElectorState *state = elector_simulation_get_state (simulation);
  gboolean has_moved = state->time > 0, has_candidate = FALSE;

  for (guint node = 1; self->is_at_top && node <= state->config->n_nodes; node++)
    has_candidate |= elector_state_get_node (state, (ElectorNodeId) node)->status.role == ELECTOR_ROLE_CANDIDATE;
  if (elector_run_get_last (run) != NULL || elector_run_get_world (run)->next_fault > 0
      || (has_moved && has_candidate)
      || (has_moved && !self->told && !elector_simulation_get_playing (simulation)))
    self->is_at_top = FALSE;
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
  if (get_listing (self) != NULL)
    elector_code_lights_collect (self->lights, get_listing (self), elector_simulation_get_trace (simulation),
                                 elector_simulation_get_position (simulation), step);
  update_top (self, simulation);
  update_error (self, simulation);
  update_hint (self);
  if (!gtk_widget_get_child_visible (self->scrolled))
    {
      gtk_widget_set_child_visible (self->scrolled, TRUE);
      gtk_widget_queue_draw (gtk_widget_get_parent (self->scrolled));
    }
  /* Before the lights: text that has not changed since it was measured is scrolled at once, any other when it is
   * painted, which is too late for the scrollbar. */
  if (self->struck_line > 0)
    {
      GtkTextIter iter;

      gtk_text_buffer_get_iter_at_line (GTK_TEXT_BUFFER (self->buffer), &iter, (int) self->struck_line - 1);
      scroll_to (self, &iter);
      self->struck_line = 0;
    }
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
  gboolean tries = gtk_widget_get_visible (GTK_WIDGET (self->trial));

  set_part_visible (self, self->pane, shown && !tries);
  gtk_widget_set_visible (self->status_box, !shown && !tries && !gtk_widget_get_visible (GTK_WIDGET (self->notice)));
  gtk_widget_action_set_enabled (GTK_WIDGET (self), "code.deselect", shown);
}

static void
select_line (ElectorCodeView *self, int line)
{
  guint first, last;

  if (get_listing (self) == NULL || elector_code_buffer_get_selected (self->buffer) == line
      || elector_trial_view_get_shown (self->trial, &first, &last) != NULL)
    return;
  if (line >= (int) elector_listing_get_n_lines (get_listing (self)))
    line = -1;
  elector_trial_view_close (self->trial);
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

  if (!gtk_widget_has_focus (GTK_WIDGET (self->view)) || self->is_loading
      || (is_typing_now (self) && elector_code_buffer_get_selected (self->buffer) < 0))
    return;
  gtk_text_buffer_get_iter_at_mark (buffer, &iter, gtk_text_buffer_get_insert (buffer));
  select_line (self, gtk_text_iter_get_line (&iter));
}

static void
try_without_cb (GtkWidget *widget, const char *action_name, GVariant *parameter)
{
  ElectorCodeView *self = ELECTOR_CODE_VIEW (widget);
  GtkTextBuffer *buffer = GTK_TEXT_BUFFER (self->buffer);
  int line = elector_code_buffer_get_selected (self->buffer);
  g_autofree char *title = elector_editor_dup_title (self->editor);
  g_autoptr (GError) error = NULL;
  GtkTextIter cursor;

  gtk_text_buffer_get_iter_at_mark (buffer, &cursor, gtk_text_buffer_get_insert (buffer));
  line = line >= 0 ? line : gtk_text_iter_get_line (&cursor);
  if (!can_try_without (self, line, &error))
    {
      gtk_widget_activate_action (widget, "win.tell", "s", error->message);
      return;
    }
  select_line (self, line);
  g_free (self->trial_title);
  /* Translators: the name of an algorithm, and the number of a line */
  self->trial_title = g_strdup_printf (_("%s without line %d"), title, line + 1);
  elector_trial_view_start (self->trial, (guint) line + 1);
}

/* The hint has a link that tests the user's changes. */
static gboolean
test_changes_cb (ElectorCodeView *self)
{
  if (self->draft != NULL && elector_editor_is_running_text (self->editor))
    elector_trial_view_start_changes (self->trial, elector_draft_get_original (self->draft));
  return TRUE;
}

static void
update_room (ElectorCodeView *self)
{
  gboolean needs_room = self->draft != NULL || gtk_widget_get_visible (GTK_WIDGET (self->trial));

  if (self->needs_room == needs_room)
    return;
  self->needs_room = needs_room;
  g_signal_emit_by_name (self, "needs-room-changed");
}

static void
trial_cb (ElectorCodeView *self)
{
  if (self->buffer == NULL)
    return; /* The template is being built. */
  if (!gtk_widget_get_visible (GTK_WIDGET (self->trial)))
    rescue_focus (self, self->trial);
  show_pane (self, elector_code_buffer_get_selected (self->buffer) >= 0);
  update_room (self);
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
  ElectorSimulation *simulation = elector_view_get_simulation (self);
  const ElectorConfig *config = simulation != NULL ? elector_simulation_get_state (simulation)->config : NULL;
  g_autofree char *badge = light != NULL && config != NULL && light->node <= config->n_nodes
                             ? format_badge (elector_config_get_id (config, light->node), light->strong)
                             : g_strdup ("");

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
  const char *sign = "";

  if (self->draft != NULL && line < self->marks->len)
    sign = signs[self->marks->data[line]];
  else if (self->draft == NULL && listing != NULL && line < elector_listing_get_n_lines (listing))
    sign = signs[elector_listing_get_change (listing, line, NULL)];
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
update_width (ElectorCodeView *self, guint highest_id)
{
  g_autofree char *widest = format_badge (highest_id, TRUE);
  int badge;

  gtk_source_gutter_renderer_text_measure_markup (self->nodes, widest, &badge, NULL);
  gtk_widget_set_size_request (GTK_WIDGET (self->nodes), badge + 4, -1);
}

static void
update_hint (ElectorCodeView *self)
{
  const char *hint = _("Select any line to see what it does.");
  gboolean has_link;

  if (self->hint == NULL)
    return; /* The template is being built. */
  if (self->draft == NULL && self->protocol != NULL && self->protocol->script != NULL && self->protocol->source == NULL)
    hint = "";
  else if (self->hides_error && is_typing_now (self))
    hint = _("Press Escape to go to that line.");
  else if (self->editor != NULL && elector_editor_has_no_effect (self->editor))
    hint = _("No effect in this run so far. <a href=\"test\">Search for a failure</a>");
  else if (gtk_text_view_get_editable (self->view))
    hint = elector_code_text_get_typing (get_text (self))
             ? _("Press Escape to control the run with the keyboard.")
             : _("Select a line to see what it does, or type to change it.");
  gtk_label_set_label (self->hint, hint);
  /* The link is at the end, and must stay readable. */
  has_link = strstr (hint, "<a ") != NULL;
  gtk_label_set_ellipsize (self->hint, has_link ? PANGO_ELLIPSIZE_START : PANGO_ELLIPSIZE_END);
  (has_link ? gtk_widget_remove_css_class : gtk_widget_add_css_class) (GTK_WIDGET (self->hint), "dim-label");
}

/* The text does not scroll to an error while the user types, so it does when that ends. */
static void
typing_cb (ElectorCodeView *self)
{
  if (self->hides_error && !elector_code_text_get_typing (get_text (self)) && is_error_hidden (self))
    scroll_to_error (self);
  update_hint (self);
}

/* An edit is likely once the text has the focus, and its replay should not wait for Python to start. */
static void
focus_cb (ElectorCodeView *self)
{
  if (gtk_text_view_get_editable (self->view))
    elector_child_prepare_python ();
}

/* Marks the lines in which a draft differs from its original. */
static void
update_marks (ElectorCodeView *self)
{
  g_autoptr (GArray) diff = NULL;

  g_byte_array_set_size (self->marks, 0);
  if (self->draft != NULL)
    diff = elector_line_diff (elector_draft_get_original (self->draft), elector_draft_get_text (self->draft));
  for (guint i = 0; diff != NULL && i < diff->len; i++)
    {
      ElectorDiffKind kind = g_array_index (diff, ElectorDiffLine, i).kind;
      gboolean follows_gap = i > 0 && g_array_index (diff, ElectorDiffLine, i - 1).kind == ELECTOR_DIFF_REMOVED;
      guint8 mark = kind == ELECTOR_DIFF_ADDED ? ELECTOR_LISTING_ADDED
                    : follows_gap              ? ELECTOR_LISTING_AFTER_REMOVED
                                               : ELECTOR_LISTING_UNCHANGED;

      if (kind != ELECTOR_DIFF_REMOVED)
        g_byte_array_append (self->marks, &mark, 1);
    }
  gtk_widget_queue_draw (gtk_widget_get_parent (GTK_WIDGET (self->nodes)));
}

static void
make_changes_cb (GtkMenuButton *button, gpointer user_data)
{
  ElectorCodeView *self = user_data;
  int width = CLAMP (gtk_widget_get_width (GTK_WIDGET (gtk_widget_get_root (GTK_WIDGET (self)))) - 48, 200, 640);

  if (self->draft != NULL)
    gtk_menu_button_set_popover (button, elector_changes_popover_new (elector_draft_get_original (self->draft),
                                                                      elector_draft_get_text (self->draft), width));
}

/* The file that Save writes to, with a dot while it is out of date. */
static char *
format_file_name (ElectorDraft *draft)
{
  g_autofree char *name = elector_draft_dup_file_name (draft);

  return g_strconcat (elector_draft_has_unsaved_changes (draft) ? "• " : "", name, NULL);
}

/* The bar above the text, and whether the text can be edited. */
static void
update_bar (ElectorCodeView *self)
{
  guint first = 0, last = 0;
  gboolean tries = elector_trial_view_get_shown (self->trial, &first, &last) != NULL;
  gboolean is_built_in = self->protocol != NULL && self->protocol->script == NULL;
  gboolean has_python = self->draft != NULL
                        || (self->protocol != NULL && self->language == ELECTOR_LISTING_PYTHON
                            && (is_built_in ? self->protocol->listing : self->protocol->source) != NULL);
  gboolean editable = self->editor != NULL && has_python && !tries
                      && !gtk_widget_get_visible (GTK_WIDGET (self->status_code));
  g_autofree char *name = NULL;

  if (tries && last > 0)
    name = first == last ? g_strdup_printf (_("Line %u is left out"), first)
                         : g_strdup_printf (_("Lines %u to %u are left out"), first, last);
  else if (self->draft != NULL)
    name = format_file_name (self->draft);
  else
    name = g_strdup (get_listing (self) != NULL ? elector_listing_get_name (get_listing (self)) : "");
  gtk_label_set_label (self->name, name);
  gtk_widget_set_visible (self->languages, is_built_in && self->draft == NULL
                                             && (!self->is_simple || self->language == ELECTOR_LISTING_C));
  set_part_visible (self, self->draft_tools, self->draft != NULL);
  gtk_text_view_set_editable (self->view, editable);
  if (!editable)
    elector_code_text_set_typing (get_text (self), FALSE);
  gtk_widget_action_set_enabled (GTK_WIDGET (self), "code.try-without", editable && get_listing (self) != NULL);
  update_hint (self);
  update_room (self);
}

/* Text is measured when the main loop is idle or, if a frame comes first, while it is painted, and then the scrollbar
 * complains. So another text is hidden until the next update, before which it is measured; a change of the indents
 * makes sure that it is. */
static void
load_text (ElectorCodeView *self, const char *text, gboolean is_python)
{
  int digit;

  gtk_source_gutter_renderer_text_measure (self->nodes, "0", &digit, NULL);
  elector_code_buffer_set_char_width (self->buffer, digit);
  gtk_widget_set_child_visible (self->scrolled, FALSE);
  elector_code_buffer_load (self->buffer, text, is_python);
  gtk_adjustment_set_value (gtk_scrollable_get_vadjustment (GTK_SCROLLABLE (self->view)), 0);
  elector_code_text_set_typing (get_text (self), FALSE);
  self->is_at_top = self->follows = TRUE;
}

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

static void
put_text (ElectorCodeView *self, const char *text, ElectorDraft *draft, gboolean is_version, gboolean is_python)
{
  g_autofree char *shown = elector_code_buffer_dup_text (self->buffer);

  if (g_str_equal (text, shown))
    return;
  elector_code_text_set_error (get_text (self), -1, NULL, NULL);
  self->is_loading = TRUE;
  if (is_version && draft != self->draft)
    gtk_widget_set_child_visible (self->scrolled, FALSE); /* until it is measured; see load_text() */
  if (is_version)
    elector_code_buffer_patch (self->buffer, text, draft == self->draft);
  else
    load_text (self, text, is_python);
  self->is_loading = FALSE;
  if (draft != self->draft)
    elector_code_text_set_typing (get_text (self), FALSE);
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
  const char *text = elector_trial_view_get_shown (self->trial, &first, &last);
  g_autoptr (ElectorListing) listing = NULL;

  self->protocol = config->protocol;
  self->rules = config->rules;
  is_python = gtk_toggle_button_get_active (self->python) || draft != NULL
              || (self->protocol != NULL && self->protocol->script != NULL);
  self->language = is_python ? ELECTOR_LISTING_PYTHON : ELECTOR_LISTING_C;
  if (self->protocol != NULL && (draft == NULL || elector_editor_is_running_text (self->editor)))
    listing = elector_listing_new (self->protocol, self->language, self->rules);
  if (text == NULL)
    {
      elector_trial_view_close (self->trial);
      text = draft != NULL ? elector_draft_get_text (draft) : listing != NULL ? elector_listing_get_text (listing) : "";
    }
  elector_code_buffer_set_listing (self->buffer, listing);
  put_text (self, text, draft, was_python && is_python && is_related (self, draft, before),
            draft != NULL || (listing != NULL && !g_str_has_suffix (elector_listing_get_name (listing), ".c")));
  elector_code_buffer_strike (self->buffer, first - 1, last + 1 - first);
  self->struck_line = last > 0 ? first : 0;
  if (last > 0)
    self->follows = FALSE;
  if (draft == NULL)
    elector_code_text_set_typing (get_text (self), FALSE);
  g_set_object (&self->draft, draft);
  g_array_set_size (self->lights, 0);
  update_marks (self);
  update_bar (self);
  show_pane (self, FALSE);
  self->told = FALSE;
  elector_view_queue_update (self);
  if (last > 0)
    elector_editor_set_title (self->editor, self->protocol, self->trial_title);
}

/* --- Editing --- */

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
  elector_code_text_set_error (get_text (self), -1, NULL, NULL);
  elector_code_text_set_typing (get_text (self), TRUE);
  elector_trial_view_close (self->trial);
  show_pane (self, FALSE);
  self->is_at_top = FALSE;
  self->follows = TRUE; /* once the typing has ended */
  elector_editor_set_text (self->editor, text);
  elector_child_prepare_python ();
}

static void
editor_changed_cb (ElectorCodeView *self)
{
  if (elector_view_get_simulation (self) == NULL)
    return;
  g_set_object (&self->draft, elector_editor_get_draft (self->editor));
  if (get_listing (self) == NULL && elector_editor_is_running_text (self->editor))
    show_text (self);
  update_marks (self);
  update_bar (self);
  if (is_typing_now (self) && !elector_editor_is_busy (self->editor))
    elector_child_prepare_python ();
  self->told &= get_listing (self) != NULL;
  elector_view_queue_update (self);
}

/* Goes to the same step in the other language. */
static void
language_changed_cb (ElectorCodeView *self)
{
  int line, step = -1;

  if (get_listing (self) == NULL)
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
  update_width (self, simulation != NULL ? elector_config_get_id (config, config->n_nodes) : 0);
  if (self->protocol != config->protocol || self->rules != config->rules)
    show_text (self);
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

  if (self->editor != NULL)
    g_signal_handlers_disconnect_by_data (self->editor, self);
  g_clear_object (&self->editor);
  g_clear_object (&self->draft);
  g_clear_pointer (&self->trial_title, g_free);
  elector_node_errors_clear (&self->errors);
  elector_view_set_simulation (self, NULL);
  /* GtkSourceView 5.6 never frees a view that has a gutter. It should not keep the text as well. */
  if (self->view != NULL)
    gtk_text_view_set_buffer (self->view, NULL);
  G_OBJECT_CLASS (elector_code_view_parent_class)->dispose (object);
  g_clear_object (&self->buffer);
  g_clear_pointer (&self->lights, g_array_unref);
  g_clear_pointer (&self->marks, g_byte_array_unref);
}

static void
elector_code_view_class_init (ElectorCodeViewClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = elector_code_view_dispose;
  ELECTOR_VIEW_CLASS (klass)->update = elector_code_view_update;
  ELECTOR_VIEW_CLASS (klass)->changed = elector_code_view_changed;

  g_signal_new ("needs-room-changed", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE,
                0);
  gtk_widget_class_install_action (widget_class, "code.deselect", NULL, deselect_cb);
  gtk_widget_class_install_action (widget_class, "code.try-without", NULL, try_without_cb);
  gtk_widget_class_install_action (widget_class, "line.previous", NULL, go_cb);
  gtk_widget_class_install_action (widget_class, "line.next", NULL, go_cb);
  gtk_widget_class_add_binding_action (widget_class, GDK_KEY_Escape, 0, "code.deselect", NULL);
  ELECTOR_ENSURE_TYPES (ELECTOR_TYPE_CODE_TEXT, ELECTOR_TYPE_TRIAL_VIEW);
  elector_view_class_set_template (widget_class, "/org/elector/Elector/elector-code-view.ui");
  ELECTOR_BIND_CHILDREN (widget_class, ElectorCodeView, name, status_box, python, scrolled, view, status_title,
                         status_code, status, pane, caption, heading, change, explanation, runs_box, last_run,
                         languages, draft_tools, changes, notice, trial, hint, try_button);
  ELECTOR_BIND_CALLBACKS (widget_class, language_changed_cb, pressed_cb, trial_cb, typing_cb, focus_cb,
                          test_changes_cb);
}

static void
create_buffer (ElectorCodeView *self)
{
  GtkTextIter start;

  self->buffer = elector_code_buffer_new ();
  gtk_text_buffer_get_start_iter (GTK_TEXT_BUFFER (self->buffer), &start);
  gtk_text_buffer_create_mark (GTK_TEXT_BUFFER (self->buffer), "running", &start, TRUE);
  gtk_text_view_set_buffer (self->view, GTK_TEXT_BUFFER (self->buffer));
  g_signal_connect_object (self->buffer, "changed", G_CALLBACK (text_changed_cb), self, G_CONNECT_SWAPPED);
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
  self->marks = g_byte_array_new ();
  gtk_widget_init_template (GTK_WIDGET (self));
  gtk_menu_button_set_create_popup_func (self->changes, make_changes_cb, self, NULL);
  create_buffer (self);
  g_signal_connect_object (gtk_scrollable_get_vadjustment (GTK_SCROLLABLE (self->view)), "value-changed",
                           G_CALLBACK (scrolled_cb), self, G_CONNECT_SWAPPED);
  gtk_widget_action_set_enabled (GTK_WIDGET (self), "code.deselect", FALSE);
  add_column (self, G_CALLBACK (query_change_cb));
  self->nodes = add_column (self, G_CALLBACK (query_node_cb));
  update_bar (self);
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
  elector_css_class_set (self->pane, "folded", folded);
  /* Without the listing, the explanation takes its room. */
  gtk_widget_set_vexpand (self->pane, folded);
  gtk_widget_set_vexpand (self->status_box, folded);
  elector_trial_view_close (self->trial);
  update_bar (self);
}

/* Makes the Python text editable. editor must be that of the view's simulation. Call it once. */
void
elector_code_view_set_editor (ElectorCodeView *self, ElectorEditor *editor)
{
  self->editor = g_object_ref (editor);
  g_signal_connect_object (editor, "replaced", G_CALLBACK (show_text), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (editor, "changed", G_CALLBACK (editor_changed_cb), self, G_CONNECT_SWAPPED);
  update_bar (self);
}

/* Gives the focus and all keys to the text. */
void
elector_code_view_start_typing (ElectorCodeView *self)
{
  gtk_widget_set_child_visible (self->scrolled, TRUE);
  elector_code_text_set_typing (get_text (self), gtk_text_view_get_editable (self->view));
  gtk_widget_grab_focus (GTK_WIDGET (self->view));
}

/* The width in which no line of a shipped listing wraps. */
int
elector_code_view_get_good_width (ElectorCodeView *self)
{
  return elector_code_text_measure_columns (get_text (self), COLUMNS);
}

/* Whether the user works on the code, so that it should get all the height that can be spared. The signal
 * "needs-room-changed" reports a change. */
gboolean
elector_code_view_needs_room (ElectorCodeView *self)
{
  return self->needs_room;
}

/* On the very first screen, the choice of the language is left out. */
void
elector_code_view_set_simple (ElectorCodeView *self, gboolean simple)
{
  self->is_simple = simple;
  update_bar (self);
}
