#!/bin/bash
# Stands in for etcd. A member runs while its manifest exists, and member/voters has its cluster.

runs() { [[ -e ../cp-$1/kubernetes/manifests/etcd.yaml && -e ../cp-$1/data/member ]]; }

own=${PWD##*-}
case "$*" in
  version | 'snapshot status'*) exit ;;
  *--help) echo --bump-revision; exit ;;
  'snapshot restore'*)
    [[ $* =~ --data-dir\ ([^ ]+) ]] && new=${BASH_REMATCH[1]}/member
    mkdir -p "$new/snap" && cp "$3" "$new/snap/db" && echo "$own" >"$new/voters"
    exit
    ;;
esac

[[ $* =~ --endpoints=([^ ]+)\.([0-9]): ]] || exit
network=${BASH_REMATCH[1]} asked=${BASH_REMATCH[2]}
runs "$asked" || exit
member=../cp-$asked/data/member
mapfile -t voters <"$member/voters"
running=0
for voter in "${voters[@]}"; do runs "$voter" && ((++running)); done
((2 * running > ${#voters[@]})) || exit

entry() { printf 'ID : %s\nName : cp-%s\nPeerURL : %s\nIsLearner : %s\n' "$1" "$1" "$network.$1:12380" "$2"; }

case "$*" in
  *'member list'*)
    for voter in "${voters[@]}"; do entry "$voter" false; done
    [[ ! -e $member/learner ]] || entry "$(<"$member/learner")" true
    ;;
  *'member add'*) echo "$own" >"$member/learner" ;;
  *'member remove'*) rm "$member/learner" ;;
  *'member promote'*)
    rm "$member/learner" && echo "$own" >>"$member/voters" &&
      mkdir -p data/member && cp -r "$member"/{snap,voters} data/member
    ;;
esac
