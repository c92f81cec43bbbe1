
main() {
  local command=${1:-list}
  gone='' stamp='' etcdctl='' restorer='' backup_dir=$BACKUPS
  find_kubectl || true
  trap 'unexpected "$LINENO" "$BASH_COMMAND"' ERR
  (($# == 0)) || shift
  case $command in
    list | start)
      (($# == 0)) || fail "$command takes no arguments." "See: $SELF help"
      "command_$command"
      ;;
    plan | stop | now | rebuild | rejoin | undo | etcdctl | facts | read | export) "command_$command" "$@" ;;
    help | -h | --help) usage ;;
    *) fail "unknown command \"$command\"." "See: $SELF help" ;;
  esac
}

main "$@"
