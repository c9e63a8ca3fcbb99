/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "export/showdown-shot.h"

#include "base/csv.h"
#include "core/node-ids.h"
#include "run/run-file.h"
#include "trace/quantity.h"

#include <glib/gi18n-lib.h>
#include <inttypes.h>
#include <string.h>

static void
take_side (ElectorShowdownSide *self, ElectorShowdown *showdown, guint i)
{
  ElectorSimulation *contestant = elector_showdown_get_contestant (showdown, i);
  const char *branch = elector_showdown_get_branch_name (showdown, i);

  self->trace = g_object_ref (elector_simulation_get_trace (contestant));
  self->run = g_object_ref (elector_simulation_get_run (contestant));
  self->name = g_strdup (branch != NULL ? branch : _(elector_trace_get_config (self->trace)->protocol->name));
}

ElectorShowdownShot *
elector_showdown_shot_new (ElectorShowdown *showdown)
{
  ElectorShowdownShot *self = g_new0 (ElectorShowdownShot, 1);

  self->title = g_strdup (elector_scenario_get_title (elector_showdown_get_script (showdown)));
  self->time = elector_simulation_get_time (elector_showdown_get_timekeeper (showdown));
  self->n_sides = elector_showdown_get_n_contestants (showdown);
  self->end = ELECTOR_NEVER;
  for (guint i = 0; i < self->n_sides; i++)
    {
      take_side (&self->sides[i], showdown, i);
      self->end = MIN (self->end, elector_trace_get_end (self->sides[i].trace)->time);
    }
  self->end = MAX (self->end, self->time);
  return self;
}

void
elector_showdown_shot_free (ElectorShowdownShot *self)
{
  for (guint i = 0; i < self->n_sides; i++)
    {
      g_free (self->sides[i].name);
      g_object_unref (self->sides[i].run);
      g_object_unref (self->sides[i].trace);
    }
  g_free (self->title);
  g_free (self);
}

/* Makes state, which is zeroed and has to be cleared, that of a time. */
void
elector_showdown_side_get_state (const ElectorShowdownSide *self, ElectorTime time, ElectorState *state)
{
  guint position = G_MAXUINT;

  elector_trace_seek (self->trace, state, &position, elector_trace_find_time (self->trace, time), time);
}

/* One row: what is counted, of which kind, and how much. */
static void
append_row (GString *text, const char *head, const char *quantity, const char *kind, gint64 value,
            const ElectorConfig *config)
{
  g_string_append_printf (text, "%s,%s,%s,%" PRId64, head, quantity, kind, value);
  if (elector_config_has_ids (config))
    elector_recipe_append_node_ids (text, config);
  g_string_append_c (text, '\n');
}

static void
append_quantity (GString *text, const char *head, const ElectorQuantity *quantity, const ElectorCounts *counts,
                 const ElectorConfig *config)
{
  gboolean is_write = (quantity->flags & ELECTOR_QUANTITY_WRITES) != 0;
  g_autofree char *name = is_write ? g_strdup ("writes") : elector_quantity_format_member (quantity);
  gint64 value = 0;

  if (elector_counts_get (counts, quantity, ELECTOR_ALL_PARTS, &value, NULL))
    append_row (text, head, name, is_write ? quantity->id + strlen ("writes-") : "", value, config);
  for (guint i = 0; i < elector_quantity_get_n_parts (quantity, config); i++)
    if (elector_counts_get (counts, quantity, (int) i, &value, NULL))
      append_row (text, head, name, elector_quantity_get_part_id (quantity, config, i), value, config);
}

static void
append_side (GString *text, const ElectorShowdownSide *self, ElectorTime time)
{
  g_autofree char *recipe = elector_recipe_format_run (self->run, time);
  g_autoptr (GString) head = g_string_new (NULL);
  ElectorState state = { 0 };
  ElectorCounts counts;
  guint n;
  const ElectorQuantity *quantities = elector_quantities_get (&n);

  elector_showdown_side_get_state (self, time, &state);
  elector_counts_read (&counts, &state);
  g_string_append_printf (head, "%s,%" PRId64 ",", recipe, time);
  elector_csv_append_field (head, self->name);
  for (guint i = 0; i < n; i++)
    if (elector_quantity_is_counted (&quantities[i]))
      append_quantity (text, head->str, &quantities[i], &counts, state.config);
  elector_state_clear (&state);
}

/* What each run has cost up to a time, a row for each number. Times are microseconds. Owned. */
char *
elector_showdown_shot_to_csv (const ElectorShowdownShot *self, ElectorTime time)
{
  g_autofree char *ids = elector_recipe_format_ids ();
  GString *text = g_string_new (ids);

  g_string_append (text, ",time_us,contestant,measure,kind,value");
  if (self->n_sides > 0 && elector_config_has_ids (elector_trace_get_config (self->sides[0].trace)))
    g_string_append (text, ",ids");
  g_string_append_c (text, '\n');
  for (guint i = 0; i < self->n_sides; i++)
    append_side (text, &self->sides[i], time);
  return g_string_free (text, FALSE);
}
