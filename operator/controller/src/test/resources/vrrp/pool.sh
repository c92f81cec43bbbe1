# shellcheck shell=bash
# The pod of a pool on cp-1, with the file pool.conf. Sourced after nodes.sh.
export MAINSTAY_POOL_SLOT=0
POD=cp-1 # the node on which the next pod starts
rm /run/cp-1/keepalived.conf
mkdir -p /etc/mainstay/pool
cp /check/pool.conf /etc/mainstay/pool/

pool_pod() {
  pool_agent
  pool_keepalived
}

pool_agent() {
  JDK_JAVA_OPTIONS=@/app/agent.options on "$POD" /opt/java/bin/java \
    dev.mainstay.operator.agent.pool.runtime.PoolAgentMain >"/run/$POD/agent.log" 2>&1 &
}

pool_keepalived() {
  on "$POD" pool-entrypoint.sh >"/run/$POD/keepalived.log" 2>&1 &
}

# held: the pool's addresses that the kernel has
held() {
  ip -n cp-1 -o addr show label eth0:mp0 | awk '{print $4}' | xargs
}
