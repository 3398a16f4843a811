#!/usr/bin/env bash
# All tests of the command line and of the web UI. Needs the compilers of cross_test.sh, and Python, gdb, shellcheck and a Chromium.
# It installs the last three if it can. Ends with `=== OK ===`.
set -euo pipefail
cd "$(dirname "$0")/.."
bash scripts/support/setup_browser.sh
for tool in gdb shellcheck; do
  if command -v $tool >/dev/null; then continue; fi
  if [ "$(id -u)" = 0 ] && command -v apt-get >/dev/null; then
    apt-get update -qq && apt-get install -y -qq $tool >/dev/null
  else
    echo "$tool is missing; install it" >&2 && exit 2
  fi
done
. scripts/setup.sh
. scripts/ci/steps.sh

step "shellcheck" shellcheck conformance/examples/post_dumps.sh
# Once, before two groups of tests need it.
step "build" node scripts/build.ts
tests all shells,alone,package page
finish integration
echo "=== OK ==="
