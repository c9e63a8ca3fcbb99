# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=bash
#
# How to build each of Debian's source packages for Windows. A recipe runs in the unpacked source.

# In the order of their dependencies.
# shellcheck disable=SC2034
cli_libraries=(glib2.0 jansson xz-utils libarchive cairo fribidi harfbuzz pango1.0 giflib libimagequant)
# shellcheck disable=SC2034
window_libraries=(gdk-pixbuf libepoxy graphene gtk4 libadwaita-1 libxml2 gtksourceview5 md4c)

# Without the vector intrinsics, windows.h compiles in half the time.
no_intrinsics=-D_X86INTRIN_H_INCLUDED
quick_c_args=-Dc_args="-pipe -isystem /work/prefix/include -Wno-invalid-pch $no_intrinsics"

# PRECOMPILE may list headers to precompile.
with_meson () {
  local -a again=()
  local -x CCACHE_DISABLE=1

  [ ! -f _windows/build.ninja ] || again=(--reconfigure)
  meson setup _windows "${again[@]}" --cross-file /elector/build-aux/windows/cross.ini \
    --prefix /work/prefix --libdir lib --wrap-mode nofallback --auto-features disabled \
    -Ddebug=false -Doptimization=1 -Dwarning_level=0 -Ddefault_library=shared "$@"
  # shellcheck disable=SC2086
  [ -z "${PRECOMPILE-}" ] || /elector/build-aux/windows/precompile.py _windows $PRECOMPILE
  ninja -C _windows -k 0
  meson install -C _windows --no-rebuild --strip --quiet
}

with_cmake () {
  cmake -B _windows -G Ninja -DCMAKE_SYSTEM_NAME=Windows -DCMAKE_C_COMPILER=x86_64-w64-mingw32ucrt-gcc \
    -DCMAKE_RC_COMPILER=x86_64-w64-mingw32ucrt-windres -DCMAKE_FIND_ROOT_PATH=/work/prefix \
    -DCMAKE_FIND_ROOT_PATH_MODE_{INCLUDE,LIBRARY,PACKAGE}=ONLY -DCMAKE_INSTALL_PREFIX=/work/prefix \
    -DCMAKE_BUILD_TYPE=Release -DCMAKE_C_FLAGS_RELEASE='-O2 -DNDEBUG' -DBUILD_SHARED_LIBS=ON "$@"
  ninja -C _windows install/strip
}

# with_compiler NAME HEADER ARGUMENT...: for a small library whose makefile cannot build a DLL.
with_compiler () {
  local target=$DESTDIR/work/prefix

  mkdir -p "$target"/{bin,include,lib/pkgconfig}
  x86_64-w64-mingw32ucrt-gcc -O2 -DNDEBUG -s -shared -o "$target/bin/lib$1.dll" \
    -Wl,--out-implib,"$target/lib/lib$1.dll.a" "${@:3}"
  cp "$2" "$target/include"
  printf '%s\n' "Name: $1" 'Description: From Debian' "Version: $(cut -d- -f1 debian-version)" \
    "Libs: -L/work/prefix/lib -l$1" >"$target/lib/pkgconfig/$1.pc"
}

# Wine has another error code than Windows for "no console", and GLib's warning about it aborts the program.
recipe_glib2.0 () {
  sed -i 's/\(!= ERROR_INVALID_HANDLE\))/\1 \&\& GetLastError () != ERROR_INVALID_ACCESS)/' glib/gcharset.c
  with_meson -Doptimization=2 -Dtests=false -Dnls=enabled
}

recipe_jansson () {
  with_cmake -DJANSSON_BUILD_SHARED_LIBS=ON -DJANSSON_BUILD_DOCS=OFF -DJANSSON_EXAMPLES=OFF -DJANSSON_WITHOUT_TESTS=ON
}

recipe_xz-utils () {
  with_cmake -DXZ_{NLS,DOC,TOOL_XZ,TOOL_XZDEC,TOOL_LZMADEC,TOOL_LZMAINFO,TOOL_SCRIPTS}=OFF -DBUILD_TESTING=OFF
}

# conda-forge's build would bring OpenSSL and ICU, which are larger than all of GTK.
recipe_libarchive () {
  sed -i 's/(archive_static STATIC \$/(archive_static STATIC EXCLUDE_FROM_ALL $/; s/TARGETS archive_static$/& OPTIONAL/' \
    libarchive/CMakeLists.txt
  with_cmake -DENABLE_{OPENSSL,LIBB2,LZ4,LIBXML2,EXPAT,PCREPOSIX,PCRE2POSIX,ICONV,ACL,XATTR}=OFF \
    -DENABLE_{TAR,CPIO,CAT,UNZIP,TEST,WERROR}=OFF -DCMAKE_C_FLAGS_RELEASE="-O1 -DNDEBUG $no_intrinsics"
}

recipe_cairo () {
  with_meson "$quick_c_args" -D{dwrite,png,zlib,glib}=enabled
}

recipe_fribidi () {
  with_meson -D{docs,bin,tests}=false
}

# A unity build parses the large headers only once.
recipe_harfbuzz () {
  with_meson -Dunity=on -Dunity_size=1000 -D{glib,gdi,directwrite}=enabled -D{tests,utilities}=disabled
}

# Wine garbles the glyphs that DirectWrite draws. There, and only there, Pango takes its fallback to GDI.
recipe_pango1.0 () {
  local is_wine='GetProcAddress (GetModuleHandleA ("ntdll"), "wine_get_version")'

  sed -i "s/= \(pango_win32_font_get_dwrite_font_face\)/= $is_wine ? NULL : \1/" pango/pangocairo-win32font.c
  with_meson "$quick_c_args" -Dcairo=enabled -Dbuild-{testsuite,examples}=false
}

recipe_giflib () {
  with_compiler gif gif_lib.h {dgif_lib,egif_lib,gif_err,gif_hash,gifalloc,openbsd-reallocarray}.c
}

recipe_libimagequant () {
  rm -f example.c
  with_compiler imagequant libimagequant.h ./*.c
}

recipe_gdk-pixbuf () {
  with_meson "$quick_c_args" -D{gif,jpeg}=disabled -Dbuiltin_loaders=png \
    -Drelocatable=true -D{man,tests,installed_tests,gio_sniffing}=false
}

recipe_libepoxy () {
  with_meson "$quick_c_args" -Dtests=false -Dx11=false -Dglx=no -Degl=no
}

recipe_graphene () {
  with_meson -D{tests,installed_tests}=false
}

recipe_gtk4 () {
  PRECOMPILE='gio/gio.h pango/pangocairo.h graphene.h' \
    with_meson "$quick_c_args" -Dbuild-{demos,testsuite,examples,tests}=false -D{x11,wayland}-backend=false \
    -D{media-gstreamer,vulkan}=disabled
}

# AppStream is needed only by the functions *_from_appdata, which Elector does not call.
recipe_libadwaita-1 () {
  perl -0pi -e 's/^#include <appstream.h>\n//m; s/^[^\n]*\n(\w+_from_appdata|get_release_for_version) \(.*?^}\n//msg' \
    src/adw-about-{dialog,window}.c
  sed -i '/^appstream_dep = /,/^)/d; /^  appstream_dep,/d' src/meson.build
  PRECOMPILE=gtk/gtk.h with_meson "$quick_c_args" -D{vapi,tests,examples}=false
}

recipe_libxml2 () {
  with_cmake -DLIBXML2_WITH_{C14N,CATALOG,DEBUG,DOCB,FTP,HTML,HTTP,ICONV,LZMA,MODULES,PROGRAMS,PYTHON}=OFF \
    -DLIBXML2_WITH_{SCHEMATRON,TESTS,XINCLUDE,XPTR,ZLIB}=OFF -DCMAKE_C_FLAGS_RELEASE="-O1 -DNDEBUG $no_intrinsics"
}

recipe_gtksourceview5 () {
  sed -i "/^subdir('tests')/d" meson.build
  PRECOMPILE=gtk/gtk.h with_meson "$quick_c_args" -D{vapi,build-testsuite}=false
}

recipe_md4c () {
  with_cmake -DBUILD_MD2HTML_EXECUTABLE=OFF
}
