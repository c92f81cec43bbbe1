
# --- This node and its processes ---

is_kubeadm_node() {
  [[ $(value "$BACKUPS/cluster.info" stacked) != false ]] &&
    [[ -f $(manifest etcd) && -f $(manifest kube-apiserver) ]]
}

# read_node [or-saved]
read_node() {
  [[ ! -f $BACKUPS/cluster.info ]] || require_format "$BACKUPS/cluster.info" "Copy it from another node."
  is_kubeadm_node || fail "etcd is external, or $LIVE has no etcd.yaml and kube-apiserver.yaml." \
    "If you have moved one of them away, run \"systemctl stop kubelet\", and then move it back." \
    "For external etcd, \"$SELF plan\" prints the steps. On a new machine, run kubeadm first." \
    "If kubeadm's files are in another directory, set KUBERNETES_DIR."
  local yaml name
  read_manifest etcd "$@"
  read_manifest kube-apiserver "$@"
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

  # By these two, the script knows the processes.
  etcd_argument=--initial-advertise-peer-urls=$peer_urls
  api_argument=--advertise-address=$(flag kube-apiserver advertise-address)
  [[ $api_argument != *= ]] || api_argument=--etcd-servers=$(flag kube-apiserver etcd-servers)
  [[ $api_argument != *= ]] || fail "$(manifest kube-apiserver) lacks --etcd-servers." "Add the flag in the form --name=VALUE."
  name="$member $client_url $etcd_argument $api_argument $api_host $api_port $(flag etcd data-dir)"
  [[ ! $name =~ \$\([^\)]*\) ]] || fail "a flag of etcd or the API server has the variable ${BASH_REMATCH[0]}." \
    "Write its value into the manifest in ${yaml%/*}."

  for name in wal-dir config-file; do
    [[ -z $(places_of "$name") ]] || fail "$yaml sets --$name, which this script does not support." \
      "Restore by hand with etcdutl snapshot restore."
  done
  data=$(host_path etcd "$(flag etcd data-dir)") ||
    fail "in $yaml, --data-dir is missing or not inside a hostPath volume." "Give it an absolute path in such a volume."
  for name in member/snap member/wal; do
    [[ $(host_path etcd "$(flag etcd data-dir)/$name") == "$data/$name" ]] ||
      fail "in $yaml, another volume is mounted inside --data-dir, which this script does not support." \
        "Restore by hand with etcdutl snapshot restore."
  done
  staging=$data/mainstay-restore
}

require_programs() {
  local program
  for program; do
    command -v "$program" >/dev/null || fail "this node lacks the program $program." "Install it."
  done
}

# prepare_change [or-saved] takes the lock too, which ends with the process.
prepare_change() {
  require_programs awk df du flock grep od sed sha256sum stat sync timeout
  [[ ! -d $KUBERNETES_DIR || -w $KUBERNETES_DIR && -r $HERE ]] ||
    fail "no permission to change $KUBERNETES_DIR." "Run this command as root."
  if [[ -d $KUBERNETES_DIR ]]; then
    exec 9<"$KUBERNETES_DIR"
    flock -w 6 9 || fail "another restore command is running on this node." "Wait for it to finish."
  fi
  read_node "$@"
  require_listed
  # A run that was killed may have left them.
  remove_copied_tools
  trap remove_copied_tools EXIT
}

# kubelet start|restart
kubelet() {
  timeout "$STOP_LIMIT" systemctl "$1" kubelet 9<&- ||
    warn "\"systemctl $1 kubelet\" failed. Do that yourself."
}

# processes --NAME=VALUE... prints the IDs of the processes that have one of the flags, in any form.
# grep gets the values on its input, because it would otherwise find itself.
processes() {
  local files=("$PROC"/[0-9]*/cmdline) file words wanted name
  say "${@#*=}" | { grep -lsF --file=- -- "${files[@]}" /dev/null || true; } | while read -r file; do
    words=$(tr '\0' '\n' 2>/dev/null <"$file") || continue
    for wanted; do
      name=${wanted%%=*}
      if [[ $words$'\n' =~ $'\n'--?"${name#--}"[=$'\n']"${wanted#*=}"$'\n' ]]; then
        file=${file%/*}
        say "${file##*/}"
        break
      fi
    done
  done
}

# The kubelet can start a container once more before it notices that the manifest is gone.
end_processes() {
  local start=$SECONDS quiet=0 signal=TERM pids
  # An earlier run has given it the time for that.
  [[ ! -f $PARKED/ended ]] || quiet=6
  while ((quiet <= 6)); do
    mapfile -t pids < <(processes "$etcd_argument" "$api_argument")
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
  : >"$PARKED/ended"
}

is_stopped() { [[ ! -f $LIVE/etcd.yaml || ! -f $LIVE/kube-apiserver.yaml ]]; }

# Stops both pods, also beyond a reboot.
park() {
  local pod
  say "Stopping etcd and the API server ..."
  mkdir -p "$PARKED"
  for pod in kube-apiserver etcd; do
    save_parsed "$pod"
    [[ -f $LIVE/$pod.yaml ]] || continue
    rm -f "$PARKED/ended"
    mv "$LIVE/$pod.yaml" "$PARKED/$pod.yaml"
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

# await_process POD ARGUMENT
# A kubelet that has reached no API server since its start never ends a removed pod, and so never
# starts its successor. Another one may be in a back-off of five minutes. A restart ends both.
await_process() {
  local start=$SECONDS
  until [[ -n $(processes "$2") ]]; do
    if ((SECONDS - start >= KUBELET_LIMIT)); then
      say "The kubelet has not started $1 within $KUBELET_LIMIT s. Restarting the kubelet ..."
      kubelet restart
      return
    fi
    sleep 0.3
  done
}

start_etcd() {
  unpark etcd
  # "stop --for" has stopped it.
  kubelet start
  await_process etcd "$etcd_argument"
}

start_api_server() {
  unpark kube-apiserver
  # restore-cluster.sh lets the first node rejoin when "now" prints this line.
  say "etcd works here. Starting the API server ..."
  await_process kube-apiserver "$api_argument"
  wait_for "$START_LIMIT" "the API server" "$(log_remedy kube-apiserver)" api_ready
}
