replay_sources = files(
  'elector-replay.c',
  'replay-events.c',
  'replay-protocol.c',
  'replay-trace.c',
)

replay_lib = static_library('elector-replay', replay_sources,
  dependencies: [diagnosis_dep, pch['library']],
)

replay_dep = declare_dependency(
  link_with: replay_lib,
  dependencies: diagnosis_dep,
)
