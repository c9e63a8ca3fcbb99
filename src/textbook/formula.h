/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The textbooks' formulas for message counts. A formula is stated only for the exercises that meet its premises. */

#pragma once

#include "textbook/solution.h"

#define ELECTOR_COUNT_FORMULA_MAX_TERMS 3

/* The count of one type of message. */
typedef struct
{
  const char *type; /* "ELECTION" */
  const char *text; /* "k(k + 1)/2" */
  guint value;
} ElectorCountTerm;

typedef struct
{
  const char *total; /* "k² + n − 2", or NULL if no formula applies */
  ElectorCountTerm terms[ELECTOR_COUNT_FORMULA_MAX_TERMS];
  char *explanation; /* of the variables and the premises; NULL if no formula applies */
  char *bounds;      /* a sentence about the best or worst case, or NULL */
} ElectorCountFormula;

void elector_count_formula_init (ElectorCountFormula *self, const ElectorSolution *solution);
void elector_count_formula_clear (ElectorCountFormula *self);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (ElectorCountFormula, elector_count_formula_clear)

/* For the table in algorithms.c. */
void elector_count_formula_find_for_bully (ElectorCountFormula *self, const ElectorSolution *solution);
void elector_count_formula_find_for_ring (ElectorCountFormula *self, const ElectorSolution *solution);
void elector_count_formula_find_for_ring_list (ElectorCountFormula *self, const ElectorSolution *solution);
void elector_count_formula_find_for_hirschberg_sinclair (ElectorCountFormula *self, const ElectorSolution *solution);

/* Returns a copy of an explanation or of bounds whose formulas are not broken across lines. text may be NULL. */
char *elector_count_formula_bind_operators (const char *text);

/* Returns the term for a type of message, or NULL. */
const ElectorCountTerm *elector_count_formula_find (const ElectorCountFormula *self, const char *type);
