#!/usr/bin/env bash
# Runs in the machine of make test-vm, as an ordinary user: one lab node, kubeadm init, the chart, and a virtual IP.
# The machine has no JDK and no network, so this script starts the node without the lab's Java programs.
set -euo pipefail
# shellcheck source=/dev/null
. "$(dirname "${BASH_SOURCE[0]}")/lib.sh"

ADDRESS=172.30.0.11
VIP=172.30.0.100

on_node() { timeout 600 docker exec --interactive cp-1 "$@"; }

# await SECONDS COMMAND...
await() {
  local end=$((SECONDS + $1))
  until "${@:2}"; do
    ((SECONDS < end)) || return 1
    sleep 2
  done
}

check_machine() {
  local docker
  docker=$(docker info -f '{{.ServerVersion}}, cgroup v{{.CgroupVersion}} by {{.CgroupDriver}}, {{.SecurityOptions}}')
  say "user $(id -un), umask $(umask), Linux $(uname -r), Docker $docker"
  [[ $(id -u) != 0 && $docker == *"cgroup v2 by systemd"*apparmor* ]] ||
    die 1 "the test needs a user who is not root, cgroup v2, systemd and AppArmor"
}

# Does what the check says about the kernel's settings, as a new user would.
follow_preflight() {
  local advice setting
  advice=$(bash "$LAB/preflight.sh" lab 2>&1) || true
  echo "$advice"
  while read -r setting; do sudo sysctl -w "$setting"; done < <(grep -o 'fs\.inotify\.[a-z_]*=[0-9]*' <<<"$advice" | sort -u)
  bash "$LAB/preflight.sh" lab
}

# The options are those of NodeContainers.hostConfig.
start_node() {
  docker network create --subnet "${ADDRESS%.*}.0/24" lab
  docker create --name cp-1 --hostname cp-1 --network lab --ip "$ADDRESS" --cap-add ALL --cap-drop SYS_RESOURCE \
    --security-opt={seccomp=unconfined,apparmor=unconfined,label=disable} --device-cgroup-rule 'a *:* rwm' \
    --device /dev/kmsg --cgroupns private --tmpfs /run:exec,mode=755 --tmpfs /tmp:exec,mode=1777 \
    --volume /lib/modules:/lib/modules:ro mainstay/lab-node:dev
  echo "cp-1 $ADDRESS 1" >nodes
  docker cp nodes cp-1:/etc/lab/
  docker cp helm cp-1:/
  docker start cp-1
  await 300 on_node test -e /run/lab-ready
  on_node ctr -n k8s.io images import - <images/mainstay.tar
}

create_endpoint() {
  on_node kubectl apply --server-side -f - <<YAML
apiVersion: mainstay.dev/v1alpha1
kind: ControlPlaneEndpoint
metadata: {name: main}
spec:
  virtualIPs: [{address: "$VIP"}]
  failover: {profile: Relaxed}
  healthCheck: {timeoutMillis: 30000}
  loadBalancer: {timeouts: {connectMillis: 10000}}
YAML
  on_node kubectl wait --for=condition=Ready --timeout=5m controlplaneendpoint/main
}

virtual_ip_answers() { [[ $(curl --silent --max-time 20 --cacert ca.crt "https://$VIP:6443/livez") == ok ]]; }

explain_failure() {
  (($? != 0)) || return 0
  docker logs --tail 20 cp-1 || return
  on_node sh -c 'tail -n 30 /var/log/kubelet.log /var/log/pods/*/*/*.log; crictl ps --all
    kubectl --request-timeout 1m get events -A; kubectl --request-timeout 1m get cpep -o yaml' | cut -c1-400
}
trap explain_failure EXIT

check_machine
follow_preflight
step "load the node's image" timeout 600 docker load --input images/node.tar
step "start the node" start_node
step "kubeadm init" on_node env "LAB_ADDRESS=$ADDRESS" "LAB_SANS=$VIP" lab-kubeadm init
step "helm install" on_node helm install mainstay /helm/mainstay --namespace mainstay-system --create-namespace \
  --set-string image.repository=mainstay.invalid/mainstay,image.tag=dev --wait --timeout 5m
docker cp cp-1:/etc/kubernetes/pki/ca.crt .
! virtual_ip_answers || die 1 "$VIP answers before Mainstay has it"
step "create the endpoint" create_endpoint
step "ask the API at $VIP from outside the node" await 60 virtual_ip_answers
on_node kubectl get cpep,pods --all-namespaces
say PASSED
