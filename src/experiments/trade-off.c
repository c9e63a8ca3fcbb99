/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "experiments/trade-off.h"

#include "base/error.h"
#include "base/text-template.h"
#include "base/units.h"
#include "run/scenario-preset.h"
#include "run/scenario-program.h"
#include "script/script.h"

#include <glib/gi18n-lib.h>
#include <math.h>

#define MINUTE (60 * ELECTOR_SEC)
#define NO_VALUE "–"
#define CRASHES 100
#define CALM_RUNS 10

/* The budget of the runs with a crash, and again of those without. A program's step is far slower. */
#define EVENTS 300000
#define PROGRAM_EVENTS 20000

/* A run without a crash lasts a minute, or six if the default timeout is longer than this. */
#define LONG_TIMEOUT (5 * ELECTOR_SEC)

/* --- Measuring --- */

/* Each run sees a few stalls of its leader, however rare they are. */
static ElectorTime
get_calm_span (ElectorScenario *scenario)
{
  guint n_faults = 0;
  const ElectorFault *faults = elector_scenario_get_faults (scenario, &n_faults);
  ElectorTime span = MINUTE;
  ElectorTunable timeout;

  if (elector_tunables_find_timeout (scenario, &timeout) && timeout.declared.standard.low > LONG_TIMEOUT)
    span = 6 * MINUTE;
  for (guint i = 0; i < n_faults; i++)
    if (faults[i].kind == ELECTOR_FAULT_STALL)
      span = MAX (span, MIN (2 * faults[i].stalls.interval, ELECTOR_MAX_DURATION / 2));
  return span;
}

/* scenario is that of self, but may have the protocol of a stand-in. */
static void
measure (ElectorTradeOff *self, ElectorScenario *scenario, GCancellable *cancellable)
{
  const ElectorConfig *config = elector_scenario_get_config (self->scenario);
  guint budget = config->protocol->script != NULL ? PROGRAM_EVENTS : EVENTS;
  ElectorForecastPlan plan = { scenario, CRASHES, .skips_pauses = TRUE, .only_crash = TRUE, .max_events = budget };
  ElectorTime span = get_calm_span (self->scenario);
  const ElectorForecastRow *row = NULL;
  g_autoptr (GError) error = NULL;

  for (guint i = 0; i < CALM_RUNS && self->calm.n_events < budget && error == NULL; i++)
    elector_calm_runs_add (&self->calm, scenario, span, budget, cancellable, &error);
  if (error != NULL)
    self->calm = (ElectorCalmRuns) { 0 };
  else
    self->forecast = elector_forecast_new (&plan, cancellable, &error);
  self->problem = error != NULL ? elector_text_capitalize (error->message) : NULL;
  self->lacks_leader = self->calm.n_runs > 0 && g_error_matches (error, ELECTOR_ERROR, ELECTOR_ERROR_RANGE)
                       && elector_config_get_leader_timeout (config) <= ELECTOR_FORECAST_TIMEOUT_MAX;
  if (self->forecast == NULL)
    return;
  row = &self->forecast->rows[0];
  self->failover = row->n_errors == 0 ? row->p50 : ELECTOR_NEVER;
  self->has_two_leaders = row->n_errors == 0 && row->n_split > 0;
  self->example = elector_scenario_new_for_copy (row->warning_example != NULL ? row->warning_example : row->example,
                                                 config->protocol);
}

ElectorTradeOff *
elector_trade_off_new (ElectorScenario *scenario, GCancellable *cancellable)
{
  ElectorTradeOff *self = g_new0 (ElectorTradeOff, 1);
  ElectorScript *script = elector_scenario_get_config (scenario)->protocol->script;
  g_autoptr (ElectorScenario) apart = NULL;

  self->scenario = g_object_ref (scenario);
  self->failover = ELECTOR_NEVER;
  if (script != NULL)
    apart = elector_scenario_new_for_copy (
        scenario, elector_script_get_protocol (elector_script_begin_trials (script, cancellable)));
  measure (self, script != NULL ? apart : scenario, cancellable);
  if (script != NULL)
    elector_script_end_trials (script);
  return self;
}

void
elector_trade_off_free (ElectorTradeOff *self)
{
  g_object_unref (self->scenario);
  g_clear_object (&self->example);
  g_clear_pointer (&self->forecast, elector_forecast_unref);
  g_free (self->problem);
  g_free (self);
}

gboolean
elector_trade_off_axis_equal (const ElectorTradeOffAxis *self, const ElectorTradeOffAxis *other)
{
  return other != NULL && self->is_upper == other->is_upper && self->tunable.kind == other->tunable.kind
         && self->tunable.setting == other->tunable.setting && self->tunable.index == other->tunable.index;
}

ElectorTime
elector_trade_off_axis_get (const ElectorTradeOffAxis *self, ElectorScenario *scenario)
{
  ElectorRange range = elector_tunable_get (&self->tunable, scenario);

  return self->is_upper ? range.high : range.low;
}

gboolean
elector_trade_off_axis_reaches (const ElectorTradeOffAxis *self, ElectorScenario *scenario)
{
  ElectorTime value = elector_trade_off_axis_get (self, scenario);
  g_auto (ElectorScenarioParts) parts = { 0 };
  g_autoptr (ElectorScenario) point = NULL;
  g_autofree char *own = elector_scenario_to_data (scenario);
  g_autofree char *other = NULL;

  elector_scenario_parts_copy (&parts, scenario);
  if ((value == 0 && !elector_tunable_is_share (&self->tunable))
      || !elector_tunable_move (&self->tunable, &parts, self->is_upper, value))
    return FALSE;
  point = elector_scenario_new (&parts);
  other = elector_scenario_to_data (point);
  return g_str_equal (own, other);
}

/* The axis is logarithmic unless it shows a share, so only a share can be 0. */
GPtrArray *
elector_trade_off_list_points (ElectorScenario *scenario, const ElectorTradeOffAxis *axis)
{
  g_autoptr (GArray) steps = elector_tunable_list_steps (&axis->tunable, axis->is_upper);
  g_autoptr (GPtrArray) accepted = g_ptr_array_new_with_free_func (g_object_unref);
  GPtrArray *points = g_ptr_array_new_with_free_func (g_object_unref);
  guint n_points = elector_scenario_get_config (scenario)->protocol->script != NULL ? 7 : 13;

  for (guint i = 0; i < steps->len; i++)
    {
      ElectorTime value = g_array_index (steps, ElectorTime, i);
      g_auto (ElectorScenarioParts) parts = { 0 };

      elector_scenario_parts_copy (&parts, scenario);
      if ((value > 0 || elector_tunable_is_share (&axis->tunable))
          && elector_tunable_move (&axis->tunable, &parts, axis->is_upper, value))
        g_ptr_array_add (accepted, elector_scenario_new (&parts));
    }
  /* Leaving out just a few would make the gaps uneven. */
  if (accepted->len <= n_points * 4 / 3)
    n_points = accepted->len;
  for (guint i = 0; i < n_points; i++)
    g_ptr_array_add (points, g_object_ref (accepted->pdata[i * (accepted->len - 1) / MAX (n_points - 1, 1)]));
  return points;
}

static gboolean
is_leaderless (const ElectorTradeOff *self)
{
  return self->calm.time == 0 && self->calm.n_unagreed > 0;
}

static gboolean
counts_elections (const ElectorTradeOff *self)
{
  return self == NULL || self->calm.reports_elections
         || elector_scenario_get_config (self->scenario)->protocol->script == NULL;
}

double
elector_trade_off_get_rate (const ElectorTradeOff *self)
{
  if (self->calm.time == 0)
    return is_leaderless (self) ? INFINITY : 0;
  return (double) (counts_elections (self) ? self->calm.elections : self->calm.changes) * MINUTE
         / (double) self->calm.time;
}

ElectorScenario *
elector_trade_off_make_example (const ElectorTradeOff *self, ElectorFigureKind kind, ElectorTime *start)
{
  const ElectorConfig *config = elector_scenario_get_config (self->scenario);
  g_autofree char *name = NULL;
  ElectorScenarioParts parts;

  if (kind == ELECTOR_FIGURE_FAILOVER && self->example != NULL)
    {
      *start = elector_scenario_get_start (self->example);
      return g_object_ref (self->example);
    }
  if (kind == ELECTOR_FIGURE_MESSAGES || elector_trade_off_get_rate (self) == 0
      || (kind == ELECTOR_FIGURE_FAILOVER && !is_leaderless (self)))
    return NULL;
  *start = MAX (self->calm.first_time - elector_config_get_leader_timeout (config) / 2, 0);
  elector_scenario_parts_copy (&parts, self->scenario);
  parts.seed += self->calm.first_run;
  name = elector_scenario_format_system (self->scenario);
  g_free (parts.title);
  parts.title = g_strdup_printf ("%s: %s", name, _ ("a run without a crash"));
  return elector_scenario_new (&parts);
}

/* --- In words --- */

static char *
format_number (double value)
{
  return value >= 9.95 ? elector_format_count ((guint64) llround (value)) : g_strdup_printf ("%.2g", value);
}

static char *
format_span (ElectorTime time)
{
  return time >= 2 * MINUTE ? g_strdup_printf (_ ("%u minutes"), (guint) (time / MINUTE))
                            : elector_format_measured (time);
}

/* The Setup panel has no room for the words "at least". */
static char *
format_failover (ElectorTime time, gboolean is_bound)
{
  g_autofree char *text = elector_format_measured (time);

  return g_strconcat (is_bound ? "≥ " : "", text, NULL);
}

/* The median alone would make a failover look good that has two leaders, or that some runs never finish. */
static void
describe_failover (const ElectorTradeOff *self, ElectorFigureText *text)
{
  const ElectorForecastRow *row = &self->forecast->rows[0];
  g_autofree char *limit = elector_format_measured (self->forecast->limit);
  g_autofree char *method = g_strdup_printf (
      _ ("The median time without a leader after the leader’s host is lost. Runs: %u."), self->forecast->n_runs);

  text->method = g_strjoin (" ", method, row->reason != NULL ? row->reason : row->limit, NULL);
  text->value = self->failover != ELECTOR_NEVER                ? format_failover (self->failover, row->may_be_longer)
                : row->n_unrecovered == 0 || row->n_errors > 0 ? g_strdup (_ ("unknown"))
                : row->outcome == ELECTOR_FORECAST_DOWN && row->n_unrecovered == self->forecast->n_runs
                    ? g_strdup (C_ ("failover", "never"))
                    : g_strconcat ("> ", limit, NULL);
  if (row->n_errors > 0)
    {
      text->note = g_strdup (_ ("the program fails"));
      text->invitation = _ ("Click to watch a run in which the program fails.");
    }
  else if (self->has_two_leaders)
    {
      text->note = g_strdup_printf (_ ("two leaders in %u of %u runs"), row->n_split, self->forecast->n_runs);
      text->invitation = _ ("Click to watch a run with two leaders.");
    }
  else if (row->n_unrecovered > 0)
    {
      text->note = g_strdup_printf (_ ("%u of %u runs end leaderless"), row->n_unrecovered, self->forecast->n_runs);
      text->invitation = _ ("Click to watch a run that ends without a leader.");
    }
  else if (row->outcome != ELECTOR_FORECAST_RECOVERS || self->calm.n_unagreed > 0)
    text->note = g_strdup (_ ("may not last"));
  text->is_bad = text->note != NULL;
}

/* Rates are per hour below one a minute. */
static char *
format_rate (double rate, gboolean is_hourly)
{
  g_autofree char *number = format_number (is_hourly ? rate * 60 : rate);

  return g_strdup_printf (is_hourly ? _ ("%s an hour") : _ ("%s a minute"), number);
}

static void
describe_elections (const ElectorTradeOff *self, ElectorFigureText *text)
{
  double rate = elector_trade_off_get_rate (self);
  double unit = rate >= 1 ? MINUTE : ELECTOR_HOUR;
  g_autofree char *changes = format_number ((double) self->calm.changes * unit / (double) self->calm.time);
  g_autofree char *span = format_span (self->calm.time);

  text->is_bad = rate > 0;
  text->value = rate == 0 ? g_strdup (C_ ("continued by “needless elections”", "no")) : format_rate (rate, rate < 1);
  if (rate == 0)
    /* Translators: continues "no needless elections", with a duration */
    text->note = g_strdup_printf (C_ ("elections", "in %s"), span);
  else if (counts_elections (self))
    /* Translators: so many of the needless elections */
    text->note = g_strdup_printf (_ ("%s changed the leader"), changes);
}

ElectorFigureText
elector_trade_off_describe (const ElectorTradeOff *self, ElectorFigureKind kind)
{
  const char *titles[] = { _ ("failover"), counts_elections (self) ? _ ("needless elections") : _ ("leader changes"),
                           _ ("messages/s") };
  ElectorFigureText text = { titles[kind], .invitation = _ ("Click to watch such a run.") };

  if (self == NULL)
    return text;
  if (kind == ELECTOR_FIGURE_FAILOVER && self->forecast != NULL)
    describe_failover (self, &text);
  else if (kind == ELECTOR_FIGURE_FAILOVER && self->lacks_leader)
    /* Translators: no leader lasts */
    text = (ElectorFigureText) {
      text.title,     g_strdup (_ ("no leader")), g_strdup (_ ("none lasts")), g_strdup (self->problem), TRUE,
      text.invitation
    };
  else if (kind == ELECTOR_FIGURE_FAILOVER || self->calm.time == 0)
    {
      text.is_bad = is_leaderless (self) && kind != ELECTOR_FIGURE_MESSAGES;
      text.value = g_strdup (text.is_bad ? _ ("no leader") : NO_VALUE);
      text.note = g_strdup (text.is_bad ? _ ("the nodes do not agree") : is_leaderless (self) ? NULL : _ ("unknown"));
      text.method = g_strdup (is_leaderless (self)    ? _ ("The nodes agreed on no leader, although none crashed.")
                              : self->problem != NULL ? self->problem
                                                      : _ ("These settings cause too many events to measure."));
    }
  else
    {
      g_autofree char *span = format_span (self->calm.time);

      text.method = g_strdup_printf (_ ("Counted for %s after the first election, in runs without a crash."), span);
      if (kind == ELECTOR_FIGURE_ELECTIONS)
        describe_elections (self, &text);
      else
        text.value = format_number ((double) self->calm.messages * ELECTOR_SEC / (double) self->calm.time);
    }
  return text;
}

/* A short failover was no better if it had two leaders, so its warning is repeated. */
char *
elector_trade_off_describe_past (const ElectorTradeOff *self, const ElectorTradeOff *present, ElectorFigureKind kind)
{
  g_auto (ElectorFigureText) text = elector_trade_off_describe (self, kind);
  double rate = elector_trade_off_get_rate (self);
  double present_rate = elector_trade_off_get_rate (present);
  g_autofree char *value = NULL;

  if (kind == ELECTOR_FIGURE_ELECTIONS && self->calm.time > 0 && rate == 0)
    return g_strdup (C_ ("elections", "was none"));
  if (kind == ELECTOR_FIGURE_FAILOVER && self->has_two_leaders)
    return g_strdup_printf (_ ("was %s, with two leaders"), text.value);
  if (kind == ELECTOR_FIGURE_ELECTIONS && self->calm.time > 0 && present_rate > 0)
    value = format_rate (rate, present_rate < 1);
  else
    value = g_strdup (g_str_equal (text.value, NO_VALUE) ? _ ("unknown") : text.value);
  /* Translators: the value of a figure before the last change */
  return g_strdup_printf (_ ("was %s"), value);
}

void
elector_figure_text_clear (ElectorFigureText *self)
{
  g_free (self->value);
  g_free (self->note);
  g_free (self->method);
}
