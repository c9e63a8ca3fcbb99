subdir('host')
subdir('shipped')

script_sources = files(
  'canonical.c',
  'connection.c',
  'consent.c',
  'declarations.c',
  'description.c',
  'discovery.c',
  'history.c',
  'inference.c',
  'instances.c',
  'lock.c',
  'log-report.c',
  'message-fields.c',
  'probe.c',
  'python-attributes.c',
  'python-lines.c',
  'reply-cache.c',
  'reply-pool.c',
  'reply.c',
  'request.c',
  'responses.c',
  'script-error.c',
  'script-open.c',
  'script-protocol.c',
  'script-step.c',
  'script.c',
  'stand-in.c',
  'stateful.c',
  'text-table.c',
  'transition.c',
  'variables.c',
  'votes.c',
  'winner-function.c',
  'wire.c',
)

converters_list = ''
foreach algorithm : algorithms.keys()
  converter = 'converters' / algorithm + '-converter.c'
  if fs.exists(converter)
    script_sources += files(converter)
    converters_list += 'X(@0@)'.format(algorithm.underscorify())
  endif
endforeach

script_deps = [protocols_dep, sim_dep, gio_dep, m_dep]

script_lib = static_library('elector-script', script_sources, host_sources, shipped_sources,
  dependencies: [script_deps, pch['library']],
  c_args: '-DELECTOR_CONVERTERS(X)=' + converters_list,
)

script_dep = declare_dependency(
  link_with: script_lib,
  dependencies: script_deps,
)
