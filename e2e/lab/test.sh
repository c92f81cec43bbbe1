#!/usr/bin/env bash
# From a bare machine to a verdict, with the time of each phase.
#   test.sh [MAVEN-OPTION...]              make test
#   test.sh --scenarios [MAVEN-OPTION...]  make test-scenarios: the quick parts that make test leaves out
set -euo pipefail
. "$(dirname "${BASH_SOURCE[0]}")/lib.sh"

times="" demo=()

# phase NAME COMMAND...
phase() {
  local began=$SECONDS status=0 result=passed
  say "== $1"
  "${@:2}" </dev/null || status=$? result=FAILED
  times+=$(printf '\n  %2d:%02d  %s  %s' $(((SECONDS - began) / 60)) $(((SECONDS - began) % 60)) "$result" "$1")
  return "$status"
}

# What was skipped has shown nothing, and is not to be overlooked.
skipped() {
  local summary=$ROOT/e2e/target/failsafe-reports/failsafe-summary.xml
  sed -n 's/.*<skipped>\([1-9][0-9]*\)<.*/; \1 e2e SKIPPED, each says why above/p' "$summary"
}

# A second cluster would take the CPU that the tests need to see a failover in time.
switch_demo_off() {
  read -r -a demo <<<"$(limit 5 docker ps -q --filter label=dev.mainstay.lab=demo 2>/dev/null | xargs)"
  ((${#demo[@]} > 0)) || return 0
  say "the demo's cluster is switched off until the tests have ended"
  docker kill "${demo[@]}" >/dev/null
}

verdict() {
  local status=$?
  ((${#demo[@]} == 0)) || docker start "${demo[@]}" >/dev/null || say "the demo's cluster did not start again. Run: make demo"
  say "minutes and seconds of each phase:$times"
  if ((status == 0)); then
    say "PASSED$(skipped)"
  else
    say "FAILED with status $status; reports: */target/surefire-reports, e2e/target/failsafe-reports, e2e/target/failures"
  fi
}

cd "$ROOT"
bash "$LAB/preflight.sh" test
trap verdict EXIT
# After a signal, the verdict would see the status of the last command that has ended.
trap 'exit 143' TERM
trap 'exit 130' INT
switch_demo_off

main_parts=(checks story)
export MAINSTAY_E2E=required
phase "programs and images" bash "$LAB/prepare.sh" --checked test-tools
if [[ ${1:-} == --scenarios ]]; then
  export MAVEN_ARGS="${MAVEN_ARGS:-} ${*:2}"
  phase "the other quick scenarios" bash "$LAB/parts.sh" --quick-except "${main_parts[@]}"
else
  export MAVEN_ARGS="${MAVEN_ARGS:-} $*"
  phase "format, linters and tests without Docker" make --no-print-directory verify
  # All is compiled now, but Maven's incremental check would compile it again.
  MAVEN_ARGS+=" -Dmaven.compiler.useIncrementalCompilation=false -Dspotless.check.skip"
  phase "tests with real daemons" bash "$LAB/run.sh" ./mvnw -B -ntp -pl '!e2e/bench' test -Dgroups=daemons
  phase "checkers, and the main story in a cluster" bash "$LAB/parts.sh" --quick "${main_parts[@]}"
fi
