# shellcheck shell=bash
# shellcheck disable=SC2034 # the tests use the process ids
# One node with the virtual IP, an API server on port 6443 and a load balancer on 9440. Both answer with their own name.
# There is a client on the same network, and a pod.
ip netns add node && ip netns add client && ip netns add pod
ip -n node link add eth0 type veth peer name eth0 netns client
ip -n node link add pod0 type veth peer name eth0 netns pod
for name in node client pod; do ip -n $name link set lo up; ip -n $name link set eth0 up; done
ip -n node addr add 192.0.2.11/24 dev eth0
ip -n node addr add 192.0.2.100/32 dev eth0
ip -n client addr add 192.0.2.50/24 dev eth0
# As some pod networks have it: the interface on the node has no IPv4 address.
ip -n node link set pod0 up
ip -n node route add 10.244.0.5/32 dev pod0
ip -n pod addr add 10.244.0.5/32 dev eth0
ip -n pod route add 192.0.2.0/24 dev eth0

seq 3000 >/tmp/large

# serve ADDRESS ANSWER: a process of its own on the node. The path /large has the numbers up to 3000.
serve() {
  cat >"/tmp/$1.cfg" <<TEXT
frontend server
    mode http
    timeout client 30s
    bind $1
    http-request return status 200 content-type text/plain file /tmp/large if { path /large }
    http-request return status 200 content-type text/plain string '$2'
TEXT
  ip netns exec node haproxy -db -f "/tmp/$1.cfg" &
  await_listener node $!
}

serve :6443 api
serve :9440 balancer
balancer=$!

mkdir -p /run/mainstay /etc/mainstay/vip
cat >/run/mainstay/keepalived.conf <<'TEXT'
# mainstay endpoint=main node=cp-1 generation=1
# mainstay redirect port=6443
# mainstay instance address=192.0.2.100/32 interface=eth0
TEXT

# redirected: the number of virtual IPs that lead to the load balancer
redirected() {
  for family in ip ip6; do
    ip netns exec node nft list set $family mainstay_0 redirected
  done | grep -c ' \. 6443'
}

# await_redirect: waits until all of them do
await_redirect() {
  await redirected "$(grep -c 'mainstay instance' /run/mainstay/keepalived.conf)"
}

# healthy: the health port of the load balancer answers
healthy() {
  serve 127.0.0.1:9441 '{"backendsUp":1}'
  health=$!
  [ -z "${agent:-}" ] || await_redirect
}

agent() {
  JDK_JAVA_OPTIONS=@/app/agent.options \
    ip netns exec node /opt/java/bin/java dev.mainstay.operator.agent.runtime.AgentMain &
  agent=$!
  await_listener node $agent
  [ -z "${health:-}" ] || await_redirect
}

# firewall: lets only the API's port in and out
firewall() {
  ip netns exec node nft -f - <<'TEXT'
table inet firewall {
  chain in {
    type filter hook input priority 10; policy drop
    ct state invalid drop
    ip daddr 127.0.0.1 accept
    tcp dport 6443 accept
    ct state established,related accept
  }
  chain out {
    type filter hook output priority 10; policy drop
    ct state invalid drop
    ip daddr 127.0.0.1 accept
    tcp dport 6443 accept
    tcp sport 6443 ct state established accept
  }
}
TEXT
}

# ask NAMESPACE ADDRESS [PORT [PATH [COMMAND]]]: who answers there. COMMAND runs while the connection is open.
ask() {
  local server=/dev/tcp/$2/${3:-6443}
  echo "$1 $2 $(timeout 60 ip netns exec "$1" bash -c "timeout 3 bash -c ': <$server' && exec 3<>$server &&
    ${5:-true} && printf 'GET ${4:-/} HTTP/1.0\r\n\r\n' >&3 && timeout 3 tail -n 1 <&3")"
}
