/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "session/elector-editor-private.h"

#include "protocols/registry.h"
#include "run/actions.h"
#include "run/scenario-preset.h"
#include "session/program-job.h"

#include <glib/gi18n-lib.h>
#include <string.h>

/* The time from the last key until its text starts to load. The rest of the wait for more keys is spent working. */
#define LOAD_MSEC 60

G_DEFINE_FINAL_TYPE (ElectorEditor, elector_editor, G_TYPE_OBJECT)

static const ElectorConfig *
get_config (ElectorEditor *self)
{
  return elector_scenario_get_config (elector_simulation_get_scenario (self->simulation));
}

/* The version of the current draft that is on the stage, or NULL. */
static ElectorDraftVersion *
get_running_version (ElectorEditor *self)
{
  ElectorDraftVersion *version = g_hash_table_lookup (self->versions, self->running);

  return version != NULL && version->draft == self->draft ? version : NULL;
}

static void
cancel (ElectorEditor *self)
{
  g_clear_handle_id (&self->replay_timer, g_source_remove);
  g_cancellable_cancel (self->job);
  g_clear_object (&self->job);
  self->is_loading_command = FALSE;
  self->same_until = 0;
}

static void
clear_problem (ElectorEditor *self)
{
  g_clear_handle_id (&self->problem_timer, g_source_remove);
  elector_script_problem_clear (&self->problem);
  self->problem = (ElectorScriptProblem) { 0 };
}

/* --- Changing the run --- */

/* Ends the process of a version that has left the stage. */
static void
retire (ElectorEditor *self, const ElectorProtocol *protocol)
{
  if (protocol != NULL && protocol != self->running && protocol != self->baseline
      && g_hash_table_contains (self->versions, protocol))
    elector_script_sleep (protocol->script);
}

static void
note_running (ElectorEditor *self)
{
  const ElectorProtocol *before = self->running;

  self->running = get_config (self)->protocol;
  self->rules = get_config (self)->rules;
  retire (self, before);
}

/* Whether the next version that works starts the run anew. What the user has done while waiting for it must be kept. */
static gboolean
is_opening (ElectorEditor *self)
{
  const ElectorContext *context = elector_simulation_get_context (self->simulation);

  return context->awaits_draft && !context->has_settings
         && !elector_branches_have_work (elector_simulation_get_branches (self->simulation));
}

/* Makes draft, which may be NULL, the draft of the run, as a step of Undo. */
static void
set_context_draft (ElectorEditor *self, ElectorDraft *draft)
{
  g_autoptr (ElectorContext) context = elector_context_copy (elector_simulation_get_context (self->simulation));

  g_set_object (&context->draft, G_OBJECT (draft));
  context->awaits_draft = FALSE;
  self->is_applying = TRUE;
  elector_simulation_set_context (self->simulation, context);
  self->is_applying = FALSE;
}

/* Shows a replay of the inputs with other code, at the time of the cursor. */
static void
show_replay (ElectorEditor *self, ElectorRerun *inputs, ElectorBranches *branches)
{
  ElectorPlace cursor = { elector_simulation_get_time (self->simulation), ELECTOR_ALL_EVENTS };
  g_autofree char *reported = elector_actions_describe_skipped (elector_simulation_get_run (self->simulation));
  g_autofree char *notice = NULL;

  elector_branch_set_cursor (elector_branches_get_current (branches), cursor, ELECTOR_POSITION_UNKNOWN);
  elector_simulation_change (self->simulation, branches);
  g_set_object (&self->settings, elector_rerun_get_scenario (inputs));
  g_set_object (&self->replayed, elector_simulation_get_scenario (self->simulation));
  notice = elector_actions_describe_skipped (elector_simulation_get_run (self->simulation));
  if (notice != NULL && g_strcmp0 (notice, reported) != 0)
    g_signal_emit_by_name (self, "notice", notice);
}

static ElectorRerun *
get_inputs (ElectorEditor *self)
{
  if (self->inputs != NULL)
    return self->inputs;
  self->inputs = elector_simulation_copy_inputs (self->simulation);
  if (elector_rerun_get_scenario (self->inputs) == self->replayed)
    elector_rerun_restore_scenario (self->inputs, self->settings);
  return self->inputs;
}

/* Leaves the draft, and repeats the run with the algorithm that it started from. */
void
elector_editor_return_to (ElectorEditor *self, const ElectorProtocol *protocol, guint32 rules)
{
  g_autoptr (ElectorBranches) branches = NULL;

  elector_editor_leave_draft (self);
  elector_simulation_begin_step (self->simulation, TRUE);
  set_context_draft (self, NULL);
  if (protocol != self->running || rules != self->rules)
    {
      branches = elector_rerun_make_branches (get_inputs (self), protocol, rules);
      self->is_applying = TRUE;
      show_replay (self, get_inputs (self), branches);
      self->is_applying = FALSE;
    }
  elector_simulation_end_step (self->simulation);
  g_signal_emit_by_name (self, "replaced");
  g_signal_emit_by_name (self, "changed");
}

/* --- Loading --- */

/* Scripts live as long as the process. This list keeps them reachable for leak checkers. */
static const ElectorProtocol *
keep_script (ElectorEditor *self, ElectorProgramJob *job)
{
  static GSList *scripts;
  g_autoptr (GError) error = NULL;

  scripts = g_slist_prepend (scripts, g_steal_pointer (&job->script));
  if (!elector_registry_add (job->protocol, &error))
    {
      /* Translators: the reason */
      g_autofree char *text = g_strdup_printf (_ ("Not available in Showdown and the Lab: %s"), error->message);

      if (get_running_version (self) == NULL)
        g_signal_emit_by_name (self, "notice", text);
    }
  return job->protocol;
}

static void
apply_version (ElectorEditor *self, ElectorProgramJob *job)
{
  ElectorDraftVersion *version = g_new (ElectorDraftVersion, 1);
  g_autoptr (ElectorContext) context = g_object_ref (elector_simulation_amend_context (self->simulation));
  gboolean was_recorded = elector_run_is_recorded (elector_simulation_get_run (self->simulation));

  *version = (ElectorDraftVersion) { g_object_ref (self->draft), g_strdup (job->source) };
  g_hash_table_insert (self->versions, (gpointer) keep_script (self, job), version);
  if (self->baseline == NULL)
    {
      self->baseline = job->protocol;
      self->baseline_rules = job->rules;
    }
  self->is_applying = TRUE;
  context->awaits_draft = FALSE;
  elector_simulation_begin_step (self->simulation, FALSE);
  if (job->branches != NULL)
    show_replay (self, job->inputs, job->branches);
  else
    elector_editor_start (self, job->protocol, context);
  elector_simulation_end_step (self->simulation);
  self->is_applying = FALSE;
  if (was_recorded && job->branches != NULL)
    g_signal_emit_by_name (self, "notice", _ ("Your edit runs in the simulator, not in the exercise’s rounds"));
}

static void
report_problem_cb (gpointer user_data)
{
  ElectorEditor *self = user_data;

  self->problem_timer = 0;
  g_signal_emit_by_name (self, "changed");
}

/* Text that is being typed is often incomplete, so its problem is reported only after a pause. */
static void
note_problem (ElectorEditor *self, ElectorProgramJob *job, const GError *error)
{
  gint64 wait = ELECTOR_EDITOR_PROBLEM_MSEC - (g_get_monotonic_time () - self->edited_at) / 1000;

  clear_problem (self);
  self->problem = job->problem;
  job->problem = (ElectorScriptProblem) { 0 };
  if (self->edited_at != 0 && wait > 0
      && !g_error_matches (error, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_UNAVAILABLE))
    self->problem_timer = g_timeout_add_once ((guint) wait, report_problem_cb, self);
}

static void compare (ElectorEditor *self);

/* Disposing of the editor cancels its job, so user_data is valid for a job that was not cancelled. */
static void
job_done_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  g_autoptr (GError) error = NULL;
  ElectorProgramJob *job = elector_program_job_finish (result, &error);
  ElectorEditor *self = user_data;

  if (job == NULL)
    return;
  g_clear_object (&self->job);
  self->is_loading_command = FALSE;
  if (job->command != NULL && error != NULL)
    {
      g_signal_emit_by_name (self, "failed", error->message);
      if (self->problem.text == NULL && !elector_editor_is_running_text (self))
        elector_editor_load (self); /* The command has taken the place of this job. */
    }
  else if (job->command != NULL)
    elector_editor_choose (self, keep_script (self, job));
  else if (error != NULL)
    note_problem (self, job, error);
  else
    {
      if (job->source != NULL)
        apply_version (self, job);
      if (job->source != NULL && job->branches == NULL)
        compare (self);
      else
        elector_simulation_set_difference (self->simulation, job->difference);
      self->same_until = job->same_until;
    }
  g_signal_emit_by_name (self, "changed");
}

/* A job that repeats the run, or else tries out the start of a new one. */
static ElectorProgramJob *
new_job (ElectorEditor *self, gboolean repeats)
{
  ElectorProgramJob *job = g_new0 (ElectorProgramJob, 1);
  g_autoptr (ElectorScenario) scenario = NULL;

  cancel (self);
  self->job = g_cancellable_new ();
  if (!repeats)
    {
      g_autoptr (ElectorContext) context = elector_context_new ();

      scenario = elector_editor_make_start (self, elector_registry_get_protocol (0), context);
      job->inputs = elector_rerun_new_for_scenario (scenario);
      return job;
    }
  job->inputs = elector_rerun_ref (get_inputs (self));
  job->time = elector_simulation_get_time (self->simulation);
  job->baseline = self->baseline;
  job->baseline_rules = self->baseline_rules;
  return job;
}

/* Finds out again where the run first differs from the baseline. */
static void
compare (ElectorEditor *self)
{
  ElectorProgramJob *job;

  if (self->baseline == NULL || self->baseline == self->running)
    return;
  job = new_job (self, TRUE);
  job->protocol = self->running;
  job->rules = self->rules;
  elector_program_job_start (job, self->job, job_done_cb, self);
}

/* Files must not take the place of a shipped algorithm in the registry. */
static char *
dup_script_name (ElectorEditor *self)
{
  const char *name = elector_draft_get_name (self->draft);
  g_autofree char *id = g_strdelimit (g_ascii_strdown (name, (gssize) strcspn (name, ".")), "_ ", '-');
  const ElectorProtocol *taken = elector_registry_find_protocol (id);
  gboolean is_shipped = taken != NULL && g_ptr_array_find (self->shipped, taken, NULL);

  return g_strconcat (is_shipped ? "my-" : "", name, NULL);
}

/* Whether the draft is that of the run's assignment. */
gboolean
elector_editor_shows_solution (ElectorEditor *self)
{
  return self->draft != NULL && G_OBJECT (self->draft) == elector_simulation_get_context (self->simulation)->solution;
}

static guint32
get_required_rules (ElectorEditor *self)
{
  return elector_editor_shows_solution (self) ? elector_simulation_get_context (self->simulation)->solution_rules : 0;
}

/* Loads the text of the draft now. */
void
elector_editor_load (ElectorEditor *self)
{
  ElectorProgramJob *job = new_job (self, !is_opening (self));

  job->file_name = dup_script_name (self);
  job->source = g_strdup (elector_draft_get_text (self->draft));
  job->rules = get_required_rules (self) | (self->running->script != NULL ? self->rules : 0);
  job->not_before = self->edited_at + ELECTOR_EDITOR_REPLAY_MSEC * G_TIME_SPAN_MILLISECOND;
  job->wants_branches = !is_opening (self);
  clear_problem (self);
  elector_program_job_start (job, self->job, job_done_cb, self);
}

/* Runs a program behind a pipe. Call it only for a command that the user has entered. */
void
elector_editor_run_command (ElectorEditor *self, const char *command, const char *folder)
{
  ElectorProgramJob *job = new_job (self, FALSE);

  job->command = g_strdup (command);
  job->folder = g_strdup (folder);
  self->is_loading_command = TRUE;
  elector_program_job_start (job, self->job, job_done_cb, self);
  g_signal_emit_by_name (self, "changed");
}

/* --- What is shown --- */

/* Afterwards the listing of the algorithm on the stage is shown. The caller emits the signals. */
void
elector_editor_leave_draft (ElectorEditor *self)
{
  ElectorDraft *draft = g_steal_pointer (&self->draft);
  const ElectorProtocol *baseline = g_steal_pointer (&self->baseline);

  cancel (self);
  clear_problem (self);
  retire (self, baseline);
  self->edited_at = 0;
  if (draft == NULL)
    return;
  /* A mere copy of a shipped listing is not worth keeping. */
  if (g_ptr_array_find (self->shipped, elector_draft_get_origin (draft, NULL), NULL)
      && elector_draft_get_file (draft) == NULL
      && g_str_equal (elector_draft_get_text (draft), elector_draft_get_original (draft)))
    elector_draft_delete (draft);
  else
    elector_draft_flush (draft);
}

static gboolean
needs_loading (ElectorEditor *self)
{
  return !elector_editor_is_running_text (self) || (get_required_rules (self) & ~self->rules) != 0;
}

static void
attach (ElectorEditor *self, ElectorDraft *draft)
{
  self->draft = draft;
  self->baseline = elector_draft_get_origin (draft, &self->baseline_rules);
}

static void
show_draft (ElectorEditor *self, ElectorDraft *draft)
{
  if (self->draft != draft)
    {
      elector_editor_leave_draft (self);
      attach (self, draft);
    }
  /* The text may have been replaced by the one that runs. A problem or a job of the text before is then obsolete. */
  if (!self->is_loading_command)
    cancel (self);
  clear_problem (self);
  if (needs_loading (self))
    elector_editor_load (self);
  else if (self->job == NULL)
    compare (self);
  g_signal_emit_by_name (self, "replaced");
  g_signal_emit_by_name (self, "changed");
}

/* Shows a draft, and replays the run with its text. */
void
elector_editor_show_draft (ElectorEditor *self, ElectorDraft *draft)
{
  if (draft != self->draft)
    set_context_draft (self, draft);
  show_draft (self, draft);
}

/* A run that is read from text reuses a loaded program of the same name and source, which may be a version of a draft.
 * If that draft has changed since, nothing shows that the run belongs to it: two labs may begin with the same starter
 * code. The run then keeps its own program. */
static void
check_own_program (ElectorEditor *self)
{
  ElectorDocumentState *document = self->context->document;
  const ElectorDraftVersion *version = g_hash_table_lookup (self->versions, self->running);
  gboolean was_read = document->file != NULL || document->name != NULL || document->is_recovered;

  if (document->is_program_checked)
    return;
  document->is_program_checked = TRUE;
  if (was_read && version != NULL && !g_str_equal (version->text, elector_draft_get_text (version->draft)))
    document->own_program = self->running;
}

/* Returns the draft of the context, or else the draft whose version is on the stage, or NULL. A removed draft does not
 * count. */
static ElectorDraft *
find_wanted_draft (ElectorEditor *self)
{
  ElectorDraftVersion *version = g_hash_table_lookup (self->versions, self->running);

  if (g_ptr_array_find (self->drafts, self->context->draft, NULL))
    return ELECTOR_DRAFT (self->context->draft);
  if (version == NULL || self->running == self->context->document->own_program)
    return NULL;
  return g_ptr_array_find (self->drafts, version->draft, NULL) ? version->draft : NULL;
}

/* If Undo or Back returns to a run whose draft was removed, the draft comes back too. */
static void
follow_context (ElectorEditor *self)
{
  ElectorContext *context = elector_simulation_get_context (self->simulation);
  gboolean is_other = !elector_context_is_same_run (context, self->context)
                      || get_config (self)->protocol != self->running || get_config (self)->rules != self->rules;
  g_autoptr (GError) error = NULL;
  ElectorDraft *draft = NULL;

  g_set_object (&self->context, context);
  if (!elector_editor_restore_draft (self, context->draft, &error))
    g_signal_emit_by_name (self, "failed", error->message);
  note_running (self);
  check_own_program (self);
  draft = find_wanted_draft (self);
  if (self->is_applying || (!is_other && draft == self->draft))
    return;
  cancel (self);
  if (draft != NULL)
    {
      show_draft (self, draft);
      return;
    }
  elector_editor_leave_draft (self);
  g_signal_emit_by_name (self, "replaced");
  g_signal_emit_by_name (self, "changed");
}

static void
refresh_cb (gpointer user_data)
{
  ElectorEditor *self = user_data;

  self->replay_timer = 0;
  if (self->draft != NULL && needs_loading (self))
    elector_editor_load (self);
  else
    compare (self);
  g_signal_emit_by_name (self, "changed");
}

/* The user has changed the run, so a job that is under way repeats the wrong one. */
static void
branches_cb (ElectorEditor *self)
{
  if (self->is_applying)
    return;
  g_clear_pointer (&self->inputs, elector_rerun_unref);
  g_clear_pointer (&self->left, elector_rerun_unref);
  if (self->draft == NULL || self->replay_timer != 0 || self->is_loading_command
      || (self->problem.text != NULL && self->problem.line > 0))
    return;
  cancel (self);
  self->replay_timer = g_idle_add_once (refresh_cb, self);
}

/* Takes what the user has typed. */
void
elector_editor_set_text (ElectorEditor *self, const char *text)
{
  if (self->draft == NULL)
    {
      attach (self, elector_editor_begin_draft (self));
      set_context_draft (self, self->draft);
    }
  elector_draft_set_text (self->draft, text);
  cancel (self);
  clear_problem (self);
  self->edited_at = g_get_monotonic_time ();
  self->replay_timer = g_timeout_add_once (LOAD_MSEC, refresh_cb, self);
  g_signal_emit_by_name (self, "edited");
  g_signal_emit_by_name (self, "changed");
}

/* Borrowed; NULL while a listing is shown. */
ElectorDraft *
elector_editor_get_draft (ElectorEditor *self)
{
  return self->draft;
}

/* The Python text that is shown, or NULL if the algorithm has none. */
char *
elector_editor_dup_text (ElectorEditor *self)
{
  if (self->draft != NULL)
    return g_strdup (elector_draft_get_text (self->draft));
  return elector_draft_get_listing_text (self->running, self->rules);
}

/* The name of the algorithm that is shown. */
char *
elector_editor_dup_title (ElectorEditor *self)
{
  if (self->draft != NULL)
    return elector_draft_format_title (elector_draft_get_name (self->draft));
  return elector_scenario_format_system (elector_simulation_get_scenario (self->simulation));
}

/* Whether the draft differs from its original, but up to the cursor sends the same messages and has the same leaders.
 */
gboolean
elector_editor_has_no_effect (ElectorEditor *self)
{
  return self->draft != NULL && elector_simulation_get_time (self->simulation) < self->same_until
         && !g_str_equal (elector_draft_get_text (self->draft), elector_draft_get_original (self->draft));
}

/* Whether the stage runs exactly the text that is shown. */
gboolean
elector_editor_is_running_text (ElectorEditor *self)
{
  ElectorDraftVersion *version = get_running_version (self);

  return self->draft == NULL || (version != NULL && g_str_equal (version->text, elector_draft_get_text (self->draft)));
}

/* Whether the stage runs some version of the draft that is shown. */
gboolean
elector_editor_is_running_draft (ElectorEditor *self)
{
  return get_running_version (self) != NULL;
}

/* Whether a replay, a comparison or the report of a problem is still to come. */
gboolean
elector_editor_is_busy (ElectorEditor *self)
{
  return self->replay_timer != 0 || self->job != NULL || self->problem_timer != 0;
}

/* Why the text does not run, or NULL. Borrowed. */
const ElectorScriptProblem *
elector_editor_get_problem (ElectorEditor *self)
{
  return self->problem.text != NULL && self->problem_timer == 0 ? &self->problem : NULL;
}

/* Likewise, without waiting for a pause in typing. */
const ElectorScriptProblem *
elector_editor_report_problem (ElectorEditor *self)
{
  if (self->problem_timer != 0)
    {
      g_source_remove (self->problem_timer);
      report_problem_cb (self);
    }
  return elector_editor_get_problem (self);
}

ElectorSimulation *
elector_editor_get_simulation (ElectorEditor *self)
{
  return self->simulation;
}

/* --- The object --- */

static void
free_version (gpointer data)
{
  ElectorDraftVersion *version = data;

  g_object_unref (version->draft);
  g_free (version->text);
  g_free (version);
}

static void
elector_editor_finalize (GObject *object)
{
  ElectorEditor *self = ELECTOR_EDITOR (object);
  const ElectorProtocol *running = g_steal_pointer (&self->running);

  elector_editor_leave_draft (self);
  retire (self, running);
  g_clear_pointer (&self->inputs, elector_rerun_unref);
  g_clear_pointer (&self->left, elector_rerun_unref);
  g_clear_object (&self->settings);
  g_clear_object (&self->replayed);
  g_clear_object (&self->context);
  g_clear_object (&self->reverted);
  g_ptr_array_unref (self->removed);
  g_hash_table_unref (self->versions);
  g_ptr_array_unref (self->drafts);
  g_object_unref (self->simulation);
  g_free (self->reverted_text);
  g_free (self->folder);
  G_OBJECT_CLASS (elector_editor_parent_class)->finalize (object);
}

static void
elector_editor_class_init (ElectorEditorClass *klass)
{
  GType type = G_TYPE_FROM_CLASS (klass);

  G_OBJECT_CLASS (klass)->finalize = elector_editor_finalize;
  g_signal_new ("replaced", type, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 0);
  g_signal_new ("edited", type, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 0);
  g_signal_new ("changed", type, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 0);
  g_signal_new ("restarted", type, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 0);
  g_signal_new ("notice", type, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 1, G_TYPE_STRING);
  g_signal_new ("failed", type, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 1, G_TYPE_STRING);
}

static void
elector_editor_init (ElectorEditor *self)
{
  static GPtrArray *shipped;

  if (shipped == NULL)
    {
      shipped = g_ptr_array_new ();
      for (guint i = 0; i < elector_registry_get_n_protocols (); i++)
        g_ptr_array_add (shipped, (gpointer) elector_registry_get_protocol (i));
    }
  self->shipped = shipped;
  self->drafts = g_ptr_array_new_with_free_func (g_object_unref);
  self->removed = g_ptr_array_new_with_free_func (g_object_unref);
  self->versions = g_hash_table_new_full (NULL, NULL, NULL, free_version);
}

/* folder keeps the drafts; it is made when it is needed. */
ElectorEditor *
elector_editor_new (ElectorSimulation *simulation, const char *folder)
{
  ElectorEditor *self = g_object_new (ELECTOR_TYPE_EDITOR, NULL);

  self->simulation = g_object_ref (simulation);
  self->folder = g_strdup (folder);
  note_running (self);
  self->context = g_object_ref (elector_simulation_get_context (simulation));
  g_signal_connect_object (simulation, "context-changed", G_CALLBACK (follow_context), self, G_CONNECT_SWAPPED);
  /* The views of a new scenario ask for its draft before "context-changed" is emitted. */
  g_signal_connect_object (simulation, "notify::scenario", G_CALLBACK (follow_context), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (elector_simulation_get_branches (simulation), "changed", G_CALLBACK (branches_cb), self,
                           G_CONNECT_SWAPPED);
  return self;
}
