/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "session/elector-showdown.h"

#include "core/node-ids.h"
#include "core/stores.h"
#include "protocols/registry.h"
#include "run/equal-timers.h"
#include "session/elector-simulation-private.h"

#include <glib/gi18n-lib.h>

#define UNDO_MAX 100

/* What was shown at some time. It holds the inputs of the runs, because an intervention may change a run in place. */
typedef struct
{
  ElectorScenario *script;
  ElectorScenario *scenarios[ELECTOR_SHOWDOWN_MAX]; /* by contestant, like the next */
  ElectorIntervention *lasts[ELECTOR_SHOWDOWN_MAX];
  guint n_contestants;
  ElectorTime time;
} Shown;

struct _ElectorShowdown
{
  GObject parent_instance;

  ElectorScenario *script;
  ElectorTime start;      /* where its playback begins */
  GPtrArray *contestants; /* of ElectorSimulation; the first one keeps the time */
  char *names[ELECTOR_SHOWDOWN_MIN]; /* of the branches that compete; NULL when algorithms do */
  const char *third;      /* the interned id of the third algorithm, or NULL for the third in the registry */
  gboolean changing;      /* contestants are being changed one after the other: nobody follows */

  GPtrArray *undo; /* of Shown, the next one last; each has the current number of contestants */
  GPtrArray *redo; /* likewise */
};

static void elector_showdown_player_init (ElectorPlayerInterface *iface);

G_DEFINE_FINAL_TYPE_WITH_CODE (ElectorShowdown, elector_showdown, G_TYPE_OBJECT,
                               G_IMPLEMENT_INTERFACE (ELECTOR_TYPE_PLAYER, elector_showdown_player_init))

/* The last one. Views may still show it. */
static void
remove_contestant (ElectorShowdown *self)
{
  ElectorSimulation *contestant = elector_showdown_get_contestant (self, self->contestants->len - 1);

  g_signal_handlers_disconnect_by_data (contestant, self);
  elector_simulation_set_relay (contestant, NULL, NULL);
  elector_simulation_set_playing (contestant, FALSE);
  contestant->group = NULL;
  g_ptr_array_set_size (self->contestants, (int) self->contestants->len - 1);
}

static void
shown_free (Shown *self)
{
  g_object_unref (self->script);
  for (guint i = 0; i < self->n_contestants; i++)
    {
      g_object_unref (self->scenarios[i]);
      elector_intervention_unref (self->lasts[i]);
    }
  g_free (self);
}

/* Lets algorithms compete again. Returns whether branches did. */
static gboolean
leave_branches (ElectorShowdown *self)
{
  gboolean left = self->names[0] != NULL;

  for (guint i = 0; i < ELECTOR_SHOWDOWN_MIN; i++)
    g_clear_pointer (&self->names[i], g_free);
  return left;
}

static void
elector_showdown_dispose (GObject *object)
{
  ElectorShowdown *self = ELECTOR_SHOWDOWN (object);

  while (self->contestants != NULL && self->contestants->len > 0)
    remove_contestant (self);
  g_clear_pointer (&self->contestants, g_ptr_array_unref);
  g_clear_object (&self->script);
  g_clear_pointer (&self->undo, g_ptr_array_unref);
  g_clear_pointer (&self->redo, g_ptr_array_unref);
  leave_branches (self);
  G_OBJECT_CLASS (elector_showdown_parent_class)->dispose (object);
}

static void
elector_showdown_get_property (GObject *object, guint prop_id, GValue *value, GParamSpec *pspec)
{
  ElectorShowdown *self = ELECTOR_SHOWDOWN (object);

  switch (prop_id)
    {
    case ELECTOR_PLAYER_PROP_PLAYING:
    case ELECTOR_PLAYER_PROP_SPEED:
    case ELECTOR_PLAYER_PROP_PACE:
      g_object_get_property (G_OBJECT (elector_showdown_get_timekeeper (self)), pspec->name, value);
      break;
    case ELECTOR_PLAYER_PROP_CAN_STEP_BACK:
      for (guint i = 0; i < self->contestants->len && !g_value_get_boolean (value); i++)
        g_value_set_boolean (value, elector_player_can_step_back (self->contestants->pdata[i]));
      break;
    case ELECTOR_PLAYER_PROP_CAN_UNDO:
      g_value_set_boolean (value, self->undo->len > 0);
      break;
    case ELECTOR_PLAYER_PROP_CAN_REDO:
      g_value_set_boolean (value, self->redo->len > 0);
      break;
    default:
      G_OBJECT_WARN_INVALID_PROPERTY_ID (object, prop_id, pspec);
    }
}

/* Playing, speed and pace are the timekeeper's. After the end one watches the duel again. */
static void
elector_showdown_set_property (GObject *object, guint prop_id, const GValue *value, GParamSpec *pspec)
{
  if (prop_id == ELECTOR_PLAYER_PROP_PLAYING && g_value_get_boolean (value)
      && elector_simulation_has_told_all (elector_showdown_get_timekeeper (ELECTOR_SHOWDOWN (object))))
    elector_showdown_rewind (ELECTOR_SHOWDOWN (object));
  g_object_set_property (G_OBJECT (elector_showdown_get_timekeeper (ELECTOR_SHOWDOWN (object))), pspec->name, value);
}

static void
elector_showdown_class_init (ElectorShowdownClass *klass)
{
  GObjectClass *object_class = G_OBJECT_CLASS (klass);

  object_class->dispose = elector_showdown_dispose;
  object_class->get_property = elector_showdown_get_property;
  object_class->set_property = elector_showdown_set_property;
  elector_player_override_properties (object_class);
  g_signal_new ("contestants-changed", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE,
                0);
}

static void
elector_showdown_init (ElectorShowdown *self)
{
  self->contestants = g_ptr_array_new_with_free_func (g_object_unref);
  self->undo = g_ptr_array_new_with_free_func ((GDestroyNotify) shown_free);
  self->redo = g_ptr_array_new_with_free_func ((GDestroyNotify) shown_free);
}

/* Two contestants, paused at the start of script: the first two algorithms of the registry. */
ElectorShowdown *
elector_showdown_new (ElectorScenario *script)
{
  ElectorShowdown *self = g_object_new (ELECTOR_TYPE_SHOWDOWN, NULL);

  self->script = g_object_ref (script);
  elector_showdown_set_n_contestants (self, ELECTOR_SHOWDOWN_MIN);
  return self;
}

/* --- Locked time --- */

/* Brings everybody to where the timekeeper is. */
static void
follow (ElectorShowdown *self)
{
  ElectorTime time = elector_simulation_get_time (elector_showdown_get_timekeeper (self));

  for (guint i = 1; i < self->contestants->len; i++)
    elector_simulation_seek_time (elector_showdown_get_contestant (self, i), time);
}

static void
moved_cb (ElectorShowdown *self)
{
  if (self->changing)
    return;
  follow (self);
  g_signal_emit_by_name (self, "moved");
}

static void
notify_cb (ElectorShowdown *self, GParamSpec *pspec)
{
  g_object_notify (G_OBJECT (self), pspec->name);
}

/* --- What is done to all --- */

static Shown *
look (ElectorShowdown *self)
{
  Shown *shown = g_new (Shown, 1);

  *shown = (Shown) { .script = g_object_ref (self->script),
                     .n_contestants = self->contestants->len,
                     .time = elector_player_get_time (ELECTOR_PLAYER (self)) };
  for (guint i = 0; i < self->contestants->len; i++)
    {
      ElectorRun *run = elector_simulation_get_run (self->contestants->pdata[i]);

      shown->scenarios[i] = g_object_ref (elector_run_get_scenario (run));
      shown->lasts[i] = elector_intervention_ref (elector_run_get_last (run));
    }
  return shown;
}

static void
notify_history (ElectorShowdown *self)
{
  g_object_notify (G_OBJECT (self), "can-undo");
  g_object_notify (G_OBJECT (self), "can-redo");
}

static void
clear_history (ElectorShowdown *self)
{
  g_ptr_array_set_size (self->undo, 0);
  g_ptr_array_set_size (self->redo, 0);
  notify_history (self);
}

/* Whether any run has been played or changed, so that replacing it is worth an undo step. */
static gboolean
has_work (ElectorShowdown *self)
{
  for (guint i = 0; i < self->contestants->len; i++)
    {
      ElectorRun *run = elector_simulation_get_run (self->contestants->pdata[i]);

      if (elector_run_get_last (run) != NULL
          || (self->start > 0 ? elector_player_get_time (ELECTOR_PLAYER (self)) != self->start
                              : elector_run_get_time (run) > 0))
        return TRUE;
    }
  return FALSE;
}

/* Ends a change of what was shown before, and locks the time again. Takes over before. */
static void
end_change (ElectorShowdown *self, Shown *before, gboolean is_undo_step)
{
  self->changing = FALSE;
  follow (self);
  if (!is_undo_step)
    {
      shown_free (before);
      return;
    }
  if (self->undo->len == UNDO_MAX)
    g_ptr_array_remove_index (self->undo, 0);
  g_ptr_array_add (self->undo, before);
  g_ptr_array_set_size (self->redo, 0);
  notify_history (self);
}

/* The timekeeper comes first: it may move on before it is done to it, and that is then the time for all. */
static gboolean
relay_cb (const ElectorFault *fault, gpointer user_data)
{
  ElectorShowdown *self = user_data;
  gboolean changed = FALSE;
  Shown *before;

  self->changing = TRUE;
  elector_simulation_update (elector_showdown_get_timekeeper (self));
  follow (self);
  before = look (self);
  for (guint i = 0; i < self->contestants->len; i++)
    {
      ElectorSimulation *contestant = elector_showdown_get_contestant (self, i);
      ElectorScenario *part = elector_simulation_get_scenario (contestant);

      if (!elector_fault_is_skipped (fault, elector_scenario_get_config (part)))
        changed |= elector_simulation_intervene_here (contestant, fault);
      if (i == 0)
        follow (self);
    }
  end_change (self, before, changed);
  g_signal_emit_by_name (self, "moved");
  return changed;
}

/* The current version of the algorithm that competes in place i. */
static const ElectorProtocol *
get_protocol (ElectorShowdown *self, guint i)
{
  return i == ELECTOR_SHOWDOWN_MIN && self->third != NULL ? elector_registry_find_protocol (self->third)
                                                          : elector_registry_get_protocol (i);
}

/* Returns the script, or its system without faults if a contestant needs another number of nodes. */
static ElectorScenario *
fit_script (ElectorShowdown *self, ElectorScenario *script)
{
  guint wanted = elector_scenario_get_config (script)->n_nodes;
  guint n_nodes = wanted;

  for (guint i = 0; i < self->contestants->len; i++)
    n_nodes = elector_protocol_clamp_size (get_protocol (self, i), n_nodes);
  return n_nodes == wanted ? g_object_ref (script) : elector_scenario_new_resized (script, n_nodes);
}

/* Whether other algorithms can play a scenario under its title. They cannot if it has servers, or is about a product:
 * by its tag, its preset, or an algorithm or vocabulary that is named after one. */
gboolean
elector_showdown_can_play (ElectorScenario *script)
{
  const ElectorConfig *config = elector_scenario_get_config (script);

  return elector_config_list_servers (config).n == 0 && g_strcmp0 (elector_scenario_get_tag (script), "systems") != 0
         && elector_scenario_get_preset (script)->preset == NULL && elector_preset_find (config->protocol->id, NULL) == NULL
         && elector_preset_find (elector_vocabulary_get_id (elector_config_get_vocabulary (config)), NULL) == NULL;
}

/* Starts another script from its beginning, paused. Undo brings back what was. */
void
elector_showdown_set_script (ElectorShowdown *self, ElectorScenario *script)
{
  gboolean left_branches = leave_branches (self), had_work = has_work (self);
  Shown *before = look (self);
  g_autoptr (ElectorScenario) fitted = fit_script (self, script);

  self->changing = TRUE;
  g_set_object (&self->script, fitted);
  for (guint i = 0; i < self->contestants->len; i++)
    {
      ElectorSimulation *contestant = elector_showdown_get_contestant (self, i);
      const ElectorProtocol *protocol = get_protocol (self, i);
      g_autoptr (ElectorScenario) part = elector_scenario_new_with_equal_timers (fitted, protocol);

      elector_simulation_show_run (contestant, elector_run_new (part));
    }
  end_change (self, before, had_work);
  if (self->start > 0)
    elector_showdown_rewind (self);
  if (!left_branches)
    return;
  clear_history (self);
  g_signal_emit_by_name (self, "contestants-changed");
}

/* A new script, a reset and a replay begin at start. Before end, the guided pace stops only at faults and new leaders.
 * A handler of the timekeeper's "notify::scenario" may call it for the script that is being set. */
void
elector_showdown_set_period (ElectorShowdown *self, ElectorTime start, ElectorTime end)
{
  self->start = start;
  elector_showdown_get_timekeeper (self)->brief = (ElectorRange) { start, end };
}

/* Returns the last fault up to the cursor as a key event that holds for every algorithm. Without one, it has no text. */
static ElectorBeat
find_last_fault (ElectorSimulation *simulation)
{
  static const ElectorCommonBeat neutral[ELECTOR_N_RECORDS] = {
    [ELECTOR_RECORD_CRASH] = ELECTOR_BEAT_CRASHES,     [ELECTOR_RECORD_SHUTDOWN] = ELECTOR_BEAT_SHUTS_DOWN,
    [ELECTOR_RECORD_RECOVER] = ELECTOR_BEAT_RETURNS,   [ELECTOR_RECORD_RESUME] = ELECTOR_BEAT_WAKES,
    [ELECTOR_RECORD_CAMPAIGN] = ELECTOR_BEAT_CAMPAIGN,
  };
  const ElectorBeats *beats = elector_simulation_get_beats (simulation);
  guint n = elector_simulation_count_beats (simulation), seen = G_MAXUINT;
  ElectorBeat last = { 0 };

  for (guint i = 0; i < n; i++)
    {
      ElectorBeat beat = *elector_beats_get (beats, i);
      const ElectorRecord *fault = elector_simulation_find_fault (simulation, &beat);

      if (fault == NULL || beat.position == seen)
        continue;
      seen = beat.position;
      if (neutral[fault->kind] != 0)
        {
          beat.text = &elector_common_beats[elector_record_is_kill (fault) ? ELECTOR_BEAT_KILLED : neutral[fault->kind]];
          beat.sentence = NULL;
          if (beat.text->many == NULL || beat.last_time > beat.time)
            beat.nodes = (ElectorNodeSet) { 0 };
          elector_node_set_add (&beat.nodes, fault->node);
          for (guint node = 1; node <= simulation->state.n_nodes && beat.text->many != NULL; node++)
            if (last.text == beat.text && last.time == beat.time && elector_node_set_has (&last.nodes, node))
              elector_node_set_add (&beat.nodes, node);
        }
      last = beat;
    }
  return last;
}

/* Returns the last key event up to the cursor in which one of the current leaders has won, or NULL. */
static const ElectorBeat *
find_last_win (ElectorSimulation *simulation)
{
  const ElectorBeats *beats = elector_simulation_get_beats (simulation);

  for (guint i = elector_simulation_count_beats (simulation); i > 0; i--)
    {
      const ElectorBeat *beat = elector_beats_get (beats, i - 1);

      if (beat->crowns && elector_status_leads (&simulation->state.nodes[elector_node_set_get_first (&beat->nodes) - 1].status))
        return beat;
    }
  return NULL;
}

/* Names the last fault, and the last leader that each algorithm has elected since, in order. The result may be empty. */
char *
elector_showdown_format_caption (ElectorShowdown *self)
{
  ElectorSimulation *timekeeper = elector_showdown_get_timekeeper (self);
  ElectorBeat fault = find_last_fault (timekeeper);
  GString *text = g_string_new (fault.text != NULL ? elector_beat_get_sentence (&fault, timekeeper->state.config) : "");

  for (ElectorTime time = MAX (fault.time, self->start), next; time != ELECTOR_NEVER; time = next)
    {
      next = ELECTOR_NEVER;
      for (guint i = 0; i < self->contestants->len; i++)
        {
          const ElectorConfig *config = elector_showdown_get_contestant (self, i)->state.config;
          const ElectorBeat *win = find_last_win (self->contestants->pdata[i]);

          if (win != NULL && win->time > time)
            next = MIN (next, win->time);
          else if (win != NULL && win->time == time)
            /* Translators: an algorithm, and the id of a node */
            g_string_append_printf (g_string_append_c (text, ' '), _("%s elects node %s."), _(config->protocol->name),
                                    elector_config_name_node (config, elector_node_set_get_first (&win->nodes)));
        }
    }
  return g_strchug (g_string_free (text, FALSE));
}

/* Goes to the start of the period, and pauses. */
void
elector_showdown_rewind (ElectorShowdown *self)
{
  elector_player_seek_time (ELECTOR_PLAYER (self), self->start > 0 ? self->start : -1);
}

ElectorScenario *
elector_showdown_get_script (ElectorShowdown *self)
{
  return self->script;
}

/* Back to the start, paused. Undo brings back what was; branches stay what they are. */
static void
elector_showdown_reset (ElectorPlayer *player)
{
  ElectorShowdown *self = ELECTOR_SHOWDOWN (player);

  if (self->names[0] != NULL)
    elector_player_seek_time (player, -1);
  else
    elector_showdown_set_script (self, self->script);
}

/* Shows the last entry of one history, paused, and adds what was shown to the other. */
static void
restore (ElectorShowdown *self, GPtrArray *from, GPtrArray *to)
{
  Shown *then = g_ptr_array_steal_index (from, from->len - 1), *now = look (self);

  self->changing = TRUE;
  g_set_object (&self->script, then->script);
  for (guint i = 0; i < self->contestants->len; i++)
    if (then->scenarios[i] != now->scenarios[i] || then->lasts[i] != now->lasts[i])
      elector_simulation_show_run (self->contestants->pdata[i],
                                   elector_run_new_planned (then->scenarios[i], then->lasts[i]));
  self->changing = FALSE;
  elector_player_seek_time (ELECTOR_PLAYER (self), then->time);
  shown_free (then);
  g_ptr_array_add (to, now);
  notify_history (self);
}

static void
elector_showdown_undo (ElectorPlayer *player)
{
  ElectorShowdown *self = ELECTOR_SHOWDOWN (player);

  restore (self, self->undo, self->redo);
}

static void
elector_showdown_redo (ElectorPlayer *player)
{
  ElectorShowdown *self = ELECTOR_SHOWDOWN (player);

  restore (self, self->redo, self->undo);
}

/* --- Contestants --- */

static void
add_contestant (ElectorShowdown *self)
{
  const ElectorProtocol *protocol = get_protocol (self, self->contestants->len);
  g_autoptr (ElectorScenario) part = elector_scenario_new_with_equal_timers (self->script, protocol);
  ElectorSimulation *contestant = elector_simulation_new (part);

  contestant->group = self->contestants; /* time stands still for the moments of all */
  elector_simulation_set_relay (contestant, relay_cb, self);
  g_signal_connect_object (contestant, "notify::can-step-back", G_CALLBACK (notify_cb), self, G_CONNECT_SWAPPED);
  if (self->contestants->len == 0)
    {
      g_signal_connect_object (contestant, "notify::playing", G_CALLBACK (notify_cb), self, G_CONNECT_SWAPPED);
      g_signal_connect_object (contestant, "notify::speed", G_CALLBACK (notify_cb), self, G_CONNECT_SWAPPED);
      g_signal_connect_object (contestant, "notify::pace", G_CALLBACK (notify_cb), self, G_CONNECT_SWAPPED);
      g_signal_connect_object (contestant, "moved", G_CALLBACK (moved_cb), self, G_CONNECT_SWAPPED);
    }
  g_ptr_array_add (self->contestants, contestant);
}

/* Lets the first n_contestants algorithms of the registry compete, ELECTOR_SHOWDOWN_MIN ..
 * ELECTOR_SHOWDOWN_MAX. The script starts anew, and there is nothing to undo. */
void
elector_showdown_set_n_contestants (ElectorShowdown *self, guint n_contestants)
{
  n_contestants = CLAMP (n_contestants, ELECTOR_SHOWDOWN_MIN, ELECTOR_SHOWDOWN_MAX);
  if (n_contestants == self->contestants->len)
    return;
  while (self->contestants->len > n_contestants)
    remove_contestant (self);
  while (self->contestants->len < n_contestants)
    add_contestant (self);
  elector_showdown_set_script (self, self->script);
  clear_history (self);
  g_signal_emit_by_name (self, "contestants-changed");
}

/* Lets a registered algorithm compete as the third. The script starts anew, and there is nothing to undo. */
void
elector_showdown_set_third (ElectorShowdown *self, const ElectorProtocol *protocol)
{
  g_return_if_fail (elector_registry_get_index (protocol) >= 0);

  self->third = g_intern_string (protocol->id);
  elector_showdown_set_n_contestants (self, ELECTOR_SHOWDOWN_MIN);
  elector_showdown_set_n_contestants (self, ELECTOR_SHOWDOWN_MAX);
}

/* The current version of the algorithm that competes as the third, or would. */
const ElectorProtocol *
elector_showdown_get_third (ElectorShowdown *self)
{
  return get_protocol (self, ELECTOR_SHOWDOWN_MIN);
}

/* Lets two branches of one run compete, paused where they part. What is done to them here is not done to the run that
 * they are from. There is nothing to undo. */
void
elector_showdown_set_branches (ElectorShowdown *self, ElectorBranch *one, ElectorBranch *other)
{
  ElectorPlace parting = elector_intervention_find_parting (elector_branch_get_last (one),
                                                            elector_branch_get_last (other));

  elector_showdown_set_n_contestants (self, ELECTOR_SHOWDOWN_MIN);
  leave_branches (self);
  self->changing = TRUE;
  g_set_object (&self->script, elector_run_get_scenario (elector_branch_get_run (one)));
  for (guint i = 0; i < ELECTOR_SHOWDOWN_MIN; i++)
    {
      ElectorBranch *branch = i == 0 ? one : other;

      self->names[i] = g_strdup (elector_branch_get_name (branch));
      elector_simulation_show_run (self->contestants->pdata[i],
                                   elector_run_new_planned (self->script, elector_branch_get_last (branch)));
    }
  self->changing = FALSE;
  elector_player_seek_time (ELECTOR_PLAYER (self), parting.time);
  clear_history (self);
  g_signal_emit_by_name (self, "contestants-changed");
}

const char *
elector_showdown_get_branch_name (ElectorShowdown *self, guint i)
{
  return i < ELECTOR_SHOWDOWN_MIN ? self->names[i] : NULL;
}

guint
elector_showdown_get_n_contestants (ElectorShowdown *self)
{
  return self->contestants->len;
}

ElectorSimulation *
elector_showdown_get_contestant (ElectorShowdown *self, guint i)
{
  g_return_val_if_fail (i < self->contestants->len, NULL);
  return g_ptr_array_index (self->contestants, i);
}

/* The one to play and to pause. Borrowed. */
ElectorSimulation *
elector_showdown_get_timekeeper (ElectorShowdown *self)
{
  return elector_showdown_get_contestant (self, 0);
}

/* --- Moving the cursors by hand; all of it pauses --- */

/* Lets all go on to the next event of each, and then back to the first of these. */
static void
elector_showdown_step_forward (ElectorPlayer *player)
{
  ElectorShowdown *self = ELECTOR_SHOWDOWN (player);
  ElectorTime next = ELECTOR_NEVER;

  elector_player_set_playing (player, FALSE);
  self->changing = TRUE;
  for (guint i = 0; i < self->contestants->len; i++)
    {
      ElectorSimulation *contestant = elector_showdown_get_contestant (self, i);
      guint before = elector_simulation_get_position (contestant);

      elector_player_step_forward (ELECTOR_PLAYER (contestant));
      if (elector_simulation_get_position (contestant) > before)
        next = MIN (next, elector_simulation_get_time (contestant));
    }
  self->changing = FALSE;
  elector_player_seek_time (player, next != ELECTOR_NEVER ? next : elector_player_get_time (player));
}

/* When something last happened to any of them, before a time; 0 when nothing did. */
static ElectorTime
find_last (ElectorShowdown *self, ElectorTime before)
{
  ElectorTime last = 0;

  for (guint i = 0; i < elector_showdown_get_n_contestants (self); i++)
    {
      ElectorTrace *trace = elector_simulation_get_trace (elector_showdown_get_contestant (self, i));
      guint position = elector_trace_find_time (trace, before - 1);

      if (position > 0)
        last = MAX (last, elector_trace_get_record (trace, position - 1)->time);
    }
  return last;
}

/* Takes back what happened last, to whomever. */
static void
elector_showdown_step_back (ElectorPlayer *player)
{
  ElectorShowdown *self = ELECTOR_SHOWDOWN (player);

  elector_player_set_playing (player, FALSE);
  elector_player_seek_time (player, find_last (self, find_last (self, elector_player_get_time (player) + 1)));
}

/* Each searches up to where those before it have found something, or have come. */
static ElectorSearchState
elector_showdown_search (ElectorPlayer *player, const ElectorLandmark *landmark, ElectorTime until)
{
  ElectorShowdown *self = ELECTOR_SHOWDOWN (player);
  ElectorSearchState state = ELECTOR_SEARCH_MISSING;
  ElectorTime begin = elector_player_get_time (player);

  elector_player_set_playing (player, FALSE);
  self->changing = TRUE;
  for (guint i = 0; i < self->contestants->len; i++)
    {
      ElectorSimulation *contestant = elector_showdown_get_contestant (self, i);
      ElectorSearchState found = elector_player_search (ELECTOR_PLAYER (contestant), landmark, until);

      if (found != ELECTOR_SEARCH_MISSING)
        state = found;
      /* Whoever works on has not looked at all that happens at its time. */
      until = MAX (begin, elector_simulation_get_time (contestant) - (found == ELECTOR_SEARCH_WORKING));
    }
  self->changing = FALSE;
  elector_player_seek_time (player, until);
  return state;
}

static gboolean
elector_showdown_seek_previous (ElectorPlayer *player, const ElectorLandmark *landmark)
{
  ElectorShowdown *self = ELECTOR_SHOWDOWN (player);
  ElectorTime time, last = -1;

  elector_player_set_playing (player, FALSE);
  time = elector_player_get_time (player);
  for (guint i = 0; i < elector_showdown_get_n_contestants (self); i++)
    {
      ElectorSimulation *contestant = elector_showdown_get_contestant (self, i);
      ElectorTrace *trace = elector_simulation_get_trace (contestant);
      guint found = elector_landmark_find_previous (landmark, trace, elector_trace_find_time (trace, time - 1));

      if (found != ELECTOR_NO_RECORD && found >= elector_run_get_start (elector_simulation_get_run (contestant)))
        last = MAX (last, elector_trace_get_record (trace, found)->time);
    }
  if (last < 0)
    return FALSE;
  elector_player_seek_time (player, last);
  return TRUE;
}

/* --- The player --- */

static ElectorSimulation *
get_timekeeper (ElectorPlayer *player)
{
  return elector_showdown_get_timekeeper (ELECTOR_SHOWDOWN (player));
}

static void
elector_showdown_player_init (ElectorPlayerInterface *iface)
{
  iface->get_timekeeper = get_timekeeper;
  iface->reset = elector_showdown_reset;
  iface->undo = elector_showdown_undo;
  iface->redo = elector_showdown_redo;
  iface->step_forward = elector_showdown_step_forward;
  iface->step_back = elector_showdown_step_back;
  iface->seek_previous = elector_showdown_seek_previous;
  iface->search = elector_showdown_search;
}
