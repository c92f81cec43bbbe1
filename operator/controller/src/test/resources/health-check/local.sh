#!/bin/bash
# Shows where the load balancer sends new connections. Sourced after servers.sh and leaving.sh.

# Opens six connections, which stay open, and prints the servers that got them.
chosen() {
  local before
  before=$(connections)
  clients >/dev/null
  for _ in {1..30}; do
    (($(comm -13 <(echo "$before") <(connections) | wc -l) < 6)) || break
  done
  comm -13 <(echo "$before") <(connections) | grep -oP '\d(?=:6443$)' | sort -u | listed
}

# Those of the clients to the servers. Unlike a health check, they send nothing.
connections() {
  comm -12 <(silent) <(sleep 0.3 && silent)
}

silent() {
  ss -HOtni state established 'dport 6443' | awk '!/bytes_sent/ {print $3, $4}' | sort
}

state() {
  echo "usable: $(get 9441 /backends | tail -n 1) | used: $(connections | grep -oP '\d(?=:6443$)' | sort -u | listed)"
}
