/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The pen for the screen: it writes to a GtkSnapshot. Signs are drawn once and then only moved, which costs
 * nearly nothing. */

#pragma once

#include "scene/pen.h"

#include <gtk/gtk.h>

typedef struct
{
  ElectorPen pen;
  GtkWidget *widget;     /* borrowed: whose font, colors and scale it has */
  GtkSnapshot *snapshot; /* borrowed, what is painted on now */
  GHashTable *signs;     /* of GskRenderNode by ElectorSign */
  double n_pixels;       /* that they have together */
} ElectorScreenPen;

void elector_screen_pen_init (ElectorScreenPen *self, GtkWidget *widget);
void elector_screen_pen_clear (ElectorScreenPen *self);
ElectorPen *elector_screen_pen_begin (ElectorScreenPen *self, GtkSnapshot *snapshot);

/* A pen that draws with cairo: for pictures with many lines, which seldom change, and for small ones. */
void elector_drawing_begin (ElectorPen *pen, GtkWidget *widget, cairo_t *cr);
void elector_drawing_begin_snapshot (ElectorPen *pen, GtkWidget *widget, GtkSnapshot *snapshot);
void elector_drawing_end (ElectorPen *pen);

/* The user's theme and text size. */
ElectorTheme elector_theme_get (void);
void elector_theme_install (GdkDisplay *display);
void elector_palette_load (ElectorPalette *self, GtkWidget *widget);
GdkRGBA elector_color_get_rgba (ElectorColor color);
double elector_screen_pen_get_slide_scale (ElectorPen *pen, GtkWidget *widget);
double elector_get_text_scale (GtkWidget *widget);

/* Pictures that are drawn once and copied at each frame. */
cairo_t *elector_stamp_begin (const graphene_rect_t *bounds, int scale);
GskRenderNode *elector_stamp_end (cairo_t *cr, const graphene_rect_t *bounds);
