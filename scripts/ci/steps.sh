# shellcheck shell=bash
# Runs the steps of a check and counts them. Other scripts source this file.

# Share compiled code between Node processes.
export NODE_COMPILE_CACHE="$PWD/build/compile-cache"

passed=0
failed=0
failures=()

# step NAME COMMAND...: runs a command as one check, and prints its duration.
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

# Removes colour codes unless stdout is a terminal. vitest's --no-color leaves them in diffs, and
# NO_COLOR would affect the tests themselves.
plain_unless_terminal() {
  if [ -t 1 ]; then cat; else LC_ALL=C sed -u $'s/\e\\[[0-9;]*m//g'; fi
}

# tags_filter KIND: prints the vitest filter for a kind of test. Whatever its tags, a test is exactly
# one of quick, integration and deep. not_deep is the first two together.
tags_filter() {
  case $1 in
    quick) echo '!deep && !integration' ;;
    integration) echo '!deep && integration' ;;
    not_deep) echo '!deep' ;;
    *) echo "$1" ;;
  esac
}

# tests KIND GROUP...: runs the tests of that kind, counting each as one check. A group is a
# comma-separated list of vitest projects. List the slowest group first. Group a project alike in
# every stage, because unrun_tests.ts pairs the stages' reports by group.
tests() {
  local kind=$1 start=$SECONDS filter tests_passed tests_failed failure group project pids=() reports=()
  local folder="build/tests/$kind" options=(--reporter=./scripts/ci/progress_reporter.ts --reporter=json)
  shift
  filter=$(tags_filter "$kind")
  options+=(--tags-filter="$filter")
  echo "--- $kind tests: $*"
  mkdir -p "$folder"
  # Run the groups in parallel. The first gets one worker per core. The others get fewer, because
  # each worker has to load and optimise the same code again.
  for group; do
    local projects=() workers=25%
    if [ "$group" = "$1" ]; then workers=100%; fi
    for project in ${group//,/ }; do projects+=(--project "$project"); done
    reports+=("$folder/$group.json")
    rm -f "$folder/$group.json"
    # Filter out the warning that workerd prints whenever a test reads NDJSON as text.
    vitest run "${projects[@]}" "${options[@]}" --maxWorkers="$workers" --outputFile.json="$folder/$group.json" 2>&1 |
      grep --line-buffered -av -e '^JSON report written' -e '^console warning; message = Called .text() on an HTTP body' | plain_unless_terminal &
    pids+=("$!")
  done
  wait "${pids[@]}" || true
  {
    read -r tests_passed tests_failed
    while IFS= read -r failure; do failures+=("$failure"); done
  } < <(node scripts/ci/totals.ts "$filter" "${reports[@]}")
  passed=$((passed + tests_passed))
  failed=$((failed + tests_failed))
  echo "    $((SECONDS - start)) s: $tests_passed passed, $tests_failed failed"
}

# counted NAME COMMAND...: runs a command, and adds up its `NAME: N passed, N failed` line.
counted() {
  local name=$1 start=$SECONDS log="build/$1.log" status=0 own_passed own_failed
  shift
  echo "--- $name"
  mkdir -p build
  "$@" 2>&1 | tee "$log" || status=$?
  # Count one failure if the totals are missing, or if the command failed without reporting any.
  read -r own_passed own_failed < <(sed -nE "s/^$name: ([0-9]+) passed, ([0-9]+) failed$/\\1 \\2/p" "$log" | tail -n 1) ||
    { own_passed=0 own_failed=1; }
  if [ "$status" != 0 ] && [ "$own_failed" = 0 ]; then own_failed=1; fi
  if [ "$own_failed" != 0 ]; then failures+=("$name: see $log"); fi
  passed=$((passed + own_passed))
  failed=$((failed + own_failed))
  echo "    $((SECONDS - start)) s"
}

# count_separately FUNCTION: runs a function of steps, and prints only its own totals.
count_separately() {
  local passed=0 failed=0 failures=()
  "$1"
  finish "$1"
}

# side_by_side FIRST SECOND: runs two functions of steps in parallel, printing SECOND's output last.
side_by_side() {
  local output="build/$2.out"
  mkdir -p build
  count_separately "$2" >"$output" 2>&1 &
  local pid=$!
  "$1"
  wait "$pid" || true
  counted "$2" cat "$output"
}

# finish NAME: prints the failed checks and the totals, and fails if any check did.
finish() {
  if [ "${#failures[@]}" != 0 ]; then printf 'failed check: %s\n' "${failures[@]}"; fi
  echo "$1 took $SECONDS s"
  echo "$1: $passed passed, $failed failed"
  [ "$failed" = 0 ]
}
