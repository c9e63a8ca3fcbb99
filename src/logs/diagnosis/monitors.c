/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/diagnosis/monitors.h"

#include "trace/elector-trace.h"

/* Each line costs one pass over the peers. No real deployment has so many, so a log with more is not counted. */
#define MAX_PEERS 100

/* Monitors that are set up together find each other with their first announcements, which come every 2 s. One whose
 * first discovery comes later than this probably knew others from its configuration file, and its log names none of
 * those. */
#define SET_UP_TIME (10 * ELECTOR_SEC)

/* Another monitor, as the writer of a log knows it. */
typedef struct
{
  guint id; /* These two are identifiers. The address is 0 if no line has named it. */
  guint address;
  gboolean is_discovered;
  gboolean is_absent;
} Peer;

/* What a monitor's log has shown so far. */
typedef struct
{
  GArray *peers; /* of Peer */
  guint quorum;
  gint64 set_up_until;   /* A first discovery up to this time belongs to the set-up. */
  gboolean shows_set_up; /* The list of peers began with such a discovery. */
} Reader;

/* Returns the peer that a line names, and adds it if it is new. A new monitor replaces one at the same address. */
static Peer *
find_peer (GArray *peers, const ElectorFact *line)
{
  guint index = peers->len;

  for (guint i = 0; i < peers->len; i++)
    {
      Peer *peer = &g_array_index (peers, Peer, i);

      if (peer->id == line->previous)
        return peer;
      if (line->address != 0 && peer->address == line->address)
        index = i;
    }
  g_array_set_size (peers, MAX (peers->len, index + 1));
  g_array_index (peers, Peer, index) = (Peer) { .id = line->previous };
  return &g_array_index (peers, Peer, index);
}

static void
forget_peers (Reader *self)
{
  g_array_set_size (self->peers, 0);
  self->set_up_until = G_MAXINT64;
}

static void
read_mention (Reader *self, const ElectorFact *line)
{
  gboolean is_discovery = elector_fact_has (line, ELECTOR_FACT_IS_YES);
  Peer *peer = NULL;

  /* A monitor discovers each peer once. If it does so again, it has started with a new configuration file. */
  for (guint i = 0; is_discovery && i < self->peers->len; i++)
    if (g_array_index (self->peers, Peer, i).id == line->previous)
      forget_peers (self);
  if (self->peers->len == 0)
    self->shows_set_up = line->time <= self->set_up_until;
  peer = find_peer (self->peers, line);
  peer->is_discovered |= is_discovery;
  peer->is_absent = elector_fact_has (line, ELECTOR_FACT_IS_ABSENT);
  if (line->address != 0)
    peer->address = line->address;
}

/* A monitor stores its peers, so it knows them after a restart. It does not store which of them were absent. It states
 * its quorum when it begins to watch. */
static void
read_line (Reader *self, const ElectorFact *line)
{
  if (line->kind == ELECTOR_FACT_START)
    for (guint i = 0; i < self->peers->len; i++)
      g_array_index (self->peers, Peer, i).is_absent = FALSE;
  else if (line->previous != 0)
    read_mention (self, line);
  else if (line->quorum == 0)
    forget_peers (self);
  else
    {
      self->quorum = line->quorum;
      self->set_up_until = MAX (self->set_up_until, line->time + SET_UP_TIME);
    }
}

static ElectorMonitorView
summarize (const Reader *self, const ElectorCluster *cluster, const ElectorFact *line)
{
  ElectorMonitorView view = {
    .line = line, .n_known = self->peers->len + 1, .n_answering = 1, .is_complete = self->shows_set_up
  };
  guint n_listed = 0;

  for (guint i = 0; i < self->peers->len; i++)
    {
      const Peer *peer = &g_array_index (self->peers, Peer, i);

      view.n_answering += !peer->is_absent;
      view.is_complete &= peer->is_discovered;
      if (peer->is_absent && n_listed < G_N_ELEMENTS (view.absent))
        view.absent[n_listed++] = cluster->identifiers->pdata[peer->address != 0 ? peer->address : peer->id];
    }
  view.n_needed = MAX (view.n_known / 2 + 1, self->quorum);

  /* A filter may hide a discovery. A quorum above the count suggests peers that a configuration file names. */
  if (elector_cluster_get_member (cluster, line->member)->is_filtered || self->quorum > view.n_known)
    view.is_complete = FALSE;
  return view;
}

static void
read_log (const ElectorCluster *cluster, const ElectorMember *monitor, GArray *views)
{
  g_autoptr (GArray) peers = g_array_new (FALSE, FALSE, sizeof (Peer));
  Reader self = { .peers = peers, .set_up_until = G_MININT64 };
  guint n_earlier = views->len;

  for (guint i = 0; i < monitor->facts->len && peers->len <= MAX_PEERS; i++)
    {
      const ElectorFact *line = elector_member_get_fact (monitor, i);
      ElectorMonitorView view;

      if (line->kind != ELECTOR_FACT_START && line->kind != ELECTOR_FACT_MONITOR)
        continue;
      read_line (&self, line);
      view = summarize (&self, cluster, line);
      g_array_append_val (views, view);
    }
  if (peers->len > MAX_PEERS)
    g_array_set_size (views, n_earlier);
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
elector_monitor_views_lookup (const GArray *views, guint member, gint64 time)
{
  const ElectorMonitorView *all = (gconstpointer) views->data;
  guint n_earlier = ELECTOR_BISECT (
      i, 0, views->len, all[i].line->member < member || (all[i].line->member == member && all[i].line->time <= time));

  return n_earlier > 0 && all[n_earlier - 1].line->member == member ? &all[n_earlier - 1] : NULL;
}

/* If the number of monitors is unknown, there are probably at least three, and those tolerate one absence. */
const ElectorMonitorView *
elector_monitor_views_find_shortage (const GArray *views, guint member, gint64 time)
{
  const ElectorMonitorView *view = elector_monitor_views_lookup (views, member, time);

  if (view == NULL || view->n_answering >= view->n_needed)
    return NULL;
  return view->n_known - view->n_answering >= (view->is_complete ? 1 : 2) ? view : NULL;
}
