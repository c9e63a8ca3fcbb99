ui_sources += files(
  'elector-help-window.c',
  'elector-search-results.c',
  'help-manual.c',
  'help-page.c',
  'help-render.c',
  'help-search.c',
  'text-index.c',
)

ui_deps += dependency('md4c', version: '>= 0.4.8')
ui_deps += dependency('sqlite3', version: '>= 3.27')

ui_resources += gnome.compile_resources('help-resources', 'help.gresource.xml', c_name: 'elector_help')

ui_resources += custom_target('docs-resources',
  output: 'docs-resources.c',
  depfile: 'docs-resources.d',
  command: [
    find_program('bundle-docs.py'), find_program('glib-compile-resources'),
    meson.project_source_root() / 'docs', '@OUTPUT@', '@DEPFILE@', man_markdown,
  ],
)
