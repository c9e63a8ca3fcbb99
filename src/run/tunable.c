/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "run/tunable.h"

#include "base/error.h"
#include "base/text-template.h"
#include "base/units.h"
#include "core/parameter.h"
#include "run/scenario-preset.h"
#include "script/script.h"

#include <glib/gi18n-lib.h>
#include <math.h>

/* A slider reaches from the default divided by this to the default multiplied by it. */
#define SPAN 10

/* Stalls come this often, or seldom enough that a node works for most of the time. */
#define STALL_INTERVAL (30 * ELECTOR_SEC)
#define DURATIONS_PER_INTERVAL 5

/* --- Listing --- */

/* A copy of a built-in algorithm inherits what that declares about a parameter of the same name. */
static ElectorParameter
declare_parameter (const ElectorProtocol *protocol, guint i)
{
  const ElectorProtocol *base = protocol->script != NULL ? elector_script_get_base (protocol->script) : NULL;
  ElectorParameter parameter = protocol->parameters[i];
  int inherited = base != NULL ? elector_protocol_find_parameter (base, parameter.id) : -1;
  const ElectorParameter *source = inherited >= 0 ? &base->parameters[inherited] : &protocol->parameters[i];

  parameter.title = source->title;
  parameter.timeout = elector_parameter_get_timeout (source);
  parameter.is_heartbeat = source->is_heartbeat || g_str_equal (parameter.id, "heartbeat");
  return parameter;
}

static double
get_setting_scale (const ElectorPresetSetting *setting)
{
  return setting->unit != NULL ? ELECTOR_MSEC : ELECTOR_PER_MILLION;
}

/* A setting has the role of the parameter that it stands for. If it names none, it is a timeout if one depends on it.
 */
static ElectorParameter
declare_setting (const ElectorPresetUse *use, const ElectorProtocol *protocol, guint i)
{
  const ElectorPresetSetting *setting = &use->preset->settings[i];
  ElectorParameter declared = { setting->name, setting->summary, .timeout = ELECTOR_TIMEOUT_NONE };
  double value = 0;

  elector_preset_setting_parse (setting, setting->default_value, &value, NULL);
  declared.standard.low = declared.standard.high = llround (value * get_setting_scale (setting));
  declared.is_number = declared.is_count = setting->unit == NULL;
  for (guint k = 0; k < protocol->n_parameters; k++)
    {
      ElectorParameter parameter = declare_parameter (protocol, k);
      guint32 used = elector_preset_compute (use->preset, use->values, &parameter, &(ElectorRange) { 0 });

      if (setting->parameter != NULL ? g_str_equal (setting->parameter, parameter.id)
                                     : (used >> i & 1) != 0 && parameter.timeout == ELECTOR_TIMEOUT_LEADER)
        {
          declared.timeout = parameter.timeout;
          declared.is_heartbeat = parameter.is_heartbeat;
        }
    }
  return declared;
}

static int
get_rank (const ElectorTunable *self)
{
  int role = self->declared.is_heartbeat ? 0 : self->declared.timeout == ELECTOR_TIMEOUT_LEADER ? 1 : 2;

  return self->setting != NULL ? role : 3 + role;
}

static int
compare_ranks (gconstpointer a, gconstpointer b)
{
  return get_rank (a) - get_rank (b);
}

GArray *
elector_tunables_list (ElectorScenario *scenario)
{
  const ElectorPresetUse *use = elector_scenario_get_preset (scenario);
  const ElectorProtocol *protocol = elector_scenario_get_config (scenario)->protocol;
  GArray *list = g_array_new (FALSE, FALSE, sizeof (ElectorTunable));

  for (guint i = 0; use->preset != NULL && i < use->preset->n_settings; i++)
    if (use->preset->settings[i].rule == NULL)
      {
        ElectorTunable tunable = { declare_setting (use, protocol, i), &use->preset->settings[i], i, TRUE };

        g_array_append_val (list, tunable);
      }
  for (guint i = 0; i < protocol->n_parameters; i++)
    {
      ElectorTunable tunable = { declare_parameter (protocol, i), .index = i };
      gboolean has_role = tunable.declared.is_heartbeat || tunable.declared.timeout == ELECTOR_TIMEOUT_LEADER;

      tunable.is_main = use->preset == NULL && (has_role || protocol->script != NULL);
      g_array_append_val (list, tunable);
    }
  g_array_sort (list, compare_ranks);
  return list;
}

gboolean
elector_tunables_find_timeout (ElectorScenario *scenario, ElectorTunable *timeout)
{
  g_autoptr (GArray) list = elector_tunables_list (scenario);

  for (guint i = 0; i < list->len; i++)
    {
      *timeout = g_array_index (list, ElectorTunable, i);
      if (timeout->declared.timeout == ELECTOR_TIMEOUT_LEADER && !timeout->declared.is_number)
        return TRUE;
    }
  return FALSE;
}

char *
elector_tunable_format_title (const ElectorTunable *self)
{
  if (self->setting != NULL)
    return elector_preset_setting_format_title (self->setting);
  if (self->declared.title != NULL)
    return g_strdup (_ (self->declared.title));
  return g_strdelimit (elector_text_capitalize (self->declared.id), "-_", ' ');
}

/* --- The network --- */

ElectorTunable
elector_tunable_for_network (ElectorTunableKind kind, ElectorScenario *scenario)
{
  static const char *const titles[ELECTOR_N_TUNABLE_KINDS] = { NULL, N_ ("Message delay"), N_ ("Message loss"),
                                                               N_ ("Packet loss"), N_ ("Node stalls") };
  ElectorTunable self = { .declared.title = titles[kind], .kind = kind };
  ElectorTime own = scenario != NULL ? MAX (elector_scenario_get_network (scenario)->delay.low, ELECTOR_MSEC) : 0;
  ElectorNetworkConfig standard;

  elector_network_config_init (&standard);
  if (kind == ELECTOR_TUNABLE_DELAY)
    self.declared.standard = (ElectorRange) { MIN (own, standard.delay.low), MAX (own, standard.delay.low) };
  return self;
}

gboolean
elector_tunable_is_share (const ElectorTunable *self)
{
  return self->kind == ELECTOR_TUNABLE_LOSS || self->kind == ELECTOR_TUNABLE_PACKET_LOSS;
}

ElectorStalls
elector_tunable_make_stalls (ElectorTime duration)
{
  ElectorTime interval = CLAMP (DURATIONS_PER_INTERVAL * duration, STALL_INTERVAL, ELECTOR_MAX_DURATION);

  return (ElectorStalls) { duration, duration > 0 ? interval : 0 };
}

ElectorFault
elector_tunable_make_fault (const ElectorTunable *self, ElectorTime value, ElectorRange delay)
{
  if (self->kind == ELECTOR_TUNABLE_DELAY)
    return (ElectorFault) { .kind = ELECTOR_FAULT_DELAY, .delay = elector_range_scale_to (delay, value) };
  if (self->kind == ELECTOR_TUNABLE_STALLS)
    return (ElectorFault) { .kind = ELECTOR_FAULT_STALL, .stalls = elector_tunable_make_stalls (value) };
  return (ElectorFault) { .kind = self->kind == ELECTOR_TUNABLE_LOSS ? ELECTOR_FAULT_LOSS : ELECTOR_FAULT_PACKET_LOSS,
                          .per_million = (guint) value };
}

void
elector_scenario_parts_set_condition (ElectorScenarioParts *self, const ElectorFault *fault)
{
  for (guint i = self->faults->len; i > 0; i--)
    if (g_array_index (self->faults, ElectorFault, i - 1).kind == fault->kind)
      g_array_remove_index (self->faults, i - 1);
  if (fault->kind == ELECTOR_FAULT_DELAY)
    self->network.delay = fault->delay;
  else if (fault->kind == ELECTOR_FAULT_LOSS)
    self->network.loss = fault->per_million;
  else if (fault->kind == ELECTOR_FAULT_PACKET_LOSS)
    self->network.packet_loss = fault->per_million;
  else if (fault->kind == ELECTOR_FAULT_STALL && fault->stalls.duration > 0)
    g_array_append_val (self->faults, *fault);
}

/* If the stalls differ by node, the longest counts. */
static ElectorRange
get_condition (const ElectorTunable *self, ElectorScenario *scenario)
{
  const ElectorNetworkConfig *network = elector_scenario_get_network (scenario);
  guint n_faults = 0;
  const ElectorFault *faults = elector_scenario_get_faults (scenario, &n_faults);
  ElectorTime value = 0;

  if (self->kind == ELECTOR_TUNABLE_DELAY)
    return network->delay;
  if (elector_tunable_is_share (self))
    value = self->kind == ELECTOR_TUNABLE_LOSS ? network->loss : network->packet_loss;
  for (guint i = 0; self->kind == ELECTOR_TUNABLE_STALLS && i < n_faults; i++)
    if (faults[i].kind == ELECTOR_FAULT_STALL)
      value = MAX (value, faults[i].stalls.duration);
  return (ElectorRange) { value, value };
}

static GArray *
list_fixed_steps (const ElectorTunable *self)
{
  static const int percents[] = { 0, 1, 2, 5, 10, 15, 20, 25, 30, 40, 50, -1 };
  static const int tenths_of_seconds[] = { 0, 1, 2, 3, 5, 10, 15, 20, 30, 40, 50, 80, 100, 150, 200, 300, 600, -1 };
  gboolean is_share = elector_tunable_is_share (self);
  GArray *steps = g_array_new (FALSE, FALSE, sizeof (ElectorTime));

  for (const int *step = is_share ? percents : tenths_of_seconds; *step >= 0; step++)
    g_array_append_vals (steps, &(ElectorTime) { *step * (is_share ? ELECTOR_PER_MILLION / 100 : ELECTOR_SEC / 10) },
                         1);
  return steps;
}

/* --- Values --- */

ElectorRange
elector_tunable_get (const ElectorTunable *self, ElectorScenario *scenario)
{
  const ElectorConfig *config = elector_scenario_get_config (scenario);
  ElectorTime value = 0;

  if (self->kind != ELECTOR_TUNABLE_ALGORITHM)
    return get_condition (self, scenario);
  if (self->setting == NULL)
    return config->parameters[self->index];
  if (elector_preset_is_overridden (elector_scenario_get_preset (scenario), config, self->index))
    {
      int parameter = elector_protocol_find_parameter (config->protocol, self->setting->parameter);

      return (ElectorRange) { config->parameters[parameter].low, config->parameters[parameter].low };
    }
  value = llround (elector_scenario_get_preset (scenario)->values[self->index] * get_setting_scale (self->setting));
  return (ElectorRange) { value, value };
}

/* A whole number stays whole, because a program may count with it. */
static GArray *
list_steps_around_default (const ElectorTunable *self, gboolean is_upper)
{
  static const ElectorTime mantissas[] = { 10, 12, 15, 20, 25, 30, 35, 40, 50, 60, 70, 80 };
  const ElectorParameter *declared = &self->declared;
  ElectorTime standard = is_upper ? declared->standard.high : declared->standard.low;
  ElectorTime grain = declared->is_number && standard % ELECTOR_PER_MILLION == 0 ? ELECTOR_PER_MILLION : 1;
  ElectorTime high = MIN (SPAN * (standard > 0 ? standard : ELECTOR_SEC), ELECTOR_MAX_DURATION);
  ElectorTime low = declared->standard.low > 0 ? declared->standard.low / SPAN : high / SPAN / SPAN;
  GArray *steps = g_array_new (FALSE, FALSE, sizeof (ElectorTime));
  guint n_below = 0;

  low = MAX (MAX (low / grain, 1) * grain, declared->minimum);
  for (ElectorTime power = 1, last = 0; last < high; power *= 10)
    for (gsize i = 0; i < G_N_ELEMENTS (mantissas); i++)
      {
        ElectorTime value = CLAMP (mantissas[i] * power / grain * grain, low, high);

        if (value > last && value != standard)
          {
            g_array_append_val (steps, value);
            n_below += value < standard;
          }
        last = value;
      }
  return g_array_insert_val (steps, n_below, standard);
}

GArray *
elector_tunable_list_steps (const ElectorTunable *self, gboolean is_upper)
{
  if (self->kind == ELECTOR_TUNABLE_ALGORITHM || self->kind == ELECTOR_TUNABLE_DELAY)
    return list_steps_around_default (self, is_upper || self->kind == ELECTOR_TUNABLE_DELAY);
  return list_fixed_steps (self);
}

char *
elector_tunable_format (const ElectorTunable *self, ElectorTime value)
{
  gboolean is_short = value < ELECTOR_SEC;
  char number[G_ASCII_DTOSTR_BUF_SIZE];

  if (elector_tunable_is_share (self))
    return elector_format_share ((guint) value);
  if (self->setting != NULL)
    return elector_preset_setting_format (self->setting, (double) value / get_setting_scale (self->setting));
  if (self->declared.is_number)
    return elector_parameter_format (&self->declared, &(ElectorRange) { value, value });
  g_ascii_formatd (number, sizeof number, "%.10g", (double) value / (double) (is_short ? ELECTOR_MSEC : ELECTOR_SEC));
  return g_strconcat (number, is_short ? " ms" : " s", NULL);
}

ElectorRange
elector_range_scale_to (ElectorRange range, ElectorTime low)
{
  double high =
      range.low > 0 && low > 0 ? (double) low * (double) range.high / (double) range.low : (double) range.high;
  double grain = high >= 1000 ? pow (10, floor (log10 (high)) - 3) : 1;

  if (range.low == range.high || range.low == low)
    return (ElectorRange) { low, low + range.high - range.low };
  return (ElectorRange) { low, llround (CLAMP (round (high / grain) * grain, low, ELECTOR_MAX_DURATION)) };
}

gboolean
elector_tunable_set (const ElectorTunable *self, ElectorScenarioParts *parts, gboolean is_upper, const char *text,
                     GError **error)
{
  ElectorRange *range = &parts->config.parameters[self->index];
  ElectorRange value = { 0 };

  if (self->setting != NULL)
    {
      g_autofree char *spelled = elector_preset_setting_respell (self->setting, text);

      return elector_scenario_parts_set (parts, self->setting->name, spelled, error);
    }
  if (!elector_parameter_parse (&self->declared, text, &value, error))
    return FALSE;
  if (self->declared.is_number ? strstr (text, "..") != NULL
                               : !elector_parse_duration (text, &(ElectorTime) { 0 }, NULL))
    *range = value;
  else if (!is_upper)
    *range = elector_range_scale_to (*range, value.low);
  else if (value.high >= range->low)
    range->high = value.high;
  else
    return elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("the upper end cannot be below the lower one"));
  return TRUE;
}

gboolean
elector_tunable_move (const ElectorTunable *self, ElectorScenarioParts *parts, gboolean is_upper, ElectorTime value)
{
  g_autofree char *text = elector_tunable_format (self, value);
  ElectorFault fault;

  if (self->kind == ELECTOR_TUNABLE_ALGORITHM)
    return elector_tunable_set (self, parts, is_upper, text, NULL);
  fault = elector_tunable_make_fault (self, value, parts->network.delay);
  elector_scenario_parts_set_condition (parts, &fault);
  return TRUE;
}
