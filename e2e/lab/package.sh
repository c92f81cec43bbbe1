#!/usr/bin/env bash
# Builds Mainstay's image from this checkout. It needs Docker and the base image; JDK 25 is used where
# there is one, else the one in the toolbox container.
set -euo pipefail
. "$(dirname "${BASH_SOURCE[0]}")/lib.sh"

cd "$ROOT"
step "package the operator" bash "$LAB/run.sh" ./mvnw -B -pl operator/controller,operator/backup -am -DskipTests package
step "build Mainstay's image" bash operator/images/build.sh
