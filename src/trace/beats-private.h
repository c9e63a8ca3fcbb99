/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What the files that find the beats share. beats.c keeps the list and goes through the records. beat-events.c tells
 * what the algorithm does, beat-system.c what is done to the system and what becomes of it, and beat-reads.c
 * the client's reads. beat-rounds.c shortens what repeats itself. */

#pragma once

#include "script/shipped/captions.h"
#include "trace/beats.h"
#include "trace/log-comparisons.h"

/* So many steps of an event are looked at. */
#define ELECTOR_BEAT_MAX_STEPS 24

/* What happened to one node at once: a head of the trace and all that followed from it. */
typedef struct
{
  const ElectorRecord *head; /* NULL: none is open */
  guint position;
  ElectorBeat *question; /* to which the message belongs that arrived, or NULL */
  gboolean settles_read; /* It answers, refuses or forwards a read of the user. */
  gboolean led;          /* before it */
  gboolean crowns;
  gboolean starts;
  gboolean begins_phase; /* see has_phases in ElectorProtocol */
  gboolean relays;       /* It only continues the key event of the message that arrived. */
  gboolean keeps_order;  /* see ElectorShippedCaption */
  gboolean fails;        /* the node's program has raised an error */
  gboolean tells_status; /* a node is not what it was, or believes in another leader */
  gboolean drops; /* the node has lost entries, and that is worth a caption */
  gboolean is_asked;  /* The user has sent the write that the node handles. */
  gboolean answers;   /* the node has accepted, refused or appended a write */
  gboolean commits;   /* the node has committed entries */
  gboolean refuses;   /* the node has answered with a routine message that says no */
  ElectorRepair repair;
  ElectorEntries log; /* of the node, before it */
  ElectorNodeState before; /* likewise, if the algorithm declares captions */
  guint32 overwritten_commit; /* the first committed entry that the node has lost, or 0 */
  guint32 n_overwritten;      /* how many such entries it has lost */
  guint leader_step;  /* position of the step in which the node came to know a leader, or 0 */
  guint64 step_filter; /* bit i % 64: step i may have run. It spares most sentences a search of steps. */
  guint n_steps;
  guint steps[ELECTOR_BEAT_MAX_STEPS]; /* positions */
} ElectorBeatEvent;

struct _ElectorBeats
{
  ElectorTrace *trace; /* borrowed */
  ElectorState state;  /* up to position */
  guint position;
  ElectorBeatEvent event;
  ElectorCaptionFunc caption; /* of a script that declares captions, or NULL */
  GArray *sent;        /* of guint: what was sent in the event */
  GPtrArray *all;      /* of ElectorBeat, owned, in the order in which they were found */
  GPtrArray *list;     /* those that are told, by time */
  GPtrArray *flights;  /* the beat to which the message in slot i belongs, or NULL */
  GHashTable *events;  /* the beat that tells an event, by the position of its head */
  guint n_old;         /* So many of all will not get another step. */
  guint old_step;      /* the last step among those, or 0 */
  const ElectorBeat *crowning; /* the last of all in which a node begins to lead, or NULL */
  gboolean is_full;    /* They have reached their memory limit, and read no further record. */

  gboolean news;       /* something has changed since all agreed */
  ElectorNodeId agreed;
  ElectorTime split_since; /* two or more lead since then, or ELECTOR_NEVER */
  gboolean split_told;
  gboolean refusing;   /* the client was refused last */
  guint broken;        /* bit i: property i does not hold */
  ElectorTime faulted; /* when the last fault happened */
  ElectorNodeSet accepted;  /* who has accepted a write since it began to lead */
  ElectorNodeSet unsafe;    /* who has stored one that it could not commit */
  ElectorNodeSet under_repair; /* whose log is being repaired */
  ElectorNodeSet short_of_replicas; /* who has refused one for that reason since it last accepted one */
  ElectorNodeSet answer_sent; /* to whom a "yes" was sent since it last started an election */
  ElectorNodeSet answer_lost; /* to whom one was dropped since then */
  guint disturbance;        /* position of the last fault that stopped or started a node or a link, or 0 */
  ElectorNodeId deposed;    /* the healthy leader that has stepped down since then, until it has a successor */
  guint n_successors;       /* how many nodes have won since it did */
};

static inline gboolean
elector_beat_is (const ElectorBeat *beat, ElectorCommonBeat kind)
{
  return beat->text == &elector_common_beats[kind];
}

static inline gboolean
elector_beats_leads (const ElectorBeats *self, ElectorNodeId node)
{
  return node != ELECTOR_NO_NODE && elector_status_leads (&self->state.nodes[node - 1].status);
}

static inline gboolean
elector_beats_commit_in_sync (const ElectorBeats *self)
{
  return elector_protocol_get_commit_rule (self->state.config->protocol) == ELECTOR_COMMIT_IN_SYNC;
}

gboolean elector_beat_has_numbers (const ElectorBeat *self, const ElectorRecord *record);
ElectorBeat *elector_beats_add (ElectorBeats *self, const ElectorBeatText *text, ElectorTime time, guint position);
ElectorBeat *elector_beats_tell (ElectorBeats *self, ElectorCommonBeat kind, guint position, ElectorNodeId node,
                                       ElectorNodeId peer);
const ElectorBeat *elector_beats_find_for_event (const ElectorBeats *self, guint event);
void elector_beats_note_messages (ElectorBeats *self, ElectorBeat *beat);
void elector_beats_fold_rounds (ElectorBeats *self, ElectorNodeId starter, guint32 term);
void elector_beats_cut_rounds (const ElectorBeats *self, guint position, ElectorBeat *part);
const ElectorBeatText *elector_beats_find_script_text (ElectorBeats *self, guint *step);
void elector_beats_tell_event (ElectorBeats *self);
void elector_beats_tell_partition (ElectorBeats *self);
void elector_beats_note_step_down (ElectorBeats *self, const ElectorRecord *record);
void elector_beats_look_for_takeover (ElectorBeats *self);
void elector_beats_look_for_agreement (ElectorBeats *self, guint position);
void elector_beats_look_for_two_leaders (ElectorBeats *self, ElectorTime time);
void elector_beats_note_leaders (ElectorBeats *self);
void elector_beats_tell_forwarding (ElectorBeats *self, ElectorCommonBeat kind, const ElectorRecord *record, guint position);
void elector_beats_tell_dropped_write (ElectorBeats *self, const ElectorRecord *record, guint position);
void elector_beats_tell_client (ElectorBeats *self, const ElectorRecord *record, guint position);
gboolean elector_beats_handle_single_read (const ElectorBeats *self);
void elector_beats_note_read (ElectorBeats *self, const ElectorRecord *record, guint position);
void elector_beats_tell_verdict (ElectorBeats *self, const ElectorRecord *record, guint position);
void elector_beats_tell_fault (ElectorBeats *self, const ElectorRecord *record, guint position);
