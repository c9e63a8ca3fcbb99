/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "export/web-page.h"

#include "export/web-resources.h"
#include "outlook/header.h"
#include "scene/focus-paint.h"
#include "scene/line-breaks.h"

#include <glib/gi18n-lib.h>
#include <math.h>
#include <string.h>

/* Limits of animations. Dropped frames count too, so that they also bound the time of an export. */
#define MAX_NODES 32U
#define MAX_STEP_MINUTES 2U
#define MAX_PAGE_MINUTES 15U
#define MAX_PAGE_MEGABYTES 40U

/* If the player can run, the steps are hidden from the start. Otherwise a link to one would scroll a frame's host. */
#define HIDE_STEPS \
  "<script>document.documentElement.classList.toggle(\"scripted\", \"DecompressionStream\" in window);</script>\n"

#define FRAMES_PER_MINUTE (60 * ELECTOR_FRAME_RATE)

char *
elector_web_page_describe_limits (void)
{
  return g_strdup_printf (
      _ ("Steps past a limit have a still picture instead of an animation. The limits are %u nodes, "
         "%u minutes for a step, %u minutes or %u MB for a page, and the trace limit for a run."),
      MAX_NODES, MAX_STEP_MINUTES, MAX_PAGE_MINUTES, MAX_PAGE_MEGABYTES);
}

/* --- Animations --- */

/* The frames in one form */
typedef struct
{
  ElectorStageCache cache;
  GArray *previous;
  GString *frames; /* separated by semicolons; an empty one repeats the one before */
} Track;

struct ElectorWebAnimation
{
  ElectorWebPage *page;
  const ElectorPictureLayout *layouts;
  Track tracks[ELECTOR_N_PICTURE_FORMS];
  json_t *headlines; /* pairs of a frame and the text from then on */
  guint n_frames;
  ElectorTime time; /* of the last frame, like the next one */
  guint position;
  gboolean is_dropped;
};

ElectorWebAnimation *
elector_web_animation_begin (ElectorWebPage *page, const ElectorPictureLayout *layouts)
{
  ElectorWebAnimation *self = g_new (ElectorWebAnimation, 1);

  *self = (ElectorWebAnimation) { page, layouts, .headlines = json_array () };
  for (guint form = 0; form < ELECTOR_N_PICTURE_FORMS; form++)
    self->tracks[form].frames = g_string_new (NULL);
  return self;
}

static void
add_frame (ElectorWebAnimation *self, const ElectorLessonPicture *picture, gboolean is_new)
{
  ElectorSvgRecorder *recorder = self->page->recorder;
  g_autofree char *headline = picture->failovers.length == 0 ? elector_state_format_headline (&picture->state) : NULL;
  const json_t *last = json_array_get (self->headlines, json_array_size (self->headlines) - 1);

  for (guint form = 0; form < ELECTOR_N_PICTURE_FORMS; form++)
    {
      Track *track = &self->tracks[form];

      g_string_append (track->frames, self->n_frames > 0 ? ";" : "");
      if (!is_new)
        continue;
      elector_picture_paint (picture, elector_svg_recorder_get_pen (recorder), &self->layouts[form], &track->cache);
      elector_svg_recorder_end_frame (recorder, &track->previous, track->frames);
    }
  if (g_strcmp0 (headline, json_string_value (json_array_get (last, 1))) != 0)
    json_array_append_new (self->headlines, json_pack ("[i, o]", (int) self->n_frames, elector_json_string (headline)));
  self->time = picture->state.time;
  self->position = picture->position;
  self->n_frames++;
  self->page->n_frames++;
}

void
elector_web_animation_drop_frames (ElectorWebAnimation *self)
{
  for (guint form = 0; form < ELECTOR_N_PICTURE_FORMS; form++)
    {
      g_string_truncate (self->tracks[form].frames, 0);
      g_clear_pointer (&self->tracks[form].previous, g_array_unref);
    }
  json_array_clear (self->headlines);
  self->n_frames = 0;
  self->is_dropped = TRUE;
  if (self->page->has_stills != NULL)
    *self->page->has_stills = TRUE;
}

gboolean
elector_web_animation_add (ElectorWebAnimation *self, const ElectorLessonPicture *picture)
{
  if (picture->state.config->n_nodes > MAX_NODES || self->n_frames >= MAX_STEP_MINUTES * FRAMES_PER_MINUTE
      || self->page->n_frames >= MAX_PAGE_MINUTES * FRAMES_PER_MINUTE
      || elector_svg_recorder_get_size (self->page->recorder) >= (gsize) MAX_PAGE_MEGABYTES * 1000 * 1000)
    elector_web_animation_drop_frames (self);
  else
    add_frame (self, picture,
               self->n_frames == 0 || picture->state.time != self->time || picture->position != self->position);
  return !self->is_dropped;
}

/* Leaves out the panes that are empty in the last frame. */
static json_t *
list_panes (const ElectorPictureLayout *layout, const ElectorLessonPicture *last)
{
  json_t *panes = json_array ();

  for (ElectorPane pane = 0; pane < ELECTOR_N_PANES; pane++)
    if (elector_picture_has_pane (last, layout, pane))
      json_array_append_new (panes, json_pack ("{s:o, s:i, s:i, s:b}", "name",
                                               elector_json_string (elector_pane_get_name (pane)), "top",
                                               (int) layout->panes[pane].y, "height", (int) layout->panes[pane].height,
                                               "isInFocus", pane == elector_picture_find_focus (last, layout)));
  return panes;
}

/* Also says where the nodes are in the last frame, so that they can be tapped. */
static json_t *
end_track (Track *self, const ElectorPictureLayout *layout, const ElectorLessonPicture *last)
{
  const ElectorStageScene *scene = &self->cache.scene;
  json_t *nodes = json_array ();

  for (guint i = 0; i < scene->n_nodes; i++)
    json_array_append_new (nodes, json_pack ("[i, i, i]", (int) lround (scene->nodes[i].x),
                                             (int) lround (scene->nodes[i].y + layout->nodes.y),
                                             (int) lround (scene->node_radius)));
  elector_stage_cache_clear (&self->cache);
  g_array_unref (self->previous);
  return json_pack ("{s:i, s:o, s:o, s:o}", "width", (int) layout->width, "panes", list_panes (layout, last), "nodes",
                    nodes, "frames", elector_json_take_string (g_string_free (self->frames, FALSE)));
}

json_t *
elector_web_animation_end (ElectorWebAnimation *self, const ElectorLessonPicture *last)
{
  json_t *tracks = json_array ();
  json_t *data = NULL;

  add_frame (self, last, TRUE);
  for (guint form = 0; form < ELECTOR_N_PICTURE_FORMS; form++)
    json_array_append_new (tracks, end_track (&self->tracks[form], &self->layouts[form], last));
  data = json_pack ("{s:o, s:i, s:o, s:o, s:o}", "tracks", tracks, "length", (int) self->n_frames, "headlines",
                    self->headlines, "description",
                    elector_json_take_string (elector_picture_describe (last, self->layouts)), "notice",
                    elector_json_take_string (self->is_dropped ? elector_web_page_describe_limits () : NULL));
  g_free (self);
  return data;
}

/* --- The document --- */

ElectorWebPage *
elector_web_page_new (gboolean *has_stills)
{
  ElectorWebPage *self = g_new0 (ElectorWebPage, 1);

  self->recorder = elector_svg_recorder_new ();
  self->body = g_string_new (NULL);
  self->data = json_pack ("{s:i, s:[]}", "rate", ELECTOR_FRAME_RATE, "steps");
  self->has_stills = has_stills;
  return self;
}

void
elector_web_page_free (ElectorWebPage *self)
{
  elector_svg_recorder_free (self->recorder);
  g_string_free (self->body, TRUE);
  json_decref (self->data);
  g_free (self->checksum);
  g_free (self);
}

void
elector_web_page_lay_out (ElectorPictureLayout *layouts, const ElectorPictureParts *parts,
                          const ElectorLessonPicture *last, const ElectorLessonPicture *first)
{
  for (guint form = 0; form < ELECTOR_N_PICTURE_FORMS; form++)
    elector_picture_layout_init (&layouts[form], form, parts, last, first);
}

void
elector_web_page_printf (ElectorWebPage *self, const char *format, ...)
{
  g_autofree char *markup = NULL;
  va_list arguments;

  va_start (arguments, format);
  markup = g_markup_vprintf_escaped (format, arguments);
  va_end (arguments);
  g_string_append (self->body, markup);
}

/* Appends the bytes of a text from start to end. A number stays on one line with its word and its unit. */
static void
append_escaped (GString *html, const char *text, gsize start, gsize end)
{
  for (gsize i = start; i <= end; i++)
    if (i == end || (text[i] == ' ' && elector_line_breaks_is_kept (text, text + i)))
      {
        g_autofree char *escaped = g_markup_escape_text (text + start, (gssize) (i - start));

        g_string_append_printf (html, "%s%s", escaped, i < end ? "<span class=\"kept\"> </span>" : "");
        start = i + 1;
      }
}

char *
elector_web_page_mark_text (ElectorWebPage *self, const char *text, const ElectorLessonPicture *picture)
{
  g_autoptr (GArray) marks = NULL;
  GString *html = NULL;
  guint done = 0;

  if (text == NULL || picture == NULL)
    return text != NULL ? g_markup_escape_text (text, -1) : NULL;
  html = g_string_new (NULL);
  marks = elector_focus_list_text_marks (&picture->focus, text, &picture->state,
                                         &elector_svg_recorder_get_pen (self->recorder)->palette);
  for (guint i = 0; i < marks->len; i++)
    {
      const ElectorTextMark *mark = &g_array_index (marks, ElectorTextMark, i);

      append_escaped (html, text, done, mark->start);
      if (mark->is_node && mark->ground.alpha >= 1)
        g_string_append_printf (html, "<mark class=\"node\" style=\"background:var(--%s);color:var(--%s)\">",
                                elector_svg_recorder_name_color (&mark->ground),
                                elector_svg_recorder_name_color (&mark->ink));
      else
        g_string_append (html, mark->is_node ? "<mark class=\"node\">" : "<mark>");
      append_escaped (html, text, mark->start, mark->end);
      g_string_append (html, "</mark>");
      done = mark->end;
    }
  append_escaped (html, text, done, strlen (text));
  return g_string_free (html, FALSE);
}

static guint
count_steps (ElectorWebPage *self)
{
  return (guint) json_array_size (json_object_get (self->data, "steps"));
}

/* A still has the narrow form, which can be read on any screen. */
void
elector_web_page_begin_step (ElectorWebPage *self, const char *title, const ElectorPictureLayout *layouts,
                             const ElectorLessonPicture *still)
{
  const ElectorPictureLayout *layout = &layouts[ELECTOR_PICTURE_NARROW];
  g_autofree char *description = elector_picture_describe (still, layout);

  elector_web_page_printf (self, "<section id=\"step-%u\">\n", count_steps (self) + 1);
  if (title != NULL)
    elector_web_page_printf (self, "<h2 dir=\"auto\">%s</h2>\n", title);
  elector_web_page_printf (self, "<figure><svg viewBox=\"0 0 %d %d\" role=\"img\" aria-label=\"%s\">",
                           (int) layout->width, (int) ceil (layout->height), description);
  elector_picture_paint (still, elector_svg_recorder_get_pen (self->recorder), layout, NULL);
  elector_svg_recorder_end_still (self->recorder, self->body);
  g_string_append (self->body, "</svg></figure>\n<div class=\"panel\">\n");
}

void
elector_web_page_add_text (ElectorWebPage *self, const char *css_class, const char *text,
                           const ElectorLessonPicture *picture)
{
  g_autofree char *html = elector_web_page_mark_text (self, text, picture);

  if (html != NULL)
    g_string_append_printf (self->body, "<p class=\"%s\" dir=\"auto\">%s</p>\n", css_class, html);
}

void
elector_web_page_end_step (ElectorWebPage *self, json_t *data)
{
  g_string_append (self->body, "</div>\n</section>\n");
  json_array_append_new (json_object_get (self->data, "steps"), data);
}

/* --- The file --- */

static void
append_resource (GString *html, const char *name)
{
  g_autofree char *path = g_strconcat ("/org/elector/Elector/web/", name, NULL);
  g_autoptr (GBytes) bytes = g_resource_lookup_data (elector_web_get_resource (), path, 0, NULL);

  g_string_append_len (html, g_bytes_get_data (bytes, NULL), (gssize) g_bytes_get_size (bytes));
}

static void
append_colors (GString *html, const char *media, ElectorTheme theme)
{
  g_string_append_printf (html, "@media %s { :root { ", media);
  for (ElectorColor color = 0; color <= ELECTOR_COLOR_ACCENT_FILL; color++)
    g_string_append_printf (html, "--%s: %s; ", elector_color_get_name (color), elector_color_get_hex (color, theme));
  g_string_append (html, "} }\n");
}

/* The data is JSON, compressed with gzip, in Base64. So no text in it can end its element. */
static void
append_data (ElectorWebPage *self, const GString *steps)
{
  g_autoptr (GString) json = g_string_new (NULL);
  g_autoptr (GZlibCompressor) compressor = g_zlib_compressor_new (G_ZLIB_COMPRESSOR_FORMAT_GZIP, -1);
  g_autoptr (GOutputStream) memory = g_memory_output_stream_new_resizable ();
  g_autoptr (GOutputStream) stream = g_converter_output_stream_new (memory, G_CONVERTER (compressor));
  g_autofree char *encoded = NULL;

  elector_json_dump (json, self->data, JSON_COMPACT);
  g_output_stream_write_all (stream, json->str, json->len, NULL, NULL, NULL);
  g_output_stream_close (stream, NULL, NULL);
  encoded = g_base64_encode (g_memory_output_stream_get_data (G_MEMORY_OUTPUT_STREAM (memory)),
                             g_memory_output_stream_get_data_size (G_MEMORY_OUTPUT_STREAM (memory)));
  self->checksum = g_compute_checksum_for_string (G_CHECKSUM_SHA256, g_string_append (json, steps->str)->str, -1);
  g_string_append_printf (self->body,
                          "<script id=\"recording\" type=\"application/gzip\" data-checksum=\"%s\">%s</script>\n",
                          self->checksum, encoded);
}

static json_t *
list_words (void)
{
  const char *const words[][2] = {
    { "back", _ ("Back") },
    { "next", _ ("Next") },
    { "play", _ ("Play") },
    { "pause", _ ("Pause") },
    { "replay", _ ("Replay") },
    { "skip", _ ("Skip to the Result") },
    { "showAnswer", _ ("Show Answer") },
    { "showMe", _ ("Show Me") },
    { "submit", C_ ("verb", "Answer") },
    { "think", _ ("Think about it, then press Show Me for one solution.") },
    { "wholeNumber", _ ("Enter a whole number.") },
    { "slider", _ ("Position in the recording") },
    { "showPane", _ ("Show: %s") },
    { "startOver", _ ("Start Over") },
    { "finished", _ ("Finished") },
    { "right", _ ("%s, correct") },
    { "wrong", _ ("%s, wrong") },
  };
  json_t *object = json_object ();

  for (gsize i = 0; i < G_N_ELEMENTS (words); i++)
    json_object_set_new (object, words[i][0], elector_json_string (words[i][1]));
  return object;
}

static void
append_recording (ElectorWebPage *self, const GString *steps)
{
  for (guint i = 0; i < count_steps (self); i++)
    json_object_set_new (json_array_get (json_object_get (self->data, "steps"), i), "position",
                         elector_json_take_string (g_strdup_printf (_ ("Step %u of %u"), i + 1, count_steps (self))));
  json_object_set_new (self->data, "words", list_words ());
  json_object_set_new (self->data, "shapes", elector_svg_recorder_list_shapes (self->recorder));
  append_data (self, steps);
}

GBytes *
elector_web_page_finish (ElectorWebPage *self, const char *title, const char *subtitle, const char *home)
{
  g_autoptr (GString) content = self->body;

  self->body = g_string_new (NULL);
  elector_web_page_printf (self,
                           "<!DOCTYPE html>\n<html lang=\"%s\">\n<head>\n<meta charset=\"utf-8\">\n"
                           "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n"
                           "<meta name=\"color-scheme\" content=\"light dark\">\n"
                           "<link rel=\"icon\" href=\"data:,\">\n" /* or a browser would request one */
                           "<title>%s</title>\n<style>\n",
                           elector_paper_get_language (), title);
  append_colors (self->body, "all", ELECTOR_THEME_LIGHT);
  append_colors (self->body, "screen and (prefers-color-scheme: dark)", ELECTOR_THEME_DARK);
  append_resource (self->body, "page.css");
  g_string_append (self->body, "</style>\n" HIDE_STEPS "</head>\n<body>\n<header>\n");
  if (home != NULL)
    elector_web_page_printf (self, "<h1 dir=\"auto\"><a href=\"%s\" title=\"%s\">%s</a></h1>\n", home,
                             _ ("All Lessons"), title);
  else
    elector_web_page_printf (self, "<h1 dir=\"auto\">%s</h1>\n", title);
  elector_web_page_add_text (self, "subtitle", subtitle, NULL);
  g_string_append_printf (
      self->body, "</header>\n<svg id=\"shapes\" aria-hidden=\"true\"><defs>\n%s</defs></svg>\n<main>\n%s</main>\n",
      elector_svg_recorder_get_definitions (self->recorder), content->str);
  if (count_steps (self) > 0)
    append_recording (self, content);
  append_resource (g_string_append (self->body, "<script>\n"), count_steps (self) > 0 ? "player.js" : "index.js");
  g_string_append (self->body, "</script>\n</body>\n</html>\n");
  return g_bytes_new (self->body->str, self->body->len);
}
