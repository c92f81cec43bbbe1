#!/usr/bin/env bash
# Restores etcd from one of the backups in this folder. "restore help" explains the commands.
# Mainstay installs this file and replaces it, so changes to it do not last.
#
# Two rules hold for every command:
# - Old data is moved to another name and never deleted.
# - A second run finishes an interrupted one. The journal records how far a run has come.

set -Eeuo pipefail
shopt -s nullglob
umask 077
export LC_ALL=C
# etcdctl refuses a flag whose variable is set too, and members are never behind a proxy.
unset "${!ETCDCTL_@}" "${!ETCDUTL_@}" https_proxy HTTPS_PROXY http_proxy HTTP_PROXY

readonly FORMAT=1
readonly KUBERNETES_DIR=${KUBERNETES_DIR:-/etc/kubernetes}
readonly LIVE=$KUBERNETES_DIR/manifests
readonly PARKED=$KUBERNETES_DIR/mainstay-stopped
readonly JOURNAL=$PARKED/restore.journal
HERE=$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")
readonly HERE SELF=$HERE/restore

# Limits in seconds. The kubelet waits up to five minutes before it starts a crashed pod again.
readonly STOP_LIMIT=60 CALL_LIMIT=120 START_LIMIT=420 COPY_LIMIT=1800
# etcd allocates two log files of 64 MB beside the database.
readonly LOG_BYTES=$((128 * 1024 * 1024))

usage() {
  cat <<TEXT
Usage: $SELF [COMMAND]

  (none)              List the backups on this node.
  plan                Print the commands for all nodes. Changes nothing.
  stop                Stop etcd and the API server. Run it on the OTHER nodes first.
  now [NAME]          Restore a backup on this node, by default the newest one.
      --yes           Do not ask for the cluster's name.
      --gone=ADDRESS  Do not check this former member: another machine has its address.
  rejoin FIRST_NODE   Join the restored node, given by member name or address.
                      Run it on each other node, one after the other.
  undo [STAMP]        Take back the last stop, now or rejoin on this node.
                      With STAMP, put the folder member.before-STAMP back.

Old data is never deleted. If a command is interrupted, run it again.
Set KUBERNETES_DIR if kubeadm's files are not in /etc/kubernetes.
TEXT
}

# --- Messages and waiting ---

say() { printf '%s\n' "$@"; }

warn() { printf 'Warning: %s\n' "$*" >&2; }

# The first argument is the cause, and the others are the remedy.
fail() {
  printf 'Error: %s\n' "$1" >&2
  shift
  printf '%s\n' "$@" >&2
  exit 1
}

unexpected() {
  ((BASH_SUBSHELL > 0)) ||
    fail "line $1 failed: $2" "Remove the cause that is shown above, and run the same command again."
}

# wait_for LIMIT WHAT REMEDY COMMAND... repeats the command until it succeeds.
wait_for() {
  local limit=$1 what=$2 remedy=$3 start=$SECONDS shown=$SECONDS output
  shift 3
  say "Waiting for $what ..."
  until output=$("$@" 2>&1); do
    output=${output##*$'\n'}
    ((SECONDS - start < limit)) ||
      fail "waited $limit s for $what. Last answer: ${output:-none}" "$remedy"
    if ((SECONDS - shown >= 10)); then
      shown=$SECONDS
      say "  $((SECONDS - start)) of $limit s: ${output:-no answer yet}"
    fi
    sleep 0.5
  done
}

# --- Backups and their .info files ---

harmless() { tr -c 'A-Za-z0-9 ._:/=,[]\n-' _; }

# value FILE KEY prints the last value of the key, or nothing.
value() { [[ ! -f $1 ]] || sed -n "s/^$2=//p" "$1" | tail -n 1 | harmless; }

info() { value "$HERE/$1.info" "$2"; }

# Only digits may reach the shell's arithmetic.
is_number() { [[ $1 =~ ^(0|[1-9][0-9]{0,17})$ ]]; }

is_backup() { [[ $1 =~ ^etcd-[A-Za-z0-9._-]+$ && -f $HERE/$1.db && -f $HERE/$1.info ]]; }

# Prints the names, oldest first.
backups() {
  local file
  for file in "$HERE"/etcd-*.info; do
    file=${file##*/}
    if is_backup "${file%.info}"; then say "${file%.info}"; fi
  done
}

newest_backup() { backups | tail -n 1; }

age() {
  local time
  time=$(info "$1" time)
  if [[ -n $time ]] && time=$(date -u -d "$time" +%s 2>/dev/null); then
    say "$((($(date +%s) - time + 59) / 60)) min"
  else
    say unknown
  fi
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
  is_number "$format" || fail "$1 is damaged: it names no format." "$2"
  ((format <= FORMAT)) || fail "$1 has format $format, but this script reads only format $FORMAT." \
    "Use the script of the newer Mainstay that wrote the file. It is on the node that took the" \
    "backup, and in the bucket."
}

verify_backup() {
  local file=$HERE/$1.db other="Copy the backup again, or choose another one: $SELF lists them." size
  require_format "$HERE/$1.info" "$other"
  is_number "$(info "$1" revision)" || fail "$1.info is damaged: it names no revision." "$other"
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
  compare_fingerprint "$1" encryption-sha256 "the encryption configuration" \
    "$(flag kube-apiserver encryption-provider-config)" "Secrets are unreadable without the old key."
}

# --- Members ---

# An IPv6 address comes without its brackets.
host_of() {
  local host=${1#*://}
  host=${host%:*}
  say "${host//[][]/}"
}

port_of() {
  local port=${1##*:}
  say "${port%%/*}"
}

bracketed() { if [[ $1 == *:* ]]; then say "[$1]"; else say "$1"; fi; }

is_host() { [[ $1 =~ ^[A-Za-z0-9:][A-Za-z0-9.:-]*$ ]]; }

# Prints "NAME HOST PEER_PORT" for the members of cluster.info, then for those of the backup.
known_members() {
  local entry name=unnamed host port
  { value "$HERE/cluster.info" members && info "$1" members; } | tr ' ,' '\n' |
    while read -r entry; do
      [[ $entry != *=* ]] || name=${entry%=*}
      host=$(host_of "${entry##*=}")
      port=$(port_of "$entry")
      if [[ $entry == *://* ]] && is_host "$host" && is_number "$port"; then
        say "${name:-unnamed} $host $port"
      fi
    done | awk '!seen[$0]++'
}

is_own_host() {
  local url urls
  IFS=, read -ra urls <<<"$peer_urls,$client_url"
  for url in "${urls[@]}"; do
    [[ $(host_of "$url") != "$1" ]] || return 0
  done
  return 1
}

other_members() {
  local name host port
  known_members "$1" | while read -r name host port; do
    is_own_host "$host" || [[ " $gone " == *" $host "* ]] || say "$name $host $port"
  done
}

# on_other_nodes BACKUP COMMAND prints the command once for each other node.
on_other_nodes() {
  other_members "$1" | command=$2 awk '!seen[$1]++ {
    print "  " ENVIRON["command"] "    # on " $1 " (" $2 ")" }'
}

accepts() {
  # shellcheck disable=SC2016 # The inner shell expands the arguments.
  timeout 2 bash -c ': <>"/dev/tcp/$1/$2"' probe "$1" "$2" 2>/dev/null
}

# An old member or API server that still runs would serve the old data beside the restored data.
require_others_stopped() {
  local name host peer_port port answers
  answers=$(other_members "$1" | while read -r name host peer_port; do
    for port in "$peer_port" "$(port_of "$client_url")" "$api_port"; do
      if accepts "$host" "$port"; then say "$name at $(bracketed "$host"):$port"; fi &
    done
  done | sort -u)
  [[ -z $answers ]] || fail "another member still answers: ${answers//$'\n'/, }." \
    "Run \"$SELF stop\" there, or switch that machine off. Then run this command again." \
    "If the address now belongs to a machine outside this cluster, add --gone=ADDRESS."
}

# ctl ENDPOINT ARGUMENTS...
ctl() {
  local pki=$KUBERNETES_DIR/pki/etcd
  "$HERE/bin/etcdctl" --dial-timeout=2s --command-timeout=5s --cacert="$pki/ca.crt" \
    --cert="$pki/healthcheck-client.crt" --key="$pki/healthcheck-client.key" --endpoints="$1" "${@:2}"
}

require_etcdctl() {
  local file
  "$HERE/bin/etcdctl" version >/dev/null ||
    fail "$HERE/bin/etcdctl does not run." "Copy the folder bin from another control-plane node."
  for file in "$KUBERNETES_DIR"/pki/etcd/{ca.crt,healthcheck-client.crt,healthcheck-client.key}; do
    [[ -r $file ]] || fail "$file is missing." \
      "Put etcd's CA back, and run: kubeadm init phase certs etcd-healthcheck-client"
  done
}

# Asks the member at $first, and sets:
#   own_role         absent, learner or voter
#   own_id           this node's member ID in hex
#   initial_cluster  the value for --initial-cluster
read_member_list() {
  local list key text id name url urls own
  list=$(ctl "$first" member list -w fields) || return
  own_role=absent own_id='' initial_cluster=''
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
        for url in "${urls[@]}"; do initial_cluster+=${initial_cluster:+,}$name=$url; done
        ;;
    esac
  done <<<"$list"
}

# wait_for runs its command in a subshell, so the list is read once more for the variables.
load_member_list() {
  local attempt remedy="Run \"$SELF now\" on that node first, and check its name or address."
  for attempt in 1 2 3 4 5; do
    if read_member_list 2>/dev/null; then return; fi
    wait_for "$CALL_LIMIT" "the member list of $first" "$remedy" read_member_list
  done
  fail "$first answered only now and then in $attempt attempts." "Run this command again."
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

# --- This node's manifests and processes ---

manifest() { if [[ -f $LIVE/$1.yaml ]]; then say "$LIVE/$1.yaml"; else say "$PARKED/$1.yaml"; fi; }

# flag POD NAME
flag() { sed -n "s/^ *- [\"']\{0,1\}--$2=//p" "$(manifest "$1")" | tail -n 1 | sed "s/[\"' ]*\$//"; }

# kubeadm writes the name of a volume or mount at most two lines below its path.
data_volume() {
  { grep -B 2 'name: etcd-data$' "$(manifest etcd)" || true; } | sed -n "s/^[ -]*$1: //p" | tail -n 1
}

is_kubeadm_node() {
  [[ $(value "$HERE/cluster.info" stacked) != false ]] &&
    [[ -f $(manifest etcd) && -f $(manifest kube-apiserver) ]]
}

read_node() {
  [[ ! -f $HERE/cluster.info ]] || require_format "$HERE/cluster.info" "Copy it from another node."
  is_kubeadm_node || fail "etcd is external, or $LIVE has no etcd.yaml and kube-apiserver.yaml." \
    "For external etcd, \"$SELF plan\" prints the steps. On a new machine, run kubeadm first." \
    "If kubeadm's files are in another folder, set KUBERNETES_DIR."
  local yaml folder mount
  yaml=$(manifest etcd)
  member=$(flag etcd name)
  peer_urls=$(flag etcd initial-advertise-peer-urls)
  client_url=$(flag etcd advertise-client-urls)
  client_url=${client_url%%,*}
  [[ -n $member && -n $peer_urls && -n $client_url ]] ||
    fail "$yaml lacks --name, --initial-advertise-peer-urls or --advertise-client-urls." \
      "Add the flag in the form --name=VALUE."

  api_port=$(flag kube-apiserver secure-port)
  api_port=${api_port:-6443}
  api_host=$(flag kube-apiserver bind-address)
  case $api_host in '' | 0.0.0.0 | ::) api_host=$(flag kube-apiserver advertise-address) ;; esac
  api_host=${api_host:-$(host_of "$client_url")}

  [[ -z $(flag etcd wal-dir) ]] || fail "$yaml has --wal-dir, which this script does not support." \
    "Restore by hand with $HERE/bin/etcdutl snapshot restore --wal-dir."
  folder=$(flag etcd data-dir)
  mount=$(data_volume mountPath)
  data=$(data_volume path)
  [[ $data == /* && -n $mount && $folder/ == "${mount%/}"/* ]] ||
    fail "in $yaml, --data-dir is not inside a hostPath volume named etcd-data." \
      "Give the volume with etcd's data that name, as kubeadm does."
  data=${data%/}${folder#"${mount%/}"}
  staging=$data/mainstay-restore
}

# Takes the lock too, which ends with the process.
prepare_change() {
  [[ ! -d $KUBERNETES_DIR || -w $KUBERNETES_DIR && -r $HERE ]] ||
    fail "you may not change $KUBERNETES_DIR." "Run this command as root."
  if [[ -d $KUBERNETES_DIR ]]; then
    exec 9<"$KUBERNETES_DIR"
    flock -w 6 9 || fail "another restore command is running on this node." "Wait for it to end."
  fi
  read_node
}

# Prints the IDs of the processes that have one of the arguments. grep gets them on its input,
# because it would otherwise find itself.
processes() {
  local files=(/proc/[0-9]*/cmdline)
  say "$@" | { grep -lszxF --file=- -- "${files[@]}" || true; } | cut -d / -f 3
}

# The kubelet can start a container once more before it notices that the manifest is gone.
end_processes() {
  local files=(/proc/[0-9]*/cmdline)
  local start=$SECONDS quiet=0 signal=TERM pids api
  api=--advertise-address=$(flag kube-apiserver advertise-address)
  [[ $api != *= ]] || api=--etcd-servers=$(flag kube-apiserver etcd-servers)
  while ((quiet <= 6)); do
    mapfile -t pids < <(processes "--initial-advertise-peer-urls=$peer_urls" "$api")
    if ((${#pids[@]} == 0)); then
      quiet=$((quiet + 1))
    else
      quiet=0
      ((SECONDS - start < STOP_LIMIT)) ||
        fail "etcd or the API server still runs after $STOP_LIMIT s (process ${pids[*]})." \
          "Remove copies of their manifests from $LIVE, or reboot. Then run this command again."
      if ((SECONDS - start >= 5)) && [[ $signal == TERM ]]; then
        signal=KILL
        say "  Killing process ${pids[*]}, which did not end within 5 s."
      fi
      kill -s "$signal" "${pids[@]}" 2>/dev/null || true
    fi
    ((quiet > 6)) || sleep 0.5
  done
}

# Stops both pods, also beyond a reboot.
park() {
  local pod
  say "Stopping etcd and the API server ..."
  mkdir -p "$PARKED"
  for pod in kube-apiserver etcd; do
    [[ ! -f $LIVE/$pod.yaml ]] || mv "$LIVE/$pod.yaml" "$PARKED/$pod.yaml"
  done
  sync "$LIVE" "$PARKED"
  end_processes
}

unpark() {
  mkdir -p "$PARKED"
  [[ -f $LIVE/$1.yaml ]] || mv "$PARKED/$1.yaml" "$LIVE/$1.yaml"
  sync "$LIVE" "$PARKED"
}

# Without anonymous access the server answers 401, also when it is ready.
api_ready() {
  if command -v curl >/dev/null; then
    local status
    status=$(curl -gksS --noproxy '*' -m 5 -o /dev/null -w '%{http_code}' \
      "https://$(bracketed "$api_host"):$api_port/readyz") || return
    say "/readyz answers $status"
    [[ $status == 200 || $status == 401 ]]
  else
    accepts "$api_host" "$api_port"
  fi
}

log_remedy() {
  say "Check that the kubelet runs, and read /var/log/pods/kube-system_$1-*. Then run this command again."
}

start_api_server() {
  unpark kube-apiserver
  wait_for "$START_LIMIT" "the API server" "$(log_remedy kube-apiserver)" api_ready
}

# The new flags follow --initial-advertise-peer-urls, because the old ones may be missing.
write_initial_cluster() {
  local yaml=$PARKED/etcd.yaml
  cp -p "$yaml" "$yaml.new"
  cluster=$initial_cluster awk '
    /^ *- .?--(initial-cluster=|initial-cluster-state=|force-new-cluster)/ { next }
    { print }
    /^ *- .?--initial-advertise-peer-urls=/ {
      item = substr($0, 1, index($0, "-") + 1)
      print item "--initial-cluster=" ENVIRON["cluster"]
      print item "--initial-cluster-state=existing"
    }' "$yaml" >"$yaml.new"
  sync "$yaml.new"
  mv "$yaml.new" "$yaml"
}

# --- The journal and the data folder ---
#
# The journal describes the last command. Its steps are:
#   prepare  "now" restores the backup again, after a run that was interrupted in "swap"
#   swap     the pods are being stopped and the folders moved
#   start    the right data is in place, and the pods are being started
#   done     the command has finished

journal() { value "$JOURNAL" "$1"; }

journal_is() { [[ $(journal command) == "$1" && $(journal step) == "$2" ]]; }

in_swap() { [[ $(journal step) == prepare || $(journal step) == swap ]]; }

# begin COMMAND STEP [BACKUP]
begin() {
  mkdir -p "$PARKED"
  say "command=$1" "stamp=$stamp" "backup=${3:-}" "step=$2" >"$JOURNAL.new"
  sync "$JOURNAL.new"
  mv "$JOURNAL.new" "$JOURNAL"
  sync "$PARKED"
}

step() {
  say "step=$1" >>"$JOURNAL"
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
choose_stamp() { if in_swap; then stamp=$(journal stamp); else stamp=$(new_stamp); fi; }

# set_aside NAME
set_aside() {
  local target=$data/$1
  [[ -e $data/member ]] || return 0
  [[ ! -e $target ]] || target=$data/member.before-$(new_stamp)
  mv -T "$data/member" "$target"
  sync "$data"
  say "Moved the current data to $target."
}

require_room() {
  local folder=$data free needed=$(($(info "$1" bytes) + LOG_BYTES))
  until [[ -d $folder ]]; do folder=$(dirname "$folder"); done
  free=$(df -Pk "$folder" | awk 'NR == 2 { print $4 }')
  # The copy that an interrupted run has left will be replaced.
  [[ ! -d $staging ]] || free=$((free + $(du -sk "$staging" | cut -f 1)))
  ((free * 1024 >= needed)) ||
    fail "$folder has $(megabytes $((free * 1024))) free, but the restore needs $(megabytes "$needed")." \
      "Make room, for example by moving old member.* folders from $data to another disk."
}

# Watches must never see a revision twice. The clock keeps the new revision above that of an
# earlier restore, of which the backup knows nothing.
revision_bump() {
  local revision bump
  revision=$(info "$1" revision)
  is_number "$revision" || revision=0
  bump=$(($(date +%s) * 100000 - revision))
  say $((bump > 1000000000 ? bump : 1000000000))
}

# The image of etcd 3.5 may lack etcdutl.
restore_tool() { if [[ -f $HERE/bin/etcdutl ]]; then say "$HERE/bin/etcdutl"; else say "$HERE/bin/etcdctl"; fi; }

# A new token gives a new cluster ID, so that members with old data are refused.
new_token() { say "mainstay-$(od -An -N8 -tx1 /dev/urandom | tr -d ' ')"; }

restore_to_staging() {
  local output
  say "Restoring beside the current data. When the backup was proven, this took $(restore_time "$1") ..."
  mkdir -p "$data"
  rm -rf "$staging"
  if ! output=$(timeout --foreground "$COPY_LIMIT" "$(restore_tool)" snapshot restore "$HERE/$1.db" \
    --data-dir "$staging" --name "$member" --initial-cluster "$member=${peer_urls//,/,$member=}" \
    --initial-advertise-peer-urls "$peer_urls" --initial-cluster-token "$(new_token)" \
    --bump-revision "$(revision_bump "$1")" --mark-compacted 2>&1); then
    rm -rf "$staging"
    fail "$(restore_tool) failed or took more than $COPY_LIMIT s: ${output##*$'\n'}" \
      "This run has stopped nothing. Remove the cause, or choose another backup."
  fi
  chown -R --reference="$data" "$staging"
  sync -f "$staging"
}

confirm() {
  local name='' answer=''
  [[ ! -r $KUBERNETES_DIR/admin.conf ]] ||
    name=$(sed -n '/^clusters:/,/^[a-z]/s/^[ -] name: *//p' "$KUBERNETES_DIR/admin.conf" |
      sed -n 1p | tr -d "\"'")
  printf "To go on, type the cluster's name (%s): " "${name:=kubernetes}"
  read -r answer || true
  [[ $answer == "$name" ]] || fail "that is not the cluster's name. Nothing was changed." \
    "Run this command again and type \"$name\", or add --yes."
}

# --- Commands ---

command_list() {
  local name row='%-44s %12s %11s %16s %13s\n'
  # shellcheck disable=SC2059 # The format is the constant above.
  if [[ -z $(backups) ]]; then
    say "There is no backup in $HERE."
  else
    printf "$row" NAME AGE SIZE REVISION 'RESTORE TIME'
    backups | sort -r | while read -r name; do
      if [[ $(info "$name" format) == "$FORMAT" ]]; then
        printf "$row" "$name" "$(age "$name")" "$(megabytes "$(info "$name" bytes)")" \
          "$(info "$name" revision)" "$(restore_time "$name")"
      else
        say "$name  (this script cannot read its format)"
      fi
    done
    say "" "A restore loses all changes since the backup: AGE says for how many minutes."
  fi
  say "Other control-plane nodes may have newer backups. Run $SELF there too."
  [[ ! -r $JOURNAL || $(journal step) == 'done' ]] ||
    say "\"restore $(journal command)\" has not finished on this node. Run it again."
  say "\"$SELF plan\" prints the steps and changes nothing."
}

plan_kubeadm() {
  say "1. Stop etcd and the API server on the other nodes. Switch off a machine that you cannot reach."
  on_other_nodes "$1" "$SELF stop"
  say "2. Restore the backup. The API works again after this step." \
    "  $SELF now ${1:-NAME}    # on this node, $member" \
    "3. Let the other nodes join, one after the other. For a new machine use kubeadm join."
  on_other_nodes "$1" "$SELF rejoin $(host_of "$client_url")"
  say "" "To take it back, run \"$SELF undo\" on every node."
}

plan_systemd() {
  local name host port cluster='' stamp file=$HERE/${1:-NAME}.db
  stamp=$(date -u +%Y%m%dT%H%M%SZ)
  # The current members are enough here. Those of the backup may have left since.
  while read -r name host port; do
    cluster+=${cluster:+,}$name=https://$(bracketed "$host"):$port
  done < <(if [[ -n $(known_members '') ]]; then known_members ''; else known_members "$1"; fi)
  cat <<TEXT
etcd is not a kubeadm pod on this node, so you run the steps yourself. They assume the unit
etcd.service and the folder /var/lib/etcd. Check both, and check the list of members.

1. Copy these two files to the same place on every etcd machine:
  $file
  $(restore_tool)
2. On every etcd machine, restore beside the data. Set NAME and PEER_URL to that member's values.
  echo '$(info "$1" sha256)  $file' | sha256sum -c &&
  $(restore_tool) snapshot restore $file \\
    --data-dir /var/lib/etcd/restore-$stamp --name "\$NAME" --initial-advertise-peer-urls "\$PEER_URL" \\
    --initial-cluster '${cluster:-NAME=PEER_URL,...}' \\
    --initial-cluster-token $(new_token) --bump-revision $(revision_bump "$1") --mark-compacted
3. Stop every API server. With kubeadm, on every control-plane node:
  mkdir -p $PARKED && mv $LIVE/kube-apiserver.yaml $PARKED/
4. On every etcd machine:
  systemctl stop etcd
5. When all members have stopped, on every etcd machine:
  [ ! -e /var/lib/etcd/member ] || mv -T /var/lib/etcd/member /var/lib/etcd/member.before-$stamp
  mv -T /var/lib/etcd/restore-$stamp/member /var/lib/etcd/member
  chown -R --reference=/var/lib/etcd /var/lib/etcd/member
  systemctl start --no-block etcd
6. When etcd is healthy, run "etcdctl alarm disarm", and start every API server:
  mv $PARKED/kube-apiserver.yaml $LIVE/
TEXT
}

command_plan() {
  local backup
  backup=$(newest_backup)
  if [[ -n $backup ]]; then
    say "The newest backup here is $backup. Restoring it loses the last $(age "$backup")."
  else
    say "There is no backup on this node. Copy NAME.db and NAME.info to $HERE."
  fi
  say "Other nodes may have newer backups: use the plan of the node with the newest one." \
    "If the members still have good data, start them instead. That loses nothing." ""
  if is_kubeadm_node; then
    read_node
    plan_kubeadm "$backup"
  else
    plan_systemd "$backup"
  fi
}

command_stop() {
  prepare_change
  # From here on, "undo" takes back this stop and not a restore that finished long ago.
  if [[ ! -f $JOURNAL || $(journal step) == 'done' ]]; then begin stop 'done'; fi
  park
  say "etcd and the API server are stopped, also after a reboot. The data is unchanged." \
    "After \"restore now\" on another node, run here: $SELF rejoin THAT_NODE" \
    "To start them again as they were, run: $SELF undo"
}

# swap_in BACKUP ASK does everything up to the point where the restored data is in place.
swap_in() {
  local backup=$1
  [[ -n $backup ]] || fail "there is no backup in $HERE." \
    "Run this command on a node that has one, or copy NAME.db and NAME.info into this folder."
  is_backup "$backup" || fail "$HERE does not have both $backup.db and $backup.info." \
    "$SELF lists the backups."
  say "Checking $backup ..."
  verify_backup "$backup"
  compare_fingerprints "$backup"
  require_room "$backup"
  require_others_stopped "$backup"
  say "The cluster goes back to $(info "$backup" time) and loses all changes of the last $(age "$backup")." \
    "Pods that were created since then are killed. Volumes that were created since then stay behind."
  if journal_is now 'done'; then
    warn "the restore of $(journal backup) that began here at $(journal stamp) has finished." \
      "This would be another one. If the other nodes are still stopped, they need \"rejoin\"."
  fi
  if $2; then confirm; fi

  choose_stamp
  if in_swap; then step prepare; fi
  restore_to_staging "$backup"
  # The question and the restore may have taken long.
  if $2; then require_others_stopped "$backup"; fi
  begin now swap "$backup"
  park
  set_aside "member.before-$stamp"
  mv -T "$staging/member" "$data/member"
}

# The run may have been interrupted after the last move and before it could record that.
swapped_in() {
  [[ -d $data/member ]] &&
    { journal_is now start || { journal_is now swap && [[ ! -d $staging/member ]]; }; }
}

command_now() {
  local argument backup='' ask=true others
  for argument; do
    case $argument in
      --yes) ask=false ;;
      --gone=*) gone+=" $(host_of "${argument#*=}:")" ;;
      -*) fail "unknown option $argument." "See: $SELF help" ;;
      *)
        [[ -z $backup ]] || fail "more than one backup is named." "See: $SELF help"
        backup=$(basename "$argument" .db)
        ;;
    esac
  done
  prepare_change
  require_etcdctl
  if [[ -z $backup && $(journal command) == now && $(journal step) != 'done' ]]; then
    backup=$(journal backup)
  fi
  backup=${backup:-$(newest_backup)}
  if swapped_in && [[ $backup == "$(journal backup)" ]]; then
    say "Finishing the restore of $backup that began at $(journal stamp). Its data is in place."
  else
    swap_in "$backup" "$ask"
  fi
  sync "$data"
  step start
  rm -rf "$staging"

  unpark etcd
  wait_for "$START_LIMIT" etcd "$(log_remedy etcd)" etcd_reads_without_alarm
  start_api_server
  say "" "Restored $backup. The API works again, and this node is the only etcd member."
  others=$(on_other_nodes "$backup" "$SELF rejoin $(host_of "$client_url")")
  [[ -z $others ]] || say "Let the other nodes join, one after the other:" "$others"
  say "Add new machines with kubeadm join."
  step 'done'
}

# A name must resolve, or a mistyped one would be waited for.
exists() {
  is_host "$1" && { [[ $1 =~ ^[0-9.]+$|:.*: ]] || timeout 10 getent hosts "$1" >/dev/null; }
}

# Sets $first to the client URL. All members are expected to use the same client port.
find_first() {
  local host
  host=$(known_members "$(newest_backup)" |
    name=$1 awk '$1 == ENVIRON["name"] && !found++ { print $2 }')
  # Brackets go only if nothing follows them: without them, a port would become part of the address.
  if [[ -z $host && $1 == \[*\] ]]; then host=${1//[][]/}; fi
  host=${host:-$1}
  exists "$host" || fail "\"$1\" is neither a known member nor an address." \
    "The known members are: $(known_members "$(newest_backup)" | awk '!seen[$1]++ { printf "%s ", $1 }')" \
    "Give the address of the node on which \"restore now\" ran, without a port."
  if [[ $1 == "$member" ]] || is_own_host "$host"; then
    fail "$1 is this node." "Run this command on the other nodes, with the name of the restored node."
  fi
  first=${client_url%%://*}://$(bracketed "$host"):$(port_of "$client_url")
}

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
    "If you meant to restore, run \"restore now\" on that node first." \
    "If this node was only stopped, start it with: $SELF undo" \
    "If its data is lost, run \"etcdctl member remove $own_id\" on that node, then this command again."
}

join_as_learner() {
  local remedy="Let the rejoin of any other node finish, and check that all members run. Then run this command again."
  choose_stamp
  begin rejoin swap
  park
  set_aside "member.before-$stamp"
  # The leader remembers how much data an earlier learner had, so that learner cannot start empty.
  [[ $own_role == absent ]] ||
    wait_for "$CALL_LIMIT" "the removal of the earlier learner" "$remedy" remove_learner
  wait_for "$CALL_LIMIT" "$first to add $member as a learner" "$remedy" add_learner
  load_member_list
  write_initial_cluster
  step start
}

command_rejoin() {
  (($# == 1)) || fail "rejoin needs the name or address of the restored node." "See: $SELF help"
  prepare_change
  require_etcdctl
  find_first "$1"
  load_member_list
  if [[ $own_role != absent ]] && journal_is rejoin start; then
    say "Finishing the rejoin that began at $(journal stamp)."
  elif [[ $own_role == voter ]]; then
    accept_running_voter
    return
  else
    join_as_learner
  fi
  unpark etcd
  wait_for "$COPY_LIMIT" "$member to catch up and become a voter" "$(log_remedy etcd)" promote_learner
  # The API server asks only its own member, and a learner would refuse it.
  wait_for "$START_LIMIT" etcd "$(log_remedy etcd)" etcd_reads
  start_api_server
  say "" "$member is a voter again, and its API server works."
  step 'done'
}

# Whether the last command has left the data folder as it was, or "undo" has put the data back.
nothing_to_put_back() {
  case $(journal command) in
    now | rejoin) [[ ! -d $data/member.before-$stamp ]] && in_swap && ! swapped_in ;;
    undo) ! in_swap || [[ ! -d $data/member.before-$stamp ]] ;;
  esac
}

put_back() {
  [[ -d $data/member.before-$stamp ]] ||
    fail "there is no old data to put back: $data/member.before-$stamp does not exist." \
      "Nothing was changed. To reach another state, use \"now\" with another backup, or \"rejoin\"."
  begin undo swap
  park
  set_aside "member.undone-$(new_stamp)"
  mv -T "$data/member.before-$stamp" "$data/member"
  sync "$data"
}

command_undo() {
  local folder
  [[ $# -le 1 && ${1:-0} =~ ^[0-9TZ]+$ ]] ||
    fail "undo takes at most one time stamp, such as 20261227T091500Z." "See: $SELF help"
  prepare_change
  stamp=${1:-$(journal stamp)}
  if [[ $stamp != "$(journal stamp)" ]] || ! nothing_to_put_back; then
    put_back
  elif [[ $(journal command) != undo ]]; then
    stamp=''
    begin stop 'done'
  fi
  [[ $(journal command) != undo ]] || step start
  rm -rf "$staging"
  unpark etcd
  unpark kube-apiserver
  if [[ $(journal command) == undo ]]; then
    say "The old data is back, and the kubelet starts etcd and the API server." \
      "Run \"$SELF undo\" on every other control-plane node too: etcd needs a majority." \
      "The revision goes back, which watches do not notice. So when the API works, run" \
      "\"systemctl restart kubelet\" on every node, and restart the pods that watch the API."
    step 'done'
  else
    say "The kubelet starts etcd and the API server. The data is unchanged."
    for folder in "$data"/member.before-*; do
      say "To go back to the data from before an earlier restore: $SELF undo ${folder##*before-}"
    done
  fi
}

main() {
  local command=${1:-list}
  gone='' stamp=''
  trap 'unexpected "$LINENO" "$BASH_COMMAND"' ERR
  (($# == 0)) || shift
  case $command in
    list | plan | stop)
      (($# == 0)) || fail "$command takes no arguments." "See: $SELF help"
      "command_$command"
      ;;
    now | rejoin | undo) "command_$command" "$@" ;;
    help | -h | --help) usage ;;
    *) fail "unknown command \"$command\"." "See: $SELF help" ;;
  esac
}

main "$@"
