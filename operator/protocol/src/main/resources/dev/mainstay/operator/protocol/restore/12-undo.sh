
# --- "restore undo" ---

# Whether the last command has left the data folder as it was, or "undo" has put the data back.
nothing_to_put_back() {
  case $(journal command) in
    now | rejoin) [[ ! -d $data/member.before-$stamp ]] && in_swap && ! swapped_in ;;
    undo) ! in_swap || [[ ! -d $data/member.before-$stamp ]] ;;
  esac
}

put_back() {
  [[ -d $data/member.before-$stamp ]] ||
    fail "there is no old data to put back: $data/member.before-$stamp does not exist." \
      "Nothing was changed. To reach another state, use \"now\" with another backup, or \"rejoin\"."
  require_no_copies
  begin undo swap
  park
  set_aside "member.undone-$(new_stamp)"
  mv -T "$data/member.before-$stamp" "$data/member"
  sync "$data"
}

command_undo() {
  local folder
  [[ $# -le 1 && ${1:-0} =~ ^[0-9TZ]+$ ]] ||
    fail "undo takes at most one time stamp, such as 20261227T091500Z." "See: $SELF help"
  prepare_change
  stamp=${1:-$(journal stamp)}
  if [[ $stamp != "$(journal stamp)" ]] || ! nothing_to_put_back; then
    put_back
  elif [[ $(journal command) != undo ]]; then
    stamp=''
    begin stop 'done'
  fi
  [[ $(journal command) != undo ]] || step start
  rm -rf "$staging"
  start_etcd
  unpark kube-apiserver
  if [[ $(journal command) == undo ]]; then
    say "The old data is back, and the kubelet starts etcd and the API server." \
      "Run \"$SELF undo\" on every other control-plane node too: etcd needs a majority." \
      "The revision goes back, which watches do not notice. So when the API works, run" \
      "\"systemctl restart kubelet\" on every node, and restart the pods that watch the API."
    step 'done'
  else
    say "The kubelet starts etcd and the API server. The data is unchanged."
    for folder in "$data"/member.before-*; do
      say "To go back to the data from before an earlier restore: $SELF undo ${folder##*before-}"
    done
  fi
}
