/* SPDX-License-Identifier: GPL-3.0-or-later */

/* elector-cli lesson: plays a lesson or a challenge, checks it, prints it, and writes it as a handout. */

#include "cli/cli.h"

#include "base/error.h"
#include "base/escape.h"
#include "base/units.h"
#include "core/node-text.h"
#include "cli/cli-output.h"
#include "cli/cli-words.h"
#include "export/export.h"
#include "export/lesson-export.h"
#include "export/slides.h"
#include "export/web-page.h"
#include "outlook/header.h"
#include "run/elector-library.h"
#include "scene/timeout-chart.h"

#include <glib/gi18n.h>
#include <string.h>

typedef struct
{
  char *format;
  char *output;
  char *paper;
  ElectorSheetSize sheet;
  gboolean question_only;
  gboolean all;
  char **rest;
} Options;

/* --- Text --- */

/* Prints each line of a text, which may be NULL. A lesson's text may contain control characters. */
static void
print_lines (const char *label, const char *text)
{
  g_auto (GStrv) lines = g_strsplit (text != NULL ? text : "", "\n", -1);

  for (guint i = 0; lines[i] != NULL; i++)
    {
      g_autofree char *line = elector_escape_terminal (lines[i]);

      g_print ("  %s%s%s\n", i == 0 ? label : "", i == 0 && *label != '\0' ? " " : "", line);
    }
}

/* Returns "nodes 2, 3; 2 Vote; entries 2:3", or NULL. */
static char *
format_focus (const ElectorLessonPicture *picture)
{
  const ElectorConfig *config = picture->state.config;
  const ElectorFocus *focus = &picture->focus;
  g_autoptr (GString) text = g_string_new (NULL);

  for (guint i = 1; i <= config->n_nodes; i++)
    if (elector_node_set_has (&focus->nodes, i))
      {
        g_string_append (text, ", ");
        g_string_append_printf (text, _ ("node %s"), elector_config_name_node (config, i));
      }
  for (guint i = 0; i < focus->n_messages; i++)
    g_string_append_printf (text, ", %u × %s",
                            elector_focus_count_messages (focus, &focus->messages[i], &picture->state),
                            elector_protocol_get_message_name (config->protocol, focus->messages[i].type));
  for (guint i = 0; i < focus->n_entries; i++)
    {
      const ElectorFocusEntries *entries = &focus->entries[i];
      g_autofree char *indices = entries->first == entries->last
                                     ? g_strdup_printf ("%u", entries->first)
                                     : g_strdup_printf ("%u–%u", entries->first, entries->last);

      g_string_append (text, ", ");
      if (entries->node == ELECTOR_NO_NODE)
        g_string_append_printf (text, _ ("index %s of all logs"), indices);
      else
        g_string_append_printf (text, _ ("index %s of node %s"), indices,
                                elector_config_name_node (config, entries->node));
    }
  if (focus->has_resource)
    g_string_append_printf (text, ", %s", _ ("the shared resource"));
  return text->len > 0 ? g_strdup (text->str + strlen (", ")) : NULL;
}

static void
print_step (const ElectorTranscriptStep *step, guint number, gboolean has_answers)
{
  g_autofree char *time = elector_format_seconds (step->end.state.time);
  g_autofree char *headline = elector_state_format_headline (&step->end.state);
  g_autofree char *focus = format_focus (&step->end);
  g_autofree char *end = g_strdup_printf ("%s. %s.", time, headline);
  g_autofree char *title = step->title != NULL ? elector_escape_terminal (step->title) : NULL;
  const ElectorLessonFailovers *bars = &step->end.failovers;
  g_autofree char *chart =
      bars->length > 0 ? elector_failover_chart_describe (bars->labels, bars->times, bars->length) : NULL;

  g_print ("\n");
  if (title != NULL)
    g_print (_ ("Step %u: %s\n"), number, title);
  else if (step->step != NULL)
    g_print (_ ("Step %u\n"), number);
  print_lines ("", step->text);
  print_lines (_ ("Chart:"), chart);
  print_lines (_ ("Question:"), step->question);
  print_lines (step->question != NULL ? _ ("Choices:") : "", step->choices);
  print_lines (_ ("Task:"), step->task);
  if (has_answers)
    {
      print_lines (_ ("Answer:"), step->answer);
      print_lines ("", step->verdict);
    }
  if (has_answers && chart == NULL)
    {
      print_lines (_ ("Stops at:"), step->step != NULL || step->asked.trace != NULL ? end : NULL);
      print_lines (_ ("Focus:"), focus);
    }
  print_lines (_ ("Warning:"), step->warning);
  print_lines (_ ("Failed:"), step->problem);
}

static void
print_text (const ElectorTranscript *transcript, gboolean has_answers)
{
  g_autofree char *title = elector_escape_terminal (elector_scenario_get_title (transcript->lesson->scenario));
  guint n_steps = transcript->lesson->steps->len;
  guint n_good = 0;

  g_print ("%s\n", title);
  for (guint i = 0; i < transcript->steps->len; i++)
    {
      const ElectorTranscriptStep *step = &g_array_index (transcript->steps, ElectorTranscriptStep, i);

      print_step (step, i + 1, has_answers);
      n_good += step->problem == NULL ? 1 : 0;
    }
  if (transcript->lesson->challenge != NULL)
    {
      if (n_good > 0 && transcript->lesson->challenge->solution->len > 0)
        g_print ("\n%s\n", _ ("The solution reaches the goal."));
      return;
    }
  g_print ("\n");
  g_print (ngettext ("%u of %u step reaches its goal.\n", "%u of %u steps reach their goals.\n", n_steps), n_good,
           n_steps);
  if (transcript->steps->len < n_steps)
    g_print (_ ("The steps after step %u were not played.\n"), transcript->steps->len);
}

/* --- JSON --- */

static json_t *
messages_to_json (const ElectorLessonPicture *picture)
{
  const ElectorState *state = &picture->state;
  const ElectorFocus *focus = &picture->focus;
  json_t *messages = json_array ();

  for (guint i = 0; focus->is_step && i < state->n_flights + focus->n_arrows; i++)
    {
      const ElectorFocusArrow *arrow = i >= state->n_flights ? &focus->arrows[i - state->n_flights] : NULL;
      const ElectorStateFlight *flight = arrow != NULL ? &arrow->flight : &state->flights[i];
      const char *fate = arrow == NULL ? "in-flight" : arrow->is_lost ? "lost" : "delivered";

      if (arrow != NULL
          || (flight->from != ELECTOR_NO_NODE && elector_focus_has_flight (focus, state->config->protocol, flight)))
        json_array_append_new (
            messages,
            json_pack ("{s:o, s:i, s:i, s:s, s:i}", "type",
                       elector_json_string (elector_protocol_get_message_name (state->config->protocol, flight->type)),
                       "from", (int) elector_config_get_id (state->config, flight->from), "to",
                       (int) elector_config_get_id (state->config, flight->to), "state", fate, "count",
                       arrow != NULL ? (int) arrow->count : 1));
    }
  return messages;
}

static void
add_picture (json_t *object, const ElectorLessonPicture *picture)
{
  const ElectorConfig *config = picture->state.config;
  const ElectorFocus *focus = &picture->focus;
  json_t *emphasized = json_array ();
  json_t *faded = json_array ();
  json_t *entries = json_array ();

  for (guint i = 1; i <= config->n_nodes; i++)
    {
      int id = (int) elector_config_get_id (config, i);

      if (elector_node_set_has (&focus->nodes, i))
        json_array_append_new (emphasized, json_integer (id));
      if (elector_focus_fades (focus, &picture->state, (ElectorNodeId) i))
        json_array_append_new (faded, json_integer (id));
      for (guint k = 0; k < focus->n_entries; k++)
        if (focus->entries[k].node == i || focus->entries[k].node == ELECTOR_NO_NODE)
          json_array_append_new (entries,
                                 json_pack ("{s:i, s:i, s:i}", "node", id, "first", (int) focus->entries[k].first,
                                            "last", (int) focus->entries[k].last));
    }
  json_object_set_new (object, "time_us", json_integer (picture->state.time));
  json_object_set_new (object, "emphasized", emphasized);
  json_object_set_new (object, "faded", faded);
  json_object_set_new (object, "messages", messages_to_json (picture));
  json_object_set_new (object, "entries", entries);
}

static void
add_text (json_t *object, const char *key, const char *text)
{
  if (text != NULL)
    json_object_set_new (object, key, elector_json_string (text));
}

static json_t *
chart_to_json (const ElectorLessonFailovers *chart)
{
  json_t *bars = json_array ();

  for (guint i = 0; i < chart->length; i++)
    json_array_append_new (bars,
                           json_pack ("{s:o, s:o?}", "label", elector_json_string (chart->labels[i]), "failover_us",
                                      chart->times[i] != ELECTOR_NEVER ? json_integer (chart->times[i]) : NULL));
  return bars;
}

static json_t *
step_to_json (const ElectorTranscriptStep *step, gboolean has_answers)
{
  json_t *object = json_object ();

  add_text (object, "text", step->text);
  add_picture (object, has_answers || step->asked.trace == NULL ? &step->end : &step->asked);
  add_text (object, "ask", step->question);
  if (step->question != NULL && has_answers)
    {
      json_t *asked = json_object ();

      add_picture (asked, &step->asked);
      json_object_set_new (object, "answer", elector_json_string (step->answer));
      json_object_set_new (object, "value", step->answer != NULL ? json_integer (step->value) : json_null ());
      json_object_set_new (object, "asked", asked);
    }
  add_text (object, "task", step->task);
  add_text (object, "explanation", has_answers ? step->verdict : NULL);
  add_text (object, "warning", step->warning);
  add_text (object, "problem", step->problem);
  add_text (object, "choices", step->choices);
  add_text (object, "title", step->title);
  if (step->end.failovers.length > 0)
    json_object_set_new (object, "chart", chart_to_json (&step->end.failovers));
  return object;
}

static void
print_json (const ElectorTranscript *transcript, const char *notice, gboolean has_answers)
{
  g_autoptr (json_t) root = json_object ();
  json_t *steps = json_array ();

  for (guint i = 0; i < transcript->steps->len; i++)
    json_array_append_new (steps,
                           step_to_json (&g_array_index (transcript->steps, ElectorTranscriptStep, i), has_answers));
  add_text (root, "title", elector_scenario_get_title (transcript->lesson->scenario));
  add_text (root, "kind", transcript->lesson->challenge != NULL ? "challenge" : "lesson");
  json_object_set_new (root, "ok", json_boolean (!elector_transcript_has_problem (transcript)));
  json_object_set_new (root, "steps", steps);
  add_text (root, "notice", notice);
  elector_cli_print_json (root, TRUE);
}

/* --- The command --- */

/* A word without a dot or a slash is the name of a bundled lesson, unless a file has that name. */
static ElectorLesson *
load_lesson (const char *name, GError **error)
{
  g_auto (GStrv) ids = elector_library_list_files ("lessons", ".lesson");
  g_autofree char *choices = g_strjoinv (", ", ids);
  g_autoptr (GFile) file = NULL;
  g_autofree char *data = NULL;
  gsize length = 0;

  if (name == NULL)
    {
      elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("name one lesson: a file, or one of %s"), choices);
      return NULL;
    }
  if (strpbrk (name, "./" G_DIR_SEPARATOR_S) == NULL && !g_file_test (name, G_FILE_TEST_IS_REGULAR))
    {
      if (g_strv_contains ((const char *const *) ids, name))
        return elector_lesson_load (name, error);
      elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("there is no lesson “%s”"), name);
      return NULL;
    }
  file = g_file_new_for_path (name);
  data = elector_scenario_load_text (file, &length, error);
  return data != NULL ? elector_lesson_new_from_data (data, (gssize) length, name, error) : NULL;
}

static gboolean
find_handout_format (const char *output, ElectorExportFormat *format, GError **error)
{
  const char *dot = strrchr (output, '.');

  *format = dot != NULL && g_ascii_strcasecmp (dot, ".pdf") == 0 ? ELECTOR_EXPORT_PDF : ELECTOR_EXPORT_HTML;
  return (dot != NULL && g_ascii_strcasecmp (dot + 1, elector_export_formats[*format].extension) == 0)
         || elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("--output: “%s” does not end in .html or .pdf"), output);
}

static gboolean
find_sheet (Options *options, ElectorExportFormat format, GError **error)
{
  if (options->paper != NULL && format != ELECTOR_EXPORT_PDF)
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("--paper needs a PDF, as in “-o slides.pdf”"));
  return options->paper == NULL || elector_cli_parse_paper (options->paper, &options->sheet, error);
}

static gboolean
write_handout (const ElectorTranscript *transcript, const Options *options, ElectorExportFormat format, GError **error)
{
  g_autoptr (GFile) file = g_file_new_for_path (options->output);
  ElectorLessonExport export = { format, !options->question_only, .sheet = options->sheet };
  g_autoptr (GBytes) bytes = elector_lesson_export_make (&export, transcript, error);
  g_autofree char *limits = elector_web_page_describe_limits ();

  if (export.has_stills)
    g_printerr ("%s\n", limits);
  return bytes != NULL && elector_paper_save (bytes, file, error);
}

static void
print_title (const char *title, double fraction, gpointer user_data)
{
  g_print ("%s\n", title);
}

static gboolean
write_course (const Options *options, ElectorCliFormat format, GError **error)
{
  const ElectorLessonExport export = { ELECTOR_EXPORT_HTML, !options->question_only, .report = print_title };
  g_autoptr (GFile) folder = NULL;
  ElectorExportFormat named = ELECTOR_EXPORT_HTML;

  if (options->rest != NULL || format != ELECTOR_CLI_TEXT)
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("--all takes neither a lesson nor --format=json"));
  if (options->output == NULL || g_str_equal (options->output, "-")
      || elector_export_find_format (options->output, &named))
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("--all needs a folder for the pages, as in “-o course”"));
  if (elector_cli_is_rehearsal ())
    return TRUE;
  elector_cli_output_check_folder ("--output", options->output, ".html");
  folder = g_file_new_for_path (options->output);
  return elector_lesson_export_save_course (&export, folder, error);
}

int
elector_cli_lesson (int argc, char **argv, GError **error)
{
  static Options options; /* Its texts are needed to the end. */
  const GOptionEntry entries[] = {
    { "format", 0, 0, G_OPTION_ARG_STRING, &options.format, N_ ("“text” or “json” (text)"), N_ ("FORMAT") },
    { "output", 'o', 0, G_OPTION_ARG_FILENAME, &options.output,
      N_ ("Also write a web page, FILE.html, or a handout, FILE.pdf"), N_ ("FILE") },
    { "paper", 0, 0, G_OPTION_ARG_STRING, &options.paper, N_ ("PDF: a4 for a handout, or 16:9 for slides (a4)"),
      N_ ("SIZE") },
    { "question-only", 0, 0, G_OPTION_ARG_NONE, &options.question_only,
      N_ ("Leave the answers out of the handout and the output"), NULL },
    { "all", 0, 0, G_OPTION_ARG_NONE, &options.all,
      N_ ("Write the whole course as web pages into the folder that -o names"), NULL },
    elector_cli_get_trust_option (),
    { G_OPTION_REMAINING, 0, 0, G_OPTION_ARG_FILENAME_ARRAY, &options.rest, NULL, N_ ("NAME|FILE") },
    G_OPTION_ENTRY_NULL
  };
  ElectorExportFormat handout_format = ELECTOR_EXPORT_HTML;
  ElectorCliFormat format = ELECTOR_CLI_TEXT;
  g_autoptr (ElectorLesson) lesson = NULL;
  g_autoptr (ElectorTranscript) transcript = NULL;
  g_autofree char *notice = NULL;

  elector_cli_reset (&options, sizeof options);
  if (!elector_cli_parse (&argc, &argv, entries, NULL, NULL,
                          _ ("Plays a lesson or a challenge, checks that each step reaches its goal, and prints it."),
                          error)
      || !elector_cli_parse_format (options.format, FALSE, &format, error)
      || (options.output != NULL && !options.all && !find_handout_format (options.output, &handout_format, error))
      || !find_sheet (&options, handout_format, error))
    return ELECTOR_CLI_USAGE;
  if (options.all)
    return write_course (&options, format, error) ? ELECTOR_CLI_OK : ELECTOR_CLI_USAGE;
  lesson = load_lesson (options.rest != NULL && options.rest[1] == NULL ? options.rest[0] : NULL, error);
  if (lesson == NULL && options.rest != NULL && options.rest[1] != NULL)
    {
      g_autofree char *words = g_strjoinv (" ", options.rest);

      elector_cli_blame (words, error);
    }
  if (lesson == NULL)
    return ELECTOR_CLI_USAGE;
  if (elector_cli_is_rehearsal ())
    return ELECTOR_CLI_OK;
  notice = elector_slides_format_notice (lesson);
  if (notice != NULL)
    g_printerr ("elector-cli: %s\n", notice);
  transcript = elector_transcript_new (lesson);
  if (options.output != NULL && !write_handout (transcript, &options, handout_format, error))
    return ELECTOR_CLI_USAGE;
  if (format == ELECTOR_CLI_JSON)
    print_json (transcript, notice, !options.question_only);
  else
    print_text (transcript, !options.question_only);
  return elector_transcript_has_problem (transcript) ? ELECTOR_CLI_BROKEN : ELECTOR_CLI_OK;
}
