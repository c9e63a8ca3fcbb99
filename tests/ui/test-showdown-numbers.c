/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The numbers of the Showdown, on the page and in its exported pictures, against a count of the trace's records that
 * uses neither the folded state nor the table of quantities. */

#include "ui/pages/showdown/elector-showdown-page.h"

#include "experiments/claims.h"
#include "export/paper-run.h"
#include "run/elector-listing.h"
#include "run/equal-timers.h"
#include "trace/history.h"
#include "ui-fixture.h"
#include "ui/widgets/elector-view.h"

#include <string.h>

#define MAX_NODES 10

typedef struct
{
  gboolean is_down;
  gboolean is_leader;
  gboolean is_healthy; /* All nodes have followed it since it began to lead. */
  guint follows;
  guint term;
} Node;

/* A period with exactly two leaders. */
typedef struct
{
  ElectorTime begin;
  ElectorTime end;
  guint nodes[2];
  guint terms[2];
  guint accepted[2];
} Overlap;

typedef struct
{
  const ElectorConfig *config;
  ElectorTime since; /* when the claim's score begins */
  ElectorTime time;
  Node nodes[MAX_NODES + 1];
  guint leaders[MAX_NODES];
  guint n_leaders;

  guint sent[ELECTOR_MAX_MESSAGE_TYPES];
  guint messages, heartbeats, elections, elected;
  guint asked, accepted, rejected, lost;
  guint violations[ELECTOR_N_PROPERTIES];
  gboolean is_violated[ELECTOR_N_PROPERTIES];
  ElectorTime leaderless;
  Overlap current, longest;

  /* Counted for the score. */
  gboolean has_agreed;
  guint election_messages, new_leaders, deposed;
} Count;

/* --- Counting --- */

static void
find_leaders (Count *self)
{
  guint before = self->n_leaders;

  self->n_leaders = 0;
  for (guint i = 1; i <= self->config->n_nodes; i++)
    if (self->nodes[i].is_leader && !self->nodes[i].is_down)
      self->leaders[self->n_leaders++] = i;
  if (before != 2 && self->n_leaders == 2)
    self->current = (Overlap) { .begin = self->time,
                                .nodes = { self->leaders[0], self->leaders[1] },
                                .terms = { self->nodes[self->leaders[0]].term, self->nodes[self->leaders[1]].term } };
  if (before == 2 && self->n_leaders != 2 && self->time - self->current.begin > self->longest.end - self->longest.begin)
    {
      self->longest = self->current;
      self->longest.end = self->time;
    }
}

static gboolean
all_agree (const Count *self)
{
  for (guint i = 1; i <= self->config->n_nodes && self->n_leaders == 1; i++)
    if (!self->nodes[i].is_down && self->nodes[i].follows != self->leaders[0])
      return FALSE;
  return self->n_leaders == 1;
}

static void
pass_time (Count *self, ElectorTime time)
{
  if (time > self->time && self->time >= self->since && all_agree (self))
    self->has_agreed = TRUE;
  if (time > self->time && all_agree (self))
    self->nodes[self->leaders[0]].is_healthy = TRUE;
  if (self->n_leaders == 0)
    self->leaderless += time - self->time;
  self->time = time;
}

static void
count_message (Count *self, guint type)
{
  gboolean is_heartbeat = (self->config->protocol->quiet_messages >> type & 1) != 0;

  self->sent[type]++;
  self->messages++;
  self->heartbeats += is_heartbeat;
  self->election_messages += self->time >= self->since && !(is_heartbeat && self->has_agreed);
}

static void
count_record (Count *self, const ElectorRecord *record)
{
  Node *node = &self->nodes[record->node];
  gboolean scores = record->time >= self->since;

  switch ((int) record->kind)
    {
    case ELECTOR_RECORD_SEND:
      count_message (self, record->detail);
      break;
    case ELECTOR_RECORD_STEP:
      self->elections += self->config->protocol->steps[record->code].starts_election != 0;
      break;
    case ELECTOR_RECORD_ROLE:
      self->deposed += scores && node->is_healthy;
      node->is_healthy = FALSE;
      node->is_leader = record->detail == ELECTOR_ROLE_LEADER;
      self->elected += node->is_leader;
      self->new_leaders += scores && node->is_leader;
      break;
    case ELECTOR_RECORD_LEADER:
      node->follows = record->peer;
      break;
    case ELECTOR_RECORD_TERM:
      node->term = record->c;
      break;
    case ELECTOR_RECORD_CRASH:
    case ELECTOR_RECORD_RECOVER:
      *node = (Node) { .is_down = record->kind == ELECTOR_RECORD_CRASH, .term = node->term };
      break;
    case ELECTOR_RECORD_PAUSE:
    case ELECTOR_RECORD_RESUME:
      node->is_down = record->kind == ELECTOR_RECORD_PAUSE;
      break;
    case ELECTOR_RECORD_WRITE:
      self->asked++;
      break;
    case ELECTOR_RECORD_ACCEPT:
      self->accepted++;
      self->lost += record->b != 0;
      self->current.accepted[record->node == self->current.nodes[1]] += self->n_leaders == 2;
      break;
    case ELECTOR_RECORD_REFUSE:
      self->rejected++;
      break;
    case ELECTOR_RECORD_VERDICT:
      self->violations[record->detail] += record->code >= ELECTOR_VERDICT_BROKEN && !self->is_violated[record->detail];
      self->is_violated[record->detail] = record->code >= ELECTOR_VERDICT_BROKEN;
      break;
    default:
      break;
    }
}

static Count
count_trace (ElectorTrace *trace, ElectorTime since, ElectorTime until)
{
  Count self = { .config = elector_trace_get_config (trace), .since = since };

  g_assert_cmpuint (self.config->n_nodes, <=, MAX_NODES);
  for (guint i = 0; i < elector_trace_get_length (trace) && elector_trace_get_record (trace, i)->time <= until; i++)
    {
      pass_time (&self, elector_trace_get_record (trace, i)->time);
      count_record (&self, elector_trace_get_record (trace, i));
      find_leaders (&self);
    }
  pass_time (&self, until);
  return self;
}

static guint
get_score (const Count *self, const char *quantity)
{
  if (g_str_equal (quantity, "winner"))
    return self->n_leaders == 1 ? self->leaders[0] : 0;
  if (g_str_equal (quantity, "messages"))
    return self->election_messages;
  if (g_str_equal (quantity, "leaders-elected"))
    return self->new_leaders;
  if (g_str_equal (quantity, "deposed"))
    return self->deposed;
  if (g_str_equal (quantity, "writes-lost"))
    return self->lost;
  g_assert_cmpstr (quantity, ==, "leaders");
  return self->n_leaders;
}

/* --- The numbers that a text must have, in order and separated by spaces --- */

static void
append_messages (GString *numbers, const Count *count)
{
  for (guint i = 0; i < count->config->protocol->messages.length; i++)
    if (count->sent[i] > 0 && (count->config->protocol->quiet_messages >> i & 1) == 0)
      g_string_append_printf (numbers, "%u ", count->sent[i]);
  if (count->heartbeats > 0)
    g_string_append_printf (numbers, "%u ", count->heartbeats);
}

static char *
list_counters (const Count *count, gboolean has_details, gboolean names_violations)
{
  GString *numbers = g_string_new (NULL);
  guint n_violations = 0;

  g_string_append_printf (numbers, "%u ", count->messages);
  if (has_details)
    append_messages (numbers, count);
  for (guint i = 0; i < ELECTOR_N_PROPERTIES; i++)
    n_violations += count->violations[i];
  g_string_append_printf (numbers, "%u %u %.2f %u ", count->elections, count->elected,
                          (double) count->leaderless / ELECTOR_SEC, n_violations);
  for (guint i = 0; i < ELECTOR_N_PROPERTIES && names_violations; i++)
    if (count->violations[i] > 0)
      g_string_append_printf (numbers, "%u ", count->violations[i]);
  if (count->asked > 0 && has_details)
    g_string_append_printf (numbers, "%u %u %u %u ", count->accepted, count->asked, count->rejected, count->lost);
  else if (count->asked > 0)
    g_string_append_printf (numbers, "%u %u ", count->accepted, count->lost);
  return g_string_free (numbers, FALSE);
}

/* The whole sentence about two leaders, or "". */
static char *
format_note (const Count *count)
{
  gboolean is_current = count->n_leaders == 2;
  const Overlap *overlap = is_current ? &count->current : &count->longest;
  guint old = overlap->terms[1] < overlap->terms[0];
  int begin = (int) (overlap->begin / ELECTOR_MSEC), end = (int) (overlap->end / ELECTOR_MSEC);
  g_autofree char *period =
      g_strdup_printf ("%d.%03d s to %d.%03d s", begin / 1000, begin % 1000, end / 1000, end % 1000);

  if (overlap->nodes[0] != 0 && g_str_equal (count->config->protocol->id, "raft"))
    {
      g_assert_cmpuint (overlap->accepted[old], ==, 0);
      if (is_current)
        return g_strdup_printf ("Node %u is an old leader, and cannot commit new writes.", overlap->nodes[old]);
      return g_strdup_printf ("Node %u was an old leader (%s), and could not commit new writes.", overlap->nodes[old],
                              period);
    }
  if (overlap->accepted[0] == 0 || overlap->accepted[1] == 0)
    return g_strdup ("");
  if (is_current)
    return g_strdup_printf ("Two leaders, and both accept writes: nodes %u and %u.", overlap->nodes[0],
                            overlap->nodes[1]);
  return g_strdup_printf ("Two leaders (%s), and both accepted writes: nodes %u and %u.", period, overlap->nodes[0],
                          overlap->nodes[1]);
}

static char *
read_numbers (const char *text)
{
  g_autoptr (GRegex) regex = g_regex_new ("\\d+(\\.\\d+)?|\\bnone\\b", 0, 0, NULL);
  g_autoptr (GMatchInfo) match = NULL;
  GString *numbers = g_string_new (NULL);

  for (g_regex_match (regex, text, 0, &match); g_match_info_matches (match); g_match_info_next (match, NULL))
    {
      g_autofree char *number = g_match_info_fetch (match, 0);

      g_string_append_printf (numbers, "%s ", *number == 'n' ? "0" : number);
    }
  return g_string_free (numbers, FALSE);
}

/* --- The page --- */

/* The lines that begin with neither a comment nor their end. */
static guint
count_lines (const ElectorProtocol *protocol)
{
  g_autoptr (ElectorListing) listing = elector_listing_new (protocol, ELECTOR_LISTING_PYTHON, 0);
  g_auto (GStrv) parts = g_regex_split_simple ("^ *[^ #\\n]", elector_listing_get_text (listing), G_REGEX_MULTILINE, 0);

  return g_strv_length (parts) - 1;
}

/* Takes expected. */
static void
assert_numbers (gpointer parent, const char *id, char *expected)
{
  g_autofree char *numbers = read_numbers (gtk_label_get_text (ui_fixture_get_child (parent, id)));

  g_assert_cmpstr (numbers, ==, expected);
  g_free (expected);
}

static ElectorTally count_seeds (const ElectorShowdownClaim *original, const ElectorProtocol *protocol, guint *wins);

static guint
count_wins_of_highest (const ElectorShowdownClaim *claim, const Count *count)
{
  guint wins[MAX_NODES + 1] = { 0 };

  count_seeds (claim, count->config->protocol, wins);
  return wins[claim->n_nodes];
}

static void
check_contestant (GtkWidget *contestant, GtkWidget *details, const ElectorShowdownClaim *claim, const Count *count)
{
  g_autofree char *expected_note = format_note (count);

  elector_view_update (details);
  assert_numbers (details, "counters", list_counters (count, TRUE, TRUE));
  assert_numbers (details, "stored",
                  count->asked == 0 ? g_strdup ("")
                  : count->lost > 0 ? g_strdup_printf ("%u %u %u ", count->accepted, count->asked, count->lost)
                                    : g_strdup_printf ("%u %u ", count->accepted, count->asked));
  g_assert_cmpstr (gtk_label_get_text (ui_fixture_get_child (details, "note")), ==, expected_note);
  if (g_str_equal (claim->id, "complex")) /* term, vote and log */
    assert_numbers (contestant, "count", g_strdup (g_str_equal (count->config->protocol->id, "raft") ? "3 " : "0 "));
  else if (g_str_equal (claim->id, "simple"))
    assert_numbers (contestant, "count", g_strdup_printf ("%u ", count_lines (count->config->protocol)));
  else if (g_str_equal (claim->id, "predictable") && count->time == claim->until)
    assert_numbers (contestant, "count", g_strdup_printf ("%u 100 ", count_wins_of_highest (claim, count)));
  else if (claim->quantity == NULL || count->time <= claim->since || g_str_equal (claim->id, "predictable"))
    assert_numbers (contestant, "count", g_strdup (""));
  else
    assert_numbers (contestant, "count", g_strdup_printf ("%u ", get_score (count, claim->quantity)));
}

/* --- The exported pictures --- */

/* Takes pdf. Returns its words in the order in which they were painted. */
static char *
read_pdf (GBytes *pdf)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (GSubprocess) process = g_subprocess_new (G_SUBPROCESS_FLAGS_STDIN_PIPE | G_SUBPROCESS_FLAGS_STDOUT_PIPE,
                                                      &error, "pdftotext", "-raw", "-", "-", NULL);
  g_autoptr (GBytes) text = NULL;

  g_assert_no_error (error);
  g_subprocess_communicate (process, pdf, NULL, &text, NULL, &error);
  g_assert_no_error (error);
  g_bytes_unref (pdf);
  return g_strdelimit (g_strndup (g_bytes_get_data (text, NULL), g_bytes_get_size (text)), "\n", ' ');
}

/* Kerning makes pdftotext see spaces inside words. */
static gboolean
contains_letters (const char *text, const char *part)
{
  g_autoptr (GString) haystack = g_string_new (text);
  g_autoptr (GString) needle = g_string_new (part);

  g_string_replace (haystack, " ", "", 0);
  g_string_replace (needle, " ", "", 0);
  return strstr (haystack->str, needle->str) != NULL;
}

/* Takes pdf. Each side's numbers begin at its "Messages sent". */
static void
check_picture (GBytes *pdf, const Count *counts, gboolean has_details)
{
  g_autofree char *text = read_pdf (pdf);
  g_auto (GStrv) sides = g_strsplit (text, "Messages sent", -1);

  g_assert_cmpuint (g_strv_length (sides), ==, ELECTOR_SHOWDOWN_MAX + 1);
  for (guint i = 0; i < ELECTOR_SHOWDOWN_MAX; i++)
    {
      /* The list of violations is left out where it does not fit. */
      g_autofree char *expected = list_counters (&counts[i], has_details, strstr (sides[i + 1], "× “") != NULL);
      g_autofree char *numbers = read_numbers (sides[i + 1]);
      g_autofree char *first = g_strndup (numbers, strlen (expected));
      g_autofree char *note = format_note (&counts[i]);
      const char *around = sides[has_details ? i : i + 1]; /* A stage has its note before its numbers. */

      g_assert_cmpstr (first, ==, expected);
      if (*note != '\0')
        g_assert_true (contains_letters (around, note));
      else
        g_assert_false (contains_letters (around, "commit new") || contains_letters (around, "both accept"));
    }
}

static void
check_pictures (ElectorShowdown *showdown, const Count *counts)
{
  ElectorShowdownShot *shot = elector_showdown_shot_new (showdown);

  check_picture (elector_paper_print_stages (ELECTOR_EXPORT_PDF, shot, shot->time, NULL), counts, TRUE);
  check_picture (elector_paper_print_timelines (ELECTOR_EXPORT_PDF, shot, 0, shot->time, NULL, NULL, NULL), counts,
                 FALSE);
  elector_showdown_shot_free (shot);
}

/* --- Tests --- */

static void
check_time (GtkWidget *page, const ElectorShowdownClaim *claim, ElectorTime time, Count *counts)
{
  ElectorShowdown *showdown = elector_showdown_page_get_showdown (ELECTOR_SHOWDOWN_PAGE (page));
  GtkWidget *contestant = gtk_widget_get_first_child (ui_fixture_get_child (page, "contestants"));
  GtkWidget *row = gtk_widget_get_first_child (ui_fixture_get_child (ui_fixture_get_child (page, "details"), "runs"));

  elector_player_seek_time (ELECTOR_PLAYER (showdown), time);
  for (guint i = 0; i < ELECTOR_SHOWDOWN_MAX; i++)
    {
      counts[i] = count_trace (elector_simulation_get_trace (elector_showdown_get_contestant (showdown, i)),
                               claim->since, time);
      g_test_message ("%s, %s at %d ms", claim->id, counts[i].config->protocol->id, (int) (time / ELECTOR_MSEC));
      check_contestant (contestant, row, claim, &counts[i]);
      contestant = gtk_widget_get_next_sibling (contestant);
      row = gtk_widget_get_next_sibling (row);
    }
}

/* The page is not shown, so that it does not start to measure the claims. */
static void
test_claim (gconstpointer data)
{
  const ElectorShowdownClaim *claim = data;
  g_autoptr (GtkWidget) page = g_object_ref_sink (g_object_new (ELECTOR_TYPE_SHOWDOWN_PAGE, NULL));
  ElectorShowdown *showdown = elector_showdown_page_get_showdown (ELECTOR_SHOWDOWN_PAGE (page));
  g_autofree char *pdftotext = g_find_program_in_path ("pdftotext");
  Count counts[ELECTOR_SHOWDOWN_MAX];

  elector_showdown_set_n_contestants (showdown, ELECTOR_SHOWDOWN_MAX);
  g_assert_true (gtk_widget_activate_action (page, "showdown.show-claim", "s", claim->id));
  for (ElectorTime time = ELECTOR_SEC / 2; time < claim->until && claim->quantity != NULL; time += ELECTOR_SEC / 2)
    check_time (page, claim, time, counts);
  check_time (page, claim, claim->until, counts);
  if (g_str_equal (claim->id, "predictable"))
    assert_numbers (page, "about", g_strdup_printf ("5 100 100 %u ", count_wins_of_highest (claim, &counts[1])));
  else if (claim->quantity != NULL)
    assert_numbers (
        page, "about",
        g_strdup_printf ("%u %u ", get_score (&counts[0], claim->quantity), get_score (&counts[1], claim->quantity)));
  if (pdftotext != NULL)
    check_pictures (showdown, counts);
  else
    g_test_skip ("The pictures need pdftotext");
}

/* Plays a claim with every seed. wins may be NULL; otherwise it counts how often each score occurs. */
static ElectorTally
count_seeds (const ElectorShowdownClaim *original, const ElectorProtocol *protocol, guint *wins)
{
  ElectorShowdownClaim claim = *original;
  ElectorTally tally = { .min = G_MAXINT };

  for (claim.seed = 1; claim.seed <= ELECTOR_MEASURE_N_RUNS; claim.seed++)
    {
      g_autoptr (ElectorScenario) script = elector_showdown_claim_write_script (&claim);
      g_autoptr (ElectorScenario) scenario = elector_scenario_new_with_equal_timers (script, protocol);
      g_autoptr (ElectorRun) run = elector_run_new (scenario);
      Count before, count;
      gint64 score;

      elector_run_advance (run, claim.until);
      before = count_trace (elector_run_get_trace (run), claim.since, claim.since - 1);
      count = count_trace (elector_run_get_trace (run), claim.since, claim.until);
      score = get_score (&count, claim.quantity);
      tally.min = MIN (tally.min, score);
      tally.max = MAX (tally.max, score);
      tally.split +=
          count.violations[ELECTOR_PROPERTY_SINGLE_LEADER] > before.violations[ELECTOR_PROPERTY_SINGLE_LEADER];
      tally.clashes += count.violations[ELECTOR_PROPERTY_TERM_LEADER] > before.violations[ELECTOR_PROPERTY_TERM_LEADER];
      if (wins != NULL)
        wins[score]++;
    }
  return tally;
}

static void
check_tally (const ElectorShowdownClaim *claim, const ElectorProtocol *protocol, const ElectorTally *shown)
{
  ElectorTally counted = count_seeds (claim, protocol, NULL);

  g_test_message ("%s, %s", claim->quantity, protocol->id);
  g_assert_cmpint (shown->min, ==, counted.min);
  g_assert_cmpint (shown->max, ==, counted.max);
  g_assert_cmpuint (shown->split, ==, counted.split);
  g_assert_cmpuint (shown->clashes, ==, counted.clashes);
}

/* The details of a claim repeat its script with many seeds. */
static void
test_details (void)
{
  g_autoptr (ElectorMeasurements) measurements = elector_measurements_new (ELECTOR_SHOWDOWN_MAX, NULL);

  for (guint i = 0; i < measurements->n_items; i++)
    {
      const ElectorMeasurement *item = &measurements->items[i];
      guint wins[G_N_ELEMENTS (item->wins)] = { 0 };

      count_seeds (elector_showdown_claims_find ("predictable"), item->protocol, wins);
      g_assert_cmpmem (item->wins, sizeof item->wins, wins, sizeof wins);
      check_tally (elector_showdown_claims_find ("ping-pong"), item->protocol, &item->flapping);
      check_tally (elector_showdown_claims_find ("partitions"), item->protocol, &item->cut);
      check_tally (elector_showdown_claims_find ("few"), item->protocol, &item->few);
      check_tally (elector_showdown_claims_find ("robust"), item->protocol, &item->rough);
      check_tally (elector_showdown_claims_get_loss (), item->protocol, &item->lossy);
    }
}

static char *
format_raft_note (const char *rules)
{
  g_autofree char *text = g_strdup_printf ("[run]\nalgorithm=raft\nnodes=5\nseed=1\n[rules]\n%s\n[faults]\n"
                                           "1=900ms writes 150ms\n2=1.2s partition 1,5|2,3,4\n",
                                           rules);
  g_autoptr (ElectorSimulation) simulation = ui_fixture_simulate (text, 5 * ELECTOR_SEC);

  return elector_history_format_two_leaders (elector_trace_get_history (elector_simulation_get_trace (simulation)),
                                             elector_simulation_get_state (simulation));
}

/* Branches can compete too, and Raft with a bug has no such guarantee. */
static void
test_old_leader (void)
{
  g_autofree char *correct = format_raft_note ("");
  g_autofree char *faulty = format_raft_note ("writes-alone=true");

  g_assert_cmpstr (correct, ==, "Node 5 is an old leader, and cannot commit new writes.");
  g_assert_cmpstr (faulty, ==, "Two leaders, and both accept writes: nodes 3 and 5.");
}

int
main (int argc, char **argv)
{
  guint n;
  const ElectorShowdownClaim *claims;

  ui_fixture_init (&argc, &argv);
  claims = elector_showdown_claims_get (&n);
  for (guint i = 0; i < n; i++)
    {
      g_autofree char *path = g_strconcat ("/showdown-numbers/claim/", claims[i].id, NULL);

      g_test_add_data_func (path, &claims[i], test_claim);
    }
  g_test_add_func ("/showdown-numbers/details", test_details);
  g_test_add_func ("/showdown-numbers/old-leader", test_old_leader);
  return g_test_run ();
}
