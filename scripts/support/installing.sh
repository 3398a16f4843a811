# Code shared by setup.sh and setup_commands.sh, which source this file from the repository's root.

if ! command -v npm >/dev/null 2>&1; then
  if [ "$(id -u)" = 0 ] && command -v apt-get >/dev/null 2>&1; then
    apt-get update -qq && apt-get install -y -qq npm
  else
    echo "npm is missing: install Node.js with npm (https://nodejs.org), then run this again" >&2
    exit 2
  fi
fi

# Waits for the process that has locked descriptor 9. The lock ends with that process. macOS has no flock.
lock() {
  if command -v flock >/dev/null 2>&1; then
    flock -n 9 || { echo "waiting for the installation that runs already ..." && flock 9; }
  else
    perl -e 'open my $file, ">&=", 9 and flock $file, 2'
  fi
}

# once DONE WORK: runs WORK unless DONE succeeds. Two installations at the same time would delete each other's files.
once() {
  "$1" && return
  if ! mkdir -p build 2>/dev/null || [ ! -w build ]; then
    echo "$PWD is read-only, and something must be installed or built there first: run this as its owner, or in a copy" >&2
    return 2
  fi
  exec 9>build/setup.lock
  lock || true
  "$1" || "$2" 9>&- || return 2
  exec 9>&-
}
