# shellcheck shell=bash
# Sourced before the other scripts of this folder.

# await COMMAND OUTPUT: prints nothing if the command gives this output within 30 seconds
await() {
  for _ in $(seq 150); do
    [ "$(eval "$1")" != "$2" ] || return 0
    sleep 0.2
  done
  echo "'$1' gives '$(eval "$1")' and not '$2'"
}

# await_listener NAMESPACE PID: waits until the process listens on a TCP port
await_listener() {
  await "ip netns exec $1 ss -Hltnp | grep -c -m 1 pid=$2," 1
}
