/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Finds the user's files and folders that the words of a command refer to. */

#pragma once

#include "platform/platform.h"

/* All paths are absolute, and have no links. */
typedef struct
{
  const char *folder;       /* The command's current folder; borrowed. */
  GPtrArray *paths;         /* What the command names, and the folder that each named file belongs to. */
  GPtrArray *modules;       /* What its words may stand for, like ada/Bully.* for "ada.Bully". Not made visible. */
  gboolean names_file;      /* Whether it names a file directly in the folder, or the folder itself. */
  gboolean names_subfolder; /* Whether it names a subfolder, or something in one. */
} ElectorCommandFiles;

/* Examines the words after the program. */
void elector_command_files_init (ElectorCommandFiles *self, const char *folder, const char *const *argv);
void elector_command_files_clear (ElectorCommandFiles *self);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (ElectorCommandFiles, elector_command_files_clear)

/* Adds an absolute path that the command names. */
void elector_command_files_add (ElectorCommandFiles *self, const char *path);

/* Whether path is the folder, or something in it. */
gboolean elector_path_is_within (const char *path, const char *folder);

/* Whether a folder holds far more than a submission. */
gboolean elector_path_is_shared (const char *folder);
