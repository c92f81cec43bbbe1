# shellcheck shell=bash
# Clients that connect to the virtual IP and then only wait. Sourced after nodes.sh.
#   worker  a host that drops INVALID packets, with a masqueraded pod "pod" behind it
#   reuser  a host with a single port, so that a new connection has the ports of the old one
#   inner   a pod on cp-1, to which the other nodes have a route
mount -o remount,rw /proc/sys
ulimit -n 8000
vip=${vip:-192.0.2.100}

host() {
  ip netns add "$1"
  ip link add "$1" type veth peer name eth0 netns "$1"
  ip link set "$1" master br0 up
  ip -n "$1" link set eth0 up
  ip -n "$1" addr add "$2/24" dev eth0
}

# pod NAME NODE PREFIX
pod() {
  ip netns add "$1"
  ip -n "$2" link add pod type veth peer name eth0 netns "$1"
  ip -n "$2" addr add "$3.1/24" dev pod
  ip -n "$2" link set pod up
  ip -n "$1" addr add "$3.2/24" dev eth0
  ip -n "$1" link set eth0 up
  ip -n "$1" route add default via "$3.1"
  ip netns exec "$2" sh -c 'echo 1 >/proc/sys/net/ipv4/ip_forward'
  ip netns exec "$2" nft 'add table ip host; add chain ip host pass { type filter hook forward priority 0; };
    add rule ip host pass ct state invalid drop'
}

host worker 192.0.2.50
pod pod worker 10.244.5
ip netns exec worker nft 'add chain ip host in { type filter hook input priority 0; };
  add rule ip host in ct state invalid drop;
  add chain ip host out { type nat hook postrouting priority 100; };
  add rule ip host out ip saddr 10.244.5.0/24 masquerade'
host reuser 192.0.2.51
ip netns exec reuser sh -c 'echo 40000 40000 >/proc/sys/net/ipv4/ip_local_port_range'
pod inner cp-1 10.244.1
for i in 2 3; do
  ip -n "cp-$i" route add 10.244.1.0/24 via 192.0.2.11
done

# In place of API server and load balancers. It never ends a connection, and sends no keepalive.
cat >/run/servers.cfg <<'END'
global
    maxconn 6000
defaults
    mode http
    timeout client 1h
frontend all
    bind *:6443,*:9440,127.0.0.1:9441-9442
    bind :::6443,:::9440 v6only
    http-request return status 200 content-type text/plain string "ok"
END
for i in 1 2 3; do
  ip netns exec "cp-$i" haproxy -db -n 3500 -f /run/servers.cfg &
  ip netns exec "cp-$i" haproxy -db -n 3500 -f /run/servers.cfg &
done

# eventually COMMAND...: fails if the command has not succeeded after 20 s
eventually() {
  local end=$((SECONDS + 20))
  until "$@"; do
    ((SECONDS < end)) || return 1
    sleep 0.1
  done
}

# open HOST NUMBER: whether it has that many connections to the virtual IP
open() {
  [ "$(ip netns exec "$1" ss -Htn state established dst "[$vip]:6443" | wc -l)" = "$2" ]
}

# connect HOST NUMBER. Thousands of handshakes take half a minute beside other tests, and listing
# the sockets meanwhile would slow them down.
connect() {
  # shellcheck disable=SC2016 # the inner shell expands it
  read -r -t 120 _ < <(ip netns exec "$1" bash -c 'for ((i = 0; i < $0; i++)); do exec {fd}<>"/dev/tcp/$1/6443"; done
    echo; sleep 600' "$2" "$vip")
  eventually open "$1" "$2" || echo "$1 cannot connect"
}

# woken HOST...: says for each whether it has lost all its connections
woken() {
  for client in "$@"; do
    if eventually open "$client" 0; then
      echo "$client is woken"
    else
      echo "$client is deaf"
      tail -n 15 /run/cp-*/agent.log
    fi
  done
}

has_address() {
  ip -n "$1" -o addr show to "$vip" | grep -q .
}

# redirects NODE [FAMILY]
redirects() {
  ip netns exec "$1" nft list set "${2:-ip}" mainstay_0 redirected | grep -q "$vip"
}

# shows NODE PATH TEXT: whether a page of its agent has the text
shows() {
  # shellcheck disable=SC2016 # the inner shell expands it
  ip netns exec "$1" bash -c 'exec 3<>/dev/tcp/127.0.0.1/9444; printf "GET %s HTTP/1.0\r\n\r\n" "$0" >&3; cat <&3' \
    "$2" | grep -q -- "$3"
}

# listed NODE NUMBER: waits until the other nodes have had time to fetch a list of that length
listed() {
  eventually shows "$1" /metrics "^mainstay_agent_clients $2\$" || echo "$1 does not list $2 clients"
  sleep 2
}
