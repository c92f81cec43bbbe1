package dev.mainstay.operator.etcd.backup.io;

import dev.mainstay.operator.etcd.backup.EtcdPod;
import dev.mainstay.operator.protocol.backup.StoreVersion;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.Optional;

/** The requests that backups send to the Kubernetes API. */
public interface BackupPods {
  Optional<Pod> get(String name);

  /** Returns why the API server has refused the pod; empty if it exists now. */
  Optional<String> create(Pod pod);

  /** Deletes the pod at once, also if its node is down. */
  void delete(Pod pod);

  /** The static pod of etcd on a node; empty if there is none. */
  Optional<EtcdPod> etcdPod(String node);

  /** The off-site Secret; empty if it is missing, or the operator may not read it. */
  Optional<StoreVersion> store(String secret);
}
