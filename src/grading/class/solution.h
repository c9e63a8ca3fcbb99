/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Finds the solution among the files that one student has handed in. */

#pragma once

#include "grading/assignment.h"
#include "grading/class/file-tree.h"

typedef enum
{
  ELECTOR_LANGUAGE_NONE,
  ELECTOR_LANGUAGE_PYTHON,
  ELECTOR_LANGUAGE_JAVA,
  ELECTOR_LANGUAGE_GO,
  ELECTOR_LANGUAGE_RUN, /* A saved run, for a challenge. */
  ELECTOR_N_LANGUAGES
} ElectorLanguage;

/* What became of a hand-in. All but the first two leave every check undecided. */
typedef enum
{
  ELECTOR_HAND_IN_GRADED,
  ELECTOR_HAND_IN_COMPILE_ERROR,
  ELECTOR_HAND_IN_NO_SOLUTION,
  ELECTOR_HAND_IN_SEVERAL_SOLUTIONS,
  ELECTOR_HAND_IN_UNREADABLE,
  ELECTOR_HAND_IN_NO_COMPILER,
  ELECTOR_HAND_IN_NOT_GRADED,    /* Grading was interrupted. */
  ELECTOR_HAND_IN_NO_OWN_FOLDER, /* A command has failed, and the sandbox may have hidden files that it needs. */
} ElectorHandInStatus;

const char *elector_hand_in_status_to_id (ElectorHandInStatus status);

typedef struct
{
  const ElectorFile *file;
  char *path; /* Within the hand-in, as the student has named it. */
  ElectorLanguage language;
  char *text;
  char *problem;       /* "FILE:LINE: text" if the file cannot be decoded; text is then only its ASCII characters. */
  gboolean is_program; /* Whether it defines Node, or has a main function. */
  gboolean is_adapter; /* Whether it is a version of Node.java or elector.go. */
} ElectorSource;

typedef struct
{
  ElectorHandInStatus status;
  char *reason;              /* Unless the status is ELECTOR_HAND_IN_GRADED. */
  const ElectorSource *main; /* NULL unless there is exactly one solution. */
  GPtrArray *sources;        /* All ElectorSource items. */
  gboolean is_pasted;        /* The solution comes from a text or web page, which may have garbled it. */
  gboolean has_program;      /* Whether any file is a program, not counting tests. */
  gboolean is_undecodable;   /* Whether the encoding of a file is why the hand-in is unreadable. */
} ElectorSolutionFiles;

/* roots are the ElectorFile items of the student, which must outlive the result. assignment is NULL for a challenge. */
ElectorSolutionFiles *elector_solution_files_find (GPtrArray *roots, const ElectorAssignment *assignment);
ElectorSolutionFiles *elector_solution_files_find_in (const ElectorFile *root, const ElectorAssignment *assignment);
void elector_solution_files_free (ElectorSolutionFiles *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (ElectorSolutionFiles, elector_solution_files_free)

gboolean elector_source_is_test (const ElectorSource *self);

/* Returns the first group of a pattern, in which ^ is the start of a line, or NULL. Comments of Java and Go are left
 * out. */
char *elector_source_find (const ElectorSource *self, const char *pattern);

/* Returns the shipped adapter of Java or Go, or its example; or NULL if that is not installed. */
char *elector_language_read_shipped (ElectorLanguage language, gboolean is_example);
