/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Broken links in words. Those that share a member and a time make one clause. */

#include "logs/diagnosis/cluster-text.h"
#include "logs/diagnosis/time-text.h"

#include <glib/gi18n-lib.h>

/* Further links are left to the JSON report. */
#define CLAUSES_MAX 5

typedef struct
{
  guint member;
  ElectorNodeSet peers;
  gint64 from; /* The link to each peer was broken in this time. */
  gint64 to;
  gint64 latest; /* the end of the last of them */
} Group;

static guint
get_other_end (const ElectorBrokenLink *link, guint member)
{
  return link->member == member ? link->peer : link->peer == member ? link->member : 0;
}

/* Collects the links of one end of the first link that were cut together with it, in either direction. */
static Group
make_group (const GPtrArray *links, guint member)
{
  const ElectorBrokenLink *first = links->pdata[0];
  Group group = { member, .from = first->from, .to = first->to, .latest = first->to };

  elector_node_set_add (&group.peers, get_other_end (first, member));
  for (guint i = 1; first->is_cut && i < links->len; i++)
    {
      const ElectorBrokenLink *link = links->pdata[i];
      guint peer = get_other_end (link, member);

      if (!link->is_cut || peer == 0 || link->from > group.to || elector_node_set_has (&group.peers, peer))
        continue;
      elector_node_set_add (&group.peers, peer);
      group.from = link->from;
      group.to = MIN (group.to, link->to);
      group.latest = MAX (group.latest, link->to);
    }
  return group;
}

/* Removes the larger group of the first link from the list, with all complaints of its pairs in that time. */
static Group
take_group (GPtrArray *links)
{
  const ElectorBrokenLink *first = links->pdata[0];
  Group group = make_group (links, first->member);
  Group other = make_group (links, first->peer);
  guint n_kept = 0;

  group = other.peers.n > group.peers.n ? other : group;
  for (guint i = 1; i < links->len; i++)
    {
      const ElectorBrokenLink *link = links->pdata[i];

      if (link->from > group.latest || !elector_node_set_has (&group.peers, get_other_end (link, group.member)))
        links->pdata[n_kept++] = links->pdata[i];
    }
  g_ptr_array_set_size (links, (gint) n_kept);
  return group;
}

static char *
format_peers (const ElectorCluster *cluster, const Group *group)
{
  GString *text = g_string_new (NULL);

  for (guint i = 1, n = 0; n < group->peers.n; i++)
    if (elector_node_set_has (&group->peers, i))
      {
        n++;
        g_string_append (text, n == 1 ? "" : n == group->peers.n ? _ (" and ") : ", ");
        g_string_append (text, elector_cluster_get_member (cluster, i)->name);
      }
  return g_string_free (text, FALSE);
}

static char *
format_group (const ElectorClusterReport *self, const Group *group, gboolean is_final)
{
  const char *name = elector_cluster_get_member (self->cluster, group->member)->name;
  g_autofree char *peers = format_peers (self->cluster, group);
  g_autofree char *from = elector_cluster_report_format_time (self, group->from);
  g_autofree char *to = elector_cluster_report_format_time (self, MIN (group->to, self->leadership->last));
  g_autofree char *clause = NULL;

  if (is_final) /* Translators: these continue "At the end," */
    return g_strdup_printf (group->peers.n > 1 ? _ ("%s is cut off from %s") : _ ("%s cannot reach %s"), name, peers);
  clause =
      g_strdup_printf (group->peers.n > 1 ? _ ("%s was cut off from %s") : _ ("%s could not reach %s"), name, peers);
  if (group->to == G_MAXINT64 || g_str_equal (from, to)) /* Translators: "n1 could not reach n2", and times of day */
    return g_strdup_printf (group->to == G_MAXINT64 ? _ ("%s, as logged from %s on.") : _ ("%s, as logged at %s."),
                            clause, from);
  return g_strdup_printf (_ ("%s, as logged from %s to %s."), clause, from, to);
}

char **
elector_cluster_report_list_links (const ElectorClusterReport *self, gboolean is_final)
{
  g_autoptr (GPtrArray) all = elector_leadership_list_links (self->leadership);
  g_autoptr (GPtrArray) links = g_ptr_array_new ();
  char **list = g_new0 (char *, CLAUSES_MAX + 2);

  for (guint i = 0; i < all->len; i++)
    if (!is_final || ((const ElectorBrokenLink *) all->pdata[i])->to == G_MAXINT64)
      g_ptr_array_add (links, all->pdata[i]);
  for (guint i = 0; i < CLAUSES_MAX && links->len > 0; i++)
    {
      Group group = take_group (links);

      list[i] = format_group (self, &group, is_final);
    }
  if (links->len > 0 && !is_final)
    list[CLAUSES_MAX] = g_strdup (_ ("More links broke later; the JSON report lists all."));
  return list;
}
