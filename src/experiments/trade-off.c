/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "experiments/trade-off.h"

#include "base/error.h"
#include "base/text-template.h"
#include "base/units.h"

#include <glib/gi18n-lib.h>
#include <math.h>

#define MINUTE (60 * ELECTOR_SEC)
#define CRASHES 100
#define CALM_RUNS 10

/* The budget of the runs with a crash, and again of those without. A program's step is far slower. */
#define EVENTS 300000
#define PROGRAM_EVENTS 20000

/* A run without a crash lasts a minute, or six if the default timeout is longer than this. */
#define LONG_TIMEOUT (5 * ELECTOR_SEC)

/* --- Measuring --- */

ElectorTradeOff *
elector_trade_off_new (ElectorScenario *scenario, GCancellable *cancellable)
{
  ElectorTradeOff *self = g_new0 (ElectorTradeOff, 1);
  guint budget = elector_scenario_get_config (scenario)->protocol->script != NULL ? PROGRAM_EVENTS : EVENTS;
  ElectorForecastPlan plan = { scenario, CRASHES, .skips_pauses = TRUE, .only_crash = TRUE, .max_events = budget };
  g_autoptr (GError) error = NULL;
  ElectorTime span = MINUTE;
  ElectorTunable timeout;

  self->scenario = g_object_ref (scenario);
  if (elector_tunables_find_timeout (scenario, &timeout))
    {
      self->timeout = elector_tunable_get (&timeout, scenario).low;
      span = timeout.declared.standard.low > LONG_TIMEOUT ? 6 * MINUTE : MINUTE;
    }
  for (guint i = 0; i < CALM_RUNS && self->calm.n_events < budget && error == NULL; i++)
    elector_calm_runs_add (&self->calm, scenario, span, budget, cancellable, &error);
  if (error != NULL)
    self->calm = (ElectorCalmRuns) { 0 };
  else
    self->forecast = elector_forecast_new (&plan, cancellable, &error);
  self->problem = error != NULL ? elector_text_capitalize (error->message) : NULL;
  self->lacks_leader =
      self->calm.n_runs > 0 && g_error_matches (error, ELECTOR_ERROR, ELECTOR_ERROR_RANGE)
      && elector_config_get_leader_timeout (elector_scenario_get_config (scenario)) <= ELECTOR_FORECAST_TIMEOUT_MAX;
  self->failover = self->forecast != NULL ? self->forecast->rows[0].p50 : ELECTOR_NEVER;
  self->has_two_leaders = self->forecast != NULL && self->forecast->rows[0].n_split > 0;
  return self;
}

void
elector_trade_off_free (ElectorTradeOff *self)
{
  g_object_unref (self->scenario);
  g_clear_pointer (&self->forecast, elector_forecast_unref);
  g_free (self->problem);
  g_free (self);
}

GPtrArray *
elector_trade_off_list_points (ElectorScenario *scenario)
{
  GPtrArray *points = g_ptr_array_new_with_free_func (g_object_unref);
  guint n_points = elector_scenario_get_config (scenario)->protocol->script != NULL ? 7 : 13;
  g_autoptr (GArray) steps = NULL;
  ElectorTunable timeout;

  if (!elector_tunables_find_timeout (scenario, &timeout))
    return points;
  steps = elector_tunable_list_steps (&timeout, FALSE);
  for (guint i = 0; i < n_points; i++)
    {
      g_autofree char *text =
          elector_tunable_format (&timeout, g_array_index (steps, ElectorTime, i * (steps->len - 1) / (n_points - 1)));
      g_auto (ElectorScenarioParts) parts = { 0 };

      elector_scenario_parts_copy (&parts, scenario);
      if (elector_tunable_set (&timeout, &parts, FALSE, text, NULL))
        g_ptr_array_add (points, elector_scenario_new (&parts));
    }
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
  ElectorScenarioParts parts;

  if (kind == ELECTOR_FIGURE_FAILOVER && self->forecast != NULL)
    {
      *start = elector_scenario_get_start (self->forecast->rows[0].example);
      return g_object_ref (self->forecast->rows[0].example);
    }
  if (kind == ELECTOR_FIGURE_MESSAGES || elector_trade_off_get_rate (self) == 0
      || (kind == ELECTOR_FIGURE_FAILOVER && !is_leaderless (self)))
    return NULL;
  *start = MAX (self->calm.first_time - elector_config_get_leader_timeout (config) / 2, 0);
  elector_scenario_parts_copy (&parts, self->scenario);
  parts.seed += self->calm.first_run;
  g_free (parts.title);
  parts.title = g_strdup_printf ("%s: %s", _ (config->protocol->name), _ ("a run without a crash"));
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

/* The median alone would make a failover look good that has two leaders, or that some runs never finish. */
static void
describe_failover (const ElectorTradeOff *self, ElectorFigureText *text)
{
  const ElectorForecastRow *row = &self->forecast->rows[0];
  g_autofree char *limit = elector_format_measured (self->forecast->limit);
  g_autofree char *method =
      g_strdup_printf (_ ("The median outage after a crash of the leader. Runs: %u."), self->forecast->n_runs);

  text->method = g_strjoin (" ", method, row->reason != NULL ? row->reason : row->limit, NULL);
  text->value = self->failover != ELECTOR_NEVER ? elector_format_measured (self->failover)
                : row->n_unrecovered == 0       ? g_strdup (_ ("unknown"))
                : row->outcome == ELECTOR_FORECAST_DOWN && row->n_unrecovered == self->forecast->n_runs
                    ? g_strdup (C_ ("failover", "never"))
                    : g_strconcat ("> ", limit, NULL);
  if (self->has_two_leaders)
    text->note = g_strdup (_ ("with two leaders"));
  else if (row->n_unrecovered > 0)
    text->note = g_strdup_printf (_ ("%u of %u runs end leaderless"), row->n_unrecovered, self->forecast->n_runs);
  else if (row->outcome != ELECTOR_FORECAST_RECOVERS || self->calm.n_unagreed > 0)
    text->note = g_strdup (_ ("may not last"));
  text->is_bad = text->note != NULL;
}

static void
describe_elections (const ElectorTradeOff *self, ElectorFigureText *text)
{
  double rate = elector_trade_off_get_rate (self);
  double unit = rate >= 1 ? MINUTE : ELECTOR_HOUR;
  g_autofree char *number = format_number (rate * unit / MINUTE);
  g_autofree char *changes = format_number ((double) self->calm.changes * unit / (double) self->calm.time);
  g_autofree char *span = format_span (self->calm.time);

  text->is_bad = rate > 0;
  text->value = rate == 0   ? g_strdup (C_ ("elections", "none"))
                : rate >= 1 ? g_strdup_printf (_ ("%s a minute"), number)
                            : g_strdup_printf (_ ("%s an hour"), number);
  if (rate == 0)
    /* Translators: continues "none", with a duration */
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
  ElectorFigureText text = { titles[kind] };

  if (self == NULL)
    return text;
  if (kind == ELECTOR_FIGURE_FAILOVER && self->forecast != NULL)
    describe_failover (self, &text);
  else if (kind == ELECTOR_FIGURE_FAILOVER && self->lacks_leader)
    /* Translators: no leader lasts */
    text = (ElectorFigureText) { text.title, g_strdup (_ ("no leader")), g_strdup (_ ("none lasts")),
                                 g_strdup (self->problem), TRUE };
  else if (kind == ELECTOR_FIGURE_FAILOVER || self->calm.time == 0)
    {
      text.is_bad = is_leaderless (self) && kind != ELECTOR_FIGURE_MESSAGES;
      text.value = g_strdup (text.is_bad ? _ ("no leader") : "–");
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

void
elector_figure_text_clear (ElectorFigureText *self)
{
  g_free (self->value);
  g_free (self->note);
  g_free (self->method);
}
