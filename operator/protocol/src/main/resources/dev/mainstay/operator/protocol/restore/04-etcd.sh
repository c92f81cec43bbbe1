
# --- Requests to etcd ---

# etcdctl itself limits a request to 5 s.
etcdctl_with_certificates() {
  local pki=$KUBERNETES_DIR/pki/etcd
  "$etcdctl" --dial-timeout=2s --cacert="$pki/ca.crt" \
    --cert="$pki/healthcheck-client.crt" --key="$pki/healthcheck-client.key" "$@"
}

# ctl ENDPOINT ARGUMENTS...
ctl() { etcdctl_with_certificates --endpoints="$1" "${@:2}"; }

require_certificates() {
  local file
  for file in "$KUBERNETES_DIR"/pki/etcd/{ca.crt,healthcheck-client.crt,healthcheck-client.key}; do
    [[ -r $file ]] || fail "$file is missing." \
      "Put etcd's CA back, and run: kubeadm init phase certs etcd-healthcheck-client"
  done
}

# Asks the member at $first, and sets:
#   own_role         absent, learner or voter
#   own_id           this node's member ID in hex
#   initial_cluster  the value for --initial-cluster
#   voters           the hosts of the voters' peer URLs
read_member_list() {
  local list key text id name url urls own
  list=$(ctl "$first" member list -w fields) || return
  own_role=absent own_id='' initial_cluster='' voters=''
  while read -r key _ text; do
    text=${text//\"/}
    case ${key//\"/} in
      ID) id=$(printf %x "$text") urls=() own=false ;;
      Name) name=$text ;;
      PeerURL)
        urls+=("$(harmless <<<"$text")")
        [[ ,$peer_urls, != *",$text,"* ]] || own=true
        ;;
      IsLearner)
        # etcd matches the other members by URL, so an unusable name can be replaced.
        [[ $name =~ ^[A-Za-z0-9._-]+$ && ,$member=,$initial_cluster != *",$name="* ]] || name=member-$id
        if $own; then
          name=$member own_id=$id own_role=voter
          [[ $text == false ]] || own_role=learner
        fi
        for url in "${urls[@]}"; do
          initial_cluster+=${initial_cluster:+,}$name=$url
          [[ $text != false ]] || voters+="$(host_of "$url") "
        done
        ;;
    esac
  done <<<"$list"
}

# wait_for runs its command in a subshell, so the list is read once more for the variables.
load_member_list() {
  local attempt remedy="Run \"$SELF now\" or \"rebuild\" on that node first, and check its name or address."
  for attempt in 1 2 3 4 5; do
    if read_member_list 2>/dev/null; then return; fi
    wait_for "$CALL_LIMIT" "the member list of $first" "$remedy" read_member_list
  done
  fail "$first answered only intermittently in $attempt attempts." "Run this command again."
}

# A call that timed out may have had its effect, so these three read the list before each attempt.
remove_learner() {
  read_member_list && { [[ $own_role != learner ]] || ctl "$first" member remove "$own_id"; }
}

add_learner() {
  read_member_list && { [[ $own_role != absent ]] ||
    ctl "$first" member add "$member" --learner --peer-urls="$peer_urls"; }
}

promote_learner() {
  read_member_list && { [[ $own_role == voter ]] || ctl "$first" member promote "$own_id"; }
}

# The read is linearizable, so it needs a leader and a quorum.
etcd_reads() { ctl "$client_url" get health >/dev/null; }

# A backup contains the alarms of its time, and some of them block reads.
etcd_reads_without_alarm() { ctl "$client_url" alarm disarm && etcd_reads; }

cluster_id() { ctl "$1" member list -w fields | sed -n 's/^"ClusterID" : //p'; }

runs_with_first() {
  local own
  own=$(cluster_id "$client_url") && [[ $own == "$(cluster_id "$first")" ]]
}

# The member list needs a quorum. Unlike a read, it works during an alarm.
has_quorum() { ctl "$1" member list >/dev/null 2>&1; }

quorum_at() { accepts "$1" "$(port_of "$client_url")" && has_quorum "$(client_url_at "$1")"; }

# A missing program or certificate must not look like a lost quorum.
has_own_quorum() {
  accepts "$(host_of "$client_url")" "$(port_of "$client_url")" || return
  require_certificates
  [[ -n $etcdctl ]] || find_etcdctl || require_tools etcdctl
  has_quorum "$client_url"
}

require_no_quorum() {
  if has_own_quorum; then
    fail "etcd has a quorum here, so there is nothing to rebuild." \
      "If its data is wrong, restore a backup: $SELF plan"
  fi
}
