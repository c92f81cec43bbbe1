
# --- Backups and their .info files ---

harmless() { tr -c 'A-Za-z0-9 ._:/=,[]\n-' _; }

# value FILE KEY prints the last value of the key, or nothing.
# It starts no program, because a listing calls it hundreds of times.
value() {
  local line text='' unsafe=$'[^A-Za-z0-9 ._:/=,\\[\\]\n-]'
  [[ -f $1 ]] || return 0
  while IFS= read -r line || [[ -n $line ]]; do
    [[ $line != "$2="* ]] || text=${line#*=}$'\n'
  done <"$1"
  printf %s "${text//$unsafe/_}"
}

info() { value "$backup_dir/$1.info" "$2"; }

# Only digits may reach the shell's arithmetic.
is_number() { [[ $1 =~ ^(0|[1-9][0-9]{0,17})$ ]]; }

is_backup() { [[ $1 =~ ^etcd-[A-Za-z0-9._-]+$ && -f $backup_dir/$1.db && -f $backup_dir/$1.info ]]; }

# Prints the names, oldest first.
backups() {
  local file
  for file in "$backup_dir"/etcd-*.info; do
    file=${file##*/}
    if is_backup "${file%.info}"; then say "${file%.info}"; fi
  done
}

# Prints nothing if the backup has no valid time.
seconds_of() {
  local time
  time=$(info "$1" time)
  [[ -z $time ]] || date -u -d "$time" +%s 2>/dev/null || true
}

# Clocks may differ by five minutes.
is_from_future() { (($(seconds_of "$1") + 0 > $(date +%s) + 300)); }

past_backups() {
  local name
  for name in $(backups); do is_from_future "$name" || say "$name"; done
}

newest_backup() { past_backups | tail -n 1; }

is_of_this_node() {
  local ca=$KUBERNETES_DIR/pki/ca.crt expected
  expected=$(info "$1" ca-sha256)
  [[ $(info "$1" members) == *"=${peer_urls%%,*}"* ]] &&
    [[ -z $expected || ! -f $ca || $expected == "$(sha256 "$ca")" ]]
}

# kubeadm gives a new cluster at the same address the same ID, but another CA.
cluster_of() { say "$(info "$1" cluster-id) $(info "$1" ca-sha256)"; }

is_above() { is_number "$1" && is_number "$2" && (($1 > $2)); }

# Prints why the newest backup may be the wrong one. Another cluster ID alone is no reason, because
# each restore changes it. But no restore lowers the revision.
doubt_about() {
  local name revision own=false
  revision=$(info "$1" revision)
  if is_of_this_node "$1"; then own=true; fi
  for name in $(past_backups | sort -r); do
    if is_above "$(info "$name" revision)" "$revision"; then
      say "$name is older than $1, but has a higher revision"
      return
    elif ! $own && [[ $(cluster_of "$name") != "$(cluster_of "$1")" ]]; then
      say "$name and $1 are from different clusters"
      return
    fi
  done
}

# Prints "NAME NODE" if the recovery file names a backup that is newer than this one. A saved copy
# of the backups, as for the rollback of an upgrade, is older on purpose.
newer_elsewhere() {
  local text words='newest verified backup is (etcd-([0-9]{8}T[0-9]{6}Z)-[A-Za-z0-9._-]+) on node ([A-Za-z0-9._-]+),[^"]*"([^"]+)/restore plan"'
  [[ -r $RECOVERY_FILE ]] || return 0
  text=$(sed -n 's/^# //p' "$RECOVERY_FILE" | tr '\n' ' ')
  [[ $text =~ $words && ${BASH_REMATCH[4]} -ef $backup_dir ]] || return 0
  set -- "$1" "${BASH_REMATCH[@]:1:3}"
  if [[ $3 > ${1:5:16} ]] && ! is_backup "$2" &&
    (($(date -u -d "$(time_of_stamp "$3")" +%s) <= $(date +%s) + 300)); then
    say "$2 $4"
  fi
}

# Prints a sentence if this node or the recovery file knows a newer backup than this one.
name_newer_backup() {
  local newest other
  newest=$(newest_backup)
  other=$(newer_elsewhere "$newest")
  if [[ -n $other && ${other% *} > $1 ]]; then
    say "There is a newer backup: ${other% *} on ${other#* }."
  elif [[ $newest > $1 ]]; then
    say "There is a newer backup: $newest on this node."
  fi
}

# Sets $backup.
choose_backup() {
  local doubt newer remedy="Name the one that you want: $SELF now $backup_dir/NAME.db"
  newer=$(name_newer_backup "$(newest_backup)")
  [[ -n $(backups) ]] || fail "there is no backup in $backup_dir.${newer:+ $newer}" \
    "Run this command on a node that has one, or give the path of NAME.db, with NAME.info beside it." \
    "To use this node's data instead, see: $SELF plan"
  backup=$(newest_backup)
  [[ -n $backup ]] || fail "all backups in $backup_dir are dated in the future." \
    "Check this node's clock, which says $(date -u +%FT%TZ)." "$remedy"
  doubt=$(doubt_about "$backup")
  [[ -z $doubt ]] || fail "it is unclear which backup is meant: $doubt." "$remedy"
  [[ -z $newer ]] || fail "$backup is not the newest backup. $newer" \
    "Restore that one there. If it is lost, name this node's: $SELF now $backup"
}

age() {
  local time
  time=$(seconds_of "$1")
  if [[ -n $time ]]; then say "$((($(date +%s) - time + 59) / 60)) min"; else say unknown; fi
}

# tenths NUMBER DIVISOR UNIT prints the quotient, rounded up to one decimal.
tenths() {
  if is_number "$1"; then
    local count=$((($1 + $2 / 10 - 1) / ($2 / 10)))
    say "$((count / 10)).$((count % 10)) $3"
  else
    say unknown
  fi
}

megabytes() { tenths "$1" 1000000 MB; }

restore_time() { tenths "$(info "$1" restore-millis)" 1000 s; }

sha256() { sha256sum <"$1" | cut -d ' ' -f 1; }

require_format() {
  local format
  format=$(value "$1" format)
  is_number "$format" || fail "$1 is damaged: it has no format." "$2"
  ((format <= FORMAT)) || fail "$1 has format $format, but this script reads only format $FORMAT." \
    "Use the script of the newer Mainstay that wrote the file. It is on the node that took the" \
    "backup, and in the bucket."
}

verify_backup() {
  local file=$backup_dir/$1.db other="Copy the backup again, or choose another one: $SELF lists them." size
  require_format "$backup_dir/$1.info" "$other"
  is_number "$(info "$1" revision)" || fail "$1.info is damaged: it has no revision." "$other"
  size=$(stat -L -c %s "$file")
  [[ $size == "$(info "$1" bytes)" ]] ||
    fail "$file is damaged: it has $size bytes instead of $(info "$1" bytes)." "$other"
  [[ $(sha256 "$file") == "$(info "$1" sha256)" ]] ||
    fail "$file is damaged: its SHA-256 checksum is wrong." "$other"
}

# compare_fingerprint BACKUP KEY WHAT FILE CONSEQUENCE
compare_fingerprint() {
  local expected
  expected=$(info "$1" "$2")
  if [[ -z $expected ]]; then
    return
  elif [[ ! -f $4 ]]; then
    warn "$3 was in use at the time of the backup, but is not found here. $5"
  elif [[ $(sha256 "$4") != "$expected" ]]; then
    warn "$3 ($4) has changed since the backup. $5"
  fi
}

compare_fingerprints() {
  compare_fingerprint "$1" ca-sha256 "the cluster's CA" "$KUBERNETES_DIR/pki/ca.crt" \
    "The backup may be from another cluster."
  compare_fingerprint "$1" sa-sha256 "the service account key" "$KUBERNETES_DIR/pki/sa.pub" \
    "Stored tokens will be refused."
}

minor_version() { if [[ $1 =~ ^v?([0-9]+\.[0-9]+)\. ]]; then say "${BASH_REMATCH[1]}"; fi; }

minors_differ() {
  set -- "$(minor_version "$1")" "$(minor_version "$2")"
  [[ -n $1 && -n $2 && $1 != "$2" ]]
}

# compare_version BACKUP KEY WHAT POD
compare_version() {
  if minors_differ "$(info "$1" "$2")" "$(image_tag "$4")"; then
    warn "the backup is from $3 $(info "$1" "$2"), but $(manifest "$4") starts $(image_tag "$4")." \
      "A restore changes no version. To roll back after a failed upgrade, see docs/recovery.md#roll-back-a-failed-upgrade."
  fi
}

compare_versions() {
  compare_version "$1" etcd-version etcd etcd
  compare_version "$1" kubernetes-version Kubernetes kube-apiserver
  # Since some patch releases, kubeadm's certificate needs a binding that older data lacks.
  set -- "$(info "$1" kubernetes-version)" "$(image_tag kube-apiserver)"
  [[ -z $1 || -z $2 || $1 == "$2" ]] ||
    say "Kubernetes has changed from $1 to $2. If \"kubectl logs\" is Forbidden afterwards, see docs/recovery.md#if-kubectl-logs-is-forbidden."
}

# With spec.backup.keepDays, Mainstay spares a backup with this mark for a week.
mark_restored() {
  [[ ! -f $BACKUPS/$1.db ]] || touch "$BACKUPS/$1.restored" ||
    warn "$1 may soon be deleted like any old backup. To keep it, copy its two files to another directory."
}
