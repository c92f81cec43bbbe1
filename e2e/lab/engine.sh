#!/usr/bin/env bash
# Finds a Docker engine, or installs Debian's and starts it; otherwise preflight.sh says what is missing (exit 3).
set -euo pipefail
. "$(dirname "${BASH_SOURCE[0]}")/lib.sh"

engine_version() { limit 10 docker version --format '{{.Server.Version}}' 2>/dev/null; }

wait_for_engine() {
  local i
  for ((i = 0; i < $1; i++)); do
    engine_version >/dev/null && return 0
    sleep 1
  done
  return 1
}

# Without systemd and with cgroup v1, each thread of the tests gets as much CPU as all containers together.
# The nodes of a cluster would then be starved, and their address would move.
prefer_containers() {
  local group=/sys/fs/cgroup/cpu/docker
  if [[ -w ${group%/*}/cpu.shares ]] && grep -Eq ':cpu(,cpuacct)?:/$' /proc/self/cgroup; then
    mkdir -p "$group" && echo 10240 >"$group/cpu.shares" || true
  fi
}

found() {
  prefer_containers
  say "Docker engine: $1 (version $(engine_version))"
  exit 0
}

engine_version >/dev/null && found "found"
bash "$LAB/preflight.sh" image
# A slow engine may have answered in the meantime.
engine_version >/dev/null && found "found"

if ! command -v dockerd >/dev/null; then
  apt_install "The lab runs in Docker" docker.io ca-certificates iptables
fi
# Debian 13 and newer have the client in a package of its own.
command -v docker >/dev/null || apt_install "The lab is driven by Docker's client" docker-cli

if [[ -d /run/systemd/system ]]; then
  timeout 60 systemctl start docker || true
  wait_for_engine 30 && found "started by systemd"
fi
say "Docker engine: starting dockerd, its output goes to /var/log/dockerd.log"
: >/var/log/dockerd.log
# dockerd ends when containerd is not ready within 15 s. On a machine that has just started, a later try succeeds.
for try in {1..10}; do
  # Detached from this script's session and files: otherwise it dies with them, or holds them open.
  setsid nohup dockerd >>/var/log/dockerd.log 2>&1 </dev/null &
  for ((i = 0; i < 60; i++)); do
    engine_version >/dev/null && found "started"
    kill -0 $! 2>/dev/null || break
    sleep 1
  done
  say "Docker engine: did not start, try $try of 10"
  sleep 1
done
tail -n 20 /var/log/dockerd.log >&2
die 3 "dockerd did not start; the end of /var/log/dockerd.log stands above."
