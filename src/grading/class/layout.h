/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Who the entries of a download belong to. One name proves little, so these functions look at all of them together.
 * Each array holds ElectorStudent items, which begin with one entry each. */

#pragma once

#include "grading/class/student.h"

typedef struct
{
  gboolean is_given; /* Otherwise the layout is guessed, and system is not used. */
  ElectorLms system;
  gboolean has_groups; /* The names in a download from Canvas may be those of groups. */
} ElectorLayout;

/* Reads the value of --layout. Errors: ELECTOR_ERROR. */
gboolean elector_layout_parse (ElectorLayout *self, const char *text, GError **error);

/* Reads an entry's name as that of Moodle or Canvas, if the layout allows it. */
gboolean elector_layout_parse_name (const ElectorLayout *self, ElectorStudentName *name, const ElectorFile *file);

/* Gives a student the name that Moodle or Canvas has given the entry, if it has one. */
void elector_layout_name_student (const ElectorLayout *self, ElectorStudent *student);

/* Joins the entries that Moodle or Canvas has given the same name, and removes the students that are left over. */
void elector_layout_join (GPtrArray *students);

/* Chooses between the two readings of Canvas's names, once the entries are joined. */
void elector_layout_settle (const ElectorLayout *self, GPtrArray *students);

/* Returns a clause on why the names, although joined and settled, are unlikely to be Canvas's; or NULL. */
char *elector_layout_doubt_canvas (GPtrArray *students, const ElectorAssignment *assignment);

/* How many of a student's entries might be the hand-ins of different students. */
guint elector_layout_count_candidates (const ElectorStudent *student, const ElectorAssignment *assignment);

/* Whether an entry is called ASSIGNMENT-LOGIN, in a folder that is called ASSIGNMENT-submissions. */
gboolean elector_layout_is_repository (const ElectorFile *entry);

/* Names the students after their logins if they are the repositories of GitHub Classroom. Fails if Classroom's roster
 * cannot be read. */
gboolean elector_layout_name_repositories (const ElectorLayout *self, GPtrArray *students, GError **error);
