sim_sources = files(
  'queue.c',
  'world-agenda.c',
  'world-client.c',
  'world-faults.c',
  'world-flights.c',
  'world-packets.c',
  'world-reads.c',
  'world-stalls.c',
  'world.c',
)

sim_lib = static_library('elector-sim', sim_sources,
  dependencies: [core_dep, pch['library']],
)

sim_dep = declare_dependency(
  link_with: sim_lib,
  dependencies: core_dep,
)
