#!/usr/bin/env bash
# The quick tests of the command line and of the web UI, the longer checks of the ports, the examples, and the checks of generated files
# that no test covers. Needs Python, the compilers of cross_test.sh, gdb, shellcheck and a Chromium. It installs all but Python if it can.
# Ends with `=== OK ===`.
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
# Once, before all that follows needs it.
step "build" node scripts/build.ts
# Not beside the tests, because this builds the programs that they run.
counted deep_exam node scripts/exam/deep_exam.ts unit
side_by_side quick_tests other_checks
echo "not run here: the tests tagged deep (npm run deep)"
finish integration
echo "=== OK ==="
