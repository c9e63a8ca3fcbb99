/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "script/shipped/shipped.h"

#include "base/json.h"
#include "protocols/registry.h"
#include "script/script-private.h"
#include "script/shipped/elector-shipped.h"
#include "script/shipped/traits.h"

#include <string.h>

#define RESOURCE_PREFIX "/org/elector/Elector/algorithms/"

/* The data of a resource always ends with a NUL. */
static char *
load_text (const char *id, const char *suffix, GError **error)
{
  g_autofree char *path = g_strconcat (RESOURCE_PREFIX, id, suffix, NULL);
  g_autoptr (GBytes) bytes =
      g_resource_lookup_data (elector_shipped_get_resource (), path, G_RESOURCE_LOOKUP_FLAGS_NONE, error);

  return bytes != NULL ? g_strdup (g_bytes_get_data (bytes, NULL)) : NULL;
}

/* Each file is BASED_ON its own algorithm, so that an edited copy keeps the guarantees. The original has no base. */
static char *
load_description (const char *id, GError **error)
{
  g_autofree char *text = load_text (id, ".json", error);
  g_autoptr (json_t) root = text != NULL ? json_loads (text, 0, NULL) : NULL;
  GString *description = NULL;

  if (root == NULL)
    return g_steal_pointer (&text);
  json_object_del (root, "based_on");
  description = g_string_new (NULL);
  elector_json_dump (description, root, JSON_COMPACT);
  return g_string_free (description, FALSE);
}

static void
apply_traits (ElectorScript *script, const ElectorShippedTraits *traits)
{
  ElectorProtocol *protocol = elector_script_edit_protocol (script);

  protocol->id = traits->id;
  protocol->name = traits->name;
  protocol->summary = traits->summary;
  protocol->vocabulary = traits->vocabulary;
  memcpy (protocol->promises, traits->promises, sizeof protocol->promises);
  protocol->lowest = traits->formula;
  protocol->highest = traits->formula;
  protocol->revision = traits->revision;
  protocol->is_endless = traits->is_endless;
  protocol->is_ring = traits->is_ring;
  protocol->has_phases = traits->has_phases;
  protocol->kill_is_shutdown = traits->kill_is_shutdown;
  protocol->deciding_values = traits->deciding_values;
  protocol->clock_tolerance = 0;
  if (!protocol->is_leaderless)
    {
      protocol->get_delay_bound = traits->get_delay_bound;
      protocol->get_settle_time = traits->get_settle_time;
      protocol->get_need = traits->get_need;
    }
  for (const ElectorParameterSummary *parameter = traits->parameters; parameter->id != NULL; parameter++)
    {
      int i = elector_protocol_find_parameter (protocol, parameter->id);

      g_return_if_fail (i >= 0);
      g_array_index (script->description.parameters, ElectorParameter, i).summary = parameter->summary;
    }
  for (guint i = 0; i < ELECTOR_SHIPPED_MAX_MEANINGS && traits->meanings[i].message != NULL; i++)
    {
      int type = elector_words_find (&protocol->messages, traits->meanings[i].message);

      g_return_if_fail (type >= 0);
      script->meanings[type] = (guint8) traits->meanings[i].meaning;
    }
}

/* The script stays until the process ends; the registry refers to it. */
static gboolean
register_algorithm (const ElectorShippedTraits *traits, GError **error)
{
  g_autofree char *file_name = g_strconcat (traits->id, ".py", NULL);
  g_autofree char *source = load_text (traits->id, ".py", error);
  g_autofree char *description = source != NULL ? load_description (traits->id, error) : NULL;
  g_autoptr (ElectorScript) script =
      description != NULL ? elector_script_new_described (file_name, source, description, error) : NULL;

  if (script == NULL)
    return FALSE;
  apply_traits (script, traits);
  if (!elector_registry_add (elector_script_get_protocol (script), error))
    return FALSE;
  script = NULL;
  return TRUE;
}

void
elector_shipped_register (void)
{
  static gsize is_registered;
  guint n_traits = 0;
  const ElectorShippedTraits *traits = elector_shipped_get_traits (&n_traits);

  if (!g_once_init_enter (&is_registered))
    return;
  for (guint i = 0; i < n_traits; i++)
    {
      g_autoptr (GError) error = NULL;

      if (!register_algorithm (&traits[i], &error))
        g_critical ("Cannot register %s: %s", traits[i].id, error->message);
    }
  g_once_init_leave (&is_registered, TRUE);
}

ElectorCaptionFunc
elector_shipped_find_captions (const ElectorProtocol *protocol)
{
  guint n_traits = 0;
  const ElectorShippedTraits *traits = elector_shipped_get_traits (&n_traits);

  for (guint i = 0; i < n_traits && protocol->source != NULL; i++)
    {
      const ElectorProtocol *shipped = elector_registry_find_protocol (traits[i].id);

      if (shipped != NULL && g_strcmp0 (shipped->source, protocol->source) == 0)
        return traits[i].caption;
    }
  return NULL;
}
