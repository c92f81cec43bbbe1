# shellcheck shell=bash
# The whole data plane on the nodes of nodes.sh, and a client beside them. Sourced after it, with REAL_CHECK. Each node
# has a fake API server that is ready while it reaches a majority on port 2380, and answers with its name.
# eth0 has 192.0.2.0/24 and 2001:db8::/64, and eth1 has 198.51.100.0/24. VIP is the address that the client uses.
mount -o remount,rw /proc/sys
echo 0 >/proc/sys/net/ipv6/conf/br0/disable_ipv6 # Docker turns it off
ip link add br1 up type bridge
ip addr add 192.0.2.50/24 dev br0
ip addr add 2001:db8::50/64 dev br0 nodad
ip addr add 198.51.100.50/24 dev br1
mkdir -p /etc/mainstay/{ca,lb}
cp /check/cluster.crt /etc/mainstay/ca/ca.crt
cp /check/haproxy.cfg /etc/mainstay/lb/
LARGE=$(printf '%2000s' '' | tr ' ' x)
DEFAULTS=$'defaults\n mode http\n retries 0\n timeout connect 900\n timeout client 9s\n timeout server 2s'

api_server() {
  cat <<END
$DEFAULTS
frontend api
 bind :::6443 v4v6 ssl crt /check/cluster.crt
 log stdout format raw local0
 error-log-format "failed handshake from %ci"
 option dontlog-normal
 http-request return status 500 if { nbsrv(etcd) le $(($(wc -w <<<"$NODES") / 2)) }
 http-request return status 200 content-type text/plain string "cp-$1" hdr Large $LARGE
listen etcd
 bind :2380
 mode tcp
 tcp-request connection reject
END
  for j in $NODES; do echo " server cp-$j 192.0.2.1$j:2380 check inter 500 fall 3 rise 1"; done
}

# configure SUFFIX: as the operator does
configure() {
  for i in $NODES; do
    for j in $NODES; do
      cp "/check/cp-$j.$1" "/run/cp-$i/vip/.new" && mv "/run/cp-$i/vip/.new" "/run/cp-$i/vip/cp-$j.conf"
    done
  done
}

# cluster HOLDER: starts that node first
cluster() {
  configure on
  for n in $NODES; do
    rm "/run/cp-$n/keepalived.conf"
    ip link add "second$n" up master br1 type veth peer name eth1 netns "cp-$n"
    ip -n "cp-$n" link set eth1 up
    ip -n "cp-$n" addr add "198.51.100.1$n/24" dev eth1
    ip -n "cp-$n" addr add "2001:db8::1$n/64" dev eth0 nodad
    api_server "$n" >"/run/cp-$n/api.cfg"
    on "cp-$n" haproxy -db -n 500 -f /run/mainstay/api.cfg >"/run/cp-$n/api.log" &
    on "cp-$n" lb-entrypoint.sh >/dev/null &
  done
  for n in "$1" ${NODES/$1/}; do
    agent "cp-$n"
    on "cp-$n" keepalived-entrypoint.sh >"/run/cp-$n/log" 2>&1 &
    await "grep -c MASTER /run/cp-$1/vrrp/$VIP" 1
  done
  await "cat /run/cp-?/vrrp/$VIP | grep -c -e MASTER -e BACKUP" "$(wc -w <<<"$NODES")"
  printf '%s\n' "$DEFAULTS" 'listen client' ' bind 127.0.0.1:8080' " http-request set-header Large $LARGE" \
    ' http-reuse never' " server api $VIP:${PORT:-6443} ssl verify none" >/run/client.cfg
  haproxy -db -n 100 -f /run/client.cfg &
  sleep 5 # the agents' first rounds
  serves "$1" | grep -v -x "cp-$1 serves"
}

# fault NODE INCOMING-RULES [OUTGOING-RULES]: on the interface NIC, by default eth0
fault() {
  ip netns exec "cp-$1" nft -f - 2>&1 <<END
table inet fault {
  chain in { type filter hook prerouting priority -150; iifname != ${NIC:-eth0} accept; $2; }
  chain out { type filter hook postrouting priority 0; oifname != ${NIC:-eth0} accept; ${3:-accept}; }
}
END
}

repair() {
  ip netns exec "cp-$1" nft delete table inet fault
}

# switch_off SECONDS: the links stay up, but no frame passes
switch_off() {
  for i in $NODES; do ip link set "port$i" nomaster; done
  sleep "$1"
  for i in $NODES; do ip link set "port$i" master br0; done
}

# report NODE: what its agent tells the operator
report() {
  ip netns exec "cp-$1" bash -c 'exec 4<>/dev/tcp/127.0.0.1/9444; printf "GET /status HTTP/1.0\r\n\r\n" >&4; cat <&4'
}

# The node to which the client sends.
cached() {
  for i in $NODES; do
    ! ip neigh show "$VIP" | grep -q "$(ip netns exec "cp-$i" cat /sys/class/net/eth0/address /sys/class/net/eth1/address)" || echo "$i"
  done
}

# request: prints the status code
request() {
  (exec 4<>"/dev/tcp/${TARGET:-127.0.0.1/8080}" && printf 'GET / HTTP/1.0\r\n\r\n' >&4 && read -r -t 4 _ code _ <&4 && echo "$code")
}

# serves NODE [CODE]: waits until 12 requests in a row go through that node, the last 6 with an empty neighbour cache
serves() {
  local good=0 end=$((SECONDS + 45))
  while ((good < 12 && SECONDS < end)); do
    ((good < 6)) || ip neigh flush to "$VIP"
    if [[ $(request) == "${2:-200}" && $(cached) == "$1" ]]; then good=$((good + 1)); else good=0; fi
    sleep 0.3
  done
  if ((good == 12)); then echo "cp-$1 serves"; else echo "$(request) from $(cached)" && tail -n 6 /run/cp-?/{agent.,}log; fi
}

# new_clients COUNT: one request each, with an empty neighbour cache
new_clients() {
  local good=0
  for _ in $(seq "$1"); do
    ip neigh flush to "$VIP"
    [[ $(request) != 200 ]] || good=$((good + 1))
    sleep 0.3
  done
  echo "$good of $1 work"
}

# answers NODE: the same without a quorum, when HAProxy says that no API server is ready
answers() {
  TARGET=$VIP/9443 serves "$1" 503
}

# raised NODE [TIMES]: waits until its keepalived has risen to the priority of a confirmed holder
raised() {
  await "grep -c 'effective priority from .* to 253$' /run/cp-$1/log" "${2:-1}"
}

# The nodes whose keepalived has ever lowered its priority.
demoted() {
  echo "demoted: $(grep -l 'effective priority from .* to 1$' /run/cp-?/log | cut -d / -f 3 | xargs)"
  grep -h -A 3 -e 'nftables refuses' -e 'partial-failures:' /run/cp-?/agent.log
}

# count_arp: from now on, what each node sends
count_arp() {
  counted=$SECONDS
  nft add table bridge count
  nft 'add chain bridge count in { type filter hook prerouting priority 0; }'
  for i in $NODES; do nft add rule bridge count in iifname "port$i" ether type arp counter; done
}

# The highest average of a node, in packets a second, rounded up.
arp_rate() {
  local most time=$((SECONDS - counted))
  most=$(nft list table bridge count | grep -oP 'packets \K\d+' | sort -n | tail -n 1)
  echo $(((most + time - 1) / time))
}
