/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-log-row.h"

#include "core/judge.h"
#include "ui/widgets/helpers.h"
#include "ui/widgets/template.h"

#include <glib/gi18n-lib.h>

/* How a row looks: its mark, and its style class. Neither is told by color alone. */
typedef struct
{
  const char *icon_name;
  const char *css_class;
} Look;

struct _ElectorLogRow
{
  GtkBox parent_instance;

  GtkTreeExpander *expander;
  GtkImage *icon;
  GtkLabel *time;
  GtkLabel *text;
  GtkExpander *disclosure;
  GtkLabel *details;
  GtkShortcut *why; /* the button does the same */

  ElectorTraceItem *item; /* owned, or NULL */
  GtkTreeListRow *row;    /* owned, or NULL */
  const char *css_class; /* static; the look's, or NULL */
};

ELECTOR_DEFINE_TEMPLATE_TYPE (ElectorLogRow, elector_log_row, GTK_TYPE_BOX)

static void
elector_log_row_dispose (GObject *object)
{
  g_clear_object (&ELECTOR_LOG_ROW (object)->item);
  g_clear_object (&ELECTOR_LOG_ROW (object)->row);
  G_OBJECT_CLASS (elector_log_row_parent_class)->dispose (object);
}

static void
elector_log_row_class_init (ElectorLogRowClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = elector_log_row_dispose;
  gtk_widget_class_set_template_from_resource (widget_class, "/org/elector/Elector/elector-log-row.ui");
  ELECTOR_BIND_CHILDREN (widget_class, ElectorLogRow, expander, icon, time, text, disclosure, details, why);
}

static Look
get_look (const ElectorRecord *record)
{
  static const Look verdicts[] = {
    [ELECTOR_VERDICT_HOLDS] = { "object-select-symbolic", "log-mended" },
    [ELECTOR_VERDICT_WAITING] = { NULL, NULL },
    [ELECTOR_VERDICT_BROKEN] = { "dialog-warning-symbolic", "log-broken" },
    [ELECTOR_VERDICT_BROKEN_PROMISE] = { "dialog-error-symbolic", "log-broken-promise" },
  };
  static const char *const icons[ELECTOR_N_RECORDS] = {
    [ELECTOR_RECORD_CRASH] = "window-close-symbolic",
    [ELECTOR_RECORD_RECOVER] = "view-refresh-symbolic",
    [ELECTOR_RECORD_PAUSE] = "media-playback-pause-symbolic",
    [ELECTOR_RECORD_RESUME] = "media-playback-start-symbolic",
  };

  if (record->kind == ELECTOR_RECORD_VERDICT)
    return verdicts[record->code];
  if (record->kind == ELECTOR_RECORD_ROLE && record->detail == ELECTOR_ROLE_LEADER)
    return (Look) { "elector-crown-symbolic", "log-leader" };
  if (record->kind == ELECTOR_RECORD_CRASH)
    return (Look) { icons[record->kind], "log-crash" };
  return (Look) { icons[record->kind], elector_record_is_fault (record) ? "log-fault" : NULL };
}

/* Screen readers speak the list's own row around this one, and GTK before 4.12 gives no other way to name it. */
static void
set_spoken (ElectorLogRow *self, const char *label)
{
  /* The focus is on the expander, which GTK would name after the class of its child. */
  gtk_accessible_reset_relation (GTK_ACCESSIBLE (self->expander), GTK_ACCESSIBLE_RELATION_LABELLED_BY);
  gtk_accessible_update_property (GTK_ACCESSIBLE (self->expander), GTK_ACCESSIBLE_PROPERTY_LABEL, label, -1);
  for (GtkWidget *widget = GTK_WIDGET (self); widget != NULL; widget = gtk_widget_get_parent (widget))
    {
      GtkAccessibleRole role = gtk_accessible_get_accessible_role (GTK_ACCESSIBLE (widget));

      if (role == GTK_ACCESSIBLE_ROLE_ROW || role == GTK_ACCESSIBLE_ROLE_LIST_ITEM)
        {
          gtk_accessible_update_property (GTK_ACCESSIBLE (widget), GTK_ACCESSIBLE_PROPERTY_LABEL, label, -1);
          return;
        }
    }
}

/* Told apart by what they tell, and by whether that is still to come. */
static void
tense_cb (ElectorLogRow *self)
{
  static const char *const tenses[] = { [ELECTOR_TENSE_PAST] = "log-past", [ELECTOR_TENSE_PRESENT] = "log-now",
                                        [ELECTOR_TENSE_FUTURE] = "log-future" };

  gtk_widget_set_css_classes (GTK_WIDGET (self),
                              (const char *[]) { "log-row", tenses[self->item->tense], self->css_class, NULL });
  if (self->item->tense == ELECTOR_TENSE_PRESENT)
    gtk_widget_add_css_class (GTK_WIDGET (self), "keep-clear"); /* of toasts */
}

/* A key event has the time of its oldest event, but stands above the newest one. While it is open,
 * it is therefore a heading without a time, so that all times fall from top to bottom. The hidden
 * label keeps its room, so that the sentence does not move. */
static void
update_time (ElectorLogRow *self)
{
  gboolean is_heading = self->row != NULL && gtk_tree_list_row_get_expanded (self->row);
  /* Translators: a row of the log as it is spoken: the time, then the sentence */
  g_autofree char *dated = g_strdup_printf (_("%s: %s"), self->item->time, self->item->text);

  gtk_label_set_label (self->time, self->item->time);
  elector_widget_set_shown (self->time, !is_heading);
  set_spoken (self, is_heading ? self->item->text : dated);
}

/* row: its place in the tree, or NULL. A beat needs no mark, since its sentence says it all. */
void
elector_log_row_set_item (ElectorLogRow *self, ElectorTraceItem *item, GtkTreeListRow *row)
{
  const char *text = item->text;
  gboolean is_beat = row != NULL && gtk_tree_list_row_get_depth (row) == 0;
  GVariant *what = g_variant_new ("(us)", item->position, text);
  Look look = is_beat ? (Look) { NULL, "log-beat" } : get_look (&item->record);

  if (self->item != NULL)
    g_signal_handlers_disconnect_by_func (self->item, tense_cb, self);
  g_set_object (&self->item, item);
  g_signal_connect_object (item, "notify::tense", G_CALLBACK (tense_cb), self, G_CONNECT_SWAPPED);
  if (self->row != NULL)
    g_signal_handlers_disconnect_by_func (self->row, update_time, self);
  g_set_object (&self->row, row);
  if (row != NULL)
    g_signal_connect_object (row, "notify::expanded", G_CALLBACK (update_time), self,
                             G_CONNECT_SWAPPED);
  self->css_class = look.css_class;
  tense_cb (self);
  gtk_image_set_from_icon_name (self->icon, look.icon_name);
  gtk_tree_expander_set_list_row (self->expander, row);
  gtk_shortcut_set_arguments (self->why, what);
  gtk_widget_set_visible (GTK_WIDGET (self->icon), !is_beat);
  gtk_label_set_label (self->text, text);
  gtk_label_set_label (self->details, item->details != NULL ? item->details : "");
  gtk_expander_set_expanded (self->disclosure, FALSE);
  gtk_widget_set_visible (GTK_WIDGET (self->disclosure), item->details != NULL);
  update_time (self);
}
