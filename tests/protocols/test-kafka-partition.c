/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The model of a Kafka partition against recordings of Kafka 4.4.0, against rules from Kafka's source that the
 * recordings do not reach, and in random runs. ELECTOR_TEST_RUNS sets the number of those.
 *
 * Each line of kafka-partition.jsonl is one sequence of faults with one setting. A step has the controller's view after
 * things had settled, and a write with each kind of acks. "lost" lists the acknowledged writes that were gone at the
 * end. */

#include "fixture.h"

#include "base/json.h"
#include "protocols/kafka-partition.h"

#include <string.h>

#define UNCLEAN (1U << KAFKA_RULE_UNCLEAN_ELECTION)
#define ACKS_ONE (1U << KAFKA_RULE_ACKS_ONE)

static ElectorFixture *
start (guint n_nodes, guint min_isr, guint32 rules, guint64 seed)
{
  ElectorNetworkConfig network;
  ElectorConfig config;
  ElectorFixture *self = NULL;

  elector_network_config_init (&network);
  elector_config_init (&config, &elector_kafka_partition, n_nodes);
  config.rules = rules;
  config.parameters[KAFKA_PARAMETER_MIN_ISR].low = (ElectorTime) min_isr * ELECTOR_PER_MILLION;
  config.parameters[KAFKA_PARAMETER_MIN_ISR].high = config.parameters[KAFKA_PARAMETER_MIN_ISR].low;
  self = elector_fixture_new_with (&config, &network, seed);
  elector_fixture_follow (self);
  elector_fixture_boot (self);
  elector_fixture_run (self, "1s");
  return self;
}

static void
wait_for (ElectorFixture *self, ElectorTime milliseconds)
{
  g_autofree char *until = g_strdup_printf ("%" G_GINT64_FORMAT "us", self->world.time + milliseconds * ELECTOR_MSEC);

  elector_fixture_run (self, until);
}

static void
apply (ElectorFixture *self, const char *verb, guint node)
{
  g_autofree char *fault = g_strdup_printf ("%s %u", verb, node);

  elector_fixture_do (self, fault);
}

static const KafkaState *
get_node (ElectorFixture *self, guint node)
{
  return elector_world_get_state (&self->world, (ElectorNodeId) node);
}

/* --- The fate of a write, without the monitor --- */

typedef struct
{
  guint32 length;
  guint32 epoch;
} LogEnd;

/* Returns the numbers of the acknowledged writes that the final leader lacks. Each epoch's entries continue the log
 * with which its leader began. */
static GArray *
list_lost (ElectorFixture *self)
{
  const KafkaState *controller = get_node (self, KAFKA_CONTROLLER);
  g_autofree LogEnd *beginnings = g_new0 (LogEnd, controller->epoch + 1);
  g_autofree LogEnd *places = g_new0 (LogEnd, self->world.client.n_writes + 1);
  g_autoptr (GArray) accepted = g_array_new (FALSE, FALSE, sizeof (guint32));
  GArray *lost = g_array_new (FALSE, FALSE, sizeof (guint32));
  LogEnd logs[KAFKA_MAX_NODES + 1] = { 0 };

  for (guint i = 0; i < self->records->len; i++)
    {
      const ElectorRecord *record = elector_fixture_get_record (self, i);
      const ElectorRecord *cause = elector_fixture_get_record (self, record->cause);

      if (record->kind == ELECTOR_RECORD_ACCEPT)
        g_array_append_val (accepted, record->a);
      if (record->kind != ELECTOR_RECORD_LOG)
        continue;
      if (cause->kind == ELECTOR_RECORD_WRITE && logs[record->node].epoch != record->c)
        beginnings[record->c] = logs[record->node];
      logs[record->node] = (LogEnd) { record->a, record->c };
      if (cause->kind == ELECTOR_RECORD_WRITE)
        places[cause->a] = logs[record->node];
    }
  for (guint i = 0; i < accepted->len; i++)
    {
      guint32 number = g_array_index (accepted, guint32, i);
      LogEnd end = logs[controller->appointed];

      while (end.epoch > places[number].epoch)
        end = beginnings[end.epoch];
      if (end.epoch != places[number].epoch || end.length < places[number].length)
        g_array_append_val (lost, number);
    }
  return lost;
}

/* Sends a write, and returns what Kafka would call its result after a second. */
static const char *
write_to (ElectorFixture *self, guint node)
{
  guint from = self->records->len;

  apply (self, "write", node);
  wait_for (self, 1000);
  for (guint i = from; i < self->records->len; i++)
    {
      const ElectorRecord *record = elector_fixture_get_record (self, i);

      if (record->kind == ELECTOR_RECORD_ACCEPT && record->a == self->world.client.n_writes)
        return "acknowledged";
      if (record->kind == ELECTOR_RECORD_REFUSE && record->a == self->world.client.n_writes)
        return (guint8) record->code == ELECTOR_REFUSAL_BUSY ? "NOT_ENOUGH_REPLICAS" : "NOT_LEADER_OR_FOLLOWER";
    }
  return "REQUEST_TIMED_OUT";
}

/* --- Recordings --- */

static const char *
get_text (const json_t *object, const char *key)
{
  return json_string_value (json_object_get (object, key));
}

static guint
get_number (const json_t *object, const char *key)
{
  return (guint) json_integer_value (json_object_get (object, key));
}

static guint32
get_set (const json_t *object, const char *key)
{
  const json_t *ids = json_object_get (object, key);
  guint32 set = 0;

  for (gsize i = 0; i < json_array_size (ids); i++)
    set |= 1U << (json_integer_value (json_array_get (ids, i)) - 1);
  return set;
}

/* A stale write is the first thing that a resumed leader handles. names gets the name of each write that is sent. */
static void
replay_writes (ElectorFixture *self, const json_t *step, const char *acks, gboolean stale, GPtrArray *names)
{
  const json_t *writes = json_object_get (step, "writes");

  for (gsize i = 0; i < json_array_size (writes); i++)
    {
      const json_t *write = json_array_get (writes, i);
      const char *name = get_text (write, "value");

      if (!g_str_has_suffix (name, acks) || (strstr (name, "stale") != NULL) != stale || get_number (write, "to") == 0)
        continue;
      g_ptr_array_add (names, (gpointer) name);
      g_assert_cmpstr (write_to (self, get_number (write, "to")), ==, get_text (write, "result"));
    }
}

static void
replay_step (ElectorFixture *self, const json_t *step, const char *acks, GPtrArray *names)
{
  const json_t *faults = json_object_get (step, "faults");
  const char *wait = strstr (get_text (step, "action"), "wait ");
  const KafkaState *controller = get_node (self, KAFKA_CONTROLLER);

  for (gsize i = 0; i < json_array_size (faults); i++)
    g_assert_true (elector_fixture_do (self, json_string_value (json_array_get (faults, i))));
  replay_writes (self, step, acks, TRUE, names);
  wait_for (self, wait != NULL ? (ElectorTime) (1000 * g_ascii_strtod (wait + strlen ("wait "), NULL)) : 15000);
  replay_writes (self, step, acks, FALSE, names);
  g_assert_cmpuint (controller->appointed, ==, get_number (step, "leader"));
  g_assert_cmpuint (controller->epoch - 1, ==, get_number (step, "leader_epoch"));
  g_assert_cmphex (controller->isr, ==, get_set (step, "isr"));
  g_assert_cmphex (controller->elr, ==, get_set (step, "elr"));
}

static void
replay (const json_t *recording, guint32 rules, guint64 seed)
{
  const char *acks = (rules & ACKS_ONE) != 0 ? "/1" : "/all";
  const json_t *steps = json_object_get (recording, "steps");
  const json_t *expected = json_object_get (recording, "lost");
  g_autoptr (ElectorFixture) self = start (4, get_number (recording, "min_isr"), rules, seed);
  g_autoptr (GPtrArray) names = g_ptr_array_new ();
  g_autoptr (GArray) lost = NULL;
  guint n = 0;

  for (gsize i = 0; i < json_array_size (steps); i++)
    replay_step (self, json_array_get (steps, i), acks, names);
  lost = list_lost (self);
  for (gsize i = 0; i < json_array_size (expected); i++)
    if (g_str_has_suffix (json_string_value (json_array_get (expected, i)), acks))
      {
        g_assert_cmpuint (n, <, lost->len);
        g_assert_cmpstr (names->pdata[g_array_index (lost, guint32, n++) - 1], ==,
                         json_string_value (json_array_get (expected, i)));
      }
  g_assert_cmpuint (lost->len, ==, n);
  g_assert_cmpuint (self->state.client.lost, ==, n);
  g_assert_cmpstr (elector_fixture_find_broken_promise (self), ==, NULL);
}

static void
test_recordings (gconstpointer path)
{
  g_autofree char *text = NULL;
  g_auto (GStrv) lines = NULL;

  g_assert_true (g_file_get_contents (path, &text, NULL, NULL));
  lines = g_strsplit (g_strstrip (text), "\n", -1);
  g_assert_cmpuint (g_strv_length (lines), >=, 28);
  for (guint i = 0; lines[i] != NULL; i++)
    {
      g_autoptr (json_t) recording = json_loads (lines[i], 0, NULL);
      guint32 rules = json_is_true (json_object_get (recording, "unclean")) ? UNCLEAN : 0;

      g_test_message ("line %u: %s", i + 1, get_text (recording, "sequence"));
      for (guint64 seed = 1; seed <= 3; seed++)
        {
          replay (recording, rules, seed);
          replay (recording, rules | ACKS_ONE, seed);
        }
    }
}

/* --- Rules that were not recorded --- */

/* A script has faults, times to wait in seconds, and checks of the controller's view: "= leader/ISR/ELR". */
static void
check_script (guint min_isr, const char *script)
{
  g_autoptr (ElectorFixture) self = start (4, min_isr, 0, 1);
  g_auto (GStrv) items = g_strsplit (script, "; ", -1);

  g_test_message ("%s", script);
  for (guint i = 0; items[i] != NULL; i++)
    {
      const KafkaState *controller = get_node (self, KAFKA_CONTROLLER);
      g_autoptr (GString) view = g_string_new (NULL);

      g_string_printf (view, "= %u", controller->appointed);
      for (guint k = 0; k < 8; k++)
        if (k % 4 == 0)
          g_string_append_c (view, '/');
        else if (((k < 4 ? controller->isr : controller->elr) >> k % 4 & 1) != 0)
          g_string_append_printf (view, "%u", k % 4 + 1);
      if (items[i][0] == '=')
        g_assert_cmpstr (view->str, ==, items[i]);
      else if (g_ascii_isdigit (items[i][0]))
        wait_for (self, g_ascii_strtoll (items[i], NULL, 10) * 1000);
      else
        g_assert_true (elector_fixture_do (self, items[i]));
    }
}

static void
test_rules (void)
{
  /* A restart within the session has to wait for its end. */
  check_script (1, "crash 2; 1; recover 2; 6; = 2/234/; 4; = 3/234/");
  /* So does one after a graceful shutdown, as on a real Kafka 4.4.0. A restarted controller forgets that session. */
  check_script (1, "shutdown 3; 1; recover 3; 7; = 2/24/; 4; = 2/234/");
  check_script (1, "shutdown 3; 1; crash 1; recover 1; recover 3; 1; = 2/234/");
  /* A follower is dropped at the first check after a lag of 30 s, and only if it lacks an entry. */
  check_script (1, "cut 2-3; write 2; 43; = 2/234/; 2; = 2/24/; heal; 2; = 2/234/");
  check_script (1, "cut 2>3; write 2; 43; = 2/234/; 2; = 2/24/; 60; = 2/24/");
  check_script (1, "cut 2-3; 100; = 2/234/; write 2; 3; = 2/234/; 2; = 2/24/");
  check_script (1, "13; cut 2-3; write 2; 30; = 2/234/; 2; = 2/24/");
  /* A fenced broker cannot join the ISR, although it has the whole log. */
  check_script (1, "cut 1-3; 60; = 2/24/");
  /* A lagging follower stays eligible below the minimum, and so does one that was shut down. */
  check_script (2, "shutdown 3; cut 2-4; 1; write 2; 44; = 2/2/4; crash 2; 10; = 4/4/2");
  check_script (2, "shutdown 3; 1; shutdown 4; 1; crash 2; 10; = 0//24; recover 4; 1; = 4/4/2");
  /* The last leader has to wait for each eligible replica. */
  check_script (2, "shutdown 3; crash 4; 10; crash 2; 10; recover 2; 30; = 0//4; recover 4; 2; = 2/24/");
  /* The preferred replica takes over, but only if it is in sync. */
  check_script (1, "shutdown 2; 9; recover 2; 289; = 3/234/; 2; = 2/234/");
  check_script (1, "shutdown 2; 310; = 3/34/; recover 2; 2; campaign 1; 1; = 2/234/");
  /* A minimum above the number of replicas counts as that number. */
  check_script (5, "shutdown 4; 10; = 2/23/4; recover 4; 2; = 2/234/");
}

/* The first script of each group was played on a real Kafka 4.4.0. */
static void
test_cut_links (void)
{
  /* Followers that lag together leave together, so both stay eligible. */
  check_script (2, "writes 2s; 9; cut 2-3; cut 2-4; 48; = 2/2/34; crash 4; 12; crash 2; 10; recover 4; 30; = 3/34/");
  /* A connection needs both directions. */
  check_script (1, "9; cut 1>2; 11; = 2/234/; 1; = 3/34/; 60; = 3/34/; heal; 3; = 3/234/");
  check_script (1, "9; loss 1>2 100%; 12; = 3/34/");
  check_script (1, "cut 1>3; crash 2; 12; = 4/4/");
  check_script (1, "cut 1>2; 5; restore 1>2; 30; = 2/234/");
}

/* A process loads the log as soon as it reaches the controller, and so deletes the clean-shutdown file. If it ends
 * before it is registered, the broker is no longer eligible. A real Kafka 4.4.0 did so after a kill and after a stop.
 */
static void
test_unregistered_process (void)
{
#define STOPPED "shutdown 3; 1; shutdown 4; 1; crash 2; 1; "
  check_script (2, STOPPED "recover 4; 2; shutdown 4; 14; recover 4; 1; = 0//2");
  check_script (2, STOPPED "recover 4; 2; crash 4; 14; recover 4; 1; = 0//2");
  /* A process that is refused at first remembers the file. */
  check_script (2, STOPPED "recover 4; 14; = 4/4/2");
  /* One that never reaches the controller leaves the file as it is. */
  check_script (2, STOPPED "cut 1-4; recover 4; 2; crash 4; 1; heal; 14; recover 4; 1; = 4/4/2");
  check_script (2, STOPPED "cut 1-4; recover 4; 2; shutdown 4; 1; heal; 14; recover 4; 1; = 4/4/2");
  check_script (2, STOPPED "crash 1; recover 4; 2; crash 4; recover 1; 14; recover 4; 1; = 4/4/2");
  check_script (2, "shutdown 3; 1; crash 4; 3; crash 2; 1; recover 4; 2; shutdown 4; 14; recover 4; 1; = 0//2");
#undef STOPPED
}

/* Real failovers took 7.9 to 9.2 s after a kill, and 0.04 to 0.13 s after a shutdown. */
static void
test_failover_time (void)
{
  for (guint64 seed = 0; seed < 40; seed++)
    {
      g_autoptr (ElectorFixture) self = start (4, 1, 0, seed);
      gboolean is_graceful = seed % 2 != 0;

      wait_for (self, 2000 + 50 * (ElectorTime) seed);
      apply (self, is_graceful ? "shutdown" : "crash", 2);
      wait_for (self, is_graceful ? 40 : 7000);
      g_assert_cmpuint (self->state.n_leaders, ==, 0);
      wait_for (self, is_graceful ? 100 : 2200);
      g_assert_cmpuint (self->state.n_leaders, ==, 1);
    }
}

/* --- Random runs --- */

static char *
draw_fault (ElectorRng *rng, guint n_nodes)
{
  static const char *const patterns[] = {
    "crash A",
    "shutdown A",
    "recover A",
    "recover A",
    "recover A",
    "recover A",
    "pause A",
    "resume A",
    "resume A",
    "cut A-B",
    "cut A>B",
    "restore A-B",
    "partition A",
    "heal",
    "heal",
    "loss 30%",
    "loss 0%",
    "duplicate 30%",
    "delay 1ms..4s",
    "delay A>B 5s..15s",
    "delay 40ms..70ms",
    "clock A 50%",
    "clock A 300%",
    "stall A 10s every 20s",
    "campaign A",
    "fire 1 session",
    "fire A lag",
    "fire A lag",
    "drop A>B METADATA",
    "deliver A>B FETCH",
    "duplicate A>B ALTER-PARTITION",
    "delay A>B FETCH-REPLY 20s",
    "write A",
    "writes 300ms",
    "fencing on",
  };
  GString *text = g_string_new (NULL);
  guint a = 1 + (guint) elector_rng_below (rng, n_nodes);
  guint b = 1 + (a + (guint) elector_rng_below (rng, n_nodes - 1)) % n_nodes;

  for (const char *at = patterns[elector_rng_below (rng, G_N_ELEMENTS (patterns))]; *at != '\0'; at++)
    if ((*at == 'A' || *at == 'B') && !g_ascii_isupper (at[-1]) && !g_ascii_isupper (at[1]))
      g_string_append_printf (text, "%u", *at == 'A' ? a : b);
    else
      g_string_append_c (text, *at);
  for (guint i = 0; i < n_nodes - 1 && g_str_has_prefix (text->str, "partition"); i++)
    g_string_append_printf (text, "%c%u", i == b % (n_nodes - 1) ? '|' : ',', 1 + (a + i) % n_nodes);
  return g_string_free (text, FALSE);
}

static void
repair (ElectorFixture *self)
{
  static const char *const cures[] = {
    "heal", "loss 0%", "duplicate 0%", "delay 40ms..70ms", "stall off", "writes off"
  };

  for (gsize i = 0; i < G_N_ELEMENTS (cures); i++)
    elector_fixture_do (self, cures[i]);
  for (guint node = 1; node <= self->config.n_nodes; node++)
    {
      g_autofree char *clock = g_strdup_printf ("clock %u 100%%", node);

      elector_fixture_do (self, clock);
      apply (self, "recover", node);
      apply (self, "resume", node);
      for (guint peer = 1; peer < node; peer++)
        {
          g_autofree char *delay = g_strdup_printf ("delay %u-%u 40ms..70ms", node, peer);

          elector_fixture_do (self, delay);
        }
    }
  wait_for (self, 60000);
}

/* Returns how many acknowledged writes the run has lost. After the faults, the partition must recover completely. */
static guint
play_random (guint32 rules, guint64 seed)
{
  guint n_nodes = 3 + seed % 4;
  g_autoptr (ElectorFixture) self = start (n_nodes, 1 + seed % 3, rules, seed);
  g_autoptr (GArray) lost = NULL;
  ElectorRng rng;

  elector_rng_seed (&rng, seed, 1);
  elector_fixture_do (self, "writes 1100ms");
  for (guint i = 0; i < 30; i++)
    {
      g_autofree char *fault = draw_fault (&rng, n_nodes);

      elector_fixture_do (self, fault);
      wait_for (self, (ElectorTime) elector_rng_below (&rng, i == 15 ? 100000 : i % 3 == 0 ? 300 : 8000));
    }
  repair (self);
  apply (self, "campaign", KAFKA_CONTROLLER);
  wait_for (self, 1000);
  g_assert_cmphex (get_node (self, KAFKA_CONTROLLER)->isr, ==, elector_kafka_get_brokers (&self->config));
  g_assert_cmpstr (write_to (self, 2), ==, "acknowledged");
  g_assert_cmpstr (elector_fixture_find_broken_promise (self), ==, NULL);
  lost = list_lost (self);
  g_assert_cmpuint (self->state.client.lost, ==, lost->len);
  return lost->len;
}

static void
test_random (void)
{
  const char *wanted = g_getenv ("ELECTOR_TEST_RUNS");
  guint64 n_runs = wanted != NULL ? g_ascii_strtoull (wanted, NULL, 10) : elector_test_scale (500);

  for (guint64 seed = 0; seed < n_runs; seed++)
    if (play_random (0, seed) > 0)
      g_test_fail_printf ("seed %" G_GUINT64_FORMAT " loses a write", seed);
}

static void
test_options_lose_writes (void)
{
  for (guint32 rules = 1; rules <= (UNCLEAN | ACKS_ONE); rules++)
    {
      guint n_lost = 0;

      for (guint64 seed = 0; seed < 30; seed++)
        n_lost += play_random (rules, seed);
      g_assert_cmpuint (n_lost, >, 0);
    }
}

static void
test_largest (void)
{
  g_autoptr (ElectorFixture) self = start (KAFKA_MAX_NODES, 1, 0, 1);

  for (guint node = 2; node < KAFKA_MAX_NODES; node++)
    apply (self, "crash", node);
  wait_for (self, 10000);
  g_assert_cmpstr (write_to (self, KAFKA_MAX_NODES), ==, "acknowledged");
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_assert_cmpint (argc, ==, 2);
  g_test_add_data_func ("/kafka-partition/recordings", argv[1], test_recordings);
  g_test_add_func ("/kafka-partition/rules", test_rules);
  g_test_add_func ("/kafka-partition/failover-time", test_failover_time);
  g_test_add_func ("/kafka-partition/cut-links", test_cut_links);
  g_test_add_func ("/kafka-partition/unregistered-process", test_unregistered_process);
  g_test_add_func ("/kafka-partition/largest", test_largest);
  g_test_add_func ("/kafka-partition/random", test_random);
  g_test_add_func ("/kafka-partition/options-lose-writes", test_options_lose_writes);
  return g_test_run ();
}
