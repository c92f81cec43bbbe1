#!/bin/bash
# Starts the keepalived of a pool on a clean kernel, as soon as the agent has written a configuration for it.
# exec: keepalived itself must get SIGTERM, because it answers with a last advertisement of priority 0.
set -eu

# shellcheck source=/dev/null
source "$(dirname "${BASH_SOURCE[0]}")/keepalived-common.sh"

# shellcheck disable=SC2034 # for leftovers
LABEL=":mp$MAINSTAY_POOL_SLOT"

clean() {
  if [ -n "$(leftovers)" ]; then
    await_takeover
    remove_leftovers
  fi
}

trap 'exit 0' TERM

# The tmpfs outlives the container, and keepalived refuses to start over a pid file in use.
rm -f "$RUN"/*.pid
mkdir -p "$RUN/vrrp" "$RUN/json"

if ! configured; then
  clean # by the label, because the node may never get a seat again
  log "waiting until node $NODE_NAME has a seat in the pool"
  until [ -e "$ACTIVE" ]; do
    sleep 0.5
  done
fi
clean
# Nothing renews the addresses of a killed pod, so the kernel removes them.
mainstay-renew "$RUN/lifetimes" follow &
exec_keepalived
