#!/usr/bin/env bash
# bash e2e/lab/main.sh CLASS ARGS...: runs a main class of e2e or e2e/bench with JDK 25, compiled when needed.
set -euo pipefail
. "$(dirname "${BASH_SOURCE[0]}")/lib.sh"

if [[ ${MAINSTAY_IN_RUN:-} != 1 ]]; then
  MAINSTAY_IN_RUN=1 exec bash "$LAB/run.sh" bash "$LAB/main.sh" "$@"
fi
unset MAINSTAY_IN_RUN

cd "$ROOT"
module=e2e
[[ $1 != dev.mainstay.e2e.bench.* ]] || module=e2e/bench
# The toolbox has another home, so the jars have other paths there.
name=classpath-$(cksum <<<"$HOME" | cut -d' ' -f1)
classpath=$module/target/unchecked/$name
sources=({crds,e2e,"$module"}/{src/main,pom.xml} pom.xml)
if [[ ! -s $classpath || -n $(find "${sources[@]}" -newer "$classpath" -print -quit) ]]; then
  step "compile $module" ./mvnw -B -pl "$module" -am -Dunchecked compile dependency:build-classpath \
    -Dmdep.outputFile="target/unchecked/$name" -Dmdep.regenerateFile -Dmdep.includeScope=runtime
fi
export TESTCONTAINERS_RYUK_DISABLED=true TESTCONTAINERS_HOST_OVERRIDE=127.0.0.1
exec "$JAVA_HOME/bin/java" --enable-native-access=ALL-UNNAMED -cp "$module/target/unchecked/classes:$(cat "$classpath")" "$@"
