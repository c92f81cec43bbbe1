
# --- The journal and the data folder ---
#
# The journal describes the last command. Its steps are:
#   prepare  "now" restores the backup again, after a run that was interrupted in "swap";
#            "rebuild" stops the pods and copies the data
#   swap     the pods are being stopped and the folders moved
#   start    the right data is in place, and the pods are being started
#   done     the command has finished

# "rebuild" is recorded as "now" with this backup, so that earlier versions of the script can undo it.
readonly OWN_DATA=member-data

journal() { value "$JOURNAL" "$1"; }

journal_folder() { [[ ! -f $JOURNAL ]] || sed -n 's/^folder=//p' "$JOURNAL"; }

journal_is() { [[ $(journal command) == "$1" && $(journal step) == "$2" ]]; }

# Prints nothing if the last command has finished.
unfinished_command() {
  [[ -r $JOURNAL && $(journal step) != 'done' ]] || return 0
  if [[ $(journal backup) == "$OWN_DATA" ]]; then say rebuild; else journal command; fi
}

in_swap() { [[ $(journal step) == prepare || $(journal step) == swap ]]; }

changed_at() { date -u -r "$1" +%FT%TZ 2>/dev/null || say unknown; }

# Whether the journal was written within the past hour. Its stamp cannot tell: that is when the
# command began, and for "undo" it names the folder.
journal_is_recent() {
  [[ -f $JOURNAL ]] || return 1
  local age=$(($(date +%s) - $(stat -c %Y "$JOURNAL")))
  ((age >= 0 && age < 3600))
}

# begin COMMAND STEP [BACKUP]
begin() {
  mkdir -p "$PARKED"
  say "command=$1" "stamp=$stamp" "backup=${3:-}" "folder=$backup_dir" "step=$2" >"$JOURNAL.new"
  sync "$JOURNAL.new"
  mv "$JOURNAL.new" "$JOURNAL"
  sync "$PARKED"
}

# An old journal stays old. Otherwise, finishing a command after months would let "undo" go back
# that far without a stamp.
step() {
  local time=''
  journal_is_recent || time=$(stat -c %Y "$JOURNAL")
  say "step=$1" >>"$JOURNAL"
  [[ -z $time ]] || touch -d "@$time" "$JOURNAL"
  sync "$JOURNAL"
}

# Prints a time stamp that no folder has yet.
new_stamp() {
  local stamp taken
  while :; do
    stamp=$(date -u +%Y%m%dT%H%M%SZ)
    taken=("$data"/member.*-"$stamp")
    ((${#taken[@]} > 0)) || break
    sleep 1
  done
  say "$stamp"
}

# An interrupted run may have moved the old data already. Its stamp lets "undo" find that data.
# But if etcd may have run since then, "undo" must find today's data.
choose_stamp() {
  if in_swap && [[ $(journal command) != undo ]] && { journal_is_recent || [[ ! -e $data/member ]]; }; then
    stamp=$(journal stamp)
  else
    stamp=$(new_stamp)
  fi
}

# set_aside NAME
set_aside() {
  local target=$data/$1
  [[ -e $data/member ]] || return 0
  [[ ! -e $target ]] || target=$data/member.before-$(new_stamp)
  mv -T "$data/member" "$target"
  sync "$data"
  say "Moved the current data to $target."
}

list_set_aside() {
  local folder
  for folder in "$data"/member.{before,undone}-*; do
    say "${folder##*/} has data from $(changed_at "$folder/snap/db"). To roll back to it: $SELF undo ${folder##*-}"
  done
}

# require_room BYTES
require_room() {
  local folder=$data free needed=$(($1 + LOG_BYTES))
  until [[ -d $folder ]]; do folder=$(dirname "$folder"); done
  free=$(df -Pk "$folder" | awk 'NR == 2 { print $4 }')
  # The copy that an interrupted run has left will be replaced.
  [[ ! -d $staging ]] || free=$((free + $(du -sk "$staging" | cut -f 1)))
  ((free * 1024 >= needed)) ||
    fail "$folder has $(megabytes $((free * 1024))) free, but the restore needs $(megabytes "$needed")." \
      "Free some space, for example by moving old member.* directories from $data to another disk."
}

# Watches must never see a revision twice. The clock keeps the new revision above that of an
# earlier restore, of which the backup knows nothing.
revision_bump() {
  local revision=$1 bump
  is_number "$revision" || revision=0
  bump=$(($(date +%s) * 100000 - revision))
  # Soon after a restore, a billion would overtake the clock, and the next restore would go back.
  say $((bump > 100000 ? bump : 1000000000))
}

# A new token gives a new cluster ID, so that members with old data are refused.
new_token() { say "mainstay-$(od -An -N8 -tx1 /dev/urandom | tr -d ' ')"; }

# restore_to_staging FILE REVISION REMEDY [FLAG]
restore_to_staging() {
  local output
  mkdir -p "$data"
  rm -rf "$staging"
  if ! output=$(timeout --foreground "$COPY_LIMIT" "$restorer" snapshot restore "$1" "${@:4}" \
    --data-dir "$staging" --name "$member" --initial-cluster "$member=${peer_urls//,/,$member=}" \
    --initial-advertise-peer-urls "$peer_urls" --initial-cluster-token "$(new_token)" \
    --bump-revision "$(revision_bump "$2")" --mark-compacted 2>&1); then
    rm -rf "$staging"
    fail "$restorer failed or took more than $COPY_LIMIT s: ${output##*$'\n'}" "$3"
  fi
  chown -R --reference="$data" "$staging"
  sync -f "$staging"
}

# Both pods must be stopped.
swap_data() {
  set_aside "member.before-$stamp"
  mv -T "$staging/member" "$data/member"
}

# The run may have been interrupted after the last move and before it could record that.
swapped_in() {
  [[ -d $data/member ]] &&
    { journal_is now start || { journal_is now swap && [[ ! -d $staging/member ]]; }; }
}
