# shellcheck shell=bash
# Hides what differs between Linux and macOS. Sourced by the scripts that build images; works with bash 3.2.

# limit SECONDS COMMAND...: runs a program, and ends it after that time. The status is then 124, or 137 if it had
# to be killed.
limit() {
  if command -v timeout >/dev/null; then timeout -k 2 "$@"; else limit_in_bash "$@"; fi
}

limit_in_bash() (
  seconds=$1 status=0
  shift
  "$@" <&0 &
  program=$!
  # A background program ignores Ctrl-C.
  trap 'kill "$program" 2>/dev/null' INT TERM
  (
    for ((tick = 0; tick < (seconds + 2) * 10; tick++)); do
      kill -0 "$program" || exit $((tick > seconds * 10 ? 124 : 0))
      ((tick != seconds * 10)) || kill "$program" || exit 0
      sleep 0.1
    done
    kill -KILL "$program"
    exit 137
  ) >/dev/null 2>&1 &
  wait "$program" 2>/dev/null || status=$?
  wait $! 2>/dev/null || status=$?
  exit "$status"
)

if command -v sha256sum >/dev/null; then sha256_program=(sha256sum); else sha256_program=(shasum -a 256); fi

# Prints the SHA-256 of the standard input as 64 hex digits.
sha256() { "${sha256_program[@]}" | cut -c1-64; }

# sha256_of_files PATH...: one SHA-256 of the names, contents and execute bits of all files there.
sha256_of_files() {
  { find "$@" -type f -exec "${sha256_program[@]}" {} + && find "$@" -type f -perm -100; } | LC_ALL=C sort | sha256
}

# Prints where the docker command finds its engine. Docker Desktop and rootless engines set a context for that.
docker_address() {
  local address=${DOCKER_HOST:-$(docker context inspect -f '{{.Endpoints.docker.Host}}' 2>/dev/null || true)}
  echo "${address:-unix:///var/run/docker.sock}"
}
