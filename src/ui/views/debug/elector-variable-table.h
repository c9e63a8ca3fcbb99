/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The variables and timers of a program at the cursor, with a column for each node. It marks what the step at the
 * cursor has changed. A column's heading activates "simulate.inspect". */

#pragma once

#include "ui/widgets/elector-view.h"

#define ELECTOR_TYPE_VARIABLE_TABLE (elector_variable_table_get_type ())
G_DECLARE_FINAL_TYPE (ElectorVariableTable, elector_variable_table, ELECTOR, VARIABLE_TABLE, ElectorView)
