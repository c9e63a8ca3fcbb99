/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The names that learning management systems give to the files and folders in a download. */

#pragma once

#include <glib.h>

typedef enum
{
  ELECTOR_LMS_NONE,
  ELECTOR_LMS_MOODLE,
  ELECTOR_LMS_CANVAS,
  ELECTOR_LMS_GITHUB,
  ELECTOR_LMS_GRADESCOPE,
  ELECTOR_N_LMS
} ElectorLms;

/* The name of its layout, like "canvas". ELECTOR_LMS_NONE is "plain". */
const char *elector_lms_to_id (ElectorLms system);

typedef struct
{
  ElectorLms system;
  char *name; /* Of the student or group, in Unicode's composed form. */
  char *id;   /* Moodle's participant or group number, Canvas's user id, Gradescope's student id, or NULL. */
  gboolean is_late;
  gboolean is_anonymous; /* Canvas has left the name out, so name is only a label. */
  char *file_id;         /* Canvas's number for the file, or NULL. */
  char *file_name;       /* What the student had called the file, if the name includes that. */
} ElectorStudentName;

/* Returns FALSE, and leaves self empty, unless the name has the form of Moodle or Canvas. That may be an accident. */
gboolean elector_student_name_parse (ElectorStudentName *self, const char *name);

/* "room_104_101_9001_ring.py" is from the user 104, who is called "room", or from the user 101 of the group "room_104".
 * Parsing gives the first reading, and this gives the second. Returns FALSE if there is none. */
gboolean elector_student_name_reread (ElectorStudentName *self, const ElectorStudentName *first);

/* Whether a name has a word like "team". With alone, whether it is nothing else. */
gboolean elector_student_name_has_group_word (const ElectorStudentName *self, gboolean alone);

void elector_student_name_clear (ElectorStudentName *self);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (ElectorStudentName, elector_student_name_clear)
