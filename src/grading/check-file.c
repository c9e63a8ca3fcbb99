/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "grading/check-file.h"

#include "base/error.h"
#include "base/formula.h"
#include "base/spelling.h"
#include "base/units.h"
#include "core/node-ids.h"
#include "grading/hints.h"
#include "protocols/registry.h"

#include <glib/gi18n-lib.h>
#include <math.h>
#include <string.h>

#define BIT ELECTOR_REQUIRE_BIT

#define SEEDS_MAX 10000
#define EFFORT_MAX 100000
#define WALKS_MAX 1000000
#define TIME_MAX (600 * ELECTOR_SEC)

#define POINTS_MAX 10000

/* A budget is rounded down, but "n/49 * 49" must still be n. */
#define ROUNDING_ERROR 1e-6

#define SCORE_KEYS "points", "hidden", "condition"
#define SHARED_KEYS \
  "nodes", "ids", "delay", "loss", "duplicate", "ordered-links", "seeds", "effort", "partitions", "within", "watch", \
      "packet-loss"

/* The words of "require" besides the ids of the safety properties. The message budgets have keys of their own. */
static const struct
{
  const char *id;
  guint32 requirements;
  guint32 invariants;
  ElectorWinnerKind winner_kind;
} requirement_words[] = {
  { "highest-leader", BIT (WINNER), 0, ELECTOR_WINNER_HIGHEST },
  { "lowest-leader", BIT (WINNER), 0, ELECTOR_WINNER_LOWEST },
  { "winner-leader", BIT (WINNER), 0, ELECTOR_WINNER_CUSTOM },
  { "agreed-leader", BIT (AGREED_LEADER) },
  { "agreement", BIT (AGREED_LEADER) },
  { "availability", BIT (AVAILABILITY) },
  { "stability", BIT (STABILITY) },
  { "progress", BIT (PROGRESS) },
  { "only-highest-takes-lead", BIT (ONLY_WINNER), 0, ELECTOR_WINNER_HIGHEST },
  { "only-lowest-takes-lead", BIT (ONLY_WINNER), 0, ELECTOR_WINNER_LOWEST },
  { "only-winner-takes-lead", BIT (ONLY_WINNER), 0, ELECTOR_WINNER_CUSTOM },
  { "terms-never-decrease", BIT (TERM_ORDER) },
  { "no-stale-leader", BIT (CURRENT_LEADER) },
  { "no-minority-election", BIT (MAJORITY) },
  { "ring-neighbors", BIT (NEIGHBORS) },
  { "ring-successor", BIT (SUCCESSOR) },
  { "one-leader-per-term", 0, ELECTOR_PROPERTY_BIT (TERM_LEADER) },
};

void
elector_check_clear (ElectorCheck *self)
{
  g_clear_pointer (&self->name, g_free);
  g_clear_pointer (&self->hints, g_array_unref);
  g_clear_pointer (&self->ids, g_array_unref);
  g_clear_pointer (&self->faults, g_array_unref);
}

static void
append_word (GString *list, const char *separator, const char *word)
{
  g_string_append_printf (list, "%s%s", list->len > 0 ? separator : "", word);
}

static GString *
format_requirements (const ElectorCheck *self)
{
  GString *text = g_string_new (NULL);
  guint32 rest = self->requirements;

  for (guint i = 0; i < G_N_ELEMENTS (requirement_words); i++)
    if ((rest & requirement_words[i].requirements) != 0
        && (requirement_words[i].winner_kind == ELECTOR_WINNER_NONE
            || requirement_words[i].winner_kind == self->winner_kind))
      {
        rest &= ~requirement_words[i].requirements;
        append_word (text, ", ", requirement_words[i].id);
      }
  for (guint i = 0; i < ELECTOR_N_PROPERTIES; i++)
    if (((self->invariants | self->query.properties) >> i & 1) != 0)
      append_word (text, ", ", elector_property_to_id ((ElectorProperty) i));
  if ((rest & BIT (BUDGET)) != 0)
    append_word (text, ", ", "max-messages");
  if ((rest & BIT (TOTAL_BUDGET)) != 0)
    append_word (text, ", ", "max-all-messages");
  return text;
}

char *
elector_check_format (const ElectorCheck *self)
{
  GString *text = format_requirements (self);
  g_autoptr (GString) faults = g_string_new (NULL);

  for (guint i = 0; self->ids != NULL && i < self->ids->len; i++)
    g_string_append_printf (text, "%s%u", i == 0 ? " (ids=" : ",", g_array_index (self->ids, guint32, i));
  if (self->ids == NULL)
    g_string_append_printf (text, " (nodes=%u", self->min_nodes);
  if (self->ids == NULL && self->max_nodes > self->min_nodes)
    g_string_append_printf (text, "..%u", self->max_nodes);
  for (guint i = 0; i < ELECTOR_N_SCHEDULES && self->query.properties == 0; i++)
    if ((self->schedules >> i & 1) != 0)
      append_word (faults, ",", elector_schedule_ids[i] != NULL ? elector_schedule_ids[i] : _ ("listed"));
  if (faults->len > 0)
    g_string_append_printf (text, "; faults=%s%s", faults->str, self->has_partitions ? "; partitions=true" : "");
  if (self->query.properties != 0 || self->n_walks > 0)
    append_word (text, "; ", self->query.properties != 0 ? _ ("model checker") : _ ("random walks"));
  return g_string_free (g_string_append_c (text, ')'), FALSE);
}

static gboolean
has_key (const ElectorKeyReader *reader, const char *key)
{
  return elector_key_reader_get (reader, key) != NULL;
}

static gboolean
is_number (const char *key)
{
  return key[strspn (key, "0123456789")] == '\0';
}

/* Besides the known keys, a group may have hints, and perhaps numbered faults. */
static gboolean
check_keys (const ElectorKeyReader *reader, const char *const *known, gboolean has_faults, GError **error)
{
  g_auto (GStrv) keys = elector_key_reader_list (reader);

  for (guint i = 0; keys[i] != NULL; i++)
    {
      if (g_strv_contains (known, keys[i]) || elector_hints_is_key (keys[i]) || (has_faults && is_number (keys[i])))
        continue;
      if (g_str_equal (keys[i], "knowledge") || g_str_equal (keys[i], "winner"))
        return elector_key_reader_complain (reader, keys[i], error,
                                            _ ("“%s” applies to all checks, and belongs in [assignment]"), keys[i]);
      elector_key_reader_complain (reader, keys[i], error, _ ("unknown key “%s” in [%s]"), keys[i], reader->group);
      elector_spelling_suggest (error, keys[i], known);
      return FALSE;
    }
  return TRUE;
}

/* Reads a list of names as a bit mask. names ends with NULL. A missing key leaves the mask unchanged. */
static gboolean
read_names (const ElectorKeyReader *reader, const char *key, const char *const *names, guint32 *mask, GError **error)
{
  g_auto (GStrv) words = elector_key_reader_split (reader, key, ",");
  g_autofree char *choices = g_strjoinv (", ", (char **) names);

  if (has_key (reader, key) && words[0] == NULL)
    return elector_key_reader_complain (reader, key, error, _ ("“%s” needs one of %s"), key, choices);
  for (guint i = 0; words[i] != NULL; i++)
    {
      guint found = 0;

      while (names[found] != NULL && !elector_spelling_is_same_name (names[found], words[i]))
        found++;
      if (names[found] == NULL)
        {
          elector_key_reader_complain (reader, key, error, _ ("unknown value “%s”"), words[i]);
          if (error != NULL)
            {
              g_autofree char *head = (*error)->message;

              /* A complaint has a limited length, which the list exceeds. */
              (*error)->message = g_strdup_printf (_ ("%s; expected one of %s"), head, choices);
            }
          return FALSE;
        }
      *mask |= 1u << found;
    }
  return TRUE;
}

static gboolean
read_count (const ElectorKeyReader *reader, const char *key, guint minimum, guint maximum, guint *count, GError **error)
{
  guint64 number = *count;

  if (!elector_key_reader_get_number (reader, key, minimum, maximum, &number, error))
    return FALSE;
  *count = (guint) number;
  return TRUE;
}

static gboolean
read_duration (const ElectorKeyReader *reader, const char *key, ElectorTime *duration, GError **error)
{
  const char *text = elector_key_reader_get (reader, key);

  if (text != NULL && !elector_parse_duration (text, duration, error))
    return elector_key_reader_locate (reader, key, error);
  if (*duration < ELECTOR_MSEC || *duration > TIME_MAX)
    return elector_key_reader_complain (reader, key, error, _ ("“%s” must be between 1ms and 600s"), key);
  return TRUE;
}

static gboolean
read_nodes (ElectorCheck *self, const ElectorKeyReader *reader, GError **error)
{
  g_auto (GStrv) bounds = elector_key_reader_split (reader, "nodes", "..");
  guint n_bounds = g_strv_length (bounds);
  guint64 low = 0;
  guint64 high = 0;

  if (!has_key (reader, "nodes"))
    return TRUE;
  if (n_bounds < 1 || n_bounds > 2)
    return elector_key_reader_complain (reader, "nodes", error, _ ("write a number of nodes, or a range like “2..7”"));
  if (!elector_parse_number (bounds[0], 1, ELECTOR_PLAN_MAX_NODES, &low, error)
      || !elector_parse_number (bounds[n_bounds - 1], low, ELECTOR_PLAN_MAX_NODES, &high, error))
    return elector_key_reader_locate (reader, "nodes", error);
  self->min_nodes = (guint) low;
  self->max_nodes = (guint) high;
  g_clear_pointer (&self->ids, g_array_unref);
  return TRUE;
}

static gboolean
read_ids (ElectorCheck *self, const ElectorKeyReader *reader, GError **error)
{
  const char *text = elector_key_reader_get (reader, "ids");

  if (text == NULL)
    return TRUE;
  g_clear_pointer (&self->ids, g_array_unref);
  self->ids = elector_ids_parse (text, error);
  if (self->ids == NULL)
    return elector_key_reader_locate (reader, "ids", error);
  if (self->ids->len > ELECTOR_PLAN_MAX_NODES)
    return elector_key_reader_complain (reader, "ids", error, _ ("a check has at most %u nodes"),
                                        ELECTOR_PLAN_MAX_NODES);
  if (has_key (reader, "nodes") && (self->min_nodes != self->ids->len || self->max_nodes != self->ids->len))
    return elector_key_reader_complain (reader, "ids", error, _ ("the number of ids differs from “nodes”"));
  self->min_nodes = self->max_nodes = self->ids->len;
  return TRUE;
}

static gboolean
read_share (const ElectorKeyReader *reader, const char *key, guint *share, GError **error)
{
  const char *text = elector_key_reader_get (reader, key);

  return text == NULL || elector_parse_share (text, share, error) || elector_key_reader_locate (reader, key, error);
}

gboolean
elector_check_parse_effort (const char *text, guint *percent, GError **error)
{
  g_autofree char *digits = g_strstrip (g_strndup (text, strcspn (text, "%")));
  const char *sign = strchr (text, '%');
  guint64 number = 0;

  if (sign == NULL || sign[1] != '\0' || !elector_parse_number (digits, 1, EFFORT_MAX, &number, NULL))
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("“%s” is not a percentage from 1%% to %u%%"), text,
                           EFFORT_MAX);
  *percent = (guint) number;
  return TRUE;
}

static gboolean
read_shared (ElectorCheck *self, const ElectorKeyReader *reader, GError **error)
{
  const char *delay = elector_key_reader_get (reader, "delay");
  const char *effort = elector_key_reader_get (reader, "effort");
  gboolean is_ordered = self->network.order == ELECTOR_LINKS_ORDERED;

  if (effort != NULL && !elector_check_parse_effort (effort, &self->effort, error))
    return elector_key_reader_locate (reader, "effort", error);
  if (delay != NULL && !elector_parse_range (delay, &self->network.delay, error))
    return elector_key_reader_locate (reader, "delay", error);
  if (!elector_key_reader_get_boolean (reader, "ordered-links", &is_ordered, error))
    return FALSE;
  self->network.order = is_ordered ? ELECTOR_LINKS_ORDERED : ELECTOR_LINKS_UNORDERED;
  return read_nodes (self, reader, error) && read_ids (self, reader, error)
         && read_share (reader, "loss", &self->network.loss, error)
         && read_share (reader, "packet-loss", &self->network.packet_loss, error)
         && read_share (reader, "duplicate", &self->network.duplicate, error)
         && read_count (reader, "seeds", 1, SEEDS_MAX, &self->n_seeds, error)
         && elector_key_reader_get_boolean (reader, "partitions", &self->has_partitions, error)
         && read_duration (reader, "within", &self->within, error)
         && read_duration (reader, "watch", &self->watch, error);
}

static gboolean
read_score (ElectorCheck *self, const ElectorKeyReader *reader, GError **error)
{
  char *text = elector_key_reader_get (reader, "points");

  if (text != NULL)
    {
      self->points = g_ascii_strtod (g_strdelimit (text, ",", '.'), NULL);
      if (!g_regex_match_simple ("^([0-9]+|[0-9]*[.][0-9]{1,2})$", text, 0, 0) || self->points > POINTS_MAX)
        return elector_key_reader_complain (reader, "points", error,
                                            _ ("“points” must be a number from 0 to %u, with at most two decimals"),
                                            POINTS_MAX);
    }
  return elector_key_reader_get_boolean (reader, "hidden", &self->is_hidden, error)
         && elector_key_reader_get_boolean (reader, "condition", &self->is_condition, error);
}

gboolean
elector_check_read_defaults (ElectorCheck *self, const ElectorKeyReader *reader, GError **error)
{
  static const char *const known[] = { SCORE_KEYS, SHARED_KEYS, NULL };

  *self = (ElectorCheck) { .points = 1,
                           .min_nodes = 2,
                           .max_nodes = 7,
                           .n_seeds = 12,
                           .effort = 100,
                           .within = 5 * ELECTOR_SEC,
                           .watch = 60 * ELECTOR_SEC };
  elector_network_config_init (&self->network);
  self->hints = elector_hints_read (reader, NULL, error);
  return self->hints != NULL && check_keys (reader, known, FALSE, error) && read_score (self, reader, error)
         && read_shared (self, reader, error);
}

static gboolean
read_budget (ElectorCheck *self, const ElectorKeyReader *reader, ElectorRequirement requirement, GError **error)
{
  const char *key = requirement == ELECTOR_REQUIRE_BUDGET ? "max-messages" : "max-all-messages";
  guint *budget = requirement == ELECTOR_REQUIRE_BUDGET ? self->budget : self->total_budget;
  const char *text = elector_key_reader_get (reader, key);

  for (guint n = self->min_nodes; n <= self->max_nodes && text != NULL; n++)
    {
      double value = 0;

      if (!elector_formula_evaluate (text, n, &value, error))
        return elector_key_reader_locate (reader, key, error);
      value = floor (value + ROUNDING_ERROR);
      if (!isfinite (value))
        return elector_key_reader_complain (reader, key, error, _ ("the budget is undefined for n = %u"), n);
      if (value < 0)
        return elector_key_reader_complain (reader, key, error, _ ("the budget is negative for n = %u"), n);
      budget[n] = (guint) MIN (value, G_MAXINT32);
      self->requirements |= 1u << requirement;
    }
  return TRUE;
}

static gboolean
read_fault (ElectorCheck *self, const ElectorKeyReader *reader, const char *key, GError **error)
{
  guint first = self->faults->len;
  ElectorConfig config;
  ElectorFault fault = { 0 };

  if (self->min_nodes != self->max_nodes)
    return elector_key_reader_complain (reader, key, error,
                                        _ ("listed faults need a fixed cluster: set “nodes” to one number, or “ids”"));
  elector_config_init (&config, elector_registry_get_protocol (0), self->min_nodes);
  if (self->ids != NULL)
    elector_config_set_ids (&config, &g_array_index (self->ids, guint32, 0), self->ids->len);
  if (!elector_faults_parse (self->faults, elector_key_reader_get (reader, key), TRUE, &config, error))
    return elector_key_reader_locate (reader, key, error);
  fault = g_array_index (self->faults, ElectorFault, first);
  if (!elector_fault_kind_is_listable (fault.kind) || fault.n_events != 0)
    return elector_key_reader_complain (reader, key, error,
                                        _ ("a check can list only crash, recover, pause, resume, campaign, write and "
                                           "the faults of links, each at a plain time"));
  if (first > 0 && g_array_index (self->faults, ElectorFault, first - 1).time > fault.time)
    return elector_key_reader_complain (reader, key, error, _ ("faults must be listed in order of time"));
  self->schedules |= 1u << ELECTOR_SCHEDULE_LISTED;
  return TRUE;
}

static gboolean
set_winner_kind (ElectorCheck *self, const ElectorKeyReader *reader, ElectorWinnerKind kind, GError **error)
{
  if (kind == ELECTOR_WINNER_NONE)
    return TRUE;
  if (self->winner_kind != ELECTOR_WINNER_NONE && self->winner_kind != kind)
    return elector_key_reader_complain (reader, "require", error, _ ("these requirements name different winners"));
  if (kind == ELECTOR_WINNER_CUSTOM && self->winner == NULL)
    return elector_key_reader_complain (reader, "require", error,
                                        _ ("this requirement needs “winner=FILE.py” in [assignment]"));
  self->winner_kind = kind;
  return TRUE;
}

static gboolean
read_requirements (ElectorCheck *self, const ElectorKeyReader *reader, GError **error)
{
  const char *names[G_N_ELEMENTS (requirement_words) + ELECTOR_N_PROPERTIES + 1] = { NULL };
  guint32 invariants[G_N_ELEMENTS (names)] = { 0 };
  guint32 chosen = 0;
  guint n = 0;

  for (; n < G_N_ELEMENTS (requirement_words); n++)
    {
      names[n] = requirement_words[n].id;
      invariants[n] = requirement_words[n].invariants;
    }
  for (guint i = 0; i < ELECTOR_N_PROPERTIES; i++)
    if ((ELECTOR_SAFETY_PROPERTIES >> i & 1) != 0 && i != ELECTOR_PROPERTY_LINEARIZABLE) /* A check sends no reads. */
      {
        names[n] = elector_property_to_id ((ElectorProperty) i);
        invariants[n++] = 1u << i;
      }
  if (!read_names (reader, "require", names, &chosen, error))
    return FALSE;
  for (guint i = 0; i < n; i++)
    self->invariants |= (chosen >> i & 1) != 0 ? invariants[i] : 0;
  for (guint i = 0; i < G_N_ELEMENTS (requirement_words); i++)
    if ((chosen >> i & 1) != 0)
      {
        self->requirements |= requirement_words[i].requirements;
        self->says_agreement |= g_str_equal (requirement_words[i].id, "agreement");
        if (!set_winner_kind (self, reader, requirement_words[i].winner_kind, error))
          return FALSE;
      }
  return TRUE;
}

/* Refuses a check in which some requirement would never be tested. */
static gboolean
check_coverage (const ElectorCheck *self, const ElectorKeyReader *reader, GError **error)
{
  gboolean is_walked = self->invariants != 0 || elector_check_requires (self, ELECTOR_REQUIRE_PROGRESS);

  if (self->requirements == 0 && self->invariants == 0)
    return elector_key_reader_complain (reader, NULL, error, _ ("a check needs “require”, “max-messages” or “verify”"));
  if (self->n_walks > 0
      && (!is_walked || (self->schedules == 0 && (self->requirements & ~ELECTOR_WALKED_REQUIREMENTS) != 0)))
    return elector_key_reader_complain (reader, "walks", error,
                                        _ ("random walks test only progress, and safety properties like term-leader"));
  if (self->schedules == 0 && self->n_walks == 0)
    return elector_key_reader_complain (reader, NULL, error,
                                        _ ("a check needs “faults”, or numbered faults like “1=6s crash 5”"));
  if (self->schedules == 1u << ELECTOR_SCHEDULE_NONE
      && (self->requirements & (BIT (ONLY_WINNER) | BIT (MAJORITY))) != 0)
    return elector_key_reader_complain (reader, "faults", error, _ ("this requirement applies only after a fault"));
  return TRUE;
}

static gboolean
read_runs (ElectorCheck *self, const ElectorKeyReader *reader, GError **error)
{
  static const char *const known[] = {
    "name", "hint", "require", "max-messages", "max-all-messages", "faults", "walks", SCORE_KEYS, SHARED_KEYS, NULL,
  };
  g_auto (GStrv) keys = elector_key_reader_list (reader);

  if (!check_keys (reader, known, TRUE, error) || !read_shared (self, reader, error))
    return FALSE;
  for (guint i = 0; keys[i] != NULL; i++)
    if (is_number (keys[i]) && !read_fault (self, reader, keys[i], error))
      return FALSE;
  return read_requirements (self, reader, error)
         && read_names (reader, "faults", elector_schedule_ids, &self->schedules, error)
         && read_count (reader, "walks", 1, WALKS_MAX, &self->n_walks, error)
         && read_budget (self, reader, ELECTOR_REQUIRE_BUDGET, error)
         && read_budget (self, reader, ELECTOR_REQUIRE_TOTAL_BUDGET, error) && check_coverage (self, reader, error);
}

static gboolean
read_query (ElectorCheck *self, const ElectorKeyReader *reader, GError **error)
{
  static const char *const known[] = { "name",    "hint",      "verify",       "assume",   "nodes", "ids",
                                       "crashes", "max-terms", "max-timeouts", SCORE_KEYS, NULL };
  const char *properties[ELECTOR_N_PROPERTIES + 1] = { NULL };
  const char *assumptions[ELECTOR_N_ASSUMPTIONS + 1] = { NULL };
  ElectorQuery *query = &self->query;
  guint32 assumed = 0;

  for (guint i = 0; i < ELECTOR_N_MODEL_PROPERTIES; i++)
    properties[i] = elector_property_to_id ((ElectorProperty) i);
  for (guint i = 0; i < ELECTOR_N_ASSUMPTIONS; i++)
    assumptions[i] = elector_assumptions[i].id;
  *query = (ElectorQuery) { .max_crashes = 1, .max_term = 2, .max_timeouts = 4 };
  self->min_nodes = self->max_nodes = 3;
  g_clear_pointer (&self->ids, g_array_unref);
  if (!check_keys (reader, known, FALSE, error) || !read_nodes (self, reader, error) || !read_ids (self, reader, error)
      || !read_names (reader, "verify", properties, &query->properties, error)
      || !read_names (reader, "assume", assumptions, &assumed, error)
      || !read_count (reader, "crashes", 0, ELECTOR_EXPLORER_MAX_FAULTS, &query->max_crashes, error)
      || !read_count (reader, "max-terms", 0, ELECTOR_EXPLORER_MAX_TERM, &query->max_term, error)
      || !read_count (reader, "max-timeouts", 0, ELECTOR_EXPLORER_MAX_TIMEOUTS, &query->max_timeouts, error))
    return FALSE;
  if ((assumed & (assumed - 1)) != 0)
    return elector_key_reader_complain (reader, "assume", error, _ ("a query has only one assumption"));
  if (self->max_nodes > ELECTOR_EXPLORER_MAX_NODES)
    return elector_key_reader_complain (reader, self->ids != NULL ? "ids" : "nodes", error,
                                        _ ("the model checker takes at most %u nodes"), ELECTOR_EXPLORER_MAX_NODES);
  query->assumption = assumed != 0 ? (ElectorAssumption) g_bit_nth_lsf (assumed, -1) : ELECTOR_ASSUMPTION_ASYNCHRONOUS;
  return TRUE;
}

gboolean
elector_check_read (ElectorCheck *self, const ElectorCheck *defaults, const ElectorKeyReader *reader, GError **error)
{
  *self = *defaults;
  self->ids = defaults->ids != NULL ? g_array_ref (defaults->ids) : NULL;
  self->hints = NULL;
  self->faults = g_array_new (FALSE, TRUE, sizeof (ElectorFault));
  self->name = g_strdup (elector_key_reader_get (reader, "name"));
  self->line = GPOINTER_TO_UINT (g_hash_table_lookup (reader->lines, reader->group));
  if (self->name == NULL || *self->name == '\0' || strpbrk (self->name, "\n\r") != NULL)
    return elector_key_reader_complain (reader, "name", error, _ ("a check needs a “name” of one line"));
  self->hints = elector_hints_read (reader, defaults->hints, error);
  if (self->hints == NULL || !read_score (self, reader, error))
    return FALSE;
  if (self->is_condition && self->is_hidden)
    return elector_key_reader_complain (reader, has_key (reader, "condition") ? "condition" : "hidden", error,
                                        _ ("a condition cannot be hidden, because students must see why they get "
                                           "no points"));
  return has_key (reader, "verify") ? read_query (self, reader, error) : read_runs (self, reader, error);
}
