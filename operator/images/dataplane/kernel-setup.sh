#!/bin/sh
# Runs once per node, before keepalived: settings of the node's network that the data plane profits from.
# A closing listener resets what waits in its accept queue; with tcp_migrate_req (Linux 5.14) the kernel
# hands it to the twin on the same port. Best effort: without it only a replaced pod on a busy node
# costs connections, so a node that forbids it is served all the same.
set -u
setting=/host/ipv4/tcp_migrate_req

# People add a virtual IP by hand with the length of the subnet. If it is the first address of that subnet, the kernel
# would remove the node's own address with it. systemd has the same setting.
echo 1 >/host/ipv4/conf/all/promote_secondaries \
  || echo "net.ipv4.conf.all.promote_secondaries cannot be set here: set it to 1 on the node"

if [ ! -e "$setting" ]; then
  echo "this kernel has no net.ipv4.tcp_migrate_req (Linux 5.14): a replaced HAProxy may reset connections it has not accepted yet"
elif [ "$(cat /host/ipv4/tcp_syncookies 2>/dev/null || echo 0)" = 0 ]; then
  # The kernel may miscount the twin's queue and consider it full. Only SYN cookies keep it reachable then.
  # To see it (Linux 7.3): set tcp_migrate_req to 1, and listen with SO_REUSEPORT and TCP_DEFER_ACCEPT. Connect, and send
  # nothing. Open a second listener on the port, and close the first one. Reset the connection. The second listener now
  # counts as full.
  echo "net.ipv4.tcp_migrate_req is not safe without SYN cookies and stays $(cat "$setting"): set net.ipv4.tcp_syncookies to 1 on the node, or a replaced HAProxy may cost connections"
elif [ "$(cat "$setting")" = 1 ]; then
  echo "net.ipv4.tcp_migrate_req is 1"
elif echo 1 >"$setting"; then
  echo "net.ipv4.tcp_migrate_req set to 1"
else
  echo "net.ipv4.tcp_migrate_req cannot be set here: set it to 1 on the node, or a replaced HAProxy may reset connections it has not accepted yet"
fi
exit 0
