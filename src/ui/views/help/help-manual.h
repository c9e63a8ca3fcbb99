/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The pages of docs, which are compiled into the program. They are parsed on first use and never freed. */

#pragma once

#include "core/protocol.h"

#include "help-page.h"

/* The page whose headings and lists of links are the table of contents. */
#define ELECTOR_HELP_CONTENTS "help/README.md"
#define ELECTOR_HELP_GLOSSARY "help/glossary.md"
#define ELECTOR_HELP_HOW_TO "help/how-do-i.md"

typedef struct
{
  const ElectorHelpPage *page;
  const ElectorHelpBlock *heading; /* NULL means the top of the page. */
} ElectorHelpLocation;

const GPtrArray *elector_help_get_pages (void);
const ElectorHelpPage *elector_help_find_page (const char *path);
const ElectorHelpPage *elector_help_find_algorithm (const ElectorProtocol *protocol);
gboolean elector_help_resolve (const ElectorHelpPage *from, const char *link, ElectorHelpLocation *location);
