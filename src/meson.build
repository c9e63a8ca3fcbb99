# Each folder is one library. docs/architecture.md shows the layers, and tests/check-style.py refuses an include that
# points upward or sideways. Only ui sees GTK.
src_inc = include_directories('.')

subdir('base')
subdir('core')
subdir('protocols')
subdir('sim')
subdir('trace')
subdir('run')
subdir('session')
subdir('experiments')
subdir('checker')
subdir('import')
subdir('lessons')
subdir('scene')
subdir('diagnosis')
subdir('export')
subdir('replay')
subdir('cli')
if get_option('gui')
  subdir('ui')
endif
