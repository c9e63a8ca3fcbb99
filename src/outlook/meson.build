outlook_sources = files(
  'header.c',
  'measurement.c',
  'needs.c',
  'outlook.c',
  'remedy.c',
  'settings.c',
  'stall-effect.c',
  'trial.c',
  'wording-replicas.c',
  'wording.c',
)

outlook_lib = static_library('elector-outlook', outlook_sources,
  dependencies: [script_dep, pch['library']],
)

outlook_dep = declare_dependency(
  link_with: outlook_lib,
  dependencies: script_dep,
)
