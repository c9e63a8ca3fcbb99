/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "core/parameter.h"
#include "core/safety.h"
#include "outlook/needs.h"
#include "outlook/remedy.h"
#include "script/script.h"

#include <glib/gi18n-lib.h>

/* Longer timeouts are offered only if three quarters of them work too, so that the advice has a margin. */
#define MARGIN_QUARTERS 3

#define MAX_FIRST_FACTOR 1000

#define MAX_READ_REPLAYS 4

typedef struct Search
{
  gboolean (*succeeds_with) (const struct Search *self, const ElectorConfig *config); /* tests other options */
  const ElectorOutlookRequest *request;
  const ElectorOutlookMeasurement *measurement;
  ElectorAllowance *allowance;
  guint n_faults; /* up to the request's place */
  ElectorCureGoal goal;
  ElectorOutlookSettings found;
} Search;

void
elector_outlook_request_begin (const ElectorOutlookRequest *self, const ElectorConfig *config, ElectorWorld *world)
{
  elector_world_init (world, config, self->network, self->seed, NULL, NULL);
  elector_world_schedule (world, self->faults, self->n_faults);
  elector_world_boot (world);
}

/* A leader that is stuck might simply not be elected with other settings, and then they would cure nothing. */
static gboolean
meets_same_faults (const Search *self, const ElectorWorld *world)
{
  const ElectorTopology *topology = &self->measurement->topology;

  for (guint node = 1; node <= world->config.n_nodes && self->measurement->proof == ELECTOR_PROOF_REPEATS; node++)
    if (elector_status_leads (elector_topology_get_status (topology, node))
        && !elector_status_leads (&world->nodes[node - 1].status))
      return FALSE;
  return TRUE;
}

/* Repeats the run up to its last fault. The rest of the run is the first future that the measurement plays. */
static gboolean
works_with (const Search *self, const ElectorConfig *config)
{
  ElectorTime end = self->n_faults > 0 ? self->request->faults[self->n_faults - 1].time : 0;
  ElectorWorld world;
  gboolean works = FALSE;

  if (elector_allowance_is_spent (self->allowance))
    return FALSE;
  if (!elector_faults_are_plain (self->request->faults, self->n_faults))
    end = self->request->time;
  elector_outlook_request_begin (self->request, config, &world);
  while (elector_world_expects_faults (&world, self->n_faults, end)
         && elector_allowance_step (self->allowance, &world, end))
    ;
  works = world.first_node_error.kind != ELECTOR_RECORD_ERROR && meets_same_faults (self, &world)
          && elector_world_is_cured (&world, self->goal, self->allowance);
  elector_world_clear (&world);
  return works;
}

/* --- Options --- */

static gboolean
try_rules (Search *self, guint32 rules)
{
  ElectorConfig config = *self->request->config;

  config.rules = rules;
  if (!self->succeeds_with (self, &config))
    return FALSE;
  self->found.config = config;
  return TRUE;
}

/* The options of a user's program restrict what it may use, and belong to its task. */
static guint32
list_rules (const ElectorConfig *config, gboolean bugs)
{
  guint32 rules = 0;

  for (guint i = 0; i < config->protocol->n_rules && config->protocol->script == NULL; i++)
    rules |= (guint32) (elector_rule_is_bug (&config->protocol->rules[i]) == bugs) << i;
  return rules;
}

/* Turns off each of the suspects that is on, and then all of them. */
static gboolean
try_without (Search *self, guint32 suspects)
{
  guint32 rules = self->request->config->rules;

  suspects &= rules;
  for (guint32 rule = 1; rule != 0; rule <<= 1)
    if ((suspects & rule) != 0 && try_rules (self, rules & ~rule))
      return TRUE;
  return (suspects & (suspects - 1)) != 0 && try_rules (self, rules & ~suspects);
}

static guint32
list_risky_features (const ElectorConfig *config)
{
  return list_rules (config, FALSE) & elector_config_get_promise (config, ELECTOR_PROPERTY_WRITES)->given_up;
}

/* A feature that can lose writes is offered only to a cluster that is stuck because no node may lead, and only if it
 * lets one. */
static gboolean
try_risky_features (Search *self)
{
  ElectorTopology topology = *elector_outlook_measurement_get_settled (self->measurement);
  ElectorConfig config = *self->request->config;
  guint32 features = list_risky_features (&config);

  if (self->measurement->destination != ELECTOR_OUTLOOK_STUCK || elector_need_is_met (&topology))
    return FALSE;
  topology.config = &config;
  for (guint32 rule = 1; rule != 0; rule <<= 1)
    {
      config.rules = self->request->config->rules | rule;
      if ((features & rule) != 0 && elector_need_is_met (&topology) && try_rules (self, config.rules))
        return TRUE;
    }
  return FALSE;
}

/* Tries each other feature that is off, or each pair of them. */
static gboolean
try_features (Search *self, gboolean pairs)
{
  guint32 rules = self->request->config->rules;
  guint32 features = list_rules (self->request->config, FALSE) & ~list_risky_features (self->request->config) & ~rules;

  for (guint32 one = 1; one != 0; one <<= 1)
    for (guint32 other = one; other != 0 && (features & one) != 0; other <<= 1)
      if ((features & other) != 0 && (other != one) == pairs && try_rules (self, rules | one | other))
        return TRUE;
  return FALSE;
}

/* --- Timeouts --- */

/* Multiplies the timeouts for a leader, or all of them. Returns FALSE if there is none, or one gets too long. */
static gboolean
scale_timeouts (ElectorConfig *config, gboolean all, guint quarters)
{
  gboolean has_changed = FALSE;

  for (guint i = 0; i < config->protocol->n_parameters; i++)
    {
      ElectorTimeout timeout = elector_parameter_get_timeout (&config->protocol->parameters[i]);
      guint32 only_with = config->protocol->parameters[i].only_with;
      ElectorRange *range = &config->parameters[i];

      if (timeout == ELECTOR_TIMEOUT_NONE || (timeout != ELECTOR_TIMEOUT_LEADER && !all)
          || (only_with != 0 && (config->rules & only_with) == 0))
        continue;
      *range = (ElectorRange) { range->low * quarters / 4, range->high * quarters / 4 };
      if (range->high > ELECTOR_MAX_DURATION)
        return FALSE;
      has_changed = TRUE;
    }
  return has_changed;
}

static gboolean
try_factor (Search *self, gboolean all, guint factor)
{
  ElectorConfig config = *self->request->config;
  ElectorConfig margin = config;
  ElectorConfig fewer = config;

  scale_timeouts (&fewer, FALSE, 4 * factor);
  if (!scale_timeouts (&config, all, 4 * factor) || !scale_timeouts (&margin, all, MARGIN_QUARTERS * factor)
      || (all && memcmp (config.parameters, fewer.parameters, sizeof config.parameters) == 0)
      || !works_with (self, &margin) || !works_with (self, &config))
    return FALSE;
  self->found = (ElectorOutlookSettings) { .config = config, .factor = factor };
  return TRUE;
}

/* Makes a timeout random again, from its value to twice that. */
static gboolean
try_random_timeout (Search *self)
{
  ElectorConfig config = *self->request->config;
  int index = elector_config_find_fixed_timeout (&config);

  if (index < 0)
    return FALSE;
  config.parameters[index].high = MIN (2 * config.parameters[index].low, ELECTOR_MAX_DURATION);
  if (!works_with (self, &config))
    return FALSE;
  self->found.config = config;
  return TRUE;
}

static gboolean
follows_stalls (const ElectorOutlookMeasurement *measurement)
{
  const ElectorTriggerTally *triggers = measurement->triggers;

  return triggers[ELECTOR_TRIGGER_LEADER_STALL].n > 0 || triggers[ELECTOR_TRIGGER_JOINT_STALL].n > 0
         || triggers[ELECTOR_TRIGGER_OTHER_STALL].n > 0;
}

/* Doubles the timeouts three times. If changes follow stalls, it begins where the shortest timeout is one and a half
 * stalls: a shorter one might pass the trials by luck. */
static gboolean
try_timeouts (Search *self)
{
  ElectorTime shortest = elector_config_get_shortest_timeout (self->request->config);
  ElectorTime needed = follows_stalls (self->measurement) ? self->measurement->stalls.duration * 3 / 2 : 0;
  guint first = shortest > 0 ? (guint) CLAMP ((needed + shortest - 1) / shortest, 2, MAX_FIRST_FACTOR) : 2;

  for (guint factor = first; factor <= 4 * first; factor *= 2)
    if (try_factor (self, FALSE, factor) || try_factor (self, TRUE, factor))
      return TRUE;
  return FALSE;
}

/* --- The search --- */

/* Longer timeouts hide loss in the model, where a leader can stay without committing. They do not cure a real system,
 * which still cannot write: with 50 % packet loss and such timeouts, etcd acknowledged four writes in eight minutes.
 * The same holds for a leader that no longer checks its quorum. So neither is a remedy for packet loss or for a
 * product's loss, unless that loss is slight and something else may be the cause. */
static gboolean
would_only_hide_loss (const ElectorOutlookMeasurement *measurement, const ElectorOutlookRequest *request,
                      gboolean has_other_cause)
{
  guint loss = request->is_product ? measurement->links.loss : measurement->links.packet_loss;

  return loss > (has_other_cause ? ELECTOR_SLIGHT_LOSS : 0);
}

/* Whether the measurement points to messages that are lost or late, rather than to nodes that cannot reach each other.
 */
static gboolean
is_matter_of_timing (const ElectorOutlookMeasurement *measurement, const ElectorConfig *config)
{
  const ElectorTriggerTally *triggers = measurement->triggers;

  return elector_need_is_met (&measurement->topology) && measurement->is_random
         && 2 * triggers[ELECTOR_TRIGGER_CUT].n <= measurement->n_changes
         && (measurement->links.loss > 0 || measurement->links.delay.high > elector_config_get_delay_bound (config)
             || triggers[ELECTOR_TRIGGER_TIMEOUT].n > 0 || measurement->is_restless || follows_stalls (measurement));
}

static guint
count_past_faults (const ElectorOutlookRequest *request)
{
  guint n = 0;

  while (n < request->n_faults && request->faults[n].time <= request->time)
    n++;
  return n;
}

/* A timeout that is no longer random is the first suspect, and a bug the second. Next are priorities if nodes take
 * over, and features that can lose writes if the brain is split. Then comes the smallest change that addresses the
 * cause. Giving up another feature is the last resort, and no answer to a cluster that is stuck: the feature may be
 * what keeps it safe. */
ElectorOutlookSettings
elector_settings_find (const ElectorOutlookRequest *request, const ElectorOutlookMeasurement *measurement,
                       guint min_copies, ElectorAllowance *allowance)
{
  Search self = { works_with, request, measurement, allowance, count_past_faults (request) };
  const ElectorConfig *config = request->config;
  guint32 features = list_rules (config, FALSE);
  guint32 priorities =
      measurement->triggers[ELECTOR_TRIGGER_TAKEOVER].n > 1 ? features & elector_config_get_priority_rules (config) : 0;
  gboolean is_late =
      measurement->links.delay.high > elector_config_get_delay_bound (config) || follows_stalls (measurement);

  self.goal = (ElectorCureGoal) { measurement->overlap.nodes.n > 0 ? 0 : ELECTOR_NEVER, min_copies };
  if (!try_random_timeout (&self) && !try_without (&self, list_rules (config, TRUE)) && !try_without (&self, priorities)
      && !(measurement->destination == ELECTOR_OUTLOOK_SPLIT && try_without (&self, list_risky_features (config)))
      && !((measurement->proof == ELECTOR_PROOF_TOO_SLOW || is_matter_of_timing (measurement, config))
           && !would_only_hide_loss (measurement, request, is_late) && try_timeouts (&self))
      && !try_features (&self, FALSE) && !try_features (&self, TRUE) && !try_risky_features (&self)
      && (measurement->destination == ELECTOR_OUTLOOK_UNSTABLE || measurement->overlap.nodes.n > 0)
      && !would_only_hide_loss (measurement, request, TRUE))
    try_without (&self, features & ~priorities);
  return self.found;
}

/* --- Lost writes and wrong reads --- */

guint32
elector_settings_get_risky_rules (const ElectorOutlookSettings *self, const ElectorConfig *config)
{
  return self->config.rules & ~config->rules & list_risky_features (config);
}

static guint32
fold_safety (ElectorRecord *record, gpointer safety)
{
  elector_safety_fold (safety, record);
  return 0;
}

/* Repeats the run with a configuration, and lets it settle. Returns FALSE if the allowance does not suffice. The caller
 * clears safety. */
static gboolean
monitor_replay (const ElectorOutlookRequest *request, const ElectorConfig *config, ElectorAllowance *allowance,
                ElectorSafety *safety)
{
  ElectorTime settle_time = elector_config_get_settle_time (request->config);
  ElectorWorld world;

  elector_safety_init (safety, config);
  elector_world_init (&world, config, request->network, request->seed, fold_safety, safety);
  elector_world_schedule (&world, request->faults, count_past_faults (request));
  elector_world_boot (&world);
  while (elector_allowance_step (allowance, &world, request->time + elector_world_stretch (&world, settle_time)))
    elector_safety_check (safety);
  elector_world_clear (&world);
  return !elector_allowance_is_spent (allowance);
}

guint
elector_settings_count_lost_writes (const ElectorOutlookSettings *self, const ElectorOutlookRequest *request,
                                    GCancellable *cancellable)
{
  ElectorAllowance allowance = elector_allowance_make (request->config, cancellable);
  ElectorSafety safety;
  guint n = 0;

  if (elector_settings_get_risky_rules (self, request->config) == 0)
    return 0;
  if (monitor_replay (request, &self->config, &allowance, &safety))
    n = elector_safety_count_lost (&safety);
  elector_safety_clear (&safety);
  return n;
}

static gboolean
is_linearizable_with (const Search *self, const ElectorConfig *config)
{
  ElectorSafety safety;
  gboolean holds =
      monitor_replay (self->request, config, self->allowance, &safety) && !elector_safety_has_wrong_read (&safety);

  elector_safety_clear (&safety);
  return holds;
}

/* The suspects are the options with which the algorithm gives up the guarantee. */
ElectorOutlookSettings
elector_settings_find_for_reads (const ElectorOutlookRequest *request, guint64 n_events, GCancellable *cancellable)
{
  const ElectorConfig *config = request->config;
  ElectorAllowance allowance = elector_allowance_make (config, cancellable);
  Search self = { is_linearizable_with, request, .allowance = &allowance };
  guint32 options = list_rules (config, FALSE) | list_rules (config, TRUE);

  /* Each replay takes about as many events as the run has had, which the user has already waited for. */
  allowance.n_events += MAX_READ_REPLAYS * (gint64) n_events;
  self.found.is_for_reads =
      try_without (&self, options & elector_config_get_promise (config, ELECTOR_PROPERTY_LINEARIZABLE)->given_up);
  return self.found;
}

/* --- Words --- */

GStrv
elector_outlook_list_settings (const ElectorOutlook *self, const ElectorConfig *config)
{
  const ElectorConfig *other = &self->settings.config;
  const ElectorProtocol *protocol = other->protocol;
  GPtrArray *options = g_ptr_array_new ();

  for (guint i = 0; protocol != NULL && i < protocol->n_rules; i++)
    if (elector_config_has_rule (other, i) != elector_config_has_rule (config, i))
      g_ptr_array_add (options, g_strconcat (elector_config_has_rule (other, i) ? "--rule=" : "--no-rule=",
                                             protocol->rules[i].id, NULL));
  for (guint i = 0; protocol != NULL && i < protocol->n_parameters; i++)
    if (other->parameters[i].high != config->parameters[i].high)
      {
        g_autofree char *value = elector_parameter_format (&protocol->parameters[i], &other->parameters[i]);

        g_ptr_array_add (options, g_strconcat ("--set=", protocol->parameters[i].id, "=", value, NULL));
      }
  g_ptr_array_add (options, NULL);
  return (GStrv) g_ptr_array_free (options, FALSE);
}

/* Returns “Pre-vote” and “Check quorum”. */
static char *
format_rules (const ElectorProtocol *protocol, guint32 rules)
{
  char *list = NULL;

  for (guint i = 0; i < protocol->n_rules; i++)
    if ((rules >> i & 1) != 0)
      {
        g_autofree char *title = g_strdup_printf (_ ("“%s”"), elector_rule_get_title (&protocol->rules[i]));
        g_autofree char *earlier = list;

        list = earlier != NULL ? g_strdup_printf (C_ ("list", "%s and %s"), earlier, title) : g_steal_pointer (&title);
      }
  return list;
}

char *
elector_outlook_format_settings (const ElectorOutlook *self, const ElectorConfig *config, ElectorSettingsForm form)
{
  const ElectorConfig *other = &self->settings.config;
  gboolean is_command = form == ELECTOR_SETTINGS_COMMAND;
  gboolean is_done = form == ELECTOR_SETTINGS_DONE;
  g_autofree char *rules = NULL;

  if (other->protocol == NULL)
    return NULL;
  if (self->settings.factor != 0)
    return g_strdup_printf (is_command ? _ ("Replay with Timeouts %u Times as Long")
                            : is_done  ? _ ("Run replayed with timeouts %u times as long")
                                       : _ ("The same run works with timeouts %u times as long."),
                            self->settings.factor);
  if (other->rules == config->rules)
    return g_strdup (is_command ? _ ("Replay with a Random Timeout")
                     : is_done  ? _ ("Run replayed with a random timeout")
                                : _ ("The same run works with a random timeout."));
  rules = format_rules (other->protocol, other->rules ^ config->rules);
  if (elector_settings_get_risky_rules (&self->settings, config) != 0)
    /* Translators: the name of an option, like “Unclean election” */
    return g_strdup_printf (is_command ? _ ("Replay with %s (Can Lose Writes)")
                            : is_done  ? _ ("Run replayed with %s, which can lose writes")
                                       : _ ("The same run works with %s, which can lose acknowledged writes."),
                            rules);
  if ((other->rules & ~config->rules) != 0)
    /* Translators: the names of options, like “Pre-vote” */
    return g_strdup_printf (is_command ? _ ("Replay with %s")
                            : is_done  ? _ ("Run replayed with %s")
                                       : _ ("The same run works with %s."),
                            rules);
  if (self->settings.is_for_reads && form == ELECTOR_SETTINGS_SENTENCE)
    /* Translators: the names of options, like “Local reads” */
    return g_strdup_printf (_ ("The same run is linearizable without %s."), rules);
  /* Translators: the names of bugs or options, like “Vote not persisted” */
  return g_strdup_printf (is_command ? _ ("Replay Without %s")
                          : is_done  ? _ ("Run replayed without %s")
                                     : _ ("The same run works without %s."),
                          rules);
}
