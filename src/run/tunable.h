/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A number of a scenario that a slider can set: a parameter of the algorithm, or a setting of the preset. Durations are
 * in microseconds, and other numbers in millionths.
 *
 * Sliders, fields and the plot all set a value as text, so they all get the product's refusals. */

#pragma once

#include "run/elector-scenario.h"

typedef struct
{
  ElectorParameter declared;           /* For a setting, it is made up from the preset. */
  const ElectorPresetSetting *setting; /* NULL for a parameter */
  guint index;                         /* among the settings or the parameters */
  gboolean is_main;                    /* It is shown unfolded. */
} ElectorTunable;

/* Returns the settings and then the parameters. Each part begins with the heartbeat and the timeouts for the leader. */
GArray *elector_tunables_list (ElectorScenario *scenario);

/* Finds the timeout that detects the failure of a leader, if one is declared. */
gboolean elector_tunables_find_timeout (ElectorScenario *scenario, ElectorTunable *timeout);

char *elector_tunable_format_title (const ElectorTunable *self);
ElectorRange elector_tunable_get (const ElectorTunable *self, ElectorScenario *scenario);

/* Returns the positions of a slider for one end, as ascending ElectorTime items. */
GArray *elector_tunable_list_steps (const ElectorTunable *self, gboolean is_upper);

/* Returns a text that elector_tunable_set() reads. */
char *elector_tunable_format (const ElectorTunable *self, ElectorTime value);

/* A single value sets one end of a range, and the upper end follows the lower in proportion. On failure, nothing
 * changes. Errors: ELECTOR_ERROR. */
gboolean elector_tunable_set (const ElectorTunable *self, ElectorScenarioParts *parts, gboolean is_upper,
                              const char *text, GError **error);

/* Returns the range that begins at low and has the same proportions, to four digits. */
ElectorRange elector_range_scale_to (ElectorRange range, ElectorTime low);
