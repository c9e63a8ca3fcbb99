/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-presentable.h"

G_DEFINE_INTERFACE (ElectorPresentable, elector_presentable, GTK_TYPE_WIDGET)

static void
elector_presentable_default_init (ElectorPresentableInterface *iface)
{
}
