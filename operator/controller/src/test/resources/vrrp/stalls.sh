# shellcheck shell=bash
# Programs that stand still, and a client that measures the gaps. Sourced after agents.sh and ipv6.sh.

# As the kubelet: the first restart comes at once, and the next one after ten seconds.
export BACK_OFF="0.5 10"

# signal_keepalived SIGNAL NODE...
signal_keepalived() {
  local name pids=()
  for name in "${@:2}"; do
    pids+=("$(<"/run/$name/vrrp.pid")" "$(<"/run/$name/keepalived.pid")")
  done
  kill "-$1" "${pids[@]}"
}

# watch_gaps ADDRESS...: from now on, prints each gap of more than 2 s that a client with an empty ARP cache sees
watch_gaps() {
  for address in "$@"; do
    last=${EPOCHREALTIME/./}
    while sleep 0.2; do
      ip neigh flush to "$address"
      if timeout 0.4 bash -c ": </dev/tcp/$address/6443"; then
        last=${EPOCHREALTIME/./}
      elif [ $((${EPOCHREALTIME/./} - last)) -gt 2000000 ]; then
        echo "$address did not answer for 2 s"
        last=${EPOCHREALTIME/./}
      fi
    done &
  done
}

# settled: waits until each address has two standby nodes, and exists once
settled() {
  await "cat /run/cp-?/vrrp/* | cut -c 1 | sort | xargs" 'B B B B M M'
  await "ip -all netns exec ip -o addr | grep -c -F -e $V4/ -e $V6/" 2
}

starts() {
  cat /run/cp-?/keepalived.log | grep -c 'starting keepalived'
}
