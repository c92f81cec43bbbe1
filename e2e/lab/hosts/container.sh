#!/usr/bin/env bash
# container.sh IMAGE SCRIPT [ARGUMENT]: runs a test in a container without a network. It gets this directory as /check.
set -euo pipefail

# shellcheck disable=SC2016
tar -C "$(dirname "${BASH_SOURCE[0]}")" -c . |
  docker run --rm --init --interactive --network none --user 0 --entrypoint bash --env MAINSTAY_HEALTH_PORT=9441 \
    --cap-add={NET_ADMIN,NET_RAW,SYS_ADMIN,SYS_NICE} --security-opt apparmor=unconfined "$1" \
    -c 'mkdir /check && cd /check && tar -x -m --no-same-owner && exec timeout 1200 bash "$@" </dev/null' - "${@:2}"
