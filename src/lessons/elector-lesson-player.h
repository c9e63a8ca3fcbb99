/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Walks a person through a lesson, or a challenge, on a simulation.
 *
 * While the learner is asked, or is to do one given thing, time stands still. Every step begins where the one before it
 * ended: going on or back puts the run there again, byte by byte. A learner who does anything else to the run, or plays
 * past the end of a step, is wandering: the run is their own until they come back, and the step is then as they left
 * it. Other settings and edited code are wandering too.
 *
 * A lesson is a visit. The simulation's context holds a copy of the player, so Undo and Redo restore the step. */

#pragma once

#include "lessons/elector-lesson.h"
#include "session/elector-simulation.h"

#define ELECTOR_TYPE_LESSON_PLAYER (elector_lesson_player_get_type ())
G_DECLARE_FINAL_TYPE (ElectorLessonPlayer, elector_lesson_player, ELECTOR, LESSON_PLAYER, GObject)

typedef enum
{
  ELECTOR_LESSON_OFF,     /* there is no lesson */
  ELECTOR_LESSON_ASKING,  /* the question is to be answered */
  ELECTOR_LESSON_WAITING, /* for what the learner is to do */
  ELECTOR_LESSON_RUNNING, /* until something happens; a challenge: until its goal is reached */
  ELECTOR_LESSON_MISSED,  /* it does not happen any more, in this run */
  ELECTOR_LESSON_DONE,    /* the step is at its end; a challenge: won */
  ELECTOR_LESSON_WANDERING, /* the run has left the step */
} ElectorLessonState;

/* To the question of a step. */
typedef struct
{
  gboolean has_guess;
  guint guess; /* what the learner said, if anything */
  guint truth; /* what the run said, when the step is done */
  gboolean is_right; /* the guess, as soon as the run has said; until then it is neither right nor wrong */
  gboolean is_wrong;
} ElectorLessonAnswer;

/* The measured chart items of a step. */
typedef struct
{
  guint length;
  const char *labels[ELECTOR_LESSON_CHOICES_MAX]; /* translated; borrowed from the lesson */
  ElectorTime times[ELECTOR_LESSON_CHOICES_MAX];  /* ELECTOR_NEVER: the run has no failover */
} ElectorLessonFailovers;

struct _ElectorLessonPlayer
{
  GObject parent_instance;

  ElectorSimulation *simulation; /* NULL in a copy */
  gboolean is_presented;         /* to a class, so there is no score; set by the caller */
  guint busy;                    /* it is the player itself that moves the simulation */
  GObject *saved;                /* the last copy that it has put into the context, or NULL */

  /* The state that a copy holds, from here to the end. To be read by everybody. */
  ElectorLesson *lesson; /* or NULL */
  guint step;            /* from 0 */
  ElectorLessonState state;
  ElectorLessonAnswer answer;
  guint n_interventions; /* that the run had when it was last looked at */
  ElectorFault wait;     /* what the learner is to do, while the state is WAITING */
  ElectorFocus focus;    /* at the cursor; all zeros outside a step */
  const char *idle_act;  /* a fault of the step that has had no effect, or NULL */
  char *failure;         /* why the step cannot be played or measured, or NULL */
  gboolean is_unmeasured; /* The step was played, and the failure is that of its measure. */
  guint n_reached;       /* how many steps have been begun */
  guint value;           /* which of the step's values its control has */
  guint32 tried;         /* bit i: the step has ended with value i, */
  guint outcomes[ELECTOR_LESSON_CHOICES_MAX]; /* and this was measured */
  ElectorLessonFailovers failovers;

  ElectorLessonState left; /* while wandering: the state before, */
  ElectorBranch *left_at;  /* and the end of the step's run then */
  double step_speed;       /* the last one that a step has set, or 0 */
  double speed_before;   /* the simulation's, before the lesson */
  guint first;           /* the step that the learner began with */
  guint32 told;          /* bit i: the run has answered step i's question, */
  guint32 right;         /* and the learner had said so before */
  ElectorBranch *begins[ELECTOR_LESSON_STEPS_MAX]; /* what was there when the steps that were seen began */
  guint arrows_since[ELECTOR_LESSON_STEPS_MAX];    /* the position from which messages stay as arrows in each step */
  ElectorFigurePart parts[ELECTOR_LESSON_FIGURE_PARTS_MAX];
  guint n_parts;
  char *recalled;      /* the table of outcomes of the step before this one, or NULL, */
  guint recalled_step; /* if this is still the step */
  guint recalled_outcomes[ELECTOR_LESSON_CHOICES_MAX];
  ElectorFocus step_focus; /* the part of the focus that does not depend on the cursor */
  ElectorRoles roles; /* when the step began */
  ElectorBranch *end;                              /* and when the step that is done ended */

  ElectorTrace *trace;   /* that was looked ahead of, borrowed: only to be compared */
  ElectorIntervention *winning;  /* the last intervention with which a challenge was won */
  ElectorIntervention *solution; /* the last one that was made for a presenter */
  guint from;            /* what is waited for happens behind this position, */
  ElectorTime from_time; /* and time */
  ElectorTime stop;      /* at this one, or NEVER */
};

/* Signals: "changed" (): lesson, step or state. "finished" (lesson): its last step was left by going on. */
ElectorLessonPlayer *elector_lesson_player_new (ElectorSimulation *simulation);

void elector_lesson_player_start (ElectorLessonPlayer *self, ElectorLesson *lesson, guint step);
void elector_lesson_player_start_at_end (ElectorLessonPlayer *self, ElectorLesson *lesson);
void elector_lesson_player_leave (ElectorLessonPlayer *self);

const ElectorLessonStep *elector_lesson_player_get_step (ElectorLessonPlayer *self);
guint elector_lesson_player_get_count_start (ElectorLessonPlayer *self);
guint elector_lesson_player_count_winning (ElectorLessonPlayer *self);
guint elector_lesson_player_count_right (ElectorLessonPlayer *self, guint *n_questions);
const char *elector_lesson_player_get_foul (ElectorLessonPlayer *self);
char *elector_lesson_player_format_status (ElectorLessonPlayer *self);
char *elector_lesson_player_format_remark (ElectorLessonPlayer *self);
gboolean elector_lesson_player_compares (ElectorLessonPlayer *player);
char *elector_lesson_player_format_table (ElectorLessonPlayer *self);
char *elector_lesson_player_format_heading (ElectorLessonPlayer *self);
char *elector_lesson_player_format_outcome (ElectorLessonPlayer *self, guint value);
char *elector_lesson_player_format_answer (ElectorLessonPlayer *self, guint value);
char *elector_lesson_player_format_choice (ElectorLessonPlayer *self, guint value);
char *elector_lesson_player_format_sentence (ElectorLessonPlayer *self, guint value);
char *elector_lesson_player_format_feedback (ElectorLessonPlayer *self, guint guess);
char *elector_lesson_format_score (guint n_right, guint n_questions);
void elector_lesson_player_list_choices (ElectorLessonPlayer *self, GArray *values);
void elector_lesson_choices_add (GArray *values, guint value);
ElectorNodeId elector_lesson_player_get_task_node (ElectorLessonPlayer *self);

void elector_lesson_player_answer (ElectorLessonPlayer *self, guint value);
void elector_lesson_player_choose (ElectorLessonPlayer *self, guint value);
void elector_lesson_player_come_back (ElectorLessonPlayer *self);
void elector_lesson_player_go_to (ElectorLessonPlayer *self, guint step);
void elector_lesson_player_show (ElectorLessonPlayer *self);
void elector_lesson_player_finish (ElectorLessonPlayer *self);
void elector_lesson_player_next (ElectorLessonPlayer *self);
void elector_lesson_player_skip (ElectorLessonPlayer *self);
void elector_lesson_player_back (ElectorLessonPlayer *self);
void elector_lesson_player_again (ElectorLessonPlayer *self);

void elector_lesson_player_advance (ElectorLessonPlayer *self);
void elector_lesson_player_retreat (ElectorLessonPlayer *self);
gboolean elector_lesson_player_is_at_end (ElectorLessonPlayer *self);
