#!/bin/bash
# ssh.sh NODE sh runs its input on the mock node in the folder NODE, as root.
# A file NODE/drop with "COMMAND POINT" kills the next such command at that call of mv.

mocks=${0%/*}
[[ ! -e $1/off ]] || { echo "ssh: connect to host $1 port 22: No route to host" >&2; exit 255; }
cd "$1" || exit 255
input=$(cat)
export PATH=$PWD/shims:$PATH KUBERNETES_DIR=$PWD/kubernetes RECOVERY_FILE=$PWD/recovery.txt
export BASH_ENV=$mocks/host.sh MV_CALLS=$PWD/mv-calls KILL_AT=''
: >"$MV_CALLS"
if [[ -e drop ]] && read -r command point <drop && [[ $input == *" '$command'"* && $input != *--dry-run* ]]; then
  KILL_AT=$point
  rm drop
fi
[[ -e shims/id ]] || input="id() { echo 0; }; $input"
exec "$2" <<<"$input"
