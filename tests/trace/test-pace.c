/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The guided pace: what it makes of every scenario, and what must be true of any run. */

#include "run-fixture.h"

#include "protocols/registry.h"
#include "run/elector-library.h"
#include "script/shipped/shipped.h"
#include "trace/pace.h"

#define N_SEEDS 40

typedef struct
{
  ElectorRun *run;
  const ElectorBeats *beats;
  ElectorPace *pace;
  const ElectorConfig *config;
} Told;

static void
told_init (Told *self, ElectorScenario *scenario, ElectorTime until)
{
  ElectorTrace *trace;

  self->run = elector_run_new (scenario);
  trace = elector_run_get_trace (self->run);
  self->config = elector_trace_get_config (trace);
  elector_run_advance (self->run, until);
  self->beats = elector_trace_get_beats (trace);
  self->pace = elector_pace_new (self->beats, until, FALSE);
}

static void
told_clear (Told *self)
{
  elector_pace_free (self->pace);
  g_object_unref (self->run);
}

static const ElectorPaceStretch *
get_stretch (const Told *self, guint i)
{
  return &g_array_index (self->pace->stretches, ElectorPaceStretch, i);
}

/* How long a beat is told, and how long time stands still meanwhile. */
static double
get_length (const Told *self, guint beat, double *still)
{
  double length = 0;

  *still = 0;
  for (guint i = 0; i < self->pace->stretches->len; i++)
    {
      const ElectorPaceStretch *stretch = get_stretch (self, i);

      if (stretch->beat != beat)
        continue;
      length += stretch->length;
      *still += stretch->begin == stretch->end ? stretch->length : 0;
    }
  return length;
}

/* Run time, playing time, how long it lasts and how long time stands still, and the sentence. */
static void
append_table (GString *text, const Told *self)
{
  double start = 0, still;

  start = get_length (self, 0, &still);
  for (guint i = 0; i < elector_beats_get_length (self->beats); i++)
    {
      const ElectorBeat *beat = elector_beats_get (self->beats, i);
      const char *sentence = elector_beat_get_sentence (beat, self->config);
      double length = get_length (self, i + 1, &still);

      g_string_append_printf (text, "%7.3f %6.1f %5.1f %5.1f  %s\n", (double) beat->time / ELECTOR_SEC, start, length,
                              still, sentence);
      start += length;
    }
}

static void
test_scenarios (void)
{
  g_auto (GStrv) ids = elector_library_list ();
  g_autoptr (GString) text = g_string_new ("    run   play lasts still  sentence\n");

  for (guint i = 0; ids[i] != NULL; i++)
    {
      g_autoptr (ElectorScenario) scenario = elector_library_load (ids[i], NULL);
      Told told;

      told_init (&told, scenario, MIN (elector_scenario_get_until (scenario), 60 * ELECTOR_SEC));
      g_string_append_printf (text, "\n%s\n", ids[i]);
      append_table (text, &told);
      told_clear (&told);
    }
  run_fixture_assert_golden ("pace.txt", text->str);
}

/* Time only goes on, in both times, and nobody waits long for nothing. */
static void
assert_steady (const Told *self, ElectorTime until)
{
  ElectorTime time = 0;
  double playing = 0;

  for (guint i = 0; i < self->pace->stretches->len; i++)
    {
      const ElectorPaceStretch *stretch = get_stretch (self, i);

      g_assert_cmpint (stretch->begin, ==, time);
      g_assert_cmpfloat_with_epsilon (stretch->start, playing, 1e-6);
      g_assert_cmpfloat (stretch->length, >, 0);
      time = stretch->end;
      playing += stretch->length;
    }
  g_assert_cmpint (time, ==, until);
  g_assert_cmpfloat_with_epsilon (elector_pace_get_length (self->pace), playing, 1e-6);
}

/* What is said for the first time can be read. */
static void
assert_readable (const Told *self)
{
  g_autoptr (GHashTable) known = g_hash_table_new (NULL, NULL);

  for (guint i = 0; i < elector_beats_get_length (self->beats); i++)
    {
      const ElectorBeat *beat = elector_beats_get (self->beats, i);
      const char *sentence = elector_beat_get_sentence (beat, self->config);
      double still;

      if (g_hash_table_add (known, (gpointer) beat->text))
        g_assert_cmpfloat (get_length (self, i + 1, &still), >=, elector_pace_get_reading_time (sentence) - 1e-6);
    }
}

/* From the crash of a leader to the next crown. */
static double
find_wait (const Told *self, guint crash)
{
  guint crown = crash + 1;

  while (!elector_beats_get (self->beats, crown)->crowns)
    crown++;
  return elector_pace_get_playing_time (self->pace, elector_beats_get (self->beats, crown)->time)
         - elector_pace_get_playing_time (self->pace, elector_beats_get (self->beats, crash)->time);
}

/* Nobody waits long for the new leader, and less when it is no news how it comes about. */
static void
test_waits (void)
{
  g_autoptr (ElectorScenario) scenario = elector_library_load ("ping-pong", NULL);
  static const double limits[] = { 7, 7, 4 };
  guint n = 0;
  Told told;

  told_init (&told, scenario, elector_scenario_get_until (scenario));
  for (guint i = 0; i < elector_beats_get_length (told.beats); i++)
    {
      const ElectorBeat *beat = elector_beats_get (told.beats, i);
      const ElectorRecord *record = elector_trace_get_record (elector_run_get_trace (told.run), beat->position);

      if (record->kind == ELECTOR_RECORD_CRASH)
        g_assert_cmpfloat (find_wait (&told, i), <=, limits[n++]);
    }
  g_assert_cmpuint (n, ==, G_N_ELEMENTS (limits));
  told_clear (&told);
}

static void
test_random (gconstpointer algorithm)
{
  for (guint64 seed = 1; seed <= N_SEEDS; seed++)
    {
      ElectorTime until = 12 * ELECTOR_SEC;
      g_autoptr (ElectorScenario) scenario = run_fixture_make_random_of (algorithm, seed, 1 + seed % 9,
                                                                            8 * ELECTOR_SEC);
      Told told;

      g_test_message ("%s, seed %" G_GUINT64_FORMAT, (const char *) algorithm, seed);
      told_init (&told, scenario, until);
      assert_steady (&told, until);
      assert_readable (&told);
      told_clear (&told);
    }
}

/* Returns the seconds of run time that a calm cluster may take for one second of watching. */
static double
get_calm_speed (const ElectorProtocol *protocol)
{
  int heartbeat = elector_protocol_find_parameter (protocol, "heartbeat");

  if (heartbeat < 0)
    return 1;
  return MAX (1, (double) protocol->parameters[heartbeat].standard.low / ELECTOR_SEC);
}

/* After the last key event has begun, the clock runs no faster than one heartbeat in a second, or than real time. That
 * holds also if the key event recurs. */
static void
assert_calm (const ElectorProtocol *protocol, const char *rules, const char *fault)
{
  g_autofree char *text =
    g_strdup_printf ("[run]\nalgorithm=%s\nnodes=5\n[rules]\n%s\n[faults]\n1=3s %s\n", protocol->id, rules, fault);
  g_autoptr (ElectorScenario) scenario = run_fixture_make (text);
  const ElectorTime until = 40 * ELECTOR_SEC, since = 30 * ELECTOR_SEC;
  double speed = get_calm_speed (protocol);
  ElectorPace *live;
  Told told;

  g_test_message ("%s", text);
  told_init (&told, scenario, until);
  live = elector_pace_new (told.beats, until, TRUE);
  if (elector_beats_get (told.beats, elector_beats_get_length (told.beats) - 1)->time < since)
    g_assert_cmpfloat (elector_pace_get_length (live) - elector_pace_get_playing_time (live, since), >=, 9.9 / speed);
  elector_pace_free (live);
  told_clear (&told);
}

static void
test_calm (void)
{
  static const char *const faults[] = { "crash 2", "crash 5", "pause 2", "cut 1-2", "partition 1,2|3,4,5" };

  for (guint i = 0; i < elector_registry_get_n_protocols (); i++)
    {
      const ElectorProtocol *protocol = elector_registry_get_protocol (i);

      for (guint j = 0; j < G_N_ELEMENTS (faults) && protocol->script == NULL; j++)
        assert_calm (protocol, "", faults[j]);
    }
  for (guint j = 0; j < G_N_ELEMENTS (faults); j++)
    assert_calm (elector_registry_find_protocol ("ring"), "repair-ring=true", faults[j]);
}

/* Returns how many seconds the clock advances while the user watches for a minute. */
static double
watch_minute (const char *text)
{
  g_autoptr (ElectorScenario) scenario = run_fixture_make (text);
  g_autoptr (ElectorSimulation) simulation = elector_simulation_new_manual (scenario);

  g_object_set (simulation, "pace", 1.0, "playing", TRUE, NULL);
  for (guint frame = 0; frame < 600; frame++)
    elector_simulation_pass_time (simulation, ELECTOR_SEC / 10);
  g_test_message ("%s", text);
  return (double) elector_simulation_get_time (simulation) / ELECTOR_SEC;
}

/* The clock does not run away if nothing ever happens, or nothing happens any more. The waits
 * between the first key events are hurried through, for which a factor of 1.5 allows. */
static void
test_left_alone (void)
{
  static const char *const faults[] = {
    "",
    "1=0s crash 1\n2=0s crash 2\n3=0s crash 3",
    "1=1s crash 2\n2=1s crash 3",
    "1=1s pause 1\n2=1s pause 2\n3=1s pause 3",
    "1=0s loss 100%",
    "1=1s partition 1|2|3",
    "1=1s hold on",
  };

  for (guint i = 0; i < elector_registry_get_n_protocols (); i++)
    for (guint j = 0; j < G_N_ELEMENTS (faults); j++)
      {
        const ElectorProtocol *protocol = elector_registry_get_protocol (i);
        g_autofree char *text = g_strdup_printf ("[run]\nalgorithm=%s\nnodes=3\n[faults]\n%s\n",
                                                 protocol->id, faults[j]);

        g_assert_cmpfloat (watch_minute (text), <=, 1.5 * 60 * get_calm_speed (protocol));
      }
  g_assert_cmpfloat_with_epsilon (watch_minute ("[run]\nalgorithm=no-leader\n"), 60, 0.2);
}

/* The third election is a repetition only if the user has not caused it. */
static void
test_actions (void)
{
  g_autoptr (ElectorScenario) scenario
    = run_fixture_make ("[faults]\n1=2s crash 5 for 2s\n2=6s crash 5 for 2s\n3=10s crash 5\n");
  const ElectorTime action = 10 * ELECTOR_SEC, end = 12 * ELECTOR_SEC;
  double first, repeated, caused;
  guint third;
  Told told;

  told_init (&told, scenario, end);
  third = elector_beats_find (told.beats, G_MAXUINT, action);
  get_length (&told, elector_beats_find (told.beats, G_MAXUINT, 2 * ELECTOR_SEC), &first);
  get_length (&told, third, &repeated);
  elector_pace_free (told.pace);
  told.pace = elector_pace_new_with_actions (told.beats, end, FALSE, &action, 1);
  get_length (&told, third, &caused);
  g_assert_cmpfloat (repeated, <, first / 2);
  g_assert_cmpfloat_with_epsilon (caused, first, 0.1);
  told_clear (&told);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  elector_shipped_register ();
  g_test_add_func ("/pace/scenarios", test_scenarios);
  g_test_add_func ("/pace/actions", test_actions);
  g_test_add_func ("/pace/calm", test_calm);
  g_test_add_func ("/pace/left-alone", test_left_alone);
  g_test_add_func ("/pace/waits", test_waits);
  g_test_add_data_func ("/pace/random/bully", "bully", test_random);
  g_test_add_data_func ("/pace/random/raft", "raft", test_random);
  g_test_add_data_func ("/pace/random/ring", "ring", test_random);
  return g_test_run ();
}
