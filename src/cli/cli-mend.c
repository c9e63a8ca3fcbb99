/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "cli/cli-mend.h"

#include "base/spelling.h"
#include "base/units.h"
#include "cli/cli-complete.h"
#include "cli/cli-terminal.h"
#include "cli/cli-words.h"
#include "cli/cli.h"
#include "protocols/registry.h"
#include "run/scenario-names.h"
#include "run/scenario-preset.h"
#include "script/script.h"

#include <glib/gi18n.h>
#include <string.h>

/* An option with its value, or an operand. */
typedef struct
{
  const GOptionEntry *option; /* NULL for an operand, and for an unknown option */
  char *name;                 /* of an option as it is to be written; NULL for an operand */
  char *value;                /* or NULL */
  gboolean is_joined;         /* as in "--name=value" */
} Item;

typedef struct
{
  const char *command;
  const GOptionEntry *options;
  GPtrArray *items;
  ElectorCliMending *mending;
  GPtrArray *operands;             /* the names that the command takes */
  const ElectorProtocol *protocol; /* that the words choose, or NULL */
  ElectorScenario *scenario;       /* what they run, apart from settings and faults */
} Mender;

static void
free_item (gpointer data)
{
  Item *item = data;

  g_free (item->name);
  g_free (item->value);
  g_free (item);
}

static Item *
get_item (const Mender *self, guint i)
{
  return i < self->items->len ? self->items->pdata[i] : NULL;
}

static const GOptionEntry *
find_option (const Mender *self, const char *long_name)
{
  g_autofree char *word = g_strconcat ("--", long_name, NULL);

  return elector_cli_words_find_option (self->options, word);
}

static gboolean
is_option (const Item *item, const char *long_name)
{
  return item->option != NULL && g_str_equal (item->option->long_name, long_name);
}

static Item *
find_item (const Mender *self, const char *long_name)
{
  for (guint i = 0; i < self->items->len; i++)
    if (is_option (get_item (self, i), long_name))
      return get_item (self, i);
  return NULL;
}

/* Takes value. */
static void
set_value (Item *item, char *value)
{
  g_free (item->value);
  item->value = value;
}

/* Makes item another option, with a value that it takes. */
static void
set_option (Item *item, const GOptionEntry *option, char *value)
{
  g_free (item->name);
  *item = (Item) { option, g_strconcat ("--", option->long_name, NULL), item->value, FALSE };
  set_value (item, value);
}

/* Removes the operand that follows an item, and returns it; or NULL. */
static char *
take_next (Mender *self, guint i)
{
  Item *next = get_item (self, i + 1);
  char *value = next != NULL && next->name == NULL ? g_steal_pointer (&next->value) : NULL;

  if (value != NULL)
    g_ptr_array_remove_index (self->items, i + 1);
  return value;
}

/* Returns the value of an unknown option: after "=", or the next word. */
static char *
take_value (Mender *self, guint i)
{
  return get_item (self, i)->value != NULL ? g_steal_pointer (&get_item (self, i)->value) : take_next (self, i);
}

/* --- Words --- */

static gboolean
takes_value (const GOptionEntry *option)
{
  return option->arg != G_OPTION_ARG_NONE;
}

/* Tells "-araft" from a long option that lacks a hyphen, like "-algorithm". Any word would do as a file for -o. */
static gboolean
has_attached_value (const Mender *self, const char *bare)
{
  if (strpbrk (bare, "0123456789.") != NULL)
    return TRUE;
  for (const GOptionEntry *option = self->options; option->long_name != NULL; option++)
    if (strncmp (option->long_name, bare, MIN (strlen (bare), 3)) == 0)
      return FALSE;
  return strlen (bare) > 1 && *bare != 'o';
}

/* Reads an option, also with a typographic dash, with one dash for two, and as "-n5". */
static void
read_option (const Mender *self, Item *item, const char *word)
{
  g_autofree char *head = g_strndup (word, strcspn (word, "="));
  g_autofree char *plain = elector_spelling_normalize (head);
  const char *bare = plain + strspn (plain, "-");
  g_autofree char *letter = g_strdup_printf ("-%c", *bare);
  const GOptionEntry *short_option = elector_cli_words_find_option (self->options, letter);
  gboolean may_have_value = short_option != NULL && takes_value (short_option) && bare == plain + 1;

  if (may_have_value && has_attached_value (self, bare))
    {
      g_autofree char *whole = elector_spelling_normalize (word);

      *item = (Item) { short_option, g_strdup (letter), g_strdup (whole + strlen (letter)), FALSE };
      return;
    }
  item->value = strchr (word, '=') != NULL ? g_strdup (strchr (word, '=') + 1) : NULL;
  item->option = strlen (bare) == 1 ? short_option : find_option (self, bare);
  item->name = strlen (bare) == 1 ? g_strdup (letter) : g_strconcat ("--", bare, NULL);
  item->is_joined = item->value != NULL && strlen (bare) > 1;
}

static void
read_items (Mender *self, char **words)
{
  gboolean has_ended = FALSE;

  for (guint i = 0; words[i] != NULL; i++)
    {
      g_autofree char *plain = elector_spelling_normalize (words[i]);
      Item *item = g_new0 (Item, 1);

      g_ptr_array_add (self->items, item);
      if (has_ended || plain[0] != '-' || !g_ascii_isalpha (plain[strspn (plain, "-")]))
        item->value = g_strdup (words[i]);
      else
        read_option (self, item, words[i]);
      if (item->option != NULL && takes_value (item->option) && item->value == NULL && words[i + 1] != NULL)
        item->value = g_strdup (words[++i]);
      has_ended |= item->name == NULL && g_str_equal (words[i], "--");
    }
}

static GStrv
write_items (const Mender *self)
{
  g_autoptr (GStrvBuilder) builder = g_strv_builder_new ();

  g_strv_builder_add (builder, self->command);
  for (guint i = 0; i < self->items->len; i++)
    {
      const Item *item = get_item (self, i);
      g_autofree char *joined = item->is_joined ? g_strconcat (item->name, "=", item->value, NULL) : NULL;

      if (item->name != NULL)
        g_strv_builder_add (builder, joined != NULL ? joined : item->name);
      if (item->value != NULL && joined == NULL)
        g_strv_builder_add (builder, item->value);
    }
  return g_strv_builder_end (builder);
}

/* --- What is run --- */

static gboolean
runs_scenario (const Mender *self)
{
  return find_option (self, "fault") != NULL;
}

static gboolean
is_known_operand (const Mender *self, const char *word)
{
  return g_file_test (word, G_FILE_TEST_EXISTS) || elector_script_is_argument (word)
         || g_strcmp0 (elector_cli_names_find (self->operands, word, ELECTOR_CLI_SAME), word) == 0
         || (runs_scenario (self) && (elector_cli_is_algorithm (word) || elector_cli_is_scenario (word)));
}

/* Whether the item is the first one, or at least not what may be the value of an unknown option. */
static gboolean
is_operand (const Mender *self, guint i)
{
  const Item *before = i > 0 ? get_item (self, i - 1) : NULL;

  return get_item (self, i)->name == NULL
         && (before == NULL || before->name == NULL || before->option != NULL || before->value != NULL);
}

/* Finds out what the words run, as far as they are valid. */
static void
find_scenario (Mender *self)
{
  const Item *algorithm = find_item (self, "algorithm");
  g_auto (GStrv) algorithms =
      algorithm != NULL && algorithm->value != NULL ? g_strsplit (algorithm->value, ",", 2) : NULL;
  ElectorCliScenario options = { .algorithm = algorithms != NULL ? algorithms[0] : NULL };
  char *rest[2] = { NULL };
  g_autoptr (ElectorRun) run = NULL;

  for (guint i = 0; i < self->items->len; i++)
    {
      Item *item = get_item (self, i);

      if (item->value == NULL)
        continue;
      if (item->name == NULL && options.algorithm == NULL && rest[0] == NULL && elector_cli_is_algorithm (item->value))
        options.algorithm = item->value;
      else if (item->name == NULL && rest[0] == NULL && elector_cli_is_scenario (item->value))
        rest[0] = item->value;
      else if (is_option (item, "preset"))
        options.preset = item->value;
      else if (is_option (item, "ids"))
        options.ids = item->value;
      else if (is_option (item, "nodes") && strpbrk (item->value, ",.") == NULL)
        options.nodes = item->value;
    }
  options.rest = rest[0] != NULL ? rest : NULL;
  elector_cli_set_silent (TRUE);
  run = find_option (self, "algorithm") != NULL ? elector_cli_scenario_make_run (&options, NULL) : NULL;
  elector_cli_set_silent (FALSE);
  g_clear_object (&self->scenario);
  self->scenario = run != NULL ? g_object_ref (elector_run_get_scenario (run))
                               : elector_scenario_new_standard (elector_registry_get_protocol (0),
                                                                ELECTOR_STANDARD_NODES, ELECTOR_STANDARD_SEED);
  self->protocol = run != NULL && (options.algorithm != NULL || options.rest != NULL || options.preset != NULL)
                       ? elector_scenario_get_config (self->scenario)->protocol
                       : NULL;
}

/* --- Names --- */

/* The options that take a name of which the user may have made an option or an operand, by precedence. */
static const struct
{
  const char *option;
  const char *note;
} kinds[] = {
  { "set", N_ ("“%s” is a parameter") },    { "rule", N_ ("“%s” is a rule") },
  { "fault", N_ ("“%s” is a fault") },      { "algorithm", N_ ("“%s” is an algorithm") },
  { "format", N_ ("“%s” is a format") },    { "what", N_ ("“%s” is a kind of picture") },
  { "measure", N_ ("“%s” is a measure") },  { "property", N_ ("“%s” is a property") },
  { "fail-on", N_ ("“%s” is a property") }, { "assume", N_ ("“%s” is an assumption") },
};

void
elector_cli_mending_offer (ElectorCliMending *self, GPtrArray *names, const char *word)
{
  g_autofree char *quoted = g_strdup_printf (_ ("“%s”"), word);

  if (self->choices != NULL || strstr (self->message, *word == '-' ? word : quoted) == NULL)
    return;
  elector_cli_names_sort (names, word);
  self->choices = g_ptr_array_ref (names);
}

static GPtrArray *
list_values (const Mender *self, const char *long_name)
{
  if (find_option (self, long_name) == NULL)
    return elector_cli_names_new ();
  return elector_cli_list_values (self->command, long_name, self->protocol,
                                  self->scenario != NULL ? elector_scenario_get_preset (self->scenario)->preset : NULL);
}

/* Returns the name that word is a spelling of, or else offers the names and returns word. */
static char *
respell (const Mender *self, GPtrArray *names, const char *word)
{
  const char *name = elector_cli_names_find (names, word, ELECTOR_CLI_SIMILAR);

  if (g_strcmp0 (name, word) != 0)
    elector_cli_mending_offer (self->mending, names, word);
  return g_strdup (name != NULL ? name : word);
}

static void
add_note (Mender *self, const char *format, const char *name)
{
  g_autoptr (GString) note = g_string_new (format);

  g_string_replace (note, "%s", name, 1);
  g_ptr_array_add (self->mending->notes, g_strdup (note->str));
}

/* Whether an option exists, and one more of it would not override an earlier value. */
static gboolean
has_room (const Mender *self, const GOptionEntry *option)
{
  gboolean adds_up =
      option != NULL && option->arg == G_OPTION_ARG_STRING_ARRAY && !g_str_equal (option->long_name, "sites");

  return adds_up || (option != NULL && find_item (self, option->long_name) == NULL);
}

/* Makes an item the option of one kind, with a name of that kind. A value that has no place there prevents that. */
static void
adopt_name (Mender *self, guint i, guint kind, const char *name, gboolean is_negated)
{
  const char *long_name = kinds[kind].option;
  Item *item = get_item (self, i);
  gboolean is_rule = g_str_equal (long_name, "rule");
  gboolean is_setting = g_str_equal (long_name, "set");
  g_autofree char *value = NULL;
  gboolean is_on = TRUE;

  if (is_negated && !is_rule)
    return;
  if (is_setting || g_str_equal (long_name, "fault"))
    value = take_value (self, i);
  else if (item->value != NULL && !(is_rule && elector_parse_boolean (item->value, &is_on)))
    return;
  if (is_on == is_negated)
    long_name = "no-rule";
  if (!has_room (self, find_option (self, long_name)))
    return;
  set_option (item, find_option (self, long_name), g_strjoin (is_setting ? "=" : " ", name, value, NULL));
  add_note (self, _ (kinds[kind].note), name);
}

/* Looks the word up among the options and the names of all kinds at once, so that it must be unambiguous. */
static void
mend_unknown_option (Mender *self, guint i)
{
  Item *item = get_item (self, i);
  g_autofree char *typed = g_strdup (item->name);
  const char *word = typed + strspn (typed, "-");
  g_autoptr (GPtrArray) choices = elector_cli_list_option_names (self->options, "--");
  g_autoptr (GPtrArray) all = elector_cli_list_option_names (self->options, "");
  const char *name = elector_cli_names_find (all, word, ELECTOR_CLI_SAME);
  guint ends[G_N_ELEMENTS (kinds) + 1] = { all->len };
  gboolean is_negated = FALSE;
  const GOptionEntry *option = NULL;

  elector_cli_mending_offer (self->mending, choices, typed);
  for (guint kind = 0; kind < G_N_ELEMENTS (kinds); kind++)
    {
      g_autoptr (GPtrArray) names = list_values (self, kinds[kind].option);

      for (guint k = 0; k < names->len; k++)
        elector_cli_names_add (all, ((const ElectorCliName *) names->pdata[k])->name, NULL);
      ends[kind + 1] = all->len;
    }
  name = name != NULL ? name : elector_cli_names_find (all, word, ELECTOR_CLI_SIMILAR);
  is_negated = name == NULL && g_str_has_prefix (word, "no-");
  name = is_negated ? elector_cli_names_find (all, word + strlen ("no-"), ELECTOR_CLI_SAME) : name;
  option = name != NULL && !is_negated ? find_option (self, name) : NULL;
  if (option != NULL && !g_str_equal (name, "help") && has_room (self, option)
      && (takes_value (option) || item->value == NULL))
    {
      set_option (item, option, takes_value (option) ? take_value (self, i) : NULL);
      g_ptr_array_add (self->mending->notes, g_strdup_printf (_ ("“%s” may mean “--%s”"), typed, name));
    }
  for (guint kind = 0; kind < G_N_ELEMENTS (kinds); kind++)
    for (guint k = ends[kind]; k < ends[kind + 1]; k++)
      if (((const ElectorCliName *) all->pdata[k])->name == name)
        adopt_name (self, i, kind, name, is_negated);
}

/* --- Operands --- */

/* Makes an option of an operand that is left over. */
static void
mend_stray (Mender *self, guint i)
{
  Item *item = get_item (self, i);
  g_auto (GStrv) parts = g_strsplit (item->value, "=", 2);
  g_autofree char *word = g_strdup (item->value);
  gboolean is_fault = strchr (word, ' ') != NULL
                      || (elector_parse_duration (word, &(ElectorTime) { 0 }, NULL) && get_item (self, i + 1) != NULL
                          && get_item (self, i + 1)->name == NULL);

  if (is_fault && runs_scenario (self))
    set_option (item, find_option (self, "fault"), g_strdup (word));
  else if (parts[0] != NULL && (strpbrk (parts[0], "./") == NULL || elector_preset_find_owner (parts[0]) != NULL))
    {
      item->name = g_strconcat ("--", parts[0], NULL);
      set_value (item, g_strdup (parts[1]));
      mend_unknown_option (self, i);
    }
}

/* Gives the operands after a fault to that fault: the shell has split it. */
static void
join_fault (Mender *self, guint i)
{
  Item *item = get_item (self, i);

  while (item->value != NULL && get_item (self, i + 1) != NULL && get_item (self, i + 1)->name == NULL
         && !is_known_operand (self, get_item (self, i + 1)->value))
    {
      g_autofree char *next = take_next (self, i);

      set_value (item, g_strconcat (item->value, " ", next, NULL));
    }
}

static void
mend_first_operand (Mender *self)
{
  Item *item = get_item (self, 0);

  if (item != NULL && item->name == NULL && !is_known_operand (self, item->value)
      && strpbrk (item->value, "./ ") == NULL)
    set_value (item, respell (self, self->operands, item->value));
}

/* "experiment" takes a list of algorithms. */
static void
merge_operands (Mender *self)
{
  Item *first = get_item (self, 0);

  while (g_str_equal (self->command, "experiment") && get_item (self, 1) != NULL && first->name == NULL
         && get_item (self, 1)->name == NULL && elector_names_find_protocol (get_item (self, 1)->value, NULL) != NULL)
    {
      g_autofree char *next = take_next (self, 0);

      set_value (first, g_strconcat (first->value, ",", next, NULL));
    }
  if (first != NULL && first->name == NULL && strchr (first->value, ',') != NULL
      && g_str_equal (self->command, "experiment") && !is_known_operand (self, first->value))
    set_option (first, find_option (self, "algorithm"), g_strdup (first->value));
}

static void
mend_structure (Mender *self)
{
  gboolean takes_one = find_option (self, "algorithm") != NULL;
  guint n_operands = 0;

  for (guint i = 0; i < self->items->len; i++)
    {
      Item *item = get_item (self, i);

      if (item->name != NULL && item->option == NULL)
        mend_unknown_option (self, i);
      else if (takes_one && is_operand (self, i) && (!is_known_operand (self, item->value) || n_operands++ > 0))
        mend_stray (self, i);
      if (is_option (item, "fault"))
        join_fault (self, i);
      if (is_option (item, "set") && item->value != NULL && strchr (item->value, '=') == NULL)
        {
          g_autofree char *next = take_next (self, i);

          set_value (item, g_strjoin ("=", g_strdelimit (item->value, ": ", '='), next, NULL));
        }
    }
}

/* --- Values --- */

static gboolean
is_product_setting (const Mender *self, const char *name)
{
  g_auto (ElectorScenarioParts) parts = { 0 };

  elector_scenario_parts_copy (&parts, self->scenario);
  return elector_scenario_parts_knows_setting (&parts, name);
}

static void
mend_setting (Mender *self, guint i)
{
  Item *item = get_item (self, i);
  g_auto (GStrv) parts = g_strsplit (item->value, "=", 2);
  g_autoptr (GPtrArray) names = list_values (self, "set");
  g_autofree char *name = NULL;

  if (parts[0] == NULL || is_product_setting (self, parts[0]))
    return;
  name = respell (self, names, parts[0]);
  set_value (item, g_strjoin ("=", name, parts[1], NULL));
  if (elector_cli_names_find (names, name, ELECTOR_CLI_SAME) != NULL)
    return;

  /* It may be a rule, or an option. */
  g_free (item->name);
  *item = (Item) { NULL, g_strconcat ("--", name, NULL), item->value, FALSE };
  set_value (item, g_strdup (parts[1]));
  mend_unknown_option (self, i);
}

/* An option whose values have names. One that may also be a program or a list keeps those. */
static void
mend_name (Mender *self, Item *item)
{
  g_autoptr (GPtrArray) names = list_values (self, item->option->long_name);

  if (item->value == NULL || strpbrk (item->value, ",./:") != NULL
      || (is_option (item, "algorithm") && runs_scenario (self) && elector_cli_is_algorithm (item->value)))
    return;
  if (is_option (item, "algorithm") && elector_cli_is_scenario (item->value) && runs_scenario (self))
    {
      g_clear_pointer (&item->name, g_free);
      *item = (Item) { .value = item->value };
      return;
    }
  set_value (item, respell (self, names, item->value));
}

static void
mend_value (Mender *self, guint i)
{
  Item *item = get_item (self, i);

  if (item->value != NULL && is_option (item, "set"))
    mend_setting (self, i);
  if (item->option == NULL || item->value == NULL || is_option (item, "set"))
    return;
  if (is_option (item, "fault"))
    set_value (item, elector_cli_mend_fault (item->value, elector_scenario_get_config (self->scenario),
                                             find_option (self, "sweep") == NULL || find_item (self, "measure") != NULL,
                                             self->mending));
  else
    mend_name (self, item);
}

/* Returns the command with its mended arguments. */
GStrv
elector_cli_mend (const char *command, char **arguments, ElectorCliMending *mending)
{
  const GOptionEntry *options = elector_cli_words_list_options (command);
  g_autoptr (GPtrArray) items = g_ptr_array_new_with_free_func (free_item);
  g_autoptr (GPtrArray) operands = elector_cli_list_operands (command, options);
  Mender self = { command, options, items, mending, operands };
  GStrv words = NULL;

  read_items (&self, arguments);
  merge_operands (&self);
  mend_first_operand (&self);
  if (find_item (&self, "algorithm") != NULL)
    mend_name (&self, find_item (&self, "algorithm"));
  if (find_item (&self, "preset") != NULL)
    mend_name (&self, find_item (&self, "preset"));
  find_scenario (&self);
  mend_structure (&self);
  find_scenario (&self);
  for (guint i = 0; i < items->len; i++)
    mend_value (&self, i);
  words = write_items (&self);
  g_object_unref (self.scenario);
  return words;
}
