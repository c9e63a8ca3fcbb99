/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-side-panel.h"

#include "run/scenario-names.h"
#include "run/scenario-preset.h"
#include "ui/views/code/elector-algorithm-chooser.h"
#include "ui/views/debug/elector-output-view.h"
#include "ui/views/debug/elector-variable-table.h"
#include "ui/views/replay/elector-log-lines.h"
#include "ui/views/replay/elector-loss-list.h"
#include "ui/widgets/helpers.h"
#include "ui/widgets/template.h"
#include "elector-inspector.h"

#include <adwaita.h>
#include <glib/gi18n.h>

/* Beside a lesson the code has so much: the line that runs. */
#define FOLDED_HEIGHT 160

/* In a lower panel, the variables take room from the stage only on request. */
#define ROOMY_HEIGHT 680

struct _ElectorSidePanel
{
  ElectorView parent_instance;

  gboolean narrow;
  gboolean is_slide; /* it has only a lesson's step */
  ElectorEditor *editor; /* or NULL; the code view keeps it alive */
  gboolean simple; /* there is only what one needs first */
  gboolean recorded; /* the run that is shown */
  guint n_tabs;      /* the visible ones from elector_side_panel_add_tab() */
  GList *tabs;       /* all of those */
  guint n_output_lines;
  gboolean runs_script;
  ElectorSetupPanel *settings; /* borrowed; NULL until it is needed */

  /* In the writing layout, the places beside the panel; otherwise NULL. Borrowed. */
  AdwBin *tabs_slot;
  AdwBin *task_slot;

  /* Template children */
  GtkBox *column;
  GtkWidget *bar;
  GtkWidget *algorithm_label;
  ElectorAlgorithmChooser *chooser;
  GtkWidget *setup;
  GtkLabel *bugs;
  GtkWidget *switcher;
  GtkToggleButton *log_button;
  GtkToggleButton *code_button;
  GtkWidget *search;
  GtkWidget *upper;
  ElectorLessonBar *lesson_bar;
  AdwClamp *clamp;
  GtkStack *side;
  ElectorCodeView *code;
  ElectorInspector *inspector;
  ElectorLogLines *lines;
  GtkWidget *lower;
  GtkWidget *tab_row;
  GtkWidget *list_switcher;
  GtkStack *lists;
  GtkWidget *losses;
  ElectorLogView *log;
  GtkWidget *variables_tab;
  GtkWidget *table;
  GtkWidget *details; /* for the inspector; visible in the place of the table */
  ElectorOutputView *output;
  GtkButton *fold;
  GtkWidget *task_column;
  GtkStack *tasks;
  AdwBin *buttons_slot;
};

G_DEFINE_FINAL_TYPE (ElectorSidePanel, elector_side_panel, ELECTOR_TYPE_VIEW)

/* Left to itself, the stack would fall back on its first page, which is only for recorded runs. */
static void
offer_tab (ElectorSidePanel *self, gpointer tab, gboolean offered)
{
  if (!offered && gtk_stack_get_visible_child (self->lists) == tab)
    gtk_stack_set_visible_child (self->lists, self->recorded ? self->losses : GTK_WIDGET (self->log));
  gtk_stack_page_set_visible (gtk_stack_get_page (GTK_STACK (gtk_widget_get_parent (tab)), tab), offered);
}

/* The inspector must not hide code that is being debugged, so it then has a tab. Otherwise it takes turns
 * with the code. */
static gpointer
find_inspector_place (ElectorSidePanel *self)
{
  if (self->tabs_slot != NULL || (self->runs_script && !gtk_widget_get_visible (GTK_WIDGET (self->lesson_bar))))
    return self->details;
  return self->side;
}

/* An assignment's tabs stay open. */
static gboolean
can_fold (ElectorSidePanel *self)
{
  return self->tabs_slot != NULL && (self->n_tabs == 0 || self->task_slot != NULL);
}

/* Whether the pane below the stage shows only its tabs. */
gboolean
elector_side_panel_is_folded (ElectorSidePanel *self)
{
  return can_fold (self) && !g_settings_get_boolean (elector_settings_get (), "show-inspector");
}

static void
unfold (ElectorSidePanel *self)
{
  if (elector_side_panel_is_folded (self))
    g_settings_set_boolean (elector_settings_get (), "show-inspector", TRUE);
}

static void
ellipsize_tab (GtkButton *button)
{
  if (GTK_IS_LABEL (gtk_button_get_child (button)))
    gtk_label_set_ellipsize (GTK_LABEL (gtk_button_get_child (button)), PANGO_ELLIPSIZE_END);
}

/* A click on any tab unfolds the pane, and five tabs must fit a narrow window. The switcher makes new buttons whenever
 * its stack gets or loses a page. */
static void
update_pane (ElectorSidePanel *self)
{
  gboolean is_folded = elector_side_panel_is_folded (self);

  for (GtkWidget *button = gtk_widget_get_first_child (self->list_switcher); button != NULL;
       button = gtk_widget_get_next_sibling (button))
    if (g_signal_handler_find (button, G_SIGNAL_MATCH_DATA, 0, 0, NULL, NULL, self) == 0)
      {
        g_signal_connect_swapped (button, "clicked", G_CALLBACK (unfold), self);
        g_signal_connect (button, "notify::child", G_CALLBACK (ellipsize_tab), NULL);
        ellipsize_tab (GTK_BUTTON (button));
      }
  gtk_widget_set_visible (GTK_WIDGET (self->lists), !is_folded);
  elector_css_class_set (self->lower, "folded", is_folded);
  gtk_widget_set_visible (GTK_WIDGET (self->fold), can_fold (self));
  gtk_button_set_icon_name (self->fold, is_folded ? "pan-up-symbolic" : "pan-down-symbolic");
  gtk_widget_set_halign (self->list_switcher, can_fold (self) ? GTK_ALIGN_START : GTK_ALIGN_FILL);
  if (self->task_slot != NULL)
    gtk_widget_set_visible (GTK_WIDGET (self->task_slot), self->n_tabs > 0);
}

/* Below its tab the log has no heading, and its search button stands beside the tabs, which must not move. */
static void
update_search (ElectorSidePanel *self)
{
  gboolean shows_log = gtk_stack_get_visible_child (self->lists) == GTK_WIDGET (self->log);

  elector_widget_move (self->search, self->narrow ? self->bar : self->tab_row, NULL);
  gtk_widget_set_visible (self->search, !self->simple
                                          && (!self->narrow || (shows_log && gtk_widget_get_visible (self->lower))));
  gtk_widget_set_sensitive (self->search, shows_log);
  elector_log_view_set_untitled (self->log, self->narrow || gtk_widget_get_visible (self->list_switcher));
}

/* In a narrow window, code and log take turns. */
static void
update_turns (ElectorSidePanel *self)
{
  gboolean log = gtk_toggle_button_get_active (self->log_button);
  gboolean lesson = gtk_widget_get_visible (GTK_WIDGET (self->lesson_bar));
  gboolean sets_up = elector_side_panel_shows_setup (self);
  gboolean presents_step = elector_code_view_is_presented (self->code);
  gboolean chooses = self->editor != NULL && (sets_up || (!lesson && !self->recorded && !presents_step));
  gboolean inspects = find_inspector_place (self) == self->details;
  gboolean has_line = elector_lesson_bar_get_line (self->lesson_bar) != NULL;
  gboolean has_tabs = self->n_tabs > 0 || inspects;

  offer_tab (self, self->variables_tab, inspects);
  offer_tab (self, self->output, inspects);
  update_pane (self);
  elector_css_class_set (self->lower, "has-tabs", has_tabs && self->tabs_slot == NULL);
  gtk_widget_set_visible (self->bar, self->narrow || chooses || sets_up);
  gtk_widget_set_visible (self->algorithm_label, chooses && !self->narrow);
  gtk_widget_set_visible (GTK_WIDGET (self->chooser), chooses);
  gtk_widget_set_visible (self->setup, sets_up || (chooses && !self->narrow));
  elector_algorithm_chooser_set_has_setup (self->chooser, self->narrow && !sets_up);
  gtk_widget_set_visible (self->switcher, self->narrow && !sets_up);
  gtk_widget_set_visible (GTK_WIDGET (self->side), !lesson || (!self->narrow && has_line)
                                                     || gtk_stack_get_visible_child (self->side) != GTK_WIDGET (self->code));
  gtk_button_set_label (GTK_BUTTON (self->code_button), lesson ? _("Lesson") : self->recorded ? _("Log") : _("Code"));
  gtk_button_set_label (GTK_BUTTON (self->log_button), self->recorded ? _("Why?") : self->n_tabs > 0 ? _("Assignment") : _("Events"));
  gtk_widget_set_visible (self->list_switcher, (self->recorded && !self->narrow) || has_tabs);
  gtk_widget_set_visible (GTK_WIDGET (self->clamp), !self->is_slide || presents_step);
  gtk_widget_set_visible (self->upper, !sets_up && (!self->narrow || !log));
  gtk_widget_set_visible (GTK_WIDGET (self->buttons_slot), !sets_up);
  if (self->settings != NULL)
    elector_setup_panel_set_narrow (self->settings, self->narrow);
  gtk_widget_set_visible (self->lower,
                          sets_up        ? self->tabs_slot != NULL
                          : self->narrow ? log
                                         : !self->is_slide && !elector_lesson_bar_narrates_alone (self->lesson_bar));
  elector_code_view_set_has_checks (self->code, self->n_tabs > 0);
  /* The log shares spare room with the code. Its height never depends on its rows, so the code keeps its size. */
  gtk_widget_set_vexpand (self->lower, self->narrow || self->recorded || self->tabs_slot != NULL
                                         || (!lesson && !has_tabs && !elector_code_view_needs_room (self->code)));
  /* A tab whose title changes must not move the others, unless there is no room for equal ones. */
  gtk_box_layout_set_homogeneous (GTK_BOX_LAYOUT (gtk_widget_get_layout_manager (self->list_switcher)),
                                  !self->narrow && (self->n_tabs == 0 || self->task_slot != NULL));
  update_search (self);
}

/* Borrowed. */
ElectorSetupPanel *
elector_side_panel_get_setup (ElectorSidePanel *self)
{
  if (self->settings != NULL)
    return self->settings;
  self->settings = g_object_new (ELECTOR_TYPE_SETUP_PANEL, "visible", FALSE, NULL);
  g_object_bind_property (self, "simulation", self->settings, "simulation", G_BINDING_SYNC_CREATE);
  if (self->editor != NULL)
    elector_setup_panel_set_editor (self->settings, self->editor);
  gtk_box_insert_child_after (self->column, GTK_WIDGET (self->settings), self->bar);
  return self->settings;
}

gboolean
elector_side_panel_shows_setup (ElectorSidePanel *self)
{
  return self->settings != NULL && gtk_toggle_button_get_active (GTK_TOGGLE_BUTTON (self->setup));
}

/* Setup takes the place of all else, which comes back as it was. */
void
elector_side_panel_show_setup (ElectorSidePanel *self, gboolean shown)
{
  gtk_toggle_button_set_active (GTK_TOGGLE_BUTTON (self->setup), shown);
  if (shown)
    gtk_widget_grab_focus (self->setup);
}

static void
setup_cb (ElectorSidePanel *self)
{
  GtkWidget *settings = GTK_WIDGET (elector_side_panel_get_setup (self));
  gboolean had_focus = gtk_widget_get_focus_child (settings) != NULL || gtk_widget_is_focus (self->setup);

  gtk_widget_set_visible (settings, elector_side_panel_shows_setup (self));
  update_turns (self);
  elector_view_update (self);
  g_signal_emit_by_name (self, "setup-toggled");
  if (had_focus && (!gtk_widget_get_mapped (self->setup) || !gtk_widget_grab_focus (self->setup)))
    gtk_widget_activate_action (GTK_WIDGET (self), "moves.focus-play", NULL);
}

static void
inspector_asked_cb (ElectorSidePanel *self)
{
  if (self->tabs_slot == NULL && g_settings_get_boolean (elector_settings_get (), "show-inspector"))
    elector_side_panel_show_setup (self, FALSE);
}

static void
search_cb (ElectorSidePanel *self)
{
  unfold (self);
  gtk_widget_activate_action (GTK_WIDGET (self->log), "log.search", NULL);
}

static void
show_inspector_cb (ElectorSidePanel *self)
{
  gboolean shown = g_settings_get_boolean (elector_settings_get (), "show-inspector");
  GtkWidget *usual = self->recorded ? GTK_WIDGET (self->lines) : GTK_WIDGET (self->code);
  gpointer place = find_inspector_place (self);
  gboolean is_tab = place == self->details;

  elector_widget_move (self->inspector, place, NULL);
  elector_inspector_set_layout (self->inspector,
                                self->task_slot != NULL ? GTK_ORIENTATION_HORIZONTAL : GTK_ORIENTATION_VERTICAL,
                                place == self->side);
  gtk_stack_set_visible_child (self->side, shown && place == self->side ? GTK_WIDGET (self->inspector) : usual);
  if (shown)
    gtk_toggle_button_set_active (is_tab ? self->log_button : self->code_button, TRUE);
  update_turns (self);
  if (can_fold (self))
    return;
  if (shown && is_tab)
    gtk_stack_set_visible_child (self->lists, self->variables_tab);
  else if (gtk_stack_get_visible_child (self->lists) == self->variables_tab)
    gtk_stack_set_visible_child (self->lists, GTK_WIDGET (self->log));
}

void
elector_side_panel_show_inspector (ElectorSidePanel *self)
{
  gboolean had_focus = gtk_widget_get_focus_child (self->table) != NULL;

  g_settings_set_boolean (elector_settings_get (), "show-inspector", TRUE);
  if (find_inspector_place (self) != self->details)
    return;
  gtk_stack_set_visible_child (self->lists, self->variables_tab);
  gtk_widget_set_visible (self->details, TRUE);
  if (had_focus)
    gtk_widget_child_focus (self->details, GTK_DIR_TAB_FORWARD);
}

static void
show_table_cb (GSimpleAction *action, GVariant *parameter, gpointer data)
{
  ElectorSidePanel *self = data;

  gtk_widget_set_visible (self->details, FALSE);
  gtk_widget_child_focus (self->table, GTK_DIR_TAB_FORWARD);
}

static void
offer_variables_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  if (gtk_widget_get_height (widget) >= ROOMY_HEIGHT)
    unfold (ELECTOR_SIDE_PANEL (widget));
}

static void
update_output_tab (ElectorSidePanel *self, guint n_lines)
{
  g_autofree char *title = NULL;

  if (self->n_output_lines == n_lines)
    return;
  self->n_output_lines = n_lines;
  title = g_strdup_printf ("%s (%u)", _("Output"), n_lines);
  gtk_stack_page_set_title (gtk_stack_get_page (self->lists, GTK_WIDGET (self->output)), n_lines > 0 ? title : _("Output"));
}

/* Names the bugs that are turned on; in a lesson, the header does, and in Setup their fold.
 * A real system may have such an option by design,
 * so its scenario only says how it differs. */
static void
update_bugs (ElectorSidePanel *self, ElectorSimulation *simulation)
{
  const ElectorConfig *config = elector_simulation_get_state (simulation)->config;
  ElectorScenario *scenario = elector_simulation_get_scenario (simulation);
  /* The edited copy of a real system's scenario has lost its preset, but still has the tag. */
  gboolean is_unnamed_product =
      g_strcmp0 (elector_scenario_get_tag (scenario), "systems") == 0 && elector_scenario_get_preset (scenario)->preset == NULL;
  guint32 by_design = is_unnamed_product ? G_MAXUINT32 : ~elector_scenario_list_bugs (scenario);
  g_autofree char *text = elector_names_format_deviations (config, by_design);

  if (elector_lesson_bar_get_lesson (self->lesson_bar) != NULL || elector_side_panel_shows_setup (self))
    g_clear_pointer (&text, g_free);
  elector_label_tell (self->bugs, text);
  elector_css_class_set (self->bugs, "warning", (config->rules & ~by_design) != 0);
}

/* Where a simulated run has its code, one that was recorded has the lines of its logs. */
static void
elector_side_panel_update (ElectorView *view, ElectorSimulation *simulation)
{
  ElectorSidePanel *self = ELECTOR_SIDE_PANEL (view);
  ElectorRun *run = elector_simulation_get_run (simulation);
  gboolean recorded = elector_run_get_observation (run) != NULL;
  gboolean runs_script = elector_simulation_get_state (simulation)->config->protocol->script != NULL
                         && !elector_run_is_recorded (run);

  update_bugs (self, simulation);
  update_output_tab (self, runs_script ? elector_output_view_count (self->output, simulation) : 0);
  if (self->runs_script != runs_script)
    {
      self->runs_script = runs_script;
      /* An open pane must not turn into an inspector that hides the code. */
      if (find_inspector_place (self) == self->side && g_settings_get_boolean (elector_settings_get (), "show-inspector"))
        g_settings_set_boolean (elector_settings_get (), "show-inspector", FALSE);
      show_inspector_cb (self);
    }
  if (self->recorded == recorded)
    return;
  self->recorded = recorded;
  if (recorded)
    elector_side_panel_show_setup (self, FALSE);
  gtk_stack_page_set_visible (gtk_stack_get_page (self->lists, self->losses), self->recorded);
  gtk_stack_set_visible_child (self->lists, recorded ? self->losses : GTK_WIDGET (self->log));
  show_inspector_cb (self);
}

/* A vertical clamp asks for the width in which its child fits a certain height, and that width can exceed the window.
 * So the clamp is vertical only where it must limit the height: beside the stage, in a lesson. */
static void
update_clamp (ElectorSidePanel *self)
{
  gboolean limits_height = gtk_widget_get_visible (GTK_WIDGET (self->lesson_bar)) && !self->narrow;

  gtk_orientable_set_orientation (GTK_ORIENTABLE (self->clamp),
                                  limits_height ? GTK_ORIENTATION_VERTICAL : GTK_ORIENTATION_HORIZONTAL);
  adw_clamp_set_maximum_size (self->clamp, limits_height ? FOLDED_HEIGHT : 9999);
}

/* A lesson leaves only the line that runs, and always as much room for it. */
static void
lesson_cb (ElectorSidePanel *self)
{
  gboolean on = gtk_widget_get_visible (GTK_WIDGET (self->lesson_bar));

  elector_code_view_set_folded (self->code, on);
  gtk_widget_set_vexpand (GTK_WIDGET (self->side), !on);
  gtk_widget_set_size_request (GTK_WIDGET (self->side), -1, on ? FOLDED_HEIGHT : -1);
  update_clamp (self);
  if (on)
    gtk_toggle_button_set_active (self->code_button, TRUE);
  if (self->details != NULL) /* The template has been built. */
    show_inspector_cb (self);
}

/* --- The widget --- */

static void
elector_side_panel_finalize (GObject *object)
{
  g_list_free (ELECTOR_SIDE_PANEL (object)->tabs);
  G_OBJECT_CLASS (elector_side_panel_parent_class)->finalize (object);
}

static void
elector_side_panel_class_init (ElectorSidePanelClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  ELECTOR_VIEW_CLASS (klass)->update = elector_side_panel_update;
  ELECTOR_ENSURE_TYPES (ELECTOR_TYPE_CODE_VIEW, ELECTOR_TYPE_INSPECTOR, ELECTOR_TYPE_LESSON_BAR,
                        ELECTOR_TYPE_LOG_LINES, ELECTOR_TYPE_LOG_VIEW, ELECTOR_TYPE_LOSS_LIST,
                        ELECTOR_TYPE_ALGORITHM_CHOOSER, ELECTOR_TYPE_OUTPUT_VIEW, ELECTOR_TYPE_VARIABLE_TABLE);
  G_OBJECT_CLASS (klass)->finalize = elector_side_panel_finalize;
  gtk_widget_class_install_action (widget_class, "panel.offer-variables", NULL, offer_variables_action);
  elector_view_class_set_template (klass, "/org/elector/Elector/elector-side-panel.ui");
  ELECTOR_BIND_CHILDREN (widget_class, ElectorSidePanel, switcher, log_button, code_button, search, upper, lesson_bar,
                         clamp, side, code, inspector, lines, list_switcher, lists, log, losses, lower, bar,
                         algorithm_label, chooser, setup, column, buttons_slot, bugs, tab_row);
  ELECTOR_BIND_CHILDREN (widget_class, ElectorSidePanel, variables_tab, table, details, output, fold, task_column, tasks);
  ELECTOR_BIND_CALLBACKS (widget_class, lesson_cb, search_cb, setup_cb, update_turns);
  g_signal_new ("setup-toggled", ELECTOR_TYPE_SIDE_PANEL, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 0);
}

static void
elector_side_panel_init (ElectorSidePanel *self)
{
  g_autoptr (GSimpleActionGroup) actions = g_simple_action_group_new ();

  gtk_widget_init_template (GTK_WIDGET (self));
  /* The pane takes its actions along when it is lent. */
  g_action_map_add_action_entries (G_ACTION_MAP (actions), &(GActionEntry) { "show-table", show_table_cb }, 1, self);
  gtk_widget_insert_action_group (self->lower, "panel", G_ACTION_GROUP (actions));
  elector_widget_move (elector_lesson_bar_get_buttons (self->lesson_bar), self->buttons_slot, NULL);
  g_signal_connect_object (elector_settings_get (), "changed::show-inspector", G_CALLBACK (show_inspector_cb), self,
                           G_CONNECT_SWAPPED);
  g_signal_connect_object (elector_settings_get (), "changed::show-inspector", G_CALLBACK (inspector_asked_cb), self,
                           G_CONNECT_SWAPPED);
  gtk_stack_set_visible_child (self->lists, GTK_WIDGET (self->log));
  gtk_stack_page_set_visible (gtk_stack_get_page (self->lists, self->losses), FALSE);
  g_signal_connect_object (self->lists, "notify::visible-child", G_CALLBACK (update_search), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (self->lesson_bar, "changed", G_CALLBACK (update_turns), self, G_CONNECT_SWAPPED);
  show_inspector_cb (self);
}

/* Borrowed. */
ElectorLessonBar *
elector_side_panel_get_lesson_bar (ElectorSidePanel *self)
{
  return self->lesson_bar;
}

/* Borrowed. */
ElectorCodeView *
elector_side_panel_get_code (ElectorSidePanel *self)
{
  return self->code;
}

/* Lets the user choose and edit the algorithm. Call it once. */
void
elector_side_panel_set_editor (ElectorSidePanel *self, ElectorEditor *editor)
{
  elector_algorithm_chooser_set_editor (self->chooser, editor);
  elector_code_view_set_editor (self->code, editor);
  g_signal_connect_object (self->code, "needs-room-changed", G_CALLBACK (update_turns), self, G_CONNECT_SWAPPED);
  self->editor = editor;
  update_turns (self);
}

/* Shows the code if the log or the inspector is in its place. Borrowed. */
ElectorCodeView *
elector_side_panel_show_code (ElectorSidePanel *self)
{
  if (find_inspector_place (self) == self->side || self->narrow)
    g_settings_set_boolean (elector_settings_get (), "show-inspector", FALSE);
  gtk_toggle_button_set_active (self->code_button, TRUE);
  elector_side_panel_show_setup (self, FALSE);
  return self->code;
}

static void
tab_visible_cb (ElectorSidePanel *self, GParamSpec *pspec, GtkWidget *tab)
{
  self->n_tabs = gtk_widget_get_visible (tab) ? self->n_tabs + 1 : self->n_tabs - 1;
  offer_tab (self, tab, gtk_widget_get_visible (tab));
  update_turns (self);
}

static GtkStack *
get_task_stack (ElectorSidePanel *self)
{
  return self->task_slot != NULL ? self->tasks : self->lists;
}

/* Adds a tab of an assignment. It is offered while the widget is visible. Its stack depends on the layout. */
void
elector_side_panel_add_tab (ElectorSidePanel *self, GtkWidget *tab, const char *title)
{
  self->n_tabs += gtk_widget_get_visible (tab) ? 1 : 0;
  self->tabs = g_list_append (self->tabs, tab);
  g_signal_connect_object (tab, "notify::visible", G_CALLBACK (tab_visible_cb), self, G_CONNECT_SWAPPED);
  gtk_stack_add_titled (get_task_stack (self), tab, NULL, title);
  offer_tab (self, tab, gtk_widget_get_visible (tab));
  update_turns (self);
}

/* The open tab stays open. */
static void
move_tasks (ElectorSidePanel *self, AdwBin *task_slot)
{
  GtkStack *old = get_task_stack (self);
  GtkWidget *open = gtk_stack_get_visible_child (old);

  g_object_set (task_slot != NULL ? task_slot : self->task_slot, "child", task_slot != NULL ? self->task_column : NULL,
                "visible", FALSE, NULL);
  self->task_slot = task_slot;
  if (old == self->lists && g_list_find (self->tabs, open) != NULL)
    gtk_stack_set_visible_child (old, self->variables_tab);
  for (GList *tab = self->tabs; tab != NULL; tab = tab->next)
    {
      g_autofree char *title = g_strdup (gtk_stack_page_get_title (gtk_stack_get_page (old, tab->data)));

      elector_widget_move (tab->data, get_task_stack (self), NULL);
      gtk_stack_page_set_title (gtk_stack_get_page (get_task_stack (self), tab->data), title);
      offer_tab (self, tab->data, gtk_widget_get_visible (tab->data));
      if (tab->data == open)
        gtk_stack_set_visible_child (get_task_stack (self), open);
    }
}

/* For the writing layout, leaves only the code in the panel: the tabs go to tabs_slot, and those of an assignment to
 * task_slot if there is one. Two NULLs bring everything back. */
void
elector_side_panel_lend_parts (ElectorSidePanel *self, AdwBin *tabs_slot, AdwBin *task_slot)
{
  gboolean begins = self->tabs_slot == NULL;
  GtkRoot *root = gtk_widget_get_root (GTK_WIDGET (self));
  g_autoptr (GtkWidget) focus = NULL;

  if (self->tabs_slot == tabs_slot && self->task_slot == task_slot)
    return;
  if (root != NULL)
    g_set_object (&focus, gtk_root_get_focus (root));
  gtk_widget_set_visible (GTK_WIDGET (tabs_slot != NULL ? tabs_slot : self->tabs_slot), tabs_slot != NULL);
  self->tabs_slot = tabs_slot;
  if (self->task_slot != task_slot)
    move_tasks (self, task_slot);
  gtk_stack_page_set_title (gtk_stack_get_page (self->lists, GTK_WIDGET (self->log)),
                            tabs_slot != NULL ? _("Event log") : _("Events"));
  elector_widget_move (self->lower, tabs_slot != NULL ? (gpointer) tabs_slot : self->column, NULL);
  if (tabs_slot == NULL)
    gtk_box_reorder_child_after (self->column, self->lower, self->upper);
  elector_css_class_set (self->lower, "lent", tabs_slot != NULL);
  elector_code_view_set_compact (self->code, tabs_slot != NULL);
  show_inspector_cb (self);
  if (begins && can_fold (self))
    gtk_stack_set_visible_child (self->lists, self->variables_tab);

  /* A tab is hidden at the moment of its move, and so has lost the focus. */
  if (focus != NULL && gtk_widget_get_mapped (focus) && gtk_widget_is_sensitive (focus))
    gtk_root_set_focus (root, focus);
}

/* Shows the log if it takes turns. Borrowed. */
ElectorLogView *
elector_side_panel_show_log (ElectorSidePanel *self)
{
  unfold (self);
  gtk_toggle_button_set_active (self->log_button, TRUE);
  gtk_stack_set_visible_child (self->lists, GTK_WIDGET (self->log));
  elector_side_panel_show_setup (self, FALSE);
  elector_lesson_bar_show_events (self->lesson_bar);
  update_turns (self);
  return self->log;
}

/* A narrow page scrolls as a whole, so a lesson's buttons then go to buttons_slot, which stays in view. */
void
elector_side_panel_set_narrow (ElectorSidePanel *self, gboolean narrow, AdwBin *buttons_slot)
{
  self->narrow = narrow;
  elector_widget_move (elector_lesson_bar_get_buttons (self->lesson_bar), narrow ? buttons_slot : self->buttons_slot, NULL);
  update_clamp (self);
  elector_lesson_bar_set_narrow (self->lesson_bar, narrow);
  update_turns (self);
}

void
elector_side_panel_present (ElectorSidePanel *self, ElectorPresentation presentation)
{
  self->is_slide = presentation != ELECTOR_PRESENTATION_OFF;
  elector_lesson_bar_present (self->lesson_bar, presentation);
  update_turns (self);
}

/* Shows This Step alone in presentation mode. */
void
elector_side_panel_present_step (ElectorSidePanel *self, gboolean presents)
{
  if (elector_code_view_is_presented (self->code) == presents)
    return;
  if (presents)
    elector_side_panel_show_code (self);
  elector_code_view_present (self->code, presents);
  update_turns (self);
}

/* Whether there is only what one needs first. */
void
elector_side_panel_set_simple (ElectorSidePanel *self, gboolean simple)
{
  self->simple = simple;
  elector_log_view_set_simple (self->log, simple);
  elector_code_view_set_simple (self->code, simple);
  update_turns (self);
}

/* The node that the inspector shows; see elector_inspector_set_node(). */
void
elector_side_panel_set_node (ElectorSidePanel *self, ElectorNodeId node)
{
  elector_inspector_set_node (self->inspector, node);
}

void
elector_side_panel_focus_inspector (ElectorSidePanel *self)
{
  elector_inspector_focus_values (self->inspector);
}
