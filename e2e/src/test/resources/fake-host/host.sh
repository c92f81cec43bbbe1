# shellcheck shell=bash disable=SC2016
# Sourced in an empty folder. Makes a small checkout and a Linux host on which everything works. Its PATH has only
# the programs named here. A test changes the host through the variables that the fakes read.
fakes=$(dirname "${BASH_SOURCE[0]}")
export HOME=$PWD TMPDIR=$PWD MAINSTAY_PROC=$PWD/proc
mkdir -p bin images proc/sys/fs/inotify "my clone"/{e2e/lab,operator}

# fake NAME SCRIPT
fake() {
  rm -f "$HOME/bin/$1"
  printf '#!/bin/sh\n%s\n' "$2" >"$HOME/bin/$1"
  chmod +x "$HOME/bin/$1"
}

without() {
  (cd "$HOME/bin" && rm -f "$@")
  hash -r
}

inotify() { echo "$2" >"$HOME/proc/sys/fs/inotify/max_user_$1"; }

cgroup() { echo "none /sys/fs/cgroup $1 rw 0 0" >"$HOME/proc/mounts"; }

# has_image NAME ARCHITECTURE
has_image() { echo "$2" >"$HOME/images/${1//\//_}"; }

# Of the programs whose options differ, the build may use none.
macos() {
  export SYSTEM=Darwin ARCH=arm64 ENGINE="Docker Desktop" ADDRESS=unix://$HOME/.docker/run/docker.sock
  without timeout apt-get ip stat
  fake tar 'exit 64'
  rm -r "$HOME/proc"
  echo 'enable -n mapfile readarray 2>/dev/null || true' >"$HOME/old-bash"
  export BASH_ENV=$HOME/old-bash
}

# Sources, a Maven that copies them into its jars, and no JDK.
sources() {
  local tests=operator/controller/src/test/java/dev/mainstay/operator
  local shared=operator/protocol/src/test/java/dev/mainstay/operator/testing
  mkdir -p .mvn {crds,operator/{agent,backup,controller}}/src/main $tests/{training,etcd/client}
  mkdir -p operator/controller/src/test/resources/etcd-tls $shared
  touch {.,crds,operator/{agent,backup,controller}}/pom.xml $tests/training/Run.java $shared/FreePorts.java
  touch $tests/etcd/client/{FakeEtcd,FakeMetrics,FakeMetricsPort,TestTls}.java "$HOME/ca.crt"
  export SSL_CERT_FILE=$HOME/ca.crt
  echo library-1 >pom.xml
  fake maven 'for module in agent backup controller; do
    target=operator/$module/target/unchecked
    mkdir -p $target/lib && cp pom.xml $target/mainstay-$module.jar && cp pom.xml $target/lib/$(cat pom.xml).jar
  done'
}

# shellcheck disable=SC2046
ln -s $(type -P awk basename bash cat chmod cp cut date dirname du env find grep gzip head ln ls mkdir mktemp mv \
  rm sed sort tail tar tee touch tr wc xargs) bin/
# JUnit warns of each link that it has to delete.
trap 'rm -r "$HOME/bin"' EXIT
# Shortens the pauses in which a script waits for a step.
fake sleep "case \$1 in 0.[2-9]) set 0.03 ;; esac; exec $(type -P sleep) \$1"
fake shasum "[ \"\$1 \$2\" = '-a 256' ] && shift 2 && exec $(type -P sha256sum || echo "$(type -P shasum) -a 256") \"\$@\""
fake timeout 'shift 3; exec "$@"'
fake docker "exec bash '$fakes/docker.sh' \"\$@\""
fake apt-get 'exit 100'
fake stat 'echo 999'
fake uname 'echo "${SYSTEM:-Linux}"'
fake id 'case $1 in -un | -Gn) echo ann ;; *) echo "${ID:-1000}" ;; esac'
fake df 'echo "/dev/a 99999999 1 $((${FREE_GIB:-15} * 1048576)) 50% /"'
fake ip 'echo "default via 192.0.2.1 dev eth0"; echo "${ROUTE:-}"'
echo 'MemTotal: 7900000 kB' >proc/meminfo
cgroup cgroup2
inotify instances 1024
inotify watches 60000

cd "my clone" || exit
cp "$CHECKOUT"/e2e/lab/*.sh e2e/lab/
cp -R "$CHECKOUT/e2e/lab/toolbox" e2e/lab/
cp -R "$CHECKOUT/operator/images" operator/
echo 'exit 1' >e2e/lab/jdk.sh
PATH=$HOME/bin
