export_sources = files(
  'export-limits.c',
  'export.c',
  'hand-out.c',
  'lesson-handout.c',
  'paper-run.c',
  'sequence.c',
  'sheet-candidates.c',
  'sheet.c',
  'showdown-shot.c',
  'strip.c',
)

# What is around the pictures of a web page.
export_resources = gnome.compile_resources('hand-out-frame', 'hand-out.gresource.xml', c_name: 'elector_hand_out')

export_lib = static_library('elector-export', export_sources, export_resources,
  dependencies: [scene_dep, lessons_dep, pch['library']],
)

export_dep = declare_dependency(
  link_with: export_lib,
  dependencies: [scene_dep, lessons_dep],
)
