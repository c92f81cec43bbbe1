#!/usr/bin/env bash
# Everything that a cluster needs on this machine: engine, node image, and Mainstay's own image.
#   prepare.sh [--checked] [WHAT setup.sh MUST ADD ...]    --checked: the caller has run preflight.sh
set -euo pipefail
. "$(dirname "${BASH_SOURCE[0]}")/lib.sh"

if [[ ${1:-} == --checked ]]; then shift; else bash "$LAB/preflight.sh" lab; fi
extras=("$@")
engine_and_base() { bash "$LAB/engine.sh" && bash "$LAB/base.sh"; }
jars() { bash "$LAB/package.sh" jars; }
product() { bash "$LAB/package.sh" image; }
lab() { for what in nodes "${extras[@]}"; do bash "$LAB/images.sh" "$what"; done; }

if [[ ${MAINSTAY_TOOLBOX:-} != 1 ]] && bash "$LAB/jdk.sh" >/dev/null; then
  side_by_side engine_and_base jars
else # Maven runs in a container
  engine_and_base
  jars
fi
side_by_side lab product
