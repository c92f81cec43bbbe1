# shellcheck shell=bash
# Which architecture Mainstay's image is built for: that of PLATFORM, or else the engine's.
# shellcheck source=/dev/null
. "$(dirname "${BASH_SOURCE[0]}")/portable.sh"

platform=${PLATFORM:-${DOCKER_DEFAULT_PLATFORM:-}}
[[ $platform != linux/arm64/v8 ]] || platform=linux/arm64

check_platform() {
  case $platform in "" | linux/amd64 | linux/arm64) return ;; esac
  echo "Mainstay cannot be built for \"$platform\". Set PLATFORM=linux/amd64 or PLATFORM=linux/arm64." >&2
  return 2
}

platform_is_foreign() {
  [[ -n $platform && $platform != "linux/$(docker version --format '{{.Server.Arch}}')" ]]
}

platform_of() { docker image inspect -f '{{.Os}}/{{.Architecture}}' "$1" 2>/dev/null; }

# An image of another architecture has a tag of its own, so that lab and tests never run it.
local_image() {
  check_platform || return
  if platform_is_foreign; then echo "mainstay.invalid/mainstay:dev-${platform#*/}"; else echo mainstay.invalid/mainstay:dev; fi # no registry can have that name
}

# Prints the name of the base image, once the engine has it and can run it. Pulling debian:trixie-slim for another
# architecture would replace the lab's, so that comes from the official repository of this architecture.
provide_base() {
  local base=debian:trixie-slim
  check_platform || return
  if [[ -n $platform && $(platform_of "$base") != "$platform" ]]; then
    if [[ $platform == linux/arm64 ]]; then base=arm64v8/$base; else base=amd64/$base; fi
  fi
  if { [[ -n ${NO_CACHE:-} ]] || ! platform_of "$base" >/dev/null; } &&
    ! limit 300 docker pull -q ${platform:+--platform "$platform"} "$base" >/dev/null; then
    if ! platform_of "$base" >/dev/null; then
      echo "The base image $base cannot be pulled. Copy it from another machine with 'docker save' and 'docker load'." >&2
      return 3
    fi
    echo "The base image $base cannot be pulled, so the build upgrades the packages of the one that is here." >&2
  fi
  if platform_is_foreign && ! limit 60 docker run --rm --network none --platform "$platform" "$base" true >&2; then
    echo "This Docker engine cannot run programs for $platform. Build on such a machine, or install an emulator:" \
      "docker run --rm --privileged tonistiigi/binfmt --install ${platform#*/}" >&2
    return 3
  fi
  echo "$base"
}
