#!/usr/bin/env bash
# All tests of the command line and of the web UI. Needs the compilers of cross_test.sh, and gdb and a Chromium, which it installs
# if it can. Ends with `=== OK ===`.
set -euo pipefail
cd "$(dirname "$0")/.."
bash scripts/support/setup_browser.sh
if ! command -v gdb >/dev/null; then
  if [ "$(id -u)" = 0 ] && command -v apt-get >/dev/null; then
    apt-get update -qq && apt-get install -y -qq gdb >/dev/null
  else
    echo "gdb is missing: the tests of assay layout need it" >&2 && exit 2
  fi
fi
. scripts/setup.sh
. scripts/ci/steps.sh

# Once, before two groups of tests need it.
step "build" node scripts/build.ts
tests all shells,alone,package page
finish integration
echo "=== OK ==="
