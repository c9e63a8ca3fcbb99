/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The configuration of an experiment's setting as numeric JSON fields. */

#pragma once

#include "experiments/experiment.h"

#include <json-glib/json-glib.h>

void elector_cli_add_setting_numbers (JsonBuilder *builder, const ElectorSetting *setting);
