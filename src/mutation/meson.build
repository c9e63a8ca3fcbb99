mutation_sources = files(
  'line-trial.c',
  'mutant.c',
  'run-measure.c',
  'statement.c',
  'trial-costs.c',
  'trial-failures.c',
  'trial-result.c',
)

mutation_lib = static_library('elector-mutation', mutation_sources,
  dependencies: search_dep,
)

mutation_dep = declare_dependency(
  link_with: mutation_lib,
  dependencies: search_dep,
)
