# shellcheck shell=bash
# Installs system packages. Other scripts source this file.

has() { command -v "$1" >/dev/null 2>&1; }

# apt_command PREFIX PACKAGE...: prints the install command. PREFIX is empty, or ends with a space.
apt_command() { echo "$1apt-get update -qq && $1apt-get install -y -qq --no-install-recommends ${*:2}"; }

# install_advice PACKAGE...: prints how the user can install the packages.
install_advice() {
  local prefix='sudo '
  if [ "$(id -u)" = 0 ]; then prefix=; fi
  if has apt-get; then
    printf 'To install the missing packages, run:\n  %s\n' "$(apt_command "$prefix" "$@")"
  else
    echo "Install your system's equivalents of these Debian packages: $*"
  fi
}

# apt_install PACKAGE...: installs the packages as root, or with sudo in CI; otherwise prints advice
# and fails. It never uses sudo on a developer's machine, where a cached password would let it
# change the system unasked.
apt_install() {
  local line=
  if [ "$(id -u)" = 0 ]; then
    line=$(apt_command '' "$@")
  elif [[ ! ${CI:-} =~ ^(0|false)?$ ]] && has sudo; then
    # sudo clears the environment, so pass the variable through env, unless sudoers allows only apt-get.
    local prefix='sudo -n '
    if sudo -n env true >/dev/null 2>&1; then prefix+='env DEBIAN_FRONTEND=noninteractive '; fi
    line=$(apt_command "$prefix" "$@")
  fi
  if [ -n "$line" ] && has apt-get; then
    echo "installing: $line"
    DEBIAN_FRONTEND=noninteractive "$BASH" -c "$line" </dev/null >/dev/null && return
  fi
  install_advice "$@" >&2
  return 2
}
