/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-controls.h"

#include "trace/event-text.h"
#include "ui/widgets/elector-fold.h"
#include "ui/widgets/helpers.h"
#include "ui/widgets/template.h"
#include "elector-client-box.h"
#include "elector-go-popover.h"
#include "ui/widgets/elector-quality.h"
#include "elector-troubles.h"

#include <glib/gi18n.h>
#include <inttypes.h>
#include <string.h>

/* The most nodes that can be asked for in the window; a scenario file may have more. */
#define NODES_MAX 50

/* The levels of the fold. They begin where the row has room for more: for the word on the button that resets, for the
 * clock, and for everything. */
enum
{
  TINY,
  SMALL,
  ROOMY,
  WIDE
};

struct _ElectorControls
{
  ElectorView parent_instance;

  gboolean simple; /* the row shows only what one needs first */
  gboolean quiet;  /* the same without Reset, beside a lesson */
  gboolean lacks_run;

  /* Template children */
  ElectorFold *fold;
  GtkWidget *row;
  GtkButton *play;
  GtkImage *play_icon;
  GtkStack *play_words;
  GtkLabel *play_label;
  GtkWidget *reset;
  GtkWidget *reset_label;
  GtkDropDown *speed;
  GtkMenuButton *go;
  ElectorGoPopover *go_popover;
  GtkWidget *go_label;
  GtkLabel *clock;
  GtkLabel *count; /* of the steps since the last fault */
  GtkLabel *late; /* says that the speed is not reached */
  GtkLabel *seed;
  GtkSpinButton *nodes;
  GtkWidget *heal;
  GtkWidget *diagram;
  GtkWidget *previous;
  GtkWidget *next;
  GtkWidget *next_key;
  GtkWidget *more;
  GtkWidget *rest; /* what the row has no room for */
  GtkBox *setup;   /* of several simulations */
  GtkWidget *troubles;
};

G_DEFINE_FINAL_TYPE (ElectorControls, elector_controls, ELECTOR_TYPE_VIEW)

static void
show_playing (ElectorControls *self, ElectorSimulation *simulation)
{
  gboolean playing = elector_simulation_get_playing (simulation);
  gboolean are_several = gtk_widget_get_visible (GTK_WIDGET (self->setup));
  gboolean again = are_several && elector_simulation_has_told_all (simulation);
  gboolean has_begun = elector_player_can_step_back (ELECTOR_PLAYER (simulation));
  /* Translators: "Resume" is on a narrow button, and continues a paused run */
  const char *label = playing ? _("Pause") : again ? _("Again") : has_begun ? _("Resume") : _("Start");

  if (strcmp (gtk_label_get_label (self->play_label), label) == 0)
    return;
  gtk_image_set_from_icon_name (self->play_icon,
                                playing ? "media-playback-pause-symbolic" : "media-playback-start-symbolic");
  gtk_label_set_label (self->play_label, label);
  gtk_accessible_update_property (GTK_ACCESSIBLE (self->play), GTK_ACCESSIBLE_PROPERTY_LABEL, label, -1);
}

static void
show_scenario (ElectorControls *self, ElectorScenario *scenario)
{
  guint n = elector_scenario_get_config (scenario)->n_nodes;
  /* Translators: the number that all chance in the run is drawn from */
  g_autofree char *seed = g_strdup_printf (_("Seed %" PRIu64), elector_scenario_get_seed (scenario));

  if (gtk_spin_button_get_value_as_int (self->nodes) == (int) n
      && strcmp (gtk_label_get_label (self->seed), seed) == 0)
    return;
  gtk_spin_button_set_range (self->nodes, 1, MAX (n, NODES_MAX));
  gtk_spin_button_set_value (self->nodes, n);
  gtk_label_set_label (self->seed, seed);
}

/* The count belongs to the step buttons. The events of a recording are lines of logs, and not steps of an algorithm. */
static void
show_count (ElectorControls *self, ElectorSimulation *simulation)
{
  g_autofree char *count = NULL;

  if (elector_simulation_is_stepping (simulation) && !self->simple
      && !elector_run_is_recorded (elector_simulation_get_run (simulation)))
    count = elector_event_format_count (elector_simulation_get_trace (simulation),
                                        elector_simulation_get_event (simulation));
  if (count == NULL && !gtk_widget_get_visible (GTK_WIDGET (self->count)))
    return;
  elector_label_tell (self->count, count);
  gtk_widget_set_tooltip_text (GTK_WIDGET (self->count), count);
  gtk_widget_set_hexpand (GTK_WIDGET (self->go), count == NULL);
}

static void
speed_selected_cb (ElectorControls *self)
{
  ElectorSimulation *simulation = elector_view_get_edited (self);

  if (simulation != NULL && gtk_drop_down_get_selected (self->speed) != GTK_INVALID_LIST_POSITION)
    elector_player_choose_speed (ELECTOR_PLAYER (simulation), gtk_drop_down_get_selected (self->speed));
}

static void
elector_controls_update (ElectorView *view, ElectorSimulation *simulation)
{
  ElectorControls *self = ELECTOR_CONTROLS (view);
  const ElectorNetwork *network = elector_simulation_get_network (simulation);
  g_autofree char *clock = elector_config_format_seconds (elector_simulation_get_state (simulation)->config,
                                                          elector_simulation_get_time (simulation));
  gboolean late;

  g_object_get (simulation, "late", &late, NULL);
  gtk_widget_set_visible (GTK_WIDGET (self->late), late);
  gtk_label_set_label (self->clock, clock);
  gtk_drop_down_set_selected (self->speed, elector_player_find_speed (ELECTOR_PLAYER (simulation)));
  gtk_widget_set_sensitive (self->heal, !elector_network_is_whole (network));
  show_playing (self, simulation);
  show_count (self, simulation);
  show_scenario (self, elector_simulation_get_scenario (simulation));
}

static void
nodes_changed_cb (ElectorControls *self)
{
  if (elector_view_get_edited (self) != NULL)
    g_signal_emit_by_name (self, "nodes-requested", (guint) gtk_spin_button_get_value_as_int (self->nodes));
}

static void
heal_cb (ElectorControls *self)
{
  elector_simulation_intervene (elector_view_get_simulation (self), &(ElectorFault) { .kind = ELECTOR_FAULT_HEAL });
}

/* There is a last button if something is behind it. */
static void
update_more (ElectorControls *self)
{
  gtk_widget_set_visible (self->more, elector_fold_get_level (self->fold) < WIDE
                                        || gtk_widget_get_visible (GTK_WIDGET (self->setup))
                                        || gtk_widget_get_visible (self->troubles));
}

/* The controls that a simple row hides keep their room, so that nothing moves when they appear. A diagram that is
 * open keeps the button that closes it. */
static void
update_simple (ElectorControls *self)
{
  GtkWidget *others[] = { self->previous, self->next, self->next_key, GTK_WIDGET (self->speed), self->diagram };
  gboolean simple = self->simple || self->quiet;
  gboolean is_only_clock = simple && gtk_widget_get_parent (GTK_WIDGET (self->go)) == self->row;

  for (gsize i = 0; i < G_N_ELEMENTS (others); i++)
    elector_widget_set_shown (others[i], !self->lacks_run && (!simple || gtk_widget_get_parent (others[i]) != self->row));
  if (self->quiet && gtk_toggle_button_get_active (GTK_TOGGLE_BUTTON (self->diagram)))
    elector_widget_set_shown (self->diagram, TRUE);
  elector_widget_set_shown (self->reset, !self->quiet && !self->lacks_run);
  elector_widget_set_shown (self->play, !self->lacks_run);
  elector_widget_set_shown (self->go, !self->lacks_run);
  gtk_widget_set_can_target (GTK_WIDGET (self->go), !is_only_clock);
  gtk_widget_set_can_focus (GTK_WIDGET (self->go), !is_only_clock);
}

/* What the row has no room for is behind its last button. */
static void
level_cb (ElectorControls *self)
{
  guint level = elector_fold_get_level (self->fold);
  gboolean are_several = gtk_widget_get_visible (GTK_WIDGET (self->setup));
  GtkWidget *first_extra = are_several ? self->diagram : GTK_WIDGET (self->speed);
  GtkWidget *child, *next;

  /* A button that moves toggles when it finds its action again. GTK aborts if it is mapped before it has a root. */
  g_signal_handlers_block_by_func (self->diagram, update_simple, self);
  while ((child = gtk_widget_get_first_child (self->rest)) != NULL)
    elector_widget_move (child, self->row, self->more);
  child = level == WIDE ? self->more : level == ROOMY ? first_extra : GTK_WIDGET (self->go);
  for (; child != self->more; child = next)
    {
      next = gtk_widget_get_next_sibling (child);
      elector_widget_move (child, self->rest, NULL);
    }
  g_signal_handlers_unblock_by_func (self->diagram, update_simple, self);
  gtk_widget_set_visible (self->reset_label, level > TINY);
  gtk_widget_set_visible (self->go_label, level < ROOMY);
  gtk_widget_set_hexpand (self->more, level < ROOMY);
  if (are_several && level == WIDE)
    gtk_menu_button_set_label (GTK_MENU_BUTTON (self->more), _("Setup"));
  else if (are_several)
    gtk_menu_button_set_icon_name (GTK_MENU_BUTTON (self->more), "elector-more-symbolic");
  elector_css_class_set (self->more, "flat", !are_several || level < WIDE);
  update_more (self);
  update_simple (self);
}

static void
elector_controls_class_init (ElectorControlsClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  ELECTOR_VIEW_CLASS (klass)->update = elector_controls_update;
  g_signal_new ("nodes-requested", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 1,
                G_TYPE_UINT);

  ELECTOR_ENSURE_TYPES (ELECTOR_TYPE_CLIENT_BOX, ELECTOR_TYPE_FOLD, ELECTOR_TYPE_GO_POPOVER,
                        ELECTOR_TYPE_QUALITY, ELECTOR_TYPE_TROUBLES);
  elector_view_class_set_template (klass, "/org/elector/Elector/elector-controls.ui");
  ELECTOR_BIND_CHILDREN (widget_class, ElectorControls, fold, row, play, play_icon, play_label, speed, go, go_popover,
                         go_label, clock, count, late, seed, nodes, heal, diagram, previous, next, next_key,
                         play_words, reset, reset_label, more, rest, setup, troubles);
  ELECTOR_BIND_CALLBACKS (widget_class, speed_selected_cb, nodes_changed_cb, heal_cb, level_cb, elector_quality_apply);
}

/* The button that plays keeps its width when its word changes. */
static void
reserve_play_words (ElectorControls *self)
{
  const char *words[] = { _("Pause"), _("Again"), _("Resume"), _("Start") };

  for (guint i = 0; i < G_N_ELEMENTS (words); i++)
    gtk_stack_add_child (self->play_words,
                         g_object_new (GTK_TYPE_LABEL, "label", words[i], "accessible-role",
                                       GTK_ACCESSIBLE_ROLE_PRESENTATION, NULL));
}

static void
elector_controls_init (ElectorControls *self)
{
  g_autoptr (GtkStringList) speeds = gtk_string_list_new (NULL);

  gtk_widget_init_template (GTK_WIDGET (self));
  reserve_play_words (self);
  for (guint i = 0; i < ELECTOR_N_SPEEDS; i++)
    gtk_string_list_append (speeds, elector_player_get_speed_name (i));
  gtk_drop_down_set_model (self->speed, G_LIST_MODEL (speeds));
  g_object_set (gtk_widget_get_first_child (self->troubles), "orientation", GTK_ORIENTATION_VERTICAL, NULL);
  g_signal_connect_object (self->diagram, "toggled", G_CALLBACK (update_simple), self, G_CONNECT_SWAPPED);
  elector_fold_set_breaks (self->fold, WIDE, (const int[WIDE]) { 0 });
}

/* Whether one finds here, too, what disturbs the messages. */
void
elector_controls_set_has_troubles (ElectorControls *self, gboolean has_troubles)
{
  gtk_widget_set_visible (self->troubles, has_troubles);
  update_more (self);
}

/* Whether there is only what one needs first. */
void
elector_controls_set_simple (ElectorControls *self, gboolean simple)
{
  self->simple = simple;
  update_simple (self);
  elector_view_queue_update (self);
}

/* Whether a lesson leads the way. The hidden controls' shortcuts still work. */
void
elector_controls_set_quiet (ElectorControls *self, gboolean quiet)
{
  self->quiet = quiet;
  update_simple (self);
}

/* Without a run, only the page's button and the setup remain. */
void
elector_controls_set_has_run (ElectorControls *self, gboolean has_run)
{
  self->lacks_run = !has_run;
  update_simple (self);
}

/* The simulation is one of several, of different algorithms: one can go only to what all of them have, and their system
 * is set up behind the last button. The page adds a button to the row, and a setting to that setup. */
void
elector_controls_set_are_several (ElectorControls *self, GtkWidget *button, GtkWidget *setting)
{
  gtk_widget_insert_before (button, self->row, self->more);
  gtk_box_prepend (self->setup, setting);
  elector_widget_move (self->speed, self->setup, GTK_WIDGET (self->seed));
  gtk_widget_set_visible (GTK_WIDGET (self->setup), TRUE);
  gtk_widget_set_tooltip_text (self->more, _("Third algorithm, nodes, network and speed"));
  gtk_accessible_update_property (GTK_ACCESSIBLE (self->more), GTK_ACCESSIBLE_PROPERTY_LABEL, _("Setup"), -1);
  gtk_widget_set_visible (self->diagram, FALSE);
  elector_go_popover_set_is_common (self->go_popover);

  /* Several runs have no event in common, so their buttons go from one key event to the next. */
  gtk_widget_set_visible (self->next, FALSE);
  gtk_image_set_from_icon_name (GTK_IMAGE (gtk_button_get_child (GTK_BUTTON (self->next_key))),
                                "elector-step-forward-symbolic");
  gtk_actionable_set_action_name (GTK_ACTIONABLE (self->previous), NULL);
  gtk_actionable_set_action_target (GTK_ACTIONABLE (self->previous), "(uuu)", ELECTOR_LANDMARK_BEAT, 0, 0);
  gtk_actionable_set_action_name (GTK_ACTIONABLE (self->previous), "moves.previous");
  gtk_widget_set_tooltip_text (self->previous, _("Previous key event (Page Up)"));
  gtk_accessible_update_property (GTK_ACCESSIBLE (self->previous), GTK_ACCESSIBLE_PROPERTY_LABEL,
                                  _("Previous key event"), -1);
}

/* Asks where to go. */
void
elector_controls_open_moves (ElectorControls *self)
{
  if (gtk_widget_is_ancestor (GTK_WIDGET (self->go), self->rest))
    gtk_menu_button_popup (GTK_MENU_BUTTON (self->more));
  gtk_menu_button_popup (self->go);
}

/* Puts the focus on start and pause, which is what one wants at hand. (Not by the grab_focus() of the class: Tab uses
 * that as well, and could not leave the controls.) */
void
elector_controls_focus_play (ElectorControls *self)
{
  gtk_widget_grab_focus (GTK_WIDGET (self->play));
}
