/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The request for one step; docs/pipe-protocol.md. */

#include "core/given.h"
#include "core/node-ids.h"
#include "core/parameter.h"
#include "script/canonical.h"
#include "script/script-private.h"

/* A node and its two neighbors. */
#define NEIGHBORHOOD 3

static void
append_text (GString *request, const char *name, const char *json)
{
  g_string_append (request, ",\"");
  g_string_append (request, name);
  g_string_append (request, "\":");
  g_string_append (request, json != NULL ? json : "null");
}

static void
append_id (GString *request, const char *name, const ElectorConfig *config, ElectorNodeId node)
{
  append_text (request, name, "");
  elector_canonical_append_integer (request, elector_config_get_id (config, node));
}

static void
append_millionths (GString *request, ElectorTime value)
{
  g_string_append_printf (request, "%" G_GINT64_FORMAT, value / ELECTOR_SEC);
  if (value % ELECTOR_SEC != 0)
    g_string_append_printf (request, ".%06d", (int) (value % ELECTOR_SEC));
}

/* In a lockstep search, the configuration counts durations in rounds. */
static ElectorRange
get_parameter (const ElectorConfig *config, guint i)
{
  ElectorTime unit = config->time_unit != 0 && !config->protocol->parameters[i].is_number ? config->time_unit : 1;

  return (ElectorRange) { config->parameters[i].low * unit, config->parameters[i].high * unit };
}

static void
append_parameters (GString *request, const ElectorConfig *config)
{
  guint n_changed = 0;

  for (guint i = 0; i < config->protocol->n_parameters; i++)
    {
      const ElectorParameter *parameter = &config->protocol->parameters[i];
      ElectorRange value = get_parameter (config, i);

      if (elector_parameter_is_default (parameter, &value))
        continue;
      g_string_append (request, n_changed++ == 0 ? ",\"parameters\":{" : ",");
      elector_canonical_append_string (request, parameter->id);
      g_string_append (request, parameter->is_range ? ":[" : ":");
      append_millionths (request, value.low);
      if (parameter->is_range)
        {
          append_millionths (g_string_append_c (request, ','), value.high);
          g_string_append_c (request, ']');
        }
    }
  if (n_changed > 0)
    g_string_append_c (request, '}');
}

/* Returns a number for the members of a node's load event: what is given, as far as the program takes it. */
guint32
elector_script_encode_given (ElectorScript *self, const ElectorConfig *config, ElectorNodeId node)
{
  const ElectorGiven *given = config->given;
  const ElectorGivenNode *own = &given->nodes[node - 1];
  g_autoptr (GString) members = g_string_new (NULL);

  if (given->has_logs && self->protocol.loads_log)
    {
      g_string_append_printf (members, ",\"term\":%u,\"log_terms\":[", given->term);
      for (guint i = 0; i < own->n_runs; i++)
        g_string_append_printf (members, "%s[%u,%u]", i > 0 ? "," : "", own->runs[i].term, own->runs[i].count);
      g_string_append_c (members, ']');
    }
  if (given->has_zxids && self->protocol.loads_zxid)
    g_string_append_printf (members, ",\"zxid\":%" G_GUINT64_FORMAT, own->zxid);
  return elector_text_table_add (self->texts, members->str);
}

const char *
elector_script_name_event (ElectorInputKind kind)
{
  static const char *const kinds[] = {
    [ELECTOR_INPUT_BOOT] = "start",        [ELECTOR_INPUT_RECOVER] = "recover",   [ELECTOR_INPUT_MESSAGE] = "message",
    [ELECTOR_INPUT_TIMER] = "timer",       [ELECTOR_INPUT_CAMPAIGN] = "election", [ELECTOR_INPUT_WRITE] = "write",
    [ELECTOR_INPUT_TRANSFER] = "transfer", [ELECTOR_INPUT_SHUTDOWN] = "shutdown", [ELECTOR_INPUT_LOAD] = "load",
    [ELECTOR_INPUT_READ] = "read",
  };

  return kinds[kind];
}

void
elector_script_append_event (ElectorScript *self, GString *request, const ElectorConfig *config,
                             const ElectorScriptKey *key)
{
  elector_canonical_append_string (g_string_append (request, ",\"event\":{\"kind\":"),
                                   elector_script_name_event ((ElectorInputKind) key->kind));
  if (key->kind == ELECTOR_INPUT_MESSAGE)
    {
      append_id (request, "from", config, key->peer);
      elector_canonical_append_string (g_string_append (request, ",\"name\":"), self->messages[key->which]);
      append_text (request, "fields", elector_script_get_fields_json (self, key->fields));
    }
  else if (key->kind == ELECTOR_INPUT_TIMER)
    elector_canonical_append_string (g_string_append (request, ",\"name\":"), self->timers[key->which]);
  else if (key->kind == ELECTOR_INPUT_TRANSFER)
    append_id (request, "to", config, key->peer);
  else if (key->kind == ELECTOR_INPUT_READ)
    elector_canonical_append_integer (g_string_append (request, ",\"read\":"), key->fields);
  else if (key->kind == ELECTOR_INPUT_WRITE && self->protocol.answers_writes)
    elector_canonical_append_integer (g_string_append (request, ",\"value\":"), key->fields);
  else if (key->kind == ELECTOR_INPUT_LOAD)
    g_string_append (request, elector_text_table_get (self->texts, key->fields));
  g_string_append_c (request, '}');
}

/* A node that knows only its neighbors gets the part of the ring that begins with its predecessor. */
static void
append_node (GString *request, const ElectorConfig *config, ElectorNodeId node)
{
  gboolean is_partial =
      config->protocol->script != NULL && elector_config_has_rule (config, ELECTOR_SCRIPT_RULE_NEIGHBORS_ONLY);
  guint n = config->n_nodes;
  guint first = 0;

  while (is_partial && elector_config_get_ring_node (config, (first + 1) % n) != node)
    first++;
  append_id (request, "id", config, node);
  g_string_append (request, ",\"ring\":[");
  for (guint i = 0; i < (is_partial ? MIN (n, NEIGHBORHOOD) : n); i++)
    elector_canonical_append_integer (
        i > 0 ? g_string_append_c (request, ',') : request,
        elector_config_get_id (config, elector_config_get_ring_node (config, (first + i) % n)));
  g_string_append (request, is_partial ? "],\"neighbors_only\":true" : "]");
}

/* Appends the members that the listing of an algorithm in C needs as well. */
void
elector_script_append_setup (GString *request, const ElectorConfig *config, ElectorNodeId node)
{
  append_node (request, config, node);
  append_parameters (request, config);
}

void
elector_script_append_opening (ElectorScript *self, GString *request, const ElectorConfig *config,
                               const ElectorScriptKey *key)
{
  append_node (request, config, key->id);
  append_text (request, "disk", elector_text_table_get (self->texts, key->node.disk));
  append_parameters (request, config);
}

char *
elector_script_format_request (ElectorScript *self, const ElectorConfig *config, const ElectorScriptKey *key)
{
  GString *request = g_string_append (g_string_sized_new (512), "{\"type\":\"step\"");

  append_node (request, config, key->id);
  append_text (request, "state", elector_text_table_get (self->texts, key->node.state));
  append_text (request, "disk", elector_text_table_get (self->texts, key->node.disk));
  elector_script_append_event (self, request, config, key);
  append_parameters (request, config);
  if (elector_config_has_rule (config, ELECTOR_SCRIPT_RULE_TIMEOUT_RANGES) && !self->is_shipped)
    g_string_append (request, ",\"timeout_ranges\":true");
  if (config->omits_reads && !self->inference.is_active) /* A graded program must not know who is running it. */
    g_string_append (request, ",\"omits_reads\":true");
  if (self->skips_placeholder)
    g_string_append (request, ",\"skips_placeholder\":true");
  if (self->inference.is_active && self->source != NULL)
    g_string_append (request, ",\"prefers_disk\":true");
  if (key->seed != 0)
    elector_canonical_append_integer (g_string_append (request, ",\"seed\":"), (gint64) key->seed - 1);
  if (key->clock != 0)
    elector_canonical_append_integer (g_string_append (request, ",\"clock_us\":"), (gint64) key->clock - 1);
  return g_string_free (g_string_append_c (request, '}'), FALSE);
}
