#!/usr/bin/env bash
# Runs the quick CLI and web UI tests, the longer checks of the ports and examples, and the checks
# of generated files that no test covers. Needs Python, the compilers for cross_test.sh, gdb,
# shellcheck and Chromium, and installs all but Python if it can. Ends with `=== OK ===`.
set -euo pipefail
cd "$(dirname "$0")/.."
bash scripts/ci/setup_tools.sh
. scripts/support/setup_compilers.sh
. scripts/support/setup.sh
. scripts/ci/steps.sh

quick_tests() {
  tests quick shells,alone,package page
}

other_checks() {
  step "deployment dry run" node scripts/ci/dry_run.ts
  step "bindings" node scripts/ci/bindings.ts --check
  counted deep_exam node scripts/exam/deep_exam.ts examples life depot vectors jobs cross
}

step "shellcheck" shellcheck conformance/examples/post_dumps.sh
# Build once, before the later steps need the result.
step "build" node scripts/build.ts
# Run this before the tests, because it builds the programs that they run.
counted deep_exam node scripts/exam/deep_exam.ts unit
side_by_side quick_tests other_checks
echo "not run here: the tests tagged deep (npm run deep)"
finish integration
echo "=== OK ==="
