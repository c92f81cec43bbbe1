# shellcheck shell=bash
# What the entrypoints of an endpoint's and of a pool's keepalived share. They set LABEL, which their addresses have.

RUN=/run/mainstay
ACTIVE=$RUN/keepalived.conf
PRIORITY=10 # of 1 to 99; kernel threads that must come first have 50 and more

log() {
  echo "$(date -u +%Y-%m-%dT%H:%M:%SZ) $*" >&2
}

# Whether there is a configuration, and it is not one for kube-vip.
configured() {
  grep -q -s '^vrrp_instance ' "$ACTIVE"
}

# is_configured ADDRESS INTERFACE
is_configured() {
  grep -q -s -x -F "# mainstay instance address=$1 interface=$2" "$ACTIVE"
}

# Virtual IPs of the configuration, and those with our label, that the kernel has: "ADDRESS INTERFACE" per line
leftovers() {
  ip -o addr show | while read -r _ interface _ address rest; do
    case " $rest " in
      *"$LABEL "* | *"$LABEL\\"*) echo "$address $interface" ;;
      *) ! is_configured "$address" "$interface" || echo "$address $interface" ;;
    esac
  done
}

await_takeover() {
  # The last keepalived died without handing over. Until a peer has taken the address, this node is
  # the only one that serves it: three advertisements and the skew, then half as much again.
  sleep "$(sed -n 's/^# mainstay takeover seconds=\([0-9.]*\)$/\1/p' "$ACTIVE" 2>/dev/null | grep . || echo 0.6)"
}

# Only those that the configuration does not name. keepalived removes the others when it starts, and the agent keeps
# them unless another node answers for them.
remove_leftovers() {
  leftovers | while read -r address interface; do
    ! is_configured "$address" "$interface" || continue
    log "removing $address from $interface: left over from an earlier keepalived"
    ip addr del "$address" dev "$interface" || true
  done
}

exec_keepalived() {
  for state in "$RUN"/vrrp/* "$RUN"/no-inotify-*; do
    rm -f "$state"
  done
  # So the agent sees whether keepalived has to reload a newer one.
  ln -f "$ACTIVE" "$RUN/told.conf" || log "keepalived will reload once, because the link was refused"
  log "starting keepalived: $(head -n 1 "$ACTIVE")"
  export TMPDIR="$RUN/json" # where the agent looks for the JSON dumps it asks for

  # In real time, with its checks, and ended by the kernel after a second of computing without a wait.
  # Not by keepalived's own vrrp_rt_priority: a reload then sets the limit to zero, as it never saves
  # the former one, and may not raise it again; the kernel kills it at the next tick.
  real_time="prlimit --rttime=1000000 chrt --rr $PRIORITY"
  if ! $real_time true 2>/dev/null; then
    log "the kernel refuses real-time scheduling: on a saturated node keepalived may be late"
    real_time=
  fi
  export LD_PRELOAD=/usr/local/lib/mainstay-keepalived.so # does what keepalived has no settings for
  # shellcheck disable=SC2086
  exec $real_time keepalived --dont-fork --log-console --no-syslog --vrrp --use-file "$ACTIVE" \
    --pid "$RUN/keepalived.pid" --vrrp_pid "$RUN/vrrp.pid" \
    --checkers_pid "$RUN/checkers.pid" --bfd_pid "$RUN/bfd.pid"
}
