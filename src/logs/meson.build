# The log analyzer: from the lines of a cluster's logs to facts, their diagnosis, and a trace that the window can play.
subdir('import')
subdir('diagnosis')
subdir('replay')
