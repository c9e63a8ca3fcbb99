/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What the layouts of Moodle and Canvas share. */

#pragma once

#include "grading/class/gradebook.h"
#include "grading/class/table.h"

struct ElectorGradebook
{
  ElectorGradebookOptions options;
  char *file_name; /* Of the export in UTF-8, or NULL. */
  ElectorEncoding encoding;
  GPtrArray *students;
  GPtrArray *table;    /* The headings are in row 0. */
  guint first_student; /* The first row that is a student's. */
  GPtrArray *owners;   /* For each row, an array of the students whose hand-ins belong to it. */
  guint n_exported;    /* The rows after these were added. */
  GPtrArray *doubts;   /* A sentence for each hand-in whose match is ambiguous or contradictory. */

  /* Columns, or -1. */
  int id;
  int name;
  int first_name; /* If the name is in two columns. */
  int group;
  int grade;
  int out_of; /* The maximum, in Moodle. */
  int feedback;
  int n_identifying; /* So many columns at the start may identify a student. */

  double maximum; /* 0 if it is the assignment's. */
  gboolean has_decimal_comma;
};

/* Each finds the columns and the maximum of an export, or makes the headings if there is none. */
gboolean elector_moodle_prepare (ElectorGradebook *self, GError **error);
gboolean elector_canvas_prepare (ElectorGradebook *self, GError **error);

/* Fills in owners and doubts, and moves the strays that belong to a row to the students. Returns the students of whom
 * the gradebook knows nothing. */
GPtrArray *elector_gradebook_match (ElectorGradebook *book, GPtrArray *strays);

/* Each completes a table that was not exported, or rows that were added to it. */
void elector_moodle_finish (ElectorGradebook *self, const char *maximum);
void elector_canvas_finish (ElectorGradebook *self, const char *maximum);

/* Writes the student's feedback, unless the teacher has written some. */
void elector_moodle_set_feedback (ElectorGradebook *self, ElectorTableRow *row, const ElectorStudent *student);

/* Reads the maximum, like "20.00" or "1.000,00". Returns FALSE unless it is a positive number. */
gboolean elector_gradebook_set_maximum (ElectorGradebook *self, const char *text);

/* Fails with "FILE:LINE: text". */
gboolean elector_gradebook_refuse (const ElectorGradebook *self, guint row, GError **error, const char *format, ...)
    G_GNUC_PRINTF (4, 5);

/* Removes the rows above the first that has one of these headings. Returns FALSE if there is none. */
gboolean elector_gradebook_find_headings (ElectorGradebook *self, const char *const *names);

static inline ElectorTableRow *
elector_gradebook_get_row (const ElectorGradebook *self, guint index)
{
  return self->table->pdata[index];
}
