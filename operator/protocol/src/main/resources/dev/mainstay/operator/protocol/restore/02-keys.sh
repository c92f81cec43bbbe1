
# --- The keys for encryption at rest ---

# The backup pods keep each configuration here, under its SHA-256, as long as a backup needs it.
readonly KEPT_KEYS=$KUBERNETES_DIR/mainstay-keys

# Prints lines "RESOURCE PROVIDER NAME SECRET".
# shellcheck disable=SC2016 # These are variables of the template.
readonly KEYS_TEMPLATE='{{range $entry := .resources}}{{range $resource := .resources}}{{range $entry.providers}}
  {{- range $provider, $_ := .}}
    {{- if eq $provider "identity"}}{{$resource}} identity{{"\n"}}
    {{- else if .}}{{range .keys}}{{$resource}} {{$provider}} {{urlquery .name}} {{urlquery .secret}}{{"\n"}}
      {{- else}}{{$resource}} {{$provider}} {{urlquery .name}} {{or .apiVersion "v1"}}{{"\n"}}{{end}}
    {{- end}}
  {{- end}}
{{- end}}{{end}}{{end}}'

# Prints nothing if the API server encrypts nothing.
present_config() {
  local file
  file=$(flag kube-apiserver encryption-provider-config)
  [[ -z $file ]] || api_server_path "$file"
}

# kept_config BACKUP prints the configuration of its time, "none" if there was none, or nothing if it is lost.
kept_config() {
  local hash file
  hash=$(info "$1" encryption-sha256)
  [[ $(info "$1" unencrypted) != true ]] || say none
  [[ $hash =~ ^[0-9a-f]{64}$ ]] || return 0
  for file in "$KEPT_KEYS/$hash" "$KEPT_KEYS"/other/*/"$hash" "$(present_config)"; do
    if [[ -f $file && $(sha256 "$file") == "$hash" ]]; then
      say "$file"
      return
    fi
  done
}

# keys_in FILE prints RESOURCE:PROVIDER:NAME:HASH for each key, with commas. That reveals no key.
keys_in() {
  local lines resource provider name secret
  [[ ${1:-none} != none ]] || return 0
  lines=$(convert "$1" go-template="$KEYS_TEMPLATE") || lines='*.* unreadable'
  while read -r resource provider name secret; do
    [[ -z $resource ]] || printf '%s:%s:%s:%.16s,' "${resource,,}" "$provider" "$name" "$(sha256sum <<<"$secret")"
  done <<<"$lines"
} 2>/dev/null

# lacking_keys NEEDED PRESENT names the keys that are missing. Like the API server, it takes a resource's own
# entry, then that of its group, then that for all. Without any, the resource is plain text.
lacking_keys() {
  NEEDED=$1 PRESENT=$2 awk '
    function load(text, keys,  entries, count, i, part) {
      count = split(text, entries, ",")
      for (i = 1; i < count; i++) {
        split(entries[i], part, ":")
        resources[part[1]]
        # Of two keys with one name, the first is tried first, and CBC does not always notice a wrong key.
        if (index(keys[part[1]], " " part[2] ":" part[3] ":") && part[2] == "aescbc") continue
        keys[part[1]] = keys[part[1]] " " (part[2] == "identity" ? part[2] : part[2] ":" part[3] ":" part[4])
      }
    }
    function of(resource, keys,  group) {
      group = resource
      sub(/^[^.]*\.?/, "*.", group)
      return (resource in keys) ? keys[resource] : (group in keys) ? keys[group] : ("*.*" in keys) ? keys["*.*"] : " identity"
    }
    BEGIN {
      load(ENVIRON["NEEDED"], needed)
      load(ENVIRON["PRESENT"], present)
      for (resource in resources) {
        for (i = split(of(resource, needed), wanted, " "); i > 0; i--) {
          if (index(of(resource, present) " ", " " wanted[i] " ")) continue
          split(wanted[i], part, ":")
          print (part[2] == "" ? "the provider " part[1] : "the " part[1] " key " part[2]) " for " resource
        }
      }
    }' | sort | awk '{ printf "%s%s", (NR > 1 ? ", " : ""), $0 }'
}

# warn_if_changed BACKUP KEPT CONSEQUENCE warns where the keys cannot be compared. Of a KMS, only the name is known.
warn_if_changed() {
  if [[ -z $2 || $(keys_in "$2") =~ :(kms|unreadable): ]]; then
    compare_fingerprint "$1" encryption-sha256 "the encryption configuration" "$(present_config)" "$3"
  fi
}

# require_keys BACKUP also checks the nodes of $keys_of_others, which has a NODE=KEYS for each.
require_keys() {
  local kept present needed node lacking problems='' step
  kept=$(kept_config "$1") present=$(present_config)
  warn_if_changed "$1" "$kept" "Secrets are unreadable without the old key."
  [[ -n $kept ]] || return 0
  needed=$(keys_in "$kept")
  for node in "$member=$(keys_in "$present")" "${keys_of_others[@]}"; do
    lacking=$(lacking_keys "$needed" "${node#*=}")
    [[ -z $lacking ]] || problems+="${problems:+; }${node%%=*} lacks $lacking"
  done
  [[ -n $problems ]] || return 0
  problems="the API server could not read all data of $1: $problems."
  if $ignore_keys; then
    warn "$problems"
    return
  elif [[ $kept == none ]]; then
    step="The backup is not encrypted. On each control-plane node, add \"- identity: {}\" as the last provider in its configuration${present:+, $present}."
  elif [[ -z $present ]]; then
    step="The backup's configuration is $kept on $member. On each control-plane node, give the API server a copy with --encryption-provider-config."
  else
    step="The backup's configuration is $kept on $member. On each control-plane node, add what is missing from it to $present, after the present keys."
    step+=" If a present key has the same name, put the backup's before it."
  fi
  fail "$problems Nothing was changed." "$step" "The restore restarts the API servers, so you need not. Then run this command again. To restore anyway, add --ignore-missing-keys."
}

# Sets $config to a file that decrypts $backup, if there is one. The present one has the KMS sockets of today.
choose_config() {
  local kept
  config=$(present_config) kept=$(kept_config "$backup")
  if [[ -n $kept && $kept != "$config" && -n $(lacking_keys "$(keys_in "$kept")" "$(keys_in "$config")") ]]; then
    config=${kept#none}
    say "Using the encryption configuration of the backup's time: $kept"
  else
    warn_if_changed "$backup" "$kept" "$OLD_KEY_REMEDY"
  fi
}
