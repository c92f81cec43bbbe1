#!/bin/bash
# Replaces lab-network, and so runs at each boot and after kubeadm. It does the work of a DHCP client and of systemd.
#   --new-lease  removes the node's address and adds it again. The kernel then lists it after the virtual IPs.
set -euo pipefail

address=$(awk -v me="$(hostname)" '$1 == me {print $2}' /etc/lab/nodes)/24
{
  [[ ${1:-} != --new-lease ]] || echo "address delete $address dev eth0"
  echo "address replace $address dev eth0 valid_lft 86400 preferred_lft 86400"
  echo "route replace default via $(cat /etc/lab/gateway)"
} | ip -batch -

# As Debian writes it with DHCP, so the kubelet cannot find its address by the node's name.
printf '127.0.0.1 localhost\n127.0.1.1 %s\n' "$(hostname)" >/etc/hosts

if [[ ! -e /run/dbus ]]; then
  mkdir /run/dbus
  dbus-daemon --system
  firewalld
  timeout 120 sh -c 'until firewall-cmd --state; do sleep 1; done'
fi
