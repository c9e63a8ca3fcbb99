/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What a user can see of their work, in the window or by saving the run. Nothing here reads an ElectorContext. */

#pragma once

#include "lessons/elector-lesson-player.h"
#include "ui/window/elector-window.h"

/* All strings are interned, so an observation is copied by assignment. NULL means that the window shows no such thing.
 */
typedef struct
{
  const char *text;     /* the saved run, without cursors; NULL for a recording */
  const char *scenario; /* the part of the text before the branches */
  const char *cluster;  /* the number of nodes, the seed and the network, which no edit of the code changes */
  const char *program;  /* the user's code that runs */
  const char *branches; /* a line of actions for each branch */
  const char *current;  /* the line of the current branch */
  guint n_branches;
  guint n_nodes;
  guint n_faults; /* of the scenario, without a preset's first campaign and its writes */
  gboolean has_actions;

  const char *file;
  const char *title; /* in the header bar, without the marks for unsaved and changed runs */
  const char *back;  /* the tooltip of the Back button */
  const char *draft;
  const char *code; /* the text of the draft */
  const char *assignment;
  const char *lesson;
  guint step;
} Observation;

Observation observe_window (ElectorWindow *window);

/* These two return a run in the form of Observation.text. The second flushes first, and may return NULL. */
const char *observe_file (const char *path);
const char *observe_autosave (ElectorWindow *window);

ElectorLessonPlayer *observe_lesson_player (ElectorWindow *window);
