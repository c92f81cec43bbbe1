#!/usr/bin/env bash
# package.sh [jars|image]: builds Mainstay's jars from this checkout, its image from these jars, or by default both.
#   jars   compiles no tests and runs no linters; with the host's JDK 25, or else in the toolbox container
#   image  needs Docker and the base image
set -euo pipefail
# shellcheck source=/dev/null
. "$(dirname "${BASH_SOURCE[0]}")/lib.sh"
# shellcheck source=/dev/null
. "$ROOT/operator/images/platform.sh"

# with_jars COMMAND...: gives it the paths of all that the image takes from Maven.
with_jars() {
  "$@" operator/{agent,backup,controller}/target/unchecked/mainstay-*.jar operator/{backup,controller}/target/unchecked/lib
}

jars() {
  local stamp=operator/controller/target/unchecked/jars.sha256 sources
  sources=$(sha256_of_files e2e/lab/package.sh .mvn pom.xml {crds,operator/*}/{pom.xml,src/main})
  if [[ -f $stamp && $(cat "$stamp") == "$sources $(with_jars sha256_of_files 2>/dev/null)" ]]; then
    say "the operator's jars: up to date"
    return
  fi
  # Maven leaves the jars of earlier versions and of removed dependencies behind.
  with_jars rm -rf
  step "package the operator" bash "$LAB/run.sh" \
    ./mvnw -B -Dunchecked -Dmaven.test.skip -pl operator/agent,operator/backup,operator/controller -am package
  echo "$sources $(with_jars sha256_of_files)" >"$stamp"
}

image() {
  local name
  name=$(local_image)
  step "build Mainstay's image" bash operator/images/build.sh "$name"
  say "image $name: built for $(platform_of "$name")"
}

cd "$ROOT"
case ${1:-} in
  jars) jars ;;
  image) image ;;
  "")
    jars
    image
    ;;
  *) die 2 "package.sh cannot build \"$1\". Name jars or image, or nothing for both." ;;
esac
