diagnosis_sources = files(
  'advice-text.c',
  'case.c',
  'cluster-text.c',
  'continuity.c',
  'downtime.c',
  'elector-diagnosis.c',
  'fault-model.c',
  'first-leader.c',
  'incident-text.c',
  'leadership.c',
  'link-text.c',
  'links.c',
  'member-text.c',
  'observations.c',
  'quorum.c',
  'quote-text.c',
  'prelude.c',
  'reasons.c',
  'root-causes.c',
  'second-leaders.c',
  'tenures.c',
  'text-report.c',
  'time-text.c',
  'timers.c',
  'vacancies.c',
  'violations.c',
  'warnings.c',
  'workarounds.c',
)

diagnosis_lib = static_library('elector-diagnosis', diagnosis_sources,
  dependencies: [import_dep, experiments_dep, pch['library']],
)

diagnosis_dep = declare_dependency(
  link_with: diagnosis_lib,
  dependencies: [import_dep, experiments_dep],
)
