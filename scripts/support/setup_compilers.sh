# shellcheck shell=bash
# Installs the ports' compilers if they are missing, and puts a recent Go on PATH. Source it from
# the repository root. It never fails: scripts/exam/ports.ts checks the versions, and a port without
# a compiler counts as not run.
. scripts/support/apt.sh

missing_packages=()
has cargo || missing_packages+=(cargo)
has go || missing_packages+=(golang-go)
has g++ || missing_packages+=(g++)
has make || [[ ${CMAKE_GENERATOR:-} == Ninja* ]] || missing_packages+=(make)
has cmake || missing_packages+=(cmake)

# cross_test.ts repeats the advice at the end of its log.
export INSTALL_ADVICE=
if [ "${#missing_packages[@]}" != 0 ] && ! apt_install "${missing_packages[@]}"; then
  INSTALL_ADVICE=$(install_advice "${missing_packages[@]}")
fi

if has go && go_root=$(bash scripts/support/fetch_go.sh) && [ -n "$go_root" ]; then
  export GOROOT=$go_root PATH=$go_root/bin:$PATH
fi
