/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "core/protocol-validate.h"

#include <glib/gi18n-lib.h>
#include <string.h>

/* A scenario file has a group named after its algorithm, and "--set" takes the parameters of the network too. */
static const char *const reserved_ids[] = { "elector", "run", "network", "rules", "faults", "program", NULL };
static const char *const reserved_parameters[] = { "delay", "loss", "duplicate", NULL };

static gboolean reject (GError **error, ElectorProtocolError code, const char *format, ...) G_GNUC_PRINTF (3, 4);

/* Sets error, and returns FALSE. */
static gboolean
reject (GError **error, ElectorProtocolError code, const char *format, ...)
{
  va_list arguments;

  va_start (arguments, format);
  g_propagate_error (error, g_error_new_valist (ELECTOR_PROTOCOL_ERROR, (int) code, format, arguments));
  va_end (arguments);
  return FALSE;
}

/* In the checks below, member is the name in ElectorProtocol by which the author finds the fault. */

static gboolean
check_present (const char *member, gboolean is_present, GError **error)
{
  if (is_present)
    return TRUE;
  reject (error, ELECTOR_PROTOCOL_ERROR_MISSING, _ ("“%s” is missing"), member);
  return FALSE;
}

static gboolean
check_text (const char *member, const char *text, GError **error)
{
  if (!check_present (member, text != NULL, error))
    return FALSE;
  if (*text == '\0')
    return reject (error, ELECTOR_PROTOCOL_ERROR_MISSING, _ ("“%s” is empty"), member);
  if (!g_utf8_validate (text, -1, NULL))
    return reject (error, ELECTOR_PROTOCOL_ERROR_VALUE, _ ("“%s” is not valid UTF-8"), member);
  return TRUE;
}

static gboolean
check_optional_text (const char *member, const char *text, GError **error)
{
  return text == NULL || *text == '\0' || check_text (member, text, error);
}

static gboolean
check_limits (const char *member, gsize value, gsize minimum, gsize maximum, GError **error)
{
  if (value >= minimum && value <= maximum)
    return TRUE;
  return reject (error, ELECTOR_PROTOCOL_ERROR_LIMIT, _ ("“%s” is %zu, but must be between %zu and %zu"), member, value,
                 minimum, maximum);
}

static gboolean
check_value (const char *member, gboolean is_valid, GError **error)
{
  return is_valid || reject (error, ELECTOR_PROTOCOL_ERROR_VALUE, _ ("“%s” is out of range"), member);
}

/* Checks that mask has no bits but the lowest n_bits. */
static gboolean
check_mask (const char *member, guint64 mask, guint n_bits, GError **error)
{
  return check_value (member, n_bits >= 64 || mask >> n_bits == 0, error);
}

/* Ids appear as single words in faults, files and options. reserved may be NULL. */
static gboolean
check_id (const char *member, const char *id, const char *const *reserved, GError **error)
{
  if (!check_text (member, id, error))
    return FALSE;
  for (const char *at = id; *at != '\0'; at = g_utf8_next_char (at))
    if (!g_unichar_isalnum (g_utf8_get_char (at)) && strchr ("-_.", *at) == NULL)
      return reject (error, ELECTOR_PROTOCOL_ERROR_NAME,
                     _ ("“%s” in “%s” may contain only letters, digits, “-”, “_” and “.”"), id, member);
  if (reserved != NULL && g_strv_contains (reserved, id))
    return reject (error, ELECTOR_PROTOCOL_ERROR_NAME, _ ("“%s” in “%s” is a reserved name"), id, member);
  return TRUE;
}

/* Checks that a look-up of the id at index finds that index, and not an earlier one. */
static gboolean
check_unique (const char *member, const char *id, int found, guint index, GError **error)
{
  return found == (int) index
         || reject (error, ELECTOR_PROTOCOL_ERROR_DUPLICATE, _ ("“%s” appears twice in “%s”"), id, member);
}

static gboolean
check_vocabulary (const char *id, GError **error)
{
  return id == NULL || elector_vocabulary_find (id) != NULL
         || reject (error, ELECTOR_PROTOCOL_ERROR_VALUE, _ ("there is no vocabulary “%s”"), id);
}

static gboolean
check_sizes (const ElectorProtocol *self, GError **error)
{
  return check_limits ("state_size", self->state_size, sizeof (ElectorRng), ELECTOR_MAX_STATE_SIZE, error)
         && check_limits ("persistent_size", self->persistent_size, sizeof (ElectorRng), self->state_size, error)
         && check_limits ("peer_size", self->peer_size, 0, ELECTOR_MAX_PEER_SIZE, error)
         && check_limits ("messages.length", self->messages.length, 1, ELECTOR_MAX_MESSAGE_TYPES, error)
         && check_limits ("timers.length", self->timers.length, 1, ELECTOR_MAX_TIMERS, error)
         && check_limits ("n_steps", self->n_steps, 1, ELECTOR_MAX_STEPS, error)
         && check_limits ("n_parameters", self->n_parameters, 0, ELECTOR_MAX_PARAMETERS, error)
         && check_limits ("n_rules", self->n_rules, 0, ELECTOR_MAX_RULES, error);
}

static gboolean
check_words (const char *member, const ElectorWords *words, GError **error)
{
  if (!check_present (member, words->ids != NULL, error))
    return FALSE;
  for (guint i = 0; i < words->length; i++)
    if (!check_id (member, words->ids[i], NULL, error)
        || !check_unique (member, words->ids[i], elector_words_find (words, words->ids[i]), i, error))
      return FALSE;
  return TRUE;
}

G_STATIC_ASSERT (ELECTOR_MAX_EXTRA_VALUES == ELECTOR_MAX_VALUES);

static gboolean
check_values (const char *member, const ElectorValue *values, GError **error)
{
  g_autofree char *name = g_strconcat (member, ".name", NULL);
  g_autofree char *kind = g_strconcat (member, ".kind", NULL);

  for (guint i = 0; i < ELECTOR_MAX_VALUES; i++)
    if (values[i].id != NULL
        && (!check_id (member, values[i].id, NULL, error) || !check_text (name, values[i].name, error)
            || !check_value (kind, (guint) values[i].kind <= ELECTOR_VALUE_NODES, error)))
      return FALSE;
  return TRUE;
}

static gboolean
check_messages (const ElectorProtocol *self, GError **error)
{
  if (!check_words ("messages", &self->messages, error))
    return FALSE;
  for (guint i = 0; i < self->messages.length; i++)
    {
      if (self->contents != NULL && !check_values ("contents", self->contents[i], error))
        return FALSE;
      if (self->extra_contents != NULL && !check_values ("extra_contents", self->extra_contents[i], error))
        return FALSE;
      if (self->meanings != NULL && !check_value ("meanings", self->meanings[i] < ELECTOR_N_MEANINGS, error))
        return FALSE;
    }
  return check_mask ("quiet_messages", self->quiet_messages, self->messages.length, error)
         && check_value ("write_message", self->write_message < self->messages.length, error)
         && check_value ("read_message", self->read_message < self->messages.length, error);
}

static gboolean
check_timers (const ElectorProtocol *self, GError **error)
{
  if (!check_words ("timers", &self->timers, error))
    return FALSE;
  for (guint i = 0; self->timer_texts != NULL && i < self->timers.length; i++)
    if (!check_text ("timer_texts", self->timer_texts[i], error))
      return FALSE;
  return check_mask ("quiet_timers", self->quiet_timers, self->timers.length, error);
}

static gboolean
check_steps (const ElectorProtocol *self, GError **error)
{
  if (!check_present ("steps", self->steps != NULL, error))
    return FALSE;
  for (guint i = 0; i < self->n_steps; i++)
    {
      const ElectorStep *step = &self->steps[i];

      if (!check_id ("steps.label", step->label, NULL, error)
          || !check_unique ("steps", step->label, elector_protocol_find_step (self, step->label), i, error)
          || !check_text ("steps.reason", step->reason, error)
          || !check_optional_text ("steps.explanation", step->explanation, error))
        return FALSE;
    }
  return TRUE;
}

static gboolean
has_valid_default (const ElectorParameter *parameter)
{
  const ElectorRange *range = &parameter->standard;

  if (!parameter->is_range && range->low != range->high)
    return FALSE;
  return parameter->minimum >= 0 && range->low >= parameter->minimum && range->high >= range->low
         && range->high <= ELECTOR_MAX_DURATION;
}

static gboolean
check_parameters (const ElectorProtocol *self, GError **error)
{
  if (self->n_parameters > 0 && !check_present ("parameters", self->parameters != NULL, error))
    return FALSE;
  for (guint i = 0; i < self->n_parameters; i++)
    {
      const ElectorParameter *parameter = &self->parameters[i];
      const char *id = parameter->id;

      if (!check_id ("parameters.id", id, reserved_parameters, error)
          || !check_unique ("parameters", id, elector_protocol_find_parameter (self, id), i, error)
          || !check_text ("parameters.summary", parameter->summary, error))
        return FALSE;
      if (!has_valid_default (parameter))
        return reject (error, ELECTOR_PROTOCOL_ERROR_VALUE, _ ("the default of parameter “%s” is out of range"), id);
    }
  return TRUE;
}

static gboolean
check_rules (const ElectorProtocol *self, GError **error)
{
  if (self->n_rules > 0 && !check_present ("rules", self->rules != NULL, error))
    return FALSE;
  for (guint i = 0; i < self->n_rules; i++)
    {
      const ElectorRule *rule = &self->rules[i];

      if (!check_id ("rules.id", rule->id, NULL, error)
          || !check_unique ("rules", rule->id, elector_protocol_find_rule (self, rule->id), i, error)
          || !check_text ("rules.summary", rule->summary, error)
          || !check_text ("rules.standard", rule->standard, error) || !check_text ("rules.effect", rule->effect, error)
          || (rule->title != NULL && !check_text ("rules.title", rule->title, error))
          || !check_vocabulary (rule->vocabulary, error))
        return FALSE;
    }
  return TRUE;
}

static gboolean
check_promises (const ElectorProtocol *self, GError **error)
{
  for (guint i = 0; i < ELECTOR_N_PROPERTIES; i++)
    {
      const ElectorPromise *promise = &self->promises[i];

      if (!check_value ("promises.kind", (guint) promise->kind <= ELECTOR_PROMISE_SERVER, error)
          || !check_mask ("promises.given_up", promise->given_up, self->n_rules, error))
        return FALSE;
      if (promise->kind != ELECTOR_PROMISE_NONE && !check_text ("promises.text", promise->text, error))
        return FALSE;
    }
  return TRUE;
}

static gboolean
check_beats (const ElectorProtocol *self, GError **error)
{
  for (const ElectorBeatText *beat = self->beats; beat != NULL && beat->one != NULL; beat++)
    {
      gboolean is_about_message = beat->condition == ELECTOR_BEAT_IF_LOST;

      if (!check_value ("beats.condition", beat->condition < ELECTOR_N_BEAT_CONDITIONS, error)
          || !check_value ("beats.step", beat->step < (is_about_message ? self->messages.length : self->n_steps), error)
          || !check_value ("beats.with", is_about_message || beat->with < self->n_steps, error)
          || !check_optional_text ("beats.one", beat->one, error)
          || !check_optional_text ("beats.many", beat->many, error)
          || !check_optional_text ("beats.all", beat->all, error))
        return FALSE;
    }
  return TRUE;
}

static gboolean
check_structure (const ElectorProtocol *self, GError **error)
{
  gboolean is_appointed = self->selection == ELECTOR_SELECTION_APPOINTMENT;
  gboolean has_replicas = is_appointed || self->commit_rule == ELECTOR_COMMIT_IN_SYNC;

  return check_value ("selection", (guint) self->selection <= ELECTOR_SELECTION_APPOINTMENT, error)
         && check_value ("commit_rule", (guint) self->commit_rule <= ELECTOR_COMMIT_IN_SYNC, error)
         && check_value ("n_servers", !is_appointed || self->n_servers == 1, error)
         && check_present ("server", self->n_servers == 0 || self->server != NULL, error)
         && check_present ("read_replicas", !has_replicas || self->read_replicas != NULL, error)
         && (!has_replicas || check_limits ("sizes.maximum", self->sizes.maximum, 1, 32, error))
         && (self->sizes.maximum == 0
             || (check_limits ("sizes.standard", self->sizes.standard, self->sizes.minimum, self->sizes.maximum, error)
                 && check_text ("sizes.error", self->sizes.error, error)));
}

/* Returns whether the simulator, the model checker and the views can use the protocol safely. It calls none of the
 * protocol's functions. Errors: ELECTOR_PROTOCOL_ERROR, for the first fault. */
gboolean
elector_protocol_validate (const ElectorProtocol *self, GError **error)
{
  g_return_val_if_fail (self != NULL, FALSE);

  if (!check_id ("id", self->id, reserved_ids, error))
    {
      g_prefix_error (error, _ ("invalid algorithm: "));
      return FALSE;
    }
  if (check_text ("name", self->name, error) && check_text ("summary", self->summary, error)
      && check_present ("step", self->step != NULL, error) && check_sizes (self, error) && check_messages (self, error)
      && check_timers (self, error) && check_steps (self, error) && check_values ("values", self->values, error)
      && check_mask ("fields", self->fields, ELECTOR_N_FIELDS, error) && check_parameters (self, error)
      && check_rules (self, error) && check_promises (self, error) && check_beats (self, error)
      && check_vocabulary (self->vocabulary, error) && check_optional_text ("server", self->server, error)
      && check_structure (self, error))
    return TRUE;
  g_prefix_error (error, _ ("invalid algorithm “%s”: "), self->id);
  return FALSE;
}
