/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "cli/cli.h"

#include "base/error.h"
#include "base/units.h"
#include "cli/cli-words.h"
#include "export/export.h"
#include "export/web-page.h"
#include "export/paper-run.h"
#include "export/slides.h"
#include "run/run-file.h"
#include "scene/paper.h"

#include <glib/gi18n.h>
#include <stdio.h>
#include <string.h>

/* What the command line says, as it stands there. */
typedef struct
{
  ElectorCliScenario scenario;
  char *at;
  char *since;
  char *what;
  char *format;
  char *output;
  char *paper;
  char *events;
  char *timers;
  char *axis;
  gboolean all;
  gboolean no_messages;
} Options;

static gboolean
parse_options (Options *self, int *argc, char ***argv, GError **error)
{
  const GOptionEntry entries[] = {
    { "output", 'o', 0, G_OPTION_ARG_FILENAME, &self->output, N_("Output file; “-”, and the default for text, is standard output"),
      N_("FILE") },
    { "format", 0, 0, G_OPTION_ARG_STRING, &self->format,
      N_("svg, pdf, png, html, mermaid, plantuml, text, csv, gif or lesson (from the extension of FILE)"), N_("FORMAT") },
    { "what", 0, 0, G_OPTION_ARG_STRING, &self->what,
      N_("stage, timeline, strip, page, sequence, log or animation (depends on the format)"), N_("WHAT") },
    { "at", 0, 0, G_OPTION_ARG_STRING, &self->at,
      N_("Draw the stage at this time (the end), or at “point”"), N_("TIME") },
    { "since", 0, 0, G_OPTION_ARG_STRING, &self->since, N_("Start at this time (0s)"), N_("TIME") },
    { "all", 0, 0, G_OPTION_ARG_NONE, &self->all,
      N_("Sequence and log: include routine events, such as heartbeats and timers"), NULL },
    { "paper", 0, 0, G_OPTION_ARG_STRING, &self->paper, N_("Strip: a4 or 16:9 (a4)"), N_("SIZE") },
    { "events", 0, 0, G_OPTION_ARG_STRING, &self->events,
      N_("Strip, page and lesson: the key events to show, like 1,4-6 (the most decisive ones)"), N_("LIST") },
    { "timers", 0, 0, G_OPTION_ARG_STRING, &self->timers,
      N_("Diagram: the timers to show, like lease,renewal, or none (the decisive ones)"), N_("LIST") },
    { "no-messages", 0, 0, G_OPTION_ARG_NONE, &self->no_messages, N_("Diagram: hide the messages"), NULL },
    { "axis", 0, 0, G_OPTION_ARG_STRING, &self->axis,
      N_("Diagram: events gives each event a step, and time draws to scale (events, unless durations are the point)"),
      N_("AXIS") },
    G_OPTION_ENTRY_NULL
  };

  return elector_cli_parse (argc, argv, entries, &self->scenario, NULL,
                            _("Runs a scenario and draws it: the whole run as a diagram, or the stage at one time.\n"
                              "SCENARIO is a file, or a name from “elector-cli list”."), error);
}

/* The format that --format names, or else the end of the file's name. */
static gboolean
find_format (const Options *options, ElectorExportFormat *format, GError **error)
{
  const char *id = options->format;

  if (id == NULL && elector_export_find_format (options->output, format))
    return TRUE;
  for (guint i = 0; i < ELECTOR_N_EXPORT_FORMATS && id != NULL; i++)
    if (strcmp (elector_export_formats[i].id, id) == 0)
      {
        *format = i;
        return TRUE;
      }
  if (id != NULL)
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX,
                           _("--format: “%s” is not one of svg, pdf, png, html, mermaid, plantuml, text, csv, gif, lesson"),
                           id);
  return elector_refuse (error, ELECTOR_ERROR_SYNTAX,
                         _("--output: “%s” does not end in .svg, .pdf, .png, .html, .mmd, .puml, .txt, .csv, .gif or "
                           ".lesson; use --format"), options->output);
}

/* A picture is one of the timeline, or of the stage where somebody asks for one moment. */
static gboolean
find_subject (const Options *options, ElectorExport *export, GError **error)
{
  for (guint i = 0; i < ELECTOR_N_RUN_EXPORTS; i++)
    if (options->what != NULL ? strcmp (elector_export_subjects[i], options->what) == 0
                              : elector_export_has_format (i, export->format)
                                && (i != ELECTOR_EXPORT_STAGE || options->at != NULL))
      {
        export->subject = i;
        if (elector_export_has_format (i, export->format))
          return TRUE;
        return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _("--what: the %s cannot be written as %s"),
                               elector_export_subjects[i], elector_export_formats[export->format].id);
      }
  return elector_refuse (error, ELECTOR_ERROR_SYNTAX,
                         _("--what: “%s” is not one of stage, timeline, strip, page, sequence, log, animation"),
                         options->what);
}

static gboolean
find_form (const Options *options, ElectorExport *export, GError **error)
{
  if (options->output == NULL)
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _("name the output file with --output=FILE"));
  export->all = options->all;
  if (!find_format (options, &export->format, error) || !find_subject (options, export, error))
    return FALSE;
  if (export->subject == ELECTOR_EXPORT_STAGE || options->at == NULL)
    return TRUE;
  return elector_refuse (error, ELECTOR_ERROR_SYNTAX,
                         _("--at applies only to the stage; otherwise use --since and --until"));
}

gboolean
elector_cli_parse_paper (const char *text, ElectorSheetSize *sheet, GError **error)
{
  for (*sheet = 0; *sheet < ELECTOR_N_SHEET_SIZES; ++*sheet)
    if (g_ascii_strcasecmp (elector_sheet_sizes[*sheet].id, text) == 0)
      return TRUE;
  return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _("--paper: “%s” is neither a4 nor 16:9"), text);
}

static gboolean
find_sheet (const Options *options, ElectorExport *export, GError **error)
{
  if (options->paper == NULL)
    return TRUE;
  if (export->subject != ELECTOR_EXPORT_STRIP)
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _("--paper: only a strip has a paper size"));
  return elector_cli_parse_paper (options->paper, &export->sheet, error);
}

/* Reads a list like "1,4-6" into numbers, which export then borrows. */
static gboolean
find_events (const Options *options, ElectorExport *export, GArray *numbers, GError **error)
{
  g_auto (GStrv) items = NULL;

  if (options->events == NULL)
    return TRUE;
  if (export->subject != ELECTOR_EXPORT_STRIP && export->subject != ELECTOR_EXPORT_PAGE)
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _("--events: only a strip, a page and a lesson show key events"));
  items = g_strsplit (options->events, ",", -1);
  for (guint i = 0; i == 0 || items[i] != NULL; i++)
    {
      g_auto (GStrv) ends = g_strsplit (items[i] != NULL ? items[i] : "", "-", 2);
      guint64 low, high;

      if (ends[0] == NULL || !g_ascii_string_to_unsigned (g_strstrip (ends[0]), 10, 1, G_MAXINT, &low, NULL)
          || !g_ascii_string_to_unsigned (g_strstrip (ends[ends[1] != NULL]), 10, low, G_MAXINT, &high, NULL))
        return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _("--events: “%s” is not a list like 1,4-6"),
                               options->events);
      if (numbers->len + high - low >= ELECTOR_HAND_OUT_PAGE_MAX)
        return elector_refuse (error, ELECTOR_ERROR_RANGE, _("--events: at most %d key events can be shown"),
                               ELECTOR_HAND_OUT_PAGE_MAX);
      for (guint number = (guint) low; number <= high; number++)
        g_array_append_val (numbers, number);
    }
  export->events = numbers;
  return TRUE;
}

/* A program may name its timers only as it runs, so this comes after the run. */
static gboolean
find_choice (const Options *options, ElectorExport *export, GError **error)
{
  if (export->subject != ELECTOR_EXPORT_TIMELINE && (options->timers != NULL || options->no_messages || options->axis != NULL))
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _("%s applies only to the diagram (--what=timeline)"),
                           options->no_messages ? "--no-messages" : options->timers != NULL ? "--timers" : "--axis");
  if (options->axis != NULL && (export->choice.axis = elector_timeline_find_axis (options->axis)) == ELECTOR_TIMELINE_DEFAULT_AXIS)
    {
      elector_refuse (error, ELECTOR_ERROR_SYNTAX, _("“%s” is neither events nor time"), options->axis);
      return elector_cli_blame ("--axis", error);
    }
  export->choice.hides_messages = options->no_messages;
  return options->timers == NULL
         || elector_timeline_choice_parse_timers (&export->choice, options->timers,
                                                  elector_trace_get_config (export->trace)->protocol, error)
         || elector_cli_blame ("--timers", error);
}

/* until: when the run ends. */
static gboolean
find_times (const Options *options, ElectorExport *export, ElectorTime until, GError **error)
{
  export->at = export->until = until;
  /* A timeline without a duration shows next to nothing. */
  if (until == 0 && options->what == NULL && options->axis == NULL && export->subject == ELECTOR_EXPORT_TIMELINE
      && elector_export_has_format (ELECTOR_EXPORT_STAGE, export->format))
    export->subject = ELECTOR_EXPORT_STAGE;
  if (options->at != NULL && !elector_parse_duration (options->at, &export->at, error))
    return elector_cli_blame ("--at", error);
  if (options->since != NULL && !elector_parse_duration (options->since, &export->since, error))
    return elector_cli_blame ("--since", error);
  /* A run may end at 0 s, for example one that was saved at a failure during boot. */
  if (export->at <= until && (export->since < until || export->since == 0))
    return TRUE;
  elector_refuse (error, ELECTOR_ERROR_RANGE, _("the run ends before that time; use --until"));
  return elector_cli_blame (export->at > until ? "--at" : "--since", error);
}

/* --format wins over the extension, with a warning. */
static gboolean
write_out (const char *name, ElectorExportFormat format, GBytes *bytes, GError **error)
{
  g_autoptr (GFile) file = g_file_new_for_commandline_arg (name);
  g_autoptr (GError) mismatch = NULL;

  if (elector_cli_is_rehearsal ())
    return TRUE;
  if (!elector_export_check_name (name, format, &mismatch))
    g_printerr ("elector-cli: %s\n", mismatch->message);
  if (strcmp (name, "-") != 0)
    return elector_paper_save (bytes, file, error);
  fwrite (g_bytes_get_data (bytes, NULL), 1, g_bytes_get_size (bytes), stdout); /* main() tells of a failure */
  return TRUE;
}

/* --at=point */
static GBytes *
draw_point (ElectorRun *run, ElectorExportFormat format, GError **error)
{
  ElectorScenario *scenario = elector_run_get_scenario (run);
  ElectorTime time = elector_cli_find_point (scenario, "--at", error);

  return time != ELECTOR_NEVER ? elector_picture_print_point (scenario, time, format, error) : NULL;
}

static gboolean
wants_slides (const Options *options)
{
  g_autofree char *name = options->output != NULL ? g_ascii_strdown (options->output, -1) : NULL;

  return name != NULL && (options->format != NULL ? g_str_equal (options->format, "lesson")
                                                  : g_str_has_suffix (name, ELECTOR_SLIDES_SUFFIX));
}

static gboolean
write_slides (Options *options, GArray *events, GError **error)
{
  g_autoptr (GFile) file = g_file_new_for_commandline_arg (options->output);
  g_autoptr (ElectorRun) run = NULL;
  g_autoptr (ElectorSlides) slides = NULL;
  g_autofree char *text = NULL, *dropped = NULL;

  if (options->at != NULL || options->since != NULL || options->what != NULL || options->paper != NULL
      || options->timers != NULL || options->no_messages || options->axis != NULL)
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _("only --events and --until choose what a lesson shows"));
  options->scenario.wants_point = options->scenario.until == NULL; /* Slides find an end that is after all faults. */
  if (find_events (options, &(ElectorExport) { .subject = ELECTOR_EXPORT_PAGE }, events, error))
    run = elector_cli_scenario_make_run (&options->scenario, error);
  if (run != NULL && elector_cli_is_rehearsal ())
    return TRUE;
  if (run != NULL)
    slides = elector_slides_new (run, elector_slides_find_end (run, ELECTOR_CLI_DEFAULT_UNTIL), error);
  if (slides != NULL && (events->len == 0 || elector_slides_choose (slides, events, error)))
    text = elector_slides_format (slides, error);
  if (text == NULL)
    return FALSE;
  dropped = elector_slides_format_dropped (slides);
  if (dropped != NULL)
    g_printerr ("%s %s\n", dropped, _("Choose others with --events or --until."));
  if (!g_str_equal (options->output, "-"))
    return elector_run_file_save (file, text, error);
  fputs (text, stdout);
  return TRUE;
}

int
elector_cli_draw (int argc, char **argv, GError **error)
{
  static const char *const binary_formats[] = { "pdf", "png", "gif", NULL };
  static Options options; /* its texts are needed to the end */
  ElectorExport export = { 0 };
  g_autoptr (ElectorRun) run = NULL;
  g_autoptr (GBytes) bytes = NULL;
  g_autoptr (GArray) events = g_array_new (FALSE, FALSE, sizeof (guint));

  elector_cli_reset (&options, sizeof options);
  if (!parse_options (&options, &argc, &argv, error))
    return ELECTOR_CLI_USAGE;
  if (options.output == NULL && options.format != NULL && !g_strv_contains (binary_formats, options.format))
    options.output = g_strdup ("-");
  if (wants_slides (&options))
    return write_slides (&options, events, error) ? ELECTOR_CLI_OK : ELECTOR_CLI_USAGE;
  if (!find_form (&options, &export, error) || !find_sheet (&options, &export, error)
      || !find_events (&options, &export, events, error))
    return ELECTOR_CLI_USAGE;
  options.scenario.wants_point = g_strcmp0 (options.at, "point") == 0;
  run = elector_cli_scenario_make_run (&options.scenario, error);
  if (run != NULL && options.scenario.wants_point)
    {
      bytes = find_choice (&options, &export, error) ? draw_point (run, export.format, error) : NULL;
      return bytes != NULL && write_out (options.output, export.format, bytes, error) ? ELECTOR_CLI_OK
                                                                                      : ELECTOR_CLI_USAGE;
    }
  if (run == NULL
      || !find_times (&options, &export, elector_scenario_get_until (elector_run_get_scenario (run)), error))
    return ELECTOR_CLI_USAGE;
  /* A stage or a later part can be drawn although the trace has dropped its oldest records. */
  if (export.subject == ELECTOR_EXPORT_STAGE || export.since > 0)
    elector_cli_advance (run, export.subject == ELECTOR_EXPORT_STAGE ? export.at : export.until);
  else if (!elector_cli_advance_complete (run, export.until, error))
    return ELECTOR_CLI_USAGE;
  if (elector_run_get_error (run) != NULL)
    {
      g_propagate_error (error, g_error_copy (elector_run_get_error (run)));
      return ELECTOR_CLI_USAGE;
    }
  export.run = run;
  export.trace = elector_run_get_trace (run);
  if (!find_choice (&options, &export, error))
    return ELECTOR_CLI_USAGE;
  export.span_hint = _("Choose a part with --since and --until.");
  export.has_stills = &(gboolean) { FALSE };
  export.is_too_long = &(gboolean) { FALSE };
  if (elector_cli_is_rehearsal ())
    return ELECTOR_CLI_OK;
  bytes = elector_export_make (&export, error);
  if (*export.is_too_long)
    g_printerr ("%s %s\n", _("The run has too many events for four rows, so it is drawn to scale."), export.span_hint);
  if (*export.has_stills)
    {
      g_autofree char *limits = elector_web_page_describe_limits ();

      g_printerr ("%s\n", limits);
    }
  return bytes != NULL && write_out (options.output, export.format, bytes, error) ? ELECTOR_CLI_OK
                                                                                  : ELECTOR_CLI_USAGE;
}
