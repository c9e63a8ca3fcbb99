textbook_sources = files(
  'candidates-wording.c',
  'candidates.c',
  'elector-playback.c',
  'exercise.c',
  'formula.c',
  'practice.c',
  'solution.c',
  'wording.c',
)

textbook_lib = static_library('elector-textbook', textbook_sources,
  dependencies: run_dep,
)

textbook_dep = declare_dependency(
  link_with: textbook_lib,
  dependencies: run_dep,
)
