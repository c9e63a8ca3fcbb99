/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/diagnosis/elector-diagnosis.h"

#include "logs/diagnosis/final-state.h"
#include "logs/diagnosis/reasons.h"
#include "trace/elector-trace.h"

/* A disk stall of the store explains failed renewals if it lasted at least this part of the renew deadline. */
#define STALL_SHARE 4

/* A stall is logged when it ends, at most this long after the holder has given up. */
#define STALL_LOGGED_WITHIN (60 * ELECTOR_SEC)

struct _ElectorDiagnosis
{
  GObject parent_instance;

  ElectorLogSet *logs;
  GPtrArray *reports;
};

G_DEFINE_FINAL_TYPE (ElectorDiagnosis, elector_diagnosis, G_TYPE_OBJECT)

static void
clear_incident (gpointer data)
{
  g_array_unref (((ElectorIncident *) data)->finding.exclusions);
}

static void
free_report (gpointer data)
{
  ElectorClusterReport *self = data;

  elector_workarounds_free (self->workarounds);
  g_array_unref (self->violations);
  g_ptr_array_unref (self->distinct_warnings);
  g_ptr_array_unref (self->warnings);
  g_array_unref (self->incidents);
  elector_leadership_free (self->leadership);
  g_free (self);
}

static void
elector_diagnosis_finalize (GObject *object)
{
  ElectorDiagnosis *self = ELECTOR_DIAGNOSIS (object);

  g_ptr_array_unref (self->reports);
  g_clear_object (&self->logs);
  G_OBJECT_CLASS (elector_diagnosis_parent_class)->finalize (object);
}

static void
elector_diagnosis_class_init (ElectorDiagnosisClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = elector_diagnosis_finalize;
}

static void
elector_diagnosis_init (ElectorDiagnosis *self)
{
  self->reports = g_ptr_array_new_with_free_func (free_report);
}

/* --- Lower layers --- */

/* Returns a lower layer's longest disk stall that overlaps a period, or NULL. */
static const ElectorFact *
find_stall (const ElectorCluster *lower, gint64 from, gint64 to)
{
  const ElectorFact *longest = NULL;

  for (guint i = 1; i <= lower->members->len; i++)
    {
      const ElectorMember *member = elector_cluster_get_member (lower, i);

      for (guint j = elector_member_seek (member, from); j < member->facts->len; j++)
        {
          const ElectorFact *fact = elector_member_get_fact (member, j);

          if (fact->time > to + STALL_LOGGED_WITHIN)
            break;
          if (fact->kind == ELECTOR_FACT_SLOW_DISK && elector_fact_is_timed (fact)
              && fact->time - elector_fact_get_duration (fact) <= to
              && elector_fact_get_duration (fact) * STALL_SHARE >= to - from
              && (longest == NULL || fact->duration > longest->duration))
            longest = fact;
        }
    }
  return longest;
}

/* Returns a lower layer's first incident that overlaps a period and was not planned, or NULL. */
static const ElectorIncident *
find_overlapping (const ElectorClusterReport *lower, gint64 from, gint64 to)
{
  guint first = ELECTOR_BISECT (i, 0, lower->incidents->len,
                                elector_cluster_report_get_incident (lower, i)->vacancy->horizon < from);

  for (guint i = first; i < lower->incidents->len; i++)
    {
      const ElectorIncident *incident = elector_cluster_report_get_incident (lower, i);

      if (incident->vacancy->silent_since > to)
        break;
      if (incident->vacancy->is_timed && incident->vacancy->takeover == NULL)
        return incident;
    }
  return NULL;
}

/* Looks for what kept the store from answering while the holder tried to renew its lock. */
static void
link_to_lower_layer (ElectorDiagnosis *self, ElectorIncident *incident)
{
  const ElectorVacancy *vacancy = incident->vacancy;
  gint64 to = vacancy->detected, from = to - vacancy->timers->deadline;

  for (guint i = 0; i < self->reports->len && vacancy->is_timed; i++)
    {
      const ElectorClusterReport *lower = self->reports->pdata[i];
      ElectorUnderlyingCause underlying = { .report = lower };

      if (lower->cluster->system->layer >= incident->report->cluster->system->layer)
        continue;
      underlying.stall = find_stall (lower->cluster, from, to);
      if (underlying.stall == NULL)
        underlying.incident = find_overlapping (lower, from, to);
      if (underlying.stall == NULL && underlying.incident == NULL)
        continue;
      incident->underlying = underlying;

      /* The first request after the stall may have to wait for the next retry. */
      if (underlying.stall != NULL)
        incident->finding.evidence.fault_length =
            elector_fact_get_duration (underlying.stall) + vacancy->timers->heartbeat;
      return;
    }
}

static gboolean
needs_action (const ElectorClusterReport *report)
{
  g_auto (ElectorFinalState) state = { 0 };

  elector_final_state_init (&state, report);
  return elector_final_state_needs_action (&state, report->cluster);
}

/* --- The diagnosis --- */

static void
add_report (ElectorDiagnosis *self, const ElectorCluster *cluster, GCancellable *cancellable)
{
  ElectorClusterReport *report = g_new0 (ElectorClusterReport, 1);
  GArray *vacancies;

  report->cluster = cluster;
  report->leadership = elector_leadership_new (cluster);
  report->violations = elector_violations_find (report->leadership);
  report->workarounds = elector_workarounds_new (cluster);
  vacancies = report->leadership->vacancies;
  report->incidents = g_array_sized_new (FALSE, FALSE, sizeof (ElectorIncident), vacancies->len);
  g_array_set_clear_func (report->incidents, clear_incident);
  for (guint i = 0; i < vacancies->len && !g_cancellable_is_cancelled (cancellable); i++)
    {
      ElectorIncident incident = { .report = report, .vacancy = &g_array_index (vacancies, ElectorVacancy, i) };

      elector_cause_finding_decide (&incident.finding, report->leadership, incident.vacancy);
      if (incident.finding.cause == ELECTOR_ROOT_CAUSE_STORE_UNREACHABLE)
        link_to_lower_layer (self, &incident);
      elector_incident_find_reasons (&incident);
      incident.workaround =
          elector_workarounds_find (report->workarounds, incident.vacancy, &incident.finding, cancellable);
      g_array_append_val (report->incidents, incident);
    }
  report->warnings = elector_warnings_find (report->leadership, report->incidents);
  report->distinct_warnings = elector_warnings_select_distinct (report->warnings, cluster);
  report->needs_action = needs_action (report);
  for (guint i = 0; i < self->reports->len && report->failing_layer == NULL; i++)
    {
      const ElectorClusterReport *lower = self->reports->pdata[i];

      if (lower->needs_action && lower->cluster->system->layer < cluster->system->layer)
        report->failing_layer = lower;
    }
  g_ptr_array_add (self->reports, report);
}

/* Diagnoses a set of logs. The simulations can take a few seconds. It fails only on cancellation. */
ElectorDiagnosis *
elector_diagnosis_new (ElectorLogSet *logs, GCancellable *cancellable, GError **error)
{
  g_autoptr (ElectorDiagnosis) self = g_object_new (ELECTOR_TYPE_DIAGNOSIS, NULL);
  GPtrArray *clusters = elector_log_set_get_clusters (logs);

  self->logs = g_object_ref (logs);
  for (guint i = 0; i < clusters->len; i++)
    {
      add_report (self, clusters->pdata[i], cancellable);
      if (g_cancellable_set_error_if_cancelled (cancellable, error))
        return NULL;
    }
  return g_steal_pointer (&self);
}

ElectorLogSet *
elector_diagnosis_get_logs (ElectorDiagnosis *self)
{
  return self->logs;
}

/* Returns the ElectorClusterReport array, lowest layer first. It has at least one element. */
GPtrArray *
elector_diagnosis_get_reports (ElectorDiagnosis *self)
{
  return self->reports;
}

static int
compare_for_reading (gconstpointer a, gconstpointer b)
{
  const ElectorClusterReport *one = *(const ElectorClusterReport *const *) a;
  const ElectorClusterReport *other = *(const ElectorClusterReport *const *) b;

  if (one->cluster->system->layer != other->cluster->system->layer)
    return (int) other->cluster->system->layer - (int) one->cluster->system->layer;
  if (one->needs_action != other->needs_action)
    return other->needs_action - one->needs_action;
  return (other->incidents->len > 0) - (one->incidents->len > 0);
}

/* Returns a new array of the reports in the order in which people get them. The highest layer comes first, because its
 * users notice an outage. Within a layer, clusters that need action come first, and then those with incidents. */
GPtrArray *
elector_diagnosis_list_reports_for_reading (ElectorDiagnosis *self)
{
  GPtrArray *reports = g_ptr_array_new ();

  g_ptr_array_extend (reports, self->reports, NULL, NULL);
  g_ptr_array_sort (reports, compare_for_reading);
  return reports;
}

/* Whether the lines only show that members missed the leader, which may have gone on leading. A voter that cannot take
 * over may be the one that is cut off. */
gboolean
elector_incident_is_only_lost_contact (const ElectorIncident *self)
{
  const ElectorVacancy *vacancy = self->vacancy;

  return vacancy->before != NULL && vacancy->after == NULL && vacancy->before->step_down == NULL
         && vacancy->signal == NULL && vacancy->absence == NULL && vacancy->before->outage.line == NULL
         && (self->blocked == NULL || self->report->cluster->system->election == ELECTOR_ELECTION_VOTE);
}

/* Whether the first sign of the loss is an election, and not a member that declines to start one. */
gboolean
elector_incident_shows_election (const ElectorIncident *self)
{
  const ElectorFact *doubt = self->vacancy->doubt;

  return doubt == NULL
         || !(doubt->kind == ELECTOR_FACT_BLOCKED
              || (doubt->kind == ELECTOR_FACT_TIMEOUT && elector_fact_has (doubt, ELECTOR_FACT_IS_UNRENEWED)));
}

/* Returns the line in which a member discards writes that may have been acknowledged, or NULL. A leader that waited for
 * its successor also discards log entries, but it has acknowledged none of those. Only a line that names the successor
 * is sure enough to outweigh a rollback. */
const ElectorFact *
elector_incident_get_rollback (const ElectorIncident *self)
{
  gboolean names_successor = self->synchronous != NULL && self->synchronous->peer != 0;
  gboolean is_harmless =
      names_successor && self->rollback != NULL && elector_fact_has (self->rollback, ELECTOR_FACT_IS_TENTATIVE);

  return is_harmless ? NULL : self->rollback;
}

/* Returns whether writes were lost. Sets member, unless it is NULL, to the member that had accepted them, or to 0.
 *
 * A loss is certain if a member logs that it rolled back writes, or if the leader came back without any data and led
 * again. Every other sign of a loss also appears when no client was writing, so it makes a loss only possible. */
ElectorWriteLoss
elector_incident_get_write_loss (const ElectorIncident *self, guint *member)
{
  const ElectorTenure *before = self->vacancy->before;
  const ElectorFact *line = elector_incident_get_rollback (self);
  guint owner = before != NULL ? before->leader : line != NULL ? line->member : 0;
  ElectorWriteLoss loss = ELECTOR_WRITE_LOSS_NONE;

  if (self->came_back_empty
      || (line != NULL && line->kind == ELECTOR_FACT_ROLLBACK && !elector_fact_has (line, ELECTOR_FACT_IS_TENTATIVE)))
    loss = ELECTOR_WRITE_LOSS_CERTAIN;
  else if (line != NULL || self->unreplicated != NULL || self->may_still_lead
           || (before != NULL && before->overlaps_next))
    loss = ELECTOR_WRITE_LOSS_POSSIBLE;
  if (member != NULL)
    *member = loss != ELECTOR_WRITE_LOSS_NONE ? owner : 0;
  return loss;
}
