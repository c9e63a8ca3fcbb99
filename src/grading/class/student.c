/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "grading/class/student.h"

ElectorStudent *
elector_student_new (const char *submission)
{
  ElectorStudent *self = g_new0 (ElectorStudent, 1);

  self->submission = g_utf8_make_valid (submission, -1);
  self->roots = g_ptr_array_new ();
  return self;
}

void
elector_student_free (ElectorStudent *self)
{
  g_free (self->submission);
  elector_student_name_clear (&self->name);
  g_free (self->command);
  g_ptr_array_unref (self->roots);
  g_clear_pointer (&self->files, elector_solution_files_free);
  g_clear_pointer (&self->grade, elector_grade_free);
  g_clear_pointer (&self->run_paths, g_ptr_array_unref);
  g_free (self);
}

const char *
elector_student_get_file (const ElectorStudent *self)
{
  return self->files != NULL && self->files->main != NULL ? self->files->main->path : NULL;
}

const char *
elector_student_get_run_path (const ElectorStudent *self, guint index)
{
  return self->run_paths != NULL ? self->run_paths->pdata[index] : NULL;
}

double
elector_student_get_open_points (const ElectorStudent *self)
{
  return elector_grade_get_open_points (self->grade);
}

const char *
elector_student_get_open_reason (const ElectorStudent *self)
{
  return elector_grade_get_open_reason (self->grade);
}

const char *
elector_outcome_to_grade_id (ElectorFuzzOutcome outcome)
{
  return outcome == ELECTOR_FUZZ_NOTHING_FOUND ? "pass" : outcome == ELECTOR_FUZZ_VIOLATED ? "fail" : "undecided";
}
