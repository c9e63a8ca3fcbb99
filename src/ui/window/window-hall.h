/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Presentation mode: the current page fills the screen, and follows the keys of a presenter's remote. What it shows, and
 * what the keys do, is up to the page; see ElectorPresentable. Several files are presented in turn. */

#pragma once

#include "session/elector-player.h"
#include "ui/widgets/elector-presentable.h"

typedef struct
{
  GtkWidget *window;        /* borrowed, like the next three */
  GtkWidget *header;        /* hidden in presentation mode, and so is what is visible together with it */
  ElectorPresentable *page; /* the current one, or NULL if that cannot be presented */
  ElectorPlayer *player;    /* of that page */
  GtkWidget *shield;        /* suppresses tooltips; a child of the window */
  double x;                 /* where the pointer was last */
  double y;
  GtkCssProvider *sizes;
  int font_size; /* in those, in pixels */
  guint hide; /* the controls, after a while */
  gboolean on;
  gboolean follows_course; /* Page Down has led from the last lesson to the current page */
  gboolean resumes; /* it played when the picture was blanked */
  GtkWidget *leave; /* the button for pages that have none */
} ElectorHall;

/* The content of the window must be a GtkOverlay. */
void elector_hall_init (ElectorHall *self, GtkWidget *window, GtkWidget *header);
void elector_hall_clear (ElectorHall *self);
void elector_hall_set_page (ElectorHall *self, GtkWidget *page, ElectorPlayer *player);
void elector_hall_set_on (ElectorHall *self, gboolean on);
