/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "experiments/claims.h"

#include "protocols/registry.h"
#include "run/elector-listing.h"
#include "run/elector-run.h"
#include "run/equal-timers.h"

#include <glib/gi18n-lib.h>
#include <inttypes.h>
#include <string.h>

/* Their places among the items. */
enum
{
  BULLY,
  RAFT
};

static const char complex_answer[] = N_("Raft must persist its term, vote and log; bully persists nothing.");
static const char predictable_answer[] = N_("Node 5 wins {bully} of 100 elections with bully, and {raft} with Raft.");
static const char standard_answer[] = N_("etcd uses Raft; Kafka’s controllers and MongoDB use variants of it.");

G_STATIC_ASSERT (ELECTOR_MEASURE_N_NODES == 5 && ELECTOR_MEASURE_N_RUNS == 100);

/* What heavy loss alone does. It is measured for the details of "robust", and never shown. */
static const ElectorShowdownClaim loss = {
  .quantity = ELECTOR_CLAIM_DEPOSED, .since = 3 * ELECTOR_SEC, .short_timers = TRUE, .n_nodes = 5,
  .until = 12 * ELECTOR_SEC, .faults = { "3s loss 33%" },
};

/* Starts a line about an algorithm. */
static void
begin_line (GString *text, const ElectorMeasurement *measurement)
{
  g_string_append_printf (text, "%s%s: ", text->len > 0 ? "\n" : "", _(measurement->protocol->name));
}

/* Adds the score that the headline shows at the end of the claim's run. */
static void
append_score (GString *text, const ElectorMeasurements *m, const char *id)
{
  const ElectorShowdownClaim *claim = elector_showdown_claims_find (id);
  gint64 bully = elector_showdown_claim_play (claim, m->items[BULLY].protocol, claim->seed, NULL);
  gint64 raft = elector_showdown_claim_play (claim, m->items[RAFT].protocol, claim->seed, NULL);
  g_autofree char *score = elector_showdown_claim_format_score (claim, bully, raft);

  g_string_append (text, score);
}

static void
begin_tallies (GString *text)
{
  g_string_append_printf (text, _("The same script with %u seeds, including the one shown:"), ELECTOR_MEASURE_N_RUNS);
}

/* Starts a line with the range of an algorithm's scores in a claim. */
static void
append_range (GString *text, const ElectorMeasurement *measurement, const ElectorTally *tally, const char *id)
{
  const ElectorShowdownClaim *claim = elector_showdown_claims_find (id);
  const char *unit = _(claim->unit[tally->min != 1 || tally->max != 1]);

  begin_line (text, measurement);
  if (tally->min < 0)
    g_string_append (text, _("unknown"));
  else if (tally->min == tally->max)
    /* Translators: a number and its unit: “6 new leaders in every run” */
    g_string_append_printf (text, _("%u %s in every run"), (guint) tally->max, unit);
  else
    /* Translators: a range and its unit: “0 to 2 new leaders” */
    g_string_append_printf (text, _("%u to %u %s"), (guint) tally->min, (guint) tally->max, unit);
}

/* --- The judges: what follows from the measurements, and what was measured --- */

/* The lines of the Python listing with all options off, without empty lines and comments. NULL for a program behind a
 * pipe, which has no listing. */
GStrv
elector_showdown_list_code (const ElectorProtocol *protocol)
{
  g_autoptr (GStrvBuilder) code = g_strv_builder_new ();
  g_autoptr (ElectorListing) listing = NULL;
  g_auto (GStrv) lines = NULL;

  if (protocol->listing == NULL && protocol->source == NULL)
    return NULL;
  listing = elector_listing_new (protocol, ELECTOR_LISTING_PYTHON, 0);
  lines = g_strsplit (elector_listing_get_text (listing), "\n", -1);
  for (guint i = 0; lines[i] != NULL; i++)
    if (*g_strchomp (lines[i]) != '\0' && lines[i][strspn (lines[i], " \t")] != '#')
      g_strv_builder_add (code, lines[i]);
  return g_strv_builder_end (code);
}

static gint64
inspect_lines (const ElectorProtocol *protocol)
{
  g_auto (GStrv) lines = elector_showdown_list_code (protocol);

  return lines != NULL ? (gint64) g_strv_length (lines) : -1;
}

static guint
count_lines (const ElectorProtocol *protocol)
{
  return (guint) inspect_lines (protocol);
}

static ElectorClaimVerdict
judge_simple (const ElectorMeasurements *m, GString *verdict, GString *measured)
{
  guint bully = count_lines (m->items[BULLY].protocol), raft = count_lines (m->items[RAFT].protocol);
  g_autofree char *score = elector_showdown_claim_format_score (elector_showdown_claims_find ("simple"), bully, raft);

  g_string_append (verdict, score);
  for (guint i = 0; i < m->n_items; i++)
    {
      const ElectorProtocol *protocol = m->items[i].protocol;

      begin_line (measured, &m->items[i]);
      /* A client's write is the world's message. */
      g_string_append_printf (measured, _("%u lines of Python, %u message types, %u timers"), count_lines (protocol),
                              protocol->messages.length - 1, protocol->timers.length);
    }
  return bully < raft ? ELECTOR_CLAIM_PARTLY : ELECTOR_CLAIM_FALSE;
}

/* In how many runs the highest node wins. A program may take too long for them. */
static gint64
inspect_wins (const ElectorProtocol *protocol)
{
  const ElectorShowdownClaim *claim = elector_showdown_claims_find ("predictable");
  gint64 wins = 0;

  if (protocol->script != NULL)
    return -1;
  for (guint seed = 1; seed <= ELECTOR_MEASURE_N_RUNS; seed++)
    wins += elector_showdown_claim_play (claim, protocol, seed, NULL) == claim->n_nodes;
  return wins;
}

static ElectorClaimVerdict
judge_predictable (const ElectorMeasurements *m, GString *verdict, GString *measured)
{
  guint wins = m->items[BULLY].wins[ELECTOR_MEASURE_N_NODES];
  g_autofree char *score = elector_showdown_claim_format_score (elector_showdown_claims_find ("predictable"), wins,
                                                                m->items[RAFT].wins[ELECTOR_MEASURE_N_NODES]);

  g_string_append (verdict, score);
  begin_tallies (measured);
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
  guint n_nodes = elector_showdown_claims_find ("traffic")->n_nodes;
  guint best = count_messages (m, BULLY, ELECTOR_STARTER_HIGHEST, n_nodes);
  const char *series = NULL;

  append_score (verdict, m, "traffic");
  g_string_append_c (verdict, ' ');
  g_string_append_printf (verdict, _("That is with %u nodes, where bully needs %u in the best case."), n_nodes, best);
  g_string_append (measured, _("Messages in one election after the leader has crashed (no node crashes if the "
                               "algorithm needs all of them). The election is started by the lowest node, the highest, "
                               "or whichever times out first:"));
  for (guint i = 0; i < m->elections->experiment->settings->len; i++)
    {
      const ElectorSetting *setting = elector_experiment_get_setting (m->elections->experiment, i);

      if (setting->statement.source != NULL && g_strcmp0 (setting->series, series) != 0)
        g_string_append_printf (measured, "\n%s: %s", setting->series, setting->statement.source);
      series = setting->series;
    }
  return best < count_messages (m, RAFT, ELECTOR_STARTER_LOWEST, n_nodes) ? ELECTOR_CLAIM_PARTLY : ELECTOR_CLAIM_TRUE;
}

static ElectorClaimVerdict
judge_ping_pong (const ElectorMeasurements *m, GString *verdict, GString *measured)
{
  append_score (verdict, m, "ping-pong");
  begin_tallies (measured);
  for (guint i = 0; i < m->n_items; i++)
    append_range (measured, &m->items[i], &m->items[i].flapping, "ping-pong");
  return m->items[BULLY].flapping.min > m->items[RAFT].flapping.max ? ELECTOR_CLAIM_TRUE : ELECTOR_CLAIM_FALSE;
}

/* Two leaders at once are told of all; two of one term only of those that have terms. */
static void
tell_tally (const ElectorMeasurement *measurement, const ElectorTally *tally, const char *id, GString *text)
{
  append_range (text, measurement, tally, id);
  g_string_append_printf (text, _("; two leaders at once in %u of %u runs"), tally->split, ELECTOR_MEASURE_N_RUNS);
  if (elector_protocol_knows (measurement->protocol, ELECTOR_PROPERTY_TERM_LEADER))
    g_string_append_printf (text, _(", in the same term in %u"), tally->clashes);
}

/* Raft is safe if it loses no write and no term has two leaders, and robust if it also keeps a healthy leader. */
static ElectorClaimVerdict
judge_robust (const ElectorMeasurements *m, GString *verdict, GString *measured)
{
  const ElectorTally *raft = &m->items[RAFT].rough;

  if (raft->clashes == 0)
    g_string_append_printf (verdict, _("In %u runs, Raft never had two leaders in the same term."),
                            ELECTOR_MEASURE_N_RUNS);
  else
    g_string_append_printf (verdict, _("Raft had two leaders in the same term in %u of %u runs."), raft->clashes,
                            ELECTOR_MEASURE_N_RUNS);
  g_string_append_c (verdict, ' ');
  g_string_append_printf (verdict, _("Bully had two at once in %u of them."), m->items[BULLY].rough.split);
  g_string_append_c (verdict, ' ');
  append_score (verdict, m, "robust");
  begin_tallies (measured);
  for (guint i = 0; i < m->n_items; i++)
    tell_tally (&m->items[i], &m->items[i].rough, "robust", measured);
  g_string_append_c (measured, '\n');
  g_string_append (measured, _("With short timeouts, a third of the messages lost, and no other fault:"));
  for (guint i = 0; i < m->n_items; i++)
    {
      begin_line (measured, &m->items[i]);
      g_string_append_printf (measured, _("a healthy leader was deposed in %u of %u runs"), m->items[i].lossy.nonzero,
                              ELECTOR_MEASURE_N_RUNS);
    }
  if (raft->clashes > 0 || raft->max > 0)
    return ELECTOR_CLAIM_FALSE;
  return m->items[RAFT].lossy.nonzero > 0 ? ELECTOR_CLAIM_PARTLY : ELECTOR_CLAIM_TRUE;
}

static ElectorClaimVerdict
judge_partitions (const ElectorMeasurements *m, GString *verdict, GString *measured)
{
  const ElectorTally *raft = &m->items[RAFT].cut;

  append_score (verdict, m, "partitions");
  begin_tallies (measured);
  for (guint i = 0; i < m->n_items; i++)
    tell_tally (&m->items[i], &m->items[i].cut, "partitions", measured);
  g_string_append (measured, _("\n"
                               "An old Raft leader in the minority keeps leading but commits no new write. The option "
                               "“check-quorum” makes it step down."));
  return raft->clashes == 0 && raft->max == 0 ? ELECTOR_CLAIM_TRUE : ELECTOR_CLAIM_FALSE;
}

/* The fields that survive a crash with all rules off, as bits. */
static guint32
get_persistent_fields (const ElectorProtocol *protocol)
{
  ElectorConfig config;

  elector_config_init (&config, protocol, ELECTOR_MEASURE_N_NODES);
  return elector_config_get_persistent_fields (&config);
}

/* The log is one variable, although two fields describe it. A user's program may persist variables that are no fields. */
static gint64
inspect_disk (const ElectorProtocol *protocol)
{
  if (protocol->script != NULL || protocol->source != NULL)
    return -1;
  return __builtin_popcount (get_persistent_fields (protocol) & ~(1u << ELECTOR_FIELD_LOG_TERM));
}

static ElectorClaimVerdict
judge_complex (const ElectorMeasurements *m, GString *verdict, GString *measured)
{
  const guint32 needed = 1u << ELECTOR_FIELD_TERM | 1u << ELECTOR_FIELD_VOTE | 1u << ELECTOR_FIELD_LOG_LENGTH;
  gboolean holds = (get_persistent_fields (m->items[RAFT].protocol) & needed) == needed
                   && get_persistent_fields (m->items[BULLY].protocol) == 0;

  g_string_append (verdict, _(complex_answer));
  g_string_append (measured, _("A Raft node writes them to disk before it answers. Term and vote have a fixed size; "
                               "the log grows with every write."));
  for (guint i = 0; i < m->n_items; i++)
    {
      begin_line (measured, &m->items[i]);
      g_string_append_printf (measured, _("%u lines of Python"), count_lines (m->items[i].protocol));
    }
  return holds ? ELECTOR_CLAIM_TRUE : ELECTOR_CLAIM_FALSE;
}

static ElectorClaimVerdict
judge_standard (const ElectorMeasurements *m, GString *verdict, GString *measured)
{
  g_string_append (verdict, _(standard_answer));
  g_string_append (measured, _("Kubernetes stores its state in etcd, but its scheduler and controllers do not vote: "
                               "they compete for a lease. The Learn page shows the failover time of each."));
  return ELECTOR_CLAIM_UNKNOWN;
}

static ElectorClaimVerdict
judge_few (const ElectorMeasurements *m, GString *verdict, GString *measured)
{
  append_score (verdict, m, "few");
  begin_tallies (measured);
  for (guint i = 0; i < m->n_items; i++)
    append_range (measured, &m->items[i], &m->items[i].few, "few");
  g_string_append (measured, _("\n"
                               "A Raft leader that survives keeps its role but commits no new write."));
  g_string_append (measured, _("\n"
                               "If nodes can crash but the network is never partitioned, and two leaders would do no "
                               "harm, the bully algorithm is the better choice."));
  return m->items[BULLY].few.min > 0 && m->items[RAFT].few.min == 0 ? ELECTOR_CLAIM_TRUE : ELECTOR_CLAIM_FALSE;
}

static ElectorClaimVerdict
judge_cheapest (const ElectorMeasurements *m, GString *verdict, GString *measured)
{
  guint n_nodes = elector_showdown_claims_find ("cheapest")->n_nodes;
  guint bully = count_messages (m, BULLY, ELECTOR_STARTER_HIGHEST, n_nodes);
  guint raft = count_messages (m, RAFT, ELECTOR_STARTER_LOWEST, n_nodes);

  append_score (verdict, m, "cheapest");
  g_string_append_c (verdict, ' ');
  g_string_append_printf (verdict, _("That is with %u nodes."), n_nodes);
  g_string_append_printf (measured, _("That is when the highest remaining node notices first: it asks one dead node "
                                      "and tells the others. With 50 nodes: %u and %u."),
                          count_messages (m, BULLY, ELECTOR_STARTER_HIGHEST, 50),
                          count_messages (m, RAFT, ELECTOR_STARTER_LOWEST, 50));
  return bully < raft ? ELECTOR_CLAIM_TRUE : ELECTOR_CLAIM_FALSE;
}

/* --- The claims --- */

static const char for_bully[] = N_("For bully"), against_bully[] = N_("Against bully");
static const char for_raft[] = N_("For Raft"), against_raft[] = N_("Against Raft"), also[] = N_("Other claims");

static const ElectorClaimSystem raft_systems[] = {
  { "etcd", "etcd", N_("Stores the state of Kubernetes"), N_("Raft") },
  { "kafka", "Kafka", N_("Elects its active controller"), N_("A variant of Raft") },
  { "mongodb", "MongoDB", N_("Elects a replica set’s primary"), N_("A variant of Raft") },
  { NULL },
};

/* The cards of a claim that shows no run are read from a cluster that has a leader. */
#define WITHOUT_RUN .n_nodes = 5, .seed = 1, .start = 3 * ELECTOR_SEC, .until = 3 * ELECTOR_SEC

static const ElectorShowdownClaim claims[] = {
  { .id = "simple", .group = for_bully, .text = N_("Simple to implement"), .judge = judge_simple,
    .name = NC_("claim", "Simple"), .subject = BULLY, .partly = N_("Simpler than Raft."),
    .question = N_("How much code does bully need?"), .inspect = inspect_lines,
    .score = { N_("Bully takes {bully} line of Python, Raft {raft}."),
               N_("Bully takes {bully} lines of Python, Raft {raft}.") },
    .unit = { N_("line of Python"), N_("lines of Python") },
    .reason = N_("Bully only compares ids. Raft also counts votes, keeps terms and replicates a log."),
    .ending = ELECTOR_ENDING_CODE, WITHOUT_RUN },
  { .id = "predictable", .group = for_bully, .text = N_("The highest node always wins"), .judge = judge_predictable,
    .name = NC_("claim", "Predictable"), .subject = BULLY,
    .question = N_("Who wins the first election?"), .quantity = "winner",
    .inspect = inspect_wins, .more_is_better = TRUE, .score = { predictable_answer, predictable_answer },
    .unit = { N_("won by node 5"), N_("won by node 5") },
    .reason = N_("With bully, the highest node wins. With Raft, the first node to get a majority of the votes wins."),
    .ending = ELECTOR_ENDING_WINS, .n_nodes = 5, .seed = 3, .until = 3 * ELECTOR_SEC },
  { .id = "traffic", .group = against_bully, .text = N_("Needs many messages"), .judge = judge_traffic,
    .name = NC_("claim", "Many messages"), .subject = BULLY, .is_drawback = TRUE,
    .partly = N_("It depends on who starts."),
    .has_chart = TRUE, .question = N_("How many messages does an election take?"), .quantity = "messages",
    .score = { N_("Bully has sent {bully} message, Raft {raft}."),
               N_("Bully has sent {bully} messages, Raft {raft}.") },
    .unit = { N_("message in one election"), N_("messages in one election") },
    .reason = N_("With bully, each node that is asked asks all higher ones in turn. With Raft, one node asks all "
                 "others once."),
    .start = 2500 * ELECTOR_MSEC, .ending = ELECTOR_ENDING_MESSAGES,
    .since = 3100 * ELECTOR_MSEC, .n_nodes = 10, .seed = 13, .until = 6 * ELECTOR_SEC,
    .faults = { "3s crash 10", "3.1s campaign 1" } },
  { .id = "ping-pong", .group = against_bully, .text = N_("Ping-pong when node 5 keeps crashing"),
    .name = NC_("claim", "Ping-pong"), .subject = BULLY, .is_drawback = TRUE,
    .judge = judge_ping_pong, .question = N_("How often does the leader change?"), .quantity = "leaders-elected",
    .score = { N_("Bully has had {bully} new leader, Raft {raft}."),
               N_("Bully has had {bully} new leaders, Raft {raft}.") },
    .unit = { N_("new leader"), N_("new leaders") },
    .reason = N_("With bully, node 5 takes over each time it recovers. With Raft, it follows the new leader."),
    .start = 2500 * ELECTOR_MSEC, .ending = ELECTOR_ENDING_TAKEOVER,
    .since = 3 * ELECTOR_SEC, .n_nodes = 5, .seed = 1, .until = 13 * ELECTOR_SEC,
    .faults = { "3s crash 5", "5s recover 5", "6.5s crash 5", "8.5s recover 5", "10s crash 5", "12s recover 5" } },
  { .id = "robust", .group = for_raft, .text = N_("Robust and safe"), .judge = judge_robust,
    .name = NC_("claim", "Robust"), .subject = RAFT,
    .partly = N_("Safe, but heavy loss can depose its leader."),
    .question = N_("Who keeps the data through message loss, a pause and a crash?"), .quantity = "writes-lost",
    .score = { N_("Bully has lost {bully} write, Raft {raft}."), N_("Bully has lost {bully} writes, Raft {raft}.") },
    .unit = { N_("write lost"), N_("writes lost") },
    .reason = N_("With bully, a leader that resumes overwrites its successor’s writes. With Raft, a majority stores "
                 "each write first."),
    .start = 2 * ELECTOR_SEC, .ending = ELECTOR_ENDING_WRITES, .evidence_since = 4 * ELECTOR_SEC,
    .since = 2 * ELECTOR_SEC, .n_nodes = 5, .seed = 1, .until = 10 * ELECTOR_SEC,
    .faults = { "2s writes 300ms", "3s loss 20%", "4s pause 5", "6.5s resume 5", "8s crash 5", "9s writes off" } },
  { .id = "partitions", .group = for_raft, .text = N_("Tolerates a partition"), .judge = judge_partitions,
    .name = NC_("claim", "Survives partitions"), .subject = RAFT,
    .question = N_("Which algorithm loses writes in a partition?"), .quantity = "writes-lost",
    .score = { N_("Bully has lost {bully} write, Raft {raft}."), N_("Bully has lost {bully} writes, Raft {raft}.") },
    .unit = { N_("write lost"), N_("writes lost") },
    .reason = N_("With bully, both sides overwrite each other in the shared resource. With Raft, only the "
                 "majority commits."),
    .start = 2 * ELECTOR_SEC, .ending = ELECTOR_ENDING_WRITES, .evidence_since = 4 * ELECTOR_SEC,
    .n_nodes = 5, .seed = 1, .until = 8 * ELECTOR_SEC,
    .faults = { "2s writes 200ms", "4s partition 1,5|2,3,4", "7.5s writes off" } },
  { .id = "standard", .group = for_raft, .text = N_("The industry standard"), .judge = judge_standard,
    .name = NC_("claim", "Widely used"), .subject = RAFT,
    .question = N_("Which systems elect like Raft?"), .score = { standard_answer, standard_answer },
    .reason = N_("They store data that must not be lost, so only a leader with a majority may commit."),
    .ending = ELECTOR_ENDING_SYSTEMS, .systems = raft_systems, WITHOUT_RUN },
  { .id = "complex", .group = against_raft, .text = N_("More complex"), .judge = judge_complex,
    .name = NC_("claim", "Complex"), .subject = RAFT, .is_drawback = TRUE,
    .question = N_("What must a node persist across a crash?"), .inspect = inspect_disk,
    .score = { complex_answer, complex_answer },
    .unit = { N_("variable on disk"), N_("variables on disk") },
    .reason = N_("A Raft node that forgot them in a crash could vote twice, or lose a committed write."),
    .ending = ELECTOR_ENDING_DISK, WITHOUT_RUN, .faults = { "1s writes 300ms", "2s writes off" } },
  { .id = "few", .group = also, .text = N_("Bully needs no majority"), .judge = judge_few,
    .question = N_("Who has a leader when three of five nodes crash?"), .quantity = "leaders",
    .score = { N_("Bully has {bully} leader, Raft has {raft}."), N_("Bully has {bully} leaders, Raft has {raft}.") },
    .unit = { N_("leader"), N_("leaders") }, .more_is_better = TRUE,
    .reason = N_("With Raft, three of the five nodes must vote for a leader. With bully, the highest remaining node "
                 "leads."),
    .start = 2500 * ELECTOR_MSEC, .ending = ELECTOR_ENDING_VOTES,
    .since = 3 * ELECTOR_SEC, .n_nodes = 5, .seed = 1, .until = 7 * ELECTOR_SEC,
    .faults = { "3s crash 5", "3s crash 4", "3s crash 3" } },
  { .id = "cheapest", .group = also, .text = N_("Bully has the cheapest best case"), .judge = judge_cheapest,
    .question = N_("How cheap can an election be?"), .quantity = "messages",
    .score = { N_("Bully has sent {bully} message, Raft {raft}."),
               N_("Bully has sent {bully} messages, Raft {raft}.") },
    .unit = { N_("message in one election"), N_("messages in one election") },
    .reason = N_("With bully, node 4 asks only node 5 and then announces itself. With Raft, it must ask all nodes "
                 "first."),
    .start = 2500 * ELECTOR_MSEC, .ending = ELECTOR_ENDING_MESSAGES,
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

const ElectorShowdownClaim *
elector_showdown_claims_get_loss (void)
{
  return &loss;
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

static ElectorScenario *
write_script (const ElectorShowdownClaim *self, guint64 seed)
{
  ElectorScenarioParts parts;
  ElectorConfig defaults;
  ElectorEqualTimers timers;

  elector_config_init (&defaults, elector_registry_get_protocol (self->short_timers ? BULLY : RAFT), self->n_nodes);
  timers = elector_equal_timers_read (&defaults);
  elector_scenario_parts_init (&parts, elector_registry_get_protocol (BULLY), self->n_nodes);
  elector_equal_timers_apply (&timers, &parts.config);
  parts.title = g_strdup (self->text);
  parts.seed = seed;
  parts.until = self->until;
  for (guint i = 0; i < G_N_ELEMENTS (self->faults) && self->faults[i] != NULL; i++)
    if (!elector_scenario_parts_add_fault (&parts, self->faults[i], NULL))
      g_assert_not_reached ();
  return elector_scenario_new (&parts);
}

/* The run that shows the claim. */
ElectorScenario *
elector_showdown_claim_write_script (const ElectorShowdownClaim *self)
{
  return write_script (self, self->seed);
}

/* What counts is what one election costs, and not all messages there are. */
static gboolean
counts_election (const ElectorShowdownClaim *self)
{
  const ElectorQuantity *quantity = self->quantity != NULL ? elector_quantity_find (self->quantity) : NULL;

  return quantity != NULL && (quantity->flags & ELECTOR_QUANTITY_BY_TYPE) != 0;
}

static gboolean
counts_winner (const ElectorShowdownClaim *self)
{
  return g_strcmp0 (self->quantity, "winner") == 0;
}

/* Whether all nodes have come to agree on a leader since the claim began to count. */
static gboolean
is_election_over (const ElectorShowdownClaim *self, const ElectorState *state)
{
  const ElectorFinding *agreement = &state->judge.findings[ELECTOR_PROPERTY_AGREEMENT];

  return agreement->verdict == ELECTOR_VERDICT_HOLDS && agreement->since > self->since;
}

/* When they did, or ELECTOR_NEVER. */
ElectorTime
elector_showdown_claim_get_election_end (const ElectorShowdownClaim *self, const ElectorState *state)
{
  return is_election_over (self, state) ? state->judge.findings[ELECTOR_PROPERTY_AGREEMENT].since : ELECTOR_NEVER;
}

/* Whether the score in a state can be the better one. A cluster that has stopped working costs and loses nothing. */
gboolean
elector_showdown_claim_is_comparable (const ElectorShowdownClaim *self, const ElectorState *state)
{
  return self->inspect != NULL || (counts_election (self) ? is_election_over (self, state) : state->n_leaders > 0);
}

/* The translated words that follow elector_showdown_claim_format_count(), for the count in a state. */
const char *
elector_showdown_claim_get_count_name (const ElectorShowdownClaim *self, gint64 count, const ElectorState *state)
{
  if (counts_election (self) && !is_election_over (self, state))
    /* Translators: follows a number of messages */
    return _("sent, election unfinished");
  return _(self->unit[count != 1]);
}

/* The number on a stage. Free with g_free(). */
char *
elector_showdown_claim_format_count (const ElectorShowdownClaim *self, gint64 count)
{
  if (!counts_winner (self))
    return g_strdup_printf ("%" PRIi64, count);
  return g_strdup_printf (_("%u of %u"), (guint) count, ELECTOR_MEASURE_N_RUNS);
}

/* Makes state, which is zeroed and has to be cleared, that just before a time. */
static void
seek_before (ElectorTrace *trace, ElectorTime time, ElectorState *state)
{
  guint position = G_MAXUINT;

  elector_trace_seek (trace, state, &position, elector_trace_find_time (trace, time - 1), time - 1);
}

/* What has been counted from a time up to a state of the run. */
static void
count_since (ElectorTrace *trace, ElectorTime time, const ElectorState *state, ElectorCounts *counts)
{
  ElectorState old = { 0 };
  ElectorCounts before;

  elector_counts_read (counts, state);
  if (time <= 0)
    return;
  seek_before (trace, time, &old);
  elector_counts_read (&before, &old);
  elector_counts_read_since (counts, state, &before);
  elector_state_clear (&old);
}

static gint64
count_deposed (ElectorTrace *trace, ElectorTime time, const ElectorState *state)
{
  ElectorState old = { 0 };
  gint64 count = state->judge.stability.n_deposed;

  if (time <= 0)
    return count;
  seek_before (trace, time, &old);
  count -= old.judge.stability.n_deposed;
  elector_state_clear (&old);
  return count;
}

/* How much of what counts there has been up to a state of the run. Once all nodes agree, an election is over, and
 * heartbeats count no more, as in experiments. Returns -1 if the number is unknown. */
gint64
elector_showdown_claim_count (const ElectorShowdownClaim *self, ElectorTrace *trace, const ElectorState *state)
{
  const ElectorQuantity *quantity = elector_quantity_find (self->quantity);
  const ElectorFinding *agreement = &state->judge.findings[ELECTOR_PROPERTY_AGREEMENT];
  ElectorCounts counts, later;
  gint64 count = 0;
  gint64 count_later = 0;

  if (strcmp (self->quantity, ELECTOR_CLAIM_DEPOSED) == 0)
    return count_deposed (trace, MIN (self->since, state->time), state);
  count_since (trace, MIN (self->since, state->time), state, &counts);
  if (!elector_counts_get (&counts, quantity, ELECTOR_ALL_PARTS, &count, NULL))
    return -1;
  if (!counts_election (self) || !is_election_over (self, state))
    return count;
  count_since (trace, agreement->since + 1, state, &later);
  if (!elector_counts_get (&later, quantity, ELECTOR_ALL_PARTS, &count_later, NULL))
    return -1;
  return count - count_later + later.election_messages;
}

/* Plays the claim's script with a seed to its end, as the stage does, and returns the score. counts, which may be NULL,
 * gets all that was counted since the claim began to count. */
gint64
elector_showdown_claim_play (const ElectorShowdownClaim *self, const ElectorProtocol *protocol, guint64 seed,
                             ElectorCounts *counts)
{
  g_autoptr (ElectorScenario) script = write_script (self, seed);
  g_autoptr (ElectorScenario) scenario = elector_scenario_new_with_equal_timers (script, protocol);
  g_autoptr (ElectorRun) run = elector_run_new (scenario);
  ElectorTrace *trace = elector_run_get_trace (run);

  elector_run_advance (run, self->until);
  if (counts != NULL)
    count_since (trace, self->since, elector_trace_get_end (trace), counts);
  return elector_showdown_claim_count (self, trace, elector_trace_get_end (trace));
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
