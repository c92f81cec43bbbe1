---
observedGeneration: 1
endpoint: "https://192.0.2.100:6443"
readyNodes: "3/3"
backends: "3/3"
virtualIPs:
- address: "192.0.2.100"
  routerId: 51
  candidates:
  - node: "cp-1"
    priority: 254
  - node: "cp-2"
    priority: 253
  - node: "cp-3"
    priority: 252
nodes:
- name: "cp-1"
  address: "192.0.2.11"
  role: "Backup"
  loadBalancer: "2/2"
  readyBackends: 3
  configHash: "8254c329a9"
  certNotAfter: "2027-01-01T00:00:00Z"
- name: "cp-2"
  address: "192.0.2.12"
  role: "Backup"
  loadBalancer: "2/2"
  readyBackends: 3
  configHash: "8254c329a9"
  certNotAfter: "2027-01-01T00:00:00Z"
- name: "cp-3"
  address: "192.0.2.13"
  role: "Backup"
  loadBalancer: "2/2"
  readyBackends: 3
  configHash: "8254c329a9"
  certNotAfter: "2027-01-01T00:00:00Z"
ports:
  answer: 9443
  status: 9444
failover:
  total: 0
conditions:
- type: "Available"
  status: "True"
  reason: "Answering"
  message: "Every virtual IP answers. An API server answers on 192.0.2.100:6443 from\
    \ another control-plane node."
  observedGeneration: 1
  lastTransitionTime: "2026-01-01T00:00:00Z"
- type: "BackendsHealthy"
  status: "True"
  reason: "AllAnswer"
  message: "Every API server answers."
  observedGeneration: 1
  lastTransitionTime: "2026-01-01T00:00:00Z"
- type: "CertificateCoversEndpoint"
  status: "True"
  reason: "CertificateCovers"
  message: "Every API server's certificate names every virtual IP."
  observedGeneration: 1
  lastTransitionTime: "2026-01-01T00:00:00Z"
- type: "CertificatesValid"
  status: "True"
  reason: "Valid"
  message: "No certificate expires before 2027-01-01T00:00:00Z among these: API server's\
    \ certificate on cp-1, API server's certificate on cp-2, API server's certificate\
    \ on cp-3. Not checked: the client certificates of API servers, controller managers,\
    \ schedulers, kubelets and administrators, the front proxy's, the files of other\
    \ nodes, and those of etcd's members (see the EtcdTopology for the served ones).\
    \ Run kubeadm certs check-expiration on each control-plane node."
  observedGeneration: 1
  lastTransitionTime: "2026-01-01T00:00:00Z"
- type: "ClusterUsesEndpoint"
  status: "Unknown"
  reason: "NotObserved"
  message: "No ConfigMap of kubeadm was found, so nothing was checked. Let the other\
    \ nodes use a virtual IP: docs/ports.md#distributions."
  observedGeneration: 1
  lastTransitionTime: "2026-01-01T00:00:00Z"
- type: "ColdStartSafe"
  status: "True"
  reason: "KubeletsBypassVirtualIP"
  message: "The kubelet.conf of each selected node names that node itself, and no\
    \ virtual IP."
  observedGeneration: 1
  lastTransitionTime: "2026-01-01T00:00:00Z"
- type: "ComponentsHealthy"
  status: "Unknown"
  reason: "NotObserved"
  message: "Scheduler and controller manager have not been checked yet."
  observedGeneration: 1
  lastTransitionTime: "2026-01-01T00:00:00Z"
- type: "ConfigurationApplied"
  status: "False"
  reason: "Outdated"
  message: "the address is in use"
  observedGeneration: 1
  lastTransitionTime: "2026-01-01T00:00:00Z"
- type: "FaultTolerant"
  status: "True"
  reason: "AnotherNodeMayFail"
  message: "3 of 3 nodes can hold the address and 3 of 3 API servers answer."
  observedGeneration: 1
  lastTransitionTime: "2026-01-01T00:00:00Z"
- type: "HolderUnique"
  status: "False"
  reason: "NoHolder"
  message: "No node is known to hold virtual IP 192.0.2.100. A node whose agent does\
    \ not report may still hold it."
  observedGeneration: 1
  lastTransitionTime: "2026-01-01T00:00:00Z"
- type: "Paused"
  status: "False"
  reason: "NotPaused"
  message: "spec.paused is false."
  observedGeneration: 1
  lastTransitionTime: "2026-01-01T00:00:00Z"
- type: "Ready"
  status: "False"
  reason: "AddressInUse"
  message: "the address is in use"
  observedGeneration: 1
  lastTransitionTime: "2026-01-01T00:00:00Z"
- type: "Reconciling"
  status: "False"
  reason: "NothingToDo"
  message: ""
  observedGeneration: 1
  lastTransitionTime: "2026-01-01T00:00:00Z"
- type: "ServiceUsesEndpoint"
  status: "False"
  reason: "NotRequested"
  message: "spec.kubernetesService is not VirtualIP, so Service default/kubernetes\
    \ is left to the API servers."
  observedGeneration: 1
  lastTransitionTime: "2026-01-01T00:00:00Z"
- type: "Stalled"
  status: "True"
  reason: "AddressInUse"
  message: "the address is in use"
  observedGeneration: 1
  lastTransitionTime: "2026-01-01T00:00:00Z"
- type: "TokensAccepted"
  status: "Unknown"
  reason: "NotObserved"
  message: "Too few API servers have responded to requests with the operator's token\
    \ to compare them."
  observedGeneration: 1
  lastTransitionTime: "2026-01-01T00:00:00Z"
warnings: []
