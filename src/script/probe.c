/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The step runs once more on a copy of the state, and its effects become what the probed step is expected to do. */

#include "script/probe.h"

#include "core/listing-converter.h"
#include "script/script-private.h"

/* ELECTOR_CONVERTERS (X) is X (bully) X (raft) …, from src/script/meson.build. */
#define DECLARE(id) \
  extern const ElectorProtocol elector_##id; \
  extern const ElectorListingConverter elector_##id##_converter;
#define PAIR(id) { &elector_##id, &elector_##id##_converter },

ELECTOR_CONVERTERS (DECLARE)

/* A converter belongs to a listing, so a modified copy of an algorithm has the converter of its original. */
static const ElectorListingConverter *
find_converter (const ElectorProtocol *protocol)
{
  static const struct
  {
    const ElectorProtocol *protocol;
    const ElectorListingConverter *converter;
  } pairs[] = { ELECTOR_CONVERTERS (PAIR) };

  for (guint i = 0; protocol->converter == NULL && i < G_N_ELEMENTS (pairs); i++)
    if (g_strcmp0 (pairs[i].protocol->listing, protocol->listing) == 0)
      return pairs[i].converter;
  return protocol->converter;
}

gboolean
elector_protocol_can_probe (const ElectorProtocol *protocol)
{
  if (protocol->script != NULL)
    return protocol->source != NULL;
  return protocol->listing != NULL && find_converter (protocol) != NULL;
}

/* A node before or after the step. */
typedef struct
{
  ElectorConversion conversion;
  gconstpointer state;
  guint64 timers;
} Moment;

static const char *
name_timer (const Moment *moment, guint timer)
{
  const ElectorProtocol *protocol = moment->conversion.config->protocol;

  return protocol->script != NULL ? protocol->timers.ids[timer]
                                  : find_converter (protocol)->name_timer (&moment->conversion, moment->state, timer);
}

static json_t *
list_running (const Moment *moment)
{
  json_t *names = json_array ();

  for (guint timer = 0; timer < moment->conversion.config->protocol->timers.length; timer++)
    if ((moment->timers >> timer & 1) != 0)
      json_array_append_new (names, json_string (name_timer (moment, timer)));
  return names;
}

static json_t *
convert_message (const ElectorConversion *sender, const ElectorMessage *message)
{
  json_t *fields = json_object ();

  find_converter (sender->config->protocol)->convert_message (sender, message, fields);
  return fields;
}

/* Sets the members "state" and "disk" of an object. */
static void
convert_state (const Moment *moment, json_t *object)
{
  const ElectorListingConverter *converter = find_converter (moment->conversion.config->protocol);
  json_t *attributes = json_object ();
  json_t *disk = json_object ();

  converter->convert_state (&moment->conversion, moment->state, attributes, disk);
  json_object_set_new (object, "state", attributes);
  json_object_set_new (object, "disk", disk);
}

static json_t *
describe_send (const Moment *after, const ElectorRecord *effect)
{
  const ElectorProtocol *protocol = after->conversion.config->protocol;
  ElectorMessage message = elector_effect_get_message (effect);
  json_t *send = json_pack ("{s:s, s:o}", "name", protocol->messages.ids[message.type], "to",
                            elector_conversion_node (&after->conversion, message.to));

  if (protocol->script == NULL)
    json_object_set_new (send, "fields", convert_message (&after->conversion, &message));
  return send;
}

/* Returns the member "expected", and updates the timers of after. */
static json_t *
describe_effects (Moment *after, const ElectorEffects *effects)
{
  json_t *sends = json_array ();
  json_t *timers = json_array ();
  json_t *lines = json_array ();
  json_t *expected = json_pack ("{s:o, s:o, s:o}", "sends", sends, "timers", timers, "lines", lines);

  for (const ElectorRecord *effect = effects->items; effect < effects->items + effects->length; effect++)
    if (effect->kind == ELECTOR_RECORD_SEND)
      json_array_append_new (sends, describe_send (after, effect));
    else if (effect->kind == ELECTOR_RECORD_STEP && effect->code != ELECTOR_SCRIPT_STEP_CANDIDATE)
      json_array_append_new (lines, json_integer (effect->code));
    else if (effect->kind == ELECTOR_RECORD_SET_TIMER || effect->kind == ELECTOR_RECORD_STOP_TIMER)
      {
        gboolean starts = effect->kind == ELECTOR_RECORD_SET_TIMER;
        guint64 bit = G_GUINT64_CONSTANT (1) << effect->detail;

        after->timers = starts ? after->timers | bit : after->timers & ~bit;
        json_array_append_new (timers, json_pack ("[s,o]", name_timer (after, effect->detail),
                                                  starts ? json_integer (effect->a) : json_null ()));
      }
  json_object_set_new (expected, "fails", json_boolean (effects->failure != NULL));
  if (after->conversion.config->protocol->script != NULL)
    return expected;
  json_object_del (expected, "lines");
  json_object_set_new (expected, "running", list_running (after));
  convert_state (after, expected);
  return expected;
}

static json_t *
convert_event (const ElectorProbedStep *step, const Moment *before)
{
  const ElectorInput *input = &step->input;
  const ElectorConversion sender = { input->config, input->message.from, step->log_of_sender, input };
  json_t *event = json_pack ("{s:s}", "kind", elector_script_name_event (input->kind));

  if (input->kind == ELECTOR_INPUT_MESSAGE)
    json_object_update_new (event, json_pack ("{s:o, s:s, s:o}", "from", elector_conversion_node (&sender, sender.node),
                                              "name", input->config->protocol->messages.ids[input->message.type],
                                              "fields", convert_message (&sender, &input->message)));
  else if (input->kind == ELECTOR_INPUT_TIMER)
    json_object_set_new (event, "name", json_string (name_timer (before, input->timer)));
  else if (input->kind == ELECTOR_INPUT_READ)
    json_object_set_new (event, "read", json_integer (input->operation));
  else if (input->kind == ELECTOR_INPUT_TRANSFER)
    json_object_set_new (event, "to", elector_conversion_node (&sender, input->target));
  return event;
}

/* Returns the step request for a listing. A node that starts has no attributes yet, and at first no disk. */
static char *
format_converted_step (const ElectorProbedStep *step, const Moment *before)
{
  const ElectorInput *input = &step->input;
  g_autoptr (json_t) members = json_pack ("{s:o}", "event", convert_event (step, before));
  GString *request = g_string_new (NULL);

  convert_state (before, members);
  if (input->kind == ELECTOR_INPUT_BOOT || input->kind == ELECTOR_INPUT_RECOVER)
    json_object_del (members, "state");
  if (step->is_first)
    json_object_del (members, "disk");
  if (input->config->protocol->reads_clock)
    json_object_set_new (members, "clock_us", json_integer (input->clock));
  elector_json_dump (request, members, JSON_COMPACT);
  elector_script_append_setup (g_string_truncate (request, request->len - 1), input->config, input->node);
  return g_string_free (g_string_append_c (request, '}'), FALSE);
}

/* Returns the reads that waited before the step, with the ticket that the step has given to its read. */
static GArray *
list_later_reads (const ElectorProbedStep *step, const ElectorEffects *effects)
{
  GArray *reads = g_array_new (FALSE, FALSE, sizeof (ElectorWaitingRead));

  if (step->reads != NULL)
    g_array_append_vals (reads, step->reads->data, step->reads->len);
  for (const ElectorRecord *effect = effects->items; effect < effects->items + effects->length; effect++)
    if (effect->kind == ELECTOR_RECORD_ANSWER && effect->detail == ELECTOR_READ_DEFER)
      g_array_append_val (
          reads, ((ElectorWaitingRead) { .number = effect->a, .ticket = effect->b, .node = step->input.node }));
  return reads;
}

char *
elector_probe_format_request (const ElectorProbedStep *step)
{
  const ElectorConfig *config = step->input.config;
  const ElectorProtocol *protocol = config->protocol;
  g_autofree void *state = g_memdup2 (step->state, elector_protocol_get_state_size (protocol, config->n_nodes));
  const ElectorConversion earlier = { config, step->input.node, step->log_before, &step->input, step->reads };
  const Moment before = { earlier, step->state, step->timers };
  Moment after = { { config, step->input.node, step->log_after, &step->input }, state, step->timers };
  g_autoptr (json_t) members = NULL;
  g_autoptr (GArray) later_reads = NULL;
  g_autofree char *inner = NULL;
  GString *request = NULL;
  ElectorEffects effects;

  elector_effects_init_for (&effects, config);
  protocol->step (state, &step->input, &effects);
  after.conversion.reads = later_reads = list_later_reads (step, &effects);
  if (effects.failure == NULL || effects.node_error.kind == ELECTOR_RECORD_ERROR)
    members = json_pack ("{s:s, s:o, s:O*, s:o}", "type", "probe", "running", list_running (&before), "watched",
                         step->watched, "expected", describe_effects (&after, &effects));
  elector_effects_clear (&effects);
  if (members == NULL)
    return NULL;
  inner = protocol->script != NULL ? elector_script_format_step (step->state, &step->input)
                                   : format_converted_step (step, &before);
  request = g_string_new (NULL);
  elector_json_dump (request, members, JSON_COMPACT);
  g_string_append_printf (g_string_truncate (request, request->len - 1), ",\"step\":%s}", inner);
  return g_string_free (request, FALSE);
}
