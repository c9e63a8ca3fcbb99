/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A page that can be shown in presentation mode. The window hides its header bar, gets the style class "hall" and a
 * font that grows with the screen, and passes the keys of a presenter's remote to the page. */

#pragma once

#include <gtk/gtk.h>

#define ELECTOR_TYPE_PRESENTABLE (elector_presentable_get_type ())
G_DECLARE_INTERFACE (ElectorPresentable, elector_presentable, ELECTOR, PRESENTABLE, GtkWidget)

typedef enum
{
  ELECTOR_PRESENTATION_OFF,
  ELECTOR_PRESENTATION_SLIDE,    /* only what the audience needs */
  ELECTOR_PRESENTATION_CONTROLS, /* the same, and the controls, because the pointer has just moved */
} ElectorPresentation;

struct _ElectorPresentableInterface
{
  GTypeInterface parent;

  /* The picture should not move between SLIDE and CONTROLS. */
  void (*present) (ElectorPresentable *self, ElectorPresentation presentation);

  void (*next) (ElectorPresentable *self);     /* Page Down */
  void (*previous) (ElectorPresentable *self); /* Page Up */

  /* Home and End. Returns FALSE if the key keeps its usual meaning. May be NULL. */
  gboolean (*jump) (ElectorPresentable *self, gboolean to_last);

  /* Whether the page has nothing more to show. The next one of several opened files then takes the place of next().
   * May be NULL. */
  gboolean (*is_at_end) (ElectorPresentable *self);

  /* Whether previous() has nothing to go back to. If the course has led to this page, its last slide is then shown.
   * May be NULL. */
  gboolean (*is_at_start) (ElectorPresentable *self);

  /* Its controls include the button below. Otherwise the window shows one in its corner. */
  gboolean has_leave_button;
};

GtkWidget *elector_presentable_new_leave_button (void);
