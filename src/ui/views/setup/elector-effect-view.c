/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-effect-view.h"

#include "scene/forecast-plot.h"
#include "script/script.h"
#include "ui/widgets/elector-plot.h"
#include "ui/widgets/background-job.h"
#include "ui/widgets/helpers.h"
#include "ui/widgets/speech.h"

#include <glib/gi18n.h>

/* Some scenarios and their figures. */
typedef struct
{
  char *key; /* equal for equal scenarios */
  GPtrArray *scenarios;
  ElectorTradeOffAxis axis; /* of the points of a plot */
  GPtrArray *results;       /* of ElectorTradeOff; only the job touches it until that is done */
} Batch;

/* The figures, their values before the last change, or the plot. It is up to date if shown is wanted. */
typedef struct
{
  Batch *wanted; /* or NULL */
  Batch *shown;  /* or NULL */
  ElectorBackgroundJob *job;
} Part;

typedef struct
{
  GtkWidget *button; /* NULL for the messages */
  GtkWidget *icon;
  GtkLabel *value;
  GtkLabel *title;
  GtkLabel *note;
  GtkLabel *past;
} Figure;

/* The scenarios that are remembered for the comparison. A preview is never among them. */
enum
{
  LAST,
  BEFORE_CHANGE, /* the last change */
  AFTER_CHANGE,
  N_FINALS
};

struct _ElectorEffectView
{
  GtkBox parent_instance;

  const ElectorProtocol *protocol;
  Part present;
  Part past;
  Part points;
  Batch *finals[N_FINALS]; /* each is NULL, or has its results once they are known */
  gboolean is_asked;       /* Measure was pressed for the wanted scenario. */

  Figure figures[ELECTOR_N_FIGURES];
  GtkLabel *reason; /* visible while the figures are withheld */
  GtkGrid *grid;
  GtkButton *measure;
  GtkWidget *plot; /* owned */
};

G_DEFINE_FINAL_TYPE (ElectorEffectView, elector_effect_view, GTK_TYPE_BOX)

/* --- Batches --- */

/* Takes over scenarios. */
static Batch *
batch_new (GPtrArray *scenarios, const ElectorTradeOffAxis *axis)
{
  Batch *self = g_rc_box_new (Batch);
  GString *key = g_string_new (NULL);

  for (guint i = 0; i < scenarios->len; i++)
    {
      g_autofree char *text = elector_scenario_to_data (scenarios->pdata[i]);

      g_string_append_printf (key, "%p %s", (gconstpointer) elector_scenario_get_preset (scenarios->pdata[i])->preset,
                              text);
    }
  *self = (Batch) { g_string_free (key, FALSE), scenarios,
                    .results = g_ptr_array_new_with_free_func ((GDestroyNotify) elector_trade_off_free) };
  if (axis != NULL)
    self->axis = *axis;
  return self;
}

static void
batch_clear (gpointer data)
{
  Batch *self = data;

  g_free (self->key);
  g_ptr_array_unref (self->scenarios);
  g_ptr_array_unref (self->results);
}

static void
batch_unref (gpointer self)
{
  g_rc_box_release_full (self, batch_clear);
}

G_DEFINE_AUTOPTR_CLEANUP_FUNC (Batch, batch_unref)

static void
batch_run (gpointer data, GCancellable *cancellable, ElectorBackgroundJob *job)
{
  Batch *self = data;

  for (guint i = 0; i < self->scenarios->len && !g_cancellable_is_cancelled (cancellable); i++)
    g_ptr_array_add (self->results, elector_trade_off_new (self->scenarios->pdata[i], cancellable));
}

static gboolean
is_same (const Batch *one, const Batch *other)
{
  return one != NULL && other != NULL ? g_str_equal (one->key, other->key) : one == other;
}

static void
set_batch (Batch **place, Batch *batch)
{
  Batch *old = *place;

  *place = batch != NULL ? g_rc_box_acquire (batch) : NULL;
  g_clear_pointer (&old, batch_unref);
}

static gboolean
is_current (const Part *part)
{
  return is_same (part->shown, part->wanted);
}

/* Returns whether batch is new. */
static gboolean
want (Part *part, Batch *batch)
{
  gboolean is_new = !is_same (batch, part->wanted);

  set_batch (&part->wanted, batch);
  return is_new;
}

static void
forget (Part *part)
{
  elector_background_job_abandon (&part->job);
  g_clear_pointer (&part->wanted, batch_unref);
  g_clear_pointer (&part->shown, batch_unref);
}

/* --- Showing --- */

static const ElectorTradeOff *
get_present (ElectorEffectView *self)
{
  return self->present.shown != NULL ? self->present.shown->results->pdata[0] : NULL;
}

/* Returns NULL unless both the present and the past are known. While a slider moves, the present may lag behind it. */
static char *
format_past (ElectorEffectView *self, ElectorFigureKind kind)
{
  if (self->past.shown == NULL || !is_current (&self->past) || self->present.shown == NULL
      || is_same (self->past.shown, self->present.shown))
    return NULL;
  return elector_trade_off_describe_past (self->past.shown->results->pdata[0], get_present (self), kind);
}

/* past may be NULL. */
static char *
format_figure (const ElectorTradeOff *result, ElectorFigureKind kind, const char *past)
{
  g_auto (ElectorFigureText) text = elector_trade_off_describe (result, kind);
  const char *parts[] = { text.note, past };
  GString *line = g_string_new (text.title);

  if (kind == ELECTOR_FIGURE_ELECTIONS && result != NULL && result->calm.time > 0 && !text.is_bad)
    g_string_printf (line, "%s %s", text.value, text.title);
  else if (text.value != NULL)
    g_string_append_printf (line, ": %s", text.value);
  for (gsize i = 0; i < G_N_ELEMENTS (parts); i++)
    if (parts[i] != NULL)
      g_string_append_printf (line, ", %s", parts[i]);
  return g_string_free (line, FALSE);
}

static void
show_figure (ElectorEffectView *self, ElectorFigureKind kind)
{
  const Figure *figure = &self->figures[kind];
  const ElectorTradeOff *result = get_present (self);
  g_auto (ElectorFigureText) text = elector_trade_off_describe (result, kind);
  g_autofree char *past = format_past (self, kind);
  g_autofree char *name = format_figure (result, kind, past);
  g_autoptr (ElectorScenario) example =
      result != NULL ? elector_trade_off_make_example (result, kind, &(ElectorTime) { 0 }) : NULL;
  g_autofree char *tooltip = g_strjoin ("\n", text.method, example != NULL ? text.invitation : NULL, NULL);

  gtk_label_set_text (figure->value, text.value != NULL ? text.value : "–");
  gtk_label_set_text (figure->title, text.title);
  gtk_label_set_text (figure->note, text.note != NULL ? text.note : "");
  gtk_widget_set_visible (GTK_WIDGET (figure->note), text.note != NULL || past == NULL);
  elector_label_tell (figure->past, past);
  elector_css_class_set (figure->value, "error", text.is_bad);
  gtk_widget_set_visible (figure->icon, example != NULL);
  gtk_widget_set_tooltip_text (gtk_widget_get_parent (GTK_WIDGET (figure->value)), tooltip);
  if (figure->button != NULL)
    gtk_accessible_update_property (GTK_ACCESSIBLE (figure->button), GTK_ACCESSIBLE_PROPERTY_LABEL, name,
                                    GTK_ACCESSIBLE_PROPERTY_DESCRIPTION, tooltip, -1);
}

/* The id of a dot is its value. */
static char *
describe_point (const ElectorPlotPick *pick, guint64 id, gpointer user_data)
{
  ElectorEffectView *self = user_data;
  const Batch *points = self->points.shown;
  const ElectorTradeOff *point = get_present (self);
  ElectorTunable plain = points->axis.tunable;
  g_autofree char *value = NULL;
  g_autofree char *failover = NULL;
  g_autofree char *elections = NULL;

  for (guint i = 0; i < points->results->len; i++)
    if (elector_trade_off_axis_get (&points->axis, points->scenarios->pdata[i]) == (ElectorTime) id)
      point = points->results->pdata[i];
  plain.setting = NULL; /* A product may write a duration without its unit. */
  value = elector_tunable_format (&plain, (ElectorTime) id);
  failover = format_figure (point, ELECTOR_FIGURE_FAILOVER, NULL);
  elections = format_figure (point, ELECTOR_FIGURE_ELECTIONS, NULL);
  return g_strjoin ("\n", value, failover, elections, NULL);
}

/* A program takes seconds to measure, so it waits for the button. Only the figures of a shipped one do not. */
static gboolean
needs_asking (ElectorEffectView *self, const Part *part)
{
  return self->protocol->script != NULL && (part == &self->points || elector_protocol_is_users (self->protocol));
}

static gboolean
is_withheld (ElectorEffectView *self)
{
  return gtk_widget_get_visible (GTK_WIDGET (self->reason));
}

static void
show (ElectorEffectView *self)
{
  const Batch *points = self->points.shown;
  gboolean is_done = is_current (&self->present) && is_current (&self->points);
  ElectorPlotScene *scene = NULL;
  g_autofree char *name = NULL;

  for (ElectorFigureKind kind = 0; kind < ELECTOR_N_FIGURES; kind++)
    show_figure (self, kind);
  if (points != NULL)
    scene = elector_trade_off_plot_new (points->results, &points->axis, self->present.wanted->scenarios->pdata[0],
                                        is_done ? get_present (self) : NULL);
  /* Translators: %s is the title of a slider */
  name = scene != NULL ? g_strdup_printf (_ ("Plot of the failover time by %s"), scene->x.title) : NULL;
  elector_plot_set_scene (ELECTOR_PLOT (self->plot), scene, describe_point, self);
  gtk_accessible_update_property (GTK_ACCESSIBLE (self->plot), GTK_ACCESSIBLE_PROPERTY_LABEL,
                                  name != NULL ? name : _ ("Plot of the failover time"), -1);
  gtk_widget_set_visible (self->plot, self->points.wanted != NULL && (scene != NULL || self->protocol->script == NULL));
  elector_css_class_set (self->grid, "outdated", self->present.shown != NULL && !is_current (&self->present));
  elector_css_class_set (self->plot, "outdated", !is_current (&self->points));
  gtk_widget_set_visible (GTK_WIDGET (self->measure),
                          (needs_asking (self, &self->present) && !is_current (&self->present))
                              || (needs_asking (self, &self->points) && !is_current (&self->points)));
  gtk_button_set_label (self->measure, self->is_asked                        ? _ ("Stop Measuring")
                                       : needs_asking (self, &self->present) ? C_ ("button", "Measure")
                                                                             : _ ("Measure the Plot"));
}

/* --- Measuring --- */

static void proceed (ElectorEffectView *self);

static void
speak (ElectorEffectView *self)
{
  g_auto (GStrv) figures = g_new0 (char *, ELECTOR_N_FIGURES + 1);
  g_autofree char *text = NULL;

  for (ElectorFigureKind kind = 0; kind < ELECTOR_N_FIGURES; kind++)
    {
      g_autofree char *past = format_past (self, kind);

      figures[kind] = format_figure (get_present (self), kind, past);
    }
  text = g_strjoinv ("; ", figures);
  elector_speech_say (self, text);
}

/* Results are kept for the final scenarios, so the past seldom has to be measured. */
static void
take (ElectorEffectView *self, Part *part, Batch *batch)
{
  set_batch (&part->shown, batch);
  for (gsize i = 0; part != &self->points && i < G_N_ELEMENTS (self->finals); i++)
    if (is_same (self->finals[i], batch))
      set_batch (&self->finals[i], batch);
  if (part == &self->present && is_same (self->past.wanted, batch))
    set_batch (&self->past.shown, batch);
  proceed (self);
}

static void
present_done_cb (gpointer owner, gpointer batch)
{
  ElectorEffectView *self = owner;

  take (self, &self->present, batch);
  if (is_current (&self->present))
    speak (self);
}

static void
past_done_cb (gpointer owner, gpointer batch)
{
  take (owner, &ELECTOR_EFFECT_VIEW (owner)->past, batch);
}

static void
points_done_cb (gpointer owner, gpointer batch)
{
  take (owner, &ELECTOR_EFFECT_VIEW (owner)->points, batch);
}

/* Measures the first part that is not up to date. The job of the figures runs to its end even if a slider has moved on,
 * so that they follow a fast drag. */
static void
proceed (ElectorEffectView *self)
{
  const struct
  {
    Part *part;
    ElectorBackgroundFuncs funcs;
  } order[] = {
    { &self->present, { batch_run, NULL, present_done_cb, batch_unref } },
    { &self->past, { batch_run, NULL, past_done_cb, batch_unref } },
    { &self->points, { batch_run, NULL, points_done_cb, batch_unref } },
  };
  gboolean is_shown = gtk_widget_get_mapped (GTK_WIDGET (self)) && !is_withheld (self);
  gboolean is_next = TRUE;

  if (self->protocol == NULL)
    return;
  self->is_asked &= is_shown;
  for (gsize i = 0; i < G_N_ELEMENTS (order); i++)
    {
      Part *part = order[i].part;

      if (part->wanted == NULL)
        set_batch (&part->shown, NULL);
      if (!is_shown || (needs_asking (self, part) && !self->is_asked))
        elector_background_job_abandon (&part->job);
      else if (is_next && part->job == NULL && !is_current (part))
        elector_background_job_start (&part->job, &order[i].funcs,
                                      batch_new (g_ptr_array_ref (part->wanted->scenarios), &part->wanted->axis), self);
      is_next &= is_current (part);
    }
  if (is_shown)
    show (self);
}

void
elector_effect_view_withhold (ElectorEffectView *self, const char *reason)
{
  gboolean was_withheld = is_withheld (self);

  elector_label_tell (self->reason, reason);
  if (is_withheld (self) == was_withheld)
    return;
  gtk_widget_set_visible (GTK_WIDGET (self->grid), was_withheld);
  gtk_widget_set_visible (GTK_WIDGET (self->measure), FALSE);
  gtk_widget_set_visible (self->plot, FALSE);
  proceed (self);
}

void
elector_effect_view_forget_past (ElectorEffectView *self)
{
  forget (&self->past);
  for (gsize i = 0; i < G_N_ELEMENTS (self->finals); i++)
    set_batch (&self->finals[i], NULL);
}

static void
update_past (ElectorEffectView *self, Batch *batch, ElectorEffectCause cause)
{
  Batch *past = NULL;

  if (is_same (batch, self->present.shown))
    batch = self->present.shown;
  if (cause == ELECTOR_EFFECT_CHANGE && !is_same (batch, self->finals[LAST]))
    {
      set_batch (&self->finals[BEFORE_CHANGE], self->finals[LAST]);
      set_batch (&self->finals[AFTER_CHANGE], batch);
    }
  if (cause != ELECTOR_EFFECT_PREVIEW && !is_same (batch, self->finals[LAST]))
    set_batch (&self->finals[LAST], batch);
  if (!is_same (batch, self->finals[LAST]))
    past = self->finals[LAST];
  else if (is_same (batch, self->finals[AFTER_CHANGE]))
    past = self->finals[BEFORE_CHANGE];
  if (!want (&self->past, past))
    return;
  elector_background_job_abandon (&self->past.job);
  set_batch (&self->past.shown, past != NULL && past->results->len > 0 ? past : NULL);
}

/* Returns whether the points have changed. A plot of another slider is not shown as if it were merely outdated. */
static gboolean
update_points (ElectorEffectView *self, ElectorScenario *scenario, const ElectorTradeOffAxis *axis)
{
  g_autoptr (Batch) points = axis != NULL ? batch_new (elector_trade_off_list_points (scenario, axis), axis) : NULL;

  if (!want (&self->points, points != NULL && points->scenarios->len > 0 ? points : NULL))
    return FALSE;
  elector_background_job_abandon (&self->points.job);
  if (self->points.shown != NULL && !elector_trade_off_axis_equal (&self->points.shown->axis, axis))
    set_batch (&self->points.shown, NULL);
  return TRUE;
}

void
elector_effect_view_set_scenario (ElectorEffectView *self, ElectorScenario *scenario, const ElectorTradeOffAxis *axis,
                                  ElectorEffectCause cause)
{
  GPtrArray *one = g_ptr_array_new_with_free_func (g_object_unref);
  g_autoptr (Batch) batch = NULL;
  gboolean is_new = FALSE;

  if (self->protocol != elector_scenario_get_config (scenario)->protocol)
    {
      forget (&self->present);
      forget (&self->points);
      elector_effect_view_forget_past (self);
      self->protocol = elector_scenario_get_config (scenario)->protocol;
    }
  g_ptr_array_add (one, g_object_ref (scenario));
  batch = batch_new (one, NULL);
  is_new = want (&self->present, batch);
  is_new |= update_points (self, scenario, axis);
  self->is_asked &= !is_new;
  update_past (self, batch, cause);
  proceed (self);
}

gboolean
elector_effect_view_is_busy (ElectorEffectView *self)
{
  return self->present.job != NULL || self->past.job != NULL || self->points.job != NULL;
}

static void
measure_cb (ElectorEffectView *self)
{
  self->is_asked = !self->is_asked;
  proceed (self);
}

static void
figure_cb (ElectorEffectView *self, GtkWidget *button)
{
  ElectorFigureKind kind = button == self->figures[0].button ? ELECTOR_FIGURE_FAILOVER : ELECTOR_FIGURE_ELECTIONS;
  ElectorTime start = 0;
  g_autoptr (ElectorScenario) example =
      is_current (&self->present) ? elector_trade_off_make_example (get_present (self), kind, &start) : NULL;

  if (example != NULL)
    g_signal_emit_by_name (self, "show-run", example, start);
}

static void
point_cb (ElectorEffectView *self, guint64 id)
{
  g_signal_emit_by_name (self, "chosen", (gint64) id);
}

/* --- The widget --- */

void
elector_effect_view_lend_plot (ElectorEffectView *self, GtkBox *box)
{
  elector_widget_move (self->plot, box != NULL ? box : GTK_BOX (self), NULL);
}

static void
elector_effect_view_dispose (GObject *object)
{
  ElectorEffectView *self = ELECTOR_EFFECT_VIEW (object);

  self->protocol = NULL;
  forget (&self->present);
  forget (&self->points);
  elector_effect_view_forget_past (self);
  g_clear_object (&self->plot);
  G_OBJECT_CLASS (elector_effect_view_parent_class)->dispose (object);
}

static void
elector_effect_view_class_init (ElectorEffectViewClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = elector_effect_view_dispose;
  g_signal_new ("show-run", ELECTOR_TYPE_EFFECT_VIEW, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 2,
                ELECTOR_TYPE_SCENARIO, G_TYPE_INT64);
  g_signal_new ("chosen", ELECTOR_TYPE_EFFECT_VIEW, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 1,
                G_TYPE_INT64);
}

static GtkLabel *
add_label (GtkWidget *box, const char *css_class)
{
  GtkWidget *label = elector_label_new (NULL, css_class);

  gtk_box_append (GTK_BOX (box), label);
  return GTK_LABEL (label);
}

static GtkWidget *
make_figure (ElectorEffectView *self, Figure *figure, gboolean has_run)
{
  GtkWidget *box = gtk_box_new (GTK_ORIENTATION_VERTICAL, 0);
  GtkWidget *line = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 4);

  figure->value = add_label (box, "figure");
  figure->title = add_label (line, "caption");
  figure->icon = g_object_new (GTK_TYPE_IMAGE, "icon-name", "media-playback-start-symbolic", "pixel-size", 10,
                               "accessible-role", GTK_ACCESSIBLE_ROLE_PRESENTATION, NULL);
  gtk_box_append (GTK_BOX (line), figure->icon);
  gtk_box_append (GTK_BOX (box), line);
  figure->note = add_label (box, "caption");
  figure->past = add_label (box, "caption-heading");
  if (!has_run)
    return box;
  figure->button = g_object_new (GTK_TYPE_BUTTON, "child", box, "has-frame", FALSE, NULL);
  g_signal_connect_swapped (figure->button, "clicked", G_CALLBACK (figure_cb), self);
  return figure->button;
}

static void
elector_effect_view_init (ElectorEffectView *self)
{
  static const int columns[] = { 0, 6, 15, 20 };

  self->grid = g_object_new (GTK_TYPE_GRID, "column-homogeneous", TRUE, NULL);
  self->measure = GTK_BUTTON (gtk_button_new_with_label (C_ ("button", "Measure")));
  self->plot = g_object_ref_sink (g_object_new (ELECTOR_TYPE_PLOT, NULL));
  for (ElectorFigureKind kind = 0; kind < ELECTOR_N_FIGURES; kind++)
    gtk_grid_attach (self->grid, make_figure (self, &self->figures[kind], kind != ELECTOR_FIGURE_MESSAGES),
                     columns[kind], 0, columns[kind + 1] - columns[kind], 1);
  gtk_orientable_set_orientation (GTK_ORIENTABLE (self), GTK_ORIENTATION_VERTICAL);
  gtk_widget_add_css_class (GTK_WIDGET (self), "effect");
  self->reason = add_label (GTK_WIDGET (self), NULL);
  elector_label_tell (self->reason, NULL);
  gtk_box_append (GTK_BOX (self), GTK_WIDGET (self->grid));
  gtk_box_append (GTK_BOX (self), GTK_WIDGET (self->measure));
  gtk_box_append (GTK_BOX (self), self->plot);
  g_signal_connect_swapped (self->measure, "clicked", G_CALLBACK (measure_cb), self);
  g_signal_connect_object (self->plot, "activated", G_CALLBACK (point_cb), self, G_CONNECT_SWAPPED);
  g_signal_connect_after (self, "map", G_CALLBACK (proceed), NULL);
  g_signal_connect_after (self, "unmap", G_CALLBACK (proceed), NULL);
}
