/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "trace/elector-trace-item.h"

#include "trace/warning.h"

G_DEFINE_FINAL_TYPE (ElectorTraceItem, elector_trace_item, G_TYPE_OBJECT)

static void
elector_trace_item_finalize (GObject *object)
{
  ElectorTraceItem *self = ELECTOR_TRACE_ITEM (object);

  g_clear_pointer (&self->time, g_free);
  g_clear_pointer (&self->text, g_free);
  g_clear_pointer (&self->details, g_free);
  G_OBJECT_CLASS (elector_trace_item_parent_class)->finalize (object);
}

static void
elector_trace_item_get_property (GObject *object, guint prop_id, GValue *value, GParamSpec *pspec)
{
  g_value_set_uint (value, ELECTOR_TRACE_ITEM (object)->tense);
}

static void
elector_trace_item_class_init (ElectorTraceItemClass *klass)
{
  GObjectClass *object_class = G_OBJECT_CLASS (klass);

  object_class->finalize = elector_trace_item_finalize;
  object_class->get_property = elector_trace_item_get_property;
  g_object_class_install_property (object_class, 1,
                                   g_param_spec_uint ("tense", NULL, NULL, 0, ELECTOR_TENSE_FUTURE, 0,
                                                      G_PARAM_READABLE | G_PARAM_STATIC_STRINGS));
  g_signal_new ("end-changed", ELECTOR_TYPE_TRACE_ITEM, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL,
                G_TYPE_NONE, 0);
}

static void
elector_trace_item_init (ElectorTraceItem *self)
{
}

ElectorTraceItem *
elector_trace_item_new (ElectorTrace *trace, guint position)
{
  const ElectorRecord *record = elector_trace_get_record (trace, position);
  const ElectorConfig *config = elector_trace_get_config (trace);
  ElectorTraceItem *self = g_object_new (ELECTOR_TYPE_TRACE_ITEM, NULL);

  self->record = *record;
  self->position = position;
  self->time = config->start != 0 ? elector_config_format_clock (config, record->time) /* with its milliseconds */
                                  : elector_config_format_seconds (config, record->time);
  self->text = elector_warning_format (trace, position);
  if (self->text != NULL)
    self->details = elector_record_format (record, config);
  else
    self->text = elector_record_format (record, config);
  return self;
}

/* beat is only read. The item has the record with which it begins, and the sentence of the whole. */
ElectorTraceItem *
elector_trace_item_new_for_beat (const ElectorBeat *beat, ElectorTrace *trace)
{
  ElectorTraceItem *self = g_object_new (ELECTOR_TYPE_TRACE_ITEM, NULL);

  self->record = *elector_trace_get_record (trace, MIN (beat->position, elector_trace_get_length (trace) - 1));
  self->record.time = beat->time;
  self->position = beat->position;
  self->time = elector_config_format_seconds (elector_trace_get_config (trace), beat->time);
  self->text = g_strdup (elector_beat_get_sentence (beat, elector_trace_get_config (trace)));
  return self;
}

void
elector_trace_item_set_end (ElectorTraceItem *self, guint end)
{
  if (self->end == end)
    return;
  self->end = end;
  g_signal_emit_by_name (self, "end-changed");
}

void
elector_trace_item_set_tense (ElectorTraceItem *self, ElectorTense tense)
{
  if (self->tense == tense)
    return;
  self->tense = tense;
  g_object_notify (G_OBJECT (self), "tense");
}
