# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=bash
#
# Builds Elector against conda-forge's libraries, in _build-archive. The archives and newest-gtk share that build.

scripts=$(cd -- "$(dirname -- "${BASH_SOURCE[0]}")" && pwd)
root=$(cd -- "$scripts/../.." && pwd -P)
work=$root/_build-archive
conda=$work/conda
build=$work/build
toolchain=$conda/bin/x86_64-conda-linux-gnu
werror=false

# The libraries are not pinned, so a new folder gets the newest. The sysroot makes the programs independent of this
# machine's glibc. Python is the newest version whose modules src/script/host/libraries.py knows.
conda_packages=(
  gcc_linux-64 sysroot_linux-64=2.28 patchelf pkg-config
  glib expat zlib libxml2-devel jansson libarchive libseccomp giflib libimagequant python=3.13
  gtk4 libadwaita gtksourceview libsqlite adwaita-icon-theme
)

die () { printf '%s\n' "${0##*/}: $*" >&2; exit 1; }

# Runs a command, and shows its output only if it fails.
quietly () {
  local output
  output=$("$@" 2>&1) || { printf '%s\n' "$output" >&2; die "this failed: $*"; }
}

# conda-forge has no md4c. Debian's needs only the C library.
add_md4c () {
  cp -- "$(pkg-config --variable=includedir md4c)/md4c.h" "$conda/include/"
  cp -- "$(pkg-config --variable=libdir md4c)/libmd4c.so.0" "$conda/lib/"
  ln -sf libmd4c.so.0 "$conda/lib/libmd4c.so"
  printf '%s\n' 'Name: md4c' 'Description: Markdown parser' "Version: $(pkg-config --modversion md4c)" 'Libs: -lmd4c' \
    >"$conda/lib/pkgconfig/md4c.pc"
}

create_environment () {
  [ "$(cat "$work/conda.packages" 2>/dev/null)" != "${conda_packages[*]}" ] || return 0
  command -v micromamba >/dev/null || die 'micromamba is not installed'
  echo 'Installing packages from conda-forge'
  rm -rf "$conda" "$work"/build*
  quietly micromamba create --yes --prefix "$conda" --override-channels --channel conda-forge "${conda_packages[@]}"
  add_md4c
  echo "${conda_packages[*]}" >"$work/conda.packages"
}

# The Python host is compiled to bytecode by the interpreter that will run it.
write_native_file () {
  local ccache=''
  if command -v ccache >/dev/null; then ccache="'ccache', "; fi
  cat >"$work/native.ini" <<EOF
[binaries]
c = [$ccache'$toolchain-gcc']
ar = '$toolchain-ar'
pkgconfig = '$conda/bin/pkg-config'
/usr/bin/python3 = '$conda/bin/python3'

[properties]
pkg_config_libdir = ['$conda/lib/pkgconfig', '$conda/share/pkgconfig']

[built-in options]
c_args = ['-isystem', '$conda/include']
c_link_args = ['-L$conda/lib', '-Wl,-rpath,$conda/lib']
EOF
}

# The arguments are further options for meson setup.
compile () {
  [ "$(uname -sm)" = 'Linux x86_64' ] || die 'this needs Linux on x86_64'
  [[ $root =~ ^[[:alnum:]/._+-]+$ ]] || die "conda-forge's compiler cannot work in $root; use a path without spaces"
  "$root/build-aux/install-deps"
  mkdir -p "$work"
  create_environment
  if [ ! -e "$build/build.ninja" ]; then
    write_native_file
    quietly meson setup "$build" "$root" --native-file "$work/native.ini" --prefix=/opt/elector \
      -Doptimization=2 -Ddebug=false -Dtests=false "$@"
  fi
  # A change of this option compiles everything again, so it also finds the warnings of files that are up to date.
  quietly meson configure "$build" -Dwerror="$werror"
  echo 'Compiling'
  quietly meson compile -C "$build" --ninja-args=-k0
}
