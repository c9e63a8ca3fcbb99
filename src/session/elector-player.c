/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "session/elector-simulation.h"

#include <glib/gi18n-lib.h>

/* The paces, and then the steady speeds. */
static const struct
{
  double factor;
  const char *name;
} speeds[ELECTOR_N_SPEEDS] = {
  { 0.6, N_("Guided, slower") }, { 1, N_("Guided pace") }, { 1.7, N_("Guided, faster") },
  { 1 / 10.0, "1∕10 ×" }, { 1, "1 ×" }, { 10, "10 ×" },
};

G_DEFINE_INTERFACE (ElectorPlayer, elector_player, G_TYPE_OBJECT)

static void
elector_player_default_init (ElectorPlayerInterface *iface)
{
  GParamFlags readable = G_PARAM_READABLE | G_PARAM_STATIC_STRINGS;
  GParamFlags writable = G_PARAM_READWRITE | G_PARAM_EXPLICIT_NOTIFY | G_PARAM_STATIC_STRINGS;
  static const char *const conditions[] = { "can-step-back", "can-undo", "can-redo" };

  g_object_interface_install_property (iface, g_param_spec_boolean ("playing", NULL, NULL, FALSE, writable));
  g_object_interface_install_property (
    iface, g_param_spec_double ("speed", NULL, NULL, ELECTOR_SPEED_MIN, ELECTOR_SPEED_MAX, 1.0, writable));
  g_object_interface_install_property (iface,
                                       g_param_spec_double ("pace", NULL, NULL, 0, ELECTOR_SPEED_MAX, 0, writable));
  for (gsize i = 0; i < G_N_ELEMENTS (conditions); i++)
    g_object_interface_install_property (iface, g_param_spec_boolean (conditions[i], NULL, NULL, FALSE, readable));
  g_signal_new ("moved", ELECTOR_TYPE_PLAYER, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 0);
}

void
elector_player_override_properties (GObjectClass *klass)
{
  static const char *const names[] = { NULL, "playing", "speed", "pace", "can-step-back", "can-undo", "can-redo" };

  for (guint i = ELECTOR_PLAYER_PROP_PLAYING; i < ELECTOR_PLAYER_N_PROPS; i++)
    g_object_class_override_property (klass, i, names[i]);
}

static gboolean
get_boolean (ElectorPlayer *self, const char *property)
{
  gboolean value;

  g_object_get (self, property, &value, NULL);
  return value;
}

gboolean
elector_player_get_playing (ElectorPlayer *self)
{
  return get_boolean (self, "playing");
}

void
elector_player_set_playing (ElectorPlayer *self, gboolean playing)
{
  g_object_set (self, "playing", playing, NULL);
}

/* "Guided pace", "1∕10 ×", translated. */
const char *
elector_player_get_speed_name (guint i)
{
  return _(speeds[i].name);
}

static double
get_ratio (double one, double other)
{
  return MAX (one, other) / MIN (one, other);
}

guint
elector_player_find_speed (ElectorPlayer *self)
{
  double speed, pace;
  guint best, end;

  g_object_get (self, "pace", &pace, "speed", &speed, NULL);
  best = pace > 0 ? 0 : ELECTOR_N_PACES;
  end = pace > 0 ? ELECTOR_N_PACES : ELECTOR_N_SPEEDS;
  speed = pace > 0 ? pace : speed;
  for (guint i = best + 1; i < end; i++)
    if (get_ratio (speeds[i].factor, speed) < get_ratio (speeds[best].factor, speed))
      best = i;
  return best;
}

void
elector_player_choose_speed (ElectorPlayer *self, guint i)
{
  g_object_set (self, "pace", i < ELECTOR_N_PACES ? speeds[i].factor : 0.0, NULL);
  if (i >= ELECTOR_N_PACES)
    g_object_set (self, "speed", speeds[i].factor, NULL);
}

/* Goes some steps faster, or slower if it is negative: a guided pace stays one, and a steady speed too. */
void
elector_player_change_speed (ElectorPlayer *self, int steps)
{
  int i = (int) elector_player_find_speed (self), n = ELECTOR_N_PACES;

  elector_player_choose_speed (self, (guint) (i < n ? CLAMP (i + steps, 0, n - 1)
                                                    : CLAMP (i + steps, n, ELECTOR_N_SPEEDS - 1)));
}

ElectorTrace *
elector_player_get_trace (ElectorPlayer *self)
{
  return elector_simulation_get_trace (ELECTOR_PLAYER_GET_IFACE (self)->get_timekeeper (self));
}

ElectorTime
elector_player_get_time (ElectorPlayer *self)
{
  return elector_simulation_get_time (ELECTOR_PLAYER_GET_IFACE (self)->get_timekeeper (self));
}

/* Back to the start. Undo brings back what was. */
void
elector_player_reset (ElectorPlayer *self)
{
  ELECTOR_PLAYER_GET_IFACE (self)->reset (self);
}

void
elector_player_step_forward (ElectorPlayer *self)
{
  ELECTOR_PLAYER_GET_IFACE (self)->step_forward (self);
}

void
elector_player_step_back (ElectorPlayer *self)
{
  ELECTOR_PLAYER_GET_IFACE (self)->step_back (self);
}

gboolean
elector_player_can_step_back (ElectorPlayer *self)
{
  return get_boolean (self, "can-step-back");
}

/* Puts the cursor after all that happens at a time. A negative time is the start, before anything happens. */
void
elector_player_seek_time (ElectorPlayer *self, ElectorTime time)
{
  elector_simulation_seek_time (ELECTOR_PLAYER_GET_IFACE (self)->get_timekeeper (self), time);
}

/* Goes to the last landmark before the cursor. Returns FALSE when there is none. */
gboolean
elector_player_seek_previous (ElectorPlayer *self, const ElectorLandmark *landmark)
{
  return ELECTOR_PLAYER_GET_IFACE (self)->seek_previous (self, landmark);
}

/* Goes to the next landmark after the cursor, or to until if none comes before that. With NULL for a landmark it only
 * goes to until. Works for a moment at most: WORKING asks to be called again with the same arguments. */
ElectorSearchState
elector_player_search (ElectorPlayer *self, const ElectorLandmark *landmark, ElectorTime until)
{
  return ELECTOR_PLAYER_GET_IFACE (self)->search (self, landmark, until);
}

gboolean
elector_player_can_undo (ElectorPlayer *self)
{
  return get_boolean (self, "can-undo");
}

gboolean
elector_player_can_redo (ElectorPlayer *self)
{
  return get_boolean (self, "can-redo");
}

void
elector_player_undo (ElectorPlayer *self)
{
  if (elector_player_can_undo (self))
    ELECTOR_PLAYER_GET_IFACE (self)->undo (self);
}

void
elector_player_redo (ElectorPlayer *self)
{
  if (elector_player_can_redo (self))
    ELECTOR_PLAYER_GET_IFACE (self)->redo (self);
}
