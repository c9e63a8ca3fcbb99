/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What systemd and the kernel log about a process. Their wording is the same for all systems, so a format only lists
 * the names of its services. A host's line is an inert fact with the flag IS_HOST until host-ties.h has decided whether
 * it is about the member's process. */

#pragma once

#include "logs/import/lines/log-entry.h"
#include "logs/import/lines/log-span.h"
#include "logs/import/log-system.h"

/* The events from STOPPING on may state the end of a process, and those from TERMINATED on report it. */
typedef enum
{
  ELECTOR_HOST_OTHER,       /* It says nothing about the life of a process. */
  ELECTOR_HOST_WRITER,      /* The member's own line: this process writes its log from here on. */
  ELECTOR_HOST_STARTED,     /* The unit starts. */
  ELECTOR_HOST_STOPPED,     /* Its stop is complete. */
  ELECTOR_HOST_VICTIM,      /* The kernel is about to kill the process pid, which runs in the unit. */
  ELECTOR_HOST_PROCESS,     /* systemd sends a signal to the unit's process pid. */
  ELECTOR_HOST_STOPPING,    /* The unit is told to stop. */
  ELECTOR_HOST_STOP_FAILED, /* That has taken too long, and systemd ends it. */
  ELECTOR_HOST_OOM,         /* The kernel has killed one of its processes, which the unit may survive. */
  ELECTOR_HOST_WATCHDOG,    /* It is aborted because it has not answered. */
  ELECTOR_HOST_TERMINATED,  /* Its process has ended on a signal that asks for that. */
  ELECTOR_HOST_DEACTIVATED, /* It has ended without an error. */
  ELECTOR_HOST_TIMED_OUT,   /* It has ended because one of systemd's time limits ran out. */
  ELECTOR_HOST_KILLED,      /* It has ended on SIGKILL. */
  ELECTOR_HOST_DIED,        /* It has ended on any other error. */
} ElectorHostEvent;

typedef struct
{
  ElectorHostEvent event;
  const char *name;     /* of the unit without ".service", of the process, or the unit's description; or NULL */
  const char *process;  /* the name of the unit's process pid */
  guint pid;            /* or 0 */
  guint own_pid;        /* of a writer, as its own text states it; or 0. The pid in a tag may be a start script's. */
  guint32 limit;        /* of a watchdog, in milliseconds; or 0 */
  guint is_unit : 1;    /* name is that of a unit */
  guint is_foreign : 1; /* that unit is no service, but a scope, a mount or the like */
  guint is_user : 1;    /* it belongs to a user's service manager */
  guint is_result : 1;  /* the line is systemd's summary of how the unit ended */
} ElectorHostLine;

/* A line without any of these is not the host's. The list ends with NULL. */
extern const char *const elector_host_literals[];

/* Returns whether systemd or the kernel wrote an entry about a process. names owns line->name. *reason is the part of
 * the text that says how the process ended, and may be empty. */
gboolean elector_host_line_parse (ElectorHostLine *line, const ElectorLogEntry *entry, GStringChunk *names,
                                  ElectorSpan *reason);

/* Whether the tag of a line is that of a container runtime, which logs on behalf of the process that wrote it. */
gboolean elector_host_name_is_relay (const char *name);

/* Whether the name of a unit or a process is that of a program. The instance of a unit does not count. */
gboolean elector_host_name_is (const char *name, const char *program);

/* Returns the entry of a product's "Services" for a name, or NULL. */
const char *elector_product_find_service (const ElectorProduct *self, const char *name);

/* Likewise, of any product. */
const char *elector_log_system_find_service (const ElectorLogSystem *self, const char *name);
