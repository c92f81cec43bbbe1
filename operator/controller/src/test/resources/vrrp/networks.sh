# shellcheck shell=bash
# Gives the nodes of nodes.sh a second network, 198.51.100.0/24 on eth1. Sourced after it; beside it lies
# cp-N.both, the keepalived.conf of each node for the virtual IPs of both networks.
export FIRST=192.0.2.100 SECOND=198.51.100.100
ip link add br1 type bridge
ip link set br1 up
# The entrypoint makes sure that the check can fail, by asking it for port 1.
cat >/usr/local/bin/mainstay-check <<'END'
#!/bin/sh
[ "$1" != 1 ]
END

# plug NUMBER...: makes eth1 of these nodes
plug() {
  for i in "$@"; do
    ip link add "second$i" type veth peer name eth1 netns "cp-$i"
    ip link set "second$i" master br1 up
    ip -n "cp-$i" addr add "198.51.100.1$i/24" dev eth1
    ip -n "cp-$i" link set eth1 up
  done
}

# boot NUMBER...: starts agent and entrypoint as after a power loss, with an empty run folder
boot() {
  for i in "$@"; do
    rm "/run/cp-$i/keepalived.conf"
    for j in 1 2 3; do
      cp "/check/cp-$j.both" "/run/cp-$i/vip/cp-$j.conf"
    done
    agent "cp-$i"
    on "cp-$i" keepalived-entrypoint.sh >"/run/cp-$i/log" 2>&1 &
  done
}

# states ADDRESS: what keepalived says on the three nodes, sorted, and how many kernels have the address
states() {
  for i in 1 2 3; do
    cut -d ' ' -f 1 "/run/cp-$i/vrrp/$1" || echo NONE
  done | sort | tr '\n' ' '
  for i in 1 2 3; do
    ip -n "cp-$i" -o addr show to "$1"
  done | wc -l
}

# settles ADDRESS EXPECTED: prints the states when they have been as expected for two seconds, or after thirty
settles() {
  same=0
  for _ in $(seq 60); do
    seen=$(states "$1")
    if [ "$seen" = "$2" ]; then same=$((same + 1)); else same=0; fi
    [ "$same" -lt 5 ] || break
    sleep 0.5
  done
  echo "$1: $seen"
  [ "$seen" = "$2" ] || tail -n 12 /run/cp-?/agent.log /run/cp-?/log
}

served() {
  settles "$1" "BACKUP BACKUP MASTER 1"
}
