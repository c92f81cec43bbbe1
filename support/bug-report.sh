#!/usr/bin/env bash
# Prints what a bug report about Mainstay needs. It changes nothing, and reads no Secret and no token.
#   bash bug-report.sh [NAMESPACE [OPERATOR-PORT]] >report.txt
# With a working kubectl it describes the cluster. As root on a node it describes that node, also while the API is down.
# It is one file that reads no input, so that it can be sent through ssh.
set -uo pipefail

namespace=${1:-mainstay-system}
port=${2:-9430}
if [[ ! $namespace =~ ^[a-z0-9][a-z0-9-]*$ || ! $port =~ ^[0-9]+$ ]]; then
  echo "\"$*\" is not a namespace and a port. Example: bash bug-report.sh mainstay-system 9430 >report.txt" >&2
  exit 2
fi
kubectl=(kubectl --request-timeout=10s --namespace "$namespace")
log_lines=2000
section_bytes=2000000

# section TITLE COMMAND...: a failure becomes part of the report, and is the status.
section() {
  local title=$1
  shift
  echo "$title" >&2
  printf '\n===== %s\n' "$title"
  # macOS has no timeout. Only kubectl runs there, with a limit of its own.
  if command -v timeout >/dev/null; then set -- timeout -k 5 40 "$@"; fi
  "$@" </dev/null 2>&1 | head -c "$section_bytes" && return
  printf '\n(incomplete: status %s)\n' "$?"
  return 1
}

# pages OPERATOR-PORT: those of the operator and of all agents; on loopback they need no token. This also runs in
# Mainstay's image, which has no curl.
# shellcheck disable=SC2317 # It is called in another shell.
pages() {
  local page
  for page in "$1"/{,status} 943{1..8}/status 9{44..51}4/status; do
    {
      printf '\n--- %s\n' "$page"
      printf 'GET /%s HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n' "${page#*/}" >&3
      timeout 5 cat <&3
    } 2>/dev/null 3<>"/dev/tcp/127.0.0.1/${page%/*}" || true
  done
}
read_pages=(bash -c "$(declare -f pages); pages $port")

# pods [OPTION...]
pods() { "${kubectl[@]}" get pods --output name "$@" </dev/null; }

describe_cluster() {
  local kind pod
  section "API" "${kubectl[@]}" get --raw "/api/v1/namespaces/$namespace" || return
  section "versions" "${kubectl[@]}" version
  section "nodes" "${kubectl[@]}" get nodes --output wide
  for kind in ControlPlaneEndpoint EtcdTopology AddressPool; do
    section "$kind" "${kubectl[@]}" get "$kind.mainstay.dev" --output yaml
    section "Events of $kind" "${kubectl[@]}" get events --all-namespaces --field-selector "involvedObject.kind=$kind"
  done
  section "Services" "${kubectl[@]}" get services --all-namespaces --field-selector spec.type=LoadBalancer
  section "Events of Services" "${kubectl[@]}" get events --all-namespaces --field-selector involvedObject.kind=Service
  # Only tables, because a policy engine may have put a proxy's password into the pods' environment.
  section "namespace $namespace" "${kubectl[@]}" get daemonsets,pods,leases,events --output wide
  for pod in $(pods --selector mainstay.dev/component=operator); do
    section "HTTP endpoints on the node of $pod" "${kubectl[@]}" exec "$pod" --container operator -- "${read_pages[@]}"
  done
  for pod in $(pods --selector 'app.kubernetes.io/name in (mainstay,mainstay-pool)'); do
    section "logs of $pod" "${kubectl[@]}" logs "$pod" --all-containers --prefix --timestamps --ignore-errors --tail "$log_lines"
  done
  return 0
}

describe_node() {
  local log
  [[ $EUID == 0 && -d /var/log/pods ]] || return
  section "system" uname -a
  section "HTTP endpoints of this node" "${read_pages[@]}"
  section "addresses" ip address
  section "routes" ip route show table all
  section "containers" crictl ps --all
  section "recovery file" cat /var/lib/mainstay/recovery.txt
  for log in /var/log/pods/"$namespace"_mainstay*/*/*.log; do
    section "$log" tail -n "$log_lines" "$log"
  done
  return 0
}

if [[ -z ${KUBECONFIG:-} && ! -e ~/.kube/config && -r /etc/kubernetes/admin.conf ]]; then
  export KUBECONFIG=/etc/kubernetes/admin.conf
fi
date -u '+Mainstay bug report, %Y-%m-%dT%H:%M:%SZ'
status=1
describe_node && status=0
describe_cluster && status=0
if ((status == 0)); then
  echo "Done. The report has node names and IP addresses, so review it before you publish it." >&2
else
  echo "kubectl cannot read the namespace $namespace; the report says why. Run this as root on a control-plane node." >&2
fi
exit "$status"
