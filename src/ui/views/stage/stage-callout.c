/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "stage-callout.h"

#include "scene/stage-paint.h"

#include <math.h>

/* The distance between the places that are tried. */
#define STEP 12.0

/* On a narrower stage the callout has smaller text, so that it fits beside the top of the ring. */
#define SMALL_STAGE 440.0
#define SMALL_TEXT 0.85

/* If a callout covers a node or a label, moves it to the free place that is nearest to its node, if there is one.
 * Returns whether it has moved. */
static gboolean
make_way (const ElectorStageScene *scene, const ElectorState *state, ElectorPoint node, ElectorPoint size, double *x,
          double *y)
{
  double best = G_MAXDOUBLE;

  if (elector_stage_labels_is_free (scene, state, (ElectorPoint) { *x + size.x / 2, *y + size.y / 2 }, size))
    return FALSE;
  for (double top = 2; top + size.y < scene->height; top += STEP)
    for (double left = 2; left + size.x < scene->width; left += STEP)
      {
        ElectorPoint middle = { left + size.x / 2, top + size.y / 2 };
        double dx = CLAMP (node.x, left, left + size.x) - node.x, dy = CLAMP (node.y, top, top + size.y) - node.y;

        if (dx * dx + dy * dy >= best || !elector_stage_labels_is_free (scene, state, middle, size))
          continue;
        best = dx * dx + dy * dy;
        *x = left;
        *y = top;
      }
  return best < G_MAXDOUBLE;
}

void
elector_stage_callout_paint (ElectorPen *pen, const ElectorStageScene *scene, const ElectorState *state,
                             ElectorNodeId id, const char *text, const char *question)
{
  gboolean is_small = scene->width < SMALL_STAGE * pen->text_scale;
  const ElectorInk strong = elector_pen_scale_ink (pen, &(ElectorInk) { 0, TRUE, ELECTOR_COLOR_BACKGROUND, 1 },
                                                   is_small ? SMALL_TEXT : MAX (scene->label_scale, 1));
  const ElectorInk weak = { strong.size, FALSE, ELECTOR_COLOR_BACKGROUND, 1 };
  const ElectorStageLabel *label;
  ElectorPoint node;
  gboolean covers = FALSE; /* a node */
  double width, height, x, y, all, pad = *question != '\0' ? 10 : 5, inset = is_small ? 6 : 16;

  node = elector_stage_scene_get_node (scene, id);
  width = elector_pen_measure (pen, text, &strong, &height);
  width = MAX (width, elector_pen_measure (pen, question, &weak, NULL)) + 2 * inset;
  all = (*question != '\0' ? 2 : 1) * height + 2 * pad;
  x = CLAMP (node.x - width / 2, 4, MAX (4, scene->width - width - 4));
  y = node.y - scene->node_radius * 1.7 - all - (is_small ? 8 : 14);
  for (guint i = 0; i < scene->n_nodes; i++) /* rather further from its middle than at another node */
    if (scene->nodes[i].x > node.x && scene->nodes[i].y < node.y)
      x = CLAMP (scene->nodes[i].x - 1.2 * scene->node_radius - width - 4, MIN (4, x), x);
  for (guint i = 0; i < scene->n_nodes; i++)
    covers |= hypot (scene->nodes[i].x - CLAMP (scene->nodes[i].x, x, x + width),
                     scene->nodes[i].y - CLAMP (scene->nodes[i].y, y, y + all)) < scene->node_radius;
  label = elector_stage_scene_get_label (scene, &state->nodes[id - 1].status, id);
  /* It rises above a label at the node's upper corner, and rather loses its question than its place. */
  if (label != NULL && label->y < 0 && label->align != 0.5)
    {
      double raised = MIN (y, node.y + label->y - label->height / 2 - all - 1);

      if (elector_stage_labels_is_free (scene, state, (ElectorPoint) { x + width / 2, raised + all / 2 },
                                        (ElectorPoint) { width, all }))
        y = raised;
      else if (*question != '\0')
        {
          elector_stage_callout_paint (pen, scene, state, id, text, "");
          return;
        }
    }
  if (y < 0 || covers || (label != NULL && label->align == 0.5 && label->y < 0)) /* below, and outwards */
    {
      y = node.y + scene->node_radius * 1.3 + pad;
      x = node.x < scene->width / 2 ? MAX (4, node.x + scene->node_radius - width)
                                    : MIN (node.x - scene->node_radius, scene->width - width - 4);
      make_way (scene, state, node, (ElectorPoint) { width, all }, &x, &y);
    }
  else if (!make_way (scene, state, node, (ElectorPoint) { width, all }, &x, &y))
    {
      pen->clip (pen, x, round (y) + all, width, 12);
      pen->push (pen, CLAMP (node.x, x + 16, x + width - 16), y + all - 1, G_PI / 4);
      elector_pen_fill (pen, ELECTOR_COLOR_FOREGROUND, 1, -7, -7, 14, 14);
      pen->pop (pen);
      pen->unclip (pen);
    }
  /* The foreground color is translucent, and tags would shine through. */
  pen->box (pen, ELECTOR_COLOR_BACKGROUND, 1, round (x), round (y), width, all, 8, FALSE);
  pen->box (pen, ELECTOR_COLOR_FOREGROUND, 1, round (x), round (y), width, all, 8, FALSE);
  elector_pen_write (pen, text, &strong, x + inset, y + pad + height / 2, 0, G_MAXDOUBLE);
  elector_pen_write (pen, question, &weak, x + inset, y + pad + height * 1.5, 0, G_MAXDOUBLE);
}
