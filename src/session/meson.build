session_sources = files(
  'elector-document.c',
  'elector-node.c',
  'elector-player.c',
  'elector-showdown.c',
  'elector-simulation-branches.c',
  'elector-simulation-moves.c',
  'elector-simulation-pace.c',
  'elector-simulation.c',
  'fault-tools.c',
)

session_lib = static_library('elector-session', session_sources,
  dependencies: run_dep,
)

session_dep = declare_dependency(
  link_with: session_lib,
  dependencies: run_dep,
)
