/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The file in Gradescope's export that says whose each submission is. */

#pragma once

#include "grading/class/student.h"

/* Maps the name of each submission's folder or file to an array of ElectorSubmitter items, which may be empty. Returns
 * NULL unless the folder has such a file. */
GHashTable *elector_gradescope_read_submitters (const ElectorFile *folder);
