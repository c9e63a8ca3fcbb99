/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A number of a scenario that a slider can set: a parameter of the algorithm, a setting of the preset, or a condition
 * of the network. Durations are in microseconds, and other numbers in millionths.
 *
 * Sliders, fields and the plot all set a value as text, so they all get the product's refusals. */

#pragma once

#include "run/elector-scenario.h"

typedef enum
{
  ELECTOR_TUNABLE_ALGORITHM, /* a parameter or a setting */
  ELECTOR_TUNABLE_DELAY,
  ELECTOR_TUNABLE_LOSS,
  ELECTOR_TUNABLE_PACKET_LOSS,
  ELECTOR_TUNABLE_STALLS, /* their duration */
  ELECTOR_N_TUNABLE_KINDS
} ElectorTunableKind;

typedef struct
{
  ElectorParameter declared;           /* For a setting, it is made up from the preset. */
  const ElectorPresetSetting *setting; /* NULL for a parameter */
  guint index;                         /* among the settings or the parameters */
  gboolean is_main;                    /* It is shown unfolded. */
  ElectorTunableKind kind;
} ElectorTunable;

/* Returns the settings and then the parameters. Each part begins with the heartbeat and the timeouts for the leader. */
GArray *elector_tunables_list (ElectorScenario *scenario);

/* Finds the timeout that detects the failure of a leader, if one is declared. */
gboolean elector_tunables_find_timeout (ElectorScenario *scenario, ElectorTunable *timeout);

/* Returns a condition of the network. The steps of the delay reach around both the scenario's delay and the default. */
ElectorTunable elector_tunable_for_network (ElectorTunableKind kind, ElectorScenario *scenario);

/* Returns the fault that gives a condition this value. A delay keeps the proportions of the present one. */
ElectorFault elector_tunable_make_fault (const ElectorTunable *self, ElectorTime value, ElectorRange delay);

/* Makes such a fault hold from the start, in place of the faults of its kind. */
void elector_scenario_parts_set_condition (ElectorScenarioParts *self, const ElectorFault *fault);

/* The stalls of a slider or a menu. Their interval depends on no timeout, so that timeouts can be compared. */
ElectorStalls elector_tunable_make_stalls (ElectorTime duration);

gboolean elector_tunable_is_share (const ElectorTunable *self);
char *elector_tunable_format_title (const ElectorTunable *self);

/* A setting whose parameter was set directly has the lower end of that parameter. */
ElectorRange elector_tunable_get (const ElectorTunable *self, ElectorScenario *scenario);

/* Returns the positions of a slider for one end, as ascending ElectorTime items. */
GArray *elector_tunable_list_steps (const ElectorTunable *self, gboolean is_upper);

/* Returns a text that elector_tunable_set() reads. */
char *elector_tunable_format (const ElectorTunable *self, ElectorTime value);

/* Sets a parameter or a setting. A single value sets one end of a range, and the upper end follows the lower in
 * proportion. On failure, nothing changes. Errors: ELECTOR_ERROR. */
gboolean elector_tunable_set (const ElectorTunable *self, ElectorScenarioParts *parts, gboolean is_upper,
                              const char *text, GError **error);

/* Sets any tunable as its slider would. Returns FALSE if the value is refused. */
gboolean elector_tunable_move (const ElectorTunable *self, ElectorScenarioParts *parts, gboolean is_upper,
                               ElectorTime value);

/* Returns the range that begins at low and has the same proportions, to four digits. */
ElectorRange elector_range_scale_to (ElectorRange range, ElectorTime low);
