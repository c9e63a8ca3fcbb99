/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "core/record.h"

#include "core/client.h"
#include "core/protocol.h"

#define ID(name, id) id,

const char *const elector_record_ids[ELECTOR_N_RECORDS] = { ELECTOR_RECORDS (ID) };
const char *const elector_drop_reason_ids[ELECTOR_N_DROPS] = { "crashed", "cut", "lost", "taken" };
const char *const elector_refusal_ids[ELECTOR_N_REFUSALS] = { "down", "no-leader", "not-me", "busy", "deposed",
                                                              "fenced", "given-up" };

static gboolean
is_by_hand (const ElectorRecord *self)
{
  return (self->code & ELECTOR_RECORD_BY_HAND) != 0;
}

/* Whether it tells of the network: of all of it, or of the link from node to peer. */
gboolean
elector_record_is_network (const ElectorRecord *self)
{
  return (self->kind >= ELECTOR_RECORD_CUT && self->kind <= ELECTOR_RECORD_DUPLICATION)
         || self->kind == ELECTOR_RECORD_PACKET_LOSS;
}

/* Whether it is worth a row in the log: heartbeats, timers and all else that only passes the time is not. */
gboolean
elector_record_is_notable (const ElectorRecord *self, const ElectorProtocol *protocol)
{
  switch ((ElectorRecordKind) self->kind)
    {
    case ELECTOR_RECORD_SEND:
    case ELECTOR_RECORD_DUPLICATE:
    case ELECTOR_RECORD_DROP:
      return elector_record_is_fault (self) || (protocol->quiet_messages >> self->detail & 1) == 0;
    case ELECTOR_RECORD_STEP:
      return !protocol->steps[self->code].quiet && (self->detail & ELECTOR_STEP_ROUTINE) == 0;
    case ELECTOR_RECORD_ROLE:
      return self->detail == ELECTOR_ROLE_LEADER;
    case ELECTOR_RECORD_REMARK:
    case ELECTOR_RECORD_ERROR:
    case ELECTOR_RECORD_START:
    case ELECTOR_RECORD_WRITES:
    case ELECTOR_RECORD_READS:
    case ELECTOR_RECORD_FENCING:
    case ELECTOR_RECORD_VERDICT:
      return TRUE;
    case ELECTOR_RECORD_ACCEPT:
      return self->b != 0 || is_by_hand (self);
    case ELECTOR_RECORD_REFUSE:
      return (guint8) self->code == ELECTOR_REFUSAL_FENCED || is_by_hand (self);
    case ELECTOR_RECORD_WRITE:
    case ELECTOR_RECORD_READ:
    case ELECTOR_RECORD_ANSWER:
    case ELECTOR_RECORD_REFUSE_READ:
      return is_by_hand (self);
    case ELECTOR_RECORD_CRASH:
      return (self->code & ELECTOR_RECORD_FAILED) == 0;
    case ELECTOR_RECORD_GROUP:
      return FALSE;
    default:
      return elector_record_is_fault (self);
    }
}
