#!/usr/bin/env bash
# push.sh [--check] REGISTRY [TAG]: pushes the image, for example to registry.example.com/mainstay, and prints the
# command that installs it. The default tag is the commit of this checkout. --check only checks the arguments.
set -euo pipefail

cd "$(dirname "${BASH_SOURCE[0]}")"
# shellcheck source=/dev/null
. ./platform.sh
only_check=false
if [[ ${1:-} == --check ]]; then
  only_check=true
  shift
fi
registry=${1:-}
registry=${registry%/}
if [[ -z $registry ]]; then
  echo "No registry is named. Example: make push REGISTRY=registry.example.com" >&2
  exit 2
fi
tag=${2:-$(git describe --always --dirty 2>/dev/null || echo dev)}
name='^([A-Za-z0-9][A-Za-z0-9._-]*|\[[0-9A-Fa-f:]+\])(:[0-9]+)?(/[[:lower:]0-9][[:lower:]0-9._-]*)+:[A-Za-z0-9_][A-Za-z0-9._-]*$'
if ! [[ $registry/mainstay:$tag =~ $name ]]; then
  echo "\"$registry/mainstay:$tag\" is no name of an image. REGISTRY has no https:// and no capitals in its path;" \
    "TAG has letters, digits and ._- only. Example: make push REGISTRY=registry.example.com TAG=1" >&2
  exit 2
fi
check_platform
if $only_check; then
  [[ ${registry%%/*} =~ [.:]|^localhost$ ]] ||
    echo "WARNING: Docker takes \"$registry\" for an account on Docker Hub. If it is a host, add its domain or port." >&2
  exit 0
fi

image=$(local_image)
if ! built=$(platform_of "$image"); then
  echo "There is no image $image yet. Run: make images${PLATFORM:+ PLATFORM=$PLATFORM}" >&2
  exit 1
fi
docker tag "$image" "$registry/mainstay:$tag"
docker push "$registry/mainstay:$tag"

cat <<TEXT

Pushed $registry/mainstay:$tag for $built. PLATFORM chooses linux/amd64 or linux/arm64.
Install it, with your virtual IP in place of 172.30.0.100 (docs/install.md has the steps before and after):
  helm install mainstay helm/mainstay --namespace mainstay-system --create-namespace \\
    --set-string image.repository=$registry/mainstay,image.tag=$tag
  kubectl label --overwrite namespace mainstay-system pod-security.kubernetes.io/enforce=privileged
  sed 's/VIRTUAL_IP/172.30.0.100/' helm/mainstay/samples/mainstay.yaml >mainstay.yaml
  kubectl apply -f mainstay.yaml
Or upgrade to it, which keeps your other values:
  helm upgrade mainstay helm/mainstay --namespace mainstay-system --reset-then-reuse-values \\
    --set-string image.repository=$registry/mainstay,image.tag=$tag
TEXT
