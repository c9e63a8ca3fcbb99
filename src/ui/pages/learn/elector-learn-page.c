/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-learn-page.h"

#include "run/elector-library.h"
#include "ui/pages/learn/assignment-cards.h"
#include "ui/views/help/elector-help-window.h"
#include "ui/views/help/elector-search-results.h"
#include "ui/views/stage/elector-stage.h"
#include "ui/widgets/elector-vignette.h"
#include "ui/widgets/elector-wrap.h"
#include "ui/widgets/helpers.h"
#include "ui/widgets/speech.h"
#include "ui/widgets/template.h"
#include "elector-brief.h"
#include "elector-card.h"
#include "elector-outage.h"

#include <glib/gi18n.h>

/* If the cluster moves this often and no frame is drawn, the window is hidden. Wayland gives no other sign of that. */
#define MAX_UNDRAWN_MOVES 25

#define MAX_RESULTS 8

/* In pixels: the space above the search field while it is at the top. */
#define SEARCH_MARGIN 12

/* The grid of lessons; lengths are in pixels. */
#define MAX_COLUMNS 5
#define MIN_CARD_WIDTH 138
#define CARD_SPACING 15

/* What the user has asked for with the pause button. */
typedef enum
{
  REQUEST_NONE,
  REQUEST_PLAY,
  REQUEST_PAUSE,
} Request;

struct _ElectorLearnPage
{
  AdwBin parent_instance;

  ElectorSimulation *simulation; /* of the cluster beside the question */
  ElectorEditor *editor;         /* has the work on assignments; may be NULL */
  gboolean is_drawn;             /* its first frame has begun */
  Request request;
  GtkWidget *previewed;   /* the card under the pointer or with the keyboard focus, or NULL; a weak pointer */
  GdkSurface *surface;    /* of the window; NULL while the page is unmapped */
  guint n_undrawn_moves;  /* since the last frame */

  /* Template children */
  GtkWidget *content;
  ElectorStage *stage;
  GtkButton *pause;
  GtkLabel *answer;
  GtkLabel *sentence;
  GtkActionable *start;
  AdwButtonContent *start_content;
  GtkWidget *links;
  GtkSearchEntry *search;
  ElectorSearchResults *results;
  GtkLabel *progress;
  GtkWidget *lessons; /* the heading of each part, followed by its cards */
  ElectorWrap *reasons;
  ElectorWrap *systems;
  GtkWidget *bully_card;
  GtkWidget *raft_card;
  ElectorVignette *bully;
  ElectorVignette *raft;
  ElectorWrap *challenges;
  GtkWidget *assignments;
};

G_DEFINE_FINAL_TYPE (ElectorLearnPage, elector_learn_page, ADW_TYPE_BIN)

/* --- Animation --- */

/* No child of the template: disposing of that would take it away from the bin, which would not know. */
static GtkAdjustment *
get_adjustment (ElectorLearnPage *self)
{
  return gtk_scrolled_window_get_vadjustment (GTK_SCROLLED_WINDOW (adw_bin_get_child (ADW_BIN (self))));
}

/* Whether any part of a descendant can be seen. */
static gboolean
is_in_view (ElectorLearnPage *self, GtkWidget *widget)
{
  graphene_rect_t bounds;

  if (self->surface == NULL || self->n_undrawn_moves >= MAX_UNDRAWN_MOVES
      || (gdk_toplevel_get_state (GDK_TOPLEVEL (self->surface)) & GDK_TOPLEVEL_STATE_MINIMIZED) != 0)
    return FALSE;
  return gtk_widget_compute_bounds (widget, GTK_WIDGET (self), &bounds) && bounds.origin.y + bounds.size.height > 0
         && bounds.origin.y < gtk_widget_get_height (GTK_WIDGET (self));
}

/* Whether the cluster is still reacting to something that the user did to it. */
static gboolean
is_reacting (ElectorLearnPage *self)
{
  const ElectorBeat *beat;

  if (!elector_branches_have_work (elector_simulation_get_branches (self->simulation)))
    return FALSE;
  if (elector_simulation_has_next_beat (self->simulation))
    return TRUE;
  beat = elector_simulation_get_beat (self->simulation);
  return beat != NULL && elector_beat_is_told (beat, elector_simulation_get_time (self->simulation));
}

/* The button overrides the setting. With animations off, a click on a node still shows the election that it causes.
 * A screen reader turns them off too, because each of its queries would wait for a frame. */
static gboolean
wants_animation (ElectorLearnPage *self)
{
  if (self->request != REQUEST_NONE)
    return self->request == REQUEST_PLAY;
  return (elector_has_motion (GTK_WIDGET (self)) && !elector_speech_is_active ()) || is_reacting (self);
}

static void
update_button (ElectorLearnPage *self, gboolean animates)
{
  const char *icon = animates ? "media-playback-pause-symbolic" : "media-playback-start-symbolic";
  const char *name = animates ? _("Pause Animation") : _("Play Animation");

  if (g_strcmp0 (gtk_button_get_icon_name (self->pause), icon) == 0)
    return;
  gtk_button_set_icon_name (self->pause, icon);
  gtk_widget_set_tooltip_text (GTK_WIDGET (self->pause), name);
  gtk_accessible_update_property (GTK_ACCESSIBLE (self->pause), GTK_ACCESSIBLE_PROPERTY_LABEL, name, -1);
}

/* At most one run plays, and only while it is in view: that of the previewed card, or else the cluster. */
static void
update_playing (ElectorLearnPage *self)
{
  gboolean animates, previews;

  if (self->simulation == NULL)
    return;
  animates = wants_animation (self);
  previews = animates && self->previewed != NULL && elector_has_motion (GTK_WIDGET (self))
             && is_in_view (self, self->previewed);
  update_button (self, animates);
  if (self->previewed != NULL)
    elector_card_set_playing (ELECTOR_CARD (self->previewed), previews);
  elector_simulation_set_low_power (self->simulation, !is_reacting (self));
  if (animates && !previews && is_in_view (self, GTK_WIDGET (self->stage)))
    elector_simulation_set_playing (self->simulation, TRUE);
  else
    elector_simulation_halt (self->simulation);
}

static void
note_move (ElectorLearnPage *self)
{
  if (++self->n_undrawn_moves != MAX_UNDRAWN_MOVES)
    return;
  update_playing (self);
  gtk_widget_queue_draw (GTK_WIDGET (self)); /* This frame comes when the window is shown again. */
}

/* Scrolling, resizing and clicks on the cluster all end in a frame. */
static void
painted_cb (ElectorLearnPage *self)
{
  self->n_undrawn_moves = 0;
  update_playing (self);
  if (is_in_view (self, GTK_WIDGET (self->systems)))
    for (GtkWidget *system = gtk_widget_get_first_child (GTK_WIDGET (self->systems)); system != NULL;
         system = gtk_widget_get_next_sibling (system))
      elector_outage_measure (ELECTOR_OUTAGE (system));
}

static void
map_cb (ElectorLearnPage *self)
{
  self->surface = g_object_ref (gtk_native_get_surface (gtk_widget_get_native (GTK_WIDGET (self))));
  g_signal_connect_swapped (self->surface, "notify::state", G_CALLBACK (update_playing), self);
  g_signal_connect_swapped (gdk_surface_get_frame_clock (self->surface), "after-paint", G_CALLBACK (painted_cb), self);
}

static void
unmap_cb (ElectorLearnPage *self)
{
  g_signal_handlers_disconnect_by_func (gdk_surface_get_frame_clock (self->surface), painted_cb, self);
  g_signal_handlers_disconnect_by_func (self->surface, update_playing, self);
  g_clear_object (&self->surface);
  update_playing (self);
}

static void
card_state_cb (ElectorLearnPage *self, GtkStateFlags old_flags, GtkWidget *card)
{
  const GtkStateFlags attention = GTK_STATE_FLAG_PRELIGHT | GTK_STATE_FLAG_FOCUS_VISIBLE;
  gboolean has_attention = (gtk_widget_get_state_flags (card) & attention) != 0;

  if (has_attention == (card == self->previewed))
    return;
  if (self->previewed != NULL)
    elector_card_set_playing (ELECTOR_CARD (self->previewed), FALSE);
  g_set_weak_pointer (&self->previewed, has_attention ? card : NULL);
  update_playing (self);
}

static void
motion_setting_cb (ElectorLearnPage *self)
{
  if (self->request == REQUEST_PLAY)
    self->request = REQUEST_NONE;
  update_playing (self);
}

static void
toggle_animation_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorLearnPage *self = ELECTOR_LEARN_PAGE (widget);

  self->request = wants_animation (self) ? REQUEST_PAUSE : REQUEST_PLAY;
  update_playing (self);
}

/* --- The question, and its live answer --- */

static char *
format_answer (const ElectorState *state)
{
  ElectorNodeId leaders[2];
  guint n = elector_state_find_leaders (state, leaders, G_N_ELEMENTS (leaders));

  /* Translators: the answers to “Who’s in charge?” */
  if (n == 0)
    return g_strdup (_("No node is in charge."));
  if (n > 2)
    return g_strdup_printf (ngettext ("%u node is in charge at once.", "%u nodes are in charge at once.", n), n);
  return n == 1 ? g_strdup_printf (_("Node %u is in charge."), leaders[0])
                : g_strdup_printf (_("Nodes %u and %u are both in charge."), leaders[0], leaders[1]);
}

/* At first what this is all about, and then what happens. When nothing does any more, what else one can do. */
static char *
format_sentence (ElectorLearnPage *self)
{
  const ElectorState *state = elector_simulation_get_state (self->simulation);
  const ElectorBeat *beat = elector_simulation_get_beat (self->simulation);

  if (!elector_branches_have_work (elector_simulation_get_branches (self->simulation)) || beat == NULL)
    return g_strdup (_("Each circle is a computer, called a node. The leader makes the decisions, and the other nodes "
                       "follow it. If the leader crashes, they elect a new leader."));
  for (guint i = 0; i < state->config->n_nodes; i++)
    if (state->nodes[i].status.condition == ELECTOR_CONDITION_CRASHED && state->n_leaders > 0
        && !elector_beat_is_told (beat, state->time))
      return g_strdup_printf (elector_speech_is_active () ? _("Press Enter on node %u to recover it.")
                                                          : _("Click node %u again to recover it."),
                              i + 1);
  return g_strdup (elector_beat_get_sentence (beat, state->config));
}

static void
moved_cb (ElectorLearnPage *self)
{
  g_autofree char *answer = format_answer (elector_simulation_get_state (self->simulation));
  g_autofree char *sentence = format_sentence (self);

  gtk_label_set_label (self->answer, answer);
  gtk_label_set_label (self->sentence, sentence);
  elector_stage_set_inviting (self->stage,
                              !elector_branches_have_work (elector_simulation_get_branches (self->simulation)));
  note_move (self);
}

static void
make_cluster (ElectorLearnPage *self)
{
  g_autoptr (ElectorScenario) scenario = elector_library_new_opening ();

  self->simulation = elector_simulation_new (scenario);
  g_object_set (self->simulation, "pace", 1.0, NULL);
  elector_simulation_seek_time (self->simulation, ELECTOR_SEC); /* all is well */
  elector_stage_set_narration (self->stage, ELECTOR_NARRATION_IF_FOCUSED);
  elector_view_set_simulation (self->stage, self->simulation);
  g_signal_connect_object (self->simulation, "moved", G_CALLBACK (moved_cb), self, G_CONNECT_SWAPPED);
  moved_cb (self);
}

/* --- The grid of lessons --- */

/* Returns the largest minimum size among the children of a type. */
static int
measure_largest (GtkWidget *grid, GType type, GtkOrientation orientation, int for_size)
{
  int largest = 0;

  for (GtkWidget *child = gtk_widget_get_first_child (grid); child != NULL; child = gtk_widget_get_next_sibling (child))
    {
      int size = 0;

      if (G_TYPE_CHECK_INSTANCE_TYPE (child, type))
        gtk_widget_measure (child, orientation, for_size, &size, NULL, NULL, NULL);
      largest = MAX (largest, size);
    }
  return largest;
}

/* All cards have the same size, and a heading has a line to itself. Returns the height of the grid. */
static int
lay_out_grid (GtkWidget *grid, int width, gboolean allocates)
{
  int narrowest = measure_largest (grid, ELECTOR_TYPE_CARD, GTK_ORIENTATION_HORIZONTAL, -1);
  int n_columns = CLAMP ((width + CARD_SPACING) / (MAX (narrowest, MIN_CARD_WIDTH) + CARD_SPACING), 1, MAX_COLUMNS);
  int card_width = MAX (narrowest, (width + CARD_SPACING) / n_columns - CARD_SPACING);
  int card_height = measure_largest (grid, ELECTOR_TYPE_CARD, GTK_ORIENTATION_VERTICAL, card_width);
  int heading_height = measure_largest (grid, GTK_TYPE_LABEL, GTK_ORIENTATION_VERTICAL, width);
  int x = 0, y = 0, next_y = 0;

  for (GtkWidget *child = gtk_widget_get_first_child (grid); child != NULL; child = gtk_widget_get_next_sibling (child))
    {
      gboolean is_card = ELECTOR_IS_CARD (child);
      GtkAllocation place = { .width = is_card ? card_width : width, .height = is_card ? card_height : heading_height };

      if (x + place.width > width)
        {
          x = 0;
          y = next_y;
        }
      place.x = gtk_widget_get_direction (grid) == GTK_TEXT_DIR_RTL ? width - x - place.width : x;
      place.y = y;
      if (allocates)
        gtk_widget_size_allocate (child, &place, -1);
      x += place.width + CARD_SPACING;
      next_y = y + place.height + (is_card ? CARD_SPACING : 0);
    }
  return MAX (0, next_y - CARD_SPACING);
}

static GtkSizeRequestMode
get_grid_mode (GtkWidget *grid)
{
  return GTK_SIZE_REQUEST_HEIGHT_FOR_WIDTH;
}

static void
measure_grid (GtkWidget *grid, GtkOrientation orientation, int for_size, int *minimum, int *natural,
              int *minimum_baseline, int *natural_baseline)
{
  if (orientation == GTK_ORIENTATION_HORIZONTAL)
    *minimum = *natural = measure_largest (grid, GTK_TYPE_WIDGET, orientation, -1);
  else
    *minimum = *natural = lay_out_grid (grid, for_size >= 0 ? for_size : G_MAXINT16, FALSE);
}

static void
allocate_grid (GtkWidget *grid, int width, int height, int baseline)
{
  lay_out_grid (grid, width, TRUE);
}

/* --- What is below --- */

static void
add (gpointer section, GtkWidget *child)
{
  gtk_widget_insert_before (child, GTK_WIDGET (section), NULL);
}

static void
add_card (ElectorLearnPage *self, gpointer section, GtkWidget *card)
{
  g_signal_connect_object (card, "state-flags-changed", G_CALLBACK (card_state_cb), self, G_CONNECT_SWAPPED);
  add (section, card);
}

static void
add_reasons (ElectorLearnPage *self)
{
  g_autoptr (ElectorLesson) leases = elector_lesson_load ("timeouts-and-leases", NULL);

  add_card (self, self->reasons,
            elector_card_new_for_copies (_("Consistency"),
                                         _("Two clients write x = 1 and x = 2 at once. Without a leader, the copies "
                                           "end up different. A leader puts the writes in one order for all nodes.")));
  if (leases != NULL)
    add_card (self, self->reasons,
              elector_card_new_for_story (_("Coordination"),
                                          _("The leader assigns each job to one worker. With two leaders, a job can "
                                            "be assigned twice."), leases));
  add_card (self, self->reasons,
            elector_card_new (_("Split brain"),
                              _("If the network breaks in two, each side may elect a leader. The two leaders then "
                                "overwrite each other’s data."),
                              "partition-bully", 2 * ELECTOR_SEC));
}

static void
add_lessons (ElectorLearnPage *self, gpointer section, gboolean challenges)
{
  g_autoptr (GPtrArray) lessons = elector_lesson_load_all (challenges);
  const char *part = NULL;

  for (guint i = 0; i < lessons->len; i++)
    {
      ElectorLesson *lesson = g_ptr_array_index (lessons, i);

      if (lesson->part != NULL && g_strcmp0 (lesson->part, part) != 0)
        add (section, g_object_new (GTK_TYPE_LABEL, "label", elector_lesson_translate (lesson->part), "wrap", TRUE,
                                    "xalign", 0.0, "accessible-role", GTK_ACCESSIBLE_ROLE_HEADING, "css-classes",
                                    (const char *[]) { "title-4", "learn-part", NULL }, NULL));
      part = lesson->part;
      add_card (self, section, elector_card_new_for_lesson (lesson, i + 1));
    }
}

/* The first lesson that is not done is marked, and the one button leads there. */
static void
update_start (ElectorLearnPage *self)
{
  ElectorLesson *next = NULL;
  g_autofree char *progress = NULL;
  guint n_done = 0;

  for (GtkWidget *card = gtk_widget_get_first_child (GTK_WIDGET (self->lessons)); card != NULL;
       card = gtk_widget_get_next_sibling (card))
    {
      ElectorLesson *lesson;
      gboolean done;

      if (!ELECTOR_IS_CARD (card))
        continue;
      lesson = elector_card_get_lesson (ELECTOR_CARD (card));
      done = elector_lesson_progress_read (elector_settings_get (), lesson).is_done;
      elector_card_set_mark (ELECTOR_CARD (card), done || next != NULL ? NULL
                                                  : n_done > 0         ? _("Next")
                                                                       : _("Start here"));
      n_done += done;
      if (!done && next == NULL)
        next = lesson;
    }
  gtk_widget_set_visible (GTK_WIDGET (self->start), next != NULL);
  progress = g_strdup_printf (_("%u done"), n_done);
  gtk_label_set_label (self->progress,
                       n_done > 0 ? progress : _("Each lesson is a run that pauses and asks you what happens next."));
  if (next != NULL)
    {
      g_autofree char *text = g_strdup_printf (_("Continue: %s"), elector_scenario_get_title (next->scenario));

      adw_button_content_set_label (self->start_content, n_done > 0 ? text : _("Start the First Lesson"));
      gtk_actionable_set_action_target (self->start, "s", next->id);
      gtk_actionable_set_action_name (self->start, "win.start-lesson");
    }
}

/* Adds an advantage or a drawback to the card of an algorithm. */
static void
add_point (GtkWidget *card, gboolean is_advantage, const char *text)
{
  GtkWidget *row = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 9);
  GtkWidget *icon = gtk_image_new_from_icon_name (is_advantage ? "object-select-symbolic" : "window-close-symbolic");

  gtk_widget_set_valign (icon, GTK_ALIGN_START);
  gtk_widget_add_css_class (icon, is_advantage ? "success" : "error");
  gtk_accessible_update_property (GTK_ACCESSIBLE (icon), GTK_ACCESSIBLE_PROPERTY_LABEL,
                                  is_advantage ? _("Advantage") : _("Drawback"), -1);
  gtk_box_append (GTK_BOX (row), icon);
  gtk_box_append (GTK_BOX (row), elector_label_new (text, NULL));
  gtk_box_append (GTK_BOX (card), row);
}

/* Shows the run at a time when each side of its partition has a leader. */
static void
show_partition (ElectorVignette *vignette, const char *id)
{
  g_autoptr (ElectorScenario) scenario = elector_library_load (id, NULL);

  elector_vignette_hide_sentence (vignette);
  elector_vignette_show_run (vignette, scenario, 2300 * ELECTOR_MSEC);
}

static void
add_comparison (ElectorLearnPage *self)
{
  show_partition (self->bully, "partition-bully");
  add_point (self->bully_card, TRUE, _("Simple: it has no terms and no log, and persists nothing."));
  add_point (self->bully_card, TRUE, _("Predictable: the highest live node wins, and needs no majority."));
  add_point (self->bully_card, FALSE, _("An election among n nodes can take O(n²) messages."));
  add_point (self->bully_card, FALSE, _("An unstable highest node takes over each time it recovers."));
  add_point (self->bully_card, FALSE, _("Each side of a partition has a leader, so accepted writes can be lost."));
  show_partition (self->raft, "partition-raft");
  add_point (self->raft_card, TRUE, _("Safe: a term never has more than one leader."));
  add_point (self->raft_card, TRUE, _("No committed write is lost in a partition. Uncommitted ones can be."));
  add_point (self->raft_card, TRUE, _("Widely used, for example by etcd, the store of Kubernetes."));
  add_point (self->raft_card, FALSE, _("More complex: each node must persist its term, vote and log."));
  add_point (self->raft_card, FALSE, _("Without a majority, it elects no leader and commits no new write."));
}

/* Adds what is below the first screen once that has been drawn. */
static gboolean
add_rest_cb (GtkWidget *widget, GdkFrameClock *clock, gpointer data)
{
  ElectorLearnPage *self = ELECTOR_LEARN_PAGE (widget);

  if (!self->is_drawn)
    {
      self->is_drawn = TRUE;
      return G_SOURCE_CONTINUE;
    }
  add_lessons (self, self->challenges, TRUE);
  elector_assignment_cards_add (self->assignments, self->editor);
  add (self->systems, elector_outage_new ("Kubernetes", "etcd, Raft", "etcd", "real-systems",
                                          _("Its store, etcd, elects a leader that orders all changes."),
                                          "https://etcd.io/docs/v3.5/tuning/"));
  add (self->systems, elector_outage_new ("Kubernetes", _("scheduler, Lease"), "kubernetes-lease", "real-systems",
                                          _("The holder of the lease is active. If cut off, it may stop too late."),
                                          "https://kubernetes.io/docs/reference/command-line-tools-reference/"
                                          "kube-scheduler/"));
  add (self->systems, elector_outage_new ("Apache Kafka", "KRaft", "kafka", "kafka",
                                          _("The controllers elect a leader, which appoints the leaders of all "
                                            "partitions."),
                                          "https://kafka.apache.org/documentation/"
                                          "#brokerconfigs_controller.quorum.fetch.timeout.ms"));
  add (self->systems, elector_outage_new ("MongoDB", _("replica set"), "mongodb", "real-systems",
                                          _("The members of a replica set elect a primary, which takes all writes."),
                                          "https://www.mongodb.com/docs/manual/core/replica-set-elections/"));
  return G_SOURCE_REMOVE;
}

/* Scrolls a section to the top, and moves the focus into it. */
static void
show_section_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorLearnPage *self = ELECTOR_LEARN_PAGE (widget);
  GtkWidget *section = gtk_widget_get_first_child (self->content);
  graphene_rect_t bounds;

  while (section != NULL && !g_str_equal (gtk_widget_get_name (section), g_variant_get_string (parameter, NULL)))
    section = gtk_widget_get_next_sibling (section);
  if (section == NULL || !gtk_widget_compute_bounds (section, gtk_widget_get_parent (self->content), &bounds))
    return;
  gtk_widget_child_focus (section, GTK_DIR_TAB_FORWARD);
  gtk_adjustment_set_value (get_adjustment (self), bounds.origin.y);
}

static void
focus_links_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorLearnPage *self = ELECTOR_LEARN_PAGE (widget);

  gtk_adjustment_set_value (get_adjustment (self), 0);
  gtk_widget_grab_focus (gtk_widget_get_first_child (self->links));
}

/* --- Search --- */

/* Makes room for the results below the field. */
static void
scroll_to_search (ElectorLearnPage *self)
{
  graphene_rect_t bounds;

  if (gtk_widget_compute_bounds (GTK_WIDGET (self->search), gtk_widget_get_parent (self->content), &bounds))
    gtk_adjustment_set_value (get_adjustment (self), bounds.origin.y - SEARCH_MARGIN);
}

static void
search_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorLearnPage *self = ELECTOR_LEARN_PAGE (widget);

  gtk_widget_grab_focus (GTK_WIDGET (self->search));
  if (g_str_equal (name, "learn.stop-search"))
    gtk_editable_set_text (GTK_EDITABLE (self->search), "");
  gtk_editable_select_region (GTK_EDITABLE (self->search), 0, -1);
  scroll_to_search (self);
}

static void
result_chosen_cb (ElectorLearnPage *self, const ElectorHelpTopic *topic)
{
  elector_help_window_open_topic (GTK_WINDOW (gtk_widget_get_root (GTK_WIDGET (self))), topic);
}

/* --- The widget --- */

static void
elector_learn_page_dispose (GObject *object)
{
  ElectorLearnPage *self = ELECTOR_LEARN_PAGE (object);

  g_clear_weak_pointer (&self->previewed);
  g_clear_object (&self->simulation);
  g_clear_object (&self->editor);
  gtk_widget_dispose_template (GTK_WIDGET (self), ELECTOR_TYPE_LEARN_PAGE);
  G_OBJECT_CLASS (elector_learn_page_parent_class)->dispose (object);
}

static void
elector_learn_page_class_init (ElectorLearnPageClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = elector_learn_page_dispose;
  ELECTOR_ENSURE_TYPES (ELECTOR_TYPE_BRIEF, ELECTOR_TYPE_STAGE, ELECTOR_TYPE_VIGNETTE, ELECTOR_TYPE_WRAP);
  ELECTOR_ENSURE_TYPES (ELECTOR_TYPE_SEARCH_RESULTS);
  gtk_widget_class_install_action (widget_class, "learn.search", NULL, search_action);
  gtk_widget_class_install_action (widget_class, "learn.stop-search", NULL, search_action);
  gtk_widget_class_install_action (widget_class, "learn.show-section", "s", show_section_action);
  gtk_widget_class_install_action (widget_class, "learn.focus-links", NULL, focus_links_action);
  gtk_widget_class_install_action (widget_class, "learn.toggle-animation", NULL, toggle_animation_action);
  gtk_widget_class_set_template_from_resource (widget_class, "/org/elector/Elector/elector-learn-page.ui");
  ELECTOR_BIND_CHILDREN (widget_class, ElectorLearnPage, content, stage, pause, answer, sentence, start, start_content,
                         progress, lessons, reasons, systems, challenges, assignments);
  ELECTOR_BIND_CHILDREN (widget_class, ElectorLearnPage, links, search, results, bully_card, raft_card, bully, raft);
  ELECTOR_BIND_CALLBACKS (widget_class, map_cb, unmap_cb, result_chosen_cb);
}

static void
elector_learn_page_init (ElectorLearnPage *self)
{
  gtk_widget_init_template (GTK_WIDGET (self));
  elector_search_results_attach (self->results, self->search, MAX_RESULTS, "boxed-list");
  g_signal_connect_object (self->search, "changed", G_CALLBACK (scroll_to_search), self, G_CONNECT_SWAPPED);
  make_cluster (self);
  add_reasons (self);
  gtk_widget_set_layout_manager (self->lessons, gtk_custom_layout_new (get_grid_mode, measure_grid, allocate_grid));
  add_lessons (self, self->lessons, FALSE);
  add_comparison (self);
  g_signal_connect_object (elector_settings_get (), "changed::lessons", G_CALLBACK (update_start), self,
                           G_CONNECT_SWAPPED);
  g_signal_connect_object (gtk_widget_get_settings (GTK_WIDGET (self)), "notify::gtk-enable-animations",
                           G_CALLBACK (motion_setting_cb), self, G_CONNECT_SWAPPED);
  update_playing (self);
  update_start (self);
  gtk_widget_add_tick_callback (GTK_WIDGET (self), add_rest_cb, NULL, NULL);
}

GtkWidget *
elector_learn_page_new (ElectorEditor *editor)
{
  ElectorLearnPage *self = g_object_new (ELECTOR_TYPE_LEARN_PAGE, NULL);

  self->editor = g_object_ref (editor);
  return GTK_WIDGET (self);
}
