/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Slides replay their run, and keep what was typed. */

#include "base/units.h"
#include "export/paper-run.h"
#include "export/slides.h"
#include "lessons/lesson-exercise.h"
#include "protocols/registry.h"
#include "run-fixture.h"
#include "script/shipped/shipped.h"
#include "size.h"

#include <string.h>

#define FAILOVER "[faults]\n1=800ms crash 5\n"
#define RAFT \
  "[run]\nalgorithm=raft\n[faults]\n1=1.051798s write 1\n2=1.561203s partition 1,5|2,3,4\n3=3.408s write 2\n" \
  "4=4.249647s write 5\n5=4.878174s heal\n"

static const char *const typed[] = {
  "one\ntwo\n\n[step 9]\ntext=x\n",
  "{answer} {node} {",
  "# a; b # c | d",
  "<b>bold</b> &amp; *x* %s",
  "  \"spaces\"  ",
  "C:\\new\\s\\",
  "\ta\r\nb\t",
  "```\n# Key event 1\n# Slides of the run up to 1s",
  "“Größe” – 领导 🙂",
};

static GFile *file;

static char *
format (ElectorSlides *slides)
{
  g_autoptr (GError) error = NULL;
  char *text = elector_slides_format (slides, &error);

  g_assert_no_error (error);
  return text;
}

static ElectorSlides *
load (const char *text)
{
  g_autoptr (GError) error = NULL;
  ElectorSlides *slides = NULL;

  g_file_delete (file, NULL, NULL);
  g_assert_true (
      g_file_set_contents_full (g_file_peek_path (file), text, -1, G_FILE_SET_CONTENTS_CONSISTENT, 0600, NULL));
  slides = elector_slides_load (file, &error);
  g_assert_no_error (error);
  return slides;
}

static ElectorSlides *
make (const char *text, ElectorTime end, GError **error)
{
  g_autoptr (ElectorScenario) scenario = run_fixture_make (text);
  g_autoptr (ElectorRun) run = elector_run_new (scenario);

  return elector_slides_new (run, end, error);
}

static gboolean
can_ask (ElectorSlides *slides, guint item, ElectorSlideQuestion question)
{
  g_auto (ElectorSlidePrompt) prompt = { 0 };

  return elector_slides_make_prompt (slides, item, question, &prompt, NULL);
}

/* Every node whose win the slide reports leads in its picture, unless the text goes on to say what became of it. */
static void
assert_shows_winners (const ElectorSlide *slide, const ElectorTranscriptStep *step)
{
  for (guint i = 0; slide->beat != NULL && slide->beat->crowns && i < slide->beat->records->len; i++)
    {
      const ElectorRecord *record = NULL;
      guint position = g_array_index (slide->beat->records, guint, i);

      if (position >= step->end.position)
        continue;
      record = elector_trace_get_record (step->end.trace, position);
      if (slide->is_overtaken)
        g_assert_nonnull (strstr (slide->caption, ". "));
      else
        g_assert_true (elector_status_leads (&step->end.state.nodes[record->node - 1].status));
    }
}

static void
assert_fair_question (ElectorSlides *slides, guint item, const ElectorTranscriptStep *step)
{
  g_auto (ElectorSlidePrompt) prompt = { 0 };
  guint n_faults = 0;
  const ElectorFault *faults = elector_scenario_get_faults (step->end.scenario, &n_faults);

  g_assert_true (elector_slides_make_prompt (slides, item, slides->items[item].question, &prompt, NULL));
  g_assert_cmpstr (step->question, ==, prompt.wording[ELECTOR_SLIDE_ASK]);
  g_assert_cmpstr (step->answer, ==, prompt.answer);
  g_assert_true (g_str_has_suffix (step->verdict, prompt.wording[ELECTOR_SLIDE_BECAUSE]));
  if (step->step->answer == ELECTOR_ANSWER_NODE)
    g_assert_cmpint (step->asked.state.nodes[step->value - 1].status.role, !=, ELECTOR_ROLE_LEADER);
  for (guint i = 0; i < n_faults; i++)
    if (faults[i].kind == ELECTOR_FAULT_CRASH && faults[i].time > step->asked.state.time
        && faults[i].time <= step->end.state.time)
      g_assert_cmpint (step->asked.state.nodes[faults[i].node - 1].status.condition, ==, ELECTOR_CONDITION_CRASHED);
}

/* Plays the file as a lesson, and compares each step with the run. */
static void
assert_replays (ElectorSlides *slides, ElectorRun *run)
{
  g_autofree char *text = format (slides);
  g_autoptr (ElectorLesson) lesson = elector_lesson_new_from_data (text, -1, "slides", NULL);
  g_autoptr (ElectorTranscript) transcript = elector_transcript_new (lesson);
  g_autoptr (ElectorSlides) loaded = load (text);
  g_autofree char *again = format (loaded);
  ElectorTrace *trace = elector_run_get_trace (run);

  g_assert_nonnull (loaded->run);
  g_assert_null (loaded->transcript);
  g_assert_cmpstr (again, ==, text);
  g_assert_cmpuint (transcript->steps->len, ==, elector_slides_count_before (slides, slides->n_items));
  for (guint i = 0, n = 0; i < slides->n_items; i++)
    if (slides->items[i].is_chosen)
      {
        const ElectorTranscriptStep *step = &g_array_index (transcript->steps, ElectorTranscriptStep, n++);
        ElectorTime time = slides->items[i].time;
        ElectorState state = { 0 };
        guint position = G_MAXUINT;

        g_assert_cmpstr (step->problem, ==, NULL);
        elector_trace_seek (trace, &state, &position,
                            i > 0 ? elector_trace_find_time (trace, time) : elector_run_get_start (run), time);
        g_assert_cmpuint (step->end.position, ==, position);
        run_fixture_assert_same_states (&step->end.state, &state);
        assert_shows_winners (&slides->items[i], step);
        if (step->question != NULL)
          assert_fair_question (slides, i, step);
        g_assert_cmpstr (step->text, ==, step->question != NULL ? "" : slides->items[i].caption);
        elector_state_clear (&state);
      }
}

static void
act (ElectorSimulation *simulation, GRand *rand)
{
  static const char *const actions[] = { "crash N", "recover N",           "pause N", "resume N", "campaign N",
                                         "write N", "partition 1,2|3,4,5", "heal" };
  g_autofree char *text = g_strdup (actions[g_rand_int_range (rand, 0, G_N_ELEMENTS (actions))]);
  ElectorFault fault;

  g_strdelimit (text, "N", (char) g_rand_int_range (rand, '1', '6'));
  if (elector_fault_parse (&fault, text, elector_simulation_get_state (simulation)->config, NULL))
    elector_simulation_intervene (simulation, &fault);
}

/* In two of four runs, all times are multiples of the delay, so that actions, faults and messages share instants. Going
 * back a few events makes a branch, often in the middle of an instant. */
static ElectorSimulation *
click_together (const char *algorithm, guint seed, GRand *rand)
{
  g_autofree char *text =
      g_strdup_printf ("[run]\nalgorithm=%s\nnodes=5\nseed=%u\n[network]\ndelay=%s\nloss=%u%%\n[faults]\n"
                       "1=500ms pause 2\n2=500ms crash 5\n3=1s resume 2\n4=1s recover 5\n",
                       algorithm, seed, seed % 4 < 2 ? "50ms" : "40ms..70ms", seed % 3);
  g_autoptr (ElectorScenario) scenario = run_fixture_make (text);
  ElectorSimulation *simulation = elector_simulation_new_manual (scenario);

  for (ElectorTime time = 0; time < 3 * ELECTOR_SEC; time += 250 * ELECTOR_MSEC)
    {
      elector_simulation_seek_time (simulation, time);
      for (int n = g_rand_int_range (rand, 0, 7); n > 0; n--)
        if (g_rand_int_range (rand, 0, 3) > 0)
          act (simulation, rand);
        else if (time > 0)
          elector_simulation_seek (simulation,
                                   elector_trace_find_event (elector_simulation_get_trace (simulation),
                                                             elector_simulation_get_position (simulation) - 1));
    }
  elector_simulation_seek_time (simulation, 5 * ELECTOR_SEC);
  return simulation;
}

static void
test_random (gconstpointer algorithm)
{
  guint n_runs = elector_test_scale (elector_registry_find_protocol (algorithm)->script != NULL ? 10 : 100),
        n_branches = 0;

  for (guint seed = 1; seed <= n_runs || n_branches == 0; seed++)
    {
      g_autoptr (GRand) rand = g_rand_new_with_seed (seed);
      g_autoptr (ElectorSimulation) simulation = click_together (algorithm, seed, rand);
      ElectorRun *run = elector_simulation_get_run (simulation);
      g_autoptr (ElectorSlides) slides = elector_slides_new (run, elector_run_get_time (run), NULL);

      g_test_message ("seed %u", seed);
      n_branches += elector_branches_get_n (elector_simulation_get_branches (simulation)) - 1;
      run_fixture_assert_same_traces (elector_run_get_trace (slides->run), elector_run_get_trace (run));
      for (guint i = 0; i < slides->n_items && seed % 2 == 1; i++)
        {
          ElectorSlide *slide = &slides->items[i];

          slide->is_chosen = g_rand_int_range (rand, 0, (int) slides->n_items) < 16
                             && elector_slides_count_before (slides, i) < ELECTOR_LESSON_STEPS_MAX;
          for (guint k = ELECTOR_N_SLIDE_QUESTIONS - 1; k > 0 && slide->is_chosen; k--)
            if (g_rand_boolean (rand) && can_ask (slides, i, k))
              slide->question = k;
        }
      assert_replays (slides, run);
    }
}

static void
test_program (void)
{
  g_autoptr (ElectorSlides) slides = make (
      FAILOVER
      "[program]\nname=mine.py\nsource=class Node:\\n  def start(self):\\n"
      "    self.after(self.id / 5, self.lead)\\n  def lead(self):\\n    self.leader = self.id\\n    self.broadcast('HI')\\n"
      "  def on_hi(self, sender):\\n    self.leader = sender\\n\n",
      2 * ELECTOR_SEC, NULL);

  g_assert_nonnull (strstr (slides->kept, "[program]"));
  assert_replays (slides, slides->run);
}

static void
set_text (char **field, const char *text)
{
  g_free (*field);
  *field = g_strdup (text);
}

/* In generated and in edited files, with each kind of line end. */
static void
test_typed (void)
{
  static const char *const newlines[] = { "\n", "\r\n", "\r" };
  g_autoptr (ElectorSlides) made = make (FAILOVER, 3 * ELECTOR_SEC, NULL);
  g_autofree char *plain = NULL;

  made->items[0].is_chosen = TRUE;
  plain = format (made);
  for (guint i = 0; i < 6 * G_N_ELEMENTS (typed); i++)
    {
      const char *words = typed[i / 6];
      gboolean is_edited = i % 2 == 1;
      g_autoptr (GString) source = g_string_new (i % 3 == 1 ? "\xef\xbb\xbf" : "");
      g_autoptr (ElectorSlides) slides = NULL, again = NULL;
      g_autofree char *changed = NULL, *restored = NULL;

      g_string_append_printf (source, "%s%s", plain, is_edited ? "; mine\nSpeed: 2  # fast" : "");
      g_string_replace (source, "\n", newlines[i % 3], 0);
      slides = load (source->str);
      set_text (&slides->title, words);
      set_text (&slides->items[0].title, words);
      set_text (&slides->items[0].text, words);
      changed = format (slides);
      g_assert_false (elector_slides_is_stale (slides));
      again = load (changed);
      g_assert_true (elector_slides_is_stale (slides));
      g_assert_cmpint (again->run == NULL, ==, is_edited);
      g_assert_cmpstr (again->title, ==, words);
      g_assert_cmpstr (again->items[0].title, ==, words);
      g_assert_cmpstr (elector_slide_get_text (&again->items[0]), ==, words);
      set_text (&again->title, made->title);
      set_text (&again->items[0].title, "");
      set_text (&again->items[0].text, made->items[0].caption);
      restored = format (again);
      g_assert_cmpstr (restored, ==, source->str);
    }
}

static char *
list_texts (const ElectorSlides *slides)
{
  GString *texts = g_string_new (NULL);

  for (guint i = 0; i < slides->n_items; i++)
    if (slides->items[i].is_chosen)
      g_string_append_printf (texts, "%s\n", slides->items[i].caption);
  return g_string_free (texts, FALSE);
}

static guint
find_item (const ElectorSlides *slides, const char *words)
{
  guint item = 0;

  while (strstr (slides->items[item].caption, words) == NULL)
    g_assert_cmpuint (++item, <, slides->n_items);
  return item;
}

static void
assert_story (const char *scenario, ElectorTime end, const char *pattern)
{
  g_autoptr (ElectorSlides) slides = make (scenario, end, NULL);
  g_autofree char *texts = list_texts (slides);

  g_test_message ("%s", texts);
  g_assert_true (g_pattern_match_simple (pattern, texts));
  assert_replays (slides, slides->run);
}

static void
test_story (void)
{
  g_autoptr (GString) faults = g_string_new ("[faults]\n");
  g_autoptr (ElectorSlides) slides = NULL;
  g_autofree char *texts = NULL, *dropped = NULL;

  assert_story ("[faults]\n1=1.907s crash 5\n", 5 * ELECTOR_SEC,
                "*crashes.\n*send ELECTION*node 4 wins.\nAll live nodes follow node 4.\n");
  assert_story ("[run]\nalgorithm=ring\n[faults]\n1=2s crash 5\n", 12 * ELECTOR_SEC, "*crashes.*but none has won.\n");
  assert_story (RAFT, 6 * ELECTOR_SEC,
                "*forwards*commits*partition*vote for node 4*leads term 3*forwards*commits*too few*heals*steps down*"
                "discards*All nodes follow node 4.\n");
  assert_story ("[run]\nalgorithm=kafka-partition\nnodes=4\n[faults]\n1=5s write 2\n2=6s crash 2\n3=20s recover 2\n",
                25 * ELECTOR_SEC,
                "*appends*acknowledges*crashes*appoints node 3*recovers*adds node 2 to the in-sync replicas.\n");
  for (guint i = 1; i <= 20; i++)
    g_string_append_printf (faults, "%u=%us %s 5\n", i, 2 * i, i % 2 == 1 ? "crash" : "recover");
  slides = make (faults->str, 42 * ELECTOR_SEC, NULL);
  texts = list_texts (slides);
  dropped = elector_slides_format_dropped (slides);
  g_assert_nonnull (strstr (dropped, "the limit is 24"));
  g_assert_cmpuint (elector_slides_count_before (slides, slides->n_items), ==, 24);
  g_assert_cmpint (elector_slides_get_previous_end (slides, slides->n_items), >, 40 * ELECTOR_SEC);
}

/* A slide plays none of the key events that were left out. */
static void
test_skips (void)
{
  g_autoptr (ElectorSlides) slides = make (RAFT, 6 * ELECTOR_SEC, NULL);
  g_autoptr (ElectorSimulation) simulation = elector_simulation_new_manual (elector_run_get_scenario (slides->run));
  g_autoptr (ElectorLessonPlayer) player = elector_lesson_player_new (simulation);
  g_autoptr (ElectorLesson) lesson = NULL;
  g_autofree char *text = NULL;

  for (guint i = 0; i < slides->n_items; i++)
    slides->items[i].is_chosen = i == find_item (slides, "partition") || i == find_item (slides, "heals");
  text = format (slides);
  lesson = elector_lesson_new_from_data (text, -1, "slides", NULL);
  elector_lesson_player_start (player, lesson, 0);
  g_assert_cmpuint (elector_simulation_get_state (simulation)->client.accepted, ==, 1);
  g_assert_false (elector_simulation_get_state (simulation)->network.partitioned);
  elector_lesson_player_skip (player);
  g_assert_cmpuint (elector_simulation_get_state (simulation)->n_leaders, ==, 2);
  g_assert_true (elector_simulation_get_state (simulation)->network.partitioned);
}

static void
assert_prompt (ElectorSlides *slides, const char *caption, ElectorSlideQuestion question, const char *expected)
{
  g_auto (ElectorSlidePrompt) prompt = { 0 };
  g_autoptr (GError) error = NULL;
  g_autofree char *found = elector_slides_make_prompt (slides, find_item (slides, caption), question, &prompt, &error)
                               ? g_strjoin (" ", prompt.wording[ELECTOR_SLIDE_ASK], prompt.answer, NULL)
                               : g_strdup (error->message);

  g_test_message ("%s", found);
  g_assert_true (g_pattern_match_simple (expected, found));
}

static void
test_questions (void)
{
  g_autoptr (ElectorSlides) slides = make (RAFT, 6 * ELECTOR_SEC, NULL);

  assert_prompt (slides, "no longer leads", ELECTOR_SLIDE_ASKS_LOST_WRITE,
                 "Will an accepted write be lost by the time node 5 steps down? no");
  assert_prompt (slides, "leads term 3", ELECTOR_SLIDE_ASKS_LEADERS, "*by the time node 4 wins? 2");
  assert_prompt (slides, "heals", ELECTOR_SLIDE_ASKS_LOST_WRITE, "An action or a fault*");
  assert_prompt (slides, "tries again", ELECTOR_SLIDE_ASKS_MESSAGES, "Node 4 is about to send RequestVote.* 4");
  for (guint i = find_item (slides, "partition") + 1; i < find_item (slides, "leads term 3"); i++)
    slides->items[i].is_chosen = FALSE;
  assert_prompt (slides, "leads term 3", ELECTOR_SLIDE_ASKS_MESSAGES, "*no messages whose number*");
  slides->items[find_item (slides, "tries again")].is_chosen = TRUE;
  assert_prompt (slides, "leads term 3", ELECTOR_SLIDE_ASKS_MESSAGES, "*until node 4 wins, how many Vote messages*? 2");
  g_clear_pointer (&slides, elector_slides_free);
  slides = make ("[run]\nalgorithm=kafka-partition\nnodes=4\n[faults]\n1=6s crash 2\n", 20 * ELECTOR_SEC, NULL);
  assert_prompt (slides, "epoch 2", ELECTOR_SLIDE_ASKS_WINNER, "*shows which node is chosen*");
  slides->items[find_item (slides, "appoints node 3")].is_chosen = FALSE;
  assert_prompt (slides, "epoch 2", ELECTOR_SLIDE_ASKS_WINNER, "Which node will be the next leader? node 3");
  g_clear_pointer (&slides, elector_slides_free);
  slides = make ("[run]\nalgorithm=raft\n[raft]\nelection-timeout=600ms..680ms\n", 60 * ELECTOR_SEC, NULL);
  for (guint i = 0; i < slides->n_items; i++)
    slides->items[i].is_chosen = FALSE;
  assert_prompt (slides, "leads term", ELECTOR_SLIDE_ASKS_WINNER, "The answer depends on random*");
}

/* Who will lead is asked neither of equal nodes nor after the votes, and how many lead not before any node does. */
static void
test_open_questions (void)
{
  static const char *const algorithms[] = { "raft", "kraft", "lease", "zookeeper" };

  for (guint i = 0; i < 5 * G_N_ELEMENTS (algorithms); i++)
    {
      g_autofree char *text = g_strdup_printf ("[run]\nalgorithm=%s\nseed=%u\n", algorithms[i / 5], 3 + i % 5);
      g_autoptr (ElectorSlides) slides = make (text, 10 * ELECTOR_SEC, NULL);
      guint win = 1;

      g_test_message ("%s", text);
      while (!slides->items[win].beat->crowns)
        slides->items[win++].is_chosen = TRUE;
      g_assert_false (can_ask (slides, win, ELECTOR_SLIDE_ASKS_WINNER));
      g_assert_false (can_ask (slides, win, ELECTOR_SLIDE_ASKS_LEADERS));
      for (guint k = 1; k < win; k++)
        slides->items[k].is_chosen = FALSE;
      g_assert_cmpint (can_ask (slides, win, ELECTOR_SLIDE_ASKS_WINNER), ==, strstr (text, "zookeeper") != NULL);
    }
}

/* No timer decides if there is one candidate already, or if only one log can win. */
static void
test_decided_races (void)
{
  g_autoptr (ElectorSlides) first = make ("[run]\nalgorithm=raft\nseed=7\n", 2 * ELECTOR_SEC, NULL);
  g_autoptr (ElectorSlides) stale = make ("[run]\nalgorithm=raft\nnodes=3\n[faults]\n1=0s campaign 1\n2=1s crash 2\n"
                                          "3=2s write 1\n4=3s crash 1\n5=3s recover 2\n",
                                          8 * ELECTOR_SEC, NULL);

  first->items[find_item (first, "vote for")].is_chosen = FALSE;
  assert_prompt (first, "leads term", ELECTOR_SLIDE_ASKS_WINNER, "Which node*? node 3");
  for (guint i = find_item (stale, "recovers") + 1; i < stale->n_items; i++)
    stale->items[i].is_chosen = FALSE;
  assert_prompt (stale, "node 3 leads term", ELECTOR_SLIDE_ASKS_WINNER, "Which node*? node 3");
}

/* A node that is said to switch its vote shows that vote, on a slide and in a handout. */
static void
test_switched_votes (void)
{
  guint n_checked = 0;

  for (guint seed = 1; seed <= 12; seed++)
    {
      g_autofree char *text = g_strdup_printf ("[run]\nalgorithm=zookeeper\nnodes=4\nzxids=7,9,8,5\nseed=%u\n", seed);
      g_autoptr (ElectorSlides) slides = make (text, ELECTOR_SEC, NULL);
      ElectorTrace *trace = elector_run_get_trace (slides->run);
      ElectorState state = { 0 };
      guint position = G_MAXUINT;
      ElectorHandOut handout;

      g_assert_true (elector_hand_out_init_chosen (&handout, elector_run_get_scenario (slides->run), trace, 0,
                                                   ELECTOR_SEC, G_MAXUINT, NULL, NULL));
      for (guint i = 1; i < slides->n_items; i++)
        {
          const ElectorSlide *slide = &slides->items[i];
          g_autofree char *vote = NULL;
          ElectorNodeId node = ELECTOR_NO_NODE;

          if (!g_pattern_match_simple ("Node ? switches *to node *", slide->caption))
            continue;
          node = elector_trace_get_record (trace, slide->beat->position)->node;
          vote = g_strdup_printf ("votes for %c", strstr (slide->caption, "to node ")[strlen ("to node ")]);
          elector_trace_seek (trace, &state, &position, elector_trace_find_time (trace, slide->time), slide->time);
          g_assert_cmpstr (elector_state_read_node_values (&state, node).lines[1], ==, vote);
          if (slide->beat->nodes.n == 1)
            g_assert_cmpstr (elector_state_read_node_values (&handout.states[i - 1], node).lines[1], ==, vote);
          n_checked++;
        }
      elector_hand_out_clear (&handout);
      elector_state_clear (&state);
    }
  g_assert_cmpuint (n_checked, >, 10);
}

/* Rewording a question in the file keeps the choice of key events, and changing that choice keeps the wording. */
static void
test_wording (void)
{
  g_autoptr (ElectorSlides) made = make (FAILOVER, 3 * ELECTOR_SEC, NULL);
  g_autoptr (ElectorSlides) edited = NULL;
  g_autoptr (GString) source = NULL;
  g_autoptr (GArray) only = g_array_new (FALSE, FALSE, sizeof (guint));
  g_autofree char *text = NULL, *kept = NULL, *fewer = NULL;
  guint items[] = { find_item (made, "crashes"), find_item (made, "wins") };

  made->items[items[1]].question = ELECTOR_SLIDE_ASKS_WINNER;
  text = format (made);
  source = g_string_new (text);
  g_assert_cmpuint (g_string_replace (source, "Which node will be the next leader?", "Who wins?", 0), ==, 1);
  edited = load (source->str);
  kept = format (edited);
  g_assert_cmpstr (kept, ==, source->str);
  g_assert_true (elector_slides_choose (edited, g_array_append_vals (only, items, 2), NULL));
  fewer = format (edited);
  g_assert_true (g_pattern_match_simple ("*[step 2]*ask=Who wins?\n*", fewer));
  g_assert_null (strstr (fewer, "[step 3]"));
}

/* A draft keeps what no lesson could: the text of an unchosen slide, and a question that cannot be asked. */
static void
test_draft (void)
{
  g_autoptr (ElectorSlides) made = make (FAILOVER, 3 * ELECTOR_SEC, NULL);
  g_autoptr (ElectorSlides) restored = NULL;
  g_autofree char *draft = NULL, *again = NULL;

  set_text (&made->title, "");
  for (guint i = 0; i < G_N_ELEMENTS (typed); i++)
    set_text (&made->items[i % 2].wording[i / 2][ELECTOR_SLIDE_BECAUSE], typed[i]);
  set_text (&made->items[0].text, typed[0]);
  made->items[1].question = ELECTOR_SLIDE_ASKS_LOST_WRITE;
  draft = elector_slides_format_draft (made);
  g_assert_true (g_file_set_contents (g_file_peek_path (file), draft, -1, NULL));
  restored = elector_slides_load_draft (file, NULL);
  again = elector_slides_format_draft (restored);
  g_assert_cmpstr (again, ==, draft);
  g_assert_cmpstr (restored->items[0].text, ==, typed[0]);
  for (guint i = 0; i < G_N_ELEMENTS (typed); i++)
    g_assert_cmpstr (restored->items[i % 2].wording[i / 2][ELECTOR_SLIDE_BECAUSE], ==, typed[i]);
}

static gboolean
add_to_number (const GMatchInfo *match, GString *result, gpointer offset)
{
  g_autofree char *words = g_match_info_fetch (match, 1);
  g_autofree char *number = g_match_info_fetch (match, 2);

  g_string_append_printf (result, "%s%d", words, (int) g_ascii_strtoll (number, NULL, 10) + GPOINTER_TO_INT (offset));
  return FALSE;
}

/* Returns slides or a draft as a release would have written them that lists further key events after the start. */
static char *
renumber (const char *text, int offset)
{
  g_autoptr (GRegex) regex = g_regex_new ("^(# Key event |\\[item )([1-9]\\d*)", G_REGEX_MULTILINE, 0, NULL);

  return g_regex_replace_eval (regex, text, -1, 0, 0, add_to_number, GINT_TO_POINTER (offset), NULL);
}

static ElectorSlides *
restore_renumbered (ElectorSlides *slides, int offset, gboolean has_times)
{
  g_autoptr (GRegex) times = g_regex_new ("^time=", G_REGEX_MULTILINE, 0, NULL);
  g_autoptr (GBytes) loaded = slides->loaded;
  g_autofree char *text = g_strndup (g_bytes_get_data (loaded, NULL), g_bytes_get_size (loaded));
  g_autofree char *base = renumber (text, offset);
  g_autofree char *draft = NULL, *shifted = NULL, *written = NULL;

  slides->loaded = g_bytes_new (base, strlen (base));
  draft = elector_slides_format_draft (slides);
  shifted = renumber (draft, offset);
  written = g_regex_replace_literal (times, shifted, -1, 0, has_times ? "time=" : "#", 0, NULL);
  g_assert_true (g_file_set_contents (g_file_peek_path (file), written, -1, NULL));
  g_bytes_unref (slides->loaded);
  slides->loaded = g_steal_pointer (&loaded);
  return elector_slides_load_draft (file, NULL);
}

/* A slide keeps its event, and a draft all that was typed, although the events have other numbers. */
static void
test_renumbered (gconstpointer offset)
{
  g_autoptr (ElectorSlides) made = make (RAFT, 6 * ELECTOR_SEC, NULL);
  g_autofree char *text = format (made);
  g_autofree char *shifted = renumber (text, GPOINTER_TO_INT (offset));
  g_autoptr (ElectorSlides) loaded = load (shifted);
  guint chosen = 1;
  guint added = 1;

  g_assert_cmpuint (loaded->n_items, ==, made->n_items);
  for (guint i = 0; i < made->n_items; i++)
    g_assert_cmpint (loaded->items[i].is_chosen, ==, made->items[i].is_chosen);
  while (!made->items[chosen].is_chosen)
    chosen++;
  while (made->items[added].is_chosen)
    added++;
  set_text (&made->items[chosen].title, "Kept");
  set_text (&made->items[added].title, "Added");
  made->items[added].is_chosen = TRUE;
  for (int has_times = 0; has_times <= 1; has_times++)
    {
      g_autoptr (ElectorSlides) restored = restore_renumbered (made, GPOINTER_TO_INT (offset), has_times);
      g_autofree char *saved = format (restored);
      g_autofree char *expected = format (made);

      g_assert_cmpstr (restored->items[chosen].title, ==, "Kept");
      g_assert_cmpint (restored->notice == NULL, ==, has_times);
      if (has_times)
        g_assert_cmpstr (saved, ==, expected);
      else
        g_assert_nonnull (strstr (saved, "\\nAdded\n"));
    }
}

/* A correction may change a run only after its last slide. A number alone then identifies no later event. */
static void
test_draft_without_times (gconstpointer is_outdated)
{
  g_autoptr (ElectorSlides) made = make (FAILOVER "2=2s packet-loss 60%\n3=2.5s crash 4\n", 4 * ELECTOR_SEC, NULL);
  g_autoptr (ElectorSlides) slides = NULL;
  g_autoptr (ElectorSlides) restored = NULL;
  g_autoptr (GString) text = NULL;
  g_autofree char *saved = NULL;
  guint added = made->n_items - 1;

  for (guint i = 0; i < made->n_items; i++)
    made->items[i].is_chosen &= made->items[i].time < 2 * ELECTOR_SEC;
  text = g_string_new (saved = format (made));
  if (is_outdated != NULL)
    g_assert_cmpuint (g_string_replace (text, "simulator-revision=", "#", 0), ==, 1);
  slides = load (text->str);
  g_assert_false (slides->items[added].is_chosen);
  slides->items[added].is_chosen = TRUE;
  set_text (&slides->items[added].title, "Added");
  restored = restore_renumbered (slides, 0, FALSE);
  g_free (saved);
  saved = format (restored);
  g_assert_cmpint (restored->items[added].is_chosen, ==, is_outdated == NULL);
  g_assert_cmpint (restored->notice == NULL, ==, is_outdated == NULL);
  g_assert_nonnull (strstr (saved, is_outdated != NULL ? "\\nAdded\n" : "title=Added\n"));
}

/* Returns slides of a failover, one of which asks a question, after a replacement in their text. */
static ElectorSlides *
load_changed (const char *pattern, const char *replacement)
{
  g_autoptr (ElectorSlides) made = make (FAILOVER, 3 * ELECTOR_SEC, NULL);
  g_autoptr (GRegex) regex = g_regex_new (pattern, 0, 0, NULL);
  g_autofree char *text = NULL, *changed = NULL;
  guint asking = 1;

  while (!made->items[asking].is_chosen || !can_ask (made, asking, ELECTOR_SLIDE_ASKS_WINNER))
    g_assert_cmpuint (++asking, <, made->n_items);
  made->items[asking].question = ELECTOR_SLIDE_ASKS_WINNER;
  text = format (made);
  changed = g_regex_replace (regex, text, -1, 0, replacement, 0, NULL);
  g_assert_cmpstr (changed, !=, text);
  return load (changed);
}

static void
type_everywhere (ElectorSlides *slides)
{
  for (guint i = 0; i < slides->n_items; i++)
    {
      ElectorSlide *slide = &slides->items[i];
      g_autofree char *title = g_strdup_printf ("Title %u", elector_slides_count_before (slides, i));

      if (slide->is_chosen)
        set_text (&slide->title, title);
      if (slide->question != ELECTOR_SLIDE_NO_QUESTION)
        set_text (&slide->wording[slide->question][ELECTOR_SLIDE_ASK], "Typed question?");
    }
}

/* No step is at its event's time, so after the renumbering they fall to other events, or to none. */
static void
test_renumbered_kept_steps (gconstpointer offset)
{
  g_autoptr (ElectorSlides) slides = load_changed ("until=after [^\n]+", "until=after 7ms");
  g_autoptr (ElectorSlides) restored = NULL;
  g_autoptr (ElectorSlides) again = NULL;
  g_autofree char *expected = NULL, *shifted = NULL, *saved = NULL, *saved_again = NULL;

  g_assert_nonnull (slides->transcript);
  type_everywhere (slides);
  expected = format (slides);
  shifted = renumber (expected, GPOINTER_TO_INT (offset));
  restored = restore_renumbered (slides, GPOINTER_TO_INT (offset), TRUE);
  saved = format (restored);
  g_assert_nonnull (strstr (saved, "ask=Typed question?"));
  g_assert_cmpstr (saved, ==, shifted);
  again = restore_renumbered (restored, 0, TRUE);
  saved_again = format (again);
  g_assert_cmpstr (saved_again, ==, shifted);
}

static void
assert_refused (gconstpointer result, GError **error, const char *words)
{
  g_assert_null (result);
  g_assert_true (*error != NULL && strstr ((*error)->message, words) != NULL);
  g_clear_error (error);
}

static void
test_refusals (void)
{
  g_autoptr (ElectorSlides) slides = make (FAILOVER "2=3s loss 50%\n", 30 * ELECTOR_SEC, NULL);
  g_autoptr (ElectorLesson) rings = elector_lesson_load ("rings", NULL);
  guint crash = 1;
  GError *error = NULL;

  assert_refused (make ("", ELECTOR_MAX_DURATION + 1, &error), &error, "more than an hour");
  assert_refused (make ("[program]\nname=mine.py\nsource=class Node:\\n  def start(self):\\n    "
                        "self.after(0, self.start)\\n\n",
                        ELECTOR_SEC, &error),
                  &error, "20,000 events that nodes cause for themselves");
  assert_refused (make ("[run]\nalgorithm=raft\n", ELECTOR_MSEC, &error), &error, "no key events");
  assert_refused (make ("[faults]\n1=0s hold on\n2=0s crash 5\n3=0s campaign 1\n", ELECTOR_SEC, &error), &error,
                  "one instant");
  for (guint i = 0; i < rings->steps->len && error == NULL; i++)
    if (elector_lesson_get_step (rings, i)->scenario != NULL)
      {
        g_autoptr (ElectorRun) run = elector_lesson_begin_run (elector_lesson_get_step (rings, i)->scenario, NULL);

        g_assert_true (!elector_run_is_recorded (run) || elector_slides_new (run, ELECTOR_SEC, &error) == NULL);
      }
  assert_refused (NULL, &error, "Only a simulated run");
  while (slides->items[crash].time < 800 * ELECTOR_MSEC)
    crash++;
  for (guint i = 0; i < slides->n_items; i++)
    slides->items[i].is_chosen = i == crash;
  slides->items[crash].question = ELECTOR_SLIDE_ASKS_WINNER;
  assert_refused (elector_slides_format (slides, &error), &error, "cannot ask its question. An action or a fault");
  slides->items[crash].question = ELECTOR_SLIDE_NO_QUESTION;
  for (guint i = 0; i < slides->n_items; i++)
    slides->items[i].is_chosen = i <= ELECTOR_LESSON_STEPS_MAX;
  assert_refused (elector_slides_format (slides, &error), &error, "25 slides are too many. Choose at most 24.");
}

int
main (int argc, char **argv)
{
  g_autoptr (GFileIOStream) stream = NULL;
  int status = 0;

  g_test_init (&argc, &argv, NULL);
  file = g_file_new_tmp ("elector-XXXXXX.lesson", &stream, NULL);
  elector_shipped_register ();
  for (guint i = 0; i < elector_registry_get_n_protocols (); i++)
    {
      g_autofree char *path = g_strconcat ("/slides/random/", elector_registry_get_protocol (i)->id, NULL);

      g_test_add_data_func (path, elector_registry_get_protocol (i)->id, test_random);
    }
  g_test_add_func ("/slides/typed", test_typed);
  g_test_add_func ("/slides/wording", test_wording);
  g_test_add_func ("/slides/story", test_story);
  g_test_add_func ("/slides/skips", test_skips);
  g_test_add_func ("/slides/questions", test_questions);
  g_test_add_func ("/slides/open-questions", test_open_questions);
  g_test_add_func ("/slides/decided-races", test_decided_races);
  g_test_add_func ("/slides/switched-votes", test_switched_votes);
  g_test_add_func ("/slides/draft", test_draft);
  g_test_add_data_func ("/slides/renumbered/by-one", GINT_TO_POINTER (1), test_renumbered);
  g_test_add_data_func ("/slides/renumbered/past-the-end", GINT_TO_POINTER (100), test_renumbered);
  g_test_add_data_func ("/slides/without-times/current", NULL, test_draft_without_times);
  g_test_add_data_func ("/slides/without-times/outdated", "", test_draft_without_times);
  g_test_add_data_func ("/slides/renumbered/kept/earlier", GINT_TO_POINTER (-1), test_renumbered_kept_steps);
  g_test_add_data_func ("/slides/renumbered/kept/past-the-end", GINT_TO_POINTER (100), test_renumbered_kept_steps);
  g_test_add_func ("/slides/program", test_program);
  g_test_add_func ("/slides/refusals", test_refusals);
  status = g_test_run ();
  g_file_delete (file, NULL, NULL);
  g_object_unref (file);
  return status;
}
