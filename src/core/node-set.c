/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "core/node-set.h"

#include <glib/gi18n-lib.h>

ElectorNodeId
elector_node_set_get_first (const ElectorNodeSet *self)
{
  for (guint node = 1; node <= ELECTOR_MAX_NODES && self->n > 0; node++)
    if (elector_node_set_has (self, node))
      return (ElectorNodeId) node;
  return ELECTOR_NO_NODE;
}

char *
elector_node_set_format (const ElectorNodeSet *self, const ElectorConfig *config, guint max_named)
{
  g_autoptr (GString) list = g_string_new (NULL);
  g_autofree char *last = NULL;
  guint n = 0;

  for (guint node = 1; node <= config->n_nodes && last == NULL; node++)
    {
      if (!elector_node_set_has (self, node))
        continue;
      if (++n == self->n)
        last = g_strdup (elector_config_name_node (config, node));
      else if (n > max_named)
        last = g_strdup_printf (_ ("%u others"), self->n - max_named);
      else
        g_string_append_printf (list, "%s%s", n > 1 ? ", " : "", elector_config_name_node (config, node));
    }
  /* Translators: a list with commas, and its last item */
  return n == 1 ? g_steal_pointer (&last) : g_strdup_printf (C_ ("list", "%s and %s"), list->str, last);
}
