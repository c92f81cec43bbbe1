#!/bin/sh
# Copies the recovery steps that the operator wrote into a folder of the node, where they can be read
# after a power loss. It never removes the copy: a new pod has nothing better yet.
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
  say "recovery.txt is not written: $1"
  { printf '%s\n' "$1" >"$REPORT.next" && mv "$REPORT.next" "$REPORT"; } || true
}

# Root will run what the file says, so nobody else may be able to exchange it.
private() {
  [ -n "$(find "$TO" -maxdepth 0 -user "$(id -u)" ! -perm /022)" ]
}

# The content reaches the disk before the name does, so a power loss leaves the old file or the new.
copy() {
  rm -f "$next" && head -c "$limit" "$FROM" >"$next" && cmp -s "$FROM" "$next" &&
    sync "$next" && mv -T "$next" "$file" && sync "$TO"
}

while true; do
  if [ -f "$FROM" ] && [ ! -L "$FROM" ] && [ -s "$FROM" ] && ! cmp -s "$FROM" "$file"; then
    if ! private; then
      complain "its folder must belong to root alone. On the node, run: chown root /var/lib/mainstay; chmod go-w /var/lib/mainstay"
    elif error=$(copy 2>&1); then
      said=""
      rm -f "$REPORT"
      say "wrote /var/lib/mainstay/recovery.txt on the node"
    else
      complain "${error:-it is too long or was changed meanwhile}. Check that /var/lib/mainstay has room and can be written. With SELinux, set the chart's value seLinuxType to spc_t"
    fi
  elif [ -e "$REPORT" ]; then
    rm -f "$REPORT"
  fi
  # In the background, so that a termination signal is not kept waiting.
  sleep "$INTERVAL" &
  wait $!
done
