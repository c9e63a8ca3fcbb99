# The algorithms in data/algorithms. They are described at build time, so that listing them does not start Python.
shipped_folder = meson.project_source_root() / 'data/algorithms'

shipped_descriptions = []
foreach algorithm : ['hirschberg-sinclair', 'no-leader', 'ring-list', 'zookeeper']
  shipped_descriptions += custom_target(algorithm + '-description',
    input: shipped_folder / algorithm + '.py',
    output: algorithm + '.json',
    command: [host_python, '-B', files('../host/main.py'), '--describe', '@INPUT@'],
    depend_files: host_modules,
    capture: true,
  )
  listing_files += '<file>@0@.notes</file>'.format(algorithm)
endforeach

shipped_resources = gnome.compile_resources('elector-shipped', 'shipped.gresource.xml',
  c_name: 'elector_shipped',
  source_dir: shipped_folder,
  dependencies: shipped_descriptions,
)

shipped_sources = [shipped_resources] + files('captions.c', 'shipped.c', 'traits.c', 'values.c')
