/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The sandbox of a system that has none. */

#include "platform/platform.h"

#include <glib/gi18n-lib.h>

static gpointer
refuse (GError **error)
{
  g_set_error_literal (error, G_IO_ERROR, G_IO_ERROR_NOT_SUPPORTED, _ ("Elector has a sandbox only on Linux."));
  return NULL;
}

gboolean
elector_platform_has_sandbox (void)
{
  return FALSE;
}

GBytes *
elector_platform_build_python_filter (GError **error)
{
  return refuse (error);
}

ElectorProcess *
elector_process_start_isolated (const ElectorSpawnRequest *request, GError **error)
{
  return refuse (error);
}

char *
elector_platform_find_mixed_folder (const ElectorSpawnRequest *request)
{
  return NULL;
}

ElectorProcess *
elector_process_start_isolated_compiler (const ElectorSpawnRequest *request, const char *build, const char *cache,
                                         GError **error)
{
  return refuse (error);
}

char *
elector_platform_explain_isolation_failure (const char *complaint)
{
  return g_strdup (complaint);
}
