/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A textbook exercise: an algorithm, the nodes' ids, which nodes have crashed, and which start the election. With
 * given logs, the question is instead which of the initiators can win. */

#pragma once

#include "core/given-text.h"
#include "core/given.h"
#include "core/node-ids.h"

#define ELECTOR_EXERCISE_MAX_NODES 100
#define ELECTOR_EXERCISE_MAX_CRASH_ROUND 2000

#define ELECTOR_EXERCISE_MAX_PREFIX 9

/* How an exercise writes its ids. All zeros: as plain numbers. */
typedef struct
{
  char prefix[ELECTOR_EXERCISE_MAX_PREFIX + 1]; /* "S" for S1, S2, … */
  char first_letter;                            /* 'a' or 'A' if the ids 1 to 26 are letters */
} ElectorIdNotation;

typedef enum
{
  ELECTOR_ZXID_DECIMAL,
  ELECTOR_ZXID_HEX,
  ELECTOR_ZXID_SPLIT, /* epoch:counter */
} ElectorZxidNotation;

/* A plain value. The arrays are indexed by node, from 1. */
typedef struct
{
  ElectorConfig config;       /* Its given state may have logs or zxids, but no crashed nodes. */
  ElectorIdNotation notation; /* of the names in config */
  ElectorZxidNotation zxid_notation;
  gboolean known_crashed; /* The nodes know which of them have crashed. */
  gboolean by_round;      /* The answer lists rounds even if the algorithm has phases. */
  guint8 crashed[ELECTOR_EXERCISE_MAX_NODES + 1];
  guint8 detected[ELECTOR_EXERCISE_MAX_NODES + 1]; /* Only the initiators know that this node has crashed. */
  guint8 initiators[ELECTOR_EXERCISE_MAX_NODES + 1];
  guint16 crash_rounds[ELECTOR_EXERCISE_MAX_NODES + 1]; /* A live node crashes before this round, from 2; 0: never. */
} ElectorExercise;

/* Whether there are exercises for an algorithm. All errors in this file are in ELECTOR_ERROR. */
gboolean elector_exercise_accepts (const ElectorProtocol *protocol, GError **error);

/* Starts an exercise with ids like "3,32,5", "0..7", "S1..S5" or "a,b,c". No node has crashed, and none starts. */
gboolean elector_exercise_init (ElectorExercise *self, const ElectorProtocol *protocol, const char *ids,
                                GError **error);

/* Like elector_config_parse_given(), but the answer keeps the notation of the zxids. */
gboolean elector_exercise_set_given (ElectorExercise *self, ElectorGivenPart part, const char *text, GError **error);

/* These take a list of ids, "none" or "all". Set the crashed nodes first: "all" initiators are the live nodes, and
 * "all" detected nodes the crashed ones. Among the crashed nodes, "4@2" is one that crashes before round 2. */
gboolean elector_exercise_set_crashed (ElectorExercise *self, const char *text, GError **error);
gboolean elector_exercise_set_detected (ElectorExercise *self, const char *text, GError **error);
gboolean elector_exercise_set_initiators (ElectorExercise *self, const char *text, GError **error);

/* These return text that the setters read. */
char *elector_exercise_format_ids (const ElectorExercise *self);
char *elector_exercise_format_crashed (const ElectorExercise *self);
char *elector_exercise_format_detected (const ElectorExercise *self);
char *elector_exercise_format_initiators (const ElectorExercise *self);

/* Writes any zxid in the exercise's notation. */
char *elector_exercise_format_zxid (const ElectorExercise *self, guint64 zxid);

/* Returns the text with a name for each id that a regular expression matches. pattern may be NULL. */
char *elector_exercise_name_ids (const ElectorExercise *self, const char *text, const char *pattern);

/* Names the nodes of config, which are some of the exercise's, in the exercise's notation. */
void elector_exercise_name_nodes (const ElectorExercise *self, ElectorConfig *config);

/* Moves a node on from idle to initiator, from initiator to crashed, and from crashed to idle. */
void elector_exercise_cycle_node (ElectorExercise *self, guint node);

gboolean elector_exercise_validate (const ElectorExercise *self, GError **error);

/* Whether the algorithm has only exercises with given logs. */
gboolean elector_exercise_needs_logs (const ElectorProtocol *protocol);

/* Whether the question is who can win. The next three functions need that. */
gboolean elector_exercise_has_logs (const ElectorExercise *self);
ElectorEntries elector_exercise_get_log (const ElectorExercise *self, guint node);
guint32 elector_exercise_get_length (const ElectorExercise *self, guint node);
guint32 elector_exercise_get_last_term (const ElectorExercise *self, guint node); /* 0 for an empty log */

/* Makes those nodes of config begin crashed that have crashed before the election. */
void elector_exercise_set_down (const ElectorExercise *self, ElectorConfig *config);

gboolean elector_exercise_has_late_crashes (const ElectorExercise *self);

/* Whether messages pass by a node that is about to crash. So it is on a ring, unless the algorithm repairs the ring. */
gboolean elector_exercise_skips_late_crashes (const ElectorExercise *self);

/* Whether a node has crashed before a round, which counts from 1. */
gboolean elector_exercise_is_down (const ElectorExercise *self, guint node, guint round);

guint elector_exercise_count_live (const ElectorExercise *self);
guint elector_exercise_count_initiators (const ElectorExercise *self);
guint elector_exercise_count_detected (const ElectorExercise *self);
gboolean elector_exercise_is_ring (const ElectorExercise *self);

/* Whether the algorithm runs among the live nodes only, so that no message goes to a crashed one. */
gboolean elector_exercise_omits_crashed (const ElectorExercise *self);

/* Returns what the algorithm runs with. */
ElectorConfig elector_exercise_get_run_config (const ElectorExercise *self);
