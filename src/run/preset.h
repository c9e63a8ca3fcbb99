/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A preset describes a real system: its algorithm, its own settings, and what those mean in the model. Each is one file
 * in data/presets, whose README describes the keys. scenario-preset.h applies them. Presets are never freed. */

#pragma once

#include "core/protocol.h"
#include "trace/outages.h"

#define ELECTOR_PRESET_MEMBERS 3
#define ELECTOR_PRESET_SETTINGS_MAX 12
#define ELECTOR_PRESET_IGNORED_MAX 32
#define ELECTOR_PRESET_ROLES_MAX 5

typedef enum
{
  ELECTOR_TRAIT_VOTES = 1 << 0, /* in the election; if the preset has servers, in their quorum */
  ELECTOR_TRAIT_STORES = 1 << 1,
  ELECTOR_TRAIT_LEADS = 1 << 2,
  ELECTOR_TRAIT_ONE_PROCESS = 1 << 3, /* A signal to the member also strikes the server on its host. */
  ELECTOR_TRAIT_DELAYED = 1 << 4,     /* It has a copy of the data, but acknowledges no write in time. */
  ELECTOR_TRAIT_BROKER = 1 << 5,      /* It can lead only those partitions of which it was given a replica. */
} ElectorRoleTraits;

/* A kind of member, like an arbiter. */
typedef struct
{
  const char *id;
  const char *singular; /* marked for translation */
  const char *plural;   /* likewise */
  GStrv aliases;
  const char *letters; /* that stand for it in a word like "PSA"; or NULL */
  guint traits;
  guint replication_factor; /* that is assumed if some member has this role; or 0 */

  /* Sentences that are marked for translation, or NULL. */
  const char *assumes[2]; /* what a forecast assumes of one such member, and of several */
  const char *if_several; /* a warning for more than one such member */
} ElectorPresetRole;

/* A duration, a count, or a switch. */
typedef struct
{
  const char *name;          /* as the product spells it */
  const char *summary;       /* marked for translation */
  const char *default_value; /* in the product's spelling */
  const char *minimum;       /* likewise, or NULL */
  const char *unit;          /* of a duration that is typed without one: "ms" or "s"; otherwise NULL */
  gboolean shows_unit;       /* the product writes "15s", not "15" */
  GStrv aliases;
  const char *parameter; /* the model's parameter that it stands for, or NULL */
  const char *logged_as; /* which value of a diagnosed cluster it is, like "timeout"; or NULL */
  const char *rule;      /* of a switch: the model's option; otherwise NULL */
  GStrv words[2];        /* of a switch: its values for off and for on. The first of each is the usual one. */
} ElectorPresetSetting;

typedef struct
{
  const char *id;
  const char *title;   /* like "MongoDB"; marked for translation */
  const char *summary; /* marked for translation */
  const char *algorithm;
  const char *vocabulary; /* or NULL */
  GStrv rules;
  GStrv added_rules; /* those of them that runs saved with an older ELECTOR_SIMULATOR_REVISION lack; or NULL */
  const char *delay;
  ElectorTime connection_timeout; /* after which the product replaces a silent connection; 0 if that is unknown */
  guint n_servers;
  gboolean campaigns;     /* a member starts the first election at once */
  const char *load;       /* a fault that stands for the clients, or NULL */
  GStrv ignored;          /* the product's settings that the model does not have */
  guint n_harmless;       /* They come first; the others could change an answer, unless they have their defaults. */
  GStrv limits;           /* where the model is wrong, in sentences; marked for translation */
  guint n_general_limits; /* They come first; the others stand at rows of a forecast. */
  ElectorPresetSetting settings[ELECTOR_PRESET_SETTINGS_MAX];
  guint n_settings;
  ElectorPresetRole roles[ELECTOR_PRESET_ROLES_MAX]; /* the first is the default */
  guint n_roles;
  guint max_voters;            /* or 0 */
  guint max_members;           /* or 0 */
  const char *other_roles;     /* the id of a preset that answers for the roles that this one lacks, or NULL */
  const char *scope;           /* what a forecast is about, marked for translation; or NULL */
  const char *counted;         /* likewise: a note on a forecast without times */
  const char *without_servers; /* likewise: what a forecast is about if no member is a server */
  const char *hint;            /* likewise: how to ask with --members */

  /* Private. */
  char symbols[ELECTOR_PRESET_SETTINGS_MAX + 1];
  GStrv prefixes;
  GKeyFile *keys;
} ElectorSystemPreset;

/* Where a measured time ends. */
typedef enum
{
  ELECTOR_END_ELECTION, /* a failover, or time without a leader */
  ELECTOR_END_OUTAGE,   /* when the cluster works again */
} ElectorTimeEnd;

/* What a time of the model says about a real product. All zeros: the time holds as it is. */
typedef struct
{
  gboolean is_unknown; /* It says nothing. */
  gboolean is_bound;   /* The product's time is at least as long. Never with is_unknown. */
  const char *note;    /* translated and interned: why, or how else the product differs; or NULL */
} ElectorValidity;

/* How a scenario uses a preset. In the sets, bit i is setting i. */
typedef struct
{
  const ElectorSystemPreset *preset;          /* or NULL */
  gboolean is_complete;                       /* it began as the preset; otherwise it only takes the product's names */
  double values[ELECTOR_PRESET_SETTINGS_MAX]; /* durations in milliseconds, and counts; switches are in the config */
  guint32 given;                              /* the settings that were set */
  guint32 ignored;                            /* bit i: preset->ignored[i] was set */
  guint32 unmodeled;                          /* likewise, to a value that could change an answer */
  const char *unmodeled_values[ELECTOR_PRESET_IGNORED_MAX]; /* those values, interned */
  guint replication_factor;                                 /* as it was set beside --members, or 0 */
} ElectorPresetUse;

const ElectorSystemPreset *elector_preset_get (guint i); /* NULL after the last */
const ElectorSystemPreset *elector_preset_find (const char *name, GError **error);
const ElectorSystemPreset *elector_preset_find_owner (const char *setting);
gboolean elector_preset_check_algorithm (const ElectorSystemPreset *self, const char *id, GError **error);

const char *elector_preset_find_limit (const ElectorSystemPreset *self, const char *failure, gboolean *is_bound);
ElectorValidity elector_preset_qualify (const ElectorSystemPreset *self, ElectorCircumstances circumstances,
                                        ElectorTimeEnd end);
int elector_preset_find_role (const ElectorSystemPreset *self, const char *name);
gboolean elector_preset_counts_members (const ElectorSystemPreset *self, const char *name);
gboolean elector_preset_weighs_members (const ElectorSystemPreset *self, const char *name);

guint32 elector_preset_list_read_rules (const ElectorSystemPreset *self, const ElectorProtocol *protocol);
guint elector_preset_get_rule_revision (const ElectorSystemPreset *self, const char *id);
gboolean elector_preset_is_for_reads (const ElectorSystemPreset *self, guint setting);

int elector_preset_find_setting (const ElectorSystemPreset *self, const char *name);
int elector_preset_find_logged (const ElectorSystemPreset *self, const char *logged_as);
int elector_preset_find_ignored (const ElectorSystemPreset *self, const char *name);

gboolean elector_preset_models_value (const ElectorSystemPreset *self, guint ignored, const char *text);
gboolean elector_preset_check_modeled (const ElectorSystemPreset *self, guint32 unmodeled, GError **error);
char *elector_preset_describe_ignored (const ElectorSystemPreset *self);
const char *elector_preset_describe_weights (void);

gboolean elector_preset_setting_parse (const ElectorPresetSetting *self, const char *text, double *value,
                                       GError **error);
char *elector_preset_setting_format (const ElectorPresetSetting *self, double value);
char *elector_preset_setting_format_title (const ElectorPresetSetting *self);
char *elector_preset_setting_respell (const ElectorPresetSetting *self, const char *text);

gboolean elector_preset_check (const ElectorSystemPreset *self, const double *values, guint32 changed, guint32 unknown,
                               guint32 *blamed, GError **error);
guint32 elector_preset_compute (const ElectorSystemPreset *self, const double *values,
                                const ElectorParameter *parameter, ElectorRange *range);
