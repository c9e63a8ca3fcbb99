/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What the files of the Setup panel share. */

#pragma once

#include "elector-effect-view.h"
#include "elector-network-rows.h"
#include "elector-setting-row.h"
#include "elector-setup-panel.h"
#include "ui/widgets/background-job.h"

typedef enum
{
  ELECTOR_SETUP_PARAMETERS,
  ELECTOR_SETUP_FEATURES,
  ELECTOR_SETUP_BUGS,
  ELECTOR_SETUP_CLUSTER,
  ELECTOR_SETUP_N_FOLDS
} ElectorSetupFoldKind;

typedef struct
{
  GtkWidget *expander;
  GtkLabel *changes; /* beside its title */
  GtkBox *rows;
} ElectorSetupFold;

/* The text rows: an ElectorGivenPart, or one of these. */
enum
{
  ELECTOR_SETUP_SITES = ELECTOR_N_GIVEN_PARTS,
  ELECTOR_SETUP_IDS,
  ELECTOR_SETUP_SEED,
  ELECTOR_SETUP_N_TEXTS
};

struct _ElectorSetupPanel
{
  ElectorView parent_instance;

  ElectorScenario *target; /* the simulation's scenario, or that of the job */
  ElectorContext *context; /* to which target belongs */
  ElectorBackgroundJob *job;
  ElectorRerunFlags flags;   /* of the job */
  ElectorScenario *preview;  /* what a slider that is being moved would make of target, or NULL */
  ElectorFault network_move; /* likewise for the network; its kind is NONE without one */
  GBytes *conditions;        /* the network and the stalls that the effect was last given */
  ElectorTime network_values[ELECTOR_N_TUNABLE_KINDS]; /* as they were last given, apart from previews */
  guint revision;                                      /* of the branches at that time */
  gboolean has_new_target;                             /* since then */
  gboolean has_figures;                                /* The effect was given a scenario of this run. */
  gboolean is_updating;                                /* The widgets follow the scenario. */
  gboolean is_applying;                                /* The job's result is being put on the stage. */
  guint back_step; /* the step of Undo in which a control has left the example of a figure, or 0 */

  /* The rows of one algorithm and preset. */
  const ElectorProtocol *protocol;
  const ElectorSystemPreset *product;
  GArray *tunables;
  GPtrArray *sliders;       /* of ElectorSettingRow, borrowed: two for each tunable. The second may be NULL. */
  GPtrArray *switches;      /* borrowed */
  guint32 bugs;             /* the options that are bugs, as bits */
  ElectorTradeOffAxis axis; /* the slider that was touched last, or else the timeout */
  gboolean has_axis;
  GtkLabel *model; /* what the preset's settings are in the model */

  ElectorSetupFold folds[ELECTOR_SETUP_N_FOLDS];
  ElectorSettingRow *texts[ELECTOR_SETUP_N_TEXTS];

  /* Template children */
  GtkBox *content;
  GtkSpinButton *nodes;
  GtkBox *main_rows;
  GtkLabel *margin;
  GtkLabel *warning;
  GtkLabel *notice;
  GtkWidget *product_box;
  ElectorNetworkRows *network;
  ElectorEffectView *effect;
};

/* elector-setup-panel.c */
void elector_setup_show (ElectorSetupPanel *self);
void elector_setup_note_change (GString *changes, const char *name);
void elector_setup_fold_show (const ElectorSetupFold *self, const GString *changes, gboolean is_visible);

/* setup-replay.c. A change begins with the first, and is applied with the second, which takes over parts. */
void elector_setup_begin_change (ElectorSetupPanel *self, ElectorScenarioParts *parts);
void elector_setup_apply (ElectorSetupPanel *self, ElectorScenarioParts *parts);
void elector_setup_finish_change (ElectorSetupPanel *self);
gboolean elector_setup_follow_code (ElectorSetupPanel *self);
void elector_setup_restore_defaults (ElectorSetupPanel *self);
void elector_setup_show_example (ElectorSetupPanel *self, ElectorScenario *example, gint64 start);
gboolean elector_setup_shows_example (ElectorSetupPanel *self);
void elector_setup_leave_example (ElectorSetupPanel *self);

/* setup-algorithm.c */
void elector_setup_show_algorithm (ElectorSetupPanel *self, ElectorScenario *scenario);
void elector_setup_choose_point (ElectorSetupPanel *self, gint64 value);
void elector_setup_reset_sliders (ElectorSetupPanel *self);

/* setup-cluster.c */
void elector_setup_init_cluster (ElectorSetupPanel *self);
void elector_setup_show_cluster (ElectorSetupPanel *self, ElectorScenario *scenario);
