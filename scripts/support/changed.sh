# shellcheck shell=bash
# Functions that check whether a build is stale. Other scripts source this file.

# sources PATH...: lists the files under the paths, except generated ones.
sources() { find "$@" -type f -not -path '*/generated/*'; }

# contents PATH...: prints a checksum of the source files under the paths.
contents() { sources "$@" | LC_ALL=C sort | tr '\n' '\0' | xargs -0 cat | cksum; }

# untouched STAMP PATH...: whether no source file is newer than STAMP. Also fails if STAMP is in the
# future, since timestamps are then unreliable.
untouched() {
  local stamp=$1
  shift
  [ -f "$stamp" ] && [ ! "$stamp" -nt /dev/fd/3 ] 3<<<"" && [ -z "$(sources "$@" -newer "$stamp" -print -quit)" ]
}

# changed STAMP PATH...: whether the source files' checksum differs from the one in STAMP.
changed() {
  [ -f "$1" ] || return 0
  ! untouched "$@" && [ "$(contents "${@:2}")" != "$(cat "$1")" ]
}
