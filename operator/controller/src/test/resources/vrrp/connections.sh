# shellcheck shell=bash
# Connections that stay open, and API servers that are slow. Sourced after partial.sh.
DEFAULTS=${DEFAULTS/client 9s/client 1h}

# hold COUNT: opens connections to the virtual IP, and waits until each API server has some
hold() {
  # shellcheck disable=SC2016 # the inner shell expands it
  bash -c 'for _ in $(seq "$0"); do exec {fd}<>"/dev/tcp/$1/6443"; done; exec sleep 1h' "$1" "$VIP" &
  await still_open "$1 open"
  for i in $NODES; do
    await "ip netns exec cp-$i ss -Htn state established src 192.0.2.1$i:6443 | sed -n '10s/.*/used/p'" used
  done
  sleep 2
}

still_open() {
  echo "$(ss -Htnp state established dst "$VIP:6443" | grep -c sleep) open"
}

# slow_handshakes NODE...: each new connection to their API servers waits for 0.9 s before its TLS handshake
slow_handshakes() {
  printf '%s\n' "$DEFAULTS" 'listen slow' ' mode tcp' ' bind :6444' ' tcp-request inspect-delay 900' \
    ' tcp-request content accept if WAIT_END' ' timeout server 1h' ' server api 127.0.0.1:6443' >/run/slow.cfg
  for i in "$@"; do
    ip netns exec "cp-$i" haproxy -db -n 200 -f /run/slow.cfg &
    await_listener "cp-$i" $!
    ip netns exec "cp-$i" nft -f - 2>&1 <<END
table ip slow {
  chain in { type nat hook prerouting priority -100; ip daddr 192.0.2.1$i tcp dport 6443 tcp flags syn redirect to :6444; }
}
END
  done
}

# freeze_api_server NODE
freeze_api_server() {
  kill -STOP "$(ip netns exec "cp-$1" ss -Hltnp sport 6443 | grep -o -m 1 'pid=[0-9]*' | cut -d = -f 2)"
}
