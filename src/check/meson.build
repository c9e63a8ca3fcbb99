check_sources = files(
  'claims.c',
  'experiment-file.c',
  'experiment-presets.c',
  'experiment.c',
  'explorer-async.c',
  'explorer-client.c',
  'explorer-crew.c',
  'explorer-exact.c',
  'explorer-expand.c',
  'explorer-judge.c',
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
  'measure.c',
  'parts.c',
  'results.c',
  'trial.c',
  'verdicts.c',
)

# What searches came to, so that nobody has to wait for it: "meson compile verdicts" makes it anew.
check_resources = gnome.compile_resources('elector-searches', 'searches.gresource.xml',
  c_name: 'elector_searches',
  source_dir: meson.project_source_root() / 'data',
)

check_lib = static_library('elector-check', check_sources, check_resources,
  dependencies: [run_dep, m_dep],
  c_args: '-DELECTOR_VERSION="@0@"'.format(meson.project_version()),
)

check_dep = declare_dependency(
  link_with: check_lib,
  dependencies: [run_dep, m_dep],
)
