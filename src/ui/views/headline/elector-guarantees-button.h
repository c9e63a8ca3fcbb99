/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The menu button of the header, which lists the verdicts of the monitor. */

#pragma once

#include "ui/widgets/elector-view.h"

#define ELECTOR_TYPE_GUARANTEES_BUTTON (elector_guarantees_button_get_type ())
G_DECLARE_FINAL_TYPE (ElectorGuaranteesButton, elector_guarantees_button, ELECTOR, GUARANTEES_BUTTON, ElectorView)
