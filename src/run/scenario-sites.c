/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Sites as users type them: by their sizes, or by their nodes as in a file. */

#include "base/error.h"
#include "base/spelling.h"
#include "base/units.h"
#include "core/node-ids.h"
#include "core/sites.h"
#include "core/stores.h"
#include "run/scenario-preset.h"

#include <glib/gi18n-lib.h>

static gboolean
refuse_form (const char *text, GError **error)
{
  if (g_regex_match_simple ("arbiter|observer|witness|learner", text, G_REGEX_CASELESS, 0))
    return elector_refuse (error, ELECTOR_ERROR_RANGE, "%s: %s", text, elector_preset_describe_weights ());
  return elector_refuse (error, ELECTOR_ERROR_SYNTAX,
                         _ ("cannot read “%s”: write the sizes of the sites, like “3+2” or “East=3+West=2”, or their "
                            "nodes, like “East: 1,2,3 | West: 4,5”"),
                         text);
}

/* Sets the number of nodes that are no servers; or only checks it, unless may_resize is set. */
gboolean
elector_scenario_parts_set_members (ElectorScenarioParts *self, guint n_members, gboolean may_resize, GError **error)
{
  guint n_servers = elector_config_list_servers (&self->config).n;

  if (n_members + n_servers == self->config.n_nodes)
    return TRUE;
  if (!may_resize)
    return elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("this makes the number of members %u, but it is already %u"),
                           n_members, self->config.n_nodes - n_servers);
  if (n_members + n_servers > ELECTOR_MAX_NODES)
    return elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("this makes the number of members %u, but the limit is %u"),
                           n_members, ELECTOR_MAX_NODES - n_servers);
  return elector_scenario_parts_set_size (self, n_members + n_servers - elector_preset_count_servers (&self->use),
                                          error);
}

/* The members fill the sites in the order of their ids. */
static gboolean
set_sizes (ElectorScenarioParts *self, const char *text, gboolean may_resize, GError **error)
{
  g_auto (GStrv) names = g_strsplit (text, "+", ELECTOR_MAX_SITES + 1);
  g_autoptr (GString) lists = g_string_new (NULL);
  guint64 sizes[ELECTOR_MAX_SITES] = { 0 };
  guint n_members = 0;

  for (guint i = 0; names[i] != NULL; i++)
    {
      char *mark = strpbrk (names[i], ":=");

      if (i == ELECTOR_MAX_SITES)
        return elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("there can be at most %d sites"), ELECTOR_MAX_SITES);
      if (!elector_parse_number (g_strstrip (mark != NULL ? mark + 1 : names[i]), 1, G_MAXINT16, &sizes[i], NULL))
        return refuse_form (text, error);
      *(mark != NULL ? mark : names[i]) = '\0';
      n_members += (guint) sizes[i];
    }
  if (!elector_scenario_parts_set_members (self, n_members, may_resize, error))
    return FALSE;
  for (guint i = 0, node = 1; names[i] != NULL; i++)
    {
      g_string_append_printf (lists, "|%s:", names[i]);
      for (; sizes[i] > 0 && node <= self->config.n_nodes; node++)
        if (!elector_config_is_server (&self->config, node))
          g_string_append_printf (lists, "%u%s", elector_config_get_id (&self->config, node),
                                  --sizes[i] > 0 ? "," : "");
    }
  return elector_config_parse_sites (&self->config, lists->str, error);
}

/* The highest node gives the size. No member may then be left out, so that "3,2" and "East: 3 | West: 2" are not
 * mistaken for nodes. */
static gboolean
resize_for_nodes (ElectorScenarioParts *self, const char *text, GError **error)
{
  ElectorConfig largest = self->config;
  guint n_nodes = ELECTOR_MAX_NODES;

  largest.ids = NULL;
  largest.n_nodes = n_nodes;
  if (!elector_config_parse_sites (&largest, text, error))
    return FALSE;
  while (n_nodes > 0 && elector_config_get_site (&largest, n_nodes) == ELECTOR_NO_SITE)
    n_nodes--;
  for (guint node = 1; node <= n_nodes; node++)
    if (elector_config_get_site (&largest, node) == ELECTOR_NO_SITE && !elector_config_is_server (&largest, node))
      return elector_refuse (error, ELECTOR_ERROR_RANGE,
                             _ ("“%s” lists nodes, and leaves node %u out; for sizes, write “3+2” or “East=3+West=2”"),
                             text, node);
  return n_nodes == 0 || elector_scenario_parts_set_n_nodes (self, n_nodes, error);
}

/* Reads "3+2" or "East=3+West=2", where sizes count members and servers are in no site; or the text of the key "sites".
 * If may_resize is set, the sites also give the number of nodes. Errors: ELECTOR_ERROR. */
gboolean
elector_scenario_parts_set_sites (ElectorScenarioParts *self, const char *text, gboolean may_resize, GError **error)
{
  g_autofree char *plain = elector_spelling_normalize (text);
  gboolean has_nodes = strchr (plain, '|') != NULL || (strchr (plain, ':') != NULL && strchr (plain, '+') == NULL)
                       || elector_spelling_is_same_name (plain, "none");

  if (!has_nodes)
    return *plain != '\0' ? set_sizes (self, plain, may_resize, error) : refuse_form (plain, error);
  return (!may_resize || resize_for_nodes (self, plain, error))
         && elector_config_parse_sites (&self->config, plain, error);
}
