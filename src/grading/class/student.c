/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "grading/class/student.h"

void
elector_submitter_free (ElectorSubmitter *self)
{
  g_free (self->name);
  g_free (self->id);
  g_free (self->email);
  g_free (self);
}

const char *
elector_submitter_get_label (const ElectorSubmitter *self)
{
  return self->name != NULL ? self->name : self->email != NULL ? self->email : self->id != NULL ? self->id : "?";
}

ElectorStudent *
elector_student_new (const char *submission)
{
  ElectorStudent *self = g_new0 (ElectorStudent, 1);

  self->submission = g_utf8_make_valid (submission, -1);
  self->roots = g_ptr_array_new ();
  return self;
}

ElectorStudent *
elector_student_new_for_entry (const ElectorFile *entry)
{
  g_autofree char *path = elector_file_dup_path (entry, NULL);
  ElectorStudent *self = elector_student_new (path);

  g_ptr_array_add (self->roots, (gpointer) entry);
  self->name.name = elector_student_dup_entry_name (self);
  return self;
}

void
elector_student_free (ElectorStudent *self)
{
  g_free (self->submission);
  elector_student_name_clear (&self->name);
  elector_student_name_clear (&self->other_name);
  g_clear_pointer (&self->submitters, g_ptr_array_unref);
  g_free (self->command);
  g_ptr_array_unref (self->roots);
  g_clear_pointer (&self->files, elector_solution_files_free);
  g_clear_pointer (&self->grade, elector_grade_free);
  g_clear_pointer (&self->run_paths, g_ptr_array_unref);
  g_free (self);
}

char *
elector_student_dup_entry_name (const ElectorStudent *self)
{
  g_autofree char *stem = elector_file_dup_stem (self->roots->pdata[0]);

  return g_utf8_normalize (stem, -1, G_NORMALIZE_NFC);
}

char *
elector_student_dup_own_name (const ElectorStudent *self, const ElectorFile *entry)
{
  g_autofree char *name = g_path_get_basename (entry->name);
  g_auto (ElectorStudentName) first = { 0 };
  g_auto (ElectorStudentName) second = { 0 };

  if (!elector_student_name_parse (&first, name) || first.system != self->name.system || first.file_name == NULL)
    return g_steal_pointer (&name);
  if (self->is_reread && elector_student_name_reread (&second, &first))
    return g_strdup (second.file_name);
  return g_strdup (first.file_name);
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
elector_student_get_refusal (const ElectorStudent *self)
{
  return self->status == ELECTOR_HAND_IN_NO_OWN_FOLDER ? elector_grade_get_result (self->grade, 0)->reason : NULL;
}

const char *
elector_outcome_to_grade_id (ElectorFuzzOutcome outcome)
{
  return outcome == ELECTOR_FUZZ_NOTHING_FOUND ? "pass" : outcome == ELECTOR_FUZZ_VIOLATED ? "fail" : "undecided";
}
