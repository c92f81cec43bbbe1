#!/usr/bin/env bash
# Builds the lab's images; with "toolbox" the container with JDK 25, with "kube-vip" that program, with "peers" what the
# benchmark measures beside Mainstay, with "etcd-previous" the etcd that is upgraded, with "browser" Chromium, with "helm4"
# that program, with "kubernetes VERSION" the nodes of another version, with "service-peers" kube-vip and MetalLB, with
# "load-balancer-tests" Kubernetes' own tests and CoreDNS. An image is left alone when its label carries the digest of its
# recipe; the layers of an interrupted build are Docker's own cache.
set -euo pipefail
. "$(dirname "${BASH_SOURCE[0]}")/lib.sh"

NODE_IMAGE="mainstay/lab-node:dev"
PODS_IMAGE="mainstay/lab-pods:dev"
STORE_IMAGE="mainstay/lab-store:dev"
BIN="$ROOT/e2e/target/bin"
mkdir -p "$ROOT/e2e/target/lab"
work=$(mktemp -d "$ROOT/e2e/target/lab/work.XXXXXX")
trap 'rm -rf "$work"' EXIT

label() { docker image inspect -f "{{index .Config.Labels \"dev.mainstay.$2\"}}" "$1" 2>/dev/null || true; }

digest() { sha256sum | cut -c1-64; }

# build IMAGE DIR [option ...] [image it is made from ...]
#   --site FILE        a file of this site (CA, proxy): a change rebuilds this image, not those made from it
#   --before FUNCTION  called with the build context, only when a build is needed
#   --target STAGE, --build-arg NAME=VALUE  as for docker build
build() {
  local image=$1 dir=$2 recipe context site="" before="" args=() ctx name v
  shift 2
  ctx="$work/${image//[\/:]/_}"
  mkdir -p "$ctx"
  cp -r "$LAB/$dir/." "$ctx"
  recipe=$(cd "$LAB/$dir" && find . -type f | LC_ALL=C sort | xargs sha256sum)
  while (($#)); do
    case $1 in
      --site) cp "$2" "$ctx/"; site+=$(digest <"$2"); shift 2 ;;
      --before) before=$2; shift 2 ;;
      --target | --build-arg) args+=("$1" "$2"); recipe+="$1 $2"; shift 2 ;;
      *) recipe+="$1 $(label "$1" recipe)"; shift ;;
    esac
  done
  recipe=$(digest <<<"$recipe")
  context=$(digest <<<"$recipe$site")
  if [[ $(label "$image" context) == "$context" ]]; then
    say "image $image: up to date"
  else
    [[ -z $before ]] || step "$before" "$before" "$ctx"
    for v in http_proxy https_proxy no_proxy HTTP_PROXY HTTPS_PROXY NO_PROXY; do
      [[ -z ${!v:-} ]] || args+=(--build-arg "$v")
    done
    step "build image $image" timeout "${TIMEOUT:-1200}" docker build ${args[@]+"${args[@]}"} \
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

# The images of the static pods travel inside the node image, under the names that kubeadm expects.
save_pods() {
  local kube etcd name names=()
  read -r kube etcd < <(docker run --rm "$PODS_IMAGE" sh -c 'echo $(cat /etc/lab/kubernetes.version /etc/lab/etcd.version)')
  for name in kube-apiserver:"$kube" kube-controller-manager:"$kube" kube-scheduler:"$kube" \
    kube-proxy:"$kube" etcd:"$etcd" pause:lab; do
    docker tag "$PODS_IMAGE" "lab.invalid/$name"
    names+=("lab.invalid/$name")
  done
  docker save -o "$1/pods.tar" "${names[@]}"
  docker rmi "${names[@]}"
}

# copy_programs IMAGE NAME[:NAME ON THE HOST] ...
copy_programs() {
  local id name
  id=$(docker create "$1")
  shift
  for name; do
    docker cp "$id:/usr/local/bin/${name%:*}" "$BIN/${name#*:}"
  done
  docker rm "$id" >/dev/null
}

# The label of the node image also changes with the image of the pods.
tools_context() { echo "$(label "$NODE_IMAGE" context) $(label "$STORE_IMAGE" context)"; }

tools_are_current() {
  local name
  for name in kubectl helm etcd etcdctl etcdutl versitygw age age-keygen; do
    [[ -x $BIN/$name ]] || return 1
  done
  [[ $(cat "$BIN/.context" 2>/dev/null || true) == "$(tools_context)" ]]
}

# Programs for the host: taken out of the images, so their versions are the cluster's.
copy_tools() {
  mkdir -p "$BIN"
  copy_programs "$NODE_IMAGE" kubernetes:kubectl helm # in the image, kubectl is a link to kubernetes
  copy_programs "$PODS_IMAGE" etcd etcdctl etcdutl
  copy_programs "$STORE_IMAGE" versitygw age age-keygen
  tools_context >"$BIN/.context"
}

if [[ ${1:-} == toolbox ]]; then
  site_files
  build mainstay/toolbox:dev toolbox --site "$work/ca-certificates.crt"
  exit 0
fi

if [[ ${1:-} == kube-vip || ${1:-} == peers ]]; then
  site_files
  build mainstay/lab-go:dev go --site "$work/ca-certificates.crt" --site "$work/go.env"
  build mainstay/lab-kube-vip:dev kube-vip mainstay/lab-go:dev
  [[ $1 == kube-vip ]] || build mainstay/lab-kubeadm-document:dev kubeadm-document
  exit 0
fi

if [[ ${1:-} == service-peers ]]; then
  site_files
  build mainstay/lab-go:dev go --site "$work/ca-certificates.crt" --site "$work/go.env"
  build mainstay/lab-kube-vip:dev kube-vip mainstay/lab-go:dev
  build mainstay/lab-metallb:dev metallb mainstay/lab-go:dev
  exit 0
fi

if [[ ${1:-} == load-balancer-tests ]]; then
  [[ -n $(label mainstay/lab-kubernetes:dev recipe) ]] || die 3 "the image mainstay/lab-kubernetes:dev is missing. Run: make lab"
  from=(load-balancer-tests mainstay/lab-go:dev mainstay/lab-kubernetes:dev)
  TIMEOUT=3000 build mainstay/lab-agnhost:dev "${from[@]}" --target agnhost
  TIMEOUT=3000 build mainstay/lab-load-balancer-tests:dev "${from[@]}" --target client
  build mainstay/lab-coredns:dev coredns mainstay/lab-go:dev
  exit 0
fi

if [[ ${1:-} == browser ]]; then
  build mainstay/lab-browser:dev browser
  exit 0
fi

if [[ ${1:-} == etcd-previous ]]; then
  [[ -n $(label mainstay/lab-pods:dev recipe) ]] || die 3 "the image mainstay/lab-pods:dev is missing. Run: make lab"
  site_files
  build mainstay/lab-go:dev go --site "$work/ca-certificates.crt" --site "$work/go.env"
  build mainstay/lab-etcd-previous:dev etcd-previous mainstay/lab-go:dev mainstay/lab-pods:dev
  build mainstay/lab-etcd-previous-tools:dev etcd-previous --target tools mainstay/lab-go:dev
  exit 0
fi

if [[ ${1:-} == helm4 ]]; then
  site_files
  build mainstay/lab-go:dev go --site "$work/ca-certificates.crt" --site "$work/go.env"
  build mainstay/lab-helm4:dev helm4 mainstay/lab-go:dev
  mkdir -p "$ROOT/e2e/target/bin"
  id=$(docker create mainstay/lab-helm4:dev)
  docker cp "$id:/helm" "$ROOT/e2e/target/bin/helm4"
  docker rm "$id" >/dev/null
  exit 0
fi

if [[ ${1:-} == kubernetes ]]; then
  version=${2:-}
  [[ $version =~ ^1\.[0-9]+\.[0-9]+$ ]] || die 2 "\"$version\" is no version of Kubernetes. Name one like 1.31.14."
  [[ -n $(label "$NODE_IMAGE" recipe) ]] || die 3 "the image $NODE_IMAGE is missing. Run: make lab"
  from=(version --build-arg "VERSION=$version" mainstay/lab-go:dev "$PODS_IMAGE" "$NODE_IMAGE")
  PODS_IMAGE=mainstay/lab-pods:$version
  TIMEOUT=3000 build "$PODS_IMAGE" "${from[@]}" --target pods
  TIMEOUT=3000 build "mainstay/lab-node:$version" "${from[@]}" --target node --before save_pods
  exit 0
fi

if [[ -z $(label mainstay/lab-kubernetes:dev recipe) ]]; then
  say "first run: Kubernetes is built from its Go modules, about 6 minutes on two cores; Docker keeps the result"
fi
site_files
build mainstay/lab-go:dev go --site "$work/ca-certificates.crt" --site "$work/go.env"
TIMEOUT=3000 build mainstay/lab-kubernetes:dev kubernetes mainstay/lab-go:dev
build mainstay/lab-etcd:dev etcd mainstay/lab-go:dev
build mainstay/lab-prometheus:dev prometheus
build mainstay/lab-checks:dev checks mainstay/lab-go:dev
build "$STORE_IMAGE" store mainstay/lab-go:dev
build mainstay/lab-pods:dev pods mainstay/lab-go:dev mainstay/lab-etcd:dev mainstay/lab-kubernetes:dev
build "$NODE_IMAGE" node --before save_pods mainstay/lab-pods:dev
tools_are_current || step "copy programs to e2e/target/bin" copy_tools
