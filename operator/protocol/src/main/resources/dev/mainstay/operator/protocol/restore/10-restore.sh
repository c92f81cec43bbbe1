
# --- "restore stop", "restore now" and "restore rebuild" ---

cluster_name() {
  local name
  name=$(local_kubectl config view --kubeconfig "$KUBERNETES_DIR/admin.conf" -o 'jsonpath={.clusters[0].name}' 2>/dev/null) || name=''
  harmless <<<"${name:-kubernetes}"
}

# It comes after all checks, so a dry run ends here.
confirm() {
  local name answer=''
  if $dry_run; then exit 0; fi
  $ask || return 0
  name=$(cluster_name)
  printf "To continue, type the cluster's name (%s): " "$name"
  read -r answer || true
  [[ $answer == "$name" ]] || fail "that is not the cluster's name. Nothing was changed." \
    "Run this command again and type \"$name\", or add --yes."
}

command_stop() {
  [[ $# == 0 || $# == 1 && $1 == --for=?* ]] || fail "stop takes no argument but --for=NODE." "See: $SELF help"
  prepare_change
  require_no_copies
  if (($# == 1)); then
    find_first "${1#*=}"
    require_no_quorum
  fi
  # From here on, "undo" takes back this stop and not a restore that finished long ago.
  if [[ ! -f $JOURNAL || $(journal step) == 'done' ]]; then begin stop 'done'; fi
  park
  if (($# == 1)); then
    # From the closed port, "rebuild" can tell that nothing starts etcd here again.
    timeout "$STOP_LIMIT" systemctl stop kubelet ||
      fail '"systemctl stop kubelet" failed.' "etcd is stopped. Stop the kubelet yourself, and continue."
    say "The kubelet is stopped until \"rejoin\" or \"start\". Its other pods keep running."
  fi
  say "etcd and the API server are stopped, also after a reboot. The data is unchanged." \
    "After \"restore now\" or \"rebuild\" on another node, run here: $SELF rejoin THAT_NODE" \
    "To start them again as they were, run: $SELF start"
}

# Sets $named, $ask, $dry_run, $after, $gone, $ignore_keys and $keys_of_others.
read_options() {
  local argument
  named='' ask=true dry_run=false after='' ignore_keys=false keys_of_others=()
  for argument; do
    case $argument in
      --yes) ask=false ;;
      --dry-run) dry_run=true ;;
      --ignore-missing-keys) ignore_keys=true ;;
      --keys-of=?*=*) keys_of_others+=("${argument#*=}") ;;
      --after=?*) after=${argument#*=} ;;
      --gone=*) gone+=" $(host_of "${argument#*=}:")" ;;
      -*) fail "unknown option $argument." "See: $SELF help" ;;
      *)
        [[ -z $named ]] || fail "more than one backup or node is named." "See: $SELF help"
        named=$argument
        ;;
    esac
  done
}

# Another person, or a run whose connection has dropped, may have restored since the caller looked.
require_no_later_restore() {
  local last
  last=$(record time)
  [[ -z $after || $after == "${last:-none}" ]] ||
    fail "this node's last restore is ${last:-none}, and not $after. Nothing was changed." "Look at the cluster again: $SELF"
}

runs_restored_data() {
  etcd_process "$etcd_argument" "$data" && return
  if [[ -n $(processes "$etcd_argument") ]]; then say "etcd runs, but not on that data"; else say "etcd does not run"; fi
  return 1
}

require_restored_etcd() {
  wait_for "$OPEN_LIMIT" "etcd to open the restored data in $data" \
    "$(log_remedy etcd)"$'\n'"To put the old data back, run \"$SELF undo\" on every node." runs_restored_data
}

# start_restored BACKUP WHAT
start_restored() {
  local others
  if $dry_run; then exit 0; fi
  sync "$data"
  step start
  rm -rf "$staging"

  start_etcd
  require_restored_etcd
  wait_for "$START_LIMIT" etcd "$(log_remedy etcd)" etcd_reads_without_alarm
  # Another etcd may have answered in place of one that has crashed.
  require_restored_etcd >/dev/null
  write_record "$1"
  start_api_server
  say "" "Restored $2. The API works again, and this node is the only etcd member."
  others=$(on_other_nodes "$1" "$SELF rejoin $(host_of "$client_url")")
  [[ -z $others ]] || say "Rejoin the other nodes, one at a time:" "$others"
  say "Add new machines with kubeadm join." \
    "If a running node is missing in \"kubectl get nodes\", see docs/maintenance.md#when-a-node-registers-again."
  step 'done'
}

# Does everything up to the point where the restored data is in place.
swap_in_backup() {
  is_backup "$backup" || fail "$backup_dir does not have both $backup.db and $backup.info." \
    "$SELF lists the backups."
  require_no_later_restore
  say "Checking $backup ..."
  verify_backup "$backup"
  compare_fingerprints "$backup"
  require_keys "$backup"
  compare_versions "$backup"
  if is_from_future "$backup"; then warn "$backup is dated in the future, so its age is unknown."; fi
  require_room "$(info "$backup" bytes)"
  require_others_stopped "$backup"
  require_tools restore
  say "The cluster rolls back to $(info "$backup" time) and loses all changes of the last $(age "$backup")." \
    "Pods that were created since then are killed. Volumes that were created since then are orphaned."
  name_newer_backup "$backup"
  if journal_is now 'done'; then
    warn "the restore of $(journal backup) that began here at $(journal stamp) has finished." \
      "This would be another one. If the other nodes are still stopped, they need \"rejoin\"."
  fi
  confirm

  choose_stamp
  if in_swap; then step prepare; fi
  mark_restored "$backup"
  say "Restoring beside the current data. When the backup was verified, this took $(restore_time "$backup") ..."
  restore_to_staging "$backup_dir/$backup.db" "$(info "$backup" revision)" \
    "This run has stopped nothing. Fix the error, or choose another backup."
  # The question and the restore may have taken long.
  if $ask; then require_others_stopped "$backup"; fi
  begin now swap "$backup"
  park
  swap_data
}

# require_no_newer_choice FOLDER
# Long after an interrupted restore, "now" may mean the newest backup as well as that restore's.
require_no_newer_choice() {
  local newest
  newest=$(newest_backup)
  journal_is_recent || [[ ! -e $data/member || ${newest:-$backup} == "$backup" ]] ||
    fail "it is unclear which backup is meant: a restore of $backup was interrupted at $(changed_at "$JOURNAL")." \
      "To finish that restore: $SELF now $1/$backup.db" "To restore the newest backup: $SELF now $newest"
}

# Sets $backup and $backup_dir.
find_backup() {
  local folder=''
  backup=''
  if [[ $named == */* && -d $named ]]; then
    folder=$named
  elif [[ -n $named ]]; then
    backup=$(basename "${named%.info}" .db)
    # A file that does not exist at that path may still be among this node's backups.
    if [[ $named == */* && -f $named ]] || { [[ $named != "$backup" ]] && ! is_backup "$backup"; }; then
      folder=$(dirname "$named")
    fi
  elif [[ $(unfinished_command) == now ]]; then
    backup=$(journal backup)
    folder=$(journal_folder)
    require_no_newer_choice "${folder:-$backup_dir}"
  fi
  [[ -z $folder ]] || backup_dir=$(readlink -m "$folder")
  [[ -n $backup ]] || choose_backup
}

command_now() {
  read_options "$@"
  prepare_change
  require_no_copies
  find_backup
  if swapped_in && [[ $backup == "$(journal backup)" ]]; then
    say "Finishing the restore of $backup that began at $(journal stamp). Its data is in place."
    require_tools etcdctl
  else
    swap_in_backup
  fi
  start_restored "$backup" "$backup"
}

# The database is complete only while etcd is stopped, so here the copy comes after the stop.
swap_in_own_data() {
  local file=$data/member/snap/db revision option
  local remedy="The data is unchanged. Use another node or a backup, or start etcd again with: $SELF undo"
  option=--for=$(host_of "$client_url")
  require_no_later_restore
  choose_stamp
  [[ -e $data/member ]] || ! in_swap || file=$data/member.before-$stamp/snap/db
  [[ -f $file ]] || fail "this node has no etcd data: $file is missing." "Use another node or a backup."
  [[ -n $(known_members '') ]] || fail "the members are unknown, so the script cannot check that the others are stopped." \
    "Name all of them: export ETCD_MEMBERS='$member=$peer_urls NAME=PEER_URL ...'"
  require_room "$(stat -L -c %s "$file")"
  require_no_quorum
  require_others_stopped '' "$option"
  require_kubelets_stopped
  require_tools restore
  say "The new cluster has the data of $member, and loses what only the other members had." \
    "They must be off or stopped: a network partition looks the same from here."
  confirm

  begin now prepare "$OWN_DATA"
  park
  say "Copying the data ..."
  revision=$(revision_in "$file" "$COPY_LIMIT") || fail "$file is damaged." "$remedy"
  restore_to_staging "$file" "$revision" "$remedy" --skip-hash-check
  # The question and the copy may have taken long.
  require_others_stopped '' "$option"
  require_kubelets_stopped
  step swap
  swap_data
}

command_rebuild() {
  local host unfinished
  read_options "$@"
  prepare_change
  if [[ -n $named ]]; then
    find_host "$named"
    is_own_host "$host" || fail "this step is for $named, and this node is $member." "Run it there."
  fi
  require_no_copies
  unfinished=$(unfinished_command)
  [[ ${unfinished:-rebuild} == rebuild ]] ||
    fail "\"restore $unfinished\" has not finished here, so the data may not be this member's own." \
      "Run it again, or roll it back with: $SELF undo"
  if swapped_in; then
    say "Finishing the rebuild that began at $(journal stamp). Its data is in place."
    require_tools etcdctl
  else
    swap_in_own_data
  fi
  start_restored '' "the data of $member"
}
