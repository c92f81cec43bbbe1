#!/bin/bash
# Starts keepalived on a clean kernel, and only with a configuration that the agent has accepted.
# exec: keepalived itself must get SIGTERM, because it answers with a last advertisement of priority 0.
set -eu

RUN=/run/mainstay
ACTIVE=$RUN/keepalived.conf
# There while another program has a virtual IP. The agent makes the file "free" when it has given it up.
AWAITS=$RUN/awaits
FREE=$RUN/free
# On every IPv4 virtual IP of this endpoint, so that leftovers of a lost configuration are found.
LABEL=":ms$(((MAINSTAY_SLOT_BASE - 9440) / 10))"
PRIORITY=10 # of 1 to 99; kernel threads that must come first have 50 and more

log() {
  echo "$(date -u +%Y-%m-%dT%H:%M:%SZ) $*" >&2
}

# Whether another program has the virtual IPs of the configuration.
awaits() {
  grep -q '^# mainstay await' "$ACTIVE"
}

# Whether there is a configuration, and it is not one for kube-vip.
configured() {
  grep -q -s '^vrrp_instance ' "$ACTIVE"
}

# A single node's only peer is its own loopback address.
has_peers() {
  grep '^ *[0-9a-f.:]* min_ttl 255$' "$ACTIVE" | grep -q -v -e ' 127.0.0.1 ' -e ' ::1 '
}

# Virtual IPs of the configuration, and those with our label, that the kernel has: "ADDRESS INTERFACE" per line
leftovers() {
  ip -o addr show | while read -r _ interface _ address rest; do
    case " $rest " in
      *"$LABEL "* | *"$LABEL\\"*) echo "$address $interface" ;;
      *)
        ! grep -q -s -x -F "# mainstay instance address=$address interface=$interface" "$ACTIVE" \
          || echo "$address $interface"
        ;;
    esac
  done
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
  # The last keepalived died without handing over. Until a peer has taken the address, this node is
  # the only one that serves it: three advertisements and the skew, then half as much again.
  sleep "$(sed -n 's/^# mainstay takeover seconds=\([0-9.]*\)$/\1/p' "$ACTIVE" | grep . || echo 0.6)"
fi
# Without peers nobody else could serve it in the meantime, and keepalived takes it up as it is.
if [ ! -r "$ACTIVE" ] || { has_peers && ! awaits; }; then
  leftovers | while read -r address interface; do
    log "removing $address from $interface: left over from an earlier keepalived"
    ip addr del "$address" dev "$interface" || true
  done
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

for state in "$RUN"/vrrp/*; do
  rm -f "$state"
done
# So the agent sees whether keepalived has to reload a newer one.
ln -f "$ACTIVE" "$RUN/told.conf" || log "keepalived will reload once, because the link was refused"
log "starting keepalived: $(head -n 1 "$ACTIVE")"
export TMPDIR="$RUN/json" # where the agent looks for the JSON dumps it asks for
export MAINSTAY_RENEW="$ACTIVE" # only from here on, because until now another program may have had the addresses

# In real time, with its checks, and ended by the kernel after a second of computing without a wait.
# Not by keepalived's own vrrp_rt_priority: a reload then sets the limit to zero, as it never saves
# the former one, and may not raise it again; the kernel kills it at the next tick.
real_time="prlimit --rttime=1000000 chrt --rr $PRIORITY"
if ! $real_time true 2>/dev/null; then
  log "the kernel refuses real-time scheduling: on a saturated node keepalived may be late"
  real_time=
fi
# The check runs longer than its interval on purpose, and keepalived would say so every second.
exec 2> >(exec grep --text --line-buffered -v -F 'check_load_balancer is already running' >&2)
# shellcheck disable=SC2086
exec $real_time keepalived --dont-fork --log-console --no-syslog --vrrp --use-file "$ACTIVE" \
  --pid "$RUN/keepalived.pid" --vrrp_pid "$RUN/vrrp.pid" \
  --checkers_pid "$RUN/checkers.pid" --bfd_pid "$RUN/bfd.pid"
