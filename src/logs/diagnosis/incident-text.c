/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/diagnosis/incident-text.h"

#include "base/text-template.h"
#include "logs/diagnosis/cluster-text.h"
#include "logs/diagnosis/quote-text.h"
#include "logs/diagnosis/time-text.h"

#include <glib/gi18n-lib.h>

/* What the placeholders of a sentence refer to. */
typedef struct
{
  const ElectorIncident *incident;
  const ElectorEvidence *evidence;
} Subject;

static const ElectorCluster *
get_cluster (const ElectorIncident *self)
{
  return self->report->cluster;
}

static const char *
get_leader_name (const ElectorIncident *self, const ElectorTenure *tenure)
{
  return tenure != NULL ? elector_cluster_get_member (get_cluster (self), tenure->leader)->name : NULL;
}

static void
append_timeout (GString *text, const ElectorIncident *self)
{
  const ElectorTimers *timers = self->vacancy->timers;
  g_autofree char *timeout = elector_format_elapsed (timers->timeout);

  if (timers->is_logged)
    g_string_append_printf (text, _ ("The others time out after %s."), timeout);
  else if (timers->timeout == get_cluster (self)->product->defaults[ELECTOR_SETTING_TIMEOUT])
    g_string_append_printf (text, _ ("By default, the others time out after %s."), timeout);
  else
    g_string_append_printf (text, _ ("Judging by the heartbeat interval, the others time out after about %s."),
                            timeout);
}

static void
append_placeholder (GString *text, const char *name, gconstpointer data)
{
  const ElectorIncident *self = ((const Subject *) data)->incident;
  const ElectorEvidence *evidence = ((const Subject *) data)->evidence;
  g_autofree char *measure = NULL;

  if (g_str_has_prefix (name, "leader") && self->vacancy->before != NULL)
    g_string_append (text, get_leader_name (self, self->vacancy->before));
  else if (g_str_has_prefix (name, "leader"))
    g_string_append (text, text->len == 0 ? _ ("The leader") : _ ("the leader"));
  else if (g_str_has_prefix (name, "witness"))
    g_string_append (text, elector_cluster_get_member (get_cluster (self), self->reason->member)->name);
  else if (g_str_has_prefix (name, "timeout"))
    append_timeout (text, self);
  else if (g_str_has_prefix (name, "measure"))
    {
      measure = elector_format_elapsed (evidence->measure);
      g_string_append (text, measure);
    }
  else if (g_str_has_prefix (name, "count"))
    g_string_append_printf (text, "%u", evidence->count);
  else if (evidence->n_culprits == 0)
    g_string_append (text, text->len == 0 ? _ ("A member") : _ ("a member"));
  else
    {
      guint wanted = g_str_has_prefix (name, "cut") ? evidence->cut : ~evidence->cut;

      for (guint i = 0, n = 0; i < evidence->n_culprits; i++)
        if ((wanted >> i & 1) != 0)
          g_string_append_printf (g_string_append (text, n++ > 0 ? ", " : ""),
                                  (evidence->starting >> i & 1) != 0 ? _ ("%s (still starting)") : "%s",
                                  elector_cluster_get_member (get_cluster (self), evidence->culprits[i])->name);
      if (evidence->omits_culprits)
        g_string_append (text, ", …");
    }
}

/* Replaces the placeholders in a translated sentence: {leader} is the old leader, {culprits} those whom the finding
 * blames, {cut} those of them behind a cut link and {down} the others, {witness} the member that stated the reason,
 * {measure} the duration that a line measured, {count} a number of events, and {timeout} a whole sentence about the
 * timeout in force. */
char *
elector_incident_fill_in (const ElectorIncident *self, const char *sentence)
{
  return elector_fill_in (sentence, append_placeholder, &(const Subject) { self, &self->finding.evidence });
}

/* Whether the lines give the start, which is then not merely an assumed timeout before the loss was noticed. */
static gboolean
has_start (const ElectorVacancy *vacancy)
{
  return vacancy->start != ELECTOR_UNKNOWN_TIME && !vacancy->is_assumed;
}

/* Returns the time by which a report refers to the incident, or NULL if the lines have no timestamps. */
char *
elector_incident_format_clock (const ElectorIncident *self)
{
  const ElectorVacancy *vacancy = self->vacancy;

  if (!vacancy->is_timed)
    return NULL;
  return elector_cluster_report_format_time (self->report, has_start (vacancy) ? vacancy->start : vacancy->detected);
}

/* Returns when the incident began, or else by when it was noticed; NULL if the lines have no timestamps. */
char *
elector_incident_format_time (const ElectorIncident *self)
{
  g_autofree char *time = elector_incident_format_clock (self);

  if (time != NULL && (!has_start (self->vacancy) || self->vacancy->may_start_earlier))
    /* Translators: something happened at this time or earlier */
    return g_strdup_printf (_ ("By %s"), time);
  return g_steal_pointer (&time);
}

static char *
format_leaderless_time (const ElectorIncident *self)
{
  const ElectorVacancy *vacancy = self->vacancy;
  g_autofree char *length = elector_format_elapsed_bound (vacancy->downtime, vacancy->downtime_bound);

  switch (vacancy->downtime_bound)
    {
    case ELECTOR_BOUND_EXACT:
      return g_strdup_printf (_ ("no leader for %s"), length);
    case ELECTOR_BOUND_ABOUT:
      return g_strdup_printf (_ ("no leader for about %s"), length);
    case ELECTOR_BOUND_AT_LEAST:
      if (get_cluster (self)->system->election == ELECTOR_ELECTION_MONITOR && vacancy->may_start_earlier)
        return g_strdup_printf (_ ("no leader for at least %s, plus the time to detect the failure"), length);
      return g_strdup_printf (_ ("no leader for at least %s"), length);
    case ELECTOR_BOUND_AT_MOST:
      return g_strdup_printf (_ ("no leader for at most %s"), length);
    default:
      return NULL;
    }
}

/* Returns for how long there was no leader, and for how long no writes if that is longer; or NULL if no line measures
 * either. */
char *
elector_incident_format_downtime (const ElectorIncident *self)
{
  g_autofree char *leaderless = format_leaderless_time (self);
  g_autofree char *length = elector_format_elapsed_bound (self->write_downtime, ELECTOR_BOUND_AT_LEAST);
  g_autofree char *writes = g_strdup_printf (_ ("no writes for at least %s"), length);

  if (self->write_downtime < self->vacancy->downtime + ELECTOR_SEC)
    return g_steal_pointer (&leaderless);
  return leaderless != NULL ? g_strjoin (", ", leaderless, writes, NULL) : g_steal_pointer (&writes);
}

/* Returns what happened, without the time: "n3 → n2 (term 3), no leader for 1.0 s". */
char *
elector_incident_format_title (const ElectorIncident *self)
{
  const ElectorVacancy *vacancy = self->vacancy;
  const char *before = get_leader_name (self, vacancy->before), *after = get_leader_name (self, vacancy->after);
  g_autofree char *downtime = elector_incident_format_downtime (self);
  GString *text = g_string_new (NULL);

  if (before == NULL && after == NULL)
    g_string_append (text, elector_incident_shows_election (self) ? _ ("Election without a known winner")
                                                                  : _ ("No known leader"));
  else if (before != NULL && after != NULL && vacancy->after->is_continued)
    g_string_append_printf (text, _ ("%s lost its majority and regained it"), before);
  else if (before != NULL && after != NULL && vacancy->before->leader == vacancy->after->leader)
    g_string_append_printf (text, _ ("%s lost leadership and regained it"), before);
  else
    g_string_append_printf (text, "%s → %s", before != NULL ? before : _ ("unknown leader"),
                            after != NULL ? after : _ ("no known successor"));
  if (vacancy->after != NULL && vacancy->after->term != 0)
    {
      g_string_append_c (text, ' ');
      g_string_append_printf (text, _ ("(term %u)"), vacancy->after->term);
    }
  if (downtime != NULL)
    g_string_append_printf (text, ", %s", downtime);
  return g_string_free (text, FALSE);
}

/* Returns how the old leader's process ended after the loss, which is no evidence for its cause; or NULL. */
char *
elector_incident_format_aftermath (const ElectorIncident *self)
{
  const ElectorMemberProcess *process = NULL;

  if (self->aftermath == NULL)
    return NULL;
  process = elector_member_find_process (elector_cluster_get_member (get_cluster (self), self->aftermath->member),
                                         self->aftermath->time);
  if (process != NULL && process->first == self->aftermath && process->primary != NULL)
    return elector_incident_fill_in (self, _ ("{leader} started again, as a leader."));
  return elector_incident_fill_in (self, self->aftermath->kind == ELECTOR_FACT_START ? _ ("{leader} started again.")
                                         : self->aftermath->kind == ELECTOR_FACT_SIGNAL
                                             ? _ ("{leader} was told to stop.")
                                             : _ ("The process of {leader} ended."));
}

static const char *
describe (const ElectorIncident *self)
{
  if (self->finding.observation != ELECTOR_OBSERVED_NOTHING)
    return _ (elector_observation_get_row (self->finding.observation)->sentence);
  if (elector_incident_is_only_lost_contact (self))
    return _ ("Contact with {leader} was lost, but Elector recognized no line that shows that it stopped leading.");
  if (self->blocked != NULL && self->blocked->reason != 0 && self->vacancy->after == NULL)
    return _ ("The lines state why no member took over, but not why {leader} was lost.");
  if (self->reason != NULL && self->reason != self->blocked)
    return _ ("The lines report an error, but it does not decide the cause.");
  if (self->vacancy->before == NULL)
    return _ ("These lines begin without a known leader, and Elector recognized no line that says why.");
  return _ ("Elector recognized no line that says why {leader} was lost.");
}

static char *
format_causes (guint32 causes)
{
  GString *text = g_string_new (NULL);

  for (ElectorRootCause i = 0; i < ELECTOR_N_ROOT_CAUSES; i++)
    if ((causes >> i & 1) != 0)
      g_string_append_printf (text, "%s%s", text->len > 0 ? ", " : "", elector_root_cause_to_text (i));
  return g_string_free (text, FALSE);
}

/* Whether the cause is a missing majority, and the other part says what happened to the leader. */
static gboolean
is_leader_other_part (const ElectorIncident *self)
{
  return self->finding.cause == ELECTOR_ROOT_CAUSE_QUORUM_LOSS
         && self->finding.contributing != ELECTOR_ROOT_CAUSE_UNKNOWN;
}

/* Whether the other part of an incident happened before its cause. A majority is missing from the loss of the leader
 * on, unless it was missing while the leader still ran. */
gboolean
elector_incident_begins_with_contribution (const ElectorIncident *self)
{
  if (is_leader_other_part (self))
    return !self->finding.evidence.precedes_loss;
  return self->finding.contribution.evidence.precedes_loss;
}

/* Returns the sentences that explain the cause. The cause's name and confidence are not part of them. */
char *
elector_incident_format_cause (const ElectorIncident *self)
{
  g_autofree char *sentence = elector_incident_fill_in (self, describe (self));
  /* A late election leaves a missing majority open, but not as a rival of a cause that rules it out. */
  guint32 rivals = self->finding.cause == ELECTOR_ROOT_CAUSE_UNKNOWN
                       ? self->finding.candidates
                       : self->finding.candidates
                             & ~(elector_observation_get_row (self->finding.observation)->excludes
                                 & 1u << ELECTOR_ROOT_CAUSE_QUORUM_LOSS);
  g_autofree char *candidates = format_causes (rivals);

  if (rivals == 0 || is_leader_other_part (self))
    return g_steal_pointer (&sentence);
  if (self->finding.cause == ELECTOR_ROOT_CAUSE_UNKNOWN && self->finding.exclusions->len == 0
      && self->finding.observation == ELECTOR_OBSERVED_NOTHING)
    return g_strjoin (" ", sentence, _ ("No cause is ruled out."), NULL);
  if (self->finding.cause == ELECTOR_ROOT_CAUSE_UNKNOWN)
    /* Translators: a sentence, and a list of causes */
    return g_strdup_printf (_ ("%s Candidates: %s."), sentence, candidates);
  /* Translators: a sentence, and a list of causes */
  return g_strdup_printf (_ ("%s Not ruled out: %s."), sentence, candidates);
}

/* Returns the sentence about an observation that rules causes out. */
char *
elector_incident_format_observation (const ElectorIncident *self, const ElectorExclusion *exclusion)
{
  return elector_fill_in (_ (elector_observation_get_row (exclusion->observation)->sentence), append_placeholder,
                          &(const Subject) { self, &exclusion->evidence });
}

/* Returns the other part of an incident with its name, or NULL. */
char *
elector_incident_format_contribution (const ElectorIncident *self)
{
  g_autofree char *candidates = format_causes (is_leader_other_part (self) ? self->finding.candidates : 0);
  g_autofree char *sentence = NULL, *part = NULL;

  if (self->finding.contributing == ELECTOR_ROOT_CAUSE_UNKNOWN)
    return NULL;
  sentence = elector_incident_format_observation (self, &self->finding.contribution);
  /* Translators: a cause, and a sentence about it */
  part = g_strdup_printf (elector_incident_begins_with_contribution (self) ? _ ("Likely first: %s. %s")
                                                                           : _ ("Likely also: %s. %s"),
                          elector_root_cause_to_text (self->finding.contributing), sentence);
  return *candidates != '\0' ? g_strdup_printf (_ ("%s Not ruled out: %s."), part, candidates)
                             : g_steal_pointer (&part);
}

/* Returns which causes are ruled out, and why; or NULL if a line states the cause, which needs no such argument. */
char *
elector_incident_format_exclusion (const ElectorIncident *self, const ElectorExclusion *exclusion)
{
  g_autofree char *causes = format_causes (exclusion->causes);
  g_autofree char *sentence = elector_incident_format_observation (self, exclusion);

  if (elector_observation_get_row (exclusion->observation)->weight == ELECTOR_WEIGHT_STATES)
    return NULL;
  if (exclusion->observation == self->finding.observation
      || exclusion->observation == self->finding.contribution.observation)
    /* Translators: a list of causes that are ruled out */
    return g_strdup_printf (_ ("%s, by the evidence above."), causes);
  /* Translators: a list of causes that are ruled out, and a sentence that says why */
  return g_strdup_printf (C_ ("ruled out", "%s. %s"), causes, sentence);
}

/* Returns the member of the lower layer whose disk stalled: "etcd on cp1", or "etcd" if it has no other name. */
char *
elector_underlying_cause_format_member (const ElectorUnderlyingCause *underlying)
{
  const ElectorCluster *cluster = underlying->report->cluster;
  const char *name = elector_cluster_get_member (cluster, underlying->stall->member)->name;

  if (g_ascii_strcasecmp (name, cluster->product->name) == 0)
    return g_strdup (name);
  /* Translators: a program and a host, as in "etcd on cp1" */
  return g_strdup_printf (_ ("%s on %s"), cluster->product->name, name);
}

/* Returns what happened in a lower layer at the same time, or NULL. */
char *
elector_incident_format_underlying (const ElectorIncident *self)
{
  const ElectorUnderlyingCause *underlying = &self->underlying;
  g_autofree char *detail = NULL, *member = NULL;

  if (underlying->report == NULL)
    return NULL;
  if (underlying->stall != NULL)
    {
      detail = elector_format_elapsed (elector_fact_get_duration (underlying->stall));
      member = elector_underlying_cause_format_member (underlying);
      return g_strdup_printf (_ ("At that time, %s stalled on its disk for %s."), member, detail);
    }
  detail = elector_incident_format_cause (underlying->incident);
  return g_strdup_printf (_ ("At that time, %s had no leader itself. %s"), underlying->report->cluster->product->name,
                          detail);
}

/* Returns what went wrong according to a line, and who logged it about whom; or NULL. */
char *
elector_incident_format_reason (const ElectorIncident *self, ElectorLogSet *logs)
{
  if (self->reason == NULL || self->reason == self->blocked)
    return NULL;
  return elector_cluster_report_format_statement (self->report, logs, self->reason);
}

/* The same with the time and the place of its line, which need not be those of the incident's evidence. */
char *
elector_incident_cite_reason (const ElectorIncident *self, ElectorLogSet *logs)
{
  const ElectorFact *line = self->reason;
  g_autofree char *reason = elector_incident_format_reason (self, logs);
  g_autofree char *time = NULL;

  if (reason == NULL)
    return NULL;
  if (!elector_fact_is_timed (line))
    return g_strdup_printf ("%s (%s:%u)", reason, elector_log_set_get_file_name (logs, line), line->line);
  time = elector_cluster_format_time (get_cluster (self), line->time, FALSE);
  return g_strdup_printf ("%s (%s, %s:%u)", reason, time, elector_log_set_get_file_name (logs, line), line->line);
}

/* Returns why no member took over at once, or NULL. */
char *
elector_incident_format_blockage (const ElectorIncident *self, ElectorLogSet *logs)
{
  g_autofree char *reason = elector_quote_reason (logs, self->blocked);
  const char *name;

  if (self->blocked == NULL)
    return NULL;
  name = elector_cluster_get_member (get_cluster (self), self->blocked->member)->name;
  if (self->shortage != NULL && self->shortage->is_complete)
    /* Translators: a member, and three numbers */
    return g_strdup_printf (_ ("%s reached only %u of %u monitors, itself included, and a failover needs %u."), name,
                            self->shortage->n_answering, self->shortage->n_known, self->shortage->n_needed);
  if (elector_fact_has (self->blocked, ELECTOR_FACT_IS_ABSENT))
    return g_strdup_printf (_ ("%s could not reach a majority of the monitors."), name);
  if (reason != NULL)
    /* Translators: a member, and what its log says */
    return g_strdup_printf (_ ("%s: %s"), name, reason);
  return g_strdup_printf (_ ("%s did not replace the leader."), name);
}

/* Returns a sentence about the writes that were discarded after the incident, or NULL. */
char *
elector_incident_format_rollback (const ElectorIncident *self, ElectorLogSet *logs)
{
  const ElectorFact *rollback = elector_incident_get_rollback (self);
  g_autofree char *detail = elector_quote_reason (logs, rollback);
  g_autofree char *sentence = NULL;
  const char *name;

  if (rollback == NULL && self->vacancy->before != NULL && self->vacancy->before->overlaps_next)
    return elector_incident_fill_in (
        self,
        _ ("Possibly. {leader} remained a leader after it was replaced, and its successor lacks any writes that it accepted then."));
  if (rollback == NULL && self->unreplicated != NULL)
    return elector_incident_fill_in (
        self,
        _ ("Possibly. {leader} kept leading while its successor was cut off from it. Unless the successor was a synchronous standby, any writes that {leader} accepted then are lost."));
  if (rollback == NULL && self->may_still_lead)
    return elector_incident_fill_in (
        self,
        _ ("Possibly. No line shows that {leader} has stopped or was demoted. If it is still running, it is a second leader, and any writes that it accepts will be lost."));
  if (rollback == NULL)
    return NULL;
  name = elector_cluster_get_member (get_cluster (self), rollback->member)->name;
  if (elector_fact_has (rollback, ELECTOR_FACT_IS_EMPTY) && self->vacancy->after != NULL
      && rollback->member
             == elector_cluster_find_leader_log (get_cluster (self), self->vacancy->after->leader, rollback->time))
    return g_strdup_printf (
        self->came_back_empty
            ? _ ("%s came back empty and led again, so its replicas had to discard their data too.")
            : _ ("Possibly. %s came back with an older snapshot and led again, so any later writes are lost."),
        name);
  if (elector_fact_has (rollback, ELECTOR_FACT_IS_EMPTY))
    return g_strdup_printf (
        _ ("Possibly. The restarted leader resynchronized %s from offset 0, so data that the leader had not saved is lost."),
        name);
  if (elector_fact_has (rollback, ELECTOR_FACT_IS_TENTATIVE))
    sentence = g_strdup_printf (_ ("Possibly. %s rolled back the log entries that the new leader lacks."), name);
  else
    sentence = g_strdup_printf (_ ("%s rolled back writes that it had accepted but not replicated."), name);
  return detail != NULL ? g_strdup_printf ("%s (%s)", sentence, detail) : g_steal_pointer (&sentence);
}

static void
add_line (GPtrArray *lines, const ElectorFact *line)
{
  for (guint i = 0; line != NULL && i < lines->len; i++)
    if (((const ElectorFact *) lines->pdata[i])->file == line->file
        && ((const ElectorFact *) lines->pdata[i])->text == line->text)
      return;
  if (line != NULL)
    g_ptr_array_add (lines, (gpointer) line);
}

/* Returns the ElectorFact pointers to quote for an incident, each once and the decisive one first. */
GPtrArray *
elector_incident_list_evidence (const ElectorIncident *self)
{
  const ElectorUnderlyingCause *underlying = &self->underlying;
  GPtrArray *lines = g_ptr_array_new ();

  for (guint i = 0; i < self->finding.evidence.n_lines; i++)
    add_line (lines, self->finding.evidence.lines[i]);
  add_line (lines, self->finding.contribution.evidence.lines[0]);
  add_line (lines, underlying->stall);
  if (underlying->incident != NULL && underlying->incident->finding.evidence.n_lines > 0)
    add_line (lines, underlying->incident->finding.evidence.lines[0]);
  add_line (lines, self->reason);
  add_line (lines, self->blocked);
  add_line (lines, self->rollback != NULL ? elector_incident_get_rollback (self) : self->unreplicated);
  return lines;
}

/* Returns the errors nearest to an incident of unknown cause that are not evidence already. */
GPtrArray *
elector_incident_list_errors (const ElectorIncident *self)
{
  GPtrArray *lines = elector_incident_list_evidence (self);
  guint n_evidence = lines->len;

  for (guint i = 0; i < self->n_errors; i++)
    add_line (lines, self->errors[i]);
  return g_ptr_array_remove_range (lines, 0, n_evidence);
}
