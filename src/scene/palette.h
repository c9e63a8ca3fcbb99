/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The colors of everything: the pictures, the window's style sheet, the code view and the exported pages.
 *
 * Gold leads, blue follows, and violet wants to lead. A message has the color of what it is about. In every theme, text
 * has a contrast of at least 4.5:1 and graphics of at least 3:1, as WCAG 2.1 AA requires; tests/scene/test-contrast.c
 * lists the pairs. Gold is too light for a light background, so it is only a fill, and has an edge.
 *
 * Elector keeps its own blue instead of the desktop's accent color, whose contrast can be too low. */

#pragma once

#include <cairo.h>
#include <glib.h>

#define ELECTOR_N_CURVE_COLORS 6

/* The lowest opacity at which a colored line still has enough contrast. Text is always opaque. */
#define ELECTOR_LINE_ALPHA 0.8

/* The highest opacity of a color behind text in FOREGROUND. */
#define ELECTOR_TINT_ALPHA 0.3

typedef enum
{
  ELECTOR_THEME_LIGHT,
  ELECTOR_THEME_DARK,
  ELECTOR_THEME_HIGH_CONTRAST,
  ELECTOR_THEME_HIGH_CONTRAST_DARK,
  ELECTOR_N_THEMES
} ElectorTheme;

typedef enum
{
  ELECTOR_COLOR_FOREGROUND,
  ELECTOR_COLOR_BACKGROUND,
  ELECTOR_COLOR_DIM,     /* secondary and faded text */
  ELECTOR_COLOR_OUTLINE, /* links, and the borders of empty things */
  ELECTOR_COLOR_CUT,
  ELECTOR_COLOR_LEADER,
  ELECTOR_COLOR_LEADER_EDGE, /* replaces LEADER in lines */
  ELECTOR_COLOR_ON_LEADER,
  ELECTOR_COLOR_FOLLOWER,
  ELECTOR_COLOR_CANDIDATE,
  ELECTOR_COLOR_ON_MESSAGE, /* text on any other fill */
  ELECTOR_COLOR_ANSWER,
  ELECTOR_COLOR_HEARTBEAT,
  ELECTOR_COLOR_WARNING,
  ELECTOR_COLOR_FOCUS, /* of what a lesson's step is about */
  ELECTOR_COLOR_TEAL,  /* these three only tell terms apart */
  ELECTOR_COLOR_PINK,
  ELECTOR_COLOR_SLATE,
  ELECTOR_COLOR_CURVE, /* of the first curve of a plot; the next curves have the next colors */

  /* Widgets */
  ELECTOR_COLOR_ACCENT = ELECTOR_COLOR_CURVE + ELECTOR_N_CURVE_COLORS,
  ELECTOR_COLOR_ACCENT_FILL, /* behind white text */

  /* The code view */
  ELECTOR_COLOR_CODE_BACKGROUND,
  ELECTOR_COLOR_CODE_LAST_LINE, /* behind the line that ran last */
  ELECTOR_COLOR_CODE_RUN_LINE,
  ELECTOR_COLOR_CODE_SELECTED_LINE,
  ELECTOR_COLOR_CODE_TEXT,
  ELECTOR_COLOR_CODE_COMMENT,
  ELECTOR_COLOR_CODE_KEYWORD,
  ELECTOR_COLOR_CODE_NAME,
  ELECTOR_COLOR_CODE_STRING,
  ELECTOR_COLOR_CODE_NUMBER,
  ELECTOR_N_COLORS
} ElectorColor;

/* Each 0 .. 1. */
typedef struct
{
  float red;
  float green;
  float blue;
  float alpha;
} ElectorRgba;

typedef struct
{
  ElectorRgba colors[ELECTOR_N_COLORS];
} ElectorPalette;

/* Paper has the light theme. */
const ElectorPalette *elector_palette_get (ElectorTheme theme);
void elector_palette_set_source (const ElectorPalette *self, cairo_t *cr, ElectorColor color, double alpha);

const char *elector_color_get_name (ElectorColor color);
const char *elector_color_get_hex (ElectorColor color, ElectorTheme theme);
ElectorColor elector_color_for_line (ElectorColor fill);
ElectorColor elector_color_for_text_on (ElectorColor fill);
