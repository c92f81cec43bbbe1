
# --- "restore facts", for support/restore-cluster.sh ---

# Raise it when that script can no longer work with the earlier lines or options.
readonly FACTS_FORMAT=2

# fact KEY COMMAND... prints whether the command succeeds.
fact() { if "${@:2}"; then say "$1=true"; else say "$1=false"; fi; }

backup_facts() {
  local name mark
  for name in $(backups); do
    mark=own
    is_of_this_node "$name" || mark=foreign
    if is_from_future "$name"; then mark=future; fi
    [[ $(info "$name" format) != "$FORMAT" ]] || printf 'backup=%s|%s|%s|%s|%s|%s\n' "$name" "$(age "$name")" \
      "$(megabytes "$(info "$name" bytes)")" "$(info "$name" revision)" "$mark" "$backup_dir/$name.db"
  done
}

# With --revision, it also reads the member's data, which can take long.
command_facts() {
  local key revision=''
  say "facts=$FACTS_FORMAT"
  if [[ -r $KUBERNETES_DIR ]] && ! flock -n "$KUBERNETES_DIR" true; then
    say busy=true
    return
  fi
  prepare_change
  require_no_copies
  require_certificates
  say "member=$member" "host=$(host_of "$client_url")" "peer=$(host_of "${peer_urls%%,*}")" \
    "name=$(cluster_name)" "ca=$(sha256 "$KUBERNETES_DIR/pki/etcd/ca.crt")" \
    "members=$(other_members '' | awk '!seen[$2]++ { printf "%s=%s ", $1, $2 }')" \
    "unfinished=$(unfinished_command)" "began=$(time_of_stamp "$(journal stamp)")" \
    "restoring=$(journal_folder)/$(journal backup).db" "newer=$(newer_elsewhere "$(newest_backup)")"
  say "keys=$(keys_in "$(present_config)")"
  fact stopped is_stopped
  fact recent journal_is_recent
  fact placed swapped_in
  fact data test -f "$data/member/snap/db"
  for key in time node backup cluster-id members; do say "restored-$key=$(record "$key")"; done
  backup_facts
  backup_dir=$BACKUPS/fetched backup_facts
  first=$client_url
  if has_own_quorum; then
    load_member_list
    say "quorum=$(hex_cluster_id "$client_url")" "voters=$voters"
  elif [[ ${1:-} == --revision ]]; then
    revision=$(own_revision 2>/dev/null) || true
  fi
  say "revision=$revision" complete=true
}
