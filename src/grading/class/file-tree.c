/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "grading/class/file-tree.h"

#include "base/encoding.h"
#include "grading/class/name-encoding.h"
#include "grading/class/student-name.h"
#include "platform/platform.h"
#include "script/script.h"

#include <archive.h>
#include <archive_entry.h>
#include <errno.h>
#include <glib/gi18n-lib.h>
#include <glib/gstdio.h>
#include <locale.h>
#include <string.h>

#define ARCHIVE_ENDINGS ".zip .tar .tgz .tbz2 .txz .7z .rar .gz .bz2 .xz .zst"
#define TEXT_ENDINGS ".py .pyw .py3 .java .go .mod .txt .html .htm .elector"
#define FILE_SIZE_MAX (2 * (guint64) ELECTOR_SCRIPT_SIZE_MAX) /* UTF-16 takes twice the room. */
#define FOLDER_DEPTH_MAX 64
#define METADATA_SIZE_MAX ELECTOR_ARCHIVE_SIZE_MAX /* It has the autograder's output for every attempt. */
#define REOPENINGS_MAX 50
#define ENCRYPTED N_ ("it is encrypted, and must first be unpacked with its password")
#define BLOCK_SIZE 65536

static const char *const ignored_names[] = {
  "__MACOSX", "__pycache__", "node_modules", "site-packages", "Thumbs.db", "desktop.ini", NULL,
};

/* What a download, or one archive in it, has used of its limits. */
typedef struct Budget
{
  struct Budget *download; /* NULL for the download itself. */
  guint64 size;
  guint64 text;
  guint n_files;
  char *excess;         /* The limit that was exceeded. */
  const char *encoding; /* That the user has given for the download's names, or NULL. */
} Budget;

static ElectorFile *
add_file (ElectorFile *parent, const char *name, ElectorFileKind kind)
{
  ElectorFile *self = g_new0 (ElectorFile, 1);

  self->kind = kind;
  self->name = g_strdup (name);
  self->parent = parent;
  self->given_encoding = parent != NULL ? parent->given_encoding : NULL;
  self->children = g_ptr_array_new_with_free_func ((GDestroyNotify) elector_file_free);
  if (kind == ELECTOR_FILE_PLAIN && elector_file_has_ending (self, ARCHIVE_ENDINGS))
    self->kind = ELECTOR_FILE_ARCHIVE;
  if (parent != NULL)
    g_ptr_array_add (parent->children, self);
  return self;
}

void
elector_file_free (ElectorFile *self)
{
  g_ptr_array_unref (self->children);
  g_free (self->name);
  g_free (self->own_name);
  g_free (self->disk_path);
  g_free (self->problem);
  g_clear_pointer (&self->content, g_bytes_unref);
  g_free (self);
}

static void
set_problem (ElectorFile *self, const char *problem)
{
  if (self->problem == NULL)
    self->problem = g_strchomp (g_utf8_make_valid (problem, -1));
}

/* --- Names and text --- */

gboolean
elector_file_has_ending (const ElectorFile *self, const char *endings)
{
  gsize name_length = strlen (self->name);

  while (*endings != '\0')
    {
      gsize length = strcspn (endings, " ");

      if (length <= name_length && g_ascii_strncasecmp (self->name + name_length - length, endings, length) == 0)
        return TRUE;
      endings += length + (endings[length] == ' ');
    }
  return FALSE;
}

char *
elector_file_dup_stem (const ElectorFile *self)
{
  g_autofree char *name = g_path_get_basename (self->name);
  ElectorFile rest = { .name = name };
  char *dot = strrchr (name, '.');

  if (self->kind == ELECTOR_FILE_FOLDER || dot == NULL || dot == name)
    return g_steal_pointer (&name);
  *dot = '\0';
  if (elector_file_has_ending (&rest, ".py .java .go .tar"))
    *strrchr (name, '.') = '\0';
  return g_steal_pointer (&name);
}

char *
elector_file_dup_path (const ElectorFile *self, const ElectorFile *ancestor)
{
  g_autofree char *above = NULL;

  if (self->parent == NULL || self->parent == ancestor)
    return g_strdup (self->name);
  above = elector_file_dup_path (self->parent, ancestor);
  return g_build_path ("/", above, self->name, NULL);
}

void
elector_file_list (const ElectorFile *self, GPtrArray *files)
{
  g_ptr_array_add (files, (gpointer) self);
  for (guint i = 0; i < self->children->len; i++)
    elector_file_list (self->children->pdata[i], files);
}

/* Also notes a repository. Moodle puts a dot in place of a missing first name, which hides nothing. */
static gboolean
skip_name (ElectorFile *parent, const char *name)
{
  g_auto (ElectorStudentName) student = { 0 };

  parent->is_repository |= g_str_equal (name, ".git");
  if (*name != '.')
    return g_strv_contains (ignored_names, name);
  return name[1] == '_' || !elector_student_name_parse (&student, name) || student.system != ELECTOR_LMS_MOODLE;
}

static gboolean
may_be_source (const ElectorFile *self)
{
  return self->kind == ELECTOR_FILE_PLAIN
         && (self->parent == NULL || strchr (self->name, '.') == NULL || elector_file_has_ending (self, TEXT_ENDINGS));
}

static gboolean
is_metadata (const ElectorFile *self)
{
  return self->kind == ELECTOR_FILE_PLAIN && g_str_equal (self->name, ELECTOR_GRADESCOPE_METADATA);
}

static GBytes *
load_content (const ElectorFile *self)
{
  char *data = NULL;
  gsize length = 0;

  if (self->disk_path == NULL)
    return self->content != NULL ? g_bytes_ref (self->content) : NULL;
  if (!may_be_source (self) && !is_metadata (self))
    return NULL;
  elector_platform_announce_input (self->disk_path);
  if (self->is_too_large || !g_file_get_contents (self->disk_path, &data, &length, NULL))
    return NULL;
  return g_bytes_new_take (data, length);
}

static char *
dup_ascii (const char *data, gsize length)
{
  GString *text = g_string_new (NULL);

  for (gsize i = 0; i < length; i++)
    if (g_ascii_isprint (data[i]) || g_ascii_isspace (data[i]))
      g_string_append_c (text, data[i]);
  return g_string_free (text, FALSE);
}

char *
elector_file_dup_text (const ElectorFile *self, char **problem)
{
  g_autoptr (GBytes) content = load_content (self);
  g_autoptr (GError) error = NULL;
  const char *data = NULL;
  gsize length = 0;
  char *text = NULL;

  /* A saved run is read again by its own reader, which knows no --encoding. */
  gboolean has_option = !elector_file_has_ending (self, ".elector .elector.txt");
  ElectorDecoding decoding = {
    .is_python = !is_metadata (self),
    .has_option = has_option,
    .given = has_option ? self->given_encoding : NULL,
  };

  if (content == NULL)
    return NULL;
  data = g_bytes_get_data (content, &length);
  text = elector_decode_text (&decoding, data, length, &error);
  if (text != NULL)
    return text;
  if (problem != NULL)
    *problem = g_strdup_printf ("%u: %s", decoding.bad_line, error->message);
  return dup_ascii (data, length);
}

/* --- Limits --- */

static gboolean
spend (Budget *self, guint n_files, guint64 size, guint64 text)
{
  gboolean is_download = self->download == NULL;
  guint files_max = is_download ? ELECTOR_DOWNLOAD_FILES_MAX : ELECTOR_ARCHIVE_FILES_MAX;
  guint64 size_max = is_download ? ELECTOR_DOWNLOAD_SIZE_MAX : ELECTOR_ARCHIVE_SIZE_MAX;
  guint64 text_max = is_download ? ELECTOR_DOWNLOAD_TEXT_MAX : ELECTOR_ARCHIVE_TEXT_MAX;

  if (self->excess != NULL)
    return FALSE;
  self->n_files += n_files;
  self->size += MIN (size, size_max + 1);
  self->text += text;
  if (self->n_files > files_max)
    self->excess = g_strdup_printf (_ ("it exceeds the limit of %u files"), files_max);
  else if (self->size > size_max)
    self->excess = g_strdup_printf (_ ("it exceeds the limit of %u MiB when unpacked"), (guint) (size_max >> 20));
  else if (self->text > text_max)
    self->excess = g_strdup_printf (_ ("it exceeds the limit of %u MiB of source code"), (guint) (text_max >> 20));
  return self->excess == NULL && (is_download || spend (self->download, 0, 0, text));
}

/* --- Archives --- */

typedef struct
{
  ElectorFile *file;
  GString *data; /* NULL if the archive is on disk. */
  Budget *budget;
  guint depth; /* 0 for a download. */
  struct archive *archive;
  GHashTable *folders;      /* By their paths in the archive. */
  GHashTable *legacy_names; /* Of a zip file: the names that are not UTF-8. NULL until a name is not ASCII. */
  gboolean has_clear_entries;
  gboolean has_encrypted_entries;
} Unpacker;

static void unpack_nested (ElectorFile *file, GString *data, Budget *budget, guint depth);

static const char *
describe_error (Unpacker *self)
{
  const char *message = archive_error_string (self->archive);

  return message != NULL ? message : _ ("truncated or corrupt data");
}

/* Only these filters and formats: some of the others start external programs or read files. */
static gboolean
open_archive (Unpacker *self, const char *options)
{
  g_clear_pointer (&self->archive, archive_read_free);
  self->archive = archive_read_new ();
  archive_read_support_filter_gzip (self->archive);
  archive_read_support_filter_bzip2 (self->archive);
  archive_read_support_filter_xz (self->archive);
  archive_read_support_filter_zstd (self->archive);
  archive_read_support_format_zip (self->archive);
  archive_read_support_format_tar (self->archive);
  archive_read_support_format_7zip (self->archive);
  archive_read_support_format_rar (self->archive);
  archive_read_support_format_rar5 (self->archive);
  if (elector_file_has_ending (self->file, ".py.gz .py.bz2 .py.xz .py.zst"))
    archive_read_support_format_raw (self->archive);
  (void) archive_read_set_options (self->archive, options);
  if (self->data != NULL)
    return archive_read_open_memory (self->archive, self->data->str, self->data->len) == ARCHIVE_OK;
  elector_platform_announce_input (self->file->disk_path);
  return archive_read_open_filename (self->archive, self->file->disk_path, BLOCK_SIZE) == ARCHIVE_OK;
}

static gboolean
is_zip (Unpacker *self)
{
  return (archive_format (self->archive) & ARCHIVE_FORMAT_BASE_MASK) == ARCHIVE_FORMAT_ZIP;
}

/* Returns the names in a zip file, as libarchive gives them with these options. */
static GPtrArray *
list_names (const Unpacker *self, const char *options)
{
  Unpacker reader = { .file = self->file, .data = self->data };
  GPtrArray *names = g_ptr_array_new_with_free_func (g_free);
  int status = open_archive (&reader, options) ? ARCHIVE_OK : ARCHIVE_FATAL;
  struct archive_entry *header = NULL;

  while (status != ARCHIVE_FATAL && names->len < ELECTOR_DOWNLOAD_FILES_MAX
         && ((status = archive_read_next_header (reader.archive, &header)) == ARCHIVE_OK || status == ARCHIVE_WARN))
    g_ptr_array_add (names, g_strdup (archive_entry_pathname (header) != NULL ? archive_entry_pathname (header) : ""));
  archive_read_free (reader.archive);
  return names;
}

/* A name without the zip format's mark for UTF-8 may be UTF-8 all the same, as from macOS. But if another is not, or if
 * the user has given an encoding, it is valid only by accident. libarchive hides the mark, but converts just the names
 * that lack it. */
static void
find_legacy_names (Unpacker *self)
{
  g_autoptr (GPtrArray) names = list_names (self, NULL);
  g_autoptr (GPtrArray) converted = NULL;
  g_autoptr (GPtrArray) legacy = g_ptr_array_new ();
  gboolean are_valid = TRUE;

  self->legacy_names = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  for (guint i = 0; i < names->len; i++)
    are_valid &= g_utf8_validate (names->pdata[i], -1, NULL);
  if (are_valid && (self->budget->encoding == NULL || self->depth > 0))
    return;
  converted = list_names (self, "zip:hdrcharset=ISO-8859-1");
  for (guint i = 0; i < names->len; i++)
    if (!g_utf8_validate (names->pdata[i], -1, NULL)
        || (i < converted->len && strlen (converted->pdata[i]) > strlen (names->pdata[i])))
      {
        g_ptr_array_add (legacy, names->pdata[i]);
        g_hash_table_add (self->legacy_names, g_strdup (names->pdata[i]));
      }
  if (legacy->len > 0)
    self->file->encoding = elector_name_encoding_choose (legacy, self->budget->encoding);
}

/* The names of other formats cannot be listed without unpacking everything, so their first one decides. */
static char *
decode_entry_name (Unpacker *self, const char *name)
{
  g_autoptr (GPtrArray) names = g_ptr_array_new ();

  if (g_str_is_ascii (name))
    return g_strdup (name);
  if (self->legacy_names == NULL && is_zip (self) && archive_filter_count (self->archive) == 1)
    find_legacy_names (self);
  if (g_utf8_validate (name, -1, NULL)
      && (self->legacy_names == NULL || !g_hash_table_contains (self->legacy_names, name)))
    return g_strdup (name);
  g_ptr_array_add (names, (gpointer) name);
  if (self->file->encoding == NULL)
    self->file->encoding = elector_name_encoding_choose (names, self->budget->encoding);
  return elector_name_encoding_decode (name, self->file->encoding);
}

/* The name is decoded first, because the byte of a backslash can be half of a character. */
static char *
dup_entry_path (Unpacker *self, struct archive_entry *header)
{
  const char *path = archive_entry_pathname (header);

  if (archive_format (self->archive) == ARCHIVE_FORMAT_RAW)
    {
      g_autofree char *name = g_path_get_basename (self->file->name);

      return g_strndup (name, strrchr (name, '.') - name);
    }
  if (path == NULL)
    path = archive_entry_pathname_utf8 (header);
  return path != NULL ? g_strdelimit (decode_entry_name (self, path), "\\", '/') : NULL;
}

/* Adds an entry and its folders to the tree. Returns NULL for a folder, and for an entry that is ignored. */
static ElectorFile *
add_entry (Unpacker *self, const char *path, ElectorFileKind kind)
{
  g_auto (GStrv) names = g_strsplit (path, "/", -1);
  g_autoptr (GString) key = g_string_new (NULL);
  ElectorFile *parent = self->file;

  for (guint i = 0; names[i] != NULL; i++)
    {
      ElectorFile *folder = NULL;

      if (*names[i] == '\0' || g_str_equal (names[i], ".") || g_str_equal (names[i], ".."))
        continue;
      if (skip_name (parent, names[i]))
        return NULL;
      if (i > FOLDER_DEPTH_MAX)
        {
          set_problem (parent, _ ("its folders are nested too deeply"));
          return NULL;
        }
      if (names[i + 1] == NULL && kind != ELECTOR_FILE_FOLDER)
        return add_file (parent, names[i], kind);
      g_string_append (g_string_append_c (key, '/'), names[i]);
      folder = g_hash_table_lookup (self->folders, key->str);
      if (folder == NULL)
        {
          folder = add_file (parent, names[i], ELECTOR_FILE_FOLDER);
          g_hash_table_insert (self->folders, g_strdup (key->str), folder);
          spend (self->budget, 1, 0, 0);
        }
      parent = folder;
    }
  return NULL;
}

/* Such a file is a compiled program or the like, and must not count towards the limit on source code. */
static gboolean
is_binary_without_ending (const ElectorFile *file, const GString *data)
{
  g_autofree char *text = NULL;

  if (strchr (file->name, '.') != NULL || memchr (data->str, '\0', data->len) == NULL)
    return FALSE;
  text = elector_decode_text (&(ElectorDecoding) { 0 }, data->str, data->len, NULL);
  return text == NULL;
}

/* Reads an entry, but stops soon after a limit. Returns FALSE if it is so damaged that libarchive cannot go on. */
static gboolean
read_content (Unpacker *self, ElectorFile *file)
{
  gboolean is_archive = file->kind == ELECTOR_FILE_ARCHIVE;
  guint64 limit = is_archive ? ELECTOR_ARCHIVE_SIZE_MAX : is_metadata (file) ? METADATA_SIZE_MAX : FILE_SIZE_MAX;
  g_autoptr (GString) data = g_string_new (NULL);
  g_autofree char *block = g_malloc (BLOCK_SIZE);
  la_ssize_t length = 0;

  while (data->len <= limit && (length = archive_read_data (self->archive, block, BLOCK_SIZE)) > 0)
    g_string_append_len (data, block, length);
  if (length < 0)
    {
      set_problem (file, describe_error (self));
      return length != ARCHIVE_FATAL && is_zip (self);
    }

  /* One student's entries must not use up the limit of the download. */
  if (self->depth > 0 && is_zip (self) && !spend (self->budget, 0, data->len, 0))
    return TRUE;
  if (is_archive)
    unpack_nested (file, data, self->budget, self->depth + 1);
  else if (data->len > limit)
    file->is_too_large = TRUE;
  else if (!is_binary_without_ending (file, data))
    {
      file->content = g_bytes_new (data->str, data->len);
      spend (self->budget, 0, 0, data->len);
    }
  return TRUE;
}

static gboolean
read_entry (Unpacker *self, struct archive_entry *header)
{
  g_autofree char *path = dup_entry_path (self, header);
  gboolean is_plain = archive_entry_filetype (header) == AE_IFREG && archive_entry_hardlink (header) == NULL;
  ElectorFileKind kind = archive_entry_filetype (header) == AE_IFDIR ? ELECTOR_FILE_FOLDER
                         : is_plain                                  ? ELECTOR_FILE_PLAIN
                                                                     : ELECTOR_FILE_LINK;
  ElectorFile *file = NULL;

  /* Except in a zip file, an entry is unpacked even if it is skipped. */
  if (!spend (self->budget, 1, is_zip (self) ? 0 : (guint64) archive_entry_size (header), 0))
    return TRUE;
  if (path == NULL)
    {
      set_problem (self->file, _ ("the name of a file in it cannot be decoded"));
      return TRUE;
    }
  file = add_entry (self, path, kind);
  if (file == NULL || (file->kind != ELECTOR_FILE_ARCHIVE && !may_be_source (file) && !is_metadata (file)))
    return TRUE;
  if (!archive_entry_is_data_encrypted (header))
    {
      self->has_clear_entries = TRUE;
      return read_content (self, file);
    }
  self->has_encrypted_entries = TRUE;
  set_problem (file, _ (ENCRYPTED));
  return TRUE;
}

/* Reads the entries after the first n_done. Returns FALSE after a damaged one, from which libarchive may not recover.
 */
static gboolean
read_entries (Unpacker *self, guint *n_done)
{
  int status = open_archive (self, NULL) ? ARCHIVE_OK : ARCHIVE_FATAL;
  struct archive_entry *header = NULL;

  for (guint i = 0; status != ARCHIVE_FATAL && spend (self->budget, 0, 0, 0); i++)
    {
      status = archive_read_next_header (self->archive, &header);
      if (status != ARCHIVE_OK && status != ARCHIVE_WARN)
        break;
      if (i < *n_done)
        continue;
      ++*n_done;
      if (!read_entry (self, header))
        return FALSE;
    }
  if (status != ARCHIVE_EOF && status != ARCHIVE_OK && status != ARCHIVE_WARN)
    set_problem (self->file, describe_error (self));
  return TRUE;
}

static void
unpack (ElectorFile *file, GString *data, Budget *budget, guint depth)
{
  g_autoptr (GHashTable) folders = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  Unpacker self = { .file = file, .data = data, .budget = budget, .depth = depth, .folders = folders };
  guint n_done = 0;

  /* In a download, the entries after a damaged one belong to other students. Each attempt starts at the beginning. */
  for (guint i = 0; !read_entries (&self, &n_done) && depth == 0 && file->problem == NULL; i++)
    if (i == REOPENINGS_MAX)
      set_problem (file, _ ("too many files in it are damaged"));
  if (self.has_encrypted_entries && !self.has_clear_entries)
    set_problem (file, _ (ENCRYPTED));
  g_clear_pointer (&self.legacy_names, g_hash_table_unref);
  archive_read_free (self.archive);
}

/* An archive directly in a download has its own limits, and those inside it share them. */
static void
unpack_nested (ElectorFile *file, GString *data, Budget *budget, guint depth)
{
  Budget own = { .download = budget, .encoding = budget->encoding };

  if (depth > ELECTOR_ARCHIVE_DEPTH_MAX)
    file->problem = g_strdup_printf (_ ("it exceeds the limit of %u nested archives"), ELECTOR_ARCHIVE_DEPTH_MAX);
  else if (depth > 1)
    unpack (file, data, budget, depth);
  else if (data == NULL || data->len <= ELECTOR_ARCHIVE_SIZE_MAX || spend (&own, 0, data->len, 0))
    unpack (file, data, &own, depth);
  if (own.excess != NULL)
    {
      g_ptr_array_set_size (file->children, 0);
      set_problem (file, own.excess);
    }
  g_free (own.excess);
}

/* --- Folders --- */

static ElectorFile *
read_path (ElectorFile *parent, const char *name, const char *path, gboolean follows_link, Budget *budget)
{
  gboolean is_link = !follows_link && elector_platform_is_link (path);
  ElectorFileKind kind = is_link                                      ? ELECTOR_FILE_LINK
                         : g_file_test (path, G_FILE_TEST_IS_DIR)     ? ELECTOR_FILE_FOLDER
                         : g_file_test (path, G_FILE_TEST_IS_REGULAR) ? ELECTOR_FILE_PLAIN
                                                                      : ELECTOR_FILE_LINK;
  ElectorFile *self = add_file (parent, name, kind);
  GStatBuf status;

  self->disk_path = g_strdup (path);
  self->given_encoding = budget->encoding;
  if ((may_be_source (self) || is_metadata (self)) && g_stat (path, &status) == 0)
    {
      self->is_too_large = (guint64) status.st_size > (is_metadata (self) ? METADATA_SIZE_MAX : FILE_SIZE_MAX);
      if (!elector_platform_can_read (path))
        set_problem (self, g_strerror (errno));
    }
  if (self->kind == ELECTOR_FILE_ARCHIVE && parent == NULL)
    unpack (self, NULL, budget, 0);
  else if (self->kind == ELECTOR_FILE_ARCHIVE)
    unpack_nested (self, NULL, budget, 1);
  return self;
}

/* Returns NULL if all names are UTF-8. */
static const char *
choose_encoding (GDir *entries, const char *given)
{
  g_autoptr (GPtrArray) names = g_ptr_array_new_with_free_func (g_free);
  const char *name = NULL;

  while ((name = g_dir_read_name (entries)) != NULL)
    if (!g_utf8_validate (name, -1, NULL))
      g_ptr_array_add (names, g_strdup (name));
  g_dir_rewind (entries);
  return names->len > 0 ? elector_name_encoding_choose (names, given) : NULL;
}

static void
read_folder (ElectorFile *self, Budget *budget, guint depth, gboolean follows_links)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (GDir) entries = g_dir_open (self->disk_path, 0, &error);
  const char *entry = NULL;

  if (entries == NULL || depth > FOLDER_DEPTH_MAX)
    {
      set_problem (self, entries == NULL ? error->message : _ ("its folders are nested too deeply"));
      return;
    }
  self->encoding = choose_encoding (entries, budget->encoding);
  while ((entry = g_dir_read_name (entries)) != NULL && spend (budget, 1, 0, 0))
    {
      g_autofree char *name =
          g_utf8_validate (entry, -1, NULL) ? g_strdup (entry) : elector_name_encoding_decode (entry, self->encoding);
      g_autofree char *path = g_build_filename (self->disk_path, entry, NULL);
      ElectorFile *child = skip_name (self, name) ? NULL : read_path (self, name, path, follows_links, budget);

      if (child != NULL && child->kind == ELECTOR_FILE_FOLDER)
        read_folder (child, budget, depth + 1, FALSE);
    }
}

static int
compare_names (gconstpointer a, gconstpointer b)
{
  return strcmp ((*(ElectorFile *const *) a)->name, (*(ElectorFile *const *) b)->name);
}

static void
sort_tree (ElectorFile *self)
{
  g_ptr_array_sort (self->children, compare_names);
  for (guint i = 0; i < self->children->len; i++)
    sort_tree (self->children->pdata[i]);
}

ElectorFile *
elector_file_read (const char *path, gboolean follows_top_links, const char *encoding)
{
  g_autofree char *name = elector_platform_use_slashes (g_utf8_make_valid (path, -1));
  g_autofree char *git = g_build_filename (path, ".git", NULL);
  g_autofree char *locale = NULL;
  Budget budget = { .encoding = encoding };
  ElectorFile *self = NULL;

  /* libarchive converts names to the locale's character set, and loses those that do not fit. */
  locale = elector_platform_use_utf8_locale ();
  self = read_path (NULL, name, path, TRUE, &budget);
  if (self->kind == ELECTOR_FILE_FOLDER)
    read_folder (self, &budget, 0, follows_top_links && !g_file_test (git, G_FILE_TEST_EXISTS));
  (void) setlocale (LC_CTYPE, locale);
  if (budget.excess != NULL)
    set_problem (self, budget.excess);
  g_free (budget.excess);
  sort_tree (self);
  return self;
}
