/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Where things are on the timeline: a lane for each node, arrows for messages, timeouts, walls, and marks for what was
 * done and what broke.
 *
 * It is one scene with two mappings to x. Everything has a place on the axis. To scale, that is its time; by event, it
 * is the place that the story gives it (trace/story.h). Zooming and scrolling know only places.
 *
 * Only the last functions draw. Lengths are logical pixels; x grows to the right, whatever the direction of text; y grows
 * downwards. From top to bottom: the ruler, the marks, who is in charge, the client's lane, the lanes of the nodes, and
 * by event a foot for the waits.
 * Where lanes would get too thin to see, several nodes share a row of them. Of what is too dense a sample is taken: the
 * cost depends on what can be seen, not on how long the run is. */

#pragma once

#include "scene/log-layout.h"
#include "scene/pen.h"
#include "trace/story.h"

/* At a text scale of 1. */
#define ELECTOR_TIMELINE_RULER_HEIGHT 20.0
#define ELECTOR_TIMELINE_MARKS_HEIGHT 16.0
#define ELECTOR_TIMELINE_REIGN_HEIGHT 16.0
#define ELECTOR_TIMELINE_TRACK_HEIGHT 18.0
#define ELECTOR_TIMELINE_TEXT_SIZE 10.5
#define ELECTOR_TIMELINE_MESSAGE_SIZE 13.0

/* Up to this many messages are drawn as arrows. If there are more, about so many are drawn as faint lines. */
#define ELECTOR_TIMELINE_MAX_ARROWS 320
#define ELECTOR_TIMELINE_MAX_FAINT 640

/* At most this many records are read. If there are more, only every second, third … is. */
#define ELECTOR_TIMELINE_MAX_RECORDS 65536u

/* The usual width of a step, and the least that is readable. */
#define ELECTOR_TIMELINE_STEP_WIDTH 27.0
#define ELECTOR_TIMELINE_MIN_STEP_WIDTH 24.0

/* A file wraps a diagram by event into at most so many rows. */
#define ELECTOR_TIMELINE_MAX_WRAPS 4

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
  ElectorNodeId node; /* the first of its row */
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
  guint index;          /* in the history */
  ElectorGap gap;
  gboolean allows_bare_id; /* as a last resort, where no lane shows who leads */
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
  ElectorSegment line; /* from the sender's lane or band to the receiver's, or to where it was lost */
  guint32 broadcast;   /* the position of the event that sent it; of a routine reply, that sent the request */
  ElectorNodeId sender;
  gboolean is_relayed; /* A message of the same type caused it. */
  const char *name;    /* borrowed from the algorithm; NULL if it is faint */
  char values[2][64];  /* its deciding value, and a shorter form; each may be empty */
} ElectorTimelineArrow;

/* A timeout: to scale a bar under its node's lane, and by event a dot on it. */
typedef struct
{
  ElectorTimerRun run;
  guint32 position; /* by event: of its expiry */
  guint track; /* 0 is right under the lane. Timers that run at once are on different tracks. */
  double x;
  double right;
  gboolean is_cut;   /* The next bar begins before it is due. */
  double free_left;  /* from where its label may lie before it */
  double free_right; /* where the next bar begins, or the picture ends */
  guint margin;      /* If it ends a lock's tenure: 1 + the index of the bar whose expiry frees the lock; or 0. */
  ElectorTime length; /* for its label; 0: it has none */
} ElectorTimelineTimer;

typedef enum
{
  ELECTOR_TIMELINE_DEFAULT_AXIS, /* see elector_timeline_choice_get_axis() */
  ELECTOR_TIMELINE_BY_EVENT,
  ELECTOR_TIMELINE_TO_SCALE,
  ELECTOR_TIMELINE_N_AXES
} ElectorTimelineAxis;

/* What a timeline shows besides its lanes. All zeros is the messages, and the timers in focus (trace/timeouts.h). */
typedef struct
{
  guint64 timers; /* bit i: timer i of the algorithm; 0: those in focus */
  guint64 nodes;  /* bit i: the timers of node i + 1; 0: those of all nodes */
  gboolean hides_timers;
  gboolean hides_messages;
  double text_scale; /* for elector_timeline_scene_init_for(), if it is above 1 */
  ElectorTimelineAxis axis;
} ElectorTimelineChoice;

typedef struct
{
  guint32 position; /* of the record */
  ElectorMark kind; /* from MENDED to BROKEN_PROMISE */
  double x;
  gboolean has_span; /* It cuts a link, whose span has the name. */
  char names[2][96]; /* with the time of a fault or the length of a violation, and without; each may be empty */
} ElectorTimelineMark;

/* What happens to a write, on its node's lane. What the client's lane shows is left out. */
typedef struct
{
  ElectorStoryWrite write;
  double x;
  gboolean is_on_band; /* Then it stands on the upper edge, clear of the band's word. */
} ElectorTimelineWrite;

typedef struct
{
  double left;
  double right;
} ElectorTimelineExtent;

/* An operation in the client's lane, from its request to its answer. */
typedef struct
{
  ElectorClientOperation operation; /* as it is known at the horizon */
  guint index;                /* among the operations of the trace */
  ElectorStoryOutcome outcome;
  double x;                    /* This and right may lie outside the picture. */
  double right;                /* If it is waiting: where what is recorded ends. */
  ElectorTimelineExtent shape; /* what is drawn: the same, but at least wide enough to be seen */
  ElectorTimelineExtent room;  /* that, and what is kept free for its label */
  guint track;
  ElectorNodeId responder; /* that has answered or refused it, or 0 */
  gboolean is_tied;        /* Lines lead from its ends to the lanes of the nodes. */
} ElectorTimelineBar;

static inline gboolean
elector_timeline_bar_conflicts (const ElectorTimelineBar *bar)
{
  return bar->operation.conflicted != ELECTOR_NO_RECORD;
}

static inline gboolean
elector_timeline_bar_is_refused (const ElectorTimelineBar *bar)
{
  return bar->outcome == ELECTOR_STORY_REFUSED || bar->outcome == ELECTOR_STORY_UNCONFIRMED;
}

/* Joins two operations that conflict. Either may lie outside the picture. */
typedef struct
{
  ElectorTimelineBar bars[2]; /* in the order of their requests, and without their tracks */
  double ends[2];             /* where it meets each of them */
  ElectorTimelineExtent extent;
  guint rival; /* the index of the operation with which the read that cannot be ordered conflicts */
} ElectorTimelineLink;

/* Where operations were sent that have no bar, because there are too many. */
typedef struct
{
  ElectorTimelineExtent extent;
  guint count;
  gboolean has_conflict;
} ElectorTimelineFold;

/* The client's lane. From top to bottom: a row for the links, the tracks, and a strip for the folds. */
typedef struct
{
  guint max_tracks; /* This and the next are what it gets if the height allows. */
  gboolean wants_link_row;
  guint n_needed; /* tracks, so that each of the user's own operations has a bar */
  guint n_tracks; /* 0: there is no such lane */
  gboolean has_link_row;
  double top;
  double tracks_top;
  double track_height;
  double bottom;
} ElectorTimelineClientLane;

/* A wait, by event. */
typedef struct
{
  ElectorStoryWait wait;
  guint32 position; /* of the step that ends it, or ELECTOR_NO_RECORD */
  double x;
  double width;
} ElectorTimelineWait;

typedef enum
{
  ELECTOR_TIMELINE_WALL, /* between two sides of a partition */
  ELECTOR_TIMELINE_CUT,  /* along both lanes of a cut link, and across from one to the other */
  ELECTOR_TIMELINE_TINT, /* behind one lane, if the sides of a partition are not adjacent */
} ElectorTimelineBarrierKind;

typedef struct
{
  ElectorTimelineBarrierKind kind;
  guint index; /* in the story */
  guint side;  /* of a tint */
  double x;    /* This and right may lie outside the picture. */
  double right;
  double y;    /* of a cut: where its tie is broken */
  double lanes[2]; /* of a cut: their y */
  double tie_x;    /* of a cut: where a line joins them */
  char name[96]; /* empty if the name of its fault is in view, or another part has it */
} ElectorTimelineBarrier;

/* While one property is violated. */
typedef struct
{
  double x;
  double width;
  gboolean promise;
  ElectorProperty property;
  guint track; /* Violations that overlap have different ones. */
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
  double reigns_bottom; /* the same as marks_bottom if the algorithm is leaderless */
  ElectorTimelineClientLane client;
  double left;  /* where time begins; what is left of it belongs to the names of the rows */
  double top;   /* of the first row */
  double bottom; /* of the last row; by event, the foot begins there */
  guint n_rows;
  guint nodes_per_row;
  double row_height;

  ElectorTimelineChoice choice;

  gboolean by_event;
  gboolean is_leaderless; /* This and the next are as of the trace that was read last. */
  gboolean has_client;
  const ElectorStory *story; /* borrowed from the trace that was read last; NULL when that is forgotten */

  /* Which places are seen */
  gint64 start;          /* at left */
  double usec_per_pixel; /* the distance between the places of two pixels; to scale, in microseconds */
  ElectorTime horizon;   /* Timers and gaps tell nothing of what comes later. ELECTOR_NEVER if the run may go on. */
  gint64 cursor;         /* What comes later is pale. ELECTOR_NEVER if there is none. */

  /* What is seen, as of the last update */
  gint64 end;            /* what is recorded ends here */
  ElectorTime tick_step; /* to scale, there is a tick at each multiple of it */
  GArray *bands;   /* of ElectorTimelineBand, by row and time */
  GArray *reigns;  /* of ElectorTimelineReign, by time */
  GArray *arrows;  /* of ElectorTimelineArrow */
  GArray *timers;  /* of ElectorTimelineTimer, by start; by event, by position */
  guint n_tracks;  /* that the timers need */
  GArray *marks;   /* of ElectorTimelineMark, by time */
  GArray *breaks;  /* of ElectorTimelineBreak, by their ends */
  GArray *writes;  /* of ElectorTimelineWrite, by time */
  GArray *waits;   /* of ElectorTimelineWait, by time */
  GArray *barriers; /* of ElectorTimelineBarrier, by time */
  GArray *bars;    /* of ElectorTimelineBar, the most important first */
  GArray *links;   /* of ElectorTimelineLink */
  GArray *folds;   /* of ElectorTimelineFold, by time */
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
  ELECTOR_TIMELINE_HIT_BAR,
  ELECTOR_TIMELINE_HIT_FOLD,
} ElectorTimelineHitKind;

typedef struct
{
  ElectorTimelineHitKind kind;
  guint index;        /* of the arrow, mark, reign, row, timer, bar or fold */
  guint32 position;   /* of the record to which a click goes: the nearer end of an arrow or a bar, or a mark */
} ElectorTimelineHit;

/* Whether a click goes to its position. */
static inline gboolean
elector_timeline_hit_is_event (const ElectorTimelineHit *hit)
{
  return hit->kind == ELECTOR_TIMELINE_HIT_ARROW || hit->kind == ELECTOR_TIMELINE_HIT_MARK
         || hit->kind == ELECTOR_TIMELINE_HIT_BAR;
}

void elector_timeline_scene_init (ElectorTimelineScene *self);
void elector_timeline_scene_init_for (ElectorTimelineScene *self, ElectorTrace *trace, ElectorRange span,
                                      const ElectorTimelineChoice *choice, double width);
guint elector_timeline_scene_init_wrapped (ElectorTimelineScene *rows, ElectorTrace *trace, ElectorRange span,
                                           const ElectorTimelineChoice *choice, double min_width, double max_width);
void elector_timeline_scene_clear (ElectorTimelineScene *self);
gboolean elector_timeline_scene_fit_text (ElectorTimelineScene *self, const ElectorConfig *config, double text_scale);
double elector_timeline_scene_get_readable_height (const ElectorTimelineScene *self, guint n_nodes);
void elector_timeline_scene_set_size (ElectorTimelineScene *self, guint n_nodes, double width, double height);

gboolean elector_timeline_scene_choose_axis (ElectorTimelineScene *self, ElectorTrace *trace);
void elector_timeline_scene_read (ElectorTimelineScene *self, ElectorTrace *trace);
gint64 elector_timeline_scene_place_moment (const ElectorTimelineScene *self, guint position, ElectorTime time);
gint64 elector_timeline_scene_place_record (const ElectorTimelineScene *self, ElectorTrace *trace, guint position);
gint64 elector_timeline_scene_get_place (const ElectorTimelineScene *self, double x);
double elector_timeline_scene_get_x (const ElectorTimelineScene *self, gint64 place);
ElectorTime elector_timeline_scene_get_time (const ElectorTimelineScene *self, double x);
guint elector_timeline_scene_find_step (const ElectorTimelineScene *self, double x);
gint64 elector_timeline_scene_get_span (const ElectorTimelineScene *self);
double elector_timeline_scene_get_margin (const ElectorTimelineScene *self);

guint elector_timeline_scene_get_row (const ElectorTimelineScene *self, ElectorNodeId node);
ElectorNodeId elector_timeline_scene_get_node (const ElectorTimelineScene *self, guint row);
const ElectorHistorySpan *elector_timeline_scene_find_span (const ElectorTimelineScene *self,
                                                            const ElectorHistory *history, ElectorNodeId node,
                                                            gint64 place, guint *n_left);
double elector_timeline_scene_get_gap_y (const ElectorTimelineScene *self, int row);
double elector_timeline_scene_get_mark_y (const ElectorTimelineScene *self, const ElectorTimelineMark *mark);
double elector_timeline_scene_get_y (const ElectorTimelineScene *self, ElectorNodeId node);
double elector_timeline_scene_get_row_y (const ElectorTimelineScene *self, guint row);
double elector_timeline_scene_get_band_height (const ElectorTimelineScene *self);
gboolean elector_timeline_scene_has_tracks (const ElectorTimelineScene *self);
double elector_timeline_scene_get_timer_y (const ElectorTimelineScene *self, const ElectorTimelineTimer *bar);
double elector_timeline_scene_get_bar_y (const ElectorTimelineScene *self, guint track);

void elector_timeline_scene_show (ElectorTimelineScene *self, gint64 start, gint64 span);
void elector_timeline_scene_zoom (ElectorTimelineScene *self, double x, double factor);
void elector_timeline_scene_pan (ElectorTimelineScene *self, double distance);
void elector_timeline_scene_fit (ElectorTimelineScene *self, gint64 end);
gboolean elector_timeline_scene_reveal (ElectorTimelineScene *self, gint64 place, double share, double limit);

void elector_timeline_scene_forget (ElectorTimelineScene *self);
void elector_timeline_scene_update (ElectorTimelineScene *self, const ElectorHistory *history);
void elector_timeline_scene_update_messages (ElectorTimelineScene *self, const ElectorHistory *history);
void elector_timeline_scene_update_timers (ElectorTimelineScene *self, ElectorTrace *trace);
void elector_timeline_scene_update_story (ElectorTimelineScene *self, ElectorTrace *trace);
void elector_timeline_scene_update_client (ElectorTimelineScene *self, ElectorTrace *trace);
gboolean elector_timeline_scene_find_barrier (const ElectorTimelineScene *self, const ElectorRecord *sent, guint from,
                                              guint to, double *y);
ElectorTimelineArrow elector_timeline_scene_get_arrow (const ElectorTimelineScene *self, const ElectorHistory *history,
                                                       guint sent);
ElectorTimelineHit elector_timeline_scene_hit (const ElectorTimelineScene *self, double x, double y);
ElectorTimelineHit elector_timeline_scene_hit_client (const ElectorTimelineScene *self, double x, double y);
char *elector_timeline_hit_format (const ElectorTimelineHit *self, const ElectorTimelineScene *scene,
                                   const ElectorHistory *history, double x);
char *elector_timeline_scene_describe (const ElectorTimelineScene *self, const ElectorHistory *history);
char *elector_timeline_format_period (ElectorTime duration);
char *elector_timeline_format_timeout (ElectorTime duration);
char *elector_timeline_add_time (const char *name, const ElectorConfig *config, ElectorTime time);
char *elector_timeline_format_wait (ElectorTime duration);
char *elector_timeline_format_folded (guint count);
char *elector_timeline_scene_format_tick (const ElectorTimelineScene *self, ElectorTime time);

ElectorTimelineState elector_timeline_get_state (ElectorRole role, ElectorCondition condition);

char *elector_timeline_reign_format (const ElectorTimelineReign *reign, const ElectorConfig *config);

gboolean elector_timeline_choice_parse_timers (ElectorTimelineChoice *self, const char *text,
                                               const ElectorProtocol *protocol, GError **error);

/* "default", "events" and "time", in files, settings and on the command line */
extern const char *const elector_timeline_axis_ids[ELECTOR_TIMELINE_N_AXES];
ElectorTimelineAxis elector_timeline_find_axis (const char *id);
ElectorTimelineAxis elector_timeline_choice_get_axis (const ElectorTimelineChoice *self, ElectorTrace *trace);

typedef enum
{
  ELECTOR_TIMELINE_LABEL_FAULT, /* Without a text, it is only the fault's sign. */
  ELECTOR_TIMELINE_LABEL_MESSAGE,
  ELECTOR_TIMELINE_LABEL_TIMER,
  ELECTOR_TIMELINE_LABEL_CLIENT, /* Without a text, it is only the sign of a conflict. */
  ELECTOR_TIMELINE_LABEL_OTHER,
} ElectorTimelineLabelKind;

/* A text above or between the lanes. */
typedef struct
{
  ElectorTimelineLabelKind kind;
  guint32 position; /* of the record that it names; ELECTOR_NO_RECORD if that is still going on, or there is none */
  guint type;       /* of a message */
  gboolean names_type; /* and not only a value */
  guint bar;           /* in the client's lane: the index of the bar that it names, or G_MAXUINT */
  ElectorBox box;
  ElectorInk ink;
  char text[128];
} ElectorTimelineLabel;

/* Returns the ElectorTimelineLabel that have room. No two overlap. */
GArray *elector_timeline_place_labels (ElectorPen *pen, const ElectorTimelineScene *scene, const ElectorConfig *config);

/* Paints all but the cursor, on the screen and on paper. */
void elector_timeline_paint (ElectorPen *pen, const ElectorTimelineScene *scene, const ElectorConfig *config,
                             const GArray *labels);

/* Its layers, from the back to the front. Messages pass in front of the lanes, and behind all words. */
void elector_timeline_paint_lanes (ElectorPen *pen, const ElectorTimelineScene *scene, const ElectorConfig *config);
void elector_timeline_paint_arrows (ElectorPen *pen, const ElectorTimelineScene *scene, const ElectorProtocol *protocol,
                                    const ElectorTimelineArrow *arrows, guint n_arrows, gboolean strong);
void elector_timeline_paint_words (ElectorPen *pen, const ElectorTimelineScene *scene, const ElectorConfig *config,
                                   const GArray *labels);
void elector_timeline_paint_cursor (ElectorPen *pen, const ElectorTimelineScene *scene);

/* Its parts. */
void elector_timeline_paint_reign (ElectorPen *pen, const ElectorConfig *config, const ElectorTimelineReign *reign,
                                   double y, double height);
void elector_timeline_paint_timers (ElectorPen *pen, const ElectorTimelineScene *scene);
void elector_timeline_place_timer_labels (ElectorPen *pen, const ElectorTimelineScene *scene, const ElectorConfig *config,
                                          GArray *labels);
void elector_timeline_place_client_labels (ElectorPen *pen, const ElectorTimelineScene *scene, const ElectorConfig *config,
                                           GArray *labels);
void elector_timeline_paint_client (ElectorPen *pen, const ElectorTimelineScene *scene);
void elector_timeline_paint_client_ties (ElectorPen *pen, const ElectorTimelineScene *scene);
void elector_timeline_paint_client_name (ElectorPen *pen, const ElectorTimelineScene *scene);
void elector_timeline_paint_client_label (ElectorPen *pen, const ElectorTimelineScene *scene,
                                          const ElectorTimelineLabel *label);
gboolean elector_timeline_label_is_beside_bars (const ElectorTimelineLabel *label, const ElectorTimelineScene *scene);
gboolean elector_timeline_labels_cover (const GArray *labels, const ElectorBox *box);
gboolean elector_timeline_measure_has_label (ElectorPen *pen, const ElectorConfig *config,
                                             const ElectorTimelineReign *reign);
void elector_timeline_paint_dimension (ElectorPen *pen, ElectorColor color, double left, double right, double y,
                                       gboolean has_left_head, gboolean has_right_head);
ElectorSign elector_timeline_get_timer_sign (gboolean has_expired);
ElectorSign elector_timeline_get_gap_sign (void);
ElectorSign elector_timeline_get_arrow_sign (const ElectorProtocol *protocol, guint type, guint flags);
ElectorSign elector_timeline_get_wait_sign (void);
ElectorSign elector_timeline_get_cut_sign (void);
ElectorSign elector_timeline_get_wall_sign (void);

typedef enum
{
  ELECTOR_TIMELINE_SIGN_ANSWERED,
  ELECTOR_TIMELINE_SIGN_WAITING,
  ELECTOR_TIMELINE_SIGN_REFUSED,
  ELECTOR_TIMELINE_SIGN_CONFLICT,
  ELECTOR_TIMELINE_SIGN_FOLD,
  ELECTOR_TIMELINE_N_CLIENT_SIGNS
} ElectorTimelineClientSign;

/* What the client's lane shows, for a legend. */
ElectorSign elector_timeline_get_client_sign (ElectorTimelineClientSign kind);
