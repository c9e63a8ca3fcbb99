/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/diagnosis/monitors.h"

#include "trace/elector-trace.h"

/* Each line costs one pass over the peers. No real deployment has so many, so a log with more is not counted. */
#define MAX_PEERS 100

/* Another monitor, as the writer of a log knows it. */
typedef struct
{
  guint id; /* These two are identifiers. The address is 0 if no line has named it. */
  guint address;
  gboolean is_discovered;
  gboolean is_absent;
} Peer;

/* Returns the peer that a line names, and adds it if it is new. A new monitor replaces one at the same address. */
static Peer *
find_peer (GArray *peers, const ElectorFact *line)
{
  Peer *replaced = NULL;

  for (guint i = 0; i < peers->len; i++)
    {
      Peer *peer = &g_array_index (peers, Peer, i);

      if (peer->id == line->previous)
        return peer;
      if (line->address != 0 && peer->address == line->address)
        replaced = peer;
    }
  if (replaced == NULL)
    replaced = &g_array_index (g_array_set_size (peers, peers->len + 1), Peer, peers->len - 1);
  *replaced = (Peer) { .id = line->previous };
  return replaced;
}

static void
read_mention (GArray *peers, const ElectorFact *line)
{
  gboolean is_discovery = elector_fact_has (line, ELECTOR_FACT_IS_YES);
  Peer *peer = find_peer (peers, line);

  /* A monitor discovers each peer once. If it does so again, it has forgotten them all, for example after a reset. */
  if (is_discovery && peer->is_discovered)
    peer = find_peer (g_array_set_size (peers, 0), line);
  peer->is_discovered |= is_discovery;
  peer->is_absent = elector_fact_has (line, ELECTOR_FACT_IS_ABSENT);
  if (line->address != 0)
    peer->address = line->address;
}

static ElectorMonitorView
summarize (const ElectorCluster *cluster, const GArray *peers, guint quorum, const ElectorFact *line)
{
  ElectorMonitorView view = { .line = line, .n_known = peers->len + 1, .n_answering = 1, .is_complete = TRUE };
  guint n_listed = 0;

  for (guint i = 0; i < peers->len; i++)
    {
      const Peer *peer = &g_array_index (peers, Peer, i);

      view.n_answering += !peer->is_absent;
      view.is_complete &= peer->is_discovered;
      if (peer->is_absent && n_listed < G_N_ELEMENTS (view.absent))
        view.absent[n_listed++] = cluster->identifiers->pdata[peer->address != 0 ? peer->address : peer->id];
    }
  view.n_needed = MAX (view.n_known / 2 + 1, quorum);

  /* A filter may hide a discovery. A quorum above the count suggests peers that a configuration file names. */
  if (elector_cluster_get_member (cluster, line->member)->is_filtered || quorum > view.n_known)
    view.is_complete = FALSE;
  return view;
}

/* A monitor stores its peers, so it knows them after a restart. It does not store which of them were absent. */
static void
read_log (const ElectorCluster *cluster, const ElectorMember *monitor, GArray *views)
{
  g_autoptr (GArray) peers = g_array_new (FALSE, FALSE, sizeof (Peer));
  guint n_earlier = views->len;
  guint quorum = 0;

  for (guint i = 0; i < monitor->facts->len; i++)
    {
      const ElectorFact *line = elector_member_get_fact (monitor, i);
      ElectorMonitorView view;

      if (line->kind == ELECTOR_FACT_START)
        for (guint k = 0; k < peers->len; k++)
          g_array_index (peers, Peer, k).is_absent = FALSE;
      else if (line->kind != ELECTOR_FACT_MONITOR)
        continue;
      else if (line->previous == 0)
        quorum = line->quorum;
      else
        read_mention (peers, line);
      if (peers->len > MAX_PEERS)
        {
          g_array_set_size (views, n_earlier);
          return;
        }
      view = summarize (cluster, peers, quorum, line);
      g_array_append_val (views, view);
    }
}

GArray *
elector_monitor_views_find (const ElectorCluster *cluster)
{
  GArray *views = g_array_new (FALSE, FALSE, sizeof (ElectorMonitorView));

  for (guint i = 1; i <= cluster->members->len; i++)
    if ((elector_cluster_get_member (cluster, i)->kinds & ELECTOR_FACT_BIT (MONITOR)) != 0)
      read_log (cluster, elector_cluster_get_member (cluster, i), views);
  return views;
}

const ElectorMonitorView *
elector_monitor_views_find_shortage (const GArray *views, guint member, gint64 time)
{
  const ElectorMonitorView *all = (gconstpointer) views->data;
  guint n_earlier = ELECTOR_BISECT (
      i, 0, views->len, all[i].line->member < member || (all[i].line->member == member && all[i].line->time <= time));
  const ElectorMonitorView *view = n_earlier > 0 ? &all[n_earlier - 1] : NULL;

  if (view == NULL || view->line->member != member)
    return NULL;
  return view->absent[0] != NULL && view->n_answering < view->n_needed ? view : NULL;
}
