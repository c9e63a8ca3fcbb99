/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "cli/cli-complete.h"

#include "base/escape.h"
#include "cli/cli.h"
#include "export/export.h"
#include "grading/assignment.h"
#include "lessons/elector-lesson.h"
#include "protocols/registry.h"
#include "run/elector-library.h"
#include "run/scenario-names.h"
#include "textbook/exercise.h"

#include <glib/gi18n.h>
#include <string.h>

typedef struct
{
  const GOptionEntry *const *tables; /* Ends with NULL. */
  char **words;                      /* The command, and the words up to the cursor. */
  const char *word;                  /* The last of them. */
  const char *prefix;                /* The "--option=" that it begins with, or "". */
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
  g_autofree char *candidate = g_strconcat (self->prefix, value, NULL);

  elector_cli_complete_offer (self->word, candidate, description);
}

static void
offer_files (void)
{
  g_print (":files\n");
}

static gboolean
is_command (const Completion *self, const char *name)
{
  return strcmp (self->words[0], name) == 0;
}

/* Returns the option that a word like "-a", "--nodes" or "--nodes=5" names, or NULL. */
static const GOptionEntry *
find_option (const Completion *self, const char *word)
{
  g_autofree char *name = g_strndup (word, strcspn (word, "="));

  for (guint i = 0; self->tables[i] != NULL; i++)
    for (const GOptionEntry *entry = self->tables[i]; entry->long_name != NULL; entry++)
      {
        const char short_form[] = { '-', entry->short_name, '\0' };

        if ((entry->short_name != '\0' && strcmp (name, short_form) == 0)
            || (g_str_has_prefix (name, "--") && name[2] != '\0' && strcmp (name + 2, entry->long_name) == 0))
          return entry;
      }
  return NULL;
}

/* Returns the algorithm that the earlier words choose, by option or by a bundled scenario, or NULL. */
static const ElectorProtocol *
find_algorithm (const Completion *self)
{
  const ElectorProtocol *protocol = NULL;

  for (char **word = self->words + 1; word[1] != NULL; word++)
    {
      const GOptionEntry *option = find_option (self, *word);
      const char *equals = strchr (*word, '=');
      g_autoptr (ElectorScenario) scenario = elector_library_load (*word, NULL);

      if (option != NULL && strcmp (option->long_name, "algorithm") == 0)
        return elector_names_find_protocol (equals != NULL ? equals + 1 : word[1], NULL);
      if (scenario != NULL && !g_str_has_prefix (word[-1], "-"))
        protocol = elector_scenario_get_config (scenario)->protocol;
    }
  return protocol;
}

static void
offer_algorithms (const Completion *self)
{
  for (guint i = 0; i < elector_registry_get_n_protocols (); i++)
    if ((!is_command (self, "solve") || elector_exercise_accepts (elector_registry_get_protocol (i), NULL))
        && (!is_command (self, "check") || !elector_registry_get_protocol (i)->reads_clock))
      offer (self, elector_registry_get_protocol (i)->id, _ (elector_registry_get_protocol (i)->summary));
}

static void
offer_rules (const Completion *self)
{
  const ElectorProtocol *chosen = find_algorithm (self);

  for (guint i = 0; i < elector_registry_get_n_protocols (); i++)
    {
      const ElectorProtocol *protocol = elector_registry_get_protocol (i);

      for (guint k = 0; (chosen == NULL || chosen == protocol) && k < protocol->n_rules; k++)
        offer (self, protocol->rules[k].id, _ (protocol->rules[k].summary));
    }
}

static void
offer_parameters (const Completion *self)
{
  const ElectorProtocol *chosen = find_algorithm (self);

  offer (self, "delay=", NULL);
  offer (self, "loss=", NULL);
  offer (self, "duplicate=", NULL);
  offer (self, "ordered-links=", NULL);
  for (guint i = 0; i < elector_registry_get_n_protocols (); i++)
    {
      const ElectorProtocol *protocol = elector_registry_get_protocol (i);

      for (guint k = 0; (chosen == NULL || chosen == protocol) && k < protocol->n_parameters; k++)
        {
          g_autofree char *setting = g_strconcat (protocol->parameters[k].id, "=", NULL);

          offer (self, setting, _ (protocol->parameters[k].summary));
        }
    }
}

static void
offer_formats (const Completion *self)
{
  if (is_command (self, "draw"))
    {
      for (guint i = 0; i < ELECTOR_N_EXPORT_FORMATS; i++)
        offer (self, elector_export_formats[i].id, _ (elector_export_formats[i].about));
      return;
    }
  offer (self, "text", NULL);
  offer (self, "json", NULL);
  for (guint i = 0; is_command (self, "solve") && i < ELECTOR_N_PAPERS; i++)
    offer (self, elector_export_formats[i].id, _ (elector_export_formats[i].about));
  if (is_command (self, "experiment") || is_command (self, "merge") || is_command (self, "grade"))
    offer (self, "csv", NULL);
  if (is_command (self, "grade"))
    {
      offer (self, "moodle", NULL);
      offer (self, "canvas", NULL);
      offer (self, "gradescope", NULL);
    }
  if (is_command (self, "import"))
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
  for (guint i = 0; i < ELECTOR_N_PROPERTIES; i++)
    offer (self, elector_property_to_id ((ElectorProperty) i), NULL);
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

static void
offer_values (const Completion *self, const GOptionEntry *option)
{
  static const struct
  {
    const char *option;
    void (*offer) (const Completion *self);
  } sources[] = {
    { "algorithm", offer_algorithms },  { "rule", offer_rules },    { "set", offer_parameters },
    { "format", offer_formats },        { "what", offer_subjects }, { "property", offer_properties },
    { "fail-on", offer_failures },      { "paper", offer_sheets },  { "assume", offer_assumptions },
    { "initiators", offer_initiators }, { "no-rule", offer_rules },
  };

  if (option->arg == G_OPTION_ARG_FILENAME || option->arg == G_OPTION_ARG_FILENAME_ARRAY)
    offer_files ();
  for (gsize i = 0; i < G_N_ELEMENTS (sources); i++)
    if (strcmp (option->long_name, sources[i].option) == 0)
      sources[i].offer (self);
}

static void
offer_options (const Completion *self)
{
  offer (self, "--help", _ ("Show the options of this command"));
  for (guint i = 0; self->tables[i] != NULL; i++)
    for (const GOptionEntry *entry = self->tables[i]; entry->long_name != NULL; entry++)
      if (*entry->long_name != '\0' && (entry->flags & G_OPTION_FLAG_HIDDEN) == 0)
        {
          g_autofree char *option = g_strconcat ("--", entry->long_name, NULL);

          offer (self, option, entry->description != NULL ? _ (entry->description) : NULL);
        }
}

static void
offer_scenarios (const Completion *self)
{
  g_auto (GStrv) ids = elector_library_list ();

  for (guint i = 0; ids[i] != NULL; i++)
    {
      g_autoptr (ElectorScenario) scenario = elector_library_load (ids[i], NULL);

      offer (self, ids[i], scenario != NULL ? elector_scenario_get_title (scenario) : NULL);
    }
}

/* Offers the shipped assignments until one is named. */
static void
offer_assignments (const Completion *self)
{
  g_auto (GStrv) ids = elector_assignment_list ();

  for (char **word = self->words + 1; word[1] != NULL; word++)
    if (g_strv_contains ((const char *const *) ids, *word) || g_str_has_suffix (*word, ELECTOR_ASSIGNMENT_ENDING))
      return;
  for (guint i = 0; ids[i] != NULL; i++)
    {
      g_autoptr (ElectorAssignment) assignment = elector_assignment_load (ids[i], NULL);

      offer (self, ids[i], assignment != NULL ? assignment->title : NULL);
    }
}

static void
offer_lessons (const Completion *self)
{
  g_auto (GStrv) ids = elector_library_list_files ("lessons", ".lesson");

  for (guint i = 0; ids[i] != NULL; i++)
    {
      g_autoptr (ElectorLesson) lesson = elector_lesson_load (ids[i], NULL);

      offer (self, ids[i], lesson != NULL ? elector_scenario_get_title (lesson->scenario) : NULL);
    }
}

static void
offer_operands (const Completion *self)
{
  guint n = 0;
  const ElectorPreset *presets = elector_experiment_get_presets (&n);

  if (is_command (self, "solve"))
    return;
  if (find_option (self, "--algorithm") != NULL)
    offer_scenarios (self);
  for (guint i = 0; is_command (self, "experiment") && i < n; i++)
    offer (self, presets[i].id, _ (presets[i].question));
  if (is_command (self, "grade"))
    offer_assignments (self);
  if (is_command (self, "lesson"))
    offer_lessons (self);
  if (!is_command (self, "list"))
    offer_files ();
}

/* Prints the candidates for the last of words, which begin with the command and end with NULL. */
void
elector_cli_complete_options (const GOptionEntry *const *tables, char **words)
{
  guint n_words = g_strv_length (words);
  Completion self = { .tables = tables, .words = words, .word = words[n_words - 1], .prefix = "" };
  const char *previous = words[n_words - 2];
  const GOptionEntry *pending = strchr (previous, '=') == NULL ? find_option (&self, previous) : NULL;
  const GOptionEntry *current = find_option (&self, self.word);
  const char *equals = strchr (self.word, '=');

  if (pending != NULL && pending->arg != G_OPTION_ARG_NONE)
    offer_values (&self, pending);
  else if (current != NULL && equals != NULL)
    {
      g_autofree char *prefix = g_strndup (self.word, (gsize) (equals + 1 - self.word));

      self.prefix = prefix;
      offer_values (&self, current);
    }
  else if (self.word[0] == '-')
    offer_options (&self);
  else
    offer_operands (&self);
}
