# post_dumps.sh
# Posts the dump of each scenario of a suite to an oracle. Ends with 1 unless all of them match.
set -f
: "${ORACLE:?}" "${LAB:?}" "${PROGRAM:?}" "${SUITE:=published}"
url="${ORACLE%/}/v1/labs/$LAB"
suite=$(curl -sS --fail-with-body "$url/suites/$SUITE?format=text") || { echo "$suite"; exit 1; }
[ -n "$suite" ] || { echo "no scenarios in $url/suites/$SUITE"; exit 1; }
dump=$(mktemp) || exit 1
trap 'rm -f "$dump"' EXIT
status=0
while IFS=$'\t' read -r flags size sha256 id; do
  words=() # xargs reads quotes, and expands nothing
  while IFS= read -rd '' word; do words+=("$word"); done < <(xargs printf '%s\0' <<<"$flags --dump")
  $PROGRAM "${words[@]}" </dev/null >"$dump" || { echo "CRASHED  $id: exit code $?"; status=1; continue; }
  report=$(curl -sS --data-binary @"$dump" "$url/verify?scenario=$id&format=text") || report="no answer"
  if [[ $report == MATCH* ]]; then echo "ok  $id"; else echo "FAILED  $id"; echo "$report"; status=1; fi
done <<<"$suite"
exit $status
