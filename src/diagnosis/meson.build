diagnosis_sources = files(
  'loss-report.c',
  'losses.c',
  'what-if.c',
)

diagnosis_lib = static_library('elector-diagnosis', diagnosis_sources,
  dependencies: import_dep,
)

diagnosis_dep = declare_dependency(
  link_with: diagnosis_lib,
  dependencies: import_dep,
)
