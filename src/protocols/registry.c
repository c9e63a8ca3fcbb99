/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "protocols/registry.h"

#include "core/protocol-validate.h"

#include <glib/gi18n-lib.h>
#include <string.h>

/* ELECTOR_ALGORITHMS (X) is X (bully) X (raft) …, from src/protocols/meson.build. */
#define DECLARE(id) extern const ElectorProtocol elector_##id;
#define ADDRESS(id) &elector_##id,

ELECTOR_ALGORITHMS (DECLARE)

#define N_BUILT_IN G_N_ELEMENTS (((const ElectorProtocol *[]) { ELECTOR_ALGORITHMS (ADDRESS) }))

/* Readers take no lock: an entry is written atomically, and before it is counted. */
static const ElectorProtocol *protocols[ELECTOR_REGISTRY_MAX_PROTOCOLS] = { ELECTOR_ALGORITHMS (ADDRESS) };
static guint n_protocols = N_BUILT_IN;

static GMutex mutex;          /* held by writers, and for the next two */
static GHashTable *revisions; /* from each protocol that was added to its revision */
static guint last_revision;

static int
find_index (const char *id)
{
  for (guint i = 0; i < elector_registry_get_n_protocols (); i++)
    if (strcmp (elector_registry_get_protocol (i)->id, id) == 0)
      return (int) i;
  return -1;
}

/* Validates a protocol and adds it. If one with the same id was added before, the new one takes its index and its bit;
 * scenarios and runs of the old one keep using the old one. Built-in algorithms cannot be replaced.
 *
 * The protocol is borrowed. It and its tables must stay unchanged while it is registered or in use.
 * Errors: ELECTOR_PROTOCOL_ERROR; the registry is then unchanged. */
gboolean
elector_registry_add (const ElectorProtocol *protocol, GError **error)
{
  g_autoptr (GMutexLocker) locker = NULL;
  int index;

  if (!elector_protocol_validate (protocol, error))
    return FALSE;
  locker = g_mutex_locker_new (&mutex);
  index = find_index (protocol->id);
  if (index >= 0 && index < (int) N_BUILT_IN)
    {
      g_set_error (error, ELECTOR_PROTOCOL_ERROR, ELECTOR_PROTOCOL_ERROR_DUPLICATE,
                   _("“%s” is a built-in algorithm and cannot be replaced"), protocol->id);
      return FALSE;
    }
  if (index < 0 && n_protocols == ELECTOR_REGISTRY_MAX_PROTOCOLS)
    {
      g_set_error (error, ELECTOR_PROTOCOL_ERROR, ELECTOR_PROTOCOL_ERROR_LIMIT,
                   _("cannot add “%s”: there can be at most %d algorithms"), protocol->id,
                   ELECTOR_REGISTRY_MAX_PROTOCOLS);
      return FALSE;
    }
  if (revisions == NULL)
    revisions = g_hash_table_new (NULL, NULL);
  g_hash_table_insert (revisions, (gpointer) protocol, GUINT_TO_POINTER (++last_revision));
  g_atomic_pointer_set (&protocols[index >= 0 ? (guint) index : n_protocols], protocol);
  if (index < 0)
    g_atomic_int_inc (&n_protocols);
  return TRUE;
}

guint
elector_registry_get_n_protocols (void)
{
  return (guint) g_atomic_int_get (&n_protocols);
}

const ElectorProtocol *
elector_registry_get_protocol (guint i)
{
  g_return_val_if_fail (i < elector_registry_get_n_protocols (), NULL);
  return g_atomic_pointer_get (&protocols[i]);
}

/* The protocol called id ("bully"), or NULL. */
const ElectorProtocol *
elector_registry_find_protocol (const char *id)
{
  int index = find_index (id);

  return index >= 0 ? elector_registry_get_protocol ((guint) index) : NULL;
}

/* Returns the index of the protocol or of its replacement, or -1 if its id is not registered. */
int
elector_registry_get_index (const ElectorProtocol *protocol)
{
  return find_index (protocol->id);
}

/* In a set of algorithms, bit i is algorithm i. Returns 0 if the id is not registered. */
guint32
elector_registry_get_bit (const ElectorProtocol *protocol)
{
  int index = elector_registry_get_index (protocol);

  return index >= 0 ? 1u << index : 0;
}

/* Returns the set of algorithms that are written in C and run with any number of nodes. Comparisons use these unless the
 * user names others. */
guint32
elector_registry_get_native (void)
{
  guint32 native = 0;

  for (guint i = 0; i < elector_registry_get_n_protocols (); i++)
    if (elector_registry_get_protocol (i)->script == NULL && elector_registry_get_protocol (i)->sizes.maximum == 0)
      native |= 1u << i;
  return native;
}

/* Returns a number that is different for each call of elector_registry_add(), or 0 if the protocol was never added.
 * Caches need it to tell the versions of one algorithm apart. */
guint
elector_registry_get_revision (const ElectorProtocol *protocol)
{
  guint revision;

  g_mutex_lock (&mutex);
  revision = revisions != NULL ? GPOINTER_TO_UINT (g_hash_table_lookup (revisions, protocol)) : 0;
  g_mutex_unlock (&mutex);
  return revision;
}
