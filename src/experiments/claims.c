/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "experiments/claims.h"

#include "protocols/registry.h"
#include "run/elector-listing.h"
#include "trace/quantity.h"

#include <glib/gi18n-lib.h>
#include <inttypes.h>
#include <string.h>

/* Their places among the items. */
enum
{
  BULLY,
  RAFT
};

/* Starts a line about an algorithm. */
static void
begin_line (GString *text, const ElectorMeasurement *measurement)
{
  g_string_append_printf (text, "%s%s: ", text->len > 0 ? "\n" : "", _(measurement->protocol->name));
}

/* --- The judges: what follows from the measurements, and what was measured --- */

/* The labeled statements of the listing, with all rule switches off. */
static guint
count_steps (const ElectorProtocol *protocol)
{
  g_autoptr (ElectorListing) listing = elector_listing_new (protocol, ELECTOR_LISTING_PYTHON, 0);
  guint n = 0;

  for (guint line = 0; line < elector_listing_get_n_lines (listing); line++)
    n += elector_listing_get_step (listing, line) >= 0;
  return n;
}

static ElectorClaimVerdict
judge_simple (const ElectorMeasurements *m, GString *verdict, GString *measured)
{
  guint bully = count_steps (m->items[BULLY].protocol), raft = count_steps (m->items[RAFT].protocol);

  g_string_append_printf (verdict, _("%u steps of code, Raft has %u."), bully, raft);
  for (guint i = 0; i < m->n_items; i++)
    {
      const ElectorProtocol *protocol = m->items[i].protocol;

      begin_line (measured, &m->items[i]);
      /* A client's write is the world's message. */
      g_string_append_printf (measured, _("%u steps, %u types of messages, %u timers"), count_steps (protocol),
                              protocol->messages.length - 1, protocol->timers.length);
    }
  return bully < raft ? ELECTOR_CLAIM_PARTLY : ELECTOR_CLAIM_FALSE;
}

static ElectorClaimVerdict
judge_predictable (const ElectorMeasurements *m, GString *verdict, GString *measured)
{
  guint wins = m->items[BULLY].wins[ELECTOR_MEASURE_N_NODES];

  g_string_append_printf (verdict, _("In %u of %u elections."), wins, ELECTOR_MEASURE_N_RUNS);
  for (guint i = 0; i < m->n_items; i++)
    {
      begin_line (measured, &m->items[i]);
      for (guint node = 1; node <= ELECTOR_MEASURE_N_NODES; node++)
        g_string_append_printf (measured, _("%snode %u %u×"), node > 1 ? ", " : "", node, m->items[i].wins[node]);
    }
  return wins == ELECTOR_MEASURE_N_RUNS ? ELECTOR_CLAIM_TRUE : ELECTOR_CLAIM_FALSE;
}

/* How many messages an election takes. */
static guint
count_messages (const ElectorMeasurements *m, guint item, ElectorStarter starter, guint n_nodes)
{
  ElectorSummary summary = { 0 };

  for (guint i = 0; i < m->elections->experiment->settings->len; i++)
    {
      const ElectorSetting *setting = elector_experiment_get_setting (m->elections->experiment, i);
      const ElectorConfig *config = elector_scenario_get_config (setting->scenario);

      if (config->protocol == m->items[item].protocol && config->n_nodes == n_nodes && setting->starter == starter)
        elector_results_summarize (m->elections, i, &summary);
    }
  return (guint) summary.p50;
}

static ElectorClaimVerdict
judge_traffic (const ElectorMeasurements *m, GString *verdict, GString *measured)
{
  guint worst = count_messages (m, BULLY, ELECTOR_STARTER_LOWEST, 10);
  guint best = count_messages (m, BULLY, ELECTOR_STARTER_HIGHEST, 10);
  const char *series = NULL;

  g_string_append_printf (verdict, _("10 nodes: %u at worst, %u at best."), worst, best);
  g_string_append (measured, _("Messages of one election after the leader has crashed; where that needs all nodes, "
                              "none crashes. It is started by the lowest node, the highest, or any that notices:"));
  for (guint i = 0; i < m->elections->experiment->settings->len; i++)
    {
      const ElectorSetting *setting = elector_experiment_get_setting (m->elections->experiment, i);

      if (setting->statement.source != NULL && g_strcmp0 (setting->series, series) != 0)
        g_string_append_printf (measured, "\n%s: %s", setting->series, setting->statement.source);
      series = setting->series;
    }
  return best < count_messages (m, RAFT, ELECTOR_STARTER_LOWEST, 10) ? ELECTOR_CLAIM_PARTLY : ELECTOR_CLAIM_TRUE;
}

static ElectorClaimVerdict
judge_ping_pong (const ElectorMeasurements *m, GString *verdict, GString *measured)
{
  guint bully = m->items[BULLY].flapping_changes, raft = m->items[RAFT].flapping_changes;

  g_string_append_printf (verdict, _("After %u crashes: %u new leaders, Raft %u."), ELECTOR_MEASURE_N_FLAPS, bully,
                          raft);
  g_string_append_printf (measured, _("Node %u crashes and recovers %u times:"), ELECTOR_MEASURE_N_NODES,
                          ELECTOR_MEASURE_N_FLAPS);
  for (guint i = 0; i < m->n_items; i++)
    {
      begin_line (measured, &m->items[i]);
      g_string_append_printf (measured, _("%u changes of the leader, %u elections started"),
                              m->items[i].flapping_changes, m->items[i].flapping_elections);
    }
  return bully > raft ? ELECTOR_CLAIM_TRUE : ELECTOR_CLAIM_FALSE;
}

/* Two leaders at once are told of all; two of one term only of those that have terms. */
static void
tell_tally (const ElectorMeasurement *measurement, const ElectorTally *tally, GString *text)
{
  begin_line (text, measurement);
  g_string_append_printf (text, _("two leaders at once in %u of %u runs"), tally->split, ELECTOR_MEASURE_N_RUNS);
  if (elector_protocol_knows (measurement->protocol, ELECTOR_PROPERTY_TERM_LEADER))
    g_string_append_printf (text, _(", of one term in %u"), tally->clashes);
  if (tally->elected == 0)
    g_string_append (text, _(", since nobody is elected at all"));
}

static ElectorClaimVerdict
judge_robust (const ElectorMeasurements *m, GString *verdict, GString *measured)
{
  guint clashes = m->items[RAFT].rough.clashes + m->items[RAFT].cut.clashes;

  g_string_append_printf (verdict, _("In %u of %u runs a term had two leaders."), clashes, 2 * ELECTOR_MEASURE_N_RUNS);
  g_string_append (measured, _("Every third message is lost, for twenty seconds:"));
  for (guint i = 0; i < m->n_items; i++)
    tell_tally (&m->items[i], &m->items[i].rough, measured);
  return clashes == 0 ? ELECTOR_CLAIM_TRUE : ELECTOR_CLAIM_FALSE;
}

static ElectorClaimVerdict
judge_partitions (const ElectorMeasurements *m, GString *verdict, GString *measured)
{
  const ElectorTally *bully = &m->items[BULLY].cut, *raft = &m->items[RAFT].cut;

  g_string_append (verdict, _("Only the side with a majority can elect and store."));
  g_string_append (measured, _("In other runs, nodes 1 and 2 were cut off. Five seconds later:"));
  for (guint i = 0; i < m->n_items; i++)
    tell_tally (&m->items[i], &m->items[i].cut, measured);
  g_string_append (measured, _("\nAn old Raft leader on the small side leads on for a while, but stores nothing. The "
                               "rule switch “check-quorum” lets it step down."));
  return raft->clashes == 0 && raft->split < bully->split ? ELECTOR_CLAIM_TRUE : ELECTOR_CLAIM_FALSE;
}

/* The generator at the start of each state belongs to the simulation, not to the algorithm. */
static guint
count_persistent (const ElectorProtocol *protocol)
{
  return (guint) (protocol->persistent_size - MIN (sizeof (ElectorRng), protocol->persistent_size));
}

static ElectorClaimVerdict
judge_complex (const ElectorMeasurements *m, GString *verdict, GString *measured)
{
  guint bully = count_persistent (m->items[BULLY].protocol), raft = count_persistent (m->items[RAFT].protocol);

  g_string_append_printf (verdict, _("A node must keep %u bytes on its disk, with bully %u."), raft, bully);
  g_string_append (measured, _("It writes down its term, its vote and its log before it answers. That is what its "
                               "promise costs."));
  for (guint i = 0; i < m->n_items; i++)
    {
      begin_line (measured, &m->items[i]);
      g_string_append_printf (measured, _("%u steps, %u bytes that must survive a crash"),
                              count_steps (m->items[i].protocol), count_persistent (m->items[i].protocol));
    }
  return raft > bully ? ELECTOR_CLAIM_TRUE : ELECTOR_CLAIM_FALSE;
}

static ElectorClaimVerdict
judge_standard (const ElectorMeasurements *m, GString *verdict, GString *measured)
{
  g_string_append (verdict, _("Kubernetes, Kafka and MongoDB elect like this."));
  g_string_append (measured, _("The Learn page shows how long each of them has no leader after a crash."));
  return ELECTOR_CLAIM_UNKNOWN;
}

static ElectorClaimVerdict
judge_few (const ElectorMeasurements *m, GString *verdict, GString *measured)
{
  gboolean holds = m->items[BULLY].leads_few && !m->items[RAFT].leads_few;

  g_string_append (verdict, _("Two of five nodes are left: bully has a leader, Raft has none."));
  g_string_append (measured, _("Where nodes crash but the network does not split, and two leaders would do no harm, "
                               "the bully algorithm is the better choice."));
  return holds ? ELECTOR_CLAIM_TRUE : ELECTOR_CLAIM_FALSE;
}

static ElectorClaimVerdict
judge_cheapest (const ElectorMeasurements *m, GString *verdict, GString *measured)
{
  guint bully = count_messages (m, BULLY, ELECTOR_STARTER_HIGHEST, 5);
  guint raft = count_messages (m, RAFT, ELECTOR_STARTER_LOWEST, 5);

  g_string_append_printf (verdict, _("%u messages, Raft needs %u."), bully, raft);
  g_string_append_printf (measured, _("That is when the highest node that is left notices first: it asks one dead "
                                      "node, and tells the others. With 50 nodes: %u and %u."),
                          count_messages (m, BULLY, ELECTOR_STARTER_HIGHEST, 50),
                          count_messages (m, RAFT, ELECTOR_STARTER_LOWEST, 50));
  return bully < raft ? ELECTOR_CLAIM_TRUE : ELECTOR_CLAIM_FALSE;
}

/* --- The claims --- */

static const char bully[] = N_("Bully"), raft[] = N_("Raft"), also[] = N_("And also");

static const ElectorShowdownClaim claims[] = {
  { .id = "simple", .group = bully, .text = N_("Simple to write"), .judge = judge_simple,
    .question = N_("How much code does bully take?"),
    .n_nodes = 3, .seed = 1, .until = 8 * ELECTOR_SEC, .faults = { "3s crash 3" } },
  { .id = "predictable", .group = bully, .text = N_("The highest node always wins"), .judge = judge_predictable,
    .question = N_("Who wins the first election?"), .quantity = "winner",
    .score = { N_("Bully elects node {bully}, Raft node {raft}."), N_("Bully elects node {bully}, Raft node {raft}.") },
    .reason = N_("With bully the highest node wins. With Raft it is the one that first gets more than "
                 "half of the votes."),
    .n_nodes = 5, .seed = 3, .until = 5 * ELECTOR_SEC },
  { .id = "traffic", .group = bully, .against = TRUE, .text = N_("Needs many messages"), .judge = judge_traffic,
    .has_chart = TRUE, .question = N_("How many messages does an election take?"), .quantity = "messages",
    .score = { N_("Bully has needed {bully} message, Raft {raft}."),
               N_("Bully has needed {bully} messages, Raft {raft}.") },
    .reason = N_("With bully each node that is asked asks all higher ones in turn. With Raft one node asks all, once."),
    .since = 3100 * ELECTOR_MSEC, .n_nodes = 10, .seed = 13, .until = 6 * ELECTOR_SEC,
    .faults = { "3s crash 10", "3.1s campaign 1" } },
  { .id = "ping-pong", .group = bully, .against = TRUE, .text = N_("Ping-pong when node 5 keeps crashing"),
    .judge = judge_ping_pong, .question = N_("How often does the leader change?"), .quantity = "leaders-elected",
    .score = { N_("Bully has had {bully} new leader, Raft {raft}."),
               N_("Bully has had {bully} new leaders, Raft {raft}.") },
    .reason = N_("With bully node 5 takes the lead back each time it returns. With Raft it follows the new leader."),
    .since = 3 * ELECTOR_SEC, .n_nodes = 5, .seed = 1, .until = 13 * ELECTOR_SEC,
    .faults = { "3s crash 5", "5s recover 5", "6.5s crash 5", "8.5s recover 5", "10s crash 5", "12s recover 5" } },
  { .id = "robust", .group = raft, .text = N_("Robust and safe"), .judge = judge_robust,
    .question = N_("Who stays calm when every third message is lost?"), .quantity = "elections",
    .score = { N_("Bully has started {bully} election, Raft {raft}."),
               N_("Bully has started {bully} elections, Raft {raft}.") },
    .reason = N_("Bully takes two or three lost heartbeats in a row for a crash. Raft sends more of them, and waits "
                 "for longer."),
    .since = 3 * ELECTOR_SEC, .n_nodes = 5, .seed = 1, .until = 12 * ELECTOR_SEC, .faults = { "3s loss 33%" } },
  { .id = "partitions", .group = raft, .text = N_("Copes with a split network"), .judge = judge_partitions,
    .question = N_("Who loses writes when the network splits?"), .quantity = "writes-lost",
    .score = { N_("Bully has lost {bully} write, Raft {raft}."), N_("Bully has lost {bully} writes, Raft {raft}.") },
    .reason = N_("With bully both sides store, and one overwrites the other. With Raft only the side with a majority "
                 "stores."),
    .n_nodes = 5, .seed = 1, .until = 10 * ELECTOR_SEC,
    .faults = { "2s writes 200ms", "4s partition 1,5|2,3,4", "7s heal", "9s writes off" } },
  { .id = "complex", .group = raft, .against = TRUE, .text = N_("More complex"), .judge = judge_complex,
    .question = N_("What must a node not forget in a crash?"),
    .n_nodes = 5, .seed = 1, .until = 10 * ELECTOR_SEC,
    .faults = { "3s crash 5", "6s recover 5", "8s campaign 5" } },
  { .id = "standard", .group = raft, .text = N_("The industry standard"), .judge = judge_standard,
    .question = N_("Which systems elect like Raft?"),
    .n_nodes = 5, .seed = 1, .until = 9 * ELECTOR_SEC, .faults = { "3s crash 5", "7s recover 5" } },
  { .id = "few", .group = also, .text = N_("Bully needs no majority"), .judge = judge_few,
    .question = N_("Who has a leader when three of five nodes crash?"), .quantity = "leaders",
    .score = { N_("Bully has {bully} leader, Raft has {raft}."), N_("Bully has {bully} leaders, Raft has {raft}.") },
    .reason = N_("With Raft three of the five nodes must vote for a leader. With bully the highest that is left "
                 "leads."),
    .since = 3 * ELECTOR_SEC, .n_nodes = 5, .seed = 1, .until = 9 * ELECTOR_SEC,
    .faults = { "3s crash 5", "3s crash 4", "3s crash 3", "7s recover 3" } },
  { .id = "cheapest", .group = also, .text = N_("Bully is cheapest at its best"), .judge = judge_cheapest,
    .question = N_("How cheap can an election be?"), .quantity = "messages",
    .score = { N_("Bully has needed {bully} message, Raft {raft}."),
               N_("Bully has needed {bully} messages, Raft {raft}.") },
    .reason = N_("With bully node 4 asks only node 5, and tells the others that it leads. With Raft it asks all "
                 "first."),
    .since = 3100 * ELECTOR_MSEC, .n_nodes = 5, .seed = 1, .until = 5 * ELECTOR_SEC,
    .faults = { "3s crash 5", "3.1s campaign 4" } },
};

/* All of them: the eight of the comparison that everybody knows, then what it leaves out. Static. */
const ElectorShowdownClaim *
elector_showdown_claims_get (guint *n_claims)
{
  *n_claims = G_N_ELEMENTS (claims);
  return claims;
}

/* The claim called id, or NULL. */
const ElectorShowdownClaim *
elector_showdown_claims_find (const char *id)
{
  for (guint i = 0; i < G_N_ELEMENTS (claims); i++)
    if (strcmp (claims[i].id, id) == 0)
      return &claims[i];
  return NULL;
}

/* The run that shows the claim. */
ElectorScenario *
elector_showdown_claim_write_script (const ElectorShowdownClaim *self)
{
  ElectorScenarioParts parts;

  elector_scenario_parts_init (&parts, elector_registry_get_protocol (0), self->n_nodes);
  parts.title = g_strdup (self->text);
  parts.seed = self->seed;
  parts.until = self->until;
  for (guint i = 0; i < G_N_ELEMENTS (self->faults) && self->faults[i] != NULL; i++)
    if (!elector_scenario_parts_add_fault (&parts, self->faults[i], NULL))
      g_assert_not_reached ();
  return elector_scenario_new (&parts);
}

/* What counts is what one election costs, and not all messages there are. */
static gboolean
counts_election (const ElectorShowdownClaim *self)
{
  return (elector_quantity_find (self->quantity)->flags & ELECTOR_QUANTITY_BY_TYPE) != 0;
}

const char *
elector_showdown_claim_get_count_name (const ElectorShowdownClaim *self)
{
  return counts_election (self) ? _("Messages of one election") : _(elector_quantity_find (self->quantity)->name);
}

/* What has been counted from a time up to a state of the run. */
static void
count_since (ElectorTrace *trace, ElectorTime time, const ElectorState *state, ElectorCounts *counts)
{
  ElectorState old = { 0 };
  ElectorCounts before;
  guint position = G_MAXUINT;

  elector_counts_read (counts, state);
  if (time <= 0)
    return;
  elector_trace_seek (trace, &old, &position, elector_trace_find_time (trace, time - 1), time - 1);
  elector_counts_read (&before, &old);
  elector_counts_subtract (counts, &before);
  elector_state_clear (&old);
}

/* How much of what counts there has been up to a state of the run. Once all nodes agree, an election is over, and
 * heartbeats count no more, as in experiments. */
gint64
elector_showdown_claim_count (const ElectorShowdownClaim *self, ElectorTrace *trace, const ElectorState *state)
{
  const ElectorQuantity *quantity = elector_quantity_find (self->quantity);
  const ElectorFinding *agreement = &state->judge.findings[ELECTOR_PROPERTY_AGREEMENT];
  ElectorCounts counts, later;
  gint64 count;

  count_since (trace, MIN (self->since, state->time), state, &counts);
  count = elector_counts_get (&counts, quantity);
  if (!counts_election (self) || agreement->verdict != ELECTOR_VERDICT_HOLDS || agreement->since <= self->since)
    return count;
  count_since (trace, agreement->since + 1, state, &later);
  return count - elector_counts_get (&later, quantity) + later.election_messages;
}

/* "Bully has lost 4 writes, Raft none.", translated. */
char *
elector_showdown_claim_format_score (const ElectorShowdownClaim *self, gint64 bully_count, gint64 raft_count)
{
  g_autofree char *one = g_strdup_printf ("%" PRIi64, bully_count), *other = g_strdup_printf ("%" PRIi64, raft_count);
  GString *text = g_string_new (_(self->score[bully_count != 1]));

  g_string_replace (text, "{bully}", one, 0);
  /* Translators: what Raft has not had: “Bully has lost 4 writes, Raft none.” */
  g_string_replace (text, "{raft}", raft_count != 0 ? other : _("none"), 0);
  return g_string_free (text, FALSE);
}
