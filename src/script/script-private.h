/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What the files of this folder share. script.c creates scripts, script-protocol.c fills in their ElectorProtocol, and
 * script-step.c is its step(). For a step that is not in the cache, request.c writes the request and transition.c turns
 * the reply into effects. stateful.c asks the programs that keep their state. stand-in.c makes the copies of a
 * script that trials and scouts use.
 *
 * A node stores only the number of its state's text (text-table.h), so its state is a few plain bytes. The cache holds
 * a random timeout as its range, from which each use draws again. If a step reads the seed or the clock, that value is
 * a part of the cache key. */

#pragma once

#include "script/connection.h"
#include "script/description.h"
#include "script/history.h"
#include "script/inference.h"
#include "script/instances.h"
#include "script/script.h"
#include "script/text-table.h"
#include "script/votes.h"

/* The step that stands for no line of the source. */
#define ELECTOR_SCRIPT_STEP_CANDIDATE 0

/* It gives other durations for the same seed, so only searches turn it on, and their runs keep it. */
#define ELECTOR_SCRIPT_RULE_TIMEOUT_RANGES (ELECTOR_SCRIPT_RULE_SAME_SEED + 1)

/* A node of a script, apart from its generator. Texts are numbers in the script's table, and 0 is JSON's null. The
 * other members are what the node has last reported in its effects. */
typedef struct
{
  guint32 disk;
  guint32 term;
  guint32 log_length;
  guint32 log_term;
  guint32 value;    /* its x */
  guint32 log_runs; /* a text; 0 if the log is empty, or only its length and last term were reported */
  ElectorNodeId vote;
  ElectorNodeId disk_vote; /* disk.voted_for; 0 unless ElectorInference.reads_disk_vote */
  guint32 seed_counter;    /* of a stateful program: odd; 0 before the first step, and if the seed never changes */
  guint32 state;           /* From here on, a crash zeroes all. */
  guint32 history[2];      /* of a stateful program, which has no state here */
  guint32 commit;
  guint32 next_indexes; /* a text; 0 unless it leads */
  guint32 votes;
  guint32 n_deferred; /* the writes that it has deferred as the leader, and not accepted yet */
  ElectorNodeId leader;
  guint16 role;
} ElectorScriptNode;

static inline guint64
elector_script_node_get_history (const ElectorScriptNode *self)
{
  return (guint64) self->history[0] << 32 | self->history[1];
}

static inline void
elector_script_node_set_history (ElectorScriptNode *self, guint64 history)
{
  self->history[0] = (guint32) (history >> 32);
  self->history[1] = (guint32) history;
}

typedef struct
{
  ElectorRng rng;
  ElectorScriptNode node;
} ElectorScriptState;

/* All that a step depends on, within one configuration. It has no padding. */
typedef struct
{
  ElectorScriptNode node;
  guint32 setup;  /* the number of the ids and parameters */
  guint32 fields; /* of the message, the given state of a load event, or the number of a read or a write */
  ElectorNodeId id;
  ElectorNodeId peer; /* the sender, or the target of a transfer */
  guint16 kind;       /* ElectorInputKind */
  guint16 which;      /* the timer, or the type of message */

  /* Of a Python program. Each is the value plus 1, or 0 if the step does not depend on it. */
  guint64 seed;
  guint64 clock;
} ElectorScriptKey;

#define ELECTOR_SCRIPT_DRAW_SHIFT 16

/* A step that has been asked. A SET_TIMER effect has its range in a and b, and the number of its values in peer. c has
 * its factor and, from the bit ELECTOR_SCRIPT_DRAW_SHIFT on, its ElectorDraw.
 *
 * If a step uses the seed or the clock, the key without them leads to a transition that only says so. */
typedef struct
{
  ElectorScriptKey key;
  ElectorScriptNode next;
  ElectorRecord error; /* an ERROR record if the step raises one */
  char *exchange;      /* the request and the reply, if the script keeps a transcript; owned */
  gboolean is_used;
  guint32 seed_line;  /* the first line that uses the seed, or 0 */
  guint32 clock_line; /* likewise */
  guint n_effects;
  ElectorRecord effects[];
} ElectorTransition;

/* The boolean field with which a type of message says yes or no. */
typedef struct
{
  const char *name; /* NULL: unknown */
  gboolean yes;
} ElectorConsentField;

/* A step in which a node enters a term on the message of a node that does not lead, and answers it. */
typedef struct
{
  ElectorMessage request;
  ElectorMessage reply;
  ElectorScriptState before;
  ElectorScriptState after;
  ElectorScriptState candidate;
  ElectorTime clock;
} ElectorVoteSample;

/* What stands in for the names that a task leaves free; see inference.h. */
typedef struct
{
  gboolean is_active;
  ElectorPrescribedNames prescribed;
  gboolean reads_disk_vote; /* The task names disk.voted_for, and the program keeps its vote there. */
  gboolean lacks_vote;      /* The trial elections have shown no vote under the prescribed name. */
  ElectorVoting voting;
  guint64 routine_types;
  ElectorConsentField consents[ELECTOR_MAX_MESSAGE_TYPES];
  guint64 reply_types; /* as bits: the messages with which nodes were seen to answer a candidate */
} ElectorInference;

struct ElectorScript
{
  ElectorProtocol protocol;
  char *file_name;
  char *source;
  char *command;
  gboolean is_shipped;
  gboolean is_transcript;     /* It was restored from a file, and has no program. */
  gboolean skips_placeholder; /* Its commit index does not count the placeholder with which its log begins. */
  ElectorDescription description;
  ElectorConfig base; /* the algorithm that it is based on; its protocol may be NULL */
  gboolean ignores_tolerance;
  const char *unknown_option; /* the first word of based_on that is no option of the base, or NULL; interned */
  ElectorLease lock;          /* its stores, and whether it needs timely answers */
  ElectorInference inference;
  ElectorTextTable *texts;

  /* The tables of the protocol. */
  GStringChunk *strings;
  const char *messages[ELECTOR_MAX_MESSAGE_TYPES];
  const char *message_names[ELECTOR_MAX_MESSAGE_TYPES]; /* those of the base; NULL: the id */
  guint8 meanings[ELECTOR_MAX_MESSAGE_TYPES];
  ElectorValue contents[ELECTOR_MAX_MESSAGE_TYPES][ELECTOR_MAX_VALUES];
  const char *timers[ELECTOR_MAX_TIMERS];
  guint n_named_timers; /* The others are spare. */
  ElectorStep *steps;

  GMutex mutex; /* for the rest, and for learning names; a stand-in begins as a copy of what is above */
  ElectorConnection *connection;
  GError *failure;
  guint32 seen_fields;             /* what replies have shown, like shows in ElectorDescription */
  gboolean has_hidden_entry_terms; /* atomic; see appends_other_term() */
  gboolean has_hidden_log;         /* atomic; see omits_log() */
  GHashTable *transitions;         /* a set of ElectorTransition */
  GHashTable *field_numbers;       /* the texts of messages' fields, by their JSON; a part of the cache */
  gsize cache_size;                /* in bytes */
  gsize cache_size_limit;          /* A cache that exceeds it is emptied. */
  GHashTable *setups;              /* numbers by GBytes */
  ElectorConfig last_config;
  guint32 last_setup;

  /* For a stateful program. */
  ElectorInputHistories *histories;
  ElectorInstances *instances;
  ElectorScriptTraits traits;
  guint64 n_stateful_steps;
  guint64 next_test; /* the number of the step after which its determinism is tested again */

  /* For trials. */
  ElectorScript *stand_in; /* or NULL; while it is lent, only its borrower may touch it */
  gboolean is_lent;
  guint n_borrowers; /* including those that wait */
  GCond returned;
  gssize trial_texts_size; /* atomic: the part of the table that trials have added */

  /* Of a stand-in. */
  ElectorScript *origin; /* NULL for any other script */
  GHashTable *hangs;     /* a set of ElectorScriptKey */
  guint n_requests;
};

/* Creates a shipped algorithm without starting Python. description_json is the host's hello reply for source. */
ElectorScript *elector_script_new_described (const char *file_name, const char *source, const char *description_json,
                                             GError **error);
ElectorProtocol *elector_script_edit_protocol (ElectorScript *self);

/* These do not start a child either. The second takes ownership of failure. */
ElectorScript *elector_script_new_transcript (const char *command, const char *description_json, const char *transcript,
                                              GError **error);
ElectorScript *elector_script_new_failed (const char *file_name, const char *source, const char *description_json,
                                          GError *failure, GError **error);

/* script.c. These handle what a stand-in does not borrow from its origin. The first takes ownership of connection. */
void elector_script_init_process (ElectorScript *self, ElectorConnection *connection);
void elector_script_clear_process (ElectorScript *self);

/* stand-in.c. The caller holds the mutex of the script, or of the stand-in's origin. */
void elector_script_drop_stand_in (ElectorScript *self);
gboolean elector_script_has_names_of_origin (ElectorScript *stand_in);

/* script-protocol.c */
gboolean elector_script_build_protocol (ElectorScript *self, const char *id, const char *name, GError **error);
void elector_script_show_fields (ElectorScript *self);
ElectorTolerance elector_script_find_base_tolerance (const ElectorScript *self);
int elector_script_learn_message (ElectorScript *self, const char *name, GError **error);
int elector_script_learn_timer (ElectorScript *self, const char *name, GError **error);

/* lock.c. Finding returns whether the program states a time. If it has computed one from parameters that have changed
 * since, that is FALSE, and time->high is an estimate. */
gboolean elector_script_read_lock (ElectorScript *self, GError **error);
gboolean elector_script_find_time (const ElectorConfig *config, const char *id, ElectorRange *time);
ElectorTime elector_script_get_failover_time (const ElectorConfig *config);
void elector_script_describe_lease (const ElectorConfig *config, ElectorLease *lease);

/* discovery.c */
void elector_script_discover_stores (ElectorScript *self);
void elector_script_discover (ElectorScript *self);
void elector_script_discover_commit (ElectorScript *self);
gboolean elector_script_takes_writes_without_log (const ElectorScript *self);
void elector_script_discover_placeholder (ElectorScript *self);
void elector_script_forget_run (ElectorScript *self, ElectorScriptTraits traits, guint32 seen_fields);

/* inference.c */
gboolean elector_script_is_inferred_rejection (const ElectorScript *self, guint type, const json_t *fields);

/* votes.c. The samples are of three nodes, and the last has another term and candidate than the first. other_types
 * are the messages that also occur without an election. Inferring returns the vote that a node holds after a step. */
void elector_script_learn_voting (ElectorScript *script, const ElectorConfig *config, const ElectorVoteSample *samples,
                                  guint n_samples, guint64 other_types);
ElectorNodeId elector_script_infer_vote (ElectorScript *self, const ElectorConfig *config, const ElectorScriptKey *key,
                                         const ElectorReply *reply);
gboolean elector_script_rejects_candidate (ElectorScript *self, const ElectorConfig *config,
                                           const ElectorScriptKey *key, const ElectorReply *reply,
                                           const ElectorMessage *answer);

/* script-step.c */
void elector_script_init_cache (ElectorScript *self);
void elector_script_clear_cache (ElectorScript *self);
void elector_script_make_room_in_cache (ElectorScript *self);
void elector_script_step (gpointer state, const ElectorInput *input, ElectorEffects *effects);
char *elector_script_format_step (gconstpointer state, const ElectorInput *input);

/* request.c */
const char *elector_script_name_event (ElectorInputKind kind);
void elector_script_append_setup (GString *request, const ElectorConfig *config, ElectorNodeId node);
guint32 elector_script_encode_given (ElectorScript *self, const ElectorConfig *config, ElectorNodeId node);
char *elector_script_format_request (ElectorScript *self, const ElectorConfig *config, const ElectorScriptKey *key);
void elector_script_append_event (ElectorScript *self, GString *request, const ElectorConfig *config,
                                  const ElectorScriptKey *key);
void elector_script_append_opening (ElectorScript *self, GString *request, const ElectorConfig *config,
                                    const ElectorScriptKey *key);

/* stateful.c. Asking returns the line of the reply, and sets *history to the one that ends with this step. In a
 * transcript, that history stands for the request. */
void elector_script_prepare_seed (ElectorScriptState *state, const ElectorConfig *config);
ElectorReply *elector_script_ask_stateful (ElectorScript *self, const ElectorConfig *config,
                                           const ElectorScriptKey *key, guint64 *history, GError **error);
char *elector_script_format_history (guint64 history);

/* transition.c */
ElectorTransition *elector_transition_new (ElectorScript *script, const ElectorConfig *config,
                                           const ElectorScriptKey *key, const ElectorReply *reply, GError **error);
void elector_transition_free (gpointer transition);

/* variables.c. Returns the members of an object as an array of ElectorScriptVariable, by name. */
GArray *elector_script_list_fields (ElectorScript *self, json_t *fields);

/* message-fields.c */
void elector_script_encode_fields (ElectorScript *self, const ElectorConfig *config, const ElectorReplySend *send,
                                   ElectorMessage *message);
const char *elector_script_get_fields_json (ElectorScript *self, guint32 number);
