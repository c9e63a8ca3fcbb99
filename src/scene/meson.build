# What is on paper is drawn with cairo.
cairo_dep = dependency('cairo')
pangocairo_dep = dependency('pangocairo')

scene_deps = [experiments_dep, session_dep, textbook_dep, m_dep, cairo_dep, pangocairo_dep]

scene_sources = files(
  'client-strip.c',
  'evidence-paint.c',
  'exercise-diagram.c',
  'exercise-logs.c',
  'exercise-paint.c',
  'focus-paint.c',
  'forecast-plot.c',
  'line-breaks.c',
  'log-grid.c',
  'log-layout.c',
  'log-paint.c',
  'palette.c',
  'paper.c',
  'pdf-update.c',
  'pen.c',
  'plot-paint.c',
  'plot-scene.c',
  'resource-scene.c',
  'results-plot.c',
  'signs.c',
  'stage-labels.c',
  'stage-links-paint.c',
  'stage-paint.c',
  'stage-scene.c',
  'stage-sites.c',
  'stage-tags.c',
  'stage-zones.c',
  'timeline-client-paint.c',
  'timeline-client.c',
  'timeline-labels.c',
  'timeline-messages.c',
  'timeline-paint.c',
  'timeline-scale.c',
  'timeline-scene.c',
  'timeline-story.c',
  'timeline-timers.c',
  'timeline-words.c',
  'timeout-chart.c',
)

scene_lib = static_library('elector-scene', scene_sources,
  dependencies: [scene_deps, pch['library']],
)

scene_dep = declare_dependency(
  link_with: scene_lib,
  dependencies: scene_deps,
)
