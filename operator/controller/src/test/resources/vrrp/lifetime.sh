# shellcheck shell=bash
# For tests of the virtual IP's lifetime. Sourced after nodes.sh and agents.sh.

# lifetime NODE: none, forever or limited
lifetime() {
  case $(ip -n "$1" -o addr show to 192.0.2.100) in
    "") echo none ;;
    *dynamic*) echo limited ;;
    *) echo forever ;;
  esac
}

# kill_on NODE [PROGRAM]: SIGKILL to all processes of the node, or to those of one program
kill_on() {
  local pid pids=()
  for pid in $(ip netns pids "$1"); do
    [ "${2:-$(<"/proc/$pid/comm")}" != "$(<"/proc/$pid/comm")" ] || pids+=("$pid")
  done
  # Stop them first, or keepalived's child could see its parent die, and remove the address.
  kill -STOP "${pids[@]}" 2>/dev/null
  kill -KILL "${pids[@]}"
}
