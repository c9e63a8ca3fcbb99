/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/import/lines/log-gzip.h"

#include <glib/gi18n-lib.h>

void
elector_log_gzip_init (ElectorLogGzip *self, ElectorLogSource *source)
{
  *self = (ElectorLogGzip) {
    .source = source,
    .converter = G_CONVERTER (g_zlib_decompressor_new (G_ZLIB_COMPRESSOR_FORMAT_GZIP)),
  };
}

void
elector_log_gzip_clear (ElectorLogGzip *self)
{
  g_clear_object (&self->converter);
}

/* An ElectorLogReadFunc. A file may consist of several gzip members, and be padded with zeros. */
gssize
elector_log_gzip_read (gpointer data, char *buffer, gsize size, GError **error)
{
  ElectorLogGzip *self = data;
  gsize n_written = 0;

  while (n_written == 0)
    {
      ElectorSpan input = elector_log_source_peek (self->source);
      gsize n_read = 0;

      if (self->is_between_members && elector_span_is_empty (input))
        return 0;
      if (self->is_between_members && *input.start == '\0')
        {
          self->source->pending.start++;
          continue;
        }

      GConverterResult result = g_converter_convert (self->converter, input.start, elector_span_length (input), buffer,
                                                     size, G_CONVERTER_NO_FLAGS, &n_read, &n_written, NULL);

      if (result == G_CONVERTER_ERROR)
        {
          g_set_error_literal (error, G_IO_ERROR, G_IO_ERROR_INVALID_DATA,
                               elector_span_is_empty (input) ? _ ("truncated gzip data") : _ ("corrupt gzip data"));
          return -1;
        }
      self->source->pending.start += n_read;
      self->is_between_members = result == G_CONVERTER_FINISHED;
      if (self->is_between_members)
        g_converter_reset (self->converter);
    }
  return (gssize) n_written;
}
