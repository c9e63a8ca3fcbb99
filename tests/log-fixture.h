/* SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "core/state.h"

/* Returns all logs with one digit for each entry's term, like "12|12|1". */
static inline char *
log_fixture_format (const ElectorState *state)
{
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < state->config->n_nodes; i++)
    {
      ElectorEntries log = state->safety.nodes[i].log;

      if (i > 0)
        g_string_append_c (text, '|');
      for (guint32 index = 1; index <= log.length; index++)
        g_string_append_printf (text, "%u", elector_entries_get_term (log, index));
    }
  return g_string_free (text, FALSE);
}
