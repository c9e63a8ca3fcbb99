# The algorithms, one in a line: the name of its source file, and that of its Python listing, if there is one. The first is
# run when nobody names one. docs/writing-an-algorithm.md tells how to write one.
algorithms = {
  'bully': 'bully_algorithm.py',
  'raft': 'raft_election.py',
  'ring': 'ring_election.py',
  'lease': 'lease_lock.py',
  'kraft': 'kraft_election.py',
  'kafka-partition': 'kafka_partition.py',
}

fs = import('fs')
protocols_sources = files('registry.c')
protocols_list = ''
listing_files = ''
foreach algorithm, listing : algorithms
  protocols_list += 'X(@0@)'.format(algorithm.underscorify())
  listing_files += '<file>@0@.c</file>'.format(algorithm)
  if listing != ''
    listing_files += '<file>@0@</file><file>@1@</file>'.format(listing, fs.replace_suffix(listing, '.notes'))
  endif
  # Release 1.11 documented converters in this folder. Those of the built-in algorithms are in src/script/converters.
  foreach part : ['', '-converter', '-log', '-protocol']
    if fs.exists(algorithm + part + '.c')
      protocols_sources += files(algorithm + part + '.c')
    endif
  endforeach
endforeach

protocols_lib = static_library('elector-protocols', protocols_sources,
  dependencies: [core_dep, pch['library']],
  c_args: '-DELECTOR_ALGORITHMS(X)=' + protocols_list,
)

protocols_dep = declare_dependency(
  link_with: protocols_lib,
  dependencies: core_dep,
)
