/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "run/elector-scenario.h"

#include "base/error.h"
#include "base/spelling.h"
#include "base/units.h"
#include "run/scenario-names.h"

#include <glib/gi18n-lib.h>
#include <string.h>

struct _ElectorScenario
{
  GObject parent_instance;

  ElectorScenarioParts parts; /* faults sorted by time; title and description not translated */
};

G_DEFINE_FINAL_TYPE (ElectorScenario, elector_scenario, G_TYPE_OBJECT)

static void
elector_scenario_finalize (GObject *object)
{
  elector_scenario_parts_clear (&ELECTOR_SCENARIO (object)->parts);
  G_OBJECT_CLASS (elector_scenario_parent_class)->finalize (object);
}

static void
elector_scenario_class_init (ElectorScenarioClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = elector_scenario_finalize;
}

static void
elector_scenario_init (ElectorScenario *self)
{
}

/* --- Parts --- */

/* Standard values: no faults, no title, the standard seed, no end. */
void
elector_scenario_parts_init (ElectorScenarioParts *self, const ElectorProtocol *protocol, guint n_nodes)
{
  memset (self, 0, sizeof *self);
  elector_config_init (&self->config, protocol, n_nodes);
  elector_network_config_init (&self->network);
  self->seed = ELECTOR_STANDARD_SEED;
  self->until = ELECTOR_NEVER;
  self->faults = g_array_new (FALSE, TRUE, sizeof (ElectorFault));
}

/* Takes over everything from a scenario, to be changed. self is zero or was cleared. */
void
elector_scenario_parts_copy (ElectorScenarioParts *self, ElectorScenario *scenario)
{
  *self = scenario->parts;
  self->title = g_strdup (self->title);
  self->description = g_strdup (self->description);
  self->tag = g_strdup (self->tag);
  self->faults = g_array_copy (self->faults);
}

void
elector_scenario_parts_clear (ElectorScenarioParts *self)
{
  g_clear_pointer (&self->title, g_free);
  g_clear_pointer (&self->description, g_free);
  g_clear_pointer (&self->tag, g_free);
  g_clear_pointer (&self->faults, g_array_unref);
}

/* Sets the end, and forgets the faults that would come later. */
void
elector_scenario_parts_end (ElectorScenarioParts *self, ElectorTime until)
{
  self->until = until;
  for (guint i = self->faults->len; i > 0; i--)
    if (g_array_index (self->faults, ElectorFault, i - 1).time > until)
      g_array_remove_index (self->faults, i - 1);
}

/* Changes the number of nodes, 1 .. ELECTOR_MAX_NODES. Fails, and leaves parts half changed, when a fault names a
 * node that there is not any more. Errors: ELECTOR_ERROR. */
gboolean
elector_scenario_parts_set_n_nodes (ElectorScenarioParts *self, guint n_nodes, GError **error)
{
  guint old = self->config.n_nodes;

  self->config.n_nodes = n_nodes;
  for (guint i = 0; i < self->faults->len; i++)
    {
      ElectorFault *fault = &g_array_index (self->faults, ElectorFault, i);
      g_autofree char *text = elector_fault_format (fault, old);
      guint64 n_events = fault->n_events;

      if (!elector_fault_parse (fault, text, &self->config, error))
        return FALSE;
      fault->n_events = n_events;
    }
  return TRUE;
}

/* Changes the algorithm; another one than before gets its standard values. Faults that mean nothing to it are left
 * out. */
void
elector_scenario_parts_set_protocol (ElectorScenarioParts *self, const ElectorProtocol *protocol)
{
  if (self->config.protocol != protocol)
    elector_config_init (&self->config, protocol, self->config.n_nodes);
  for (guint i = self->faults->len; i > 0; i--)
    if (!elector_fault_is_known_to (&g_array_index (self->faults, ElectorFault, i - 1), protocol))
      g_array_remove_index (self->faults, i - 1);
}

static gboolean
set_parameter (ElectorScenarioParts *self, guint i, const char *value, GError **error)
{
  const ElectorParameter *parameter = &self->config.protocol->parameters[i];
  ElectorRange range;

  if (!elector_parse_range (value, &range, error))
    return FALSE;
  if (!parameter->is_range && range.low != range.high)
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _("%s is one duration, not a range"), parameter->id);
  if (range.low < parameter->minimum)
    {
      g_autofree char *minimum = elector_format_duration (parameter->minimum);

      return elector_refuse (error, ELECTOR_ERROR_RANGE, _("%s is at least %s"), parameter->id, minimum);
    }
  self->config.parameters[i] = range;
  return TRUE;
}

/* Sets a parameter of the network ("delay", "loss", "duplicate") or of the algorithm. Errors: ELECTOR_ERROR. */
gboolean
elector_scenario_parts_set (ElectorScenarioParts *self, const char *key, const char *value, GError **error)
{
  int parameter;

  if (elector_spelling_is_same_name (key, "delay"))
    return elector_parse_range (value, &self->network.delay, error);
  if (elector_spelling_is_same_name (key, "loss"))
    return elector_parse_share (value, &self->network.loss, error);
  if (elector_spelling_is_same_name (key, "duplicate"))
    return elector_parse_share (value, &self->network.duplicate, error);
  parameter = elector_names_find_parameter (self->config.protocol, key, error);
  return parameter >= 0 && set_parameter (self, (guint) parameter, value, error);
}

gboolean
elector_scenario_parts_set_rule (ElectorScenarioParts *self, const char *id, gboolean on, GError **error)
{
  int rule = elector_names_find_rule (self->config.protocol, id, error);

  if (rule < 0)
    return FALSE;
  self->config.rules &= ~(1u << rule);
  if (on)
    self->config.rules |= 1u << rule;
  return TRUE;
}

/* Adds a fault with its time, "2s crash 5". Errors: ELECTOR_ERROR. */
gboolean
elector_scenario_parts_add_fault (ElectorScenarioParts *self, const char *text, GError **error)
{
  g_autofree char *normal = elector_spelling_normalize_fault (text);
  ElectorFault fault;

  if (!elector_fault_parse_timed (&fault, normal, &self->config, error))
    return FALSE;
  g_array_append_val (self->faults, fault);
  return TRUE;
}

/* --- Scenarios --- */

static int
compare_faults (gconstpointer a, gconstpointer b)
{
  const ElectorFault *one = a, *other = b;

  if (one->time != other->time)
    return one->time < other->time ? -1 : 1;
  return one->n_events < other->n_events ? -1 : one->n_events > other->n_events;
}

/* Makes a scenario of parts, which are taken over and zeroed. */
ElectorScenario *
elector_scenario_new (ElectorScenarioParts *parts)
{
  ElectorScenario *self = g_object_new (ELECTOR_TYPE_SCENARIO, NULL);

  self->parts = *parts;
  memset (parts, 0, sizeof *parts);
  g_array_sort (self->parts.faults, compare_faults); /* stable: faults of one time keep their order */
  return self;
}

/* Standard values, nothing goes wrong by itself. */
ElectorScenario *
elector_scenario_new_standard (const ElectorProtocol *protocol, guint n_nodes, guint64 seed)
{
  ElectorScenarioParts parts;

  elector_scenario_parts_init (&parts, protocol, n_nodes);
  parts.seed = seed;
  return elector_scenario_new (&parts);
}

/* The system of another scenario with another number of nodes, and without what that does to it. */
ElectorScenario *
elector_scenario_new_resized (ElectorScenario *other, guint n_nodes)
{
  ElectorScenarioParts parts;

  elector_scenario_parts_init (&parts, other->parts.config.protocol, n_nodes);
  parts.config = other->parts.config;
  parts.config.n_nodes = n_nodes;
  parts.config.names = NULL; /* there may be too few */
  parts.network = other->parts.network;
  parts.seed = other->parts.seed;
  return elector_scenario_new (&parts);
}

/* The texts of the scenarios that come with the program are translated like all others; a scenario of somebody's
 * own says what it says. */
static const char *
translate (const char *text)
{
  return text != NULL && *text != '\0' ? _(text) : NULL;
}

const char *
elector_scenario_get_title (ElectorScenario *self)
{
  return translate (self->parts.title);
}

const char *
elector_scenario_get_description (ElectorScenario *self)
{
  return translate (self->parts.description);
}

const char *
elector_scenario_get_tag (ElectorScenario *self)
{
  return self->parts.tag;
}

const ElectorConfig *
elector_scenario_get_config (ElectorScenario *self)
{
  return &self->parts.config;
}

const ElectorNetworkConfig *
elector_scenario_get_network (ElectorScenario *self)
{
  return &self->parts.network;
}

guint64
elector_scenario_get_seed (ElectorScenario *self)
{
  return self->parts.seed;
}

/* From when on it matters what happens. Before an experiment crashes a node, or has one ask for an election, it only
 * brings the nodes where they are to be. */
ElectorTime
elector_scenario_get_start (ElectorScenario *self)
{
  const GArray *faults = self->parts.faults;

  for (guint i = g_strcmp0 (self->parts.tag, "experiment") == 0 ? faults->len : 0; i > 0; i--)
    {
      const ElectorFault *fault = &g_array_index (faults, ElectorFault, i - 1);

      if (fault->kind == ELECTOR_FAULT_CRASH || fault->kind == ELECTOR_FAULT_CAMPAIGN)
        return fault->time;
    }
  return 0;
}

/* When the scenario has told its story, or ELECTOR_NEVER. A run can go on past it. */
ElectorTime
elector_scenario_get_until (ElectorScenario *self)
{
  return self->parts.until;
}

/* Makes a world of it, at time 0 and with all nodes started; see elector_world_init(). self must outlive it. */
void
elector_scenario_begin (ElectorScenario *self, ElectorWorld *world, ElectorSink sink, gpointer sink_data)
{
  const ElectorScenarioParts *parts = &self->parts;

  elector_world_init (world, &parts->config, &parts->network, parts->seed, sink, sink_data);
  elector_world_schedule (world, (const ElectorFault *) (gpointer) parts->faults->data, parts->faults->len);
  elector_world_boot (world);
}

const ElectorFault *
elector_scenario_get_faults (ElectorScenario *self, guint *n_faults)
{
  *n_faults = self->parts.faults->len;
  return (const ElectorFault *) (gpointer) self->parts.faults->data;
}

/* "2s crash 5", as elector_scenario_parts_add_fault() reads it. */
char *
elector_scenario_format_fault (ElectorScenario *self, const ElectorFault *fault)
{
  g_autofree char *time = elector_format_duration (fault->time);
  g_autofree char *number = fault->n_events > 0 ? g_strdup_printf ("#%" G_GUINT64_FORMAT " ", fault->n_events) : NULL;
  g_autofree char *text = elector_fault_format (fault, self->parts.config.n_nodes);

  return g_strconcat (time, " ", number != NULL ? number : "", text, NULL);
}
