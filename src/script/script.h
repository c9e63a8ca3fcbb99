/* SPDX-License-Identifier: GPL-3.0-or-later */

/* An algorithm that runs in a child process: Python source in Elector's sandboxed host, or any program behind a pipe.
 *
 * A script presents itself as an ElectorProtocol. Its step() asks the child once for each combination of node, state
 * and event, and remembers the reply. Any thread may call step(). The child is started again whenever it is needed.
 *
 * An exception stops only its node, with an ERROR record. A program that hangs, exits, breaks the pipe protocol or is
 * impure makes the step fail, which stops the run. docs/python-api.md and docs/pipe-protocol.md have the details. */

#pragma once

#include "core/protocol.h"
#include "script/host/child.h"
#include "script/script-error.h"

typedef struct ElectorScript ElectorScript;

/* In bytes and lines. */
#define ELECTOR_SCRIPT_SIZE_MAX 200000
#define ELECTOR_SCRIPT_LINES_MAX (ELECTOR_MAX_STEPS - 1)

/* Where a program has an error. Lines and columns count from 1; 0 means unknown. */
typedef struct
{
  guint line;
  guint column;
  char *text; /* owned; without file and line */
} ElectorScriptProblem;

void elector_script_problem_clear (ElectorScriptProblem *self);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (ElectorScriptProblem, elector_script_problem_clear)

/* These block until the program has loaded, and may be called from any thread. They do not register the protocol.
 * file_name, like "my-bully.py", gives the algorithm its id ("my-bully") and its name ("My bully"). The name of a
 * built-in algorithm gets the prefix "my-". problem may be NULL. Errors: ELECTOR_SCRIPT_ERROR, as "FILE:LINE: text". */
ElectorScript *elector_script_new_python (const char *file_name, const char *source, ElectorScriptProblem *problem,
                                          GError **error);
ElectorScript *elector_script_new_from_file (const char *path, GError **error);

/* Returns the source as UTF-8 with line feeds. Errors: ELECTOR_SCRIPT_ERROR, and ELECTOR_ERROR for its encoding. */
char *elector_script_read_source (const char *path, GError **error);

/* Begins an argument that names a command instead of a file. */
#define ELECTOR_SCRIPT_COMMAND_PREFIX "exec:"

/* command is split like shell words. Only the command line or an explicit choice in the window may lead here. */
ElectorScript *elector_script_new_command (const char *command, const ElectorChildOptions *options, GError **error);

/* Scenarios, runs and the registry borrow the protocol, so free a script only if none of them has it. Otherwise call
 * elector_script_sleep(), which ends the children and forgets the replies but leaves the protocol usable. Freeing waits
 * for trials to end; after sleeping, their child ends with them. */
void elector_script_free (ElectorScript *self);
void elector_script_sleep (ElectorScript *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (ElectorScript, elector_script_free)

const ElectorProtocol *elector_script_get_protocol (ElectorScript *self);
const char *elector_script_get_file_name (ElectorScript *self);

/* The command of an exec: program, or NULL. */
const char *elector_script_get_command (ElectorScript *self);

/* The algorithm that BASED_ON names, or NULL. */
const ElectorProtocol *elector_script_get_base (ElectorScript *self);
gboolean elector_protocol_is_ring (const ElectorProtocol *protocol);

/* Whether BASED_ON names an option of that algorithm, like "check-quorum". */
gboolean elector_script_has_base_option (ElectorScript *self, const char *id);

/* The value of TOLERATES for a declared tolerance, or NULL. Any other word means ELECTOR_TOLERANCE_UNDECLARED. */
const char *elector_tolerance_to_word (ElectorTolerance self);
ElectorTolerance elector_tolerance_from_word (const char *word);

/* Whether all that a user's program declares about its guarantees is valid, and consistent. A search must not begin
 * otherwise. It accepts any other algorithm. Errors: ELECTOR_SCRIPT_ERROR, as "FILE:LINE: text". */
gboolean elector_protocol_check_declarations (const ElectorProtocol *protocol, GError **error);

/* Likewise refuses a program with has_unseen_log. Call it before any answer about the program's writes. */
gboolean elector_protocol_check_log_name (const ElectorProtocol *protocol, GError **error);

/* While it ignores its tolerance, a program has the guarantees that its attributes suggest, under all faults. No other
 * thread may use the script meanwhile. Returns the previous setting. */
gboolean elector_script_ignore_tolerance (ElectorScript *self, gboolean ignores);

/* Whether any reply so far has had a commit index. */
gboolean elector_script_has_reported_commit (ElectorScript *self);

/* Whether a reply so far has left out a log that the program has, so that not even its length is known. */
gboolean elector_protocol_hides_log (const ElectorProtocol *protocol);

/* Whether one of the properties needs the terms of log entries, and a reply so far has shown that Elector cannot read
 * them. Logs whose terms are misread seem to match, even if their entries differ. The second returns the verdict. */
gboolean elector_protocol_misreads_log (const ElectorProtocol *protocol, guint32 properties);
const char *elector_script_describe_misread_log (void);

/* Returns the verdict on writes if a program has accepted one whose log entry is unknown. */
const char *elector_script_describe_hidden_write (void);

/* Whether the program handles an input. Others are ignored, like ELECTOR_INPUT_CAMPAIGN without start_election(). */
gboolean elector_script_handles (ElectorScript *self, ElectorInputKind kind);

/* Why the program can run no further steps at all (it hung, exited, or cannot be started), or NULL. Owned. */
GError *elector_script_dup_failure (ElectorScript *self);

/* The CPU time that all child processes of the script have used so far, in microseconds; its resolution is 10 ms. It
 * reads /proc, so do not call it for every step. It waits for a step that another thread has begun. */
gint64 elector_script_get_cpu_time (ElectorScript *self);

/* Trials, which only look ahead, use the protocol of a stand-in that has a child process of its own. It reads what the
 * script knows and adds nothing to it, so runs neither wait for trials nor notice them. A world of the script may
 * continue with the stand-in's protocol, but not the reverse.
 *
 * One caller at a time has the stand-in; the next one waits here. cancellable may be NULL. After a step has failed, all
 * that are not cached fail until the trials end. A step that has hung is never asked again. */
ElectorScript *elector_script_begin_trials (ElectorScript *self, GCancellable *cancellable);
void elector_script_end_trials (ElectorScript *self);
gboolean elector_script_is_stand_in (ElectorScript *self);

/* How many steps a stand-in has asked of the program in these trials, because they were not cached. */
guint elector_script_count_requests (ElectorScript *stand_in);

/* Lets the program be started again after a failure. The step that failed is tried again if a run comes to it. */
void elector_script_clear_failure (ElectorScript *self);

/* Frees the states, messages and histories of earlier runs if they take much memory; it costs nothing otherwise. A long
 * search calls this between runs. No world, trace or model of the script may be used afterwards, on any thread. */
void elector_script_trim (ElectorScript *self);

/* Call this with a node's state after changing its generator, from which a stateful program's seeds are derived. */
void elector_script_restart_seeds (gpointer state);

/* A stateful program keeps the state of its nodes itself. Elector keeps their input histories, so worlds can be copied
 * as usual. If its process dies in a step, only that node stops, as with an exception. */
gboolean elector_protocol_is_stateful (const ElectorProtocol *protocol);

/* Whether the program may use random numbers other than the ranges of its timers, and whether it may read the clock. */
gboolean elector_protocol_takes_seed (const ElectorProtocol *protocol);
gboolean elector_protocol_reads_clock (const ElectorProtocol *protocol);

/* Bits of ElectorConfig.rules for a user's program. With the first option, a node knows only the ids of its two
 * neighbors. Only a program that takes a seed has the second. The last bit is set within the model of a stateful
 * program, whose steps are kept apart from those of runs, because they rely on its fingerprints. */
#define ELECTOR_SCRIPT_RULE_NEIGHBORS_ONLY 0
#define ELECTOR_SCRIPT_RULE_SAME_SEED 1
#define ELECTOR_SCRIPT_RULE_MODEL 31

/* Keeps these options when one program replaces another, so that a failing run can test a correction. */
void elector_script_carry_options (ElectorConfig *config, const ElectorConfig *old);

/* What the replies of a program have shown so far. */
typedef struct
{
  gboolean has_fingerprint;
  gboolean omits_clock; /* States with the same fingerprint may differ in how soon a timer has an effect. */
  gboolean uses_seed;
} ElectorScriptTraits;

ElectorScriptTraits elector_script_get_traits (ElectorScript *self);

/* Replaces the state of a node in a model by the first one that had the same fingerprint. */
void elector_script_merge_state (ElectorScript *self, gpointer state);

/* Ends the child processes of all registered scripts, and waits for them. */
void elector_script_end_children (void);

/* Returns the vote that a node has last reported, from its state in a world. */
ElectorNodeId elector_script_get_vote (gconstpointer state);

/* A file never starts a command, so a saved run of an exec: program carries the replies that were used since this call,
 * and opens without the program. Call it, play the run, and then save it. */
void elector_script_begin_transcript (ElectorScript *self);

/* Resolves the value of --algorithm, and registers the result for the rest of the process: "FILE.py" or "exec:COMMAND".
 * Never pass text from a file. */
gboolean elector_script_is_argument (const char *argument);
const ElectorProtocol *elector_script_open_argument (const char *argument, GError **error);

/* A lockstep search counts durations in rounds of config->time_unit, and tries so many draws that every outcome of the
 * program's random ranges is among them. */
#define ELECTOR_SCRIPT_ROUNDS_MAX 200
ElectorRange elector_script_count_rounds (const ElectorConfig *config, ElectorRange duration);
guint elector_script_count_draws (const ElectorConfig *config);
guint elector_script_count_longest_literal (const ElectorConfig *config);

/* What a file stores of a script. A shipped one needs nothing but its id. */
gboolean elector_script_is_shipped (ElectorScript *self);
char *elector_script_format_description (ElectorScript *self);
char *elector_script_format_transcript (ElectorScript *self);

/* Whether an algorithm is the user's own program. */
static inline gboolean
elector_protocol_is_users (const ElectorProtocol *protocol)
{
  return protocol->script != NULL && !elector_script_is_shipped (protocol->script);
}

/* These restore and register a script from a file, and start no command. If Python cannot run here, the source can
 * still be shown: description, which may be NULL, then stands in for the host's, and every step fails. */
const ElectorProtocol *elector_script_restore_python (const char *file_name, const char *source,
                                                      const char *description, GError **error);
const ElectorProtocol *elector_script_restore_transcript (const char *command, const char *description,
                                                          const char *transcript, GError **error);
