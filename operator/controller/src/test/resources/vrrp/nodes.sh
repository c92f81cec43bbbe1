# Three nodes cp-1 to cp-3 in network namespaces on one bridge, in a container of the data plane's
# image. Sourced by tests; beside it lies the golden keepalived.conf of each node.
# No HAProxy has to be healthy here, unless a test says so.
[ -n "${REAL_CHECK:-}" ] || cp /bin/true /usr/local/bin/mainstay-check
mkdir -p /run/mainstay /etc/mainstay/vip
ip link add br0 type bridge
ip link set br0 up
for i in ${NODES:-1 2 3}; do
  mkdir -p "/run/cp-$i/vip" "/run/cp-$i/json" "/run/cp-$i/shm"
  # Slower than any profile that is tested here, so that a busy machine moves nothing.
  sed 's/advert_int .*/advert_int 0.30/' "/check/cp-$i.conf" >"/run/cp-$i/keepalived.conf"
  ip netns add "cp-$i"
  ip link add "port$i" type veth peer name eth0 netns "cp-$i"
  ip link set "port$i" master br0 up
  ip -n "cp-$i" link set lo up
  ip -n "cp-$i" link set eth0 up
  ip -n "cp-$i" addr add "192.0.2.1$i/24" dev eth0
done
export MAINSTAY_SLOT_BASE=9440

# on NODE COMMAND...: runs it there, with files of its own below /dev/shm, /run/mainstay and /etc/mainstay/vip
on() {
  node=$1
  shift
  NODE_NAME=$node ip netns exec "$node" sh -c '
    mount --bind "/run/$NODE_NAME/shm" /dev/shm &&
    mount --bind "/run/$NODE_NAME/vip" /etc/mainstay/vip && mount --bind "/run/$NODE_NAME" /run/mainstay && exec "$@"' \
    sh "$@"
}

# agent NODE: starts its agent, and waits until it answers
agent() {
  JDK_JAVA_OPTIONS=@/app/agent.options on "$1" /opt/java/bin/java dev.mainstay.operator.agent.runtime.AgentMain \
    >"/run/$1/agent.log" 2>&1 &
  await "ip netns exec $1 bash -c ': </dev/tcp/127.0.0.1/9444' && echo listens" listens
}

# start NODE...: keepalived and the agent beside it. The next node starts when there is a holder.
start() {
  for name in "$@"; do
    agent "$name"
    TMPDIR=/run/mainstay/json on "$name" keepalived --dont-fork --log-console --vrrp \
      --use-file /run/mainstay/keepalived.conf --pid /run/mainstay/keepalived.pid \
      --vrrp_pid /run/mainstay/vrrp.pid >"/run/$name/log" 2>&1 &
    await "grep -c -m 1 'Entering BACKUP STATE' /run/$name/log" 1
    await "cat /run/cp-?/log | grep -c -m 1 'Entering MASTER STATE'" 1
  done
}

# Every change of a kernel that has to do with the virtual IP, from now on: "NODE gets" or "NODE loses"
account() {
  for i in 1 2 3; do
    has=$(ip -n "cp-$i" -o addr show dev eth0 to 192.0.2.100)
    ip -n "cp-$i" -o monitor address dev eth0 | while read -r line; do
      case $line in
        Deleted*192.0.2.100/32*) has= && echo "cp-$i loses" ;;
        *192.0.2.100/32*) [ -n "$has" ] || { has=yes && echo "cp-$i gets"; } ;; # or it is renewed
      esac
    done &
  done
  sleep 0.5
}
