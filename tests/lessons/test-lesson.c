/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "lessons/transcript.h"
#include "script/shipped/shipped.h"

#include "log-fixture.h"
#include "run-fixture.h"
#include "run/scenario-names.h"
#include "size.h"

#include <string.h>

#define WRONG_ANSWER 999999

/* Real time, as far as the simulation knows. */
static gint64 now;

static gint64
clock_cb (gpointer user_data)
{
  return now;
}

/* A lesson that is walked through. */
typedef struct
{
  ElectorLesson *lesson;
  ElectorSimulation *simulation;
  ElectorLessonPlayer *player;
} Walk;

static void
walk_init (Walk *self, const char *id)
{
  g_autoptr (ElectorScenario) scenario = run_fixture_make ("[run]\nnodes=3\n");
  g_autoptr (GError) error = NULL;

  self->lesson = elector_lesson_load (id, &error);
  g_assert_no_error (error);
  self->simulation = elector_simulation_new (scenario);
  elector_simulation_set_clock (self->simulation, clock_cb, NULL);
  self->player = elector_lesson_player_new (self->simulation);
}

static void
walk_clear (Walk *self)
{
  g_clear_object (&self->player);
  g_clear_object (&self->simulation);
  g_clear_object (&self->lesson);
}

static ElectorLessonState
get_state (const Walk *self)
{
  return self->player->state;
}

/* Plays, a frame at a time, until the step is done. */
static void
play (const Walk *self, gint64 frame)
{
  for (guint i = 0; get_state (self) == ELECTOR_LESSON_RUNNING; i++)
    {
      g_assert_cmpuint (i, <, 100000);
      g_assert_true (elector_simulation_get_playing (self->simulation));
      now += frame;
      elector_simulation_update (self->simulation);
    }
}

static const ElectorLessonStep *
get_step (const Walk *self)
{
  return elector_lesson_get_step (self->lesson, self->player->step);
}

/* Does what the step wants, answering with guess, and checks that it then is done. */
static void
do_step (const Walk *self, guint guess, gint64 frame)
{
  const ElectorLessonStep *step = get_step (self);
  gboolean asks = step->answer != ELECTOR_ANSWER_NONE;

  g_assert_cmpint (asks, ==, get_state (self) == ELECTOR_LESSON_ASKING);
  g_assert_cmpint (asks, ==, elector_focus_hides (&self->player->focus, ELECTOR_HIDE_BELIEFS));
  if (asks)
    elector_lesson_player_answer (self->player, guess);
  g_assert_false (elector_focus_hides (&self->player->focus, ELECTOR_HIDE_BELIEFS));
  if (step->initial == ELECTOR_LESSON_NO_VALUE)
    {
      g_assert_cmpint (get_state (self), ==, ELECTOR_LESSON_WAITING);
      g_assert_false (elector_simulation_get_playing (self->simulation));
      elector_lesson_player_choose (self->player, 0);
    }
  g_assert_cmpint (step->wait != NULL || step->click[0] != NULL, ==, get_state (self) == ELECTOR_LESSON_WAITING);
  if (step->wait != NULL)
    g_assert_true (elector_simulation_intervene (self->simulation, &self->player->wait));
  for (guint i = 0; step->click[0] != NULL && get_state (self) == ELECTOR_LESSON_WAITING; i++)
    g_assert_true (elector_simulation_toggle_crash (
      self->simulation,
      step->n_clicks > 0 ? step->clicks[i] : elector_simulation_get_state (self->simulation)->config->n_nodes - i));
  play (self, frame);
  g_assert_cmpint (get_state (self), ==, ELECTOR_LESSON_DONE);
  g_assert_true (elector_simulation_is_at_end (self->simulation));
  g_assert_false (elector_simulation_get_playing (self->simulation));
}

/* What the run says to the question of a step: found in a run of its own. */
static guint
find_answer (const char *id, guint step)
{
  Walk walk;
  guint answer;

  walk_init (&walk, id);
  elector_lesson_player_start (walk.player, walk.lesson, step);
  do_step (&walk, WRONG_ANSWER, 16000);
  answer = walk.player->answer.truth;
  walk_clear (&walk);
  return answer;
}

static const char *const lesson_ids[] = {
  "why-a-leader", "bully-step-by-step", "what-breaks-bully", "rings", "election-cost", "raft-election",
  "split-brain-and-terms", "how-many-nodes", "who-may-lead", "repairing-logs", "figure-8", "up-to-date",
  "timeouts-and-leases", "real-systems", "kafka", "which-one",
};

/* --- Walking --- */

static void
finished_cb (gboolean *finished)
{
  *finished = TRUE;
}

/* From the first to the last step. */
static void
walk_through (const char *id, gboolean right)
{
  gboolean finished = FALSE;
  guint n;
  Walk walk;

  walk_init (&walk, id);
  g_signal_connect_swapped (walk.player, "finished", G_CALLBACK (finished_cb), &finished);
  n = walk.lesson->steps->len;
  elector_lesson_player_start (walk.player, walk.lesson, 0);
  for (guint i = 0; i < n; i++)
    {
      gboolean asks = get_step (&walk)->answer != ELECTOR_ANSWER_NONE;
      guint answer = asks ? find_answer (id, i) : 0;
      g_autofree char *status = NULL;

      g_assert_cmpuint (walk.player->step, ==, i);
      do_step (&walk, right ? answer : WRONG_ANSWER, 16000);
      status = elector_lesson_player_format_status (walk.player);
      g_test_message ("%s, step %u, at %" G_GINT64_FORMAT " ms: %s", id, i + 1,
                      elector_simulation_get_time (walk.simulation) / 1000, status != NULL ? status : "-");
      g_assert_cmpint (walk.player->answer.is_right, ==, asks && right);
      g_assert_cmpint (walk.player->answer.is_wrong, ==, asks && !right);
      g_assert_cmpint (asks || get_step (&walk)->outcome != NULL || i + 1 == n, ==, status != NULL);
      if (asks)
        {
          g_assert_cmpuint (walk.player->answer.truth, ==, answer);
          g_assert_null (strstr (status, "{answer}"));
        }
      elector_lesson_player_next (walk.player);
    }
  g_assert_true (finished);
  g_assert_cmpint (get_state (&walk), ==, ELECTOR_LESSON_OFF);
  walk_clear (&walk);
}

static void
test_right (gconstpointer id)
{
  walk_through (id, TRUE);
}

static void
test_wrong (gconstpointer id)
{
  walk_through (id, FALSE);
}

/* The texts around a question are written for what the run says to it. */
static void
test_answers (void)
{
  static const struct
  {
    const char *id;
    guint step; /* from 1 */
    guint answer;
  } answers[] = {
    { "why-a-leader", 6, FALSE },
    { "why-a-leader", 8, 4 },
    { "why-a-leader", 10, FALSE },
    { "bully-step-by-step", 6, 4 },
    { "bully-step-by-step", 8, 2 },
    { "bully-step-by-step", 9, 0 },
    { "what-breaks-bully", 2, TRUE },
    { "what-breaks-bully", 5, TRUE },
    { "what-breaks-bully", 7, FALSE },
    { "what-breaks-bully", 9, 2 },
    { "raft-election", 3, TRUE },
    { "raft-election", 5, 2 },
    { "raft-election", 6, TRUE },
    { "raft-election", 7, FALSE },
    { "raft-election", 11, FALSE },
    { "split-brain-and-terms", 4, TRUE },
    { "split-brain-and-terms", 7, 2 },
    { "split-brain-and-terms", 8, FALSE },
    { "how-many-nodes", 3, FALSE },
    { "how-many-nodes", 5, FALSE },
    { "how-many-nodes", 10, TRUE },
    { "who-may-lead", 5, FALSE },
    { "who-may-lead", 6, TRUE },
    { "who-may-lead", 9, FALSE },
    { "who-may-lead", 11, 1 },
    { "who-may-lead", 12, FALSE },
    { "who-may-lead", 13, TRUE },
    { "repairing-logs", 2, TRUE },
    { "repairing-logs", 5, 0 },
    { "repairing-logs", 7, 4 },
    { "figure-8", 6, FALSE },
    { "figure-8", 8, TRUE },
    { "figure-8", 10, FALSE },
    { "figure-8", 12, 3 },
    { "figure-8", 14, FALSE },
    { "up-to-date", 2, 1 },
    { "up-to-date", 6, 2 },
    { "up-to-date", 7, FALSE },
    { "up-to-date", 10, 2 },
    { "up-to-date", 11, FALSE },
    { "timeouts-and-leases", 2, TRUE },
    { "timeouts-and-leases", 6, FALSE },
    { "timeouts-and-leases", 9, TRUE },
    { "timeouts-and-leases", 11, FALSE },
    { "real-systems", 2, FALSE },
    { "real-systems", 3, FALSE },
    { "real-systems", 6, TRUE },
    { "real-systems", 7, 3 },
    { "kafka", 4, 3 },
    { "kafka", 5, TRUE },
    { "kafka", 7, FALSE },
    { "kafka", 8, 0 },
    { "which-one", 1, TRUE },
    { "which-one", 2, TRUE },
    { "which-one", 4, TRUE },
    { "which-one", 6, FALSE },
    { "which-one", 8, TRUE },
    /* A node counts by the rank of its id: 80 is the sixth, and 32 the fifth. */
    { "rings", 4, 6 }, { "rings", 6, 1 }, { "rings", 7, 6 }, { "rings", 9, FALSE }, { "rings", 10, 5 },
    { "election-cost", 1, 3 }, { "election-cost", 4, 12 }, { "election-cost", 6, 21 },
  };
  guint n = 0;

  for (gsize i = 0; i < G_N_ELEMENTS (answers); i++)
    g_assert_cmpuint (find_answer (answers[i].id, answers[i].step - 1), ==, answers[i].answer);
  for (gsize i = 0; i < G_N_ELEMENTS (lesson_ids); i++)
    {
      g_autoptr (ElectorLesson) lesson = elector_lesson_load (lesson_ids[i], NULL);

      for (guint k = 0; k < lesson->steps->len; k++)
        n += elector_lesson_get_step (lesson, k)->answer != ELECTOR_ANSWER_NONE;
    }
  g_assert_cmpuint (n, ==, G_N_ELEMENTS (answers));
}

/* What the texts of the log lessons say about the logs and the monitor at the end of a step. */
static void
test_log_texts (void)
{
  static const struct
  {
    const char *id;
    guint step; /* from 1 */
    const char *logs;
    gboolean is_entry_lost;
  } ends[] = {
    { "who-may-lead", 1, "1|1|1|1|1", FALSE },
    { "who-may-lead", 5, "111|111|11|11|11", FALSE },
    { "who-may-lead", 9, "111|111|111|11|11", FALSE },
    { "who-may-lead", 11, "111|1113|1113|1113|1113", FALSE },
    { "who-may-lead", 14, "111|112|112|112|112", TRUE },
    { "repairing-logs", 2, "11144556668|111445566|1114|11144556666|111445566677|1114444|11122233333", FALSE },
    { "repairing-logs", 5, "11144556668|111445566|1114|11144556668|11144556668|1114444|11122233333", FALSE },
    { "repairing-logs", 9, "11144556668|11144556668|11144556668|11144556668|11144556668|11144556668|11144556668",
      FALSE },
    { "figure-8", 1, "12|12|1|1|1", FALSE },
    { "figure-8", 3, "12|12|1|1|13", FALSE },
    { "figure-8", 6, "124|124|12|1|13", FALSE },
    { "figure-8", 8, "124|124|12|1|135", FALSE },
    { "figure-8", 9, "135|135|135|135|135", FALSE },
    { "figure-8", 10, "124|13|13|13|135", TRUE },
    { "figure-8", 14, "124|124|124|1|13", FALSE },
  };

  for (gsize i = 0; i < G_N_ELEMENTS (ends); i++)
    {
      g_autofree char *logs = NULL;
      const ElectorState *state;
      Walk walk;

      walk_init (&walk, ends[i].id);
      elector_lesson_player_start (walk.player, walk.lesson, ends[i].step - 1);
      do_step (&walk, 0, 16000);
      state = elector_simulation_get_state (walk.simulation);
      logs = log_fixture_format (state);
      g_assert_cmpstr (logs, ==, ends[i].logs);
      g_assert_cmpint ((state->safety.violated & ELECTOR_PROPERTY_BIT (LEADER_COMPLETENESS)) != 0, ==,
                       ends[i].is_entry_lost);
      walk_clear (&walk);
    }
}

/* The numbers of messages that the texts state, counted from the records between the start of one step and the end of
 * another. */
static void
test_message_counts (void)
{
  static const struct
  {
    const char *id;
    guint first; /* from 1 */
    guint last;
    const char *type; /* NULL: all but the heartbeats; "": all */
    guint count;
  } claims[] = {
    { "bully-step-by-step", 2, 6, "ELECTION", 10 },
    { "what-breaks-bully", 5, 5, NULL, 62 },
    { "which-one", 1, 1, "", 19 },
    { "which-one", 2, 2, NULL, 7 },
    { "which-one", 2, 2, "", 14 },
  };

  for (gsize i = 0; i < G_N_ELEMENTS (claims); i++)
    {
      g_autoptr (ElectorLesson) lesson = elector_lesson_load (claims[i].id, NULL);
      g_autoptr (ElectorTranscript) transcript = elector_transcript_new (lesson);
      const ElectorTranscriptStep *first = &g_array_index (transcript->steps, ElectorTranscriptStep, claims[i].first - 1);
      const ElectorLessonPicture *end = &g_array_index (transcript->steps, ElectorTranscriptStep, claims[i].last - 1).end;
      const ElectorProtocol *protocol = end->state.config->protocol;
      ElectorTime since = first->step->scenario != NULL ? first->step->start : first[-1].end.state.time;
      guint count = 0;

      for (guint k = 0; k < end->position; k++)
        {
          const ElectorRecord *record = elector_trace_get_record (end->trace, k);

          if (record->kind == ELECTOR_RECORD_SEND && record->time >= since)
            count += claims[i].type != NULL ? g_str_has_prefix (protocol->messages.ids[record->detail], claims[i].type)
                                            : (protocol->quiet_messages >> record->detail & 1) == 0;
        }
      g_assert_cmpuint (count, ==, claims[i].count);
    }
}

/* The parts of the figure have the logs of the paper's Figure 8, with the departures that the lesson names. They appear
 * one by one, and going back removes them. */
static void
test_figure (void)
{
  static const char *const parts[] = { "12|12|1|1|1", "12|12|1|1|13", "124|124|12|1|13", "135|135|135|135|135",
                                       "124|124|124|1|13" };
  Walk walk;

  walk_init (&walk, "figure-8");
  elector_lesson_player_start (walk.player, walk.lesson, walk.lesson->steps->len - 1);
  g_assert_cmpuint (walk.player->focus.n_parts, ==, G_N_ELEMENTS (parts));
  for (guint i = 0; i < G_N_ELEMENTS (parts); i++)
    {
      g_autofree char *logs = log_fixture_format (&walk.player->focus.parts[i].state);

      g_assert_cmpstr (logs, ==, parts[i]);
    }
  while (walk.player->step > 5)
    elector_lesson_player_back (walk.player);
  for (guint i = 0; i < G_N_ELEMENTS (parts); i++)
    g_assert_cmpint (walk.player->focus.parts[i].trace != NULL, ==, i < 2);
  walk_clear (&walk);
}

/* The times are those that the scenarios' points and event logs state. A takeover after the failover does not count,
 * nor does a leader that steps down. */
static void
test_failovers (void)
{
  static const double seconds[] = { 1.0, 16.5, 10.2, 8.7 };
  g_autoptr (ElectorLesson) lesson = elector_lesson_new_from_data (
    "[elector]\nversion=1\ntitle=T\n[lesson]\n[step 1]\ntext=A\n"
    "chart=etcd:A | kubernetes-lease:B | mongodb:C | mongodb-priority:D | etcd-healed:E\n[step 2]\ntext=B\n"
    "chart=False # like this: a comment\n",
    -1, "test", NULL);
  g_autoptr (ElectorTranscript) transcript = elector_transcript_new (lesson);
  const ElectorTranscriptStep *steps = &g_array_index (transcript->steps, ElectorTranscriptStep, 0);

  for (gsize i = 0; i < G_N_ELEMENTS (seconds); i++)
    g_assert_cmpfloat_with_epsilon ((double) steps[0].end.failovers.times[i] / ELECTOR_SEC, seconds[i], 0.05);
  g_assert_cmpstr (steps[0].problem, ==, "Its chart has “E”, whose run replaces no crashed leader.");
  g_assert_cmpuint (steps[1].end.failovers.length, ==, 0);
}

/* The values that a learner can choose from as an answer. */
static GArray *
list_answers (const ElectorLessonStep *step, guint n_nodes)
{
  GArray *values = g_array_new (FALSE, FALSE, sizeof (guint));

  for (guint i = 0; i < step->n_choices; i++)
    g_array_append_val (values, step->choices[i].value);
  for (guint i = 0; step->answer == ELECTOR_ANSWER_YES_NO && i <= 1; i++)
    g_array_append_val (values, i);
  for (guint i = 1; step->answer == ELECTOR_ANSWER_NODE && i <= n_nodes; i++)
    g_array_append_val (values, i);
  return values;
}

/* Gives an answer, and returns what is said then. */
static char *
get_verdict (const char *id, guint step, guint guess)
{
  char *status;
  Walk walk;

  walk_init (&walk, id);
  elector_lesson_player_start (walk.player, walk.lesson, step);
  do_step (&walk, guess, 16000);
  status = elector_lesson_player_format_status (walk.player);
  walk_clear (&walk);
  return status;
}

/* Whoever is wrong is told why: of more than two choices each wrong one has its reply, and no right one has. */
static void
test_replies (gconstpointer id)
{
  g_autoptr (ElectorLesson) lesson = elector_lesson_load (id, NULL);

  for (guint i = 0; i < lesson->steps->len; i++)
    {
      const ElectorLessonStep *step = elector_lesson_get_step (lesson, i);
      g_autoptr (GArray) answers = list_answers (step, elector_scenario_get_config (lesson->scenario)->n_nodes);
      guint right = step->answer != ELECTOR_ANSWER_NONE ? find_answer (id, i) : 0;

      for (guint k = 0; k < step->n_replies; k++)
        {
          g_autofree char *verdict = get_verdict (id, i, step->replies[k].value);

          g_assert_cmpuint (step->replies[k].value, !=, right);
          g_assert_nonnull (strstr (verdict, "\nYou answered "));
          g_assert_nonnull (strstr (verdict, step->replies[k].label));
        }
      if (answers->len > 2)
        g_assert_cmpuint (step->n_replies, ==, answers->len - 1);
    }
}

/* An answer without a reply is kept as well. */
static void
test_kept_answer (void)
{
  g_autofree char *verdict = get_verdict ("bully-step-by-step", 7, 7);

  g_assert_true (g_str_has_prefix (verdict, "The answer is 2: node 3 asks"));
  g_assert_true (g_str_has_suffix (verdict, ".\nYou answered 7."));
}

/* The result counts what was said before the run had told. */
static void
test_result (void)
{
  g_autofree char *status = NULL;
  guint n_questions;
  Walk walk;

  walk_init (&walk, "why-a-leader");
  elector_lesson_player_start (walk.player, walk.lesson, 5);
  do_step (&walk, TRUE, 16000);
  elector_lesson_player_again (walk.player);
  do_step (&walk, FALSE, 16000);
  g_assert_true (walk.player->answer.is_right);
  elector_lesson_player_next (walk.player);
  elector_lesson_player_skip (walk.player);
  do_step (&walk, 4, 16000);
  g_assert_cmpuint (elector_lesson_player_count_right (walk.player, &n_questions), ==, 1);
  elector_lesson_player_next (walk.player);
  elector_lesson_player_skip (walk.player);

  /* The run shows what is asked, and does what is to be done. */
  elector_lesson_player_show (walk.player);
  play (&walk, 16000);
  g_assert_false (walk.player->answer.is_right || walk.player->answer.is_wrong);
  status = elector_lesson_player_format_status (walk.player);
  g_assert_true (g_str_has_prefix (status, "No: node 5 has the higher id"));
  g_assert_null (strstr (status, "You answered"));
  elector_lesson_player_next (walk.player);
  elector_lesson_player_finish (walk.player);
  g_clear_pointer (&status, g_free);
  status = elector_lesson_player_format_status (walk.player);
  g_assert_cmpstr (status, ==, "1 of 3 correct on the first try");
  walk_clear (&walk);
}

/* --- Back, leaving, and what else a learner does --- */

/* Skipping what the learner has asked to be shown still shows the answer. */
static void
test_show_and_skip (void)
{
  g_autofree char *status = NULL;
  Walk walk;

  walk_init (&walk, "why-a-leader");
  elector_lesson_player_start (walk.player, walk.lesson, 5);
  elector_lesson_player_show (walk.player);
  elector_lesson_player_skip (walk.player);
  g_assert_cmpuint (walk.player->step, ==, 5);
  status = elector_lesson_player_format_status (walk.player);
  g_assert_true (g_str_has_prefix (status, "No: node 2 forwards"));
  g_assert_nonnull (elector_simulation_get_context (walk.simulation)->visit);
  walk_clear (&walk);
}

/* While a question is open, nothing goes on. */
static void
test_question (void)
{
  ElectorTime time;
  Walk walk;

  walk_init (&walk, "why-a-leader");
  elector_lesson_player_start (walk.player, walk.lesson, 5);
  time = elector_simulation_get_time (walk.simulation);
  elector_simulation_set_playing (walk.simulation, TRUE);
  now += G_USEC_PER_SEC;
  elector_simulation_update (walk.simulation);
  g_assert_false (elector_simulation_get_playing (walk.simulation));
  elector_simulation_seek_time (walk.simulation, time + ELECTOR_SEC);
  g_assert_cmpint (elector_simulation_get_time (walk.simulation), ==, time);
  g_assert_cmpint (get_state (&walk), ==, ELECTOR_LESSON_ASKING);
  elector_simulation_seek_time (walk.simulation, time / 2);
  g_assert_cmpint (elector_simulation_get_time (walk.simulation), ==, time / 2);
  elector_lesson_player_answer (walk.player, FALSE);
  g_assert_cmpint (elector_simulation_get_time (walk.simulation), ==, time);
  walk_clear (&walk);
}

static GArray *
copy_run (const Walk *self)
{
  return run_fixture_copy_records (elector_simulation_get_trace (self->simulation),
                                      elector_simulation_get_position (self->simulation));
}

/* Back from every step, and that step again, is the same run byte by byte: however fast it is played, and whatever is
 * done to it before. */
static void
test_back (gconstpointer id)
{
  Walk walk;
  guint n;

  walk_init (&walk, id);
  n = walk.lesson->steps->len;
  elector_lesson_player_start (walk.player, walk.lesson, 0);
  for (guint i = 0; i < n; i++)
    {
      g_autoptr (GArray) end = NULL;
      ElectorTime time;

      do_step (&walk, 1, 16000);
      end = copy_run (&walk);
      time = elector_simulation_get_time (walk.simulation);
      elector_simulation_seek_time (walk.simulation, time + 500 * ELECTOR_MSEC);
      elector_simulation_toggle_crash (walk.simulation, 3);
      if (i + 1 < n)
        {
          elector_lesson_player_next (walk.player);
          elector_lesson_player_back (walk.player);
        }
      else
        elector_lesson_player_again (walk.player);
      g_assert_cmpuint (walk.player->step, ==, i);
      do_step (&walk, 2, 7001);
      g_assert_cmpint (elector_simulation_get_time (walk.simulation), ==, time);
      run_fixture_assert_records (elector_simulation_get_trace (walk.simulation), end);
      g_assert_cmpuint (elector_simulation_get_position (walk.simulation), ==, end->len);
      if (i + 1 < n)
        elector_lesson_player_next (walk.player);
    }
  walk_clear (&walk);
}

/* Skipping, and starting at a step, lead to where walking leads. */
static void
test_resume (gconstpointer id)
{
  Walk walk, other;
  guint n;

  walk_init (&walk, id);
  n = walk.lesson->steps->len;
  elector_lesson_player_start (walk.player, walk.lesson, 0);
  for (guint i = 0; i < n; i++)
    {
      g_autoptr (GArray) records = copy_run (&walk);

      walk_init (&other, id);
      elector_lesson_player_start (other.player, other.lesson, i);
      g_assert_cmpuint (other.player->step, ==, i);
      if (get_step (&walk)->answer != ELECTOR_ANSWER_NONE || get_step (&walk)->wait != NULL)
        g_assert_cmpuint (elector_simulation_get_position (other.simulation), ==, records->len);
      run_fixture_assert_records (elector_simulation_get_trace (other.simulation), records);
      walk_clear (&other);
      do_step (&walk, 0, 16000);
      if (i + 1 < n)
        elector_lesson_player_next (walk.player);
    }
  elector_lesson_player_skip (walk.player);
  g_assert_cmpint (get_state (&walk), ==, ELECTOR_LESSON_DONE);
  walk_clear (&walk);
}

/* At the guided pace, a step plays at its own speed: there is no caption to wait for. */
static void
test_speed (void)
{
  ElectorTime start;
  Walk walk;

  walk_init (&walk, "why-a-leader");
  g_object_set (walk.simulation, "pace", 0.5, NULL);
  elector_lesson_player_start (walk.player, walk.lesson, 1);
  start = elector_simulation_get_time (walk.simulation);
  now += G_USEC_PER_SEC;
  elector_simulation_update (walk.simulation);
  g_assert_cmpfloat_with_epsilon ((double) (elector_simulation_get_time (walk.simulation) - start),
                                  0.5 * get_step (&walk)->speed * ELECTOR_SEC, 2);
  walk_clear (&walk);
}

/* Another scenario ends the lesson; leaving leaves the run and the speed that was before. */
static void
test_leave (void)
{
  g_autoptr (ElectorScenario) scenario = run_fixture_make ("[run]\nnodes=4\n");
  ElectorTrace *trace;
  Walk walk;

  walk_init (&walk, "why-a-leader");
  elector_simulation_set_speed (walk.simulation, 0.5);
  elector_lesson_player_start (walk.player, walk.lesson, 2);
  trace = elector_simulation_get_trace (walk.simulation);
  g_assert_cmpfloat (elector_simulation_get_speed (walk.simulation), <, 0.5);
  elector_lesson_player_leave (walk.player);
  g_assert_cmpint (get_state (&walk), ==, ELECTOR_LESSON_OFF);
  g_assert_null (walk.player->lesson);
  g_assert_true (elector_simulation_get_trace (walk.simulation) == trace);
  g_assert_cmpfloat (elector_simulation_get_speed (walk.simulation), ==, 0.5);

  elector_lesson_player_start (walk.player, walk.lesson, 2);
  elector_simulation_set_scenario (walk.simulation, scenario);
  g_assert_cmpint (get_state (&walk), ==, ELECTOR_LESSON_OFF);
  walk_clear (&walk);
}

/* --- Wandering --- */

/* Returns the leader, or else the first node that is up. */
static ElectorNodeId
choose_victim (const ElectorState *state)
{
  ElectorNodeId victim = 1;

  while (victim < state->config->n_nodes && !elector_status_is_up (&state->nodes[victim - 1].status))
    victim++;
  elector_state_find_leaders (state, &victim, 1);
  return victim;
}

/* Whether the nodes that are left can elect a leader, by the definition of their algorithm. */
static gboolean
can_elect (const ElectorState *state)
{
  ElectorTopology topology = elector_state_get_topology (state);

  return !state->config->protocol->is_leaderless && elector_need_is_met (&topology);
}

/* Crashes a node, watches what follows for at most a minute of real time, and comes back. Where a click means something
 * else, the node is shut down from its menu. */
static void
wander_and_come_back (const Walk *self)
{
  const ElectorState *state = elector_simulation_get_state (self->simulation);
  ElectorFault fault = { .kind = self->player->focus.takes_clicks ? ELECTOR_FAULT_SHUTDOWN : ELECTOR_FAULT_CRASH,
                         .node = choose_victim (state) };
  g_autofree char *status = elector_lesson_player_format_status (self->player), *status_after = NULL;
  g_autoptr (GArray) records = copy_run (self);
  ElectorLessonState before = get_state (self);
  ElectorFocus focus = self->player->focus;
  double speed = elector_simulation_get_speed (self->simulation);
  gboolean has_bug = elector_config_find_sacrifice (state->config, ELECTOR_PROPERTY_AVAILABILITY) != NULL;
  ElectorTime time = state->time;
  guint n_up = elector_state_count_up (state);

  if (before == ELECTOR_LESSON_WAITING && fault.kind == self->player->wait.kind && fault.node == self->player->wait.node)
    fault.kind = ELECTOR_FAULT_SHUTDOWN;
  if (elector_run_is_recorded (elector_simulation_get_run (self->simulation)))
    {
      g_assert_false (elector_simulation_intervene (self->simulation, &fault));
      g_assert_cmpint (get_state (self), ==, before);
      return;
    }
  g_assert_true (elector_simulation_intervene (self->simulation, &fault));
  g_assert_cmpint (get_state (self), ==, ELECTOR_LESSON_WANDERING);
  g_assert_false (self->player->focus.is_step);
  g_assert_cmpuint (self->player->focus.nodes.n + self->player->focus.n_arrows + self->player->focus.n_entries, ==, 0);
  for (guint i = 0; i < 240 && (i < 4 || (state->n_leaders == 0 && can_elect (state) && !has_bug)); i++)
    {
      g_assert_true (elector_simulation_get_playing (self->simulation));
      now += G_USEC_PER_SEC / 4;
      elector_simulation_update (self->simulation);
    }
  g_assert_cmpuint (elector_state_count_up (state), ==, n_up - 1);
  g_assert_true (state->n_leaders > 0 || !can_elect (state) || has_bug);

  elector_lesson_player_come_back (self->player);
  status_after = elector_lesson_player_format_status (self->player);
  g_assert_cmpint (get_state (self), ==, before);
  g_assert_cmpstr (status_after, ==, status);
  g_assert_cmpint (state->time, ==, time);
  g_assert_cmpuint (elector_simulation_get_position (self->simulation), ==, records->len);
  run_fixture_assert_records (elector_simulation_get_trace (self->simulation), records);
  g_assert_cmpmem (&self->player->focus.nodes, sizeof focus.nodes, &focus.nodes, sizeof focus.nodes);
  g_assert_cmpuint (self->player->focus.n_arrows, ==, focus.n_arrows);
  g_assert_cmpfloat (elector_simulation_get_speed (self->simulation), ==, speed);
}

/* At the start of every step, while it plays, and at its end. The lesson then goes on as if nothing had happened. */
static void
test_wander (gconstpointer id)
{
  Walk walk, plain;

  walk_init (&walk, id);
  g_object_set (walk.simulation, "pace", 1.0, NULL);
  elector_lesson_player_start (walk.player, walk.lesson, 0);
  for (guint i = 0; i < walk.lesson->steps->len; i++)
    {
      g_autoptr (GArray) records = NULL;

      g_test_message ("step %u", i + 1);
      wander_and_come_back (&walk);
      elector_lesson_player_show (walk.player);
      now += 16000;
      elector_simulation_update (walk.simulation);
      wander_and_come_back (&walk);
      elector_lesson_player_finish (walk.player);
      wander_and_come_back (&walk);
      walk_init (&plain, id);
      elector_lesson_player_start (plain.player, plain.lesson, i);
      elector_lesson_player_finish (plain.player);
      records = copy_run (&plain);
      run_fixture_assert_records (elector_simulation_get_trace (walk.simulation), records);
      elector_lesson_player_next (walk.player);
      walk_clear (&plain);
    }
  walk_clear (&walk);
}

/* Playing past the end of a step, an undo and a reset leave it too. An answer survives. */
static void
test_other_ways_out (void)
{
  Walk walk;

  walk_init (&walk, "why-a-leader");
  elector_lesson_player_start (walk.player, walk.lesson, 7);
  do_step (&walk, 4, 16000);
  elector_simulation_seek_time (walk.simulation, elector_simulation_get_time (walk.simulation) + 1);
  g_assert_cmpint (get_state (&walk), ==, ELECTOR_LESSON_WANDERING);
  elector_lesson_player_come_back (walk.player);
  g_assert_true (walk.player->answer.is_right);

  elector_lesson_player_again (walk.player);
  elector_lesson_player_answer (walk.player, 3);
  elector_player_reset (ELECTOR_PLAYER (walk.simulation));
  g_assert_cmpint (get_state (&walk), ==, ELECTOR_LESSON_WANDERING);
  elector_lesson_player_come_back (walk.player);
  play (&walk, 16000);
  g_assert_true (walk.player->answer.is_wrong);
  g_assert_cmpuint (walk.player->answer.truth, ==, 4);
  walk_clear (&walk);
}

static void
test_go_to (void)
{
  g_autoptr (GArray) records = NULL;
  Walk walk;

  walk_init (&walk, "raft-election");
  elector_lesson_player_start (walk.player, walk.lesson, 5);
  records = copy_run (&walk);
  elector_lesson_player_go_to (walk.player, 6);
  g_assert_cmpuint (walk.player->step, ==, 5);
  elector_lesson_player_go_to (walk.player, 1);
  g_assert_cmpuint (walk.player->step, ==, 1);
  elector_lesson_player_go_to (walk.player, 5);
  g_assert_cmpint (get_state (&walk), ==, ELECTOR_LESSON_ASKING);
  run_fixture_assert_records (elector_simulation_get_trace (walk.simulation), records);
  walk_clear (&walk);
}

/* --- How many nodes? --- */

/* Bit i stands for node i + 1. */
static void
assert_majorities (const ElectorFocus *focus, guint first, guint second)
{
  g_assert_cmpuint (focus->n_majorities, ==, 2);
  g_assert_cmphex (focus->majorities[0].members, ==, first);
  g_assert_cmphex (focus->majorities[1].members, ==, second);
  g_assert_cmpuint (focus->nodes.n, >, 0);
  for (guint i = 0; i < 5; i++)
    g_assert_cmpint (elector_node_set_has (&focus->nodes, i + 1), ==, (first & second) >> i & 1);
}

/* Whichever two nodes vote for node 1, and in whichever order node 5 asks, it meets one of them and never leads.
 * The picture has both groups, and marks the nodes that they share. */
static void
test_majorities_overlap (void)
{
  for (guint choice = 0; choice < 3 * 4 * 4; choice++)
    {
      ElectorNodeId spare = (ElectorNodeId) (2 + choice % 3);
      ElectorNodeId asked[] = { (ElectorNodeId) (1 + choice / 3 % 4), (ElectorNodeId) (1 + choice / 12) };
      guint first = 0xF & ~(1u << (spare - 1));
      guint second = 1u << 4 | 1u << (asked[0] - 1) | 1u << (asked[1] - 1);
      Walk walk;

      if (asked[0] == asked[1])
        continue;
      walk_init (&walk, "how-many-nodes");
      elector_lesson_player_start (walk.player, walk.lesson, 0);
      for (ElectorNodeId node = 2; node <= 4; node++)
        g_assert_true (node == spare || elector_simulation_toggle_crash (walk.simulation, node));
      elector_lesson_player_next (walk.player);
      for (guint i = 0; i < 2 && get_state (&walk) == ELECTOR_LESSON_WAITING; i++)
        elector_simulation_toggle_crash (walk.simulation, asked[i]);
      g_assert_cmpint (get_state (&walk), ==, ELECTOR_LESSON_DONE);
      assert_majorities (&walk.player->focus, first, second);
      elector_lesson_player_next (walk.player);
      do_step (&walk, FALSE, 16000);
      g_assert_true (walk.player->answer.is_right);
      g_assert_cmphex (walk.player->focus.majorities[0].members, ==, first);
      g_assert_cmphex (walk.player->focus.majorities[1].members & (first | 1u << 4), ==, 1u << 4);
      walk_clear (&walk);
    }
}

/* A cluster of n nodes is stuck when n - (n / 2 + 1) + 1 are down, in any order and at any pace of the clicks. */
static void
test_sizes (void)
{
  g_autoptr (GRand) rand = g_rand_new_with_seed (1);
  Walk walk;

  walk_init (&walk, "how-many-nodes");
  elector_lesson_player_start (walk.player, walk.lesson, 3);
  for (guint i = 0; i < 10 * get_step (&walk)->n_values; i++)
    {
      guint value = i % get_step (&walk)->n_values, n = 2 + value;

      elector_lesson_player_choose (walk.player, value);
      while (get_state (&walk) == ELECTOR_LESSON_WAITING)
        {
          now += g_rand_int_range (rand, 0, G_USEC_PER_SEC);
          elector_simulation_update (walk.simulation);
          elector_simulation_toggle_crash (walk.simulation, (ElectorNodeId) g_rand_int_range (rand, 1, (int) n + 1));
        }
      play (&walk, 100000);
      g_assert_cmpuint (walk.player->outcomes[value], ==, n - n / 2);
    }
  walk_clear (&walk);
}

/* The header of a lesson names its bugs. The direction of a ring is not one. */
static void
test_named_bugs (void)
{
  g_autoptr (ElectorScenario) scenario = run_fixture_make ("[run]\nalgorithm=ring\n[rules]\ndownwards=true\n"
                                                           "forward-everything=true\n");
  g_autofree char *bugs = elector_names_format_bugs (elector_scenario_get_config (scenario));

  g_assert_cmpstr (bugs, ==, "Bug: No message extinction");
}

/* --- Challenges --- */

/* Does "1s crash 5", … one after another, each at its time. */
static void
intervene (const Walk *self, const char *const *faults)
{
  guint n_nodes = elector_simulation_get_state (self->simulation)->config->n_nodes;

  for (guint i = 0; faults[i] != NULL; i++)
    {
      g_autoptr (GError) error = NULL;
      ElectorConfig config;
      ElectorFault fault = { 0 };

      config = *elector_simulation_get_state (self->simulation)->config;
      elector_fault_parse_timed (&fault, faults[i], &config, &error);
      g_assert_no_error (error);
      elector_simulation_seek_time (self->simulation, fault.time);
      g_assert_true (elector_simulation_intervene (self->simulation, &fault));
      g_assert_cmpuint (config.n_nodes, ==, n_nodes);
    }
  elector_simulation_set_playing (self->simulation, get_state (self) == ELECTOR_LESSON_RUNNING);
}

typedef struct
{
  const char *id;
  ElectorLessonState state; /* that it ends in */
  const char *faults[10];
} Attempt;

static const Attempt attempts[] = {
  { "two-leaders", ELECTOR_LESSON_DONE, { "1s partition 5|1,2,3,4" } },
  { "two-leaders", ELECTOR_LESSON_DONE, { "1s pause 5", "4s resume 5" } },
  { "two-leaders", ELECTOR_LESSON_MISSED, { "1s crash 5", "2s crash 4", "3s recover 5", "4s recover 4" } },
  { "nobody-leads", ELECTOR_LESSON_DONE, { "5s cut 1-2" } },
  { "nobody-leads", ELECTOR_LESSON_MISSED, { "0s cut 1-2" } },
  { "nobody-leads", ELECTOR_LESSON_MISSED, { "100ms cut 1-2" } },
  { "nobody-leads", ELECTOR_LESSON_MISSED, { "1s cut 1-3" } },
  { "nobody-leads", ELECTOR_LESSON_MISSED, { "0s cut 2-3" } },
  { "nobody-leads", ELECTOR_LESSON_MISSED, { "0s cut 4-5" } },
  { "nobody-leads", ELECTOR_LESSON_MISSED, { "5s cut 2-3" } },
  { "nobody-leads", ELECTOR_LESSON_MISSED, { "5s crash 1" } },
  { "nobody-leads", ELECTOR_LESSON_MISSED, { "5s cut 2-3", "6s cut 1-2" } },
  { "the-smallest", ELECTOR_LESSON_DONE, { "1s crash 5", "1s crash 4", "1s crash 3", "1s crash 2", "3s recover 5",
                                           "3s recover 4", "3s recover 3", "3s recover 2" } },
  { "the-smallest", ELECTOR_LESSON_RUNNING, { "1s partition 1|2,3,4,5", "3s heal" } },
  { "the-smallest", ELECTOR_LESSON_RUNNING, { "1s crash 5", "3s recover 5" } },
};

static void
test_challenge (gconstpointer data)
{
  const Attempt *attempt = data;
  g_autofree char *status = NULL;
  Walk walk;

  walk_init (&walk, attempt->id);
  g_assert_nonnull (walk.lesson->challenge);
  elector_lesson_player_start (walk.player, walk.lesson, 0);
  g_assert_cmpint (get_state (&walk), ==, ELECTOR_LESSON_RUNNING);
  intervene (&walk, attempt->faults);
  for (guint i = 0; i < 2000 && get_state (&walk) == ELECTOR_LESSON_RUNNING; i++)
    {
      now += 16000;
      elector_simulation_update (walk.simulation);
    }
  g_assert_cmpint (get_state (&walk), ==, attempt->state);
  status = elector_lesson_player_format_status (walk.player);
  g_test_message ("%s: %s", attempt->id, status);
  if (attempt->state == ELECTOR_LESSON_DONE)
    g_assert_cmpuint (walk.player->n_interventions, ==,
                      g_strv_length ((char **) attempt->faults));
  elector_lesson_player_again (walk.player);
  g_assert_cmpint (get_state (&walk), ==, ELECTOR_LESSON_RUNNING);
  g_assert_cmpint (elector_simulation_get_time (walk.simulation), ==, walk.lesson->challenge->start);
  if (g_str_equal (attempt->id, "nobody-leads"))
    g_assert_cmpuint (elector_simulation_get_state (walk.simulation)->n_leaders, ==, 1);
  walk_clear (&walk);
}

/* A presenter leaves these steps on the value that their titles are about. */
static void
test_last_value (void)
{
  static const struct
  {
    const char *id;
    guint step;
    const char *value;
  } steps[] = { { "real-systems", 4, "on" }, { "kafka", 10, "2" }, { "kafka", 11, "2" } };

  for (guint i = 0; i < G_N_ELEMENTS (steps); i++)
    {
      const char *shown = NULL;
      Walk walk;

      walk_init (&walk, steps[i].id);
      elector_lesson_player_start (walk.player, walk.lesson, steps[i].step - 1);
      for (; walk.player->step < steps[i].step; elector_lesson_player_advance (walk.player))
        shown = elector_lesson_player_get_step (walk.player)->values[walk.player->value].label;
      g_assert_cmpstr (shown, ==, steps[i].value);
      walk_clear (&walk);
    }
}

/* The idea of each hint wins at any moment, and whichever follower it is applied to. */
static void
test_hints (void)
{
  for (guint i = 0; i < 3 * 20; i++)
    {
      static const char *const ids[] = { "two-leaders", "nobody-leads", "the-smallest" };
      ElectorTime time = 4 * ELECTOR_SEC + i / 3 * 373 * ELECTOR_MSEC;
      g_autofree char *fault = NULL;
      ElectorNodeId leader;
      Walk walk;

      walk_init (&walk, ids[i % 3]);
      elector_lesson_player_start (walk.player, walk.lesson, 0);
      elector_simulation_seek_time (walk.simulation, time);
      g_assert_cmpuint (elector_state_find_leaders (elector_simulation_get_state (walk.simulation), &leader, 1), ==, 1);
      fault = i % 3 == 0 ? g_strdup_printf ("partition %u", leader)
                         : g_strdup_printf ("cut %u-%u", leader, (leader + i / 3 % 2) % 3 + 1);
      if (i % 3 != 2)
        g_assert_true (run_fixture_intervene (walk.simulation, fault));
      for (guint k = 0; k < 8 && i % 3 == 2; k++)
        {
          elector_simulation_seek_time (walk.simulation, time += k == 4 ? 2 * ELECTOR_SEC : i * 7 * ELECTOR_MSEC);
          elector_simulation_toggle_crash (walk.simulation, (ElectorNodeId) (2 + (k + i) % 4));
        }
      g_test_message ("%s at %" G_GINT64_FORMAT " us", ids[i % 3], time);
      g_assert_cmpint (walk.player->stop, !=, ELECTOR_NEVER);
      elector_simulation_seek_time (walk.simulation, walk.player->stop);
      g_assert_cmpint (get_state (&walk), ==, ELECTOR_LESSON_DONE);
      walk_clear (&walk);
    }
}

static void
assert_winning (const Walk *self, guint n)
{
  g_autofree char *status = elector_lesson_player_format_status (self->player);
  g_autofree char *praise = n > 0 ? g_strdup_printf ("You did it with %u ", n) : g_strdup ("You did it");

  g_assert_cmpuint (elector_lesson_player_count_winning (self->player), ==, n);
  g_assert_cmpint (status != NULL && g_str_has_prefix (status, praise), ==, n > 0);
}

/* Makes the interventions of the solution as a learner would. */
static void
win (const Walk *self)
{
  GArray *solution = self->lesson->challenge->solution;

  elector_lesson_player_again (self->player);
  for (guint i = 0; i < solution->len; i++)
    {
      elector_simulation_seek_time (self->simulation, g_array_index (solution, ElectorFault, i).time);
      g_assert_true (elector_simulation_intervene (self->simulation, &g_array_index (solution, ElectorFault, i)));
    }
  elector_simulation_seek_time (self->simulation, self->player->stop);
  assert_winning (self, solution->len);
}

static void
check_win_belongs_to_run (const Walk *self)
{
  g_autoptr (ElectorScenario) other = run_fixture_make ("[run]\nalgorithm=bully\nnodes=6\n");
  ElectorPlayer *controls = ELECTOR_PLAYER (self->simulation);
  guint n = self->lesson->challenge->solution->len;

  /* A presenter's solution is not the learner's. */
  while (get_state (self) != ELECTOR_LESSON_DONE)
    elector_lesson_player_advance (self->player);
  assert_winning (self, 0);

  win (self);
  elector_player_reset (controls);
  g_assert_cmpint (get_state (self), ==, ELECTOR_LESSON_RUNNING);
  assert_winning (self, 0);
  elector_player_undo (controls);
  assert_winning (self, n);

  /* What is done after the goal changes nothing. */
  win (self);
  g_assert_true (run_fixture_intervene (self->simulation, "crash 3"));
  assert_winning (self, n);
  elector_player_undo (controls);
  assert_winning (self, n);
  elector_player_undo (controls);
  assert_winning (self, 0);

  win (self);
  elector_simulation_seek_time (self->simulation, 500 * ELECTOR_MSEC);
  g_assert_true (run_fixture_intervene (self->simulation, "crash 3"));
  assert_winning (self, 0);

  win (self);
  elector_simulation_set_scenario (self->simulation, other);
  g_assert_cmpint (get_state (self), ==, ELECTOR_LESSON_OFF);
}

static void
test_win_belongs_to_run (void)
{
  g_autoptr (GPtrArray) challenges = elector_lesson_load_all (TRUE);

  for (guint i = 0; i < challenges->len; i++)
    {
      Walk walk;

      walk_init (&walk, ELECTOR_LESSON (challenges->pdata[i])->id);
      elector_lesson_player_start (walk.player, walk.lesson, 0);
      check_win_belongs_to_run (&walk);
      walk_clear (&walk);
    }
}

/* Nobody gets a challenge for nothing. */
static void
test_not_trivial (void)
{
  g_autoptr (GPtrArray) challenges = elector_lesson_load_all (TRUE);

  g_assert_cmpuint (challenges->len, ==, 3);
  for (guint i = 0; i < challenges->len; i++)
    {
      ElectorLesson *challenge = g_ptr_array_index (challenges, i);
      g_autoptr (ElectorRun) run = elector_run_new (challenge->scenario);

      g_assert_cmpint (elector_goal_find (&challenge->challenge->goal, run,
                                          elector_run_get_start (run), 0, 60 * ELECTOR_SEC),
                       ==, ELECTOR_NEVER);
      g_assert_nonnull (elector_scenario_get_description (challenge->scenario));
      g_assert_nonnull (challenge->challenge->explanation);
      g_assert_cmpuint (challenge->challenge->solution->len, >, 0);
    }
}

static void
test_load_all (void)
{
  g_autoptr (GPtrArray) lessons = elector_lesson_load_all (FALSE);

  g_assert_cmpuint (lessons->len, ==, G_N_ELEMENTS (lesson_ids));
  for (guint i = 0; i < lessons->len; i++)
    {
      ElectorLesson *lesson = g_ptr_array_index (lessons, i);
      g_autoptr (ElectorLesson) next = elector_lesson_load_next (lesson);

      g_assert_cmpstr (lesson->id, ==, lesson_ids[i]);
      g_assert_cmpuint (lesson->steps->len, >=, 6);
      g_assert_cmpstr (next != NULL ? next->id : NULL, ==,
                       i + 1 < lessons->len ? lesson_ids[i + 1] : NULL);
    }
}

/* --- Bad files --- */

#define SIZES "[lesson]\n[step 1]\ntext=A\nalgorithm=raft\nuntil=agreed\ncontrol=C\nset=nodes\nvalues=5|3\n"
#define HEAD "[elector]\nversion=1\ntitle=T\n"

static const char *const bad_files[][2] = {
  { HEAD, ":1: this is not a lesson: it has neither a [lesson] nor a [challenge] group" },
  { "[elector]\nversion=1\n[lesson]\n[step 1]\ntext=A\n", ":1: a lesson needs a “title” in [elector]" },
  { HEAD "[lesson]\n", ":4: a lesson needs a [step 1]" },
  { HEAD "[lesson]\n[challenge]\n", ":5: a file cannot be both a lesson and a challenge" },
  { HEAD "[lesson]\n[step 1]\ntext=A\ndiagram=2s\n", ":7: write one span of time, like “1s..3s”" },
  { HEAD "[lesson]\n[step 1]\ntext=A\ntimers=leader\n", ":7: “timers” needs “diagram”" },
  { HEAD "[lesson]\n[step 1]\ntext=A\ndiagram=0s..2s\ntimers=lease\n", ":8: the algorithm has no timer “lease”" },
  { HEAD "[lesson]\n[step 1]\ntext=A\ndiagram=0s..2s\ntimers-of=9\n", NULL },
  { HEAD "[lesson]\n[step 1]\ntext=A\ndiagram=0s..2s\naxis=x\n", NULL },
  { HEAD "[lesson]\n[step 1]\ntext=A\naxis=events\n", NULL },
  { HEAD "[lesson]\n[step 1]\ntext=A\ndiagram=0s..2s\nchart=true\n", ":8: “chart” needs “timers”" },
  { HEAD "[lesson]\n[step 1]\ntext=A\nchart=etcd\n",
    ":7: “chart” must be true, false, or scenarios with labels, like “kafka:Kafka | mongodb:MongoDB”" },
  { HEAD "[lesson]\n[step 1]\ntext=A\nchart=etcd:\n", NULL },
  { HEAD "[lesson]\n[step 1]\ntext=A\nchart=|\n", NULL },
  { HEAD "[lesson]\n[step 1]\ntext=A\nchart=nothing:A\n", NULL },
  { HEAD "[lesson]\n[step 1]\ntext=A\nchart=etcd:A|etcd:A|etcd:A|etcd:A|etcd:A|etcd:A|etcd:A|etcd:A|etcd:A\n",
    ":7: the list can have at most 8 items" },
  { HEAD "[lesson]\n[step 1]\ntext=A\nchart=etcd:A\nuntil=agreed\n",
    ":8: a step with a chart of scenarios cannot have “until”" },
  { HEAD "[lesson]\n[step 1]\ntext=A\nsites=1,2|2,3\n", NULL },
  { HEAD "[lesson]\n[step 1]\ntext=A\nfaults=crash 1\n", NULL },
  { HEAD "[lesson]\nordr=1\n", ":5: unknown key “ordr” in [lesson]" },
  { HEAD "[lesson]\norder=x\n[step 1]\ntext=A\n", NULL },
  { HEAD "[lesson]\n[step 1]\ntext=A\n[step 3]\ntext=C\n",
    ":7: groups must be numbered in order: expected [step 2]" },
  { HEAD "[lesson]\n[step 1]\n", ":5: a step needs a “text”" },
  { HEAD "[lesson]\n[step 1]\ntext=A\ntxet=B\n", ":7: unknown key “txet” in [step 1]" },
  { HEAD "[lesson]\n[step one]\ntext=A\n", ":5: groups must be numbered in order: expected [step 1]" },
  { HEAD "[lesson]\n[step 1]\ntext=A\nalgorithm=paxos\n",
    ":7: there is no algorithm “paxos” (the algorithms are bully, raft, ring, lease, kraft, kafka-partition, "
    "ring-list, hirschberg-sinclair, zookeeper, no-leader)" },
  { HEAD "[lesson]\n[step 1]\ntext=A\nrules=nice\n", ":7: the algorithm has no option “nice”" },
  { HEAD "[lesson]\n[step 1]\ntext=A\ndo=crash 9\nuntil=agreed\n",
    ":7: there is no node 9: the nodes are 1 to 5" },
  { HEAD "[lesson]\n[step 1]\ntext=A\nwait=crush 1\ntask=B\nuntil=agreed\n", NULL },
  { HEAD "[lesson]\n[step 1]\ntext=A\nwait=crash 1\n", ":7: “wait” needs “until”" },
  { HEAD "[lesson]\n[step 1]\ntext=A\ntask=B\n", ":7: “task” needs “wait”" },
  { HEAD "[lesson]\n[step 1]\ntext=A\ndo=crash 1\n", ":7: “do” needs “until”" },
  { HEAD "[lesson]\n[step 1]\ntext=A\nlimit=2s\n", ":7: “limit” needs “until”" },
  { HEAD "[lesson]\n[step 1]\ntext=A\nuntil=peace\n", ":7: “peace” is not a known condition" },
  { HEAD "[lesson]\n[step 1]\ntext=A\nuntil=leader 6\n", NULL },
  { HEAD "[lesson]\n[step 1]\ntext=A\nmajorities=1\n", ":7: the algorithm has no votes" },
  { HEAD "[lesson]\n[step 1]\ntext=A\nalgorithm=raft\nmajorities=1, 2, 3\n", ":8: the list can have at most 2 items" },
  { HEAD "[lesson]\n[step 1]\ntext=A\nuntil=message VOTE\n", ":7: the algorithm has no message “VOTE”" },
  { HEAD "[lesson]\n[step 1]\ntext=A\nuntil=message\n", ":7: “message” needs an argument" },
  { HEAD "[lesson]\n[step 1]\ntext=A\nuntil=change 3\n", ":7: “change” takes no arguments" },
  { HEAD "[lesson]\n[step 1]\ntext=A\nuntil=break heart\n", ":7: there is no property “heart”" },
  { HEAD "[lesson]\n[step 1]\ntext=A\nuntil=step walk\n", ":7: the algorithm has no step “walk”" },
  { HEAD "[lesson]\n[step 1]\ntext=A\nuntil=after 2\n", NULL },
  { HEAD "[lesson]\n[step 1]\ntext=A\nspeed=0\n", ":7: “0” is not a speed from 0.001 to 100" },
  { HEAD "[lesson]\n[step 1]\ntext=A\nspeed=fast\n", ":7: “fast” is not a speed from 0.001 to 100" },
  { HEAD "[lesson]\n[step 1]\ntext=A\nnodes=0\n", NULL },
  { HEAD "[lesson]\n[step 1]\ntext=A\nline=42\n", ":7: the algorithm has no step “42”" },
  { HEAD "[lesson]\n[step 1]\ntext=A\njudge=winner\n", ":7: “judge” needs “ask”" },
  { HEAD "[lesson]\n[step 1]\ntext=A\nask=B\n", ":7: “ask” needs “until”" },
  { HEAD "[lesson]\n[step 1]\ntext=A\nuntil=agreed\nask=B\njudge=joy\nright=R\nwrong=W\nanswer=node\n",
    ":9: “joy” is not a known measure" },
  { HEAD "[lesson]\n[step 1]\ntext=A\nuntil=agreed\nask=B\njudge=winner 4\nright=R\nwrong=W\nanswer=node\n",
    ":9: “winner 4” is not a known measure" },
  { HEAD "[lesson]\n[step 1]\ntext=A\nuntil=agreed\nask=B\njudge=winner\nright=R\nwrong=W\n",
    ":8: “ask” needs “answer”" },
  { HEAD "[lesson]\n[step 1]\ntext=A\nuntil=agreed\nask=B\njudge=winner\nright=R\nwrong=W\nanswer=choice\n",
    ":5: “choices” must have 2 to 8 items, like “0:Nobody | 1:One node”" },
  { HEAD "[lesson]\n[step 1]\ntext=A\nuntil=agreed\nask=B\njudge=winner\nright=R\nwrong=W\nanswer=choice\n"
         "choices=0:A|B\n",
    ":13: each item of “choices” needs a number and a text, like “1:One node”" },
  { HEAD "[lesson]\n[step 1]\ntext=A\nuntil=agreed\nask=B\njudge=winner\nright=R\nwrong=W\nanswer=node\n"
         "choices=0:A|1:B\n",
    ":13: “choices” requires “answer=choice”" },
  { HEAD "[lesson]\n[step 1]\ntext=A\nreplies=1:B\n", ":7: “replies” needs “ask”" },
  { HEAD "[lesson]\n[step 1]\ntext=A\nuntil=agreed\nask=B\njudge=winner\nright=R\nwrong=W\nanswer=node\n"
         "replies=B\n",
    ":13: each item of “replies” needs a number and a text, like “1:One node”" },
  { HEAD "[lesson]\n[step 1]\ntext=A\nuntil=agreed\nask=B\njudge=winner\nright=R\nwrong=W\nanswer=node\n"
         "replies=6:B\n", NULL },
  { HEAD "[lesson]\n[step 1]\ntext=A\nscenario=figure-9\n", ":7: there is no scenario “figure-9”" },
  { HEAD "[lesson]\n[step 1]\ntext=A\nstart=soon\n",
    ":7: “soon” is not a duration: write a number with its unit, like “150ms” or “2s”" },
  { HEAD "[lesson]\n[step 1]\ntext=A\nscenario=figure-8\nstart=soon\n", NULL },
  { HEAD "[lesson]\n[step 1]\ntext=A\nscenario=figure-8\nstart=8s\n",
    ":8: “start” is after the end of the scenario" },
  { HEAD "[lesson]\n[step 1]\ntext=A\nlogs=1|1|1|1|1\n", NULL },
  { HEAD "[lesson]\n[step 1]\ntext=A\nalgorithm=raft\nlogs=1|1\n", NULL },
  { HEAD "[lesson]\n[step 1]\ntext=A\nuntil=agreed\nask=B\njudge=entry-term 3\nright=R\nwrong=W\nanswer=number\n",
    ":9: wrong number of arguments: write it like “entry-term 3 2”" },
  { HEAD "[lesson]\n[step 1]\ntext=A\nuntil=agreed\nask=B\njudge=committed 3\nright=R\nwrong=W\nanswer=number\n",
    ":9: wrong number of arguments: write it like “committed”" },
  { HEAD "[lesson]\n[step 1]\ntext=A\nuntil=agreed\nask=B\njudge=next-index 6\nright=R\nwrong=W\nanswer=number\n",
    ":9: there is no node 6: the nodes are 1 to 5" },
  { HEAD "[lesson]\nhide=all\n[step 1]\ntext=A\n",
    ":5: “all” is not one of: logs, resource, timeouts, next-index, comparisons, in-flight, values, verdicts" },
  { HEAD "[lesson]\n[step 1]\ntext=A\nmessages=PING\n", ":7: the algorithm has no message “ping”" },
  { HEAD "[lesson]\n[step 1]\ntext=A\nmessages=OK by 1\n", ":7: write messages like “ok from 1 to 2”" },
  { HEAD "[lesson]\n[step 1]\ntext=A\nmessages=OK from 6\n", ":7: there is no node 6: the nodes are 1 to 5" },
  { HEAD "[lesson]\n[step 1]\ntext=A\nentries=1:1\n", ":7: the algorithm has no log" },
  { HEAD "[lesson]\n[step 1]\ntext=A\nfigure=(a)\n", ":7: the algorithm has no log" },
  { HEAD "[lesson]\n[step 1]\ntext=A\nalgorithm=raft\nentries=3\n",
    ":8: write entries as node and index, like “5:11”, “5:11..12” or “all:3”" },
  { HEAD "[lesson]\n[step 1]\ntext=A\nalgorithm=raft\nentries=1:3..2\n", NULL },
  { HEAD "[lesson]\n[step 1]\ntext=A\ndo=cut leader-9\nuntil=agreed\n", ":7: there is no node 9: the nodes are 1 to 5" },
  { HEAD "[lesson]\n[step 1]\ntext=A\nuntil=agreed\nask=B\njudge=winner\nanswer=node\n", ":8: “ask” needs “because”" },
  { HEAD "[lesson]\n[step 1]\ntext=A\nuntil=agreed\nask=B\njudge=winner\nanswer=node\nbecause=C\nright=R\n",
    ":11: “because” takes the place of “right” and “wrong”" },
  { HEAD "[challenge]\ngoal=leaders 2\nsolution=2s crash 1; 1s crash 2\n", ":6: list the faults in the order of time" },
  { HEAD "[lesson]\n[step 1]\ntext=A\nuntil=agreed\noutcome=It is {answer}.\n", ":8: “{answer}” needs “judge”" },
  { HEAD "[lesson]\n[step 1]\ntext=A\nuntil=agreed\noutcome=With {value}.\n", ":8: “{value}” needs “control”" },
  { HEAD "[lesson]\n[step 1]\ntext=A\nuntil=agreed\njudge=winner\noutcome={1,2} has {anwser}.\n",
    ":9: “{anwser}” is not one of: {answer}, {value}" },
  { HEAD "[lesson]\n[step 1]\ntext=A\nuntil=agreed\nask=B\njudge=winner\nanswer=node\nbecause={Answer}\n",
    ":11: “{Answer}” is not one of: {answer}" },
  { HEAD SIZES "judge=entry-term 5 1\noutcome={answer}\n", ":12: there is no node 5: the nodes are 1 to 3" },
  { HEAD SIZES "do=crash 4\n", ":12: there is no node 4: the nodes are 1 to 3" },
  { HEAD SIZES "do-1=crash 4\ndo-2=crash 4\n", ":13: there is no node 4: the nodes are 1 to 3" },
  { HEAD SIZES "[step 2]\ntext=B\nuntil=leader 5\n", ":14: there is no node 5: the nodes are 1 to 3" },
  { HEAD "[lesson]\n[step 1]\ntext=A\nuntil=agreed\ncontrol=C\nset=hartbeat\nvalues=1s|2s\n",
    ":9: there is no parameter “hartbeat”; did you mean “heartbeat”?" },
  { HEAD "[challenge]\n", ":4: [challenge] needs a “goal”" },
  { HEAD "[challenge]\ngoal=leaders 2\nallow=bribe\n", ":6: “bribe” is not one of: crash, pause, cut, campaign" },
  { HEAD "[challenge]\ngoal=leaders 2\ninterventions=0\n", NULL },
  { HEAD "[challenge]\ngoal=leaders 2\n[step 1]\ntext=A\n", ":6: a challenge cannot have steps" },
};

static void
test_bad_files (void)
{
  for (gsize i = 0; i < G_N_ELEMENTS (bad_files); i++)
    {
      g_autoptr (GError) error = NULL;
      g_autoptr (ElectorLesson) lesson = elector_lesson_new_from_data (bad_files[i][0], -1, "test", &error);

      g_assert_null (lesson);
      g_assert_nonnull (error);
      g_test_message ("%s", error->message);
      g_assert_true (g_str_has_prefix (error->message, "test:"));
      if (bad_files[i][1] != NULL)
        g_assert_cmpstr (error->message + strlen ("test"), ==, bad_files[i][1]);
    }
}

/* Only a lesson with the syntax of the first release has its "messages" migrated. */
static void
test_first_release (void)
{
  static const char *const cases[][4] = {
    { "", "wait=crash 5\n", "Click node 5 to crash it.", "election-messages" },
    { "", "wait=recover 5\n", "Click node 5 to recover it.", "election-messages" },
    { "", "wait=pause 3\n", "Your turn: pause 3.", "election-messages" },
    { "picture=1s\n", "wait=crash 5\n", "Click node 5 to crash it.", "messages" },
    { "", "wait=crash 5\ntask=T\n", "T", "messages" },
  };

  for (gsize i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autofree char *text = g_strconcat (HEAD "[lesson]\n", cases[i][0], "[step 1]\ntext=A\n", cases[i][1],
                                           "until=agreed\nask=B\nanswer=number\njudge=messages\nright=R\nwrong=W\n",
                                           NULL);
      g_autoptr (ElectorLesson) lesson = elector_lesson_new_from_data (text, -1, "test", NULL);

      g_assert_nonnull (lesson);
      g_assert_cmpstr (elector_lesson_get_step (lesson, 0)->task, ==, cases[i][2]);
      g_assert_cmpstr (elector_lesson_get_step (lesson, 0)->judge.quantity->id, ==, cases[i][3]);
    }
}

/* The manual page's example is a lesson. */
static void
test_manual (void)
{
  g_autofree char *path = g_build_filename (g_getenv ("ELECTOR_DATADIR"), "man", "elector-lesson.5", NULL);
  g_autofree char *data = NULL;
  g_autoptr (GError) error = NULL;
  g_autoptr (ElectorLesson) lesson = NULL;
  char *begin, *end;

  g_assert_true (g_file_get_contents (path, &data, NULL, NULL));
  begin = strstr (data, ".Bd -literal\n");
  g_assert_nonnull (begin);
  begin += strlen (".Bd -literal\n");
  end = strstr (begin, ".Ed\n");
  g_assert_nonnull (end);
  lesson = elector_lesson_new_from_data (begin, end - begin, "example", &error);
  g_assert_no_error (error);
  g_assert_cmpuint (lesson->steps->len, ==, 2);
  g_assert_cmpstr (elector_scenario_get_title (lesson->scenario), ==, "Who is next?");
}

/* Any byte of a good file may be gone or wrong. */
static void
test_spoiled_files (void)
{
  g_autofree char *path = g_build_filename (g_getenv ("ELECTOR_DATADIR"), "lessons", "which-one.lesson", NULL);
  g_autofree char *data = NULL;
  ElectorRng rng;
  gsize length;

  g_assert_true (g_file_get_contents (path, &data, &length, NULL));
  elector_rng_seed (&rng, 1, 2);
  for (guint i = 0; i < 500; i++)
    {
      g_autoptr (GError) error = NULL;
      g_autofree char *spoiled = g_memdup2 (data, length);
      g_autoptr (ElectorLesson) lesson = NULL;

      for (guint k = 0; k < 3; k++)
        spoiled[elector_rng_below (&rng, length)] = (char) elector_rng_below (&rng, 128);
      lesson = elector_lesson_new_from_data (spoiled, (gssize) elector_rng_below (&rng, length + 1), "test", &error);
      g_assert_true ((lesson == NULL) == (error != NULL));
    }
}

/* At the quick size, the tests take turns at the lessons. */
static void
add_lessons (const char *name, GTestDataFunc test)
{
  static guint turn;
  guint stride = (elector_test_get_stride () + 3) / 4;

  for (gsize i = turn++ % stride; i < G_N_ELEMENTS (lesson_ids); i += stride)
    {
      g_autofree char *path = g_strdup_printf ("/lesson/%s/%s", name, lesson_ids[i]);

      g_test_add_data_func (path, lesson_ids[i], test);
    }
}

int
main (int argc, char *argv[])
{
  g_test_init (&argc, &argv, NULL);
  elector_shipped_register ();
  add_lessons ("right", test_right);
  add_lessons ("wrong", test_wrong);
  add_lessons ("replies", test_replies);
  add_lessons ("back", test_back);
  add_lessons ("resume", test_resume);
  g_test_add_func ("/lesson/answers", test_answers);
  g_test_add_func ("/lesson/log-texts", test_log_texts);
  g_test_add_func ("/lesson/message-counts", test_message_counts);
  g_test_add_func ("/lesson/figure", test_figure);
  g_test_add_func ("/lesson/failovers", test_failovers);
  g_test_add_func ("/lesson/kept-answer", test_kept_answer);
  g_test_add_func ("/lesson/result", test_result);
  g_test_add_func ("/lesson/question", test_question);
  g_test_add_func ("/lesson/show-and-skip", test_show_and_skip);
  g_test_add_func ("/lesson/speed", test_speed);
  g_test_add_func ("/lesson/leave", test_leave);
  add_lessons ("wander", test_wander);
  g_test_add_func ("/lesson/other-ways-out", test_other_ways_out);
  g_test_add_func ("/lesson/go-to", test_go_to);
  g_test_add_func ("/lesson/majorities-overlap", test_majorities_overlap);
  g_test_add_func ("/lesson/sizes", test_sizes);
  g_test_add_func ("/lesson/named-bugs", test_named_bugs);
  g_test_add_func ("/lesson/hints", test_hints);
  for (gsize i = 0; i < G_N_ELEMENTS (attempts); i++)
    {
      g_autofree char *path = g_strdup_printf ("/lesson/challenge/%s/%zu", attempts[i].id, i);

      g_test_add_data_func (path, &attempts[i], test_challenge);
    }
  g_test_add_func ("/lesson/win-belongs-to-run", test_win_belongs_to_run);
  g_test_add_func ("/lesson/not-trivial", test_not_trivial);
  g_test_add_func ("/lesson/load-all", test_load_all);
  g_test_add_func ("/lesson/bad-files", test_bad_files);
  g_test_add_func ("/lesson/first-release", test_first_release);
  g_test_add_func ("/lesson/manual", test_manual);
  g_test_add_func ("/lesson/spoiled-files", test_spoiled_files);
  g_test_add_func ("/lesson/last-value", test_last_value);
  return g_test_run ();
}
