/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "cli/cli.h"

#include "base/error.h"
#include "base/escape.h"
#include "base/units.h"
#include "cli/cli-nodes.h"
#include "cli/cli-terminal.h"
#include "core/judge-text.h"
#include "core/node-text.h"
#include "core/replicas.h"
#include "outlook/header.h"
#include "outlook/outlook.h"
#include "script/python-attributes.h"
#include "script/script.h"
#include "search/guarantees.h"
#include "trace/warning.h"

#include <glib/gi18n.h>
#include <inttypes.h>
#include <string.h>

/* Reads the value of --format, which may be NULL. Only what is a table can be CSV. */
gboolean
elector_cli_parse_format (const char *text, gboolean is_table, ElectorCliFormat *format, GError **error)
{
  static const char *const formats[] = { "text", "json", "csv" };

  *format = ELECTOR_CLI_TEXT;
  for (guint i = 0; text != NULL && i < (is_table ? 3 : 2); i++)
    if (strcmp (formats[i], text) == 0)
      {
        *format = (ElectorCliFormat) i;
        return TRUE;
      }
  return text == NULL
         || elector_refuse (error, ELECTOR_ERROR_SYNTAX,
                            is_table ? _("--format: “%s” is not one of text, csv and json")
                                     : _("--format: “%s” is neither “text” nor “json”"), text);
}

/* --- What the search for failures checks besides the properties --- */

/* A longer run gets no account. */
#define MAX_EXPLAINED_RECORDS 200000

typedef struct ElectorCliChecks
{
  ElectorDeadlines deadlines;
  guint folded;     /* records */
  guint32 criteria; /* that are watched */
  guint32 violated;
  guint32 promised; /* An option that is a bug gives the others up. */
  char *reasons[ELECTOR_CRITERION_CUSTOM];
  ElectorTime times[ELECTOR_CRITERION_CUSTOM];
  guint32 exercised; /* the properties that something could have violated */

  ElectorTime second; /* the simulated second that load refers to */
  guint64 load;       /* events and messages */
} Checks;

static void
checks_init (Checks *self, ElectorTrace *trace)
{
  const ElectorConfig *config = elector_trace_get_config (trace);

  *self = (Checks) { .criteria = elector_config_list_deadlines (config) };
  self->promised = elector_config_without_bugs (config).rules == config->rules ? G_MAXUINT32 : 0;
  self->exercised = ELECTOR_PROPERTY_BIT (AGREEMENT) | ELECTOR_PROPERTY_BIT (AVAILABILITY) | ELECTOR_LOG_PROPERTIES;
  elector_deadlines_init (&self->deadlines, elector_trace_get_end (trace), self->criteria);
}

static void
checks_clear (Checks *self)
{
  elector_deadlines_clear (&self->deadlines);
  for (guint i = 0; i < ELECTOR_CRITERION_CUSTOM; i++)
    g_free (self->reasons[i]);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (Checks, checks_clear)

/* Takes ownership of reason. */
static void
note_violation (Checks *self, guint criterion, ElectorTime time, char *reason)
{
  g_free (self->reasons[criterion]);
  self->criteria |= 1u << criterion;
  self->violated |= 1u << criterion;
  self->reasons[criterion] = reason;
  self->times[criterion] = time;
}

/* Any run may be busy. But a search saves a flood as a run that is put on hold in the second in which it exceeds the
 * limit, and that run must fail again. */
static void
fold_load (Checks *self, const ElectorRecord *record, guint n_nodes)
{
  guint64 limit = (guint64) ELECTOR_MAX_LOAD * n_nodes * n_nodes;

  if (record->time / ELECTOR_SEC != self->second)
    self->load = 0;
  self->second = record->time / ELECTOR_SEC;
  self->load += elector_record_is_head (record) || record->kind == ELECTOR_RECORD_SEND
                || record->kind == ELECTOR_RECORD_DUPLICATE;
  if (record->kind == ELECTOR_RECORD_HOLD && record->a != 0 && self->load > limit)
    note_violation (self, ELECTOR_CRITERION_NO_FLOOD, record->time,
                    g_strdup_printf (_("The nodes exceed the limit of %u messages and steps in one second."),
                                     (guint) limit));
}

static void
fold_evidence (Checks *self, const ElectorRecord *record)
{
  if (record->kind == ELECTOR_RECORD_ROLE && record->detail == ELECTOR_ROLE_LEADER)
    self->exercised |= ELECTOR_PROPERTY_BIT (SINGLE_LEADER) | ELECTOR_PROPERTY_BIT (TERM_LEADER)
                       | ELECTOR_PROPERTY_BIT (STABILITY);
  else if (record->kind == ELECTOR_RECORD_VOTE)
    self->exercised |= ELECTOR_PROPERTY_BIT (TERM_VOTE);
  else if (record->kind == ELECTOR_RECORD_ACCEPT)
    self->exercised |= ELECTOR_PROPERTY_BIT (WRITES);
}

/* Call it after each event, and at the end. self may be NULL. */
static void
check (Checks *self, ElectorTrace *trace)
{
  const ElectorState *end = elector_trace_get_end (trace);
  guint criterion = 0;
  char *reason = NULL;

  if (self == NULL)
    return;
  for (self->folded = MAX (self->folded, elector_trace_get_first (trace));
       self->folded < elector_trace_get_length (trace); self->folded++)
    {
      const ElectorRecord *record = elector_trace_get_record (trace, self->folded);

      elector_deadlines_fold (&self->deadlines, end, record);
      fold_evidence (self, record);
      fold_load (self, record, end->config->n_nodes);
    }
  while ((reason = elector_deadlines_inspect (&self->deadlines, end, &criterion)) != NULL)
    note_violation (self, criterion, end->time, reason);
}

static ElectorVerdict
get_verdict (const Checks *self, guint criterion)
{
  if ((self->violated >> criterion & 1) == 0)
    return ELECTOR_VERDICT_HOLDS;
  return (self->promised >> criterion & 1) != 0 ? ELECTOR_VERDICT_BROKEN_PROMISE : ELECTOR_VERDICT_BROKEN;
}

/* Whether a verdict makes the exit status 1: a guarantee is violated, or a criterion in fail_on. */
static gboolean
is_failure (ElectorVerdict verdict, guint criterion, guint32 fail_on)
{
  return verdict == ELECTOR_VERDICT_BROKEN_PROMISE
         || (verdict == ELECTOR_VERDICT_BROKEN && (fail_on >> criterion & 1) != 0);
}

/* Whether the text leaves out a verdict that is no failure: the algorithm lacks the property, or a standby of a lock
 * does not know the holder, which it need not. */
static gboolean
is_irrelevant (const ElectorState *state, ElectorProperty property, ElectorVerdict verdict)
{
  return !elector_state_judges (state, property)
         || (property == ELECTOR_PROPERTY_AGREEMENT && verdict != ELECTOR_VERDICT_HOLDS
             && elector_protocol_get_selection (state->config->protocol) == ELECTOR_SELECTION_LOCK);
}

/* Returns the criteria that need something that the program does not report, and that are therefore not shown. */
static guint32
list_unchecked (const ElectorCliPrinter *self, const ElectorState *end)
{
  const ElectorProtocol *protocol = end->config->protocol;
  guint32 criteria = self->checks != NULL ? elector_protocol_list_unreported (protocol) : 0;

  /* A run, unlike a search, shows a property that is not guaranteed. */
  if (elector_protocol_knows (protocol, ELECTOR_PROPERTY_TERM_LEADER))
    criteria &= ~ELECTOR_PROPERTY_BIT (TERM_LEADER);
  return criteria;
}

/* Returns the criteria that nothing in the run could have violated. Those about writes are left out if it has none. */
static guint32
list_untested (const ElectorCliPrinter *self, const ElectorState *end)
{
  const Checks *checks = self->checks;
  guint32 of_writes = ELECTOR_LOG_PROPERTIES | ELECTOR_PROPERTY_BIT (WRITES) | ELECTOR_CRITERION_BIT (PROGRESS);
  guint32 criteria = 0;

  if (checks == NULL)
    return 0;
  criteria = checks->criteria & ~checks->deadlines.exercised & ~checks->violated;
  for (ElectorProperty property = 0; property < ELECTOR_N_PROPERTIES; property++)
    if (elector_protocol_knows (end->config->protocol, property)
        && elector_state_get_worst (end, property).verdict == ELECTOR_VERDICT_HOLDS
        && (!elector_state_judges (end, property) || (checks->exercised >> property & 1) == 0))
      criteria |= 1u << property;
  criteria &= ~ELECTOR_PROPERTY_BIT (LINEARIZABLE); /* Without an answered read, a run does not list it at all. */

  /* An earlier commit says nothing of a write that is still waiting at the end. */
  if (checks->deadlines.progress.first_write != 0 && checks->deadlines.progress.write != 0)
    criteria |= checks->criteria & ~checks->violated & ELECTOR_CRITERION_BIT (PROGRESS);
  return criteria & ~list_unchecked (self, end) & (end->client.asked > 0 ? G_MAXUINT32 : ~of_writes);
}

/* Returns the criteria beyond the properties that have a verdict. */
static guint32
list_judged (const ElectorCliPrinter *self, const ElectorState *end)
{
  const Checks *checks = self->checks;

  if (checks == NULL)
    return 0;
  return (checks->deadlines.exercised & ~list_untested (self, end) & ~list_unchecked (self, end)) | checks->violated;
}

static const char *
describe_check (const Checks *self, guint criterion)
{
  static const char *const guarantees[ELECTOR_CRITERION_CUSTOM] = {
    [ELECTOR_CRITERION_PROGRESS] = N_("A connected majority commits writes."),
    [ELECTOR_CRITERION_CHECK_QUORUM] = N_("A leader without a majority steps down."),
    [ELECTOR_CRITERION_STEADY_LEADER] = N_("Without faults, the leader does not keep changing."),
    [ELECTOR_CRITERION_NO_MINORITY_LEADER] = N_("In a partition, a minority elects no new leader."),
    [ELECTOR_CRITERION_MAJORITY_AGREEMENT] = N_("In a partition, the majority agrees on a leader."),
  };

  return self->reasons[criterion] != NULL ? self->reasons[criterion] : _(guarantees[criterion]);
}

/* --- JSON: one object a line --- */

/* Value i of a message, by the name that its algorithm gives it. */
static void
add_content (json_t *object, const ElectorRecord *record, const ElectorConfig *config, guint i, guint32 value)
{
  const ElectorValue *content = elector_protocol_get_content (config->protocol, record->detail, i);

  if (content != NULL && (value != 0 || content->kind == ELECTOR_VALUE_NODES))
    elector_cli_add_value (object, content, config, value);
  else if (config->protocol->script != NULL && value != 0)
    json_object_set_new (object, "fields", elector_json_string (config->protocol->get_text (config->protocol, value)));
}

static void
add_message (json_t *object, const ElectorRecord *record, const ElectorConfig *config)
{
  json_object_set_new (object, "peer", elector_cli_json_node (config, record->peer));
  json_object_set_new (object, "message", elector_json_string (config->protocol->messages.ids[record->detail]));
  if (record->kind == ELECTOR_RECORD_DROP)
    json_object_set_new (object, "why", elector_json_string (elector_drop_reason_ids[record->code]));
  else if (record->kind != ELECTOR_RECORD_DELIVER)
    json_object_set_new (object, "delay_us", json_integer (record->b));
  add_content (object, record, config, 0, record->c);
  if (record->kind != ELECTOR_RECORD_DROP && (guint8) record->code != 0 && config->protocol->script == NULL)
    json_object_set_new (object, "flags", json_integer ((guint8) record->code));
  if (elector_record_is_fault (record))
    json_object_set_new (object, "by_hand", json_boolean (TRUE));
}

static void
add_step (json_t *object, const ElectorRecord *record, const ElectorConfig *config)
{
  g_autofree char *reason = elector_config_format_reason (config, record);

  json_object_set_new (object, "step", elector_json_string (config->protocol->steps[record->code].label));
  json_object_set_new (object, "line", json_integer (record->peer));
  json_object_set_new (object, "reason", elector_json_string (reason));
}

static void
add_write (json_t *object, const ElectorRecord *record, const ElectorConfig *config)
{
  json_object_set_new (object, "write", json_integer (record->a));
  if (record->kind == ELECTOR_RECORD_REFUSE)
    json_object_set_new (object, "why", elector_json_string (elector_refusal_ids[(guint8) record->code]));
  if (record->kind == ELECTOR_RECORD_ACCEPT && record->b != 0)
    {
      json_object_set_new (object, "lost", json_integer (record->b));
      json_object_set_new (object, "peer", elector_cli_json_node (config, record->peer));
    }
  if (record->c != 0)
    json_object_set_new (object, "term", json_integer (record->c));
}

static void
add_read (json_t *object, const ElectorRecord *record)
{
  json_object_set_new (object, "read", json_integer (record->a));
  if (record->kind == ELECTOR_RECORD_REFUSE_READ)
    json_object_set_new (object, "why", elector_json_string (elector_refusal_ids[(guint8) record->code]));
  if (record->kind != ELECTOR_RECORD_ANSWER)
    return;
  json_object_set_new (object, "value", json_integer (record->b));
  if ((record->code & ELECTOR_ANSWER_FROM_LOG) != 0)
    json_object_set_new (object, "index", json_integer (record->c));
}

static void
add_verdict (json_t *object, const ElectorRecord *record, const ElectorConfig *config)
{
  g_autofree char *why = elector_record_format (record, config);

  json_object_set_new (object, "property",
                       elector_json_string (elector_property_to_id ((ElectorProperty) record->detail)));
  json_object_set_new (object, "verdict", elector_json_string (elector_verdict_ids[record->code]));
  json_object_set_new (object, "reason", elector_json_string (why));
}

/* What the numbers of a record are called. */
static const struct
{
  const char *peer, *a, *b, *c;
} numbers[ELECTOR_N_RECORDS] = {
  [ELECTOR_RECORD_START] = { .a = "nodes" },
  [ELECTOR_RECORD_TRANSFER] = { .peer = "peer" },
  [ELECTOR_RECORD_CUT] = { .peer = "peer" },
  [ELECTOR_RECORD_RESTORE] = { .peer = "peer" },
  [ELECTOR_RECORD_GROUP] = { .a = "group" },
  [ELECTOR_RECORD_LOSS] = { .peer = "peer", .a = "per_million" },
  [ELECTOR_RECORD_PACKET_LOSS] = { .peer = "peer", .a = "per_million" },
  [ELECTOR_RECORD_DELAY] = { .peer = "peer", .a = "low_us", .b = "high_us" },
  [ELECTOR_RECORD_DUPLICATION] = { .peer = "peer", .a = "per_million" },
  [ELECTOR_RECORD_SET_TIMER] = { .a = "duration_us" },
  [ELECTOR_RECORD_LEADER] = { .peer = "leader" },
  [ELECTOR_RECORD_TERM] = { .c = "term" },
  [ELECTOR_RECORD_VOTE] = { .peer = "vote", .c = "term" },
  [ELECTOR_RECORD_LOG] = { .a = "log_length", .c = "log_term" },
  [ELECTOR_RECORD_ENTRIES] = { .a = "log_length", .c = "log_term" },
  [ELECTOR_RECORD_NEXT_INDEX] = { .peer = "peer", .a = "next_index" },
  [ELECTOR_RECORD_COMMIT] = { .a = "safe_entries" },
  [ELECTOR_RECORD_WRITES] = { .a = "interval_us" },
  [ELECTOR_RECORD_READS] = { .a = "interval_us" },
  [ELECTOR_RECORD_CLOCK] = { .a = "per_million" },
  [ELECTOR_RECORD_STALL] = { .a = "duration_us" },
};

/* A record that is about the whole network has no peer. */
static void
add_numbers (json_t *object, const ElectorRecord *record, const ElectorConfig *config)
{
  if (numbers[record->kind].peer != NULL && (record->peer != ELECTOR_NO_NODE || !elector_record_is_network (record)))
    json_object_set_new (object, numbers[record->kind].peer, elector_cli_json_node (config, record->peer));
  if (numbers[record->kind].a != NULL)
    json_object_set_new (object, numbers[record->kind].a, json_integer (record->a));
  if (numbers[record->kind].b != NULL)
    json_object_set_new (object, numbers[record->kind].b, json_integer (record->b));
  if (numbers[record->kind].c != NULL)
    json_object_set_new (object, numbers[record->kind].c, json_integer (record->c));
}

/* What belongs to the record's kind. */
static void
add_details (json_t *object, const ElectorRecord *record, const ElectorConfig *config)
{
  const ElectorProtocol *protocol = config->protocol;

  if (record->kind == ELECTOR_RECORD_START)
    json_object_set_new (object, "algorithm", elector_json_string (protocol->id));
  add_numbers (object, record, config);
  switch ((int) record->kind)
    {
    case ELECTOR_RECORD_SET_TIMER:
    case ELECTOR_RECORD_STOP_TIMER:
    case ELECTOR_RECORD_TIMER:
    case ELECTOR_RECORD_FIRE:
      json_object_set_new (object, "timer", elector_json_string (protocol->timers.ids[record->detail]));
      break;
    case ELECTOR_RECORD_STALL:
      json_object_set_new (object, "interval_us",
                           json_integer (elector_stalls_unpack (record->a, record->b, record->c).interval));
      break;
    case ELECTOR_RECORD_STEP:
      add_step (object, record, config);
      break;
    case ELECTOR_RECORD_ROLE:
      json_object_set_new (object, "role", elector_json_string (elector_role_ids[record->detail]));
      break;
    case ELECTOR_RECORD_VALUE:
      elector_cli_add_value (object, &protocol->values[record->detail], config, record->a);
      break;
    case ELECTOR_RECORD_CONTENT:
      json_object_set_new (object, "peer", elector_cli_json_node (config, record->peer));
      json_object_set_new (object, "message", elector_json_string (protocol->messages.ids[record->detail]));
      add_content (object, record, config, 1, record->b);
      add_content (object, record, config, 2, record->c);
      break;
    case ELECTOR_RECORD_EXTRA:
      json_object_set_new (object, "peer", elector_cli_json_node (config, record->peer));
      json_object_set_new (object, "message", elector_json_string (protocol->messages.ids[record->detail]));
      add_content (object, record, config, ELECTOR_MAX_VALUES, record->a);
      add_content (object, record, config, ELECTOR_MAX_VALUES + 1, record->b);
      add_content (object, record, config, ELECTOR_MAX_VALUES + 2, record->c);
      break;
    case ELECTOR_RECORD_REMARK:
      json_object_set_new (object, "text", elector_json_string (protocol->get_text (protocol, record->a)));
      break;
    case ELECTOR_RECORD_ERROR:
      json_object_set_new (object, "text", elector_json_string (protocol->get_text (protocol, record->a)));
      json_object_set_new (object, "line", json_integer (record->b));
      if (record->c != 0)
        json_object_set_new (object, "values", elector_json_string (protocol->get_text (protocol, record->c)));
      break;
    case ELECTOR_RECORD_FENCING:
    case ELECTOR_RECORD_HOLD:
      json_object_set_new (object, "on", json_boolean (record->a != 0));
      break;
    case ELECTOR_RECORD_WRITE:
    case ELECTOR_RECORD_ACCEPT:
    case ELECTOR_RECORD_REFUSE:
      add_write (object, record, config);
      break;
    case ELECTOR_RECORD_COMMIT:
      if (record->code == ELECTOR_COMMIT_LEARNED)
        json_object_set_new (object, "learned", json_true ());
      break;
    case ELECTOR_RECORD_READ:
    case ELECTOR_RECORD_ANSWER:
    case ELECTOR_RECORD_REFUSE_READ:
      add_read (object, record);
      break;
    case ELECTOR_RECORD_VERDICT:
      add_verdict (object, record, config);
      break;
    default:
      if (elector_record_is_message (record))
        add_message (object, record, config);
    }
}

static json_t *
log_terms_to_json (ElectorEntries log)
{
  g_autoptr (GArray) runs = elector_entries_list_runs (log);
  json_t *pairs = json_array ();

  for (guint i = 0; i < runs->len; i++)
    {
      const ElectorTermRun *run = &g_array_index (runs, ElectorTermRun, i);

      json_array_append_new (pairs, json_pack ("[I, I]", (json_int_t) run->term, (json_int_t) run->count));
    }
  return pairs;
}

/* Returns an object with the members that begin every line. */
static json_t *
new_line (ElectorTime time, const char *kind)
{
  return json_pack ("{s:I, s:s}", "time_us", (json_int_t) time, "kind", kind);
}

/* position may be ELECTOR_NO_RECORD. */
static void
add_warning (json_t *object, ElectorTrace *trace, guint position)
{
  g_autofree char *warning = elector_warning_format (trace, position);

  if (warning != NULL)
    json_object_set_new (object, "warning", elector_json_string (warning));
}

/* safety has folded the record. */
static void
print_record_json (ElectorTrace *trace, guint position, const ElectorSafety *safety)
{
  const ElectorRecord *record = elector_trace_get_record (trace, position);
  const ElectorConfig *config = elector_trace_get_config (trace);
  g_autoptr (json_t) object = new_line (record->time, elector_record_ids[record->kind]);

  if (record->node != ELECTOR_NO_NODE && record->kind != ELECTOR_RECORD_VERDICT)
    json_object_set_new (object, "node", elector_cli_json_node (config, record->node));
  add_details (object, record, config);
  add_warning (object, trace, position);
  if (record->kind == ELECTOR_RECORD_LOG && !safety->logs.is_unknown)
    json_object_set_new (object, "log_terms", log_terms_to_json (safety->nodes[record->node - 1].log));
  elector_cli_print_json (object, FALSE);
}

/* --- The summary --- */

static json_t *
properties_to_json (const ElectorCliPrinter *self)
{
  ElectorTrace *trace = elector_run_get_trace (self->run);
  const ElectorState *end = elector_trace_get_end (trace);
  guint32 unchecked = list_unchecked (self, end);
  json_t *properties = json_array ();

  for (ElectorProperty property = 0; property < ELECTOR_N_PROPERTIES; property++)
    {
      ElectorFinding finding = elector_state_get_worst (end, property);
      g_autofree char *why = elector_finding_format (&finding, property, end->config);
      gboolean only_seems_to_hold = (unchecked >> property & 1) != 0 && finding.verdict == ELECTOR_VERDICT_HOLDS;
      json_t *object;

      if (!elector_state_judges (end, property) || only_seems_to_hold)
        continue;
      object = json_pack ("{s:s, s:s, s:o, s:I}",
                          "name", elector_property_to_id (property),
                          "verdict", elector_verdict_ids[finding.verdict],
                          "why", elector_json_string (why),
                          "breaks", (json_int_t) end->judge.breaks[property]);
      add_warning (object, trace, elector_warning_find (trace, property, &finding, G_MAXUINT));
      json_array_append_new (properties, object);
    }
  return properties;
}

static void
add_checks (json_t *object, const ElectorCliPrinter *self, const ElectorState *end)
{
  json_t *checks = json_object_get (object, "properties");

  for (guint i = ELECTOR_N_PROPERTIES; i < ELECTOR_CRITERION_CUSTOM; i++)
    if ((list_judged (self, end) >> i & 1) != 0)
      json_array_append_new (checks, json_pack ("{s:s, s:s, s:o, s:I}",
                                                "name", elector_criterion_to_id (i),
                                                "verdict", elector_verdict_ids[get_verdict (self->checks, i)],
                                                "why", elector_json_string (describe_check (self->checks, i)),
                                                "breaks", (json_int_t) (self->checks->violated >> i & 1)));
  json_object_set_new (object, "not_tested", elector_cli_criteria_to_json (list_untested (self, end)));
  json_object_set_new (object, "not_checked", elector_cli_criteria_to_json (list_unchecked (self, end)));
}

static void
add_leaders (json_t *object, const ElectorState *end)
{
  ElectorNodeId leaders[ELECTOR_MAX_NODES];
  guint n = elector_state_find_leaders (end, leaders, ELECTOR_MAX_NODES);
  json_t *ids = json_array ();

  for (guint i = 0; i < n; i++)
    json_array_append_new (ids, elector_cli_json_node (end->config, leaders[i]));
  json_object_set (object, "leader", n == 1 ? json_array_get (ids, 0) : json_null ());
  json_object_set_new (object, "leaders", ids);
}

/* An unknown number is null. */
static json_t *
quantity_to_json (const ElectorCounts *counts, const ElectorQuantity *quantity, int part)
{
  gint64 value = 0;

  return elector_counts_get (counts, quantity, part, &value, NULL) ? json_integer (value) : json_null ();
}

/* The types of messages that an election uses, or that were sent. */
static json_t *
types_to_json (const ElectorCounts *counts, const ElectorQuantity *quantity, const ElectorState *end)
{
  json_t *types = json_object ();

  for (guint i = 0; i < elector_quantity_get_n_parts (quantity, end->config); i++)
    if (elector_state_uses_message (end, i))
      json_object_set_new (types, elector_quantity_get_part_id (quantity, end->config, i),
                           quantity_to_json (counts, quantity, (int) i));
  return types;
}

/* All but how often a property broke: that stands with the properties. */
static void
add_counts (json_t *object, const ElectorCounts *counts, const ElectorState *end)
{
  guint n;
  const ElectorQuantity *quantities = elector_quantities_get (&n);

  for (guint i = 0; i < n; i++)
    {
      g_autofree char *name = elector_quantity_format_member (&quantities[i]);

      if (!elector_quantity_is_counted (&quantities[i])
          || (quantities[i].flags & (ELECTOR_QUANTITY_BY_PROPERTY | ELECTOR_QUANTITY_WRITES)) != 0)
        continue;
      if ((quantities[i].flags & ELECTOR_QUANTITY_BY_TYPE) != 0)
        json_object_set_new (object, name, types_to_json (counts, &quantities[i], end));
      else
        json_object_set_new (object, name, quantity_to_json (counts, &quantities[i], ELECTOR_ALL_PARTS));
    }
}

static json_t *
writes_to_json (const ElectorCounts *counts)
{
  guint n;
  const ElectorQuantity *quantities = elector_quantities_get (&n);
  json_t *writes = json_object ();

  for (guint i = 0; i < n; i++)
    if ((quantities[i].flags & ELECTOR_QUANTITY_WRITES) != 0)
      json_object_set_new (writes, quantities[i].id + strlen ("writes-"),
                           quantity_to_json (counts, &quantities[i], ELECTOR_ALL_PARTS));
  return writes;
}

/* Why a fault of the scenario has not happened. */
typedef enum
{
  FAULT_IDLE,
  FAULT_LATE,
  FAULT_WAITING,
  N_FAULT_FATES
} FaultFate;

/* Returns the faults with this fate, as words. */
static GPtrArray *
list_faults (ElectorRun *run, FaultFate fate)
{
  ElectorScenario *scenario = elector_run_get_scenario (run);
  const ElectorWorld *world = elector_run_get_world (run);
  GPtrArray *texts = g_ptr_array_new_null_terminated (1, g_free, TRUE);
  guint n;
  const ElectorFault *faults = elector_scenario_get_faults (scenario, &n);

  for (guint i = 0; fate == FAULT_IDLE && world->idle_faults != NULL && i < world->idle_faults->len; i++)
    g_ptr_array_add (texts, elector_scenario_format_fault (scenario, &faults[g_array_index (world->idle_faults, guint, i)]));
  for (guint i = 0; fate != FAULT_IDLE && i < n; i++)
    if (fate == FAULT_LATE ? faults[i].time > elector_scenario_get_until (scenario) : elector_world_is_waiting (world, i))
      g_ptr_array_add (texts, elector_scenario_format_fault (scenario, &faults[i]));
  return texts;
}

static void
add_faults (json_t *object, const char *key, ElectorRun *run, FaultFate fate)
{
  g_autoptr (GPtrArray) texts = list_faults (run, fate);

  if (texts->len > 0)
    json_object_set_new (object, key, elector_json_strings ((char **) texts->pdata));
}

/* A run from logs has no world that could play on. */
static ElectorOutlook *
make_outlook (const ElectorCliPrinter *self)
{
  const ElectorState *state = elector_trace_get_end (elector_run_get_trace (self->run));
  g_autoptr (ElectorScenario) inputs = NULL;
  ElectorOutlookRequest request;
  ElectorPlace end;

  if (self->skips_outlook || !elector_run_has_outlook (self->run) || elector_run_get_error (self->run) != NULL)
    return NULL;
  end = elector_run_get_place (self->run);
  inputs = elector_run_copy_inputs (self->run, &end);
  request = elector_scenario_request_outlook (inputs, end.time, end.n_events, elector_run_get_world (self->run));
  request.has_wrong_read = elector_safety_has_wrong_read (&state->safety);
  request.has_wrong_result = elector_state_has_wrong_result (state);
  return elector_outlook_new (&request, NULL, NULL, NULL);
}

static void
add_outlook (json_t *object, const ElectorCliPrinter *self, const ElectorConfig *config)
{
  g_autoptr (ElectorOutlook) outlook = make_outlook (self);
  g_auto (GStrv) remedy = outlook != NULL ? elector_outlook_list_remedy (outlook, config) : NULL;
  g_auto (GStrv) settings = outlook != NULL ? elector_outlook_list_settings (outlook, config) : NULL;

  if (outlook != NULL)
    json_object_set_new (object, "outlook", json_pack ("{s:s, s:o, s:o, s:o}",
                                                       "state", elector_outlook_state_to_id (outlook->state),
                                                       "text", elector_json_string (outlook->text),
                                                       "remedy", elector_json_strings (remedy),
                                                       "settings", elector_json_strings (settings)));
}

static const char *
get_outage_caveat (ElectorRun *run)
{
  ElectorPlace end = elector_run_get_place (run);
  g_autoptr (ElectorScenario) inputs = elector_run_copy_inputs (run, &end);
  guint n_faults;
  const ElectorFault *faults = elector_scenario_get_faults (inputs, &n_faults);

  return elector_outage_get_caveat (elector_scenario_get_network (inputs), faults, n_faults);
}

static const ElectorSystemPreset *
get_preset (const ElectorCliPrinter *self)
{
  return elector_scenario_get_preset (elector_run_get_scenario (self->run))->preset;
}

/* The time without a leader lies within the boot and the outages. */
static ElectorValidity
qualify_leaderless (const ElectorCliPrinter *self)
{
  gboolean is_simulated = self->checks != NULL;
  gboolean includes_boot = !self->watch.has_worked || self->watch.booted >= self->since;
  ElectorCircumstances circumstances = { 0 };

  if (is_simulated && includes_boot)
    circumstances = elector_outage_watch_describe_boot (&self->watch, elector_run_get_world (self->run));
  for (guint i = 0; i < self->outages->len; i++)
    elector_circumstances_add (&circumstances, g_array_index (self->outages, ElectorCliInterval, i).circumstances);
  return elector_preset_qualify (get_preset (self), circumstances, ELECTOR_END_ELECTION);
}

/* Flags a time that is unknown or a bound. The names of the members begin with prefix. */
static void
add_validity (json_t *object, const char *prefix, ElectorValidity validity)
{
  g_autofree char *flag = g_strconcat (prefix, validity.is_unknown ? "time_unknown" : "at_least", NULL);
  g_autofree char *note = g_strconcat (prefix, "time_note", NULL);

  if (!validity.is_unknown && !validity.is_bound)
    return;
  json_object_set_new (object, flag, json_true ());
  json_object_set_new (object, note, elector_json_string (validity.note));
}

static void
add_outages (json_t *object, const ElectorCliPrinter *self)
{
  json_t *outages = json_array ();
  const char *caveat = get_outage_caveat (self->run);

  for (guint i = 0; i < self->outages->len; i++)
    {
      const ElectorCliInterval *outage = &g_array_index (self->outages, ElectorCliInterval, i);
      gboolean has_ended = outage->span.high != ELECTOR_NEVER;
      json_t *item = json_pack ("{s:I, s:o?}", "start_us", (json_int_t) outage->span.low, "end_us",
                                has_ended ? json_integer (outage->span.high) : NULL);

      add_validity (item, "", outage->validity);
      json_array_append_new (outages, item);
    }
  json_object_set_new (object, "outages", outages);
  if (caveat != NULL)
    json_object_set_new (object, "outage_note", elector_json_string (caveat));
}

static void
add_failovers (json_t *object, const GArray *failovers)
{
  g_autoptr (json_t) lengths = json_array (), bounds = json_array ();
  gboolean has_bound = FALSE;

  for (guint i = 0; i < failovers->len; i++)
    {
      const ElectorCliInterval *failover = &g_array_index (failovers, ElectorCliInterval, i);

      if (failover->validity.is_unknown)
        continue;
      json_array_append_new (lengths, json_integer (failover->span.high - failover->span.low));
      json_array_append_new (bounds, json_boolean (failover->validity.is_bound));
      has_bound |= failover->validity.is_bound;
    }
  if (json_array_size (lengths) > 0)
    json_object_set (object, "failovers_us", lengths);
  if (has_bound)
    json_object_set (object, "failovers_at_least", bounds);
}

static void
print_summary_json (const ElectorCliPrinter *self, const ElectorCounts *counts, const ElectorState *end)
{
  g_autoptr (json_t) object = new_line (end->time, "summary");

  add_counts (object, counts, end);
  add_leaders (object, end);
  if (end->client.asked > 0)
    json_object_set_new (object, "writes", writes_to_json (counts));
  if (end->safety.history.n_reads > 0)
    json_object_set_new (object, "reads",
                         json_pack ("{s:I, s:I, s:I}", "asked", (json_int_t) counts->reads_asked, "answered",
                                    (json_int_t) counts->reads_answered, "refused", (json_int_t) counts->reads_refused));
  json_object_set_new (object, "properties", properties_to_json (self));
  add_faults (object, "idle_faults", self->run, FAULT_IDLE);
  add_faults (object, "late_faults", self->run, FAULT_LATE);
  if (self->checks != NULL)
    add_checks (object, self, end);
  add_outlook (object, self, end->config);
  if (end->judge.lease.is_stated)
    {
      json_object_set_new (object, "lease_margin_us", json_integer (end->judge.lease.margin));
      json_object_set_new (object, "lease_warning",
                           elector_json_take_string (elector_config_format_lease_warning (end->config)));
    }
  add_faults (object, "waiting_faults", self->run, FAULT_WAITING);
  add_failovers (object, self->failovers);
  add_validity (object, "leaderless_", qualify_leaderless (self));
  if (self->checks != NULL && !end->config->protocol->is_leaderless)
    add_outages (object, self);
  elector_cli_print_json (object, FALSE);
}

/* Prints a line whose text may contain names that a user chose. The mark of a verdict gives it its color. */
static void
print_escaped (const char *prefix, const char *separator, const char *text)
{
  g_autofree char *start = g_strconcat (prefix, separator, NULL);

  elector_cli_print_line (g_str_has_prefix (prefix, "✗")   ? ELECTOR_CLI_BAD
                          : g_str_has_prefix (prefix, "!") ? ELECTOR_CLI_NOTABLE
                          : g_str_has_prefix (prefix, "✓") ? ELECTOR_CLI_GOOD
                                                           : ELECTOR_CLI_PLAIN, start, text);
}

static void
print_timed (ElectorCliStyle style, ElectorTime time, const char *text)
{
  g_autofree char *clock = elector_format_clock (time);
  g_autofree char *start = g_strconcat (clock, "  ", NULL);

  elector_cli_print_line (style, start, text);
}

static void
print_outlook (const ElectorCliPrinter *self)
{
  const ElectorConfig *config = elector_scenario_get_config (elector_run_get_scenario (self->run));
  g_autoptr (ElectorOutlook) outlook = make_outlook (self);
  g_auto (GStrv) remedy = NULL, options = NULL;
  g_autofree char *faults = NULL, *settings = NULL, *arguments = NULL, *both = NULL;

  if (outlook == NULL)
    return;
  remedy = elector_outlook_list_remedy (outlook, config);
  options = elector_outlook_list_settings (outlook, config);
  faults = g_strjoinv (", ", remedy);
  arguments = g_strjoinv (" ", options);
  settings = elector_outlook_format_settings (outlook, config, ELECTOR_SETTINGS_SENTENCE);
  g_print ("\n");
  print_escaped (_("Outlook:"), " ", outlook->text);
  if (remedy[0] != NULL)
    print_escaped (_("Remedy:"), " ", faults);
  if (settings == NULL)
    return;
  /* Translators: a sentence like "The same run works with “Pre-vote”.", and options of the command line */
  both = g_strdup_printf (_("%s Add %s"), settings, arguments);
  print_escaped (_("Settings:"), " ", both);
}

/* Logs may begin after an election, and may not show who led. */
static const char *
get_quantity_name (const ElectorCliPrinter *self, const ElectorQuantity *quantity)
{
  if (elector_run_is_recorded (self->run) && g_str_equal (quantity->id, "leaderless"))
    return _("Time without a known leader");
  if (elector_run_is_recorded (self->run) && g_str_equal (quantity->id, "leaders-elected"))
    return _("Leadership periods");
  return _(quantity->name);
}

static char *
format_time (ElectorTime time, ElectorValidity validity)
{
  g_autofree char *text = elector_format_measured (time);

  if (validity.is_unknown)
    return g_strdup (_("unknown"));
  return validity.is_bound ? g_strdup_printf (_("at least %s"), text) : g_steal_pointer (&text);
}

/* Prints the note on a time, unless the summary has stated it already. */
static void
print_note (GString *stated, ElectorValidity validity)
{
  if (validity.note == NULL || strstr (stated->str, validity.note) != NULL)
    return;
  g_string_append_printf (stated, "%s ", validity.note);
  print_escaped (" ", " ", validity.note);
}

static void
print_quantity (const ElectorCliPrinter *self, const ElectorQuantity *quantity, const ElectorCounts *counts,
                const ElectorState *end, GString *stated)
{
  gint64 value = 0;
  gboolean is_known = elector_counts_get (counts, quantity, ELECTOR_ALL_PARTS, &value, NULL);
  ElectorValidity validity = g_str_equal (quantity->id, "leaderless") ? qualify_leaderless (self) : (ElectorValidity) { 0 };
  g_autofree char *duration = format_time (value, validity);

  /* A program that reports no candidates may still hold elections. */
  if (value == 0 && end->config->protocol->script != NULL && g_str_equal (quantity->id, "elections"))
    return;
  if (!is_known)
    return;
  g_print ("%s:", get_quantity_name (self, quantity));
  if ((quantity->flags & ELECTOR_QUANTITY_BY_TYPE) == 0 && quantity->unit == ELECTOR_UNIT_TIME)
    g_print (" %s", duration);
  else if ((quantity->flags & ELECTOR_QUANTITY_BY_TYPE) == 0)
    g_print (" %" PRIi64, value);
  else
    for (guint i = 0; i < elector_quantity_get_n_parts (quantity, end->config); i++)
      if (elector_state_uses_message (end, i) && elector_counts_get (counts, quantity, (int) i, &value, NULL))
        g_print ("  %s %" PRIi64, elector_protocol_get_message_name (end->config->protocol, i), value);
  g_print ("\n");
  if (validity.is_unknown || validity.is_bound)
    print_note (stated, validity);
}

static void
print_useless_faults (ElectorRun *run, void (*print) (const char *format, ...))
{
  for (FaultFate fate = 0; fate < N_FAULT_FATES; fate++)
    {
      g_autoptr (GPtrArray) texts = list_faults (run, fate);

      for (guint i = 0; i < texts->len; i++)
        print (fate == FAULT_IDLE   ? _("This fault had no effect: %s\n")
               : fate == FAULT_LATE ? _("This fault comes after the end: %s\n")
                                    : _("This fault did not happen, because no node had its role: %s\n"),
               (const char *) g_ptr_array_index (texts, i));
    }
}

/* Removes the last sentences of other from text, wherever it repeats them. */
static void
cut_repetition (char *text, const char *other)
{
  for (const char *ending = strstr (other, ". "); ending != NULL; ending = strstr (ending + 1, ". "))
    {
      char *found = strstr (text, ending);

      if (found != NULL)
        memmove (found + 1, found + strlen (ending), strlen (found + strlen (ending)) + 1);
    }
}

/* A failure has its warning on the first line, and its details on a second one. */
static void
print_failure (ElectorTrace *trace, ElectorProperty property, const ElectorFinding *finding)
{
  guint position = elector_warning_find (trace, property, finding, G_MAXUINT);
  g_autofree char *warning = elector_warning_format (trace, position);
  g_autofree char *overlap = elector_warning_format_overlap (trace, position);
  g_autofree char *why = elector_finding_format (finding, property, elector_trace_get_config (trace));

  if (warning != NULL)
    {
      g_autofree char *line = g_strjoin (" ", warning, overlap, NULL);

      print_escaped ("✗", " ", line);
      cut_repetition (why, warning);
    }
  print_escaped (warning != NULL ? " " : "✗", " ", why);
}

/* ✗ makes the exit status 1, ! is a violation that does not, ✓ holds, and – is undecided. Logs cannot fail. */
static void
print_property (const ElectorCliPrinter *self, ElectorProperty property)
{
  ElectorTrace *trace = elector_run_get_trace (self->run);
  const ElectorState *end = elector_trace_get_end (trace);
  ElectorFinding finding = elector_state_get_worst (end, property);
  const char *vacuous = finding.verdict == ELECTOR_VERDICT_HOLDS ? elector_state_explain_vacuous (end, property) : NULL;
  g_autofree char *text = NULL;

  if (!elector_run_is_recorded (self->run) && is_failure (finding.verdict, property, self->fail_on))
    {
      print_failure (trace, property, &finding);
      return;
    }
  if (is_irrelevant (end, property, finding.verdict)
      || ((list_untested (self, end) | list_unchecked (self, end)) >> property & 1) != 0)
    return;
  if (finding.verdict == ELECTOR_VERDICT_BROKEN)
    text = elector_warning_format_allowed (trace, property, &finding);
  if (text == NULL)
    text = elector_state_format_finding (end, &finding, property);
  print_escaped (elector_verdict_get_mark (vacuous != NULL ? ELECTOR_VERDICT_WAITING
                                                           : MIN (finding.verdict, ELECTOR_VERDICT_BROKEN)), " ",
                 vacuous != NULL ? vacuous : text);
}

/* Names the attributes that Elector would have checked under another name. */
static void
print_misnamed (const ElectorProtocol *protocol)
{
  g_autofree char *text = elector_python_attributes_format_misnamed (protocol->source);
  g_auto (GStrv) sentences = g_strsplit (text != NULL ? text : "", "\n", -1);

  for (guint i = 0; sentences[i] != NULL; i++)
    print_escaped ("–", " ", sentences[i]);
}

static void
print_checks (const ElectorCliPrinter *self, const ElectorState *end)
{
  guint32 untested = list_untested (self, end);
  g_autofree char *names = elector_criteria_format (untested);
  g_autofree char *note = g_strdup_printf (_("Not tested, because this run does not decide them: %s."), names);
  g_autofree char *unchecked = elector_protocol_format_unchecked (end->config->protocol, list_unchecked (self, end));

  for (guint i = ELECTOR_N_PROPERTIES; i < ELECTOR_CRITERION_CUSTOM; i++)
    if ((list_judged (self, end) >> i & 1) != 0)
      {
        ElectorVerdict verdict = get_verdict (self->checks, i);
        g_autofree char *mark = verdict == ELECTOR_VERDICT_HOLDS
                                  ? g_strdup ("✓")
                                  : g_strdup_printf ("%s %s.", is_failure (verdict, i, self->fail_on) ? "✗" : "!",
                                                     elector_criterion_to_id (i));
        gboolean is_allowed = verdict == ELECTOR_VERDICT_BROKEN && !is_failure (verdict, i, self->fail_on);
        g_autofree char *text = g_strjoin (" ", describe_check (self->checks, i),
                                           is_allowed ? _("An option that is a bug allows this.") : NULL, NULL);

        print_escaped (mark, " ", text);
      }
  if (untested != 0)
    print_escaped ("–", " ", note);
  if (elector_protocol_is_users (end->config->protocol))
    print_misnamed (end->config->protocol);
  if (unchecked != NULL)
    print_escaped ("–", " ", unchecked);
}

static void
print_verdicts (const ElectorCliPrinter *self, const ElectorState *end)
{
  const ElectorWorld *world = elector_run_get_world (self->run);

  for (guint i = 0; i < ELECTOR_N_PROPERTIES; i++)
    print_property (self, (ElectorProperty) i);
  print_checks (self, end);
  if (world != NULL && world->first_node_error.kind == ELECTOR_RECORD_ERROR)
    print_escaped ("✗", " ", _("An error has stopped a node. The properties above count that node as crashed."));
}

static void
print_margin (const ElectorConfig *config)
{
  g_autofree char *margin = elector_config_format_lease_margin (config);
  g_autofree char *warning = elector_config_format_lease_warning (config);

  if (margin != NULL)
    g_print ("\n%s\n", margin);
  if (warning != NULL)
    print_escaped (_("Warning:"), " ", warning);
}

#define FAILOVERS_SHOWN 5

static char *
format_length (const ElectorCliInterval *interval)
{
  return format_time (interval->span.high - interval->span.low, interval->validity);
}

/* Prints the notes on the intervals that are shown: the first ones, and one that is still open. */
static void
print_notes (GString *stated, const GArray *intervals)
{
  for (guint i = 0; i < intervals->len; i++)
    {
      const ElectorCliInterval *interval = &g_array_index (intervals, ElectorCliInterval, i);

      if (i < FAILOVERS_SHOWN || interval->span.high == ELECTOR_NEVER)
        print_note (stated, interval->validity);
    }
}

static void
print_failovers (const GArray *times, GString *stated)
{
  g_autoptr (GString) text = g_string_new (NULL);

  for (guint i = 0; i < MIN (times->len, FAILOVERS_SHOWN); i++)
    {
      g_autofree char *time = format_length (&g_array_index (times, ElectorCliInterval, i));

      g_string_append_printf (text, "%s%s", i > 0 ? ", " : "", time);
    }
  if (times->len > FAILOVERS_SHOWN) /* Translators: it follows a list of times */
    g_string_append_printf (text, _(", and %u more"), times->len - FAILOVERS_SHOWN);
  if (times->len > 0)
    g_print ("%s: %s\n", _("Failover time"), text->str);
  print_notes (stated, times);
}

/* Whether a leader takes writes, which then wait for an in-sync replica that does not fetch. */
static gboolean
delays_writes (const ElectorWorld *world)
{
  ElectorTopology topology = elector_world_get_topology (world);

  for (guint node = 1; node <= world->config.n_nodes && elector_config_has_controller (&world->config); node++)
    if (elector_topology_leads (&topology, node) && !elector_replica_refuses (&topology, node)
        && !elector_replica_is_outdated (&topology, node) && elector_replicas_list_missing (&topology, node).n > 0)
      return TRUE;
  return FALSE;
}

/* An outage that is still open is always shown. */
static void
print_outages (const ElectorCliPrinter *self, GString *stated)
{
  g_autoptr (GString) text = g_string_new (NULL);
  const char *caveat = get_outage_caveat (self->run);
  guint n_ended = self->outages->len - elector_outage_watch_is_down (&self->watch);
  g_autofree char *since = elector_format_clock (self->watch.outage.low);

  for (guint i = 0; i < MIN (n_ended, FAILOVERS_SHOWN); i++)
    {
      const ElectorCliInterval *outage = &g_array_index (self->outages, ElectorCliInterval, i);
      g_autofree char *length = outage->validity.is_unknown ? g_strdup (_("an unknown time")) : format_length (outage);
      g_autofree char *start = elector_format_clock (outage->span.low);

      /* Translators: the length of an outage, and when it began */
      g_string_append_printf (g_string_append (text, i > 0 ? ", " : ""), _("%s from %s"), length, start);
    }
  if (n_ended > FAILOVERS_SHOWN)
    g_string_append_printf (text, _(", and %u more"), n_ended - FAILOVERS_SHOWN);
  if (n_ended < self->outages->len)
    g_string_append_printf (g_string_append (text, n_ended > 0 ? "; " : ""),
                            delays_writes (elector_run_get_world (self->run)) ? _("the next write would wait, since %s")
                                                                              : _("still down at the end, since %s"), since);
  print_escaped (_("Outages:"), " ",
                 text->len > 0 ? text->str : self->watch.has_worked ? C_("outages", "none") : _("no leader was ever elected"));
  print_notes (stated, self->outages);
  if (caveat != NULL)
    print_escaped (" ", " ", caveat);
}

static void
print_summary_text (const ElectorCliPrinter *self, const ElectorCounts *counts, const ElectorState *end)
{
  g_autofree char *headline = elector_state_format_headline (end);
  g_autoptr (GString) stated = g_string_new (NULL);
  guint n;
  const ElectorQuantity *quantities = elector_quantities_get (&n);

  g_print ("\n");
  print_timed (ELECTOR_CLI_HEADLINE, end->time, headline);
  g_print ("\n");
  if (self->checks != NULL && !end->config->protocol->is_leaderless)
    print_outages (self, stated);
  print_failovers (self->failovers, stated);
  for (guint i = 0; i < n; i++)
    if ((quantities[i].flags & (ELECTOR_QUANTITY_COMPARED | ELECTOR_QUANTITY_WRITES)) != 0
        && (quantities[i].flags & ELECTOR_QUANTITY_BY_PROPERTY) == 0 && elector_counts_uses (counts, &quantities[i]))
      print_quantity (self, &quantities[i], counts, end, stated);
  if (end->safety.history.n_reads > 0)
    g_print (_("Reads: %u\nReads answered: %u\nReads failed: %u\n"), (guint) counts->reads_asked,
             (guint) counts->reads_answered, (guint) counts->reads_refused);
  print_verdicts (self, end);
  print_margin (end->config);
  print_useless_faults (self->run, g_print);
  print_outlook (self);
}

/* --- Printing as it goes --- */

static void
print_recipe_json (const ElectorCliPrinter *self)
{
  g_autoptr (json_t) object = new_line (self->since, "run");
  ElectorScenario *scenario = elector_run_get_scenario (self->run);

  elector_cli_add_recipe (object, scenario, elector_scenario_get_seed (scenario), self->run);
  elector_cli_print_json (object, FALSE);
}

static void
add_outage (ElectorCliPrinter *self)
{
  ElectorCliInterval outage = { .span = self->watch.outage };

  outage.circumstances = elector_outage_watch_describe_outage (&self->watch, elector_run_get_world (self->run));
  outage.validity = elector_preset_qualify (get_preset (self), outage.circumstances, ELECTOR_END_OUTAGE);
  g_array_append_val (self->outages, outage);
}

static void
add_failover (ElectorCliPrinter *self)
{
  const ElectorWorld *world = elector_run_get_world (self->run);
  ElectorCliInterval failover = { .span = { world->time - self->watch.failover, world->time } };

  failover.circumstances = elector_outage_watch_describe_failover (&self->watch, world);
  failover.validity = elector_preset_qualify (get_preset (self), failover.circumstances, ELECTOR_END_ELECTION);
  g_array_append_val (self->failovers, failover);
}

/* Like elector_run_step(), with the checks. An outage or a failover counts in full if it ends after self->since. */
static gboolean
step (ElectorCliPrinter *self, ElectorTime until)
{
  ElectorTrace *trace = elector_run_get_trace (self->run);
  const ElectorWorld *world = elector_run_get_world (self->run);
  guint position = elector_trace_get_length (trace);
  gboolean happened = elector_run_step (self->run, until);
  ElectorWatchNews news;

  check (self->checks, trace);
  for (; position < elector_trace_get_length (trace); position++)
    elector_outage_watch_fold (&self->watch, elector_trace_get_record (trace, position));
  news = elector_outage_watch_look (&self->watch, world);
  if ((news & ELECTOR_WATCH_OUTAGE_ENDED) != 0 && world->time >= self->since)
    add_outage (self);
  if ((news & ELECTOR_WATCH_FAILED_OVER) != 0 && world->time >= self->since)
    add_failover (self);
  return happened;
}

/* Like elector_run_advance(), for commands without a summary: names the faults without effect on standard error. */
void
elector_cli_advance (ElectorRun *run, ElectorTime until)
{
  elector_run_advance (run, until);
  print_useless_faults (run, g_printerr);
}

/* Like elector_cli_advance(), for output that needs every record: stops with an error as soon as the run passes the
 * trace limit. */
gboolean
elector_cli_advance_complete (ElectorRun *run, ElectorTime until, GError **error)
{
  while (elector_run_step (run, until))
    if (!elector_trace_check_complete (elector_run_get_trace (run), error))
      return FALSE;
  elector_cli_advance (run, until);
  return TRUE;
}

/* Says what is run, and starts counting. Everything before self->since must have happened, and nothing after. */
static void
begin (ElectorCliPrinter *self)
{
  ElectorTrace *trace = elector_run_get_trace (self->run);
  const ElectorState *end = elector_trace_get_end (trace);

  if (self->format == ELECTOR_CLI_JSON)
    print_recipe_json (self);
  if (self->since == 0)
    {
      elector_safety_init (&self->safety, end->config);
      return;
    }
  elector_safety_copy (&self->safety, &end->safety);
  elector_counts_read (&self->before, end);
  self->before.leaderless += end->n_leaders == 0 ? self->since - end->time : 0;
  self->printed = elector_trace_get_length (trace);
}

/* Returns the line for a verdict among the events, or NULL. A violation that is no failure is only stated, because the
 * summary explains it. The end of a violation is left out if its beginning was. */
static char *
format_verdict (ElectorCliPrinter *self, guint position)
{
  ElectorTrace *trace = elector_run_get_trace (self->run);
  const ElectorState *end = elector_trace_get_end (trace);
  const ElectorRecord *record = elector_trace_get_record (trace, position);
  ElectorProperty property = (ElectorProperty) record->detail;
  ElectorFinding finding = { record->time - record->c, record->time, (ElectorVerdict) record->code, record->node,
                             record->peer, record->a, record->b };
  gboolean fails = is_failure (finding.verdict, property, self->fail_on);
  g_autofree char *words = NULL, *evidence = NULL;
  char *warning = NULL;

  if (!fails && (self->stated >> property & 1) == 0 && is_irrelevant (end, property, ELECTOR_VERDICT_BROKEN))
    return NULL;
  self->stated = (self->stated & ~(1u << property)) | (guint) (finding.verdict >= ELECTOR_VERDICT_BROKEN) << property;
  if (self->all || finding.verdict < ELECTOR_VERDICT_BROKEN || elector_run_is_recorded (self->run))
    return elector_trace_format_record (trace, position);
  if (fails && (warning = elector_warning_format (trace, position)) != NULL)
    return warning;
  words = elector_finding_format_words (&finding, property, end->config);
  evidence = elector_finding_format_evidence (&finding, property, end->config);
  /* Translators: what is violated, and the evidence: "Two leaders at once: nodes 4 and 5." */
  return g_strdup_printf (C_("violation", "%s: %s."), words, evidence);
}

/* Prints the records that have come since this was last called. */
static void
print_records (ElectorCliPrinter *self)
{
  ElectorTrace *trace = elector_run_get_trace (self->run);
  const ElectorConfig *config = elector_trace_get_config (trace);

  for (; self->printed < elector_trace_get_length (trace); self->printed++)
    {
      const ElectorRecord *record = elector_trace_get_record (trace, self->printed);
      g_autofree char *text = NULL;

      if (self->format == ELECTOR_CLI_JSON)
        {
          elector_safety_fold (&self->safety, record);
          print_record_json (trace, self->printed, &self->safety);
        }
      else if (self->all || elector_record_is_notable (record, config->protocol))
        {
          text = record->kind == ELECTOR_RECORD_VERDICT ? format_verdict (self, self->printed)
                                                        : elector_trace_format_record (trace, self->printed);
          if (text != NULL)
            print_timed (elector_record_is_fault (record)      ? ELECTOR_CLI_NOTABLE
                         : record->kind == ELECTOR_RECORD_ROLE && record->detail == ELECTOR_ROLE_LEADER
                           ? ELECTOR_CLI_HEADLINE : ELECTOR_CLI_PLAIN, record->time, text);
        }
    }
}

static void
print_summary (ElectorCliPrinter *self)
{
  const ElectorState *end = elector_trace_get_end (elector_run_get_trace (self->run));
  ElectorCounts counts;

  elector_counts_read_since (&counts, end, &self->before);
  if (elector_outage_watch_is_down (&self->watch))
    add_outage (self);
  if (self->format == ELECTOR_CLI_JSON)
    print_summary_json (self, &counts, end);
  else
    print_summary_text (self, &counts, end);
}

/* The faults of a run that is on hold are all its steps. If a program lacks their names, it has passed no test. */
static gboolean
misses_steps (ElectorRun *run)
{
  ElectorScenario *scenario = elector_run_get_scenario (run);
  const ElectorProtocol *protocol = elector_scenario_get_config (scenario)->protocol;
  guint n_faults;
  const ElectorFault *faults = elector_scenario_get_faults (scenario, &n_faults);

  if (protocol->script == NULL || n_faults == 0 || faults[0].kind != ELECTOR_FAULT_HOLD)
    return FALSE;
  for (guint i = 1; i < n_faults; i++)
    if (faults[i].word != NULL && elector_fault_is_skipped (&faults[i], elector_scenario_get_config (scenario)))
      {
        g_autofree char *word = elector_escape_terminal (faults[i].word);

        g_printerr (_("elector-cli: undecided: the run needs the timer or message “%s”, which the program lacks\n"), word);
        return TRUE;
      }
  return FALSE;
}

/* Returns the criterion that is violated first among those that make the run fail, or ELECTOR_CRITERION_CUSTOM. The
 * criteria in fail_on do so even if the algorithm does not guarantee them. */
static guint
find_failure (const ElectorCliPrinter *self, guint32 fail_on, ElectorTime *time)
{
  const ElectorFinding *worst = elector_trace_get_end (elector_run_get_trace (self->run))->judge.worst;
  guint first = ELECTOR_CRITERION_CUSTOM;

  *time = ELECTOR_NEVER;
  for (guint i = 0; i < (self->checks != NULL ? ELECTOR_CRITERION_CUSTOM : ELECTOR_N_PROPERTIES); i++)
    {
      ElectorVerdict verdict = i < ELECTOR_N_PROPERTIES ? worst[i].verdict : get_verdict (self->checks, i);
      ElectorTime when = i < ELECTOR_N_PROPERTIES ? worst[i].time : self->checks->times[i];

      if (when < *time && is_failure (verdict, i, fail_on))
        {
          first = i;
          *time = when;
        }
    }
  return first;
}

/* A counterexample of the model checker holds the run from its start, and shows a violation that may be allowed. */
static guint
find_subject (const ElectorCliPrinter *self, ElectorTime *time)
{
  guint n_faults = 0;
  const ElectorFault *faults = elector_scenario_get_faults (elector_run_get_scenario (self->run), &n_faults);
  guint criterion = find_failure (self, self->fail_on, time);

  if (criterion == ELECTOR_CRITERION_CUSTOM && n_faults > 0 && faults[0].kind == ELECTOR_FAULT_HOLD)
    criterion = find_failure (self, ELECTOR_SAFETY_PROPERTIES & ~ELECTOR_PROPERTY_BIT (SINGLE_LEADER), time);
  if (criterion == ELECTOR_CRITERION_CUSTOM && n_faults > 0 && faults[0].kind == ELECTOR_FAULT_HOLD)
    criterion = find_failure (self, ELECTOR_PROPERTY_BIT (SINGLE_LEADER), time);
  return criterion;
}

/* Captions tell a run as it goes, so they cannot say what its failure depends on. */
static void
print_account (const ElectorCliPrinter *self)
{
  ElectorTrace *trace = elector_run_get_trace (self->run);
  const ElectorConfig *config = elector_trace_get_config (trace);
  ElectorPlace place = elector_run_get_place (self->run);
  ElectorTime time;
  guint criterion = find_subject (self, &time);
  g_autoptr (ElectorScenario) scenario = NULL;
  g_autoptr (ElectorAccount) account = NULL;
  g_auto (GStrv) lines = NULL;

  if (criterion == ELECTOR_CRITERION_CUSTOM || criterion == ELECTOR_CRITERION_NO_FLOOD || self->checks == NULL
      || elector_run_get_error (self->run) != NULL || config->n_nodes > ELECTOR_PLAN_MAX_NODES
      || elector_trace_find_time (trace, time) > MAX_EXPLAINED_RECORDS)
    return;
  scenario = elector_run_make_scenario (self->run, &place);
  account = elector_scenario_explain (scenario, criterion, time, elector_protocol_is_raft (config->protocol));
  if (account == NULL)
    return;
  lines = elector_account_format (account);
  g_print ("\n");
  g_print (_("The run violates %s.\n"), elector_criterion_to_id (criterion));
  for (guint i = 0; lines[i] != NULL; i++)
    print_escaped ("", "", lines[i]);
}

/* The exit status for a run that has come to its end. */
static int
conclude (const ElectorCliPrinter *self)
{
  ElectorRun *run = self->run;
  ElectorTime time;
  const GError *error = elector_run_get_error (run);
  const ElectorWorld *world = elector_run_is_recorded (run) ? NULL : elector_run_get_world (run);

  if (error != NULL)
    {
      g_autofree char *message = elector_escape_terminal (error->message);

      g_printerr ("elector-cli: %s\n", message);
      return ELECTOR_CLI_USAGE;
    }
  if (world != NULL && world->first_node_error.kind == ELECTOR_RECORD_ERROR)
    {
      g_autofree char *text = elector_record_format (&world->first_node_error, &world->config);
      g_autofree char *message = elector_escape_terminal (text);

      g_printerr ("elector-cli: %s\n", message);
      return ELECTOR_CLI_BROKEN;
    }
  if (!elector_run_is_faithful (run))
    g_printerr (_("elector-cli: the saved interventions do not match the events of this run\n"));
  if (find_failure (self, self->fail_on, &time) != ELECTOR_CRITERION_CUSTOM)
    return ELECTOR_CLI_BROKEN;
  return world != NULL && misses_steps (run) ? ELECTOR_CLI_STOPPED : ELECTOR_CLI_OK;
}

static void
finish (ElectorCliPrinter *self, ElectorTime until)
{
  elector_run_advance (self->run, until);
  check (self->checks, elector_run_get_trace (self->run));
}

/* The JSON of key events has no summary, so the warning about a lease goes to standard error. */
static void
report_lease_warning (const ElectorConfig *config)
{
  g_autofree char *warning = elector_config_format_lease_warning (config);
  g_autofree char *escaped = warning != NULL ? elector_escape_terminal (warning) : NULL;

  if (escaped != NULL)
    g_printerr ("%s %s\n", _("Warning:"), escaped);
}

/* Prints nothing if the key events exceed their limit. */
static gboolean
play_beats (ElectorCliPrinter *self, ElectorTime until, GError **error)
{
  ElectorTrace *trace = elector_run_get_trace (self->run);
  ElectorValidity validity;

  while (step (self, until))
    if (!elector_trace_check_beats (trace, error))
      return FALSE;
  finish (self, until);
  elector_trace_get_beats (trace);
  if (!elector_trace_check_beats (trace, error))
    return FALSE;
  print_useless_faults (self->run, g_printerr);
  if (self->format == ELECTOR_CLI_JSON)
    print_recipe_json (self);
  elector_cli_print_beats (trace, self->since, self->format);
  if (self->format != ELECTOR_CLI_TEXT)
    {
      report_lease_warning (elector_trace_get_config (trace));
      return TRUE;
    }
  print_account (self);
  validity = qualify_leaderless (self);
  if (validity.is_unknown) /* The times of the key events would pass for the product's. */
    elector_cli_print_line (ELECTOR_CLI_PLAIN, "", validity.note);
  if (self->checks != NULL && elector_run_get_error (self->run) == NULL)
    {
      g_print ("\n");
      print_verdicts (self, elector_trace_get_end (trace));
      print_margin (elector_trace_get_config (trace));
    }
  print_outlook (self);
  return TRUE;
}

static void
play_records (ElectorCliPrinter *self, ElectorTime until)
{
  while (self->since > 0 && step (self, self->since - 1))
    ;
  if (self->since > 0)
    elector_run_advance (self->run, self->since - 1);
  begin (self);
  do
    print_records (self);
  while (step (self, until));
  finish (self, until);
  print_records (self);
  elector_safety_clear (&self->safety);
  if (elector_run_get_error (self->run) == NULL) /* otherwise it has not come to its end */
    print_summary (self);
}

/* Plays a run to its end, unless it was recorded, and prints it. Returns the exit status for it. */
int
elector_cli_print_run (ElectorCliPrinter *self)
{
  ElectorTime until = elector_scenario_get_until (elector_run_get_scenario (self->run));
  g_autoptr (GArray) failovers = g_array_new (FALSE, FALSE, sizeof (ElectorCliInterval));
  g_autoptr (GArray) outages = g_array_new (FALSE, FALSE, sizeof (ElectorCliInterval));
  g_auto (Checks) checks = { 0 };
  g_autoptr (GError) error = NULL;
  int status;

  self->failovers = failovers;
  self->outages = outages;
  if (!elector_run_is_recorded (self->run))
    {
      checks_init (&checks, elector_run_get_trace (self->run));
      self->checks = &checks;
      elector_outage_watch_init (&self->watch, elector_run_get_world (self->run));
      check (&checks, elector_run_get_trace (self->run));
    }
  if (self->beats)
    play_beats (self, until, &error);
  else
    play_records (self, until);
  if (error != NULL)
    g_printerr ("elector-cli: %s\n", error->message);
  status = error != NULL ? ELECTOR_CLI_USAGE : conclude (self);
  self->checks = NULL;
  return status;
}
