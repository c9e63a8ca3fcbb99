gnome = import('gnome')
i18n = import('i18n')

app = 'org.elector.Elector'

if get_option('gui') and is_linux
  desktop_file = i18n.merge_file(
    input: app + '.desktop.in',
    output: app + '.desktop',
    type: 'desktop',
    po_dir: '../po',
    install: true,
    install_dir: get_option('datadir') / 'applications',
  )
  desktop_file_validate = find_program('desktop-file-validate', required: false)
  if desktop_file_validate.found()
    test('desktop-file', desktop_file_validate, args: desktop_file, suite: ['data', 'quick'], timeout: test_timeout)
  endif

  # An address that is not set is left out.
  addresses = []
  foreach name : ['homepage', 'bugtracker']
    if get_option(name) != ''
      addresses += '<url type="@0@">@1@</url>'.format(name, get_option(name).replace('&', '&amp;'))
    endif
  endforeach
  has_screenshots = get_option('screenshots') != ''
  metainfo_input = configure_file(
    input: app + '.metainfo.xml.in',
    output: app + '.metainfo.xml.in',
    configuration: {
      'addresses': '\n  '.join(addresses),
      'screenshots': get_option('screenshots').replace('&', '&amp;'),
      'screenshots_begin': has_screenshots ? '' : '<!--',
      'screenshots_end': has_screenshots ? '' : '-->',
    },
  )
  metainfo_file = i18n.merge_file(
    input: metainfo_input,
    output: app + '.metainfo.xml',
    po_dir: '../po',
    install: true,
    install_dir: get_option('datadir') / 'metainfo',
  )
  appstreamcli = find_program('appstreamcli', required: false)
  if appstreamcli.found()
    # AppStream 1.0 refuses what has no home page.
    accepted = []
    if get_option('homepage') == '' and appstreamcli.version().version_compare('>= 1.0')
      accepted += '--override=url-homepage-missing=info'
    endif
    test('metainfo', appstreamcli,
      args: ['validate', '--no-net', '--explain', accepted, metainfo_file],
      suite: ['data', 'quick'],
      timeout: test_timeout,
    )
  endif

  install_data('mime' / app + '.xml', install_dir: get_option('datadir') / 'mime' / 'packages')
endif

if get_option('gui')
  install_data(app + '.gschema.xml', install_dir: get_option('datadir') / 'glib-2.0' / 'schemas')
  # In the build directory too, for running the program from there.
  catalogs += gnome.compile_schemas(build_by_default: true, depend_files: app + '.gschema.xml')
  glib_compile_schemas = find_program('glib-compile-schemas', required: false)
  if glib_compile_schemas.found()
    test('schema', glib_compile_schemas,
      args: ['--strict', '--dry-run', meson.current_source_dir()],
      suite: ['data', 'quick'],
      timeout: test_timeout,
    )
  endif

  install_subdir('icons', install_dir: get_option('datadir'))
  install_subdir('styles', install_dir: get_option('datadir') / 'elector')
endif

subdir('man')

fs = import('fs')
if fs.is_dir('scenarios')
  install_subdir('scenarios', install_dir: get_option('datadir') / 'elector')
endif
if fs.is_dir('lessons')
  install_subdir('lessons', install_dir: get_option('datadir') / 'elector')
endif
install_data('listings/session_lock.py', 'listings/ttl_lock.py', install_dir: pkgdatadir / 'listings')
subdir('adapters')
subdir('assignments')
install_data('gradescope/run_autograder', 'gradescope/setup.sh',
  install_dir: pkgdatadir / 'gradescope',
  install_mode: 'rwxr-xr-x',
)
subdir('windows')
install_subdir('systems', install_dir: get_option('datadir') / 'elector')

install_data('completion/elector-cli.bash',
  rename: 'elector-cli',
  install_dir: get_option('datadir') / 'bash-completion' / 'completions',
)
install_data('completion/elector-cli.fish', install_dir: get_option('datadir') / 'fish' / 'vendor_completions.d')
install_data('completion/_elector-cli', install_dir: get_option('datadir') / 'zsh' / 'site-functions')
