# shellcheck shell=bash
# A fake docker command. An image is a file in ~/images with its architecture and label. ~/calls lists all calls,
# and ~/context is the context of the last build.
echo "$*" >>"$HOME/calls"
last=${!#} arch=${ARCH:-amd64} tag="" label="" previous=""
for word; do
  case $previous in
    --platform) [[ -n ${IGNORES_PLATFORM:-} && $1 == build ]] || arch=${word#linux/} ;;
    --label) label=${word#*=} ;;
    -t) tag=$word ;;
  esac
  previous=$word
done
if [[ $1 != context && -n ${ERROR:-} ]]; then
  echo "$ERROR" >&2
  exit "${STATUS:-1}"
fi

case $* in
  context*) echo "${ADDRESS:-unix:///var/run/docker.sock}" ;;
  version*Arch*) echo "$arch" ;;
  version*) echo "version=${VERSION:-28.0.1}" ;;
  info*) echo "$((${MIB:-7700} * 1048576))|/var/lib/docker|${ENGINE:-Ubuntu}" ;;
  "network ls"*) echo bridge ;;
  "network inspect"*) echo "172.17.0.0/16 fd00::/64 ${NETWORKS:-}" ;;
  "image inspect"*)
    read -r arch label <"$HOME/images/${last//\//_}" || exit 1
    case $* in
      *.Labels*) echo "$label" ;;
      *.Comment*) echo "${COMMENT:-}" ;;
      *.Os*) echo "linux/$arch" ;;
      *) echo "$arch" ;;
    esac
    ;;
  pull*) [[ -z ${PULL_FAILS:-} ]] && echo "$arch" >"$HOME/images/${last//\//_}" ;;
  rmi*) rm "$HOME/images/${last//\//_}" ;;
  build*)
    rm -rf "$HOME/context"
    cp -Rp "$last" "$HOME/context"
    echo "$arch $label" >"$HOME/images/${tag//\//_}"
    ;;
  run*mvnw*) maven ;;
  run*) [[ -z ${RUN_FAILS:-} ]] ;;
  save*) echo "$last" >"$3" ;;
  tag* | push*) ;;
  *) exit 64 ;;
esac
