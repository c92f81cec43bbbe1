#!/usr/bin/env bash
# Provides arm64v8/debian:trixie-slim for make test-arm64: present, pulled, or made from Debian's packages.
set -euo pipefail
# shellcheck source=/dev/null
. "$(dirname "${BASH_SOURCE[0]}")/lib.sh"

image=arm64v8/$BASE_IMAGE
if docker image inspect "$image" >/dev/null 2>&1 || limit 60 docker pull -q --platform linux/arm64 "$image"; then exit 0; fi

say "$image cannot be pulled. Making it needs an emulator on amd64 (Debian and Ubuntu: apt-get install qemu-user-static)."
bash "$LAB/base.sh"
dir=$(mktemp -d)
trap 'rm -rf "$dir"' EXIT
# Unlike debootstrap, it needs the emulator only for the packages' scripts. qemu's default CPU has pointer
# authentication and SVE, which are slow to emulate. A Cortex-A72 is the CPU of a Raspberry Pi 4.
bootstrap() {
  limit 1800 docker run --rm --env QEMU_CPU=cortex-a72 "$BASE_IMAGE" sh -ec '
    { apt-get update && apt-get install -y --no-install-recommends mmdebstrap; } >&2
    mmdebstrap --arch=arm64 --variant=minbase --skip=check/qemu,output/dev --dpkgopt=force-unsafe-io trixie -' >"$dir/root.tar"
}
step "mmdebstrap trixie for arm64" bootstrap
# With "docker import", Docker 20.10 would give the image the engine's architecture.
printf 'FROM scratch\nADD root.tar /\nENV QEMU_CPU=cortex-a72\n' >"$dir/Dockerfile"
step "build $image" docker build --platform linux/arm64 -t "$image" "$dir"
