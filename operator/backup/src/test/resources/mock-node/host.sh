# shellcheck shell=bash
# Through BASH_ENV, these functions stand in for the host's programs. They never wait, and open no
# connection. The current folder is the node's, and the node with the address *.N is in ../cp-N.

# These files in the node's folder are faults:
#   kubelet.deaf   the kubelet starts no pod until it is restarted
#   other-data     etcd opens this file as its database
#   no-kubectl     the node lacks kubectl
#   off            the node is switched off

export PROC_DIR=$PWD/proc

# pod PID MANIFEST ARGUMENT
pod() {
  [[ -e kubernetes/manifests/$2.yaml && ! -e proc/$1/cmdline && ! -e kubelet.deaf ]] || return 0
  [[ -d proc/$1 ]] || mkdir -p "proc/$1/fd"
  printf '%s\0' "$2" "$3" >"proc/$1/cmdline"
  local database=$PWD/data/member/snap/db
  [[ ! -e other-data ]] || database=$PWD/other-data
  [[ $2 != etcd ]] || ln -sf "$database" "proc/$1/fd/3"
}

# The script syncs after it has moved a manifest.
sync() {
  pod 1 etcd "--initial-advertise-peer-urls=https://127.0.77.${PWD##*-}:12380"
  pod 2 kube-apiserver "--advertise-address=127.0.77.${PWD##*-}"
}

systemctl() {
  case $1 in
    stop) : >kubelet.stopped ;;
    start) rm -f kubelet.stopped ;;
    restart) rm -f kubelet.deaf && : >kubelet.restarted && sync ;;
  esac
}

kill() {
  [[ $1 == -s ]] || exec kill "$@"
  shift 2
  local pid
  for pid; do rm "proc/$pid/cmdline"; done
}

curl() { echo 200; }

sleep() { SECONDS=$((SECONDS + 1000)); }

timeout() {
  [[ $1 != --foreground ]] || shift
  if [[ ${5:-} != probe ]]; then
    "${@:2}"
  elif [[ -e ../cp-${6##*.}/off ]]; then
    false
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

# The node's own mv, which can kill the script, is slow.
[[ -n ${KILL_AT:-} ]] || mv() { command -p mv "$@"; }

[[ ! -e no-kubectl ]] || command() { [[ $* != '-v kubectl' ]] && builtin command "$@"; }
