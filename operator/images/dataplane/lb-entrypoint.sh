#!/bin/sh
# Starts one of the two load balancers of a node; with "check" it only validates the configuration.
set -eu
CONFIG=/etc/mainstay/lb/haproxy.cfg
export MAINSTAY_TOKEN_READER=/usr/local/share/lb-token.lua MAINSTAY_OVERFLOW=/usr/local/share/lb-overflow.lua
# A kernel without IPv6 refuses its sockets. The IPv4 addresses must be served all the same.
[ -e /proc/net/if_inet6 ] || export MAINSTAY_WITHOUT_IPV6=1

if [ "${1:-run}" = check ]; then
  exec haproxy -c -f "$CONFIG"
fi

# Sends the signal of lb-stop.sh where that may not: since Linux 6.17, containerd's AppArmor profile
# can refuse all signals of a hook (containerd issue 12886). /dev/shm outlives the container.
STOP=/dev/shm/mainstay-stop
rm -f /dev/shm/mainstay-stopping
if [ $$ -eq 1 ] && { [ -p "$STOP" ] || mkfifo -m 600 "$STOP"; }; then
  (read -r _ <>"$STOP" && kill -USR1 1) &
fi

# Two descriptors per connection and some for checks and listeners. HAProxy ends with "Cannot raise
# FD limit" when its maxconn needs more than the container may open, and the node would have none.
# The reserve stays: clients that take every connection must not silence the health port.
connections=$(sed -n 's/^# mainstay connections=\([0-9]*\) reserve=[0-9]*$/\1/p' "$CONFIG")
reserve=$(sed -n 's/^# mainstay connections=[0-9]* reserve=\([0-9]*\)$/\1/p' "$CONFIG")
share=$(sed -n 's/^# mainstay share=\([0-9]*\)$/\1/p' "$CONFIG")
share=${share:-0}
files=$(ulimit -H -n)
needed=$((2 * (connections + reserve) + 200))
if [ "$files" != unlimited ] && [ $((needed + 2 * share)) -gt "$files" ]; then
  fits=$(((files - 200) / 2 - reserve))
  if [ "$fits" -lt 1 ]; then
    echo "$files open files are too few for a load balancer: allow $needed in the container runtime" >&2
    exit 1
  fi
  if [ "$fits" -lt "$connections" ]; then
    echo "$connections connections need $needed open files, $files are allowed: taking $fits" >&2
    export MAINSTAY_MAX_CONNECTIONS="$fits"
    connections=$fits
  fi
  echo "the reserve for addresses with few connections needs $((needed + 2 * share)) open files:" \
    "taking $((fits - connections)) of $share connections" >&2
  share=$((fits - connections))
fi
if [ "$share" -gt 0 ]; then
  # The first connections above the limit are for everybody: they arrive while lb-overflow.lua asks the other one for room.
  export MAINSTAY_RESERVE_BEGIN=$((connections + (share > 200 ? 100 : share / 2)))
  export MAINSTAY_RESERVE_END=$((connections + share))
fi
exec haproxy -db -n $((connections + reserve + share)) -f "$CONFIG"
