/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Records in sentences: the log, the command line and the tests show the same text. */

#include "base/text-template.h"
#include "base/units.h"
#include "core/client.h"
#include "core/judge.h"
#include "core/needs.h"
#include "core/node-text.h"
#include "core/stalls.h"
#include "core/vocabulary.h"

#include <glib/gi18n-lib.h>

/* What a record says. Where a kind has several sentences, get_case() chooses one. Names in braces stand for what
 * append_value() puts there. */
static const char *const texts[ELECTOR_N_RECORDS][ELECTOR_N_REFUSALS + 1] = {
  [ELECTOR_RECORD_BOOT] = { N_("Node {node} starts."), N_("Node {node} appears in the logs.") },
  [ELECTOR_RECORD_CRASH] = { N_("Node {node} crashes."), N_("Node {node} goes down."),
                             N_("Node {node} is down from the start.") },
  [ELECTOR_RECORD_SHUTDOWN] = { N_("Node {node} is told to shut down."), N_("Node {node} is killed.") },
  [ELECTOR_RECORD_RECOVER] = { N_("Node {node} recovers.") },
  [ELECTOR_RECORD_PAUSE] = { N_("Node {node} is paused."), N_("Node {node} stalls.") },
  [ELECTOR_RECORD_RESUME] = { N_("Node {node} resumes.") },
  [ELECTOR_RECORD_CLOCK] = { N_("The clock of node {node} now runs at {a:percent}.") },
  [ELECTOR_RECORD_STALL] = { N_("The nodes stop stalling."), N_("Each node will stall for {a:time} about every {b:time}."),
                             N_("Node {node} stops stalling."),
                             N_("Node {node} will stall for {a:time} about every {b:time}.") },
  [ELECTOR_RECORD_CAMPAIGN] = { N_("Node {node} is told to start an election.") },
  [ELECTOR_RECORD_TRANSFER] = { N_("Node {node} is told to transfer leadership to node {peer}.") },
  [ELECTOR_RECORD_FIRE] = { N_("Node {node}: the {timer} timer is forced to expire.") },
  [ELECTOR_RECORD_CUT] = { N_("The link from node {node} to node {peer} is cut.") },
  [ELECTOR_RECORD_RESTORE] = { N_("The link from node {node} to node {peer} is restored.") },
  [ELECTOR_RECORD_GROUP] = { N_("Node {node} is in group {a}.") },
  [ELECTOR_RECORD_HEAL] = { N_("The network heals.") },
  [ELECTOR_RECORD_LOSS] = { N_("The network now loses {a:percent} of the messages."),
                            N_("The link from node {node} to node {peer} now loses {a:percent} of the messages."),
                            N_("The links of node {node} now lose {a:percent} of the messages.") },
  [ELECTOR_RECORD_PACKET_LOSS] = { N_("The network now loses {a:percent} of the packets."),
                                   N_("The link from node {node} to node {peer} now loses {a:percent} of the packets."),
                                   N_("The links of node {node} now lose {a:percent} of the packets.") },
  [ELECTOR_RECORD_DELAY] = { N_("Messages now take {range}."),
                             N_("Messages from node {node} to node {peer} now take {range}."),
                             N_("Messages to and from node {node} now take {range}.") },
  [ELECTOR_RECORD_DUPLICATION] = { N_("The network now duplicates {a:percent} of the messages."),
                                   N_("The link from node {node} to node {peer} now duplicates {a:percent} of the "
                                      "messages."),
                                   N_("The links of node {node} now duplicate {a:percent} of the messages.") },
  [ELECTOR_RECORD_HOLD] = { N_("Messages and timers are released."), N_("Messages and timers are held; only explicit "
                                                                    "events happen.") },
  [ELECTOR_RECORD_POSTPONE] = { N_("The {message} from node {peer} to node {node} is delayed by {b:time}.") },
  [ELECTOR_RECORD_WRITES] = { N_("The client stops writing."), N_("The client writes every {a:time}.") },
  [ELECTOR_RECORD_FENCING] = { N_("The resource accepts writes from any "
                                  "term."), N_("The resource rejects writes from old terms."),
                               N_("The resource rejects writes with old tokens."),
                               N_("Fencing has no effect: this algorithm has no terms.") },
  [ELECTOR_RECORD_WRITE] = { N_("The client sends write {a} to node {node}.") },
  [ELECTOR_RECORD_READS] = { N_("The client stops reading."), N_("The client reads every {a:time}.") },
  [ELECTOR_RECORD_READ] = { N_("The client sends read {a} to node {node}.") },
  [ELECTOR_RECORD_DELIVER] = { N_("Node {node} receives {message} from node {peer}."),
                               N_("The {message} from node {peer} is delivered to node {node} immediately.") },
  [ELECTOR_RECORD_TIMER] = { N_("Node {node}: the {timer} timer expires."),
                             N_("Node {node}: an event in the logs.") },
  [ELECTOR_RECORD_DROP] = {
    [ELECTOR_DROP_CRASHED] = N_("Node {node} is down and misses the {message} from node {peer}."),
    [ELECTOR_DROP_CUT] = N_("The {message} from node {peer} does not reach node {node}: the link is cut."),
    [ELECTOR_DROP_LOST] = N_("The {message} from node {peer} to node {node} is lost."),
    [ELECTOR_DROP_TAKEN] = N_("The {message} from node {peer} to node {node} is dropped."),
  },
  [ELECTOR_RECORD_SEND] = { N_("Node {node} sends {message} to node {peer}.") },
  [ELECTOR_RECORD_DUPLICATE] = { N_("The network duplicates the {message} from node {node} to node {peer}."),
                                 N_("The {message} from node {node} to node {peer} is sent a second time.") },
  [ELECTOR_RECORD_CONTENT] = { N_("From node {node} to node {peer}: {message}.") },
  [ELECTOR_RECORD_EXTRA] = { N_("From node {node} to node {peer}: {message}.") },
  [ELECTOR_RECORD_SET_TIMER] = { N_("Node {node} starts its {timer} timer: {a:time}.") },
  [ELECTOR_RECORD_STOP_TIMER] = { N_("Node {node} stops its {timer} timer.") },
  [ELECTOR_RECORD_STEP] = { N_("Node {node} {reason}.") },
  [ELECTOR_RECORD_ROLE] = {
    [ELECTOR_ROLE_FOLLOWER] = N_("Node {node} is a follower."),
    [ELECTOR_ROLE_PRE_CANDIDATE] = N_("Node {node} becomes a pre-candidate."),
    [ELECTOR_ROLE_CANDIDATE] = N_("Node {node} becomes a candidate."),
    [ELECTOR_ROLE_LEADER] = N_("Node {node} is the new LEADER."),
    [ELECTOR_N_ROLES] = N_("Node {node} is neither a candidate nor a leader."),
  },
  [ELECTOR_RECORD_LEADER] = { N_("Node {node} accepts node {peer} as its leader."),
                              N_("Node {node} considers itself the leader."), N_("Node {node} knows no leader."),
                              N_("Node {node} lists node {peer} as the appointed leader."),
                              N_("Node {node} lists no appointed leader.") },
  [ELECTOR_RECORD_TERM] = { N_("Node {node} is in term {c}.") },
  [ELECTOR_RECORD_VOTE] = { N_("Node {node} votes for node {peer} in term {c}.") },
  [ELECTOR_RECORD_LOG] = { N_("Node {node} has a log of length {a}, whose last entry is from term {c}.") },
  [ELECTOR_RECORD_ENTRIES] = { N_("Node {node} stores entries of term {c} up to index {a}.") },
  [ELECTOR_RECORD_NEXT_INDEX] = { N_("Node {node} sets its nextIndex for node {peer} to {a}.") },
  [ELECTOR_RECORD_COMMIT] = { N_("Node {node} has committed its log up to entry {a}.") },
  [ELECTOR_RECORD_VALUE] = { N_("Node {node}: {name}: {value}.") },
  [ELECTOR_RECORD_ACCEPT] = {
    N_("Node {node} accepts write {a}."),
    N_("Node {node} accepts write {a}, and write {b}, which node {peer} had accepted, is lost."),
  },
  [ELECTOR_RECORD_REFUSE] = {
    [ELECTOR_REFUSAL_DOWN] = N_("Write {a} is rejected: node {node} does not answer."),
    [ELECTOR_REFUSAL_NO_LEADER] = N_("Write {a} is rejected: node {node} knows no leader."),
    [ELECTOR_REFUSAL_NOT_ME] = N_("Write {a} is rejected: node {node} is not the leader."),
    [ELECTOR_REFUSAL_BUSY] = N_("Write {a} is rejected: node {node} is not accepting writes."),
    [ELECTOR_REFUSAL_DEPOSED] = N_("Write {a} is not confirmed: node {node} lost leadership before committing it."),
    [ELECTOR_REFUSAL_FENCED] = N_("Write {a} from node {node} is fenced off: its term {c} is older than term {b}."),
    [ELECTOR_N_REFUSALS] = N_("Write {a} from node {node} is fenced off: its token {c} is older than token {b}."),
  },
  [ELECTOR_RECORD_ANSWER] = { N_("Node {node} answers read {a} with x = {b}.") },
  [ELECTOR_RECORD_REFUSE_READ] = {
    [ELECTOR_REFUSAL_DOWN] = N_("Read {a} fails: node {node} does not answer."),
    [ELECTOR_REFUSAL_NO_LEADER] = N_("Read {a} fails: node {node} knows no leader."),
    [ELECTOR_REFUSAL_NOT_ME] = N_("Read {a} fails: node {node} is not the leader."),
    [ELECTOR_REFUSAL_BUSY] = N_("Read {a} fails: node {node} refuses it."),
    [ELECTOR_REFUSAL_DEPOSED] = N_("Read {a} fails: node {node} lost leadership before answering it."),
    [ELECTOR_REFUSAL_GIVEN_UP] = N_("The client gives up read {a}, because it waits for at most 1,000 reads."),
  },
};

G_STATIC_ASSERT (ELECTOR_MAX_WAITING_READS == 1000); /* as the text above says */

static guint
get_case (const ElectorRecord *self, const ElectorConfig *config)
{
  switch ((int) self->kind)
    {
    case ELECTOR_RECORD_CRASH:
      if ((self->code & ELECTOR_RECORD_GIVEN) != 0)
        return 2;
      /* A log does not tell a crash from a stop. */
      return config->start != 0 || (self->code & (ELECTOR_RECORD_GRACEFUL | ELECTOR_RECORD_FAILED)) != 0;
    case ELECTOR_RECORD_SHUTDOWN:
      return elector_record_is_kill (self);
    case ELECTOR_RECORD_LOSS:
    case ELECTOR_RECORD_DELAY:
    case ELECTOR_RECORD_DUPLICATION:
    case ELECTOR_RECORD_PACKET_LOSS:
      return self->node == ELECTOR_NO_NODE ? 0 : self->peer != ELECTOR_NO_NODE ? 1 : 2;
    case ELECTOR_RECORD_PAUSE:
      return (self->code & ELECTOR_RECORD_STALLED) != 0;
    case ELECTOR_RECORD_STALL:
      return (self->node != ELECTOR_NO_NODE ? 2u : 0u) + (self->a != 0);
    case ELECTOR_RECORD_FENCING:
      if (self->a == 0)
        return 0;
      if (elector_protocol_has_tokens (config->protocol))
        return 2;
      return (config->protocol->fields >> ELECTOR_FIELD_TERM & 1) != 0 ? 1 : 3;
    case ELECTOR_RECORD_HOLD:
    case ELECTOR_RECORD_WRITES:
    case ELECTOR_RECORD_READS:
      return self->a != 0;
    case ELECTOR_RECORD_DELIVER:
    case ELECTOR_RECORD_DUPLICATE:
      return elector_record_is_fault (self);
    case ELECTOR_RECORD_ROLE:
      /* The record does not say whether the node knows a leader, and some systems have no follower without one. */
      if (self->detail == ELECTOR_ROLE_FOLLOWER && elector_vocabulary_get_leaderless (config) != NULL)
        return ELECTOR_N_ROLES;
      return self->detail;
    case ELECTOR_RECORD_LEADER:
      if (elector_config_is_controller (config, self->node))
        return self->peer != ELECTOR_NO_NODE ? 3 : 4;
      return self->peer == ELECTOR_NO_NODE ? 2 : self->peer == self->node;
    case ELECTOR_RECORD_ACCEPT:
      return self->b != 0;
    case ELECTOR_RECORD_BOOT:
      return config->start != 0;
    case ELECTOR_RECORD_TIMER:
      return config->start != 0 && g_str_equal (config->protocol->timers.ids[self->detail], "log");
    case ELECTOR_RECORD_DROP:
    case ELECTOR_RECORD_REFUSE_READ:
      return (guint8) self->code;
    case ELECTOR_RECORD_REFUSE:
      if ((guint8) self->code == ELECTOR_REFUSAL_FENCED && elector_protocol_has_tokens (config->protocol))
        return ELECTOR_N_REFUSALS;
      return (guint8) self->code;
    default:
      return 0;
    }
}

typedef struct
{
  const ElectorRecord *record;
  const ElectorConfig *config;
} Told;

static void
append_value (GString *text, const char *name, gconstpointer data)
{
  const Told *told = data;
  const ElectorConfig *config = told->config;
  const ElectorProtocol *protocol = config->protocol;
  const ElectorRecord *record = told->record;
  const guint32 numbers[] = { record->a, record->b, record->c };
  g_autofree char *value = NULL;

  if (g_str_has_prefix (name, "node") || g_str_has_prefix (name, "peer"))
    value = g_strdup_printf ("%u", elector_config_get_id (config, *name == 'n' ? record->node : record->peer));
  else if (g_str_has_prefix (name, "message") && record->kind == ELECTOR_RECORD_EXTRA)
    value = elector_config_format_message (config, record->detail,
                                           (guint32[]) { 0, 0, 0, record->a, record->b, record->c },
                                           ELECTOR_MAX_MESSAGE_VALUES);
  else if (g_str_has_prefix (name, "message") && record->kind == ELECTOR_RECORD_SEND)
    value = elector_config_format_reply (config, record->detail, record->code, &record->c, 1);
  else if (g_str_has_prefix (name, "message"))
    value = record->kind == ELECTOR_RECORD_CONTENT
              ? elector_config_format_message (config, record->detail, (guint32[]) { 0, record->b, record->c }, 3)
              : elector_config_format_message (config, record->detail, &record->c, 1);
  else if (g_str_has_prefix (name, "timer"))
    value = g_strdup (elector_protocol_get_timer_name (protocol, record->detail));
  else if (g_str_has_prefix (name, "range"))
    value = elector_localize_decimals (elector_format_range (&(ElectorRange) { record->a, record->b }));
  else if (g_str_has_prefix (name, "reason"))
    value = elector_config_format_reason (config, record);
  else if (g_str_has_prefix (name, "name"))
    value = g_strdup (_(protocol->values[record->detail].name));
  else if (g_str_has_prefix (name, "value"))
    value = elector_config_format_value (config, &protocol->values[record->detail], record->a);
  else if (g_str_has_prefix (name, "algorithm"))
    value = g_strdup (_(protocol->name));
  else if (record->kind == ELECTOR_RECORD_STEP && elector_text_has_node (protocol->steps[record->code].reason, *name))
    value = g_strdup_printf ("%u", elector_config_get_id (config, numbers[CLAMP (*name - 'a', 0, 2)]));
  else if (record->kind == ELECTOR_RECORD_STALL && *name == 'b')
    value = elector_localize_decimals (
      elector_format_interval (elector_stalls_unpack (record->a, record->b, record->c).interval));
  else
    elector_append_number (text, numbers[CLAMP (*name - 'a', 0, 2)], name + 1);
  if (value != NULL)
    g_string_append (text, value);
}

/* Whether a record is a line of a script, whose reason is the user's own comment or code. */
static gboolean
is_line (const ElectorRecord *self, const ElectorProtocol *protocol)
{
  return self->kind == ELECTOR_RECORD_STEP && protocol->source != NULL && self->code > 0;
}

/* Formats a record that quotes a script. Its text is neither filled in nor reworded. */
static char *
format_quotation (const ElectorRecord *self, const ElectorConfig *config)
{
  const ElectorProtocol *protocol = config->protocol;
  const char *node = elector_config_name_node (config, self->node);
  g_autofree char *text = NULL;

  if (self->kind == ELECTOR_RECORD_STEP)
    return g_strdup_printf (_("Node %s, line %u: %s"), node, self->code, _(protocol->steps[self->code].reason));
  if (self->kind == ELECTOR_RECORD_REMARK)
    return g_strdup_printf (_("Node %s prints: %s"), node, protocol->get_text (protocol, self->a));
  text = self->c != 0 ? g_strdup_printf ("%s (%s)", protocol->get_text (protocol, self->a),
                                         protocol->get_text (protocol, self->c))
                      : g_strdup (protocol->get_text (protocol, self->a));
  if (self->b == 0)
    return g_strdup_printf (_("Node %s stops with an error: %s"), node, text);
  return g_strdup_printf (_("Node %s stops with an error in line %u: %s"), node, self->b, text);
}

/* Why a step ran, in words, translated. */
char *
elector_config_format_reason (const ElectorConfig *self, const ElectorRecord *step)
{
  g_return_val_if_fail (step->kind == ELECTOR_RECORD_STEP && step->code < self->protocol->n_steps, NULL);

  if (is_line (step, self->protocol))
    return g_strdup (_(self->protocol->steps[step->code].reason));
  return elector_fill_in (_(self->protocol->steps[step->code].reason), append_value, &(Told) { step, self });
}

/* What a step adds to the caption of its event, translated; or NULL if it adds nothing. */
char *
elector_config_format_brief (const ElectorConfig *self, const ElectorRecord *step)
{
  const char *brief;

  g_return_val_if_fail (step->kind == ELECTOR_RECORD_STEP && step->code < self->protocol->n_steps, NULL);

  brief = self->protocol->steps[step->code].brief;
  if (g_strcmp0 (brief, "") == 0)
    return NULL;
  if (brief == NULL)
    return elector_config_format_reason (self, step);
  return elector_fill_in (_(brief), append_value, &(Told) { step, self });
}

/* Why a step sends a refusal, translated; or NULL if the step does not say. */
char *
elector_config_format_refusal (const ElectorConfig *self, const ElectorRecord *step)
{
  const char *refusal = NULL;
  Told told = { step, self };

  g_return_val_if_fail (step->kind == ELECTOR_RECORD_STEP, NULL);

  refusal = self->protocol->steps[step->code].refusal;
  if (refusal == NULL)
    return NULL;
  return elector_vocabulary_reword (self, elector_fill_in (_(refusal), append_value, &told));
}

/* Why a step ran, for the ids 1 .. n. */
char *
elector_record_format_reason (const ElectorRecord *self, const ElectorProtocol *protocol)
{
  return elector_config_format_reason (&(ElectorConfig) { .protocol = protocol }, self);
}

static char *
format_verdict (const ElectorRecord *self, const ElectorConfig *config)
{
  ElectorFinding finding = { .since = self->time - self->c,
                             .time = self->time,
                             .verdict = (ElectorVerdict) self->code,
                             .node = self->node,
                             .peer = self->peer,
                             .a = self->a,
                             .b = self->b };

  /* A record does not tell whether a fault or an option has kept the nodes from electing; trace/warning.c does. */
  finding.is_unassumed = self->detail == ELECTOR_PROPERTY_AGREEMENT || self->detail == ELECTOR_PROPERTY_AVAILABILITY;
  return elector_finding_format (&finding, (ElectorProperty) self->detail, config);
}

/* The record in a sentence, translated. The same text is shown in the log, on the command line and in tests. */
char *
elector_record_format (const ElectorRecord *self, const ElectorConfig *config)
{
  const char *text = texts[self->kind][get_case (self, config)];

  if (self->kind == ELECTOR_RECORD_REMARK || self->kind == ELECTOR_RECORD_ERROR || is_line (self, config->protocol))
    return format_quotation (self, config);
  if (self->kind == ELECTOR_RECORD_VERDICT)
    return format_verdict (self, config);
  if (self->kind == ELECTOR_RECORD_START && config->start != 0)
    text = g_dngettext (GETTEXT_PACKAGE, "The logs name {a} member ({algorithm}).",
                        "The logs name {a} members ({algorithm}).", self->a);
  else if (self->kind == ELECTOR_RECORD_START)
    text = g_dngettext (GETTEXT_PACKAGE, "System started: {a} node, {algorithm}.",
                        "System started: {a} nodes, {algorithm}.", self->a);
  else if (self->kind == ELECTOR_RECORD_PARTITION)
    text = g_dngettext (GETTEXT_PACKAGE, "The network is now one group of nodes.",
                        "The network is partitioned into {a} groups of nodes.", self->a);
  else
    text = _(text);
  return elector_vocabulary_reword (config, elector_fill_in (text, append_value, &(Told) { self, config }));
}
