/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Exports a run: the stage, the timeline or the beats as a picture, the beats as a web page, the messages as a sequence
 * diagram, the log, or an animation. Exports a showdown: its stages or its timelines as one picture, or a table of its
 * costs. */

#pragma once

#include "export/showdown-shot.h"
#include "run/elector-run.h"
#include "scene/paper.h"
#include "scene/timeline-scene.h"
#include "trace/elector-trace.h"

typedef enum
{
  ELECTOR_EXPORT_STAGE,
  ELECTOR_EXPORT_TIMELINE,
  ELECTOR_EXPORT_STRIP,
  ELECTOR_EXPORT_PAGE,
  ELECTOR_EXPORT_SEQUENCE,
  ELECTOR_EXPORT_LOG,
  ELECTOR_EXPORT_ANIMATION,
  ELECTOR_N_RUN_EXPORTS,
  ELECTOR_EXPORT_STAGES = ELECTOR_N_RUN_EXPORTS, /* from here on: of a showdown */
  ELECTOR_EXPORT_TIMELINES,
  ELECTOR_EXPORT_MEASURES,
  ELECTOR_N_EXPORTS
} ElectorExportSubject;

typedef struct
{
  ElectorRun *run;     /* borrowed, like the next two */
  ElectorTrace *trace; /* of the run, which may have forgotten it since */
  const ElectorShowdownShot *shot; /* of a showdown, which has no run and no trace */
  ElectorExportSubject subject;
  ElectorExportFormat format; /* one that the subject has */
  ElectorTime at;    /* of stages and measures */
  ElectorTime since; /* of everything else; since < until */
  ElectorTime until;
  gboolean all; /* sequence and log: include heartbeats and other routine */
  ElectorSheetSize sheet; /* of a strip */
  const GArray *events;   /* of guint: the key events of a strip or a page, from 1; NULL: the most decisive ones */
  ElectorTimelineChoice choice; /* of a timeline */
  gboolean *has_stills; /* or NULL; set if a step of a page is past a limit of recordings */
  gboolean *is_too_long; /* or NULL; set if a timeline is drawn to scale because it has too many events */
  const char *span_hint; /* or NULL; tells the user how to shorten an animation that is too long */
} ElectorExport;

typedef struct
{
  const char *id;        /* on a command line */
  const char *extension; /* of its files */
  guint subjects;        /* bit i: subject i has it */
  const char *name;      /* in a window; this one and the next not translated */
  const char *about;
} ElectorExportWords;

extern const ElectorExportWords elector_export_formats[ELECTOR_N_EXPORT_FORMATS];

/* On a command line, and in the names of files. */
extern const char *const elector_export_subjects[ELECTOR_N_EXPORTS];

gboolean elector_export_has_format (ElectorExportSubject subject, ElectorExportFormat format);
gboolean elector_export_find_format (const char *file_name, ElectorExportFormat *format);
gboolean elector_export_check_name (const char *file_name, ElectorExportFormat format, GError **error);

GBytes *elector_export_make (const ElectorExport *self, GError **error);
