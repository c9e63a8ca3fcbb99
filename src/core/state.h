/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The state of a run at a time: folded, record by record, from the trace and from nothing else. */

#pragma once

#include "core/judge.h"
#include "core/leadership.h"
#include "core/network.h"
#include "core/protocol.h"
#include "core/clock.h"
#include "core/record.h"
#include "core/safety.h"
#include "core/stalls.h"
#include "core/status.h"

/* A tally covers this many nodes, and keeps the order of this many votes. */
#define ELECTOR_TALLY_N_NODES 64
#define ELECTOR_TALLY_N_ORDERED 8

/* The answers that have reached a node in its latest election or pre-vote, including its own vote. */
typedef struct
{
  guint64 yes; /* bit i for node i + 1 */
  guint64 no;
  guint8 order[ELECTOR_TALLY_N_ORDERED]; /* the first voters of yes as their votes arrived, and then zeros */
} ElectorVoteTally;

typedef struct
{
  ElectorStatus status;
  ElectorTime *deadlines; /* one for each timer of the protocol; ELECTOR_NEVER: not running */
  ElectorTime *started;   /* likewise */
  guint32 vote_term;    /* the last term in which it voted, or 0 */
  guint32 log_length;
  guint32 log_term;     /* of the last entry of its log */
  guint32 commit;       /* its commit index */
  ElectorLogValue applied; /* the entries that give its x, if the algorithm stores one */
  guint32 values[ELECTOR_MAX_VALUES]; /* the protocol's own */
  ElectorNodeId vote;   /* for whom it did */
  guint8 forgot_vote;   /* it has crashed since it voted, and has not kept the vote */
  ElectorNodeId asked_by; /* the sender of the last message that it received */
  guint32 asked_in;       /* the election of that message; see ElectorStateFlight */
  ElectorVoteTally tally;
  guint32 attributes;      /* the texts of a program's attributes and its disk, if its deciding values read them; or 0 */
  guint32 disk;
  ElectorNodeId beaten_by; /* the node that has ended its candidacy without telling it, or 0 */
  guint32 clock_rate;   /* see core/clock.h */
  guint32 token;        /* of a lock: the one that it last began to lead with; of a store, the last that it gave out */
  ElectorTime led_since; /* when it last began to lead */
  ElectorTime paused_at; /* when it was last paused */
  ElectorStalls stalls;
} ElectorNodeState;

typedef struct
{
  ElectorTime sent;
  ElectorTime due;
  ElectorTime departure; /* like sent, which a postponement moves back so that the picture does not jump */
  ElectorTime held_up;   /* by how much a pause has delayed the timer that sent it */
  ElectorNodeId from; /* 0: the slot is free */
  ElectorNodeId to;
  ElectorNodeId id; /* of the node that it is about, or 0 */
  guint32 values[ELECTOR_MAX_MESSAGE_VALUES]; /* of a quiet message without extra values only the first is known */
  guint8 type;
  guint8 flags;
  guint8 is_first; /* the first of its type in the run */
  guint8 meaning; /* ElectorMeaning; of the first messages of a leader LEADS, of those with a new entry WRITE */
  guint32 entry;  /* the number of that entry or write, or 0 */
  guint32 number; /* how many messages of its type had been sent, itself included */
  guint32 election; /* identifies its sender's term, and whether that was in a pre-vote; 0 if the sender led */
  guint32 answers;  /* the election of the request that it grants or refuses, or 0 */
} ElectorStateFlight;

/* So many voters are known one by one. */
#define ELECTOR_STATE_N_VOTERS 16

/* How many of the newest writes a state knows. */
#define ELECTOR_STATE_N_WRITES 48

typedef struct
{
  guint32 number;
  gboolean lost;
} ElectorStateWrite;

/* Client and resource; the numbers are counted from the start. */
typedef struct
{
  ElectorTime interval; /* how often the client writes by itself; 0: never */
  ElectorTime read_interval; /* likewise */
  gboolean fencing;
  guint32 fence; /* the highest token or term that the resource has seen */
  guint32 asked;
  guint32 accepted;
  guint32 refused;
  guint32 lost;
  ElectorStateWrite recent[ELECTOR_STATE_N_WRITES]; /* the newest that were accepted, the newest first */
  guint n_recent;
  guint32 refused_reads; /* ElectorSafety.history counts the reads and their answers. */
} ElectorStateClient;

/* So many nodes hold a value of x. */
typedef struct
{
  guint32 x;
  guint n_nodes;
} ElectorXCount;

typedef struct ElectorState
{
  const ElectorConfig *config; /* borrowed */
  ElectorTime time;
  guint n_nodes;           /* for clearing it, when the configuration may be gone */
  ElectorNodeState *nodes; /* node i at [i - 1]; their timers follow in the same allocation */
  ElectorNodeTiming *timings;  /* likewise, after the timers; NULL unless the algorithm is a lease */
  guint64 n_spans;             /* that have been allocated for them so far */
  ElectorStateFlight *flights;
  guint n_flights; /* slots; some may be free */
  guint flights_capacity;
  ElectorNetwork network;
  ElectorStateClient client;
  ElectorJudge judge;
  ElectorSafety safety; /* has the whole logs */
  guint32 content_slot; /* of the last CONTENT record */

  /* Counted from the start. */
  guint64 sent[ELECTOR_MAX_MESSAGE_TYPES];
  guint64 elections;
  guint64 split_votes;    /* elections after which the same node had to start another */
  guint64 leader_changes; /* how often a node became the leader */
  ElectorTime leaderless; /* how long no node led, up to time */
  guint n_leaders;        /* how many nodes lead */
} ElectorState;

void elector_state_init (ElectorState *self, const ElectorConfig *config, const ElectorNetworkConfig *network);
void elector_state_copy (ElectorState *self, const ElectorState *other);
void elector_state_clear (ElectorState *self);
gsize elector_state_get_memory (const ElectorState *self);

void elector_state_advance (ElectorState *self, ElectorTime time);
void elector_state_fold (ElectorState *self, const ElectorRecord *record);
void elector_state_look (ElectorState *self);
void elector_state_judge (ElectorState *self);

static inline ElectorTopology
elector_state_get_topology (const ElectorState *self)
{
  return ELECTOR_TOPOLOGY (self->config, &self->network, self->nodes);
}

/* Whether a node is an old leader beside another leader. */
static inline gboolean
elector_state_is_old_leader (const ElectorState *self, guint node, guint other)
{
  return elector_status_is_old_leader (&self->nodes[node - 1].status, self->nodes[other - 1].status.term);
}

/* Returns how many writes and reads the client has sent. */
static inline guint32
elector_state_count_operations (const ElectorState *self)
{
  return self->client.asked + self->safety.history.n_reads;
}

/* The next four are short forms of questions to the topology. */
gboolean elector_state_reaches_majority (const ElectorState *self, ElectorNodeId node);
ElectorNodeId elector_state_find_agreed (const ElectorState *self);
guint elector_state_count_up (const ElectorState *self);
guint32 elector_state_get_newest_term (const ElectorState *self);

const ElectorNodeState *elector_state_get_node (const ElectorState *self, ElectorNodeId node);
guint elector_state_find_leaders (const ElectorState *self, ElectorNodeId *leaders, guint capacity);
guint32 elector_state_get_x (const ElectorState *self, ElectorNodeId node);
GArray *elector_state_count_x (const ElectorState *self);
guint32 elector_state_get_shown_token (const ElectorState *self, ElectorNodeId node);
guint elector_state_count_flights (const ElectorState *self);
ElectorFinding elector_state_get_worst (const ElectorState *self, ElectorProperty property);
gboolean elector_state_judges (const ElectorState *self, ElectorProperty property);
const char *elector_state_explain_vacuous (const ElectorState *self, ElectorProperty property);
gboolean elector_state_uses_message (const ElectorState *self, guint type);
