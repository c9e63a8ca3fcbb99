/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "trace/quantity.h"

#include "base/error.h"
#include "core/node-text.h"
#include "script/script.h"

#include <glib/gi18n-lib.h>
#include <inttypes.h>
#include <string.h>

/* A number or a time that is a member of ElectorCounts; and the time until something comes. */
#define NUMBER(member) ELECTOR_UNIT_NUMBER, ELECTOR_WAIT_NONE, G_STRUCT_OFFSET (ElectorCounts, member)
#define TIME(member) ELECTOR_UNIT_TIME, ELECTOR_WAIT_NONE, G_STRUCT_OFFSET (ElectorCounts, member)
#define UNTIL(wait) ELECTOR_UNIT_TIME, ELECTOR_WAIT_##wait, 0

#define BY_TYPE ELECTOR_QUANTITY_BY_TYPE
#define BY_PROPERTY ELECTOR_QUANTITY_BY_PROPERTY
#define LEVEL ELECTOR_QUANTITY_LEVEL
#define COMPARED ELECTOR_QUANTITY_COMPARED
#define WHOLE ELECTOR_QUANTITY_WHOLE
#define WRITES (ELECTOR_QUANTITY_WRITES | WHOLE)
#define OF_LEADERS ELECTOR_QUANTITY_OF_LEADERS
#define NEEDS_CRASH (ELECTOR_QUANTITY_NEEDS_CRASH | OF_LEADERS)

/* In the order in which they are shown. */
static const ElectorQuantity quantities[] = {
  { "downtime", N_("Time until all follow a new leader"), UNTIL (AGREED), NEEDS_CRASH },
  { "first-heartbeat", N_("Time to a new leader’s first heartbeat"), UNTIL (HEARD), NEEDS_CRASH },
  { "elected", N_("Failover time"), UNTIL (LEADER), NEEDS_CRASH },
  { "first-leader", N_("Time to the first leader"), UNTIL (AGREED), WHOLE | OF_LEADERS },

  { "messages", N_("Messages sent"), NUMBER (messages), BY_TYPE | COMPARED },
  { "election-messages", N_("Messages excluding heartbeats"), NUMBER (election_messages), 0 },
  { "elections", N_("Elections started"), NUMBER (elections), COMPARED },
  { "split-votes", N_("Failed elections"), NUMBER (split_votes), 0 },
  { "leaders-elected", N_("Leaders elected"), NUMBER (leader_changes), COMPARED | OF_LEADERS },
  { "leaderless", N_("Time without a leader"), TIME (leaderless), COMPARED | WHOLE | OF_LEADERS },
  { "breaks", N_("Violations"), NUMBER (breaks), BY_PROPERTY | COMPARED | WHOLE },
  { "writes-asked", N_("Writes"), NUMBER (writes_asked), WRITES },
  { "writes-accepted", N_("Writes accepted"), NUMBER (writes_accepted), WRITES | COMPARED, "accepted-writes" },
  { "writes-refused", N_("Writes not confirmed"), NUMBER (writes_refused), WRITES },
  { "writes-lost", N_("Writes lost"), NUMBER (writes_lost), WRITES | COMPARED, "lost-writes" },
  { "outage", N_("Outage time"), TIME (outage), WHOLE | ELECTOR_QUANTITY_OUTAGE | OF_LEADERS },

  { "winner", N_("Leader"), NUMBER (winner), LEVEL | OF_LEADERS },
  { "leaders", N_("Leaders"), NUMBER (leaders), LEVEL | OF_LEADERS },
  { "term", N_("Term"), NUMBER (term), LEVEL },
};

const ElectorQuantity *
elector_quantities_get (guint *n_quantities)
{
  *n_quantities = G_N_ELEMENTS (quantities);
  return quantities;
}

const ElectorQuantity *
elector_quantity_find (const char *id)
{
  for (guint i = 0; i < G_N_ELEMENTS (quantities); i++)
    if (strcmp (quantities[i].id, id) == 0 || g_strcmp0 (quantities[i].old_id, id) == 0)
      return &quantities[i];
  return NULL;
}

/* --- What is unknown --- */

static const char no_leader[] = N_("the program elects no leader");
static const char unseen_log[] = N_("the program commits writes in a log that it does not report");
static const char answers_writes[] = N_("the program answers writes itself");

/* Says that a measure is unknown. cause is a clause that is marked for translation. Returns FALSE. */
gboolean
elector_refuse_measure (const char *id, const char *cause, GError **error)
{
  /* Translators: a clause like "the program elects no leader", and the id of a measure */
  return elector_refuse (error, ELECTOR_ERROR_RANGE, _("%s, so “%s” cannot be measured"), _(cause), id);
}

/* Fails if it is certain before a run that the quantity will be unknown. Errors: ELECTOR_ERROR. */
gboolean
elector_quantity_check (const ElectorQuantity *self, const ElectorProtocol *protocol, GError **error)
{
  if (protocol->is_leaderless && (self->flags & OF_LEADERS) != 0)
    return elector_refuse_measure (self->id, no_leader, error);
  if (protocol->answers_writes && self->offset == G_STRUCT_OFFSET (ElectorCounts, writes_lost))
    return elector_refuse_measure (self->id, answers_writes, error);
  return TRUE;
}

/* Returns why the entries of the logs are unknown, as a clause that is marked for translation; or NULL. */
const char *
elector_state_explain_unknown_logs (const ElectorState *self)
{
  if (self->config->protocol->has_unseen_log)
    return unseen_log;
  if (self->safety.logs.is_unknown || elector_protocol_misreads_log (self->config->protocol, ELECTOR_LOG_PROPERTIES))
    return N_("Elector cannot read the terms of the log entries");
  return NULL;
}

/* Only its log entry shows whether a write that takes no position in the resource is lost. */
static const char *
explain_unknown_losses (const ElectorState *state)
{
  const ElectorProtocol *protocol = state->config->protocol;

  if (protocol->answers_writes && !elector_protocol_knows (protocol, ELECTOR_PROPERTY_WRITES))
    return answers_writes;
  if (state->client.asked == 0)
    return NULL;
  if (state->safety.has_hidden_write && !protocol->has_unseen_log)
    return N_("Elector does not know the log entry of every accepted write");
  return elector_state_explain_unknown_logs (state);
}

static void
note_unknown (ElectorCounts *self, const ElectorState *state)
{
  const ElectorProtocol *protocol = state->config->protocol;

  self->unknown_leaders = protocol->is_leaderless ? no_leader : NULL;
  self->unknown_responses = protocol->has_unseen_log && state->client.asked > 0 ? unseen_log : NULL;
  self->unknown_losses = explain_unknown_losses (state);
  self->unknown_logs = elector_state_explain_unknown_logs (state);
  for (guint i = 0; i < ELECTOR_N_PROPERTIES; i++)
    self->properties |= (guint32) elector_protocol_knows (protocol, (ElectorProperty) i) << i;
}

static const char *
explain_unknown_violations (const ElectorCounts *self, guint32 properties)
{
  if ((properties & ELECTOR_PROPERTY_BIT (WRITES)) != 0 && self->unknown_losses != NULL)
    return self->unknown_losses;
  return (properties & ELECTOR_LOG_PROPERTIES) != 0 ? self->unknown_logs : NULL;
}

/* Returns why a quantity is unknown, or NULL. value is what was counted. */
static const char *
explain_unknown (const ElectorCounts *self, const ElectorQuantity *quantity, int part, gint64 value)
{
  if ((quantity->flags & OF_LEADERS) != 0)
    return self->unknown_leaders;
  if (quantity->offset == G_STRUCT_OFFSET (ElectorCounts, writes_accepted)
      || quantity->offset == G_STRUCT_OFFSET (ElectorCounts, writes_refused))
    return self->unknown_responses;

  /* A loss or a violation that was seen is certain, but that none was seen says nothing about an undecided property. */
  if (value > 0)
    return NULL;
  if (quantity->offset == G_STRUCT_OFFSET (ElectorCounts, writes_lost))
    return self->unknown_losses;
  if ((quantity->flags & BY_PROPERTY) == 0)
    return NULL;
  return explain_unknown_violations (self, part == ELECTOR_ALL_PARTS ? self->properties : 1U << part);
}

/* --- Counting --- */

/* Whether it is a sum that grows while a run goes on. */
gboolean
elector_quantity_is_counted (const ElectorQuantity *self)
{
  return self->wait == ELECTOR_WAIT_NONE && (self->flags & (LEVEL | ELECTOR_QUANTITY_OUTAGE)) == 0;
}

/* What programs call it in JSON and in tables: "leaderless_us". Owned. */
char *
elector_quantity_format_member (const ElectorQuantity *self)
{
  return g_strdelimit (g_strconcat (self->id, self->unit == ELECTOR_UNIT_TIME ? "_us" : NULL, NULL), "-", '_');
}

/* 0: the quantity is one number. */
guint
elector_quantity_get_n_parts (const ElectorQuantity *self, const ElectorConfig *config)
{
  if ((self->flags & ELECTOR_QUANTITY_BY_TYPE) != 0)
    return config->protocol->messages.length;
  return (self->flags & ELECTOR_QUANTITY_BY_PROPERTY) != 0 ? ELECTOR_N_PROPERTIES : 0;
}

const char *
elector_quantity_get_part_id (const ElectorQuantity *self, const ElectorConfig *config, guint part)
{
  return (self->flags & ELECTOR_QUANTITY_BY_TYPE) != 0 ? config->protocol->messages.ids[part]
                                                       : elector_property_to_id ((ElectorProperty) part);
}

void
elector_counts_read (ElectorCounts *self, const ElectorState *state)
{
  const ElectorProtocol *protocol = state->config->protocol;
  ElectorNodeId leader = ELECTOR_NO_NODE;

  *self = (ElectorCounts) { .elections = (gint64) state->elections,
                           .split_votes = (gint64) state->split_votes,
                           .leader_changes = (gint64) state->leader_changes,
                           .leaderless = state->leaderless,
                           .writes_asked = state->client.asked,
                           .writes_accepted = state->client.accepted,
                           .writes_refused = state->client.refused,
                           .writes_lost = state->client.lost,
                           .reads_asked = state->safety.history.n_reads,
                           .reads_answered = state->safety.history.n_answers,
                           .reads_refused = state->client.refused_reads,
                           .n_losses = state->safety.n_losses,
                           .n_lost_entries = state->safety.n_lost_entries };
  for (guint i = 0; i < protocol->messages.length; i++)
    {
      self->messages[i] = (gint64) state->sent[i];
      if ((protocol->quiet_messages >> i & 1) == 0)
        self->election_messages += self->messages[i];
    }
  for (guint i = 0; i < ELECTOR_N_PROPERTIES; i++)
    if (elector_state_judges (state, (ElectorProperty) i))
      self->breaks[i] = state->judge.breaks[i];
  elector_state_find_leaders (state, &leader, 1);
  self->leaders = state->n_leaders;
  self->winner = state->n_leaders == 1 ? leader : ELECTOR_NO_NODE;
  for (guint i = 0; i < state->config->n_nodes; i++)
    self->term = MAX (self->term, state->nodes[i].status.term);
  note_unknown (self, state);
}

/* Leaves what was counted after an earlier time; how things are stays. */
void
elector_counts_subtract (ElectorCounts *self, const ElectorCounts *before)
{
  const gint64 *old = (const gint64 *) (gconstpointer) before;
  gint64 *numbers = (gint64 *) (gpointer) self;

  for (gsize i = 0; i < G_STRUCT_OFFSET (ElectorCounts, winner) / sizeof *numbers; i++)
    numbers[i] -= old[i];
}

/* Reads what was counted after an earlier time. A later leader can restore the writes in a log, so those are counted
 * one by one: an older write that returns does not offset a new loss. */
void
elector_counts_read_since (ElectorCounts *self, const ElectorState *state, const ElectorCounts *before)
{
  const GArray *writes = state->safety.logs.writes;

  elector_counts_read (self, state);
  elector_counts_subtract (self, before);
  self->writes_lost -= self->n_lost_entries - before->n_lost_entries;
  for (guint i = 0; self->n_losses > before->n_losses && i < writes->len; i++)
    {
      const ElectorLoggedWrite *write = &g_array_index (writes, ElectorLoggedWrite, i);

      self->writes_lost += write->is_lost && write->loss > before->n_losses;
    }
}

gboolean
elector_counts_uses (const ElectorCounts *self, const ElectorQuantity *quantity)
{
  return (quantity->flags & ELECTOR_QUANTITY_WRITES) == 0 || self->writes_asked > 0;
}

static gint64
get_part (const ElectorCounts *self, const ElectorQuantity *quantity, guint part)
{
  return ((const gint64 *) G_STRUCT_MEMBER_P (self, quantity->offset))[part];
}

static gint64
get_sum (const ElectorCounts *self, const ElectorQuantity *quantity)
{
  guint n = (quantity->flags & ELECTOR_QUANTITY_BY_TYPE) != 0       ? ELECTOR_MAX_MESSAGE_TYPES
            : (quantity->flags & ELECTOR_QUANTITY_BY_PROPERTY) != 0 ? ELECTOR_N_PROPERTIES
                                                                    : 1;
  gint64 sum = 0;

  for (guint i = 0; i < n; i++)
    sum += get_part (self, quantity, i);
  return sum;
}

/* Gets a quantity or one of its parts. If that is unknown, fails with the cause, and leaves value alone. This is the only
 * way to a quantity's number, so that no caller can take an unknown one for 0. Errors: ELECTOR_ERROR. */
gboolean
elector_counts_get (const ElectorCounts *self, const ElectorQuantity *quantity, int part, gint64 *value, GError **error)
{
  gint64 counted = part == ELECTOR_ALL_PARTS ? get_sum (self, quantity) : get_part (self, quantity, (guint) part);
  const char *cause = explain_unknown (self, quantity, part, counted);

  if (cause != NULL)
    return elector_refuse_measure (quantity->id, cause, error);
  *value = counted;
  return TRUE;
}

char *
elector_counts_format (const ElectorCounts *self, const ElectorQuantity *quantity)
{
  gint64 value = 0;

  if (!elector_counts_get (self, quantity, ELECTOR_ALL_PARTS, &value, NULL))
    return g_strdup ("–");
  if (quantity->unit != ELECTOR_UNIT_TIME)
    return g_strdup_printf ("%" PRIi64, value);
  /* In steps of ten milliseconds, like a stopwatch: the digits must not flicker. */
  return g_strdup_printf (_("%.2f s"), (double) value / (double) ELECTOR_SEC);
}

/* A sentence about the client's writes, translated. A write that was lost later still counts as accepted. */
char *
elector_counts_format_writes (const ElectorCounts *self)
{
  guint asked = (guint) self->writes_asked, accepted = (guint) self->writes_accepted, lost = (guint) self->writes_lost;

  if (self->unknown_responses != NULL)
    return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "The fate of %u write is unknown.",
                                         "The fate of %u writes is unknown.", asked), asked);
  if (lost == 0)
    return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "Accepted %u of %u write.", "Accepted %u of %u writes.", asked),
                            accepted, asked);
  return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "Accepted %u of %u write, and lost %u of those.",
                                       "Accepted %u of %u writes, and lost %u of those.", asked),
                          accepted, asked, lost);
}

/* What a number is made of, translated; NULL if it has no parts. */
char *
elector_counts_format_detail (const ElectorCounts *self, const ElectorQuantity *quantity, const ElectorConfig *config)
{
  gboolean by_type = (quantity->flags & ELECTOR_QUANTITY_BY_TYPE) != 0;
  guint n_parts = elector_quantity_get_n_parts (quantity, config);
  gint64 quiet = 0;
  GString *text;

  if (explain_unknown (self, quantity, ELECTOR_ALL_PARTS, get_sum (self, quantity)) != NULL)
    return g_strdup (_("unknown"));
  if (quantity->offset == G_STRUCT_OFFSET (ElectorCounts, writes_accepted))
    return g_strdup_printf (_("of %u · %u unconfirmed"), (guint) self->writes_asked, (guint) self->writes_refused);
  if (n_parts == 0)
    return NULL;
  text = g_string_new (NULL);
  for (guint i = 0; i < n_parts; i++)
    {
      gint64 value = get_part (self, quantity, i);

      if (by_type && (config->protocol->quiet_messages >> i & 1) != 0)
        quiet += value;
      else if (value > 0 && by_type)
        g_string_append_printf (text, "%s%s %" PRIi64, text->len > 0 ? " · " : "",
                                elector_protocol_get_message_name (config->protocol, i), value);
      else if (value > 0)
        /* Translators: a separator, how often a guarantee was violated, and the guarantee */
        g_string_append_printf (text, _("%s%u× “%s”"), text->len > 0 ? " · " : "", (guint) value,
                                elector_protocol_describe_property (config->protocol, (ElectorProperty) i));
    }
  if (quiet > 0)
    g_string_append_printf (text, "%s%s %" PRIi64, text->len > 0 ? " · " : "",
                            self->writes_asked > 0 ? _("heartbeats and writes") : _("heartbeats"), quiet);
  if (text->len == 0 && !by_type)
    g_string_append (text, _("no violations"));
  return g_string_free (text, text->len == 0);
}
