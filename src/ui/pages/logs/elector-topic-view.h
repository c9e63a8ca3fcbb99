/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Shows one topic of a diagnosis in full: its explanation, its advice and its log lines. Its buttons activate the
 * actions logs.play-incident, logs.watch-example and logs.copy-settings of an ancestor. */

#pragma once

#include "topic.h"

#include <adwaita.h>

#define ELECTOR_TYPE_TOPIC_VIEW (elector_topic_view_get_type ())
G_DECLARE_FINAL_TYPE (ElectorTopicView, elector_topic_view, ELECTOR, TOPIC_VIEW, AdwBin)

void elector_topic_view_show (ElectorTopicView *self, ElectorDiagnosis *diagnosis, const ElectorClusterReport *report,
                              const ElectorTopic *topic);
void elector_topic_view_focus_file (ElectorTopicView *self, const char *name);
