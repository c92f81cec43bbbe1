
# --- "restore start" and "restore undo" ---

start_pods() {
  start_etcd
  unpark kube-apiserver
  await_process kube-apiserver "$api_argument"
}

# After a restore on another node, two stopped members would come back as a second cluster.
require_still_member() {
  local host
  if ! find_etcdctl; then
    warn "there is no etcdctl here to ask the other nodes. If one was restored, this node needs \"stop\" and \"rejoin\"."
    return
  fi
  for host in $(hosts_with_quorum); do
    first=$(client_url_at "$host")
    if read_member_list 2>/dev/null && [[ $own_role == absent ]]; then
      fail "etcd has a quorum at $host, and this node is not a member of it. Nothing was changed." \
        "To join that cluster: $SELF rejoin $host" \
        "To roll back its restore, run \"$SELF undo\" there first."
    fi
  done
}

command_start() {
  # Nothing is stopped but perhaps the kubelet, so no check needs the manifests.
  if [[ -z $kubectl ]] && ! is_stopped; then
    kubelet start
    say "The kubelet starts etcd and the API server. The data is unchanged."
    return
  fi
  prepare_change or-saved
  [[ -z $(unfinished_command) ]] || report_unfinished
  if [[ ! -f $LIVE/etcd.yaml ]]; then
    [[ -d $data/member ]] ||
      fail "$data/member is missing, so etcd could start an empty cluster. Nothing was changed." \
        "This node needs \"rejoin\" or \"now\"." "$(list_set_aside)"
    require_still_member
  fi
  start_pods
  say "The kubelet starts etcd and the API server. The data is unchanged."
}

# Whether the last command has left the data folder as it was, or "undo" has put the data back.
nothing_to_put_back() {
  case $(journal command) in
    now | rejoin) [[ ! -d $data/member.before-$stamp ]] && in_swap && ! swapped_in ;;
    undo) ! in_swap || [[ ! -d $data/member.before-$stamp ]] ;;
  esac
}

refuse_without_stamp() {
  local current='none'
  [[ ! -e $data/member ]] || current="last written at $(changed_at "$data/member/snap/db")"
  fail "the last command on $member ran at $(changed_at "$JOURNAL"), which is not within the past hour. Nothing was changed." \
    "  Current data: $current" \
    "  Old data:     last written at $(changed_at "$data/member.before-$stamp/snap/db")" \
    "To cancel a stop, run this on the stopped node: $SELF start" \
    "To roll back to the old data and lose all later changes, each node needs its own timestamp. Here: $SELF undo $stamp"
}

# put_back [STAMP]
put_back() {
  local old=$data/member.before-$stamp undone=$data/member.undone-$stamp
  [[ -d $old || -d $undone ]] ||
    fail "there is no old data to roll back to: $old does not exist." \
      "Nothing was changed. To reach another state, use \"now\" with another backup, or \"rejoin\"." \
      "To cancel a stop: $SELF start" "$(list_set_aside)"
  [[ -n ${1:-} ]] || journal_is_recent || refuse_without_stamp
  require_no_copies
  # Under this name, every version of the script can finish an interrupted run.
  if [[ ! -d $old ]]; then
    mv -T "$undone" "$old"
    sync "$data"
  fi
  say "Rolling back to the data from $(changed_at "$old/snap/db") ..."
  begin undo swap
  park
  rm -f "$RECORD"
  set_aside "member.undone-$(new_stamp)"
  mv -T "$old" "$data/member"
  sync "$data"
}

command_undo() {
  [[ $# -le 1 && ${1:-0} =~ ^[0-9TZ]+$ ]] ||
    fail "undo takes at most one timestamp, such as 20261227T091500Z." "See: $SELF help"
  prepare_change or-saved
  stamp=${1:-$(journal stamp)}
  if [[ $stamp != "$(journal stamp)" ]] || ! nothing_to_put_back; then
    put_back "$@"
  elif [[ $(journal command) != undo ]] || { journal_is undo 'done' && ! journal_is_recent; }; then
    stamp=''
    begin stop 'done'
  fi
  [[ $(journal command) != undo ]] || step start
  rm -rf "$staging"
  start_pods
  if [[ $(journal command) == undo ]]; then
    say "The old data is back, and the kubelet starts etcd and the API server." \
      "Run \"$SELF undo${1:+ TIMESTAMP}\" on every other control-plane node too: etcd needs a majority." \
      "Each node has its own timestamps, and $SELF lists them." \
      "The revision decreases, which watches do not detect. So when the API works, run" \
      "\"systemctl restart kubelet\" on every node, and restart the pods that watch the API."
    step 'done'
  else
    say "The kubelet starts etcd and the API server. The data is unchanged."
  fi
  list_set_aside
}
