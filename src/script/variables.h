/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The attributes of a script's node, as text for a debugger. */

#pragma once

#include "base/json.h"
#include "core/protocol.h"

/* The attributes of a node at one moment. It stays valid until elector_script_trim(). Zeros stand for no attributes. */
typedef struct
{
  guint32 state;
  guint32 disk;
} ElectorScriptSnapshot;

typedef struct
{
  char *name;
  char *value; /* as repr() writes it; for a program behind a pipe, as JSON */
  gboolean is_on_disk;
} ElectorScriptVariable;

/* state is that of one node in a world whose protocol is a script. */
ElectorScriptSnapshot elector_script_take_snapshot (gconstpointer state);

/* Returns an array of ElectorScriptVariable: those of self by name, and then those of the disk. */
GArray *elector_script_list_variables (const ElectorProtocol *protocol, ElectorScriptSnapshot snapshot);

/* Return a new object, or NULL: the attributes that a text of a snapshot stands for, or the fields of a message whose
 * first value is first. */
json_t *elector_script_load_attributes (const ElectorProtocol *protocol, guint32 text);
json_t *elector_script_load_fields (const ElectorProtocol *protocol, guint type, guint32 first);

/* Returns a member of such an object, or NULL; a tuple or a set as an array. object may be NULL. */
json_t *elector_script_get_member (json_t *object, const char *name);
