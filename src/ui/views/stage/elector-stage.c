/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-stage.h"

#include "core/node-ids.h"
#include "run/scenario-point.h"
#include "scene/evidence-paint.h"
#include "scene/focus-paint.h"
#include "scene/log-layout.h"
#include "scene/resource-scene.h"
#include "scene/stage-paint.h"
#include "session/description.h"
#include "session/fault-tools.h"
#include "session/narrator.h"
#include "trace/log-comparisons.h"
#include "ui/widgets/helpers.h"
#include "ui/widgets/speech.h"
#include "elector-legend.h"
#include "elector-link-dialog.h"
#include "elector-log-grid-view.h"
#include "elector-node-disc.h"
#include "stage-callout.h"
#include "stage-menu.h"
#include "stage-pointer.h"

#include <adwaita.h>
#include <glib/gi18n-lib.h>
#include <math.h>
#include <string.h>

/* How long nodes glide to their places in a new layout. */
#define GLIDE_MSEC 450

/* A shorter way starts no glide, so that the nodes follow a window while it is resized. */
#define GLIDE_MIN_DISTANCE 16.0

/* From this width on, in multiples of the font size, the log grid is shown without a request. */
#define GRID_WIDTH 50

/* From this width on there is room for an invitation of two lines. */
#define ROOMY_WIDTH 520

/* How often a listener is told how to continue. */
#define MAX_PROMPTS 3

#define MIN_WIDTH 150
#define MIN_HEIGHT 140
#define NATURAL_WIDTH 800
#define NATURAL_HEIGHT 500

struct _ElectorStage
{
  ElectorView parent_instance;

  ElectorSimulation *simulation; /* borrowed from the parent class */
  GSignalGroup *nodes_signals;
  guint tick_id;

  GPtrArray *views;     /* of ElectorNodeDisc, borrowed; node i at [i - 1] */
  ElectorNodeId entry;  /* the node that last had the focus, or 0: where Tab enters */
  gboolean inviting;    /* a note says that the leader can be clicked */
  char *task;           /* what is to be done with task_node, or NULL */
  ElectorNodeId task_node;
  guint16 *groups;      /* as last given to the views, node i at [i - 1]; NULL: no partition */
  AdwAnimation *glide;  /* of the nodes to their places, or NULL */
  GArray *from;         /* of ElectorPoint: where each glides from */
  GArray *to;           /* and its place in the layout */
  gboolean is_drawn;    /* The nodes have been on the screen since the stage was mapped. */
  ElectorNarrator narrator;
  ElectorNarration narration;
  gboolean hurries;           /* see update_waits() */
  gboolean is_waiting_wanted; /* by the user */
  guint n_prompts;
  gboolean is_tabbing; /* Tab is moving the focus */
  const ElectorFocus *step_focus; /* borrowed, or NULL */
  ElectorFocus beat_focus;
  ElectorFocus event_focus; /* of the event that the user has chosen, if it has is_event */

  ElectorStageScene scene; /* n_nodes is 0 before the first layout */
  GtkWidget *first;        /* the first of those beside each other, maybe this one; NULL: it is alone */
  GskRenderNode *links;    /* a picture of them, or NULL */
  guint faults_hash;       /* of the faults that the picture and the labels of the sides show */
  ElectorStagePointer pointer;
  GtkWidget *grid;       /* an ElectorLogGridView after the node views, or NULL; a narrow stage may hide it */
  GtkWidget *grid_button; /* requests the grid on a narrow stage; NULL unless the user has that choice */
  gboolean needs_grid;   /* A stage that is one of several shows logs only on request. */
};

G_DEFINE_FINAL_TYPE (ElectorStage, elector_stage, ELECTOR_TYPE_VIEW)

/* --- Time --- */

static gboolean
tick_cb (GtkWidget *widget, GdkFrameClock *clock, gpointer user_data)
{
  elector_simulation_tick (ELECTOR_STAGE (widget)->simulation);
  return G_SOURCE_CONTINUE;
}

/* Runs the tick callback only while something moves on a visible stage. */
static void
update_tick (ElectorStage *self)
{
  gboolean wanted = self->simulation != NULL && gtk_widget_get_mapped (GTK_WIDGET (self))
                    && elector_simulation_get_playing (self->simulation)
                    && !elector_simulation_get_low_power (self->simulation);

  if (wanted && self->tick_id == 0)
    {
      self->tick_id = gtk_widget_add_tick_callback (GTK_WIDGET (self), tick_cb, NULL, NULL);
    }
  else if (!wanted && self->tick_id != 0)
    {
      gtk_widget_remove_tick_callback (GTK_WIDGET (self), self->tick_id);
      self->tick_id = 0;
    }
}

/* --- Nodes --- */

/* Marks in chosen[i - 1] whether node i is selected. Returns how many are. */
static guint
get_selected (ElectorStage *self, gboolean *chosen)
{
  guint n = 0;

  for (guint i = 0; i < self->views->len; i++)
    {
      chosen[i] = elector_node_disc_get_selected (g_ptr_array_index (self->views, i));
      n += chosen[i];
    }
  return n;
}

/* Isolates the selected nodes, or one node. If apply is FALSE, only returns whether that would change anything. */
static gboolean
isolate (ElectorStage *self, ElectorNodeId node, gboolean apply)
{
  g_autofree gboolean *chosen = g_new0 (gboolean, self->views->len);

  if (elector_simulation_get_state (self->simulation)->network.n_nodes != self->views->len)
    return FALSE;
  if (node != ELECTOR_NO_NODE)
    chosen[node - 1] = TRUE;
  else if (get_selected (self, chosen) == 0)
    return FALSE;
  return elector_tools_isolate (self->simulation, chosen, apply);
}

static void
update_actions (ElectorStage *self)
{
  GtkWidget *widget = GTK_WIDGET (self);
  g_autofree gboolean *chosen = g_new0 (gboolean, self->views->len);
  const ElectorState *state = self->simulation != NULL ? elector_simulation_get_state (self->simulation) : NULL;

  gtk_widget_action_set_enabled (widget, "stage.deselect", get_selected (self, chosen) > 0);
  gtk_widget_action_set_enabled (widget, "stage.isolate-selected",
                                 state != NULL && isolate (self, ELECTOR_NO_NODE, FALSE));
  gtk_widget_action_set_enabled (widget, "stage.heal", state != NULL && !elector_network_is_whole (&state->network));
}

static void
set_selected (ElectorStage *self, ElectorNodeDisc *view, gboolean selected)
{
  elector_node_disc_set_selected (view, selected);
  elector_view_update (self);
}

/* Does what a text says, in the words of scenario files. */
static void
do_fault (ElectorStage *self, const char *text)
{
  ElectorFault fault = { 0 };

  if (elector_fault_parse (&fault, text, elector_simulation_get_state (self->simulation)->config, NULL))
    elector_simulation_intervene (self->simulation, &fault);
}

static void
fault_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  do_fault (ELECTOR_STAGE (widget), g_variant_get_string (parameter, NULL));
}

/* What one does with a node, by a click, by its menu or by a key. Other words than these are faults. */
static void
use_tool (ElectorStage *self, const char *tool, ElectorNodeId node)
{
  ElectorNodeDisc *view = g_ptr_array_index (self->views, node - 1);
  const ElectorConfig *config = elector_simulation_get_state (self->simulation)->config;
  g_autofree char *fault = g_strdup_printf ("%s %u", tool, elector_config_get_id (config, node));

  if (g_str_equal (tool, "toggle-crash"))
    elector_simulation_toggle_crash (self->simulation, node);
  else if (g_str_equal (tool, "toggle-pause"))
    elector_tools_toggle_pause (self->simulation, node);
  else if (g_str_equal (tool, "isolate"))
    isolate (self, node, TRUE);
  else if (g_str_equal (tool, "links"))
    elector_link_dialog_present (GTK_WIDGET (self), self->simulation, node);
  else if (g_str_equal (tool, "select"))
    set_selected (self, view, !elector_node_disc_get_selected (view));
  else if (g_str_equal (tool, "menu"))
    elector_stage_menu_popup_for_node (view, self->simulation, isolate (self, node, FALSE));
  else
    do_fault (self, fault);
}

static void
legend_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  elector_legend_present_signs (GTK_WINDOW (gtk_widget_get_root (widget)), elector_view_get_simulation (widget));
}

static void
tool_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorStage *self = ELECTOR_STAGE (widget);
  gboolean recorded;
  const char *tool;
  guint node;

  g_variant_get (parameter, "(&su)", &tool, &node);
  if (self->simulation == NULL || node > elector_simulation_get_state (self->simulation)->config->n_nodes)
    return; /* it has just gone, and is still on the screen */
  recorded = elector_run_is_recorded (elector_simulation_get_run (self->simulation))
             && !(self->step_focus != NULL && self->step_focus->takes_clicks && g_str_equal (tool, "toggle-crash"));
  if (g_str_equal (tool, "inspect"))
    {
      gtk_widget_activate_action (widget, "simulate.inspect", "u", node);
      return;
    }
  if (recorded || g_str_equal (tool, "toggle-crash"))
    gtk_widget_activate_action (widget, "simulate.note-click", NULL);
  if (!recorded)
    use_tool (self, tool, (ElectorNodeId) node);
}

/* What one does with all nodes of a site: "crash", "recover" or "isolate". */
static void
site_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorSimulation *simulation = ELECTOR_STAGE (widget)->simulation;
  const char *tool;
  guint site;

  g_variant_get (parameter, "(&su)", &tool, &site);
  if (simulation == NULL)
    return;
  if (g_str_equal (tool, "isolate"))
    elector_tools_isolate_site (simulation, site, TRUE);
  else
    elector_tools_crash_site (simulation, site, g_str_equal (tool, "crash"), TRUE);
}

static void
isolate_selected_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  isolate (ELECTOR_STAGE (widget), ELECTOR_NO_NODE, TRUE);
}

static void
deselect_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorStage *self = ELECTOR_STAGE (widget);

  for (guint i = 0; i < self->views->len; i++)
    elector_node_disc_set_selected (g_ptr_array_index (self->views, i), FALSE);
  elector_view_update (self);
}

static void
heal_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  elector_simulation_intervene (ELECTOR_STAGE (widget)->simulation, &(ElectorFault) { .kind = ELECTOR_FAULT_HEAL });
}

/* Puts the nodes at a share of their way. */
static void
move_nodes (ElectorStage *self, double share)
{
  for (guint i = 0; i < MIN (self->scene.n_nodes, self->to->len); i++)
    {
      ElectorSegment way = { g_array_index (self->from, ElectorPoint, i), g_array_index (self->to, ElectorPoint, i) };

      self->scene.nodes[i] = share < 1 ? elector_segment_get_point (&way, share) : way.end;
    }
  g_clear_pointer (&self->links, gsk_render_node_unref);
}

static void
glide_cb (double share, ElectorStage *self)
{
  move_nodes (self, share);
  gtk_widget_queue_allocate (GTK_WIDGET (self));
}

/* Leaves the nodes where they are. */
static void
stop_gliding (ElectorStage *self)
{
  if (self->glide != NULL && adw_animation_get_state (self->glide) == ADW_ANIMATION_PLAYING)
    adw_animation_pause (self->glide);
  g_clear_object (&self->glide);
}

static GArray *
copy_places (const ElectorStageScene *scene)
{
  return g_array_append_vals (g_array_new (FALSE, FALSE, sizeof (ElectorPoint)), scene->nodes, scene->n_nodes);
}

/* Whether the scene has the nodes far from their places in the layout before it. */
static gboolean
has_moved_far (ElectorStage *self)
{
  gboolean is_far = self->to->len != self->scene.n_nodes;

  for (guint i = 0; i < self->scene.n_nodes && !is_far; i++)
    is_far = hypot (self->scene.nodes[i].x - g_array_index (self->to, ElectorPoint, i).x,
                    self->scene.nodes[i].y - g_array_index (self->to, ElectorPoint, i).y) >= GLIDE_MIN_DISTANCE;
  return is_far;
}

/* Lays out the sides of a partition in the scene, and lets the nodes glide there from where they were shown. */
static void
arrange (ElectorStage *self, const GArray *shown)
{
  GtkWidget *widget = GTK_WIDGET (self);
  gboolean is_far;

  elector_stage_zones_arrange (&self->scene, elector_simulation_get_state (self->simulation),
                               elector_view_get_pen (self, NULL));
  is_far = has_moved_far (self);
  g_array_append_vals (g_array_set_size (self->to, 0), self->scene.nodes, self->scene.n_nodes);
  if (!is_far)
    {
      move_nodes (self, self->glide != NULL ? adw_animation_get_value (self->glide) : 1);
      return;
    }
  stop_gliding (self);
  g_array_append_vals (g_array_set_size (self->from, 0), self->scene.nodes, self->scene.n_nodes);
  for (guint i = 0; i < MIN (shown->len, self->from->len); i++)
    g_array_index (self->from, ElectorPoint, i) = g_array_index (shown, ElectorPoint, i);
  if (self->is_drawn && elector_has_motion (widget))
    {
      self->glide = adw_timed_animation_new (widget, 0, 1, GLIDE_MSEC,
                                             adw_callback_animation_target_new ((AdwAnimationTargetFunc) glide_cb, self,
                                                                                NULL));
      adw_animation_play (self->glide);
    }
  move_nodes (self, self->glide != NULL ? adw_animation_get_value (self->glide) : 1);
}

/* Tells the views which group of a partition each of them is in. */
static void
update_groups (ElectorStage *self)
{
  const ElectorNetwork *network = elector_simulation_get_network (self->simulation);
  guint n = self->views->len;
  gsize size = n * sizeof *self->groups;
  g_autofree guint16 *numbered = NULL;
  g_autoptr (GArray) shown = NULL;

  if (network->n_nodes != n || (!network->partitioned && self->groups == NULL && self->scene.sides == NULL)
      || (network->partitioned && self->groups != NULL && memcmp (self->groups, network->groups, size) == 0))
    return;
  g_clear_pointer (&self->groups, g_free);
  numbered = g_new0 (guint16, n);
  if (network->partitioned)
    {
      elector_groups_number (network->groups, n, numbered);
      self->groups = g_memdup2 (network->groups, size);
    }
  for (guint i = 0; i < n; i++)
    elector_node_disc_set_group (g_ptr_array_index (self->views, i), numbered[i]);
  if (self->scene.n_nodes != n)
    return;
  shown = copy_places (&self->scene);
  arrange (self, shown);
  gtk_widget_queue_allocate (GTK_WIDGET (self));
}

/* Lets the picture of the links, and the labels and hatching of the sides, follow crashes, recoveries and cuts. */
static void
update_faults (ElectorStage *self)
{
  const ElectorState *state = elector_simulation_get_state (self->simulation);
  guint hash = elector_stage_hash_faults (state, self->step_focus);

  if (hash == self->faults_hash || self->scene.n_nodes != state->network.n_nodes)
    return;
  self->faults_hash = hash;
  g_clear_pointer (&self->links, gsk_render_node_unref);
  elector_stage_zones_read (&self->scene, state);
}

/* While a learner wanders, the lesson's focus only keeps the layout. */
static gboolean
shows_step (ElectorStage *self)
{
  return self->step_focus != NULL && self->step_focus->is_step;
}

static const ElectorClaimEvidence *
get_evidence (ElectorStage *self)
{
  return self->step_focus != NULL ? self->step_focus->evidence : NULL;
}

static void
update_event_focus (ElectorStage *self)
{
  guint event = elector_simulation_get_chosen_event (self->simulation);

  self->event_focus.is_event = FALSE;
  if (!shows_step (self) && event != ELECTOR_NO_RECORD)
    elector_focus_set_event (&self->event_focus, elector_simulation_get_trace (self->simulation), event);
}

/* The focus of the lesson's step; or that of the event that the user has chosen; or that of the current key event, if
 * messages are sent in it; or NULL. A chosen key event keeps all of its messages, and gets the arrow of its event. */
static const ElectorFocus *
get_focus (ElectorStage *self)
{
  const ElectorFocus *event = elector_stage_get_event_focus (self);
  const ElectorBeat *beat;
  gboolean has_messages;

  if (shows_step (self))
    return self->step_focus;
  if (event != NULL && elector_simulation_is_stepping (self->simulation))
    return event;
  beat = elector_simulation_get_beat (self->simulation);
  has_messages = beat != NULL && beat->messages != NULL
                 && elector_beat_is_told (beat, elector_simulation_get_time (self->simulation));
  if (!has_messages)
    return event;
  elector_focus_set_beat (&self->beat_focus, beat, elector_simulation_get_trace (self->simulation),
                          elector_simulation_get_state (self->simulation),
                          elector_simulation_get_position (self->simulation));
  self->beat_focus.is_event = event != NULL;
  self->beat_focus.n_arrows = event != NULL ? event->n_arrows : 0;
  self->beat_focus.arrows[0] = self->event_focus.arrows[0];
  return &self->beat_focus;
}

/* A lesson's focus decides the layout of the grid, even while the learner wanders. */
static const ElectorFocus *
get_grid_focus (ElectorStage *self)
{
  return self->step_focus != NULL ? self->step_focus : get_focus (self);
}

/* Tells the views what to paint. */
static void
update_pictures (ElectorStage *self)
{
  const ElectorState *state = elector_simulation_get_state (self->simulation);
  const ElectorFocus *focus = get_focus (self);
  guint32 newest_term = elector_state_get_newest_term (state);

  for (guint i = 0; i < self->views->len && self->scene.n_nodes == state->config->n_nodes; i++)
    {
      ElectorNodeId id = (ElectorNodeId) (i + 1);
      const ElectorStageLabel *label = elector_stage_scene_get_label (&self->scene, &state->nodes[i].status, id);
      ElectorStageNode picture;

      elector_stage_node_read (&picture, state, focus, newest_term, id);
      elector_node_disc_set_picture (g_ptr_array_index (self->views, i), &picture,
                                     elector_focus_hides (focus, ELECTOR_HIDE_LABELS) ? NULL : label,
                                     self->scene.node_radius);
    }
}

/* --- Speech --- */

/* A lesson has its own pauses, and a stage that is only a backdrop has none. */
static gboolean
waits (ElectorStage *self)
{
  return self->narration == ELECTOR_NARRATION_ALWAYS && !shows_step (self) && self->is_waiting_wanted;
}

/* The guided pace leaves time to read each caption. A listener has had that time in the pause, and would only hear
 * silence, so the run plays in real time up to the next key event. A lesson sets its own speed. */
static void
update_waits (ElectorStage *self)
{
  gboolean hurries;

  self->is_waiting_wanted = elector_speech_waits ();
  self->narrator.looks_ahead = elector_speech_is_active ();
  hurries = waits (self) && elector_speech_is_active ();
  if (self->simulation != NULL)
    elector_simulation_set_waits (self->simulation, waits (self));
  if (self->simulation != NULL && !shows_step (self) && (hurries || self->hurries))
    elector_simulation_set_guided_speed (self->simulation, hurries ? 1 : 0);
  self->hurries = hurries;
}

/* Of stages beside each other, a text says which one it is about. */
static GString *
begin_speech (ElectorStage *self)
{
  const ElectorProtocol *protocol = elector_simulation_get_state (self->simulation)->config->protocol;
  GString *text = g_string_new (NULL);
  GtkWidget *column = GTK_WIDGET (self);
  guint number = 1;

  if (self->first == NULL)
    return text;
  while (column != self->first && !gtk_widget_is_ancestor (self->first, gtk_widget_get_parent (column)))
    column = gtk_widget_get_parent (column);
  while (column != self->first && (column = gtk_widget_get_prev_sibling (column)) != NULL)
    number++;
  /* Translators: the number of a column of the Showdown, and its algorithm */
  g_string_printf (text, _("Run %u, %s:"), number, _(protocol->name));
  return text;
}

/* Says the key events since the last frame. */
static void
narrate (ElectorStage *self)
{
  g_autofree char *events = elector_narrator_follow (&self->narrator, self->simulation);
  gboolean prompts = waits (self) && !elector_simulation_is_stepping (self->simulation);
  g_autoptr (GString) text = NULL;

  if (events == NULL || self->narration == ELECTOR_NARRATION_NEVER || !gtk_widget_get_mapped (GTK_WIDGET (self))
      || (self->narration == ELECTOR_NARRATION_IF_FOCUSED && gtk_widget_get_focus_child (GTK_WIDGET (self)) == NULL))
    return;
  text = begin_speech (self);
  elector_speech_append (text, events);
  if (prompts && self->first == NULL && !elector_simulation_has_next_beat (self->simulation))
    elector_speech_append (text, _("No further key event follows soon."));
  else if (prompts && !elector_simulation_get_playing (self->simulation) && self->n_prompts++ < MAX_PROMPTS)
    elector_speech_append (text, _("Space continues."));
  elector_speech_say (self, text->str);
}

/* Returns where things stand, or with in_full the whole state. */
char *
elector_stage_describe (ElectorStage *self, gboolean in_full)
{
  const ElectorState *state = elector_simulation_get_state (self->simulation);
  const ElectorBeat *beat = elector_simulation_get_beat (self->simulation);
  const ElectorOutlook *outlook = !shows_step (self) ? elector_simulation_get_outlook (self->simulation) : NULL;
  g_autofree char *words = in_full && shows_step (self)
                             ? elector_focus_describe (self->step_focus, elector_simulation_get_trace (self->simulation),
                                                       elector_simulation_get_position (self->simulation), state)
                             : (in_full ? elector_describe_state : elector_describe_standing) (state, outlook);
  g_autofree char *clock = elector_config_format_seconds (state->config, state->time);
  g_autofree char *time = g_strdup_printf (elector_simulation_get_playing (self->simulation) ? _("Playing, at %s.")
                                                                                             : _("Paused at %s."),
                                           clock);
  g_autofree char *last = NULL;
  GString *text = begin_speech (self);

  if (elector_simulation_is_at_point (self->simulation))
    elector_speech_append (text, elector_scenario_get_point_text (elector_simulation_get_scenario (self->simulation)));
  else
    elector_speech_append (text, elector_simulation_get_instruction (self->simulation));
  elector_speech_append (text, elector_simulation_get_verdict (self->simulation, NULL));
  elector_speech_append (text, words);
  if (in_full && !shows_step (self) && elector_state_count_operations (state) > 0
      && elector_client_strip_applies (state, NULL))
    {
      g_autofree char *writes = elector_client_strip_describe (elector_simulation_get_trace (self->simulation),
                                                              elector_simulation_get_position (self->simulation), state);

      elector_speech_append (text, writes);
    }
  if (self->narration == ELECTOR_NARRATION_NEVER)
    return g_string_free (text, FALSE);
  if (beat != NULL && !in_full)
    last = g_strdup_printf (_("Last key event: %s"), elector_beat_get_sentence (beat, state->config));
  elector_speech_append (text, last);
  elector_speech_append (text, time);
  return g_string_free (text, FALSE);
}

void
elector_stage_set_narration (ElectorStage *self, ElectorNarration narration)
{
  self->narration = narration;
  update_waits (self);
}

/* --- Updates --- */

/* Whether the user controls this run. A lesson, the Showdown and a recording show the logs where they matter. */
static gboolean
is_free_play (ElectorStage *self)
{
  return self->step_focus == NULL && self->first == NULL
         && !elector_run_is_recorded (elector_simulation_get_run (self->simulation));
}

static gboolean
shows_grid (ElectorStage *self)
{
  return self->grid != NULL && gtk_widget_get_child_visible (self->grid);
}

static GtkWidget *
add_grid_button (ElectorStage *self)
{
  GtkWidget *button = gtk_toggle_button_new_with_label (C_("replicated", "Logs"));

  gtk_widget_set_tooltip_text (button, _("Show the log of each node"));
  gtk_widget_set_focus_on_click (button, FALSE);
  g_signal_connect_swapped (button, "toggled", G_CALLBACK (gtk_widget_queue_allocate), self);
  gtk_widget_set_parent (button, GTK_WIDGET (self));
  return button;
}

/* Whether its run calls for the log grid, as far as the run is known. */
static gboolean
has_logs (ElectorStage *self)
{
  ElectorTrace *trace = elector_simulation_get_trace (self->simulation);

  if (self->first != NULL)
    return self->needs_grid && elector_protocol_shows_log (elector_trace_get_config (trace)->protocol);
  return elector_log_grid_is_wanted (elector_simulation_get_scenario (self->simulation), trace,
                                     elector_trace_get_length (trace));
}

static void
update_grid (ElectorStage *self)
{
  const ElectorState *state = elector_simulation_get_state (self->simulation);
  gboolean has_choice = is_free_play (self) && elector_protocol_shows_log (state->config->protocol);
  gboolean wanted = elector_focus_shows_logs (self->step_focus, state, has_choice || has_logs (self));

  if (!wanted)
    g_clear_pointer (&self->grid, gtk_widget_unparent);
  else if (self->grid == NULL)
    gtk_widget_set_parent (self->grid = g_object_new (ELECTOR_TYPE_LOG_GRID_VIEW, NULL), GTK_WIDGET (self));
  else if (shows_grid (self))
    elector_log_grid_view_update (ELECTOR_LOG_GRID_VIEW (self->grid), self->simulation, get_grid_focus (self));
  if (!has_choice)
    g_clear_pointer (&self->grid_button, gtk_widget_unparent);
  else if (self->grid_button == NULL)
    self->grid_button = add_grid_button (self);
}

static void
elector_stage_update (ElectorView *view, ElectorSimulation *simulation)
{
  ElectorStage *self = ELECTOR_STAGE (view);

  if (!elector_stage_scene_is_for (&self->scene, elector_simulation_get_state (simulation)->config))
    gtk_widget_queue_allocate (GTK_WIDGET (self));
  update_event_focus (self);
  update_groups (self);
  update_faults (self);
  update_actions (self);
  update_pictures (self);
  update_grid (self);
  narrate (self);
  gtk_widget_queue_draw (GTK_WIDGET (self));
}

static void
remove_views (ElectorStage *self, guint position, guint removed)
{
  for (guint i = 0; i < removed; i++)
    gtk_widget_unparent (g_ptr_array_index (self->views, position + i));
  if (removed > 0)
    g_ptr_array_remove_range (self->views, position, removed);
}

static void
add_view (ElectorStage *self, GListModel *nodes, guint position)
{
  g_autoptr (ElectorNode) node = g_list_model_get_item (nodes, position);
  GtkWidget *view = elector_node_disc_new (node);
  GtkWidget *before = position > 0 ? g_ptr_array_index (self->views, position - 1) : NULL;

  gtk_widget_insert_after (view, GTK_WIDGET (self), before);
  g_ptr_array_insert (self->views, (int) position, view);
}

static void
items_changed_cb (ElectorStage *self, guint position, guint removed, guint added, GListModel *nodes)
{
  remove_views (self, position, removed);
  for (guint i = 0; i < added; i++)
    add_view (self, nodes, position + i);
  if (self->entry > self->views->len)
    self->entry = ELECTOR_NO_NODE;
  for (guint i = 0; i < self->views->len; i++) /* The nodes that stay belong to another cluster now. */
    {
      elector_node_disc_set_group (g_ptr_array_index (self->views, i), 0);
      elector_node_disc_set_selected (g_ptr_array_index (self->views, i), FALSE);
    }
  g_clear_pointer (&self->groups, g_free);
  self->event_focus.is_event = FALSE;
  elector_stage_pointer_set_simulation (&self->pointer, self->simulation);
  elector_view_queue_update (self);
  gtk_widget_queue_allocate (GTK_WIDGET (self));
}

/* --- Layout --- */

/* What is kept has the old colors and letters. */
static void
elector_stage_restyled (ElectorView *view)
{
  ElectorStage *self = ELECTOR_STAGE (view);

  g_clear_pointer (&self->links, gsk_render_node_unref);
  for (guint i = 0; i < self->views->len; i++)
    gtk_widget_queue_draw (g_ptr_array_index (self->views, i));
  if (self->grid != NULL)
    gtk_widget_queue_draw (self->grid);
  gtk_widget_queue_allocate (GTK_WIDGET (self));
}

/* The height of the band at the bottom. It is kept free before the first write, which must not move the nodes. A stage
 * that is one of several has no room for the resource, and a recording has no client. */
static int
get_resource_height (ElectorStage *self, ElectorPen *stage_pen)
{
  ElectorPen *pen = &(ElectorPen) { .layout = stage_pen->layout,
                                    .text_scale = elector_screen_pen_get_slide_scale (stage_pen, GTK_WIDGET (self)) };

  if (self->first != NULL || elector_focus_hides (self->step_focus, ELECTOR_HIDE_RESOURCE)
      || (self->simulation != NULL && elector_run_is_recorded (elector_simulation_get_run (self->simulation))))
    return 0;
  if (self->simulation == NULL)
    return (int) elector_resource_get_height (pen, NULL, NULL);
  return (int) elector_resource_get_height (pen, elector_simulation_get_state (self->simulation)->config, self->step_focus);
}

static void
elector_stage_measure (GtkWidget *widget, GtkOrientation orientation, int for_size, int *minimum, int *natural,
                       int *minimum_baseline, int *natural_baseline)
{
  *minimum = orientation == GTK_ORIENTATION_HORIZONTAL ? MIN_WIDTH
                                                       : (int) (MIN_HEIGHT * (1 + elector_get_text_scale (widget)) / 2);
  *natural = orientation == GTK_ORIENTATION_HORIZONTAL ? NATURAL_WIDTH : NATURAL_HEIGHT;
}

static void
allocate_view (ElectorStage *self, guint i)
{
  GtkWidget *view = g_ptr_array_index (self->views, i);
  ElectorPoint place = elector_stage_scene_get_node (&self->scene, (ElectorNodeId) (i + 1));
  int size, minimum;

  gtk_widget_measure (view, GTK_ORIENTATION_HORIZONTAL, -1, &minimum, NULL, NULL, NULL);
  gtk_widget_measure (view, GTK_ORIENTATION_VERTICAL, -1, NULL, NULL, NULL, NULL);
  size = MAX (2 * (int) round (self->scene.node_radius), minimum); /* even: its middle is a whole pixel */
  gtk_widget_allocate (view, size, size, -1,
                       gsk_transform_translate (NULL, &GRAPHENE_POINT_INIT ((float) round (place.x - size / 2.0),
                                                                            (float) round (place.y - size / 2.0))));
}

/* Puts the button at the end of the resource's band, if the stage is narrow, or if the run is from a forecast or an
 * experiment, whose subject is the election. Returns whether the grid is shown. */
static gboolean
allocate_grid_button (ElectorStage *self, int width, int height)
{
  ElectorPen *pen = elector_view_get_pen (self, NULL);
  const char *tag = elector_scenario_get_tag (elector_simulation_get_scenario (self->simulation));
  gboolean is_shown = width >= GRID_WIDTH * elector_pen_get_font_size (pen) && g_strcmp0 (tag, "experiment") != 0;
  int band = get_resource_height (self, pen);
  GtkRequisition size;

  gtk_widget_set_child_visible (self->grid_button, !is_shown);
  gtk_widget_get_preferred_size (self->grid_button, NULL, &size);
  gtk_widget_size_allocate (self->grid_button,
                            &(GtkAllocation) { width - size.width, height - (band + size.height) / 2, size.width,
                                               size.height }, -1);
  return is_shown || gtk_toggle_button_get_active (GTK_TOGGLE_BUTTON (self->grid_button));
}

/* Whether the grid needs little room, because the run planned no writes and its logs did not differ when it was opened.
 * The answer is kept in the run's context, so that no fault, change of a setting, Undo or Back moves the nodes. */
static gboolean
has_short_logs (ElectorStage *self)
{
  if (!is_free_play (self))
    return FALSE;
  if (elector_simulation_get_context (self->simulation)->log_room == ELECTOR_LOG_ROOM_UNDECIDED)
    elector_simulation_amend_context (self->simulation)->log_room = has_logs (self) ? ELECTOR_LOG_ROOM_LONG
                                                                                    : ELECTOR_LOG_ROOM_SHORT;
  return elector_simulation_get_context (self->simulation)->log_room == ELECTOR_LOG_ROOM_SHORT;
}

/* Gives the grid its part of an area, and leaves the rest to the nodes. */
static void
allocate_grid (ElectorStage *self, guint n_nodes, int *width, int *height)
{
  ElectorPoint rest = { *width, *height };
  ElectorBox area = elector_log_layout_split_stage (n_nodes, self->step_focus, has_short_logs (self),
                                                    elector_pen_get_font_size (elector_view_get_pen (self, NULL)),
                                                    &rest);

  gtk_widget_measure (self->grid, GTK_ORIENTATION_HORIZONTAL, -1, NULL, NULL, NULL, NULL);
  gtk_widget_size_allocate (self->grid,
                            &(GtkAllocation) { (int) area.x, (int) area.y, (int) area.width, (int) area.height }, -1);
  elector_log_grid_view_update (ELECTOR_LOG_GRID_VIEW (self->grid), self->simulation, get_grid_focus (self));
  *width = (int) rest.x;
  *height = (int) rest.y;
}

static void
elector_stage_size_allocate (GtkWidget *widget, int width, int height, int baseline)
{
  ElectorStage *self = ELECTOR_STAGE (widget);
  guint n = MIN (self->views->len, ELECTOR_MAX_NODES);
  const ElectorState *state;
  const ElectorConfig *config;
  ElectorStageLabelSize label;

  elector_stage_menu_allocate (widget);
  if (n == 0)
    return;
  state = elector_simulation_get_state (self->simulation);
  config = state->config;
  n = MIN (n, config->n_nodes);
  if (self->grid != NULL)
    gtk_widget_set_child_visible (self->grid, self->grid_button == NULL || allocate_grid_button (self, width, height));
  label = elector_stage_measure_label (elector_view_get_pen (self, NULL), config,
                                       self->first != NULL, /* beside other algorithms */
                                       shows_grid (self));
  if (get_evidence (self) != NULL)
    label = elector_claim_evidence_measure_label (get_evidence (self), label);
  height -= (int) elector_focus_get_figure_height (self->step_focus, height)
            + get_resource_height (self, elector_view_get_pen (self, NULL));
  if (self->first != NULL && self->first != widget)
    width = gtk_widget_get_width (self->first); /* one pixel more, and all words could be elsewhere */
  if (shows_grid (self))
    allocate_grid (self, config->n_nodes, &width, &height);
  if (!elector_stage_scene_is_for (&self->scene, config) || self->scene.width != width || self->scene.height != height
      || memcmp (&self->scene.label_need, &label, sizeof label) != 0)
    {
      g_autoptr (GArray) shown = copy_places (&self->scene);

      elector_stage_scene_clear (&self->scene);
      elector_stage_scene_init_for (&self->scene, config, width, height, label);
      if (get_evidence (self) != NULL)
        elector_claim_evidence_make_room (get_evidence (self), &self->scene);
      elector_view_clear_pen (self);
      arrange (self, shown);
      self->faults_hash = elector_stage_hash_faults (state, self->step_focus);
    }
  for (guint i = 0; i < n; i++)
    allocate_view (self, i);
  update_pictures (self);
}

/* --- Drawing --- */

/* Appends the links as a picture, which is drawn again only when the network changes: GTK repeats what lies below
 * whatever moves, and copying costs less than drawing lines. */
static void
append_links (ElectorStage *self, GtkSnapshot *snapshot, const ElectorState *state, const ElectorPalette *palette)
{
  graphene_rect_t bounds = GRAPHENE_RECT_INIT (0, 0, (float) self->scene.width, (float) self->scene.height);

  if (self->links == NULL)
    {
      cairo_t *cr = elector_stamp_begin (&bounds, gtk_widget_get_scale_factor (GTK_WIDGET (self)));

      if (get_evidence (self) != NULL && state->network.n_cuts == 0) /* Healthy links would pass for its arrows. */
        elector_stage_zones_draw (cr, &self->scene, palette);
      else
        elector_stage_links_paint (cr, &self->scene, state, palette);
      elector_focus_draw_majorities (self->step_focus, cr, &self->scene, palette);
      self->links = elector_stamp_end (cr, &bounds);
    }
  gtk_snapshot_append_node (snapshot, self->links);
}

/* Whether it has a title, an end or faults of its own, unlike a system that is only there to be played with. */
static gboolean
is_scripted (ElectorScenario *scenario)
{
  guint n_faults;

  elector_scenario_get_faults (scenario, &n_faults);
  return elector_scenario_get_title (scenario) != NULL || elector_scenario_get_until (scenario) != ELECTOR_NEVER
         || n_faults > 0;
}

/* The node at which a note stands: that of a lesson's task; or the leader, as an invitation to the first discovery, but
 * not while a scenario tells its own story. */
static ElectorNodeId
find_invited (ElectorStage *self, const ElectorState *state)
{
  ElectorNodeId leader;

  if (self->task != NULL)
    return self->task_node <= self->scene.n_nodes ? self->task_node : ELECTOR_NO_NODE;
  return self->inviting && elector_network_is_whole (&state->network)
             && elector_state_find_leaders (state, &leader, 1) == 1
             && !is_scripted (elector_simulation_get_scenario (self->simulation))
           ? leader
           : ELECTOR_NO_NODE;
}

static void
paint_invitation (ElectorStage *self, ElectorPen *pen, const ElectorState *state)
{
  const char *question = self->task == NULL && self->scene.width >= ROOMY_WIDTH ? _("What will the others do?") : "";
  g_autofree char *text = NULL;
  ElectorNodeId id = find_invited (self, state);

  if (id == ELECTOR_NO_NODE)
    return;
  text = self->task != NULL ? g_strdup (self->task)
                            : g_strdup_printf (_("Click node %u to crash it."),
                                               elector_config_get_id (state->config, id));
  elector_stage_callout_paint (pen, &self->scene, state, id, text, question);
}

/* Returns the band of the resource or the writes, which has no height while it is empty. */
static ElectorBox
get_band (ElectorStage *self, ElectorPen *pen, const ElectorState *state)
{
  gboolean has_button = self->grid_button != NULL && gtk_widget_get_child_visible (self->grid_button);
  int height = get_resource_height (self, pen);

  return (ElectorBox) { 0, gtk_widget_get_height (GTK_WIDGET (self)) - height,
                        gtk_widget_get_width (GTK_WIDGET (self))
                          - (has_button ? gtk_widget_get_allocated_width (self->grid_button) : 0),
                        elector_focus_shows_resource (self->step_focus, state) ? height : 0 };
}

/* Finds the operation that the strip shows at a place. */
gboolean
elector_stage_find_operation (ElectorStage *self, double x, double y, ElectorFateChange *operation)
{
  const ElectorState *state = elector_simulation_get_state (self->simulation);
  ElectorPen *pen = elector_view_get_pen (self, NULL);
  ElectorBox band = get_band (self, pen, state);
  double text_scale = pen->text_scale;
  g_autoptr (GArray) cells = NULL;

  if (y < band.y || y >= band.y + band.height || !elector_client_strip_applies (state, self->step_focus))
    return FALSE;
  pen->text_scale = elector_screen_pen_get_slide_scale (pen, GTK_WIDGET (self));
  cells = elector_client_strip_lay_out (pen, elector_simulation_get_trace (self->simulation),
                                       elector_simulation_get_position (self->simulation), state, band);
  pen->text_scale = text_scale;
  for (guint i = 0; i < cells->len; i++)
    {
      const ElectorStripCell *cell = &g_array_index (cells, ElectorStripCell, i);

      *operation = cell->operation;
      if (x >= cell->box.x && x < cell->box.x + cell->box.width)
        return TRUE;
    }
  return FALSE;
}

/* The figure of a lesson is below the nodes, and the resource below that. */
static void
paint_bands (ElectorStage *self, ElectorPen *pen, const ElectorState *state)
{
  double width = gtk_widget_get_width (GTK_WIDGET (self)), bottom = gtk_widget_get_height (GTK_WIDGET (self));
  double figure_height = elector_focus_get_figure_height (self->step_focus, bottom);
  double text_scale = pen->text_scale;
  ElectorBox band = get_band (self, pen, state);

  pen->text_scale = elector_screen_pen_get_slide_scale (pen, GTK_WIDGET (self));
  if (band.height > 0)
    elector_resource_paint (pen, elector_simulation_get_trace (self->simulation),
                            elector_simulation_get_position (self->simulation), state, self->step_focus, band.y, band.width);
  pen->text_scale = text_scale;
  if (figure_height > 0)
    elector_focus_paint_figure (self->step_focus, pen, band.y - figure_height, width, figure_height);
}

static void
elector_stage_snapshot (GtkWidget *widget, GtkSnapshot *snapshot)
{
  ElectorStage *self = ELECTOR_STAGE (widget);
  const ElectorState *state = self->simulation != NULL ? elector_simulation_get_state (self->simulation) : NULL;
  gboolean ready = state != NULL && state->config->n_nodes == self->scene.n_nodes;
  ElectorTime time = ready ? elector_simulation_get_time (self->simulation) : 0;
  ElectorPen *pen = elector_view_get_pen (self, snapshot);

  if (ready)
    {
      append_links (self, snapshot, state, &pen->palette);
      elector_stage_pointer_snapshot_ground (&self->pointer, pen);
      elector_focus_paint_halos (self->step_focus, pen, &self->scene);
      elector_focus_paint_halos (elector_stage_get_event_focus (self), pen, &self->scene);
      elector_stage_paint_timers (pen, &self->scene, state, self->step_focus, time);
      elector_stage_paint_messages (pen, &self->scene, state, get_focus (self), time, !elector_has_motion (widget));
      if (get_evidence (self) != NULL)
        elector_claim_evidence_paint (get_evidence (self), pen, &self->scene, state);
      elector_stage_zones_write (pen, &self->scene, state->config, self->step_focus);
      elector_stage_paint_x_counts (pen, &self->scene, state, self->step_focus);
    }
  for (guint i = 0; i < self->views->len; i++)
    gtk_widget_snapshot_child (widget, g_ptr_array_index (self->views, i), snapshot);
  if (!ready)
    return;
  self->is_drawn = TRUE;
  if (self->grid != NULL)
    gtk_widget_snapshot_child (widget, self->grid, snapshot);
  if (self->grid_button != NULL)
    gtk_widget_snapshot_child (widget, self->grid_button, snapshot);
  elector_view_get_pen (self, snapshot); /* the nodes were painted with it, too */
  paint_bands (self, pen, state);
  paint_invitation (self, pen, state);
  elector_stage_pointer_snapshot_line (&self->pointer, pen);
}

/* --- Keyboard --- */

static void
elector_stage_set_focus_child (GtkWidget *widget, GtkWidget *child)
{
  ElectorStage *self = ELECTOR_STAGE (widget);
  guint position;

  if (child != NULL && g_ptr_array_find (self->views, child, &position))
    {
      self->entry = (ElectorNodeId) (position + 1);
      g_object_notify (G_OBJECT (self), "current");
    }
  GTK_WIDGET_CLASS (elector_stage_parent_class)->set_focus_child (widget, child);
}

/* Returns FALSE if there is no such node. */
gboolean
elector_stage_focus_node (ElectorStage *self, ElectorNodeId node)
{
  if (node == ELECTOR_NO_NODE || node > self->views->len)
    return FALSE;
  return gtk_widget_grab_focus (g_ptr_array_index (self->views, node - 1));
}

/* Tab leads along the ring, and out of it at its ends. */
static ElectorNodeId
find_next (ElectorStage *self, ElectorNodeId current, GtkDirectionType direction)
{
  static const ElectorDirection arrows[] = {
    [GTK_DIR_LEFT] = ELECTOR_DIRECTION_LEFT, [GTK_DIR_RIGHT] = ELECTOR_DIRECTION_RIGHT,
    [GTK_DIR_UP] = ELECTOR_DIRECTION_UP, [GTK_DIR_DOWN] = ELECTOR_DIRECTION_DOWN,
  };

  if (direction != GTK_DIR_TAB_FORWARD && direction != GTK_DIR_TAB_BACKWARD)
    return elector_stage_scene_get_neighbor (&self->scene, current, arrows[direction]);
  for (guint i = 1; i < self->scene.n_nodes; i++)
    if (self->scene.order[direction == GTK_DIR_TAB_FORWARD ? i - 1 : i] == current)
      return self->scene.order[direction == GTK_DIR_TAB_FORWARD ? i : i - 1];
  return ELECTOR_NO_NODE;
}

/* Moves the focus within or into the log grid or its button. part may be NULL. */
static gboolean
focus_part (GtkWidget *part, GtkDirectionType direction)
{
  return part != NULL && gtk_widget_get_child_visible (part) && gtk_widget_child_focus (part, direction);
}

/* The button of the log grid follows the nodes, and the grid follows that. */
static gboolean
move_focus (ElectorStage *self, GtkDirectionType direction)
{
  GtkWidget *child = gtk_widget_get_focus_child (GTK_WIDGET (self));
  gboolean backward = direction == GTK_DIR_TAB_BACKWARD;
  ElectorNodeId last = self->scene.order[self->scene.n_nodes - 1];

  if (child != NULL && child == self->grid_button)
    return direction == GTK_DIR_TAB_FORWARD ? focus_part (self->grid, direction)
                                            : elector_stage_focus_node (self, last);
  if (self->grid != NULL && (child == self->grid || (child == NULL && backward)))
    return focus_part (self->grid, direction)
           || (backward && (focus_part (self->grid_button, direction) || elector_stage_focus_node (self, last)));
  if (child == NULL)
    return elector_stage_focus_node (self, self->entry != ELECTOR_NO_NODE ? self->entry
                                           : backward                     ? last
                                                                          : self->scene.order[0]);
  /* An arrow key that leads nowhere keeps the focus. */
  return elector_stage_focus_node (self, find_next (self, self->entry, direction)) || !self->is_tabbing
         || (!backward && (focus_part (self->grid_button, direction) || focus_part (self->grid, direction)));
}

/* GTK would move the focus from top to bottom, which is no order for a ring. */
static gboolean
elector_stage_focus (GtkWidget *widget, GtkDirectionType direction)
{
  ElectorStage *self = ELECTOR_STAGE (widget);
  GtkWidget *child = gtk_widget_get_focus_child (widget);
  gboolean has_moved;

  while (child != NULL && !GTK_IS_POPOVER (child))
    child = gtk_widget_get_focus_child (child);
  if (child != NULL) /* a menu, of the stage or of a node */
    return gtk_widget_child_focus (child, direction);
  if (self->scene.n_nodes == 0)
    return FALSE;
  self->is_tabbing = direction == GTK_DIR_TAB_FORWARD || direction == GTK_DIR_TAB_BACKWARD;
  has_moved = move_focus (self, direction);
  self->is_tabbing = FALSE;
  return has_moved;
}

/* Shift with an arrow key selects the current node and the next one. */
static gboolean
extend_selection_cb (GtkWidget *widget, GVariant *args, gpointer user_data)
{
  ElectorStage *self = ELECTOR_STAGE (widget);
  GtkDirectionType direction = (GtkDirectionType) g_variant_get_int32 (args);
  ElectorNodeId next;

  if (self->scene.n_nodes == 0 || self->entry == ELECTOR_NO_NODE
      || !ELECTOR_IS_NODE_DISC (gtk_widget_get_focus_child (widget)))
    return FALSE;
  set_selected (self, g_ptr_array_index (self->views, self->entry - 1), TRUE);
  next = find_next (self, self->entry, direction);
  if (elector_stage_focus_node (self, next))
    set_selected (self, g_ptr_array_index (self->views, next - 1), TRUE);
  return TRUE;
}

static void
install_actions (GtkWidgetClass *klass)
{
  static const struct
  {
    guint key;
    GtkDirectionType direction;
  } arrows[] = {
    { GDK_KEY_Left, GTK_DIR_LEFT },
    { GDK_KEY_Right, GTK_DIR_RIGHT },
    { GDK_KEY_Up, GTK_DIR_UP },
    { GDK_KEY_Down, GTK_DIR_DOWN },
  };

  gtk_widget_class_install_action (klass, "stage.tool", "(su)", tool_action);
  gtk_widget_class_install_action (klass, "stage.legend", NULL, legend_action);
  gtk_widget_class_install_action (klass, "stage.site", "(su)", site_action);
  gtk_widget_class_install_action (klass, "stage.fault", "s", fault_action);
  gtk_widget_class_install_action (klass, "stage.isolate-selected", NULL, isolate_selected_action);
  gtk_widget_class_install_action (klass, "stage.deselect", NULL, deselect_action);
  gtk_widget_class_install_action (klass, "stage.heal", NULL, heal_action);
  gtk_widget_class_add_binding_action (klass, GDK_KEY_I, GDK_SHIFT_MASK, "stage.isolate-selected", NULL);
  gtk_widget_class_add_binding_action (klass, GDK_KEY_H, GDK_SHIFT_MASK, "stage.heal", NULL);
  gtk_widget_class_add_binding_action (klass, GDK_KEY_Escape, 0, "stage.deselect", NULL);
  for (gsize i = 0; i < G_N_ELEMENTS (arrows); i++)
    gtk_widget_class_add_binding (klass, arrows[i].key, GDK_SHIFT_MASK, extend_selection_cb, "i",
                                  (gint32) arrows[i].direction);
}

/* --- The widget --- */

static void
elector_stage_changed (ElectorView *view, ElectorSimulation *simulation)
{
  ElectorStage *self = ELECTOR_STAGE (view);
  GListModel *nodes = simulation != NULL ? elector_simulation_get_nodes (simulation) : NULL;

  self->simulation = simulation;
  g_signal_group_set_target (self->nodes_signals, nodes);
  remove_views (self, 0, self->views->len);
  g_clear_pointer (&self->grid, gtk_widget_unparent);
  g_clear_pointer (&self->grid_button, gtk_widget_unparent);
  if (nodes != NULL)
    items_changed_cb (self, 0, 0, g_list_model_get_n_items (nodes), nodes);
  elector_stage_pointer_set_simulation (&self->pointer, simulation);
  update_actions (self);
  update_waits (self);
  update_tick (self);
  if (simulation != NULL)
    {
      elector_simulation_keep_heartbeats_visible (simulation);
      g_signal_connect_object (simulation, "notify::playing", G_CALLBACK (update_tick), self, G_CONNECT_SWAPPED);
      g_signal_connect_object (simulation, "notify::low-power", G_CALLBACK (update_tick), self, G_CONNECT_SWAPPED);
      /* Nodes of another algorithm have other words beside them. */
      g_signal_connect_object (simulation, "notify::scenario", G_CALLBACK (gtk_widget_queue_allocate), self,
                               G_CONNECT_SWAPPED);
    }
}

static void
unmap_cb (ElectorStage *self)
{
  self->is_drawn = FALSE;
  update_tick (self);
}

static void
elector_stage_get_property (GObject *object, guint id, GValue *value, GParamSpec *pspec)
{
  g_value_set_uint (value, ELECTOR_STAGE (object)->entry);
}

static void
elector_stage_dispose (GObject *object)
{
  ElectorStage *self = ELECTOR_STAGE (object);

  stop_gliding (self);
  g_clear_weak_pointer (&self->first);
  G_OBJECT_CLASS (elector_stage_parent_class)->dispose (object);
}

static void
elector_stage_finalize (GObject *object)
{
  ElectorStage *self = ELECTOR_STAGE (object);

  g_clear_object (&self->nodes_signals);
  g_clear_pointer (&self->views, g_ptr_array_unref);
  g_array_unref (self->from);
  g_array_unref (self->to);
  g_clear_pointer (&self->groups, g_free);
  g_free (self->task);
  elector_stage_scene_clear (&self->scene);
  G_OBJECT_CLASS (elector_stage_parent_class)->finalize (object);
}

static void
elector_stage_class_init (ElectorStageClass *klass)
{
  GObjectClass *object_class = G_OBJECT_CLASS (klass);
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  ELECTOR_VIEW_CLASS (klass)->update = elector_stage_update;
  ELECTOR_VIEW_CLASS (klass)->changed = elector_stage_changed;
  ELECTOR_VIEW_CLASS (klass)->restyled = elector_stage_restyled;
  object_class->get_property = elector_stage_get_property;
  object_class->dispose = elector_stage_dispose;
  object_class->finalize = elector_stage_finalize;
  widget_class->measure = elector_stage_measure;
  widget_class->size_allocate = elector_stage_size_allocate;
  widget_class->snapshot = elector_stage_snapshot;
  widget_class->focus = elector_stage_focus;
  widget_class->set_focus_child = elector_stage_set_focus_child;

  g_object_class_install_property (object_class, 1,
                                   g_param_spec_uint ("current", NULL, NULL, 0, ELECTOR_MAX_NODES, 0,
                                                      G_PARAM_READABLE | G_PARAM_STATIC_STRINGS));

  install_actions (widget_class);
  gtk_widget_class_set_css_name (widget_class, "electorstage");
  gtk_widget_class_set_accessible_role (widget_class, GTK_ACCESSIBLE_ROLE_GROUP);
}

static void
elector_stage_init (ElectorStage *self)
{
  self->views = g_ptr_array_new ();
  self->from = g_array_new (FALSE, FALSE, sizeof (ElectorPoint));
  self->to = g_array_new (FALSE, FALSE, sizeof (ElectorPoint));
  self->nodes_signals = g_signal_group_new (G_TYPE_LIST_MODEL);
  g_signal_group_connect_swapped (self->nodes_signals, "items-changed", G_CALLBACK (items_changed_cb), self);

  elector_stage_pointer_init (&self->pointer, GTK_WIDGET (self), &self->scene);
  g_signal_connect_object (elector_speech_get (), "notify::waits", G_CALLBACK (update_waits), self, G_CONNECT_SWAPPED);
  g_signal_connect (self, "map", G_CALLBACK (update_tick), NULL);
  g_signal_connect (self, "unmap", G_CALLBACK (unmap_cb), NULL);
  gtk_widget_set_overflow (GTK_WIDGET (self), GTK_OVERFLOW_HIDDEN);
  gtk_accessible_update_property (GTK_ACCESSIBLE (self), GTK_ACCESSIBLE_PROPERTY_LABEL, _("Nodes"), -1);
}

/* Whether a note says that the leader can be clicked. */
void
elector_stage_set_inviting (ElectorStage *self, gboolean inviting)
{
  self->inviting = inviting;
  gtk_widget_queue_draw (GTK_WIDGET (self));
}

/* A note at a node says what is to be done with it; NULL: nothing is. */
void
elector_stage_set_task (ElectorStage *self, const char *task, ElectorNodeId node)
{
  g_free (self->task);
  self->task = g_strdup (task);
  self->task_node = node;
  gtk_widget_queue_draw (GTK_WIDGET (self));
}

/* Emphasizes the focus of a lesson's step instead of the key events, until it is NULL. The focus is borrowed, and may
 * change whenever the simulation moves; call this again if it changes otherwise. */
void
elector_stage_set_focus (ElectorStage *self, const ElectorFocus *focus)
{
  self->step_focus = focus;
  update_waits (self);
  elector_view_queue_update (self);
  gtk_widget_queue_allocate (GTK_WIDGET (self));
}

/* Returns what was set. */
const ElectorFocus *
elector_stage_get_focus (ElectorStage *self)
{
  return self->step_focus;
}

/* Nodes stand where they do on the first of the stages beside each other. */
void
elector_stage_set_first (ElectorStage *self, ElectorStage *first)
{
  g_set_weak_pointer (&self->first, GTK_WIDGET (first));
}

/* Whether a stage that is one of several shows the log grid, if its algorithm has a log. */
void
elector_stage_set_needs_grid (ElectorStage *self, gboolean needs_grid)
{
  if (self->needs_grid == needs_grid)
    return;
  self->needs_grid = needs_grid;
  elector_view_update (self);
}

/* The node that has the focus or last had it; 0: none. */
guint
elector_stage_get_current (ElectorStage *self)
{
  return self->entry;
}

/* The layout of the last frame; it has no nodes before the first one. While nodes glide, they may be outside their
 * zones. */
const ElectorStageScene *
elector_stage_get_scene (ElectorStage *self)
{
  return &self->scene;
}

/* Lets the line of a partition also begin on the background of an ancestor, which looks like the stage. */
void
elector_stage_extend_to (ElectorStage *self, GtkWidget *ancestor)
{
  elector_stage_pointer_add_drag (&self->pointer, ancestor);
}

/* Returns the focus of the event that the user has chosen, or NULL. */
const ElectorFocus *
elector_stage_get_event_focus (ElectorStage *self)
{
  return self->event_focus.is_event ? &self->event_focus : NULL;
}
