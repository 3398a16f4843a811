#!/usr/bin/env bash
# `npm run nightly`: the checks that take hours. Needs the same tools as cross_test.sh. Ends with
# `=== OK ===`.
set -euo pipefail
cd "$(dirname "$0")/../.."
. scripts/support/setup_compilers.sh
. scripts/support/setup.sh
. scripts/ci/steps.sh

# Where .ci/run takes a sample, check everything.
export TEST_EXHAUSTIVE=1

step "the Worker starts within its budget" node scripts/bench/main.ts startup
counted judge node scripts/judge/main.ts 1000000 --seed "$(date +%s)"
counted laws node scripts/laws/main.ts 100000 --seed "$(date +%s)"
tests exhaustive core,package
counted deep_exam node scripts/exam/deep_exam.ts sanitizers mistakes
step "the cause index is current" node scripts/causes/main.ts --check
step "planted bugs: no wrong cause is called proven" node scripts/planted/main.ts
finish nightly
echo "=== OK ==="
