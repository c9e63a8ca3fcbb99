/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "run/scenario-program.h"

#include "core/parameter.h"
#include "script/consent.h"
#include "script/script.h"

#include <glib/gi18n-lib.h>
#include <string.h>

/* The events that are simulated to complete a transcript. */
#define EVENTS_MAX 200000

/* In bytes. A transcript is split over the keys replies, replies-2, …, because lines have a limit. */
#define PART_SIZE 200000

void
elector_config_carry_parameters (ElectorConfig *self, const ElectorConfig *old)
{
  const ElectorProtocol *protocol = self->protocol;

  for (guint i = 0; i < old->protocol->n_parameters; i++)
    {
      const ElectorParameter *before = &old->protocol->parameters[i];
      int same = elector_protocol_find_parameter (protocol, before->id);
      const ElectorParameter *after = same >= 0 ? &protocol->parameters[same] : NULL;
      ElectorRange value = old->parameters[i];
      gboolean was_set = !elector_parameter_is_default (before, &value);

      /* A constant that the user has just edited wins over the scenario's setting. */
      if (after == NULL || !was_set || after->is_number != before->is_number || value.low < after->minimum
          || !elector_parameter_is_default (after, &before->standard))
        continue;
      if (after->is_range || value.low == value.high)
        self->parameters[same] = value;
    }
}

void
elector_scenario_parts_use_copy (ElectorScenarioParts *self, const ElectorProtocol *protocol)
{
  self->config.protocol = protocol;
  for (guint i = 0; i < self->faults->len; i++)
    {
      ElectorFault *fault = &g_array_index (self->faults, ElectorFault, i);

      fault->word = g_intern_string (fault->word);
    }
}

ElectorScenario *
elector_scenario_new_for_copy (ElectorScenario *scenario, const ElectorProtocol *protocol)
{
  ElectorScenarioParts parts;

  elector_scenario_parts_copy (&parts, scenario);
  elector_scenario_parts_use_copy (&parts, protocol);
  return elector_scenario_new (&parts);
}

void
elector_scenario_parts_adopt_protocol (ElectorScenarioParts *self, const ElectorProtocol *protocol)
{
  const ElectorConfig old = self->config;

  elector_scenario_parts_set_protocol (self, protocol);
  self->config.vocabulary = old.vocabulary;
  elector_config_carry_parameters (&self->config, &old);
  if (self->use.preset != NULL)
    self->former_use = self->use;
  else if (self->former_use.preset != NULL && g_str_equal (self->former_use.preset->algorithm, protocol->id))
    self->use = self->former_use;
}

static char *
get_part_key (guint part)
{
  return part == 1 ? g_strdup ("replies") : g_strdup_printf ("replies-%u", part);
}

static char *
read_transcript (GKeyFile *keys)
{
  GString *transcript = g_string_new (NULL);

  for (guint part = 1;; part++)
    {
      g_autofree char *key = get_part_key (part);
      g_autofree char *text = g_key_file_get_string (keys, ELECTOR_PROGRAM_GROUP, key, NULL);

      if (text == NULL)
        return g_string_free (transcript, part == 1);
      g_string_append (transcript, text);
    }
}

/* A part ends between two visible ASCII characters, since the reader trims white space. */
static void
write_transcript (GKeyFile *keys, const char *transcript)
{
  guint part = 1;

  do
    {
      g_autofree char *key = get_part_key (part++);
      g_autofree char *text = NULL;
      gsize size = strnlen (transcript, PART_SIZE);

      while (transcript[size] != '\0'
             && !(g_ascii_isgraph (transcript[size - 1]) && g_ascii_isgraph (transcript[size])))
        size++;
      text = g_strndup (transcript, size);
      g_key_file_set_string (keys, ELECTOR_PROGRAM_GROUP, key, text);
      transcript += size;
    }
  while (*transcript != '\0');
}

static gboolean
check_keys (const ElectorKeyReader *reader, GError **error)
{
  const char *const known[] = { "name", "source", "command", "description", NULL };
  g_auto (GStrv) keys = elector_key_reader_list (reader);

  for (guint i = 0; keys[i] != NULL; i++)
    if (!g_strv_contains (known, keys[i]) && !g_str_has_prefix (keys[i], "replies"))
      return elector_key_reader_complain (reader, keys[i], error, _ ("unknown key “%s” in [%s]"), keys[i],
                                          ELECTOR_PROGRAM_GROUP);
  return TRUE;
}

gboolean
elector_program_read (ElectorKeyReader *reader, const ElectorProtocol **protocol, GError **error)
{
  g_autofree char *name = NULL;
  g_autofree char *source = NULL;
  g_autofree char *command = NULL;
  g_autofree char *description = NULL;
  g_autofree char *replies = NULL;

  if (!elector_key_reader_enter (reader, ELECTOR_PROGRAM_GROUP))
    return TRUE;
  if (!check_keys (reader, error))
    return FALSE;
  name = g_key_file_get_string (reader->keys, ELECTOR_PROGRAM_GROUP, "name", NULL);
  source = g_key_file_get_string (reader->keys, ELECTOR_PROGRAM_GROUP, "source", NULL);
  command = g_key_file_get_string (reader->keys, ELECTOR_PROGRAM_GROUP, "command", NULL);
  description = g_key_file_get_string (reader->keys, ELECTOR_PROGRAM_GROUP, "description", NULL);
  replies = read_transcript (reader->keys);
  if (source != NULL && !elector_consent_check (reader->name, source, error))
    return FALSE;
  if (source != NULL)
    *protocol = elector_script_restore_python (name != NULL ? name : "my-algorithm.py", source, description, error);
  else if (command != NULL && description != NULL && replies != NULL)
    *protocol = elector_script_restore_transcript (command, description, replies, error);
  else
    return elector_key_reader_complain (reader, NULL, error,
                                        _ ("[program] needs Python source, or the saved replies of a command. A file "
                                           "never starts a command; use --algorithm for that"));
  return *protocol != NULL || elector_key_reader_locate (reader, source != NULL ? "source" : "description", error);
}

/* The reader trims each line, and GKeyFile escapes only leading white space. A program that ends in the editor's
 * indentation would come back as another program, which belongs to no draft. */
static void
set_source (GKeyFile *keys, const char *source)
{
  g_autofree char *value = NULL;
  g_autoptr (GString) escaped = NULL;

  g_key_file_set_string (keys, ELECTOR_PROGRAM_GROUP, "source", source);
  value = g_key_file_get_value (keys, ELECTOR_PROGRAM_GROUP, "source", NULL);
  if (!g_str_has_suffix (value, " ") && !g_str_has_suffix (value, "\t"))
    return;
  escaped = g_string_new_len (value, (gssize) strlen (value) - 1);
  g_string_append (escaped, g_str_has_suffix (value, " ") ? "\\s" : "\\t");
  g_key_file_set_value (keys, ELECTOR_PROGRAM_GROUP, "source", escaped->str);
}

/* Plays a scenario to its end, so that the transcript has all of its steps. */
static void
play (ElectorScenario *scenario)
{
  ElectorTime until = elector_scenario_get_until (scenario);
  ElectorWorld world;

  elector_scenario_begin (scenario, &world, NULL, NULL);
  for (guint i = 0; i < EVENTS_MAX && until != ELECTOR_NEVER; i++)
    if (!elector_world_step (&world, until))
      break;
  elector_world_clear (&world);
}

void
elector_program_write (ElectorScenario *scenario, GKeyFile *keys)
{
  const ElectorProtocol *protocol = elector_scenario_get_config (scenario)->protocol;
  ElectorScript *script = protocol->script;
  g_autofree char *description = NULL;
  g_autofree char *replies = NULL;

  if (script == NULL || elector_script_is_shipped (script))
    return;
  if (protocol->source != NULL)
    {
      elector_consent_give (protocol->source); /* It runs here already, so the file opens again without a question. */
      g_key_file_set_string (keys, ELECTOR_PROGRAM_GROUP, "name", elector_script_get_file_name (script));
      set_source (keys, protocol->source);
    }
  else
    {
      play (scenario);
      replies = elector_script_format_transcript (script);
      g_key_file_set_string (keys, ELECTOR_PROGRAM_GROUP, "command", elector_script_get_command (script));
      write_transcript (keys, replies);
    }
  description = elector_script_format_description (script);
  g_key_file_set_string (keys, ELECTOR_PROGRAM_GROUP, "description", description);
}
