
# --- etcd's tools ---
#
# They are in bin beside the backups, or in etcd's image. The image's programs are static, so they
# run on the host too. /proc/PID/root shows the files of a container with any runtime.

readonly COPIED_TOOLS=$KUBERNETES_DIR/mainstay-tools TOOLS_POD=$LIVE/mainstay-tools.yaml

# etcdctl restores up to etcd 3.5, whose image may lack etcdutl. The flag came with 3.5.10.
restorer_in() {
  local tool
  for tool in "$1/etcdutl" "$1/etcdctl"; do
    if [[ $("$tool" snapshot restore --help 2>&1) == *--bump-revision* ]]; then
      say "$tool"
      return
    fi
  done
  return 1
}

# use_tools FOLDER NEED sets $etcdctl. If NEED is "restore", it sets $restorer too.
use_tools() {
  "$1/etcdctl" version >/dev/null 2>&1 || return
  [[ $2 != restore ]] || restorer=$(restorer_in "$1") || return
  etcdctl=$1/etcdctl
}

# etcd_process ARGUMENT DATA_FOLDER prints the ID of the etcd that runs with both.
# Any user can start a process with that argument, but only etcd has the database open.
etcd_process() {
  local pid file
  for pid in $(processes "$1"); do
    for file in "$PROC/$pid"/fd/*; do
      if [[ $file -ef $2/member/snap/db ]]; then
        say "$pid"
        return
      fi
    done
  done
  return 1
}

# programs_of ARGUMENT DATA_FOLDER prints the folder of that etcd.
programs_of() {
  local pid program
  pid=$(etcd_process "$@") && program=$(readlink "$PROC/$pid/exe") && say "$PROC/$pid/root${program%/*}"
}

programs_of_member() { programs_of "$etcd_argument" "$data"; }

# Changes nothing, so the result may last only as long as the member runs.
find_etcdctl() {
  local folder
  use_tools "$BACKUPS/bin" etcdctl || { folder=$(programs_of_member) && use_tools "$folder" etcdctl; }
}

copy_tools() {
  mkdir -p "$COPIED_TOOLS" || return
  [[ ! -f $1/etcdutl ]] || cp "$1/etcdutl" "$COPIED_TOOLS/" || return
  # Last, because this copy fails if the container has ended meanwhile.
  cp "$1/etcdctl" "$COPIED_TOOLS/"
}

# A kubelet that has reached no API server would leave the pod running.
remove_copied_tools() {
  local pid scratch=$data/mainstay-tools
  rm -f "$TOOLS_POD"
  if [[ -d $scratch ]] && pid=$(etcd_process --listen-peer-urls=unix://peer:0 "$scratch/data"); then
    kill -s KILL "$pid" || true
  fi
  rm -rf "$COPIED_TOOLS" "$scratch"
}

# A static pod needs nothing but the kubelet. The image may have no shell, so an empty etcd without
# any port keeps the container running.
copy_tools_from_pod() {
  local name scratch=$data/mainstay-tools folder
  name=$(new_token)
  mkdir -p "$scratch" "$COPIED_TOOLS" || return
  cat >"$COPIED_TOOLS/pod.yaml" <<YAML || return
apiVersion: v1
kind: Pod
metadata: {name: $name, namespace: kube-system}
spec:
  hostNetwork: true
  terminationGracePeriodSeconds: 1
  volumes: [{name: scratch, hostPath: {path: "$scratch"}}]
  containers:
  - name: tools
    image: "$1"
    imagePullPolicy: IfNotPresent
    volumeMounts: [{name: scratch, mountPath: /scratch}]
    workingDir: /scratch
    command:
    - etcd
    - --name=$name
    - --data-dir=data
    - --listen-client-urls=unix://client:0
    - --advertise-client-urls=unix://client:0
    - --listen-peer-urls=unix://peer:0
    - --initial-advertise-peer-urls=unix://peer:0
    - --initial-cluster=$name=unix://peer:0
YAML
  mv "$COPIED_TOOLS/pod.yaml" "$TOOLS_POD" || return
  kubelet start
  (wait_for "$START_LIMIT" "a pod with the tools of $1" "$(log_remedy "$name")" \
    programs_of "--name=$name" "$scratch/data") &&
    folder=$(programs_of "--name=$name" "$scratch/data") && copy_tools "$folder" && rm "$TOOLS_POD"
}

use_tools_of_image() {
  local folder
  { [[ -z ${ETCD_IMAGE:-} ]] && folder=$(programs_of_member) && copy_tools "$folder"; } ||
    copy_tools_from_pod "${ETCD_IMAGE:-$(image_of etcd)}" || return
  use_tools "$COPIED_TOOLS" "$1"
}

# require_tools NEED prefers tools of the version that will run with the data.
require_tools() {
  local version
  require_certificates
  version=$("$BACKUPS/bin/etcdctl" version 2>/dev/null | sed -n 's/^etcdctl version: //p') || true
  if [[ -n ${ETCD_IMAGE:-} ]] || { [[ $1 == restore ]] && minors_differ "$version" "$(image_tag etcd)"; }; then
    use_tools_of_image "$1" || use_tools "$BACKUPS/bin" "$1"
  else
    use_tools "$BACKUPS/bin" "$1" || use_tools_of_image "$1"
  fi || fail "found no usable etcd tools in $BACKUPS/bin or in the image ${ETCD_IMAGE:-$(image_of etcd)}." \
    "This run has stopped nothing. Copy the directory bin from another control-plane node, or name an" \
    "image with etcdutl and etcd's minor version: export ETCD_IMAGE=registry.k8s.io/etcd:3.6.5-0"
}

command_etcdctl() {
  read_node
  find_etcdctl || fail "etcd does not run on this node, and $BACKUPS/bin has no etcdctl." \
    "Run this command on a node whose member runs."
  [[ " $*" == *" --endpoints"* ]] || set -- --endpoints="$client_url" "$@"
  etcdctl_with_certificates "$@" || exit
}
