/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The stand-in of a script, which takes the steps of trials. It borrows the description and the table of texts, and has
 * its own child, cache, input histories, names and failure. All of these are kept for the next trials.
 *
 * A trial can therefore neither delay nor change the run. The script of a scout is a similar copy, which also has its
 * own texts. */

#include "script/script-private.h"
#include "script/script-scout.h"

#include <string.h>

/* A stand-in with more input histories is replaced. */
#define HISTORIES_KEPT 500000

static ElectorScript *
copy_script (ElectorScript *origin)
{
  ElectorScript *self = g_new0 (ElectorScript, 1);

  memcpy (self, origin, G_STRUCT_OFFSET (ElectorScript, mutex));
  self->protocol.script = self;
  self->protocol.messages.ids = self->messages;
  self->protocol.message_names = self->message_names;
  self->protocol.meanings = self->meanings;
  self->protocol.contents = (const ElectorValue (*)[ELECTOR_MAX_VALUES]) self->contents;
  self->protocol.timers.ids = self->timers;
  elector_script_init_process (self, elector_connection_new_for_trials (origin->connection));
  return self;
}

static ElectorScript *
stand_in_new (ElectorScript *origin)
{
  ElectorScript *self = copy_script (origin);

  self->origin = origin;
  return self;
}

static void
stand_in_free (ElectorScript *self)
{
  elector_script_clear_process (self);
  g_free (self);
}

void
elector_script_drop_stand_in (ElectorScript *self)
{
  g_clear_pointer (&self->stand_in, stand_in_free);
}

gboolean
elector_script_is_stand_in (ElectorScript *self)
{
  return self->origin != NULL;
}

static gboolean
begins_with (const char *const *names, guint n_names, const char *const *prefix, guint length)
{
  for (guint i = 0; i < length; i++)
    if (i == n_names || !g_str_equal (names[i], prefix[i]))
      return FALSE;
  return TRUE;
}

/* Both number the names that they learn, so the same number may come to mean different messages or timers. */
gboolean
elector_script_has_names_of_origin (ElectorScript *stand_in)
{
  const ElectorScript *origin = stand_in->origin;

  return begins_with (stand_in->messages, stand_in->protocol.messages.length, origin->messages,
                      origin->protocol.messages.length)
         && begins_with (stand_in->timers, stand_in->n_named_timers, origin->timers, origin->n_named_timers);
}

ElectorScript *
elector_script_begin_trials (ElectorScript *self, GCancellable *cancellable)
{
  g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&self->mutex);
  ElectorScript *old = NULL;
  ElectorScript *stand_in = NULL;

  self->n_borrowers++;
  while (self->is_lent)
    g_cond_wait (&self->returned, &self->mutex);
  self->is_lent = TRUE;
  if (self->stand_in != NULL
      && (!elector_script_has_names_of_origin (self->stand_in)
          || elector_input_histories_count (self->stand_in->histories) > HISTORIES_KEPT))
    old = g_steal_pointer (&self->stand_in);
  if (self->stand_in == NULL)
    self->stand_in = stand_in_new (self);
  stand_in = self->stand_in;
  stand_in->traits.uses_seed |= self->traits.uses_seed;
  stand_in->n_requests = 0;
  g_clear_error (&stand_in->failure);
  if (self->failure != NULL)
    stand_in->failure =
        g_error_new_literal (ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_UNAVAILABLE, self->failure->message);
  elector_connection_follow (stand_in->connection, self->connection);
  elector_connection_set_cancellable (stand_in->connection, cancellable);

  /* Runs do not wait for a child to end. */
  g_clear_pointer (&locker, g_mutex_locker_free);
  g_clear_pointer (&old, stand_in_free);
  return stand_in;
}

void
elector_script_end_trials (ElectorScript *self)
{
  ElectorConnection *connection = self->stand_in->connection;

  elector_connection_set_cancellable (connection, NULL);
  g_mutex_lock (&self->mutex);

  /* The child of a script that sleeps is not kept. */
  if (!elector_connection_is_open (self->connection))
    {
      g_mutex_unlock (&self->mutex);
      elector_connection_close (connection);
      g_mutex_lock (&self->mutex);
    }
  self->is_lent = FALSE;
  self->n_borrowers--;
  g_cond_broadcast (&self->returned);
  g_mutex_unlock (&self->mutex);
}

/* --- Scouts --- */

void
elector_script_set_pool (ElectorScript *self, ElectorReplyPool *pool)
{
  g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&self->mutex);

  elector_connection_set_pool (self->connection, pool, FALSE);
}

ElectorPoolUse
elector_script_get_pool_use (ElectorScript *self)
{
  g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&self->mutex);

  return elector_connection_get_pool_use (self->connection);
}

gsize
elector_script_measure_cache (ElectorScript *self)
{
  g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&self->mutex);

  return self->cache_size + elector_text_table_get_size (self->texts);
}

ElectorScript *
elector_script_new_scout (ElectorScript *origin, ElectorReplyPool *pool, GCancellable *cancellable)
{
  g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&origin->mutex);
  ElectorScript *self = copy_script (origin);

  g_assert (origin->source != NULL);
  self->texts = elector_text_table_new ();
  self->seen_fields = origin->seen_fields;
  elector_connection_set_pool (self->connection, pool, TRUE);
  elector_connection_set_cancellable (self->connection, cancellable);
  return self;
}

void
elector_script_free_scout (ElectorScript *self)
{
  elector_text_table_free (self->texts);
  stand_in_free (self);
}

void
elector_script_prepare_scout (ElectorScript *self, gsize size)
{
  g_clear_error (&self->failure);
  self->cache_size_limit = size;
  if (elector_text_table_get_size (self->texts) <= size / 2)
    return;
  elector_script_clear_cache (self);
  elector_text_table_clear (self->texts);
}
