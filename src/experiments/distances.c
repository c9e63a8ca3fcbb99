/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "experiments/distances.h"

#include "base/error.h"
#include "base/spelling.h"
#include "base/units.h"
#include "core/stores.h"

#include <glib/gi18n-lib.h>

void
elector_distances_init (ElectorDistances *self, const ElectorSites *sites)
{
  *self = (ElectorDistances) { .common = ELECTOR_NO_DISTANCE };
  if (sites != NULL)
    self->sites = *sites;
  for (guint i = 0; i < ELECTOR_MAX_SITES; i++)
    for (guint k = 0; k < ELECTOR_MAX_SITES; k++)
      self->pairs[i][k] = ELECTOR_NO_DISTANCE;
}

/* --- Reading --- */

static gboolean
refuse_site (const ElectorDistances *self, const char *name, GError **error)
{
  g_autoptr (GString) list = g_string_new (NULL);

  if (self->sites.n_sites == 0)
    return elector_refuse (error, ELECTOR_ERROR_RANGE,
                           _ ("“%s” names sites, but this cluster has none; give them with --sites or --members"),
                           name);
  for (guint site = 1; site <= self->sites.n_sites; site++)
    g_string_append_printf (list, "%s%s", site > 1 ? ", " : "", elector_sites_get_name (&self->sites, site));
  return elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("there is no site “%s”; the sites are %s"), name, list->str);
}

/* A name may contain hyphens, so each hyphen is tried as the one between the two names. If none fits, the error names
 * the shortest rest that is left beside a known site. */
static gboolean
parse_pair (const ElectorDistances *self, const char *text, guint pair[2], GError **error)
{
  g_autofree char *unknown = g_strdup (text);
  guint n_readings = 0;

  if (strchr (text, '-') == NULL)
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("“%s” is not a pair of sites: write “East-West=80ms”"),
                           text);
  for (const char *hyphen = strchr (text, '-'); hyphen != NULL; hyphen = strchr (hyphen + 1, '-'))
    {
      g_autofree char *left = g_strstrip (g_strndup (text, (gsize) (hyphen - text)));
      g_autofree char *right = g_strstrip (g_strdup (hyphen + 1));
      guint first = elector_sites_find (&self->sites, left);
      guint second = elector_sites_find (&self->sites, right);
      const char *rest = first != ELECTOR_NO_SITE ? right : left;

      if (first != ELECTOR_NO_SITE && second != ELECTOR_NO_SITE)
        {
          pair[0] = first;
          pair[1] = second;
          n_readings++;
        }
      else if (first != second && strlen (rest) < strlen (unknown))
        {
          g_free (unknown);
          unknown = g_strdup (rest);
        }
    }
  if (n_readings == 0)
    return g_str_equal (unknown, text) && self->sites.n_sites > 0
               ? elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("“%s” names no site of this cluster"), text)
               : refuse_site (self, unknown, error);
  if (n_readings > 1)
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("“%s” could mean several pairs of sites; rename a site"),
                           text);
  return pair[0] != pair[1]
         || elector_refuse (error, ELECTOR_ERROR_RANGE,
                            _ ("“%s” names one site twice; the delay within a site is set with --set delay"), text);
}

gboolean
elector_distances_add (ElectorDistances *self, const char *text, GError **error)
{
  g_autofree char *names = elector_spelling_normalize (text);
  char *mark = strrchr (names, '=');
  const char *value = mark != NULL ? g_strstrip (mark + 1) : names;
  ElectorTime time = 0;
  guint pair[2] = { 0 };

  if (*value == '-')
    return elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("“%s” is negative, but a round trip takes time"), value);
  if (!elector_parse_duration (value, &time, error))
    return FALSE;
  if (mark == NULL)
    {
      self->common = time;
      return TRUE;
    }
  *mark = '\0';
  if (!parse_pair (self, g_strstrip (names), pair, error))
    return FALSE;
  self->pairs[pair[0] - 1][pair[1] - 1] = self->pairs[pair[1] - 1][pair[0] - 1] = time;
  return TRUE;
}

/* --- In a run --- */

/* Returns the round trip between two sites. ELECTOR_NO_SITE could be any site, so the longest time is assumed. */
static ElectorTime
find_distance (const ElectorDistances *self, guint one, guint other)
{
  ElectorTime longest = ELECTOR_NO_DISTANCE;

  for (guint i = 1; i <= self->sites.n_sites; i++)
    for (guint k = 1; k <= self->sites.n_sites; k++)
      if (i != k && (one == i || one == ELECTOR_NO_SITE) && (other == k || other == ELECTOR_NO_SITE))
        longest =
            MAX (longest, self->pairs[i - 1][k - 1] != ELECTOR_NO_DISTANCE ? self->pairs[i - 1][k - 1] : self->common);
  return longest;
}

ElectorTime
elector_distances_get_longest (const ElectorDistances *self)
{
  if (self == NULL)
    return 0;
  return MAX (self->sites.n_sites < 2 ? self->common : find_distance (self, ELECTOR_NO_SITE, ELECTOR_NO_SITE), 0);
}

static guint
count_servers (const ElectorDistances *self)
{
  guint n = 0;

  for (guint i = 0; i < self->sites.n_sites; i++)
    n += self->n_servers[i];
  return n;
}

/* Returns the shortest round trip within which a site reaches a majority of the real servers. */
static ElectorTime
find_majority (const ElectorDistances *self, guint site)
{
  ElectorTime shortest = ELECTOR_NEVER;

  for (guint farthest = 1; farthest <= self->sites.n_sites; farthest++)
    {
      ElectorTime radius = find_distance (self, site, farthest);
      guint n = 0;

      for (guint other = 1; other <= self->sites.n_sites; other++)
        n += find_distance (self, site, other) <= radius ? self->n_servers[other - 1] : 0;
      if (elector_is_majority (n, count_servers (self)))
        shortest = MIN (shortest, radius);
    }
  return shortest;
}

static ElectorRange
lengthen (ElectorRange delay, ElectorTime distance)
{
  return (ElectorRange) { MIN (delay.low + distance / 2, ELECTOR_MAX_DURATION),
                          MIN (delay.high + distance / 2, ELECTOR_MAX_DURATION) };
}

static guint
find_site (const ElectorDistances *self, const ElectorConfig *config, guint node)
{
  guint own = elector_config_get_site (config, node);

  for (guint site = 1; own != ELECTOR_NO_SITE && site <= self->sites.n_sites; site++)
    if (g_str_equal (elector_sites_get_name (&self->sites, site), elector_config_name_site (config, own)))
      return site;
  return ELECTOR_NO_SITE;
}

/* Appends a fault for each link that has a distance, and that the fault "like" strikes. The new fault has
 * the delay of "like", plus half of the distance. */
static void
add_links (const ElectorDistances *self, const ElectorConfig *config, ElectorFault like, GArray *faults)
{
  g_autofree guint *sites = g_new0 (guint, config->n_nodes + 1);
  gboolean has_servers = count_servers (self) > 0;

  for (guint node = 1; node <= config->n_nodes; node++)
    sites[node] = find_site (self, config, node);
  for (ElectorNodeId node = 1; node <= config->n_nodes; node++)
    for (ElectorNodeId peer = node + 1; peer <= config->n_nodes; peer++)
      {
        ElectorFault fault = like;
        ElectorTime distance = self->sites.n_sites < 2 ? self->common
                               : has_servers && elector_config_is_server (config, node)
                                   ? find_majority (self, sites[peer])
                                   : find_distance (self, sites[node], sites[peer]);

        if (distance == ELECTOR_NO_DISTANCE || (like.node != ELECTOR_NO_NODE && like.node != node && like.node != peer)
            || (like.peer != ELECTOR_NO_NODE && like.peer != node && like.peer != peer))
          continue;
        if (like.peer == ELECTOR_NO_NODE)
          {
            fault.node = node;
            fault.peer = peer;
          }
        fault.delay = lengthen (like.delay, distance);
        g_array_append_val (faults, fault);
      }
}

/* A product's delay stands for its handling of a message, so the distance adds to that delay. An algorithm's delay
 * stands for the network, so the distance replaces it. */
void
elector_distances_apply (const ElectorDistances *self, ElectorScenarioParts *parts)
{
  g_autoptr (GArray) faults = g_array_new (FALSE, FALSE, sizeof (ElectorFault));
  ElectorFault base = { .kind = ELECTOR_FAULT_DELAY };

  if (parts->use.is_complete)
    base.delay = parts->network.delay;
  if (self->sites.n_sites >= 2)
    add_links (self, &parts->config, base, faults);
  else if (self->common != ELECTOR_NO_DISTANCE)
    parts->network.delay = lengthen (base.delay, self->common);
  g_array_prepend_vals (parts->faults, faults->data, faults->len);
}

void
elector_distances_keep (const ElectorDistances *self, const ElectorConfig *config, GArray *faults)
{
  g_autoptr (GArray) given = g_array_copy (faults);

  g_array_set_size (faults, 0);
  for (guint i = 0; i < given->len; i++)
    {
      ElectorFault fault = g_array_index (given, ElectorFault, i);

      g_array_append_val (faults, fault);
      if (fault.kind == ELECTOR_FAULT_DELAY)
        add_links (self, config, fault, faults);
    }
}

/* --- Text --- */

static void
append_pairs (const ElectorDistances *self, gboolean is_prose, GString *text)
{
  for (guint i = 0; i < self->sites.n_sites; i++)
    for (guint k = i + 1; k < self->sites.n_sites; k++)
      {
        const char *one = elector_sites_get_name (&self->sites, i + 1);
        const char *other = elector_sites_get_name (&self->sites, k + 1);
        g_autofree char *time = NULL;

        if (self->pairs[i][k] == ELECTOR_NO_DISTANCE)
          continue;
        time = elector_format_duration (self->pairs[i][k]);
        g_string_append (text, text->len == 0 ? "" : is_prose ? " " : ";");
        /* Translators: the names of two sites, and a duration */
        g_string_append_printf (text, is_prose ? _ ("A round trip between %s and %s takes %s.") : "%s-%s=%s", one,
                                other, time);
      }
}

char *
elector_distances_format (const ElectorDistances *self)
{
  g_autofree char *common = self->common != ELECTOR_NO_DISTANCE ? elector_format_duration (self->common) : NULL;
  GString *text = g_string_new (common);

  append_pairs (self, FALSE, text);
  return g_string_free (text, FALSE);
}

char *
elector_distances_list_missing (const ElectorDistances *self)
{
  GString *text = g_string_new (NULL);

  for (guint i = 1; i <= self->sites.n_sites; i++)
    for (guint k = i + 1; k <= self->sites.n_sites; k++)
      if (find_distance (self, i, k) == ELECTOR_NO_DISTANCE)
        g_string_append_printf (text, "%s%s-%s", text->len > 0 ? ", " : "", elector_sites_get_name (&self->sites, i),
                                elector_sites_get_name (&self->sites, k));
  return g_string_free (text, text->len == 0);
}

char *
elector_distances_describe (const ElectorDistances *self, const ElectorConfig *config, const char *servers)
{
  g_autofree char *common = elector_format_duration (MAX (self->common, 0));
  GString *text = g_string_new (NULL);
  gboolean has_pairs = FALSE;

  append_pairs (self, TRUE, text);
  has_pairs = text->len > 0;
  if (self->common != ELECTOR_NO_DISTANCE)
    g_string_append_printf (g_string_append (text, has_pairs ? " " : ""),
                            self->sites.n_sites < 2 ? _ ("A round trip between any two members takes %s.")
                            : has_pairs             ? _ ("A round trip between other sites takes %s.")
                                                    : _ ("A round trip between any two sites takes %s."),
                            common);
  if (self->sites.n_sites >= 2 && count_servers (self) > 0) /* Translators: %s is "controllers" or "etcd members" */
    g_string_append_printf (g_string_append_c (text, ' '),
                            _ ("Each site is assumed to use the nearest majority of the %s."), servers);
  else if (self->sites.n_sites >= 2 && elector_config_list_site (config, ELECTOR_NO_SITE).n > 0)
    g_string_append_printf (
        text, " %s", _ ("A server or member in no site is assumed to be as far from each site as its farthest site."));
  return g_string_free (text, FALSE);
}
