/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What can be played, paused, stepped through and searched: a simulation, or several in locked time.
 *
 * Every move by hand pauses it. A player without undo leaves out can_undo and what belongs to it. */

#pragma once

#include "trace/landmark.h"

#define ELECTOR_SPEED_MIN 0.001
#define ELECTOR_SPEED_MAX 100.0

/* The speeds that people choose from: those of the guided pace, and then steady ones. */
#define ELECTOR_N_PACES 3
#define ELECTOR_N_SPEEDS 6

typedef enum
{
  ELECTOR_SEARCH_FOUND,
  ELECTOR_SEARCH_WORKING, /* not yet */
  ELECTOR_SEARCH_MISSING, /* it does not happen in time */
} ElectorSearchState;

typedef struct _ElectorSimulation ElectorSimulation;

#define ELECTOR_TYPE_PLAYER (elector_player_get_type ())
G_DECLARE_INTERFACE (ElectorPlayer, elector_player, ELECTOR, PLAYER, GObject)

/* Properties: "playing" (boolean), "speed" (double, virtual time per real time), "can-step-back", "can-undo",
 * "can-redo" (boolean, read-only), and "pace" (double; 0, the default: it plays at its speed; otherwise it is told:
 * time stands still while one reads what happens, and silence is short. 2: twice as fast as usual).
 * Signal "moved" (): the cursor is elsewhere. */
struct _ElectorPlayerInterface
{
  GTypeInterface parent_iface;

  ElectorSimulation *(*get_timekeeper) (ElectorPlayer *self); /* all others are where this one is */
  void (*reset) (ElectorPlayer *self);
  void (*step_forward) (ElectorPlayer *self);
  void (*step_back) (ElectorPlayer *self);
  gboolean (*seek_previous) (ElectorPlayer *self, const ElectorLandmark *landmark);
  ElectorSearchState (*search) (ElectorPlayer *self, const ElectorLandmark *landmark, ElectorTime until);
  void (*undo) (ElectorPlayer *self);
  void (*redo) (ElectorPlayer *self);
};

/* The ids of the properties in a class that implements it. Its own follow. */
enum
{
  ELECTOR_PLAYER_PROP_PLAYING = 1,
  ELECTOR_PLAYER_PROP_SPEED,
  ELECTOR_PLAYER_PROP_PACE,
  ELECTOR_PLAYER_PROP_CAN_STEP_BACK,
  ELECTOR_PLAYER_PROP_CAN_UNDO,
  ELECTOR_PLAYER_PROP_CAN_REDO,
  ELECTOR_PLAYER_N_PROPS
};

void elector_player_override_properties (GObjectClass *klass);
gboolean elector_player_get_playing (ElectorPlayer *self);
void elector_player_set_playing (ElectorPlayer *self, gboolean playing);
const char *elector_player_get_speed_name (guint i);
guint elector_player_find_speed (ElectorPlayer *self);
void elector_player_choose_speed (ElectorPlayer *self, guint i);
void elector_player_change_speed (ElectorPlayer *self, int steps);

ElectorTrace *elector_player_get_trace (ElectorPlayer *self);
ElectorTime elector_player_get_time (ElectorPlayer *self);

void elector_player_reset (ElectorPlayer *self);
void elector_player_step_forward (ElectorPlayer *self);
void elector_player_step_back (ElectorPlayer *self);
gboolean elector_player_can_step_back (ElectorPlayer *self);
void elector_player_seek_time (ElectorPlayer *self, ElectorTime time);
gboolean elector_player_seek_previous (ElectorPlayer *self, const ElectorLandmark *landmark);
ElectorSearchState elector_player_search (ElectorPlayer *self, const ElectorLandmark *landmark, ElectorTime until);

gboolean elector_player_can_undo (ElectorPlayer *self);
gboolean elector_player_can_redo (ElectorPlayer *self);
void elector_player_undo (ElectorPlayer *self);
void elector_player_redo (ElectorPlayer *self);
