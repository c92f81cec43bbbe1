# The agent and keepalived's entrypoint on each of the nodes of nodes.sh, with an API server on port 6443, one
# load balancer that works, and a client beside them. Sourced after it by tests that set REAL_CHECK.
ip addr add 192.0.2.50/24 dev br0

# agents: on all nodes, without any configuration yet. BACK_OFF has the seconds before each restart of keepalived.
agents() {
  for name in cp-1 cp-2 cp-3; do
    rm -f "/run/$name/keepalived.conf"
    sed "s/NODE/$name/" /check/servers.cfg >"/run/$name/servers.cfg"
    on "$name" haproxy -db -f /run/mainstay/servers.cfg &
    agent "$name"
    on "$name" sh -c '
      set -- ${BACK_OFF:-0.5}
      while true; do
        keepalived-entrypoint.sh >>/run/mainstay/keepalived.log 2>&1
        sleep "$1"
        [ $# -eq 1 ] || shift
      done' &
  done
  await "grep -l 'no configuration of keepalived' /run/cp-?/keepalived.log | wc -l" 3
  await "ip -all netns exec ss -Hltn sport 9441 | grep -c LISTEN" 3
}

# tell NODE...: as the operator does; the kubelet brings each node the texts of all
tell() {
  for name in "$@"; do
    sed 's/advert_int .*/advert_int 0.30/' "/check/$name.conf" >"/run/$name.new"
    [ -z "${AWAIT:-}" ] || sed -i "2i # mainstay await" "/run/$name.new"
    for i in 1 2 3; do
      cp "/run/$name.new" "/run/cp-$i/vip/.new" && mv "/run/cp-$i/vip/.new" "/run/cp-$i/vip/$name.conf"
    done
  done
}

# states ADDRESS: what keepalived says on the three nodes
states() {
  for i in 1 2 3; do
    cut -d ' ' -f 1 "/run/cp-$i/vrrp/$1" || echo NONE
  done | xargs
}

# where: the nodes that have the virtual IP, with its prefix length
where() {
  for i in 1 2 3; do
    ip -n "cp-$i" -o addr show dev eth0 to 192.0.2.100 | while read -r _ _ _ address _; do
      echo "cp-$i has $address"
    done
  done
}

# probe: 200 connections a second to the virtual IP from now on
probe() {
  haproxy -db -f /check/client.cfg &
  await "ss -Hltn sport 8404 | wc -l" 1
  sleep 1
}

# failures: connections of the probe that failed so far
failures() {
  exec 4<>/dev/tcp/127.0.0.1/8404
  printf 'GET /metrics?scope=server HTTP/1.0\r\n\r\n' >&4
  awk '/^haproxy_server_check_failures_total/ {sum += $2} END {print sum + 0 " connections failed"}' <&4
  exec 4<&-
}
