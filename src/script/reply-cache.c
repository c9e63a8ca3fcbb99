/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "script/reply-cache.h"

#include "script/canonical.h"
#include "script/wire.h"

#include <string.h>

/* In bytes of text. A full cache is emptied. */
#define SIZE_LIMIT ((gsize) 2 << 20)

#define STATE_OPENING "{\"state\":"
#define SEND_OPENING "\"send\":["
#define DISK_OPENING ",\"disk\":"

static guint
hash_text (gconstpointer text)
{
  return (guint) elector_canonical_hash_text (0, text);
}

static void
free_part (gpointer part)
{
  json_decref (part);
}

/* Returns the next comma that follows an array or an object among the members of a reply, or NULL. It is a guess,
 * because brackets in strings count too. */
static const char *
guess_end_of_part (const char *members)
{
  int depth = 0;

  for (const char *at = strpbrk (members, "[]{}"); at != NULL; at = strpbrk (at + 1, "[]{}"))
    {
      depth += *at == '[' || *at == '{' ? 1 : -1;
      if (depth == 0 && at[1] == ',')
        return at + 1;
    }
  return NULL;
}

/* Takes over an object, which may be NULL, and returns it. */
static json_t *
keep_part (ElectorReplyCache *self, const char *text, json_t *part)
{
  if (part == NULL)
    return NULL;
  g_hash_table_insert (self->parts, g_strdup (text), part);
  self->size += strlen (text);
  return part;
}

/* Returns a borrowed object with at least one member, or NULL if the text is anything else. */
static json_t *
parse_object (ElectorReplyCache *self, const char *text)
{
  json_t *part = g_hash_table_lookup (self->parts, text);

  if (part == NULL)
    part = keep_part (self, text, elector_wire_parse_object (text, NULL));
  return json_object_size (part) > 0 ? part : NULL;
}

/* Whether a message is too short to exceed the limit on depth. Each level takes two brackets, and the reply and its
 * list are two further levels. */
static gboolean
is_shallow (const GString *message)
{
  return message->len / 2 + 2 <= ELECTOR_WIRE_DEPTH_MAX;
}

/* A broadcast is seldom repeated as a whole, but its messages are. So a part like {"leader":1,"send":[{…},{…}]} is
 * parsed one message at a time. list is its first message. Returns NULL if a cut is in the wrong place. */
static json_t *
parse_messages (ElectorReplyCache *self, const char *text, const char *list)
{
  g_autoptr (GString) piece = g_string_append (g_string_new_len (text, list - text), "]}");
  g_autoptr (json_t) part = json_copy (parse_object (self, piece->str));
  g_autoptr (json_t) messages = json_array ();

  if (!json_is_array (json_object_get (part, "send")))
    return NULL;
  for (const char *start = list; start != NULL;)
    {
      const char *comma = guess_end_of_part (start);
      gsize length = comma != NULL ? (gsize) (comma - start) : strlen (start) - strlen ("]}");

      g_string_append_len (g_string_truncate (piece, 0), start, (gssize) length);
      if (!is_shallow (piece) || json_array_append (messages, parse_object (self, piece->str)) != 0)
        return NULL;
      start = comma != NULL ? comma + 1 : NULL;
    }
  json_object_set_nocheck (part, "send", messages);
  return g_steal_pointer (&part);
}

/* Like parse_object(), for some members of a reply. */
static json_t *
parse_part (ElectorReplyCache *self, const char *text)
{
  const char *bracket = strpbrk (text + 1, "[{");
  gsize length = strlen (SEND_OPENING);
  gboolean has_messages = bracket != NULL && (gsize) (bracket - text) >= length && bracket[1] == '{'
                          && g_str_has_prefix (bracket + 1 - length, SEND_OPENING) && g_str_has_suffix (bracket, "}]}");
  json_t *part = NULL;

  if (has_messages && !g_hash_table_contains (self->parts, text))
    part = keep_part (self, text, parse_messages (self, text, bracket + 1));
  return part != NULL ? part : parse_object (self, text);
}

/* Cuts a line at commas, and parses each part in braces of its own. If all are objects, their members are those of the
 * line. Otherwise the line is invalid or was cut in the wrong place, and the result is NULL. The line may also be the
 * rest of a reply, from a comma on. */
static json_t *
parse_in_parts (ElectorReplyCache *self, const char *line)
{
  g_autoptr (json_t) root = json_object ();
  g_autoptr (GString) text = g_string_sized_new (256);

  for (const char *start = line, *end = NULL; start != NULL; start = end)
    {
      end = guess_end_of_part (start + 1);
      g_string_assign (text, "{");
      if (end != NULL)
        g_string_append_c (g_string_append_len (text, start + 1, end - start - 1), '}');
      else
        g_string_append (text, start + 1);
      if (json_object_update (root, parse_part (self, text->str)) != 0)
        return NULL;
    }
  return g_steal_pointer (&root);
}

/* If a text begins with this opening and a canonical value, returns the comma after that. at may be NULL. */
static const char *
skip_member (const char *at, const char *opening)
{
  const char *end = NULL;

  if (at != NULL && g_str_has_prefix (at, opening))
    end = elector_canonical_skip (at + strlen (opening));
  return end != NULL && *end == ',' ? end : NULL;
}

/* Returns NULL for null. */
static char *
copy_value (const char *start, const char *end)
{
  return *start != 'n' ? g_strndup (start, (gsize) (end - start)) : NULL;
}

/* The state and the disk are most of a reply, and only their canonical texts are needed. If a line begins with those,
 * the parser gets null in their place. Returns NULL for any other line, and for an invalid one. */
static ElectorReply *
parse_without_state (ElectorReplyCache *self, const char *line)
{
  const char *state_end = skip_member (line, STATE_OPENING);
  const char *disk_end = skip_member (state_end, DISK_OPENING);
  g_autoptr (json_t) root = disk_end != NULL ? parse_in_parts (self, disk_end) : NULL;
  ElectorReply *reply = NULL;

  /* A member that is repeated replaces the first, and a reply with an error has no state. */
  if (root == NULL || json_object_get (root, "state") != NULL || json_object_get (root, "disk") != NULL
      || json_object_get (root, "error") != NULL)
    return NULL;
  json_object_set_new_nocheck (root, "state", json_null ());
  json_object_set_new_nocheck (root, "disk", json_null ());
  reply = elector_reply_new (line, root, FALSE, NULL);
  if (reply == NULL)
    return NULL;
  reply->state = copy_value (line + strlen (STATE_OPENING), state_end);
  reply->disk = copy_value (state_end + strlen (DISK_OPENING), disk_end);
  return reply;
}

static void
make_room (ElectorReplyCache *self)
{
  if (self->size > SIZE_LIMIT)
    elector_reply_cache_clear (self);
  if (self->replies != NULL)
    return;
  self->replies = g_hash_table_new_full (hash_text, g_str_equal, NULL, (GDestroyNotify) elector_reply_unref);
  self->parts = g_hash_table_new_full (hash_text, g_str_equal, g_free, free_part);
}

ElectorReply *
elector_reply_cache_parse (ElectorReplyCache *self, const char *line, gboolean is_stateful, GError **error)
{
  g_autoptr (json_t) root = NULL;
  ElectorReply *reply = NULL;

  make_room (self);
  reply = g_hash_table_lookup (self->replies, line);
  if (reply != NULL)
    return elector_reply_ref (reply);

  /* Such a reply seldom comes again, so keeping it would cost more than it saves. */
  if (!is_stateful && (reply = parse_without_state (self, line)) != NULL)
    return reply;
  if (*line == '{')
    root = parse_in_parts (self, line);
  if (root == NULL)
    root = elector_wire_parse_object (line, error);
  reply = root != NULL ? elector_reply_new (line, root, is_stateful, error) : NULL;
  if (reply == NULL)
    return NULL;
  g_hash_table_insert (self->replies, reply->text, elector_reply_ref (reply));
  self->size += strlen (line);
  return reply;
}

const json_t *
elector_reply_cache_parse_attributes (ElectorReplyCache *self, const char *text)
{
  make_room (self);
  return text != NULL ? parse_object (self, text) : NULL;
}

void
elector_reply_cache_clear (ElectorReplyCache *self)
{
  g_clear_pointer (&self->replies, g_hash_table_unref);
  g_clear_pointer (&self->parts, g_hash_table_unref);
  self->size = 0;
}
