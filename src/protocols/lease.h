/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A lock instead of votes: who holds the lease leads, as long as it renews it.
 *
 * This is how Kubernetes chooses the one scheduler and the one controller manager that work (client-go,
 * tools/leaderelection), and why it needs no majority of them. Node 1 is the API server. It keeps the lease, changes it
 * only for a node that knows its current version, and never leads. Here it is one node that can crash; in Kubernetes
 * there are several, and etcd keeps what they say.
 *
 * All other nodes look at the lease again and again. A node takes it when it has not changed for a whole lease
 * duration. Each measures that by its own clock, from when it saw the last change: clocks may differ, but they have to
 * run equally fast.
 *
 * A leader stops only at its renew deadline, even if it has seen another holder: client-go treats that like any other
 * failed renewal. A leader that is shut down releases the lease. With client-go's ReleaseOnCancel it also tries that
 * after a missed deadline, and leads meanwhile; that is the option release-on-cancel. Without ReleaseOnCancel, client-go
 * never releases the lease; that is the option keeps-lease. */

#pragma once

#include "core/protocol.h"

enum
{
  LEASE_SERVER = 1, /* the node that keeps the lease */
};

typedef enum
{
  LEASE_GET,     /* "what does the lease say?" */
  LEASE_ACQUIRE, /* "I take it, if it is still of this version" */
  LEASE_RENEW,   /* "I keep it", likewise */
  LEASE_RECORD,  /* what it says now: the answer to all of them */
  LEASE_RELEASE, /* "I give it up, if it is still of this version" */
  LEASE_N_MESSAGES
} LeaseMessage;

/* ElectorMessage.values, and the values of a node */
typedef enum
{
  LEASE_VERSION,
  LEASE_HOLDER,
} LeaseContent;

/* ElectorMessage.flags */
typedef enum
{
  LEASE_FLAG_GRANTED = 1 << 0, /* the record says what the node has asked for */
  LEASE_FLAG_READ = 1 << 1,    /* it answers a GET */
} LeaseFlag;

/* Each has a parameter of the same number. */
typedef enum
{
  LEASE_TIMER_RETRY, /* until it looks again, or renews */
  LEASE_TIMER_LEASE, /* how long the lease may stay as it is */
  LEASE_TIMER_RENEW, /* leader: until it gives up renewing */
  LEASE_N_TIMERS
} LeaseTimer;

typedef enum
{
  LEASE_RULE_RELEASE_ON_CANCEL,
  LEASE_RULE_KEEPS_LEASE,
  LEASE_N_RULES
} LeaseRule;

/* In the order of the source: what each step is called in the listing, and why it runs. What it is good for stands in
 * data/listings/lease_lock.notes. */
#define ELECTOR_LEASE_STEPS(STEP) \
  STEP (SHOW, "show", N_("sends version {b} of the lease to node {a}"), .quiet = TRUE, \
        .brief = N_("replies with version {b} of the lease")) \
  STEP (CONFLICT, "conflict", N_("denies the lease to node {a}, which has version {b}, not {c}"), \
        .refusal = N_("held by another node")) \
  STEP (OUTDATED, "outdated", N_("rejects the request from node {a}, which names version {b}, not {c}"), \
        .brief = N_("rejects it: version {b} is out of date"), \
        .refusal = N_("outdated version")) \
  STEP (CLEAR, "clear", N_("removes node {a} as the holder in version {b}")) \
  STEP (GRANT, "grant", N_("records node {a} as the holder in version {b}"), .quiet = TRUE) \
  STEP (RENEW, "renew", N_("renews version {a} of the lease"), .quiet = TRUE) \
  STEP (LOOK, "look", N_("polls the lease; it last saw version {a}"), .quiet = TRUE) \
  STEP (RENEWED, "renewed", N_("has renewed the lease and remains the leader"), .quiet = TRUE, \
        .brief = N_("remains the leader")) \
  STEP (LEAD, "lead", N_("holds the lease and leads"), .brief = N_("becomes the leader")) \
  STEP (OLD_NAME, "old-name", N_("finds the lease under its old identity and must wait like any other node")) \
  STEP (FOLLOW, "follow", N_("sees that node {a} holds the lease")) \
  STEP (SEE_RENEWAL, "see-renewal", N_("sees that node {a} has renewed the lease"), .quiet = TRUE) \
  STEP (LOST, "lost", N_("sees that node {a} holds the lease but leads until its renew deadline")) \
  STEP (ACQUIRE, "acquire", N_("finds the lease free and requests it"), .starts_election = TRUE) \
  STEP (TAKE_OVER, "take-over", \
        N_("requests the lease, because node {a} has not renewed it in time"), .starts_election = TRUE) \
  STEP (EXPIRE, "expire", N_("has not seen the lease change for a full lease duration"), .quiet = TRUE) \
  STEP (GIVE_UP, "give-up", N_("could not renew the lease and steps down")) \
  STEP (RELEASE, "release", N_("asks to release version {a} of the lease before it stops")) \
  STEP (BEGIN_RELEASE, "begin-release", N_("could not renew the lease, and leads while it tries to release it")) \
  STEP (AWAIT_RELEASE, "await-release", N_("is still trying to release the lease"), .quiet = TRUE) \
  STEP (RELEASE_LATE, "release-late", N_("has read the lease and asks to release version {a}")) \
  STEP (END_RELEASE, "end-release", N_("sees that it no longer holds the lease and steps down"))

typedef enum
{
#define ELECTOR_LEASE_NUMBER(name, ...) LEASE_STEP_##name,
  ELECTOR_LEASE_STEPS (ELECTOR_LEASE_NUMBER)
  LEASE_N_STEPS
} LeaseStep;

typedef struct
{
  ElectorRng rng;
  guint32 version;      /* of the lease: as it is at the server, and as others last saw it */
  ElectorNodeId holder; /* likewise; the last that survives a crash */
  guint8 role;          /* ElectorRole */
  guint8 expired;       /* the lease has not changed for its whole duration */
  ElectorNodeId leader; /* whom it believes to lead, or 0 */
  guint8 asked;         /* it has asked for the lease since it started, so its own name there means itself */
  guint8 renewing;      /* leader: its renew deadline is running */
  guint8 releasing;     /* leader: it has missed that deadline, and tries to release the lease */
} LeaseState;

extern const ElectorProtocol elector_lease;

void elector_lease_step (gpointer state, const ElectorInput *input, ElectorEffects *effects);
