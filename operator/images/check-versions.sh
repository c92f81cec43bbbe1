#!/bin/sh
# Stops the image's build if Debian has another minor version of a daemon than Mainstay is tested with. A library is
# preloaded into keepalived, and HAProxy runs scripts, so both depend on more than the configuration.
set -eu

# PROGRAM TESTED
check() {
  found=$("$1" -v 2>&1 | sed -n '1s/^[^0-9]*\([0-9]*\.[0-9]*\).*/\1/p')
  [ "$found" != "$2" ] || return 0
  echo "Debian's $1 has version ${found:-unknown}, and this release of Mainstay is tested only with $2." >&2
  [ "${ALLOW_UNTESTED:-}" != 1 ] || return 0
  echo "Use a newer release. Or add ALLOW_UNTESTED=1 to the make command, and test a failover before you rely on the image." >&2
  exit 1
}

check keepalived 2.3
check haproxy 3.0
