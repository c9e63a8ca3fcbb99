/* SPDX-License-Identifier: GPL-3.0-or-later */

/* elector-cli: the same runs without a window. */

#pragma once

#include "base/json.h"
#include "checker/explorer.h"
#include "experiments/results.h"
#include "run/elector-run.h"
#include "scene/paper.h"
#include "trace/outages.h"
#include "trace/quantity.h"

/* Exit statuses. */
typedef enum
{
  ELECTOR_CLI_OK = 0,
  ELECTOR_CLI_BROKEN = 1, /* a promised property broke */
  ELECTOR_CLI_USAGE = 2,  /* bad usage, a bad file, or an output that cannot be written to */
  ELECTOR_CLI_STOPPED = 3, /* a search ended at a limit */
} ElectorCliStatus;

typedef enum
{
  ELECTOR_CLI_TEXT,
  ELECTOR_CLI_JSON,
  ELECTOR_CLI_CSV
} ElectorCliFormat;

#define ELECTOR_CLI_DEFAULT_UNTIL (20 * ELECTOR_SEC)

/* What is run, as it stands on the command line: a scenario, and what takes precedence over it; or a run that was
 * saved. Zero it first. Its texts are never freed: a command ends with the program. */
typedef struct
{
  char *algorithm;
  char *preset;
  char *nodes;
  char *ids;
  char **site_values; /* of each --sites */
  char *sites;        /* all of them in one text */
  char *given[ELECTOR_N_GIVEN_PARTS]; /* --logs, --zxids and --down */
  char *seed;
  char *until;
  char *branch;
  char **down; /* each --down; elector_cli_parse() joins them */
  char **faults;
  char **rules;
  char **no_rules;
  char **settings;
  char **rest;
  gboolean keeps_operand; /* The command decides itself whether rest names an algorithm. */
  gboolean wants_point; /* The command looks for the point itself, so the scenario gets no end of ours. */
  gboolean shows_settings; /* The command prints elector_cli_describe_settings() itself. */
  gboolean is_probe;       /* The run will not be played, so its settings get no comment. */
  gboolean prefers_preset; /* An algorithm with the name of a product means its preset. */
  gboolean has_members;    /* The members are given by role, so a replication factor is not their number. */
} ElectorCliScenario;

GOptionEntry elector_cli_get_trust_option (void);
gboolean elector_cli_join_sites (char **values, gboolean are_members, char **text, GError **error);
gboolean elector_cli_parse (int *argc, char ***argv, const GOptionEntry *entries, ElectorCliScenario *scenario,
                            const char *rest, const char *summary, GError **error);
gboolean elector_cli_is_algorithm (const char *word);
gboolean elector_cli_is_scenario (const char *word);
GFile *elector_cli_find_scenario (const char *word);
ElectorScenario *elector_cli_load_bundled (const char *word);
char *elector_cli_spell_scenario (const char *name);
char *elector_cli_format_ids_as_sizes (const ElectorConfig *config);
gboolean elector_cli_parse_number (const char *option, const char *text, guint64 minimum, guint64 maximum,
                                   guint64 *number, GError **error);
ElectorRun *elector_cli_scenario_make_run (const ElectorCliScenario *self, GError **error);
char *elector_cli_describe_settings (ElectorScenario *scenario);
ElectorTime elector_cli_find_point (ElectorScenario *scenario, const char *option, GError **error);
const ElectorProtocol *elector_cli_find_algorithm (const char *argument, GError **error);
gboolean elector_cli_parse_properties (char **ids, guint n_offered, guint32 *properties, GError **error);
char *elector_cli_list_properties (guint n);
gboolean elector_cli_scenario_has_run (const ElectorCliScenario *self);
gboolean elector_cli_blame (const char *option, GError **error);
gboolean elector_cli_blame_given (ElectorGivenPart part, GError **error);

/* An outage or a failover. */
typedef struct
{
  ElectorRange span; /* high is ELECTOR_NEVER if it has not ended */
  ElectorCircumstances circumstances;
  ElectorValidity validity; /* of its length */
} ElectorCliInterval;

/* Prints the records of a run, and its summary, to standard output. The first six are wishes. */
typedef struct
{
  ElectorRun *run; /* borrowed */
  ElectorCliFormat format;
  gboolean all;          /* text: also what only passes the time */
  gboolean skips_outlook;
  gboolean beats;        /* in place of records, only the decisive moments */
  ElectorTime since;     /* nothing before it is printed or counted */
  guint fail_on;         /* bit i: any violation of criterion i makes the exit status 1 */
  guint printed;         /* records that have been dealt with */
  guint stated;          /* bit i: the text has stated a violation of property i that has not ended */
  ElectorCounts before; /* what had been counted when since came */
  ElectorOutageWatch watch;
  GArray *outages;      /* of ElectorCliInterval */
  GArray *failovers;    /* likewise */
  ElectorSafety safety; /* the logs after the last record that was printed as JSON */
  struct ElectorCliChecks *checks; /* what is watched besides the properties; NULL for a recorded run */
} ElectorCliPrinter;

void elector_cli_print_json (const json_t *root, gboolean pretty);
json_t *elector_cli_criteria_to_json (guint32 criteria);
void elector_cli_add_given (json_t *object, const ElectorConfig *config);
void elector_cli_add_recipe (json_t *object, ElectorScenario *scenario, guint64 seed, ElectorRun *run);

gboolean elector_cli_parse_format (const char *text, gboolean is_table, ElectorCliFormat *format, GError **error);
gboolean elector_cli_parse_paper (const char *text, ElectorSheetSize *sheet, GError **error);
void elector_cli_advance (ElectorRun *run, ElectorTime until);
gboolean elector_cli_advance_complete (ElectorRun *run, ElectorTime until, GError **error);
void elector_cli_print_beats (ElectorTrace *trace, ElectorTime since, ElectorCliFormat format);
int elector_cli_print_run (ElectorCliPrinter *self);

/* The commands. Each returns the exit status; where it sets an error, what it returns does not matter. */
int elector_cli_check (int argc, char **argv, GError **error);
int elector_cli_diagnose (int argc, char **argv, GError **error);
int elector_cli_draw (int argc, char **argv, GError **error);
int elector_cli_experiment (int argc, char **argv, GError **error);
int elector_cli_forecast (int argc, char **argv, GError **error);
int elector_cli_fuzz (int argc, char **argv, GError **error);
int elector_cli_grade (int argc, char **argv, GError **error);
int elector_cli_import (int argc, char **argv, GError **error);
int elector_cli_lesson (int argc, char **argv, GError **error);
int elector_cli_list (int argc, char **argv, GError **error);
int elector_cli_merge (int argc, char **argv, GError **error);
int elector_cli_run (int argc, char **argv, GError **error);
int elector_cli_shrink (int argc, char **argv, GError **error);
int elector_cli_solve (int argc, char **argv, GError **error);
