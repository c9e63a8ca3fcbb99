# Parsing the headers of GLib and GTK takes longer than compiling most files. Meson precompiles a header for each target
# anew, and each test is a target. So an empty library precompiles it, and the others depend on pch[NAME]. Where a target's
# flags do not match that library's, GCC reads the header itself.
toolkit_header = meson.current_source_dir() / 'headers/toolkit.h'

# The header, the dependencies, the arguments, and whether it is for libraries.
variants = {
  'library': ['libraries.h', gio_dep, [], true],
  'program': ['libraries.h', gio_dep, [], false],
  'test': ['libraries.h', gio_dep, test_args, false],
}
if get_option('gui')
  # Tests of the window spend their time in GTK and in the program, so they need no optimization.
  variants += {'window-test': ['toolkit.h', toolkit_deps, test_args + ['-O0', '-U_FORTIFY_SOURCE'], false]}
endif

pch = {}
foreach name, variant : variants
  arguments = variant[2]
  stamp = []
  if get_option('b_pch') and is_linux and cc.get_id() == 'gcc'
    carrier = static_library('pch-' + name, 'carrier.c',
      c_pch: 'headers' / variant[0],
      dependencies: variant[1],
      c_args: arguments,
      pic: variant[3],
      build_by_default: false,
    )
    stamp = custom_target(output: 'pch-@0@.h'.format(name), command: ['touch', '@OUTPUT@'], depends: carrier)
    arguments += [
      '-iquote' + carrier.full_path() + '.p',
      '-iquote' + meson.current_source_dir() / 'headers',
      '-include' + variant[0],
      '-Wno-invalid-pch',
      '-pthread',
    ]
  endif
  pch += {name: declare_dependency(sources: stamp, compile_args: arguments)}
endforeach
