/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Scripts that come from the command line or from a file. They are registered, and stay until the process ends. */

#include "core/protocol-validate.h"
#include "protocols/registry.h"
#include "script/script-private.h"

#include <string.h>

/* Older scripts are put to sleep. */
#define N_AWAKE 8

static GMutex mutex;
static GPtrArray *scripts;

gboolean
elector_script_is_argument (const char *argument)
{
  g_autofree char *lower = g_ascii_strdown (argument, -1);

  return g_str_has_prefix (argument, ELECTOR_SCRIPT_COMMAND_PREFIX) || g_str_has_suffix (lower, ".py");
}

/* Takes ownership of script, which may be NULL after an error. */
static const ElectorProtocol *
keep (ElectorScript *script, GError **error)
{
  g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&mutex);
  gboolean is_unlisted = FALSE;

  if (script == NULL)
    return NULL;
  /* A saved run must open even if the registry has no room for its program. */
  is_unlisted = elector_registry_get_n_protocols () == ELECTOR_REGISTRY_MAX_PROTOCOLS
                && elector_registry_find_protocol (script->protocol.id) == NULL;
  if (!(is_unlisted ? elector_protocol_validate : elector_registry_add) (&script->protocol, error))
    {
      elector_script_free (script);
      return NULL;
    }
  if (scripts == NULL)
    scripts = g_ptr_array_new ();
  g_ptr_array_add (scripts, script);
  if (scripts->len > N_AWAKE)
    elector_script_sleep (scripts->pdata[scripts->len - N_AWAKE - 1]);
  return &script->protocol;
}

/* Returns the registered script that has this name and source, or NULL. */
static const ElectorProtocol *
find_python (const char *file_name, const char *source)
{
  g_autofree char *base_name = g_path_get_basename (file_name);

  for (guint i = 0; i < elector_registry_get_n_protocols (); i++)
    {
      const ElectorProtocol *protocol = elector_registry_get_protocol (i);

      if (g_strcmp0 (protocol->source, source) == 0 && !protocol->script->is_shipped
          && strcmp (protocol->script->file_name, base_name) == 0)
        return protocol;
    }
  return NULL;
}

static const ElectorProtocol *
find_command (const char *command)
{
  for (guint i = 0; i < elector_registry_get_n_protocols (); i++)
    {
      const ElectorScript *script = elector_registry_get_protocol (i)->script;

      if (script != NULL && !script->is_transcript && g_strcmp0 (script->command, command) == 0)
        return &script->protocol;
    }
  return NULL;
}

const ElectorProtocol *
elector_script_open_argument (const char *argument, GError **error)
{
  const char *command = g_str_has_prefix (argument, ELECTOR_SCRIPT_COMMAND_PREFIX)
                            ? argument + strlen (ELECTOR_SCRIPT_COMMAND_PREFIX)
                            : NULL;
  g_autofree char *source = command == NULL ? elector_script_read_source (argument, error) : NULL;
  const ElectorProtocol *known = NULL;

  if (command != NULL)
    {
      known = find_command (command);
      return known != NULL ? known : keep (elector_script_new_command (command, NULL, error), error);
    }
  if (source == NULL)
    return NULL;
  known = find_python (argument, source);
  return known != NULL ? known : keep (elector_script_new_python (argument, source, NULL, error), error);
}

const ElectorProtocol *
elector_script_restore_python (const char *file_name, const char *source, const char *description, GError **error)
{
  const ElectorProtocol *known = find_python (file_name, source);
  ElectorScript *script = NULL;
  GError *failure = NULL;

  if (known != NULL)
    return known;
  script = elector_script_new_python (file_name, source, NULL, &failure);
  if (g_error_matches (failure, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_UNAVAILABLE))
    script = elector_script_new_failed (
        file_name, source, description != NULL ? description : "{\"type\":\"hello\",\"version\":1}", failure, error);
  else if (failure != NULL)
    g_propagate_error (error, failure);
  return keep (script, error);
}

const ElectorProtocol *
elector_script_restore_transcript (const char *command, const char *description, const char *transcript, GError **error)
{
  return keep (elector_script_new_transcript (command, description, transcript, error), error);
}

void
elector_script_end_children (void)
{
  for (guint i = 0; i < elector_registry_get_n_protocols (); i++)
    {
      ElectorScript *script = elector_registry_get_protocol (i)->script;
      g_autoptr (GMutexLocker) locker = script != NULL ? g_mutex_locker_new (&script->mutex) : NULL;

      if (script != NULL && script->connection != NULL)
        elector_connection_close (script->connection);
      if (script != NULL && script->stand_in != NULL && !script->is_lent)
        elector_connection_close (script->stand_in->connection);
    }
}
