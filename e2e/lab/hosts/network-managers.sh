#!/usr/bin/env bash
# network-managers.sh networkd-(default|static|advised)[-dhcp] | NetworkManager[-dhcp]
# A real network manager configures eth0 of cp-1. "static" is that value of KeepConfiguration. "advised" runs the
# commands of docs/ports.md#distributions while cp-1 has the virtual IPs.
# shellcheck source=/dev/null
. /check/common.sh
case=$1

# With the container's read-only /sys, the managers do not wait for udev.
host() { ip netns exec cp-1 sh -c 'mount -o remount,bind,ro /sys && exec "$@"' sh "$@"; }

start_networkd() {
  local addresses='addresses: [192.0.2.11/24, "2001:db8::11/64"]'
  [[ $case != *-dhcp ]] || addresses='dhcp4: true, addresses: ["2001:db8::11/64"]'
  (umask 077 && echo "network: {version: 2, ethernets: {eth0: {accept-ra: false, $addresses}}}" >/etc/netplan/eth0.yaml)
  if [[ $case == *-static* ]]; then
    mkdir -p /etc/systemd/network/10-netplan-eth0.network.d
    printf '[Network]\nKeepConfiguration=static\n' >/etc/systemd/network/10-netplan-eth0.network.d/mainstay.conf
  fi
  host netplan generate && host systemctl start systemd-networkd
}

start_network_manager() {
  local ipv4=(ipv4.method manual ipv4.addresses 192.0.2.11/24)
  [[ $case != *-dhcp ]] || ipv4=(ipv4.method auto)
  printf '[main]\nno-auto-default=*\ndns=none\n' >/etc/NetworkManager/NetworkManager.conf
  (umask 077 && nmcli --offline connection add type ethernet ifname eth0 con-name eth0 "${ipv4[@]}" ipv6.method manual \
    ipv6.addresses 2001:db8::11/64 >/etc/NetworkManager/system-connections/eth0.nmconnection)
  host systemctl start NetworkManager
}

await_manager() {
  if [[ $case == networkd* ]]; then
    expect 'host networkctl list eth0 | grep -c "routable *configured"' 1
  else
    expect 'host nmcli -g GENERAL.STATE device show eth0' '100 (connected)'
  fi
  expect 'holders 192.0.2.11' cp-1
}

act() {
  local acknowledged
  if [[ $1 == 'renew the lease' ]]; then
    acknowledged=$(grep -c DHCPACK /run/dnsmasq.log)
    expect "grep DHCPACK /run/dnsmasq.log | tail -n +$((acknowledged + 1)) | grep -c -m 1 192.0.2.11" 1
  else
    host sh -c "$1" >&2 || fail "$1"
  fi
  sleep 3 # the commands return before the manager has acted
  await_manager
}

# Starts to note when a node gets or loses an address. With real-time priority, a busy machine does not delay the timestamps.
monitor() {
  for n in $NODES; do
    ip -n "cp-$n" -o -ts monitor address dev eth0 > >(sed -u "s/$/ cp-$n/" >>/run/changes) &
    chrt --rr --pid 11 $! || echo "The kernel refuses real-time priority, so the times may be wrong."
  done
}

# gap ADDRESS: "kept", or for how long no node had it
gap() {
  grep -F " $1/" /run/changes | sort | awk '
    BEGIN { has["cp-1"] = count = 1 }
    { split(substr($1, 13), t, ":"); now = t[1] * 3600 + t[2] * 60 + t[3] }
    $2 == "Deleted" && has[$NF] { has[$NF] = 0; count--; lost = now }
    $2 != "Deleted" && !has[$NF] { has[$NF] = 1; if (!count++) sum += now - lost }
    END { if (lost) printf "missing for %.1f ms", sum * 1000; else printf "kept" }'
}

# as_holder keeps|removes ACTION
as_holder() {
  local address result=
  move_to cp-1
  expect 'ip -n cp-1 -o address show deprecated | grep -c dynamic' 2
  ip -n cp-1 address replace 192.0.2.101/32 dev eth0 preferred_lft 0 # as in docs/new-cluster.md
  open_connections
  : >/run/changes
  act "$2"
  for address in "${VIPS[@]}"; do
    expect "holders $address | wc -w" 1
    expect "answering $address | grep -c -x \"\$(holders $address)\"" 1
    result+="$address $(gap "$address"), now on $(holders "$address"); "
  done
  expect request 200
  close_connections
  result+="$(survivors) of 2 connections survived"
  echo "$case, $2: $result"
  case $1:$result in
    keeps:*kept*kept*'2 of 2'* | removes:*missing*) ;;
    *) fail "the manual says that \"$2\" $1 the virtual IPs" ;;
  esac
  if [[ $1 == keeps ]]; then expect 'holders 192.0.2.101' cp-1; fi
}

case $case in
  networkd-*)
    start=start_networkd effect=removes
    [[ $case != *-advised* ]] || effect=keeps
    actions=("$effect "{'systemctl restart systemd-networkd','netplan apply','networkctl reconfigure eth0'})
    ;;
  NetworkManager*)
    start=start_network_manager
    actions=('keeps systemctl restart NetworkManager' 'removes nmcli device reapply eth0' 'removes nmcli connection up eth0')
    ;;
  *) fail "there is no case \"$case\"" ;;
esac
[[ $case != *-dhcp ]] || actions+=('keeps renew the lease')

install /check/systemctl.sh /usr/bin/systemctl
ln -sf /bin/true /usr/bin/udevadm
mkdir -p /run/dbus /run/systemd
dbus-uuidgen >/etc/machine-id
dbus-daemon --system
dnsmasq --port=0 --interface=br0 --dhcp-authoritative --dhcp-range=192.0.2.0,static --dhcp-option=option:T1,15 \
  "--dhcp-host=$(host cat /sys/class/net/eth0/address),192.0.2.11" --log-facility=/run/dnsmasq.log
ip -n cp-1 address flush dev eth0 scope global
ip -n cp-1 link set eth0 down
"$start"
await_manager
start_cluster
monitor

[[ $case != *-advised* ]] || as_holder keeps 'sh -e advice'
for action in "${actions[@]}"; do as_holder "${action%% *}" "${action#* }"; done

# A manager that has started beside the addresses might take them for its own, and add them again.
move_to cp-1
act "${actions[0]#* }"
move_to cp-2
: >/run/changes
for action in "${actions[@]}"; do
  open_connections
  act "${action#* }"
  expect_holder cp-2
  close_connections
  ! grep '100/.* cp-1$' /run/changes || fail "a standby node got a virtual IP after \"${action#* }\""
  [[ $action != keeps* ]] || expect survivors 2
done
echo "$case: passed"
