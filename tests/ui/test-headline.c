/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "ui/views/headline/elector-headline.h"

#include "ui-fixture.h"

#include <string.h>

/* With fixed delays a state is what it is. */
#define SYSTEM "[run]\nnodes=5\nseed=1\n[network]\ndelay=10ms\n"

#define LEASE "[run]\nnodes=5\nseed=1\nalgorithm=lease\n[faults]\n"
#define SLOW_HOLDER "1=5s clock 4 50%\n2=6s partition 1,2,3|4,5\n"
#define CLOCK_AND_FENCING "The clock of node 4 runs at 50%. Only fencing protects the resource."

#define ELECTING "The nodes will elect a leader by themselves."
#define NO_MAJORITY "Bully needs no majority, so each side elects its own leader."

/* A state, and what is said of it. */
typedef struct
{
  const char *name;
  const char *scenario;
  ElectorTime time;
  const char *answer;
  const char *sentence; /* NULL: any */
  const char *status;
  const char *tone; /* the style class */
} Case;

static const Case cases[] = {
  { .name = "one-leader",
    .scenario = SYSTEM,
    .time = 600 * ELECTOR_MSEC,
    .answer = "Node 5 is in charge",
    .sentence = "All nodes follow node 5.",
    .status = "",
    .tone = "holds" },
  { .name = "late-election",
    .scenario = "[run]\nnodes=5\nseed=1\n[faults]\n1=1907ms crash 5\n",
    .time = 4 * ELECTOR_SEC,
    .answer = "Node 4 is in charge",
    .sentence = "All live nodes follow node 4.",
    .status = "",
    .tone = "holds" },
  { .name = "cut-off",
    .scenario = SYSTEM "[faults]\n1=600ms partition 1|2,3,4,5\n",
    .time = 610 * ELECTOR_MSEC,
    .answer = "Node 5 is in charge",
    .status = "A split brain is coming: nodes 1 and 5 will accept writes independently. " NO_MAJORITY,
    .tone = "broken" },
  { .name = "partitioned",
    .scenario = SYSTEM "[faults]\n1=600ms partition 1,2|3,4,5\n",
    .time = 610 * ELECTOR_MSEC,
    .answer = "Node 5 is in charge",
    .status = "A split brain is coming: nodes 2 and 5 will accept writes independently. " NO_MAJORITY,
    .tone = "broken" },
  { .name = "healed",
    .scenario = SYSTEM "[faults]\n1=600ms partition 1,2|3,4,5\n2=605ms heal\n",
    .time = 610 * ELECTOR_MSEC,
    .answer = "Node 5 is in charge",
    .status = "",
    .tone = "holds" },
  { .name = "followers-down",
    .scenario = SYSTEM "[faults]\n1=600ms crash 1\n2=600ms crash 2\n3=600ms pause 3\n",
    .time = 610 * ELECTOR_MSEC,
    .answer = "Node 5 is in charge",
    .status = "Bully works with any number of nodes.",
    .tone = "holds" },
  { .name = "cut-link",
    .scenario = SYSTEM "[faults]\n1=600ms cut 1-2\n",
    .time = 610 * ELECTOR_MSEC,
    .answer = "Node 5 is in charge",
    .status = "",
    .tone = "holds" },
  { .name = "lossy",
    .scenario = SYSTEM "[faults]\n1=600ms loss 1%\n",
    .time = 610 * ELECTOR_MSEC,
    .answer = "Node 5 is in charge",
    .status = "Some messages are lost.",
    .tone = "holds" },
  { .name = "nobody-noticed",
    .scenario = SYSTEM "[faults]\n1=600ms crash 5\n",
    .time = 600 * ELECTOR_MSEC,
    .answer = "Nobody is in charge",
    .sentence = "Node 5, the leader, crashes.",
    .status = ELECTING,
    .tone = "waiting" },
  { .name = "election",
    .scenario = SYSTEM "[faults]\n1=600ms crash 5\n2=610ms campaign 4\n",
    .time = 620 * ELECTOR_MSEC,
    .answer = "Nobody is in charge",
    .sentence = "Node 4 sends ELECTION to higher nodes.",
    .status = ELECTING,
    .tone = "waiting" },
  { .name = "two-leaders",
    .scenario = SYSTEM "[faults]\n1=600ms partition 1,2|3,4,5\n",
    .time = 3 * ELECTOR_SEC,
    .answer = "Two leaders: nodes 2 and 5",
    .sentence = "Node 2 is cut off from node 5, and neither has stepped down.",
    .status = "Split brain: each leader accepts writes on its own. " NO_MAJORITY,
    .tone = "broken" },
  { .name = "three-leaders",
    .scenario = SYSTEM "[faults]\n1=600ms partition 1|2,3|4,5\n",
    .time = 3 * ELECTOR_SEC,
    .answer = "3 leaders at once",
    .status = "Split brain: each leader accepts writes on its own. " NO_MAJORITY,
    .tone = "broken" },
  { .name = "many-leaders",
    .scenario = SYSTEM "[faults]\n1=600ms partition 1|2|3|4|5\n",
    .time = 3 * ELECTOR_SEC,
    .answer = "5 leaders at once",
    .status = "Split brain: each leader accepts writes on its own. " NO_MAJORITY,
    .tone = "broken" },
  { .name = "paused-leader",
    .scenario = SYSTEM "[faults]\n1=600ms pause 5\n",
    .time = 610 * ELECTOR_MSEC,
    .answer = "Nobody is in charge",
    .status = ELECTING,
    .tone = "waiting" },
  { .name = "all-crashed",
    .scenario = SYSTEM "[faults]\n1=600ms crash 1\n2=600ms crash 2\n3=600ms crash 3\n4=600ms crash 4\n"
                "5=600ms crash 5\n",
    .time = 700 * ELECTOR_MSEC,
    .answer = "Nobody is in charge",
    .sentence = "Node 5, the leader, crashes.",
    .status = "No node is up.",
    .tone = "broken" },
  { .name = "takeover-is-over",
    .scenario = SYSTEM "[faults]\n1=600ms crash 5\n2=3s recover 5\n",
    .time = 4 * ELECTOR_SEC,
    .answer = "Node 5 is in charge",
    .status = "",
    .tone = "holds" },
  { .name = "old-leader",
    .scenario = "[run]\nalgorithm=raft\n[faults]\n1=0s campaign 1\n2=1s partition 1,2|3,4,5\n3=1s campaign 3\n",
    .time = 5 * ELECTOR_SEC,
    .answer = "Node 3 is in charge",
    .status = "Node 1 is connected with only 2 of 5 nodes, so it can commit no new write.",
    .tone = "holds" },
  { .name = "own-words",
    .scenario = "[run]\nnodes=4\nseed=1\nalgorithm=lease\n",
    .time = 1,
    .answer = "Nobody is in charge",
    .status = "A node will acquire the lease.",
    .tone = "waiting" },
  { .name = "holder-crashed",
    .scenario = LEASE "1=5s crash 4\n",
    .time = 5 * ELECTOR_SEC,
    .answer = "Nobody is in charge",
    .status = "The others wait 15s for the lease to expire.",
    .tone = "waiting" },
  { .name = "two-holders-coming",
    .scenario = LEASE SLOW_HOLDER,
    .time = 7 * ELECTOR_SEC,
    .answer = "Node 4 is in charge",
    .status = "Two holders are coming: nodes 3 and 4, for about 7.2s. " CLOCK_AND_FENCING,
    .tone = "broken" },
  { .name = "two-holders",
    .scenario = LEASE SLOW_HOLDER,
    .time = 24 * ELECTOR_SEC,
    .answer = "Two holders: nodes 3 and 4",
    .status = "Only one will remain. " CLOCK_AND_FENCING,
    .tone = "broken" },
  { .name = "slow-leader",
    .scenario = SYSTEM "[faults]\n1=600ms clock 5 25%\n",
    .time = 600 * ELECTOR_MSEC,
    .answer = "Node 5 is in charge",
    .status = "Followers will time out although the leader is up. The clock of node 5 runs at 25%.",
    .tone = "broken" },
  { .name = "longest-delay",
    .scenario = "[run]\nnodes=5\nseed=1\n[faults]\n1=2s delay 400ms..700ms\n",
    .time = 3 * ELECTOR_SEC,
    .answer = "Two leaders: nodes 1 and 5",
    .status = "Only one will remain. Messages take up to 700ms, but the timeouts are designed for 75ms.",
    .tone = "waiting" },
};

static const char *
get_answer (GtkWidget *headline)
{
  return gtk_label_get_label (ui_fixture_get_child (headline, "answer"));
}

static gpointer
get_part (GtkWidget *headline, const char *id)
{
  return ui_fixture_get_child (ui_fixture_get_child (headline, "status"), id);
}

static gpointer
get_guarantees (GtkWidget *headline, const char *id)
{
  return ui_fixture_get_child (ui_fixture_get_child (headline, "guarantees"), id);
}

static void
assert_status (GtkWidget *headline, const char *words)
{
  ui_fixture_wait_outlook (elector_view_get_simulation (headline), headline);
  g_assert_true (gtk_widget_get_mapped (get_part (headline, "words")));
  g_assert_cmpstr (gtk_label_get_label (get_part (headline, "words")), ==, words);
  g_assert_cmpstr (gtk_label_get_label (get_guarantees (headline, "sentences")), !=, "");
}

static void
assert_state (GtkWidget *headline, const Case *wanted)
{
  static const char *const tones[] = { "holds", "waiting", "broken", "broken-guarantee" };

  g_assert_cmpstr (get_answer (headline), ==, wanted->answer);
  if (wanted->sentence != NULL)
    g_assert_cmpstr (gtk_label_get_label (ui_fixture_get_child (headline, "sentence")), ==, wanted->sentence);
  assert_status (headline, wanted->status);
  for (guint i = 0; i < G_N_ELEMENTS (tones); i++)
    g_assert_cmpint (gtk_widget_has_css_class (headline, tones[i]), ==, g_str_equal (tones[i], wanted->tone));
  g_assert_cmpint (gtk_image_get_icon_name (ui_fixture_get_child (headline, "icon")) == NULL, ==,
                   g_str_equal (wanted->tone, "waiting"));
}

static void
test_state (gconstpointer data)
{
  const Case *wanted = data;
  g_autoptr (ElectorSimulation) simulation = ui_fixture_simulate (wanted->scenario, wanted->time);
  GtkWidget *headline = g_object_new (ELECTOR_TYPE_HEADLINE, "simulation", simulation, NULL);
  GtkWidget *window = ui_fixture_show (headline, 1200, 100);

  assert_state (headline, wanted);
  ui_fixture_close (GTK_WINDOW (window));
}

/* The header is the same from whatever moment one comes, never shows the status of the last one, and keeps its height. */
static void
test_follow (gconstpointer width)
{
  g_autoptr (ElectorSimulation) simulation = ui_fixture_simulate (SYSTEM, 0);
  GtkWidget *headline = g_object_new (ELECTOR_TYPE_HEADLINE, "simulation", simulation, "valign", GTK_ALIGN_START, NULL);
  GtkWidget *window = NULL;
  int height;

  elector_headline_set_status (ELECTOR_HEADLINE (headline), ELECTOR_STATUS_REMEDIES);
  window = ui_fixture_show (headline, GPOINTER_TO_INT (width), 300);
  height = gtk_widget_get_height (headline);
  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      const Case *wanted = &cases[i * 5 % G_N_ELEMENTS (cases)];
      g_autoptr (ElectorSimulation) other = ui_fixture_simulate (wanted->scenario, 0);

      elector_simulation_set_scenario (simulation, elector_simulation_get_scenario (other));
      elector_simulation_seek_time (simulation, wanted->time);
      elector_view_update (headline);
      g_assert_cmpstr (gtk_label_get_label (get_part (headline, "words")), ==, "");
      ui_fixture_wait_frame (headline);
      assert_state (headline, wanted);
      g_assert_cmpint (gtk_widget_get_height (headline), ==, height);
      ui_fixture_assert_whole_status (ui_fixture_get_child (headline, "status"));
    }
  ui_fixture_close (GTK_WINDOW (window));
}

/* Several things that are wrong share the status, which names the worst and lists them all. */
static void
test_many (void)
{
  g_autoptr (ElectorSimulation) simulation
    = ui_fixture_simulate (SYSTEM "[faults]\n1=600ms writes 50ms\n2=600ms partition 1,2|3,4,5\n", 4 * ELECTOR_SEC);
  GtkWidget *headline = g_object_new (ELECTOR_TYPE_HEADLINE, "simulation", simulation, NULL);
  GtkWidget *window = ui_fixture_show (headline, 1200, 100);
  const char *sentences = gtk_label_get_label (get_guarantees (headline, "sentences"));
  const char *details = gtk_label_get_label (get_guarantees (headline, "details"));

  g_assert_true (g_str_has_prefix (sentences, "! The network was partitioned, and then node 2 became leader while "));
  g_assert_nonnull (strstr (sentences, "\n✓ "));
  g_assert_null (strstr (sentences, "guarantee"));
  g_assert_true (gtk_widget_get_visible (get_guarantees (headline, "disclosure")));
  g_assert_false (gtk_expander_get_expanded (get_guarantees (headline, "disclosure")));
  g_assert_nonnull (strstr (details, "Two leaders at once: nodes 2 and 5, since "));
  g_assert_nonnull (strstr (details, " lost: "));
  ui_fixture_wait_outlook (simulation, headline);
  g_assert_true (g_str_has_prefix (gtk_label_get_label (get_part (headline, "words")), "Split brain: "));
  g_assert_true (g_str_has_suffix (gtk_label_get_label (get_part (headline, "words")), " accepted writes lost."));

  ui_fixture_close (GTK_WINDOW (window));
}

static gboolean
has_line (const char *lines, const char *pattern)
{
  return g_regex_match_simple (pattern, lines, G_REGEX_MULTILINE, 0);
}

/* Compares the lines that describe the present with the roles of the nodes. */
static void
assert_true_lines (const char *lines, const ElectorState *state)
{
  const char *outage = strstr (lines, "No leader for");
  ElectorTime since = state->judge.findings[ELECTOR_PROPERTY_AVAILABILITY].since;
  guint n_leaders = 0;

  for (guint i = 0; i < state->config->n_nodes; i++)
    n_leaders += elector_status_leads (&state->nodes[i].status);
  g_test_message ("%u leaders: %s", n_leaders, lines);
  if (has_line (lines, "^✓ (The (leader|holder) is|All live nodes follow)"))
    g_assert_cmpuint (n_leaders, ==, 1);
  if (has_line (lines, "^✓ .* (has|have|is) a (leader|holder)"))
    g_assert_cmpuint (n_leaders, >=, 1);
  if (has_line (lines, "^✓ At most one (leader|holder) at a time"))
    g_assert_cmpuint (n_leaders, <=, 1);
  if (has_line (lines, "^. (No (leader|holder) for|No node has led|There is no leader)"))
    g_assert_cmpuint (n_leaders, ==, 0);
  if (has_line (lines, "^✓ No healthy (leader|holder) has been deposed\\.$"))
    g_assert_cmpuint (state->judge.stability.n_deposed, ==, 0);
  if (outage != NULL)
    g_assert_cmpfloat_with_epsilon (g_ascii_strtod (outage + strlen ("No leader for"), NULL),
                                    (double) (state->time - since) / ELECTOR_SEC, 0.051);
  if (state->config->protocol->is_leaderless)
    g_assert_false (has_line (lines, "leader"));
}

/* The run has times with no leader, with two leaders, and with no node that is up. */
static void
test_true_guarantees (gconstpointer algorithm)
{
  g_autofree char *text = g_strdup_printf (
    "[run]\nalgorithm=%s\nnodes=5\n[faults]\n1=6s partition 1,2|3,4,5\n2=12s heal\n3=15s crash 5\n"
    "4=18s recover 5\n5=19s write\n6=21s pause 5\n7=24s crash 2\n8=24s crash 3\n9=27s crash 4\n"
    "10=30s crash 1\n11=33s crash 5\n",
    (const char *) algorithm);
  g_autoptr (ElectorSimulation) simulation = ui_fixture_simulate (text, 0);
  GtkWidget *headline = g_object_new (ELECTOR_TYPE_HEADLINE, "simulation", simulation, NULL);
  GtkWidget *window = ui_fixture_show (headline, 1200, 100);

  for (ElectorTime time = 0; time < 36 * ELECTOR_SEC; time += 170 * ELECTOR_MSEC)
    {
      elector_simulation_seek_time (simulation, time);
      elector_view_update (ui_fixture_get_child (headline, "guarantees"));
      assert_true_lines (gtk_label_get_label (get_guarantees (headline, "sentences")),
                         elector_simulation_get_state (simulation));
    }
  ui_fixture_close (GTK_WINDOW (window));
}

/* An open popover keeps its text while the run goes on, so its heading names the time of that text.
 * The time without a leader grows even while no event happens. */
static void
test_dated_guarantees (void)
{
  g_autoptr (ElectorSimulation) simulation
    = ui_fixture_simulate (SYSTEM "[faults]\n1=1s crash 5\n", 1400 * ELECTOR_MSEC);
  GtkWidget *headline = g_object_new (ELECTOR_TYPE_HEADLINE, "simulation", simulation, NULL);
  GtkWidget *window = ui_fixture_show (headline, 1200, 100);
  GtkLabel *sentences = get_guarantees (headline, "sentences");

  gtk_menu_button_popup (get_guarantees (headline, "button"));
  elector_simulation_seek_time (simulation, 3 * ELECTOR_SEC);
  ui_fixture_wait_frame (headline);
  g_assert_cmpstr (gtk_label_get_label (sentences), ==,
                   "– No leader for 0.4 s: 4 connected nodes are up, since 1.00 s.\n\n"
                   "✓ At most one leader at a time.\n✓ No healthy leader has been deposed.");
  g_assert_nonnull (ui_fixture_find_label (headline, "Guarantees at 1.400 s"));

  gtk_menu_button_popdown (get_guarantees (headline, "button"));
  ui_fixture_wait_frame (headline);
  gtk_menu_button_popup (get_guarantees (headline, "button"));
  g_assert_nonnull (ui_fixture_find_label (headline, "Guarantees at 3.000 s"));
  g_assert_true (g_str_has_suffix (gtk_label_get_label (sentences), "✓ The leader is stable."));
  ui_fixture_close (GTK_WINDOW (window));
}

static const char *
get_button_label (GtkWidget *headline, const char *id)
{
  GtkButton *button = get_part (headline, id);

  return gtk_widget_get_mapped (GTK_WIDGET (button)) ? gtk_label_get_label (GTK_LABEL (gtk_button_get_child (button))) : NULL;
}

static void
test_restored_write (void)
{
  g_autoptr (ElectorSimulation) simulation = ui_fixture_simulate (
    "[run]\nalgorithm=kafka-partition\nnodes=3\n[rules]\nunclean-election=true\n[faults]\n"
    "1=1s crash 3\n2=12s write 2\n3=13s crash 2\n4=24s recover 3\n5=26s crash 3\n6=37s recover 2\n", 40 * ELECTOR_SEC);
  GtkWidget *headline = g_object_new (ELECTOR_TYPE_HEADLINE, "simulation", simulation, NULL);
  GtkWidget *window = ui_fixture_show (headline, 780, 200);

  elector_headline_set_status (ELECTOR_HEADLINE (headline), ELECTOR_STATUS_REMEDIES);
  ui_fixture_wait_outlook (simulation, headline);
  g_assert_true (g_str_has_prefix (gtk_label_get_label (get_part (headline, "words")),
                                   "At 24.104 s: 1 accepted write lost. A later leader restored 1 write."));
  ui_fixture_close (GTK_WINDOW (window));
}

/* A lost write stays in the status of a cluster that works again, and its button goes there. */
static void
test_incident (void)
{
  g_autoptr (ElectorSimulation) simulation = ui_fixture_simulate (
    SYSTEM "[faults]\n1=600ms writes 50ms\n2=600ms partition 1,2|3,4,5\n3=3s heal\n", 90 * ELECTOR_SEC);
  GtkWidget *headline = g_object_new (ELECTOR_TYPE_HEADLINE, "simulation", simulation, NULL);
  GtkWidget *window = ui_fixture_show (headline, 780, 200);
  const ElectorState *state = elector_simulation_get_state (simulation);

  elector_headline_set_status (ELECTOR_HEADLINE (headline), ELECTOR_STATUS_REMEDIES);
  ui_fixture_wait_outlook (simulation, headline);
  g_assert_true (g_pattern_match_simple ("Since 1.* s: * accepted writes lost.",
                                         gtk_label_get_label (get_part (headline, "words"))));
  g_assert_true (gtk_widget_has_css_class (headline, "broken"));
  g_assert_cmpstr (get_button_label (headline, "incident"), ==, "Show");
  g_signal_emit_by_name (get_part (headline, "incident"), "clicked");
  g_assert_cmpuint (state->client.lost, ==, 1);
  elector_simulation_seek_time (simulation, state->time - 1);
  g_assert_cmpuint (state->client.lost, ==, 0);
  ui_fixture_wait_frame (headline);
  g_assert_null (get_button_label (headline, "incident"));
  ui_fixture_close (GTK_WINDOW (window));
}

/* Both buttons cure the cluster, undo takes them back, and the row keeps its height. */
static void
test_remedies (void)
{
  static const char *const buttons[] = { "remedy", "option" };
  g_autoptr (ElectorSimulation) simulation = ui_fixture_simulate ("[run]\nalgorithm=ring\n", 2 * ELECTOR_SEC);
  GtkWidget *headline = g_object_new (ELECTOR_TYPE_HEADLINE, "simulation", simulation, "valign", GTK_ALIGN_START, NULL);
  GtkWidget *window = ui_fixture_show (headline, 780, 200);
  int height;

  elector_headline_set_status (ELECTOR_HEADLINE (headline), ELECTOR_STATUS_REMEDIES);
  assert_status (headline, "");
  height = gtk_widget_get_height (headline);
  ui_fixture_do (simulation, "crash 4");
  assert_status (headline, "The cluster works, but only as long as it keeps this leader. "
                           "The ring is broken at node 4, so no election can finish.");
  g_assert_cmpstr (gtk_image_get_icon_name (ui_fixture_get_child (headline, "icon")), ==, "dialog-warning-symbolic");
  g_assert_cmpint (gtk_widget_get_height (headline), ==, height);
  elector_player_undo (ELECTOR_PLAYER (simulation));
  ui_fixture_do (simulation, "crash 5");
  for (guint i = 0; i < G_N_ELEMENTS (buttons); i++)
    {
      assert_status (headline, "The ring is broken at node 5, so no election can finish.");
      g_assert_cmpstr (get_button_label (headline, "remedy"), ==, "Recover Node 5");
      g_assert_cmpstr (get_button_label (headline, "option"), ==, "Replay with “Ring repair”");
      g_assert_cmpint (gtk_widget_get_height (headline), ==, height);
      g_signal_emit_by_name (get_part (headline, buttons[i]), "clicked");
      g_assert_true (elector_simulation_get_playing (simulation));
      elector_simulation_seek_time (simulation, 30 * ELECTOR_SEC);
      assert_status (headline, "");
      g_assert_null (get_button_label (headline, "remedy"));
      elector_player_undo (ELECTOR_PLAYER (simulation));
    }
  ui_fixture_close (GTK_WINDOW (window));
}

/* With half of the messages lost, either button ends the changes of leader. */
static void
test_unstable (void)
{
  static const char *const buttons[] = { "remedy", "option" };
  g_autoptr (ElectorSimulation) simulation = ui_fixture_simulate ("[run]\nalgorithm=raft\n", 3 * ELECTOR_SEC);
  GtkWidget *headline = g_object_new (ELECTOR_TYPE_HEADLINE, "simulation", simulation, "valign", GTK_ALIGN_START, NULL);
  GtkWidget *window = ui_fixture_show (headline, 900, 200);
  const ElectorState *state = elector_simulation_get_state (simulation);

  elector_headline_set_status (ELECTOR_HEADLINE (headline), ELECTOR_STATUS_REMEDIES);
  ui_fixture_do (simulation, "loss 50%");
  for (guint i = 0; i < G_N_ELEMENTS (buttons); i++)
    {
      guint64 n_changes;

      ui_fixture_wait_outlook (simulation, headline);
      g_assert_nonnull (strstr (gtk_label_get_label (get_part (headline, "words")), " changing. "));
      g_assert_true (gtk_widget_has_css_class (headline, "broken"));
      g_assert_cmpstr (get_button_label (headline, "option"), ==, "Replay with Timeouts 4 Times as Long");
      g_signal_emit_by_name (get_part (headline, buttons[i]), "clicked");
      elector_simulation_seek_time (simulation, 60 * ELECTOR_SEC);
      n_changes = state->leader_changes;
      elector_simulation_seek_time (simulation, 360 * ELECTOR_SEC);
      g_assert_cmpuint (state->leader_changes, ==, n_changes);
      ui_fixture_wait_outlook (simulation, headline);
      g_assert_true (gtk_widget_has_css_class (headline, "holds"));
      elector_player_undo (ELECTOR_PLAYER (simulation));
    }
  ui_fixture_close (GTK_WINDOW (window));
}

/* A long status with three buttons is whole at any width, and so is a text that is longer than any real one. */
static void
test_whole (void)
{
  static const int widths[] = { 330, 390, 500, 640, 780, 1200 };
  g_autoptr (ElectorSimulation) simulation
    = ui_fixture_simulate (SYSTEM "[faults]\n1=600ms writes 50ms\n2=600ms partition 1,2|3,4,5\n", 4 * ELECTOR_SEC);
  g_autoptr (GString) endless = g_string_new (NULL);

  for (guint i = 0; i < 100; i++)
    g_string_append (endless, "word ");
  for (guint i = 0; i < G_N_ELEMENTS (widths); i++)
    {
      GtkWidget *headline = g_object_new (ELECTOR_TYPE_HEADLINE, "simulation", simulation, "valign", GTK_ALIGN_START, NULL);
      GtkWidget *window = NULL;

      elector_headline_set_status (ELECTOR_HEADLINE (headline), ELECTOR_STATUS_REMEDIES);
      window = ui_fixture_show (headline, widths[i], 400);
      ui_fixture_wait_outlook (simulation, headline);
      ui_fixture_wait_frame (headline);
      g_assert_true (g_str_has_suffix (gtk_label_get_label (get_part (headline, "words")), " writes lost."));
      g_assert_cmpstr (get_button_label (headline, "remedy"), ==, "Heal");
      g_assert_cmpstr (get_button_label (headline, "option"), ==,
                       widths[i] < 390 ? "Replay…" : "Replay with “Majority quorum”");
      g_assert_cmpstr (get_button_label (headline, "incident"), ==, "Show");
      ui_fixture_assert_whole_status (ui_fixture_get_child (headline, "status"));
      gtk_label_set_label (get_part (headline, "words"), endless->str);
      ui_fixture_wait_frame (headline);
      g_assert_cmpstr (gtk_label_get_label (get_part (headline, "words")), ==, endless->str);
      ui_fixture_assert_whole_status (ui_fixture_get_child (headline, "status"));
      ui_fixture_close (GTK_WINDOW (window));
    }
}

/* A lesson is told only what has happened. */
static void
test_lesson (void)
{
  g_autoptr (ElectorSimulation) simulation
    = ui_fixture_simulate (SYSTEM "[faults]\n1=600ms partition 1,2|3,4,5\n", 610 * ELECTOR_MSEC);
  GtkWidget *headline = g_object_new (ELECTOR_TYPE_HEADLINE, "simulation", simulation, NULL);
  GtkWidget *window = ui_fixture_show (headline, 780, 200);

  elector_headline_set_status (ELECTOR_HEADLINE (headline), ELECTOR_STATUS_VIOLATIONS);
  ui_fixture_wait_outlook (simulation, headline);
  g_assert_cmpstr (gtk_label_get_label (get_part (headline, "words")), ==, "");
  g_assert_true (gtk_widget_has_css_class (headline, "waiting"));
  elector_simulation_seek_time (simulation, 3 * ELECTOR_SEC);
  assert_status (headline, "");
  g_assert_cmpstr (get_answer (headline), ==, "Two leaders: nodes 2 and 5");
  g_assert_true (gtk_widget_has_css_class (headline, "broken"));
  g_assert_null (get_button_label (headline, "remedy"));
  ui_fixture_close (GTK_WINDOW (window));
}

/* The status must not wait for an outlook that never comes. */
static void
test_leaderless (void)
{
  g_autoptr (ElectorSimulation) simulation = ui_fixture_simulate (
      "[run]\nalgorithm=mine\n[program]\nname=mine.py\n"
      "source=LEADERLESS = True\\nclass Node:\\n  def client_write(self, value): pass\\n", 60 * ELECTOR_SEC);
  GtkWidget *headline = g_object_new (ELECTOR_TYPE_HEADLINE, "simulation", simulation, NULL);
  GtkWidget *window = ui_fixture_show (headline, 780, 200);

  g_assert_cmpstr (get_answer (headline), ==, "This program has no leader");
  g_assert_false (gtk_widget_has_css_class (headline, "broken"));
  g_assert_false (elector_status_mode_looks_ahead (ELECTOR_STATUS_REMEDIES, simulation));
  ui_fixture_close (GTK_WINDOW (window));
}

static void
test_no_simulation (void)
{
  g_autoptr (ElectorSimulation) simulation = ui_fixture_simulate (SYSTEM, 0), found = NULL;
  GtkWidget *headline = g_object_new (ELECTOR_TYPE_HEADLINE, NULL);

  g_object_ref_sink (headline);
  elector_view_set_simulation (headline, simulation);
  elector_view_set_simulation (headline, NULL);
  g_object_get (headline, "simulation", &found, NULL);
  g_assert_null (found);
  elector_simulation_seek_time (simulation, ELECTOR_SEC);
  g_object_unref (headline);
}

int
main (int argc, char **argv)
{
  static const char *const algorithms[] = { "bully", "ring", "raft", "lease", "kraft",
                                            "kafka-partition", "no-leader" };

  ui_fixture_init (&argc, &argv);

  for (guint i = 0; i < G_N_ELEMENTS (algorithms); i++)
    {
      g_autofree char *path = g_strconcat ("/headline/guarantees/", algorithms[i], NULL);

      g_test_add_data_func (path, algorithms[i], test_true_guarantees);
    }
  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autofree char *path = g_strconcat ("/headline/moment/", cases[i].name, NULL);

      g_test_add_data_func (path, &cases[i], test_state);
    }
  g_test_add_data_func ("/headline/follow/narrow", GINT_TO_POINTER (400), test_follow);
  g_test_add_data_func ("/headline/follow/wide", GINT_TO_POINTER (900), test_follow);
  g_test_add_func ("/headline/incident", test_incident);
  g_test_add_func ("/headline/restored-write", test_restored_write);
  g_test_add_func ("/headline/dated-guarantees", test_dated_guarantees);
  g_test_add_func ("/headline/many", test_many);
  g_test_add_func ("/headline/remedies", test_remedies);
  g_test_add_func ("/headline/unstable", test_unstable);
  g_test_add_func ("/headline/whole", test_whole);
  g_test_add_func ("/headline/lesson", test_lesson);
  g_test_add_func ("/headline/leaderless", test_leaderless);
  g_test_add_func ("/headline/no-simulation", test_no_simulation);
  return g_test_run ();
}
