/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Recognizes a program's votes by the messages that it sends, whatever it keeps in its attributes; see inference.h. */

#pragma once

#include <glib.h>

typedef enum
{
  ELECTOR_FORM_CONSTANT,
  ELECTOR_FORM_TERM,
  ELECTOR_FORM_SENDER,
  ELECTOR_FORM_RECEIVER,
  ELECTOR_FORM_VARYING,
} ElectorFormFieldKind;

/* Its strings belong to the script. */
typedef struct
{
  const char *path;
  const char *value; /* canonical text; only of a constant */
  ElectorFormFieldKind kind;
} ElectorFormField;

/* What all observed messages of one purpose have in common. Nested fields are flattened. */
typedef struct
{
  guint type;
  guint n_fields;
  ElectorFormField fields[32];
} ElectorMessageForm;

/* An attribute without which a node would vote again. Its strings belong to the script. */
typedef struct
{
  const char *name;
  const char *blank; /* canonical text of its value before the first vote */
  gboolean is_on_disk;
  gboolean holds_id;
} ElectorVoteAttribute;

typedef struct
{
  gboolean is_known; /* If not, the rest has no meaning. */
  gboolean is_lost_in_crash;
  gboolean is_in_voted_for; /* A grant stores the candidate in disk.voted_for, and a rejection does not. */
  ElectorMessageForm request;
  ElectorMessageForm grant;
  guint64 answer_types; /* of the grant and the rejections */
  guint n_attributes;
  ElectorVoteAttribute attributes[8];
} ElectorVoting;
