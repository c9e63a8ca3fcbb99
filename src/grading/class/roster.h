/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The students of a class, as files, folders and archives yield them. elector-assignment(5) has the layouts. */

#pragma once

#include "grading/class/layout.h"

typedef enum
{
  ELECTOR_ROSTER_DOWNLOAD, /* The only path: a class, unless it is clearly one student's project. */
  ELECTOR_ROSTER_SEVERAL,  /* One of several paths: one student, unless it is clearly a class. */
  ELECTOR_ROSTER_STUDENT,  /* One student, whatever it holds. */
} ElectorRosterMode;

typedef struct
{
  GPtrArray *students; /* The ElectorStudent items. */
  GPtrArray *strays;   /* The same for loose files that are no programs, but might be named after a student. */
  GPtrArray *merged;   /* The paths that were taken for one student, although they might be a class. */
  GPtrArray *notes;    /* Translated sentences on what was passed over or guessed. */

  /* Private. */
  const ElectorAssignment *assignment;
  ElectorLayout layout;
  const char *encoding;
  GPtrArray *trees;
  GPtrArray *loose; /* The students who are each one of the paths; borrowed. */
  gboolean joins;
} ElectorRoster;

/* assignment is NULL for a challenge. encoding is the value of --encoding, or NULL. */
ElectorRoster *elector_roster_new (const ElectorAssignment *assignment, const ElectorLayout *layout,
                                   const char *encoding);
void elector_roster_free (ElectorRoster *self);

/* Fails with ELECTOR_ERROR if a download has no students, or if some might be missing because it is damaged. */
gboolean elector_roster_add_path (ElectorRoster *self, const char *path, ElectorRosterMode mode, GError **error);
void elector_roster_add_command (ElectorRoster *self, const char *argument, const char *command);

/* Once all paths are added, this settles who is who, and finds each student's solution. Fails with ELECTOR_ERROR if no
 * entry has the layout that was given. */
gboolean elector_roster_finish (ElectorRoster *self, GError **error);

/* Returns the ids of the layouts that were used, like "moodle, plain". */
char *elector_roster_describe_layout (const ElectorRoster *self);
