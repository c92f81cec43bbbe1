#!/usr/bin/env bash
# Makes chart and image of the previous version, for the test that upgrades from it: the chart in
# e2e/target/lab/previous, the image as mainstay/mainstay:previous.
#   previous.sh [COMMIT]     without one, the last release; before the first one, a commit before it
set -euo pipefail
. "$(dirname "${BASH_SOURCE[0]}")/lib.sh"

cd "$ROOT"
commit=${1:-$(git describe --tags --abbrev=0 --match 'v*' HEAD^ 2>/dev/null || echo a90f22d9)}
git cat-file -e "$commit^{commit}" 2>/dev/null || die 3 "this clone has no commit $commit. Run: git fetch --unshallow --tags"
folder=$ROOT/e2e/target/lab/previous
if [[ $(cat "$folder/commit" 2>/dev/null || true) == "$commit" ]] && docker image inspect mainstay/mainstay:previous >/dev/null 2>&1; then
  say "previous version $commit: up to date"
  exit 0
fi
rm -rf "$folder"
mkdir -p "$folder"
git archive "$commit" | tar -x -C "$folder"
cd "$folder"
modules=:mainstay-operator
[[ ! -d operator/backup ]] || modules+=,operator/backup
options=(-DskipTests -Dspotless.check.skip)
# The jars must be where the build.sh of that commit looks for them.
if grep -q target/unchecked operator/images/build.sh; then options=(-Dunchecked -Dmaven.test.skip); fi
step "package the previous version" bash "$LAB/run.sh" ./mvnw -B -pl "$modules" -am "${options[@]}" package
step "build its image" bash operator/images/build.sh mainstay/mainstay:previous
echo "$commit" >commit
