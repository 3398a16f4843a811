# shellcheck shell=bash
# Functions for installing npm packages. Source this file from the repository root.
. scripts/support/apt.sh

# Fails with a message unless the machine has npm, and a Node that can run the installation.
require_npm() {
  if ! has npm; then
    echo "npm is missing; it comes with Node (https://nodejs.org)" >&2
    apt_install npm || return 2
  fi
  local version
  version=$(node --version) || return 2
  version=${version#v}
  if [ "${version%%.*}" -lt 18 ]; then
    echo "assay needs Node 18 or later; this is Node $version" >&2
    return 2
  fi
}

# Whether Node satisfies every native package's `engines`. If not, npm silently skips the package.
is_node_recent() {
  local major minor
  IFS=v. read -r _ major minor _ < <(node --version)
  ((major > 22 || (major == 22 && minor >= 12) || (major == 20 && minor >= 19)))
}

# fetch_node puts the pinned Node here. It can't be in node_modules, which `npm ci` deletes.
fetched_node=$PWD/build/node/node_modules/node/bin/node

is_node_fetched() { [ -x "$fetched_node" ] && cmp -s package-lock.json build/node/.installed; }

fetch_node() {
  is_node_fetched && return
  require_npm && rm -rf build/node && node scripts/support/install_node.js && cp package-lock.json build/node/.installed
}

# npm_on_fetched_node ARGUMENT...: runs npm on the pinned Node. Changing PATH isn't enough, because
# a version manager's `npm` picks its own Node.
npm_on_fetched_node() {
  local script
  # shellcheck disable=SC2016 # npm's shell expands the variable.
  script=$(npm exec --workspaces=false --offline --loglevel=error --call 'printf %s "$npm_execpath"') &&
    PATH=${fetched_node%/*}:$PATH "$fetched_node" --no-deprecation "$script" "$@"
}

# Locks descriptor 9, waiting if another process holds it. Falls back to perl: macOS has no flock.
lock() {
  if has flock; then
    flock -n 9 || { echo "waiting for another installation to finish ..." && flock 9; }
  else
    perl -e 'open my $file, ">&=", 9 and flock $file, 2'
  fi
}

# once DONE WORK: runs WORK unless DONE succeeds. It takes a lock, because concurrent installations
# would delete each other's files.
once() {
  "$1" && return
  if ! mkdir -p build 2>/dev/null || [ ! -w build ]; then
    echo "can't install or build in $PWD because it is read-only; run this as its owner, or in a copy" >&2
    return 2
  fi
  exec 9>build/setup.lock
  lock || true
  "$1" || "$2" 9>&- || return 2
  exec 9>&-
}
