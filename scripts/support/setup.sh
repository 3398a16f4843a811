#!/usr/bin/env bash
# Installs all packages of the repository once. Other scripts source it from the repository's root. Needs bash and npm, and
# installs its own Node (the npm package `node`), so an old one on the machine is fine. What only the command line needs comes from
# scripts/support/setup_commands.sh.
. scripts/support/installing.sh

installed() {
  [ -x node_modules/.bin/node ] && node_modules/.bin/node scripts/support/installed.js 2>/dev/null
}

install_all() {
  echo "installing all pinned packages, with the Workers runtime and the tests' tools (npm ci) ..."
  # The flags override settings inherited from the npm that runs this script, such as --dry-run.
  npm ci --include=dev --ignore-scripts=false --dry-run=false --no-audit --no-fund --loglevel=error
}

once installed install_all || return 2
# bin/assay only compares this file, because checking every package would double its startup time.
if ! cmp -s package-lock.json node_modules/.installed; then
  { rm -f node_modules/.installed && cp package-lock.json node_modules/.installed; } 2>/dev/null || true
fi

export PATH="$PWD/node_modules/.bin:$PATH"
export WRANGLER_SEND_METRICS=false
export WRANGLER_HIDE_BANNER=true
export CLOUDFLARE_CF_FETCH_ENABLED=false
