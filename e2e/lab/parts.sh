#!/usr/bin/env bash
# Runs the parts of e2e/parts.txt, and remembers in e2e/target/parts which have passed on this code.
#   parts.sh                     every part that has not passed yet
#   parts.sh NAME...             these parts, even if they have passed
#   parts.sh --table             runs nothing; the status is 0 if every part has passed
#   parts.sh --quick NAME...     these quick parts in one process, so that they share clusters; needs prepare.sh
#   parts.sh --quick-except NAME...  the same with all other quick parts
set -euo pipefail
# shellcheck source=/dev/null
. "$(dirname "${BASH_SOURCE[0]}")/lib.sh"

cd "$ROOT"
STATE=e2e/target/parts
REPORTS=e2e/target/failsafe-reports
PRODUCT=(pom.xml crds operator helm gitops support ':!*/src/test/*' ':!operator/golden' ':!*.md')
# The image's AOT cache is made by a program that lies among the tests.
TRAINING='operator/*/training/*'

# The names of all parts, or of those of one kind.
names() { awk -v kind="${1:-}" '/^[a-z]/ && (kind == "" || $2 == kind) {print $1}' e2e/parts.txt; }
heading() { awk -v part="$1" '/^[a-z]/ && $1 == part' e2e/parts.txt; }
classes() {
  awk -v part="$1" '/^[a-z]/ {ours = $1 == part} ours && /^ / {for (i = 1; i <= NF; i++) print $i}' e2e/parts.txt
}

# One hash of the names and contents of these files, whether they are committed or not.
hash_files() {
  local files
  files=$(git -c core.quotePath=false ls-files --cached --others --exclude-standard -- "$@" | LC_ALL=C sort -u |
    while IFS= read -r file; do [[ ! -f $file ]] || echo "$file"; done)
  [[ -z $files ]] || { echo "$files" && git hash-object --stdin-paths <<<"$files"; } | git hash-object --stdin
}

product() { echo "$(hash_files "${PRODUCT[@]}") $(hash_files "$TRAINING")"; }

# What a result is valid for. The lab and the tests' helpers do not count, because each repair of
# one of them would cost hours.
#   code PART PRODUCT
code() {
  local class tests=()
  for class in $(classes "$1"); do tests+=("e2e/src/test/*/$class.java"); done
  echo "$2 $(hash_files "${tests[@]}") ${MAINSTAY_KUBERNETES:-}${MAINSTAY_PREVIOUS:-}" | git hash-object --stdin
}

commit() {
  echo "$(git rev-parse --short=8 HEAD)$([[ -z $(git status --porcelain -- "${PRODUCT[@]}" e2e) ]] || echo +changes)"
}

# Lists the skipped tests of a part. Fails if a class has not run, as with MAVEN_ARGS=-DskipITs.
skipped() {
  local class
  for class in $(classes "$1"); do
    awk -F '"' -v class="$class" '/<testcase /{test = $2} /<skipped/{print class "." test}' \
      "$REPORTS"/TEST-*."$class".xml || return
  done
}

# A record is the line CODE RESULT MINUTES COMMIT, and a line for each skipped test.
#   record PART CODE RESULT MINUTES COMMIT
record() {
  local result=$3 skipped=""
  [[ $result != passed ]] || skipped=$(skipped "$1") || result=incomplete
  mkdir -p "$STATE"
  printf '%s\n' "$2 $result $4 $5" ${skipped:+"$skipped"} >"$STATE/$1.result"
}

# Prints RESULT MINUTES COMMIT.
#   result PART PRODUCT
result() {
  local code=none result=open minutes=- commit=-
  [[ ! -f $STATE/$1.result ]] || read -r code result minutes commit <"$STATE/$1.result"
  [[ $code == none || $code == "$(code "$1" "$2")" ]] || result=outdated
  echo "$result $minutes $commit"
}

row() { printf '%-16s %-12s %7s  %s\n' "$@"; }

# Fails unless every part has passed.
table() {
  local product part result minutes commit status=0
  product=$(product)
  row part result minutes commit
  for part in $(names); do
    read -r result minutes commit <<<"$(result "$part" "$product")"
    row "$part" "$result" "$minutes" "$commit"
    case $result in
      passed) sed -n '2,$s/^/  SKIPPED /p' "$STATE/$part.result" ;;
      failed) status=1 && echo "  log: $STATE/$part.log" ;;
      *) status=1 ;;
    esac
  done
  return "$status"
}

# Runs a part on the code as it is now, and sets failed=1 if it fails.
run() {
  local part=$1 product code commit heading began=$SECONDS result=passed
  product=$(product) code=$(code "$part" "$product") commit=$(commit)
  if [[ $product != "$built" ]]; then
    bash "$LAB/prepare.sh" test-tools
    built=$product began=$SECONDS
  fi
  record "$part" "$code" interrupted - "$commit"
  rm -rf "$REPORTS"
  read -r -a heading <<<"$(heading "$part")"
  bash "$LAB/part.sh" "${heading[1]}" "$(classes "$part" | paste -sd, -)" "${heading[@]:2}" </dev/null 2>&1 |
    tee "$STATE/$part.log" |
    { grep --line-buffered -E '^\[[0-9:]+\] |Running dev\.|Tests run:|^\[ERROR\] +[A-Za-z]|^NOTE |SKIPPED |skipped: ' || true; } ||
    result=failed
  record "$part" "$code" "$result" $(((SECONDS - began + 59) / 60)) "$commit"
  read -r _ result _ <"$STATE/$part.result"
  [[ $result == passed ]] || failed=1
  say "part $part: $result"
}

require_parts() {
  local part
  for part; do
    [[ -n $(heading "$part") ]] || die 2 "there is no part $part. The parts are: $(names | paste -sd' ' -)"
  done
}

run_together() {
  local product commit part passed="" heading command
  command=(bash "$LAB/part.sh" quick "$(for part; do classes "$part"; done | paste -sd, -)")
  for part; do
    read -r -a heading <<<"$(heading "$part")"
    command+=("${heading[@]:2}")
  done
  rm -rf "$REPORTS"
  git rev-parse HEAD >/dev/null 2>&1 || exec "${command[@]}"
  product=$(product) commit=$(commit)
  for part; do passed+="$part $(code "$part" "$product")"$'\n'; done
  "${command[@]}"
  printf %s "$passed" | while read -r part code; do record "$part" "$code" passed - "$commit"; done
}

if [[ ${1:-} == --quick || ${1:-} == --quick-except ]]; then
  todo=("${@:2}")
  require_parts "${todo[@]}"
  [[ $1 == --quick ]] || mapfile -t todo < <(names quick | grep -vxF "${todo[@]/#/-e}")
  run_together "${todo[@]}"
  exit
fi
git rev-parse HEAD >/dev/null || die 3 "the parts need a clone of the repository, to know which code they ran on"
if [[ ${1:-} == --table ]]; then
  table
  exit
fi

require_parts "$@"
todo=("$@")
if (($# == 0)); then
  product=$(product)
  for part in $(names); do
    [[ $(result "$part" "$product") == passed* ]] || todo+=("$part")
  done
fi

trap 'table || true; die 130 "interrupted; make e2e-all goes on from here"' INT TERM
built="" failed=0
for ((i = 0; i < ${#todo[@]}; i++)); do
  say "part $((i + 1)) of ${#todo[@]}: ${todo[i]}; log: $STATE/${todo[i]}.log"
  run "${todo[i]}"
done
# Without names all parts count, also one whose code has changed since it passed.
table || (($# > 0)) || failed=1
exit "$failed"
