/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "export/export.h"

#include "base/error.h"
#include "core/node-ids.h"
#include "export/animation.h"
#include "export/export-limits.h"
#include "export/paper-run.h"
#include "export/sequence.h"
#include "export/strip.h"
#include "run/run-file.h"
#include "trace/elector-log.h"
#include "trace/log-export.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#define PICTURES                                                                                                      \
  (1 << ELECTOR_EXPORT_STAGE | 1 << ELECTOR_EXPORT_TIMELINE | 1 << ELECTOR_EXPORT_STRIP | 1 << ELECTOR_EXPORT_STAGES  \
   | 1 << ELECTOR_EXPORT_TIMELINES)

const ElectorExportWords elector_export_formats[ELECTOR_N_EXPORT_FORMATS] = {
  [ELECTOR_EXPORT_SVG] = { "svg", "svg", PICTURES, "SVG", N_("A vector image for web pages and drawing programs") },
  [ELECTOR_EXPORT_PDF] = { "pdf", "pdf", PICTURES, "PDF", N_("A page for printing or for a paper") },
  [ELECTOR_EXPORT_PNG] = { "png", "png", PICTURES, "PNG", N_("A bitmap image") },
  [ELECTOR_EXPORT_HTML] = { "html", "html", 1 << ELECTOR_EXPORT_PAGE, "HTML", N_("A single file for any browser") },
  [ELECTOR_EXPORT_MERMAID] = { "mermaid", "mmd", 1 << ELECTOR_EXPORT_SEQUENCE, "Mermaid",
                               N_("Diagram source that many wikis and code hosts render") },
  [ELECTOR_EXPORT_PLANTUML] = { "plantuml", "puml", 1 << ELECTOR_EXPORT_SEQUENCE, "PlantUML",
                                N_("Diagram source for PlantUML") },
  [ELECTOR_EXPORT_TEXT] = { "text", "txt", 1 << ELECTOR_EXPORT_LOG, N_("Text"), N_("One line per event") },
  [ELECTOR_EXPORT_CSV] = { "csv", "csv", 1 << ELECTOR_EXPORT_LOG | 1 << ELECTOR_EXPORT_MEASURES, "CSV",
                           N_("A table for spreadsheets and programs") },
  [ELECTOR_EXPORT_GIF] = { "gif", "gif", 1 << ELECTOR_EXPORT_ANIMATION, "GIF", N_("For slides, READMEs and chats") },
};

const char *const elector_export_subjects[ELECTOR_N_EXPORTS] = {
  "stage", "timeline", "strip", "page", "sequence", "log", "animation", "stages", "timelines", "measures",
};

gboolean
elector_export_has_format (ElectorExportSubject subject, ElectorExportFormat format)
{
  g_return_val_if_fail (format < ELECTOR_N_EXPORT_FORMATS, FALSE);
  return (elector_export_formats[format].subjects >> subject & 1) != 0;
}

/* Finds the format that the extension of a file name says. */
gboolean
elector_export_find_format (const char *file_name, ElectorExportFormat *format)
{
  const char *dot = strrchr (file_name, '.');

  for (guint i = 0; i < ELECTOR_N_EXPORT_FORMATS && dot != NULL; i++)
    if (g_ascii_strcasecmp (elector_export_formats[i].extension, dot + 1) == 0)
      {
        *format = i;
        return TRUE;
      }
  return FALSE;
}

/* Refuses a file name whose extension promises another format. Any text may be called .txt, and an unknown extension
 * promises nothing. Errors: ELECTOR_ERROR_SYNTAX. */
gboolean
elector_export_check_name (const char *file_name, ElectorExportFormat format, GError **error)
{
  static const char *const foreign[] = { "avif", "bmp", "doc", "docx", "eps", "jpeg", "jpg", "json", "odp", "ods",
                                         "odt", "ppt", "pptx", "ps", "svgz", "tif", "tiff", "webp", "xls", "xlsx", "zip",
                                         NULL };
  const char *dot = strrchr (file_name, '.');
  g_autofree char *extension = g_ascii_strdown (dot != NULL ? dot + 1 : "", -1), *shown = NULL;
  ElectorExportFormat named;

  if (elector_export_find_format (file_name, &named)
        ? named == format || (named == ELECTOR_EXPORT_TEXT && format >= ELECTOR_N_PAPERS && format != ELECTOR_EXPORT_GIF)
        : !g_strv_contains (foreign, extension))
    return TRUE;
  shown = g_filename_display_basename (file_name);
  /* Translators: a file name, a format such as SVG, and its extension */
  return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _("“%s” names a format other than %s; use a name that ends in .%s"),
                         shown, _(elector_export_formats[format].name), elector_export_formats[format].extension);
}

/* --- Making it --- */

/* A run on paper is a showdown with one side. Its parts are borrowed. */
static ElectorShowdownShot
get_shot (const ElectorExport *self)
{
  const char *title = elector_scenario_get_title (elector_run_get_scenario (self->run));
  const char *algorithm = _(elector_trace_get_config (self->trace)->protocol->name);

  return (ElectorShowdownShot) { .title = (char *) (title != NULL ? title : algorithm), .n_sides = 1,
                                 .sides = { { .name = (char *) (title != NULL ? algorithm : ""),
                                              .run = self->run, .trace = self->trace } } };
}

static GBytes *
make_hand_out (const ElectorExport *self, GError **error)
{
  gboolean is_page = self->subject == ELECTOR_EXPORT_PAGE;
  ElectorHandOut hand_out;
  GBytes *bytes;

  if (!elector_hand_out_init_chosen (&hand_out, elector_run_get_scenario (self->run), self->trace, self->since,
                                     self->until, is_page ? ELECTOR_HAND_OUT_PAGE_MAX : ELECTOR_HAND_OUT_STRIP_MAX,
                                     self->events, error))
    return NULL;
  bytes = is_page ? elector_hand_out_make_page (&hand_out, self->has_stills)
                  : elector_strip_print (&hand_out, self->format, self->sheet, error);
  elector_hand_out_clear (&hand_out);
  return bytes;
}

static GBytes *
make_animation (const ElectorExport *self, GError **error)
{
  g_autoptr (ElectorAnimation) animation = elector_animation_new (self, error);

  return animation != NULL ? elector_animation_finish (animation, error) : NULL;
}

static char *
make_log (const ElectorExport *self)
{
  g_autoptr (ElectorLog) log = elector_log_new ();
  gboolean as_csv = self->format == ELECTOR_EXPORT_CSV;
  g_autofree char *ids = NULL, *recipe = NULL;

  elector_log_set_trace (log, self->trace);
  elector_log_set_filter (log, self->all, ELECTOR_NO_NODE, NULL);
  elector_log_set_cursor (log, elector_trace_find_time (self->trace, self->until));
  /* No recipe repeats what a real cluster did. */
  if (as_csv && !elector_run_is_recorded (self->run))
    {
      const ElectorConfig *config = elector_trace_get_config (self->trace);
      g_autofree char *names = elector_recipe_format_ids ();
      g_autofree char *fields = elector_recipe_format_run (self->run, self->until);
      GString *row = g_string_new (fields);

      if (elector_config_has_ids (config))
        elector_recipe_append_node_ids (row, config);
      ids = g_strconcat (names, elector_config_has_ids (config) ? ",ids" : "", NULL);
      recipe = g_string_free (row, FALSE);
    }
  return elector_log_format (log, as_csv, self->since, ids, recipe);
}

static char *
make_sequence (const ElectorExport *self)
{
  const char *title = elector_scenario_get_title (elector_run_get_scenario (self->run));
  ElectorSequenceLanguage language =
    self->format == ELECTOR_EXPORT_MERMAID ? ELECTOR_SEQUENCE_MERMAID : ELECTOR_SEQUENCE_PLANTUML;

  return elector_sequence_format (self->trace, language, title, self->since, self->until, self->all);
}

/* Returns the contents of the file. Errors: G_IO_ERROR_FAILED, if a picture cannot be drawn;
 * G_IO_ERROR_NOT_FOUND, if nothing decisive happens; ELECTOR_ERROR_RANGE, if the file would be incomplete or too long. */
GBytes *
elector_export_make (const ElectorExport *self, GError **error)
{
  ElectorShowdownShot shot = self->shot != NULL ? *self->shot : get_shot (self);
  char *text;

  g_return_val_if_fail (elector_export_has_format (self->subject, self->format), NULL);

  if (!elector_export_check_limits (self, &shot, error))
    return NULL;
  switch (self->subject)
    {
    case ELECTOR_EXPORT_STAGE:
    case ELECTOR_EXPORT_STAGES:
      return elector_paper_print_stages (self->format, &shot, self->at, error);
    case ELECTOR_EXPORT_TIMELINE:
    case ELECTOR_EXPORT_TIMELINES:
      return elector_paper_print_timelines (self->format, &shot, self->since, self->until, &self->choice,
                                            self->is_too_long, error);
    case ELECTOR_EXPORT_STRIP:
    case ELECTOR_EXPORT_PAGE:
      return make_hand_out (self, error);
    case ELECTOR_EXPORT_SEQUENCE:
      text = make_sequence (self);
      break;
    case ELECTOR_EXPORT_MEASURES:
      text = elector_showdown_shot_to_csv (self->shot, self->at);
      break;
    case ELECTOR_EXPORT_ANIMATION:
      return make_animation (self, error);
    case ELECTOR_EXPORT_LOG:
    case ELECTOR_N_EXPORTS:
    default:
      text = make_log (self);
    }
  return g_bytes_new_take (text, strlen (text));
}
