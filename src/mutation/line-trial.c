/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "mutation/line-trial.h"

#include "base/error.h"
#include "core/parameter.h"
#include "mutation/statement.h"
#include "mutation/trial-private.h"
#include "run/elector-listing.h"
#include "run/scenario-program.h"

#include <glib/gi18n-lib.h>

/* How long the caller's own run is played at least if it names no end. */
#define DEFAULT_UNTIL (20 * ELECTOR_SEC)

struct ElectorMutation
{
  char *file_name;
  char *source;
  char *original; /* the text before the user's changes, or NULL if a line is left out */
  guint line;
  ElectorPythonStatement statement;
  ElectorScenario *scenario;                         /* its protocol is NULL */
  const char *parameter_ids[ELECTOR_MAX_PARAMETERS]; /* interned; NULL after the last */
  guint32 set_parameters;                            /* bit i: the scenario overrides parameter i */

  /* The same change to a listing with a further option, which is tried first; see add_variant(). */
  ElectorMutation *variant;
  const char *option; /* of a variant; otherwise NULL */
};

void
elector_mutation_free (ElectorMutation *self)
{
  g_free (self->file_name);
  g_free (self->source);
  g_free (self->original);
  g_clear_object (&self->scenario);
  g_clear_pointer (&self->variant, elector_mutation_free);
  g_free (self);
}

static gboolean
copy_program (ElectorMutation *self, const ElectorConfig *config, GError **error)
{
  const ElectorProtocol *protocol = config->protocol;
  g_autoptr (ElectorListing) listing = NULL;

  if (protocol->source != NULL)
    {
      self->file_name = g_strdup (elector_script_get_file_name (protocol->script));
      self->source = g_strdup (protocol->source);
      return TRUE;
    }
  if (protocol->script != NULL || protocol->listing == NULL)
    return elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("This algorithm has no Python source."));
  listing = elector_listing_new (protocol, ELECTOR_LISTING_PYTHON, config->rules);
  self->file_name = g_strconcat (protocol->id, ".py", NULL);
  self->source = g_strdup (elector_listing_get_text (listing));
  return TRUE;
}

static void
copy_scenario (ElectorMutation *self, ElectorScenario *scenario)
{
  const ElectorProtocol *protocol = elector_scenario_get_config (scenario)->protocol;
  ElectorScenarioParts parts;

  for (guint i = 0; i < protocol->n_parameters; i++)
    {
      const ElectorRange *value = &elector_scenario_get_config (scenario)->parameters[i];

      self->parameter_ids[i] = g_intern_string (protocol->parameters[i].id);
      if (!elector_parameter_is_default (&protocol->parameters[i], value))
        self->set_parameters |= 1U << i;
    }
  elector_scenario_parts_copy (&parts, scenario);
  elector_scenario_parts_use_copy (&parts, NULL);
  parts.config.rules = 0;
  if (parts.until == ELECTOR_NEVER)
    parts.until =
        DEFAULT_UNTIL
        + (parts.faults->len > 0 ? g_array_index (parts.faults, ElectorFault, parts.faults->len - 1).time : 0);
  self->scenario = elector_scenario_new (&parts);
}

static ElectorMutation *
mutation_new (ElectorScenario *scenario, guint line, GError **error)
{
  g_autoptr (ElectorMutation) self = g_new0 (ElectorMutation, 1);

  if (!copy_program (self, elector_scenario_get_config (scenario), error)
      || !elector_python_statement_find (self->source, line, &self->statement, error))
    return NULL;
  self->line = line;
  copy_scenario (self, scenario);
  return g_steal_pointer (&self);
}

static GStrv
list_lines (const ElectorProtocol *protocol, guint32 rules)
{
  g_autoptr (ElectorListing) listing = elector_listing_new (protocol, ELECTOR_LISTING_PYTHON, rules);

  return g_strsplit (elector_listing_get_text (listing), "\n", -1);
}

/* Returns the number of the only line with this text, or 0. */
static guint
find_line (GStrv lines, const char *text)
{
  guint found = 0;

  for (guint i = 0; lines[i] != NULL; i++)
    if (g_str_equal (lines[i], text))
      {
        if (found != 0)
          return 0;
        found = i + 1;
      }
  return found;
}

/* Returns the statement's line in the listing with the options that a bug implies, if that bug removes a part of it. */
static guint
find_line_for_bug (const ElectorMutation *self, const ElectorConfig *config, guint bug)
{
  guint32 rules = config->rules | config->protocol->rules[bug].implies;
  g_auto (GStrv) own = g_strsplit (self->source, "\n", -1);
  g_auto (GStrv) sound = list_lines (config->protocol, rules);
  g_auto (GStrv) broken = list_lines (config->protocol, rules | 1U << bug);

  for (guint line = self->statement.first_line; line <= self->statement.last_line; line++)
    if (find_line (sound, own[line - 1]) != 0 && !g_strv_contains ((const char *const *) broken, own[line - 1]))
      return find_line (sound, own[self->statement.first_line - 1]);
  return 0;
}

/* Some lines of a listing matter only with an option, like Raft's commit rule with log-repair. The bug that leaves such
 * a line out implies that option. */
static void
add_variant (ElectorMutation *self, ElectorScenario *scenario)
{
  const ElectorConfig *config = elector_scenario_get_config (scenario);

  for (guint bug = 0; bug < config->protocol->n_rules && config->protocol->script == NULL; bug++)
    {
      guint32 missing = config->protocol->rules[bug].implies & ~config->rules;
      guint line = missing != 0 && !elector_config_has_rule (config, bug) ? find_line_for_bug (self, config, bug) : 0;
      g_autoptr (ElectorScenario) other = NULL;
      ElectorScenarioParts parts;

      if (line == 0)
        continue;
      elector_scenario_parts_copy (&parts, scenario);
      parts.config.rules |= missing;
      other = elector_scenario_new (&parts);
      self->variant = mutation_new (other, line, NULL);
      g_return_if_fail (self->variant != NULL);
      self->variant->line = self->line;
      self->variant->option = config->protocol->rules[g_bit_nth_lsf (missing, -1)].id;
      return;
    }
}

ElectorMutation *
elector_mutation_new_without_line (ElectorScenario *scenario, guint line, GError **error)
{
  ElectorMutation *self = mutation_new (scenario, line, error);

  if (self != NULL)
    add_variant (self, scenario);
  return self;
}

ElectorMutation *
elector_mutation_new_for_changes (ElectorScenario *scenario, const char *original, GError **error)
{
  g_autoptr (ElectorMutation) self = g_new0 (ElectorMutation, 1);

  if (!copy_program (self, elector_scenario_get_config (scenario), error))
    return NULL;
  self->original = g_strdup (original);
  copy_scenario (self, scenario);
  return g_steal_pointer (&self);
}

/* Returns the caller's scenario for a script, with the parameters and faults that the script knows. */
static ElectorScenario *
make_scenario (const ElectorMutation *self, ElectorScript *script)
{
  const ElectorProtocol *protocol = elector_script_get_protocol (script);
  const ElectorConfig *own = elector_scenario_get_config (self->scenario);
  ElectorScenarioParts parts;

  elector_scenario_parts_copy (&parts, self->scenario);
  parts.config.protocol = protocol;
  for (guint i = 0; i < protocol->n_parameters; i++)
    parts.config.parameters[i] = protocol->parameters[i].standard;
  for (guint i = 0; i < ELECTOR_MAX_PARAMETERS && self->parameter_ids[i] != NULL; i++)
    {
      int parameter = elector_protocol_find_parameter (protocol, self->parameter_ids[i]);

      /* An edited constant is one of the changes, so the original keeps its own value. */
      if (parameter >= 0 && (self->original == NULL || (self->set_parameters >> i & 1) != 0))
        parts.config.parameters[parameter] = own->parameters[i];
    }
  elector_scenario_parts_set_protocol (&parts, protocol);
  return elector_scenario_new (&parts);
}

static ElectorScript *
load_mutant (const ElectorMutation *self, GError **error)
{
  gboolean is_edit = self->original != NULL;
  g_autofree char *source =
      is_edit ? g_strdup (self->source) : elector_python_statement_remove (self->source, &self->statement);
  /* The file name gives the algorithm its name, also in a saved run: "Raft without line 27". */
  g_autofree char *file_name = is_edit
                                   ? g_strdup (self->file_name)
                                   : g_strdup_printf ("%.*s-without-line-%u.py", (int) strcspn (self->file_name, "."),
                                                      self->file_name, self->line);
  ElectorScript *script = elector_script_new_python (file_name, source, NULL, error);

  if (script == NULL && !is_edit)
    g_prefix_error (error, _ ("Without line %u, the program does not load: "), self->line);
  return script;
}

static ElectorLineTrial *
compare (ElectorTrialPair *pair)
{
  ElectorLineTrial *trial = elector_trial_find_failure (pair);

  if (trial == NULL && pair->doubt == NULL)
    trial = elector_trial_compare_costs (pair);
  if (trial == NULL)
    trial = elector_line_trial_new_without_finding (pair);
  g_object_unref (pair->original);
  g_object_unref (pair->mutant);
  g_free (pair->searched);
  return trial;
}

static ElectorLineTrial *
try_program (const ElectorMutation *self, GCancellable *cancellable, ElectorTrialProgress progress, gpointer user_data,
             GError **error)
{
  g_autoptr (ElectorScript) original =
      elector_script_new_python (self->file_name, self->original != NULL ? self->original : self->source, NULL, error);
  ElectorScript *mutant = original != NULL ? load_mutant (self, error) : NULL;
  ElectorLineTrial *trial = NULL;

  if (mutant == NULL)
    return NULL;
  trial = compare (&(ElectorTrialPair) {
      .original = make_scenario (self, original),
      .mutant = make_scenario (self, mutant),
      .line = self->line,
      .option = self->option,
      .cancellable = cancellable,
      .progress = progress,
      .user_data = user_data,
  });
  trial->first_line = self->statement.first_line;
  trial->last_line = self->statement.last_line;
  trial->source = g_strdup (self->source);
  trial->script = mutant;

  /* The replies of all the runs are of no further use. */
  elector_script_sleep (mutant);
  return trial;
}

ElectorLineTrial *
elector_mutation_try (const ElectorMutation *self, GCancellable *cancellable, ElectorTrialProgress progress,
                      gpointer user_data, GError **error)
{
  g_autoptr (ElectorLineTrial) trial =
      self->variant != NULL ? try_program (self->variant, cancellable, progress, user_data, NULL) : NULL;

  if (trial != NULL && trial->result != ELECTOR_LINE_RESULT_NOTHING_FOUND)
    return g_steal_pointer (&trial);
  return try_program (self, cancellable, progress, user_data, error);
}

gboolean
elector_line_trial_check (ElectorScenario *scenario, guint line, guint *first_line, guint *last_line, GError **error)
{
  g_autoptr (ElectorMutation) mutation = mutation_new (scenario, line, error);

  if (mutation != NULL && first_line != NULL)
    *first_line = mutation->statement.first_line;
  if (mutation != NULL && last_line != NULL)
    *last_line = mutation->statement.last_line;
  return mutation != NULL;
}
