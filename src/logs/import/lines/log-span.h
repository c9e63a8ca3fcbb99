/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A borrowed range of bytes, and the primitives that the line parsers share. */

#pragma once

#include <glib.h>
#include <string.h>

typedef struct
{
  const char *start;
  const char *end;
} ElectorSpan;

static inline ElectorSpan
elector_span (const char *start, gsize length)
{
  return (ElectorSpan) { start, start + length };
}

static inline ElectorSpan
elector_span_of (const GString *string)
{
  return elector_span (string->str, string->len);
}

static inline gsize
elector_span_length (ElectorSpan self)
{
  return (gsize) (self.end - self.start);
}

static inline gboolean
elector_span_is_empty (ElectorSpan self)
{
  return self.start == self.end;
}

/* Returns the byte at index, or NUL past the end. */
static inline char
elector_span_at (ElectorSpan self, gsize index)
{
  return (char) (index < elector_span_length (self) ? self.start[index] : 0);
}

static inline gboolean
elector_span_has_prefix (ElectorSpan self, const char *prefix)
{
  return elector_span_length (self) >= strlen (prefix) && memcmp (self.start, prefix, strlen (prefix)) == 0;
}

static inline gboolean
elector_span_is (ElectorSpan self, const char *text)
{
  return elector_span_length (self) == strlen (text) && memcmp (self.start, text, strlen (text)) == 0;
}

/* Returns the index of self in a NULL-terminated list, ignoring ASCII case, or -1. */
static inline int
elector_span_lookup (ElectorSpan self, const char *const *names)
{
  gsize length = elector_span_length (self);

  for (int i = 0; length > 0 && names[i] != NULL; i++)
    if ((names[i][0] | 0x20) == (self.start[0] | 0x20) && strlen (names[i]) == length
        && g_ascii_strncasecmp (names[i], self.start, length) == 0)
      return i;
  return -1;
}

static inline const char *
elector_span_find_byte (ElectorSpan self, char byte)
{
  return elector_span_is_empty (self) ? NULL : memchr (self.start, byte, elector_span_length (self));
}

static inline const char *
elector_span_find (ElectorSpan self, const char *text)
{
  while ((self.start = elector_span_find_byte (self, text[0])) != NULL && !elector_span_has_prefix (self, text))
    self.start++;
  return self.start;
}

/* Removes prefix if self starts with it. */
static inline gboolean
elector_span_skip (ElectorSpan *self, const char *prefix)
{
  if (!elector_span_has_prefix (*self, prefix))
    return FALSE;
  self->start += strlen (prefix);
  return TRUE;
}

/* Removes leading white space, and returns whether there was any. */
static inline gboolean
elector_span_skip_space (ElectorSpan *self)
{
  const char *start = self->start;

  while (self->start < self->end && g_ascii_isspace (*self->start))
    self->start++;
  return self->start != start;
}

/* Removes leading digits, and returns how many there were. */
static inline gsize
elector_span_skip_digits (ElectorSpan *self)
{
  const char *start = self->start;

  while (self->start < self->end && g_ascii_isdigit (*self->start))
    self->start++;
  return (gsize) (self->start - start);
}

/* Removes and returns the bytes up to the next white space. */
static inline ElectorSpan
elector_span_take_word (ElectorSpan *self)
{
  const char *start = self->start;

  while (self->start < self->end && !g_ascii_isspace (*self->start))
    self->start++;
  return (ElectorSpan) { start, self->start };
}

static inline ElectorSpan
elector_span_trim (ElectorSpan self)
{
  elector_span_skip_space (&self);
  while (self.end > self.start && g_ascii_isspace (self.end[-1]))
    self.end--;
  return self;
}

static inline void
elector_span_append_to (ElectorSpan self, GString *string)
{
  gsize length = elector_span_length (self);

  if (string->len + length >= string->allocated_len)
    g_string_append_len (string, self.start, (gssize) length);
  else if (length > 0)
    {
      memcpy (string->str + string->len, self.start, length);
      string->len += length;
      string->str[string->len] = '\0';
    }
}

static inline void
elector_span_assign_to (ElectorSpan self, GString *string)
{
  g_string_truncate (string, 0);
  elector_span_append_to (self, string);
}
