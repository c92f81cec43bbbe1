#!/usr/bin/env bash
# Builds the image of all containers from this checkout and the jars that Maven has built.
#
#   build.sh [IMAGE]      default mainstay.invalid/mainstay:dev
#
# PLATFORM=linux/amd64 or linux/arm64 chooses the architecture. NO_CACHE=1 pulls the base, and installs Debian's packages anew.
# NO_AOT=1 leaves out the AOT caches, whose training can be too slow under emulation.
# ALLOW_UNTESTED=1 accepts other minor versions of keepalived and HAProxy.
set -euo pipefail

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# shellcheck source=/dev/null
source "$here/platform.sh"
# shellcheck source=operator/images/image.sh
source "$here/image.sh"

target=$here/../controller/target/unchecked
image=${1:-$(local_image)}
jar_in() { find "$1" -maxdepth 1 -name 'mainstay-*.jar' ! -name '*-sources.jar' 2>/dev/null | LC_ALL=C sort | tail -n 1 || true; }
jar=$(jar_in "$target") agent=$(jar_in "$here/../agent/target/unchecked") backup=$(jar_in "$here/../backup/target/unchecked")
if [[ -z $jar || -z $agent || -z $backup || ! -d $target/lib ]]; then
  echo "$image not built: a jar is missing. Run: bash e2e/lab/package.sh jars" >&2
  exit 1
fi
staged=$(mktemp -d)
trap 'rm -rf "$staged"' EXIT
cp "$here/Dockerfile" "$here/check-versions.sh" "$here/train-backup.sh" "$staged/"
cp -r "$here/dataplane" "$staged/dataplane"
cp -r "$target/lib" "$staged/lib"
cp "$jar" "$staged/mainstay-operator.jar"
cp "$agent" "$staged/mainstay-agent.jar"
mkdir "$staged/backup"
cp -r "$here/../backup/target/unchecked/lib" "$staged/backup/lib"
cp "$backup" "$staged/backup/mainstay-backup.jar"
# What the training is made of; it is compiled in the build and stays out of the image.
tests=$here/../controller/src/test training=$staged/training/src/test
mkdir -p "$training/java" "$training/resources"
cp "$tests"/java/dev/mainstay/operator/training/*.java \
  "$here"/../protocol/src/test/java/dev/mainstay/operator/testing/FreePorts.java \
  "$tests"/java/dev/mainstay/operator/etcd/client/{FakeEtcd,FakeMetrics,FakeMetricsPort,TestTls}.java "$training/java/"
cp -r "$tests/resources/etcd-tls" "$training/resources/"
build "$image" "$staged"
