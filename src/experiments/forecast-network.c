/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What a forecast says about its network, and about a leader that keeps changing. */

#include "base/units.h"
#include "experiments/forecast-run.h"

#include <glib/gi18n-lib.h>
#include <math.h>

/* Two significant digits, because the runs support no more. */
static char *
format_rate (double per_hour)
{
  double unit = per_hour >= 100 ? pow (10, floor (log10 (per_hour)) - 1) : 1;

  return per_hour < 0.995 ? elector_localize_decimals (g_strdup_printf ("%.1g", per_hour))
                          : elector_format_count ((guint64) (round (per_hour / unit) * unit));
}

char *
elector_forecast_format_stability (const ElectorForecastRow *row)
{
  const ElectorForecastStability *stability = &row->stability;
  g_autofree char *rate = format_rate (stability->changes_per_hour);
  g_autofree char *share = elector_forecast_format_percent (100 * stability->leaderless_share);
  g_autofree char *watched = elector_format_duration (stability->watched);
  GString *text = g_string_new (NULL);

  if (stability->changes_per_hour > 0)
    g_string_printf (text, _ ("Leader changes per hour: about %s."), rate);
  else if (stability->leaderless_share == 0) /* Translators: a duration, and a number of runs */
    g_string_printf (text, _ ("The cluster was watched for %s in each of %u runs."), watched, stability->n_runs);
  if (stability->leaderless_share > 0) /* Translators: a percentage */
    elector_forecast_append (text, " ", g_strdup_printf (_ ("There is no leader for %s of the time."), share));
  if (stability->changes_per_hour + stability->leaderless_share > 0)
    elector_forecast_append (text, " ", g_strdup_printf (_ ("Runs measured for this: %u."), stability->n_runs));
  return g_string_free (text, FALSE);
}

/* The first row answers the user's own question, if there is one: the given faults, or packet loss alone. */
static void
append_stability (const ElectorForecast *self, GString *text)
{
  const ElectorForecastRow *first = &self->rows[0];
  gboolean is_asked = first->kind == ELECTOR_LOSS_ASKED;
  gboolean is_unstable = first->stability.is_unstable;

  /* The figures of stability leave out the election that a cut forces. */
  gboolean cuts_off_leader = self->has_total_loss && self->asked.n_deposed > 0;

  if (is_asked && is_unstable)
    g_string_append (text, _ ("It is unstable with the given faults."));
  else if (first->kind == ELECTOR_LOSS_NONE && is_unstable)
    g_string_append (text, _ ("It is unstable even if no member fails."));
  else if (self->has_packet_loss && first->outcome == ELECTOR_FORECAST_UNKNOWN)
    g_string_append (text, _ ("With this packet loss, it is unknown whether it keeps a leader."));
  else if (first->is_time_unknown)
    return;
  else if (cuts_off_leader && first->outcome <= ELECTOR_FORECAST_RECOVERS)
    g_string_append (text, _ ("The given faults can depose the leader, and the cluster then recovers."));
  else if (self->has_packet_loss && first->outcome <= ELECTOR_FORECAST_RECOVERS)
    g_string_append (text, first->stability.changes_per_hour + first->stability.leaderless_share > 0
                               ? _ ("This packet loss deposes the leader now and then.")
                               : _ ("This packet loss deposed no leader."));
  if (text->len > 0 && first->stability.n_runs > 0)
    elector_forecast_append (text, " ", elector_forecast_format_stability (first));
}

char *
elector_forecast_format_opening (const ElectorForecast *self)
{
  GString *text = g_string_new (NULL);

  if (self->n_rows > 0)
    append_stability (self, text);
  if (self->has_packet_loss)
    elector_forecast_append (
        text, " ",
        g_strdup (_ ("Figures for packet loss are rough. Writes stall before elections begin, so clients notice more "
                     "than these outages.")));
  if (self->has_message_loss && elector_scenario_get_product (self->scenario) != NULL)
    elector_forecast_append (
        text, " ",
        g_strdup (_ ("“loss” is not packet loss: it drops single messages, which is far milder than what TCP does. For "
                     "a real network, use “packet-loss”.")));
  return g_string_free (text, text->len == 0);
}

char *
elector_forecast_format_latency (const ElectorForecast *self)
{
  const ElectorConfig *config = elector_scenario_get_config (self->scenario);

  if (self->distances != NULL)
    return elector_distances_describe (self->distances, config, elector_forecast_name_quorum (self));
  return elector_config_count_sites (config) > 1 ? g_strdup (_ ("The sites are assumed to be close to each other."))
                                                 : NULL;
}
