/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The CSV files with which Moodle and Canvas import grades. */

#pragma once

#include "grading/class/student.h"

typedef struct ElectorGradebook ElectorGradebook;

typedef struct
{
  ElectorLms system;
  const char *path;     /* The file that the system has exported, or NULL to make one from the download. */
  const char *encoding; /* The value of --encoding, or NULL. */
  const char *column;   /* The heading of the column for the grades, or NULL. */
  const char *title;    /* Of the assignment. */
  gboolean overwrites;  /* Whether a grade that the export already has is replaced. */
  gboolean has_groups;  /* Whether the user has said that Canvas's names are those of groups. */
} ElectorGradebookOptions;

/* Finds the row of each ElectorStudent, who need not have a grade yet. Both arrays are borrowed; a stray that is named
 * after a row moves to the students. Errors: ELECTOR_ERROR and G_FILE_ERROR. */
ElectorGradebook *elector_gradebook_new (const ElectorGradebookOptions *options, GPtrArray *students, GPtrArray *strays,
                                         GError **error);
void elector_gradebook_free (ElectorGradebook *self);

/* Whether a hand-in gets no grade because its match is ambiguous or contradictory. */
gboolean elector_gradebook_has_doubts (const ElectorGradebook *self);

/* Whether the export knows nothing of some hand-in. */
gboolean elector_gradebook_has_strangers (const ElectorGradebook *self);

/* Enters the grades that are final, and returns the text of the file. Adds a sentence to warnings for each row that
 * needs the teacher's attention. */
char *elector_gradebook_fill_in (ElectorGradebook *self, GPtrArray *warnings);

/* Returns the text in the encoding of the export. A character that the encoding lacks becomes an HTML reference like
 * "&#178;". Moodle shows that as the character in a comment, and all other cells of the export fit the encoding. */
GBytes *elector_gradebook_encode (const ElectorGradebook *self, const char *text);
