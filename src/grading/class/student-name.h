/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The names that learning management systems give to the files and folders in a download. */

#pragma once

#include <glib.h>

typedef enum
{
  ELECTOR_LMS_NONE,
  ELECTOR_LMS_MOODLE,
  ELECTOR_LMS_CANVAS,
} ElectorLms;

/* The name of its layout, like "canvas". ELECTOR_LMS_NONE is "plain". */
const char *elector_lms_to_id (ElectorLms system);

typedef struct
{
  ElectorLms system;
  char *name; /* Of the student or group, in Unicode's composed form. */
  char *id;   /* Moodle's participant or group number, Canvas's user id, or NULL. */
  gboolean is_late;
  char *file_name; /* What the student had called the file, if the name includes that. */
} ElectorStudentName;

/* Returns FALSE, and leaves self empty, unless a system has made the name. */
gboolean elector_student_name_parse (ElectorStudentName *self, const char *name);
void elector_student_name_clear (ElectorStudentName *self);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (ElectorStudentName, elector_student_name_clear)
