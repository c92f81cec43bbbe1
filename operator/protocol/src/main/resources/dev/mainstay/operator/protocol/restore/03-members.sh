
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

# The recovery file is about the stacked etcd, and is there also without backups.
current_members() {
  harmless <<<"${ETCD_MEMBERS:-}"
  value "$BACKUPS/cluster.info" members
  if [[ -r $RECOVERY_FILE ]] && is_kubeadm_node; then
    sed -n 's/^#   \([^ ]*\)  \(http[^ ]*\).*/\1=\2/p' "$RECOVERY_FILE" | harmless
  fi
}

# Prints "NAME HOST PEER_PORT" for the current members, then for those of the backup.
known_members() {
  local entry name=unnamed host port
  { current_members && info "$1" members; } | tr ' ,' '\n' |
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

# other_names SEPARATOR
other_names() { other_members '' | awk -v between="$1" '!seen[$2]++ { printf "%s%s", (n++ ? between : ""), $1 }'; }

# on_other_nodes BACKUP COMMAND prints the command once for each other node.
on_other_nodes() {
  other_members "$1" | command=$2 awk '!name[$1]++ && !host[$2]++ {
    print "  " ENVIRON["command"] "    # on " $1 " (" $2 ")" }'
}

accepts() {
  # shellcheck disable=SC2016 # The inner shell expands the arguments.
  timeout 2 bash -c ': <>"/dev/tcp/$1/$2"' probe "$1" "$2" 2>/dev/null
}

# require_others_stopped BACKUP [OPTION_OF_STOP]
# An old member or API server that still runs would serve the old data beside the restored data.
require_others_stopped() {
  local name host peer_port port answers
  answers=$(other_members "$1" | while read -r name host peer_port; do
    for port in "$peer_port" "$(port_of "$client_url")" "$api_port"; do
      if accepts "$host" "$port"; then say "$name at $(bracketed "$host"):$port"; fi &
    done
  done | sort -u)
  [[ -z $answers ]] || fail "another member still answers: ${answers//$'\n'/, }." \
    "Run \"$SELF stop${2:+ $2}\" there, or power off that machine. Then run this command again." \
    "If the address now belongs to a machine outside this cluster, add --gone=ADDRESS."
}

# The kubelet restarts an etcd without a quorum again and again, and for minutes in between its
# ports are closed. Two such members would come back as a second cluster.
require_kubelets_stopped() {
  local name host answers
  answers=$(other_members '' | while read -r name host _; do
    if accepts "$host" 10250; then say "$name at $(bracketed "$host"):10250"; fi &
  done | sort -u)
  [[ -z $answers ]] || fail "another node's kubelet still answers: ${answers//$'\n'/, }." \
    "If etcd can run there, wait for the quorum. That loses nothing." \
    "If not, run \"$SELF stop --for=$(host_of "$client_url")\" there, and then this command again." \
    "If the address now belongs to a machine outside this cluster, add --gone=ADDRESS."
}

# A plan may be pasted into the shell of the wrong cluster.
require_listed() {
  [[ -z ${ETCD_MEMBERS:-} || "${ETCD_MEMBERS//[=,]/ } " == *" ${peer_urls%%,*} "* ]] ||
    fail "this node ($peer_urls) is not among the members in ETCD_MEMBERS." \
      "Run this command on a node of that cluster."
}

# A name must resolve, or a mistyped one would be waited for.
exists() {
  is_host "$1" && { [[ $1 =~ ^[0-9.]+$|:.*: ]] || timeout 10 getent hosts "$1" >/dev/null; }
}

# Sets $host to the address of a node that is given by name or address.
find_host() {
  local members
  members=$(known_members "$(newest_backup)")
  host=$(name=$1 awk '$1 == ENVIRON["name"] && !found++ { print $2 }' <<<"$members")
  [[ $1 != "$member" ]] || host=$(host_of "$client_url")
  # Brackets go only if nothing follows them: without them, a port would become part of the address.
  if [[ -z $host && $1 == \[*\] ]]; then host=${1//[][]/}; fi
  host=${host:-$1}
  exists "$host" || fail "\"$1\" is neither a known member nor an address." \
    "The known members are: $(awk '!seen[$1]++ { printf "%s ", $1 }' <<<"$members")" \
    "Give the address of the node for \"restore now\" or \"restore rebuild\", without a port."
}

# All members are expected to use the same client port.
client_url_at() { say "${client_url%%://*}://$(bracketed "$1"):$(port_of "$client_url")"; }

# Sets $first to the client URL.
find_first() {
  local host
  find_host "$1"
  if is_own_host "$host"; then
    fail "$1 is this node." "Run this command on the other nodes, with the name of the restored node."
  fi
  first=$(client_url_at "$host")
}
