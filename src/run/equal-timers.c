/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "run/equal-timers.h"

#include "base/units.h"
#include "protocols/raft.h"
#include "protocols/ring.h"

#include <glib/gi18n-lib.h>

/* Finds the parameters of a protocol's failure detector. Returns FALSE if it has no heartbeats. */
static gboolean
find_parameters (const ElectorProtocol *protocol, int *heartbeat, int *timeout)
{
  *heartbeat = elector_protocol_find_parameter (protocol, "heartbeat");
  *timeout = elector_protocol_find_parameter (protocol, "leader-timeout");
  if (*timeout < 0)
    *timeout = elector_protocol_find_parameter (protocol, "election-timeout");
  return *heartbeat >= 0 && *timeout >= 0;
}

/* Whether an algorithm can take the equal timers. Any other keeps its own. */
gboolean
elector_equal_timers_fit (const ElectorProtocol *protocol)
{
  int heartbeat;
  int timeout;

  return find_parameters (protocol, &heartbeat, &timeout);
}

/* The ring multiplies its timeout parameter by the number of nodes. */
static ElectorTime
get_timeout_factor (const ElectorConfig *config)
{
  return config->protocol == &elector_ring ? config->n_nodes : 1;
}

/* Returns the timers of config, or Raft's defaults if its protocol has no heartbeats. */
ElectorEqualTimers
elector_equal_timers_read (const ElectorConfig *config)
{
  ElectorTime factor = get_timeout_factor (config);
  int heartbeat;
  int timeout;

  if (!find_parameters (config->protocol, &heartbeat, &timeout))
    return (ElectorEqualTimers) { elector_raft.parameters[RAFT_PARAMETER_HEARTBEAT].standard,
                                  elector_raft.parameters[RAFT_PARAMETER_ELECTION_TIMEOUT].standard };
  return (
      ElectorEqualTimers) { config->parameters[heartbeat],
                            { config->parameters[timeout].low * factor, config->parameters[timeout].high * factor } };
}

/* Sets the parameters of config to these timers, within their limits. Does nothing without heartbeats. */
void
elector_equal_timers_apply (const ElectorEqualTimers *self, ElectorConfig *config)
{
  ElectorTime factor = get_timeout_factor (config);
  ElectorTime minimum;
  int heartbeat;
  int timeout;

  if (!find_parameters (config->protocol, &heartbeat, &timeout))
    return;
  minimum = config->protocol->parameters[timeout].minimum;
  config->parameters[heartbeat] = self->heartbeat;
  config->parameters[timeout].low = CLAMP (self->timeout.low / factor, minimum, ELECTOR_MAX_DURATION);
  config->parameters[timeout].high = CLAMP (self->timeout.high / factor, minimum, ELECTOR_MAX_DURATION);
}

/* Returns a translated sentence. Free with g_free(). */
char *
elector_equal_timers_format (const ElectorEqualTimers *self)
{
  g_autofree char *heartbeat = elector_localize_decimals (elector_format_range (&self->heartbeat));
  g_autofree char *timeout = elector_localize_decimals (elector_format_range (&self->timeout));

  return g_strdup_printf (_ ("Equal timers: heartbeat %s, timeout %s."), heartbeat, timeout);
}

/* Returns other for a protocol. A protocol that other was not written for gets its timers, and otherwise defaults. */
ElectorScenario *
elector_scenario_new_with_equal_timers (ElectorScenario *other, const ElectorProtocol *protocol)
{
  const ElectorConfig *config = elector_scenario_get_config (other);
  ElectorEqualTimers timers = elector_equal_timers_read (config);
  ElectorScenarioParts parts;

  elector_scenario_parts_copy (&parts, other);
  elector_scenario_parts_set_protocol (&parts, protocol);
  if (protocol != config->protocol)
    elector_equal_timers_apply (&timers, &parts.config);
  return elector_scenario_new (&parts);
}
