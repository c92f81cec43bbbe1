#!/usr/bin/env bash
# preflight.sh PURPOSE: checks in a few seconds all that a command will need, and changes nothing. It names every
# problem with its remedy, and then exits with 3.
#   image   make images, push and bundle; also on macOS
#   verify  the programs that tests start, and Docker only if there is no JDK
#   lab     the demo and the benchmarks
#   test    the lab, and the programs that tests start
set -euo pipefail
# shellcheck source=/dev/null
{
  . "$(dirname "${BASH_SOURCE[0]}")/lib.sh"
  . "$ROOT/operator/images/platform.sh"
  . "$LAB/preflight-engine.sh"
  . "$LAB/preflight-subnet.sh"
}

purpose=${1:-}
[[ $purpose =~ ^(image|verify|lab|test)$ ]] || die 2 "Name what preflight.sh shall check: image, verify, lab or test."
proc=${MAINSTAY_PROC:-/proc}
system=$(uname -s)
problems=""
# find_engine sets these. The kind stays "none" unless an engine answers.
engine_kind=none engine_memory="" engine_folder=/var/lib/docker

# problem WHAT REMEDY
problem() { problems+=$'\n'"  - $1"$'\n'"      $2"; }

# For what may work all the same.
warn() { say "WARNING: $*"; }

install_command() {
  if [[ $system == Darwin ]]; then
    echo "brew install $*"
  elif command -v dnf >/dev/null; then
    echo "sudo dnf install $*"
  else
    echo "sudo apt-get install $*"
  fi
}

check_system() {
  if [[ $purpose =~ lab|test && $system != Linux ]]; then
    problem "The lab needs Linux, and this is $system." "Run this in a Linux machine with 8 GiB of memory, which may be virtual."
  fi
  [[ -w $ROOT && (! -e $ROOT/e2e/target || -w $ROOT/e2e/target) ]] ||
    problem "User $(id -un) may not write into the checkout." "sudo chown -R $(id -un) '$ROOT'"
}

check_programs() {
  local entry needed=(awk:gawk find:findutils grep sed tar xargs:findutils)
  command -v shasum >/dev/null || needed+=(sha256sum:coreutils)
  if [[ $purpose != image && $system == Linux ]]; then needed+=(gzip timeout:coreutils); fi
  # Without a JDK the tests run in the toolbox, which has these.
  if [[ $purpose =~ verify|test ]] && bash "$LAB/jdk.sh" >/dev/null; then needed+=(curl flock:util-linux git openssl); fi
  for entry in "${needed[@]}"; do
    command -v "${entry%:*}" >/dev/null || problem "The program ${entry%:*} is missing." "$(install_command "${entry#*:}")"
  done
}

check_architecture() {
  local error
  if ! error=$(check_platform 2>&1); then
    problem "${error%%. Set*}." "Set${error#*. Set}"
  elif [[ $purpose =~ lab|test && $engine_kind != none ]] && platform_is_foreign; then
    problem "The lab runs only images of this machine's architecture." "unset PLATFORM DOCKER_DEFAULT_PLATFORM"
  fi
}

# check_memory GIB. Firmware and kernel take their part of a machine's memory, so four fifths count as all.
check_memory() {
  local kib=$((${engine_memory:-0} / 1024))
  if ((kib == 0)) && [[ -r $proc/meminfo ]]; then read -r _ kib _ <"$proc/meminfo"; fi
  ((kib == 0 || kib >= $1 * 1024 * 1024 * 4 / 5)) ||
    problem "Docker has $((kib / 1024)) MiB of memory, and this needs $1 GiB." \
      "Give more memory to the machine that runs Docker (Docker Desktop: Settings, Resources)."
}

# check_disk FOLDER GIB REMEDY
check_disk() {
  local folder=$1 kib
  while [[ ! -e $folder ]]; do folder=$(dirname "$folder"); done
  kib=$(limit 2 df -Pk "$folder" | sed -n 's/.* \([0-9][0-9]*\)  *[0-9][0-9]*% .*/\1/p') || true
  if [[ -z $kib ]]; then
    warn "df does not tell the free space of $1. This needs $2 GiB there."
  elif ((kib < $2 * 1024 * 1024)); then
    problem "The disk of $1 has $((kib / 1024)) MiB free, and this needs $2 GiB." "$3"
  fi
}

# check_disks IMAGE GIB-WITHOUT-IT GIB-WITH-IT
check_disks() {
  local gib=$2
  # The disk of another machine cannot be seen from here.
  [[ $system == Linux && $engine_kind != remote && $engine_kind != desktop ]] || return 0
  if ask_engine image inspect "$1" >/dev/null; then gib=$3; fi
  check_disk "$engine_folder" "$gib" "docker system prune    # removes stopped containers and caches, and asks first"
}

# check_inotify NAME NEEDED ADVISED
check_inotify() {
  local file=$proc/sys/fs/inotify/$1 value
  [[ -r $file ]] || return 0
  value=$(cat "$file")
  ((value >= $2)) || problem "fs.inotify.$1 is $value, and the lab's nodes need $2." "sudo sysctl -w fs.inotify.$1=$3"
}

check_system
check_programs
check_disk "$ROOT" 1 "Free some space there, or move the checkout to another disk."
if [[ $purpose != verify ]] || ! bash "$LAB/jdk.sh" >/dev/null; then
  find_engine
  check_architecture
fi
if [[ $purpose == image ]]; then
  check_engine_for_image
  check_memory 2
  check_disks mainstay.invalid/mainstay:dev 3 1
elif [[ $purpose != verify && $system == Linux ]]; then
  check_engine_for_lab
  check_memory 8
  check_disks mainstay/lab-node:dev 12 3
  # All nodes share the limits of root. The demo's cluster has 78 instances, and with cgroup v2 one more for each
  # of its 81 containers. The host needs some too.
  if grep -qs ' /sys/fs/cgroup cgroup2 ' "$proc/mounts"; then instances=256; else instances=128; fi
  check_inotify max_user_instances "$instances" 1024
  check_inotify max_user_watches 8192 524288
  check_subnet
fi
[[ -z $problems ]] || die 3 "This machine is not ready. Mend the following, and run the command again:$problems"
