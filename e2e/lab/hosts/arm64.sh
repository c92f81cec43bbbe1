#!/usr/bin/env bash
# Starts each program of the image on one node. qemu-user has no netlink for nftables and refuses an option of
# keepalived's socket, so no node gets a virtual IP.
# shellcheck source=/dev/null
. /check/common.sh
export NODES=1

# page PORT PATH
page() {
  # shellcheck disable=SC2016
  on cp-1 timeout 20 bash -c 'exec 4<>"/dev/tcp/127.0.0.1/$0" && printf "GET $1 HTTP/1.0\r\n\r\n" >&4 && cat <&4' "$@"
}

api_server 1 >/run/cp-1/api.cfg
on cp-1 haproxy -db -n 500 -f /run/mainstay/api.cfg >/run/api.log &
on cp-1 lb-entrypoint.sh >/run/haproxy.log &
expect "page 9441 /status | grep -c '\"passes\":true'" 1
echo "HAProxy passes a request to the API server"

rm /run/cp-1/keepalived.conf
ip -n cp-1 address add 2001:db8::11/64 dev eth0 nodad
configure on
# With this mode, a JVM ends if it cannot use its cache.
[[ ! -e /app/mainstay-agent.aot ]] || export JAVA_TOOL_OPTIONS=-XX:AOTMode=on
agent cp-1
expect "page 9444 /status | grep -c '\"generation\":[1-9]'" 1
echo "the agent starts, and accepts a configuration"

on cp-1 keepalived-entrypoint.sh >/run/cp-1/log 2>&1 &
expect "grep -c -m 1 'check_load_balancer) succeeded' /run/cp-1/log" 1
expect "grep -c -m 1 mainstay-keepalived.so /proc/$(</run/cp-1/vrrp.pid)/maps" 1
echo "keepalived starts with Mainstay's library, and its check of HAProxy succeeds"

kill_on cp-1
POD_NAME=operator POD_NAMESPACE=mainstay-system HOST_IP=127.0.0.1 MAINSTAY_HTTP_PORT=8081 MAINSTAY_STATE_DIR=/run/state \
  MAINSTAY_DATAPLANE_IMAGE=unused MAINSTAY_KUBE_VIP_IMAGE=unused KUBERNETES_SERVICE_HOST=127.0.0.1 KUBERNETES_SERVICE_PORT=6443 \
  on cp-1 operator-entrypoint.sh /opt/java/bin/java -XX:AOTCache=/app/mainstay-operator.aot -cp /app/mainstay-operator.jar \
  dev.mainstay.operator.runtime.Main >/run/operator.log 2>&1 &
expect "page 8081 /metrics | grep -c -m 1 '^mainstay_'" 1
echo "the operator starts, and serves its metrics"

[[ $(uname -m) == aarch64 ]] || fail "the image is for $(uname -m)"
