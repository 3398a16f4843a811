# shellcheck shell=bash
# Functions that check whether a build is stale. Other scripts source this file.

# list_bundled ROOT: sets `bundled` to the paths that the command line's bundle is built from.
list_bundled() {
  # shellcheck disable=SC2034 # The caller reads it.
  bundled=("$1"/{package.json,package-lock.json,src,data,docs/specification,scripts/support/{build_commands,command_chunks}.js})
}

# contents PATH...: prints a checksum of the files under the paths, except generated ones.
contents() { find "$@" -name generated -prune -o -type f -print | LC_ALL=C sort | tr '\n' '\0' | xargs -0 cat | cksum; }

# untouched STAMP PATH...: whether no source has changed since STAMP's time. It compares status
# change times, because tar and rsync restore modification times. Also fails if STAMP is in the
# future, since timestamps are then unreliable.
untouched() {
  local stamp=$1
  shift
  [ ! "$stamp" -nt /dev/fd/3 ] 3<<<"" && [ -z "$(find "$@" -name generated -prune -o -cnewer "$stamp" -print -quit)" ]
}

# changed STAMP PATH...: whether the source files' checksum differs from the one in STAMP. If they
# were only touched or copied, it renews STAMP's time, so that the next check needn't read them.
changed() {
  [ -f "$1" ] || return 0
  untouched "$@" && return 1
  # Take the time first, so that an edit during the checksum counts as later.
  local began=$1.$$ status=0
  { : >"$began"; } 2>/dev/null
  if [ "$(contents "${@:2}")" = "$(cat "$1")" ]; then
    touch -r "$began" "$1" 2>/dev/null
    status=1
  fi
  rm -f "$began"
  return $status
}
