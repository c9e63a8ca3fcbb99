/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Edited text is never lost, whatever happens to its files. */

#include "protocols/registry.h"
#include "session/draft-folder.h"
#include "session/file-link.h"
#include "session/line-diff.h"

#include "editor-fixture.h"

#include <string.h>

typedef struct
{
  char *root;
  char *folder; /* of the drafts */
  GFile *file;  /* of the user */
} Fixture;

static void
set_up (Fixture *self, gconstpointer data)
{
  self->root = g_dir_make_tmp ("elector-drafts-XXXXXX", NULL);
  self->folder = g_build_filename (self->root, "drafts", NULL);
  self->file = g_file_new_build_filename (self->root, "ada.py", NULL);
}

static void
tear_down (Fixture *self, gconstpointer data)
{
  editor_fixture_remove_folder (self->root);
  g_object_unref (self->file);
  g_free (self->folder);
  g_free (self->root);
}

static void
write_file (Fixture *self, const char *text)
{
  g_assert_true (g_file_set_contents (g_file_peek_path (self->file), text, -1, NULL));
}

#define assert_file(folder, name, expected) \
  G_STMT_START \
  { \
    g_autofree char *found = editor_fixture_read (folder, name); \
    g_assert_cmpstr (found, ==, expected); \
  } \
  G_STMT_END

static void
wait_for_file (const char *folder, const char *name, const char *expected)
{
  for (;;)
    {
      g_autofree char *found = editor_fixture_read (folder, name);

      if (g_strcmp0 (found, expected) == 0)
        return;
      g_main_context_iteration (NULL, TRUE);
    }
}

/* The text is written without any further call, so a crash does not lose it; and a second draft gets its own file. */
static void
test_autosave (Fixture *self, gconstpointer data)
{
  const ElectorProtocol *bully = elector_registry_find_protocol ("bully");
  g_autoptr (ElectorDraft) first = elector_draft_new (self->folder, "my-bully.py", "a", bully, 2), second = NULL;
  g_autoptr (ElectorDraft) later = NULL;
  guint32 rules;

  elector_draft_set_text (first, "def broken(");
  wait_for_file (self->folder, "my-bully.py", "def broken(");
  second = elector_draft_new (self->folder, "my-bully.py", "b", NULL, 0);
  g_assert_cmpstr (elector_draft_get_name (second), ==, "my-bully-2.py");
  later = elector_draft_new_stored (self->folder, "my-bully.py", NULL);
  g_assert_cmpstr (elector_draft_get_text (later), ==, "def broken(");
  g_assert_true (elector_draft_get_origin (later, &rules) == bully);
  g_assert_cmpuint (rules, ==, 2);
  elector_draft_set_text (second, "last key");
  g_clear_object (&second);
  assert_file (self->folder, "my-bully-2.py", "last key");
}

static void
assert_news (ElectorDraft *draft, const char *part)
{
  g_autofree char *news = elector_draft_steal_news (draft);

  if (part == NULL)
    g_assert_null (news);
  else
    g_assert_nonnull (strstr (news, part));
}

static void
assert_no_drafts (Fixture *self)
{
  g_auto (GStrv) names = elector_draft_folder_list (self->folder);

  g_assert_cmpstr (names[0], ==, NULL);
}

/* Leaves the file with "one", and "two" as its unsaved change. Nothing is flushed, as in a crash. */
static void
crash_after_edit (Fixture *self)
{
  g_autoptr (ElectorDraft) draft = NULL;
  g_auto (ElectorFileLink) link = { 0 };

  write_file (self, "one");
  draft = elector_draft_new_for_file (self->folder, self->file, NULL);
  elector_draft_set_text (draft, "two");
  while (!elector_file_link_read (&link, self->folder, self->file))
    g_main_context_iteration (NULL, TRUE);
  elector_draft_abandon (draft);
}

/* Unsaved changes come back as changes to the file, not as a second algorithm. */
static void
test_linked_file (Fixture *self, gconstpointer data)
{
  g_autoptr (ElectorDraft) draft = NULL;

  crash_after_edit (self);
  assert_file (self->root, "ada.py", "one");
  assert_no_drafts (self);
  draft = elector_draft_new_for_file (self->folder, self->file, NULL);
  g_assert_cmpstr (elector_draft_get_text (draft), ==, "two");
  g_assert_true (elector_draft_has_unsaved_changes (draft));
  assert_news (draft, "restored");
  g_assert_true (elector_draft_save (draft, self->file, NULL));
  assert_file (self->root, "ada.py", "two");
  g_clear_object (&draft);

  /* A saved file may be changed between sessions. */
  write_file (self, "three");
  draft = elector_draft_new_for_file (self->folder, self->file, NULL);
  g_assert_cmpstr (elector_draft_get_text (draft), ==, "three");
  g_assert_false (elector_draft_has_unsaved_changes (draft));
  assert_news (draft, NULL);
  assert_no_drafts (self);
}

static void
test_changed_between_sessions (Fixture *self, gconstpointer data)
{
  g_autoptr (ElectorDraft) draft = NULL;

  crash_after_edit (self);
  write_file (self, "theirs");
  draft = elector_draft_new_for_file (self->folder, self->file, NULL);
  g_assert_cmpstr (elector_draft_get_text (draft), ==, "theirs");
  assert_news (draft, "Ada backup");
  assert_file (self->folder, "ada-backup.py", "two");
}

/* Even a file that was only looked at survives its deletion. */
static void
test_deleted_file (Fixture *self, gconstpointer data)
{
  g_autoptr (ElectorDraft) draft = NULL;

  write_file (self, "one");
  draft = elector_draft_new_for_file (self->folder, self->file, NULL);
  g_assert_true (g_file_delete (self->file, NULL, NULL));
  while (!elector_draft_has_unsaved_changes (draft))
    g_main_context_iteration (NULL, TRUE);
  assert_news (draft, "moved or deleted");
  g_clear_object (&draft);
  draft = elector_draft_new_for_file (self->folder, self->file, NULL);
  g_assert_cmpstr (elector_draft_get_text (draft), ==, "one");
  g_assert_true (elector_draft_has_unsaved_changes (draft));
  g_assert_true (elector_draft_save (draft, self->file, NULL));
  assert_file (self->root, "ada.py", "one");
  g_assert_false (elector_draft_has_unsaved_changes (draft));

  /* What another program has written in another encoding is kept too. */
  write_file (self, "# \xe4");
  elector_draft_check_file (draft);
  assert_news (draft, "ada.py:1: ");
  g_assert_true (elector_draft_save (draft, self->file, NULL));
  assert_file (self->root, "ada-backup.py", "# \xe4");
}

static void
test_save_over (Fixture *self, gconstpointer data)
{
  g_autoptr (ElectorDraft) draft = NULL;
  g_autoptr (GFile) own = g_file_new_build_filename (self->folder, "b.py", NULL);

  crash_after_edit (self);
  draft = elector_draft_new (self->folder, "a.py", "other", NULL, 0);
  g_assert_true (elector_draft_save (draft, self->file, NULL));
  assert_file (self->folder, "a.py", NULL);
  assert_file (self->folder, "a-backup.py", "two");
  g_clear_object (&draft);

  /* The draft's own place in the folder is a file like any other. */
  draft = elector_draft_new (self->folder, "b.py", "mine", NULL, 0);
  g_assert_true (elector_draft_save (draft, own, NULL));
  assert_file (self->folder, "b.py", "mine");
}

static void
test_other_editor (Fixture *self, gconstpointer data)
{
  g_autoptr (ElectorDraft) draft = NULL;

  write_file (self, "one");
  draft = elector_draft_new_for_file (self->folder, self->file, NULL);
  write_file (self, "two");
  while (!g_str_equal (elector_draft_get_text (draft), "two"))
    g_main_context_iteration (NULL, TRUE);
  assert_file (self->folder, "ada-backup.py", NULL);

  elector_draft_set_text (draft, "mine");
  write_file (self, "theirs");
  elector_draft_check_file (draft);
  g_assert_cmpstr (elector_draft_get_text (draft), ==, "theirs");
  assert_file (self->folder, "ada-backup.py", "mine");

  /* Saving before the other change has been noticed keeps that too. */
  elector_draft_set_text (draft, "mine again");
  write_file (self, "theirs again");
  g_assert_true (elector_draft_save (draft, self->file, NULL));
  assert_file (self->folder, "ada-backup-2.py", "theirs again");
}

static void
test_remove (Fixture *self, gconstpointer data)
{
  g_autoptr (ElectorDraft) draft = elector_draft_new (self->folder, "a.py", "old", NULL, 0), other = NULL;

  elector_draft_set_text (draft, "new");
  g_assert_true (elector_draft_remove (draft, NULL));
  assert_file (self->folder, "a.py", NULL);
  assert_file (self->folder, ".removed/a.py", "new");
  other = elector_draft_new (self->folder, "a.py", "other", NULL, 0);
  g_assert_true (elector_draft_restore (draft, NULL));
  assert_file (self->folder, "a.py", "other");
  assert_file (self->folder, "a-2.py", "new");
}

/* Deleting an unchanged copy of a listing must not take along what another program has just written there. */
static void
test_delete_edited_copy (Fixture *self, gconstpointer data)
{
  g_autoptr (ElectorDraft) draft = elector_draft_new (self->folder, "a.py", "listing", NULL, 0);

  g_assert_true (elector_draft_folder_write (self->folder, "a.py", "theirs", FALSE, NULL));
  elector_draft_delete (draft);
  assert_file (self->folder, "a.py", "theirs");
}

static void
test_unwritable (Fixture *self, gconstpointer data)
{
  g_autoptr (ElectorDraft) draft = NULL;

  g_assert_true (g_file_set_contents (self->folder, "not a folder", -1, NULL));
  draft = elector_draft_new (self->folder, "a.py", "old", NULL, 0);
  elector_draft_set_text (draft, "new");
  g_assert_false (elector_draft_flush (draft));
  g_assert_true (elector_draft_save (draft, self->file, NULL));
  g_assert_true (elector_draft_flush (draft));
  assert_file (self->root, "ada.py", "new");
}

static void
test_read (Fixture *self, gconstpointer data)
{
  g_autoptr (GError) error = NULL;
  g_autofree char *text = NULL;

  write_file (self, "\xef\xbb\xbf"
                    "a\r\nb\rc\n");
  text = elector_draft_read_file (self->file, 100, NULL);
  g_assert_cmpstr (text, ==, "a\nb\nc\n");
  g_assert_null (elector_draft_read_file (self->file, 5, NULL));
  write_file (self, "a\n# \xe4\n");
  g_assert_null (elector_draft_read_file (self->file, 100, &error));
  g_assert_nonnull (strstr (error->message, "ada.py:2: "));
}

/* The user's file keeps its declared encoding, and the autosaved copies survive a character that the encoding lacks. */
static void
test_coding_line (Fixture *self, gconstpointer data)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (ElectorDraft) draft = NULL;
  g_autoptr (ElectorDraft) resumed = NULL;
  g_autoptr (ElectorDraft) unlinked = elector_draft_new (self->folder, "a.py", "", NULL, 0);
  g_autoptr (ElectorDraft) stored = NULL;
  const char *unfit = "# coding: cp1251\n# Да\n# 好\n";

  write_file (self, "# coding: cp1251\n# \xc4\xe0\n");
  draft = elector_draft_new_for_file (self->folder, self->file, &error);
  g_assert_no_error (error);
  g_assert_cmpstr (elector_draft_get_text (draft), ==, "# coding: cp1251\n# Да\n");
  elector_draft_set_text (draft, "# coding: cp1251\n# Да!\n");
  g_assert_true (elector_draft_save (draft, self->file, NULL));
  assert_file (self->root, "ada.py", "# coding: cp1251\n# \xc4\xe0!\n");

  elector_draft_set_text (draft, unfit);
  g_assert_false (elector_draft_save (draft, self->file, &error));
  g_assert_nonnull (strstr (error->message, "ada.py:3: "));
  assert_file (self->root, "ada.py", "# coding: cp1251\n# \xc4\xe0!\n");
  g_assert_true (elector_draft_flush (draft));
  resumed = elector_draft_new_for_file (self->folder, self->file, NULL);
  g_assert_cmpstr (elector_draft_get_text (resumed), ==, unfit);

  elector_draft_set_text (unlinked, unfit);
  g_assert_true (elector_draft_flush (unlinked));
  stored = elector_draft_new_stored (self->folder, "a.py", NULL);
  g_assert_cmpstr (elector_draft_get_text (stored), ==, unfit);
}

static char *
make_text (GRand *rand)
{
  GString *text = g_string_new ("x");

  for (int n = g_rand_int_range (rand, 0, 12); n > 0; n--)
    g_string_append_printf (text, "\n%c", g_rand_int_range (rand, 'a', 'e'));
  return g_string_free (text, FALSE);
}

/* Both texts can be read back from their difference, and it is minimal for a moved line. */
static void
test_diff (void)
{
  g_autoptr (GRand) rand = g_rand_new_with_seed (1);
  g_autoptr (GArray) moved = elector_line_diff ("a\nb\nc\nd", "b\nc\nd\na");

  g_assert_cmpuint (moved->len, ==, 5);
  for (guint round = 0; round < 500; round++)
    {
      g_autofree char *old = make_text (rand), *new = make_text (rand);
      g_autoptr (GArray) diff = elector_line_diff (old, new);
      g_autoptr (GString) before = g_string_new (NULL), after = g_string_new (NULL);
      guint n_lines = 0;

      for (guint i = 0; i < diff->len; i++)
        {
          const ElectorDiffLine *line = &g_array_index (diff, ElectorDiffLine, i);

          g_assert_cmpuint (line->line, ==, n_lines);
          if (line->kind != ELECTOR_DIFF_ADDED)
            g_string_append_printf (before, "\n%s", line->text);
          if (line->kind != ELECTOR_DIFF_REMOVED)
            g_string_append_printf (after, "\n%s", line->text);
          n_lines += line->kind != ELECTOR_DIFF_REMOVED;
        }
      g_assert_cmpstr (before->str + 1, ==, old);
      g_assert_cmpstr (after->str + 1, ==, new);
    }
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add ("/drafts/autosave", Fixture, NULL, set_up, test_autosave, tear_down);
  g_test_add ("/drafts/linked-file", Fixture, NULL, set_up, test_linked_file, tear_down);
  g_test_add ("/drafts/changed-between-sessions", Fixture, NULL, set_up, test_changed_between_sessions, tear_down);
  g_test_add ("/drafts/deleted-file", Fixture, NULL, set_up, test_deleted_file, tear_down);
  g_test_add ("/drafts/save-over", Fixture, NULL, set_up, test_save_over, tear_down);
  g_test_add ("/drafts/other-editor", Fixture, NULL, set_up, test_other_editor, tear_down);
  g_test_add ("/drafts/remove", Fixture, NULL, set_up, test_remove, tear_down);
  g_test_add ("/drafts/coding-line", Fixture, NULL, set_up, test_coding_line, tear_down);
  g_test_add ("/drafts/delete-edited-copy", Fixture, NULL, set_up, test_delete_edited_copy, tear_down);
  g_test_add ("/drafts/unwritable", Fixture, NULL, set_up, test_unwritable, tear_down);
  g_test_add ("/drafts/read", Fixture, NULL, set_up, test_read, tear_down);
  g_test_add_func ("/drafts/diff", test_diff);
  return g_test_run ();
}
