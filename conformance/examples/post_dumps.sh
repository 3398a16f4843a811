# ORACLE=URL LAB=NAME PROGRAM=COMMAND [SUITE=NAME] bash post_dumps.sh [FORMAT=FILE ...]
# Starts the program as the oracle asks, posts the results, and prints the report. Ends with 1 unless the suite passes.
set -f; shopt -u patsub_replacement 2>/dev/null || true
: "${ORACLE:?}" "${LAB:?}" "${PROGRAM:?}" "${SUITE:=published}"
work=$(mktemp -d) || exit 1
trap 'rm -rf "$work"' EXIT
fail() { echo "$1" >&2; exit 1; }
# Without a command, the oracle's first argument would be run.
[[ $PROGRAM == *[![:space:]]* ]] || fail 'PROGRAM is blank; expected a command, such as ./zabctl'
for report; do [[ $report == ?*=?* ]] || fail "$report: expected FORMAT=FILE, such as junit=assay.xml"; done
sha256=sha256sum; type $sha256 &>/dev/null || sha256='shasum -a 256'
printf %s "$PROGRAM" >"$work/program"

# check_name NAME: a name becomes part of a path and of curl's -F, where / = @ ; and " are syntax.
check_name() {
  [[ $1 =~ ^[A-Za-z0-9][A-Za-z0-9._-]*$ ]] && return
  fail "the oracle sent $(printf %q "$1"), which isn't a plain file name; check ORACLE"
}

# ask PATH FILE HEADER_PATTERN [CURL_ARGUMENTS]: saves an answer. Tries again after 429, 5xx or a lost connection.
ask() {
  for pause in 1 2 4 none; do
    head=$(curl -sS --max-time 120 -D - -o "$2" -w 'HTTP %{http_code}' "${@:4}" "${ORACLE%/}$1") || head='curl failed'
    status=${head##*$'\n'}
    [[ $status == 'HTTP 20'[02] && $head =~ $3 ]] && return
    [[ $pause != none && $status =~ 429|HTTP.5|failed ]] || break
    [[ $head =~ [Rr]etry-[Aa]fter:.([12]?[0-9]{1,2})[^0-9] ]] && pause=${BASH_REMATCH[1]}
    sleep "$pause"
  done
  if [[ $head == *problem+json* ]]; then cat "$2"; else echo "no answer from the oracle: $status"; fi >&2
  return 1
}

# The lines that announce each kind of crash, as patterns for grep.
SANITIZER_LINES="(ERROR|WARNING|SUMMARY): [A-Za-z]+Sanitizer
^==[0-9]+==ABORTING
[.](c|cc|cpp|cxx|h|hh|hpp):[0-9]+:[0-9]+: runtime error: 
^WARNING: DATA RACE"
PANIC_LINES="^panic: 
^goroutine [0-9]+ (gp=.*)?[[]
^thread '.*' ([(][0-9]+[)] )?panicked at "
EXCEPTION_LINES="^(Traceback [(]most recent call last[)]|stack traceback):
^(Exception in thread |Unhandled [Ee]xception|Fatal error: exception )
^(terminate called |libc[+][+]abi.*: terminating)
^(Node[.]js v[0-9]|Bun v[0-9]|(PHP )?(Fatal )?error: +Uncaught )
^[^ ]+:[0-9]+:in .*Error[)]
^signal: "

# excerpt FILE: prints both ends of long error output, after the first report of each kind of crash that they leave out.
excerpt() {
  local LC_ALL=C ends patterns report
  if [ "$(wc -c <"$1")" -le 4096 ]; then tr -d '\0' <"$1"; return; fi
  ends=$({ head -c 2048 "$1"; printf '\n(more is left out here)\n'; tail -c 2048 "$1"; } | LC_ALL=C tr -d '\0')
  for patterns in "$SANITIZER_LINES" "$PANIC_LINES" "$EXCEPTION_LINES"; do
    report=$(LC_ALL=C grep -a -m 1 -A 1 -E "$patterns" "$1" | head -c 1000) || true
    [[ $ends == *"$report"* ]] || printf '%s\n' "$report"
  done
  printf '%s\n' "$ends"
}

# run NAME PERTURBATION OUTPUT :ARGUMENT...: prints the name, the exit code, the start of the output, and the error output.
run() {
  local command=($PROGRAM) stdin=$input code=0 text= word in='{input}' out='{dump}'
  [[ $PROGRAM != *"$in"* ]] || stdin=/dev/null
  command=("${command[@]//$in/$input}"); command=("${command[@]//$out/$work/dump.bin}")
  for word in "${@:4}"; do printf -v word %b "$word"; command+=("${word#:}"); done
  ([ "$2" = - ] || export MALLOC_PERTURB_=${MALLOC_PERTURB_-$2}; exec "${command[@]}") <"$stdin" >"$work/$1" 2>"$work/stderr" || code=$?
  [ "$3" = stdout ] || { rm "$work/$1"; mv "$work/dump.bin" "$work/$1" || true; }
  [ ! -e "$work/dump.bin" ] || rm -r "$work/dump.bin"
  [ ! -f "$work/$1" ] || { new+=("$1"); LC_ALL=C IFS= read -r -d '' -n 80 text <"$work/$1" || true; }
  printf '%s\0' "$1" "$code" "$text"
  [ ! -s "$work/stderr" ] || excerpt "$work/stderr"
  printf '\0'
}

# exam QUERY: follows the oracle's instructions until it answers with a report.
exam() {
  local form name previous=
  while form=(); for name in program starts sums notes $wanted; do [ ! -f "$work/$name" ] || form+=(-F ":$name=@\"$work/$name\""); done
    ask "/v1/labs/$LAB/suites/$SUITE/verify?$1${REQUIRE:+&require=$REQUIRE}" "$work/answer" '[Aa]ssay-[Vv]erdict: ([a-z]+)' "${form[@]}"; do
    verdict=${BASH_REMATCH[1]}
    [ "$verdict" = pending ] || return 0
    [ "$(<"$work/answer")" != "$previous" ] || fail 'the oracle repeats its instructions'
    previous=$(<"$work/answer") wanted= new=() input=/dev/null
    while read -r verb name rest; do
      case $verb in input | run | send | note) check_name "$name" ;; esac
      case $verb in
        input) input=$work/$name; ask "/${rest#/}" "$input" application/octet-stream || exit 1 ;;
        run) run "$name" $rest >>"$work/starts" 2>/dev/null ;;
        send) wanted+=" $name" ;;
        note) echo "$name $rest" >>"$work/notes" ;;
      esac
    done <"$work/answer"
    [ ${#new[@]} = 0 ] || (cd "$work" && xargs $sha256 <<<"${new[*]}" && xargs wc -c <<<"${new[*]}") >>"$work/sums" || exit 1
  done
  wanted=; return 1
}

wanted= query=
for report in text=- "$@"; do
  # A server may end the search for the cause. The verdicts don't need it.
  exam "format=${report%%=*}$query" || { [ -f "$work/starts" ] && query='&diagnosis=0' && exam "format=${report%%=*}$query"; } || exit 1
  if [ "${report#*=}" = - ]; then cat "$work/answer"; else cat "$work/answer" >"${report#*=}"; fi || exit 1
done
[ "$verdict" = match ]
