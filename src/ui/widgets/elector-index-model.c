/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-index-model.h"

struct _ElectorIndexModel
{
  GObject parent_instance;

  guint n_items;
};

static void list_model_init (GListModelInterface *iface);

G_DEFINE_FINAL_TYPE_WITH_CODE (ElectorIndexModel, elector_index_model, G_TYPE_OBJECT,
                               G_IMPLEMENT_INTERFACE (G_TYPE_LIST_MODEL, list_model_init))

static GType
get_item_type (GListModel *model)
{
  return G_TYPE_OBJECT;
}

static guint
get_n_items (GListModel *model)
{
  return ELECTOR_INDEX_MODEL (model)->n_items;
}

static gpointer
get_item (GListModel *model, guint position)
{
  return position < get_n_items (model) ? g_object_new (G_TYPE_OBJECT, NULL) : NULL;
}

static void
list_model_init (GListModelInterface *iface)
{
  iface->get_item_type = get_item_type;
  iface->get_n_items = get_n_items;
  iface->get_item = get_item;
}

static void
elector_index_model_class_init (ElectorIndexModelClass *klass)
{
}

static void
elector_index_model_init (ElectorIndexModel *self)
{
}

GListModel *
elector_index_model_new (guint n_items)
{
  ElectorIndexModel *self = g_object_new (ELECTOR_TYPE_INDEX_MODEL, NULL);

  self->n_items = n_items;
  return G_LIST_MODEL (self);
}
