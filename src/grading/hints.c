/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "grading/hints.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#define KEY "hint"
#define RULE_PREFIX "-rule-"

static const char *const symptom_ids[ELECTOR_HINT_OTHER] = {
  [ELECTOR_HINT_NO_LEADER] = "no-leader",
  [ELECTOR_HINT_DEAD_LEADER] = "dead-leader",
  [ELECTOR_HINT_TWO_LEADERS] = "two-leaders",
  [ELECTOR_HINT_WRONG_LEADER] = "wrong-leader",
  [ELECTOR_HINT_UNINFORMED] = "uninformed",
  [ELECTOR_HINT_LEADER_CHANGE] = "leader-change",
  [ELECTOR_HINT_TERM_DECREASE] = "term-decrease",
  [ELECTOR_HINT_NO_APPEND] = "no-append",
  [ELECTOR_HINT_MISSING_ENTRY] = "missing-entry",
  [ELECTOR_HINT_NO_COMMIT] = "no-commit",
  [ELECTOR_HINT_FOLLOWER_COMMIT] = "follower-commit",
  [ELECTOR_HINT_NO_TIMER] = "no-timer",
};

/* A failing run is shrunk, so the faults that are left in it matter. */
typedef struct
{
  const char *suffix;
  ElectorFaultKind kind;
  guint count;
} Condition;

static const Condition conditions[] = {
  { "-with-crash", ELECTOR_FAULT_CRASH, 1 },
  { "-with-two-crashes", ELECTOR_FAULT_CRASH, 2 },
  { "-with-recovery", ELECTOR_FAULT_RECOVER, 1 },
  { "-with-partition", ELECTOR_FAULT_PARTITION, 1 },
  { "-with-duplicate", ELECTOR_FAULT_MESSAGE_DUPLICATE, 1 },
};

typedef struct
{
  char *text;
  ElectorHintSymptom symptom; /* ELECTOR_HINT_OTHER: any */
  const Condition *condition; /* or NULL */
  ElectorRaftRule rule;       /* A hint for a rule has neither of the above. */
} Hint;

static void
clear_hint (gpointer data)
{
  g_free (((Hint *) data)->text);
}

static void
add_hint (GArray *hints, Hint hint, const char *text)
{
  if (text == NULL || *text == '\0')
    return;
  hint.text = g_strdup (text);
  g_array_append_val (hints, hint);
}

static const char *
get_symptom_id (guint symptom)
{
  return symptom < ELECTOR_N_PROPERTIES ? elector_property_to_id ((ElectorProperty) symptom) : symptom_ids[symptom];
}

gboolean
elector_hints_is_key (const char *key)
{
  return g_str_equal (key, KEY) || g_str_has_prefix (key, KEY "-");
}

/* Parses "hint[-SYMPTOM][-with-FAULT]" or "hint-rule-RULE". */
static gboolean
parse_key (const char *key, Hint *hint)
{
  g_autofree char *rest = g_strdup (key + strlen (KEY));

  *hint = (Hint) { .symptom = ELECTOR_HINT_OTHER };
  for (ElectorRaftRule rule = ELECTOR_RAFT_NO_RULE + 1; rule < ELECTOR_RAFT_N_RULES; rule++)
    if (g_str_has_prefix (rest, RULE_PREFIX)
        && g_str_equal (rest + strlen (RULE_PREFIX), elector_raft_rule_to_id (rule)))
      {
        hint->rule = rule;
        return TRUE;
      }
  for (guint i = 0; i < G_N_ELEMENTS (conditions) && hint->condition == NULL; i++)
    if (g_str_has_suffix (rest, conditions[i].suffix))
      {
        hint->condition = &conditions[i];
        rest[strlen (rest) - strlen (conditions[i].suffix)] = '\0';
      }
  for (guint i = 0; i < ELECTOR_HINT_OTHER && *rest != '\0'; i++)
    if (g_str_equal (rest + 1, get_symptom_id (i)))
      hint->symptom = (ElectorHintSymptom) i;
  return *rest == '\0' || hint->symptom != ELECTOR_HINT_OTHER;
}

static gboolean
is_unconditional (const Hint *hint)
{
  return hint->symptom == ELECTOR_HINT_OTHER && hint->condition == NULL;
}

GArray *
elector_hints_read (const ElectorKeyReader *reader, const GArray *inherited, GError **error)
{
  g_autoptr (GArray) hints = g_array_new (FALSE, FALSE, sizeof (Hint));
  g_auto (GStrv) keys = elector_key_reader_list (reader);

  g_array_set_clear_func (hints, clear_hint);
  for (guint i = 0; keys[i] != NULL; i++)
    {
      Hint hint;

      if (!elector_hints_is_key (keys[i]))
        continue;
      if (!parse_key (keys[i], &hint))
        {
          elector_key_reader_complain (reader, keys[i], error,
                                       _ ("unknown key “%s”; elector-assignment(5) lists the conditions of hints"),
                                       keys[i]);
          return NULL;
        }
      add_hint (hints, hint, elector_key_reader_get (reader, keys[i]));
    }
  for (guint i = 0; inherited != NULL && i < inherited->len; i++)
    add_hint (hints, g_array_index (inherited, Hint, i), g_array_index (inherited, Hint, i).text);
  return g_steal_pointer (&hints);
}

static gboolean
meets (ElectorScenario *run, const Condition *condition)
{
  guint n_faults = 0;
  const ElectorFault *faults = elector_scenario_get_faults (run, &n_faults);
  guint count = 0;

  for (guint i = 0; i < n_faults; i++)
    count += faults[i].kind == condition->kind;
  return count >= condition->count;
}

static gboolean
covers (const Hint *hint, ElectorHintSymptom symptom)
{
  return hint->symptom == ELECTOR_HINT_OTHER || hint->symptom == symptom
         || (hint->symptom == ELECTOR_HINT_NO_LEADER && symptom == ELECTOR_HINT_NO_TIMER);
}

const char *
elector_hints_choose (const GArray *hints, ElectorHintSymptom symptom, ElectorScenario *run)
{
  const char *fallback = NULL;

  for (guint i = 0; i < hints->len; i++)
    {
      const Hint *hint = &g_array_index (hints, Hint, i);

      if (hint->rule != ELECTOR_RAFT_NO_RULE)
        continue;
      if (is_unconditional (hint))
        fallback = fallback != NULL ? fallback : hint->text;
      else if (covers (hint, symptom) && (hint->condition == NULL || meets (run, hint->condition)))
        return hint->text;
    }
  return fallback;
}

const char *
elector_hints_choose_for_rule (const GArray *hints, ElectorRaftRule rule)
{
  for (guint i = 0; i < hints->len && rule != ELECTOR_RAFT_NO_RULE; i++)
    if (g_array_index (hints, Hint, i).rule == rule)
      return g_array_index (hints, Hint, i).text;
  return NULL;
}
