#!/usr/bin/env bash
# make test-vm: runs vm-guest.sh in an emulated Debian 13, with the images that prepare.sh has built here.
#   vm.sh bond    runs vm-bond.sh instead, with the files that hosts.sh has staged
set -euo pipefail
# shellcheck source=/dev/null
. "$(dirname "${BASH_SOURCE[0]}")/lib.sh"

[[ $(uname -m) == x86_64 ]] || die 3 "This test emulates amd64, and loads this machine's images. Run it on amd64."
test=${1:-guest}
if [[ $test == bond ]]; then bash "$LAB/setup.sh" vm; else bash "$LAB/prepare.sh" vm; fi

cd "$ROOT"
out=$ROOT/e2e/target/vm
[[ $test != bond ]] || out=$ROOT/e2e/target/hosts/bond
mkdir -p "$out/images"
vm=$(docker create --network none --label dev.mainstay.vm mainstay/lab-vm:dev)
clean_up() {
  docker cp "$vm:/console.log" "$out/" 2>/dev/null || true
  docker rm -f "$vm" >/dev/null
  rm -rf "$out/images"
}
trap clean_up EXIT

say "copying the images and the chart into the machine ..."
if [[ $test == bond ]]; then
  docker cp "$out/check" "$vm:/guest/home/tester"
else
  docker save -o "$out/images/node.tar" mainstay/lab-node:dev
fi
docker save -o "$out/images/mainstay.tar" mainstay.invalid/mainstay:dev
tar -c e2e/lab operator/images helm -C "$out" images | docker cp - "$vm:/guest/home/tester"
docker cp "$LAB/vm-$test.sh" "$vm:/guest/home/tester/e2e/lab/vm-guest.sh" # which test.service starts

say "booting; the next lines have the times of the machine's clock, which is slowed down"
docker start "$vm" >/dev/null
timeout --foreground 90m docker logs --follow "$vm" 2>&1 | tee "$out/test.log" || say "the machine did not end within 90 minutes"
grep -q '] PASSED' "$out/test.log" || die 1 "the test in the machine FAILED; test.log and console.log are in $out"
say "the test in the machine has passed"
