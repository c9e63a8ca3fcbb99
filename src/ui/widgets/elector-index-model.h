/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A list model that only has a length, for a view that looks its rows up by position. It costs nothing per row. */

#pragma once

#include <gio/gio.h>

#define ELECTOR_TYPE_INDEX_MODEL (elector_index_model_get_type ())
G_DECLARE_FINAL_TYPE (ElectorIndexModel, elector_index_model, ELECTOR, INDEX_MODEL, GObject)

GListModel *elector_index_model_new (guint n_items);
