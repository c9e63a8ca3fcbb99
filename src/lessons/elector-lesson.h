/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A lesson: steps that tell something about a run, act on it, wait for what happens in it, and ask about it. Or a
 * challenge: a goal that a run is to be brought to. Immutable once it is read from a file; its parts are there to be
 * read.
 *
 * What a lesson says about the run is measured in the run: no answer is stored. */

#pragma once

#include "lessons/gauge.h"
#include "run/goal.h"
#include "run/elector-scenario.h"
#include "trace/focus.h"

#define ELECTOR_TYPE_LESSON (elector_lesson_get_type ())
G_DECLARE_FINAL_TYPE (ElectorLesson, elector_lesson, ELECTOR, LESSON, GObject)

#define ELECTOR_LESSON_STEPS_MAX 24
#define ELECTOR_LESSON_CHOICES_MAX 8
#define ELECTOR_LESSON_NO_VALUE ELECTOR_LESSON_CHOICES_MAX /* of a control, until the learner chooses one */
#define ELECTOR_LESSON_CLICKS_MAX 16
#define ELECTOR_LESSON_FIGURE_PARTS_MAX 6

typedef enum
{
  ELECTOR_ANSWER_NONE, /* the step asks nothing */
  ELECTOR_ANSWER_NODE,
  ELECTOR_ANSWER_YES_NO, /* 1 or 0 */
  ELECTOR_ANSWER_NUMBER,
  ELECTOR_ANSWER_CHOICE,
} ElectorAnswerKind;

typedef struct
{
  guint value;
  const char *label; /* untranslated */
} ElectorLessonChoice;

/* One setting of a step's control. */
typedef struct
{
  const char *label;         /* untranslated */
  ElectorScenario *scenario; /* the run that the step starts with it, or NULL: that of the step */
  GStrv acts;                /* further faults that the lesson injects with it */
} ElectorLessonValue;

/* The diagram that a step shows below the stage. */
typedef struct
{
  ElectorRange span; /* empty: there is none */
  guint64 timers;    /* bit i: timer i of the algorithm; 0: the decisive ones */
  guint64 nodes;     /* bit i: the timers of node i + 1; 0: those of all nodes */
  guint chart;       /* 1 + the timer whose chart replaces the diagram in a wide window, or 0 */
  gboolean by_event; /* rather than to scale */
} ElectorLessonDiagram;

/* A bar in a step's chart of failover times. */
typedef struct
{
  const char *label;         /* untranslated */
  ElectorScenario *scenario; /* whose run gives the time */
} ElectorLessonChartItem;

/* In this order: a new run, a question, something that the learner does, what the lesson does, and then time goes on
 * until something has happened. Each of them may be missing. Texts are untranslated: elector_lesson_translate(). */
typedef struct
{
  const char *title; /* or NULL */
  const char *text;
  ElectorScenario *scenario; /* what is run from here on, or NULL: it goes on */
  const char *scenario_id;   /* the bundled scenario that this run is based on, or NULL */
  ElectorTime start;         /* the time at which the step joins that run */
  const char *wait;          /* the fault that the learner is to inject, or NULL; it may name roles */
  const char *task;          /* the instruction for it */
  const char *think;         /* what a web page asks instead if it cannot offer the task, or NULL */
  GStrv acts;                /* the faults that the lesson injects */
  GStrv click;               /* the faults of a click on any node, in which "node" stands for it; may be empty */
  ElectorNodeId clicks[ELECTOR_LESSON_CLICKS_MAX]; /* the nodes that are clicked in the learner's place */
  guint n_clicks;
  gboolean has_until;
  ElectorGoal until;
  ElectorTime limit;  /* how long that is waited for */
  double speed;       /* 0: as it was */
  ElectorFocus focus; /* as far as the file gives it */
  guint spoilers;     /* of ElectorHidden: left out while the question is open */
  gboolean focuses_leader;
  const char *line;   /* the label of the line of code that it is about, or NULL */
  const char *figure; /* the label under which its last picture becomes a part of the figure, or NULL */
  ElectorLessonDiagram diagram;
  ElectorLessonChartItem chart_items[ELECTOR_LESSON_CHOICES_MAX]; /* If there are any, their chart replaces the stage. */
  guint n_chart_items;

  const char *control; /* the label of its control, or NULL */
  ElectorLessonValue values[ELECTOR_LESSON_NO_VALUE + 1]; /* the last one is empty */
  guint n_values;
  guint initial;       /* index of the value that it begins with, or ELECTOR_LESSON_NO_VALUE */
  const char *outcome; /* said at its end, for each value that was tried; {value} and {answer} are filled in. Or NULL. */
  gboolean has_measure; /* The outcome has a judge, which gives its {answer}. */

  ElectorAnswerKind answer;
  const char *question;
  ElectorLessonChoice choices[ELECTOR_LESSON_CHOICES_MAX];
  guint n_choices;
  ElectorLessonChoice replies[ELECTOR_LESSON_CHOICES_MAX]; /* to wrong answers of these values */
  guint n_replies;
  ElectorGauge judge;
  const char *because; /* the reason, which follows the answer; without it, the next two are the whole feedback */
  const char *right; /* said when the answer was right; {answer} is what the run said */
  const char *wrong; /* said when it was not, and when there was no answer */
} ElectorLessonStep;

typedef struct
{
  ElectorGoal goal;
  guint n_interventions; /* at most so many */
  guint32 allowed;       /* bit i: ElectorFaultKind i is; 0: all are */
  ElectorTime start;     /* when the learner joins the run */
  ElectorTime limit;     /* how long after the last intervention the goal is waited for */
  const char *hint;      /* untranslated, or NULL, like the next two */
  const char *explanation; /* why a solution works */
  const char *think;       /* what a web page shows instead of the description */
  GArray *solution;        /* of ElectorFault, with times; may be empty */
} ElectorChallenge;

struct _ElectorLesson
{
  GObject parent_instance;

  char *id; /* the name of its file without the ending; NULL: it is none of those that come with the program */
  ElectorScenario *scenario; /* what it begins with; it has the title, and a description if there is one */
  guint order;
  const char *part; /* of the course, untranslated; or NULL */
  guint hidden; /* of ElectorHidden */
  ElectorScenario *picture; /* a run whose picture stands for the lesson, at picture_time */
  ElectorTime picture_time;
  char *source;                /* the text of its file, with the comments */
  GStringChunk *texts;         /* of the steps and the challenge */
  GArray *steps;               /* of ElectorLessonStep; none in a challenge */
  ElectorChallenge *challenge; /* or NULL */
};

ElectorLesson *elector_lesson_new_from_data (const char *data, gssize length, const char *name, GError **error);
ElectorLesson *elector_lesson_load (const char *id, GError **error);
GPtrArray *elector_lesson_load_all (gboolean challenges);
ElectorLesson *elector_lesson_load_next (ElectorLesson *self);

const ElectorLessonStep *elector_lesson_get_step (ElectorLesson *self, guint step);
guint elector_lesson_find_scenario (ElectorLesson *self, const char *id);
const char *elector_lesson_translate (const char *text);
gboolean elector_lesson_parse_click (ElectorFault *fault, const char *text, const ElectorConfig *config,
                                     ElectorNodeId node, GError **error);
guint elector_lesson_count_questions (ElectorLesson *self);

/* How far a person is in a lesson, or whether they have won a challenge; see progress.c. */
typedef struct
{
  gboolean is_done;
  guint step;        /* of a lesson that is not done: the one to go on with, from 0 */
  guint n_right;     /* of one that is: how many questions were answered correctly on the first try, */
  guint n_questions; /* and how many it had then; 0 if no score was stored */
  guint n_interventions; /* the fewest with which a challenge was won */
} ElectorLessonProgress;

ElectorLessonProgress elector_lesson_progress_read (GSettings *settings, ElectorLesson *lesson);
void elector_lesson_progress_set (GSettings *settings, ElectorLesson *lesson, int value);
