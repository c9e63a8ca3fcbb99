/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Decompresses gzip with GIO. libarchive's gzip filter does not verify the checksum, and discards the last 64 KiB of a
 * truncated file, which are the lines closest to a crash. */

#pragma once

#include "logs/import/lines/log-source.h"

typedef struct
{
  ElectorLogSource *source;
  GConverter *converter;
  gboolean is_between_members;
} ElectorLogGzip;

void elector_log_gzip_init (ElectorLogGzip *self, ElectorLogSource *source);
void elector_log_gzip_clear (ElectorLogGzip *self);
gssize elector_log_gzip_read (gpointer data, char *buffer, gsize size, GError **error);
