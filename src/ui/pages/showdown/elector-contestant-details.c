/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-contestant-details.h"

#include "trace/history.h"
#include "trace/quantity.h"
#include "ui/views/headline/elector-headline.h"
#include "ui/widgets/helpers.h"
#include "ui/widgets/template.h"

#include <glib/gi18n.h>

struct _ElectorContestantDetails
{
  ElectorView parent_instance;

  /* Template children */
  GtkLabel *name;
  GtkLabel *note;
  GtkLabel *stored;
  GtkLabel *counters;
};

ELECTOR_DEFINE_TEMPLATE_TYPE (ElectorContestantDetails, elector_contestant_details, ELECTOR_TYPE_VIEW)

/* Returns a line for each quantity that has been counted. */
static char *
format_counters (const ElectorCounts *counts, const ElectorState *state)
{
  GString *text = g_string_new (NULL);
  guint n;
  const ElectorQuantity *quantities = elector_quantities_get (&n);

  for (guint i = 0; i < n; i++)
    {
      g_autofree char *number = elector_counts_format (counts, &quantities[i]);
      g_autofree char *detail = elector_counts_format_detail (counts, &quantities[i], state->config);

      if ((quantities[i].flags & ELECTOR_QUANTITY_COMPARED) != 0 && elector_counts_uses (counts, &quantities[i]))
        g_string_append_printf (text, detail != NULL ? "%s%s: %s (%s)" : "%s%s: %s", text->len > 0 ? "\n" : "",
                                _ (quantities[i].name), number, detail);
    }
  return g_string_free (text, FALSE);
}

static void
elector_contestant_details_update (ElectorView *view, ElectorSimulation *simulation)
{
  ElectorContestantDetails *self = ELECTOR_CONTESTANT_DETAILS (view);
  const ElectorState *state = elector_simulation_get_state (simulation);
  g_autofree char *note =
      elector_history_format_two_leaders (elector_trace_get_history (elector_simulation_get_trace (simulation)), state);
  g_autofree char *writes = NULL;
  g_autofree char *counters = NULL;
  ElectorCounts counts;

  elector_counts_read (&counts, state);
  writes = counts.writes_asked > 0 ? elector_counts_format_writes (&counts) : NULL;
  counters = format_counters (&counts, state);
  elector_label_tell (self->note, note);
  elector_label_tell (self->stored, writes);
  gtk_label_set_label (self->counters, counters);
}

static void
elector_contestant_details_class_init (ElectorContestantDetailsClass *klass)
{
  ELECTOR_VIEW_CLASS (klass)->update = elector_contestant_details_update;
  ELECTOR_ENSURE_TYPES (ELECTOR_TYPE_HEADLINE);
  elector_view_class_set_template (klass, "/org/elector/Elector/elector-contestant-details.ui");
  ELECTOR_BIND_CHILDREN (GTK_WIDGET_CLASS (klass), ElectorContestantDetails, name, note, stored, counters);
}

void
elector_contestant_details_set_name (ElectorContestantDetails *self, const char *name)
{
  gtk_label_set_label (self->name, name);
}
