# Selects monitors and rules as kube-prometheus-stack does.
apiVersion: monitoring.coreos.com/v1
kind: Prometheus
metadata: {name: lab, namespace: default}
spec:
  image: mainstay/lab-prometheus-operator:dev
  imagePullPolicy: Never
  version: v2.53.3
  serviceAccountName: prometheus
  podMonitorNamespaceSelector: {}
  podMonitorSelector: {matchLabels: {release: prometheus}}
  ruleNamespaceSelector: {}
  ruleSelector: {matchLabels: {release: prometheus}}
