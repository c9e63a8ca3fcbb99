base_sources = files(
  'csv.c',
  'encoding.c',
  'error.c',
  'escape.c',
  'explorer-crew.c',
  'formula.c',
  'intern.c',
  'json.c',
  'key-reader.c',
  'key-text.c',
  'memory.c',
  'spelling.c',
  'task.c',
  'text-template.c',
  'units.c',
  'wrap.c',
)

base_lib = static_library('elector-base', base_sources,
  dependencies: [glib_dep, json_dep, m_dep, pch['library']],
  include_directories: src_inc,
)

base_dep = declare_dependency(
  link_with: [base_lib, platform_lib],
  dependencies: [glib_dep, json_dep, m_dep],
  include_directories: src_inc,
)
