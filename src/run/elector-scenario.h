/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Everything that is needed to start a run. Immutable. */

#pragma once

#include "base/key-reader.h"
#include "core/fault.h"
#include "core/given-text.h"
#include "core/network.h"
#include "core/protocol.h"
#include "run/preset.h"
#include "sim/world.h"

#include <gio/gio.h>

#define ELECTOR_TYPE_SCENARIO (elector_scenario_get_type ())
G_DECLARE_FINAL_TYPE (ElectorScenario, elector_scenario, ELECTOR, SCENARIO, GObject)

/* What is run when nobody says otherwise; the algorithm is then the first of the registry. */
#define ELECTOR_STANDARD_NODES 5
#define ELECTOR_STANDARD_SEED 1

/* The parts of a scenario while it is put together. Zero it, or call elector_scenario_parts_init(). */
typedef struct
{
  char *title;       /* owned, or NULL */
  char *description; /* owned, or NULL */
  char *tag;         /* owned, or NULL */
  char *point;       /* owned, or NULL; see run/scenario-point.h */
  GError *point_missed;    /* owned: the complaint, with file and line, if the run never reaches the point */
  ElectorScenario *origin; /* owned, or NULL: of a copy with a point, which it keeps only if its run is the same */
  ElectorConfig config;
  ElectorNetworkConfig network;
  guint64 seed;
  ElectorTime until; /* when it has told its story, although a run can go on; ELECTOR_NEVER: it names no end */
  guint32 fail_on;   /* Bit i: a violation of ElectorProperty i fails the run, even if it is not guaranteed. */
  GArray *faults;    /* of ElectorFault, owned, in any order */
  const char *file;  /* interned, or NULL: where the faults with a line are from */
  ElectorNodeId leader; /* the node that the faults take for the leader, or 0; they follow it to another size or seed */
  ElectorPresetUse use; /* see run/scenario-preset.h; files store the parameters that it has resolved */
  ElectorPresetUse former_use; /* of the algorithm whose edited copy runs here; it returns with that algorithm */
  guint revision;       /* of the model, as its file records it; otherwise 0 */
  guint simulator_revision; /* likewise */
} ElectorScenarioParts;

/* Counts the corrections that belong to no algorithm, and so raise no algorithm's revision. Revision 1 has changed the
 * long stalls of packet loss, and revision 2 the client. A preset names the revision in which it has gained a rule. */
#define ELECTOR_SIMULATOR_REVISION 2

/* The versions of the formats. A run is a scenario and branches of what was done to it. */
#define ELECTOR_SCENARIO_VERSION 1
#define ELECTOR_RUN_VERSION 2

/* In bytes. No run is so long; what is opened by mistake may be. */
#define ELECTOR_FILE_SIZE_MAX (100 * 1000 * 1000)

#define ELECTOR_BRANCH_GROUP_PREFIX "branch "

extern const char *const elector_network_parameters[]; /* ends with NULL */
gboolean elector_config_is_network_parameter (const ElectorConfig *self, const char *key);
gboolean elector_scenario_parts_set_network (ElectorScenarioParts *self, const char *key, const char *value,
                                             GError **error);

void elector_scenario_parts_init (ElectorScenarioParts *self, const ElectorProtocol *protocol, guint n_nodes);
void elector_scenario_parts_copy (ElectorScenarioParts *self, ElectorScenario *scenario);
void elector_scenario_parts_clear (ElectorScenarioParts *self);
void elector_scenario_parts_drop_point (ElectorScenarioParts *self);
void elector_scenario_parts_end (ElectorScenarioParts *self, ElectorTime until);
void elector_scenario_parts_set_protocol (ElectorScenarioParts *self, const ElectorProtocol *protocol);
gboolean elector_scenario_parts_set_ids (ElectorScenarioParts *self, const char *text, GError **error);
gboolean elector_scenario_parts_set_n_nodes (ElectorScenarioParts *self, guint n_nodes, GError **error);
void elector_scenario_parts_resize (ElectorScenarioParts *self, guint n_nodes);
void elector_scenario_parts_follow_leader (ElectorScenarioParts *self);
gboolean elector_scenario_parts_set_given (ElectorScenarioParts *self, ElectorGivenPart part, const char *text,
                                           gboolean may_resize, GError **error);
gboolean elector_scenario_parts_set (ElectorScenarioParts *self, const char *key, const char *value, GError **error);
gboolean elector_scenario_parts_has_parameter (const ElectorScenarioParts *self, const char *key);
gboolean elector_scenario_parts_set_parameter (ElectorScenarioParts *self, const char *key, const char *value,
                                               GError **error);
gboolean elector_scenario_parts_set_rule (ElectorScenarioParts *self, const char *id, gboolean on, GError **error);
gboolean elector_scenario_parts_add_fault (ElectorScenarioParts *self, const char *text, GError **error);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (ElectorScenarioParts, elector_scenario_parts_clear)

ElectorScenario *elector_scenario_new (ElectorScenarioParts *parts);
ElectorScenario *elector_scenario_new_standard (const ElectorProtocol *protocol, guint n_nodes, guint64 seed);
ElectorScenario *elector_scenario_new_resized (ElectorScenario *other, guint n_nodes);
ElectorScenario *elector_scenario_new_from_file (GFile *file, GError **error);
ElectorScenario *elector_scenario_new_from_data (const char *data, gssize length, const char *name, GError **error);

void elector_scenario_write (ElectorScenario *self, GKeyFile *keys, gboolean is_run);
char *elector_scenario_to_data (ElectorScenario *self);
void elector_scenario_write_product (ElectorScenario *self, GKeyFile *keys);
void elector_scenario_write_revision (ElectorScenario *self, GKeyFile *keys);
void elector_scenario_write_simulator_revision (ElectorScenario *self, GKeyFile *keys);
char *elector_scenario_format_found (ElectorScenario *self);
guint elector_scenario_get_revision (ElectorScenario *self);
gboolean elector_scenario_has_other_revision (ElectorScenario *self);
gboolean elector_scenario_has_older_simulator (ElectorScenario *self, guint revision);
gboolean elector_scenario_has_corrected_client (ElectorScenario *self);
gboolean elector_scenario_differs_only_at_shutdown (ElectorScenario *self);
char *elector_scenario_format_correction (ElectorScenario *self);
gboolean elector_scenario_save (ElectorScenario *self, GFile *file, GError **error);
ElectorScenario *elector_scenario_read (ElectorKeyReader *reader, guint newest, const char *const *beyond,
                                        GError **error);
GBytes *elector_scenario_load_bytes (GFile *file, GError **error);
char *elector_scenario_load_text (GFile *file, gsize *length, GError **error);

gboolean elector_scenario_plays_run_of (ElectorScenario *self, ElectorScenario *other);
const char *elector_scenario_get_title (ElectorScenario *self);
const char *elector_scenario_get_description (ElectorScenario *self);
const char *elector_scenario_get_tag (ElectorScenario *self);
const char *elector_scenario_get_point (ElectorScenario *self, const GError **missed);
const ElectorConfig *elector_scenario_get_config (ElectorScenario *self);
const ElectorNetworkConfig *elector_scenario_get_network (ElectorScenario *self);
const ElectorPresetUse *elector_scenario_get_preset (ElectorScenario *self);
const ElectorSystemPreset *elector_scenario_get_product (ElectorScenario *self);
guint64 elector_scenario_get_seed (ElectorScenario *self);
ElectorTime elector_scenario_get_start (ElectorScenario *self);
ElectorTime elector_scenario_get_until (ElectorScenario *self);
guint32 elector_scenario_get_fail_on (ElectorScenario *self);
const ElectorFault *elector_scenario_get_faults (ElectorScenario *self, guint *n_faults);
gboolean elector_scenario_plans_writes (ElectorScenario *self);
gboolean elector_scenario_has_hold (ElectorScenario *self);
gboolean elector_scenario_has_loss (ElectorScenario *self, ElectorFaultKind kind);
guint elector_scenario_find_leader_fault (ElectorScenario *self);
void elector_scenario_begin (ElectorScenario *self, ElectorWorld *world, ElectorSink sink, gpointer sink_data);
void elector_scenario_prepare (ElectorScenario *self, ElectorWorld *world, ElectorSink sink, gpointer sink_data);
struct ElectorOutlookRequest elector_scenario_request_outlook (ElectorScenario *self, ElectorTime time, guint64 n_events,
                                                               const ElectorWorld *world);
char *elector_scenario_format_fault (ElectorScenario *self, const ElectorFault *fault);
