/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "core/listing-converter.h"

#include "core/node-ids.h"

json_t *
elector_conversion_node (const ElectorConversion *self, guint node)
{
  return node != ELECTOR_NO_NODE ? json_integer (elector_config_get_id (self->config, node)) : json_null ();
}

json_t *
elector_conversion_set (json_t *items)
{
  return json_pack ("{s:o}", "$set", items);
}

json_t *
elector_conversion_tuple (json_t *items)
{
  return json_pack ("{s:o}", "$tuple", items);
}

json_t *
elector_conversion_dict (json_t *pairs)
{
  return json_pack ("{s:o}", "$dict", pairs);
}

/* A long log has few terms, so it travels as pairs of a term and a count. step_probe.py expands them. */
json_t *
elector_conversion_log (const ElectorConversion *self, guint32 first, guint32 last)
{
  ElectorEntries log = elector_entries_get_prefix (self->log, last);
  json_t *runs = json_array ();

  while (log.last != NULL && log.length > first)
    {
      guint32 before = MAX (log.last->first - 1, first);

      json_array_insert_new (runs, 0,
                             json_pack ("[I,I]", (json_int_t) log.last->term, (json_int_t) (log.length - before)));
      log = elector_entries_get_prefix (log, before);
    }
  return json_pack ("{s:o}", "$runs", runs);
}
