/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "work-model.h"

#include <string.h>

#define MAX_STEPS 100

enum
{
  INVARIANT_HISTORY,
  INVARIANT_VISIT,
  INVARIANT_AUTOSAVE,
  INVARIANT_FILE,
  INVARIANT_FAULTS,
};

/* --- Comparisons --- */

/* A run with a file is named after the file, which check_file() tests. An exercise loses its name when edited
 * code turns it into a simulation. */
static void
assert_same_place (const Observation *seen, const Observation *expected)
{
  if (seen->file == NULL && (expected->text != NULL || seen->program == NULL))
    g_assert_cmpstr (seen->title, ==, expected->title);
  g_assert_cmpstr (seen->back, ==, expected->back);
}

static void
assert_same_context (const Observation *seen, const Observation *expected)
{
  assert_same_place (seen, expected);
  g_assert_cmpstr (seen->draft, ==, expected->draft);
  g_assert_cmpstr (seen->assignment, ==, expected->assignment);
  g_assert_cmpstr (seen->lesson, ==, expected->lesson);
  g_assert_cmpuint (seen->step, ==, expected->step);
}

/* A run is replayed with the current text of its draft. Edited code turns a recorded exercise into a simulation. */
static void
assert_same_scenario (const Observation *seen, const Observation *expected)
{
  if (seen->program == expected->program)
    {
      g_assert_cmpstr (seen->scenario, ==, expected->scenario);
      return;
    }
  g_assert_nonnull (seen->draft);
  g_assert_cmpstr (seen->program, ==, seen->code);
  if (expected->text == NULL)
    return;
  g_assert_cmpstr (seen->cluster, ==, expected->cluster);
  g_assert_cmpuint (seen->n_faults, ==, expected->n_faults);
}

static void
assert_same_work (const Observation *seen, const Observation *expected)
{
  assert_same_context (seen, expected);
  assert_same_scenario (seen, expected);
  g_assert_cmpstr (seen->current, ==, expected->current);
  g_assert_cmpstr (seen->branches, ==, expected->branches);
  if (seen->program == expected->program)
    g_assert_cmpstr (seen->text, ==, expected->text);
}

static void
assert_branches_among (const char *some, const char *all)
{
  g_auto (GStrv) lines = g_strsplit (some, "\n", -1);

  for (guint i = 0; lines[i] != NULL; i++)
    if (strstr (all, lines[i]) == NULL)
      g_error ("The branch %s is not among:\n%s", lines[i], all);
}

/* --- Operations --- */

static void
begin_step (WorkModel *self)
{
  g_array_append_val (self->undo, self->now);
  if (self->undo->len > MAX_STEPS)
    g_array_remove_index (self->undo, 0);
  g_array_set_size (self->redo, 0);
}

static void
restore_state (WorkModel *self, GArray *from, GArray *to)
{
  g_array_append_val (to, self->now);
  self->now = g_array_index (from, WorkState, from->len - 1);
  g_array_set_size (from, from->len - 1);
  self->n_checks[INVARIANT_HISTORY]++;
}

/* An undone action may stay in the list as an extra branch. */
static void
follow_undo (WorkModel *self, const Observation *seen)
{
  const char *undone = self->now.shown.branches;
  g_autofree char *allowed = NULL;

  restore_state (self, self->undo, self->redo);
  allowed = g_strconcat (self->now.shown.branches, undone, NULL);
  assert_same_context (seen, &self->now.shown);
  assert_same_scenario (seen, &self->now.shown);
  g_assert_cmpstr (seen->current, ==, self->now.shown.current);
  assert_branches_among (self->now.shown.branches, seen->branches);
  assert_branches_among (seen->branches, allowed);
}

/* Only the edit that begins a draft is a step. */
static void
follow_edit (WorkModel *self, const Observation *seen)
{
  g_assert_nonnull (seen->draft);
  if (self->now.shown.draft == NULL)
    {
      begin_step (self);
      self->now.shown.draft = seen->draft;
    }
  if (self->now.shares_code)
    self->now.own.draft = seen->draft;
  g_hash_table_remove (self->codes, seen->draft);
  assert_same_work (seen, &self->now.shown);
}

static void
end_visit (WorkModel *self)
{
  self->now.shown = self->now.own;
  self->now.is_visit = self->now.is_figure = self->now.shares_code = FALSE;
  self->n_checks[INVARIANT_VISIT]++;
}

static gboolean
shows_own_figure (const WorkState *state)
{
  return state->is_figure && state->shown.program == state->own.program;
}

/* Actions may move to another node or be left out, but every branch stays. A control that snaps back to its value makes
 * no step. */
static void
follow_setup (WorkModel *self, const Observation *seen)
{
  if (seen->scenario != self->now.shown.scenario)
    {
      begin_step (self);
      if (shows_own_figure (&self->now))
        end_visit (self);
      self->now.has_settings |= !self->now.is_visit && seen->scenario != self->now.own.scenario;
    }
  assert_same_context (seen, &self->now.shown);
  g_assert_cmpuint (seen->n_branches, ==, self->now.shown.n_branches);
}

static void
follow_open (WorkModel *self, const Observation *seen)
{
  begin_step (self);
  self->now = (WorkState) { .document = self->files->len };
  g_ptr_array_add (self->files, (gpointer) seen->file);
  g_assert_null (seen->lesson);
}

static void
follow_open_empty (WorkModel *self, const Observation *seen)
{
  follow_open (self, seen);
  g_assert_cmpuint (seen->n_faults, ==, 0);
  g_assert_false (seen->has_actions);
  g_assert_null (seen->file);
  g_assert_null (seen->title);
}

/* Saving a visit makes it a new document. */
static void
follow_save (WorkModel *self, const Observation *seen)
{
  g_assert_cmpstr (seen->text, ==, self->now.shown.text);
  g_assert_cmpstr (observe_file (seen->file), ==, seen->text);
  if (self->now.is_visit)
    follow_open (self, seen);
  else
    assert_same_work (seen, &self->now.shown);
  self->files->pdata[self->now.document] = (gpointer) seen->file;
}

static void
follow_visit (WorkModel *self, Operation operation)
{
  WorkState *now = &self->now;

  begin_step (self);
  now->is_figure = operation == OPERATION_VISIT_FIGURE && (!now->is_visit || shows_own_figure (now));
  now->shares_code = operation == OPERATION_VISIT_FAILURE && (!now->is_visit || now->shares_code);
  now->is_visit = TRUE;
}

static void
follow_operation (WorkModel *self, Operation operation, const Observation *seen)
{
  switch (operation)
    {
    case OPERATION_LOOK:
      assert_same_work (seen, &self->now.shown);
      break;
    case OPERATION_ACT:
      begin_step (self);
      assert_same_place (seen, &self->now.shown);
      assert_same_scenario (seen, &self->now.shown);
      break;
    case OPERATION_LEARN:
      assert_same_place (seen, &self->now.shown);
      break;
    case OPERATION_EDIT:
      follow_edit (self, seen);
      break;
    case OPERATION_SET_UP:
      follow_setup (self, seen);
      break;
    case OPERATION_OPEN:
      follow_open (self, seen);
      break;
    case OPERATION_OPEN_EMPTY:
      follow_open_empty (self, seen);
      break;
    case OPERATION_SAVE:
      follow_save (self, seen);
      break;
    case OPERATION_BACK:
      begin_step (self);
      end_visit (self);
      assert_same_work (seen, &self->now.own);
      break;
    case OPERATION_UNDO:
      follow_undo (self, seen);
      break;
    case OPERATION_REDO:
      restore_state (self, self->redo, self->undo);
      assert_same_work (seen, &self->now.shown);
      break;
    default:
      follow_visit (self, operation);
    }
}

/* --- What holds after every operation --- */

static void
check_history (WorkModel *self, const Observation *seen)
{
  ElectorPlayer *player = ELECTOR_PLAYER (elector_window_get_simulation (self->window));

  g_assert_cmpint (elector_player_can_undo (player), ==, self->undo->len > 0);
  g_assert_cmpint (elector_player_can_redo (player), ==, self->redo->len > 0);
  g_assert_cmpint (seen->back != NULL, ==, self->now.is_visit);
}

static void
check_code (WorkModel *self, const Observation *seen)
{
  if (g_hash_table_contains (self->codes, seen->draft))
    g_assert_cmpstr (seen->code, ==, g_hash_table_lookup (self->codes, seen->draft));
  g_hash_table_insert (self->codes, (gpointer) seen->draft, (gpointer) seen->code);
}

/* Edited code alone does not modify a run without a file, because the draft has an autosave of its own. */
static void
check_autosave (WorkModel *self)
{
  const char *file = self->files->pdata[self->now.document];
  const char *autosave = observe_autosave (self->window);
  const Observation *own = &self->now.own;
  gboolean is_modified = file != NULL ? observe_file (file) != own->text : own->has_actions || self->now.has_settings;

  if (is_modified || autosave != NULL)
    g_assert_cmpstr (autosave, ==, own->text);
  self->n_checks[INVARIANT_AUTOSAVE] += is_modified ? 1 : 0;
}

/* A visit has no file, so that Save cannot write it over the user's run. */
static void
check_file (WorkModel *self, const Observation *seen)
{
  const char *file = self->files->pdata[self->now.document];
  g_autofree char *name = seen->file != NULL ? g_path_get_basename (seen->file) : NULL;

  g_assert_cmpstr (seen->file, ==, self->now.is_visit ? NULL : file);
  if (name != NULL)
    g_assert_cmpstr (seen->title, ==, name);
  self->n_checks[INVARIANT_FILE] += file != NULL ? 1 : 0;
}

static void
check_faults (WorkModel *self, const Observation *seen)
{
  if (seen->n_faults > 0 || self->now.is_visit)
    g_assert_nonnull (seen->title);
  self->n_checks[INVARIANT_FAULTS] += seen->n_faults > 0 ? 1 : 0;
}

void
work_model_check (WorkModel *self, Operation operation)
{
  Observation seen = observe_window (self->window);

  follow_operation (self, operation, &seen);
  self->now.shown = seen;
  if (!self->now.is_visit)
    self->now.own = seen;
  check_history (self, &seen);
  check_code (self, &seen);
  check_file (self, &seen);
  check_autosave (self);
  check_faults (self, &seen);
}

void
work_model_init (WorkModel *self, ElectorWindow *window)
{
  Observation seen = observe_window (window);

  self->window = window;
  self->now = (WorkState) { .shown = seen, .own = seen };
  self->undo = g_array_new (FALSE, FALSE, sizeof (WorkState));
  self->redo = g_array_new (FALSE, FALSE, sizeof (WorkState));
  self->codes = g_hash_table_new (NULL, NULL);
  self->files = g_ptr_array_new ();
  g_ptr_array_add (self->files, NULL);
}

void
work_model_clear (WorkModel *self)
{
  g_clear_pointer (&self->undo, g_array_unref);
  g_clear_pointer (&self->redo, g_array_unref);
  g_clear_pointer (&self->codes, g_hash_table_unref);
  g_clear_pointer (&self->files, g_ptr_array_unref);
}
