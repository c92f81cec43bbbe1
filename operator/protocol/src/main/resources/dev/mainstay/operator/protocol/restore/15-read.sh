
# --- "restore read" ---

# Sets $encryption_config, $output, $words, and $for_kubectl to what follows "--".
read_copy_options() {
  encryption_config='' output='' words=() for_kubectl=()
  while (($# > 0)); do
    case $1 in
      --encryption-config=* | --output-dir=*) set -- "${1%%=*}" "${1#*=}" "${@:2}" ;;
      --encryption-config | --output-dir)
        [[ -n ${2:-} && $2 != -* ]] || fail "$1 needs a path." "See: $SELF help"
        if [[ $1 == --output-dir ]]; then output=$2; else encryption_config=$2; fi
        shift 2
        ;;
      --)
        for_kubectl=("${@:2}")
        break
        ;;
      -*) fail "unknown option $1." "Use: $SELF read NAME -- KUBECTL_ARGUMENTS" "Or: $SELF export NAME NAMESPACE [--output-dir DIR]" ;;
      *)
        words+=("$1")
        shift
        ;;
    esac
  done
  [[ -z $encryption_config || -r $encryption_config && ! -d $encryption_config ]] ||
    fail "cannot read the file $encryption_config." "Give --encryption-config the path of an EncryptionConfiguration."
}

command_read() {
  local argument status=0
  read_copy_options "$@"
  [[ ${#words[@]} == 1 && -n ${words[0]} && ${#for_kubectl[@]} != 0 && -z $output ]] ||
    fail "read takes a backup, \"--\" and kubectl's arguments." "For example: $SELF read NAME -- get secrets -n shop"
  [[ ${for_kubectl[0]} != kubectl ]] || for_kubectl=("${for_kubectl[@]:1}")
  # They could not reach the cluster, but kubectl's error would look like an outage.
  for argument in "${for_kubectl[@]}"; do
    case ${argument%%=*} in
      --kubeconfig | --server | -s* | --context | --cluster | --user | --token)
        fail "kubectl talks only to the backup here, so ${argument%%=*} is not allowed." "Leave it out."
        ;;
    esac
  done
  named=${words[0]} find_backup
  start_copy read >&2
  copy_kubectl "${for_kubectl[@]}" || status=$?
  if ((status == 1)) && cannot_decrypt; then warn "some objects cannot be decrypted. $OLD_KEY_REMEDY"; fi
  ((status != 124)) || warn "kubectl was stopped after $COPY_LIMIT s."
  exit "$status"
}

cannot_decrypt() { grep -qE 'failed to decrypt|unable to transform|not transformable' "$COPY_RUN/kube-apiserver.log"; }
