#!/usr/bin/env bash
# Provides debian:trixie-slim, the only base image: present, pulled, or made with debootstrap.
set -euo pipefail
. "$(dirname "${BASH_SOURCE[0]}")/lib.sh"
. "$ROOT/operator/images/platform.sh"

# Before anything is compiled, this shows whether the engine can emulate another architecture.
if platform_is_foreign; then provide_base >/dev/null; fi

if origin=$(docker image inspect -f '{{.Comment}}' "$BASE_IMAGE" 2>/dev/null); then
  if [[ $origin == "Imported from -" ]] &&
    limit 30 docker run --rm --network none "$BASE_IMAGE" test -e /usr/sbin/update-ca-certificates; then
    say "WARNING: this home-made $BASE_IMAGE has ca-certificates and the official one has not, so tests can pass" \
      "here and fail elsewhere. Replace it with: make clean-lab; docker tag $BASE_IMAGE mainstay/old-base; docker rmi $BASE_IMAGE"
  fi
  say "base image $BASE_IMAGE: present"
  exit 0
fi

say "base image $BASE_IMAGE: trying to pull (at most 60 s) ..."
if error=$(limit 60 docker pull -q "$BASE_IMAGE" 2>&1); then
  say "base image $BASE_IMAGE: pulled"
  exit 0
fi

if [[ $(uname -s) != Linux || $(id -u) != 0 ]]; then
  die 3 "$BASE_IMAGE cannot be pulled: ${error:-no answer within 60 s}. Run 'docker pull $BASE_IMAGE', or copy it from" \
    "another machine with 'docker save' and 'docker load'. On Debian, root can make it: bash e2e/lab/setup.sh base"
fi
say "base image $BASE_IMAGE: no registry answers, making it with debootstrap (about 1 minute)"
command -v debootstrap >/dev/null || apt_install "The base image cannot be pulled and is made with debootstrap" debootstrap

umask 022
dir=$(mktemp -d)
trap 'rm -rf "$dir"' EXIT
# The settings of a slim image. Those of dpkg come first, because they also speed up debootstrap.
mkdir -p "$dir/root/etc/dpkg/dpkg.cfg.d"
{
  echo force-unsafe-io
  printf 'path-exclude /usr/share/%s/*\n' doc info lintian/overrides locale man
  echo 'path-include /usr/share/doc/*/copyright'
} >"$dir/root/etc/dpkg/dpkg.cfg.d/slim"
# Old debootstraps (Debian 12) know trixie by the script of sid.
script=/usr/share/debootstrap/scripts/trixie
[[ -e $script ]] || script=/usr/share/debootstrap/scripts/sid
# minbase has exactly the packages of the official image. With more, tests would pass here and fail with that one.
step "debootstrap trixie" timeout 900 debootstrap --variant=minbase \
  trixie "$dir/root" "${MAINSTAY_DEBIAN_MIRROR:-http://deb.debian.org/debian}" "$script"
cat >"$dir/root/etc/apt/sources.list" <<SOURCES
deb http://deb.debian.org/debian trixie main
deb http://deb.debian.org/debian trixie-updates main
deb http://deb.debian.org/debian-security trixie-security main
SOURCES
cat >"$dir/root/etc/apt/apt.conf.d/slim" <<'APT'
Acquire::Languages "none";
Acquire::GzipIndexes "true";
APT::AutoRemove::SuggestsImportant "false";
APT::Keep-Downloaded-Packages "false";
Dir::Cache { pkgcache ""; srcpkgcache ""; };
APT
# A package must not start its service during a build.
printf '#!/bin/sh\nexit 101\n' >"$dir/root/usr/sbin/policy-rc.d"
chmod +x "$dir/root/usr/sbin/policy-rc.d"
# debootstrap unpacks the first packages without dpkg.
find "$dir/root/usr/share/doc" -type f ! -name copyright -delete
rm -rf "$dir"/root/var/cache/apt/archives/*.deb "$dir"/root/var/lib/apt/lists/* "$dir"/root/usr/share/{man,locale,info}/*
import() { tar -C "$dir/root" --numeric-owner -c . | docker import --message "debootstrap minbase" --change 'CMD ["bash"]' - "$BASE_IMAGE"; }
step "docker import $BASE_IMAGE" import
say "base image $BASE_IMAGE: made with debootstrap"
