/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "scene/focus-paint.h"

#include "core/stores.h"
#include "scene/line-breaks.h"
#include "scene/log-paint.h"
#include "scene/resource-scene.h"
#include "scene/stage-paint.h"
#include "session/description.h"

#include <glib/gi18n-lib.h>
#include <math.h>
#include <string.h>

/* The figure takes this share of the stage's height. A lower stage has no room for it. */
#define FIGURE_SHARE 0.30
#define FIGURE_MIN_STAGE_HEIGHT 340.0
#define FIGURE_GAP 8.0

/* Enlarged text shrinks until the figure is this many times as high. */
#define FIGURE_LINES 10.0

/* The opacity of the highlight behind a word, and of the mark of a node that is not up. */
#define HIGHLIGHT_ALPHA ((float) ELECTOR_TINT_ALPHA)
#define DOWN_ALPHA 0.18f

/* Widens the mark of a node beyond its digits, in Pango units. */
#define NODE_PADDING (7 * PANGO_SCALE)

/* The opacity of the inside of a halo and of a majority. */
#define AREA_ALPHA 0.16

/* The space between a label and the edge of a majority. */
#define LABEL_GAP 2.0

/* The space around the notes, and the distance between the places that are tried for them. */
#define NOTE_PADDING 6.0
#define NOTE_STEP 16.0
#define NOTE_ROW_STEP 3.0

/* Multiples of the font size: the least for text in the focus, and that of a count in the middle of a ring. */
#define TEXT_SCALE 0.87
#define COUNT_SCALE 3.2

/* Returns the least size of a text that a step is about. It follows the font, which is large on a slide. */
double
elector_focus_get_text_size (ElectorPen *pen)
{
  return round (TEXT_SCALE * elector_pen_get_font_size (pen));
}

/* --- Halos --- */

/* A halo is a rounded square, because a ring around a node is its timeout. */
static void
draw_halo (const ElectorSign *self, cairo_t *cr, const ElectorPalette *palette)
{
  double corner = self->size * 0.45;
  double offset = self->size - corner;

  for (int i = 0; i < 4; i++)
    cairo_arc (cr, i == 0 || i == 3 ? offset : -offset, i < 2 ? offset : -offset, corner, i * G_PI / 2,
               (i + 1) * G_PI / 2);
  cairo_close_path (cr);
  elector_palette_set_source (palette, cr, self->color, AREA_ALPHA);
  cairo_fill_preserve (cr);
  cairo_set_line_width (cr, 2 * (self->reach - self->size));
  elector_palette_set_source (palette, cr, self->color, 1);
  cairo_stroke (cr);
}

/* inner is the distance of its inner edge from its middle. */
ElectorSign
elector_focus_get_halo_sign (double inner, double width)
{
  return (ElectorSign) {
    .draw = draw_halo, .size = inner + width / 2, .reach = inner + width, .color = ELECTOR_COLOR_FOCUS
  };
}

/* Paints a halo around each emphasized node, outside the ring of its timer. Paint the nodes afterwards. self may be
 * NULL. */
void
elector_focus_paint_halos (const ElectorFocus *self, ElectorPen *pen, const ElectorStageScene *scene)
{
  double inner = scene->node_radius + elector_stage_get_margin (scene->node_radius) + 1;
  ElectorSign halo = elector_focus_get_halo_sign (inner, elector_stage_get_halo_width (scene->node_radius) * 0.7);

  for (guint i = 0; self != NULL && self->nodes.n > 0 && i < scene->n_nodes; i++)
    if (elector_node_set_has (&self->nodes, i + 1))
      pen->sign (pen, &halo, elector_pen_snap (pen, scene->nodes[i].x), elector_pen_snap (pen, scene->nodes[i].y));
}

/* --- Majorities --- */

static ElectorColor
get_majority_color (guint index)
{
  return index == 0 ? ELECTOR_COLOR_TEAL : ELECTOR_COLOR_PINK;
}

/* Adds a path around the members, at a distance from their middles. The order of the ring is that of their hull. */
static void
add_hull (cairo_t *cr, const ElectorStageScene *scene, guint members, double distance)
{
  ElectorPoint points[ELECTOR_STATE_N_VOTERS];
  guint n = 0;

  for (guint i = 0; i < scene->n_nodes; i++)
    if (scene->order[i] <= ELECTOR_STATE_N_VOTERS && (members >> (scene->order[i] - 1) & 1) != 0)
      points[n++] = scene->nodes[scene->order[i] - 1];
  cairo_new_path (cr);
  for (guint i = 0; i < n; i++)
    {
      double from = elector_segment_get_angle (&(ElectorSegment) { points[(i + n - 1) % n], points[i] }) - G_PI / 2;
      double to = elector_segment_get_angle (&(ElectorSegment) { points[i], points[(i + 1) % n] }) - G_PI / 2;

      cairo_arc (cr, points[i].x, points[i].y, distance, from, n > 1 ? to : from + 2 * G_PI);
    }
  cairo_close_path (cr);
}

static void
clip_out_labels (cairo_t *cr, const ElectorStageScene *scene)
{
  cairo_set_fill_rule (cr, CAIRO_FILL_RULE_EVEN_ODD);
  for (guint i = 0; scene->labels != NULL && scene->labels_all && i < scene->n_nodes; i++)
    {
      const ElectorStageLabel *label = &scene->labels[i];
      ElectorPoint size = scene->label_size;

      if (label->align < 0)
        continue;
      cairo_rectangle (cr, 0, 0, scene->width, scene->height);
      cairo_rectangle (cr, scene->nodes[i].x + label->x - label->align * size.x - LABEL_GAP,
                       scene->nodes[i].y + label->y - size.y / 2, size.x + 2 * LABEL_GAP, size.y);
      cairo_clip (cr);
    }
}

/* Draws an area around the members of each majority; the second has a dashed edge. An edge leaves a gap for each label.
 * self may be NULL. */
void
elector_focus_draw_majorities (const ElectorFocus *self, cairo_t *cr, const ElectorStageScene *scene,
                               const ElectorPalette *palette)
{
  const double dashes[] = { 8, 5 };
  double distance = elector_stage_get_clearance (scene->node_radius) - 2;

  for (guint i = 0; self != NULL && i < self->n_majorities; i++)
    {
      cairo_save (cr);
      add_hull (cr, scene, self->majorities[i].members, distance);
      elector_palette_set_source (palette, cr, get_majority_color (i), AREA_ALPHA);
      cairo_fill (cr);
      clip_out_labels (cr, scene);
      add_hull (cr, scene, self->majorities[i].members, distance);
      cairo_set_dash (cr, dashes, i > 0 ? G_N_ELEMENTS (dashes) : 0, 0);
      cairo_set_line_width (cr, 2.5);
      elector_palette_set_source (palette, cr, get_majority_color (i), 1);
      cairo_stroke (cr);
      cairo_restore (cr);
    }
}

/* --- Notes --- */

/* Finds the free place along the top or the bottom edge that is nearest to a corner; or else the middle of a ring, or
 * a place along the left or the right edge. */
static gboolean
place_notes (const ElectorStageScene *scene, const ElectorState *state, ElectorPoint size, ElectorPoint *corner)
{
  for (guint step = 0; 2 * step * NOTE_STEP + size.x < scene->width; step++)
    for (guint i = 0; i < 4; i++)
      {
        double inset = NOTE_PADDING + step * NOTE_STEP;

        corner->x = round (i % 2 == 0 ? inset : scene->width - inset - size.x);
        corner->y = round (i < 2 ? 2 : scene->height - 2 - size.y);
        if (elector_stage_labels_is_free (scene, state,
                                          (ElectorPoint) { corner->x + size.x / 2, corner->y + size.y / 2 }, size))
          return TRUE;
      }
  *corner = (ElectorPoint) { round (scene->center.x - size.x / 2), round (scene->center.y - size.y / 2) };
  if (scene->is_ring && elector_stage_labels_is_free (scene, state, scene->center, size))
    return TRUE;
  for (guint step = 1; step * NOTE_ROW_STEP + size.y < scene->height; step++)
    for (guint i = 0; i < 2; i++)
      {
        *corner = (ElectorPoint) { i == 0 ? NOTE_PADDING : scene->width - NOTE_PADDING - size.x, step * NOTE_ROW_STEP };
        if (elector_stage_labels_is_free (scene, state,
                                          (ElectorPoint) { corner->x + size.x / 2, corner->y + size.y / 2 }, size))
          return TRUE;
      }
  return FALSE;
}

static ElectorInk
get_note_ink (ElectorPen *pen, const ElectorFocusNote *note, double scale)
{
  return elector_pen_scale_ink (pen, &(ElectorInk) { 0, note->is_strong, ELECTOR_COLOR_FOREGROUND, 1 }, scale);
}

/* A note that explains a majority begins with a sample of its area. */
static void
write_note (ElectorPen *pen, const ElectorFocusNote *note, double scale, double line, double x, double y)
{
  ElectorInk ink = get_note_ink (pen, note, scale);

  if (note->majority > 0)
    {
      ElectorColor color = get_majority_color (note->majority - 1);
      double size = round (line * 0.7);

      pen->box (pen, color, 2 * AREA_ALPHA, x, round (y - size / 2), size, size, 3, FALSE);
      pen->box (pen, color, 1, x, round (y - size / 2), size, size, 3, TRUE);
    }
  elector_pen_write (pen, note->text, &ink, x + (note->majority > 0 ? line : 0), y, 0, G_MAXDOUBLE);
}

/* No message crosses the middle of a whole ring, so notes that begin with a count stand there, with that count large.
 * Returns FALSE if they do not, or have no room. */
static gboolean
paint_count (const ElectorFocus *self, ElectorPen *pen, const ElectorStageScene *scene, const ElectorState *state,
             ElectorSegment *box)
{
  const char *first = self->notes[0].text;
  g_autofree char *count = g_strndup (first, strspn (first, "0123456789"));
  const char *unit = first + strlen (count);
  const ElectorInk large = { round (COUNT_SCALE * elector_pen_get_font_size (pen)), TRUE, ELECTOR_COLOR_FOREGROUND, 1 };
  ElectorPoint middle = scene->center;
  ElectorPoint size = { 0 };
  double line = 0;

  if (!scene->is_ring || scene->sides != NULL || scene->cards != NULL || *count == '\0' || *unit != ' ')
    return FALSE;
  unit += g_str_has_prefix (unit, " × ") ? strlen (" × ") : 1;
  size.x = elector_pen_measure (pen, count, &large, NULL);
  for (guint i = 0; i < self->n_notes; i++)
    size.x = fmax (size.x, elector_pen_measure (pen, i == 0 ? unit : self->notes[i].text,
                                                &(ElectorInk) { .bold = i == 0 }, &line));
  size.y = large.size + self->n_notes * line;
  if (!elector_stage_labels_is_free (scene, state, middle, (ElectorPoint) { size.x + 2 * line, size.y + line }))
    return FALSE;
  *box = (ElectorSegment) { { middle.x - size.x / 2, middle.y - size.y / 2 },
                            { middle.x + size.x / 2, middle.y + size.y / 2 } };
  elector_pen_write (pen, count, &large, middle.x, box->start.y + large.size / 2, 0.5, G_MAXDOUBLE);
  for (guint i = 0; i < self->n_notes; i++)
    elector_pen_write (pen, i == 0 ? unit : self->notes[i].text,
                       &(ElectorInk) { 0, i == 0, ELECTOR_COLOR_FOREGROUND, 1 }, middle.x,
                       box->start.y + large.size + (i + 0.5) * line, 0.5, G_MAXDOUBLE);
  return TRUE;
}

/* Paints the notes where they cover nothing, in smaller text if need be. Returns the diagonal of their box, which is
 * empty if there is none. self may be NULL. */
ElectorSegment
elector_focus_paint_notes (const ElectorFocus *self, ElectorPen *pen, const ElectorStageScene *scene,
                           const ElectorState *state)
{
  static const double scales[] = { 1, TEXT_SCALE, 0.75 };
  ElectorSegment box;

  if (self != NULL && self->n_notes > 0 && self->counts_messages && paint_count (self, pen, scene, state, &box))
    return box;
  for (gsize k = 0; self != NULL && self->n_notes > 0 && k < G_N_ELEMENTS (scales); k++)
    {
      ElectorPoint size = { 0 };
      ElectorPoint corner;
      double line = 0;

      for (const ElectorFocusNote *note = self->notes; note < self->notes + self->n_notes; note++)
        {
          ElectorInk ink = get_note_ink (pen, note, scales[k]);
          double width = elector_pen_measure (pen, note->text, &ink, &line);

          size.x = fmax (size.x, ceil (width + (note->majority > 0 ? line : 0)) + 2 * NOTE_PADDING);
        }
      size.y = ceil (self->n_notes * line + NOTE_PADDING);
      if (!place_notes (scene, state, size, &corner))
        continue;
      pen->box (pen, ELECTOR_COLOR_BACKGROUND, 1, corner.x, corner.y, size.x, size.y, 6, FALSE);
      pen->box (pen, ELECTOR_COLOR_OUTLINE, 1, corner.x, corner.y, size.x, size.y, 6, TRUE);
      for (guint i = 0; i < self->n_notes; i++)
        write_note (pen, &self->notes[i], scales[k], line, corner.x + NOTE_PADDING,
                    corner.y + NOTE_PADDING / 2 + (i + 0.5) * line);
      return (ElectorSegment) { corner, { corner.x + size.x, corner.y + size.y } };
    }
  return (ElectorSegment) { 0 };
}

/* Writes the notes below each other from the origin on, for a stage that has no free corner. Long ones are wrapped.
 * Returns their height, and with is_dry_run does no more than that. */
double
elector_focus_write_notes (const ElectorFocus *self, ElectorPen *pen, double width, gboolean is_dry_run)
{
  double y = 0;

  for (const ElectorFocusNote *note = self->notes; note < self->notes + self->n_notes; note++)
    {
      ElectorInk ink = get_note_ink (pen, note, 1);
      double line = 0;
      double height = 0;

      elector_pen_measure (pen, "", &ink, &line);
      pango_layout_set_width (pen->layout, pango_units_from_double (width - line));
      elector_pen_measure (pen, note->text, &ink, &height);
      if (!is_dry_run)
        write_note (pen, note, 1, line, 0, y + height / 2);
      pango_layout_set_width (pen->layout, -1);
      y += height + LABEL_GAP;
    }
  return ceil (y);
}

/* --- The figure --- */

/* Returns how much of a stage's height the figure takes, or 0. self may be NULL. */
double
elector_focus_get_figure_height (const ElectorFocus *self, double stage_height)
{
  if (self == NULL || self->n_parts == 0 || stage_height < FIGURE_MIN_STAGE_HEIGHT)
    return 0;
  return round (stage_height * FIGURE_SHARE);
}

/* Paints the parts side by side in a band that begins at y. A part that is still to come is an empty frame. */
void
elector_focus_paint_figure (const ElectorFocus *self, ElectorPen *pen, double y, double width, double height)
{
  double largest = elector_pen_get_font_size (pen);
  double font_size = CLAMP (height / FIGURE_LINES, largest / pen->text_scale, largest);
  double pitch = floor ((width - FIGURE_GAP) / self->n_parts);

  for (guint i = 0; i < self->n_parts; i++)
    {
      const ElectorFigurePart *part = &self->parts[i];
      const ElectorInk ink = { font_size * 1.1, TRUE,
                               part->trace != NULL ? ELECTOR_COLOR_FOREGROUND : ELECTOR_COLOR_DIM, 1 };
      ElectorBox box = { FIGURE_GAP + i * pitch, y + FIGURE_GAP / 2, pitch - FIGURE_GAP, height - FIGURE_GAP };
      g_auto (ElectorLogGrid) grid = { 0 };

      pen->box (pen, ELECTOR_COLOR_FOREGROUND, 0.2, box.x, box.y, box.width, box.height, 6, TRUE);
      elector_pen_write (pen, part->label, &ink, box.x + 6, box.y + font_size * 0.9, 0, box.width - 12);
      if (part->trace == NULL)
        continue;
      elector_log_grid_init_for (&grid, &part->state, part->trace, part->position);
      elector_log_grid_make_plain (&grid);
      elector_log_grid_paint (&grid, pen, font_size, box.x + 4, box.y + 3, box.width - 8, box.height - 6);
    }
}

/* --- The text alternative --- */

/* Returns the picture of a step in words: first what the step is about, then the nodes, and last the figure. Messages
 * outside the focus are left out. state is that of the trace at position. */
char *
elector_focus_describe (const ElectorFocus *self, ElectorTrace *trace, guint position, const ElectorState *state)
{
  g_autofree char *subject = elector_describe_focus (state, self);
  g_autofree char *cluster = elector_describe_cluster (state, NULL);
  g_autofree char *resource =
      elector_focus_shows_resource (self, state) ? elector_resource_describe (trace, position, state, self) : NULL;
  const char *const lines[] = { subject, self->has_resource ? resource : NULL, cluster,
                                self->has_resource ? NULL : resource };
  GString *text = g_string_new (NULL);

  for (gsize i = 0; i < G_N_ELEMENTS (lines); i++)
    if (lines[i] != NULL && *lines[i] != '\0')
      g_string_append_printf (text, "%s%s", text->len > 0 ? "\n" : "", lines[i]);
  for (guint i = 0; i < self->n_parts; i++)
    {
      const ElectorFigurePart *part = &self->parts[i];
      g_auto (ElectorLogGrid) grid = { 0 };
      g_autofree char *logs = NULL;

      if (part->trace == NULL)
        continue;
      elector_log_grid_init_for (&grid, &part->state, part->trace, part->position);
      elector_log_grid_make_plain (&grid);
      logs = elector_log_grid_describe (&grid);
      /* Translators: a label like "(a)", and the logs in that part */
      g_string_append_printf (g_string_append_c (text, '\n'), _ ("Part %s of the figure: %s"), part->label, logs);
    }
  return g_string_free (text, FALSE);
}

/* --- Text --- */

static void
color_node (ElectorTextMark *mark, const ElectorState *state, ElectorNodeId node, const ElectorPalette *palette)
{
  const ElectorStatus *status = &elector_state_get_node (state, node)->status;
  ElectorColor color = elector_config_is_server (state->config, node)
                           ? ELECTOR_COLOR_SLATE
                           : elector_color_for_role ((ElectorRole) status->role);

  mark->is_node = TRUE;
  mark->ground = palette->colors[color];
  mark->ink = palette->colors[elector_color_for_text_on (color)];
  if (elector_status_is_up (status))
    return;
  mark->ground = mark->ink = palette->colors[ELECTOR_COLOR_FOREGROUND];
  mark->ground.alpha *= DOWN_ALPHA;
}

static gboolean
is_emphasized (const ElectorFocus *self, const ElectorMention *mention)
{
  for (guint i = 0; mention->kind == ELECTOR_MENTION_MESSAGE && i < self->n_messages; i++)
    if (self->messages[i].type == mention->value)
      return TRUE;
  return mention->kind == ELECTOR_MENTION_ENTRY && elector_focus_has_entry (self, ELECTOR_NO_NODE, mention->value);
}

/* Returns the marks of a text, as ElectorTextMark in its order: every node, and the entries and messages of the focus.
 */
GArray *
elector_focus_list_text_marks (const ElectorFocus *self, const char *text, const ElectorState *state,
                               const ElectorPalette *palette)
{
  g_autoptr (GArray) mentions = elector_mentions_find (text, state->config);
  GArray *marks = g_array_new (FALSE, FALSE, sizeof (ElectorTextMark));

  for (guint i = 0; i < mentions->len; i++)
    {
      const ElectorMention *mention = &g_array_index (mentions, ElectorMention, i);
      ElectorTextMark mark = { mention->start, mention->end, FALSE, palette->colors[ELECTOR_COLOR_FOCUS] };

      mark.ground.alpha = HIGHLIGHT_ALPHA;
      if (mention->kind == ELECTOR_MENTION_NODE)
        color_node (&mark, state, mention->value, palette);
      if (mark.is_node || is_emphasized (self, mention))
        g_array_append_val (marks, mark);
    }
  return marks;
}

static guint16
to_channel (float share)
{
  return (guint16) (share * G_MAXUINT16);
}

static void
add_attribute (PangoAttrList *list, const ElectorTextMark *mark, PangoAttribute *attribute)
{
  attribute->start_index = mark->start;
  attribute->end_index = mark->end;
  pango_attr_list_insert (list, attribute);
}

/* The same as attributes. They leave the text as it is, so a user's text needs no escaping. */
PangoAttrList *
elector_focus_mark_text (const ElectorFocus *self, const char *text, const ElectorState *state,
                         const ElectorPalette *palette)
{
  g_autoptr (GArray) marks = elector_focus_list_text_marks (self, text, state, palette);
  PangoAttrList *list = pango_attr_list_new ();

  for (guint i = 0; i < marks->len; i++)
    {
      const ElectorTextMark *mark = &g_array_index (marks, ElectorTextMark, i);
      const ElectorRgba *ground = &mark->ground;

      add_attribute (
          list, mark,
          pango_attr_background_new (to_channel (ground->red), to_channel (ground->green), to_channel (ground->blue)));
      add_attribute (list, mark, pango_attr_background_alpha_new (to_channel (ground->alpha)));
      if (!mark->is_node)
        continue;
      add_attribute (list, mark,
                     pango_attr_foreground_new (to_channel (mark->ink.red), to_channel (mark->ink.green),
                                                to_channel (mark->ink.blue)));
      add_attribute (list, mark, pango_attr_foreground_alpha_new (to_channel (mark->ink.alpha)));
      add_attribute (list, mark, pango_attr_weight_new (PANGO_WEIGHT_BOLD));
      if (mark->end - mark->start == 1)
        add_attribute (list, mark, pango_attr_letter_spacing_new (NODE_PADDING));
    }
  elector_line_breaks_keep_numbers (list, text);
  return list;
}
