/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "protocols/registry.h"
#include "scene/signs.h"

#include <math.h>
#include <string.h>

#define SIZE 160

/* Both sides may differ by this much and still look alike. */
#define ALIKE 64

static cairo_surface_t *
draw (const ElectorSign *sign, const ElectorPalette *palette)
{
  cairo_surface_t *surface = cairo_image_surface_create (CAIRO_FORMAT_ARGB32, SIZE, SIZE);
  cairo_t *cr = cairo_create (surface);

  cairo_translate (cr, SIZE / 2.0, SIZE / 2.0);
  elector_sign_draw (sign, cr, palette);
  cairo_destroy (cr);
  cairo_surface_flush (surface);
  return surface;
}

static const guint8 *
get_pixel (cairo_surface_t *surface, int x, int y)
{
  return cairo_image_surface_get_data (surface) + y * cairo_image_surface_get_stride (surface) + 4 * x;
}

/* A pen keeps a picture that is as large as a sign says: nothing of the sign may lie outside. */
static void
assert_reach (const ElectorSign *sign, const char *what)
{
  ElectorPalette palette;
  cairo_surface_t *surface;
  int reach = (int) ceil (sign->reach);

  g_test_message ("%s, size %g", what, sign->size);
  palette = *elector_palette_get (ELECTOR_THEME_LIGHT);
  surface = draw (sign, &palette);
  for (int y = 0; y < SIZE; y++)
    for (int x = 0; x < SIZE; x++)
      if (x < SIZE / 2 - reach || x >= SIZE / 2 + reach || y < SIZE / 2 - reach || y >= SIZE / 2 + reach)
        g_assert_cmpuint (get_pixel (surface, x, y)[3], ==, 0);
  cairo_surface_destroy (surface);
}

static void
test_reach (void)
{
  const double radii[] = { 3, 8, 12, 20, 33.3, 40 }, sizes[] = { 13, 14, 15, 24 };

  for (guint i = 0; i < G_N_ELEMENTS (radii); i++)
    for (guint role = 0; role < ELECTOR_N_ROLES; role++)
      for (guint condition = 0; condition < ELECTOR_N_CONDITIONS; condition++)
        for (int old = 0; old < 2; old++)
          {
            ElectorSign node = elector_sign_for_node (role, condition, old, radii[i]);

            assert_reach (&node, elector_role_to_text (role));
          }
  for (guint i = 0; i < G_N_ELEMENTS (sizes); i++)
    {
      for (guint k = 0; k < elector_registry_get_n_protocols (); k++)
        for (guint type = 0; type < elector_registry_get_protocol (k)->messages.length; type++)
          {
            const ElectorProtocol *protocol = elector_registry_get_protocol (k);
            ElectorSign message = elector_sign_for_message (protocol, type, ELECTOR_ALL_FLAGS, sizes[i]);
            ElectorSign dot = elector_sign_get_dot (&message), head = elector_sign_get_head (&message, 2.5);

            assert_reach (&message, protocol->messages.ids[type]);
            assert_reach (&dot, "dot");
            assert_reach (&head, "head");
            elector_sign_set_id (&message, &(ElectorConfig) { 0 }, ELECTOR_MAX_NODES);
            assert_reach (&message, "with an id");
          }
      for (guint mark = ELECTOR_MARK_NONE + 1; mark < ELECTOR_N_MARKS; mark++)
        {
          ElectorSign sign = elector_sign_for_mark (mark, sizes[i]);

          assert_reach (&sign, "mark");
        }
    }
}

static gboolean
look_alike (cairo_surface_t *a, cairo_surface_t *b)
{
  guint n = 0;

  for (int y = 0; y < SIZE; y++)
    for (int x = 0; x < SIZE; x++)
      n += abs (get_pixel (a, x, y)[0] - get_pixel (b, x, y)[0]) > ALIKE;
  return n < 20;
}

/* What a node is can be told without colors: here all roles have the same. */
static void
test_without_color (void)
{
  static const ElectorRgba grey = { 0.5f, 0.5f, 0.5f, 1 };
  const ElectorSign nodes[] = {
    elector_sign_for_node (ELECTOR_ROLE_FOLLOWER, ELECTOR_CONDITION_UP, FALSE, 40),
    elector_sign_for_node (ELECTOR_ROLE_CANDIDATE, ELECTOR_CONDITION_UP, FALSE, 40),
    elector_sign_for_node (ELECTOR_ROLE_LEADER, ELECTOR_CONDITION_UP, FALSE, 40),
    elector_sign_for_node (ELECTOR_ROLE_LEADER, ELECTOR_CONDITION_UP, TRUE, 40),
    elector_sign_for_node (ELECTOR_ROLE_FOLLOWER, ELECTOR_CONDITION_PAUSED, FALSE, 40),
    elector_sign_for_node (ELECTOR_ROLE_FOLLOWER, ELECTOR_CONDITION_CRASHED, FALSE, 40),
  };
  cairo_surface_t *surfaces[G_N_ELEMENTS (nodes)];
  ElectorPalette palette;

  palette = *elector_palette_get (ELECTOR_THEME_LIGHT);
  palette.colors[ELECTOR_COLOR_FOLLOWER] = palette.colors[ELECTOR_COLOR_CANDIDATE] = grey;
  palette.colors[ELECTOR_COLOR_LEADER] = palette.colors[ELECTOR_COLOR_CUT] = grey;
  for (guint i = 0; i < G_N_ELEMENTS (nodes); i++)
    {
      surfaces[i] = draw (&nodes[i], &palette);
      for (guint k = 0; k < i; k++)
        g_assert_false (look_alike (surfaces[i], surfaces[k]));
    }
  for (guint i = 0; i < G_N_ELEMENTS (nodes); i++)
    cairo_surface_destroy (surfaces[i]);
}

/* A message about a node shows its id, unless it has no letter either. Equal signs have equal bytes. */
static void
test_ids (void)
{
  const ElectorProtocol *ring = elector_registry_find_protocol ("ring");
  guint type = (guint) elector_words_find (&ring->messages, "ELECTION");
  ElectorSign election = elector_sign_for_message (ring, type, 0, 20);
  ElectorSign heartbeat =
    elector_sign_for_message (ring, (guint) elector_words_find (&ring->messages, "HEARTBEAT"), 0, 20);
  ElectorSign other = election;

  elector_sign_set_id (&election, &(ElectorConfig) { 0 }, ELECTOR_NO_NODE);
  g_assert_cmpstr (election.letter, ==, "?");
  elector_sign_set_id (&election, &(ElectorConfig) { 0 }, ELECTOR_MAX_NODES);
  g_assert_cmpstr (election.letter, ==, "1000");
  elector_sign_set_id (&heartbeat, &(ElectorConfig) { 0 }, 5);
  g_assert_cmpstr (heartbeat.letter, ==, "");

  elector_sign_set_id (&election, &(ElectorConfig) { 0 }, 7);
  elector_sign_set_id (&other, &(ElectorConfig) { 0 }, 7);
  g_assert_cmpmem (&election, sizeof election, &other, sizeof other);
}

/* All messages of one meaning look alike, and those of another do not, even without colors: a refusal is never taken
 * for a vote. */
static void
test_meanings (void)
{
  const ElectorProtocol *raft = elector_registry_find_protocol ("raft");
  const ElectorProtocol *bully = elector_registry_find_protocol ("bully");
  guint reply = (guint) elector_words_find (&raft->messages, "VOTE-REPLY");
  guint ok = (guint) elector_words_find (&bully->messages, "OK");
  ElectorSign yes = elector_sign_for_message (raft, reply, ELECTOR_ALL_FLAGS, 24);
  ElectorSign no = elector_sign_for_message (raft, reply, 0, 24), agrees = elector_sign_for_message (bully, ok, 0, 24);
  cairo_surface_t *surfaces[ELECTOR_N_MEANINGS];
  ElectorPalette palette;

  g_assert_cmpmem (&yes, sizeof yes, &agrees, sizeof agrees);
  g_assert_true (memcmp (&yes, &no, sizeof yes) != 0);
  palette = *elector_palette_get (ELECTOR_THEME_LIGHT);
  for (guint i = 0; i < ELECTOR_N_COLORS; i++)
    if (i != ELECTOR_COLOR_BACKGROUND && i != ELECTOR_COLOR_ON_MESSAGE)
      palette.colors[i] = (ElectorRgba) { 0, 0, 0, 1 };
  for (guint i = ELECTOR_MEANING_QUESTION; i < ELECTOR_N_MEANINGS; i++)
    {
      ElectorSign sign = elector_sign_for_meaning ((ElectorMeaning) i, 40);

      surfaces[i] = draw (&sign, &palette);
      for (guint k = ELECTOR_MEANING_QUESTION; k < i; k++)
        g_assert_false (look_alike (surfaces[i], surfaces[k]));
    }
  for (guint i = ELECTOR_MEANING_QUESTION; i < ELECTOR_N_MEANINGS; i++)
    cairo_surface_destroy (surfaces[i]);
}

/* Draws a dot in black on white, ten times as large. */
static cairo_surface_t *
draw_dot (ElectorSign message)
{
  ElectorPalette palette = *elector_palette_get (ELECTOR_THEME_LIGHT);
  ElectorSign dot = elector_sign_get_dot (&message);
  cairo_surface_t *surface = cairo_image_surface_create (CAIRO_FORMAT_RGB24, SIZE, SIZE);
  cairo_t *cr = cairo_create (surface);

  palette.colors[dot.color] = (ElectorRgba) { 0, 0, 0, 1 };
  elector_palette_set_source (&palette, cr, ELECTOR_COLOR_BACKGROUND, 1);
  cairo_paint (cr);
  cairo_translate (cr, SIZE / 2.0, SIZE / 2.0);
  cairo_scale (cr, 10, 10);
  elector_sign_draw (&dot, cr, &palette);
  cairo_destroy (cr);
  cairo_surface_flush (surface);
  return surface;
}

/* In dense traffic, too, no two kinds of message differ only in color. */
static void
test_dots (void)
{
  static const char *const ids[] = { "A", "B", "C" };
  const ElectorProtocol unknown = { .messages = { .ids = ids, .length = G_N_ELEMENTS (ids) } };
  g_autoptr (GPtrArray) dots = g_ptr_array_new_with_free_func ((GDestroyNotify) cairo_surface_destroy);

  g_ptr_array_add (dots, draw_dot (elector_sign_for_mark (ELECTOR_MARK_LOST, 14)));
  for (guint i = ELECTOR_MEANING_QUESTION; i < ELECTOR_N_MEANINGS; i++)
    g_ptr_array_add (dots, draw_dot (elector_sign_for_meaning ((ElectorMeaning) i, 20)));
  for (guint type = 0; type < G_N_ELEMENTS (ids); type++)
    g_ptr_array_add (dots, draw_dot (elector_sign_for_message (&unknown, type, 0, 20)));
  for (guint i = 0; i < dots->len; i++)
    for (guint k = 0; k < i; k++)
      g_assert_false (look_alike (dots->pdata[i], dots->pdata[k]));
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/signs/reach", test_reach);
  g_test_add_func ("/signs/without-color", test_without_color);
  g_test_add_func ("/signs/ids", test_ids);
  g_test_add_func ("/signs/meanings", test_meanings);
  g_test_add_func ("/signs/dots", test_dots);
  return g_test_run ();
}
