#!/usr/bin/env bash
# bundle.sh [FILE] [IMAGE]: writes the image into a file, for nodes without a registry.
set -euo pipefail

cd "$(dirname "${BASH_SOURCE[0]}")/../.."
# shellcheck source=/dev/null
. operator/images/platform.sh
image=${2:-$(local_image)}
file=${1:-operator/target/mainstay-image.tar}
mkdir -p "$(dirname "$file")"
docker save -o "$file" "$image" || {
  echo "The image cannot be saved. If it is missing, run: make images${PLATFORM:+ PLATFORM=$PLATFORM}" >&2
  exit 1
}

cat <<TEXT
$file has the image for $(platform_of "$image") ($(du -h "$file" | cut -f1)). On each control-plane node:
  ctr -n k8s.io images import $(basename "$file")
or, with CRI-O:
  skopeo copy docker-archive:$(basename "$file") containers-storage:$image
Then follow docs/install.md, with this option for the image:
  --set-string image.repository=${image%:*},image.tag=${image##*:}
TEXT
