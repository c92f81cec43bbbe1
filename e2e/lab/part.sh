#!/usr/bin/env bash
# Runs the tests of one part in a new process, and so in new clusters. parts.sh calls it.
#   part.sh quick|slow CLASS,... [WHAT setup.sh MUST ADD ...]    without a class: the slow tests with real daemons
set -euo pipefail
# shellcheck source=/dev/null
. "$(dirname "${BASH_SOURCE[0]}")/lib.sh"

if [[ -z $2 ]]; then
  cd "$ROOT"
  MAINSTAY_E2E=required exec bash "$LAB/run.sh" ./mvnw -B -ntp -pl operator/backup,operator/controller -am test -Dgroups=whole
fi

# Twice the time that a part may take on two cores, so that a busy machine does not reach it.
options=(-De2e.limit-seconds=3600 "-Dit.test=$2")
[[ $1 == quick ]] || options+=(-Dgroups=whole -De2e.left-out=)
shift 2

for extra in "$@"; do bash "$LAB/setup.sh" "$extra"; done
cd "$ROOT"
MAINSTAY_E2E=required bash "$LAB/run.sh" ./mvnw -B -ntp -pl e2e -am verify "${options[@]}" \
  -Dtest=none -Dsurefire.failIfNoSpecifiedTests=false -Dspotless.check.skip
