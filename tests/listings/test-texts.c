/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The text of every variant of the shipped listings, and the listing of a user's program. */

#include "protocols/registry.h"
#include "twin.h"

#include "protocols/bully.h"
#include "run/elector-listing.h"
#include "script/python-lines.h"
#include "run/elector-run.h"
#include "run/source-notes.h"
#include "script/shipped/shipped.h"

#include <string.h>

/* In characters. Longer lines would wrap in the code panel of a 1280 × 800 window. */
#define LINE_LENGTH_MAX 52

#define EMPTY "An empty line."
#define UNKNOWN "To explain this line here"

/* --- The shipped listings --- */

static void
check_variant (const ElectorProtocol *protocol, guint32 rules)
{
  g_autoptr (ElectorListing) listing = elector_listing_new (protocol, ELECTOR_LISTING_PYTHON, rules);
  g_auto (GStrv) lines = g_strsplit (elector_listing_get_text (listing), "\n", -1);

  for (guint i = 0; lines[i] != NULL; i++)
    {
      g_autofree char *note = elector_listing_explain (listing, i);

      if (g_utf8_strlen (lines[i], -1) > LINE_LENGTH_MAX)
        g_error ("%s: too long: %s", twin_describe (protocol, rules), lines[i]);
      if ((*lines[i] == '\0') != (strcmp (note, EMPTY) == 0))
        g_error ("%s: no explanation: %s", twin_describe (protocol, rules), lines[i]);
    }
}

/* No line depends on more than two options, so these variants have every line. */
static void
test_variants (gconstpointer data)
{
  const ElectorProtocol *protocol = data;

  for (guint32 rules = 0; rules < 1U << protocol->n_rules; rules++)
    if (__builtin_popcount (rules) <= 3)
      check_variant (protocol, rules);
}

/* No line is explained only by its use of the API, or by a comment, which is not translated. */
static void
test_no_generic_line (void)
{
  g_assert_cmpuint (elector_registry_get_n_protocols (), >=, 8);
  for (guint i = 0; i < elector_registry_get_n_protocols (); i++)
    {
      const ElectorProtocol *protocol = elector_registry_get_protocol (i);
      g_autoptr (ElectorListing) listing = elector_listing_new (protocol, ELECTOR_LISTING_PYTHON, 0);
      g_autoptr (GArray) lines = elector_python_lines_split (elector_listing_get_text (listing));

      for (guint k = 0; k < lines->len; k++)
        {
          g_autofree char *note = elector_listing_explain (listing, k);
          const char *generic = elector_source_notes_describe (lines, k);

          if (g_str_equal (generic, EMPTY))
            g_assert_cmpstr (note, ==, EMPTY);
          else if (g_str_equal (note, generic) || g_str_equal (note, EMPTY)
                   || (protocol->source != NULL && strstr (protocol->source, note) != NULL))
            g_test_fail_printf ("%s, line %u: %s", protocol->id, k + 1, note);
        }
    }
}

/* The constants are the parameters of the C twin, so that a scenario's settings carry over. */
static void
check_parameters (const ElectorProtocol *protocol, const ElectorProtocol *script)
{
  for (guint i = 0; i < script->n_parameters; i++)
    {
      const ElectorParameter *own = &script->parameters[i];
      int twin = elector_protocol_find_parameter (protocol, own->id);

      if (g_str_equal (own->id, "stores")) /* A lock in C has no parameter for that. */
        continue;
      g_assert_cmpint (twin, >=, 0);
      g_assert_cmpint (own->standard.low, ==, protocol->parameters[twin].standard.low);
      g_assert_cmpint (own->standard.high, ==, protocol->parameters[twin].standard.high);
      g_assert_cmpint (own->is_range, ==, protocol->parameters[twin].is_range);
      g_assert_cmpint (own->is_number, ==, protocol->parameters[twin].is_number);
    }
  g_assert_cmpuint (script->n_parameters, >, 0);
}

/* The file runs as it is, because its marks are comments. */
static void
test_file (gconstpointer data)
{
  const ElectorProtocol *protocol = data;
  g_autofree char *path = g_build_filename (g_getenv ("ELECTOR_DATADIR"), "listings", protocol->listing, NULL);
  g_autoptr (GError) error = NULL;
  g_autoptr (ElectorScript) script = elector_script_new_from_file (path, &error);

  g_assert_no_error (error);
  check_parameters (protocol, elector_script_get_protocol (script));
}

/* An unedited copy explains each line as the listing does, unless the line has a comment of its own. */
static void
test_copy (gconstpointer data)
{
  g_autoptr (ElectorScript) script = twin_new (data, 0);
  g_autoptr (ElectorListing) shipped = elector_listing_new (data, ELECTOR_LISTING_PYTHON, 0);
  g_autoptr (ElectorListing) copy =
      elector_listing_new (elector_script_get_protocol (script), ELECTOR_LISTING_PYTHON, 0);
  g_auto (GStrv) lines = g_strsplit (elector_listing_get_text (copy), "\n", -1);

  g_assert_cmpstr (elector_listing_get_text (copy), ==, elector_listing_get_text (shipped));
  for (guint i = 0; lines[i] != NULL; i++)
    {
      g_autofree char *expected = elector_listing_explain (shipped, i);
      g_autofree char *actual = elector_listing_explain (copy, i);

      if (g_str_has_suffix (lines[i], "."))
        g_assert_cmpstr (actual, ==, strstr (lines[i], "# ") + 2);
      else
        g_assert_cmpstr (actual, ==, expected);
    }
}

/* --- A user's program --- */

static ElectorScript *
load (const char *source)
{
  g_autoptr (GError) error = NULL;
  ElectorScript *script = elector_script_new_python ("mine.py", source, NULL, &error);

  g_assert_no_error (error);
  return script;
}

static void
assert_explains (ElectorListing *listing, guint line, const char *part)
{
  g_autofree char *text = elector_listing_explain (listing, line);

  if (strstr (text, part) == NULL)
    g_error ("line %u: “%s” lacks “%s”", line, text, part);
}

static void
test_source (void)
{
  static const char source[] = "class Node:  #: class -wait-forever\n" /* 0 */
                               "    #+wait-forever mine\n"
                               "\n"
                               "\n"
                               "    def start(self):\n"
                               "        self.leader = self.id  # 100% {a} <b>mine</b>.\n" /* 5 */
                               "        self.after(1,\n"
                               "                   self.start)\n"
                               "        text = '''\n"
                               "self.send(1, 'X')  # Not a comment.\n"
                               "'''\n" /* 10 */
                               "        self.disk.text = '#' + text\n"
                               "        self.leader == 1\n"
                               "WAIT = 0.5, 0.7\n";
  g_autoptr (ElectorScript) script = load (source);
  g_autoptr (ElectorListing) listing = elector_listing_new (elector_script_get_protocol (script), ELECTOR_LISTING_C, 0);

  g_assert_cmpstr (elector_listing_get_text (listing), ==, source);
  g_assert_cmpstr (elector_listing_get_name (listing), ==, "mine.py");
  g_assert_cmpuint (elector_listing_get_n_lines (listing), ==, 15);
  assert_explains (listing, 0, "instance of this class");
  assert_explains (listing, 1, "A comment.");
  assert_explains (listing, 2, EMPTY);
  assert_explains (listing, 4, "at boot");
  assert_explains (listing, 5, "100% {a} <b>mine</b>.");
  assert_explains (listing, 6, "starts a timer");
  assert_explains (listing, 7, "starts a timer");
  assert_explains (listing, 9, UNKNOWN);
  assert_explains (listing, 11, "survives a crash");
  assert_explains (listing, 12, UNKNOWN);
  assert_explains (listing, 13, "parameter");
  assert_explains (listing, G_MAXUINT, EMPTY);
  for (guint i = 0; i < 16; i++)
    {
      gboolean runs = i == 5 || i == 6 || i == 8 || i == 11 || i == 12;

      g_assert_cmpint (elector_listing_get_step (listing, i), ==, runs ? (int) i + 1 : -1);
    }
}

static guint
find_line (ElectorListing *listing, const char *part)
{
  g_auto (GStrv) lines = g_strsplit (elector_listing_get_text (listing), "\n", -1);
  guint line = 0;

  while (strstr (lines[line], part) == NULL)
    g_assert_nonnull (lines[++line]);
  return line;
}

/* A note no longer applies once its line, or the condition of its line, has been changed. */
static void
test_edited (void)
{
  guint32 rules = 1U << BULLY_RULE_NEEDS_MAJORITY;
  g_autoptr (ElectorListing) shipped = elector_listing_new (&elector_bully, ELECTOR_LISTING_PYTHON, rules);
  g_autoptr (GString) source = g_string_new (elector_listing_get_text (shipped));
  g_autoptr (ElectorScript) script = NULL;
  g_autoptr (ElectorListing) listing = NULL;

  g_assert_cmpuint (g_string_replace (source, "if peer < self.id:", "if peer != self.id:", 1), ==, 1);
  g_assert_cmpuint (g_string_replace (source, "after(VICTORY_TIMEOUT,", "after(2 * VICTORY_TIMEOUT,", 1), ==, 1);
  script = load (g_string_prepend (source, "\n\n")->str);
  listing = elector_listing_new (elector_script_get_protocol (script), ELECTOR_LISTING_PYTHON, 0);
  assert_explains (listing, find_line (listing, "if peer != self.id"), "only if this condition holds");
  assert_explains (listing, find_line (listing, "if peer != self.id") + 1, "sends a message to one node");
  assert_explains (listing, find_line (listing, "2 * VICTORY_TIMEOUT"), "starts a timer");
  assert_explains (listing, find_line (listing, "after(ANSWER_TIMEOUT, self.no_ok"), "waits one round trip");
  assert_explains (listing, find_line (listing, "len(self.reached) > half"), "Exactly half is not enough");
}

static void
test_edited_program (void)
{
  g_autoptr (GString) source = g_string_new (elector_registry_find_protocol ("zookeeper")->source);
  g_autoptr (ElectorScript) script = NULL;
  g_autoptr (ElectorListing) listing = NULL;

  g_assert_cmpuint (g_string_replace (source, "vote > self.vote", "vote < self.vote", 0), ==, 1);
  g_assert_cmpuint (g_string_replace (source, "It has won.", "This is mine.", 0), ==, 1);
  script = load (g_string_prepend (source, "\n\n")->str);
  listing = elector_listing_new (elector_script_get_protocol (script), ELECTOR_LISTING_PYTHON, 0);
  assert_explains (listing, find_line (listing, "vote < self.vote"), "only if this condition holds");
  assert_explains (listing, find_line (listing, "vote < self.vote") + 1, "A comment.");
  assert_explains (listing, find_line (listing, "This is mine."), "This is mine.");
  assert_explains (listing, find_line (listing, "def client_write") + 1, "Each write raises the zxid");
  assert_explains (listing, find_line (listing, "It says who") + 1, "who was elected");
  assert_explains (listing, find_line (listing, "of an old round") + 1, "does not count");
}

/* The template elects the lowest node, and its steps light their lines. */
static void
test_set_constant (void)
{
  static const char *const cases[][2] = {
    { "", "T = \"new\"\n\n" },
    { "# Title\nclass Node: pass", "# Title\nT = \"new\"\n\nclass Node: pass" },
    { "\"\"\"Doc\nT = 'x'\n\"\"\"\nfrom a import (b,\nc)\n\n# Über\nBEAT = 1\n",
      "\"\"\"Doc\nT = 'x'\n\"\"\"\nfrom a import (b,\nc)\n\nT = \"new\"\n\n# Über\nBEAT = 1\n" },
    { "TT = 1\nT: str = 'old'  # \"why\"\n", "TT = 1\nT: str = 'new'  # \"why\"\n" },
    { "T = \"a\"\nT = \"b\"", "T = \"a\"\nT = \"new\"" },
    { "import a", "import a\nT = \"new\"\n\n" },
    { "T = 2\n", NULL },
    { "T = [\"a\"]\n", NULL },
  };

  for (gsize i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      guint line = 0;
      g_autofree char *text = elector_python_set_constant (cases[i][0], "T", "new", &line);

      g_assert_cmpstr (text, ==, cases[i][1]);
    }
}

static void
test_template (void)
{
  g_autoptr (ElectorScript) script = load (elector_listing_get_template ());
  const ElectorProtocol *protocol = elector_script_get_protocol (script);
  g_autoptr (ElectorListing) listing = elector_listing_new (protocol, ELECTOR_LISTING_PYTHON, 0);
  g_autoptr (ElectorScenario) scenario = elector_scenario_new_standard (protocol, 3, 1);
  g_autoptr (ElectorRun) run = elector_run_new (scenario);
  g_auto (GStrv) lines = g_strsplit (elector_listing_get_template (), "\n", -1);
  ElectorTrace *trace = elector_run_get_trace (run);
  int leads = (int) find_line (listing, "self.leader = self.id");
  g_autofree char *sentence = NULL;

  for (guint i = 0; lines[i] != NULL; i++)
    g_assert_cmpint (g_utf8_strlen (lines[i], -1), <=, LINE_LENGTH_MAX);
  elector_run_advance (run, 5 * ELECTOR_SEC);
  for (guint i = 0; i < 3; i++)
    g_assert_cmpuint (elector_trace_get_end (trace)->nodes[i].status.leader, ==, 1);
  for (guint i = 0; i < elector_trace_get_length (trace) && sentence == NULL; i++)
    {
      const ElectorRecord *record = elector_trace_get_record (trace, i);

      if (record->kind == ELECTOR_RECORD_STEP && elector_listing_find_record (listing, record) == leads)
        sentence = elector_listing_narrate (listing, elector_trace_get_config (trace), record, 200);
    }
  g_assert_cmpstr (sentence, ==, "Nobody else leads.");
}

/* Whether a sentence has at least four long words besides "node", of which the reason has two thirds. */
static gboolean
restates (const char *sentence, const char *reason)
{
  g_auto (GStrv) words = g_str_tokenize_and_fold (sentence, NULL, NULL);
  guint n_words = 0, n_shared = 0;

  for (guint i = 0; words[i] != NULL; i++)
    if (strlen (words[i]) > 3 && !g_str_equal (words[i], "node"))
      {
        n_words++;
        n_shared += g_str_match_string (words[i], reason, FALSE) ? 1 : 0;
      }
  return n_words >= 4 && 3 * n_shared >= 2 * n_words;
}

static void
check_narration (ElectorListing *listing, const ElectorConfig *config, guint code)
{
  const ElectorRecord step = { .kind = ELECTOR_RECORD_STEP, .node = 5, .code = code, .a = 1, .b = 2, .c = 3 };
  g_autofree char *text = elector_listing_narrate (listing, config, &step, 999);
  g_auto (GStrv) sentences = g_strsplit (text, ". ", -1);

  for (guint i = 1; sentences[i] != NULL; i++)
    if (restates (sentences[i], sentences[0]))
      g_test_fail_printf ("%s", text);
}

/* No step of a built-in algorithm is followed by a sentence that says the same again. */
static void
test_no_repetition (gconstpointer id)
{
  const ElectorProtocol *protocol = elector_registry_find_protocol (id);
  g_autoptr (ElectorScenario) scenario = elector_scenario_new_standard (protocol, 5, 1);

  for (guint i = 0; i <= protocol->n_rules; i++)
    {
      g_autoptr (ElectorListing) listing = elector_listing_new (protocol, ELECTOR_LISTING_PYTHON, (1u << i) >> 1);

      for (guint step = 0; step < protocol->n_steps; step++)
        check_narration (listing, elector_scenario_get_config (scenario), step);
    }
}

static void
test_command (void)
{
  static const char program[] = "import sys\n"
                                "sys.stdin.readline()\n"
                                "print('{\"type\": \"hello\", \"version\": 1, \"name\": \"Mine\"}', flush=True)\n"
                                "for line in sys.stdin:\n"
                                "    print('{\"state\": 0, \"disk\": null, \"leader\": null}', flush=True)\n";
  g_autofree char *quoted = g_shell_quote (program);
  g_autofree char *command = g_strconcat ("python3 -c ", quoted, NULL);
  g_autoptr (GError) error = NULL;
  g_autoptr (ElectorScript) script = elector_script_new_command (command, NULL, &error);
  g_autoptr (ElectorListing) listing = NULL;
  const ElectorRecord step = { .kind = ELECTOR_RECORD_STEP, .node = 2 };
  g_autofree char *sentence = NULL;

  g_assert_no_error (error);
  listing = elector_listing_new (elector_script_get_protocol (script), ELECTOR_LISTING_PYTHON, 0);
  sentence = elector_listing_narrate (listing, &(ElectorConfig) { .protocol = elector_script_get_protocol (script) },
                                      &step, 200);
  g_assert_cmpstr (elector_listing_get_name (listing), ==, "Mine");
  g_assert_cmpuint (elector_listing_get_n_lines (listing), ==, 1);
  g_assert_cmpint (elector_listing_find_record (listing, &step), ==, -1);
  g_assert_cmpstr (sentence, ==, "Node 2 starts an election.");
  assert_explains (listing, 0, "separate program");
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  twin_add_tests ("/listing-texts/variants", test_variants);
  twin_add_tests ("/listing-texts/file", test_file);
  twin_add_tests ("/listing-texts/copy", test_copy);
  elector_shipped_register ();
  g_test_add_func ("/listing-texts/no-generic-line", test_no_generic_line);
  g_test_add_func ("/listing-texts/edited-program", test_edited_program);
  g_test_add_func ("/listing-texts/source", test_source);
  g_test_add_func ("/listing-texts/edited", test_edited);
  g_test_add_func ("/listing-texts/template", test_template);
  g_test_add_func ("/listing-texts/set-constant", test_set_constant);
  g_test_add_func ("/listing-texts/command", test_command);
  g_test_add_data_func ("/listing-texts/no-repetition/bully", "bully", test_no_repetition);
  g_test_add_data_func ("/listing-texts/no-repetition/ring", "ring", test_no_repetition);
  g_test_add_data_func ("/listing-texts/no-repetition/raft", "raft", test_no_repetition);
  g_test_add_data_func ("/listing-texts/no-repetition/kraft", "kraft", test_no_repetition);
  g_test_add_data_func ("/listing-texts/no-repetition/lease", "lease", test_no_repetition);
  g_test_add_data_func ("/listing-texts/no-repetition/kafka-partition", "kafka-partition", test_no_repetition);
  return g_test_run ();
}
