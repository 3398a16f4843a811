#!/usr/bin/env bash
# `npm run nightly [-- CHECK…]`: the checks that .ci/run leaves out, by default all of them, which
# takes hours. nightly.yml gives each its own job and timeout. Needs the same tools as
# cross_test.sh, plus Clang 19 with libc++, Go 1.26 and Firefox. Ends with `=== OK ===`.
set -euo pipefail
unset CDPATH
cd "$(dirname "$0")/../.."

CHECKS=(startup causes judge laws exhaustive sanitizers mistakes planted clang client firefox)
[ $# != 0 ] || set -- "${CHECKS[@]}"
for check; do
  for known in "${CHECKS[@]}"; do [ "$check" != "$known" ] || continue 2; done
  echo "unknown check: $check; choose from: ${CHECKS[*]}" >&2
  exit 2
done

. scripts/support/setup_compilers.sh
. scripts/support/setup.sh
. scripts/ci/steps.sh

# Where .ci/run takes a sample, check everything.
export TEST_EXHAUSTIVE=1
seed=${TEST_SEED:-$(date +%s)}

for check; do
  # Print the seed first, so that a job that times out can be repeated.
  case $check in
    judge | laws) echo "$check: seed $seed; to repeat: TEST_SEED=$seed npm run nightly -- $check" ;;
    *) echo "$check: fixed inputs; to repeat: npm run nightly -- $check" ;;
  esac
  case $check in
    startup) step "the Worker starts within its budget" node scripts/bench/main.ts startup ;;
    causes) step "the cause index is current" node scripts/causes/main.ts --check ;;
    judge) counted judge node scripts/diff_judge/main.ts 1000000 --seed "$seed" ;;
    laws) counted laws node scripts/diff_laws/main.ts 100000 --seed "$seed" ;;
    exhaustive) tests exhaustive core,package ;;
    sanitizers | mistakes) counted deep_exam node scripts/ci/deep_exam.ts "$check" ;;
    planted) step "all planted bugs" node scripts/planted/main.ts ;;
    clang) step "cross_test.sh with Clang and libc++" bash scripts/ci/clang.sh ;;
    client) step "a generated Go client" node scripts/ci/generated_client/main.ts ;;
    firefox) counted firefox node scripts/ci/firefox_check.ts ;;
  esac
done
finish nightly
echo "=== OK ==="
