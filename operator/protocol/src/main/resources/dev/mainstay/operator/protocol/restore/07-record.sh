
# --- The record of a restore ---
#
# It is in the restored etcd, where the operator reads it. Each node whose data stems from the
# restore has a copy, because the command for the whole cluster needs it also without a quorum.

readonly RECORD_KEY=/mainstay.dev/restore RECORD=$PARKED/restore.record

record() { value "$RECORD" "$1"; }

time_of_stamp() { say "${1:0:4}-${1:4:2}-${1:6:2}T${1:9:2}:${1:11:2}:${1:13:2}Z"; }

hex_cluster_id() {
  local id
  id=$(cluster_id "$1") && [[ $id =~ ^[0-9]+$ ]] && printf '%016x\n' "$id"
}

keep_record() {
  say "$1" >"$RECORD"
  sync "$RECORD" "$PARKED"
}

# write_record BACKUP
write_record() {
  local id text
  id=$(hex_cluster_id "$client_url") || fail "etcd has stopped answering." "$(log_remedy etcd)"
  text=$(say format=1 "time=$(time_of_stamp "$(journal stamp)")" "node=$member" "backup=$1" \
    "backup-time=$(info "$1" time)" "cluster-id=$id" "members=$(other_names ' ')")
  keep_record "$text"
  ctl "$client_url" put "$RECORD_KEY" "$text" >/dev/null ||
    warn "etcd has refused the record of this restore, so the status will not mention it."
}

# A backup has the record of an earlier restore, which is about another cluster.
copy_record() {
  local text id
  text=$(ctl "$first" get "$RECORD_KEY" --print-value-only) && id=$(hex_cluster_id "$first") || return
  if [[ $text == *"cluster-id=$id"* ]]; then keep_record "$text"; else rm -f "$RECORD"; fi
}
