/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "base/explorer-crew.h"

typedef struct
{
  ElectorJob job;
  gpointer data;
  guint n_items;
  int next_item;   /* atomic */
  int next_worker; /* atomic */
} Crew;

static gpointer
work (gpointer data)
{
  Crew *self = data;
  guint worker = (guint) g_atomic_int_add (&self->next_worker, 1), item;

  while ((item = (guint) g_atomic_int_add (&self->next_item, 1)) < self->n_items)
    self->job (self->data, worker, item);
  return NULL;
}

/* Runs the job for each of n_items, with up to n_workers >= 1 threads, this one being one of them. Waits until all are
 * done. */
void
elector_share_out (guint n_workers, ElectorJob job, gpointer data, guint n_items)
{
  Crew crew = { job, data, n_items, 0, 0 };
  g_autofree GThread **threads = g_new0 (GThread *, n_workers + 1);
  guint n = 0;

  while (n + 1 < MIN (n_workers, n_items) && (threads[n] = g_thread_try_new ("crew", work, &crew, NULL)) != NULL)
    n++; /* if there can be no more, these do it all */
  work (&crew);
  for (guint i = 0; i < n; i++)
    g_thread_join (threads[i]);
}
