# post_dumps.sh
# Posts the dump of each scenario of a suite to an oracle. Ends with 1 unless all of them match.
set -f
: "${ORACLE:?}" "${LAB:?}" "${PROGRAM:?}" "${SUITE:=published}"
url="${ORACLE%/}/v1/labs/$LAB"
work=$(mktemp -d) || exit 1
trap 'rm -rf "$work"' EXIT

# ask FILE PATTERN CURL_ARGUMENTS: saves the oracle's answer, whose first line must match the pattern, if there is one.
# Tries again after 429, 5xx or a lost connection.
ask() {
  for pause in 1 2 4 none; do
    http=$(curl -sS --max-time 120 -D "$work/headers" -o "$work/body" -w 'HTTP %{http_code} %{content_type}' "${@:3}") ||
      http="curl failed"
    if [ -n "$2" ]; then [[ $http == "HTTP 200"* && $(head -n 1 "$work/body") =~ $2 ]]
    else [[ $http == "HTTP 200 application/octet-stream" ]]; fi && mv "$work/body" "$work/$1" && return 0
    [[ $pause != none && $http =~ 429|HTTP.5|failed ]] || break
    retry_after=$(sed -En 's/^[Rr]etry-[Aa]fter: *([12]?[0-9]{1,2})[[:space:]]*$/\1/p' "$work/headers")
    sleep "${retry_after:-$pause}"
  done
  if [[ $http == *problem+json* ]]; then echo "the oracle gave no $1: $(<"$work/body")"
  else echo "no answer from the oracle for the $1: $http"; fi
  return 1
}
about_suite() { sed -n "s/^$1 //p" "$work/suite"; }

ask suite '^total [1-9][0-9]*$' "$url/suites/$SUITE?format=job" || exit 1
passed=0 failed=0 refused=0 unanswered=0 undiagnosed=0
while ((unanswered < 3)) && read -r kind id flags; do
  [[ $kind == case || $kind == accept || $kind == reject ]] || continue
  words=() code=0 # The oracle has split the flags: each word is a colon, then text with \xHH escapes.
  for word in $flags; do printf -v word %b "$word"; words+=("${word#:}"); done
  scenario=$id stdin=/dev/null command=($PROGRAM) place='{input}'
  if [ "$kind" = case ]; then command+=("${words[@]}")
  else # The words are the case's name, the path of its input, and a name for that file.
    id=${words[0]} input=$work/${words[2]}
    ask "${words[2]}" '' "${ORACLE%/}${words[1]}" || { echo "UNCHECKED  $id"; ((++unanswered)); continue; }
    if [[ $PROGRAM == *"$place"* ]]; then command=("${command[@]//$place/$input}"); else stdin=$input; fi
  fi
  "${command[@]}" <"$stdin" >"$work/dump" 2>"$work/stderr" || code=$?
  case $kind:$code in
    case:* | accept:0 | *:12[4679] | *:1[3-8]? | *:19[0-2]) ;; # A timeout, a failed start or a signal is no rejection.
    reject:0) echo "FAILED  $id: the program accepted an invalid input"; ((++failed)); continue ;;
    reject:*) echo "ok  $id"; ((++passed)); continue ;;
    *) cat "$work/stderr" >&2; echo "FAILED  $id: the program rejected a valid input (exit code $code)"; ((++failed)); continue ;;
  esac
  if ((code == 2)) && ! grep -q '^goroutine ' "$work/stderr"; then # A panic in Go ends with 2 too.
    ((refused++)) || cat "$work/stderr" >&2
    echo "REFUSED  $id: exit code 2"; continue
  fi
  cat "$work/stderr" >&2
  ((code == 0)) || { echo "CRASHED  $id: exit code $code"; ((++failed)); continue; }

  # The verdict is asked for alone, because a server may end the search for the cause.
  verify="$url/verify?scenario=$scenario&format=text"
  ask verdict '^[A-Z-]+  ' --data-binary @"$work/dump" "$verify&diagnosis=0" || { echo "UNCHECKED  $id"; ((++unanswered)); continue; }
  if [[ $(<"$work/verdict") == MATCH* ]]; then echo "ok  $id"; ((++passed)); continue; fi
  echo "FAILED  $id"; ((++failed))
  if ((undiagnosed < 3)) && ask cause '^[A-Z-]+  ' --data-binary @"$work/dump" "$verify"; then cat "$work/cause"
  else cat "$work/verdict"; ((++undiagnosed)); fi
done <"$work/suite"

total=$(about_suite total)
((refused == 0)) || about_suite if-refused
[ "$passed" != "$total" ] || about_suite if-passed
echo "$passed of $total passed, $failed failed, $((total - passed - failed)) not checked"
[ "$passed" = "$total" ]
