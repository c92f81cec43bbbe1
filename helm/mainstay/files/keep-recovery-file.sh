#!/bin/sh
# Copies the recovery steps that the operator wrote into a folder of the node, where they can be read
# after a power loss. It never removes the copy: a new pod has nothing better yet.
# It also installs the script that the steps call. That comes from the image, never from the operator.
set -eu
umask 022
trap 'exit 0' TERM INT
file=$TO/recovery.txt
next=$TO/.recovery.next
limit=262144
said=""

say() {
  if [ "$1" != "$said" ]; then
    said=$1
    echo "$1"
  fi
}

# The operator puts the report into the status of the EtcdTopology.
complain() {
  say "${2:-recovery.txt} is not written: $1"
  { printf '%s\n' "$1" >"$REPORT.next" && mv "$REPORT.next" "$REPORT"; } || true
}

# Root will run what the file says, so nobody else may be able to exchange it.
private() {
  [ -n "$(find "$1" -maxdepth 0 -user "$(id -u)" ! -perm /022)" ]
}

# The content reaches the disk before the name does, so a power loss leaves the old file or the new.
copy() {
  rm -f "$next" && head -c "$limit" "$FROM" >"$next" && cmp -s "$FROM" "$next" &&
    sync "$next" && mv -T "$next" "$file" && sync "$TO"
}

# put NAME MODE writes its input into the script's folder.
put() {
  rm -f "$TO/etcd/.restore.next" && cat >"$TO/etcd/.restore.next" && chmod "$2" "$TO/etcd/.restore.next" &&
    sync "$TO/etcd/.restore.next" && mv -T "$TO/etcd/.restore.next" "$TO/etcd/$1" && sync "$TO/etcd"
}

# A link leads out of this container's mount. There, only the backup pods can install the script.
wants_script() {
  [ -f "${SCRIPT:-}" ] && [ ! -L "$TO/etcd" ] && [ -f "$FROM" ] && grep -qsF /var/lib/mainstay/etcd/restore "$file" &&
    ! { cmp -s "$SCRIPT" "$TO/etcd/restore" && [ "$(cat "$TO/etcd/backups.path" 2>/dev/null)" = "${BACKUPS:-}" ]; }
}

install_script() {
  private "$TO" && { [ -d "$TO/etcd" ] || mkdir -m 700 "$TO/etcd"; } && private "$TO/etcd" &&
    if [ -n "${BACKUPS:-}" ]; then printf '%s\n' "$BACKUPS" | put backups.path 600; else rm -f "$TO/etcd/backups.path"; fi &&
    put restore 700 <"$SCRIPT"
}

# absent FOLDER NAME... succeeds only if that path certainly does not exist. A link may lead out of the mount,
# and "test -e" also fails if we may not look.
absent() {
  at=$1
  shift
  for name; do
    [ ! -L "$at" ] && names=$(ls "$at/" 2>/dev/null) || return 1
    printf '%s\n' "$names" | grep -qxF "$name" || return 0
    at=$at/$name
  done
  return 1
}

# The script reads the manifests with kubectl.
lacks_kubectl() {
  [ -d "${USR:-/nonexistent}/bin" ] && [ ! -e "$USR/bin/kubectl" ] && [ -f "$FROM" ] && grep -qsF /var/lib/mainstay/etcd/restore "$file" &&
    absent "$TO" etcd kubectl && absent "$USR" local bin kubectl && absent "$USR" bin kubectl
}

while true; do
  if [ -f "$FROM" ] && [ ! -L "$FROM" ] && [ -s "$FROM" ] && ! cmp -s "$FROM" "$file"; then
    if ! private "$TO"; then
      complain "its folder must belong to root alone. On the node, run: chown root /var/lib/mainstay; chmod go-w /var/lib/mainstay"
    elif error=$(copy 2>&1); then
      said=""
      rm -f "$REPORT"
      say "wrote /var/lib/mainstay/recovery.txt on the node"
      # The script must not come an interval after the steps. The next round reports a failure.
      if wants_script; then install_script || true; fi
    else
      complain "${error:-it is too long or was changed meanwhile}. Check that /var/lib/mainstay has room and can be written. With SELinux, set the chart's value seLinuxType to spc_t"
    fi
  elif wants_script && ! error=$(install_script 2>&1); then
    complain "the script /var/lib/mainstay/etcd/restore cannot be installed${error:+ ($error)}. Its folder and the one above need room, and must belong to root alone" restore
  elif [ -e "$REPORT" ]; then
    rm -f "$REPORT"
  fi
  if lacks_kubectl; then
    touch "$REPORT.kubectl" || true
  elif [ -e "$REPORT.kubectl" ]; then
    rm -f "$REPORT.kubectl"
  fi
  # In the background, so that a termination signal is not kept waiting.
  sleep "$INTERVAL" &
  wait $!
done
