/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A fact is what one log line says about leadership, in terms that do not depend on the system that wrote it. */

#pragma once

#include "base/types.h"

/* data/systems/README.md describes each kind under its name in a .format file. */
typedef enum
{
  ELECTOR_FACT_NONE,    /* nothing beyond the member's identity and term */
  ELECTOR_FACT_NAME,    /* peer is an identifier of the member; `previous` is an ElectorNameKind */
  ELECTOR_FACT_MEMBER,  /* peer belongs to the cluster, or that has `n_voters` */
  ELECTOR_FACT_SETTING, /* the setting `previous` has the value `setting` */
  ELECTOR_FACT_MONITOR, /* it names the other monitor `previous` at `address`, forgets all, or states its `quorum` */
  ELECTOR_FACT_REPLICA_LOST,   /* it stopped replicating to a replica that no longer answered */
  ELECTOR_FACT_REPLICATING,    /* it has begun to receive writes from its leader */
  ELECTOR_FACT_SYNCHRONOUS,    /* it states whether a write waits for the replica peer, or else for any successor */
  ELECTOR_FACT_START,          /* the process started */
  ELECTOR_FACT_SIGNAL,         /* it was told to stop */
  ELECTOR_FACT_STOP,           /* it exited */
  ELECTOR_FACT_DIED,           /* it was killed, or failed fatally */
  ELECTOR_FACT_TIMEOUT,        /* it gave up waiting for the leader (peer) or for votes */
  ELECTOR_FACT_ROLE,           /* it became follower, pre-candidate, candidate or leader */
  ELECTOR_FACT_ANSWER,         /* it answered peer's vote request */
  ELECTOR_FACT_VOTE,           /* it received peer's answer */
  ELECTOR_FACT_NEWER,          /* it learned of a higher term from peer */
  ELECTOR_FACT_LEADER,         /* it believes that peer leads, or itself if there is no peer */
  ELECTOR_FACT_LOST,           /* it no longer believes that peer leads, or itself if there is no peer */
  ELECTOR_FACT_NO_LEADER,      /* it knows of no leader */
  ELECTOR_FACT_ALONE,          /* it led, and stepped down because it reached no majority */
  ELECTOR_FACT_HAND_OVER,      /* the leader was asked to transfer leadership, to peer if there is one */
  ELECTOR_FACT_TAKE_OVER,      /* it was told by the leader (peer) to take over */
  ELECTOR_FACT_SILENT,         /* it cannot reach peer */
  ELECTOR_FACT_REACHABLE,      /* it reaches peer again */
  ELECTOR_FACT_SLOW_DISK,      /* a disk sync that took `duration` has just ended */
  ELECTOR_FACT_LATE_HEARTBEAT, /* as leader, it sent a heartbeat late by `duration` */
  ELECTOR_FACT_PAUSE,          /* the process was not scheduled for `duration` */
  ELECTOR_FACT_RENEWAL_FAILED, /* a request to the store that holds the lock failed */
  ELECTOR_FACT_CLOCK,          /* its clock and peer's differ by `duration` */
  ELECTOR_FACT_RESTARTED,      /* it noticed that the process of peer has restarted */
  ELECTOR_FACT_PEER_STOPPED,   /* it noticed that peer, or else its leader, has stopped in order */
  ELECTOR_FACT_BLOCKED,        /* it sees no working leader (peer), and will not or cannot replace it */
  ELECTOR_FACT_ROLLBACK,       /* it discards writes that it had accepted */
  ELECTOR_FACT_ERROR,          /* it states a problem, with peer if there is one, and nothing else */
  ELECTOR_FACT_LED,            /* a message of peer arrived as the leader of `term`, which the writer has left */
  ELECTOR_FACT_DISCONNECTED,   /* a connection to peer was closed, which may be routine */
  ELECTOR_N_FACT_KINDS
} ElectorFactKind;

/* Sets of kinds, as bits. */
typedef guint64 ElectorFactKinds;
G_STATIC_ASSERT (ELECTOR_N_FACT_KINDS <= 64);
#define ELECTOR_FACT_BIT(kind) ((ElectorFactKinds) 1 << ELECTOR_FACT_##kind)
#define ELECTOR_FACTS_ACTIVITY (G_MAXUINT64 << ELECTOR_FACT_START)
#define ELECTOR_FACTS_PROCESS_END \
  (ELECTOR_FACT_BIT (SIGNAL) | ELECTOR_FACT_BIT (STOP) | ELECTOR_FACT_BIT (DIED) | ELECTOR_FACT_BIT (START))
#define ELECTOR_FACTS_REPLICATION \
  (ELECTOR_FACT_BIT (REPLICA_LOST) | ELECTOR_FACT_BIT (REPLICATING) | ELECTOR_FACT_BIT (SYNCHRONOUS))
#define ELECTOR_FACTS_DELAY \
  (ELECTOR_FACT_BIT (SLOW_DISK) | ELECTOR_FACT_BIT (LATE_HEARTBEAT) | ELECTOR_FACT_BIT (PAUSE))

typedef enum
{
  ELECTOR_FACT_IS_YES = 1 << 0,        /* the vote is granted; replication is synchronous; the monitor is new */
  ELECTOR_FACT_IS_PRE = 1 << 1,        /* the vote is a pre-vote */
  ELECTOR_FACT_IS_LOYAL = 1 << 2,      /* the vote is refused because the member has a leader */
  ELECTOR_FACT_IS_ASKING = 1 << 3,     /* the role is pre-candidate */
  ELECTOR_FACT_IS_CANDIDATE = 1 << 4,  /* the role is candidate */
  ELECTOR_FACT_IS_LEADER = 1 << 5,     /* the role is leader */
  ELECTOR_FACT_IS_WANTED = 1 << 6,     /* the election is a takeover by a preferred member, not a timeout */
  ELECTOR_FACT_IS_ENDING = 1 << 7,     /* a transfer is part of a shutdown, and so a SIGNAL; an error ends a tenure */
  ELECTOR_FACT_IS_REFUSED = 1 << 8,    /* the connection was refused, so nothing listens on the peer's port */
  ELECTOR_FACT_IS_IMMEDIATE = 1 << 9,  /* no known timeout elapsed before the member gave up on the leader */
  ELECTOR_FACT_IS_TAKEN = 1 << 10,     /* the renewal failed because another member had changed the lock */
  ELECTOR_FACT_IS_OBSERVER = 1 << 11,  /* the writer of the log watches the cluster, and never leads */
  ELECTOR_FACT_IS_UNRENEWED = 1 << 12, /* the lock is given up because its renewal deadline has passed */
  ELECTOR_FACT_IS_TENTATIVE = 1 << 13, /* the line usually means this, but other lines may overrule it */
  ELECTOR_FACT_IS_BOOTSTRAP = 1 << 14, /* the line is a step in setting up a new cluster or member */
  ELECTOR_FACT_IS_DONE = 1 << 15,      /* the transfer has finished */
  ELECTOR_FACT_IS_HELD = 1 << 16,      /* the writer holds the lock, although it cannot serve */
  ELECTOR_FACT_IS_UNREAD = 1 << 17,    /* the line is about elections, and no pattern understands it */
  ELECTOR_FACT_IS_ATTEMPT = 1 << 18,   /* the line is about a failover that may have been requested */
  ELECTOR_FACT_IS_RECONFIGURED = 1 << 19, /* the monitor was told to watch another address */
  ELECTOR_FACT_IS_REMOVED = 1 << 20,      /* peer, or else the writer, was removed from the cluster */
  ELECTOR_FACT_IS_WON = 1 << 21,          /* the line is logged once for each election that its writer wins */
  ELECTOR_FACT_IS_PROMOTED = 1 << 22,     /* the new leader was a replica of another */
  ELECTOR_FACT_IS_FOLLOWER = 1 << 23,     /* peer has answered as a follower; or the writer misses writes */
  ELECTOR_FACT_IS_REPLY = 1 << 24,        /* the message answers one that only a leader sends */
  ELECTOR_FACT_IS_ABSENT = 1 << 25,       /* the error is also logged when another member is down */
  ELECTOR_FACT_IS_PRIMARY = 1 << 26,      /* the process has started as a leader, without an election */
  ELECTOR_FACT_IS_EMPTY = 1 << 27,        /* a replica must copy the data of a leader that lacks its history */

  /* No pattern sets the following. */
  ELECTOR_FACT_IS_FOREIGN = 1 << 28,  /* another program on the member's host may have written the line */
  ELECTOR_FACT_IS_STOPPING = 1 << 29, /* the line has the words of an orderly shutdown */
  ELECTOR_FACT_IS_HOST = 1 << 30,     /* it stands for the ElectorHostLine at `host_line`; see host-lines.h */
  ELECTOR_FACT_IS_HUNG = 1U << 31,    /* a watchdog ended the process, whose limit was `duration` */
} ElectorFactFlags;

#define ELECTOR_N_PATTERN_FLAGS 28

/* What a line proves besides its event. Its pattern declares that, or else the event implies it. */
typedef enum
{
  ELECTOR_LINE_PROOF_NEW_PROCESS = 1 << 0, /* each process logs this start only once */
  ELECTOR_LINE_PROOF_READY = 1 << 1,       /* the writer has finished starting */
  ELECTOR_LINE_PROOF_PEER_ALIVE = 1 << 2,  /* the writer has just heard from peer */
  ELECTOR_LINE_PROOF_PEER_DOWN =
      1 << 3, /* a refusal has just happened, and is not an earlier one that a prober repeats */
  ELECTOR_LINE_PROOF_NO_WRITES = 1 << 4,     /* the leader rejects writes from now on */
  ELECTOR_LINE_PROOF_WRITES = 1 << 5,        /* it accepts them from now on */
  ELECTOR_LINE_PROOF_SAVED_DATA = 1 << 6,    /* the process has loaded data from its disk, or has finished saving it */
  ELECTOR_LINE_PROOF_UNTIL_CONTACT = 1 << 7, /* the writer will log renewed contact, so the complaint does not expire */
  ELECTOR_LINE_PROOF_STORE_ALIVE = 1 << 8,   /* the store that holds the lock has just answered the writer */
} ElectorLineProof;

#define ELECTOR_N_PROOFS 9

/* What went wrong according to a line. The later kinds explain more. */
typedef enum
{
  ELECTOR_ERROR_KIND_NONE, /* the line has no known wording */
  ELECTOR_ERROR_KIND_CLOSED,
  ELECTOR_ERROR_KIND_TIMEOUT,
  ELECTOR_ERROR_KIND_REFUSED,
  ELECTOR_ERROR_KIND_NO_ROUTE,
  ELECTOR_ERROR_KIND_DNS,
  ELECTOR_ERROR_KIND_DENIED,   /* authentication or authorization failed */
  ELECTOR_ERROR_KIND_MISMATCH, /* the peer belongs to another cluster */
  ELECTOR_ERROR_KIND_CERTIFICATE,
  ELECTOR_ERROR_KIND_RATE_LIMIT, /* the writer's own client held the request back */
  ELECTOR_ERROR_KIND_IN_USE,     /* another process has the port, the name or the files that this one needs */
  ELECTOR_ERROR_KIND_OPEN_FILES,
  ELECTOR_ERROR_KIND_OUT_OF_MEMORY,
  ELECTOR_ERROR_KIND_DISK_FAILURE,
  ELECTOR_ERROR_KIND_DISK_FULL,
  ELECTOR_N_ERROR_KINDS
} ElectorErrorKind;

/* What the timestamp of a fact's line contains. */
typedef enum
{
  ELECTOR_STAMP_TIME = 1 << 0, /* without this, the fact's time only gives its order */
  ELECTOR_STAMP_DATE = 1 << 1,
  ELECTOR_STAMP_YEAR = 1 << 2,
  ELECTOR_STAMP_ZONE = 1 << 3,
  ELECTOR_STAMP_COARSE = 1 << 4, /* whole seconds only, so the event may be up to a second later */
} ElectorStamp;

typedef enum
{
  ELECTOR_SETTING_TIMEOUT,   /* how long the others wait for a silent leader */
  ELECTOR_SETTING_HEARTBEAT, /* how often the leader confirms its leadership */
  ELECTOR_SETTING_DEADLINE,  /* how long at most it keeps leading without a confirmation */
  ELECTOR_SETTING_PRE_VOTE,  /* 1 or 0 */
  ELECTOR_N_SETTINGS
} ElectorTimerSetting;

typedef enum
{
  ELECTOR_NAME_DISPLAY, /* what people call the member; it need not be unique */
  ELECTOR_NAME_ADDRESS,
  ELECTOR_NAME_PORT,
} ElectorNameKind;

/* Members are numbered from 1 within their cluster, and 0 is none. Until the clusters are formed, the same fields hold
 * the numbers of identifiers. */
typedef struct
{
  gint64 time;    /* microseconds since 1970 */
  guint64 text;   /* where its line is in the text store */
  guint64 reason; /* likewise for the reason that it states; 0: none */
  guint32 line;   /* in its file, from 1 */
  guint32 term;   /* 0: the line names none */
  union
  {
    guint32 duration;  /* in milliseconds; 0: the line names none */
    guint32 setting;   /* SETTING: a duration, or 1 or 0 for pre-vote */
    guint32 n_voters;  /* MEMBER: how many the line lists, or 0 */
    guint32 address;   /* MONITOR: an identifier, or 0 */
    guint32 quorum;    /* MONITOR without `previous` */
    guint32 host_line; /* with ELECTOR_FACT_IS_HOST: an index */
  };
  guint32 flags; /* ElectorFactFlags */
  guint16 count; /* how many equal lines within a second it stands for */
  guint16 file;
  guint16 member; /* who wrote the line */
  guint16 peer;
  guint16 previous;  /* LEADER, ROLE: who led before; MONITOR: an identifier */
  guint16 group;     /* the identifier of the lock or the monitored group that the line names */
  guint kind : 6;    /* ElectorFactKind */
  guint stamp : 5;   /* ElectorStamp */
  guint proofs : 9;  /* ElectorLineProof */
  guint error : 4;   /* ElectorErrorKind */
  guint pattern : 8; /* tells the patterns of a system apart, up to 255 of them; 0: none matched */
} ElectorFact;

G_STATIC_ASSERT (ELECTOR_N_ERROR_KINDS <= 1 << 4);

/* Whether an error makes every connection fail until someone corrects its cause. */
static inline gboolean
elector_error_is_lasting (guint kind)
{
  return kind >= ELECTOR_ERROR_KIND_DNS && kind <= ELECTOR_ERROR_KIND_CERTIFICATE;
}

static inline gboolean
elector_fact_has (const ElectorFact *self, guint flags)
{
  return (self->flags & flags) != 0;
}

static inline gboolean
elector_fact_proves (const ElectorFact *self, ElectorLineProof proof)
{
  return (self->proofs & proof) != 0;
}

static inline gboolean
elector_fact_is (const ElectorFact *self, ElectorFactKinds kinds)
{
  return (kinds >> self->kind & 1) != 0;
}

static inline gboolean
elector_fact_is_timed (const ElectorFact *self)
{
  return (self->stamp & ELECTOR_STAMP_TIME) != 0;
}

/* Whether a fact is an ANSWER or a VOTE that grants a binding vote. */
static inline gboolean
elector_fact_is_grant (const ElectorFact *self)
{
  return elector_fact_is (self, ELECTOR_FACT_BIT (ANSWER) | ELECTOR_FACT_BIT (VOTE))
         && (self->flags & (ELECTOR_FACT_IS_YES | ELECTOR_FACT_IS_PRE)) == ELECTOR_FACT_IS_YES;
}

/* Whether the writer gives up its own leadership. */
static inline gboolean
elector_fact_is_own_loss (const ElectorFact *self)
{
  return self->kind == ELECTOR_FACT_LOST && (self->peer == 0 || self->peer == self->member);
}

/* Whether the writer cannot reach its peer, or has dropped it. */
static inline gboolean
elector_fact_reports_lost_contact (const ElectorFact *self)
{
  return self->kind == ELECTOR_FACT_SILENT
         || (self->kind == ELECTOR_FACT_DISCONNECTED && !elector_fact_has (self, ELECTOR_FACT_IS_TENTATIVE));
}

/* Returns the member that a line names as the previous leader, or 0. */
static inline guint16
elector_fact_get_previous_leader (const ElectorFact *self)
{
  return self->kind == ELECTOR_FACT_LEADER || self->kind == ELECTOR_FACT_ROLE ? self->previous : 0;
}

static inline ElectorTime
elector_fact_get_duration (const ElectorFact *self)
{
  return self->duration * ELECTOR_MSEC;
}

/* The latest time at which the event can have happened, given the resolution of its timestamp. */
static inline gint64
elector_fact_get_latest (const ElectorFact *self)
{
  if ((self->stamp & ELECTOR_STAMP_COARSE) == 0)
    return self->time;
  return self->time + ELECTOR_SEC;
}

/* Whether two facts say the same, whenever and wherever they were logged. */
static inline gboolean
elector_fact_is_like (const ElectorFact *self, const ElectorFact *other)
{
  return self->kind == other->kind && self->member == other->member && self->peer == other->peer
         && self->previous == other->previous && self->term == other->term && self->flags == other->flags
         && self->duration == other->duration && self->group == other->group;
}

guint elector_facts_seek (GArray *facts, gint64 time);
int elector_fact_compare_times (gconstpointer a, gconstpointer b);
int elector_fact_compare_pointers (gconstpointer a, gconstpointer b);
