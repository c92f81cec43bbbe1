#!/usr/bin/env bash
# grow.sh DIRECTORY BACKUP BYTES copies a backup into the directory, fills it with Secrets, and prints its size.
# A separate etcd does that, because each API server of the cluster would keep all of them in memory.
set -euo pipefail

backups=/var/lib/mainstay/etcd grown=$1/$2 url=http://127.0.0.1:23791
PATH=$backups/bin:$PATH
etcdctl() { command etcdctl --endpoints="$url" --dial-timeout=120s --command-timeout=300s "$@"; }
rm -rf "$1"
mkdir "$1"
etcdutl snapshot restore "$backups/$2.db" --data-dir "$1/etcd" >&2
"/proc/$(pgrep -xo etcd)/exe" --data-dir "$1/etcd" --unsafe-no-fsync --log-level=error \
  --listen-client-urls=$url --advertise-client-urls=$url --listen-peer-urls=http://127.0.0.1:23801 >&2 &
etcd=$!
trap 'kill -9 $etcd' EXIT

# The Secret as the API server has stored it. Names of the same length keep its protobuf valid.
secret=$(etcdctl get /registry/secrets/filler/copy-0000000 -w json | jq -er '.kvs[0].value' | base64 -d | od -An -v -tu1 -w1 |
  awk '{ printf(($1 > 42 && $1 < 123 && $1 != 92) ? "%c" : "\\x%02x", $1 + 0) }')
before=${secret%%copy-0000000*} after=${secret#*copy-0000000}

# Writes one megabyte.
batch() {
  local name
  {
    echo
    for name in "copy-$1"{00..99}; do echo "put /registry/secrets/filler/$name \"$before$name$after\""; done
    printf '\n\n'
  } | etcdctl txn >/dev/null
}

size=0 next=10000
while ((size < $3)); do
  writers=()
  for _ in 1 2 3 4; do
    next=$((next + 1))
    batch "$next" &
    writers+=($!)
  done
  for writer in "${writers[@]}"; do wait "$writer"; done
  size=$(etcdctl endpoint status -w json | jq -e '.[0].Status.dbSize')
done

etcdctl snapshot save "$grown.db" >&2
rm -r "$1/etcd"
size=$(stat -c %s "$grown.db")
sed "s/^bytes=.*/bytes=$size/; s/^sha256=.*/sha256=$(sha256sum <"$grown.db" | cut -c 1-64)/" "$backups/$2.info" >"$grown.info"
# The first export must not wait for these writes.
sync "$grown.db"
echo "$size"
