# shellcheck shell=bash
# Gives the nodes of nodes.sh and the client beside them addresses in 2001:db8::/64. Sourced after agents.sh and
# lifetime.sh, with configurations that have a virtual IP of each family.
export V4=192.0.2.100 V6=2001:db8::1:0:0:100
sed -i "s/9451 9452/9441 9442/; s/:ms1/:ms0/" /check/cp-?.conf /run/cp-?/keepalived.conf # the slot of agents.sh
unshare -m sh -c "mount -t proc proc /mnt; echo 0 >/mnt/sys/net/ipv6/conf/br0/disable_ipv6" # Docker turns it off
ip addr add 2001:db8::50/64 dev br0 nodad
for i in 1 2 3; do
  ip -n "cp-$i" addr add "2001:db8::1$i/64" dev eth0 nodad
done

# holders ADDRESS: the nodes that have it on eth0
holders() {
  for i in 1 2 3; do
    [ -z "$(ip -n "cp-$i" -o addr show dev eth0 to "$1")" ] || echo "cp-$i"
  done | xargs
}

# cluster: returns when cp-1 holds both addresses, and the other nodes wait
cluster() {
  agents
  tell cp-1
  await "holders $V6" cp-1
  tell cp-2 cp-3
  await "states $V4" 'MASTER BACKUP BACKUP'
  await "states $V6" 'MASTER BACKUP BACKUP'
}

# form NODE: how it has the IPv6 virtual IP
form() {
  ip -n "$1" -o addr show to "$V6" | grep -o -w -e 'eth0' -e 'lo' -e '128' -e '64' -e nodad -e deprecated -e dynamic | xargs
}

# cached: the node to which the client would send packets for the IPv6 virtual IP
cached() {
  for i in 1 2 3; do
    mac=$(ip netns exec "cp-$i" cat /sys/class/net/eth0/address)
    ! ip neigh show "$V6" | grep -q "$mac" || echo "cp-$i"
  done
}

# answers: the node that the client reaches on the IPv6 virtual IP
answers() {
  timeout 3 bash -c "exec 4<>/dev/tcp/$V6/6443; printf 'GET / HTTP/1.0\r\n\r\n' >&4; tail -n 1 <&4"
  echo
}

# page NODE PATH: of its agent
page() {
  ip netns exec "$1" bash -c "exec 4<>/dev/tcp/127.0.0.1/9444; printf 'GET $2 HTTP/1.0\r\n\r\n' >&4; cat <&4"
}

# setting NODE NAME VALUE: a sysctl of IPv6 on its eth0
setting() {
  ip netns exec "$1" sh -c "mount -t proc proc /mnt; echo $3 >/mnt/sys/net/ipv6/conf/eth0/$2"
}
