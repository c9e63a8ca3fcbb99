/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Prints each harmless form in ELECTOR_FAULTS for each of three nodes, and after a tab the fault that undoes it. */

#include "core/fault.h"
#include "protocols/registry.h"

#define N_NODES 3

static void
print_form (const char *form, guint node, ElectorFaultKind undo_kind)
{
  g_autofree char *text = g_strdelimit (g_strdup (form), "N", (char) ('0' + node));
  g_autofree char *undo_text = NULL;
  g_autoptr (GError) error = NULL;
  ElectorNetworkConfig network;
  ElectorConfig config;
  ElectorFault fault = { 0 };

  elector_network_config_init (&network);
  elector_config_init (&config, elector_registry_get_protocol (0), N_NODES);
  if (undo_kind != ELECTOR_FAULT_NONE)
    {
      elector_fault_parse (&fault, text, &config, &error);
      g_assert_no_error (error);
      fault = elector_fault_make_undo (&fault, &network);
      undo_text = elector_fault_format (&fault, &config);
    }
  g_print ("%s\t%s\n", text, undo_text != NULL ? undo_text : "");
}

int
main (void)
{
#define FORM(name, word, operand, record, undo, disturbs, is_listable, harmless) { harmless, ELECTOR_FAULT_##undo },
  static const struct
  {
    const char *text;
    ElectorFaultKind undo;
  } forms[] = { ELECTOR_FAULTS (FORM) };

  for (gsize i = 0; i < G_N_ELEMENTS (forms); i++)
    for (guint node = 1; node <= N_NODES && forms[i].text != NULL; node++)
      print_form (forms[i].text, node, forms[i].undo);
  return 0;
}
