/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "lines-fixture.h"

#include <glib/gstdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

/* G_TEST_OPTION_ISOLATE_DIRS would provide this, but leaks on purpose, which the sanitizer reports. */
static char *temporary_folder;

static void
remove_tree (const char *path)
{
  g_autoptr (GDir) folder = g_file_test (path, G_FILE_TEST_IS_SYMLINK) ? NULL : g_dir_open (path, 0, NULL);
  const char *name;

  while (folder != NULL && (name = g_dir_read_name (folder)) != NULL)
    {
      g_autofree char *child = g_build_filename (path, name, NULL);

      remove_tree (child);
    }
  g_assert_no_errno (g_remove (path));
}

/* Returns a path in the test's private folder. */
static char *
make_path (const char *name)
{
  char *path = g_build_filename (temporary_folder, g_test_get_path (), name, NULL);
  g_autofree char *parent = g_path_get_dirname (path);

  g_assert_no_errno (g_mkdir_with_parents (parent, 0700));
  return path;
}

static void
write_file (const char *name, const char *text)
{
  g_autofree char *path = make_path (name);

  g_assert_true (g_file_set_contents_full (path, text, -1, G_FILE_SET_CONTENTS_NONE, 0600, NULL));
}

static Reading *
read_named (const char *name, GCancellable *cancellable)
{
  g_autofree char *path = make_path (name);
  g_autoptr (GFile) file = g_file_new_for_path (path);

  return read_inputs (&(ElectorLogInput) { .name = name, .file = file }, 1, cancellable);
}

static void
test_folder (void)
{
  g_autofree char *loop = make_path ("logs/pods/loop");
  g_autofree char *broken = make_path ("logs/broken");
  g_autofree char *fifo = make_path ("logs/fifo");

  write_file ("logs/z.log", "z\n");
  write_file ("logs/pods/etcd-0/logs/current.log", "p\n");
  write_file ("logs/a.log", "a\n");
  write_file ("logs/db", "\1\2\3\4\5\6");
  write_file ("logs/system.journal", "LPKSHHRH");
  g_assert_no_errno (symlink ("..", loop));
  g_assert_no_errno (symlink ("nowhere", broken));
  g_assert_no_errno (mkfifo (fifo, 0600));

  g_autoptr (Reading) reading = read_named ("logs", NULL);

  g_assert_no_errno (g_unlink (loop));
  g_assert_no_error (reading->error);
  g_assert_cmpstr (reading->files->str, ==, "logs/a.log\nlogs/pods/etcd-0/logs/current.log\nlogs/z.log\n");
  g_assert_cmpstr (reading->records->str, ==, "1:a\n1:p\n1:z\n");
  assert_contains (reading->notes->str, "logs/broken: skipped");
  assert_contains (reading->notes->str, "logs/db: skipped because it is not a text file");
  assert_contains (reading->notes->str, "journalctl --file");
}

static void
test_missing (void)
{
  g_autoptr (Reading) reading = read_named ("absent.log", NULL);

  g_assert_error (reading->error, G_IO_ERROR, G_IO_ERROR_NOT_FOUND);
  assert_contains (reading->error->message, "absent.log");
}

static gpointer
write_to_fifo (gpointer path)
{
  FILE *file = fopen (path, "w");

  fputs ("a\n", file);
  fclose (file);
  return NULL;
}

static void
test_fifo (void)
{
  g_autofree char *path = make_path ("fifo");

  g_assert_no_errno (mkfifo (path, 0600));

  GThread *writer = g_thread_new ("writer", write_to_fifo, path);
  g_autoptr (Reading) reading = read_named ("fifo", NULL);

  g_thread_join (writer);
  g_assert_cmpstr (reading->records->str, ==, "1:a\n");
}

static gboolean
is_main_thread_blocked (void)
{
  g_autofree char *status = NULL;

  g_assert_true (g_file_get_contents ("/proc/self/status", &status, NULL, NULL));
  return strstr (status, "\nState:\tS") != NULL;
}

static gpointer
cancel_when_blocked (gpointer cancellable)
{
  while (!is_main_thread_blocked ())
    g_usleep (1000);
  g_cancellable_cancel (cancellable);
  return NULL;
}

static void
test_cancel_silent_fifo (void)
{
  g_autofree char *path = make_path ("fifo");
  g_autoptr (GCancellable) cancellable = g_cancellable_new ();

  g_assert_no_errno (mkfifo (path, 0600));

  GThread *thread = g_thread_new ("cancel", cancel_when_blocked, cancellable);
  g_autoptr (Reading) reading = read_named ("fifo", cancellable);

  g_thread_join (thread);
  g_assert_error (reading->error, G_IO_ERROR, G_IO_ERROR_CANCELLED);
  g_assert_cmpstr (reading->notes->str, ==, "");
}

static void
test_archive_names (void)
{
  GString *gzip = compress_data (g_string_new ("a\n"), ARCHIVE_FILTER_GZIP);
  GString *zip = archive_data (ARCHIVE_FORMAT_ZIP, "b.log", g_string_new ("b\n"), NULL);
  GString *tar =
      archive_data (ARCHIVE_FORMAT_TAR_USTAR, "./d/a.log.gz", gzip, "db", g_string_new ("\1\2\3"), "c.zip", zip, NULL);
  g_autoptr (GString) data = compress_data (tar, ARCHIVE_FILTER_XZ);
  g_autoptr (Reading) reading = read_data (data);

  g_assert_cmpstr (reading->files->str, ==, "in/d/a.log.gz\nin/c.zip/b.log\n");
  g_assert_cmpstr (reading->notes->str, ==, "in/db: skipped because it is not a text file\n");
}

static GString *
make_log (void)
{
  GString *log = g_string_new (NULL);

  for (guint i = 0; i < 2000; i++)
    g_string_append_printf (log, "line %u\n", i * 7919);
  return log;
}

static void
test_truncated (void)
{
  static const int filters[] = { ARCHIVE_FILTER_GZIP, ARCHIVE_FILTER_XZ, ARCHIVE_FILTER_ZSTD, ARCHIVE_FILTER_BZIP2 };

  for (gsize i = 0; i < G_N_ELEMENTS (filters); i++)
    {
      GString *cut = compress_data (make_log (), filters[i]);
      g_autoptr (GString) data = archive_data (ARCHIVE_FORMAT_TAR_USTAR, "cut", g_string_truncate (cut, cut->len / 2),
                                               "whole", g_string_new ("last\n"), NULL);
      g_autoptr (Reading) reading = read_data (data);

      g_assert_no_error (reading->error);
      assert_contains (reading->notes->str, "in/cut: ");
      assert_contains (reading->records->str, "1:last\n");
      if (filters[i] == ARCHIVE_FILTER_GZIP)
        assert_contains (reading->records->str, "501:line 3959500\n");
    }
}

static void
test_truncated_archive (void)
{
  static const int formats[] = { ARCHIVE_FORMAT_TAR_USTAR, ARCHIVE_FORMAT_ZIP };

  for (gsize i = 0; i < G_N_ELEMENTS (formats); i++)
    {
      g_autoptr (GString) data = archive_data (formats[i], "whole", g_string_new ("first\n"), "cut", make_log (), NULL);
      g_autoptr (Reading) reading = read_data (g_string_truncate (data, data->len / 2));

      assert_contains (reading->records->str, "1:first\n1:line 0\n");
      assert_contains (reading->notes->str, "in/cut: could be read only in part");
    }
}

static void
test_gzip_members (void)
{
  g_autoptr (GString) data = compress_data (g_string_new ("a\n"), ARCHIVE_FILTER_GZIP);
  g_autoptr (GString) second = compress_data (g_string_new ("b\n"), ARCHIVE_FILTER_GZIP);

  g_string_append_len (data, second->str, (gssize) second->len);
  g_string_append_len (data, "\0\0\0", 3);

  g_autoptr (Reading) reading = read_data (data);

  g_assert_cmpstr (reading->records->str, ==, "1:a\n2:b\n");
  g_assert_cmpstr (reading->notes->str, ==, "");
}

static void
test_gzip_checksum (void)
{
  g_autoptr (GString) data = compress_data (make_log (), ARCHIVE_FILTER_GZIP);

  data->str[data->len - 8] ^= 1;

  g_autoptr (Reading) reading = read_data (data);

  assert_contains (reading->notes->str, "corrupt gzip data");
}

static gboolean
refuse_record (const ElectorLogRecord *record, gpointer n_calls, GError **error)
{
  (*(int *) n_calls)++;
  g_set_error_literal (error, G_IO_ERROR, G_IO_ERROR_FAILED, "refused");
  return FALSE;
}

static void
test_visitor_stops (void)
{
  g_autoptr (GInputStream) stream = g_memory_input_stream_new_from_data ("a\nb\n", 4, NULL);
  g_autoptr (GError) error = NULL;
  ElectorLogInput input = { .name = "-", .stream = stream };
  ElectorLogVisitor visitor = { .record = refuse_record };
  int n_calls = 0;

  g_assert_false (elector_log_read (&input, 1, &visitor, &n_calls, NULL, &error));
  g_assert_error (error, G_IO_ERROR, G_IO_ERROR_FAILED);
  g_assert_cmpint (n_calls, ==, 1);
}

int
main (int argc, char **argv)
{
  int status;

  g_test_init (&argc, &argv, NULL);
  temporary_folder = g_dir_make_tmp ("elector-logs-XXXXXX", NULL);
  g_assert_nonnull (temporary_folder);
  g_test_add_func ("/log-files/folder", test_folder);
  g_test_add_func ("/log-files/missing", test_missing);
  g_test_add_func ("/log-files/fifo", test_fifo);
  g_test_add_func ("/log-files/cancel-silent-fifo", test_cancel_silent_fifo);
  g_test_add_func ("/log-files/archive-names", test_archive_names);
  g_test_add_func ("/log-files/truncated", test_truncated);
  g_test_add_func ("/log-files/truncated-archive", test_truncated_archive);
  g_test_add_func ("/log-files/gzip-members", test_gzip_members);
  g_test_add_func ("/log-files/gzip-checksum", test_gzip_checksum);
  g_test_add_func ("/log-files/visitor-stops", test_visitor_stops);
  status = g_test_run ();
  remove_tree (temporary_folder);
  g_free (temporary_folder);
  return status;
}
