/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-algorithm-chooser.h"

#include "protocols/registry.h"
#include "run/scenario-preset.h"
#include "script/script.h"
#include "ui/widgets/file-names.h"
#include "ui/widgets/helpers.h"
#include "ui/widgets/template.h"

#include <glib/gi18n-lib.h>

/* A title with more characters is set in small type, so that it fits the button. */
#define LONG_TITLE 24

/* A note with more characters is shortened, so that a long path does not widen the menu. */
#define LONG_NOTE 28

struct _ElectorAlgorithmChooser
{
  AdwBin parent_instance;

  ElectorEditor *editor; /* weak */

  /* Template children */
  GtkWidget *button;
  GtkLabel *name;
  GtkPopover *popover;
  GtkBox *list;
  GMenu *setup;
};

ELECTOR_DEFINE_TEMPLATE_TYPE (ElectorAlgorithmChooser, elector_algorithm_chooser, ADW_TYPE_BIN)

typedef struct
{
  const char *id;
  const char *note; /* or NULL */
} Entry;

static const Entry algorithms[] = {
  { "bully", N_ ("highest id") },
  { "ring", N_ ("Chang–Roberts") },
  { "ring-list" },
  { "hirschberg-sinclair", N_ ("two-way ring") },
  { "raft", N_ ("majority vote") },
  { "lease", N_ ("lock with a timeout") },
};

/* These are presets. An algorithm that models only a product is not listed by itself. */
static const Entry products[] = {
  { "etcd", N_ ("Raft") }, { "kubernetes", N_ ("Lease") }, { "mongodb", N_ ("Raft") },
  { "zookeeper" },         { "kafka", N_ ("KRaft") },      { "kafka-partition" },
};

/* --- The options that differ from the defaults --- */

/* Bit i of each set is option i of the protocol. */
typedef struct
{
  const ElectorProtocol *protocol;
  guint32 added;
  guint32 removed; /* Only a product has options that are on by default. */
  guint32 bugs;
} Options;

/* Returns the options that the name leaves out, whether they are on or off. A program's own options
 * are in its code. Of those that Elector offers for it, all but "Neighbors only" just make a run
 * repeatable, and an assignment may prescribe any of them. */
static guint32
list_unnamed_options (ElectorEditor *editor, const ElectorProtocol *protocol)
{
  const ElectorContext *context = elector_simulation_get_context (elector_editor_get_simulation (editor));
  guint32 unnamed = 0;

  /* Until a draft has loaded, the stage runs another algorithm, whose options are not the draft's. */
  if (elector_editor_get_draft (editor) != NULL && !elector_editor_is_running_draft (editor))
    return G_MAXUINT32;
  if (protocol->script != NULL)
    unnamed |= ~(1U << ELECTOR_SCRIPT_RULE_NEIGHBORS_ONLY);
  if (elector_editor_shows_solution (editor))
    unnamed |= context->solution_rules;
  return unnamed;
}

static Options
find_options (ElectorEditor *editor)
{
  ElectorScenario *scenario = elector_simulation_get_scenario (elector_editor_get_simulation (editor));
  const ElectorSystemPreset *preset = elector_scenario_get_preset (scenario)->preset;
  const ElectorConfig *config = elector_scenario_get_config (scenario);
  g_auto (ElectorScenarioParts) defaults = { 0 };
  guint32 changed = config->rules;

  if (preset != NULL && elector_scenario_parts_init_preset (&defaults, preset, NULL)
      && defaults.config.protocol == config->protocol)
    changed ^= defaults.config.rules;
  changed &= ~list_unnamed_options (editor, config->protocol);
  return (Options) { config->protocol, changed & config->rules, changed & ~config->rules,
                     elector_scenario_list_bugs (scenario) };
}

/* Returns a line for each option, like "+ Pre-vote", or NULL if there is none. */
static char *
format_options (const Options *options)
{
  g_autoptr (GString) lines = g_string_new (NULL);

  for (guint i = 0; i < options->protocol->n_rules; i++)
    {
      const char *title = elector_rule_get_title (&options->protocol->rules[i]);

      if (((options->added | options->removed) >> i & 1) == 0)
        continue;
      g_string_append (lines, lines->len > 0 ? "\n" : "");
      g_string_append (lines, (options->added >> i & 1) != 0 ? "+ " : "− ");
      /* Translators: the name of an option that breaks the algorithm on purpose */
      g_string_append_printf (lines, (options->bugs >> i & 1) != 0 ? _ ("%s (bug)") : "%s", title);
    }
  return lines->len > 0 ? g_strdup (lines->str) : NULL;
}

static char *
format_name (const char *algorithm, const Options *options)
{
  guint32 changed = options->added | options->removed;
  guint n = (guint) __builtin_popcount (changed);
  const char *title = NULL;

  if (n == 0)
    return g_strdup (algorithm);
  title = elector_rule_get_title (&options->protocol->rules[g_bit_nth_lsf (changed, -1)]);
  if (n == 1 && options->added != 0)
    return g_strdup_printf ("%s + %s", algorithm, title);
  if (n == 1)
    /* Translators: a product, and an option that the user has turned off */
    return g_strdup_printf (_ ("%s without %s"), algorithm, title);
  if (options->removed == 0)
    /* Translators: %s is an algorithm or a product */
    return g_strdup_printf (ngettext ("%s + %u option", "%s + %u options", n), algorithm, n);
  /* Translators: %s is a product */
  return g_strdup_printf (ngettext ("%s, %u option changed", "%s, %u options changed", n), algorithm, n);
}

/* --- The menu --- */

static void
close_cb (ElectorAlgorithmChooser *self)
{
  gtk_popover_popdown (self->popover);
}

static void
set_action (ElectorAlgorithmChooser *self, GtkWidget *button, const char *action, const char *target, const char *label)
{
  gtk_widget_add_css_class (button, "flat");
  gtk_actionable_set_action_target (GTK_ACTIONABLE (button), "s", target);
  gtk_actionable_set_action_name (GTK_ACTIONABLE (button), action);
  gtk_accessible_update_property (GTK_ACCESSIBLE (button), GTK_ACCESSIBLE_PROPERTY_LABEL, label, -1);
  g_signal_connect_swapped (button, "clicked", G_CALLBACK (close_cb), self);
}

static GtkWidget *
new_item (ElectorAlgorithmChooser *self, const char *title, const char *tooltip, gboolean is_current,
          const char *action, const char *target)
{
  GtkWidget *box = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 6);
  GtkWidget *button = g_object_new (GTK_TYPE_BUTTON, "child", box, "hexpand", TRUE, "tooltip-text", tooltip, NULL);

  gtk_box_append (GTK_BOX (box),
                  g_object_new (GTK_TYPE_IMAGE, "icon-name", is_current ? "object-select-symbolic" : NULL,
                                "accessible-role", GTK_ACCESSIBLE_ROLE_PRESENTATION, NULL));
  gtk_box_append (GTK_BOX (box), g_object_new (GTK_TYPE_LABEL, "label", title, "ellipsize", PANGO_ELLIPSIZE_END,
                                               "max-width-chars", 28, NULL));
  set_action (self, button, action, target, title);
  return button;
}

/* note is translated already, or is NULL. */
static void
add_note (GtkWidget *item, const char *note)
{
  GtkWidget *label = NULL;

  if (note == NULL)
    return;
  label = g_object_new (GTK_TYPE_LABEL, "label", note, "xalign", 1.0, "hexpand", TRUE, "margin-start", 12,
                        "css-classes", (const char *[]) { "caption", "dim-label", NULL }, NULL);
  if (g_utf8_strlen (note, -1) > LONG_NOTE)
    g_object_set (label, "ellipsize", PANGO_ELLIPSIZE_MIDDLE, "max-width-chars", LONG_NOTE, NULL);
  gtk_box_append (GTK_BOX (gtk_button_get_child (GTK_BUTTON (item))), label);
  gtk_accessible_update_property (GTK_ACCESSIBLE (item), GTK_ACCESSIBLE_PROPERTY_DESCRIPTION, note, -1);
}

/* Returns the locations of the drafts with a title. Its strings are borrowed. */
static GPtrArray *
find_namesakes (const GArray *drafts, const char *title)
{
  GPtrArray *locations = g_ptr_array_new ();

  for (guint i = 0; i < drafts->len; i++)
    if (g_str_equal (g_array_index (drafts, ElectorDraftEntry, i).title, title))
      g_ptr_array_add (locations, g_array_index (drafts, ElectorDraftEntry, i).location);
  return locations;
}

/* Returns a note for a draft that shares its title with another of the user's algorithms, and otherwise NULL. */
static char *
describe_place (const ElectorDraftEntry *entry, const GArray *drafts, const GPtrArray *protocols)
{
  g_autoptr (GPtrArray) namesakes = find_namesakes (drafts, entry->title);
  gboolean is_ambiguous = namesakes->len > 1;

  for (guint i = 0; i < protocols->len; i++)
    is_ambiguous |= g_str_equal (((const ElectorProtocol *) protocols->pdata[i])->name, entry->title);
  if (!is_ambiguous)
    return NULL;
  /* Translators: an algorithm that the user has not saved as a file */
  return entry->is_linked ? elector_files_tell_apart (entry->location, namesakes) : g_strdup (_ ("draft"));
}

/* place may be NULL. */
static void
add_draft (ElectorAlgorithmChooser *self, const ElectorDraftEntry *entry, const char *place)
{
  GtkWidget *row = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 0);
  GtkWidget *item = new_item (self, entry->title, entry->location, entry->is_current, "win.open-draft", entry->key);
  GtkWidget *remove = gtk_button_new_from_icon_name ("user-trash-symbolic");
  g_autofree char *name = place != NULL ? g_strdup_printf ("%s (%s)", entry->title, place) : g_strdup (entry->title);
  /* Translators: the name of an algorithm */
  g_autofree char *label = g_strdup_printf (_ ("Remove “%s”"), name);

  add_note (item, place);
  gtk_widget_set_tooltip_text (remove, label);
  set_action (self, remove, "win.remove-draft", entry->key, label);
  gtk_box_append (GTK_BOX (row), item);
  gtk_box_append (GTK_BOX (row), remove);
  gtk_box_append (self->list, row);
}

static void
add_heading (ElectorAlgorithmChooser *self, const char *text)
{
  if (gtk_widget_get_first_child (GTK_WIDGET (self->list)) != NULL)
    gtk_box_append (self->list, gtk_separator_new (GTK_ORIENTATION_HORIZONTAL));
  gtk_box_append (self->list, g_object_new (GTK_TYPE_LABEL, "label", text, "xalign", 0.0, "css-classes",
                                            (const char *[]) { "caption-heading", "dim-label", NULL }, NULL));
}

static void
add_item (ElectorAlgorithmChooser *self, GtkWidget *item, const char *note)
{
  gtk_box_append (self->list, item);
  add_note (item, note != NULL ? _ (note) : NULL);
}

/* Whether the stage runs this algorithm as this product, or as none. */
static gboolean
is_current (ElectorAlgorithmChooser *self, const char *algorithm, const ElectorSystemPreset *preset)
{
  ElectorScenario *scenario = elector_simulation_get_scenario (elector_editor_get_simulation (self->editor));

  return elector_editor_get_draft (self->editor) == NULL && elector_scenario_get_preset (scenario)->preset == preset
         && g_str_equal (elector_scenario_get_config (scenario)->protocol->id, algorithm);
}

static void
add_protocol (ElectorAlgorithmChooser *self, const ElectorProtocol *protocol, const char *note)
{
  const char *summary = protocol->summary != NULL && *protocol->summary != '\0' ? _ (protocol->summary) : NULL;

  add_item (self,
            new_item (self, _ (protocol->name), summary, is_current (self, protocol->id, NULL), "win.choose-algorithm",
                      protocol->id),
            note);
}

static void
add_product (ElectorAlgorithmChooser *self, const ElectorSystemPreset *preset, const char *note)
{
  add_item (self,
            new_item (self, _ (preset->title), _ (preset->summary), is_current (self, preset->algorithm, preset),
                      "win.choose-product", preset->id),
            note);
}

static void
add_options (ElectorAlgorithmChooser *self)
{
  Options options = find_options (self->editor);
  g_autofree char *lines = format_options (&options);
  GtkWidget *hint = NULL;

  if (lines == NULL)
    return;
  hint = elector_label_new (_ ("Choosing an algorithm or a product gives its defaults."), "caption");
  gtk_label_set_max_width_chars (GTK_LABEL (hint), LONG_NOTE);
  add_heading (self, _ ("Changed Options"));
  gtk_box_append (self->list, g_object_new (GTK_TYPE_LABEL, "label", lines, "xalign", 0.0, NULL));
  gtk_box_append (self->list, hint);
}

/* The list is made when the popover opens: drafts may have come and gone in their folder. */
static void
fill_cb (GtkMenuButton *button, gpointer user_data)
{
  ElectorAlgorithmChooser *self = user_data;
  g_autoptr (GPtrArray) protocols = elector_editor_list_protocols (self->editor);
  g_autoptr (GArray) drafts = elector_editor_list_drafts (self->editor);

  elector_children_remove (self->list);
  add_options (self);
  add_heading (self, _ ("Algorithms"));
  for (gsize i = 0; i < G_N_ELEMENTS (algorithms); i++)
    {
      const ElectorProtocol *protocol = elector_registry_find_protocol (algorithms[i].id);

      if (g_ptr_array_remove (protocols, (gpointer) protocol))
        add_protocol (self, protocol, algorithms[i].note);
    }
  /* The program without a leader is no election to choose. Its scenario opens it. */
  g_ptr_array_remove (protocols, (gpointer) elector_registry_find_protocol ("no-leader"));
  add_heading (self, _ ("Products"));
  for (gsize i = 0; i < G_N_ELEMENTS (products); i++)
    {
      const ElectorSystemPreset *preset = elector_preset_find (products[i].id, NULL);

      g_ptr_array_remove (protocols, (gpointer) elector_registry_find_protocol (preset->algorithm));
      add_product (self, preset, products[i].note);
    }
  if (protocols->len + drafts->len > 0)
    add_heading (self, _ ("Your Algorithms"));
  for (guint i = 0; i < protocols->len; i++)
    {
      const ElectorProtocol *protocol = protocols->pdata[i];
      g_autoptr (GPtrArray) namesakes = find_namesakes (drafts, protocol->name);
      gboolean needs_note = namesakes->len > 0 && protocol->source != NULL;

      /* Translators: an algorithm whose code came with a saved run */
      add_protocol (self, protocol, needs_note ? N_ ("from a run") : NULL);
    }
  for (guint i = 0; i < drafts->len; i++)
    {
      const ElectorDraftEntry *entry = &g_array_index (drafts, ElectorDraftEntry, i);
      g_autofree char *place = describe_place (entry, drafts, protocols);

      add_draft (self, entry, place);
    }
}

/* --- The button --- */

/* Unlike a style class, an attribute leaves the minimum width of the label as it is. */
static void
show_name (ElectorAlgorithmChooser *self, const char *name)
{
  g_autoptr (PangoAttrList) attributes = pango_attr_list_new ();

  if (g_utf8_strlen (name, -1) > LONG_TITLE)
    pango_attr_list_insert (attributes, pango_attr_scale_new (PANGO_SCALE_SMALL));
  gtk_label_set_label (self->name, name);
  gtk_label_set_attributes (self->name, attributes);
}

static void
name_button (ElectorAlgorithmChooser *self, ElectorEditor *editor)
{
  Options options = find_options (editor);
  g_autofree char *algorithm = elector_editor_dup_title (editor);
  g_autofree char *name = format_name (algorithm, &options);
  g_autofree char *lines = format_options (&options);
  /* Translators: the name of an algorithm */
  g_autofree char *label = g_strdup_printf (_ ("Algorithm: %s"), name);
  g_autofree char *tooltip = g_strjoin ("\n", label, lines, NULL);

  if (g_strcmp0 (tooltip, gtk_widget_get_tooltip_text (self->button)) == 0)
    return;
  show_name (self, name);
  gtk_widget_set_tooltip_text (self->button, tooltip);
  gtk_accessible_update_property (GTK_ACCESSIBLE (self->button), GTK_ACCESSIBLE_PROPERTY_LABEL, label,
                                  GTK_ACCESSIBLE_PROPERTY_DESCRIPTION, lines != NULL ? lines : "", -1);
}

static void
update_name (ElectorAlgorithmChooser *self)
{
  if (self->editor != NULL)
    name_button (self, self->editor);
}

/* The button asks for twice its minimum width, which does not depend on the name. Another name
 * therefore moves neither the button nor its neighbors. */
static void
measure (GtkWidget *widget, GtkOrientation orientation, int for_size, int *minimum, int *natural, int *minimum_baseline,
         int *natural_baseline)
{
  gtk_widget_measure (ELECTOR_ALGORITHM_CHOOSER (widget)->button, orientation, for_size, minimum, natural, NULL, NULL);
  if (orientation == GTK_ORIENTATION_HORIZONTAL)
    *natural = 2 * *minimum;
}

static void
allocate (GtkWidget *widget, int width, int height, int baseline)
{
  gtk_widget_allocate (ELECTOR_ALGORITHM_CHOOSER (widget)->button, width, height, -1, NULL);
}

static void
elector_algorithm_chooser_dispose (GObject *object)
{
  ElectorAlgorithmChooser *self = ELECTOR_ALGORITHM_CHOOSER (object);

  if (self->editor != NULL)
    g_signal_handlers_disconnect_by_data (self->editor, self);
  g_clear_weak_pointer (&self->editor);
  G_OBJECT_CLASS (elector_algorithm_chooser_parent_class)->dispose (object);
}

static void
elector_algorithm_chooser_class_init (ElectorAlgorithmChooserClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = elector_algorithm_chooser_dispose;
  gtk_widget_class_set_template_from_resource (widget_class, "/org/elector/Elector/elector-algorithm-chooser.ui");
  ELECTOR_BIND_CHILDREN (widget_class, ElectorAlgorithmChooser, button, name, popover, list, setup);
}

/* Whether the menu has Setup, because there is no button for it. */
void
elector_algorithm_chooser_set_has_setup (ElectorAlgorithmChooser *self, gboolean has_setup)
{
  if (!has_setup)
    g_menu_remove_all (self->setup);
  else if (g_menu_model_get_n_items (G_MENU_MODEL (self->setup)) == 0)
    g_menu_append (self->setup, _ ("Setup"), "simulate.setup");
}

/* Call it once. */
void
elector_algorithm_chooser_set_editor (ElectorAlgorithmChooser *self, ElectorEditor *editor)
{
  g_set_weak_pointer (&self->editor, editor);
  gtk_widget_set_layout_manager (GTK_WIDGET (self), gtk_custom_layout_new (NULL, measure, allocate));
  g_signal_connect_object (editor, "changed", G_CALLBACK (update_name), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (elector_editor_get_simulation (editor), "notify::scenario", G_CALLBACK (update_name), self,
                           G_CONNECT_SWAPPED);
  gtk_popover_menu_add_child (GTK_POPOVER_MENU (self->popover), GTK_WIDGET (self->list), "list");
  gtk_menu_button_set_create_popup_func (GTK_MENU_BUTTON (self->button), fill_cb, self, NULL);
  update_name (self);
}
