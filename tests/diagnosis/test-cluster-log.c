/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A simulated run, written down as etcd would have, and read again: the same happened. */

#include "run-fixture.h"

#include "base/error.h"
#include "diagnosis/loss-report.h"
#include "protocols/raft.h"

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

static ElectorClusterLog *
logs_read (const Logs *self, GError **error)
{
  return elector_cluster_log_new ((GFile **) self->files->pdata, self->files->len, NULL, error);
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
assert_told (ElectorClusterLog *log)
{
  ElectorTrace *trace = log->trace;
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
      g_autoptr (ElectorClusterLog) log = NULL;
      g_autoptr (GError) error = NULL;
      Logs logs;

      g_test_message ("seed %" G_GUINT64_FORMAT, seed);
      write_run (&logs, run, NULL);
      log = logs_read (&logs, &error);
      g_assert_no_error (error);
      found = list_crowns (log->trace);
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

/* Whatever the members' clocks show, the same happened, and the one that is wrong is found. */
static void
test_clocks (void)
{
  static const ElectorTime wrong[] = { 1800 * ELECTOR_MSEC, -45 * ELECTOR_SEC, 3 * 3600 * ELECTOR_SEC };
  g_autoptr (ElectorRun) run = make_deposed ();
  g_autofree char *expected = list_crowns (elector_run_get_trace (run));

  for (guint i = 0; i < G_N_ELEMENTS (wrong); i++)
    {
      ElectorTime ahead[N_NODES] = { 0, 0, wrong[i] };
      g_autoptr (ElectorClusterLog) log = NULL;
      g_autoptr (GPtrArray) groups = NULL;
      g_autofree char *found = NULL, *notes = NULL, *ticket = NULL;
      Logs logs;

      write_run (&logs, run, ahead);
      log = logs_read (&logs, NULL);
      found = list_crowns (log->trace);
      groups = elector_losses_group (log);
      ticket = elector_losses_format_ticket (log, groups, NULL, NULL);
      g_assert_nonnull (strstr (ticket, wrong[i] > 0 ? "by a clock that was " : "s behind)"));
      notes = elector_cluster_log_format_notes (log);
      g_assert_cmpstr (found, ==, expected);
      g_assert_cmpint (ABS (((const ElectorLogFile *) log->files->pdata[2])->ahead - wrong[i]), <, 100 * ELECTOR_MSEC);
      g_assert_cmpint (((const ElectorLogFile *) log->files->pdata[0])->ahead, ==, 0);
      g_assert_nonnull (strstr (notes, "The clock of c.log was"));
      logs_clear (&logs);
    }
}

/* The cause, its evidence, and what would have helped. */
static void
test_report (void)
{
  g_autoptr (ElectorRun) run = make_deposed ();
  g_autoptr (ElectorClusterLog) log = NULL;
  g_autoptr (GPtrArray) groups = NULL;
  g_autoptr (ElectorWhatIf) what_if = NULL;
  g_autofree char *ticket = NULL, *words = NULL, *record = NULL;
  ElectorTrace *trace;
  const ElectorLogEvent *line;
  const ElectorLogFile *file;
  const ElectorLoss *loss;
  Logs logs;

  write_run (&logs, run, NULL);
  log = logs_read (&logs, NULL);
  loss = &g_array_index (elector_losses_get (log), ElectorLoss, 0);
  g_assert_cmpuint (loss->cause, ==, ELECTOR_LOSS_DEPOSED);
  line = elector_cluster_log_find_line (log, loss->position, &file);
  g_assert_cmpstr (file->name, ==, "c.log");
  words = elector_cluster_log_load_text (log, file, line->offset);
  g_assert_nonnull (strstr (words, "with higher term from a "));
  trace = log->trace;
  record = elector_record_format (elector_trace_get_record (trace, loss->position), elector_trace_get_config (trace));
  g_assert_cmpstr (record, ==, "c receives APPEND-REPLY (term 7) from a.");
  groups = elector_losses_group (log);
  what_if = elector_what_if_new (log, loss, 10, NULL, NULL);
  g_assert_cmpuint (elector_what_if_find_best (what_if)->kind, ==, ELECTOR_REMEDY_PRE_VOTE);
  ticket = elector_losses_format_ticket (log, groups, loss, what_if);
  g_assert_nonnull (strstr (ticket, "A node came back and deposed a healthy leader."));
  g_assert_nonnull (strstr (ticket, words));
  g_assert_nonnull (strstr (ticket, "(`--pre-vote=true`): 0 of 10 runs lost the leader"));
  logs_clear (&logs);
}

static void
assert_refused (const char *first, const char *second, const char *message)
{
  const char *texts[] = { first, second };
  g_autoptr (ElectorClusterLog) log = NULL;
  g_autoptr (GError) error = NULL;
  Logs logs;

  logs_write (&logs, texts, second != NULL ? 2 : 1);
  log = logs_read (&logs, &error);
  g_assert_null (log);
  g_assert_error (error, ELECTOR_ERROR, ELECTOR_ERROR_SYNTAX);
  g_assert_nonnull (strstr (error->message, message));
  logs_clear (&logs);
}

static void
test_refused (void)
{
  const char *etcd = "2021-09-11 14:46:26.379658 I | raft: 305e became candidate at term 58\n";

  assert_refused ("", NULL, "a.log:0: ");
  assert_refused ("Dear diary,\ntoday I was elected.\n", NULL, "a.log:2: ");
  assert_refused (etcd, "[2026-12-23 22:50:20,620] INFO [RaftManager id=1] Become candidate due to fetch timeout (x)\n",
                  "a.log is a log of etcd, and b.log is one of Kafka");
  assert_refused ("raft: 305e became candidate at term 58\n", NULL, "a.log:1: ");
}

/* A node that is called "1" does not rename all ones. */
static void
test_numbers (void)
{
  const char *line = "[2026-12-23 22:50:20,620] INFO [RaftManager id=1] Become candidate due to fetch timeout (x)";
  g_autofree char *text = g_strconcat (line, "\n", NULL), *shown = NULL;
  g_autoptr (ElectorClusterLog) log = NULL;
  Logs logs;

  logs_write (&logs, (const char *[]) { text }, 1);
  log = logs_read (&logs, NULL);
  shown = elector_cluster_log_load_text (log, log->files->pdata[0], 0);
  g_assert_cmpstr (shown, ==, line);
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
  g_autoptr (ElectorClusterLog) log = NULL;
  guint delivered = 0;
  Logs logs;

  logs_write (&logs, texts, 1);
  log = logs_read (&logs, NULL);
  end = elector_trace_get_end (log->trace);
  for (guint i = 0; i < elector_trace_get_length (log->trace); i++)
    delivered += elector_trace_get_record (log->trace, i)->kind == ELECTOR_RECORD_DELIVER;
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
  g_autoptr (ElectorClusterLog) log = NULL;
  Logs logs;

  logs_write (&logs, texts, 1);
  log = logs_read (&logs, NULL);
  assert_told (log);
  logs_clear (&logs);
}

/* What cannot be read is counted, and the rest is told. */
static void
test_unknown (void)
{
  const char *texts[] = { "raft was here\n2021-09-11 14:46:26.379658 I | raft: 305e became candidate at term 58\n"
                          "2021-09-11 14:46:26.479658 I | raft: the election of 305e was postponed\n\xff\xfe\n" };
  g_autoptr (ElectorClusterLog) log = NULL;
  g_autofree char *notes = NULL;
  Logs logs;

  logs_write (&logs, texts, 1);
  log = logs_read (&logs, NULL);
  notes = elector_cluster_log_format_notes (log);
  g_assert_cmpstr (notes, ==, "1 line was not understood.");
  logs_clear (&logs);
}

/* Files of one name are called after their folders, whose names need not be UTF-8. */
static void
test_folders (void)
{
  static const char line[] = "2021-09-11 14:46:26.379658 I | raft: 305e became candidate at term 58\n";
  g_autofree char *folder = NULL, *path = NULL;
  g_autoptr (ElectorClusterLog) log = NULL;
  Logs logs;

  logs_write (&logs, (const char *[]) { line }, 1);
  folder = g_build_filename (logs.folder, "Z\xfcrich", NULL);
  path = g_build_filename (folder, "a.log", NULL);
  g_mkdir (folder, 0700);
  g_assert_true (g_file_set_contents (path, line, -1, NULL));
  g_ptr_array_add (logs.files, g_file_new_for_path (path));
  log = logs_read (&logs, NULL);
  g_assert_cmpstr (((const ElectorLogFile *) log->files->pdata[1])->name, ==, "Z\uFFFDrich/a.log");
  g_ptr_array_add (logs.files, g_file_new_for_path (folder));
  logs_clear (&logs);
}

/* --- Members that end --- */

#define KAFKA(time, id, text) "[2026-04-01 09:" time "] INFO [RaftManager id=" id "] " text " (org.apache.kafka.raft)\n"
#define FOLLOWS(time, id, leader, from) \
  KAFKA (time, id, "Completed transition to FollowerState(fetchTimeoutMs=2000, epoch=6, leader=" leader ") from " from)
#define LEADS(time, id, epoch) \
  KAFKA (time, id, "Completed transition to Leader(localId=" id ", epoch=" epoch ", epochStartOffset=9) from Candidate")
#define ALONE(time, id) \
  KAFKA (time, id, "Did not receive fetch request from the majority of the voters within 3000ms. Current are []")

/* The only one. */
static ElectorLoss
read_loss (const char *const *texts, guint n, char **ticket)
{
  g_autoptr (ElectorClusterLog) log = NULL;
  g_autoptr (GPtrArray) groups = NULL;
  g_autoptr (GError) error = NULL;
  ElectorLoss loss;
  Logs logs;

  logs_write (&logs, texts, n);
  log = logs_read (&logs, &error);
  g_assert_no_error (error);
  g_assert_cmpuint (elector_losses_get (log)->len, ==, 1);
  loss = g_array_index (elector_losses_get (log), ElectorLoss, 0);
  groups = elector_losses_group (log);
  *ticket = elector_losses_format_ticket (log, groups, &loss, NULL);
  logs_clear (&logs);
  return loss;
}

/* Who writes nothing more until it starts again was down when the leader missed it. Others only have nothing to say. */
static void
test_killed (void)
{
  const char *leader = LEADS ("00:10,000", "3", "6") ALONE ("40:00,000", "3") LEADS ("52:00,000", "3", "7");
  const char *killed = FOLLOWS ("00:11,000", "1", "3", "Unattached") FOLLOWS ("51:00,000", "1", "3", "null");
  const char *killed_too = FOLLOWS ("00:12,000", "2", "3", "Unattached") FOLLOWS ("55:00,000", "2", "3", "null");
  const char *quiet = FOLLOWS ("00:12,000", "2", "3", "Unattached") FOLLOWS ("52:01,000", "2", "3", "Unattached");
  g_autofree char *ticket = NULL, *other = NULL;
  ElectorLoss loss = read_loss ((const char *[]) { killed, killed_too, leader }, 3, &ticket);

  g_assert_cmpuint (loss.cause, ==, ELECTOR_LOSS_TOO_FEW);
  g_assert_nonnull (strstr (ticket, "down: a, b). No setting helps while most nodes are down: 2 of 3 must run."));
  loss = read_loss ((const char *[]) { killed, quiet, leader }, 3, &other);
  g_assert_cmpuint (loss.cause, ==, ELECTOR_LOSS_ALONE);
}

#define ENDS(time, id) KAFKA (time, id, "Beginning graceful shutdown") KAFKA (time, id, "Graceful shutdown completed")

/* Who shuts down everything has lost no leader, even where a log is missing; who leaves one running has. And what the
 * others say of a leader without a log counts. */
static void
test_missing (void)
{
  const char *first = FOLLOWS ("00:11,000", "1", "3", "Unattached") FOLLOWS ("30:00,000", "1", "2", "Unattached")
                      ENDS ("50:00,000", "1");
  const char *second = FOLLOWS ("00:12,000", "2", "3", "Unattached")
                       KAFKA ("29:59,000", "2", "Become candidate due to fetch timeout") LEADS ("29:59,900", "2", "7");
  g_autofree char *all = g_strconcat (second, ENDS ("50:00,000", "2"), NULL), *ticket = NULL;
  ElectorLoss loss = read_loss ((const char *[]) { first, all }, 2, &ticket);

  g_assert_cmpuint (loss.cause, ==, ELECTOR_LOSS_SILENT);
  g_assert_cmpint (loss.until - loss.time, ==, 2 * ELECTOR_SEC);
  g_assert_nonnull (strstr (ticket, "From 09:29:57 nobody led for 2.0 s (3 led, then b)."));
}

#define ASKS(time, id) KAFKA (time, id, "Completed transition to ProspectiveState(epoch=6, leaderId=OptionalInt[3])")

/* That somebody once missed the leader in vain has nothing to do with its loss much later. */
static void
test_hiccup (void)
{
  const char *first = FOLLOWS ("00:11,000", "1", "3", "Unattached") ASKS ("05:00,000", "1")
                      FOLLOWS ("05:00,100", "1", "3", "Prospective") FOLLOWS ("30:00,000", "1", "2", "Unattached");
  const char *second = FOLLOWS ("00:12,000", "2", "3", "Unattached") ASKS ("29:59,000", "2")
                       LEADS ("29:59,500", "2", "7");
  g_autofree char *ticket = NULL;
  ElectorLoss loss = read_loss ((const char *[]) { first, second }, 2, &ticket);

  g_assert_cmpint (loss.until - loss.time, ==, 2500 * ELECTOR_MSEC);
}

#define MONGO(time, thread, text) "2026-04-01T09:" time "+0000 I  REPL     [" thread "] " text "\n"

/* A leader that is told to end steps down first, like one that only hands over. */
static void
test_told_to_end (void)
{
  static const char first[] = MONGO ("00:00.000", "conn1", "This node is a:27017 in the config")
                              MONGO ("00:01.000", "rep", "assuming primary role in term 1")
                              MONGO ("00:01.001", "rep", "transition to PRIMARY from SECONDARY");
  static const char other[] = MONGO ("00:00.000", "conn1", "This node is b:27017 in the config")
                              MONGO ("00:00.500", "rep", "Member c:27017 is now in state SECONDARY")
                              MONGO ("00:01.500", "rep", "Member a:27017 is now in state PRIMARY")
                              MONGO ("09:00.400", "rep", "assuming primary role in term 2");
  static const char step_down[] = MONGO ("09:00.100", "x", "transition to SECONDARY from PRIMARY")
                                  MONGO ("09:00.200", "x", "Handing off election to b:27017");
  g_autofree char *ended = g_strconcat (first, MONGO ("09:00.000", "x", "got signal 15 (Terminated), will terminate"),
                                        step_down, NULL);
  g_autofree char *handed = g_strconcat (first, step_down, NULL), *ticket = NULL, *ticket_2 = NULL;
  ElectorLoss loss = read_loss ((const char *[]) { ended, other }, 2, &ticket);

  g_assert_cmpuint (loss.cause, ==, ELECTOR_LOSS_SHUT_DOWN);
  loss = read_loss ((const char *[]) { handed, other }, 2, &ticket_2);
  g_assert_cmpuint (loss.cause, ==, ELECTOR_LOSS_HANDED_OVER);
}

/* Where the line that shows a loss has another time than the loss, the ticket says why. */
static void
test_stamps (void)
{
  const char *leader = LEADS ("00:10,000", "1", "6") FOLLOWS ("30:00,000", "1", "2", "null");
  const char *next = FOLLOWS ("00:11,000", "2", "1", "Unattached")
                     KAFKA ("20:00,000", "2", "Become candidate due to fetch timeout") LEADS ("20:00,100", "2", "7");
  const char *voter = FOLLOWS ("00:12,000", "3", "1", "Unattached") FOLLOWS ("20:01,000", "3", "2", "Unattached");
  g_autofree char *ticket = NULL;
  ElectorLoss loss = read_loss ((const char *[]) { leader, next, voter }, 3, &ticket);

  g_assert_cmpuint (loss.cause, ==, ELECTOR_LOSS_STOPPED);
  g_assert_nonnull (strstr (ticket, "09:19:58, a led, then b (a.log, line 2, when it started again at 09:30:00)"));
}

static void
assert_span (const char *from, const char *to, const char *span)
{
  g_autofree char *text = g_strdup_printf ("%s I  REPL     [rep] assuming primary role in term 1\n"
                                           "%s I  REPL     [rep] assuming primary role in term 2\n", from, to);
  g_autoptr (ElectorClusterLog) log = NULL;
  g_autoptr (GPtrArray) groups = NULL;
  g_autofree char *ticket = NULL;
  Logs logs;

  logs_write (&logs, (const char *[]) { text }, 1);
  log = logs_read (&logs, NULL);
  groups = elector_losses_group (log);
  ticket = elector_losses_format_ticket (log, groups, NULL, NULL);
  g_test_message ("%s", ticket);
  g_assert_nonnull (strstr (ticket, span));
  logs_clear (&logs);
}

/* A zone that is less than an hour behind has its sign, too. */
static void
test_zone (void)
{
  assert_span ("2026-04-01T09:00:00.000-0030", "2026-04-01T09:10:00.000-0030", " UTC-00:30\n");
  assert_span ("2026-04-01T09:00:00.000-0330", "2026-04-01T09:10:00.000-0330", " UTC-03:30\n");
  assert_span ("2026-04-01T09:00:00.000+0545", "2026-04-01T09:10:00.000+0545", " UTC+05:45\n");
}

/* The day on which the logs end is left out only if they began on it. */
static void
test_days (void)
{
  assert_span ("2026-04-01T09:00:00.000+0000", "2026-04-01T10:10:00.000+0000", " to 10:10:");
  assert_span ("2025-04-01T09:00:00.000+0000", "2026-04-01T10:10:00.000+0000", " to 2026-04-01 10:10:");
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/cluster-log/round-trip", test_round_trip);
  g_test_add_func ("/cluster-log/clocks", test_clocks);
  g_test_add_func ("/cluster-log/report", test_report);
  g_test_add_func ("/cluster-log/refused", test_refused);
  g_test_add_func ("/cluster-log/numbers", test_numbers);
  g_test_add_func ("/cluster-log/early-answer", test_early_answer);
  g_test_add_func ("/cluster-log/set-back", test_set_back);
  g_test_add_func ("/cluster-log/unknown", test_unknown);
  g_test_add_func ("/cluster-log/folders", test_folders);
  g_test_add_func ("/cluster-log/killed", test_killed);
  g_test_add_func ("/cluster-log/missing", test_missing);
  g_test_add_func ("/cluster-log/hiccup", test_hiccup);
  g_test_add_func ("/cluster-log/told-to-end", test_told_to_end);
  g_test_add_func ("/cluster-log/stamps", test_stamps);
  g_test_add_func ("/cluster-log/zone", test_zone);
  g_test_add_func ("/cluster-log/days", test_days);
  return g_test_run ();
}
