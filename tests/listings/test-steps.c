/* SPDX-License-Identifier: GPL-3.0-or-later */

/* This Step for the algorithms in C. The oracle is the listing itself, run as a program from the start: its states come
 * from Python alone, without any converter. ELECTOR_TEST_RUNS sets the number of random runs for each algorithm. */

#include "scenarios.h"
#include "size.h"
#include "twin.h"

#include "core/listing-converter.h"
#include "core/node-ids.h"
#include "protocols/bully.h"
#include "protocols/raft.h"
#include "run/scenario-preset.h"
#include "run/step-text.h"
#include "script/probe.h"
#include "session/elector-step-probe.h"

#include <locale.h>
#include <stdlib.h>
#include <string.h>

#define EVENTS_MAX 1500

/* A kind of event is probed so often in each run. Heartbeats would otherwise take nearly all the time. */
#define SAMPLES_PER_KIND 2

typedef struct
{
  guint n_events; /* that run code */
  guint n_with_values;
  guint n_excused; /* without values, for the one reason that assert_complete() allows */
} Share;

static ElectorStepOutline *
find_outline (ElectorStepProbe *probe, ElectorRun *run, guint event)
{
  ElectorStepOutline *outline = elector_step_probe_find (probe, run, event);

  while (elector_step_probe_is_busy (probe))
    {
      g_main_context_iteration (NULL, FALSE);
      g_usleep (200);
      outline = elector_step_probe_find (probe, run, event);
    }
  return outline;
}

/* Returns the text of all rows, with every call open. */
static char *
format_outline (ElectorStepOutline *outline)
{
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < outline->rows->len; i++)
    {
      const ElectorStepRow *row = elector_step_outline_get_row (outline, i);
      g_autofree char *values = g_strjoinv (" | ", row->values.texts);

      g_string_append_printf (text, "%u %s%s | %s\n", row->line + 1, row->kind == ELECTOR_STEP_ROW_SKIPPED ? "· " : "",
                              row->code, values);
    }
  return g_string_free (text, FALSE);
}

static int
compare_strings (gconstpointer one, gconstpointer other)
{
  return strcmp (*(char *const *) one, *(char *const *) other);
}

/* C does not record in which order the keys of a dict were inserted, so the items are sorted. Of a dict that is
 * abbreviated, only the length remains. */
static gboolean
sort_dict (const GMatchInfo *match, GString *result, gpointer data)
{
  g_autofree char *inner = g_match_info_fetch (match, 1);
  g_auto (GStrv) items = g_regex_split_simple (", (?![^(]*\\))", inner, 0, 0);
  g_autofree char *sorted = NULL;

  qsort (items, g_strv_length (items), sizeof *items, compare_strings);
  sorted = g_strjoinv (", ", items);
  g_string_append_printf (result, "{%s}", g_str_has_prefix (inner, "…") ? "…" : sorted);
  return FALSE;
}

/* Returns the numbers of a text at the odd indices, and what lies between them at the even ones. */
static GStrv
split_numbers (const char *text)
{
  g_autoptr (GRegex) dict = g_regex_new ("{([^{}]*: [^{}]*)}", 0, 0, NULL);
  g_autofree char *sorted = g_regex_replace_eval (dict, text, -1, 0, 0, sort_dict, NULL, NULL);

  return g_regex_split_simple ("(?:≈)?(-?\\d+(?:\\.\\d+)?(?:e-\\d+)?)", sorted, 0, 0);
}

/* Times may differ by the microsecond that twin_delay_timers() adds to the timeouts. */
static gboolean
is_same_text (const char *text, const char *twin)
{
  g_auto (GStrv) parts = NULL;
  g_auto (GStrv) twin_parts = NULL;
  gboolean is_same = FALSE;

  if (g_str_equal (text, twin))
    return TRUE;
  parts = split_numbers (text);
  twin_parts = split_numbers (twin);
  is_same = g_strv_length (parts) == g_strv_length (twin_parts);
  for (guint i = 0; is_same && parts[i] != NULL; i++)
    is_same = i % 2 == 0
                  ? g_str_equal (parts[i], twin_parts[i])
                  : G_APPROX_VALUE (g_ascii_strtod (parts[i], NULL), g_ascii_strtod (twin_parts[i], NULL), 1.5e-6);
  return is_same;
}

/* A converter may leave out a stale attribute. An assignment to it then reads "x = 2" instead of "x: 1 → 2", even if it
 * changes nothing. Those changes are removed from the twin's row as well. The same holds for a `target` of 0 in a Kafka
 * partition. */
static void
assert_same_row (const ElectorStepRow *row, const ElectorStepRow *twin, const char *context)
{
  g_autoptr (GString) omitted = g_string_new (" ");
  g_autoptr (GString) actual = g_string_new (NULL);
  g_autoptr (GString) expected = g_string_new (NULL);

  for (char **text = row->values.texts; *text != NULL; text++)
    if (row->kind == ELECTOR_STEP_ROW_RAN && !row->is_call
        && g_regex_match_simple ("^([\\w.]+ = |target\\[\\d+\\] = 0$)", *text, 0, 0))
      g_string_append_printf (omitted, "%.*s ", (int) strcspn (*text, " "), *text);
    else
      g_string_append_printf (actual, "%s|", *text);
  for (char **text = twin->values.texts; *text != NULL; text++)
    {
      g_autofree char *name = g_strdup_printf (" %.*s ", (int) strcspn (*text, " :["), *text);

      if (strstr (omitted->str, name) == NULL)
        g_string_append_printf (expected, "%s|", *text);
    }
  if (row->line != twin->line || row->kind != twin->kind
      || (!is_same_text (actual->str, expected->str) && (omitted->len == 1 || actual->len > 0)))
    g_error ("Line %u differs.\n%s", row->line + 1, context);
}

static void
assert_same_outline (ElectorStepOutline *outline, ElectorStepOutline *twin, ElectorRun *run)
{
  g_autofree char *actual = format_outline (outline);
  g_autofree char *expected = format_outline (twin);
  g_autofree char *scenario = elector_scenario_to_data (elector_run_get_scenario (run));
  g_autofree char *context = g_strdup_printf ("C:\n%s\nPython:\n%s\n%s", actual, expected, scenario);

  if (!twin->has_values || outline->rows->len != twin->rows->len)
    g_error ("The rows differ.\n%s", context);
  for (guint i = 0; i < outline->rows->len; i++)
    assert_same_row (elector_step_outline_get_row (outline, i), elector_step_outline_get_row (twin, i), context);
}

/* Each receiver that the rows name counts 1 for its node, and each SEND record of the trace counts -1. A transfer
 * asks every leader within one event, but the rows show only the step of the first leader. */
static void
assert_sends_of_trace (ElectorStepOutline *outline, ElectorTrace *trace, guint event)
{
  const ElectorConfig *config = elector_trace_get_config (trace);
  g_autofree int *balances = g_new0 (int, config->n_nodes + 1);

  for (guint i = 0; i < outline->rows->len; i++)
    for (char **text = elector_step_outline_get_row (outline, i)->values.texts; *text != NULL; text++)
      {
        const char *arrow = strstr (*text, "→ node");
        g_auto (GStrv) ids = g_strsplit (arrow != NULL ? strchr (arrow + strlen ("→ "), ' ') : "", ",", -1);

        for (char **id = ids; *id != NULL; id++)
          balances[elector_config_find_id (config, g_ascii_strtoull (*id, NULL, 10))]++;
      }
  for (guint i = event; i < elector_trace_find_event_end (trace, event); i++)
    {
      const ElectorRecord *record = elector_trace_get_record (trace, i);

      if (record->kind == ELECTOR_RECORD_SEND && record->node == elector_trace_get_record (trace, event)->node
          && !elector_protocol_is_client_message (config->protocol, record->detail))
        balances[record->peer]--;
    }
  for (guint node = 0; node <= config->n_nodes; node++)
    g_assert_cmpint (balances[node], ==, 0);
}

/* The view says that no code ran, so the trace must have no line, send or timer. The world forwards writes itself. */
static void
assert_no_code (ElectorTrace *trace, guint event)
{
  guint write = elector_trace_get_config (trace)->protocol->write_message;

  for (guint i = event; i < elector_trace_find_event_end (trace, event); i++)
    {
      const ElectorRecord *record = elector_trace_get_record (trace, i);

      g_assert_cmpuint (record->kind, !=, ELECTOR_RECORD_STEP);
      g_assert_cmpuint (record->kind, !=, ELECTOR_RECORD_SET_TIMER);
      g_assert_true (record->kind != ELECTOR_RECORD_SEND || (write != 0 && record->detail == write));
    }
}

/* Two events are of one kind if they have the same input and labels. Returns NULL if the event runs no code. */
static char *
classify (ElectorTrace *trace, guint event)
{
  const ElectorRecord *head = elector_trace_get_record (trace, event);
  g_autoptr (GString) labels = g_string_new (NULL);

  for (guint i = event; i < elector_trace_find_event_end (trace, event); i++)
    if (elector_trace_get_record (trace, i)->kind == ELECTOR_RECORD_STEP)
      g_string_append_printf (labels, " %u", elector_trace_get_record (trace, i)->code);
  if (labels->len == 0 && !elector_record_may_run_code (head))
    return NULL;
  return g_strdup_printf ("%u %u%s", head->kind, head->detail, labels->str);
}

static guint
find_next_event (ElectorRun *run, guint event, ElectorTime until)
{
  ElectorTrace *trace = elector_run_get_trace (run);
  guint end = elector_trace_find_event_end (trace, event);

  if (end == elector_trace_get_length (trace) && !elector_run_step (run, until))
    return 0;
  return elector_trace_find_event_end (trace, event);
}

/* Probes the events of a run, and counts each event like the last sample of its kind. */
static void
check_run (ElectorScenario *scenario, Share *share)
{
  const ElectorConfig *config = elector_scenario_get_config (scenario);
  g_autoptr (ElectorScript) script = twin_new (config->protocol, config->rules);
  g_autoptr (ElectorScenario) adopted = twin_adopt (scenario, script);
  g_autoptr (ElectorScenario) delayed = twin_delay_timers (scenario);
  g_autoptr (ElectorRun) c = elector_run_new (delayed);
  g_autoptr (ElectorRun) python = elector_run_new (adopted);
  g_autoptr (ElectorStepProbe) probe = elector_step_probe_new ();
  g_autoptr (ElectorStepProbe) twin_probe = elector_step_probe_new ();
  g_autoptr (GHashTable) counts = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  ElectorTrace *trace = elector_run_get_trace (c);
  ElectorTime until = elector_scenario_get_until (scenario);
  guint event = 0;
  guint twin_event = 0;

  for (guint i = 0; i < EVENTS_MAX && (event = find_next_event (c, event, until)) != 0 && !twin_has_left (c); i++)
    {
      g_autofree char *kind = classify (trace, event);
      guint count = kind != NULL ? GPOINTER_TO_UINT (g_hash_table_lookup (counts, kind)) : 0;
      ElectorStepOutline *outline = NULL;

      twin_event = find_next_event (python, twin_event, until);
      if (kind == NULL)
        continue;
      outline = count < SAMPLES_PER_KIND || g_test_slow () ? find_outline (probe, c, event) : NULL;
      if (outline != NULL && outline->rows->len == 0 && elector_step_probe_get_error (probe) == NULL)
        {
          assert_no_code (trace, event);
          continue;
        }
      share->n_events++;
      if (outline != NULL && !outline->has_values)
        {
          g_autofree char *options = twin_describe (config->protocol, config->rules);

          g_test_message ("%s, event %s: %s", options, kind, elector_step_probe_get_error (probe)->message);
          share->n_excused += strstr (elector_step_probe_get_error (probe)->message, "no attribute 'clean'") != NULL;
          continue;
        }
      share->n_with_values++;
      if (outline == NULL)
        continue;
      assert_sends_of_trace (outline, trace, event);
      assert_same_outline (outline, find_outline (twin_probe, python, twin_event), c);
      g_hash_table_insert (counts, g_steal_pointer (&kind), GUINT_TO_POINTER (count + 1));
    }
}

static ElectorScenario *
replace_rules (ElectorScenario *scenario, guint32 rules)
{
  g_auto (ElectorScenarioParts) parts = { 0 };

  elector_scenario_parts_copy (&parts, scenario);
  parts.config.rules = rules;
  return elector_scenario_new (&parts);
}

/* Bully and Raft get most of the time. A run with logs takes about twice as long as one without. */
static guint
count_runs (const ElectorProtocol *protocol)
{
  const char *wanted = g_getenv ("ELECTOR_TEST_RUNS");
  guint runs = protocol == &elector_bully || protocol == &elector_raft ? 80 : protocol->has_log ? 20 : 40;

  return wanted != NULL ? (guint) g_ascii_strtoull (wanted, NULL, 10) : MAX (elector_test_scale (runs), 4);
}

static void
report (const char *what, const Share *share)
{
  g_test_message ("Share of %s: %u of %u events have values", what, share->n_with_values, share->n_events);
  g_assert_cmpuint (share->n_events, >, 0);
}

/* The converter of a Kafka partition lacks `disk.clean` if a broker has restarted before it accepted any metadata. */
static void
assert_complete (const Share *share)
{
  g_assert_cmpuint (share->n_with_values + share->n_excused, ==, share->n_events);
  g_assert_cmpuint (share->n_excused, <=, share->n_events / 500);
}

/* Every fourth run has no options. */
static void
test_random (gconstpointer data)
{
  const ElectorProtocol *protocol = data;
  Share plain = { 0 };
  Share optional = { 0 };

  g_assert_true (elector_protocol_can_probe (protocol));
  for (guint run = 0; run < count_runs (protocol); run++)
    {
      g_autoptr (ElectorScenario) drawn = draw_scenario (protocol, run);
      g_autoptr (ElectorScenario) scenario = run % 4 == 0 ? replace_rules (drawn, 0) : g_object_ref (drawn);

      check_run (scenario, elector_scenario_get_config (scenario)->rules == 0 ? &plain : &optional);
    }
  report ("runs without options", &plain);
  assert_complete (&plain);
  if (protocol->n_rules > 0)
    report ("runs with options", &optional);
  if (protocol != &elector_raft)
    assert_complete (&optional);
  g_assert_cmpuint (plain.n_with_values + optional.n_with_values, >=, (plain.n_events + optional.n_events) * 9 / 10);
}

/* A preset has its own options and timeouts, and gets the faults of a random run. */
static void
test_preset (gconstpointer data)
{
  const ElectorSystemPreset *found = elector_preset_find (data, NULL);
  g_autoptr (ElectorScenario) smallest = elector_scenario_new_preset (found, 3, NULL, NULL, NULL);
  const ElectorProtocol *protocol = elector_scenario_get_config (smallest)->protocol;
  Share share = { 0 };

  for (guint run = 0; run < count_runs (protocol) / 4; run++)
    {
      g_autoptr (ElectorScenario) preset = elector_scenario_new_preset (found, 3 + run % 2 * 2, NULL, NULL, NULL);
      g_autoptr (ElectorScenario) scenario = draw_faults (preset, run);

      check_run (scenario, &share);
    }
  report (data, &share);
  assert_complete (&share);
}

/* A timeout without a range needs no random number, but the listing still keeps track of `redraw`. */
static void
test_fixed_timeout (void)
{
  g_auto (ElectorScenarioParts) parts = { 0 };
  g_autoptr (ElectorScenario) fixed = NULL;
  g_autoptr (ElectorScenario) scenario = NULL;
  Share share = { 0 };

  elector_scenario_parts_init (&parts, &elector_raft, 3);
  parts.config.rules = 1U << RAFT_RULE_KEEPS_TIMEOUT;
  g_assert_true (elector_scenario_parts_set (&parts, "election-timeout", "700ms", NULL));
  fixed = elector_scenario_new (&parts);
  scenario = draw_faults (fixed, 1);
  check_run (scenario, &share);
  report ("a fixed timeout", &share);
  assert_complete (&share);
}

/* --- Planted differences --- */

static ElectorRecordKind planted;

/* Bully with one difference from its listing, in the step that answers an ELECTION. */
static void
step_differently (gpointer state, const ElectorInput *input, ElectorEffects *effects)
{
  elector_bully_step (state, input, effects);
  if (input->kind != ELECTOR_INPUT_MESSAGE || input->message.type != BULLY_ELECTION)
    return;
  if (planted == ELECTOR_RECORD_ROLE)
    ((BullyState *) state)->settled ^= 1;
  if (planted == ELECTOR_RECORD_STOP_TIMER)
    elector_effects_stop_timer (effects, BULLY_TIMER_ANSWER);
  for (ElectorRecord *effect = effects->items; effect < effects->items + effects->length; effect++)
    if (effect->kind == ELECTOR_RECORD_SEND && planted == ELECTOR_RECORD_SEND)
      effect->peer = effect->peer % input->config->n_nodes + 1;
    else if (effect->kind == ELECTOR_RECORD_SEND && planted == ELECTOR_RECORD_CONTENT)
      effect->code |= BULLY_FLAG_ANSWER;
    else if (effect->kind == ELECTOR_RECORD_SET_TIMER && planted == ELECTOR_RECORD_SET_TIMER)
      effect->a += 2;
}

static void
test_planted (void)
{
  static const ElectorRecordKind kinds[] = { ELECTOR_RECORD_START,      ELECTOR_RECORD_SEND,
                                             ELECTOR_RECORD_CONTENT,    ELECTOR_RECORD_SET_TIMER,
                                             ELECTOR_RECORD_STOP_TIMER, ELECTOR_RECORD_ROLE };
  ElectorProtocol protocol = elector_bully;
  g_autoptr (ElectorStepProbe) probe = elector_step_probe_new ();

  protocol.step = step_differently;
  for (guint i = 0; i < G_N_ELEMENTS (kinds); i++)
    {
      g_autoptr (ElectorScenario) scenario = elector_scenario_new_standard (&protocol, 5, 1);
      g_autoptr (ElectorRun) run = elector_run_new (scenario);
      ElectorTrace *trace = elector_run_get_trace (run);
      const ElectorRecord *head = NULL;
      ElectorStepOutline *outline = NULL;
      guint event = 0;

      planted = kinds[i];
      elector_run_advance (run, ELECTOR_SEC);
      elector_run_intervene (run, &(ElectorFault) { .kind = ELECTOR_FAULT_CAMPAIGN, .node = 2 });
      do
        head = elector_trace_get_record (trace, event = find_next_event (run, event, ELECTOR_NEVER));
      while (head->kind != ELECTOR_RECORD_DELIVER || head->detail != BULLY_ELECTION || head->node != 3);
      outline = find_outline (probe, run, event);
      g_assert_cmpint (outline->has_values, ==, planted == ELECTOR_RECORD_START);

      /* Without values, the rows are the labeled lines of this very event. */
      g_assert_cmpstr (elector_step_outline_get_row (outline, outline->has_values ? 1 : 0)->code, ==,
                       "self.send(sender, \"OK\")");
    }
}

/* An algorithm that was written for release 1.11 names its converter itself. */
static void
test_named_converter (void)
{
  static const ElectorListingConverter converter = { 0 };
  ElectorProtocol protocol = elector_bully;

  protocol.listing = "other.py";
  g_assert_false (elector_protocol_can_probe (&protocol));
  protocol.converter = &converter;
  g_assert_true (elector_protocol_can_probe (&protocol));
}

int
main (int argc, char **argv)
{
  setlocale (LC_CTYPE, "C.UTF-8");
  g_test_init (&argc, &argv, NULL);
  twin_add_tests ("/listing-steps/random", test_random);
  g_test_add_data_func ("/listing-steps/preset/etcd", "etcd", test_preset);
  g_test_add_data_func ("/listing-steps/preset/mongodb", "mongodb", test_preset);
  g_test_add_data_func ("/listing-steps/preset/kubernetes", "kubernetes", test_preset);
  g_test_add_data_func ("/listing-steps/preset/kafka", "kafka", test_preset);
  g_test_add_data_func ("/listing-steps/preset/kafka-partition", "kafka-partition", test_preset);
  g_test_add_func ("/listing-steps/fixed-timeout", test_fixed_timeout);
  g_test_add_func ("/listing-steps/planted", test_planted);
  g_test_add_func ("/listing-steps/named-converter", test_named_converter);
  return g_test_run ();
}
