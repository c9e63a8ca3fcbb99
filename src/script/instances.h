/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The instances that a stateful program has open, by the history that each has been through. When there are too many,
 * the one that was used least recently is closed. */

#pragma once

#include <glib.h>

typedef struct ElectorInstances ElectorInstances;

ElectorInstances *elector_instances_new (void);
void elector_instances_free (ElectorInstances *self);

/* Forgets all instances, because their process has ended. */
void elector_instances_reset (ElectorInstances *self);

/* Returns the number for an instance that the caller is going to open. */
guint elector_instances_make_number (ElectorInstances *self);

/* Removes the instance that has been through a history, and returns its number; or 0. The caller puts it back, or
 * closes it. */
guint elector_instances_take (ElectorInstances *self, guint64 history);
void elector_instances_put (ElectorInstances *self, guint number, guint64 history);
void elector_instances_close (ElectorInstances *self, guint number);

/* Appends the requests that close instances, so that at most n_kept stay open besides those that are taken. */
void elector_instances_append_closes (ElectorInstances *self, GString *requests, guint n_kept);
