/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-legend.h"

#include "scene/focus-paint.h"
#include "scene/log-paint.h"
#include "scene/resource-scene.h"
#include "scene/stage-paint.h"
#include "scene/timeline-scale.h"
#include "scene/timeline-scene.h"
#include "trace/node-labels.h"
#include "ui/widgets/elector-wrap.h"
#include "ui/widgets/helpers.h"
#include "ui/widgets/screen-pen.h"

#include <glib/gi18n.h>
#include <string.h>

#define SPACING 7
#define SIGN_SIZE 22
#define SIGN_WIDTH 18
#define NODE_RADIUS 7.0
#define LEGEND_WIDTH 720

struct _ElectorLegend
{
  GtkBox parent_instance;

  GtkLabel *hint;
  GtkLabel *roles[ELECTOR_N_ROLES]; /* or NULL */
  GtkWidget *signs; /* opens the window with all of them */
  GtkWidget *timeout; /* its entry, which a narrow legend has no room for */
  GtkWidget *more;  /* says so */
};

G_DEFINE_FINAL_TYPE (ElectorLegend, elector_legend, GTK_TYPE_BOX)

static void
draw_cb (GtkDrawingArea *area, cairo_t *cr, int width, int height, gpointer user_data)
{
  const ElectorSign *sign = user_data;
  ElectorPalette palette;

  elector_palette_load (&palette, GTK_WIDGET (area));
  cairo_translate (cr, width / 2.0 - (sign->mark == ELECTOR_MARK_CROSS || sign->mark == ELECTOR_MARK_ERROR ? 1.5 : 0),
                   height / 2.0 + (sign->mark == ELECTOR_MARK_CROWN ? 3 : 0));
  elector_sign_draw (sign, cr, &palette);
}

static void
draw_log_mark_cb (GtkDrawingArea *area, cairo_t *cr, int width, int height, gpointer user_data)
{
  ElectorPen pen;

  elector_drawing_begin (&pen, GTK_WIDGET (area), cairo_reference (cr));
  elector_log_mark_paint (*(const ElectorLogMark *) user_data, &pen, 0, (height - width) / 2.0 + 1, width - 1);
  elector_drawing_end (&pen);
}

static void
draw_token_cb (GtkDrawingArea *area, cairo_t *cr, int width, int height, gpointer user_data)
{
  ElectorPen pen;

  elector_drawing_begin (&pen, GTK_WIDGET (area), cairo_reference (cr));
  elector_token_paint (&pen, "2", &(ElectorInk) { 12, FALSE, ELECTOR_COLOR_FOREGROUND, 1 }, FALSE, width / 2.0,
                       height / 2.0, 0.5);
  elector_drawing_end (&pen);
}

static void
draw_zone_cb (GtkDrawingArea *area, cairo_t *cr, int width, int height, gpointer user_data)
{
  ElectorStageZone zone = *(const ElectorStageZone *) user_data;
  ElectorPalette palette;

  elector_palette_load (&palette, GTK_WIDGET (area));
  cairo_scale (cr, 0.5, 0.5);
  elector_stage_zone_set_box (&zone, &(ElectorSegment) { { 2, 4 }, { 2 * width - 2, 2 * height - 4 } });
  for (guint i = 0; i < 2; i++) /* A small sample of a tint looks paler than a large ground. */
    elector_stage_zone_draw (cr, &zone, &palette);
  g_free (zone.points);
}

/* Adds a picture and its word, which is returned. Takes data. Screen readers read only the word. */
static GtkLabel *
add_picture (GtkWidget *entries, GtkDrawingAreaDrawFunc draw, gpointer data, const char *word)
{
  GtkWidget *entry = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 4);
  GtkLabel *label = g_object_new (GTK_TYPE_LABEL, "label", word, "wrap", strchr (word, ' ') != NULL, "xalign", 0.0,
                                   NULL);
  GtkWidget *area = g_object_new (GTK_TYPE_DRAWING_AREA, "content-width", SIGN_WIDTH, "content-height", SIGN_SIZE,
                                  "valign", GTK_ALIGN_CENTER, NULL);

  gtk_drawing_area_set_draw_func (GTK_DRAWING_AREA (area), draw, data, g_free);
  gtk_accessible_update_state (GTK_ACCESSIBLE (area), GTK_ACCESSIBLE_STATE_HIDDEN, TRUE, -1);
  gtk_box_append (GTK_BOX (entry), area);
  gtk_box_append (GTK_BOX (entry), GTK_WIDGET (label));
  gtk_widget_set_parent (entry, entries);
  return label;
}

static GtkLabel *
add_entry (GtkWidget *entries, ElectorSign sign, const char *word)
{
  return add_picture (entries, draw_cb, g_memdup2 (&sign, sizeof sign), word);
}

static void
elector_legend_class_init (ElectorLegendClass *klass)
{
  gtk_widget_class_set_css_name (GTK_WIDGET_CLASS (klass), "electorlegend");
  gtk_widget_class_set_accessible_role (GTK_WIDGET_CLASS (klass), GTK_ACCESSIBLE_ROLE_GROUP);
}

static void
elector_legend_init (ElectorLegend *self)
{
  static const ElectorRole roles[] = { ELECTOR_ROLE_LEADER, ELECTOR_ROLE_FOLLOWER, ELECTOR_ROLE_CANDIDATE };
  GtkWidget *entries = g_object_new (ELECTOR_TYPE_WRAP, "spacing", SPACING, "halign", GTK_ALIGN_END, NULL);

  gtk_orientable_set_orientation (GTK_ORIENTABLE (self), GTK_ORIENTATION_VERTICAL);
  self->hint = g_object_new (GTK_TYPE_LABEL, "xalign", 1.0, "wrap", TRUE, NULL);
  self->signs = g_object_new (GTK_TYPE_BUTTON, "child", entries, "halign", GTK_ALIGN_END, "action-name", "win.signs",
                              "tooltip-text", _("Show the Full Legend"), NULL);
  gtk_widget_add_css_class (self->signs, "flat");
  gtk_box_append (GTK_BOX (self), GTK_WIDGET (self->hint));
  for (gsize i = 0; i < G_N_ELEMENTS (roles); i++)
    self->roles[roles[i]] = add_entry (entries,
                                       elector_sign_for_node (roles[i], ELECTOR_CONDITION_UP, FALSE, NODE_RADIUS), "");
  add_entry (entries, elector_sign_for_node (ELECTOR_ROLE_FOLLOWER, ELECTOR_CONDITION_CRASHED, FALSE, NODE_RADIUS),
             elector_condition_to_text (ELECTOR_CONDITION_CRASHED));
  add_entry (entries, elector_stage_get_timer_sign (NODE_RADIUS), _("Timeout"));
  self->timeout = gtk_widget_get_last_child (entries);
  self->more = gtk_label_new (_("More…"));
  gtk_widget_add_css_class (self->more, "legend-more");
  gtk_widget_set_parent (self->more, entries);
  gtk_box_append (GTK_BOX (self), self->signs);
  gtk_accessible_update_property (GTK_ACCESSIBLE (self), GTK_ACCESSIBLE_PROPERTY_LABEL, _("Legend"), -1);
}

/* Calls the roles what this system calls them. */
void
elector_legend_set_config (ElectorLegend *self, const ElectorConfig *config)
{
  for (guint i = 0; i < ELECTOR_N_ROLES; i++)
    if (self->roles[i] != NULL)
      gtk_label_set_label (self->roles[i], elector_node_label_get_role (config, ELECTOR_NO_NODE, (ElectorRole) i));
  gtk_widget_set_visible (gtk_widget_get_parent (GTK_WIDGET (self->roles[ELECTOR_ROLE_CANDIDATE])),
                          !elector_config_has_controller (config));
}

/* What one can do with the nodes now, in a sentence; "" keeps its line free, and NULL does not. all: a click shows all
 * signs, and there may be a word that says so. That word always has its room, so that the entries stay in place. */
void
elector_legend_set_hint (ElectorLegend *self, const char *hint, gboolean all, gboolean says_so)
{
  gtk_label_set_label (self->hint, hint != NULL ? hint : "");
  gtk_widget_set_visible (GTK_WIDGET (self->hint), hint != NULL);
  gtk_widget_set_can_target (self->signs, all);
  gtk_widget_set_visible (self->more, says_so);
  elector_widget_set_shown (self->more, all);
  gtk_widget_set_visible (self->timeout, says_so);
}

/* The algorithms that an entry of the full legend applies to. */
typedef enum
{
  WITH_CANDIDATES = 1 << 0,
  WITH_CONTROLLER = 1 << 1,
  WITH_ANY = WITH_CANDIDATES | WITH_CONTROLLER,
} Scope;

static Scope
get_scope (const ElectorConfig *config)
{
  if (config == NULL)
    return WITH_ANY;
  return elector_config_has_controller (config) ? WITH_CONTROLLER
                                                                                            : WITH_CANDIDATES;
}

static void
add_nodes (GtkWidget *entries, Scope scope)
{
  add_entry (entries, elector_sign_for_node (ELECTOR_ROLE_LEADER, ELECTOR_CONDITION_UP, FALSE, NODE_RADIUS),
             _("A leader"));
  add_entry (entries, elector_stage_get_timer_sign (NODE_RADIUS),
             scope == WITH_CONTROLLER
               ? _("The controller’s timeout for the replica that has been silent for longest")
               : _("A node’s timeout: the ring shrinks until the node acts. A heartbeat resets that of a follower"));
  add_entry (entries, elector_sign_for_node (ELECTOR_ROLE_LEADER, ELECTOR_CONDITION_UP, TRUE, NODE_RADIUS),
             _("An old leader: a newer term has begun without it. Terms are numbered, and each has at most one "
               "leader"));
  add_entry (entries, elector_sign_for_node (ELECTOR_ROLE_FOLLOWER, ELECTOR_CONDITION_CRASHED, FALSE, NODE_RADIUS),
             _("A crashed node; a small × on a link marks where a message is lost"));
  if ((scope & WITH_CONTROLLER) != 0)
    {
      add_entry (entries, elector_sign_for_server (ELECTOR_CONDITION_UP, NODE_RADIUS),
                 _("A controller: it records the in-sync replicas (ISR), appoints the leader, and never leads"));
      add_entry (entries, elector_sign_for_node (ELECTOR_ROLE_FOLLOWER, ELECTOR_CONDITION_UP, FALSE, NODE_RADIUS),
                 _("A replica. Its label is the controller’s view, also while it is down. A “last resort” is out of "
                   "sync, and leads only if no other can"));
    }
  if ((scope & WITH_CANDIDATES) == 0)
    return;
  add_entry (entries, elector_sign_for_node (ELECTOR_ROLE_CANDIDATE, ELECTOR_CONDITION_UP, FALSE, NODE_RADIUS),
             _("A candidate; the line in its row of votes marks the majority that it needs"));
  add_entry (entries, elector_sign_for_server (ELECTOR_CONDITION_UP, NODE_RADIUS),
             _("A store, such as the API server: it records who holds the lease, and never leads"));
  add_picture (entries, draw_token_cb, NULL,
               _("A fencing token: the number of a grant. It turns red when the resource has seen a higher one"));
}

static void
add_messages (GtkWidget *entries, Scope scope)
{
  static const struct
  {
    ElectorMeaning meaning;
    Scope scope;
    const char *text;
  } messages[] = {
    { ELECTOR_MEANING_QUESTION, WITH_CANDIDATES, N_("A request, such as ELECTION or RequestVote") },
    { ELECTOR_MEANING_QUESTION, WITH_CONTROLLER, N_("A follower’s request for new log entries") },
    { ELECTOR_MEANING_YES, WITH_CANDIDATES, N_("A positive reply, such as OK or a granted Vote") },
    { ELECTOR_MEANING_NO, WITH_CANDIDATES, N_("A negative reply, such as a rejected Vote") },
    { ELECTOR_MEANING_LEADS, WITH_CANDIDATES, N_("A new leader’s announcement, such as VICTORY") },
    { ELECTOR_MEANING_ALIVE, WITH_CANDIDATES, N_("A heartbeat, such as an empty AppendEntries") },
    { ELECTOR_MEANING_ALIVE, WITH_CONTROLLER, N_("A heartbeat to the controller, or the leader’s reply to a follower") },
    { ELECTOR_MEANING_HEARD, WITH_CANDIDATES, N_("The acknowledgment of a heartbeat") },
    { ELECTOR_MEANING_WRITE, WITH_ANY,
      N_("A client’s write, such as w2, or a message that carries a log entry: t3 is one of term 3") },
  };

  for (gsize i = 0; i < G_N_ELEMENTS (messages); i++)
    if ((messages[i].scope & scope) != 0)
      add_entry (entries, elector_sign_for_meaning (messages[i].meaning, SIGN_SIZE - 7), _(messages[i].text));
}

static void
add_log_marks (GtkWidget *entries, Scope scope)
{
  static const struct
  {
    ElectorLogMark mark;
    Scope scope;
    const char *text;
  } marks[] = {
    { ELECTOR_LOG_MARK_COMMITTED, WITH_ANY,
      N_("A committed log entry; t3 or 3 is its term, like its color, and w2 means write 2") },
    { ELECTOR_LOG_MARK_UNCOMMITTED, WITH_ANY, N_("A log entry that is not committed") },
    { ELECTOR_LOG_MARK_MISSING, WITH_CONTROLLER, N_("An acknowledged write that this replica lacks") },
    { ELECTOR_LOG_MARK_NEXT, WITH_CANDIDATES, N_("The leader’s nextIndex for this follower") },
    { ELECTOR_LOG_MARK_COMPARED, WITH_CANDIDATES, N_("The last entries that were compared when a vote was refused") },
    { ELECTOR_LOG_MARK_ADDED, WITH_CANDIDATES, N_("An entry that the winner of an election has appended after the vote") },
    { ELECTOR_LOG_MARK_OVERWRITTEN, WITH_ANY, N_("An entry that has just been overwritten") },
    { ELECTOR_LOG_MARK_LOST, WITH_ANY, N_("A committed or acknowledged entry that is lost: a later leader lacks it") },
  };

  for (gsize i = 0; i < G_N_ELEMENTS (marks); i++)
    if ((marks[i].scope & scope) != 0)
      add_picture (entries, draw_log_mark_cb, g_memdup2 (&marks[i].mark, sizeof marks[i].mark), _(marks[i].text));
}

/* Opens a window that explains the signs of a system, or of all systems if config is NULL. */
void
elector_legend_present_signs (GtkWindow *parent, const ElectorConfig *config)
{
  static const struct
  {
    ElectorStageZone zone;
    const char *text;
  } zones[] = {
    { { .side.is_stuck = FALSE }, N_("One side of a network partition: no message crosses the gap to another side") },
    { { .side.is_stuck = TRUE }, N_("A side that cannot elect a leader, or a site that is down") },
    { { .site = 1 }, N_("A site, such as a data center; a click on its name opens its menu") },
  };
  int column_width = (int) (300 * elector_get_text_scale (GTK_WIDGET (parent)));
  GtkWidget *entries =
      g_object_new (ELECTOR_TYPE_WRAP, "max-columns", 2, "column-width", column_width, "line-spacing", 6, NULL);
  GtkWidget *scrolled = g_object_new (GTK_TYPE_SCROLLED_WINDOW, "child", entries, "hscrollbar-policy", GTK_POLICY_NEVER,
                                      NULL);
  GtkWidget *window = g_object_new (GTK_TYPE_WINDOW, "title", _("Legend"), "transient-for", parent, "child", scrolled,
                                    "destroy-with-parent", TRUE, "default-width", LEGEND_WIDTH, NULL);
  GtkEventController *keys = gtk_shortcut_controller_new ();
  Scope scope = get_scope (config);
  int width, height;

  add_nodes (entries, scope);
  add_entry (entries, elector_focus_get_halo_sign (NODE_RADIUS, 2), _("Orange marks what a step of a lesson is about"));
  add_entry (entries, elector_sign_for_failed_node (NODE_RADIUS), _("A node that an error in its program has stopped"));
  for (gsize i = 0; i < G_N_ELEMENTS (zones); i++)
    add_picture (entries, draw_zone_cb, g_memdup2 (&zones[i].zone, sizeof zones[i].zone), _(zones[i].text));
  add_messages (entries, scope);
  add_log_marks (entries, scope);
  add_entry (entries, elector_timeline_get_timer_sign (TRUE), _("In the diagram: a timer that runs until it expires"));
  add_entry (entries, elector_timeline_get_timer_sign (FALSE),
             _("In the diagram: the time that a timer had left, and when it was due"));
  add_entry (entries, elector_timeline_get_gap_sign (), _("In the diagram: a time with no leader, or with several"));
  add_entry (entries, elector_time_scale_get_fold_sign (SIGN_SIZE - 6),
             _("On the time bar: a calm period of more than ten timeouts, which is compressed"));
  gtk_widget_add_css_class (entries, "signs");
  gtk_shortcut_controller_add_shortcut (GTK_SHORTCUT_CONTROLLER (keys),
                                        gtk_shortcut_new (gtk_keyval_trigger_new (GDK_KEY_Escape, 0),
                                                          gtk_named_action_new ("window.close")));
  gtk_widget_add_controller (window, keys);

  /* The window is as tall as its entries are at its width, and scrolls if its parent is less tall. */
  elector_dialog_fit (GTK_WINDOW (window), parent);
  gtk_window_get_default_size (GTK_WINDOW (window), &width, &height);
  gtk_widget_measure (entries, GTK_ORIENTATION_VERTICAL, width, NULL, &height, NULL, NULL);
  gtk_scrolled_window_set_min_content_height (GTK_SCROLLED_WINDOW (scrolled),
                                              MIN (height, gtk_widget_get_height (GTK_WIDGET (parent)) * 9 / 10));
  gtk_window_present (GTK_WINDOW (window));
}
