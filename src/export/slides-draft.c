/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A draft has the slides as they were loaded or made, and a group for each item. The key of a wording has the number of
 * its question, as in "ask-1". From release 1.12.0 on, a group has the time of its key event. */

#include "export/slides-private.h"

#include <glib/gi18n-lib.h>
#include <string.h>

static void
set_optional (GKeyFile *keys, const char *group, const char *key, const char *value)
{
  if (value != NULL)
    g_key_file_set_string (keys, group, key, value);
}

static void
write_draft_item (GKeyFile *keys, const char *group, const ElectorSlide *slide)
{
  set_optional (keys, group, "chosen", slide->is_chosen ? "true" : NULL);
  set_optional (keys, group, "title", slide->title);
  set_optional (keys, group, "text", slide->text);
  if (slide->question != ELECTOR_SLIDE_NO_QUESTION)
    g_key_file_set_integer (keys, group, "question", (int) slide->question);
  for (guint i = 0; i < ELECTOR_N_SLIDE_QUESTIONS; i++)
    for (guint k = 0; k < ELECTOR_N_SLIDE_WORDINGS; k++)
      {
        char key[16];

        g_snprintf (key, sizeof key, "%s-%u", elector_slide_wording_keys[k], i);
        set_optional (keys, group, key, slide->wording[i][k]);
      }
}

char *
elector_slides_format_draft (const ElectorSlides *self)
{
  g_autoptr (GKeyFile) keys = g_key_file_new ();
  g_autofree char *base = g_base64_encode (g_bytes_get_data (self->loaded, NULL), g_bytes_get_size (self->loaded));
  g_autofree char *uri = self->file != NULL ? g_file_get_uri (self->file) : NULL;

  set_optional (keys, ELECTOR_SLIDES_DRAFT_GROUP, "title", self->title);
  set_optional (keys, ELECTOR_SLIDES_DRAFT_GROUP, "file", uri);
  set_optional (keys, ELECTOR_SLIDES_DRAFT_GROUP, "base", base);
  g_key_file_set_boolean (keys, ELECTOR_SLIDES_DRAFT_GROUP, "keeps-steps", self->transcript != NULL);
  for (guint i = 0; i < self->n_items; i++)
    {
      g_autofree char *group = g_strdup_printf ("item %u", i);

      write_draft_item (keys, group, &self->items[i]);
      if (self->transcript != NULL && self->items[i].is_chosen)
        g_key_file_set_string (keys, group, "text", elector_slide_get_text (&self->items[i]));
      if (self->run != NULL && g_key_file_has_group (keys, group))
        g_key_file_set_int64 (keys, group, "time", self->items[i].time);
    }
  return g_key_file_to_data (keys, NULL, NULL);
}

static void
read_draft_item (const ElectorSlides *self, GKeyFile *keys, const char *group, ElectorSlide *slide)
{
  g_autofree char *loaded_text = g_steal_pointer (&slide->text);
  g_autofree char *text = g_key_file_get_string (keys, group, "text", NULL);

  elector_slide_clear_texts (slide);
  slide->title = g_key_file_get_string (keys, group, "title", NULL);
  if (self->transcript == NULL)
    {
      slide->text = g_steal_pointer (&text);
      slide->is_chosen = g_key_file_get_boolean (keys, group, "chosen", NULL);
      slide->question = (guint) g_key_file_get_integer (keys, group, "question", NULL) % ELECTOR_N_SLIDE_QUESTIONS;
    }
  else if (text == NULL) /* A kept step does not follow the caption of its event, which may have changed. */
    slide->text = g_steal_pointer (&loaded_text);
  else if (g_strcmp0 (text, elector_slide_get_text (slide)) != 0)
    slide->text = g_steal_pointer (&text);
  for (guint i = 0; i < ELECTOR_N_SLIDE_QUESTIONS; i++)
    for (guint k = 0; k < ELECTOR_N_SLIDE_WORDINGS; k++)
      {
        char key[16];

        g_snprintf (key, sizeof key, "%s-%u", elector_slide_wording_keys[k], i);
        slide->wording[i][k] = g_key_file_get_string (keys, group, key, NULL);
      }
}

/* Returns the first item from first on that is a slide, or G_MAXUINT. */
static guint
find_next_slide (const ElectorSlides *self, guint first)
{
  for (guint i = first; i < self->n_items; i++)
    if (self->items[i].is_chosen)
      return i;
  return G_MAXUINT;
}

/* Returns the item for a group without a time, or G_MAXUINT. The number of an event without a slide counts only if no
 * correction concerns the run, and no slide shows that the numbers have changed. */
static guint
find_numbered_item (const ElectorSlides *self, guint number)
{
  gboolean numbers_hold = self->run != NULL && !elector_slides_may_be_outdated (elector_run_get_scenario (self->run));

  for (guint i = find_next_slide (self, 0); i != G_MAXUINT; i = find_next_slide (self, i + 1))
    {
      if (self->items[i].number == number)
        return i;
      numbers_hold &= self->items[i].number == i;
    }
  return numbers_hold && number < self->n_items ? number : G_MAXUINT;
}

static gboolean
keeps_steps (GKeyFile *keys)
{
  return g_key_file_get_boolean (keys, ELECTOR_SLIDES_DRAFT_GROUP, "keeps-steps", NULL);
}

/* Returns the item that a group is about, or G_MAXUINT. self still has the slides as they were loaded. A draft that
 * keeps their steps has a chosen group for each of them, in order. */
static guint
find_item (const ElectorSlides *self, GKeyFile *keys, const char *group, guint number, ElectorSlideMatch previous)
{
  ElectorTime time = g_key_file_get_int64 (keys, group, "time", NULL);
  guint next_slide = find_next_slide (self, previous.next_item);
  guint item = 0;

  if (keeps_steps (keys) && g_key_file_get_boolean (keys, group, "chosen", NULL))
    return next_slide;
  if (self->run != NULL && g_key_file_has_key (keys, group, "time", NULL))
    item = elector_slides_find_event (self, previous, number, (ElectorRange) { time, time });
  else
    item = find_numbered_item (self, number);
  if (item < previous.next_item || (keeps_steps (keys) && item >= next_slide))
    return G_MAXUINT;
  return item;
}

/* Reads the group of an item. A kept step also keeps its question, but another release may tell its kind differently.
 * Returns FALSE if the step has no place for the group's question. */
static gboolean
restore_item (const ElectorSlides *self, GKeyFile *keys, const char *group, ElectorSlide *slide)
{
  guint question = (guint) g_key_file_get_integer (keys, group, "question", NULL) % ELECTOR_N_SLIDE_QUESTIONS;
  gboolean asks = slide->wording[slide->question][ELECTOR_SLIDE_ASK] != NULL;

  read_draft_item (self, keys, group, slide);
  if (question == slide->question || !asks)
    return question == slide->question || question == ELECTOR_SLIDE_NO_QUESTION;
  for (guint k = 0; k < ELECTOR_N_SLIDE_WORDINGS; k++)
    {
      g_free (slide->wording[slide->question][k]);
      slide->wording[slide->question][k] = g_steal_pointer (&slide->wording[question][k]);
    }
  return TRUE;
}

static void
append_line (GString *text, const char *line)
{
  if (line != NULL && *line != '\0')
    g_string_append_printf (text, "%s%s", text->len > 0 ? "\n" : "", line);
}

/* Adds what was typed in a group to the text of the last slide. */
static void
keep_lost_item (ElectorSlides *self, GKeyFile *keys, const char *group)
{
  ElectorSlide *last = &self->items[self->n_items - 1];
  ElectorSlide lost = { 0 };
  GString *text = NULL;

  while (last > self->items && !last->is_chosen)
    last--;
  read_draft_item (self, keys, group, &lost);
  text = g_string_new (elector_slide_get_text (last));
  append_line (text, lost.title);
  append_line (text, lost.text);
  for (guint i = 0; i < ELECTOR_N_SLIDE_QUESTIONS; i++)
    for (guint k = 0; k < ELECTOR_N_SLIDE_WORDINGS; k++)
      append_line (text, lost.wording[i][k]);
  elector_slide_clear_texts (&lost);
  g_free (last->text);
  last->text = g_string_free (text, FALSE);
  last->is_chosen = TRUE;
}

static void
read_draft_items (ElectorSlides *self, GKeyFile *keys)
{
  g_auto (GStrv) groups = g_key_file_get_groups (keys, NULL);
  g_autofree const char **found = g_new0 (const char *, self->n_items);
  g_autoptr (GPtrArray) lost = g_ptr_array_new ();
  ElectorSlideMatch match = { 0 };

  for (char **group = groups; *group != NULL; group++)
    {
      guint number = 0;
      guint item = 0;

      if (!g_str_has_prefix (*group, "item "))
        continue;
      number = (guint) g_ascii_strtoull (*group + strlen ("item "), NULL, 10);
      item = find_item (self, keys, *group, number, match);
      if (item == G_MAXUINT)
        {
          g_ptr_array_add (lost, *group);
          continue;
        }
      found[item] = *group;
      match = (ElectorSlideMatch) { item + 1, number + 1 };
    }
  if (!keeps_steps (keys))
    elector_slides_release_steps (self);
  for (guint i = 0; i < self->n_items; i++)
    if (!restore_item (self, keys, found[i] != NULL ? found[i] : "absent", &self->items[i]))
      g_ptr_array_add (lost, (gpointer) found[i]);
  for (guint i = 0; i < lost->len; i++)
    keep_lost_item (self, keys, lost->pdata[i]);
  if (lost->len > 0)
    self->notice = g_strdup (_ ("The run may have changed since this draft was written, so some slides have lost their "
                                "key events. Whatever you typed on them is now on the last slide."));
}

/* Returns the notice for the slides that the draft began with, or NULL. */
static char *
format_base_notice (const ElectorSlides *self)
{
  g_autoptr (ElectorLesson) lesson = elector_lesson_new_from_data (
      g_bytes_get_data (self->loaded, NULL), (gssize) g_bytes_get_size (self->loaded), _ ("Slides"), NULL);

  return lesson != NULL ? elector_slides_format_notice (lesson) : NULL;
}

ElectorSlides *
elector_slides_load_draft (GFile *file, GError **error)
{
  g_autoptr (GKeyFile) keys = g_key_file_new ();
  g_autofree char *base = NULL, *uri = NULL, *title = NULL;
  g_autoptr (GFile) origin = NULL;
  ElectorSlides *self = NULL;
  gsize length = 0;

  if (!g_key_file_load_from_file (keys, g_file_peek_path (file), G_KEY_FILE_NONE, error)
      || (title = g_key_file_get_string (keys, ELECTOR_SLIDES_DRAFT_GROUP, "title", error)) == NULL
      || (base = g_key_file_get_string (keys, ELECTOR_SLIDES_DRAFT_GROUP, "base", error)) == NULL)
    return NULL;
  uri = g_key_file_get_string (keys, ELECTOR_SLIDES_DRAFT_GROUP, "file", NULL);
  origin = uri != NULL ? g_file_new_for_uri (uri) : NULL;
  if (strlen (base) > 1)
    g_base64_decode_inplace (base, &length);
  self = elector_slides_parse (g_bytes_new_take (g_steal_pointer (&base), length), origin, error);
  if (self == NULL)
    return NULL;
  g_free (self->title);
  self->title = g_steal_pointer (&title);
  read_draft_items (self, keys);
  if (self->notice == NULL)
    self->notice = format_base_notice (self);
  return self;
}
