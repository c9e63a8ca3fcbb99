/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "script/script.h"

#include "base/encoding.h"
#include "core/property.h"
#include "platform/platform.h"
#include "protocols/registry.h"
#include "script/script-private.h"
#include "script/wire.h"

#include <gio/gio.h>
#include <glib/gi18n-lib.h>
#include <string.h>

#define NAME_LENGTH_MAX 40

void
elector_script_problem_clear (ElectorScriptProblem *self)
{
  g_free (self->text);
  *self = (ElectorScriptProblem) { 0 };
}

/* --- Names --- */

/* Whether an id is that of a shipped algorithm, or of a group in Elector's files. */
static gboolean
is_taken (const char *id)
{
  static const char *const groups[] = {
    "elector",    "run",    "network",   "rules", "faults", "program",
    "experiment", "lesson", "challenge", "all",   "model",  NULL,
  };
  const ElectorProtocol *other = elector_registry_find_protocol (id);

  return g_strv_contains (groups, id) || (other != NULL && !elector_protocol_is_users (other));
}

/* Turns "Ada_Bully" into "ada-bully". */
static char *
make_id (const char *name)
{
  g_autofree char *ascii = g_str_to_ascii (name, "C");
  GString *id = g_string_new (NULL);

  for (const char *at = ascii; *at != '\0' && id->len < NAME_LENGTH_MAX; at++)
    if (g_ascii_isalnum (*at))
      g_string_append_c (id, g_ascii_tolower (*at));
    else if (id->len > 0 && id->str[id->len - 1] != '-')
      g_string_append_c (id, '-');
  if (id->len > 0 && id->str[id->len - 1] == '-')
    g_string_truncate (id, id->len - 1);
  if (id->len == 0)
    g_string_assign (id, "my-algorithm");
  if (is_taken (id->str))
    g_string_prepend (id, "my-");
  return g_string_free (id, FALSE);
}

static gboolean
build_protocol (ElectorScript *self, GError **error)
{
  const char *given = self->command != NULL ? self->description.name : NULL;
  gboolean is_named = given != NULL && *given != '\0' && g_utf8_strlen (given, -1) <= NAME_LENGTH_MAX;
  g_autofree char *stem = g_strdup (self->command == NULL ? self->file_name : is_named ? given : "my-program");
  g_autofree char *id = NULL;
  g_autofree char *name = NULL;

  if (g_str_has_suffix (stem, ".py") || g_str_has_suffix (stem, ".PY"))
    stem[strlen (stem) - strlen (".py")] = '\0';
  id = make_id (stem);
  name = g_strdelimit (g_strdup (id), "-", ' ');
  name[0] = g_ascii_toupper (name[0]);
  return elector_script_build_protocol (self, id, is_named ? g_strdelimit (stem, "\t\r\n", ' ') : name, error);
}

/* --- Creating --- */

void
elector_script_init_process (ElectorScript *self, ElectorConnection *connection)
{
  self->connection = connection;
  self->strings = g_string_chunk_new (1024);
  self->histories = elector_input_histories_new ();
  self->instances = elector_instances_new ();
  g_mutex_init (&self->mutex);
  g_cond_init (&self->returned);
  elector_script_init_cache (self);
}

void
elector_script_clear_process (ElectorScript *self)
{
  elector_connection_free (self->connection);
  g_hash_table_unref (self->transitions);
  g_hash_table_unref (self->field_numbers);
  g_hash_table_unref (self->setups);
  g_hash_table_unref (self->hangs);
  elector_input_histories_free (self->histories);
  elector_instances_free (self->instances);
  g_clear_error (&self->failure);
  g_mutex_clear (&self->mutex);
  g_cond_clear (&self->returned);
  g_string_chunk_free (self->strings);
}

static ElectorScript *
script_new (const char *file_name, ElectorConnection *connection)
{
  ElectorScript *self = g_new0 (ElectorScript, 1);

  self->file_name = g_utf8_make_valid (file_name, -1);
  self->texts = elector_text_table_new ();
  elector_script_init_process (self, connection);
  return self;
}

static ElectorScript *
script_new_python (const char *file_name, const char *source)
{
  g_autofree char *base_name = g_path_get_basename (file_name);
  ElectorScript *self = script_new (base_name, elector_connection_new_python (source));

  self->source = g_strdup (source);
  return self;
}

static gboolean
describe (ElectorScript *self, json_t *hello, ElectorScriptProblem *problem, GError **error)
{
  ElectorReplyError reported = { 0 };

  if (hello == NULL || !elector_reply_read_error (hello, &reported, error))
    return FALSE;
  if (reported.text != NULL)
    {
      problem->line = reported.line;
      problem->column = reported.column;
      g_set_error_literal (error, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_PROGRAM, reported.text);
      return FALSE;
    }
  if (!elector_description_read (&self->description, hello, error))
    return FALSE;
  if (self->source != NULL && !elector_description_read_uses (&self->description, error))
    return FALSE;
  elector_connection_set_stateful (self->connection, self->description.is_stateful);
  self->traits.omits_clock = self->description.omits_clock;
  return build_protocol (self, error);
}

static gboolean
describe_from_text (ElectorScript *self, const char *json, GError **error)
{
  g_autoptr (json_t) hello = elector_wire_parse_object (json, error);
  ElectorScriptProblem problem = { 0 };

  return describe (self, hello, &problem, error);
}

static gboolean
check_source (const char *source, GError **error)
{
  guint n_lines = 1;

  for (const char *at = strchr (source, '\n'); at != NULL; at = strchr (at + 1, '\n'))
    n_lines++;
  if (!g_utf8_validate (source, -1, NULL))
    g_set_error (error, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_PROGRAM, _ ("the program is not valid UTF-8"));
  else if (strlen (source) > ELECTOR_SCRIPT_SIZE_MAX || n_lines > ELECTOR_SCRIPT_LINES_MAX)
    g_set_error (error, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_LIMIT,
                 _ ("a program may have at most %d lines and %d bytes"), ELECTOR_SCRIPT_LINES_MAX,
                 ELECTOR_SCRIPT_SIZE_MAX);
  else
    return TRUE;
  return FALSE;
}

ElectorScript *
elector_script_new_python (const char *file_name, const char *source, ElectorScriptProblem *problem, GError **error)
{
  g_autoptr (ElectorScript) self = script_new_python (file_name, source);
  g_autoptr (json_t) hello = NULL;
  ElectorScriptProblem found = { 0 };
  GError *local = NULL;

  if (check_source (source, &local))
    hello = elector_connection_open (self->connection, &local);
  if (describe (self, hello, &found, &local))
    {
      if (self->protocol.has_log)
        elector_script_discover_placeholder (self);
      elector_script_discover_stores (self);
      return g_steal_pointer (&self);
    }
  if (problem != NULL)
    *problem = (ElectorScriptProblem) { found.line, found.column, g_strdup (local->message) };
  if (found.line > 0)
    g_propagate_prefixed_error (error, local, "%s:%u: ", file_name, found.line);
  else
    g_propagate_prefixed_error (error, local, "%s: ", file_name);
  return NULL;
}

char *
elector_script_read_source (const char *path, GError **error)
{
  g_autoptr (GFile) file = g_file_new_for_path (path);
  g_autofree char *name = g_filename_display_name (path);
  g_autoptr (GFileInfo) info = g_file_query_info (file, "standard::type,standard::size", 0, NULL, NULL);
  g_autofree char *data = NULL;
  const char *reason = NULL;
  ElectorDecoding decoding = { .file_name = name, .is_python = TRUE };
  gsize length = 0;

  elector_platform_announce_input (path);
  if (info == NULL)
    reason = _ ("there is no such file");
  else if (g_file_info_get_file_type (info) != G_FILE_TYPE_REGULAR)
    reason = _ ("it is not a file");
  else if (g_file_info_get_size (info) > 2 * (goffset) ELECTOR_SCRIPT_SIZE_MAX)
    reason = _ ("it is too large for a program");
  else if (!g_file_load_contents (file, NULL, &data, &length, NULL, NULL))
    reason = _ ("it cannot be read");
  else
    return elector_decode_text (&decoding, data, length, error);
  g_set_error (error, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_PROGRAM, "%s: %s", name, reason);
  return NULL;
}

ElectorScript *
elector_script_new_from_file (const char *path, GError **error)
{
  g_autofree char *name = g_filename_display_name (path);
  g_autofree char *source = elector_script_read_source (path, error);

  return source != NULL ? elector_script_new_python (name, source, NULL, error) : NULL;
}

ElectorScript *
elector_script_new_described (const char *file_name, const char *source, const char *description_json, GError **error)
{
  g_autoptr (ElectorScript) self = script_new_python (file_name, source);

  self->is_shipped = TRUE;
  return describe_from_text (self, description_json, error) ? g_steal_pointer (&self) : NULL;
}

ElectorScript *
elector_script_new_failed (const char *file_name, const char *source, const char *description_json, GError *failure,
                           GError **error)
{
  g_autoptr (ElectorScript) self = script_new_python (file_name, source);

  self->failure = failure;
  return describe_from_text (self, description_json, error) ? g_steal_pointer (&self) : NULL;
}

ElectorScript *
elector_script_new_command (const char *command, const ElectorChildOptions *options, GError **error)
{
  g_autoptr (ElectorScript) self = NULL;
  g_autoptr (json_t) hello = NULL;
  ElectorScriptProblem problem = { 0 };
  g_auto (GStrv) argv = NULL;

  if (!g_utf8_validate (command, -1, NULL) || (argv = elector_platform_split_command (command)) == NULL)
    {
      g_set_error (error, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_PROGRAM,
                   _ ("“exec:” needs a command with balanced quotation marks, like “exec:java Bully”"));
      return NULL;
    }
  self = script_new (command, elector_connection_new_command ((const char *const *) argv, options));
  self->command = g_strdup (command);
  hello = elector_connection_open (self->connection, error);
  if (!describe (self, hello, &problem, error))
    {
      g_prefix_error (error, "exec:%s: ", command);
      return NULL;
    }
  if (!self->description.lists_names || self->description.is_stateful)
    elector_script_discover (self);
  elector_script_discover_commit (self);
  elector_script_discover_stores (self);
  return g_steal_pointer (&self);
}

ElectorScript *
elector_script_new_transcript (const char *command, const char *description_json, const char *transcript,
                               GError **error)
{
  g_autoptr (ElectorScript) self = script_new (command, elector_connection_new_transcript (command, transcript));

  self->command = g_strdup (command);
  self->is_transcript = TRUE;
  return describe_from_text (self, description_json, error) ? g_steal_pointer (&self) : NULL;
}

void
elector_script_free (ElectorScript *self)
{
  g_mutex_lock (&self->mutex);
  while (self->n_borrowers > 0)
    g_cond_wait (&self->returned, &self->mutex);
  elector_script_drop_stand_in (self);
  g_mutex_unlock (&self->mutex);
  elector_script_clear_process (self);
  g_free (self->steps);
  elector_text_table_free (self->texts);
  elector_description_clear (&self->description);
  g_free (self->command);
  g_free (self->source);
  g_free (self->file_name);
  g_free (self);
}

/* --- Using --- */

void
elector_script_sleep (ElectorScript *self)
{
  g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&self->mutex);

  elector_connection_close (self->connection);
  if (self->stand_in != NULL && !self->is_lent)
    {
      elector_connection_close (self->stand_in->connection);
      elector_script_clear_cache (self->stand_in);
    }

  /* The replies of a command are its transcript, and those of a failed program cannot be had again. */
  if (self->command == NULL && self->failure == NULL)
    elector_script_clear_cache (self);
}

const ElectorProtocol *
elector_script_get_protocol (ElectorScript *self)
{
  return &self->protocol;
}

ElectorProtocol *
elector_script_edit_protocol (ElectorScript *self)
{
  return &self->protocol;
}

const char *
elector_script_get_file_name (ElectorScript *self)
{
  return self->file_name;
}

const char *
elector_script_get_command (ElectorScript *self)
{
  return self->command;
}

const ElectorProtocol *
elector_script_get_base (ElectorScript *self)
{
  return self->base.protocol;
}

/* A script runs on a ring if it is based on a ring algorithm, or its code, outside comments, uses a ring neighbor. */
gboolean
elector_protocol_is_ring (const ElectorProtocol *protocol)
{
  const ElectorProtocol *base = protocol->script != NULL ? protocol->script->base.protocol : NULL;
  const char *source = protocol->source;

  if (protocol->is_ring || (base != NULL && base->is_ring))
    return TRUE;
  return source != NULL && g_regex_match_simple ("^[^#\\n]*\\bself\\.(next|previous)\\b", source, G_REGEX_MULTILINE, 0);
}

gboolean
elector_script_has_base_option (ElectorScript *self, const char *id)
{
  int rule = self->base.protocol != NULL ? elector_protocol_find_rule (self->base.protocol, id) : -1;

  return rule >= 0 && elector_config_has_rule (&self->base, (guint) rule);
}

gboolean
elector_script_has_reported_commit (ElectorScript *self)
{
  return ((guint32) g_atomic_int_get (&self->seen_fields) >> ELECTOR_FIELD_COMMIT & 1) != 0;
}

gboolean
elector_protocol_hides_log (const ElectorProtocol *protocol)
{
  return protocol->script != NULL && g_atomic_int_get (&protocol->script->has_hidden_log);
}

const char *
elector_script_describe_hidden_write (void)
{
  return _ ("Elector cannot tell whether every accepted write is kept, because it does not know the log entry of one. "
            "It knows only an entry that a leader appends when the write arrives, and that is not overwritten before "
            "the write is accepted.");
}

gboolean
elector_protocol_misreads_log (const ElectorProtocol *protocol, guint32 properties)
{
  gboolean needs_entries = (properties & (ELECTOR_LOG_PROPERTIES | ELECTOR_PROPERTY_BIT (WRITES))) != 0;
  gboolean hides_terms = protocol->script != NULL && g_atomic_int_get (&protocol->script->has_hidden_entry_terms);

  return needs_entries && (hides_terms || elector_protocol_hides_log (protocol));
}

const char *
elector_script_describe_misread_log (void)
{
  return _ ("Undecided, because a leader’s new entry does not show the leader’s term. In Python, an "
            "entry is its term, has a “term”, or is a tuple that begins with its term.");
}

gboolean
elector_script_is_shipped (ElectorScript *self)
{
  return self->is_shipped;
}

gboolean
elector_script_handles (ElectorScript *self, ElectorInputKind kind)
{
  return (self->description.events >> kind & 1) != 0;
}

gboolean
elector_protocol_takes_seed (const ElectorProtocol *protocol)
{
  return protocol->script != NULL && protocol->script->description.takes_seed;
}

gboolean
elector_protocol_reads_clock (const ElectorProtocol *protocol)
{
  return protocol->reads_clock || (protocol->script != NULL && protocol->script->description.reads_clock);
}

void
elector_script_carry_options (ElectorConfig *config, const ElectorConfig *old)
{
  if (config->protocol->script != NULL && old->protocol->script != NULL)
    config->rules = old->rules & ((1U << config->protocol->n_rules) - 1);
}

GError *
elector_script_dup_failure (ElectorScript *self)
{
  g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&self->mutex);

  return self->failure != NULL ? g_error_copy (self->failure) : NULL;
}

void
elector_script_clear_failure (ElectorScript *self)
{
  g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&self->mutex);

  g_clear_error (&self->failure);
}

gint64
elector_script_get_cpu_time (ElectorScript *self)
{
  g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&self->mutex);

  return elector_connection_get_cpu_time (self->connection);
}

/* --- What files store --- */

char *
elector_script_format_description (ElectorScript *self)
{
  g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&self->mutex);

  return elector_description_format (&self->description, &self->protocol, self->n_named_timers);
}

void
elector_script_begin_transcript (ElectorScript *self)
{
  g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&self->mutex);
  GHashTableIter iter;
  gpointer transition = NULL;

  /* A cache that fills up during the run would lose the beginning of the transcript. */
  elector_script_make_room_in_cache (self);
  g_hash_table_iter_init (&iter, self->transitions);
  while (g_hash_table_iter_next (&iter, &transition, NULL))
    ((ElectorTransition *) transition)->is_used = FALSE;
}

static int
compare_exchanges (gconstpointer a, gconstpointer b)
{
  return strcmp (*(char *const *) a, *(char *const *) b);
}

char *
elector_script_format_transcript (ElectorScript *self)
{
  g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&self->mutex);
  g_autoptr (GPtrArray) exchanges = g_ptr_array_new ();
  GHashTableIter iter;
  gpointer key = NULL;

  /* A restored transcript is saved whole, also where no branch has been played yet. */
  if (self->is_transcript)
    return g_strdup (elector_connection_get_transcript (self->connection));
  g_hash_table_iter_init (&iter, self->transitions);
  while (g_hash_table_iter_next (&iter, &key, NULL))
    {
      const ElectorTransition *transition = key;

      if (transition->is_used && transition->exchange != NULL)
        g_ptr_array_add (exchanges, transition->exchange);
    }
  g_ptr_array_sort (exchanges, compare_exchanges);
  g_ptr_array_add (exchanges, NULL);
  return g_strjoinv ("", (GStrv) exchanges->pdata);
}
