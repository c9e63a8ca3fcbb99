# Grading a class: downloads, compilers and gradebooks.
class_sources = files(
  'build.c',
  'canvas.c',
  'class-grader.c',
  'file-tree.c',
  'gradebook.c',
  'gradescope.c',
  'layout.c',
  'matching.c',
  'moodle.c',
  'name-encoding.c',
  'online-text.c',
  'roster.c',
  'saved-grades.c',
  'scratch.c',
  'solution.c',
  'student-name.c',
  'student.c',
  'table.c',
)

class_lib = static_library('elector-class', class_sources,
  c_args: '-DELECTOR_VERSION="@0@"'.format(meson.project_version()),
  dependencies: [grading_dep, archive_dep, pch['library']],
)

class_dep = declare_dependency(
  link_with: class_lib,
  dependencies: [grading_dep, archive_dep],
)
