/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The messages of a run as a sequence diagram, in the languages that other programs draw them from.
 *
 * A message stands where it ended: arrived, or was lost. One that is still on its way stands at the end. Lanes, messages and
 * notes are those of the story (trace/story.h), as in the diagram by event. */

#pragma once

#include "trace/elector-trace.h"

typedef enum
{
  ELECTOR_SEQUENCE_MERMAID,
  ELECTOR_SEQUENCE_PLANTUML,
  ELECTOR_N_SEQUENCES
} ElectorSequenceLanguage;

char *elector_sequence_format (ElectorTrace *trace, ElectorSequenceLanguage language, const char *title,
                               ElectorTime since, ElectorTime until, gboolean all);
