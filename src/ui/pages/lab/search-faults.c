/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "search-faults.h"

#include <glib/gi18n.h>

gboolean
elector_search_offers_partition (const ElectorSearch *search)
{
  return search->partition
         || (elector_search_counts_messages (search) && search->max_cuts == 0 && search->first_cut == 0);
}

char *
elector_search_format_other_faults (const ElectorSearch *search)
{
  g_autoptr (GPtrArray) faults = g_ptr_array_new_null_terminated (0, g_free, TRUE);
  gboolean counts = elector_search_counts_messages (search);
  guint n_cuts = search->max_cuts;
  guint n_losses = counts ? search->max_losses : 0;
  guint n_duplicates = counts ? search->max_duplicates : 0;
  g_autofree char *list = NULL;

  if (!counts)
    g_ptr_array_add (faults, g_strdup (_ ("any loss or partition")));
  if (n_cuts > 0)
    g_ptr_array_add (faults, g_strdup_printf (ngettext ("%u cut link", "%u cut links", n_cuts), n_cuts));
  if (n_losses > 0)
    g_ptr_array_add (faults, g_strdup_printf (ngettext ("%u lost message", "%u lost messages", n_losses), n_losses));
  if (n_duplicates > 0)
    g_ptr_array_add (faults, g_strdup_printf (ngettext ("%u duplicate", "%u duplicates", n_duplicates), n_duplicates));
  if (faults->len == 0)
    return NULL;
  list = g_strjoinv (", ", (char **) faults->pdata);
  /* Translators: follows controls like "1 crash"; %s is a list of faults, like "1 cut link, 1 lost message" */
  return g_strdup_printf (_ ("Also allowed: %s."), list);
}
