/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Which JSON a program may reply with, and the text that it gets back. Saved runs depend on that text. */

#include "script/canonical.h"
#include "script/reply-cache.h"
#include "script/script-error.h"
#include "script/wire.h"

static ElectorReply *
parse_state (ElectorReplyCache *cache, const char *state, GError **error)
{
  g_autofree char *line = g_strdup_printf ("{\"disk\":[],\"state\":%s,\"send\":[],\"leader\":null}", state);

  return elector_reply_cache_parse (cache, line, FALSE, error);
}

static void
test_spelling (void)
{
  static const char *const cases[][2] = {
    { "[9223372036854775807, -9223372036854775807, -0]", "[9223372036854775807,-9223372036854775807,0]" },
    { "[1.0, 1E2, -0.0, 0.1, 1e22, 1e-7, 1e-400]", "[1.0,100.0,-0.0,0.1,1e+22,1e-07,0.0]" },
    { "0.3333333333333333", "0.33333333333333331" },
    { "[1., 1.e2, \"1.\", \"\\\"2.\", 3.]", "[1.0,100.0,\"1.\",\"\\\"2.\",3.0]" },
    { "{\"b\":1, \"ä\":2, \"a\":3, \"\":4, \"b\":5}", "{\"\":4,\"a\":3,\"b\":5,\"ä\":2}" },
    { "\"\\n\\t\\u001B\\/\\\\\\ud83d\\ude00\\u007f\"", "\"\\u000a\\u0009\\u001b/\\\\😀\x7f\"" },
    { "[1],\"state\":[2]", "[2]" },

    /* The brackets in these strings suggest the wrong place for a cut. */
    { "[\"],\"]", "[\"],\"]" },
    { "\"[],\"", "\"[],\"" },
    { "[[\"]\"],{}]", "[[\"]\"],{}]" },
    { "\"}{\"", "\"}{\"" },
  };
  ElectorReplyCache cache = { 0 };

  for (gsize i = 0; i < 2 * G_N_ELEMENTS (cases); i++)
    {
      g_autoptr (GError) error = NULL;
      g_autoptr (ElectorReply) reply = parse_state (&cache, cases[i % G_N_ELEMENTS (cases)][0], &error);

      g_assert_no_error (error);
      g_assert_cmpstr (reply->state, ==, cases[i % G_N_ELEMENTS (cases)][1]);
    }
  elector_reply_cache_clear (&cache);
}

static void
append_random_value (GString *text, GRand *random, guint depth) /* NOLINT(misc-no-recursion) */
{
  static const char *const atoms[] = {
    "0",
    "7",
    "-7",
    "null",
    "true",
    "false",
    "1.5",
    "\"\"",
    "\"a\"",
    "\"],\"",
    "{}",
    "[]",
    "0.30000000000000004",
    /* These are not canonical, or not JSON. */
    "-0",
    "07",
    "1.50",
    "1.5e0",
    "1e2",
    "1.",
    "0.3333333333333333",
    "0.00001",
    "1.5e999",
    "9223372036854775808",
    " 1",
    "\"\\u0061\"",
    "\"ä\"",
    "nul",
    "nullx",
    "-",
    "",
  };
  static const char *const names[] = { "\"\"", "\"a\"", "\"a \"", "\"a#\"", "\"ab\"", "\"b\"" };
  gboolean is_object = g_rand_boolean (random);
  int n_atoms = g_rand_int_range (random, 0, 4) == 0 ? (int) G_N_ELEMENTS (atoms) : 13;

  if (depth == 0 || g_rand_boolean (random))
    {
      g_string_append (text, atoms[g_rand_int_range (random, 0, n_atoms)]);
      return;
    }
  g_string_append_c (text, is_object ? '{' : '[');
  for (int n = g_rand_int_range (random, 1, 4); n > 0; n--)
    {
      if (is_object)
        g_string_append_printf (text, "%s:", names[g_rand_int_range (random, 0, G_N_ELEMENTS (names))]);
      append_random_value (text, random, depth - 1);
      g_string_append (text, n > 1 ? "," : "");
    }
  g_string_append_c (text, is_object ? '}' : ']');
}

/* The cache skips a canonical state, and parses each message alone. The oracle is the parser on the whole line. */
static void
test_shortcuts (void)
{
  static const char *const texts[] = {
    "{\"state\":",
    ",\"disk\":",
    ",\"leader\":1,\"send\":[{\"to\":1,\"name\":\"A\",\"payload\":",
    "},{\"to\":2,\"name\":\"B\",\"payload\":",
  };
  g_autoptr (GRand) random = g_rand_new_with_seed (1);
  ElectorReplyCache cache = { 0 };
  guint n_skipped = 0;

  for (guint i = 0; i < 10000; i++)
    {
      g_autoptr (GString) line = g_string_new (NULL);
      g_autoptr (json_t) root = NULL;
      g_autoptr (ElectorReply) whole = NULL;
      g_autoptr (ElectorReply) cached = NULL;

      for (gsize k = 0; k < G_N_ELEMENTS (texts); k++)
        append_random_value (g_string_append (line, texts[k]), random, 2);
      g_string_append (line, i % 16 == 0 ? "}],\"state\":1}" : "}],\"timers\":[]}");
      root = elector_wire_parse_object (line->str, NULL);
      whole = root != NULL ? elector_reply_new (line->str, root, FALSE, NULL) : NULL;
      cached = elector_reply_cache_parse (&cache, line->str, FALSE, NULL);
      g_assert_cmpint (cached != NULL, ==, whole != NULL);
      if (whole == NULL)
        continue;
      g_assert_cmpstr (cached->state, ==, whole->state);
      g_assert_cmpstr (cached->disk, ==, whole->disk);
      g_assert_true (json_equal (json_object_get (cached->root, "send"), json_object_get (root, "send")));
      g_assert_cmpuint (elector_reply_hash_essence (cached), ==, elector_reply_hash_essence (whole));
      n_skipped += cached->state != NULL && json_is_null (json_object_get (cached->root, "state"));
    }
  g_assert_cmpuint (n_skipped, >, 1000);
  elector_reply_cache_clear (&cache);
}

static void
assert_refused (ElectorReplyCache *cache, const char *line)
{
  g_autoptr (GError) error = NULL;

  g_assert_null (elector_reply_cache_parse (cache, line, TRUE, &error));
  g_assert_error (error, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_REPLY);
  g_assert_nonnull (strstr (error->message, "not one JSON object"));
}

static void
test_refusals (void)
{
  static const char *const endings[] = {
    "9223372036854775808}",
    "1e400}",
    "NaN}",
    "01}",
    ".5}",
    "1.5.}",
    "\"\t\"}",
    "[],}",
    "[],,\"b\":1}",
    "[]},{\"b\":1}",
    "[]} x",
    "[],\"b\":1",
    "[1,]}",
    "\"\\\\u0000\",}",
    "\"\\ud83d\\uDE00\",}",
    "\"\\u00",
    "\"\\",
  };
  ElectorReplyCache cache = { 0 };

  for (gsize i = 0; i < G_N_ELEMENTS (endings); i++)
    {
      g_autofree char *line = g_strconcat ("{\"leader\":null,\"send\":[],\"a\":", endings[i], NULL);

      assert_refused (&cache, line);
    }
  elector_reply_cache_clear (&cache);
}

static void
test_bad_characters (void)
{
  static const char *const cases[][2] = {
    { "\"\\u0000\"}", "NUL character" },
    { "{\"\\\\\\u0000\":1}}", "NUL character" },
    { "\"\\ud800\"}", "lone surrogate \\ud800" },
    { "\"\\uDC00\\uDC00\"}", "lone surrogate \\uDC00" },
    { "\"\\ud83d\\ude00\\ud83d\\u0041\"}", "lone surrogate \\ud83d" },
    { "\"h\xf6her\"}", "not UTF-8: byte 32 is 0xF6. The program may be writing Latin-1" },
  };
  ElectorReplyCache cache = { 0 };

  for (gsize i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autofree char *line = g_strconcat ("{\"leader\":null,\"send\":[],\"a\":", cases[i][0], NULL);
      g_autoptr (GError) error = NULL;

      g_assert_null (elector_reply_cache_parse (&cache, line, TRUE, &error));
      g_assert_error (error, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_REPLY);
      g_assert_true (g_utf8_validate (error->message, -1, NULL));
      g_assert_nonnull (strstr (error->message, cases[i][1]));
    }
  elector_reply_cache_clear (&cache);
}

/* The reply itself is the first of 200 levels. */
static void
test_depth (void)
{
  static const gsize depths[] = { 199, 200, 100000 };
  ElectorReplyCache cache = { 0 };

  for (gsize i = 0; i < G_N_ELEMENTS (depths); i++)
    {
      g_autofree char *open = g_strnfill (depths[i], '[');
      g_autofree char *close = g_strnfill (depths[i], ']');
      g_autofree char *state = g_strconcat (open, close, NULL);
      g_autoptr (ElectorReply) reply = parse_state (&cache, state, NULL);

      g_assert_cmpstr (reply != NULL ? reply->state : NULL, ==, depths[i] < 200 ? state : NULL);
    }
  elector_reply_cache_clear (&cache);
}

/* The model checker merges states by the hash of their fingerprint. */
static void
test_hashes (void)
{
  g_autoptr (json_t) values =
      json_loads ("[null, true, false, 0, 0.0, 1, 1.0, \"\", \"1\", [], {}, [0], [[]], [null], [0,0],"
                  "[1,2], [2,1], [[1],2], [1,[2]], {\"a\":1,\"b\":2}, {\"a\":2,\"b\":1},"
                  "{\"a\":1,\"b\":1}, {\"a\":2,\"b\":2}, {\"a\":{\"b\":1}}, {\"b\":{\"a\":1}},"
                  "{\"a\":\"b\"}, {\"b\":\"a\"}, {\"a\":null}, {\"b\":2,\"a\":1}]",
                  0, NULL);

  g_assert_nonnull (values);
  for (gsize i = 0; i < json_array_size (values); i++)
    for (gsize k = 0; k < i; k++)
      {
        json_t *one = json_array_get (values, i);
        json_t *other = json_array_get (values, k);

        g_assert_cmpint (elector_canonical_hash (one) == elector_canonical_hash (other), ==, json_equal (one, other));
      }
}

static void
test_cache_is_bounded (void)
{
  ElectorReplyCache cache = { 0 };
  g_autoptr (ElectorReply) first = parse_state (&cache, "[\"first\"]", NULL);
  g_autoptr (ElectorReply) again = parse_state (&cache, "[\"first\"]", NULL);

  g_assert_true (first == again);
  for (guint i = 0; i < 100; i++)
    {
      g_autofree char *state = g_strdup_printf ("\"%160000u\"", i);

      elector_reply_unref (parse_state (&cache, state, NULL));
      g_assert_cmpuint (g_hash_table_size (cache.replies), <, 20);
    }
  elector_reply_cache_clear (&cache);
  g_assert_cmpstr (json_string_value (json_array_get (json_object_get (first->root, "state"), 0)), ==, "first");
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/replies/spelling", test_spelling);
  g_test_add_func ("/replies/shortcuts", test_shortcuts);
  g_test_add_func ("/replies/refusals", test_refusals);
  g_test_add_func ("/replies/bad-characters", test_bad_characters);
  g_test_add_func ("/replies/depth", test_depth);
  g_test_add_func ("/replies/hashes", test_hashes);
  g_test_add_func ("/replies/cache-is-bounded", test_cache_is_bounded);
  return g_test_run ();
}
