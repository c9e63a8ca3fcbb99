/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Questions about what the members did around a vacancy. They find evidence, and decide nothing. They all pass one
 * gate: what happened to the old leader after it was replaced is aftermath, and is hidden from them. */

#pragma once

#include "logs/diagnosis/leadership.h"

typedef struct
{
  const ElectorCluster *cluster;
  const ElectorLeadership *leadership;
  const ElectorVacancy *vacancy; /* points to view */
  ElectorVacancy view;           /* a broken vacancy ends at its break, without a successor */
  const ElectorMember *leader;   /* the old one, or NULL; points to gated */
  guint leader_number;           /* or 0 */
  const ElectorFact *step_down;  /* or NULL */
  ElectorTime timeout;
  ElectorTime slack;            /* see elector_timers_get_slack() */
  gint64 earliest;              /* evidence from before this belongs to the previous vacancy */
  gint64 latest;                /* evidence from after this belongs to the next, or to a hidden one */
  gint64 next_loss;             /* when the next known vacancy begins, or else the last line */
  gint64 replaced;              /* the lines show that the old leader had no successor up to this time */
  const ElectorFact *aftermath; /* the first line about the end of its process after that, or NULL */
  ElectorMember gated;          /* its log up to that line */
  GArray facts, other_lines;    /* of gated; they borrow their elements */
} ElectorCase;

void elector_case_init (ElectorCase *self, const ElectorLeadership *leadership, const ElectorVacancy *vacancy);

const ElectorMember *elector_case_get_member (const ElectorCase *self, guint member);
const ElectorFact *elector_case_find_own (const ElectorCase *self, ElectorFactKinds kinds, gint64 from, gint64 to);
const ElectorFact *elector_case_find_stated_reason (const ElectorCase *self);
const ElectorFact *elector_case_find_report (const ElectorCase *self, guint member, guint flags, gint64 from,
                                             gint64 to);
const ElectorFact *elector_case_find_longest (const ElectorCase *self, const ElectorMember *member,
                                              ElectorFactKinds kinds);
const ElectorFact *elector_case_find_contact (const ElectorCase *self, gint64 from);
const ElectorFact *elector_case_find_downtime (const ElectorCase *self, guint member);
gboolean elector_case_stays_cut_off (const ElectorCase *self, gint64 time);
gboolean elector_case_is_silent (const ElectorCase *self, guint member, gint64 from, gint64 to);

gboolean elector_case_is_elector (const ElectorCase *self, const ElectorMember *member);
guint elector_case_count_minority (const ElectorCase *self);
guint elector_case_count_missing_peers (const ElectorCase *self, gint64 time);
