/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Broken links in words. Those that share a member and a time make one clause. */

#include "logs/diagnosis/cluster-text.h"
#include "logs/diagnosis/time-text.h"

#include <glib/gi18n-lib.h>

/* Further links are left to the JSON report. */
#define CLAUSES_MAX 5

typedef struct
{
  guint member; /* or ELECTOR_STORE_PEER */
  ElectorNodeSet peers;
  gint64 from; /* The link to each peer was broken in this time. */
  gint64 to;
  gint64 latest;            /* the end of the last of them */
  gint64 last_logged;       /* the last complaint about any of them */
  ElectorLinkOutcome state; /* of all of them, or else UNKNOWN */
  gboolean is_cut;
} Group;

/* Returns 0 if the link is not one between that end and a member. */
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
  Group group = { member,
                  .from = first->from,
                  .to = first->to,
                  .latest = first->to,
                  .last_logged = first->last->time,
                  .state = first->state,
                  .is_cut = first->is_cut };

  elector_node_set_add (&group.peers, get_other_end (first, member));
  for (guint i = 1; (first->is_cut || member == ELECTOR_STORE_PEER) && i < links->len; i++)
    {
      const ElectorBrokenLink *link = links->pdata[i];
      guint peer = get_other_end (link, member);

      if (link->is_cut != first->is_cut
          || (first->to == G_MAXINT64 && link->to == G_MAXINT64 && member == ELECTOR_STORE_PEER
              && link->state != first->state)
          || peer == 0 || link->from > group.to || elector_node_set_has (&group.peers, peer))
        continue;
      elector_node_set_add (&group.peers, peer);
      group.from = link->from;
      group.to = MIN (group.to, link->to);
      group.latest = MAX (group.latest, link->to);
      group.state = link->state == group.state ? group.state : ELECTOR_LINK_UNKNOWN;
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

  group = other.peers.n > group.peers.n || first->peer == ELECTOR_STORE_PEER ? other : group;
  for (guint i = 1; i < links->len; i++)
    {
      const ElectorBrokenLink *link = links->pdata[i];

      if (link->from > group.latest || !elector_node_set_has (&group.peers, get_other_end (link, group.member)))
        links->pdata[n_kept++] = links->pdata[i];
      else
        group.last_logged = MAX (group.last_logged, link->last->time);
    }
  g_ptr_array_set_size (links, (gint) n_kept);
  return group;
}

/* Says who cannot reach whom, or who could not. */
static char *
format_fault (const ElectorClusterReport *self, const Group *group, gboolean is_present)
{
  g_autofree char *peers = elector_cluster_report_format_members (self, &group->peers);
  const char *name = NULL;

  if (group->member == ELECTOR_STORE_PEER)
    return g_strdup_printf (is_present ? g_dngettext (GETTEXT_PACKAGE, "%s cannot reach the store",
                                                      "%s cannot reach the store", group->peers.n)
                                       : g_dngettext (GETTEXT_PACKAGE, "%s could not reach the store",
                                                      "%s could not reach the store", group->peers.n),
                            peers);
  name = elector_cluster_get_member (self->cluster, group->member)->name;
  if (is_present) /* Translators: these continue "At the end," */
    return g_strdup_printf (group->peers.n > 1 ? _ ("%s is cut off from %s") : _ ("%s cannot reach %s"), name, peers);
  return g_strdup_printf (group->peers.n > 1 ? _ ("%s was cut off from %s") : _ ("%s could not reach %s"), name, peers);
}

static char *
format_history (const ElectorClusterReport *self, const Group *group)
{
  g_autofree char *fault = format_fault (self, group, FALSE);
  g_autofree char *from = elector_cluster_report_format_time (self, group->from);
  g_autofree char *to = elector_cluster_report_format_time (
      self, group->state == ELECTOR_LINK_REPAIRED ? group->latest : MAX (group->from, group->last_logged));

  /* Translators: here and below, "n1 could not reach n2", and times of day */
  if (group->state == ELECTOR_LINK_BROKEN)
    return g_strdup_printf (_ ("%s, as logged from %s on."), fault, from);
  if (group->state == ELECTOR_LINK_REPAIRED)
    return g_strdup_printf (_ ("%s, as logged from %s until contact resumed at %s."), fault, from, to);
  if (g_str_equal (from, to))
    return g_strdup_printf (_ ("%s, last logged at %s."), fault, to);
  return g_strdup_printf (_ ("%s, first logged at %s and last logged at %s."), fault, from, to);
}

static char *
format_state (const ElectorClusterReport *self, const Group *group)
{
  g_autofree char *fault = format_fault (self, group, group->state == ELECTOR_LINK_BROKEN);
  g_autofree char *time = elector_cluster_report_format_time (self, group->last_logged);

  if (group->state == ELECTOR_LINK_BROKEN)
    return g_steal_pointer (&fault);
  /* Translators: "n1 could not reach n2", and a time of day */
  return g_strdup_printf (_ ("%s (last logged at %s)"), fault, time);
}

/* A link needs repair only if it is known to be cut, and to be broken at the end. Otherwise it needs a check. */
static char *
format_repair (const ElectorClusterReport *self, const Group *group)
{
  g_autofree char *peers = elector_cluster_report_format_members (self, &group->peers);
  gboolean is_certain = group->is_cut && group->state == ELECTOR_LINK_BROKEN;
  const char *name = NULL;

  /* Translators: here and below, commands to the reader. The first letter may be made a capital, so it must not be that
   * of a member's name. */
  if (group->member == ELECTOR_STORE_PEER)
    return g_strdup_printf (is_certain ? _ ("repair the link from %s to the store")
                                       : _ ("check the store and the link from %s to it"),
                            peers);
  name = elector_cluster_get_member (self->cluster, group->member)->name;
  if (!group->is_cut)
    return g_strdup_printf (_ ("check %s and the link from %s to it"), peers, name);
  if (group->peers.n > 1)
    return g_strdup_printf (is_certain ? _ ("repair the network of %s") : _ ("check the network of %s"), name);
  return g_strdup_printf (is_certain ? _ ("repair the link between %s and %s") : _ ("check the link between %s and %s"),
                          name, peers);
}

char **
elector_cluster_report_describe_links (const ElectorClusterReport *self, GPtrArray *links, ElectorLinkWording wording)
{
  g_autoptr (GPtrArray) rest = g_ptr_array_copy (links, NULL, NULL);
  char **list = g_new0 (char *, CLAUSES_MAX + 2);

  for (guint i = 0; i < CLAUSES_MAX && rest->len > 0; i++)
    {
      Group group = take_group (rest);

      list[i] = wording == ELECTOR_LINK_WORDING_HISTORY ? format_history (self, &group)
                : wording == ELECTOR_LINK_WORDING_STATE ? format_state (self, &group)
                                                        : format_repair (self, &group);
    }
  if (rest->len > 0 && wording == ELECTOR_LINK_WORDING_HISTORY)
    list[CLAUSES_MAX] = g_strdup (_ ("More links broke later; the JSON report lists all."));
  return list;
}

char **
elector_cluster_report_list_links (const ElectorClusterReport *self)
{
  g_autoptr (GPtrArray) links = elector_leadership_list_links (self->leadership);

  return elector_cluster_report_describe_links (self, links, ELECTOR_LINK_WORDING_HISTORY);
}
