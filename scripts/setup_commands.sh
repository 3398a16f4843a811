# Builds what the command line runs, and writes the checksum of its sources to $built. bin/assay sources it from the repository's
# root. Without all packages, the few that the command line needs are installed. A Node that is too old for them gets all, and with
# them a newer Node.
. scripts/support/installing.sh

own=node_modules/node/bin/node

is_built() { ! changed "$built" "${sources[@]}"; }

build() {
  local sum
  sum=$(contents "${sources[@]}")
  # Tests may be running a fresh bundle, so it stays.
  if [ -x "$own" ] && untouched "$bundle" "${bundled[@]}"; then
    "$own" -e 'import("./src/build/build_mutants.ts").then(({ buildMutants }) => buildMutants())'
  else
    "$node" scripts/support/build_commands.js
  fi && mkdir -p "$(dirname "$built")" && printf '%s' "$sum" >"$built"
}

is_recent='const [major, minor] = process.versions.node.split(".").map(Number);
process.exit(major > 22 || (major === 22 && minor >= 12) || (major === 20 && minor >= 19) ? 0 : 1)'
if [ -x "$own" ] || node -e "$is_recent"; then
  once is_built build || return 2
else
  . scripts/setup.sh
fi
