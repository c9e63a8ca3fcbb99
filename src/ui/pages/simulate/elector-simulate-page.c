/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-simulate-page.h"

#include "export/picture.h"
#include "protocols/registry.h"
#include "run/scenario-point.h"
#include "trace/landmark.h"
#include "ui/views/code/elector-code-view.h"
#include "ui/views/lesson/elector-lesson-bar.h"
#include "ui/views/controls/page-moves.h"
#include "ui/views/stage/elector-legend.h"
#include "ui/views/stage/elector-stage.h"
#include "ui/views/timeline/elector-timeline.h"
#include "ui/widgets/elector-fold.h"
#include "ui/widgets/elector-wrap.h"
#include "ui/widgets/helpers.h"
#include "ui/widgets/speech.h"
#include "ui/widgets/template.h"
#include "ui/views/controls/elector-controls.h"
#include "ui/views/headline/elector-headline.h"
#include "elector-log-view.h"
#include "elector-side-panel.h"
#include "ui/views/controls/elector-time-bar.h"
#include "elector-timeout-view.h"
#include "ui/views/controls/elector-troubles.h"

#include <glib/gi18n.h>

/* Below this width the panel is under the stage. At 800 × 600, only the layout side by side has room for both. */
#define NARROW_WIDTH 780

/* From this width on, there is room for the writing layout. */
#define WRITING_WIDTH 860
#define WRITING 2

/* From this width on, the writing layout has a column for an assignment. */
#define WIDE_WIDTH 1180
#define WIDE 3

/* From this width on, a chart of timeouts beside the stage can be read. */
#define CHART_WIDTH 1000

/* By default the code does not grow at the expense of a stage narrower than this. */
#define STAGE_WIDTH 720

/* A lesson's text takes at least this share of the page's width. */
#define LESSON_SHARE 0.32
#define SLIDE_SHARE 0.34

/* The share of the height that the diagram of a lesson's step takes from the stage, and the least that it asks for. */
#define DIAGRAM_SHARE 0.38
#define SLIDE_DIAGRAM_SHARE 0.5
#define DIAGRAM_HEIGHT 220
#define FEW_NODES 7

/* The least share of a slide that the diagram of a run takes. */
#define SLIDE_RUN_SHARE 0.44

/* The line numbers get slightly wider when one is bold. That must not move the stage. */
#define CODE_SLACK 2

/* The size of the page for which the text is designed: that in a window of 1366 × 768. */
#define USUAL_WIDTH 1366.0
#define USUAL_HEIGHT 720.0

/* Of a paned, the size of the end child is chosen. */
typedef struct
{
  GtkPaned *paned;
  const char *key; /* of the setting */
  int extent;      /* what there was to divide when it was placed; 0: it is being placed */
  int fitting;     /* for the code: a width in which its lines fit */
} Pane;

/* The widths that decide how the row below the stage folds. A part that is hidden has none. */
typedef struct
{
  int row;
  int buttons; /* as they are folded now */
  int legend;  /* with its entries */
} ToolWidths;

struct _ElectorSimulatePage
{
  ElectorView parent_instance;

  gboolean hall;    /* presentation mode is on */
  guint pause_at;   /* in presentation mode: the number of key events at which playback pauses, or 0 */
  ElectorFocus point_focus;
  gboolean hides_panel; /* the user's choice */
  gboolean maximized;   /* the diagram replaces the stage and the side panel */
  ElectorMoves moves;
  ElectorLessonBar *lesson_bar; /* borrowed from the panel */
  ElectorEditor *editor;        /* weak */
  GtkWidget *assignment_tab;    /* borrowed from the panel, or NULL; visible during an assignment */
  gboolean writing;             /* the writing layout is on */
  const ElectorLessonStep *diagram_step; /* whose diagram is shown, or NULL; only to be compared */
  Pane panes[4];                /* the outer one last */
  guint panes_idle;             /* gives them their sizes once they know how much there is */
  gint64 placed_frame;          /* the last frame in whose layout they were placed */
  ToolWidths tool_widths;       /* for which the row below the stage was folded */

  /* Template children */
  ElectorFold *fold;
  GtkLabel *title;
  ElectorHeadline *headline;
  GtkPaned *side_paned;
  GtkPaned *timeline_paned;
  GtkPaned *tabs_paned;
  GtkPaned *task_paned;
  GtkWidget *stage_area;
  AdwBin *tabs_slot;
  AdwBin *task_slot;
  ElectorStage *stage;
  ElectorTimeoutView *timeouts;
  AdwBin *steps_slot; /* for the steps of a counterexample, in the place of the stage */
  GtkWidget *tools; /* the row of the next two */
  GtkWidget *troubles;
  ElectorLegend *legend;
  ElectorTimeline *timeline;
  GtkWidget *foot;
  GtkWidget *time_slot;
  AdwBin *controls_slot;
  GtkWidget *controls_overlay; /* the bar of presentation mode */
  AdwBin *bar_slot;            /* where the controls are in it */
  GtkWidget *bar_time;
  GtkWidget *bar_troubles;
  GtkProgressBar *progress; /* through a lesson, in presentation mode */
  ElectorCodeView *line;    /* folded: the line of code that F9 shows in presentation mode */
  ElectorControls *controls;
  ElectorSidePanel *panel;
  AdwBin *buttons_slot; /* for those of a lesson, in a narrow page */
};

static void presentable_init (ElectorPresentableInterface *iface);

G_DEFINE_FINAL_TYPE_WITH_CODE (ElectorSimulatePage, elector_simulate_page, ELECTOR_TYPE_VIEW,
                               G_IMPLEMENT_INTERFACE (ELECTOR_TYPE_PRESENTABLE, presentable_init))

static gboolean
is_narrow (ElectorSimulatePage *self)
{
  return elector_fold_get_level (self->fold) == 0 && !self->hall;
}

static gboolean
is_recorded (ElectorSimulatePage *self)
{
  ElectorSimulation *simulation = elector_view_get_simulation (self);

  return simulation != NULL && elector_run_is_recorded (elector_simulation_get_run (simulation));
}

static gboolean
has_draft (ElectorSimulatePage *self)
{
  return self->editor != NULL && elector_editor_get_draft (self->editor) != NULL;
}

static gboolean
has_room_for_chart (ElectorSimulatePage *self)
{
  return self->hall || gtk_widget_get_width (GTK_WIDGET (self)) >= CHART_WIDTH;
}

/* Whether a chart of timeouts replaces the diagram of a step, which may be NULL. */
static gboolean
shows_chart (ElectorSimulatePage *self, const ElectorLessonStep *step)
{
  return step != NULL && step->diagram.chart > 0 && has_room_for_chart (self)
         && !elector_lesson_bar_is_wandering (self->lesson_bar);
}

/* Whether a chart of failover times replaces the stage. */
static gboolean
shows_failovers (ElectorSimulatePage *self)
{
  const ElectorLessonStep *step = elector_lesson_bar_get_step (self->lesson_bar);

  return step != NULL && step->n_chart_items > 0 && !elector_lesson_bar_is_wandering (self->lesson_bar);
}

/* Shows the chart that a lesson's step or the point of a scenario declares. */
static void
update_timeouts (ElectorSimulatePage *self)
{
  ElectorSimulation *simulation = elector_view_get_simulation (self);
  const ElectorLessonStep *step = elector_lesson_bar_get_step (self->lesson_bar);
  int timer = -1;

  gtk_widget_set_visible (GTK_WIDGET (self->stage),
                          !shows_failovers (self) && !gtk_widget_get_visible (GTK_WIDGET (self->steps_slot)));
  if (shows_failovers (self))
    {
      elector_timeout_view_set_failovers (self->timeouts, &elector_lesson_bar_get_player (self->lesson_bar)->failovers);
      return;
    }
  if (shows_chart (self, step))
    timer = (int) step->diagram.chart - 1;
  else if (simulation != NULL && elector_simulation_is_at_point (simulation) && has_room_for_chart (self))
    timer = elector_scenario_get_point_timer (elector_simulation_get_scenario (simulation));
  elector_timeout_view_set_timer (self->timeouts, timer, step != NULL ? step->diagram.span.low : -1);
}

static void queue_place_panes (ElectorSimulatePage *self);
static void update_diagram (ElectorSimulatePage *self);

/* --- The size of the text --- */

/* The code's new width is known once this frame has applied its style. */
static gboolean
restyled_cb (GtkWidget *widget, GdkFrameClock *clock, gpointer user_data)
{
  queue_place_panes (ELECTOR_SIMULATE_PAGE (widget));
  return G_SOURCE_REMOVE;
}

/* The header and the side panel grow with the page, as the nodes do. Text that the user has enlarged grows only from a
 * page that is larger by as much. Presentation mode has sizes of its own. */
static void
update_text_size (ElectorSimulatePage *self)
{
  static const struct
  {
    const char *css_class;
    double above, up_to;
  } sizes[] = {
    { "size-small", 0, 0.7 },
    { "size-large", 1.12, 1.28 },
    { "size-x-large", 1.28, 1.7 },
    { "size-xx-large", 1.7, G_MAXDOUBLE },
  };
  GtkWidget *widget = GTK_WIDGET (self);
  double scale = MIN (gtk_widget_get_width (widget) / USUAL_WIDTH, gtk_widget_get_height (widget) / USUAL_HEIGHT)
                 / elector_get_text_scale (widget);

  for (guint i = 0; i < G_N_ELEMENTS (sizes); i++)
    {
      gboolean applies = !self->hall && scale > sizes[i].above && scale <= sizes[i].up_to;

      if (applies != gtk_widget_has_css_class (widget, sizes[i].css_class))
        gtk_widget_add_tick_callback (widget, restyled_cb, NULL, NULL);
      elector_css_class_set (self, sizes[i].css_class, applies);
    }
}

/* --- Panes: they have the size that was last chosen by moving their handle, as far as there is room --- */

/* How much there is to divide. */
static int
get_extent (GtkPaned *paned)
{
  gboolean horizontal = gtk_orientable_get_orientation (GTK_ORIENTABLE (paned)) == GTK_ORIENTATION_HORIZONTAL;

  return horizontal ? gtk_widget_get_width (GTK_WIDGET (paned)) : gtk_widget_get_height (GTK_WIDGET (paned));
}

static gboolean
has_few_nodes (ElectorSimulatePage *self)
{
  ElectorSimulation *simulation = elector_view_get_simulation (ELECTOR_VIEW (self));

  return simulation != NULL && elector_simulation_get_state (simulation)->config->n_nodes <= FEW_NODES;
}

/* Whether F9 has shown This Step in presentation mode. */
static gboolean
presents_step (ElectorSimulatePage *self)
{
  return elector_code_view_is_presented (elector_side_panel_get_code (self->panel));
}

/* Until the user chooses a width, the code gets one in which its lines do not wrap. */
static int
get_wanted_size (ElectorSimulatePage *self, Pane *pane)
{
  g_autoptr (GVariant) chosen = g_settings_get_user_value (elector_settings_get (), pane->key);
  int size = g_settings_get_int (elector_settings_get (), pane->key);
  int needed;

  if (pane->paned == self->tabs_paned && elector_side_panel_is_folded (self->panel))
    return 0;
  if (pane->paned == self->timeline_paned && self->diagram_step != NULL)
    return MAX ((int) (get_extent (pane->paned) * (self->hall ? SLIDE_DIAGRAM_SHARE : DIAGRAM_SHARE)),
                (int) (DIAGRAM_HEIGHT * elector_get_text_scale (GTK_WIDGET (self))));
  if (pane->paned == self->side_paned && self->hall)
    return (int) (get_extent (pane->paned) * (presents_step (self) ? 0.5 : SLIDE_SHARE));
  if (pane->paned == self->timeline_paned && self->hall)
    return MAX (size, (int) (get_extent (pane->paned) * SLIDE_RUN_SHARE));
  /* With large text, the names of the arrows need more room. Many nodes need it on the stage. */
  if (pane->paned == self->timeline_paned && chosen == NULL && has_few_nodes (self))
    return (int) (size * (3 + MAX (elector_get_text_scale (GTK_WIDGET (self)), 1)) / 4);
  if (pane->paned != self->side_paned || chosen != NULL)
    return size;
  needed = elector_code_view_get_good_width (elector_side_panel_get_code (self->panel));
  if (needed > pane->fitting || needed < pane->fitting - 2 * CODE_SLACK)
    pane->fitting = needed + CODE_SLACK;
  if (self->writing)
    return MAX (pane->fitting, get_extent (pane->paned) * 2 / 5);
  if (elector_lesson_bar_get_lesson (self->lesson_bar) != NULL)
    size = MAX (size, (int) (get_extent (pane->paned) * LESSON_SHARE));
  return MAX (size, MIN (pane->fitting, get_extent (pane->paned) - STAGE_WIDTH));
}

/* Never more than half of what there is. The paned takes more away where the rest needs it. In a narrow page the outer
 * pane is below, and its size is not chosen. */
static gboolean
place_panes_cb (gpointer user_data)
{
  ElectorSimulatePage *self = user_data;

  self->panes_idle = 0;
  update_text_size (self);
  for (int i = G_N_ELEMENTS (self->panes) - 1; i >= 0; i--)
    {
      Pane *pane = &self->panes[i];
      int extent = get_extent (pane->paned);
      int size = MIN (get_wanted_size (self, pane), extent / 2);

      if (pane->paned == self->side_paned && is_narrow (self)
          && elector_code_view_needs_room (elector_side_panel_get_code (self->panel)))
        size = extent / 2;
      else if (pane->paned == self->side_paned && is_narrow (self) && elector_side_panel_shows_setup (self->panel))
        size = extent * 3 / 8;
      else if (pane->paned == self->side_paned && is_narrow (self)
               && gtk_widget_get_mapped (GTK_WIDGET (elector_side_panel_get_code (self->panel))))
        size = extent * 2 / 5; /* Both views of the code fit, so switching between them moves no node. */
      else if (pane->paned == self->side_paned && is_narrow (self))
        size = extent * 2 / 9; /* then the stage with its text has 60 % of a window of 360 × 640 */
      else if (pane->paned == self->timeline_paned && self->maximized)
        size = extent;
      if (pane->paned == self->side_paned)
        elector_lesson_bar_set_width (self->lesson_bar, is_narrow (self) ? 0 : size);
      pane->extent = 0;
      if (extent > 0)
        gtk_paned_set_position (pane->paned, extent - size);
      pane->extent = extent;
    }
  if (shows_chart (self, elector_lesson_bar_get_step (self->lesson_bar))
      != gtk_widget_get_visible (GTK_WIDGET (self->timeouts)))
    update_diagram (self);
  update_timeouts (self);
  gtk_widget_queue_allocate (self->foot); /* Floating controls follow the diagram. */
  return G_SOURCE_REMOVE;
}

/* There is more or less to divide now. The next frame shows it: while frames take long, nothing of a lower priority
 * than theirs has a turn. */
static void
queue_place_panes (ElectorSimulatePage *self)
{
  if (self->panes_idle == 0)
    self->panes_idle = g_idle_add_full (G_PRIORITY_HIGH_IDLE, place_panes_cb, self, NULL);
}

static ToolWidths
measure_tools (ElectorSimulatePage *self)
{
  ToolWidths widths = { gtk_widget_get_width (self->tools), 0, elector_legend_measure (self->legend, FALSE) };

  gtk_widget_measure (self->troubles, GTK_ORIENTATION_HORIZONTAL, -1, &widths.buttons, NULL, NULL, NULL);
  return widths;
}

/* A second row below the stage would take its height from the nodes. So first the legend folds into one word, and then
 * the buttons lose their labels. */
static void
fold_tools (ElectorSimulatePage *self)
{
  ToolWidths widths = measure_tools (self);
  int room = widths.row, spacing = 0;

  if (widths.row == 0 || memcmp (&widths, &self->tool_widths, sizeof widths) == 0)
    return;
  if (widths.buttons > 0 && widths.legend > 0)
    g_object_get (self->tools, "spacing", &spacing, NULL);
  if (widths.buttons > 0)
    room -= spacing + elector_troubles_fit (ELECTOR_TROUBLES (self->troubles),
                                            room - spacing - elector_legend_measure (self->legend, TRUE));
  elector_legend_set_folded (self->legend, widths.legend > room);
  self->tool_widths = measure_tools (self);
}

/* Places the panes before the frame is painted. GDK repeats a layout only a few times, so this happens once a frame. */
static void
layout_cb (ElectorSimulatePage *self, GdkFrameClock *clock)
{
  fold_tools (self);
  if (self->panes_idle == 0 || self->placed_frame == gdk_frame_clock_get_frame_counter (clock))
    return;
  self->placed_frame = gdk_frame_clock_get_frame_counter (clock);
  g_source_remove (self->panes_idle);
  place_panes_cb (self);
}

static void
realize_cb (GtkWidget *widget)
{
  ELECTOR_SIMULATE_PAGE (widget)->placed_frame = -1;
  g_signal_connect_object (gtk_widget_get_frame_clock (widget), "layout", G_CALLBACK (layout_cb), widget,
                           G_CONNECT_SWAPPED | G_CONNECT_AFTER);
}

/* Keeps a size when somebody has moved the handle. A layout that needs room moves it, too: to an end of its way. */
static void
position_cb (ElectorSimulatePage *self, GParamSpec *pspec, GtkPaned *paned)
{
  int position, low, high;

  g_object_get (paned, "position", &position, "min-position", &low, "max-position", &high, NULL);
  if (paned == self->side_paned && self->lesson_bar != NULL && !is_narrow (self))
    elector_lesson_bar_set_width (self->lesson_bar, get_extent (paned) - position);
  if (self->maximized && paned == self->timeline_paned && position > low)
    queue_place_panes (self);
  if (self->hall || self->maximized || position <= low || position >= high
      || !gtk_widget_get_visible (gtk_paned_get_end_child (paned)))
    return;
  for (guint i = 0; i < G_N_ELEMENTS (self->panes) - (is_narrow (self) ? 1 : 0); i++)
    if (self->panes[i].paned == paned && self->panes_idle == 0 && self->panes[i].extent == get_extent (paned))
      {
        g_settings_set_int (elector_settings_get (), self->panes[i].key,
                            get_extent (paned) - gtk_paned_get_position (paned));
        if (paned == self->tabs_paned && elector_side_panel_is_folded (self->panel))
          g_settings_set_boolean (elector_settings_get (), "show-inspector", TRUE);
      }
}

/* --- What there is --- */

/* Whether nothing but the standard system is there, and nobody has ever done anything to it. */
static gboolean
is_first_start (ElectorSimulatePage *self)
{
  ElectorSimulation *simulation = elector_view_get_simulation (self);

  return !g_settings_get_boolean (elector_settings_get (), "has-crashed-node") && !has_draft (self)
         && (simulation == NULL
             || (elector_scenario_get_title (elector_simulation_get_scenario (simulation)) == NULL
                 && elector_simulation_get_state (simulation)->config->protocol == elector_registry_get_protocol (0)
                 && !elector_branches_have_work (elector_simulation_get_branches (simulation))));
}

/* A lesson's text is in the side panel. Presentation mode otherwise has the panel only for Setup and This Step. */
static gboolean
can_toggle_panel (ElectorSimulatePage *self)
{
  return !self->hall && elector_lesson_bar_get_lesson (self->lesson_bar) == NULL;
}

static void
update_panel (ElectorSimulatePage *self)
{
  gboolean shown = can_toggle_panel (self) ? !self->hides_panel && !self->maximized
                                           : elector_lesson_bar_get_lesson (self->lesson_bar) != NULL
                                               || elector_side_panel_shows_setup (self->panel) || presents_step (self);

  if (shown != gtk_widget_get_visible (GTK_WIDGET (self->panel)))
    queue_place_panes (self);
  gtk_widget_set_visible (GTK_WIDGET (self->panel), shown);
  elector_headline_set_panel_button (self->headline, can_toggle_panel (self), shown);
}

/* While the user edits an algorithm, the code has the full height. The tabs then stand below the stage.
 * A wide page has a column beside the stage for those of an assignment.
 * With a screen reader they stay where they are: once a GtkStack has moved, Orca cannot trace its pages back to the
 * window, and ignores everything in them. */
static void
update_layout (ElectorSimulatePage *self)
{
  gboolean writing = has_draft (self) && elector_fold_get_level (self->fold) >= WRITING && !self->hall
                     && !self->hides_panel && !self->maximized
                     && !elector_speech_is_active () && elector_lesson_bar_get_lesson (self->lesson_bar) == NULL
                     && g_settings_get_boolean (elector_settings_get (), "use-writing-layout");
  gboolean has_task = self->assignment_tab != NULL && gtk_widget_get_visible (self->assignment_tab);
  gboolean is_wide = writing && elector_fold_get_level (self->fold) == WIDE;
  const char *key = has_task && !is_wide ? "writing-tabs-height" : "variables-pane-height";

  if (g_strcmp0 (key, self->panes[1].key) != 0)
    queue_place_panes (self);
  self->panes[1].key = key;
  elector_side_panel_lend_parts (self->panel, writing ? self->tabs_slot : NULL, is_wide ? self->task_slot : NULL);
  if (self->writing == writing)
    return;
  self->writing = writing;
  self->panes[3].key = writing ? "writing-code-width" : "code-pane-width";
  elector_css_class_set (self->stage_area, "writing", writing);
  queue_place_panes (self);
}

/* Below a lesson's slide, the progress through the lesson replaces the time bar. */
static void
update_foot (ElectorSimulatePage *self)
{
  ElectorLessonPlayer *player = elector_lesson_bar_get_player (self->lesson_bar);
  gboolean has_steps = self->hall && elector_lesson_bar_get_step (self->lesson_bar) != NULL;

  elector_css_class_set (self, "lesson-slide", has_steps);
  gtk_widget_set_visible (GTK_WIDGET (self->progress), has_steps);
  gtk_widget_set_visible (self->time_slot, !has_steps);
  if (has_steps)
    gtk_progress_bar_set_fraction (self->progress, (player->step + 1.0) / player->lesson->steps->len);
}

/* A bar that can write must not cover the writes. It covers the time bar instead, and so has one of its own.
 * Beside This Step, the bar has only half the width, which the buttons need. */
static void
update_bar_time (ElectorSimulatePage *self)
{
  gtk_widget_set_visible (self->bar_time, gtk_widget_get_visible (self->bar_troubles) && !presents_step (self)
                                            && !gtk_widget_get_visible (GTK_WIDGET (self->timeline)));
}

/* Whoever has crashed a node, or opened a scenario, finds the rest. In a lesson nobody makes other trouble than it asks
 * for. */
static void
update_tools (ElectorSimulatePage *self)
{
  ElectorSimulation *simulation = elector_view_get_simulation (self);
  gboolean simple = is_first_start (self);
  gboolean lesson = elector_lesson_bar_get_lesson (self->lesson_bar) != NULL, recorded = is_recorded (self);
  gboolean is_small = FALSE, wanders = elector_lesson_bar_is_wandering (self->lesson_bar);
  ElectorNodeId node = ELECTOR_NO_NODE;
  const char *task = elector_lesson_bar_get_task (self->lesson_bar, &node);

  update_panel (self);
  update_layout (self);
  update_foot (self);
  is_small = is_narrow (self);
  elector_controls_set_simple (self->controls, simple && !lesson);
  elector_controls_set_quiet (self->controls, elector_lesson_bar_is_quiet (self->lesson_bar));
  elector_controls_set_has_troubles (self->controls, !lesson && is_small && !recorded);
  elector_css_class_set (self->controls, "beside-lesson", lesson);
  elector_side_panel_set_simple (self->panel, simple && !lesson);
  elector_stage_set_inviting (self->stage, simple && !lesson && !self->hall);
  elector_headline_set_title (self->headline, elector_lesson_bar_get_step_title (self->lesson_bar));
  elector_headline_set_caption_shown (self->headline, !shows_failovers (self));
  elector_headline_set_silent (self->headline, elector_lesson_bar_narrates_alone (self->lesson_bar));
  elector_headline_set_status (self->headline, shows_failovers (self)               ? ELECTOR_STATUS_HIDDEN
                                               : lesson && (is_small || self->hall) ? ELECTOR_STATUS_HIDDEN
                                               : lesson && !wanders                 ? ELECTOR_STATUS_VIOLATIONS
                                               : lesson                             ? ELECTOR_STATUS_OUTLOOK
                                                                                    : ELECTOR_STATUS_REMEDIES);
  elector_stage_set_narration (self->stage, elector_lesson_bar_narrates_alone (self->lesson_bar)
                                              ? ELECTOR_NARRATION_NEVER : ELECTOR_NARRATION_ALWAYS);
  elector_stage_set_task (self->stage, task, node);
  gtk_widget_set_visible (self->troubles, !lesson && !is_small && !self->hall && !recorded);
  elector_headline_set_heal_nearby (self->headline, gtk_widget_get_visible (self->troubles));
  gtk_widget_set_visible (self->bar_troubles, !lesson && !recorded);
  update_bar_time (self);
  gtk_widget_set_visible (GTK_WIDGET (self->bar_slot), !elector_lesson_bar_is_quiet (self->lesson_bar));
  elector_label_tell (self->title, self->hall && !lesson && simulation != NULL
                                     ? elector_scenario_get_title (elector_simulation_get_scenario (simulation))
                                     : NULL);
  if (simulation != NULL)
    elector_simulation_set_dozes (simulation, !lesson && !self->hall);
  if (simulation != NULL)
    elector_legend_set_config (self->legend, elector_simulation_get_state (simulation)->config);
  gtk_widget_set_visible (GTK_WIDGET (self->legend),
                          !self->hall && !self->writing && !shows_failovers (self) && (!lesson || !is_narrow (self)));
  elector_legend_set_hint (self->legend,
                           !lesson || elector_speech_is_active ()                ? NULL
                           : elector_lesson_bar_asks_for_node (self->lesson_bar) ? _("Click a node to answer.")
                                                                                 : "",
                           !simple, !is_narrow (self));
}

static void
bind_diagram (ElectorSimulatePage *self)
{
  g_settings_bind (elector_settings_get (), "show-timeline", self->timeline, "visible", G_SETTINGS_BIND_DEFAULT);
  g_settings_bind (elector_settings_get (), "show-messages", self->timeline, "messages", G_SETTINGS_BIND_DEFAULT);
  g_settings_bind (elector_settings_get (), "diagram-axis", self->timeline, "axis", G_SETTINGS_BIND_DEFAULT);
}

static void
maximized_cb (ElectorSimulatePage *self)
{
  g_object_get (self->timeline, "maximized", &self->maximized, NULL);
  if (self->maximized && gtk_widget_get_focus_child (GTK_WIDGET (self->timeline)) == NULL)
    gtk_widget_grab_focus (GTK_WIDGET (self->timeline));
  queue_place_panes (self);
  update_tools (self);
}

static void
set_maximized (ElectorSimulatePage *self, gboolean maximized)
{
  if (maximized != self->maximized)
    g_object_set (self->timeline, "maximized", maximized, NULL);
}

static void
maximize_diagram_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorSimulatePage *self = ELECTOR_SIMULATE_PAGE (widget);

  gtk_widget_set_visible (GTK_WIDGET (self->timeline), TRUE);
  set_maximized (self, !self->maximized);
  elector_speech_say (self, self->maximized ? _("The diagram has the whole page.") : _("The stage is shown."));
}

/* Shows the diagram of a lesson's step. The user's settings are left alone, and apply again after it. */
static void
update_diagram (ElectorSimulatePage *self)
{
  const ElectorLessonStep *step = elector_lesson_bar_get_step (self->lesson_bar);

  if (step != NULL && (step->diagram.span.high == 0 || elector_lesson_bar_is_wandering (self->lesson_bar)))
    step = NULL;
  if (step != NULL && (step->spoilers & ELECTOR_HIDE_TIMEOUTS) != 0
      && elector_lesson_bar_get_player (self->lesson_bar)->state == ELECTOR_LESSON_ASKING)
    step = NULL;
  if (step != NULL && self->diagram_step == NULL)
    {
      g_settings_unbind (self->timeline, "visible");
      g_settings_unbind (self->timeline, "messages");
      g_settings_unbind (self->timeline, "axis");
    }
  if (step != NULL)
    {
      ElectorTimelineChoice choice = elector_picture_get_diagram_choice (&step->diagram, &step->focus);

      gtk_widget_set_visible (GTK_WIDGET (self->timeline), !shows_chart (self, step));
      elector_timeline_show_span (self->timeline, &step->diagram.span, &choice);
    }
  else if (self->diagram_step != NULL)
    {
      elector_timeline_show_span (self->timeline, NULL, NULL);
      bind_diagram (self);
    }
  if (step != self->diagram_step)
    {
      elector_css_class_set (self->timeline, "in-focus", step != NULL);
      elector_view_clear_pen (self->timeline);
      queue_place_panes (self);
    }
  self->diagram_step = step;
}

/* The stage emphasizes the subject of a lesson's step, or the evidence at the point of a scenario. A point at which
 * the user begins has none. */
static void
update_focus (ElectorSimulatePage *self)
{
  ElectorSimulation *simulation = elector_view_get_simulation (self);
  const ElectorFocus *focus = elector_lesson_bar_get_focus (self->lesson_bar);

  if (focus == NULL && simulation != NULL && elector_simulation_is_at_point (simulation)
      && !elector_scenario_starts_at_point (elector_simulation_get_scenario (simulation)))
    {
      elector_scenario_focus_point (elector_simulation_get_scenario (simulation), &self->point_focus,
                                    elector_simulation_get_trace (simulation), elector_simulation_get_state (simulation),
                                    elector_simulation_get_position (simulation));
      focus = &self->point_focus;
    }
  elector_stage_set_focus (self->stage, focus);
  update_timeouts (self);
}

static void
follow_point (ElectorSimulatePage *self)
{
  ElectorSimulation *simulation = elector_view_get_simulation (self);

  if (simulation == NULL
      || elector_simulation_is_at_point (simulation) == (elector_stage_get_focus (self->stage) == &self->point_focus))
    return;
  update_focus (self);
  elector_view_update (self->headline);
}

/* A scenario whose run never reaches its point plays all the same. */
static void
scenario_cb (ElectorSimulatePage *self, GParamSpec *pspec, ElectorSimulation *simulation)
{
  g_autoptr (GError) missed = NULL;

  update_tools (self);
  update_focus (self); /* follow_point() sees no change from the point of one scenario to that of another. */
  elector_scenario_find_point (elector_simulation_get_scenario (simulation), &missed);
  if (missed != NULL)
    gtk_widget_activate_action (GTK_WIDGET (self), "win.tell", "s", missed->message);
}

static void present_code (ElectorSimulatePage *self, gboolean shown);

/* The stage and the code show what a step of a lesson is about. */
static void
lesson_cb (ElectorSimulatePage *self, gboolean moved)
{
  const ElectorLessonStep *step = elector_lesson_bar_get_step (self->lesson_bar);

  if (presents_step (self) && step != NULL)
    present_code (self, FALSE);
  update_tools (self);
  update_diagram (self);
  update_focus (self);
  if (moved || (step != NULL && (step->question != NULL || step->line != NULL)))
    elector_code_view_select_label (elector_side_panel_get_code (self->panel),
                                    elector_lesson_bar_get_line (self->lesson_bar));
  if (gtk_widget_get_visible (GTK_WIDGET (self->line)))
    elector_code_view_select_label (self->line, elector_lesson_bar_get_line (self->lesson_bar));
  if (!moved)
    return;
  if (step != NULL) /* Its text refers to the stage. */
    set_maximized (self, FALSE);
  if (step != NULL)
    elector_side_panel_show_setup (self->panel, FALSE);
  queue_place_panes (self);
  if (step != NULL && step->line != NULL)
    g_settings_set_boolean (elector_settings_get (), "show-inspector", FALSE); /* the code is shown in its place */
}

static void
level_cb (ElectorSimulatePage *self)
{
  gboolean narrow = is_narrow (self);

  elector_css_class_set (self, "narrow", narrow);
  g_object_set (self->headline, "stacked", narrow || self->hall, NULL);
  elector_side_panel_set_narrow (self->panel, narrow, self->buttons_slot);
  gtk_orientable_set_orientation (GTK_ORIENTABLE (self->side_paned),
                                  narrow ? GTK_ORIENTATION_VERTICAL : GTK_ORIENTATION_HORIZONTAL);
  queue_place_panes (self);
  update_tools (self);
}

/* Says why the run stands still when nobody has stopped it, unless another page is shown. */
static void
playing_cb (ElectorSimulatePage *self)
{
  ElectorSimulation *simulation = elector_view_get_simulation (self);

  follow_point (self);
  if (simulation != NULL && !elector_simulation_get_playing (simulation))
    self->pause_at = 0;
  if (simulation != NULL && !elector_simulation_get_playing (simulation) && !is_recorded (self)
      && gtk_widget_get_mapped (GTK_WIDGET (self)) && elector_lesson_bar_get_lesson (self->lesson_bar) == NULL
      && elector_simulation_get_time (simulation)
           == elector_scenario_get_until (elector_simulation_get_scenario (simulation)))
    gtk_widget_activate_action (GTK_WIDGET (self), "win.tell", "s",
                                _("End of the scenario. Press Resume to keep running."));
}

/* GTK makes up a motion event without a time after each layout. That is no input. */
static gboolean
input_cb (ElectorSimulatePage *self, GdkEvent *event)
{
  ElectorSimulation *simulation = elector_view_get_simulation (self);

  if (simulation != NULL
      && (event == NULL || gdk_event_get_event_type (event) != GDK_MOTION_NOTIFY
          || gdk_event_get_time (event) != GDK_CURRENT_TIME))
    elector_simulation_stir (simulation);
  return GDK_EVENT_PROPAGATE;
}

static void
watch_input (ElectorSimulatePage *self)
{
  GtkEventController *controller = gtk_event_controller_legacy_new ();

  gtk_event_controller_set_propagation_phase (controller, GTK_PHASE_CAPTURE);
  g_signal_connect_swapped (controller, "event", G_CALLBACK (input_cb), self);
  gtk_widget_add_controller (GTK_WIDGET (self), controller);
}

/* The key event that the presenter has asked for has begun. */
static void
moved_cb (ElectorSimulatePage *self, ElectorSimulation *simulation)
{
  follow_point (self);
  if (self->pause_at == 0 || elector_simulation_count_beats (simulation) < self->pause_at)
    return;
  self->pause_at = 0;
  elector_simulation_set_playing (simulation, FALSE);
}

static void
context_cb (ElectorSimulatePage *self)
{
  elector_fold_retry (self->fold);
}

static void
elector_simulate_page_changed (ElectorView *view, ElectorSimulation *simulation)
{
  ElectorSimulatePage *self = ELECTOR_SIMULATE_PAGE (view);

  elector_moves_set_player (&self->moves, (ElectorPlayer *) simulation);
  if (simulation != NULL)
    {
      g_signal_connect_object (simulation, "moved", G_CALLBACK (moved_cb), self, G_CONNECT_SWAPPED | G_CONNECT_AFTER);
      g_signal_connect_object (simulation, "notify::playing", G_CALLBACK (playing_cb), self, G_CONNECT_SWAPPED);
      g_signal_connect_object (simulation, "notify::scenario", G_CALLBACK (scenario_cb), self, G_CONNECT_SWAPPED);
      g_signal_connect_object (simulation, "notify::scenario", G_CALLBACK (queue_place_panes), self, G_CONNECT_SWAPPED);
      g_signal_connect_object (simulation, "notify::can-undo", G_CALLBACK (update_tools), self, G_CONNECT_SWAPPED);
      g_signal_connect_object (simulation, "context-changed", G_CALLBACK (context_cb), self, G_CONNECT_SWAPPED);
      update_tools (self);
    }
}

static void
setup_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorSimulatePage *self = ELECTOR_SIMULATE_PAGE (widget);
  gboolean was_shown = elector_side_panel_shows_setup (self->panel) && gtk_widget_get_visible (GTK_WIDGET (self->panel));

  if (elector_run_get_observation (elector_simulation_get_run (elector_view_get_simulation (self))) != NULL)
    {
      gtk_widget_activate_action (widget, "win.tell", "s", _("This run is a recording and cannot be changed"));
      return;
    }
  elector_simulate_page_show_panel (self);
  elector_side_panel_show_setup (self->panel, !was_shown);
}

static void
setup_toggled_cb (ElectorSimulatePage *self)
{
  update_panel (self);
  queue_place_panes (self);
}

/* Repeats the faults of the run that the algorithm has replaced. */
void
elector_simulate_page_repeat_actions (ElectorSimulatePage *self)
{
  ElectorRerun *inputs = elector_editor_get_left_run (self->editor);

  if (inputs != NULL)
    elector_setup_panel_repeat (elector_side_panel_get_setup (self->panel), inputs);
}

/* In a narrow page the code gets more height than the event log, with which it takes turns. */
static void
code_mapped_cb (ElectorSimulatePage *self)
{
  if (gtk_widget_get_mapped (GTK_WIDGET (self)) && is_narrow (self))
    queue_place_panes (self);
}

/* In presentation mode, This Step stands in for the side panel. Where that view is not available, the line that runs
 * does. */
static void
present_code (ElectorSimulatePage *self, gboolean shown)
{
  gboolean has_line = shown && !elector_code_view_can_present (elector_side_panel_get_code (self->panel));

  elector_side_panel_present_step (self->panel, shown && !has_line);
  update_bar_time (self);
  update_panel (self);
  elector_view_set_simulation (self->line, has_line ? elector_view_get_simulation (self) : NULL);
  gtk_widget_set_visible (GTK_WIDGET (self->line), has_line);
  if (has_line)
    elector_code_view_select_label (self->line, elector_lesson_bar_get_line (self->lesson_bar));
}

static void
toggle_panel_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorSimulatePage *self = ELECTOR_SIMULATE_PAGE (widget);
  gpointer parts[] = { self->panel, self->tabs_slot, self->task_slot };
  GtkWidget *focus = gtk_root_get_focus (gtk_widget_get_root (widget));
  gboolean has_code = presents_step (self) || gtk_widget_get_visible (GTK_WIDGET (self->line));

  if (self->hall)
    {
      present_code (self, !has_code);
      elector_speech_say (self, has_code ? _("The code is hidden.") : _("The code is shown."));
      return;
    }
  if (!can_toggle_panel (self))
    {
      gtk_widget_activate_action (widget, "win.tell", "s", _("The side panel stays open during a lesson"));
      return;
    }
  for (guint i = 0; i < G_N_ELEMENTS (parts) && focus != NULL; i++)
    if (gtk_widget_is_ancestor (focus, parts[i]))
      gtk_widget_activate_action (widget, "moves.focus-play", NULL);
  self->hides_panel = !self->hides_panel && !self->maximized;
  set_maximized (self, FALSE);
  update_tools (self);
  elector_speech_say (self, self->hides_panel ? _("The side panel is hidden. F9 shows it.")
                                              : _("The side panel is shown."));
}

/* --- The inspector, in the place of the code --- */

/* It follows the focus among the nodes. */
static void
current_cb (ElectorSimulatePage *self)
{
  guint node = elector_stage_get_current (self->stage);

  if (node != ELECTOR_NO_NODE)
    elector_side_panel_set_node (self->panel, (ElectorNodeId) node);
}

static void
inspect_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorSimulatePage *self = ELECTOR_SIMULATE_PAGE (widget);

  elector_simulate_page_show_panel (self);
  elector_side_panel_set_node (self->panel, (ElectorNodeId) g_variant_get_uint32 (parameter));
  elector_side_panel_show_inspector (self->panel);
  if (elector_speech_is_active ())
    elector_side_panel_focus_inspector (self->panel);
}

static void
focus_node_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  elector_stage_focus_node (ELECTOR_SIMULATE_PAGE (widget)->stage, (ElectorNodeId) g_variant_get_uint32 (parameter));
}

static void
why_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  elector_simulate_page_show_panel (ELECTOR_SIMULATE_PAGE (widget));
  elector_log_view_ask (elector_side_panel_show_log (ELECTOR_SIMULATE_PAGE (widget)->panel), parameter);
}

/* Somebody has found out that nodes can be clicked. */
static void
note_click_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorSimulatePage *self = ELECTOR_SIMULATE_PAGE (widget);

  if (is_recorded (self) && !elector_lesson_bar_asks_for_node (self->lesson_bar))
    gtk_widget_activate_action (widget, "win.tell", "s", _("This run is a recording and cannot be changed"));
  g_settings_set_boolean (elector_settings_get (), "has-crashed-node", TRUE);
}

/* --- Presentation mode --- */

/* The controls float, so that the nodes stay where they are: above the foot, or above the diagram, clear of its lanes. */
static gboolean
place_controls_cb (ElectorSimulatePage *self, GtkWidget *controls, GdkRectangle *place)
{
  graphene_rect_t above;
  int minimum;

  gtk_widget_measure (controls, GTK_ORIENTATION_HORIZONTAL, -1, &minimum, NULL, NULL, NULL);
  *place = (GdkRectangle) { .width = MAX (minimum, gtk_widget_get_width (self->foot)) };
  if (!gtk_widget_get_visible (GTK_WIDGET (self->bar_slot)))
    *place = (GdkRectangle) { .x = place->width - minimum, .width = minimum };
  gtk_widget_measure (controls, GTK_ORIENTATION_VERTICAL, place->width, NULL, &place->height, NULL, NULL);
  place->y = (gtk_widget_get_visible (self->bar_time) ? gtk_widget_get_height (self->foot) : 0) - place->height;
  if (gtk_widget_get_visible (GTK_WIDGET (self->timeline))
      && gtk_widget_compute_bounds (gtk_paned_get_start_child (self->timeline_paned), self->foot, &above))
    place->y += (int) (above.origin.y + above.size.height);
  return TRUE;
}

static void
present (ElectorPresentable *page, ElectorPresentation presentation)
{
  ElectorSimulatePage *self = ELECTOR_SIMULATE_PAGE (page);
  gboolean hall = presentation != ELECTOR_PRESENTATION_OFF, changes = hall != self->hall;

  self->hall = hall;
  /* A resting pointer would emphasize a link. */
  gtk_widget_set_can_target (GTK_WIDGET (self->stage), presentation != ELECTOR_PRESENTATION_SLIDE);
  gtk_widget_set_visible (self->controls_overlay, presentation == ELECTOR_PRESENTATION_CONTROLS);
  if (changes)
    {
      self->pause_at = 0;
      elector_widget_move (self->controls, hall ? self->bar_slot : self->controls_slot, NULL);
      present_code (self, FALSE);
      elector_side_panel_show_setup (self->panel, FALSE);
      level_cb (self);
    }
  if (changes && !hall)
    gtk_widget_activate_action (GTK_WIDGET (self), "moves.focus-play", NULL);
  elector_side_panel_present (self->panel, presentation);
  update_tools (self);
}

/* Where no fault is planned, what comes next is what everybody wants to see: the leader crashes, or a node that is down
 * recovers. Returns FALSE if there is no such thing. */
static gboolean
improvise (ElectorSimulation *simulation)
{
  const ElectorState *state = elector_simulation_get_state (simulation);
  ElectorNodeId node = ELECTOR_NO_NODE;
  guint n_planned;

  elector_scenario_get_faults (elector_simulation_get_scenario (simulation), &n_planned);
  elector_state_find_leaders (state, &node, 1);
  for (guint i = 1; i <= state->config->n_nodes; i++)
    if (state->nodes[i - 1].status.condition == ELECTOR_CONDITION_CRASHED)
      node = (ElectorNodeId) i;
  return n_planned == 0 && node != ELECTOR_NO_NODE && elector_simulation_toggle_crash (simulation, node);
}

static gboolean
is_before_point (ElectorSimulation *simulation)
{
  ElectorTime point = elector_simulation_get_point (simulation);

  return point != ELECTOR_NEVER && elector_simulation_get_time (simulation) < point;
}

static gboolean
is_at_end (ElectorPresentable *page)
{
  ElectorLessonPlayer *player = elector_lesson_bar_get_player (ELECTOR_SIMULATE_PAGE (page)->lesson_bar);

  return player->lesson != NULL ? elector_lesson_player_is_at_end (player)
                                : !elector_simulation_has_next_beat (player->simulation)
                                      && !is_before_point (player->simulation);
}

/* Whether no key event ends between the cursor and the point. */
static gboolean
is_point_next (ElectorSimulation *simulation)
{
  const ElectorBeats *beats = elector_simulation_get_beats (simulation);
  guint n = elector_simulation_count_beats (simulation);

  return is_before_point (simulation)
         && (n >= elector_beats_get_length (beats)
             || elector_beats_get (beats, n)->last_time >= elector_simulation_get_point (simulation));
}

/* Outside a lesson, plays up to the next key event or the point; or is there at once, if the run is playing. */
static void
show_next (ElectorPresentable *page)
{
  ElectorSimulatePage *self = ELECTOR_SIMULATE_PAGE (page);
  ElectorSimulation *simulation = elector_view_get_simulation (self);
  gboolean ends = is_at_end (page);

  if (elector_lesson_bar_get_lesson (self->lesson_bar) != NULL)
    elector_lesson_player_advance (elector_lesson_bar_get_player (self->lesson_bar));
  else if (ends && improvise (simulation))
    elector_simulation_set_playing (simulation, FALSE);
  else if (elector_simulation_get_playing (simulation) && is_point_next (simulation))
    elector_simulation_seek_time (simulation, elector_simulation_get_point (simulation));
  else if (ends || elector_simulation_get_playing (simulation))
    gtk_widget_activate_action (GTK_WIDGET (self), "moves.next", "(uuu)", ELECTOR_LANDMARK_BEAT, 0, 0);
  else
    {
      self->pause_at = elector_simulation_count_beats (simulation) + 1;
      elector_simulation_set_playing (simulation, TRUE);
    }
}

static void
show_previous (ElectorPresentable *page)
{
  ElectorLessonPlayer *player = elector_lesson_bar_get_player (ELECTOR_SIMULATE_PAGE (page)->lesson_bar);

  /* Going on to the end of the previous lesson would count as the learner's progress in it. */
  if (player->lesson != NULL && !player->is_presented && player->step == 0)
    elector_lesson_player_again (player);
  else if (player->lesson != NULL)
    elector_lesson_player_retreat (player);
  else
    gtk_widget_activate_action (GTK_WIDGET (page), "moves.previous", "(uuu)", ELECTOR_LANDMARK_BEAT, 0, 0);
}

/* Moving only the run would leave a step's text above another picture. */
static gboolean
jump (ElectorPresentable *page, gboolean to_last)
{
  ElectorLessonBar *bar = ELECTOR_SIMULATE_PAGE (page)->lesson_bar;

  return elector_lesson_bar_get_step (bar) != NULL
         && gtk_widget_activate_action (GTK_WIDGET (bar), "lesson.start-at", "u",
                                        to_last ? elector_lesson_bar_get_lesson (bar)->steps->len - 1 : 0);
}

static void
presentable_init (ElectorPresentableInterface *iface)
{
  iface->present = present;
  iface->next = show_next;
  iface->previous = show_previous;
  iface->jump = jump;
  iface->is_at_end = is_at_end;
  iface->has_leave_button = TRUE;
}

/* --- The class --- */

/* The focus starts in the controls, so Tab leads from them to the nodes, and only then to the side panel. */
static gboolean
elector_simulate_page_focus (GtkWidget *widget, GtkDirectionType direction)
{
  ElectorSimulatePage *self = ELECTOR_SIMULATE_PAGE (widget);
  gpointer parts[] = { self->foot, self->steps_slot, self->stage, self->troubles, self->legend, self->timeline,
                       self->headline, self->task_slot, self->tabs_slot, self->panel, self->buttons_slot };
  GtkWidget *focus = gtk_root_get_focus (gtk_widget_get_root (widget));
  int n = G_N_ELEMENTS (parts), step = direction == GTK_DIR_TAB_FORWARD ? 1 : -1, current = step > 0 ? 0 : n - 1;

  if (direction != GTK_DIR_TAB_FORWARD && direction != GTK_DIR_TAB_BACKWARD)
    return GTK_WIDGET_CLASS (elector_simulate_page_parent_class)->focus (widget, direction);
  for (int i = 0; i < n && focus != NULL; i++)
    if (focus == parts[i] || gtk_widget_is_ancestor (focus, parts[i]))
      current = i;
  for (int i = current; i >= 0 && i < n; i += step)
    if (gtk_widget_get_mapped (parts[i]) && gtk_widget_child_focus (parts[i], direction))
      return TRUE;
  return FALSE;
}

static void
elector_simulate_page_dispose (GObject *object)
{
  ElectorSimulatePage *self = ELECTOR_SIMULATE_PAGE (object);

  if (self->editor != NULL)
    g_signal_handlers_disconnect_by_data (self->editor, self);
  g_clear_weak_pointer (&self->editor);
  self->assignment_tab = NULL;
  if (self->panel != NULL)
    elector_side_panel_lend_parts (self->panel, NULL, NULL);
  G_OBJECT_CLASS (elector_simulate_page_parent_class)->dispose (object);
  g_clear_handle_id (&self->panes_idle, g_source_remove);
}

static void
elector_simulate_page_class_init (ElectorSimulatePageClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = elector_simulate_page_dispose;
  ELECTOR_VIEW_CLASS (klass)->changed = elector_simulate_page_changed;
  widget_class->focus = elector_simulate_page_focus;

  gtk_widget_class_install_action (widget_class, "simulate.setup", NULL, setup_action);
  gtk_widget_class_install_action (widget_class, "simulate.toggle-panel", NULL, toggle_panel_action);
  gtk_widget_class_install_action (widget_class, "simulate.maximize-diagram", NULL, maximize_diagram_action);
  gtk_widget_class_install_action (widget_class, "simulate.inspect", "u", inspect_action);
  gtk_widget_class_install_action (widget_class, "simulate.focus-node", "u", focus_node_action);
  gtk_widget_class_install_action (widget_class, "simulate.why", "(us)", why_action);
  gtk_widget_class_add_binding_action (widget_class, GDK_KEY_question, 0, "simulate.why", "(us)", ELECTOR_NO_NODE, "");
  gtk_widget_class_install_action (widget_class, "simulate.note-click", NULL, note_click_action);
  gtk_widget_class_add_binding_action (widget_class, GDK_KEY_comma, GDK_CONTROL_MASK, "simulate.setup", NULL);
  elector_moves_install_actions (widget_class);

  ELECTOR_ENSURE_TYPES (ELECTOR_TYPE_CONTROLS, ELECTOR_TYPE_FOLD, ELECTOR_TYPE_HEADLINE, ELECTOR_TYPE_LEGEND,
                        ELECTOR_TYPE_CODE_VIEW, ELECTOR_TYPE_SIDE_PANEL, ELECTOR_TYPE_STAGE, ELECTOR_TYPE_TIME_BAR,
                        ELECTOR_TYPE_TIMELINE, ELECTOR_TYPE_TROUBLES, ELECTOR_TYPE_WRAP);
  g_type_ensure (ELECTOR_TYPE_TIMEOUT_VIEW);
  elector_view_class_set_template (klass, "/org/elector/Elector/elector-simulate-page.ui");
  ELECTOR_BIND_CHILDREN (widget_class, ElectorSimulatePage, fold, title, headline, side_paned, timeline_paned, stage,
                         troubles, legend, timeline, foot, progress, line, controls, panel, tabs_paned, stage_area,
                         tabs_slot, task_slot, steps_slot, buttons_slot, controls_slot, controls_overlay, time_slot,
                         timeouts, task_paned, bar_slot, bar_time, bar_troubles, tools);
  ELECTOR_BIND_CALLBACKS (widget_class, current_cb, level_cb, position_cb, queue_place_panes, place_controls_cb,
                          maximized_cb, update_bar_time);
}

static void
elector_simulate_page_init (ElectorSimulatePage *self)
{
  gtk_widget_init_template (GTK_WIDGET (self));
  watch_input (self);
  g_signal_connect (self, "realize", G_CALLBACK (realize_cb), NULL);
  elector_stage_extend_to (self->stage, self->stage_area);
  elector_troubles_set_brief (ELECTOR_TROUBLES (self->bar_troubles));
  gtk_box_append (GTK_BOX (self->controls_overlay), elector_presentable_new_leave_button ());
  elector_moves_init (&self->moves, GTK_WIDGET (self), self->controls);
  elector_code_view_set_folded (self->line, TRUE);
  elector_code_view_set_steps_slot (elector_side_panel_get_code (self->panel), self->steps_slot);
  self->lesson_bar = elector_side_panel_get_lesson_bar (self->panel);
  g_signal_connect_object (self->lesson_bar, "changed", G_CALLBACK (lesson_cb), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (self->panel, "setup-toggled", G_CALLBACK (setup_toggled_cb), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (elector_settings_get (), "changed::show-inspector", G_CALLBACK (queue_place_panes), self,
                           G_CONNECT_SWAPPED);
  self->panes[0] = (Pane) { .paned = self->task_paned, .key = "writing-tabs-width" };
  self->panes[1] = (Pane) { .paned = self->tabs_paned, .key = "variables-pane-height" };
  self->panes[2] = (Pane) { .paned = self->timeline_paned, .key = "timeline-pane-height" };
  self->panes[3] = (Pane) { .paned = self->side_paned, .key = "code-pane-width" };
  elector_fold_set_breaks (self->fold, WIDE, (const int[]) { NARROW_WIDTH, WRITING_WIDTH, WIDE_WIDTH });
  bind_diagram (self);
  g_signal_connect_object (elector_settings_get (), "changed::has-crashed-node", G_CALLBACK (update_tools), self,
                           G_CONNECT_SWAPPED);
  g_signal_connect_object (elector_settings_get (), "changed::show-inspector",
                           G_CALLBACK (elector_simulate_page_show_panel), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (elector_settings_get (), "changed::use-writing-layout", G_CALLBACK (update_tools), self,
                           G_CONNECT_SWAPPED);
  update_tools (self);
}

/* Begins a lesson or a challenge, or goes on with it. */
void
elector_simulate_page_start_lesson (ElectorSimulatePage *self, ElectorLesson *lesson)
{
  elector_side_panel_show_setup (self->panel, FALSE);
  elector_lesson_bar_start (self->lesson_bar, lesson);
}

void
elector_simulate_page_set_editor (ElectorSimulatePage *self, ElectorEditor *editor)
{
  g_set_weak_pointer (&self->editor, editor);
  elector_side_panel_set_editor (self->panel, editor);
  g_signal_connect_object (editor, "replaced", G_CALLBACK (update_tools), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (editor, "edited", G_CALLBACK (update_tools), self, G_CONNECT_SWAPPED);
  for (guint i = 0; i < 2; i++)
    g_signal_connect_object (elector_side_panel_get_code (self->panel), i == 0 ? "map" : "unmap",
                             G_CALLBACK (code_mapped_cb), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (elector_side_panel_get_code (self->panel), "needs-room-changed",
                           G_CALLBACK (queue_place_panes), self, G_CONNECT_SWAPPED);
}

/* Brings back the side panel if the user has hidden it, because something in it is asked for. */
void
elector_simulate_page_show_panel (ElectorSimulatePage *self)
{
  set_maximized (self, FALSE);
  if (!self->hides_panel)
    return;
  self->hides_panel = FALSE;
  update_tools (self);
}

void
elector_simulate_page_show_code (ElectorSimulatePage *self, gboolean starts_typing)
{
  ElectorCodeView *code = elector_side_panel_show_code (self->panel);

  elector_simulate_page_show_panel (self);
  if (starts_typing)
    elector_code_view_start_typing (code);
}

/* Returns FALSE if the code is not the user's, or belongs to an assignment. */
gboolean
elector_simulate_page_find_bugs (ElectorSimulatePage *self)
{
  elector_simulate_page_show_code (self, FALSE);
  return elector_code_view_find_bugs (elector_side_panel_get_code (self->panel));
}

void
elector_simulate_page_show_line (ElectorSimulatePage *self, guint line)
{
  elector_simulate_page_show_code (self, FALSE);
  elector_code_view_show_line (elector_side_panel_get_code (self->panel), (int) line);
}

/* Chooses the node that the inspector shows. With ELECTOR_NO_NODE, it is the one whose code has just run. */
void
elector_simulate_page_set_node (ElectorSimulatePage *self, ElectorNodeId node)
{
  elector_side_panel_set_node (self->panel, node);
}

/* It is visible while a lesson says how the run goes on. */
GtkWidget *
elector_simulate_page_get_lesson_bar (ElectorSimulatePage *self)
{
  return GTK_WIDGET (self->lesson_bar);
}

/* Returns the main picture on the screen. */
ElectorExportSubject
elector_simulate_page_get_subject (ElectorSimulatePage *self)
{
  return self->maximized ? ELECTOR_EXPORT_TIMELINE : ELECTOR_EXPORT_STAGE;
}

/* What the timeline shows; both 0 if it is hidden. */
void
elector_simulate_page_get_seen (ElectorSimulatePage *self, ElectorTime *since, ElectorTime *until)
{
  const ElectorTimelineScene *scene;

  *since = *until = 0;
  if (!gtk_widget_get_mapped (GTK_WIDGET (self->timeline)))
    return;
  scene = elector_timeline_get_scene (self->timeline);
  *since = elector_timeline_scene_get_time (scene, scene->left);
  *until = elector_timeline_scene_get_time (scene, scene->width);
}

/* See elector_side_panel_add_tab(). */
void
elector_simulate_page_add_tab (ElectorSimulatePage *self, GtkWidget *tab, const char *title)
{
  self->assignment_tab = tab;
  g_signal_connect_object (tab, "notify::visible", G_CALLBACK (update_layout), self,
                           G_CONNECT_SWAPPED | G_CONNECT_AFTER);
  update_layout (self);
  elector_side_panel_add_tab (self->panel, tab, title);
}
