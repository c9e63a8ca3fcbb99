/* SPDX-License-Identifier: GPL-3.0-or-later */

/* "Try without this line": finds out what one statement of a Python algorithm is for, by leaving it out.
 *
 * The program is the scenario's script or, for a built-in algorithm, its Python listing with the active options. The
 * original and the mutant both run as scripts, with the scenario's parameters. A trial searches the mutant for a
 * failure (search/fuzzer.h), and if there is none, compares costs. Its budgets count work, so its result does not
 * depend on the machine or its load. */

#pragma once

#include "run/elector-scenario.h"
#include "script/script.h"

/* The first three come with a run that shows the finding. */
typedef enum
{
  ELECTOR_LINE_RESULT_ERROR,          /* The mutant stops with an error, or hangs, where the original does not. */
  ELECTOR_LINE_RESULT_COUNTEREXAMPLE, /* The mutant violates a guarantee, and the original does not. */
  ELECTOR_LINE_RESULT_DIFFERENCE,     /* The mutant does measurably worse over many seeded runs with faults. */
  ELECTOR_LINE_RESULT_UNDECIDED,      /* Nothing was found, but the planned work was not finished. */
  ELECTOR_LINE_RESULT_NOTHING_FOUND,
} ElectorLineResult;

/* One key event of a counterexample. */
typedef struct
{
  ElectorTime time; /* when it happens in the trial's scenario */
  char *text;       /* a translated sentence */
} ElectorLineStep;

/* Read-only, and kept with g_atomic_rc_box_acquire(). All texts are translated plain text, not markup. */
typedef struct
{
  ElectorLineResult result;
  char *source;     /* the text that was tried, with the statement; a listing may have gained an option */
  guint first_line; /* the statement that was left out, counted from 1 */
  guint last_line;
  char *headline; /* "Without line 40, two nodes lead" */
  char *sentence; /* the finding, with its figures */
  char *note;     /* what was tried: "Tried: the given run, 120 systematic runs." */
  GArray *steps;  /* of ElectorLineStep; empty unless the result is a counterexample */

  /* A run of the mutant that shows the finding; never NULL. Without a finding, it is the caller's scenario with the
   * mutant. Its protocol is not registered, and its source has the same line numbers as source. */
  ElectorScenario *scenario;
  ElectorTime time; /* when the finding shows in that run */

  ElectorScript *script; /* the mutant, which the scenario's protocol belongs to */
} ElectorLineTrial;

/* Says at once whether a line belongs to a statement that can be left out, and which lines that covers. On the header
 * of an "if" or a loop it is the whole block. If not, the ELECTOR_ERROR says why, in a sentence for the user.
 * first_line, last_line and error may be NULL. */
gboolean elector_line_trial_check (ElectorScenario *scenario, guint line, guint *first_line, guint *last_line,
                                   GError **error);

/* A program, a change to it, and the run to try first. It borrows nothing from the caller's scenario or script, and a
 * trial starts child processes of its own, so the caller may use or free its script meanwhile. */
typedef struct ElectorMutation ElectorMutation;

/* Errors: those of elector_line_trial_check(). */
ElectorMutation *elector_mutation_new_without_line (ElectorScenario *scenario, guint line, GError **error);

/* The scenario's program is the mutant, and original is its text before the edit. The trial has no lines. */
ElectorMutation *elector_mutation_new_for_changes (ElectorScenario *scenario, const char *original, GError **error);

void elector_mutation_free (ElectorMutation *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (ElectorMutation, elector_mutation_free)

/* Called on the trial's thread with a translated description of the work so far. fraction is that of the present
 * search, or negative if it is unknown. */
typedef void (*ElectorTrialProgress) (const char *text, double fraction, gpointer user_data);

/* Blocks until the trial is done; any thread may call it. A trial that is cancelled is undecided. progress may be NULL.
 * Errors: ELECTOR_SCRIPT_ERROR if a program does not load. */
ElectorLineTrial *elector_mutation_try (const ElectorMutation *self, GCancellable *cancellable,
                                        ElectorTrialProgress progress, gpointer user_data, GError **error);

/* The last reference frees the mutant too. A caller that goes on using the scenario must first take over the script. */
void elector_line_trial_free (ElectorLineTrial *self);
ElectorScript *elector_line_trial_steal_script (ElectorLineTrial *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (ElectorLineTrial, elector_line_trial_free)
