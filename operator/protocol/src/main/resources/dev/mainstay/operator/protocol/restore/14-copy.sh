
# --- A temporary etcd and API server on a copy of a backup ---
#
# They have network and PID namespaces of their own. On the host's loopback, the copy could call the
# cluster's webhooks, and any user could read its etcd.

readonly COPY_DIR=${COPY_DIR:-$BACKUPS}
readonly COPY_DATA=$COPY_DIR/mainstay-read
# Keys and logs stay in memory, away from the backups. The links *.remove name a run's other directories.
readonly COPY_RUN=${RUN_DIR:-/run}/mainstay-read.state
readonly COPY_ETCD=http://127.0.0.1:23790 COPY_PEER=http://127.0.0.1:23800 COPY_PORT=26443
readonly OLD_KEY_REMEDY="If a key for encryption at rest was replaced since the backup, add --encryption-config FILE with the old key."

remove_copy() {
  local link
  for link in "$COPY_RUN"/*.remove; do rm -rf -- "$(readlink "$link")"; done
  rm -rf -- "$COPY_RUN" "$COPY_DATA" "$BACKUPS/mainstay-read"
}

# temporary_directory LABEL PATH
temporary_directory() {
  mkdir -- "$2" || fail "cannot create $2." "Fix the error above, or choose another directory."
  ln -s "$(readlink -f -- "$2")" "$COPY_RUN/$1.remove"
}

end_copy() {
  trap '' INT TERM HUP PIPE
  rm -f "$COPY_RUN/wanted"
  wait 2>/dev/null
  remove_copy
}

# This is not the lock of the other commands, because reading must never delay a restore.
lock_copy() {
  exec 8<"$KUBERNETES_DIR/pki"
  if ! flock -n 8; then
    say "Waiting for another \"read\" or \"export\" on this node ..."
    flock -w "$CALL_LIMIT" 8 || fail "another \"read\" or \"export\" still runs after $CALL_LIMIT s." "Wait for it, or end it."
  fi
  remove_copy
  trap end_copy EXIT
  trap 'exit 130' INT
  mkdir "$COPY_RUN"
}

# The kernel kills all processes of a PID namespace when the first one ends. That one watches this
# script, so it ends after "kill -9" too.
open_namespaces() {
  : >"$COPY_RUN/wanted"
  # shellcheck disable=SC2016 # The inner shell expands the arguments.
  unshare --net --pid --fork sh -ec 'ip link set lo up; : >"$1/open"
    while [ -e "$1/wanted" ] && [ -e "/proc/$2/fd/8" ]; do sleep 0.2; done' \
    sh "$COPY_RUN" $$ &>"$COPY_RUN/unshare.log" &
  await_copy unshare $! "Run this command as root on the host, not in a container." test -e "$COPY_RUN/open"
  exec 3<"/proc/$!/ns/net" 4<"/proc/$!/ns/pid_for_children"
}

# isolated [VARIABLE=VALUE]... COMMAND... drops the caller's variables, such as KUBECONFIG and ETCD_WAL_DIR.
isolated() (
  say 1000 >/proc/self/oom_score_adj
  exec nsenter --net=/proc/self/fd/3 --pid=/proc/self/fd/4 nice -n 10 \
    env -i PATH="$PATH" HOME="$COPY_RUN" KUBECONFIG="$COPY_RUN/kubeconfig" "$@"
)

copy_kubectl() { isolated timeout --foreground "$COPY_LIMIT" "$kubectl" "$@"; }

# The last lines of a file, which may quote the backup.
last_words() { tail -n "$2" "$1" | cut -c 1-400 | tr -c '[:print:]\n' '?'; }

# await_copy PROGRAM PID REMEDY COMMAND... gives up as soon as the process has ended.
await_copy() {
  local start=$SECONDS status=0
  until "${@:4}" &>"$COPY_RUN/answer"; do
    if [[ ! -e /proc/$2 ]]; then
      wait "$2" || status=$?
      ((status != 137)) || fail "the copy's $1 was killed, probably because memory ran out." "Free some memory, and try again."
      fail "the copy's $1 exited: $(last_words "$COPY_RUN/$1.log" 3)" "$3"
    fi
    ((SECONDS - start < START_LIMIT)) || fail "the copy's $1 is not ready after $START_LIMIT s: $(last_words "$COPY_RUN/answer" 1)" \
      "$(last_words "$COPY_RUN/$1.log" 3)" "$3"
    sleep 0.3
  done
}

# Writes the configuration for the copy, with the host's paths of KMS sockets.
prepare_encryption() {
  local config=$encryption_config own=$COPY_RUN/encryption rest text='' socket endpoint='unix://(/[^"]+)'
  [[ -n $config ]] || choose_config
  rest=''
  [[ -z $config ]] || rest=$(convert "$config" json) ||
    fail "cannot read the encryption configuration $config." "Name the file with --encryption-config FILE."
  while [[ $rest =~ $endpoint ]]; do
    socket=${BASH_REMATCH[1]}
    text+=${rest%%"unix://$socket"*} rest=${rest#*"unix://$socket"}
    [[ $socket != /@* ]] || fail "$config names the abstract socket ${socket#/}, which the isolated copy cannot reach." \
      "Let the KMS plugin listen on a file too, and name that in a copy of the configuration: --encryption-config FILE"
    socket=$(api_server_path "$socket")
    [[ -S $socket ]] || warn "the KMS plugin's socket $socket is missing, so what it has encrypted is unreadable."
    text+=unix://$socket
  done
  [[ -z $text$rest ]] || say "$text$rest" >"$own"
}

start_copy_etcd() {
  local remedy="Check the free space in $COPY_DIR, or choose another backup."
  local member=(--name=copy --data-dir="$COPY_DATA/etcd" --initial-cluster="copy=$COPY_PEER" --initial-advertise-peer-urls="$COPY_PEER")
  temporary_directory data "$COPY_DATA"
  isolated timeout --foreground "$COPY_LIMIT" "$restorer" snapshot restore "$backup_dir/$backup.db" "${member[@]}" \
    &>"$COPY_RUN/answer" || fail "cannot unpack $backup: $(last_words "$COPY_RUN/answer" 1)" "$remedy"
  # Its syncs would compete with those of the live etcd.
  isolated GOGC=25 /proc/self/fd/5 "${member[@]}" --listen-peer-urls="$COPY_PEER" --unsafe-no-fsync --log-level=error \
    --listen-client-urls="$COPY_ETCD" --advertise-client-urls="$COPY_ETCD" \
    --quota-backend-bytes=$(($(info "$backup" bytes) + 2048 * MIB)) &>"$COPY_RUN/etcd.log" &
  # A backup contains the alarms of its time, and the API server writes when it starts.
  await_copy etcd $! "$remedy" isolated "$etcdctl" --endpoints="$COPY_ETCD" alarm disarm
}

# The user may only read, so that nobody takes a write to the copy for one to the cluster.
write_copy_credentials() {
  local token
  token=$(new_token)$(new_token)
  say "$token,backup-reader,backup-reader" >"$COPY_RUN/tokens"
  printf '{"apiVersion": "abac.authorization.kubernetes.io/v1beta1", "kind": "Policy", "spec": {%s}}\n' \
    '"user": "backup-reader", "readonly": true, "apiGroup": "*", "namespace": "*", "resource": "*", "nonResourcePath": "*"' \
    >"$COPY_RUN/policy"
  say 'apiVersion: v1' 'kind: Config' 'current-context: copy' \
    "clusters: [{name: copy, cluster: {server: 'https://127.0.0.1:$COPY_PORT', certificate-authority: apiserver.crt}}]" \
    "users: [{name: copy, user: {token: $token}}]" \
    'contexts: [{name: copy, context: {cluster: copy, user: copy}}]' >"$COPY_RUN/kubeconfig"
}

start_copy_api_server() {
  local name text address=203.0.113.1 flags=(--secure-port="$COPY_PORT")
  local remedy="Choose another backup, or copy $backup.db and $backup.info to another control-plane node."
  [[ ! -f $COPY_RUN/encryption && -z $(info "$backup" encryption-sha256) ]] || remedy=$OLD_KEY_REMEDY
  for name in service-cluster-ip-range service-node-port-range etcd-prefix feature-gates runtime-config emulated-version; do
    text=$(flag kube-apiserver "$name")
    [[ -z $text ]] || flags+=("--$name=$text")
  done
  text=$(flag kube-apiserver service-cluster-ip-range)
  [[ ${text%%,*} != *:* ]] || address=2001:db8::1
  [[ ! -f $COPY_RUN/encryption ]] || flags+=(--encryption-provider-config="$COPY_RUN/encryption")
  write_copy_credentials
  # The server generates apiserver.key before it reads the key for service accounts.
  # A binary that contains several Kubernetes commands selects one by its first argument, the name.
  isolated GOGC=50 "$BASH" --norc -c 'exec -a kube-apiserver /proc/self/fd/6 "$@"' bash \
    "${flags[@]}" --bind-address=127.0.0.1 --advertise-address="$address" \
    --etcd-servers="$COPY_ETCD" --etcd-compaction-interval=0 --cert-dir="$COPY_RUN" \
    --service-account-{,signing-}key-file="$COPY_RUN/apiserver.key" --service-account-issuer=https://copy.invalid \
    --token-auth-file="$COPY_RUN/tokens" --anonymous-auth=false \
    --authorization-mode=ABAC --authorization-policy-file="$COPY_RUN/policy" \
    --disable-admission-plugins=MutatingAdmissionWebhook,ValidatingAdmissionWebhook,ValidatingAdmissionPolicy,ResourceQuota \
    --watch-cache=false --endpoint-reconciler-type=none --enable-priority-and-fairness=false \
    &>"$COPY_RUN/kube-apiserver.log" &
  # /readyz would wait for ever if one Secret cannot be decrypted. /livez waits for the start-up hooks too.
  await_copy kube-apiserver $! "$remedy" copy_kubectl get --raw /livez --request-timeout=10s
}

# start_copy COMMAND [PROGRAM] serves $backup to copy_kubectl until the script ends.
start_copy() {
  require_stacked_etcd "$1"
  require_programs "${@:2}" ip unshare nsenter nice awk df flock grep od sed sha256sum stat timeout
  [[ -w ${COPY_RUN%/*} ]] || fail "no permission to write to ${COPY_RUN%/*}." "Run this command as root."
  [[ $COPY_DIR == /* && -d $COPY_DIR ]] || fail "COPY_DIR ($COPY_DIR) is not the absolute path of a directory." "Correct it."
  read_node
  lock_copy
  is_backup "$backup" || fail "$backup_dir does not have both $backup.db and $backup.info." \
    "$SELF lists the backups. Each is on the node whose name it has."
  say "Checking $backup ..."
  verify_backup "$backup"
  if minors_differ "$(info "$backup" kubernetes-version)" "$(image_tag kube-apiserver)"; then
    warn "the backup is from Kubernetes $(info "$backup" kubernetes-version)." \
      "Kinds that $(image_tag kube-apiserver) does not serve are missing."
  fi
  require_room_for_copy
  open_programs
  open_namespaces
  prepare_encryption
  say "Starting a temporary etcd ..."
  start_copy_etcd
  say "Starting a temporary API server ..."
  start_copy_api_server
}
