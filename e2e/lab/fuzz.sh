#!/usr/bin/env bash
# bash e2e/lab/fuzz.sh SECONDS [TARGET...]: runs Jazzer on each class TARGETFuzzer, one at a time; by default on all.
set -euo pipefail
# shellcheck source=/dev/null
. "$(dirname "${BASH_SOURCE[0]}")/lib.sh"

# run.sh is only for a machine without a JDK, because it raises the priority, and a fuzzer takes all the CPU it gets.
JAVA_HOME=$(bash "$LAB/jdk.sh") || exec bash "$LAB/run.sh" bash "$LAB/fuzz.sh" "$@"
export JAVA_HOME
cd "$ROOT"

seconds=${1:-}
[[ $seconds =~ ^[1-9][0-9]*$ ]] || die 2 "DURATION is '$seconds'. Give the seconds for each target, such as 120."
shift
sources=$(find operator/*/src/test/java -name '*Fuzzer.java' | sort)
all=$(sed 's|.*/||; s|Fuzzer.java$||' <<<"$sources" | xargs)
read -ra targets <<<"${*:-$all}"
for target in "${targets[@]}"; do
  [[ " $all " == *" $target "* ]] || die 2 "There is no TARGET '$target'. Choose from: $all."
done

# Arguments: the target's source file, and the folder for its inputs.
fuzz() (
  class=${1#*/src/test/java/}
  class=${class%.java}
  cd "${1%%/src/*}"
  # The stack is half the agent's. The heap must be larger: at its start, Jazzer lists all classes of the JDK in it.
  exec "$JAVA_HOME/bin/java" -Xss256k -Xms512m -Xmx512m -XX:+UseSerialGC -XX:-OmitStackTraceInFastThrow \
    -XX:+EnableDynamicAgentLoading --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow \
    -Dkeystore.pkcs12.keyPbeIterationCount=1 -Dfuzz.corpus="$2/corpus" \
    -cp "target/unchecked/test-classes:target/unchecked/classes:$(cat target/unchecked/fuzz-classpath)" \
    com.code_intelligence.jazzer.Jazzer --target_class="${class//\//.}" --instrumentation_includes='dev.mainstay.**' \
    --reproducer_path="$2" -artifact_prefix="$2/" \
    -max_total_time="$seconds" -timeout=10 -max_len=8192 -rss_limit_mb=2048 "$2/corpus"
)

step "compile the fuzz targets" ./mvnw -B -pl operator/controller -am -Dunchecked -Pfuzz test-compile \
  dependency:build-classpath -Dmdep.outputFile=target/unchecked/fuzz-classpath -Dmdep.regenerateFile

failed=""
for target in "${targets[@]}"; do
  folder=$ROOT/e2e/target/fuzz/$target
  mkdir -p "$folder/corpus"
  say "$target ..."
  if fuzz "$(grep "/${target}Fuzzer.java" <<<"$sources")" "$folder" >"$folder/log" 2>&1 &&
    figures=$(awk '$2 == "DONE" {print substr($1, 2) " inputs, " $4 " edges covered"}' "$folder/log" | grep .); then
    say "$target: no finding in $figures"
  else
    grep -a -m 1 -A 15 -E '^== ?(Java Exception|[0-9]+== ERROR)' "$folder/log" >&2 || tail -n 15 "$folder/log" >&2
    say "$target: FAILED. The log and the input are in $folder"
    failed+=" $target"
  fi
done
[[ -z $failed ]] || die 1 "These targets failed:$failed. See docs/dev/testing.md#fuzz-the-parsers."
