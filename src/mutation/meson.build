mutation_sources = files(
  'audit.c',
  'line-trial.c',
  'mutant.c',
  'statement.c',
  'trial-costs.c',
  'trial-failures.c',
  'trial-result.c',
)

mutation_lib = static_library('elector-mutation', mutation_sources,
  dependencies: [grading_dep, pch['library']],
)

mutation_dep = declare_dependency(
  link_with: mutation_lib,
  dependencies: grading_dep,
)
