# SPDX-License-Identifier: GPL-3.0-or-later
"""test-translations.py SOURCE: each catalog translates every message of the source, and has no line numbers."""

import os
import re
import subprocess
import sys
from pathlib import Path

KEYWORDS = '_', 'N_', 'C_:1c,2', 'NC_:1c,2', 'g_dcgettext:2', 'g_dngettext:2,3', 'g_dpgettext2:2c,3'


def main():
    os.chdir(sys.argv[1])
    template = subprocess.check_output(['xgettext', '--from-code=UTF-8', '--files-from=po/POTFILES.in', '--output=-',
                                        *(f'--keyword={keyword}' for keyword in KEYWORDS)])
    catalogs = sorted(Path('po').glob('*.po'))
    assert catalogs and template
    for catalog in catalogs:
        subprocess.run(['msgcmp', '--no-fuzzy-matching', catalog, '-'], input=template, check=True)
        assert not re.search(rb'(?m)^#: .*:\d', catalog.read_bytes()), f'{catalog} has line numbers'


if __name__ == '__main__':
    main()
