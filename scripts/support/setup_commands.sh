# shellcheck shell=bash
# shellcheck disable=SC2154 # bin/assay sets these variables.
# Builds the CLI, and writes its sources' checksum to $built. bin/assay sources this file from the
# repository root. It installs only the packages that the CLI needs, unless Node is too old for
# them. Then it runs the full installation, which includes a newer Node.
. scripts/support/installing.sh

own=node_modules/node/bin/node

is_built() { ! changed "$built" "${sources[@]}"; }

build() {
  local sum
  sum=$(contents "${sources[@]}")
  # Don't replace an up-to-date bundle: tests may be running it.
  if [ -x "$own" ] && ! changed "$bundle_stamp" "${bundled[@]}"; then
    "$own" -e 'import("./src/build/build_mutants.ts").then(({ buildMutants }) => buildMutants())'
  else
    "$node" scripts/support/build_commands.js
  fi && mkdir -p "$(dirname "$built")" && printf '%s' "$sum" >"$built"
}

if [ -x "$own" ]; then
  once is_built build
elif ! require_npm; then
  return 2
elif is_node_recent; then
  once is_built build
else
  . scripts/support/setup.sh
fi
