#!/usr/bin/env bash
# Creates the namespace that is exported, and the Secret whose copies fill a backup.
set -euo pipefail

kubectl create namespace filler
head -c 7500 /dev/urandom | base64 -w0 | kubectl -n filler create secret generic copy-0000000 --from-file=value=/dev/stdin
kubectl create namespace shop
for i in {1..25}; do
  cat <<YAML
---
{apiVersion: v1, kind: Secret, metadata: {name: app-$i}, stringData: {password: secret-$i}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: app-$i}, data: {name: app-$i}}
---
{apiVersion: v1, kind: Service, metadata: {name: app-$i}, spec: {selector: {app: app-$i}, ports: [{port: 80}]}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: app-$i}
spec:
  replicas: 0
  selector: {matchLabels: {app: app-$i}}
  template: {metadata: {labels: {app: app-$i}}, spec: {containers: [{name: app, image: app}]}}
YAML
done | kubectl -n shop create -f -
