/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Turns what a program's reply tells the client into the effects of a step.
 *
 * A program that answers writes names each write that it accepts. Any other program accepts a write at once, by
 * committing its entry, or by deferring it. A node counts its deferred writes in its state, so the simulator and the
 * model checker both see the error of accepting one that does not wait. */

#pragma once

#include "script/script-private.h"

/* The pointers are borrowed. */
typedef struct
{
  const ElectorProtocol *protocol;
  const ElectorScriptKey *key;
  const ElectorReply *reply;
  gboolean leads;        /* after the step */
  gboolean defers;       /* the write of this step */
  guint32 n_before;      /* the deferred writes that the node accepts before it steps down in this step */
  guint32 n_after;       /* those that it accepts otherwise */
  guint32 n_left;        /* those that wait after the step */
  json_t *needless_call; /* the first call that finds no deferred write, or NULL */
} ElectorResponses;

void elector_responses_init (ElectorResponses *self, const ElectorProtocol *protocol, const ElectorConfig *config,
                             const ElectorScriptKey *key, const ElectorReply *reply);

/* Returns the error that stops the node. Its text is static, and NULL if there is no error. */
ElectorReplyError elector_responses_find_error (const ElectorResponses *self);

/* Call these in this order: before the node's new role, between its new log and its commit, and after all its changes.
 * An answer comes last because it may depend on entries that the step has appended. */
void elector_responses_add_before_step_down (const ElectorResponses *self, ElectorEffects *effects);
void elector_responses_add_deferral (const ElectorResponses *self, ElectorEffects *effects);
void elector_responses_add (const ElectorResponses *self, ElectorEffects *effects);
