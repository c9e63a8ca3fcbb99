/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The output of "elector-cli list --format=json". */

#pragma once

void elector_cli_print_list_json (void);
