/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "base/error.h"
#include "base/spelling.h"
#include "base/units.h"
#include "experiments/deployment/deployment.h"

#include <glib/gi18n-lib.h>

#define TEXT_MAX 4000

/* What separates the entries in the list of one site. */
#define SEPARATOR "(?:[,+&]|\\band\\b)"

/* A count, as in "2 data", "2x data" or "data x2". A sign or a fraction is captured so that it can be refused. */
#define COUNT "(?:^| )(?:[x×*] ?)?([-.]?[0-9][-0-9.]*)(?: ?[x×*])?"

/* The singular and the plural of a role's name share at least so many letters. */
#define STEM_LENGTH 3

/* --- Reading a list of members --- */

typedef enum
{
  FORM_NAME,        /* "arbiter" or "A" */
  FORM_LETTER,      /* one of the letters of "PSA" */
  FORM_COUNT,       /* "2" */
  FORM_COUNT_FIRST, /* "2 data" */
  FORM_COUNT_LAST,  /* "data 2" */
} Form;

/* Members of one role, and how they were written. */
typedef struct
{
  guint role;
  guint n;
  Form form;
  gboolean names_role;        /* unlike "2" and "2 nodes" */
  gboolean may_be_id;         /* "voter 2", unlike "voters 2" */
  char stem[STEM_LENGTH + 1]; /* tells the names of one role apart, like "primary" and "secondary" */
} Item;

static gboolean
matches (const char *pattern, const char *text)
{
  return g_regex_match_simple (pattern, text, G_REGEX_CASELESS, 0);
}

/* Whether a name leaves the role open, which then is the preset's first. */
static gboolean
is_generic (const char *name)
{
  return matches ("^(members?|nodes?)?$", name);
}

static int
find_role (const ElectorSystemPreset *preset, const char *name)
{
  return is_generic (name) ? 0 : elector_preset_find_role (preset, name);
}

static gboolean
is_plural (const ElectorSystemPreset *preset, const char *name)
{
  return find_role (preset, name) >= 0 && matches ("s\\W*$", name);
}

static gboolean
has_same_name (const Item *one, const Item *other)
{
  return one->role == other->role && g_ascii_strcasecmp (one->stem, other->stem) == 0;
}

/* Reads a word like "PSA" or "P-S-A". */
static gboolean
parse_letters (const ElectorSystemPreset *preset, const char *word, GArray *items)
{
  Form form = strlen (word) > 1 ? FORM_LETTER : FORM_NAME;

  for (; *word != '\0'; word += 1 + strspn (word + 1, "- "))
    {
      guint role = 0;

      while (role < preset->n_roles
             && (preset->roles[role].letters == NULL
                 || strchr (preset->roles[role].letters, g_ascii_toupper (*word)) == NULL))
        role++;
      if (role == preset->n_roles)
        return FALSE;
      g_array_append_vals (items, &(Item) { role, 1, form, TRUE }, 1);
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

static gboolean
refuse_text (const ElectorSystemPreset *preset, const char *text, const char *cause, GError **error)
{
  /* Translators: what the user has typed, why it is unclear, and two roles */
  return elector_refuse (error, ELECTOR_ERROR_SYNTAX,
                         _ ("cannot read “%s”: %s; write numbers and roles, like “East: 2 %s | West: 1 %s”"), text,
                         cause, preset->roles[0].plural, preset->roles[preset->n_roles - 1].singular);
}

/* count is NULL in FORM_NAME. */
static gboolean
add_item (const ElectorSystemPreset *preset, const char *name, const char *count, Form form, GArray *items,
          GError **error)
{
  int role = find_role (preset, name);
  Item item = { .form = *name == '\0' ? FORM_COUNT : form, .names_role = !is_generic (name) };
  guint64 n = 1;

  if (role < 0)
    return (count == NULL && parse_letters (preset, name, items)) || refuse_role (preset, name, error);
  if (count == NULL && is_plural (preset, name))
    return refuse_text (preset, name, _ ("the number of these members is missing"), error);
  if (count != NULL && !elector_parse_number (count, 0, ELECTOR_MAX_NODES, &n, error))
    return FALSE;
  item.role = (guint) role;
  item.n = (guint) n;
  item.may_be_id = item.form == FORM_COUNT_LAST && !is_plural (preset, name);
  g_strlcpy (item.stem, item.names_role ? name : preset->roles[0].id, sizeof item.stem);
  g_array_append_val (items, item);
  return TRUE;
}

/* Returns names and counts in turn. The first and the last word are names, and any name may be empty. */
static GStrv
split_at_counts (const ElectorSystemPreset *preset, char *entry)
{
  GStrv words = NULL;

  /* The number in "priority 0" is a part of the role's name. */
  for (char *word = entry, *space = NULL; (space = strchr (word, ' ')) != NULL; word = space + 1)
    {
      g_autofree char *name = g_strndup (word, (gsize) (space - word) + 2);

      if (g_ascii_isdigit (space[1]) && find_role (preset, name + strspn (name, "0123456789x×")) >= 0)
        *space = '-';
    }
  words = g_regex_split_simple (COUNT, entry, G_REGEX_CASELESS, 0);
  for (guint i = 0; words[i] != NULL; i++)
    g_strstrip (words[i]);
  return words;
}

/* Whether it is clear which name each count belongs to. That is so if the entry has a count at exactly one of its ends.
 * With a name at both ends, each count must fit the name after it: "arbiter 2 data" and "primary 2 secondaries" are
 * clear, but "data 2 arbiter" is not. A count other than 1 fits a plural, and the role that a bare number has. Counts
 * that are all attached, as in "arbiter 2x hidden", are clear too. */
static gboolean
has_clear_counts (const ElectorSystemPreset *preset, const char *entry, char **words, guint last)
{
  gboolean must_fit =
      *words[0] != '\0' && find_role (preset, words[0]) >= 0 && *words[last] != '\0' && matches ("[ x×*]\\d+ ", entry);

  if (*words[0] == '\0' && *words[last] == '\0')
    return last == 2;
  for (guint i = 2; i <= last; i += 2)
    {
      gboolean fits =
          g_str_equal (words[i - 1], "1") || is_plural (preset, words[i]) || find_role (preset, words[i]) <= 0;

      if ((i < last && *words[i] == '\0') || (must_fit && (!fits || is_plural (preset, words[0]))))
        return FALSE;
    }
  return TRUE;
}

/* Reads what stands between two separators, like "3", "PSA", "2 data 1 arbiter" or "data 2 arbiter 1". */
static gboolean
parse_entry (const ElectorSystemPreset *preset, char *entry, GArray *items, GError **error)
{
  g_auto (GStrv) words = split_at_counts (preset, entry);
  guint last = g_strv_length (words) - 1;
  Form form = *words[last] == '\0' ? FORM_COUNT_LAST : FORM_COUNT_FIRST;

  if (!has_clear_counts (preset, entry, words, last))
    return refuse_text (preset, entry, _ ("it is unclear which role a number counts"), error);
  if (form == FORM_COUNT_FIRST && *words[0] != '\0' && !add_item (preset, words[0], NULL, FORM_NAME, items, error))
    return FALSE;
  for (guint i = 1; i < last; i += 2)
    if (!add_item (preset, words[form == FORM_COUNT_LAST ? i - 1 : i + 1], words[i], form, items, error))
      return FALSE;
  return TRUE;
}

/* Returns an array of Item, or NULL. */
static GArray *
parse_list (const ElectorSystemPreset *preset, const char *list, GError **error)
{
  g_autoptr (GArray) items = g_array_new (FALSE, FALSE, sizeof (Item));
  g_auto (GStrv) entries = g_regex_split_simple (SEPARATOR, list, G_REGEX_CASELESS, 0);

  for (guint i = 0; entries[i] != NULL; i++)
    if (*g_strstrip (entries[i]) != '\0' && !parse_entry (preset, entries[i], items, error))
      return NULL;
  return g_steal_pointer (&items);
}

/* Whether the numbers may be ids, as in "1,2,3", "node 3" and "voter 1, voter 2". Read as counts, they would give
 * another cluster. */
static gboolean
may_have_ids (const char *list, const GArray *items)
{
  gboolean has_commas = strchr (list, ',') != NULL;

  for (guint i = 0; i < items->len; i++)
    for (guint k = 0; k < items->len; k++)
      {
        const Item *item = &g_array_index (items, Item, i);

        if (i != k && (item->form == FORM_COUNT_LAST || (item->form == FORM_COUNT && has_commas))
            && has_same_name (item, &g_array_index (items, Item, k)))
          return TRUE;
      }
  return matches ("(^|" SEPARATOR ") ?(member|node) \\d+ ?($|" SEPARATOR ")", list);
}

/* --- Reading sites --- */

typedef enum
{
  SITES_ONE,
  SITES_BY_PLUS,
  SITES_BY_BAR, /* or by semicolons */
} Separation;

/* Whether the sites seem to number their members, as in "voter 1 | voter 2". */
static gboolean
numbers_members (const GArray *items)
{
  for (guint i = 0; i < items->len; i++)
    for (guint k = 0; k < i; k++)
      {
        const Item *first = &g_array_index (items, Item, k), *second = &g_array_index (items, Item, i);

        if (first->may_be_id && second->may_be_id && first->n == 1 && second->n == 2 && has_same_name (first, second))
          return TRUE;
      }
  return FALSE;
}

/* Returns what follows the name of a site, or all of a text without one. */
static const char *
skip_site_name (const char *text)
{
  const char *mark = strpbrk (text, ":=");

  return mark != NULL ? mark + 1 : text;
}

/* Whether the name of a site begins with members, as in "2 data, West: 1 data". Those would be lost. A user who
 * separates sites with bars is not likely to forget one, so "Primary, Frankfurt" and "SA / Rio" are names then. */
static gboolean
begins_with_members (const ElectorSystemPreset *preset, const char *name, Separation separation)
{
  g_auto (GStrv) parts = g_regex_split_simple (
      "^(.+?(?= /|" SEPARATOR ")|\\d+ ?(?:[x×*] ?)?\\pL[^ /]*(?=[ /])|\\D+ \\d+ )", name, G_REGEX_CASELESS, 0);
  g_autoptr (GArray) items = g_strv_length (parts) > 1 ? parse_list (preset, parts[1], NULL) : NULL;

  return items != NULL && (separation != SITES_BY_BAR || matches ("\\d", parts[1]) || find_role (preset, parts[1]) > 0);
}

/* Whether a word in the name of a site, which also names a role, only describes the site. A role that fits the site
 * does so as a proper name, as in "Primary Frankfurt", or before a word for a place, as in "data center". Any other
 * role needs such a word, and no member may have the default role: in "Arbiter site: 1", the user means an arbiter. */
static gboolean
describes_site (const ElectorDeployment *self, guint site, guint role, char **words, guint i)
{
  gboolean names_place =
      words[i + 1] != NULL && matches ("^(site|cent(er|re)|dc|zone|region|room|rack)\\d*$", words[i + 1]);
  gboolean is_proper_name = g_ascii_isupper (*words[i]) || words[1] == NULL;
  gboolean fits = role == 0 || self->members[site].of[role] == elector_deployment_count (self, self->members[site], 0);

  if (fits)
    return names_place || is_proper_name;
  return names_place && self->members[site].of[0] == 0;
}

/* Returns the role that begins at the first of these words, or -1. Its name may have two words. */
static int
find_role_at (const ElectorSystemPreset *preset, char **words)
{
  g_autofree char *pair = g_strconcat (words[0], " ", words[1], NULL);
  g_autoptr (GArray) items = g_array_new (FALSE, FALSE, sizeof (Item));

  /* A replica set like "PSA" begins with its primary. Shorter words, like "SA" and "PA", are also places. */
  if (g_regex_match_simple ("^P[A-Z]{2,}$", words[0], 0, 0) && parse_letters (preset, words[0], items))
    return (int) g_array_index (items, Item, items->len - 1).role;
  return MAX (elector_preset_find_role (preset, words[0]), elector_preset_find_role (preset, pair));
}

static GStrv
split_site_name (const ElectorDeployment *self, guint site)
{
  return g_regex_split_simple ("[-_. ,/&+()\\d]+", elector_sites_get_name (&self->sites, site), 0, 0);
}

/* Whether a site is named after a role that only the preset for the whole cluster has, as "brokers" is for Kafka. */
static gboolean
names_other_role (const ElectorDeployment *self, guint site)
{
  const char *id = self->preset->other_roles;
  const ElectorSystemPreset *whole = id != NULL ? elector_preset_find (id, NULL) : NULL;
  g_auto (GStrv) parts = split_site_name (self, site);

  for (guint i = 0; whole != NULL && parts[i] != NULL; i++)
    if (elector_preset_find_role (self->preset, parts[i]) < 0 && elector_preset_find_role (whole, parts[i]) > 0)
      return TRUE;
  return FALSE;
}

/* Returns a role that the name of a site suggests wrongly, or -1. */
static int
find_misleading_role (const ElectorDeployment *self, guint site)
{
  g_auto (GStrv) words = g_regex_split_simple ("[ ,/&+()]+", elector_sites_get_name (&self->sites, site), 0, 0);
  g_auto (GStrv) parts = split_site_name (self, site);

  for (guint i = 0; words[i] != NULL; i++)
    {
      int role = find_role_at (self->preset, words + i);

      if (role >= 0 && !describes_site (self, site, (guint) role, words, i))
        return role;
    }

  /* Inside a word, the default role is harmless, as in "data-1". Any other must be present, as in "arbiter-east". */
  for (guint i = 0; parts[i] != NULL && self->members[site].of[0] > 0; i++)
    {
      int role = elector_preset_find_role (self->preset, parts[i]);

      if (role > 0 && self->members[site].of[role] == 0)
        return role;
    }
  return -1;
}

gboolean
elector_deployment_check_site_names (const ElectorDeployment *self, GError **error)
{
  for (guint site = 1; site <= self->sites.n_sites; site++)
    {
      int role = find_misleading_role (self, site);

      if (names_other_role (self, site))
        return elector_refuse (error, ELECTOR_ERROR_SYNTAX, "%s %s",
                               _ ("a site is named like a role; rename the site."), _ (self->preset->hint));
      if (role >= 0)
        return elector_refuse (error, ELECTOR_ERROR_SYNTAX,
                               _ ("“%s” would only be the name of a site, but it names a role; rename the site, or "
                                  "give the role after the name, like --members=\"East: 2 %s, 1 %s\""),
                               elector_sites_get_name (&self->sites, site), self->preset->roles[0].plural,
                               self->preset->roles[role > 0 ? (guint) role : self->preset->n_roles - 1].id);
    }
  return TRUE;
}

/* Also appends the site's items to all_items. */
static gboolean
parse_site (ElectorDeployment *self, const char *text, Separation separation, GArray *all_items, GError **error)
{
  gboolean is_alone = separation == SITES_ONE;
  const char *rest = skip_site_name (text);
  gboolean has_name = rest != text;
  g_autofree char *name = g_strstrip (g_strndup (text, has_name ? (gsize) (rest - text) - 1 : 0));
  int role = matches ("^ ?\\d+ ?(members?|nodes?)? ?($|" SEPARATOR ")", rest)
                 ? elector_preset_find_role (self->preset, name)
                 : -1;
  g_autofree char *list = NULL;
  g_autoptr (GArray) items = NULL;

  /* "data: 2, arbiter: 1" has counts, and no site. Beside other sites, only the first role is safe as a name, as in
   * "Primary: 2 | Backup: 1", because it gives the same members either way. */
  has_name &= !is_alone || role < 0 || matches ("^ ?\\d+ ?(member|node)", rest);
  list = has_name ? g_strdup (rest) : g_strdelimit (g_strdup (text), ":=", ' ');
  if (has_name && (role > 0 || strpbrk (list, ":=") != NULL || begins_with_members (self->preset, name, separation)))
    return refuse_text (self->preset, text, _ ("only the name of a site can precede “:” or “=”, and “|” ends a site"),
                        error);
  if ((has_name || !is_alone) && !elector_sites_add (&self->sites, name, error))
    return FALSE;
  items = parse_list (self->preset, list, error);
  if (items == NULL)
    return FALSE;
  g_array_append_vals (all_items, items->data, items->len);
  if (may_have_ids (list, items) || numbers_members (all_items))
    return refuse_text (self->preset, text, _ ("a number could be an id or a count"), error);
  for (guint i = 0; i < items->len; i++)
    {
      const Item *item = &g_array_index (items, Item, i);

      self->members[self->sites.n_sites].of[item->role] += item->n;
      self->is_stated |= item->names_role;
    }
  return elector_deployment_count (self, self->members[self->sites.n_sites], 0) > 0
         || elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("“%s” has no members"), text);
}

/* Whether two lists use one name of a role, and at least one of them counts it. "PS" and "SA" do so too. */
static gboolean
count_same_name (const GArray *list, const GArray *other_list)
{
  for (guint i = 0; i < list->len; i++)
    for (guint k = 0; k < other_list->len; k++)
      {
        const Item *one = &g_array_index (list, Item, i), *other = &g_array_index (other_list, Item, k);

        if (has_same_name (one, other)
            && (MAX (one->form, other->form) >= FORM_COUNT || (one->form == FORM_LETTER && other->form == FORM_LETTER)))
          return TRUE;
      }
  return FALSE;
}

/* As in --sites, plus signs separate sites that are numbers or have names. They also do if a role is counted again, as
 * in "2 data + 2 data + arbiter". But "2 data + 1 arbiter" and "primary + secondary + secondary" only list members. */
static gboolean
plus_separates_sites (const ElectorSystemPreset *preset, const char *text)
{
  g_auto (GStrv) parts = g_strsplit_set (text, "+|;", -1);
  g_autoptr (GArray) earlier = g_array_new (FALSE, FALSE, sizeof (Item));

  if (matches ("[|;] ?[^|; ]", text))
    return FALSE;
  if (matches ("(^|\\+) ?\\d+ ?([+|;]|$)|\\+.*[:=]", text))
    return TRUE;
  for (guint i = 0; parts[i] != NULL; i++)
    {
      g_autoptr (GArray) items = parse_list (preset, skip_site_name (parts[i]), NULL);

      if (items == NULL || count_same_name (earlier, items))
        return items != NULL;
      g_array_append_vals (earlier, items->data, items->len);
    }
  return FALSE;
}

gboolean
elector_deployment_parse (ElectorDeployment *self, const ElectorSystemPreset *preset, const char *text, GError **error)
{
  g_autofree char *plain = elector_spelling_normalize (text);
  g_auto (GStrv) sites = NULL;
  g_autoptr (GArray) items = g_array_new (FALSE, FALSE, sizeof (Item));
  Separation separation = strpbrk (plain, "|;") != NULL ? SITES_BY_BAR : SITES_ONE;

  *self = (ElectorDeployment) { preset };
  if (strlen (plain) > TEXT_MAX)
    return elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("the list has more than %d characters"), TEXT_MAX);
  if (strchr (plain, '+') != NULL && plus_separates_sites (preset, plain))
    separation = SITES_BY_PLUS;

  /* In "East: 2 + arbiter + West: 2", the arbiter could be in East, or in a site of its own. */
  if (separation == SITES_BY_PLUS && matches ("^[^:=]*+.+\\+[^+:=\\pL]*+\\pL[^+:=]*+\\+.*[:=]", plain))
    return refuse_text (preset, plain, _ ("“+” could separate members or sites"), error);
  sites = g_strsplit_set (plain, separation == SITES_BY_PLUS ? "+|;" : "|;", -1);
  for (guint i = 0; sites[i] != NULL; i++)
    if (*g_strstrip (sites[i]) != '\0' && !parse_site (self, sites[i], separation, items, error))
      return FALSE;
  return elector_deployment_check_site_names (self, error);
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

char *
elector_deployment_format_warning (const ElectorDeployment *self)
{
  const ElectorSystemPreset *preset = self->preset;
  guint n = elector_deployment_count (self, self->all, 0);
  GString *text = g_string_new (NULL);

  if (preset->max_members > 0 && n > preset->max_members) /* Translators: %s is "MongoDB" */
    g_string_printf (text, _ ("%s has a limit of %u members, but this cluster has %u."), _ (preset->title),
                     preset->max_members, n);
  for (guint role = 0; role < preset->n_roles; role++)
    if (self->all.of[role] > 1 && preset->roles[role].if_several != NULL)
      g_string_append_printf (text, "%s%s", text->len > 0 ? " " : "", _ (preset->roles[role].if_several));
  return g_string_free (text, text->len == 0);
}
