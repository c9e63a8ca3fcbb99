/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "core/protocol-error.h"

GQuark
elector_protocol_error_quark (void)
{
  return g_quark_from_static_string ("elector-protocol-error-quark");
}
