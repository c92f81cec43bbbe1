# What a production cluster should add to the defaults, which have the backups and all guards. Each part needs a
# choice of yours, so remove its comment signs. See docs/install.md.

# The Secret of the bucket for the off-site copy. samples/production.yaml names it too.
# backup:
#   secrets: [etcd-backup]

# For the Prometheus operator. kube-prometheus-stack selects by the name of its own release.
# monitors: {enabled: true, labels: {release: prometheus}}
# alerts: {enabled: true, labels: {release: prometheus}}
# dashboards: {enabled: true}
