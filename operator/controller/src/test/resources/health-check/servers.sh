#!/bin/bash
# Functions for a load balancer in front of three fake API servers. They accept the token "valid".

# NUMBER KIND
fake_server() {
  local certificate=cluster anonymous=401 known=200
  case $2 in
    dead) return ;;
    open) anonymous=200 ;;
    closed) ;;
    failing) known=500 ;;
    forbidding) known=403 ;;
    hardened) anonymous=403 ;;
    impostor) certificate=other ;;
  esac
  cat <<CONFIG
frontend cp-$1
  bind 192.0.2.1$1:6443 ssl crt /check/$certificate.crt
  http-request set-log-level silent unless { req.hdr_cnt(Authorization) gt 0 }
  http-request return status $anonymous unless { req.hdr_cnt(Authorization) gt 0 }
  http-request return status $known if { req.fhdr(Authorization) -m str "Bearer valid" }
  http-request return status 401
CONFIG
}

# KIND KIND KIND: starts the servers. Each logs its name for a request with the header Authorization.
servers() {
  {
    printf '%s\n' defaults ' mode http' ' timeout client 1h' ' log stdout format raw local0' ' log-format "header %f"'
    printf '%s\n' 'frontend unused' ' bind 127.0.0.1:1024'
    fake_server 1 "$1"
    fake_server 2 "$2"
    fake_server 3 "$3"
  } >/check/servers.cfg
  haproxy -db -n 1000 -f /check/servers.cfg >/check/servers.log 2>&1 &
  for _ in {1..100}; do (exec 3<>/dev/tcp/127.0.0.1/1024) 2>/dev/null && break; sleep 0.1; done
}

# Changes the file as the kubelet does: in one step. The word "missing" removes it.
token() {
  printf %b "$1" >/check/token
  mv /check/token /etc/mainstay/health-check/token
  [[ $1 != missing ]] || rm /etc/mainstay/health-check/token
}

load_balancer() {
  lb-entrypoint.sh >/check/lb.log 2>&1 &
}

# PORT PATH
get() {
  (exec 3<>"/dev/tcp/127.0.0.1/$1" && printf 'GET %s HTTP/1.0\r\n\r\n' "$2" >&3 && cat <&3) 2>/dev/null
}

code() {
  get "$@" | sed -n '1s/^HTTP[^ ]* \(...\).*/\1/p'
}

# The words on standard input, with spaces between them; "-" for none.
listed() {
  xargs | sed 's/^$/-/'
}

state() {
  local status passes=
  status=$(get 9441 /status)
  # Without a server that is up, nobody asks whether requests pass.
  [[ $status == *'"backendsUp":0'* ]] || passes=" $(grep -oP '"passes":\K\w+' <<<"$status")"
  echo "up: $(grep -oP 'cp-\K\d(?=","up":true)' <<<"$status" | listed)" \
    "| checks: $(get 9441 '/metrics?scope=server' | grep -oP '_check_code.proxy="apiservers".* \K\d+' | listed)" \
    "| agent: $(for n in 1 2 3; do code 9441 "/check/cp-$n"; done | listed)" \
    "| header to: $(grep -oP '^header cp-\K\d' /check/servers.log | sort -u | listed)" \
    "| route: $(code 9443 /announce)" \
    "| served: $(code 9443 /whoami) $(code 9441 /backends)$passes"
}

# STATE: prints the state as soon as it is this one, or at the time limit.
await() {
  local now end=$((SECONDS + 25))
  until now=$(state) && [[ $now == "$1" ]] || ((SECONDS > end)); do sleep 0.3; done
  echo "$now"
}

# All that a person can read from the load balancer.
disclosed() {
  cat /check/lb.log
  for page in /status /metrics /servers /check/cp-1; do get 9441 "$page"; done
}

mkdir -p /etc/mainstay/{ca,lb,health-check}
for n in 1 2 3; do ip address add "192.0.2.1$n/32" dev lo; done
cp /check/cluster.crt /etc/mainstay/ca/ca.crt
cp /check/haproxy.cfg /etc/mainstay/lb/
cp /check/lb-entrypoint.sh /usr/local/bin/
cp /check/*.lua /usr/local/share/
