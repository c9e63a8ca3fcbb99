/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/diagnosis/observers.h"

static const ElectorObserver *const tables[] = {
  elector_process_observers,  elector_delays_observers,  elector_majority_observers,
  elector_election_observers, elector_network_observers, elector_lock_observers,
};

void
elector_evidence_quote (ElectorEvidence *self, const ElectorFact *line)
{
  for (guint i = 0; i < self->n_lines; i++)
    if (self->lines[i] == line)
      return;
  if (line != NULL && self->n_lines < G_N_ELEMENTS (self->lines))
    self->lines[self->n_lines++] = line;
}

/* Returns the set of observations about a loss, and fills in the evidence of each. */
guint64
elector_vacancy_observe (const ElectorVacancy *vacancy, const ElectorLeadership *leadership,
                         ElectorEvidence evidence[ELECTOR_N_OBSERVATIONS])
{
  ElectorCase loss;
  guint64 observed = 0;

  elector_case_init (&loss, leadership, vacancy);
  for (guint i = 0; i < G_N_ELEMENTS (tables) && !vacancy->is_detached; i++)
    for (const ElectorObserver *observer = tables[i]; observer->observe != NULL; observer++)
      {
        gboolean fits_system = (observer->elections >> loss.cluster->system->election & 1) != 0;
        ElectorEvidence found = { 0 };
        ElectorObservation observation = ELECTOR_OBSERVED_NOTHING;

        if (fits_system && (loss.leader != NULL || !observer->needs_leader))
          observation = observer->observe (&loss, &found);
        if (observation == ELECTOR_OBSERVED_NOTHING || (observed >> observation & 1) != 0)
          continue;
        observed |= G_GUINT64_CONSTANT (1) << observation;
        evidence[observation] = found;
      }
  return observed;
}
