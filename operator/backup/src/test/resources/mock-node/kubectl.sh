#!/bin/bash
# Stands in for kubectl, which takes longer to start. It knows only the manifests of Node.java.
# ManifestFormsTest has the real one.

[[ $1 != config ]] || exec echo shop
[[ $* == *go-template* ]] || exec cat
while read -r line; do
  case $line in
    'name: etcd' | 'name: kube-apiserver')
      [[ -n $pod ]] || printf 'pod - %s\ncontainer /spec/containers/0 %s\n' "${pod:=${line#* }}" "$pod"
      ;;
    '- --'*) echo "argument /spec/containers/0/command/1 ${line#- }" ;;
    'path: '*/data) printf 'mount - /var/lib/etcd-in-container\nsource - %s\n' "${line#* }" ;;
  esac
done
