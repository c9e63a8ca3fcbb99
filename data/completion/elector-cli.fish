# SPDX-License-Identifier: GPL-3.0-or-later
# Fish completion for elector-cli, which supplies the candidates itself.

function __elector_cli_candidates
    set -l words (commandline -opc)
    set -l word (commandline -ct)
    set -l program $words[1]
    set -e words[1]
    $program --complete $words "$word" 2>/dev/null
end

complete -c elector-cli -f -a '(__elector_cli_candidates | string match -v :files)'
complete -c elector-cli -n '__elector_cli_candidates | string match -q :files' -F
