/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What one may ask about an algorithm: can this happen? A search answers it. It is a small one, so that it can be asked
 * again for each rule switch: if the answer is another one then, that is what the rule is for.
 *
 * An algorithm that does not promise a single leader may still have only one whenever all messages have arrived. This
 * is a question of its own.
 *
 * The verdicts of these searches come with the program, so that nobody has to wait for them; those of searches since it
 * began are remembered, too. "meson compile verdicts" makes the first ones anew; a test tells when that is needed. */

#pragma once

#include "checker/explorer.h"

#define ELECTOR_RULE_NONE (-1)

/* Large enough to tell the rules apart, and small enough to be quick. */
#define ELECTOR_QUESTION_NODES ELECTOR_EXPLORER_DEFAULT_NODES

typedef struct
{
  ElectorProperty property;
  gboolean at_rest;     /* judge a state only when no message is under way */
  const char *event;    /* "Two nodes lead at once"; marked for translation, like the next one */
  const char *question; /* with the place of the algorithm's name */
} ElectorQuestion;

const ElectorQuestion *elector_questions_get (guint *n_questions);
gboolean elector_question_fits (const ElectorQuestion *self, const ElectorProtocol *protocol);
gboolean elector_question_is_of (const ElectorQuestion *self, const ElectorSearch *search);
char *elector_question_format (const ElectorQuestion *self, const ElectorProtocol *protocol);
void elector_question_init_search (const ElectorQuestion *self, const ElectorProtocol *protocol, int rule,
                                   ElectorSearch *search);
void elector_question_init_search_from (ElectorSearch *search, ElectorScenario *start);
void elector_question_limit (ElectorSearch *search);
void elector_question_assume (ElectorSearch *search, ElectorAssumption assumption);

/* --- Verdicts --- */

typedef struct
{
  ElectorOutcome outcome;
  guint64 n_states;
  guint n_moves; /* after so many steps it is broken; more may follow that show how it stays so */
  ElectorBreak how;
  ElectorProperty broken;
  guint depth;     /* how far the search came, in steps */
  gboolean is_no;  /* it has searched all states within its bounds, and found nothing */
  gboolean vacant; /* the "No" says little; see elector_search_is_vacuous() */
  gboolean lacks_commit; /* vacant, although a leader was elected: no entry was ever committed */
  gboolean misreads_log; /* undecided, because the terms of log entries could not be read */
} ElectorSearchVerdict;

char *elector_verdicts_make_key (const ElectorSearch *search);
gboolean elector_verdicts_look_up (const ElectorSearch *search, ElectorSearchVerdict *verdict);
ElectorSearch elector_verdicts_get_search (const ElectorSearch *asked);
ElectorScenario *elector_verdicts_load_run (const ElectorSearch *search, const char *title);
void elector_verdicts_write (ElectorExplorer *explorer, GKeyFile *store, ElectorSearchVerdict *verdict);
gboolean elector_verdicts_differ (const ElectorSearchVerdict *one, const ElectorSearchVerdict *other);
gboolean elector_verdicts_find_purpose (const ElectorQuestion *question, const ElectorProtocol *protocol, int rule,
                                        ElectorSearch *search, ElectorSearchVerdict *verdict);

/* Remembers that some search of a user's Python program has violated a property. Other criteria are ignored. */
void elector_verdicts_note_case (const ElectorConfig *config, guint property, gboolean at_rest);

/* Returns with how many nodes any search of the same program has found what this one asks; or 0. */
guint elector_verdicts_find_case (const ElectorSearch *search);
