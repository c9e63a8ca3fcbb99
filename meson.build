project('elector', 'c',
  version: '1.13.0',
  license: 'GPL-3.0-or-later',
  meson_version: '>= 1.0.0',
  default_options: [
    'c_std=gnu17',
    'warning_level=2',
    'buildtype=debugoptimized',
  ],
)

app_id = 'org.elector.Elector'
gettext_package = 'elector'

prefix = get_option('prefix')
bindir = prefix / get_option('bindir')
datadir = prefix / get_option('datadir')
localedir = prefix / get_option('localedir')
pkgdatadir = datadir / 'elector'

gnome = import('gnome')
i18n = import('i18n')
cc = meson.get_compiler('c')

# The floor. No newer interface is used, and nothing that was deprecated later is complained about.
glib_floor = '2.74'
gtk_floor = '4.8'
adw_floor = '1.2'
source_floor = '5.6'

glib_dep = dependency('glib-2.0', version: '>= ' + glib_floor)
gio_dep = dependency('gio-2.0', version: '>= ' + glib_floor)
json_dep = dependency('jansson', version: '>= 2.14')
archive_dep = dependency('libarchive', version: '>= 3.6')
m_dep = cc.find_library('m', required: false)
if get_option('gui')
  toolkit_deps = [
    dependency('gtk4', version: '>= ' + gtk_floor),
    dependency('libadwaita-1', version: '>= ' + adw_floor),
    dependency('gtksourceview-5', version: '>= ' + source_floor),
  ]
endif

floor_args = []
foreach name, floor : {'GLIB': glib_floor, 'GDK': gtk_floor, 'ADW': adw_floor, 'GTK_SOURCE': source_floor}
  macro = '@0@_VERSION_@1@'.format(name, floor.underscorify())
  floor_args += [
    '-D@0@_VERSION_MIN_REQUIRED=@1@'.format(name, macro),
    '-D@0@_VERSION_MAX_ALLOWED=@1@'.format(name, macro),
  ]
endforeach

add_project_arguments(floor_args, language: 'c')
add_project_arguments('-DG_LOG_USE_STRUCTURED=1', '-DGETTEXT_PACKAGE="' + gettext_package + '"', language: 'c')
add_project_arguments(cc.get_supported_arguments(
  '-Wshadow',
  '-Wmissing-prototypes',
  '-Wstrict-prototypes',
  '-Wformat=2',
  '-Wpointer-arith',
  '-Wundef',
  '-Wwrite-strings',
  '-Wold-style-definition',
  '-Wno-unused-parameter',
  '-Wno-missing-field-initializers',
  '-fno-strict-aliasing',
  '-pipe',
), language: 'c')

if host_machine.system() == 'windows'
  # Each thread gets as large a stack as on Linux.
  add_project_link_arguments('-Wl,--stack,8388608', language: 'c')
elif host_machine.system() == 'darwin'
  # Fused multiplications would round differently, and so change printed figures.
  add_project_arguments('-ffp-contract=off', language: 'c')
endif

# Desktop files and most tests are Linux's.
is_linux = host_machine.system() == 'linux'
xrun = find_program('build-aux/xrun', required: is_linux)

# Ends a test that hangs. It is no measure of speed: with all cores busy a test may take many times as long.
test_timeout = 1200

test_args = ['-UG_DISABLE_ASSERT', '-DG_LOG_DOMAIN="elector-tests"']
test_fonts = meson.project_source_root() / 'tests/fonts'

# What the programs read from the build directory: the settings schema and the translations.
catalogs = []

subdir('build-aux/pch')
subdir('data')
subdir('docs')
subdir('src')
if get_option('tests')
  # Tests measure text, so all of them get the same fonts on every machine.
  add_test_setup('default', env: {'FONTCONFIG_FILE': test_fonts / 'fonts.conf'}, is_default: true)
  subdir(is_linux ? 'tests' : 'tests/platform')
endif
subdir('po')

alias_target('catalogs', catalogs)
alias_target('programs', catalogs, get_option('gui') ? [elector_cli, elector] : elector_cli)

if get_option('gui') and not meson.is_cross_build()
  gnome.post_install(
    glib_compile_schemas: true,
    gtk_update_icon_cache: true,
    update_desktop_database: is_linux,
    update_mime_database: is_linux,
  )
endif

summary({
  'prefix': prefix,
  'window (elector)': get_option('gui'),
  'tests': get_option('tests'),
}, section: 'Elector')
