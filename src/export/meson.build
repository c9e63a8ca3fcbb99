export_sources = files(
  'animation.c',
  'export-limits.c',
  'export.c',
  'gif.c',
  'hand-out.c',
  'lesson-export.c',
  'lesson-page.c',
  'lesson-pdf.c',
  'paper-run.c',
  'picture.c',
  'sequence.c',
  'sheet-candidates.c',
  'sheet.c',
  'showdown-shot.c',
  'slides-draft.c',
  'slides-questions.c',
  'slides-story.c',
  'slides.c',
  'strip.c',
  'svg-recorder.c',
  'web-page.c',
)

# The player and the style of web pages.
export_resources = gnome.compile_resources('web-resources', 'web.gresource.xml', c_name: 'elector_web')

# giflib has no pkg-config file of its own.
gif_deps = [cc.find_library('gif', has_headers: 'gif_lib.h'), dependency('imagequant', version: '>= 2.17')]

export_lib = static_library('elector-export', export_sources, export_resources,
  dependencies: [scene_dep, lessons_dep, gif_deps, pch['library']],
)

export_dep = declare_dependency(
  link_with: export_lib,
  dependencies: [scene_dep, lessons_dep],
)
