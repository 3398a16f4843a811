#!/usr/bin/env bash
# Checks format, lint and types, and runs the quick tests. Needs bash, npm and a Chromium, which it installs if it can. Ends with
# `=== OK ===`.
set -euo pipefail
cd "$(dirname "$0")/.."
bash scripts/setup_browser.sh &
browser=$!
# If npm is missing, wait for the browser first: both may need apt-get, which only runs once at a time.
command -v npm >/dev/null || wait "$browser" || exit 2
. scripts/setup.sh
. scripts/support/steps.sh

# Node processes share what they have compiled.
export NODE_COMPILE_CACHE="$PWD/build/compile-cache"
# Tests start these. If a build fails here, it fails again in the tests, which say why.
node scripts/build.ts >/dev/null 2>&1 &
build=$!
step "format and lint" biome check --error-on-warnings .
# Several checkers would each check the types that they share.
step "types" tsc -b src/cli src/web --checkers 1
wait "$build" || true
wait "$browser" || { echo "the tests did not run: Chromium is missing" >&2 && exit 2; }
tests quick
finish verify
echo "=== OK ==="
