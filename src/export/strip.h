/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The picture strip: key events side by side on a sheet of a standard size. */

#pragma once

#include "export/paper-run.h"

/* Key events on one page of a PDF. SVG and PNG have a single sheet, on which the pictures shrink to fit. */
#define ELECTOR_STRIP_PER_PAGE 9

GBytes *elector_strip_print (const ElectorHandOut *story, ElectorExportFormat format, ElectorSheetSize size,
                             GError **error);
