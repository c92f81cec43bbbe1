
# --- "restore" without a command ---

list_backups() {
  local name note oldest row='%-44s %12s %11s %16s %13s  %s\n'
  # shellcheck disable=SC2059 # The format is the constant above.
  if [[ -z $(backups) ]]; then
    say "There is no backup in $BACKUPS."
  else
    printf "$row" NAME AGE SIZE REVISION 'RESTORE TIME' CLUSTER
    backups | sort -r | while read -r name; do
      note=$(info "$name" cluster-id)
      [[ $(info "$name" requested) != true ]] || note+=', requested'
      [[ ! -f $BACKUPS/$name.restored ]] || note+=', restored'
      if is_from_future "$name"; then note+=', dated in the future'; fi
      if [[ $(info "$name" format) == "$FORMAT" ]]; then
        printf "$row" "$name" "$(age "$name")" "$(megabytes "$(info "$name" bytes)")" \
          "$(info "$name" revision)" "$(restore_time "$name")" "$note"
      else
        say "$name  (this script cannot read its format)"
      fi
    done
    say "" "A restore loses all changes since the backup: AGE says for how many minutes."
    oldest=$(past_backups | sed -n 1p)
    [[ -z $oldest ]] || say "The backups on this node go back to $(info "$oldest" time)."
  fi
  name_newer_backup "$(newest_backup)"
  say "Other control-plane nodes may have newer backups. Run $SELF there too."
}

# Prints the hosts at which etcd has a quorum.
hosts_with_quorum() {
  local host
  for host in "$(host_of "$client_url")" $(other_members '' | cut -d ' ' -f 2); do
    if quorum_at "$host"; then say "$host"; fi &
  done | sort -u
}

json_revision() { sed -n 's/.*"revision":\([0-9]*\).*/\1/p'; }

# revision_in FILE LIMIT also checks the file's structure. It waits while an etcd has the file open.
revision_in() { timeout --foreground "$2" "$restorer" snapshot status "$1" -w json | json_revision; }

metrics_revision() {
  local url value
  url=$(flag etcd listen-metrics-urls)
  [[ $url == http://* ]] || return
  value=$(curl -gsf --noproxy '*' -m 5 "${url%%,*}/metrics" | sed -n 's/^etcd_debugging_mvcc_current_revision //p') &&
    [[ $value =~ ^[0-9][0-9.e+]*$ ]] && printf '%.0f\n' "$value"
}

# A member that has started without a quorum answers no client, but serves its metrics.
own_revision() {
  if programs_of_member >/dev/null; then
    metrics_revision || ctl "$client_url" endpoint status -w json | json_revision
  else
    use_tools "$BACKUPS/bin" restore && revision_in "$data/member/snap/db" 20
  fi
}

# Says whether this node's data or its newest backup loses less.
compare_sources() {
  local backup own saved newer
  local rebuild="use this member's data (\"rebuild\"). That loses what only the other members had."
  backup=$(newest_backup)
  local now="restore $backup (\"now\")."
  [[ -z $backup ]] || now+=" That loses the last $(age "$backup")."
  newer=$(newer_elsewhere "$backup")
  [[ -z $newer ]] || now="restore ${newer% *} on ${newer#* } (\"now\"), or else $backup here."
  if [[ ! -f $data/member/snap/db && -z $backup ]]; then
    say "2. This node has neither data nor a backup. Run $SELF on the others."
  elif [[ ! -f $data/member/snap/db ]]; then
    say "2. This node has no data. If no other member has any, $now"
  elif [[ -z $backup ]]; then
    say "2. If they are permanently gone, $rebuild"
  else
    own=$(own_revision 2>/dev/null) || own=''
    saved=$(info "$backup" revision)
    if is_above "$saved" "$own"; then
      say "2. If they are permanently gone, $now" \
        "   This member's data is older: it has revision $own, and the backup has $saved."
    else
      say "2. If they are permanently gone, $rebuild" \
        "   Its revision is ${own:-unknown}, and that of the newest backup here is $saved." \
        "3. If this member's data is wrong, or it had dropped out before that backup, $now"
    fi
  fi
}

advise() {
  local hosts='' others
  read_node
  list_set_aside
  if find_etcdctl; then
    hosts=$(hosts_with_quorum)
  else
    say "etcd does not run here. Run $SELF on the other nodes too: they may have a quorum."
  fi
  if [[ -n $hosts ]]; then
    say "etcd has a quorum at ${hosts//$'\n'/, }. Restore a backup only if its data is wrong or lost." \
      "To recover deleted objects without a restore: $SELF export NAME NAMESPACE"
    [[ -f $LIVE/etcd.yaml ]] ||
      say "This node is stopped. After a restore there, it needs \"rejoin\"; otherwise \"start\"."
    return
  fi
  others=$(other_names ', ')
  say "This node sees no etcd quorum. Use the first possible option; it loses the least data:" \
    "1. Start the members with the data they have${others:+ (the others are $others)}. That loses nothing."
  [[ -f $LIVE/etcd.yaml ]] || say "   This node was stopped. \"$SELF start\" starts it again."
  compare_sources
}

report_unfinished() {
  local what
  what="\"restore $(unfinished_command)\" has not finished on this node."
  if journal_is_recent; then
    say "$what Run it again."
  else
    say "$what That was at $(changed_at "$JOURNAL"). Run it again only if etcd has not worked here since."
  fi
}

command_list() {
  list_backups
  say ""
  if [[ -n $(unfinished_command) ]]; then
    report_unfinished
  elif is_kubeadm_node; then
    [[ ! -f $RECORD ]] ||
      say "This node's data stems from the restore of $(record time) on $(record node)."
    # The list is of use also with a manifest that this script refuses.
    (advise) || true
  fi
  say "\"$SELF plan\" prints the steps and changes nothing."
}
