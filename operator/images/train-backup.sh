#!/bin/sh
# Makes the AOT cache of the backup pods, in the stage "training" of the Dockerfile. Without it, most of a pod's CPU time
# goes into loading classes. A stand-in for etcdctl lets the run get as far as the test restore.
set -eu

mkdir /backups /programs /scratch /kept-keys
cat >/programs/etcdctl <<'SCRIPT'
#!/bin/sh
header='"header": {"cluster_id": 1, "revision": 1}'
case $1 in
  endpoint) echo "[{\"Status\": {$header}}]" ;;
  snapshot) echo >"$3" ;;
  *) echo "{$header}" ;;
esac
SCRIPT
chmod +x /programs/etcdctl
ln -s /bin/false /programs/etcdutl

export MAINSTAY_ORDER='{"topology": "main", "node": "cp-1", "stacked": true, "clusterId": "0000000000000001", "keep": 2,
  "members": [{"name": "cp-1", "url": "-"}], "snapshot": {"member": "cp-1", "url": "-", "witnessUrl": "-"},
  "store": {"time": "2027-01-01T00:00:00Z", "revision": 1, "targets": []}}'
take() {
  /opt/java/bin/java -XX:+UseSerialGC -Xmx128m "$@" -cp /app/backup/mainstay-backup.jar \
    dev.mainstay.operator.backup.runtime.BackupMain take
}
take -XX:AOTCacheOutput=/app/backup/mainstay-backup.aot
# The second run fails unless the JVM accepts the cache.
take -XX:AOTCache=/app/backup/mainstay-backup.aot -XX:AOTMode=on
