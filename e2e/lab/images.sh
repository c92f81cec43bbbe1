#!/usr/bin/env bash
# images.sh WHAT: provides images of the lab; setup.sh says what there is. An image is left alone when its label carries
# the digest of its recipe; the layers of an interrupted build are Docker's own cache.
set -euo pipefail
. "$(dirname "${BASH_SOURCE[0]}")/lib.sh"

KUBERNETES_VERSION=1.34.3
KUBERNETES_PREVIOUS=1.33.4
KUBERNETES_NEXT=1.37.3
GO_IMAGE="mainstay/lab-go:dev"
BIN="$ROOT/e2e/target/bin"
mkdir -p "$ROOT/e2e/target/lab"
work=$(mktemp -d "$ROOT/e2e/target/lab/work.XXXXXX")
trap 'rm -rf "$work"' EXIT

label() { docker image inspect -f "{{index .Config.Labels \"dev.mainstay.$2\"}}" "$1" 2>/dev/null || true; }

# build IMAGE DIR [option ...] [image it is made from ...]
#   --site FILE        a file of this site (CA, proxy): a change rebuilds this image, not those made from it
#   --before FUNCTION  called with the build context, only when a build is needed
#   --target STAGE, --build-arg NAME=VALUE, --label NAME=VALUE  as for docker build
build() {
  local image=$1 dir=$2 recipe context site="" before="" args=() ctx name v
  shift 2
  ctx="$work/${image//[\/:]/_}"
  mkdir -p "$ctx"
  cp -r "$LAB/$dir/." "$ctx"
  recipe=$(cd "$LAB/$dir" && sha256_of_files .)
  while (($#)); do
    case $1 in
      --site) cp "$2" "$ctx/"; site+=$(sha256 <"$2"); shift 2 ;;
      --before) before=$2; shift 2 ;;
      --target | --build-arg | --label) args+=("$1" "$2"); recipe+="$1 $2"; shift 2 ;;
      *) recipe+="$1 $(label "$1" recipe)"; shift ;;
    esac
  done
  recipe=$(sha256 <<<"$recipe")
  context=$(sha256 <<<"$recipe$site")
  if [[ $(label "$image" context) == "$context" ]]; then
    say "image $image: up to date"
  else
    [[ -z $before ]] || "$before" "$ctx"
    chmod -R u=rwX,go=rX "$ctx" # the image must not depend on the umask
    for v in http_proxy https_proxy no_proxy HTTP_PROXY HTTPS_PROXY NO_PROXY; do
      [[ -z ${!v:-} ]] || args+=(--build-arg "$v")
    done
    step "build image $image" limit 3000 docker build ${args[@]+"${args[@]}"} \
      --label "dev.mainstay.recipe=$recipe" --label "dev.mainstay.context=$context" -t "$image" "$ctx"
  fi
  rm -rf "$ctx"
}

site_files() {
  local v
  if [[ -s $HOST_CA ]]; then cp -L "$HOST_CA" "$work/ca-certificates.crt"; else : >"$work/ca-certificates.crt"; fi
  : >"$work/go.env"
  for v in GOPROXY GOSUMDB GONOSUMDB GOPRIVATE GOINSECURE; do
    [[ -z ${!v:-} ]] || echo "$v=${!v}" >>"$work/go.env"
  done
}

# build_with_go IMAGE DIR [as for build ...]
build_with_go() {
  build "$GO_IMAGE" go --site "$work/ca-certificates.crt" --site "$work/go.env"
  build "$@" "$GO_IMAGE"
}

# An image with a project's programs in /out. They are built only if they cannot be downloaded.
#   programs IMAGE NAME VERSION DIR [as for build ...]
programs() {
  local image=$1 name=$2 version=$3 mark=(--label "dev.mainstay.programs=$2 $3")
  shift 3
  if [[ $(label "$image" programs) == "$name $version" ]]; then
    say "image $image: up to date"
  elif bash "$LAB/download.sh" "$name" "$version" "$work/out"; then
    build "$image" downloaded "${mark[@]}" --before take_download
  else
    say "$name $version is built from its Go modules, which takes minutes; Docker keeps the result"
    build_with_go "$image" "$@" "${mark[@]}" --build-arg "VERSION=$version"
  fi
}

take_download() { mv "$work/out" "$1"; }

# tool IMAGE NAME VERSION GO-PACKAGE [VARIABLE WITH ITS VERSION]
tool() { programs "$1" "$2" "$3" go-install --build-arg "PACKAGE=$4" --build-arg "VARIABLE=${5:-}"; }

# helm_image IMAGE VERSION
helm_image() {
  local module=helm.sh/helm/v${2%%.*}
  tool "$1" helm "$2" "$module/cmd/helm" "$module/internal/version.version"
}

# Programs for the host are taken out of the images, so their versions are the cluster's.
#   copy_program IMAGE PATH [NAME ON THE HOST]
copy_program() {
  local name=${3:-${2##*/}} recipe id
  recipe=$(label "$1" recipe)
  [[ ! -x $BIN/$name || $(cat "$BIN/.$name" 2>/dev/null) != "$recipe" ]] || return 0
  mkdir -p "$BIN"
  id=$(docker create "$1" none)
  docker cp --follow-link "$id:/out/$2" "$BIN/$name"
  docker rm "$id" >/dev/null
  echo "$recipe" >"$BIN/.$name"
}

# The images of the static pods travel inside the node image, under the names that kubeadm expects.
save_pods() {
  local kube etcd name names=() pods=mainstay/lab-pods:$tag
  read -r kube etcd < <(docker run --rm "$pods" sh -c 'echo $(cat /etc/lab/kubernetes.version /etc/lab/etcd.version)')
  for name in kube-apiserver:"$kube" kube-controller-manager:"$kube" kube-scheduler:"$kube" \
    kube-proxy:"$kube" etcd:"$etcd" pause:lab; do
    docker tag "$pods" "lab.invalid/$name"
    names+=("lab.invalid/$name")
  done
  [[ -z $own_etcd ]] || docker tag "$own_etcd" "lab.invalid/etcd:$etcd"
  docker save -o "$1/pods.tar" "${names[@]}"
  docker rmi "${names[@]}" >/dev/null
}

node_programs() {
  programs "mainstay/lab-kubernetes:$tag" kubernetes "$KUBERNETES_VERSION" kubernetes
  helm_image mainstay/lab-helm:dev 3.19.0
  programs mainstay/lab-etcd:dev etcd "$(sed -n 's|.*go.etcd.io/etcd/server/v3 v||p' "$LAB/etcd/go.mod")" etcd
  tool mainstay/lab-crictl:dev crictl 1.34.0 sigs.k8s.io/cri-tools/{cmd/crictl,pkg/version.Version}
}

node_packages() {
  build mainstay/lab-pods-packages:dev pods --target packages
  build mainstay/lab-node-packages:dev node --target packages
}

# nodes TAG [IMAGE OF ANOTHER ETCD]
nodes() {
  local tag=$1 own_etcd=${2:-} etcd_programs=${2:-mainstay/lab-etcd:dev}
  side_by_side node_programs node_packages
  build "mainstay/lab-pods:$tag" pods --build-arg "TAG=$tag" --build-arg "ETCD=$etcd_programs" \
    "mainstay/lab-kubernetes:$tag" "$etcd_programs"
  build "mainstay/lab-node:$tag" node --build-arg "TAG=$tag" --before save_pods \
    "mainstay/lab-pods:$tag" mainstay/lab-{helm,crictl}:dev
}

store_and_checks() {
  tool mainstay/lab-versitygw:dev versitygw 1.8.0 github.com/versity/versitygw/cmd/versitygw
  tool mainstay/lab-age:dev age 1.3.1 filippo.io/age/cmd/...
  tool mainstay/lab-actionlint:dev actionlint 1.7.12 github.com/rhysd/actionlint/cmd/actionlint
  build mainstay/lab-store:dev store mainstay/lab-{versitygw,age}:dev
  build_with_go mainstay/lab-checks:dev checks mainstay/lab-actionlint:dev
  copy_program mainstay/lab-versitygw:dev versitygw
  for name in age age-keygen; do copy_program mainstay/lab-age:dev "$name"; done
}

prometheus() { build mainstay/lab-prometheus:dev prometheus; }
old_nft() { build mainstay/lab-old-nft:dev old-nft; }

site_files
case $1 in
  nodes)
    nodes dev
    copy_program mainstay/lab-kubernetes:dev node/kubectl
    copy_program mainstay/lab-helm:dev helm
    for name in etcd etcdctl etcdutl; do copy_program mainstay/lab-etcd:dev "$name"; done
    ;;
  kubernetes)
    KUBERNETES_VERSION=${2:-}
    [[ ${2:-} =~ ^1\.[0-9]+\.[0-9]+$ ]] || die 2 "\"${2:-}\" is no version of Kubernetes. Name one like 1.31.14."
    nodes "$2"
    ;;
  kubernetes-previous)
    nodes dev
    KUBERNETES_VERSION=$KUBERNETES_PREVIOUS
    nodes "$KUBERNETES_PREVIOUS"
    build mainstay/lab-kubernetes-previous:dev kubernetes-previous --build-arg "TAG=$KUBERNETES_PREVIOUS" \
      "mainstay/lab-node:$KUBERNETES_PREVIOUS" mainstay/lab-kubernetes:dev
    ;;
  kubernetes-next)
    KUBERNETES_VERSION=$KUBERNETES_NEXT
    build_with_go mainstay/lab-etcd-next:dev etcd-next
    nodes next mainstay/lab-etcd-next:dev
    build_with_go mainstay/lab-node:containerd-next containerd-next mainstay/lab-node:next
    ;;
  prometheus-operator)
    prometheus
    build_with_go mainstay/lab-prometheus-operator:dev prometheus-operator mainstay/lab-prometheus:dev
    ;;
  test-tools) side_by_side store_and_checks prometheus old_nft ;;
  toolbox) build mainstay/toolbox:dev toolbox --site "$work/ca-certificates.crt" ;;
  ansible | browser | vm) build "mainstay/lab-$1:dev" "$1" ;;
  network-managers)
    build "mainstay/lab-$1:dev" "$1" --build-arg "MAINSTAY_IMAGE=$(docker image inspect -f '{{.Id}}' mainstay.invalid/mainstay:dev)"
    ;;
  kube-vip | peers | service-peers)
    build_with_go mainstay/lab-kube-vip:dev kube-vip
    [[ $1 != peers ]] || build mainstay/lab-kubeadm-document:dev kubeadm-document
    [[ $1 != service-peers ]] || build_with_go mainstay/lab-metallb:dev metallb
    ;;
  load-balancer-tests)
    nodes dev
    build_with_go mainstay/lab-agnhost:dev load-balancer-tests --target agnhost
    build_with_go mainstay/lab-load-balancer-tests:dev load-balancer-tests --target client mainstay/lab-kubernetes:dev
    build_with_go mainstay/lab-coredns:dev coredns
    ;;
  flux) build_with_go mainstay/lab-flux:dev flux ;;
  neighbours)
    nodes dev
    old_nft
    build mainstay/lab-neighbours:dev neighbours mainstay/lab-{node,old-nft}:dev
    build_with_go mainstay/lab-flannel:dev flannel mainstay/lab-pods-packages:dev
    build_with_go mainstay/lab-coredns:dev coredns
    ;;
  etcd-previous)
    nodes dev
    build_with_go mainstay/lab-etcd-previous:dev etcd-previous mainstay/lab-pods:dev
    build_with_go mainstay/lab-etcd-previous-tools:dev etcd-previous --target tools
    ;;
  helm4)
    helm_image mainstay/lab-helm4:dev 4.2.0
    copy_program mainstay/lab-helm4:dev helm helm4
    ;;
esac
