/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "experiments/results.h"

#include "base/csv.h"
#include "base/error.h"
#include "base/explorer-crew.h"
#include "base/memory.h"
#include "base/units.h"
#include "core/node-text.h"
#include "run/run-file.h"
#include "run/scenario-preset.h"
#include "script/script.h"
#include "trace/elector-trace.h"
#include "trace/outages.h"

#include <glib/gi18n-lib.h>
#include <inttypes.h>

/* The address space of a thread whose run reaches the limit on messages in flight. */
#define THREAD_MEMORY ((guint64) 512 * 1024 * 1024)

static int
compare_notes (gconstpointer a, gconstpointer b)
{
  return (a > b) - (a < b);
}

/* Room for the runs of a part of an experiment, none made yet. The whole is part 1 of 1. Errors: ELECTOR_ERROR. */
ElectorResults *
elector_results_new (ElectorExperiment *experiment, guint part, guint n_parts, GError **error)
{
  guint64 n_settings = experiment->settings->len;
  ElectorResults *self;

  g_return_val_if_fail (part >= 1 && part <= n_parts && n_parts <= ELECTOR_RESULTS_PARTS_MAX, NULL);

  if (n_settings * experiment->n_runs > ELECTOR_RESULTS_RUNS_MAX)
    {
      g_set_error (error, ELECTOR_ERROR, ELECTOR_ERROR_RANGE,
                   _("that is more than %d runs in total: use fewer runs, or sweep fewer "
                     "values"), ELECTOR_RESULTS_RUNS_MAX);
      return NULL;
    }
  self = g_atomic_rc_box_new0 (ElectorResults);
  self->experiment = g_atomic_rc_box_acquire (experiment);
  self->part = part;
  self->n_parts = n_parts;
  self->first = (guint) ((guint64) experiment->n_runs * (part - 1) / n_parts);
  self->n = (guint) ((guint64) experiment->n_runs * part / n_parts) - self->first;
  self->values = g_new0 (gint64, n_settings * self->n);
  self->late = g_new0 (guint8, n_settings * self->n);
  self->by_type = g_new0 (guint64, n_settings * ELECTOR_MAX_MESSAGE_TYPES);
  self->notes = g_new0 (GTree *, n_settings + 1);
  for (guint i = 0; i < n_settings; i++)
    self->notes[i] = g_tree_new (compare_notes);
  self->failed = G_MAXUINT;
  g_mutex_init (&self->lock);
  return self;
}

static void
clear_results (gpointer data)
{
  ElectorResults *self = data;

  elector_experiment_unref (self->experiment);
  g_free (self->values);
  g_free (self->late);
  g_free (self->by_type);
  for (guint i = 0; self->notes[i] != NULL; i++)
    g_tree_unref (self->notes[i]);
  g_free (self->notes);
  g_clear_error (&self->error);
  g_mutex_clear (&self->lock);
}

void
elector_results_unref (ElectorResults *self)
{
  g_atomic_rc_box_release_full (self, clear_results);
}

/* --- Making the runs --- */

/* Takes the error of the i-th run of all. The first run counts, whichever thread is faster. */
static void
note_error (ElectorResults *self, guint i, GError *error)
{
  g_autofree char *seed = g_strdup_printf ("%" G_GUINT64_FORMAT,
                                           elector_results_get_seed (self, i / self->experiment->settings->len));

  g_mutex_lock (&self->lock);
  if (i < self->failed)
    {
      g_clear_error (&self->error);
      g_propagate_prefixed_error (&self->error, g_steal_pointer (&error), _("Seed %s: "), seed);
      g_atomic_int_set (&self->failed, i);
    }
  g_mutex_unlock (&self->lock);
  g_clear_error (&error);
}

/* Makes the i-th run of all. The settings take turns, because some take much longer than others: so what has been done
 * tells how long the rest will take. Sums do not depend on the order of what is added. */
static void
make_run (gpointer data, guint worker, guint i)
{
  ElectorResults *self = data;
  guint n_settings = self->experiment->settings->len, setting = i % n_settings, run = i / n_settings;
  gsize place = (gsize) setting * self->n + run;
  g_autoptr (GArray) notes = g_array_new (FALSE, FALSE, sizeof (guint));
  ElectorTrial trial;

  if (g_cancellable_is_cancelled (self->cancellable) || i > (guint) g_atomic_int_get (&self->failed))
    return;
  if (!elector_setting_run (elector_experiment_get_setting (self->experiment, setting),
                            elector_results_get_seed (self, run), &trial, notes, self->cancellable))
    {
      if (trial.error != NULL)
        note_error (self, i, trial.error);
      return;
    }
  self->values[place] = trial.value;
  self->late[place] = trial.late != FALSE;
  if ((self->experiment->quantity->flags & ELECTOR_QUANTITY_BY_TYPE) != 0)
    {
      g_mutex_lock (&self->lock);
      for (guint type = 0; type < ELECTOR_MAX_MESSAGE_TYPES; type++)
        self->by_type[setting * ELECTOR_MAX_MESSAGE_TYPES + type] += (guint64) trial.by_type[type];
      g_mutex_unlock (&self->lock);
    }
  for (guint k = 0; k < notes->len; k++)
    elector_results_add_note (self, setting, g_array_index (notes, guint, k), 1);
  g_atomic_int_inc (&self->n_done);
}

/* Returns the scripts of the experiment that have not failed so far. */
static GPtrArray *
list_sound_scripts (const ElectorExperiment *experiment)
{
  GPtrArray *scripts = g_ptr_array_new ();

  for (guint i = 0; i < experiment->settings->len; i++)
    {
      ElectorScenario *scenario = elector_experiment_get_setting (experiment, i)->scenario;
      ElectorScript *script = elector_scenario_get_config (scenario)->protocol->script;
      g_autoptr (GError) failure = script != NULL ? elector_script_dup_failure (script) : NULL;

      if (script != NULL && failure == NULL)
        g_ptr_array_add (scripts, script);
    }
  return scripts;
}

/* A file opens with a value that the model lacks, and so do its shards. But new runs would be those of the default. */
static gboolean
check_modeled (const ElectorExperiment *experiment, GError **error)
{
  for (guint i = 0; i < experiment->settings->len; i++)
    {
      const ElectorSetting *setting = elector_experiment_get_setting (experiment, i);
      const ElectorPresetUse *use = elector_scenario_get_preset (setting->scenario);

      if (!elector_preset_check_modeled (use->preset, use->unmodeled, error))
        return FALSE;
    }
  return TRUE;
}

static gboolean
check_quantity (const ElectorExperiment *experiment, GError **error)
{
  for (guint i = 0; i < experiment->settings->len; i++)
    {
      const ElectorSetting *setting = elector_experiment_get_setting (experiment, i);
      const ElectorProtocol *protocol = elector_scenario_get_config (setting->scenario)->protocol;

      if (!elector_quantity_check (experiment->quantity, protocol, error))
        return FALSE;
      if (protocol->is_leaderless && setting->crashes)
        return elector_refuse (error, ELECTOR_ERROR_RANGE,
                               _("the program elects no leader, so there is no failover to measure"));
    }
  return TRUE;
}

/* With a client, outages and violations depend on the log too. That its entries are misread shows only in the runs. */
static gboolean
check_logs (const ElectorExperiment *experiment, GError **error)
{
  for (guint i = 0; i < experiment->settings->len; i++)
    {
      const ElectorSetting *setting = elector_experiment_get_setting (experiment, i);
      const ElectorProtocol *protocol = elector_scenario_get_config (setting->scenario)->protocol;

      if (!elector_scenario_plans_writes (setting->scenario))
        continue;
      if (!elector_protocol_check_log_name (protocol, error))
        return FALSE;
      if (elector_protocol_misreads_log (protocol, ELECTOR_PROPERTY_BIT (WRITES)))
        return elector_refuse (error, ELECTOR_ERROR_RANGE, "%s", elector_script_describe_misread_log ());
    }
  return TRUE;
}

/* Makes the runs, with n_jobs >= 1 threads, this one being one of them. Returns when all threads have ended: FALSE when
 * it was canceled, refused or a step failed (see self->error), and then the results are of no use. Call it once. */
gboolean
elector_results_run (ElectorResults *self, guint n_jobs, GCancellable *cancellable)
{
  gboolean has_trace = elector_experiment_needs_trace (self->experiment->quantity);
  guint64 memory = THREAD_MEMORY + (has_trace ? ELECTOR_TRACE_LIMIT : 0);
  g_autoptr (GPtrArray) scripts = list_sound_scripts (self->experiment);

  if (!check_modeled (self->experiment, &self->error) || !check_quantity (self->experiment, &self->error)
      || !check_logs (self->experiment, &self->error))
    return FALSE;
  self->cancellable = cancellable;
  elector_share_out (elector_memory_limit_threads (n_jobs, memory), make_run, self, elector_results_get_n_runs (self));
  /* A step that has hung here must not stop the program's other runs, such as the one on the stage. */
  for (guint i = 0; i < scripts->len; i++)
    elector_script_clear_failure (scripts->pdata[i]);
  return elector_results_get_n_done (self) == elector_results_get_n_runs (self)
         && check_logs (self->experiment, &self->error);
}

/* How many runs there are, of all settings. */
guint
elector_results_get_n_runs (const ElectorResults *self)
{
  return self->experiment->settings->len * self->n;
}

/* How many have been made. May be called from any thread. */
guint
elector_results_get_n_done (ElectorResults *self)
{
  return (guint) g_atomic_int_get (&self->n_done);
}

/* --- What they come to --- */

/* Of run 0 .. n - 1. */
gint64
elector_results_get_value (const ElectorResults *self, guint setting, guint run)
{
  g_return_val_if_fail (setting < self->experiment->settings->len && run < self->n, 0);
  return self->values[(gsize) setting * self->n + run];
}

gboolean
elector_results_is_late (const ElectorResults *self, guint setting, guint run)
{
  g_return_val_if_fail (setting < self->experiment->settings->len && run < self->n, FALSE);
  return self->late[(gsize) setting * self->n + run];
}

/* Counts the runs in which a fault on the leader never struck, because no node led. They are late, and their value is
 * above the limit, so that shards carry them too. */
guint
elector_results_count_unstruck (const ElectorResults *self, guint setting)
{
  ElectorScenario *scenario = elector_experiment_get_setting (self->experiment, setting)->scenario;
  ElectorTime limit = elector_experiment_get_limit (elector_scenario_get_config (scenario));
  guint n = 0;

  for (guint run = 0; run < self->n; run++)
    n += elector_results_get_value (self, setting, run) > limit;
  return n;
}

void
elector_results_add_note (ElectorResults *self, guint setting, guint note, guint n_runs)
{
  g_mutex_lock (&self->lock);
  g_tree_insert (self->notes[setting], GUINT_TO_POINTER (note),
                 GUINT_TO_POINTER (elector_results_count_note (self, setting, note) + n_runs));
  g_mutex_unlock (&self->lock);
}

guint
elector_results_count_note (const ElectorResults *self, guint setting, guint note)
{
  return GPOINTER_TO_UINT (g_tree_lookup (self->notes[setting], GUINT_TO_POINTER (note)));
}

/* The seed that a run was made with. */
guint64
elector_results_get_seed (const ElectorResults *self, guint run)
{
  return self->experiment->seed + self->first + run;
}

static int
compare_runs (gconstpointer a, gconstpointer b, gpointer user_data)
{
  const gint64 *values = user_data;
  gint64 one = values[*(const guint *) a], other = values[*(const guint *) b];

  return one < other ? -1 : one > other;
}

/* The runs of a setting by their values, equal ones by their numbers: the sort is stable. Owned. */
guint *
elector_results_sort (const ElectorResults *self, guint setting)
{
  guint *runs = g_new (guint, self->n);

  for (guint i = 0; i < self->n; i++)
    runs[i] = i;
  g_qsort_with_data (runs, (int) self->n, sizeof *runs, compare_runs, self->values + (gsize) setting * self->n);
  return runs;
}

/* Where among n >= 1 sorted values the smallest stands that percent of 100 of them do not exceed. */
guint
elector_results_get_rank (guint n, guint percent)
{
  return (guint) MAX (((guint64) n * percent + 99) / 100, 1) - 1;
}

/* Returns FALSE when there are no values. */
gboolean
elector_results_summarize (const ElectorResults *self, guint setting, ElectorSummary *summary)
{
  const gint64 *values = self->values + (gsize) setting * self->n;
  gboolean is_time = self->experiment->quantity->unit == ELECTOR_UNIT_TIME;
  g_autofree guint *runs = NULL;
  guint n = self->n;

  *summary = (ElectorSummary) { .n = n, .cut = G_MAXINT64 };
  if (n == 0)
    return FALSE;
  runs = elector_results_sort (self, setting);
  for (guint i = 0; i < n; i++)
    {
      gboolean late = self->late[(gsize) setting * n + i];

      summary->sum += values[i];
      summary->n_late += late;
      if (late && is_time)
        summary->cut = MIN (summary->cut, values[i]);
    }
  summary->mean = (double) summary->sum / n;
  summary->min = values[runs[0]];
  summary->p10 = values[runs[elector_results_get_rank (n, 10)]];
  summary->p50 = values[runs[elector_results_get_rank (n, 50)]];
  summary->p90 = values[runs[elector_results_get_rank (n, 90)]];
  summary->p99 = values[runs[elector_results_get_rank (n, 99)]];
  summary->max = values[runs[n - 1]];
  return TRUE;
}

gboolean
elector_results_is_outage (const ElectorResults *self)
{
  return (self->experiment->quantity->flags & ELECTOR_QUANTITY_OUTAGE) != 0;
}

/* Returns the name of the subset in JSON and CSV, or NULL if the experiment has none. */
const char *
elector_results_get_subset_id (const ElectorResults *self)
{
  if (elector_results_is_outage (self))
    return "affected";
  for (guint i = 0; i < self->experiment->settings->len; i++)
    if (elector_setting_awaits_replacement (elector_experiment_get_setting (self->experiment, i)))
      return "replaced";
  return NULL;
}

/* A leader may be replaced although the measure's end point never comes. The shards of earlier releases have no notes. */
static guint
count_replaced (const ElectorResults *self, guint setting, guint n_timed)
{
  guint n = 0, n_faults;

  elector_scenario_get_faults (elector_experiment_get_setting (self->experiment, setting)->scenario, &n_faults);
  for (guint k = 0; k < n_faults; k++)
    n += elector_results_count_note (self, setting, ELECTOR_NOTE (ELECTOR_NOTE_REPLACED, k));
  return MAX (n, n_timed);
}

ElectorSubset
elector_results_summarize_subset (const ElectorResults *self, guint setting)
{
  static const guint percents[] = { 50, 90, 100 };
  g_autofree guint *order = elector_results_sort (self, setting);
  ElectorSubset subset = { 0 };
  guint n_late = 0;

  for (guint k = 0; k < self->n; k++)
    if (elector_results_is_late (self, setting, order[k]))
      n_late++;
    else if (!elector_results_is_outage (self) || elector_results_get_value (self, setting, order[k]) > 0)
      order[subset.n_timed++] = order[k];
  for (guint k = 0; subset.n_timed > 0 && k < G_N_ELEMENTS (percents); k++)
    subset.times[k] = elector_results_get_value (self, setting, order[elector_results_get_rank (subset.n_timed, percents[k])]);
  subset.n = elector_results_is_outage (self) ? subset.n_timed + n_late : count_replaced (self, setting, subset.n_timed);
  return subset;
}

/* --- What the times say about a real product --- */

static const ElectorSystemPreset *
get_preset (const ElectorResults *self, guint setting)
{
  return elector_scenario_get_preset (elector_experiment_get_setting (self->experiment, setting)->scenario)->preset;
}

/* Whether some setting's values are the times of a product. */
gboolean
elector_results_times_product (const ElectorResults *self)
{
  for (guint i = 0; i < self->experiment->settings->len; i++)
    if (elector_setting_times_product (elector_experiment_get_setting (self->experiment, i)))
      return TRUE;
  return FALSE;
}

/* Returns a bit for each index below n for which some run has a note of this kind. */
static guint
list_noted (const ElectorResults *self, guint setting, ElectorNoteKind kind, guint n)
{
  guint bits = 0;

  for (guint i = 0; i < n; i++)
    if (elector_results_count_note (self, setting, ELECTOR_NOTE (kind, i)) > 0)
      bits |= 1u << i;
  return bits;
}

/* One run is enough to qualify all of a setting's times, because the statistics of the other runs would leave out the
 * slow ones. */
static ElectorValidity
qualify (const ElectorResults *self, guint setting)
{
  ElectorCircumstances circumstances = { list_noted (self, setting, ELECTOR_NOTE_CAUSE, ELECTOR_N_CAUSES),
                                         list_noted (self, setting, ELECTOR_NOTE_UNCERTAIN, ELECTOR_N_UNCERTAINTIES) };

  return elector_preset_qualify (get_preset (self, setting), circumstances,
                                 elector_results_is_outage (self) ? ELECTOR_END_OUTAGE : ELECTOR_END_ELECTION);
}

/* Returns translated sentences on why a setting's times must not be shown, or NULL. */
const char *
elector_results_explain_unknown (const ElectorResults *self, guint setting)
{
  ElectorValidity validity = qualify (self, setting);

  return validity.is_unknown ? validity.note : NULL;
}

/* Returns translated sentences on why a setting's times are only lower bounds, or NULL. */
const char *
elector_results_explain_bound (const ElectorResults *self, guint setting)
{
  ElectorValidity validity = qualify (self, setting);

  return validity.is_bound ? validity.note : NULL;
}

/* Another release may not have noted what qualifies a time, so a missing note proves nothing then. */
static json_t *
flag_to_json (const ElectorResults *self, gboolean is_set)
{
  return !is_set && self->is_of_other_release ? json_null () : json_boolean (is_set);
}

/* Returns the fields that qualify a setting's times, in the order of their columns in CSV. */
json_t *
elector_results_validity_to_json (const ElectorResults *self, guint setting)
{
  ElectorValidity validity = qualify (self, setting);
  gboolean is_qualified = validity.is_bound || validity.is_unknown;

  return json_pack ("{s:o, s:o, s:o}", "at_least", flag_to_json (self, validity.is_bound), "time_unknown",
                    flag_to_json (self, validity.is_unknown), "time_note",
                    elector_json_string (is_qualified ? validity.note : NULL));
}

gboolean
elector_results_has_bound (const ElectorResults *self)
{
  for (guint i = 0; i < self->experiment->settings->len; i++)
    if (elector_results_explain_bound (self, i) != NULL)
      return TRUE;
  return FALSE;
}

/* --- Words --- */

/* Says where the measurement of a setting begins and ends, as elector_setting_run() decides that. */
static const char *
get_definition (const ElectorSetting *setting)
{
  const ElectorQuantity *quantity = setting->quantity;
  gboolean is_whole = (quantity->flags & ELECTOR_QUANTITY_WHOLE) != 0;

  if (quantity->wait == ELECTOR_WAIT_LEADER)
    return _("from the fault until another node is elected");
  if (quantity->wait == ELECTOR_WAIT_HEARD)
    return _("from the fault until a node hears from the new leader");
  if (quantity->wait == ELECTOR_WAIT_AGREED && !is_whole)
    return _("from the fault until all live nodes follow the new leader");
  if (quantity->wait == ELECTOR_WAIT_AGREED)
    return _("from the start until all live nodes follow one leader");
  if ((quantity->flags & ELECTOR_QUANTITY_OUTAGE) != 0)
    return _("the total time without a working leader, after the first election");
  if (quantity->unit == ELECTOR_UNIT_TIME)
    return _("the total time in which no node has that role, including the first election");
  if (setting->crashes ? !is_whole : setting->starter != ELECTOR_STARTER_TIMEOUT)
    return _("counted in one election");
  return _("counted in the whole run");
}

/* Returns a sentence that names and defines the measure. */
char *
elector_results_format_measure (const ElectorResults *self)
{
  const ElectorSetting *first = elector_experiment_get_setting (self->experiment, 0);

  /* Translators: a measure and its definition, like "Failover time: from the fault until another node is elected." */
  return g_strdup_printf (C_("measure", "%s: %s."), _(first->quantity->name), get_definition (first));
}

/* Likewise, with a sentence on the runs that an ElectorSummary covers. */
char *
elector_results_format_method (const ElectorResults *self)
{
  g_autofree char *measure = elector_results_format_measure (self);
  g_autofree char *runs = g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "The figures cover %u run of each setting.",
                                                        "The figures cover all %u runs of each setting.", self->n), self->n);

  return g_strjoin (" ", measure, runs, NULL);
}

/* A value of a setting: "176 ms", "at least 10.2 s", "unknown", or a number. is_cut: it is only known to be larger,
 * "> 20.0 s". */
char *
elector_results_format_value (const ElectorResults *self, guint setting, double value, gboolean is_cut)
{
  g_autofree char *time = elector_format_measured ((ElectorTime) value);

  if (self->experiment->quantity->unit != ELECTOR_UNIT_TIME)
    return g_strdup_printf (value < 100 ? "%.4g" : "%.0f", value);
  if (elector_results_explain_unknown (self, setting) != NULL)
    return g_strdup (_("unknown"));
  if (is_cut)
    return g_strconcat ("> ", time, NULL);
  if (value > 0 && elector_results_explain_bound (self, setting) != NULL)
    return g_strdup_printf (_("at least %s"), time);
  return g_steal_pointer (&time);
}

static void
append_statement (GString *text, const char *word, gint64 value, const ElectorQuantity *quantity)
{
  gboolean is_time = quantity->unit == ELECTOR_UNIT_TIME;
  g_autofree char *number = g_strdup_printf (is_time ? _("%.0f ms") : "%.0f",
                                             (double) value / (is_time ? ELECTOR_MSEC : 1));

  if (value != 0)
    g_string_append_printf (text, "%s%s %s", text->len > 0 ? ", " : "", word, number);
}

/* What others say of a setting, in words; empty if nobody does. */
char *
elector_results_format_statement (const ElectorSetting *setting)
{
  const ElectorStatement *statement = &setting->statement;
  GString *text = g_string_new (NULL);

  append_statement (text, _("mean"), statement->mean, setting->quantity);
  append_statement (text, _("median"), statement->p50, setting->quantity);
  append_statement (text, _("worst"), statement->max, setting->quantity);
  append_statement (text, _("at least"), statement->at_least, setting->quantity);
  if (text->len > 0)
    {
      g_string_prepend (text, ": ");
      g_string_prepend (text, _(statement->source));
    }
  return g_string_free (text, FALSE);
}

/* How many messages of each type there were on the average. */
char *
elector_results_format_types (const ElectorResults *results, guint i)
{
  const ElectorSetting *setting = elector_experiment_get_setting (results->experiment, i);
  const ElectorProtocol *protocol = elector_scenario_get_config (setting->scenario)->protocol;
  GString *text = g_string_new (NULL);

  for (guint type = 0; type < protocol->messages.length; type++)
    {
      guint64 sum = results->by_type[i * ELECTOR_MAX_MESSAGE_TYPES + type];

      if (sum > 0)
        g_string_append_printf (text, "%s%s %.1f", text->len > 0 ? ", " : "",
                                elector_protocol_get_message_name (protocol, type),
                                (double) sum / results->n);
    }
  return g_string_free (text, FALSE);
}

/* Returns the faults with a kind of note, like "3s crash leader (20/20); 9s heal (4/20)"; empty if there are none. */
static char *
format_faults (const ElectorResults *self, guint setting, ElectorNoteKind kind)
{
  ElectorScenario *scenario = elector_experiment_get_setting (self->experiment, setting)->scenario;
  guint n_faults;
  const ElectorFault *faults = elector_scenario_get_faults (scenario, &n_faults);
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < n_faults; i++)
    {
      guint n = elector_results_count_note (self, setting, ELECTOR_NOTE (kind, i));
      g_autofree char *fault = n > 0 ? elector_scenario_format_fault (scenario, &faults[i]) : NULL;

      if (n > 0)
        g_string_append_printf (text, "%s%s (%u/%u)", text->len > 0 ? "; " : "", fault, n, self->n);
    }
  return g_string_free (text, FALSE);
}

/* What the measure cannot see in a setting, translated; or NULL. */
const char *
elector_results_get_caveat (const ElectorResults *results, guint i)
{
  ElectorScenario *scenario = elector_experiment_get_setting (results->experiment, i)->scenario;
  guint n_faults;
  const ElectorFault *faults = elector_scenario_get_faults (scenario, &n_faults);

  return elector_results_is_outage (results)
           ? elector_outage_get_caveat (elector_scenario_get_network (scenario), faults, n_faults) : NULL;
}

/* Returns the lines below the table for one setting. */
static char *
format_notes (const ElectorResults *results, guint i)
{
  ElectorValidity validity = qualify (results, i);
  const ElectorConfig *config = elector_scenario_get_config (elector_experiment_get_setting (results->experiment, i)->scenario);
  g_autofree char *causes = format_faults (results, i, ELECTOR_NOTE_REPLACED);
  g_autofree char *missed = format_faults (results, i, ELECTOR_NOTE_MISSED);
  GString *text = g_string_new (NULL);

  if (*causes != '\0') /* Translators: here and below, %s is a list like “3s crash leader (20/20)” */
    g_string_append_printf (text, _("Replaced because of: %s\n"), causes);
  if (*missed != '\0')
    g_string_append_printf (text, _("Did not strike before the measurement ended: %s\n"), missed);
  for (guint node = 1; node <= config->n_nodes; node++)
    if (elector_results_count_note (results, i, ELECTOR_NOTE (ELECTOR_NOTE_LED, node)) == results->n)
      g_string_append_printf (text, _("Node %u led in every run; with another leader, the result may differ.\n"),
                              elector_config_get_id (config, node));
  if (validity.is_unknown || validity.is_bound)
    g_string_append_printf (text, "%s\n", validity.note);
  if (elector_results_get_caveat (results, i) != NULL)
    g_string_append_printf (text, "%s\n", elector_results_get_caveat (results, i));
  return g_string_free (text, FALSE);
}

/* Returns paragraphs on what the figures do not show, each after a line break. What holds for all settings is said once. */
char *
elector_results_format_notes (const ElectorResults *results)
{
  guint n = results->experiment->settings->len;
  g_auto (GStrv) notes = g_new0 (char *, n + 1);
  GString *text = g_string_new (NULL);
  gboolean differ = FALSE;

  for (guint i = 0; i < n; i++)
    {
      notes[i] = format_notes (results, i);
      differ |= strcmp (notes[i], notes[0]) != 0;
    }
  for (guint i = 0; i < (differ ? n : 1); i++)
    if (*notes[i] != '\0')
      g_string_append_printf (text, "\n%s%s%s", differ ? elector_experiment_get_setting (results->experiment, i)->name : "",
                              differ ? ":\n" : "", notes[i]);
  return g_string_free (text, FALSE);
}

/* --- Tables for other programs --- */

/* The columns of a table for other programs: what stands behind the recipe of a setting. Times are in microseconds. */
GStrv
elector_results_list_columns (const ElectorResults *self)
{
  gboolean is_time = self->experiment->quantity->unit == ELECTOR_UNIT_TIME;

  return g_strsplit (is_time ? "crash,starter,name,measure,n,late,mean_us,min_us,p10_us,p50_us,p90_us,p99_us,max_us"
                             : "crash,starter,name,measure,n,late,mean,min,p10,p50,p90,p99,max", ",", -1);
}

/* What stands there for a setting; nothing where a value is unknown, or only known to be larger. NULL: it has no
 * runs. */
GStrv
elector_results_list_row (const ElectorResults *self, guint i)
{
  const ElectorSetting *setting = elector_experiment_get_setting (self->experiment, i);
  g_autoptr (GPtrArray) row = g_ptr_array_new ();
  gboolean is_known = elector_results_explain_unknown (self, i) == NULL;
  char mean[G_ASCII_DTOSTR_BUF_SIZE];
  ElectorSummary s;

  if (!elector_results_summarize (self, i, &s))
    return NULL;
  g_ascii_formatd (mean, sizeof mean, "%.3f", s.mean);
  g_ptr_array_add (row, setting->crashes ? elector_format_range (&setting->crash) : g_strdup (""));
  g_ptr_array_add (row, g_strdup (elector_starters[setting->starter]));
  g_ptr_array_add (row, g_strdup (setting->name));
  g_ptr_array_add (row, g_strdup (setting->quantity->id));
  g_ptr_array_add (row, g_strdup_printf ("%u", s.n));
  g_ptr_array_add (row, g_strdup_printf ("%u", s.n_late));
  g_ptr_array_add (row, g_strdup (is_known && s.cut == G_MAXINT64 ? mean : ""));
  for (guint k = 0; k < 6; k++)
    {
      gint64 value = (const gint64[]) { s.min, s.p10, s.p50, s.p90, s.p99, s.max }[k];

      g_ptr_array_add (row, is_known && value < s.cut ? g_strdup_printf ("%" PRIi64, value) : g_strdup (""));
    }
  g_ptr_array_add (row, NULL);
  return (GStrv) g_ptr_array_steal (row, NULL);
}

static const ElectorConfig *
get_config (const ElectorResults *self, guint setting)
{
  return elector_scenario_get_config (elector_experiment_get_setting (self->experiment, setting)->scenario);
}

static void
append_subset (GString *text, const ElectorResults *self, guint setting)
{
  ElectorSubset subset = elector_results_summarize_subset (self, setting);
  gboolean has_times = subset.n_timed > 0 && elector_results_explain_unknown (self, setting) == NULL;

  g_string_append_printf (text, ",%u", subset.n);
  for (guint k = 0; k < G_N_ELEMENTS (subset.times); k++)
    if (has_times)
      g_string_append_printf (text, ",%" PRIi64, subset.times[k]);
    else
      g_string_append_c (text, ',');
}

static void
append_validity (GString *text, const ElectorResults *self, guint setting)
{
  g_autoptr (json_t) fields = elector_results_validity_to_json (self, setting);
  const char *name = NULL;
  json_t *value = NULL;

  json_object_foreach (fields, name, value)
    {
      g_string_append_c (text, ',');
      if (json_is_string (value))
        elector_csv_append_field (text, json_string_value (value));
      else if (json_is_boolean (value))
        g_string_append (text, json_is_true (value) ? "true" : "false");
    }
}

/* One row for each setting, below a row of names: RFC 4180, but with plain line ends. */
char *
elector_results_to_csv (const ElectorResults *self)
{
  g_auto (GStrv) columns = elector_results_list_columns (self);
  g_autofree char *names = g_strjoinv (",", columns), *ids = elector_recipe_format_ids ();
  GString *text = g_string_new (ids);
  const char *subset = elector_results_get_subset_id (self);
  gboolean times_product = elector_results_times_product (self);
  gboolean has_ids = FALSE;

  for (guint i = 0; i < self->experiment->settings->len; i++)
    has_ids |= elector_config_has_ids (get_config (self, i));
  g_string_append_printf (text, ",%s%s,missed_faults", names, has_ids ? ",ids" : "");
  if (subset != NULL)
    g_string_append_printf (text, ",%s,%s_p50_us,%s_p90_us,%s_max_us", subset, subset, subset, subset);
  if (times_product)
    g_string_append (text, ",at_least,time_unknown,time_note");
  g_string_append_c (text, '\n');
  for (guint i = 0; i < self->experiment->settings->len; i++)
    {
      g_auto (GStrv) row = elector_results_list_row (self, i);
      g_autofree char *recipe = elector_recipe_format (elector_experiment_get_setting (self->experiment, i)->scenario,
                                                       self->experiment->seed, NULL);
      g_autofree char *missed = format_faults (self, i, ELECTOR_NOTE_MISSED);

      if (row == NULL)
        continue;
      g_string_append (text, recipe);
      for (guint k = 0; row[k] != NULL; k++)
        {
          g_string_append_c (text, ',');
          elector_csv_append_field (text, row[k]);
        }
      if (has_ids)
        elector_recipe_append_node_ids (text, get_config (self, i));
      elector_csv_append_field (g_string_append_c (text, ','), missed);
      if (subset != NULL)
        append_subset (text, self, i);
      if (times_product)
        append_validity (text, self, i);
      g_string_append_c (text, '\n');
    }
  return g_string_free (text, FALSE);
}
