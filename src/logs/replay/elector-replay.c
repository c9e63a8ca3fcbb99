/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/replay/elector-replay.h"

#include "base/error.h"
#include "core/vocabulary.h"
#include "logs/replay/replay-protocol.h"

#include <glib/gi18n-lib.h>

#define DAY (ELECTOR_SEC * 24 * 3600)
#define SPAN_MAX (3650 * DAY)

/* The replay of an incident includes this much time on each side, and at most so many lines of each member. */
#define INCIDENT_MARGIN ELECTOR_SEC
#define INCIDENT_LINES_MAX 5000

struct _ElectorReplay
{
  GObject parent_instance;

  ElectorDiagnosis *diagnosis;
  const ElectorClusterReport *report;
  const ElectorIncident *incident; /* or NULL */
  ElectorTrace *trace;
  GArray *sources; /* of ElectorReplaySource, by position */
};

static void recording_init (ElectorRecordingInterface *iface);

G_DEFINE_FINAL_TYPE_WITH_CODE (ElectorReplay, elector_replay, G_TYPE_OBJECT,
                               G_IMPLEMENT_INTERFACE (ELECTOR_TYPE_RECORDING, recording_init))

static ElectorTrace *
get_trace (ElectorRecording *recording)
{
  return ELECTOR_REPLAY (recording)->trace;
}

static ElectorScenario *
make_scenario (ElectorRecording *recording)
{
  ElectorReplay *self = ELECTOR_REPLAY (recording);
  const ElectorConfig *config = elector_trace_get_config (self->trace);
  ElectorScenarioParts parts = { 0 };

  elector_scenario_parts_init (&parts, config->protocol, config->n_nodes);
  parts.title = g_strdup_printf (_ ("Logs of %s"), self->report->cluster->product->name);
  parts.tag = g_strdup ("systems");
  parts.config = *config;
  parts.until = elector_trace_get_end (self->trace)->time;
  return elector_scenario_new (&parts);
}

static void
recording_init (ElectorRecordingInterface *iface)
{
  iface->get_trace = get_trace;
  iface->make_scenario = make_scenario;
}

static void
elector_replay_finalize (GObject *object)
{
  ElectorReplay *self = ELECTOR_REPLAY (object);

  g_array_unref (self->sources);
  g_clear_object (&self->trace);
  g_clear_object (&self->diagnosis);
  G_OBJECT_CLASS (elector_replay_parent_class)->finalize (object);
}

static void
elector_replay_class_init (ElectorReplayClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = elector_replay_finalize;
}

static void
elector_replay_init (ElectorReplay *self)
{
  self->sources = g_array_new (FALSE, FALSE, sizeof (ElectorReplaySource));
}

static void
configure (ElectorConfig *config, const ElectorClusterReport *report, gint64 origin)
{
  const ElectorCluster *cluster = report->cluster;
  const ElectorTimers *timers = elector_timers_find (report->leadership->timers, origin);
  g_autofree const char **names = g_new0 (const char *, cluster->members->len + 1);

  for (guint i = 0; i < cluster->members->len; i++)
    names[i] = g_intern_string (elector_cluster_get_member (cluster, i + 1)->name);
  elector_config_init (config, elector_replay_protocol_get (cluster), cluster->members->len);
  elector_config_set_names (config, names);
  if (cluster->system->vocabulary != NULL)
    config->vocabulary = elector_vocabulary_find (cluster->system->vocabulary);
  if (timers->timeout > 0)
    config->parameters[RAFT_PARAMETER_ELECTION_TIMEOUT] = (ElectorRange) { timers->timeout, timers->timeout };
  if (timers->heartbeat > 0)
    config->parameters[RAFT_PARAMETER_HEARTBEAT] = (ElectorRange) { timers->heartbeat, timers->heartbeat };

  /* Only the time of day is shown, and a start of 0 would mean that the run is simulated. */
  config->start = 2 * DAY;
  if ((cluster->stamp & ELECTOR_STAMP_TIME) != 0)
    config->start += (origin + cluster->offset * ELECTOR_SEC) % DAY;
}

static gboolean
check_limits (const ElectorCluster *cluster, gint64 from, gint64 to, GError **error)
{
  guint64 n_lines = 0;

  if (cluster->members->len > ELECTOR_MAX_NODES)
    return elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("the logs name %u members, and a replay can show at most %u"),
                           cluster->members->len, ELECTOR_MAX_NODES);
  if (to - from > SPAN_MAX)
    return elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("the logs span more than the %u days that a replay can show"),
                           (guint) (SPAN_MAX / DAY));
  for (guint i = 1; i <= cluster->members->len; i++)
    {
      const ElectorMember *member = elector_cluster_get_member (cluster, i);

      n_lines += elector_member_seek (member, to + 1) - elector_member_seek (member, from);
    }
  return n_lines <= ELECTOR_REPLAY_LINES_MAX
         || elector_refuse (error, ELECTOR_ERROR_RANGE,
                            _ ("the logs have more than the %u relevant lines that a replay can show"),
                            ELECTOR_REPLAY_LINES_MAX);
}

static ElectorReplay *
replay_period (ElectorDiagnosis *diagnosis, const ElectorClusterReport *report, gint64 from, gint64 to, GError **error)
{
  g_autoptr (ElectorReplay) self = g_object_new (ELECTOR_TYPE_REPLAY, NULL);
  g_autoptr (GPtrArray) events = NULL;
  ElectorConfig config;

  if (!check_limits (report->cluster, from, to, error))
    return NULL;
  self->diagnosis = g_object_ref (diagnosis);
  self->report = report;
  configure (&config, report, from);
  self->trace = elector_trace_new (&config, &(ElectorNetworkConfig) { 0 });
  elector_trace_mark_partial (self->trace);
  events = elector_replay_events_collect (report, from, to);
  elector_replay_trace_write (self->trace, report, events, from, self->sources);
  if (elector_trace_get_first (self->trace) > 0)
    {
      elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("the replay does not fit into the memory limit for a run"));
      return NULL;
    }
  return g_steal_pointer (&self);
}

/* Replays a cluster from its first line to its last. Fails if that is more than a trace can hold. */
ElectorReplay *
elector_replay_new (ElectorDiagnosis *diagnosis, const ElectorClusterReport *report, GError **error)
{
  return replay_period (diagnosis, report, report->leadership->first, report->leadership->last, error);
}

/* Replays an incident from just before its beginning. A very long incident is cut short. */
ElectorReplay *
elector_replay_new_for_incident (ElectorDiagnosis *diagnosis, const ElectorIncident *incident, GError **error)
{
  const ElectorClusterReport *report = incident->report;
  const ElectorVacancy *vacancy = incident->vacancy;
  gint64 start = vacancy->start != ELECTOR_UNKNOWN_TIME ? vacancy->start : vacancy->horizon;
  gint64 from, to = MIN (vacancy->horizon + INCIDENT_MARGIN, report->leadership->last);
  ElectorReplay *self;

  if (vacancy->silent_since != ELECTOR_UNKNOWN_TIME)
    start = MIN (start, vacancy->silent_since);
  from = MAX (MIN (start, to) - INCIDENT_MARGIN, report->leadership->first);
  to = MIN (to, from + SPAN_MAX);
  for (guint i = 1; i <= report->cluster->members->len; i++)
    {
      const ElectorMember *member = elector_cluster_get_member (report->cluster, i);
      guint last = elector_member_seek (member, from) + INCIDENT_LINES_MAX;

      if (last < member->facts->len)
        to = MIN (to, elector_member_get_fact (member, last)->time);
    }
  self = replay_period (diagnosis, report, from, to, error);
  if (self != NULL)
    self->incident = incident;
  return self;
}

ElectorDiagnosis *
elector_replay_get_diagnosis (ElectorReplay *self)
{
  return self->diagnosis;
}

const ElectorClusterReport *
elector_replay_get_report (ElectorReplay *self)
{
  return self->report;
}

/* Returns the incident that is replayed, or NULL if it is the whole cluster. */
const ElectorIncident *
elector_replay_get_incident (ElectorReplay *self)
{
  return self->incident;
}

/* Returns the lines behind the trace, of ElectorReplaySource and in the order of the replay. */
GArray *
elector_replay_get_sources (ElectorReplay *self)
{
  return self->sources;
}

/* Returns the index of the line behind the record at a position, or G_MAXUINT if it precedes all lines. */
guint
elector_replay_find_source (ElectorReplay *self, guint position)
{
  guint n_before = ELECTOR_BISECT (i, 0, self->sources->len,
                                   g_array_index (self->sources, ElectorReplaySource, i).position <= position);

  return n_before > 0 ? n_before - 1 : G_MAXUINT;
}
