# SPDX-License-Identifier: GPL-3.0-or-later
# Bash completion for elector-cli, which supplies the candidates itself.
# shellcheck shell=bash

_elector_cli() {
  local line=${COMP_LINE:0:COMP_POINT} candidate word head=''
  local -a words

  # COMP_WORDS is split at "=", so the line is split again at spaces only.
  read -ra words <<<"$line"
  if [[ $line == *[[:space:]] ]]; then
    words+=('')
  fi
  word=${words[${#words[@]} - 1]}
  # Readline replaces only the part after the last "=".
  if [[ $word == *=* && $COMP_WORDBREAKS == *=* ]]; then
    head=${word%=*}=
  fi

  COMPREPLY=()
  while IFS=$'\t' read -r candidate _; do
    if [[ $candidate == :files ]]; then
      compopt -o filenames -o default
      mapfile -t -O "${#COMPREPLY[@]}" COMPREPLY < <(compgen -f -- "${word#"$head"}")
    else
      COMPREPLY+=("${candidate#"$head"}")
    fi
  done < <("${1/#\~/$HOME}" --complete "${words[@]:1}" 2>/dev/null)

  if [[ ${#COMPREPLY[@]} -eq 1 && ${COMPREPLY[0]} == *= ]]; then
    compopt -o nospace
  fi
}

complete -F _elector_cli elector-cli
