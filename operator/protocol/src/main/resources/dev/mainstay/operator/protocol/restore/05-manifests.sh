
# --- The manifests of etcd and the API server ---
#
# kubectl reads them, because it has the kubelet's parser and needs no API for that.

# Prints lines "KIND PLACE VALUE". A place is a JSON pointer, and urlquery keeps a value on its line.
# shellcheck disable=SC2016 # These are variables of the template.
readonly MANIFEST_TEMPLATE='pod - {{urlquery .metadata.name}}{{"\n"}}
{{- range $i, $c := .spec.containers}}{{$at := print "/spec/containers/" $i}}
  {{- "container "}}{{$at}} {{urlquery .name}}{{"\n"}}
  {{- with .image}}image - {{urlquery .}}{{"\n"}}{{end}}
  {{- with $.spec.securityContext}}{{with .runAsUser}}user - {{.}}{{"\n"}}{{end}}{{end}}
  {{- with .securityContext}}{{range $key, $id := .}}{{if eq $key "runAsUser"}}user - {{$id}}{{"\n"}}{{end}}{{end}}{{end}}
  {{- range $n, $e := .env}}env {{$at}}/env/{{$n}} {{urlquery .name}}{{"\n"}}{{end}}
  {{- range $n, $a := .command}}argument {{$at}}/command/{{$n}} {{urlquery .}}{{"\n"}}{{end}}
  {{- range $n, $a := .args}}argument {{$at}}/args/{{$n}} {{urlquery .}}{{"\n"}}{{end}}
  {{- range $m := .volumeMounts}}mount - {{urlquery .mountPath}}{{"\n"}}
    {{- range $.spec.volumes}}{{if and .hostPath (eq .name $m.name) (not $m.subPathExpr)}}
      {{- "source - "}}{{urlquery .hostPath.path}}{{with $m.subPath}}/{{urlquery .}}{{end}}{{"\n"}}
    {{- end}}{{end}}
  {{- end}}
{{- end}}'

# By pod: what the template has printed. By "POD flag NAME", "POD image" and so on: what that says.
declare -A parsed=() settings=()

manifest() { if [[ -f $LIVE/$1.yaml ]]; then say "$LIVE/$1.yaml"; else say "$PARKED/$1.yaml"; fi; }

# flag POD NAME
flag() { say "${settings[$1 flag $2]:-}"; }

image_of() { say "${settings[$1 image]:-}"; }

image_tag() {
  local image=${settings[$1 image]:-}
  image=${image%@*}
  say "${image##*:}"
}

local_kubectl() { KUBECONFIG=/dev/null KUBERC=off timeout "$STOP_LIMIT" "$kubectl" "$@"; }

# convert FILE OUTPUT_FORMAT [JSON_PATCH]
convert() { local_kubectl patch --local -f - --type json -p "${3:-[]}" -o "$2" <"$1"; }

describe_pod() { convert "$1" go-template="$MANIFEST_TEMPLATE"; }

find_kubectl() { kubectl=$(PATH=$HERE:${RECOVERY_FILE%/*}/etcd:$PATH command -v kubectl); }

# Fills $settings from the pod's own container: the one with its name, or else the first.
interpret() {
  local pod=$1 kind place text own=/spec/containers/0 current='' name='' mounts=0
  [[ ! ${parsed[$pod]}$'\n' =~ container\ ([^ ]+)\ $pod$'\n' ]] || own=${BASH_REMATCH[1]}
  while read -r kind place text; do
    [[ $kind != container ]] || current=$place
    [[ $current == "$own" ]] || continue
    text=${text//+/ }
    printf -v text %b "${text//%/\\x}"
    case $kind in
      image | user) settings[$pod $kind]=$text ;;
      mount) settings[$pod mount $((++mounts))]=$text ;;
      source) settings[$pod source $mounts]=$text ;;
      env) [[ ! $text =~ ^ETCD_[A-Z_]+$ ]] || settings[$pod places $text]+=" $place" ;;
      argument)
        settings[$pod end]=${place%/*}/-
        # Both programs take --name=VALUE and --name VALUE, and etcd also a single dash.
        if [[ $text =~ ^--?([a-z][a-z0-9-]*)(=|$) ]]; then
          name=${BASH_REMATCH[1]}
          settings[$pod flag $name]=${text#"${BASH_REMATCH[0]}"}
          settings[$pod places $name]+=" $place"
          [[ $text != *=* ]] || name=''
        elif [[ -n $name ]]; then
          settings[$pod flag $name]=$text
          settings[$pod places $name]+=" $place"
          name=''
        fi
        ;;
    esac
  done <<<"${parsed[$pod]}"
  settings[$pod mounts]=$mounts
}

# read_manifest POD [or-saved]
read_manifest() {
  local file saved=$PARKED/$1.parsed error
  file=$(manifest "$1")
  if [[ -n ${2:-} && -f $saved && $(head -n 1 "$saved") == "$(sha256 "$file")" ]]; then
    parsed[$1]=$(tail -n +2 "$saved")
  elif [[ -z $kubectl ]]; then
    fail "this node lacks kubectl, which this script needs to read $file." \
      "Install it. If it is in an unusual place, link it: ln -s PATH $HERE/kubectl"
  elif ! parsed[$1]=$(describe_pod "$file" 2>/dev/null); then
    error=$(describe_pod "$file" 2>&1 >/dev/null | sed -n 1p | cut -c 1-400) || true
    fail "$kubectl cannot read $file: $error" "Correct the file, so that it describes one pod."
  fi
  [[ ${parsed[$1]} == 'pod '* && ${parsed[$1]} != *$'\npod '* ]] ||
    fail "$file does not have exactly one object." "Leave only the pod in it: the kubelet reads no more."
  interpret "$1"
}

# So that "start" and "undo" need no kubectl.
save_parsed() {
  say "$(sha256 "$(manifest "$1")")" "${parsed[$1]}" >"$PARKED/$1.parsed"
  sync "$PARKED/$1.parsed"
}

# Sets $path to the absolute path $1 without empty parts and dots, and with a slash at its end.
clean_path() {
  path=/$1/
  while [[ $path =~ /\.?/ ]]; do path=${path/"${BASH_REMATCH[0]}"//}; done
}

# host_path POD PATH prints where the host has a path of the container. It fails if that is no hostPath.
host_path() {
  local path wanted source index longest=0 found=''
  [[ $2 == /* && $2/ != */../* ]] || return
  clean_path "$2"
  wanted=$path
  for ((index = 1; index <= ${settings[$1 mounts]}; index++)); do
    clean_path "${settings[$1 mount $index]}"
    if [[ $wanted == "$path"* ]] && ((${#path} > longest)); then
      longest=${#path} source=${settings[$1 source $index]:-}
      found=${source:+$source/${wanted#"$path"}}
    fi
  done
  [[ $found == /* ]] || return
  clean_path "$found"
  say "${path%/}"
}

api_server_path() { host_path kube-apiserver "$1" || say "$1"; }

# places_of NAME prints where etcd's manifest has a setting, as a flag or as a variable.
places_of() {
  local variable=ETCD_${1//-/_}
  say "${settings[etcd places $1]:-}${settings[etcd places ${variable^^}]:-}"
}

# kubectl writes the whole file anew, without its comments.
write_initial_cluster() {
  local yaml=$PARKED/etcd.yaml name place patch=''
  for place in $(for name in initial-cluster initial-cluster-state force-new-cluster; do places_of "$name"; done |
    tr ' ' '\n' | sort -t / -k 6,6nr); do
    patch+="{\"op\": \"remove\", \"path\": \"$place\"},"
  done
  for name in "initial-cluster=$initial_cluster" initial-cluster-state=existing; do
    patch+="{\"op\": \"add\", \"path\": \"${settings[etcd end]}\", \"value\": \"--$name\"},"
  done
  [[ -e $yaml.before-$stamp ]] || cp -p "$yaml" "$yaml.before-$stamp"
  cp -p "$yaml" "$yaml.new"
  convert "$yaml" yaml "[${patch%,}]" >"$yaml.new"
  sync "$yaml.new" "$yaml.before-$stamp"
  mv "$yaml.new" "$yaml"
  say "Wrote the members into etcd's manifest. The former file is $yaml.before-$stamp."
  parsed[etcd]=$(describe_pod "$yaml")
  save_parsed etcd
}

# The kubelet reads every file whose name has no leading dot, so a copy would start the pod again.
require_no_copies() {
  local file copies=()
  for file in "$LIVE"/*; do
    [[ -f $file && $file != "$LIVE/etcd.yaml" && $file != "$LIVE/kube-apiserver.yaml" ]] || continue
    if grep -qwF -e "$etcd_argument" -e "$api_argument" "$file" ||
      [[ $(convert "$file" 'jsonpath={.metadata.name}' 2>/dev/null) =~ ^(etcd|kube-apiserver)$ ]]; then
      copies+=("$file")
    fi
  done
  ((${#copies[@]} == 0)) || fail "the kubelet would start etcd or the API server again from ${copies[*]}." \
    "Nothing was changed. Move each copy out of $LIVE, and run this command again."
}
