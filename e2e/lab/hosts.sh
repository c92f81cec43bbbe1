#!/usr/bin/env bash
# hosts.sh network-managers [CASE ...] | bond | arm64: runs the data plane of three nodes in network namespaces, on a kind
# of host that the lab's clusters do not have. The tests are in hosts/. Mainstay's image must have been built.
set -euo pipefail
# shellcheck source=/dev/null
. "$(dirname "${BASH_SOURCE[0]}")/lib.sh"

cd "$ROOT"
test=${1:-}
out=$ROOT/e2e/target/hosts/$test

# What the operator would write for an endpoint with an address of each family, and the scripts of the daemon tests.
stage() {
  local node ipv4 ipv6
  rm -rf "$out" && mkdir -p "$out/check"
  cp operator/controller/src/test/resources/vrrp/{await,nodes,partial,lifetime}.sh "$LAB"/hosts/* "$out/check"
  for node in cp-1 cp-2 cp-3; do
    ipv4=operator/golden/keepalived/port-of-the-api-servers/$node.conf ipv6=${ipv4/port-/ipv6-port-}
    { grep '^#' "$ipv4" && grep '^# mainstay instance' "$ipv6" && grep -v '^#' "$ipv4" && sed -n '/^track_file/,$p' "$ipv6"; } |
      tee "$out/check/$node.on" >"$out/check/$node.conf"
  done
  sed -E 's/bind \*(:[0-9]+)/bind ::\1 v4v6/' operator/golden/haproxy/routed/haproxy.cfg >"$out/check/haproxy.cfg"
  cp operator/golden/haproxy/routed/servers \
    operator/controller/src/main/resources/dev/mainstay/operator/endpoint/dataplane/haproxy/servers.lua "$out/check"
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=kubernetes.default.svc \
    -keyout "$out/check/cluster.crt.key" -out "$out/check/cluster.crt" 2>"$out/openssl.log" || die 3 "$(<"$out/openssl.log")"
}

# run IMAGE [CASE]
run() { bash "$out/check/container.sh" "$1" "$test.sh" "${@:2}" 2>&1 | tee -a "$out/test.log"; }

case $test in
  network-managers)
    stage
    sed -n '/^# Keep the virtual IPs/,/^\x60/{/^\x60/!p}' docs/ports.md >"$out/check/advice"
    bash "$LAB/images.sh" network-managers
    cases=("${@:2}") failed=
    (($# > 1)) || cases=(networkd-{default,static,advised} networkd-{default,advised}-dhcp NetworkManager{,-dhcp})
    for name in "${cases[@]}"; do
      say "$name ..."
      run mainstay/lab-network-managers:dev "$name" || failed+=" $name"
    done
    [[ -z $failed ]] || die 1 "FAILED:$failed; see $out/test.log"
    ;;
  bond)
    stage
    bash "$LAB/vm.sh" bond
    ;;
  arm64)
    stage
    PLATFORM=linux/arm64
    export PLATFORM
    # shellcheck source=/dev/null
    . operator/images/platform.sh
    run "$(local_image)"
    ;;
  *) die 2 "hosts.sh has no test \"$test\". Name network-managers, bond or arm64." ;;
esac
say "$test: passed"
