/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "run/elector-recording.h"

G_DEFINE_INTERFACE (ElectorRecording, elector_recording, G_TYPE_OBJECT)

static void
elector_recording_default_init (ElectorRecordingInterface *iface)
{
}

ElectorTrace *
elector_recording_get_trace (ElectorRecording *self)
{
  g_return_val_if_fail (ELECTOR_IS_RECORDING (self), NULL);

  return ELECTOR_RECORDING_GET_IFACE (self)->get_trace (self);
}

ElectorScenario *
elector_recording_make_scenario (ElectorRecording *self)
{
  g_return_val_if_fail (ELECTOR_IS_RECORDING (self), NULL);

  return ELECTOR_RECORDING_GET_IFACE (self)->make_scenario (self);
}
