/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "cli/cli-correct.h"

#include "cli/cli-commands.h"
#include "cli/cli-mend.h"
#include "cli/cli-words.h"
#include "cli/cli.h"
#include "base/spelling.h"
#include "base/units.h"
#include "logs/import/log-system.h"
#include "script/script.h"

#include <glib/gi18n.h>
#include <string.h>

/* Nobody types a longer command, and mending it would delay the refusal. */
#define LENGTH_MAX 4000

#define CHOICES_MAX 40

/* Returns words, which begin with the command, as a line for a POSIX shell. */
static char *
format_command (char **words)
{
  GString *line = g_string_new ("elector-cli");

  for (guint i = 0; words[i] != NULL; i++)
    {
      gboolean is_plain =
          g_regex_match_simple ("^[A-Za-z0-9_.,:/@%+-][A-Za-z0-9_.,:/@%+=-]*\\z", words[i], G_REGEX_RAW, 0);
      g_autofree char *quoted = is_plain ? g_strdup (words[i]) : g_shell_quote (words[i]);

      g_string_append_printf (line, " %s", quoted);
    }
  return g_string_free (line, FALSE);
}

static GPtrArray *
list_commands (void)
{
  GPtrArray *names = elector_cli_names_new ();

  for (const ElectorCliCommand *command = elector_cli_commands; command->name != NULL; command++)
    elector_cli_names_add (names, command->name, command->summary);
  return names;
}

/* A rehearsal starts the programs that it is given, and a guess must not start what the user's own command has not. */
static gboolean
names_program (char **words)
{
  for (guint i = 0; words[i] != NULL; i++)
    if (elector_script_is_argument (words[i]) || strstr (words[i], "=exec:") != NULL)
      return TRUE;
  return FALSE;
}

/* Returns the respelled words if the command accepts them, or NULL. */
static GStrv
respell (char **words, ElectorCliMending *mending)
{
  g_autoptr (GPtrArray) commands = list_commands ();
  const char *command = elector_cli_names_find (commands, words[0], ELECTOR_CLI_SIMILAR);
  g_auto (GStrv) mended = NULL;

  if (g_strcmp0 (command, words[0]) != 0)
    elector_cli_mending_offer (mending, commands, words[0]);
  if (command == NULL || (!g_str_equal (command, words[0]) && names_program (words))
      || elector_cli_words_rehearse (words))
    return NULL;
  mended = elector_cli_mend (command, words + 1, mending);
  return !g_strv_equal ((const char *const *) mended, (const char *const *) words)
                 && elector_cli_words_rehearse (mended)
             ? g_steal_pointer (&mended)
             : NULL;
}

static char *
add_choices (const char *message, GPtrArray *names)
{
  g_autofree char *choices = NULL;
  guint n_all = names != NULL ? names->len : 0;
  guint n_named = 0;

  for (guint i = 0; i < n_all; i++)
    n_named += strstr (message, ((const ElectorCliName *) names->pdata[i])->name) != NULL;
  /* The message may list the choices itself, or end with the nearest. */
  if (n_named == n_all || (n_named > 2 && 2 * n_named >= n_all) || g_str_has_suffix (message, "?"))
    return g_strdup (message);
  if (n_all > CHOICES_MAX)
    g_ptr_array_set_size (names, CHOICES_MAX / 4);
  choices = elector_cli_names_join (names);
  /* Translators: an error message, and a list of names */
  return g_strdup_printf (n_all > CHOICES_MAX ? _ ("%s; the nearest choices are %s") : _ ("%s; choose from %s"),
                          message, choices);
}

/* --- A forecast for a product that only "diagnose" knows --- */

/* Whether a word names a product: as a word of its name, like "k3s", or else as one of its services or programs. */
static gboolean
names_product (const char *word, const ElectorLogSystem *system, const ElectorProduct *product, gboolean by_service)
{
  g_auto (GStrv) title = g_strsplit_set (product->name, " /", -1);
  char **names = by_service ? product->services : title;

  for (guint i = 0; names[i] != NULL; i++)
    {
      g_autofree char *name = g_strndup (names[i], strcspn (names[i], "="));
      gboolean is_connective = strlen (name) <= 2; /* "in" or "or" */

      if (!is_connective && g_ascii_strcasecmp (name, word) == 0)
        return TRUE;
    }
  return by_service
         && (g_ascii_strcasecmp (system->id, word) == 0 || g_strv_contains ((const char *const *) system->names, word));
}

static const ElectorProduct *
find_product (const GPtrArray *systems, const char *word, const ElectorLogSystem **system)
{
  for (int by_service = FALSE; by_service <= TRUE; by_service++)
    for (guint i = 0; i < systems->len; i++)
      {
        *system = systems->pdata[i];
        for (guint k = 0; k < (*system)->products->len; k++)
          if (names_product (word, *system, (*system)->products->pdata[k], by_service))
            return (*system)->products->pdata[k];
      }
  return NULL;
}

static void
add_setting (GStrvBuilder *words, const char *name, char *value)
{
  g_autofree char *setting = g_strconcat (name, "=", value, NULL);

  g_strv_builder_add_many (words, "--set", setting, NULL);
  g_free (value);
}

/* Adds the timers in which a product differs from the first of its system, which is the one that the preset models. */
static void
add_timers (GStrvBuilder *words, const ElectorSystemPreset *preset, const ElectorLogSystem *system,
            const ElectorProduct *product)
{
  static const char *const timers[ELECTOR_N_SETTINGS] = { [ELECTOR_SETTING_TIMEOUT] = "timeout",
                                                          [ELECTOR_SETTING_HEARTBEAT] = "heartbeat",
                                                          [ELECTOR_SETTING_DEADLINE] = "deadline" };
  const ElectorProduct *modeled = system->products->pdata[0];

  for (guint i = 0; i < ELECTOR_N_SETTINGS; i++)
    {
      int index = timers[i] != NULL ? elector_preset_find_logged (preset, timers[i]) : -1;

      if (index >= 0 && product->defaults[i] != modeled->defaults[i])
        add_setting (
            words, preset->settings[index].name,
            elector_preset_setting_format (&preset->settings[index], (double) product->defaults[i] / ELECTOR_MSEC));
    }
}

/* Adds the options with which a diagnosis simulates a product of Raft that has no preset. */
static void
add_raft_options (GStrvBuilder *words, const ElectorLogSystem *system, const ElectorProduct *product)
{
  ElectorTime timeout = product->defaults[ELECTOR_SETTING_TIMEOUT];
  ElectorRange range = { timeout, (ElectorTime) ((double) timeout * product->timeout_spread) };

  add_setting (words, "election-timeout", elector_format_range (&range));
  add_setting (words, "heartbeat", elector_format_duration (product->defaults[ELECTOR_SETTING_HEARTBEAT]));
  for (char **setting = system->settings; *setting != NULL; setting++)
    if (!g_str_has_prefix (*setting, "election-timeout=") && !g_str_has_prefix (*setting, "heartbeat="))
      g_strv_builder_add_many (words, "--set", *setting, NULL);
  for (char **rule = system->rules; *rule != NULL; rule++)
    g_strv_builder_add_many (words, **rule == '-' ? "--no-rule" : "--rule", *rule + (**rule == '-'), NULL);
}

/* Returns the command for the nearest model of a product, with the user's other words; or NULL if it has no model. */
static GStrv
ask_nearest_model (char **options, const ElectorLogSystem *system, const ElectorProduct *product, char **reason)
{
  const ElectorSystemPreset *preset = elector_preset_find (system->id, NULL);
  gboolean is_raft = system->protocol != NULL && g_str_equal (system->protocol->id, "raft");
  g_autoptr (GStrvBuilder) words = g_strv_builder_new ();

  if (preset == NULL && !is_raft)
    {
      *reason = g_strdup_printf (
          _ ("“elector-cli diagnose” reads the logs of %s, but there is no model for a forecast"), product->name);
      return NULL;
    }
  g_strv_builder_add_many (words, "forecast", preset != NULL ? preset->id : "raft", NULL);
  if (preset != NULL)
    add_timers (words, preset, system, product);
  else
    add_raft_options (words, system, product);
  g_strv_builder_addv (words, (const char **) options);
  /* Translators: a product like "Vault", and the name of a preset */
  *reason = preset != NULL
                ? g_strdup_printf (_ ("for %s, use the preset %s with that product’s default timeouts"), product->name,
                                   preset->id)
                : g_strdup_printf (_ ("%s has no preset; Raft with its default timeouts says which losses it "
                                      "survives, but gives only rough times"),
                                   product->name);
  return g_strv_builder_end (words);
}

/* Returns the first word that names the system of a forecast, or NULL. Adds all other words to options. */
static const char *
take_system (char **words, GStrvBuilder *options)
{
  const GOptionEntry *entries = elector_cli_words_list_options (words[0]);
  const char *name = NULL;

  for (guint i = 1; words[i] != NULL; i++)
    {
      const GOptionEntry *option = elector_cli_words_find_option (entries, words[i]);
      const char *equals = option != NULL ? strchr (words[i], '=') : NULL;
      gboolean value_follows =
          option != NULL && option->arg != G_OPTION_ARG_NONE && equals == NULL && words[i + 1] != NULL;
      gboolean is_system =
          option != NULL ? g_str_equal (option->long_name, "preset") || g_str_equal (option->long_name, "algorithm")
                         : *words[i] != '-';

      if (is_system && name == NULL)
        name = equals != NULL ? equals + 1 : words[i + value_follows];
      else
        g_strv_builder_add_many (options, words[i], value_follows ? words[i + 1] : NULL, NULL);
      i += value_follows;
    }
  return name;
}

/* Sets *reason if a forecast was asked for a name that only a log format knows. Returns a command line, or NULL. */
static char *
redirect_forecast (char **words, char **reason)
{
  g_autoptr (GStrvBuilder) builder = g_strv_builder_new ();
  const char *name = take_system (words, builder);
  g_auto (GStrv) options = g_strv_builder_end (builder);
  gboolean is_unknown = name != NULL && elector_preset_find (name, NULL) == NULL && !elector_cli_is_algorithm (name)
                        && !elector_cli_is_scenario (name);
  g_autoptr (GPtrArray) systems = is_unknown ? elector_log_systems_load (NULL, NULL) : NULL;
  const ElectorLogSystem *system = NULL;
  const ElectorProduct *product = systems != NULL ? find_product (systems, name, &system) : NULL;
  g_auto (GStrv) nearest = product != NULL ? ask_nearest_model (options, system, product, reason) : NULL;

  return nearest != NULL ? format_command (nearest) : NULL;
}

/* Returns the first word that begins with a typographic dash and that the correction has replaced, or NULL. The command
 * took that word for an operand, so its own error names the wrong cause. */
static const char *
find_dashed_option (char **words, char **corrected)
{
  for (guint i = 0; corrected != NULL && words[i] != NULL; i++)
    {
      gboolean has_dash = elector_spelling_is_dash (g_utf8_get_char_validated (words[i], -1));

      if (has_dash && words[i][0] != '-' && !g_strv_contains ((const char *const *) corrected, words[i]))
        return words[i];
    }
  return NULL;
}

/* words begin with the command, and were refused with error. Returns the corrected command line, or NULL. Sets *reason
 * to what was wrong. */
char *
elector_cli_correct (char **words, const GError *error, char **reason)
{
  g_autoptr (GPtrArray) notes = g_ptr_array_new_null_terminated (1, g_free, TRUE);
  g_autofree char *line = g_strjoinv (" ", words);
  ElectorCliMending mending = { error->message, notes };

  /* An error in a file is not one of the words. */
  gboolean is_in_file = g_regex_match_simple ("^\\S+:\\d+: ", error->message, G_REGEX_RAW, 0);
  g_auto (GStrv) corrected = !is_in_file && strlen (line) <= LENGTH_MAX ? respell (words, &mending) : NULL;
  g_autoptr (GPtrArray) choices = mending.choices;
  const char *dashed = find_dashed_option (words, corrected);
  char *redirected = NULL;

  *reason = NULL;
  if (corrected == NULL && g_str_equal (words[0], "forecast"))
    redirected = redirect_forecast (words, reason);
  if (*reason != NULL)
    return redirected;
  if (dashed != NULL)
    *reason = g_strdup_printf (_ ("“%s” begins with a typographic dash instead of a hyphen"), dashed);
  else if (corrected != NULL && notes->len > 0 && error->domain == G_OPTION_ERROR)
    /* Translators: it joins statements like “loss” is a parameter */
    *reason = g_strjoinv (_ (", and "), (char **) notes->pdata);
  else
    *reason = add_choices (error->message, corrected == NULL ? choices : NULL);
  return corrected != NULL ? format_command (corrected) : NULL;
}
