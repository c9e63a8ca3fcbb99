/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "cli/cli.h"

#include "base/error.h"
#include "checker/counterexample.h"
#include "cli/cli-nodes.h"
#include "cli/cli-terminal.h"
#include "cli/cli-words.h"
#include "core/node-ids.h"
#include "platform/platform.h"
#include "protocols/registry.h"
#include "script/script.h"

#include <glib/gi18n.h>

/* An option that was not given. */
#define STANDARD G_MAXINT

typedef enum
{
  BOUND,
  MESSAGE_BOUND, /* only for searches that count messages */
  TURNS_ON,
  TURNS_OFF
} Effect;

#define MEMBER(name) G_STRUCT_OFFSET (ElectorSearch, name)

/* What is searched, and how: options, and members in JSON. */
static const struct
{
  const char *option;
  Effect effect;
  gsize offset; /* of the member of ElectorSearch that it sets */
  const char *summary;
} traits[] = {
  { "max-terms", BOUND, MEMBER (max_term), N_("Highest term, or 0 for the highest possible (2)") },
  { "max-timeouts", BOUND, MEMBER (max_timeouts), N_("Timers that may fire, 0 for no bound (0, unless the algorithm needs one)") },
  { "crashes", BOUND, MEMBER (max_crashes), N_("Crashes that may happen (1)") },
  { "cuts", BOUND, MEMBER (max_cuts), N_("In lockstep: links that may be cut, in one direction (0)") },
  { "writes", BOUND, MEMBER (max_writes), N_("Writes that a client may send (0)") },
  { "pending", MESSAGE_BOUND, MEMBER (max_pending),
    N_("Messages that may be in flight at once (any, unless the search must count them)") },
  { "losses", MESSAGE_BOUND, MEMBER (max_losses),
    N_("Messages that the network may lose (any, unless the search must count them)") },
  { "duplicates", MESSAGE_BOUND, MEMBER (max_duplicates),
    N_("Messages that may be duplicated (any, unless the search must count them)") },
  { "at-rest", TURNS_ON, MEMBER (at_rest), N_("Check only states in which no message is in flight") },
  { "no-recovery", TURNS_OFF, MEMBER (can_recover), N_("Crashed nodes stay down") },
  { "fencing", TURNS_ON, MEMBER (fencing), N_("The resource rejects writes from old terms") },
  { "eventually", TURNS_ON, MEMBER (eventually),
    N_("In lockstep: report only a permanent loss of leader or agreement") },
  { "exact", TURNS_ON, MEMBER (exact), N_("Compare full states instead of fingerprints") },
  { "no-symmetry", TURNS_OFF, MEMBER (symmetry), N_("Turn off symmetry reduction") },
  { "no-reductions", TURNS_OFF, MEMBER (reductions),
    N_("Turn off bisimulation and partial-order reduction") },
  { "partition", TURNS_ON, MEMBER (partition), N_("The network may be partitioned into two groups, once") },
  { "heal", TURNS_ON, MEMBER (heal), N_("The partition or the cut links may heal, once") },
  { "unbounded", TURNS_ON, MEMBER (unbounded), N_("Check writes with any number of messages in flight") },
  { "merge-ticks", TURNS_ON, MEMBER (merges_ticks),
    N_("Fire a timer until the node does something visible, as one step") },
  { "no-merge-ticks", TURNS_OFF, MEMBER (merges_ticks),
    N_("Make each tick a step, also for a program that keeps its state") },
};

typedef struct
{
  ElectorCliScenario scenario;
  char *assumption;
  char *format;
  char *output;
  char **properties;
  gboolean coverage;
  gboolean verbose;
  int threads;
  int memory; /* in MiB */
  int given[G_N_ELEMENTS (traits)];
} Options;

/* Returns "single-leader, agreement, …" for the first n properties. */
char *
elector_cli_list_properties (guint n)
{
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < n; i++)
    g_string_append_printf (text, "%s%s", i > 0 ? ", " : "", elector_property_to_id ((ElectorProperty) i));
  return g_string_free (text, FALSE);
}

static gboolean
parse_options (Options *self, int *argc, char ***argv, GError **error)
{
  g_autofree char *names = elector_cli_list_properties (ELECTOR_N_MODEL_PROPERTIES);
  /* Translators: a list of words for the command line */
  g_autofree char *properties = g_strdup_printf (_("Property to check: %s; can be repeated"), names);
  const GOptionEntry others[] = {
    { "property", 'p', 0, G_OPTION_ARG_STRING_ARRAY, &self->properties, properties, N_("NAME") },
    { "assume", 0, 0, G_OPTION_ARG_STRING, &self->assumption, N_("“async”, “sync” or “lockstep” (async)"),
      N_("ASSUMPTION") },
    { "coverage", 0, 0, G_OPTION_ARG_NONE, &self->coverage, N_("List the steps of the algorithm that never ran"),
      NULL },
    { "verbose", 0, 0, G_OPTION_ARG_NONE, &self->verbose, N_("Also say how states were compared and merged"), NULL },
    { "threads", 0, 0, G_OPTION_ARG_INT, &self->threads, N_("Cores to use (all)"), N_("N") },
    { "memory", 0, 0, G_OPTION_ARG_INT, &self->memory, N_("Memory limit in MiB (2048)"), N_("N") },
    { "output", 'o', 0, G_OPTION_ARG_FILENAME, &self->output, N_("Write a counterexample as a scenario"), N_("FILE") },
    { "format", 0, 0, G_OPTION_ARG_STRING, &self->format, N_("“text” or “json” (text)"), N_("FORMAT") },
  };
  GOptionEntry entries[G_N_ELEMENTS (traits) + G_N_ELEMENTS (others) + 1] = { 0 };

  memcpy (entries, others, sizeof others);
  for (guint i = 0; i < G_N_ELEMENTS (traits); i++)
    {
      gboolean is_bound = traits[i].effect <= MESSAGE_BOUND;

      self->given[i] = STANDARD;
      entries[G_N_ELEMENTS (others) + i]
        = (GOptionEntry) { traits[i].option, 0, 0, is_bound ? G_OPTION_ARG_INT : G_OPTION_ARG_NONE, &self->given[i],
                           traits[i].summary, is_bound ? N_("N") : NULL };
    }
  return elector_cli_parse (argc, argv, entries, &self->scenario, NULL,
                            _("Runs the model checker: explores every order in which messages arrive, timers\n"
                              "fire and nodes crash, within bounds, and prints the shortest counterexample.\n"
                              "It starts when 3 nodes have booted (up to 7 with --nodes), or at the end of\n"
                              "the run that SCENARIO, --fault or --until describe."), error);
}

/* --- Parsing --- */

/* Whether the search begins with a run, and not with nodes that have just started. */
gboolean
elector_cli_scenario_has_run (const ElectorCliScenario *self)
{
  return self->rest != NULL || self->faults != NULL || self->until != NULL;
}

/* Where the search begins; it owns the scenario. */
static gboolean
parse_start (Options *options, ElectorSearch *search, GError **error)
{
  g_autoptr (ElectorRun) run = NULL;
  ElectorPlace place;

  if (!elector_cli_scenario_has_run (&options->scenario) && options->scenario.nodes == NULL && options->scenario.ids == NULL
      && options->scenario.sites == NULL
      && options->scenario.given[ELECTOR_GIVEN_LOGS] == NULL && options->scenario.given[ELECTOR_GIVEN_ZXIDS] == NULL)
    options->scenario.nodes = g_strdup (G_STRINGIFY (ELECTOR_EXPLORER_DEFAULT_NODES));
  run = elector_cli_scenario_make_run (&options->scenario, error);
  if (run == NULL)
    return FALSE;
  if (!elector_cli_scenario_has_run (&options->scenario))
    {
      elector_search_init (search, elector_scenario_get_config (elector_run_get_scenario (run)));
      return TRUE;
    }
  elector_cli_advance (run, elector_scenario_get_until (elector_run_get_scenario (run)));
  place = elector_run_get_place (run);
  elector_search_init_from (search, elector_run_make_scenario (run, &place));
  return TRUE;
}

/* Adds the values of --property, which may be NULL, as bits. An error offers the first n_offered properties. */
gboolean
elector_cli_parse_properties (char **ids, guint n_offered, guint32 *properties, GError **error)
{
  for (guint i = 0; ids != NULL && ids[i] != NULL; i++)
    {
      ElectorProperty property;

      if (!elector_property_from_id (ids[i], &property))
        {
          g_autofree char *names = elector_cli_list_properties (n_offered);

          return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _("--property: “%s” is not one of %s"), ids[i], names);
        }
      *properties |= 1u << property;
    }
  return TRUE;
}

static gboolean
parse_properties (const Options *options, ElectorSearch *search, GError **error)
{
  guint32 properties = 0;

  if (!elector_cli_parse_properties (options->properties, ELECTOR_N_MODEL_PROPERTIES, &properties, error))
    return FALSE;
  if (properties != 0)
    elector_search_set_properties (search, properties);
  return TRUE;
}

static gboolean
parse_assumption (const Options *options, ElectorSearch *search, GError **error)
{
  guint assumption = 0;

  while (assumption < ELECTOR_N_ASSUMPTIONS
         && g_strcmp0 (options->assumption, elector_assumptions[assumption].id) != 0)
    assumption++;
  if (assumption < ELECTOR_N_ASSUMPTIONS)
    elector_search_set_assumption (search, (ElectorAssumption) assumption);
  else if (options->assumption != NULL)
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _("--assume: “%s” is not one of “async”, “sync” and "
                                                          "“lockstep”"),
                           options->assumption);
  return TRUE;
}

/* Whether an option sets the member of ElectorSearch at this offset. */
static gboolean
is_given (const Options *options, gsize offset)
{
  for (guint i = 0; i < G_N_ELEMENTS (traits); i++)
    if (traits[i].offset == offset)
      return options->given[i] != STANDARD;
  return FALSE;
}

static gboolean
parse_search (Options *options, ElectorSearch *search, GError **error)
{
  if (!parse_start (options, search, error) || !parse_assumption (options, search, error)
      || !parse_properties (options, search, error))
    return FALSE;
  for (guint i = 0; i < G_N_ELEMENTS (traits); i++)
    if (options->given[i] != STANDARD)
      {
        G_STRUCT_MEMBER (int, search, traits[i].offset) = traits[i].effect != TURNS_OFF ? options->given[i] : FALSE;
        search->bounded |= traits[i].effect == MESSAGE_BOUND;
      }
  /* The default properties are the guarantees, and a client makes this one apply. */
  if (options->properties == NULL && search->max_writes > 0
      && elector_config_get_promise (&search->config, ELECTOR_PROPERTY_WRITES)->kind == ELECTOR_PROMISE_ALWAYS)
    elector_search_set_properties (search, search->properties | ELECTOR_PROPERTY_BIT (WRITES));
  if (search->partition && !is_given (options, MEMBER (max_cuts))) /* it replaces the default cut of stability */
    search->max_cuts = 0;
  if (!is_given (options, MEMBER (max_timeouts)))
    elector_search_bound_timeouts (search);
  if (search->unbounded && elector_search_counts_messages (search))
    return elector_refuse (error, ELECTOR_ERROR_RANGE,
                           _("--unbounded: with this algorithm and these options, the search needs a bound on "
                             "messages"));
  if (options->memory != 0)
    search->max_memory = (guint64) options->memory << 20;
  /* Half of the address space is left for threads and for memory that the search does not count. */
  search->max_memory = MIN (search->max_memory, elector_platform_get_memory_limit () / 2);
  search->n_threads = MIN ((guint) options->threads, elector_platform_count_cores ());
  return TRUE;
}

/* --- Searching --- */

#define MS_BETWEEN_LINES 500

/* Shows how far the search is, on the same line of a terminal again and again. */
static gboolean
show_progress_cb (gpointer explorer)
{
  g_autofree char *text = elector_explorer_format_verdict (explorer);

  elector_cli_show_status (text);
  return G_SOURCE_CONTINUE;
}

static void
done_cb (GObject *source, GAsyncResult *result, gpointer loop)
{
  g_main_loop_quit (loop);
}

/* Searches until it ends or is interrupted: then one still hears what it has come to. */
static ElectorOutcome
run_search (ElectorExplorer *explorer)
{
  g_autoptr (GCancellable) cancellable = g_cancellable_new ();
  g_autoptr (GMainLoop) loop = g_main_loop_new (NULL, FALSE);
  guint signal = elector_cli_cancel_on (ELECTOR_STOP_INTERRUPT, cancellable);
  guint timeout = elector_cli_can_show_status () ? g_timeout_add (MS_BETWEEN_LINES, show_progress_cb, explorer) : 0;
  ElectorSearchProgress progress;

  elector_explorer_start (explorer, NULL, cancellable, done_cb, loop);
  g_main_loop_run (loop);
  g_source_remove (signal);
  if (timeout > 0)
    {
      g_source_remove (timeout);
      elector_cli_show_status ("");
    }
  elector_explorer_get_progress (explorer, &progress);
  return progress.outcome;
}

/* --- Printing --- */

/* The steps that the verdict counts are told as in the Lab. A program that has failed has only its moves. */
static void
print_steps (ElectorExplorer *explorer)
{
  g_autoptr (ElectorCounterexample) example = elector_counterexample_new_found (explorer);
  const GArray *moves = elector_explorer_get_finding (explorer)->moves;

  if (moves->len > 0)
    g_print ("\n");
  for (guint i = 0; i < moves->len; i++)
    {
      g_autofree char *number = g_strdup_printf ("%4u  ", i + 1);
      g_autofree char *text = example != NULL && i < example->verdict.n_moves
                                ? elector_counterexample_format_step (example, i + 1) : NULL;
      g_autofree char *move = elector_move_format (&g_array_index (moves, ElectorMove, i),
                                                   &elector_explorer_get_search (explorer)->config);

      elector_cli_print_line (ELECTOR_CLI_PLAIN, number, text != NULL && *text != '\0' ? text : move);
    }
  if (example != NULL && example->violation != NULL)
    elector_cli_print_line (ELECTOR_CLI_BAD, "   ✗  ", example->violation);
}

static void
print_text (ElectorExplorer *explorer, const Options *options)
{
  const ElectorSearch *search = elector_explorer_get_search (explorer);
  g_autofree char *limits = elector_search_format_bounds (search);
  g_autofree char *heading = g_strdup_printf ("%s: %s.", _(search->config.protocol->name), limits);
  g_autofree char *verdict = elector_explorer_format_verdict (explorer);
  g_autofree char *doubt = elector_explorer_format_doubt (explorer);
  g_autofree char *coverage = elector_explorer_format_coverage (explorer), *numbers = NULL;
  g_autofree char *label = g_strconcat (_("Method:"), " ", NULL), *method = elector_explorer_format_method (explorer);
  gboolean has_leader = elector_explorer_get_finding (explorer)->elected;
  ElectorSearchProgress progress;

  elector_explorer_get_progress (explorer, &progress);
  numbers = elector_search_format_progress (&progress);
  elector_cli_print_line (ELECTOR_CLI_PLAIN, "", heading);
  elector_cli_print_line (progress.outcome == ELECTOR_OUTCOME_HOLDS && has_leader ? ELECTOR_CLI_GOOD
                          : progress.outcome == ELECTOR_OUTCOME_FOUND ? ELECTOR_CLI_BAD
                                                                      : ELECTOR_CLI_NOTABLE, "", verdict);
  if (progress.outcome == ELECTOR_OUTCOME_HOLDS && elector_protocol_is_users (search->config.protocol))
    {
      g_autofree char *hint = g_strdup_printf (_("A cluster of %u nodes cannot show every bug. “elector-cli fuzz” tries "
                                                 "3 to 5 nodes, and more faults."), search->config.n_nodes);

      elector_cli_print_line (ELECTOR_CLI_NOTABLE, "", hint);
    }
  print_steps (explorer);
  g_print ("\n");
  if (*doubt != '\0')
    elector_cli_print_line (ELECTOR_CLI_PLAIN, "", doubt);
  if (options->verbose)
    elector_cli_print_line (ELECTOR_CLI_PLAIN, label, method);
  if (options->coverage)
    g_print ("%s\n", coverage);
  g_print ("%s", numbers);
}

static json_t *
move_to_json (const ElectorMove *move, const ElectorConfig *config)
{
  /* The same words as for the records of a run. */
  static const char *const kinds[ELECTOR_N_MOVES]
    = { "deliver", "drop", "fire", "crash", "recover", "drop", "duplicate", "write", "cut", "partition", "heal" };
  const ElectorProtocol *protocol = config->protocol;
  g_autofree char *text = elector_move_format (move, config);
  json_t *object = json_object ();

  json_object_set_new (object, "kind", elector_json_string (kinds[move->kind]));
  json_object_set_new (object, "node", elector_cli_json_node (config, move->node));
  if (move->kind == ELECTOR_MOVE_CUT)
    json_object_set_new (object, "peer", elector_cli_json_node (config, move->peer));
  if (move->kind == ELECTOR_MOVE_PARTITION)
    {
      json_t *group = json_array ();

      for (guint i = 0; i < ELECTOR_EXPLORER_MAX_NODES; i++)
        if ((move->group >> i & 1) != 0)
          json_array_append_new (group, json_integer (elector_config_get_id (config, i + 1)));
      json_object_set_new (object, "group", group);
    }
  if (move->time >= 0)
    json_object_set_new (object, "time", json_integer (move->time));
  if (move->n_silent_ticks > 0)
    json_object_set_new (object, "times", json_integer (move->n_silent_ticks + 1));
  if (move->kind == ELECTOR_MOVE_TIMER)
    json_object_set_new (object, "timer", elector_json_string (protocol->timers.ids[move->timer]));
  else if (move->message.from != ELECTOR_NO_NODE)
    {
      json_object_set_new (object, "message", elector_json_string (protocol->messages.ids[move->message.type]));
      json_object_set_new (object, "from", elector_cli_json_node (config, move->message.from));
      for (guint i = 0; i < ELECTOR_MAX_MESSAGE_VALUES; i++)
        {
          const ElectorValue *content = elector_protocol_get_content (protocol, move->message.type, i);

          if (content != NULL && elector_message_get_value (&move->message, i) > 0)
            elector_cli_add_value (object, content, config, elector_message_get_value (&move->message, i));
        }
    }
  json_object_set_new (object, "text", elector_json_string (text));
  return object;
}

static const char *const outcomes[] = {
  [ELECTOR_OUTCOME_HOLDS] = "holds",    [ELECTOR_OUTCOME_NO_ROOM] = "no-room",  [ELECTOR_OUTCOME_FOUND] = "found",
  [ELECTOR_OUTCOME_MEMORY] = "stopped", [ELECTOR_OUTCOME_TOO_MANY] = "stopped", [ELECTOR_OUTCOME_CANCELLED] = "stopped",
  [ELECTOR_OUTCOME_FAILED] = "error",
};

/* Adds which property breaks, and how. */
static void
add_break (json_t *object, ElectorExplorer *explorer)
{
  static const char *const ids[] = { "at-once", "no-way", "held-up" };
  const ElectorSearchFinding *finding = elector_explorer_get_finding (explorer);

  json_object_set_new (object, "property", elector_json_string (elector_property_to_id (finding->broken)));
  json_object_set_new (object, "break", elector_json_string (ids[finding->how]));
  if (finding->how == ELECTOR_BREAK_NO_WAY)
    json_object_set_new (object, "steps_to_no_way", json_integer (finding->first_move));
  if (finding->how == ELECTOR_BREAK_HELD_UP)
    json_object_set_new (object, "held_up",
                         elector_cli_json_node (&elector_explorer_get_search (explorer)->config, finding->held_up));
}

/* Adds the system, as all output does: the run that the search begins with, or nodes that have just started. */
static void
add_system (json_t *object, const ElectorSearch *search)
{
  g_autoptr (ElectorScenario) system = NULL;
  ElectorScenarioParts parts;

  elector_scenario_parts_init (&parts, search->config.protocol, search->config.n_nodes);
  parts.config = search->config;
  parts.network.order = ELECTOR_LINKS_UNORDERED;
  parts.until = 0;
  system = elector_scenario_new (&parts);
  elector_cli_add_recipe (object, search->start != NULL ? search->start : system,
                          elector_scenario_get_seed (search->start != NULL ? search->start : system), NULL);
}

/* Adds what was searched, each under the name of its option: the same search can be made from that alone. */
static void
add_search (json_t *object, const ElectorSearch *search)
{
  json_t *properties = json_array ();

  add_system (object, search);
  json_object_set_new (object, "assume", elector_json_string (elector_assumptions[search->assumption].id));
  for (guint i = 0; i < ELECTOR_N_PROPERTIES; i++)
    if ((search->properties >> i & 1) != 0)
      json_array_append_new (properties, json_string (elector_property_to_id ((ElectorProperty) i)));
  json_object_set_new (object, "properties", properties);
  for (guint i = 0; i < G_N_ELEMENTS (traits); i++)
    {
      int value = G_STRUCT_MEMBER (int, search, traits[i].offset);

      if (traits[i].effect >= TURNS_ON)
        json_object_set_new (object, traits[i].option, json_boolean ((value != 0) == (traits[i].effect == TURNS_ON)));
      else if (traits[i].effect == BOUND || elector_search_counts_messages (search))
        json_object_set_new (object, traits[i].option, json_integer (value));
    }
}

static void
print_json (ElectorExplorer *explorer)
{
  g_autoptr (json_t) object = json_object ();
  json_t *steps = json_array ();
  const ElectorSearch *search = elector_explorer_get_search (explorer);
  g_autofree char *verdict = elector_explorer_format_verdict (explorer);
  g_autoptr (GPtrArray) labels = elector_explorer_list_never_run (explorer);
  ElectorSearchProgress progress;
  const GArray *moves = elector_explorer_get_finding (explorer)->moves;

  elector_explorer_get_progress (explorer, &progress);
  add_search (object, search);
  json_object_set_new (object, "outcome", elector_json_string (outcomes[progress.outcome]));
  json_object_set_new (object, "verdict", elector_json_string (verdict));
  if (progress.outcome == ELECTOR_OUTCOME_FOUND)
    add_break (object, explorer);
  if (progress.outcome == ELECTOR_OUTCOME_FAILED)
    json_object_set_new (object, "error",
                         elector_json_string (elector_explorer_get_finding (explorer)->error->message));
  json_object_set_new (object, "states", json_integer (progress.n_states));
  json_object_set_new (object, "transitions", json_integer (progress.n_transitions));
  if (search->falls_back)
    json_object_set_new (object, "room", json_integer (search->max_pending));
  json_object_set_new (object, "full", json_integer (progress.n_full));
  json_object_set_new (object, "depth", json_integer (progress.depth));
  json_object_set_new (object, "memory", json_integer (progress.memory));
  json_object_set_new (object, "elapsed_us", json_integer (progress.elapsed));
  json_object_set_new (object, "never_ran", elector_json_strings ((char **) labels->pdata));
  for (guint i = 0; i < moves->len; i++)
    json_array_append_new (steps, move_to_json (&g_array_index (moves, ElectorMove, i), &search->config));
  json_object_set_new (object, "steps", steps);
  elector_cli_print_json (object, TRUE);
}

static int
search_and_print (const ElectorSearch *search, const Options *options, GError **error)
{
  g_autoptr (ElectorExplorer) explorer = elector_explorer_new (search, error);
  g_autoptr (ElectorScenario) scenario = NULL;
  ElectorCliFormat format;
  ElectorOutcome outcome;

  if (explorer == NULL || !elector_cli_parse_format (options->format, FALSE, &format, error))
    return ELECTOR_CLI_USAGE;
  if (elector_cli_is_rehearsal ())
    return ELECTOR_CLI_OK;
  outcome = run_search (explorer);
  if (format == ELECTOR_CLI_JSON)
    print_json (explorer);
  else
    print_text (explorer, options);
  scenario = elector_explorer_make_scenario (explorer);
  if (scenario != NULL && options->output != NULL)
    {
      g_autoptr (GFile) file = g_file_new_for_commandline_arg (options->output);

      if (!elector_scenario_save (scenario, file, error))
        return ELECTOR_CLI_USAGE;
    }
  if (outcome == ELECTOR_OUTCOME_FAILED)
    {
      g_propagate_error (error, g_error_copy (elector_explorer_get_finding (explorer)->error));
      return ELECTOR_CLI_USAGE;
    }
  if (outcome == ELECTOR_OUTCOME_FOUND)
    return ELECTOR_CLI_BROKEN;
  return outcome == ELECTOR_OUTCOME_HOLDS ? ELECTOR_CLI_OK : ELECTOR_CLI_STOPPED;
}

int
elector_cli_check (int argc, char **argv, GError **error)
{
  static Options options; /* its texts are needed to the end */
  ElectorSearch search = { 0 };
  int status = ELECTOR_CLI_USAGE;

  elector_cli_reset (&options, sizeof options);
  if (parse_options (&options, &argc, &argv, error) && parse_search (&options, &search, error))
    status = search_and_print (&search, &options, error);
  g_clear_object (&search.start);
  return status;
}
