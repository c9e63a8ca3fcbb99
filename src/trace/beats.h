/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The beats of a run: its decisive moments, each with one sentence. The leader crashes, a node asks, the others answer,
 * somebody wins. They are learned from the trace alone. Everything that tells a run to a person takes them from here.
 *
 * An event is told by the algorithm's own words (ElectorBeatText), or by the common ones of beat-words.c. Two events
 * are one beat when the same sentence tells both and neither can have caused the other. */

#pragma once

#include "core/node-set.h"
#include "trace/elector-trace.h"

/* The beats that every algorithm has. From TWO_LEADERS to DISAGREE: what has lasted for a while, and not what has just
 * happened. LEADS and LEADS_NO_MORE: where the algorithm has no words of its own for it. DOWN: a log does not tell a
 * crash from a stop. ROUND and what follows: rounds that went like others. */
#define ELECTOR_COMMON_BEATS(BEAT) \
  BEAT (LEADS, .one = N_("{Nodes} becomes the leader."), .asserts = "becomes-leader") \
  BEAT (LEADS_NO_MORE, .one = N_("{Nodes} steps down."), .asserts = "steps-down") \
  BEAT (LEADER_CRASHES, .one = N_("{Nodes}, the leader, crashes."), .asserts = "record=crash was-leader") \
  BEAT (CRASHES, .one = N_("{Nodes} crashes."), .many = N_("{Nodes} crash."), .asserts = "record=crash") \
  BEAT (STARTS_DOWN, .one = N_("{Nodes} is down from the start."), .many = N_("{Nodes} are down from the start."), \
        .asserts = "record=crash") \
  BEAT (LEADER_DOWN, .one = N_("{Nodes}, the leader, goes down."), .asserts = "record=crash was-leader") \
  BEAT (DOWN, .one = N_("{Nodes} goes down."), .many = N_("{Nodes} go down."), .asserts = "record=crash") \
  BEAT (LEADER_SHUTS_DOWN, .one = N_("{Nodes}, the leader, shuts down gracefully."), \
        .asserts = "record=shutdown was-leader") \
  BEAT (SHUTS_DOWN, .one = N_("{Nodes} shuts down gracefully."), \
        .many = N_("{Nodes} shut down gracefully."), \
        .asserts = "record=shutdown") \
  BEAT (LEADER_KILLED, .one = N_("{Nodes}, the leader, is killed."), .asserts = "record=shutdown was-leader") \
  BEAT (KILLED, .one = N_("{Nodes} is killed."), .many = N_("{Nodes} are killed."), .asserts = "record=shutdown") \
  BEAT (FREEZES, .one = N_("{Nodes} is paused."), .many = N_("{Nodes} are paused."), .asserts = "record=pause") \
  BEAT (CLOCK, .one = N_("The clock of {nodes} now runs at {a:percent}."), .asserts = "record=clock per-million={a}") \
  BEAT (STALLS, .one = N_("{Nodes} stalls."), .many = N_("{Nodes} stall."), .asserts = "record=pause") \
  BEAT (WILL_STALL, .one = N_("{Nodes} will stall for {a:time} about every {b:time}."), \
        .asserts = "record=stall duration-us={a} interval-us={b}") \
  BEAT (ALL_WILL_STALL, .one = N_("Each node will stall for {a:time} about every {b:time}."), \
        .asserts = "record=stall duration-us={a} interval-us={b}") \
  BEAT (NO_STALLS, .one = N_("{Nodes} stops stalling."), .asserts = "record=stall duration-us=0") \
  BEAT (ALL_NO_STALLS, .one = N_("The nodes stop stalling."), .asserts = "record=stall duration-us=0") \
  BEAT (WAKES, .one = N_("{Nodes} resumes."), .many = N_("{Nodes} resume."), .asserts = "record=resume") \
  BEAT (WAKES_LEADING, .one = N_("{Nodes} resumes and still believes that it is the leader."), \
        .asserts = "record=resume role=leader") \
  BEAT (WAKES_DEPOSED, .one = N_("{Nodes} resumes as the leader, but has to step down immediately."), \
        .asserts = "record=resume role=leader") \
  BEAT (RETURNS, .one = N_("{Nodes} recovers."), .many = N_("{Nodes} recover."), .asserts = "record=recover") \
  BEAT (SPLIT, .one = N_("A partition separates {nodes} from {peers}."), \
        .asserts = "record=partition groups=2 sides") \
  BEAT (PARTITIONED, .one = N_("The network is partitioned into {a} groups."), \
        .asserts = "record=partition groups={a}") \
  BEAT (ONE_GROUP, .one = N_("No partition separates the nodes now."), .asserts = "record=partition groups=1") \
  BEAT (WHOLE, .one = N_("The network heals."), .asserts = "record=heal") \
  BEAT (CUT, .one = N_("No messages get from {nodes} to {peers}."), \
        .many = N_("No messages get from {nodes} to {peers}."), \
        .asserts = "record=cut") \
  BEAT (CUT_BOTH, .many = N_("{Nodes} cannot reach each other."), .asserts = "record=cut both-ways") \
  BEAT (RESTORED, .one = N_("The link from {nodes} to {peers} is restored."), \
        .many = N_("The links from {nodes} to {peers} are restored."), \
        .asserts = "record=restore") \
  BEAT (RESTORED_BOTH, .many = N_("The link between {nodes} is restored."), .asserts = "record=restore both-ways") \
  BEAT (AGREED, .one = N_("All nodes follow {nodes}."), .asserts = "all-follow all-up") \
  BEAT (ALIVE_AGREED, .one = N_("All live nodes follow {nodes}."), .asserts = "all-follow") \
  BEAT (LOGS_AGREE, .one = N_("The logs agree that {nodes} leads."), .asserts = "all-follow") \
  BEAT (TAKEOVER, .one = N_("{Nodes} has taken over from {peers}, which had not failed."), \
        .asserts = "took-over") \
  BEAT (TWO_LEADERS, .one = N_("Neither {nodes} nor {peers} has stepped down."), .asserts = "leaders=2 all-lead") \
  BEAT (TWO_LEADERS_APART, .one = N_("{Nodes} is cut off from {peers}, and neither has stepped down."), \
        .asserts = "leaders=2 all-lead cut-off") \
  BEAT (OLD_LEADER, .one = N_("{Nodes} has not stepped down, although {peers} has won term {b}."), \
        .asserts = "leaders=2 all-lead old-term={a} new-term={b}") \
  BEAT (OLD_LEADER_APART, .one = N_("{Nodes} is cut off from {peers}, and remains in old term {a}."), \
        .asserts = "leaders=2 all-lead old-term={a} cut-off") \
  BEAT (MANY_LEADERS, .many = N_("{Nodes} have each won, and none has stepped down."), \
        .asserts = "leaders={a} all-lead") \
  BEAT (MANY_LEADERS_APART, .many = N_("{Nodes} are cut off from each other; none steps down."), \
        .asserts = "leaders={a} all-lead cut-off") \
  BEAT (NO_LEADER, .one = N_("{Nodes} needs no other node, but has not won yet."), \
        .many = N_("{Nodes} still have no working leader."), \
        .asserts = "violation=availability leaderless-majority") \
  BEAT (DISAGREE, .one = N_("{Nodes} still does not follow {peers}."), \
        .many = N_("{Nodes} still do not follow {peers}."), \
        .asserts = "violation=agreement leaders=1 dissent") \
  BEAT (LOSS, .one = N_("The network now loses {a:percent} of the messages."), \
        .asserts = "record=loss all-links per-million={a}") \
  BEAT (NO_LOSS, .one = N_("The network stops losing messages."), .asserts = "record=loss all-links per-million=0") \
  BEAT (LINK_LOSS, .one = N_("The link from {nodes} to {peers} now loses {a:percent} of messages."), \
        .asserts = "record=loss per-million={a}") \
  BEAT (LINK_LOSS_BOTH, .many = N_("The link between {nodes} now loses {a:percent} of messages."), \
        .asserts = "record=loss both-ways per-million={a}") \
  BEAT (NODE_LOSS, .one = N_("The links of {nodes} now lose {a:percent} of messages."), \
        .asserts = "record=loss node-links per-million={a}") \
  BEAT (PACKET_LOSS, .one = N_("The network now loses {a:percent} of the packets."), \
        .asserts = "record=packet-loss all-links per-million={a}") \
  BEAT (NO_PACKET_LOSS, .one = N_("The network stops losing packets."), \
        .asserts = "record=packet-loss all-links per-million=0") \
  BEAT (LINK_PACKET_LOSS, .one = N_("The link from {nodes} to {peers} now loses {a:percent} of packets."), \
        .asserts = "record=packet-loss per-million={a}") \
  BEAT (LINK_PACKET_LOSS_BOTH, .many = N_("The link between {nodes} now loses {a:percent} of packets."), \
        .asserts = "record=packet-loss both-ways per-million={a}") \
  BEAT (NODE_PACKET_LOSS, .one = N_("The links of {nodes} now lose {a:percent} of packets."), \
        .asserts = "record=packet-loss node-links per-million={a}") \
  BEAT (NODE_DELAY, .one = N_("Messages to and from {nodes} now take {range}."), \
        .asserts = "record=delay node-links low-us={a} high-us={b}") \
  BEAT (NODE_DUPLICATION, .one = N_("The links of {nodes} now duplicate {a:percent} of messages."), \
        .asserts = "record=duplication node-links per-million={a}") \
  BEAT (DELAY, .one = N_("Messages now take {range}."), \
        .asserts = "record=delay all-links low-us={a} high-us={b}") \
  BEAT (NO_DELAY, .one = N_("Messages now arrive instantly."), .asserts = "record=delay all-links low-us=0 high-us=0") \
  BEAT (LINK_DELAY, .one = N_("Messages from {nodes} to {peers} now take {range}."), \
        .asserts = "record=delay low-us={a} high-us={b}") \
  BEAT (LINK_DELAY_BOTH, .many = N_("Messages between {nodes} now take {range}."), \
        .asserts = "record=delay both-ways low-us={a} high-us={b}") \
  BEAT (DUPLICATION, .one = N_("The network now duplicates {a:percent} of the messages."), \
        .asserts = "record=duplication all-links per-million={a}") \
  BEAT (NO_DUPLICATION, .one = N_("The network stops duplicating messages."), \
        .asserts = "record=duplication all-links per-million=0") \
  BEAT (LINK_DUPLICATION, .one = N_("The link from {nodes} to {peers} now duplicates {a:percent} of messages."), \
        .asserts = "record=duplication per-million={a}") \
  BEAT (LINK_DUPLICATION_BOTH, .many = N_("The link between {nodes} now duplicates {a:percent} of messages."), \
        .asserts = "record=duplication both-ways per-million={a}") \
  BEAT (TAKEN, .one = N_("The {message} from {peers} to {nodes} is lost."), \
        .asserts = "record=drop message={message} content={c}") \
  BEAT (POSTPONED, .one = N_("The {message} from {peers} to {nodes} is delayed."), \
        .asserts = "record=postpone message={message} content={c}") \
  BEAT (TIMER, .one = N_("A timer on {nodes} expires early."), .asserts = "record=fire") \
  BEAT (CAMPAIGN, .one = N_("{Nodes} is asked to start an election."), .asserts = "record=campaign") \
  BEAT (TRANSFER, .one = N_("{Nodes} is asked to transfer leadership to {peers}."), .asserts = "record=transfer") \
  BEAT (CLIENT, .one = N_("A client writes every {a:time}."), .asserts = "record=writes interval-us={a}") \
  BEAT (NO_CLIENT, .one = N_("The client stops writing."), .asserts = "record=writes interval-us=0") \
  BEAT (FENCING, .one = N_("From now on, writes from old terms are rejected."), .asserts = "record=fencing on=1") \
  BEAT (TOKEN_FENCING, .one = N_("From now on, writes with old tokens are rejected."), .asserts = "record=fencing on=1") \
  BEAT (IDLE_FENCING, .one = N_("Fencing has no effect: this algorithm has no terms."), \
        .asserts = "record=fencing on=1") \
  BEAT (NO_TOKEN_FENCING, .one = N_("Fencing is turned off."), .asserts = "record=fencing on=0") \
  BEAT (NO_FENCING, .one = N_("Writes from old terms are accepted again."), .asserts = "record=fencing on=0") \
  BEAT (PASSES_ON, .one = N_("{Nodes} forwards the write to {peers}."), .asserts = "record=send message=WRITE") \
  BEAT (ACCEPTS, .one = N_("{Nodes} accepts a write."), .asserts = "record=accept") \
  BEAT (ACCEPTS_SAFE, .one = N_("A majority has stored the write, so {nodes} commits it."), \
        .asserts = "record=accept replicated") \
  BEAT (ACCEPTS_IN_SYNC, .one = N_("{Nodes} acknowledges a write: every in-sync replica has it."), \
        .asserts = "record=accept on-isr") \
  BEAT (ACCEPTS_EARLY, .one = N_("{Nodes} acknowledges a write before any other replica has it."), \
        .asserts = "record=accept one-copy") \
  BEAT (BELOW_MINIMUM, .one = N_("{Nodes} refuses a write: too few replicas are in sync."), \
        .asserts = "record=refuse why=busy below-minimum") \
  BEAT (AWAITS_IN_SYNC, .one = N_("{Nodes} appends a write, and waits for its in-sync replicas."), \
        .asserts = "record=log role=leader one-copy") \
  BEAT (NOT_APPOINTED, .one = N_("The controller still has no working leader."), .asserts = "violation=availability") \
  BEAT (ACCEPTS_ALONE, .one = N_("{Nodes} accepts a write without replicating it."), \
        .asserts = "record=accept silent") \
  BEAT (REFUSED, .one = N_("No node can accept the client’s write."), .asserts = "record=refuse leaders=0") \
  BEAT (WRITE_TO_DOWN, .one = N_("The write fails: {nodes} does not answer."), .asserts = "record=refuse why=down") \
  BEAT (WRITE_WITHOUT_LEADER, .one = N_("The write fails: {nodes} knows no leader."), \
        .asserts = "record=refuse why=no-leader") \
  BEAT (WRITE_TO_FOLLOWER, .one = N_("The write fails: {nodes} is not the leader."), \
        .asserts = "record=refuse why=not-me") \
  BEAT (WRITE_TO_BUSY, .one = N_("The write fails: {nodes} is not accepting writes."), .asserts = "record=refuse why=busy") \
  BEAT (WRITE_ABANDONED, .one = N_("{Nodes} no longer leads, so the write is not confirmed."), \
        .asserts = "record=refuse why=deposed") \
  BEAT (WRITE_DROPPED, .one = N_("The write fails: it is lost between {peers} and {nodes}."), \
        .asserts = "record=drop message=WRITE") \
  BEAT (APPENDS, .one = N_("{Nodes} appends the write to its log."), .asserts = "record=log role=leader") \
  BEAT (DEFERS, .one = N_("{Nodes} gets a write, and does not accept it yet."), .asserts = "role=leader") \
  BEAT (FENCED, .one = N_("A write from {nodes} is rejected: its term is over."), \
        .asserts = "record=refuse why=fenced superseded") \
  BEAT (UNSAFE, .one = N_("{Nodes} appends a write, but too few nodes have it."), \
        .asserts = "record=log role=leader unreplicated") \
  BEAT (READING_CLIENT, .one = N_("A client reads every {a:time}."), .asserts = "record=reads interval-us={a}") \
  BEAT (NO_READING_CLIENT, .one = N_("The client stops reading."), .asserts = "record=reads interval-us=0") \
  BEAT (FORWARDS_READ, .one = N_("{Nodes} forwards the read to {peers}."), .asserts = "record=send message=READ") \
  BEAT (HOLDS_READ, .one = N_("{Nodes} gets a read, and does not answer it yet."), .asserts = "holds-read") \
  BEAT (RETURNS_VALUE, .one = N_("{Nodes} answers the read with x = {b}."), .asserts = "record=answer returns={b}") \
  BEAT (STALE_READ, .one = N_("Stale read: {nodes} returns x = {b}, although x = {c} was accepted."), \
        .asserts = "record=answer returns={b} overwritten-by={c}") \
  BEAT (CONFLICTING_READ, .one = N_("{Nodes} returns x = {b}, contradicting the earlier answer x = {c}."), \
        .asserts = "record=answer returns={b} contradicts={c}") \
  BEAT (DISCARDED_READ, .one = N_("{Nodes} returns x = {b}: the earlier answer x = {c} was discarded."), \
        .asserts = "record=answer returns={b} contradicts={c} never-commits={c}") \
  BEAT (UNWRITTEN_READ, .one = N_("{Nodes} returns x = {b}, which no client has written."), \
        .asserts = "record=answer returns={b} unwritten={b}") \
  BEAT (READ_TO_DOWN, .one = N_("The read fails: {nodes} does not answer."), .asserts = "record=refuse-read why=down") \
  BEAT (READ_WITHOUT_LEADER, .one = N_("The read fails: {nodes} knows no leader."), \
        .asserts = "record=refuse-read why=no-leader") \
  BEAT (READ_TO_FOLLOWER, .one = N_("The read fails: {nodes} is not the leader."), \
        .asserts = "record=refuse-read why=not-me") \
  BEAT (READ_REFUSED, .one = N_("The read fails: {nodes} refuses it."), .asserts = "record=refuse-read why=busy") \
  BEAT (READ_ABANDONED, .one = N_("{Nodes} no longer leads, so the read fails."), \
        .asserts = "record=refuse-read why=deposed") \
  BEAT (READ_GIVEN_UP, .one = N_("The client stops waiting for read {a}."), \
        .asserts = "record=refuse-read why=given-up read={a}") \
  BEAT (READ_DROPPED, .one = N_("The forwarded read is lost between {peers} and {nodes}."), \
        .asserts = "record=drop message=READ") \
  BEAT (DROPS_ENTRIES, .one = N_("{Nodes} discards uncommitted log entries."), \
        .many = N_("{Nodes} discard uncommitted log entries."), \
        .asserts = "discards-entries") \
  BEAT (REPAIRS, .one = N_("{Nodes} copies missing entries from {peers}."), \
        .many = N_("{Nodes} copy missing entries from {peers}."), .asserts = "copies-log") \
  BEAT (REPAIRED, .one = N_("The log of {nodes} now agrees with that of {peers}."), \
        .many = N_("The logs of {nodes} now agree with that of {peers}."), .asserts = "copies-log log-repaired") \
  BEAT (DROPS_COMMITTED, .one = N_("{Nodes} discards entry {a}, although it was committed."), \
        .asserts = "discards-committed={a}") \
  BEAT (DROPS_COMMITS, .one = N_("{Nodes} discards {b} committed entries, beginning with entry {a}."), \
        .asserts = "discards-committed={a} discarded-commits={b}") \
  BEAT (MINORITY_COMMIT, .one = N_("No majority stores entry {a}, which {nodes} has committed."), \
        .asserts = "violation=commit-majority minority-commit={a}") \
  BEAT (INCOMPLETE_LEADER, .one = N_("{Nodes} is a leader but lacks committed entry {a}."), \
        .asserts = "violation=leader-completeness lacks-committed={a}") \
  BEAT (LOG_MISMATCH, .many = N_("{Nodes} share entry {a} but differ at entry {b}."), \
        .asserts = "violation=log-matching share-entry={a} differ-at={b}") \
  BEAT (LOST_WRITE, .one = N_("Write {a}, which {nodes} had accepted, is now lost."), \
        .asserts = "violation=writes lost-write={a} lost-writes=1") \
  BEAT (LOST_WRITES, .one = N_("{b} accepted writes are now lost, beginning with write {a} of {nodes}."), \
        .asserts = "violation=writes lost-write={a} lost-writes={b}") \
  BEAT (TERM_WINNERS, .many = N_("{Nodes} have both won term {a}."), .asserts = "violation=term-leader won-term={a}") \
  BEAT (TERM_VOTES, .one = N_("{Nodes} votes twice in term {a}."), .asserts = "violation=term-vote voted-twice={a}") \
  BEAT (ROUND, .one = N_("{Nodes} starts one more election, but has not won."), .asserts = "no-winner elections=1") \
  BEAT (ROUNDS, .one = N_("{Nodes} starts {a} more elections, but has not won."), \
        .many = N_("{Nodes} start {a} more elections, but none has won."), \
        .asserts = "no-winner elections={a}") \
  BEAT (TERM_ROUND, .one = N_("{Nodes} starts an election in term {a}, but has not won."), \
        .many = N_("{Nodes} start elections in term {a}, but none has won."), \
        .asserts = "no-winner first-term={a} last-term={a}") \
  BEAT (TERM_ROUNDS, .one = N_("{Nodes} starts elections in terms {a} to {b}, but has not won."), \
        .many = N_("{Nodes} start elections in terms {a} to {b}; none has won."), \
        .asserts = "no-winner first-term={a} last-term={b}") \
  BEAT (NO_AGREEMENT, .one = N_("The nodes still do not agree on a working leader."), \
        .asserts = "violation=agreement") \
  BEAT (LONG_OVERLAP, .many = N_("{Nodes} have both been leaders for longer than is allowed."), \
        .asserts = "violation=single-leader")

typedef enum
{
#define ELECTOR_BEAT_NUMBER(name, ...) ELECTOR_BEAT_##name,
  ELECTOR_COMMON_BEATS (ELECTOR_BEAT_NUMBER)
  ELECTOR_N_BEATS
} ElectorCommonBeat;

extern const ElectorBeatText elector_common_beats[ELECTOR_N_BEATS];

typedef struct _ElectorBeat ElectorBeat;

struct _ElectorBeat
{
  ElectorTime time;
  ElectorTime last_time;       /* of its last event */
  ElectorTime until;           /* when the last of its messages arrives, or else last_time */
  guint position;              /* of the record with which it begins */
  guint step;                  /* of the record of the step that it is about; 0: it happens to the system */
  guint n_events;
  const ElectorBeatText *text; /* the sentence; two beats with the same text are of the same kind */
  ElectorNodeSet nodes;        /* who acts */
  ElectorNodeSet peers;        /* for whom, or to whom */
  ElectorNodeSet receivers;    /* of its messages */
  ElectorNodeSet reached;      /* to whom other nodes have relayed them */
  guint8 message;              /* the type of {message} */
  guint32 numbers[3];          /* in the sentence, as {a}, {b} and {c} */
  guint32 term;                /* 0: the algorithm has none */
  GArray *records;             /* positions of the records that it reports, in order; empty if it reports a state */
  GArray *messages;            /* positions of what was sent in it, the heartbeats of a new leader included; or NULL */
  gboolean crowns;             /* a node begins to lead */
  gboolean starts;             /* an election begins, and not as an answer to another node */
  gboolean heard;              /* one of its messages has arrived: what happens from now on may be its effect */
  const ElectorBeat *question; /* the one that it answers, or NULL */

  /*< private >*/
  guint number;         /* how many had been found when it was, itself included */
  gboolean has_resumed; /* A node has repeated it after it was over. */
  const char *sentence; /* interned; NULL: the beat is not what it was when it was last asked for */
};

ElectorBeats *elector_beats_new (ElectorTrace *trace);
ElectorBeats *elector_beats_new_after (const ElectorBeats *past, ElectorTrace *trace);
void elector_beats_free (ElectorBeats *self);

void elector_beats_update (ElectorBeats *self, gsize limit);
ElectorTime elector_beats_get_end (const ElectorBeats *self);
ElectorTrace *elector_beats_get_trace (const ElectorBeats *self);
guint elector_beats_get_length (const ElectorBeats *self);
const ElectorBeat *elector_beats_get (const ElectorBeats *self, guint index);
guint elector_beats_find (const ElectorBeats *self, guint position, ElectorTime time);
const ElectorBeat *elector_beats_get_until (const ElectorBeats *self, guint index, guint position, ElectorBeat *part);
void elector_beats_cut (const ElectorBeats *self, const ElectorBeat *beat, guint position, ElectorBeat *part);

guint elector_beat_get_last_record (const ElectorBeat *self);
char *elector_beat_format_assertions (const ElectorBeat *self, const ElectorConfig *config);
gboolean elector_beat_concerns (const ElectorBeat *self, ElectorNodeId node);
gboolean elector_beat_is_told (const ElectorBeat *self, ElectorTime time);
gboolean elector_beat_repeats (const ElectorBeat *self);
gboolean elector_beat_reports_rival_leaders (const ElectorBeat *self);
gboolean elector_beat_has_lasted (const ElectorBeat *self);
const char *elector_beat_get_sentence (const ElectorBeat *self, const ElectorConfig *config);
guint elector_beat_count_words (const char *sentence);

/* Whether the beat is told by the words that every algorithm has. */
static inline gboolean
elector_beat_is_common (const ElectorBeat *beat)
{
  return beat->text >= elector_common_beats && beat->text < elector_common_beats + ELECTOR_N_BEATS;
}
