#!/usr/bin/env bash
# Makes chart and image of the version from which OperatorUpgradeE2E upgrades: the chart below
# e2e/target/lab/previous, the image as mainstay.invalid/mainstay:previous-COMMIT.
# MAINSTAY_PREVIOUS names a version of e2e/versions.txt, a commit or a tag. The default is the last version there.
set -euo pipefail
# shellcheck source=/dev/null
. "$(dirname "${BASH_SOURCE[0]}")/lib.sh"

# edit FILE SED-SCRIPT
edit() { [[ ! -f $1 ]] || sed -i "$2" "$1"; }

package() {
  local modules=:mainstay-operator
  [[ ! -d operator/backup ]] || modules+=,operator/agent,operator/backup
  if ! grep -q '<id>unchecked</id>' pom.xml; then
    # These commits have no switch for the linters, and need the jar of the tests even if it is empty.
    edit pom.xml '/-Xplugin:ErrorProne/d'
    edit operator/protocol/pom.xml 's#</goals>#&<configuration><skip>false</skip></configuration>#'
  fi
  bash "$LAB/run.sh" ./mvnw -B -pl "$modules" -am -Dunchecked -Dmaven.test.skip -Dspotless.check.skip package
}

cd "$ROOT"
wanted=${MAINSTAY_PREVIOUS:-$(awk '/^[0-9]/ {last = $1} END {print last}' e2e/versions.txt)}
listed=$(awk -v version="$wanted" '$1 == version {print $2}' e2e/versions.txt)
commit=$(git rev-parse --quiet --verify "${listed:-$wanted}^{commit}") ||
  die 3 "this clone does not have $wanted. Compare MAINSTAY_PREVIOUS with e2e/versions.txt, or run: git fetch --unshallow"
image=mainstay.invalid/mainstay:previous-${commit:0:8}
folder=$ROOT/e2e/target/lab/previous
rm -rf "$folder"
mkdir -p "$folder"
git archive "$commit" | tar -x -C "$folder"
cd "$folder"
if docker image inspect "$image" >/dev/null 2>&1; then
  say "image $image: up to date"
else
  step "package the previous version" package
  step "build its image" bash operator/images/build.sh "$image"
fi
echo "${commit:0:8}" >commit
sed -n "s/ ${commit:0:8}\$//p" "$ROOT/e2e/versions.txt" >version
