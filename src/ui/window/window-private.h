/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What elector-window.c, which has the widget, shares with window-runs.c. */

#pragma once

#include "ui/pages/lab/elector-lab-page.h"
#include "ui/pages/showdown/elector-showdown-page.h"
#include "ui/pages/simulate/elector-simulate-page.h"
#include "ui/widgets/elector-fold.h"
#include "window-files.h"
#include "window-hall.h"

struct _ElectorWindow
{
  AdwApplicationWindow parent_instance;

  GSettings *settings; /* borrowed */
  ElectorSimulation *simulation;
  gboolean is_run_held; /* the simulation is paused only because Learn is shown */
  ElectorEditor *editor;
  ElectorShowdown *showdown;
  ElectorFiles files;
  ElectorHall hall;

  AdwToast *offer_toast;     /* weak */
  AdwToast *told_toast;      /* weak: the last one without a button, until it is dismissed */
  guint offer_step;          /* the step of Undo that the toast is about; the next step dismisses it */
  gboolean was_click;        /* the last input that a widget got was a click or a touch, not a key */
  gboolean is_focus_clicked; /* no key has moved the focus since the last click */
  gboolean was_f8;           /* the last key was the one that focuses the handle of a paned */

  /* Template children */
  AdwToastOverlay *toasts;
  ElectorFold *header_fold;
  AdwHeaderBar *header;
  GtkWidget *switcher;
  GtkLabel *page_label;
  AdwViewStack *pages;
  ElectorSimulatePage *simulate;
  ElectorShowdownPage *showdown_page;
  GtkWidget *back;
  GtkWidget *back_label;
  GtkWidget *history;   /* the buttons Undo and Redo, whose room is kept so that the tabs do not move */
  GtkWidget *left_from; /* weak: what led from another page to a run, or NULL */
  ElectorLabPage *lab;
  GtkMenuButton *menu_button;
  GMenuModel *main_menu;
  GMenu *recent_menu;
  GtkMenuButton *scenario_button;
  GtkWidget *branch_button;
  GtkLabel *file_label;
  GtkLabel *file_subtitle;
  GtkRevealer *lost_bar;
  GtkLabel *lost_text;
  GtkRevealer *error_bar;
  GtkLabel *error_text;
  GtkRevealer *speech_bar;
  GtkLabel *speech_text;
};

/* elector-window.c */
gboolean elector_window_is_showdown (ElectorWindow *self);
ElectorPlayer *elector_window_get_player (ElectorWindow *self);
void elector_window_focus_page (ElectorWindow *self);
void elector_window_dismiss_offer (ElectorWindow *self);
void elector_window_update_titles (ElectorWindow *self);

/* window-runs.c */
const char *elector_window_show_simulate (ElectorWindow *self);
void elector_window_install_run_actions (GtkWidgetClass *klass);
