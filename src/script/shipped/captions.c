/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "script/shipped/captions.h"

#include "core/node-ids.h"
#include "script/shipped/traits.h"
#include "script/variables.h"

#include <glib/gi18n-lib.h>

/* A list with more ids is shortened. */
#define MAX_LISTED_IDS 6

#define NO_CAPTION ((ElectorShippedCaption) { 0 })
#define MINOR_EVENT ((ElectorShippedCaption) { .is_minor = TRUE })
#define FORMAT_ONE(...) ((ElectorShippedCaption) { .one = g_strdup_printf (__VA_ARGS__) })
#define FORMAT(singular, plural, ...) \
  ((ElectorShippedCaption) { .one = g_strdup_printf (singular, __VA_ARGS__), \
                             .many = g_strdup_printf (plural, __VA_ARGS__) })

static ElectorShippedCaption
say (const char *one, const char *many)
{
  return (ElectorShippedCaption) { .one = g_strdup (one), .many = g_strdup (many) };
}

static const ElectorProtocol *
get_protocol (const ElectorShippedEvent *event)
{
  return event->state->config->protocol;
}

static const ElectorNodeState *
get_node (const ElectorShippedEvent *event)
{
  return &event->state->nodes[event->head->node - 1];
}

static guint
get_id (const ElectorShippedEvent *event)
{
  return elector_config_get_id (event->state->config, event->head->node);
}

static gboolean
wins (const ElectorShippedEvent *event)
{
  return !elector_status_leads (&event->before->status) && elector_status_leads (&get_node (event)->status);
}

static gboolean
steps_down (const ElectorShippedEvent *event)
{
  return elector_status_leads (&event->before->status) && !elector_status_leads (&get_node (event)->status);
}

static gboolean
times_out (const ElectorShippedEvent *event)
{
  return event->head->kind == ELECTOR_RECORD_TIMER || event->head->kind == ELECTOR_RECORD_FIRE;
}

/* Returns the fields of a message if the record sends or delivers one of that name, and otherwise NULL. */
static json_t *
load_message (const ElectorShippedEvent *event, const ElectorRecord *record, const char *name)
{
  if (record == NULL || (record->kind != ELECTOR_RECORD_SEND && record->kind != ELECTOR_RECORD_DELIVER)
      || !g_str_equal (get_protocol (event)->messages.ids[record->detail], name))
    return NULL;
  return elector_script_load_fields (get_protocol (event), record->detail, record->c);
}

static guint
get_number (const json_t *object, const char *name)
{
  return (guint) json_integer_value (json_object_get (object, name));
}

/* Whether a message in flight outranks the one that has arrived. With a receiver, only those to that node count. */
static gboolean
is_outranked (const ElectorShippedEvent *event, json_t *received, ElectorNodeId receiver,
              gboolean (*outranks) (json_t *fields, json_t *other))
{
  for (guint i = 0; i < event->state->n_flights; i++)
    {
      const ElectorStateFlight *flight = &event->state->flights[i];
      g_autoptr (json_t) fields = NULL;

      if (flight->from == ELECTOR_NO_NODE || flight->type != event->head->detail
          || (receiver != ELECTOR_NO_NODE && flight->to != receiver))
        continue;
      fields = elector_script_load_fields (get_protocol (event), flight->type, flight->values[0]);
      if (outranks (fields, received))
        return TRUE;
    }
  return FALSE;
}

/* --- Both rings --- */

static ElectorShippedCaption
caption_result (const ElectorShippedEvent *event, guint winner)
{
  if (steps_down (event))
    return FORMAT_ONE (_ ("{Nodes} steps down: node %u has won with a higher id."), winner);
  if (event->before->status.leader == get_node (event)->status.leader)
    return MINOR_EVENT;
  return FORMAT (_ ("{Nodes} learns that node %u has won."), _ ("{Nodes} learn that node %u has won."), winner);
}

/* A node wins without a message only if it skips all others. */
static ElectorShippedCaption
caption_lone_node (const ElectorShippedEvent *event)
{
  return wins (event) ? say (_ ("{Nodes} knows of no other live node, so it leads."), NULL) : NO_CAPTION;
}

/* --- The ring with a list --- */

static guint
get_listed_id (const json_t *fields, gsize index)
{
  return (guint) json_integer_value (json_array_get (json_object_get (fields, "ids"), index));
}

static gboolean
has_higher_initiator (json_t *fields, json_t *other)
{
  return get_listed_id (fields, 0) > get_listed_id (other, 0);
}

static ElectorShippedCaption
caption_new_list (const ElectorShippedEvent *event)
{
  if (times_out (event))
    return say (_ ("{Nodes} times out and starts a list with its own id."),
                _ ("{Nodes} time out and start a list each."));
  if (event->head->kind == ELECTOR_RECORD_RECOVER)
    return say (_ ("{Nodes} recovers and starts a list with its own id."),
                _ ("{Nodes} recover and start a list each."));
  return say (_ ("{Nodes} starts a list with its own id."), _ ("{Nodes} start a list each."));
}

/* Of several lists in flight, the captions follow that of the highest initiator: n lists would take n² captions. */
ElectorShippedCaption
elector_caption_ring_list (const ElectorShippedEvent *event)
{
  g_autoptr (json_t) received = load_message (event, event->head, "ELECTION");
  g_autoptr (json_t) announced = load_message (event, event->head, "COORDINATOR");
  g_autoptr (json_t) list = load_message (event, event->sent, "ELECTION");
  g_autoptr (json_t) result = load_message (event, event->sent, "COORDINATOR");
  g_autofree char *ids = elector_shipped_format_ids (
      event->state->config, json_object_get (list != NULL ? list : result, "ids"), ", ", MAX_LISTED_IDS);
  g_autoptr (json_t) winners = json_pack ("[I]", (json_int_t) get_number (result, "leader"));
  g_autofree char *winner = elector_shipped_format_ids (event->state->config, winners, "", 1);

  if (list != NULL && received == NULL)
    return caption_new_list (event);
  if (list != NULL && is_outranked (event, received, ELECTOR_NO_NODE, has_higher_initiator))
    return MINOR_EVENT;
  if (list != NULL)
    /* Translators: %s is a list of ids, like "2, 3" */
    return FORMAT_ONE (_ ("{Nodes} adds its id: %s."), ids);
  if (result != NULL && wins (event))
    return FORMAT_ONE (_ ("{Nodes} leads: its id is highest among %s."), ids);
  if (result != NULL && received != NULL && !steps_down (event))
    return FORMAT_ONE (_ ("{Nodes} gets back %s and announces the highest: %s."), ids, winner);
  if (result != NULL)
    return caption_result (event, get_number (result, "leader"));
  if (announced != NULL)
    return say (_ ("{Nodes} gets its announcement back, and stops it."),
                _ ("{Nodes} get their announcements back, and stop them."));
  return caption_lone_node (event);
}

/* --- Hirschberg–Sinclair --- */

static ElectorShippedCaption
caption_phase (const ElectorShippedEvent *event, guint phase)
{
  if (phase > 0)
    return FORMAT (_ ("{Nodes} gets both replies: phase %u probes up to %u hops."),
                   _ ("{Nodes} get both replies: phase %u probes up to %u hops."), phase, 1U << MIN (phase, 31));
  if (times_out (event))
    return say (_ ("{Nodes} times out and probes its neighbors in phase 0."),
                _ ("{Nodes} time out and probe their neighbors in phase 0."));
  if (event->head->kind == ELECTOR_RECORD_RECOVER)
    return say (_ ("{Nodes} recovers and probes {receivers} in phase 0."),
                _ ("{Nodes} recover and probe their neighbors in phase 0."));
  return say (_ ("{Nodes} probes its neighbors in phase 0."), _ ("{Nodes} probe their neighbors in phase 0."));
}

/* Phase 0 discards a probe on every link, so those share a caption. */
static ElectorShippedCaption
caption_discard (const json_t *probe)
{
  if (get_number (probe, "phase") == 0)
    return say (_ ("{Nodes} discards the probe of a neighbor with a lower id."),
                _ ("{Nodes} discard the probes of neighbors with lower ids."));
  return FORMAT (_ ("{Nodes} discards the probe of node %u, whose id is lower."),
                 _ ("{Nodes} discard the probes of node %u, whose id is lower."), get_number (probe, "origin"));
}

ElectorShippedCaption
elector_caption_hirschberg_sinclair (const ElectorShippedEvent *event)
{
  g_autoptr (json_t) received = load_message (event, event->head, "PROBE");
  g_autoptr (json_t) result = load_message (event, event->head, "ELECTED");
  g_autoptr (json_t) sent = load_message (event, event->sent, "PROBE");

  if (wins (event) && received != NULL && get_number (received, "origin") == get_id (event))
    return say (_ ("{Nodes} leads: its probe went around without meeting a higher id."), NULL);
  if (sent != NULL && get_number (sent, "origin") == get_id (event))
    {
      ElectorShippedCaption caption = caption_phase (event, get_number (sent, "phase"));

      caption.begins_phase = TRUE;
      return caption;
    }
  if (!wins (event) && received != NULL && get_number (received, "origin") < get_id (event))
    return caption_discard (received);
  if (result != NULL)
    return caption_result (event, get_number (result, "origin"));
  return caption_lone_node (event);
}

/* --- ZooKeeper --- */

/* The parts of a vote, in the order in which they decide. */
typedef enum
{
  VOTE_EPOCH,
  VOTE_ZXID,
  VOTE_ID,
  N_VOTE_PARTS
} VotePart;

/* How a node votes, according to its attributes or its NOTIFICATION. */
typedef struct
{
  json_int_t parts[N_VOTE_PARTS];
  guint id;
  char zxid[24];
  guint round; /* 0: it has not voted */
  guint n_supporters;
  gboolean is_looking;
} Vote;

static Vote
read_vote (json_t *object)
{
  Vote vote = {
    .round = get_number (object, "round"),
    .n_supporters = (guint) json_array_size (elector_script_get_member (object, "votes")),
    .is_looking = g_strcmp0 (json_string_value (json_object_get (object, "state")), "LOOKING") == 0,
  };

  for (guint i = 0; i < N_VOTE_PARTS; i++)
    vote.parts[i] = json_integer_value (json_array_get (elector_script_get_member (object, "vote"), i));
  vote.id = (guint) vote.parts[VOTE_ID];
  g_snprintf (vote.zxid, sizeof vote.zxid, "%lld", vote.parts[VOTE_ZXID]);
  return vote;
}

static Vote
load_vote (const ElectorShippedEvent *event, const ElectorNodeState *node)
{
  g_autoptr (json_t) attributes = elector_script_load_attributes (get_protocol (event), node->attributes);

  return read_vote (attributes);
}

/* The vote with which the node would propose itself. */
static Vote
load_own_vote (const ElectorShippedEvent *event)
{
  g_autoptr (json_t) disk = elector_script_load_attributes (get_protocol (event), get_node (event)->disk);

  return (Vote) { .parts = { json_integer_value (json_object_get (disk, "epoch")),
                             json_integer_value (json_object_get (disk, "zxid")), get_id (event) } };
}

static VotePart
find_deciding_part (const Vote *vote, const Vote *other)
{
  if (vote->parts[VOTE_EPOCH] != other->parts[VOTE_EPOCH])
    return VOTE_EPOCH;
  return vote->parts[VOTE_ZXID] != other->parts[VOTE_ZXID] ? VOTE_ZXID : VOTE_ID;
}

static gboolean
has_better_vote (json_t *fields, json_t *other_fields)
{
  Vote vote = read_vote (fields);
  Vote other = read_vote (other_fields);
  VotePart part = find_deciding_part (&vote, &other);

  return vote.is_looking && vote.round == other.round && vote.parts[part] > other.parts[part];
}

static const char *
get_reason (VotePart part)
{
  static const char *const reasons[N_VOTE_PARTS] = {
    /* Translators: this and the next two follow "Node 4 switches its vote to node 3," */
    N_ ("whose epoch is higher"),
    N_ ("whose zxid is higher"),
    N_ ("whose id is higher"),
  };

  return _ (reasons[part]);
}

static ElectorShippedCaption
caption_own_vote (const ElectorShippedEvent *event, const Vote *vote)
{
  if (steps_down (event) && event->head->kind == ELECTOR_RECORD_TIMER)
    return say (_ ("{Nodes} has not confirmed its quorum in time, and steps down."), NULL);
  if (steps_down (event) && event->head->kind == ELECTOR_RECORD_DELIVER)
    return say (_ ("{Nodes} has too few connections left for a quorum, and steps down."), NULL);
  if (event->head->kind == ELECTOR_RECORD_DELIVER)
    return FORMAT (_ ("{Nodes} loses its leader and votes for itself, with zxid %s."),
                   _ ("{Nodes} lose their leader and vote for themselves, with zxid %s."), vote->zxid);
  if (steps_down (event))
    return FORMAT_ONE (_ ("{Nodes} steps down and votes for itself, with zxid %s."), vote->zxid);
  if (times_out (event))
    return FORMAT (_ ("{Nodes} times out and votes for itself, with zxid %s."),
                   _ ("{Nodes} time out and vote for themselves, with zxid %s."), vote->zxid);
  if (event->head->kind == ELECTOR_RECORD_RECOVER)
    return FORMAT (_ ("{Nodes} recovers and votes for itself, with zxid %s."),
                   _ ("{Nodes} recover and vote for themselves, with zxid %s."), vote->zxid);
  return FORMAT (_ ("{Nodes} votes for itself, with zxid %s."), _ ("{Nodes} vote for themselves, with zxid %s."),
                 vote->zxid);
}

/* In a new round, a vote is compared with the node's own values, and otherwise with its previous vote. A caption names
 * that vote if the node's own values would give another reason. A tie-break that a better vote in flight is about to
 * override is left out. */
static ElectorShippedCaption
caption_new_vote (const ElectorShippedEvent *event, json_t *received, const Vote *old, const Vote *vote)
{
  Vote own = load_own_vote (event);
  VotePart against_own = find_deciding_part (vote, &own);
  VotePart part = find_deciding_part (vote, old);

  if (vote->round > old->round && vote->id == get_id (event))
    return FORMAT (_ ("{Nodes} joins round %u and votes for itself, with zxid %s."),
                   _ ("{Nodes} join round %u and vote for themselves, with zxid %s."), vote->round, vote->zxid);
  if (vote->round > old->round)
    /* Translators: %s is a reason, like "whose zxid is higher" */
    return FORMAT (_ ("{Nodes} joins round %u and votes for node %u, %s."),
                   _ ("{Nodes} join round %u and vote for node %u, %s."), vote->round, vote->id,
                   get_reason (against_own));
  if (vote->id == old->id || (part == VOTE_ID && is_outranked (event, received, event->head->node, has_better_vote)))
    return MINOR_EVENT;
  if (part != against_own)
    return FORMAT (_ ("{Nodes} switches from node %u to node %u, %s."),
                   _ ("{Nodes} switch from node %u to node %u, %s."), old->id, vote->id, get_reason (part));
  return FORMAT (_ ("{Nodes} switches its vote to node %u, %s."), _ ("{Nodes} switch their votes to node %u, %s."),
                 vote->id, get_reason (part));
}

static ElectorShippedCaption
caption_notification (const ElectorShippedEvent *event, json_t *received, const Vote *old, const Vote *vote)
{
  guint quorum = elector_config_get_majority (event->state->config);
  ElectorShippedCaption caption = NO_CAPTION;

  if (!old->is_looking && event->sent != NULL)
    return FORMAT (_ ("{Nodes} tells {peers} that node %u was elected."),
                   _ ("{Nodes} tell {peers} that node %u was elected."), vote->id);
  if (wins (event))
    return say (_ ("{Nodes} learns that a quorum has chosen it, and leads."), NULL);
  if (old->is_looking && !vote->is_looking)
    return FORMAT (_ ("{Nodes} follows node %u, which a quorum has already chosen."),
                   _ ("{Nodes} follow node %u, which a quorum has already chosen."), vote->id);
  if (event->sent != NULL && get_number (received, "round") < old->round)
    return FORMAT (_ ("{Nodes} tells {peers} that round %u has begun."),
                   _ ("{Nodes} tell {peers} that round %u has begun."), vote->round);
  if (event->sent != NULL)
    caption = caption_new_vote (event, received, old, vote);
  else if (old->n_supporters < quorum && vote->n_supporters >= quorum)
    caption = FORMAT (_ ("{Nodes} counts %u of {n} votes for node %u: a quorum."),
                      _ ("{Nodes} count %u of {n} votes for node %u: a quorum."), vote->n_supporters, vote->id);
  caption.keeps_order = TRUE;
  return caption;
}

ElectorShippedCaption
elector_caption_zookeeper (const ElectorShippedEvent *event)
{
  g_autoptr (json_t) received = load_message (event, event->head, "NOTIFICATION");
  Vote old = load_vote (event, event->before);
  Vote vote = load_vote (event, get_node (event));

  if (event->head->kind == ELECTOR_RECORD_SHUTDOWN && event->sent != NULL)
    return say (_ ("The connections of {nodes} close."), _ ("The connections of {nodes} close."));
  if (vote.round == 0)
    return NO_CAPTION;
  if (received != NULL)
    return caption_notification (event, received, &old, &vote);
  if (vote.round > old.round)
    return caption_own_vote (event, &vote);
  if (wins (event))
    return FORMAT_ONE (_ ("{Nodes} leads, with zxid %s and %u of {n} votes."), vote.zxid, vote.n_supporters);
  if (old.is_looking && !vote.is_looking)
    return FORMAT (_ ("{Nodes} stops waiting for a better vote, and follows node %u."),
                   _ ("{Nodes} stop waiting for a better vote, and follow node %u."), vote.id);
  if (times_out (event) && event->sent != NULL)
    return say (_ ("{Nodes} times out without a quorum, and repeats its vote."),
                _ ("{Nodes} time out without a quorum, and repeat their votes."));
  return NO_CAPTION;
}

/* --- Without a leader --- */

ElectorShippedCaption
elector_caption_no_leader (const ElectorShippedEvent *event)
{
  g_autoptr (json_t) sent = load_message (event, event->sent, "SET");
  g_autoptr (json_t) received = load_message (event, event->head, "SET");
  ElectorShippedCaption caption = NO_CAPTION;

  if (sent != NULL)
    caption = FORMAT_ONE (_ ("{Nodes} sets x = %u and broadcasts the value."), get_number (sent, "value"));
  else if (received != NULL)
    caption = FORMAT_ONE (_ ("{Nodes} receives x = %u and overwrites its copy."), get_number (received, "value"));
  caption.keeps_order = TRUE;
  return caption;
}
