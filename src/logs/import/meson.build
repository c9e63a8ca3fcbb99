subdir('lines')

import_sources = files(
  'clock-shifts.c',
  'cluster.c',
  'companion-logs.c',
  'error-kinds.c',
  'fact-reader.c',
  'fact.c',
  'false-signals.c',
  'file-selection.c',
  'host-lines.c',
  'host-ties.c',
  'identities.c',
  'literal-set.c',
  'log-match.c',
  'log-names.c',
  'log-set.c',
  'log-stream.c',
  'log-system.c',
  'membership.c',
  'monitor-actions.c',
  'note-files.c',
  'operations.c',
  'origins.c',
  'other-lines.c',
  'processes.c',
  'repetitions.c',
  'stream-order.c',
  'text-store.c',
  'time-zones.c',
  'word-filter.c',
)

import_lib = static_library('elector-import', import_sources,
  dependencies: [run_dep, log_lines_dep, pch['library']],
)

import_dep = declare_dependency(
  link_with: import_lib,
  dependencies: [run_dep, log_lines_dep],
)
