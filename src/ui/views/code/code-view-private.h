/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What the parts of the code view share. elector-code-view.c has the widget and its text. */

#pragma once

#include "core/node-text.h"
#include "run/code-lights.h"
#include "session/elector-step-probe.h"
#include "session/node-errors.h"
#include "ui/widgets/helpers.h"
#include "elector-bugs-view.h"
#include "elector-code-buffer.h"
#include "elector-code-text.h"
#include "elector-code-view.h"
#include "elector-completion.h"
#include "elector-find-bar.h"
#include "elector-step-view.h"
#include "elector-trial-view.h"

struct _ElectorCodeView
{
  ElectorView parent_instance;

  /* Template children */
  GtkWidget *bar;
  GtkWidget *views;
  GtkToggleButton *this_step;
  GtkToggleButton *all_code;
  GtkLabel *name;
  GtkToggleButton *edit;
  GtkWidget *draft_tools;
  GtkMenuButton *changes;
  ElectorFindBar *find_bar;
  ElectorStepView *step_view;
  GtkWidget *lines; /* All Code */
  GtkWidget *scrolled;
  GtkTextView *view;
  GtkLabel *notice; /* why the text does not run */
  ElectorTrialView *trial;
  GtkWidget *find_bugs;
  ElectorBugsView *bugs;
  GtkLabel *warning;
  GtkWidget *status_box;
  GtkBox *status_row;
  GtkLabel *status_title;
  GtkLabel *status_code; /* visible while the text is not; what else is hidden then is bound to it */
  GtkLabel *status;
  GtkLabel *hint;
  GtkWidget *pane; /* about the line that is selected */
  GtkLabel *caption;
  GtkLabel *heading;
  GtkLabel *outcome; /* what the line did in this step */
  GtkLabel *change;
  GtkLabel *explanation;
  GtkWidget *try_button;
  GtkWidget *runs_box;
  GtkLabel *last_run;

  GtkSourceGutterRendererText *nodes; /* who ran a line; borrowed from the view */

  ElectorCompletion *completion; /* likewise */

  /* Owned */
  GHashTable *buffers; /* from an ElectorDraft, or NULL for listings, to its buffer. None is freed before the view. */
  ElectorCodeBuffer *buffer; /* the one of them that is shown */
  GArray *lights;            /* of ElectorCodeLight */
  ElectorCodeRuns runs;      /* of the step that the selected line stands for */
  ElectorNodeErrors errors;
  ElectorStepProbe *probe;
  ElectorEditor *editor; /* or NULL */
  ElectorDraft *draft;   /* whose text is shown, or NULL */
  GArray *warnings;      /* of ElectorPythonWarning, or NULL */
  GByteArray *marks;     /* for a draft or its trial, the ElectorListingChange of each line */

  /* State */
  const ElectorProtocol *protocol; /* whose text is shown, or NULL */
  guint32 rules;                   /* the switches that are on in it */
  ElectorListingLanguage language;
  gboolean wants_c; /* It is shown where the algorithm has it. */
  gboolean needs_room;
  gboolean hides_error; /* the card of a node's error is out of view, so the status reports it */
  gboolean is_simple;
  gboolean has_checks;  /* of an assignment, which take the place of Find Bugs */
  gboolean is_compact;  /* the cards below the text are as low as they can be */
  gboolean hides_step;  /* the line that runs is out of view, and the text stays where it is */
  int status_line;      /* that the status explains, from 0; or -1 */
  gboolean is_bug_line; /* a step of Find Bugs has selected the line */
  guint warning_timer;
  guint speech_timer;
  gboolean is_loading; /* the view itself is changing the text */
  gboolean is_at_top;  /* the run has not given a reason yet to scroll away from line 1 */
  guint step;          /* the position of the step that is told, or 0 */
  gboolean told;       /* it has been scrolled to, and explained */
  guint trial_line;    /* to scroll to once the text is measured, counted from 1; or 0 */
  gboolean follows;    /* the run, and not who reads a line */
  guint shown;         /* the run that last_run tells of */

  /* This Step */
  gboolean wants_step;      /* It is shown where the run has one. */
  gboolean is_slide;        /* It is shown alone, in presentation mode. */
  gboolean is_seeking_line; /* The card of the selected line is moving the cursor. */
  gboolean has_paused;      /* since the last frame, at the position paused_at */
  guint paused_at;
  guint position; /* of the cursor in the last frame */
  guint event;    /* the position of the event that is told */
  guint serial;   /* of the probe's outline that it shows, or 0 */
};

static inline ElectorListing *
elector_code_view_get_listing (ElectorCodeView *self)
{
  return elector_code_buffer_get_listing (self->buffer);
}

static inline ElectorCodeText *
elector_code_view_get_text (ElectorCodeView *self)
{
  return ELECTOR_CODE_TEXT (self->view);
}

static inline gboolean
elector_code_view_is_folded (ElectorCodeView *self)
{
  return gtk_widget_get_visible (GTK_WIDGET (self->status_code));
}

static inline gboolean
elector_code_view_shows_step (ElectorCodeView *self)
{
  return gtk_widget_get_visible (GTK_WIDGET (self->step_view));
}

static inline gboolean
elector_code_view_can_edit (ElectorCodeView *self)
{
  return elector_code_text_get_can_edit (elector_code_view_get_text (self));
}

/* The text must not scroll away under the user's hands, or during a search. */
static inline gboolean
elector_code_view_is_typing (ElectorCodeView *self)
{
  return (elector_code_text_get_typing (elector_code_view_get_text (self))
          && gtk_widget_is_focus (GTK_WIDGET (self->view)))
         || (self->find_bar != NULL && gtk_widget_get_focus_child (GTK_WIDGET (self->find_bar)) != NULL);
}

/* elector-code-view.c */
void elector_code_view_show_c (ElectorCodeView *self, gboolean shows);

/* code-bar.c */
void elector_code_view_update_room (ElectorCodeView *self);
void elector_code_view_init_bar (ElectorCodeView *self);
void elector_code_view_update_bar (ElectorCodeView *self);

/* code-errors.c */
gboolean elector_code_view_is_error_hidden (ElectorCodeView *self);
void elector_code_view_scroll_to_error (ElectorCodeView *self);
gboolean elector_code_view_go_to_error (ElectorCodeView *self);
void elector_code_view_update_error (ElectorCodeView *self, ElectorSimulation *simulation);

/* code-gutter.c */
void elector_code_view_init_gutter (ElectorCodeView *self);
void elector_code_view_update_gutter (ElectorCodeView *self, guint highest_id);
void elector_code_view_redraw_gutter (ElectorCodeView *self);
void elector_code_view_update_marks (ElectorCodeView *self);

/* code-line-card.c */
void elector_code_view_set_part_visible (ElectorCodeView *self, GtkWidget *part, gboolean visible);
void elector_code_view_update_runs (ElectorCodeView *self, ElectorSimulation *simulation);
void elector_code_view_update_outcome (ElectorCodeView *self);
void elector_code_view_show_pane (ElectorCodeView *self, gboolean shown);
void elector_code_view_select_line (ElectorCodeView *self, int line);
void elector_code_view_select_cursor_line (ElectorCodeView *self, GParamSpec *pspec, GtkTextBuffer *buffer);
void elector_code_view_queue_speech (ElectorCodeView *self);
void elector_code_view_install_line_actions (GtkWidgetClass *klass);

/* code-status.c */
void elector_code_view_keep_explained (ElectorCodeView *self);
void elector_code_view_scroll_to_line (ElectorCodeView *self);
void elector_code_view_note_scroll (ElectorCodeView *self);
void elector_code_view_follow_run (ElectorView *view, ElectorSimulation *simulation);
void elector_code_view_update_hint (ElectorCodeView *self);

/* code-step.c */
void elector_code_view_install_step (GtkWidgetClass *klass);
void elector_code_view_init_step (ElectorCodeView *self);
void elector_code_view_watch_moves (ElectorCodeView *self, ElectorSimulation *simulation);
void elector_code_view_note_moves (ElectorCodeView *self, ElectorSimulation *simulation);
void elector_code_view_update_views (ElectorCodeView *self);
void elector_code_view_update_step (ElectorCodeView *self, ElectorSimulation *simulation);
void elector_code_view_refit_step (ElectorCodeView *self);

/* code-warnings.c */
void elector_code_view_init_warnings (ElectorCodeView *self);
void elector_code_view_queue_warnings (ElectorCodeView *self);
