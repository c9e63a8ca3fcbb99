/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The figures of experiments/trade-off.h, and their plot. They are measured in the background, and only while mapped.
 *
 * Signal "show-run" (ElectorScenario *, gint64 start): a figure was clicked.
 * Signal "chosen" (gint64 value): a point of the plot was clicked. */

#pragma once

#include "experiments/trade-off.h"

#include <gtk/gtk.h>

#define ELECTOR_TYPE_EFFECT_VIEW (elector_effect_view_get_type ())
G_DECLARE_FINAL_TYPE (ElectorEffectView, elector_effect_view, ELECTOR, EFFECT_VIEW, GtkBox)

/* Why there is a new scenario. */
typedef enum
{
  ELECTOR_EFFECT_PREVIEW, /* A slider is being moved. The whole drag is one change. */
  ELECTOR_EFFECT_CHANGE,
  ELECTOR_EFFECT_SEEK, /* The network is another one at the cursor, which is no change. */
} ElectorEffectCause;

/* scenario is a healthy cluster. One that equals the last is not measured again. axis is NULL if there is no plot. */
void elector_effect_view_set_scenario (ElectorEffectView *self, ElectorScenario *scenario,
                                       const ElectorTradeOffAxis *axis, ElectorEffectCause cause);

/* Shows reason in place of the figures and the plot, and measures nothing. NULL brings them back. */
void elector_effect_view_withhold (ElectorEffectView *self, const char *reason);

/* The next scenario is another run, and is compared with nothing. */
void elector_effect_view_forget_past (ElectorEffectView *self);
gboolean elector_effect_view_is_busy (ElectorEffectView *self);

/* Moves the plot to the end of another box, or back with NULL. */
void elector_effect_view_lend_plot (ElectorEffectView *self, GtkBox *box);
