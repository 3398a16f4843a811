# Runs the steps of a check and counts them. Other scripts source this file.

# Node processes share what they have compiled.
export NODE_COMPILE_CACHE="$PWD/build/compile-cache"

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

# Removes colour codes unless stdout is a terminal. vitest's --no-color leaves them in diffs, and NO_COLOR would reach the tests.
plain_unless_terminal() {
  if [ -t 1 ]; then cat; else LC_ALL=C sed -u $'s/\e\\[[0-9;]*m//g'; fi
}

# tests quick|TAG GROUP...: runs the tests of that kind. Each counts as one check. A group is projects of vitest, with commas.
# Name the longest group first.
tests() {
  local kind=$1 start=$SECONDS tests_passed tests_failed failure group project pids=() reports=()
  local folder="build/tests/$kind" options=(--reporter=./scripts/ci/progress_reporter.ts --reporter=json)
  shift
  case $kind in
    quick) options+=(--tags-filter='!deep') ;;
    *) options+=(--tags-filter="$kind") ;;
  esac
  echo "--- $kind tests: $*"
  mkdir -p "$folder"
  # The groups run side by side. The first gets a process for each core. The others get fewer, because each process loads and
  # optimizes the same code again.
  for group; do
    local projects=() workers=25%
    if [ "$group" = "$1" ]; then workers=100%; fi
    for project in ${group//,/ }; do projects+=(--project "$project"); done
    reports+=("$folder/$group.json")
    rm -f "$folder/$group.json"
    # workerd warns whenever a test reads NDJSON as text.
    vitest run "${projects[@]}" "${options[@]}" --maxWorkers="$workers" --outputFile.json="$folder/$group.json" 2>&1 |
      grep --line-buffered -av -e '^JSON report written' -e '^console warning; message = Called .text() on an HTTP body' | plain_unless_terminal &
    pids+=("$!")
  done
  wait "${pids[@]}" || true
  {
    read -r tests_passed tests_failed
    while IFS= read -r failure; do failures+=("$failure"); done
  } < <(node scripts/ci/totals.ts "$kind" "${reports[@]}")
  passed=$((passed + tests_passed))
  failed=$((failed + tests_failed))
  echo "    $((SECONDS - start)) s: $tests_passed passed, $tests_failed failed"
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

# side_by_side FIRST SECOND: runs two functions that consist of steps at the same time. The output of the second comes last.
side_by_side() {
  local output="build/$2.out"
  mkdir -p build
  (
    passed=0 failed=0 failures=()
    "$2"
    finish "$2"
  ) >"$output" 2>&1 &
  local pid=$!
  "$1"
  wait "$pid" || true
  counted "$2" cat "$output"
}

# finish NAME: names the checks that failed, prints the totals, and fails if there are any.
finish() {
  if [ "${#failures[@]}" != 0 ]; then printf 'failed check: %s\n' "${failures[@]}"; fi
  echo "$1 took $SECONDS s"
  echo "$1: $passed passed, $failed failed"
  [ "$failed" = 0 ]
}
