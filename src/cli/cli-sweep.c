/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "cli/cli-sweep.h"

#include "base/error.h"
#include "base/units.h"
#include "experiments/forecast.h"
#include "run/scenario-preset.h"
#include "script/script.h"

#include <glib/gi18n.h>
#include <string.h>

#define VALUES_MAX 1000

typedef struct
{
  ElectorCliScenario options; /* with one algorithm and one value at a time */
  char **slot;                /* the option that is a list, or NULL */
  char *axis;
  GStrv values;
  const ElectorQuantity *quantity; /* NULL until the first scenario has decided it */
  ElectorTime until;               /* the latest end of a scenario */
  ElectorExperiment *experiment;
} Sweep;

static void
sweep_clear (Sweep *self)
{
  g_free ((gpointer) self->options.settings);
  g_free (self->axis);
  g_strfreev (self->values);
  g_clear_pointer (&self->experiment, elector_experiment_unref);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (Sweep, sweep_clear)

/* Splits the values of --algorithm at commas, except a command and the name of a file. arguments may be NULL. */
GStrv
elector_cli_split_algorithms (char **arguments)
{
  g_autoptr (GStrvBuilder) builder = g_strv_builder_new ();

  for (guint i = 0; arguments != NULL && arguments[i] != NULL; i++)
    {
      gboolean is_whole = *arguments[i] == '\0' || g_str_has_prefix (arguments[i], ELECTOR_SCRIPT_COMMAND_PREFIX)
                          || g_file_test (arguments[i], G_FILE_TEST_EXISTS);
      g_auto (GStrv) parts = g_strsplit (arguments[i], ",", -1);

      if (is_whole)
        g_strv_builder_add (builder, arguments[i]);
      for (guint k = 0; !is_whole && parts[k] != NULL; k++)
        g_strv_builder_add (builder, g_strstrip (parts[k]));
    }
  return g_strv_builder_end (builder);
}

/* Whether any option but the algorithm and the seed is given. */
gboolean
elector_cli_scenario_has_options (const ElectorCliScenario *self)
{
  return self->preset != NULL || self->nodes != NULL || self->ids != NULL || self->sites != NULL || self->until != NULL
         || self->branch != NULL || self->faults != NULL || self->rules != NULL || self->no_rules != NULL
         || self->settings != NULL || self->down != NULL || self->given[ELECTOR_GIVEN_LOGS] != NULL
         || self->given[ELECTOR_GIVEN_ZXIDS] != NULL;
}

/* A value that is valid as it stands, like "0,5s", is no list. */
static gboolean
is_list_of_settings (const Sweep *self, char *setting)
{
  ElectorCliScenario alone = { .algorithm = self->options.algorithm,
                               .preset = self->options.preset,
                               .shows_settings = TRUE,
                               .prefers_preset = self->options.prefers_preset,
                               .rest = self->options.rest,
                               .settings = (char *[]) { setting, NULL } };
  g_autoptr (ElectorRun) run = NULL;

  if (strchr (setting, ',') == NULL || strchr (setting, '=') == NULL)
    return FALSE;
  run = elector_cli_scenario_make_run (&alone, NULL);
  return run == NULL;
}

/* value is NULL if nothing is swept. */
static ElectorRun *
make_run (Sweep *self, const char *value, GError **error)
{
  g_autofree char *text = value != NULL && self->slot != &self->options.nodes
                              ? g_strconcat (self->axis, "=", value, NULL)
                              : g_strdup (value);

  if (value != NULL)
    *self->slot = text;
  return elector_cli_scenario_make_run (&self->options, error);
}

static gboolean
is_possible_value (const char *value, gpointer data)
{
  Sweep *self = data;
  char *list = *self->slot;
  g_autoptr (ElectorRun) run = NULL;

  self->options.is_probe = TRUE;
  run = make_run (self, value, NULL);
  self->options.is_probe = FALSE;
  *self->slot = list;
  return run != NULL;
}

static gboolean
take_list (Sweep *self, char **slot, GError **error)
{
  const char *equals = strchr (*slot, '=');
  char *axis = equals != NULL ? g_strstrip (g_strndup (*slot, (gsize) (equals - *slot))) : g_strdup ("nodes");

  if (self->slot != NULL)
    {
      elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("only one value can be swept, but “%s” and “%s” are both lists"),
                      self->axis, axis);
      g_free (axis);
      return FALSE;
    }
  self->slot = slot;
  self->axis = axis;
  self->values = g_strsplit (equals != NULL ? equals + 1 : *slot, ",", -1);
  if (equals != NULL && !elector_sweep_check_commas (equals + 1, is_possible_value, self, error))
    return elector_cli_blame (axis, error);
  if (g_strv_length (self->values) > VALUES_MAX)
    return elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("there are more than 1000 values"));
  for (guint i = 0; self->values[i] != NULL; i++)
    for (guint k = 0; k < i; k++)
      if (g_str_equal (g_strstrip (self->values[i]), g_strstrip (self->values[k])))
        return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("“%s” appears twice"), self->values[i]);
  return TRUE;
}

static gboolean
find_list (Sweep *self, GError **error)
{
  if (self->options.nodes != NULL && strchr (self->options.nodes, ',') != NULL
      && !take_list (self, &self->options.nodes, error))
    return FALSE;
  for (char **setting = self->options.settings; setting != NULL && *setting != NULL; setting++)
    if (is_list_of_settings (self, *setting) && !take_list (self, setting, error))
      return FALSE;
  return TRUE;
}

/* With a fault on the leader, the question is its replacement; without any fault, a failover. Otherwise it is
 * the outage. */
static const ElectorQuantity *
choose_quantity (ElectorScenario *scenario)
{
  guint n_faults = elector_scenario_count_own_faults (scenario);

  if (elector_scenario_find_leader_fault (scenario) != G_MAXUINT)
    return elector_quantity_find ("elected");
  return elector_quantity_find (n_faults == 0 ? "downtime" : "outage");
}

/* As in the Lab, a count without any fault is that of one election, unless --until asks for a whole run. */
static gboolean
needs_crash (const Sweep *self, ElectorScenario *scenario)
{
  guint flags = self->experiment->quantity->flags;
  guint n_faults = elector_scenario_count_own_faults (scenario);

  if ((flags & ELECTOR_QUANTITY_NEEDS_CRASH) != 0)
    return elector_scenario_find_leader_fault (scenario) == G_MAXUINT;
  return (flags & ELECTOR_QUANTITY_WHOLE) == 0 && n_faults == 0 && self->options.until == NULL;
}

static char *
format_title (const Sweep *self, ElectorScenario *scenario)
{
  const ElectorQuantity *quantity = self->experiment->quantity;
  g_autofree char *until = elector_format_duration (elector_scenario_get_until (scenario));

  if (quantity->wait != ELECTOR_WAIT_NONE)
    return g_strdup (_ (quantity->name));
  if (needs_crash (self, scenario)) /* Translators: %s is a measure, like "Messages sent" */
    return g_strdup_printf (_ ("%s, in the election after the leader has crashed"), _ (quantity->name));
  /* Translators: a measure, like "Messages sent", and a duration */
  return g_strdup_printf (_ ("%s, in a run of %s"), _ (quantity->name), until);
}

static void
add_setting (Sweep *self, ElectorScenario *scenario, const char *value)
{
  const ElectorPresetUse *use = elector_scenario_get_preset (scenario);
  const char *id = use->is_complete ? use->preset->id : elector_scenario_get_config (scenario)->protocol->id;
  ElectorScenarioParts parts;
  ElectorSetting *setting = NULL;

  if (self->experiment == NULL)
    {
      self->experiment =
          elector_experiment_new ("scenario", self->quantity != NULL ? self->quantity : choose_quantity (scenario));
      self->experiment->axis = g_strdup (self->axis);
      self->experiment->seed = elector_scenario_get_seed (scenario);
    }
  elector_scenario_parts_copy (&parts, scenario);
  self->until = MAX (self->until, parts.until);
  setting = elector_experiment_add (self->experiment, &parts,
                                    value != NULL ? g_strdup_printf ("%s %s=%s", id, self->axis, value) : g_strdup (id),
                                    use->is_complete ? g_strdup (_ (use->preset->title)) : NULL);
  setting->x_text = g_strdup (value);
  setting->starter = ELECTOR_STARTER_TIMEOUT;
  setting->follows_leader = TRUE;
  setting->crashes = needs_crash (self, scenario);
  if (setting->crashes)
    setting->crash = use->is_complete ? elector_forecast_get_window (scenario)
                                      : elector_experiment_get_standard_crash (elector_scenario_get_config (scenario));
}

/* Whether all values of the list give the same run. */
static gboolean
are_values_alike (Sweep *self)
{
  g_autoptr (ElectorRun) first = NULL;
  gboolean are_alike = FALSE;

  self->options.is_probe = TRUE;
  first = make_run (self, self->values[0], NULL);
  are_alike = first != NULL;
  for (guint i = 1; are_alike && self->values[i] != NULL; i++)
    {
      g_autoptr (ElectorRun) run = make_run (self, self->values[i], NULL);

      are_alike = run != NULL
                  && elector_scenario_plays_run_of (elector_run_get_scenario (run), elector_run_get_scenario (first));
    }
  self->options.is_probe = FALSE;
  return are_alike;
}

/* A later value of the swept setting would replace each value of the list, although the results bear their names. A
 * setting has several names, so this compares the runs with the later settings and without them. */
static gboolean
check_later_settings (Sweep *self, GError **error)
{
  gboolean is_replaced = FALSE;
  char *later = NULL;

  if (self->values == NULL || self->slot == &self->options.nodes || self->slot[1] == NULL || !are_values_alike (self))
    return TRUE;
  later = g_steal_pointer (&self->slot[1]);
  is_replaced = !are_values_alike (self);
  self->slot[1] = later;
  return !is_replaced
         || elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("a later --set replaces the values of “%s”"), self->axis);
}

static gboolean
add_value (Sweep *self, const char *value, GError **error)
{
  g_autoptr (ElectorRun) run = make_run (self, value, error);
  const ElectorPresetUse *use = run != NULL ? elector_scenario_get_preset (elector_run_get_scenario (run)) : NULL;

  if (run == NULL || !elector_preset_check_modeled (use->preset, use->unmodeled, error))
    return FALSE;
  if (elector_run_get_last (run) != NULL)
    return elector_refuse (error, ELECTOR_ERROR_RANGE,
                           _ ("%s is a saved run, whose interventions fit only its own seed; use --fault"),
                           self->options.rest[0]);
  add_setting (self, elector_run_get_scenario (run), value);
  return TRUE;
}

static gboolean
find_measure (Sweep *self, const char *measure, GError **error)
{
  self->quantity = elector_quantity_find (measure);
  return (self->quantity != NULL && (self->quantity->flags & ELECTOR_QUANTITY_LEVEL) == 0)
         || elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("--measure: there is no measure “%s”"), measure);
}

/* A preset's run ends later with a longer timeout, but only counts of the same time can be compared. */
static void
align_ends (Sweep *self)
{
  for (guint i = 0; self->experiment->quantity->wait == ELECTOR_WAIT_NONE && i < self->experiment->settings->len; i++)
    {
      ElectorSetting *setting = self->experiment->settings->pdata[i];
      g_autoptr (ElectorScenario) old = setting->scenario;
      ElectorScenarioParts parts;

      elector_scenario_parts_copy (&parts, old);
      parts.until = self->until;
      setting->scenario = elector_scenario_new (&parts);
    }
}

/* Each setting is what "run" makes of the options, with one of algorithms, which may be empty. measure may be NULL. */
ElectorExperiment *
elector_cli_make_sweep (const ElectorCliScenario *options, char **algorithms, const char *measure, GError **error)
{
  g_auto (Sweep) self = { .options = *options };

  self.options.algorithm = algorithms[0];
  if (options->settings != NULL)
    self.options.settings = g_memdup2 (options->settings, (g_strv_length (options->settings) + 1) * sizeof (char *));
  if ((measure != NULL && !find_measure (&self, measure, error)) || !find_list (&self, error))
    return NULL;
  for (guint i = 0; i < MAX (g_strv_length (algorithms), 1); i++)
    {
      self.options.algorithm = algorithms[i];
      if (!check_later_settings (&self, error))
        return NULL;
      for (guint k = 0; k < (self.values != NULL ? g_strv_length (self.values) : 1); k++)
        if (!add_value (&self, self.values != NULL ? g_strstrip (self.values[k]) : NULL, error))
          return NULL;
    }
  g_assert (self.experiment != NULL);
  align_ends (&self);
  self.experiment->title = format_title (&self, elector_experiment_get_setting (self.experiment, 0)->scenario);
  return g_steal_pointer (&self.experiment);
}
