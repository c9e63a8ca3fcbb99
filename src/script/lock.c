/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What a program that is based on the lease states about itself; docs/testing-a-lock.md. Each statement is a parameter,
 * or else a member of "lock" in the hello reply.
 *
 * A run ignores a value that is no valid declaration, and a search refuses it. A constant that the program reads may
 * mean something else than Elector assumes, so it can loosen a demand, but never tighten one. */

#include "script/lock.h"

#include "base/units.h"
#include "core/lease.h"
#include "core/parameter.h"
#include "script/reply.h"
#include "script/script-private.h"
#include "script/wire.h"

#include <glib/gi18n-lib.h>

typedef enum
{
  USE_NONE,
  USE_DECLARED,
  USE_READ,
  USE_INVALID,
} Use;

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
is_declaration (const ElectorParameter *parameter)
{
  ElectorTime value = parameter->standard.low;

  if (g_str_equal (parameter->id, "stores"))
    return !parameter->is_range && value % ELECTOR_PER_MILLION == 0 && is_store_count (value / ELECTOR_PER_MILLION);
  if (g_str_equal (parameter->id, "failover-time") || g_str_equal (parameter->id, "handover-time"))
    return !parameter->is_range && value >= ELECTOR_MSEC;
  return TRUE;
}

/* The Python host says which constants are the program's own. A command gets all its parameters, so they are its own
 * unless its hello declares something in "lock". */
static Use
find_use (const ElectorScript *self, const char *id)
{
  json_t *lock = elector_wire_get (self->description.root, "lock");
  const char *own = json_string_value (get_named (elector_wire_get (lock, "own"), id));
  const ElectorParameter *parameter = get_parameter (self, id);
  gboolean declares = json_object_size (lock) > (elector_wire_get (lock, "observed_stores") != NULL ? 1U : 0U);

  if (g_strcmp0 (own, "invalid") == 0 || (parameter != NULL && !is_declaration (parameter)))
    return USE_INVALID;
  if (parameter == NULL && get_named (lock, id) == NULL)
    return USE_NONE;
  return own == NULL && declares ? USE_DECLARED : USE_READ;
}

/* The parameters that are the program's own keep their kind and their range. */
static void
restrict_parameters (ElectorScript *self)
{
  static const char *const limits[] = { "failover-time", "handover-time" };
  ElectorParameter *stores = get_parameter (self, "stores");

  for (gsize i = 0; i < G_N_ELEMENTS (limits); i++)
    {
      ElectorParameter *limit = get_parameter (self, limits[i]);

      if (limit != NULL && find_use (self, limits[i]) == USE_DECLARED)
        {
          limit->is_number = FALSE;
          limit->minimum = ELECTOR_MSEC;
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
  self->lock.declares_stores = find_use (self, "stores") == USE_DECLARED;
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

/* Returns the value of a time limit, or 0. One that the program reads counts only if it is longer than the limit that
 * applies without it. */
static ElectorTime
get_limit (const ElectorConfig *config, const char *id, ElectorTime otherwise)
{
  Use use = find_use (config->protocol->script, id);
  ElectorRange limit = { 0 };

  if (use == USE_DECLARED || use == USE_READ)
    elector_script_find_time (config, id, &limit);
  return use == USE_DECLARED || limit.high > otherwise ? limit.high : 0;
}

/* Without FAILOVER_TIME, it is that of the built-in lease with the program's times. A time that the program computes
 * and reads counts only where it exceeds the lease's default. */
ElectorTime
elector_script_get_failover_time (const ElectorConfig *config)
{
  const ElectorScript *script = config->protocol->script;
  ElectorConfig base = config->protocol->get_base_config (config);
  ElectorTime standard;
  ElectorTime stated;

  for (guint i = 0; i < base.protocol->n_parameters && config->time_unit == 0; i++)
    {
      const char *id = base.protocol->parameters[i].id;

      if (get_parameter (script, id) == NULL && find_use (script, id) == USE_READ)
        base.parameters[i].high = MAX (base.parameters[i].high, script->base.parameters[i].high);
    }
  standard = elector_config_get_settle_time (&base);
  stated = get_limit (config, "failover-time", standard);
  return stated > 0 ? stated : standard;
}

/* A parameter that the program reads gives the number of stores if a trial run has shown as many as its default. */
static int
count_stores (const ElectorConfig *config)
{
  const ElectorLease *known = &config->protocol->script->lock;
  int index = elector_protocol_find_parameter (config->protocol, "stores");
  ElectorTime count;

  if (index < 0)
    return known->stores;
  count = MIN (config->parameters[index].low / ELECTOR_PER_MILLION, ELECTOR_MAX_NODES);
  if (known->declares_stores)
    return (int) count;
  if (config->protocol->parameters[index].standard.low != (ElectorTime) ABS (known->stores) * ELECTOR_PER_MILLION)
    return known->stores;
  return known->stores > 0 ? (int) count : known->stores < 0 ? (int) -count : 0;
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
  lease->handover_time = find_use (script, "handover-time") != USE_NONE
                             ? get_limit (config, "handover-time", elector_script_get_failover_time (config))
                             : 0;
  lease->stores = count_stores (config);
  lease->declares_stores = script->lock.declares_stores;
  lease->needs_timely_answers = script->lock.needs_timely_answers;
}

/* What is said of a constant that is invalid, and of one that the program reads. */
static const struct
{
  const char *id;
  const char *constant;
  const char *invalid;
  const char *read;
} constants[] = {
  { "stores", "STORES", N_ ("STORES must be a number of stores, like 3 or -1; rename a constant with another meaning"),
    N_ ("STORES counts as the program’s own constant, because the program reads it. To declare the stores, let the "
        "code use another name.") },
  { "failover-time", "FAILOVER_TIME",
    N_ ("FAILOVER_TIME must be a number of seconds from 0.001 to 3600; rename a constant with another meaning"),
    N_ ("The program reads FAILOVER_TIME, so that constant can only extend the time allowed for a failover.") },
  { "handover-time", "HANDOVER_TIME",
    N_ ("HANDOVER_TIME must be a number of seconds from 0.001 to 3600; rename a constant with another meaning"),
    N_ ("The program reads HANDOVER_TIME, so that constant can only extend the time allowed for a handover.") },
  { "needs-timely-answers", "NEEDS_TIMELY_ANSWERS",
    N_ ("NEEDS_TIMELY_ANSWERS must be True or False; rename a constant with another meaning"), NULL },
};

const char *
elector_script_find_invalid_lock_constant (const ElectorScript *self, const char **constant)
{
  for (gsize i = 0; i < G_N_ELEMENTS (constants) && elector_protocol_is_lease (&self->protocol); i++)
    if (find_use (self, constants[i].id) == USE_INVALID)
      {
        *constant = constants[i].constant;
        return _ (constants[i].invalid);
      }
  return NULL;
}

char *
elector_script_format_lock_notes (const ElectorConfig *config)
{
  g_autoptr (GStrvBuilder) builder = g_strv_builder_new ();
  g_auto (GStrv) sentences = NULL;

  if (config->protocol->script == NULL || !elector_protocol_is_lease (config->protocol))
    return NULL;
  for (gsize i = 0; i < G_N_ELEMENTS (constants); i++)
    if (constants[i].read != NULL && find_use (config->protocol->script, constants[i].id) == USE_READ)
      g_strv_builder_add (builder, _ (constants[i].read));
  sentences = g_strv_builder_end (builder);
  return sentences[0] != NULL ? g_strjoinv (" ", sentences) : NULL;
}
