/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Numbers that stand for the texts of one script: its states, message fields, remarks and errors.
 *
 * A number is the hash of its text, unless that is taken or the table numbers in order. So traces do not depend on the
 * order in which threads or earlier runs met the texts. Any thread may call these functions, and a text lives as long
 * as the table. */

#pragma once

#include <glib.h>

typedef struct ElectorTextTable ElectorTextTable;

ElectorTextTable *elector_text_table_new (void);
void elector_text_table_free (ElectorTextTable *self);
void elector_text_table_clear (ElectorTextTable *self);

/* 0 stands for NULL. */
guint32 elector_text_table_add (ElectorTextTable *self, const char *text);
const char *elector_text_table_get (ElectorTextTable *self, guint32 number);

/* A text may carry a second string, which is not shown but tells entries apart. It is "" for a plain text. */
guint32 elector_text_table_add_with_data (ElectorTextTable *self, const char *text, const char *data);
const char *elector_text_table_get_data (ElectorTextTable *self, guint32 number);

/* In bytes. */
gsize elector_text_table_get_size (ElectorTextTable *self);

/* Clears the table, and from now on numbers the texts as they are added, whatever they say. */
void elector_text_table_number_in_order (ElectorTextTable *self);
