/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/import/fact-reader.h"
#include "logs/import/lines/log-entry.h"
#include "logs/import/log-match.h"
#include "logs/import/membership.h"
#include "run/elector-library.h"

#include <glib/gstdio.h>
#include <string.h>

#define LITERAL_MIN 5

#define CAPTURE_BIT(name) (1u << ELECTOR_CAPTURE_##name)
#define ANY_PEER (CAPTURE_BIT (PEER) | CAPTURE_BIT (PEER_ADDRESS))
#define ANY_SETTING (((1u << ELECTOR_N_SETTINGS) - 1) << ELECTOR_CAPTURE_SETTINGS | CAPTURE_BIT (VERSION))

/* An event is of no use unless its line yields at least one of these groups. A follower need not be named. */
static const guint32 needed_captures[ELECTOR_N_FACT_KINDS] = {
  [ELECTOR_FACT_NAME] = CAPTURE_BIT (NAME) | CAPTURE_BIT (ADDRESS) | CAPTURE_BIT (PORT),
  [ELECTOR_FACT_MEMBER] = ANY_PEER | CAPTURE_BIT (NODE) | CAPTURE_BIT (VOTERS),
  [ELECTOR_FACT_SETTING] = ANY_SETTING | CAPTURE_BIT (TICK),
  [ELECTOR_FACT_ANSWER] = ANY_PEER,
  [ELECTOR_FACT_VOTE] = ANY_PEER,
  [ELECTOR_FACT_NEWER] = ANY_PEER | CAPTURE_BIT (TERM),
  [ELECTOR_FACT_SILENT] = ANY_PEER,
  [ELECTOR_FACT_REACHABLE] = ANY_PEER,
  [ELECTOR_FACT_LATE_HEARTBEAT] = CAPTURE_BIT (DURATION),
  [ELECTOR_FACT_CLOCK] = CAPTURE_BIT (DURATION),
  [ELECTOR_FACT_RESTARTED] = ANY_PEER,
};

/* What a system makes of one line. */
typedef struct
{
  const ElectorPattern *pattern; /* or NULL */
  ElectorFact fact;
  guint32 captures; /* bit i: the group for ElectorCapture i caught some text */
  char *peer;       /* or NULL */
} Reading;

static void
clear_reading (Reading *self)
{
  g_free (self->peer);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (Reading, clear_reading)

static void
fill_reading (Reading *self, const GMatchInfo *info)
{
  ElectorLogContents contents;
  const ElectorLogMatch match = { .pattern = self->pattern, .info = info, .contents = &contents };

  elector_log_contents_init (&contents);
  elector_log_match_fill_fact (&match, &self->fact);
  self->peer = g_strdup (contents.identifiers->pdata[self->fact.peer]);
  for (guint i = 0; i < ELECTOR_CAPTURE_FLAGS; i++)
    {
      const char *text;
      gsize length;

      if (elector_log_match_get_text (&match, (ElectorCapture) i, &text, &length) && length > 0)
        self->captures |= 1u << i;
    }
  elector_log_contents_clear (&contents);
}

static Reading
read_line (const ElectorLogSystem *system, const char *line)
{
  const ElectorLogRecord record = {
    .number = 1, .raw = line, .raw_length = strlen (line), .content = line, .content_length = strlen (line)
  };
  Reading reading = { 0 };
  ElectorLogEntry entry;

  elector_log_entry_init (&entry);
  elector_log_entry_parse (&entry, &record);
  for (guint i = 0; i < system->patterns->len && reading.pattern == NULL; i++)
    {
      const ElectorPattern *pattern = system->patterns->pdata[i];
      g_autoptr (GMatchInfo) info = NULL;

      if (strstr (line, pattern->literal) == NULL || !g_regex_match (pattern->regex, entry.text->str, 0, &info))
        continue;
      reading.pattern = pattern;
      fill_reading (&reading, info);
    }
  elector_log_entry_clear (&entry);
  return reading;
}

static ElectorLogSystem *
load (const char *path)
{
  g_autoptr (GError) error = NULL;
  ElectorLogSystem *system = elector_log_system_load (path, &error);

  g_assert_no_error (error);
  return system;
}

static char *
get_shipped_path (const char *name)
{
  g_autofree char *folder = elector_library_get_folder ("systems");

  return g_strconcat (folder, G_DIR_SEPARATOR_S, name, ".format", NULL);
}

static char **
list_shipped (void)
{
  g_autofree char *folder = elector_library_get_folder ("systems");
  char **names = elector_library_list_folder (folder, ".format");

  g_assert_cmpuint (g_strv_length (names), >=, 8);
  return names;
}

/* Returns the Example of each pattern, in the order of the patterns. */
static GPtrArray *
load_examples (const ElectorLogSystem *system, const char *path)
{
  g_autoptr (GKeyFile) file = g_key_file_new ();
  GPtrArray *examples = g_ptr_array_new_with_free_func (g_free);

  g_assert_true (g_key_file_load_from_file (file, path, G_KEY_FILE_NONE, NULL));
  g_assert_cmpuint (system->patterns->len, >, 0);
  for (guint i = 0; i < system->patterns->len; i++)
    {
      const ElectorPattern *pattern = system->patterns->pdata[i];
      char *example = g_key_file_get_value (file, pattern->name, "Example", NULL);

      if (example == NULL)
        g_error ("%s: [%s] has no Example", path, pattern->name);
      g_ptr_array_add (examples, example);
    }
  return examples;
}

static void
check_examples (const char *path)
{
  g_autoptr (ElectorLogSystem) system = load (path);
  g_autoptr (GPtrArray) examples = load_examples (system, path);

  for (guint i = 0; i < examples->len; i++)
    {
      const ElectorPattern *pattern = system->patterns->pdata[i];
      g_auto (Reading) reading = read_line (system, examples->pdata[i]);
      guint32 needed = needed_captures[pattern->kind];

      if (reading.pattern != pattern)
        g_test_fail_printf ("%s: the example of [%s] is read by [%s]", path, pattern->name,
                            reading.pattern != NULL ? reading.pattern->name : "");
      else if (needed != 0 && !elector_fact_has (&reading.fact, ELECTOR_FACT_IS_FOLLOWER)
               && (reading.captures & needed) == 0)
        g_test_fail_printf ("%s: the example of [%s] lacks a group that its event needs", path, pattern->name);
    }
}

static void
test_examples (void)
{
  g_auto (GStrv) names = list_shipped ();

  for (guint i = 0; names[i] != NULL; i++)
    {
      g_autofree char *path = get_shipped_path (names[i]);

      check_examples (path);
    }
}

/* A line that identifies one system is lost to all others. */
static void
test_systems_are_distinct (void)
{
  g_autoptr (GPtrArray) systems = elector_log_systems_load (NULL, NULL);
  g_auto (GStrv) names = list_shipped ();

  for (guint i = 0; names[i] != NULL; i++)
    {
      g_autofree char *path = get_shipped_path (names[i]);
      g_autoptr (ElectorLogSystem) system = load (path);
      g_autoptr (GPtrArray) examples = load_examples (system, path);

      for (guint j = 0; j < systems->len; j++)
        {
          const ElectorLogSystem *other = systems->pdata[j];

          for (guint k = 0; k < examples->len && strcmp (other->id, system->id) != 0; k++)
            {
              g_auto (Reading) reading = read_line (other, examples->pdata[k]);

              if (reading.pattern != NULL && !reading.pattern->is_generic)
                g_test_fail_printf ("%s claims a line of %s: %s", other->id, system->id, (char *) examples->pdata[k]);
            }
        }
    }
}

/* Literals are searched in the line as it is on disk, where a JSON wrapper may have escaped some characters. */
static void
test_literals (void)
{
  g_autoptr (GPtrArray) systems = elector_log_systems_load (NULL, NULL);

  for (guint i = 0; i < systems->len; i++)
    {
      const ElectorLogSystem *system = systems->pdata[i];

      for (guint j = 0; j < system->patterns->len; j++)
        {
          const ElectorPattern *pattern = system->patterns->pdata[j];

          if (strlen (pattern->literal) < LITERAL_MIN || strpbrk (pattern->literal, "\"'<>&/\\") != NULL)
            g_test_fail_printf ("%s: [%s] has an unsuitable Contains", system->id, pattern->name);
        }
    }
}

/* Spellings that no Example shows, and lines that only resemble an event. */
static void
test_lines (void)
{
  static const struct
  {
    const char *format;
    const char *line;
    ElectorFactKind kind;
    guint flags;
    const char *peer;
  } cases[] = {
    { "hashicorp-raft", "raft: Node at 192.0.2.1:8300 [Leader] entering Leader state", ELECTOR_FACT_ROLE,
      ELECTOR_FACT_IS_LEADER | ELECTOR_FACT_IS_WON },
    { "hashicorp-raft", "raft: Node at 192.0.2.1:8300 [Follower] entering Follower state (Leader: \"\")",
      ELECTOR_FACT_ROLE },
    { "hashicorp-raft", "raft: Heartbeat timeout from \"192.0.2.2:8300\" reached, starting election",
      ELECTOR_FACT_TIMEOUT, 0, "192.0.2.2:8300" },
    { "hashicorp-raft", "raft: Failed to contact 192.0.2.2:8300 in 2.5s", ELECTOR_FACT_SILENT, 0, "192.0.2.2:8300" },
    { "hashicorp-raft", "raft: Failed to heartbeat to 192.0.2.2:8300: dial tcp 192.0.2.2:8300: connection refused",
      ELECTOR_FACT_SILENT, ELECTOR_FACT_IS_REFUSED, "192.0.2.2:8300" },
    { "hashicorp-raft", "raft: Failed to make RequestVote RPC to {Voter n2 192.0.2.2:8300}: EOF", ELECTOR_FACT_SILENT,
      0, "n2" },
    { "hashicorp-raft",
      "{\"@level\":\"warn\",\"@message\":\"failed to contact\",\"@module\":\"nomad.raft\",\"server-id\":\"n2\"}",
      ELECTOR_FACT_SILENT, 0, "n2" },
    { "hashicorp-raft",
      "{\"@level\":\"error\",\"@message\":\"failed to appendEntries to\",\"error\":\"EOF\","
      "\"peer\":{\"Suffrage\":0,\"ID\":\"n2\",\"Address\":\"192.0.2.2:8300\"}}",
      ELECTOR_FACT_SILENT, 0, "n2" },
    { "hashicorp-raft", "{\"@level\":\"info\",\"@message\":\"cluster leadership lost\",\"@module\":\"agent.server\"}",
      ELECTOR_FACT_LOST },
    { "hashicorp-raft", "2026-12-26T03:11:11.211Z [INFO]  agent: Caught: signal=hangup" },
    { "kubernetes", "leaderelection.go:299] \"Failed to renew lease\" lock=\"a/b\" err=\"context deadline exceeded\"",
      ELECTOR_FACT_LOST, ELECTOR_FACT_IS_UNRENEWED },
    { "kubernetes", "{\"level\":\"info\",\"msg\":\"Successfully acquired lease\",\"lock\":\"a/b\"}", ELECTOR_FACT_ROLE,
      ELECTOR_FACT_IS_LEADER | ELECTOR_FACT_IS_WON },
    { "kubernetes", "leaderelection.go:488] \"Failed to update lease\" err=\"timeout\" lock=\"a/b\"",
      ELECTOR_FACT_RENEWAL_FAILED },
    { "kubernetes", "controller.go:195] \"Failed to update lease\" err=\"timeout\"" },
    { "mongodb", "{\"s\":\"I\",\"id\":23377,\"msg\":\"Received signal\",\"attr\":{\"signal\":10}}" },
    { "patroni", "2026-12-26 03:04:11,194 INFO: no action.  i am the leader with the lock", ELECTOR_FACT_LEADER },
    { "patroni", "INFO: updated leader lock during demoting self because DCS is not accessible and I was a leader" },
    { "zookeeper", "2026-12-26 03:12:59,065 INFO LEADING (org.apache.zookeeper.server.quorum.QuorumPeer)",
      ELECTOR_FACT_ROLE, ELECTOR_FACT_IS_LEADER },
    { "zookeeper",
      "INFO Notification: 1 (n.leader), LOOKING (n.state), 2 (n.sid), 0x1 (n.peerEpoch) LEADING (my state)",
      ELECTOR_FACT_REACHABLE, 0, "2" },
  };

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autofree char *path = get_shipped_path (cases[i].format);
      g_autoptr (ElectorLogSystem) system = load (path);
      g_auto (Reading) reading = read_line (system, cases[i].line);

      g_test_message ("%s", cases[i].line);
      g_assert_cmpuint (reading.fact.kind, ==, cases[i].kind);
      g_assert_cmpuint (reading.fact.flags, ==, cases[i].flags);
      g_assert_cmpstr (reading.peer, ==, cases[i].peer);
    }
}

/* Imports a log of one cluster, and counts the facts of a kind that have all these flags. */
static guint
count_facts (const char *log, ElectorFactKind kind, guint flags)
{
  g_autoptr (GPtrArray) systems = elector_log_systems_load (NULL, NULL);
  g_autoptr (GInputStream) stream = g_memory_input_stream_new_from_data (log, -1, NULL);
  const ElectorLogInput input = { .name = "n1.log", .stream = stream };
  g_autoptr (GPtrArray) clusters = NULL;
  g_autoptr (GPtrArray) facts = NULL;
  ElectorLogContents contents;
  guint count = 0;

  elector_log_contents_init (&contents);
  g_assert_true (elector_facts_read (&contents, systems, &input, 1, &(ElectorReadOptions) { 0 }, NULL, NULL));
  clusters = elector_clusters_form (&contents, systems, NULL);
  g_assert_cmpuint (clusters->len, ==, 1);
  facts = elector_cluster_merge_facts (clusters->pdata[0], (ElectorFactKinds) 1 << kind);
  for (guint i = 0; i < facts->len; i++)
    count += (((const ElectorFact *) facts->pdata[i])->flags & flags) == flags;
  elector_log_contents_clear (&contents);
  return count;
}

#define MANAGER_STOPS \
  "2026-12-26T01:00:00.000Z INFO successfully acquired lease shop/operator\n" \
  "2026-12-26T02:00:00.000Z INFO Stopping and waiting for non leader election runnables\n"

static void
test_tentative_signal (void)
{
  g_assert_cmpuint (count_facts (MANAGER_STOPS, ELECTOR_FACT_SIGNAL, 0), ==, 1);
  g_assert_cmpuint (
      count_facts (MANAGER_STOPS "2026-12-26T02:00:00.100Z ERROR problem running manager\n", ELECTOR_FACT_SIGNAL, 0),
      ==, 0);
}

#define CHANNEL_FAILS \
  "2026-12-26 03:12:59,065 [myid:1] - WARN - Cannot open channel to 3 at election address /192.0.2.3:3888\n"
#define REFUSAL "java.net.ConnectException: Connection refused\n"

static void
test_continuation (void)
{
  g_assert_cmpuint (count_facts (CHANNEL_FAILS REFUSAL, ELECTOR_FACT_SILENT, ELECTOR_FACT_IS_REFUSED), ==, 1);
  g_assert_cmpuint (count_facts (CHANNEL_FAILS
                                 "2026-12-26 03:12:59,066 [myid:1] - WARN - Unexpected exception\n" REFUSAL,
                                 ELECTOR_FACT_SILENT, ELECTOR_FACT_IS_REFUSED),
                    ==, 0);
}

static void
test_released_formats (void)
{
  g_autofree char *etcd =
      g_test_build_filename (G_TEST_DIST, "compat", "releases", "17fcaea5", "systems", "etcd.format", NULL);
  g_autofree char *toy =
      g_test_build_filename (G_TEST_DIST, "compat", "releases", "17fcaea5", "systems", "toy.format", NULL);
  g_autoptr (ElectorLogSystem) system = load (etcd);
  g_auto (Reading) reading = read_line (system, "raft: 16db367e83312119 became leader at term 7");

  check_examples (etcd);
  check_examples (toy);
  g_assert_cmpstr (system->id, ==, "etcd");
  g_assert_cmpint (((const ElectorProduct *) system->products->pdata[0])->defaults[ELECTOR_SETTING_TIMEOUT], ==,
                   ELECTOR_SEC);
  g_assert_cmpuint (reading.fact.kind, ==, ELECTOR_FACT_ROLE);
  g_assert_cmpuint (reading.fact.flags, ==, ELECTOR_FACT_IS_LEADER);
  g_assert_cmpuint (reading.fact.term, ==, 7);
}

static void
test_faulty_files (void)
{
  static const struct
  {
    const char *text;
    guint line;
  } cases[] = {
    { "\n[Format]\nId=toy\n", 2 },
    { "[Format]\nName=Toy\nElection=lottery\n", 3 },
    { "[Format]\nName=Toy\n\nProtocol=nonesuch\n", 4 },
    { "[Format]\nName=Toy\nSettings=heartbeat=soon\n", 3 },
    { "[Format]\nName=Toy\nProtocol=none\n", 1 },
    { "[Format]\nName=Toy\nPreset=nonesuch\n", 3 },
    { "[Format]\nName=Toy\nPreset=etcd\nProtocol=raft\n", 4 },
    { "[Format]\nName=Toy\n[Product Big]\nMaxTimeout=long\n", 4 },
    { "[Format]\nName=Toy\n[wins]\nEvent=victory\nContains=leads\nMatch=leads\n", 4 },
    { "[Format]\nName=Toy\n[wins]\nEvent=role\nMatch=leads\n", 3 },
    { "[Format]\nName=Toy\n[wins]\nEvent=role\nContains=leads\nMatch=(leads\n", 6 },
    { "[Format]\nName=Toy\n[wins]\nEvent=role\nContains=leads\nMatch=leads\nProduct=Big\n", 7 },
  };
  g_autofree char *folder = g_dir_make_tmp ("elector-format-XXXXXX", NULL);
  g_autofree char *path = g_build_filename (folder, "toy.format", NULL);

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autofree char *place = g_strdup_printf ("%s:%u: ", path, cases[i].line);
      g_autoptr (GError) error = NULL;

      g_assert_true (g_file_set_contents (path, cases[i].text, -1, NULL));
      g_assert_null (elector_log_system_load (path, &error));
      g_test_message ("%s", error->message);
      g_assert_true (g_str_has_prefix (error->message, place));
    }
  g_remove (path);
  g_rmdir (folder);
}

int
main (int argc, char **argv)
{
  /* The user's own formats must not be loaded. */
  g_setenv ("XDG_DATA_HOME", "/dev/null", TRUE);
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/log-system/examples", test_examples);
  g_test_add_func ("/log-system/systems-are-distinct", test_systems_are_distinct);
  g_test_add_func ("/log-system/literals", test_literals);
  g_test_add_func ("/log-system/lines", test_lines);
  g_test_add_func ("/log-system/tentative-signal", test_tentative_signal);
  g_test_add_func ("/log-system/continuation", test_continuation);
  g_test_add_func ("/log-system/released-formats", test_released_formats);
  g_test_add_func ("/log-system/faulty-files", test_faulty_files);
  return g_test_run ();
}
