/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Turns the bytes of a file into text, and back. Nothing is guessed: the encoding is the one that the file declares,
 * with a byte order mark or else with Python's coding line, and otherwise UTF-8. */

#pragma once

#include <glib.h>

/* A zeroed one is UTF-8 without a byte order mark. */
typedef struct
{
  const char *name; /* as iconv knows it; never freed */
  gboolean has_mark;
} ElectorEncoding;

/* Zero it first. */
typedef struct
{
  const char *file_name;    /* With it, an error reads "FILE:LINE: text". */
  gboolean is_python;       /* Whether a coding line counts. It does not in a copy that Elector has stored as UTF-8. */
  gboolean keeps_line_ends; /* Otherwise CRLF and CR become LF. */
  gboolean has_option;      /* Whether an error may suggest --encoding. */
  const char *given;        /* Its value, or NULL. It applies to a file that declares nothing and is not UTF-8. */

  /* The results. */
  ElectorEncoding encoding;
  guint bad_line; /* after an error */
} ElectorDecoding;

/* Returns UTF-8 without a byte order mark and without NUL bytes. The error, ELECTOR_ERROR, says how to save the file.
 */
char *elector_decode_text (ElectorDecoding *self, const char *data, gsize length, GError **error);

/* Returns NULL if the encoding lacks a character of the text. */
GBytes *elector_encode_text (const char *text, const ElectorEncoding *encoding);

/* Encodes a program as its coding line says, and otherwise as UTF-8. Errors: ELECTOR_ERROR, as "FILE:LINE: text". */
GBytes *elector_encode_python (const char *source, const char *file_name, GError **error);

/* Takes a name as Python or iconv spells it. Returns the interned name by which iconv knows the encoding, or NULL if it
 * is unknown or does not extend ASCII. */
const char *elector_encoding_look_up (const char *name);
