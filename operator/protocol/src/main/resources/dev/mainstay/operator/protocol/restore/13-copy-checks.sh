
# --- What a temporary copy of a backup needs from this node ---

readonly MIB=$((1024 * 1024))

require_stacked_etcd() {
  is_kubeadm_node ||
    fail "\"$1\" needs kubeadm's static pods of etcd and the API server, so it does not work with an external etcd, k3s or RKE2." \
      "Restore the backup on a spare machine, and read it there: docs/recovery.md#rehearse-a-restore" \
      "If kubeadm's files are not in $KUBERNETES_DIR, set KUBERNETES_DIR."
}

# The API server keeps all Secrets and pods in memory, also without its watch cache. It reads 500
# at a time, of up to 1 MiB each. Both servers together took seven times the size of such a page.
memory_for() { say $((512 * MIB + 3 * $1 + 4 * ($1 < 512 * MIB ? $1 : 512 * MIB))); }

is_in_memory() { [[ $(stat -f -c %T "$1") == tmpfs ]]; }

require_memory() {
  local free
  free=$(($(awk '$1 == "MemAvailable:" { print $2 }' /proc/meminfo) * 1024))
  ((free >= $1)) ||
    fail "this node has $(megabytes "$free") of memory available, but reading $backup needs $(megabytes "$1")." \
      "Free some memory, or copy $backup.db and $backup.info to another control-plane node."
}

# require_disk DIRECTORY BYTES REMEDY keeps the reserve of the backups, so that the kubelet evicts no pods.
require_disk() {
  local size free reserve=0
  read -r size free < <(df -Pk "$1" | awk 'NR == 2 { print $2, $4 }')
  size=$((size * 1024)) free=$((free * 1024))
  if ! is_in_memory "$1"; then
    reserve=$((size * (free * 100 < size * 15 ? 10 : 15) / 100 + 256 * MIB))
    reserve=$((reserve > 2048 * MIB ? reserve : 2048 * MIB))
    # Without room for its next backup, the node would delete old ones, perhaps the one that is read.
    if [[ $(stat -L -c %d "$1") == "$(stat -L -c %d "$BACKUPS")" ]]; then
      reserve=$((reserve + 2 * $(info "$backup" bytes) + LOG_BYTES))
    fi
  fi
  ((free >= $2 + reserve)) ||
    fail "$1 has $(megabytes "$free") free, but needs $(megabytes $(($2 + reserve))), including a reserve of $(megabytes "$reserve")." "$3"
}

require_room_for_copy() {
  local bytes disk memory
  bytes=$(info "$backup" bytes)
  disk=$((bytes + LOG_BYTES))
  memory=$(memory_for "$bytes")
  if is_in_memory "$COPY_DIR"; then memory=$((memory + disk)); fi
  say "The copy needs up to $(megabytes "$memory") of memory, and $(megabytes "$disk") in $COPY_DIR."
  require_memory "$memory"
  require_disk "$COPY_DIR" "$disk" \
    "Free some space, or set COPY_DIR to a directory on another disk. COPY_DIR=/dev/shm uses memory instead."
}

# Root will run this program, and any pod can start a process with the API server's arguments.
# So the process must also listen on the API's port of the host, as the manifest's user.
api_server_program() {
  local pid user sockets tables=(/proc/net/tcp*)
  user=${settings[kube-apiserver user]:-}
  sockets=$(awk -v port="$(printf ':%04X$' "$api_port")" -v user="${user:-0}" \
    '$2 ~ port && $4 == "0A" && $8 == user { print "socket:[" $10 "]" }' "${tables[@]}")
  [[ -n $sockets ]] || return 1
  for pid in $(processes "$api_argument"); do
    if grep -qxF "$sockets" <<<"$(cd "/proc/$pid/fd" && readlink -- *)"; then
      say "/proc/$pid/exe"
      return
    fi
  done
  return 1
}

# The programs run from the images, which works where the host's directories are mounted noexec.
# etcd is opened as file 5 and the API server as 6, so that they outlast a restart of their pods.
open_programs() {
  local folder api remedy="Wait until it runs, or copy $backup.db and $backup.info to another control-plane node."
  folder=$(programs_of_member) || fail "etcd does not run on this node, and the temporary copy needs its binary." "$remedy"
  api=$(api_server_program) || fail "the API server does not run on this node, and the temporary copy needs its binary." "$remedy"
  exec 5<"$folder/etcd" 6<"$api"
  use_tools "$folder" restore || use_tools "$BACKUPS/bin" restore ||
    fail "found no usable etcd tools in $BACKUPS/bin or in the image $(image_of etcd)." \
      "Copy the directory bin from another control-plane node."
}
