/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "run/scenario-names.h"

#include "base/error.h"
#include "base/spelling.h"
#include "protocols/registry.h"
#include "script/script.h"

#include <glib/gi18n-lib.h>

/* Returns an array of borrowed ids that ends with NULL. Free it with g_free(). */
typedef const char **(*ListIds) (const ElectorProtocol *protocol);

static const char **
list_rules (const ElectorProtocol *protocol)
{
  const char **ids = g_new0 (const char *, protocol->n_rules + 1);

  for (guint i = 0; i < protocol->n_rules; i++)
    ids[i] = protocol->rules[i].id;
  return ids;
}

static const char **
list_parameters (const ElectorProtocol *protocol)
{
  const char **ids = g_new0 (const char *, protocol->n_parameters + 1);

  for (guint i = 0; i < protocol->n_parameters; i++)
    ids[i] = protocol->parameters[i].id;
  return ids;
}

/* Returns the index of the id that name stands for, or -1. An exact match wins. */
static int
find (const char *const *ids, const char *name)
{
  for (int i = 0; ids[i] != NULL; i++)
    if (g_str_equal (ids[i], name))
      return i;
  for (int i = 0; ids[i] != NULL; i++)
    if (elector_spelling_is_same_name (ids[i], name))
      return i;
  return -1;
}

/* Adds a hint to *error: the algorithm that has this name, or else a similar name among ids. */
static void
add_hint (GError **error, const char *name, const char *const *ids, ListIds list)
{
  for (guint i = 0; error != NULL && i < elector_registry_get_n_protocols (); i++)
    {
      const ElectorProtocol *other = elector_registry_get_protocol (i);
      g_autofree const char **other_ids = list (other);

      if (find (other_ids, name) >= 0)
        {
          g_autofree char *message = (*error)->message;

          /* Translators: an error message about a rule or parameter, and three times the id of an algorithm */
          (*error)->message = g_strdup_printf (_ ("%s; %s has it: use “-a %s”, or “algorithm=%s” in a file"), message,
                                               other->id, other->id, other->id);
          return;
        }
    }
  elector_spelling_suggest (error, name, ids);
}

/* Returns the id of the parameter or option that the real system calls name, or NULL. An algorithm declares such names
 * itself, or has them from the preset that it is based on. */
static const char *
find_native (const ElectorProtocol *protocol, const char *name)
{
  g_autofree char *dotted = g_strdelimit (g_ascii_strdown (name, -1), "-_", '.');
  const ElectorProtocol *base = protocol->script != NULL ? elector_script_get_base (protocol->script) : NULL;
  const ElectorSystemPreset *owner = elector_preset_find_owner (name);
  const ElectorPresetSetting *found = NULL;

  for (const ElectorNativeSetting *setting = protocol->native_settings; setting != NULL && setting->name != NULL;
       setting++)
    if (g_str_equal (setting->name, dotted))
      return setting->id;
  if (owner == NULL || !g_str_equal (owner->id, (base != NULL ? base : protocol)->id))
    return NULL;
  found = &owner->settings[elector_preset_find_setting (owner, name)];
  return found->rule != NULL ? found->rule : found->parameter;
}

/* Adds a hint to *error if name is what a real system calls a parameter or an option, and returns whether it is. */
gboolean
elector_names_hint_at_setting (GError **error, const ElectorProtocol *protocol, const char *name)
{
  g_autofree char *key = g_strndup (name, strcspn (name, "="));
  const char *id = error != NULL ? find_native (protocol, key) : NULL;
  const ElectorSystemPreset *owner = error != NULL ? elector_preset_find_owner (key) : NULL;
  gboolean is_rule = id != NULL && elector_protocol_find_rule (protocol, id) >= 0;
  gboolean is_known = is_rule || (id != NULL && elector_protocol_find_parameter (protocol, id) >= 0);
  g_autofree char *message = is_known || owner != NULL ? (*error)->message : NULL;

  if (is_known)
    /* Translators: an error message, and twice the id of an option or parameter */
    (*error)->message = g_strdup_printf (is_rule ? _ ("%s; see the option “%s” (--rule %s)")
                                                 : _ ("%s; see the parameter “%s” (--set %s=…)"),
                                         message, id, id);
  else if (owner != NULL)
    /* Translators: an error message, and twice the id of a preset */
    (*error)->message = g_strdup_printf (_ ("%s; it is a setting of “--preset=%s”, or of “preset=%s” in a file"),
                                         message, owner->id, owner->id);
  return message != NULL;
}

/* Textbooks name some algorithms after their authors. Returns the id for such a name, or else the name. */
static const char *
translate_textbook_name (const char *name)
{
  static const char *const names[][2] = {
    { "chang-roberts", "ring" },     { "lcr", "ring" },      { "garcia-molina", "bully" },
    { "hs", "hirschberg-sinclair" }, { "zab", "zookeeper" },
  };

  for (guint i = 0; i < G_N_ELEMENTS (names); i++)
    if (elector_spelling_is_same_name (names[i][0], name))
      return names[i][1];
  return name;
}

static void
list_algorithms (GError **error, const char **ids)
{
  g_autofree char *list = NULL;
  g_autofree char *message = NULL;

  if (error == NULL)
    return;
  list = g_strjoinv (", ", (char **) ids);
  message = (*error)->message;
  /* Translators: an error message, and a list of names */
  (*error)->message = g_strdup_printf (_ ("%s (the algorithms are %s)"), message, list);
}

/* Returns NULL with ELECTOR_ERROR set if there is no such algorithm. */
const ElectorProtocol *
elector_names_find_protocol (const char *name, GError **error)
{
  guint n = elector_registry_get_n_protocols ();
  g_autofree const char **ids = g_new0 (const char *, n + 1);
  int found = -1;

  for (guint i = 0; i < n; i++)
    ids[i] = elector_registry_get_protocol (i)->id;
  found = find (ids, name);
  if (found < 0)
    found = find (ids, translate_textbook_name (name));
  if (found >= 0)
    return elector_registry_get_protocol ((guint) found);
  elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("there is no algorithm “%s”"), name);
  list_algorithms (error, ids);
  elector_spelling_suggest (error, name, ids);
  return NULL;
}

/* Returns the preset that is named in place of an algorithm, or NULL. An algorithm of that name goes first. */
const ElectorSystemPreset *
elector_names_find_preset (const char *algorithm)
{
  return elector_names_find_protocol (algorithm, NULL) == NULL ? elector_preset_find (algorithm, NULL) : NULL;
}

/* Whether a shipped algorithm has this id, but a user's program could have it in an earlier release. */
static gboolean
was_free (const char *id)
{
  /* The algorithms of the first release that ran programs. This list never grows. */
  static const char *const always_taken[] = {
    "bully", "raft", "ring", "lease", "kraft", "ring-list", "hirschberg-sinclair", "zookeeper", NULL,
  };
  const ElectorProtocol *owner = elector_registry_find_protocol (id);
  gboolean is_shipped = owner != NULL && !elector_protocol_is_users (owner);

  return is_shipped && !g_strv_contains (always_taken, id);
}

/* A program with the name of a shipped algorithm gets the prefix "my-". Returns the id that it has in the files of
 * releases without that algorithm, or NULL. */
const char *
elector_names_get_former_id (const ElectorProtocol *protocol)
{
  const char *id = NULL;

  if (protocol->script == NULL || !g_str_has_prefix (protocol->id, "my-"))
    return NULL;
  id = protocol->id + strlen ("my-");
  return was_free (id) ? id : NULL;
}

gboolean
elector_names_is_former_id (const ElectorProtocol *protocol, const char *name)
{
  const char *id = elector_names_get_former_id (protocol);

  return id != NULL && elector_spelling_is_same_name (id, name);
}

/* Returns the index of a rule, or -1 with ELECTOR_ERROR set. */
int
elector_names_find_rule (const ElectorProtocol *protocol, const char *name, GError **error)
{
  g_autofree const char **ids = list_rules (protocol);
  int found = find (ids, name);

  if (found >= 0)
    return found;
  elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("the algorithm has no option “%s”"), name);
  if (!elector_names_hint_at_setting (error, protocol, name))
    add_hint (error, name, ids, list_rules);
  return -1;
}

/* Returns the index of a parameter of the algorithm, or -1 with ELECTOR_ERROR set. */
int
elector_names_find_parameter (const ElectorProtocol *protocol, const char *name, GError **error)
{
  g_autofree const char **ids = list_parameters (protocol);
  int found = find (ids, name);

  if (found >= 0)
    return found;
  elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("there is no parameter “%s”"), name);
  if (!elector_names_hint_at_setting (error, protocol, name))
    add_hint (error, name, ids, list_parameters);
  return -1;
}

static char *
format_bugs (const ElectorConfig *config, guint32 by_design)
{
  const ElectorProtocol *protocol = config->protocol;
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < protocol->n_rules; i++)
    if (elector_config_has_rule (config, i) && elector_rule_is_bug (&protocol->rules[i]))
      {
        g_string_append (text, text->len > 0 ? " · " : "");
        /* Translators: %s is the name of an option */
        g_string_append_printf (text, (by_design >> i & 1) != 0 ? _ ("Variant: %s") : _ ("Bug: %s"),
                                elector_rule_get_title (&protocol->rules[i]));
      }
  return g_string_free (text, text->len == 0);
}

/* Returns the bugs that are turned on, like "Bug: Forgets its vote", translated; or NULL. */
char *
elector_names_format_bugs (const ElectorConfig *config)
{
  return format_bugs (config, 0);
}

/* The same, but the options in the bit set by_design are called variants. */
char *
elector_names_format_deviations (const ElectorConfig *config, guint32 by_design)
{
  return format_bugs (config, by_design);
}
