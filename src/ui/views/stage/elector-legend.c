/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-legend.h"

#include "core/lease.h"
#include "core/node-text.h"
#include "core/sites.h"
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

#include <adwaita.h>
#include <glib/gi18n.h>
#include <string.h>

#define SPACING 7
#define SIGN_SIZE 22
#define MESSAGE_SIZE 15
#define SIGN_WIDTH 18
#define NODE_RADIUS 7.0
#define LEGEND_WIDTH 520
#define LEGEND_HEIGHT 680

struct _ElectorLegend
{
  GtkBox parent_instance;

  GtkLabel *hint;
  GtkLabel *roles[ELECTOR_N_ROLES]; /* or NULL */
  GtkWidget *signs; /* opens the window with all of them */
  GtkWidget *timeout; /* its entry, which a narrow legend has no room for */
  GtkWidget *more;  /* says so */
  GtkWidget *link;  /* replaces the signs while the legend is folded */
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

/* Takes data. Screen readers read only the words beside a picture. */
static GtkWidget *
new_picture (GtkDrawingAreaDrawFunc draw, gpointer data)
{
  GtkWidget *area = g_object_new (GTK_TYPE_DRAWING_AREA, "content-width", SIGN_WIDTH, "content-height", SIGN_SIZE,
                                  "valign", GTK_ALIGN_CENTER, NULL);

  gtk_drawing_area_set_draw_func (GTK_DRAWING_AREA (area), draw, data, g_free);
  gtk_accessible_update_state (GTK_ACCESSIBLE (area), GTK_ACCESSIBLE_STATE_HIDDEN, TRUE, -1);
  return area;
}

static GtkWidget *
new_sign (ElectorSign sign)
{
  return new_picture (draw_cb, g_memdup2 (&sign, sizeof sign));
}

/* Adds a sign and its word, which is returned. */
static GtkLabel *
add_entry (GtkWidget *entries, ElectorSign sign, const char *word)
{
  GtkWidget *entry = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 4);
  GtkLabel *label = g_object_new (GTK_TYPE_LABEL, "label", word, "wrap", strchr (word, ' ') != NULL, "xalign", 0.0,
                                   NULL);

  gtk_box_append (GTK_BOX (entry), new_sign (sign));
  gtk_box_append (GTK_BOX (entry), GTK_WIDGET (label));
  gtk_widget_set_parent (entry, entries);
  return label;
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
  GtkWidget *entries = g_object_new (ELECTOR_TYPE_WRAP, "spacing", SPACING, "max-lines", 2, "halign", GTK_ALIGN_END, NULL);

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
  self->link = g_object_new (GTK_TYPE_BUTTON, "label", _("Legend"), "halign", GTK_ALIGN_END, "action-name", "win.signs",
                             "tooltip-text", _("Show the Full Legend"), "has-frame", FALSE, "visible", FALSE,
                             "vexpand", TRUE, "valign", GTK_ALIGN_CENTER, NULL);
  gtk_widget_set_vexpand (GTK_WIDGET (self), FALSE);
  gtk_widget_add_css_class (gtk_button_get_child (GTK_BUTTON (self->link)), "legend-more");
  gtk_box_append (GTK_BOX (self), self->link);
  gtk_accessible_update_property (GTK_ACCESSIBLE (self), GTK_ACCESSIBLE_PROPERTY_LABEL, _("Legend"), -1);
}

/* Calls the roles what this system calls them. */
void
elector_legend_set_config (ElectorLegend *self, const ElectorConfig *config)
{
  for (guint i = 0; i < ELECTOR_N_ROLES; i++)
    if (self->roles[i] != NULL)
      gtk_label_set_label (self->roles[i], elector_node_label_get_legend (config, ELECTOR_NO_NODE, (ElectorRole) i));
  gtk_widget_set_visible (gtk_widget_get_parent (GTK_WIDGET (self->roles[ELECTOR_ROLE_CANDIDATE])),
                          !elector_config_has_controller (config) && !config->protocol->is_leaderless);
  gtk_widget_set_visible (gtk_widget_get_parent (GTK_WIDGET (self->roles[ELECTOR_ROLE_LEADER])),
                          !config->protocol->is_leaderless);
}

/* Returns the minimum width of the legend in either form, or 0 if the legend is hidden. Its entries take up to two lines. */
int
elector_legend_measure (ElectorLegend *self, gboolean is_folded)
{
  int width = 0;

  if (gtk_widget_get_visible (GTK_WIDGET (self)))
    gtk_widget_measure (gtk_button_get_child (GTK_BUTTON (is_folded ? self->link : self->signs)),
                        GTK_ORIENTATION_HORIZONTAL, -1, &width, NULL, NULL, NULL);
  return width;
}

/* A folded legend is one word, which opens the full legend. */
void
elector_legend_set_folded (ElectorLegend *self, gboolean is_folded)
{
  gtk_widget_set_visible (self->signs, !is_folded);
  gtk_widget_set_visible (self->link, is_folded);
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

/* --- The full legend --- */

static AdwPreferencesGroup *
add_group (AdwPreferencesPage *page, const char *title)
{
  AdwPreferencesGroup *group = g_object_new (ADW_TYPE_PREFERENCES_GROUP, "title", title, NULL);

  adw_preferences_page_add (page, group);
  return group;
}

/* note may be NULL. */
static void
add_row (AdwPreferencesGroup *group, GtkWidget *picture, const char *title, const char *note)
{
  g_autofree char *heading = g_markup_escape_text (title, -1);
  g_autofree char *subtitle = g_markup_escape_text (note != NULL ? note : "", -1);
  GtkWidget *row = g_object_new (ADW_TYPE_ACTION_ROW, "title", heading, "subtitle", subtitle, NULL);

  adw_action_row_add_prefix (ADW_ACTION_ROW (row), picture);
  gtk_widget_add_css_class (row, "sign");
  adw_preferences_group_add (group, row);
}

static void
add_role (AdwPreferencesGroup *group, const ElectorConfig *config, ElectorRole role, const char *note)
{
  add_row (group, new_sign (elector_sign_for_node (role, ELECTOR_CONDITION_UP, FALSE, NODE_RADIUS)),
           elector_node_label_get_legend (config, ELECTOR_NO_NODE, role), note);
}

static gboolean
has_field (const ElectorConfig *config, ElectorField field)
{
  return (config->protocol->fields >> field & 1) != 0;
}

static void
add_roles (AdwPreferencesGroup *group, const ElectorConfig *config)
{
  gboolean has_controller = elector_config_has_controller (config);

  add_role (group, config, ELECTOR_ROLE_LEADER, NULL);
  if (has_field (config, ELECTOR_FIELD_TERM))
    add_row (group, new_sign (elector_sign_for_node (ELECTOR_ROLE_LEADER, ELECTOR_CONDITION_UP, TRUE, NODE_RADIUS)),
             elector_vocabulary_get_word (config, _("Old leader")), _("It does not know yet that it was replaced"));
  add_role (group, config, ELECTOR_ROLE_FOLLOWER,
            has_controller ? _("Its label is the controller’s view. A “last resort” leads only if no other can")
                           : _("“→ 5” means that it follows node 5, and “!” that it cannot hear that node"));
  if (!has_controller)
    add_role (group, config, ELECTOR_ROLE_CANDIDATE,
              has_field (config, ELECTOR_FIELD_VOTE) ? _("The line in its row of votes marks a majority") : NULL);
  if (!elector_protocol_elects (config->protocol))
    add_row (group, new_sign (elector_sign_for_server (ELECTOR_CONDITION_UP, NODE_RADIUS)),
             has_controller ? _("Controller") : _("Store"),
             has_controller ? _("Records the in-sync replicas (ISR), and appoints the leader")
                            : _("Records who holds the lease, and never leads"));
}

static void
add_nodes (AdwPreferencesGroup *group, const ElectorConfig *config)
{
  gboolean has_controller = elector_config_has_controller (config);

  if (config->protocol->is_leaderless)
    add_role (group, config, ELECTOR_ROLE_FOLLOWER, _("While the nodes disagree, colors set their values of x apart"));
  else
    add_roles (group, config);
  if (elector_protocol_has_tokens (config->protocol))
    add_row (group, new_picture (draw_token_cb, NULL), _("Fencing token"),
             _("Turns red when the resource has seen a higher one"));
  add_row (group, new_sign (elector_stage_get_timer_sign (NODE_RADIUS)), _("Timeout"),
           has_controller ? _("For the replica that has been silent for longest")
                          : _("The ring shrinks until the node acts"));
  add_row (group,
           new_sign (elector_sign_for_node (ELECTOR_ROLE_FOLLOWER, ELECTOR_CONDITION_CRASHED, FALSE, NODE_RADIUS)),
           elector_condition_to_text (ELECTOR_CONDITION_CRASHED), _("On a link, a small × marks a lost message"));
  if (config->protocol->script != NULL)
    add_row (group, new_sign (elector_sign_for_failed_node (NODE_RADIUS)), _("Stopped by an error in its program"), NULL);
  add_row (group, new_sign (elector_focus_get_halo_sign (NODE_RADIUS, 2)), _("What the current step is about"), NULL);
}

/* Returns the names of the messages that can have a meaning, or NULL. Which messages of a program can refuse is not
 * known in advance. */
static char *
list_messages (const ElectorProtocol *protocol, ElectorMeaning meaning)
{
  GString *names = g_string_new (NULL);

  for (guint type = 0; type < protocol->messages.length; type++)
    if (elector_protocol_get_meaning (protocol, type, ELECTOR_ALL_FLAGS) == meaning
        || (protocol->script == NULL && elector_protocol_get_meaning (protocol, type, 0) == meaning))
      g_string_append_printf (names, "%s%s", names->len > 0 ? ", " : "",
                              elector_protocol_get_message_name (protocol, type));
  return g_string_free (names, names->len == 0);
}

static void
add_messages (AdwPreferencesGroup *group, const ElectorConfig *config)
{
  static const char *const titles[ELECTOR_N_MEANINGS] = {
    [ELECTOR_MEANING_QUESTION] = N_("Request"),
    [ELECTOR_MEANING_YES] = N_("Positive reply"),
    [ELECTOR_MEANING_NO] = N_("Negative reply"),
    [ELECTOR_MEANING_LEADS] = N_("Announcement of a leader"),
    [ELECTOR_MEANING_ALIVE] = N_("Heartbeat"),
    [ELECTOR_MEANING_HEARD] = N_("Routine message"),
    [ELECTOR_MEANING_WRITE] = N_("Client’s write"),
  };
  const ElectorProtocol *protocol = config->protocol;
  gboolean refuses = has_field (config, ELECTOR_FIELD_VOTE)
                     || elector_protocol_get_selection (protocol) == ELECTOR_SELECTION_LOCK;

  for (ElectorMeaning meaning = ELECTOR_MEANING_QUESTION; meaning < ELECTOR_N_MEANINGS; meaning++)
    {
      g_autofree char *names = list_messages (protocol, meaning);
      ElectorSign sign = elector_sign_for_meaning (meaning, MESSAGE_SIZE);

      if (meaning == ELECTOR_MEANING_WRITE && has_field (config, ELECTOR_FIELD_LOG_LENGTH))
        add_row (group, new_sign (sign), _("Write or log entry"),
                 elector_protocol_stores_x (protocol) ? _("x=2 is the write that sets x to 2, and t3 an entry of term 3")
                                                      : _("w2 is write 2, and t3 an entry of term 3"));
      else if (names != NULL || (meaning == ELECTOR_MEANING_NO && refuses))
        add_row (group, new_sign (sign), _(titles[meaning]), names);
    }
  for (guint type = 0; type < protocol->messages.length; type++)
    if (elector_protocol_get_meaning (protocol, type, ELECTOR_ALL_FLAGS) == ELECTOR_MEANING_OTHER)
      add_row (group, new_sign (elector_sign_for_message (protocol, type, ELECTOR_ALL_FLAGS, MESSAGE_SIZE)),
               elector_protocol_get_message_name (protocol, type), NULL);
    else if (protocol->read_flag != 0
             && elector_protocol_get_meaning (protocol, type, protocol->read_flag) == ELECTOR_MEANING_OTHER)
      add_row (group, new_sign (elector_sign_for_message (protocol, type, protocol->read_flag, MESSAGE_SIZE)),
               _("Reply to a read"), elector_protocol_get_message_name (protocol, type));
}

/* Only a leader that sends entries and gets acknowledgments has a nextIndex; otherwise the followers fetch. */
static void
add_log_marks (AdwPreferencesGroup *group, const ElectorConfig *config)
{
  g_autofree char *acknowledgments = list_messages (config->protocol, ELECTOR_MEANING_HEARD);
  gboolean elects = elector_protocol_elects (config->protocol);
  const struct
  {
    ElectorLogMark mark;
    gboolean applies;
    const char *title;
    const char *note;
  } marks[] = {
    { ELECTOR_LOG_MARK_COMMITTED, TRUE, _("Committed"), _("Its color shows its term") },
    { ELECTOR_LOG_MARK_UNCOMMITTED, TRUE, _("Not committed") },
    { ELECTOR_LOG_MARK_MISSING, !elects, _("Acknowledged, but missing on this replica") },
    { ELECTOR_LOG_MARK_NEXT, acknowledgments != NULL || config->protocol->script != NULL,
      _("The leader’s nextIndex for this follower") },
    { ELECTOR_LOG_MARK_COMPARED, elects, _("Compared when a vote was rejected") },
    { ELECTOR_LOG_MARK_ADDED, elects, _("Appended by the winner after the vote") },
    { ELECTOR_LOG_MARK_OVERWRITTEN, TRUE, _("Just overwritten") },
    { ELECTOR_LOG_MARK_LOST, TRUE, _("Lost"), _("Committed or acknowledged, but a later leader lacks it") },
  };

  for (gsize i = 0; i < G_N_ELEMENTS (marks); i++)
    if (marks[i].applies)
      add_row (group, new_picture (draw_log_mark_cb, g_memdup2 (&marks[i].mark, sizeof marks[i].mark)), marks[i].title,
               marks[i].note);
}

static GtkWidget *
new_zone (ElectorStageZone zone)
{
  return new_picture (draw_zone_cb, g_memdup2 (&zone, sizeof zone));
}

static void
add_zones (AdwPreferencesGroup *group, const ElectorConfig *config)
{
  add_row (group, new_zone ((ElectorStageZone) { 0 }), _("Side of a partition"), _("No message crosses the gap"));
  if (elector_config_get_need (config) != ELECTOR_NEED_ONE_NODE)
    add_row (group, new_zone ((ElectorStageZone) { .side.is_stuck = TRUE }), _("Side that cannot elect a leader"), NULL);
  if (elector_config_get_sites (config) != NULL)
    add_row (group, new_zone ((ElectorStageZone) { .site = 1 }), _("Site, such as a data center"),
             _("Hatched while it is down. Click its name for its menu"));
}

static void
add_operations (AdwPreferencesGroup *group)
{
  const char *const texts[ELECTOR_TIMELINE_N_CLIENT_SIGNS][2] = {
    [ELECTOR_TIMELINE_SIGN_ANSWERED] = { _("Write or read of the client"), _("From its request to its answer") },
    [ELECTOR_TIMELINE_SIGN_WAITING] = { _("Operation without an answer") },
    [ELECTOR_TIMELINE_SIGN_REFUSED] = { _("Operation that was refused or not confirmed") },
    [ELECTOR_TIMELINE_SIGN_CONFLICT] = { _("Two operations that conflict"), _("The history is not linearizable") },
    [ELECTOR_TIMELINE_SIGN_FOLD] = { _("Folded operations"), _("The lane has no room for their bars") },
  };

  for (guint i = 0; i < ELECTOR_TIMELINE_N_CLIENT_SIGNS; i++)
    add_row (group, new_sign (elector_timeline_get_client_sign (i)), texts[i][0], texts[i][1]);
}

static void
add_times (AdwPreferencesGroup *group, const ElectorProtocol *protocol)
{
  if (elector_protocol_stores_x (protocol))
    add_operations (group);
  add_row (group, new_sign (elector_timeline_get_wait_sign ()), _("Wait, with routine messages hidden"), NULL);
  add_row (group, new_sign (elector_timeline_get_wall_sign ()), _("Partition"), NULL);
  add_row (group, new_sign (elector_timeline_get_cut_sign ()), _("Nodes of a cut link"), NULL);
  add_row (group, new_sign (elector_timeline_get_timer_sign (TRUE)), _("Timer that expires"), NULL);
  add_row (group, new_sign (elector_timeline_get_timer_sign (FALSE)), _("Time that a timer had left"), NULL);
  if (!protocol->is_leaderless)
    add_row (group, new_sign (elector_timeline_get_gap_sign ()), _("Time with no leader, or with several"), NULL);
  add_row (group, new_sign (elector_time_scale_get_fold_sign (SIGN_SIZE - 6)), _("Calm period, compressed"), NULL);
}

static void
fill_dialog (AdwPreferencesWindow *dialog, GParamSpec *pspec, ElectorSimulation *simulation)
{
  const ElectorConfig *config = elector_scenario_get_config (elector_simulation_get_scenario (simulation));
  /* Translators: the name of an algorithm */
  g_autofree char *title = g_strdup_printf (_("Legend: %s"), _(config->protocol->name));
  AdwPreferencesPage *page = g_object_new (ADW_TYPE_PREFERENCES_PAGE, "title", title, NULL);
  AdwPreferencesPage *old = g_object_get_data (G_OBJECT (dialog), "page");

  add_nodes (add_group (page, _("Nodes")), config);
  if (config->protocol->messages.length > 0)
    add_messages (add_group (page, _("Messages")), config);
  if (has_field (config, ELECTOR_FIELD_LOG_LENGTH))
    add_log_marks (add_group (page, _("Log Entries")), config);
  add_zones (add_group (page, _("Network")), config);
  add_times (add_group (page, _("Diagram and Time Bar")), config->protocol);
  if (old != NULL)
    adw_preferences_window_remove (dialog, old);
  adw_preferences_window_add (dialog, page);
  g_object_set_data (G_OBJECT (dialog), "page", page);
  gtk_window_set_title (GTK_WINDOW (dialog), title);
}

/* Opens a dialog that explains the signs that the simulation's algorithm can show, and follows it to another one. */
void
elector_legend_present_signs (GtkWindow *parent, ElectorSimulation *simulation)
{
  GtkWindow *dialog = g_object_new (ADW_TYPE_PREFERENCES_WINDOW, "transient-for", parent, "destroy-with-parent", TRUE,
                                    "modal", FALSE, "search-enabled", FALSE, "default-width", LEGEND_WIDTH,
                                    "default-height", LEGEND_HEIGHT, NULL);

  fill_dialog (ADW_PREFERENCES_WINDOW (dialog), NULL, simulation);
  g_signal_connect_object (simulation, "notify::scenario", G_CALLBACK (fill_dialog), dialog, G_CONNECT_SWAPPED);
  elector_dialog_fit (dialog, parent);
  gtk_window_present (dialog);
}
