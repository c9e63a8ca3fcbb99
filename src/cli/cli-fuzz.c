/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The commands "fuzz" and "shrink". Shrinking is a search that tries only the given run. */

#include "cli/cli.h"

#include "base/error.h"
#include "base/escape.h"
#include "base/units.h"
#include "cli/cli-output.h"
#include "cli/cli-terminal.h"
#include "cli/cli-words.h"
#include "core/lease.h"
#include "core/stores.h"
#include "platform/platform.h"
#include "run/run-file.h"
#include "script/script.h"
#include "run/scenario-preset.h"
#include "run/scenario-program.h"
#include "search/conditions.h"
#include "search/scouts.h"

#include <errno.h>
#include <glib/gi18n.h>
#include <stdio.h>
#include <string.h>

#define DEFAULT_NODES "3..5"
#define MAX_RUNS 1000000000000
#define MAX_THREADS 1024
#define PROGRESS_INTERVAL (500 * ELECTOR_MSEC)

/* With --time, the search for warnings gets the CPU time that is left. If little is left, it gets the same time again,
 * up to this. */
#define WARNING_TIME (2 * ELECTOR_SEC)

/* Longer runs are only counted in the text. */
#define MAX_FAULTS_SHOWN 40

typedef struct
{
  ElectorCliScenario scenario;
  char **properties;
  char *runs;
  char *time;
  char *threads;
  char *output;
  char *format;
  gboolean has_ordered_links;
  gboolean stops_at_first;
} Options;

typedef struct
{
  gboolean only_shrinks;
  ElectorCliFormat format;
  ElectorScenario *start; /* the options as a scenario */
  ElectorScript *copy;    /* of the program, if the search is repeated */
  ElectorPlan plan;
  ElectorTime cpu_limit;
  guint n_threads;       /* as the user has asked, or 0 */
  ElectorScouts *scouts; /* during the search; may be NULL */
  gboolean must_repeat;  /* see search/scouts.h */
  GHashTable *printed;   /* the failures that the text has shown, also before a repetition; borrowed */
  GCancellable *cancellable;
  GMainLoop *loop;
  gint64 shown_at; /* when the progress was last shown */
  ElectorFuzzResult *result;
  ElectorTime cpu_time;
  const char *output;      /* or NULL */
  GError *save_error;      /* the first one */
  GPtrArray *paths;        /* where each failure was saved, or NULL */
  GPtrArray *accounts;     /* the ElectorAccount of each failure, or NULL */
  gboolean awaits_summary; /* The failures are printed only after the search for warnings. */
  guint n_printed;         /* of the failures */
  ElectorBugReport *mild;  /* of the search for warnings, or NULL */
  GPtrArray *warnings;     /* of its ElectorBugFinding items that are no failures */
} Job;

static void
job_clear (Job *self)
{
  g_clear_pointer (&self->result, elector_fuzz_result_free);
  g_clear_pointer (&self->paths, g_ptr_array_unref);
  g_clear_pointer (&self->accounts, g_ptr_array_unref);
  g_clear_pointer (&self->mild, elector_bug_report_free);
  g_clear_pointer (&self->warnings, g_ptr_array_unref);
  g_clear_object (&self->start);
  g_clear_object (&self->cancellable);
  g_clear_error (&self->save_error);
  g_clear_pointer (&self->copy, elector_script_free);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (Job, job_clear)

/* --- Options --- */

static void
add_setting (ElectorCliScenario *options, const char *setting)
{
  guint n = options->settings != NULL ? g_strv_length (options->settings) : 0;

  options->settings = g_renew (char *, options->settings, n + 2);
  options->settings[n] = g_strdup (setting);
  options->settings[n + 1] = NULL;
}

static gboolean
parse_options (Options *self, gboolean only_shrinks, int argc, char **argv, GError **error)
{
  g_autofree char *names = elector_cli_list_properties (ELECTOR_N_PROPERTIES);
  /* Translators: a list of words for the command line */
  g_autofree char *properties = g_strdup_printf (_ ("Property to check: %s; can be repeated"), names);
  GOptionEntry entries[] = {
    { "property", 'p', 0, G_OPTION_ARG_STRING_ARRAY, &self->properties, properties, N_ ("NAME") },
    { "time", 0, 0, G_OPTION_ARG_STRING, &self->time, N_ ("Stop after this much CPU time, like “60s” (no limit)"),
      N_ ("TIME") },
    { "format", 0, 0, G_OPTION_ARG_STRING, &self->format, N_ ("“text” or “json” (text)"), N_ ("FORMAT") },
    { "output", 'o', 0, G_OPTION_ARG_FILENAME, &self->output,
      only_shrinks ? N_ ("Write the shrunk run to this file") : N_ ("Write each failing run into this folder"),
      only_shrinks ? N_ ("FILE") : N_ ("FOLDER") },
    { "ordered-links", 0, 0, G_OPTION_ARG_NONE, &self->has_ordered_links,
      N_ ("No duplicates and no overtaking on a link, as over TCP"), NULL },
    { "runs", 0, 0, G_OPTION_ARG_STRING, &self->runs, N_ ("Random runs and walks (64000; for a program, 4000)"),
      N_ ("N") },
    { "threads", 0, 0, G_OPTION_ARG_STRING, &self->threads, N_ ("Cores to use (all)"), N_ ("N") },
    { "first", 0, 0, G_OPTION_ARG_NONE, &self->stops_at_first, N_ ("Stop at the first failure"), NULL },
    G_OPTION_ENTRY_NULL,
  };
  const char *summary = only_shrinks
                            ? _ ("Removes faults and nodes from a run that violates a property, as long as it\n"
                                 "still violates the same one.")
                            : _ ("Searches for a run that violates a property, and shrinks it: systematic\n"
                                 "schedules, timed random runs, random walks, and the model checker. --nodes\n"
                                 "may be a range (3..5). A run that SCENARIO or --fault describes is tried first.");

  if (only_shrinks)
    entries[G_N_ELEMENTS (entries) - 4] = (GOptionEntry) G_OPTION_ENTRY_NULL;
  if (!elector_cli_parse (&argc, &argv, entries, &self->scenario, NULL, summary, error))
    return FALSE;
  if (self->has_ordered_links)
    add_setting (&self->scenario, "ordered-links=true");
  return TRUE;
}

/* Leaves the largest number in options->nodes. *min_nodes stays 0 unless that is a range. */
static gboolean
parse_node_range (ElectorCliScenario *options, guint64 *min_nodes, GError **error)
{
  g_auto (GStrv) bounds = NULL;
  guint64 max_nodes = 0;
  gboolean is_fixed = elector_cli_scenario_has_run (options) || options->ids != NULL || options->sites != NULL;

  for (guint part = 0; part < ELECTOR_N_GIVEN_PARTS; part++)
    is_fixed |= options->given[part] != NULL;
  if (options->nodes == NULL && !is_fixed)
    options->nodes = (char *) DEFAULT_NODES;
  if (options->nodes == NULL || strstr (options->nodes, "..") == NULL)
    return TRUE;
  bounds = g_strsplit (options->nodes, "..", 2);
  if (!elector_cli_parse_number ("--nodes", bounds[0], 1, ELECTOR_PLAN_MAX_NODES, min_nodes, error)
      || !elector_cli_parse_number ("--nodes", bounds[1], *min_nodes, ELECTOR_PLAN_MAX_NODES, &max_nodes, error))
    return FALSE;
  options->nodes = strstr (options->nodes, "..") + strlen ("..");
  return TRUE;
}

static ElectorScenario *
make_start (const ElectorCliScenario *options, GError **error)
{
  g_autoptr (ElectorRun) run = elector_cli_scenario_make_run (options, error);
  ElectorPlace place;

  if (run == NULL)
    return NULL;
  if (elector_run_get_last (run) == NULL)
    return g_object_ref (elector_run_get_scenario (run));
  elector_cli_advance (run, elector_scenario_get_until (elector_run_get_scenario (run)));
  place = elector_run_get_place (run);
  return elector_run_make_scenario (run, &place);
}

static gboolean
check_properties (const ElectorConfig *config, guint32 properties, GError **error)
{
  const ElectorProtocol *protocol = config->protocol;
  gboolean needs_reads = (properties & ELECTOR_PROPERTY_BIT (LINEARIZABLE)) != 0;

  for (guint i = 0; i < ELECTOR_N_PROPERTIES; i++)
    if ((properties >> i & 1) != 0 && !elector_protocol_knows (protocol, (ElectorProperty) i))
      return elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("--property: “%s” does not apply to %s"),
                             elector_property_to_id ((ElectorProperty) i), protocol->id);
  return !needs_reads || elector_config_check_reads (config, error) || elector_cli_blame ("--property", error);
}

static gboolean
make_plan (Job *self, Options *options, GError **error)
{
  ElectorCliScenario scenario = options->scenario; /* It gets the largest size of a range. */
  const ElectorConfig *config = NULL;
  guint64 min_nodes = 0;
  guint64 n_runs = 0;
  guint64 n_threads = 0;
  guint32 properties = 0;

  if (self->only_shrinks && !elector_cli_scenario_has_run (&options->scenario))
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("“shrink” needs a scenario or a saved run"));
  if (!elector_cli_parse_format (options->format, FALSE, &self->format, error)
      || !elector_cli_parse_properties (options->properties, ELECTOR_N_PROPERTIES, &properties, error)
      || !elector_cli_parse_number ("--runs", options->runs, 1, MAX_RUNS, &n_runs, error)
      || !elector_cli_parse_number ("--threads", options->threads, 0, MAX_THREADS, &n_threads, error)
      || (!self->only_shrinks && !parse_node_range (&scenario, &min_nodes, error)))
    return FALSE;
  if (options->time != NULL && !elector_parse_duration (options->time, &self->cpu_limit, error))
    return elector_cli_blame ("--time", error);
  self->cpu_limit = options->time != NULL ? MAX (self->cpu_limit, 1) : 0;
  if (self->start == NULL)
    self->start = make_start (&scenario, error);
  if (self->start == NULL)
    return FALSE;
  config = elector_scenario_get_config (self->start);
  if (!self->only_shrinks && config->n_nodes > ELECTOR_PLAN_MAX_NODES)
    return elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("a search for failures takes at most %u nodes"),
                           ELECTOR_PLAN_MAX_NODES);
  if (!self->only_shrinks && !elector_config_check_lock (config, error))
    return FALSE;

  /* A run that was saved for a property may violate no guarantee of its program. */
  if (self->only_shrinks && properties == 0 && elector_protocol_is_users (config->protocol))
    properties = elector_scenario_get_fail_on (self->start) & ((1U << ELECTOR_N_PROPERTIES) - 1);
  if (properties != 0 && elector_protocol_is_users (config->protocol))
    elector_script_ignore_tolerance (config->protocol->script, TRUE);
  if (!self->only_shrinks && !elector_protocol_check_declarations (config->protocol, error))
    return FALSE;
  if (!self->only_shrinks && (properties & ELECTOR_PROPERTY_BIT (WRITES)) != 0
      && !elector_protocol_check_log_name (config->protocol, error))
    return FALSE;
  elector_plan_init (&self->plan, config, elector_scenario_get_network (self->start),
                     min_nodes > 0
                         ? (guint) min_nodes + elector_preset_count_servers (elector_scenario_get_preset (self->start))
                         : config->n_nodes,
                     config->n_nodes, properties, n_runs);
  self->plan.owns_script = TRUE;
  self->plan.excuses_limits = TRUE;
  self->plan.stops_at_first = options->stops_at_first;
  self->plan.seed = elector_scenario_get_seed (self->start);
  self->n_threads = (guint) n_threads;
  self->plan.n_threads = MIN (self->n_threads, elector_platform_count_cores ());
  if (elector_cli_scenario_has_run (&options->scenario))
    self->plan.given_run = self->start;
  if (self->only_shrinks)
    elector_plan_keep_to_given_run (&self->plan);
  return check_properties (config, properties, error);
}

/* --- Results --- */

static void
free_account (gpointer account)
{
  if (account != NULL)
    elector_account_unref (account);
}

/* The file of a command's run carries the replies that the run needs. With must_fail, it names the violated property
 * if "run" would otherwise allow that violation, as it does for an algorithm with a bug turned on, and may do for a
 * program whose tolerance the search has ignored. */
static gboolean
save_failure (const ElectorFailure *failure, gboolean must_fail, const char *path, GError **error)
{
  g_autoptr (GFile) file = g_file_new_for_commandline_arg (path);
  ElectorScript *script = elector_scenario_get_config (failure->scenario)->protocol->script;
  gboolean is_command = script != NULL && elector_script_get_command (script) != NULL;
  gboolean needs_verdict = must_fail && failure->criterion < ELECTOR_N_PROPERTIES;
  g_autoptr (ElectorScenario) scenario = NULL;
  g_autoptr (ElectorRun) run = NULL;
  ElectorScenarioParts parts;

  if (is_command)
    elector_script_begin_transcript (script);
  if (is_command || needs_verdict)
    {
      gboolean was_ignored = script != NULL && elector_script_ignore_tolerance (script, FALSE);

      run = elector_run_new (failure->scenario);
      elector_run_advance (run, elector_scenario_get_until (failure->scenario));
      if (was_ignored)
        elector_script_ignore_tolerance (script, TRUE);
    }
  elector_scenario_parts_copy (&parts, failure->scenario);
  if (needs_verdict
      && elector_trace_get_end (elector_run_get_trace (run))->judge.worst[failure->criterion].verdict
             != ELECTOR_VERDICT_BROKEN_PROMISE)
    parts.fail_on = 1U << failure->criterion;
  scenario = elector_scenario_new (&parts);
  return elector_scenario_save (scenario, file, error);
}

static char *
make_path (const Job *self, guint criterion)
{
  g_autofree char *name =
      g_strdup_printf ("%s-seed-%" G_GUINT64_FORMAT ".elector", elector_criterion_to_id (criterion), self->plan.seed);

  return self->only_shrinks ? g_strdup (self->output) : g_build_path ("/", self->output, name, NULL);
}

/* Which criteria will fail is unknown before the search, so this checks the file of each. */
static void
check_paths (const Job *self)
{
  for (guint criterion = 0; self->output != NULL && criterion < ELECTOR_CRITERION_CUSTOM; criterion++)
    {
      g_autofree char *path = make_path (self, criterion);

      elector_cli_output_check_unread ("--output", path);
      elector_cli_output_check_content ("--output", path, NULL);
    }
}

/* Returns the path, or NULL. */
static char *
save (Job *self, const ElectorFailure *failure)
{
  g_autofree char *path = NULL;

  if (self->output == NULL || self->save_error != NULL)
    return NULL;
  path = make_path (self, failure->criterion);
  return save_failure (failure, !self->only_shrinks, path, &self->save_error) ? g_steal_pointer (&path) : NULL;
}

static G_GNUC_PRINTF (1, 2) void print_line (const char *format, ...);

/* The text may quote a program. */
static void
print_line (const char *format, ...)
{
  g_autofree char *text = NULL;
  va_list arguments;

  va_start (arguments, format);
  text = g_strdup_vprintf (format, arguments);
  va_end (arguments);
  elector_cli_print_line (ELECTOR_CLI_PLAIN, "", text);
}

/* Stands in for the account of a run that has none. */
static char **
list_faults (const ElectorFailure *failure)
{
  guint n_faults = 0;
  const ElectorFault *faults = elector_failure_get_faults (failure, &n_faults);
  char **texts = g_new0 (char *, n_faults + 1);

  for (guint i = 0; i < n_faults && n_faults <= MAX_FAULTS_SHOWN; i++)
    texts[i] = elector_scenario_format_fault (failure->scenario, &faults[i]);
  return texts;
}

/* A scenario lists as faults also what only sets the order of events: deliveries, timeouts, writes and ticks. */
static void
print_size (const ElectorFailure *failure, const ElectorAccount *account)
{
  guint n_all = 0;
  const ElectorFault *faults = elector_failure_get_faults (failure, &n_all);
  guint n_ticks = account != NULL ? account->n_ticks : 0;
  guint n_scheduled = 0;

  for (guint i = 0; i < n_all; i++)
    n_scheduled += faults[i].kind == ELECTOR_FAULT_HOLD || faults[i].kind == ELECTOR_FAULT_FIRE
                   || faults[i].kind == ELECTOR_FAULT_MESSAGE_DELIVER || elector_fault_kind_is_request (faults[i].kind);
  g_print ("  ");
  print_line (_ ("Nodes: %u. Faults: %u. Other scheduled events: %u. Ticks: %u. All of these before shrinking: %u."),
              elector_scenario_get_config (failure->scenario)->n_nodes, n_all - n_scheduled, n_scheduled - n_ticks,
              n_ticks, failure->n_faults_found);
}

/* ✗ means that the exit status is 1, which it never is for "shrink". */
static void
print_failure (const Job *self, const ElectorFailure *failure, const ElectorAccount *account, const char *path)
{
  g_auto (GStrv) lines = account != NULL ? elector_account_format (account) : list_faults (failure);

  g_print ("\n");
  print_line ("%s%s. %s", self->only_shrinks ? "" : "✗ ", elector_criterion_to_id (failure->criterion),
              failure->reason);
  print_size (failure, account);
  for (guint i = 0; lines[i] != NULL; i++)
    print_line ("  %s", lines[i]);
  if (path == NULL)
    return;
  g_print ("  ");
  print_line (_ ("Saved as %s"), path);
}

static void
print_heading (const Job *self)
{
  guint32 unchecked = elector_plan_list_unchecked (&self->plan);
  g_autofree char *criteria = elector_criteria_format ((self->plan.invariants | self->plan.monitored) & ~unchecked);
  g_autofree char *assumptions = elector_config_format_lease_assumptions (&self->plan.config);
  g_autofree char *warning = elector_config_format_lease_warning (&self->plan.config);

  /* Translators: the name of an algorithm, and the names of properties */
  print_line (_ ("%s: checking %s."), _ (self->plan.config.protocol->name), *criteria != '\0' ? criteria : "no-error");
  if (self->plan.tolerance >= ELECTOR_TOLERANCE_NOTHING)
    /* Translators: "nothing", "crashes" or "partitions", which stays in English */
    print_line (_ ("The program declares that it tolerates \"%s\"."), elector_tolerance_to_word (self->plan.tolerance));
  if (assumptions != NULL)
    print_line ("%s", assumptions);
  if (warning != NULL)
    print_line ("%s %s", _ ("Warning:"), warning);
  if (self->plan.network.order == ELECTOR_LINKS_ORDERED)
    print_line ("%s", self->only_shrinks ? _ ("Links are ordered: no message arrives twice or overtakes another.")
                                         : _ ("Links are ordered: no message arrives twice or overtakes another. The "
                                              "model checker, which keeps no order, is left out."));
}

/* Returns the sentences that name the worst finding in a user's program, or NULL if it has none. A search that is
 * undecided or unfinished has passed no condition. */
static char *
format_summary (const Job *self)
{
  const ElectorBugFinding *worst = self->mild != NULL ? elector_bug_report_find_worst (self->mild) : NULL;

  if (worst == NULL || worst->status == ELECTOR_BUGS_SHARED)
    return NULL;
  if (worst->status != ELECTOR_BUGS_VIOLATED
      && (self->result->outcome == ELECTOR_FUZZ_UNDECIDED || self->mild->is_unfinished))
    return g_strdup (worst->headline);
  return elector_bug_report_format_verdict (self->mild);
}

/* Returns the verdict, or what is left of it after a summary. */
static char *
format_verdict (const Job *self, gboolean has_summary)
{
  g_autofree char *details = has_summary ? elector_fuzz_result_format_details (self->result, &self->plan)
                                         : elector_fuzz_result_format_verdict (self->result, &self->plan);
  GString *text = g_string_new (details);

  if (self->mild != NULL && self->mild->is_unfinished)
    g_string_append_printf (text, " %s", _ ("The search for warnings was stopped before it had finished."));
  else if (self->mild != NULL && *self->mild->notes != '\0')
    g_string_append_printf (text, " %s", self->mild->notes);
  return g_string_free (text, FALSE);
}

/* The findings that are no failures: their members in JSON, and their labels in the text. */
static const struct
{
  ElectorBugStatus status;
  const char *member;
  const char *label;
} lesser_findings[] = {
  { ELECTOR_BUGS_WARNING, "warnings", N_ ("Warning:") },
  { ELECTOR_BUGS_UNCLAIMED, "not_claimed", N_ ("Not claimed:") },
  { ELECTOR_BUGS_PARTIAL, "notes", N_ ("Note:") },
};

static void
print_warning (const Job *self, const char *label, const ElectorBugFinding *finding)
{
  g_autofree char *line =
      g_strdup_printf ("%s %s. %s. %s", label, finding->kind, self->mild->rows[finding->condition].name, finding->text);
  guint32 explained = ELECTOR_PROPERTY_BIT (SINGLE_LEADER) | ELECTOR_CRITERION_BIT (MAJORITY_AGREEMENT)
                      | ELECTOR_CRITERION_BIT (NO_FLOOD);
  gboolean has_steps = finding->account != NULL && (explained >> finding->failure.criterion & 1) != 0;
  g_auto (GStrv) steps = has_steps ? elector_account_format (finding->account) : list_faults (&finding->failure);

  g_print ("\n");
  elector_cli_print_line (ELECTOR_CLI_NOTABLE, "", line);
  for (guint i = 0; steps[i] != NULL; i++)
    print_line ("  %s", steps[i]);
  if (finding->remark != NULL)
    elector_cli_print_line (ELECTOR_CLI_PLAIN, "  ", finding->remark);
}

/* They come last, so that the output does not end with "Nothing found". */
static void
print_warnings (const Job *self)
{
  for (gsize kind = 0; kind < G_N_ELEMENTS (lesser_findings); kind++)
    for (guint i = 0; i < self->warnings->len; i++)
      if (((const ElectorBugFinding *) self->warnings->pdata[i])->status == lesser_findings[kind].status)
        print_warning (self, _ (lesser_findings[kind].label), self->warnings->pdata[i]);
}

/* Returns the advice on the first failure of a user's program, or NULL. */
static const char *
get_advice (const Job *self)
{
  const ElectorBugFinding *worst = self->mild != NULL ? elector_bug_report_find_worst (self->mild) : NULL;

  return worst != NULL && worst->status == ELECTOR_BUGS_VIOLATED ? worst->remark : NULL;
}

static void
print_headline (gboolean has_failed, const char *text)
{
  elector_cli_print_line (has_failed ? ELECTOR_CLI_BAD : ELECTOR_CLI_HEADLINE, "", text);
}

/* Prints what precedes the first failure. Returns FALSE if the summary is not known yet. */
static gboolean
print_opening (const Job *self, const ElectorFailure *first)
{
  gboolean has_summary =
      !self->only_shrinks && elector_protocol_is_users (self->plan.config.protocol) && self->plan.demanded == 0;
  g_autofree char *summary = format_summary (self);

  if (has_summary && self->mild == NULL)
    {
      g_autoptr (ElectorBugReport) report = elector_bug_report_new_for_failure (&self->plan, first);

      if (report == NULL)
        return FALSE;
      summary = elector_bug_report_format_verdict (report);
    }
  if (summary != NULL)
    {
      print_headline (TRUE, summary);
      g_print ("\n");
    }
  print_heading (self);
  return TRUE;
}

/* The summary comes first. If there are failures, print_opening() has printed it. */
static void
print_verdict (const Job *self)
{
  const ElectorFuzzResult *result = self->result;
  g_autofree char *unexercised =
      elector_criteria_format (result->unexercised & ~elector_plan_list_unchecked (&self->plan));
  g_autofree char *summary = format_summary (self);
  g_autofree char *verdict = format_verdict (self, summary != NULL);

  if (result->failures->len == 0)
    print_headline (FALSE, summary != NULL ? summary : verdict);
  g_print ("\n");
  if (result->failures->len == 0)
    print_heading (self);
  else if (summary == NULL)
    print_headline (TRUE, verdict);
  if (get_advice (self) != NULL)
    print_line ("%s", get_advice (self));
  if (summary != NULL)
    print_line ("%s", verdict);
  if (*unexercised != '\0' && result->outcome == ELECTOR_FUZZ_NOTHING_FOUND)
    print_line (_ ("Not tested, because no run came to a point where it could violate them: %s."), unexercised);
  for (guint i = 0; i < result->queries->len; i++)
    {
      const ElectorQueryReport *report = &g_array_index (result->queries, ElectorQueryReport, i);
      g_autofree char *text = elector_query_report_format (report);

      /* A search without states has covered nothing. */
      if (report->n_states > 0)
        print_line ("%s", text);
    }
  print_warnings (self);
}

static json_t *
failure_to_json (const Job *self, guint index)
{
  const ElectorFailure *failure = self->result->failures->pdata[index];
  json_t *object = json_object ();

  json_object_set_new (object, "property", elector_json_string (elector_criterion_to_id (failure->criterion)));
  json_object_set_new (object, "reason", elector_json_string (failure->reason));
  json_object_set_new (object, "stage", elector_json_string (elector_fuzz_stage_to_id (failure->stage)));
  json_object_set_new (object, "time_us", json_integer (failure->time));
  json_object_set_new (object, "faults_before_shrinking", json_integer (failure->n_faults_found));
  json_object_set_new (object, "file", elector_json_string (self->paths->pdata[index]));
  elector_cli_add_recipe (object, failure->scenario, elector_scenario_get_seed (failure->scenario), NULL);
  json_object_set_new (object, "account", elector_account_to_json (self->accounts->pdata[index]));
  return object;
}

static json_t *
warning_to_json (const Job *self, const ElectorBugFinding *finding)
{
  const ElectorFailure *failure = &finding->failure;
  json_t *object =
      json_pack ("{s:s, s:s}", "kind", finding->kind, "condition", self->mild->rows[finding->condition].id);

  json_object_set_new (object, "reason", elector_json_string (failure->reason));
  json_object_set_new (object, "advice", elector_json_string (finding->remark));
  json_object_set_new (object, "time_us", json_integer (failure->time));
  elector_cli_add_recipe (object, failure->scenario, elector_scenario_get_seed (failure->scenario), NULL);
  json_object_set_new (object, "account", elector_account_to_json (finding->account));
  return object;
}

static void
add_work (json_t *object, const ElectorFuzzResult *result)
{
  json_t *runs = json_object ();
  json_t *searches = json_array ();

  for (ElectorFuzzStage stage = 0; stage < ELECTOR_N_FUZZ_STAGES; stage++)
    json_object_set_new (runs, elector_fuzz_stage_to_id (stage), json_integer ((json_int_t) result->n_runs[stage]));
  for (guint i = 0; i < result->queries->len; i++)
    {
      const ElectorQueryReport *report = &g_array_index (result->queries, ElectorQueryReport, i);
      json_t *search = json_object ();

      json_object_set_new (search, "properties", elector_cli_criteria_to_json (report->properties));
      json_object_set_new (search, "bounds", elector_json_string (report->bounds));
      json_object_set_new (search, "states", json_integer ((json_int_t) report->n_states));
      json_object_set_new (search, "exhaustive", json_boolean (elector_query_report_is_exhaustive (report)));
      json_array_append_new (searches, search);
    }
  json_object_set_new (object, "runs", runs);
  json_object_set_new (object, "events", json_integer ((json_int_t) result->n_events));
  json_object_set_new (object, "searches", searches);
}

static void
print_json (const Job *self)
{
  g_autoptr (json_t) object = json_object ();
  json_t *failures = json_array ();
  g_autofree char *summary = format_summary (self);
  g_autofree char *details = format_verdict (self, summary != NULL);
  g_autofree char *verdict = summary != NULL ? g_strjoin (" ", summary, details, NULL) : g_strdup (details);

  /* Otherwise a recipe would format the replies of the whole search. */
  if (self->plan.config.protocol->script != NULL)
    elector_script_begin_transcript (self->plan.config.protocol->script);
  elector_cli_add_recipe (object, self->start, self->plan.seed, NULL);
  json_object_set_new (object, "min_nodes", json_integer (self->plan.min_nodes));
  json_object_set_new (object, "properties",
                       elector_cli_criteria_to_json (self->plan.invariants | self->plan.monitored));
  json_object_set_new (object, "outcome", elector_json_string (elector_fuzz_outcome_to_id (self->result->outcome)));
  json_object_set_new (object, "verdict", elector_json_string (verdict));
  json_object_set_new (object, "finished", json_boolean (!self->result->is_cut_short));
  json_object_set_new (object, "reduced", json_boolean (self->result->is_reduced));
  json_object_set_new (object, "not_tested", elector_cli_criteria_to_json (self->result->unexercised));
  for (guint i = 0; i < self->result->failures->len; i++)
    json_array_append_new (failures, failure_to_json (self, i));
  json_object_set_new (object, "failures", failures);
  json_object_set_new (object, "missed_faults", elector_json_strings ((char **) self->result->missed->pdata));
  add_work (object, self->result);
  json_object_set_new (object, "cpu_us", json_integer (self->cpu_time));
  json_object_set_new (object, "not_checked", elector_cli_criteria_to_json (elector_plan_list_unchecked (&self->plan)));
  json_object_set_new (object, "late_runs", json_integer (self->result->n_late_runs));
  for (gsize kind = 0; kind < G_N_ELEMENTS (lesser_findings); kind++)
    {
      json_t *findings = json_array ();

      for (guint i = 0; i < self->warnings->len; i++)
        if (((const ElectorBugFinding *) self->warnings->pdata[i])->status == lesser_findings[kind].status)
          json_array_append_new (findings, warning_to_json (self, self->warnings->pdata[i]));
      json_object_set_new (object, lesser_findings[kind].member, findings);
    }
  json_object_set_new (object, "tolerates", elector_json_string (elector_tolerance_to_word (self->plan.tolerance)));
  json_object_set_new (object, "summary", elector_json_string (summary));
  json_object_set_new (object, "advice", elector_json_string (get_advice (self)));
  elector_cli_print_json (object, TRUE);
}

/* --- Searching --- */

static char *
format_identity (const ElectorFailure *failure)
{
  return g_strdup_printf ("%u %s", failure->criterion, failure->reason);
}

/* Explains, saves and prints the failures that are new. One that cannot be saved is still printed. */
static void
report_failures (Job *self, const ElectorFuzzResult *result)
{
  if (elector_scouts_demand_repeat (self->scouts))
    return;
  for (guint i = self->accounts->len; i < result->failures->len; i++)
    {
      const ElectorFailure *failure = result->failures->pdata[i];

      g_ptr_array_add (self->accounts,
                       elector_failure_explain (failure, elector_protocol_is_raft (self->plan.config.protocol)));
      g_ptr_array_add (self->paths, save (self, failure));
    }
  for (; self->format == ELECTOR_CLI_TEXT && self->n_printed < result->failures->len; self->n_printed++)
    {
      guint i = self->n_printed;
      g_autofree char *identity = format_identity (result->failures->pdata[i]);

      if (g_hash_table_contains (self->printed, identity))
        continue;
      if (self->awaits_summary && self->mild == NULL)
        return;
      elector_cli_show_status ("");
      self->awaits_summary =
          g_hash_table_size (self->printed) == 0 && !print_opening (self, result->failures->pdata[i]);
      if (self->awaits_summary)
        return;
      print_failure (self, result->failures->pdata[i], self->accounts->pdata[i], self->paths->pdata[i]);
      g_hash_table_add (self->printed, g_steal_pointer (&identity));
      (void) fflush (stdout);
    }
}

static void
show_progress (const ElectorFuzzResult *result, gpointer data)
{
  Job *self = data;
  g_autofree char *work = NULL;

  report_failures (self, result);
  if (!elector_cli_can_show_status () || g_get_monotonic_time () - self->shown_at < PROGRESS_INTERVAL)
    return;
  self->shown_at = g_get_monotonic_time ();
  work = elector_fuzz_result_format_work (result);
  elector_cli_show_status (work);
}

/* This follows the search for failures. Each kind is reported for its mildest condition. Its runs differ from those of
 * that search, so they can also show the program's first failure. A program has therefore not passed until this ends.
 */
static void
find_warnings (Job *self)
{
  const ElectorProtocol *protocol = self->plan.config.protocol;
  ElectorTime cpu_limit = MAX (self->cpu_limit - self->cpu_time, MIN (self->cpu_limit, WARNING_TIME));
  g_auto (ElectorEffort) effort = { 0 };
  guint32 seen =
      self->result->failures->len > 0 ? ELECTOR_CRITERION_BIT (NO_ERROR) | ELECTOR_CRITERION_BIT (NO_FLOOD) : 0;

  if (self->only_shrinks || !elector_protocol_is_users (protocol))
    return;
  elector_effort_init (&effort, protocol, cpu_limit, self->cancellable);
  effort.scouts = self->scouts;
  self->mild = elector_find_warnings (&self->plan, self->result, &effort);
  for (guint i = 0; i < self->mild->findings->len; i++)
    {
      const ElectorBugFinding *finding = self->mild->findings->pdata[i];

      if (finding->status == ELECTOR_BUGS_VIOLATED && self->result->failures->len == 0)
        elector_fuzz_result_add_failure (self->result, &finding->failure);
      if (finding->status == ELECTOR_BUGS_VIOLATED || finding->status == ELECTOR_BUGS_SHARED
          || (seen >> finding->failure.criterion & 1) != 0)
        continue;
      seen |= 1U << finding->failure.criterion;
      g_ptr_array_add (self->warnings, (gpointer) finding);
    }
  if (self->mild->is_unfinished && self->result->outcome == ELECTOR_FUZZ_NOTHING_FOUND)
    {
      self->result->is_cut_short = TRUE;
      self->result->outcome = ELECTOR_FUZZ_UNDECIDED;
    }
}

static gboolean
quit_cb (gpointer loop)
{
  g_main_loop_quit (loop);
  return G_SOURCE_REMOVE;
}

static gpointer
search_thread (gpointer data)
{
  Job *self = data;
  g_auto (ElectorEffort) effort = { 0 };
  ElectorPlan plan = self->plan;

  /* Beyond its claim, a program can only violate safety. */
  if (elector_plan_list_unconditional (&plan) == 0)
    elector_plan_limit_faults (&plan, plan.tolerance);
  elector_effort_init (&effort, plan.config.protocol, self->cpu_limit, self->cancellable);
  effort.scouts = self->scouts;
  self->result = elector_fuzz (&plan, &effort, show_progress, self);
  report_failures (self, self->result);
  self->cpu_time = elector_effort_get_cpu_time (&effort);
  find_warnings (self);
  report_failures (self, self->result);
  self->cpu_time = elector_effort_get_cpu_time (&effort);
  g_idle_add (quit_cb, self->loop);
  return NULL;
}

/* Ctrl+C or SIGTERM ends the search, which then still reports what it has found. */
static void
search (Job *self)
{
  g_autoptr (GMainLoop) loop = g_main_loop_new (NULL, FALSE);
  guint signal = elector_cli_cancel_on (ELECTOR_STOP_INTERRUPT, self->cancellable);
  guint termination = elector_cli_cancel_on (ELECTOR_STOP_TERMINATE, self->cancellable);
  GThread *thread = NULL;

  self->warnings = g_ptr_array_new ();
  self->accounts = g_ptr_array_new_with_free_func (free_account);
  self->paths = g_ptr_array_new_with_free_func (g_free);
  self->loop = loop;
  self->shown_at = g_get_monotonic_time ();
  self->scouts = elector_scouts_new (self->plan.config.protocol, self->n_threads);
  thread = g_thread_new ("search", search_thread, self);
  g_main_loop_run (loop);
  g_thread_join (thread);
  self->must_repeat = elector_scouts_demand_repeat (self->scouts);
  g_clear_pointer (&self->scouts, elector_scouts_free);
  g_source_remove (signal);
  g_source_remove (termination);
  elector_cli_show_status ("");
}

/* Searches a new copy of the program. The user may have edited its file since, so the source is not read again. */
static gboolean
repeat_search (Job *self, Options *options, GError **error)
{
  const ElectorProtocol *protocol = self->plan.config.protocol;
  Job fresh = { .only_shrinks = self->only_shrinks, .output = self->output, .printed = self->printed };

  fresh.copy =
      elector_script_new_python (elector_script_get_file_name (protocol->script), protocol->source, NULL, error);
  if (fresh.copy == NULL)
    return FALSE;
  fresh.start = elector_scenario_new_for_copy (self->start, elector_script_get_protocol (fresh.copy));
  fresh.cancellable = g_steal_pointer (&self->cancellable);
  job_clear (self);
  *self = fresh;
  if (!make_plan (self, options, error))
    return FALSE;
  self->n_threads = 1;
  search (self);
  return TRUE;
}

/* A folder that cannot be made is refused before the search. */
static gboolean
make_folder (const char *path, GError **error)
{
  return path == NULL || g_mkdir_with_parents (path, 0777) == 0
         || elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("--output: cannot create the folder %s: %s"), path,
                            g_strerror (errno));
}

static int
run_command (gboolean only_shrinks, int argc, char **argv, GError **error)
{
  static Options options; /* Its texts are needed to the end. */
  g_autoptr (GHashTable) printed = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  g_auto (Job) self = { .only_shrinks = only_shrinks, .printed = printed, .cancellable = g_cancellable_new () };

  elector_cli_reset (&options, sizeof options);
  if (!parse_options (&options, only_shrinks, argc, argv, error) || !make_plan (&self, &options, error))
    return ELECTOR_CLI_USAGE;
  if (elector_cli_is_rehearsal ())
    return ELECTOR_CLI_OK;
  if (!only_shrinks && !make_folder (options.output, error))
    return ELECTOR_CLI_USAGE;
  self.output = options.output;
  check_paths (&self);
  search (&self);
  if (self.must_repeat && !repeat_search (&self, &options, error))
    return ELECTOR_CLI_USAGE;
  if (only_shrinks && self.result->failures->len == 0 && !self.result->is_cut_short && self.result->limit == NULL)
    return elector_refuse (error, ELECTOR_ERROR_RANGE,
                           _ ("the run violates no guarantee, so there is nothing to shrink; "
                              "--property names another property"));
  if (self.save_error != NULL)
    g_propagate_error (error, g_steal_pointer (&self.save_error));
  (self.format == ELECTOR_CLI_JSON ? print_json : print_verdict) (&self);
  if (self.result->outcome == ELECTOR_FUZZ_UNDECIDED || (only_shrinks && self.result->is_cut_short))
    return ELECTOR_CLI_STOPPED;
  return self.result->outcome == ELECTOR_FUZZ_VIOLATED && !only_shrinks ? ELECTOR_CLI_BROKEN : ELECTOR_CLI_OK;
}

int
elector_cli_fuzz (int argc, char **argv, GError **error)
{
  return run_command (FALSE, argc, argv, error);
}

int
elector_cli_shrink (int argc, char **argv, GError **error)
{
  return run_command (TRUE, argc, argv, error);
}
