/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Registers the relay in any program that links this file. */

#include "protocols/registry.h"
#include "relay.h"

__attribute__ ((constructor)) static void
register_relay (void)
{
  static ElectorProtocol relay;
  g_autoptr (GError) error = NULL;

  relay = relay_make_protocol ();
  elector_registry_add (&relay, &error);
  g_assert_no_error (error);
}
