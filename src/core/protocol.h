/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The contract between an election algorithm and everything that runs it.
 *
 * An algorithm is one pure function, step(): it gets what happened to one node (an input), changes that
 * node's state, and says what follows (effects). It does no I/O, allocates nothing, has no clock but that of
 * its input, and knows no other node but through messages. The same function is simulated, explored and shown.
 *
 * A node's state is plain data without pointers: it may be copied, compared and hashed byte by byte.
 *   - It begins with an ElectorRng, the node's only source of randomness.
 *   - Its first persistent_size bytes (the generator included) survive a crash; the rest is zeroed by one.
 *   - It ends with peer_size bytes for each configured node, for what it knows of the others.
 *
 * A step that cannot go on calls elector_effects_fail(). None of its effects are applied, and the run stops. */

#pragma once

#include "base/rng.h"
#include "core/record.h"
#include "core/vocabulary.h"

/* The limits of a protocol, which elector_protocol_validate() enforces. */
#define ELECTOR_MAX_PARAMETERS 16
#define ELECTOR_MAX_RULES 32
#define ELECTOR_MAX_TIMERS 60 /* The model checker keeps them in 64 bits, together with crash and recovery. */
#define ELECTOR_MAX_MESSAGE_TYPES 64
#define ELECTOR_MAX_STEPS 4096
#define ELECTOR_MAX_VALUES 3
#define ELECTOR_MAX_EXTRA_VALUES 3
#define ELECTOR_MAX_MESSAGE_VALUES (ELECTOR_MAX_VALUES + ELECTOR_MAX_EXTRA_VALUES)
#define ELECTOR_MAX_STATE_SIZE 4096 /* in bytes */
#define ELECTOR_MAX_PEER_SIZE 256   /* in bytes */

/* A call of step() fails if it has more effects than this. */
#define ELECTOR_MAX_EFFECTS 8192

/* What an algorithm is run with. */
struct _ElectorConfig
{
  const ElectorProtocol *protocol;
  guint n_nodes;                                   /* 1 .. ELECTOR_MAX_NODES, the configured ones */
  guint32 rules;                                   /* bit i: rule switch i of the protocol is on */
  ElectorRange parameters[ELECTOR_MAX_PARAMETERS]; /* by the protocol's own numbering */
  const char *const *names;                        /* of the nodes, interned; NULL: they have none */
  gint64 start; /* what a clock showed at time 0, in microseconds since 1970; 0: nothing, the run is simulated */
  const ElectorVocabulary *vocabulary; /* NULL: the one that the protocol names */
  const struct ElectorNodeIds *ids;    /* what users call the nodes, and the ring order; NULL: 1 .. n. core/node-ids.h */
  ElectorTime time_unit;               /* for scripts in a lockstep search: the length of a round; otherwise 0 */
  const struct ElectorGiven *given;    /* the state that the nodes begin with, or NULL; core/given.h */
  gboolean omits_reads; /* No read will come, so a node can leave out the state that only reads need. */
};

static inline gboolean
elector_config_has_rule (const ElectorConfig *self, guint rule)
{
  return (self->rules >> rule & 1) != 0;
}

typedef enum
{
  ELECTOR_VALUE_NUMBER,
  ELECTOR_VALUE_TERM,
  ELECTOR_VALUE_NODE,  /* 0: nobody */
  ELECTOR_VALUE_NODES, /* a set, with bit i for node i + 1 */
} ElectorValueKind;

/* A number that a program has not reported in a form that Elector can read. */
#define ELECTOR_VALUE_UNKNOWN G_MAXUINT32

/* A number that the algorithm gives a meaning, and a name: in a message, or of a node. */
typedef struct
{
  const char *id;   /* in JSON: "successor" */
  const char *name; /* for people; marked for translation */
  ElectorValueKind kind;
} ElectorValue;

typedef struct
{
  guint8 type; /* by the protocol's own numbering */
  guint8 flags;
  ElectorNodeId from;
  ElectorNodeId to;
  guint32 values[ELECTOR_MAX_VALUES]; /* what it says; the protocol's contents name them. 0: nothing */
  guint32 extra[ELECTOR_MAX_EXTRA_VALUES]; /* further values, which extra_contents name */
} ElectorMessage;

/* Returns value i of a message; the extra values follow the others. */
static inline guint32
elector_message_get_value (const ElectorMessage *self, guint i)
{
  return i < ELECTOR_MAX_VALUES ? self->values[i] : self->extra[i - ELECTOR_MAX_VALUES];
}

typedef enum
{
  ELECTOR_INPUT_BOOT,     /* the whole system starts */
  ELECTOR_INPUT_RECOVER,  /* this node comes back from a crash, with its persistent state only */
  ELECTOR_INPUT_MESSAGE,  /* a message arrived */
  ELECTOR_INPUT_TIMER,    /* a timer ran out */
  ELECTOR_INPUT_CAMPAIGN, /* somebody asks this node to start an election now */
  ELECTOR_INPUT_WRITE,    /* a client's write has come to this node; see has_log and answers_writes */
  ELECTOR_INPUT_TRANSFER, /* somebody asks this node, which leads, to hand over to target */

  /* The node is shut down gracefully: it may send its last messages, and stops after this step. Only a protocol with
   * handles_shutdown gets this input. */
  ELECTOR_INPUT_SHUTDOWN,

  /* Before it boots, the node takes its persistent state from config->given, and reports it. It sends nothing and sets
   * no timer. Only a protocol with loads_log or loads_zxid gets this input, and only if that is given. */
  ELECTOR_INPUT_LOAD,

  /* A client's read has come to this node, in any role. Only a protocol with has_reads gets this input. */
  ELECTOR_INPUT_READ,
} ElectorInputKind;

typedef struct
{
  ElectorInputKind kind;
  ElectorNodeId node;           /* to whom it happens */
  const ElectorConfig *config;  /* borrowed for the call */
  guint timer;                  /* ELECTOR_INPUT_TIMER: which */
  ElectorNodeId target;         /* ELECTOR_INPUT_TRANSFER: to whom */
  ElectorMessage message;       /* ELECTOR_INPUT_MESSAGE */
  ElectorTime clock;            /* the node's clock in a simulation; 0 in the model checker. See reads_clock. */
  guint32 operation;            /* ELECTOR_INPUT_READ, and ELECTOR_INPUT_WRITE with answers_writes: its number */
} ElectorInput;

static inline gboolean
elector_input_has_rule (const ElectorInput *self, guint rule)
{
  return elector_config_has_rule (self->config, rule);
}

/* What follows from a step, in the order in which it came about: records, to which whoever runs the step adds what the
 * algorithm does not know. It grows up to ELECTOR_MAX_EFFECTS. */
typedef struct
{
  ElectorRecord *items;
  guint length;
  guint capacity;
  char *failure; /* why the step failed, or NULL; owned */

  /* An effect that names something beyond these counts makes the step fail. */
  guint n_nodes;
  guint n_timers;
  guint n_message_types;
  guint n_steps;
  guint value_mask; /* bit i: the protocol has its own value i */

  /* If failure is set and this is an ERROR record, a simulation stops only the node. A search still ends. */
  ElectorRecord node_error;

  /* The first line of a Python program that has used the step's seed, and the first that has read the clock; or 0. */
  guint32 seed_line;
  guint32 clock_line;
} ElectorEffects;

void elector_effects_init (ElectorEffects *self, guint n_nodes);
void elector_effects_init_for (ElectorEffects *self, const ElectorConfig *config);
void elector_effects_clear (ElectorEffects *self);
void elector_effects_fail (ElectorEffects *self, const char *format, ...) G_GNUC_PRINTF (2, 3);
GError *elector_effects_take_error (ElectorEffects *self, const ElectorConfig *config, ElectorNodeId node);

/* The slow paths of the functions below. */
ElectorRecord *elector_effects_grow (ElectorEffects *self) __attribute__ ((cold));
void elector_effects_reject (ElectorEffects *self, ElectorRecordKind kind, guint number) __attribute__ ((cold));
void elector_effects_reject_send (ElectorEffects *self) __attribute__ ((cold));
void elector_effects_reject_node (ElectorEffects *self, guint node) __attribute__ ((cold));

/* Several for each step: no calls. */

static inline ElectorRecord *
elector_effects_add (ElectorEffects *self, ElectorRecordKind kind, guint detail)
{
  ElectorRecord *effect;

  effect = G_LIKELY (self->length < self->capacity) ? &self->items[self->length++] : elector_effects_grow (self);
  *effect = (ElectorRecord) { .kind = (guint8) kind, .detail = (guint8) detail };
  return effect;
}

/* A labeled statement ran, at line of the C source; a, b and c are the numbers in its reason. */
static inline void
elector_effects_step (ElectorEffects *self, guint step, guint line, guint32 a, guint32 b, guint32 c)
{
  ElectorRecord *effect = elector_effects_add (self, ELECTOR_RECORD_STEP, 0);

  effect->code = (guint16) step;
  effect->peer = (ElectorNodeId) line;
  effect->a = a;
  effect->b = b;
  effect->c = c;
  if (G_UNLIKELY (step >= self->n_steps))
    elector_effects_reject (self, ELECTOR_RECORD_STEP, step);
}

static inline void
elector_effects_send (ElectorEffects *self, const ElectorMessage *message)
{
  ElectorRecord *effect = elector_effects_add (self, ELECTOR_RECORD_SEND, message->type);

  effect->node = message->from;
  effect->peer = message->to;
  effect->code = message->flags;
  effect->c = message->values[0]; /* where it stays; for slot and delay there is room later */
  effect->a = message->values[1];
  effect->b = message->values[2];
  /* An effect has no time and no cause yet. */
  effect->time = (ElectorTime) ((guint64) message->extra[1] << 32 | message->extra[0]);
  effect->cause = message->extra[2];
  if (G_UNLIKELY (message->type >= self->n_message_types || message->to - 1u >= self->n_nodes))
    elector_effects_reject_send (self);
}

/* The message that an effect sends. */
static inline ElectorMessage
elector_effect_get_message (const ElectorRecord *effect)
{
  return (ElectorMessage) { .type = effect->detail,
                            .flags = (guint8) effect->code,
                            .from = effect->node,
                            .to = effect->peer,
                            .values = { effect->c, effect->a, effect->b },
                            .extra = { (guint32) effect->time, (guint32) ((guint64) effect->time >> 32),
                                       effect->cause } };
}

/* Starts a timer, or starts it anew. duration in microseconds, >= 0. */
static inline void
elector_effects_set_timer (ElectorEffects *self, guint timer, ElectorTime duration)
{
  elector_effects_add (self, ELECTOR_RECORD_SET_TIMER, timer)->a = (guint32) MIN (duration, ELECTOR_MAX_DURATION);
  if (G_UNLIKELY (timer >= self->n_timers))
    elector_effects_reject (self, ELECTOR_RECORD_SET_TIMER, timer);
}

static inline void
elector_effects_stop_timer (ElectorEffects *self, guint timer)
{
  elector_effects_add (self, ELECTOR_RECORD_STOP_TIMER, timer);
  if (G_UNLIKELY (timer >= self->n_timers))
    elector_effects_reject (self, ELECTOR_RECORD_STOP_TIMER, timer);
}

/* Says what one of the protocol's own values is now; see ElectorValue. */
static inline void
elector_effects_value (ElectorEffects *self, guint which, guint32 value)
{
  elector_effects_add (self, ELECTOR_RECORD_VALUE, which)->a = value;
  if (G_UNLIKELY (which >= ELECTOR_MAX_VALUES || (self->value_mask >> which & 1) == 0))
    elector_effects_reject (self, ELECTOR_RECORD_VALUE, which);
}

/* These change what a node holds, and say so if it was something else before. */

static inline void
elector_effects_role (ElectorEffects *self, guint8 *held, ElectorRole role)
{
  if (*held != role)
    elector_effects_add (self, ELECTOR_RECORD_ROLE, role);
  if (G_UNLIKELY ((guint) role >= ELECTOR_N_ROLES))
    elector_effects_reject (self, ELECTOR_RECORD_ROLE, role);
  *held = (guint8) role;
}

/* kind: LEADER, VOTE, or VALUE, and then detail is which. */
static inline void
elector_effects_hold (ElectorEffects *self, ElectorRecordKind kind, guint detail, ElectorNodeId *held,
                      ElectorNodeId node)
{
  if (*held != node && kind == ELECTOR_RECORD_VALUE)
    elector_effects_value (self, detail, node);
  else if (G_UNLIKELY (*held != node && node > self->n_nodes))
    elector_effects_reject_node (self, node);
  else if (*held != node)
    elector_effects_add (self, kind, detail)->peer = node;
  *held = node;
}

static inline void
elector_effects_leader (ElectorEffects *self, ElectorNodeId *held, ElectorNodeId leader)
{
  elector_effects_hold (self, ELECTOR_RECORD_LEADER, 0, held, leader);
}

static inline void
elector_effects_term (ElectorEffects *self, guint32 term)
{
  elector_effects_add (self, ELECTOR_RECORD_TERM, 0)->c = term;
}

/* The node's log is now this long, and its last entry is of this term. A leader has appended to its own log; any other
 * node has a prefix of the log of that term's leader. */
static inline void
elector_effects_log (ElectorEffects *self, guint32 length, guint32 last_term)
{
  ElectorRecord *effect = elector_effects_add (self, ELECTOR_RECORD_LOG, 0);

  effect->a = length;
  effect->c = last_term;
}

/* The first n_kept entries of the node's log stay, and are followed by entries of this term up to length. If there are
 * none, term is that of the last entry. Consecutive calls describe one change of the log. */
static inline void
elector_effects_entries (ElectorEffects *self, guint32 n_kept, guint32 length, guint32 term)
{
  ElectorRecord *effect = self->length > 0 ? &self->items[self->length - 1] : NULL;

  if (effect != NULL && effect->kind == ELECTOR_RECORD_LOG && effect->code == ELECTOR_RECORD_EXACT)
    effect->kind = ELECTOR_RECORD_ENTRIES;
  effect = elector_effects_add (self, ELECTOR_RECORD_LOG, 0);
  effect->code = ELECTOR_RECORD_EXACT;
  effect->a = length;
  effect->b = n_kept;
  effect->c = term;
}

/* The leader's nextIndex for a follower. It is only shown. */
static inline void
elector_effects_next_index (ElectorEffects *self, ElectorNodeId peer, guint32 index)
{
  ElectorRecord *effect = elector_effects_add (self, ELECTOR_RECORD_NEXT_INDEX, 0);

  effect->peer = peer;
  effect->a = index;
  if (G_UNLIKELY (peer - 1u >= self->n_nodes))
    elector_effects_reject_node (self, peer);
}

/* The node's commit index has risen to a position; a leader then accepts the writes up to there. 0: it accepts the write
 * that it has just got, as if it had no log. */
static inline void
elector_effects_commit (ElectorEffects *self, guint32 position)
{
  elector_effects_add (self, ELECTOR_RECORD_COMMIT, 0)->a = position;
}

/* What a node does with a write, other than to commit it. The last two are for a protocol without answers_writes. */
typedef enum
{
  ELECTOR_WRITE_ACCEPT,
  ELECTOR_WRITE_FORWARD,         /* It passes the write of this step to its leader, or refuses it if it cannot. */
  ELECTOR_WRITE_DEFER,           /* The write of this step waits, even if its entry is committed. */
  ELECTOR_WRITE_ACCEPT_DEFERRED, /* It accepts its oldest deferred write. */
} ElectorWriteAction;

/* write is a number, or 0 for the last two actions. Returns the effect, whose peer may be set to a program's line. */
static inline ElectorRecord *
elector_effects_write (ElectorEffects *self, ElectorWriteAction action, guint32 write)
{
  ElectorRecord *effect = elector_effects_add (self, ELECTOR_RECORD_ACCEPT, action);

  effect->a = write;
  return effect;
}

/* A follower takes over its leader's commit index; see ELECTOR_COMMIT_LEARNED. */
static inline void
elector_effects_learn_commit (ElectorEffects *self, guint32 position)
{
  ElectorRecord *effect = elector_effects_add (self, ELECTOR_RECORD_COMMIT, 0);

  effect->code = ELECTOR_COMMIT_LEARNED;
  effect->a = position;
}

/* What a node does with a read. Without any of these, the read waits until a later step of any node responds to it. */
typedef enum
{
  ELECTOR_READ_ANSWER_VALUE,    /* It returns the argument. */
  ELECTOR_READ_ANSWER_INDEX,    /* It returns the last write in its log up to the index that the argument gives. */
  ELECTOR_READ_REFUSE,
  ELECTOR_READ_FORWARD,         /* It passes the read of this step to its leader, or refuses it if it cannot. */
  ELECTOR_READ_DEFER,           /* The world keeps the read of this step under a ticket, which is the argument. */
  ELECTOR_READ_ANSWER_DEFERRED, /* see elector_effects_answer_deferred() */
} ElectorReadAction;

/* The ticket of a deferred read that keeps waiting when its node does not lead. It is the highest ticket. */
#define ELECTOR_TICKET_ANY_ROLE G_MAXUINT32

/* Returns the effect, like elector_effects_write(). */
static inline ElectorRecord *
elector_effects_read (ElectorEffects *self, ElectorReadAction action, guint32 read, guint32 argument)
{
  ElectorRecord *effect = elector_effects_add (self, ELECTOR_RECORD_ANSWER, action);

  effect->a = read;
  *(action == ELECTOR_READ_ANSWER_INDEX ? &effect->c : &effect->b) = argument;
  return effect;
}

/* Answers the node's deferred reads with tickets from 1 to last_ticket, from its log up to index. A state of fixed size
 * then needs no list of reads. The deferred reads fail if the node steps down first. */
static inline void
elector_effects_answer_deferred (ElectorEffects *self, guint32 last_ticket, guint32 index)
{
  ElectorRecord *effect = elector_effects_add (self, ELECTOR_RECORD_ANSWER, ELECTOR_READ_ANSWER_DEFERRED);

  effect->b = last_ticket;
  effect->c = index;
}

/* What the monitor can watch; core/property.h has the definitions. */
typedef enum
{
  ELECTOR_PROPERTY_SINGLE_LEADER, /* no two nodes act as leader at once */
  ELECTOR_PROPERTY_AGREEMENT,     /* all live nodes follow the same leader */
  ELECTOR_PROPERTY_AVAILABILITY,  /* a live connected majority has a leader */
  ELECTOR_PROPERTY_TERM_LEADER,   /* no term ever has two leaders */
  ELECTOR_PROPERTY_TERM_VOTE,     /* nobody ever votes for two candidates in one term */
  ELECTOR_PROPERTY_WRITES,        /* no write that was accepted is ever lost */
  ELECTOR_PROPERTY_STABILITY,     /* a leader in touch with a majority stays the leader */
  ELECTOR_PROPERTY_COMMIT_MAJORITY,     /* no node commits an entry that no majority stores */
  ELECTOR_PROPERTY_LEADER_COMPLETENESS, /* a leader has every entry that was committed in an earlier term */
  ELECTOR_PROPERTY_LOG_MATCHING,        /* logs with an entry of the same index and term are equal before it */
  ELECTOR_PROPERTY_LINEARIZABLE,        /* each write and read seems to take effect at one moment while it lasts */
  ELECTOR_N_PROPERTIES
} ElectorProperty;

/* What a node is seen to hold, from outside: it says so in its effects. */
typedef enum
{
  ELECTOR_FIELD_ROLE,
  ELECTOR_FIELD_LEADER,     /* whom it believes to lead */
  ELECTOR_FIELD_TERM,
  ELECTOR_FIELD_VOTE,       /* for whom it votes in its term */
  ELECTOR_FIELD_LOG_LENGTH,
  ELECTOR_FIELD_LOG_TERM,   /* of the last entry */
  ELECTOR_FIELD_COMMIT,     /* how many entries of its log are safe, as far as it knows; 0: it does not know */
  ELECTOR_FIELD_VALUES,     /* + i: the protocol's own value i */
  ELECTOR_N_FIELDS = ELECTOR_FIELD_VALUES + ELECTOR_MAX_VALUES
} ElectorField;

/* What an algorithm says about a property. */
typedef enum
{
  ELECTOR_PROMISE_NONE,     /* the algorithm has no such thing, like terms: there is nothing to judge */
  ELECTOR_PROMISE_NEVER,    /* it may break at any time; that is no fault of the implementation */
  ELECTOR_PROMISE_ASSUMING, /* while the algorithm's assumptions about the network hold */
  ELECTOR_PROMISE_ALL_UP,   /* like ASSUMING, and only while no node is down */
  ELECTOR_PROMISE_ALWAYS,   /* whatever the network, the clocks and crashes do */
  ELECTOR_PROMISE_MAJORITY, /* like ASSUMING while a majority is up; availability even if a partition cuts others off */
  ELECTOR_PROMISE_MARGIN,   /* single-leader: but for as long as a pause or clock drift explains; see core/lease.h */
  ELECTOR_PROMISE_SERVER,   /* availability: while a candidate can use the stores; see core/stores.h */
} ElectorPromiseKind;

typedef struct
{
  ElectorPromiseKind kind;
  const char *text; /* a sentence: what is promised, and under which assumption; marked for translation */
  guint32 given_up; /* bit i: rule switch i gives the promise up */
} ElectorPromise;

/* What a node waits for with a parameter. The outlook tries longer timeouts as a remedy. */
typedef enum
{
  ELECTOR_TIMEOUT_UNSTATED, /* LEADER if its id is "leader-timeout", OTHER if that has "timeout" in it, otherwise NONE */
  ELECTOR_TIMEOUT_NONE,
  ELECTOR_TIMEOUT_LEADER, /* a sign of life from its leader, or as the leader one from those that it depends on */
  ELECTOR_TIMEOUT_OTHER,
} ElectorTimeout;

/* A number that a scenario may set. */
typedef struct
{
  const char *id;
  const char *summary; /* marked for translation */
  ElectorRange standard;
  ElectorTime minimum; /* lowest allowed value */
  gboolean is_range;   /* FALSE: one duration, low and high alike */
  gboolean is_number;  /* not a duration but a plain number, in millionths */
  guint32 only_with;   /* bit i: it has an effect only while option i is on; 0: always */
  ElectorTimeout timeout;
  gboolean is_count; /* with is_number: only whole numbers from the minimum on */
  const char *title; /* in Setup, like "Election timeout"; marked for translation. NULL: it is made from the id */
  gboolean is_heartbeat; /* the interval of the signs of life; the id "heartbeat" implies it */
} ElectorParameter;

/* Never returns ELECTOR_TIMEOUT_UNSTATED. */
ElectorTimeout elector_parameter_get_timeout (const ElectorParameter *self);

typedef enum
{
  ELECTOR_RULE_KIND_FEATURE,
  ELECTOR_RULE_KIND_BUG,
} ElectorRuleKind;

/* A named option of the algorithm. */
typedef struct
{
  const char *id;
  const char *summary;  /* what the node does when it is on; marked for translation */
  const char *standard; /* what it does when it is off: a sentence; marked for translation */
  const char *effect;   /* "Breaks: …" or "Adds: …": what the algorithm loses or gains by it; marked for translation */
  gboolean ranks;       /* it matters which id a node has */
  const char *vocabulary; /* id of the default vocabulary while it is on; NULL: that of the protocol */
  guint32 implies;        /* bit i: it works as if rule i were on too */
  const char *title;      /* its textbook name, like "Pre-vote"; marked for translation. NULL: the summary is shown */
  ElectorRuleKind kind;
  gboolean is_for_shutdown; /* It changes no run without a shutdown, so the model checker saves the states it adds. */
  gboolean is_for_reads;    /* It changes no run without a read, and so no model check and no forecast. */
  gboolean reads_uncommitted; /* A leader's x is the last write in its log, committed or not. */
  gboolean excludes_reads;    /* Writes reach no node's x, so no answer to a read could be right. */
} ElectorRule;

/* Whether an option takes something away from the algorithm, rather than adding to it. */
gboolean elector_rule_is_bug (const ElectorRule *self);
/* Returns the title, or else the summary, translated. */
const char *elector_rule_get_title (const ElectorRule *self);

/* A labeled statement. */
typedef struct
{
  const char *label;       /* as in the listing and in the C source's enumeration */
  const char *reason;      /* why it ran: {a}, {b}, {c} are its numbers, {a:time} one of them as a duration, and
                            * {a:node} or "node {a}" one that is a node; marked */
  const char *explanation; /* what it does and what it is good for; marked. NULL: the notes of the listing say it */
  gboolean starts_election; /* counts as the start of an election */
  gboolean quiet;           /* passes the time, or is told by what it does: not worth a row in the log */
  const char *brief; /* the reason in the caption of an event, which has named the message and its sender already;
                      * marked. NULL: the reason itself fits there. "": the caption leaves this step out */
  const char *refusal; /* if the step sends a refusal: why, in a few words for its arrow; marked */
} ElectorStep;

/* A step in a list of them that also numbers them: its number, its label, its reason and, as members, what it is. */
#define ELECTOR_STEP(name, label_, ...) { .label = label_, .reason = __VA_ARGS__ },

/* What must be so for a sentence to tell an event. */
typedef enum
{
  ELECTOR_BEAT_IF_RUN,  /* step and with ran in it */
  ELECTOR_BEAT_IF_LED,  /* likewise, and the node led before */
  ELECTOR_BEAT_IF_PASSED_ON, /* likewise, and whoever asked was itself answering another node */
  ELECTOR_BEAT_IF_LOST, /* a message of type step reached nobody, because its receiver has crashed */
  ELECTOR_BEAT_IF_SELF_VOTED,  /* like IF_RUN, and the node has voted for itself in its term */
  ELECTOR_BEAT_IF_ANSWER_LOST, /* like IF_RUN, and a "yes" to the node was dropped since it last started an election */
  ELECTOR_BEAT_IF_ANSWER_SENT, /* like IF_RUN, and a "yes" was sent to the node since then */
  ELECTOR_BEAT_IF_SINGLE_READ, /* like IF_RUN, and the node handles a read of the user, and has peers */
  ELECTOR_N_BEAT_CONDITIONS
} ElectorBeatCondition;

/* The sentence that tells an event at a node, with at most 14 words. {Nodes} are those that act and {peers} those that
 * they act for ("Node 2", "Nodes 2 to 4"; {nodes} and {Peers} for the other place in the sentence); {a}, {b} and {c}
 * are the numbers of the step. All sentences are marked for translation; an empty one says that it is no beat. */
typedef struct
{
  guint8 condition;
  guint16 step;
  guint16 with;     /* another step of the same event, or step itself */
  const char *one;
  const char *many; /* for several nodes; NULL: they are never told in one sentence */
  const char *all;  /* for all nodes; NULL: as for several */
  const char *asserts; /* what the sentence claims, like "becomes-leader term={c}"; may be NULL */
} ElectorBeatText;

/* What a message says, whatever it is called. All algorithms draw messages of one meaning alike. */
typedef enum
{
  ELECTOR_MEANING_OTHER,    /* it is told by its first letter */
  ELECTOR_MEANING_QUESTION, /* it asks for something */
  ELECTOR_MEANING_YES,
  ELECTOR_MEANING_NO,
  ELECTOR_MEANING_LEADS,    /* the sender begins to lead */
  ELECTOR_MEANING_ALIVE,    /* the sender still leads */
  ELECTOR_MEANING_HEARD,    /* the sender hears its leader */
  ELECTOR_MEANING_WRITE,    /* what a client wrote */
  ELECTOR_N_MEANINGS
} ElectorMeaning;

typedef struct
{
  const char *const *ids;
  guint length;
} ElectorWords;

/* How many messages an election among n nodes takes, by the rules of the algorithm. */
typedef struct
{
  const char *text; /* "n² − n − 1"; NULL: it hangs on chance */
  int square;       /* how often n² is in it, */
  int linear;       /* how often n, */
  int constant;     /* and the rest */
} ElectorFormula;

/* The faults that a user's program claims to tolerate. They limit the runs in which its agreement and availability are
 * guaranteed. The last three are ordered by the faults that they cover, but not by what they require: only CRASHES
 * requires a leader without a majority. */
typedef enum
{
  ELECTOR_TOLERANCE_UNLIMITED,  /* The guarantees state their own assumptions, like those of a built-in algorithm. */
  ELECTOR_TOLERANCE_UNDECLARED, /* The program may need a majority, so a minority may stay without a leader. */
  ELECTOR_TOLERANCE_NOTHING,
  ELECTOR_TOLERANCE_CRASHES,
  ELECTOR_TOLERANCE_PARTITIONS, /* and all other faults */
} ElectorTolerance;

/* Whether a claim covers a run whose faults need another tolerance. */
static inline gboolean
elector_tolerance_covers (ElectorTolerance self, ElectorTolerance needed)
{
  return self < ELECTOR_TOLERANCE_NOTHING || self >= needed;
}

/* What an election needs in order to succeed, besides timely messages. The outlook explains a cluster by it. */
typedef enum
{
  ELECTOR_NEED_UNDECLARED,
  ELECTOR_NEED_ONE_NODE,      /* Any node that is up can come to lead. */
  ELECTOR_NEED_MAJORITY,      /* A node is connected with a majority of all nodes. */
  ELECTOR_NEED_RING,          /* All nodes are up, and each reaches the next in the ring order. */
  ELECTOR_NEED_REVERSED_RING, /* Likewise, the previous. */
  ELECTOR_NEED_SERVER,        /* A node is connected with a majority of the stores of the lease. */
  ELECTOR_NEED_CONTROLLER,    /* An eligible replica is connected with the controller. A leader lasts without that. */
} ElectorNeed;

/* How a node becomes the leader. */
typedef enum
{
  ELECTOR_SELECTION_UNSTATED, /* LOCK if single-leader is guaranteed with a margin, otherwise ELECTION */
  ELECTOR_SELECTION_ELECTION, /* The nodes decide among themselves. */
  ELECTOR_SELECTION_LOCK,     /* Candidates compete for a lock that servers store. Standbys need not know the holder. */
  ELECTOR_SELECTION_APPOINTMENT, /* Node 1 is a controller, and appoints one of the others, the replicas. */
} ElectorSelection;

/* Which nodes must store a write before the leader accepts it. */
typedef enum
{
  ELECTOR_COMMIT_UNSTATED, /* MAJORITY with has_log, otherwise ALONE */
  ELECTOR_COMMIT_ALONE,
  ELECTOR_COMMIT_MAJORITY,
  ELECTOR_COMMIT_IN_SYNC, /* all in-sync replicas, of which there must be a minimum */
} ElectorCommitRule;

/* What one node knows about the replicas. The sets have bit i for node i + 1. */
typedef struct
{
  guint32 in_sync;
  guint32 complete;       /* controller only: those that it trusts to have every committed entry */
  guint32 eligible;       /* controller only: those that it may appoint, now or once those before them are gone */
  guint minimum;          /* of in-sync replicas for a commit */
  gboolean accepts_alone; /* The leader accepts a write before it is committed. */
} ElectorReplicas;

/* The numbers of nodes that an algorithm can run with. Zeros allow any. */
typedef struct
{
  guint minimum;
  guint maximum;
  guint standard;    /* the default */
  const char *error; /* the message for any other number; marked for translation */
} ElectorClusterSizes;

/* What the real system calls a parameter or an option. */
typedef struct
{
  const char *name;
  const char *id;
} ElectorNativeSetting;

/* The timing of a lock, and what it assumes. Its failover time is the settle time. */
typedef struct
{
  ElectorTime duration;      /* how long the others wait for a renewal */
  ElectorTime hold;          /* how long a holder leads without one */
  ElectorTime margin;        /* the difference, which may be negative */
  gboolean is_stated;        /* FALSE: these are estimates, and the margin counts as 0 */
  int stores;                /* n: the n lowest ids store the lock; -n: the n highest; 0: unknown */
  gboolean declares_stores;  /* FALSE: they were only observed, so no guarantee may depend on them */
  ElectorTime handover_time; /* how soon a holder that is shut down has a successor; 0: as after a crash */
  gboolean needs_timely_answers; /* A holder counts its deadline from the answer, and not from its request. */
} ElectorLease;

/* An algorithm. Whatever is left out has a sensible default; id, name, summary, state_size, persistent_size, messages,
 * timers, steps and step are needed. */
struct _ElectorProtocol
{
  const char *id;      /* "bully" */
  const char *name;    /* marked for translation */
  const char *summary; /* a sentence; marked for translation */

  void (*step) (gpointer state, const ElectorInput *input, ElectorEffects *effects);
  gsize state_size;      /* without what it knows of its peers */
  gsize peer_size;       /* bytes for each configured node, behind that */
  gsize persistent_size; /* at least that of the generator */

  ElectorWords messages;
  const ElectorValue (*contents)[ELECTOR_MAX_VALUES]; /* what the messages of type i say; NULL: nothing */
  const guint8 *meanings; /* the ElectorMeaning of the messages of type i; NULL: OTHER */
  guint8 consent;         /* the flag without which a YES or a HEARD says no; 0: there is none */
  guint64 quiet_messages; /* bit i: messages of type i only pass the time, like heartbeats */
  guint write_message;    /* the type by which the world passes a client's write to the leader; no step() gets it.
                           * 0: there is none, and only the leader itself takes writes */
  ElectorWords timers;
  const char *const *timer_texts; /* marked for translation, as many as timers; NULL: their ids */
  guint64 quiet_timers;           /* bit i: nobody waits for timer i with suspense; it only keeps the order */
  const ElectorStep *steps;
  guint n_steps;

  guint32 fields; /* bit i: its nodes have ElectorField i; all have a role and a leader */
  ElectorValue values[ELECTOR_MAX_VALUES]; /* what they hold besides */
  gboolean can_transfer; /* whether a leader can hand over */
  gboolean is_endless;   /* whether its nodes count something besides terms that has no end */
  guint max_timeouts;    /* the model checker's default bound on timeouts, if it cannot finish without one; or 0 */
  gboolean has_log;      /* whether it takes writes (ELECTOR_INPUT_WRITE) and says when they are safe */
  const ElectorParameter *parameters;
  guint n_parameters;
  const ElectorRule *rules;
  guint n_rules;
  const ElectorBeatText *beats; /* an event is told by the first that fits; the last one has no sentence. Or NULL. */
  ElectorPromise promises[ELECTOR_N_PROPERTIES]; /* with all rule switches off */

  const char *listing;      /* file name of the Python listing; NULL: the steps are listed */
  ElectorFormula lowest;    /* when the lowest live id starts the election */
  ElectorFormula highest;   /* when the highest does */

  /* Makes state that of a node in a system in which node i is called names[i]; names[0] is 0. NULL when it matters
   * which id a node has. Where it does not, messages name no node but their sender and receiver. */
  void (*rename) (gpointer state, guint n_nodes, const ElectorNodeId *names);

  /* What it says about a property with the rule switches of config; NULL where they change nothing. */
  const ElectorPromise *(*get_promise) (const ElectorConfig *config, ElectorProperty property);
  /* The fields that survive a crash, as bits; NULL: none does. */
  guint32 (*get_persistent_fields) (const ElectorConfig *config);
  /* The types of messages, as bits, that nobody sends with the rule switches of config, or only if somebody asks for
   * more than an election; NULL: there are none. Only the first 32 types can be spare. */
  guint32 (*get_spare_messages) (const ElectorConfig *config);

  /* How long a message may take at most, so that the algorithm's assumption about time holds. NULL: a question and its
   * answer fit into the shortest of the parameters. */
  ElectorTime (*get_delay_bound) (const ElectorConfig *config);
  /* Within which time after the last disturbance all is settled, while the assumptions hold. NULL: ten times the
   * longest of the parameters. */
  ElectorTime (*get_settle_time) (const ElectorConfig *config);

  const char *vocabulary; /* id of its default vocabulary; NULL: "default" */
  const char *server;     /* what a node that never leads is called; marked for translation. Or NULL. */

  gboolean handles_shutdown; /* whether step() gets ELECTOR_INPUT_SHUTDOWN; otherwise a node just stops */
  guint revision;            /* raised when a correction changes the runs of existing scenarios; saved runs store it */

  guint64 routine_timers; /* bit i: timer i belongs to the failure detector; it never fires in a textbook exercise */

  /* The rest is for algorithms that run outside Elector's process; see script/script.h. */
  struct ElectorScript *script; /* NULL for an algorithm in C */
  const char *source;           /* its Python source, or NULL. Step i is line i, from 1. */
  /* The text that a number in a REMARK or an ERROR stands for. Value ELECTOR_FIELDS_VALUE of a message stands for its
   * fields, like "term 2, granted". The text is the user's own and is never translated; NULL if there is none. */
  const char *(*get_text) (const ElectorProtocol *protocol, guint32 number);

  /* What the literature calls the messages of type i, like "RequestVote"; not translated. NULL: their ids. */
  const char *const *message_names;

  const ElectorValue (*extra_contents)[ELECTOR_MAX_EXTRA_VALUES]; /* like contents, for the extra values; or NULL */
  gboolean loads_log;  /* whether it can begin with given logs; see ELECTOR_INPUT_LOAD */
  gboolean loads_zxid; /* likewise with given zxids */

  ElectorNeed (*get_need) (const ElectorConfig *config); /* NULL: ELECTOR_NEED_UNDECLARED */

  /* Its messages have the fields "origin" and "phase", and are relayed. Captions report each phase, not each hop. */
  gboolean has_phases;

  /* The longest time after which a node gives up on its leader, if that is longer than each parameter that is a timeout
   * for the leader. May be NULL. With neither, it is a tenth of the settle time. */
  ElectorTime (*get_leader_timeout) (const ElectorConfig *config);

  /* Amends the defaults of a lock: the timing of its parameters, node 1 as the store, and timely answers. May be NULL. */
  void (*describe_lease) (const ElectorConfig *config, ElectorLease *lease);

  /* By how many millionths a clock may be off. 0: by as much as get_delay_bound() has room for. */
  guint32 clock_tolerance;

  /* The algorithm whose timing a program shares, with the program's parameters. May be NULL. */
  ElectorConfig (*get_base_config) (const ElectorConfig *config);

  /* What pictures show on its nodes and messages, or NULL; see core/deciding-values.h. */
  const struct ElectorDecidingValues *deciding_values;

  ElectorSelection selection;
  ElectorCommitRule commit_rule;
  guint n_servers; /* With server: so many of the lowest ids never lead. 0: the stores of its lease. */
  guint32 server_values; /* bit i: only servers have value i */

  /* Interprets the values of a node. An appointment, a controller and in-sync replicas all need it; otherwise NULL. */
  void (*read_replicas) (const ElectorConfig *config, const guint32 *values, ElectorReplicas *replicas);

  ElectorClusterSizes sizes;
  gboolean reads_clock;         /* step() reads input->clock, so the model checker refuses the algorithm. */
  gboolean client_finds_leader; /* A write that names no node goes to the leader that the next live replica knows. */

  /* If set, its messages use connections, which need both directions of a link. Returns for how long one direction
   * still delivers after the other has failed. */
  ElectorTime (*get_half_open_time) (const ElectorConfig *config);

  const ElectorNativeSetting *native_settings; /* for hints in errors; the last has no name. May be NULL. */

  /* With COMMIT_IN_SYNC: the replicas that a leader has proposed as in sync, and already waits for. May be NULL. */
  guint32 (*list_proposed) (gconstpointer state);

  guint32 shutdown_rules; /* bit i: with option i, it works as if handles_shutdown were set */

  /* Its last step only stands for its connections closing, which they also do when the process is killed. */
  gboolean kill_is_shutdown;

  /* If a timer is set to what remains of a timeout, returns the whole timeout, and otherwise 0. May be NULL. */
  ElectorTime (*get_whole_timeout) (const ElectorConfig *config, guint timer);

  gboolean is_ring; /* Its messages travel between ring neighbors; see elector_protocol_is_ring(). */

  guint shutdown_revision; /* a revision that changed only what a leader does when it is shut down; or 0 */
  guint8 read_flag;        /* A reply with this flag answers a read, so the lack of consent is no refusal. */

  /* For This Step; see core/listing-converter.h. NULL: the one in src/script/converters, if there is one. */
  const struct ElectorListingConverter *converter;

  ElectorTolerance tolerance; /* Elector sets it for a user's program. */

  gboolean has_reads; /* whether step() gets ELECTOR_INPUT_READ */
  guint read_message; /* like write_message, for a read that a node forwards */

  /* The types of quiet messages, as bits, whose extra values a trace leaves out to save memory. May be NULL. */
  guint64 (*get_terse_messages) (const ElectorConfig *config);

  /* With has_log: a write reaches a node in any role, and at most once. Only ELECTOR_WRITE_ACCEPT accepts it. */
  gboolean answers_writes;

  gboolean is_leaderless; /* It elects nobody, so it has no property of leaders, and no outlook. */

  /* The faults under which its reads must be linearizable. Elector sets it for a user's program. */
  ElectorTolerance read_tolerance;

  /* A user's program commits writes in a log that it does not report. So a write gets no response unless the program
   * accepts it explicitly, and whether it is kept is unknown. */
  gboolean has_unseen_log;
};

/* Whether the cluster stores the variable x, so that write n means x = n. */
static inline gboolean
elector_protocol_stores_x (const ElectorProtocol *self)
{
  return self->has_reads || self->answers_writes;
}

/* A program that answers reads or writes can report its x as this one of its values. */
#define ELECTOR_PROGRAM_VALUE_X 1

static inline gboolean
elector_protocol_reports_x (const ElectorProtocol *self)
{
  return self->script != NULL && self->read_replicas == NULL && self->values[ELECTOR_PROGRAM_VALUE_X].id != NULL;
}

/* Returns whether the nodes of an algorithm report a log. */
static inline gboolean
elector_protocol_shows_log (const ElectorProtocol *self)
{
  return (self->fields >> ELECTOR_FIELD_LOG_LENGTH & 1) != 0;
}

/* Whether messages of this type carry a client's write or read. The world handles those, and no step() gets them. */
static inline gboolean
elector_protocol_is_client_message (const ElectorProtocol *self, guint type)
{
  return type != 0 && (type == self->write_message || type == self->read_message);
}

static inline gboolean
elector_config_handles_shutdown (const ElectorConfig *self)
{
  return self->protocol->handles_shutdown || (self->rules & self->protocol->shutdown_rules) != 0;
}

/* Neither of these returns UNSTATED. */

static inline ElectorSelection
elector_protocol_get_selection (const ElectorProtocol *self)
{
  if (self->selection != ELECTOR_SELECTION_UNSTATED)
    return self->selection;
  return self->promises[ELECTOR_PROPERTY_SINGLE_LEADER].kind == ELECTOR_PROMISE_MARGIN ? ELECTOR_SELECTION_LOCK
                                                                                       : ELECTOR_SELECTION_ELECTION;
}

static inline ElectorCommitRule
elector_protocol_get_commit_rule (const ElectorProtocol *self)
{
  if (self->commit_rule != ELECTOR_COMMIT_UNSTATED)
    return self->commit_rule;
  return self->has_log ? ELECTOR_COMMIT_MAJORITY : ELECTOR_COMMIT_ALONE;
}

/* Whether the nodes choose the leader among themselves, rather than through servers. */
static inline gboolean
elector_protocol_elects (const ElectorProtocol *self)
{
  return elector_protocol_get_selection (self) == ELECTOR_SELECTION_ELECTION;
}

#define ELECTOR_FIELDS_VALUE 2

int elector_words_find (const ElectorWords *self, const char *word);

void elector_config_init (ElectorConfig *self, const ElectorProtocol *protocol, guint n_nodes);
gboolean elector_protocol_check_size (const ElectorProtocol *self, guint n_nodes, GError **error);
guint elector_protocol_clamp_size (const ElectorProtocol *self, guint n_nodes);
guint elector_protocol_get_default_size (const ElectorProtocol *self, guint fallback);
void elector_config_set_names (ElectorConfig *self, const char *const *names);
const char *elector_config_name_node (const ElectorConfig *self, guint node);
char *elector_config_title_node (const ElectorConfig *self, guint node);
char *elector_config_format_clock (const ElectorConfig *self, ElectorTime time);
char *elector_config_format_seconds (const ElectorConfig *self, ElectorTime time);
ElectorConfig elector_config_get_base (const ElectorConfig *self);
const ElectorRule *elector_config_find_read_exclusion (const ElectorConfig *self);
gboolean elector_config_takes_reads (const ElectorConfig *self);
gboolean elector_protocol_knows (const ElectorProtocol *self, ElectorProperty property);
int elector_protocol_find_parameter (const ElectorProtocol *self, const char *id);
int elector_protocol_find_rule (const ElectorProtocol *self, const char *id);
int elector_protocol_find_step (const ElectorProtocol *self, const char *label);
const ElectorPromise *elector_config_get_promise (const ElectorConfig *self, ElectorProperty property);
const ElectorRule *elector_config_find_sacrifice (const ElectorConfig *self, ElectorProperty property);

guint32 elector_config_get_persistent_fields (const ElectorConfig *self);
ElectorTime elector_config_get_delay_bound (const ElectorConfig *self);
ElectorTime elector_config_get_settle_time (const ElectorConfig *self);
ElectorTime elector_config_get_leader_timeout (const ElectorConfig *self);
ElectorNeed elector_config_get_need (const ElectorConfig *self);
const char *elector_protocol_get_field_name (const ElectorProtocol *self, ElectorField field);
char *elector_value_format (const ElectorValue *self, guint32 number);

/* Of a message that says yes, if its type can. */
#define ELECTOR_ALL_FLAGS G_MAXUINT8

ElectorMeaning elector_protocol_get_meaning (const ElectorProtocol *self, guint type, guint flags);
gboolean elector_protocol_is_refusal (const ElectorProtocol *self, guint type, guint flags);
const ElectorValue *elector_protocol_get_content (const ElectorProtocol *self, guint type, guint i);
char *elector_protocol_format_message (const ElectorProtocol *self, guint type, const guint32 *values, guint n_values);
const char *elector_protocol_get_timer_name (const ElectorProtocol *self, guint timer);

gsize elector_protocol_get_state_size (const ElectorProtocol *self, guint n_nodes);
void elector_protocol_forget (const ElectorProtocol *self, gpointer state, guint n_nodes);

const char *elector_property_to_id (ElectorProperty property);
gboolean elector_property_from_id (const char *id, ElectorProperty *property);
const char *elector_property_to_text (ElectorProperty property);
/* The same in the words that suit an algorithm. */
const char *elector_protocol_describe_property (const ElectorProtocol *self, ElectorProperty property);
