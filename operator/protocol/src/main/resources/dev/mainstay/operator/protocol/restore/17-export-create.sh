
# --- The script create.sh of an export ---
#
# create_script COMMANDS prints it. COMMANDS is a file with the lines "before" of the rules.
create_script() {
  cat <<'SCRIPT'
#!/bin/sh
# Creates the objects of this directory that the cluster lacks. It can run again, and then completes the last run.
# shellcheck disable=SC2317,SC2329 # Not every export needs each function.
cd -- "$(dirname -- "$0")" || exit
command -v jq >/dev/null || { echo "create.sh needs jq. Install it, and run this again." >&2; exit 1; }
kubectl --request-timeout=30s get --raw /api >/dev/null || exit
export LC_ALL=C
MANAGER=mainstay-restore
problems='' changes='' owners='' held='' account='' claims='' volumes=''

problem() { problems="$problems
  $1: $2"; }
changed() { changes="$changes
  $1: $2"; }
lookup() { echo "$1" | awk -v key="$2" '$1 == key { print $2 }'; }
api() { kubectl --request-timeout=2m "$@"; }
live() { api get -f "$1" --ignore-not-found --show-managed-fields -o json; }
is() { [ "$(live "$1" | jq --slurpfile old "$1" "\$old[0] as \$old | $2")" = true ]; }
create() { answer=$(api create --field-manager=$MANAGER -f "$1" 2>&1) && printf '%s\n' "$answer"; }

# merge FILE FILTER patches the object with what the filter makes of it, if anything.
merge() {
  now=$(live "$1") && [ -n "$now" ] &&
    patch=$(printf %s "$now" | jq --slurpfile old "$1" --arg manager $MANAGER "\$old[0] as \$old | $2") &&
    { [ -z "$patch" ] || printf %s "$patch" | api patch -f "$1" --type merge --patch-file /dev/stdin; }
}

list() {
  [ ! -e "$1" ] || problem "$1" "it has the field items, so kubectl would create the entries of that field instead.\
 Remove the field and keep the file beside create.sh, or delete the file."
}

# Succeeds if kubectl takes the file for the one object that it names. Tenants have written its content.
check() {
  ! jq -e 'has("items")' "$1" >/dev/null 2>&1 || { list "$1"; return 1; }
  dry_run="api create --dry-run=client --validate=false -o json -f"
  found=$($dry_run "$1" 2>/dev/null) || { problem "$1" "$($dry_run "$1" 2>&1 >/dev/null)"; return 1; }
  other=$(printf %s "$found" | jq -rs --slurpfile file "$1" '
    def identity: [.apiVersion, .kind, .metadata.namespace, .metadata.name];
    def title: "\(.kind) \([.metadata.namespace, .metadata.name | values] | join("/"))";
    select(map(identity) != [$file[0] | identity])
    | "kubectl would create \(map(title) | join(", ")), and not \($file[0] | title)." | gsub("[^ -~]"; "?")') ||
    other="jq cannot read it."
  [ -z "$other" ] || { problem "$1" "$other Correct the file or the CRD of its kind, or delete the file."; return 1; }
}

definition() {
  check "$1" || return
  is "$1" true || { create "$1" && sleep 2 && api wait --for condition=Established -f "$1"; } || problem "$1" "$answer"
}

# free_volume UID VOLUME... lets the new claim of the same name have the volume of the claim UID. The tests keep the
# patch from taking a volume that is in use, that another claim has used since, or that is about to be deleted.
free_volume() {
  patch=$(jq -n --arg uid "$1" '{"/status/phase": "Released", "/spec/claimRef/uid": $uid,
      "/spec/persistentVolumeReclaimPolicy": "Retain", "/metadata/deletionTimestamp": null}
    | [(to_entries[] | {op: "test", path: .key, value}), {op: "remove", path: "/spec/claimRef/uid"}]') &&
    shift && api patch "$@" --type json -p "$patch"
}

# volume FILE UID frees a retained volume for its claim, unless that is done.
# shellcheck disable=SC2016 # Here and below, these are variables of jq.
volume() {
  check "$1" || return
  is "$1" '.status.phase != "Released" and (.spec.claimRef | [.namespace, .name]) == ($old.spec.claimRef | [.namespace, .name])' ||
    create "$1" || free_volume "$2" -f "$1" ||
    problem "$1" "the volume cannot be bound again. See with kubectl get pv whether another claim has used it since the backup."
}

claim() { [ ! -e "$1" ] || claims="$claims
$1 $2"; }

# Lists the retained volumes by the UID of their claim. Leaving out only the claims would let a StatefulSet make empty ones.
find_volumes() {
  found=$(api get persistentvolumes -o json) && volumes=$(printf %s "$found" | jq -r '.items[]
    | select(.spec.claimRef.uid and .spec.persistentVolumeReclaimPolicy == "Retain" and .metadata.deletionTimestamp == null)
    | "\(.spec.claimRef.uid) \(.metadata.name)"') && return
  echo "NOT RESTORED. The PersistentVolumes cannot be listed, so a claim could get an empty volume instead of its own.\
 Remove the cause, and run this script again." >&2
  exit 1
}

# create_on FILE [VOLUME]
create_on() {
  if [ -z "$2" ]; then create "$1"; else create - <<JSON; fi
$(jq --arg volume "$2" '.spec.volumeName = $volume | del(.spec.dataSource, .spec.dataSourceRef)' "$1")
JSON
}

# bind_claim FILE UID VOLUME runs after the claim is created: only the old UID lets a second run find the volume.
bind_claim() {
  if is "$1" ".spec.volumeName != \"$3\""; then
    problem "$1" "the claim does not use its retained volume $3. Save its new data, stop its pods, and delete it."
  elif ! is "$1" ".metadata.uid == \"$2\"" && ! free_volume "$2" persistentvolume "$3"; then
    problem "$1" "the claim waits for its volume $3, which cannot be bound again. See with kubectl get pv whether that is Released."
  fi
}

revision_of() { owners="$owners
$1 $2"; }
default_account() { account=$1; }

# Before the first pod, which gets the account's pull secrets only when it is created.
# shellcheck disable=SC2016
complete_account() {
  ! check "$account" || create "$account" || merge "$account" '. as $now | ($old | del(.secrets)) * .
    | if $old.imagePullSecrets then .imagePullSecrets += $old.imagePullSecrets - .imagePullSecrets else . end
    | select(. != $now)' || problem "$account" "its settings are not restored. Once they are, restart the pods that need them."
  account=''
}

with_another_address() {
  case $answer in *"failed to allocate IP"*) ;; *) return 1 ;; esac
  answer=$(jq 'del(.spec.clusterIP, .spec.clusterIPs)' "$1" | api create --field-manager=$MANAGER -f - 2>&1) || return
  changed "$1" "$(jq -r .spec.clusterIP "$1") is not available, so it got $(live "$1" | jq -r .spec.clusterIP). Update its manifest and its clients."
}

# shellcheck disable=SC2016
restore() {
  check "$1" || return
  uid=$(lookup "$claims" "$1")
  retained=$(lookup "$volumes" "$uid")
  if create_on "$1" "$retained"; then :
  elif is "$1" '.metadata.deletionTimestamp == null'; then
    echo "$1: already exists, and stays as it is"
    ! is "$1" '.kind == "PersistentVolumeClaim" and ([.spec.volumeName, $old.spec.volumeName | values] | unique | length > 1)' ||
      problem "$1" "the claim is bound to another volume than $(jq -r .spec.volumeName "$1"). Save its new data, stop its pods, and delete it."
  elif ! with_another_address "$1"; then
    problem "$1" "$answer"
    return 1
  fi
  [ -z "$retained" ] || bind_claim "$1" "$uid" "$retained"
  # Whoever creates an object owns all its fields, so the next server-side apply would conflict.
  ! grep -q '"managedFields"' "$1" || merge "$1" '(.metadata.managedFields // []) | select(any(.manager == $manager))
    | ($old.metadata.managedFields | values) + map(select(.manager != $manager))
    | {metadata: {managedFields: (group_by([.manager, .operation, .subresource, .apiVersion]) | map(reduce .[] as $one ({}; . * $one)))}}' \
    >/dev/null || problem "$1" "its field managers are not restored."
}

SCRIPT
  cat "$1"
  cat <<'SCRIPT'

[ -z "$claims" ] || find_volumes
for file in *.json; do
  case $file in 10-*) ;; *) [ -z "$account" ] || complete_account ;; esac
  case "$held " in *" $file "*) problem "$file" "it waits for its revisions." && continue ;; esac
  owner=$(lookup "$owners" "$file")
  # Beside a workload that exists, an old revision would start old pods.
  if [ -n "$owner" ] && { [ ! -e "$owner" ] || is "$owner" true; }; then
    echo "$file: skipped, because $owner exists already, or its file is deleted"
  else
    restore "$file" || held="$held $owner"
  fi
done
[ -z "$account" ] || complete_account
[ -z "$changes" ] || printf '\nDifferent from the backup:%s\n' "$changes"
[ -z "$problems" ] || { printf '\nNOT RESTORED. Remove each cause, and run this script again:%s\n' "$problems" >&2; exit 1; }
SCRIPT
}
