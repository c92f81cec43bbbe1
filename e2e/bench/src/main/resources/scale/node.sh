#!/bin/bash
# node.sh FUNCTION [ARGUMENT ...]: the steps of make bench-scale that run on a node.
set -euo pipefail

large_list() {
  head -c 600000 /dev/urandom | base64 -w0 >/tmp/data
  for n in {1..40}; do kubectl create configmap "large-$n" --from-file=/tmp/data; done
}

remove_list() { kubectl delete configmap large-{1..40}; }

# Starts a third HAProxy on port 7440, whose buffers Linux may grow.
start_control() {
  crictl exec "$(crictl ps -q --name '^haproxy$' | sed -n 1p)" sh -ec '
    sed "/tune.rcvbuf/d; s/:9440 /:7440 /; s/:9443 /:7443 /" /etc/mainstay/lb/haproxy.cfg >/dev/shm/control.cfg
    MAINSTAY_HEALTH_PORT=7441 haproxy -D -f /dev/shm/control.cfg >/dev/null 2>&1'
}

stop_control() { kill "$(ss -Hltnp 'sport 7440' | grep -oP 'pid=\K\d+')"; }

socket_bytes() {
  ss -HtmnpO | grep '"haproxy"' | grep -oP '[(,][rwf]\K\d+' | awk '{ sum += $1 } END { printf "%d\n", sum }'
}

# URL TOKEN: prints bytes a second.
read_fast() {
  curl -fsk -o /dev/null -w '%{speed_download}' -H "Authorization: Bearer $2" -H 'Accept: application/vnd.kubernetes.protobuf' "$1"
}

keepalive_probes() { nstat -asz TcpExtTCPKeepAlive | awk 'NR == 2 { print $2 }'; }

agent_stat() { cat "/proc/$(pgrep -f 'runtime[.]AgentMain')/stat"; }

# As kube-proxy adds them in its IPVS mode.
add_addresses() {
  ip link add kube-ipvs0 type veth
  for n in {0..4999}; do echo "address add 198.18.$((n / 250)).$((n % 250))/32 dev kube-ipvs0"; done | ip -batch -
}

remove_addresses() { ip link del kube-ipvs0; }

# Five processes, because of the limit of open files. They end by themselves.
add_sockets() {
  for port in {7501..7505}; do
    # shellcheck disable=SC2016 # These are variables of Perl.
    prlimit --nofile=11000 perl -MIO::Socket::INET -e '
      my $server = IO::Socket::INET->new(Listen => 9, LocalAddr => $ARGV[0], ReuseAddr => 1) or die $!;
      my @open = map { IO::Socket::INET->new($ARGV[0]) || die($!), scalar $server->accept } 1 .. 5000;
      exit if fork;
      close STDOUT; close STDERR; sleep 70' "127.0.0.1:$port"
  done
}

"$@"
