/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A simulated run, written down as etcd would have, and read again: the same happened. */

#include "run-fixture.h"

#include "export/export.h"
#include "protocols/raft.h"
#include "logs/replay/elector-replay.h"
#include "trace/beats.h"

#include <glib/gstdio.h>
#include <string.h>

#define N_SEEDS 60
#define N_NODES 3

/* Some day in 2026. */
#define START (G_GINT64_CONSTANT (1797488502) * G_USEC_PER_SEC)

typedef struct
{
  char *folder;
  GPtrArray *files;
} Logs;

static void
logs_clear (Logs *self)
{
  for (guint i = 0; i < self->files->len; i++)
    g_file_delete (self->files->pdata[i], NULL, NULL);
  g_rmdir (self->folder);
  g_ptr_array_unref (self->files);
  g_free (self->folder);
}

/* One file a text: a.log, b.log, .. */
static void
logs_write (Logs *self, const char *const *texts, guint n)
{
  self->folder = g_dir_make_tmp ("elector-logs-XXXXXX", NULL);
  self->files = g_ptr_array_new_with_free_func (g_object_unref);
  for (guint i = 0; i < n; i++)
    {
      g_autofree char *name = g_strdup_printf ("%c.log", 'a' + (int) i);
      g_autofree char *path = g_build_filename (self->folder, name, NULL);

      g_assert_true (g_file_set_contents (path, texts[i], -1, NULL));
      g_ptr_array_add (self->files, g_file_new_for_path (path));
    }
}

static ElectorDiagnosis *
logs_diagnose (const Logs *self)
{
  g_autoptr (GFile) folder = g_file_new_for_path (self->folder);
  g_autoptr (GError) error = NULL;
  g_autoptr (ElectorLogSet) set = elector_log_set_new (&(ElectorLogInput) { "logs", folder }, 1,
                                                       &(ElectorImportOptions) { 0 }, NULL, &error);

  g_assert_no_error (error);
  return elector_diagnosis_new (set, NULL, NULL);
}

static ElectorReplay *
logs_read (const Logs *self, GError **error)
{
  g_autoptr (ElectorDiagnosis) diagnosis = logs_diagnose (self);

  g_assert_cmpuint (elector_diagnosis_get_reports (diagnosis)->len, ==, 1);
  return elector_replay_new (diagnosis, elector_diagnosis_get_reports (diagnosis)->pdata[0], error);
}

static ElectorTrace *
get_trace (ElectorReplay *replay)
{
  return elector_recording_get_trace (ELECTOR_RECORDING (replay));
}

/* --- Writing logs like etcd --- */

/* Member 1 is called a1, and so on. */
static ElectorTime clock_ahead;

static void
add_line (GString *log, ElectorTime time, const char *format, ...)
{
  gint64 now = START + clock_ahead + time;
  g_autoptr (GDateTime) date = g_date_time_new_from_unix_utc (now / G_USEC_PER_SEC);
  g_autofree char *seconds = g_date_time_format (date, "%FT%T"), *message = NULL;
  va_list args;

  va_start (args, format);
  message = g_strdup_vprintf (format, args);
  va_end (args);
  g_string_append_printf (log, "{\"level\":\"info\",\"ts\":\"%s.%03dZ\",\"caller\":\"raft/raft.go:1\","
                          "\"msg\":\"%s\"}\n", seconds, (int) (now % G_USEC_PER_SEC / 1000), message);
}

static void
write_step (GString *log, const ElectorRecord *step, const ElectorNodeState *before)
{
  guint id = step->node, term = before->status.term;

  switch (step->code)
    {
    case RAFT_STEP_NO_LEADER:
    case RAFT_STEP_NO_MAJORITY:
      add_line (log, step->time, "a%u is starting a new election at term %u", id, term);
      break;
    case RAFT_STEP_HIGHER_TERM:
      add_line (log, step->time, "a%u [term: %u] received a MsgVote message with higher term from a%u [term: %u]", id,
                term, step->a, step->b);
      break;
    case RAFT_STEP_GRANT_VOTE:
      add_line (log, step->time, "a%u [logterm: 1, index: 3, vote: 0] cast MsgVote for a%u [logterm: 1, index: 3] at "
                "term %u", id, step->a, step->b);
      break;
    case RAFT_STEP_ALREADY_VOTED:
    case RAFT_STEP_STALE_LOG:
      add_line (log, step->time, "a%u [logterm: 1, index: 3, vote: 0] rejected MsgVote from a%u [logterm: 1, index: 3] "
                "at term %u", id, step->a, term);
      break;
    case RAFT_STEP_STAND_BY_LEADER:
      add_line (log, step->time, "a%u [logterm: 1, index: 3, vote: 0] ignored MsgVote from a%u [logterm: 1, index: 3] "
                "at term %u: lease is not expired (remaining ticks: 3)", id, step->a, term);
      break;
    case RAFT_STEP_COUNT_VOTE:
      add_line (log, step->time, "a%u received MsgVoteResp from a%u at term %u", id, step->a, term);
      break;
    case RAFT_STEP_NO_QUORUM:
      add_line (log, step->time, "a%u stepped down to follower since quorum is not active", id);
      break;
    default:
      break;
    }
}

/* What the run says of one node from a head on, as lines of its log. */
static void
write_event (GString *log, ElectorTrace *trace, guint position, const ElectorState *before)
{
  static const char *const roles[] = { "follower", "pre-candidate", "candidate", "leader" };
  const ElectorRecord *head = elector_trace_get_record (trace, position);
  const ElectorNodeState *node = head->node != 0 ? &before->nodes[head->node - 1] : NULL;
  guint end = elector_trace_find_event_end (trace, position), term = node != NULL ? node->status.term : 0;

  if (head->kind == ELECTOR_RECORD_BOOT || head->kind == ELECTOR_RECORD_RECOVER)
    add_line (log, head->time, "newRaft a%u [peers: [], term: %u, commit: 0, applied: 0]", head->node, term);
  for (guint i = position; i < end; i++)
    {
      const ElectorRecord *record = elector_trace_get_record (trace, i);

      if (record->kind == ELECTOR_RECORD_TERM)
        term = record->c;
    }
  for (guint i = position; i < end && node != NULL; i++)
    {
      const ElectorRecord *record = elector_trace_get_record (trace, i);

      if (record->kind == ELECTOR_RECORD_STEP)
        write_step (log, record, node);
      else if (record->kind == ELECTOR_RECORD_ROLE)
        add_line (log, record->time, "a%u became %s at term %u", record->node, roles[record->detail], term);
      else if (record->kind == ELECTOR_RECORD_LEADER && record->peer != 0)
        add_line (log, record->time, "raft.node: a%u elected leader a%u at term %u", record->node, record->peer, term);
      else if (record->kind == ELECTOR_RECORD_LEADER)
        add_line (log, record->time, "raft.node: a%u lost leader a%u at term %u", record->node, node->status.leader,
                  term);
    }
}

/* ahead: by how much the clock of node i + 1 is ahead. */
static void
write_run (Logs *logs, ElectorRun *run, const ElectorTime *ahead)
{
  ElectorTrace *trace = elector_run_get_trace (run);
  GString *texts[N_NODES];
  const char *strings[N_NODES];
  ElectorState state = { 0 };
  guint position = G_MAXUINT, length = elector_trace_get_length (trace);

  for (guint i = 0; i < N_NODES; i++)
    texts[i] = g_string_new (NULL);
  for (guint i = 0; i < length; i = elector_trace_find_event_end (trace, i))
    {
      const ElectorRecord *head = elector_trace_get_record (trace, i);

      if (head->node == 0 || head->kind == ELECTOR_RECORD_VERDICT)
        continue;
      clock_ahead = ahead != NULL ? ahead[head->node - 1] : 0;
      elector_trace_seek (trace, &state, &position, i, head->time);
      write_event (texts[head->node - 1], trace, i, &state);
    }
  for (guint i = 0; i < N_NODES; i++)
    strings[i] = texts[i]->str;
  logs_write (logs, strings, N_NODES);
  for (guint i = 0; i < N_NODES; i++)
    g_string_free (texts[i], TRUE);
  elector_state_clear (&state);
}

/* --- Reading them --- */

/* "2 leads 3, 1 leads 4": who led, and which term. */
static char *
list_crowns (ElectorTrace *trace)
{
  GString *text = g_string_new (NULL);
  guint32 terms[N_NODES + 1] = { 0 };

  for (guint i = 0; i < elector_trace_get_length (trace); i++)
    {
      const ElectorRecord *record = elector_trace_get_record (trace, i);

      if (record->kind == ELECTOR_RECORD_TERM)
        terms[record->node] = record->c;
      else if (record->kind == ELECTOR_RECORD_ROLE && record->detail == ELECTOR_ROLE_LEADER)
        g_string_append_printf (text, "%u leads %u, ", record->node, terms[record->node]);
    }
  return g_string_free (text, FALSE);
}

static ElectorRun *
make_run (guint64 seed)
{
  g_autoptr (ElectorScenario) random = run_fixture_make_random_of ("raft", seed, N_NODES, 20 * ELECTOR_SEC);
  ElectorScenarioParts parts;
  g_autoptr (ElectorScenario) scenario = NULL;
  ElectorRun *run;

  elector_scenario_parts_copy (&parts, random);
  parts.config.rules = seed % 2 == 0 ? 0 : 1u << RAFT_RULE_STICKINESS | 1u << RAFT_RULE_CHECK_QUORUM;
  scenario = elector_scenario_new (&parts);
  run = elector_run_new (scenario);
  elector_run_advance (run, 20 * ELECTOR_SEC);
  return run;
}

/* Each moment can be put into words. */
static void
assert_told (ElectorReplay *log)
{
  ElectorTrace *trace = get_trace (log);
  const ElectorBeats *beats = elector_trace_get_beats (trace);

  for (guint i = 0; i < elector_beats_get_length (beats); i++)
    g_assert_nonnull (elector_beat_get_sentence (elector_beats_get (beats, i), elector_trace_get_config (trace)));
}

static void
test_round_trip (void)
{
  for (guint64 seed = 1; seed <= N_SEEDS; seed++)
    {
      g_autoptr (ElectorRun) run = make_run (seed);
      g_autofree char *expected = list_crowns (elector_run_get_trace (run)), *found = NULL;
      g_autoptr (ElectorReplay) log = NULL;
      g_autoptr (GError) error = NULL;
      Logs logs;

      g_test_message ("seed %" G_GUINT64_FORMAT, seed);
      write_run (&logs, run, NULL);
      log = logs_read (&logs, &error);
      g_assert_no_error (error);
      found = list_crowns (get_trace (log));
      g_assert_cmpstr (found, ==, expected);
      assert_told (log);
      logs_clear (&logs);
    }
}

/* --- Clocks, files, and what is wrong with them --- */

/* A cut follower deposes the leader when it comes back. */
static ElectorRun *
make_deposed (void)
{
  g_autoptr (ElectorScenario) scenario =
    run_fixture_make ("[run]\nalgorithm=raft\nnodes=3\nseed=1\nuntil=20s\n[rules]\ncheck-quorum=true\n"
                      "leader-stickiness=true\n[faults]\n1=0s campaign 3\n2=3s partition 1|2,3\n3=9s heal\n");
  ElectorRun *run = elector_run_new (scenario);

  elector_run_advance (run, 20 * ELECTOR_SEC);
  return run;
}

/* Whatever the members' clocks show, the same happened. */
static void
test_clocks (void)
{
  static const ElectorTime wrong[] = { 1800 * ELECTOR_MSEC, -45 * ELECTOR_SEC, 3 * 3600 * ELECTOR_SEC };
  g_autoptr (ElectorRun) run = make_deposed ();
  g_autofree char *expected = list_crowns (elector_run_get_trace (run));

  for (guint i = 0; i < G_N_ELEMENTS (wrong); i++)
    {
      ElectorTime ahead[N_NODES] = { 0, 0, wrong[i] };
      g_autoptr (ElectorReplay) log = NULL;
      g_autofree char *found = NULL;
      Logs logs;

      write_run (&logs, run, ahead);
      log = logs_read (&logs, NULL);
      found = list_crowns (get_trace (log));
      g_assert_cmpstr (found, ==, expected);
      logs_clear (&logs);
    }
}

/* An incident is replayed from the tenure that it ends to the one that follows, and each event knows its line. */
static void
test_incident (void)
{
  g_autoptr (ElectorRun) run = make_deposed ();
  g_autoptr (ElectorDiagnosis) diagnosis = NULL;
  g_autoptr (ElectorReplay) replay = NULL;
  g_autofree char *expected = list_crowns (elector_run_get_trace (run)), *found = NULL, *line = NULL;
  const ElectorClusterReport *report;
  const ElectorFact *fact;
  ElectorTrace *trace;
  guint position;
  Logs logs;

  write_run (&logs, run, NULL);
  diagnosis = logs_diagnose (&logs);
  report = elector_diagnosis_get_reports (diagnosis)->pdata[0];
  g_assert_cmpuint (report->incidents->len, ==, 1);
  replay = elector_replay_new_for_incident (diagnosis, elector_cluster_report_get_incident (report, 0), NULL);
  trace = get_trace (replay);
  found = list_crowns (trace);
  g_assert_cmpstr (found, ==, expected);
  g_assert_cmpint (elector_trace_get_end (trace)->time, <, 6 * ELECTOR_SEC);
  for (position = elector_trace_get_length (trace) - 1; position > 0; position--)
    if (elector_trace_get_record (trace, position)->kind == ELECTOR_RECORD_ROLE
        && elector_trace_get_record (trace, position)->detail == ELECTOR_ROLE_LEADER)
      break;
  fact = g_array_index (elector_replay_get_sources (replay), ElectorReplaySource,
                        elector_replay_find_source (replay, position)).fact;
  line = elector_log_set_quote (elector_diagnosis_get_logs (diagnosis), fact);
  g_assert_nonnull (strstr (line, "became leader at term"));
  logs_clear (&logs);
}

/* A vote arrives before it was asked for: no message can be told that nobody has sent. */
static void
test_early_answer (void)
{
  const char *texts[] = { "2026-12-23T22:51:30.000+0000 I  ELECTION [x] VoteRequester(term 0 dry run) received a yes "
                          "vote from localhost:27018; response message: { }\n"
                          "2026-12-23T22:51:41.149+0000 I  ELECTION [x] conducting a dry run election to see if we "
                          "could be elected. current term: 0\n" };
  const ElectorState *end;
  g_autoptr (ElectorReplay) log = NULL;
  guint delivered = 0;
  Logs logs;

  logs_write (&logs, texts, 1);
  log = logs_read (&logs, NULL);
  end = elector_trace_get_end (get_trace (log));
  for (guint i = 0; i < elector_trace_get_length (get_trace (log)); i++)
    delivered += elector_trace_get_record (get_trace (log), i)->kind == ELECTOR_RECORD_DELIVER;
  g_assert_cmpuint (delivered, <=, end->sent[RAFT_PRE_VOTE] + end->sent[RAFT_PRE_VOTE_REPLY]);
  logs_clear (&logs);
}

/* Somebody has set back the clock, so that a question seems to come after its answer. */
static void
test_set_back (void)
{
  const char *texts[] = { "2026-04-01T09:00:20.000+0000 I  REPL     [x] Member b:27017 is now in state RS_DOWN - gone\n"
                          "2026-04-01T09:00:09.000+0000 I  ELECTION [x] conducting a dry run election to see if we "
                          "could be elected. current term: 3\n"
                          "2026-04-01T09:00:09.001+0000 I  ELECTION [x] VoteRequester(term 3 dry run) received a yes "
                          "vote from b:27017; response message: { }\n" };
  g_autoptr (ElectorReplay) log = NULL;
  Logs logs;

  logs_write (&logs, texts, 1);
  log = logs_read (&logs, NULL);
  assert_told (log);
  logs_clear (&logs);
}

/* A member's name is text in every export, whatever it contains. */
static void
test_names (void)
{
  static const ElectorExportFormat formats[] = { ELECTOR_EXPORT_MERMAID, ELECTOR_EXPORT_PLANTUML, ELECTOR_EXPORT_CSV };
  const char *texts[] = { "{\"ts\":\"2026-12-17T06:21:41.000Z\",\"msg\":\"starting an etcd server\","
                          "\"etcd-version\":\"3.4.23\",\"name\":\"=1+1<b>x\"}\n"
                          "{\"ts\":\"2026-12-17T06:21:42.000Z\",\"msg\":\"aa became candidate at term 2\"}\n"
                          "{\"ts\":\"2026-12-17T06:21:43.000Z\",\"msg\":\"aa became leader at term 2\"}\n" };
  g_autoptr (ElectorReplay) replay = NULL;
  g_autoptr (ElectorRun) run = NULL;
  Logs logs;

  logs_write (&logs, texts, 1);
  replay = logs_read (&logs, NULL);
  run = elector_run_new_recorded (ELECTOR_RECORDING (replay));
  for (guint i = 0; i < G_N_ELEMENTS (formats); i++)
    {
      gboolean is_csv = formats[i] == ELECTOR_EXPORT_CSV;
      ElectorExport export = { .run = run, .trace = get_trace (replay), .format = formats[i], .until = 3 * ELECTOR_SEC,
                               .subject = is_csv ? ELECTOR_EXPORT_LOG : ELECTOR_EXPORT_SEQUENCE };
      g_autoptr (GBytes) bytes = elector_export_make (&export, NULL);
      g_autofree char *text = g_strndup (g_bytes_get_data (bytes, NULL), g_bytes_get_size (bytes));

      g_assert_nonnull (strstr (text, "1+1"));
      g_assert_false (g_regex_match_simple (is_csv ? ",\"?=" : "(?<!~)<b>", text, 0, 0));
    }
  logs_clear (&logs);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/replay/round-trip", test_round_trip);
  g_test_add_func ("/replay/clocks", test_clocks);
  g_test_add_func ("/replay/incident", test_incident);
  g_test_add_func ("/replay/early-answer", test_early_answer);
  g_test_add_func ("/replay/set-back", test_set_back);
  g_test_add_func ("/replay/names", test_names);
  return g_test_run ();
}
