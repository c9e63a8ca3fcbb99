/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "core/fault-roles.h"

#include "base/error.h"
#include "base/intern.h"
#include "base/spelling.h"
#include "base/units.h"
#include "core/node-ids.h"
#include "core/sites.h"
#include "core/stores.h"

#include <glib/gi18n-lib.h>
#include <string.h>

/* A partition of the largest cluster has fewer words, however it is spaced. */
#define WORDS_MAX 2500
#define NAMES_MAX 50

/* --- Who holds a role --- */

/* The follower is the lowest node that is up and follows the leader, and is not a server. */
ElectorRoles
elector_topology_find_roles (const ElectorTopology *self)
{
  ElectorRoles roles = { .leader = elector_topology_find_fault_leader (self, ELECTOR_NO_NODE) };

  for (guint node = 1; node <= self->config->n_nodes && roles.leader != ELECTOR_NO_NODE; node++)
    {
      const ElectorStatus *status = elector_topology_get_status (self, node);

      if (node != roles.leader && elector_status_is_up (status) && status->leader == roles.leader
          && status->role != ELECTOR_ROLE_LEADER && !elector_config_is_server (self->config, node))
        {
          roles.follower = (ElectorNodeId) node;
          break;
        }
    }
  return roles;
}

/* --- Roles in the text of a fault --- */

/* Finds the first word of text that names a role, from *start on. Returns its ElectorFaultRole, or 0. */
static guint
find_role (const char *text, gsize *start, gsize *length)
{
  for (gsize i = MAX (*start, 1); i < strlen (text); i++)
    {
      g_autofree char *word = NULL;
      const char *meaning = NULL;

      if (g_ascii_isalnum (text[i - 1]) || text[i - 1] == '_')
        continue;
      for (*length = 0; g_ascii_isalnum (text[i + *length]) || text[i + *length] == '_';)
        (*length)++;
      word = g_ascii_strdown (text + i, (gssize) *length);
      meaning = elector_vocabulary_find_original (word);
      *start = i;
      if (g_str_equal (meaning, "leader"))
        return ELECTOR_FAULT_ON_LEADER;
      if (g_str_equal (meaning, "follower"))
        return ELECTOR_FAULT_ON_FOLLOWER;
    }
  return 0;
}

/* The arrow of a link is recognized only between ids, so it is normalized once the roles are replaced. */
static gboolean
parse_resolved (ElectorFault *fault, const char *text, gboolean had_role, const ElectorConfig *config, GError **error)
{
  g_autofree char *normal = had_role ? elector_spelling_normalize_fault (text) : NULL;

  return (had_role && elector_fault_parse (fault, text, config, NULL))
         || elector_fault_parse (fault, had_role ? normal : text, config, error);
}

static gboolean
check_length (const char *text, GError **error)
{
  guint n_words = 1;
  guint n_names = 0;

  for (const char *p = text; *p != '\0'; p++)
    {
      n_words += *p == ' ' || *p == '\t';
      n_names += g_ascii_isalpha (*p) && !g_ascii_isalpha (p[1]);
    }
  return (n_words <= WORDS_MAX && n_names <= NAMES_MAX)
         || elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("a fault can have at most %d words, and %d with letters"),
                            WORDS_MAX, NAMES_MAX);
}

/* Replaces one role after the other, until the text is valid. Adds those that it has replaced to *named. */
static gboolean
parse_roles (ElectorFault *fault, const char *text, const ElectorConfig *config, ElectorRoles roles, guint *named,
             GError **error)
{
  g_autoptr (GString) resolved = g_string_new (text);
  gsize start = 0;
  gsize length = 0;
  guint role = 0;

  while ((role = find_role (resolved->str, &start, &length)) != 0
         && !parse_resolved (fault, resolved->str, *named != 0, config, NULL))
    {
      ElectorNodeId node = role == ELECTOR_FAULT_ON_LEADER ? roles.leader : roles.follower;
      g_autofree char *id = NULL;

      if (node == ELECTOR_NO_NODE)
        return elector_refuse (error, ELECTOR_ERROR_RANGE,
                               role == ELECTOR_FAULT_ON_LEADER ? _ ("“%s” names the leader, but there is none")
                                                               : _ ("“%s” names a follower, but there is none"),
                               text);
      id = g_strdup_printf ("%u", elector_config_get_id (config, node));
      g_string_insert (g_string_erase (resolved, (gssize) start, (gssize) length), (gssize) start, id);
      *named |= role;
    }
  return parse_resolved (fault, resolved->str, *named != 0, config, error);
}

/* Like elector_fault_parse(), with these nodes for the roles. */
gboolean
elector_fault_parse_for_roles (ElectorFault *fault, const char *text, const ElectorConfig *config, ElectorRoles roles,
                               GError **error)
{
  return parse_roles (fault, text, config, roles, &(guint) { 0 }, error);
}

/* Likewise while the holders are unknown: the text must be valid for some. The fault then keeps the text, and has no
 * nodes until elector_fault_bind(). */
gboolean
elector_fault_parse_open (ElectorFault *fault, const char *text, const ElectorConfig *config, GError **error)
{
  g_autoptr (GError) first_error = NULL;
  guint n = config->n_nodes;

  if (!check_length (text, error))
    return FALSE;

  /* Each node is tried as the leader, and in a small cluster with each follower. */
  for (guint i = 0; i < n * (n <= 9 ? n : 1); i++)
    {
      guint leader = n - i % n;
      ElectorRoles roles = { (ElectorNodeId) leader, (ElectorNodeId) ((leader + i / n) % n + 1) };
      guint named = 0;
      gboolean is_valid = parse_roles (fault, text, config, roles, &named, i == 0 ? &first_error : NULL);

      if (is_valid && named != 0)
        {
          fault->roles = named;
          fault->text = elector_intern_string (elector_fault_text_skip_mark (text));
          fault->node = fault->peer = ELECTOR_NO_NODE;
        }
      if (is_valid)
        return TRUE;
      if (named == 0)
        break;
    }
  g_propagate_error (error, g_steal_pointer (&first_error));
  return FALSE;
}

/* Whether it names the leader's role, and could cost that node its role. */
gboolean
elector_fault_harms_leader (const ElectorFault *self)
{
  return (self->roles & ELECTOR_FAULT_ON_LEADER) != 0 && !elector_fault_kind_is_request (self->kind);
}

gboolean
elector_fault_has_holders (const ElectorFault *self, ElectorRoles roles)
{
  return ((self->roles & ELECTOR_FAULT_ON_LEADER) == 0 || roles.leader != ELECTOR_NO_NODE)
         && ((self->roles & ELECTOR_FAULT_ON_FOLLOWER) == 0 || roles.follower != ELECTOR_NO_NODE);
}

/* Replaces the roles by their holders. Returns FALSE if one has none, or if the fault makes no sense for them, like
 * “cut leader-3” while node 3 leads. */
gboolean
elector_fault_bind (ElectorFault *self, const ElectorConfig *config, ElectorRoles roles)
{
  ElectorFault bound = { .time = self->time };

  if (self->roles == 0)
    return TRUE;
  if (!elector_fault_parse_for_roles (&bound, self->text, config, roles, NULL))
    return FALSE;
  bound.n_events = self->n_events;
  bound.duration = self->duration;
  *self = bound;
  return TRUE;
}

/* Whether each of the faults happens at its time, and has no later part. */
gboolean
elector_faults_are_plain (const ElectorFault *faults, guint n_faults)
{
  for (guint i = 0; i < n_faults; i++)
    if (faults[i].roles != 0 || faults[i].duration != 0)
      return FALSE;
  return TRUE;
}

/* --- Faults that last for a time --- */

static gboolean
can_last (const char *text)
{
  static const char *const words[] = { "crash", "kill", "shutdown", "pause", "cut", "partition", "isolate", NULL };
  g_autofree char *word = g_strndup (text, strcspn (text, " \t"));

  return g_strv_contains (words, word);
}

/* Removes “for 4s” or “4s” from the end of text. */
static gboolean
split_duration (char *text, const ElectorConfig *config, ElectorTime *duration, GError **error)
{
  g_auto (GStrv) parts = g_regex_split_simple ("^(.*?\\s\\S.*?)\\s+(?:for\\s+(.+)|([\\d.,]+\\s?[a-zµ]+))$", text, 0, 0);
  guint n_parts = g_strv_length (parts);
  gboolean has_for = n_parts > 2 && *parts[2] != '\0';

  if (n_parts < 4)
    return TRUE;
  if (!can_last (text))
    return !has_for || !elector_fault_parse_open (&(ElectorFault) { 0 }, parts[1], config, NULL)
           || elector_refuse (error, ELECTOR_ERROR_SYNTAX,
                              _ ("“for” can follow only crash, kill, shutdown, pause, cut, partition and isolate"));
  if (!elector_parse_duration (parts[has_for ? 2 : 3], duration, has_for ? error : NULL))
    return !has_for;
  text[strlen (parts[1])] = '\0';
  return *duration > 0 || elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("a fault must last longer than 0s"));
}

static gboolean
check_roles (const ElectorFault *fault, const ElectorConfig *config, GError **error)
{
  gsize start = 0;
  gsize length = 0;
  g_autofree char *role = NULL;

  find_role (fault->text, &start, &length);
  role = g_strndup (fault->text + start, length);
  for (guint site = 1; site <= elector_config_count_sites (config); site++)
    if (g_ascii_strcasecmp (elector_config_name_site (config, site), role) == 0)
      return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("“%s” is a site here, not a role"), role)
             || elector_config_blame_site (config, role, error);
  if (fault->kind != ELECTOR_FAULT_RECOVER && fault->kind != ELECTOR_FAULT_RESUME)
    return TRUE;
  return elector_refuse (error, ELECTOR_ERROR_SYNTAX,
                         _ ("a node that is down or paused has no role: say how long the fault lasts, as in "
                            "“3s %s %s for 4s”"),
                         fault->kind == ELECTOR_FAULT_RECOVER ? "crash" : "pause", role);
}

/* Reads a fault of a scenario, without its time: it may name roles, and last for a time. fault->time stays as it is.
 * Errors: ELECTOR_ERROR. */
gboolean
elector_fault_parse_planned (ElectorFault *fault, const char *text, const ElectorConfig *config, GError **error)
{
  g_autofree char *action = NULL;
  ElectorTime duration = 0;

  if (elector_fault_parse (fault, text, config, NULL))
    return TRUE;
  action = g_strstrip (g_strdup (text));
  if (!check_length (action, error) || !split_duration (action, config, &duration, error)
      || !elector_fault_parse_open (fault, action, config, error))
    return FALSE;
  fault->duration = duration;
  return fault->roles == 0 || check_roles (fault, config, error);
}

/* --- Lists, sites and servers --- */

/* Replaces each match of pattern that is a whole word by the ids of some nodes, if there are any. */
static void
replace_name (char **text, const char *pattern, ElectorNodeSet nodes, const ElectorConfig *config)
{
  g_autofree char *whole = g_strdup_printf ("(?<![\\pL\\pN])(?:%s)(?![\\pL\\pN])", pattern);
  g_autoptr (GRegex) regex = g_regex_new (whole, G_REGEX_CASELESS, 0, NULL);
  g_autoptr (GString) ids = g_string_new (NULL);
  g_autofree char *old = *text;

  for (guint node = 1; node <= config->n_nodes; node++)
    if (elector_node_set_has (&nodes, node))
      g_string_append_printf (ids, "%s%u", ids->len > 0 ? "," : "", elector_config_get_id (config, node));
  *text = nodes.n > 0 ? g_regex_replace_literal (regex, old, -1, 0, ids->str, 0, NULL) : g_strdup (old);
}

/* Returns the operand of a fault with ids for the names of sites and servers, and without spaces at commas. */
static char *
replace_names (const char *operand, const ElectorConfig *config)
{
  g_autofree char *server =
      g_regex_escape_string (config->protocol->server != NULL ? config->protocol->server : "server", -1);
  g_autoptr (GString) pattern = g_string_new (NULL);
  g_auto (GStrv) parts = g_regex_split_simple (" *, *", operand, 0, 0);
  char *text = g_strjoinv (",", parts);

  /* "East" is a part of "East 2", so longer names come first. A name that is a number means a node, and one that is
   * a role is ambiguous. */
  for (glong length = ELECTOR_MAX_SITE_NAME; length > 0; length--)
    for (guint site = 1; site <= elector_config_count_sites (config); site++)
      {
        const char *name = elector_config_name_site (config, site);
        g_autofree char *name_pattern = elector_site_name_to_pattern (name);
        g_autofree char *lower = g_ascii_strdown (name, -1);

        if (g_utf8_strlen (name, -1) != length || name[strspn (name, "0123456789")] == '\0'
            || g_strv_contains ((const char *const[]) { "leader", "follower", NULL },
                                elector_vocabulary_find_original (lower)))
          continue;
        replace_name (&text, name_pattern, elector_config_list_site (config, site), config);
      }
  g_string_printf (pattern, "(?:%s|server)s?", server);
  g_string_replace (pattern, " ", "[ _-]?", 0);
  replace_name (&text, pattern->str, elector_config_list_servers (config), config);
  return text;
}

static gboolean
add_fault (GArray *faults, const char *text, gboolean is_timed, const ElectorConfig *config, GError **error)
{
  g_autofree char *normal = elector_spelling_normalize_fault (text);
  ElectorFault fault = { 0 };

  if (!(is_timed ? elector_fault_parse_timed : elector_fault_parse_planned) (&fault, normal, config, error))
    return FALSE;
  g_array_append_val (faults, fault);
  return TRUE;
}

/* A follower is found by its leader, so its fault comes first. */
static int
compare_roles (gconstpointer a, gconstpointer b)
{
  return (int) ((const ElectorFault *) b)->roles - (int) ((const ElectorFault *) a)->roles;
}

/* The links of a site, or of any list of nodes, are those that lead out of it. Returns an operand like "4,5 80ms" with
 * these links for its list, as in "4,5-1,2,3 80ms". Any other operand stays as it is. Returns NULL if the list
 * has all nodes. */
static char *
name_outer_links (const char *head, const char *operand, const ElectorConfig *config)
{
  g_auto (GStrv) parts = g_regex_split_simple ("^(\\d+(?:,\\d+)+)( .*)$", operand, 0, 0);
  g_auto (GStrv) inside = NULL;
  GString *text = NULL;
  char separator = '-';

  if (g_strv_length (parts) < 3 || !g_regex_match_simple ("(loss|delay|duplicate) $", head, 0, 0))
    return g_strdup (operand);
  inside = g_strsplit (parts[1], ",", -1);
  text = g_string_new (parts[1]);
  for (guint node = 1; node <= config->n_nodes; node++)
    {
      g_autofree char *id = g_strdup_printf ("%u", elector_config_get_id (config, node));

      if (g_strv_contains ((const char *const *) inside, id))
        continue;
      g_string_append_printf (text, "%c%s", separator, id);
      separator = ',';
    }
  return g_string_free (g_string_append (text, parts[2]), separator == '-');
}

/* Adds a fault for each node of the list with which operand begins, or for each link between two lists. */
static gboolean
add_each (GArray *faults, const char *head, const char *operand, gboolean is_timed, const ElectorConfig *config,
          GError **error)
{
  g_auto (GStrv) parts = g_regex_split_simple ("^([^\\s<>-]+)(?:(<?->|[->])(\\S+))?(.*)$", operand, 0, 0);
  gboolean is_list =
      g_strv_length (parts) > 4 && !g_str_has_suffix (head, "partition ") && !g_str_has_suffix (head, "isolate ");
  g_auto (GStrv) nodes = g_strsplit (is_list ? parts[1] : "", ",", -1);
  g_auto (GStrv) peers = g_strsplit (is_list ? parts[3] : "", ",", -1);
  guint n_peers = MAX (g_strv_length (peers), 1);
  guint64 n = (guint64) g_strv_length (nodes) * n_peers;

  if (n > ELECTOR_MAX_NODES)
    return elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("a fault can name at most %d nodes or links"),
                           ELECTOR_MAX_NODES);
  for (guint i = 0; i < MAX (n, 1); i++)
    {
      g_autofree char *one = is_list ? g_strconcat (head, nodes[i / n_peers], parts[2],
                                                    peers[0] != NULL ? peers[i % n_peers] : "", parts[4], NULL)
                                     : g_strconcat (head, operand, NULL);
      const ElectorFault *added = NULL;

      if (!add_fault (faults, one, is_timed, config, error))
        return FALSE;
      added = &g_array_index (faults, ElectorFault, i);
      if (n > 1 && added->node == ELECTOR_NO_NODE && added->roles == 0)
        return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("“%s” is not a list of nodes"), parts[1]);
    }
  g_array_sort (faults, compare_roles);
  return TRUE;
}

/* Appends the faults that a text stands for, as people type it. A text that is one valid fault keeps that meaning.
 * Errors: ELECTOR_ERROR. */
gboolean
elector_faults_parse (GArray *faults, const char *text, gboolean is_timed, const ElectorConfig *config, GError **error)
{
  g_autoptr (GError) refusal = NULL;
  g_autoptr (GArray) each = NULL;
  g_autofree char *normal = NULL;
  g_autofree char *operand = NULL;
  g_autofree char *links = NULL;
  g_auto (GStrv) parts = NULL;

  if (add_fault (faults, text, is_timed, config, &refusal))
    return TRUE;
  normal = elector_spelling_normalize_fault (text);
  if (!check_length (normal, error))
    return FALSE;
  parts = g_regex_split_simple (is_timed ? "^(\\d\\S* [a-z-]+ )" : "^([a-z-]+ )", normal, 0, 0);
  operand = g_strv_length (parts) > 2 ? replace_names (parts[2], config) : NULL;

  if (operand != NULL && g_regex_match_simple ("\\bservers?( for |$)", operand, 0, 0))
    return elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("this cluster has no server apart from its members"));

  /* Without a name, it is a list only if a node stands before and after the comma, unlike in "1,500ms". */
  if (operand == NULL
      || (g_str_equal (operand, parts[2]) && !g_regex_match_simple ("^\\S+,(\\d+|[a-z]+)([ <>-]|$)", operand, 0, 0)))
    {
      g_propagate_error (error, g_steal_pointer (&refusal));
      return FALSE;
    }
  each = g_array_new (FALSE, FALSE, sizeof (ElectorFault));
  links = name_outer_links (parts[1], operand, config);
  if (links == NULL)
    return elector_refuse (error, ELECTOR_ERROR_RANGE,
                           _ ("“%s” names all simulated nodes, so no link leads out of them"), text);
  if (!add_each (each, parts[1], links, is_timed, config, error))
    return FALSE;
  g_array_append_vals (faults, each->data, each->len);
  return TRUE;
}
