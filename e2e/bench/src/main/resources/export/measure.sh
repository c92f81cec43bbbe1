#!/usr/bin/env bash
# measure.sh DIRECTORY BACKUP exports the namespace shop. After the command's output, it prints the
# time and the peak of the anonymous memory of all its processes.
set -euo pipefail

rm -rf "$1/shop"
start=$(date +%s%3N) peak=0
setsid /var/lib/mainstay/etcd/restore export "$1/$2.db" shop --output-dir "$1/shop" 2>&1 &
command=$!
while [[ -e /proc/$command ]]; do
  # A process may end before its file is read.
  now=$(pgrep -s "$command" | sed 's|.*|/proc/&/status|' | xargs cat 2>/dev/null |
    awk '/^RssAnon/ { sum += $2 } END { print sum + 0 }') || true
  peak=$((now > peak ? now : peak))
  sleep 0.2
done
wait "$command"
echo "millis=$(($(date +%s%3N) - start)) peak-kib=$peak files=$(find "$1/shop" -maxdepth 1 -name '*.json' | wc -l)"
