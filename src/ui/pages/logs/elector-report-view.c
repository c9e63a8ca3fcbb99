/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-report-view.h"

#include "logs/diagnosis/cluster-text.h"
#include "ui/widgets/elector-index-model.h"
#include "elector-leadership-chart.h"
#include "elector-topic-view.h"
#include "ui/widgets/elector-fold.h"
#include "ui/widgets/elector-wrap.h"
#include "ui/widgets/helpers.h"

#include <glib/gi18n.h>

/* An example run is shown from this long before its fault. */
#define EXAMPLE_LEAD_IN ELECTOR_SEC

/* The list and the topic stand side by side from the first of these widths, and the list is wider from the second. */
#define NARROW_WIDTH 680
#define WIDE_WIDTH 1000

struct _ElectorReportView
{
  AdwBin parent_instance;

  ElectorDiagnosis *diagnosis;        /* or NULL */
  GPtrArray *reports;                 /* in the order of the drop-down */
  const ElectorClusterReport *report; /* or NULL */
  const ElectorIncident *incident;    /* that is shown, or NULL */
  gboolean is_updating;
  gboolean is_detail_open; /* in a narrow window */
  GtkWidget *opener;       /* weak: what had the focus before that */

  /* Template children */
  GtkWidget *overview;
  GtkWidget *cluster_row;
  GtkLabel *cluster_count;
  GtkDropDown *clusters;
  GtkLabel *answer;
  GtkLabel *subject;
  GtkLabel *risks;
  GtkLabel *events;
  GtkLabel *action;
  GtkLabel *history;
  GtkWidget *caveat_box;
  GtkLabel *caveats;
  ElectorLeadershipChart *chart;
  ElectorFold *fold;
  GtkWidget *divider;
  GtkWidget *list_page;
  GtkListView *list;
  GtkSingleSelection *selection;
  GtkWidget *detail_page;
  GtkWidget *back;
  GtkScrolledWindow *detail_scroll;
  ElectorTopicView *detail;
};

G_DEFINE_FINAL_TYPE (ElectorReportView, elector_report_view, ADW_TYPE_BIN)

static guint play_incident_signal;
static guint show_run_signal;

/* --- The selected topic --- */

static void
show_topic (ElectorReportView *self, const ElectorTopic *topic)
{
  self->incident = topic != NULL && topic->kind == ELECTOR_TOPIC_INCIDENT ? topic->subject : NULL;
  elector_topic_view_show (self->detail, self->diagnosis, self->report, topic);
  gtk_adjustment_set_value (gtk_scrolled_window_get_vadjustment (self->detail_scroll), 0);
}

static gboolean
is_narrow (ElectorReportView *self)
{
  return elector_fold_get_level (self->fold) == 0;
}

/* In a narrow window, the topic is either hidden or takes the place of everything else. */
static void
update_layout (ElectorReportView *self)
{
  static const int list_widths[] = { -1, 300, 400 }; /* by level */
  gboolean narrow = is_narrow (self);

  self->is_detail_open &= narrow;
  gtk_widget_set_visible (self->overview, !self->is_detail_open);
  gtk_widget_set_visible (self->list_page, !self->is_detail_open);
  gtk_widget_set_visible (self->detail_page, !narrow || self->is_detail_open);
  gtk_widget_set_visible (self->divider, !narrow);
  gtk_widget_set_visible (self->back, narrow);
  gtk_widget_set_hexpand (self->list_page, narrow);
  gtk_widget_set_size_request (self->list_page, list_widths[elector_fold_get_level (self->fold)], -1);
  gtk_list_view_set_single_click_activate (self->list, narrow);
}

static void
open_detail (ElectorReportView *self)
{
  if (!is_narrow (self))
    return;
  g_set_weak_pointer (&self->opener, gtk_root_get_focus (gtk_widget_get_root (GTK_WIDGET (self))));
  self->is_detail_open = TRUE;
  update_layout (self);
  gtk_widget_grab_focus (self->back);
}

static void
back_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorReportView *self = ELECTOR_REPORT_VIEW (widget);

  if (!self->is_detail_open)
    return;
  self->is_detail_open = FALSE;
  update_layout (self);
  if (self->opener == NULL || !gtk_widget_grab_focus (self->opener))
    gtk_widget_grab_focus (widget);
}

static void
row_selected_cb (ElectorReportView *self)
{
  guint position = gtk_single_selection_get_selected (self->selection);
  ElectorTopic topic;

  if (self->is_updating || position == GTK_INVALID_LIST_POSITION)
    return;
  topic = elector_topic_get (self->diagnosis, self->report, position);
  show_topic (self, &topic);
  elector_leadership_chart_mark (self->chart, &topic);
}

static void
row_activated_cb (ElectorReportView *self, guint position)
{
  gtk_single_selection_set_selected (self->selection, position);
  if (is_narrow (self))
    open_detail (self);
  else
    gtk_widget_child_focus (GTK_WIDGET (self->detail), GTK_DIR_TAB_FORWARD);
}

static void
mark_selected_cb (ElectorReportView *self, const ElectorTopic *topic, gboolean opens)
{
  guint position = elector_topic_get_position (topic, self->report);

  self->is_updating = TRUE;
  gtk_single_selection_set_selected (self->selection, position);
  self->is_updating = FALSE;
  if (position != GTK_INVALID_LIST_POSITION)
    gtk_widget_activate_action (GTK_WIDGET (self->list), "list.scroll-to-item", "u", position);
  show_topic (self, topic);
  if (opens)
    open_detail (self);
}

static void
zoom_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  gtk_widget_activate_action_variant (GTK_WIDGET (ELECTOR_REPORT_VIEW (widget)->chart), "chart.zoom", parameter);
}

/* --- Actions on the incident --- */

static void
play_incident_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorReportView *self = ELECTOR_REPORT_VIEW (widget);

  if (self->incident != NULL)
    g_signal_emit (self, play_incident_signal, 0, self->incident);
}

static const ElectorWorkaround *
get_workaround (GtkWidget *widget)
{
  const ElectorIncident *incident = ELECTOR_REPORT_VIEW (widget)->incident;

  return incident != NULL ? incident->workaround : NULL;
}

static void
watch_example_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  const ElectorWorkaround *workaround = get_workaround (widget);
  const ElectorFault *faults;
  ElectorScenario *example;
  guint n_faults, i = 0;

  if (workaround == NULL)
    return;
  example = g_variant_get_boolean (parameter) ? workaround->after.example : workaround->before.example;
  if (example == NULL)
    return;
  faults = elector_scenario_get_faults (example, &n_faults);
  while (i < n_faults && faults[i].time == 0)
    i++;
  g_signal_emit (widget, show_run_signal, 0, example,
                 (gint64) (i < n_faults ? MAX (faults[i].time - EXAMPLE_LEAD_IN, 0) : 0), TRUE);
}

static void
copy_settings_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  const ElectorWorkaround *workaround = get_workaround (widget);
  g_autofree char *text = workaround != NULL ? g_strjoinv (" ", workaround->settings) : NULL;

  if (text == NULL)
    return;
  gdk_clipboard_set_text (gtk_widget_get_clipboard (widget), text);
  gtk_widget_activate_action (widget, "win.tell", "s", _ ("Settings copied"));
}

/* --- Rows --- */

static void
setup_row_cb (ElectorReportView *self, GtkListItem *item)
{
  GtkWidget *row = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 9), *texts = gtk_box_new (GTK_ORIENTATION_VERTICAL, 0);
  GtkWidget *title = elector_label_new ("", NULL), *subtitle = elector_label_new ("", "topic-subtitle");

  g_object_set (title, "lines", 2, "ellipsize", PANGO_ELLIPSIZE_END, "max-width-chars", 20, NULL);
  g_object_set (subtitle, "wrap", FALSE, "ellipsize", PANGO_ELLIPSIZE_END, "max-width-chars", 20, NULL);
  gtk_box_append (GTK_BOX (texts), title);
  gtk_box_append (GTK_BOX (texts), subtitle);
  gtk_widget_set_hexpand (texts, TRUE);
  gtk_box_append (GTK_BOX (row),
                  g_object_new (GTK_TYPE_IMAGE, "accessible-role", GTK_ACCESSIBLE_ROLE_PRESENTATION, NULL));
  gtk_box_append (GTK_BOX (row), texts);
  gtk_list_item_set_child (item, row);
}

static void
bind_row_cb (ElectorReportView *self, GtkListItem *item)
{
  static const char *const looks[][2] = {
    [ELECTOR_TOPIC_VIOLATION] = { "dialog-error-symbolic", "error" },
    [ELECTOR_TOPIC_INCIDENT] = { "elector-crown-symbolic", "error" },
    [ELECTOR_TOPIC_WARNING] = { "dialog-warning-symbolic", "warning" },
    [ELECTOR_TOPIC_NOTES] = { "elector-hint-symbolic", "dim-label" },
    [ELECTOR_TOPIC_FILES] = { "elector-open-symbolic", "dim-label" },
  };
  ElectorTopic topic = elector_topic_get (self->diagnosis, self->report, gtk_list_item_get_position (item));
  GtkWidget *icon = gtk_widget_get_first_child (gtk_list_item_get_child (item));
  GtkWidget *texts = gtk_widget_get_next_sibling (icon);
  g_autofree char *title = elector_topic_format_title (&topic, self->report);
  g_autofree char *subtitle = elector_topic_format_subtitle (&topic, self->report);

  gtk_image_set_from_icon_name (GTK_IMAGE (icon), looks[topic.kind][0]);
  gtk_widget_set_css_classes (icon, (const char *[]) { looks[topic.kind][1], NULL });
  gtk_label_set_label (GTK_LABEL (gtk_widget_get_first_child (texts)), title);
  elector_label_tell (GTK_LABEL (gtk_widget_get_last_child (texts)), subtitle);
}

static void
setup_cluster_cb (ElectorReportView *self, GtkListItem *item)
{
  gtk_list_item_set_child (item, g_object_new (GTK_TYPE_LABEL, "xalign", 0.0, "ellipsize", PANGO_ELLIPSIZE_MIDDLE,
                                               "max-width-chars", 90, NULL));
}

static void
bind_cluster_cb (ElectorReportView *self, GtkListItem *item)
{
  gtk_label_set_label (GTK_LABEL (gtk_list_item_get_child (item)),
                       gtk_string_object_get_string (gtk_list_item_get_item (item)));
}

/* --- The report --- */

static void
show_overview (ElectorReportView *self)
{
  g_auto (GStrv) summary = elector_cluster_report_list_summary_parts (self->report);
  g_autofree char *subject = elector_cluster_report_format_subject (self->report);
  g_auto (GStrv) links = elector_cluster_report_list_links (self->report);
  g_autofree char *all_links = g_strjoinv (" ", links);
  g_autofree char *tally = elector_cluster_report_format_tally (self->report);
  g_autofree char *history =
      tally != NULL ? g_strdup_printf ("%s %s. %s", _ ("Causes:"), tally, all_links) : g_strdup (all_links);
  g_auto (GStrv) caveats = elector_topic_list_caveats (self->report);
  g_autofree char *all_caveats = g_strjoinv (" ", caveats);

  gtk_label_set_label (self->answer, summary[ELECTOR_SUMMARY_LEADER]);
  elector_label_tell (self->risks, summary[ELECTOR_SUMMARY_RISKS]);
  gtk_label_set_label (self->events, summary[ELECTOR_SUMMARY_EVENTS]);
  gtk_label_set_label (self->action, summary[ELECTOR_SUMMARY_ACTION]);
  gtk_label_set_label (self->subject, subject);
  elector_label_tell (self->history, g_strchomp (history));
  gtk_label_set_label (self->caveats, all_caveats);
  gtk_widget_set_visible (self->caveat_box, caveats[0] != NULL);
}

static void
show_report (ElectorReportView *self, const ElectorClusterReport *report)
{
  g_autoptr (GListModel) topics = NULL;

  gtk_single_selection_set_model (self->selection, NULL);
  self->report = report;
  show_topic (self, NULL);
  elector_leadership_chart_set_report (self->chart, report);
  if (report == NULL)
    return;
  show_overview (self);
  topics = elector_index_model_new (elector_topic_count (self->diagnosis, report));
  gtk_single_selection_set_model (self->selection, topics);
  gtk_single_selection_set_selected (self->selection, 0);
  self->is_detail_open = FALSE;
  update_layout (self);
}

static void
cluster_selected_cb (ElectorReportView *self)
{
  guint i = gtk_drop_down_get_selected (self->clusters);

  if (i < self->reports->len && self->reports->pdata[i] != self->report)
    show_report (self, self->reports->pdata[i]);
}

static void
list_clusters (ElectorReportView *self)
{
  g_autoptr (GPtrArray) reports = elector_diagnosis_list_reports_for_reading (self->diagnosis);
  g_autoptr (GtkStringList) names = gtk_string_list_new (NULL);
  g_autofree char *count = g_strdup_printf (ngettext ("%u cluster", "%u clusters", reports->len), reports->len);

  for (guint i = 0; i < reports->len; i++)
    {
      g_autofree char *subject = elector_cluster_report_format_subject (reports->pdata[i]);
      g_autofree char *answer = elector_cluster_report_format_answer (reports->pdata[i]);

      g_ptr_array_add (self->reports, reports->pdata[i]);
      gtk_string_list_take (names, g_strconcat (subject, ": ", answer, NULL));
    }
  gtk_label_set_label (self->cluster_count, count);
  gtk_widget_set_visible (self->cluster_row, reports->len > 1);
  gtk_drop_down_set_model (self->clusters, G_LIST_MODEL (names));
}

void
elector_report_view_set_diagnosis (ElectorReportView *self, ElectorDiagnosis *diagnosis)
{
  show_report (self, NULL);
  g_ptr_array_set_size (self->reports, 0);
  gtk_drop_down_set_model (self->clusters, NULL);
  g_set_object (&self->diagnosis, diagnosis);
  list_clusters (self);
  cluster_selected_cb (self);
}

/* Shows the list of files, with the focus on one of them. */
void
elector_report_view_show_file (ElectorReportView *self, const char *name)
{
  guint position = elector_topic_count (self->diagnosis, self->report) - 1;

  gtk_single_selection_set_selected (self->selection, position);
  gtk_widget_activate_action (GTK_WIDGET (self->list), "list.scroll-to-item", "u", position);
  open_detail (self);
  elector_topic_view_focus_file (self->detail, name);
}

/* Returns the diagnosis that is shown, or NULL. */
ElectorDiagnosis *
elector_report_view_get_diagnosis (ElectorReportView *self)
{
  return self->diagnosis;
}

/* --- The widget --- */

static gboolean
elector_report_view_grab_focus (GtkWidget *widget)
{
  ElectorReportView *self = ELECTOR_REPORT_VIEW (widget);

  return gtk_widget_child_focus (self->is_detail_open ? self->detail_page : self->list_page, GTK_DIR_TAB_FORWARD)
         || gtk_widget_grab_focus (GTK_WIDGET (self->chart));
}

static void
elector_report_view_dispose (GObject *object)
{
  ElectorReportView *self = ELECTOR_REPORT_VIEW (object);

  g_ptr_array_set_size (self->reports, 0);
  if (self->fold != NULL)
    {
      g_signal_handlers_disconnect_by_data (self->fold, self);
      show_report (self, NULL);
    }
  adw_bin_set_child (ADW_BIN (self), NULL); /* AdwBin must not find it unparented */
  gtk_widget_dispose_template (GTK_WIDGET (self), ELECTOR_TYPE_REPORT_VIEW);
  g_clear_weak_pointer (&self->opener);
  g_clear_object (&self->diagnosis);
  G_OBJECT_CLASS (elector_report_view_parent_class)->dispose (object);
}

static void
elector_report_view_finalize (GObject *object)
{
  g_ptr_array_unref (ELECTOR_REPORT_VIEW (object)->reports);
  G_OBJECT_CLASS (elector_report_view_parent_class)->finalize (object);
}

static void
bind_template (GtkWidgetClass *klass)
{
  g_type_ensure (ELECTOR_TYPE_FOLD);
  g_type_ensure (ELECTOR_TYPE_LEADERSHIP_CHART);
  g_type_ensure (ELECTOR_TYPE_TOPIC_VIEW);
  g_type_ensure (ELECTOR_TYPE_WRAP);
  gtk_widget_class_set_template_from_resource (klass, "/org/elector/Elector/elector-report-view.ui");
  gtk_widget_class_bind_template_child (klass, ElectorReportView, overview);
  gtk_widget_class_bind_template_child (klass, ElectorReportView, cluster_row);
  gtk_widget_class_bind_template_child (klass, ElectorReportView, cluster_count);
  gtk_widget_class_bind_template_child (klass, ElectorReportView, clusters);
  gtk_widget_class_bind_template_child (klass, ElectorReportView, answer);
  gtk_widget_class_bind_template_child (klass, ElectorReportView, subject);
  gtk_widget_class_bind_template_child (klass, ElectorReportView, risks);
  gtk_widget_class_bind_template_child (klass, ElectorReportView, events);
  gtk_widget_class_bind_template_child (klass, ElectorReportView, action);
  gtk_widget_class_bind_template_child (klass, ElectorReportView, history);
  gtk_widget_class_bind_template_child (klass, ElectorReportView, caveat_box);
  gtk_widget_class_bind_template_child (klass, ElectorReportView, caveats);
  gtk_widget_class_bind_template_child (klass, ElectorReportView, chart);
  gtk_widget_class_bind_template_child (klass, ElectorReportView, fold);
  gtk_widget_class_bind_template_child (klass, ElectorReportView, divider);
  gtk_widget_class_bind_template_child (klass, ElectorReportView, list_page);
  gtk_widget_class_bind_template_child (klass, ElectorReportView, list);
  gtk_widget_class_bind_template_child (klass, ElectorReportView, selection);
  gtk_widget_class_bind_template_child (klass, ElectorReportView, detail_page);
  gtk_widget_class_bind_template_child (klass, ElectorReportView, back);
  gtk_widget_class_bind_template_child (klass, ElectorReportView, detail_scroll);
  gtk_widget_class_bind_template_child (klass, ElectorReportView, detail);
  gtk_widget_class_bind_template_callback (klass, bind_cluster_cb);
  gtk_widget_class_bind_template_callback (klass, bind_row_cb);
  gtk_widget_class_bind_template_callback (klass, cluster_selected_cb);
  gtk_widget_class_bind_template_callback (klass, mark_selected_cb);
  gtk_widget_class_bind_template_callback (klass, row_activated_cb);
  gtk_widget_class_bind_template_callback (klass, row_selected_cb);
  gtk_widget_class_bind_template_callback (klass, setup_cluster_cb);
  gtk_widget_class_bind_template_callback (klass, setup_row_cb);
  gtk_widget_class_bind_template_callback (klass, update_layout);
}

static void
elector_report_view_class_init (ElectorReportViewClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = elector_report_view_dispose;
  G_OBJECT_CLASS (klass)->finalize = elector_report_view_finalize;
  widget_class->grab_focus = elector_report_view_grab_focus;
  play_incident_signal = g_signal_new ("play-incident", ELECTOR_TYPE_REPORT_VIEW, G_SIGNAL_RUN_LAST, 0, NULL, NULL,
                                       NULL, G_TYPE_NONE, 1, G_TYPE_POINTER);
  show_run_signal = g_signal_new ("show-run", ELECTOR_TYPE_REPORT_VIEW, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL,
                                  G_TYPE_NONE, 3, ELECTOR_TYPE_SCENARIO, G_TYPE_INT64, G_TYPE_BOOLEAN);
  gtk_widget_class_install_action (widget_class, "logs.back", NULL, back_action);
  gtk_widget_class_install_action (widget_class, "logs.play-incident", NULL, play_incident_action);
  gtk_widget_class_install_action (widget_class, "logs.watch-example", "b", watch_example_action);
  gtk_widget_class_install_action (widget_class, "logs.copy-settings", NULL, copy_settings_action);
  gtk_widget_class_install_action (widget_class, "logs.zoom", "d", zoom_action);
  gtk_widget_class_add_binding_action (widget_class, GDK_KEY_Escape, 0, "logs.back", NULL);
  bind_template (widget_class);
}

static void
elector_report_view_init (ElectorReportView *self)
{
  self->reports = g_ptr_array_new ();
  gtk_widget_init_template (GTK_WIDGET (self));
  elector_fold_set_breaks (self->fold, 2, (const int[]) { NARROW_WIDTH, WIDE_WIDTH });
  update_layout (self);
}
