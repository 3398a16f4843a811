#!/usr/bin/env bash
# Installs all packages of the repository once. Other scripts source it from the repository's root. Needs bash, Node 18 and npm,
# and installs its own Node (the npm package `node`). What only the command line needs comes from
# scripts/support/setup_commands.sh.
. scripts/support/installing.sh
. scripts/support/installation_record.sh

installed() { is_recorded . || record_installation 2>/dev/null; }

install_all() {
  # Under `npm run`, PATH leads to the Node of the installation that is about to be deleted.
  rm -f node_modules/.bin/node node_modules/.installed
  hash -r
  require_npm || return
  local npm=npm
  if ! is_node_recent; then
    fetch_node || return
    npm=npm_on_fetched_node
  fi
  echo "installing all pinned packages, including the Workers runtime and test tools (npm ci) ..."
  # The flags override the user's settings, and those inherited from an npm that runs this script, such as --dry-run.
  "$npm" ci --include=dev --include=optional --ignore-scripts=false --dry-run=false --no-audit --no-fund --loglevel=error &&
    record_installation
}

once installed install_all || return 2

export PATH="$PWD/node_modules/.bin:$PATH"
export WRANGLER_SEND_METRICS=false
export WRANGLER_HIDE_BANNER=true
export CLOUDFLARE_CF_FETCH_ENABLED=false
