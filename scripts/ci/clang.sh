#!/usr/bin/env bash
# Runs cross_test.sh with a Mac's C++ toolchain: g++ is Clang, and its library is libc++. Installs
# Clang 19 if there is no suitable one. Run it from the repository root.
set -euo pipefail
. scripts/support/apt.sh

MIN_VERSION=19

# Prints the path of a Clang that is recent enough, as is its libc++.
find_clang() {
  local name
  for name in "clang++-$MIN_VERSION" $(compgen -c clang++); do
    "$name" -stdlib=libc++ -fsyntax-only -x c++ - 2>/dev/null <<END || continue
#include <version>
static_assert(__clang_major__ >= $MIN_VERSION && _LIBCPP_VERSION >= $MIN_VERSION * 10000, "");
END
    command -v "$name"
    return
  done
  return 1
}

if ! clang=$(find_clang); then
  echo "Clang $MIN_VERSION or later, with libc++, is missing"
  apt_install "clang-$MIN_VERSION" "libc++-$MIN_VERSION-dev" "libc++abi-$MIN_VERSION-dev"
  clang=$(find_clang)
fi

port=$PWD/conformance/ports/cpp
mkdir -p "$port/build"
builds=$(mktemp -d "$port/build/clang.XXXXXX")
trap 'rm -rf "$builds"' EXIT
mkdir "$builds/bin"
printf '#!/usr/bin/env bash\nexec %q -stdlib=libc++ "$@"\n' "$clang" >"$builds/bin/g++"
chmod +x "$builds/bin/g++"

# CMake prefers c++, which is still GCC, to g++. So set CXX too, and check what it chose.
PATH=$builds/bin:$PATH CXX=$builds/bin/g++ CPP_BUILDS=${builds#"$port/"} bash scripts/cross_test.sh
if ! grep -qsE 'CMAKE_CXX_COMPILER_ID "(Apple)?Clang"' "$builds"/*/CMakeFiles/*/CMakeCXXCompiler.cmake; then
  echo "CMake didn't identify the compiler as Clang, so this run doesn't count" >&2
  exit 1
fi
echo "CMake identified Clang: $clang"
