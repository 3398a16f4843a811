# shellcheck shell=bash
# Checks that all packages are installed, without starting Node. Other scripts source this file.
#
# The record is node_modules/.installed. Its first two lines are the checksums of our lock file and
# of npm's list of installed packages. The other lines are the files that the packages need.

lock_checksums() { cksum package-lock.json node_modules/.package-lock.json; }

# is_recorded ROOT: whether the record in that clone is current, and all of its files still exist.
is_recorded() (
  cd "$1" && [ node_modules/.bin/node -ef node_modules/node/bin/node ] || exit
  {
    read -r ours && read -r npms && [ "$ours"$'\n'"$npms" = "$(lock_checksums)" ] || exit
    while read -r file; do [ -e "$file" ] || exit; done
  } <node_modules/.installed
) 2>/dev/null

# Checks every package against the lock file, and writes the record. Run it in the repository root.
record_installation() {
  local files record=node_modules/.installed
  if [ ! node_modules/.bin/node -ef node_modules/node/bin/node ]; then
    echo "npm didn't install the pinned Node; check your registry, then try again" >&2
    return 1
  fi
  files=$(node_modules/.bin/node scripts/support/installed.js) || return
  # A read-only clone gets no record, so it is checked in full every time.
  { printf '%s\n' "$(lock_checksums)" "$files" >"$record.$$" && mv "$record.$$" "$record"; } 2>/dev/null || true
}
