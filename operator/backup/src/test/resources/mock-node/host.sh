# shellcheck shell=bash
# Through BASH_ENV, these functions stand in for the host's programs. They never wait, and open no
# connection. The current folder is the node's, and the node with the address *.N is in ../cp-N.

sync() { :; }

curl() { echo 200; }

sleep() { SECONDS=$((SECONDS + 1000)); }

timeout() {
  [[ $1 != --foreground ]] || shift
  if [[ ${5:-} != probe ]]; then
    "${@:2}"
  elif [[ $7 == 10250 ]]; then
    [[ ! -e ../cp-${6##*.}/kubelet.stopped ]]
  else
    [[ -e ../cp-${6##*.}/kubernetes/manifests/etcd.yaml ]]
  fi
}

# Each stamp is one second after the last one.
date() {
  if [[ $* == '-u +%Y%m%dT%H%M%SZ' ]]; then
    local seconds
    seconds=$(($(<../clock) + 1))
    echo "$seconds" >../clock
    set -- "$@" -d "@$seconds"
  fi
  command date "$@"
}

# No process of the real host belongs to this node.
grep() { [[ ${!#} != /proc/* ]] && command grep "$@"; }

# The node's own mv, which can kill the script, is slow.
[[ -n ${KILL_AT:-} ]] || mv() { command -p mv "$@"; }
