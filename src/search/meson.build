search_sources = files(
  'archive.c',
  'bug-report.c',
  'conditions.c',
  'effort.c',
  'execution.c',
  'faults.c',
  'fuzzer-text.c',
  'fuzzer.c',
  'guarantees.c',
  'leader-checks.c',
  'lease-faults.c',
  'lock-gaps.c',
  'plan.c',
  'query.c',
  'read-runs.c',
  'repetition.c',
  'schedules.c',
  'scouts.c',
  'setups.c',
  'shrink.c',
  'walk.c',
  'warnings.c',
)

search_resources = gnome.compile_resources('elector-conditions', 'conditions.gresource.xml',
  c_name: 'elector_conditions',
  source_dir: meson.project_source_root() / 'data',
)

search_lib = static_library('elector-search', search_sources, search_resources,
  dependencies: [checker_dep, pch['library']],
)

search_dep = declare_dependency(
  link_with: search_lib,
  dependencies: checker_dep,
)
