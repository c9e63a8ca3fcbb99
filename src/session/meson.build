session_sources = files(
  'description.c',
  'draft-folder.c',
  'elector-context.c',
  'elector-document-recent.c',
  'elector-document.c',
  'elector-draft.c',
  'elector-editor-drafts.c',
  'elector-editor-open.c',
  'elector-editor.c',
  'elector-node.c',
  'elector-player.c',
  'elector-showdown.c',
  'elector-simulation-branches.c',
  'elector-simulation-context.c',
  'elector-simulation-moves.c',
  'elector-simulation-outlook.c',
  'elector-simulation-pace.c',
  'elector-simulation.c',
  'fault-tools.c',
  'file-link.c',
  'file-watch.c',
  'line-diff.c',
  'narrator.c',
  'node-errors.c',
  'node-steps.c',
  'program-job.c',
  'rerun-settings.c',
  'rerun.c',
)

session_lib = static_library('elector-session', session_sources,
  dependencies: [run_dep, pch['library']],
)

session_dep = declare_dependency(
  link_with: session_lib,
  dependencies: run_dep,
)
