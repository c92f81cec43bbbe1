# shellcheck shell=bash
# Three nodes and a client, as in partial.sh of the daemon tests, and the checks that the tests of this directory share.
exec 2>/run/errors.log
export REAL_CHECK=1 NODES='1 2 3' VIP=192.0.2.100
VIPS=("$VIP" 2001:db8::100)
mkdir -p /etc/mainstay/{lb,servers}
cp /check/servers.lua /etc/mainstay/lb/
cp /check/servers /etc/mainstay/servers/
for script in await nodes partial lifetime; do
  # shellcheck source=/dev/null
  . "/check/$script.sh"
done

fail() {
  tail -n 25 /run/*.log /run/cp-?/{agent.,}log | cut -c1-200
  ip -all netns exec ip -o address show scope global
  echo "FAILED: $*"
  exit 1
}

# expect COMMAND OUTPUT: waits for that output, or ends the test
expect() {
  local difference
  difference=$(await "$@")
  [[ -z $difference ]] || fail "$difference"
}

# holders ADDRESS: the nodes whose kernel has it
holders() {
  for i in $NODES; do ip -n "cp-$i" -o address show to "$1" | sed "s/.*/cp-$i/"; done | xargs
}

# answering ADDRESS: the node that the client reaches, with whatever is in its neighbour cache
answering() {
  # shellcheck disable=SC2016
  timeout 2 bash -c 'exec 4<>"/dev/tcp/$0/9443" && printf "GET /whoami HTTP/1.0\r\n\r\n" >&4 && grep -o "^cp-." <&4' "$1"
}

# expect_holder NODE: it alone has both addresses, and the client reaches it and an API server
expect_holder() {
  for address in "${VIPS[@]}"; do
    expect "holders $address" "$1"
    expect "answering $address" "$1"
  done
  expect request 200
}

# Starts the data plane, and a proxy that does TLS for the long connections of the client.
start_cluster() {
  cluster 1 >/run/cluster.log
  printf '%s\n' defaults ' timeout connect 5s' ' timeout client 1m' ' timeout server 1m' >/run/long.cfg
  for i in 0 1; do
    printf '%s\n' "listen to$i" " bind 127.0.0.1:809$i" " server api ${VIPS[i]}:6443 ssl verify none" >>/run/long.cfg
  done
  haproxy -db -n 100 -f /run/long.cfg &
  expect 'ss -Hltn sport 8091 | wc -l' 1
  move_to cp-1
}

# move_to NODE: restarts keepalived on the holders until that node has both addresses
move_to() {
  local address node
  for address in "${VIPS[@]}" "${VIPS[@]}"; do
    expect "cat /run/cp-?/vrrp/$address | cut -d ' ' -f 1 | sort | xargs" 'BACKUP BACKUP MASTER'
    node=$(holders "$address")
    [[ $node != "$1" ]] || continue
    kill "$(<"/run/$node/keepalived.pid")"
    expect "ls /run/$node/keepalived.pid" ''
    on "$node" keepalived-entrypoint.sh >>"/run/$node/log" 2>&1 &
  done
  expect_holder "$1"
}

# Opens a connection to the API through each address, and keeps sending requests on it.
open_connections() {
  rm -f /run/close /run/connection-?
  connections=()
  for i in 0 1; do
    (
      ask() {
        printf 'HEAD / HTTP/1.1\r\nHost: api\r\n\r\n' >&4
        while read -r -t 30 line <&4; do [[ $line != $'\r' ]] || return 0; done
        exit
      }
      exec 4<>"/dev/tcp/127.0.0.1/809$i"
      ask && echo open
      until [[ -e /run/close ]]; do sleep 0.2 && ask; done
      ask && echo survived
    ) >"/run/connection-$i" &
    connections+=($!)
  done
  expect 'cat /run/connection-? | xargs' 'open open'
}

close_connections() {
  touch /run/close
  wait "${connections[@]}"
}

survivors() { cat /run/connection-? | grep -c survived; }
