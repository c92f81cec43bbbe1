#!/bin/sh
# Runs its arguments without the JVM options that policy engines add to every pod, and that the operator cannot work
# with: this JVM has no module for Java agents, refuses a second collector, and must reach IPv6 addresses.
set -eu

for name in JAVA_TOOL_OPTIONS _JAVA_OPTIONS; do
  given=$(printenv "$name") || continue
  kept=$(printf '%s\n' "$given" |
    sed -E 's/(^|\s)(-javaagent:|-XX:\+Use(G1|Parallel|Z|Shenandoah)GC\b|-Djava\.net\.preferIPv4Stack)\S*//g')
  [ "$kept" = "$given" ] || echo "Java agents, collectors and preferIPv4Stack in $name are ignored." >&2
  export "$name=$kept"
done
exec "$@"
