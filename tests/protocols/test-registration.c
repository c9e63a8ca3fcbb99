/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Adding protocols to the registry, and what it refuses. */

#include "core/protocol-validate.h"
#include "protocols/registry.h"
#include "relay.h"

#include <string.h>

static void
assert_refused (const ElectorProtocol *protocol, int code, const char *text)
{
  guint n_protocols = elector_registry_get_n_protocols ();
  g_autoptr (GError) error = NULL;

  g_assert_false (elector_registry_add (protocol, &error));
  g_assert_error (error, ELECTOR_PROTOCOL_ERROR, code);
  g_test_message ("%s", error->message);
  g_assert_nonnull (strstr (error->message, text));
  g_assert_false (elector_registry_add (protocol, NULL));
  g_assert_cmpuint (elector_registry_get_n_protocols (), ==, n_protocols);
}

/* Changes a valid protocol with the expressions after text, and expects an error that contains text. */
#define ASSERT_REFUSED(code, text, ...) \
  G_STMT_START \
  { \
    ElectorProtocol p = relay_make_protocol (); \
\
    __VA_ARGS__; \
    assert_refused (&p, ELECTOR_PROTOCOL_ERROR_##code, text); \
  } \
  G_STMT_END

static void
test_built_in (void)
{
  for (guint i = 0; i < elector_registry_get_n_protocols (); i++)
    {
      g_autoptr (GError) error = NULL;

      elector_protocol_validate (elector_registry_get_protocol (i), &error);
      g_assert_no_error (error);
    }
}

static void
test_missing (void)
{
  static const ElectorStep no_reason = { .label = "a" };
  static const ElectorRule no_summary = { .id = "a" };
  static const char *const no_texts[RELAY_LENGTH];

  ASSERT_REFUSED (MISSING, "“id” is missing", p.id = NULL);
  ASSERT_REFUSED (MISSING, "invalid algorithm “relay”: “name” is empty", p.name = "");
  ASSERT_REFUSED (MISSING, "“summary”", p.summary = NULL);
  ASSERT_REFUSED (MISSING, "“step”", p.step = NULL);
  ASSERT_REFUSED (MISSING, "“messages”", p.messages.ids = NULL);
  ASSERT_REFUSED (MISSING, "“timers”", p.timers.ids = no_texts);
  ASSERT_REFUSED (MISSING, "“timer_texts”", p.timer_texts = no_texts);
  ASSERT_REFUSED (MISSING, "“steps”", p.steps = NULL);
  ASSERT_REFUSED (MISSING, "“steps.reason”", p.steps = &no_reason, p.n_steps = 1);
  ASSERT_REFUSED (MISSING, "“parameters”", p.parameters = NULL);
  ASSERT_REFUSED (MISSING, "“rules”", p.rules = NULL);
  ASSERT_REFUSED (MISSING, "“rules.summary”", p.rules = &no_summary, p.n_rules = 1);
  ASSERT_REFUSED (MISSING, "“values.name”", p.values[2].id = "count");
  ASSERT_REFUSED (MISSING, "“promises.text”", p.promises[0].text = NULL);
}

static void
test_limits (void)
{
  ASSERT_REFUSED (LIMIT, "“timers.length” is 61, but must be between 1 and 60", p.timers.length = 61);
  ASSERT_REFUSED (LIMIT, "“messages.length”", p.messages.length = ELECTOR_MAX_MESSAGE_TYPES + 1);
  ASSERT_REFUSED (LIMIT, "“messages.length”", p.messages.length = 0);
  ASSERT_REFUSED (LIMIT, "“n_steps”", p.n_steps = ELECTOR_MAX_STEPS + 1);
  ASSERT_REFUSED (LIMIT, "“n_parameters”", p.n_parameters = ELECTOR_MAX_PARAMETERS + 1);
  ASSERT_REFUSED (LIMIT, "“n_rules”", p.n_rules = ELECTOR_MAX_RULES + 1);
  ASSERT_REFUSED (LIMIT, "“state_size”", p.state_size = ELECTOR_MAX_STATE_SIZE + 1);
  ASSERT_REFUSED (LIMIT, "“peer_size”", p.peer_size = ELECTOR_MAX_PEER_SIZE + 1);
  ASSERT_REFUSED (LIMIT, "“persistent_size”", p.persistent_size = 0);
  ASSERT_REFUSED (LIMIT, "“persistent_size”", p.persistent_size = p.state_size + 1);
}

static void
test_names (void)
{
  static const char *const twice[] = { "ping", "PING" };
  static const ElectorStep steps[] = { { "a", "runs" }, { "a", "runs" } };
  static const ElectorParameter delay = { "delay", "how long", { 1, 1 }, 0, FALSE };

  ASSERT_REFUSED (NAME, "“my relay” in “id”", p.id = "my relay");
  ASSERT_REFUSED (NAME, "reserved", p.id = "network");
  ASSERT_REFUSED (NAME, "reserved", p.parameters = &delay);
  ASSERT_REFUSED (DUPLICATE, "built-in", p.id = "raft");
  ASSERT_REFUSED (DUPLICATE, "“PING” appears twice in “messages”", p.messages.ids = twice, p.messages.length = 2);
  ASSERT_REFUSED (DUPLICATE, "“PING” appears twice in “timers”", p.timers.ids = twice, p.timers.length = 2);
  ASSERT_REFUSED (DUPLICATE, "“a” appears twice in “steps”", p.steps = steps, p.n_steps = 2);
}

static void
test_values (void)
{
  static const guint8 meanings[RELAY_LENGTH] = { [RELAY_LAST] = ELECTOR_N_MEANINGS };
  static const ElectorParameter reversed = { "pause", "how long", { 2, 1 }, 0, TRUE };
  static const ElectorBeatText beats[] = { { ELECTOR_BEAT_IF_RUN, RELAY_N_STEPS, 0, "It runs." }, { 0 } };

  ASSERT_REFUSED (VALUE, "UTF-8", p.name = "\xff");
  ASSERT_REFUSED (VALUE, "“meanings”", p.meanings = meanings);
  ASSERT_REFUSED (VALUE, "“write_message”", p.write_message = RELAY_LENGTH);
  ASSERT_REFUSED (VALUE, "“quiet_messages”", p.quiet_messages = G_GUINT64_CONSTANT (1) << RELAY_LENGTH);
  ASSERT_REFUSED (VALUE, "“quiet_timers”", p.quiet_timers = G_GUINT64_CONSTANT (1) << RELAY_LENGTH);
  ASSERT_REFUSED (VALUE, "“fields”", p.fields = 1U << ELECTOR_N_FIELDS);
  ASSERT_REFUSED (VALUE, "“promises.given_up”", p.promises[0].given_up = 1U << RELAY_N_RULES);
  ASSERT_REFUSED (VALUE, "parameter “pause”", p.parameters = &reversed);
  ASSERT_REFUSED (VALUE, "“beats.step”", p.beats = beats);
  ASSERT_REFUSED (VALUE, "vocabulary “klingon”", p.vocabulary = "klingon");
}

/* Any number of versions of an algorithm share one index. Only different ids fill the registry. */
static void
test_replace_and_fill (void)
{
  static ElectorProtocol versions[100];
  static ElectorProtocol others[ELECTOR_REGISTRY_MAX_PROTOCOLS];
  guint index = elector_registry_get_n_protocols ();

  for (guint i = 0; i < G_N_ELEMENTS (versions); i++)
    {
      versions[i] = relay_make_protocol ();
      g_assert_cmpuint (elector_registry_get_bit (&versions[i]), ==, i == 0 ? 0 : 1U << index);
      g_assert_true (elector_registry_add (&versions[i], NULL));
      g_assert_true (elector_registry_find_protocol ("relay") == &versions[i]);
      g_assert_cmpint (elector_registry_get_index (&versions[0]), ==, index);
    }
  g_assert_cmpuint (elector_registry_get_revision (&versions[0]), !=, elector_registry_get_revision (&versions[1]));
  g_assert_cmpuint (elector_registry_get_revision (elector_registry_get_protocol (0)), ==, 0);
  for (guint i = index + 1; i < ELECTOR_REGISTRY_MAX_PROTOCOLS; i++)
    {
      others[i] = relay_make_protocol ();
      others[i].id = others[i].steps[i].label;
      g_assert_true (elector_registry_add (&others[i], NULL));
      g_assert_cmpuint (elector_registry_get_bit (&others[i]), ==, 1U << i);
    }
  ASSERT_REFUSED (LIMIT, "at most 32 algorithms", p.id = "one-more");
  g_assert_true (elector_registry_add (&versions[0], NULL));
}

int
main (int argc, char *argv[])
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/registration/built-in", test_built_in);
  g_test_add_func ("/registration/missing", test_missing);
  g_test_add_func ("/registration/limits", test_limits);
  g_test_add_func ("/registration/names", test_names);
  g_test_add_func ("/registration/values", test_values);
  g_test_add_func ("/registration/replace-and-fill", test_replace_and_fill);
  return g_test_run ();
}
