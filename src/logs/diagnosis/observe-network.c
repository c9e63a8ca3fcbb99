/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Observers of a running leader that did not hear its peers: isolation, cut links and packet loss. */

#include "logs/diagnosis/continuity.h"
#include "logs/diagnosis/observers.h"

/* Whether the member that missed the leader did so as soon as a running member must have. */
static gboolean
has_peer_kept_running (const ElectorCase *loss, const ElectorFact *running)
{
  const ElectorFact *doubt = loss->vacancy->doubt;
  ElectorTime patience = (ElectorTime) ((double) loss->timeout * (loss->cluster->product->timeout_spread + 0.5));

  if (elector_doubt_is_immediate (doubt, loss->cluster))
    patience = 0;
  return doubt->time <= elector_fact_get_latest (running) + patience + loss->slack
         && elector_member_find_first (elector_case_get_member (loss, doubt->member), ELECTOR_FACT_BIT (START),
                                       loss->vacancy->silent_since, doubt->time)
                == NULL;
}

/* Whether the member that missed the leader had just before received its request for a vote. */
static gboolean
has_heard_leader (const ElectorCase *loss, const ElectorFact *running)
{
  const ElectorFact *doubt = loss->vacancy->doubt;
  const ElectorMember *peer = elector_case_get_member (loss, doubt->member);

  for (guint i = elector_member_seek (peer, running->time); i < peer->facts->len; i++)
    {
      const ElectorFact *fact = elector_member_get_fact (peer, i);

      if (fact >= doubt)
        break;
      if (fact->kind == ELECTOR_FACT_ANSWER && fact->peer == loss->leader_number)
        return TRUE;
    }
  return FALSE;
}

/* The leader and its peers were running at the same time, and it did not hear them. */
static ElectorObservation
observe_isolation (const ElectorCase *loss, ElectorEvidence *evidence)
{
  const ElectorVacancy *vacancy = loss->vacancy;
  const ElectorFactKinds isolation = ELECTOR_FACT_BIT (ALONE) | ELECTOR_FACT_BIT (SILENT) | ELECTOR_FACT_BIT (TIMEOUT);
  const ElectorFact *running, *contact, *later;
  gint64 both;

  if (vacancy->doubt == NULL || !vacancy->is_timed)
    return ELECTOR_OBSERVED_NOTHING;
  running = elector_case_ends_by (loss, ELECTOR_FACT_ALONE)
                ? loss->step_down
                : elector_case_find_own (loss, isolation, vacancy->silent_since, vacancy->horizon);
  if (running == NULL || !has_peer_kept_running (loss, running) || has_heard_leader (loss, running))
    return ELECTOR_OBSERVED_NOTHING;

  /* A refused connection has crossed the network. */
  later = elector_case_find_own (loss, ELECTOR_FACT_BIT (SILENT), vacancy->silent_since, vacancy->horizon);
  if (later != NULL && elector_fact_has (later, ELECTOR_FACT_IS_REFUSED)
      && (vacancy->after == NULL || later->peer == vacancy->after->leader || later->peer == vacancy->doubt->member))
    return ELECTOR_OBSERVED_NOTHING;

  /* Where lines may be missing, one must show that it was still alone after its peers had elected a successor. */
  if ((loss->leader->is_filtered || elector_case_get_member (loss, vacancy->doubt->member)->is_filtered)
      && (vacancy->after == NULL || vacancy->after->leader == loss->leader_number
          || elector_case_find_own (loss, isolation, elector_fact_get_latest (vacancy->after->claim) + loss->slack,
                                    loss->latest)
                 == NULL))
    return ELECTOR_OBSERVED_NOTHING;

  both = MAX (running->time, vacancy->doubt->time) + loss->slack;
  contact = elector_case_find_contact (loss, MIN (running->time, vacancy->doubt->time));
  if (contact != NULL && contact->time <= both + (vacancy->before->outage.absent.n > 0 ? loss->timeout : 0))
    return ELECTOR_OBSERVED_NOTHING;

  /* Peers that miss the leader only after it has stepped down may just have woken up. Then it takes part in the next
   * election. */
  if (vacancy->doubt->time > running->time + loss->timeout / 2
      && (vacancy->after == NULL || vacancy->after->leader == loss->leader_number
          || (contact != NULL && contact->time <= elector_fact_get_latest (vacancy->after->claim) + loss->slack)))
    return ELECTOR_OBSERVED_NOTHING;

  /* Some systems do not log what they hear, so the isolation must show in a later line. */
  later = elector_case_find_own (loss, isolation, both, contact != NULL ? contact->time : loss->latest);
  if (later == NULL
      && (!elector_case_ends_by (loss, ELECTOR_FACT_ALONE) || contact == NULL
          || contact->time <= vacancy->horizon + loss->slack))
    return ELECTOR_OBSERVED_NOTHING;

  elector_evidence_note (evidence, ELECTOR_OBSERVED_CUT_OFF, loss->leader_number, running, vacancy->doubt);
  return elector_evidence_note (evidence, ELECTOR_OBSERVED_CUT_OFF, 0, later, NULL);
}

/* Whether the leader's process ran on through the loss, without a delay that would explain it. */
static gboolean
has_kept_running (const ElectorCase *loss)
{
  gint64 detected = loss->vacancy->detected;

  return loss->vacancy->is_timed && elector_member_runs_at (loss->leader, detected)
         && (elector_case_ends_by (loss, ELECTOR_FACT_ALONE) || loss->step_down == NULL
             || loss->step_down->time > detected)
         && elector_case_find_end_of_process (loss) == NULL
         && elector_case_find_delay (loss, ELECTOR_FACTS_DELAY) == NULL
         && elector_case_find_overdue_line (loss) == NULL;
}

/* Returns a link between the leader and a member, in either direction, that was cut when the loss was noticed; or NULL.
 * Its first complaint may come one detection time later. */
static const ElectorBrokenLink *
find_cut (const ElectorCase *loss, guint member)
{
  gint64 from = loss->vacancy->detected, to = from + elector_links_get_detection_time (loss->timeout);
  const ElectorBrokenLink *links[] = {
    elector_links_lookup (loss->leadership->links, loss->leader_number, member, from, to),
    elector_links_lookup (loss->leadership->links, member, loss->leader_number, from, to),
  };

  for (guint i = 0; i < G_N_ELEMENTS (links); i++)
    if (links[i] != NULL && links[i]->is_cut && links[i]->from <= MIN (to, loss->vacancy->horizon + loss->timeout))
      return links[i];
  return NULL;
}

/* A voter is of no use to the leader while it is down, or while their link is cut. If the others are no majority, and a
 * cut is needed for that, the network is the cause. */
static ElectorObservation
observe_links (const ElectorCase *loss, ElectorEvidence *evidence)
{
  guint n_down = 0, n_cut = 0;

  if (!has_kept_running (loss))
    return ELECTOR_OBSERVED_NOTHING;
  elector_evidence_quote (evidence,
                          elector_case_ends_by (loss, ELECTOR_FACT_ALONE) ? loss->step_down : loss->vacancy->doubt);
  for (guint i = 1; i <= loss->cluster->members->len; i++)
    {
      const ElectorMember *member = elector_case_get_member (loss, i);
      const ElectorMemberProcess *absence = elector_member_find_absence (member, loss->vacancy->detected);
      const ElectorBrokenLink *link = absence == NULL ? find_cut (loss, i) : NULL;

      if (i == loss->leader_number || !elector_case_is_elector (loss, member) || (absence == NULL && link == NULL))
        continue;
      n_down += absence != NULL;
      n_cut += link != NULL;
      evidence->cut |= (guint) (link != NULL) << evidence->n_culprits;
      elector_evidence_blame (evidence, i, link != NULL ? link->first : absence->end);
    }
  if (n_down > elector_case_count_minority (loss) || n_down + n_cut <= elector_case_count_minority (loss))
    return ELECTOR_OBSERVED_NOTHING;
  if (n_down > 0)
    return ELECTOR_OBSERVED_DOWN_AND_CUT;
  evidence->n_culprits = evidence->cut = 0;
  evidence->omits_culprits = FALSE;
  return elector_evidence_note (evidence, ELECTOR_OBSERVED_CUT_OFF, loss->leader_number, NULL, NULL);
}

/* A running leader lost its majority for a short time, no voter was down, and single links often broke around then. */
static ElectorObservation
observe_short_cuts (const ElectorCase *loss, ElectorEvidence *evidence)
{
  const ElectorVacancy *vacancy = loss->vacancy;
  guint first = 0;

  evidence->count = elector_short_cuts_count (loss->leadership->short_cuts, vacancy->detected, &first);
  if (evidence->count == 0 || !elector_case_ends_by (loss, ELECTOR_FACT_ALONE) || !has_kept_running (loss)
      || elector_case_count_missing_peers (loss, vacancy->detected) > 0
      || vacancy->horizon - vacancy->detected > 3 * elector_links_get_detection_time (loss->timeout))
    return ELECTOR_OBSERVED_NOTHING;
  return elector_evidence_note (evidence, ELECTOR_OBSERVED_SHORT_CUTS, 0, loss->step_down,
                                ((const ElectorBrokenLink *) loss->leadership->short_cuts->pdata[first])->first);
}

const ElectorObserver elector_network_observers[] = {
  { observe_isolation, ELECTOR_BY_VOTE, TRUE },
  { observe_links, ELECTOR_BY_VOTE, TRUE },
  { observe_short_cuts, ELECTOR_BY_VOTE, TRUE },
  { NULL },
};
