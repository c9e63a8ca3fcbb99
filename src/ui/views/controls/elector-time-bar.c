/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-time-bar.h"

#include "core/node-ids.h"
#include "scene/timeline-scale.h"
#include "scene/timeline-scene.h"
#include "ui/widgets/template.h"

#include <glib/gi18n.h>
#include <math.h>

#define BAR_TOP 4.0
#define BAR_HEIGHT 22.0
#define LARGE_BAR_HEIGHT 44.0
#define CURSOR_WIDTH 4.0
#define FLAG_WIDTH 16.0
#define FLAG_HEIGHT 12.0

/* The mark of a fold is this wide. It lies this far before the fold's end, so that the label has room. */
#define FOLD_WIDTH 12.0
#define FOLD_INSET 28.0

/* A screen reader hears this many of the last periods. */
#define MAX_DESCRIBED 8u

struct _ElectorTimeBar
{
  ElectorView parent_instance;

  ElectorTimeScale scale; /* It has no periods before the first update. */
  ElectorTime end;        /* of what is recorded */
  double start_x;         /* of a drag */

  ElectorShowdown *showdown; /* whose bars share one linear scale, or NULL */
  gboolean is_large;
};

ELECTOR_DEFINE_TEMPLATE_TYPE (ElectorTimeBar, elector_time_bar, ELECTOR_TYPE_VIEW)

/* Some runs are about how long something takes. Nothing is folded there, as where they come from. */
static gboolean
is_about_time (ElectorScenario *scenario)
{
  static const char *const tags[] = { "systems", "experiment", NULL };
  const char *tag = elector_scenario_get_tag (scenario);

  return tag != NULL && g_strv_contains (tags, tag);
}

/* The end of what is recorded. */
static ElectorTime
get_end (ElectorSimulation *simulation)
{
  return MAX (elector_trace_get_end (elector_simulation_get_trace (simulation))->time,
              elector_simulation_get_time (simulation));
}

/* Contestants are recorded to different times, because each looks ahead for its own next event. */
static ElectorTime
get_latest_end (ElectorShowdown *showdown)
{
  ElectorTime end = 0;

  for (guint i = 0; i < elector_showdown_get_n_contestants (showdown); i++)
    end = MAX (end, get_end (elector_showdown_get_contestant (showdown, i)));
  return end;
}

static double
get_width (ElectorTimeBar *self)
{
  return MAX (gtk_widget_get_width (GTK_WIDGET (self)) - CURSOR_WIDTH, 0);
}

static void
update_scale (ElectorTimeBar *self, ElectorSimulation *simulation)
{
  ElectorScenario *scenario = elector_simulation_get_scenario (simulation);
  ElectorTrace *trace = elector_simulation_get_trace (simulation);

  self->end = get_end (simulation);
  elector_time_scale_clear (&self->scale);
  if (self->showdown != NULL || is_about_time (scenario))
    {
      ElectorTime until = elector_scenario_get_until (scenario);
      ElectorTime latest = self->showdown != NULL ? get_latest_end (self->showdown) : self->end;

      elector_time_scale_init_linear (&self->scale, trace, self->end, MAX (latest, until != ELECTOR_NEVER ? until : 0),
                                      get_width (self));
    }
  else
    elector_time_scale_init (&self->scale, trace, self->end, get_width (self));
}

/* The bar must have a simulation. */
static const ElectorTimeScale *
get_scale (ElectorTimeBar *self)
{
  if (self->scale.periods == NULL || self->scale.width != get_width (self))
    update_scale (self, elector_view_get_simulation (self));
  return &self->scale;
}

static double
get_x (ElectorTimeBar *self, ElectorTime time)
{
  return elector_time_scale_get_x (get_scale (self), time);
}

/* Where the run first differs from that of the unedited algorithm, or -1 if that is not on the bar. */
static double
get_difference_x (ElectorTimeBar *self)
{
  ElectorSimulation *simulation = elector_view_get_simulation (self);
  ElectorTime time = simulation != NULL ? elector_simulation_get_difference (simulation) : ELECTOR_NEVER;

  return time <= self->end ? get_x (self, time) : -1;
}

/* --- Periods --- */

static ElectorTimelineReign
get_reign (const ElectorBarPeriod *period)
{
  return (ElectorTimelineReign) { .x = period->x, .width = period->width - (period->width > 2), .leader = period->leader,
                                  .n_leaders = period->n_leaders, .has_old_leader = period->has_old_leader,
                                  .duration = period->end - period->begin, .gap = period->gap, .allows_bare_id = TRUE };
}

static char *
format_period (ElectorTimeBar *self, const ElectorBarPeriod *period)
{
  ElectorTimelineReign reign = get_reign (period);

  return elector_timeline_reign_format (&reign, elector_simulation_get_state (elector_view_get_simulation (self))->config);
}

static const ElectorBarPeriod *
find_at (const GArray *periods, double x)
{
  for (guint i = 0; i < periods->len; i++)
    {
      const ElectorBarPeriod *period = &g_array_index (periods, ElectorBarPeriod, i);

      if (x >= period->x && x < period->x + period->width)
        return period;
    }
  return NULL;
}

/* Returns the label of the period at x, and whether time is folded there; NULL if there is no period. */
char *
elector_time_bar_describe (ElectorTimeBar *self, double x)
{
  const ElectorBarPeriod *period, *fold;
  g_autofree char *label = NULL, *span = NULL, *note = NULL;

  if (elector_view_get_simulation (self) == NULL || (period = find_at (get_scale (self)->periods, x)) == NULL)
    return NULL;
  label = format_period (self, period);
  fold = find_at (self->scale.folds, x);
  if (fold == NULL)
    return g_steal_pointer (&label);
  span = elector_timeline_format_period (fold->end - fold->begin);
  /* Translators: about a part of the time bar that is not to scale; %s is a duration */
  note = g_strdup_printf (_("A period of %s without key events is compressed here."), span);
  return g_strconcat (label, "\n", note, NULL);
}

static void
update_accessible (ElectorTimeBar *self)
{
  const GArray *periods = self->scale.periods;
  g_autoptr (GString) text = g_string_new (NULL);

  for (guint i = periods->len - MIN (periods->len, MAX_DESCRIBED); i < periods->len; i++)
    {
      g_autofree char *label = format_period (self, &g_array_index (periods, ElectorBarPeriod, i));

      g_string_append_printf (text, "%s%s.", text->len > 0 ? " " : "", label);
    }
  g_string_replace (text, " · ", ": ", 0);
  gtk_accessible_update_property (GTK_ACCESSIBLE (self), GTK_ACCESSIBLE_PROPERTY_DESCRIPTION, text->str, -1);
}

static void
elector_time_bar_update (ElectorView *view, ElectorSimulation *simulation)
{
  ElectorTimeBar *self = ELECTOR_TIME_BAR (view);

  update_scale (self, simulation);
  if (!elector_simulation_get_playing (simulation))
    update_accessible (self);
  gtk_widget_queue_draw (GTK_WIDGET (self));
}

static void
elector_time_bar_changed (ElectorView *view, ElectorSimulation *simulation)
{
  elector_time_scale_clear (&ELECTOR_TIME_BAR (view)->scale);
}

/* --- Drawing --- */

static double
get_bar_height (ElectorTimeBar *self, double text_scale)
{
  if (self->is_large)
    return round (LARGE_BAR_HEIGHT * text_scale);
  return round ((self->showdown != NULL ? ELECTOR_TIMELINE_REIGN_HEIGHT : BAR_HEIGHT) * text_scale);
}

static double
get_mark_x (const ElectorBarPeriod *fold)
{
  return round (fold->x + MAX (fold->width / 2, fold->width - FOLD_INSET));
}

/* On a large bar, a period shows only its leader's id, so that the periods can be counted. */
static void
paint_large_period (ElectorPen *pen, const ElectorConfig *config, ElectorTimelineReign reign, double height)
{
  const ElectorInk ink = { MIN (height * 0.55, reign.width * 0.9), TRUE, ELECTOR_COLOR_ON_LEADER, 1 };

  reign.label_width = 1;
  elector_timeline_paint_reign (pen, config, &reign, BAR_TOP, height);
  if (reign.n_leaders == 1 && reign.width >= FOLD_WIDTH)
    elector_pen_write (pen, elector_config_name_node (config, reign.leader), &ink, reign.x + reign.width / 2,
                       BAR_TOP + height / 2, 0.5, reign.width);
}

static void
paint_periods (ElectorTimeBar *self, ElectorPen *pen, const ElectorConfig *config)
{
  const ElectorTimeScale *scale = get_scale (self);
  double height = get_bar_height (self, pen->text_scale);
  ElectorSign mark = elector_time_scale_get_fold_sign (height + 4);

  for (guint i = 0; i < scale->periods->len; i++)
    {
      const ElectorBarPeriod *period = &g_array_index (scale->periods, ElectorBarPeriod, i);
      ElectorTimelineReign reign = get_reign (period);

      if (period->n_folds > 0)
        reign.label_width =
          MAX (get_mark_x (&g_array_index (scale->folds, ElectorBarPeriod, period->first_fold)) - FOLD_WIDTH / 2 - reign.x, 1);
      if (reign.width >= 0.5 && self->is_large)
        paint_large_period (pen, config, reign, height);
      else if (reign.width >= 0.5)
        elector_timeline_paint_reign (pen, config, &reign, BAR_TOP, height);
    }
  for (guint i = 0; i < scale->folds->len; i++)
    pen->sign (pen, &mark, get_mark_x (&g_array_index (scale->folds, ElectorBarPeriod, i)), BAR_TOP + height / 2);
}

/* A flag with a not-equal sign, which stays inside the widget. */
static void
paint_difference (ElectorTimeBar *self, ElectorPen *pen, double x)
{
  double height = gtk_widget_get_height (GTK_WIDGET (self));
  double left = CLAMP (x, 0, MAX (gtk_widget_get_width (GTK_WIDGET (self)) - FLAG_WIDTH - CURSOR_WIDTH, 0));
  double middle = height - FLAG_HEIGHT / 2;

  pen->box (pen, ELECTOR_COLOR_FOLLOWER, 1, x, 0, 2, height, 0, FALSE);
  pen->box (pen, ELECTOR_COLOR_FOLLOWER, 1, left, height - FLAG_HEIGHT, FLAG_WIDTH, FLAG_HEIGHT, 3, FALSE);
  pen->push (pen, left + FLAG_WIDTH / 2, middle, 0);
  pen->box (pen, ELECTOR_COLOR_ON_MESSAGE, 1, -4, -2, 8, 1, 0, FALSE);
  pen->box (pen, ELECTOR_COLOR_ON_MESSAGE, 1, -4, 1, 8, 1, 0, FALSE);
  pen->pop (pen);
  pen->push (pen, left + FLAG_WIDTH / 2, middle, G_PI / 7);
  pen->box (pen, ELECTOR_COLOR_ON_MESSAGE, 1, -0.6, -5, 1.2, 10, 0, FALSE);
  pen->pop (pen);
}

/* The bar must have a simulation. */
void
elector_time_bar_paint (ElectorTimeBar *self, ElectorPen *pen)
{
  GtkWidget *widget = GTK_WIDGET (self);
  ElectorSimulation *simulation = elector_view_get_simulation (self);

  if (get_scale (self)->is_linear) /* what is to come */
    pen->box (pen, ELECTOR_COLOR_FOREGROUND, 0.08, get_x (self, self->end), BAR_TOP,
              gtk_widget_get_width (widget) - get_x (self, self->end), get_bar_height (self, pen->text_scale), 4, FALSE);
  paint_periods (self, pen, elector_simulation_get_state (simulation)->config);
  if (get_difference_x (self) >= 0)
    paint_difference (self, pen, get_difference_x (self));
  pen->box (pen, ELECTOR_COLOR_FOREGROUND, 1, get_x (self, elector_simulation_get_time (simulation)), 0,
            CURSOR_WIDTH, gtk_widget_get_height (widget), 2, FALSE);
}

static void
elector_time_bar_restyled (ElectorView *view)
{
  double height = get_bar_height (ELECTOR_TIME_BAR (view), elector_get_text_scale (GTK_WIDGET (view)));

  gtk_widget_set_size_request (GTK_WIDGET (view), -1, (int) (2 * BAR_TOP + height));
}

static void
elector_time_bar_snapshot (GtkWidget *widget, GtkSnapshot *snapshot)
{
  if (elector_view_get_simulation (widget) != NULL)
    elector_time_bar_paint (ELECTOR_TIME_BAR (widget), elector_view_get_pen (widget, snapshot));
}

/* --- Pointer --- */

static void
seek (ElectorTimeBar *self, double x)
{
  ElectorSimulation *simulation = elector_view_get_simulation (self);

  if (simulation != NULL && get_width (self) > 0)
    elector_player_seek_time (self->showdown != NULL ? ELECTOR_PLAYER (self->showdown) : ELECTOR_PLAYER (simulation),
                              elector_time_scale_get_time (get_scale (self), x));
}

static void
drag_begin_cb (ElectorTimeBar *self, double x, double y)
{
  self->start_x = x;
  seek (self, x);
}

static void
drag_update_cb (ElectorTimeBar *self, double dx, double dy)
{
  seek (self, self->start_x + dx);
}

static gboolean
tooltip_cb (ElectorTimeBar *self, int x, int y, gboolean keyboard, GtkTooltip *tooltip)
{
  ElectorSimulation *simulation = elector_view_get_simulation (self);
  double difference = get_difference_x (self);
  g_autofree char *period = NULL;

  if (keyboard)
    return FALSE;
  if (difference >= 0 && fabs (difference - x) <= FLAG_WIDTH)
    {
      g_autofree char *time = elector_config_format_seconds (elector_simulation_get_state (simulation)->config,
                                                             elector_simulation_get_difference (simulation));
      g_autofree char *text = g_strdup_printf (_("Your changes first make a difference at %s."), time);

      gtk_tooltip_set_text (tooltip, text);
      return TRUE;
    }
  period = elector_time_bar_describe (self, x);
  gtk_tooltip_set_text (tooltip, period != NULL ? period : _("Click to jump to this time"));
  return TRUE;
}

/* --- The widget --- */

static void
elector_time_bar_dispose (GObject *object)
{
  ElectorTimeBar *self = ELECTOR_TIME_BAR (object);

  elector_time_scale_clear (&self->scale);
  g_clear_object (&self->showdown);
  G_OBJECT_CLASS (elector_time_bar_parent_class)->dispose (object);
}

static void
elector_time_bar_class_init (ElectorTimeBarClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = elector_time_bar_dispose;
  ELECTOR_VIEW_CLASS (klass)->update = elector_time_bar_update;
  ELECTOR_VIEW_CLASS (klass)->changed = elector_time_bar_changed;
  ELECTOR_VIEW_CLASS (klass)->restyled = elector_time_bar_restyled;
  widget_class->snapshot = elector_time_bar_snapshot;
  elector_view_class_set_template (klass, "/org/elector/Elector/elector-time-bar.ui");
  ELECTOR_BIND_CALLBACKS (widget_class, drag_begin_cb, drag_update_cb, tooltip_cb);
  gtk_widget_class_set_css_name (widget_class, "electortimebar");
  gtk_widget_class_set_accessible_role (widget_class, GTK_ACCESSIBLE_ROLE_IMG);
}

/* The horizontal position of a time, in pixels. */
double
elector_time_bar_get_x (ElectorTimeBar *self, ElectorTime time)
{
  return get_x (self, time);
}

/* Uses the linear scale that all bars of showdown share, so that they can be compared. A click then moves all runs. */
void
elector_time_bar_set_showdown (ElectorTimeBar *self, ElectorShowdown *showdown)
{
  g_set_object (&self->showdown, showdown);
  g_signal_connect_object (showdown, "moved", G_CALLBACK (elector_view_queue_update), self, G_CONNECT_SWAPPED);
  elector_time_scale_clear (&self->scale);
  elector_time_bar_restyled (ELECTOR_VIEW (self));
  gtk_widget_add_css_class (GTK_WIDGET (self), "even");
}

void
elector_time_bar_set_large (ElectorTimeBar *self, gboolean is_large)
{
  self->is_large = is_large;
  elector_time_bar_restyled (ELECTOR_VIEW (self));
}
