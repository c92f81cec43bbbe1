# shellcheck shell=bash
# transparent.sh FAMILY ADDRESS: a client, and a node with a pool's address. The node has a transparent proxy, and a
# program of its own on the Service's ports 80 and 53, and on port 22.
family=$1 address=$2
ip netns add node && ip netns add client
ip -n node link add eth0 type veth peer name eth0 netns client
for name in node client; do ip -n $name link set lo up; ip -n $name link set eth0 up; done
if [ "$family" = ip ]; then
  any=0.0.0.0
  ip -n node addr add "$address/24" dev eth0
  ip -n client addr add 192.0.2.50/24 dev eth0
else
  any=::
  ip -n node addr add "$address/64" dev eth0 nodad
  ip -n client addr add 2001:db8::50/64 dev eth0 nodad
fi

# serve NAME TCP-ADDRESSES UDP-ADDRESS: answers TCP with its name, and writes datagrams to its log.
# The node's own sockets are transparent too, as those of some DNS servers are. That alone must not open them.
serve() {
  cat >"/tmp/$1.cfg" <<TEXT
global
    maxconn 100
frontend stream
    mode http
    timeout client 30s
    bind $2 transparent
    http-request return status 200 content-type text/plain string $1
log-forward datagrams
    dgram-bind $3 transparent
    log stdout format raw local0
TEXT
  ip netns exec node haproxy -db -f "/tmp/$1.cfg" >"/tmp/$1.log" &
  await_listener node $!
}

serve node "$any:80,$any:22" "$any:53"
serve proxy "$any:15001" "$any:15001"

# divert STATEMENT: hands all ports of the address to the proxy
divert() {
  ip netns exec node nft "add table $family proxy; flush table $family proxy
    add chain $family proxy pre { type filter hook prerouting priority -300; }
    add rule $family proxy pre $family daddr $address meta l4proto { 6, 17 } $1 tproxy to :15001"
}

# tcp NAMESPACE PORT [SECONDS]: who answers there
tcp() {
  timeout "${3:-10}" ip netns exec "$1" bash -c \
    "exec 3<>/dev/tcp/$address/$2 && printf 'GET / HTTP/1.0\r\n\r\n' >&3 && tail -n 1 <&3"
}

udp() {
  ip netns exec client bash -c "echo $1 >/dev/udp/$address/53"
}

# received WORD: who has got that datagram
received() {
  await "cat /tmp/*.log | grep -cw $1" 1
  echo "UDP: $(basename "$(grep -lw "$1" /tmp/*.log)" .log)"
}
