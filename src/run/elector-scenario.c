/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "run/elector-scenario.h"

#include "base/error.h"
#include "base/intern.h"
#include "base/spelling.h"
#include "base/units.h"
#include "core/node-ids.h"
#include "core/parameter.h"
#include "core/sites.h"
#include "core/stores.h"
#include "outlook/outlook.h"
#include "run/actions.h"
#include "run/scenario-names.h"
#include "run/scenario-preset.h"
#include "script/description.h"
#include "script/script.h"

#include <glib/gi18n-lib.h>
#include <string.h>

struct _ElectorScenario
{
  GObject parent_instance;

  ElectorScenarioParts parts; /* faults sorted by time; title and description not translated */
  ElectorNetworkConfig network; /* that of parts, with what the program and the preset declare */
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
  self->network.order = ELECTOR_LINKS_AS_DECLARED;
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
  if (self->point == NULL)
    return;
  self->point = g_strdup (self->point);
  self->point_missed = g_error_copy (self->point_missed);
  self->origin = g_object_ref (scenario);
}

/* Leaves the point out. */
void
elector_scenario_parts_drop_point (ElectorScenarioParts *self)
{
  g_clear_pointer (&self->point, g_free);
  g_clear_error (&self->point_missed);
  g_clear_object (&self->origin);
}

/* Whether self plays the whole run of other. A scenario without an end may be given any. */
static gboolean
is_same_run (const ElectorScenarioParts *self, const ElectorScenarioParts *other)
{
  return self->seed == other->seed && (self->until >= other->until || other->until == ELECTOR_NEVER)
         && self->faults->len == other->faults->len
         && memcmp (&self->config, &other->config, sizeof self->config) == 0
         && memcmp (&self->network, &other->network, sizeof self->network) == 0
         && (self->faults->len == 0
             || memcmp (self->faults->data, other->faults->data, self->faults->len * sizeof (ElectorFault)) == 0);
}

void
elector_scenario_parts_clear (ElectorScenarioParts *self)
{
  g_clear_pointer (&self->title, g_free);
  g_clear_pointer (&self->description, g_free);
  g_clear_pointer (&self->tag, g_free);
  elector_scenario_parts_drop_point (self);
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

/* Gives a fault the nodes of config that have the same ids. Fails if one of them is missing. */
static gboolean
carry_fault_over (const ElectorScenarioParts *self, const ElectorConfig *config, ElectorFault *fault, GError **error)
{
  g_autofree char *text = elector_fault_format (fault, &self->config);
  const ElectorFault old = *fault;

  if (!elector_fault_parse_planned (fault, text, config, error))
    {
      if (old.line != 0 && self->file != NULL)
        g_prefix_error (error, "%s:%u: “%s”: ", self->file, old.line, text);
      return FALSE;
    }
  fault->n_events = old.n_events;
  fault->line = old.line;
  return TRUE;
}

/* Returns the faults for the nodes of config that have the same ids, or NULL if one of them is missing. */
static GArray *
carry_faults_over (const ElectorScenarioParts *self, const ElectorConfig *config, GError **error)
{
  g_autoptr (GArray) faults = g_array_copy (self->faults);

  for (guint i = 0; i < faults->len; i++)
    if (!carry_fault_over (self, config, &g_array_index (faults, ElectorFault, i), error))
      return NULL;
  return g_steal_pointer (&faults);
}

static gboolean
has_hold (const ElectorScenarioParts *self)
{
  for (guint i = 0; i < self->faults->len; i++)
    if (g_array_index (self->faults, ElectorFault, i).kind == ELECTOR_FAULT_HOLD)
      return TRUE;
  return FALSE;
}

/* Whether the scenario schedules single messages and timers, as a counterexample does. */
gboolean
elector_scenario_has_hold (ElectorScenario *self)
{
  return has_hold (&self->parts);
}

/* Moves a node by as many ranks as the leader, unless it is a server. Returns FALSE if config has no such node. */
static gboolean
move_node (const ElectorScenarioParts *self, const ElectorConfig *config, ElectorNodeId leader, ElectorNodeId *node)
{
  int moved = *node + leader - self->leader;

  if (*node == ELECTOR_NO_NODE || elector_config_is_server (&self->config, *node))
    return *node <= config->n_nodes;
  *node = (ElectorNodeId) moved;
  return moved >= 1 && moved <= (int) config->n_nodes && !elector_config_is_server (config, *node);
}

/* Gives the leader's part in the faults to a node of config. Returns FALSE, and changes nothing, if they do not fit. */
static gboolean
move_faults (ElectorScenarioParts *self, const ElectorConfig *config, ElectorNodeId leader)
{
  g_autoptr (GArray) faults = g_array_copy (self->faults);

  for (guint i = 0; i < faults->len; i++)
    {
      ElectorFault *fault = &g_array_index (faults, ElectorFault, i);
      guint16 groups[ELECTOR_MAX_NODES] = { 0 };

      /* What was added to the faults of a file means the nodes that it names. */
      if (fault->roles != 0 || (fault->line == 0 && self->file != NULL))
        continue;
      if (!move_node (self, config, leader, &fault->node) || !move_node (self, config, leader, &fault->peer))
        return FALSE;
      for (guint k = 0; fault->groups != NULL && k < self->config.n_nodes; k++)
        {
          ElectorNodeId node = (ElectorNodeId) (k + 1);

          if (move_node (self, config, leader, &node))
            groups[node - 1] = fault->groups[k];
        }
      if (fault->groups != NULL)
        fault->groups = elector_intern (groups, config->n_nodes * sizeof *groups);
    }
  g_array_unref (self->faults);
  self->faults = g_steal_pointer (&faults);
  self->leader = leader;
  g_clear_pointer (&self->description, g_free); /* It names the old nodes. */
  return TRUE;
}

static gboolean
stops_leader (const ElectorScenarioParts *self, const ElectorFault *fault)
{
  return self->leader != ELECTOR_NO_NODE && fault->node == self->leader
         && (fault->kind == ELECTOR_FAULT_CRASH || fault->kind == ELECTOR_FAULT_SHUTDOWN
             || fault->kind == ELECTOR_FAULT_PAUSE);
}

/* Returns the place of the first fault that harms the leader by its role, or that stops the declared leader; or G_MAXUINT. */
guint
elector_scenario_find_leader_fault (ElectorScenario *self)
{
  for (guint i = 0; i < self->parts.faults->len; i++)
    if (elector_fault_harms_leader (&g_array_index (self->parts.faults, ElectorFault, i))
        || stops_leader (&self->parts, &g_array_index (self->parts.faults, ElectorFault, i)))
      return i;
  return G_MAXUINT;
}

/* Plays the run up to the first fault that stops the declared leader. If another node leads then, the faults move to
 * that one. Call it after a change of size or seed, once the settings are final. */
void
elector_scenario_parts_follow_leader (ElectorScenarioParts *self)
{
  ElectorScenarioParts copy = { .config = self->config, .network = self->network, .seed = self->seed,
                                .faults = g_array_copy (self->faults) };
  g_autoptr (ElectorScenario) scenario = elector_scenario_new (&copy);
  ElectorTime time = ELECTOR_NEVER;
  ElectorTopology topology;
  ElectorNodeId leader;
  ElectorWorld world;

  for (guint i = 0; i < self->faults->len; i++)
    if (stops_leader (self, &g_array_index (self->faults, ElectorFault, i)))
      time = MIN (time, g_array_index (self->faults, ElectorFault, i).time);
  if (time == ELECTOR_NEVER)
    return;
  elector_scenario_begin (scenario, &world, NULL, NULL);
  elector_world_run (&world, time - 1);
  topology = elector_world_get_topology (&world);
  leader = elector_topology_find_first_leader (&topology);
  if (leader != ELECTOR_NO_NODE && !elector_status_leads (&world.nodes[self->leader - 1].status))
    move_faults (self, &self->config, leader);
  elector_world_clear (&world);
}

/* Sets the given state of config, which has another number of nodes. Fails if any of it would be lost or made up. */
static gboolean
carry_given_over (const ElectorScenarioParts *self, ElectorConfig *config, GError **error)
{
  g_autofree char *down = elector_config_format_given (&self->config, ELECTOR_GIVEN_DOWN);

  for (ElectorGivenPart part = 0; part < ELECTOR_GIVEN_DOWN; part++)
    if (elector_config_has_given (&self->config, part))
      return elector_refuse (error, ELECTOR_ERROR_RANGE, _("the scenario gives “%s” for %u nodes, not for %u"),
                             elector_given_part_to_id (part), self->config.n_nodes, config->n_nodes);
  config->given = NULL;
  return down == NULL || elector_config_parse_given (config, ELECTOR_GIVEN_DOWN, down, error);
}

/* Faults stay with the ids that they name. If one of these is gone and there are as many nodes as before, the nodes
 * have been renamed: a fault of the highest node stays with the highest, and so on. With a given state, as many nodes
 * as before are always renamed, so that each keeps both its state and its faults. */
static gboolean
replace_nodes (ElectorScenarioParts *self, ElectorConfig *config, GError **error)
{
  gboolean can_rename = config->n_nodes == self->config.n_nodes;
  GArray *faults = NULL;

  if (!elector_protocol_check_size (config->protocol, config->n_nodes, error)
      || (!can_rename && !carry_given_over (self, config, error)))
    return FALSE;
  if (!can_rename || config->given == NULL)
    faults = carry_faults_over (self, config, can_rename ? NULL : error);
  if (faults == NULL && !can_rename)
    {
      if (self->leader == ELECTOR_NO_NODE || !move_faults (self, config, (ElectorNodeId) MIN (self->leader, config->n_nodes)))
        return FALSE;
      g_clear_error (error);
    }
  if (faults != NULL)
    {
      if (self->leader != ELECTOR_NO_NODE)
        self->leader = elector_config_find_id (config, elector_config_get_id (&self->config, self->leader));
      g_array_unref (self->faults);
      self->faults = faults;
    }
  elector_config_carry_sites (config, &self->config);
  if (config->ids != self->config.ids)
    g_clear_pointer (&self->description, g_free); /* it names the old ids */
  self->config = *config;
  return TRUE;
}

/* Sets the ids of the nodes, and with them their number and ring order, from text like "3,32,5" or "0..7". Fails, and
 * changes nothing, when the text is bad or a fault has lost its node. Errors: ELECTOR_ERROR. */
gboolean
elector_scenario_parts_set_ids (ElectorScenarioParts *self, const char *text, GError **error)
{
  g_autoptr (GArray) ids = elector_ids_parse (text, error);
  ElectorConfig config = self->config;

  if (ids == NULL)
    return FALSE;
  elector_config_set_ids (&config, (const guint32 *) (gpointer) ids->data, ids->len);
  return replace_nodes (self, &config, error);
}

/* The same for the ids 1 .. n_nodes, where n_nodes is at most ELECTOR_MAX_NODES. */
gboolean
elector_scenario_parts_set_n_nodes (ElectorScenarioParts *self, guint n_nodes, GError **error)
{
  ElectorConfig config = self->config;

  config.n_nodes = n_nodes;
  config.ids = NULL;
  return replace_nodes (self, &config, error);
}

/* Like carry_fault_over(), but a partition outlasts the loss of nodes as long as it still divides the others. */
static gboolean
resize_fault (const ElectorScenarioParts *self, const ElectorConfig *config, ElectorFault *fault)
{
  ElectorNodeId map[ELECTOR_MAX_NODES + 1] = { 0 };
  guint16 groups[ELECTOR_MAX_NODES];
  gboolean divides = FALSE;

  if (fault->groups == NULL || fault->roles != 0)
    return carry_fault_over (self, config, fault, NULL);
  for (guint node = 1; node <= self->config.n_nodes; node++)
    map[node] = elector_config_find_id (config, elector_config_get_id (&self->config, node));
  elector_fault_map_nodes (fault, map, self->config.n_nodes, config->n_nodes, groups);
  fault->groups = elector_intern (groups, config->n_nodes * sizeof *groups);
  for (guint i = 1; i < config->n_nodes; i++)
    divides |= groups[i] != groups[0];
  return divides;
}

/* Adds or removes nodes at the end of the ring, and never fails. A fault whose node is gone is left out. The schedule
 * of a counterexample fits no other size, so all its faults go. An n_nodes of 0 changes nothing. */
void
elector_scenario_parts_resize (ElectorScenarioParts *self, guint n_nodes)
{
  ElectorConfig config = self->config;
  g_autoptr (GArray) all = NULL;

  if (n_nodes == 0 || n_nodes == config.n_nodes)
    return;
  elector_config_resize (&config, n_nodes);
  config.names = NULL; /* there may be too few */
  if (has_hold (self))
    {
      g_array_set_size (self->faults, 0);
      self->until = ELECTOR_NEVER;
    }
  all = carry_faults_over (self, &config, NULL);
  if (all == NULL && self->leader != ELECTOR_NO_NODE
      && move_faults (self, &config, (ElectorNodeId) MIN (self->leader, n_nodes)))
    self->config = config;
  for (guint i = self->faults->len; i > 0; i--)
    if (!resize_fault (self, &config, &g_array_index (self->faults, ElectorFault, i - 1)))
      g_array_remove_index (self->faults, i - 1);
  if (self->leader != ELECTOR_NO_NODE)
    self->leader = elector_config_find_id (&config, elector_config_get_id (&self->config, self->leader));
  self->config = config;
}

/* Sets one part of the given state; see core/given-text.h. If may_resize, logs and zxids set the number of nodes.
 * Errors: ELECTOR_ERROR. */
gboolean
elector_scenario_parts_set_given (ElectorScenarioParts *self, ElectorGivenPart part, const char *text,
                                  gboolean may_resize, GError **error)
{
  guint n_nodes = may_resize ? elector_given_count_nodes (part, text) : 0;

  if (n_nodes != 0 && n_nodes != self->config.n_nodes)
    {
      elector_config_parse_given (&self->config, part, "", NULL);
      if (!elector_scenario_parts_set_n_nodes (self, n_nodes, error))
        return FALSE;
    }
  return elector_config_parse_given (&self->config, part, text, error);
}

/* Changes the algorithm; another one than before gets its standard values. Logs and zxids that it cannot load are left
 * out. Faults that it cannot take stay, and are skipped. */
void
elector_scenario_parts_set_protocol (ElectorScenarioParts *self, const ElectorProtocol *protocol)
{
  const ElectorConfig old = self->config;

  if (old.protocol != protocol)
    elector_config_init (&self->config, protocol, old.n_nodes);
  elector_script_carry_options (&self->config, &old);
  self->config.ids = old.ids;
  elector_config_carry_given (&self->config, &old);
}

static gboolean
set_parameter (ElectorScenarioParts *self, guint i, const char *value, GError **error)
{
  ElectorRange range;

  if (!elector_parameter_parse (&self->config.protocol->parameters[i], value, &range, error))
    return FALSE;
  self->config.parameters[i] = range;
  return TRUE;
}

static gboolean
set_order (ElectorScenarioParts *self, const char *value, GError **error)
{
  gboolean is_ordered = FALSE;

  if (!elector_parse_boolean (value, &is_ordered))
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _("“%s” must be true or false"), "ordered-links");
  self->network.order = is_ordered ? ELECTOR_LINKS_ORDERED : ELECTOR_LINKS_UNORDERED;
  return TRUE;
}

const char *const elector_network_parameters[] = {
  "delay", "loss", "duplicate", "ordered-links", "packet-loss", "connection-timeout", NULL
};

gboolean
elector_scenario_parts_has_parameter (const ElectorScenarioParts *self, const char *key)
{
  g_autofree char *name = elector_spelling_normalize_name (key);

  return g_strv_contains (elector_network_parameters, name)
         || elector_names_find_parameter (self->config.protocol, key, NULL) >= 0;
}

/* Sets one of elector_network_parameters. Errors: ELECTOR_ERROR. */
gboolean
elector_scenario_parts_set_network (ElectorScenarioParts *self, const char *key, const char *value, GError **error)
{
  if (elector_spelling_is_same_name (key, "delay"))
    return elector_parse_range (value, &self->network.delay, error);
  if (elector_spelling_is_same_name (key, "loss"))
    return elector_parse_share (value, &self->network.loss, error);
  if (elector_spelling_is_same_name (key, "duplicate"))
    return elector_parse_share (value, &self->network.duplicate, error);
  if (elector_spelling_is_same_name (key, "packet-loss"))
    return elector_parse_share (value, &self->network.packet_loss, error);
  if (elector_spelling_is_same_name (key, "connection-timeout"))
    return elector_parse_duration (value, &self->network.connection_timeout, error);
  return set_order (self, value, error);
}

/* Whether a name is that of a parameter of the network. A program may have its own parameter "packet-loss" or
 * "connection-timeout", which then keeps its meaning. */
gboolean
elector_config_is_network_parameter (const ElectorConfig *self, const char *key)
{
  gboolean is_reserved = !elector_spelling_is_same_name (key, "packet-loss")
                         && !elector_spelling_is_same_name (key, "connection-timeout");

  for (guint i = 0; elector_network_parameters[i] != NULL; i++)
    if (elector_spelling_is_same_name (key, elector_network_parameters[i]))
      return is_reserved || elector_names_find_parameter (self->protocol, key, NULL) < 0;
  return FALSE;
}

/* Sets a parameter of the network or of the algorithm. Errors: ELECTOR_ERROR. */
gboolean
elector_scenario_parts_set_parameter (ElectorScenarioParts *self, const char *key, const char *value, GError **error)
{
  int parameter;

  if (elector_config_is_network_parameter (&self->config, key))
    return elector_scenario_parts_set_network (self, key, value, error);
  parameter = elector_names_find_parameter (self->config.protocol, key, error);
  return parameter >= 0 && set_parameter (self, (guint) parameter, value, error);
}

/* The same, or a setting of the scenario's product. */
gboolean
elector_scenario_parts_set (ElectorScenarioParts *self, const char *key, const char *value, GError **error)
{
  g_autofree char *setting = g_strconcat (key, "=", value, NULL);

  return elector_scenario_parts_set_stored (self, (const char *const[]) { setting, NULL }, NULL, error);
}

/* A feature that implies another one refines it. A bug does not: it is kept whatever else is turned off. */
static guint32
list_refined (const ElectorProtocol *protocol, guint rule)
{
  return elector_rule_is_bug (&protocol->rules[rule]) ? 0 : protocol->rules[rule].implies;
}

static guint32
list_refinements (const ElectorProtocol *protocol, guint rule)
{
  guint32 refinements = 0;

  for (guint i = 0; i < protocol->n_rules; i++)
    if ((list_refined (protocol, i) >> rule & 1) != 0)
      refinements |= 1u << i;
  return refinements;
}

/* A rule is turned on with those that it refines, and off with those that refine it. */
gboolean
elector_scenario_parts_set_rule (ElectorScenarioParts *self, const char *id, gboolean on, GError **error)
{
  int rule = elector_names_find_rule (self->config.protocol, id, error);

  if (rule < 0)
    return FALSE;
  if (on)
    self->config.rules |= 1u << rule | list_refined (self->config.protocol, (guint) rule);
  else
    self->config.rules &= ~(1u << rule | list_refinements (self->config.protocol, (guint) rule));
  return TRUE;
}

/* Adds a fault with its time, "2s crash 5". Errors: ELECTOR_ERROR. */
gboolean
elector_scenario_parts_add_fault (ElectorScenarioParts *self, const char *text, GError **error)
{
  return elector_faults_parse (self->faults, text, TRUE, &self->config, error);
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

gboolean
elector_scenario_plays_run_of (ElectorScenario *self, ElectorScenario *other)
{
  return is_same_run (&self->parts, &other->parts);
}

/* Makes a scenario of parts, which are taken over and zeroed. */
ElectorScenario *
elector_scenario_new (ElectorScenarioParts *parts)
{
  ElectorScenario *self = g_object_new (ELECTOR_TYPE_SCENARIO, NULL);

  if (parts->origin != NULL && !is_same_run (parts, &parts->origin->parts))
    elector_scenario_parts_drop_point (parts);
  g_clear_object (&parts->origin);
  if (parts->use.preset != NULL
      && (parts->config.protocol == NULL || !g_str_equal (parts->use.preset->algorithm, parts->config.protocol->id)))
    parts->use = (ElectorPresetUse) { 0 };
  self->parts = *parts;
  self->network = parts->network;
  if (self->network.order == ELECTOR_LINKS_AS_DECLARED)
    self->network.order = elector_protocol_declares_ordered_links (parts->config.protocol) ? ELECTOR_LINKS_ORDERED
                                                                                           : ELECTOR_LINKS_UNORDERED;
  if (self->network.connection_timeout == 0 && parts->use.preset != NULL)
    self->network.connection_timeout = parts->use.preset->connection_timeout;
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

/* The system of another scenario with another number of nodes, and without what that does to it. The nodes that
 * remain keep their given state. */
ElectorScenario *
elector_scenario_new_resized (ElectorScenario *other, guint n_nodes)
{
  ElectorScenarioParts parts;

  elector_scenario_parts_init (&parts, other->parts.config.protocol, n_nodes);
  parts.config = other->parts.config;
  elector_config_resize (&parts.config, n_nodes);
  parts.config.names = NULL; /* there may be too few */
  parts.network = other->parts.network;
  parts.seed = other->parts.seed;
  parts.use = other->parts.use;
  elector_scenario_parts_add_preset_faults (&parts);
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

/* Returns the value of the key, or NULL. missed may be NULL. */
const char *
elector_scenario_get_point (ElectorScenario *self, const GError **missed)
{
  if (missed != NULL)
    *missed = self->parts.point_missed;
  return self->parts.point;
}

const ElectorConfig *
elector_scenario_get_config (ElectorScenario *self)
{
  return &self->parts.config;
}

const ElectorNetworkConfig *
elector_scenario_get_network (ElectorScenario *self)
{
  return &self->network;
}

/* Never NULL, but its preset may be. */
const ElectorPresetUse *
elector_scenario_get_preset (ElectorScenario *self)
{
  return &self->parts.use;
}

/* Returns the preset that the scenario began as, or NULL. */
const ElectorSystemPreset *
elector_scenario_get_product (ElectorScenario *self)
{
  return self->parts.use.is_complete ? self->parts.use.preset : NULL;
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

      if (fault->kind == ELECTOR_FAULT_CRASH || fault->kind == ELECTOR_FAULT_CAMPAIGN || fault->duration > 0
          || fault->kind == ELECTOR_FAULT_SHUTDOWN || fault->isolates)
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

guint
elector_scenario_get_revision (ElectorScenario *self)
{
  return self->parts.revision;
}

/* Whether its file may have been written before the last correction of the model. */
gboolean
elector_scenario_has_other_revision (ElectorScenario *self)
{
  return self->parts.revision != self->parts.config.protocol->revision;
}

/* Whether its file may have been written before that ELECTOR_SIMULATOR_REVISION. */
gboolean
elector_scenario_has_older_simulator (ElectorScenario *self, guint revision)
{
  g_assert (revision <= ELECTOR_SIMULATOR_REVISION);
  return self->parts.simulator_revision < revision;
}

/* Whether ELECTOR_SIMULATOR_REVISION 2 has changed what its client does: a stream of reads beside writes that take turns,
 * reads that an option excludes, or writes to an unseen log. */
gboolean
elector_scenario_has_corrected_client (ElectorScenario *self)
{
  const ElectorConfig *config = &self->parts.config;
  gboolean has_reads = FALSE, has_read_stream = FALSE, has_turns = FALSE;

  for (guint i = 0; i < self->parts.faults->len; i++)
    {
      const ElectorFault *fault = &g_array_index (self->parts.faults, ElectorFault, i);
      gboolean is_write = fault->kind == ELECTOR_FAULT_WRITE || fault->kind == ELECTOR_FAULT_WRITES;

      has_reads |= elector_fault_kind_is_read (fault->kind);
      has_read_stream |= fault->kind == ELECTOR_FAULT_READS;
      has_turns |= is_write && fault->node == ELECTOR_NO_NODE && fault->roles == 0;
    }
  return (has_read_stream && has_turns) || (has_reads && elector_config_find_read_exclusion (config) != NULL)
         || (config->protocol->has_unseen_log && elector_scenario_plans_writes (self));
}

/* Whether the one correction since its file was written concerns only the shutdown of a leader. */
gboolean
elector_scenario_differs_only_at_shutdown (ElectorScenario *self)
{
  const ElectorProtocol *protocol = self->parts.config.protocol;

  return self->parts.revision + 1 == protocol->revision && protocol->revision == protocol->shutdown_revision;
}

/* Returns the notice for a file that a correction has changed. */
char *
elector_scenario_format_correction (ElectorScenario *self)
{
  if (!elector_scenario_has_other_revision (self))
    return g_strdup (_("The simulation model was corrected: faults keep their times, but the run may differ"));
  /* Translators: %s is the name of an algorithm */
  return g_strdup_printf (_("The %s model was corrected: faults keep their times, but the run may differ"),
                          _(self->parts.config.protocol->name));
}

guint32
elector_scenario_get_fail_on (ElectorScenario *self)
{
  return self->parts.fail_on;
}

/* Makes a world of it, at time 0 and with all nodes started; see elector_world_init(). self must outlive it. */
void
elector_scenario_begin (ElectorScenario *self, ElectorWorld *world, ElectorSink sink, gpointer sink_data)
{
  elector_scenario_prepare (self, world, sink, sink_data);
  elector_world_boot (world);
}

/* Like elector_scenario_begin(), but the caller boots the world. */
void
elector_scenario_prepare (ElectorScenario *self, ElectorWorld *world, ElectorSink sink, gpointer sink_data)
{
  const ElectorScenarioParts *parts = &self->parts;

  elector_world_init (world, &parts->config, &self->network, parts->seed, sink, sink_data);
  elector_world_schedule (world, (const ElectorFault *) (gpointer) parts->faults->data, parts->faults->len);
}

/* Describes a place in the scenario's run for the outlook. The request borrows from the scenario; world may be NULL. */
ElectorOutlookRequest
elector_scenario_request_outlook (ElectorScenario *self, ElectorTime time, guint64 n_events, const ElectorWorld *world)
{
  const ElectorScenarioParts *parts = &self->parts;

  return (ElectorOutlookRequest) { &parts->config, &self->network, parts->seed,
                                   (const ElectorFault *) (gpointer) parts->faults->data, parts->faults->len,
                                   time, n_events, world, .is_product = parts->use.preset != NULL };
}

const ElectorFault *
elector_scenario_get_faults (ElectorScenario *self, guint *n_faults)
{
  *n_faults = self->parts.faults->len;
  return (const ElectorFault *) (gpointer) self->parts.faults->data;
}

gboolean
elector_scenario_plans_writes (ElectorScenario *self)
{
  guint n_faults;
  const ElectorFault *faults = elector_scenario_get_faults (self, &n_faults);

  for (guint i = 0; i < n_faults; i++)
    if (faults[i].kind == ELECTOR_FAULT_WRITE || (faults[i].kind == ELECTOR_FAULT_WRITES && faults[i].delay.high > 0))
      return TRUE;
  return FALSE;
}

/* See elector_network_has_loss(). */
gboolean
elector_scenario_has_loss (ElectorScenario *self, ElectorFaultKind kind)
{
  return elector_network_has_loss (&self->network, (gconstpointer) self->parts.faults->data, self->parts.faults->len,
                                   kind);
}

/* "2s crash 5", as elector_scenario_parts_add_fault() reads it. */
char *
elector_scenario_format_fault (ElectorScenario *self, const ElectorFault *fault)
{
  g_autofree char *time = elector_format_duration (fault->time);
  g_autofree char *number = fault->n_events > 0 ? g_strdup_printf ("#%" G_GUINT64_FORMAT " ", fault->n_events) : NULL;
  g_autofree char *text = elector_fault_format (fault, &self->parts.config);

  return g_strconcat (time, " ", number != NULL ? number : "", text, NULL);
}
