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
  ElectorCliMatch level;
  GPtrArray *items;
  GPtrArray *notes;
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

static void
add_option (Mender *self, const char *long_name, char *value)
{
  Item *item = g_new0 (Item, 1);

  set_option (item, find_option (self, long_name), value);
  g_ptr_array_add (self->items, item);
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

/* Reads an option, also with a typographic dash, with one dash for two, and as "-n5". */
static void
read_option (const Mender *self, Item *item, const char *word)
{
  g_autofree char *head = g_strndup (word, strcspn (word, "="));
  g_autofree char *plain = elector_spelling_normalize (head);
  const char *bare = plain + strspn (plain, "-");
  g_autofree char *letter = g_strdup_printf ("-%c", *bare);
  const GOptionEntry *short_option = elector_cli_words_find_option (self->options, letter);

  item->value = strchr (word, '=') != NULL ? g_strdup (strchr (word, '=') + 1) : NULL;
  item->option = strlen (bare) == 1 ? short_option : find_option (self, bare);
  item->name = strlen (bare) == 1 ? g_strdup (letter) : g_strconcat ("--", bare, NULL);
  item->is_joined = item->value != NULL && strlen (bare) > 1;
  if (item->option == NULL && short_option != NULL && takes_value (short_option) && bare == plain + 1
      && g_ascii_isdigit (bare[1]))
    set_option (item, short_option, g_strdup (bare + 1));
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
         || (runs_scenario (self) && elector_cli_is_algorithm (word));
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

/* If the words choose no algorithm, chooses the first one that has a rule or parameter. */
static void
choose_owner (Mender *self, const char *id)
{
  for (guint i = 0; self->protocol == NULL && i < elector_registry_get_n_protocols (); i++)
    {
      const ElectorProtocol *protocol = elector_registry_get_protocol (i);

      if (elector_protocol_find_rule (protocol, id) < 0 && elector_protocol_find_parameter (protocol, id) < 0)
        continue;
      if (i == 0 || find_item (self, "algorithm") != NULL)
        return;
      add_option (self, "algorithm", g_strdup (protocol->id));
      find_scenario (self);
    }
}

/* A word that is a product's setting calls for its preset, in place of none, of its bare algorithm, or of "kafka" for
 * "kafka-partition". */
static void
choose_preset (Mender *self)
{
  const ElectorSystemPreset *preset = NULL;
  const ElectorSystemPreset *chosen = elector_scenario_get_preset (self->scenario)->preset;
  Item *named = find_item (self, find_item (self, "preset") != NULL ? "preset" : "algorithm");

  if (named == NULL)
    named = get_item (self, 0);
  for (guint i = 0; preset == NULL && i < self->items->len; i++)
    {
      const Item *item = get_item (self, i);
      const char *word =
          item->value != NULL && (item->name == NULL || is_option (item, "set")) ? item->value : item->name;
      g_autofree char *name = g_strndup (word + strspn (word, "-"), strcspn (word + strspn (word, "-"), "=:"));

      preset = elector_preset_find_owner (name);
    }
  if (preset == NULL || find_option (self, "preset") == NULL || preset == chosen)
    return;
  if (self->protocol == NULL && find_item (self, "preset") == NULL)
    add_option (self, "preset", g_strdup (preset->id));
  else if (named->value != NULL
           && (self->protocol == NULL || g_str_equal (named->value, preset->algorithm)
               || g_str_has_prefix (preset->id, named->value)))
    set_option (named, find_option (self, "preset"), g_strdup (preset->id));
  find_scenario (self);
}

/* "--system etcd" and the like: an unknown option with the name of a preset. */
static void
mend_preset (Mender *self)
{
  for (guint i = 0; find_option (self, "preset") != NULL && find_item (self, "preset") == NULL && i < self->items->len;
       i++)
    {
      Item *item = get_item (self, i);
      const Item *next = get_item (self, i + 1);
      const char *value = item->value == NULL && next != NULL && next->name == NULL ? next->value : item->value;

      if (item->name != NULL && item->option == NULL && value != NULL && elector_preset_find (value, NULL) != NULL)
        set_option (item, find_option (self, "preset"), take_value (self, i));
    }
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

/* Returns the value of an option that word may mean, or NULL. */
static char *
find_value (const Mender *self, const char *long_name, const char *word, ElectorCliMatch level)
{
  g_autoptr (GPtrArray) names = NULL;

  if (find_option (self, long_name) == NULL)
    return NULL;
  names =
      elector_cli_list_values (self->command, long_name, self->protocol,
                               self->scenario != NULL ? elector_scenario_get_preset (self->scenario)->preset : NULL);
  return g_strdup (elector_cli_names_find (names, word, level));
}

static void
add_note (Mender *self, const char *format, const char *name)
{
  g_autoptr (GString) note = g_string_new (format);

  g_string_replace (note, "%s", name, 1);
  g_ptr_array_add (self->notes, g_strdup (note->str));
}

static gboolean
means_false (const char *value)
{
  gboolean is_on = TRUE;

  return value != NULL && (g_str_equal (value, "off") || (elector_parse_boolean (value, &is_on) && !is_on));
}

/* Makes an item the option of one kind, with the name that word means. */
static gboolean
adopt_name (Mender *self, guint i, guint kind, const char *word, ElectorCliMatch level)
{
  const char *long_name = kinds[kind].option;
  Item *item = get_item (self, i);
  gboolean is_rule = g_str_equal (long_name, "rule");
  gboolean is_negated = is_rule && g_str_has_prefix (word, "no-") && level == ELECTOR_CLI_SAME;
  g_autofree char *name = find_value (self, long_name, word, level);
  g_autofree char *value = NULL;

  is_negated &= name == NULL;
  if (is_negated)
    name = find_value (self, long_name, word + strlen ("no-"), level);
  if (name == NULL || (level == ELECTOR_CLI_RELATED && kind > 2))
    return FALSE;
  if (g_str_equal (long_name, "set") && (value = take_value (self, i)) == NULL)
    return FALSE;
  if (value != NULL)
    set_option (item, find_option (self, long_name), g_strconcat (name, "=", value, NULL));
  else if (g_str_equal (long_name, "fault"))
    {
      value = take_value (self, i);
      set_option (item, find_option (self, long_name), g_strjoin (" ", word, value, NULL));
    }
  else
    {
      gboolean turns_off =
          is_rule && (is_negated || means_false (item->value)) && find_option (self, "no-rule") != NULL;

      set_option (item, find_option (self, turns_off ? "no-rule" : long_name), g_strdup (name));
    }
  add_note (self, _ (kinds[kind].note), name);
  return TRUE;
}

static gboolean
adopt_option (Mender *self, guint i, const char *word, ElectorCliMatch level)
{
  g_autoptr (GPtrArray) names = elector_cli_list_option_names (self->options, "");
  const char *name = elector_cli_names_find (names, word, level);
  const GOptionEntry *option = name != NULL ? find_option (self, name) : NULL;
  g_autofree char *typed = g_strdup (get_item (self, i)->name);

  if (option == NULL || g_str_equal (name, "help"))
    return FALSE;
  set_option (get_item (self, i), option, takes_value (option) ? take_value (self, i) : NULL);
  g_ptr_array_add (self->notes, g_strdup_printf (_ ("“%s” may mean “--%s”"), typed, name));
  return TRUE;
}

/* A better match of any kind goes before a worse one. */
static void
mend_unknown_option (Mender *self, guint i)
{
  const Item *item = get_item (self, i);
  g_autofree char *word = g_strdup (item->name + strspn (item->name, "-"));

  for (ElectorCliMatch level = ELECTOR_CLI_SAME; level <= self->level; level++)
    {
      if (adopt_option (self, i, word, level))
        return;
      for (guint kind = 0; kind < G_N_ELEMENTS (kinds); kind++)
        if (adopt_name (self, i, kind, word, level))
          return;
    }
}

/* --- Operands --- */

static gboolean
is_count (const char *word)
{
  return g_ascii_string_to_unsigned (word, 10, 1, ELECTOR_MAX_NODES, NULL, NULL);
}

/* Makes an option of an operand that is left over. */
static void
mend_stray (Mender *self, guint i)
{
  Item *item = get_item (self, i);
  g_auto (GStrv) parts = g_strsplit (item->value, "=", 2);
  g_autofree char *word = g_strdup (item->value);
  gboolean is_fault = strchr (word, ' ') != NULL
                      || (elector_parse_duration (word, &(ElectorTime) { 0 }, NULL) && !is_count (word)
                          && get_item (self, i + 1) != NULL && get_item (self, i + 1)->name == NULL);

  if (is_fault && runs_scenario (self))
    set_option (item, find_option (self, "fault"), g_strdup (word));
  else if (is_count (word) && find_option (self, "nodes") != NULL)
    set_option (item, find_option (self, "nodes"), g_strdup (word));
  else if (strchr (word, '.') != NULL && g_str_equal (self->command, "draw") && find_item (self, "output") == NULL)
    set_option (item, find_option (self, "output"), g_strdup (word));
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
  const char *name = NULL;

  if (item == NULL || item->name != NULL || is_known_operand (self, item->value)
      || strpbrk (item->value, "./ ") != NULL)
    return;
  name = elector_cli_names_find (self->operands, item->value, self->level);
  if (name != NULL)
    set_value (item, g_strdup (name));
}

/* "list" takes one word, of which the last one that it knows says most. "experiment" takes a list of algorithms. */
static void
merge_operands (Mender *self)
{
  Item *first = get_item (self, 0);

  while (first != NULL && first->name == NULL && get_item (self, 1) != NULL && get_item (self, 1)->name == NULL)
    {
      gboolean are_algorithms = g_str_equal (self->command, "experiment")
                                && elector_names_find_protocol (get_item (self, 1)->value, NULL) != NULL;
      g_autofree char *next = are_algorithms || g_str_equal (self->command, "list") ? take_next (self, 0) : NULL;

      if (next == NULL)
        break;
      if (are_algorithms || is_known_operand (self, next))
        set_value (first, are_algorithms ? g_strconcat (first->value, ",", next, NULL) : g_steal_pointer (&next));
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
is_valid_setting (const Mender *self, const char *name, const char *value)
{
  g_auto (ElectorScenarioParts) parts = { 0 };
  g_auto (GStrv) values = g_strsplit (value, ",", 2);

  elector_scenario_parts_copy (&parts, self->scenario);
  return elector_scenario_parts_set (&parts, name, value, NULL)
         || (values[0] != NULL && values[1] != NULL && elector_scenario_parts_set (&parts, name, values[0], NULL));
}

/* Returns value with the unit that makes it valid, if it lacks one. A fraction may be a share. */
static char *
add_unit (const Mender *self, const char *name, const char *value)
{
  char *end = NULL;
  double number = g_ascii_strtod (value, &end);
  g_autofree char *percentage = elector_format_share ((guint) (CLAMP (number, 0, 1) * ELECTOR_PER_MILLION + 0.5));
  g_autofree char *share = number < 1 && *end == '\0' ? g_strdup (percentage) : g_strconcat (value, "%", NULL);
  g_autofree char *duration = g_strconcat (value, number < 10 ? "s" : "ms", NULL);

  if (is_valid_setting (self, name, value) || end == value)
    return g_strdup (value);
  if (is_valid_setting (self, name, duration))
    return g_steal_pointer (&duration);
  return is_valid_setting (self, name, share) ? g_steal_pointer (&share) : g_strdup (value);
}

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
  g_autofree char *name = parts[0] != NULL ? find_value (self, "set", parts[0], ELECTOR_CLI_SAME) : NULL;
  g_autofree char *value = NULL;

  /* A product's setting has its own unit, so a refused value lacks none. */
  if (parts[0] != NULL && is_product_setting (self, parts[0]))
    return;
  if (name == NULL && parts[0] != NULL)
    {
      /* It may be a similar parameter, a rule, or an option. */
      g_free (item->name);
      *item = (Item) { NULL, g_strconcat ("--", parts[0], NULL), item->value, FALSE };
      set_value (item, g_strdup (parts[1]));
      mend_unknown_option (self, i);
      if (is_option (item, "set"))
        mend_setting (self, i);
    }
  if (name == NULL || parts[1] == NULL)
    return;
  choose_owner (self, name);
  value = add_unit (self, name, parts[1]);
  set_value (item, g_strconcat (name, "=", value, NULL));
}

/* In an experiment with a product, a fault needs no time. "pause 3s" is one of the leader, and one stall is a pause. */
static gboolean
mend_untimed_fault (const Mender *self, Item *item)
{
  const ElectorConfig *config = elector_scenario_get_config (self->scenario);
  g_autofree char *kind = g_strdup (item->value);
  const char *rest = elector_split_word (kind);
  g_autofree char *whole = g_strjoin (g_ascii_isdigit (*rest) ? " leader for " : " ",
                                      g_str_equal (kind, "stall") ? "pause" : kind, rest, NULL);

  if (!g_str_equal (self->command, "experiment") || elector_scenario_get_preset (self->scenario)->preset == NULL
      || find_item (self, "measure") != NULL)
    return FALSE;
  if (elector_fault_parse_planned (&(ElectorFault) { 0 }, whole, config, NULL))
    set_value (item, g_steal_pointer (&whole));
  return elector_fault_parse_planned (&(ElectorFault) { 0 }, item->value, config, NULL);
}

static void
mend_fault (Mender *self, guint i)
{
  Item *item = get_item (self, i);

  if (mend_untimed_fault (self, item))
    return;
  set_value (item, elector_cli_mend_fault (item->value, elector_scenario_get_config (self->scenario), self->level));
  for (guint k = 0; k < i; k++)
    {
      Item *before = get_item (self, k);
      char *joined = is_option (before, "fault") && before->value != NULL
                         ? elector_cli_join_faults (before->value, item->value)
                         : NULL;

      if (joined == NULL)
        continue;
      set_value (before, joined);
      g_clear_pointer (&item->name, g_free);
      g_clear_pointer (&item->value, g_free);
      item->is_joined = FALSE;
      return;
    }
}

/* An option whose values have names. One that may also be a program or a list keeps those. */
static void
mend_name (Mender *self, Item *item)
{
  g_autofree char *name = NULL;

  if (strpbrk (item->value, ",./:") != NULL
      || (is_option (item, "algorithm") && runs_scenario (self) && elector_names_find_preset (item->value) != NULL))
    return;
  if (is_option (item, "algorithm") && elector_cli_is_scenario (item->value) && !elector_cli_is_algorithm (item->value)
      && elector_names_find_protocol (item->value, NULL) == NULL && runs_scenario (self))
    {
      g_clear_pointer (&item->name, g_free);
      *item = (Item) { .value = item->value };
      return;
    }
  name = find_value (self, item->option->long_name, item->value,
                     is_option (item, "algorithm") ? MIN (self->level, ELECTOR_CLI_SIMILAR) : self->level);
  if (name == NULL)
    return;
  set_value (item, g_strdup (name));
  if (is_option (item, "rule") || is_option (item, "no-rule"))
    choose_owner (self, name);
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
    mend_fault (self, i);
  else if (g_strcmp0 (item->option->arg_description, "TIME") == 0)
    {
      if (!elector_parse_duration (item->value, &(ElectorTime) { 0 }, NULL) && g_ascii_isdigit (*item->value))
        set_value (item, g_strconcat (item->value, "s", NULL));
    }
  else
    mend_name (self, item);
}

/* "draw" needs a file, unless it writes text. */
static void
add_output (Mender *self)
{
  const Item *format = find_item (self, "format");
  g_auto (GStrv) words = write_items (self);

  if (!g_str_equal (self->command, "draw") || find_item (self, "output") != NULL || elector_cli_words_rehearse (words))
    return;
  for (guint i = 1; find_item (self, "output") == NULL; i++)
    {
      g_autofree char *path =
          g_strdup_printf ("run-%u.%s", i, format != NULL && format->value != NULL ? format->value : "svg");

      if (!g_file_test (path, G_FILE_TEST_EXISTS))
        add_option (self, "output", g_steal_pointer (&path));
    }
}

/* Returns the command with its mended arguments. Adds a sentence to notes for each word of another kind. */
GStrv
elector_cli_mend (const char *command, char **arguments, ElectorCliMatch level, GPtrArray *notes)
{
  const GOptionEntry *options = elector_cli_words_list_options (command);
  g_autoptr (GPtrArray) items = g_ptr_array_new_with_free_func (free_item);
  g_autoptr (GPtrArray) operands = elector_cli_list_operands (command, options);
  Mender self = { command, options, level, items, notes, operands };
  GStrv words = NULL;

  read_items (&self, arguments);
  merge_operands (&self);
  mend_first_operand (&self);
  if (find_item (&self, "algorithm") != NULL && find_item (&self, "algorithm")->value != NULL)
    mend_name (&self, find_item (&self, "algorithm"));
  mend_preset (&self);
  if (find_item (&self, "preset") != NULL && find_item (&self, "preset")->value != NULL)
    mend_name (&self, find_item (&self, "preset"));
  find_scenario (&self);
  choose_preset (&self);
  mend_structure (&self);
  find_scenario (&self);
  for (guint i = 0; i < items->len; i++)
    mend_value (&self, i);
  add_output (&self);
  words = write_items (&self);
  g_object_unref (self.scenario);
  return words;
}
