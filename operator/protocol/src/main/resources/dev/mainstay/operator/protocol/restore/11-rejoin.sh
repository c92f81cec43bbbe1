
# --- "restore rejoin" ---

# A voter that comes back without its data could make the cluster lose acknowledged writes.
accept_running_voter() {
  local attempt
  for attempt in 1 2 3; do
    [[ -f $LIVE/etcd.yaml ]] || break
    if runs_with_first 2>/dev/null; then
      start_api_server
      say "$member is a voter of that cluster already, and it runs."
      return
    fi
  done
  fail "$first lists this node as a voter, but etcd does not run here as part of that cluster." \
    "If you meant to restore, run \"restore now\" or \"rebuild\" on that node first." \
    "If this node was only stopped, start it with: $SELF start" \
    "If its data is lost, run \"$SELF etcdctl member remove $own_id\" on that node, then this command again."
}

join_as_learner() {
  local remedy="Let the rejoin of any other node finish, and check that all members run. Then run this command again."
  # A plan that is pasted as a whole gets here although "stop --for" has refused.
  if [[ $own_role == absent ]] && quorum_at "$(host_of "$client_url")"; then
    fail "etcd has a quorum here, in another cluster than $first. Nothing was changed." \
      "Check which cluster has the right data. To discard this node's data, run \"$SELF stop\", then this command again."
  fi
  choose_stamp
  begin rejoin swap
  park
  set_aside "member.before-$stamp"
  # The leader remembers how much data an earlier learner had, so that learner cannot start empty.
  [[ $own_role == absent ]] ||
    wait_for "$CALL_LIMIT" "the removal of the earlier learner" "$remedy" remove_learner
  wait_for "$CALL_LIMIT" "$first to add $member as a learner" "$remedy" add_learner
  load_member_list
  wait_for "$CALL_LIMIT" "the record of the restore" "$remedy" copy_record >/dev/null
  write_initial_cluster
  step start
}

command_rejoin() {
  (($# == 1)) || fail "rejoin needs the name or address of the restored node." "See: $SELF help"
  prepare_change
  require_no_copies
  find_first "$1"
  require_tools etcdctl
  load_member_list
  if [[ $own_role != absent ]] && journal_is rejoin start; then
    say "Finishing the rejoin that began at $(journal stamp)."
  elif [[ $own_role == voter ]]; then
    accept_running_voter
    return
  else
    join_as_learner
  fi
  start_etcd
  wait_for "$COPY_LIMIT" "$member to catch up and become a voter" "$(log_remedy etcd)" promote_learner
  # The API server asks only its own member, and a learner would refuse it.
  # restore-cluster.sh lets the next node rejoin when it sees the line of this wait.
  wait_for "$START_LIMIT" etcd "$(log_remedy etcd)" etcd_reads
  start_api_server
  say "" "$member is a voter again, and its API server works."
  step 'done'
}
