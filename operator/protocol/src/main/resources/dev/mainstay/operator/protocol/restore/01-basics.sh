#!/usr/bin/env bash
# Rebuilds etcd from a backup or from this node's data. "restore help" explains the commands.
# Mainstay installs this file and replaces it, so changes to it do not last.
#
# Two rules hold for every command:
# - Old data is moved to another name and never deleted.
# - A second run finishes an interrupted one. The journal records how far a run has come.

set -Eeuo pipefail
shopt -s nullglob
umask 077
export LC_ALL=C
# sudo may have dropped the directory with kubectl.
PATH+=:/usr/local/bin:/usr/bin:/opt/bin:/snap/bin
# etcdctl refuses a flag whose variable is set too, and members are never behind a proxy.
unset "${!ETCDCTL_@}" "${!ETCDUTL_@}" https_proxy HTTPS_PROXY http_proxy HTTP_PROXY

readonly FORMAT=1
readonly KUBERNETES_DIR=${KUBERNETES_DIR:-/etc/kubernetes}
readonly LIVE=$KUBERNETES_DIR/manifests
readonly PARKED=$KUBERNETES_DIR/mainstay-stopped
readonly JOURNAL=$PARKED/restore.journal
HERE=$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")
readonly HERE SELF=$HERE/restore
readonly PROC=${PROC_DIR:-/proc}
readonly RECOVERY_FILE=${RECOVERY_FILE:-/var/lib/mainstay/recovery.txt}
# The folder with the backups, bin and cluster.info. backups.path names the chart's backup.hostPath.
BACKUPS=$HERE
if [[ -f $HERE/backups.path && -O $(<"$HERE/backups.path") ]]; then BACKUPS=$(<"$HERE/backups.path"); fi
readonly BACKUPS

# Limits in seconds. The kubelet waits up to five minutes before it starts a crashed pod again.
readonly STOP_LIMIT=60 CALL_LIMIT=120 START_LIMIT=420 COPY_LIMIT=1800 KUBELET_LIMIT=10 OPEN_LIMIT=40
# etcd allocates two log files of 64 MB beside the database.
readonly LOG_BYTES=$((128 * 1024 * 1024))

usage() {
  cat <<TEXT
Usage: $SELF [COMMAND]

  (none)              List this node's backups, and show which recovery loses the least data.
  plan [NAME]         Check the backup's keys, and print the commands for all nodes. Changes nothing.
  stop                Stop etcd and the API server. Run it on the OTHER nodes first.
      --for=NODE      Before "rebuild" on NODE: also stop the kubelet. Refused if etcd has a quorum.
  start               Cancel a stop on this node. Never changes data.
  now [NAME|PATH]     Restore a backup on this node. The name may be left out if it has the newest one.
  rebuild [NODE]      Create a new cluster from this node's data, after the quorum is permanently lost.
                      With NODE, refuse on any other node.
  rejoin FIRST_NODE   Join the restored node, given by member name or address.
                      Run it on each other node, one at a time.
  undo                Roll back the last stop, now, rebuild or rejoin on this node.
                      It replaces data only within an hour of that command.
  undo TIMESTAMP      Roll back to member.before-TIMESTAMP or member.undone-TIMESTAMP, at any time.
  etcdctl ARGUMENTS   Run etcdctl against this node's member.
  facts               Check this node, and print its state for restore-cluster.sh. That script of
                      Mainstay's directory "support" runs all steps on all nodes through ssh.

To recover deleted objects while the cluster is running (neither command changes it):
  read NAME|PATH -- ARGUMENTS   Run kubectl against a backup, such as: get secrets -n shop
  export NAME|PATH NAMESPACE    Write a namespace's objects as files for "kubectl create". Needs jq.
      --output-dir DIRECTORY    A new directory for them, by default ./NAMESPACE-NAME.
  --encryption-config FILE      For both: decrypt with this configuration instead of the one that the node has kept.

Options of now and rebuild:
  --yes               Do not ask for the cluster's name.
  --dry-run           Only check.
  --after=TIME|none   Refuse unless this node's data stems from the restore of that time, or from none.
  --gone=ADDRESS      Do not check this former member: another machine has its address.
  --ignore-missing-keys   Restore a backup although the API server lacks one of its encryption keys. Also for plan.

Variables:
  KUBERNETES_DIR      kubeadm's directory, if it is not /etc/kubernetes.
  ETCD_IMAGE          An image with etcd's tools, if neither this node nor etcd's image has them.
  ETCD_MEMBERS        All members as "NAME=PEER_URL ...", if Mainstay's files on this node lack them.
  COPY_DIR            Where read and export unpack the backup, if not beside the backups.

Old data is never deleted. If a command is interrupted, run it again.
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
    fail "line $1 failed: $2" "Fix the error above, and run the same command again."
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
