#!/usr/bin/env bash
# Installs all packages once, including a pinned Node (the npm package `node`). Needs bash, npm and
# Node 18. Source it from the repository root. setup_commands.sh installs only what the CLI needs.
. scripts/support/installing.sh
. scripts/support/installation_record.sh

installed() { is_recorded . || record_installation 2>/dev/null; }

install_all() {
  # Remove the pinned Node first: `npm run` puts it on PATH, and `npm ci` is about to delete it.
  rm -f node_modules/.bin/node node_modules/.installed
  hash -r
  require_npm || return
  local npm=npm
  if ! is_node_recent; then
    fetch_node || return
    npm=npm_on_fetched_node
  fi
  echo "installing all pinned packages, including the Workers runtime and test tools (npm ci) ..."
  # These flags override the user's settings and any inherited from a parent npm, such as --dry-run.
  # If the clone is a member of an npm workspace, npm would otherwise install that project instead.
  "$npm" ci --workspaces=false --engine-strict=false --include=dev --include=optional --ignore-scripts=false \
    --dry-run=false --no-audit --no-fund --loglevel=error &&
    record_installation
}

once installed install_all || return 2

export PATH="$PWD/node_modules/.bin:$PATH"
export WRANGLER_SEND_METRICS=false
export WRANGLER_HIDE_BANNER=true
export CLOUDFLARE_CF_FETCH_ENABLED=false

# The tests run the curl job and change folders, so a user's settings for either must not reach them.
unset ORACLE LAB PROGRAM SUITE REQUIRE WITHOUT TIMEOUT ASSAY_HEADERS CDPATH
# A proxy can't reach the oracles that scripts and tests start. `*` works only as the whole list.
no_proxy=${no_proxy:-${NO_PROXY:-}}
if [ "$no_proxy" != '*' ]; then no_proxy=127.0.0.1,localhost,::1${no_proxy:+,$no_proxy}; fi
export no_proxy NO_PROXY=$no_proxy
