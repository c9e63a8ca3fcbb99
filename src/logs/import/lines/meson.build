log_lines_sources = files(
  'log-calendar.c',
  'log-cri.c',
  'log-csv.c',
  'log-entry.c',
  'log-fields.c',
  'log-gzip.c',
  'log-heading.c',
  'log-job.c',
  'log-json-layout.c',
  'log-json-stream.c',
  'log-json.c',
  'log-listing.c',
  'log-object.c',
  'log-output.c',
  'log-prefix-guess.c',
  'log-prefix.c',
  'log-reader.c',
  'log-source.c',
  'log-splitter.c',
  'log-text.c',
  'log-time-complete.c',
  'log-time.c',
  'log-unpack.c',
)

log_lines_lib = static_library('elector-log-lines', log_lines_sources,
  dependencies: [base_dep, gio_dep, archive_dep, pch['library']],
)

log_lines_dep = declare_dependency(
  link_with: log_lines_lib,
  dependencies: [base_dep, gio_dep, archive_dep],
)
