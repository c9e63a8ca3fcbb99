/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "window-private.h"

#include "protocols/registry.h"
#include "run/actions.h"
#include "run/elector-library.h"
#include "session/draft-folder.h"
#include "ui/window/window-assignment.h"
#include "ui/views/help/elector-help-window.h"
#include "ui/pages/lab/elector-lab-page.h"
#include "ui/pages/learn/elector-learn-page.h"
#include "ui/views/lesson/elector-lesson-bar.h"
#include "ui/pages/showdown/elector-showdown-page.h"
#include "ui/pages/simulate/elector-branch-button.h"
#include "ui/pages/simulate/elector-library-popover.h"
#include "ui/pages/simulate/elector-simulate-page.h"
#include "ui/views/stage/elector-legend.h"
#include "ui/views/stage/elector-node-disc.h"
#include "ui/window/exercise-window.h"
#include "ui/widgets/elector-fold.h"
#include "ui/widgets/elector-wrap.h"
#include "ui/widgets/helpers.h"
#include "ui/widgets/template.h"
#include "ui/widgets/compat.h"
#include "ui/views/export/elector-export-dialog.h"
#include "ui/views/export/elector-lesson-export-dialog.h"
#include "ui/widgets/accessible-tree.h"
#include "ui/widgets/speech.h"
#include "window-speech.h"
#include "window-close.h"
#include "window-editor.h"
#include "window-files.h"
#include "window-save.h"
#include "window-hall.h"
#include "window-info.h"
#include "window-size.h"
#include "window-open.h"
#include "window-recovery.h"

#include <glib/gi18n.h>
#include <math.h>

/* Below these widths of the header bar its first buttons are icons, and Undo is only in the menu; and the run's name
 * stands in its middle. */
#define TINY_WIDTH 620
#define NARROW_WIDTH 1000

/* From this width on, the Logs tab has room beside the others where they are. */
#define ROOMY_WIDTH 1180

/* The room that the run's name takes from the tabs, in characters. */
#define NAME_CHARS 18

/* As in libadwaita. */
#define TOAST_SECONDS 5

/* The levels of the fold that begin there. */
#define NARROW 1
#define WIDE 2
#define ROOMY 3

G_DEFINE_FINAL_TYPE (ElectorWindow, elector_window, ADW_TYPE_APPLICATION_WINDOW)

/* --- What runs --- */

/* Says what went wrong; NULL: what did before does not any more. */
void
elector_window_complain (ElectorWindow *self, const GError *error)
{
  if (error != NULL)
    {
      gtk_label_set_label (self->error_text, error->message);
      elector_speech_say (self, error->message);
    }
  gtk_revealer_set_reveal_child (self->error_bar, error != NULL);
}

/* Whether what one does is done to the showdown, and not to the simulation. */
gboolean
elector_window_is_showdown (ElectorWindow *self)
{
  return adw_view_stack_get_visible_child (self->pages) == GTK_WIDGET (self->showdown_page);
}

/* What the actions play, step through and undo. */
ElectorPlayer *
elector_window_get_player (ElectorWindow *self)
{
  return elector_window_is_showdown (self) ? ELECTOR_PLAYER (self->showdown) : ELECTOR_PLAYER (self->simulation);
}

/* Puts the focus where one most likely goes on from on the page that is shown. */
void
elector_window_focus_page (ElectorWindow *self)
{
  GtkWidget *page = adw_view_stack_get_visible_child (self->pages);

  if (self->left_from != NULL && gtk_widget_is_ancestor (self->left_from, page))
    gtk_widget_grab_focus (self->left_from);
  else if (!gtk_widget_activate_action (page, "moves.focus-play", NULL) && gtk_widget_get_focus_child (page) == NULL)
    while (gtk_widget_child_focus (page, GTK_DIR_TAB_FORWARD)
           && gtk_widget_has_css_class (gtk_root_get_focus (GTK_ROOT (self)), "readable"))
      continue; /* past sentences, to the first control */
}

/* The tabs are centered, so a fifth one would move the other four. An equal margin on the other side prevents that. */
static void
balance_tabs (ElectorWindow *self)
{
  AdwViewStackPage *logs = adw_view_stack_get_page (self->pages, adw_view_stack_get_child_by_name (self->pages, "logs"));
  int width = 0;

  gtk_widget_set_margin_start (self->switcher, 0);
  if (adw_view_stack_page_get_visible (logs) && elector_fold_get_level (self->header_fold) == ROOMY)
    gtk_widget_measure (self->switcher, GTK_ORIENTATION_HORIZONTAL, -1, NULL, &width, NULL, NULL);
  gtk_widget_set_margin_start (self->switcher, width / 5);
}

/* Shows a page, also one that has been hidden so far, and returns it. */
GtkWidget *
elector_window_show_page (ElectorWindow *self, const char *name)
{
  GtkWidget *page = adw_view_stack_get_child_by_name (self->pages, name);

  adw_view_stack_page_set_visible (adw_view_stack_get_page (self->pages, page), TRUE);
  balance_tabs (self);
  adw_view_stack_set_visible_child (self->pages, page);
  return page;
}

/* The visible page. Borrowed. */
GtkWidget *
elector_window_get_page (ElectorWindow *self)
{
  return adw_view_stack_get_visible_child (self->pages);
}

/* The simulation on the Simulate page. Borrowed. */
ElectorSimulation *
elector_window_get_simulation (ElectorWindow *self)
{
  return self->simulation;
}

/* Borrowed; NULL once the window is disposed. */
ElectorEditor *
elector_window_get_editor (ElectorWindow *self)
{
  return self->editor;
}

/* --- Actions --- */

static void
toggle_play_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorPlayer *player = elector_window_get_player (ELECTOR_WINDOW (widget));

  if (ELECTOR_IS_SIMULATION (player) && elector_player_get_playing (player))
    elector_simulation_freeze (ELECTOR_SIMULATION (player));
  else
    elector_player_set_playing (player, !elector_player_get_playing (player));
}

/* A reset keeps a run with interventions as a branch, and Undo returns to it. */
static void
reset_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorWindow *self = ELECTOR_WINDOW (widget);
  guint n_branches = elector_branches_get_n (elector_simulation_get_branches (self->simulation));

  elector_player_reset (elector_window_get_player (self));
  if (elector_branches_get_n (elector_simulation_get_branches (self->simulation)) > n_branches)
    elector_window_offer_undo (self, _("Run restarted"), "win.undo-run");
}

static void
move_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorPlayer *player = elector_window_get_player (ELECTOR_WINDOW (widget));

  if (g_str_equal (name, "win.step-forward"))
    elector_player_step_forward (player);
  else
    elector_player_step_back (player);
}

static void
toggle_panel_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  GtkWidget *page = elector_window_get_page (ELECTOR_WINDOW (widget));

  if (!gtk_widget_activate_action (page, "simulate.toggle-panel", NULL)
      && !gtk_widget_activate_action (page, "showdown.toggle-details", NULL))
    elector_speech_say (widget, _("This page has no side panel."));
}

static void
maximize_diagram_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  gtk_widget_activate_action (elector_window_get_page (ELECTOR_WINDOW (widget)), "simulate.maximize-diagram", NULL);
}

static void
change_speed_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  elector_player_change_speed (elector_window_get_player (ELECTOR_WINDOW (widget)), g_str_equal (name, "win.faster") ? 1 : -1);
}

/* At most one of these is shown or waits to be: offers to undo do not add up. */
void
elector_window_dismiss_offer (ElectorWindow *self)
{
  if (self->offer_toast != NULL)
    adw_toast_dismiss (self->offer_toast);
  g_clear_weak_pointer (&self->offer_toast);
}

static void
told_dismissed_cb (ElectorWindow *self, AdwToast *toast)
{
  if (self->told_toast == toast)
    g_clear_weak_pointer (&self->told_toast);
}

/* Shows a toast for so many seconds; 0 means until it is closed. libadwaita reads the timeout only when the toast
 * appears, so a caller cannot set it afterwards. A text that is still shown does not queue up again. */
void
elector_window_tell_for (ElectorWindow *self, const char *text, guint seconds)
{
  g_autoptr (AdwToast) toast = elector_toast_new (text);
  gboolean is_repeated = self->told_toast != NULL
                         && g_str_equal (adw_toast_get_title (self->told_toast), adw_toast_get_title (toast));

  elector_speech_say (self, text);
  if (is_repeated)
    return;
  adw_toast_set_timeout (toast, seconds);
  g_set_weak_pointer (&self->told_toast, toast);
  g_signal_connect_object (toast, "dismissed", G_CALLBACK (told_dismissed_cb), self, G_CONNECT_SWAPPED);
  adw_toast_overlay_add_toast (self->toasts, g_steal_pointer (&toast));
}

void
elector_window_tell (ElectorWindow *self, const char *text)
{
  elector_window_tell_for (self, text, TOAST_SECONDS);
}

/* Something that a person should know, from anywhere in the window. */
static void
tell_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  elector_window_tell (ELECTOR_WINDOW (widget), g_variant_get_string (parameter, NULL));
}

static void
memory_cb (ElectorWindow *self)
{
  elector_trace_set_limit ((gsize) g_settings_get_uint (self->settings, "memory-limit") * 1024 * 1024);
}

static void
forgets_cb (ElectorWindow *self)
{
  gboolean forgets;

  g_object_get (self->simulation, "forgets", &forgets, NULL);
  if (forgets)
    elector_window_tell (self, _("This run has reached the memory limit, so its earliest events were dropped"));
}

static void
export_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorWindow *self = ELECTOR_WINDOW (widget);
  ElectorLessonBar *bar = ELECTOR_LESSON_BAR (elector_simulate_page_get_lesson_bar (self->simulate));
  ElectorTime since = 0, until = 0;

  elector_simulate_page_get_seen (self->simulate, &since, &until);
  if (elector_window_is_showdown (self))
    elector_export_dialog_present_showdown (GTK_WINDOW (self), self->showdown);
  else if (adw_view_stack_get_visible_child (self->pages) != GTK_WIDGET (self->simulate))
    elector_lesson_export_dialog_present (GTK_WINDOW (self), NULL);
  else if (elector_lesson_bar_get_lesson (bar) != NULL && g_str_equal (name, "win.export"))
    elector_lesson_export_dialog_present (GTK_WINDOW (self), elector_lesson_bar_get_lesson (bar));
  else
    elector_export_dialog_present (GTK_WINDOW (self), self->simulation, elector_simulate_page_get_subject (self->simulate),
                                   since, until);
}

static void
close_error_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  elector_window_complain (ELECTOR_WINDOW (widget), NULL);
}

/* Moves the focus to the section buttons of Learn. Returns FALSE if that page is not shown. */
static gboolean
focus_learn_links (ElectorWindow *self)
{
  GtkWidget *page = adw_view_stack_get_visible_child (self->pages);

  return GTK_IS_STACK (page)
         && gtk_widget_activate_action (gtk_stack_get_visible_child (GTK_STACK (page)), "learn.focus-links", NULL);
}

/* A listener hears the name of the page. On Learn, only the Back button returns to where the focus was. */
static void
show_page_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorWindow *self = ELECTOR_WINDOW (widget);

  adw_view_stack_set_visible_child_name (self->pages, g_variant_get_string (parameter, NULL));
  if (!elector_speech_is_active () || !focus_learn_links (self))
    elector_window_focus_page (self);
  if (elector_speech_is_active ())
    elector_speech_say (self, gtk_label_get_text (self->page_label));
}

/* What a rule of an algorithm is for; both by their ids. */
static void
find_purpose_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorWindow *self = ELECTOR_WINDOW (widget);
  const ElectorProtocol *protocol;
  const char *algorithm, *id;
  int rule;

  g_variant_get (parameter, "(&s&s)", &algorithm, &id);
  protocol = elector_registry_find_protocol (algorithm);
  rule = protocol != NULL ? elector_protocol_find_rule (protocol, id) : -1;
  if (rule < 0)
    return;
  adw_view_stack_set_visible_child_name (self->pages, "lab");
  elector_lab_page_find_purpose (self->lab, protocol, (guint) rule);
}

static void
show_preset_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorWindow *self = ELECTOR_WINDOW (widget);

  adw_view_stack_set_visible_child_name (self->pages, "lab");
  elector_lab_page_show_preset (self->lab, g_variant_get_string (parameter, NULL));
}

/* Shows what the product on the stage survives, with its settings and with the network at the cursor. */
static void
show_forecast_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorWindow *self = ELECTOR_WINDOW (widget);
  const ElectorState *state = elector_simulation_get_state (self->simulation);
  g_autoptr (ElectorScenario) cluster = NULL;
  g_autoptr (GError) error = NULL;
  const ElectorPresetUse *use = NULL;
  ElectorScenarioParts parts;

  elector_scenario_parts_init_conditions (&parts, elector_simulation_get_scenario (self->simulation),
                                          state->config->n_nodes, state);
  cluster = elector_scenario_new (&parts);
  use = elector_scenario_get_preset (cluster);
  if (use->preset == NULL)
    return;
  if (!elector_preset_check_modeled (use->preset, use->unmodeled, &error))
    {
      g_autofree char *text = g_strdup_printf (_("No forecast: %s"), error->message);

      elector_window_tell (self, text);
      return;
    }
  adw_view_stack_set_visible_child_name (self->pages, "lab");
  elector_lab_page_show_cluster (self->lab, cluster);
}

/* Asks whether something can go wrong after what is on the stage. */
static void
ask_from_here_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorWindow *self = ELECTOR_WINDOW (widget);
  ElectorRun *run = elector_simulation_get_run (self->simulation);
  g_autoptr (ElectorScenario) here = NULL;

  if (elector_run_is_recorded (run))
    {
      gtk_widget_activate_action (widget, "win.tell", "s", _("This run is a recording and cannot be changed"));
      return;
    }
  elector_simulation_set_playing (self->simulation, FALSE);
  here = elector_run_make_scenario (run, elector_branch_get_cursor (elector_branches_get_current (
                                           elector_simulation_get_branches (self->simulation))));
  adw_view_stack_set_visible_child_name (self->pages, "lab");
  elector_lab_page_ask_from (self->lab, here);
}

static void
update_actions (ElectorWindow *self)
{
  GtkWidget *widget = GTK_WIDGET (self);
  ElectorPlayer *player = elector_window_get_player (self);
  ElectorLesson *own = self->files.lesson;
  gboolean simulates = elector_window_get_page (self) == GTK_WIDGET (self->simulate);
  gboolean has_slides = own != NULL && own->challenge == NULL
                        && own == elector_lesson_bar_get_lesson (ELECTOR_LESSON_BAR (self->files.lesson_bar));

  gtk_widget_action_set_enabled (widget, "win.make-slides", simulates && !has_slides);
  gtk_widget_action_set_enabled (widget, "win.edit-slides", simulates && has_slides);
  gtk_widget_action_set_enabled (widget, "win.step-back", elector_player_can_step_back (player));
  gtk_widget_action_set_enabled (widget, "win.undo", elector_player_can_undo (player));
  gtk_widget_action_set_enabled (widget, "win.redo", elector_player_can_redo (player));
  gtk_widget_action_set_enabled (widget, "win.undo-run", elector_player_can_undo (player));
  gtk_widget_action_set_enabled (widget, "win.redo-run", elector_player_can_redo (player));
  elector_widget_set_shown (self->history, elector_player_can_undo (player) || elector_player_can_redo (player));
  gtk_widget_action_set_enabled (widget, "win.export",
                                 elector_window_is_showdown (self) || simulates
                                   || g_strcmp0 (adw_view_stack_get_visible_child_name (self->pages), "learn") == 0);
}

static const char *
describe_back (const char *page)
{
  return g_strcmp0 (page, "learn") == 0      ? _("Back to Learn")
         : g_strcmp0 (page, "logs") == 0     ? _("Back to the Diagnosis")
         : g_strcmp0 (page, "lab") == 0      ? _("Back to the Lab")
         : g_strcmp0 (page, "showdown") == 0 ? _("Back to the Showdown")
                                             : _("Back to My Run");
}

/* The run's name, which may be NULL, must be legible at any width. It stands beside the buttons, and pushes the tabs
 * aside if necessary. In a narrow window, the tabs become a menu with the name below its label. */
static void
arrange_header (ElectorWindow *self, const char *name, gboolean has_back)
{
  guint level = elector_fold_get_level (self->header_fold);
  gboolean is_below = name != NULL && level < WIDE;

  elector_label_tell (self->file_label, is_below ? NULL : name);
  elector_label_tell (self->file_subtitle, is_below ? name : NULL);
  gtk_label_set_width_chars (self->file_label, level == WIDE ? NAME_CHARS : NAME_CHARS / 2);
  for (GtkWidget *tabs = self->switcher; ADW_IS_VIEW_SWITCHER (tabs); tabs = gtk_widget_get_next_sibling (tabs))
    gtk_widget_set_visible (tabs, name == NULL || level != NARROW);
  gtk_widget_set_visible (GTK_WIDGET (self->scenario_button), !has_back || level >= NARROW);
  if (level < (has_back ? ROOMY : NARROW))
    gtk_menu_button_set_icon_name (self->scenario_button, "document-open-symbolic");
  else if (gtk_menu_button_get_label (self->scenario_button) == NULL)
    gtk_menu_button_set_label (self->scenario_button, _("Scenarios"));
}

/* Names the visit or the document. On another page than Simulate, the name would read as the title of that page. */
void
elector_window_update_titles (ElectorWindow *self)
{
  ElectorScenario *scenario = elector_simulation_get_scenario (self->simulation);
  gboolean is_shown = elector_window_get_page (self) == GTK_WIDGET (self->simulate) && self->files.document != NULL;
  const ElectorVisit *visit = is_shown ? elector_simulation_get_context (self->simulation)->visit : NULL;
  const char *back = describe_back (visit != NULL ? visit->page : NULL);
  g_autofree char *title = NULL, *tooltip = NULL;

  if (visit != NULL)
    title = g_strdup (visit->title != NULL                            ? visit->title
                      : elector_scenario_get_title (scenario) != NULL ? elector_scenario_get_title (scenario)
                                                                      : _("Example"));
  else if (is_shown)
    title = elector_files_format_title (&self->files);
  arrange_header (self, title, visit != NULL);
  elector_css_class_set (self->file_label, "dim-label", visit == NULL);

  /* The label may be ellipsized. */
  tooltip = g_strjoin ("\n", gtk_label_get_text (self->file_label), elector_scenario_get_description (scenario), NULL);
  gtk_widget_set_tooltip_text (GTK_WIDGET (self->file_label), tooltip);

  gtk_widget_action_set_enabled (GTK_WIDGET (self), "win.back", visit != NULL);
  gtk_widget_set_visible (self->back, visit != NULL);
  gtk_widget_set_tooltip_text (self->back, back);
  gtk_accessible_update_property (GTK_ACCESSIBLE (self->back), GTK_ACCESSIBLE_PROPERTY_LABEL, back, -1);
}

static void
update_save_shortcuts (ElectorWindow *self)
{
  elector_files_show_save_shortcuts (self->main_menu, self->editor != NULL && elector_window_is_editing (self));
}

static void
release_run (ElectorWindow *self)
{
  self->is_run_held = FALSE;
}

/* Learn has a run of its own, so that of Simulate waits. It continues afterwards, unless something has moved it. */
static void
hold_run (ElectorWindow *self, gboolean hold)
{
  if (hold && elector_simulation_halt (self->simulation) != NULL)
    self->is_run_held = TRUE;
  if (!hold && self->is_run_held)
    {
      release_run (self);
      elector_simulation_set_playing (self->simulation, TRUE);
    }
}

/* The Learn tab is a stack, of which only the exercise has slides. */
static void
update_presented_page (ElectorWindow *self)
{
  GtkWidget *page;

  if (self->hall.window == NULL)
    return;
  page = elector_window_get_page (self);
  if (page == GTK_WIDGET (self->lab) && !elector_lab_page_can_present (self->lab))
    page = NULL;
  elector_hall_set_page (&self->hall, GTK_IS_STACK (page) ? gtk_stack_get_visible_child (GTK_STACK (page)) : page,
                         elector_window_get_player (self));
}

/* An offer to undo is about the page that one has left. */
static void
page_cb (ElectorWindow *self)
{
  GtkWidget *page = adw_view_stack_get_visible_child (self->pages);

  if (GTK_IS_STACK (page) && gtk_widget_get_first_child (page) == NULL)
    gtk_stack_add_named (GTK_STACK (page), elector_learn_page_new (self->editor), "learn");
  if (self->simulation != NULL)
    hold_run (self, GTK_IS_STACK (page));
  if (page == GTK_WIDGET (self->lab))
    elector_lab_page_answer (self->lab);
  gtk_label_set_label (self->page_label, adw_view_stack_page_get_title (adw_view_stack_get_page (self->pages, page)));
  update_presented_page (self);
  elector_window_dismiss_offer (self);
  elector_window_update_titles (self);
  update_actions (self);
  update_save_shortcuts (self);
}

static void
level_cb (ElectorWindow *self)
{
  guint level = elector_fold_get_level (self->header_fold);

  elector_branch_button_set_compact (ELECTOR_BRANCH_BUTTON (self->branch_button), level < ROOMY);
  adw_header_bar_set_centering_policy (self->header, level < ROOMY ? ADW_CENTERING_POLICY_LOOSE
                                                                   : ADW_CENTERING_POLICY_STRICT);
  gtk_widget_set_visible (self->back_label, level >= NARROW);
  gtk_widget_set_visible (self->history, level >= NARROW);
  elector_window_update_titles (self);
  balance_tabs (self);
}

/* Moves place above each widget with the style class "keep-clear" that it overlaps. Returns whether it has moved. */
static gboolean
lift_toasts (GtkWidget *overlay, GtkWidget *widget, GdkRectangle *place)
{
  gboolean has_moved = FALSE;
  graphene_rect_t bounds, toasts = GRAPHENE_RECT_INIT (place->x, place->y, place->width, place->height);

  if (!gtk_widget_get_mapped (widget) || GTK_IS_NATIVE (widget) || !gtk_widget_compute_bounds (widget, overlay, &bounds)
      || !graphene_rect_intersection (&bounds, &toasts, NULL))
    return FALSE;
  if (gtk_widget_has_css_class (widget, "keep-clear"))
    {
      place->y = (int) floorf (bounds.origin.y) - place->height;
      return TRUE;
    }
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL && !has_moved;
       child = gtk_widget_get_next_sibling (child))
    has_moved = lift_toasts (overlay, child, place);
  return has_moved;
}

/* Toasts appear in the bottom corner, over the end of the side panel, or as far above it as the controls and the
 * current event require. */
static gboolean
place_toasts_cb (ElectorWindow *self, GtkWidget *toasts, GdkRectangle *place, GtkWidget *overlay)
{
  int width = gtk_widget_get_width (overlay), minimum, natural;

  if (!ADW_IS_TOAST_OVERLAY (toasts))
    return FALSE;
  gtk_widget_measure (toasts, GTK_ORIENTATION_HORIZONTAL, -1, &minimum, &natural, NULL, NULL);
  place->width = MAX (minimum, MIN (natural, width));
  gtk_widget_measure (toasts, GTK_ORIENTATION_VERTICAL, place->width, NULL, &place->height, NULL, NULL);
  place->x = gtk_widget_get_direction (overlay) == GTK_TEXT_DIR_RTL ? 0 : width - place->width;
  place->y = gtk_widget_get_height (overlay) - place->height;
  while (place->height > 0 && lift_toasts (overlay, elector_window_get_page (self), place))
    continue;
  place->y = MAX (place->y, 0);
  return TRUE;
}

/* Says what has just happened, and offers an action in place of an earlier offer; except in presentation mode. */
void
elector_window_offer_for (ElectorWindow *self, const char *text, const char *label, const char *action, guint seconds)
{
  AdwToast *toast;

  elector_window_dismiss_offer (self);
  if (self->hall.on)
    return;
  toast = elector_toast_new (text);
  adw_toast_set_timeout (toast, seconds);
  adw_toast_set_button_label (toast, label);
  adw_toast_set_detailed_action_name (toast, action);
  self->offer_step = elector_branches_count_steps (elector_simulation_get_branches (self->simulation));
  g_set_weak_pointer (&self->offer_toast, toast);
  elector_speech_say (self, text);
  adw_toast_overlay_add_toast (self->toasts, toast);
}

void
elector_window_offer (ElectorWindow *self, const char *text, const char *label, const char *action)
{
  elector_window_offer_for (self, text, label, action, TOAST_SECONDS);
}

void
elector_window_offer_undo (ElectorWindow *self, const char *text, const char *action)
{
  elector_window_offer (self, text, _("_Undo"), action);
}

static void
offer_undo_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  elector_window_offer_undo (ELECTOR_WINDOW (widget), g_variant_get_string (parameter, NULL), "win.undo-run");
}

static void
replaced_cb (ElectorWindow *self)
{
  elector_window_offer_undo (self, _("Run replaced"), "win.undo-run");
}

static void
step_error_cb (ElectorWindow *self)
{
  elector_window_complain (self, elector_simulation_get_error (self->simulation));
}

static void
follow_player (ElectorWindow *self, ElectorPlayer *player)
{
  g_signal_connect_object (player, "notify::can-step-back", G_CALLBACK (update_actions), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (player, "notify::can-undo", G_CALLBACK (update_actions), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (player, "notify::can-redo", G_CALLBACK (update_actions), self, G_CONNECT_SWAPPED);
}

/* Shows a branch, by its place in the tree, beside the one that is current. */
static void
compare_branch_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorWindow *self = ELECTOR_WINDOW (widget);
  ElectorBranches *branches = elector_simulation_get_branches (self->simulation);

  elector_simulation_set_playing (self->simulation, FALSE);
  if (g_variant_get_uint32 (parameter) >= elector_branches_get_n (branches)) /* it has just gone */
    return;
  elector_showdown_set_branches (self->showdown, elector_branches_get_current (branches),
                                 elector_branches_get (branches, g_variant_get_uint32 (parameter)));
  adw_view_stack_set_visible_child_name (self->pages, "showdown");
  elector_window_focus_page (self);
}

/* --- Files --- */

void
elector_window_show_experiment (ElectorWindow *self, ElectorExperiment *experiment)
{
  elector_window_complain (self, NULL);
  adw_view_stack_set_visible_child_name (self->pages, "lab");
  elector_lab_page_open (self->lab, experiment);
  update_presented_page (self);
  elector_window_focus_page (self);
}

/* Offers to bring a run back; NULL: none is lost any more. */
void
elector_window_offer_lost (ElectorWindow *self, const char *text)
{
  if (text != NULL)
    gtk_label_set_label (self->lost_text, text);
  elector_speech_say (self, text);
  gtk_revealer_set_reveal_child (self->lost_bar, text != NULL);
}

static void
document_cb (ElectorWindow *self)
{
  gboolean has_file = elector_simulation_get_context (self->simulation)->document->file != NULL;
  g_autofree char *title = has_file || elector_document_is_worth_saving (self->files.document)
                             ? elector_files_format_title (&self->files) : NULL;
  /* Translators: a file, and the program's name */
  g_autofree char *full = title != NULL ? g_strdup_printf (_("%s — %s"), title, "Elector") : g_strdup ("Elector");

  gtk_window_set_title (GTK_WINDOW (self), full);
  if (self->offer_step != elector_branches_count_steps (elector_simulation_get_branches (self->simulation)))
    elector_window_dismiss_offer (self);
  elector_window_update_titles (self);
}

/* --- Setting up --- */

/* The settings that menus and keys change, by actions of the same names. */
static const char *const settings_actions[] = { "show-timeline", "show-inspector", "use-writing-layout",
                                                "force-screen-reader-mode" };

static void
add_settings_actions (ElectorWindow *self)
{
  for (gsize i = 0; i < G_N_ELEMENTS (settings_actions); i++)
    {
      g_autoptr (GAction) action = g_settings_create_action (self->settings, settings_actions[i]);

      g_action_map_add_action (G_ACTION_MAP (self), action);
    }
}

static gboolean
elector_window_close_request (GtkWindow *window)
{
  ElectorWindow *self = ELECTOR_WINDOW (window);

  if (!elector_window_keep_work (self))
    return TRUE;
  elector_simulation_set_playing (self->simulation, FALSE);
  elector_player_set_playing (ELECTOR_PLAYER (self->showdown), FALSE);
  elector_document_close (self->files.document);
  return GTK_WINDOW_CLASS (elector_window_parent_class)->close_request (window);
}

/* GtkWindow calls this for Space, when the widget that has the focus does not use it itself, as text fields, buttons,
 * switches and lists do. Then Space starts and pauses; it never activates a node. */
static void
elector_window_activate_focus (GtkWindow *window)
{
  gtk_widget_activate_action (GTK_WIDGET (window), "win.toggle-play", NULL);
}

static gboolean
is_editable (GtkWidget *widget)
{
  return GTK_IS_TEXT (widget) || (GTK_IS_TEXT_VIEW (widget) && gtk_text_view_get_editable (GTK_TEXT_VIEW (widget)));
}

/* A click beside a text field ends the typing, even if it hits nothing that takes the focus. The field's parent has
 * its icons and scrollbars. */
static void
leave_text_field (ElectorWindow *self, GdkEvent *click)
{
  GtkWidget *focus = gtk_window_get_focus (GTK_WINDOW (self)), *page = elector_window_get_page (self), *target;
  double x, y, left, top;

  if (!is_editable (focus) || gdk_event_get_surface (click) != gtk_native_get_surface (GTK_NATIVE (self))
      || !gdk_event_get_position (click, &x, &y))
    return;
  gtk_native_get_surface_transform (GTK_NATIVE (self), &left, &top);
  target = gtk_widget_pick (GTK_WIDGET (self), x - left, y - top, GTK_PICK_DEFAULT);
  if (target != NULL && gtk_widget_is_ancestor (target, page) && target != gtk_widget_get_parent (focus)
      && !gtk_widget_is_ancestor (target, gtk_widget_get_parent (focus)))
    gtk_widget_activate_action (page, "moves.focus-play", NULL);
}

/* A click leaves the focus on a widget as a side effect, and the user has not chosen it for the keyboard. So Space and
 * the arrow keys control the run instead. A screen reader moves the focus without any key. */
static gboolean
handle_playback_key (ElectorWindow *self, guint key, GtkWidget *focus)
{
  if (!self->is_focus_clicked || elector_speech_is_active () || is_editable (focus)
      || (!elector_window_is_showdown (self) && elector_window_get_page (self) != GTK_WIDGET (self->simulate)))
    return FALSE;
  if (key == GDK_KEY_space || key == GDK_KEY_KP_Space)
    elector_window_activate_focus (GTK_WINDOW (self));
  else if (self->hall.on)
    return FALSE;
  else if (key == GDK_KEY_Left || key == GDK_KEY_KP_Left)
    gtk_widget_activate_action (GTK_WIDGET (self), "win.step-back", NULL);
  else if (key == GDK_KEY_Right || key == GDK_KEY_KP_Right)
    gtk_widget_activate_action (GTK_WIDGET (self), "win.step-forward", NULL);
  else /* Up and Down keep their meaning in lists and in the code, but do not lead from a clicked node to another. */
    return ELECTOR_IS_NODE_DISC (focus)
           && (key == GDK_KEY_Up || key == GDK_KEY_KP_Up || key == GDK_KEY_Down || key == GDK_KEY_KP_Down);
  return TRUE;
}

/* While the learner follows a lesson, Page Down and Page Up work as in presentation mode, wherever the focus is. */
static gboolean
handle_lesson_key (ElectorWindow *self, guint key)
{
  ElectorPresentable *page = ELECTOR_PRESENTABLE (self->simulate);

  if (self->hall.on || elector_window_get_page (self) != GTK_WIDGET (page)
      || !elector_lesson_bar_is_quiet (ELECTOR_LESSON_BAR (elector_simulate_page_get_lesson_bar (self->simulate))))
    return FALSE;
  if (key == GDK_KEY_Page_Down || key == GDK_KEY_KP_Page_Down)
    ELECTOR_PRESENTABLE_GET_IFACE (page)->next (page);
  else if (key == GDK_KEY_Page_Up || key == GDK_KEY_KP_Page_Up)
    ELECTOR_PRESENTABLE_GET_IFACE (page)->previous (page);
  else
    return FALSE;
  return TRUE;
}

/* It sees no input while a menu is open, so what counts is how the menu was opened. */
static gboolean
input_cb (ElectorWindow *self, GdkEvent *event)
{
  GdkEventType type = event != NULL ? gdk_event_get_event_type (event) : GDK_DELETE;
  GtkWidget *focus = gtk_window_get_focus (GTK_WINDOW (self));
  gboolean is_in_popover = focus != NULL && gtk_widget_get_native (focus) != GTK_NATIVE (self)
                           && gtk_widget_get_mapped (focus);
  gboolean is_plain;

  if (type == GDK_BUTTON_PRESS || type == GDK_TOUCH_BEGIN)
    {
      self->was_click = self->is_focus_clicked = TRUE;
      leave_text_field (self, event);
    }
  if (type != GDK_KEY_PRESS)
    return GDK_EVENT_PROPAGATE;
  self->was_f8 = gdk_key_event_get_keyval (event) == GDK_KEY_F8;
  is_plain = !is_in_popover && (gdk_event_get_modifier_state (event) & gtk_accelerator_get_default_mod_mask ()) == 0;
  if (is_plain
      && (handle_playback_key (self, gdk_key_event_get_keyval (event), focus)
          || handle_lesson_key (self, gdk_key_event_get_keyval (event))))
    return GDK_EVENT_STOP; /* was_click stays: if a step removes the focus widget, no key has chosen the next one. */
  self->was_click = FALSE;
  return GDK_EVENT_PROPAGATE;
}

/* When the focus widget is hidden, GTK focuses an ancestor. A paned would then take Home, End, Space and the arrow keys
 * for its handle. */
static void
focus_cb (ElectorWindow *self)
{
  self->is_focus_clicked &= self->was_click;
  if (!GTK_IS_PANED (gtk_window_get_focus (GTK_WINDOW (self))) || self->was_f8)
    return;
  if (self->hall.on)
    gtk_window_set_focus (GTK_WINDOW (self), NULL);
  else
    gtk_widget_activate_action (elector_window_get_page (self), "moves.focus-play", NULL);
}

static void
watch_input (ElectorWindow *self)
{
  GtkEventController *controller = gtk_event_controller_legacy_new ();

  gtk_event_controller_set_propagation_phase (controller, GTK_PHASE_CAPTURE);
  g_signal_connect_swapped (controller, "event", G_CALLBACK (input_cb), self);
  gtk_widget_add_controller (GTK_WIDGET (self), controller);
  g_signal_connect (self, "notify::focus-widget", G_CALLBACK (focus_cb), NULL);
}

static void
elector_window_dispose (GObject *object)
{
  ElectorWindow *self = ELECTOR_WINDOW (object);

  release_run (self);
  /* GTK 4.8 tells a window of changed actions that is gone, if a file chooser or a dialog keeps its actions. */
  for (gsize i = 0; i < G_N_ELEMENTS (settings_actions); i++)
    g_action_map_remove_action (G_ACTION_MAP (self), settings_actions[i]);
  if (self->simulate != NULL)
    elector_view_set_simulation (self->simulate, NULL);
  if (self->lab != NULL)
    elector_view_set_simulation (self->lab, NULL);
  if (self->branch_button != NULL)
    elector_view_set_simulation (self->branch_button, NULL);
  g_clear_weak_pointer (&self->left_from);
  g_clear_weak_pointer (&self->told_toast);
  g_clear_weak_pointer (&self->offer_toast);
  elector_hall_clear (&self->hall);
  elector_files_clear (&self->files);
  gtk_widget_dispose_template (GTK_WIDGET (self), ELECTOR_TYPE_WINDOW);
  if (self->editor != NULL)
    g_signal_handlers_disconnect_by_data (self->editor, self);
  g_clear_object (&self->editor);
  g_clear_object (&self->simulation);
  g_clear_object (&self->showdown);
  G_OBJECT_CLASS (elector_window_parent_class)->dispose (object);
}

static void
help_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorScenario *scenario = elector_simulation_get_scenario (ELECTOR_WINDOW (widget)->simulation);

  elector_help_window_present (GTK_WINDOW (widget), elector_scenario_get_config (scenario)->protocol);
}

static void
shortcuts_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  elector_shortcuts_present (GTK_WINDOW (widget));
}

static void
signs_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  elector_legend_present_signs (GTK_WINDOW (widget), ELECTOR_WINDOW (widget)->simulation);
}

/* Presents the current page; from one that has no slides, Simulate. */
static void
hall_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorWindow *self = ELECTOR_WINDOW (widget);

  if (!self->hall.on)
    update_presented_page (self); /* The Lab may show another entry by now. */
  if (self->hall.page == NULL && !elector_lab_page_open_counterexample (self->lab))
    elector_window_show_simulate (self);
  elector_window_dismiss_offer (self);
  elector_hall_set_on (&self->hall, !self->hall.on);
}

/* A lesson shows the branches only while the learner wanders. */
static void
lesson_cb (ElectorLessonBar *bar, gboolean moved, ElectorWindow *self)
{
  elector_widget_set_shown (self->branch_button, !elector_lesson_bar_is_quiet (bar));
  update_actions (self);
}

/* As F5 does everywhere: from the start. A lesson stays where it is. */
static void
present_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorWindow *self = ELECTOR_WINDOW (widget);
  gboolean is_exercise = GTK_IS_STACK (elector_window_get_page (self)) && self->hall.page != NULL;
  gboolean is_forecast = gtk_widget_get_mapped (GTK_WIDGET (self->lab)) && elector_lab_page_can_present (self->lab);

  if (!self->hall.on && elector_window_is_showdown (self))
    gtk_widget_activate_action (GTK_WIDGET (self->showdown_page), "showdown.show-first", NULL);
  else if (!self->hall.on && !is_exercise && !is_forecast && !elector_lab_page_open_counterexample (self->lab)
           && !gtk_widget_get_visible (elector_simulate_page_get_lesson_bar (self->simulate)))
    elector_player_seek_time (elector_window_get_player (self), -1);
  hall_action (widget, name, parameter);
}

static void
install_actions (GtkWidgetClass *klass)
{
  gtk_widget_class_install_action (klass, "win.tell", "s", tell_action);
  gtk_widget_class_install_action (klass, "win.offer-undo", "s", offer_undo_action);
  gtk_widget_class_install_action (klass, "win.compare-branch", "u", compare_branch_action);
  gtk_widget_class_install_action (klass, "win.toggle-play", NULL, toggle_play_action);
  gtk_widget_class_install_action (klass, "win.toggle-side-panel", NULL, toggle_panel_action);
  gtk_widget_class_install_action (klass, "win.maximize-diagram", NULL, maximize_diagram_action);
  gtk_widget_class_install_action (klass, "win.reset", NULL, reset_action);
  gtk_widget_class_install_action (klass, "win.step-forward", NULL, move_action);
  gtk_widget_class_install_action (klass, "win.step-back", NULL, move_action);
  gtk_widget_class_install_action (klass, "win.faster", NULL, change_speed_action);
  gtk_widget_class_install_action (klass, "win.slower", NULL, change_speed_action);
  gtk_widget_class_install_action (klass, "win.export", NULL, export_action);
  gtk_widget_class_install_action (klass, "win.export-run", NULL, export_action);
  gtk_widget_class_install_action (klass, "win.show-page", "s", show_page_action);
  gtk_widget_class_install_action (klass, "win.show-preset", "s", show_preset_action);
  gtk_widget_class_install_action (klass, "win.show-forecast", NULL, show_forecast_action);
  gtk_widget_class_install_action (klass, "win.find-purpose", "(ss)", find_purpose_action);
  gtk_widget_class_install_action (klass, "win.ask-from-here", NULL, ask_from_here_action);
  gtk_widget_class_install_action (klass, "win.close-error", NULL, close_error_action);
  gtk_widget_class_install_action (klass, "win.help", NULL, help_action);
  gtk_widget_class_install_action (klass, "win.show-help-overlay", NULL, shortcuts_action);
  gtk_widget_class_install_action (klass, "win.signs", NULL, signs_action);
  gtk_widget_class_install_action (klass, "win.hall", NULL, hall_action);
  gtk_widget_class_install_action (klass, "win.present", NULL, present_action);

  /* Plain keys are bound here and not as the application's accelerators, so that what has the focus comes first. */
  gtk_widget_class_add_binding_action (klass, GDK_KEY_period, 0, "win.step-forward", NULL);
  gtk_widget_class_add_binding_action (klass, GDK_KEY_comma, 0, "win.step-back", NULL);
  gtk_widget_class_add_binding_action (klass, GDK_KEY_plus, 0, "win.faster", NULL);
  gtk_widget_class_add_binding_action (klass, GDK_KEY_KP_Add, 0, "win.faster", NULL);
  gtk_widget_class_add_binding_action (klass, GDK_KEY_minus, 0, "win.slower", NULL);
  gtk_widget_class_add_binding_action (klass, GDK_KEY_KP_Subtract, 0, "win.slower", NULL);
}

static void
elector_window_class_init (ElectorWindowClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = elector_window_dispose;
  GTK_WINDOW_CLASS (klass)->activate_focus = elector_window_activate_focus;
  GTK_WINDOW_CLASS (klass)->close_request = elector_window_close_request;
  install_actions (widget_class);
  elector_window_install_run_actions (widget_class);
  elector_files_install_actions (widget_class);
  elector_exercise_install_actions (widget_class);
  elector_window_install_assignment_actions (widget_class);
  elector_window_install_editor_actions (widget_class);
  elector_window_install_speech_actions (widget_class);

  ELECTOR_ENSURE_TYPES (ELECTOR_TYPE_BRANCH_BUTTON, ELECTOR_TYPE_FOLD, ELECTOR_TYPE_LAB_PAGE,
                        ELECTOR_TYPE_LIBRARY_POPOVER, ELECTOR_TYPE_SHOWDOWN_PAGE, ELECTOR_TYPE_SIMULATE_PAGE,
                        ELECTOR_TYPE_WRAP);
  gtk_widget_class_set_template_from_resource (widget_class, "/org/elector/Elector/elector-window.ui");
  ELECTOR_BIND_CHILDREN (widget_class, ElectorWindow, toasts, header_fold, header, switcher, page_label, pages, simulate,
                         showdown_page, back, lab, recent_menu, scenario_button, branch_button, file_label,
                         file_subtitle, lost_bar, lost_text, error_bar, error_text, speech_bar, speech_text, main_menu,
                         menu_button, back_label, history);
  ELECTOR_BIND_CALLBACKS (widget_class, level_cb, page_cb, place_toasts_cb, update_presented_page);
  ELECTOR_BIND_CALLBACKS (widget_class, elector_window_show_scenario, elector_window_show_logs, elector_window_complain);
  elector_compat_mend_widgets ();
  elector_accessible_tree_init ();
}

static void
elector_window_init (ElectorWindow *self)
{
  static const char *const speeds[] = { "speed", "pace" };
  g_autoptr (ElectorScenario) scenario = elector_library_new_opening ();
  g_autofree char *drafts = elector_draft_folder_get_default ();

  self->settings = elector_settings_get ();
  self->simulation = elector_simulation_new (scenario);
  self->editor = elector_editor_new (self->simulation, drafts); /* It must hear of a new scenario before the views. */
  g_signal_connect_object (self->settings, "changed::memory-limit", G_CALLBACK (memory_cb), self, G_CONNECT_SWAPPED);
  memory_cb (self);
  gtk_widget_init_template (GTK_WIDGET (self));
  self->showdown = g_object_ref (elector_showdown_page_get_showdown (self->showdown_page));
  for (guint i = 0; i < G_N_ELEMENTS (speeds); i++)
    {
      g_settings_bind (self->settings, speeds[i], self->simulation, speeds[i], G_SETTINGS_BIND_DEFAULT);
      g_settings_bind (self->settings, speeds[i], self->showdown, speeds[i], G_SETTINGS_BIND_DEFAULT);
    }
  /* A window whose size cannot be kept is still one to work in. */
  g_settings_bind (self->settings, "window-width", self, "default-width",
                   G_SETTINGS_BIND_DEFAULT | G_SETTINGS_BIND_NO_SENSITIVITY);
  g_settings_bind (self->settings, "window-height", self, "default-height",
                   G_SETTINGS_BIND_DEFAULT | G_SETTINGS_BIND_NO_SENSITIVITY);
  g_settings_bind (self->settings, "window-maximized", self, "maximized",
                   G_SETTINGS_BIND_DEFAULT | G_SETTINGS_BIND_NO_SENSITIVITY);
  elector_window_fit_monitors (GTK_WINDOW (self), self->settings);
  elector_fold_set_breaks (self->header_fold, ROOMY, (const int[]) { TINY_WIDTH, NARROW_WIDTH, ROOMY_WIDTH });
  g_signal_connect_object (self->simulation, "context-changed", G_CALLBACK (elector_fold_retry), self->header_fold,
                           G_CONNECT_SWAPPED);
  add_settings_actions (self);
  watch_input (self);
  elector_window_init_speech (self, self->speech_bar, self->speech_text);
  elector_files_init (&self->files, self, self->simulation, self->recent_menu,
                      elector_simulate_page_get_lesson_bar (self->simulate));
  g_signal_connect_object (self->files.document, "changed", G_CALLBACK (document_cb), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (self->files.document, "replaced", G_CALLBACK (replaced_cb), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (elector_simulate_page_get_lesson_bar (self->simulate), "changed", G_CALLBACK (lesson_cb),
                           self, 0);

  follow_player (self, ELECTOR_PLAYER (self->simulation));
  follow_player (self, ELECTOR_PLAYER (self->showdown));
  g_signal_connect_object (self->simulation, "moved", G_CALLBACK (release_run), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (self->simulation, "notify::error", G_CALLBACK (step_error_cb), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (self->simulation, "notify::forgets", G_CALLBACK (forgets_cb), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (self->simulation, "notify::scenario", G_CALLBACK (elector_window_update_titles), self,
                           G_CONNECT_SWAPPED);
  g_signal_connect_object (self->editor, "replaced", G_CALLBACK (update_save_shortcuts), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (self->editor, "edited", G_CALLBACK (update_save_shortcuts), self, G_CONNECT_SWAPPED);
  update_save_shortcuts (self);
  elector_hall_init (&self->hall, GTK_WIDGET (self), GTK_WIDGET (self->header_fold));
  elector_window_follow_editor (self);
  elector_simulate_page_set_editor (self->simulate, self->editor);
  elector_view_set_simulation (self->simulate, self->simulation);
  elector_view_set_simulation (self->lab, self->simulation);
  elector_view_set_simulation (self->branch_button, self->simulation);
  page_cb (self);
}

static void
painted_cb (ElectorSimulation *simulation, GdkFrameClock *clock)
{
  g_signal_handlers_disconnect_by_func (clock, painted_cb, simulation);
  elector_simulation_set_unseen (simulation, FALSE);
}

static void
await_paint (ElectorWindow *self)
{
  g_signal_connect_object (gtk_widget_get_frame_clock (GTK_WIDGET (self)), "after-paint", G_CALLBACK (painted_cb),
                           self->simulation, G_CONNECT_SWAPPED);
}

/* A window in which the standard system plays, once all panes are painted. */
ElectorWindow *
elector_window_new (GtkApplication *application)
{
  ElectorWindow *self = g_object_new (ELECTOR_TYPE_WINDOW, "application", application, NULL);

  elector_window_focus_page (self);
  elector_simulation_set_unseen (self->simulation, TRUE);
  g_signal_connect (self, "map", G_CALLBACK (await_paint), NULL);
  elector_simulation_set_playing (self->simulation, TRUE);
  elector_files_offer_lost (&self->files);
  return self;
}

/* Shows what is in file, or says why that is impossible. */
void
elector_window_open (ElectorWindow *self, GFile **files, int n_files)
{
  g_return_if_fail (ELECTOR_IS_WINDOW (self) && n_files > 0);

  elector_files_open_all (&self->files, files, (guint) n_files);
}

/* Borrowed. */
ElectorFiles *
elector_window_get_files (ElectorWindow *self)
{
  return &self->files;
}
