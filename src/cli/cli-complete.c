/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "cli/cli-complete.h"

#include "base/escape.h"
#include "cli/cli-words.h"
#include "cli/cli.h"
#include "export/export.h"
#include "grading/assignment.h"
#include "protocols/registry.h"
#include "run/scenario-names.h"
#include "textbook/exercise.h"

#include <glib/gi18n.h>
#include <string.h>

/* Collects what may stand at a place. */
typedef struct
{
  const char *command;
  const ElectorProtocol *protocol;   /* that the other words choose, or NULL */
  const ElectorSystemPreset *preset; /* likewise */
  GPtrArray *names;
} Completion;

/* Prints a candidate if it begins with the word at the cursor. description may be NULL. */
void
elector_cli_complete_offer (const char *word, const char *candidate, const char *description)
{
  g_autofree char *line = NULL;
  g_autofree char *name = NULL;

  if (!g_str_has_prefix (candidate, word))
    return;
  name = elector_escape_terminal (candidate);
  line = elector_escape_terminal (description != NULL ? description : "");
  g_print ("%s\t%s\n", name, line);
}

static void
offer (const Completion *self, const char *value, const char *description)
{
  elector_cli_names_add (self->names, value, description);
}

static void
offer_topic (const Completion *self, const char *topic)
{
  g_autoptr (GPtrArray) names = elector_cli_names_list (topic);

  for (guint i = 0; i < names->len; i++)
    {
      const ElectorCliName *name = names->pdata[i];

      offer (self, name->name, name->summary);
    }
}

static gboolean
is_command (const Completion *self, const char *name)
{
  return strcmp (self->command, name) == 0;
}

/* --- Values --- */

static gboolean
accepts (const Completion *self, const ElectorProtocol *protocol)
{
  if (is_command (self, "solve"))
    return elector_exercise_accepts (protocol, NULL);
  return !is_command (self, "check") || !protocol->reads_clock;
}

/* A product may stand for an algorithm, except in a textbook exercise. */
static void
offer_algorithms (const Completion *self)
{
  for (guint i = 0; i < elector_registry_get_n_protocols (); i++)
    if (accepts (self, elector_registry_get_protocol (i)))
      offer (self, elector_registry_get_protocol (i)->id, _ (elector_registry_get_protocol (i)->summary));
  for (guint i = 0; !is_command (self, "solve") && elector_preset_get (i) != NULL; i++)
    if (accepts (self, elector_registry_find_protocol (elector_preset_get (i)->algorithm)))
      offer (self, elector_preset_get (i)->id, _ (elector_preset_get (i)->summary));
}

static void
offer_rules (const Completion *self)
{
  elector_cli_names_add_rules (self->names, self->protocol);
}

static void
offer_parameters (const Completion *self)
{
  if (self->preset != NULL)
    elector_cli_names_add_settings (self->names, self->preset);
  elector_cli_names_add_parameters (self->names, self->protocol);
}

static void
offer_presets (const Completion *self)
{
  offer_topic (self, "presets");
}

static void
offer_faults (const Completion *self)
{
  offer_topic (self, "faults");
}

static void
offer_measures (const Completion *self)
{
  offer_topic (self, "measures");
}

static void
offer_axes (const Completion *self)
{
  offer (self, "events", NULL);
  offer (self, "time", NULL);
}

static void
offer_formats (const Completion *self)
{
  if (is_command (self, "draw"))
    {
      for (guint i = 0; i < ELECTOR_N_EXPORT_FORMATS; i++)
        offer (self, elector_export_formats[i].id, _ (elector_export_formats[i].about));
      offer (self, "lesson", _ ("Slides"));
      return;
    }
  offer (self, "text", NULL);
  offer (self, "json", NULL);
  for (guint i = 0; is_command (self, "solve") && i < ELECTOR_N_PAPERS; i++)
    offer (self, elector_export_formats[i].id, _ (elector_export_formats[i].about));
  if (is_command (self, "experiment") || is_command (self, "forecast") || is_command (self, "merge")
      || is_command (self, "grade"))
    offer (self, "csv", NULL);
  if (is_command (self, "grade"))
    {
      offer (self, "moodle", NULL);
      offer (self, "canvas", NULL);
      offer (self, "gradescope", NULL);
    }
  if (is_command (self, "import") || is_command (self, "diagnose"))
    offer (self, "markdown", NULL);
}

static void
offer_subjects (const Completion *self)
{
  for (guint i = 0; i < ELECTOR_N_RUN_EXPORTS; i++)
    offer (self, elector_export_subjects[i], NULL);
}

static void
offer_properties (const Completion *self)
{
  offer_topic (self, "properties");
}

static void
offer_failures (const Completion *self)
{
  offer_properties (self);
  offer (self, "any", NULL);
}

static void
offer_sheets (const Completion *self)
{
  for (guint i = 0; i < ELECTOR_N_SHEET_SIZES; i++)
    offer (self, elector_sheet_sizes[i].id, NULL);
}

static void
offer_assumptions (const Completion *self)
{
  for (guint i = 0; i < ELECTOR_N_ASSUMPTIONS; i++)
    offer (self, elector_assumptions[i].id, NULL);
}

static void
offer_initiators (const Completion *self)
{
  offer (self, "all", NULL);
}

/* protocol may be NULL, for any, and preset for none. */
GPtrArray *
elector_cli_list_values (const char *command, const char *option, const ElectorProtocol *protocol,
                         const ElectorSystemPreset *preset)
{
  static const struct
  {
    const char *option;
    void (*offer) (const Completion *self);
  } sources[] = {
    { "algorithm", offer_algorithms },  { "rule", offer_rules },    { "set", offer_parameters },
    { "format", offer_formats },        { "what", offer_subjects }, { "property", offer_properties },
    { "fail-on", offer_failures },      { "paper", offer_sheets },  { "assume", offer_assumptions },
    { "initiators", offer_initiators }, { "no-rule", offer_rules }, { "fault", offer_faults },
    { "measure", offer_measures },      { "axis", offer_axes },     { "preset", offer_presets },
  };
  Completion self = { command, protocol, preset, elector_cli_names_new () };

  for (gsize i = 0; i < G_N_ELEMENTS (sources); i++)
    if (strcmp (option, sources[i].option) == 0)
      sources[i].offer (&self);
  return self.names;
}

/* --- Options and operands --- */

GPtrArray *
elector_cli_list_option_names (const GOptionEntry *options, const char *dashes)
{
  GPtrArray *names = elector_cli_names_new ();

  for (const GOptionEntry *entry = options; entry->long_name != NULL; entry++)
    if (*entry->long_name != '\0' && (entry->flags & G_OPTION_FLAG_HIDDEN) == 0)
      {
        g_autofree char *option = g_strconcat (dashes, entry->long_name, NULL);

        elector_cli_names_add (names, option, entry->description != NULL ? _ (entry->description) : NULL);
      }
  return names;
}

GPtrArray *
elector_cli_list_operands (const char *command, const GOptionEntry *options)
{
  Completion self = { .command = command, .names = elector_cli_names_new () };

  if (is_command (&self, "experiment"))
    offer_topic (&self, "experiments");
  if (elector_cli_words_find_option (options, "--algorithm") != NULL)
    offer_algorithms (&self);
  if (elector_cli_words_find_option (options, "--fault") != NULL && !is_command (&self, "forecast"))
    offer_topic (&self, "scenarios");
  if (is_command (&self, "grade"))
    offer_topic (&self, "assignments");
  if (is_command (&self, "lesson"))
    offer_topic (&self, "lessons");
  for (guint i = 0; is_command (&self, "list") && elector_cli_topics[i].id != NULL; i++)
    offer (&self, elector_cli_topics[i].id, _ (elector_cli_topics[i].heading));
  if (is_command (&self, "list"))
    offer_algorithms (&self);
  return self.names;
}

/* --- Completion --- */

/* Returns the preset that an earlier word names, as an operand or as the value of an option; or NULL. */
static const ElectorSystemPreset *
find_preset (char **words)
{
  const ElectorSystemPreset *preset = NULL;

  for (char **word = words + 1; preset == NULL && word[1] != NULL; word++)
    preset = elector_preset_find (strchr (*word, '=') != NULL ? strchr (*word, '=') + 1 : *word, NULL);
  return preset;
}

/* Returns the algorithm that the earlier words choose, by its name or by a bundled scenario, or NULL. */
static const ElectorProtocol *
find_algorithm (const GOptionEntry *options, char **words)
{
  const ElectorSystemPreset *preset = find_preset (words);
  const ElectorProtocol *protocol = preset != NULL ? elector_names_find_protocol (preset->algorithm, NULL) : NULL;

  for (char **word = words + 1; word[1] != NULL; word++)
    {
      const GOptionEntry *option = elector_cli_words_find_option (options, *word);
      const char *equals = strchr (*word, '=');
      g_autoptr (ElectorScenario) scenario = elector_cli_load_bundled (*word);
      const ElectorProtocol *named = scenario != NULL ? elector_scenario_get_config (scenario)->protocol
                                                      : elector_names_find_protocol (*word, NULL);

      if (option != NULL && strcmp (option->long_name, "algorithm") == 0)
        return elector_names_find_protocol (equals != NULL ? equals + 1 : word[1], NULL);
      if (named != NULL && !g_str_has_prefix (word[-1], "-"))
        protocol = named;
    }
  return protocol;
}

/* Prints and frees names, each between prefix and suffix. */
static void
print_names (GPtrArray *names, const char *word, const char *prefix, const char *suffix)
{
  for (guint i = 0; i < names->len; i++)
    {
      const ElectorCliName *name = names->pdata[i];
      g_autofree char *candidate = g_strconcat (prefix, name->name, suffix, NULL);

      elector_cli_complete_offer (word, candidate, name->summary);
    }
  g_ptr_array_unref (names);
}

static void
print_files (void)
{
  g_print (":files\n");
}

/* A fault has spaces, which the shells' completions do not quote. */
static void
print_values (const GOptionEntry *options, const GOptionEntry *option, char **words, const char *prefix)
{
  if (option->arg == G_OPTION_ARG_FILENAME || option->arg == G_OPTION_ARG_FILENAME_ARRAY)
    print_files ();
  if (strcmp (option->long_name, "fault") != 0)
    print_names (
        elector_cli_list_values (words[0], option->long_name, find_algorithm (options, words), find_preset (words)),
        words[g_strv_length (words) - 1], prefix, strcmp (option->long_name, "set") == 0 ? "=" : "");
}

/* "grade" takes one assignment, and then only files. */
static gboolean
has_assignment (char **words, const GPtrArray *names)
{
  for (char **word = words + 1; strcmp (words[0], "grade") == 0 && word[1] != NULL; word++)
    if (elector_cli_names_find (names, *word, ELECTOR_CLI_SAME) != NULL
        || g_str_has_suffix (*word, ELECTOR_ASSIGNMENT_ENDING))
      return TRUE;
  return FALSE;
}

/* Prints the candidates for the last of words, which begin with the command and end with NULL. */
void
elector_cli_complete_options (const GOptionEntry *options, char **words)
{
  guint n_words = g_strv_length (words);
  const char *word = words[n_words - 1];
  const char *previous = words[n_words - 2];
  const GOptionEntry *pending =
      strchr (previous, '=') == NULL ? elector_cli_words_find_option (options, previous) : NULL;
  const GOptionEntry *current = elector_cli_words_find_option (options, word);
  g_autofree char *prefix = g_strndup (word, strcspn (word, "=") + 1);

  if (pending != NULL && pending->arg != G_OPTION_ARG_NONE)
    print_values (options, pending, words, "");
  else if (current != NULL && strchr (word, '=') != NULL)
    print_values (options, current, words, prefix);
  else if (word[0] == '-')
    print_names (elector_cli_list_option_names (options, "--"), word, "", "");
  else
    {
      g_autoptr (GPtrArray) names = elector_cli_list_operands (words[0], options);

      if (!has_assignment (words, names))
        print_names (g_steal_pointer (&names), word, "", "");
      if (strcmp (words[0], "list") != 0 && strcmp (words[0], "solve") != 0)
        print_files ();
    }
}
