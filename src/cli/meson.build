cli_sources = files(
  'cli-audit.c',
  'cli-backup.c',
  'cli-beats.c',
  'cli-candidates.c',
  'cli-check.c',
  'cli-commands.c',
  'cli-complete.c',
  'cli-correct.c',
  'cli-diagnosis-json.c',
  'cli-draw.c',
  'cli-experiment.c',
  'cli-forecast-members.c',
  'cli-forecast-text.c',
  'cli-forecast.c',
  'cli-fuzz.c',
  'cli-grade-data.c',
  'cli-grade-report.c',
  'cli-grade-runs.c',
  'cli-grade.c',
  'cli-import.c',
  'cli-json.c',
  'cli-lesson.c',
  'cli-list.c',
  'cli-lookup.c',
  'cli-mend-fault.c',
  'cli-mend.c',
  'cli-names.c',
  'cli-output.c',
  'cli-print.c',
  'cli-run.c',
  'cli-scenario.c',
  'cli-setting.c',
  'cli-solve.c',
  'cli-sweep.c',
  'cli-terminal.c',
  'cli-words.c',
  'main.c',
)

cli_deps = [replay_dep, class_dep, textbook_dep, mutation_dep, checker_dep, export_dep]
cli_args = ['-DELECTOR_LOCALEDIR="@0@"'.format(localedir), '-DELECTOR_VERSION="@0@"'.format(meson.project_version())]

elector_cli = executable('elector-cli', cli_sources, program_resources['elector-cli'],
  dependencies: [cli_deps, pch['program']],
  c_args: cli_args,
  install: true,
)

# Lets the program find its data while it runs from the build folder. Not installed.
configure_file(
  input: 'elector-cli.datadir.in',
  output: 'elector-cli.datadir',
  configuration: {'datadir': meson.project_source_root() / 'data'},
)
