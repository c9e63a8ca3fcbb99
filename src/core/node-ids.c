/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "core/node-ids.h"

#include "base/error.h"
#include "base/intern.h"
#include "base/units.h"
#include "core/given-text.h"
#include "core/sites.h"

#include <glib/gi18n-lib.h>
#include <inttypes.h>
#include <stdlib.h>

/* Row i describes both node i + 1 and ring position i. */
typedef struct
{
  guint32 id;              /* of node i + 1 */
  guint16 position;        /* of node i + 1 */
  ElectorNodeId ring_node; /* at position i */
} Row;

/* Interned, so configurations can be copied and compared by value. */
struct ElectorNodeIds
{
  const ElectorSites *sites; /* or NULL */
  guint32 n_nodes;
  gboolean is_default; /* The ids are 1 .. n, in that order. */
  Row rows[];
};

static int
compare_rows (const void *a, const void *b)
{
  const Row *one = a;
  const Row *other = b;

  return (one->id > other->id) - (one->id < other->id);
}

static void
set_table (ElectorConfig *self, const guint32 *ids, guint n_ids, const ElectorSites *sites)
{
  gsize size = sizeof (struct ElectorNodeIds) + n_ids * sizeof (Row);
  g_autofree struct ElectorNodeIds *table = g_malloc0 (size);
  gboolean is_default = TRUE;

  table->n_nodes = n_ids;
  for (guint i = 0; i < n_ids; i++)
    {
      table->rows[i] = (Row) { .id = ids[i], .position = (guint16) i };
      is_default = is_default && ids[i] == i + 1;
    }
  qsort (table->rows, n_ids, sizeof (Row), compare_rows);
  for (guint i = 0; i < n_ids; i++)
    table->rows[table->rows[i].position].ring_node = (ElectorNodeId) (i + 1);
  table->sites = sites;
  table->is_default = is_default;
  self->n_nodes = n_ids;
  self->ids = is_default && sites == NULL ? NULL : elector_intern (table, size);
}

void
elector_config_set_ids (ElectorConfig *self, const guint32 *ids, guint n_ids)
{
  set_table (self, ids, n_ids, NULL);
}

/* Returns NULL for the ids 1 .. n. Ids do not outlast a change of n_nodes. */
static const Row *
get_rows (const ElectorConfig *self)
{
  return self->ids != NULL && self->ids->n_nodes == self->n_nodes && !self->ids->is_default ? self->ids->rows : NULL;
}

guint32
elector_config_get_id (const ElectorConfig *self, guint node)
{
  const Row *rows = get_rows (self);

  return rows != NULL && node - 1 < self->n_nodes ? rows[node - 1].id : node;
}

ElectorNodeId
elector_config_find_id (const ElectorConfig *self, guint64 id)
{
  const Row *rows = get_rows (self);
  const Row *found = NULL;

  if (rows == NULL)
    return id <= self->n_nodes ? (ElectorNodeId) id : ELECTOR_NO_NODE;
  if (id <= ELECTOR_MAX_ID)
    found = bsearch (&(Row) { .id = (guint32) id }, rows, self->n_nodes, sizeof (Row), compare_rows);
  return found != NULL ? (ElectorNodeId) (found - rows + 1) : ELECTOR_NO_NODE;
}

ElectorNodeId
elector_config_get_ring_node (const ElectorConfig *self, guint position)
{
  const Row *rows = get_rows (self);

  return rows != NULL ? rows[position].ring_node : (ElectorNodeId) (position + 1);
}

guint
elector_config_get_ring_position (const ElectorConfig *self, guint node)
{
  const Row *rows = get_rows (self);

  return rows != NULL ? rows[node - 1].position : node - 1;
}

static guint32
get_id_at (const ElectorConfig *self, guint position)
{
  return elector_config_get_id (self, elector_config_get_ring_node (self, position));
}

const ElectorSites *
elector_config_get_sites (const ElectorConfig *self)
{
  return self->ids != NULL && self->ids->n_nodes == self->n_nodes ? self->ids->sites : NULL;
}

void
elector_config_set_sites (ElectorConfig *self, const ElectorSites *sites)
{
  g_autofree guint32 *ids = g_new (guint32, self->n_nodes);

  for (guint i = 0; i < self->n_nodes; i++)
    ids[i] = get_id_at (self, i);
  set_table (self, ids, self->n_nodes, sites->n_sites > 0 ? elector_intern (sites, sizeof *sites) : NULL);
}

char *
elector_config_format_ids (const ElectorConfig *self)
{
  GString *text = g_string_new (NULL);

  for (guint first = 0; first < self->n_nodes;)
    {
      guint last = first;

      while (last + 1 < self->n_nodes && get_id_at (self, last + 1) == get_id_at (self, last) + 1)
        last++;
      g_string_append_printf (text, "%s%u", first > 0 ? "," : "", get_id_at (self, first));
      if (last >= first + 2)
        {
          g_string_append_printf (text, "..%u", get_id_at (self, last));
          first = last;
        }
      first++;
    }
  return g_string_free (text, FALSE);
}

gboolean
elector_config_has_ids (const ElectorConfig *self)
{
  return get_rows (self) != NULL;
}

gboolean
elector_config_parse_node (const ElectorConfig *self, const char *text, ElectorNodeId *node, GError **error)
{
  g_autofree char *ids = NULL;
  guint64 id = 0;

  if (!elector_parse_number (text, 0, G_MAXUINT32, &id, error))
    return elector_config_blame_site (self, text, error);
  *node = elector_config_find_id (self, id);
  if (*node != ELECTOR_NO_NODE)
    return TRUE;
  if (!elector_config_has_ids (self))
    return elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("there is no node %" PRIu64 ": the nodes are 1 to %u"), id,
                           self->n_nodes);
  ids = elector_config_format_ids (self);
  return elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("there is no node %" PRIu64 ": the ids are %s"), id, ids);
}

void
elector_config_resize (ElectorConfig *self, guint n_nodes)
{
  const ElectorConfig old = *self;
  g_autofree guint32 *ids = g_new (guint32, n_nodes);
  guint32 next = elector_config_get_id (self, self->n_nodes);

  for (guint i = 0; i < n_nodes; i++)
    if (i < self->n_nodes)
      ids[i] = get_id_at (self, i);
    else
      {
        do
          next = (next + 1) % (ELECTOR_MAX_ID + 1);
        while (elector_config_find_id (self, next) != ELECTOR_NO_NODE);
        ids[i] = next;
      }
  elector_config_set_ids (self, ids, n_nodes);
  elector_config_carry_given (self, &old);
  elector_config_carry_sites (self, &old);
}
