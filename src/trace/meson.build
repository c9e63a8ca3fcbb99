trace_sources = files(
  'account-steps.c',
  'account.c',
  'beat-events.c',
  'beat-rounds.c',
  'beat-rows.c',
  'beat-script.c',
  'beat-system.c',
  'beat-words.c',
  'beats.c',
  'causes.c',
  'elector-log.c',
  'elector-trace-item.c',
  'elector-trace.c',
  'focus.c',
  'history.c',
  'inspection.c',
  'landmark.c',
  'log-comparisons.c',
  'log-export.c',
  'node-labels.c',
  'pace.c',
  'progress.c',
  'quantity.c',
  'raft-rules.c',
  'steps.c',
  'timeouts.c',
  'warning.c',
)

trace_lib = static_library('elector-trace', trace_sources,
  dependencies: [outlook_dep, pch['library']],
)

trace_dep = declare_dependency(
  link_with: trace_lib,
  dependencies: outlook_dep,
)
