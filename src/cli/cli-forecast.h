/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The answer of "forecast" and of "experiment --preset": a forecast for each setting of an experiment, beside one for
 * the defaults. */

#pragma once

#include "cli/cli.h"
#include "experiments/deployment/deployment.h"

typedef struct
{
  const ElectorExperiment *experiment;
  char **faults; /* without a time; or NULL */
  ElectorTime until;
  guint n_jobs;
  ElectorCliFormat format;
  gboolean is_experiment; /* That command also prints the failover, and its CSV has one line for each setting. */
  const ElectorCliScenario *options;
  const char *members; /* the value of --members, or NULL */
  char **rtt;          /* the values of --rtt, or NULL */
  gboolean has_runs;   /* --runs was given */
  gboolean is_verbose; /* The text includes the method. */

  /* The answer. */
  GPtrArray *recipes;   /* the scenario that each forecast reports */
  GPtrArray *forecasts; /* one for each setting, and then perhaps that of the defaults */
  const char *fault;    /* all faults in one text, or NULL */
} ElectorCliForecast;

gboolean elector_cli_forecast_answer (ElectorCliForecast self, GError **error);
void elector_cli_forecast_print_text (const ElectorCliForecast *self);

/* Applies --members, or the product's limit on voters (cli-forecast-members.c). Returns the scenario to simulate.
 * If neither applies, the deployment gets no preset. */
ElectorScenario *elector_cli_forecast_deploy (const ElectorCliForecast *self, ElectorScenario *scenario,
                                              ElectorDeployment *deployment, GError **error);

/* Replaces the name of a preset if the members have roles that it leaves to another: with brokers, "kafka" means
 * "kafka-partition". *name and members may be NULL. */
void elector_cli_forecast_choose_preset (char **name, const char *members);

/* Warns of members that the product refuses. */
void elector_cli_forecast_warn_of_members (ElectorScenario *scenario, const ElectorDeployment *deployment);

void elector_cli_print_resolved (const ElectorExperiment *experiment);
void elector_cli_print_preset_limits (const ElectorSystemPreset *preset, guint n_limits);
