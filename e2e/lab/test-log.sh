# shellcheck shell=bash
# Keeps Maven's output in a log, and prints what a person needs of it. Sourced by test.sh, after lib.sh.

# Prints "N passed, N failed, N skipped", from the line with which Maven ends each test class.
#   count_tests LOG...
count_tests() {
  sed -n 's/.*Tests run: \(.*\), Time elapsed.* in .*/\1/p' "$@" </dev/null |
    awk '{all += $1; failed += $3 + $5; skipped += $7}
      END {printf "%d passed, %d failed, %d skipped\n", all - failed - skipped, failed, skipped}'
}

# show_progress LOG: twice a minute, until it is ended or the script is gone.
show_progress() {
  local seconds=0 latest
  while sleep 1 && kill -0 $$ 2>/dev/null; do
    ((++seconds % 30 == 0)) || continue
    latest=$(sed -nE 's/.* Running dev\..*\.//p; s/.*\] --- (.*) ---$/\1/p' "$1" | tail -n 1)
    say "$(count_tests "$1"); now ${latest:-$(last_line "$1")}"
  done
}

# The failed tests with their messages, and the errors of the build. Without any, the end of the log.
#   failures LOG
failures() {
  local found
  found=$(awk '/\[(INFO|WARNING|ERROR)\]/ {left = 0} /\[ERROR\] +[^ ]|\[WARNING\] .*\.java:/ {left = 15}
    /<<< (FAILURE|ERROR)!|\[Help [0-9]|[Rr]e-run Maven|See dump|For more inf|resume the build|mvn <args>/ && !/Failed to execute/ {left = 0} left-- > 0' "$1")
  [[ -n $found ]] || found=$(tail -n 30 "$1")
  sed -n 1,100p <<<"$found" | cut -c1-400
}

# Runs tests, and returns their status. A test has a line of its output shown by beginning it with "NOTE ".
#   logged LOG COMMAND...
logged() {
  local log=$1 status=0 progress
  mkdir -p "$(dirname "$log")"
  : >"$log"
  show_progress "$log" &
  progress=$!
  "${@:2}" >>"$log" 2>&1 || status=$?
  # After another signal, a job that has only just started would run this script's traps.
  { kill -s KILL "$progress" && wait "$progress"; } 2>/dev/null || true
  sed -nE '/^NOTE |^SKIPPED |^[A-Za-z0-9]+ skipped: /p; s/.*Skipped: ([1-9][0-9]*), .* in (.*)/SKIPPED \1 in \2/p' "$log" >&2
  ((status == 0)) || failures "$log" >&2
  say "$(count_tests "$log"); log: $log"
  return "$status"
}
