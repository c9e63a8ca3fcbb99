/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The names that the command line knows, and the one lookup behind every unknown word. "list", the completion and the
 * correction of a command all read them. */

#pragma once

#include "run/preset.h"

typedef struct
{
  char *name;
  char *summary; /* translated; may be empty */
} ElectorCliName;

typedef struct
{
  const char *id;
  const char *heading; /* marked for translation */
  const char *usage;   /* how its names are used */
  void (*add) (GPtrArray *names);
} ElectorCliTopic;

/* How well a word must match a name. Each level includes those before it. */
typedef enum
{
  ELECTOR_CLI_SAME,    /* apart from case, hyphens and a plural */
  ELECTOR_CLI_SIMILAR, /* a typing slip, or a declared synonym */
} ElectorCliMatch;

/* An array of ElectorCliName, which it owns. */
GPtrArray *elector_cli_names_new (void);
void elector_cli_names_add (GPtrArray *names, const char *name, const char *summary);
const char *elector_cli_names_find (const GPtrArray *names, const char *word, ElectorCliMatch level);
void elector_cli_names_sort (GPtrArray *names, const char *word); /* the nearest to word first */
char *elector_cli_names_join (const GPtrArray *names);

/* The array ends with an id of NULL. */
extern const ElectorCliTopic elector_cli_topics[];
GPtrArray *elector_cli_names_list (const char *topic);

void elector_cli_names_add_rules (GPtrArray *names, const ElectorProtocol *protocol);
void elector_cli_names_add_network (GPtrArray *names);
void elector_cli_names_add_parameters (GPtrArray *names, const ElectorProtocol *protocol);
void elector_cli_names_add_settings (GPtrArray *names, const ElectorSystemPreset *preset);
const char *elector_cli_get_fault_example (guint i, const char **summary);
