/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-checker-form.h"

#include "base/text-template.h"
#include "ui/widgets/helpers.h"
#include "ui/widgets/template.h"

#include <glib/gi18n.h>

#define MEBIBYTE (G_GUINT64_CONSTANT (1) << 20)
#define MEMORY_MAX (G_GUINT64_CONSTANT (1) << 40)

/* A child of the template, and the number or the gboolean in ElectorSearch that it shows. */
typedef struct
{
  const char *id;
  gsize offset;
  guint minimum, maximum; /* of a number */
  gboolean of_messages;   /* only where the search counts them */
} Field;

#define FIELD(name) #name, G_STRUCT_OFFSET (ElectorSearch, name)

static const Field fields[] = {
  { FIELD (max_term), 0, ELECTOR_EXPLORER_MAX_TERM }, /* only algorithms with terms have it */
  { FIELD (max_timeouts), 0, ELECTOR_EXPLORER_MAX_TIMEOUTS },
  { FIELD (max_crashes), 0, ELECTOR_EXPLORER_MAX_FAULTS },
  { FIELD (max_cuts), 0, ELECTOR_EXPLORER_MAX_FAULTS },
  { FIELD (max_losses), 0, ELECTOR_EXPLORER_MAX_FAULTS, TRUE },
  { FIELD (max_duplicates), 0, ELECTOR_EXPLORER_MAX_FAULTS, TRUE },
  { FIELD (max_writes), 0, ELECTOR_EXPLORER_MAX_FAULTS },
  { FIELD (max_pending), 1, ELECTOR_EXPLORER_MAX_PENDING, TRUE },
  { FIELD (can_recover) }, { FIELD (at_rest) }, { FIELD (bounded) }, { FIELD (eventually) }, { FIELD (fencing) },
  { FIELD (partition) }, { FIELD (heal) }, { FIELD (exact) },
};

/* The properties that must hold and the rule switches are bits of one number. */
#define FIRST_RULE 32

struct _ElectorCheckerForm
{
  AdwBin parent_instance;

  ElectorSearch search;            /* what the widgets show */
  gboolean updating;               /* the widgets are being set from search; ignore their signals */
  const ElectorProtocol *protocol; /* whose properties and rule switches are listed */
  GPtrArray *checks;               /* of GtkCheckButton, borrowed; each has its "bit" */

  /* Template children */
  AdwExpanderRow *properties;
  AdwExpanderRow *rules;
  AdwExpanderRow *bounds;
  GtkSpinButton *memory;
};

G_DEFINE_FINAL_TYPE (ElectorCheckerForm, elector_checker_form, ADW_TYPE_BIN)

static gpointer
get_control (ElectorCheckerForm *self, guint field)
{
  return gtk_widget_get_template_child (GTK_WIDGET (self), ELECTOR_TYPE_CHECKER_FORM, fields[field].id);
}

static GtkWidget *
get_row (gpointer control)
{
  return gtk_widget_get_ancestor (control, ADW_TYPE_ACTION_ROW);
}

static guint
get_bit (gpointer check)
{
  return GPOINTER_TO_UINT (g_object_get_data (check, "bit"));
}

/* --- From the search to the widgets --- */

static void changed_cb (ElectorCheckerForm *self);

/* Adds a row for a bit. Its texts are not markup. */
static void
add_check (ElectorCheckerForm *self, guint bit, const char *title, const char *subtitle)
{
  GtkWidget *check = g_object_new (GTK_TYPE_CHECK_BUTTON, "valign", GTK_ALIGN_CENTER, NULL);
  GtkWidget *row = g_object_new (ADW_TYPE_ACTION_ROW, "use-markup", FALSE, "title", title, "subtitle", subtitle,
                                 "title-lines", 0, "subtitle-lines", 0, "activatable-widget", check, NULL);

  adw_action_row_add_prefix (ADW_ACTION_ROW (row), check);
  gtk_accessible_update_property (GTK_ACCESSIBLE (check), GTK_ACCESSIBLE_PROPERTY_LABEL, title,
                                  GTK_ACCESSIBLE_PROPERTY_DESCRIPTION, subtitle, -1);
  g_object_set_data (G_OBJECT (check), "bit", GUINT_TO_POINTER (bit));
  g_signal_connect_object (check, "toggled", G_CALLBACK (changed_cb), self, G_CONNECT_SWAPPED);
  adw_expander_row_add_row (bit < FIRST_RULE ? self->properties : self->rules, row);
  g_ptr_array_add (self->checks, check);
}

/* Lists what the algorithm promises, and its rule switches. */
static void
list_checks (ElectorCheckerForm *self, const ElectorProtocol *protocol)
{
  ElectorConfig original;

  if (self->protocol == protocol)
    return;
  elector_config_init (&original, protocol, self->search.config.n_nodes);
  for (guint i = 0; i < self->checks->len; i++)
    {
      gpointer check = g_ptr_array_index (self->checks, i);

      adw_expander_row_remove (get_bit (check) < FIRST_RULE ? self->properties : self->rules, get_row (check));
    }
  g_ptr_array_set_size (self->checks, 0);
  for (guint i = 0; i < ELECTOR_N_MODEL_PROPERTIES; i++)
    if (elector_protocol_knows (protocol, (ElectorProperty) i))
      add_check (self, i, elector_protocol_describe_property (protocol, (ElectorProperty) i),
                 _(elector_config_get_promise (&original, (ElectorProperty) i)->text));
  for (guint i = 0; i < protocol->n_rules; i++)
    {
      g_autofree char *title = elector_text_capitalize (elector_rule_get_title (&protocol->rules[i]));

      if (!protocol->rules[i].is_for_reads)
        add_check (self, FIRST_RULE + i, title, _(protocol->rules[i].effect));
    }
  self->protocol = protocol;
}

/* Says below the title of a list what is chosen in it. */
static void
tell_chosen (ElectorCheckerForm *self, AdwExpanderRow *list, const char *nothing)
{
  g_autoptr (GString) text = g_string_new (NULL);
  g_autofree char *escaped = NULL;

  for (guint i = 0; i < self->checks->len; i++)
    {
      GtkWidget *check = g_ptr_array_index (self->checks, i);

      if (gtk_check_button_get_active (GTK_CHECK_BUTTON (check)) && gtk_widget_is_ancestor (check, GTK_WIDGET (list)))
        g_string_append_printf (text, "%s%s", text->len > 0 ? ", " : "",
                                adw_preferences_row_get_title (ADW_PREFERENCES_ROW (get_row (check))));
    }
  escaped = g_markup_escape_text (text->len > 0 ? text->str : nothing, -1);
  adw_expander_row_set_subtitle (list, escaped);
}

/* Shows self->search in the widgets. */
static void
update (ElectorCheckerForm *self)
{
  const ElectorSearch *search = &self->search;
  guint64 flags = search->properties | (guint64) search->config.rules << FIRST_RULE;
  g_autofree char *bounds = elector_search_format_bounds (search), *escaped = g_markup_escape_text (bounds, -1);

  self->updating = TRUE;
  list_checks (self, search->config.protocol);
  for (guint i = 0; i < self->checks->len; i++)
    gtk_check_button_set_active (g_ptr_array_index (self->checks, i),
                                 (flags >> get_bit (g_ptr_array_index (self->checks, i)) & 1) != 0);
  for (guint i = 0; i < G_N_ELEMENTS (fields); i++)
    {
      gpointer control = get_control (self, i);
      guint value = G_STRUCT_MEMBER (guint, search, fields[i].offset);

      if (GTK_IS_SWITCH (control))
        gtk_switch_set_active (control, value != 0);
      else
        gtk_spin_button_set_value (control, value);
      gtk_widget_set_visible (get_row (control), (!fields[i].of_messages || elector_search_counts_messages (search))
                                                   && (i > 0 || elector_search_has_terms (search)));
    }
  gtk_spin_button_set_value (self->memory, (double) (search->max_memory / MEBIBYTE));
  tell_chosen (self, self->properties, _("None: choose a property to check"));
  tell_chosen (self, self->rules, _("All off: the original algorithm"));
  adw_expander_row_set_subtitle (self->bounds, escaped);
  self->updating = FALSE;
}

/* --- From the widgets to the search --- */

static void
changed_cb (ElectorCheckerForm *self)
{
  ElectorSearch *search = &self->search;
  guint64 flags = 0, memory = (guint64) gtk_spin_button_get_value (self->memory);

  if (self->updating)
    return;
  for (guint i = 0; i < self->checks->len; i++)
    if (gtk_check_button_get_active (g_ptr_array_index (self->checks, i)))
      flags |= G_GUINT64_CONSTANT (1) << get_bit (g_ptr_array_index (self->checks, i));
  for (guint i = 0; i < G_N_ELEMENTS (fields); i++)
    {
      gpointer control = get_control (self, i);

      G_STRUCT_MEMBER (guint, search, fields[i].offset)
        = GTK_IS_SWITCH (control) ? (guint) gtk_switch_get_active (control)
                                  : (guint) gtk_spin_button_get_value_as_int (control);
    }
  if (memory != search->max_memory / MEBIBYTE)
    search->max_memory = memory * MEBIBYTE;
  search->config.rules = (guint32) (flags >> FIRST_RULE);
  if (search->properties != (guint32) flags)
    elector_search_set_properties (search, (guint32) flags);
  update (self);
  g_signal_emit_by_name (self, "changed");
}

/* --- The widget --- */

static void
elector_checker_form_dispose (GObject *object)
{
  ElectorCheckerForm *self = ELECTOR_CHECKER_FORM (object);

  self->updating = TRUE;
  gtk_widget_dispose_template (GTK_WIDGET (self), ELECTOR_TYPE_CHECKER_FORM);
  G_OBJECT_CLASS (elector_checker_form_parent_class)->dispose (object);
  g_clear_pointer (&self->checks, g_ptr_array_unref);
}

static void
elector_checker_form_class_init (ElectorCheckerFormClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = elector_checker_form_dispose;
  g_signal_new ("changed", ELECTOR_TYPE_CHECKER_FORM, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 0);
  gtk_widget_class_set_template_from_resource (widget_class, "/org/elector/Elector/elector-checker-form.ui");
  ELECTOR_BIND_CHILDREN (widget_class, ElectorCheckerForm, properties, rules, bounds, memory);
  for (guint i = 0; i < G_N_ELEMENTS (fields); i++)
    gtk_widget_class_bind_template_child_full (widget_class, fields[i].id, FALSE, 0);
  gtk_widget_class_bind_template_callback (widget_class, changed_cb);
}

static void
set_range (GtkSpinButton *spin, double minimum, double maximum, double step)
{
  gtk_spin_button_set_range (spin, minimum, maximum);
  gtk_spin_button_set_increments (spin, step, 10 * step);
}

static void
elector_checker_form_init (ElectorCheckerForm *self)
{
  self->checks = g_ptr_array_new ();
  self->updating = TRUE;
  gtk_widget_init_template (GTK_WIDGET (self));
  for (guint i = 0; i < G_N_ELEMENTS (fields); i++)
    if (fields[i].maximum > 0)
      set_range (get_control (self, i), fields[i].minimum, fields[i].maximum, 1);
  set_range (self->memory, ELECTOR_EXPLORER_MIN_MEMORY / MEBIBYTE, MEMORY_MAX / MEBIBYTE, 64);
  for (guint i = 0; i <= G_N_ELEMENTS (fields); i++)
    {
      gpointer control = i < G_N_ELEMENTS (fields) ? get_control (self, i) : self->memory;
      const char *subtitle = adw_action_row_get_subtitle (ADW_ACTION_ROW (get_row (control)));

      if (subtitle != NULL)
        gtk_accessible_update_property (GTK_ACCESSIBLE (control), GTK_ACCESSIBLE_PROPERTY_DESCRIPTION, subtitle, -1);
    }
}

/* Borrowed. The explorer may refuse it: elector_explorer_new() says why. */
const ElectorSearch *
elector_checker_form_get_search (ElectorCheckerForm *self)
{
  return &self->search;
}

/* Copies search. */
void
elector_checker_form_set_search (ElectorCheckerForm *self, const ElectorSearch *search)
{
  self->search = *search;
  update (self);
}
