/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "export/lesson-export.h"

#include "export/export.h"
#include "export/web-page.h"

#include <glib/gi18n-lib.h>

#define THUMBNAIL_WIDTH 200
#define THUMBNAIL_HEIGHT 140

GBytes *
elector_lesson_export_make (ElectorLessonExport *self, const ElectorTranscript *transcript, GError **error)
{
  return self->format == ELECTOR_EXPORT_HTML ? elector_lesson_export_make_page (self, transcript, error)
                                             : elector_lesson_export_make_pdf (self, transcript, error);
}

/* --- The index --- */

static void
add_card (ElectorWebPage *page, ElectorLesson *lesson, guint number, const char *checksum)
{
  const char *think = lesson->challenge != NULL ? elector_lesson_translate (lesson->challenge->think) : NULL;
  g_autoptr (ElectorSimulation) simulation = elector_simulation_new_manual (lesson->picture);

  elector_simulation_seek_time (simulation, lesson->picture_time);
  elector_web_page_printf (page, "<a class=\"card\" href=\"%s.html\" data-checksum=\"%s\">", lesson->id, checksum);
  elector_web_page_printf (page, "<svg viewBox=\"0 0 %d %d\" aria-hidden=\"true\">", THUMBNAIL_WIDTH, THUMBNAIL_HEIGHT);
  elector_paper_paint_stage (elector_svg_recorder_get_pen (page->recorder), elector_simulation_get_state (simulation),
                             NULL, NULL, lesson->picture_time, THUMBNAIL_WIDTH, THUMBNAIL_HEIGHT);
  elector_svg_recorder_end_still (page->recorder, page->body);
  g_string_append (page->body, "</svg>\n<h3 dir=\"auto\">");
  if (lesson->challenge == NULL)
    elector_web_page_printf (page, "%u. ", number);
  elector_web_page_printf (page, "%s</h3>\n", elector_scenario_get_title (lesson->scenario));
  elector_web_page_add_text (page, "note", think != NULL ? think : elector_scenario_get_description (lesson->scenario),
                             NULL);
  g_string_append (page->body, "</a>\n");
}

static GBytes *
make_index (const GPtrArray *lessons, const GPtrArray *checksums)
{
  g_autoptr (ElectorWebPage) page = elector_web_page_new (NULL);
  const char *heading = NULL;

  g_string_append (page->body, "<div class=\"cards\">\n");
  for (guint i = 0; i < lessons->len; i++)
    {
      ElectorLesson *lesson = lessons->pdata[i];
      const char *part = lesson->challenge != NULL ? _ ("Challenges") : elector_lesson_translate (lesson->part);

      if (part != NULL && g_strcmp0 (part, heading) != 0)
        elector_web_page_printf (page, "<h2 dir=\"auto\">%s</h2>\n", part);
      heading = part;
      add_card (page, lesson, i + 1, checksums->pdata[i]);
    }
  g_string_append (page->body, "</div>\n");
  return elector_web_page_finish (page, _ ("Leader election"),
                                  _ ("Each lesson is a run that pauses and asks you what happens next."), NULL);
}

/* --- The course --- */

static gboolean
save_in (GFile *folder, const char *name, GBytes *content, GError **error)
{
  g_autoptr (GFile) file = g_file_get_child (folder, name);

  return elector_paper_save (content, file, error);
}

gboolean
elector_lesson_export_save_course (const ElectorLessonExport *self, GFile *folder, GError **error)
{
  ElectorLessonExport each = { self->format, self->has_answers, TRUE, self->cancellable, .sheet = self->sheet };
  g_autoptr (GPtrArray) lessons = elector_lesson_load_all (FALSE);
  g_autoptr (GPtrArray) files = g_ptr_array_new_with_free_func ((GDestroyNotify) g_bytes_unref);
  g_autoptr (GPtrArray) checksums = g_ptr_array_new_with_free_func (g_free);
  g_autoptr (GBytes) index = NULL;

  if (g_file_query_file_type (folder, G_FILE_QUERY_INFO_NONE, NULL) != G_FILE_TYPE_DIRECTORY
      && !g_file_make_directory_with_parents (folder, NULL, error))
    return FALSE;
  g_ptr_array_extend_and_steal (lessons, elector_lesson_load_all (TRUE));
  for (guint i = 0; i < lessons->len; i++)
    {
      g_autoptr (ElectorTranscript) transcript = elector_transcript_new (lessons->pdata[i]);

      if (self->report != NULL)
        self->report (elector_scenario_get_title (transcript->lesson->scenario), (double) i / lessons->len,
                      self->user_data);
      g_ptr_array_add (files, elector_lesson_export_make (&each, transcript, error));
      g_ptr_array_add (checksums, g_strdup (each.checksum));
      if (files->pdata[i] == NULL || g_cancellable_set_error_if_cancelled (self->cancellable, error))
        return FALSE;
    }
  for (guint i = 0; i < lessons->len; i++)
    {
      const ElectorLesson *lesson = lessons->pdata[i];
      g_autofree char *name = g_strjoin (".", lesson->id, elector_export_formats[self->format].extension, NULL);

      if (!save_in (folder, name, files->pdata[i], error))
        return FALSE;
    }
  index = self->format == ELECTOR_EXPORT_HTML ? make_index (lessons, checksums) : NULL;
  return index == NULL || save_in (folder, ELECTOR_COURSE_INDEX, index, error);
}
