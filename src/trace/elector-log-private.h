/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The fields of ElectorLog, for the files of this folder only. */

#pragma once

#include "trace/elector-log.h"

struct _ElectorLog
{
  GObject parent_instance;

  ElectorTrace *trace;
  GArray *rows; /* of guint32: positions of the records shown, oldest first */
  guint cursor; /* records before it have been looked at */
  guint mark;   /* see elector_log_set_mark() */

  gboolean only_mark; /* It has no other row, and needs no cursor. */
  gboolean routine;
  gboolean messages_only;
  ElectorNodeId node;
  char *text; /* case-folded, or NULL */
};
