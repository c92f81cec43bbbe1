#!/bin/bash
# The agent of cp-1, a fake replica and clients beside the load balancer. Sourced after servers.sh.

agent() {
  mkdir -p /run/mainstay /etc/mainstay/vip
  grep -v redirect /check/cp-1.conf >/run/mainstay/keepalived.conf
  NODE_NAME=cp-1 JDK_JAVA_OPTIONS=@/app/agent.options /opt/java/bin/java \
    dev.mainstay.operator.agent.runtime.AgentMain >/check/agent.log 2>&1 &
}

# LINES [PAGE]: of the page /leaving or another one, from now on
replica() {
  [[ -z ${replica_pid:-} ]] || kill "$replica_pid"
  printf '%s\n' 'frontend replica' ' mode http' ' bind 127.0.0.1:9430' \
    " http-request return content-type text/plain string \"mainstay-${2:-leaving} 1\\n${1:+$1\\n}end\\n\"" >/check/replica.cfg
  haproxy -db -n 100 -f /check/replica.cfg >/dev/null 2>&1 &
  replica_pid=$!
  disown
}

# Opens six more connections, which stay open.
clients() {
  local port
  port=$(grep -A1 '^frontend api' /check/haproxy.cfg | grep -oP ':\K\d+')
  for _ in {1..6}; do sleep 1h 3<>"/dev/tcp/127.0.0.1/$port" & done
}

# The servers with a metric that is not 0. METRIC [LABEL]
having() {
  get 9441 '/metrics?scope=server' | grep -oP "server_$1.proxy=\"apiservers\",server=\"cp-\\K\\d(?=\"${2:-}} [1-9])" | listed
}

state() {
  local report
  report=$(get 9444 /status)
  echo "up: $(grep -oP '"a":.*?"backendsUp":\K\d' <<<"$report")" \
    "| used: $(having current_sessions)" \
    "| out: $(having status ',state="DRAIN"')" \
    "| confirmed: $(grep -oP '"drained":\["cp-\K\d' <<<"$report" | listed)" \
    "| route: $(code 9443 /announce)"
}

# STATE: ends the script unless this state comes.
expect() {
  local now
  for _ in {1..200}; do
    now=$(state)
    [[ $now != "$1" ]] || return 0
    sleep 0.3
  done
  echo "'$now' is not '$1'"
  cat /check/agent.log /check/lb.log
  exit 1
}
