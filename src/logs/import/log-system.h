/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A system whose logs Elector reads, as a .format file describes it. data/systems/README.md is the reference. */

#pragma once

#include "logs/import/fact.h"
#include "run/elector-scenario.h"

/* Expressions match bytes, because a log need not be valid UTF-8. */
#define ELECTOR_PATTERN_FLAGS (G_REGEX_RAW | G_REGEX_DUPNAMES)

typedef enum
{
  ELECTOR_ELECTION_VOTE,    /* a majority of the members elects the leader */
  ELECTOR_ELECTION_LOCK,    /* the leader holds a lock in an external store */
  ELECTOR_ELECTION_MONITOR, /* external monitors appoint the leader */
} ElectorElection;

/* The named groups of a pattern that capture text. */
typedef enum
{
  ELECTOR_CAPTURE_NODE,
  ELECTOR_CAPTURE_ADDRESS,
  ELECTOR_CAPTURE_PORT,
  ELECTOR_CAPTURE_NAME,
  ELECTOR_CAPTURE_PEER,
  ELECTOR_CAPTURE_PEER_ADDRESS,
  ELECTOR_CAPTURE_PREVIOUS,
  ELECTOR_CAPTURE_GROUP,
  ELECTOR_CAPTURE_TERM,
  ELECTOR_CAPTURE_DURATION,
  ELECTOR_CAPTURE_VOTERS,
  ELECTOR_CAPTURE_VERSION,
  ELECTOR_CAPTURE_REASON,
  ELECTOR_CAPTURE_OWN_TERM,
  ELECTOR_CAPTURE_NAMESPACE,
  ELECTOR_CAPTURE_TICK,
  ELECTOR_CAPTURE_REPLICAS,
  ELECTOR_CAPTURE_MONITOR,
  ELECTOR_CAPTURE_MONITOR_ADDRESS,
  ELECTOR_CAPTURE_QUORUM,
  ELECTOR_CAPTURE_SETTINGS,                                              /* + ElectorTimerSetting */
  ELECTOR_CAPTURE_FLAGS = ELECTOR_CAPTURE_SETTINGS + ELECTOR_N_SETTINGS, /* + the number of a flag's bit */
  ELECTOR_N_CAPTURES = ELECTOR_CAPTURE_FLAGS + ELECTOR_N_PATTERN_FLAGS
} ElectorCapture;

/* What differs between products that log the same messages, such as Vault and Consul. */
typedef struct
{
  char *name;
  ElectorTime defaults[ELECTOR_N_SETTINGS]; /* the deadline is 0 if an isolated leader never steps down */
  char **timeout_options;                   /* templates of the options that set the timeout; may be empty */
  char *set_with;                           /* the command that sets them once for all members, or NULL */
  char **services;                          /* its units and processes: "NAME" or "NAME=GROUP" */
  ElectorTime timeout_max;                  /* the longest timeout that the product accepts */
  double timeout_spread;                    /* a member draws its timeout between the setting and this multiple of it */
} ElectorProduct;

typedef struct
{
  ElectorFactKind kind;
  char *name;
  char *literal;     /* a line without it cannot match */
  char *unsupported; /* the line is from a mode of this name, which Elector cannot diagnose; or NULL */
  char *reason;      /* what a cryptic line means, or NULL */
  char *message;     /* of the JSON record, by which it is found if its id was removed; or NULL */
  char *id;          /* that id */
  GRegex *regex;
  guint64 captures;              /* bit i: the expression has the group for ElectorCapture i */
  GRegex *each_voter;            /* finds the members in the text of the group "voters" */
  ElectorTime unit;              /* of durations that are written without one */
  gboolean counts_ticks;         /* the unit of its settings is the tick that the log has stated before */
  guint proofs;                  /* ElectorLineProof */
  gboolean is_generic;           /* other programs write such lines too, so a match does not identify the system */
  gboolean is_companion;         /* a program that runs beside each member writes the line, maybe to a log of its own */
  gboolean continues;            /* the line only adds flags to the fact of the line before it */
  gboolean has_decimal_ids;      /* the voters are written in decimal, and all other ids in hexadecimal */
  const ElectorProduct *product; /* a match identifies this product; or NULL */
} ElectorPattern;

typedef struct
{
  char *id; /* in JSON */
  ElectorElection election;
  guint layer;                     /* a system may depend on those of lower layers */
  guint first_term;                /* of a new cluster's first leader, if its first election succeeds */
  char *vocabulary;                /* or NULL */
  const ElectorProtocol *protocol; /* the model that simulates it, or NULL */
  ElectorScenario *preset;         /* whose settings the model begins with, or NULL */
  char **settings;                 /* of the model: "heartbeat=100ms" */
  char **rules;                    /* of the model */
  char *pre_vote_option;           /* or NULL */
  char *pre_vote_since;            /* the first version that has this option, or NULL */
  char *deadline_since;            /* the first version in which an isolated leader steps down, or NULL */
  char **literals;                 /* a line without any of them is not of this system; may be empty */
  char **names;                    /* of its programs, in lower case; they name no member */
  char **companions;               /* likewise, of the programs that run beside it */
  gboolean has_forced_step_down;   /* a leader can step down on request without calling an election */
  gboolean has_silent_stop;        /* a process that is told to stop may log nothing */
  gboolean has_fixed_members;      /* a member that stays down is missed, and not replaced under another name */
  char **routine_fields;           /* of JSON records, which quotations leave out */
  char *dump;                      /* a quotation ends before this text; or NULL */
  GRegex *topic;                   /* finds lines that the patterns should understand; or NULL */
  GRegex *process_id;              /* finds the id of the writer's process in a line; or NULL */
  GPtrArray *products;             /* of ElectorProduct; the first applies unless a line identifies another */
  GPtrArray *patterns;             /* of ElectorPattern; the first that matches a line applies */
  GPtrArray *warnings;             /* of char *: about keys that are unknown or repeated, with file and line */
} ElectorLogSystem;

ElectorLogSystem *elector_log_system_load (const char *path, GError **error);
void elector_log_system_free (ElectorLogSystem *self);
const char *elector_log_system_get_name (const ElectorLogSystem *self);
gboolean elector_log_system_logs (const ElectorLogSystem *self, ElectorFactKind kind, guint flags);
gboolean elector_log_system_set_up (const ElectorLogSystem *self, guint n_nodes, ElectorScenarioParts *parts,
                                    GError **error);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (ElectorLogSystem, elector_log_system_free)

GPtrArray *elector_log_systems_load (const char *const *extra_paths, GError **error);

const char *elector_capture_get_name (ElectorCapture capture);
