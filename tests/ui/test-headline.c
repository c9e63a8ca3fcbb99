/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "ui/simulate/elector-headline.h"

#include "ui-fixture.h"

#include <string.h>

/* With fixed delays a state is what it is. */
#define SYSTEM "[run]\nnodes=5\nseed=1\n[network]\ndelay=10ms\n"

/* A state, and what is said of it. */
typedef struct
{
  const char *name;
  const char *scenario;
  ElectorTime time;
  const char *answer;
  const char *sentence; /* NULL: any */
  const char *lamp;
  gboolean vacant;
  gboolean split;
} Case;

static const Case cases[] = {
  { .name = "one-leader",
    .scenario = SYSTEM,
    .time = 600 * ELECTOR_MSEC,
    .answer = "Node 5 is in charge",
    .sentence = "All nodes follow node 5.",
    .lamp = "All is well" },
  { .name = "cut-off",
    .scenario = SYSTEM "[faults]\n1=600ms partition 1|2,3,4,5\n",
    .time = 610 * ELECTOR_MSEC,
    .answer = "Node 5 is in charge",
    .lamp = "Node 1 is cut off" },
  { .name = "partitioned",
    .scenario = SYSTEM "[faults]\n1=600ms partition 1,2|3,4,5\n",
    .time = 610 * ELECTOR_MSEC,
    .answer = "Node 5 is in charge",
    .lamp = "Network partitioned" },
  { .name = "healed",
    .scenario = SYSTEM "[faults]\n1=600ms partition 1,2|3,4,5\n2=605ms heal\n",
    .time = 610 * ELECTOR_MSEC,
    .answer = "Node 5 is in charge",
    .lamp = "All is well" },
  { .name = "followers-down",
    .scenario = SYSTEM "[faults]\n1=600ms crash 1\n2=600ms crash 2\n3=600ms pause 3\n",
    .time = 610 * ELECTOR_MSEC,
    .answer = "Node 5 is in charge",
    .lamp = "2 nodes are down" },
  { .name = "cut-link",
    .scenario = SYSTEM "[faults]\n1=600ms cut 1-2\n",
    .time = 610 * ELECTOR_MSEC,
    .answer = "Node 5 is in charge",
    .lamp = "1 link is cut" },
  { .name = "lossy",
    .scenario = SYSTEM "[faults]\n1=600ms loss 20%\n",
    .time = 610 * ELECTOR_MSEC,
    .answer = "Node 5 is in charge",
    .lamp = "Lossy network" },
  { .name = "nobody-noticed",
    .scenario = SYSTEM "[faults]\n1=600ms crash 5\n",
    .time = 600 * ELECTOR_MSEC,
    .answer = "Nobody is in charge",
    .sentence = "Node 5, the leader, crashes.",
    .lamp = "No leader for 0.0 s",
    .vacant = TRUE },
  { .name = "election",
    .scenario = SYSTEM "[faults]\n1=600ms crash 5\n2=610ms campaign 4\n",
    .time = 620 * ELECTOR_MSEC,
    .answer = "Nobody is in charge",
    .sentence = "Node 4 sends ELECTION to higher nodes.",
    .lamp = "No leader for 0.0 s",
    .vacant = TRUE },
  { .name = "two-leaders",
    .scenario = SYSTEM "[faults]\n1=600ms partition 1,2|3,4,5\n",
    .time = 3 * ELECTOR_SEC,
    .answer = "Two leaders: nodes 2 and 5",
    .sentence = "Nodes 2 and 5 both lead: two leaders at once.",
    .lamp = "Two leaders at once",
    .split = TRUE },
  { .name = "three-leaders",
    .scenario = SYSTEM "[faults]\n1=600ms partition 1|2,3|4,5\n",
    .time = 3 * ELECTOR_SEC,
    .answer = "3 leaders at once",
    .lamp = "3 leaders at once",
    .split = TRUE },
  { .name = "many-leaders",
    .scenario = SYSTEM "[faults]\n1=600ms partition 1|2|3|4|5\n",
    .time = 3 * ELECTOR_SEC,
    .answer = "5 leaders at once",
    .lamp = "5 leaders at once",
    .split = TRUE },
  { .name = "paused-leader",
    .scenario = SYSTEM "[faults]\n1=600ms pause 5\n",
    .time = 610 * ELECTOR_MSEC,
    .answer = "Nobody is in charge",
    .lamp = "No leader for 0.0 s",
    .vacant = TRUE },
  { .name = "all-crashed",
    .scenario = SYSTEM "[faults]\n1=600ms crash 1\n2=600ms crash 2\n3=600ms crash 3\n4=600ms crash 4\n"
                "5=600ms crash 5\n",
    .time = 700 * ELECTOR_MSEC,
    .answer = "Nobody is in charge",
    .sentence = "Node 5, the leader, crashes.",
    .lamp = "No leader",
    .vacant = TRUE },
  { .name = "own-words",
    .scenario = "[run]\nnodes=4\nseed=1\nalgorithm=lease\n",
    .time = 1,
    .answer = "Nobody is in charge",
    .lamp = "No holder for 0.0 s",
    .vacant = TRUE },
};

static const char *
get_answer (GtkWidget *headline)
{
  return gtk_label_get_label (ui_fixture_get_child (headline, "answer"));
}

static GtkWidget *
get_lamp (GtkWidget *headline)
{
  return ui_fixture_get_child (headline, "lamp");
}

/* The words that are spoken are those on the screen; so are the sentences behind them. */
static void
assert_lamp (GtkWidget *headline, const char *words)
{
  GtkWidget *button = ui_fixture_get_child (headline, "lamp_button");
  const char *sentences = gtk_label_get_label (ui_fixture_get_child (headline, "sentences"));

  g_assert_true (gtk_widget_get_visible (get_lamp (headline)));
  g_assert_cmpstr (gtk_label_get_label (ui_fixture_get_child (headline, "words")), ==, words);
  gtk_test_accessible_assert_property (GTK_ACCESSIBLE (button), GTK_ACCESSIBLE_PROPERTY_LABEL, words);
  gtk_test_accessible_assert_property (GTK_ACCESSIBLE (button), GTK_ACCESSIBLE_PROPERTY_DESCRIPTION, sentences);
  g_assert_cmpstr (sentences, !=, "");
  g_assert_nonnull (gtk_image_get_icon_name (ui_fixture_get_child (headline, "icon")));
}

static void
assert_state (GtkWidget *headline, const Case *wanted)
{
  g_assert_cmpstr (get_answer (headline), ==, wanted->answer);
  if (wanted->sentence != NULL)
    g_assert_cmpstr (gtk_label_get_label (ui_fixture_get_child (headline, "sentence")), ==, wanted->sentence);
  g_assert_cmpint (gtk_widget_has_css_class (headline, "vacant"), ==, wanted->vacant);
  g_assert_cmpint (gtk_widget_has_css_class (headline, "split"), ==, wanted->split);
  assert_lamp (headline, wanted->lamp);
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

/* The same from whatever moment one comes. */
static void
test_follow (void)
{
  g_autoptr (ElectorSimulation) simulation = ui_fixture_simulate (SYSTEM, 0);
  GtkWidget *headline = g_object_new (ELECTOR_TYPE_HEADLINE, "simulation", simulation, NULL);
  GtkWidget *window = ui_fixture_show (headline, 1200, 100);

  for (guint i = 0; i < 3 * G_N_ELEMENTS (cases); i++)
    {
      const Case *wanted = &cases[i * 5 % G_N_ELEMENTS (cases)];
      g_autoptr (ElectorSimulation) other = ui_fixture_simulate (wanted->scenario, 0);

      elector_simulation_set_scenario (simulation, elector_simulation_get_scenario (other));
      elector_simulation_seek_time (simulation, wanted->time);
      ui_fixture_wait_frame (headline);
      assert_state (headline, wanted);
    }
  ui_fixture_close (GTK_WINDOW (window));
}

/* Several things that are wrong share the lamp, which lists them. */
static void
test_many (void)
{
  g_autoptr (ElectorSimulation) simulation
    = ui_fixture_simulate (SYSTEM "[faults]\n1=600ms writes 50ms\n2=600ms partition 1,2|3,4,5\n", 4 * ELECTOR_SEC);
  GtkWidget *headline = g_object_new (ELECTOR_TYPE_HEADLINE, "simulation", simulation, NULL);
  GtkWidget *window = ui_fixture_show (headline, 1200, 100);
  const char *sentences = gtk_label_get_label (ui_fixture_get_child (headline, "sentences"));
  const char *details = gtk_label_get_label (ui_fixture_get_child (headline, "details"));

  assert_lamp (headline, "2 problems");
  g_assert_true (g_str_has_prefix (sentences, "The network was partitioned, and then node 2 became leader while "));
  g_assert_null (strstr (sentences, "guarantee"));
  g_assert_true (gtk_widget_get_visible (ui_fixture_get_child (headline, "disclosure")));
  g_assert_false (gtk_expander_get_expanded (ui_fixture_get_child (headline, "disclosure")));
  g_assert_nonnull (strstr (details, "Two leaders at once: nodes 2 and 5, since "));
  g_assert_nonnull (strstr (details, " lost: "));

  ui_fixture_close (GTK_WINDOW (window));
}

/* The lamp has one color at a time; a narrow column has none. */
static void
test_colors (void)
{
  static const char *const classes[] = { "lamp-holds", "lamp-waiting", "lamp-broken", "lamp-promise" };
  g_autoptr (ElectorSimulation) simulation = ui_fixture_simulate (SYSTEM "[faults]\n1=600ms partition 1,2|3,4,5\n", 0);
  GtkWidget *headline = g_object_new (ELECTOR_TYPE_HEADLINE, "simulation", simulation, NULL);

  g_object_ref_sink (headline);
  for (ElectorTime time = 0; time < 4 * ELECTOR_SEC; time += 50 * ELECTOR_MSEC)
    {
      guint n = 0;

      elector_simulation_seek_time (simulation, time);
      elector_view_update (headline);
      for (guint i = 0; i < G_N_ELEMENTS (classes); i++)
        n += gtk_widget_has_css_class (get_lamp (headline), classes[i]);
      g_assert_cmpuint (n, ==, 1);
    }
  assert_lamp (headline, "Two leaders at once");
  g_object_set (headline, "stacked", TRUE, NULL);
  g_assert_false (gtk_widget_get_visible (get_lamp (headline)));
  g_object_unref (headline);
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
  ui_fixture_init (&argc, &argv);

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autofree char *path = g_strconcat ("/headline/moment/", cases[i].name, NULL);

      g_test_add_data_func (path, &cases[i], test_state);
    }
  g_test_add_func ("/headline/follow", test_follow);
  g_test_add_func ("/headline/many", test_many);
  g_test_add_func ("/headline/colors", test_colors);
  g_test_add_func ("/headline/no-simulation", test_no_simulation);
  return g_test_run ();
}
