/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The files of a folder or an archive as a tree, in which nested archives are unpacked. Nothing is written to disk, and
 * of an archive only the text that may be source code is kept. */

#pragma once

#include <glib.h>

/* For one archive in a download, including the archives inside it. */
#define ELECTOR_ARCHIVE_SIZE_MAX (G_GUINT64_CONSTANT (256) << 20)
#define ELECTOR_ARCHIVE_TEXT_MAX (G_GUINT64_CONSTANT (16) << 20)
#define ELECTOR_ARCHIVE_FILES_MAX 50000
#define ELECTOR_ARCHIVE_DEPTH_MAX 4

/* For a whole download. */
#define ELECTOR_DOWNLOAD_SIZE_MAX (G_GUINT64_CONSTANT (8) << 30)
#define ELECTOR_DOWNLOAD_TEXT_MAX (G_GUINT64_CONSTANT (1) << 30)
#define ELECTOR_DOWNLOAD_FILES_MAX 500000

/* The one file besides source code whose text is kept. */
#define ELECTOR_GRADESCOPE_METADATA "submission_metadata.yml"

typedef enum
{
  ELECTOR_FILE_PLAIN,
  ELECTOR_FILE_FOLDER,
  ELECTOR_FILE_ARCHIVE,
  ELECTOR_FILE_LINK, /* A link that was not followed, or a special file. */
} ElectorFileKind;

typedef struct ElectorFile ElectorFile;

struct ElectorFile
{
  ElectorFileKind kind;
  char *name;      /* UTF-8. */
  char *own_name;  /* What a student had called it before a system renamed it, or NULL. The caller sets this. */
  char *disk_path; /* NULL inside an archive. */
  ElectorFile *parent;
  GPtrArray *children;        /* Sorted by name. Without hidden files, caches and installed libraries. */
  gboolean is_repository;     /* Whether it has a .git. */
  gboolean is_too_large;      /* For source code. */
  char *problem;              /* Why it could not be read completely, or NULL. */
  const char *encoding;       /* In which the names in this folder or archive were read, if some are not UTF-8. */
  const char *given_encoding; /* The value of --encoding, or NULL. */
  GBytes *content;            /* Private. */
};

/* A link is followed if it is path itself, or with follows_top_links if it is directly in that folder and the folder is
 * no repository. Never returns NULL: what cannot be read has a problem. It changes the locale for a while, so no other
 * thread may run. encoding is that of the names and texts that are not UTF-8; if it is NULL, that of names is guessed.
 */
ElectorFile *elector_file_read (const char *path, gboolean follows_top_links, const char *encoding);
void elector_file_free (ElectorFile *self);

/* Returns the content as UTF-8 with line feeds, or NULL unless it may be source code.
 *
 * If the content cannot be decoded, this sets problem to "LINE: text", and returns only its ASCII characters. They show
 * what kind of file it is, but must be neither run nor shown. problem may be NULL. */
char *elector_file_dup_text (const ElectorFile *self, char **problem);

/* Returns the path of the file, starting below an ancestor, or with the root if that is NULL. */
char *elector_file_dup_path (const ElectorFile *self, const ElectorFile *ancestor);

/* Whether the name ends with one of the endings, which are in lower case and separated by spaces. */
gboolean elector_file_has_ending (const ElectorFile *self, const char *endings);

/* Returns the name without endings like ".py.txt" or ".tar.gz". A folder keeps its whole name. */
char *elector_file_dup_stem (const ElectorFile *self);

/* Adds the file and everything below it to an array. */
void elector_file_list (const ElectorFile *self, GPtrArray *files);
