checker_sources = files(
  'counterexample.c',
  'explorer-async.c',
  'explorer-client.c',
  'explorer-exact.c',
  'explorer-expand.c',
  'explorer-judge.c',
  'explorer-logs.c',
  'explorer-machine.c',
  'explorer-model.c',
  'explorer-names.c',
  'explorer-numbering.c',
  'explorer-replay.c',
  'explorer-search.c',
  'explorer-store.c',
  'explorer-text.c',
  'explorer-walk.c',
  'explorer-way.c',
  'explorer.c',
  'verdicts.c',
)

# What searches came to, so that nobody has to wait for it: "meson compile verdicts" makes it anew.
checker_resources = gnome.compile_resources('elector-searches', 'searches.gresource.xml',
  c_name: 'elector_searches',
  source_dir: meson.project_source_root() / 'data',
)

checker_lib = static_library('elector-checker', checker_sources, checker_resources,
  dependencies: [run_dep, m_dep, pch['library']],
  c_args: '-DELECTOR_VERSION="@0@"'.format(meson.project_version()),
)

checker_dep = declare_dependency(
  link_with: checker_lib,
  dependencies: [run_dep, m_dep],
)
