/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "cli/cli.h"

#include "base/error.h"
#include "base/escape.h"
#include "cli/cli-candidates.h"
#include "cli/cli-words.h"
#include "core/node-ids.h"
#include "export/export.h"
#include "export/sheet.h"
#include "protocols/registry.h"
#include "run/scenario-names.h"
#include "textbook/candidates-wording.h"
#include "textbook/formula.h"
#include "textbook/phases.h"
#include "textbook/wording.h"

#include <glib/gi18n.h>
#include <stdio.h>
#include <string.h>

/* The options as they stand on the command line. A list of nodes may be given in several parts. */
typedef struct
{
  char *algorithm;
  char *ids;
  char *nodes;
  char *given[ELECTOR_GIVEN_DOWN]; /* --logs and --zxids */
  char **crashed;
  char **down;
  char **initiators;
  char **detected;
  gboolean known_crashed;
  gboolean by_round;
  gboolean question_only;
  char **rules;
  char *format;
  char *output;
} Options;

/* --- The command line --- */

static gboolean
parse_options (Options *self, int *argc, char ***argv, GError **error)
{
  const GOptionEntry entries[] = {
    { "algorithm", 'a', 0, G_OPTION_ARG_STRING, &self->algorithm,
      N_ ("Algorithm to run: a name, FILE.py, or exec:COMMAND (bully)"), N_ ("NAME") },
    { "ids", 0, 0, G_OPTION_ARG_STRING, &self->ids,
      N_ ("The nodes’ ids in ring order, like 3,32,5 or 0..7 or S1..S5 or a,b,c"), N_ ("LIST") },
    { "nodes", 'n', 0, G_OPTION_ARG_STRING, &self->nodes, N_ ("Short for --ids=1..N (5)"), N_ ("N") },
    { "logs", 0, 0, G_OPTION_ARG_STRING, &self->given[ELECTOR_GIVEN_LOGS],
      N_ ("The nodes’ logs, as terms, like “1 1 2 | 1 | -”; asks who can win"), N_ ("LOGS") },
    { "zxids", 0, 0, G_OPTION_ARG_STRING, &self->given[ELECTOR_GIVEN_ZXIDS],
      N_ ("The nodes’ last zxids, like 8,8,7 or 1:5,2:1 (0)"), N_ ("LIST") },
    { "crashed", 0, 0, G_OPTION_ARG_STRING_ARRAY, &self->crashed,
      N_ ("The nodes that have crashed; 4@2 crashes node 4 before round 2 (none)"), N_ ("LIST") },
    { "down", 0, 0, G_OPTION_ARG_STRING_ARRAY, &self->down, N_ ("The same as --crashed"), N_ ("LIST") },
    { "initiators", 0, 0, G_OPTION_ARG_STRING_ARRAY, &self->initiators,
      N_ ("The starters: the nodes that start an election (all)"), N_ ("LIST") },
    { "known-crashed", 0, 0, G_OPTION_ARG_NONE, &self->known_crashed,
      N_ ("The nodes know who has crashed, and send nothing there"), NULL },
    { "detected", 0, 0, G_OPTION_ARG_STRING_ARRAY, &self->detected,
      N_ ("The crashed nodes that only the initiators know of (none)"), N_ ("LIST") },
    { "rule", 0, 0, G_OPTION_ARG_STRING_ARRAY, &self->rules, N_ ("Turn an option of the algorithm on; can be repeated"),
      N_ ("NAME") },
    { "by-round", 0, 0, G_OPTION_ARG_NONE, &self->by_round, N_ ("List Hirschberg–Sinclair by round, and not by phase"),
      NULL },
    { "question-only", 0, 0, G_OPTION_ARG_NONE, &self->question_only,
      N_ ("Leave the answer out of the sheet and the output"), NULL },
    { "output", 'o', 0, G_OPTION_ARG_FILENAME, &self->output,
      N_ ("Also write the answer sheet as PDF, SVG or PNG; “-” is standard output"), N_ ("FILE") },
    { "format", 0, 0, G_OPTION_ARG_STRING, &self->format,
      N_ ("text or json for the answer (text); pdf, svg or png for the sheet (the extension of FILE)"), N_ ("FORMAT") },
    G_OPTION_ENTRY_NULL
  };

  if (!elector_cli_parse (
          argc, argv, entries, NULL, _ ("[ALGORITHM]"),
          _ ("Solves a textbook exercise: lists the messages of one election round by round, and counts "
             "them.\nWith --logs, says who can win and why."),
          error))
    return FALSE;
  if (*argc == 2 && self->algorithm == NULL)
    {
      self->algorithm = g_strdup ((*argv)[1]);
      return TRUE;
    }
  return *argc <= 1 || elector_cli_words_refuse_stray ((*argv)[1], error);
}

static gboolean
find_paper (const char *name, ElectorExportFormat *paper)
{
  for (guint i = 0; name != NULL && i < ELECTOR_N_PAPERS; i++)
    if (g_ascii_strcasecmp (name, elector_export_formats[i].id) == 0)
      {
        *paper = (ElectorExportFormat) i;
        return TRUE;
      }
  return FALSE;
}

static gboolean
find_formats (const Options *options, ElectorCliFormat *format, ElectorExportFormat *paper, GError **error)
{
  const char *dot = options->output != NULL ? strrchr (options->output, '.') : NULL;

  if (find_paper (options->format, paper))
    return options->output != NULL
           || elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("say where to write: --output=FILE"));
  if (!elector_cli_parse_format (options->format, FALSE, format, NULL))
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("--format: “%s” is not one of text, json, pdf, svg, png"),
                           options->format);
  return options->output == NULL || (dot != NULL && find_paper (dot + 1, paper))
         || elector_refuse (error, ELECTOR_ERROR_SYNTAX,
                            _ ("--output: “%s” does not end with .pdf, .svg or .png; use --format"), options->output);
}

static gboolean
read_ids (const Options *options, const ElectorProtocol *protocol, ElectorExercise *exercise, GError **error)
{
  guint64 n_nodes = ELECTOR_STANDARD_NODES;
  ElectorGivenPart source = ELECTOR_GIVEN_LOGS; /* of the number of nodes, if no option states it */
  g_autofree char *range = NULL;

  for (ElectorGivenPart part = 0; part < ELECTOR_GIVEN_DOWN; part++)
    if (options->given[part] != NULL && elector_given_count_nodes (part, options->given[part]) > 0)
      {
        n_nodes = elector_given_count_nodes (part, options->given[part]);
        source = part;
      }
  if (!elector_cli_parse_number ("--nodes", options->nodes, 1, ELECTOR_EXERCISE_MAX_NODES, &n_nodes, error))
    return FALSE;
  range = g_strdup_printf ("1..%u", (guint) n_nodes);
  if (!elector_exercise_init (exercise, protocol, options->ids != NULL ? options->ids : range, error))
    return options->ids != NULL ? elector_cli_blame ("--ids", error) : elector_cli_blame_given (source, error);
  return options->nodes == NULL || n_nodes == exercise->config.n_nodes
         || elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("--nodes is %u, but --ids names %u nodes"), (guint) n_nodes,
                            exercise->config.n_nodes);
}

static char *
join_crashed (const Options *options)
{
  g_autoptr (GStrvBuilder) builder = g_strv_builder_new ();
  g_auto (GStrv) lists = NULL;

  if (options->crashed != NULL)
    g_strv_builder_addv (builder, (const char **) options->crashed);
  if (options->down != NULL)
    g_strv_builder_addv (builder, (const char **) options->down);
  lists = g_strv_builder_end (builder);
  return g_strjoinv (",", lists);
}

static gboolean
read_nodes (const Options *options, ElectorExercise *exercise, GError **error)
{
  g_autofree char *crashed = join_crashed (options);
  g_autofree char *detected = options->detected != NULL ? g_strjoinv (",", options->detected) : g_strdup ("");
  g_autofree char *initiators = options->initiators != NULL ? g_strjoinv (",", options->initiators) : g_strdup ("all");

  exercise->known_crashed = options->known_crashed;
  if (!elector_exercise_set_crashed (exercise, crashed, error))
    return elector_cli_blame ("--crashed", error);
  if (!elector_exercise_set_detected (exercise, detected, error))
    return elector_cli_blame ("--detected", error);
  return elector_exercise_set_initiators (exercise, initiators, error) || elector_cli_blame ("--initiators", error);
}

/* Exams name some algorithms after their authors. */
static const ElectorProtocol *
find_algorithm (const char *name, GError **error)
{
  if (name == NULL)
    return elector_registry_get_protocol (0);
  return elector_cli_find_algorithm (name, error);
}

static gboolean
read_exercise (const Options *options, ElectorExercise *exercise, GError **error)
{
  const ElectorProtocol *protocol = find_algorithm (options->algorithm, error);

  if (protocol == NULL || !elector_exercise_accepts (protocol, error))
    return elector_cli_blame ("--algorithm", error);
  if (!read_ids (options, protocol, exercise, error))
    return FALSE;
  for (ElectorGivenPart part = 0; part < ELECTOR_GIVEN_DOWN; part++)
    if (options->given[part] != NULL && !elector_exercise_set_given (exercise, part, options->given[part], error))
      return elector_cli_blame_given (part, error);
  if (elector_exercise_needs_logs (protocol) && !elector_exercise_has_logs (exercise))
    return elector_exercise_validate (exercise, error) || elector_cli_blame_given (ELECTOR_GIVEN_LOGS, error);
  if (!read_nodes (options, exercise, error))
    return FALSE;
  exercise->by_round = options->by_round;
  for (guint i = 0; options->rules != NULL && options->rules[i] != NULL; i++)
    {
      int rule = elector_names_find_rule (protocol, options->rules[i], error);

      if (rule < 0)
        return elector_cli_blame ("--rule", error);
      exercise->config.rules |= 1U << rule;
    }
  return TRUE;
}

/* --- Text --- */

/* text may be NULL. */
static void
print_line (const char *text)
{
  g_autofree char *line = text != NULL ? elector_escape_terminal (text) : NULL;

  if (line != NULL)
    g_print ("%s\n", line);
}

static int
count_digits (guint number)
{
  return g_snprintf (NULL, 0, "%u", number);
}

/* Names are ASCII, and that of the highest id is the longest. */
static int
measure_names (const ElectorSolution *solution)
{
  return (int) strlen (elector_solution_get_name (solution, solution->exercise.config.n_nodes));
}

static void
print_round (const ElectorSolution *solution, guint index)
{
  const ElectorRound *round = elector_solution_get_round (solution, index);
  int number_width = count_digits (solution->messages->len);
  int id_width = measure_names (solution);
  g_autofree char *title = g_strdup_printf (_ ("Round %u"), index + 1);
  g_autofree char *events = elector_solution_format_events (solution, index);

  g_print ("\n%s%s%s\n", title, *events != '\0' ? ": " : "", events);
  for (guint i = round->first; i < round->first + round->n_messages; i++)
    {
      const ElectorSolutionMessage *message = elector_solution_get_message (solution, i);
      g_autoptr (GString) line = g_string_new (NULL);

      g_string_printf (line, "  %*u.  %*s -> %-*s  %s", number_width, i + 1, id_width,
                       elector_solution_get_name (solution, message->from), id_width,
                       elector_solution_get_name (solution, message->to),
                       elector_solution_get_type_name (solution, message->type));
      if (message->text != NULL)
        g_string_append_printf (line, " (%s)", message->text);
      if (elector_exercise_is_down (&solution->exercise, message->to, index + 2))
        g_string_append_printf (line, "  %s", _ ("[to a crashed node]"));
      print_line (line->str);
    }
}

/* A line for each probe, with the nodes that it reaches. */
static void
print_phase (const ElectorSolution *solution, const ElectorPhase *phase)
{
  const ElectorConfig *config = &solution->exercise.config;
  g_autofree char *title = elector_phase_format_title (phase);
  g_autofree char *caption = elector_phase_format_caption (phase, solution);

  g_print ("\n%s: %s\n", title, caption);
  for (guint i = 0; i < phase->journeys->len; i++)
    {
      const ElectorJourney *journey = elector_phase_get_journey (phase, i);
      g_autofree char *outcome = elector_journey_format (journey, solution);
      guint position = elector_config_get_ring_position (config, journey->origin);

      g_print ("  %*s", measure_names (solution), elector_solution_get_name (solution, journey->origin));
      for (guint n_hops = 0; n_hops < journey->n_hops;)
        {
          guint node = 0;

          position = (position + (journey->way > 0 ? 1 : config->n_nodes - 1)) % config->n_nodes;
          node = elector_config_get_ring_node (config, position);
          if (solution->exercise.crashed[node])
            continue;
          g_print (" -> %s", elector_solution_get_name (solution, node));
          n_hops++;
        }
      g_print ("  (%s)\n", outcome);
    }
}

/* A line for each node, and a column for each row of the sheet's table. */
static void
print_tallies (const ElectorSolution *solution)
{
  const ElectorConfig *config = &solution->exercise.config;
  g_autoptr (GString) head = g_string_new (_ ("Node"));
  int name_width = (int) g_utf8_strlen (head->str, -1);
  GString *lines[ELECTOR_EXERCISE_MAX_NODES];
  guint values[ELECTOR_EXERCISE_MAX_NODES + 1];

  for (; name_width < measure_names (solution); name_width++)
    g_string_append_c (head, ' ');
  for (guint position = 0; position < config->n_nodes; position++)
    {
      lines[position] = g_string_new (NULL);
      g_string_printf (lines[position], "%-*s", name_width,
                       elector_config_name_node (config, elector_config_get_ring_node (config, position)));
    }
  for (guint row = 0; row < elector_solution_count_tally_rows (solution); row++)
    {
      g_autofree char *title = elector_solution_get_tally_row (solution, row, values);

      g_string_append_printf (head, "  %s", title);
      for (guint position = 0; position < config->n_nodes; position++)
        g_string_append_printf (lines[position], "  %*u", (int) g_utf8_strlen (title, -1),
                                values[elector_config_get_ring_node (config, position)]);
    }
  g_print ("\n");
  print_line (head->str);
  for (guint position = 0; position < config->n_nodes; position++)
    {
      print_line (lines[position]->str);
      g_string_free (lines[position], TRUE);
    }
}

static void
print_count (const ElectorSolution *solution, guint count, const char *name, const char *formula)
{
  g_autofree char *line = g_strdup_printf ("  %*u  %s%s%s", count_digits (solution->messages->len), count, name,
                                           formula != NULL ? " = " : "", formula != NULL ? formula : "");

  print_line (line);
}

static void
print_election (const ElectorSolution *solution, const ElectorCountFormula *formula)
{
  g_autofree char *headline = elector_solution_format_headline (solution);
  g_autofree char *elapsed = elector_solution_format_elapsed (solution);
  g_autofree char *epilogue = elector_solution_format_epilogue (solution);
  g_autofree char *key = elector_solution_format_key (solution);

  for (guint i = 0; solution->phases != NULL && i < solution->phases->len; i++)
    print_phase (solution, elector_solution_get_phase (solution, i));
  for (guint i = 0; solution->phases == NULL && i < solution->rounds->len; i++)
    print_round (solution, i);
  g_print ("\n%s\n", _ ("Messages"));
  for (guint i = 0; i < solution->n_types; i++)
    {
      guint type = solution->types[i];
      const ElectorCountTerm *term =
          elector_count_formula_find (formula, elector_solution_get_type_name (solution, type));
      g_autofree char *name = elector_solution_format_type (solution, type);

      print_count (solution, solution->counts[type], name, term != NULL ? term->text : NULL);
    }
  print_count (solution, solution->messages->len, _ ("in total"), formula->total);
  print_tallies (solution);
  g_print ("\n%s.\n", headline);
  print_line (elapsed);
  print_line (epilogue);
  print_line (formula->explanation);
  print_line (formula->bounds);
  print_line (key);
}

/* solution is NULL for the question alone. */
static void
print_text (const ElectorExercise *exercise, const ElectorSolution *solution, const ElectorCountFormula *formula)
{
  g_autofree char *question = elector_exercise_format_question (exercise);
  g_autofree char *conventions = elector_exercise_format_conventions (exercise);
  g_autofree char *footnote = g_strdup_printf (_ ("Conventions: %s"), conventions);

  print_line (question);
  if (elector_exercise_has_logs (exercise))
    {
      g_print ("\n");
      elector_cli_print_given_logs (exercise, solution != NULL);
    }
  if (solution == NULL)
    g_print ("\n%s\n", elector_exercise_get_task (exercise));
  else if (solution->candidates != NULL)
    elector_cli_print_candidates (solution);
  else
    print_election (solution, formula);
  print_line (footnote);
}

/* --- JSON --- */

static json_t *
late_crashes_to_json (const ElectorExercise *exercise)
{
  json_t *crashes = json_array ();

  for (guint position = 0; position < exercise->config.n_nodes; position++)
    {
      guint node = elector_config_get_ring_node (&exercise->config, position);
      json_int_t id = elector_config_get_id (&exercise->config, node);
      json_int_t round = exercise->crash_rounds[node];

      if (round != 0)
        json_array_append_new (crashes, json_pack ("{s:I, s:I}", "id", id, "before_round", round));
    }
  return crashes;
}

static json_t *
names_to_json (const ElectorConfig *config)
{
  json_t *names = json_array ();

  for (guint position = 0; position < config->n_nodes; position++)
    json_array_append_new (names, elector_json_string (elector_config_name_node (
                                      config, elector_config_get_ring_node (config, position))));
  return names;
}

static void
add_exercise (json_t *object, const ElectorExercise *exercise)
{
  const ElectorProtocol *protocol = exercise->config.protocol;
  json_t *rules = json_array ();

  for (guint rule = 0; rule < protocol->n_rules; rule++)
    if (elector_config_has_rule (&exercise->config, rule))
      json_array_append_new (rules, json_string (protocol->rules[rule].id));
  json_object_set_new (object, "algorithm", elector_json_string (protocol->id));
  json_object_set_new (object, "rules", rules);
  json_object_set_new (object, "ids", elector_cli_json_exercise_nodes (exercise, NULL));
  json_object_set_new (object, "crashed", elector_cli_json_exercise_nodes (exercise, exercise->crashed));
  json_object_set_new (object, "initiators", elector_cli_json_exercise_nodes (exercise, exercise->initiators));
  json_object_set_new (object, "known_crashed",
                       json_boolean (exercise->known_crashed || elector_exercise_is_ring (exercise)));
  elector_cli_add_given (object, &exercise->config);
  if (elector_exercise_has_late_crashes (exercise))
    json_object_set_new (object, "crashes", late_crashes_to_json (exercise));
  if (elector_exercise_count_detected (exercise) > 0)
    json_object_set_new (object, "detected", elector_cli_json_exercise_nodes (exercise, exercise->detected));
  if (exercise->config.names != NULL)
    json_object_set_new (object, "names", names_to_json (&exercise->config));
}

static json_t *
messages_to_json (const ElectorSolution *solution)
{
  json_t *messages = json_array ();

  for (guint i = 0; i < solution->messages->len; i++)
    {
      const ElectorSolutionMessage *message = elector_solution_get_message (solution, i);
      json_t *object = json_object ();

      json_object_set_new (object, "number", json_integer (i + 1));
      json_object_set_new (object, "round", json_integer (message->round));
      json_object_set_new (object, "from", json_integer (elector_solution_get_id (solution, message->from)));
      json_object_set_new (object, "to", json_integer (elector_solution_get_id (solution, message->to)));
      json_object_set_new (object, "type",
                           elector_json_string (elector_solution_get_type_name (solution, message->type)));
      if (message->content != NULL)
        json_object_set_new (object, "content", elector_json_string (message->content));
      json_array_append_new (messages, object);
    }
  return messages;
}

static json_t *
counts_to_json (const ElectorSolution *solution, const guint *counts)
{
  json_t *object = json_object ();

  for (guint i = 0; i < solution->n_types; i++)
    json_object_set_new (object, elector_solution_get_type_name (solution, solution->types[i]),
                         json_integer (counts[solution->types[i]]));
  return object;
}

static json_t *
tallies_to_json (const ElectorSolution *solution)
{
  json_t *nodes = json_array ();

  for (guint position = 0; position < solution->exercise.config.n_nodes; position++)
    {
      guint node = elector_config_get_ring_node (&solution->exercise.config, position);
      const ElectorNodeTally *tally = &solution->tallies[node];

      json_array_append_new (nodes,
                             json_pack ("{s:i, s:i, s:i, s:o}", "id", (int) elector_solution_get_id (solution, node),
                                        "sent", (int) tally->n_sent, "received", (int) tally->n_received, "counts",
                                        counts_to_json (solution, tally->counts)));
    }
  return nodes;
}

static json_t *
elapsed_to_json (ElectorElapsed elapsed)
{
  return json_pack ("{s:i, s:i}", "delays", (int) elapsed.n_delays, "timeouts", (int) elapsed.n_timeouts);
}

static json_t *
phases_to_json (const ElectorSolution *solution)
{
  json_t *phases = json_array ();

  for (guint i = 0; i < solution->phases->len; i++)
    {
      const ElectorPhase *phase = elector_solution_get_phase (solution, i);

      if (!phase->is_announcement)
        json_array_append_new (phases,
                               json_pack ("{s:i, s:o, s:i, s:i}", "phase", (int) phase->number, "candidates",
                                          elector_cli_json_exercise_nodes (&solution->exercise, phase->candidates),
                                          "probes", (int) phase->n_hops, "replies", (int) phase->n_replies));
    }
  return phases;
}

static void
add_details (json_t *object, const ElectorSolution *solution)
{
  json_object_set_new (object, "messages", messages_to_json (solution));
  json_object_set_new (object, "nodes", tallies_to_json (solution));
  json_object_set_new (object, "elapsed", elapsed_to_json (solution->elapsed));
  json_object_set_new (object, "elapsed_to_leader",
                       solution->n_leaders == 1 ? elapsed_to_json (solution->elapsed_to_winner) : json_null ());
  if (solution->phases != NULL)
    json_object_set_new (object, "phases", phases_to_json (solution));
}

static void
add_election (json_t *object, const ElectorSolution *solution, const ElectorCountFormula *formula)
{
  ElectorNodeId winner = elector_solution_get_winner (solution);
  json_t *leaders = json_array ();

  for (guint i = 0; i < solution->n_leaders; i++)
    json_array_append_new (leaders, json_integer (elector_solution_get_id (solution, solution->leaders[i])));
  json_object_set_new (object, "leader",
                       winner != ELECTOR_NO_NODE ? json_integer (elector_solution_get_id (solution, winner))
                                                 : json_null ());
  json_object_set_new (object, "leaders", leaders);
  json_object_set_new (object, "rounds", json_integer (solution->rounds->len));
  json_object_set_new (object, "total", json_integer (solution->messages->len));
  json_object_set_new (object, "counts", counts_to_json (solution, solution->counts));
  json_object_set_new (object, "formula", elector_json_string (formula->total));
}

/* solution is NULL for the question alone. */
static void
print_json (const ElectorExercise *exercise, const ElectorSolution *solution, const ElectorCountFormula *formula)
{
  g_autoptr (json_t) object = json_object ();
  g_autofree char *conventions = elector_exercise_format_conventions (exercise);
  gboolean has_election = solution != NULL && solution->candidates == NULL;

  add_exercise (object, exercise);
  if (has_election)
    add_election (object, solution, formula);
  else if (solution != NULL)
    elector_cli_add_candidates (object, solution);
  json_object_set_new (object, "conventions", elector_json_string (conventions));
  if (has_election)
    add_details (object, solution);
  elector_cli_print_json (object, TRUE);
}

/* --- The command --- */

static gboolean
write_sheet (const Options *options, ElectorSolution *solution, ElectorExportFormat paper, GError **error)
{
  const char *name = options->output;
  g_autoptr (ElectorAnswerSheet) sheet = options->question_only
                                             ? elector_answer_sheet_new_for_question (&solution->exercise, error)
                                             : elector_answer_sheet_new (solution, error);
  g_autoptr (GBytes) bytes = sheet != NULL ? elector_answer_sheet_export (sheet, paper, error) : NULL;
  g_autoptr (GFile) file = g_file_new_for_commandline_arg (name);
  g_autoptr (GError) mismatch = NULL;

  if (bytes == NULL)
    return elector_cli_blame ("--output", error);
  if (!elector_export_check_name (name, paper, &mismatch))
    g_printerr ("elector-cli: %s\n", mismatch->message);
  if (!g_str_equal (name, "-"))
    return elector_paper_save (bytes, file, error);
  /* main() reports a write error at exit. */
  (void) fwrite (g_bytes_get_data (bytes, NULL), 1, g_bytes_get_size (bytes), stdout);
  return TRUE;
}

/* The author of a question must learn of impossible logs, although the sheet does not show the warning. */
static void
warn_author (const ElectorExercise *exercise)
{
  g_autofree char *warning = elector_exercise_format_warning (exercise);

  if (warning != NULL)
    g_printerr ("%s\n", warning);
}

int
elector_cli_solve (int argc, char **argv, GError **error)
{
  static Options options; /* Its texts are needed until the program ends. */
  ElectorCliFormat format = ELECTOR_CLI_TEXT;
  ElectorExportFormat paper = ELECTOR_EXPORT_PDF;
  ElectorExercise exercise;
  g_autoptr (ElectorSolution) solution = NULL;
  g_auto (ElectorCountFormula) formula = { 0 };

  elector_cli_reset (&options, sizeof options);
  if (!parse_options (&options, &argc, &argv, error) || !find_formats (&options, &format, &paper, error)
      || !read_exercise (&options, &exercise, error))
    return ELECTOR_CLI_USAGE;
  if (elector_cli_is_rehearsal ())
    return ELECTOR_CLI_OK;
  solution = elector_solution_new (&exercise, NULL, error);
  if (solution == NULL || (options.output != NULL && !write_sheet (&options, solution, paper, error)))
    return ELECTOR_CLI_USAGE;
  if (options.question_only)
    warn_author (&solution->exercise);
  if (g_strcmp0 (options.output, "-") == 0)
    return ELECTOR_CLI_OK;
  elector_count_formula_init (&formula, solution);
  if (format == ELECTOR_CLI_JSON)
    print_json (&solution->exercise, options.question_only ? NULL : solution, &formula);
  else
    print_text (&solution->exercise, options.question_only ? NULL : solution, &formula);
  return ELECTOR_CLI_OK;
}
