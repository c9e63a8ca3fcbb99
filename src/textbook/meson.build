textbook_sources = files(
  'algorithms.c',
  'candidates-wording.c',
  'candidates.c',
  'elector-playback.c',
  'exercise.c',
  'formula.c',
  'phases.c',
  'practice.c',
  'reachability.c',
  'solution.c',
  'wording.c',
)

textbook_lib = static_library('elector-textbook', textbook_sources,
  dependencies: [run_dep, pch['library']],
)

textbook_dep = declare_dependency(
  link_with: textbook_lib,
  dependencies: run_dep,
)
