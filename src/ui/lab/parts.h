/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The parts of the page. */

#pragma once

#include "checker/explorer.h"
#include "checker/verdicts.h"
#include "experiments/experiment.h"
#include "experiments/results.h"
#include "scene/plot-scene.h"
#include "ui/widgets/elector-view.h"

#include <adwaita.h>

/* A form for a search: algorithm, assumption, properties, rule switches and bounds. */
#define ELECTOR_TYPE_CHECKER_FORM (elector_checker_form_get_type ())
G_DECLARE_FINAL_TYPE (ElectorCheckerForm, elector_checker_form, ELECTOR, CHECKER_FORM, AdwBin)

const ElectorSearch *elector_checker_form_get_search (ElectorCheckerForm *self);
void elector_checker_form_set_search (ElectorCheckerForm *self, const ElectorSearch *search);

/* One experiment of the lab: what it is about, its parameters, and what came out: a plot and a table. */
#define ELECTOR_TYPE_EXPERIMENT_VIEW (elector_experiment_view_get_type ())
G_DECLARE_FINAL_TYPE (ElectorExperimentView, elector_experiment_view, ELECTOR, EXPERIMENT_VIEW, ElectorView)

guint elector_experiment_view_get_n_entries (ElectorExperimentView *self);
const char *elector_experiment_view_get_entry_name (ElectorExperimentView *self, guint entry);
guint elector_experiment_view_get_own_entry (ElectorExperimentView *self);
guint elector_experiment_view_add (ElectorExperimentView *self, ElectorExperiment *experiment);
char *elector_experiment_view_format (ElectorExperimentView *self);
void elector_experiment_view_select (ElectorExperimentView *self, guint entry);
void elector_experiment_view_answer (ElectorExperimentView *self);

/* One question of "Can it happen?", and its answer: yes, and the way there in pictures, or no, and the rules on which
 * that rests. Each of them is left out in turn, and the question asked again. */
#define ELECTOR_TYPE_QUESTION_VIEW (elector_question_view_get_type ())
G_DECLARE_FINAL_TYPE (ElectorQuestionView, elector_question_view, ELECTOR, QUESTION_VIEW, AdwBin)

void elector_question_view_ask (ElectorQuestionView *self, const ElectorSearch *search);
void elector_question_view_keep_blanks (ElectorQuestionView *self, ElectorSearch *search);

/* The parameters of an experiment that one can set: a box with a choice of algorithms, and what is measured. */
void elector_algorithms_show (GtkWidget *algorithms, const ElectorExperiment *experiment);
void elector_algorithms_apply (GtkWidget *algorithms, ElectorExperiment *experiment);
void elector_measures_offer (GtkDropDown *measures, gboolean crashes, const ElectorQuantity *chosen);
const ElectorQuantity *elector_measures_get (GtkDropDown *measures);
char *elector_experiment_describe (const ElectorExperiment *experiment);

/* The answers to "Can it happen?": how they look, and what each rule of an algorithm does to them. */
void elector_answer_show (GtkWidget *widget, const ElectorSearch *search, const ElectorSearchVerdict *verdict);
const char *elector_answer_get_word (const ElectorSearchVerdict *verdict);
char *elector_answer_format (const ElectorSearchVerdict *verdict);
char *elector_answer_explain (const ElectorSearch *search, const ElectorSearchVerdict *verdict);
GtkWidget *elector_answer_make_label (const char *text, const char *css_class);
GtkWidget *elector_answer_make_picture (ElectorScenario *run, int rule, ElectorTime time, const char *sentence,
                                        gboolean has_room);
GtkWidget *elector_answer_make_table (const ElectorProtocol *protocol);

/* What came out of an experiment, as a table. A number that some run has is a button with the action
 * "experiment.show-run" (setting, run). */
GtkWidget *elector_lab_table_new (const ElectorResults *results);
GtkWidget *elector_lab_table_scroll (GtkWidget *table);
void elector_lab_reveal (GtkExpander *expander);

/* A plot whose dots can be read and opened, with the pointer and with the keyboard.
 *
 * Signal "activated" (guint64 id): a dot was clicked, or Enter was pressed on it. */
#define ELECTOR_TYPE_PLOT (elector_plot_get_type ())
G_DECLARE_FINAL_TYPE (ElectorPlot, elector_plot, ELECTOR, PLOT, GtkWidget)

/* What a dot stands for, in a few lines. Owned by the caller. */
typedef char *(*ElectorPlotDescribe) (const ElectorPlotPick *pick, guint64 id, gpointer user_data);

void elector_plot_set_scene (ElectorPlot *self, ElectorPlotScene *scene, ElectorPlotDescribe describe,
                             gpointer user_data);
ElectorPlotScene *elector_plot_get_scene (ElectorPlot *self);

/* The lab: a list of what can be tried, and beside it what is tried.
 *
 * Signal "show-run" (ElectorScenario, gint64 time, gboolean plays): somebody wants to see a run, from about that time
 * on, or at rest, at that time. */
#define ELECTOR_TYPE_LAB_PAGE (elector_lab_page_get_type ())
G_DECLARE_FINAL_TYPE (ElectorLabPage, elector_lab_page, ELECTOR, LAB_PAGE, ElectorView)

void elector_lab_page_ask_from (ElectorLabPage *self, ElectorScenario *run);
void elector_lab_page_find_purpose (ElectorLabPage *self, const ElectorProtocol *protocol, guint rule);
void elector_lab_page_answer (ElectorLabPage *self);
void elector_lab_page_open (ElectorLabPage *self, ElectorExperiment *experiment);
