/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "help-manual.h"

#include "protocols/registry.h"

#include <gio/gio.h>
#include <string.h>

#define RESOURCE_ROOT "/org/elector/Elector/docs/"

static char *
make_algorithm_path (const ElectorProtocol *protocol)
{
  return g_strdup_printf ("help/algorithms/%s.md", protocol->id);
}

/* An algorithm's page ends with the section on its options and bugs. The table comes from the algorithm's declaration,
 * so that each option is described only once. Like the rest of the manual, it is in English. */
static void
append_options (GString *markdown, const ElectorProtocol *protocol)
{
  if (protocol->n_rules > 0)
    g_string_append (markdown, "\n| Name | Behavior | Effect |\n|---|---|---|\n");
  for (guint i = 0; i < protocol->n_rules; i++)
    {
      const ElectorRule *rule = &protocol->rules[i];

      g_string_append_printf (markdown, "| `%s` | %s | %s |\n", rule->id, rule->summary, rule->effect);
    }
}

static ElectorHelpPage *
parse_page (const char *path, const char *text)
{
  g_autoptr (GString) markdown = g_string_new (text);

  for (guint i = 0; i < elector_registry_get_n_protocols (); i++)
    {
      const ElectorProtocol *protocol = elector_registry_get_protocol (i);
      g_autofree char *algorithm_path = make_algorithm_path (protocol);

      if (g_str_equal (path, algorithm_path))
        append_options (markdown, protocol);
    }
  return elector_help_page_parse (path, markdown->str);
}

/* Adds the pages of a folder and its subfolders. The folder is empty or ends with a slash. */
static void
load_folder (GPtrArray *pages, const char *folder)
{
  g_autofree char *resource = g_strconcat (RESOURCE_ROOT, folder, NULL);
  g_auto (GStrv) names = g_resources_enumerate_children (resource, G_RESOURCE_LOOKUP_FLAGS_NONE, NULL);

  for (guint i = 0; names != NULL && names[i] != NULL; i++)
    {
      g_autofree char *path = g_strconcat (folder, names[i], NULL);
      g_autofree char *child = g_strconcat (RESOURCE_ROOT, path, NULL);
      g_autoptr (GBytes) bytes = g_resources_lookup_data (child, G_RESOURCE_LOOKUP_FLAGS_NONE, NULL);

      /* The data of a resource is followed by a null byte. */
      if (g_str_has_suffix (path, "/"))
        load_folder (pages, path);
      else if (bytes != NULL && g_bytes_get_size (bytes) > 0)
        g_ptr_array_add (pages, parse_page (path, g_bytes_get_data (bytes, NULL)));
    }
}

static int
compare_pages (gconstpointer a, gconstpointer b)
{
  return strcmp ((*(ElectorHelpPage *const *) a)->path, (*(ElectorHelpPage *const *) b)->path);
}

/* Returns all pages, sorted by path. */
const GPtrArray *
elector_help_get_pages (void)
{
  static GPtrArray *pages;

  if (pages == NULL)
    {
      pages = g_ptr_array_new ();
      load_folder (pages, "");
      g_ptr_array_sort (pages, compare_pages);
    }
  return pages;
}

/* Returns NULL if there is no such page. */
const ElectorHelpPage *
elector_help_find_page (const char *path)
{
  const GPtrArray *pages = elector_help_get_pages ();

  for (guint i = 0; i < pages->len; i++)
    {
      const ElectorHelpPage *page = g_ptr_array_index (pages, i);

      if (g_str_equal (page->path, path))
        return page;
    }
  return NULL;
}

/* Returns the summary of an algorithm, or NULL for one that does not come with Elector. */
const ElectorHelpPage *
elector_help_find_algorithm (const ElectorProtocol *protocol)
{
  g_autofree char *path = make_algorithm_path (protocol);

  return elector_help_find_page (path);
}

/* Follows a relative link. Returns FALSE if its page or its heading is not part of the manual. */
gboolean
elector_help_resolve (const ElectorHelpPage *from, const char *link, ElectorHelpLocation *location)
{
  g_autofree char *base = g_strconcat ("help:" RESOURCE_ROOT, from->path, NULL);
  g_autofree char *absolute = g_uri_resolve_relative (base, link, G_URI_FLAGS_NONE, NULL);
  g_autoptr (GUri) uri = absolute != NULL ? g_uri_parse (absolute, G_URI_FLAGS_NONE, NULL) : NULL;
  const char *anchor;

  *location = (ElectorHelpLocation) { 0 };
  if (uri == NULL || g_uri_peek_scheme (link) != NULL || !g_str_has_prefix (g_uri_get_path (uri), RESOURCE_ROOT))
    return FALSE;
  location->page = elector_help_find_page (g_uri_get_path (uri) + strlen (RESOURCE_ROOT));
  anchor = g_uri_get_fragment (uri);
  if (location->page == NULL || anchor == NULL)
    return location->page != NULL;
  location->heading = elector_help_page_find_heading (location->page, anchor);
  return location->heading != NULL;
}
