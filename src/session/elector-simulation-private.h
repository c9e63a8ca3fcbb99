/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What the files of the simulation share, and the showdown with them. */

#pragma once

#include "outlook/outlook.h"
#include "session/elector-simulation.h"
#include "trace/pace.h"

/* How long one update may work before it lets the main loop breathe. What it does not get done is done later:
 * virtual time then passes more slowly than was asked for. */
#define ELECTOR_SIMULATION_BUDGET_USEC 12000
#define ELECTOR_SIMULATION_BUDGET_STEPS 64

/* A clock that has slowed down for a heartbeat catches up at this multiple of the pace. */
#define ELECTOR_SIMULATION_CATCH_UP 4.0

/* The outlook at the cursor; see elector-simulation-outlook.c. */
typedef struct
{
  ElectorOutlook *outlook;   /* or NULL */
  GCancellable *pending;     /* of the job that is making one, or NULL */
  gboolean is_wanted;        /* The members below describe what outlook or pending is for. */
  guint position;            /* No fault lies between the start of the job and this position. */
  ElectorTime since;
  guint64 leader_changes;
  guint n_leaders;
  gboolean has_wrong_read;
  gboolean has_wrong_result;
} ElectorLookahead;

/* What the user has asked to see at the cursor. */
typedef enum
{
  ELECTOR_CHOICE_NONE,      /* a time */
  ELECTOR_CHOICE_KEY_EVENT, /* a key event or a change, which ends with the event at the cursor */
  ELECTOR_CHOICE_EVENT,     /* that very event */
} ElectorChoice;

struct _ElectorSimulation
{
  GObject parent_instance;

  ElectorBranches *branches;
  ElectorRun *run;   /* the current branch's, as soon as it is shown */
  GListStore *nodes; /* of ElectorNode, by id, as they are at the cursor */
  guint n_switches;  /* the calls of elector_simulation_show() that are still announcing their run */

  /* What is the case at the cursor, which the current branch remembers. */
  ElectorState state;
  guint state_position;
  ElectorChoice choice;
  guint kept_event; /* the event whose code stays shown after a pause, or ELECTOR_NO_RECORD */

  /* While playing: at real time base_real the cursor was at base_time. */
  gboolean playing;
  double speed;
  double pace; /* 0: it plays at the speed; otherwise as it is told, so many times as fast as usual */
  double guided_speed; /* if not 0, the steady speed of the usual pace */
  gint64 base_real;
  ElectorTime base_time;
  ElectorTime stop; /* where it pauses, or NEVER */
  gboolean waits;   /* see elector_simulation_set_waits() */
  ElectorTime resumed; /* where playing began */
  gboolean late;    /* it cannot keep up with the speed */
  gint64 late_real; /* when that was found last */
  gboolean low_power; /* see elector_simulation_set_low_power() */
  gboolean dozes;     /* see elector_simulation_set_dozes() */
  gint64 stirred;     /* the real time of the last input or key event */
  guint n_stirring;   /* how many key events had begun then */
  guint timer;
  guint idle;          /* pending if the main loop has not been idle since the last tick */
  gboolean is_unseen;  /* Ticks do nothing, because no frame has shown the run yet. */
  guint n_holds;       /* see elector_simulation_hold() */
  gint64 yields_until; /* the real time up to which ticks wait for that, or 0 */
  ElectorClock clock;
  gpointer clock_data;
  gint64 manual_time; /* see elector_simulation_new_manual() */

  ElectorRun *ahead;      /* what will happen if nobody does anything, or NULL */
  ElectorPace *table;     /* of all that is known ahead, or NULL: more has become known */
  GPtrArray *group;       /* borrowed: of ElectorSimulation, all that are told together, or NULL; the first plays */
  ElectorRange brief;     /* the period in which that group stops only at faults and new leaders; may be empty */
  ElectorBeat beat;       /* the one that is told, as long as not all who act in it have; zeroed until then */
  gboolean acted;         /* something was done since the pace was last followed */
  guint told;             /* how many beats were told at told_time */
  ElectorTime told_time;
  double told_since;      /* for how many seconds time has stood still there */
  gboolean dwells;        /* see elector_simulation_keep_heartbeats_visible() */
  double lag;             /* the playing time by which heartbeats have held the clock back */

  ElectorRelay relay; /* or NULL */
  gpointer relay_data;

  ElectorTime difference; /* where the run first differs from the one it is compared with, or NEVER */
  struct
  {
    ElectorVerdict tone;
    ElectorTime time;
    const char *before, *after; /* interned */
  } verdict;

  ElectorLookahead forecast;

  gboolean forgets; /* as was last told */
  gboolean failed;  /* the cursor is at a step that has failed */
};

void elector_simulation_begin (ElectorSimulation *self, ElectorBranches *branches, ElectorContext *context);
void elector_simulation_rebase (ElectorSimulation *self);
void elector_simulation_move (ElectorSimulation *self, guint position, ElectorTime time);
void elector_simulation_show (ElectorSimulation *self, guint position, ElectorTime time);
void elector_simulation_schedule (ElectorSimulation *self);
gboolean elector_simulation_run_to (ElectorSimulation *self, ElectorRun *run, ElectorTime target, gint64 deadline);
void elector_simulation_watch (ElectorSimulation *self);
void elector_simulation_forget_ahead (ElectorSimulation *self);
void elector_simulation_forget_outlook (ElectorSimulation *self);
gboolean elector_simulation_follow_pace (ElectorSimulation *self, double seconds, ElectorTime *time);
const ElectorRecord *elector_simulation_find_fault (ElectorSimulation *self, const ElectorBeat *beat);
ElectorTime elector_simulation_find_pause (ElectorSimulation *self);
gboolean elector_simulation_can_step_back (ElectorSimulation *self);
void elector_simulation_init_moves (ElectorPlayerInterface *iface);
void elector_simulation_undo (ElectorPlayer *player);
void elector_simulation_redo (ElectorPlayer *player);
