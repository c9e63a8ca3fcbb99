subdir('import')
subdir('diagnosis')
subdir('replay')
subdir('servers')
