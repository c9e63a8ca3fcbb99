/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "checker/verdicts.h"

#include "base/text-template.h"
#include "checker/elector-searches.h"
#include "core/given-text.h"
#include "core/given.h"
#include "core/node-ids.h"
#include "protocols/registry.h"
#include "script/script.h"

#include <glib/gi18n-lib.h>
#include <inttypes.h>

#define RESOURCE "/org/elector/Elector/searches.verdicts"
#define MEMORY (256 << 20)
#define MAX_NODES_FOR_LOGS 5
#define BIT(property) (1u << ELECTOR_PROPERTY_##property)

/* --- Questions --- */

/* Translators: %s is the name of an algorithm. */
static const ElectorQuestion questions[] = {
  { ELECTOR_PROPERTY_SINGLE_LEADER, FALSE, N_("Two nodes lead at once"), N_("With %s, can two nodes lead at once?") },
  { ELECTOR_PROPERTY_SINGLE_LEADER, TRUE, N_("Two nodes still lead after all messages have arrived"),
    N_("With %s, can two nodes lead after all messages have arrived?") },
  { ELECTOR_PROPERTY_TERM_LEADER, FALSE, N_("Two nodes lead in the same term"),
    N_("With %s, can two nodes win the same election and lead in the same term?") },
  { ELECTOR_PROPERTY_TERM_VOTE, FALSE, N_("A node votes twice in a term"),
    N_("With %s, can a node vote twice in one term?") },
  { ELECTOR_PROPERTY_WRITES, FALSE, N_("An accepted write is lost"), N_("With %s, can an accepted write be lost?") },
  { ELECTOR_PROPERTY_AGREEMENT, FALSE, N_("The nodes disagree about the leader forever"),
    N_("With %s, can nodes disagree about the leader forever?") },
  { ELECTOR_PROPERTY_AVAILABILITY, FALSE, N_("No node ever leads again"),
    N_("With %s, can the cluster stay without a leader forever?") },
  { ELECTOR_PROPERTY_STABILITY, FALSE, N_("A healthy leader is deposed"),
    N_("With %s, can a healthy leader be deposed?") },
  { ELECTOR_PROPERTY_COMMIT_MAJORITY, FALSE, N_("An entry is committed without a majority"),
    N_("With %s, can a node commit an entry that no majority stores?") },
  { ELECTOR_PROPERTY_LEADER_COMPLETENESS, FALSE, N_("A leader lacks a committed entry"),
    N_("With %s, can a leader lack an entry that was committed in an earlier term?") },
  { ELECTOR_PROPERTY_LOG_MATCHING, FALSE, N_("Two logs do not match"),
    N_("With %s, can two logs share an entry but differ before it?") },
};

/* All of them. Static. */
const ElectorQuestion *
elector_questions_get (guint *n_questions)
{
  *n_questions = G_N_ELEMENTS (questions);
  return questions;
}

/* Whether the algorithm knows what the question is about. */
gboolean
elector_question_fits (const ElectorQuestion *self, const ElectorProtocol *protocol)
{
  ElectorSearch search;

  elector_question_init_search (self, protocol, ELECTOR_RULE_NONE, &search);
  return elector_search_check (&search, NULL)
         && (!self->at_rest || !elector_search_promises (&search, self->property));
}

/* Whether the search answers this question, and no other besides. */
gboolean
elector_question_is_of (const ElectorQuestion *self, const ElectorSearch *search)
{
  return search->properties == 1u << self->property && !search->at_rest == !self->at_rest;
}

/* Translated. */
char *
elector_question_format (const ElectorQuestion *self, const ElectorProtocol *protocol)
{
  return g_strdup_printf (elector_translate_format ("%s", self->question), _(protocol->name));
}

/* Whether there will be a leader, and whether it stays, only lockstep tells. The other questions are asked for the
 * network that the algorithm is made for. */
static ElectorAssumption
get_assumption (const ElectorQuestion *self, const ElectorProtocol *protocol)
{
  if (self->property == ELECTOR_PROPERTY_AVAILABILITY || self->property == ELECTOR_PROPERTY_AGREEMENT
      || self->property == ELECTOR_PROPERTY_STABILITY)
    return ELECTOR_ASSUMPTION_LOCKSTEP;
  return elector_protocol_knows (protocol, ELECTOR_PROPERTY_TERM_LEADER) ? ELECTOR_ASSUMPTION_ASYNCHRONOUS
                                                                         : ELECTOR_ASSUMPTION_SYNCHRONOUS;
}

/* The searches that do not finish with the usual bounds and memory. 0 keeps the usual number of terms, messages or
 * writes. */
static const struct
{
  const char *protocol;
  const char *rule; /* NULL: none */
  guint32 properties;
  guint max_crashes;
  guint max_term;
  guint max_pending;
  guint mebibytes;
  guint max_timeouts;
  guint max_writes;
} limits[] = {
  { "raft", "pre-vote", BIT (STABILITY), 1, 0, 0, 1024 },
  { "raft", "pre-vote", BIT (WRITES) | BIT (AGREEMENT) | BIT (AVAILABILITY), 0, 0, 0, 256 },
  { "raft", "pre-vote", ELECTOR_LOG_PROPERTIES, 0, 2, 0, 256 },
  { "raft", "log-repair", BIT (WRITES), 1, 0, 0, 256, .max_writes = 1 },
  { "raft", "commits-old-terms", BIT (WRITES), 1, 0, 0, 256, .max_writes = 1 },
  { "raft", "priorities", BIT (AGREEMENT) | BIT (AVAILABILITY), 0, 0, 0, 256 },
  { "kraft", NULL, BIT (WRITES), 0, 0, 3, 512, .max_timeouts = 3 },
  { "kraft", NULL, ELECTOR_LOG_PROPERTIES, 0, 2, 3, 256, .max_timeouts = 3 },
  { "kraft", NULL, BIT (AGREEMENT) | BIT (AVAILABILITY), 0, 0, 0, 1024 },
};

/* Figure 8 of the Raft paper takes four terms, which are too many with log repair. So these searches begin after the
 * first two, in which nodes 1 and 3 have each appended an entry that no other node has. */
#define FIGURE_8_LOGS "1 | - | 2"

static void
skip_two_terms (ElectorSearch *search)
{
  if ((search->properties & ~ELECTOR_LOG_PROPERTIES) != 0 || !elector_search_repairs_logs (search)
      || search->start != NULL || search->config.given != NULL
      || !elector_config_parse_given (&search->config, ELECTOR_GIVEN_LOGS, FIGURE_8_LOGS, NULL))
    return;
  search->first_term = search->config.given->term;
  search->max_term = search->first_term + 2;
  search->max_writes = 0;
}

/* Gives a search the bounds and the memory with which it finishes, if it is known to need others than the usual. */
void
elector_question_limit (ElectorSearch *search)
{
  const ElectorProtocol *protocol = search->config.protocol;

  skip_two_terms (search);
  elector_search_bound_timeouts (search);
  for (guint i = 0; i < G_N_ELEMENTS (limits); i++)
    {
      int rule = limits[i].rule != NULL ? elector_protocol_find_rule (protocol, limits[i].rule) : ELECTOR_RULE_NONE;

      if (!g_str_equal (protocol->id, limits[i].protocol) || (search->properties & limits[i].properties) == 0
          || search->config.rules != (rule != ELECTOR_RULE_NONE ? 1u << rule : 0))
        continue;
      search->max_crashes = MIN (search->max_crashes, limits[i].max_crashes);
      if (limits[i].max_term > 0)
        search->max_term = limits[i].max_term;
      if (limits[i].max_pending > 0)
        {
          search->max_pending = limits[i].max_pending;
          search->bounded = TRUE;
        }
      if (limits[i].max_writes > 0)
        search->max_writes = limits[i].max_writes;
      search->max_timeouts = limits[i].max_timeouts;
      search->max_memory = (guint64) limits[i].mebibytes << 20;
    }
}

/* One node may crash and recover, and a client is added if writes matter. Questions about split brain include a
 * partition. With terms, what deposes a leader is a node that does not hear it: instead of the crash, a link is cut and
 * may heal. rule: the switch that is on. */
void
elector_question_init_search (const ElectorQuestion *self, const ElectorProtocol *protocol, int rule,
                              ElectorSearch *search)
{
  ElectorConfig config;

  elector_config_init (&config, protocol, ELECTOR_QUESTION_NODES);
  if (rule != ELECTOR_RULE_NONE)
    config.rules = 1u << rule;
  elector_search_init (search, &config);
  elector_search_set_properties (search, 1u << self->property);
  search->at_rest = self->at_rest;
  search->unbounded = TRUE;
  if (self->property == ELECTOR_PROPERTY_STABILITY)
    {
      search->max_cuts = elector_search_has_terms (search);
      search->max_crashes = !search->max_cuts;
      search->heal = search->max_cuts > 0;
    }
  search->max_memory = MEMORY;
  elector_question_assume (search, get_assumption (self, protocol));
  elector_question_limit (search);
}

/* Whether the log properties add little to a search from a run. The algorithms and options that need smaller bounds for
 * them have too many states. */
static gboolean
can_afford_logs (const ElectorSearch *search)
{
  const ElectorConfig *config = &search->config;

  for (guint i = 0; i < G_N_ELEMENTS (limits); i++)
    {
      if (!g_str_equal (config->protocol->id, limits[i].protocol)
          || (limits[i].properties & ELECTOR_LOG_PROPERTIES) == 0)
        continue;
      if (limits[i].rule == NULL
          || (elector_config_has_rule (config, (guint) elector_protocol_find_rule (config->protocol, limits[i].rule))
              && config->n_nodes > ELECTOR_QUESTION_NODES))
        return FALSE;
    }
  return config->n_nodes <= MAX_NODES_FOR_LOGS;
}

/* "Can it go wrong from here?" The log properties get no more terms than the others: one is enough for a leader that
 * lacks what the run has committed. start is borrowed. */
void
elector_question_init_search_from (ElectorSearch *search, ElectorScenario *start)
{
  elector_search_init_from (search, start);
  if (search->first_logs_unknown || !can_afford_logs (search))
    return;
  for (guint i = 0; i < ELECTOR_N_PROPERTIES; i++)
    if ((ELECTOR_LOG_PROPERTIES >> i & 1) != 0 && elector_search_promises (search, (ElectorProperty) i))
      search->properties |= 1u << i;
}

/* Whether a search is about split brain, and needs a partition as a step. An asynchronous network can delay or lose any
 * message, which has the same effect, except that no message may then be in flight for a verdict at rest. */
static gboolean
needs_partition (const ElectorSearch *search)
{
  if ((search->properties & ~(BIT (SINGLE_LEADER) | BIT (WRITES))) != 0 || search->first_cut != 0)
    return FALSE;
  return search->assumption != ELECTOR_ASSUMPTION_ASYNCHRONOUS || search->at_rest;
}

/* In lockstep, agreement and availability are violated only if they cannot return. */
void
elector_question_assume (ElectorSearch *search, ElectorAssumption assumption)
{
  elector_search_set_assumption (search, assumption);
  search->partition = search->max_cuts == 0 && needs_partition (search);
  search->eventually = assumption == ELECTOR_ASSUMPTION_LOCKSTEP;
  if (elector_search_follows_writes (search) && assumption == ELECTOR_ASSUMPTION_ASYNCHRONOUS)
    search->max_pending--; /* writes multiply the states */
}

/* --- Verdicts --- */

/* Returns a text for the search. Searches with the same text come to the same verdict. */
char *
elector_verdicts_make_key (const ElectorSearch *self)
{
  const ElectorProtocol *protocol = self->config.protocol;
  GString *key = g_string_new (protocol->id);
  guint pending = elector_search_counts_messages (self) ? self->max_pending : 0;
  guint revision = elector_registry_get_revision (protocol);

  if (revision > 0)
    g_string_append_printf (key, "@%u", revision);
  for (guint i = 0; i < protocol->n_rules; i++)
    if (elector_config_has_rule (&self->config, i) && !protocol->rules[i].is_for_reads)
      g_string_append_printf (key, "+%s", protocol->rules[i].id);
  g_string_append_printf (key, " %s", elector_assumptions[self->assumption].id);
  for (guint i = 0; i < ELECTOR_N_PROPERTIES; i++)
    if ((self->properties >> i & 1) != 0)
      g_string_append_printf (key, " %s", elector_property_to_id ((ElectorProperty) i));
  g_string_append_printf (key, " nodes=%u terms=%u timeouts=%u pending=%u crashes=%u losses=%u duplicates=%u writes=%u",
                          self->config.n_nodes, self->max_term, self->max_timeouts, pending,
                          self->max_crashes, self->max_losses, self->max_duplicates, self->max_writes);
  g_string_append_printf (key, " cuts=%u fencing=%d recover=%d rest=%d eventually=%d exact=%d bounded=%d symmetry=%d",
                          self->max_cuts, self->fencing != FALSE, self->can_recover != FALSE, self->at_rest != FALSE,
                          self->eventually != FALSE, self->exact != FALSE, self->bounded != FALSE,
                          self->symmetry != FALSE);
  if (elector_config_has_ids (&self->config))
    {
      g_autofree char *ids = elector_config_format_ids (&self->config);

      g_string_append_printf (key, " ids=%s", ids);
    }
  for (guint part = 0; part < ELECTOR_N_GIVEN_PARTS; part++)
    {
      g_autofree char *given = elector_config_format_given (&self->config, (ElectorGivenPart) part);

      if (given != NULL)
        g_string_append_printf (key, " %s=%s", elector_given_part_to_id ((ElectorGivenPart) part), given);
    }
  g_string_append_printf (key, " reductions=%u memory=%" PRIu64, self->reductions, self->max_memory);
  if (self->partition)
    g_string_append (key, " partition");
  if (self->heal)
    g_string_append (key, " heal");
  if (self->merges_ticks)
    g_string_append (key, " merge-ticks");
  if (self->start != NULL)
    {
      g_autofree char *run = elector_scenario_to_data (self->start);
      g_autofree char *sum = g_compute_checksum_for_string (G_CHECKSUM_SHA256, run, -1);

      g_string_append_printf (key, " start=%s", sum);
    }
  return g_string_free (key, FALSE);
}

/* A group for each search. Of the main thread. */
static GKeyFile *
get_store (void)
{
  static GKeyFile *store;
  g_autoptr (GBytes) data = NULL;

  if (store != NULL)
    return store;
  store = g_key_file_new ();
  data = g_resource_lookup_data (elector_searches_get_resource (), RESOURCE, G_RESOURCE_LOOKUP_FLAGS_NONE, NULL);
  g_key_file_load_from_bytes (store, data, G_KEY_FILE_NONE, NULL);
  return store;
}

/* Whether an outcome means "no, within the bounds". Where a path to a leader is sought, a bound may hide a dead end. */
static gboolean
means_no (const ElectorSearch *search, ElectorOutcome outcome)
{
  return outcome == ELECTOR_OUTCOME_HOLDS
         || (outcome == ELECTOR_OUTCOME_NO_ROOM && !elector_search_looks_ahead (search));
}

/* Returns FALSE if it is not known. */
gboolean
elector_verdicts_look_up (const ElectorSearch *search, ElectorSearchVerdict *verdict)
{
  g_autofree char *key = elector_verdicts_make_key (search);
  GKeyFile *store = get_store ();

  *verdict = (ElectorSearchVerdict) {
    .outcome = (ElectorOutcome) g_key_file_get_integer (store, key, "outcome", NULL),
    .n_states = g_key_file_get_uint64 (store, key, "states", NULL),
    .n_moves = (guint) g_key_file_get_integer (store, key, "steps", NULL),
    .how = (ElectorBreak) g_key_file_get_integer (store, key, "break", NULL),
    .broken = (ElectorProperty) g_key_file_get_integer (store, key, "property", NULL),
    .depth = (guint) g_key_file_get_integer (store, key, "depth", NULL),
    .vacant = g_key_file_get_boolean (store, key, "vacant", NULL),
    .lacks_commit = g_key_file_get_boolean (store, key, "lacks-commit", NULL),
    .misreads_log = g_key_file_get_boolean (store, key, "misreads-log", NULL),
  };
  verdict->is_no = means_no (search, verdict->outcome);
  return verdict->outcome != ELECTOR_OUTCOME_NONE;
}

/* Returns the search as it was made when its verdict was stored. */
ElectorSearch
elector_verdicts_get_search (const ElectorSearch *asked)
{
  g_autofree char *key = elector_verdicts_make_key (asked);
  ElectorSearch search = *asked;

  if (g_key_file_has_key (get_store (), key, "falls-back", NULL))
    elector_search_fall_back (&search);
  return search;
}

/* Returns the run that a search has found, or NULL. */
ElectorScenario *
elector_verdicts_load_run (const ElectorSearch *search, const char *title)
{
  g_autofree char *key = elector_verdicts_make_key (search), *text = g_key_file_get_string (get_store (), key, "run", NULL);
  g_autoptr (ElectorScenario) run = text != NULL ? elector_scenario_new_from_data (text, -1, key, NULL) : NULL;
  ElectorSearch made = elector_verdicts_get_search (search);
  ElectorScenarioParts parts;

  if (run == NULL)
    return NULL;
  elector_scenario_parts_copy (&parts, run);
  g_free (parts.title);
  g_free (parts.description);
  parts.title = g_strdup (title);
  parts.description = elector_search_format_bounds (&made);
  return elector_scenario_new (&parts);
}

/* Reads what a search came to. If it has ended, also writes that to store; NULL: to what is remembered. */
void
elector_verdicts_write (ElectorExplorer *explorer, GKeyFile *store, ElectorSearchVerdict *verdict)
{
  g_autofree char *key = elector_verdicts_make_key (elector_explorer_get_search (explorer)), *text = NULL;
  g_autoptr (ElectorScenario) run = elector_explorer_make_scenario (explorer);
  const ElectorSearchFinding *finding = elector_explorer_get_finding (explorer);
  ElectorSearchProgress progress;

  if (store == NULL)
    store = get_store ();
  elector_explorer_get_progress (explorer, &progress);
  *verdict = (ElectorSearchVerdict) { progress.outcome, progress.n_states, finding->first_move, finding->how,
                                      finding->broken, progress.depth };
  verdict->is_no = means_no (elector_explorer_get_search (explorer), progress.outcome);
  verdict->vacant = verdict->is_no && elector_search_is_vacuous (elector_explorer_get_search (explorer), finding);
  verdict->lacks_commit = verdict->vacant && finding->elected;
  verdict->misreads_log = finding->misreads_log;
  if (verdict->outcome == ELECTOR_OUTCOME_NONE || verdict->outcome == ELECTOR_OUTCOME_CANCELLED
      || verdict->outcome == ELECTOR_OUTCOME_FAILED)
    return;
  g_key_file_set_integer (store, key, "outcome", (int) verdict->outcome);
  g_key_file_set_uint64 (store, key, "states", verdict->n_states);
  g_key_file_set_integer (store, key, "depth", (int) verdict->depth);
  if (elector_explorer_get_search (explorer)->falls_back)
    g_key_file_set_boolean (store, key, "falls-back", TRUE);
  if (verdict->vacant)
    g_key_file_set_boolean (store, key, "vacant", TRUE);
  if (verdict->lacks_commit)
    g_key_file_set_boolean (store, key, "lacks-commit", TRUE);
  if (verdict->misreads_log)
    g_key_file_set_boolean (store, key, "misreads-log", TRUE);
  if (run == NULL)
    return;
  text = elector_scenario_to_data (run);
  g_key_file_set_integer (store, key, "steps", (int) verdict->n_moves);
  g_key_file_set_integer (store, key, "break", (int) verdict->how);
  g_key_file_set_integer (store, key, "property", (int) verdict->broken);
  g_key_file_set_string (store, key, "run", text);
}

/* Whether it can happen by one of them, and not by the other. That it cannot must be shown by a complete search that
 * is not vacuous. */
gboolean
elector_verdicts_differ (const ElectorSearchVerdict *one, const ElectorSearchVerdict *other)
{
  const ElectorSearchVerdict *rest = one->outcome == ELECTOR_OUTCOME_FOUND ? other : one;

  return (one->outcome == ELECTOR_OUTCOME_FOUND) != (other->outcome == ELECTOR_OUTCOME_FOUND)
         && rest->is_no && !rest->vacant;
}

/* Reads the known answer to a question with a rule switch on, and returns whether it is another one than without. */
gboolean
elector_verdicts_find_purpose (const ElectorQuestion *question, const ElectorProtocol *protocol, int rule,
                               ElectorSearch *search, ElectorSearchVerdict *verdict)
{
  ElectorSearch standard;
  ElectorSearchVerdict without;

  elector_question_init_search (question, protocol, rule, search);
  elector_question_init_search (question, protocol, ELECTOR_RULE_NONE, &standard);
  return elector_verdicts_look_up (search, verdict) && elector_verdicts_look_up (&standard, &without)
         && elector_verdicts_differ (verdict, &without);
}

/* --- Cases that any search has found --- */

/* Copies of a program have the same source. Returns NULL unless it is the user's. */
static char *
make_case_group (const ElectorProtocol *protocol, gboolean at_rest)
{
  g_autofree char *sum = NULL;

  if (protocol->source == NULL || elector_script_is_shipped (protocol->script))
    return NULL;
  sum = g_compute_checksum_for_string (G_CHECKSUM_SHA256, protocol->source, -1);
  return g_strdup_printf ("cases %s rest=%d", sum, at_rest != FALSE);
}

void
elector_verdicts_note_case (const ElectorConfig *config, guint property, gboolean at_rest)
{
  for (int rest = 0; rest <= (at_rest != FALSE) && property < ELECTOR_N_PROPERTIES; rest++)
    {
      g_autofree char *group = make_case_group (config->protocol, rest);

      if (group != NULL)
        g_key_file_set_uint64 (get_store (), group, elector_property_to_id (property), config->n_nodes);
    }
}

guint
elector_verdicts_find_case (const ElectorSearch *search)
{
  g_autofree char *group = search->start == NULL ? make_case_group (search->config.protocol, search->at_rest) : NULL;
  guint n_nodes = 0;

  for (guint i = 0; group != NULL && n_nodes == 0 && i < ELECTOR_N_PROPERTIES; i++)
    if ((search->properties >> i & 1) != 0)
      n_nodes = (guint) g_key_file_get_uint64 (get_store (), group, elector_property_to_id (i), NULL);
  return n_nodes;
}
