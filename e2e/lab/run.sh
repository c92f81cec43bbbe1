#!/usr/bin/env bash
# bash e2e/lab/run.sh COMMAND...: runs it with JDK 25, on the host where one is found, otherwise in the
# toolbox container (same paths, same user, host network, the host's Docker engine). MAINSTAY_TOOLBOX=1: always there.
set -euo pipefail
. "$(dirname "${BASH_SOURCE[0]}")/lib.sh"

if [[ ${MAINSTAY_TOOLBOX:-} != 1 ]] && home=$(bash "$LAB/jdk.sh"); then
  export JAVA_HOME=$home PATH="$ROOT/e2e/target/bin:$home/bin:$PATH"
  # The probe plays a client on another machine: it must not wait for cores that the nodes keep busy.
  if [[ $(nice -n -10 nice 2>/dev/null) == -10 ]]; then
    # With autogroups a nice value only counts within its own session; the session has one, too.
    echo -10 2>/dev/null >"/proc/$$/autogroup" || true
    exec nice -n -10 "$@"
  fi
  exec "$@"
fi

docker image inspect mainstay/toolbox:dev >/dev/null 2>&1 ||
  say "no JDK 25 on this machine: using a container with Debian's openjdk-25"
bash "$LAB/setup.sh" engine
bash "$LAB/setup.sh" toolbox

# With SELinux, or with remapped users, the container could use neither the checkout nor the engine's socket.
args=(--rm --init --cap-add SYS_NICE --security-opt label=disable --userns host --network host)
args+=(--workdir "$PWD" --tmpfs /tmp:exec,mode=1777)
address=$(docker_address)
engine="$(uname -s) $(docker info --format '{{.OperatingSystem}} {{.SecurityOptions}}' 2>/dev/null || true)"
if [[ $address != unix://* ]]; then
  args+=(--env "DOCKER_HOST=$address")
elif [[ $engine != Linux* || $engine == *" Desktop"* ]]; then
  # The engine runs in a virtual machine, and this is the socket's path there.
  args+=(--volume /var/run/docker.sock:/var/run/docker.sock --group-add 0)
else
  args+=(--volume "${address#unix://}:/var/run/docker.sock")
  [[ $engine == *name=rootless* ]] || args+=(--group-add "$(stat -L -c %g "${address#unix://}")")
fi
user=$(id -u):$(id -g)
# A rootless engine and Docker Desktop for Linux show the user's files as those of root.
if [[ $engine == *name=rootless* || ($engine == Linux* && $address == */.docker/desktop/*) ]]; then user=0:0; fi

# The invoking user needs a name and a home: Java takes user.home from the password file.
state="$ROOT/e2e/target/toolbox"
mkdir -p "$state/home/.m2" "$HOME/.m2"
echo "mainstay:x:$user:Mainstay:$state/home:/bin/bash" >"$state/passwd"
args+=(--user "$user" --volume "$state/passwd:/etc/passwd:ro" --env "HOME=$state/home")
args+=(--volume "$ROOT:$ROOT" --volume "$HOME/.m2:$state/home/.m2")
for name in CI http_proxy https_proxy no_proxy HTTP_PROXY HTTPS_PROXY NO_PROXY MAVEN_OPTS MAVEN_ARGS \
  $(compgen -v MAINSTAY_ | grep -v '^MAINSTAY_TOOLBOX$') $(compgen -v TESTCONTAINERS_ || true); do
  [[ -z ${!name:-} ]] || args+=(--env "$name")
done
if [[ -t 0 && -t 1 ]]; then args+=(--interactive --tty); fi

exec docker run "${args[@]}" mainstay/toolbox:dev bash "$LAB/run.sh" "$@"
