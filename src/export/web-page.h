/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A web page that plays, for a lesson or a run: one file that needs no network.
 *
 * Its document has the texts and a still of each step, which is all that remains without scripts. The player
 * (web/player.js, which also declares the types of its data) unpacks a recording of every step in both forms.
 *
 * A page is a recording so that no algorithm, layout or feedback text has to exist in JavaScript too. Each frame is
 * stored as its difference from the frame before. */

#pragma once

#include "export/picture.h"
#include "export/svg-recorder.h"

typedef struct
{
  ElectorSvgRecorder *recorder;
  GString *body;
  json_t *data; /* for the player */
  guint n_frames;
  gboolean *has_stills; /* or NULL; set when an animation is past a limit */
  char *checksum;       /* of its steps, once it is finished; the key under which a browser stores the progress */
} ElectorWebPage;

ElectorWebPage *elector_web_page_new (gboolean *has_stills);
void elector_web_page_free (ElectorWebPage *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (ElectorWebPage, elector_web_page_free)

/* Fills in a layout for each form; see elector_picture_layout_init(). */
void elector_web_page_lay_out (ElectorPictureLayout *layouts, const ElectorPictureParts *parts,
                               const ElectorLessonPicture *last, const ElectorLessonPicture *first);

/* Appends markup to the body. The arguments are escaped. */
void elector_web_page_printf (ElectorWebPage *self, const char *format, ...) G_GNUC_PRINTF (2, 3);

/* A step has a title, which may be NULL, a still, and paragraphs of a CSS class. Its data is taken over. */
void elector_web_page_begin_step (ElectorWebPage *self, const char *title, const ElectorPictureLayout *layouts,
                                  const ElectorLessonPicture *still);
void elector_web_page_add_text (ElectorWebPage *self, const char *css_class, const char *text,
                                const ElectorLessonPicture *picture);
void elector_web_page_end_step (ElectorWebPage *self, json_t *data);

/* Returns a text as HTML, or NULL for NULL. Nodes are marked as they look in picture, unless that is NULL. */
char *elector_web_page_mark_text (ElectorWebPage *self, const char *text, const ElectorLessonPicture *picture);

/* Returns the file. The title links to home, unless that is NULL. A page without steps is an index. */
GBytes *elector_web_page_finish (ElectorWebPage *self, const char *title, const char *subtitle, const char *home);

/* Returns the translated sentence that states the limits of animations. */
char *elector_web_page_describe_limits (void);

typedef struct ElectorWebAnimation ElectorWebAnimation;

/* layouts is borrowed. */
ElectorWebAnimation *elector_web_animation_begin (ElectorWebPage *page, const ElectorPictureLayout *layouts);

/* Adds a frame. Past a limit it drops all frames instead, and returns FALSE. */
gboolean elector_web_animation_add (ElectorWebAnimation *self, const ElectorLessonPicture *picture);
void elector_web_animation_drop_frames (ElectorWebAnimation *self);

/* Adds the last frame, frees the animation, and returns its data. */
json_t *elector_web_animation_end (ElectorWebAnimation *self, const ElectorLessonPicture *last);
