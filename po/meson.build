i18n = import('i18n')

# Line numbers would change most entries of a catalog with each update.
catalogs += i18n.gettext('elector', preset: 'glib', args: '--add-location=file')[0]
