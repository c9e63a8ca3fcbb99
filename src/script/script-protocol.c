/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The ElectorProtocol of a script, filled in from the program's description and from the algorithm that it is based
 * on. */

#include "core/lease.h"
#include "core/needs.h"
#include "core/protocol-validate.h"
#include "protocols/registry.h"
#include "script/python-attributes.h"
#include "script/script-private.h"

#include <glib/gi18n-lib.h>
#include <string.h>

/* Worlds allocate their timers at the start, so a program that does not list its timers gets so many. */
#define UNLISTED_TIMERS 24

/* The delay of the default network. An algorithm is expected to cope with it, however short its timers are. */
#define DELAY_BOUND_MIN (70 * ELECTOR_MSEC)

#define FLAG_GRANTED 1
#define FLAG_READ 2

static const ElectorValue term_content = { "term", N_ ("term"), ELECTOR_VALUE_TERM };
static const ElectorValue read_content = { "read", N_ ("read"), ELECTOR_VALUE_NUMBER };
static const ElectorValue write_content = { "write", N_ ("write"), ELECTOR_VALUE_NUMBER };
static const ElectorValue x_value = { "value", "x", ELECTOR_VALUE_NUMBER };
static const ElectorValue votes_value = { "votes", N_ ("Votes"), ELECTOR_VALUE_NUMBER };

static const ElectorRule rules[] = {
  [ELECTOR_SCRIPT_RULE_NEIGHBORS_ONLY] = {
    .id = "neighbors-only",
    .summary = N_ ("a node knows only the ids of its two neighbors in the ring"),
    .standard = N_ ("A node knows the ids of all nodes."),
    .effect = N_ ("Adds: the model of textbook ring algorithms"),
    .title = N_ ("Neighbors only"),
    .kind = ELECTOR_RULE_KIND_FEATURE,
  },
  [ELECTOR_SCRIPT_RULE_SAME_SEED] = {
    .id = "same-seed",
    .summary = N_ ("every step of a node gets the same seed, as in the model checker"),
    .standard = N_ ("A node gets a new seed whenever it has used one."),
    .effect = N_ ("Adds: a counterexample of the model checker repeats exactly"),
    .title = N_ ("Fixed seed"),
    .kind = ELECTOR_RULE_KIND_FEATURE,
  },
  [ELECTOR_SCRIPT_RULE_TIMEOUT_RANGES] = {
    .id = "timeout-ranges",
    .summary = N_ ("Elector draws the random timeouts that the program computes, as in a search for failures"),
    .standard = N_ ("The program draws each random number itself."),
    .effect = N_ ("Adds: a failure that a search has found repeats exactly"),
    .title = N_ ("Timeouts as ranges"),
    .kind = ELECTOR_RULE_KIND_FEATURE,
  },
};

/* Returns the fields that the program reports and that count; see inference.h. */
static guint32
get_shown_fields (const ElectorScript *self)
{
  const ElectorInference *inference = &self->inference;
  guint32 hidden = 1U << ELECTOR_FIELD_VALUES;

  if (!inference->is_active)
    return self->description.shows;
  if (!inference->prescribed.term)
    hidden |= 1U << ELECTOR_FIELD_TERM;
  if (!inference->prescribed.log)
    hidden |= 1U << ELECTOR_FIELD_LOG_LENGTH | 1U << ELECTOR_FIELD_LOG_TERM | 1U << ELECTOR_FIELD_COMMIT;
  if (inference->prescribed.vote || inference->reads_disk_vote)
    return (self->description.shows & ~hidden) | (guint32) inference->voting.is_known << ELECTOR_FIELD_VOTE;
  return (self->description.shows & ~(hidden | 1U << ELECTOR_FIELD_VOTE))
         | (guint32) inference->voting.is_known << ELECTOR_FIELD_VOTE;
}

static gboolean
shows (const ElectorScript *self, ElectorField field)
{
  return (get_shown_fields (self) >> field & 1) != 0;
}

/* --- The algorithm that it is based on --- */

/* based_on is like "raft" or "raft pre-vote check-quorum". */
static gboolean
find_base (ElectorScript *self, GError **error)
{
  g_auto (GStrv) words = NULL;
  const ElectorProtocol *base = NULL;

  if (self->description.based_on == NULL || *self->description.based_on == '\0')
    return TRUE;
  words = g_strsplit_set (self->description.based_on, " ,", -1);
  base = elector_registry_find_protocol (words[0]);
  if (base == NULL || (base->script != NULL && !base->script->is_shipped))
    {
      g_set_error (error, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_PROGRAM,
                   _ ("BASED_ON is “%s”, which is not one of Elector’s algorithms"), words[0]);
      return FALSE;
    }
  elector_config_init (&self->base, base, 1);
  for (guint i = 1; words[i] != NULL; i++)
    if (elector_protocol_find_rule (base, words[i]) >= 0)
      self->base.rules |= 1U << elector_protocol_find_rule (base, words[i]);
    else if (*words[i] != '\0' && self->unknown_option == NULL)
      self->unknown_option = g_intern_string (words[i]);
  return TRUE;
}

/* --- Time --- */

/* Returns the shortest and the longest of the durations that the program states. */
static ElectorRange
find_durations (const ElectorConfig *config)
{
  const GArray *literals = config->protocol->script->description.durations;
  ElectorRange all = { ELECTOR_SEC, ELECTOR_SEC };

  for (guint i = 0; i < literals->len; i++)
    {
      all.low = MIN (all.low, g_array_index (literals, ElectorRange, i).low);
      all.high = MAX (all.high, g_array_index (literals, ElectorRange, i).high);
    }
  for (guint i = 0; i < config->protocol->n_parameters; i++)
    if (!config->protocol->parameters[i].is_number)
      {
        all.low = MIN (all.low, config->parameters[i].low);
        all.high = MAX (all.high, config->parameters[i].high);
      }
  return all;
}

/* Returns the base with the parameters that config has under the same names. */
static ElectorConfig
get_base_config (const ElectorConfig *config)
{
  ElectorConfig base = config->protocol->script->base;

  base.n_nodes = config->n_nodes;

  /* A lock that does not state its duration may use any of its times as that. */
  if (elector_protocol_is_lease (base.protocol))
    {
      ElectorRange *duration = &base.parameters[elector_protocol_find_parameter (base.protocol, "lease-duration")];

      duration->high = MAX (duration->high, config->time_unit == 0 ? find_durations (config).high : 0);
    }
  for (guint i = 0; i < base.protocol->n_parameters; i++)
    if (!elector_script_find_time (config, base.protocol->parameters[i].id, &base.parameters[i])
        && config->time_unit != 0)
      base.parameters[i] = elector_script_count_rounds (config, base.parameters[i]);
  return base;
}

static ElectorTime
get_delay_bound (const ElectorConfig *config)
{
  ElectorConfig base;

  if (config->protocol->script->base.protocol == NULL)
    return MAX (find_durations (config).low / 2, DELAY_BOUND_MIN);
  base = get_base_config (config);
  return elector_config_get_delay_bound (&base);
}

static ElectorTime
get_settle_time (const ElectorConfig *config)
{
  ElectorConfig base;

  if (config->protocol->script->base.protocol == NULL)
    return 10 * find_durations (config).high;
  if (elector_protocol_is_lease (config->protocol->script->base.protocol))
    return elector_script_get_failover_time (config);
  base = get_base_config (config);
  return elector_config_get_settle_time (&base);
}

static ElectorTime
get_leader_timeout (const ElectorConfig *config)
{
  ElectorConfig base;

  if (config->protocol->script->base.protocol == NULL)
    return 0;
  base = get_base_config (config);
  return elector_config_get_leader_timeout (&base);
}

static ElectorNeed
get_need (const ElectorConfig *config)
{
  const ElectorConfig *base = &config->protocol->script->base;
  ElectorNeed need = base->protocol != NULL ? elector_config_get_need (base) : ELECTOR_NEED_UNDECLARED;

  return need != ELECTOR_NEED_SERVER || elector_config_get_lease (config).stores != 0 ? need : ELECTOR_NEED_UNDECLARED;
}

ElectorRange
elector_script_count_rounds (const ElectorConfig *config, ElectorRange duration)
{
  return (ElectorRange) { MAX (duration.low / config->time_unit, 1), MAX (duration.high / config->time_unit, 1) };
}

/* Returns the least common multiple of n and the size of a range, or some number beyond any search. */
static guint
include_range (guint n, ElectorRange range)
{
  guint multiple = n;

  while (multiple % (range.high - range.low + 1) != 0 && multiple <= G_MAXUINT16)
    multiple += n;
  return multiple;
}

guint
elector_script_count_draws (const ElectorConfig *config)
{
  const GArray *literals = config->protocol->script->description.durations;
  guint n = 1;

  for (guint i = 0; i < config->protocol->n_parameters; i++)
    if (!config->protocol->parameters[i].is_number)
      n = include_range (n, config->parameters[i]);
  for (guint i = 0; i < literals->len && config->time_unit != 0; i++)
    n = include_range (n, elector_script_count_rounds (config, g_array_index (literals, ElectorRange, i)));
  return n;
}

guint
elector_script_count_longest_literal (const ElectorConfig *config)
{
  const GArray *literals = config->protocol->script->description.durations;
  ElectorTime longest = 0;

  for (guint i = 0; i < literals->len; i++)
    longest = MAX (longest, elector_script_count_rounds (config, g_array_index (literals, ElectorRange, i)).high);
  return (guint) MIN (longest, ELECTOR_SCRIPT_ROUNDS_MAX);
}

/* --- Messages and timers --- */

/* The names that textbooks use. Other messages are drawn with their first letter. */
static ElectorMeaning
guess_meaning (const char *name)
{
  static const struct
  {
    const char *name;
    ElectorMeaning meaning;
  } known[] = {
    { "ELECTION", ELECTOR_MEANING_QUESTION }, { "OK", ELECTOR_MEANING_YES },
    { "ANSWER", ELECTOR_MEANING_YES },        { "VICTORY", ELECTOR_MEANING_LEADS },
    { "COORDINATOR", ELECTOR_MEANING_LEADS }, { "HEARTBEAT", ELECTOR_MEANING_ALIVE },
  };
  static const char *const refusals[] = {
    "NO", "NACK", "DENY", "DENIED", "REFUSE", "REFUSED", "REJECT", "REJECTED", NULL,
  };
  g_autofree char *capitals = g_strdelimit (g_ascii_strup (name, -1), "_", '-');
  const char *last_word = strrchr (capitals, '-');

  if (g_strv_contains (refusals, last_word != NULL ? last_word + 1 : capitals))
    return ELECTOR_MEANING_NO;
  for (gsize i = 0; i < G_N_ELEMENTS (known); i++)
    if (g_ascii_strcasecmp (name, known[i].name) == 0)
      return known[i].meaning;
  return ELECTOR_MEANING_OTHER;
}

/* A name may mean something else in a program with messages of its own: there, VOTE is often the reply. */
static gboolean
has_messages_of_base (const ElectorScript *self)
{
  guint n_shared = 0;
  guint n_own = 0;

  for (guint type = 0; type < self->protocol.messages.length; type++)
    if (elector_words_find (&self->base.protocol->messages, self->messages[type]) < 0)
      n_own++;
    else if (!elector_protocol_is_client_message (&self->protocol, type))
      n_shared++;
  return n_shared >= n_own;
}

/* twin is the base's message of the same name, or -1. */
static gboolean
is_routine (const ElectorScript *self, guint type, int twin)
{
  const GPtrArray *listed = self->description.routine_messages;
  const ElectorWords routine = { (const char *const *) listed->pdata, listed->len };
  gboolean is_heartbeat = g_ascii_strcasecmp (self->messages[type], "HEARTBEAT") == 0;

  if (self->inference.is_active)
    return self->inference.prescribed.heartbeat ? is_heartbeat : (self->inference.routine_types >> type & 1) != 0;
  return is_heartbeat || elector_words_find (&routine, self->messages[type]) >= 0
         || (twin >= 0 && (self->base.protocol->quiet_messages >> twin & 1) != 0);
}

static void
describe_message (ElectorScript *self, guint type)
{
  const ElectorProtocol *base = self->base.protocol;
  const char *name = self->messages[type];
  gboolean is_request = elector_protocol_is_client_message (&self->protocol, type);
  gboolean may_borrow = base != NULL && (is_request || has_messages_of_base (self));
  int twin = may_borrow ? elector_words_find (&base->messages, name) : -1;
  const ElectorValue *content = twin >= 0 ? elector_protocol_get_content (base, (guint) twin, 0) : NULL;

  self->meanings[type] = (guint8) guess_meaning (name);
  self->message_names[type] = twin >= 0 && base->message_names != NULL ? base->message_names[twin] : NULL;
  if (twin >= 0 && base->meanings != NULL)
    self->meanings[type] = base->meanings[twin];
  if (is_request && type == self->protocol.write_message)
    self->meanings[type] = ELECTOR_MEANING_WRITE;
  if (twin >= 0 && base->read_flag != 0)
    self->protocol.read_flag = FLAG_READ;
  elector_description_get_meaning (&self->description, name, &self->meanings[type]);

  /* Where names do not count, a message has no content either, because that is found by the name of a field. */
  if (self->inference.is_active && !is_request)
    self->meanings[type] = ELECTOR_MEANING_OTHER;
  else if (is_request && type == self->protocol.read_message)
    self->contents[type][0] = read_content;
  else if (content != NULL
           && (content->kind == ELECTOR_VALUE_TERM || content->kind == ELECTOR_VALUE_NODE
               || type == self->protocol.write_message))
    self->contents[type][0] = *content;
  else if (is_request)
    self->contents[type][0] = write_content;
  else if (shows (self, ELECTOR_FIELD_TERM))
    self->contents[type][0] = term_content;
  if (is_routine (self, type, twin) || (is_request && type == self->protocol.read_message))
    self->protocol.quiet_messages |= G_GUINT64_CONSTANT (1) << type;
}

/* Python handles "PRE-VOTE", "pre_vote" and "Pre-Vote" in the same method. */
static int
find_message (const ElectorScript *self, const char *name)
{
  for (guint type = 0; type < self->protocol.messages.length; type++)
    {
      const char *one = self->messages[type];
      const char *other = name;

      while (*one != '\0'
             && (g_ascii_tolower (*one) == g_ascii_tolower (*other) || (*one == '-' && *other == '_')
                 || (*one == '_' && *other == '-')))
        {
          one++;
          other++;
        }
      if (*one == '\0' && *other == '\0')
        return (int) type;
    }
  return -1;
}

/* Returns the type of a message, which is added if it is new. Tables by type have room for all types. */
int
elector_script_learn_message (ElectorScript *self, const char *name, GError **error)
{
  guint type = self->protocol.messages.length;
  int known = find_message (self, name);

  if (known >= 0)
    return known;
  if (type == ELECTOR_MAX_MESSAGE_TYPES)
    {
      g_set_error (error, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_LIMIT,
                   _ ("the program uses more than %u message names"), type);
      return -1;
    }
  self->messages[type] = g_string_chunk_insert (self->strings, name);
  describe_message (self, type);
  g_atomic_int_inc (&self->protocol.messages.length);
  return (int) type;
}

/* Returns the number of a timer. A new name takes a spare one. */
int
elector_script_learn_timer (ElectorScript *self, const char *name, GError **error)
{
  int known = elector_words_find (&(ElectorWords) { self->timers, self->n_named_timers }, name);

  if (known >= 0)
    return known;
  if (self->n_named_timers == self->protocol.timers.length)
    {
      g_set_error (error, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_LIMIT,
                   _ ("the timer “%s” is one too many; list all timers in the hello reply"), name);
      return -1;
    }
  g_atomic_pointer_set (&self->timers[self->n_named_timers], g_string_chunk_insert (self->strings, name));
  return (int) self->n_named_timers++;
}

static void
add_messages (ElectorScript *self)
{
  const ElectorProtocol *base = self->base.protocol;
  const GPtrArray *names = self->description.messages;

  for (guint i = 0; i < names->len; i++)
    elector_script_learn_message (self, names->pdata[i], NULL);
  if (names->len == 0)
    elector_script_learn_message (self, "HEARTBEAT", NULL); /* A protocol needs one message. */
  if (base != NULL && base->write_message != 0 && find_message (self, base->messages.ids[base->write_message]) < 0)
    {
      self->protocol.write_message = self->protocol.messages.length;
      elector_script_learn_message (self, base->messages.ids[base->write_message], NULL);
    }
}

/* Adds the message by which Elector forwards a read or a write, under a name that the program does not use. */
static void
add_client_message (ElectorScript *self, const char *operation, guint *type)
{
  static const char *const prefixes[] = { "", "CLIENT-", "FORWARDED-" };

  for (gsize i = 0; i < G_N_ELEMENTS (prefixes) && *type == 0; i++)
    {
      g_autofree char *name = g_strconcat (prefixes[i], operation, NULL);

      if (find_message (self, name) >= 0 || self->protocol.messages.length == ELECTOR_MAX_MESSAGE_TYPES)
        continue;
      *type = self->protocol.messages.length;
      elector_script_learn_message (self, name, NULL);
    }
}

static void
add_timers (ElectorScript *self)
{
  const GPtrArray *names = self->description.timers;

  self->protocol.timers.length = MAX (names->len, self->description.lists_names ? 1 : UNLISTED_TIMERS);
  for (guint i = 0; i < self->protocol.timers.length; i++)
    {
      g_autofree char *spare = g_strdup_printf ("unused.%u", i + 1);

      self->timers[i] = g_string_chunk_insert (self->strings, spare);
    }
  for (guint i = 0; i < names->len; i++)
    elector_script_learn_timer (self, names->pdata[i], NULL);
}

/* --- Steps --- */

/* Each line is a step. Its reason is its comment; only a line that can run has an explanation. */
static void
add_steps (ElectorScript *self)
{
  g_auto (GStrv) lines = g_strsplit (self->source != NULL ? self->source : "", "\n", ELECTOR_SCRIPT_LINES_MAX);
  json_t *statements = self->description.statements;
  guint n_lines = g_strv_length (lines);

  self->steps = g_new0 (ElectorStep, n_lines + 1);
  self->steps[ELECTOR_SCRIPT_STEP_CANDIDATE] = (ElectorStep) {
    .label = "start-election",
    .reason = N_ ("starts an election"),
    .starts_election = TRUE,
  };
  for (guint line = 1; line <= n_lines; line++)
    {
      g_autofree char *label = g_strdup_printf ("line-%u", line);
      const char *comment = elector_description_get_comment (&self->description, line);
      const char *code = g_strstrip (lines[line - 1]);

      self->steps[line] = (ElectorStep) {
        .label = g_string_chunk_insert (self->strings, label),
        .reason = g_string_chunk_insert (self->strings, comment != NULL ? comment
                                                        : *code != '\0' ? code
                                                                        : label),
        .quiet = comment == NULL,
      };
    }
  for (guint i = 0; i < json_array_size (statements); i++)
    {
      gint64 line = json_integer_value (json_array_get (statements, i));

      if (line >= 1 && line <= n_lines)
        self->steps[line].explanation = self->steps[line].reason;
    }
  self->protocol.steps = self->steps;
  self->protocol.n_steps = n_lines + 1;
}

/* --- Fields and guarantees --- */

static guint32
get_persistent_fields (const ElectorConfig *config)
{
  const ElectorInference *inference = &config->protocol->script->inference;
  guint32 fields = config->protocol->script->description.persists;

  if (inference->is_active && !inference->prescribed.vote)
    fields =
        (fields & ~(1U << ELECTOR_FIELD_VOTE)) | (guint32) !inference->voting.is_lost_in_crash << ELECTOR_FIELD_VOTE;
  fields &= config->protocol->fields & ~(1U << ELECTOR_FIELD_COMMIT);
  fields |= config->protocol->script->description.persists & 1U << ELECTOR_FIELD_X;
  if (config->protocol->read_replicas != NULL)
    fields |= ((1U << ELECTOR_MAX_VALUES) - 1) << ELECTOR_FIELD_VALUES;
  return fields;
}

/* A grade depends on the task alone, and BASED_ON brings the guarantees of its algorithm. */
static ElectorTolerance
find_tolerance (const ElectorScript *self)
{
  if (self->is_shipped || self->base.protocol != NULL || self->inference.is_active || self->ignores_tolerance)
    return ELECTOR_TOLERANCE_UNLIMITED;
  return self->description.tolerance;
}

/* Whether the safety properties of terms and logs are required. They are of a program that reports its vote, or a log
 * with terms, or that tolerates partitions. Without a declaration, a count of votes with terms suggests them too. */
static gboolean
elects_by_votes (const ElectorScript *self)
{
  ElectorTolerance tolerance = self->protocol.tolerance;

  if ((self->protocol.fields >> ELECTOR_FIELD_VOTE & 1) != 0)
    return TRUE;
  if (!shows (self, ELECTOR_FIELD_TERM) || self->base.protocol != NULL || self->is_shipped)
    return FALSE;
  return shows (self, ELECTOR_FIELD_LOG_LENGTH) || tolerance == ELECTOR_TOLERANCE_PARTITIONS
         || (tolerance < ELECTOR_TOLERANCE_NOTHING && shows (self, ELECTOR_FIELD_VALUES));
}

/* Whether the program must keep the writes that it accepts. Without a term, its log need not be a replicated one. A
 * base says itself whether writes may be lost. */
static gboolean
replicates_writes (const ElectorScript *self)
{
  return self->protocol.has_log && shows (self, ELECTOR_FIELD_TERM) && shows (self, ELECTOR_FIELD_LOG_LENGTH)
         && self->base.protocol == NULL && !self->is_shipped;
}

/* Returns the guarantee of agreement and of availability. The monitor adds the limits of the tolerance. */
static ElectorPromise
expect_liveness (const ElectorScript *self)
{
  switch ((int) self->protocol.tolerance)
    {
    case ELECTOR_TOLERANCE_NOTHING:
      return (ElectorPromise) { ELECTOR_PROMISE_ASSUMING,
                                N_ ("The program claims this only for runs without faults.") };
    case ELECTOR_TOLERANCE_CRASHES:
      return (ElectorPromise) { ELECTOR_PROMISE_ASSUMING,
                                N_ ("The program claims this for runs in which nodes only crash and restart, and "
                                    "messages arrive in time.") };
    case ELECTOR_TOLERANCE_PARTITIONS:
      return (ElectorPromise) {
        ELECTOR_PROMISE_MAJORITY, N_ ("The program claims this while a majority is up and its messages arrive in time.")
      };
    default:
      break;
    }
  if (elects_by_votes (self) || shows (self, ELECTOR_FIELD_VALUES))
    return (ElectorPromise) {
      ELECTOR_PROMISE_MAJORITY,
      N_ ("An election by votes is expected to achieve this while a majority is up and its messages arrive in time."),
    };
  return (ElectorPromise) {
    ELECTOR_PROMISE_ASSUMING,
    N_ ("An election is expected to achieve this while messages arrive in time, no link is cut and no node is paused."),
  };
}

/* Returns the tolerance that says the same as the guarantees of the base. A base that depends on a server has none. */
ElectorTolerance
elector_script_find_base_tolerance (const ElectorScript *self)
{
  switch ((int) self->protocol.promises[ELECTOR_PROPERTY_AVAILABILITY].kind)
    {
    case ELECTOR_PROMISE_ALL_UP:
      return ELECTOR_TOLERANCE_NOTHING;
    case ELECTOR_PROMISE_ASSUMING:
      return ELECTOR_TOLERANCE_CRASHES;
    case ELECTOR_PROMISE_MAJORITY:
      return ELECTOR_TOLERANCE_PARTITIONS;
    default:
      return ELECTOR_TOLERANCE_UNDECLARED;
    }
}

/* Reads must be linearizable under the faults that the program claims, by its declaration or by its base. */
static void
limit_reads (ElectorScript *self)
{
  ElectorPromise *promise = &self->protocol.promises[ELECTOR_PROPERTY_LINEARIZABLE];
  gboolean has_base = self->base.protocol != NULL && !self->ignores_tolerance;

  self->protocol.read_tolerance = has_base ? elector_script_find_base_tolerance (self) : self->protocol.tolerance;
  if (promise->kind == ELECTOR_PROMISE_ALWAYS
      && !elector_tolerance_covers (self->protocol.read_tolerance, ELECTOR_TOLERANCE_PARTITIONS))
    promise->text = N_ ("The program must guarantee this under the faults that it claims to tolerate.");
}

/* Removes the properties that Elector could only pretend to check. A write that the program answers takes no position
 * in the resource, so only a log can show that it is lost. */
static void
drop_guarantees (ElectorScript *self)
{
  ElectorPromise *promises = self->protocol.promises;

  if (self->protocol.answers_writes && !shows (self, ELECTOR_FIELD_LOG_LENGTH))
    promises[ELECTOR_PROPERTY_WRITES] = (ElectorPromise) { 0 };
  for (guint i = 0; i < ELECTOR_N_PROPERTIES && self->protocol.is_leaderless; i++)
    if (i != ELECTOR_PROPERTY_LINEARIZABLE)
      promises[i] = (ElectorPromise) { 0 };
}

/* Sets the guarantees that follow from the program's tolerance, and from the state that it reports. */
static void
expect_guarantees (ElectorScript *self)
{
  ElectorPromise *promises = self->protocol.promises;
  const ElectorPromise none = { ELECTOR_PROMISE_NEVER,
                                N_ ("Elector does not know whether this algorithm is meant to guarantee that.") };
  const ElectorPromise always = { ELECTOR_PROMISE_ALWAYS, N_ ("An election by votes is expected to guarantee this.") };
  const ElectorPromise fenced = { ELECTOR_PROMISE_ALWAYS,
                                  N_ ("A program that tolerates partitions must guarantee this.") };
  const ElectorPromise replicated = { ELECTOR_PROMISE_ALWAYS,
                                      N_ ("A program that replicates writes in a log is expected to guarantee this.") };
  const ElectorPromise answered = { ELECTOR_PROMISE_ALWAYS,
                                    N_ ("A program that answers reads is expected to guarantee this.") };
  ElectorPromise safety = none;

  self->protocol.tolerance = find_tolerance (self);
  if (elects_by_votes (self))
    safety = self->protocol.tolerance == ELECTOR_TOLERANCE_PARTITIONS ? fenced : always;
  promises[ELECTOR_PROPERTY_SINGLE_LEADER] = none;
  promises[ELECTOR_PROPERTY_AGREEMENT] = promises[ELECTOR_PROPERTY_AVAILABILITY] = expect_liveness (self);
  promises[ELECTOR_PROPERTY_WRITES] = none;
  promises[ELECTOR_PROPERTY_STABILITY] = none;
  if (shows (self, ELECTOR_FIELD_TERM))
    promises[ELECTOR_PROPERTY_TERM_LEADER] = safety;
  if (self->protocol.has_reads)
    promises[ELECTOR_PROPERTY_LINEARIZABLE] = answered;
  if (replicates_writes (self))
    promises[ELECTOR_PROPERTY_WRITES] = replicated;
  if ((self->protocol.fields >> ELECTOR_FIELD_VOTE & 1) != 0)
    promises[ELECTOR_PROPERTY_TERM_VOTE] = always;
  if (shows (self, ELECTOR_FIELD_LOG_LENGTH))
    {
      promises[ELECTOR_PROPERTY_COMMIT_MAJORITY] = safety;
      promises[ELECTOR_PROPERTY_LOG_MATCHING] = safety;
      if (shows (self, ELECTOR_FIELD_TERM))
        promises[ELECTOR_PROPERTY_LEADER_COMPLETENESS] = safety;
    }
}

/* Returns what a lock guarantees in place of what the built-in lease does. */
static ElectorPromise
get_lock_guarantee (const ElectorScript *self, ElectorProperty property, ElectorPromise promise)
{
  if (property == ELECTOR_PROPERTY_AGREEMENT)
    return (ElectorPromise) { ELECTOR_PROMISE_NEVER, N_ ("The standbys of a lock need not know its holder.") };
  if (property == ELECTOR_PROPERTY_SINGLE_LEADER && !self->lock.needs_timely_answers)
    promise.text = N_ ("Two leaders may overlap only if pauses or clock drift exceed the margin, and only until the "
                       "old one has run for a lease duration, by its own clock.");
  if (property == ELECTOR_PROPERTY_AVAILABILITY)
    promise.text =
        self->lock.declares_stores
            ? N_ ("A lock guarantees a leader while a majority of its stores is up, and each candidate is "
                  "connected with all of those or reaches none.")
            : N_ ("Without STORES, a lock guarantees a leader only while all nodes that may be stores are up "
                  "and connected.");
  return promise;
}

/* Whether any of some options is not a bug. */
static gboolean
has_feature (const ElectorProtocol *protocol, guint32 options)
{
  for (guint i = 0; i < protocol->n_rules; i++)
    if ((options >> i & 1) != 0 && !elector_rule_is_bug (&protocol->rules[i]))
      return TRUE;
  return FALSE;
}

static void
inherit_guarantees (ElectorScript *self)
{
  static const ElectorPromise traded = { ELECTOR_PROMISE_NEVER,
                                         N_ ("An option in the program’s BASED_ON gives up this guarantee.") };
  ElectorConfig cluster = self->base;

  /* A single node is a special case. */
  cluster.n_nodes = 3;
  for (guint i = 0; i < ELECTOR_N_PROPERTIES; i++)
    {
      ElectorPromise promise = *elector_config_get_promise (&cluster, (ElectorProperty) i);

      if (elector_protocol_get_selection (cluster.protocol) == ELECTOR_SELECTION_LOCK)
        promise = get_lock_guarantee (self, (ElectorProperty) i, promise);

      /* What is expected of any election does not apply to an appointed leader. */
      if (self->protocol.promises[i].kind == ELECTOR_PROMISE_NONE
          || (promise.kind == ELECTOR_PROMISE_NONE && !elector_config_has_controller (&cluster)))
        continue;

      /* An election alone cannot keep writes as its model does. */
      if (i == ELECTOR_PROPERTY_WRITES && (self->base.protocol->fields >> ELECTOR_FIELD_LOG_LENGTH & 1) != 0
          && !shows (self, ELECTOR_FIELD_LOG_LENGTH))
        continue;

      /* A copy with a bug still owes the guarantee. One with a setting that trades it away does not. */
      if (promise.kind == ELECTOR_PROMISE_ALWAYS && has_feature (cluster.protocol, cluster.rules & promise.given_up))
        promise = traded;
      promise.given_up = 0;
      self->protocol.promises[i] = promise;
    }
}

/* A program without a log accepts each write at once. One with an unreported log must not be taken for such a program,
 * or it would seem to lose writes. A grade depends on the task alone. */
static gboolean
has_unseen_log (const ElectorScript *self)
{
  g_autofree char *explanation = NULL;

  if (self->is_shipped || self->inference.is_active || !elector_script_takes_writes_without_log (self))
    return FALSE;
  if (self->source == NULL)
    return json_is_true (json_object_get (self->description.root, "observed_commit"));
  explanation = elector_python_attributes_explain_unseen_log (self->source, &(guint) { 0 });
  return explanation != NULL;
}

/* Whether Elector answers the writes of a program that reports no log. */
gboolean
elector_script_takes_writes_without_log (const ElectorScript *self)
{
  return self->protocol.has_log && !self->protocol.answers_writes && !shows (self, ELECTOR_FIELD_LOG_LENGTH);
}

/* Updates all that depends on the fields that the program shows. */
void
elector_script_show_fields (ElectorScript *self)
{
  guint32 fields = get_shown_fields (self) & ((1U << ELECTOR_FIELD_VALUES) - 1);

  if (!shows (self, ELECTOR_FIELD_TERM))
    fields &= ~(1U << ELECTOR_FIELD_VOTE); /* A vote belongs to a term. */
  self->protocol.fields = fields | 1U << ELECTOR_FIELD_ROLE | 1U << ELECTOR_FIELD_LEADER;
  self->protocol.has_unseen_log = has_unseen_log (self);
  self->protocol.loads_log = self->description.loads_log && shows (self, ELECTOR_FIELD_LOG_LENGTH);
  if (shows (self, ELECTOR_FIELD_VALUES) && (fields >> ELECTOR_FIELD_VOTE & 1) == 0
      && self->protocol.read_replicas == NULL)
    self->protocol.values[0] = votes_value;
  if (shows (self, ELECTOR_FIELD_X) && self->protocol.read_replicas == NULL)
    self->protocol.values[ELECTOR_PROGRAM_VALUE_X] = x_value;

  /* An assignment says itself whether there must be a leader. */
  self->protocol.is_leaderless = self->description.is_leaderless && !self->inference.is_active;
  for (guint type = 0; type < self->protocol.messages.length; type++)
    describe_message (self, type);
  expect_guarantees (self);
  if (self->base.protocol != NULL)
    inherit_guarantees (self);
  limit_reads (self);
  drop_guarantees (self);
}

gboolean
elector_script_ignore_tolerance (ElectorScript *self, gboolean ignores)
{
  gboolean ignored = self->ignores_tolerance;

  self->ignores_tolerance = ignores;
  if (ignores != ignored)
    elector_script_show_fields (self);
  return ignored;
}

static const char *
get_text (const ElectorProtocol *protocol, guint32 number)
{
  return elector_text_table_get (protocol->script->texts, number);
}

/* Only Python can hand its random timeouts over. */
static guint
count_rules (const ElectorScript *self)
{
  if (!self->description.takes_seed)
    return ELECTOR_SCRIPT_RULE_SAME_SEED;
  return ELECTOR_SCRIPT_RULE_TIMEOUT_RANGES + (self->source != NULL ? 1 : 0);
}

static void
read_replicas (const ElectorConfig *config, const guint32 *values, ElectorReplicas *replicas)
{
  ElectorConfig base = get_base_config (config);

  base.protocol->read_replicas (&base, values, replicas);
}

static ElectorTime
get_half_open_time (const ElectorConfig *config)
{
  ElectorConfig base = get_base_config (config);

  return base.protocol->get_half_open_time (&base);
}

/* The program reports the base's values by keeping them on its disk, under their ids. */
static void
inherit_replicas (ElectorProtocol *protocol, const ElectorProtocol *base)
{
  memcpy (protocol->values, base->values, sizeof protocol->values);
  protocol->read_replicas = read_replicas;
  protocol->server = base->server;
  protocol->n_servers = base->n_servers;
  protocol->server_values = base->server_values;
  protocol->selection = base->selection;
  protocol->commit_rule = base->commit_rule;
  protocol->sizes = base->sizes;
  protocol->client_finds_leader = base->client_finds_leader;
}

static gboolean
inherit_traits (ElectorScript *self, GError **error)
{
  const ElectorProtocol *base = self->base.protocol;

  self->protocol.vocabulary = elector_vocabulary_get_id (elector_config_get_default_vocabulary (&self->base));
  self->protocol.is_endless = base->is_endless;
  self->protocol.has_phases = base->has_phases;
  self->protocol.kill_is_shutdown = base->kill_is_shutdown;
  if (self->source != NULL) /* Only Python reports its lines, which carry the attributes. */
    self->protocol.deciding_values = base->deciding_values;
  self->protocol.get_base_config = get_base_config;
  self->protocol.native_settings = base->native_settings;
  if (base->get_half_open_time != NULL)
    self->protocol.get_half_open_time = get_half_open_time;
  if (base->read_replicas != NULL)
    inherit_replicas (&self->protocol, base);
  if (elector_protocol_get_selection (base) != ELECTOR_SELECTION_LOCK)
    return TRUE;
  self->protocol.server = N_ ("store");
  self->protocol.describe_lease = elector_script_describe_lease;
  return elector_script_read_lock (self, error);
}

gboolean
elector_script_build_protocol (ElectorScript *self, const char *id, const char *name, GError **error)
{
  g_autoptr (GError) invalid = NULL;

  self->protocol = (ElectorProtocol) {
    .id = g_string_chunk_insert (self->strings, id),
    .name = g_string_chunk_insert (self->strings, name),
    .summary = self->source != NULL ? N_ ("Your own algorithm, in Python.") : N_ ("Your own algorithm, as a program."),
    .step = elector_script_step,
    .state_size = sizeof (ElectorScriptState),
    .persistent_size = G_STRUCT_OFFSET (ElectorScriptState, node.state),
    .messages = { self->messages, 0 },
    .message_names = self->message_names,
    .contents = (const ElectorValue (*)[ELECTOR_MAX_VALUES]) self->contents,
    .meanings = self->meanings,
    .consent = FLAG_GRANTED,
    .timers = { self->timers, 0 },
    .can_transfer = elector_script_handles (self, ELECTOR_INPUT_TRANSFER),
    .has_log = elector_script_handles (self, ELECTOR_INPUT_WRITE),
    .has_reads = elector_script_handles (self, ELECTOR_INPUT_READ),
    .answers_writes = self->description.answers_writes,
    .handles_shutdown = elector_script_handles (self, ELECTOR_INPUT_SHUTDOWN),
    .loads_zxid = self->description.loads_zxid,
    .parameters = (const ElectorParameter *) (gpointer) self->description.parameters->data,
    .n_parameters = self->description.parameters->len,
    .rules = self->is_shipped ? NULL : rules,
    .n_rules = self->is_shipped ? 0 : count_rules (self),
    .get_persistent_fields = get_persistent_fields,
    .get_delay_bound = get_delay_bound,
    .clock_tolerance = ELECTOR_PER_MILLION / 100, /* Without a base, its timing is unknown. */
    .get_settle_time = get_settle_time,
    .get_need = get_need,
    .get_leader_timeout = get_leader_timeout,
    .script = self,
    .source = self->source,
    .get_text = get_text,
  };
  if (!find_base (self, error) || (self->base.protocol != NULL && !inherit_traits (self, error)))
    return FALSE;
  add_messages (self);
  if (self->protocol.answers_writes)
    add_client_message (self, "WRITE", &self->protocol.write_message);
  if (self->protocol.has_reads)
    add_client_message (self, "READ", &self->protocol.read_message);
  add_timers (self);
  add_steps (self);
  elector_script_show_fields (self);
  if (elector_protocol_validate (&self->protocol, &invalid))
    return TRUE;
  g_set_error_literal (error, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_PROGRAM, invalid->message);
  return FALSE;
}
