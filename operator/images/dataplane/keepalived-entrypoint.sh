#!/bin/bash
# Starts keepalived on a clean kernel, and only with a configuration that the agent has accepted.
# exec: keepalived itself must get SIGTERM, because it answers with a last advertisement of priority 0.
set -eu

# shellcheck source=operator/images/dataplane/keepalived-common.sh
source "$(dirname "${BASH_SOURCE[0]}")/keepalived-common.sh"

# There while another program has a virtual IP. The agent makes the file "free" when it has given it up.
AWAITS=$RUN/awaits
FREE=$RUN/free
# On every IPv4 virtual IP of this endpoint, so that leftovers of a lost configuration are found.
LABEL=":ms$(((MAINSTAY_SLOT_BASE - 9440) / 10))"

# Whether another program has the virtual IPs of the configuration.
awaits() {
  grep -q '^# mainstay await' "$ACTIVE"
}

# A single node's only peer is its own loopback address.
has_peers() {
  grep '^ *[0-9a-f.:]* min_ttl 255$' "$ACTIVE" | grep -q -v -e ' 127.0.0.1 ' -e ' ff01::12 '
}

# keepalived takes a check that cannot be executed for a success, so prove that ours can fail. It leaves the file
# "unfit", because keepalived starts without a fit load balancer. So the first good answer is reported at once.
rm -f "$RUN/unfit"
code=0
/usr/local/bin/mainstay-check 1 || code=$?
if [ "$code" -ne 1 ]; then
  log "mainstay-check ended with $code where 1 was expected; keepalived is not started"
  exit 1
fi

# The tmpfs outlives the container, and keepalived refuses to start over a pid file in use.
rm -f "$RUN"/*.pid "$AWAITS" "$FREE"
mkdir -p "$RUN/vrrp" "$RUN/json"

if configured && ! awaits && [ -n "$(leftovers)" ]; then
  await_takeover
fi
# Without peers nobody else could serve it in the meantime, and keepalived takes it up as it is.
if [ ! -r "$ACTIVE" ] || { has_peers && ! awaits; }; then
  remove_leftovers
fi

# With BGP, every node has the addresses on lo, and kube-vip never removes them.
renew_routed() {
  ! grep -q -s '^# mainstay instance .* interface=lo network=' "$ACTIVE" || mainstay-renew "$ACTIVE" "$@" || true
}

# A pod that is replaced gets SIGTERM, and kube-vip announces the addresses until the next one runs.
trap 'renew_routed forever; exit 143' TERM

waited=0
while ! configured || awaits; do
  if ! configured; then
    rm -f "$AWAITS" "$FREE"
    [ $((waited % 25)) -ne 0 ] || renew_routed
    [ $((waited % 50)) -ne 0 ] || log "no configuration of keepalived for node ${NODE_NAME} yet"
  elif [ ! -e "$AWAITS" ]; then
    log "waiting until nobody has the virtual IP"
    : >"$AWAITS"
  fi
  [ ! -e "$FREE" ] || break
  waited=$((waited + 1))
  sleep 0.2
done
rm -f "$AWAITS" "$FREE"

export MAINSTAY_RENEW="$ACTIVE" # only from here on, because until now another program may have had the addresses
export MAINSTAY_REPEAT_ADVERTISEMENTS=1 # see repeat.c; a pool has too many instances for that
export MAINSTAY_MAY_MUTE=1              # see announce.c
# The check runs longer than its interval on purpose, and keepalived would say so every second.
exec 2> >(exec grep --text --line-buffered -v -F 'check_load_balancer is already running' >&2)
exec_keepalived
