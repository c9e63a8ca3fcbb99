/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "export/gif.h"

#include <gif_lib.h>
#include <libimagequant.h>
#include <string.h>

#define COLOR_BITS 8
#define N_COLORS (1 << COLOR_BITS)
#define UNCHANGED (N_COLORS - 1) /* the transparent color */
#define RGB_MASK 0xffffffU

/* Where the duration is in a graphics control block: after its introducer, label, size and flags. */
#define DURATION_OFFSET 4

/* Reserved pages take no memory until they are written, whereas a growing array leaves its copies in the heap. */
#define RESERVED_SIZE (32 * 1024 * 1024)

/* Slots in the cache of nearest colors; a prime. */
#define CACHE_SIZE 65521

struct ElectorGif
{
  cairo_surface_t *surface;
  int width;
  int height;
  GHashTable *samples; /* maps a color to its number of pixels */
  GifColorType colors[N_COLORS];
  guint n_colors;
  guint32 cache[CACHE_SIZE]; /* a color, and 1 + its index in the top byte; or 0 */
  GifPixelType *shown;       /* the picture after the last frame */
  GifPixelType *changes;     /* the last frame */
  GifFileType *file;         /* NULL before the first frame */
  GByteArray *data;
  guint control;  /* the offset of the last frame's graphics control block in data */
  guint duration; /* of the last frame */
  gboolean has_failed;
};

ElectorGif *
elector_gif_new (cairo_surface_t *surface)
{
  ElectorGif *self = g_new0 (ElectorGif, 1);
  gsize size = 0;

  self->surface = surface;
  self->width = cairo_image_surface_get_width (surface);
  self->height = cairo_image_surface_get_height (surface);
  self->samples = g_hash_table_new (NULL, NULL);
  self->data = g_byte_array_sized_new (RESERVED_SIZE);
  size = (gsize) MAX (self->width * self->height, 1);
  self->shown = memset (g_malloc (size), UNCHANGED, size);
  self->changes = g_malloc (size);
  return self;
}

void
elector_gif_free (ElectorGif *self)
{
  if (self->file != NULL)
    EGifCloseFile (self->file, NULL);
  g_clear_pointer (&self->data, g_byte_array_unref);
  g_hash_table_unref (self->samples);
  g_free (self->shown);
  g_free (self->changes);
  g_free (self);
}

static const guint32 *
get_row (const ElectorGif *self, int y)
{
  return (gconstpointer) (cairo_image_surface_get_data (self->surface)
                          + (gssize) y * cairo_image_surface_get_stride (self->surface));
}

/* --- The palette --- */

static liq_color
unpack_color (guint32 rgb)
{
  return (liq_color) { (guint8) (rgb >> 16), (guint8) (rgb >> 8), (guint8) rgb, G_MAXUINT8 };
}

void
elector_gif_add_sample (ElectorGif *self)
{
  cairo_surface_flush (self->surface);
  for (int y = 0; y < self->height; y++)
    {
      const guint32 *row = get_row (self, y);

      for (int x = 0, end = 0; x < self->width; x = end)
        {
          gpointer color = GUINT_TO_POINTER (row[x] & RGB_MASK);
          int count = GPOINTER_TO_INT (g_hash_table_lookup (self->samples, color));

          while (end < self->width && row[end] == row[x])
            end++;
          g_hash_table_insert (self->samples, color, GINT_TO_POINTER (count + end - x));
        }
    }
}

/* The color of the first pixel is the background. It stays exact, so that it blends with a slide. */
static gboolean
choose_palette (ElectorGif *self)
{
  g_autofree liq_histogram_entry *entries = g_new (liq_histogram_entry, g_hash_table_size (self->samples));
  liq_attr *options = liq_attr_create ();
  liq_histogram *histogram = liq_histogram_create (options);
  liq_result *result = NULL;
  GHashTableIter iter;
  gpointer color = NULL;
  gpointer count = NULL;
  int n = 0;

  g_hash_table_iter_init (&iter, self->samples);
  while (g_hash_table_iter_next (&iter, &color, &count))
    entries[n++] = (liq_histogram_entry) { unpack_color (GPOINTER_TO_UINT (color)), GPOINTER_TO_UINT (count) };
  liq_set_max_colors (options, UNCHANGED);
  if (liq_histogram_add_colors (histogram, options, entries, n, 0) == LIQ_OK
      && liq_histogram_add_fixed_color (histogram, unpack_color (*get_row (self, 0)), 0) == LIQ_OK
      && liq_histogram_quantize (histogram, options, &result) == LIQ_OK)
    {
      const liq_palette *palette = liq_get_palette (result);

      self->n_colors = palette->count;
      for (guint i = 0; i < palette->count; i++)
        self->colors[i] = (GifColorType) { palette->entries[i].r, palette->entries[i].g, palette->entries[i].b };
      liq_result_destroy (result);
    }
  liq_histogram_destroy (histogram);
  liq_attr_destroy (options);
  return self->n_colors > 0;
}

/* Returns the nearest color. libimagequant's own remapping would adjust the palette to each frame. */
static GifPixelType
find_color (ElectorGif *self, guint32 rgb)
{
  guint32 *slot = &self->cache[rgb % CACHE_SIZE];
  gboolean is_cached = *slot != 0 && (*slot & RGB_MASK) == rgb;
  liq_color color = unpack_color (rgb);
  int least = G_MAXINT;

  for (guint i = 0; i < self->n_colors && !is_cached; i++)
    {
      int red = color.r - self->colors[i].Red;
      int green = color.g - self->colors[i].Green;
      int blue = color.b - self->colors[i].Blue;
      int distance = red * red + green * green + blue * blue;

      if (distance < least)
        {
          least = distance;
          *slot = (i + 1) << 24 | rgb;
        }
    }
  return (GifPixelType) ((*slot >> 24) - 1);
}

/* --- The file --- */

static int
write_cb (GifFileType *file, const GifByteType *bytes, int length)
{
  g_byte_array_append (file->UserData, bytes, (guint) length);
  return length;
}

static gboolean
write_header (ElectorGif *self)
{
  static const char application[] = "NETSCAPE2.0";
  static const GifByteType loop_forever[] = { 1, 0, 0 };
  const ColorMapObject map = { .ColorCount = N_COLORS, .BitsPerPixel = COLOR_BITS, .Colors = self->colors };

  self->file = EGifOpen (self->data, write_cb, NULL);
  if (self->file == NULL)
    return FALSE;
  EGifSetGifVersion (self->file, TRUE);
  return EGifPutScreenDesc (self->file, self->width, self->height, COLOR_BITS, 0, &map)
         && EGifPutExtensionLeader (self->file, APPLICATION_EXT_FUNC_CODE)
         && EGifPutExtensionBlock (self->file, sizeof application - 1, application)
         && EGifPutExtensionBlock (self->file, sizeof loop_forever, loop_forever)
         && EGifPutExtensionTrailer (self->file);
}

/* Updates shown and changes from the surface. Returns the bounds of the changes; without any, the width is negative. */
static cairo_rectangle_int_t
find_changes (ElectorGif *self)
{
  GifPixelType *shown = self->shown;
  GifPixelType *change = self->changes;
  int width = self->width;
  int left = width;
  int top = self->height;
  int right = 0;
  int bottom = 0;

  for (int y = 0; y < self->height; y++)
    {
      const guint32 *row = get_row (self, y);
      GifPixelType color = 0;

      for (int x = 0; x < width; x++, shown++, change++)
        {
          if (x == 0 || row[x] != row[x - 1])
            color = find_color (self, row[x] & RGB_MASK);
          *change = UNCHANGED;
          if (color == *shown)
            continue;
          *shown = *change = color;
          left = MIN (left, x);
          top = MIN (top, y);
          right = MAX (right, x + 1);
          bottom = y + 1;
        }
    }
  return (cairo_rectangle_int_t) { left, top, right - left, bottom - top };
}

static gboolean
write_changes (ElectorGif *self)
{
  const GraphicsControlBlock control = { .DisposalMode = DISPOSE_DO_NOT, .TransparentColor = UNCHANGED };
  cairo_rectangle_int_t box = find_changes (self);
  GifByteType block[4];

  if (box.width < 0)
    return TRUE;
  self->control = self->data->len;
  self->duration = 0;
  EGifGCBToExtension (&control, block);
  if (!EGifPutExtension (self->file, GRAPHICS_EXT_FUNC_CODE, sizeof block, block)
      || !EGifPutImageDesc (self->file, box.x, box.y, box.width, box.height, FALSE, NULL))
    return FALSE;
  for (int y = box.y; y < box.y + box.height; y++)
    if (!EGifPutLine (self->file, &self->changes[y * self->width + box.x], box.width))
      return FALSE;
  return TRUE;
}

void
elector_gif_add_frame (ElectorGif *self, guint duration)
{
  cairo_surface_flush (self->surface);
  if (self->file == NULL && !self->has_failed)
    self->has_failed = !choose_palette (self) || !write_header (self);
  self->has_failed = self->has_failed || !write_changes (self);
  elector_gif_extend_frame (self, duration);
}

void
elector_gif_extend_frame (ElectorGif *self, guint duration)
{
  if (self->has_failed)
    return;
  self->duration += duration;
  self->data->data[self->control + DURATION_OFFSET] = (guint8) self->duration;
  self->data->data[self->control + DURATION_OFFSET + 1] = (guint8) (self->duration >> 8);
}

GBytes *
elector_gif_finish (ElectorGif *self, GError **error)
{
  if (!self->has_failed && EGifCloseFile (g_steal_pointer (&self->file), NULL))
    return g_byte_array_free_to_bytes (g_steal_pointer (&self->data));
  g_set_error_literal (error, G_IO_ERROR, G_IO_ERROR_FAILED, GifErrorString (E_GIF_ERR_NOT_ENOUGH_MEM));
  return NULL;
}
