/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What differs between algorithms in an exercise: one row for each. */

#pragma once

#include "textbook/formula.h"

typedef enum
{
  ELECTOR_PURPOSE_REQUEST,
  ELECTOR_PURPOSE_REPLY,
  ELECTOR_PURPOSE_ANNOUNCEMENT,
  ELECTOR_N_PURPOSES
} ElectorPurpose;

/* Members that do not apply are NULL or FALSE. */
typedef struct
{
  const char *id;
  const char *convention; /* marked for translation; it holds while no option is on */
  void (*find_formula) (ElectorCountFormula *formula, const ElectorSolution *solution);

  const char *types[ELECTOR_N_PURPOSES]; /* of its messages */
  const char *textbook_announcement;     /* the books' name for that type, if it differs */
  const char *reply_timer;               /* It lasts one round trip. */

  /* Regular expressions for the content of a message. */
  const char *node_pattern; /* matches each id in it */
  const char *vote_pattern; /* matches a vote, and captures its zxid and its id */

  gboolean discards_requests; /* A node answers each request with one message, unless it discards the id. */
  gboolean has_phases;        /* See phases.h. */

  /* Random exercises */
  gboolean has_few_messages;   /* so they can have more nodes */
  gboolean has_few_initiators; /* although it runs on a ring */
} ElectorTextbookAlgorithm;

/* Returns the row with the protocol's id, or an empty one. */
const ElectorTextbookAlgorithm *elector_textbook_algorithm_find (const ElectorProtocol *protocol);

/* An exercise as a user would type it. */
typedef struct
{
  const char *title; /* marked for translation */
  const char *ids;
  const char *logs; /* one on each line; may be empty */
  const char *crashed;
  const char *initiators;
} ElectorExerciseExample;

const ElectorExerciseExample *elector_textbook_get_example (const ElectorProtocol *protocol);

/* Returns ELECTOR_N_PURPOSES for a type that the row does not name. */
ElectorPurpose elector_textbook_algorithm_get_purpose (const ElectorProtocol *protocol, guint type);
