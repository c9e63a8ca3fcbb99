run_sources = files(
  'actions.c',
  'code-lights.c',
  'elector-branch.c',
  'elector-branches.c',
  'elector-library.c',
  'elector-listing.c',
  'elector-recording.c',
  'elector-run.c',
  'elector-scenario-file.c',
  'elector-scenario.c',
  'equal-timers.c',
  'goal.c',
  'intervention.c',
  'preset.c',
  'run-file.c',
  'scenario-names.c',
  'scenario-point.c',
  'scenario-preset.c',
  'scenario-program.c',
  'scenario-sites.c',
  'source-notes.c',
  'step-layout.c',
  'step-outline.c',
  'step-reasons.c',
  'step-text.c',
  'tunable.c',
)

# The two texts of every algorithm: what people read, and what runs.
run_resources = gnome.compile_resources('elector-listings',
  configure_file(input: 'listings.gresource.xml.in', output: 'listings.gresource.xml',
    configuration: {'FILES': listing_files}),
  c_name: 'elector_listings',
  source_dir: [meson.project_source_root() / 'data/listings', meson.project_source_root() / 'src/protocols',
    shipped_folder],
)

# In the order in which they are listed.
presets = ['etcd', 'mongodb', 'zookeeper', 'kafka', 'kafka-partition', 'kubernetes']
preset_resources = gnome.compile_resources('elector-presets',
  configure_file(input: 'presets.gresource.xml.in', output: 'presets.gresource.xml',
    configuration: {'FILES': '<file>' + '.preset</file><file>'.join(presets) + '.preset</file>'}),
  c_name: 'elector_presets',
  source_dir: meson.project_source_root() / 'data/presets',
)

run_lib = static_library('elector-run', run_sources, run_resources, preset_resources,
  dependencies: [trace_dep, m_dep, pch['library']],
  c_args: [
    '-DELECTOR_PKGDATADIR="@0@"'.format(pkgdatadir),
    '-DELECTOR_PRESETS="@0@"'.format(', '.join(presets)),
    '-DELECTOR_VERSION="@0@"'.format(meson.project_version()),
  ],
)

run_dep = declare_dependency(
  link_with: run_lib,
  dependencies: trace_dep,
)
