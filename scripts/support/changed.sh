# Tells whether something must be built again. Others source this file.

# sources PATH...: the files there, without generated ones.
sources() { find "$@" -type f -not -path '*/generated/*'; }

# contents PATH...: a checksum of these files.
contents() { sources "$@" | LC_ALL=C sort | tr '\n' '\0' | xargs -0 cat | cksum; }

# untouched STAMP PATH...: whether no file there is newer than STAMP. If the clock was set back, that says nothing: then STAMP is
# newer than a file that is made here.
untouched() {
  local stamp=$1
  shift
  [ -f "$stamp" ] && [ ! "$stamp" -nt /dev/fd/3 ] 3<<<"" && [ -z "$(sources "$@" -newer "$stamp" -print -quit)" ]
}

# changed STAMP PATH...: whether the files there differ from those whose checksum STAMP has.
changed() {
  [ -f "$1" ] || return 0
  ! untouched "$@" && [ "$(contents "${@:2}")" != "$(cat "$1")" ]
}
