subdir('lines')

import_sources = files(
  'elector-cluster-log.c',
  'log-file.c',
  'log-format.c',
  'log-moments.c',
  'log-trace.c',
)

import_lib = static_library('elector-import', import_sources,
  dependencies: [run_dep, json_dep],
)

import_dep = declare_dependency(
  link_with: import_lib,
  dependencies: [run_dep, json_dep],
)
