#!/usr/bin/env bash
# Puts a project's programs for Linux into a folder: from conda-forge if this machine has micromamba, and otherwise
# from the project's own release. The status is 1 if neither has them, and the folder is then not created.
#   download.sh NAME VERSION FOLDER
# With MAINSTAY_RELEASE_MIRROR=URL, https://HOST/PATH is read from URL/HOST/PATH.
set -euo pipefail
# shellcheck source=/dev/null
. "$(dirname "${BASH_SOURCE[0]}")/lib.sh"

name=$1 version=$2 folder=$3
machine=$(uname -m)
machine=${machine/aarch64/arm64}
arch=${machine/x86_64/amd64}

# programs: their paths in the folder. packages: those of conda-forge. files: those of the release.
# checksums: the file of the release that has the SHA-256; a % stands for the name of the checked file.
programs=("$name") packages=() files=()
case $name in
  kubernetes)
    programs=(node/kube{adm,ctl,let} pods/kube-{apiserver,controller-manager,proxy,scheduler})
    packages=(kubernetes-{client,node,server})
    release=dl.k8s.io/release/v$version/bin/linux/$arch files=("${programs[@]#*/}") checksums=%.sha256
    ;;
  kubectl)
    packages=(kubernetes-client)
    release=dl.k8s.io/release/v$version/bin/linux/$arch files=(kubectl) checksums=%.sha256
    ;;
  helm)
    packages=(kubernetes-helm)
    release=get.helm.sh files=("helm-v$version-linux-$arch.tar.gz") checksums=%.sha256sum
    ;;
  etcd) # conda-forge has only 3.4
    programs=(etcd etcdctl etcdutl)
    release=github.com/etcd-io/etcd/releases/download/v$version
    files=("etcd-v$version-linux-$arch.tar.gz") checksums=SHA256SUMS
    ;;
  crictl)
    release=github.com/kubernetes-sigs/cri-tools/releases/download/v$version
    files=("crictl-v$version-linux-$arch.tar.gz") checksums=%.sha256
    ;;
  actionlint)
    packages=(actionlint)
    release=github.com/rhysd/actionlint/releases/download/v$version
    files=("actionlint_${version}_linux_$arch.tar.gz") checksums=actionlint_${version}_checksums.txt
    ;;
  versitygw)
    release=github.com/versity/versitygw/releases/download/v$version
    files=("versitygw_v${version}_Linux_$machine.tar.gz") checksums=checksums.txt
    ;;
  age) programs=(age age-keygen) packages=(age) ;; # its releases have no file with checksums
  *) die 2 "download.sh knows no project $name" ;;
esac

work=$(mktemp -d "$folder.XXXXXX")
trap 'rm -rf "$work"' EXIT

refuse() {
  say "$name $version: $*"
  return 1
}

# micromamba checks the packages' checksums itself.
from_conda_forge() {
  ((${#packages[@]} > 0)) && command -v micromamba >/dev/null || return
  say "$name $version: asking conda-forge ..."
  limit 900 micromamba create --yes --quiet --no-deps --override-channels --channel conda-forge \
    --prefix "$work/conda" "${packages[@]/%/==$version}" >"$work/log" 2>&1 ||
    refuse "not from conda-forge: $(last_line "$work/log")" || return
  collect "$work/conda/bin"
}

fetch() {
  local url=${MAINSTAY_RELEASE_MIRROR:-https:/}/$release/$1
  curl --fail --silent --show-error --location --connect-timeout 10 --speed-limit 1000 --speed-time 30 \
    --max-time 900 --max-filesize 500000000 --output "$work/release/$1" "$url" 2>"$work/log" ||
    refuse "not from $url: $(last_line "$work/log")"
}

from_release() {
  local file list expected
  ((${#files[@]} > 0)) && mkdir "$work/release" || return
  for file in "${files[@]}"; do
    list=${checksums/\%/$file}
    say "$name $version: downloading $file ..."
    fetch "$list" && fetch "$file" || return
    expected=$(awk -v file="$file" 'NF == 1 || $2 == file {print $1}' "$work/release/$list")
    [[ $(sha256 <"$work/release/$file") == "$expected" ]] ||
      refuse "$file is not used: it does not have the SHA-256 that $list gives" || return
    [[ $file != *.tar.gz ]] || tar -xzf "$work/release/$file" -C "$work/release" --no-same-owner || return
  done
  collect "$work/release"
}

# Creates the folder if all programs are somewhere below $1.
collect() {
  local program found
  for program in "${programs[@]}"; do
    found=$(find "$1" -type f -name "${program#*/}" -print -quit)
    [[ -n $found ]] || refuse "the download has no ${program#*/}" || return
    mkdir -p "$(dirname "$work/out/$program")" && install -m 755 "$found" "$work/out/$program" || return
  done
  mv "$work/out" "$folder"
}

from_conda_forge || from_release || exit 1
