/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What elector-document.c, which saves and autosaves the run, shares with the file that reloads the run. */

#pragma once

#include "session/elector-document.h"

struct _ElectorDocument
{
  GObject parent_instance;

  ElectorSimulation *simulation; /* NULL: the document is a text */
  char *text;
  gboolean modified; /* something was done since it was saved */

  /* The user's run, which may be waiting for the end of a visit. */
  ElectorContext *context;
  ElectorSnapshot run;
  char *folder;         /* or NULL */
  GPtrArray *fallbacks; /* of ElectorDocument: the earlier runs that could not be added to Open Recent */

  /* Changes to the run's file by other programs. */
  ElectorFileWatch watch;
  gboolean awaits_reload; /* The file has changed during a visit. */
  guint reload_idle;
  gboolean drops_run; /* A reload is replacing a run that has no unsaved changes. */

  /* The file in which it survives. */
  char *path;          /* or NULL: there is none */
  int lock;            /* file descriptor, or -1 as long as nothing was written */
  gboolean writing;    /* a thread is at it */
  gboolean is_current; /* Nothing has changed since that thread began. */
  gboolean is_written; /* Nothing has changed since the file was last written. */
  gboolean has_failed;
  guint timer;
};

/* elector-document.c */
void elector_document_follow_run (ElectorDocument *self);
gboolean elector_document_is_visiting (ElectorDocument *self);

/* elector-document-reload.c */
void elector_document_watch_file (ElectorDocument *self);
gboolean elector_document_state_look_at_file (ElectorDocumentState *state, GError **error);
gboolean elector_document_has_comments (const char *text, ElectorBranches *branches);
