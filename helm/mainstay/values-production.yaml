# The values for samples/production.yaml. Add image.repository and image.tag. See docs/production.md.

# The operator may take backups of etcd.
backup:
  enabled: true

# The operator may guard drains and move a slow leader. It repairs nothing else unless an EtcdTopology has the mode Repair.
maintenance:
  enabled: true

# Refuses a Service that would take a port of the control plane on a virtual IP, or on a control-plane node's own address.
serviceGuard:
  enabled: true
  nodeAddresses: true

# Refuses to delete Mainstay's namespace, which would remove the virtual IPs.
deletionGuard:
  enabled: true
