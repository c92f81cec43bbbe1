
# --- "restore plan" ---

# print_steps BACKUP STOP WHAT COMMAND
print_steps() {
  say "1. Stop etcd and the API server on the other nodes. Power off a machine that you cannot reach."
  on_other_nodes "$1" "$SELF $2"
  say "2. $3. The API works again after this step." \
    "  $SELF $4    # on this node, $member" \
    "3. Rejoin the other nodes, one at a time. For a new machine use kubeadm join."
  on_other_nodes "$1" "$SELF rejoin $(host_of "$client_url")"
}

plan_kubeadm() {
  local name=${1:-NAME} doubt='' keys_of_others=()
  if [[ -z $named ]]; then
    doubt=$(doubt_about "$1")
    [[ -n $doubt || -z $(newer_elsewhere "$1") ]] || doubt="this node's newest one loses more than necessary"
  fi
  if [[ -n $doubt ]]; then
    say "Choose the backup yourself: $doubt." ""
    name=NAME
  fi
  if [[ -n $named ]]; then
    require_keys "$name"
  elif [[ $name != NAME ]]; then
    # The steps for this member's data are still of use.
    (require_keys "$name") || { name=NAME && say "" "Mend that first, or choose another backup." ""; }
  fi
  say "From a backup:"
  print_steps "$1" stop "Restore the backup" "now $name$option"
  if [[ -f $data/member/snap/db ]]; then
    say "" "Or from this member's data, if the quorum is permanently lost. \"$SELF\" shows which loses less data."
    print_steps '' "stop --for=$(host_of "$client_url")" "Create a new cluster from the data" rebuild
  fi
  say "" "If a machine was powered off, boot it disconnected from the network, and run step 1 on its console." \
    "To cancel before step 2, run \"$SELF start\" on the stopped nodes." \
    "To roll back a restore, run \"$SELF undo\" on every node. After an hour, it requires a timestamp."
}

plan_systemd() {
  local name host port cluster='' stamp file=$BACKUPS/${1:-NAME}.db
  stamp=$(date -u +%Y%m%dT%H%M%SZ)
  restorer=$(restorer_in "$BACKUPS/bin") || restorer=$BACKUPS/bin/etcdutl
  # The current members are enough here. Those of the backup may have left since.
  while read -r name host port; do
    cluster+=${cluster:+,}$name=https://$(bracketed "$host"):$port
  done < <(if [[ -n $(known_members '') ]]; then known_members ''; else known_members "$1"; fi)
  cat <<TEXT
etcd is not a kubeadm pod on this node, so you run the steps yourself. They assume the unit
etcd.service and the directory /var/lib/etcd. Check both, and check the list of members.

1. Copy these two files to the same place on every etcd machine:
  $file
  $restorer
2. On every etcd machine, restore beside the data. Set NAME and PEER_URL to that member's values.
  echo '$(info "$1" sha256)  $file' | sha256sum -c &&
  $restorer snapshot restore $file \\
    --data-dir /var/lib/etcd/restore-$stamp --name "\$NAME" --initial-advertise-peer-urls "\$PEER_URL" \\
    --initial-cluster '${cluster:-NAME=PEER_URL,...}' \\
    --initial-cluster-token $(new_token) --bump-revision $(revision_bump "$(info "$1" revision)") --mark-compacted
3. Stop every API server. With kubeadm, on every control-plane node:
  mkdir -p $PARKED && mv $LIVE/kube-apiserver.yaml $PARKED/
4. On every etcd machine:
  systemctl stop etcd
5. When all members have stopped, on every etcd machine:
  if systemctl -q is-active etcd || [ ! -d /var/lib/etcd/restore-$stamp/member ]; then
    echo 'Refused: step 2 or 4 is missing here, or this step is done.' >&2; false
  else
    { [ ! -e /var/lib/etcd/member ] || mv -T /var/lib/etcd/member /var/lib/etcd/member.before-$stamp; } &&
    mv -T /var/lib/etcd/restore-$stamp/member /var/lib/etcd/member &&
    chown -R --reference=/var/lib/etcd /var/lib/etcd/member &&
    systemctl start --no-block etcd
  fi
6. When etcd is healthy, run "etcdctl alarm disarm", and start every API server:
  mv $PARKED/kube-apiserver.yaml $LIVE/
TEXT
}

command_plan() {
  local argument backup named='' option='' ignore_keys=false
  for argument; do
    if [[ $argument == --ignore-missing-keys ]]; then
      ignore_keys=true option=" $argument"
    else
      [[ -z $named ]] || fail "plan takes at most a backup's name." "See: $SELF help"
      named=$argument
    fi
  done
  backup=${named:-$(newest_backup)}
  if [[ -n $named ]]; then
    is_backup "$named" || fail "this node has no backup $named." "$SELF lists the backups."
    say "Restoring $backup loses the last $(age "$backup")."
  elif [[ -n $backup ]]; then
    say "The newest backup here is $backup. Restoring it loses the last $(age "$backup")."
  else
    say "There is no backup on this node. Copy NAME.db and NAME.info to $BACKUPS."
  fi
  name_newer_backup "$backup"
  say "Other nodes may have newer backups: use the plan of the node with the newest one." \
    "If the members still have good data, start them instead. That loses nothing." ""
  if is_kubeadm_node; then
    read_node
    plan_kubeadm "$backup"
  else
    plan_systemd "$backup"
  fi
}
