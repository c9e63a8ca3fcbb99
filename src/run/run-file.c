/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "run/run-file.h"

#include "base/csv.h"
#include "base/error.h"
#include "base/key-text.h"
#include "base/units.h"
#include "core/node-ids.h"
#include "platform/platform.h"
#include "run/scenario-preset.h"
#include "run/scenario-program.h"

#include <glib/gi18n-lib.h>
#include <inttypes.h>
#include <string.h>

/* The latest time in a run. Durations end earlier, but a run can go on. */
#define TIME_MAX (1000 * ELECTOR_MAX_DURATION)

/* For how long the migration of a run looks for a shutdown that waits for a role. */
#define ROLE_WAIT (300 * ELECTOR_SEC)

/* --- Reading --- */

/* A file while it is read, and the branch that is. */
typedef struct
{
  ElectorKeyReader keys;
  ElectorScenario *scenario;
  ElectorScenario *as_saved; /* without the rules that its preset has gained since; NULL if there are none */
  GPtrArray *branches; /* of ElectorBranch, by number */
  int current;         /* the number of the one that says so, or -1 */
  ElectorIntervention *last; /* of the branch that is read, owned, or NULL */
} Reader;

/* Times after what fits a duration are written as whole microseconds. */
static gboolean
parse_time (const char *text, ElectorTime *time, GError **error)
{
  guint64 usec;
  gsize digits = strspn (text, "0123456789");
  g_autofree char *number = g_strndup (text, digits);

  if (strcmp (text + digits, "us") == 0 && elector_parse_number (number, 0, TIME_MAX, &usec, NULL))
    {
      *time = (ElectorTime) usec;
      return TRUE;
    }
  return elector_parse_duration (text, time, error);
}

/* Reads "3.2s #118" from the beginning of a text, which is changed; the number of events may be missing. Returns the
 * rest, in it, or NULL. */
static char *
parse_point (char *text, ElectorPlace *point, GError **error)
{
  char *rest = elector_split_word (text);

  point->n_events = ELECTOR_ALL_EVENTS;
  if (*rest == '#')
    {
      char *number = rest + 1;

      rest = elector_split_word (rest);
      if (!elector_parse_number (number, 0, G_MAXINT64, &point->n_events, error))
        return NULL;
    }
  return parse_time (text, &point->time, error) ? rest : NULL;
}

/* Reads the point that a key says; one that is not there stays as it is. */
static gboolean
read_point (const Reader *self, const char *key, ElectorPlace *point, GError **error)
{
  char *text = elector_key_reader_get (&self->keys, key), *rest;

  if (text == NULL)
    return TRUE;
  rest = parse_point (g_strstrip (text), point, error);
  if (rest == NULL)
    return elector_key_reader_locate (&self->keys, key, error);
  return *rest == '\0'
         || elector_key_reader_complain (&self->keys, key, error, _("unexpected “%s” after the position"), rest);
}

/* "3.2s #118 crash 5" */
static gboolean
read_intervention (Reader *self, const char *key, GError **error)
{
  ElectorIntervention *last = self->last;
  ElectorFault fault = { 0 };
  ElectorPlace point;
  const char *rest = parse_point (g_strstrip (elector_key_reader_get (&self->keys, key)), &point, error);

  if (rest != NULL && *rest == '\0')
    return elector_key_reader_complain (&self->keys, key, error,
                                        _("write the time and what happens, like “2s crash 5”"));
  if (rest == NULL || !elector_fault_parse (&fault, rest, elector_scenario_get_config (self->scenario), error))
    return elector_key_reader_locate (&self->keys, key, error);
  fault.time = point.time;
  if (last != NULL && last->fault.time > fault.time)
    return elector_key_reader_complain (&self->keys, key, error, _("this entry is earlier than the one above it"));
  /* After an edit, an action that has not happened again keeps its number of events from the old code. That number may be
   * lower than the one above it. */
  if (last != NULL && last->fault.time == fault.time && last->n_events != ELECTOR_ALL_EVENTS)
    point.n_events = MAX (point.n_events, last->n_events);
  self->last = elector_intervention_new (last, &fault, point.n_events);
  elector_intervention_unref (last);
  return TRUE;
}

static gboolean
read_interventions (Reader *self, GError **error)
{
  const char *const known[] = { "name", "parent", "from", "shared", "cursor", "current", NULL };
  g_auto (GStrv) keys = elector_key_reader_list (&self->keys);

  for (guint i = 0; keys[i] != NULL; i++)
    {
      gboolean is_number = keys[i][strspn (keys[i], "0123456789")] == '\0';

      if (!is_number && !g_strv_contains (known, keys[i]))
        return elector_key_reader_complain (&self->keys, keys[i], error,
                                            _("unknown key “%s” in [%s]; interventions are numbered, like "
                                              "“1=2s crash 5”"), keys[i], self->keys.group);
      if (is_number && !read_intervention (self, keys[i], error))
        return FALSE;
    }
  return TRUE;
}

/* What a branch shares with the one that it departs from: as many interventions as it says, or all that come before.
 * The first branch departs from nothing. */
static gboolean
read_parent (Reader *self, ElectorPlace *from, GError **error)
{
  guint64 number = 1, shared = G_MAXUINT64;
  ElectorIntervention *last;

  if (self->branches->len == 0)
    return elector_key_reader_get (&self->keys, "parent") == NULL
           || elector_key_reader_complain (&self->keys, "parent", error, _("the first branch cannot have a parent"));
  if (!elector_key_reader_get_number (&self->keys, "parent", 1, self->branches->len, &number, error)
      || !read_point (self, "from", from, error))
    return FALSE;
  last = elector_branch_get_last (g_ptr_array_index (self->branches, number - 1));
  if (!elector_key_reader_get_number (&self->keys, "shared", 0, elector_intervention_count (last), &shared, error))
    return FALSE;
  self->last = elector_intervention_ref (shared != G_MAXUINT64 ? elector_intervention_find (last, (guint) shared)
                                                               : elector_intervention_find_before (last, from));
  return TRUE;
}

static gboolean
read_name (const Reader *self, char **name, GError **error)
{
  const char *given = elector_key_reader_get (&self->keys, "name");

  if (given != NULL && strpbrk (given, "\n\r") != NULL)
    return elector_key_reader_complain (&self->keys, "name", error, _("a name must be a single line"));
  if (given != NULL && *given != '\0')
    *name = g_strdup (given);
  else if (self->branches->len == 0)
    *name = g_strdup (_("Original"));
  else
    /* Translators: a branch that nobody has named, and its number */
    *name = g_strdup_printf (_("Branch %u"), self->branches->len + 1);
  return TRUE;
}

static gboolean
read_current (Reader *self, GError **error)
{
  gboolean current = FALSE;

  if (!elector_key_reader_get_boolean (&self->keys, "current", &current, error))
    return FALSE;
  if (current && self->current >= 0)
    return elector_key_reader_complain (&self->keys, "current", error, _("another branch is already the current one"));
  if (current)
    self->current = (int) self->branches->len;
  return TRUE;
}

static void
add_branch (Reader *self, const char *name, ElectorPlace cursor)
{
  g_autoptr (ElectorRun) run = elector_run_new_planned (self->scenario, self->last);
  ElectorBranch *branch = elector_branch_new (name, run);

  elector_branch_set_cursor (branch, cursor, ELECTOR_POSITION_UNKNOWN);
  g_ptr_array_add (self->branches, branch);
}

static gboolean
read_branch (gpointer reader, GError **error)
{
  Reader *self = reader;
  g_autofree char *name = NULL;
  ElectorPlace cursor = { 0 };

  g_clear_pointer (&self->last, elector_intervention_unref);
  if (!read_name (self, &name, error) || !read_parent (self, &cursor, error) || !read_interventions (self, error)
      || !read_point (self, "cursor", &cursor, error) || !read_current (self, error))
    return FALSE;
  add_branch (self, name, cursor);
  return TRUE;
}

/* Returns a time by which all shutdowns of a run have happened, or -1 if it has none. One that names a role may wait
 * for a node to have it. */
static ElectorTime
find_last_shutdown (ElectorScenario *scenario, const ElectorIntervention *last)
{
  guint n_faults = 0;
  const ElectorFault *faults = elector_scenario_get_faults (scenario, &n_faults);
  ElectorTime time = -1;

  for (guint i = 0; i < n_faults; i++)
    if (faults[i].kind == ELECTOR_FAULT_SHUTDOWN)
      time = MAX (time, faults[i].time + (faults[i].roles != 0 ? ROLE_WAIT : 0));
  for (; last != NULL; last = last->before)
    if (last->fault.kind == ELECTOR_FAULT_SHUTDOWN)
      time = MAX (time, last->fault.time);
  return time;
}

/* Whether a node sends a message as it shuts down. */
static gboolean
sends_at_shutdown (ElectorScenario *scenario, ElectorIntervention *last)
{
  ElectorTime until = find_last_shutdown (scenario, last);
  g_autoptr (ElectorRun) run = NULL;
  ElectorTrace *trace = NULL;
  gboolean is_stopping = FALSE;
  guint position = 0;

  if (until < 0 || !elector_config_handles_shutdown (elector_scenario_get_config (scenario)))
    return FALSE;
  run = elector_run_new_planned (scenario, last);
  trace = elector_run_get_trace (run);
  while (elector_run_step (run, until))
    for (; position < elector_trace_get_length (trace); position++)
      {
        guint kind = elector_trace_get_record (trace, position)->kind;

        if (is_stopping && kind == ELECTOR_RECORD_SEND)
          return TRUE;
        is_stopping = kind == ELECTOR_RECORD_SHUTDOWN || (is_stopping && kind != ELECTOR_RECORD_CRASH);
      }
  return FALSE;
}

static gboolean
has_packet_loss (ElectorScenario *scenario, const ElectorIntervention *last)
{
  for (const ElectorIntervention *it = last; it != NULL; it = it->before)
    if (it->fault.kind == ELECTOR_FAULT_PACKET_LOSS)
      return TRUE;
  return elector_scenario_has_loss (scenario, ELECTOR_FAULT_PACKET_LOSS);
}

/* Returns the last time about which a saved branch makes a claim. */
static ElectorTime
find_end (ElectorScenario *scenario, ElectorBranch *branch)
{
  const ElectorIntervention *last = elector_branch_get_last (branch);
  ElectorTime end = MAX (elector_branch_get_time (branch), last != NULL ? last->fault.time : 0);
  ElectorTime until = elector_scenario_get_until (scenario);

  return until != ELECTOR_NEVER ? MAX (end, until) : end;
}

/* Whether packet loss stalls a message for as long as the connection timeout, or as the longest retransmission timeout.
 * Until then, a run is the same as before ELECTOR_SIMULATOR_REVISION 1. */
static gboolean
has_long_stall (ElectorScenario *scenario, ElectorBranch *branch)
{
  ElectorIntervention *last = elector_branch_get_last (branch);
  ElectorTime timeout = elector_scenario_get_network (scenario)->connection_timeout;
  ElectorTime stall = timeout > 0 ? timeout : ELECTOR_RETRANSMISSION_MAX;
  ElectorTime until = find_end (scenario, branch);
  g_autoptr (ElectorRun) run = NULL;
  ElectorTrace *trace = NULL;
  guint position = 0;

  if (!has_packet_loss (scenario, last))
    return FALSE;
  run = elector_run_new_planned (scenario, last);
  trace = elector_run_get_trace (run);
  while (elector_run_step (run, until))
    for (; position < elector_trace_get_length (trace); position++)
      {
        const ElectorRecord *record = elector_trace_get_record (trace, position);

        if (record->kind == ELECTOR_RECORD_SEND && record->b >= stall)
          return TRUE;
      }
  return FALSE;
}

static gboolean
has_corrected_client (ElectorBranch *branch)
{
  g_autoptr (ElectorScenario) inputs =
    elector_run_copy_inputs (elector_branch_get_run (branch), &(ElectorPlace) { ELECTOR_NEVER, 0 });

  return elector_scenario_has_corrected_client (inputs);
}

/* Unlike a scenario, a saved run makes claims about its events. */
static gboolean
is_saved_run (Reader *self)
{
  guint64 version = 0;

  elector_key_reader_enter (&self->keys, "elector");
  return elector_key_reader_get_number (&self->keys, "version", 0, G_MAXUINT32, &version, NULL)
         && version == ELECTOR_RUN_VERSION;
}

/* Returns the rules that the preset of a saved run has gained since, except for one that refines a rule which the user
 * had turned off. */
static guint32
list_added_rules (Reader *self)
{
  const ElectorSystemPreset *preset = elector_scenario_get_preset (self->scenario)->preset;
  const ElectorConfig *config = elector_scenario_get_config (self->scenario);
  guint32 rules = 0;

  if (preset == NULL || preset->added_rules == NULL || !is_saved_run (self))
    return 0;
  for (char **id = preset->added_rules; *id != NULL; id++)
    {
      int rule = elector_protocol_find_rule (config->protocol, *id);
      gboolean is_newer =
          elector_scenario_has_older_simulator (self->scenario, elector_preset_get_rule_revision (preset, *id));

      if (is_newer && rule >= 0 && (config->protocol->rules[rule].implies & ~config->rules) == 0)
        rules |= 1u << rule;
    }
  return rules;
}

static ElectorScenario *
copy_with_rules (ElectorScenario *scenario, guint32 rules)
{
  ElectorScenarioParts parts;

  elector_scenario_parts_copy (&parts, scenario);
  parts.config.rules = rules;
  return elector_scenario_new (&parts);
}

/* A saved run lists its rules, so it lacks those that its preset has gained since. */
static void
add_preset_rules (Reader *self)
{
  guint32 rules = elector_scenario_get_config (self->scenario)->rules;
  guint32 added = list_added_rules (self);

  if (added == 0)
    return;
  self->as_saved = copy_with_rules (self->scenario, rules & ~added);
  g_object_unref (self->scenario);
  self->scenario = copy_with_rules (self->as_saved, rules | added);
}

/* The code of a message holds its flags, which matter only through the steps that its receiver takes. */
static gboolean
is_same_record (const ElectorRecord *one, const ElectorRecord *other)
{
  gboolean is_other_step = one->kind == ELECTOR_RECORD_STEP && one->code != other->code;

  return one->time == other->time && one->kind == other->kind && one->detail == other->detail
         && one->node == other->node && one->peer == other->peer && one->a == other->a && one->b == other->b
         && one->c == other->c && !is_other_step;
}

/* Whether a branch has other events with the rules that its preset has gained. */
static gboolean
changes_with_added_rules (const Reader *self, ElectorBranch *branch)
{
  ElectorTime until = find_end (self->scenario, branch);
  g_autoptr (ElectorRun) before = elector_run_new_planned (self->as_saved, elector_branch_get_last (branch));
  g_autoptr (ElectorRun) after = elector_run_new_planned (self->scenario, elector_branch_get_last (branch));
  ElectorTrace *old_trace = elector_run_get_trace (before);
  ElectorTrace *new_trace = elector_run_get_trace (after);
  gboolean goes_on = TRUE;
  guint position = 0;

  while (goes_on)
    {
      goes_on = elector_run_step (before, until);
      elector_run_step (after, until);
      if (elector_trace_get_length (old_trace) != elector_trace_get_length (new_trace))
        return TRUE;
      for (; position < elector_trace_get_length (old_trace); position++)
        if (!is_same_record (elector_trace_get_record (old_trace, position),
                             elector_trace_get_record (new_trace, position)))
          return TRUE;
    }
  return FALSE;
}

/* Whether the file is a saved run that a correction of its model may have changed. */
static gboolean
is_outdated (Reader *self)
{
  if (!is_saved_run (self))
    return FALSE;
  for (guint i = 0; i < self->branches->len && elector_scenario_has_older_simulator (self->scenario, 2); i++)
    if (has_corrected_client (self->branches->pdata[i]))
      return TRUE;
  for (guint i = 0; i < self->branches->len && elector_scenario_has_older_simulator (self->scenario, 1); i++)
    if (has_long_stall (self->scenario, self->branches->pdata[i]))
      return TRUE;
  for (guint i = 0; i < self->branches->len && self->as_saved != NULL; i++)
    if (changes_with_added_rules (self, self->branches->pdata[i]))
      return TRUE;
  if (!elector_scenario_has_other_revision (self->scenario))
    return FALSE;
  if (!elector_scenario_differs_only_at_shutdown (self->scenario))
    return TRUE;
  for (guint i = 0; i < self->branches->len; i++)
    if (sends_at_shutdown (self->scenario, elector_branch_get_last (self->branches->pdata[i])))
      return TRUE;
  return FALSE;
}

/* Drops the event counts, which describe the run of another revision. Interventions and cursors keep their times and
 * their order. */
static void
place_by_time (GPtrArray *branches)
{
  for (guint i = 0; i < branches->len; i++)
    {
      ElectorBranch *branch = g_ptr_array_index (branches, i);
      ElectorPlace cursor = { elector_branch_get_time (branch), ELECTOR_ALL_EVENTS };

      for (ElectorIntervention *it = elector_branch_get_last (branch); it != NULL; it = it->before)
        it->n_events = ELECTOR_ALL_EVENTS;
      if (cursor.time > 0)
        elector_branch_set_cursor (branch, cursor, ELECTOR_POSITION_UNKNOWN);
    }
}

static void
set_notice (const Reader *self, ElectorBranches *branches, gboolean is_migrated)
{
  g_autoptr (GString) text = g_string_new (NULL);
  g_autofree char *correction = elector_scenario_format_correction (self->scenario);

  if (g_key_file_has_group (self->keys.keys, ELECTOR_PROGRAM_GROUP) && elector_scenario_get_preset (self->scenario)->is_complete)
    g_string_append (text, _("The file’s program is unused, because the file also names a preset"));
  if (is_migrated)
    g_string_append_printf (text, "%s%s", text->len > 0 ? ". " : "", correction);
  elector_branches_set_notice (branches, text->len > 0 ? text->str : NULL);
}

static ElectorBranches *
parse (const char *data, gssize length, const char *name, const ElectorProtocol *algorithm, GError **error)
{
  const char *const beyond[] = { ELECTOR_BRANCH_GROUP_PREFIX, NULL };
  Reader self = { .keys.algorithm = algorithm, .current = -1 };
  ElectorBranches *branches = NULL;
  gboolean is_migrated = FALSE;

  self.branches = g_ptr_array_new_with_free_func (g_object_unref);
  if (elector_key_reader_init (&self.keys, data, length, name, error))
    self.scenario = elector_scenario_read (&self.keys, ELECTOR_RUN_VERSION, beyond, error);
  if (self.scenario != NULL)
    add_preset_rules (&self);
  if (self.scenario != NULL
      && elector_key_reader_read_numbered (&self.keys, ELECTOR_BRANCH_GROUP_PREFIX, read_branch, &self, error))
    {
      if (self.branches->len == 0)
        add_branch (&self, _("Original"), (ElectorPlace) { 0 });
      is_migrated = is_outdated (&self);
      if (is_migrated)
        place_by_time (self.branches);
      branches = elector_branches_new_of (self.branches, (guint) MAX (self.current, 0));
      set_notice (&self, branches, is_migrated);
    }
  elector_intervention_unref (self.last);
  g_ptr_array_unref (self.branches);
  g_clear_object (&self.scenario);
  g_clear_object (&self.as_saved);
  elector_key_reader_clear (&self.keys);
  return branches;
}

/* Reads a run, or a scenario. name is what complaints call the file: "FILE:LINE: what is wrong". length may be -1 for
 * text that ends with a zero. Nothing is run yet, except to see whether a correction has changed the run. Returns NULL
 * with ELECTOR_ERROR set when the text is bad. */
ElectorBranches *
elector_run_file_parse (const char *data, gssize length, const char *name, GError **error)
{
  return parse (data, length, name, NULL, error);
}

/* Reads a file. Returns NULL with ELECTOR_ERROR or G_IO_ERROR set, whose message names the file. */
ElectorBranches *
elector_run_file_load (GFile *file, GError **error)
{
  return elector_run_file_load_for (file, NULL, error);
}

/* algorithm is that of a file that names none; NULL is the default one. */
ElectorBranches *
elector_run_file_load_for (GFile *file, const ElectorProtocol *algorithm, GError **error)
{
  g_autofree char *name = g_file_get_parse_name (file);
  gsize length;
  g_autofree char *data = elector_scenario_load_text (file, &length, error);

  return data != NULL ? parse (data, (gssize) length, name, algorithm, error) : NULL;
}

/* Whether a text has a group, which says what kind of file it is, right or wrong. length may be -1. */
gboolean
elector_run_file_has_group (const char *data, gssize length, const char *group)
{
  return elector_key_text_has_group (data, length, group);
}

/* --- Writing --- */

void
elector_run_file_set (GKeyFile *keys, const char *group, const char *key, char *value)
{
  g_key_file_set_string (keys, group, key, value);
  g_free (value);
}

static char *
format_point (ElectorTime time, guint64 n_events)
{
  g_autofree char *text = time <= ELECTOR_MAX_DURATION ? elector_format_duration (time)
                                                       : g_strdup_printf ("%" PRId64 "us", time);

  return n_events != ELECTOR_ALL_EVENTS ? g_strdup_printf ("%s #%" PRIu64, text, n_events) : g_steal_pointer (&text);
}

/* All interventions up to the last one but the first, which somebody shares. */
static GStrv
list_interventions (ElectorIntervention *last, guint shared, const ElectorConfig *config)
{
  g_autoptr (GStrvBuilder) lines = g_strv_builder_new ();

  for (guint i = shared + 1; i <= elector_intervention_count (last); i++)
    {
      const ElectorIntervention *intervention = elector_intervention_find (last, i);
      g_autofree char *point = format_point (intervention->fault.time, intervention->n_events);
      g_autofree char *fault = elector_fault_format (&intervention->fault, config);
      g_autofree char *line = g_strconcat (point, " ", fault, NULL);

      g_strv_builder_add (lines, line);
    }
  return g_strv_builder_end (lines);
}

static void
write_branch (GString *text, ElectorBranches *branches, guint i, const ElectorConfig *config)
{
  g_autoptr (GKeyFile) keys = g_key_file_new ();
  g_autofree char *head = NULL;
  g_auto (GStrv) lines = NULL;
  ElectorBranch *branch = elector_branches_get (branches, i), *parent = elector_branch_get_parent (branch);
  g_autofree char *group = g_strdup_printf (ELECTOR_BRANCH_GROUP_PREFIX "%u", i + 1);
  const ElectorPlace *cursor = elector_branch_get_cursor (branch);
  guint shared = 0;

  g_key_file_set_string (keys, group, "name", elector_branch_get_name (branch));
  if (parent != NULL)
    {
      ElectorPlace from = elector_branch_get_from (branch);

      shared = elector_intervention_count_shared (elector_branch_get_last (branch), elector_branch_get_last (parent));
      g_key_file_set_integer (keys, group, "parent", (int) elector_branch_get_index (parent) + 1);
      elector_run_file_set (keys, group, "from", format_point (from.time, from.n_events));
      g_key_file_set_integer (keys, group, "shared", (int) shared);
    }
  elector_run_file_set (keys, group, "cursor", format_point (cursor->time, cursor->n_events));
  if (branch == elector_branches_get_current (branches) && elector_branches_get_n (branches) > 1)
    g_key_file_set_boolean (keys, group, "current", TRUE);
  head = g_key_file_to_data (keys, NULL, NULL);
  g_string_append_printf (text, "\n%s", head);
  /* Everything that was done is written once, and as text: adding many keys to a GKeyFile takes quadratic time. */
  lines = list_interventions (elector_branch_get_last (branch), shared, config);
  for (guint k = 0; lines[k] != NULL; k++)
    g_string_append_printf (text, "%u=%s\n", k + 1, lines[k]);
}

char *
elector_run_file_format (ElectorBranches *branches)
{
  g_autoptr (GKeyFile) keys = g_key_file_new ();
  ElectorRun *run = elector_branch_get_run (elector_branches_get_current (branches));
  ElectorScenario *scenario = elector_run_get_scenario (run);
  const ElectorSystemPreset *preset = elector_scenario_get_preset (scenario)->preset;
  g_autofree char *head = NULL;
  GString *text;

  elector_scenario_write (scenario, keys, TRUE);
  elector_scenario_write_product (scenario, keys);
  elector_scenario_write_revision (scenario, keys);
  if (preset != NULL && preset->added_rules != NULL)
    elector_scenario_write_simulator_revision (scenario, keys);
  for (guint i = 0; i < elector_branches_get_n (branches); i++)
    if (has_packet_loss (scenario, elector_branch_get_last (elector_branches_get (branches, i)))
        || has_corrected_client (elector_branches_get (branches, i)))
      elector_scenario_write_simulator_revision (scenario, keys);
  head = g_key_file_to_data (keys, NULL, NULL);
  text = g_string_new (head);
  for (guint i = 0; i < elector_branches_get_n (branches); i++)
    write_branch (text, branches, i, elector_scenario_get_config (scenario));
  return g_string_free (text, FALSE);
}

/* Writes a file, so that at any time, whatever happens, it is either what it was or text. The message of an error,
 * G_FILE_ERROR or G_IO_ERROR, names the file. */
gboolean
elector_run_file_save (GFile *file, const char *text, GError **error)
{
  g_autofree char *name = g_file_get_parse_name (file);
  GError *problem = NULL;

  if (elector_platform_replace_durably (file, text, &problem))
    return TRUE;
  /* Translators: a file's name, and what went wrong */
  g_propagate_prefixed_error (error, problem, _("%s cannot be saved: "), name);
  return FALSE;
}

/* --- Recipes --- */

#define PROGRAM "program"

typedef enum
{
  VALUE,
  NAME,
  BOTH, /* "heartbeat=200ms" */
} Form;

/* Where an item stands in a run's file. */
static const struct
{
  const char *id;    /* the name of a member, or of a column */
  const char *group; /* NULL: the one of the algorithm */
  const char *key;   /* NULL: all that are in the group */
  Form form;
} items[ELECTOR_N_RECIPE_ITEMS] = {
  [ELECTOR_RECIPE_VERSION] = { "version", PROGRAM, "version", VALUE },
  [ELECTOR_RECIPE_ALGORITHM] = { "algorithm", "run", "algorithm", VALUE },
  [ELECTOR_RECIPE_NODES] = { "nodes", "run", "nodes", VALUE },
  [ELECTOR_RECIPE_SEED] = { "seed", "run", "seed", VALUE },
  [ELECTOR_RECIPE_RULES] = { "rules", "rules", NULL, NAME },
  [ELECTOR_RECIPE_PARAMETERS] = { "parameters", NULL, NULL, BOTH },
  [ELECTOR_RECIPE_NETWORK] = { "network", "network", NULL, BOTH },
  [ELECTOR_RECIPE_FAULTS] = { "faults", "faults", NULL, VALUE },
  [ELECTOR_RECIPE_INTERVENTIONS] = { "interventions", "interventions", NULL, VALUE },
  [ELECTOR_RECIPE_UNTIL] = { "until", "run", "until", VALUE },
};

const char *
elector_recipe_item_to_id (ElectorRecipeItem item)
{
  g_return_val_if_fail (item < ELECTOR_N_RECIPE_ITEMS, NULL);
  return items[item].id;
}

/* Lists the words of an item: one for some, any number for others. The seed need not be the scenario's own. run may be
 * NULL. */
GStrv
elector_recipe_list (ElectorRecipeItem item, ElectorScenario *scenario, guint64 seed, ElectorRun *run)
{
  const ElectorConfig *config = elector_scenario_get_config (scenario);
  const char *group = items[item].group != NULL ? items[item].group : config->protocol->id;
  g_autoptr (GKeyFile) file = g_key_file_new ();
  g_autoptr (GStrvBuilder) words = g_strv_builder_new ();
  g_auto (GStrv) keys = NULL;
  ElectorIntervention *last = run != NULL ? elector_run_get_last (run) : NULL;
  ElectorTime timeout = elector_scenario_get_network (scenario)->connection_timeout;

  if (item == ELECTOR_RECIPE_INTERVENTIONS)
    return list_interventions (last, 0, config);
  elector_scenario_write (scenario, file, TRUE);
  /* A saved run leaves the timeout to its product, but no item names the product. */
  if (timeout > 0 && has_packet_loss (scenario, last))
    elector_run_file_set (file, "network", "connection-timeout", elector_format_duration (timeout));
  g_key_file_set_string (file, PROGRAM, "version", ELECTOR_VERSION);
  g_key_file_set_uint64 (file, "run", "seed", seed);
  keys = g_key_file_get_keys (file, group, NULL, NULL);
  for (guint i = 0; keys != NULL && keys[i] != NULL; i++)
    {
      g_autofree char *value = g_key_file_get_string (file, group, keys[i], NULL);
      g_autofree char *both = g_strconcat (keys[i], "=", value, NULL);

      if (items[item].key == NULL || strcmp (items[item].key, keys[i]) == 0)
        g_strv_builder_add (words, items[item].form == VALUE ? value : items[item].form == NAME ? keys[i] : both);
    }
  return g_strv_builder_end (words);
}

/* Returns the names of the items as fields of CSV. */
char *
elector_recipe_format_ids (void)
{
  GString *csv = g_string_new (items[0].id);

  for (guint i = 1; i < ELECTOR_N_RECIPE_ITEMS; i++)
    g_string_append_printf (csv, ",%s", items[i].id);
  return g_string_free (csv, FALSE);
}

/* In CSV, the given state follows the parameters, so that all tables have the same columns. */
static void
append_given (GString *field, const ElectorConfig *config)
{
  for (ElectorGivenPart part = 0; part < ELECTOR_N_GIVEN_PARTS; part++)
    {
      g_autofree char *text = elector_config_format_given (config, part);

      if (text != NULL)
        g_string_append_printf (field, "%s%s=%s", field->len > 0 ? "; " : "", elector_given_part_to_id (part), text);
    }
}

/* Returns a field of CSV for each item; semicolons separate its words. */
char *
elector_recipe_format (ElectorScenario *scenario, guint64 seed, ElectorRun *run)
{
  GString *csv = g_string_new (NULL);

  for (guint i = 0; i < ELECTOR_N_RECIPE_ITEMS; i++)
    {
      g_auto (GStrv) words = elector_recipe_list ((ElectorRecipeItem) i, scenario, seed, run);
      g_autofree char *joined = g_strjoinv ("; ", words);
      g_autoptr (GString) field = g_string_new (joined);

      if (i == ELECTOR_RECIPE_PARAMETERS)
        append_given (field, elector_scenario_get_config (scenario));
      g_string_append (csv, i > 0 ? "," : "");
      elector_csv_append_field (csv, field->str);
    }
  return g_string_free (csv, FALSE);
}

/* The same for a run up to a time, which need not be the end that its scenario names. */
char *
elector_recipe_format_run (ElectorRun *run, ElectorTime until)
{
  g_autoptr (ElectorScenario) scenario = NULL;
  ElectorScenarioParts parts;

  elector_scenario_parts_copy (&parts, elector_run_get_scenario (run));
  parts.until = until;
  scenario = elector_scenario_new (&parts);
  return elector_recipe_format (scenario, elector_scenario_get_seed (scenario), run);
}

/* Appends a comma and the field of the column "ids". A table has that column, as its last one, only if the ids are not
 * 1 .. n. */
void
elector_recipe_append_node_ids (GString *csv, const ElectorConfig *config)
{
  g_autofree char *ids = elector_config_format_ids (config);

  g_string_append_c (csv, ',');
  elector_csv_append_field (csv, ids);
}
