#!/usr/bin/env bash
# release.sh VERSION REGISTRY [PARENT]: writes everything that a release needs into dist/, or PARENT/dist/. Nothing is pushed.
set -euo pipefail

cd "$(dirname "${BASH_SOURCE[0]}")/../.."
# shellcheck source=/dev/null
. operator/images/platform.sh
version=${1:-} registry=${2:-} dist=${3:-.}/dist
registry=${registry%/}
if [[ ! $version =~ ^[0-9]+\.[0-9]+\.[0-9]+(-[0-9A-Za-z.]+)?$ || -z $registry ]]; then
  echo "Example: make release VERSION=1.2.3 REGISTRY=ghcr.io/example" >&2
  exit 2
fi
notes=$(awk -v v="$version" '/^## / {on = ($2 == v)} on && !/^## /' CHANGELOG.md)
if [[ -z ${notes//[[:space:]]/} ]]; then
  echo "CHANGELOG.md has no section \"## $version\". Rename \"Unreleased\" to it." >&2
  exit 1
fi
image=$registry/mainstay:$version
make --no-print-directory images
built=$(local_image)
arch=$(docker image inspect -f '{{.Architecture}}' "$built")

rm -rf "$dist"
mkdir -p "$dist"
staged=$(mktemp -d)
trap 'rm -rf "$staged"' EXIT

echo "image"
docker tag "$built" "$image"
bash operator/images/bundle.sh "$staged/image.tar" "$image" >/dev/null
gzip -1 <"$staged/image.tar" >"$dist/mainstay-$version-image-$arch.tar.gz"
docker run --rm --entrypoint dpkg-query "$built" -W -f '${Package} ${Version}\n' \
  >"$dist/mainstay-$version-debian-packages-$arch.txt"
# The Java runtime is a part of this package, made with jlink.
docker run --rm --entrypoint cat "$built" /opt/java/debian-package \
  >>"$dist/mainstay-$version-debian-packages-$arch.txt"

echo "chart"
cp -r helm/mainstay "$staged/mainstay"
sed -i "s/^version: .*/version: $version/; s/^appVersion: .*/appVersion: \"$version\"/" "$staged/mainstay/Chart.yaml"
sed -i "s|^    repository: \"\"|    repository: $registry/mainstay|; s/^    tag: \"\"/    tag: \"$version\"/" \
  "$staged/mainstay/values.yaml"
sed -i -E "/^. .(operator|dataplane).image.repository/s|\"\"|\"$registry/mainstay\"|; /^. .(operator|dataplane).image.tag/s/\"\"/\"$version\"/" \
  "$staged/mainstay/README.md"
tar -C "$staged" --sort=name --owner=0 --group=0 --numeric-owner -czf "$dist/mainstay-$version.tgz" mainstay

echo "manifests"
status=0
bash operator/images/manifest.sh --release "$staged/mainstay" "$dist/mainstay-$version" >/dev/null || status=$?
# Only these two files need Helm. A machine without it gets the others, and a warning at the end.
((status == 0 || status == 3)) || exit "$status"

echo "manual"
tar --sort=name --owner=0 --group=0 --numeric-owner -czf "$dist/mainstay-$version-docs.tar.gz" \
  CHANGELOG.md SECURITY.md docs support

for crd in crds/generated/*.yaml; do
  echo ---
  cat "$crd"
done >"$dist/mainstay-$version-crds.yaml"

echo "list of the Java libraries"
bash e2e/lab/run.sh ./mvnw -B -ntp -q -pl operator/controller,operator/backup -am -DskipTests package \
  org.cyclonedx:cyclonedx-maven-plugin:2.9.3:makeBom -DoutputFormat=json -DoutputName=bom -DincludeTestScope=false </dev/null
# The POM has another version if this is a release candidate.
with_version() {
  sed -E -e "s#(pkg:maven/dev\.mainstay/[^@]*@)[^?\"]*#\1$version#" \
    -e "/\"group\" : \"dev\.mainstay\"/,/\"version\"/ s/(\"version\" : \")[^\"]*/\1$version/" "$1"
}
with_version operator/controller/target/bom.json >"$dist/mainstay-$version-sbom.json"
with_version operator/backup/target/bom.json >"$dist/mainstay-$version-backup-sbom.json"

printf '%s\n' "$notes" | sed '1{/^$/d}' >"$dist/RELEASE_NOTES.md"
cat >"$dist/INSTALL.md" <<TEXT
# Install Mainstay $version

In a folder that has only this release, check the files, and unpack the chart and the manual:

    sha256sum -c --ignore-missing SHA256SUMS
    mkdir helm && tar -xzf mainstay-$version.tgz -C helm
    tar -xzf mainstay-$version-docs.tar.gz

If the release has \`SHA256SUMS.bundle\`, first check that signature: see "Verify a release" in the repository's docs/install.md.

The nodes need the image \`$image\`. If they cannot pull it, push it to a registry of yours:

    docker load -i mainstay-$version-image-ARCH.tar.gz
    docker tag $image REGISTRY/mainstay:$version
    docker push REGISTRY/mainstay:$version

Without a registry, on each control-plane node instead:

    gunzip -c mainstay-$version-image-ARCH.tar.gz | ctr -n k8s.io images import -

ARCH is amd64 or arm64. CRI-O has no ctr: see docs/install.md.

**To install**, follow docs/install.md in this folder, without \`make push\`. \`image.repository\` is
\`$registry/mainstay\`, or \`REGISTRY/mainstay\` if you have pushed the image.

**To upgrade**, read CHANGELOG.md for each version after yours. This command keeps your other values, so push the image to
the repository that your pods use now:

    helm upgrade mainstay helm/mainstay --namespace mainstay-system --reset-then-reuse-values --set-string image.tag=$version

The chart contains the CRDs. To manage them yourself, apply \`mainstay-$version-crds.yaml\` with
\`kubectl apply --server-side\` first, and add \`--set crds.enabled=false\`.
TEXT
((status != 0)) || cat >>"$dist/INSTALL.md" <<TEXT

**Without Helm**, write these two files, with your virtual IP in place of 172.30.0.100, and follow docs/install.md#plain-manifests from
"Apply them in this order". If you have pushed the image, set \`image\` to its new name:

    image=$image
    sed "s|$image|\$image|g" mainstay-$version-operator.yaml >mainstay-operator.yaml
    sed 's/VIRTUAL_IP/172.30.0.100/' mainstay-$version-resources.yaml >mainstay-resources.yaml
TEXT
(cd "$dist" && sha256sum -- * >"$staged/sums" && mv "$staged/sums" SHA256SUMS)
ls -lh "$dist"
((status == 0)) || echo "WARNING: this release lacks the plain manifests, because helm is not on the PATH. Install it, and run this again." >&2
