#!/usr/bin/env bash
# From a bare machine to a verdict, with the time of each phase.
#   test.sh --verify [MAVEN-OPTION...]     make verify
#   test.sh [MAVEN-OPTION...]              make test
#   test.sh --verified [MAVEN-OPTION...]   make test SKIP=verify, right after make verify
#   test.sh --scenarios [MAVEN-OPTION...]  make test-scenarios: the quick parts that make test leaves out
set -euo pipefail
. "$(dirname "${BASH_SOURCE[0]}")/lib.sh"
. "$LAB/test-log.sh"

times="" demo=() logs=(/dev/null) mode=--all
if [[ ${1:-} =~ ^--(verify|verified|scenarios)$ ]]; then mode=$1 && shift; fi

# phase NAME COMMAND...
phase() {
  local began=$SECONDS status=0 result=passed
  say "== $1"
  "${@:2}" </dev/null || status=$? result=FAILED
  times+=$(printf '\n  %2d:%02d  %s  %s' $(((SECONDS - began) / 60)) $(((SECONDS - began) % 60)) "$result" "$1")
  return "$status"
}

# tests LOG-NAME PHASE COMMAND...
tests() {
  local log=e2e/target/logs/$1.log
  logs+=("$log")
  phase "$2" logged "$log" "${@:3}"
}

# The restore script reads manifests with it. The lab's images have it too, but they need Docker.
get_kubectl() {
  local bin=e2e/target/bin version
  [[ ! -x $bin/kubectl ]] || return 0
  version=$(sed -n 's/^KUBERNETES_VERSION=//p' "$LAB/images.sh")
  mkdir -p "$bin"
  if bash "$LAB/download.sh" kubectl "$version" "$bin/download"; then
    mv "$bin/download/kubectl" "$bin" && rmdir "$bin/download"
  else
    say "without kubectl, some tests of the restore script are skipped; make test runs them"
  fi
}

verify() {
  get_kubectl
  tests verify "format, linters and tests without Docker" bash "$LAB/run.sh" ./mvnw -B -ntp -T1C verify "$@"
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
    say "PASSED: $(count_tests "${logs[@]}")"
  else
    say "FAILED with status $status: $(count_tests "${logs[@]}"); reports: */target/surefire-reports, e2e/target/failsafe-reports, e2e/target/failures"
  fi
}

cd "$ROOT"
bash "$LAB/preflight.sh" "$([[ $mode == --verify ]] && echo verify || echo test)"
trap verdict EXIT
# After a signal, the verdict would see the status of the last command that has ended.
trap 'exit 143' TERM
trap 'exit 130' INT
if [[ $mode == --verify ]]; then
  verify "$@"
  exit
fi
switch_demo_off

main_parts=(checks story)
export MAINSTAY_E2E=required
phase "programs and images" bash "$LAB/prepare.sh" --checked test-tools
export MAVEN_ARGS="${MAVEN_ARGS:-} $*"
if [[ $mode == --scenarios ]]; then
  tests scenarios "the other quick scenarios" bash "$LAB/parts.sh" --quick-except "${main_parts[@]}"
else
  [[ $mode == --verified ]] || verify
  # All is compiled now, but Maven's incremental check would compile it again.
  MAVEN_ARGS+=" -Dmaven.compiler.useIncrementalCompilation=false -Dspotless.check.skip"
  tests daemons "tests with real daemons, and the other seeds" \
    bash "$LAB/run.sh" ./mvnw -B -ntp -pl '!e2e/bench' test -Dgroups=daemons,seeded -Dseeds.part=rest \
    -DexcludedGroups=whole -Dsurefire.reportNameSuffix=rest
  tests story "checkers, and the main story in a cluster" bash "$LAB/parts.sh" --quick "${main_parts[@]}"
fi
