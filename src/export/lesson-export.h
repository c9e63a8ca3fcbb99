/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Lessons and challenges as web pages that play, or as PDF handouts. All of this may run on any thread. */

#pragma once

#include "lessons/transcript.h"
#include "scene/paper.h"

typedef struct
{
  ElectorExportFormat format; /* HTML or PDF */
  gboolean has_answers;
  gboolean is_in_course;     /* A page links to the index and to the next lesson. */
  GCancellable *cancellable; /* may be NULL, like the next one */
  void (*report) (const char *text, double fraction, gpointer user_data);
  gpointer user_data;
  gboolean has_stills;    /* set if a step is past a limit of animations */
  ElectorSheetSize sheet; /* of a PDF */
  char checksum[65];      /* set to that of a page; see ElectorWebPage */
} ElectorLessonExport;

#define ELECTOR_COURSE_INDEX "index.html"

/* Errors: G_IO_ERROR_CANCELLED; ELECTOR_ERROR if a PDF has too much text; and see elector_paper_print(). */
GBytes *elector_lesson_export_make (ElectorLessonExport *self, const ElectorTranscript *transcript, GError **error);
GBytes *elector_lesson_export_make_page (ElectorLessonExport *self, const ElectorTranscript *transcript,
                                         GError **error);
GBytes *elector_lesson_export_make_pdf (ElectorLessonExport *self, const ElectorTranscript *transcript, GError **error);

/* Writes the bundled lessons and challenges into a folder, which it creates if necessary. Pages get an index. No file
 * is written before all are made. */
gboolean elector_lesson_export_save_course (const ElectorLessonExport *self, GFile *folder, GError **error);
