# shellcheck shell=bash disable=SC2034,SC2154
# The checks of the Docker engine. Sourced by preflight.sh, with which it shares its variables.

ask_engine() { [[ $engine_kind != none ]] && limit 3 docker "$@" 2>/dev/null; }

find_engine() {
  local answer="" status=127 version
  engine_address=unix:///var/run/docker.sock
  if command -v docker >/dev/null; then
    engine_address=$(docker_address)
    status=0
    answer=$(limit 7 docker version --format 'version={{.Server.Version}}' 2>&1) || status=$?
  fi
  if ((status != 0)); then
    explain_missing_engine "$status" "$answer"
    return
  fi
  version=${answer##*version=}
  [[ $version != 1[0-9].* ]] ||
    problem "Docker has version $version, and this needs 20.10 or newer." "Upgrade it: https://docs.docker.com/engine/install/"
  engine_kind=ordinary
  if answer=$(ask_engine info --format '{{.MemTotal}}|{{.DockerRootDir}}|{{.OperatingSystem}} {{.SecurityOptions}}'); then
    IFS='|' read -r engine_memory engine_folder answer <<<"$answer"
  fi
  case $answer in
    *" Desktop"*) engine_kind=desktop ;;
    *name=rootless*) engine_kind=rootless ;;
    *name=userns*) engine_kind=remapped ;;
  esac
  case $engine_address in
    unix://* | tcp://localhost:* | tcp://127.*) ;;
    *) engine_kind=remote ;;
  esac
}

use_default_engine="unset DOCKER_HOST DOCKER_CONTEXT; docker context use default"

# explain_missing_engine STATUS OUTPUT, both of "docker version"
explain_missing_engine() {
  local join
  join="sudo usermod -aG docker $(id -un)    # then log in again"
  if [[ $system != Linux ]] && (($1 == 127)); then
    problem "Docker is not installed." "Install Docker Desktop or another engine, and start it: https://docs.docker.com/desktop/"
  elif [[ $system != Linux ]]; then
    problem "No Docker engine answers at $engine_address." "Start it. For Docker Desktop: open -a Docker"
  elif [[ $2 == *"permission denied"* ]]; then
    problem "A Docker engine runs, but user $(id -un) may not use it." "$join"
  elif [[ $engine_address != unix:///var/run/docker.sock && $engine_address != unix:///run/docker.sock ]]; then
    problem "No Docker engine answers at $engine_address." "Start it there, or run: $use_default_engine"
  elif (($1 == 124 || $1 == 137)); then
    problem "The Docker engine gives no answer within 7 s." "sudo systemctl restart docker"
  elif [[ $(id -u) == 0 ]] && { command -v dockerd || command -v apt-get; } >/dev/null; then
    : # engine.sh installs and starts it.
  elif (($1 != 127)) && { command -v dockerd || limit 1 systemctl cat docker; } >/dev/null 2>&1; then
    problem "The Docker engine does not run." "sudo systemctl start docker"
    [[ " $(id -Gn) " == *" docker "* ]] || problem "User $(id -un) is not in the group docker." "$join"
  elif command -v apt-get >/dev/null; then
    problem "Docker is not installed." "sudo apt-get update && sudo apt-get install docker.io && $join"
  else
    problem "Docker is not installed." "Install it (https://docs.docker.com/engine/install/), start it, and run: $join"
  fi
}

check_engine_for_image() {
  if [[ $engine_kind == remote ]] && ! bash "$LAB/jdk.sh" >/dev/null; then
    warn "Without JDK 25 here, the engine at $engine_address compiles the code, and must see it at $ROOT." \
      "If it does not, set JAVA_HOME to a JDK 25, or run: $use_default_engine"
  fi
}

check_engine_for_lab() {
  local base native
  local remedy="Install Docker Engine here (https://docs.docker.com/engine/install/), and run: $use_default_engine"
  case $engine_kind in
    desktop) problem "The lab cannot reach its nodes inside Docker Desktop." "$remedy" ;;
    remote) problem "The lab cannot reach its nodes on the remote engine $engine_address." "$remedy" ;;
    rootless) problem "The lab's nodes need rights that a rootless engine does not have." "$remedy" ;;
    remapped)
      problem "The lab's nodes need rights that userns-remap takes away." \
        "Remove it from /etc/docker/daemon.json, and run: sudo systemctl restart docker"
      ;;
  esac
  if base=$(ask_engine image inspect -f '{{.Architecture}}' "$BASE_IMAGE") &&
    native=$(ask_engine version --format '{{.Server.Arch}}') && [[ $base != "$native" ]]; then
    problem "The image $BASE_IMAGE is for $base, and the lab needs $native." "docker pull --platform linux/$native $BASE_IMAGE"
  fi
}
