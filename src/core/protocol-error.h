/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The error domain for faults in an algorithm. */

#pragma once

#include <glib.h>

#define ELECTOR_PROTOCOL_ERROR (elector_protocol_error_quark ())

typedef enum
{
  ELECTOR_PROTOCOL_ERROR_MISSING,   /* A required member is not set. */
  ELECTOR_PROTOCOL_ERROR_LIMIT,     /* A count or a size is outside its limits. */
  ELECTOR_PROTOCOL_ERROR_NAME,      /* An id is malformed or reserved. */
  ELECTOR_PROTOCOL_ERROR_DUPLICATE, /* An id is already in use. */
  ELECTOR_PROTOCOL_ERROR_VALUE,     /* A member is out of range, or refers to something that does not exist. */
  ELECTOR_PROTOCOL_ERROR_STEP,      /* A call of step() failed. */
} ElectorProtocolError;

GQuark elector_protocol_error_quark (void);
