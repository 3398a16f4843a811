#!/usr/bin/env bash
# Runs the quick CLI and web UI tests, the tests tagged integration, the longer checks of the ports
# and examples, and the checks of generated files that no test covers. Needs Python, ShellCheck,
# gdb, Chromium and the compilers for cross_test.sh, and installs all but Python if it can. Ends
# with `=== OK ===`.
set -euo pipefail
unset CDPATH
cd "$(dirname "$0")/.."
bash scripts/ci/setup_tools.sh
. scripts/support/setup_compilers.sh
. scripts/support/setup.sh
. scripts/ci/steps.sh

test_suites() {
  tests not_deep shells,alone,package page
  tests integration core worker commands
}

other_checks() {
  step "deployment dry run" node scripts/ci/dry_run.ts
  step "bindings" node scripts/ci/bindings.ts --check
  counted deep_exam node scripts/ci/deep_exam.ts examples life jobs
}

shopt -s globstar
step "shellcheck" shellcheck .ci/run bin/assay scripts/**/*.sh conformance/examples/*.sh
# Build once, before the later steps need the result.
step "build" node scripts/build.ts
# Run this before the tests, because it builds the programs that they run.
counted deep_exam node scripts/ci/deep_exam.ts unit
side_by_side test_suites other_checks
echo "not run here: the tests tagged deep (npm run deep)"
finish integration
echo "=== OK ==="
