#!/usr/bin/env bash
# manifest.sh IMAGE VIRTUAL_IP [VALUES [DIRECTORY]]: writes the default installation as two files for kubectl. It asks no cluster.
# manifest.sh --release CHART PREFIX: the same for release.sh, with that chart's image and the placeholder VIRTUAL_IP.
# The status is 3 if there is no Helm.
set -euo pipefail
export LC_ALL=C

cd "$(dirname "${BASH_SOURCE[0]}")/../.."
namespace=mainstay-system

refuse() {
  echo "$*" >&2
  echo "Example: make manifest IMAGE=registry.example.com/mainstay:1.2.3 VIRTUAL_IP=192.0.2.100" >&2
  exit 2
}

# Adds the chart's values for this image to options.
use_image() {
  local name='^([a-z0-9][a-z0-9._-]*(:[0-9]+)?(/[a-z0-9][a-z0-9._-]*)+)(:([A-Za-z0-9_][A-Za-z0-9._-]{0,127}))?(@(sha256:[0-9a-f]{64}))?$'
  [[ -n $1 ]] || refuse "IMAGE is not set. Name the image that make push or make bundle has printed."
  [[ $1 =~ $name ]] ||
    refuse "IMAGE \"$1\" is no name of an image. Write REGISTRY/NAME:TAG or REGISTRY/NAME@sha256:DIGEST, without https://," \
      "and with capitals only in the tag."
  local repository=${BASH_REMATCH[1]} tag=${BASH_REMATCH[5]} digest=${BASH_REMATCH[7]}
  [[ -n $tag$digest ]] || refuse "IMAGE \"$1\" has no tag. Add the one that you have pushed, or a digest."
  options+=(--set-string "image.repository=$repository")
  [[ -z $tag ]] || options+=(--set-string "image.tag=$tag")
  [[ -z $digest ]] || options+=(--set-string "operator.image.digest=$digest,dataplane.image.digest=$digest")
}

# The CRD has the exact rules. But it sees the address only when the cluster is half made, so the usual mistakes end here.
check_address() {
  local byte='(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])' group='(0|[1-9a-f][0-9a-f]{0,3})'
  local ipv4="^$byte(\\.$byte){3}\$" ipv6="^$group(:$group){7}\$" colons=${1//[^:]/}
  local shortened="^($group(:$group)*)?::($group(:$group)*)?\$"
  local special='^(0\.0\.0\.0$|127\.|169\.254\.|2(2[4-9]|3[0-9])\.|255\.255\.255\.255$|::1?$|::ffff:|fe[89ab].:|ff..:)'
  [[ -n $1 ]] || refuse "VIRTUAL_IP is not set. Choose a free address of the control-plane nodes' subnet."
  [[ $1 =~ $ipv4 || ($1 =~ $ipv6 && :$1: != *:0:0:*) || ($1 =~ $shortened && ${#colons} -le 7) ]] ||
    refuse "VIRTUAL_IP \"$1\" is no IP address in its usual form. Write one address, without prefix length, port or" \
      "leading zeros. Write an IPv6 address in lower case and shortened, such as 2001:db8::100."
  [[ ! $1 =~ $special ]] ||
    refuse "VIRTUAL_IP \"$1\" is a special address, such as loopback, link-local or multicast. Choose a free address of" \
      "the control-plane nodes' subnet."
}

options=(--namespace "$namespace")
if [[ ${1:-} == --release ]]; then
  chart=$2 prefix=$3 address=VIRTUAL_IP values=
else
  chart=helm/mainstay prefix=${4:-dist/manifests}/mainstay address=${2:-} values=${3:-}
  use_image "${1:-}"
  check_address "$address"
  if [[ -n $values ]]; then
    [[ -f $values && -r $values ]] ||
      refuse "VALUES \"$values\" is no file that can be read. Name one file with values of the chart, or leave VALUES out."
    options+=(--values "$values")
  fi
fi

if ! helm=$(PATH=$PATH:$PWD/e2e/target/bin command -v helm); then
  echo "The program helm is not on the PATH, and it renders the chart. Install Helm 3.14 or later." >&2
  exit 3
fi
# Without a cluster, Helm assumes the Kubernetes of its own build, which may be too old for the chart.
kubernetes=$(sed -n 's/^kubeVersion: ">=\([0-9.]*\).*/\1/p' "$chart/Chart.yaml")
if ! objects=$("$helm" template mainstay "$chart" --kube-version "$kubernetes" "${options[@]}"); then
  refuse "Helm could not render the chart, so nothing was written. Correct what it names above${values:+ in VALUES \"$values\"}."
fi

directory=$(dirname "$prefix")
{ mkdir -p "$directory" && [[ -w $directory ]]; } ||
  refuse "DIRECTORY \"$directory\" cannot be written. Name another one, or leave DIRECTORY out."
cat >"$prefix-operator.yaml" <<TEXT
# Mainstay's namespace, CRDs and operator. Apply this file first, with kubectl apply --server-side.
# Do not use it with kubectl delete, which would also remove what the virtual IPs need. See docs/install.md#plain-manifests.
apiVersion: v1
kind: Namespace
metadata:
  name: $namespace
  labels:
    pod-security.kubernetes.io/enforce: privileged
$objects
TEXT
{
  echo "# Apply this file when the CRDs of ${prefix##*/}-operator.yaml are established. See docs/install.md#plain-manifests."
  sed "s/VIRTUAL_IP/$address/" "$chart/samples/mainstay.yaml"
} >"$prefix-resources.yaml"
echo "Wrote $prefix-operator.yaml and $prefix-resources.yaml. docs/install.md#plain-manifests says how to apply them."
