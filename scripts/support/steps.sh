# Runs the steps of a check and counts them. Other scripts source this file.

passed=0
failed=0
failures=()

# step NAME COMMAND...: runs a command that counts as one check, and prints how many seconds it took.
step() {
  local name=$1 start=$SECONDS
  shift
  echo "--- $name"
  if "$@"; then
    passed=$((passed + 1))
    echo "    $((SECONDS - start)) s"
  else
    failed=$((failed + 1))
    failures+=("$name")
    echo "    FAILED after $((SECONDS - start)) s"
  fi
}

# tests quick|deep: runs the tests of that kind. Each counts as one check.
tests() {
  local kind=$1 start=$SECONDS tests_passed tests_failed left failure
  local options=(--maxWorkers=1 --hideSkippedTests --reporter=default --reporter=json --tags-filter="$([ "$kind" = deep ] || echo '!')deep")
  echo "--- $kind tests"
  mkdir -p build
  rm -f build/tests_{cli,core,web}.json
  # Three groups run side by side, with one process per project: a second would load and optimize the same code again.
  vitest run --project core "${options[@]}" --outputFile.json=build/tests_core.json >build/tests_core.log 2>&1 &
  local core=$!
  vitest run --project page --project worker "${options[@]}" --outputFile.json=build/tests_web.json >build/tests_web.log 2>&1 &
  vitest run --project '!core' --project '!page' --project '!worker' "${options[@]}" --outputFile.json=build/tests_cli.json || true
  wait "$core" "$!" || true
  # workerd warns whenever a test reads NDJSON as text.
  sed '/^console warning; message = Called .text() on an HTTP body/d' build/tests_{core,web}.log
  {
    read -r tests_passed tests_failed left
    while IFS= read -r failure; do failures+=("$failure"); done
  } < <(node scripts/support/totals.ts "$kind" build/tests_{cli,core,web}.json)
  passed=$((passed + tests_passed))
  failed=$((failed + tests_failed))
  echo "    $((SECONDS - start)) s: $tests_passed passed, $tests_failed failed"
  if [ "$kind" = quick ]; then echo "    $left slow tests did not run here; npm run deep and .ci/run run them"; fi
}

# counted NAME COMMAND...: runs a command that prints its own totals, `NAME: N passed, N failed`, and adds them.
counted() {
  local name=$1 start=$SECONDS log="build/$1.log" status=0 own_passed own_failed
  shift
  echo "--- $name"
  mkdir -p build
  "$@" 2>&1 | tee "$log" || status=$?
  # Without totals, or with an exit code but no counted failure, it has failed.
  read -r own_passed own_failed < <(sed -nE "s/^$name: ([0-9]+) passed, ([0-9]+) failed$/\\1 \\2/p" "$log" | tail -n 1) ||
    { own_passed=0 own_failed=1; }
  if [ "$status" != 0 ] && [ "$own_failed" = 0 ]; then own_failed=1; fi
  if [ "$own_failed" != 0 ]; then failures+=("$name: see $log"); fi
  passed=$((passed + own_passed))
  failed=$((failed + own_failed))
  echo "    $((SECONDS - start)) s"
}

# finish NAME: names the checks that failed, prints the totals, and fails if there are any.
finish() {
  if [ "${#failures[@]}" != 0 ]; then printf 'failed check: %s\n' "${failures[@]}"; fi
  echo "$1 took $SECONDS s"
  echo "$1: $passed passed, $failed failed"
  [ "$failed" = 0 ]
}
