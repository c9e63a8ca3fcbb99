/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What a program that is based on the lease states about itself; docs/testing-a-lock.md. Each statement is a parameter,
 * or else a member of "lock" in the hello reply.
 *
 * A run ignores a value that is no valid declaration, so that a saved run still plays. A search refuses that value. */

#include "script/lock.h"

#include "base/units.h"
#include "core/lease.h"
#include "core/parameter.h"
#include "script/reply.h"
#include "script/script-private.h"
#include "script/wire.h"

#include <glib/gi18n-lib.h>

static const char *const times[] = {
  "lease-duration", "renew-deadline", "retry-period", "failover-time", "handover-time",
};

/* Members are named like parameters, with underscores. */
static json_t *
get_named (json_t *object, const char *id)
{
  g_autofree char *name = g_strdelimit (g_strdup (id), "-", '_');

  return elector_wire_get (object, name);
}

static json_t *
get_member (const ElectorScript *self, const char *id)
{
  return get_named (elector_wire_get (self->description.root, "lock"), id);
}

static ElectorParameter *
get_parameter (const ElectorScript *self, const char *id)
{
  int index = elector_protocol_find_parameter (&self->protocol, id);

  return index >= 0 ? &g_array_index (self->description.parameters, ElectorParameter, index) : NULL;
}

static gboolean
is_store_count (json_int_t n)
{
  return n != 0 && n > -ELECTOR_MAX_NODES && n < ELECTOR_MAX_NODES;
}

static gboolean
is_limit (const char *id)
{
  return g_str_equal (id, "failover-time") || g_str_equal (id, "handover-time");
}

static gboolean
is_declaration (const ElectorParameter *parameter)
{
  ElectorTime value = parameter->standard.low;

  if (g_str_equal (parameter->id, "stores"))
    return !parameter->is_range && value % ELECTOR_PER_MILLION == 0 && is_store_count (value / ELECTOR_PER_MILLION);
  if (is_limit (parameter->id))
    return !parameter->is_range && value >= ELECTOR_MSEC;
  return TRUE;
}

/* The Python host checks the constants. It cannot check the parameters of a command. */
static gboolean
is_invalid (const ElectorScript *self, const char *id)
{
  const ElectorParameter *parameter = get_parameter (self, id);

  return get_named (get_member (self, "invalid"), id) != NULL || (parameter != NULL && !is_declaration (parameter));
}

static gboolean
is_declared (const ElectorScript *self, const char *id)
{
  gboolean is_stated = get_parameter (self, id) != NULL || get_member (self, id) != NULL;

  return is_stated && !is_invalid (self, id);
}

gboolean
elector_script_is_time_limit (const ElectorScript *self, const char *id)
{
  return is_limit (id) && is_declared (self, id);
}

/* A time limit is a duration even if its value is an integer that no timer uses. */
static void
restrict_parameters (ElectorScript *self)
{
  ElectorParameter *stores = get_parameter (self, "stores");

  for (guint i = 0; i < self->description.parameters->len; i++)
    {
      ElectorParameter *parameter = &g_array_index (self->description.parameters, ElectorParameter, i);

      if (elector_script_is_time_limit (self, parameter->id))
        {
          parameter->is_number = FALSE;
          parameter->minimum = ELECTOR_MSEC;
        }
    }
  if (stores != NULL && self->lock.declares_stores)
    stores->minimum = ELECTOR_PER_MILLION;
}

gboolean
elector_script_read_lock (ElectorScript *self, GError **error)
{
  json_t *lock = elector_wire_get (self->description.root, "lock");
  json_t *stores = get_member (self, "stores");
  json_int_t count;

  if (lock != NULL && !json_is_object (lock))
    return elector_wire_refuse ("lock", _ ("an object"), error);
  if (stores != NULL && !is_store_count (json_integer_value (stores)))
    return elector_wire_refuse (
        "stores", _ ("the number of stores: 3 for the three lowest ids, or -1 for the highest id"), error);
  for (gsize i = 0; i < G_N_ELEMENTS (times); i++)
    {
      g_autofree char *name = g_strdelimit (g_strdup (times[i]), "-", '_');
      json_t *member = elector_wire_get (lock, name);
      ElectorRange range;

      if (member != NULL && (!elector_reply_read_duration (member, name, &range, NULL) || range.low < ELECTOR_MSEC))
        return elector_wire_refuse (name, _ ("a number of seconds from 0.001 to 3600"), error);
    }
  self->lock.declares_stores = is_declared (self, "stores");
  count = json_integer_value (self->lock.declares_stores ? stores : get_member (self, "observed-stores"));
  self->lock.stores = is_store_count (count) ? (int) count : 0;
  restrict_parameters (self);
  return elector_wire_get_boolean (lock, "needs_timely_answers", &self->lock.needs_timely_answers, error);
}

/* Python has computed a member from the defaults of the parameters. Returns whether one of those has changed, and by
 * which factor any has grown at most. */
static gboolean
is_outdated (const ElectorConfig *config, double *growth)
{
  gboolean has_changed = FALSE;

  *growth = 1;
  for (guint i = 0; i < config->protocol->n_parameters && config->protocol->source != NULL; i++)
    {
      const ElectorParameter *parameter = &config->protocol->parameters[i];

      has_changed |= !elector_parameter_is_default (parameter, &config->parameters[i]);
      if (parameter->standard.high > 0)
        *growth = MAX (*growth, (double) config->parameters[i].high / (double) parameter->standard.high);
    }
  return has_changed;
}

gboolean
elector_script_find_time (const ElectorConfig *config, const char *id, ElectorRange *time)
{
  int own = elector_protocol_find_parameter (config->protocol, id);
  json_t *member = own < 0 && config->time_unit == 0 ? get_member (config->protocol->script, id) : NULL;
  double growth = 1;

  if (own >= 0)
    *time = config->parameters[own];
  if (member == NULL || !elector_reply_read_duration (member, id, time, NULL))
    return own >= 0;
  if (!is_outdated (config, &growth))
    return TRUE;
  time->high = (ElectorTime) MIN ((double) time->high * growth, ELECTOR_MAX_DURATION);
  return FALSE;
}

/* Returns the value of a time limit, or 0 if the program declares none. */
static ElectorTime
get_limit (const ElectorConfig *config, const char *id)
{
  ElectorRange limit = { 0 };

  if (is_declared (config->protocol->script, id))
    elector_script_find_time (config, id, &limit);
  return limit.high;
}

/* Without FAILOVER_TIME, it is that of the built-in lease with the program's times. */
ElectorTime
elector_script_get_failover_time (const ElectorConfig *config)
{
  ElectorConfig base = config->protocol->get_base_config (config);
  ElectorTime stated = get_limit (config, "failover-time");

  return stated > 0 ? stated : elector_config_get_settle_time (&base);
}

static int
count_stores (const ElectorConfig *config)
{
  const ElectorLease *known = &config->protocol->script->lock;
  int index = elector_protocol_find_parameter (config->protocol, "stores");

  if (index < 0 || !known->declares_stores)
    return known->stores;
  return (int) MIN (config->parameters[index].low / ELECTOR_PER_MILLION, ELECTOR_MAX_NODES);
}

void
elector_script_describe_lease (const ElectorConfig *config, ElectorLease *lease)
{
  const ElectorScript *script = config->protocol->script;
  ElectorConfig base = config->protocol->get_base_config (config);
  ElectorRange duration = { 0 };
  ElectorRange deadline = { 0 };
  ElectorRange retry = { 0 };

  if (elector_script_find_time (config, "lease-duration", &duration)
      && elector_script_find_time (config, "renew-deadline", &deadline)
      && elector_script_find_time (config, "retry-period", &retry))
    elector_lease_set_timing (lease, duration.low, deadline.low, retry.low);
  if (base.protocol->describe_lease != NULL)
    base.protocol->describe_lease (&base, lease);
  lease->handover_time = get_limit (config, "handover-time");
  lease->stores = count_stores (config);
  lease->declares_stores = script->lock.declares_stores;
  lease->needs_timely_answers = script->lock.needs_timely_answers;
}

/* The constants whose invalid value a search refuses. */
static const struct
{
  const char *id;
  const char *constant;
  const char *invalid;
} constants[] = {
  { "stores", "STORES",
    N_ ("STORES must be a number of stores, like 3 or -1; rename a constant with another meaning") },
  { "failover-time", "FAILOVER_TIME",
    N_ ("FAILOVER_TIME must be a number of seconds from 0.001 to 3600; rename a constant with another meaning") },
  { "handover-time", "HANDOVER_TIME",
    N_ ("HANDOVER_TIME must be a number of seconds from 0.001 to 3600; rename a constant with another meaning") },
  { "needs-timely-answers", "NEEDS_TIMELY_ANSWERS",
    N_ ("NEEDS_TIMELY_ANSWERS must be True or False; rename a constant with another meaning") },
};

const char *
elector_script_find_invalid_lock_constant (const ElectorScript *self, const char **constant)
{
  for (gsize i = 0; i < G_N_ELEMENTS (constants) && elector_protocol_is_lease (&self->protocol); i++)
    if (is_invalid (self, constants[i].id))
      {
        *constant = constants[i].constant;
        return _ (constants[i].invalid);
      }
  return NULL;
}
