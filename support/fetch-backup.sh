#!/usr/bin/env bash
# Fetches a backup of etcd from Mainstay's bucket, with the keys and the restore tools that belong to it.
#   bash fetch-backup.sh list | newest | NAME
# It only reads from the bucket. docs/recovery.md#fetch-a-backup-from-the-bucket explains the variables.
set -euo pipefail
umask 077
export LC_ALL=C TZ=UTC

readonly KUBERNETES_DIR=${KUBERNETES_DIR:-/etc/kubernetes}
readonly BACKUP_DIR=${BACKUP_DIR:-/var/lib/mainstay/etcd}
readonly KEY_FILE=${KEY_FILE:-key.txt}
readonly MAX_PAGES=1000
# Seconds by which a node's clock may differ from the store's, and that may pass between a backup and its keys.
readonly TOLERANCE=900

warn() { printf 'Warning: %s\n' "$*" >&2; }

fail() {
  printf 'Error: %s\n' "$*" >&2
  exit 1
}

# --- The store ---

url_encode() {
  local i character
  for ((i = 0; i < ${#1}; i++)); do
    character=${1:i:1}
    case $character in
      [A-Za-z0-9._~-]) printf %s "$character" ;;
      *) printf %%%02X "'$character" ;;
    esac
  done
}

# get PATH writes the answer to $work/answer. curl 7.88 signs a URL as it is, and does not send the hash of the body.
# So PATH must be encoded, and its query sorted. The keys go through a pipe, because every user can see arguments.
get() {
  local status
  status=$(printf '%s\n' "$ACCESS_KEY:$SECRET_KEY" | sed 's/["\\]/\\&/g; s/.*/user = "&"/' |
    curl --config - --silent --show-error --globoff --retry 2 --connect-timeout 20 --speed-time 60 \
      --aws-sigv4 "aws:amz:${REGION:-us-east-1}:s3" --header "x-amz-content-sha256: $(sha256sum </dev/null | cut -c -64)" \
      ${CA_FILE:+--cacert "$CA_FILE"} --output "$work/answer" --write-out '%{http_code}' "${ENDPOINT%/}/$BUCKET$1") ||
    fail "cannot read from $ENDPOINT. Check ENDPOINT and the network. For a private CA, set CA_FILE."
  [[ $status == 200 ]] || fail "$ENDPOINT answers $status $(element Code | tr -cd A-Za-z)." \
    "Check BUCKET, REGION, ACCESS_KEY, SECRET_KEY and this machine's clock."
}

element() { tr '<' '\n' <"$work/answer" | sed -n "s/^$1>//p"; }

# Prints "NAME KIND SECONDS NODE CLUSTER BYTES CLOCK" for each of Mainstay's objects in a page of the listing.
# CLOCK is "ahead" if the time in the name is later than the upload.
parse_page() {
  awk -v RS='<' -F '>' -v tolerance="$TOLERANCE" '
    function seconds(time) {
      gsub(/[^0-9]/, "", time)
      gsub(/../, "& ", time)
      sub(/ /, "", time)
      return mktime(substr(time, 1, 19))
    }
    { field[$1] = $2 }
    $1 == "/Contents" {
      name = field["Key"]
      sub(/.*\//, "", name)
      if (!sub(/\.tar\.age$/, "", name) || name !~ /^(etcd|keys|tools)-[0-9]+T[0-9]+Z-[A-Za-z0-9._-]+$/) next
      split(name, part, "-")
      rest = substr(name, length(part[1] part[2]) + 3)
      if (part[1] != "etcd") sub(/-[0-9a-f]+$/, "", rest)
      if (split(rest, origin, "_") < 2) origin[2] = "unknown"
      time = seconds(part[2])
      clock = time > seconds(field["LastModified"]) + tolerance ? "ahead" : "ok"
      printf "%s %s %.0f %s %s %.0f %s\n", name, part[1], time, origin[1], origin[2], field["Size"], clock
    }' "$work/answer"
}

list_objects() {
  local page token=''
  for ((page = 0; page < MAX_PAGES; page++)); do
    get "?${token:+continuation-token=$(url_encode "$token")&}delimiter=%2F&list-type=2&prefix=$(url_encode "$folder")"
    parse_page
    [[ $(element IsTruncated) != false ]] || return 0
    # Some stores use the last key as the token.
    token=$(element NextContinuationToken |
      sed -E "s/&lt;/</g; s/&gt;/>/g; s/&(quot|#34);/\"/g; s/&(apos|#39);/'/g; s/&amp;/\\&/g")
    [[ -n $token ]] || break
  done
  fail "the listing of $ENDPOINT is incomplete. Check that it is an S3 store."
}

# unpack NAME decrypts an object into the folder $work/NAME. gzip passes on an archive that is not compressed.
unpack() {
  local path
  path=$(url_encode "$folder$1.tar.age")
  get "/${path//%2F//}"
  mkdir -p "$work/$1" && age -d -i "$KEY_FILE" "$work/answer" | gzip -dcf | tar -xC "$work/$1"
}

# --- Choosing ---

table() {
  awk '{ printf "%s  %.1f MB%s\n", $1, $6 / 1e6, $7 == "ok" ? "" : "  (dated in the future)" }'
}

# Prints the one line of $work/backups that the argument means.
choose_backup() {
  local found ahead
  if [[ $1 == newest ]]; then
    ahead=$(awk '$7 != "ok" { last = $1 } END { print last }' "$work/backups")
    [[ -z $ahead ]] || warn "backups that are dated in the future, such as $ahead, are fetched only by name."
    found=$(awk '$7 == "ok" { last[$5] = $0 } END { for (c in last) print last[c] }' "$work/backups" | sort)
  else
    found=$(awk -v name="$1" '$1 == name' "$work/backups")
    found=${found:-$(awk -v name="$1" '$1 == name "_" $5' "$work/backups")}
  fi
  [[ -n $found ]] || fail "the bucket has no backup $1. Choose one from: bash $0 list"
  if [[ $found == *$'\n'* ]]; then
    table <<<"$found" >&2
    fail "these backups may belong to different clusters (see docs/recovery.md#fetch-a-backup-from-the-bucket). Choose one, and run: bash $0 NAME"
  fi
  echo "$found"
}

# versions KIND prints the cluster's keys or tools, which are uploaded only when they change. The likeliest come first:
# those of the backup's node, and among these the last before the backup.
versions() {
  awk -v kind="$1" -v cluster="$cluster" -v node="$node" -v limit="$((time + TOLERANCE))" '
    $2 == kind && $5 "" == cluster "" {
      later = $3 > limit
      printf "%d%d %012.0f %s\n", $4 != node, later, later ? $3 - limit : limit - $3, $1
    }' "$work/objects" | sort | cut -d ' ' -f 3
}

# fits KEYS PATTERN: whether the keys have a file for each of the backup's fingerprints that the pattern names.
fits() {
  local hashes hash
  hashes=$(find "$work/$1" -type f -exec sha256sum {} +)
  while read -r hash; do
    [[ $hashes == *"$hash"* ]] || return 1
  done < <(sed -n "s/^$2-sha256=//p" "$work/$object/$backup.info")
}

choose_keys() {
  local name same_ca=''
  for name in $(versions keys); do
    unpack "$name" || continue
    if fits "$name" '[a-z]*'; then
      echo "$name"
      return
    fi
    if fits "$name" ca; then same_ca=${same_ca:-$name}; fi
  done
  if [[ -n $same_ca ]]; then
    warn "$same_ca has the backup's CA, but a different service account key or encryption configuration."
    echo "$same_ca"
  else
    warn "found no keys for this backup. Put your own copy into $KUBERNETES_DIR before kubeadm init."
  fi
}

choose_tools() {
  local name
  for name in $(versions tools); do
    unpack "$name" || continue
    echo "$name"
    return
  done
  warn "found no restore tools for this backup. Fetch another backup to get its tools."
}

# --- Commands ---

# put NAME FOLDER
put() {
  [[ -n $1 ]] || return 0
  mkdir -p "$2"
  cp -a "$work/$1"/* "$2"
  echo "Unpacked $1 into $2"
}

fetch() {
  local chosen keys='' tools='' target=$BACKUP_DIR argument
  [[ -r $KEY_FILE ]] || fail "cannot read $KEY_FILE. Set KEY_FILE to the file with your private age key."
  chosen=$(choose_backup "$1")
  read -r object _ time node cluster _ <<<"$chosen"
  backup=${object%_"$cluster"}
  argument=$backup
  [[ $cluster != unknown ]] || warn "$backup has no cluster id in its name. Check that node $node was in your cluster."
  if ! unpack "$object" || [[ ! -f $work/$object/$backup.info ]]; then
    fail "cannot open $object with $KEY_FILE. Check the key and the free space, or choose another backup."
  fi
  rm "$work/answer"
  if [[ -e $KUBERNETES_DIR/kubelet.conf ]]; then
    echo "This machine is already a node, so its keys are not changed."
    # Mainstay would delete an old backup from its own folder.
    target=$BACKUP_DIR/fetched
    argument=$target/$backup.db
    [[ -e $BACKUP_DIR/restore ]] || tools=$(choose_tools)
  else
    keys=$(choose_keys)
    tools=$(choose_tools)
  fi
  put "$keys" "$KUBERNETES_DIR"
  put "$tools" "$BACKUP_DIR"
  put "$object" "$target"
  if [[ -f $work/$keys/not-included.txt ]]; then
    warn "the old control plane used files that the bucket lacks. Put them back before kubeadm init:"
    cat "$work/$keys/not-included.txt" >&2
  fi
  grep -E '^(time|keys|members|[a-z]+-version)=' "$target/$backup.info" || true
  echo "The command that restores it is: $BACKUP_DIR/restore now $argument"
}

[[ $# == 1 && $1 =~ ^(list|newest|etcd-.*)$ ]] || fail "usage: bash $0 list | newest | NAME"
for variable in ENDPOINT BUCKET ACCESS_KEY SECRET_KEY; do
  [[ -n ${!variable:-} ]] || fail "$variable is not set. Export it with the value from the off-site Secret."
done
for program in curl age gzip tar awk; do
  command -v "$program" >/dev/null || fail "$program is missing. Install it."
done
folder=$(tr -s / <<<"/${PREFIX:-}/${TOPOLOGY:-main}/" | cut -c 2-)
# /tmp is often in memory, and too small for a backup.
work=$(mktemp -d -p "${TMPDIR:-/var/tmp}")
trap 'rm -rf "$work"' EXIT

list_objects | sort -u >"$work/objects"
grep ^etcd- "$work/objects" >"$work/backups" || fail "bucket $BUCKET has no backup below $folder. Check PREFIX and TOPOLOGY."
if [[ $1 == list ]]; then table <"$work/backups"; else fetch "${1%.tar.age}"; fi
