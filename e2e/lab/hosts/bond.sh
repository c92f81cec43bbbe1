#!/usr/bin/env bash
# Each node has its addresses on VLAN 100 of an active-backup bond, with one port on the switch a and one on b. Both lead
# to the switch br0, where the client is. The switches learn each VLAN's hardware addresses separately.
# shellcheck source=/dev/null
. /check/common.sh

# trunk PORT SWITCH
trunk() { ip link set "$1" master "$2" up && bridge vlan add dev "$1" vid 100; }

# bond NUMBER FAIL-OVER-MAC ACTIVE-SWITCH OTHER-SWITCH
bond() {
  ip link delete "port$1"
  ip -n "cp-$1" link add bond0 up type bond mode active-backup miimon 100 fail_over_mac "$2"
  for switch in "$3" "$4"; do
    ip link add "$switch-cp-$1" type veth peer name "to-$switch" netns "cp-$1"
    trunk "$switch-cp-$1" "switch-$switch"
    ip -n "cp-$1" link set "to-$switch" master bond0
    expect "active_port cp-$1" "to-$3"
  done
  ip -n "cp-$1" link add bond0.100 up link bond0 type vlan id 100
  ip -n "cp-$1" address add "192.0.2.1$1/24" dev bond0.100
  ip -n "cp-$1" address add "2001:db8::1$1/64" dev bond0.100 nodad
}

active_port() { ip netns exec "$1" cat /sys/class/net/bond0/bonding/active_slave; }
mac() { ip netns exec "$1" cat /sys/class/net/bond0.100/address; }

# Replaces that of partial.sh, which knows only eth0.
cached() { for i in $NODES; do ! ip neigh show "$VIP" | grep -q "$(mac "cp-$i")" || echo "$i"; done; }

# expect_path NODE SWITCH: the client's cache and its switch lead there. It sends nothing, which could teach them.
expect_path() {
  expect "active_port $1" "to-$2"
  expect "bridge fdb get \$(mac $1) br br0 vlan 100 | cut -d ' ' -f 3" "down-$2"
  for address in "${VIPS[@]}"; do expect "ip neigh show $address | cut -d ' ' -f 5" "$(mac "$1")"; done
}

# port_fails NODE FROM TO
port_fails() {
  local elections
  elections=$(cat /run/cp-?/log | grep -c 'Entering MASTER')
  expect_path "$1" "$2"
  ip link set "$2-$1" down
  expect_path "$1" "$3"
  expect_holder "$1"
  echo "$1 lost its port on $2: the switch and a silent client learned the new path"

  ip link set "$2-$1" up
  open_connections
  expect "ip netns exec $1 cat /sys/class/net/to-$2/bonding_slave/mii_status" up
  ip link set "$3-$1" down
  expect_path "$1" "$2"
  expect_holder "$1"
  close_connections
  ip link set "$3-$1" up
  expect survivors 2
  expect "cat /run/cp-?/log | grep -c 'Entering MASTER'" "$elections"
  echo "$1 lost its port on $3: both connections survived, and no address moved"
}

ip link set br0 address 02:00:00:00:00:50 type bridge vlan_filtering 1
bridge vlan add dev br0 vid 100 pvid untagged self
for switch in a b; do
  ip link add "switch-$switch" up type bridge vlan_filtering 1
  ip link add "down-$switch" type veth peer name "up-$switch"
  trunk "down-$switch" br0
  trunk "up-$switch" "switch-$switch"
done
# When cp-1 changes to b, its advertisements no longer pass br0. The hardware address of cp-2 changes with its port.
bond 1 none a b
bond 2 active b a
bond 3 none b a
# Emulated nodes are too slow for the default profile.
sed -i 's/eth0/bond0.100/g; s/advert_int .*/advert_int 1.00/' /check/cp-?.on
start_cluster

port_fails cp-1 a b

# keepalived has to announce a hardware address that cp-2 did not have when it started.
ip link set b-cp-2 down
expect 'active_port cp-2' to-a
ip link set b-cp-2 up
ip link set a-cp-1 nomaster
ip link set b-cp-1 nomaster
kill_on cp-1
NODES='2 3'
expect_path cp-2 a
expect_holder cp-2
echo "cp-1 died: the client reaches cp-2"

port_fails cp-2 a b
