#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compiles the Markdown files for users into a GResource: bundle-docs.py COMPILER FOLDER OUTPUT.c DEPFILE MAN…

Each MAN is a manual page in Markdown, and goes into the subfolder "reference".

The dependency file also names the folders, so that a page that is added or removed triggers a rebuild.
"""

import re
import subprocess
import sys
import tempfile
from pathlib import Path
from xml.sax.saxutils import escape

PREFIX = '/org/elector/Elector/docs'

# Pages about building, changing and measuring Elector itself.
FOR_CONTRIBUTORS = {
    'architecture.md', 'comparisons.md', 'contributing.md', 'install.md', 'performance.md', 'writing-an-algorithm.md',
}


def quote_for_make(path: Path) -> str:
    return str(path).replace('$', '$$').replace('#', '\\#').replace(' ', '\\ ')


def name_missing_pages(text: str) -> str:
    """Replaces each link to a page for contributors with the name of its file."""
    def replace(link: re.Match[str]) -> str:
        return f'{link[1]} (`docs/{link[2]}`)' if link[2] in FOR_CONTRIBUTORS else link[0]

    return re.sub(r'\[([^][]+)\]\((?:\.\./)*([\w-]+\.md)(?:#[^)]*)?\)', replace, text)


def link_manual_pages(text: str, page: Path, names: set[str]) -> str:
    """Turns each mention of a manual page, like elector-cli(1), into a link."""
    folder = '../' * (len(page.parts) - 1) + 'reference'
    return re.sub(r'(?<=\s)([a-z-]+)\(\d\)',
                  lambda mention: f'[{mention[0]}]({folder}/{mention[1]}.md)' if mention[1] in names else mention[0],
                  text)


def main() -> None:
    compiler = sys.argv[1]
    folder, output, depfile, *manual_pages = (Path(argument) for argument in sys.argv[2:])
    pages = sorted(page for page in folder.rglob('*.md') if page.relative_to(folder).as_posix() not in FOR_CONTRIBUTORS)
    texts = {Path('reference', page.name): page.read_text('utf-8') for page in manual_pages}
    names = {page.stem for page in manual_pages}
    for page in pages:
        texts[page.relative_to(folder)] = link_manual_pages(page.read_text('utf-8'), page.relative_to(folder), names)
    files = ''.join(f'<file compressed="true">{escape(path.as_posix())}</file>' for path in texts)
    with tempfile.TemporaryDirectory() as temporary:
        for path, text in texts.items():
            copy = Path(temporary, path)
            copy.parent.mkdir(parents=True, exist_ok=True)
            copy.write_bytes(name_missing_pages(text).encode())
        manifest = Path(temporary, 'docs.gresource.xml')
        manifest.write_text(f'<gresources><gresource prefix="{PREFIX}">{files}</gresource></gresources>', 'utf-8')
        subprocess.run([compiler, '--generate-source', '--internal', '--c-name=elector_docs',
                        f'--sourcedir={temporary}', f'--target={output}', manifest], check=True)
    inputs = sorted({*pages, *(page.parent for page in pages)})
    depfile.write_text(f'{quote_for_make(output)}: {" ".join(map(quote_for_make, inputs))}\n', 'utf-8')


if __name__ == '__main__':
    main()
