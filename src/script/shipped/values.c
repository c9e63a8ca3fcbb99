/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The deciding values of the shipped algorithms, which are read from their attributes and their messages' fields. */

#include "core/deciding-values.h"
#include "core/given.h"
#include "core/node-ids.h"
#include "script/shipped/traits.h"
#include "script/variables.h"

#include <glib/gi18n-lib.h>
#include <string.h>

/* A list with more characters is always shortened, and one with more ids where room is short. */
#define MAX_LIST_LENGTH 26
#define MAX_BRIEF_IDS 4

/* Leaves out a text that does not fit, rather than a part of a number. */
#define SET_TEXT(buffer, ...) set_text (buffer, sizeof (buffer), g_strdup_printf (__VA_ARGS__))

static void
set_text (char *buffer, gsize size, char *text)
{
  if (strlen (text) < size)
    g_strlcpy (buffer, text, size);
  g_free (text);
}

static ElectorNodeId
find_node (const ElectorConfig *config, const json_t *id)
{
  return json_is_integer (id) && json_integer_value (id) >= 0
             ? elector_config_find_id (config, (guint64) json_integer_value (id))
             : ELECTOR_NO_NODE;
}

static gboolean
is_message (const ElectorConfig *config, guint type, const char *name)
{
  return g_str_equal (config->protocol->messages.ids[type], name);
}

/* --- The ring with a list --- */

char *
elector_shipped_format_ids (const ElectorConfig *config, const json_t *ids, const char *separator, gsize max_listed)
{
  GString *text = g_string_new (NULL);
  gsize n = json_array_size (ids);
  gsize highest = 0;

  for (gsize i = 0; i < n; i++)
    if (json_integer_value (json_array_get (ids, i)) > json_integer_value (json_array_get (ids, highest)))
      highest = i;
  for (gsize i = 0; i < n; i++)
    {
      ElectorNodeId node = find_node (config, json_array_get (ids, i));
      gboolean is_listed = n <= max_listed || i == 0 || i == highest || i == n - 1;

      if (is_listed && node != ELECTOR_NO_NODE)
        g_string_append_printf (text, "%s%s", i > 0 ? separator : "", elector_config_name_node (config, node));
      else if (is_listed)
        g_string_append_printf (text, "%s%lld", i > 0 ? separator : "", json_integer_value (json_array_get (ids, i)));
      else if (!g_str_has_suffix (text->str, "…"))
        g_string_append_printf (text, "%s…", separator);
    }
  return g_string_free (text, FALSE);
}

static void
read_list_message (const ElectorConfig *config, guint type, guint32 first, ElectorMessageValues *values)
{
  g_autoptr (json_t) fields = elector_script_load_fields (config->protocol, type, first);
  const json_t *ids = elector_script_get_member (fields, "ids");
  g_autofree char *whole = NULL;
  g_autofree char *brief = NULL;

  values->about = find_node (config, json_object_get (fields, "leader"));
  values->noun = is_message (config, type, "ELECTION") ? N_ ("ids") : N_ ("leader");
  if (!is_message (config, type, "ELECTION"))
    return;
  for (gsize i = 0; i < json_array_size (ids); i++)
    if (find_node (config, json_array_get (ids, i)) == ELECTOR_NO_NODE)
      return;
  whole = elector_shipped_format_ids (config, ids, " ", MAX_LIST_LENGTH);
  brief = elector_shipped_format_ids (config, ids, " ", MAX_BRIEF_IDS);
  SET_TEXT (values->text, "%s", strlen (whole) <= MAX_LIST_LENGTH ? whole : brief);
  SET_TEXT (values->brief, "%s", brief);
  values->origin = find_node (config, json_array_get (ids, 0));
}

const ElectorDecidingValues elector_ring_list_values = { .read_message = read_list_message };

/* --- Hirschberg–Sinclair --- */

static void
read_probe (const ElectorConfig *config, guint type, guint32 first, ElectorMessageValues *values)
{
  g_autoptr (json_t) fields = elector_script_load_fields (config->protocol, type, first);

  values->about = find_node (config, json_object_get (fields, "origin"));
  values->noun = N_ ("id");
  if (!is_message (config, type, "ELECTED"))
    values->origin = values->about;
}

/* A candidate is not told that it has lost: its probe just never comes back. It is beaten once a node has received the
 * probe of its present phase, and has neither passed it on nor replied. A new probe of its own starts it again. */
static void
follow_probe (ElectorState *state, const ElectorRecord *record)
{
  const ElectorConfig *config = state->config;
  g_autoptr (json_t) fields = elector_script_load_fields (config->protocol, record->detail, record->c);
  g_autoptr (json_t) attributes = NULL;
  ElectorNodeId origin = find_node (config, json_object_get (fields, "origin"));
  ElectorNodeState *node = origin != ELECTOR_NO_NODE ? &state->nodes[origin - 1] : NULL;

  if (node == NULL)
    return;
  if (record->kind == ELECTOR_RECORD_SEND && (record->node == origin || record->node == node->beaten_by))
    node->beaten_by = ELECTOR_NO_NODE;
  if (record->kind != ELECTOR_RECORD_DELIVER || record->node == origin || node->beaten_by != ELECTOR_NO_NODE
      || !is_message (config, record->detail, "PROBE"))
    return;
  attributes = elector_script_load_attributes (config->protocol, node->attributes);
  if (json_equal (json_object_get (fields, "phase"), json_object_get (attributes, "phase")))
    node->beaten_by = record->node;
}

static void
write_phase (ElectorLabelValues *values, const ElectorConfig *config, json_int_t phase, ElectorNodeId beaten_by)
{
  values->is_beaten = beaten_by != ELECTOR_NO_NODE;
  if (values->is_beaten)
    /* Translators: stands beside a node; %s is the id of the node that has discarded its probe */
    SET_TEXT (values->lines[0], _ ("lost to %s"), elector_config_name_node (config, beaten_by));
  else
    SET_TEXT (values->lines[0], _ ("phase %d"), (int) phase);
}

static void
sample_phase (const ElectorConfig *config, ElectorLabelValues *values)
{
  write_phase (values, config, 0, (ElectorNodeId) config->n_nodes);
}

static void
read_phase (const ElectorState *state, ElectorNodeId id, ElectorLabelValues *values)
{
  const ElectorNodeState *node = &state->nodes[id - 1];
  g_autoptr (json_t) attributes = NULL;

  if (node->status.role != ELECTOR_ROLE_CANDIDATE)
    return;
  attributes = elector_script_load_attributes (state->config->protocol, node->attributes);
  if (json_is_integer (json_object_get (attributes, "phase")))
    write_phase (values, state->config, json_integer_value (json_object_get (attributes, "phase")), node->beaten_by);
}

const ElectorDecidingValues elector_hirschberg_sinclair_values = {
  .sample_node = sample_phase,
  .read_node = read_phase,
  .read_message = read_probe,
  .follow_message = follow_probe,
  .reads_attributes = TRUE,
};

/* --- ZooKeeper --- */

typedef struct
{
  json_int_t epoch;
  json_int_t zxid;
  ElectorNodeId node; /* 0: there is no vote, or it has another form */
} Vote;

static Vote
read_vote (const ElectorConfig *config, json_t *object)
{
  json_t *id = NULL;
  Vote vote = { 0 };

  if (json_unpack (elector_script_get_member (object, "vote"), "[IIo!]", &vote.epoch, &vote.zxid, &id) == 0)
    vote.node = find_node (config, id);
  return vote;
}

static void
read_notification (const ElectorConfig *config, guint type, guint32 first, ElectorMessageValues *values)
{
  g_autoptr (json_t) fields = elector_script_load_fields (config->protocol, type, first);
  Vote vote = read_vote (config, fields);

  values->about = vote.node;
  /* Translators: the id of a node follows */
  values->noun = N_ ("vote for");
  if (vote.node != ELECTOR_NO_NODE)
    SET_TEXT (values->text, "%s · zxid %lld", elector_config_name_node (config, vote.node), vote.zxid);
}

static void
sample_zxid (const ElectorConfig *config, ElectorLabelValues *values)
{
  guint64 highest = 0;

  for (guint i = 0; config->given != NULL && i < config->given->n_nodes; i++)
    highest = MAX (highest, config->given->nodes[i].zxid);
  SET_TEXT (values->lines[0], "zxid %" G_GUINT64_FORMAT, highest);
  SET_TEXT (values->lines[1], _ ("voted for %s"), elector_config_name_node (config, config->n_nodes));
}

/* The epoch decides before the zxid, so a node says when its own is older than that of its vote. */
static void
read_zxid (const ElectorState *state, ElectorNodeId id, ElectorLabelValues *values)
{
  const ElectorConfig *config = state->config;
  const ElectorNodeState *node = &state->nodes[id - 1];
  g_autoptr (json_t) attributes = elector_script_load_attributes (config->protocol, node->attributes);
  g_autoptr (json_t) disk = elector_script_load_attributes (config->protocol, node->disk);
  const json_t *stored = json_object_get (disk, "zxid");
  json_int_t epoch = json_integer_value (json_object_get (disk, "epoch"));
  json_int_t zxid = json_integer_value (stored);
  Vote vote = read_vote (config, attributes);
  gboolean has_vote = vote.node != ELECTOR_NO_NODE;

  if (has_vote)
    SET_TEXT (values->lines[1], node->status.leader == ELECTOR_NO_NODE ? _ ("votes for %s") : _ ("voted for %s"),
              elector_config_name_node (config, vote.node));
  if (!config->protocol->loads_zxid || (stored != NULL && !json_is_integer (stored)))
    return;
  if (stored == NULL && config->given != NULL) /* It has been down from the start. */
    zxid = (json_int_t) config->given->nodes[id - 1].zxid;
  values->is_behind = has_vote && (epoch != vote.epoch ? epoch < vote.epoch : zxid < vote.zxid);
  SET_TEXT (values->lines[0], "zxid %lld%s", zxid,
            /* Translators: follows "zxid 7" beside a node; keep it short */
            has_vote && epoch < vote.epoch ? _ (", old epoch") : "");
}

const ElectorDecidingValues elector_zookeeper_values = {
  .sample_node = sample_zxid,
  .read_node = read_zxid,
  .read_message = read_notification,
  .reads_attributes = TRUE,
};
