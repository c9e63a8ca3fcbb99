/* SPDX-License-Identifier: GPL-3.0-or-later */

/* One search over the manual, the lessons, the challenges, the scenarios, the presets, and the options, code and
 * textbook exercise of each algorithm. It does not use GTK. Its index is built on first use and never freed. */

#pragma once

#include "help-manual.h"

typedef enum
{
  ELECTOR_HELP_TOPIC_SECTION, /* A heading of the manual, and the text up to the next one. */
  ELECTOR_HELP_TOPIC_LESSON,  /* A whole lesson, or a challenge. */
  ELECTOR_HELP_TOPIC_STEP,
  ELECTOR_HELP_TOPIC_SCENARIO,
  ELECTOR_HELP_TOPIC_OPTION,   /* It leads to the table of options in the manual. */
  ELECTOR_HELP_TOPIC_CODE,     /* A line of a listing, with its explanation. */
  ELECTOR_HELP_TOPIC_PRESET,   /* It leads to "What survives?" in the Lab. */
  ELECTOR_HELP_TOPIC_EXERCISE, /* An algorithm's example on the page Textbook Exercise. */
} ElectorHelpTopicKind;

typedef struct
{
  ElectorHelpTopicKind kind;
  ElectorHelpLocation location; /* Of a section or an option. */
  char *id;                     /* Of a lesson, scenario, preset or option; for a line or exercise, its algorithm's. */
  guint step;                   /* A step or a line, from 0. */
  guint32 rules;                /* The options with which the listing has that line. */
  char *title;
  char *place; /* Such as "Glossary" or "Lesson, step 3". */
  char *text;  /* What an excerpt may show. It has no answer, hint or solution. */
} ElectorHelpTopic;

const char *elector_help_get_search_error (void);
GPtrArray *elector_help_search (const char *query, guint limit);
char *elector_help_format_unmatched (const char *query);
char *elector_help_topic_make_excerpt (const ElectorHelpTopic *topic, const char *query);
