man_markdown = []
foreach page : [
  'elector.1', 'elector-assignment.5', 'elector-cli.1', 'elector-experiment.5', 'elector-json.5', 'elector-lesson.5',
  'elector-scenario.5',
]
  if page != 'elector.1' or get_option('gui')
    install_man(configure_file(input: page, output: page, configuration: {'version': meson.project_version()}))
  endif

  # For the help, and for systems without man.
  man_markdown += custom_target(
    input: page,
    output: '@BASENAME@.md',
    command: [find_program('to-markdown.py'), '@INPUT@', '@OUTPUT@'],
    install: true,
    install_dir: datadir / 'doc' / 'elector' / 'docs' / 'reference',
  )
endforeach
