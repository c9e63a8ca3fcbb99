/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-lab-page.h"

#include "protocols/registry.h"
#include "ui/widgets/elector-presentable.h"
#include "ui/widgets/helpers.h"
#include "ui/widgets/template.h"
#include "elector-experiment-view.h"
#include "elector-question-view.h"
#include "elector-settings-view.h"
#include "lab-answer.h"

#include <adwaita.h>
#include <glib/gi18n.h>

struct _ElectorLabPage
{
  ElectorView parent_instance;

  /* Template children */
  AdwLeaflet *leaflet;
  GtkWidget *list;
  GtkWidget *content;
  GtkListBox *cluster;
  GtkListBox *experiments;
  GtkDropDown *algorithm;
  GtkListBox *questions;
  GtkScrolledWindow *scroller;
  GtkStack *views;
  ElectorExperimentView *experiment;
  ElectorQuestionView *question;
  ElectorSettingsView *settings;
  GtkWidget *rules;
  AdwBin *table;

  const ElectorQuestion *asked; /* last, or NULL: another algorithm is asked the same */
  guint revision;               /* the newest in the registry when the algorithms were listed */
  const ElectorProtocol *listed; /* whose questions are listed, or NULL */
};

static void presentable_init (ElectorPresentableInterface *iface);

G_DEFINE_FINAL_TYPE_WITH_CODE (ElectorLabPage, elector_lab_page, ELECTOR_TYPE_VIEW,
                               G_IMPLEMENT_INTERFACE (ELECTOR_TYPE_PRESENTABLE, presentable_init))

static const ElectorProtocol *
get_protocol (ElectorLabPage *self)
{
  return elector_registry_get_protocol (gtk_drop_down_get_selected (self->algorithm));
}

/* Where the model checker refuses the algorithm, the questions remain that the search for failures can answer. */
static gboolean
is_listed (const ElectorQuestion *question, const ElectorProtocol *protocol)
{
  if (protocol->reads_clock)
    return !question->at_rest && elector_protocol_knows (protocol, question->property);
  return elector_question_fits (question, protocol);
}

static void
show_view (ElectorLabPage *self, gpointer view)
{
  gtk_stack_set_visible_child (self->views, view);
  elector_css_class_set (self->list, "beside-forecast", view == self->settings);
  gtk_adjustment_set_value (gtk_scrolled_window_get_vadjustment (self->scroller), 0);
}

/* Where there is room for one of them only, the list gives way to what was chosen in it. */
static void
show_content (ElectorLabPage *self)
{
  adw_leaflet_set_visible_child (self->leaflet, self->content);
}

/* The lists from top to bottom; NULL beyond them. */
static GtkListBox *
get_list (ElectorLabPage *self, int i)
{
  return i == 0 ? self->cluster : i == 1 ? self->questions : i == 2 ? self->experiments : NULL;
}

/* The list with the selected row; without one, a question is shown. */
static GtkListBox *
get_current_list (ElectorLabPage *self)
{
  for (int i = 0; get_list (self, i) != NULL; i++)
    if (gtk_list_box_get_selected_row (get_list (self, i)) != NULL)
      return get_list (self, i);
  return self->questions;
}

/* Of all lists together, one row is selected. */
static void
unselect_others (ElectorLabPage *self, GtkListBox *list)
{
  for (int i = 0; get_list (self, i) != NULL; i++)
    if (get_list (self, i) != list)
      gtk_list_box_unselect_all (get_list (self, i));
}

static void
cluster_selected_cb (ElectorLabPage *self, GtkListBoxRow *row)
{
  if (row == NULL)
    return;
  unselect_others (self, self->cluster);
  show_view (self, self->settings);
}

/* Asks a question with a rule switch on, or ELECTOR_RULE_NONE. */
static void
ask (ElectorLabPage *self, const ElectorQuestion *question, int rule)
{
  ElectorSearch search;

  elector_question_init_search (question, get_protocol (self), rule, &search);
  if (rule == ELECTOR_RULE_NONE)
    elector_question_view_keep_blanks (self->question, &search);
  elector_question_view_ask (self->question, &search);
  show_view (self, self->question);
}

/* An experiment leaves the algorithm of the questions alone: another one has other questions, which would move the row
 * that was just clicked. */
static void
experiment_selected_cb (ElectorLabPage *self, GtkListBoxRow *row)
{
  if (row == NULL)
    return;
  unselect_others (self, self->experiments);
  elector_experiment_view_select (self->experiment, (guint) gtk_list_box_row_get_index (row));
  show_view (self, self->experiment);
}

/* The last rows are about the run on the stage, and about the rules. */
static void
question_selected_cb (ElectorLabPage *self, GtkListBoxRow *row)
{
  guint n;
  int index = 0;
  const ElectorQuestion *questions = elector_questions_get (&n);

  if (row == NULL)
    return;
  unselect_others (self, self->questions);
  for (guint i = 0; i < n; i++)
    if (is_listed (&questions[i], get_protocol (self)) && index++ == gtk_list_box_row_get_index (row))
      {
        self->asked = &questions[i];
        ask (self, &questions[i], ELECTOR_RULE_NONE);
        return;
      }
  adw_bin_set_child (self->table, elector_answer_make_options (get_protocol (self)));
  show_view (self, self->rules);
}

static void
experiment_activated_cb (ElectorLabPage *self)
{
  elector_experiment_view_answer (self->experiment);
  show_content (self);
}

/* --- The lists as one --- */

/* A row is selected when it gets the focus, so Tab would change the answer on its way to it. The lists are therefore
 * one stop for Tab, at the selected row, and the arrow keys lead through all. */
static void
update_tab_stop (ElectorLabPage *self)
{
  for (int i = 0; get_list (self, i) != NULL; i++)
    gtk_widget_set_can_focus (GTK_WIDGET (get_list (self, i)), get_list (self, i) == get_current_list (self));
}

static gboolean
leave_list_cb (GtkWidget *list, GVariant *direction, gpointer user_data)
{
  gtk_widget_set_can_focus (list, FALSE);
  g_signal_emit_by_name (gtk_widget_get_root (list), "move-focus", g_variant_get_int32 (direction));
  update_tab_stop (user_data);
  return TRUE;
}

static gboolean
keynav_failed_cb (ElectorLabPage *self, GtkDirectionType direction, GtkListBox *list)
{
  int index = list == self->cluster ? 0 : list == self->questions ? 1 : 2;
  GtkListBox *other = get_list (self, direction == GTK_DIR_DOWN ? index + 1 : index - 1);
  GtkWidget *row;

  if (other == NULL || (direction != GTK_DIR_DOWN && direction != GTK_DIR_UP))
    return FALSE;
  row = direction == GTK_DIR_DOWN ? gtk_widget_get_first_child (GTK_WIDGET (other))
                                  : gtk_widget_get_last_child (GTK_WIDGET (other));
  gtk_list_box_select_row (other, GTK_LIST_BOX_ROW (row));
  gtk_widget_grab_focus (row);
  return TRUE;
}

static void
join_list (ElectorLabPage *self, GtkListBox *list)
{
  GtkEventController *keys = gtk_shortcut_controller_new ();

  for (guint is_back = 0; is_back < 2; is_back++)
    gtk_shortcut_controller_add_shortcut (
        GTK_SHORTCUT_CONTROLLER (keys),
        gtk_shortcut_new_with_arguments (gtk_keyval_trigger_new (GDK_KEY_Tab, is_back ? GDK_SHIFT_MASK : 0),
                                         gtk_callback_action_new (leave_list_cb, self, NULL), "i",
                                         is_back ? GTK_DIR_TAB_BACKWARD : GTK_DIR_TAB_FORWARD));
  gtk_widget_add_controller (GTK_WIDGET (list), keys);
  g_signal_connect_object (list, "selected-rows-changed", G_CALLBACK (update_tab_stop), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (list, "keynav-failed", G_CALLBACK (keynav_failed_cb), self, G_CONNECT_SWAPPED);
}

/* --- Presentation mode --- */

/* Only the forecast is presented in place. */
gboolean
elector_lab_page_can_present (ElectorLabPage *self)
{
  return gtk_stack_get_visible_child (self->views) == GTK_WIDGET (self->settings);
}

static void
present (ElectorPresentable *page, ElectorPresentation presentation)
{
  ElectorLabPage *self = ELECTOR_LAB_PAGE (page);
  gboolean is_on = presentation != ELECTOR_PRESENTATION_OFF;

  if (gtk_widget_get_visible (self->list) != is_on)
    return;
  show_content (self);
  gtk_widget_set_visible (self->list, !is_on);
  elector_settings_view_set_presented (self->settings, is_on);
  gtk_adjustment_set_value (gtk_scrolled_window_get_vadjustment (self->scroller), 0);
}

static void
scroll (ElectorPresentable *page, GtkScrollType type)
{
  gboolean handled;

  g_signal_emit_by_name (ELECTOR_LAB_PAGE (page)->scroller, "scroll-child", type, FALSE, &handled);
}

static void
show_next (ElectorPresentable *page)
{
  scroll (page, GTK_SCROLL_PAGE_FORWARD);
}

static void
show_previous (ElectorPresentable *page)
{
  scroll (page, GTK_SCROLL_PAGE_BACKWARD);
}

static void
presentable_init (ElectorPresentableInterface *iface)
{
  iface->present = present;
  iface->next = show_next;
  iface->previous = show_previous;
}

/* --- Actions --- */

static void
choose_cb (ElectorLabPage *self)
{
  adw_leaflet_set_visible_child (self->leaflet, self->list);
  gtk_widget_child_focus (self->list, GTK_DIR_TAB_FORWARD);
}

static void
select_row (ElectorLabPage *self, GtkListBox *list, int index)
{
  gtk_list_box_select_row (list, gtk_list_box_get_row_at_index (list, index));
  show_content (self);
}

static void
ask_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  guint question, n;
  int rule;

  g_variant_get (parameter, "(ui)", &question, &rule);
  gtk_list_box_unselect_all (ELECTOR_LAB_PAGE (widget)->questions);
  ask (ELECTOR_LAB_PAGE (widget), &elector_questions_get (&n)[question], rule);
}

static void
show_experiment_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorLabPage *self = ELECTOR_LAB_PAGE (widget);

  select_row (self, self->experiments, (int) elector_experiment_view_get_own_entry (self->experiment));
}

/* --- The lists --- */

/* A question that has not been searched yet has no word beside it. */
static void
update_answer (ElectorLabPage *self, GtkWidget *box, const ElectorQuestion *question)
{
  GtkWidget *answer = gtk_widget_get_last_child (box);
  ElectorSearch search;
  ElectorSearchVerdict verdict;
  g_autofree char *bounds = NULL;
  guint n_nodes;

  elector_verdicts_find_purpose (question, get_protocol (self), ELECTOR_RULE_NONE, &search, &verdict);
  n_nodes = verdict.outcome != ELECTOR_OUTCOME_FOUND ? elector_verdicts_find_case (&search) : 0;
  if (n_nodes > 0)
    verdict = (ElectorSearchVerdict) { ELECTOR_OUTCOME_FOUND, .broken = question->property };
  gtk_label_set_label (GTK_LABEL (answer),
                       verdict.outcome != ELECTOR_OUTCOME_NONE ? elector_answer_get_word (&verdict) : "");
  elector_answer_show (answer, &search, &verdict);
  bounds = n_nodes > 0 ? g_strdup_printf (_("Another search has found this case, with %u nodes."), n_nodes)
                       : elector_search_format_bounds (&search);
  gtk_widget_set_tooltip_text (box, bounds);
}

/* Python algorithms come without stored verdicts, so their answers appear as the searches end. */
static void
searched_cb (ElectorLabPage *self)
{
  GtkListBoxRow *row;

  for (int i = 0; (row = gtk_list_box_get_row_at_index (self->questions, i)) != NULL; i++)
    {
      GtkWidget *box = gtk_list_box_row_get_child (row);
      const ElectorQuestion *question = g_object_get_data (G_OBJECT (box), "question");

      if (question != NULL)
        update_answer (self, box, question);
    }
}

static void
add_question (ElectorLabPage *self, const ElectorQuestion *question)
{
  GtkWidget *box = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 12), *answer = gtk_label_new (NULL);
  GtkWidget *event = elector_label_new (_(question->event), NULL);

  gtk_widget_add_css_class (answer, "heading");
  gtk_widget_set_hexpand (event, TRUE);
  gtk_box_append (GTK_BOX (box), event);
  gtk_box_append (GTK_BOX (box), answer);
  g_object_set_data (G_OBJECT (box), "question", (gpointer) question);
  update_answer (self, box, question);
  gtk_list_box_append (self->questions, box);
}

/* Shows the questions that make sense for the algorithm, once somebody looks. The same one is asked as before, or the
 * first, unless something else is shown. */
static void
algorithm_cb (ElectorLabPage *self)
{
  gboolean has_rules = gtk_stack_get_visible_child (self->views) == self->rules;
  GtkListBoxRow *row;
  int n_rows = 0, selected = 0;
  guint n;
  const ElectorQuestion *questions = elector_questions_get (&n);

  if (!gtk_widget_get_mapped (GTK_WIDGET (self)))
    return;
  self->listed = get_protocol (self);
  while ((row = gtk_list_box_get_row_at_index (self->questions, 0)) != NULL)
    gtk_list_box_remove (self->questions, GTK_WIDGET (row));
  for (guint i = 0; i < n; i++)
    if (is_listed (&questions[i], get_protocol (self)))
      {
        add_question (self, &questions[i]);
        selected = &questions[i] == self->asked ? n_rows : selected;
        n_rows++;
      }
  gtk_list_box_append (self->questions, elector_label_new (_("Can the run in Simulate go wrong?"), NULL));
  row = gtk_list_box_get_row_at_index (self->questions, n_rows);
  gtk_list_box_row_set_selectable (row, FALSE); /* it acts, which arrow keys must not do */
  gtk_actionable_set_action_name (GTK_ACTIONABLE (row), "win.ask-from-here");
  if (get_protocol (self)->n_rules > 0)
    gtk_list_box_append (self->questions, elector_label_new (_("What does each option change?"), NULL));
  if (has_rules && get_protocol (self)->n_rules > 0)
    selected = n_rows + 1;
  if (get_current_list (self) == self->questions)
    gtk_list_box_select_row (self->questions, gtk_list_box_get_row_at_index (self->questions, selected));
}

/* An entry that is not about the chosen algorithm gives way to a question that is. */
static void
algorithm_chosen_cb (ElectorLabPage *self)
{
  gtk_list_box_unselect_all (self->cluster);
  if (gtk_list_box_get_selected_row (self->experiments) != NULL
      && (elector_experiment_view_get_protocols (self->experiment) & elector_registry_get_bit (get_protocol (self))) == 0)
    gtk_list_box_unselect_all (self->experiments);
  algorithm_cb (self);
}

/* The row of an entry, made if there is none yet. */
static GtkWidget *
show_row (ElectorLabPage *self, guint entry)
{
  GtkListBoxRow *row = gtk_list_box_get_row_at_index (self->experiments, (int) entry);
  GtkWidget *label = row != NULL ? gtk_list_box_row_get_child (row) : elector_label_new (NULL, NULL);

  gtk_label_set_label (GTK_LABEL (label), elector_experiment_view_get_entry_name (self->experiment, entry));
  if (row == NULL)
    gtk_list_box_append (self->experiments, label);
  return label;
}

/* Lists the algorithms that were registered since the last call. Returns whether any was added or replaced. */
static gboolean
update_algorithms (ElectorLabPage *self)
{
  GListModel *names = gtk_drop_down_get_model (self->algorithm);
  guint before = self->revision;

  for (guint i = 0; i < elector_registry_get_n_protocols (); i++)
    {
      if (i >= g_list_model_get_n_items (names))
        gtk_string_list_append (GTK_STRING_LIST (names), _(elector_registry_get_protocol (i)->name));
      self->revision = MAX (self->revision, elector_registry_get_revision (elector_registry_get_protocol (i)));
    }
  return self->revision != before;
}

/* The editor may have registered an algorithm, or a new version of one, while another page was shown. */
static void
map_cb (ElectorLabPage *self)
{
  GtkListBoxRow *row = gtk_list_box_get_selected_row (self->experiments);
  ElectorSimulation *simulation = elector_view_get_simulation (self);
  const ElectorProtocol *running = simulation != NULL ? elector_simulation_get_state (simulation)->config->protocol
                                                      : NULL;
  gboolean has_changed = update_algorithms (self);

  /* The user has just edited the algorithm on the stage, and most likely wants to check that. */
  if (has_changed && running != NULL && elector_registry_get_revision (running) == self->revision)
    gtk_drop_down_set_selected (self->algorithm, (guint) elector_registry_get_index (running));
  if (has_changed && row != NULL && gtk_list_box_row_is_selected (row))
    elector_experiment_view_select (self->experiment, (guint) gtk_list_box_row_get_index (row));
  if (self->listed != get_protocol (self))
    algorithm_cb (self);
  else
    searched_cb (self); /* Find Bugs may have found a case. */
}

static void
elector_lab_page_class_init (ElectorLabPageClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  g_signal_new ("show-run", ELECTOR_TYPE_LAB_PAGE, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 3,
                ELECTOR_TYPE_SCENARIO, G_TYPE_INT64, G_TYPE_BOOLEAN);
  gtk_widget_class_install_action (widget_class, "lab.ask", "(ui)", ask_action);
  gtk_widget_class_install_action (widget_class, "lab.show-experiment", NULL, show_experiment_action);
  ELECTOR_ENSURE_TYPES (ELECTOR_TYPE_EXPERIMENT_VIEW, ELECTOR_TYPE_QUESTION_VIEW, ELECTOR_TYPE_SETTINGS_VIEW);
  elector_view_class_set_template (klass, "/org/elector/Elector/elector-lab-page.ui");
  ELECTOR_BIND_CHILDREN (widget_class, ElectorLabPage, leaflet, list, content, experiments, algorithm, questions,
                         scroller, views, experiment, question, rules, table, cluster, settings);
  ELECTOR_BIND_CALLBACKS (widget_class, algorithm_chosen_cb, choose_cb, experiment_selected_cb, experiment_activated_cb,
                          map_cb, question_selected_cb, searched_cb, cluster_selected_cb, show_content);
}

static void
elector_lab_page_init (ElectorLabPage *self)
{
  g_autoptr (GtkStringList) names = gtk_string_list_new (NULL);

  gtk_widget_init_template (GTK_WIDGET (self));
  for (int i = 0; get_list (self, i) != NULL; i++)
    join_list (self, get_list (self, i));
  update_tab_stop (self);
  gtk_drop_down_set_model (self->algorithm, G_LIST_MODEL (names));
  update_algorithms (self);
  for (guint i = 0; i < elector_experiment_view_get_n_entries (self->experiment); i++)
    show_row (self, i);
  show_content (self);
}

/* Answers the question that is open, if one is. */
void
elector_lab_page_answer (ElectorLabPage *self)
{
  if (gtk_list_box_get_selected_row (self->experiments) != NULL)
    elector_experiment_view_answer (self->experiment);
}

/* Emits "show-run" for the counterexample that is on screen, paused at its beginning. Returns FALSE if none is. */
gboolean
elector_lab_page_open_counterexample (ElectorLabPage *self)
{
  return elector_question_view_open_run (self->question);
}

/* Shows an experiment that was read from a file or from another text. */
void
elector_lab_page_open (ElectorLabPage *self, ElectorExperiment *experiment)
{
  guint entry;

  entry = elector_experiment_view_add (self->experiment, experiment);
  gtk_widget_set_tooltip_text (show_row (self, entry), experiment->id);
  gtk_list_box_unselect_all (self->experiments); /* it may have been this one, with another content */
  select_row (self, self->experiments, (int) entry);
}

/* Shows "What survives?" for the preset with that id. */
void
elector_lab_page_show_preset (ElectorLabPage *self, const char *preset)
{
  select_row (self, self->cluster, 0);
  elector_settings_view_choose (self->settings, preset);
}

/* Shows "What survives?" for a scenario that has a preset. */
void
elector_lab_page_show_cluster (ElectorLabPage *self, ElectorScenario *scenario)
{
  select_row (self, self->cluster, 0);
  elector_settings_view_take_over (self->settings, scenario);
}

static void
choose_protocol (ElectorLabPage *self, const ElectorProtocol *protocol)
{
  const ElectorProtocol *current = elector_registry_find_protocol (protocol->id); /* A run may have an old version. */
  int index = current != NULL ? elector_registry_get_index (current) : -1;

  update_algorithms (self);
  if (index >= 0)
    gtk_drop_down_set_selected (self->algorithm, (guint) index);
}

/* Asks whether something can go wrong after the end of a run. */
void
elector_lab_page_ask_from (ElectorLabPage *self, ElectorScenario *run)
{
  ElectorSearch search;

  elector_question_init_search_from (&search, run);
  choose_protocol (self, search.config.protocol);
  unselect_others (self, NULL);
  elector_question_view_ask (self->question, &search);
  show_view (self, self->question);
  show_content (self);
  /* If the focused row went with the old list, GTK would focus the first new row, and so open its question. */
  gtk_widget_child_focus (GTK_WIDGET (self->question), GTK_DIR_TAB_FORWARD);
}

/* Shows what a rule of protocol is for: what happens without it, or else the table of all rules. */
void
elector_lab_page_find_purpose (ElectorLabPage *self, const ElectorProtocol *protocol, guint rule)
{
  guint n;
  const ElectorQuestion *questions = elector_questions_get (&n);

  choose_protocol (self, protocol);
  for (guint i = 0; i < n; i++)
    {
      ElectorSearch search;
      ElectorSearchVerdict verdict;

      if (!elector_question_fits (&questions[i], protocol)
          || !elector_verdicts_find_purpose (&questions[i], protocol, (int) rule, &search, &verdict))
        continue;
      unselect_others (self, NULL);
      ask (self, &questions[i], verdict.outcome == ELECTOR_OUTCOME_FOUND ? (int) rule : ELECTOR_RULE_NONE);
      show_content (self);
      return;
    }
  for (n = 0; gtk_list_box_get_row_at_index (self->questions, (int) n + 1) != NULL;)
    n++;
  select_row (self, self->questions, (int) n);
}
