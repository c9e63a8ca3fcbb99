lessons_sources = files(
  'elector-lesson-file.c',
  'elector-lesson-player.c',
  'elector-lesson.c',
  'gauge.c',
  'lesson-exercise.c',
  'lesson-focus.c',
  'lesson-status.c',
  'log-measure.c',
  'progress.c',
  'transcript.c',
)

lessons_lib = static_library('elector-lessons', lessons_sources,
  dependencies: [session_dep, textbook_dep, pch['library']],
)

lessons_dep = declare_dependency(
  link_with: lessons_lib,
  dependencies: [session_dep, textbook_dep],
)
