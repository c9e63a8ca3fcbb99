/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The outlook: whether a cluster works if no further fault comes, why not, and what would help.
 *
 * The state is measured, not deduced: forks of the world play on (trial.h), and their elections and accepted writes are
 * counted (measurement.h). The reason comes from their events, and from what the algorithm needs (needs.h). Each remedy
 * has been tried by the same measure (remedy.h).
 *
 * Work is counted in events, so the result does not depend on the machine. After only crashes and partitions, one
 * future decides the state. With loss, late messages, cut links, frequent stalls or a skewed clock, three futures
 * do.
 *
 * With Raft's default timeouts, one change of leader a minute counts as unstable, but one in ten minutes does not.
 * If stalls repeatedly depose the leader, the cluster is unstable even if that is rare. The outlook may miss this if
 * fewer than one stall in 20 deposes the leader.
 *
 * A user's program is stuck in only three cases: it lacks the nodes that its BASED_ON algorithm needs, no timer is
 * running, or it only repeats earlier states. */

#pragma once

#include "core/node-set.h"
#include "sim/world.h"

#include <gio/gio.h>

typedef enum
{
  ELECTOR_OUTLOOK_WORKING,  /* Exactly one leader can get a write accepted, and it lasts. */
  ELECTOR_OUTLOOK_SPLIT,    /* Several can. */
  ELECTOR_OUTLOOK_STUCK,    /* None can, and there is proof that this will not change. */
  ELECTOR_OUTLOOK_ELECTING, /* The nodes are on their way to one of these. */
  ELECTOR_OUTLOOK_UNKNOWN,
  ELECTOR_OUTLOOK_UNSTABLE, /* The leader keeps changing. */
  ELECTOR_N_OUTLOOK_STATES
} ElectorOutlookState;

/* Other options or timeouts, with which the same run works. */
typedef struct
{
  ElectorConfig config;  /* the run's, with the changes; without a protocol if none are needed or known */
  gboolean is_for_reads; /* The cluster works as it is, but with the changes, its reads are linearizable. */
  guint factor;          /* by which timeouts were multiplied, or 0 */
} ElectorOutlookSettings;

typedef struct ElectorOutlook
{
  ElectorOutlookState state;
  ElectorOutlookState destination; /* where ELECTING leads; otherwise the same as state */
  gboolean is_impaired;            /* It works in the end, but deserves a warning; see is_impaired() in outlook.c. */
  gboolean is_preliminary;         /* Remedies, and the reasons that they confirm, are yet to come. */
  char *text;                      /* a few sentences, translated */
  char *detail;                    /* the same without what a header's headline and tick say; may be empty */
  ElectorNodeSet writers;          /* the leaders that can get a write accepted now */
  GArray *remedy;                  /* of ElectorFault, after which it works; empty if none is needed or known */
  ElectorOutlookSettings settings;
  ElectorTime expires; /* From then on it is out of date, even if no fault comes and no leader changes. */
} ElectorOutlook;

/* A place in a run. The inputs are needed to repeat the run with other settings. All pointers are borrowed. */
typedef struct ElectorOutlookRequest
{
  const ElectorConfig *config;
  const ElectorNetworkConfig *network;
  guint64 seed;
  const ElectorFault *faults; /* by time; those after the place do not count */
  guint n_faults;
  ElectorTime time;
  guint64 n_events;
  const ElectorWorld *world; /* at that place; NULL: it is rebuilt from the inputs */
  gboolean skips_remedies;   /* The outlook stays preliminary. */
  gboolean omits_rate;       /* The text does not say how often the leader changes. */
  gboolean has_wrong_read;   /* The run has violated the property "linearizable" by then. */
  gboolean has_wrong_result; /* of the state at that place; see elector_state_has_wrong_result() */
  gboolean is_product;       /* The run models a real system, so a remedy must hold for that system too. */
} ElectorOutlookRequest;

/* Takes a preliminary outlook over, on the thread that makes the final one. */
typedef void (*ElectorOutlookFunc) (ElectorOutlook *preliminary, gpointer user_data);

/* Blocks for a bounded number of steps, and may be called from any thread. A cancelled outlook is unknown. If remedies
 * will take a while, it first reports the state to progress, which may be NULL. */
ElectorOutlook *elector_outlook_new (const ElectorOutlookRequest *request, ElectorOutlookFunc progress,
                                     gpointer user_data, GCancellable *cancellable);
void elector_outlook_free (ElectorOutlook *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (ElectorOutlook, elector_outlook_free)

const char *elector_outlook_state_to_id (ElectorOutlookState state);

/* Returns the remedy in the words of scenario files: { "heal", "recover 1" }. */
GStrv elector_outlook_list_remedy (const ElectorOutlook *self, const ElectorConfig *config);

/* Returns the remedy as a command, translated: "Heal and Recover Node 1". NULL if there is none. */
char *elector_outlook_format_remedy (const ElectorOutlook *self, const ElectorConfig *config);

/* Returns the settings as options of the command line: { "--rule=pre-vote" }. */
GStrv elector_outlook_list_settings (const ElectorOutlook *self, const ElectorConfig *config);

typedef enum
{
  ELECTOR_SETTINGS_COMMAND,  /* Replay with “Pre-vote” */
  ELECTOR_SETTINGS_DONE,     /* Run replayed with “Pre-vote” */
  ELECTOR_SETTINGS_SENTENCE, /* The same run works with “Pre-vote”. */
  ELECTOR_N_SETTINGS_FORMS
} ElectorSettingsForm;

/* Returns the settings in words, translated; or NULL if there are none. */
char *elector_outlook_format_settings (const ElectorOutlook *self, const ElectorConfig *config,
                                       ElectorSettingsForm form);
