/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Where things are on the timeline: a lane for each node, bars for timeouts, arrows for messages, and marks for what
 * was done and what broke.
 *
 * Only the last functions draw. Lengths are logical pixels; x is time and grows to the right, whatever the
 * direction of text; y grows downwards. From top to bottom: the ruler, the marks, who is in charge, the lanes.
 * Where lanes would get too thin to see, several nodes share a row of them. Of what is too dense a sample is taken: the
 * cost depends on what can be seen, not on how long the run is. */

#pragma once

#include "scene/pen.h"
#include "trace/history.h"
#include "trace/timeouts.h"

/* At a text scale of 1. */
#define ELECTOR_TIMELINE_RULER_HEIGHT 20.0
#define ELECTOR_TIMELINE_MARKS_HEIGHT 14.0
#define ELECTOR_TIMELINE_REIGN_HEIGHT 16.0
#define ELECTOR_TIMELINE_TRACK_HEIGHT 18.0
#define ELECTOR_TIMELINE_TEXT_SIZE 10.5
#define ELECTOR_TIMELINE_MESSAGE_SIZE 13.0

/* Up to this many messages are drawn as arrows. If there are more, about so many are drawn as faint lines. */
#define ELECTOR_TIMELINE_MAX_ARROWS 320
#define ELECTOR_TIMELINE_MAX_FAINT 640

/* At most this many records are read. If there are more, only every second, third … is. */
#define ELECTOR_TIMELINE_MAX_RECORDS 65536u

/* A pointer this near to a thing is on it. */
#define ELECTOR_TIMELINE_REACH 6.0

/* What a row shows. If several are in one place, the last of this list is shown: it is the rarest. */
typedef enum
{
  ELECTOR_TIMELINE_NOTHING,
  ELECTOR_TIMELINE_FOLLOWER,
  ELECTOR_TIMELINE_PAUSED,
  ELECTOR_TIMELINE_CRASHED,
  ELECTOR_TIMELINE_PRE_CANDIDATE,
  ELECTOR_TIMELINE_CANDIDATE,
  ELECTOR_TIMELINE_LEADER,
  ELECTOR_TIMELINE_N_STATES
} ElectorTimelineState;

typedef struct
{
  guint row;
  ElectorTimelineState state;
  guint32 term; /* 0: the algorithm has none, or several nodes share the row */
  gboolean failed; /* The node was stopped by an error. FALSE if several nodes share the row. */
  gboolean is_store; /* likewise */
  char value[56];    /* the deciding value with which a candidacy ends, or empty */
  double x;
  double width;
} ElectorTimelineBand;

/* Who is in charge. */
typedef struct
{
  double x;
  double width;
  guint32 term;         /* 0: the algorithm has none */
  ElectorNodeId leader; /* 0: nobody, or several */
  guint n_leaders;         /* in charge */
  gboolean has_old_leader; /* beside those */
  ElectorTime duration; /* written after who leads, where there is room; 0: it is not known yet */
  double label_width;   /* the room for its label; 0: all of its width */
} ElectorTimelineReign;

typedef enum
{
  ELECTOR_TIMELINE_ARRIVED,
  ELECTOR_TIMELINE_LOST,
  ELECTOR_TIMELINE_FLYING, /* when what is recorded ends */
} ElectorTimelineFate;

/* A message, from where it was sent to where it ended. */
typedef struct
{
  guint32 sent; /* position of its SEND or DUPLICATE */
  guint32 end;  /* position of its DELIVER or DROP, or ELECTOR_NO_RECORD */
  guint8 type;
  guint8 flags;
  gboolean faint; /* one of many */
  ElectorTimelineFate fate;
  ElectorSegment line; /* from the edge of the sender's band to that of the receiver's */
  gboolean has_sign;
  ElectorPoint sign; /* on the line, between two bands */
  char value[40];    /* what it shows in place of its sign, or empty */
} ElectorTimelineArrow;

/* A timeout, as a bar under its node's lane. */
typedef struct
{
  ElectorTimerRun run;
  guint track; /* 0 is right under the lane. Timers that run at once are on different tracks. */
  double x;
  double right;
  gboolean is_cut;   /* The next bar begins before it is due. */
  double free_left;  /* from where its label may lie before it */
  double free_right; /* where the next bar begins, or the picture ends */
  guint margin;      /* If it ends a lock's tenure: 1 + the index of the bar whose expiry frees the lock; or 0. */
} ElectorTimelineTimer;

/* What a timeline shows besides its lanes. All zeros is the messages, and the timers in focus (trace/timeouts.h). */
typedef struct
{
  guint64 timers; /* bit i: timer i of the algorithm; 0: those in focus */
  guint64 nodes;  /* bit i: the timers of node i + 1; 0: those of all nodes */
  gboolean hides_timers;
  gboolean hides_messages;
  double text_scale; /* for elector_timeline_scene_init_for(), if it is above 1 */
} ElectorTimelineChoice;

typedef struct
{
  guint32 position; /* of the record */
  ElectorMark kind; /* from MENDED to BROKEN_PROMISE */
  double x;
} ElectorTimelineMark;

/* While something is broken. */
typedef struct
{
  double x;
  double width;
  gboolean promise;
} ElectorTimelineBreak;

typedef struct
{
  /* Where things lie */
  guint n_nodes;
  double width;
  double height;
  double text_scale; /* as that of the pen that paints it */
  double ruler_bottom;
  double marks_bottom;
  double reigns_bottom;
  double left;  /* where time begins; what is left of it belongs to the names of the rows */
  double top;   /* of the first row */
  guint n_rows;
  guint nodes_per_row;
  double row_height;

  ElectorTimelineChoice choice;

  /* Which times are seen */
  ElectorTime start;      /* at left */
  double usec_per_pixel;
  ElectorTime horizon;    /* Timers and gaps tell nothing of what comes later. ELECTOR_NEVER if there is none. */
  ElectorTime cursor; /* What comes later is pale. ELECTOR_NEVER if there is none. */

  /* What is seen, as of the last update */
  ElectorTime end; /* what is recorded ends here */
  ElectorTime tick_step; /* there is a tick at each multiple of it */
  GArray *bands;   /* of ElectorTimelineBand, by row and time */
  GArray *reigns;  /* of ElectorTimelineReign, by time */
  GArray *arrows;  /* of ElectorTimelineArrow */
  GArray *timers;  /* of ElectorTimelineTimer, by start */
  guint n_tracks;  /* that the timers need */
  GArray *marks;   /* of ElectorTimelineMark, by time */
  GArray *breaks;  /* of ElectorTimelineBreak, by time */
} ElectorTimelineScene;

typedef enum
{
  ELECTOR_TIMELINE_HIT_NOTHING,
  ELECTOR_TIMELINE_HIT_ARROW,
  ELECTOR_TIMELINE_HIT_MARK,
  ELECTOR_TIMELINE_HIT_REIGN,
  ELECTOR_TIMELINE_HIT_FAINT, /* an arrow that is faint: no target for a click */
  ELECTOR_TIMELINE_HIT_ROW,
  ELECTOR_TIMELINE_HIT_TIMER,
} ElectorTimelineHitKind;

typedef struct
{
  ElectorTimelineHitKind kind;
  guint index;        /* of the arrow, mark, reign, row or timer */
  guint32 position;   /* of the record to which a click goes: the nearer end of an arrow, or that of a mark */
} ElectorTimelineHit;

void elector_timeline_scene_init (ElectorTimelineScene *self);
void elector_timeline_scene_init_for (ElectorTimelineScene *self, ElectorTrace *trace, ElectorRange span,
                                      const ElectorTimelineChoice *choice, double width);
void elector_timeline_scene_clear (ElectorTimelineScene *self);
gboolean elector_timeline_scene_fit_text (ElectorTimelineScene *self, const ElectorConfig *config, double text_scale);
void elector_timeline_scene_set_size (ElectorTimelineScene *self, guint n_nodes, double width, double height);

double elector_timeline_scene_get_x (const ElectorTimelineScene *self, ElectorTime time);
ElectorTime elector_timeline_scene_get_time (const ElectorTimelineScene *self, double x);
ElectorTime elector_timeline_scene_get_span (const ElectorTimelineScene *self);
double elector_timeline_scene_get_y (const ElectorTimelineScene *self, ElectorNodeId node);
double elector_timeline_scene_get_row_y (const ElectorTimelineScene *self, guint row);
double elector_timeline_scene_get_band_height (const ElectorTimelineScene *self);
gboolean elector_timeline_scene_has_tracks (const ElectorTimelineScene *self);
double elector_timeline_scene_get_timer_y (const ElectorTimelineScene *self, const ElectorTimelineTimer *bar);

void elector_timeline_scene_show (ElectorTimelineScene *self, ElectorTime start, ElectorTime span);
void elector_timeline_scene_zoom (ElectorTimelineScene *self, double x, double factor);
void elector_timeline_scene_pan (ElectorTimelineScene *self, double distance);
void elector_timeline_scene_fit (ElectorTimelineScene *self, ElectorTime end);
gboolean elector_timeline_scene_reveal (ElectorTimelineScene *self, ElectorTime time, double place, double limit);

void elector_timeline_scene_forget (ElectorTimelineScene *self);
void elector_timeline_scene_update (ElectorTimelineScene *self, const ElectorHistory *history);
void elector_timeline_scene_update_messages (ElectorTimelineScene *self, const ElectorHistory *history);
void elector_timeline_scene_update_timers (ElectorTimelineScene *self, ElectorTrace *trace);
ElectorTimelineArrow elector_timeline_scene_get_arrow (const ElectorTimelineScene *self, const ElectorHistory *history,
                                                       guint sent);
ElectorTimelineHit elector_timeline_scene_hit (const ElectorTimelineScene *self, double x, double y);
char *elector_timeline_hit_format (const ElectorTimelineHit *self, const ElectorTimelineScene *scene,
                                   const ElectorHistory *history, double x);
char *elector_timeline_scene_describe (const ElectorTimelineScene *self, const ElectorHistory *history);
char *elector_timeline_format_period (ElectorTime duration);
char *elector_timeline_format_timeout (ElectorTime duration);
char *elector_timeline_scene_format_tick (const ElectorTimelineScene *self, ElectorTime time);

ElectorTimelineState elector_timeline_get_state (ElectorRole role, ElectorCondition condition);

char *elector_timeline_reign_format (const ElectorTimelineReign *reign, const ElectorConfig *config);

gboolean elector_timeline_choice_parse_timers (ElectorTimelineChoice *self, const char *text,
                                               const ElectorProtocol *protocol, GError **error);

/* Paints all but the cursor, on the screen and on paper. */
void elector_timeline_paint (ElectorPen *pen, const ElectorTimelineScene *scene, const ElectorConfig *config);

/* Its layers, from the back to the front. Messages pass behind the lanes and all labels. */
void elector_timeline_paint_ground (ElectorPen *pen, const ElectorTimelineScene *scene);
void elector_timeline_paint_arrows (ElectorPen *pen, const ElectorTimelineScene *scene, const ElectorProtocol *protocol,
                                    const ElectorTimelineArrow *arrows, guint n_arrows, gboolean strong);
void elector_timeline_paint_lanes (ElectorPen *pen, const ElectorTimelineScene *scene, const ElectorConfig *config);
void elector_timeline_paint_cursor (ElectorPen *pen, const ElectorTimelineScene *scene);

/* Its parts. */
void elector_timeline_paint_reign (ElectorPen *pen, const ElectorConfig *config, const ElectorTimelineReign *reign,
                                   double y, double height);
void elector_timeline_paint_timers (ElectorPen *pen, const ElectorTimelineScene *scene, const ElectorConfig *config);
void elector_timeline_clear_behind (ElectorPen *pen, const ElectorTimelineScene *scene, double x, double y,
                                    double width, double height);
void elector_timeline_paint_dimension (ElectorPen *pen, ElectorColor color, double left, double right, double y,
                                       gboolean has_left_head, gboolean has_right_head);
ElectorSign elector_timeline_get_timer_sign (gboolean has_expired);
ElectorSign elector_timeline_get_gap_sign (void);
