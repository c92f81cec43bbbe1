
# --- This node's manifests and processes ---

manifest() { if [[ -f $LIVE/$1.yaml ]]; then say "$LIVE/$1.yaml"; else say "$PARKED/$1.yaml"; fi; }

# flag POD NAME
flag() { sed -n "s/^ *- [\"']\{0,1\}--$2=//p" "$(manifest "$1")" | tail -n 1 | sed "s/[\"' ]*\$//"; }

image_of() { sed -n 's/^[ -]*image: *//p' "$(manifest "$1")" | sed -n 1p | tr -d "\"' "; }

image_tag() { image_of "$1" | sed 's/@.*//; s/.*://'; }

# kubeadm writes the name of a volume or mount at most two lines below its path.
data_volume() {
  { grep -B 2 'name: etcd-data$' "$(manifest etcd)" || true; } | sed -n "s/^[ -]*$1: //p" | tail -n 1
}

is_kubeadm_node() {
  [[ $(value "$BACKUPS/cluster.info" stacked) != false ]] &&
    [[ -f $(manifest etcd) && -f $(manifest kube-apiserver) ]]
}

read_node() {
  [[ ! -f $BACKUPS/cluster.info ]] || require_format "$BACKUPS/cluster.info" "Copy it from another node."
  is_kubeadm_node || fail "etcd is external, or $LIVE has no etcd.yaml and kube-apiserver.yaml." \
    "For external etcd, \"$SELF plan\" prints the steps. On a new machine, run kubeadm first." \
    "If kubeadm's files are in another directory, set KUBERNETES_DIR."
  local yaml folder mount
  yaml=$(manifest etcd)
  member=$(flag etcd name)
  peer_urls=$(flag etcd initial-advertise-peer-urls)
  client_url=$(flag etcd advertise-client-urls)
  client_url=${client_url%%,*}
  [[ -n $member && -n $peer_urls && -n $client_url ]] ||
    fail "$yaml lacks --name, --initial-advertise-peer-urls or --advertise-client-urls." \
      "Add the flag in the form --name=VALUE."

  api_port=$(flag kube-apiserver secure-port)
  api_port=${api_port:-6443}
  api_host=$(flag kube-apiserver bind-address)
  case $api_host in '' | 0.0.0.0 | ::) api_host=$(flag kube-apiserver advertise-address) ;; esac
  api_host=${api_host:-$(host_of "$client_url")}

  [[ -z $(flag etcd wal-dir) ]] || fail "$yaml has --wal-dir, which this script does not support." \
    "Restore by hand with etcdutl snapshot restore --wal-dir."
  folder=$(flag etcd data-dir)
  mount=$(data_volume mountPath)
  data=$(data_volume path)
  [[ $data == /* && -n $mount && $folder/ == "${mount%/}"/* ]] ||
    fail "in $yaml, --data-dir is not inside a hostPath volume named etcd-data." \
      "Give the volume with etcd's data that name, as kubeadm does."
  data=${data%/}${folder#"${mount%/}"}
  staging=$data/mainstay-restore
}

require_programs() {
  local program
  for program; do
    command -v "$program" >/dev/null || fail "this node lacks the program $program." "Install it."
  done
}

# Takes the lock too, which ends with the process.
prepare_change() {
  require_programs awk df du flock grep od sed sha256sum stat sync timeout
  [[ ! -d $KUBERNETES_DIR || -w $KUBERNETES_DIR && -r $HERE ]] ||
    fail "no permission to change $KUBERNETES_DIR." "Run this command as root."
  if [[ -d $KUBERNETES_DIR ]]; then
    exec 9<"$KUBERNETES_DIR"
    flock -w 6 9 || fail "another restore command is running on this node." "Wait for it to finish."
  fi
  read_node
  require_listed
  # A run that was killed may have left them.
  remove_copied_tools
  trap remove_copied_tools EXIT
}

# Prints one argument by which to know etcd, and one for the API server.
pod_arguments() {
  local api
  api=--advertise-address=$(flag kube-apiserver advertise-address)
  [[ $api != *= ]] || api=--etcd-servers=$(flag kube-apiserver etcd-servers)
  say "--initial-advertise-peer-urls=$peer_urls" "$api"
}

# The kubelet reads every file whose name has no leading dot, so a copy would start the pod again.
require_no_copies() {
  local file copies=()
  for file in "$LIVE"/*; do
    [[ -f $file && $file != "$LIVE/etcd.yaml" && $file != "$LIVE/kube-apiserver.yaml" ]] || continue
    if grep -qE "^  name: [\"']?(etcd|kube-apiserver)[\"']? *\$" "$file" ||
      grep -qwF -e "$(pod_arguments)" "$file"; then
      copies+=("$file")
    fi
  done
  ((${#copies[@]} == 0)) || fail "the kubelet would start etcd or the API server again from ${copies[*]}." \
    "Nothing was changed. Move each copy out of $LIVE, and run this command again."
}

# "stop --for" stops the kubelet, and so does the printed plan of an earlier Mainstay.
start_kubelet() {
  timeout "$STOP_LIMIT" systemctl start kubelet 9<&- ||
    warn '"systemctl start kubelet" failed. If the kubelet is stopped, start it now.'
}

# Prints the IDs of the processes that have one of the arguments. grep gets them on its input,
# because it would otherwise find itself.
processes() {
  local files=(/proc/[0-9]*/cmdline)
  say "$@" | { grep -lszxF --file=- -- "${files[@]}" || true; } | cut -d / -f 3
}

# The kubelet can start a container once more before it notices that the manifest is gone.
end_processes() {
  local start=$SECONDS quiet=0 signal=TERM pids arguments
  arguments=$(pod_arguments)
  while ((quiet <= 6)); do
    mapfile -t pids < <(processes "$arguments")
    if ((${#pids[@]} == 0)); then
      quiet=$((quiet + 1))
    else
      quiet=0
      ((SECONDS - start < STOP_LIMIT)) ||
        fail "etcd or the API server still runs after $STOP_LIMIT s (process ${pids[*]})." \
          "Remove copies of their manifests from $LIVE, or reboot. Then run this command again."
      if ((SECONDS - start >= 5)) && [[ $signal == TERM ]]; then
        signal=KILL
        say "  Killing process ${pids[*]}, which did not exit within 5 s."
      fi
      kill -s "$signal" "${pids[@]}" 2>/dev/null || true
    fi
    ((quiet > 6)) || sleep 0.5
  done
}

# Stops both pods, also beyond a reboot.
park() {
  local pod
  say "Stopping etcd and the API server ..."
  mkdir -p "$PARKED"
  for pod in kube-apiserver etcd; do
    [[ ! -f $LIVE/$pod.yaml ]] || mv "$LIVE/$pod.yaml" "$PARKED/$pod.yaml"
  done
  sync "$LIVE" "$PARKED"
  end_processes
}

unpark() {
  mkdir -p "$PARKED"
  [[ -f $LIVE/$1.yaml ]] || mv "$PARKED/$1.yaml" "$LIVE/$1.yaml"
  sync "$LIVE" "$PARKED"
}

# Without anonymous access the server answers 401, also when it is ready.
api_ready() {
  if command -v curl >/dev/null; then
    local status
    status=$(curl -gksS --noproxy '*' -m 5 -o /dev/null -w '%{http_code}' \
      "https://$(bracketed "$api_host"):$api_port/readyz") || return
    say "/readyz answers $status"
    [[ $status == 200 || $status == 401 ]]
  else
    accepts "$api_host" "$api_port"
  fi
}

log_remedy() {
  say "Check that the kubelet runs, and read /var/log/pods/kube-system_$1-*. Then run this command again."
}

start_etcd() {
  unpark etcd
  start_kubelet
}

start_api_server() {
  unpark kube-apiserver
  wait_for "$START_LIMIT" "the API server" "$(log_remedy kube-apiserver)" api_ready
}

# The new flags follow --initial-advertise-peer-urls, because the old ones may be missing.
write_initial_cluster() {
  local yaml=$PARKED/etcd.yaml
  cp -p "$yaml" "$yaml.new"
  cluster=$initial_cluster awk '
    /^ *- .?--(initial-cluster=|initial-cluster-state=|force-new-cluster)/ { next }
    { print }
    /^ *- .?--initial-advertise-peer-urls=/ {
      item = substr($0, 1, index($0, "-") + 1)
      print item "--initial-cluster=" ENVIRON["cluster"]
      print item "--initial-cluster-state=existing"
    }' "$yaml" >"$yaml.new"
  sync "$yaml.new"
  mv "$yaml.new" "$yaml"
}
