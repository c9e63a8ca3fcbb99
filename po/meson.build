i18n = import('i18n')
catalogs += i18n.gettext('elector', preset: 'glib')[0]
