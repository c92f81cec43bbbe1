# shellcheck shell=bash
# A pool on up to three nodes, a client, and faults of the network. Sourced after pool.sh.
# The pool has ADDRESSES addresses from ${PREFIX}200. A node is named by its number.
rm /run/cp-[23]/keepalived.conf
ip netns add cp-9
ip link add port9 type veth peer name eth0 netns cp-9
ip link set port9 master br0 up
ip -n cp-9 link set eth0 up
ip -n cp-9 addr add 192.0.2.19/24 dev eth0
for i in 1 2 3 9; do
  ip -n "cp-$i" addr add "2001:db8::1$i/64" dev eth0 nodad
  # The container's /proc/sys is read-only.
  ip netns exec "cp-$i" sh -c 'mount -t proc proc /mnt && cd /mnt/sys/net &&
    echo 1 >ipv4/ip_forward && echo 1 >ipv6/conf/all/forwarding'
done

# rules NODE FAMILY TABLE HOOK RULES
rules() {
  ip netns exec "cp-$1" nft "table $2 $3 { chain c { type filter hook $4 priority 0; $5; }; }" 2>&1
}

status() {
  ip netns exec "cp-$1" bash -c 'exec 3<>/dev/tcp/127.0.0.1/9431
    printf "GET /status HTTP/1.1\r\nHost: node\r\nConnection: close\r\n\r\n" >&3; timeout 2 sed /^end$/q <&3'
}

# pods NODE...: the first one becomes the holder. A reset from port 80 stands for the Service's answer.
pods() {
  POWERED=$*
  state=HOLDS
  for i in "$@"; do
    rules "$i" inet service input 'tcp dport 80 reject with tcp reset'
    POD=cp-$i pool_pod
    await "status $i | grep -c '^end'" 1
    await "status $i | grep -c state=$state" "$ADDRESSES"
    state=BACKUP
  done
}

holders() {
  for i in $POWERED; do
    if ip -n "cp-$i" -o addr | grep -qF " ${PREFIX}20"; then echo "cp-$i"; fi
  done | xargs
}

takeovers() {
  for i in $POWERED; do cat "/run/cp-$i/keepalived.log"; done | grep -c 'Entering MASTER'
}

# stay HOLDER SECONDS: prints nothing if no address moves in that time
stay() {
  await "status ${1#cp-} | grep -c state=HOLDS" "$ADDRESSES"
  before=$(takeovers)
  sleep "$2"
  [ "$(holders) $(takeovers)" = "$1 $before" ] || echo "moved, and is on '$(holders)'"
}

# A client with an empty ARP cache.
ask() {
  ip -n cp-9 neigh flush all
  ip netns exec cp-9 timeout 5 bash -c ": </dev/tcp/${PREFIX}200/80" 2>&1 | grep -q refused && echo answered
}

deafen_firewall() {
  rules "$1" inet fault prerouting 'iifname eth0 drop'
}

# The agent's counters see nothing of these packets, as if a switch had dropped them.
deafen_interface() {
  rules "$1" netdev fault 'ingress device eth0' 'meta protocol ip drop'
}

only_vrrp() {
  rules "$1" inet fault input 'icmpv6 type 133-137 accept; iifname eth0 meta l4proto != 112 drop'
}

power_off() {
  ip link set "port$1" nomaster
  POWERED=${POWERED/$1/}
}

count_arp() {
  COUNTED_SINCE=$SECONDS
  for i in 1 2 3; do
    nft "table netdev arp$i { counter sent {}; chain c { type filter hook ingress device port$i priority 0;
      meta protocol arp counter name sent; icmpv6 type 135-136 counter name sent; }; }" 2>&1
  done
}

# arp_above RATE: the nodes that have sent more ARP or neighbour discovery a second since count_arp
arp_above() {
  for i in 1 2 3; do
    sent=$(nft list counter netdev "arp$i" sent | awk '/packets/ {print $2}')
    [ "$sent" -le $(($1 * (SECONDS - COUNTED_SINCE))) ] || echo "cp-$i sent $sent in $((SECONDS - COUNTED_SINCE)) s"
  done
}
