/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "base/error.h"
#include "base/spelling.h"
#include "base/units.h"
#include "experiments/deployment/deployment.h"

#include <glib/gi18n-lib.h>

#define TEXT_MAX 4000

/* --- Reading --- */

/* Reads a word like "PSA" or "P-S-A". */
static gboolean
parse_letters (const ElectorSystemPreset *preset, const char *word, ElectorRoleCounts *members)
{
  for (; *word != '\0'; word += 1 + strspn (word + 1, "- "))
    {
      guint role = 0;

      while (role < preset->n_roles
             && (preset->roles[role].letters == NULL
                 || strchr (preset->roles[role].letters, g_ascii_toupper (*word)) == NULL))
        role++;
      if (role == preset->n_roles)
        return FALSE;
      members->of[role]++;
    }
  return TRUE;
}

static gboolean
refuse_role (const ElectorSystemPreset *preset, const char *name, GError **error)
{
  g_autoptr (GString) roles = g_string_new (NULL);

  for (guint role = 0; role < preset->n_roles; role++)
    g_string_append_printf (roles, "%s%s", role > 0 ? ", " : "", preset->roles[role].id);
  return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("the preset %s has no role “%s”; it has %s"), preset->id, name,
                         roles->str);
}

/* Reads "2 data", "arbiter", "3" or "PSA". */
static gboolean
parse_item (ElectorDeployment *self, const char *text, ElectorRoleCounts *members, GError **error)
{
  g_auto (GStrv) parts = g_regex_split_simple ("^([-0-9.]+)\\s*[x×]?\\s*", text, 0, 0);
  gboolean has_number = g_strv_length (parts) == 3;
  const char *name = has_number ? parts[2] : text;
  gboolean is_bare = g_regex_match_simple ("^(members?|nodes?)?$", name, G_REGEX_CASELESS, 0);
  int role = is_bare ? 0 : elector_preset_find_role (self->preset, name);
  guint64 n = 1;

  self->is_stated |= !is_bare;
  if (role < 0)
    return (!has_number && parse_letters (self->preset, name, members)) || refuse_role (self->preset, name, error);
  if (has_number && !elector_parse_number (parts[1], 0, ELECTOR_MAX_NODES, &n, error))
    return FALSE;
  members->of[role] += (guint) n;
  return TRUE;
}

static gboolean
parse_site (ElectorDeployment *self, const char *text, gboolean is_alone, GError **error)
{
  const char *mark = strpbrk (text, ":=");
  const char *list = mark != NULL ? mark + 1 : text;
  g_autofree char *name = g_strndup (text, mark != NULL ? (gsize) (mark - text) : 0);
  g_auto (GStrv) items = g_regex_split_simple ("[,+]|\\band\\b|(?<=\\pL)\\s+(?=[1-9])", list, G_REGEX_CASELESS, 0);

  /* "1,2,3" lists nodes, and "arbiter=1" names no site: read as sizes, both would give another cluster. */
  if (g_regex_match_simple ("[:=]|(^|,)\\s*\\d+\\s*,\\s*\\d+\\s*(,|$)", list, 0, 0)
      || (elector_preset_find_role (self->preset, g_strstrip (name)) > 0
          && g_regex_match_simple ("^[\\d\\s]*$", list, 0, 0)))
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX,
                           _ ("cannot read “%s”: write numbers and roles, like “East: 2 %s | West: 1 %s”"), text,
                           self->preset->roles[0].plural, self->preset->roles[self->preset->n_roles - 1].singular);
  if ((mark != NULL || !is_alone) && !elector_sites_add (&self->sites, name, error))
    return FALSE;
  for (char **item = items; *item != NULL; item++)
    if (*g_strstrip (*item) != '\0' && !parse_item (self, *item, &self->members[self->sites.n_sites], error))
      return FALSE;
  return elector_deployment_count (self, self->members[self->sites.n_sites], 0) > 0
         || elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("“%s” has no members"), text);
}

/* As in --sites, a plus sign separates sites that are numbers, have names, or repeat a role. In "2 data + 1 arbiter",
 * it does not. */
gboolean
elector_deployment_parse (ElectorDeployment *self, const ElectorSystemPreset *preset, const char *text, GError **error)
{
  g_autofree char *plain = elector_spelling_normalize (text);
  g_auto (GStrv) sites = NULL;
  gboolean adds_sites = FALSE;

  *self = (ElectorDeployment) { preset };
  if (strlen (plain) > TEXT_MAX)
    return elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("the list has more than %d characters"), TEXT_MAX);
  adds_sites = strpbrk (plain, "|;") == NULL
               && g_regex_match_simple ("(^|\\+)\\s*\\d+\\s*(\\+|$)|\\+.*[:=]|\\d\\s*(\\pL{4}).*\\+\\s*\\d+\\s*\\3",
                                        plain, 0, 0);
  sites = g_strsplit_set (plain, adds_sites ? "+" : "|;", -1);
  for (guint i = 0; sites[i] != NULL; i++)
    if (*g_strstrip (sites[i]) != '\0' && !parse_site (self, sites[i], sites[1] == NULL, error))
      return FALSE;
  return TRUE;
}

/* --- Writing --- */

char *
elector_role_format_count (const ElectorPresetRole *role, guint n)
{
  if (role == NULL)
    return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%u member", "%u members", n), n);
  return g_strdup_printf ("%u %s", n, _ (n == 1 ? role->singular : role->plural));
}

static GString *
append_members (GString *text, const ElectorSystemPreset *preset, ElectorRoleCounts members, gboolean is_prose)
{
  gsize start = text->len;

  for (guint role = 0; role < preset->n_roles; role++)
    if (members.of[role] > 0)
      {
        g_autofree char *item = is_prose ? elector_role_format_count (&preset->roles[role], members.of[role])
                                         : g_strdup_printf ("%u %s", members.of[role], preset->roles[role].id);

        g_string_append_printf (text, "%s%s", text->len > start ? ", " : "", item);
      }
  return text;
}

char *
elector_deployment_format_members (const ElectorDeployment *self, ElectorRoleCounts members)
{
  return g_string_free (append_members (g_string_new (NULL), self->preset, members, TRUE), FALSE);
}

char *
elector_deployment_format (const ElectorDeployment *self, gboolean is_prose)
{
  GString *text = append_members (g_string_new (NULL), self->preset, self->members[ELECTOR_NO_SITE], is_prose);

  for (guint site = 1; site <= self->sites.n_sites; site++)
    {
      g_string_append_printf (text, "%s%s: ", text->len > 0 ? " | " : "", elector_sites_get_name (&self->sites, site));
      append_members (text, self->preset, self->members[site], is_prose);
    }
  return g_string_free (text, FALSE);
}
