/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What the stage emphasizes: the subject of a lesson's step or, outside lessons, of the current key event or
 * of the one event that the user has stepped to.
 *
 * A focus is plain data, and may be copied. All zeros emphasizes nothing and fades nothing. */

#pragma once

#include "core/deciding-values.h"
#include "trace/beats.h"

#define ELECTOR_FOCUS_MAX_ITEMS 16
#define ELECTOR_FOCUS_MAX_ARROWS 32
#define ELECTOR_FOCUS_MAX_MAJORITIES 2
#define ELECTOR_FOCUS_MAX_SUBJECTS 8
#define ELECTOR_FOCUS_MAX_NOTES 6

/* The messages of a type. */
typedef struct
{
  guint type;
  ElectorNodeId from; /* ELECTOR_NO_NODE stands for any node, here and below */
  ElectorNodeId to;
  guint32 first; /* If last is not 0, only those with these numbers; see ElectorStateFlight. */
  guint32 last;
} ElectorFocusMessages;

/* A range of indices in a log. The log need not reach that far. */
typedef struct
{
  ElectorNodeId node;
  guint32 first;
  guint32 last;
} ElectorFocusEntries;

/* A message that is no longer in flight, and stays on the stage as an arrow. */
typedef struct
{
  ElectorStateFlight flight;
  gboolean is_lost;
  guint count;      /* of the messages that it stands for: those of its link with the same content and fate */
  guint n_subjects; /* how many messages of its type and link were about a node, */
  ElectorNodeId subjects[ELECTOR_FOCUS_MAX_SUBJECTS]; /* and those nodes, the newest first */
} ElectorFocusArrow;

ElectorMessageValues elector_focus_arrow_read_values (const ElectorFocusArrow *self, const ElectorConfig *config);

/* A reply that says no, in flight or as an arrow. */
typedef struct
{
  ElectorStateFlight flight;
  char reason[64]; /* translated, like "no: voted for 2"; empty if it is unknown */
} ElectorFocusRefusal;

/* The nodes that a candidate relies on, itself included: the first that voted for it if it has won, and otherwise the
 * first that answered. They are at most a majority. */
typedef struct
{
  ElectorNodeId candidate;
  guint16 members; /* bit i for node i + 1 */
  gboolean has_won;
} ElectorFocusMajority;

/* A line of text in a corner of the stage. */
typedef struct
{
  char text[96];
  gboolean is_strong;
  guint majority; /* 1 + the index of the one that it explains, or 0 */
} ElectorFocusNote;

/* The logs at the end of a step, which stay below the stage as one part of a figure. */
typedef struct
{
  const char *label;
  ElectorTrace *trace; /* NULL until the step has ended */
  guint position;
  ElectorState state;
} ElectorFigurePart;

/* trace may be NULL, which clears the part. */
void elector_figure_part_set (ElectorFigurePart *self, ElectorTrace *trace, guint position, const ElectorState *state);

/* What a lesson or a claim may leave out of its pictures. */
typedef enum
{
  ELECTOR_HIDE_LOGS = 1 << 0,
  ELECTOR_HIDE_RESOURCE = 1 << 1,
  ELECTOR_HIDE_TIMEOUTS = 1 << 2,
  ELECTOR_HIDE_NEXT_INDEX = 1 << 3,
  ELECTOR_HIDE_COMPARISONS = 1 << 4,
  ELECTOR_HIDE_LABELS = 1 << 5,
  ELECTOR_HIDE_FLIGHTS = 1 << 6,  /* the messages in flight */
  ELECTOR_HIDE_VALUES = 1 << 7,   /* the deciding values beside the nodes */
  ELECTOR_HIDE_VERDICTS = 1 << 8, /* what each side of a partition can do */
  ELECTOR_HIDE_BELIEFS = 1 << 9,  /* whom each node follows */
} ElectorHidden;

typedef struct
{
  const ElectorBeat *beat; /* borrowed; if it is set, only the reasons are too */

  /* The reasons of decisions. */
  gboolean shows_votes; /* A winner keeps its row of votes, and a voter says whom it voted for. */
  guint n_refusals;
  ElectorFocusRefusal refusals[ELECTOR_FOCUS_MAX_ITEMS];
  ElectorFocusEntries added; /* what the winner has appended since the vote; all zeros if nothing */

  /* What the text beside the picture is about. */
  gboolean names_logs;
  gboolean names_term; /* A label without room for both shows the term instead of the role. */

  /* One event is shown like a step. Its arrow is the message that arrived, and its messages are those that it sent. */
  gboolean is_event;
  ElectorNodeId actor; /* or ELECTOR_NO_NODE */
  char trigger[64];    /* what began it, if that was a timer or the client; translated */

  gboolean is_step;
  ElectorNodeSet nodes; /* emphasized */
  ElectorNodeSet named; /* not faded */
  guint n_messages;
  ElectorFocusMessages messages[ELECTOR_FOCUS_MAX_ITEMS];
  guint n_entries;
  ElectorFocusEntries entries[ELECTOR_FOCUS_MAX_ITEMS];
  gboolean has_resource;
  gboolean counts_messages; /* An arrow shows all ids that have taken its link, and not only the newest. */
  gboolean takes_clicks;    /* The step decides what a click on a node does. */
  guint32 last_index;       /* the highest that any step of the lesson marks, or 0 */
  guint hidden;             /* of ElectorHidden */
  guint n_arrows;
  ElectorFocusArrow arrows[ELECTOR_FOCUS_MAX_ARROWS];
  guint n_majorities;
  ElectorFocusMajority majorities[ELECTOR_FOCUS_MAX_MAJORITIES];
  guint n_notes;
  ElectorFocusNote notes[ELECTOR_FOCUS_MAX_NOTES];
  guint n_parts;
  const ElectorFigurePart *parts; /* borrowed */

  const struct ElectorClaimEvidence *evidence; /* of a claim (experiments/claims-evidence.h); borrowed, or NULL */
} ElectorFocus;

void elector_focus_emphasize (ElectorFocus *self, ElectorNodeId node);
void elector_focus_name (ElectorFocus *self, ElectorNodeId node);
void elector_focus_name_mentioned (ElectorFocus *self, const char *text, const ElectorConfig *config);
void elector_focus_add_topics (ElectorFocus *self, const char *text);
void elector_focus_follow_messages (ElectorFocus *self, ElectorTrace *trace, const ElectorState *state, guint since,
                                    guint position);
void elector_focus_set_beat (ElectorFocus *self, const ElectorBeat *beat, ElectorTrace *trace,
                             const ElectorState *state, guint position);
void elector_focus_set_event (ElectorFocus *self, ElectorTrace *trace, guint event);
void elector_focus_add_hops (ElectorFocus *self, ElectorTrace *trace, const ElectorState *state, guint position);
void elector_focus_find_majorities (ElectorFocus *self, ElectorTrace *trace, guint position);
gboolean elector_protocol_is_vote (const ElectorProtocol *self, guint type);

/* self may be NULL in these. */
const char *elector_focus_get_reason (const ElectorFocus *self, const ElectorStateFlight *flight);
gboolean elector_focus_fades (const ElectorFocus *self, const ElectorState *state, ElectorNodeId node);
gboolean elector_focus_has_flight (const ElectorFocus *self, const ElectorProtocol *protocol,
                                   const ElectorStateFlight *flight);
gboolean elector_focus_has_entry (const ElectorFocus *self, ElectorNodeId node, guint32 index);
gboolean elector_focus_hides (const ElectorFocus *self, ElectorHidden part);
gboolean elector_focus_shows_logs (const ElectorFocus *self, const ElectorState *state, gboolean logs_matter);
gboolean elector_focus_shows_resource (const ElectorFocus *self, const ElectorState *state);

guint elector_focus_count_messages (const ElectorFocus *self, const ElectorFocusMessages *messages,
                                    const ElectorState *state);

/* --- What a text names --- */

typedef enum
{
  ELECTOR_MENTION_NODE,    /* the numbers in "node 2", "nodes 2, 3 and 5" or "S2" */
  ELECTOR_MENTION_NUMBER,  /* an id after an unknown word, which may mean "node" in another language */
  ELECTOR_MENTION_GROUP,   /* "the others" or "three nodes", which may be any of them */
  ELECTOR_MENTION_ENTRY,   /* "entry 3", "index 3", and each further number of a list */
  ELECTOR_MENTION_MESSAGE, /* the name of a message type */
} ElectorMentionKind;

typedef struct
{
  ElectorMentionKind kind;
  guint start; /* byte offsets in the text */
  guint end;
  guint32 value; /* a node, an index or a message type */
  guint32 first; /* less than value if it ends a range like "1 to 3" */
} ElectorMention;

GArray *elector_mentions_find (const char *text, const ElectorConfig *config);
