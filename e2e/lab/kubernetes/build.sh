#!/bin/sh
# build.sh 1.MINOR.PATCH: builds that version of Kubernetes as one program, with a link for each command,
# into /out/node and /out/pods.
set -eu
version=v$1
minor=$(echo "$1" | cut -d. -f2)

go mod init mainstay.dev/lab/kubernetes
go mod download "k8s.io/kubernetes@$version"
source=$(go env GOMODCACHE)/k8s.io/kubernetes@$version

# Kubernetes finds its libraries in a folder that its module leaves out. They are published as v0.MINOR.PATCH.
# A Go proxy may lack some patch releases, so each library gets the newest version up to that one.
sed -n 's|^\t\(k8s.io/[^ ]*\) v0.0.0$|\1|p' "$source/go.mod" | while read -r library; do
  go list -m -f '-replace={{.Path}}={{.Path}}@{{.Version}}' "$library@<=v0.${1#1.}"
done | tee replacements
sed -e 's|^module .*|module mainstay.dev/lab/kubernetes|' -e '\|=> \./staging|d' "$source/go.mod" >go.mod
xargs go mod edit <replacements
go mod edit -require "k8s.io/kubernetes@$version"

# How a command is started changes between versions, so each one's own main package becomes a library.
for name in kube-apiserver kube-controller-manager kube-proxy kube-scheduler kubeadm kubectl kubelet; do
  mkdir "$name"
  for file in "$source/cmd/$name"/*.go; do
    sed -e 's/^package main/package command/' -e 's/^func main()/func Main()/' "$file" >"$name/${file##*/}"
  done
done

p=k8s.io/component-base/version
mkdir -p /out/node /out/pods
go build -mod=mod -o /out/node/kubernetes \
  -ldflags "-s -w -X $p.gitVersion=$version -X $p.gitMajor=1 -X $p.gitMinor=$minor -X $p.gitTreeState=clean" .
ln /out/node/kubernetes /out/pods/
for name in kubeadm kubectl kubelet; do ln -s kubernetes "/out/node/$name"; done
for name in apiserver controller-manager proxy scheduler; do ln -s kubernetes "/out/pods/kube-$name"; done
