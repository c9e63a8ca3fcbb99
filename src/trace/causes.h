/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Why something happened: what it would not have happened without, back to what somebody did, or to the start of the
 * run. A message was sent by an event, a timer was started by one; and whoever heard nobody was kept from hearing.
 *
 * An event is named by the position of its head. */

#pragma once

#include "trace/beats.h"

guint elector_cause_find (ElectorTrace *trace, guint event);
guint elector_cause_find_act (ElectorTrace *trace, guint position, guint64 kinds, ElectorNodeId a, ElectorNodeId b);
guint elector_cause_ask (ElectorTrace *trace, const ElectorState *state, guint position, ElectorNodeId node,
                         char **question);
GPtrArray *elector_causes_list (ElectorTrace *trace, guint position, const char *sentence);
