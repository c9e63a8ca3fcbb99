/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The header: who leads, whether the cluster works, and the one tone of both. The window shows it, and speech and F2
 * read it. All texts are translated. */

#pragma once

#include "core/state.h"
#include "outlook/outlook.h"

typedef struct
{
  ElectorVerdict tone;  /* HOLDS only if an outlook says that the cluster works */
  char *headline;       /* "Node 5 is in charge" */
  char *status;         /* what the headline and the tone leave unsaid; may be empty */
  ElectorTime incident; /* the date of the violation that the status names, or ELECTOR_NEVER */
} ElectorHeader;

/* outlook is that of the state, or NULL. Without one, the status names the violations that last at present, unless
 * awaits_outlook says that an outlook will explain them. */
void elector_header_init (ElectorHeader *self, const ElectorState *state, const ElectorOutlook *outlook,
                          gboolean awaits_outlook);
void elector_header_clear (ElectorHeader *self);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (ElectorHeader, elector_header_clear)

/* Returns the status for a listener, who sees neither the tone nor the buttons. It may be empty. */
char *elector_header_describe_status (const ElectorHeader *self, const ElectorOutlook *outlook,
                                      const ElectorConfig *config);

/* Returns the headline of a state that has no outlook. */
char *elector_state_format_headline (const ElectorState *state);

/* Whether the run has lost an accepted write or answered a read wrongly. From then on, no text says that the cluster
 * works, and the header has no tick. */
gboolean elector_state_has_wrong_result (const ElectorState *state);

/* Fills wrong, which has room for ELECTOR_N_PROPERTIES, with the properties that do not hold and are worth reporting,
 * the worst first. Returns their number. */
guint elector_state_list_wrong (const ElectorState *state, ElectorProperty *wrong);
