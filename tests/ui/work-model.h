/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A model of the window's history, which is built only from observations. It checks five invariants:
 *
 * 1. Undo restores the context and the run's inputs as they were before the step, and Redo as they were after it.
 * 2. A visit leaves the user's run unchanged. The exceptions are Setup during the example of a figure, and edited code.
 * 3. A modified run equals its autosave, once that is flushed.
 * 4. Only opening, Save As, Undo and Redo change the run's file.
 * 5. A fault that the user did not make belongs to a scenario or visit whose name is visible. */

#pragma once

#include "work-observation.h"

#define N_INVARIANTS 5

/* What the user has done. */
typedef enum
{
  OPERATION_LOOK,  /* nothing that changes the run's inputs */
  OPERATION_ACT,   /* a step within the run, such as a fault */
  OPERATION_LEARN, /* a move within a lesson, which is no step */
  OPERATION_EDIT,
  OPERATION_SET_UP,
  OPERATION_OPEN,       /* a file or a scenario */
  OPERATION_OPEN_EMPTY, /* New, an algorithm or an assignment, which all begin without faults */
  OPERATION_SAVE,
  OPERATION_VISIT,
  OPERATION_VISIT_FIGURE,
  OPERATION_VISIT_FAILURE,
  OPERATION_BACK,
  OPERATION_UNDO,
  OPERATION_REDO,
} Operation;

typedef struct
{
  Observation shown;
  Observation own; /* the user's run, which equals shown outside a visit */
  guint document;  /* an index into WorkModel.files */
  gboolean is_visit;
  gboolean is_figure;    /* The visit is an example for the settings of the user's run. */
  gboolean shares_code;  /* The visit is a failure of the code of the user's run. */
  gboolean has_settings; /* The user has changed a setting of their own run. */
} WorkState;

typedef struct
{
  ElectorWindow *window;
  WorkState now;
  GArray *undo; /* of WorkState, the latest last */
  GArray *redo;
  GPtrArray *files;             /* the interned path of each document, or NULL. Undo does not take back a save. */
  GHashTable *codes;            /* from a draft's name to its text. Undo does not take back typing either. */
  guint n_checks[N_INVARIANTS]; /* how often the premise of each invariant has held */
} WorkModel;

/* self is zero, or has been cleared. The counts of checks carry over to the next window. */
void work_model_init (WorkModel *self, ElectorWindow *window);
void work_model_clear (WorkModel *self);

/* Call this after each operation, once the window has finished its replays. */
void work_model_check (WorkModel *self, Operation operation);
