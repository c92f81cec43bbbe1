# Every value is described in values.schema.json; an unknown or misspelt one is rejected.

# The image of the operator and of the data plane, which you have to name. Each of the two values overrides that of
# operator.image and dataplane.image, unless it is empty. A digest there overrides this tag.
image:
  repository: ""
  tag: ""

operator:
  image:
    repository: ""
    tag: ""
    digest: ""
    pullPolicy: IfNotPresent
  # The operator's status page and HTTP endpoints, on the network of every control-plane node.
  port: 9430
  # Each replica reaches the API servers on this port of the nodes, and needs no Service for it.
  apiServerPort: 6443
  logLevel: INFO
  resources:
    requests:
      # Far more than it uses. On a busy node its probes would otherwise wait for the CPU.
      cpu: 200m
      memory: 128Mi
    limits:
      memory: 256Mi
  # One replica runs on every node with the label node-role.kubernetes.io/control-plane, unless one of
  # these two chooses other nodes.
  nodeSelector: {}
  affinity: {}
  # Like the data plane. helm --wait then also waits for the replica of a node that is down.
  tolerateAllTaints: true
  tolerations: []
  priorityClassName: system-cluster-critical
  podLabels: {}
  podAnnotations: {}

dataplane:
  # The same image. An upgrade of the operator can replace the data plane's pods even if this tag stays,
  # because the operator writes their template.
  image:
    repository: ""
    tag: ""
    digest: ""
    pullPolicy: IfNotPresent
    # Its containers may change the nodes' network. A resource may name another tag or digest of the
    # repository above; images of other repositories only if they are listed here.
    allowedRepositories: []

# Runs only for a ControlPlaneEndpoint with provider: KubeVip.
kubeVip:
  image:
    repository: ghcr.io/kube-vip/kube-vip
    tag: v1.2.1
    digest: ""

kubernetesService:
  # Lets the operator write the endpoints of the Service default/kubernetes, to which pods send their
  # tokens. Only a ControlPlaneEndpoint with kubernetesService: VirtualIP needs it.
  enabled: false

serviceGuard:
  # Refuses a Service whose externalIPs would take a port of the control plane on a virtual IP, and so
  # cut the nodes off from the API. See docs/security.md.
  enabled: true
  # With enabled, also refuses such a port on a control-plane node's own address.
  nodeAddresses: true

deletionGuard:
  # Refuses to delete the release's namespace, which would remove the virtual IPs, and the account of
  # their health checks. The policy stays after helm uninstall. See docs/install.md.
  enabled: true

addressPools:
  # Lets an AddressPool assign addresses to Services of type LoadBalancer. The operator may then read all
  # Services and write their status. See docs/services.md.
  enabled: false
  # Also serves Services without a loadBalancerClass. No other load balancer may then serve them.
  servicesWithoutClass: false

# For the pods that use host directories or nftables. Set spc_t where the container runtime enforces SELinux.
seLinuxType: ""

imagePullSecrets: []

# Added to every object of the chart. The CRDs get only the labels.
commonLabels: {}
commonAnnotations: {}

# As in other charts: a parent chart, or you, can set these once for all of them.
global:
  # Replaces the registry of all images, for example with a mirror: registry.example.com
  imageRegistry: ""
  imagePullSecrets: []

etcd:
  # A client certificate for etcd can read all cluster data. If disabled, EtcdTopology reports
  # Unknown; the virtual IP is not affected.
  certificates:
    enabled: true
    hostPath: /etc/kubernetes/pki/etcd
    ca: ca.crt
    certificate: healthcheck-client.crt
    key: healthcheck-client.key
    # Without that key in kubeadm's directory, the certificates of k3s or RKE2 are used. Their two directories
    # below /var/lib/rancher are created, empty, where they are missing.
    search: true
    # Reads files that belong to a user other than root, with the capability DAC_OVERRIDE.
    anyOwner: true
  # The members of etcd and the steps to recover it, in /var/lib/mainstay/recovery.txt on each node.
  recoveryFile: true
  # Secrets of the release's namespace with ca.crt, tls.crt and tls.key, that an EtcdTopology of an
  # external etcd may name. Unlisted Secrets cannot be used, whoever writes the resource.
  secrets: []

backup:
  # Lets the operator back up the etcd of each EtcdTopology, and read the pods of kube-system
  # for that. See docs/backup.md.
  enabled: true
  # On every control-plane node, for root only. A disk other than etcd's is better.
  hostPath: /var/lib/mainstay/etcd
  # An image of etcd, for an etcd that is not a static pod, or whose own image cannot restore.
  image: ""
  # Secrets of the release's namespace that configure an off-site store. Unlisted Secrets cannot be
  # used, whoever writes the resource.
  secrets: []
  # Whether the cluster's CAs, service account key and encryption configuration are also uploaded off-site.
  keys: true

maintenance:
  # Lets the operator guard drains, with PodDisruptionBudgets in its namespace, and change etcd as
  # spec.actions of an EtcdTopology asks. See docs/maintenance.md.
  enabled: true

monitors:
  # PodMonitors of the Prometheus operator, for the metrics of the operator and of the nodes. They
  # need its CRD PodMonitor.
  enabled: false
  labels: {}
  interval: 30s

alerts:
  # Alerting rules for the operator's metrics. They need the PrometheusRule CRD of the Prometheus
  # operator, and the metrics of the operator: monitors.enabled.
  enabled: false
  # Many Prometheus installations select only rules with a specific label, such as release: prometheus.
  labels: {}
  # Base URL of this project's docs/ directory. Every alert links to its section there.
  runbookBaseUrl: ""

dashboards:
  # Two Grafana dashboards, for the virtual IPs and for etcd, as ConfigMaps with the label by which
  # Grafana's sidecar finds them. They need the metrics of both PodMonitors.
  enabled: false
  labels:
    grafana_dashboard: "1"

crds:
  enabled: true
  # Deleting a CRD deletes its resources. The virtual IPs would stay (deletionPolicy Orphan), but
  # they would be unmanaged.
  keep: true
