/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The timeline: what every node was, which messages went, which timers ran out, who was in charge and what broke,
 * over time; and the cursor.
 *
 * The wheel moves through time, with Ctrl (or two fingers) it zooms at the pointer. Dragging the ruler or the cursor
 * drags the cursor, dragging the lanes moves them. A click goes to a message's nearer end, to a mark, or to the time
 * that was clicked. Time runs from left to right whatever the direction of text, as in every diagram of this kind. */

#pragma once

#include "scene/timeline-scene.h"
#include "ui/widgets/elector-view.h"

#define ELECTOR_TYPE_TIMELINE (elector_timeline_get_type ())
G_DECLARE_FINAL_TYPE (ElectorTimeline, elector_timeline, ELECTOR, TIMELINE, ElectorView)

/* Actions: "timeline.zoom-in", "timeline.zoom-out", "timeline.fit", "timeline.page" (1, -1), "timeline.messages".
 * Properties: "messages" (boolean: they are shown), "maximized" (boolean: the user wants it to have the whole page). */
const ElectorTimelineScene *elector_timeline_get_scene (ElectorTimeline *self);
void elector_timeline_show_span (ElectorTimeline *self, const ElectorRange *span, const ElectorTimelineChoice *choice);
