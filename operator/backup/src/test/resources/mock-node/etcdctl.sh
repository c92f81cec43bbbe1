#!/bin/bash
# Stands in for etcd. A member runs while its manifest exists, and member/voters has its cluster.

runs() { [[ -e ../cp-$1/kubernetes/manifests/etcd.yaml && -e ../cp-$1/data/member && ! -e ../cp-$1/off ]]; }

revision() { [[ ! -e $1/revision ]] || echo "{\"revision\":$(<"$1/revision")}"; }

own=${PWD##*-}
case "$*" in
  version) exit ;;
  'snapshot status'*) revision "${3%/snap/db}"; exit ;;
  *--help) echo --bump-revision; exit ;;
  'snapshot restore'*)
    [[ $* =~ --data-dir\ ([^ ]+) ]] && new=${BASH_REMATCH[1]}/member
    mkdir -p "$new/snap" && cp "$3" "$new/snap/db" && echo "$own" >"$new/voters" && echo "$$" >"$new/id"
    exit
    ;;
esac

[[ $* =~ --endpoints=([^ ]+)\.([0-9]): ]] || exit
network=${BASH_REMATCH[1]} asked=${BASH_REMATCH[2]}
runs "$asked" || exit
member=../cp-$asked/data/member
[[ $* != *'endpoint status'* ]] || { revision "$member"; exit; }
id_at() { if [[ -e $1/id ]]; then cat "$1/id"; else echo 1; fi; }
id=$(id_at "$member")
# The member that was restored has the list of all.
for other in 1 2 3; do
  [[ -e ../cp-$other/data/member/record && $(id_at "../cp-$other/data/member") == "$id" ]] && member=../cp-$other/data/member
done
mapfile -t voters <"$member/voters"
running=0
for voter in "${voters[@]}"; do runs "$voter" && [[ $(id_at "../cp-$voter/data/member") == "$id" ]] && ((++running)); done
((2 * running > ${#voters[@]})) || exit

entry() { printf 'ID : %s\nName : cp-%s\nPeerURL : %s\nIsLearner : %s\n' "$1" "$1" "$network.$1:12380" "$2"; }

case "$*" in
  *' put /mainstay.dev/restore '*) printf '%s\n' "${!#}" >"$member/record" ;;
  *' get /mainstay.dev/restore '*) [[ ! -e $member/record ]] || cat "$member/record" ;;
  *'member list'*)
    echo "\"ClusterID\" : $id"
    for voter in "${voters[@]}"; do entry "$voter" false; done
    [[ ! -e $member/learner ]] || entry "$(<"$member/learner")" true
    ;;
  *'member add'*) [[ ! -e $member/learner ]] && echo "$own" >"$member/learner" ;;
  *'member remove'*) rm "$member/learner" ;;
  *'member promote'*)
    [[ -e proc/1/cmdline ]] && rm "$member/learner" && echo "$own" >>"$member/voters" &&
      mkdir -p data/member && cp -r "$member"/{snap,voters} data/member && echo "$id" >data/member/id
    ;;
esac
