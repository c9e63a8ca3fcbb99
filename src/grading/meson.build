grading_sources = files(
  'assignment.c',
  'check-file.c',
  'check-search.c',
  'grade.c',
  'grader.c',
  'hand-in.c',
  'handout.c',
  'hints.c',
  'monitor.c',
  'precondition.c',
  'winner.c',
)

grading_lib = static_library('elector-grading', grading_sources,
  dependencies: [lessons_dep, search_dep, pch['library']],
)

grading_dep = declare_dependency(
  link_with: grading_lib,
  dependencies: [lessons_dep, search_dep],
)
