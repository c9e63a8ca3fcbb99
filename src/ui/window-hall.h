/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The window in a hall: the stage alone and large, led by the keys of a presenter's remote. Several files are one
 * programme. */

#pragma once

#include "session/elector-simulation.h"
#include "ui/simulate/elector-simulate-page.h"

typedef struct
{
  GtkWidget *window; /* borrowed, as the next two */
  ElectorSimulatePage *page;
  ElectorSimulation *simulation;
  GtkWidget *header; /* a hall does not need it, nor what is visible together with it; borrowed */
  double x;           /* where the pointer was last */
  double y;
  GtkCssProvider *sizes;
  guint hide;         /* the controls, after a while */
  guint told;         /* this many moments were told when the next one was asked for; 0: it plays by itself */
  gboolean on;
  gboolean resumes;   /* it played when the picture was blanked */
} ElectorHall;

void elector_hall_init (ElectorHall *self, GtkWidget *window, GtkWidget *header, ElectorSimulatePage *page,
                        ElectorSimulation *simulation);
void elector_hall_clear (ElectorHall *self);
void elector_hall_set_on (ElectorHall *self, gboolean on);
