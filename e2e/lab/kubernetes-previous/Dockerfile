# A node with the previous minor version of Kubernetes. The programs for its upgrade are in /opt/next.
ARG TAG
FROM mainstay/lab-node:$TAG
COPY --from=mainstay/lab-kubernetes:dev /out/node /opt/next
# kubeadm does not upgrade an etcd whose tag is set in the configuration.
RUN sed -i '/^etcd: /d' /usr/local/sbin/lab-kubeadm
# The lab has no kernel configuration and no CoreDNS, and its pause image cannot run kubeadm's trial Job.
RUN checks=SystemVerification,CoreDNSUnsupportedPlugins,CoreDNSMigration,CreateJob \
    && sed -i '/^  join)$/i\  upgrade) exec "$kubeadm" "$@" --ignore-preflight-errors='$checks' ;;' /usr/local/sbin/kubeadm \
    && grep -q '^  upgrade)' /usr/local/sbin/kubeadm
