# Copies the etcd client certificate, its key and the CA from the host into a memory volume, where
# the operator (another user, no capability) may read them, and follows their rotation.
# The three files stand in a folder of their own and a link is swapped: a reader never meets a new
# certificate with the old key because of this copy.
# FROM is the folder with the files CA, CERTIFICATE and KEY. ALSO lists the folders of k3s and RKE2,
# which are used if KEY is not there. Each is the host's path below /host.
set -eu
umask 027
trap 'exit 0' TERM INT
said=""

say() {
  if [ "$1" != "$said" ]; then
    said=$1
    echo "$1"
  fi
}

# Leaves a line for the operator. The rename keeps it from reading half of it.
note() {
  echo "$2" >"$TO/..note"
  mv "$TO/..note" "$TO/..$1"
}

# Takes the first folder with a key. Without one it takes a folder that it may not enter, so that the
# message tells of that refusal.
choose() {
  origin=$FROM
  pairs="$CA:ca.crt $CERTIFICATE:client.crt $KEY:client.key"
  key=$KEY
  for folder in ${ALSO:-}; do
    if [ -e "$origin/$key" ]; then
      return 0
    fi
    if [ -e "$folder/client.key" ] || ! (cd "$folder" 2>/dev/null); then
      origin=$folder
      pairs="server-ca.crt:ca.crt client.crt:client.crt client.key:client.key"
      key=client.key
    fi
  done
}

# The distribution's commands use its own files, whichever files of that folder were copied.
layout() {
  case $origin in
    */etc/kubernetes/pki/etcd) set -- KUBEADM healthcheck-client.key ;;
    */var/lib/rancher/k3s/server/tls/etcd) set -- K3S client.key ;;
    */var/lib/rancher/rke2/server/tls/etcd) set -- RKE2 client.key ;;
    *) set -- OTHER . ;;
  esac
  if [ -e "$origin/$2" ]; then echo "$1"; else echo OTHER; fi
}

same_as() {
  for pair in $pairs; do
    cmp -s "$origin/${pair%%:*}" "$1/${pair##*:}" || return 1
  done
}

# Compared after it was copied: files that were being written at that moment do not fit.
copy() {
  # What a kill in the middle of a copy left; complete copies have another name.
  rm -rf "$TO"/..copy.*
  next=$(mktemp -d "$TO/..copy.XXXXXX")
  chmod 0750 "$next"
  for pair in $pairs; do
    if ! install -m 0440 "$origin/${pair%%:*}" "$next/${pair##*:}" 2>"$next/error"; then
      cause=$(sed 's/.*: //; q' "$next/error" | tr '[:upper:]' '[:lower:]')
      problem="${origin#/host}/${pair%%:*} on ${NODE_NAME:-this node}: $cause"
      note problem "$problem"
      say "waiting for etcd's client certificate: $problem"
      rm -rf "$next"
      return 0
    fi
  done
  rm -f "$next/error"
  if ! same_as "$next"; then
    say "${origin#/host} is being changed, next try in $INTERVAL s"
    rm -rf "$next"
    return 0
  fi
  note layout "$(layout)"
  old=$(readlink "$TO/..data" || true)
  mv "$next" "$TO/..at.${next##*.}"
  ln -sfn "..at.${next##*.}" "$TO/..next"
  mv -T "$TO/..next" "$TO/..data"
  for pair in $pairs; do
    ln -sfn "..data/${pair##*:}" "$TO/${pair##*:}"
  done
  if [ -n "$old" ]; then
    rm -rf "${TO:?}/$old"
  fi
  rm -f "$TO/..problem"
  said=""
  say "copied etcd's client certificate from ${origin#/host}"
}

while true; do
  choose
  if ! same_as "$TO"; then
    copy
  fi
  # In the background, so that a termination signal is not kept waiting.
  sleep "$INTERVAL" &
  wait $!
done
