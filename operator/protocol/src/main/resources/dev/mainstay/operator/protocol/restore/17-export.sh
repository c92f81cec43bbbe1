
# --- "restore export" ---

readonly CRDS=/apis/apiextensions.k8s.io/v1/customresourcedefinitions

# fetch_all PATH [FILTER] prints one object on each line. "kubectl get" would keep all pages in memory.
fetch_all() {
  local next='' bytes
  while :; do
    copy_kubectl get --raw "$1?limit=100&continue=$next" >"$work/page" 2>"$work/error" || return
    bytes=$(stat -c %s "$work/page")
    ((bytes < MIB)) || require_room_for_files "$bytes"
    jq -c --arg namespace "$namespace" \
      "{apiVersion, kind: (.kind | rtrimstr(\"List\"))} + .items[]? | ${2:-.}" "$work/page" 2>"$work/error" || return
    next=$(jq -r '.metadata.continue // "" | @uri' "$work/page" 2>"$work/error") || return
    [[ -n $next ]] || return 0
  done
}

# Indented JSON is about twice as large.
require_room_for_files() { require_disk "$draft" $((2 * $1)) "Free some space, or choose another disk with --output-dir."; }

must_fetch() { fetch_all "$@" || fail "cannot read $1 from $backup: $(last_words "$work/error" 1)" "$OLD_KEY_REMEDY"; }

refuse_namespace() {
  local name older=''
  for name in $({ backups && backup_dir=$BACKUPS backups; } | sort -ru); do
    [[ ! $name < $backup ]] || older+=$'\n'"  $name"
  done
  fail "$1" "Choose a backup from before the deletion. Older backups on this node:${older:- none}" \
    "Look on the other control-plane nodes too, and in the bucket if you have one."
}

fetch_namespace() {
  copy_kubectl get namespace "$namespace" --ignore-not-found -o json >"$work/namespace" ||
    fail "cannot read the namespace $namespace from $backup." "$OLD_KEY_REMEDY"
  [[ -s $work/namespace ]] || refuse_namespace "$backup has no namespace $namespace. To list them: $SELF read NAME -- get namespaces"
  [[ $(jq .metadata.deletionTimestamp "$work/namespace") == null ]] ||
    refuse_namespace "the namespace $namespace was already being deleted in $backup, so objects may be missing."
}

# export_kind RESOURCE KEEP_STATUS API_VERSION... takes the first version that can be read.
export_kind() {
  local version root bytes
  say "no version of it is served" >"$work/error"
  for version in "${@:3}"; do
    if [[ $version == */* ]]; then root=apis; else root=api; fi
    if fetch_all "/$root/$version/namespaces/$namespace/${1%%.*}" >"$work/objects"; then
      bytes=$(stat -c %s "$work/objects")
      ((bytes < MIB)) || require_room_for_files "$bytes"
      ((bytes == 0)) || write_objects "$draft" "$2" <"$work/objects"
      return
    fi
  done
  : >"$work/objects"
  say "$1: $(last_words "$work/error" 1)" >>"$work/unread"
}

# The copy reaches no conversion webhook, and needs none for the version in which an object is stored.
export_custom_kinds() {
  local kind
  # shellcheck disable=SC2016 # These are variables of jq.
  must_fetch "$CRDS" 'select(.spec.scope == "Namespaced") | .spec.group as $group
    | (.spec.versions | map(select(.served)) | sort_by(.storage | not)) as $versions
    | [.metadata.name, "\($versions[0].subresources.status == null)", "\($group)/\($versions[].name)"] | join(" ")' |
    tr -d '"' >"$work/custom" || exit
  while read -ra kind; do
    export_kind "${kind[@]}"
    [[ ! -s $work/objects ]] || copy_kubectl get --raw "$CRDS/${kind[0]}" | write_objects "$draft" false
  done <"$work/custom"
}

export_built_in_kinds() {
  local name version
  # kubectl fails if an aggregated API does not answer, but prints the others.
  copy_kubectl api-resources --namespaced --verbs=list,create --no-headers 2>"$work/error" |
    awk '{ print $1, $(NF - 2) }' >"$work/kinds" || true
  [[ $(grep -cxE 'secrets v1|deployments apps/v1' "$work/kinds") == 2 ]] ||
    fail "the copy does not list its kinds: $(last_words "$work/error" 1)" "Run this command again."
  while read -r name version; do
    [[ $version != */* ]] || name+=.${version%/*}
    [[ $name == events || $name == events.events.k8s.io ]] || grep -q "^$name " "$work/custom" ||
      export_kind "$name" false "$version"
  done <"$work/kinds"
  say "all Events: they describe the old objects" >>"$work/left"
  must_fetch /apis/apiregistration.k8s.io/v1/apiservices 'select(.spec.service) | .metadata.name' >"$work/objects"
  tr -d '"' <"$work/objects" | harmless | sed 's/.*/all of &: another server provides this aggregated API/' >>"$work/left"
}

# section TITLE FILE
section() { [[ ! -s $2 ]] || { say "" "$1" && sed 's/^/  /' "$2"; }; }

write_report() {
  local files=("$draft"/*.json)
  create_script "$work/before" >"$draft/create.sh"
  {
    say "Exported ${#files[@]} objects of the namespace $namespace, as of $(info "$backup" time) ($backup)."
    section "Left out (the directory left-out has the individual objects):" "$work/left"
    section "COULD NOT BE READ, so the export is incomplete:" "$work/unread"
    if [[ -s $work/unread ]] && cannot_decrypt; then say "$OLD_KEY_REMEDY"; fi
    section "Check:" "$work/note"
  } >"$draft/report.txt"
  summary=$(<"$draft/report.txt")
  section "create.sh creates these objects, unless they exist:" "$work/made" >>"$draft/report.txt"
}

command_export() {
  local namespace draft work kind summary status=0
  read_copy_options "$@"
  [[ ${#words[@]} == 2 && -n ${words[0]} && ${#for_kubectl[@]} == 0 ]] ||
    fail "export takes a backup and a namespace." "For example: $SELF export NAME shop"
  named=${words[0]} find_backup
  namespace=${words[1]}
  [[ $namespace =~ ^[a-z0-9][a-z0-9-]{0,62}$ ]] ||
    fail "\"$namespace\" is not the name of a namespace." "To list them: $SELF read NAME -- get namespaces"
  output=$(readlink -m -- "${output:-$namespace-$backup}")
  [[ ! -e $output ]] || fail "$output exists already." "Remove it, or name a new directory with --output-dir."
  [[ -d ${output%/*}/ && -w ${output%/*}/ ]] || fail "cannot create $output." "Name another directory with --output-dir."
  start_copy export jq >&2

  say "Exporting $namespace ..." >&2
  # jq inherits it. The script itself is small, so the kernel still takes the others first.
  say 1000 >/proc/self/oom_score_adj
  draft=$output.unfinished work=$output.unfinished/work
  temporary_directory export "$draft"
  mkdir "$work" "$draft/cluster" "$draft/left-out"
  touch "$work/before"
  fetch_namespace
  # shellcheck disable=SC2016 # This is a variable of jq.
  must_fetch /api/v1/persistentvolumes 'select(.spec.claimRef.namespace == $namespace)' >"$work/volumes"
  must_fetch "/api/v1/namespaces/$namespace/services" >"$work/services"
  for kind in deployments statefulsets daemonsets; do
    # A kind that cannot be read is reported later.
    fetch_all "/apis/apps/v1/namespaces/$namespace/$kind" '{apiVersion, kind, metadata: (.metadata | del(.managedFields, .annotations))}' || true
  done >"$work/workloads"
  write_objects "$draft" false <"$work/namespace"
  export_custom_kinds
  export_built_in_kinds
  write_report
  [[ ! -s $work/unread ]] || status=2
  rm -r "$work"
  mv -T "$draft" "$output"

  say "$summary" "" "The cluster is unchanged. Read the files, and then run this with an administrator's KUBECONFIG:" \
    "  sh $(printf %q "$output/create.sh")" "Delete that directory afterwards: its Secrets are not encrypted."
  exit "$status"
}
