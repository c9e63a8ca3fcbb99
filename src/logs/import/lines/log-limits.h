/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Limits on log input. docs/limits.md lists the main ones for users. */

#pragma once

#include <glib.h>

/* Bytes in one import, after decompression. */
#define ELECTOR_LOG_MAX_TOTAL_SIZE (G_GUINT64_CONSTANT (64) << 30)

/* Bytes in one line or record. Longer ones are skipped. */
#define ELECTOR_LOG_MAX_LINE_LENGTH ((gsize) 1 << 20)

/* Files, folders and archive entries in one import. */
#define ELECTOR_LOG_MAX_FILES 100000

/* Layers of compression and archives around a log. A .tar.gz file has two. */
#define ELECTOR_LOG_MAX_NESTING 8

/* A file may expand to this multiple of its size. All files together may exceed that by the allowance. The ratio
 * must stay well below gzip's maximum of about 1030, or a gzip file of zeros would be refused only after gigabytes. */
#define ELECTOR_LOG_MAX_EXPANSION_RATIO 700
#define ELECTOR_LOG_EXPANSION_ALLOWANCE (G_GUINT64_CONSTANT (256) << 20)

/* Nesting of arrays and objects. A record that nests more deeply is treated as cut off there. */
#define ELECTOR_LOG_MAX_JSON_DEPTH 64

/* Bytes in the name of a host, pod or program, and in other metadata that applies to many records. */
#define ELECTOR_LOG_MAX_NAME_LENGTH 512

/* Notes in one import. Further ones are only counted. */
#define ELECTOR_LOG_MAX_NOTES 100
